/* Credit reporting by month, for a furnisher and for a bureau: files, tradelines and answers. */
#include "pages/areas.h"
#include "rows.h"
#include "web/words.h"

#include "base/currency.h"
#include "base/today.h"
#include "office_settings/changes.h"
#include "office_settings/checks.h"
#include "office_settings/report_files.h"
#include "pages/case/case.h"
#include "reporting/casebook.h"
#include "workspace/inside.h"

#include "tl/bureaus.h"

#define HERE   "/compliance/bureaus"
#define MONTHS 24

static enum tl_status count(struct tl_workspace *ws, const struct tl_json *args,
                            struct tl_json **out, struct tl_why *why)
{
    const struct tl_bureau_file file = {(uint32_t)tl_json_get_int(args, "cycle"),
                                        tl_json_get_str(args, "furnisher")};

    if (file.cycle == 0)
        return tl_bureau_files(ws, out, why);
    return tl_bureau_tradelines(ws, &file, (size_t)tl_json_get_int(args, "from"), TL_PAGE_ROWS + 1u,
                                out, why);
}

static const struct tl_figures_kind figures = {"bureaus", count};

/* What the routine kept of its own file; NULL: nothing. */
static struct tl_json *summary_of(struct tl_page *page, int64_t cycle, const char *furnisher)
{
    struct tl_records *records;
    char name[40];

    if (strcmp(furnisher, page->ws->key.member) != 0 ||
        tl_workspace_records(page->ws, &records, &(struct tl_why){0}) != TL_OK)
        return NULL;
    TL_FORMAT(name, TL_COPY_METRO2 " %06d", (int)cycle);
    return tl_settings_copy(records, name);
}

static struct tl_json *say_cycle(int64_t cycle)
{
    struct tl_json *text = tl_say("%04d-%02d", (int)(cycle / 100), (int)(cycle % 100));
    struct tl_json *said = tl_say_date(text);

    tl_json_free(text);
    return said;
}

static struct tl_json *link_of(int64_t cycle, const char *furnisher, const char *key, int64_t from)
{
    char month[24];
    char first[24];

    TL_FORMAT(month, "%06d", (int)cycle);
    TL_FORMAT(first, "%lld", (long long)from);
    return TL_LINK(HERE "/file", "cycle", month, "furnisher", furnisher, key,
                   from > 0 ? first : NULL);
}

/* ---- the furnisher's own file ---- */

#define DOWNLOADS (TL_CAN_PERSONAL | TL_CAN_DECIDE)

/* A link for each part.  A summary from before there were downloads does not count the parts. */
static struct tl_json *downloads_of(const struct tl_page *page, const struct tl_json *summary,
                                    int64_t cycle)
{
    const int64_t parts = tl_json_get_int_or(summary, "parts", 1);
    struct tl_json *links = tl_json_array();

    for (int64_t part = 1;
         summary != NULL && (page->can & DOWNLOADS) == DOWNLOADS && part <= parts && part < 100;
         part++)
        tl_json_add(
            links,
            TL_OBJECT(
                TL_TREE("href", tl_say(HERE "/download?cycle=%06d&part=%d", (int)cycle, (int)part)),
                TL_TREE("text", parts > 1 ? tl_say("Download part %d of %d", (int)part, (int)parts)
                                          : tl_say("Download"))));
    return links;
}

/* The name is that under which the routine would upload it. */
static void download(struct tl_page *page)
{
    const int64_t cycle = tl_page_number(page, "cycle", 0);
    const int64_t part = tl_page_number(page, "part", 1);
    struct tl_json *summary =
        cycle <= 219912 && part < 100 ? summary_of(page, cycle, page->ws->key.member) : NULL;
    const int64_t month = tl_json_get_int(summary, "file");
    struct tl_file_bytes content = {NULL, 0};
    struct tl_why why = {0};
    const enum tl_status status =
        summary != NULL ? tl_report_file_read(page->ws, month, (unsigned)part, &content, &why)
                        : TL_ERR_NOT_FOUND;
    TL_TEXT(name, "%s-%04d-%02d-%d.txt", page->ws->key.member, (int)(month / 12),
            (int)(month % 12) + 1, (int)part);

    if (status == TL_ERR_NOT_FOUND && summary != NULL)
        (void)tl_page_refuse(page, 404, "this file is no longer in the routine's folder");
    else if (status == TL_ERR_TIMEOUT) /* it waits for the routine, and not for the node */
        (void)tl_page_refuse(page, 422, "%s", why.text);
    else if (tl_page_is_ok(page, status, &why)) {
        (void)fwrite(content.text, 1, content.len,
                     tl_page_file(page, "application/octet-stream", name));
        tl_page_saw(page, NULL);
    }
    tl_file_bytes_free(&content);
    tl_json_free(summary);
}

