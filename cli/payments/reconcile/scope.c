/* Decides which debts a list speaks for. */
#include "plan.h"

/* The source's currency is only a default: a list that states others does not speak for it. */
void tl_list_currencies_find(struct tl_reconcile *r)
{
    if (r->list.item_count == 0)
        r->has_currency[r->terms.currency % TL_LIST_CURRENCIES] = true;
    for (size_t i = 0; i < r->list.item_count; i++)
        r->has_currency[r->list.items[i].currency % TL_LIST_CURRENCIES] = true;
}

/* An imported debt that no list has named may be a loan or a fine, which lists never show.  Nor
 * need they show a debt that was bought. */
bool tl_list_debt_in_scope(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const bool has_currency = r->has_currency[debt->currency % TL_LIST_CURRENCIES];

    if (debt->item != NULL)
        return true;
    if (debt->unreadable)
        return false;
    if (r->live != NULL && debt->closed != NULL)
        return debt->exists;
    if (!debt->exists || debt->source != NULL || debt->ambiguous)
        return false;
    return debt->listed || debt->closed != NULL ||
           (debt->has_terms && has_currency && !debt->bought);
}

/* A postdated invoice that an earlier list had is not new to this one.  A single invoice may have
 * come after the export of that day's list, whatever its own date. */
bool tl_list_debt_is_newer(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                           const struct tl_case *c)
{
    if (debt->item != NULL || debt->closed != NULL)
        return false;
    if (debt->single_on != TL_DATE_NONE)
        return r->as_of <= debt->single_on || r->as_of < c->opened_on;
    return c->opened_on > r->as_of && (!debt->listed || r->as_of < r->run.list_on);
}

static bool day_fits(int32_t day)
{
    return day == TL_DATE_NONE || (day >= TL_DATE_MIN && day <= TL_DATE_MAX);
}

bool tl_list_item_fits(const struct tl_open_item *item)
{
    return day_fits(item->issued_on) && day_fits(item->due_on) &&
           llabs(item->open_minor) <= TL_AMOUNT_MAX && llabs(item->original_minor) <= TL_AMOUNT_MAX;
}

bool tl_list_debt_is_blocked(const struct tl_list_debt *debt)
{
    return debt->difference.protection != NULL && !debt->released;
}

bool tl_list_debt_is_named(const struct tl_list_debt *debt)
{
    return debt->item != NULL && !debt->denied && debt->difference.kind != TL_CHANGE_UNRECORDED &&
           (!debt->difference.foreign || debt->released);
}
