/* The payments that a guest received, and their reversals.
 *
 * The host's checks for a double compare a payment with those of every party, and would tell of
 * rivals.  So here it is compared only with the payments that the guest can see. */
#include "private.h"

#include "base/money_text.h"
#include "base/today.h"
#include "db/db_json.h"

#include "tl/entry.h"

/* The date is that of the entry, which the ledger's own day may lag.  The name of a payment is its
 * receiver's word. */
#define PAYMENTS                                                                                   \
    "SELECT coalesce((SELECT e.date FROM leaf d JOIN leaf e ON e.leaf = d.cause WHERE d.leaf ="    \
    " y.leaf), y.date) AS date, y.paid_on, CASE WHEN y.received_by = g.id THEN y.payment END AS"   \
    " payment, y.method, y.amount_minor, c.currency, CASE WHEN y.received_by = g.id THEN 'you' "   \
    "ELSE"                                                                                         \
    " 'host' END AS paid_to FROM (SELECT CAST(? AS TEXT) AS id) g, payment y JOIN case_now c ON"   \
    " c.case_id = y.case_id WHERE y.case_id = ? AND y.amount_minor <> 0"

struct tl_json *tl_guest_payments_of(const struct tl_guest_view *v,
                                     const struct tl_guest_account *account)
{
    struct tl_json *rows = tl_db_json_rows(
        v->book->db,
        v->client ? PAYMENTS " ORDER BY y.leaf"
                  : PAYMENTS " AND (y.received_by = g.id OR (y.agency = g.id AND"
                             " substr(y.received_by, 1, 6) <> 'guest_')) ORDER BY y.leaf",
        TL_VALUES(v->name.id, account->id));

    TL_EACH_ITEM (item, rows) {
        struct tl_json *row = tl_json_keep(item);

        tl_guest_ref_unmark(v, row, "payment");
        tl_json_set_bool(row, "to_agency", tl_json_has_str(row, "paid_to", "you") != v->client);
        tl_json_free(row);
    }
    return rows;
}

static bool has_earlier_row(const struct tl_json *payments, size_t at, const char *name)
{
    while (at-- > 0)
        if (tl_json_has_str(tl_json_at(payments, at), "payment", name))
            return true;
    return false;
}

/* A payment has one more row each time that it is reversed or restored. */
bool tl_guest_payment_next(const struct tl_json *payments, size_t *at, struct tl_guest_payment *out)
{
    while (*at < tl_json_count(payments)) {
        const struct tl_json *row = tl_json_at(payments, (*at)++);

        *out = (struct tl_guest_payment){tl_json_get_chars(row, "payment"),
                                         tl_json_get_day(row, "paid_on"),
                                         tl_json_get_int(row, "amount_minor"), TL_DATE_NONE};
        if (out->name == NULL || out->amount_minor < 0 ||
            has_earlier_row(payments, *at - 1u, out->name))
            continue;
        for (size_t i = *at; i < tl_json_count(payments); i++) {
            row = tl_json_at(payments, i);
            if (tl_json_has_str(row, "payment", out->name))
                out->reversed_on = tl_json_get_int(row, "amount_minor") < 0
                                       ? tl_json_get_day(row, "date")
                                       : TL_DATE_NONE;
        }
        return true;
    }
    return false;
}

enum tl_status tl_guest_payment_record(const struct tl_guest_view *v, struct tl_pay_request request,
                                       struct tl_sink *sink)
{
    char ref[TL_EXT_REF_MAX + 1u];
    const enum tl_status status = tl_guest_ref_mark(v, &request.target, ref);

    request.target.kind = TL_TARGET_INVOICE;
    request.target.doubts = TL_DOUBTS_CONFIRMED;
    request.listed = TL_PAY_LISTED_NO;
    request.again = true;
    return status == TL_OK ? tl_pay(v->ws, &request, sink, v->why) : status;
}

enum tl_status tl_guest_payment_reverse(const struct tl_guest_view *v,
                                        struct tl_pay_reverse_request request,
                                        const struct tl_guest_payment *payment,
                                        struct tl_sink *sink)
{
    char ref[TL_EXT_REF_MAX + 1u];
    enum tl_status status;

    request.target.kind = TL_TARGET_INVOICE;
    request.target.doubts = TL_DOUBTS_CONFIRMED;
    request.target.ref = payment->name;
    request.target.not_personal = true; /* it is on the ledger already */
    request.target.automatic_ref = false;
    request.again = true;
    status = tl_guest_ref_mark(v, &request.target, ref);
    return status == TL_OK ? tl_pay_reverse(v->ws, &request, sink, v->why) : status;
}

/* ---- one payment ---- */

static const struct tl_param pay_params[] = {
    TL_GUEST_CASE_PARAM,
    TL_AMOUNT_PARAM("what you received", true),
    TL_PARAM("method", "how it was paid; default: other", WORD, .words = &tl_pay_method_names),
    TL_ENTRY_PARAMS,
    TL_PARAM("again",
             "it is a second payment, although one of this amount is recorded around that day",
             FLAG),
    TL_PARAM_END};

#define PASSED_ON_DAYS 10

