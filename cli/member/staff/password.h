/* password.h -- hashes of passwords, with Argon2id.  Any thread. */
#ifndef TL_STAFF_PASSWORD_H
#define TL_STAFF_PASSWORD_H

#include "tl/why.h"

#define TL_PASSWORD_HASH_TEXT 128u

struct tl_new_password {
    const char *text;
    const char *field; /* that a refusal names */
    const char *login; /* optional */
};
/* TL_ERR_USAGE: it is too short, too long, or easy to guess. */
TL_MUST_USE enum tl_status tl_password_hash(char hash[TL_PASSWORD_HASH_TEXT],
                                            struct tl_new_password password, struct tl_why *why);
/* An empty hash matches nothing, and takes as long as any other. */
bool tl_password_matches(const char *hash, const char *password);

#endif
