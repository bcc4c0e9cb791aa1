/* private.h -- what only the files of member/staff share. */
#ifndef TL_MEMBER_STAFF_PRIVATE_H
#define TL_MEMBER_STAFF_PRIVATE_H

#include "account.h"

/* seats.c: which seat an account gets. */

/* tl_seat_take gives the account the first seat that nobody has had, unless it has one that the
 * ledger still accepts.  In a transaction.  TL_ERR_LIMIT: none is free. */
TL_MUST_USE enum tl_status tl_seat_take(const struct tl_staff_directory *roster,
                                        struct tl_staff_account *account, struct tl_why *why);
/* Does nothing unless the workspace's key may revoke keys.  A repeat changes nothing. */
TL_MUST_USE enum tl_status tl_seat_revoke(struct tl_workspace *ws,
                                          const struct tl_staff_account *account,
                                          struct tl_why *why);

/* sign_in.c: the secret of an authenticator app, which the account's key encrypts. */

/* Encrypts that of `before` for the key that `after` has.  False: it is damaged. */
bool tl_staff_codes_move(struct tl_staff_account *after, const struct tl_staff_account *before);

/* sessions.c: begins a session (tl/sessions.h). */

/* It also saves the account.  In a transaction. */
void tl_session_begin(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                      char secret[TL_SESSION_TEXT]);
/* The same with a secret that the browser has already. */
void tl_session_open(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                     const char *secret);

#endif
