/* portal_user.h -- opens a member's records and its node's socket to the portal's system user. */
#ifndef TL_SETUP_PORTAL_USER_H
#define TL_SETUP_PORTAL_USER_H

#include "tl/why.h"

#define TL_PORTAL_USER "tallystick-portal"
#define TL_PORTAL_SECRETS                                                                          \
    "portal" /* a folder of the member's directory that only that user reads */

/* tl_portal_user_admit is for root, and can be repeated.  Records that a group already shares keep
 * that group.  TL_ERR_DENIED: a user is missing, or is not in the group; nothing has changed. */
TL_MUST_USE enum tl_status tl_portal_user_admit(const char *dir, struct tl_why *why);

#endif
