/* returned_mail.h -- whether mail about any of a customer's debts came back from an address.
 *
 * Finding out reads all debts of the customer, so the answer is kept for the customer's other
 * steps.  It holds for one pass over an export's steps.  One thread. */
#ifndef TL_WORK_RETURNED_MAIL_H
#define TL_WORK_RETURNED_MAIL_H

#include "outgoing.h"

struct tl_returned_mail;

/* Borrows the export.  The caller frees the result with tl_mem_free. */
struct tl_returned_mail *tl_returned_mail_new(struct tl_outgoing *o);
/* Only a changed address counts as a correction.  Fails if the reporting database or the node
 * does. */
TL_MUST_USE enum tl_status tl_returned_mail_find(struct tl_returned_mail *mail,
                                                 const struct tl_due *due,
                                                 const struct tl_work_person *to, bool *returned,
                                                 struct tl_why *why);

#endif
