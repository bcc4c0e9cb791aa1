/* Folds letters. */
#include "letters.h"

#include "base/ascii.h"
#include "base/words.h"

static uint8_t folded(uint32_t character)
{
    const uint32_t small = (character < 0x80u ? character : tl_word_base(character)) | 0x20u;

    if (character < 0x80u && tl_is_digit((uint8_t)character))
        return (uint8_t)character;
    return small >= 'a' && small <= 'z' ? (uint8_t)small : '?';
}

void tl_letters_take(struct tl_buf *out, struct tl_bytes *rest)
{
    while (rest->len > 0) {
        struct tl_bytes after = *rest;
        const uint32_t character = tl_word_next(&after);
        const enum tl_letter_kind kind = tl_word_letter(character);

        if (kind == TL_LETTER_OTHER || kind == TL_LETTER_BLANK || kind == TL_LETTER_MONEY)
            return;
        if (kind != TL_LETTER_MARK)
            tl_buf_byte(out, folded(character));
        *rest = after;
    }
}
