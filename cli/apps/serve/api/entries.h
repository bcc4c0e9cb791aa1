/* entries.h -- POST /v1/entries: raw entries, one or a list, through the key's write queue. */
#ifndef TL_SERVE_ENTRIES_H
#define TL_SERVE_ENTRIES_H

#include "request/request.h"

extern const struct tl_operation tl_op_entries;
void tl_entries_handle(struct tl_api_request *r);
void tl_entries_describe(struct tl_json *operation, struct tl_json *document);

#endif
