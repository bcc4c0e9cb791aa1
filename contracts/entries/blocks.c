/* Whose reports of identity theft or trafficking stand, so that a bureau ends only its own.
 *
 * A block that the owner or holder records passes on a bureau's notice.  It does not say whose, so
 * any bureau can end it, as it can a block from before rules 16.  From rules 18 the owner or holder
 * can pass on its end too, because that bureau may be outside the ledger. */
#include "entries.h"
#include "lifecycle/lifecycle.h"

#define THEFT (BIT(IDTHEFT_BLOCK) | BIT(FRAUD_INVESTIGATION))

static uint32_t author_bit(const struct run *r)
{
    return tl_host_bit(r->author.member);
}

/* The members whose report or block stands. */
static uint32_t theft_by(const struct work *w)
{
    const uint8_t bureau = w->facets.f.idtheft_bureau;

    if ((w->c.fact_holds & THEFT) == 0)
        return 0;
    if (w->c.idtheft_by != 0 || (w->c.fact_holds & BIT(FRAUD_INVESTIGATION)) == 0)
        return w->c.idtheft_by;
    return tl_host_bit(bureau < TL_MEMBERS_MAX ? bureau : w->c.owner); /* from older rules */
}

static uint32_t trafficking_by(const struct work *w)
{
    return (w->c.fact_holds & BIT(TRAFFICKING_BLOCK)) != 0 ? w->c.trafficking_by : 0;
}

bool tl_block_is_own(const struct run *r, const struct work *w, uint16_t type)
{
    const bool theft = type == TL_ENTRY_IDTHEFT_RESCIND;
    const uint32_t by = theft ? theft_by(w) : trafficking_by(w);
    const uint32_t block = theft ? BIT(IDTHEFT_BLOCK) : BIT(TRAFFICKING_BLOCK);

    return (by & author_bit(r)) != 0 || ((w->c.fact_holds & block) != 0 && (by & r->bureaus) == 0);
}

static bool is_bureau(const struct run *r)
{
    return (r->author.roles & TL_ROLE_BUREAU) != 0;
}

/* A suspended member has no roles, and its block must outlast that. */
static uint32_t blocking_members(const struct run *r)
{
    return r->bureaus | (tl_run_has(r, FIX_BUREAU_DISPUTES) ? r->k->epoch.suspended : 0);
}

bool tl_rescind_denied(struct run *r, struct work *w, const struct tl_entry *e)
{
    if (e->type != TL_ENTRY_IDTHEFT_RESCIND || is_bureau(r) || r->rerun || r->relaying ||
        !tl_run_has(r, FIX_BUREAU_DISPUTES))
        return false;
    if ((w->c.fact_holds & BIT(IDTHEFT_BLOCK)) == 0)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "no block for identity theft stands");
    else if ((theft_by(w) & blocking_members(r)) != 0)
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "a bureau on the ledger reported the theft, and only it can rescind its block");
    else
        return false;
    return true;
}

static uint32_t theft_rescind(const struct run *r, struct work *w)
{
    const bool only_own = r->third_party || (!is_bureau(r) && tl_run_has(r, FIX_BUREAU_DISPUTES));
    const uint32_t others = only_own ? theft_by(w) & ~author_bit(r) : 0;

    w->c.idtheft_by = others;
    if ((others & blocking_members(r)) != 0)
        return 0;
    return others != 0 && (w->c.fact_holds & BIT(FRAUD_INVESTIGATION)) != 0
               ? w->c.fact_holds & BIT(IDTHEFT_BLOCK)
               : THEFT;
}

uint32_t tl_blocks_change(const struct run *r, struct work *w, uint16_t type, uint32_t holds)
{
    if (!tl_run_has(r, FIX_AUTHORITY))
        return holds;
    switch (type) {
    case TL_ENTRY_IDTHEFT_REPORT:
        w->c.idtheft_by = theft_by(w) | author_bit(r);
        break;
    case TL_ENTRY_IDTHEFT_BLOCK:
        w->c.idtheft_by = theft_by(w) | (author_bit(r) & r->bureaus);
        break;
    case TL_ENTRY_IDTHEFT_RESCIND:
        return theft_rescind(r, w);
    case TL_ENTRY_TRAFFICKING_BLOCK:
        w->c.trafficking_by = trafficking_by(w) | author_bit(r);
        break;
    case TL_ENTRY_TRAFFICKING_ENDED:
        w->c.trafficking_by = r->third_party ? trafficking_by(w) & ~author_bit(r) : 0;
        return w->c.trafficking_by != 0 ? 0 : holds;
    }
    return holds;
}
