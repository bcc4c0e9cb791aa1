/* A collector asks the owner to approve a settlement or a suit, or to verify a debt. */
#include "private.h"

#include "base/among.h"
#include "base/date_read.h"
#include "base/today.h"
#include "client/entry_trial.h"
#include "client/findings.h"
#include "db/db_json.h"
#include "reporting/policies.h"
#include "timeline/line.h"

#include "tl/agency.h"
#include "tl/suits.h"

static const char *const kinds[] = {"settlement", "suit", "verification"};
const struct tl_names tl_asking_kind_words = {kinds, TL_COUNT(kinds)};

/* ---- reading ---- */

static struct tl_day until_of(const struct tl_json *row)
{
    struct tl_day day = {.given = false};

    day.given = tl_date_parse(tl_bytes_str(tl_json_get_str(row, "until_on")), &day.days);
    return day;
}

static const char *state_of(const struct tl_json *stored, const struct tl_guest_account *account)
{
    const struct tl_day until = until_of(stored);

    if (tl_json_get(stored, "approved") != NULL)
        return tl_json_get_int(stored, "approved") != 0 ? "approved" : "declined";
    if (!account->held || account->placement != tl_json_get_int(stored, "placement"))
        return "lapsed";
    /* A validation notice that went out since can make a settlement's day too early. */
    if (tl_json_has_str(stored, "kind", "settlement") &&
        until.days < account->c.validation_until_on)
        return "lapsed";
    return !until.given || until.days >= tl_today() ? "open" : "lapsed";
}

/* An approved settlement can lapse or be replaced.  An agency learns nothing of what happens after
 * its placement. */
static bool is_over(const struct tl_guest_view *v, const struct tl_json *row,
                    const struct tl_guest_account *account)
{
    return tl_json_has_str(row, "kind", "settlement") &&
           tl_json_has_str(row, "state", "approved") && account->has_case &&
           (account->held || v->client) && account->c.stage != TL_STAGE_SETTLED &&
           (account->c.deal != TL_DEAL_SETTLEMENT ||
            account->c.deal_minor != tl_json_get_int(row, "amount_minor"));
}

static void set_words(struct tl_json *row, bool over)
{
    const char *state = tl_json_get_str(row, "state");
    const bool verification = tl_json_has_str(row, "kind", "verification");
    struct tl_line line = {.currency = tl_json_get_int(row, "currency")};

    if (over)
        tl_line_add(&line, "Approved, but no longer in force");
    else if (verification && strcmp(state, "approved") == 0)
        tl_line_add(&line, "Documents were added");
    else if (strcmp(state, "open") == 0)
        tl_line_add(&line, verification ? "Documents are needed" : "Approval is needed");
    else
        tl_line_add(&line, strcmp(state, "lapsed") == 0 ? "Lapsed without an answer" : state);
    tl_line_fill(&line,
                 verification                           ? ": verification of the debt"
                 : tl_json_has_str(row, "kind", "suit") ? ": a suit, to be filed by {until_on}"
                                                        : ": a settlement for {amount_minor}, to "
                                                          "be paid by {until_on}",
                 row);
    if (tl_json_get_str(row, "firm")[0] != '\0') {
        tl_line_add(&line, ", through ");
        tl_line_add(&line, tl_json_get_str(row, "firm"));
    }
    tl_line_set(&line, row, "text");
}

enum tl_status tl_asking_account(const struct tl_guest_view *v, const char *name,
                                 struct tl_guest_account *out)
{
    struct tl_json *rows;
    struct tl_json *row;
    enum tl_status status;

    if (v->guest != 0)
        return tl_guest_account_find(v, name, out);
    rows = tl_db_json_rows(
        v->book->db,
        "SELECT c.case_id AS \"case\", n.number, c.currency, CASE WHEN c.party <> 0 AND"
        " c.holder <> c.owner THEN 1 ELSE 0 END AS placed FROM case_now c LEFT JOIN"
        " name n ON n.case_id = c.case_id WHERE c.case_id = ?",
        TL_VALUES(name));
    row = tl_json_object();
    tl_json_share(row, tl_json_at(rows, 0), "case number currency");
    tl_json_set_bool(row, "held", tl_json_get_int(tl_json_at(rows, 0), "placed") != 0);
    status = tl_guest_account_load(v, row, out);
    tl_json_free(row);
    tl_json_free(rows);
    return status;
}

static const char *owner_of(const struct tl_guest_view *v)
{
    return v->client ? v->name.id : v->host;
}

