/* thanks.h -- emails of thanks for payments.
 *
 * The sender follows the payments of the reporting database, and keeps one own draft (drafts.h) for
 * each customer who has paid.  The draft names only debts and days.  The amounts are read when the
 * email is written, so a payment that was corrected or came back meanwhile is not in it.
 *
 * Failures stay in the databases' handles, where no status is returned.  One thread. */
#ifndef TL_MESSAGES_THANKS_H
#define TL_MESSAGES_THANKS_H

#include "drafts.h"

#define TL_STEP_THANKS "thanks"

bool tl_draft_is_thanks(const struct tl_stored_draft *draft);
bool tl_thanks_are_on(struct tl_records *records);
/* In a transaction.  Payments that the book has already get none. */
void tl_thanks_switch(struct tl_records *records, const struct tl_casebook *book, bool on);

/* Makes or extends the drafts for payments that are new since the last call. */
TL_MUST_USE enum tl_status tl_thanks_collect(struct tl_pass *p, struct tl_why *why);

/* After the own drafts were tried: notes in the pass whose thanks still wait their hour. */
void tl_thanks_note_coming(struct tl_pass *p);
/* A step waits for those, so that nobody is asked for money first and thanked afterward. */
struct tl_delay tl_thanks_wait(const struct tl_pass *p, const struct tl_due *due);

struct tl_thanked_part {
    struct tl_id case_id;
    int64_t paid_minor;
};
struct tl_thanked {
    struct tl_thanked_part *part; /* tl_mem_free; the email is recorded on the first */
    size_t count;                 /* 0: nothing is left to thank for */
    size_t cap;
    int32_t paid_on; /* none if there are several days */
};
struct tl_thanked tl_thanks_read(struct tl_outgoing *o, const struct tl_stored_draft *draft);
/* Turns a row about the first debt into one that names all.  *may: each may be named in it. */
TL_MUST_USE enum tl_status tl_thanks_fill(struct tl_outgoing *o, struct tl_outgoing_row *row,
                                          const struct tl_thanked *paid, bool *may,
                                          struct tl_why *why);

#endif
