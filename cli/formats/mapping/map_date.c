/* Reads the date that a row gives for a value of a mapping. */
#include "private.h"

#include "base/date_read.h"
#include "intake/column.h"

#include "tl/basics.h"

static const char *why_no_date(enum tl_status status, struct tl_bytes text)
{
    if (status == TL_ERR_RANGE)
        return "there is no such date";
    return tl_cell_is_day_number(text)
               ? "a spreadsheet's serial number for a date: give the column a date "
                 "format and save the file again"
               : "not a date of this format";
}

/* Databases and spreadsheets write a day as its midnight. */
static struct tl_bytes without_midnight(struct tl_bytes text)
{
    static const char *const times[] = {"00:00:00",      "00:00:00.000", "00:00:00Z",
                                        "00:00:00.000Z", "00:00",        "0:00",
                                        "0:00:00",       "12:00:00 AM",  "12:00 AM"};

    for (size_t i = 0; i < TL_COUNT(times); i++) {
        size_t len = strlen(times[i]);
        size_t at = text.len > len ? text.len - len - 1u : 0;

        if (at > 0 && (text.ptr[at] == ' ' || text.ptr[at] == 'T') &&
            memcmp(text.ptr + at + 1u, times[i], len) == 0)
            return tl_bytes(text.ptr, at);
    }
    return text;
}

enum tl_status tl_map_date(const struct tl_map_value *value, const char *form, struct tl_bytes text,
                           bool constant, int32_t *days, const char **reason)
{
    enum tl_status status = TL_OK;

    *days = TL_DATE_NONE;
    *reason = NULL;
    if (tl_bytes_eq(text, tl_bytes_str("none")))
        return TL_OK;
    if (!constant || !tl_date_parse(text, days))
        status = tl_date_read(text, form, days);
    if (status == TL_ERR_ENCODING)
        status = tl_date_read(without_midnight(text), form, days);
    if (status != TL_OK) {
        *reason = why_no_date(status, text);
        return status;
    }
    *days += value->plus_days;
    if (*days >= TL_DATE_MIN && *days <= TL_DATE_MAX)
        return TL_OK;
    *reason = "date is outside 1900 to 2199";
    return TL_ERR_RANGE;
}
