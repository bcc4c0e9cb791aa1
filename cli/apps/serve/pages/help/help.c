/* Shows the manual, and searches it. */
#include "manual/search.h"
#include "pages/areas.h"
#include "web/words.h"

/* Each tab has the pages whose links begin like its own.  The first has the rest. */
static const struct {
    const char *title;
    const char *link;
} tabs[] = {{"Every day", "/help"},
            {"Get started", "/help/start"},
            {"Guides", "/help/guides"},
            {"Glossary", "/help/reference/glossary"}};
#define TABS TL_COUNT(tabs)

/* `link` is that of the page that is shown, or NULL. */
static struct tl_json *tabs_for(const char *link)
{
    struct tl_json *items = tl_json_array();
    size_t current = TABS;

    for (size_t i = 0; link != NULL && i < TABS; i++)
        if (strncmp(link, tabs[i].link, strlen(tabs[i].link)) == 0)
            current = i;
    for (size_t i = 0; i < TABS; i++)
        tl_json_add(items, TL_OBJECT(TL_STR("title", tabs[i].title), TL_STR("link", tabs[i].link),
                                     TL_BOOL("current", i == current)));
    return items;
}

static struct tl_json *contents_of(const struct tl_manual_page *manual)
{
    struct tl_json *items = tl_json_array();

    for (const struct tl_manual_section *section = manual->sections; section->level != 0;
         section++) {
        if (section->level != 2)
            continue;
        tl_json_add(items, TL_OBJECT(TL_STR("heading", section->heading),
                                     TL_STR("anchor", section->anchor)));
    }
    return items;
}

/* NULL: the manual has no page with the request's path. */
static const struct tl_manual_page *page_asked_for(const struct tl_page *page)
{
    const struct tl_bytes path = tl_bytes(page->ask->target, strcspn(page->ask->target, "?"));

    for (const struct tl_manual_page *manual = tl_manual_pages; manual->link != NULL; manual++)
        if (tl_bytes_eq(path, tl_bytes_str(manual->link)))
            return manual;
    return NULL;
}

static void show_page(struct tl_page *page)
{
    const struct tl_manual_page *manual = page_asked_for(page);
    struct tl_json *contents;

    if (manual == NULL) {
        (void)tl_page_refuse(page, 404,
                             "the manual has no such page.  Choose Help in the menu to search it");
        return;
    }
    contents = contents_of(manual);
    TL_SET(page->data, TL_BOOL("has_contents", tl_json_count(contents) > 1u),
           TL_TREE("contents", contents), TL_TREE("tabs", tabs_for(manual->link)),
           TL_STR("top", manual->sections[0].anchor), TL_BOOL("names_files", manual->names_files));
    tl_page_show_html(page, "help/page", manual->sections[0].heading, manual->html);
}

static void show_search(struct tl_page *page)
{
    struct tl_json *found = tl_manual_search(tl_manual_pages, tl_page_exact(page, "words"));
    const int64_t total = tl_json_get_int(found, "total");

    tl_json_set(page->data, "found", found);
    tl_json_set(page->data, "count", tl_say_count(total, "section", "sections"));
    if (total > TL_MANUAL_RESULTS_MAX)
        tl_json_set_int(page->data, "shown", TL_MANUAL_RESULTS_MAX);
    tl_json_set(page->data, "tabs", tabs_for(NULL));
    tl_page_show(page, "help/search", "Search the manual");
}

/* People need the manual most when something else does not work. */
const struct tl_page_route tl_help_routes[] = {
    {"GET", "/help", show_page, 0, TL_PAGE_NO_BOOK},
    {"GET", "/help/search", show_search, 0, TL_PAGE_NO_BOOK},
    {"GET", "/help/{folder}", show_page, 0, TL_PAGE_NO_BOOK},
    {"GET", "/help/{folder}/{name}", show_page, 0, TL_PAGE_NO_BOOK},
    {.method = NULL}};
