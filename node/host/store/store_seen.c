/* Four bits of one word for each key, so that a question is one read of memory. */
#include "store_seen.h"

#include "tl/file.h"
#include "tl/mix.h"
#include "tl/pages.h"

#include <stdatomic.h>

#define WORDS ((size_t)1 << 21)

struct tl_seen {
    uint64_t seed;
    atomic_bool complete;
    /* The contract often asks about classes that a ledger never uses. */
    atomic_bool class_used[256];
    _Atomic uint64_t word[WORDS];
};

struct tl_seen *tl_seen_new(void)
{
    struct tl_seen *seen = tl_pages_new(sizeof *seen);

    if (seen != NULL)
        tl_random(&seen->seed, sizeof seen->seed);
    return seen;
}

void tl_seen_free(struct tl_seen *seen)
{
    tl_pages_free(seen, sizeof *seen);
}

static uint64_t bits_of(uint64_t mixed)
{
    uint64_t bits = 0;

    for (uint32_t shift = 40; shift < 64; shift += 6)
        bits |= (uint64_t)1 << (mixed >> shift & 63u);
    return bits;
}

void tl_seen_fetch(const struct tl_seen *seen, struct tl_bytes key)
{
    tl_prefetch(&seen->word[tl_mix(seen->seed, key) % WORDS]);
}

void tl_seen_add(struct tl_seen *seen, struct tl_bytes key)
{
    const uint64_t mixed = tl_mix(seen->seed, key);

    atomic_store_explicit(&seen->class_used[key.ptr[0]], true, memory_order_relaxed);
    atomic_fetch_or_explicit(&seen->word[mixed % WORDS], bits_of(mixed), memory_order_relaxed);
}

void tl_seen_complete(struct tl_seen *seen)
{
    atomic_store(&seen->complete, true);
}

bool tl_seen_never(struct tl_seen *seen, struct tl_bytes key)
{
    uint64_t mixed;
    uint64_t bits;

    if (!atomic_load(&seen->complete))
        return false;
    if (!atomic_load_explicit(&seen->class_used[key.ptr[0]], memory_order_relaxed))
        return true;
    mixed = tl_mix(seen->seed, key);
    bits = bits_of(mixed);
    return (atomic_load_explicit(&seen->word[mixed % WORDS], memory_order_relaxed) & bits) != bits;
}
