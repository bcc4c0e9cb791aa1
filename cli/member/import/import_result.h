/* import_result.h -- the results of tl/import.h, and the warnings that go with them. */
#ifndef TL_IMPORT_RESULT_H
#define TL_IMPORT_RESULT_H

#include "import.h"

#include "tl/result.h"

struct tl_import_report {
    const struct tl_batch *batch;
    const struct tl_map *map;
    const struct tl_import_result *sent; /* NULL: a dry run */
    const struct tl_json *next;          /* ahead.h; may be NULL */
    const struct tl_listener *listener;
};

/* Returns the verdict TL_ERR_PARTIAL if some row was not recorded as it stands. */
TL_MUST_USE enum tl_status tl_import_emit(const struct tl_import_report *report,
                                          struct tl_sink *sink, struct tl_why *why);

#endif
