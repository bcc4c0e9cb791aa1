/* keys.h -- the signing keys that the server uses, each with a pool of workspaces and a write
 * queue.
 *
 * A key is loaded when a token or a session first names it, and stays until the server ends. Thread
 * safe. */
#ifndef TL_SERVE_KEYS_H
#define TL_SERVE_KEYS_H

#include "tl/sessions.h"
#include "tl/tokens.h"

struct tl_keys;
struct tl_workspace_pool;

/* `config` has the server's own key, and must outlive *out.  Each pool has up to `workers`
 * workspaces.  Fails if that key cannot be read. */
TL_MUST_USE enum tl_status tl_keys_open(struct tl_keys **out,
                                        const struct tl_workspace_config *config, uint32_t workers,
                                        struct tl_why *why);
/* No workspace may be lent.  Accepts NULL. */
void tl_keys_close(struct tl_keys *keys);

/* TL_ERR_REVOKED: the key's holder did not make the token, or its file has another key now.
 * TL_ERR_IO: the file cannot be used. */
TL_MUST_USE enum tl_status tl_keys_find(struct tl_keys *keys, const struct tl_token *token,
                                        struct tl_workspace_pool **out, struct tl_why *why);

/* The pool of a person's seat, which shares the reporting database of the server's own key.
 * TL_ERR_DENIED: the file has another key, or one that the ledger lacks or that is too strong. */
TL_MUST_USE enum tl_status tl_keys_seat(struct tl_keys *keys, const struct tl_staff_member *person,
                                        struct tl_workspace_pool **out, struct tl_why *why);

/* Of the server's own key. */
struct tl_workspace_pool *tl_keys_own(struct tl_keys *keys);

/* For a thread that needs a workspace of its own.  It is lent until the server ends. */
const struct tl_workspace_config *tl_pool_config(const struct tl_workspace_pool *pool);

struct tl_lease {
    struct tl_workspace *ws;
    struct tl_json *warnings; /* an array that gets the library's; the borrower's; may be NULL */
    const struct tl_listener *progress; /* hears that alone; the borrower's; may be NULL */
    struct tl_workspace_pool *pool;
    struct tl_lease *next;
};
/* Waits for a free workspace.  TL_ERR_FULL: none came free in the configuration's timeout. */
TL_MUST_USE enum tl_status tl_pool_take(struct tl_workspace_pool *pool, struct tl_json *warnings,
                                        struct tl_lease **out, struct tl_why *why);
/* The workspace acts for no guest afterward. */
void tl_pool_give_back(struct tl_lease *lease);

#endif