/* ---- the months ---- */

static struct tl_json *file_row(struct tl_page *page, const struct tl_json *file, int64_t cycle,
                                const char *furnisher)
{
    static const char *const counts[] = {"reported", "deleted", "accepted", "rejected"};
    struct tl_json *summary = summary_of(page, cycle, furnisher);
    struct tl_json *row = file != NULL || summary != NULL ? tl_json_object() : NULL;

    if (row == NULL)
        return NULL;
    for (size_t i = 0; i < TL_COUNT(counts); i++)
        tl_json_set(row, counts[i], tl_say_number(tl_json_get_int(file, counts[i])));
    if (summary != NULL)
        tl_json_set(row, "skipped", tl_say_number(tl_json_get_int(summary, "skipped")));
    TL_SET(row, TL_TREE("month", say_cycle(cycle)),
           TL_STR("furnisher", tl_page_member(page, furnisher)),
           TL_TREE("link", link_of(cycle, furnisher, "from", 0)),
           TL_TREE("downloads", downloads_of(page, summary, cycle)));
    tl_json_free(summary);
    return row;
}

/* An own file in which every account was skipped left nothing on the ledger. */
static void add_cycle(struct tl_page *page, struct tl_json *rows, const struct tl_json *files,
                      int64_t cycle)
{
    struct tl_json *empty;
    bool own = false;

    TL_EACH_ITEM (file, files) {
        if (tl_json_get_int(file, "cycle") != cycle)
            continue;
        own = own || tl_json_has_str(file, "furnisher", page->ws->key.member);
        tl_json_add(rows, file_row(page, file, cycle, tl_json_get_str(file, "furnisher")));
    }
    empty = own ? NULL : file_row(page, NULL, cycle, page->ws->key.member);
    if (empty != NULL)
        tl_json_add(rows, empty);
}

static void show_files(struct tl_page *page)
{
    const struct tl_json *files = tl_page_figures(page, &figures, NULL);
    const struct tl_civil today = tl_date_to_civil(tl_today());
    const int64_t now = (int64_t)today.year * 12 + today.month - 1;
    struct tl_json *rows = tl_json_array();

    for (int64_t month = now; files != NULL && month >= now - MONTHS; month--)
        add_cycle(page, rows, files, month / 12 * 100 + month % 12 + 1);
    tl_json_set(page->data, "rows", rows);
    tl_page_show(page, "staff/bureaus", "Credit reporting");
}

/* ---- one file ---- */

static struct tl_json *tradeline(const struct tl_json *row)
{
    struct tl_json *out = tl_staff_row_copy(row);

    tl_json_set(out, "number", tl_case_number(row));
    tl_json_set(out, "status", tl_credit_status_words(row));
    tl_json_set(out, "balance", tl_say_money(tl_json_get_int(row, "balance_minor"), TL_USD));
    return out;
}

