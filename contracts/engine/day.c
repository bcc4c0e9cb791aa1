/* A day that is over, worked off in slices: the cases due by then, one after the other; and what a
 * month came to. */
#include "engine.h"
#include "sold_answers.h"

#include "balance/balance.h"

#include "tl/check.h"
#include "tl/days.h"

struct gather {
    struct tl_id *out;
    int32_t *on;
    uint32_t count;
    uint32_t room;
    uint32_t expected;
};

static bool gather_one(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct gather *gather = context;

    (void)value;
    gather->on[gather->count] = tl_key_due_case(&gather->out[gather->count], key);
    gather->count++;
    /* Asked after the case was taken, so room is at least one: tl_day_slice makes
     * sure.  The scan ends with the last place filled, not with a case too many. */
    return gather->count < gather->room;
}

static void load_due(struct run *r, struct gather *gather, uint32_t number, bool *found)
{
    while (gather->expected < gather->count && gather->expected < number + TL_OVERLAY_AHEAD)
        tl_state_expect(r->state, tl_key_case(&gather->out[gather->expected++]));
    tl_work_load(r, &r->k->work, &gather->out[number], found);
    if (tl_run_ok(r) && *found)
        tl_powers_follow(r, &r->k->work);
}

/* Not from the beginning of time: what has run has left gravestones there.  No
 * case comes to be due behind the place a slice has reached, because a case that
 * was touched has nothing due on days that are over. */
static struct tl_state_key slice_start(const struct run *r)
{
    const struct tl_id low = {{0}};

    if (r->clock.slice_on > r->clock.worked_on)
        return tl_key_due(r->clock.slice_on, &r->clock.slice_case);
    return tl_key_due(r->clock.worked_on + 1, &low);
}

void tl_day_over(struct run *r, int32_t day)
{
    TL_CHECK(day > r->clock.closed_on);
    r->clock.closed_on = day;
    r->clock.work_left = true;
    r->clock_dirty = true;
    if (!r->clock.woken)
        return;
    /* Whatever is held back is tried within HELD_DAYS_MAX days of its last try: so its case
     * stands in the timer index before that, among others due soon. */
    r->clock.woken = false;
    r->clock.wake_until_on = day + (int32_t)HELD_DAYS_MAX - 1;
    r->clock.wake_on = day + 1;
    r->clock.wake_case = (struct tl_id){{0}};
}

/* The place in the timer index after the case's: it stays in the index, unlike one that was due. */
static void wake_after(struct tl_clock *clock, int32_t on, const struct tl_id *id)
{
    uint32_t at = TL_ID_BYTES;

    clock->wake_on = on;
    clock->wake_case = *id;
    while (at > 0 && ++clock->wake_case.b[at - 1u] == 0)
        at--;
    clock->wake_on += at == 0;
}

static void wake_one(struct run *r, struct work *w)
{
    if (w->facets.f.held.count == 0)
        return;
    tl_held_wake(w, r->clock.closed_on);
    tl_timers_run(r, w);
    tl_case_keep(r, w);
}

static bool slice_full(const struct run *r)
{
    return r->next_leaf - r->envelope_leaf > SLICE_LEAVES_MAX || r->reviews > SLICE_REVIEWS_MAX ||
           r->touched_bytes > SLICE_BYTES_MAX;
}

/* After the cases that are due, those that wait for what has come. */
static void wake_slice(struct run *r)
{
    const struct tl_id low = {{0}};
    struct tl_state_key from = tl_key_due(r->clock.wake_on, &r->clock.wake_case);
    struct tl_state_key to = tl_key_due(r->clock.wake_until_on + 1, &low);
    struct gather gather = {r->k->due, r->k->due_on, 0, r->budget, 0};
    uint32_t done = 0;
    bool found;

    if (r->budget == 0 || r->status != TL_OK)
        return;
    if (r->clock.wake_on <= r->clock.wake_until_on)
        tl_run_fail(r, tl_overlay_scan(r->state, tl_state_key_bytes(&from), tl_state_key_bytes(&to),
                                       gather_one, &gather));
    for (; done < gather.count && r->status == TL_OK && !slice_full(r); done++) {
        load_due(r, &gather, done, &found);
        if (found)
            wake_one(r, &r->k->work);
        wake_after(&r->clock, r->k->due_on[done], &r->k->due[done]);
    }
    if (done < r->budget && done == gather.count)
        r->clock.wake_until_on = TL_DATE_NONE;
    r->budget -= done;
}

