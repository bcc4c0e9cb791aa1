/* The page of the aging, its file, and the card that sums it up on Reports and Month end. */
#include "aging.h"

#include "portfolio.h"

#include "charts/chart.h"
#include "web/words.h"

#define HERE    "/portfolio/aging"
#define FILTERS "until by band currency"

static const struct {
    const char *key;
    const char *label;
} amounts[] = {{"current_minor", "Not yet due"},
               {"days_1_30_minor", "1 to 30 days"},
               {"days_31_60_minor", "31 to 60 days"},
               {"days_61_90_minor", "61 to 90 days"},
               {"over_90_minor", "Over 90 days"},
               {"credit_minor", "Credits"},
               {"net_minor", "Balance"}};
enum { NOT_DUE = 0, CREDITS = 5, BALANCE = 6 };

/* ---- the card ---- */

struct tl_json *tl_aging_link(int64_t currency, const char *until, const char *band)
{
    char digits[24];

    TL_FORMAT(digits, "%03" PRId64, currency);
    return TL_LINK(HERE, "until", until, "by", band != NULL ? "invoice" : NULL, "band", band,
                   "currency", digits);
}

struct tl_json *tl_aging_card(const struct tl_json *row, const char *until)
{
    const int64_t currency = tl_json_get_int(row, "currency");
    const int64_t whole = tl_json_get_int(row, "net_minor") - tl_json_get_int(row, "credit_minor");
    struct tl_json *bars = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(amounts); i++) {
        const struct tl_chart_part part = {tl_json_get_int(row, amounts[i].key),
                                           i == NOT_DUE ? TL_CHART_GRAY : TL_CHART_BLUE};
        struct tl_json *link;

        if (i == CREDITS && part.value == 0)
            continue;
        link = i == BALANCE      ? tl_aging_link(currency, until, NULL)
               : part.value != 0 ? tl_aging_link(currency, until, amounts[i].key)
                                 : NULL;
        tl_json_add(
            bars,
            TL_OBJECT(TL_STR("name", amounts[i].label),
                      TL_TREE("value", tl_portfolio_cell("", true,
                                                         tl_say_money(part.value, currency), link)),
                      TL_TREE("meter",
                              i < CREDITS && whole > 0 ? tl_chart_meter(&part, 1, whole) : NULL)));
    }
    return TL_OBJECT(TL_TREE("day", tl_say_date(tl_json_get(row, "as_of"))), TL_TREE("bars", bars),
                     TL_TREE("by_customer", tl_aging_link(currency, until, NULL)));
}

/* ---- the page ---- */

struct aging_page {
    struct tl_sink sink;
    struct tl_page *page;
    struct tl_report_request request;
    bool names;       /* the person may see them */
    const char *band; /* the key of the only amount that is shown; or NULL */
    int64_t currency; /* 0: all */
    uint64_t offset;
    uint64_t count; /* of the rows on all pages */
    struct tl_json *rows;
    struct tl_json *totals;
};

/* False: it has answered. */
static bool read_request(struct tl_page *page, struct aging_page *a)
{
    const char *until = tl_page_value(page, "until");
    const char *band = tl_page_value(page, "band");

    a->page = page;
    a->names = (page->can & TL_CAN_PERSONAL) != 0;
    a->currency = tl_page_number(page, "currency", 0);
    a->request = (struct tl_report_request){
        .report = TL_REPORT_AGING,
        .by = a->names && strcmp(tl_page_exact(page, "by"), "invoice") != 0 ? TL_REPORT_BY_CUSTOMER
                                                                            : TL_REPORT_BY_INVOICE,
        .has_until = until != NULL};
    for (size_t i = 0; band != NULL && i < TL_COUNT(amounts); i++)
        if (strcmp(amounts[i].key, band) == 0)
            a->band = amounts[i].key;
    if (band != NULL && a->band == NULL)
        return tl_page_refuse(page, 404, "This link does not name a band of the aging.");
    if (until != NULL && !tl_date_parse(tl_bytes_str(until), &a->request.until))
        return tl_page_refuse(page, 422, "Give a date like 2026-03-31.");
    return true;
}

/* An invoice is in one band, so its row has one amount. */
static bool shows_amount(const struct aging_page *a, size_t i)
{
    if (a->band != NULL)
        return strcmp(a->band, amounts[i].key) == 0;
    return a->request.by == TL_REPORT_BY_CUSTOMER || i == BALANCE;
}

static struct tl_json *band_of(const struct tl_json *row)
{
    for (size_t i = 0; i < BALANCE && !tl_json_get_bool(row, "total"); i++)
        if (tl_json_get_int(row, amounts[i].key) != 0)
            return tl_json_str(amounts[i].label);
    return NULL;
}

static bool shows_customer_apart(const struct aging_page *a)
{
    return a->names && a->request.by == TL_REPORT_BY_INVOICE;
}

static struct tl_json *customer_cell(const struct tl_json *row)
{
    const char *name = tl_json_get_chars(row, "name");

    if (tl_json_get_bool(row, "total"))
        return tl_portfolio_cell("Customer", false, NULL, NULL);
    return tl_portfolio_cell("Customer", false,
                             tl_json_str(name != NULL ? name : tl_json_get_str(row, "customer")),
                             tl_say("/customers/%s", tl_json_get_str(row, "case")));
}

