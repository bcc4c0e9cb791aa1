/* tl/hosting.h -- how a member takes guests in, agrees on terms with them, and ends them (ADR 125).
 *
 * A guest is invited, then active, then leaving, then ended.  Its invitation is the sign-in link of
 * its first admin (tl/staff.h).  Terms reach the ledger only when the guest accepts them.  Every
 * step first asks what the ledger has, so a repeat after a crash writes nothing twice.
 * tl/guest_work.h has a guest's work on its accounts.  tl/workspace.h has the rules for errors,
 * ownership and threads. */
#ifndef TL_HOSTING_H
#define TL_HOSTING_H

#include "tl/operations.h"

#define TL_GUEST_LEAVING_DAYS 60
#define TL_GUEST_FILE_NAME    "accounts.jsonl"

/* ---- the host's operations.  "guest" is a guest's name or its id. ---- */

/* Ends the guests whose time to leave is over.  It also reads back from the ledger what restored
 * records lack. */
TL_MUST_USE enum tl_status tl_hosting_keep_up(struct tl_workspace *ws, struct tl_why *why);

/* ---- for the workspace's guest ---- */

/* The guest's terms, and those that wait for its answer.  Accepting those of an invitation makes
 * the guest active. */
extern const struct tl_operation tl_op_guest_terms, tl_op_guest_terms_accept;
/* The caller's text: what the host calls itself. */
struct tl_json *tl_hosting_host_name(struct tl_workspace *ws);
/* Only for an agency or a law firm. */
extern const struct tl_operation tl_op_guest_licenses, tl_op_guest_license_set;

/* tl_guest_may_run and tl_guest_run, for those four too.  A guest that is leaving places nothing.
 */
bool tl_hosting_may_run(uint32_t guest, const struct tl_operation *operation);
TL_MUST_USE enum tl_status tl_hosting_run(struct tl_workspace *ws, const struct tl_arguments *in,
                                          struct tl_sink *sink, FILE *file, struct tl_why *why,
                                          struct tl_why *hidden);

#endif
