/* The small functions of tl/basics.h. */
#include "tl/basics.h"

#include "mem.h"

#include "tl/check.h"
#include "tl/entry.h"
#include "tl/file.h"

#include <strings.h>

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

char *tl_text_copy(const char *text)
{
    return text != NULL ? tl_mem_copy(text, strlen(text)) : NULL;
}

void tl_random_hex(char *out, size_t bytes)
{
    uint8_t random[64];

    TL_CHECK(bytes <= sizeof random);
    tl_random(random, bytes);
    tl_hex(out, tl_bytes(random, bytes));
    tl_wipe(random, bytes);
}

const char *tl_after_prefix(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0 ? text + strlen(start) : NULL;
}

const char *tl_line_after(const char *at)
{
    at += strcspn(at, "\n");
    return at + (*at == '\n');
}

void tl_bytes_copy(char *out, size_t cap, struct tl_bytes text)
{
    if (text.len >= cap) {
        TL_FORMAT_INTO(out, cap, "%.*s", (int)text.len, (const char *)text.ptr);
        return;
    }
    if (text.len > 0)
        memcpy(out, text.ptr, text.len);
    out[text.len] = '\0';
}

int64_t tl_within(int64_t amount, int64_t most)
{
    return amount < 0 ? 0 : amount < most ? amount : most;
}

bool tl_text_holds(const char *name, const char *text)
{
    for (; *name != '\0'; name++)
        if (strncasecmp(name, text, strlen(text)) == 0)
            return true;
    return false;
}
