/* connect.h -- a client out of what a command is told: options, variables, a context. */
#ifndef TL_CONNECT_H
#define TL_CONNECT_H

#include "client/client.h"
#include "context.h"
#include "opt.h"

struct tl_connection {
    struct tl_genesis_file genesis;
    struct tl_keyfile key;
    struct tl_client *client;
    struct tl_told *told;           /* what the client borrows; NULL: nothing */
    char address[TL_PATH_MAX + 8u]; /* of the node, as long as the client */
};

/* tl_connect opens what is named (context.h); says why on failure. */
TL_MUST_USE enum tl_status tl_connect(struct tl_connection *connection, const struct tl_args *args);
/* tl_connect_try is for who can do without: false, and no word of it, where no node can be asked.
 */
TL_MUST_USE bool tl_connect_try(struct tl_connection *connection, const struct tl_args *args);
void tl_disconnect(struct tl_connection *connection);

/* tl_ask is tl_client_call that says why on failure: "cannot WHAT: ...". */
TL_MUST_USE enum tl_status tl_ask(struct tl_client *client, const char *what,
                                  const struct tl_exchange *exchange);

#endif