void tl_day_slice(struct run *r)
{
    const struct tl_id low = {{0}};
    struct tl_state_key from = slice_start(r);
    struct tl_state_key to = tl_key_due(r->clock.closed_on + 1, &low);
    struct gather gather = {r->k->due, r->k->due_on, 0, r->budget, 0};
    struct work *w = &r->k->work;
    uint32_t done = 0;
    bool found;

    if (!r->clock.work_left || r->budget == 0)
        return;
    tl_run_fail(r, tl_overlay_scan(r->state, tl_state_key_bytes(&from), tl_state_key_bytes(&to),
                                   gather_one, &gather));
    for (; done < gather.count && r->status == TL_OK; done++) {
        if (slice_full(r))
            break;
        load_due(r, &gather, done, &found);
        r->clock.slice_on = r->k->due_on[done];
        r->clock.slice_case = r->k->due[done];
        if (!found)
            continue;
        const struct answers_before answers = tl_sold_answers_begin(w);

        tl_timers_run(r, w);
        tl_case_keep(r, w);
        tl_sold_answers_follow(r, w, 0, answers);
    }
    TL_CHECK(done <= gather.count && gather.count <= r->budget);
    r->clock.work_left = done == r->budget || done < gather.count;
    r->budget -= done;
    if (!r->clock.work_left) {
        r->clock.worked_on = r->clock.closed_on;
        if (r->clock.wake_until_on != TL_DATE_NONE)
            wake_slice(r);
        r->clock.work_left = r->clock.wake_until_on != TL_DATE_NONE;
    }
    r->clock_dirty = true;
    if (r->status == TL_OK)
        tl_kpi_month(r);
    TL_INVARIANT(r->status != TL_OK || tl_run_ok(r));
}

/* A member alone may end today, and tomorrow once that has begun somewhere on earth.  Closing the
 * last closed day again only goes on with its work, even if it was closed early. */
static const char *close_fault(const struct run *r, int32_t day)
{
    const struct tl_epoch *epoch = &r->k->epoch;

    if (r->signer.rights == TL_RIGHT_EVIDENCE && !tl_nodes_close_days(epoch))
        return "the nodes do not close this ledger's days";
    if (r->signer.rights == TL_RIGHT_EVIDENCE &&
        day > tl_day_due_to_close(epoch, r->clock.closed_on, r->block->time_ms))
        return TL_DAY_NOT_OVER_SAYS;
    if (day > tl_day_before(r->block->time_ms) + 2)
        return "that day has not come yet";
    if (day < r->clock.closed_on)
        return "that day is over already";
    if (day > r->clock.closed_on && tl_days_must_be_over(epoch) &&
        day > tl_last_day_over(&epoch->genesis, r->block->time_ms))
        return TL_DAY_NOT_OVER_SAYS;
    return NULL;
}

void tl_apply_day_close(struct run *r, const struct tl_body_day *body)
{
    const char *fault = close_fault(r, body->date);

    if (fault != NULL) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_DAY_CLOSE, fault);
        return;
    }
    if (body->date > r->clock.closed_on) {
        tl_day_over(r, body->date);
        r->clock.leaf = r->entry_leaf;
    }
    /* Who closes the day pays for a whole slice of it, once an envelope. */
    if (!r->day_paid)
        r->budget = r->k->slice_steps;
    r->day_paid = true;
    tl_day_slice(r);
}

static uint32_t month_of(int32_t date)
{
    struct tl_civil civil = tl_date_to_civil(date);

    return (uint32_t)(civil.year * 100 + civil.month);
}

static uint32_t month_before(uint32_t month)
{
    return month % 100u == 1 ? month - 89u : month - 1u;
}

/* With the last day of a month all worked off; after days nobody closed one by one, of
 * the last month that is over. */
void tl_kpi_month(struct run *r)
{
    uint32_t present = month_of(r->clock.worked_on + 1);
    struct why why = {.date = r->clock.worked_on, .rule = "engine.kpi", .citation = ""};
    struct tl_body_kpi body;

    tl_counts_load(r);
    if (r->clock.work_left || r->kpi.month == month_before(present))
        return;
    tl_why_add(&why, r->clock.leaf);
    if (r->kpi.month != 0) {
        const struct tl_kpi *k = &r->kpi;

        body =
            (struct tl_body_kpi){month_before(present), k->promises_kept, k->promises_broken,
                                 k->plans_completed,    k->plans_broken,  k->settlements_completed,
                                 k->settlements_void,   k->placements,    k->recalls,
                                 k->charge_offs,        k->violations,    k->denials,
                                 r->clock.cases};
        tl_decide(r, NULL, TL_DECISION_KPI_SNAPSHOT, &why, &body);
    }
    r->kpi.month = month_before(present);
    r->kpi_dirty = true;
}
