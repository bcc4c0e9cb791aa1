/* tl/mix.h -- a quick hash for tables in memory, which is never stored.  Any thread. */
#ifndef TL_MIX_H
#define TL_MIX_H

#include "tl/bytes.h"

#include <string.h>

/* The seed is random, so that nobody can choose keys that collide. */
static inline uint64_t tl_mix(uint64_t seed, struct tl_bytes key)
{
    uint64_t h = seed ^ key.len;
    uint64_t word = 0;
    size_t at = 0;

    for (; at + sizeof word <= key.len; at += sizeof word) {
        memcpy(&word, key.ptr + at, sizeof word);
        h = (h ^ word) * 0xff51afd7ed558ccdu;
        h ^= h >> 32;
    }
    for (word = 0; at < key.len; at++)
        word = word << 8 | key.ptr[at];
    h = (h ^ word) * 0xc4ceb9fe1a85ec53u;
    h = (h ^ h >> 32) * 0x9e3779b97f4a7c15u;
    return h ^ h >> 32;
}

#endif
