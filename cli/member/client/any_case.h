/* any_case.h -- the question to a node (SCAN) that every case answers. */
#ifndef TL_CLIENT_ANY_CASE_H
#define TL_CLIENT_ANY_CASE_H

#include "tl/api.h"

/* tl_scan_any makes a filter that takes every case, from the first on, in the largest pages. */
static inline void tl_scan_any(struct tl_scan_query *filter)
{
    *filter = (struct tl_scan_query){.limit = 1024,
                                     .holder = UINT8_MAX,
                                     .owed_min = INT64_MIN,
                                     .owed_max = INT64_MAX,
                                     .past_due_min = INT32_MIN,
                                     .past_due_max = INT32_MAX,
                                     .opened_from = INT32_MIN,
                                     .opened_to = INT32_MAX};
}

#endif
