/* A timeline executed again, each entry on its own day, by the same code as the first time.
 *
 * A rerun writes no leaf and posts nothing (r->rerun), and what it stores is thrown away.  Whether
 * a member was allowed to do something was judged when it was entered, and is not judged again. */
#include "balance/balance.h"
#include "engine.h"
#include "lifecycle/lifecycle.h"
#include "timeline.h"

#include "tl/check.h"

/* Checked between two entries.  Counting work rather than memory makes every machine give up at
 * the same point; a decision stores less than RERUN_STEP_BYTES. */
#define DECISIONS_MAX    1024u
#define REVIEWS_MAX      (1u << 15)
#define RERUN_STEP_BYTES 4096u
static_assert((size_t)RERUN_STEP_BYTES * (DECISIONS_MAX + 2u * TL_POLICY_FIRES_MAX +
                                          2u * TL_DEAL_PARTS_MAX + TL_TIMELINE_ROWS_MAX) <=
                  RERUN_STATE_BYTES,
              "a rerun gives up before it runs out of memory");

static void put(struct run *side, struct tl_state_key key, struct tl_bytes value)
{
    tl_run_fail(side, tl_overlay_put(side->state, tl_state_key_bytes(&key), value));
}

static void reversal_forget(struct run *side, const struct told *told)
{
    struct tl_state_key key;
    struct tl_hash name;
    struct tl_paid paid;

    tl_payment_name(&name, told->b.reversal.payment);
    key = tl_key_payment(&told->e.case_id, &name);
    if (tl_paid_load(side, &key, &paid) != TL_OK)
        return;
    paid.reversed = false;
    tl_run_put(side, &key, &tl_paid_record, &paid);
}

/* The case's other records, as they were at the base. */
static void records_rewind(struct run *side, const struct tl_id *id, const struct timeline *t)
{
    struct tl_state_key key;
    struct told told;

    put(side, tl_key_schedule(id), t->base.schedule);
    put(side, tl_key_deal(id), t->base.deal_parts);
    for (uint32_t i = 0; i < t->count; i++) {
        tl_timeline_read(&t->row[i], &told);
        if (tl_told_payment(&told, &key))
            put(side, key, TL_BYTES_NONE);
        else if (told.e.type == TL_ENTRY_PAYMENT_REVERSAL)
            reversal_forget(side, &told);
    }
}

/* Leaves tell whether a payment came before an arrangement. */
static void leaves_order(const struct timeline *t, uint64_t leaf[TL_TIMELINE_ROWS_MAX])
{
    for (uint32_t i = t->count; i-- > 0;) {
        leaf[i] = t->row[i].leaf;
        if (i + 1 < t->count && leaf[i] >= leaf[i + 1])
            leaf[i] = leaf[i + 1] - (leaf[i + 1] != 0);
    }
}

static void day_reach(struct run *side, struct work *w, int32_t today)
{
    side->clock.closed_on = later(side->clock.closed_on, today - 1);
    tl_timers_run(side, w);
}

static bool is_offer(uint16_t type)
{
    return type == TL_ENTRY_SETTLEMENT_OFFER || type == TL_ENTRY_SETTLEMENT_OFFER_PARTS ||
           type == TL_ENTRY_PLAN_OFFER || type == TL_ENTRY_PLAN_OFFER_INTEREST ||
           type == TL_ENTRY_SETTLEMENT_CHOSEN || type == TL_ENTRY_PLAN_CHOSEN ||
           type == TL_ENTRY_PLAN_CHANGE || type == TL_ENTRY_PLAN_CUSTOM;
}

static bool is_agreed(uint16_t type)
{
    return tl_deal_entry(type) || type == TL_ENTRY_AGREEMENT_AMEND ||
           type == TL_ENTRY_RATE_CHANGE || type == TL_ENTRY_SCHEDULE;
}

/* An offer that was made stands: it passed its gate, and it replaces an arrangement that was
 * thought to be broken. */
static void offer_admit(struct run *side, struct work *w)
{
    const struct why why = tl_why_entry(side, side->clock.closed_on + 1, "engine.deal", "");

    side->author.member = w->c.owner;
    if (!tl_deal_runs(&w->c))
        return;
    w->c.deal = TL_DEAL_NONE;
    w->c.deal_next_on = w->c.deal_debit_on = TL_DATE_NONE;
    tl_stage_resume(side, w, &why);
}

