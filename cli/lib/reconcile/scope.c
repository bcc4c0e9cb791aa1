/* Decides which debts a list speaks for. */
#include "plan.h"

/* An imported debt that no list has named may be a loan or a fine, which lists never show. */
bool tl_list_debt_in_scope(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    bool has_currency = debt->currency == r->terms.currency;

    if (debt->item != NULL)
        return true;
    if (!debt->exists || debt->source != NULL || debt->ambiguous)
        return false;
    if (r->list.item_count > 0)
        has_currency = has_currency || debt->currency == r->list.items[0].currency;
    return debt->listed || debt->closed != NULL || (debt->has_terms && has_currency);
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

bool tl_list_debt_is_gone(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                          const struct tl_case *c)
{
    return debt->item == NULL && tl_list_debt_in_scope(r, debt) && tl_listing_follows(c) &&
           !tl_list_debt_is_newer(r, debt, c) &&
           (debt->closed == NULL ||
            (debt->closed->reason != TL_SKIP_VOID && debt->closed->reason != TL_SKIP_WRITTEN_OFF));
}
