/* Placement: who has custody of a case.
 *
 *   NONE --offer--> OFFERED --accept--> PLACED --recall, return--> NONE
 *                      \--reject, recall--> NONE
 *
 * The owner has custody except while PLACED; there is no state with two.  How it ends, with the
 * stage it leads back to, is in stages.c. */
#include "balance/balance.h"
#include "balance/placed.h"
#include "lifecycle.h"
#include "run/guest_terms.h"
#include "run/mandate_terms.h"

#include "tl/authority.h"
#include "tl/check.h"
#include "tl/hash.h"
#include "tl/tiers.h"

#include <string.h>

bool tl_placement_possible(const struct work *w)
{
    return w->c.placement == TL_PLACEMENT_NONE && !tl_case_ended(&w->c) &&
           tl_case_balance(&w->c) > 0 && !tl_policy_blocked(w->policy, &w->c, TL_CLASS_PLACE);
}

/* A guest deals only with its host. */
static bool may_deal(struct run *r, const struct tl_case *c, uint32_t agency, int32_t on)
{
    if (!tl_is_guest(agency))
        return !tl_is_guest(c->owner) || tl_host_of(c->owner) == agency;
    return tl_host_of(agency) == c->owner && tl_guest_takes_part(r, agency, on) &&
           (c->guest_holders.len < TL_CASE_GUESTS_MAX * sizeof agency ||
            tl_case_was_held_by(c, agency));
}

/* A member that is suspended has no roles. */
static bool is_agency(struct run *r, const struct work *w, uint32_t party, int32_t on)
{
    return party != w->c.owner &&
           (tl_party_roles(r, party) & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) != 0 &&
           may_deal(r, &w->c, party, on);
}

static bool has_declined(const struct tl_case *c, uint32_t agency)
{
    for (size_t at = 0; at + sizeof agency <= c->declined.len; at += sizeof agency) {
        if (tl_get_u32be(c->declined.ptr + at) == agency)
            return true;
    }
    return false;
}

/* Notes the answer of the agency that has the offer.  The oldest note gives way. */
static void declined_set(const struct run *r, struct work *w, bool declined)
{
    const struct tl_bytes old = w->c.declined;
    uint8_t list[sizeof w->declined];
    size_t len = declined ? sizeof w->c.agency : 0;

    if (!tl_run_has(r, FIX_TIERS))
        return;
    tl_put_u32be(list, w->c.agency);
    for (size_t at = 0; at + 4u <= old.len && len < sizeof list; at += 4u) {
        if (tl_get_u32be(old.ptr + at) != w->c.agency) {
            memcpy(list + len, old.ptr + at, 4u);
            len += 4u;
        }
    }
    memcpy(w->declined, list, len);
    w->c.declined = tl_bytes(w->declined, len);
}

/* The agencies that a rule may give the case to on a day: of all that can take it, those of the
 * best rank. */
struct candidates {
    const struct tl_tier *tier;
    int32_t on;
    uint32_t agency[TL_POLICY_AGENCIES_MAX + TL_GUEST_SHARES_MAX];
    uint32_t weight[TL_POLICY_AGENCIES_MAX + TL_GUEST_SHARES_MAX];
    uint32_t count;
    uint32_t rank;
    bool any_had_it; /* and was left out for that */
};

/* An agency that has declined the debt ranks behind the others, and one that has had it ranks
 * last, if the rule takes it at all. */
static void consider(struct run *r, const struct work *w, uint32_t agency, uint32_t weight,
                     struct candidates *all)
{
    const bool had_it = tl_run_has(r, FIX_TIERS) && all->tier->again != TL_AGAIN_ALWAYS &&
                        tl_case_was_held_by(&w->c, agency);
    const uint32_t rank = (had_it ? 2u : 0u) + has_declined(&w->c, agency);

    if (!is_agency(r, w, agency, all->on))
        return;
    if (had_it && all->tier->again == TL_AGAIN_NEVER) {
        all->any_had_it = true;
        return;
    }
    if (rank > all->rank || !tl_law_allows(r, w, TL_ACT_PLACE, agency, all->on))
        return;
    if (rank < all->rank)
        all->count = 0;
    all->rank = rank;
    all->agency[all->count] = agency;
    all->weight[all->count++] = weight;
}

/* Those that the rule names; or else those of the policy, then the owner's guests.  A client places
 * each debt itself, so that a recall lasts. */
static void candidates_of(struct run *r, const struct work *w, const struct tl_rule *rule,
                          struct candidates *all)
{
    struct guest_shares shares;
    uint32_t count;
    const struct tl_policy_agency *named = tl_rule_agencies(w->policy, rule, &count);
    uint32_t agency;

