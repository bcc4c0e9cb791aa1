/* Puts sentences, amounts and days into words that a synthetic voice reads well. */
#include "call.h"

#include "base/ascii.h"
#include "base/money_text.h"
#include "wording/phrases.h"

#define DOLLARS 840
#define ENDING  4u

static const char *const sentences[TL_SENTENCES][TL_LANGUAGES] = {
#define SAY(name, english, spanish) {english, spanish},
#include "sentences.def"
#undef SAY
};

const char *tl_phone_lend(struct tl_incoming_call *c, struct tl_json *take)
{
    tl_json_add(c->lent, take);
    return tl_json_chars(take);
}

const char *tl_phone_words(struct tl_incoming_call *c, enum tl_sentence sentence, const char *one,
                           const char *two)
{
    const bool spanish = c->out->next.spanish != (sentence == TL_SAY_OTHER_LANGUAGE);

    return tl_phone_lend(c, tl_phrase(sentences[sentence][spanish], one, two));
}

/* A Spanish voice may read $ as pesos, and a comma as a decimal mark. */
const char *tl_phone_amount(struct tl_incoming_call *c, int64_t minor, int64_t currency)
{
    static const char *const words[TL_LANGUAGES][3] = {{"dollar", "and", "cent"},
                                                       {"dólar", "con", "centavo"}};
    const bool spanish = c->out->next.spanish;
    char text[TL_MONEY_TEXT];
    int len;

    if (currency != DOLLARS)
        return tl_phone_lend(c, tl_json_str(tl_money_text(text, minor, currency, TL_MONEY_FULL)));
    len = snprintf(text, sizeof text, "%" PRId64 " %s%s", minor / 100, words[spanish][0],
                   minor / 100 == 1 ? ""
                   : spanish        ? "es"
                                    : "s");
    if (minor % 100 != 0)
        TL_FORMAT_INTO(text + len, sizeof text - (size_t)len, " %s %d %s%s", words[spanish][1],
                       (int)(minor % 100), words[spanish][2], minor % 100 == 1 ? "" : "s");
    return tl_phone_lend(c, tl_json_str(text));
}

const char *tl_phone_day(struct tl_incoming_call *c, int32_t day)
{
    char words[TL_DATE_WORDS] = "";

    (void)tl_date_words(words, TL_DATE(day), c->out->next.spanish ? TL_SPANISH : TL_ENGLISH, false);
    return tl_phone_lend(c, tl_json_str(words));
}

/* An account number can be a card's, so only its end is said, one character at a time. */
const char *tl_phone_account(struct tl_incoming_call *c, const struct tl_json *debt)
{
    const char *number = tl_json_get_str(debt, "number");
    const bool names_creditor =
        !tl_json_get_bool(debt, "own") && !tl_json_get_bool(debt, "unnamed");
    char ending[2u * ENDING + 1u] = "";
    size_t at = 2u * ENDING;

    for (size_t i = strlen(number); i-- > 0 && at > 0;) {
        const uint8_t lower = (uint8_t)number[i] | 0x20u;

        if (!tl_is_digit((uint8_t)number[i]) && (lower < 'a' || lower > 'z'))
            continue;
        ending[--at] = number[i];
        ending[--at] = ' ';
    }
    return tl_phone_words(c, names_creditor ? TL_SAY_ACCOUNT_WITH : TL_SAY_ACCOUNT,
                          ending + at + (ending[at] == ' '), tl_json_get_str(debt, "creditor"));
}

void tl_phone_say_text(struct tl_incoming_call *c, const char *text)
{
    if (text[0] != '\0')
        tl_json_add(c->out->said, tl_json_str(text));
}

void tl_phone_say(struct tl_incoming_call *c, enum tl_sentence sentence)
{
    tl_phone_say_text(c, tl_phone_words(c, sentence, NULL, NULL));
}

void tl_phone_prompt_text(struct tl_incoming_call *c, const char *text, bool spanish)
{
    tl_json_add(c->out->prompt, TL_OBJECT(TL_STR("text", text), TL_BOOL("spanish", spanish)));
}

void tl_phone_prompt(struct tl_incoming_call *c, enum tl_sentence sentence)
{
    tl_phone_prompt_text(c, tl_phone_words(c, sentence, NULL, NULL),
                         c->out->next.spanish != (sentence == TL_SAY_OTHER_LANGUAGE));
}
