/* exported.h -- what was exported to a vendor, in the member's records.
 *
 * A letter answers several steps, one for each debt in it.  Each step is stored with the entry to
 * post once the letter is sent, so the entry has the amount and deadline that the letter named.
 *
 * A reference is the leaf of the first step and the day, then `-m` for an email or `-t` for a text,
 * then a number for a further row on that day.  What it stands for never changes.  A step is found
 * again by its case and tl_due.step, because a restore can give it another leaf.
 *
 * Each transaction that writes has the next tick.  An export skips every step that was written
 * after it opened the records: its view of the ledger may be older than that. */
#ifndef TL_WORK_EXPORTED_H
#define TL_WORK_EXPORTED_H

#include "due.h"

#include "records/records.h"

#define TL_GIVEN_REFERENCE 64u

struct tl_given {
    struct tl_db *db;                   /* borrowed */
    struct tl_db *book;                 /* the reporting database, for tl_given_status */
    const struct tl_supposed *supposed; /* its planned steps count as sent; optional */
    char today[11];                     /* the first open business day */
    int64_t taker;                      /* who exports; 0: not named */
    int64_t since;                      /* the last tick at tl_given_open */
    int64_t tick;                       /* of the last tl_given_begin */
};

TL_MUST_USE enum tl_status tl_given_open(struct tl_given *given, struct tl_records *records,
                                         struct tl_why *why);

/* What earlier exports did with a step.  Of several, the last in this order counts. */
enum tl_given_state {
    TL_GIVEN_FREE,
    TL_GIVEN_FAILED,   /* its export was canceled */
    TL_GIVEN_MINE,     /* this taker exported it today, the same way */
    TL_GIVEN_EXPORTED, /* and has no result.  From here on, an export skips the step. */
    TL_GIVEN_LOST,     /* its result is "sent", but the ledger lacks the entry */
    TL_GIVEN_CLAIMED,  /* its export has not ended */
    TL_GIVEN_RACED     /* written since tl_given_open */
};
#define TL_GIVEN_STATES (TL_GIVEN_RACED + 1)
struct tl_given_status {
    enum tl_given_state state;
    enum tl_way way; /* of that export */
};
struct tl_given_status tl_given_status(struct tl_given *given, const struct tl_due *due,
                                       enum tl_way way);
/* Whether the step went out and did not come back.  For steps that no entry completes. */
bool tl_given_was_sent(struct tl_given *given, const struct tl_due *due);
/* The day on which it last did so, or TL_DATE_NONE. */
int32_t tl_given_sent_on(struct tl_given *given, const struct tl_due *due);
/* Whether mail about this debt was returned from this address. */
bool tl_given_came_back(struct tl_given *given, const struct tl_due *due,
                        const struct tl_hash *address);
/* Whether that covers every return since the vault was last written, so that the address decides.
 */
bool tl_given_knows_returns(struct tl_given *given, const struct tl_due *due, enum tl_way way);
/* Whether other mail about this debt was exported the same way after that row, or on its day and
 * sent. */
bool tl_given_overtaken(struct tl_given *given, const struct tl_id *id, const char *reference);
bool tl_given_is_returned(struct tl_given *given, const char *reference);

/* Whether a letter or email that was exported since that day named this debt beside another. */
bool tl_given_named_since(struct tl_given *given, const struct tl_due *due, int32_t day);

/* The highest number among a step's references of today; the first counts as 1, none as 0. */
uint32_t tl_given_times(struct tl_given *given, const struct tl_due *due, enum tl_way way);
/* Finds today's reference that has the same content and no result. */
bool tl_given_same(struct tl_given *given, const struct tl_due *due, const struct tl_hash *said,
                   char reference[TL_GIVEN_REFERENCE]);
/* The reference of the entry that records a step as done. */
#define TL_GIVEN_ENTRY_REF 48u
#define TL_GIVEN_BACK      "-back" /* behind it, in the reference of a return */
void tl_given_entry_ref(char out[TL_GIVEN_ENTRY_REF], uint64_t leaf, const char *reference,
                        int32_t day);

/* The calls below go between these two, which lock out other writers. */
void tl_given_begin(struct tl_given *given);
TL_MUST_USE enum tl_status tl_given_end(struct tl_given *given, struct tl_why *why);
/* Stores a step under a new reference.  `pay_by` is the deadline in the letter, or TL_DATE_NONE. */
void tl_given_put(struct tl_given *given, const struct tl_due *due, enum tl_way way,
                  const char *reference, int32_t pay_by);
/* Sets the type and body of the entry that records a validation notice by letter. */
void tl_validation_entry(struct tl_entry *entry, union tl_body *body, const struct tl_due *due);
/* Whether that stored entry only represents a message that the ledger does not get. */
bool tl_given_is_off_ledger(const struct tl_entry *entry, const union tl_body *body);
/* Adds checksums of its content and address, and claims it. */
void tl_given_mark(struct tl_given *given, const struct tl_due *due, const char *reference,
                   const struct tl_hash *said, const struct tl_hash *address);
/* The row names this debt, and completes no step of it.  Its leaf is the one that opened it. */
void tl_given_only_named(struct tl_given *given, const struct tl_due *due, const char *reference);
/* Claims a stored reference again. */
void tl_given_claim(struct tl_given *given, const char *reference);
void tl_given_confirm(struct tl_given *given, const char *reference);
/* `claimed` is the tick of the claim: a later claim by another export stays. */
void tl_given_release(struct tl_given *given, const char *reference, int64_t claimed);
/* The row never left, though it was claimed or confirmed. */
void tl_given_take_back(struct tl_given *given, const char *reference);
/* The row came back for a fault of ours, which says nothing about its address. */
void tl_given_excuse(struct tl_given *given, const char *reference);
/* "returned" and an excuse are never replaced.  `sent_on` is TL_DATE_NONE for a call. */
void tl_given_result(struct tl_given *given, const char *reference, const char *result,
                     int32_t sent_on);

/* The leaf that a reference begins with; for private.h. */
uint64_t tl_given_leaf(const char *reference);

#endif
