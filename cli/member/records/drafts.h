/* drafts.h -- what staff have decided about messages that are still to go out.
 *
 * A draft belongs to the steps of the schedule that it names, or is a message of its own.  It is
 * pending until the sender has put a message for it into the journal, and again if that did not
 * leave.  Failures stay in records->db, where no status is returned. */
#ifndef TL_RECORDS_DRAFTS_H
#define TL_RECORDS_DRAFTS_H

#include "messages.h"

/* The numbers are stored, and stand in this file's SQL. */
enum tl_draft_kind {
    TL_DRAFT_STEP,  /* changes the message of its steps */
    TL_DRAFT_OWN,   /* a message that no step asks for */
    TL_DRAFT_EARLY, /* the message of steps that are not due yet, to go out today */
    TL_DRAFT_SKIP   /* its steps get no message */
};
/* For a WHERE clause on `draft d`. */
#define TL_DRAFT_PENDING                                                                           \
    " (d.message = '' OR EXISTS (SELECT 1 FROM message m WHERE m.id = d.message AND m.state ="     \
    " 'unsent'))"

#define TL_DRAFT_ID_TEXT 21u
#define TL_DRAFT_WAITS   400u
struct tl_stored_draft {
    char id[TL_DRAFT_ID_TEXT]; /* "": there is none */
    enum tl_draft_kind kind;
    struct tl_id case_id;
    char reply[33];  /* that it answers; or "" */
    int64_t version; /* 0: it is not stored yet */
    int64_t changed_s;
    int32_t now_on;             /* the day on which it need not wait for its time; 0: none */
    char message[21];           /* the journal's id; or "" */
    char waits[TL_DRAFT_WAITS]; /* why the last pass did not send it */
    /* Encrypted, and the holder's to free.  Each key is optional:
     *   subject, text, approved
     *   about, total_minor, meant_on   the message and its day, as staff saw them
     *   seal                       of the message that was approved
     *   from_on, skipped           of a draft that is ahead: its day, and a flag
     *   debtor, to, thread, references     of an answer
     *   automated                  a flag: the assistant wrote it
     *   standard                   thanks, statement or reminder: the usual wording serves
     *   monthly                    a flag: it is one of the monthly statements
     *   payer, paid                of thanks (messages/thanks.h)
     *   statement                  a flag: the sender attaches one
     *   files                      the names of those in records/message_files.h */
    struct tl_json *body;
};

/* Staff can decide about a monthly statement before its day (messages/monthly.h).  The sender
 * leaves that draft alone until it stores the month's statements.  Until then, its row has this
 * code. */
#define TL_DRAFT_AHEAD "'ahead'"
static inline bool tl_draft_is_ahead(const struct tl_stored_draft *draft)
{
    return tl_json_get_int(draft->body, "from_on") != 0;
}

/* One step of one debt, such as "reminder-20260302". */
#define TL_STEP_KEY 40u
struct tl_step_name {
    struct tl_id case_id;
    uint8_t kind; /* enum tl_action_kind */
    int32_t on;   /* the day on which it falls due */
};
const char *tl_step_key(char out[TL_STEP_KEY], const struct tl_step_name *step);

#define TL_DRAFT_SELECT                                                                            \
    "SELECT d.id, d.kind, d.case_id, d.reply, d.version, d.changed_s, d.now_on, d.message,"        \
    " d.waits, d.sealed FROM draft d WHERE "
struct tl_stored_drafts {
    struct tl_stored_draft *item;
    size_t count;
    size_t cap;
};
/* All rows of a query that begins with TL_DRAFT_SELECT.  Free them with tl_drafts_free. */
struct tl_stored_drafts tl_drafts_read(struct tl_records *records, const char *sql,
                                       const struct tl_cell *cells, size_t count);
void tl_drafts_free(struct tl_stored_drafts *drafts);
/* False: there is none, and *out is zero. */
bool tl_drafts_find(struct tl_records *records, const char *id, struct tl_stored_draft *out);
bool tl_drafts_of_step(struct tl_records *records, const struct tl_step_name *step,
                       struct tl_stored_draft *out);
/* *out is the caller's to free with tl_mem_free.  Returns how many steps it has. */
size_t tl_drafts_steps(struct tl_records *records, const char *id, struct tl_step_name **out);

/* The references of the records that stand for a step's message begin with these, and go on with
 * the step's key. */
#define TL_SKIP_REF  "skip-"
#define TL_EARLY_REF "early-"
/* The key that last changed the draft behind a record of the sender's.  False: there is none. */
bool tl_drafts_author(struct tl_records *records, const char *case_id, const char *ref,
                      struct tl_pubkey *out);

/* ---- in a transaction ---- */

/* Adds or replaces it, and counts up its version.  False: it was changed or sent meanwhile. */
bool tl_drafts_keep(struct tl_records *records, struct tl_stored_draft *draft,
                    const struct tl_pubkey *author);
/* The draft names this debt, so an erasure finds it. */
void tl_drafts_add_case(struct tl_records *records, const char *id, const struct tl_id *case_id);
/* The step leaves any other draft. */
void tl_drafts_add_step(struct tl_records *records, const char *id,
                        const struct tl_step_name *step);
/* With its files.  False: it was changed or sent meanwhile. */
bool tl_drafts_drop(struct tl_records *records, const struct tl_stored_draft *draft);
/* Deletes the drafts that name the case. */
void tl_drafts_erase(struct tl_records *records, const struct tl_id *case_id);

#endif