static bool has_documents(const struct tl_guest_view *v, const struct tl_json *row)
{
    return tl_db_number(v->book->db,
                        "SELECT CAST(coalesce(sum(CASE type WHEN 'DOCUMENT_ATTACHED' THEN 1 WHEN"
                        " 'DOCUMENT_WITHDRAWN' THEN -1 ELSE 0 END), 0) AS INTEGER) FROM leaf WHERE "
                        "case_id = ? AND"
                        " author = ? AND void = 0",
                        TL_VALUES(tl_json_get_str(row, "case"), owner_of(v)), 0) > 0;
}

enum tl_status tl_asking_row(const struct tl_guest_view *v, const struct tl_json *stored,
                             struct tl_json **out)
{
    struct tl_guest_account account;
    enum tl_status status = tl_asking_account(v, tl_json_get_str(stored, "case"), &account);

    /* The opening of the case was undone. */
    if (status == TL_ERR_NOT_FOUND) {
        *v->why = (struct tl_why){0};
        status = TL_OK;
    }
    *out = tl_json_object();
    tl_json_share(*out, stored,
                  "request case kind amount_minor until_on venue firm asked_on answered_on");
    tl_json_share(*out, account.row, "number currency");
    tl_json_set_str(*out, "state", state_of(stored, &account));
    if (tl_json_has_str(*out, "state", "open"))
        TL_SET(*out, TL_BOOL("may_decline", true),
               TL_BOOL("may_approve",
                       !tl_json_has_str(*out, "kind", "verification") || has_documents(v, *out)));
    tl_json_set_bool(*out, "held", account.held);
    set_words(*out, is_over(v, *out, &account));
    tl_guest_account_free(&account);
    return status;
}

enum tl_status tl_guest_requests_of(const struct tl_guest_view *v, const char *account, bool all,
                                    struct tl_json **out)
{
    struct tl_json *stored =
        v->guest != 0 ? tl_guest_request_rows(&v->ws->records, v->guest) : tl_peer_request_rows(v);
    enum tl_status status = tl_db_status(v->ws->records.db, v->why);

    *out = tl_json_array();
    for (size_t i = 0; status == TL_OK && i < tl_json_count(stored); i++) {
        const struct tl_json *one = tl_json_at(stored, i);
        struct tl_json *row;

        if ((account != NULL && !tl_json_has_str(one, "case", account)) ||
            (!all && tl_json_get(one, "approved") != NULL))
            continue;
        status = tl_asking_row(v, one, &row);
        if (all || tl_json_has_str(row, "state", "open"))
            tl_json_add(*out, tl_json_keep(row));
        tl_json_free(row);
    }
    tl_json_free(stored);
    return status == TL_OK && v->client && tl_workspace_guest(v->ws) != 0
               ? tl_review_requests_add(v, account, *out)
               : status;
}

const struct tl_json *tl_asking_among(const struct tl_json *rows, const char *id)
{
    return tl_json_find(rows, "request", id);
}

/* ---- asking ---- */

