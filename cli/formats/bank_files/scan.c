/* Takes texts apart, and reads the numbers and days in them. */
#include "reading.h"

#include "base/mem.h"

/* ---- parts of a text ---- */

struct tl_bytes tl_bank_part(struct tl_bytes text, size_t from, size_t len)
{
    if (from >= text.len)
        return tl_bytes(text.len > 0 ? text.ptr + text.len : text.ptr, 0);
    return tl_bytes(text.ptr + from, len < text.len - from ? len : text.len - from);
}

struct tl_bytes tl_bank_from(struct tl_bytes text, size_t from)
{
    return tl_bank_part(text, from, SIZE_MAX);
}

/* With the marks that open and close a transmission. */
struct tl_bytes tl_bank_trim(struct tl_bytes text)
{
    return tl_trimmed(text, TL_WHITESPACE "\1\2\3", TL_WHITESPACE "\1\2\3");
}

bool tl_bank_begins(struct tl_bytes text, const char *with)
{
    const size_t len = strlen(with);

    return text.len >= len && (len == 0 || memcmp(text.ptr, with, len) == 0);
}

size_t tl_bank_find(struct tl_bytes text, const char *word)
{
    for (size_t at = 0; at < text.len; at++)
        if (text.ptr[at] == (uint8_t)word[0] && tl_bank_begins(tl_bank_from(text, at), word))
            return at;
    return text.len;
}

struct tl_bytes tl_bank_next_line(struct tl_bytes *rest)
{
    const struct tl_bytes line = tl_bank_part(*rest, 0, tl_bank_find(*rest, "\n"));

    *rest = tl_bank_from(*rest, line.len + 1u);
    return tl_trimmed(line, "", "\r");
}

size_t tl_bank_digits(struct tl_bytes text)
{
    size_t count = 0;

    while (count < text.len && tl_is_digit(text.ptr[count]))
        count++;
    return count;
}

size_t tl_bank_characters(struct tl_bytes text)
{
    size_t count = 0;

    for (size_t i = 0; i < text.len; i++)
        count += (text.ptr[i] & 0xc0) != 0x80;
    return count;
}

int64_t tl_bank_number(struct tl_bytes text)
{
    int64_t number = 0;

    if (text.len == 0 || text.len > 18 || tl_bank_digits(text) != text.len)
        return -1;
    for (size_t i = 0; i < text.len; i++)
        number = number * 10 + (text.ptr[i] - '0');
    return number;
}

bool tl_bank_among(const char *value, const char *list)
{
    const size_t len = strlen(value);

    for (const char *at = list; len > 0 && (at = strstr(at, value)) != NULL; at++)
        if ((at == list || at[-1] == '|') && (at[len] == '|' || at[len] == '\0'))
            return strchr(value, '|') == NULL;
    return false;
}

/* ---- days ---- */

int32_t tl_bank_day(struct tl_bytes digits)
{
    const int64_t number = tl_bank_number(digits);
    int64_t year = number / 10000;

    if (number < 0 || (digits.len != 6 && digits.len != 8))
        return TL_DATE_NONE;
    if (digits.len == 6)
        year += year < 80 ? 2000 : 1900;
    return tl_date_of(year, number / 100 % 100, number % 100);
}
