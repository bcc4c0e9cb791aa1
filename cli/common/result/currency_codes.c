/* Replaces the numbers of currencies with their codes. */
#include "currency_codes.h"

#include "base/currency.h"

const char *tl_currency_text(char room[TL_CURRENCY_TEXT], int64_t number)
{
    const struct tl_currency *known = tl_currency_numbered(number);

    if (known != NULL)
        return known->code;
    if (number == 0)
        return "";
    TL_FORMAT_INTO(room, TL_CURRENCY_TEXT, "%03" PRId64, number);
    return room;
}

/* NOLINTNEXTLINE(misc-no-recursion): no deeper than printing the value goes */
struct tl_json *tl_json_with_codes(const struct tl_json *value)
{
    struct tl_json *copy;

    if (tl_json_is_array(value)) {
        copy = tl_json_array();
        TL_EACH_ITEM (item, value)
            tl_json_add(copy, tl_json_with_codes(item));
        return copy;
    }
    if (!tl_json_is_object(value))
        return tl_json_keep(value);
    copy = tl_json_object();
    TL_EACH_MEMBER (member, value) {
        int64_t number;

        if (strcmp(member.key, "currency") == 0 && tl_json_number(member.value, &number))
            tl_json_set_str(copy, member.key, TL_CURRENCY(number));
        else if (strcmp(member.key, "body") == 0)
            tl_json_set(copy, member.key, tl_json_keep(member.value));
        else
            tl_json_set(copy, member.key, tl_json_with_codes(member.value));
    }
    return copy;
}
