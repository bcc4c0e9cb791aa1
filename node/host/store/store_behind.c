/* Batches of derived keys wait in a short queue, and one thread lands them in order.  While none
 * waits, it adds the keys that the store had at its opening to the filter. */
#include "store_inside.h"

#include "tl/check.h"
#include "tl/keys.h"
#include "tl/pages.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

/* Both bound what a start after a crash has to execute again.  The larger a batch, the more writes
 * of one key count as one.  The rest of the cache takes what comes while a batch lands. */
#define BATCH_BYTES   (160u * TL_MIB)
#define BATCH_COMMITS 4096u
/* Batches that may be cut and not landed. */
#define QUEUE 2u
/* Keys that go into the filter between two looks at the queue. */
#define SEEN_SLICE 16384u

struct job {
    struct tl_cache_span span;
    struct rocks *view;
};

struct tl_behind {
    struct rocks *r;
    uint32_t commits; /* in the open batch; the owner's */
    /* The thread's. */
    struct tl_gathered writes;
    rocksdb_readoptions_t *once;
    rocksdb_iterator_t *unseen; /* NULL: the filter has had all */
    pthread_t thread;
    pthread_mutex_t landing;
    pthread_mutex_t lock; /* of all that follows */
    pthread_cond_t changed;
    struct job job[QUEUE]; /* batch n lies at n % QUEUE */
    uint64_t cut;
    uint64_t landed;
    uint64_t landed_to; /* in the cache */
    bool stopping;
    char fault[TL_STORE_FAULT_MAX]; /* not empty: the thread has given up */
};

void tl_behind_pause(struct tl_behind *b)
{
    if (b != NULL)
        (void)pthread_mutex_lock(&b->landing);
}

void tl_behind_resume(struct tl_behind *b)
{
    if (b != NULL)
        (void)pthread_mutex_unlock(&b->landing);
}

static void land(struct tl_behind *b, struct job *job, char fault[TL_STORE_FAULT_MAX])
{
    char *error = NULL;

    if (tl_cache_batch(b->r->cache, &job->span, &b->writes) != TL_OK) {
        (void)snprintf(fault, TL_STORE_FAULT_MAX, "not enough memory to write the state");
        return;
    }
    tl_rocks_note_seen(b->r, &b->writes); /* before the sort scatters them over the ring */
    tl_behind_pause(b);
    tl_land(b->r, &b->writes, &error);
    tl_behind_resume(b);
    if (error != NULL) {
        (void)snprintf(fault, TL_STORE_FAULT_MAX, "cannot write the state: %s", error);
        tl_rocksdb.free(error);
    } else if (atomic_load(&b->r->wounded)) {
        (void)snprintf(fault, TL_STORE_FAULT_MAX, "an earlier write failed");
    } else if (job->view != NULL) {
        job->view->at = tl_rocksdb.create_snapshot(b->r->db);
    }
}

static void see_from_start(struct tl_behind *b)
{
    static const uint8_t end = TL_KEY_INDEX;

    b->once = tl_rocksdb.readoptions_create();
    tl_rocksdb.readoptions_set_fill_cache(b->once, 0);
    tl_rocksdb.readoptions_set_iterate_upper_bound(b->once, (const char *)&end, 1);
    b->unseen = tl_rocksdb.create_iterator(b->r->db, b->once);
    tl_rocksdb.iter_seek_to_first(b->unseen);
}

static void stop_seeing(struct tl_behind *b)
{
    if (b->unseen != NULL) {
        tl_rocksdb.iter_destroy(b->unseen);
        tl_rocksdb.readoptions_destroy(b->once);
    }
    b->unseen = NULL;
}

/* After a failure the filter is never complete, and so never believed. */
static void see_more(struct tl_behind *b)
{
    struct tl_cached stored;

    for (uint32_t i = 0; i < SEEN_SLICE; i++) {
        if (!tl_rocks_at(b->unseen, &stored)) {
            if (!tl_rocks_has_failed(b->unseen))
                tl_seen_complete(b->r->seen);
            stop_seeing(b);
            return;
        }
        if (stored.key.len != 0)
            tl_seen_add(b->r->seen, stored.key);
        tl_rocksdb.iter_next(b->unseen);
    }
}

static void land_next(struct tl_behind *b)
{
    struct job *job = &b->job[(b->landed + 1u) % QUEUE];
    char fault[TL_STORE_FAULT_MAX] = "";

    land(b, job, fault);
    (void)pthread_mutex_lock(&b->lock);
    if (fault[0] == '\0') {
        b->landed++;
        b->landed_to = job->span.to;
    } else {
        (void)snprintf(b->fault, sizeof b->fault, "%s", fault);
        atomic_store(&b->r->wounded, true);
    }
    (void)pthread_mutex_unlock(&b->lock);
    (void)pthread_cond_broadcast(&b->changed);
    /* RocksDB keeps each file's index amid the large buffers that wrote and merged it, so the heap
     * never shrinks by itself. */
    tl_gathered_free(&b->writes);
    tl_pages_trim_heap();
}

