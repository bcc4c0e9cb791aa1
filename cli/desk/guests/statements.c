/* The monthly statements between a guest and its host. */
#include "private.h"

#include "report/balances.h"
#include "result/emit.h"

#include "tl/remittance.h"

#define STATEMENT_KEYS                                                                             \
    "currency mode payments collected_minor direct_minor commission_minor costs_minor "            \
    "remitted_minor invoice_minor open_minor state received clears_on"
#define PAYMENT_KEYS                                                                               \
    "month currency mode date case number kind collected_minor direct_minor commission_minor "     \
    "costs_minor leaf rate_bp trust_minor"

static const struct tl_column statement_columns[] = {
    TL_COLUMN("month", "month", TEXT, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("mode", "mode", WORD),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 4),
    TL_COLUMN("direct_minor", "paid direct", MONEY),
    TL_COLUMN("commission_minor", "commission", MONEY, .rank = 5),
    TL_COLUMN("costs_minor", "costs", MONEY),
    TL_COLUMN("remitted_minor", "to remit", MONEY, .rank = 2),
    TL_COLUMN("invoice_minor", "invoice", MONEY, .rank = 6),
    TL_COLUMN("open_minor", "unpaid", MONEY),
    TL_COLUMN("state", "status", WORD, .rank = 3),
    TL_COLUMN("received", "receipt confirmed", FLAG),
    TL_COLUMN("clears_on", "waits for a check or debit until", DATE, .sparse = true),
    TL_COLUMN("to_agree", "waits for you", FLAG, .in = TL_IN_JSON),
    TL_COLUMN_END};

static const struct tl_column payment_columns[] = {
    TL_COLUMN("month", "month", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("date", "date", DATE, .rank = 3),
    TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("kind", "kind", WORD, .rank = 6),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("mode", "mode", WORD, .in = TL_IN_DATA),
    TL_COLUMN("case", "account", CASE, .rank = 1),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 2),
    TL_COLUMN("direct_minor", "paid direct", MONEY, .rank = 5),
    TL_COLUMN("commission_minor", "commission", MONEY, .rank = 4),
    TL_COLUMN("costs_minor", "costs", MONEY),
    TL_COLUMN("leaf", "record", LEAF),
    TL_COLUMN("name", "debtor", TEXT, .personal = true),
    TL_COLUMN("rate_bp", "rate", RATE),
    TL_COLUMN("trust_minor", "kept for the debtor", MONEY),
    TL_COLUMN_END};

#define STATEMENTS_SECTION(EMPTY)                                                                  \
    {                                                                                              \
        .key = "statements", .list = true, .empty = (EMPTY), .in = TL_IN_TABLE | TL_IN_JSON,       \
        .columns = statement_columns                                                               \
    }
static const struct tl_shape list_shape = {
    "guest.statements", "Statements", {STATEMENTS_SECTION("no payment was recorded yet")}};
static const struct tl_shape month_shape = {
    "guest.statement",
    "Statement",
    {STATEMENTS_SECTION("no payment was recorded in this month"),
     {.key = "payments", .title = "Payments", .list = true, .columns = payment_columns}}};

/* An agency agrees by recording its remittance, and an owner by confirming it. */
static struct tl_json *statement_row(const struct tl_guest_view *v, const struct tl_json *from,
                                     const char *month)
{
    const bool waits = v->client ? !tl_json_has_str(from, "state", "running") &&
                                       !tl_json_get_bool(from, "received")
                                 : tl_json_has_str(from, "state", "due");
    struct tl_json *row = TL_OBJECT(TL_STR("month", month));

    tl_json_share(row, from, STATEMENT_KEYS);
    tl_json_set_bool(row, "to_agree", waits && tl_json_get(from, "clears_on") == NULL);
    return row;
}

/* ---- every month ---- */

TL_ORDER(newest_first, struct tl_month, TL_DESC(period), TL_ASC(currency), TL_ASC(mode));

enum tl_status tl_guest_statements_of(const struct tl_guest_view *v, struct tl_json **out)
{
    struct tl_balances b;
    enum tl_status status = tl_balances_ask_months(&b, v->ws->client, v->why);

    *out = tl_json_array();
    TL_SORT(b.statement, b.statements, newest_first);
    for (size_t i = 0; status == TL_OK && i < b.statements; i++) {
        const unsigned period = b.statement[i].period;
        struct tl_json *row = NULL;
        char month[16];

        if (b.statement[i].owner != v->guest && b.statement[i].receiver != v->guest)
            continue; /* the node filters too */
        TL_FORMAT(month, "%04u-%02u", period / 100, period % 100);
        status = tl_month_row(&b, &b.statement[i], &row, v->why);
        if (status == TL_OK)
            tl_json_add(*out, statement_row(v, row, month));
        tl_json_free(row);
    }
    tl_balances_free(&b);
    return status;
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    (void)in;
    if (status == TL_OK)
        status = tl_guest_statements_of(&v, &rows);
    return tl_emit_if_ok(status, sink, &list_shape, (struct tl_json *const[]){rows}, why);
}

