/* outlook.h -- the ledger's policies and state rule tables, to say what the law makes of a case
 * (tl/outlook.h).
 *
 * The node is asked once, when a case first needs it.  The first failure stays: later answers are
 * "not known", and tl_outlook_status gives the cause.  Keep one for one operation, on one thread.
 */
#ifndef TL_SHOW_OUTLOOK_H
#define TL_SHOW_OUTLOOK_H

#include "client/client.h"
#include "facts/facts.h"

#include "tl/json.h"
#include "tl/law_table.h"
#include "tl/outlook.h"

struct tl_outlook;
struct tl_outlook *tl_outlook_new(struct tl_client *client);
/* This one also knows the facts that debts' vaults state, while the workspace's records are open.
 */
struct tl_workspace;
struct tl_outlook *tl_outlook_with_facts(struct tl_workspace *ws);
/* Accepts NULL. */
void tl_outlook_free(struct tl_outlook *outlook);
TL_MUST_USE enum tl_status tl_outlook_status(const struct tl_outlook *outlook, struct tl_why *why);

/* A case's policy with the tables of its place, and its facets.  They hold until the next call. */
struct tl_outlook_case {
    const struct tl_policy *policy; /* NULL: not known */
    const struct tl_facets *facets;
};
struct tl_outlook_case tl_outlook_of(struct tl_outlook *outlook, const struct tl_case *c);

struct tl_debt_facts tl_outlook_facts(struct tl_outlook *outlook, const struct tl_case *c,
                                      int32_t on);

/* The time bar, asked with the earliest and the latest value that each unknown fact can have. */
struct tl_time_bar {
    bool barred;
    enum tl_blocker undecided; /* the fact that it depends on; TL_BLOCKERS: none */
};
/* A last day to sue that a person has entered may still decide it (facts/time_bar.h). */
struct tl_time_bar tl_outlook_time_bar(struct tl_outlook *outlook, const struct tl_case *c,
                                       int32_t on, enum tl_facts_act act);

/* By the facts that are known.  tl_outlook_barred never gives TL_BARRED_BY_PAYMENTS: it asks the
 * node then. */
enum tl_barred tl_outlook_barred(struct tl_outlook *outlook, const struct tl_case *c, int32_t on);
/* For a debt that is time-barred: whether that has ended it.  Wisconsin and Mississippi are known
 * without a table, because one that was adopted before rules 17 does not say so. */
bool tl_outlook_extinguishes(struct tl_outlook *outlook, const struct tl_case *c, int32_t on);
#define TL_EXTINGUISHES 3 /* among the figures of RF-19 */
/* tl_outlook_mark sets a row's `time_barred` to "yes", or to "unknown" for a debt that is more than
 * a year late in a place without a row.  Otherwise the row gets no such key.  It also
 * sets `extinguished`, where that is true. */
#define TL_EXTINGUISHED_COLUMN                                                                     \
    TL_COLUMN("extinguished", "extinguished", FLAG, .rank = 2, .sparse = true)
#define TL_TIME_BARRED_COLUMN                                                                      \
    TL_COLUMN("time_barred", "time-barred", WORD, .rank = 2, .sparse = true)
void tl_outlook_mark(struct tl_outlook *outlook, struct tl_json *row, const struct tl_case *c,
                     int32_t on);
/* tl_outlook_word gives that value, or NULL. */
const char *tl_outlook_word(struct tl_outlook *outlook, const struct tl_case *c, int32_t on);

#endif
