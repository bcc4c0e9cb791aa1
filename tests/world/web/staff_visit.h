/* staff_visit.h -- signs staff and guests in to SITE_STAFF, which must be running.
 *
 * Afterward, read pages with browser.h.  A refused sign-in fails the test.  Pages live until
 * forget(). */
#ifndef TL_WORLD_STAFF_VISIT_H
#define TL_WORLD_STAFF_VISIT_H

#include "site.h"

/* Plain data. */
struct site_user {
    struct browser browser;
    char email[64];
    char organization[16]; /* a guest signs in with this code */
    bool guest;
};

/* Invites an admin of the member, who accepts. */
void staff_join(struct site_user *user, const char *email);
/* Accepts the link that `tally guest invite` or `tally guest link` gave, as the guest's admin. */
void guest_join(struct site_user *user, const char *email, const char *link);

/* Gets a page, and first signs in again if the session has ended.  Today is "/".  A guest's paths
 * leave out "/guest": "/", "/accounts", "/statements", "/statements/2070-06". */
const struct page *user_get(struct site_user *user, const char *path);
/* A client uploads a CSV file of consumers' accounts.  Gives the page with the result, or NULL if
 * the upload was not offered.  For businesses, submit that form with "debts" as "commercial". */
const struct page *guest_upload(struct site_user *user, const char *path);

#endif
