/* db_schema_name.h -- which PostgreSQL schema a connection's `options` name.
 *
 * The client reads search_path itself and does not send it: a transaction pooler refuses or drops
 * startup options.  Pure; any thread. */
#ifndef TL_DB_SCHEMA_NAME_H
#define TL_DB_SCHEMA_NAME_H

#include "tl/why.h"

/* The server cuts names at 63 bytes. */
#define TL_DB_SCHEMA_MAX 256u

/* tl_db_schema_take removes search_path from `options` and writes its first name to `schema`, which
 * stays as it is if there is none.  TL_ERR_USAGE: the name is malformed or too long. */
TL_MUST_USE enum tl_status tl_db_schema_take(char *options, char schema[TL_DB_SCHEMA_MAX],
                                             struct tl_why *why);

#endif
