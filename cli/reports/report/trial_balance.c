/* The trial balance: each member's general ledger accounts, and the totals of each currency. */
#include "balances.h"
#include "report.h"

#include "base/decimal.h"
#include "client/requests.h"
#include "result/emit.h"
#include "show/show.h"
#include "workspace/inside.h"

#define AMOUNTS                                                                                    \
    TL_COLUMN("debit_minor", "debit", MONEY), TL_COLUMN("credit_minor", "credit", MONEY),          \
        TL_COLUMN_END

static const struct tl_column report_columns[] = {TL_COLUMN("currency", "currency", CURRENCY),
                                                  TL_COLUMN("account", "account", WORD),
                                                  TL_COLUMN("member", "member", MEMBER), AMOUNTS};
static const struct tl_column totals_columns[] = {TL_COLUMN("currency", "currency", CURRENCY),
                                                  TL_COLUMN("member", "member", MEMBER),
                                                  TL_COLUMN("account", "account", WORD), AMOUNTS};
static const struct tl_column sum_columns[] = {TL_COLUMN("currency", "currency", CURRENCY),
                                               TL_COLUMN("account", "all accounts", WORD), AMOUNTS};

/* The report has a sum row after each currency.  The totals have sums only in their table, so that
 * a program can add up their rows. */
static const struct tl_shape report_shape =
    TL_REPORT_SHAPE("trial-balance", "Trial balance", report_columns);
const struct tl_shape tl_totals_shape = {
    "totals",
    "Totals",
    {{.list = true, .empty = "nothing is posted yet", .columns = totals_columns},
     {.key = "sums", .list = true, .in = TL_IN_TABLE, .columns = sum_columns}}};

struct sides {
    struct tl_u128 debit;
    struct tl_u128 credit;
};

/* A number if programs can hold it, else its digits as text. */
static void set_total(struct tl_json *row, const char *key, struct tl_u128 total)
{
    char digits[TL_DECIMAL_TEXT];

    if (total.hi == 0 && total.lo <= INT64_MAX) {
        tl_json_set_int(row, key, (int64_t)total.lo);
        return;
    }
    tl_decimal_whole(digits, total.hi, total.lo);
    tl_json_set_str(row, key, digits);
}

static struct tl_json *row_of(bool report, uint16_t currency, const char *account,
                              const char *member, struct sides sides)
{
    struct tl_json *row = tl_json_object();

    tl_json_set_int(row, "currency", currency);
    tl_json_set_str(row, "account", account != NULL ? account : "?");
    if (report || member[0] != '\0')
        tl_json_set_str(row, "member", member);
    set_total(row, "debit_minor", sides.debit);
    set_total(row, "credit_minor", sides.credit);
    return row;
}

static enum tl_status send_accounts(const struct tl_balances *balances,
                                    const struct tl_shape *shape, struct tl_sink *sink,
                                    struct tl_why *why)
{
    bool report = shape == &report_shape;
    struct tl_json *rows[2] = {tl_json_array(), report ? NULL : tl_json_array()};
    struct sides sum = {{0, 0}, {0, 0}};

    for (size_t i = 0; i < balances->accounts; i++) {
        const struct tl_account *at = &balances->account[i];
        const struct sides sides = {{at->debit_hi, at->debit_lo}, {at->credit_hi, at->credit_lo}};
        char room[TL_BOOKS_NAME];
        const char *member = tl_show_books(room, &balances->names, at->member);
        bool even;

        tl_json_add(rows[0], row_of(report, at->currency,
                                    tl_name_of(&tl_account_names, at->account), member, sides));
        sum = (struct sides){tl_u128_add(sum.debit, sides.debit),
                             tl_u128_add(sum.credit, sides.credit)};
        if (i + 1 < balances->accounts && at[1].currency == at->currency)
            continue;
        even = tl_u128_cmp(sum.debit, sum.credit) == 0;
        tl_json_add(rows[report ? 0 : 1],
                    row_of(report, at->currency, even ? "sum, in balance" : "SUM, NOT IN BALANCE",
                           "", sum));
        sum = (struct sides){{0, 0}, {0, 0}};
    }
    return tl_emit(sink, shape, rows, why);
}

static enum tl_status from_node(struct tl_workspace *ws, const struct tl_shape *shape,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_balances balances = {0};
    struct tl_client *client;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = tl_balances_ask(&balances, client, why);
    if (status == TL_OK && balances.cut_off)
        status = tl_why_set(why, TL_ERR_PARTIAL,
                            "there are more accounts than the node lists at once; the "
                            "trial-balance report has all of them, for a key with the audit right");
    if (status == TL_OK)
        status = send_accounts(&balances, shape, sink, why);
    tl_balances_free(&balances);
    return status;
}

enum tl_status tl_totals(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    return from_node(ws, &tl_totals_shape, sink, why);
}

static enum tl_status from_ledger(const struct tl_report_job *job)
{
    struct tl_past_source past;
    struct tl_balances balances = {0};
    enum tl_status status = tl_workspace_past(job->ws, &job->request->source, &past, job->why);

    if (status == TL_OK)
        status = tl_balances_read(&balances, &past, job->why);
    if (status == TL_OK)
        status = send_accounts(&balances, &report_shape, job->sink, job->why);
    if (status == TL_OK)
        tl_report_as_of(job, balances.point.height, balances.point.closed_on);
    tl_balances_free(&balances);
    return status;
}

/* A database's accounts can be older than its cases. */
static enum tl_status from_book(const struct tl_report_job *job)
{
    struct tl_casebook *book;
    int64_t height;
    int64_t after;
    enum tl_status status = tl_workspace_book(job->ws, &book, job->why);

    if (status != TL_OK)
        return status;
    height = tl_casebook_accounts(book);
    if (height < 0)
        return tl_why_field(job->why, TL_ERR_PARTIAL, "book",
                            "the reporting database does not have all accounts");
    status = tl_report_ask(job, book);
    if (status != TL_OK)
        return status;
    tl_report_as_of(job, (uint64_t)height, book->closed_on);
    after = tl_casebook_accounts(book);
    tl_report_warn_if_later(job, (uint64_t)height, after > 0 ? (uint64_t)after : 0);
    return TL_OK;
}

/* The node lists only so many accounts.  A key that may read the whole ledger gets the others by
 * replaying it. */
static enum tl_status run(const struct tl_report_job *job)
{
    struct tl_why listed = {0};
    struct tl_node_status node;
    struct tl_client *client;
    bool replays;
    enum tl_status status = tl_report_replays(job, &replays);

    if (status != TL_OK)
        return status;
    if (replays)
        return from_ledger(job);
    if (job->request->book)
        return from_book(job);
    status = tl_workspace_client(job->ws, &client, job->why);
    if (status == TL_OK)
        status = tl_ask_status(client, &node, job->why);
    if (status != TL_OK)
        return status;
    status = from_node(job->ws, &report_shape, job->sink, &listed);
    if (status == TL_OK)
        tl_report_as_of(job, node.height, node.business_date);
    else if (status == TL_ERR_PARTIAL && tl_report_may_read_all(job, &replays) == TL_OK && replays)
        return from_ledger(job);
    else if (job->why != NULL)
        *job->why = listed;
    return status;
}

static const struct tl_report_query question = {"SELECT * FROM trial_balance", &report_shape};

const struct tl_report tl_report_trial_balance = {
    {"trial-balance", "debits and credits by account and member", TL_REPORT_TAKES_BOOK},
    &question,
    run};
