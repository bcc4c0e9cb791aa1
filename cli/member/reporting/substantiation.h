/* substantiation.h -- New York's answer to a dispute of a charged-off debt, 23 NYCRR 1.4.
 *
 * A collector may treat any such dispute, oral or written, as the request for substantiation.  It
 * then stops collecting, and has 60 days to send the documents. */
#ifndef TL_BOOK_SUBSTANTIATION_H
#define TL_BOOK_SUBSTANTIATION_H

#include "tl/case.h"

#define TL_SUBSTANTIATION_RULE "23 NYCRR 1.4"

/* The last day to substantiate the debt, or TL_DATE_NONE if this dispute does not ask for it. */
int32_t tl_substantiation_due(const struct tl_case *c, const struct tl_open_dispute *dispute);
/* The open dispute is a request for the original creditor. */
bool tl_dispute_asks_for_creditor(const struct tl_open_dispute *dispute);

#endif