static struct tl_json *head_of(const struct aging_page *a, const struct tl_json *row)
{
    if (tl_json_get_bool(row, "total"))
        return tl_portfolio_cell("", false, tl_json_str("Total"), NULL);
    if (a->request.by == TL_REPORT_BY_CUSTOMER)
        return customer_cell(row);
    return tl_portfolio_cell("", false, tl_page_account(tl_json_get_str(row, "number")),
                             tl_say("/cases/%s", tl_json_get_str(row, "case")));
}

/* Zeros are left blank, so that the eye finds the amounts. */
static struct tl_json *row_of(const struct aging_page *a, const struct tl_json *row)
{
    struct tl_json *cells = tl_json_array();

    if (shows_customer_apart(a))
        tl_json_add(cells, customer_cell(row));
    if (a->request.by == TL_REPORT_BY_INVOICE) {
        tl_json_add(cells,
                    tl_portfolio_cell("Due", false, tl_say_date(tl_json_get(row, "due_on")), NULL));
        tl_json_add(cells, tl_portfolio_cell("Band", false, band_of(row), NULL));
    }
    for (size_t i = 0; i < TL_COUNT(amounts); i++) {
        const bool blank = tl_json_get_int(row, amounts[i].key) == 0 && i != BALANCE;

        if (shows_amount(a, i))
            tl_json_add(cells, tl_portfolio_cell(
                                   amounts[i].label, true,
                                   blank ? NULL : tl_say_row_amount(row, amounts[i].key), NULL));
    }
    return TL_OBJECT(TL_TREE("head", head_of(a, row)), TL_TREE("cells", cells));
}

static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    struct aging_page *a = (struct aging_page *)sink;

    (void)section;
    (void)why;
    if ((a->currency != 0 && tl_json_get_int(row, "currency") != a->currency) ||
        (a->band != NULL && tl_json_get_int(row, a->band) == 0))
        return TL_OK;
    if (tl_json_get_bool(row, "total")) {
        tl_json_add(a->totals, row_of(a, row));
    } else if (a->count++ >= a->offset && tl_json_count(a->rows) < TL_PAGE_ROWS) {
        if (a->names)
            tl_page_saw(a->page, tl_json_get_str(row, "case"));
        tl_json_add(a->rows, row_of(a, row));
    }
    return TL_OK;
}

static struct tl_json *table_of(const struct aging_page *a)
{
    const bool by_invoice = a->request.by == TL_REPORT_BY_INVOICE;
    struct tl_json *headings = tl_json_array();

    tl_json_add(headings,
                tl_portfolio_cell(by_invoice ? "Invoice" : "Customer", false, NULL, NULL));
    if (shows_customer_apart(a))
        tl_json_add(headings, tl_portfolio_cell("Customer", false, NULL, NULL));
    if (by_invoice) {
        tl_json_add(headings, tl_portfolio_cell("Due", false, NULL, NULL));
        tl_json_add(headings, tl_portfolio_cell("Band", false, NULL, NULL));
    }
    for (size_t i = 0; i < TL_COUNT(amounts); i++)
        if (shows_amount(a, i))
            tl_json_add(headings, tl_portfolio_cell(amounts[i].label, true, NULL, NULL));
    return TL_OBJECT(TL_STR("caption", "Aging"), TL_TREE("headings", headings),
                     TL_TREE("rows", tl_json_keep(a->rows)),
                     TL_TREE("sums", TL_OBJECT(TL_TREE("rows", tl_json_keep(a->totals)))));
}

void tl_aging_show(struct tl_page *page)
{
    struct aging_page a = {.sink = {.row = take_row}, .offset = tl_page_offset(page)};
    struct tl_why why = {0};

    if (!read_request(page, &a) || (tl_page_is_large(page) && tl_page_defer(page)))
        return;
    a.rows = tl_json_array();
    a.totals = tl_json_array();
    if (tl_page_is_ok(page, tl_report(page->ws, &a.request, &a.sink, &why), &why)) {
        TL_SET(page->data, TL_TREE("table", a.count > 0 ? table_of(&a) : NULL),
               TL_STR("until", tl_page_exact(page, "until")),
               TL_TREE("day", a.request.has_until ? tl_say_day(a.request.until) : NULL),
               TL_BOOL("by_invoice", a.request.by == TL_REPORT_BY_INVOICE),
               TL_TREE("all", a.band != NULL ? tl_page_link_keeping(page, HERE, "until by currency",
                                                                    NULL, NULL)
                                             : NULL),
               TL_TREE("download", tl_page_link_keeping(page, HERE ".csv?amounts=plain", "until by",
                                                        NULL, NULL)));
        tl_page_pager(page, &(struct tl_page_list){
                                .path = HERE, .keeps = FILTERS, .total = (int64_t)a.count});
        tl_page_show(page, "portfolio/aging", "Aging");
    }
    tl_json_free(a.rows);
    tl_json_free(a.totals);
}

void tl_aging_send(struct tl_page *page)
{
    struct aging_page a = {.page = page};
    struct tl_why why = {0};
    char name[40] = "aging.csv";

    if (!read_request(page, &a))
        return;
    if (a.request.has_until)
        TL_FORMAT(name, "aging-%s.csv", TL_DATE(a.request.until));
    tl_page_saw(page, NULL);
    (void)tl_page_is_ok(page, tl_report(page->ws, &a.request, tl_page_csv(page, name), &why), &why);
}
