/* tl/compliance.h -- violations, legal deadlines, open complaints, and who read whose data.
 *
 * tl/workspace.h has the rules for errors, ownership and threads.  A `limit` of 0 gives all rows.
 */
#ifndef TL_COMPLIANCE_H
#define TL_COMPLIANCE_H

#include "tl/result.h"
#include "tl/workspace.h"

#define TL_DEADLINE_DAYS 30      /* ahead of today */
#define TL_READS_MAX     100000u /* rows of one result; with more, TL_ERR_LIMIT */

/* Selects the entries that did not fit their case, such as a credit on a debt that has ended.  The
 * contract also files some breaches under this rule.  The totals give each of those an id of its
 * own, such as charge.no_clause, which selects it. */
#define TL_RULE_OF_MISFITS "engine.entry"

struct tl_violations_request {
    const char *rule; /* its id; NULL: all but TL_RULE_OF_MISFITS */
    struct tl_day since;
    struct tl_day until;
    int64_t before; /* the `leaf` of the last row of the page before; 0: from the newest */
    uint32_t limit;
};
/* Newest first, by any member, as far as the key may see them. */
TL_MUST_USE enum tl_status tl_violations(struct tl_workspace *ws,
                                         const struct tl_violations_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

struct tl_duties_request {
    int64_t offset;
    uint32_t limit;
};
/* The member's own, nearest first.  Deadlines are those that have passed or are near.  `days_left`
 * counts from today. */
TL_MUST_USE enum tl_status tl_deadlines(struct tl_workspace *ws,
                                        const struct tl_duties_request *request,
                                        struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_open_complaints(struct tl_workspace *ws,
                                              const struct tl_duties_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

/* The counts of those lists, and the violations of each rule in the last 12 months. */
TL_MUST_USE enum tl_status tl_compliance_totals(struct tl_workspace *ws, struct tl_sink *sink,
                                                struct tl_why *why);

struct tl_reads_request {
    const char *case_name; /* an id or an account number */
    int64_t staff;         /* only this account's */
    const char *token;     /* or only this token's */
    struct tl_day since;   /* on this machine's clock */
    struct tl_day until;
    /* A view of several cases gives a row for each.  Otherwise it gives one, with the first. */
    bool each_case;
    const char *before; /* the `cursor` of the last row of the page before */
    uint32_t limit;
};
/* Views of personal data on the pages and requests for it through the HTTP API, newest first.  It
 * reads the member's records, by index. */
TL_MUST_USE enum tl_status tl_reads(struct tl_workspace *ws, const struct tl_reads_request *request,
                                    struct tl_sink *sink, struct tl_why *why);

#endif
