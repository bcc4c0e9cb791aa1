/* Compares texts within one edit, and streets by the Postal Service's abbreviations. */
#include "near.h"

#include "ascii.h"
#include "words.h"

#include "tl/basics.h"
#include "tl/file.h"

enum tl_edit tl_edit_between(struct tl_bytes a, struct tl_bytes b)
{
    while (a.len > 0 && b.len > 0 && a.ptr[a.len - 1u] == b.ptr[b.len - 1u]) {
        a.len--;
        b.len--;
    }
    while (a.len > 0 && b.len > 0 && a.ptr[0] == b.ptr[0]) {
        a = tl_bytes(a.ptr + 1, a.len - 1u);
        b = tl_bytes(b.ptr + 1, b.len - 1u);
    }
    if (a.len <= 1 && b.len <= 1)
        return a.len + b.len == 0 ? TL_EDIT_NONE : TL_EDIT_ONE;
    return a.len == 2 && b.len == 2 && a.ptr[0] == b.ptr[1] && a.ptr[1] == b.ptr[0] ? TL_EDIT_SWAP
                                                                                    : TL_EDITS;
}

#define WORD_MAX 64u

static const struct spelling {
    char word[12];
    char standard[6];
} spellings[] = {
#include "street_words.def"
};

/* Takes the next run of letters and digits off the line, without case and accents. */
static void take_word(char out[WORD_MAX], struct tl_bytes *line)
{
    size_t len = 0;

    while (line->len > 0 && len + 5u < WORD_MAX) {
        const uint8_t *from = line->ptr;
        const uint32_t c = tl_word_base(tl_word_lower(tl_word_next(line)));
        const enum tl_letter_kind kind = tl_word_letter(c);

        if (kind == TL_LETTER_MARK || c == '\'')
            continue;
        if (kind == TL_LETTER_OTHER || kind == TL_LETTER_BLANK || kind == TL_LETTER_MONEY)
            break;
        if (c < 0x80)
            out[len++] = (char)c;
        for (; c >= 0x80 && from < line->ptr; from++)
            out[len++] = (char)*from;
    }
    out[len] = '\0';
}

/* Words are joined, so that "P.O. Box" is "PO Box".  Numbers stay apart. */
void tl_street_key(struct tl_buf *out, struct tl_bytes line)
{
    char word[WORD_MAX];

    while (line.len > 0) {
        const struct spelling *known;
        const char *text;

        take_word(word, &line);
        known = TL_FIND(spellings, TL_COUNT(spellings), tl_chars_order, word);
        text = known != NULL ? known->standard : word;
        if (out->len > 0 && tl_is_digit(out->ptr[out->len - 1u]) && tl_is_digit((uint8_t)text[0]))
            tl_buf_byte(out, ' ');
        tl_buf_put(out, text, strlen(text));
    }
    tl_wipe(word, sizeof word);
}
