/* Shows what the assistant makes of a business's reply. */
#include "private.h"

#include "tl/entry.h"

#define BIT(name) TL_INTENTS_OF(name)

static void set_intents(struct tl_json *row, const struct tl_business_reply *reply, uint32_t found)
{
    char words[2][TL_INTENTS_WORDS];
    char text[sizeof words];

    if (reply->plain)
        found &= ~(TL_INTENTS_PROTECTED | BIT(CONSEQUENCES) | BIT(PROMISE) | BIT(PLAN));
    if ((reply->topics & ~TL_ABOUT(THANKS)) != 0)
        found &= ~BIT(OTHER);
    found &= (reply->topics & TL_ABOUT(PROMISE)) != 0 ? ~BIT(PROMISE) : UINT32_MAX;
    found &= (reply->topics & TL_ABOUT(PLAN)) != 0 ? ~BIT(PLAN) : UINT32_MAX;
    (void)tl_intents_words(words[0], found);
    (void)tl_business_topics_words(words[1], reply->topics);
    TL_FORMAT(text, "%s%s%s", words[0], found != 0 && reply->topics != 0 ? ";" : "", words[1]);
    tl_json_set_str(row, "intents", text);
}

static int32_t day_of(const struct tl_business_reply *reply)
{
    int32_t first = TL_DATE_NONE;

    for (size_t i = 0; i < TL_MENTIONS_DEBTS_MAX; i++)
        if (reply->promised.has[i] && (first == TL_DATE_NONE || reply->promised_on[i] < first))
            first = reply->promised_on[i];
    if (first == TL_DATE_NONE)
        first = reply->paid_on;
    return first != TL_DATE_NONE ? first : reply->away_until_on;
}

static void set_values(struct tl_json *row, const struct tl_business_reply *reply,
                       struct tl_open_debts debts)
{
    const struct tl_invoice_set *set =
        tl_invoice_set_count(&reply->promised) > 0 ? &reply->promised : &reply->paid;
    int64_t cents = 0;
    char text[32];

    for (size_t i = 0; i < debts.count && reply->names_amount; i++)
        cents += set->has[i] ? debts.item[i].owed_cents : 0;
    TL_FORMAT(text, "%" PRId64 ".%02" PRId64, cents / 100, cents % 100);
    if (cents > 0)
        tl_json_set_str(row, "amount", text);
    else if (tl_json_get(row, "amount") != NULL)
        tl_json_set(row, "amount", tl_json_null());
    tl_date_text(text, day_of(reply));
    if (day_of(reply) != TL_DATE_NONE)
        tl_json_set_str(row, "date", text);
    else if (tl_json_get(row, "date") != NULL)
        tl_json_set(row, "date", tl_json_null());
}

bool tl_business_try(struct tl_json *row, const struct tl_business_request *request,
                     struct tl_invoice_set *invoices)
{
    const struct tl_intents *intents = request->intents;
    struct tl_business_reply reply;
    const struct tl_invoice_set *sets[] = {&reply.copies, &reply.lacking_po, &reply.paid,
                                           &reply.promised, &reply.due};
    static const struct tl_open_debt any = {.number = "", .asked = true};
    struct tl_business_request asked = *request;
    bool handled;

    if (asked.debts.count == 0)
        asked.debts = (struct tl_open_debts){&any, 1};
    tl_business_read(&reply, &asked);
    handled = reply.plain && !reply.paid_long_ago && (reply.topics & TL_ABOUT(PO)) == 0;
    set_intents(row, &reply, intents->found);
    tl_json_set_bool(row, "handed_over",
                     !handled && !reply.general &&
                         !(intents->understood && intents->found == BIT(STOP)));
    tl_json_set_filled(row, "email", reply.address);
    if (!reply.plain)
        return false;
    if (handled && (reply.address[0] != '\0' ||
                    tl_invoice_set_count(&reply.paid) + tl_invoice_set_count(&reply.promised) > 0))
        tl_json_set_str(row, "reply", "read_back");
    set_values(row, &reply, request->debts);
    for (size_t i = 0; i < TL_COUNT(sets); i++) {
        *invoices = *sets[i];
        if (tl_invoice_set_count(invoices) > 0)
            return true;
    }
    return false;
}
