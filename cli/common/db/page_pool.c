/* Cuts huge pages into slots of one size each.  See private.h. */
#include "private.h"

#include "tl/pages.h"

#include <pthread.h>
#include <stdatomic.h>

#define SLAB_BYTES ((size_t)2 << 20)
#define SLABS      192u
/* SQLite keeps its headers behind a page. */
#define HEADER_BYTES 320u
#define HEADER_LEAST 128u

struct slab {
    size_t slot_bytes; /* 0: it has no memory */
    size_t cut;        /* bytes that were ever lent */
    size_t lent;
    void *returned; /* each has the address of the next */
};

static struct {
    _Atomic(uint8_t *) base;
    atomic_uint users;
    pthread_mutex_t lock;
    struct slab slab[SLABS];
} pool = {.lock = PTHREAD_MUTEX_INITIALIZER};

void tl_page_pool_join(void)
{
    (void)pthread_mutex_lock(&pool.lock);
    if (pool.base == NULL) {
        uint8_t *space = tl_pages_new((SLABS + 1u) * SLAB_BYTES);

        if (space != NULL)
            pool.base = space + (SLAB_BYTES - (uintptr_t)space % SLAB_BYTES);
    }
    pool.users++;
    (void)pthread_mutex_unlock(&pool.lock);
}

static void release_if_unused(struct slab *slab)
{
    if (slab->slot_bytes == 0 || slab->lent > 0)
        return;
    tl_pages_give_back(pool.base + (size_t)(slab - pool.slab) * SLAB_BYTES, SLAB_BYTES);
    *slab = (struct slab){0};
}

void tl_page_pool_leave(void)
{
    (void)pthread_mutex_lock(&pool.lock);
    pool.users--;
    for (size_t i = 0; i < SLABS; i++)
        release_if_unused(&pool.slab[i]);
    (void)pthread_mutex_unlock(&pool.lock);
}

static void *take_from(size_t index, size_t bytes)
{
    struct slab *slab = &pool.slab[index];
    void *slot = slab->returned;

    if (slab->slot_bytes == 0)
        slab->slot_bytes = bytes;
    if (slab->slot_bytes != bytes || (slot == NULL && slab->cut + bytes > SLAB_BYTES))
        return NULL;
    if (slot != NULL) {
        slab->returned = *(void **)slot;
    } else {
        slot = pool.base + index * SLAB_BYTES + slab->cut;
        slab->cut += bytes;
    }
    slab->lent++;
    return slot;
}

void *tl_page_pool_take(size_t bytes)
{
    const size_t page = bytes & ~(size_t)4095;
    void *slot = NULL;

    if ((page != 4096 && page != 8192) || bytes - page < HEADER_LEAST ||
        bytes - page > HEADER_BYTES || pool.users == 0 || pool.base == NULL)
        return NULL;
    (void)pthread_mutex_lock(&pool.lock);
    for (size_t i = 0; i < SLABS && slot == NULL; i++)
        slot = take_from(i, page + HEADER_BYTES);
    (void)pthread_mutex_unlock(&pool.lock);
    return slot;
}

static struct slab *slab_of(const void *memory)
{
    const uintptr_t base = (uintptr_t)pool.base;
    const uintptr_t index = ((uintptr_t)memory - base) / SLAB_BYTES;

    return base != 0 && index < SLABS ? &pool.slab[index] : NULL;
}

/* A slab keeps its size while it lends a slot. */
size_t tl_page_pool_size(const void *memory)
{
    const struct slab *slab = slab_of(memory);

    return slab != NULL ? slab->slot_bytes : 0;
}

void tl_page_pool_give(void *memory)
{
    struct slab *slab = slab_of(memory);

    (void)pthread_mutex_lock(&pool.lock);
    *(void **)memory = slab->returned;
    slab->returned = memory;
    slab->lent--;
    if (pool.users == 0)
        release_if_unused(slab);
    (void)pthread_mutex_unlock(&pool.lock);
}