const struct tl_operation tl_op_guest_statements = {
    TL_LOOKUP("guest_list_statements", list, tl_no_params, &list_shape),
    .summary = "List your monthly statements"};

/* ---- one month ---- */

static bool is_own(const struct tl_guest_view *v, const struct tl_json *row)
{
    return tl_json_has_str(row, v->client ? "creditor" : "agency", v->name.id);
}

static enum tl_status month_of(const struct tl_guest_view *v,
                               const struct tl_remittance_request *request, struct tl_json **out)
{
    struct tl_sink *tree = tl_sink_tree();
    const enum tl_status status = tl_remittance(v->ws, request, tree, v->why);
    const struct tl_json *statements = tl_json_get(tl_sink_tree_value(tree), "statements");
    const struct tl_json *payments = tl_json_get(tl_sink_tree_value(tree), "payments");
    struct tl_json *rows = tl_json_array();

    *out = tl_json_object();
    TL_EACH_ITEM (statement, statements)
        if (is_own(v, statement))
            tl_json_add(rows, statement_row(v, statement, request->month));
    tl_json_set(*out, "statements", rows);
    rows = tl_json_array();
    TL_EACH_ITEM (payment, payments) {
        struct tl_json *row;

        if (!is_own(v, payment))
            continue;
        row = tl_json_object();
        tl_json_share(row, payment, PAYMENT_KEYS);
        tl_json_add(rows, row);
    }
    tl_json_set(*out, "payments", rows);
    tl_sink_free(tree);
    return status;
}

enum tl_status tl_guest_month_of(const struct tl_guest_view *v, const char *month,
                                 struct tl_json **out)
{
    return month_of(v, &(struct tl_remittance_request){.month = month}, out);
}

static enum tl_status send_month(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_remittance_request request = {.month = tl_in_text(in, "month"),
                                                  .currency = tl_in_text(in, "currency"),
                                                  .record = in->operation->writes &&
                                                            tl_in(in, "invoice_paid") == NULL,
                                                  .invoice_paid = tl_in_text(in, "invoice_paid"),
                                                  .bank_ref = tl_in_text(in, "bank_ref"),
                                                  .not_personal = tl_in_flag(in, "not_personal")};
    struct tl_json *month = NULL;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    if (status == TL_OK)
        status = month_of(&v, &request, &month);
    if (status == TL_OK)
        status = tl_guest_debtors_add(&v, tl_json_get(month, "payments"), "name", "");
    if (status == TL_OK)
        status = tl_emit(sink, &month_shape,
                         (struct tl_json *const[]){tl_json_keep(tl_json_get(month, "statements")),
                                                   tl_json_keep(tl_json_get(month, "payments"))},
                         why);
    tl_json_free(month);
    return status;
}

static enum tl_status export_month(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                                   struct tl_why *why)
{
    struct tl_sink *csv = tl_sink_csv_decimal(to);
    const enum tl_status status = send_month(ws, in, csv, why);

    tl_sink_free(csv);
    return status;
}

static const struct tl_param month_params[] = {TL_GUEST_MONTH_PARAM, TL_PARAM_END};
static const struct tl_param agree_params[] = {
    TL_GUEST_MONTH_PARAM,
    TL_PARAM("currency", "such as USD; default: all", TEXT, .max = 3),
    TL_PARAM("bank_ref", "the transfer's reference; it goes on the ledger", TEXT,
             .max = TL_EXT_REF_MAX),
    TL_PARAM("invoice_paid",
             "instead, for an agency: the total that it has received on its invoice, such as "
             "1,500.00",
             TEXT, .max = 24),
    TL_PARAM("not_personal", "the reference only looks like personal data", FLAG),
    TL_PARAM_END};

const struct tl_operation tl_op_guest_statement = {
    TL_LOOKUP("guest_get_statement", send_month, month_params, &month_shape),
    .summary = "Get a month's statement, with its payments"};
const struct tl_operation tl_op_guest_statement_export = {
    TL_GUEST_FILE("guest_export_statement", export_month, month_params, TL_GUEST_CSV, 0),
    .summary = "Export the payments of a month's statement"};
const struct tl_operation tl_op_guest_statement_agree = {
    TL_CHANGE("guest_agree_statement", send_month, agree_params, &month_shape, 0),
    .summary = "Record that a month's remittance was sent or received",
    .about = "The first of the two sides to record it settles the month, and the money leaves the "
             "trust register."};
