/* tl/automation.h -- what holds automatic acts back, and the switch for all of them.
 *
 * docs/reference/holds.md has the causes.  tl/workspace.h has the rules for errors, ownership and
 * threads. */
#ifndef TL_AUTOMATION_H
#define TL_AUTOMATION_H

#include "tl/result.h"
#include "tl/workspace.h"

/* What a member's debts are kept current by. */
enum tl_source { TL_SOURCE_LIST, TL_SOURCE_BANK, TL_SOURCE_IMPORT };
#define TL_SOURCES 3u
struct tl_max_age {
    uint32_t days; /* 0: no limit */
    bool required; /* false: a member that never loaded such a file is not held */
};

/* The gate's leave for one act (gate/gate.h). */
struct tl_clearance;

/* A row for each hold that applies now, and each currency of its debts.  A cause of single debts
 * has one row for all that wait for the same reason.  It works while the node is down. */
extern const struct tl_shape tl_holds_shape;
TL_MUST_USE enum tl_status tl_holds_show(struct tl_workspace *ws, struct tl_sink *sink,
                                         struct tl_why *why);
/* The same rows, as the caller's array.  It is empty after a failure. */
TL_MUST_USE enum tl_status tl_holds_read(struct tl_workspace *ws, struct tl_json **rows,
                                         struct tl_why *why);

/* Stops everything automatic, also a pass that is under way, or lets it go on.  Payments, opt-outs
 * and disputes are still recorded.  It needs no node. */
TL_MUST_USE enum tl_status tl_automation_switch(struct tl_workspace *ws, bool on,
                                                struct tl_why *why);

#define TL_OVERRIDE_DAYS_MAX 90
struct tl_override_request {
    const char *cause;             /* its code */
    struct tl_case_name case_name; /* optional: only this debt */
    struct tl_day until;           /* required; a day before today ends an override */
};
/* Lets acts go on in spite of a cause, through that day.  TL_ERR_REFUSED: nobody can override it.
 */
TL_MUST_USE enum tl_status tl_hold_override(struct tl_workspace *ws,
                                            const struct tl_override_request *request,
                                            struct tl_why *why);

/* Signs a step of the checklist after a restore: "messages", "money" or "reports".  Its acts then
 * go on.  A repeat changes nothing. */
TL_MUST_USE enum tl_status tl_restore_step_sign(struct tl_workspace *ws, const char *code,
                                                struct tl_why *why);

#endif
