/* Recognizes a reply that is nothing but a request to stop.  47 CFR 64.1200(a)(10) lists the first
 * seven words.  Any other reply goes to a person, so a doubtful word does not belong here. */
#include "letters.h"

#include "base/among.h"
#include "base/words.h"

#include "tl/intents.h"

#define LETTERS_MAX 64u

/* Without spaces, so that "opt out", "opt-out" and "S T O P" need no entries. */
static const char *const stops[] = {
    "stop",     "quit",      "end",         "revoke",        "optout",      "cancel",
    "stopall",  "optmeout",  "unsubscribe", "unsubscribeme", "unsub",       "remove",
    "removeme", "alto",      "parar",       "pare",          "baja",        "darmedebaja",
    "basta",    "dardebaja", "detener",     "cancelar",      "desuscribir", "arret"};
static const char *const courtesies[] = {"please", "pls", "plz", "thanks",  "thank", "you",
                                         "thx",    "now", "por", "gracias", "favor", "porfavor"};

/* The word, once or several times, with any letter held down: "stoppp stop". */
static bool is_repeated(const char *typed, const char *word)
{
    do {
        for (const char *at = word; *at != '\0'; at++) {
            if (*typed != *at)
                return false;
            typed += at[1] == *at ? 1u : strspn(typed, (char[]){*at, '\0'});
        }
    } while (*typed != '\0');
    return true;
}

/* One slip, in a word long enough that no other is near: "shop" and "pagar" are no slips. */
static bool is_mistyped(const char *typed, const char *word)
{
    const size_t len = strlen(word);
    size_t i = 0;

    while (word[i] != '\0' && typed[i] == word[i])
        i++;
    if (len < 6)
        return false;
    if (i + 1u < len && typed[i] == word[i + 1u] && typed[i + 1u] == word[i])
        return strcmp(typed + i + 2, word + i + 2) == 0;
    if (len < 10)
        return false;
    return (i < len && strcmp(typed + i, word + i + 1) == 0) ||
           (typed[i] != '\0' && strcmp(typed + i + 1, word + i) == 0) ||
           (typed[i] != '\0' && i < len && strcmp(typed + i + 1, word + i + 1) == 0);
}

bool tl_reply_is_stop(const char *text)
{
    static const char *const slips[] = {"stp", "stpo", "sotp", "tsop", "stip", "srop", "cansel"};
    char typed[LETTERS_MAX + 1u];
    struct tl_buf letters = tl_buf(typed, LETTERS_MAX);
    struct tl_bytes rest = text != NULL ? tl_bytes_str(text) : TL_BYTES_NONE;

    while (rest.len > 0 && !letters.full) {
        const size_t start = letters.len;

        tl_letters_take(&letters, &rest);
        if (TL_IS_AMONG(tl_bytes(typed + start, letters.len - start), courtesies))
            letters.len = start;
        if (rest.len > 0 && tl_word_letter(tl_word_next(&rest)) == TL_LETTER_MONEY)
            return false;
    }
    if (letters.full)
        return false;
    typed[letters.len] = '\0';
    for (size_t i = 0; i < TL_COUNT(stops); i++)
        if (is_repeated(typed, stops[i]) || is_mistyped(typed, stops[i]))
            return true;
    return TL_IS_AMONG(typed, slips);
}
