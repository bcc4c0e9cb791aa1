/* tl/state_tables.h -- where the member may collect, and the adoption of the shipped state rule
 * tables (docs/guides/state-rules.md).
 *
 * A `state` is a code, a name or NYC.  tl/workspace.h has the rules for errors and threads. */
#ifndef TL_STATE_TABLES_H
#define TL_STATE_TABLES_H

#include "tl/result.h"
#include "tl/workspace.h"

/* `places` has a row for each place with a shipped or an adopted table, and `proposals` one for
 * each change of the tables that waits for approvals.  The rows of policies are not considered. */
extern const struct tl_shape tl_state_tables_shape;
TL_MUST_USE enum tl_status tl_state_tables_show(struct tl_workspace *ws, struct tl_sink *sink,
                                                struct tl_why *why);

/* The next two need a key that publishes policies and governs.  Each gives one record: how many
 * tables, whether they are `in_force`, and otherwise the `change` that the others approve. */
extern const struct tl_shape tl_state_adoption_shape;

struct tl_state_adoption {
    /* With its cities, or a city with its state.  NULL: every shipped table that drops or changes
     * no row in force. */
    const char *state;
    bool accept_unreviewed; /* required, because such rows would otherwise only deny */
};
/* It replaces the member's earlier proposal.  TL_ERR_USAGE: there is nothing to adopt. */
TL_MUST_USE enum tl_status tl_state_tables_adopt(struct tl_workspace *ws,
                                                 const struct tl_state_adoption *request,
                                                 struct tl_sink *sink, struct tl_why *why);
/* TL_ERR_NOT_FOUND: it is not proposed now.  TL_ERR_DENIED: it has a table that is not shipped. */
TL_MUST_USE enum tl_status tl_state_tables_approve(struct tl_workspace *ws, const char *change,
                                                   struct tl_sink *sink, struct tl_why *why);

#endif
