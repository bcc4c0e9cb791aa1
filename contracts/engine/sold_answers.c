/* Takes a seller's answer to a bureau to the case of the debt's present owner. */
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

static void fraud_follows(struct run *r, struct work *w, uint32_t found, int32_t found_on)
{
    const struct why why =
        tl_why_entry(r, r->clock.closed_on + 1, "engine.idtheft", "15 USC 1681m(f)");

    if (w->c.fraud_by == 0)
        w->c.fraud_on = found_on;
    w->c.fraud_by |= found;
    tl_holds_gather(w);
    tl_finding(r, w, TL_DECISION_ALERT, 0,
               "a former owner or its agency has found this debt to be fraud, so it is on hold");
    if (w->c.placement != TL_PLACEMENT_NONE)
        tl_placement_end(r, w, &why);
    w->restart = RESTART_TODAY; /* no rerun of its own entries could repeat this */
}

void tl_sold_answers_follow(struct run *r, struct work *w, struct answers_before before)
{
    const bool deleted = (w->c.barred & ~before.barred) != 0;
    const uint32_t found = w->c.fraud_by & ~before.fraud_by;
    const uint32_t withdrawn = before.fraud_by & ~w->c.fraud_by;
    const int32_t found_on = w->c.fraud_on;

    if (r->status != TL_OK || w->c.sold_on == TL_DATE_NONE ||
        (!deleted && (found | withdrawn) == 0) || !newest_case_load(r, w))
        return;
    tl_timers_run(r, w);
    w->on = r->clock.closed_on + 1;
    if (deleted)
        w->c.barred |= ~w->c.tradelines;
    if (found != 0) {
        fraud_follows(r, w, found, found_on);
    } else if ((w->c.fraud_by & withdrawn) != 0) {
        w->c.fraud_by &= ~withdrawn;
        w->c.fraud_on = w->c.fraud_by != 0 ? w->c.fraud_on : 0;
        tl_holds_gather(w);
        tl_finding(r, w, TL_DECISION_ALERT, 0, "a former owner has withdrawn its finding of fraud");
    } else if (deleted) {
        tl_finding(r, w, TL_DECISION_ALERT, 0,
                   "a dispute deleted a former owner's tradeline: certify the item before a first "
                   "report");
    }
    w->from_on = r->clock.closed_on + 1; /* what a hold kept back happens today */
    tl_tradelines_follow(r, w);
    tl_timers_run(r, w);
    tl_held_wake(w, r->clock.closed_on + 1);
    tl_case_keep(r, w);
}
