/* seats.h -- which seat an account gets. */
#ifndef TL_STAFF_SEATS_H
#define TL_STAFF_SEATS_H

#include "account.h"

/* tl_seat_take gives the account the first seat that nobody has had, unless it has one that the
 * ledger still accepts.  In a transaction.  TL_ERR_LIMIT: none is free. */
TL_MUST_USE enum tl_status tl_seat_take(const struct tl_staff_directory *roster,
                                        struct tl_staff_account *account, struct tl_why *why);
/* Does nothing unless the workspace's key may revoke keys.  A repeat changes nothing. */
TL_MUST_USE enum tl_status tl_seat_revoke(struct tl_workspace *ws,
                                          const struct tl_staff_account *account,
                                          struct tl_why *why);

#endif
