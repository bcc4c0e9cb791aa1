/* connection.h -- one of the member's connections to its books, opened for requests.
 *
 * Its slots in the records (records/connections.h):
 *   settings  what the member chose: vendor, and where they apply address, ca_file, authorize_url,
 *             token_url, redirect, client_id, user and secret; and from the sign-in company_id,
 * company_name, connected_on (the first day) and signed_in_s (the last time) tokens    and
 * tokens.pending, which the OAuth client keeps draft     and draft-tokens: the same of a sign-in in
 * progress, which leaves a working connection as it is
 *
 * records/books_reading.h has the slot "reading", balance.c the slot "balance", and unreadable.c
 * the slot "unreadable".
 *
 * A connection borrows its workspace, and must not be moved while it is open.  One thread. */
#ifndef TL_CONNECTION_H
#define TL_CONNECTION_H

#include "connectors/connector.h"
#include "records/connections.h"

#include "tl/file.h"
#include "tl/security.h"
#include "tl/workspace.h"

#define TL_CONNECTION_NAME_MAX 32u

struct tl_connection {
    struct tl_workspace *ws;
    struct tl_records *records;
    char name[TL_CONNECTION_NAME_MAX + 1u];
    struct tl_json *settings;
    const char *tokens_slot;
    struct tl_books_session session;
    struct tl_oauth_app oauth;
    struct tl_oauth_keeper keeper;
    char lock_path[TL_PATH_MAX];
};

/* tl_connection_open makes no request.  Close the connection, whatever this returns.
 * TL_ERR_NOT_FOUND: no connection to books has that name. */
TL_MUST_USE enum tl_status tl_connection_open(struct tl_connection *connection,
                                              struct tl_workspace *ws, const char *name,
                                              struct tl_why *why);
/* The same for a sign-in in progress.  It takes new settings; NULL reads the stored draft. */
TL_MUST_USE enum tl_status tl_connection_open_draft(struct tl_connection *connection,
                                                    struct tl_workspace *ws, const char *name,
                                                    struct tl_json *take, struct tl_why *why);
void tl_connection_close(struct tl_connection *connection);

#endif
