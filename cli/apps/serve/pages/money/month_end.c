/* The page Month end: a period's payments, roll-forward and aging, their files, and closing a
 * month. */
#include "money.h"

#include "base/today.h"
#include "pages/areas.h"
#include "pages/portfolio/aging.h"
#include "result/currency_codes.h"
#include "web/confirm.h"
#include "web/words.h"

#include "tl/case_names.h"
#include "tl/entry.h"
#include "tl/months.h"
#include "tl/reports.h"

#define PATH "/money/month-end"
/* The figures stay in memory, so they have only the first rows.  The files have all. */
#define KEPT_ROWS 1000u

struct period {
    int32_t since;
    int32_t until;
    char since_text[11];
    char until_text[11];
};

static struct tl_report_request request_of(enum tl_report_kind report, int32_t since, int32_t until)
{
    return (struct tl_report_request){
        .report = report, .has_since = true, .since = since, .has_until = true, .until = until};
}

/* ---- counting ---- */

struct month_end_lister {
    struct tl_sink sink;
    struct tl_json *rows;
    int64_t count;
    struct tl_payments_lines lines;
};

/* All staff share the figures, so they leave out the customer, which can be a name. */
static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    struct month_end_lister *l = (struct month_end_lister *)sink;
    struct tl_json *kept;

    (void)section;
    (void)why;
    tl_payments_lines_add(&l->lines, row);
    if (++l->count > KEPT_ROWS)
        return TL_OK;
    kept = tl_json_object();
    tl_json_share(kept, row,
                  "day dated invoice case kind method gross_minor fee_minor currency routes "
                  "written_off_minor");
    tl_json_add(l->rows, kept);
    return TL_OK;
}

static enum tl_status count(struct tl_workspace *ws, const struct tl_json *args,
                            struct tl_json **out, struct tl_why *why)
{
    struct tl_report_request request =
        request_of(TL_REPORT_PAYMENTS, (int32_t)tl_json_get_int(args, "since"),
                   (int32_t)tl_json_get_int(args, "until"));
    struct month_end_lister l = {.sink = {.row = take_row}, .rows = tl_json_array()};
    struct tl_sink *tree = tl_sink_tree();
    struct tl_sink *aging = tl_sink_tree();
    enum tl_status status = tl_report(ws, &request, &l.sink, why);

    request.report = TL_REPORT_ROLL_FORWARD;
    if (status == TL_OK)
        status = tl_report(ws, &request, tree, why);
    request.report = TL_REPORT_AGING;
    request.has_since = false;
    if (status == TL_OK)
        status = tl_report(ws, &request, aging, why);
    if (status == TL_OK) {
        *out = tl_json_object();
        tl_json_set(*out, "rows", tl_json_keep(l.rows));
        tl_json_set_int(*out, "count", l.count);
        tl_json_set(*out, "quickbooks", tl_payments_files(&l.lines, TL_ACCOUNTING_QUICKBOOKS));
        tl_json_set(*out, "xero", tl_payments_files(&l.lines, TL_ACCOUNTING_XERO));
        tl_json_set(*out, "months", tl_json_keep(tl_sink_tree_value(tree)));
        tl_json_set(*out, "aging", tl_json_keep(tl_sink_tree_value(aging)));
    }
    tl_json_free(l.rows);
    tl_sink_free(tree);
    tl_sink_free(aging);
    return status;
}

/* ---- the page ---- */

static int32_t first_of_month(int32_t day)
{
    char text[11];

    tl_date_text(text, day);
    memcpy(text + 8, "01", 3);
    return tl_date_parse(tl_bytes_str(text), &day) ? day : TL_DATE_MIN;
}

