/* tables.h -- what the files about tokens share.  Their tables are in tables/member_tables.c. */
#ifndef TL_TOKENS_TABLES_H
#define TL_TOKENS_TABLES_H

#include "workspace/inside.h"

#include "tl/json.h"

/* Gives a row the time as ISO 8601 in UTC, unless it is 0. */
void tl_token_set_time(struct tl_json *row, const char *key, int64_t time_s);

#endif
