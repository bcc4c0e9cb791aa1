/* index.h -- keeps the search index level with the vault. */
#ifndef TL_SEARCH_INDEX_H
#define TL_SEARCH_INDEX_H

#include "tl/workspace.h"

struct tl_search_lag {
    bool unknown;    /* it has not seen all changes of the vault */
    int64_t waiting; /* people whom it knows to be missing or outdated */
    bool more;       /* another step would get further now */
};
/* tl_search_step does work in proportion to `limit`, the number of people that it may read. */
TL_MUST_USE enum tl_status tl_search_step(struct tl_workspace *ws, size_t limit,
                                          struct tl_search_lag *lag, struct tl_why *why);

#endif
