/* The write-offs that a list states, and the losses that it still shows as open (ADR 100). */
#include "plan.h"

#include "base/money_text.h"
#include "base/tell.h"

#define NAMED_MAX 10u /* in warnings; one more counts the rest */

static bool is_wholly_written_off(const struct tl_list_debt *debt)
{
    return debt->item == NULL && debt->closed != NULL &&
           debt->closed->reason == TL_SKIP_WRITTEN_OFF;
}

/* Any earlier decrease may be the part that it means. */
static bool is_vague(const struct tl_list_debt *debt)
{
    return debt->item != NULL && debt->item->written_off_minor == TL_WRITTEN_OFF_SOME;
}

/* How much of a decrease the row calls a write-off.  A stated amount covers all lists so far. */
static int64_t stated_of(const struct tl_list_debt *debt, const struct tl_case *c, int64_t fall)
{
    const int64_t stated = debt->item != NULL     ? debt->item->written_off_minor
                           : debt->closed != NULL ? debt->closed->written_off_minor
                                                  : 0;

    if (stated > 0)
        return tl_lesser(fall, stated - c->lost_minor);
    return is_wholly_written_off(debt) || (stated == TL_WRITTEN_OFF_SOME && c->lost_minor == 0)
               ? fall
               : 0;
}

/* An earlier list had the same amount, and did not say why it fell. */
static struct tl_movement earlier_fall(const struct tl_case *c)
{
    struct tl_listing listing;
    const struct tl_list_row *last;

    tl_listing_read(&listing, c);
    if (listing.rows == 0)
        return (struct tl_movement){.on = TL_DATE_NONE};
    last = &listing.row[listing.rows - 1u];
    return (struct tl_movement){.on = last->on, .amount_minor = -last->unexplained_minor};
}

/* The list knows nothing of the ledger's own fees and interest, which go with the invoice. */
static int64_t own_charges(const struct tl_reconcile *r, const struct tl_case *c,
                           const struct tl_listing_plan *plan)
{
    const int64_t own =
        plan->after.own_minor +
        tl_case_pending(c, (int32_t)tl_lesser(r->run.list_on, r->book->closed_on + 1));

    return own > 0 ? own : 0;
}

void tl_list_write_off_find(const struct tl_reconcile *r, struct tl_list_debt *debt,
                            const struct tl_case *c, const struct tl_listing_plan *plan)
{
    struct tl_difference *d = &debt->difference;
    const bool sends = plan->what == TL_LISTING_SEND;
    const struct tl_movement fall =
        sends ? (struct tl_movement){.on = r->run.list_on, .amount_minor = -plan->change_minor}
              : earlier_fall(c);
    int64_t amount = stated_of(debt, c, fall.amount_minor);

    if (amount <= 0 || (!sends && (plan->what != TL_LISTING_SAME || is_vague(debt))))
        return;
    if (sends && is_wholly_written_off(debt))
        amount += own_charges(r, c, plan);
    d->kind = TL_CHANGE_WRITTEN_OFF;
    d->write_off_minor = amount;
    d->write_off_on = fall.on;
    d->only_write_off = !sends;
}

/* Only staff can tell whether a memo of another amount is the same reduction. */
static void warn_of_memo(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const int64_t unshown =
        debt->difference.unbooked_minor - tl_lesser(debt->difference.own_minor, 0);
    const struct tl_list_debt *memo = debt->estimate.memo;

    if (unshown > 0 && debt->item != NULL && memo != NULL &&
        debt->estimate.account.shift_minor == 0)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "%s was taken off '%s' here, and the list takes %s off on '%s'; if that is the "
                "same credit, it counts twice until your books apply it to '%s'",
                TL_MONEY(unshown, debt->currency, TL_MONEY_FULL), debt->number,
                TL_MONEY(-memo->item->open_minor, debt->currency, TL_MONEY_FULL),
                memo->item->number, debt->number);
}

void tl_list_losses_warn(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    size_t count = 0;

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];

        warn_of_memo(r, debt);
        if (debt->difference.unbooked_minor > 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "the list still has %s on '%s' that was forgiven or written off here; it is "
                    "not asked for again, so book it in the accounting system",
                    TL_MONEY(debt->difference.unbooked_minor, debt->currency, TL_MONEY_FULL),
                    debt->number);
    }
    if (count > NAMED_MAX)
        tl_warn(listener, NULL, "more invoices with such an amount to book: %zu",
                count - NAMED_MAX);
}