static enum tl_status check_asking(const struct tl_guest_view *v, enum tl_asking_kind kind,
                                   const struct tl_arguments *in, const char *until)
{
    const struct tl_day day = tl_in_day(in, until);
    const char *venue = tl_in_text(in, "venue");

    if ((kind == TL_ASKS_SETTLEMENT) != (tl_in(in, "amount_minor") != NULL))
        return tl_why_field(v->why, TL_ERR_USAGE, "amount",
                            "a settlement needs an amount, and no other request takes one");
    if (kind == TL_ASKS_VERIFICATION ? day.given : !day.given || day.days < tl_today())
        return tl_why_field(v->why, TL_ERR_USAGE, until, "%s",
                            kind == TL_ASKS_VERIFICATION ? "a request for verification has no day"
                            : kind == TL_ASKS_SUIT
                                ? "a suit needs the last day to sue, which is today or later"
                                : "a settlement needs the day to pay by, which is today or later");
    if (venue != NULL && (kind != TL_ASKS_SUIT ||
                          venue[strspn(venue, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-")] != '\0'))
        return tl_why_field(v->why, TL_ERR_USAGE, "venue",
                            "only a suit has a venue, which is written like US-NY");
    if (tl_in(in, "firm") != NULL && kind != TL_ASKS_SUIT)
        return tl_why_field(v->why, TL_ERR_USAGE, "firm", "only a suit has an attorney");
    return TL_OK;
}

static enum tl_status amount_read(const struct tl_guest_view *v,
                                  const struct tl_guest_account *account,
                                  const struct tl_arguments *in, int64_t *amount)
{
    const enum tl_status status = tl_guest_amount(v, account, in, amount);

    if (status == TL_OK && *amount >= tl_case_balance(&account->c))
        return tl_why_field(v->why, TL_ERR_USAGE, "amount",
                            "a settlement is for less than is owed");
    return status;
}

static bool is_approved(const struct tl_case *c)
{
    return c->legal >= TL_LEGAL_RELEASED && c->legal <= TL_LEGAL_JUDGED;
}

/* The next checks are those of the approval, since the owner could do nothing about its denial.
 * They act for the owner where that is this member or its client, and give back whom for before. */
static uint32_t act_for_owner(const struct tl_guest_view *v)
{
    const uint32_t acting = tl_workspace_guest(v->ws);

    tl_workspace_act_for(v->ws, v->client ? v->guest : 0);
    return acting;
}

/* Between members, the trial is the collector's, whose lack of authority is why it asks. */
static enum tl_status check_settlement(const struct tl_guest_view *v,
                                       const struct tl_guest_request *request, struct tl_day until)
{
    const struct tl_settle_request settlement = {.target = {.name = request->case_id,
                                                            .kind = TL_TARGET_INVOICE,
                                                            .doubts = TL_DOUBTS_CONFIRMED},
                                                 .amount.minor = request->amount_minor,
                                                 .pay_by = until};
    const uint32_t acting = act_for_owner(v);
    const enum tl_status status = tl_settle_try(v->ws, &settlement, v->why);

    tl_workspace_act_for(v->ws, acting);
    if (status != TL_ERR_REFUSED || !(tl_contract_says(v->why->text, TL_SAYS_OFFER_NEEDS_OWNER) ||
                                      tl_contract_says(v->why->text, TL_SAYS_OFFER_HAS_NO_GATE)))
        return status;
    *v->why = (struct tl_why){0};
    return TL_OK;
}

static enum tl_status refuse_suit(const struct tl_guest_view *v,
                                  const struct tl_guest_account *account)
{
    struct tl_sink *suit = tl_sink_tree();
    enum tl_status status = tl_suit_show(
        v->ws, &(struct tl_target){.name = account->id, .kind = TL_TARGET_INVOICE}, suit, v->why);
    const char *missing = tl_json_get_chars(tl_sink_tree_value(suit), "next_step");

    if (status == TL_OK)
        status =
            tl_why_field(v->why, TL_ERR_REFUSED, "kind", "no suit can be approved now: %s",
                         missing != NULL ? missing : "the account's policy does not allow one");
    tl_sink_free(suit);
    return status;
}

/* The contract looks at the mandate first, and then for the approval that is yet to come. */
static enum tl_status check_attorney(const struct tl_guest_view *v,
                                     const struct tl_guest_account *account, const char *firm)
{
    const struct tl_entry entry = {
        .type = TL_ENTRY_FORWARDED, .case_id = account->c.id, .value_date = tl_today()};
    const union tl_body body = {.forwarded = tl_forwarding_to(v->ws, firm)};
    const uint32_t acting = act_for_owner(v);
    char denial[TL_FAULT_WHY_BYTES];
    const enum tl_status status = tl_entry_try(v->ws->client, entry, &body, denial, v->why);

    tl_workspace_act_for(v->ws, acting);
    if (status == TL_OK && denial[0] != '\0' && !tl_contract_says(denial, TL_SAYS_NO_SUIT_APPROVED))
        return tl_why_field(v->why, TL_ERR_REFUSED, "firm",
                            "the client could not approve this attorney: %s", denial);
    return status;
}

static enum tl_status check_suit(const struct tl_guest_view *v,
                                 const struct tl_guest_account *account, const char *firm,
                                 int32_t until)
{
    const struct tl_policy *policy = tl_book_policy_fetch(v->book, &account->c.policy);
    struct tl_case asked = account->c;

    asked.sue_until_on = until;
    if (policy != NULL && !is_approved(&asked) &&
        tl_policy_permit(policy, TL_ACTION_PERMIT_SUIT, &asked, v->book->closed_on + 1) == NULL)
        return refuse_suit(v, account);
    return v->client && firm[0] != '\0' ? check_attorney(v, account, firm)
                                        : tl_casebook_status(v->book, v->why);
}

/* The id follows from the account and its earlier requests, so it tells of nobody else's. */
static void id_make(char out[11], const struct tl_guest_request *request, size_t earlier)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes_str(request->case_id));
    tl_hasher_put(&hasher, tl_bytes_str(request->kind));
    tl_hasher_u64(&hasher, request->guest);
    tl_hasher_u64(&hasher, earlier);
    tl_hasher_u64(&hasher, (uint64_t)request->amount_minor);
    tl_hasher_done(&hasher, &hash);
    /* Letters only: the id becomes a reference, which must not look like a phone number. */
    for (size_t i = 0; i < 10; i++)
        out[i] = "bcdfghjkmnpqrstvwxz"[hash.b[i] % 19u];
    out[10] = '\0';
}

static const struct tl_json *open_twin(const struct tl_json *rows,
                                       const struct tl_guest_request *request)
{
    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "state", "open") && tl_json_has_str(row, "kind", request->kind) &&
            tl_json_get_int(row, "amount_minor") == request->amount_minor &&
            tl_json_has_str(row, "until_on", request->until_on) &&
            tl_json_has_str(row, "venue", request->venue) &&
            tl_json_has_str(row, "firm", request->firm))
            return row;
    return NULL;
}