/* The default is the last month that is over.  False: it has answered. */
static bool period_read(struct tl_page *page, struct period *p)
{
    bool read;

    p->until = first_of_month(tl_today()) - 1;
    read = tl_money_day_read(page, "until", &p->until);
    p->since = first_of_month(p->until);
    if (!read || !tl_money_day_read(page, "since", &p->since) || p->since > p->until)
        return tl_page_refuse(page, 422, "Give two dates like 2026-03-31, the earlier one first.");
    tl_date_text(p->since_text, p->since);
    tl_date_text(p->until_text, p->until);
    return true;
}

static void set_unless_zero(struct tl_json *to, const char *name, const struct tl_json *row,
                            const char *key)
{
    if (tl_json_get_int(row, key) != 0)
        tl_json_set(to, name, tl_say_row_amount(row, key));
}

/* The report has the routes' words with blanks between them. */
static struct tl_json *say_routes(const char *routes)
{
    static const char *const words[][2] = {
        {"bank", "from the bank file"}, {"staff", "entered by hand"},
        {"api", "sent by a program"},   {"debit", "an automatic debit"},
        {"card", "paid online"},        {"import", "from an imported file"},
        {"books", "from your books"},   {"agency", "paid to an agency"}};
    TL_EMPTY_TEXT(text);

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strstr(routes, words[i][0]) != NULL)
            tl_text_add(&text, "%s%s", text[0] != '\0' ? ", and " : "", words[i][1]);
    return text[0] != '\0' ? tl_say_label(text) : NULL;
}

static void row_add(struct tl_page *page, const struct tl_json *row)
{
    static const char *const methods[] = {"direct_debit", "direct debit", NULL};
    struct tl_json *item = tl_money_add(page->data, "rows");

    tl_page_saw(page, tl_json_get_str(row, "case"));
    tl_json_share(item, row, "case");
    tl_json_set(item, "invoice", tl_page_account(tl_json_get_str(row, "invoice")));
    if (tl_json_get_str(row, "method")[0] != '\0' && !tl_json_has_str(row, "method", "other"))
        tl_json_set_str(item, "method", tl_money_wording(methods, tl_json_get_str(row, "method")));
    tl_json_set(item, "routes", say_routes(tl_json_get_str(row, "routes")));
    tl_json_set(item, "day", tl_say_date(tl_json_get(row, "day")));
    if (!tl_json_has_str(row, "dated", tl_json_get_str(row, "day")))
        tl_json_set(item, "dated", tl_say_date(tl_json_get(row, "dated")));
    tl_json_set(item, "kind", tl_say_label(tl_json_get_str(row, "kind")));
    set_unless_zero(item, "gross", row, "gross_minor");
    set_unless_zero(item, "fee", row, "fee_minor");
    set_unless_zero(item, "written_off", row, "written_off_minor");
}

static void rows_set(struct tl_page *page, const struct tl_json *found)
{
    const struct tl_json *rows = tl_json_get(found, "rows");
    const struct tl_json *part = tl_page_slice(page, rows);

    TL_EACH_ITEM (row, part)
        row_add(page, row);
    tl_json_set_bool(page->data, "cut", tl_json_get_int(found, "count") > KEPT_ROWS);
    tl_page_pager(page, &(struct tl_page_list){.path = PATH,
                                               .keeps = "since until day_first",
                                               .total = (int64_t)tl_json_count(rows)});
}

static void month_add(struct tl_page *page, const struct tl_json *row)
{
    const struct tl_section *section =
        tl_report_shape(TL_REPORT_ROLL_FORWARD, TL_REPORT_BY_DEFAULT)->section;
    const char *unexplained =
        tl_json_get_bool(page->data, "connected") ? "Changed in your books" : "Only in your lists";
    struct tl_json *month = tl_money_add(page->data, "months");

    tl_json_set(month, "from", tl_say_date(tl_json_get(row, "since")));
    tl_json_set(month, "through", tl_say_date(tl_json_get(row, "until")));
    set_unless_zero(month, "unexplained", row, "unexplained_minor");
    for (const struct tl_column *c = section->columns; c->key != NULL; c++) {
        const bool balance =
            strcmp(c->key, "opening_minor") == 0 || strcmp(c->key, "closing_minor") == 0;
        struct tl_json *line;

        if (c->kind != TL_COLUMN_MONEY || (!balance && tl_json_get_int(row, c->key) == 0))
            continue;
        line = tl_money_add(month, "lines");
        TL_SET(line,
               TL_TREE("label", strcmp(c->key, "unexplained_minor") == 0 ? tl_json_str(unexplained)
                                                                         : tl_say_label(c->title)),
               TL_TREE("amount", tl_say_row_amount(row, c->key)), TL_BOOL("balance", balance));
    }
}

