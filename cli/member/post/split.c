/* Splits one payment over several debts.
 *
 * An entry is about one case, so each debt gets its share as a PAYMENT_SHARE.  They go in one
 * envelope, so the whole payment is recorded or none of it. */
#include "checked.h"
#include "waiting_rows.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "client/faults.h"
#include "client/repeats.h"
#include "client/requests.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/allocation.h"
#include "tl/case.h"

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 3),
    TL_COLUMN("disputed", "disputed", WORD, .rank = 4),
    TL_COLUMN("directed", "directed", WORD, .rank = 5),
    TL_COLUMN("share_minor", "share", MONEY, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_JSON),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape tl_split_shape = {
    "payment.split", "Payment split", {{.list = true, .columns = columns}}};

struct split {
    const struct tl_split_request *request;
    struct tl_workspace *ws;
    struct tl_client *client;
    uint32_t debts;
    uint16_t currency;
    uint8_t ref[TL_CASE_REF_BYTES]; /* how a case remembers the payment's reference */
    struct tl_id id[TL_SPLIT_CASES_MAX];
    struct tl_debt_share share[TL_SPLIT_CASES_MAX];
    uint32_t directions;
    struct tl_direction direction[TL_SPLIT_CASES_MAX];
    struct tl_debt_outcome outcome;
};

/* ---- the request ---- */

static enum tl_status check(const struct tl_split_request *request, struct tl_why *why)
{
    if (request->case_count == 0 || request->case_count > TL_SPLIT_CASES_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "cases", "a payment can be split over 1 to %u cases",
                            TL_SPLIT_CASES_MAX);
    if (request->amount_minor <= 0 || request->amount_minor > TL_AMOUNT_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "amount_minor",
                            "the amount is missing or out of range");
    if (!request->date.given || request->date.days < TL_DATE_MIN ||
        request->date.days > TL_DATE_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "date", "the date is missing or out of range");
    if ((unsigned)request->method > TL_PAY_CHECK)
        return tl_why_field(why, TL_ERR_USAGE, "method", "unknown payment method");
    if ((request->ref == NULL || request->ref[0] == '\0') && !request->dry_run)
        return tl_why_field(why, TL_ERR_USAGE, "ref", "a payment needs a reference");
    return TL_OK;
}

