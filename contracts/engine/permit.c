/* Whether an act would be lawful today, answered without writing anything. */
#include "balance/balance.h"
#include "engine.h"
#include "lifecycle/lifecycle.h"
#include "members/members.h"

#include "tl/authority.h"
#include "tl/check.h"
#include "tl/genesis_schema.h"
#include "tl/law.h"
#include "tl/tradeline.h"

static enum tl_status unheard(void *host, uint64_t index, struct tl_bytes leaf)
{
    (void)host;
    (void)index;
    (void)leaf;
    return TL_OK;
}

/* What is due by days that are over runs before any entry touches the case, so an
 * answer counts it too; here on an overlay of its own, which nobody keeps. */
static void overdue_tried(struct run *r, struct work *w)
{
    static const struct tl_leaf_sink sink = {.leaf = unheard};
    const struct tl_contract_watch *watch = r->k->watch;
    struct tl_arena arena;
    bool behind = false;

    tl_run_fail(r, tl_clock_load(&r->clock, r->state, r->k->genesis));
    for (uint32_t i = 0; i < tl_facets_debtors(&w->facets); i++)
        behind = behind || w->facets.debtor[i].d.ties.count != 0; /* a report may be new to it */
    behind = behind || (w->c.next_due != TL_DATE_NONE && w->c.next_due <= r->clock.closed_on);
    if (r->status != TL_OK || !behind)
        return;
    tl_arena_init(&arena, r->k->trial, sizeof r->k->trial);
    r->state = tl_overlay_new(&arena, r->state, NULL);
    if (r->state == NULL) {
        tl_run_fail(r, TL_ERR_NO_MEMORY);
        return;
    }
    r->sink = &sink;
    r->next_leaf = w->c.last_leaf + 1;
    r->k->watch = NULL;
    tl_timers_run(r, w);
    r->k->watch = watch;
}

/* Money may still come to a former holder, but it may not go and get any.  It may record a contact,
 * but make none. */
static bool table_allows(struct run *r, const struct work *w, uint16_t type)
{
    static const union tl_body body;
    const struct tl_entry entry = {.type = type == TL_ENTRY_PAYMENT ? TL_ENTRY_DEBIT_NOTICE : type};

    if (tl_authority_cell(type, TL_PARTY_FORMER) == TL_MAY_PAST)
        return tl_related(r, w, TL_OF_OWNER_OR_HOLDER);
    return tl_authority_fault(r, w, &entry, &body) == NULL;
}

/* As the entry is judged that records the act; before rules 16, money may come to anybody. */
static bool is_stranger(struct run *r, const struct work *w, const struct tl_act *act)
{
    static const uint16_t recorded_as[TL_ACTS] = {
        [TL_ACT_CONTACT] = TL_ENTRY_CONTACT_ATTEMPT,
        [TL_ACT_NOTICE] = TL_ENTRY_VALIDATION_NOTICE,
        [TL_ACT_FURNISH] = TL_ENTRY_FURNISHED,
        [TL_ACT_PLACE] = TL_ENTRY_PLACEMENT_OFFER,
        [TL_ACT_SUE] = TL_ENTRY_SUIT_FILED,
        [TL_ACT_SELL] = TL_ENTRY_DEBT_SALE,
        [TL_ACT_CHARGE] = TL_ENTRY_CHARGE,
        [TL_ACT_DEBIT] = TL_ENTRY_PAYMENT,
        [TL_ACT_REAGE] = TL_ENTRY_REAGE,
        [TL_ACT_ERASE] = TL_ENTRY_RECORD,
    };

    TL_CHECK(act->kind < TL_ACTS && tl_type_find(recorded_as[act->kind]) != NULL);
    if ((act->plan.marks & TL_MARK_RETURNS) != 0 &&
        (!act->planned || act->kind == TL_ACT_PLACE || act->kind == TL_ACT_SELL))
        return false; /* back to whose it is */
    if (act->kind == TL_ACT_PLACE && tl_related(r, w, TL_OF_AGENCY))
        return false; /* it asks before it accepts */
    if (tl_run_has(r, FIX_AUTHORITY))
        return !table_allows(r, w, recorded_as[act->kind]);
    if (tl_tradeline_admits(&w->c, r->author.member, recorded_as[act->kind]))
        return false;
    return !tl_related(r, w, tl_type_find(recorded_as[act->kind])->relation);
}

enum tl_status tl_contract_permit(struct tl_contract *contract, struct tl_overlay *state,
                                  const struct tl_permit_plan *asked, struct tl_act *act,
                                  struct tl_judgment *judgment)
{
    struct run r = {.k = contract, .state = state};
    struct work *w = &contract->work;
    bool found = false;

    *judgment = (struct tl_judgment){0};
    /* The block that ran last may be of another epoch, and after a start none has run. */
    tl_run_epoch_load(&r);
    tl_rules_start(&r);
    if (r.status != TL_OK)
        return r.status;
    if (asked->member >= contract->member_count)
        return TL_ERR_DENIED;
    if (asked->entry->guest != 0 && tl_host_of(asked->entry->guest) != asked->member)
        return TL_ERR_DENIED;
    r.author.member = asked->entry->guest != 0 ? asked->entry->guest : asked->member;
    r.author.roles = tl_party_roles(&r, r.author.member);
    r.bureaus = (r.author.roles & TL_ROLE_BUREAU) != 0 ? UINT32_C(1) << asked->member : 0;
    tl_work_load(&r, w, &asked->entry->case_id, &found);
    if (r.status == TL_OK && found)
        overdue_tried(&r, w);
    if (r.status == TL_OK && found) {
        tl_powers_follow(&r, w);
        *act = tl_act_of_entry(&r, w, asked->entry);
        tl_act_planned(&r, act, asked->plan);
        tl_act_judge(&r, w, act, judgment);
        judgment->stranger = tl_run_has(&r, FIX_CONTACT_LAW) && is_stranger(&r, w, act);
        judgment->allowed = judgment->allowed && !judgment->stranger;
    }
    return r.status != TL_OK ? r.status : found ? TL_OK : TL_ERR_NOT_FOUND;
}
