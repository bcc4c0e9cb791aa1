/* security_log.h -- who got in, who gave access, and what left as a file (16 CFR 314.4(c)(8)).
 *
 * An event goes into the caller's transaction, and into the system's journal, which no program of
 * the member can edit.  It never has a secret or a debtor's data.  Failures stay in the database's
 * handle.  One thread. */
#ifndef TL_RECORDS_SECURITY_LOG_H
#define TL_RECORDS_SECURITY_LOG_H

#include "db/db.h"

#define TL_SECURITY_LOG_DAYS 731

/* Who acts through a server.  All zero: this process's user, in a shell or as a service. */
struct tl_actor {
    char name[280];
    char address[48]; /* of the client; may be empty */
};

struct tl_security_event {
    const char *act; /* a word that programs read; docs/operate/security-log.md has them all */
    const char *subject;
};
void tl_security_event_add(struct tl_db *db, const struct tl_actor *actor,
                           struct tl_security_event event);

#endif
