/* The first page of Money, and the past loads. */
#include "money.h"

#include "records/books_reading.h"
#include "workspace/inside.h"

#include "tl/bank.h"
#include "tl/dropped.h"
#include "tl/runs.h"
#include "tl/uploads.h"

#define FIRST_ENTRIES 5u
#define FIRST_LOADS   3u

static void load_add(struct tl_page *page, const struct tl_json *run)
{
    static const char *const kinds[] = {"reconcile", "List of open invoices", "import", "Import",
                                        NULL};
    static const char *const tones[] = {"recorded",      "good", "unfinished", "bad",
                                        "partly undone", "warn", "undone",     "",
                                        "not restored",  "warn", NULL};
    struct tl_json *item = tl_money_add(page->data, "loads");

    tl_money_copy(item, run, "run");
    tl_money_copy(item, run, "file");
    tl_money_copy(item, run, "source");
    tl_json_set_str(item, "kind", tl_money_wording(kinds, tl_json_get_str(run, "kind")));
    tl_json_set(item, "began", tl_say_date(tl_json_get(run, "began")));
    tl_json_set(item, "as_of", tl_say_date(tl_json_get(run, "as_of")));
    tl_json_set(item, "state", tl_say_label(tl_json_get_str(run, "state")));
    tl_json_set_str(item, "tone", tl_money_wording(tones, tl_json_get_str(run, "state")));
    tl_json_set_bool(item, "stands", !tl_json_has_str(run, "state", "undone"));
}

static bool loads_set(struct tl_page *page, uint32_t limit, bool *more)
{
    struct tl_json *found = NULL;
    struct tl_why why = {0};
    const enum tl_status status =
        tl_runs_page(page->ws, tl_money_offset(page), limit, &found, &why);
    const struct tl_json *runs = tl_json_get(found, "runs");

    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    for (size_t i = 0; i < tl_json_count(runs); i++)
        load_add(page, tl_json_at(runs, i));
    tl_json_set_bool(page->data, "has_loads", tl_json_count(runs) > 0);
    *more = tl_json_get_bool(found, "more");
    tl_json_free(found);
    return true;
}

static void pending_set(struct tl_page *page)
{
    static const char *const states[] = {"reading",   "Being read",     "failed",
                                         "Needs you", "ready",          "Not recorded yet",
                                         "recording", "Being recorded", NULL};
    struct tl_json *uploads = tl_uploads_pending(page->uploads, tl_money_owner(page).text);

    for (size_t i = 0; i < tl_json_count(uploads); i++) {
        const struct tl_json *upload = tl_json_at(uploads, i);
        struct tl_json *item = tl_money_add(page->data, "pending");

        tl_money_copy(item, upload, "id");
        tl_json_set(item, "name",
                    tl_json_has_str(upload, "kind", "undo")
                        ? tl_say("Undo of load %lld", (long long)tl_json_get_int(upload, "run"))
                        : tl_json_str(tl_json_get_str(upload, "file")));
        tl_json_set(item, "began", tl_say_time(tl_json_get_int(upload, "began_s")));
        tl_json_set_str(item, "state", tl_money_wording(states, tl_json_get_str(upload, "state")));
    }
    tl_json_set_bool(page->data, "has_pending", tl_json_count(uploads) > 0);
    tl_json_free(uploads);
}

/* The page of those files reports a failure. */
static void dropped_set(struct tl_page *page)
{
    struct tl_json *files;

    if (tl_dropped_files(page->ws, &files, &(struct tl_why){0}) == TL_OK &&
        tl_json_count(files) > 0)
        tl_json_set(page->data, "dropped",
                    tl_say_count((int64_t)tl_json_count(files), "file needs", "files need"));
    tl_json_free(files);
}

bool tl_money_is_connected(struct tl_page *page)
{
    struct tl_records *records;

    return tl_workspace_records(page->ws, &records, &(struct tl_why){0}) == TL_OK &&
           tl_books_are_connected(records, false);
}

void tl_money_overview(struct tl_page *page)
{
    struct tl_why why = {0};
    bool held = false;
    bool more = false;
    const enum tl_status status = tl_uploads_hold(page->uploads, page->ws, false, &held, &why);

    if (status != TL_OK) {
        (void)tl_page_fail(page, status, &why);
        return;
    }
    if (!loads_set(page, FIRST_LOADS, &more) ||
        !tl_money_entries(page, false, FIRST_ENTRIES, &more))
        return;
    pending_set(page);
    dropped_set(page);
    tl_json_set_bool(page->data, "connected", tl_money_is_connected(page));
    tl_json_set_bool(page->data, "held", held);
    tl_json_set_bool(page->data, "more_entries", more);
    tl_json_set_bool(page->data, "at_overview", true);
    tl_json_set_int(page->data, "page_number", 1);
    tl_page_show(page, "money/overview", "Money");
}

void tl_money_loads(struct tl_page *page)
{
    bool more = false;
    bool ignored = false;

    if (!tl_money_entries(page, false, 0, &ignored) || !loads_set(page, TL_PAGE_ROWS, &more))
        return;
    tl_money_pager(page, "/money/loads", NULL, more);
    tl_json_set_bool(page->data, "at_loads", true);
    tl_page_show(page, "money/loads", "Past loads");
}

void tl_money_release(struct tl_page *page)
{
    struct tl_why why = {0};
    bool held = false;
    const enum tl_status status = tl_uploads_hold(page->uploads, page->ws, true, &held, &why);

    if (status != TL_OK) {
        (void)tl_page_fail(page, status, &why);
        return;
    }
    tl_page_notice(page, "the interrupted upload no longer holds messages");
    tl_page_go(page, "/money");
}
