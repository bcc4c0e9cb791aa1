/* What a write-off's entry is, and which losses the owner has yet to book (tl/loss.h). */
#include "tl/loss.h"

#include "money/lesser.h"
#include "shown.h"

struct tl_body_adjustment tl_write_off_body(int64_t amount_minor)
{
    return (struct tl_body_adjustment){.reason = TL_ADJUST_WAIVER,
                                       .bucket = TL_BUCKET_PRINCIPAL,
                                       .amount_minor = -amount_minor,
                                       .note = tl_bytes_str(TL_WRITE_OFF_NOTE)};
}

bool tl_is_write_off(const struct tl_body_adjustment *body)
{
    return body->reason == TL_ADJUST_WAIVER && body->bucket == TL_BUCKET_PRINCIPAL &&
           body->amount_minor < 0 && tl_bytes_eq(body->note, tl_bytes_str(TL_WRITE_OFF_NOTE));
}

/* A waiver of the ledger's own fee was never on a list, so the list must also be too high. */
struct tl_unbooked tl_loss_unbooked(const struct tl_case *c, int64_t listed_minor)
{
    struct tl_unbooked unbooked = {0, TL_DATE_NONE};
    struct tl_listing_sums sums;
    struct tl_listing listing;
    uint32_t shown;

    if (c->lost_minor == 0 || !tl_listing_follows(c))
        return unbooked;
    tl_listing_read(&listing, c);
    shown = tl_listing_shown(&listing);
    sums = tl_listing_sums(c);
    for (uint32_t i = listing.movements; i-- > 0;) {
        const struct tl_movement *m = &listing.movement[i];

        if ((shown >> i & 1u) != 0 || m->loss == TL_LOSS_NONE || m->amount_minor > 0)
            continue;
        unbooked.minor -= m->amount_minor;
        unbooked.on = m->on;
    }
    unbooked.minor -= sums.own_minor > 0 ? sums.own_minor : 0;
    unbooked.minor = lesser(unbooked.minor, lesser(listed_minor, c->lost_minor));
    return unbooked.minor > 0 ? unbooked : (struct tl_unbooked){0, TL_DATE_NONE};
}
