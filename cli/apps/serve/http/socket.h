/* socket.h -- opens the server's listening socket. */
#ifndef TL_SERVE_SOCKET_H
#define TL_SERVE_SOCKET_H

#include "http.h"

/* The caller closes *fd.  Fails as tl_httpd_start does. */
TL_MUST_USE enum tl_status tl_httpd_listen(const char *address, int *fd,
                                           struct tl_http_bound *bound, struct tl_why *why);

#endif