/* The day of a payment of that amount that the other side has recorded around `on`, and that
 * stands; or none.  A debtor's check is often passed on, or told of, some days later. */
static int32_t other_sides_twin(const struct tl_json *payments, int64_t minor, int32_t on)
{
    int32_t day = TL_DATE_NONE;
    int64_t standing = 0;

    TL_EACH_ITEM (row, payments) {
        const int64_t amount = tl_json_get_int(row, "amount_minor");
        const int32_t paid_on = tl_json_get_day(row, "paid_on");

        if (tl_json_has_str(row, "paid_to", "you") || (amount != minor && amount != -minor) ||
            paid_on < on - PASSED_ON_DAYS || paid_on > on + PASSED_ON_DAYS)
            continue;
        standing += amount;
        day = amount > 0 ? paid_on : day;
    }
    return standing > 0 ? day : TL_DATE_NONE;
}

static enum tl_status check_other_side(const struct tl_guest_view *v,
                                       const struct tl_guest_account *account,
                                       const struct tl_pay_request *request)
{
    const struct tl_day on = request->target.on;
    struct tl_json *payments = tl_guest_payments_of(v, account);
    const int32_t day =
        other_sides_twin(payments, request->amount.minor, on.given ? on.days : tl_today());

    tl_json_free(payments);
    if (day == TL_DATE_NONE)
        return tl_casebook_status(v->book, v->why);
    return tl_why_field(
        v->why, TL_ERR_CONFLICT, "again",
        "the %s has recorded a payment of %s on %s; if this is a second one, say so",
        v->client ? "agency" : "creditor",
        TL_MONEY(request->amount.minor, account->currency, TL_MONEY_FULL), TL_DATE(day));
}

enum tl_status tl_guest_payment_check_double(const struct tl_guest_view *v,
                                             const struct tl_guest_account *account,
                                             const struct tl_pay_request *request, bool *repeat)
{
    const struct tl_target *target = &request->target;
    const int32_t on = target->on.given ? target->on.days : tl_today();
    struct tl_json *payments = tl_guest_payments_of(v, account);
    struct tl_guest_payment one;
    bool twin = false;
    bool other = false;

    for (size_t at = 0; tl_guest_payment_next(payments, &at, &one);) {
        const bool named = target->ref != NULL && strcmp(one.name, target->ref) == 0;

        *repeat = *repeat || named;
        other = other || (named && one.amount_minor != request->amount.minor);
        twin = twin || (one.amount_minor == request->amount.minor && one.paid_on == on &&
                        one.reversed_on == TL_DATE_NONE);
    }
    tl_json_free(payments);
    if (other)
        return tl_why_field(v->why, TL_ERR_CONFLICT, "ref",
                            "you have recorded another amount under this reference");
    if (twin && !*repeat && !request->again && (target->ref == NULL || target->automatic_ref))
        return tl_why_field(v->why, TL_ERR_CONFLICT, "again",
                            "you have recorded a payment with this day and amount; if this is a "
                            "second one, say so or give its reference");
    return tl_casebook_status(v->book, v->why);
}

static bool take_last_balance(void *host, const struct tl_guest_record *record)
{
    if (strcmp(record->type, "PLACEMENT_RECALLED") == 0)
        *(int64_t *)host = tl_json_get_int(record->body, "balance_minor");
    return true;
}

/* An agency that has left the account must not learn its balance by trying amounts. */
bool tl_guest_payment_exceeds(const struct tl_guest_view *v, const struct tl_guest_account *account,
                              int64_t minor, char text[TL_WHY_MAX])
{
    int64_t owed = tl_json_get_int(account->row, "balance_minor");
    char money[2][TL_MONEY_TEXT];

    if (!account->has_case)
        tl_guest_records_each(v, account->id,
                              &(struct tl_guest_record_visitor){take_last_balance, &owed});
    tl_shorten(text, TL_WHY_MAX, "%s is more than the %s that %s",
               tl_money_text(money[0], minor, account->currency, TL_MONEY_FULL),
               tl_money_text(money[1], owed, account->currency, TL_MONEY_FULL),
               account->has_case ? "is owed" : "was owed when the account left you");
    return minor > owed;
}

static enum tl_status doubt_excess(const struct tl_guest_view *v,
                                   const struct tl_guest_account *account,
                                   const struct tl_pay_request *request, struct tl_json *warnings)
{
    char text[TL_WHY_MAX];

    if (request->target.doubts == TL_DOUBTS_CONFIRMED ||
        !tl_guest_payment_exceeds(v, account, request->amount.minor, text))
        return TL_OK;
    if (request->target.doubts == TL_DOUBTS_ASK)
        return tl_why_field(v->why, TL_ERR_USAGE, "sure", "%s", text);
    tl_guest_warn(warnings, text);
    return TL_OK;
}

