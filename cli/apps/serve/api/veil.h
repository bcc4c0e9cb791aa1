/* veil.h -- keeps personal data from a token without the right `vault`, on every route (ADR 96).
 *
 * Its key may well have that right, and the reporting database has names.  So the server checks
 * what goes into an operation and what comes out, and no route has to. */
#ifndef TL_SERVE_VEIL_H
#define TL_SERVE_VEIL_H

#include "request/request.h"

/* tl_operation_run for the request.  Without the right, `customer` can be a stand-in, but no name.
 */
TL_MUST_USE enum tl_status tl_veil_run(struct tl_api_request *r, struct tl_lease *lease,
                                       struct tl_sink *sink, FILE *file, struct tl_why *why);

/* Without the right, the finished answer loses its personal columns, and a customer key that is a
 * name gets its stand-in.  That covers later pages and replayed answers.  No lease may be held. */
void tl_veil_answer(struct tl_api_request *r);

/* TL_ERR_DENIED: a raw entry of this type changes personal data, and the token lacks the right. */
TL_MUST_USE enum tl_status tl_veil_entry(const struct tl_api_request *r, const char *type,
                                         struct tl_why *why);

#endif
