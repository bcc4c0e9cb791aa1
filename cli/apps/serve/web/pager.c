/* Divides a long list into numbered pages, and makes links that keep a list's filters. */
#include "visit.h"
#include "words.h"

#include "base/mem.h"

#include <inttypes.h>

#define PAGES_MAX 1000000

struct tl_json *tl_page_link_keeping(struct tl_page *page, const char *path, const char *keeps,
                                     const char *name, const char *value)
{
    struct tl_json *link = TL_LINK(path, name, value);

    for (const char *at = keeps != NULL ? keeps : ""; *at != '\0'; at += strspn(at, " ")) {
        char *kept = tl_mem_copy(at, strcspn(at, " "));
        struct tl_json *longer = TL_LINK(tl_json_chars(link), kept, tl_page_value(page, kept));

        at += strlen(kept);
        tl_mem_free(kept);
        tl_json_free(link);
        link = longer;
    }
    return link;
}

uint64_t tl_page_offset(struct tl_page *page)
{
    const int64_t number = tl_page_number(page, "page", 1);

    return (uint64_t)((number < 1           ? 1
                       : number > PAGES_MAX ? PAGES_MAX
                                            : number) -
                      1) *
           TL_PAGE_ROWS;
}

const struct tl_json *tl_page_slice(struct tl_page *page, const struct tl_json *all)
{
    const uint64_t from = tl_page_offset(page);
    struct tl_json *rows = tl_json_array();

    for (uint64_t at = from; at < from + TL_PAGE_ROWS && at < tl_json_count(all); at++)
        tl_json_add(rows, tl_json_keep(tl_json_at(all, at)));
    return tl_visit_lend(page->visit, rows);
}

static struct tl_json *link_to(struct tl_page *page, const struct tl_page_list *list,
                               int64_t number)
{
    char digits[24];

    TL_FORMAT(digits, "%" PRId64, number);
    return tl_page_link_keeping(page, list->path, list->keeps, "page", number > 1 ? digits : NULL);
}

void tl_page_pager(struct tl_page *page, const struct tl_page_list *list)
{
    const int64_t number = (int64_t)(tl_page_offset(page) / TL_PAGE_ROWS) + 1;
    const int64_t pages = (list->total + (int64_t)TL_PAGE_ROWS - 1) / (int64_t)TL_PAGE_ROWS;
    const bool more = list->more || number < pages;

    if (number == 1 && !more)
        return;
    tl_json_set(page->data, "pager",
                TL_OBJECT(TL_TREE("at", number <= pages
                                            ? tl_say("Page %" PRId64 " of %" PRId64, number, pages)
                                            : tl_say("Page %" PRId64, number)),
                          TL_TREE("before", number > 1 ? link_to(page, list, number - 1) : NULL),
                          TL_TREE("after", more ? link_to(page, list, number + 1) : NULL)));
}
