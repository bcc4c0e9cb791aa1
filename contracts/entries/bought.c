/* Opens a buyer's case from the case that was sold to it (ADR 184).
 *
 * Every such case records the debt's chain of title.  If its AGREEMENT states no principal, the
 * debt goes on exactly as it was sold: with each bucket, its due date, its installments, its
 * interest and its suit.  The buyer then copies no figure, so it cannot get one wrong. */
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/lifecycle.h"

#include "tl/check.h"

#include <string.h>

static struct why why_bought(const struct run *r, const struct tl_debt *debt)
{
    struct why why = tl_why_entry(r, r->clock.closed_on + 1, "engine.bought",
                                  "the debt passes to its buyer as it stood");

    tl_why_add(&why, debt->leaf);
    return why;
}

static void title_note(struct run *r, struct work *w, const struct tl_id *sold_case,
                       const struct why *why)
{
    struct tl_case sold;
    struct tl_body_title body;

    if (tl_case_load(&sold, r->state, sold_case) != TL_OK) {
        tl_run_fail(r, TL_ERR_CORRUPT); /* a case that was sold stays */
        return;
    }
    body = (struct tl_body_title){.seller = r->k->member[tl_host_of(sold.owner)].id,
                                  .buyer = r->k->member[sold.sale_to].id,
                                  .sold_on = sold.sold_on,
                                  .sold_minor = sold.sold_minor,
                                  .sold_case = *sold_case};
    (void)tl_decide(r, w, TL_DECISION_TITLE_PASSED, why, &body);
}

static void balance_take(struct run *r, struct work *w, const struct tl_debt *debt,
                         const struct why *why)
{
    int64_t owed[TL_BUCKETS] = {[TL_BUCKET_PRINCIPAL] = debt->balance_minor};
    struct tl_list buckets = debt->buckets;
    struct tl_body_fee part;

    while (tl_list_next(&buckets, &tl_body_fee_record, &part))
        owed[part.bucket] = part.amount_minor;
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        tl_charge_add(r, w, (enum tl_bucket)i, owed[i]);
    (void)tl_decide(r, w, TL_DECISION_BALANCE_BOUGHT, why,
                    &(struct tl_body_bought){owed[TL_BUCKET_PRINCIPAL], owed[TL_BUCKET_INTEREST],
                                             owed[TL_BUCKET_FEE], owed[TL_BUCKET_COST],
                                             owed[TL_BUCKET_TAX]});
    TL_INVARIANT(tl_case_balance(&w->c) == debt->balance_minor);
}

/* A judgment passes with the debt, and so does a suit that waits for one. */
static void suit_take(struct run *r, struct work *w, const struct tl_case *old,
                      const struct why *why)
{
    struct tl_facets from;

    if (old->legal != TL_LEGAL_FILED && old->legal != TL_LEGAL_JUDGED)
        return;
    tl_facets_read(&from, old->facets);
    w->facets.f.served = from.f.served;
    w->facets.f.answered = from.f.answered;
    w->c.legal = old->legal;
    w->c.legal_leaf = r->entry_leaf;
    w->c.filed_on = old->filed_on;
    w->c.judged_on = old->judged_on;
    w->c.judgment_rate_bp = old->judgment_rate_bp;
    w->c.judged_minor = old->judged_minor;
    w->c.agreed_bp = old->agreed_bp;
    if (old->legal == TL_LEGAL_FILED)
        tl_stage_set(r, w, TL_STAGE_LEGAL, why);
}

/* Interest runs on from the day on which the seller's stopped, at the rates that were agreed. */
static void interest_take(struct run *r, struct work *w, const struct tl_debt *debt,
                          const struct tl_case *old)
{
    struct tl_list segments = old->segments;
    struct tl_segment segment;

    if (debt->accrued_on == TL_DATE_NONE)
        return;
    while (tl_list_next(&segments, &tl_segment_record, &segment)) {
        if (w->c.segments.count == 0)
            tl_interest_begin(w, debt->accrued_on, segment.rate_bp, old->daycount);
        else if (segment.rate_bp != tl_segment_last(w).rate_bp)
            tl_rate_set(w, later(segment.from_on, debt->accrued_on), segment.rate_bp);
    }
    w->c.terms_leaf = r->entry_leaf;
    w->c.judged_left_minor = debt->judged_left_minor;
    w->on = debt->accrued_on;
    tl_interest_principal(w, debt->judged_left_minor);
    w->on = r->clock.closed_on + 1;
}

/* Without them, installments that are still to come would be due at once. */
static void schedule_take(struct run *r, struct work *w, const struct tl_debt *debt,
                          const struct tl_case *old)
{
    const struct tl_state_key from = tl_key_schedule(&old->id);
    const struct tl_state_key to = tl_key_schedule(&w->c.id);
    struct tl_bytes rows;
    enum tl_status status;

    if (old->instalments == 0)
        return;
    status = tl_overlay_get(r->state, tl_state_key_bytes(&from), &rows);
    if (status != TL_OK || rows.len > sizeof r->k->schedule) {
        tl_run_fail(r, status == TL_ERR_STORE ? status : TL_ERR_CORRUPT);
        return;
    }
    memcpy(r->k->schedule, rows.ptr, rows.len);
    tl_run_fail(
        r, tl_overlay_put(r->state, tl_state_key_bytes(&to), tl_bytes(r->k->schedule, rows.len)));
    w->c.instalments = old->instalments;
    w->c.instalments_due = old->instalments_due;
    w->c.instalment_on = old->instalment_on;
    w->c.advance_minor = old->advance_minor;
    w->c.unscheduled_minor = debt->unscheduled_minor;
    w->c.terms_leaf = r->entry_leaf;
    tl_schedule_follow(r, w);
}

void tl_debt_bought(struct run *r, struct work *w, int64_t principal_minor)
{
    uint8_t room[TL_DEBT_BYTES_MAX];
    struct tl_debt debt;
    struct tl_case old;
    struct why why;

    if (!tl_run_has(r, FIX_SALES) || !tl_debt_load(r, w, room, &debt))
        return;
    why = why_bought(r, &debt);
    for (size_t at = 0; at + TL_ID_BYTES <= debt.earlier.len; at += TL_ID_BYTES) {
        struct tl_id id;

        memcpy(id.b, debt.earlier.ptr + at, TL_ID_BYTES);
        title_note(r, w, &id, &why);
    }
    title_note(r, w, &debt.case_id, &why);
    if (principal_minor != 0 || !tl_work_read(r, w, &debt.case_id, &old))
        return;
    w->on = r->clock.closed_on + 1;
    w->c.due_on = debt.buckets.count != 0 ? debt.due_on : old.due_on;
    balance_take(r, w, &debt, &why);
    suit_take(r, w, &old, &why);
    interest_take(r, w, &debt, &old);
    schedule_take(r, w, &debt, &old);
    tl_past_charges_pass(w, why.date);
}
