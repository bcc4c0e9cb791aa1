/* Gives texts one form with utf8proc, and compares them without regard to case. */
#include "words.h"

#include "base/ascii.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#define NO_CHARACTER 0xfffdu

uint32_t tl_word_next(struct tl_bytes *rest)
{
    utf8proc_int32_t character = rest->len > 0 && rest->ptr[0] < 0x80 ? rest->ptr[0] : -1;
    utf8proc_ssize_t used =
        character >= 0 ? 1 : utf8proc_iterate(rest->ptr, (utf8proc_ssize_t)rest->len, &character);

    if (used <= 0 || character < 0) {
        used = 1;
        character = (utf8proc_int32_t)NO_CHARACTER;
    }
    *rest = tl_bytes(rest->ptr + used, rest->len - (size_t)used);
    return (uint32_t)character;
}

uint32_t tl_word_lower(uint32_t character)
{
    return (uint32_t)utf8proc_tolower((utf8proc_int32_t)character);
}

uint32_t tl_word_base(uint32_t character)
{
    utf8proc_int32_t parts[8];
    const utf8proc_ssize_t count =
        utf8proc_decompose_char((utf8proc_int32_t)character, parts, 8, UTF8PROC_DECOMPOSE, NULL);

    return count > 0 && count <= 8 ? (uint32_t)parts[0] : character;
}

enum tl_letter_kind tl_word_letter(uint32_t character)
{
    if (character >= 'a' && character <= 'z')
        return TL_LETTER_SMALL;
    if (character >= '0' && character <= '9')
        return TL_LETTER_DIGIT;
    if (character == '\t' || character == '\r' || character == '\n')
        return TL_LETTER_BLANK;
    switch ((int)utf8proc_category((utf8proc_int32_t)character)) {
    case UTF8PROC_CATEGORY_LU:
    case UTF8PROC_CATEGORY_LT:
        return TL_LETTER_CAPITAL;
    case UTF8PROC_CATEGORY_LL:
        return TL_LETTER_SMALL;
    case UTF8PROC_CATEGORY_LO:
    case UTF8PROC_CATEGORY_LM:
        return TL_LETTER_CASELESS;
    case UTF8PROC_CATEGORY_MN:
    case UTF8PROC_CATEGORY_MC:
    case UTF8PROC_CATEGORY_ME:
        return TL_LETTER_MARK;
    case UTF8PROC_CATEGORY_ND:
        return TL_LETTER_DIGIT;
    case UTF8PROC_CATEGORY_ZS:
        return TL_LETTER_BLANK;
    case UTF8PROC_CATEGORY_SC:
        return TL_LETTER_MONEY;
    default: /* the library's list, not ours */
        return TL_LETTER_OTHER;
    }
}

/* Marks that show nothing: byte order, zero width, direction. */
static bool is_unseen(uint32_t character)
{
    return character == 0xfeff || character == 0x2060 ||
           (character >= 0x200b && character <= 0x200f && character != 0x200c &&
            character != 0x200d);
}

static bool is_ascii(struct tl_bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.ptr[i] >= 0x80)
            return false;
    return true;
}

static bool is_blank(uint8_t c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

static struct tl_bytes without_blanks(struct tl_bytes text)
{
    while (text.len > 0 && is_blank(text.ptr[0]))
        text = tl_bytes(text.ptr + 1, text.len - 1);
    while (text.len > 0 && is_blank(text.ptr[text.len - 1]))
        text.len--;
    return text;
}

/* Every blank as a space, what nobody sees left out; gives the new length. */
static size_t plain_blanks(uint8_t *text, size_t len)
{
    struct tl_bytes rest = tl_bytes(text, len);
    size_t to = 0;

    while (rest.len > 0) {
        const uint8_t *at = rest.ptr;
        uint32_t character = tl_word_next(&rest);
        size_t used = (size_t)(rest.ptr - at);

        if (is_unseen(character))
            continue;
        if (character >= 0x80 && tl_word_letter(character) == TL_LETTER_BLANK)
            text[to++] = ' ';
        else
            for (size_t i = 0; i < used; i++)
                text[to++] = at[i];
    }
    return to;
}

/* The text in another form, from the heap of the library; NULL: it is no UTF-8. */
static uint8_t *form_new(struct tl_bytes text, int form, size_t *len)
{
    utf8proc_uint8_t *out = NULL;
    utf8proc_ssize_t got = utf8proc_map(text.ptr, (utf8proc_ssize_t)text.len, &out,
                                        (utf8proc_option_t)(UTF8PROC_STABLE | form));

    *len = got < 0 ? 0 : plain_blanks(out, (size_t)got);
    return got < 0 ? NULL : out;
}

/* A cell may have several lines; a record has one. */
static void put_line(struct tl_buf *out, struct tl_bytes text)
{
    size_t plain = 0;

    while (plain < text.len && text.ptr[plain] >= ' ')
        plain++;
    if (plain > out->cap - out->len) /* what fits is kept */
        plain = 0;
    tl_buf_put(out, text.ptr, plain);
    for (size_t i = plain; i < text.len; i++) {
        uint8_t c = text.ptr[i];
        bool ends = c == '\r' || c == '\n';

        while (ends && i + 1u < text.len && is_blank(text.ptr[i + 1u]))
            i++;
        if (ends && i > 0 && out->len > 0 && strchr(",;", out->ptr[out->len - 1u]) == NULL)
            tl_buf_byte(out, ',');
        tl_buf_byte(out, is_blank(c) ? ' ' : c);
    }
}

struct tl_bytes tl_word_clean(struct tl_buf *out, struct tl_bytes text)
{
    size_t start = out->len;
    size_t len = 0;
    uint8_t *form = is_ascii(text) ? NULL : form_new(text, UTF8PROC_COMPOSE, &len);

    text = without_blanks(form != NULL ? tl_bytes(form, len) : text);
    put_line(out, text);
    free(form);
    return tl_bytes(out->ptr + start, out->len - start);
}

static bool same_ascii(struct tl_bytes a, struct tl_bytes b)
{
    a = without_blanks(a);
    b = without_blanks(b);
    if (a.len != b.len)
        return false;
    for (size_t i = 0; i < a.len; i++)
        if (tl_to_lower(a.ptr[i]) != tl_to_lower(b.ptr[i]))
            return false;
    return true;
}

bool tl_word_same(struct tl_bytes a, struct tl_bytes b)
{
    const int folded = UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD;
    size_t a_len = 0;
    size_t b_len = 0;
    uint8_t *x;
    uint8_t *y;
    bool same;

    if (is_ascii(a) && is_ascii(b))
        return same_ascii(a, b);
    x = form_new(a, folded, &a_len);
    y = form_new(b, folded, &b_len);
    same = x != NULL && y != NULL
               ? tl_bytes_eq(without_blanks(tl_bytes(x, a_len)), without_blanks(tl_bytes(y, b_len)))
               : tl_bytes_eq(a, b);
    free(x);
    free(y);
    return same;
}

bool tl_text_same(const char *a, const char *b)
{
    return tl_word_same(tl_bytes_str(a), tl_bytes_str(b));
}

size_t tl_digit_count(struct tl_bytes word)
{
    size_t count = 0;

    for (size_t i = 0; i < word.len; i++)
        count += tl_is_digit(word.ptr[i]);
    return count;
}
