/* fnv.h -- FNV-1a, for tables in memory where nobody gains by a collision.  Pure. */
#ifndef TL_FNV_H
#define TL_FNV_H

#include "tl/bytes.h"

#define TL_FNV_START UINT64_C(0xcbf29ce484222325)

/* Continues `hash`, which is TL_FNV_START at first. */
static inline uint64_t tl_fnv(uint64_t hash, struct tl_bytes bytes)
{
    for (size_t i = 0; i < bytes.len; i++)
        hash = (hash ^ bytes.ptr[i]) * UINT64_C(0x100000001b3);
    return hash;
}

#endif