static bool debt_find(const struct split *s, const struct tl_id *id, uint32_t *at)
{
    for (*at = 0; *at < s->debts; (*at)++)
        if (memcmp(s->id[*at].b, id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

static bool directed_to(const struct split *s, uint32_t debt)
{
    for (uint32_t i = 0; i < s->directions; i++)
        if (s->direction[i].debt == debt)
            return true;
    return false;
}

static enum tl_status debt_add(struct split *s, const struct tl_case_name *name, struct tl_why *why)
{
    struct tl_id id;
    uint32_t at;
    enum tl_status status = tl_workspace_case(s->ws, name, &id, why);

    if (status != TL_OK)
        return status;
    if (debt_find(s, &id, &at))
        return tl_why_set(why, TL_ERR_USAGE, "case \"%s\" is named twice", name->name);
    s->id[s->debts++] = id;
    return TL_OK;
}

static enum tl_status direction_add(struct split *s, const struct tl_split_direction *to,
                                    struct tl_why *why)
{
    struct tl_id id;
    uint32_t at;
    enum tl_status status = tl_workspace_case(s->ws, &to->case_name, &id, why);

    if (status != TL_OK)
        return status;
    if (!debt_find(s, &id, &at))
        return tl_why_field(why, TL_ERR_USAGE, "directions",
                            "the payment is directed to \"%s\", which is not one of its cases",
                            to->case_name.name);
    if (directed_to(s, at))
        return tl_why_field(why, TL_ERR_USAGE, "directions",
                            "the payment is directed to \"%s\" twice", to->case_name.name);
    if (to->amount_minor < 0 || to->amount_minor > TL_AMOUNT_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "directions", "a directed amount is out of range");
    s->direction[s->directions++] =
        (struct tl_direction){.debt = at, .amount_minor = to->amount_minor};
    return TL_OK;
}

static enum tl_status request_read(struct split *s, struct tl_why *why)
{
    const struct tl_split_request *request = s->request;
    enum tl_status status = check(request, why);

    for (size_t i = 0; status == TL_OK && i < request->case_count; i++)
        status = debt_add(s, &request->cases[i], why);
    for (size_t i = 0; status == TL_OK && i < request->direction_count; i++)
        status = direction_add(s, &request->directions[i], why);
    return status;
}

/* ---- the debts ---- */

#define SHARE_BYTES 1024u

static enum tl_status share_encode(const struct split *s, uint32_t at, int64_t share_minor,
                                   struct tl_buf *out, struct tl_why *why)
{
    const struct tl_body_share body = {.amount_minor = share_minor,
                                       .method = (uint8_t)s->request->method,
                                       .total_minor = s->request->amount_minor,
                                       .directed = directed_to(s, at)};
    const struct tl_typed_entry typed = {.entry = {.type = TL_ENTRY_PAYMENT_SHARE,
                                                   .case_id = s->id[at],
                                                   .value_date = s->request->date.days,
                                                   .ext_ref = tl_bytes_str(s->request->ref)},
                                         .body = &body};
    enum tl_status status = tl_post_encode(s->client, &typed, out, why);

    if (status == TL_ERR_REFUSED) /* a split has no way to overrule the check */
        why->field = "personal_data";
    return status;
}

/* Checked before the split, because the contract would drop only the shares of debts that know the
 * reference.  What the payment paid is no longer owed, so a second split would go to other debts.
 */
static enum tl_status ref_is_new(const struct split *s, uint32_t at, bool has_ref,
                                 struct tl_why *why)
{
    uint8_t bytes[SHARE_BYTES];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_repeat repeat = {.verdict = TL_REPEAT_NOT_FOUND};
    enum tl_status status = share_encode(s, at, s->request->amount_minor, &out, why);

    repeat.entry = tl_buf_bytes(&out);
    if (status == TL_OK)
        status = tl_repeats_judge(s->client, &repeat, 1, TL_REPEAT_OF_SPLIT, why);
    if (status != TL_OK)
        return status;
    if (repeat.verdict == TL_REPEAT_SAME)
        return tl_why_set(why, TL_ERR_DUPLICATE,
                          "a payment with this reference is on record already");
    if (repeat.verdict != TL_REPEAT_DIFFERS && !has_ref)
        return TL_OK;
    return tl_why_set(why, repeat.verdict == TL_REPEAT_PRUNED ? TL_ERR_PRUNED : TL_ERR_CONFLICT,
                      "a payment with this reference is on record already%s: %s",
                      repeat.verdict == TL_REPEAT_DIFFERS ? " with other content" : "",
                      repeat.what);
}

static const char *code_of(uint16_t currency)
{
    const struct tl_currency *known = tl_currency_numbered(currency);

    return known != NULL ? known->code : "an unknown currency";
}

static enum tl_status debt_ask(struct split *s, uint32_t at, struct tl_why *why)
{
    const struct tl_case_query query = {.case_id = s->id[at]};
    struct tl_case_reply reply;
    struct tl_case c;
    enum tl_status status = tl_ask_case(s->client, &query, &reply, why);

    if (status == TL_OK)
        status = tl_case_decode(&c, reply.value);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read case '%s'",
                           TL_BRIEF(100, s->request->cases[at].name));
    if (at > 0 && c.currency != s->currency)
        return tl_why_set(why, TL_ERR_USAGE, "the debts are in %s and %s", code_of(s->currency),
                          code_of(c.currency));
    s->currency = c.currency;
    s->share[at] = (struct tl_debt_share){
        .balance_minor = tl_case_ended(&c)
                             ? 0
                             : tl_case_balance(&c) + tl_case_pending(&c, s->request->date.days),
        .since_on = c.due_on == TL_DATE_NONE ? c.opened_on : c.due_on,
        .disputed = c.disputes.count != 0};
    return s->request->ref == NULL ? TL_OK : ref_is_new(s, at, tl_case_has_ref(&c, s->ref), why);
}

/* An overpayment is recorded on the first undisputed debt, to be refunded from there. */
static void over_add(struct split *s)
{
    uint32_t at = 0;

    while (at < s->debts && s->share[at].disputed)
        at++;
    if (at < s->debts)
        s->share[at].applied_minor += s->outcome.unapplied_minor;
    else
        s->outcome.held_minor += s->outcome.unapplied_minor;
}

static enum tl_status allocate(struct split *s, struct tl_why *why)
{
    const char *ref = s->request->ref;
    uint32_t place = 0;
    enum tl_status status = ref == NULL ? TL_OK : tl_client_party(s->client, &place, why);

    if (ref != NULL)
        tl_case_ref(s->ref, place, TL_ENTRY_PAYMENT_SHARE, tl_bytes_str(ref));
    for (uint32_t i = 0; i < s->debts && status == TL_OK; i++)
        status = debt_ask(s, i, why);
    if (status != TL_OK)
        return status;
    if (tl_allocate_debts(s->request->amount_minor, s->share, s->debts, s->direction, s->directions,
                          &s->outcome) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "directions", "the directed amounts are not valid");
    over_add(s);
    return TL_OK;
}

/* ---- the result ---- */

struct shares {
    size_t count;
    struct tl_write write[TL_SPLIT_CASES_MAX];
    struct tl_write *each[TL_SPLIT_CASES_MAX];
    uint8_t bytes[TL_SPLIT_CASES_MAX][SHARE_BYTES];
};

static enum tl_status share_add(const struct split *s, struct shares *shares, uint32_t at,
                                struct tl_why *why)
{
    const size_t nth = shares->count++;
    struct tl_buf out = tl_buf(shares->bytes[nth], SHARE_BYTES);
    const enum tl_status status = share_encode(s, at, s->share[at].applied_minor, &out, why);

    shares->write[nth] = (struct tl_write){.entry = tl_buf_bytes(&out), .joined = nth > 0};
    shares->each[nth] = &shares->write[nth];
    return status;
}

static enum tl_status submit(const struct split *s, struct shares *shares,
                             struct tl_submitter **submitter, struct tl_why *why)
{
    struct tl_write *first = &shares->write[0];
    struct tl_waiting_batch waiting;

    tl_waiting_begin(&waiting, s->ws, shares->each, shares->count);
    first->status = tl_submitter_open(submitter, s->client, TL_SPLIT_CASES_MAX, &first->why);
    for (size_t i = 0; i < shares->count && first->status == TL_OK; i++)
        first->status = tl_submitter_add(*submitter, shares->write[i].entry, &first->why);
    if (first->status == TL_OK)
        first->status = tl_submitter_flush(*submitter, &first->why);
    tl_waiting_end(&waiting);
    *why = first->why;
    return first->status;
}

static enum tl_status record(const struct split *s, struct tl_why *why)
{
    struct shares *shares = tl_mem_new(1, sizeof *shares);
    struct tl_submitter *submitter = NULL;
    enum tl_status status = TL_OK;

    for (uint32_t i = 0; i < s->debts && status == TL_OK; i++)
        if (s->share[i].applied_minor > 0)
            status = share_add(s, shares, i, why);
    if (status == TL_OK)
        status = submit(s, shares, &submitter, why);
    if (status == TL_OK) {
        tl_inform(tl_workspace_listener(s->ws), NULL, "final at height %" PRIu64,
                  tl_submitter_counts(submitter)->height);
        status = tl_submitter_verdict(submitter, why);
    }
    tl_submitter_close(submitter);
    tl_mem_free(shares);
    return status;
}

static enum tl_status emit(const struct split *s, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();

    for (uint32_t i = 0; i < s->debts; i++) {
        struct tl_json *row = TL_OBJECT(
            TL_TREE("case", tl_json_hex(tl_bytes(s->id[i].b, TL_ID_BYTES))),
            TL_INT("owed_minor", s->share[i].balance_minor),
            TL_STR("disputed", s->share[i].disputed ? "yes" : "no"),
            TL_STR("directed", directed_to(s, i) ? "yes" : "no"),
            TL_INT("share_minor", s->share[i].applied_minor), TL_INT("currency", s->currency));

        tl_workspace_add_numbers(s->ws, &s->id[i], row);
        tl_json_add(rows, row);
    }
    if (s->outcome.held_minor > 0)
        tl_warn(tl_workspace_listener(s->ws), NULL,
                "%s is held and not recorded: no payment goes to a disputed debt (12 CFR "
                "1006.30(c))",
                TL_MONEY(s->outcome.held_minor, s->currency, TL_MONEY_FULL));
    return tl_emit(sink, &tl_split_shape, &rows, why);
}

static enum tl_status carry_out(struct split *s, struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status verdict = TL_OK;
    enum tl_status status = tl_why_wrap(why, request_read(s, why), "cannot split the payment");

    if (status == TL_OK)
        status = tl_workspace_client(s->ws, &s->client, why);
    if (status == TL_OK)
        status = tl_why_wrap(why, allocate(s, why), "cannot split the payment");
    if (status != TL_OK)
        return status;
    if (s->outcome.held_minor == s->request->amount_minor) {
        verdict = TL_ERR_REFUSED;
    } else if (!s->request->dry_run) {
        verdict = record(s, why);
        if (verdict != TL_OK && verdict != TL_ERR_PARTIAL)
            return tl_why_wrap(why, verdict, "cannot record the payment");
    }
    *why = (struct tl_why){0};
    status = emit(s, sink, why);
    return status == TL_OK ? verdict : status;
}

enum tl_status tl_payment_split(struct tl_workspace *ws, const struct tl_split_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct split *s = tl_mem_new(1, sizeof *s);
    enum tl_status status;

    s->request = request;
    s->ws = ws;
    status = carry_out(s, sink, why);
    tl_mem_free(s);
    return status;
}
