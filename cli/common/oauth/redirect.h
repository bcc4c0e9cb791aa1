/* redirect.h -- waits for the address that a sign-in ends on: from a browser on this machine
 * (RFC 8252, section 7.3), or as a line that a person pastes.  One thread for each. */
#ifndef TL_OAUTH_REDIRECT_H
#define TL_OAUTH_REDIRECT_H

#include "oauth.h"

struct tl_redirect {
    int listener; /* -1: closed */
    uint16_t port;
};

/* tl_redirect_open listens on a free port of 127.0.0.1. */
TL_MUST_USE enum tl_status tl_redirect_open(struct tl_redirect *redirect, struct tl_why *why);
/* tl_redirect_finish gives the first such address to tl_oauth_finish, and tells the browser how
 * that went.  `pasted` is a descriptor, whose end ends nothing.  TL_ERR_TIMEOUT: none came. */
TL_MUST_USE enum tl_status tl_redirect_finish(const struct tl_redirect *redirect,
                                              const struct tl_oauth_app *app, int pasted,
                                              struct tl_why *why);
void tl_redirect_close(struct tl_redirect *redirect);

#endif