static void files_add(struct tl_page *page, const struct period *p, const struct tl_json *found,
                      const char *system, const char *title)
{
    const struct tl_json *files = tl_json_get(found, system);

    TL_EACH_ITEM (file, files) {
        const char *currency = TL_CURRENCY(tl_json_get_int(file, "currency"));
        struct tl_json *item = tl_money_add(page->data, "files");
        char part[24];

        TL_FORMAT(part, "%lld", (long long)tl_json_get_int(file, "part"));
        tl_json_set(item, "title",
                    tl_json_get_int(file, "parts") > 1
                        ? tl_say("%s, %s, part %s", title, currency, part)
                        : tl_say("%s, %s", title, currency));
        tl_json_set(item, "link",
                    TL_LINK(PATH "/file.csv", "since", p->since_text, "until", p->until_text, "for",
                            system, "currency", currency, "part", part, "day_first",
                            tl_page_value(page, "day_first")));
    }
}

/* A bank entry of the month in which the period ends, or of an earlier open one, is in the inbox.
 */
static bool has_unmatched(const struct period *p, const struct tl_json *months)
{
    const char *since = tl_json_get_chars(months, "unmatched_since");

    return since != NULL && strncmp(since, p->until_text, strlen("2026-03")) <= 0;
}

/* It offers to close or reopen the month in which the period ends. */
static void state_set(struct tl_page *page, const struct period *p, const struct tl_json *months)
{
    const bool closed = strcmp(p->until_text, tl_json_get_str(months, "closed_through")) <= 0;
    struct tl_json *month = tl_say("%.7s", p->until_text);

    TL_SET(page->data, TL_STR("since", p->since_text), TL_STR("until", p->until_text),
           TL_BOOL("day_first", tl_page_value(page, "day_first") != NULL),
           TL_TREE("month_name", tl_say_date(month)), TL_TREE("month", month),
           TL_BOOL("closed", closed),
           TL_BOOL("may_reopen", closed && (page->can & TL_CAN_MANAGE) != 0),
           TL_BOOL("may_close",
                   !closed && strcmp(p->until_text, tl_json_get_str(months, "may_close")) <= 0));
    if (has_unmatched(p, months))
        tl_json_set(page->data, "unmatched", tl_say_date(tl_json_get(months, "unmatched_since")));
    tl_json_set_bool(page->data, "connected", tl_money_is_connected(page));
    tl_json_set_bool(page->data, "at_month_end", true);
}

static void figures_set(struct tl_page *page, const struct period *p, const struct tl_json *months)
{
    static const struct tl_figures_kind kind = {"month-end", count};
    struct tl_json *args = TL_OBJECT(TL_INT("since", p->since), TL_INT("until", p->until));
    struct tl_json *agings = tl_json_array();
    const struct tl_json *found;

    tl_json_share(args, months, "closed_through"); /* so that kept figures end with a close */
    found = tl_page_figures(page, &kind, args);
    tl_json_set_bool(page->data, "counted", found != NULL);
    rows_set(page, found);
    TL_EACH_ITEM (month, tl_json_get(found, "months"))
        month_add(page, month);
    TL_EACH_ITEM (row, tl_json_get(found, "aging"))
        tl_json_add(agings, tl_aging_card(row, p->until_text));
    tl_json_set(page->data, "agings", agings);
    /* Connected books have these payments, and an import would double them. */
    if (tl_json_get_bool(page->data, "connected"))
        return;
    files_add(page, p, found, "quickbooks", "QuickBooks Online");
    files_add(page, p, found, "xero", "Xero");
}

