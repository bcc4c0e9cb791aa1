/* introduces.h -- the few leaves that tell how a debt came to the ledger, and whose it is. */
#ifndef TL_BOOK_INTRODUCES_H
#define TL_BOOK_INTRODUCES_H

/* A query gets their index only with this very condition.  For a list after IN, SQLite would fill a
 * temporary table at each INSERT. */
#define TL_BOOK_INTRODUCES "(type = 'VAULT_PUT' OR type = 'TAKEN_OVER' OR type = 'AGREEMENT')"

#endif
