/* The small functions of tl/basics.h. */
#include "tl/basics.h"

#include "mem.h"

#include "tl/entry.h"

const char *tl_id_text(char out[TL_ID_TEXT_BYTES], const struct tl_id *id)
{
    tl_hex(out, tl_bytes(id->b, TL_ID_BYTES));
    return out;
}

const char *tl_day_text(char out[11], int32_t day)
{
    tl_date_text(out, day);
    return out;
}

int tl_id_order(const void *a, const void *b)
{
    return memcmp(a, b, TL_ID_BYTES);
}

char *tl_text_copy(const char *text)
{
    return text != NULL ? tl_mem_copy(text, strlen(text)) : NULL;
}

int tl_u32_order(const void *a, const void *b)
{
    const uint32_t x = *(const uint32_t *)a;
    const uint32_t y = *(const uint32_t *)b;

    return (x > y) - (x < y);
}

int tl_u64_order(const void *a, const void *b)
{
    const uint64_t x = *(const uint64_t *)a;
    const uint64_t y = *(const uint64_t *)b;

    return (x > y) - (x < y);
}

int tl_text_order(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}
