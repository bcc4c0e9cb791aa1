/* private.h -- what only the files of apps/serve/http share. */
#ifndef TL_SERVE_HTTP_PRIVATE_H
#define TL_SERVE_HTTP_PRIVATE_H

#include "http.h"

/* ---- connections.c ----
 * Watches the server's connections, so that slow ones cannot keep others out.
 *
 * It ends a connection by shutting its socket down; the owner closes it after
 * tl_connection_remove.  Thread safe. */

enum tl_connection_state {
    TL_CONNECTION_IDLE,
    TL_CONNECTION_READING,
    TL_CONNECTION_UPLOADING,
    TL_CONNECTION_WORKING, /* it is never ended in this state */
    TL_CONNECTION_WRITING
};

struct tl_connections;
struct tl_http_connection;

struct tl_connections *tl_connections_new(const struct tl_http_options *options);
/* Waits, for a while, until no request is at work or being answered. */
void tl_connections_drain(struct tl_connections *all);
void tl_connections_free(struct tl_connections *all);

struct tl_http_connection *tl_connection_add(struct tl_connections *all, int fd);
void tl_connection_remove(struct tl_http_connection *one);
/* False: it was ended.  Or the state is WORKING, and there is no place for more work. */
bool tl_connection_enter(struct tl_http_connection *one, enum tl_connection_state state);
/* Waits until all uploads together fit TL_HTTP_UPLOAD_MAX.  Call it with 0 to give the room back.
 * False: the connection was ended meanwhile, or the server stops. */
bool tl_connection_reserve(struct tl_http_connection *one, size_t bytes);
void tl_connection_trust(struct tl_http_connection *one);

/* socket.c: opens the server's listening socket. */

/* The caller closes *fd.  Fails as tl_httpd_start does. */
TL_MUST_USE enum tl_status tl_httpd_listen(const char *address, int *fd,
                                           struct tl_http_bound *bound, struct tl_why *why);

#endif
