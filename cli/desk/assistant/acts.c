/* Plans and does what protects the writer of a reply.
 *
 * Even plain words can be misread, so each act is one that staff can take back.  In particular,
 * news of a death, a bankruptcy or a lawyer sets the neutral hold `manual`: the ledger could never
 * forget a wrong word for it. */
#include "private.h"

#include "base/date_read.h"
#include "pipeline/due.h"
#include "reporting/says_paid.h"
#include "workspace/inside.h"

#include "tl/cards.h"
#include "tl/clock.h"
#include "tl/offers.h"
#include "tl/post.h"
#include "tl/requests.h"

#define BIT(intent) TL_INTENTS_OF(intent)
#define REF_TEXT    64u

void tl_act_mark(const struct tl_json *act, const char *state)
{
    struct tl_json *shared = tl_json_keep(act);

    tl_json_set_str(shared, "state", state);
    tl_json_free(shared);
}

static void note(const struct tl_json *act, const char *key, struct tl_json *take)
{
    struct tl_json *shared = tl_json_keep(act);

    tl_json_set(shared, key, take);
    tl_json_free(shared);
}

const char *tl_acts_opt_out_key(char out[TL_OPT_OUT_KEY], const char *reply)
{
    TL_FORMAT_INTO(out, TL_OPT_OUT_KEY, "assistant %.32s", reply);
    return out;
}

enum standing { GONE, FREE, HELD };

static enum standing standing_of(struct tl_casebook *book, const struct tl_id *id)
{
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due = tl_due_add_case(&list, book, id);
    const enum standing standing = due == NULL || due->sums.owed_minor <= 0   ? GONE
                                   : (due->holds >> TL_HOLD_MANUAL & 1u) != 0 ? HELD
                                                                              : FREE;

    tl_due_free(&list);
    return standing;
}

/* ---- planning ---- */

struct act_planner {
    struct tl_reply_analysis *h;
    struct tl_casebook *book;
    struct tl_json *did;
    struct tl_json *had; /* its acts, by name_of */
    uint8_t debtor;      /* the writer's number on the debt at hand */
};

static const char *name_of(char out[REF_TEXT], const char *act, const char *case_hex)
{
    TL_FORMAT_INTO(out, REF_TEXT, "%.20s %.32s", act, case_hex != NULL ? case_hex : "");
    return out;
}

/* Lends the new act.  NULL: the reply has had it before. */
static struct tl_json *add(struct act_planner *p, const char *act, const char *case_hex,
                           const char *state)
{
    char name[REF_TEXT];
    struct tl_json *one;

    if (tl_json_get(p->had, name_of(name, act, case_hex)) != NULL)
        return NULL;
    tl_json_set_int(p->had, name, 1);
    one = TL_OBJECT(TL_STR("act", act));
    tl_json_set_given(one, "case", case_hex);
    tl_json_set_nonzero(one, "debtor", p->debtor);
    tl_json_set_str(one, "state", state);
    tl_json_add(p->did, one);
    return one;
}

/* Lends the new act, like `add`.  Staff read the debt's number. */
static struct tl_json *add_for(struct act_planner *p, const char *act, const struct tl_json *debt)
{
    struct tl_json *one = add(p, act, tl_json_get_str(debt, "case"), TL_ACT_PLANNED);

    if (one != NULL)
        tl_json_set_str(one, "number", tl_json_get_str(debt, "number"));
    return one;
}

static void add_for_each(struct act_planner *p, const char *act, const struct tl_json *debts)
{
    TL_EACH_ITEM (debt, debts)
        if (tl_json_has_str(debt, "state", "open"))
            (void)add_for(p, act, debt);
}

static void add_hold(struct act_planner *p, const char *hex)
{
    enum standing standing;
    struct tl_id id;

    if (!tl_unhex(id.b, sizeof id.b, hex))
        return;
    standing = standing_of(p->book, &id);
    if (standing != GONE)
        (void)add(p, TL_DID_HOLD, hex, standing == HELD ? TL_ACT_FOUND : TL_ACT_PLANNED);
}

