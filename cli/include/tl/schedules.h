/* tl/schedules.h -- schedules for groups and customers, and days without messages (ADR 105).
 *
 * tl/workspace.h has the rules for errors, ownership and threads.  Trees are the caller's to free.
 * tl/settings.h changes a schedule's days.    */
#ifndef TL_SCHEDULES_H
#define TL_SCHEDULES_H

#include "tl/json.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* ---- schedules ---- */

/* The schedules, the groups with theirs, and the customers that have their own. */
extern const struct tl_shape tl_schedules_shape;
TL_MUST_USE enum tl_status tl_schedules_show(struct tl_workspace *ws, struct tl_sink *sink,
                                             struct tl_why *why);

/* The numbers are those of the words standard, gentle, no-reminders and pledge. */
enum tl_ready_made { TL_READY_STANDARD, TL_READY_GENTLE, TL_READY_SILENT, TL_READY_PLEDGE };
extern const struct tl_names tl_ready_made_names;
/* Turns the values of a standard schedule (tl_schedule_show) into those of a new one. */
void tl_schedule_ready_made(struct tl_json *values, enum tl_ready_made like);

struct tl_schedule_addition {
    enum tl_ready_made like;
    const char *name;   /* NULL: Gentle, No reminders or Pledges */
    const char *policy; /* the standard schedule to start from; NULL: the only one */
};
/* Asks the routine to publish it, and waits a moment.  Nobody follows it yet. */
extern const struct tl_shape tl_schedule_added_shape;
TL_MUST_USE enum tl_status tl_schedule_add(struct tl_workspace *ws,
                                           const struct tl_schedule_addition *request,
                                           struct tl_sink *sink, struct tl_why *why);

/* For a group, or for customers, each as tl_customer_ref has it. */
struct tl_schedule_assignment {
    const char *schedule; /* in any letter case; "" removes their own */
    const char *group;
    const char *const *customers;
    size_t count;
};
/* Stores it, and moves the open debts before it returns.  It warns of those that cannot move. */
extern const struct tl_shape tl_schedule_assigned_shape;
TL_MUST_USE enum tl_status tl_schedule_assign(struct tl_workspace *ws,
                                              const struct tl_schedule_assignment *request,
                                              struct tl_sink *sink, struct tl_why *why);
/* Changes nothing.  It gives `schedule`, which they would follow, `placed`, and what
 * tl_schedule_preview does, for the debts that would move. */
TL_MUST_USE enum tl_status tl_schedule_assign_preview(struct tl_workspace *ws,
                                                      const struct tl_schedule_assignment *request,
                                                      struct tl_json **out, struct tl_why *why);

/* ---- days off ---- */

/* The member's days off from today on, as ranges, and the policies' holidays of the next year. */
extern const struct tl_shape tl_days_off_shape;
TL_MUST_USE enum tl_status tl_days_off_show(struct tl_workspace *ws, struct tl_sink *sink,
                                            struct tl_why *why);
struct tl_days_off_change {
    struct tl_day from;
    struct tl_day until; /* not given: that day alone */
    bool remove;
};
/* It gives the same result. */
TL_MUST_USE enum tl_status tl_days_off_set(struct tl_workspace *ws,
                                           const struct tl_days_off_change *change,
                                           struct tl_sink *sink, struct tl_why *why);

#endif
