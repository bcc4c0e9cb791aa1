/* callback.h -- who is to call whom, for the queue and for recorded calls.  One thread.  Failures
 * stay in the databases' handles, where no status is returned. */
#ifndef TL_WORK_CALLBACK_H
#define TL_WORK_CALLBACK_H

#include "records/callbacks.h"
#include "workspace/inside.h"

/* After so long, a colleague may make a callback; and after so long, it keeps no other call away.
 */
#define TL_CALLBACK_OWN_S      3600
#define TL_CALLBACK_RESERVES_S 86400

/* A query with a case's id: it has a row if the debt is open, and the member collects it. */
#define TL_CALLBACK_IS_LIVE                                                                        \
    "SELECT 1 FROM case_now c CROSS JOIN progress p WHERE c.case_id = ? AND c.party <> 0"          \
    " AND c.ended = 0 AND c.holder = p.member"

/* The staff account with this login, or else the one whose key the workspace has; 0: none.
 * TL_ERR_USAGE: nobody has the login. */
TL_MUST_USE enum tl_status tl_caller_find(struct tl_workspace *ws, const char *login,
                                          int64_t *staff, struct tl_why *why);
/* The person in charge of the debt's customer; 0: nobody who is still on the staff. */
int64_t tl_caller_in_charge(struct tl_records *records, const struct tl_id *case_id);
/* The caller gets an object whose keys are the ids of the cases of that person's customers. */
struct tl_json *tl_caller_cases(struct tl_records *records, int64_t staff);
/* The callbacks up to a Unix time that this person may make, about open debts of the member. */
struct tl_stored_callbacks tl_caller_callbacks(struct tl_records *records, struct tl_casebook *book,
                                               int64_t staff, int64_t until_s);

/* Follows the recording of a call at a Unix time, which completes a callback that was due. */
TL_MUST_USE enum tl_status tl_callback_follow(struct tl_workspace *ws, const struct tl_id *case_id,
                                              int64_t time_s, bool talked, struct tl_why *why);

#endif
