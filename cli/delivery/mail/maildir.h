/* maildir.h -- a local mailbox with one file for each message.  One thread. */
#ifndef TL_SEND_MAILDIR_H
#define TL_SEND_MAILDIR_H

#include "email.h"

/* tl_maildir_make creates the folder with tmp, new and cur, for its owner alone. */
TL_MUST_USE enum tl_status tl_maildir_make(const char *folder, struct tl_why *why);
/* tl_maildir_deliver has the message on disk before it says TAKEN. */
void tl_maildir_deliver(const char *folder, const char *to, struct tl_bytes message,
                        struct tl_handoff *out);

#endif