static enum tl_status pay(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_pay_request request = {.target = tl_in_target(in),
                                     .method = tl_in_word(in, "method"),
                                     .again = tl_in_flag(in, "again")};
    struct tl_json *warnings = tl_json_array();
    struct tl_sink *tree = tl_sink_tree();
    struct tl_guest_account account;
    struct tl_guest_view v;
    bool repeat = false;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    request.target.name = account.id;
    if (status == TL_OK)
        status = tl_guest_amount(&v, &account, in, &request.amount.minor);
    if (status == TL_OK)
        status = tl_guest_payment_check_double(&v, &account, &request, &repeat);
    if (status == TL_OK && !repeat && !request.again)
        status = check_other_side(&v, &account, &request);
    if (status == TL_OK && !repeat)
        status = doubt_excess(&v, &account, &request, warnings);
    if (status == TL_OK)
        status = tl_guest_payment_record(&v, request, tree);
    status = tl_guest_report(&v, account.id, status, tl_sink_tree_value(tree), warnings, sink);
    tl_guest_account_free(&account);
    tl_sink_free(tree);
    return status;
}

const struct tl_operation tl_op_guest_pay = {
    TL_GUEST_ACTION("guest_record_payment", pay, pay_params),
    .summary = "Record a payment that you received",
    .about = "This also works for an account that was recalled or returned."};

/* ---- one reversal ---- */

static const struct tl_param reverse_params[] = {
    TL_GUEST_CASE_PARAM,
    TL_PARAM("reason", "why it is reversed", WORD, .words = &tl_reversal_words, .required = true),
    TL_PARAM("payment", "the payment's reference", TEXT, .max = TL_EXT_REF_MAX, .field = "ref"),
    TL_AMOUNT_PARAM("the payment's amount", false),
    TL_PARAM("paid_on", "the day of the payment", DAY),
    TL_DATE_PARAM,
    TL_PARAM_END};

/* Reversed payments count too: otherwise a repeat would reverse the next one. */
static enum tl_status choose(const struct tl_guest_view *v, const struct tl_json *payments,
                             const struct tl_arguments *in, int64_t amount,
                             struct tl_guest_payment *out)
{
    const char *name = tl_in_text(in, "payment");
    const struct tl_day paid_on = tl_in_day(in, "paid_on");
    struct tl_guest_payment one;
    size_t found = 0;

    for (size_t at = 0; tl_guest_payment_next(payments, &at, &one);) {
        if ((name != NULL && strcmp(one.name, name) != 0) ||
            (amount != 0 && one.amount_minor != amount) ||
            (paid_on.given && one.paid_on != paid_on.days))
            continue;
        *out = one;
        found++;
    }
    if (found == 0)
        return tl_why_field(v->why, TL_ERR_NOT_FOUND, "payment",
                            "you have recorded no such payment on this account");
    return found == 1 ? TL_OK
                      : tl_why_field(v->why, TL_ERR_USAGE, "payment",
                                     "several of your payments fit; give the reference of one");
}

/* The payment may have ended the placement, and then its reversal leaves the debt to nobody. */
static enum tl_status resume(const struct tl_guest_view *v, const struct tl_guest_account *before,
                             struct tl_json *warnings)
{
    struct tl_json *problems = tl_json_array();
    struct tl_guest_account now;
    int64_t placed = 0;
    enum tl_status status = tl_guest_account_find(v, before->id, &now);

    if (status == TL_OK && now.placement != 0 && tl_json_has_str(now.row, "state", "waiting"))
        status = tl_guest_offer(v, now.id, problems, &placed);
    if (placed > 0)
        tl_guest_warn(warnings, "the account is owed again, and is back in collection");
    if (tl_json_count(problems) > 0)
        tl_guest_warn(warnings, tl_json_get_str(tl_json_at(problems, 0), "text"));
    tl_guest_account_free(&now);
    tl_json_free(problems);
    return status;
}

static enum tl_status reverse(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_pay_reverse_request request = {.target = tl_in_target(in),
                                             .reason = tl_in_word(in, "reason")};
    struct tl_guest_payment payment = {.name = NULL};
    struct tl_sink *tree = tl_sink_tree();
    struct tl_json *warnings = tl_json_array();
    struct tl_json *payments = NULL;
    struct tl_guest_account account;
    struct tl_guest_view v;
    int64_t amount = 0;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    request.target.name = account.id;
    if (status == TL_OK && tl_in(in, "amount_minor") != NULL)
        status = tl_guest_amount(&v, &account, in, &amount);
    if (status == TL_OK) {
        payments = tl_guest_payments_of(&v, &account);
        status = tl_casebook_status(v.book, why);
    }
    if (status == TL_OK)
        status = choose(&v, payments, in, amount, &payment);
    if (status == TL_OK)
        status = tl_guest_payment_reverse(&v, request, &payment, tree);
    if (status == TL_OK && v.client)
        status = resume(&v, &account, warnings);
    status = tl_guest_report(&v, account.id, status, tl_sink_tree_value(tree), warnings, sink);
    tl_guest_account_free(&account);
    tl_json_free(payments);
    tl_sink_free(tree);
    return status;
}

const struct tl_operation tl_op_guest_pay_reverse = {
    TL_GUEST_ACTION("guest_reverse_payment", reverse, reverse_params),
    .summary = "Reverse a payment of yours that bounced or was a mistake",
    .about = "`payment`, `amount_minor` and `paid_on` choose the payment. They must leave one."};
