/* url_host.h -- the host that a URL names.  Any thread; a result borrows the URL. */
#ifndef TL_URL_HOST_H
#define TL_URL_HOST_H

#include "tl/bytes.h"

/* tl_server_of gives host and port of SCHEME://HOST:PORT/PATH, or nothing. */
struct tl_bytes tl_server_of(const char *url);
bool tl_server_is_loopback(const char *url);

#endif
