/* tl/security.h -- the log of sign-ins, grants, keys, downloads and restores.
 *
 * tl/workspace.h has the rules for errors, ownership and threads.  It needs no node. */
#ifndef TL_SECURITY_H
#define TL_SECURITY_H

#include "tl/result.h"
#include "tl/workspace.h"

/* Adds an event by the workspace's actor to the transaction on its records, which must be open. */
void tl_security_note(struct tl_workspace *ws, const char *act, const char *subject, ...)
    TL_PRINTF(3, 4);
/* The same for an act that changes nothing in the records.  It returns when that is on disk. */
TL_MUST_USE enum tl_status tl_security_record(struct tl_workspace *ws, const char *act,
                                              const char *subject, struct tl_why *why);

struct tl_security_log_request {
    struct tl_day since; /* days in UTC */
    struct tl_day until;
    const char *before; /* optional: a row's "cursor" */
    uint32_t limit;     /* 0: all */
};
/* A row for each event, newest first. */
TL_MUST_USE enum tl_status tl_security_log(struct tl_workspace *ws,
                                           const struct tl_security_log_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

#endif
