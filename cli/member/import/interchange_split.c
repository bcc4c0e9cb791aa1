/* Splits an interchange file into its records, with or without line ends. */
#include "interchange.h"

#include <string.h>

/* Another record of a known kind stands right behind the first: no line ends parted them. */
void tl_interchange_begin(struct tl_interchange_rest *rest, struct tl_bytes text)
{
    const struct tl_interchange_field *first = tl_interchange_record(text);
    size_t length = first != NULL ? tl_interchange_length(first) : 0;

    *rest = (struct tl_interchange_rest){.text = text};
    rest->lineless = first != NULL && text.len > length &&
                     memchr(text.ptr, '\n', text.len - 1u) == NULL &&
                     tl_interchange_record(tl_bytes(text.ptr + length, text.len - length)) != NULL;
}

bool tl_interchange_next(struct tl_interchange_rest *rest, struct tl_bytes *record)
{
    const struct tl_interchange_field *found;
    const uint8_t *end;
    size_t reach = rest->text.len;
    size_t len = rest->text.len;

    if (rest->text.len == 0)
        return false;
    found = rest->lineless ? tl_interchange_record(rest->text) : NULL;
    /* Without line ends, a search past the record would cross the whole file each time. */
    if (found != NULL && tl_interchange_length(found) < len) {
        len = tl_interchange_length(found);
        reach = len + 1u;
    }
    end = memchr(rest->text.ptr, '\n', reach);
    if (end != NULL)
        len = (size_t)(end - rest->text.ptr);
    *record = tl_bytes(rest->text.ptr, len);
    len += end != NULL;
    rest->text = tl_bytes(rest->text.ptr + len, rest->text.len - len);
    rest->number++;
    return true;
}
