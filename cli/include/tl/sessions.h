/* tl/sessions.h -- who is signed in to the pages, and whose data they saw.
 *
 * The member's records keep only the hash of a session's secret.  tl/workspace.h has the rules for
 * errors, ownership and threads.  None of these calls needs the node. */
#ifndef TL_SESSIONS_H
#define TL_SESSIONS_H

#include "tl/keyfile.h"
#include "tl/roles.h"
#include "tl/workspace.h"

#define TL_SESSION_IDLE_S   (30 * 60)
#define TL_SESSION_LIFE_S   (12 * 60 * 60)
#define TL_SESSION_TEXT     64u /* a secret, in characters that need no escaping, and a terminator */
#define TL_STAFF_LOGIN_TEXT 129u
#define TL_STAFF_NAME_TEXT  129u

struct tl_staff_member {
    int64_t id; /* never used again */
    char login[TL_STAFF_LOGIN_TEXT];
    char name[TL_STAFF_NAME_TEXT];
    enum tl_staff_role role;
    struct tl_pubkey key; /* of the seat */
    char key_path[TL_PATH_MAX];
    bool has_codes;   /* signing in takes a code of an authenticator app */
    bool by_provider; /* the person signs in through the identity provider, and has no password */
};

/* tl_session_find reads the account as it is now, and notes that the session is in use.
 * TL_ERR_NOT_FOUND: it is unknown or has ended. */
TL_MUST_USE enum tl_status tl_session_find(struct tl_workspace *ws, const char *secret,
                                           struct tl_staff_member *out, struct tl_why *why);

/* One page's view of personal data. */
struct tl_staff_read {
    int64_t staff;
    const char *page;          /* such as "case" */
    const struct tl_id *cases; /* whose data it showed; none: a file or a list without cases */
    size_t case_count;
};
/* Returns when it is on disk. */
TL_MUST_USE enum tl_status tl_staff_log_read(struct tl_workspace *ws,
                                             const struct tl_staff_read *read, struct tl_why *why);

#endif
