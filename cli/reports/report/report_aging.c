/* The aging report: the member's receivables in bands of days past due, now or at the end of any
 * day. Its net is the balance that the roll-forward has for that day. */
#include "aged.h"
#include "report.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/tell.h"
#include "daybook/day_balances.h"
#include "records/customers.h"
#include "reporting/known_balance.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/payer_figures.h"

#define CURRENCY_COLUMN TL_COLUMN("currency", "currency", CURRENCY)
#define CUSTOMER_COLUMN(RANK)                                                                      \
    TL_COLUMN("customer", "customer", TEXT, .rank = (RANK), .personal = true)
#define CASE_COLUMN  TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA)
#define TOTAL_COLUMN TL_COLUMN("total", "total", FLAG, .in = TL_IN_DATA)
#define NAME_COLUMN(RANK)                                                                          \
    TL_COLUMN("name", "name", TEXT, .rank = (RANK), .personal = true, .sparse = true)

static const struct tl_column currency_columns[] = {
    CURRENCY_COLUMN,
    TL_AGED_COLUMNS,
    TL_COLUMN("owed_minor", "open balances", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("as_of", "as of", DATE, .in = TL_IN_DATA),
    TL_COLUMN("open", "open", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("past_due_minor", "past due", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("disputed_minor", "disputed", MONEY, .in = TL_IN_DATA),
    TL_FIGURES_COLUMNS,
    TL_COLUMN_END};
static const struct tl_column customer_columns[] = {
    CUSTOMER_COLUMN(1), CURRENCY_COLUMN, TL_AGED_COLUMNS, TOTAL_COLUMN,
    NAME_COLUMN(4),     CASE_COLUMN,     TL_COLUMN_END};
static const struct tl_column invoice_columns[] = {
    CUSTOMER_COLUMN(2),
    TL_COLUMN("number", "invoice", TEXT, .rank = 1, .personal = true),
    CASE_COLUMN,
    TL_COLUMN("opened_on", "date", DATE, .in = TL_IN_DATA),
    TL_COLUMN("due_on", "due on", DATE),
    TL_COLUMN("days_past_due", "days past due", NUMBER, .in = TL_IN_DATA),
    CURRENCY_COLUMN,
    TL_AGED_COLUMNS,
    TOTAL_COLUMN,
    NAME_COLUMN(0),
    TL_COLUMN_END};

static const struct tl_shape shapes[] = {
    TL_REPORT_SHAPE("aging", "Aging", currency_columns),
    TL_REPORT_SHAPE("aging.customer", "Aging by customer", customer_columns),
    TL_REPORT_SHAPE("aging.invoice", "Aging by invoice", invoice_columns)};
static const struct tl_report_query questions[] = {
    {NULL, &shapes[0]}, {NULL, &shapes[1]}, {NULL, &shapes[2]}};

struct aging {
    const struct tl_report_job *job;
    struct tl_aged_shape shape;
    struct tl_casebook *book;
    struct tl_records *records; /* NULL: there are none, and so no names */
    enum tl_status status;
    int32_t day;
    /* Of the customer whose cases come now. */
    char *customer; /* NULL before the first case */
    bool alone;
    struct tl_id oldest;
    struct tl_customer_id named; /* the record that `name` is from */
    char *name;                  /* NULL: none was looked up */
    struct tl_json *names;       /* an array; several sources or creditors can use one number */
    struct tl_aged of_customer;
    /* Of the currency whose cases come now. */
    uint16_t currency;
    struct tl_aged total;
    struct tl_payer_figures figures;
    int64_t given_up_minor; /* in the bands, of debts that have ended by now */
    size_t unknown;         /* debts whose balance on that day nobody told */
};

/* ---- names ---- */

/* In a closed month, a debt stays with the customer that it had then. */
static void find_name(struct aging *a, const struct tl_receivable *item)
{
    struct tl_customer_id id = tl_customer_id_of_case(a->records, &item->c.id);
    struct tl_customer_record record;

    if (a->name != NULL && strcmp(id.text, a->named.text) == 0)
        return;
    a->named = id;
    tl_customer_record_get(a->records, &id, &record);
    if (!item->alone && tl_json_get(record.about, "creditor") == NULL &&
        !tl_json_has_str(record.about, "number", item->customer)) {
        id = tl_customer_id(a->records, tl_json_get_str(record.about, "source"), item->customer);
        tl_customer_record_free(&record);
        tl_customer_record_get(a->records, &id, &record);
    }
    tl_mem_free(a->name);
    a->name = tl_text_copy(tl_json_get_str(record.details, "name"));
    if (a->name[0] != '\0' && !tl_json_holds(a->names, a->name))
        tl_json_add(a->names, tl_json_str(a->name));
    tl_customer_record_free(&record);
}

static struct tl_json *customer_row(const struct aging *a)
{
    struct tl_json *row = TL_OBJECT(TL_STR("case", TL_ID_TEXT(&a->oldest)));
    char names[600] = "";

    TL_EACH_ITEM (name, a->names)
        tl_shorten_more(names, sizeof names, "%s%s", names[0] != '\0' ? " / " : "",
                        tl_json_chars(name));
    tl_json_set_filled(row, "name", names);
    return row;
}

/* ---- rows ---- */

static void send(struct aging *a, struct tl_json *row, const struct tl_aged *aged, bool total)
{
    tl_json_set_int(row, "currency", a->currency);
    tl_aged_set(row, &a->shape, aged);
    if (a->job->request->by != TL_REPORT_BY_DEFAULT) {
        tl_json_set_str(row, "customer", total ? "Total" : a->customer);
        tl_json_set_bool(row, "total", total);
    }
    if (a->status == TL_OK)
        a->status = tl_emit_row(a->job->sink, 0, row, a->job->why);
    else
        tl_json_free(row);
}

static void end_currency(struct aging *a)
{
    const struct tl_report_request *request = a->job->request;
    struct tl_json *row = tl_json_object();

    if (request->by == TL_REPORT_BY_DEFAULT)
        TL_SET(
            row, TL_DAY("as_of", a->day),
            TL_INT("owed_minor", a->total.net_minor - a->total.credit_minor - a->given_up_minor));
    if (request->by == TL_REPORT_BY_DEFAULT && !request->has_until)
        tl_figures_set(row, &a->figures);
    send(a, row, &a->total, true);
    a->total = (struct tl_aged){0};
    a->given_up_minor = 0;
    a->figures = (struct tl_payer_figures){0};
}

static void end_customer(struct aging *a, bool and_currency)
{
    if (a->customer == NULL)
        return;
    if (a->job->request->by == TL_REPORT_BY_CUSTOMER)
        send(a, customer_row(a), &a->of_customer, false);
    if (and_currency)
        end_currency(a);
    a->of_customer = (struct tl_aged){0};
    tl_json_free(a->names);
    tl_mem_free(a->name);
    tl_mem_free(a->customer);
    a->customer = a->name = NULL;
}

/* A debt is known from its arrival at the latest, which saves a query for most. */
static bool is_unknown(const struct aging *a, const struct tl_case *c)
{
    const struct tl_report_request *request = a->job->request;

    return request->has_until && (c->came_on == TL_DATE_NONE || request->until < c->came_on) &&
           request->until < tl_known_balance(a->book, c, false).from_on;
}

static bool age(void *host, const struct tl_receivable *item)
{
    struct aging *a = host;
    const enum tl_report_by by = a->job->request->by;

    if (a->customer == NULL || a->currency != item->c.currency || a->alone != item->alone ||
        strcmp(a->customer, item->customer) != 0) {
        end_customer(a, a->currency != item->c.currency);
        a->customer = tl_text_copy(item->customer);
        a->alone = item->alone;
        a->oldest = item->c.id;
        a->names = tl_json_array();
        a->currency = item->c.currency;
    }
    if (by != TL_REPORT_BY_DEFAULT && a->records != NULL)
        find_name(a, item);
    a->unknown += is_unknown(a, &item->c);
    tl_aged_add(&a->of_customer, &a->shape.bands, item);
    tl_aged_add(&a->total, &a->shape.bands, item);
    if (by == TL_REPORT_BY_INVOICE) {
        struct tl_json *row = tl_aged_item(item);
        struct tl_aged one = {0};

        tl_json_set_filled(row, "name", a->name);
        tl_aged_add(&one, &a->shape.bands, item);
        send(a, row, &one, false);
    }
    return a->status == TL_OK;
}

static bool age_with_figures(void *host, const struct tl_receivable *item,
                             const struct tl_payer_figures *figures)
{
    struct aging *a = host;
    const bool goes_on = age(a, item);

    tl_figures_add(&a->figures, figures);
    a->given_up_minor += tl_case_ended(&item->c) ? figures->invoices_minor : 0;
    return goes_on;
}

/* ---- the report ---- */

static enum tl_status walk(struct aging *a)
{
    const struct tl_report_job *job = a->job;
    const struct tl_receivables_query query = {
        .has_day = job->request->has_until, .day = a->day, .nonzero = true, .by_currency = true};
    struct tl_daybook daybook;

    if (query.has_day)
        a->status = tl_daybook_open_on(&daybook, job->ws, a->book, job->why);
    if (a->status == TL_OK)
        a->status = tl_emit_begin(job->sink, &a->shape.shape, job->why);
    if (a->status != TL_OK)
        return a->status;
    a->records = query.has_day ? daybook.records : tl_workspace_own_records(job->ws);
    if (query.has_day)
        tl_daybook_receivables(&daybook, &query, age, a);
    else
        tl_figures_each(a->book, a->records, &query, age_with_figures, a);
    if (a->status == TL_OK)
        a->status =
            tl_databases_status(a->book, a->records != NULL ? a->records->db : NULL, job->why);
    end_customer(a, true);
    return a->status == TL_OK ? tl_emit_end(job->sink, job->why) : a->status;
}

static enum tl_status run(const struct tl_report_job *job)
{
    const struct tl_report_request *request = job->request;
    struct aging a = {.job = job};
    enum tl_status status =
        tl_aged_shape(&a.shape, job->question->shape, 0, &request->bands, job->why);

    if (status == TL_OK && (tl_report_is_of_past(job) || job->ws->config.ledger != NULL))
        status =
            tl_why_field(job->why, TL_ERR_USAGE, "source",
                         "the aging reads your own cases and customer numbers; the delinquency "
                         "report also reads an export or a past block");
    if (status == TL_OK)
        status = tl_report_receivables(job, &a.book);
    if (status != TL_OK)
        return status;
    a.day = request->has_until ? request->until : tl_receivables_day(a.book);
    status = walk(&a);
    if (status == TL_OK && a.unknown > 0)
        tl_warn(
            tl_client_listener(a.book->client), NULL,
            "debts that were first listed after that day may have had another balance then: %zu",
            a.unknown);
    if (status == TL_OK && request->has_until)
        tl_inform(tl_workspace_listener(job->ws), NULL, "as of the end of %s%s", TL_DATE(a.day),
                  a.day > a.book->closed_on ? ", which is not closed yet" : "");
    else if (status == TL_OK)
        tl_report_as_of_book(job, a.book);
    return status;
}

const struct tl_report tl_report_aging = {
    {"aging", "balances by days past due",
     TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK | TL_REPORT_TAKES_BY | TL_REPORT_TAKES_BANDS},
    questions,
    run};
