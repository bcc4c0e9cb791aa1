/* Holds the customers whose late fee the list has too, apart from its invoice. */
#include "plan.h"

#include "base/money_text.h"
#include "base/tell.h"
#include "gate/own_holds.h"
#include "workspace/fee_twin.h"

static const char owed_twice[] = "the books bill the customer for just the amount of this debt's "
                                 "late fee, so it may be owed twice";

static void follow(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_fee_twin twin = tl_fee_twin_of(r->book, &debt->id);
    const struct tl_stored_hold hold = {TL_CAUSE_POSITION_DOUBT, &debt->id, TL_DOUBT_FEE,
                                        twin.minor > 0 ? owed_twice : NULL, 0};

    if (tl_db_status(r->book->db, NULL) != TL_OK || !tl_own_hold_is_news(r->records, &hold))
        return;
    tl_own_hold_keep(r->records, &hold);
    if (twin.minor > 0)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "'%s' bills %s, which equals the late fee on '%s', so the customer is on hold; if "
                "it is that fee, waive ours",
                twin.number, TL_MONEY(twin.minor, debt->currency, TL_MONEY_FULL), debt->number);
}

static bool has_own_charges(const struct tl_list_debt *debt)
{
    return debt->exists && debt->customer[0] != '\0' && debt->difference.own_minor > 0;
}

enum tl_status tl_list_fee_doubts_keep(struct tl_reconcile *r, struct tl_why *why)
{
    size_t first = 0;
    enum tl_status status;

    while (first < r->debts && !has_own_charges(&r->debt[first]))
        first++;
    if (first == r->debts)
        return TL_OK;
    status = tl_workspace_book(r->ws, &r->book, why);
    for (size_t i = first; i < r->debts && status == TL_OK; i++)
        if (has_own_charges(&r->debt[i]))
            follow(r, &r->debt[i]);
    if (status == TL_OK)
        status = tl_databases_status(r->book, r->records->db, why);
    return status;
}
