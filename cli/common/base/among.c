/* Searches short lists from their beginning. */
#include "among.h"

bool tl_is_among(const char *text, const char *const *texts, size_t count)
{
    return tl_bytes_are_among(tl_bytes_str(text), texts, count);
}

bool tl_bytes_are_among(struct tl_bytes text, const char *const *texts, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (tl_bytes_eq(text, tl_bytes_str(texts[i])))
            return true;
    return false;
}

bool tl_id_is_among(const struct tl_id *id, const struct tl_id *ids, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (tl_ids_compare(ids[i], *id) == 0)
            return true;
    return false;
}

bool tl_json_holds(const struct tl_json *array, const char *text)
{
    TL_EACH_ITEM (item, array)
        if (tl_json_chars(item) != NULL && strcmp(tl_json_chars(item), text) == 0)
            return true;
    return false;
}

const struct tl_json *tl_json_find(const struct tl_json *rows, const char *key, const char *text)
{
    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, key, text))
            return row;
    return NULL;
}
