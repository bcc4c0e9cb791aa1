/* business_date.h -- the last day that is over on the ledger a node keeps. */
#ifndef TL_BUSINESS_DATE_H
#define TL_BUSINESS_DATE_H

#include "client.h"

/* tl_business_date asks for it; *closed_on is TL_DATE_NONE when no day was closed yet. */
TL_MUST_USE enum tl_status tl_business_date(struct tl_client *client, int32_t *closed_on,
                                            struct tl_why *why);
/* tl_business_work asks the same, and whether some of what falls due by then is still to be done;
 * a node of the first release does not say, and *left is false. */
TL_MUST_USE enum tl_status tl_business_work(struct tl_client *client, int32_t *closed_on,
                                            bool *left, struct tl_why *why);

#endif
