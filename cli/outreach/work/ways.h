/* ways.h -- how the ways to reach a person differ. */
#ifndef TL_WORK_WAYS_H
#define TL_WORK_WAYS_H

#include "tl/worklist.h"

#define TL_ALL_WAYS 5u

struct tl_way_info {
    const char *stored;  /* in the member's records */
    const char *word;    /* for one message */
    const char *purpose; /* of a vault read */
    const char *tag;     /* in its references */
    const char *in_book; /* as a column `way` of the reporting database has it */
    enum tl_way like;    /* the way whose export has its columns */
    uint32_t kinds;      /* the TL_WORK_KIND bits of the items that it handles */
    uint32_t marks;      /* what every such contact says (docs/guides/work-lists.md) */
    uint8_t channel;
    bool by_phone;
};
extern const struct tl_way_info tl_ways[TL_ALL_WAYS];

static inline bool tl_way_is_spoken(enum tl_way way)
{
    return tl_ways[way].like == TL_WAY_CALLS;
}

#endif