    if (tl_is_guest(w->c.owner))
        return;
    TL_CHECK(count <= TL_POLICY_AGENCIES_MAX);
    for (uint32_t i = 0; i < count; i++) {
        if (tl_member_find(r->k, tl_bytes_str(named[i].id), &agency))
            consider(r, w, agency, named[i].weight, all);
    }
    if (all->tier->agency_count != 0)
        return;
    tl_guest_shares_load(r, w->c.owner, &shares);
    for (uint32_t i = 0; i < shares.count; i++) {
        const uint32_t share = tl_guest_share_on(r, shares.guest[i], all->on);

        if (share != 0)
            consider(r, w, shares.guest[i], share, all);
    }
}

/* Multiplies each weight by the percentage that the agency's recovery has earned it.  A day that
 * is yet to come gets the figures of the open day, because its own may still change. */
static void weights_follow(struct run *r, const struct work *w, const struct tl_rule *rule,
                           struct candidates *all)
{
    const uint32_t month = tl_month_number(sooner(all->on, r->clock.closed_on + 1));
    struct tl_recovery_name name = {w->c.owner, w->c.currency, tl_tier_id(w->policy, rule),
                                    w->c.owner};
    struct tl_recovery recovery = {0};
    uint32_t average_bp;

    tl_run_fail(r, tl_recovery_read(&recovery, r->state, &name, month, all->tier->months));
    average_bp = tl_recovery_bp(&recovery);
    for (uint32_t i = 0; i < all->count; i++) {
        name.agency = all->agency[i];
        tl_run_fail(r, tl_recovery_read(&recovery, r->state, &name, month, all->tier->months));
        all->weight[i] *= tl_tier_percent(all->tier, &recovery, average_bp);
    }
}

/* A share of the cases for each agency, by weight; which case goes where is
 * settled by its random id, so nobody can pick. */
bool tl_placement_choose(struct run *r, const struct work *w, const struct tl_rule *rule,
                         int32_t on, uint32_t *agency)
{
    struct candidates all = {.tier = tl_rule_tier(w->policy, rule), .on = on, .rank = UINT32_MAX};
    struct tl_hasher hasher;
    struct tl_hash hash;
    uint64_t total = 0;
    uint64_t at;

    candidates_of(r, w, rule, &all);
    if (all.count > 1 && all.tier->months != 0)
        weights_follow(r, w, rule, &all);
    for (uint32_t i = 0; i < all.count; i++)
        total += all.weight[i];
    if (total == 0 && !r->refused && tl_run_has(r, FIX_STEP_DISTANCE)) {
        r->refused = true;
        r->refused_by = 0;
        r->refused_why = all.any_had_it ? TL_HELD_NO_NEW_AGENCY : TL_HELD_NO_AGENCY;
    }
    if (total == 0)
        return false;
    tl_hasher_domain(&hasher, "tallystick/assign/v1");
    tl_hasher_put(&hasher, tl_bytes(w->c.id.b, TL_ID_BYTES));
    tl_hasher_u64(&hasher, w->c.tier);
    tl_hasher_done(&hasher, &hash);
    at = tl_get_u64be(hash.b) % total;
    for (uint32_t i = 0; i < all.count; i++) {
        *agency = all.agency[i];
        if (at < all.weight[i])
            return true;
        at -= all.weight[i];
    }
    TL_UNREACHABLE(); /* `at` is below the sum */
}

