/* Sorts arrays and searches them. */
#include "tl/order.h"

#include <stdlib.h>

void tl_sort(void *array, size_t count, size_t size, tl_order_fn *order)
{
    if (count > 1) /* qsort may not be given NULL */
        qsort(array, count, size, order);
}

size_t tl_first_from(const void *array, size_t count, size_t size, tl_order_fn *order,
                     const void *key)
{
    size_t from = 0;

    while (from < count) {
        const size_t middle = from + (count - from) / 2u;

        if (order((const char *)array + middle * size, key) < 0)
            from = middle + 1u;
        else
            count = middle;
    }
    return from;
}

void *tl_find(const void *array, size_t count, size_t size, tl_order_fn *order, const void *key)
{
    const size_t at = tl_first_from(array, count, size, order, key);
    char *item = at < count ? (char *)array + at * size : NULL;

    return item != NULL && order(item, key) == 0 ? item : NULL;
}

int tl_id_order(const void *a, const void *b)
{
    return memcmp(a, b, TL_ID_BYTES);
}

int tl_chars_order(const void *a, const void *b)
{
    return strcmp(a, b);
}

int tl_u32_order(const void *a, const void *b)
{
    return TL_COMPARE(*(const uint32_t *)a, *(const uint32_t *)b);
}

int tl_u64_order(const void *a, const void *b)
{
    return TL_COMPARE(*(const uint64_t *)a, *(const uint64_t *)b);
}

int tl_text_order(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}
