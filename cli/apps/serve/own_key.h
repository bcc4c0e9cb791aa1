/* own_key.h -- a server starts again when the key that it signs with is replaced.
 *
 * Only the main thread calls these. */
#ifndef TL_SERVE_OWN_KEY_H
#define TL_SERVE_OWN_KEY_H

#include "tl/keyfile.h"
#include "tl/workspace.h"

/* Set `config`, and zero the rest. */
struct tl_own_key {
    const struct tl_workspace_config *config;
    struct tl_pubkey pub; /* in the file at the first look */
    uint32_t looks;
    uint32_t changed; /* the looks that found another key in the file */
    bool accepted;    /* by the node, at some time */
    bool dropped;     /* by the node, after that */
};

/* Call it once a second.  True: the server must stop. */
bool tl_own_key_is_replaced(struct tl_own_key *key);
/* What the command of a server returns once it has stopped.  It fails if systemd is to start it
 * again. */
TL_MUST_USE enum tl_status tl_own_key_outcome(const struct tl_own_key *key, struct tl_why *why);
/* Returns `code` for main, or becomes a new `program` if the key's file has a new key. */
int tl_own_key_exit(const char *program, char **argv, int code);

#endif
