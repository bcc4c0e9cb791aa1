/* Turns what a caller said into the key that means it, and gives staff the words that no key means.
 *
 * Nothing is agreed but by a plain yes or its key, after the terms were read out. */
#include "call.h"

#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/today.h"
#include "base/words.h"
#include "intents/ruling.h"
#include "intents/talk.h"

#include "tl/basics.h"

#define BIT(intent)   TL_INTENT_BIT(TL_INTENT_##intent)
#define OTHER_KEY     "*" /* it chooses nothing, so the menu follows */
#define ALL_KEY       "8"
#define SPOKEN_MAX    2000u
#define NOISE_LETTERS 12u
#define DAY_DIGITS    4u

#define MARKS " ,.!?"

/* Counts the text's words that are in `list`, which has a space around each.  *all counts all. */
static size_t words_among(const char *text, const char *list, size_t *all)
{
    size_t found = 0;

    *all = 0;
    for (text += strspn(text, MARKS); *text != '\0'; text += strspn(text, MARKS)) {
        const struct tl_bytes word = tl_bytes(text, strcspn(text, MARKS));
        bool known = false;

        for (const char *at = list + 1; *at != '\0'; at += strcspn(at, " ") + 1u)
            known = known || tl_word_same(word, tl_bytes(at, strcspn(at, " ")));
        found += known;
        ++*all;
        text += word.len;
    }
    return found;
}

/* It has one of `words`, and otherwise only `padding`. */
static bool says(const char *text, const char *words, const char *padding)
{
    size_t all;
    const size_t found = words_among(text, words, &all);

    return found > 0 && found + words_among(text, padding, &all) == all;
}

/* The digit that the first word names; or -1. */
static int digit_of(const char *text)
{
    static const char *const digits[] = {
        " 0 zero oh cero ", " 1 one uno ",  " 2 two dos ",     " 3 three tres ", " 4 four cuatro ",
        " 5 five cinco ",   " 6 six seis ", " 7 seven siete ", " 8 eight ocho ", " 9 nine nueve "};
    char word[16];
    size_t all;

    TL_FORMAT(word, "%.*s", (int)tl_lesser((int64_t)strcspn(text, MARKS), 15), text);
    for (size_t i = 0; i < TL_COUNT(digits); i++)
        if (words_among(word, digits[i], &all) > 0)
            return (int)i;
    return -1;
}

/* Writes four or more spoken digits as figures, so that a card number is masked as a typed one. */
static void join_digits(char *text)
{
    for (char *at = text; *at != '\0'; at += strcspn(at, MARKS), at += strspn(at, MARKS)) {
        char figures[SPOKEN_MAX];
        const char *end = at;
        size_t count = 0;

        for (const char *word = at; digit_of(word) >= 0; word = end + strspn(end, MARKS)) {
            figures[count++] = (char)('0' + digit_of(word));
            end = word + strcspn(word, MARKS);
        }
        if (count < DAY_DIGITS)
            continue;
        (void)memmove(at + count, end, strlen(end) + 1u);
        (void)memcpy(at, figures, count);
    }
}

static const char *numbered_key(const char *text)
{
    static const char *const keys[] = {"0", "1", "2", "3", "4", "5", "6", "7", "8", "9"};
    const char *last = text + strlen(text);
    size_t all;

    while (last > text && strchr(MARKS, last[-1]) != NULL)
        last--;
    while (last > text && strchr(MARKS, last[-1]) == NULL)
        last--;
    return digit_of(last) >= 0 && !says(last, " oh ", " ") &&
                   words_among(text, " press number option número opción el ", &all) + 1u == all
               ? keys[digit_of(last)]
               : NULL;
}

static const char *named_key(const char *text, enum tl_phone_step step)
{
    static const char wishes[] =
        " i i'd want would like to make a pay please quiero hacer una de pago ";

    /* "Nine" may be a day, and must not stop anything then. */
    if (step != TL_PHONE_DAY && numbered_key(text) != NULL)
        return numbered_key(text);
    if (says(text, " no back volver ", " go "))
        return OTHER_KEY;
    if (step != TL_PHONE_PROMISE &&
        says(text, " bye goodbye bye-bye adiós adios all ",
             " no ok okay good thank thanks you that that's is gracias "))
        return step == TL_PHONE_DISPUTE && says(text, " all ", " ") ? ALL_KEY : TL_PHONE_GOODBYE;
    if (tl_talk_says_yes(text) || says(text, " continue continuar right yes ", " i will uh "))
        return step == TL_PHONE_MENU || step == TL_PHONE_DAY ? OTHER_KEY
               : step == TL_PHONE_DISPUTE                    ? ALL_KEY
                                                             : "1";
    if (step == TL_PHONE_MENU &&
        says(text, " repeat again repita repetir ", " say that it please can could you por favor "))
        return "1";
    return step == TL_PHONE_MENU && says(text, " promise promesa ", wishes) ? "3" : NULL;
}

