/* allowance.h -- keeps all our email within the mail server's limits, across passes.
 *
 * It counts the journal's emails and those to staff.  Failures stay in records->db.  One thread. */
#ifndef TL_MESSAGES_ALLOWANCE_H
#define TL_MESSAGES_ALLOWANCE_H

#include "pipeline/reasons.h"
#include "records/records.h"

#include "tl/messages.h"

/* Each kind leaves a twentieth of a limit to each kind before it. */
enum tl_email_kind { TL_EMAIL_URGENT, TL_EMAIL_ANSWER, TL_EMAIL_STEP };
enum tl_email_room { TL_ROOM_NOW, TL_ROOM_MINUTE_FULL, TL_ROOM_DAY_FULL };

/* Spares a pass from counting the whole day for each email.  Zero it for each pass. */
struct tl_allowance {
    int64_t counted_s;
    uint64_t counted;
    uint64_t granted;   /* since then; some may not have left */
    uint64_t unclaimed; /* emails that were granted, and that the journal does not have yet */
};

/* tl_allowance_ask says whether one more email may go. */
enum tl_email_room tl_allowance_ask(struct tl_allowance *allowance, struct tl_records *records,
                                    const struct tl_email_limits *limits, enum tl_email_kind kind);
/* How many emails count for the last 24 hours. */
uint64_t tl_allowance_used(struct tl_records *records);
/* Why an email waits; without a reason for TL_ROOM_NOW. */
struct tl_delay tl_allowance_delay(enum tl_email_room room);
/* Whether a step waits for that room.  Not in a transaction. */
bool tl_allowance_is_awaited(struct tl_records *records, enum tl_email_room room);
/* In how many seconds the steps that wait for the limit of a minute have room; 0 if none waits. */
uint32_t tl_allowance_pause_s(struct tl_records *records);
/* tl_allowance_note counts an email that the journal will not have. */
void tl_allowance_note(struct tl_records *records);

#endif