/* The same name at the same address also has the debts of other creditors. */
static void add_holds(struct act_planner *p)
{
    const struct tl_reply_analysis *h = p->h;

    TL_EACH_ITEM (debt, h->debts)
        if (tl_json_has_str(debt, "state", "open"))
            add_hold(p, tl_json_get_str(debt, "case"));
    TL_EACH_ROW (
        row, h->records->db,
        "SELECT DISTINCT c.case_id, m.debtor FROM message m JOIN message_case c ON c.message"
        " = m.id WHERE m.person <> '' AND m.person IN (SELECT person FROM message WHERE"
        " customer = ?) ORDER BY 1, 2",
        TL_VALUES(h->reply.customer.text)) {
        struct act_planner other = *p;

        other.debtor = (uint8_t)tl_row_int(row, "debtor");
        add_hold(&other, tl_cell_chars(tl_row_cell(row, "case_id")));
    }
}

static void add_stop(struct act_planner *p, const char *act)
{
    const struct tl_journal_row *origin = &p->h->origin;

    if (origin->address.text[0] != '\0' && origin->way != TL_WAY_LETTERS)
        (void)add(p, act, NULL,
                  tl_address_stopped(p->h->records, &origin->address, origin->way) ==
                          TL_STOP_OPTED_OUT
                      ? TL_ACT_FOUND
                      : TL_ACT_PLANNED);
}

/* A request for proof can be only for the name of the original creditor. */
static bool asks_for_creditor(const struct tl_reply_analysis *h, uint32_t intents)
{
    return (intents & BIT(PROOF)) != 0 &&
           (tl_heard_words(h, "original creditor") || tl_heard_words(h, "acreedor original"));
}

static bool disputes(const struct tl_reply_analysis *h, uint32_t intents)
{
    return (intents & BIT(DISPUTE)) != 0 ||
           ((intents & BIT(PROOF)) != 0 &&
            (!asks_for_creditor(h, intents) || tl_heard_words(h, "valida") ||
             tl_heard_words(h, "verif") || tl_heard_words(h, "proof") ||
             tl_heard_words(h, "prueba")));
}

bool tl_act_follows(const struct tl_reply_analysis *h, const struct tl_json *act, uint32_t intents)
{
    const char *hex = tl_json_get_str(act, "case");
    /* The rule no longer sees a debt that was paid since. */
    const bool meant = tl_debts_have(h->disputed, hex) || !tl_debts_have(h->open, hex);

    if (tl_json_has_str(act, "act", TL_DID_HOLD))
        return (intents & TL_INTENTS_HOLDING) != 0;
    if (tl_json_has_str(act, "act", TL_DID_DISPUTE))
        return disputes(h, intents) && meant;
    if (tl_json_has_str(act, "act", TL_DID_CREDITOR))
        return asks_for_creditor(h, intents) && meant;
    if (tl_json_has_str(act, "act", TL_DID_AUTOPAY))
        return (intents & BIT(STOP_AUTOPAY)) != 0;
    return hex[0] == '\0' && (intents & (BIT(WRONG_PERSON) | BIT(STOP))) != 0;
}

static void add_requests(struct act_planner *p, uint32_t intents)
{
    const struct tl_reply_analysis *h = p->h;

    if ((intents & (BIT(WRONG_PERSON) | BIT(STOP))) != 0)
        add_stop(p, (intents & BIT(WRONG_PERSON)) != 0 ? TL_DID_CLOSE : TL_DID_OPT_OUT);
    if ((intents & BIT(STOP_AUTOPAY)) != 0)
        add_for_each(p, TL_DID_AUTOPAY, h->debts);
    if (disputes(h, intents))
        add_for_each(p, TL_DID_DISPUTE, h->disputed);
    if (asks_for_creditor(h, intents))
        add_for_each(p, TL_DID_CREDITOR, h->disputed);
}

enum tl_status tl_acts_plan(struct tl_reply_analysis *h, uint32_t intents, struct tl_why *why)
{
    const struct tl_json *earlier = tl_json_get(h->reply.ask.notes, "did");
    struct act_planner p = {.h = h, .debtor = h->reply.ask.debtor};
    enum tl_status status = tl_workspace_book(h->ws, &p.book, why);
    char name[REF_TEXT];