void tl_month_end_page(struct tl_page *page)
{
    const struct tl_json *months;
    struct period p;
    bool ignored = false;

    if (!period_read(page, &p) || !tl_money_inbox_set(page, 0, &ignored))
        return;
    months = tl_page_ask(page, &tl_op_months, NULL);
    if (months == NULL)
        return;
    state_set(page, &p, months);
    figures_set(page, &p, months);
    tl_page_show(page, "money/month_end", "Month end");
}

/* ---- files ---- */

static enum tl_status import_file(struct tl_page *page, const struct period *p, uint8_t system,
                                  struct tl_why *why)
{
    const int64_t part = tl_page_number(page, "part", 0);
    const struct tl_payments_file_request request = {
        .accounting = system,
        .add_names = tl_case_names_add,
        .since = {.given = true, .days = p->since},
        .until = {.given = true, .days = p->until},
        .currency = tl_page_value(page, "currency"),
        .part = (uint32_t)(part < TL_PAYMENTS_PARTS_MAX ? part : TL_PAYMENTS_PARTS_MAX),
        .day_first = tl_page_value(page, "day_first") != NULL};
    char name[96];

    TL_FORMAT(name, "%s-%s-%u.csv", tl_name_of(&tl_accounting_words, system), p->until_text,
              request.part != 0 ? (unsigned)request.part : 1u);
    return tl_payments_file(page->ws, &request, tl_page_file(page, "text/csv; charset=utf-8", name),
                            why);
}

void tl_month_end_file(struct tl_page *page)
{
    const char *what = tl_page_exact(page, "for");
    const bool rolls = strcmp(what, "roll-forward") == 0;
    struct tl_why why = {0};
    struct period p;
    uint8_t system;
    enum tl_status status;

    if (!period_read(page, &p))
        return;
    tl_page_saw(page, NULL);
    if (tl_name_find(&tl_accounting_words, tl_bytes_str(what), &system)) {
        status = import_file(page, &p, system, &why);
    } else if (rolls || what[0] == '\0') {
        const struct tl_report_request request =
            request_of(rolls ? TL_REPORT_ROLL_FORWARD : TL_REPORT_PAYMENTS, p.since, p.until);

        status = tl_report(page->ws, &request,
                           tl_page_csv(page, rolls ? "roll-forward.csv" : "payments.csv"), &why);
    } else {
        status = TL_ERR_NOT_FOUND;
    }
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}

/* ---- closing ---- */

static void change(struct tl_page *page, const struct period *p,
                   const struct tl_operation *operation, const char *done)
{
    const struct tl_json *months =
        tl_page_ask(page, operation, tl_page_args(page, operation, "month"));

    if (months == NULL)
        return;
    (void)tl_page_confirm(page, done, months);
    tl_page_go(page, PATH "?since=%s&until=%s", p->since_text, p->until_text);
}

void tl_month_end_close(struct tl_page *page)
{
    const struct tl_json *months;
    struct period p;

    if (!period_read(page, &p) || (months = tl_page_ask(page, &tl_op_months, NULL)) == NULL)
        return;
    if (has_unmatched(&p, months) && tl_page_value(page, "anyway") == NULL) {
        tl_page_error(page, "anyway",
                      "the month is still open, because a bank entry waits in the inbox");
        tl_month_end_page(page);
        return;
    }
    change(page, &p, &tl_op_month_close, "[Everything through {closed_through} is closed.]");
}

void tl_month_end_reopen(struct tl_page *page)
{
    struct period p;

    if (period_read(page, &p))
        change(page, &p, &tl_op_month_reopen,
               "The month is open again.[  Everything through {closed_through} stays closed.]");
}
