/* rules.h -- the ledger's rules version, and whether this release has a newer one.
 *
 * tl/workspace.h has the rules for errors and threads. */
#ifndef TL_SETTINGS_RULES_H
#define TL_SETTINGS_RULES_H

#include "tl/epoch.h"
#include "tl/json.h"
#include "tl/workspace.h"

struct tl_rules_standing {
    uint32_t rules;
    bool older; /* than the newest released ones */
    bool alone; /* every other member has been removed */
};

struct tl_rules_standing tl_rules_standing_of(const struct tl_epoch *epoch);
/* The same of the newest epoch that the node proves. */
TL_MUST_USE enum tl_status tl_rules_standing(struct tl_workspace *ws, struct tl_rules_standing *out,
                                             struct tl_why *why);

/* What becomes of a policy of which this release ships a newer version. */
enum tl_policy_uptake { TL_UPTAKE_NONE, TL_UPTAKE_NEW_DEBTS, TL_UPTAKE_ALL_DEBTS };
/* False: the word is not "none", "new" or "all". */
TL_MUST_USE bool tl_policy_uptake_read(const char *word, enum tl_policy_uptake *out);

#endif