    if (status != TL_OK)
        return status;
    p.did = tl_json_array();
    p.had = tl_json_object();
    TL_EACH_ITEM (act, earlier) {
        tl_json_add(p.did, tl_json_keep(act));
        tl_json_set_int(
            p.had, name_of(name, tl_json_get_str(act, "act"), tl_json_get_str(act, "case")), 1);
    }
    add_requests(&p, intents);
    if ((intents & TL_INTENTS_HOLDING) != 0)
        add_holds(&p);
    status = tl_db_status(p.book->db, why);
    if (status == TL_OK)
        status = tl_db_status(h->records->db, why);
    if (status == TL_OK && (earlier == NULL || tl_json_count(p.did) > tl_json_count(earlier))) {
        tl_json_set(h->reply.ask.notes, "did", tl_json_keep(p.did));
        tl_json_set_int(h->reply.ask.notes, TL_ACTS_PLANNED_MS, (int64_t)tl_clock_wall_ms());
    }
    tl_json_free(p.did);
    tl_json_free(p.had);
    return status;
}

/* ---- doing ---- */

struct act_step {
    struct tl_reply_analysis *h;
    const struct tl_json *act;
    struct tl_id case_id;
    char ref[REF_TEXT];
    const char *state; /* after a success */
};

/* A dispute's words become a document that other members can read, so private news stays out. */
static enum tl_status request(struct act_step *d, enum tl_request_kind kind,
                              struct tl_request_outcome *out, struct tl_why *why)
{
    const struct tl_stored_reply *reply = &d->h->reply;
    const char *text = d->h->own;
    const bool with_words = kind == TL_REQUEST_DISPUTE && text[0] != '\0' &&
                            strlen(text) <= TL_REQUEST_WORDS_MAX &&
                            (reply->intents.found & (BIT(SELF_HARM) | BIT(HARDSHIP))) == 0;
    const bool own = memcmp(&d->case_id, &reply->ask.case_id, sizeof d->case_id) == 0;
    const enum tl_status status = tl_request_make(
        d->h->ws,
        &(struct tl_debtor_request){.kind = kind,
                                    .case_id = d->case_id,
                                    .debtor = own ? reply->ask.debtor
                                                  : (uint8_t)tl_json_get_int(d->act, "debtor"),
                                    .ref = d->ref,
                                    .time_s = reply->time_s,
                                    .queued = true,
                                    .message = d->h->origin.id[0] != '\0' ? d->h->origin.id : NULL,
                                    .words = with_words ? text : NULL},
        out, why);

    if (status == TL_OK && out->result == TL_REQUEST_WAITS)
        return tl_why_set(why, TL_ERR_TIMEOUT, "the node does not answer");
    return status;
}

/* One request holds all of a customer's debts, so most acts find their hold set. */
static enum tl_status hold(struct act_step *d, struct tl_why *why)
{
    struct tl_request_outcome outcome;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(d->h->ws, &book, why);

    if (status != TL_OK || standing_of(book, &d->case_id) == HELD)
        return status;
    status = request(d, TL_REQUEST_HOLD, &outcome, why);
    if (status == TL_OK)
        status = tl_workspace_book(d->h->ws, &book, why);
    if (status == TL_OK && standing_of(book, &d->case_id) != HELD)
        d->state = TL_ACT_FAILED;
    return status;
}

/* The debtor keeps a receipt for each debt, as from the form. */
static enum tl_status give_receipt(const struct act_step *d, uint64_t leaf, struct tl_why *why)
{
    const struct tl_stored_reply *reply = &d->h->reply;
    struct tl_json *result = tl_json_object();
    const bool disputed = tl_json_has_str(d->act, "act", TL_DID_DISPUTE);
    char ref[REF_TEXT + 2u * TL_ID_BYTES + 1u];
    char id[TL_DEED_ID_TEXT];
    enum tl_status status;