static bool standing_load(struct run *r, uint32_t member, struct tl_standing *standing)
{
    struct tl_state_key key = tl_key_standing(member);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    *standing = (struct tl_standing){{TL_BYTES_NONE, 0}};
    if (status == TL_ERR_NOT_FOUND)
        return false;
    if (status == TL_OK && tl_record_decode(&tl_standing_record, standing, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_OK)
        tl_run_fail(r, status);
    return status == TL_OK;
}

/* The leaf by which the agency accepts whatever it is offered on that day. */
static bool standing_on(struct run *r, uint32_t member, int32_t date, uint64_t *leaf)
{
    struct tl_standing standing;
    struct tl_span span;
    bool stands = false;

    if (!standing_load(r, member, &standing))
        return false;
    while (tl_list_next(&standing.spans, &tl_span_record, &span)) {
        if (date >= span.from_on && date <= span.until_on) {
            *leaf = span.leaf;
            stands = true;
        }
    }
    return stands;
}

static void holder_add(struct work *w, uint32_t agency)
{
    const struct tl_bytes guests = w->c.guest_holders;

    w->c.holders = tl_case_holders(&w->c) | tl_member_bit(agency);
    if (!tl_is_guest(agency) || tl_case_was_held_by(&w->c, agency))
        return;
    TL_CHECK(guests.len + sizeof agency <= sizeof w->guest_holders);
    if (guests.len != 0)
        memmove(w->guest_holders, guests.ptr, guests.len);
    tl_put_u32be(w->guest_holders + guests.len, agency);
    w->c.guest_holders = tl_bytes(w->guest_holders, guests.len + sizeof agency);
}

static void placement_begin(struct run *r, struct work *w, const struct why *why)
{
    struct tl_body_placement body = tl_placement_body(w);

    TL_CHECK(w->c.placement == TL_PLACEMENT_OFFERED && w->c.agency != w->c.owner);
    tl_placed_retire(r, w);
    declined_set(r, w, false);
    w->c.placement = TL_PLACEMENT_PLACED;
    tl_work_changes_hands(w, w->c.agency);
    w->c.recall_notice_on = TL_DATE_NONE;
    tl_collector_changes(r, w);
    holder_add(w, w->c.agency);
    w->c.placements++;
    w->c.placed_on = why->date;
    w->c.placed_minor = tl_case_balance(&w->c);
    w->c.placed_leaf = tl_decide(r, w, TL_DECISION_PLACEMENT_ACCEPTED, why, &body);
    tl_vault_grant(r, w, w->c.agency, why);
    tl_commission_begin(r, w);
    tl_recovery_place(r, w);
    tl_documents_custody(r, w);
    if (w->c.stage == TL_STAGE_RESOLUTION)
        w->c.resume_stage = TL_STAGE_PLACED;
    else if (w->c.stage != TL_STAGE_LEGAL) /* a suit goes on with whoever has custody */
        tl_stage_set(r, w, TL_STAGE_PLACED, why);
    TL_INVARIANT(w->c.holder == w->c.agency && w->c.holder != w->c.owner);
}

/* `rule` is NULL for an offer that a member makes, which counts for no tier. */
static bool offer_make(struct run *r, struct work *w, const struct tl_rule *rule, uint32_t agency,
                       struct tl_bytes terms, struct why *why)
{
    struct tl_body_placement body;
    uint64_t leaf;

    TL_CHECK(w->c.placement == TL_PLACEMENT_NONE && tl_host_of(agency) < r->k->member_count);
    if (!is_agency(r, w, agency, why->date))
        return false;
    w->c.placement = TL_PLACEMENT_OFFERED;
    w->c.agency = agency;
    w->c.tier = (uint8_t)(w->c.tier + (w->c.tier < UINT8_MAX));
    w->c.offered_on = why->date;
    w->c.terms_offered = tl_commission_terms_of(r, w, rule, agency, terms);
    w->c.offered_tier = rule != NULL && tl_run_has(r, FIX_TIERS) ? tl_tier_id(w->policy, rule) : 0;
    body = tl_placement_body(w);
    tl_why_add(why, tl_decide(r, w, TL_DECISION_PLACEMENT_OFFERED, why, &body));
    if (standing_on(r, agency, why->date, &leaf)) {
        struct why accept = *why;

        accept.rule = "engine.standing";
        accept.citation = "the agency's standing acceptance";
        tl_why_add(&accept, leaf);
        placement_begin(r, w, &accept);
    }
    return true;
}

bool tl_placement_offer(struct run *r, struct work *w, uint32_t agency, struct tl_bytes terms,
                        struct why *why)
{
    return offer_make(r, w, NULL, agency, terms, why);
}

bool tl_placement_by_rule(struct run *r, struct work *w, const struct tl_rule *rule,
                          struct why *why)
{
    uint32_t agency;

    return tl_placement_possible(w) && tl_placement_choose(r, w, rule, why->date, &agency) &&
           offer_make(r, w, rule, agency, TL_BYTES_NONE, why);
}

void tl_placement_give_up(struct run *r, struct work *w, const struct why *why)
{
    if (w->c.placement == TL_PLACEMENT_OFFERED)
        declined_set(r, w, true);
    tl_placement_end(r, w, why);
}

void tl_placement_resume(struct run *r, struct work *w, const struct why *why)
{
    struct why reason = *why;
    struct tl_body_placement body;

    /* A hold stops a new placement, but this is the old one, and its agency keeps the hold. */
    if (!w->c.agent_stays || w->c.placement != TL_PLACEMENT_NONE || tl_case_ended(&w->c) ||
        tl_case_balance(&w->c) <= 0 || !tl_mandate_of_case(r, &w->c).refunds ||
        !is_agency(r, w, w->c.earner, why->date))
        return;
    w->c.agency = w->c.earner;
    w->c.placement = TL_PLACEMENT_PLACED;
    w->c.agent_stays = false;
    w->c.recalls -= w->c.recalls != 0;
    tl_work_changes_hands(w, w->c.agency);
    tl_powers_follow(r, w);
    reason.rule = TL_RESUME_RULE;
    reason.citation = "the payment that ended the placement came back";
    tl_why_add(&reason, w->c.placed_leaf);
    body = tl_placement_body(w);
    tl_decide(r, w, TL_DECISION_PLACEMENT_ACCEPTED, &reason, &body);
    tl_vault_grant(r, w, w->c.agency, &reason);
    tl_documents_custody(r, w);
    if (w->c.stage == TL_STAGE_RESOLUTION)
        w->c.resume_stage = TL_STAGE_PLACED;
    else if (w->c.stage != TL_STAGE_LEGAL)
        tl_stage_set(r, w, TL_STAGE_PLACED, &reason);
}

void tl_agent_follow(struct run *r, struct work *w)
{
    if (!tl_run_has(r, FIX_MANDATES) || w->c.placements == 0)
        return;
    if (w->c.stage != TL_STAGE_PAID && w->c.stage != TL_STAGE_SETTLED)
        w->c.agent_stays = false;
    tl_trust_release(r, w, w->c.unapplied_minor);
    if (w->c.placement != TL_PLACEMENT_PLACED) {
        const struct why why = tl_why_entry(r, w->c.floor_on, "engine.commission", "");

        tl_costs_invoice(r, w, &why);
    }
}

bool tl_recall_announce(struct run *r, struct work *w, const struct why *why)
{
    struct tl_body_placement body = tl_placement_body(w);

    if (w->c.placement != TL_PLACEMENT_PLACED || w->c.recall_notice_on != TL_DATE_NONE)
        return false;
    w->c.recall_notice_on = why->date;
    tl_decide(r, w, TL_DECISION_RECALL_ANNOUNCED, why, &body);
    return true;
}

/* ---- entries ----------------------------------------------------------- */

static void offer(struct run *r, struct work *w, const struct tl_entry *e,
                  const struct tl_body_offer *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.offer", "the owner's offer");
    uint32_t agency;

    if (!tl_run_party_find(r, b->agency, &agency))
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "no member of that name");
    else if (!tl_placement_possible(w))
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "placed or offered already, ended, nothing owed, or held");
    else if (!tl_placement_offer(r, w, agency, b->terms, &why))
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "that member is not an agency");
}

