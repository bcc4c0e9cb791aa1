/* connections.h -- watches the server's connections, so that slow ones cannot keep others out.
 *
 * It ends a connection by shutting its socket down; the owner closes it after
 * tl_connection_remove.  Thread safe. */
#ifndef TL_SERVE_CONNECTIONS_H
#define TL_SERVE_CONNECTIONS_H

#include "http.h"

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
void tl_connection_trust(struct tl_http_connection *one);

#endif
