/* doubts.h -- email addresses that get nothing until a person has checked them.
 *
 * Nothing is corrected here.  The status "good" ends a doubt for that customer's debts.  Failures
 * of the databases stay in their handles.  One thread. */
#ifndef TL_WORK_DOUBTS_H
#define TL_WORK_DOUBTS_H

#include "due.h"
#include "reasons.h"

struct tl_doubter {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_json *shared; /* an object that remembers which mailboxes are; optional */
};

/* TL_DELAY_EMAIL_TYPO, TL_DELAY_EMAIL_SHARED, or TL_DELAY_OTHER if there is no doubt.  For a
 * consumer, it may read the others at that address from the vault.  It finds them in the search
 * index, so bring that up to date first. */
enum tl_reason_code tl_email_doubt(const struct tl_doubter *doubter, const struct tl_due *due,
                                   const char *email);

#endif
