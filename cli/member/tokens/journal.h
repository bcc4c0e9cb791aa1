/* journal.h -- what a server notes of its requests in the member's records (ADR 56).
 *
 * A write with an idempotency key is claimed before it runs, and gets its reply afterward.  The
 * reply is encrypted under the request itself, which is not stored.  So only a repeat of that
 * request can open it.  An erasure removes every reply that has a purpose.  One thread. */
#ifndef TL_TOKENS_JOURNAL_H
#define TL_TOKENS_JOURNAL_H

#include "tl/hash.h"
#include "tl/workspace.h"

#define TL_JOURNAL_DAYS     30
#define TL_JOURNAL_REF_TEXT 25u

enum tl_noting { TL_NOTE_CLAIM, TL_NOTE_REPLY, TL_NOTE_READ };
enum tl_claimed { TL_CLAIM_RUN, TL_CLAIM_ANSWERED, TL_CLAIM_DIFFERS };

struct tl_request_note {
    enum tl_noting what;
    const char *token; /* its name */
    int64_t code;      /* of the reply */
    /* A claim and its reply. */
    const char *key;
    struct tl_hash content;
    enum tl_claimed claimed;
    int32_t day;                   /* on which the request first came */
    char ref[TL_JOURNAL_REF_TEXT]; /* for the ledger; it follows from the token's name and key */
    char *reply;                   /* a claim that was answered sets it; the caller frees it */
    size_t reply_len;
    /* A read of personal data. */
    const char *operation;
    const char *purpose; /* also of a reply that has personal data */
    const char *case_id; /* optional */
};

/* Writes all notes in one transaction, which is on disk when it returns. */
TL_MUST_USE enum tl_status tl_request_notes_write(struct tl_workspace *ws,
                                                  struct tl_request_note *const *notes,
                                                  size_t count, struct tl_why *why);

#endif
