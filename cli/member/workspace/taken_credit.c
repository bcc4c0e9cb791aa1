/* Reads from a case's lists what credit they have dropped without explanation. */
#include "taken_credit.h"

#include "same_payment.h"

#include "tl/listing.h"

struct tl_taken_credit tl_taken_credit_of(const struct tl_case *c)
{
    const struct tl_taken_credit none = {0, TL_DATE_NONE};
    const struct tl_list_row *last;
    struct tl_listing listing;
    int64_t before;

    if (c->list_rows.count == 0 || !tl_listing_follows(c) || tl_case_net(c) > 0)
        return none;
    tl_listing_read(&listing, c);
    last = &listing.row[listing.rows - 1u];
    before = listing.rows > 1 ? last[-1].open_minor : listing.base_minor;
    if (before >= 0 || last->unexplained_minor <= 0)
        return none;
    return (struct tl_taken_credit){
        last->unexplained_minor < -before ? last->unexplained_minor : -before, last->on};
}

int64_t tl_taken_credit_for(struct tl_taken_credit taken, int32_t refund_on)
{
    return taken.minor > 0 && tl_list_may_show(taken.on, refund_on, true) ? taken.minor : 0;
}
