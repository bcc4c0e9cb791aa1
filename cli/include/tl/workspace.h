/* tl/workspace.h -- one member's ledger connection, reporting database and records, under one key.
 *
 * These rules hold for every operation of the library, and the other headers do not repeat them.
 *
 * Form.  An operation takes the workspace, a typed request, a sink for its rows (tl/result.h) and a
 * struct tl_why, and returns a status.  Zero-initialize requests: a field that is zero or NULL has
 * its default.  The library prints nothing and reads neither arguments nor environment.
 *
 * Errors.  Pass a zeroed tl_why.  On failure it holds a sentence that names no option or command,
 * and the field of the request or configuration at fault, if one is.  TL_ERR_REFUSED and
 * TL_ERR_PARTIAL with an empty sentence are verdicts: the sink got a complete result that explains
 * them.  A failure never affects the next operation.  Running out of memory ends the process.
 *
 * Ownership.  The library copies what it keeps.  A request is borrowed until its operation returns.
 *
 * Threads.  One thread uses a workspace at a time.  Any number of workspaces can work in parallel,
 * in one process or several; those that write with the same key take turns, or share a queue. */
#ifndef TL_WORKSPACE_H
#define TL_WORKSPACE_H

#include "tl/listener.h"
#include "tl/why.h"

#include <stdint.h>

struct tl_workspace;
struct tl_queue;
struct tl_customer_locks;
struct tl_verified;

struct tl_workspace_config {
    const char *node;    /* ipc:///path or tls+tcp://host:port */
    const char *genesis; /* the ledger's genesis file */
    const char *key;     /* the key file that signs requests and entries */
    const char *epochs;  /* an epoch file that says who the members are now; optional */
    const char *member;  /* whose node it is; NULL: the key's member's */
    const char *book;    /* the reporting database, a file or postgresql://...; NULL: the default */
    /* A key file with the same rights, whose reporting database it shares; NULL: `key`. */
    const char *book_key;
    const char *records;  /* the member's records, likewise; NULL: where its node says */
    const char *data_dir; /* this user's folder, used away from the node's machine; optional */
    const char *temp_dir; /* for temporary files; NULL: /tmp */
    uint32_t timeout_ms;  /* for one answer of the node; 0: 30 seconds */
    struct tl_listener listener;
    /* What it shares with other workspaces of the program (tl/queue.h); optional, and borrowed. */
    struct tl_queue *queue; /* of the same key */
    struct tl_customer_locks *locks;
    /* A verified export (replay/verified.h) to read in place of a node; optional, and borrowed. The
     * workspace then belongs to no member: it sees every case, has no records, and cannot write. Of
     * the fields above, it uses only `book`, `temp_dir` and `listener`. */
    struct tl_verified *ledger;
};

/* tl_workspace_new copies the configuration and opens nothing yet.  Each operation opens what it
 * needs.  A missing value is TL_ERR_USAGE then. */
struct tl_workspace *tl_workspace_new(const struct tl_workspace_config *config);
/* tl_workspace_connect reads the genesis and key files and reaches the node, for a program that
 * wants to find a wrong configuration at its start. */
TL_MUST_USE enum tl_status tl_workspace_connect(struct tl_workspace *ws, struct tl_why *why);
/* tl_workspace_settle does what follows from earlier operations: it sends the account numbers of
 * cases that were offered to another member to the vault.  Call
 * it after operations that write.  It only warns of a failure; a later call tries again. */
void tl_workspace_settle(struct tl_workspace *ws);
/* tl_workspace_act_for makes later operations plan and write as a guest of the member (tl/party.h);
 * 0 ends that.  Each entry names the guest, and one that a guest may not write is refused.  A
 * client's account numbers are its own, so two clients' equal numbers are different cases.
 *
 * It is no boundary: the databases remain the host's, and lists and reports are the host's too. */
void tl_workspace_act_for(struct tl_workspace *ws, uint32_t guest);
uint32_t tl_workspace_guest(const struct tl_workspace *ws);
/* Accepts NULL. */
void tl_workspace_free(struct tl_workspace *ws);

/* How a request names a case: by its id in 32 hex digits, by the client account number, or by the
 * shortened id that a table shows. */
struct tl_case_name {
    const char *name;
    const char *map; /* a mapping file whose salt turns the number into the id; optional */
};

/* A day that a request may leave out. */
struct tl_day {
    bool given;
    int32_t days; /* since 1970-01-01 */
};

/* The past of a whole ledger, for operations that replay it.  All zero: to its end. */
struct tl_ledger_source {
    uint64_t height;     /* stop at this block */
    uint64_t memory_mib; /* for the ledger while it is read; 0: 2,048 */
};

#endif