static void row_run(struct rerun *out, const struct tl_timeline_row *row, bool at_hand, bool timed)
{
    struct run *side = &out->run;
    struct work *w = out->w;
    uint32_t denials = w->c.denials;
    struct told told;

    tl_timeline_read(row, &told);
    side->author.member = row->member;
    side->third_party = row->third_party;
    if (row->by_portal != ((side->author.rights & TL_RIGHT_PORTAL) != 0))
        side->author.rights ^= TL_RIGHT_PORTAL;
    if (is_offer(told.e.type))
        offer_admit(side, w);
    side->author.roles = tl_party_roles(side, side->author.member);
    if (tl_type_find(told.e.type)->relation == TL_OF_AGENCY && !tl_related(side, w, TL_OF_AGENCY))
        return;
    if (timed)
        tl_entry_rerun(side, w, &told.e, &told.b);
    else
        tl_entry_effect(side, w, &told.e, &told.b);
    if (w->c.denials != denials) {
        out->refused = out->refused || (is_agreed(told.e.type) && !tl_case_ended(&w->c));
        out->denied = out->denied || at_hand;
    }
    if (side->status == TL_OK)
        (void)tl_work_open(side, w, tl_work_pack(w));
}

static bool may_go_on(const struct run *side)
{
    return side->status == TL_OK && side->decisions <= DECISIONS_MAX &&
           side->reviews <= REVIEWS_MAX && !tl_effort_spent(side);
}

/* `timed`: the timers run after the last row, too. */
static bool rows_run(const struct run *r, const struct timeline *t, uint32_t count, bool timed,
                     struct rerun *out)
{
    struct run *side = &out->run;

    for (uint32_t i = 0; i < count; i++) {
        day_reach(side, out->w, t->row[i].on);
        if (!may_go_on(side))
            return false;
        side->entry_leaf = out->leaf[i];
        out->over[i] = -out->w->c.unapplied_minor;
        row_run(out, &t->row[i], t->row[i].leaf == r->entry_leaf, timed || i + 1 < count);
        out->over[i] += out->w->c.unapplied_minor;
    }
    if (timed && count == t->count && may_go_on(side))
        day_reach(side, out->w, r->clock.closed_on + 1);
    return may_go_on(side);
}

/* Each report about a person may rerun the case again.  An entry begins with no more than an
 * envelope's reviews used, so only one that has used as many itself goes without. */
static bool may_begin(const struct run *r)
{
    return !tl_run_has(r, FIX_WORK_BOUND) || r->reviews <= 2u * ENVELOPE_REVIEWS_MAX;
}

static bool rerun(struct run *r, const struct work *w, const struct timeline *t, uint32_t count,
                  bool timed, struct rerun *out)
{
    const struct tl_contract_watch *watch = r->k->watch;
    struct run *side = &out->run;
    bool done = false;

    TL_CHECK(!r->rerun && count <= t->count);
    *side = *r;
    out->w = &r->k->rerun.work;
    out->refused = out->denied = false;
    r->k->rerun.fees = 0;
    side->rerun = true;
    side->relaying = true;           /* what reached the case from other debts has its own rows */
    side->first_leaf = TL_LEAF_NONE; /* none of its leaves is in this block */
    side->entry_leaf = w->c.opened_leaf;
    side->decisions = side->reviews = 0;
    side->of_policy = side->of_calendar = (struct effort){0};
    side->clock.closed_on = t->base.on - 1;
    tl_arena_init(&r->k->rerun.arena, r->k->rerun.state, sizeof r->k->rerun.state);
    side->state = tl_overlay_new(&r->k->rerun.arena, r->state, NULL);
    TL_CHECK(side->state != NULL);
    records_rewind(side, &w->c.id, t);
    leaves_order(t, out->leaf);
    r->k->watch = NULL;
    if (side->status == TL_OK && may_begin(r) && tl_work_open(side, out->w, t->base.record))
        done = rows_run(r, t, count, timed, out);
    r->k->watch = watch;
    r->reviews += side->reviews + count;
    tl_run_fail(r, side->status);
    tl_law_here_for(r, w->c.jurisdiction);
    return done && r->status == TL_OK;
}

bool tl_rerun(struct run *r, const struct work *w, const struct timeline *t, uint32_t count,
              struct rerun *out)
{
    return rerun(r, w, t, count, true, out);
}

bool tl_rerun_untimed(struct run *r, const struct work *w, const struct timeline *t,
                      struct rerun *out)
{
    return t->count != 0 && t->row[t->count - 1].on > r->clock.closed_on &&
           rerun(r, w, t, t->count, false, out);
}
