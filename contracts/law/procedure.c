/* The contract's own requirements for demands, suits, credit reports and charges.
 *
 * The entry that records a suit, a report or a charge finds a breach of its procedure by itself.
 * The PR rules say beforehand what it would find, so that permission is denied. */
#include "judge.h"
#include "late_fixes.h"

#include "tl/listing.h"
#include "tl/tradeline.h"

/* Whether the balance may have fallen since that day in a way that the movements do not show. */
static bool fell_unseen(const struct tl_case *c, int32_t on)
{
    struct tl_list movements = c->movements;
    struct tl_movement oldest;

    if (c->resolved_on >= on || c->judged_on >= on || c->forgiven_on >= on ||
        tl_listing_sums(c).listed_on >= on || (!tl_listing_follows(c) && c->stage_on >= on))
        return true;
    return movements.count == TL_MOVEMENTS_MAX &&
           tl_list_next(&movements, &tl_movement_record, &oldest) && oldest.on >= on;
}

/* The most that was owed on the day of the act.  A letter is often recorded after the payment
 * that it brought about. */
static int64_t owed_at_most(const struct law_view *v)
{
    const struct tl_case *c = v->c;
    struct tl_list movements = c->movements;
    struct tl_movement movement;
    int64_t owed = law_owed(v);

    if (v->act->planned)
        return owed;
    if (fell_unseen(c, v->act->on))
        return tl_case_pending(c, v->act->on) + c->principal_charged_minor +
               c->interest_charged_minor + c->fee_charged_minor + c->cost_charged_minor +
               c->tax_charged_minor;
    while (tl_list_next(&movements, &tl_movement_record, &movement))
        owed -= movement.on >= v->act->on && movement.amount_minor < 0 ? movement.amount_minor : 0;
    return owed;
}

/* Nothing is owed on a sold case, so a contact to collect asks too much even without an amount.
 * The seller may still answer the debtor.  A recorded contact is no violation: a sale counts from
 * the open day, so a contact with a later date may still have come before it. */
static bool collects_sold_debt(const struct law_view *v)
{
    return (v->facets->fixes & TL_LAW_FIX_SOLD) != 0 && v->c->stage == TL_STAGE_SOLD &&
           v->act->kind == TL_ACT_CONTACT && law_collects(v) && !law_replies(v) &&
           !law_acknowledges(v) && !v->act->done;
}

bool tl_breaks_asks_too_much(const struct law_view *v)
{
    const int64_t asked = v->act->plan.amount_minor;

    if (collects_sold_debt(v))
        return true;
    return law_fixed(v, TL_LAW_FIX_VERDICT) && asked > law_owed(v) && asked > owed_at_most(v);
}

const char *tl_suit_fault(const struct tl_case *c, const struct tl_facet *f, int32_t on)
{
    if (c->legal != TL_LEGAL_RELEASED)
        return "a suit without a person's release";
    if (on < c->released_on)
        return "the suit was filed before it was released";
    if (f->legal_notice_until_on != TL_DATE_NONE && on <= f->legal_notice_until_on)
        return "the suit was filed before the legal notice's deadline was over";
    if (c->sue_until_on != TL_DATE_NONE && on > c->sue_until_on)
        return "the debt is time-barred (12 CFR 1006.26(b))";
    return NULL;
}

/* A letter that threatens a suit by a deadline is a LEGAL_NOTICE; a proof of claim is no suit. */
bool tl_breaks_not_released(const struct law_view *v)
{
    if (v->act->kind == TL_ACT_SUE)
        return !law_marked(v, TL_MARK_PROOF_CLAIM) && tl_suit_fault(v->c, v->f, v->act->on) != NULL;
    return v->act->plan.channel == TL_CHANNEL_LETTER && law_marked(v, TL_MARK_DEADLINE) &&
           v->c->legal != TL_LEGAL_RELEASED;
}

bool tl_breaks_not_eligible(const struct law_view *v)
{
    return v->c->reporting == TL_REPORTING_NONE || tl_tradeline_barred(v->c, v->act->member) ||
           (v->f->furnisher != UINT8_MAX && v->f->furnisher != v->act->member);
}

bool tl_breaks_not_chargeable(const struct law_view *v)
{
    const uint8_t bucket = v->act->plan.bucket;

    if (tl_case_ended(v->c) && v->c->stage != TL_STAGE_PAID)
        return true;
    return (bucket == TL_BUCKET_FEE || bucket == TL_BUCKET_INTEREST) &&
           (v->act->plan.clause.len == 0 || tl_breaks_interest_waived(v));
}