    TL_FORMAT(ref, "%s %.32s", d->ref, tl_json_get_str(d->act, "case"));
    tl_json_set_int(result, "leaf", (int64_t)leaf);
    status =
        tl_debtor_did(d->h->ws,
                      &(struct tl_deed){.kind = disputed ? "dispute_message" : "creditor_message",
                                        .ref = ref,
                                        .case_id = d->case_id,
                                        .debtor = reply->ask.debtor,
                                        .message = d->h->origin.id,
                                        .result = result},
                      id, why);
    tl_json_free(result);
    return status;
}

static enum tl_status dispute(struct act_step *d, enum tl_request_kind kind, struct tl_why *why)
{
    struct tl_request_outcome outcome;
    struct tl_casebook *book;
    enum tl_status status = request(d, kind, &outcome, why);

    if (status == TL_OK && (outcome.result != TL_REQUEST_RECORDED || outcome.leaves == 0)) {
        d->state = TL_ACT_FAILED;
        return TL_OK;
    }
    if (status == TL_OK)
        status = tl_workspace_book(d->h->ws, &book, why);
    if (status != TL_OK)
        return status;
    TL_FIRST_ROW (row, book->db, "SELECT type, ref FROM leaf WHERE leaf = ?",
                  TL_VALUES((int64_t)outcome.leaf[0])) {
        const struct tl_bytes type = tl_row_bytes(row, "type");

        if (tl_bytes_eq(type, tl_bytes_str("DISPUTE_OPENED")))
            note(d->act, "name", tl_json_text(tl_row_bytes(row, "ref")));
        else if (tl_bytes_eq(type, tl_bytes_str("CREDITOR_REQUEST")))
            note(d->act, "name", tl_json_str("original creditor"));
    }
    if (kind == TL_REQUEST_DISPUTE && tl_json_get(d->act, "name") == NULL)
        d->state = TL_ACT_FOUND;
    status = tl_db_status(book->db, why);
    return status == TL_OK ? give_receipt(d, outcome.leaf[0], why) : status;
}

static enum tl_status opt_out(const struct act_step *d, struct tl_why *why)
{
    const struct tl_reply_analysis *h = d->h;
    char key[TL_OPT_OUT_KEY];

    return tl_message_receive(
        h->ws,
        &(struct tl_inbound){.kind = TL_INBOUND_OPT_OUT,
                             .way = tl_ways[h->origin.way].address == TL_AT_PHONE ? TL_WAY_TEXTS
                                                                                  : h->origin.way,
                             .key = tl_acts_opt_out_key(key, h->reply.id),
                             .id = h->origin.id,
                             .time_s = h->reply.time_s,
                             .text = tl_json_get_str(h->reply.words, "text")},
        why);
}

/* The debtor has refused nothing, so the ledger keeps the channel open for the right address. */
static enum tl_status close_address(const struct act_step *d, struct tl_why *why)
{
    const struct tl_journal_row *origin = &d->h->origin;
    struct tl_records *records = d->h->records;

    tl_db_begin(records->db);
    tl_journal_stop_ways(records, &origin->address, tl_ways_to(tl_ways[origin->way].address));
    return tl_records_commit(records->db, why);
}

static enum tl_status stop_autopay(struct act_step *d, struct tl_why *why)
{
    struct tl_autopay_stopped stopped;
    const enum tl_status status = tl_autopay_stop(d->h->ws, &d->case_id, d->ref, &stopped, why);

    if (status == TL_OK && !stopped.was_on)
        d->state = TL_ACT_FOUND;
    if (status == TL_OK && stopped.in_flight)
        note(d->act, "in_flight", tl_json_bool(true));
    return status;
}

/* What the writer confirmed counts from the yes. */
static struct tl_day day_of(const struct act_step *d)
{
    struct tl_day day = {.given = true};

    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(d->act, "on")), &day.days))
        day.days = tl_received_on(d->h);
    return day;
}

static enum tl_status says_paid(const struct act_step *d, struct tl_why *why)
{
    char ref[TL_EXT_REF_MAX + 1u];

