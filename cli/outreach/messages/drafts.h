/* drafts.h -- how the sender heeds what staff have decided in the outbox.
 *
 *   drafts.c        whether a message may go as it is, and what its draft changes
 *   planned.c       rows for messages that no due step asks for
 *   own_messages.c  sends those
 *   thanks.h        drafts that thank for payments
 *   monthly.h       drafts of the monthly statements
 *   skips.c         records skipped steps
 *
 * Failures stay in the databases' handles, where no status is returned. */
#ifndef TL_MESSAGES_DRAFTS_H
#define TL_MESSAGES_DRAFTS_H

#include "pass.h"

#include "pipeline/customer_debts.h"
#include "records/drafts.h"

/* In the sender's table: an enum tl_outbox_approval. */
#define TL_SENDER_APPROVAL "approval"
/* Likewise: it grows with each change to the drafts. */
#define TL_SENDER_CHANGES "outbox_changes"

/* ---- drafts.c ---- */

enum tl_draft_verdict {
    TL_VERDICT_GOES,
    TL_VERDICT_UNAPPROVED,
    TL_VERDICT_CHANGED, /* staff's words may be out of date */
    TL_VERDICT_SKIPPED
};
/* What a row is about, apart from interest: its debts, what was paid, its kind and its address. */
#define TL_ABOUT_TEXT 17u
struct tl_row_draft {
    struct tl_stored_draft draft; /* without an id if there is none; free its body */
    char about[TL_ABOUT_TEXT];
    char seal[TL_ABOUT_TEXT]; /* "" until it is needed */
    int64_t total_minor;
    enum tl_draft_verdict verdict;
    bool approved;
    bool needs_approval;
};
/* p->own is the draft of a row from tl_own_row_make.  `to` is the address, or "". */
void tl_row_draft_read(struct tl_row_draft *out, const struct tl_pass *p, struct tl_outgoing *o,
                       const struct tl_outgoing_row *row, const char *to);
/* The caller's facts of the row's message, without staff's words. */
struct tl_json *tl_row_facts(const struct tl_pass *p, struct tl_outgoing *o,
                             const struct tl_outgoing_row *row);
/* Adds "envelope" (envelope.h) to those of an email, for its seal and for the outbox. */
void tl_row_add_envelope(struct tl_json *facts, const struct tl_pass *p, struct tl_outgoing *o,
                         const struct tl_outgoing_row *row, const struct tl_stored_draft *draft);
/* Sets `seal` for those facts with the draft's words.  It stays "" if they cannot be composed. */
void tl_row_draft_seal(struct tl_row_draft *judged, const struct tl_records *records,
                       const struct tl_wording *wording, const struct tl_json *facts);
/* Under the records' lock: whether that is still so. */
bool tl_row_draft_stands(const struct tl_row_draft *judged, bool own, struct tl_outgoing *o,
                         const struct tl_outgoing_row *row, const char *to);
/* Without a reason if the message may go. */
struct tl_delay tl_verdict_delay(enum tl_draft_verdict verdict);
/* The law or an agreement asks for such a message, so staff cannot change it. */
bool tl_due_is_required(const struct tl_due *due);
struct tl_step_name tl_step_of(const struct tl_due *due);
/* Sets the id of a new draft.  It follows from `ref`, or is random if that is NULL. */
void tl_draft_name(struct tl_stored_draft *draft, const struct tl_records *records,
                   const char *ref);
/* An own draft that has only staff's words, and none of the usual wording. */
static inline bool tl_draft_is_written(const struct tl_stored_draft *draft)
{
    return draft->kind == TL_DRAFT_OWN && tl_json_get(draft->body, "standard") == NULL;
}
/* Thanks or a monthly statement.  Nobody asked for it, so it is dropped if it cannot go out. */
bool tl_draft_is_automatic(const struct tl_stored_draft *draft);
/* The step of an own draft's message; NULL if that is the row's. */
const char *tl_draft_step(const struct tl_stored_draft *draft);
/* Adds staff's words and the names of their files to the facts. */
void tl_drafts_dress(const struct tl_stored_draft *draft, struct tl_json *facts);
/* Adds those names to the words that prove the message. */
void tl_drafts_note_files(const struct tl_stored_draft *draft, struct tl_json *words);
/* Staff want the step's message today, whatever the member's own hours and pauses are. */
bool tl_step_is_hurried(const struct tl_pass *p, const struct tl_due *due);
/* In the transaction that puts the message into the journal. */
void tl_drafts_note_sent(struct tl_records *records, const struct tl_stored_draft *draft,
                         const char *message);

/* ---- timing.c ---- */

/* For the agenda: why the whole of p->day has no hour left for the step.  Unless that lasts,
 * `retry_s` is the end of the next day that has one. */
#define TL_DAY_END_S(day) ((int64_t)(day)*86400 + 86399)
struct tl_delay tl_timing_day(struct tl_pass *p, const struct tl_due *due, enum tl_way way);

/* ---- planned.c ---- */

struct tl_own_row {
    struct tl_outgoing o;
    struct tl_json *statement;   /* the facts of one that is attached */
    char reason[TL_REASON_TEXT]; /* why it cannot go out; "" if it can */
    struct tl_outgoing_row *row; /* NULL: the reason leaves nothing to show */
    bool outdated;               /* a monthly statement that no later day will send */
};
/* Makes the email of an own or early draft, with every check of an export.  `now_s` is as in
 * tl_outgoing.  Call tl_own_row_free after a failure too. */
TL_MUST_USE enum tl_status tl_own_row_make(struct tl_own_row *out, const struct tl_pass *p,
                                           const struct tl_stored_draft *draft, int64_t now_s,
                                           struct tl_why *why);
void tl_own_row_free(struct tl_own_row *own);

/* ---- what the agenda shares with a real pass ---- */

/* guards.c: how many messages count toward the daily cap of p->day. */
uint64_t tl_guards_sent_today(const struct tl_pass *p);
/* keep.c: in a transaction, files a message under its debts and its reader. */
void tl_message_keep_debts(struct tl_records *records, const struct tl_outgoing_row *row,
                           const char *message, int32_t day);
/* pages.c: frees a pass that was made with tl_mem_new. */
void tl_pass_free(struct tl_pass *p);

/* ---- own_messages.c ---- */

/* Notes why the draft was not sent, and until when the sender leaves it alone. */
void tl_own_message_waits(struct tl_pass *p, const struct tl_stored_draft *draft,
                          struct tl_delay wait);
TL_MUST_USE enum tl_status tl_own_messages_send(struct tl_pass *p, struct tl_why *why);

/* ---- skips.c ---- */

/* Records, with the workspace's key, that a due step needs no message. */
TL_MUST_USE enum tl_status tl_skip_post(struct tl_workspace *ws, const struct tl_step_name *step,
                                        bool sent_early, struct tl_why *why);
/* Before the queue is loaded.  Except in a dry run, it does so for the steps of drafts that have
 * fallen due, and deletes drafts whose steps are gone. */
TL_MUST_USE enum tl_status tl_drafts_begin(struct tl_pass *p, struct tl_why *why);

#endif
