/* activity.h -- tl_debtor_did, for a caller that has a transaction open.  Failures stay in
 * records->db.
 */
#ifndef TL_DEBTOR_ACTIVITY_H
#define TL_DEBTOR_ACTIVITY_H

#include "records/records.h"

#include "tl/debtor.h"

#define TL_DEED_SIGN_IN "sign_in"

void tl_deed_put(struct tl_records *records, const struct tl_deed *deed, char id[TL_DEED_ID_TEXT]);

#endif
