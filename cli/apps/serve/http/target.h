/* target.h -- splits and decodes the path and query of a request. */
#ifndef TL_SERVE_TARGET_H
#define TL_SERVE_TARGET_H

#include "tl/json.h"
#include "tl/why.h"

struct tl_http_target {
    struct tl_json *path;  /* an array of its segments */
    struct tl_json *query; /* for each name, an array of its texts */
};

/* Free *out also after a failure.  TL_ERR_ENCODING: an escape is broken, or the text is not UTF-8
 * or has a zero byte. */
TL_MUST_USE enum tl_status tl_http_target_read(struct tl_http_target *out, const char *text,
                                               struct tl_why *why);
/* Adds the pairs of a query, or of a form's body, to the object.  It fails likewise. */
TL_MUST_USE enum tl_status tl_http_query_read(struct tl_json *query, const char *text,
                                              struct tl_why *why);
void tl_http_target_free(struct tl_http_target *target);

#endif
