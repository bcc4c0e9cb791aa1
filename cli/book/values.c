/* Values of a leaf's body as the tables take them. */
#include "table.h"

#include <string.h>

struct tl_cell tl_book_word(const struct tl_json *object, const char *key)
{
    return tl_cell_text(tl_json_chars(tl_json_get(object, key)));
}

struct tl_cell tl_book_number(const struct tl_json *object, const char *key)
{
    int64_t value;

    return tl_json_number(tl_json_get(object, key), &value) ? tl_cell_int(value)
                                                            : tl_cell_text(NULL);
}

int64_t tl_book_amount(const struct tl_json *object, const char *key)
{
    int64_t value = 0;

    (void)tl_json_number(tl_json_get(object, key), &value);
    return value;
}

bool tl_book_truth(const struct tl_json *object, const char *key)
{
    bool value = false;

    (void)tl_json_truth(tl_json_get(object, key), &value);
    return value;
}

/* Members keep their places for ever, and finding one decodes all before it with their keys. */
struct tl_cell tl_book_member(struct tl_casebook *book, uint32_t place)
{
    struct tl_member found;

    if (place >= TL_MEMBERS_MAX)
        return tl_cell_text(NULL);
    if (book->member[place][0] == '\0' && tl_genesis_member(book->names, place, &found))
        memcpy(book->member[place], found.id.ptr, found.id.len);
    return tl_cell_text(book->member[place][0] == '\0' ? NULL : book->member[place]);
}

struct tl_cell tl_book_day(const struct tl_cell *date)
{
    int32_t day;

    return date->kind == TL_CELL_TEXT && tl_date_parse(date->bytes, &day) ? tl_cell_int(day)
                                                                          : tl_cell_text(NULL);
}

bool tl_book_is(const char *word, const char *const *list)
{
    while (*list != NULL && strcmp(*list, word) != 0)
        list++;
    return *list != NULL;
}
