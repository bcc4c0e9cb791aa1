/* Finds the banks' words in a text, whatever its capitals, accents and punctuation. */
#include "reading.h"

const char *tl_bank_fold(struct tl_draft *into, struct tl_bytes text)
{
    into->len = 0;
    tl_draft_put(into, text.ptr, text.len); /* for the room: folding never lengthens */
    into->len = tl_words_fold(into->text, text);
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
