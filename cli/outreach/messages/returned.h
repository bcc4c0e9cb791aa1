/* returned.h -- finds the email that a bounce is about, where a relay replaced its Message-ID. */
#ifndef TL_MESSAGES_RETURNED_H
#define TL_MESSAGES_RETURNED_H

#include "journal.h"

/* tl_returned_find sets *out to the latest recent email to `address` that has the subject of
 * `failure`.  False: there is none, so the bounce is of email that staff wrote.  Errors stay in the
 * records. */
bool tl_returned_find(struct tl_records *records, const struct tl_inbound *failure,
                      const struct tl_alias *address, struct tl_journal_row *out);

#endif