static void answer(struct run *r, struct work *w, const struct tl_entry *e)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.answer", "the agency's answer");
    enum tl_placement needed =
        e->type == TL_ENTRY_PLACEMENT_RETURN ? TL_PLACEMENT_PLACED : TL_PLACEMENT_OFFERED;

    if (w->c.placement != (uint8_t)needed)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "the case is not in this agency's hands");
    else if (e->type != TL_ENTRY_PLACEMENT_ACCEPT)
        tl_placement_give_up(r, w, &why);
    else if (tl_policy_blocked(w->policy, &w->c, TL_CLASS_PLACE))
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "a hold forbids placement");
    else
        placement_begin(r, w, &why);
}

void tl_apply_placement(struct run *r, struct work *w, const struct tl_entry *e,
                        const union tl_body *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.recall", "the owner's recall");

    if (e->type == TL_ENTRY_PLACEMENT_OFFER)
        offer(r, w, e, &b->offer);
    else if (e->type != TL_ENTRY_PLACEMENT_RECALL)
        answer(r, w, e);
    else if (w->c.agent_stays)
        w->c.agent_stays = false;
    else if (w->c.placement == TL_PLACEMENT_NONE)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "the case is not placed");
    else
        tl_placement_end(r, w, &why);
}

/* A standing acceptance binds from the open day: what timers of days that are over
 * still decide must not depend on when they get to run. */
void tl_apply_standing(struct run *r, const struct tl_entry *e, const struct tl_body_standing *b)
{
    struct tl_state_key key = tl_key_standing(r->author.member);
    struct tl_standing standing;
    struct tl_standing next = {{TL_BYTES_NONE, 0}};
    struct tl_buf buf = tl_buf_by(r->rules, r->k->decision, sizeof r->k->decision);
    struct tl_span span;
    int32_t from = r->clock.closed_on + 1;
    bool refused = b->accepts;
    bool open = false;

    (void)standing_load(r, r->author.member, &standing);
    while (tl_list_next(&standing.spans, &tl_span_record, &span)) {
        if (span.until_on == TL_DATE_MAX && !b->accepts)
            span.until_on = r->clock.closed_on;
        open = open || span.until_on == TL_DATE_MAX;
        tl_list_add(&next.spans, &buf, &tl_span_record, &span);
    }
    if (b->accepts && !open && next.spans.count < 32) {
        span = (struct tl_span){b->from_on > from ? b->from_on : from, TL_DATE_MAX, r->entry_leaf};
        tl_list_add(&next.spans, &buf, &tl_span_record, &span);
        refused = false;
    }
    TL_CHECK(!buf.full);
    tl_run_put(r, &key, &tl_standing_record, &next);
    tl_run_wake(r);
    if (refused)
        tl_finding(r, NULL, TL_DECISION_DENIED, e->type, "an acceptance stands already");
    TL_CHECK(next.spans.count <= 32);
}
