/* Reads and writes the assistant's suggestions, and puts them into words for staff. */
#include "suggestions.h"

#include "reply_acts.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "intents/ruling.h"
#include "intents/talk.h"

uint32_t tl_noted_intents(const struct tl_json *notes, const char *key)
{
    return tl_intents_of_words(tl_json_get_str(notes, key));
}

void tl_note_intents(struct tl_json *notes, const char *key, uint32_t intents)
{
    char words[TL_INTENTS_WORDS];

    if (intents != 0 || tl_json_get(notes, key) != NULL)
        tl_json_set_str(notes, key, tl_intents_words(words, intents));
}

uint32_t tl_prepared_intent(const struct tl_json *act)
{
    return tl_json_has_str(act, "act", TL_DID_PROMISE) ? TL_INTENTS_OF(PROMISE)
                                                       : TL_INTENTS_OF(PAYMENT_SENT);
}

uint32_t tl_prepared_intents(const struct tl_json *notes)
{
    uint32_t intents =
        tl_json_is_null(tl_json_get(notes, TL_NOTE_CONTACT)) ? 0 : TL_INTENTS_OF(UPDATE_CONTACT);

    TL_EACH_ITEM (act, tl_json_get(notes, TL_NOTE_PREPARED))
        intents |= tl_prepared_intent(act);
    return intents;
}

uint32_t tl_suggested_intents(const struct tl_json *notes)
{
    const uint32_t disputing = TL_INTENTS_OF(DISPUTE) | TL_INTENTS_OF(PROOF);
    const uint32_t settled =
        tl_noted_intents(notes, TL_NOTE_ACCEPTED) | tl_noted_intents(notes, TL_NOTE_CONFIRMED);

    return (tl_noted_intents(notes, TL_NOTE_SUGGESTED) | tl_prepared_intents(notes)) & ~settled &
           ~((settled & disputing) != 0 ? disputing : 0);
}

enum tl_intent tl_intent_to_ask(const struct tl_json *notes)
{
    const uint32_t open = tl_noted_intents(notes, TL_NOTE_TO_ASK) & tl_suggested_intents(notes) &
                          ~tl_noted_intents(notes, TL_NOTE_DECLINED);
    unsigned intent = 0;

    while (intent < TL_INTENT_COUNT && (open & TL_INTENT_BIT(intent)) == 0)
        intent++;
    return (enum tl_intent)intent;
}

static const char *act_of(unsigned intent)
{
    static const char *const acts[TL_INTENT_COUNT] = {
        [TL_INTENT_SELF_HARM] = "Hold all debts as a safety concern",
        [TL_INTENT_DISPUTE] = "Open a written dispute",
        [TL_INTENT_PROOF] = "Record a written request for proof",
        [TL_INTENT_WRONG_PERSON] = "Stop messages to the address that you wrote to",
        [TL_INTENT_STOP_AUTOPAY] = "Stop automatic payments",
        [TL_INTENT_STOP] = "Record an opt-out of the address that you wrote to"};

    return acts[intent] != NULL ? acts[intent] : "Hold all debts";
}

static struct tl_json *contact_act_of(const struct tl_json *asked)
{
    TL_TEXT(text,
            tl_json_get_bool(asked, "replaces") ? "Make %.200s the main contact"
                                                : "Add %.200s to the contacts",
            tl_json_get_str(asked, "address"));

    return tl_json_str(text);
}

static struct tl_json *prepared_act_of(const struct tl_json *notes, unsigned intent)
{
    const char *lead = intent == TL_INTENT_PROMISE ? "Record a promise to pay "
                                                   : "Wait 7 days for the payment of ";
    struct tl_draft text = {0};
    struct tl_json *words;

    TL_EACH_ITEM (act, tl_json_get(notes, TL_NOTE_PREPARED))
        if (tl_prepared_intent(act) == TL_INTENT_BIT(intent))
            tl_draft_print(&text, "%s%s%s%s", text.len == 0 ? lead : ", and ",
                           tl_json_get_str(act, "number"),
                           intent == TL_INTENT_PROMISE ? " by " : "", tl_json_get_str(act, "day"));
    words = tl_json_str(text.text);
    tl_mem_free(text.text);
    return words;
}

