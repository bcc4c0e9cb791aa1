/* tl/collectors.h -- gives each account that needs a person to one collector.
 *
 * Rules are tried in order, and the first that fits names a team.  The result is the customer's
 * person in charge (tl/customer_records.h), which queues and callbacks already follow.
 *
 * - All debts of one person have one collector, who keeps them while that collector is in a team.
 * - A choice that staff made by hand stays, and reaches the person's other debts.
 * - An absence moves a collector's accounts, and its end brings them back.
 *
 * Without a rule nothing is assigned.  The rules of tl/workspace.h apply. */
#ifndef TL_COLLECTORS_H
#define TL_COLLECTORS_H

#include "tl/actions.h"

#define TL_COLLECTOR_RULES_MAX 50u
#define TL_COLLECTOR_TEAM_MAX  200u

/* A condition that is zero or NULL always holds.  Each is about all open debts of the person. */
struct tl_collector_rule_request {
    const char *team; /* logins, with commas or blanks between them */
    uint32_t place;   /* from 1; 0: after the last */
    struct tl_amount least_owed;
    const char *currency; /* of that amount; default: USD */
    int64_t least_days;   /* past due */
    const char *client;   /* the creditor's member id, or the source of its list */
    const char *language; /* en or es */
    int64_t least_risk;   /* in percent */
};

/* Each operation gives the totals, the rules and the collectors.  Those that change something also
 * assign. */
extern const struct tl_shape tl_collectors_shape;
TL_MUST_USE enum tl_status tl_collectors_show(struct tl_workspace *ws, struct tl_sink *sink,
                                              struct tl_why *why);
TL_MUST_USE enum tl_status tl_collector_rule_add(struct tl_workspace *ws,
                                                 const struct tl_collector_rule_request *request,
                                                 struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_collector_rule_remove(struct tl_workspace *ws, uint32_t place,
                                                    struct tl_sink *sink, struct tl_why *why);
/* It replaces the collector's absence.  Without `until`, the collector is back.  `from` defaults
 * to today. */
TL_MUST_USE enum tl_status tl_collector_away(struct tl_workspace *ws, const char *login,
                                             struct tl_day from, struct tl_day until,
                                             struct tl_sink *sink, struct tl_why *why);

/* It reads every open debt, and changes all or nothing.  `sink` may be NULL. */
TL_MUST_USE enum tl_status tl_collectors_assign(struct tl_workspace *ws, struct tl_sink *sink,
                                                struct tl_why *why);
bool tl_collectors_are_in_use(struct tl_workspace *ws);

#endif
