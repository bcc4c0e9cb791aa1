/* Finds a payment that a list shows although it is dated after the list's day. */
#include "plan.h"

#include "workspace/same_payment.h"

/* Staff have entered it on the day that it is dated, so it may have come earlier. */
static bool has_day_of_entry(const struct tl_reconcile *r, const struct tl_case *c,
                             struct tl_movement paid)
{
    return tl_db_number(
               r->records->db,
               "SELECT 1 FROM sighting WHERE case_id = ? AND day = ? AND gross_minor = ? AND"
               " route = 'staff' AND kind = 'payment' AND linked = 0",
               TL_VALUES(TL_ID_TEXT(&c->id), paid.on, -paid.amount_minor), 0) != 0 &&
           tl_db_number(r->book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND type = 'PAYMENT' AND date = ? AND"
                        " substr(recorded, 1, 10) <= date",
                        TL_VALUES(TL_ID_TEXT(&c->id), TL_DATE(paid.on)), 0) != 0;
}

int32_t tl_list_days_to_payment(const struct tl_reconcile *r, const struct tl_case *c,
                                struct tl_body_listed row)
{
    const int32_t on = r->run.list_on;
    const int64_t change = tl_listing_plan(c, on, row).change_minor;
    const bool closed = row.open_minor == 0 && tl_case_net(c) <= 0;
    struct tl_listing listing;

    if (change >= 0)
        return 0;
    tl_listing_read(&listing, c);
    for (uint32_t i = 0; i < listing.movements; i++) {
        const struct tl_movement paid = listing.movement[i];
        int64_t rest;

        if (paid.on <= on || paid.loss != 0 || paid.amount_minor >= 0 ||
            !tl_list_may_show(on, paid.on, false))
            continue;
        rest = tl_listing_plan(c, paid.on, row).change_minor;
        /* The decrease may also be several installments, of which this is one. */
        if ((closed && rest >= 0) ||
            (rest > change && (rest == 0 || change % paid.amount_minor == 0) &&
             has_day_of_entry(r, c, paid)))
            return paid.on - on;
    }
    return 0;
}
