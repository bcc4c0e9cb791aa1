/* What each tier places with each agency, and what is recovered of it (tl/tiers.h).
 *
 * These are sums, so the order of cases does not matter.  Nothing is ever booked before last
 * month, and no month that has begun reads that far, so figures in force never change. */
#include "placed.h"
#include "run/policy_of.h"

#include "tl/check.h"
#include "tl/tiers.h"

/* A month's sums stop here, so that a year of them still fits. */
#define SUM_MAX (INT64_MAX / TL_TIER_MONTHS_MAX / TL_TIER_MONTHS_MAX)

struct change {
    uint32_t month;
    uint32_t debts;
    int64_t placed_minor;
    uint32_t age;
    int64_t recovered_minor;
};

static int64_t sum_of(int64_t sum, int64_t more)
{
    return sum + more < -SUM_MAX ? -SUM_MAX : lesser(sum + more, SUM_MAX);
}

static void book(struct run *r, const struct tl_recovery_name *name, const struct change *change)
{
    const struct tl_state_key key = tl_key_recovery(name, change->month);
    uint8_t bytes[TL_TIER_MONTHS_MAX * 10u];
    struct tl_buf room = tl_buf_by(r->rules, bytes, sizeof bytes);
    struct tl_recovery_month was = {0};
    struct tl_recovery_month now;
    struct tl_bytes value;

    if (tl_run_get(r, key, &value) &&
        tl_record_decode(&tl_recovery_month_record, &was, value) != TL_OK) {
        tl_run_fail(r, TL_ERR_CORRUPT);
        return;
    }
    now =
        (struct tl_recovery_month){.debts = was.debts + change->debts,
                                   .placed_minor = sum_of(was.placed_minor, change->placed_minor)};
    for (uint32_t age = 0; age <= change->age || was.recovered.count != 0; age++) {
        struct tl_recovered part;

        if (!tl_list_next(&was.recovered, &tl_recovered_record, &part))
            part.amount_minor = 0;
        if (age == change->age)
            part.amount_minor = sum_of(part.amount_minor, change->recovered_minor);
        tl_list_add(&now.recovered, &room, &tl_recovered_record, &part);
    }
    TL_CHECK(!room.full);
    tl_run_put(r, &key, &tl_recovery_month_record, &now);
}

/* Books for the agency, and for all agencies together. */
static void book_both(struct run *r, const struct tl_case *c, uint64_t tier, uint32_t agency,
                      const struct change *change)
{
    if (r->rerun || change->age >= TL_TIER_MONTHS_MAX)
        return;
    book(r, &(struct tl_recovery_name){c->owner, c->currency, tier, agency}, change);
    book(r, &(struct tl_recovery_name){c->owner, c->currency, tier, c->owner}, change);
}

static uint32_t month_now(const struct run *r)
{
    return tl_month_number(r->clock.closed_on + 1);
}

/* That month, or last month if it lies further back. */
static uint32_t still_open(const struct run *r, uint32_t month)
{
    return month + 1u < month_now(r) ? month_now(r) - 1u : month;
}

void tl_recovery_place(struct run *r, struct work *w)
{
    struct tl_case *c = &w->c;

    c->placed_tier = c->offered_tier;
    c->placed_month = 0;
    if (c->placed_tier == 0)
        return;
    c->placed_month = still_open(r, lesser_u32(tl_month_number(c->placed_on), month_now(r)));
    book_both(r, c, c->placed_tier, c->agency,
              &(struct change){.month = c->placed_month,
                               .debts = 1,
                               .placed_minor = lesser(c->placed_minor, TL_AMOUNT_MAX)});
}

void tl_recovery_tie(const struct run *r, struct tl_paid *paid, const struct tl_placed *placed)
{
    if (placed->tier == 0)
        return;
    paid->tier = placed->tier;
    paid->tier_agency = placed->agency;
    paid->placed_month = placed->month;
    paid->counted_month = month_now(r);
}

/* A return goes into last month at the earliest, so it counts from next month on.  A payment thus
 * has a whole month in which to come back before it counts at all. */
void tl_recovery_count(struct run *r, const struct work *w, struct tl_paid *paid,
                       int64_t applied_minor)
{
    const uint32_t month = still_open(r, paid->counted_month);

    if (paid->tier == 0 || applied_minor == paid->counted_minor)
        return;
    book_both(r, &w->c, paid->tier, paid->tier_agency,
              &(struct change){.month = month,
                               .age = month - paid->placed_month,
                               .recovered_minor = applied_minor - paid->counted_minor});
    paid->counted_minor = applied_minor;
}
