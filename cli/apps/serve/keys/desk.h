/* desk.h -- the server's access to tokens and to its notes in the member's records.  Thread safe.
 */
#ifndef TL_SERVE_DESK_H
#define TL_SERVE_DESK_H

#include "tokens/journal.h"
#include "workspace/turns.h"

#include "tl/tokens.h"

struct tl_desk;

/* It opens nothing yet. */
struct tl_desk *tl_desk_new(const struct tl_workspace_config *config, uint32_t requests_per_second);
/* Accepts NULL. */
void tl_desk_free(struct tl_desk *desk);

/* Reads the records each time, so that a revocation counts at once.  Fails as tl_token_find. */
TL_MUST_USE enum tl_status tl_desk_token(struct tl_desk *desk, const char *secret,
                                         struct tl_token *out, struct tl_why *why);
/* Counts a request.  False: the token is past its rate, with a burst of two seconds' worth. */
bool tl_desk_admits(struct tl_desk *desk, const struct tl_token *token);

/* Returns when the note is on disk.  Notes of several threads share a transaction. */
TL_MUST_USE enum tl_status tl_desk_note(struct tl_desk *desk, struct tl_request_note *note,
                                        struct tl_why *why);

/* One request at a time has a token's idempotency key, at whichever server.  TL_ERR_CONFLICT:
 * another has it. */
TL_MUST_USE enum tl_status tl_desk_turn(struct tl_desk *desk, const struct tl_request_note *claim,
                                        struct tl_customer_turn *out, struct tl_why *why);

#endif
