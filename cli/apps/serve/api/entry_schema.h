/* entry_schema.h -- the JSON form of entries, from the tables of records. */
#ifndef TL_SERVE_ENTRY_SCHEMA_H
#define TL_SERVE_ENTRY_SCHEMA_H

#include "tl/post.h"

/* Puts a schema for each type into the OpenAPI document, and gives the caller a reference to their
 * union. */
struct tl_json *tl_entry_schema(struct tl_json *document);

/* The checks of the schema that tl_post does not make, since it also takes every value as text.
 * TL_ERR_DENIED: the type needs another right than to submit.  TL_ERR_USAGE: a value has the wrong
 * JSON type. */
TL_MUST_USE enum tl_status tl_entry_schema_check(const struct tl_post_request *request,
                                                 struct tl_why *why);

#endif