    TL_FORMAT(ref, "in-%.24s-paid", d->h->reply.id);
    return tl_post(
        d->h->ws,
        &(struct tl_post_request){.type = "RECORD",
                                  .case_name.name = tl_json_get_str(d->act, "case"),
                                  .when.date = day_of(d),
                                  .ref = ref,
                                  .not_personal = true,
                                  .fields = &(struct tl_named_value){"act", TL_SAYS_PAID_ACT},
                                  .field_count = 1},
        TL_UNSEEN, why);
}

static enum tl_status promise(const struct act_step *d, struct tl_why *why)
{
    char ref[TL_EXT_REF_MAX + 1u];
    struct tl_promise_to_pay_request request = {.target = {.name = tl_json_get_str(d->act, "case"),
                                                           .kind = TL_TARGET_INVOICE,
                                                           .on = day_of(d),
                                                           .ref = ref,
                                                           .not_personal = true},
                                                .amount.minor =
                                                    tl_json_get_int(d->act, "amount_minor")};

    TL_FORMAT(ref, "in-%.24s-promise", d->h->reply.id);
    request.pay_by.given =
        tl_date_parse(tl_bytes_str(tl_json_get_str(d->act, "day")), &request.pay_by.days);
    return tl_agreement_record(
        d->h->ws,
        &(struct tl_agreement){.promise = &request,
                               .any_day = tl_json_get_bool(d->act, TL_ACT_BY_BUSINESS)},
        why);
}

static enum tl_status do_one(struct act_step *d, struct tl_why *why)
{
    const char *act = tl_json_get_str(d->act, "act");

    TL_FORMAT(d->ref, "%.20s %.32s", act, d->h->reply.id);
    if (tl_act_is_talks(d->act))
        return tl_talk_act(d->h, d->act, why);
    if (strcmp(act, TL_DID_HOLD) == 0)
        return hold(d, why);
    if (strcmp(act, TL_DID_DISPUTE) == 0)
        return dispute(d, TL_REQUEST_DISPUTE, why);
    if (strcmp(act, TL_DID_CREDITOR) == 0)
        return dispute(d, TL_REQUEST_CREDITOR, why);
    if (strcmp(act, TL_DID_OPT_OUT) == 0)
        return opt_out(d, why);
    if (strcmp(act, TL_DID_CLOSE) == 0)
        return close_address(d, why);
    if (strcmp(act, TL_DID_PROMISE) == 0)
        return promise(d, why);
    return strcmp(act, TL_DID_AUTOPAY) == 0 ? stop_autopay(d, why) : says_paid(d, why);
}

/* The portal's key may not end a plan. */
static bool is_senders(const struct tl_reply_analysis *h, const struct tl_json *act)
{
    return h->question != NULL && tl_json_has_str(act, "act", TL_DID_PLAN_END) &&
           tl_json_has_str(act, "state", TL_ACT_PLANNED);
}

bool tl_acts_remain(const struct tl_reply_analysis *h)
{
    const struct tl_json *did = tl_json_get(h->reply.ask.notes, "did");

    TL_EACH_ITEM (item, did)
        if (is_senders(h, item))
            return true;
    return false;
}

enum tl_status tl_acts_do(struct tl_reply_analysis *h, struct tl_why *why)
{
    const struct tl_json *did = tl_json_get(h->reply.ask.notes, "did");

    TL_EACH_ITEM (item, did) {
        struct act_step d = {.h = h, .act = item, .state = TL_ACT_DONE};
        enum tl_status status;

        if (!tl_json_has_str(d.act, "state", TL_ACT_PLANNED) || is_senders(h, d.act))
            continue;
        d.case_id = tl_heard_case(d.act);
        status = do_one(&d, why);
        if (status != TL_OK && status != TL_ERR_PARTIAL && status != TL_ERR_REFUSED &&
            tl_status_fault(status) != TL_FAULT_CALLER)
            return status;
        tl_act_mark(d.act, status == TL_OK ? d.state : TL_ACT_FAILED);
        *why = (struct tl_why){0};
    }
    return TL_OK;
}
