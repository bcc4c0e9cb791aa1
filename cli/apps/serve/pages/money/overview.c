/* The first page of Money, and the history of uploads. */
#include "money.h"

#include "records/books_reading.h"
#include "workspace/inside.h"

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

    tl_json_share(item, run, "run file source");
    TL_SET(item, TL_STR("kind", tl_money_wording(kinds, tl_json_get_str(run, "kind"))),
           TL_TREE("began", tl_say_date(tl_json_get(run, "began"))),
           TL_TREE("as_of", tl_say_date(tl_json_get(run, "as_of"))),
           TL_TREE("state", tl_say_label(tl_json_get_str(run, "state"))),
           TL_STR("tone", tl_money_wording(tones, tl_json_get_str(run, "state"))),
           TL_BOOL("stands", !tl_json_has_str(run, "state", "undone")));
}

static bool loads_set(struct tl_page *page, uint32_t limit, bool *more)
{
    struct tl_json *found = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_runs_page(page->ws, tl_page_offset(page), limit, &found, &why);
    const struct tl_json *runs = tl_json_get(found, "runs");

    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    TL_EACH_ITEM (run, runs)
        load_add(page, run);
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

    TL_EACH_ITEM (upload, uploads) {
        struct tl_json *item = tl_money_add(page->data, "pending");

        tl_json_share(item, upload, "id");
        TL_SET(item,
               TL_TREE("name", tl_json_has_str(upload, "kind", "undo")
                                   ? tl_say("Undo of upload %lld",
                                            (long long)tl_json_get_int(upload, "run"))
                                   : tl_json_str(tl_json_get_str(upload, "file"))),
               TL_TREE("began", tl_say_time(tl_json_get_int(upload, "began_s"))),
               TL_STR("state", tl_money_wording(states, tl_json_get_str(upload, "state"))));
    }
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

    if (!tl_page_is_ok(page, status, &why))
        return;
    if (!loads_set(page, FIRST_LOADS, &more) || !tl_money_inbox_set(page, FIRST_ENTRIES, &more))
        return;
    pending_set(page);
    dropped_set(page);
    TL_SET(page->data, TL_BOOL("connected", tl_money_is_connected(page)), TL_BOOL("held", held),
           TL_BOOL("more_entries", more), TL_BOOL("at_overview", true));
    tl_page_show(page, "money/overview", "Money");
}

void tl_money_loads(struct tl_page *page)
{
    bool more = false;
    bool ignored = false;

    if (!tl_money_inbox_set(page, 0, &ignored) || !loads_set(page, TL_PAGE_ROWS, &more))
        return;
    tl_page_pager(page, &(struct tl_page_list){.path = "/money/loads", .more = more});
    tl_json_set_bool(page->data, "at_loads", true);
    tl_page_show(page, "money/loads", "Upload history");
}

void tl_money_release(struct tl_page *page)
{
    struct tl_why why = {0};
    bool held = false;
    const enum tl_status status = tl_uploads_hold(page->uploads, page->ws, true, &held, &why);

    if (!tl_page_is_ok(page, status, &why))
        return;
    tl_page_notice(page, "the interrupted upload no longer holds messages");
    tl_page_go(page, "/money");
}
