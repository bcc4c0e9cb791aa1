/* Lets the owner undo a payment, a reversal or a discharge for which no review is kept: the
 * holder's routine payment, or an entry from before rules 16.  The case's timeline has what is
 * needed. */
#include "engine.h"
#include "entries/review.h"
#include "lifecycle/lifecycle.h"
#include "timeline.h"

#include "tl/check.h"

#include <string.h>

static bool discharges(const struct work *w, const struct tl_timeline_row *row, uint8_t debtor)
{
    struct told told;

    tl_timeline_read(row, &told);
    return tl_guard_asked(&told.e, &told.b) == TL_HOLD_DISCHARGED &&
           tl_entry_debtor(w, &told.e, &told.b) == debtor;
}

/* False: the discharge is older than the timeline. */
static bool claim_recover(struct run *r, const struct work *w, const struct timeline *t,
                          uint8_t debtor)
{
    struct tl_claim claim;
    uint32_t first = t->count;
    struct rerun before;

    if (tl_claim_load(r, w, TL_HOLD_DISCHARGED, debtor, &claim))
        return true;
    claim = (struct tl_claim){.first_leaf = TL_LEAF_NONE};
    for (uint32_t i = t->count; i-- > 0;) {
        if (!discharges(w, &t->row[i], debtor))
            continue;
        first = i;
        claim.first_leaf = t->row[i].leaf < claim.first_leaf ? t->row[i].leaf : claim.first_leaf;
        claim.entries++;
        claim.members = tl_party_set_add(claim.members, t->row[i].member);
    }
    if (!tl_rerun(r, w, t, first, &before) ||
        guards_have(tl_guards_of(before.w, debtor), TL_HOLD_DISCHARGED))
        return false;
    tl_claim_put(r, w, TL_HOLD_DISCHARGED, debtor, &claim);
    return true;
}

/* A rerun under today's rules notes what the discharge took off. */
static void voided_recover(struct run *r, struct work *w, const struct timeline *t)
{
    struct rerun all;

    if (w->c.stage != TL_STAGE_DISCHARGED || w->c.voided_by_fact ||
        !tl_rerun(r, w, t, t->count, &all) || !all.w->c.voided_by_fact ||
        !tl_cases_agree(r, w, all.w) || all.w->c.adjusted_minor != w->c.adjusted_minor)
        return;
    TL_CHECK(all.w->c.voided.raw.len <= sizeof w->voided);
    w->c.voided = all.w->c.voided;
    if (w->c.voided.count != 0)
        w->c.voided.raw.ptr = memcpy(w->voided, w->c.voided.raw.ptr, w->c.voided.raw.len);
    w->c.voided_by_fact = true;
    w->c.reopen_stage = all.w->c.reopen_stage;
}

static bool discharge_recover(struct run *r, struct work *w, const struct timeline *t, uint32_t at,
                              uint8_t debtor, struct tl_review *review)
{
    struct rerun before;

    if (!tl_rerun(r, w, t, at, &before))
        return false;
    *review = tl_review_of(before.w, debtor);
    review->lifted = review->chapter != 0 ? BIT(BANKRUPTCY_STAY) : 0u;
    if (!discharges(w, &t->row[at], debtor))
        return true;
    voided_recover(r, w, t);
    return claim_recover(r, w, t, debtor);
}

void tl_review_recover(struct run *r, struct work *w, const struct tl_body_overrule *b)
{
    const bool discharge = b->about == TL_ENTRY_BANKRUPTCY_DISCHARGED;
    struct tl_review review;
    struct timeline t;
    struct told told;
    uint32_t at;

    if ((!discharge && b->about != TL_ENTRY_PAYMENT && b->about != TL_ENTRY_PAYMENT_SHARE &&
         b->about != TL_ENTRY_PAYMENT_REVERSAL) ||
        tl_review_load(r, w, b->entry_leaf, &review, NULL) || !tl_timeline_load(r, &w->c.id, &t))
        return;
    at = tl_timeline_row_at(&t, b->entry_leaf);
    if (at == t.count || (!discharge && t.row[at].member == w->c.owner))
        return;
    tl_timeline_read(&t.row[at], &told);
    review = tl_review_of(w, 0);
    if (told.e.type != b->about ||
        (discharge &&
         !discharge_recover(r, w, &t, at, tl_entry_debtor(w, &told.e, &told.b), &review)))
        return;
    review.member = t.row[at].member;
    review.entry = t.row[at].entry;
    tl_review_put(r, w, b->entry_leaf, &review);
}
