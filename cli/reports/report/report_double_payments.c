/* Pairs of payments that earlier releases may have counted twice (docs/reference/reports.md). */
#include "report.h"

#include "base/mem.h"
#include "records/sightings.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/same_payment.h"

#include "tl/basics.h"

#define NAME_BYTES (TL_EXT_REF_MAX + 1u)

static const struct tl_column columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .rank = 3, .personal = true),
    TL_COLUMN("invoice", "invoice", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("case", "case", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("first", "first payment", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("first_route", "its route", WORD, .in = TL_IN_DATA),
    TL_COLUMN("first_on", "paid", DATE, .rank = 4),
    TL_COLUMN("first_minor", "amount", MONEY, .rank = 2),
    TL_COLUMN("second", "second payment", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("second_route", "its route", WORD, .in = TL_IN_DATA),
    TL_COLUMN("second_on", "paid again", DATE, .rank = 5),
    TL_COLUMN("second_minor", "second amount", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("reason", "reason", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("remedy", "if they are one payment", TEXT, .rank = 1),
    TL_COLUMN_END};
static const struct tl_shape shape = {
    "report.double-payments",
    "Payments that may count twice",
    {{.list = true, .empty = "No payment seems to count twice.", .columns = columns}}};
static const struct tl_report_query question = {
    "SELECT coalesce(nullif(n.customer, ''), p.case_id) AS payer, c.currency, p.payment,"
    " p.paid_day, p.case_id, CAST(sum(p.amount_minor) AS BIGINT) AS stands, max(n.number) AS"
    " invoice, max(n.customer) AS known, c.owner, max(p.method) AS how FROM payment p JOIN "
    "case_now c ON c.case_id ="
    " p.case_id LEFT JOIN name n ON n.case_id = p.case_id WHERE p.received_by = ? GROUP BY 1, 2, 3,"
    " 4, 5, 9 HAVING sum(p.amount_minor) > 0 ORDER BY 1, 9, 2, 4, 3, 5",
    &shape};

/* One payment on one case. */
struct share {
    char name[NAME_BYTES];
    char case_id[TL_ID_TEXT_BYTES];
    char *invoice;
    enum tl_pay_method method;
    int32_t on;
    int64_t minor;
    int64_t whole_minor; /* of a payment's first share; else 0 */
    size_t shares;       /* the same */
    bool paired;
};

/* The payments of one customer in one currency, by day. */
struct payer {
    struct tl_db *records;
    char *key;
    char *owner;
    bool numbered;
    int64_t currency;
    struct share *share;
    size_t count;
    size_t cap;
    size_t head; /* the first share of the last payment */
    struct tl_json *rows;
};

/* ---- routes ---- */

/* Earlier releases kept no route for a payment with a reference. */
static enum tl_route route_of(const struct share *share)
{
    if (strncmp(share->name, "page-", 5) == 0)
        return TL_ROUTE_STAFF;
    if (strncmp(share->name, "api-", 4) == 0)
        return TL_ROUTE_API;
    return strncmp(share->name, "pay-", 4) == 0 ? TL_ROUTE_STAFF : tl_route_of_name(share->name);
}

static bool is_typed(const struct share *share)
{
    return route_of(share) == TL_ROUTES || route_of(share) == TL_ROUTE_STAFF ||
           route_of(share) == TL_ROUTE_API;
}

/* The routes that have seen it, as bits. */
static unsigned seen_by(const struct payer *p, const struct share *share)
{
    unsigned routes = 0;

    TL_SIGHTINGS_WHERE (sighting, p->records, "case_id = ? AND payment = ? AND kind = 'payment'",
                        TL_VALUES(share->case_id, share->name))
        routes |= 1u << sighting->route;
    return routes;
}

/* One route has seen both, or one was typed under this release, which has compared them. */
static bool are_told_apart(const struct payer *p, const struct share *a, const struct share *b)
{
    const unsigned typed = 1u << TL_ROUTE_STAFF | 1u << TL_ROUTE_API;
    const unsigned of_a = seen_by(p, a);
    const unsigned of_b = seen_by(p, b);

    return ((of_a | of_b) & typed) != 0 || (of_a & of_b) != 0 || (of_a >> route_of(b) & 1u) != 0 ||
           (of_b >> route_of(a) & 1u) != 0;
}

/* ---- pairs ---- */

static uint64_t check_of(const struct share *share)
{
    return tl_check_number_of(share->name, share->method);
}

static bool may_be_two_routes(const struct share *a, const struct share *b)
{
    if (route_of(a) == TL_ROUTES && route_of(b) == TL_ROUTES)
        return a->on == b->on || (check_of(a) != 0 && check_of(a) == check_of(b));
    return route_of(a) != route_of(b);
}

/* Each way is tried on what the ways before it have left. */
struct way {
    bool whole; /* payments, and not their shares on one invoice */
    bool unequal;
    int32_t days;
};

static int64_t amount_of(const struct share *share, const struct way *way)
{
    return way->whole ? share->whole_minor : share->minor;
}

/* It would be linked or asked about today.  The customer is taken to have owed enough for both. */
static bool is_suspect(const struct share *a, const struct share *b, const struct way *way)
{
    const enum tl_route first = route_of(a) != TL_ROUTES   ? route_of(a)
                                : route_of(b) == TL_ROUTES ? TL_ROUTE_STAFF
                                                           : TL_ROUTE_IMPORT;
    const struct tl_known_payment known = {
        .tie = strcmp(a->case_id, b->case_id) == 0 ? TL_TIED_BY_INVOICE : TL_TIED_NOT,
        .method = a->method,
        .routes = 1u << first,
        .minor = amount_of(a, way),
        .check = check_of(a),
        .on = a->on};
    const struct tl_payment_report report = {.route = route_of(b) != TL_ROUTES ? route_of(b)
                                                                               : TL_ROUTE_IMPORT,
                                             .method = b->method,
                                             .minor = amount_of(b, way),
                                             .check = check_of(b),
                                             .on = b->on,
                                             .has_id = true,
                                             .owed = true};
    struct tl_payment_verdict verdict;

    tl_same_payment(&verdict, &report, &known, 1);
    return verdict.kind != TL_PAYMENT_NEW;
}

static bool fits(const struct payer *p, const struct share *a, const struct share *b,
                 const struct way *way)
{
    const int64_t x = amount_of(a, way);
    const int64_t y = amount_of(b, way);

    return !b->paired && y > 0 && (way->whole || strcmp(a->case_id, b->case_id) == 0) &&
           (x != y) == way->unequal && may_be_two_routes(a, b) && is_suspect(a, b, way) &&
           !are_told_apart(p, a, b);
}

static void set_side(struct tl_json *row, const char *side, const struct share *share,
                     int64_t minor)
{
    char key[16];

    tl_json_set_str(row, side, share->name);
    TL_FORMAT(key, "%s_route", side);
    tl_json_set_str(row, key,
                    route_of(share) == TL_ROUTES ? "typed" : tl_route_names[route_of(share)]);
    TL_FORMAT(key, "%s_on", side);
    tl_json_set_day(row, key, share->on);
    TL_FORMAT(key, "%s_minor", side);
    tl_json_set_int(row, key, minor);
}

/* The bank's entry, once it is back in the inbox, can be matched to the other payment. */
static void set_remedy(struct tl_json *row, const struct share *a, const struct share *b,
                       const struct way *way)
{
    const struct share *bank = route_of(a) == TL_ROUTE_BANK ? a : b;
    const struct share *typed = is_typed(b) && b->name[0] != '\0' ? b : is_typed(a) ? a : b;
    char text[NAME_BYTES + 64u];

    if (route_of(bank) == TL_ROUTE_BANK &&
        (way->unequal || !is_typed(typed) || typed->name[0] == '\0'))
        TL_FORMAT(text, "undo and match bank entry %.8s", strchr(bank->name, '-') + 1);
    else
        TL_FORMAT(text, "reverse %s as an error", typed->name);
    tl_json_set_str(row, "remedy", text);
}

static void pair(struct payer *p, struct share *a, struct share *b, const struct way *way)
{
    struct tl_json *row = tl_json_object();

    for (size_t i = 0; i < (way->whole ? a->shares : 1u); i++)
        a[i].paired = true;
    for (size_t i = 0; i < (way->whole ? b->shares : 1u); i++)
        b[i].paired = true;
    TL_SET(row, TL_STR("customer", p->numbered ? p->key : a->invoice),
           TL_STR("invoice", a->invoice), TL_STR("case", a->case_id));
    tl_json_set_int(row, "currency", p->currency);
    set_side(row, "first", a, amount_of(a, way));
    set_side(row, "second", b, amount_of(b, way));
    tl_json_set_str(row, "reason",
                    way->unequal     ? "nearly the same amount"
                    : a->on == b->on ? "the same amount and day"
                                     : "the same amount");
    set_remedy(row, a, b, way);
    tl_json_add(p->rows, row);
}

static void pair_by(struct payer *p, const struct way *way)
{
    struct share *const end = p->share + p->count;

    for (struct share *a = p->share; a < end; a++)
        for (struct share *b = a + 1;
             b < end && !a->paired && amount_of(a, way) > 0 && b->on - a->on <= way->days; b++)
            if (fits(p, a, b, way))
                pair(p, a, b, way);
}

/* Near days go first, so that weekly payments pair up week by week. */
static void end_payer(struct payer *p)
{
    static const struct way ways[] = {{true, false, 0},
                                      {true, false, 3},
                                      {true, false, TL_FAR_DAYS},
                                      {true, true, TL_FAR_DAYS},
                                      {false, false, TL_FAR_DAYS}};

    for (size_t i = 0; i < TL_COUNT(ways) && p->count > 1; i++)
        pair_by(p, &ways[i]);
    for (size_t i = 0; i < p->count; i++)
        tl_mem_free(p->share[i].invoice);
    tl_mem_free(p->key);
    tl_mem_free(p->owner);
    p->key = p->owner = NULL;
    p->count = 0;
}

/* ---- reading ---- */

static bool is_payers(const struct payer *p, const struct tl_cell *cell)
{
    return p->key != NULL && p->currency == cell[1].number &&
           tl_bytes_eq(cell[0].bytes, tl_bytes_str(p->key)) &&
           tl_bytes_eq(cell[8].bytes, tl_bytes_str(p->owner));
}

static void take_share(struct payer *p, const struct tl_db_row *row)
{
    const struct tl_cell *cell = row->cell;
    struct share share = {.on = (int32_t)cell[3].number, .minor = cell[5].number};
    uint8_t method;

    if (!is_payers(p, cell)) {
        end_payer(p);
        p->key = tl_cell_dup(&cell[0]);
        p->owner = tl_cell_dup(&cell[8]);
        p->numbered = cell[7].bytes.len > 0;
        p->currency = cell[1].number;
    }
    share.method = tl_name_find(&tl_pay_method_names, cell[9].bytes, &method)
                       ? (enum tl_pay_method)method
                       : TL_PAY_OTHER;
    tl_cell_copy(share.name, sizeof share.name, &cell[2]);
    tl_cell_copy(share.case_id, sizeof share.case_id, &cell[4]);
    share.invoice = tl_cell_dup(&cell[cell[6].bytes.len > 0 ? 6 : 4]);
    if (p->count == 0 || share.name[0] == '\0' || p->share[p->head].on != share.on ||
        strcmp(p->share[p->head].name, share.name) != 0)
        p->head = p->count;
    TL_APPEND(p->share, p->count, p->cap, share);
    p->share[p->head].whole_minor += share.minor;
    p->share[p->head].shares++;
}

static enum tl_status run(const struct tl_report_job *job)
{
    struct payer p = {.count = 0};
    struct tl_casebook *book;
    struct tl_records *records;
    enum tl_status status = tl_report_receivables(job, &book);

    if (status == TL_OK)
        status = tl_workspace_records(job->ws, &records, job->why);
    if (status != TL_OK)
        return status;
    p.records = records->db;
    p.rows = tl_json_array();
    TL_EACH_ROW (row, book->db, question.sql, TL_VALUES(job->ws->key.member))
        take_share(&p, row);
    end_payer(&p);
    tl_mem_free(p.share);
    status = tl_databases_status(book, records->db, job->why);
    return tl_emit_if_ok(status, job->sink, &shape, &p.rows, job->why);
}

const struct tl_report tl_report_double_payments = {
    {"double-payments", "payments that earlier releases may have counted twice",
     TL_REPORT_TAKES_BOOK},
    &question,
    run};
