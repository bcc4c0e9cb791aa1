/* Compares a text with each of several words. */
#include "choices.h"

#include <string.h>
#include <strings.h>

size_t tl_text_begins(struct tl_bytes text, const char *choices)
{
    while (*choices != '\0') {
        const size_t len = strcspn(choices, "|");

        if (len > 0 && len <= text.len && strncasecmp((const char *)text.ptr, choices, len) == 0)
            return len;
        choices += len + (choices[len] == '|');
    }
    return 0;
}

size_t tl_text_find(struct tl_bytes text, const char *choices)
{
    size_t first = text.len;

    while (*choices != '\0') {
        const size_t len = strcspn(choices, "|");

        for (size_t at = 0; at < first && at + len <= text.len; at++)
            if ((text.ptr[at] | 0x20) == ((uint8_t)choices[0] | 0x20) &&
                strncasecmp((const char *)text.ptr + at, choices, len) == 0)
                first = at;
        choices += len + (choices[len] == '|');
    }
    return first;
}
