/* private.h -- what only the files of apps/cmd/join share. */
#ifndef TL_CMD_JOIN_PRIVATE_H
#define TL_CMD_JOIN_PRIVATE_H

#include "admissions.h"
#include "code.h"

#include "call/owner.h"
#include "client/genesis_file.h"

#include "tl/file.h"
#include "tl/limits.h"
#include "tl/memberdir.h"
#include "tl/why.h"
#include "tl/workspace.h"

/* ---- arrival.c ----
 * The new machine's side of joining (ADR 126).
 *
 * Each step looks at the directory first, so all can be repeated after an interruption.  They say
 * on standard error what they wait for.  One thread. */

struct tl_arrival {
    struct tl_join_code code; /* a founder's has only the member */
    bool founds;              /* the genesis file has its keys */
    const char *address;
    const char *listen; /* or NULL */
    const char *tallyd;
    struct tl_owner owner; /* other: a member of the machine's */
    char dir[TL_PATH_MAX];
    uint64_t until_ms; /* of the monotonic clock; 0: wait as long as the invitation lasts */
    /* The steps set these. */
    char fingerprint[TL_FINGERPRINT_TEXT];
    char claim[2u * TL_HASH_BYTES + 1u];
    struct tl_json *answer; /* the inviter's last one; the caller frees it */
};

/* Makes the keys, hands in the member file, waits for the approvals, and stores the genesis file,
 * the plan and the node's settings.  A wrong invitation leaves nothing behind.  TL_ERR_CONFLICT:
 * the directory is another's.  TL_ERR_DENIED: the invitation does not work. */
TL_MUST_USE enum tl_status tl_arrival_enter(struct tl_arrival *arrival, struct tl_why *why);
/* Starts the node unless it runs, and waits until it has caught up and has its vote.  *ws is the
 * caller's, also after a failure. */
TL_MUST_USE enum tl_status tl_arrival_catch_up(struct tl_arrival *arrival, struct tl_workspace **ws,
                                               struct tl_why *why);

/* founder.c: what a founder does in place of tl_arrival_enter.  It checks that the genesis file has
 * the directory's keys, and copies it there.  Without `dir`, it looks for the directory.
 * TL_ERR_REFUSED: it has other keys.  TL_ERR_WRONG_CHAIN: the directory is another ledger's. */
TL_MUST_USE enum tl_status tl_founder_enter(struct tl_arrival *arrival, const char *genesis_path,
                                            const char *dir, struct tl_why *why);

/* caller.c: the new machine's requests to its inviter (reception.h).  One thread. */

/* Takes the request, and gives the caller the answer of the ledger that the code pins.
 * TL_ERR_UNREACHABLE: it may work later.  TL_ERR_DENIED: the invitation does not work.
 * TL_ERR_REFUSED: the inviter says why not. */
TL_MUST_USE enum tl_status tl_inviter_ask(const struct tl_join_code *code, struct tl_json *request,
                                          struct tl_json **answer, struct tl_why *why);

/* ---- follow.c ----
 * Carries out a member's decisions about newcomers (ADR 126).
 *
 * It keeps no progress of its own: each round compares the admissions with the ledger, so it may be
 * killed anywhere and started again.  It needs a key with the rights govern and policy. */

/* Listens for invited machines, approves the plans of those whom the member has approved, and puts
 * a new agency into the policies.  It returns when no admission is open, and says on standard
 * error what happens.  TL_ERR_CONFLICT: another process does it. */
TL_MUST_USE enum tl_status tl_admissions_follow(struct tl_workspace *ws, struct tl_why *why);

/* reach.c: whether this machine can listen at the address that others will call.  No state. */

struct tl_reach {
    bool here;  /* the address is one of this machine's; otherwise a router forwards it */
    bool taken; /* something listens there */
    char listen[TL_ADDRESS_MAX + 1u]; /* where to listen, to get what is sent to the address */
};

/* It binds a socket for a moment, and sends nothing.  TL_ERR_USAGE, for the field `address`: the
 * host is unknown. */
TL_MUST_USE enum tl_status tl_reach_find(struct tl_reach *out, const char *address,
                                         struct tl_why *why);
/* Judged by its text alone. */
bool tl_reach_is_loopback(const char *address);
/* Sets one key of tallyd.conf in a member's directory, and keeps the rest of the file. */
TL_MUST_USE enum tl_status tl_node_setting_put(const char *dir, const char *key, const char *value,
                                               struct tl_why *why);

/* ---- reception.c ----
 * Answers the machines that call with an invitation (ADR 126).
 *
 * A request (code.h) may have `claim`, `file` and `ready`.  The first that has a member file uses
 * the invitation up: later ones must repeat its claim.  The answer has the terms and the `state`,
 * and `genesis` and `plan` once the newcomer has a place; or `refused`.  Every other request gets
 * the same blank 404.  Answers come from another thread, which touches only the admissions. */

/* Zero it, and set the first three, which must outlive it. */
struct tl_reception {
    const struct tl_admissions *all;
    const struct tl_genesis_file *genesis;
    const char *inviter;
    struct tl_http_server *server;
    char url[TL_ADDRESS_MAX + 8u];
};

/* Listens at HOST:PORT from now on; "" stops. */
TL_MUST_USE enum tl_status tl_reception_listen(struct tl_reception *reception, const char *address,
                                               struct tl_why *why);
void tl_reception_stop(struct tl_reception *reception);

/* A member file as a newcomer hands it in.  *member borrows from *memory, which the caller frees
 * with tl_mem_free whether or not this fails. */
TL_MUST_USE enum tl_status tl_handed_file_read(struct tl_member *member, void **memory,
                                               const char *text, struct tl_why *why);

#endif