static enum tl_status store(const struct tl_guest_view *v, struct tl_guest_request request,
                            struct tl_json **out)
{
    struct tl_json *rows;
    char id[11];
    enum tl_status status = tl_guest_requests_of(v, request.case_id, true, &rows);

    if (status == TL_OK && open_twin(rows, &request) == NULL) {
        id_make(id, &request, tl_json_count(rows));
        request.id = id;
        status = v->guest != 0 ? tl_guest_request_keep(&v->ws->records, &request, v->why)
                               : tl_peer_request_post(v, &request);
        tl_json_free(rows);
        rows = NULL;
        if (status == TL_OK)
            status = tl_guest_requests_of(v, request.case_id, true, &rows);
    }
    *out = tl_json_keep(open_twin(rows, &request));
    tl_json_free(rows);
    return status;
}

enum tl_status tl_asking_make(const struct tl_guest_view *v, const struct tl_guest_account *account,
                              enum tl_asking_kind kind, const struct tl_arguments *in,
                              const char *until, struct tl_json **out)
{
    const struct tl_bytes place = account->c.jurisdiction;
    char venue[TL_VENUE_MAX + 1u] = "";
    char today[TL_DATE_TEXT];
    struct tl_guest_request request = {.guest = v->guest,
                                       .case_id = account->id,
                                       .placement = account->placement,
                                       .kind = kinds[kind],
                                       .until_on = tl_json_get_str(in->args, until),
                                       .venue = venue,
                                       .firm = tl_json_get_str(in->args, "firm"),
                                       .asked_on = today};
    enum tl_status status = tl_guest_account_held(v, account);

    *out = NULL;
    tl_date_text(today, tl_today());
    if (status == TL_OK)
        status = check_asking(v, kind, in, until);
    if (status == TL_OK && kind == TL_ASKS_SETTLEMENT)
        status = amount_read(v, account, in, &request.amount_minor);
    if (status == TL_OK && kind == TL_ASKS_SETTLEMENT)
        status = check_settlement(v, &request, tl_in_day(in, until));
    if (status == TL_OK && kind == TL_ASKS_SUIT)
        status = check_suit(v, account, request.firm, tl_in_day(in, until).days);
    if (tl_in(in, "venue") != NULL)
        request.venue = tl_in_text(in, "venue");
    else if (kind == TL_ASKS_SUIT && place.len > 0)
        TL_FORMAT(venue, "%.*s", (int)place.len, (const char *)place.ptr);
    if (status == TL_OK && kind == TL_ASKS_SUIT && request.venue[0] == '\0')
        return tl_why_field(v->why, TL_ERR_USAGE, "venue", "a suit needs its venue, such as US-NY");
    return status == TL_OK ? store(v, request, out) : status;
}

/* ---- answering ---- */

static enum tl_status check_documents(const struct tl_guest_view *v, const struct tl_json *row)
{
    const bool any = has_documents(v, row);
    const enum tl_status status = tl_casebook_status(v->book, v->why);

    if (status == TL_OK && !any)
        return tl_why_field(v->why, TL_ERR_REFUSED, "answer",
                            "add a document that verifies the debt first, such as a statement or "
                            "the contract");
    return status;
}

