/* Reads the library's rows, and builds the lists of templates. */
#include "money.h"

#define PAGE_MAX 1000000

struct tl_json *tl_money_add(struct tl_json *holder, const char *list)
{
    struct tl_json *items = tl_json_keep(tl_json_get(holder, list));
    struct tl_json *item = tl_json_object();

    items = items != NULL ? items : tl_json_array();
    tl_json_add(items, item);
    tl_json_set(holder, list, items);
    return item;
}

const char *tl_money_wording(const char *const *words, const char *word)
{
    for (; words[0] != NULL; words += 2)
        if (strcmp(words[0], word) == 0)
            return words[1];
    return word;
}

struct tl_money_owner tl_money_owner(const struct tl_page *page)
{
    struct tl_money_owner owner;

    TL_FORMAT(owner.text, "%lld", (long long)page->me.id);
    return owner;
}

static int64_t page_number(struct tl_page *page)
{
    const int64_t number = tl_page_number(page, "page", 1);

    return number >= 1 && number <= PAGE_MAX ? number : 1;
}

uint64_t tl_money_offset(struct tl_page *page)
{
    return (uint64_t)(page_number(page) - 1) * TL_PAGE_ROWS;
}

static struct tl_json *link_to(const char *path, const char *show, int64_t number)
{
    char text[24];

    TL_FORMAT(text, "%lld", (long long)number);
    return TL_LINK(path, "show", show, "page", number > 1 ? text : NULL);
}

void tl_money_pager(struct tl_page *page, const char *path, const char *show, bool more)
{
    const int64_t number = page_number(page);
    struct tl_json *pager;

    tl_json_set_int(page->data, "page_number", number);
    if (number == 1 && !more)
        return;
    pager = tl_json_object();
    if (number > 1)
        tl_json_set(pager, "previous", link_to(path, show, number - 1));
    if (more)
        tl_json_set(pager, "next", link_to(path, show, number + 1));
    tl_json_set(page->data, "pager", pager);
}
