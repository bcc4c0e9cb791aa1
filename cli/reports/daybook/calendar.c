/* The first and last days of months. */
#include "daybook.h"

#include "base/mem.h"

#include "tl/entry.h"

int32_t tl_month_first(int32_t day)
{
    char text[11];

    tl_date_text(text, day);
    return day - ((text[8] - '0') * 10 + (text[9] - '0')) + 1;
}

int32_t tl_month_last(int32_t day)
{
    const int32_t in_next = tl_month_first(day) + 31;

    return in_next > TL_DATE_MAX ? TL_DATE_MAX : tl_month_first(in_next) - 1;
}

int32_t *tl_month_ends(int32_t since, int32_t until, size_t *count)
{
    int32_t *days = tl_mem_new((size_t)(until - since) / 28u + 3u, sizeof *days);

    days[0] = since - 1;
    for (*count = 1; days[*count - 1u] < until; ++*count) {
        const int32_t last = tl_month_last(days[*count - 1u] + 1);

        days[*count] = last < until ? last : until;
    }
    return days;
}
