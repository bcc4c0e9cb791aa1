/* faults.h -- what a fault of ours does: a refused sender, number, domain or account.
 *
 *   fault_evidence.c  which failures are ours, and whether they are enough to hold a channel
 *   fault_holds.c     who waits, the trials, and the end of a hold
 *
 * A failure of ours leaves its step due by the same channel, and never counts against the
 * recipient.  Only a live pass makes trials.  Failures stay in the records' database. */
#ifndef TL_MESSAGES_FAULTS_H
#define TL_MESSAGES_FAULTS_H

#include "pass.h"

#include "records/channel_holds.h"

#define TL_FAULT_RECENT_DAYS 7  /* older failures hold no channel */
#define TL_FAULT_KEPT_DAYS   30 /* and these are forgotten */

/* ---- for a pass ---- */

/* tl_faults_begin follows the reading of results, and tl_faults_end the last message. */
TL_MUST_USE enum tl_status tl_faults_begin(struct tl_pass *p, struct tl_why *why);
/* In a transaction. */
void tl_faults_end(struct tl_pass *p);
/* A wait without a reason if the message may go, perhaps as a trial.  Ask it last. */
struct tl_delay tl_fault_wait(struct tl_pass *p, const struct tl_journal_row *message);
/* Likewise for a reminder that takes this channel because another failed for an unknown cause. */
struct tl_delay tl_fault_doubt_wait(const struct tl_pass *p, const struct tl_journal_row *message);
/* Whether this result must not count against the recipient. */
bool tl_fault_excuses(const struct tl_pass *p, enum tl_way way, const struct tl_handoff *result);
/* In the transaction that stores the result, after tl_journal_move. */
void tl_fault_handed(struct tl_pass *p, struct tl_given *given,
                     const struct tl_journal_row *message, const struct tl_handoff *result);

/* ---- the calls below go between tl_given_begin and tl_given_end ---- */

/* A bounce or a provider's result says that a message which had left did not arrive. */
void tl_fault_came_back(struct tl_records *records, struct tl_given *given,
                        struct tl_journal_row *message, const struct tl_inbound *event);
/* Staff say that every fault is mended. */
void tl_faults_clear(struct tl_records *records);

/* What fault_holds.c needs of fault_evidence.c. */
struct tl_failure {
    const struct tl_journal_row *message;
    const char *cause;
    struct tl_blame blame;
    bool late;
};
void tl_failure_note(struct tl_records *records, struct tl_given *given,
                     const struct tl_failure *failure);
/* Holds the channel if its recent failures call for that. */
void tl_failures_weigh(struct tl_records *records, struct tl_given *given, enum tl_way way);
/* How long a hold waits for its next trial. */
int64_t tl_trial_pause_s(const struct tl_channel_hold *hold);

#endif