static void *work(void *arg)
{
    struct tl_behind *b = arg;

    while (b->fault[0] == '\0') {
        bool waits;
        bool stopping;

        (void)pthread_mutex_lock(&b->lock);
        while (b->landed == b->cut && !b->stopping && b->unseen == NULL)
            (void)pthread_cond_wait(&b->changed, &b->lock);
        waits = b->landed < b->cut;
        stopping = b->stopping;
        (void)pthread_mutex_unlock(&b->lock);
        if (waits)
            land_next(b);
        else if (stopping)
            break;
        else
            see_more(b);
    }
    return NULL;
}

static void behind_free(struct tl_behind *b)
{
    stop_seeing(b);
    (void)pthread_cond_destroy(&b->changed);
    (void)pthread_mutex_destroy(&b->lock);
    (void)pthread_mutex_destroy(&b->landing);
    free(b);
}

bool tl_behind_start(struct rocks *r)
{
    struct tl_behind *b = calloc(1, sizeof *b);

    if (b == NULL)
        return false;
    b->r = r;
    TL_CHECK(pthread_mutex_init(&b->landing, NULL) == 0);
    TL_CHECK(pthread_mutex_init(&b->lock, NULL) == 0);
    TL_CHECK(pthread_cond_init(&b->changed, NULL) == 0);
    tl_land_clean(r);
    see_from_start(b);
    if (pthread_create(&b->thread, NULL, work, b) != 0) {
        behind_free(b);
        return false;
    }
    r->behind = b;
    return true;
}

void tl_behind_stop(struct rocks *r)
{
    struct tl_behind *b = r->behind;

    if (b == NULL)
        return;
    (void)pthread_mutex_lock(&b->lock);
    b->stopping = true;
    (void)pthread_cond_broadcast(&b->changed);
    (void)pthread_mutex_unlock(&b->lock);
    (void)pthread_join(b->thread, NULL);
    behind_free(b);
    r->behind = NULL;
}

bool tl_behind_await(struct tl_behind *b, uint64_t batch, char fault[TL_STORE_FAULT_MAX])
{
    bool landed;

    (void)pthread_mutex_lock(&b->lock);
    while (b->landed < batch && batch <= b->cut && b->fault[0] == '\0')
        (void)pthread_cond_wait(&b->changed, &b->lock);
    landed = b->landed >= batch;
    if (!landed && b->fault[0] != '\0')
        (void)snprintf(fault, TL_STORE_FAULT_MAX, "%s", b->fault);
    (void)pthread_mutex_unlock(&b->lock);
    return landed;
}

static void release_landed(struct rocks *r)
{
    uint64_t to;

    (void)pthread_mutex_lock(&r->behind->lock);
    to = r->behind->landed_to;
    (void)pthread_mutex_unlock(&r->behind->lock);
    tl_cache_landed(r->cache, to);
}

/* Only the owner changes b->cut, so it reads it without the lock. */
enum tl_status tl_behind_cut(struct rocks *r, struct rocks *view)
{
    struct tl_behind *b = r->behind;

    if (b->cut >= QUEUE && !tl_behind_await(b, b->cut + 1u - QUEUE, r->fault))
        return TL_ERR_STORE;
    b->job[(b->cut + 1u) % QUEUE] = (struct job){tl_cache_cut(r->cache), view};
    b->commits = 0;
    if (view != NULL)
        view->after = b->cut + 1u;
    (void)pthread_mutex_lock(&b->lock);
    b->cut++;
    (void)pthread_mutex_unlock(&b->lock);
    (void)pthread_cond_broadcast(&b->changed);
    return TL_OK;
}

enum tl_status tl_behind_drain(struct rocks *r)
{
    if (tl_behind_cut(r, NULL) != TL_OK || !tl_behind_await(r->behind, r->behind->cut, r->fault))
        return TL_ERR_STORE;
    release_landed(r);
    return TL_OK;
}

enum tl_status tl_behind_make_room(struct rocks *r)
{
    release_landed(r);
    return tl_cache_open_bytes(r->cache) < BATCH_BYTES ? TL_OK : tl_behind_cut(r, NULL);
}

enum tl_status tl_behind_committed(struct rocks *r)
{
    const enum tl_status status = tl_behind_make_room(r);

    return status == TL_OK && ++r->behind->commits >= BATCH_COMMITS ? tl_behind_cut(r, NULL)
                                                                    : status;
}
