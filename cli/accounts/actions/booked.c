/* Looks at the credit memos that a reduction may repeat. */
#include "booked.h"

#include "base/mem.h"

#include "tl/listing.h"

static bool is_memo(const struct tl_act_debt *debt)
{
    return debt->c.principal_charged_minor == 0 && debt->c.paid_minor == 0 &&
           debt->c.unapplied_minor == 0 && strncmp(debt->number, "payment-", 8) != 0;
}

struct tl_act_debt *tl_act_memo_find(const struct tl_action_session *a, const struct tl_case *c,
                                     int64_t amount, struct tl_action_session *all)
{
    all->owners = tl_party_set_of(c->owner);
    tl_act_load(all, "n.customer = ?", a->customer);
    tl_act_load_related(all, a->customer, &c->id);
    for (size_t i = 0; i < all->debts; i++) {
        struct tl_act_debt *memo = &all->debt[i];

        if (is_memo(memo) && memo->c.currency == c->currency && tl_case_net(&memo->c) == -amount &&
            memo->c.opened_on >= c->opened_on)
            return memo;
    }
    return NULL;
}

void tl_act_memo_text(char text[TL_ACT_DOUBTS], const struct tl_act_debt *memo)
{
    tl_shorten(text, TL_ACT_DOUBTS, "the customer has '%s', a credit memo of %s", memo->number,
               TL_MONEY(-tl_case_net(&memo->c), memo->c.currency, TL_MONEY_FULL));
}

bool tl_act_has_memo(struct tl_action_session *a, const struct tl_case *c, int64_t amount,
                     char text[TL_ACT_DOUBTS])
{
    struct tl_action_session all = {.ws = a->ws, .book = a->book, .why = a->why, .self = a->self};
    const struct tl_act_debt *memo;

    if (a->status != TL_OK || a->customer == NULL || amount <= 0)
        return false;
    memo = tl_act_memo_find(a, c, amount, &all);
    if (memo != NULL)
        tl_act_memo_text(text, memo);
    a->status = tl_act_free(&all);
    return memo != NULL;
}

/* The day of the list that took just this off without explanation; or none. */
static int32_t fallen_on(const struct tl_case *c, int64_t amount, int32_t since_on)
{
    struct tl_list rows = c->list_rows;
    struct tl_list_row row;

    while (c->unexplained_minor <= -amount && tl_list_next(&rows, &tl_list_row_record, &row))
        if (row.on >= since_on && row.unexplained_minor == -amount)
            return row.on;
    return TL_DATE_NONE;
}

bool tl_act_is_upheld_in_books(struct tl_action_session *a, size_t debt, int64_t amount,
                               int32_t since_on)
{
    const struct tl_case *c = &a->debt[debt].c;
    const int64_t listed = tl_listing_sums(c).listed_minor;
    const int32_t on = amount > 0 ? fallen_on(c, amount, since_on) : TL_DATE_NONE;
    char text[TL_ACT_DOUBTS];

    if (on != TL_DATE_NONE) {
        TL_SHORTEN(text, "the list of %s has already lowered '%s' by %s", TL_DATE(on),
                   a->debt[debt].number, TL_MONEY(amount, c->currency, TL_MONEY_FULL));
    } else if (!tl_act_has_memo(a, c, amount > 0 ? amount : listed, text)) {
        return false;
    }
    /* Where just the disputed part is left, the customer has most likely paid the other. */
    if (on != TL_DATE_NONE && listed == amount) {
        tl_act_doubt(a, "%s, and this takes off the rest", text);
        return false;
    }
    tl_act_doubt(a,
                 "%s, so the dispute takes nothing more off; if that was for something else, also "
                 "give a credit",
                 text);
    return true;
}
