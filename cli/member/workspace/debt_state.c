/* Tells how a debt ended, and what its balance is made of. */
#include "debt_state.h"

#include "tl/listing.h"

/* A list dropped it by more than the recorded payments, and no later list has had it open. */
static bool was_dropped(const struct tl_case *c)
{
    struct tl_listing listing;

    tl_listing_read(&listing, c);
    for (uint32_t i = listing.rows; i-- > 0 && listing.row[i].open_minor <= 0;)
        if (listing.row[i].unexplained_minor < 0)
            return true;
    return false;
}

/* A list's write-off from before rules 16 is a charge-off and a decrease. */
enum tl_debt_end tl_debt_end_of(const struct tl_case *c)
{
    if (!tl_case_ended(c))
        return TL_DEBT_OPEN;
    if (c->stage != TL_STAGE_PAID)
        return c->stage == TL_STAGE_SETTLED ? TL_DEBT_SETTLED : TL_DEBT_CLOSED;
    if (c->written_off_minor > 0 && !c->rest_forgiven)
        return TL_DEBT_WRITTEN_OFF;
    if (c->unexplained_minor < 0 && c->charged_off)
        return TL_DEBT_CLOSED;
    if (c->unexplained_minor < 0 && (c->paid_minor == 0 || was_dropped(c)))
        return TL_DEBT_CLEARED;
    return c->paid_minor > 0 || c->principal_charged_minor == 0 ? TL_DEBT_PAID : TL_DEBT_CLOSED;
}

int64_t tl_undisputed(const struct tl_case *c, int64_t amount)
{
    struct tl_list disputes = c->disputes;
    struct tl_open_dispute dispute;

    while (amount > 0 && tl_list_next(&disputes, &tl_open_dispute_record, &dispute))
        amount -= dispute.disputed_minor > 0 ? dispute.disputed_minor : amount;
    return amount > 0 ? amount : 0;
}

int64_t tl_late_fees_of(const struct tl_case *c)
{
    return c->debt_class != TL_DEBT_CONSUMER && c->fees > 0 ? c->fee_minor : 0;
}
