/* outcomes.h -- remembers for a while what recent forms did.  Thread safe.
 *
 * With records in PostgreSQL, all servers share it; otherwise, and while that fails, it is in
 * memory only.  Where it is lost, the ledger's references still stop a repeat. */
#ifndef TL_SERVE_OUTCOMES_H
#define TL_SERVE_OUTCOMES_H

#include "tl/hash.h"
#include "tl/json.h"
#include "tl/workspace.h"

struct tl_outcomes;
/* Without `config`, it shares nothing. */
struct tl_outcomes *tl_outcomes_new(const struct tl_workspace_config *config);
void tl_outcomes_free(struct tl_outcomes *outcomes);

/* tl_outcomes_begin waits while the same form is at work.  False: it ended in a redirect, to the
 * caller's *location; if that is NULL, another server still has it at work after a long wait.
 * True: do it, and then call tl_outcomes_end, with NULL if it did not. */
bool tl_outcomes_begin(struct tl_outcomes *outcomes, const struct tl_hash *form, char **location);
void tl_outcomes_end(struct tl_outcomes *outcomes, const struct tl_hash *form,
                     const char *location);

/* Sentences for the session's next page.  tl_outcomes_take gives them to the caller, or NULL. */
void tl_outcomes_leave(struct tl_outcomes *outcomes, const char *session,
                       const struct tl_json *says);
struct tl_json *tl_outcomes_take(struct tl_outcomes *outcomes, const char *session);

#endif