/* `forwards`: the second entry of a suit, which names its attorney. */
static enum tl_status record(const struct tl_guest_view *v, const struct tl_json *row,
                             bool forwards, struct tl_sink *sink)
{
    const char *firm = tl_json_get_str(row, "firm");
    const struct tl_named_value release[] = {{"approver", owner_of(v)},
                                             {"venue", tl_json_get_str(row, "venue")},
                                             {"sue_until_on", tl_json_get_str(row, "until_on")}};
    const struct tl_named_value attorney = {
        tl_forwarding_to(v->ws, firm).counsel.len != 0 ? "counsel" : "firm", firm};
    const char *account = tl_json_get_str(row, "case");
    TL_TEXT(ref, "request-%s", tl_json_get_str(row, "request"));

    if (tl_json_has_str(row, "kind", "suit"))
        return tl_post(v->ws,
                       &(struct tl_post_request){.type = forwards ? "FORWARDED" : "LEGAL_RELEASE",
                                                 .case_name.name = account,
                                                 .when.date = {true, tl_today()},
                                                 .ref = ref,
                                                 .fields = forwards ? &attorney : release,
                                                 .field_count = forwards ? 1 : 3,
                                                 .not_personal = true},
                       sink, v->why);
    return tl_settle(
        v->ws,
        &(struct tl_settle_request){.target = {.name = account,
                                               .kind = TL_TARGET_INVOICE,
                                               .ref = ref,
                                               .not_personal = true,
                                               .doubts = TL_DOUBTS_CONFIRMED},
                                    .amount.minor = tl_json_get_int(row, "amount_minor"),
                                    .pay_by = until_of(row)},
        sink, v->why);
}

static const char *reason_in(const struct tl_json *result)
{
    const struct tl_json *rows = tl_json_get(result, "decisions");
    const char *text = tl_json_get_str(tl_json_at(tl_json_get(result, "entries"), 0), "reason");

    for (size_t i = 0; i < tl_json_count(rows) && text[0] == '\0'; i++)
        text = tl_json_get_str(tl_json_get(tl_json_at(rows, i), "body"), "why");
    return text[0] != '\0' ? text : "the policy does not allow it";
}

/* An entry that was flagged has taken effect. */
static enum tl_status approve_on_ledger(const struct tl_guest_view *v, const struct tl_json *row,
                                        bool forwards)
{
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = record(v, row, forwards, tree);

    if (status == TL_ERR_PARTIAL && v->why->text[0] == '\0')
        status = TL_OK;
    if (status == TL_ERR_REFUSED && v->why->text[0] == '\0')
        (void)tl_why_set(v->why, status, "the rules do not allow it now, so it stays open: %s",
                         reason_in(tl_sink_tree_value(tree)));
    tl_sink_free(tree);
    return status;
}

/* A suit that is approved already only gets its attorney. */
static enum tl_status take_effect(const struct tl_guest_view *v, const struct tl_json *row)
{
    const bool has_firm = tl_json_get_str(row, "firm")[0] != '\0';
    struct tl_guest_account account;
    enum tl_status status;

    if (tl_json_has_str(row, "kind", "verification"))
        return check_documents(v, row);
    status = tl_asking_account(v, tl_json_get_str(row, "case"), &account);
    if (status == TL_OK && !(has_firm && is_approved(&account.c)))
        status = approve_on_ledger(v, row, false);
    tl_guest_account_free(&account);
    return status == TL_OK && has_firm ? approve_on_ledger(v, row, true) : status;
}

enum tl_status tl_asking_answer(const struct tl_guest_view *v, const struct tl_json *row,
                                bool approve)
{
    const char *state = tl_json_get_str(row, "state");
    enum tl_status status = TL_OK;

    if (tl_json_has_str(row, "kind", TL_ASKS_REVIEW))
        return tl_review_request_answer(v, row, approve);
    if (strcmp(state, approve ? "approved" : "declined") == 0)
        return TL_OK;
    if (strcmp(state, "lapsed") == 0)
        return tl_why_field(
            v->why, TL_ERR_REFUSED, "request",
            "it has lapsed: its day has passed or is too early now, or the placement has ended");
    if (strcmp(state, "open") != 0)
        return tl_why_field(v->why, TL_ERR_CONFLICT, "answer", "it was %s already", state);
    if (approve)
        status = take_effect(v, row);
    if (status == TL_OK && v->guest == 0)
        return tl_peer_answer_post(v, row, approve);
    return status == TL_OK ? tl_guest_answer_keep(&v->ws->records, tl_json_get_str(row, "request"),
                                                  approve, TL_DATE(tl_today()), v->why)
                           : status;
}
