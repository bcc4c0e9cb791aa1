/* The placements that a case remembers.
 *
 * Money can still belong to a placement after the next one has begun: it is recorded late, it
 * reaches the first agency during its tail, or it comes back.  So the terms and sums of the last
 * few stay in the case. */
#include "placed.h"

#include "tl/check.h"

struct tl_placed tl_placed_last(const struct tl_case *c)
{
    const int32_t until_on = c->earns_until_on != 0 ? c->earns_until_on : c->custody_until_on;

    return (struct tl_placed){.number = c->placements,
                              .agency = c->earner,
                              .commission = c->commission,
                              .placed_on = c->placed_on,
                              .until_on =
                                  c->placement == TL_PLACEMENT_PLACED ? TL_DATE_NONE : until_on,
                              .leaf = c->placed_leaf,
                              .collected_minor = c->collected_minor,
                              .advanced_minor = c->advanced_minor,
                              .legal_commission_bp = c->legal_commission_bp,
                              .attorney_fee_bp = c->attorney_fee_bp,
                              .tier = c->placed_tier,
                              .month = c->placed_month,
                              .collects_until_on = c->collects_until_on,
                              .forwarded_on = c->forwarded_on};
}

uint32_t tl_placed_all(const struct tl_case *c, struct tl_placed out[TL_EARLIER_MAX + 1u])
{
    struct tl_list earlier = c->earlier;
    uint32_t count = 0;

    out[count++] = tl_placed_last(c);
    while (count <= TL_EARLIER_MAX && tl_list_next(&earlier, &tl_placed_record, &out[count]))
        count++;
    return count;
}

/* A payment from before rules 18 names no placement, and came under the last one before it. */
struct tl_placed tl_placed_of(const struct tl_case *c, const struct tl_paid *paid)
{
    struct tl_placed all[TL_EARLIER_MAX + 1u];
    const uint32_t count = tl_placed_all(c, all);

    for (uint32_t i = 0; i < count; i++) {
        if (paid->placement != 0 ? paid->placement == all[i].number : paid->leaf > all[i].leaf)
            return all[i];
    }
    return all[0];
}

static void earlier_set(struct work *w, const struct tl_placed *placed, uint32_t count)
{
    struct tl_buf room = tl_buf_by(w->rules, w->earlier, sizeof w->earlier);

    w->c.earlier = (struct tl_list){TL_BYTES_NONE, 0};
    for (uint32_t i = 0; i < count; i++)
        tl_list_add(&w->c.earlier, &room, &tl_placed_record, &placed[i]);
    TL_CHECK(!room.full);
}

void tl_placed_keep(struct work *w, const struct tl_placed *placed)
{
    struct tl_placed all[TL_EARLIER_MAX + 1u];
    uint32_t count;

    if (placed->number == w->c.placements) {
        w->c.commission = placed->commission;
        w->c.collected_minor = placed->collected_minor;
        w->c.advanced_minor = placed->advanced_minor;
        return;
    }
    count = tl_placed_all(&w->c, all);
    for (uint32_t i = 1; i < count; i++) {
        if (all[i].number == placed->number)
            all[i] = *placed;
    }
    earlier_set(w, all + 1, count - 1u);
}

void tl_placed_retire(const struct run *r, struct work *w)
{
    struct tl_placed all[TL_EARLIER_MAX + 1u];

    w->c.collects_until_on = sooner(w->c.collects_until_on, r->clock.closed_on + 1);
    if (tl_run_has(r, FIX_TIERS) && w->c.placements != 0)
        earlier_set(w, all, lesser_u32(tl_placed_all(&w->c, all), TL_EARLIER_MAX));
}
