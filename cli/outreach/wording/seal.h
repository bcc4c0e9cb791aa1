/* seal.h -- a hash of what a message says, which time alone does not change. */
#ifndef TL_WORDING_SEAL_H
#define TL_WORDING_SEAL_H

#include "compose.h"

#include "tl/hash.h"

/* After so many days past due, "when you can" is too soft. */
#define TL_LONG_DAYS 30

/* Composes the message, and hashes its channel, subject, text, page, the names of its files, and
 * its envelope (messages/envelope.h).  Stand-ins take the place of its date, of the dates and
 * counts that follow from that, of its links, and of the amounts that earn interest.  False: it
 * cannot be composed. */
TL_MUST_USE bool tl_wording_seal(struct tl_hash *out, const struct tl_wording *wording,
                                 const struct tl_json *facts);

#endif
