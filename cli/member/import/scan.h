/* scan.h -- all cases that a filter takes, page by page. */
#ifndef TL_SCAN_H
#define TL_SCAN_H

#include "client/any_case.h"
#include "client/client.h"
#include "tl/json.h"

/* A case as the node gave it, and what tl_show_case needs beside it.  `value` lives until
 * the visitor returns, `names` as long as the client. */
struct tl_scanned {
    const struct tl_genesis *names;
    struct tl_bytes value;
    int32_t today;
};
/* tl_scan_each gives every case as it came, for who will not show them all. */
typedef void tl_scan_each_visit(void *context, const struct tl_scanned *found);
TL_MUST_USE enum tl_status tl_scan_each(struct tl_client *client, struct tl_scan_query *filter,
                                        tl_scan_each_visit *visit, void *context,
                                        struct tl_why *why);
/* tl_scan_cases shows every case to `visit` (show.h). */
typedef void tl_scan_visit(void *context, struct tl_json *take);
TL_MUST_USE enum tl_status tl_scan_cases(struct tl_client *client, struct tl_scan_query *filter,
                                         tl_scan_visit *visit, void *context, struct tl_why *why);

#endif
