/* The report of days sales outstanding. */
#include "report.h"

#include "base/mem.h"
#include "base/tell.h"
#include "reporting/receivables.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#define DSO_DAYS   90
#define CURRENCIES 1000u

static const struct tl_column dso_columns[] = {
    TL_COLUMN("since", "from", DATE),
    TL_COLUMN("until", "through", DATE),
    TL_COLUMN("days", "days", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("sales_minor", "sales", MONEY, .rank = 3),
    TL_COLUMN("receivables_minor", "receivables", MONEY, .rank = 2),
    TL_COLUMN("current_minor", "current", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("dso_days", "DSO", NUMBER, .rank = 1),
    TL_COLUMN("best_dso_days", "best possible", NUMBER),
    TL_COLUMN("method", "method", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_shape dso_shape =
    TL_REPORT_SHAPE("dso", "Days sales outstanding", dso_columns);

#define OURS     "c.party <> 0 AND " TL_RECEIVABLE_OURS
#define OF_SALES "('invoice', 'tax', 'credit_note', 'void', 'correction')"

static const struct tl_report_query dso = {
    "SELECT c.currency, CAST(sum(p.amount_minor) AS BIGINT) FROM posting p JOIN case_now c ON"
    " c.case_id = p.case_id WHERE " OURS " AND p.day BETWEEN ? AND ? AND p.kind IN " OF_SALES
    " GROUP BY c.currency",
    &dso_shape};

/* The credit memos that lists brought, by their own dates.  What a memo's case does afterward is
 * the use of the credit.  A credit note of the same amount on one of the customer's invoices is the
 * same memo, if a list then showed that invoice without it or the note explained its decrease. */
static const char listed_memos[] =
    "SELECT currency, CAST(sum(amount) AS BIGINT) FROM (SELECT c.currency, n.customer, p.day,"
    " sum(p.amount_minor) AS amount FROM case_now c CROSS JOIN name n CROSS JOIN posting p"
    " WHERE " OURS " AND c.charged_minor = 0 AND c.opened_on BETWEEN ? AND ?"
    " AND n.case_id = c.case_id AND substr(n.number, 1, 8) <> 'payment-'"
    " AND p.case_id = c.case_id AND p.kind = 'unexplained'"
    " AND p.date = (SELECT min(h.date) FROM charge h WHERE h.case_id = c.case_id)"
    " GROUP BY c.case_id, c.currency, n.customer, p.day) m"
    " WHERE amount < 0 AND NOT EXISTS (SELECT 1 FROM name n CROSS JOIN posting q CROSS JOIN"
    " case_now i CROSS JOIN posting u WHERE n.customer = m.customer"
    " AND q.case_id = n.case_id AND q.kind = 'credit_note' AND q.amount_minor = m.amount"
    " AND i.case_id = n.case_id AND i.charged_minor <> 0 AND i.currency = m.currency"
    " AND u.case_id = n.case_id AND u.kind = 'unexplained' AND u.day >= m.day"
    " AND u.amount_minor >= -m.amount) GROUP BY currency";

/* Each invoice whose void is in the period and stands, with its sales of all time. */
static const char voided_invoices[] =
    "SELECT c.case_id, c.record, (SELECT CAST(sum(s.amount_minor) AS BIGINT) FROM posting s"
    " WHERE s.case_id = c.case_id AND s.kind IN " OF_SALES ")"
    " FROM case_now c CROSS JOIN posting p WHERE " OURS " AND c.stage = 'cancelled'"
    " AND p.case_id = c.case_id AND p.kind = 'void' AND p.day BETWEEN ? AND ?"
    " AND p.stated_minor IS NOT NULL AND p.leaf = (SELECT max(v.leaf) FROM posting v"
    " WHERE v.case_id = c.case_id AND v.kind = 'void')";

static const char dso_method[] = "net receivables at the end / net sales in the period * days";

struct outstanding {
    int64_t sales;
    int64_t receivables;
    int64_t current;
    bool any;
};

static void add_sales(struct outstanding *all, const struct tl_db_row *row)
{
    struct outstanding *of = all + (uint64_t)row->cell[0].number % CURRENCIES;

    of->sales += row->cell[1].number;
    of->any = true;
}

static int64_t voided_charges(const struct tl_case *c)
{
    struct tl_list voided = c->voided;
    struct tl_body_fee part;
    int64_t sum = 0;

    while (!c->voided_by_fact && tl_list_next(&voided, &tl_body_fee_record, &part))
        if (part.bucket != TL_BUCKET_PRINCIPAL && part.bucket != TL_BUCKET_TAX)
            sum += part.amount_minor;
    return sum;
}

static void read_sales(struct tl_casebook *book, int32_t since, int32_t until,
                       struct outstanding *of)
{
    char text[2][11];
    const struct tl_cell dates[] = {tl_book_date_cell(text[0], since),
                                    tl_book_date_cell(text[1], until)};

    TL_EACH_ROW (row, book->db, dso.sql, TL_VALUES(since, until))
        add_sales(of, row);
    TL_EACH_ROW (row, book->db, listed_memos, dates, 2)
        add_sales(of, row);
    TL_EACH_ROW (row, book->db, voided_invoices, TL_VALUES(since, until)) {
        /* Fees, interest and costs were never sales, so what a void took of them is added back. The
         * void of a partly paid invoice is a credit note that includes them, and shows as sales
         * below zero. */
        const int64_t excess = -row->cell[2].number;
        struct tl_case c;
        int64_t charges;

        if (!tl_book_case_read(book, row, "record", &c))
            break;
        charges = voided_charges(&c);
        of[c.currency % CURRENCIES].sales +=
            c.principal_charged_minor != 0 && excess > charges ? excess : charges;
    }
}

static bool add_receivable(void *host, const struct tl_receivable *item)
{
    struct outstanding *of = (struct outstanding *)host + item->c.currency % CURRENCIES;

    of->receivables += item->net_minor;
    of->current += item->days_past_due == 0 ? item->net_minor : 0;
    of->any = true;
    return true;
}

static int64_t days_of_sales(int64_t amount, int64_t sales, int64_t days)
{
    double exact = amount <= 0 ? 0 : (double)amount * (double)days / (double)sales;

    return exact < 1e15 ? (int64_t)(exact + 0.5) : INT64_C(1000000000000000);
}

static struct tl_json *dso_row(const struct outstanding *of, int32_t since, int32_t until)
{
    const int64_t days = (int64_t)until - since + 1;
    struct tl_json *row =
        TL_OBJECT(TL_DAY("since", since), TL_DAY("until", until), TL_INT("days", days),
                  TL_INT("sales_minor", of->sales), TL_INT("receivables_minor", of->receivables),
                  TL_INT("current_minor", of->current));

    if (of->sales > 0) {
        tl_json_set_int(row, "dso_days", days_of_sales(of->receivables, of->sales, days));
        tl_json_set_int(row, "best_dso_days", days_of_sales(of->current, of->sales, days));
    }
    tl_json_set_str(row, "method", dso_method);
    return row;
}

static struct tl_json *dso_rows(struct tl_casebook *book, int32_t since, int32_t until)
{
    const struct tl_receivables_query query = {.has_day = true, .day = until, .nonzero = true};
    struct outstanding *of = tl_mem_new(CURRENCIES, sizeof *of);
    struct tl_json *rows = tl_json_array();

    read_sales(book, since, until, of);
    tl_receivables_each(book, &query, add_receivable, of);
    for (uint32_t currency = 0; currency < CURRENCIES; currency++) {
        struct tl_json *row = of[currency].any ? dso_row(&of[currency], since, until) : NULL;

        if (row == NULL)
            continue;
        tl_json_set_int(row, "currency", currency);
        tl_json_add(rows, row);
    }
    tl_mem_free(of);
    return rows;
}

static enum tl_status run_dso(const struct tl_report_job *job)
{
    const struct tl_report_request *request = job->request;
    struct tl_casebook *book;
    struct tl_json *rows;
    int32_t since;
    int32_t until;
    enum tl_status status = tl_report_receivables(job, &book);

    if (status != TL_OK)
        return status;
    until = request->has_until ? request->until : book->closed_on;
    since = until - TL_DATE_MIN < DSO_DAYS ? TL_DATE_MIN : until - DSO_DAYS + 1;
    since = request->has_since ? request->since : since;
    if (since > until)
        return tl_why_field(job->why, TL_ERR_USAGE, "since",
                            "the start date is after the last closed day");
    rows = dso_rows(book, since, until);
    status = tl_casebook_status(book, job->why);
    if (status != TL_OK) {
        tl_json_free(rows);
        return status;
    }
    status = tl_emit(job->sink, &dso_shape, &rows, job->why);
    if (status == TL_OK)
        tl_inform(tl_workspace_listener(job->ws), NULL,
                  "DSO = %s; sales are the invoices on the ledger, so DSO is too high if paid "
                  "invoices were never imported",
                  dso_method);
    return status;
}

const struct tl_report tl_report_dso = {
    {"dso", "days sales outstanding",
     TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK},
    &dso,
    run_dso};
