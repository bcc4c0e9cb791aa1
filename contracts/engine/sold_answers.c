/* Takes a seller's answer to a bureau, and a bureau's block, to the case of the debt's present
 * owner. */
#include "sold_answers.h"

#include "engine.h"
#include "entries/entries.h"
#include "lifecycle/lifecycle.h"
#include "timeline.h"

#include <string.h>

/* A buyer that has not opened its case yet takes over what the last seller's has by then. */
static bool newest_case_load(struct run *r, struct work *w)
{
    uint8_t room[TL_DEBT_BYTES_MAX];
    struct tl_debt debt;
    bool found = false;

    if (!tl_debt_load(r, w, room, &debt))
        return false;
    const struct tl_id id = debt.opened ? debt.bought_case : debt.case_id;

    if (!tl_id_is_zero(&id) && memcmp(id.b, w->c.id.b, TL_ID_BYTES) != 0)
        tl_work_load(r, w, &id, &found);
    return found && r->status == TL_OK;
}

static void hold_begins(struct run *r, struct work *w, const char *says)
{
    const struct why why =
        tl_why_entry(r, r->clock.closed_on + 1, "engine.idtheft", "15 USC 1681m(f)");

    tl_holds_gather(w);
    tl_finding(r, w, TL_DECISION_ALERT, 0, says);
    if (w->c.placement != TL_PLACEMENT_NONE)
        tl_placement_end(r, w, &why);
}

static void fraud_follows(struct run *r, struct work *w, uint32_t found, int32_t found_on)
{
    if (w->c.fraud_by == 0)
        w->c.fraud_on = found_on;
    w->c.fraud_by |= found;
    hold_begins(r, w,
                "a former owner or its agency has found this debt to be fraud, so it is on hold");
}

static void block_follows(struct run *r, struct work *w)
{
    w->c.fact_holds |= tl_blocks_change(r, w, TL_ENTRY_IDTHEFT_BLOCK, BIT(IDTHEFT_BLOCK));
    w->c.idtheft_on = sooner(w->c.idtheft_on, r->clock.closed_on + 1);
    hold_begins(
        r, w, "a former owner's tradeline is blocked for identity theft, so this debt is on hold");
}

/* A block that a seller passed on does not say whose it is, and the buyer may have passed on
 * another.  So only a bureau's own block ends by itself. */
static void rescission_follows(struct run *r, struct work *w)
{
    if ((w->c.fact_holds & BIT(IDTHEFT_BLOCK)) == 0)
        return;
    if ((w->c.idtheft_by & r->bureaus & tl_member_bit(r->author.member)) != 0) {
        r->third_party = true;
        w->c.fact_holds &= ~tl_blocks_change(r, w, TL_ENTRY_IDTHEFT_RESCIND, BIT(IDTHEFT_BLOCK));
        r->third_party = false;
    }
    if ((w->c.fact_holds & (BIT(IDTHEFT_BLOCK) | BIT(FRAUD_INVESTIGATION))) == 0)
        w->c.idtheft_on = TL_DATE_NONE;
    tl_holds_gather(w);
    tl_finding(r, w, TL_DECISION_ALERT, 0, "a block of a former owner's tradeline is rescinded");
}

/* Each bureau's block for trafficking stands until that bureau ends it. */
static void trafficking_follows(struct run *r, struct work *w, uint16_t type)
{
    r->third_party = true;
    const uint32_t holds = tl_blocks_change(r, w, type, BIT(TRAFFICKING_BLOCK));

    r->third_party = false;
    if (type == TL_ENTRY_TRAFFICKING_BLOCK) {
        w->c.fact_holds |= holds;
        tl_finding(r, w, TL_DECISION_ALERT, 0,
                   "a former owner's tradeline is blocked for trafficking, so this debt is not "
                   "reported");
    } else if ((w->c.fact_holds & holds) != 0) {
        w->c.fact_holds &= ~holds;
        tl_finding(r, w, TL_DECISION_ALERT, 0,
                   "a block of a former owner's tradeline is rescinded");
    }
    tl_holds_gather(w);
}

struct answers_before tl_sold_answers_begin(const struct work *w)
{
    return (struct answers_before){w->c.barred, w->c.fraud_by, w->c.denials + w->c.duplicates};
}

void tl_sold_answers_follow(struct run *r, struct work *w, uint16_t type,
                            struct answers_before before)
{
    const bool deleted = (w->c.barred & ~before.barred) != 0;
    const bool of_theft = type == TL_ENTRY_IDTHEFT_BLOCK || type == TL_ENTRY_IDTHEFT_RESCIND;
    const bool of_block =
        (of_theft || type == TL_ENTRY_TRAFFICKING_BLOCK || type == TL_ENTRY_TRAFFICKING_ENDED) &&
        w->c.denials + w->c.duplicates == before.refusals && tl_run_has(r, FIX_BUREAU_DISPUTES);
    const uint32_t found = w->c.fraud_by & ~before.fraud_by;
    const uint32_t withdrawn = before.fraud_by & ~w->c.fraud_by;
    const int32_t found_on = w->c.fraud_on;

    if (r->status != TL_OK || w->c.sold_on == TL_DATE_NONE ||
        (!deleted && !of_block && (found | withdrawn) == 0) || !newest_case_load(r, w))
        return;
    tl_timers_run(r, w);
    w->on = r->clock.closed_on + 1;
    if (deleted)
        w->c.barred |= ~w->c.tradelines;
    if (of_block && !of_theft) {
        trafficking_follows(r, w, type);
    } else if (of_block && type == TL_ENTRY_IDTHEFT_BLOCK) {
        block_follows(r, w);
    } else if (of_block) {
        rescission_follows(r, w);
    } else if (found != 0) {
        fraud_follows(r, w, found, found_on);
    } else if ((w->c.fraud_by & withdrawn) != 0) {
        w->c.fraud_by &= ~withdrawn;
        w->c.fraud_on = w->c.fraud_by != 0 ? w->c.fraud_on : 0;
        tl_holds_gather(w);
        tl_finding(r, w, TL_DECISION_ALERT, 0, "a former owner has withdrawn its finding of fraud");
    } else if (deleted) {
        tl_finding(r, w, TL_DECISION_ALERT, 0,
                   "a former owner's tradeline was deleted: certify the item before a first "
                   "report");
    }
    if (of_block || (found | withdrawn) != 0)
        w->restart = RESTART_TODAY;      /* no rerun of its own entries could repeat this */
    w->from_on = r->clock.closed_on + 1; /* what a hold kept back happens today */
    tl_tradelines_follow(r, w);
    tl_timers_run(r, w);
    tl_held_wake(w, r->clock.closed_on + 1);
    tl_case_keep(r, w);
}
