/* ascii.h -- digits and trimming, the same in every locale.  Pure. */
#ifndef TL_ASCII_H
#define TL_ASCII_H

#include "tl/bytes.h"

#include <string.h>

#define TL_WHITESPACE " \t\r\n\v\f"

static inline bool tl_is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

static inline bool tl_is_upper(uint8_t c)
{
    return c >= 'A' && c <= 'Z';
}

static inline bool tl_is_lower(uint8_t c)
{
    return c >= 'a' && c <= 'z';
}

static inline bool tl_is_alpha(uint8_t c)
{
    return tl_is_upper(c) || tl_is_lower(c);
}

static inline bool tl_is_alnum(uint8_t c)
{
    return tl_is_alpha(c) || tl_is_digit(c);
}

/* The byte is a letter of ASCII, or a part of a character beyond ASCII. */
static inline bool tl_is_letter(uint8_t c)
{
    return tl_is_alpha(c) || c >= 0x80;
}

/* The text has only blanks and visible characters of ASCII. */
static inline bool tl_is_printable(const char *text)
{
    while (*text >= ' ' && *text <= '~')
        text++;
    return *text == '\0';
}

static inline uint8_t tl_to_lower(uint8_t c)
{
    return tl_is_upper(c) ? (uint8_t)(c - 'A' + 'a') : c;
}

static inline bool tl_is_one_of(uint8_t c, const char *set)
{
    return c != 0 && strchr(set, c) != NULL;
}

/* The text without leading characters of `front` and trailing ones of `back`. */
static inline struct tl_bytes tl_trimmed(struct tl_bytes text, const char *front, const char *back)
{
    while (text.len > 0 && tl_is_one_of(text.ptr[0], front))
        text = tl_bytes(text.ptr + 1, text.len - 1u);
    while (text.len > 0 && tl_is_one_of(text.ptr[text.len - 1u], back))
        text.len--;
    return text;
}

/* Whether a list of words with spaces between them has that one. */
static inline bool tl_has_word(const char *list, const char *word)
{
    const size_t len = strlen(word);

    for (const char *at = strstr(list, word); at != NULL && len > 0; at = strstr(at + 1, word))
        if ((at == list || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0'))
            return true;
    return false;
}

#endif
