/* private.h -- what only the files of apps/serve/api share. */
#ifndef TL_SERVE_API_PRIVATE_H
#define TL_SERVE_API_PRIVATE_H

#include "request/request.h"

#include "tl/json.h"
#include "tl/post.h"
#include "tl/workspace.h"

/* steps: the steps of a request, in their order.  One that returns false has answered. */

/* routes.c: the routes in turn; NULL after the last. */
const struct tl_route *tl_route_at(size_t index);
/* Sets r->route, and puts the path's parameters into r->args. */
bool tl_api_route(struct tl_api_request *r);
/* The route's path has this parameter. */
bool tl_route_has(const struct tl_route *route, const char *name);

/* arguments.c: reads the query and the body, and checks the arguments. */
bool tl_api_arguments(struct tl_api_request *r);
/* Why the request reads personal data, or NULL.  A guest's always counts as one that does. */
const char *tl_api_purpose(const struct tl_api_request *r);

/* repeats.c: calls `perform`, unless the request's Idempotency-Key has an answer. */
void tl_api_once(struct tl_api_request *r, void (*perform)(struct tl_api_request *r));

/* perform.c: runs the route's handler or operation. */
void tl_api_perform(struct tl_api_request *r);

/* entries.c: pOST /v1/entries: raw entries, one or a list, through the key's write queue. */

extern const struct tl_operation tl_op_entries;
void tl_entries_handle(struct tl_api_request *r);
void tl_entries_describe(struct tl_json *operation, struct tl_json *document);

/* entry_schema.c: the JSON form of entries, from the tables of records. */

/* Puts a schema for each type into the OpenAPI document, and gives the caller a reference to their
 * union. */
struct tl_json *tl_entry_schema(struct tl_json *document);

/* The checks of the schema that tl_post does not make, since it also takes every value as text.
 * TL_ERR_DENIED: the type needs another right than to submit.  TL_ERR_USAGE: a value has the wrong
 * JSON type. */
TL_MUST_USE enum tl_status tl_entry_schema_check(const struct tl_post_request *request,
                                                 struct tl_why *why);

/* ---- stand_ins.c ----
 * What a token without `vault` calls a customer whose key is a name (ADR 96).
 *
 * A stand-in is a keyed hash of the name, so it is the same in every answer, and a request can use
 * it.  The workspace is the caller's, and no operation is under way on it. */

struct tl_stand_ins {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
};
/* `current` brings the reporting database up to date.  There is nothing to free. */
TL_MUST_USE enum tl_status tl_stand_ins_open(struct tl_stand_ins *out, struct tl_workspace *ws,
                                             bool current, struct tl_why *why);

/* Gives the caller the key itself, or its stand-in.  `case_id` is optional. */
struct tl_json *tl_stand_in_for(const struct tl_stand_ins *all, const char *key,
                                const char *case_id);

/* Gives the caller, for tl_mem_free, the customer that a request's text stands for.
 * TL_ERR_NOT_FOUND, in the same words: there is no such customer, or the text is a name. */
TL_MUST_USE enum tl_status tl_stand_in_read(const struct tl_stand_ins *all, const char *text,
                                            char **out, struct tl_why *why);

/* ---- redaction.c ----
 * Keeps personal data from a token without the right `vault`, on every route (ADR 96).
 *
 * Its key may well have that right, and the reporting database has names.  So the server checks
 * what goes into an operation and what comes out, and no route has to. */

/* tl_operation_run for the request.  Without the right, `customer` can be a stand-in, but no name.
 */
TL_MUST_USE enum tl_status tl_redact_run(struct tl_api_request *r, struct tl_lease *lease,
                                         struct tl_sink *sink, FILE *file, struct tl_why *why);

/* Without the right, the finished answer loses its personal columns, and a customer key that is a
 * name gets its stand-in.  That covers later pages and replayed answers.  No lease may be held. */
void tl_redact_answer(struct tl_api_request *r);

/* TL_ERR_DENIED: a raw entry of this type changes personal data, and the token lacks the right. */
TL_MUST_USE enum tl_status tl_redact_entry(const struct tl_api_request *r, const char *type,
                                           struct tl_why *why);

#endif
