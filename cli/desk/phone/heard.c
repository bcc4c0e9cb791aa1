/* Turns what a caller said into the key that means it, and gives staff the words that no key means.
 *
 * Nothing is agreed but by a plain yes or its key, after the terms were read out. */
#include "call.h"

#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/today.h"
#include "base/words.h"
#include "intents/ruling.h"

#define BIT(intent)   TL_INTENT_BIT(TL_INTENT_##intent)
#define OTHER_KEY     "*" /* it chooses nothing, so the menu follows */
#define ALL_KEY       "8"
#define SPOKEN_MAX    2000u
#define NOISE_LETTERS 12u

/* The whole text, without case and the transcriber's punctuation, is one of these. */
static bool is_one_of(const char *text, const char *const *words)
{
    size_t len = strlen(text);

    while (len > 0 && strchr(" .!?", text[len - 1u]) != NULL)
        len--;
    for (; *words != NULL; words++)
        if (tl_word_same(tl_bytes(text, len), tl_bytes_str(*words)))
            return true;
    return false;
}
#define IS(text, ...) is_one_of(text, (const char *const[]){__VA_ARGS__, NULL})

static const char *named_key(const char *text, enum tl_phone_step step)
{
    static const char *const digits[][4] = {
        {"0", "zero", "cero", NULL},  {"1", "one", "uno", NULL},     {"2", "two", "dos", NULL},
        {"3", "three", "tres", NULL}, {"4", "four", "cuatro", NULL}, {"5", "five", "cinco", NULL},
        {"6", "six", "seis", NULL},   {"7", "seven", "siete", NULL}, {"8", "eight", "ocho", NULL},
        {"9", "nine", "nueve", NULL}};

    /* "Nine" may be a day, and must not stop anything then. */
    for (size_t i = 0; i < TL_COUNT(digits) && step != TL_PHONE_DAY; i++)
        if (is_one_of(text, digits[i]))
            return digits[i][0];
    if (IS(text, "no", "back", "go back", "volver"))
        return OTHER_KEY;
    if (IS(text, "yes", "yeah", "yes please", "yes, please", "correct", "that's right", "continue",
           "sí", "si", "correcto", "continuar"))
        return step == TL_PHONE_MENU || step == TL_PHONE_DAY ? OTHER_KEY
               : step == TL_PHONE_DISPUTE                    ? ALL_KEY
                                                             : "1";
    if (step == TL_PHONE_MENU && IS(text, "promise", "make a promise", "promise to pay", "promesa"))
        return "3";
    return NULL;
}

static bool names_day(struct tl_incoming_call *c, const struct tl_recognizer *recognizer,
                      const char *text)
{
    char sentence[SPOKEN_MAX + 32u];
    struct tl_intents intents = tl_intents_read(recognizer, NULL, text);
    int32_t day;

    TL_FORMAT(sentence, "%s %s", c->out->next.spanish ? "Voy a pagar" : "I will pay", text);
    if (intents.found == BIT(OTHER))
        intents = tl_intents_read(recognizer, NULL, sentence);
    day = intents.found == BIT(PROMISE) && intents.amount_cents == 0
              ? tl_intents_date(&intents, tl_today())
              : TL_DATE_NONE;
    if (day != TL_DATE_NONE)
        TL_FORMAT(c->keys, "%.2s%.2s", TL_DATE(day) + 5, TL_DATE(day) + 8);
    return day != TL_DATE_NONE;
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
    const char *key = named_key(text, step);

    tl_card_numbers_mask(text);
    if (key != NULL) {
        TL_COPY(c->keys, key);
    } else {
        struct tl_recognizer *recognizer = tl_recognizer_new();

        if (step != TL_PHONE_DAY || !names_day(c, recognizer, text))
            hear_words(c, recognizer, text);
        tl_recognizer_free(recognizer);
    }
    tl_mem_free_wiped(text, len);
}
