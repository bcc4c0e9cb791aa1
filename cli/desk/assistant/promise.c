/* Reads the day and amount of a promise, and says whether the ledger or the portal would take it.
 */
#include "private.h"

#include "base/mem.h"

#include "tl/offers.h"

int32_t tl_promised_on(const struct tl_reply_analysis *h)
{
    const int32_t day = tl_intents_date(&h->reply.intents, tl_received_on(h));

    return day != TL_DATE_NONE && day >= tl_received_on(h) ? day : TL_DATE_NONE;
}

/* The recognizer reads hundredths, and cannot tell which of two currencies is meant. */
int64_t tl_promised_cents(const struct tl_reply_analysis *h)
{
    TL_EACH_ITEM (item, h->meant)
        if (tl_json_get_int(item, "currency") != TL_DOLLARS)
            return 0;
    return h->reply.intents.amount_cents;
}

static bool takes_promise(const struct tl_arranged *debt, int32_t day)
{
    return debt->kind == TL_ARRANGED_NONE && debt->promise_until_on != TL_DATE_NONE &&
           (day == TL_DATE_NONE || (day >= debt->today && day <= debt->promise_until_on));
}

static int64_t owed_minor(const struct tl_json *debts)
{
    int64_t sum = 0;

    TL_EACH_ITEM (debt, debts)
        sum += tl_json_get_int(debt, "owed_minor");
    return sum;
}

/* The recognizer also takes a day alone for a promise. */
static bool speaks_of_paying(const struct tl_reply_analysis *h)
{
    return h->reply.intents.amount_cents != 0 ||
           tl_heard_cue(h, "pay|paid|pmt|send|mail|check|cheque|wir|ach |transfer|remit|money|"
                           "settle|clear|care of|have it|get it|promise|balance|pag|envi|mand|"
                           "deposit|abon|liquid|dinero");
}

bool tl_reply_asks_for_time(const struct tl_reply_analysis *h)
{
    return TL_HAS(&h->reply.intents, PROMISE) &&
           tl_heard_cue(h, "can i |can we |could i |could we |may i |may we |can you |could you |"
                           "can it |could it |would it |would you |would that |will you |is it |"
                           "is that |is this |does that |if that |if it |ok if |okay if |ok to |"
                           "okay to |mind if |what if |how about |what about |possible to |"
                           "if possible |wondering |more time |more day|more week|another week|"
                           "extension|give me |give us |need until |have until |wait |mas tiempo |"
                           "prorroga|podria|se puede |me pueden |me puede |es posible |esperar|"
                           "denme |deme ");
}

/* One who asks has promised nothing yet, and only a person can say yes.  Under a plan or
 * settlement, the debtor would think that the day is accepted. */
bool tl_promise_is_taken(const struct tl_reply_analysis *h)
{
    const int32_t day = tl_promised_on(h);
    struct tl_arranged *debt = tl_mem_new(1, sizeof *debt);
    /* A day on a line of its own may be from a signature, or from the heading of a quote. */
    bool takes = tl_json_count(h->meant) > 0 && !tl_heard_words(h, "?") &&
                 !tl_reply_asks_for_time(h) &&
                 (h->page || speaks_of_paying(h) || strchr(h->own, '\n') == NULL);

    for (size_t i = 0; takes && i < tl_json_count(h->meant); i++) {
        const struct tl_id id = tl_heard_case(tl_json_at(h->meant, i));

        takes = tl_arranged_of(h->ws, &id, debt, &(struct tl_why){0}) == TL_OK &&
                takes_promise(debt, day);
    }
    tl_mem_free(debt);
    return takes && (tl_promised_cents(h) == 0 || tl_promised_cents(h) <= owed_minor(h->meant));
}

static bool has_any(const struct tl_reply_analysis *h, const char *const *words)
{
    while (*words != NULL && !tl_heard_words(h, *words))
        words++;
    return *words != NULL;
}

/* A promise of more than the writer meant would later count as broken. */
static bool has_clear_amount(const struct tl_reply_analysis *h)
{
    static const char *const parts[] = {
        "$",      "%",    "dollar", "buck",    "hundred",   "half",    "part",    "some",
        "little", "bit",  "rest",   "can",     "a payment", "portion", "install", "mitad",
        "algo",   "poco", "abon",   "un pago", "pueda",     "lares",   NULL};
    const int64_t cents = tl_promised_cents(h);

    /* Of a loan, that may be what was missed, the next installment or all. */
    TL_EACH_ITEM (debt, h->meant)
        if (tl_json_get(debt, "past_due_minor") != NULL &&
            (cents == 0 || tl_json_count(h->meant) > 1))
            return false;
    if (h->reply.intents.amount_cents == 0)
        return !has_any(h, parts);
    return cents > 0 && (tl_json_count(h->meant) == 1 || cents == owed_minor(h->meant));
}

bool tl_promise_is_plain(const struct tl_reply_analysis *h)
{
    static const char *const hedges[] = {"try",     "hope",   "hoping", "maybe",  "might",
                                         "probabl", "should", "intent", "espero", "quiz",
                                         "tal vez", "trat",   NULL};

    /* A conversation about one debt records a promise only after a yes. */
    return !h->page && h->talk.debt[0] == '\0' && h->talk.state.stage == TL_TALK_IDLE &&
           (h->reply.intents.found & ~TL_INTENTS_OF(PAY)) == TL_INTENTS_OF(PROMISE) &&
           tl_promised_on(h) != TL_DATE_NONE && speaks_of_paying(h) && !has_any(h, hedges) &&
           has_clear_amount(h) && tl_promise_is_taken(h);
}