uint32_t tl_proposal_intent(const struct tl_json *notes)
{
    const int64_t kind = tl_json_get_int(tl_json_get(notes, TL_NOTE_PROPOSAL), "kind");

    return kind == TL_TERMS_PLAN         ? TL_INTENTS_OF(PLAN)
           : kind == TL_TERMS_SETTLEMENT ? TL_INTENTS_OF(SETTLE)
           : kind == TL_TERMS_PROMISE    ? TL_INTENTS_OF(PROMISE)
                                         : 0;
}

/* Staff's plans have equal installments, which can be a little below the proposed one. */
static struct tl_json *proposal_of(const struct tl_json *notes)
{
    const struct tl_json *terms = tl_json_get(notes, TL_NOTE_PROPOSAL);
    const uint32_t intent = tl_proposal_intent(notes);
    const int64_t amount = tl_json_get_int(terms, "amount_minor");
    const int64_t step = tl_json_get_int(terms, "step");
    char money[TL_MONEY_TEXT];
    char text[TL_INTENTS_WORDS];
    char day[11];
    struct tl_json *one = TL_OBJECT(TL_STR("intent", tl_intents_words(text, intent)),
                                    TL_STR("about", "proposal"), TL_BOOL("declined", false));

    (void)tl_money_text(money, amount, 840, TL_MONEY_GROUPED);
    tl_date_text(day, (int32_t)tl_json_get_int(terms, "on"));
    if (intent == TL_INTENTS_OF(PLAN))
        TL_SHORTEN(text, "Accept %" PRId64 " payments of up to $%s %s from %s",
                   (tl_json_get_int(terms, "owed_minor") - 1) / amount + 1, money,
                   tl_plan_period_text((enum tl_step)step, (struct tl_plan_extras){0}), day);
    else
        TL_FORMAT(text, "Accept a %s of $%s by %s",
                  intent == TL_INTENTS_OF(SETTLE) ? "settlement" : "promise", money, day);
    tl_json_set_str(one, "act", text);
    return one;
}

struct tl_json *tl_suggestions(const struct tl_json *notes)
{
    const uint32_t suggested = tl_suggested_intents(notes);
    const uint32_t declined =
        tl_noted_intents(notes, TL_NOTE_DECLINED) |
        (tl_json_has_str(notes, TL_NOTE_READ_BACK, TL_READ_BACK_NO) ? tl_prepared_intents(notes)
                                                                    : 0);
    struct tl_json *list = tl_json_array();

    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++) {
        struct tl_json *one;

        if ((suggested & TL_INTENT_BIT(intent)) == 0)
            continue;
        one = TL_OBJECT(TL_STR("intent", tl_intent_names[intent].word),
                        TL_STR("about", tl_intent_names[intent].title),
                        TL_STR("act", act_of(intent)));
        if (intent == TL_INTENT_UPDATE_CONTACT)
            tl_json_set(one, "act", contact_act_of(tl_json_get(notes, TL_NOTE_CONTACT)));
        if (intent == TL_INTENT_PROMISE || intent == TL_INTENT_PAYMENT_SENT)
            tl_json_set(one, "act", prepared_act_of(notes, intent));
        tl_json_set_bool(one, "declined", (declined & TL_INTENT_BIT(intent)) != 0);
        if (intent == TL_INTENT_DISPUTE || intent == TL_INTENT_PROOF)
            tl_json_set(one, "invoices", tl_json_keep(tl_json_get(notes, TL_NOTE_INVOICES)));
        tl_json_add(list, one);
    }
    if (tl_proposal_intent(notes) != 0 && !tl_json_get_bool(notes, TL_NOTE_GRANTED))
        tl_json_add(list, proposal_of(notes));
    return list;
}
