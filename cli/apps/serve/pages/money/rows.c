/* Reads the library's rows, and builds the lists of templates. */
#include "money.h"

#include "tl/entry.h"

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

bool tl_money_day_read(struct tl_page *page, const char *name, int32_t *day)
{
    const char *text = tl_page_value(page, name);

    return text == NULL || tl_date_parse(tl_bytes_str(text), day);
}
