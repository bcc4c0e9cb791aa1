/* What the intents are called. */
#include "tl/intents.h"

const struct tl_intent_name tl_intent_names[TL_INTENT_COUNT] = {
    [TL_INTENT_SELF_HARM] = {"self_harm", "safety concern"},
    [TL_INTENT_DEATH] = {"death", "death"},
    [TL_INTENT_BANKRUPTCY] = {"bankruptcy", "bankruptcy"},
    [TL_INTENT_ATTORNEY] = {"attorney", "has a lawyer"},
    [TL_INTENT_IDENTITY_THEFT] = {"identity_theft", "identity theft"},
    [TL_INTENT_MILITARY] = {"military", "military service"},
    [TL_INTENT_CEASE] = {"cease", "stop all contact"},
    [TL_INTENT_REFUSE] = {"refuse", "refuses to pay"},
    [TL_INTENT_DISPUTE] = {"dispute", "dispute"},
    [TL_INTENT_PROOF] = {"proof", "asks for proof"},
    [TL_INTENT_WRONG_PERSON] = {"wrong_person", "wrong person"},
    [TL_INTENT_STOP_AUTOPAY] = {"stop_autopay", "stop automatic payments"},
    [TL_INTENT_CONTACT_LIMIT] = {"contact_limit", "limits on contact"},
    [TL_INTENT_STOP] = {"stop", "opt-out"},
    [TL_INTENT_HARDSHIP] = {"hardship", "hardship"},
    [TL_INTENT_PRIVACY] = {"privacy", "privacy request"},
    [TL_INTENT_COMPLAINT] = {"complaint", "complaint"},
    [TL_INTENT_HUMAN] = {"human", "wants a person"},
    [TL_INTENT_CONSEQUENCES] = {"consequences", "legal or credit question"},
    [TL_INTENT_PAYMENT_SENT] = {"payment_sent", "says it is paid"},
    [TL_INTENT_SETTLE] = {"settle", "settlement"},
    [TL_INTENT_PLAN] = {"plan", "payment plan"},
    [TL_INTENT_PROMISE] = {"promise", "promise to pay"},
    [TL_INTENT_PAY] = {"pay", "wants to pay"},
    [TL_INTENT_BALANCE] = {"balance", "asks for the balance"},
    [TL_INTENT_WHO] = {"who", "asks who we are"},
    [TL_INTENT_UPDATE_CONTACT] = {"update_contact", "new address"},
    [TL_INTENT_LANGUAGE] = {"language", "wants Spanish"},
    [TL_INTENT_RESUME] = {"resume", "wants messages again"},
    [TL_INTENT_HELP] = {"help", "help"},
    [TL_INTENT_OTHER] = {"other", "other"},
};

const char *const tl_urgency_words[TL_URGENCY_COUNT] = {"now", "today", "next_day", "routine"};

const char *tl_intents_words(char room[TL_INTENTS_WORDS], uint32_t found)
{
    room[0] = '\0';
    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++)
        if ((found & TL_INTENT_BIT(intent)) != 0)
            TL_FORMAT_MORE(room, TL_INTENTS_WORDS, "%s%s", room[0] != '\0' ? ";" : "",
                           tl_intent_names[intent].word);
    return room;
}

uint32_t tl_intents_of_words(const char *words)
{
    uint32_t found = 0;

    while (*words != '\0') {
        const size_t len = strcspn(words, ";");

        for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++)
            if (tl_bytes_eq(tl_bytes(words, len), tl_bytes_str(tl_intent_names[intent].word)))
                found |= TL_INTENT_BIT(intent);
        words += len + (words[len] == ';');
    }
    return found;
}