static void skipped_set(struct tl_page *page, const struct tl_json *summary, int64_t cycle)
{
    const struct tl_json *all = tl_json_get(summary, "rows");
    const size_t from = (size_t)tl_page_number(page, "skipped", 0);
    struct tl_json *rows = tl_json_array();
    struct tl_casebook *book = NULL;

    if (tl_workspace_book(page->ws, &book, &(struct tl_why){0}) != TL_OK)
        book = NULL;
    for (size_t i = from; i < tl_json_count(all) && i - from < TL_PAGE_ROWS; i++) {
        struct tl_json *row = tl_staff_row_copy(tl_json_at(all, i));

        if (book != NULL)
            tl_casebook_own(book, row);
        tl_json_set(row, "number", tl_case_number(row));
        tl_json_set(row, "why", tl_say_sentence(tl_json_get_str(row, "why")));
        tl_json_add(rows, row);
    }
    if (from + TL_PAGE_ROWS < tl_json_count(all))
        tl_json_set(
            page->data, "more_skipped",
            link_of(cycle, page->ws->key.member, "skipped", (int64_t)(from + TL_PAGE_ROWS)));
    if (tl_json_count(all) > 0)
        tl_json_set(page->data, "skipped_count",
                    tl_say_number(tl_json_get_int(summary, "skipped")));
    TL_SET(page->data, TL_TREE("skipped", rows), TL_SHARED("delivered", summary),
           TL_FILLED("findings", tl_json_get_str(summary, "warnings")));
}

static void show_file(struct tl_page *page)
{
    const int64_t cycle = tl_page_number(page, "cycle", 0);
    const int64_t from = tl_page_number(page, "from", 0);
    const char *furnisher = tl_page_exact(page, "furnisher");
    struct tl_json *args;
    struct tl_json *rows;
    struct tl_json *summary;
    const struct tl_json *lines;

    if (cycle < 190001 || cycle > 219912 || strlen(furnisher) > TL_MEMBER_ID_MAX) {
        tl_page_go(page, HERE);
        return;
    }
    args = tl_json_object();
    rows = tl_json_array();
    TL_SET(args, TL_INT("cycle", cycle), TL_STR("furnisher", furnisher), TL_INT("from", from));
    lines = tl_page_figures(page, &figures, args);
    for (size_t i = 0; i < tl_json_count(lines) && i < TL_PAGE_ROWS; i++)
        tl_json_add(rows, tradeline(tl_json_at(lines, i)));
    if (tl_json_count(lines) > TL_PAGE_ROWS)
        tl_json_set(page->data, "next", link_of(cycle, furnisher, "from", from + TL_PAGE_ROWS));
    summary = summary_of(page, cycle, furnisher);
    if (summary != NULL)
        skipped_set(page, summary, cycle);
    tl_json_set(page->data, "downloads", downloads_of(page, summary, cycle));
    tl_json_free(summary);
    TL_SET(page->data, TL_TREE("month", say_cycle(cycle)),
           TL_TREE("cycle", tl_say("%06d", (int)cycle)), TL_STR("furnisher", furnisher));
    tl_json_set_str(page->data, "sender", tl_page_member(page, furnisher));
    TL_SET(page->data, TL_BOOL("own", strcmp(furnisher, page->ws->key.member) == 0),
           TL_TREE("rows", rows));
    tl_page_show(page, "staff/bureau_file", "Credit reporting file");
}

static void answer(struct tl_page *page)
{
    const bool rejects = strcmp(tl_page_exact(page, "answer"), "reject") == 0;
    const char *code = tl_page_value(page, "code");
    const struct tl_bureau_answer_request request = {
        .file = {(uint32_t)tl_page_number(page, "cycle", 0), tl_page_exact(page, "furnisher")},
        .case_id = tl_page_value(page, "case"),
        .code = !rejects       ? NULL
                : code != NULL ? code
                               : ""};
    struct tl_why why = {0};
    const enum tl_status status = tl_bureau_answer(page->ws, &request, &why);
    struct tl_json *link;

    if (status != TL_OK && status != TL_ERR_PARTIAL) {
        tl_page_error_of(page, status, &why);
        show_file(page);
        return;
    }
    link = link_of(request.file.cycle, request.file.furnisher, "from", 0);
    if (status == TL_OK)
        tl_page_notice(page, "The %s is recorded", rejects ? "rejection" : "acceptance");
    tl_page_go(page, "%s", tl_json_chars(link));
    tl_json_free(link);
}

const struct tl_page_route tl_bureau_routes[] = {
    {"GET", "/compliance/bureaus", show_files, TL_CAN_VIEW, 0},
    {"GET", "/compliance/bureaus/file", show_file, TL_CAN_VIEW, 0},
    {"GET", "/compliance/bureaus/download", download, DOWNLOADS, 0},
    {"POST", "/compliance/bureaus/file", answer, TL_CAN_DECIDE, 0},
    {.method = NULL}};