static bool names_day(struct tl_incoming_call *c, const char *text)
{
    const bool keyed = strspn(text, "0123456789") == DAY_DIGITS &&
                       text[DAY_DIGITS + strspn(text + DAY_DIGITS, MARKS)] == '\0';
    const int32_t day = keyed ? TL_DATE_NONE : tl_talk_day(text, tl_today());

    if (keyed)
        TL_FORMAT(c->keys, "%.4s", text);
    else if (day != TL_DATE_NONE)
        TL_FORMAT(c->keys, "%.2s%.2s", TL_DATE(day) + 5, TL_DATE(day) + 8);
    return keyed || day != TL_DATE_NONE;
}

/* NULL: no key means it. */
static const char *meant_key(const struct tl_intents *intents, enum tl_phone_step step)
{
    const uint32_t said = intents->found & ~intents->guessed;
    const uint32_t served = BIT(BALANCE) | BIT(PAY) | BIT(PROMISE) | BIT(WHO) | BIT(HELP);

    if (intents->found == BIT(HUMAN))
        return "0";
    if (step == TL_PHONE_MENU && intents->found == BIT(DISPUTE) && said != 0)
        return "4";
    if (!intents->understood || intents->is_protected)
        return NULL;
    if (step == TL_PHONE_WELCOME && said == BIT(LANGUAGE))
        return "2";
    if ((said & ~served) != 0)
        return said == BIT(OTHER) ? OTHER_KEY : NULL;
    if (step != TL_PHONE_MENU)
        return step == TL_PHONE_WELCOME ? "1" : OTHER_KEY;
    return (said & BIT(PROMISE)) != 0   ? "3"
           : (said & BIT(PAY)) != 0     ? "2"
           : (said & BIT(BALANCE)) != 0 ? "1"
                                        : OTHER_KEY;
}

/* Says or keeps what the key alone would lose. */
static const char *refined(struct tl_incoming_call *c, const struct tl_intents *intents,
                           const char *text, const char *key)
{
    const bool for_day = c->turn->place.step == TL_PHONE_DAY && strcmp(key, OTHER_KEY) == 0;

    if (strcmp(key, "4") == 0)
        tl_phone_pass_on(c, "reason", text);
    if (strcmp(key, "3") == 0 && strchr(text, '*') != NULL) /* a card's expiry is no promise */
        return OTHER_KEY;
    if ((for_day || strcmp(key, "3") == 0) && intents->amount_cents != 0)
        tl_phone_say(c, TL_SAY_WHOLE_ONLY);
    return for_day ? TL_PHONE_UNCLEAR : key;
}

static void hear_words(struct tl_incoming_call *c, const struct tl_recognizer *recognizer,
                       const char *text)
{
    const struct tl_intents intents = tl_intents_read(recognizer, NULL, text);
    const uint32_t said = intents.found & ~intents.guessed;
    const char *key = meant_key(&intents, c->turn->place.step);

    if ((intents.found & BIT(SELF_HARM)) != 0)
        tl_phone_say(c, TL_SAY_CRISIS);
    if (key == NULL && intents.found == BIT(OTHER) && strlen(text) <= NOISE_LETTERS)
        key = OTHER_KEY;
    if (key == NULL && said == BIT(STOP) && intents.guessed == 0)
        key = "9";
    if (key != NULL)
        key = refined(c, &intents, text, key);
    if (key == NULL) {
        /* The menu might suggest payment to somebody who has just named a bankruptcy. */
        tl_phone_keep_words(c, text);
        key = (said & (BIT(STOP) | BIT(CEASE))) != 0 ? "9" : "0";
    }
    TL_COPY(c->keys, key);
}

void tl_phone_hear(struct tl_incoming_call *c)
{
    const enum tl_phone_step step = c->turn->place.step;
    const size_t len = strnlen(c->turn->speech, SPOKEN_MAX);
    char *text = tl_mem_copy(c->turn->speech, len);
    const char *key;

    join_digits(text);
    key = named_key(text, step);
    tl_card_numbers_mask(text);
    if (key != NULL) {
        TL_COPY(c->keys, key);
    } else if (step != TL_PHONE_DAY || !names_day(c, text)) {
        struct tl_recognizer *recognizer = tl_recognizer_new();

        hear_words(c, recognizer, text);
        tl_recognizer_free(recognizer);
    }
    tl_mem_free_wiped(text, len);
}
