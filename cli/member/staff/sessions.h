/* sessions.h -- begins a session (tl/sessions.h). */
#ifndef TL_STAFF_SESSIONS_H
#define TL_STAFF_SESSIONS_H

#include "account.h"

/* It also saves the account.  In a transaction. */
void tl_session_begin(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                      char secret[TL_SESSION_TEXT]);
/* The same with a secret that the browser has already. */
void tl_session_open(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                     const char *secret);

#endif
