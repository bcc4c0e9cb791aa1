/* Finds the banks' words in a text, whatever its capitals, accents and punctuation. */
#include "reading.h"

#include "base/latin.h"
#include "base/words.h"

/* 0: it parts words. */
static char plain_of(uint32_t c)
{
    if (c >= 'A' && c <= 'Z')
        return (char)(c - 'A' + 'a');
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
        return (char)c;
    if (c <= 0xff)
        return tl_latin_letter(c);
    if (tl_word_letter(c) >= TL_LETTER_CAPITAL && tl_word_letter(c) <= TL_LETTER_CASELESS)
        return '_';
    return 0;
}

const char *tl_bank_fold(struct tl_draft *into, struct tl_bytes text)
{
    size_t len = 0;
    bool gap = false;

    into->len = 0;
    tl_draft_put(into, text.ptr, text.len); /* for the room: folding never lengthens */
    while (text.len > 0) {
        const uint32_t c = tl_word_next(&text);
        const char plain = plain_of(c);

        if (plain != 0 && gap && len > 0)
            into->text[len++] = ' ';
        if (plain != 0)
            into->text[len++] = plain;
        if (c < 0x300 || c > 0x36f) /* else an accent of the letter before */
            gap = plain == 0;
    }
    into->text[len] = '\0';
    into->len = len;
    return into->text;
}

size_t tl_bank_opens(const char *folded, const char *phrases)
{
    for (const char *at = phrases; at != NULL; at = strchr(at, '|')) {
        size_t len = 0;

        at += *at == '|';
        while (folded[len] != '\0' && folded[len] == at[len])
            len++;
        if ((at[len] == '|' || at[len] == '\0') && (folded[len] == ' ' || folded[len] == '\0'))
            return len;
    }
    return 0;
}

const char *tl_bank_says(const char *folded, const char *phrases)
{
    for (const char *at = folded; at != NULL; at = strchr(at, ' ')) {
        at += *at == ' ';
        if (*at > '9' && tl_bank_opens(at, phrases) > 0)
            return at;
    }
    return NULL;
}
