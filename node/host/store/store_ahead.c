/* Wanted keys lie in a ring, which the threads work through in order.  See store_ahead.h. */
#include "store_ahead.h"

#include "tl/check.h"
#include "tl/file.h"
#include "tl/mix.h"

#include <pthread.h>
#include <stdlib.h>

#define WANTS       4096u
#define PLACES      (16u * WANTS)
#define KEY_BYTES   24u
#define VALUE_BYTES 16384u
/* More than spare cores, because they may wait for the disk. */
#define THREADS 4u
/* RocksDB looks for this many keys in each file at once.  A thread is not woken for fewer. */
#define GROUP 32u

enum stage { GONE, WAITING, READING, READ };

struct want {
    enum stage stage;
    uint8_t key_len;
    uint8_t key[KEY_BYTES];
    uint8_t *value; /* READ: NULL if the key has none */
    size_t len;
};

struct tl_ahead {
    rocksdb_t *db;
    rocksdb_column_family_handle_t *family;
    const rocksdb_readoptions_t *options;
    /* The owner's. */
    uint64_t seed;
    uint64_t floor;            /* earlier wants are forgotten */
    uint16_t place[PLACES];    /* in the ring, by a key's hash; a collision loses the older */
    uint8_t lent[VALUE_BYTES]; /* a copy, because the next want may free the value */
    uint32_t threads;
    pthread_t thread[THREADS];
    pthread_mutex_t lock; /* of all that follows; only the owner changes `end` and the keys */
    pthread_cond_t wanted;
    pthread_cond_t done;
    uint64_t next; /* that nobody has begun */
    uint64_t end;
    bool stopping;
    struct want want[WANTS]; /* number n lies at n % WANTS */
};

/* Wants that one thread reads together. */
struct group {
    size_t count;
    struct want *want[GROUP];
    bool fetched[GROUP];
};

/* A copy, because RocksDB's slice holds on to a whole block. */
static bool keep_value(struct want *w, rocksdb_pinnableslice_t *slice)
{
    const char *value;

    if (slice == NULL)
        return true;
    value = tl_rocksdb.pinnableslice_value(slice, &w->len);
    w->value = w->len <= VALUE_BYTES ? malloc(w->len + 1u) : NULL;
    if (w->value != NULL)
        memcpy(w->value, value, w->len);
    tl_rocksdb.pinnableslice_destroy(slice);
    return w->value != NULL;
}

/* After an error for one key, RocksDB 7 may be wrong about another.  So the whole group fails. */
static void fetch(const struct tl_ahead *a, struct group *g)
{
    const char *key[GROUP] = {NULL};
    size_t key_len[GROUP] = {0};
    rocksdb_pinnableslice_t *slice[GROUP] = {NULL};
    char *error[GROUP] = {NULL};
    bool failed = false;

    for (size_t i = 0; i < g->count; i++) {
        key[i] = (const char *)g->want[i]->key;
        key_len[i] = g->want[i]->key_len;
    }
    tl_rocksdb.batched_multi_get_cf(a->db, a->options, a->family, g->count, key, key_len, slice,
                                    error, false);
    for (size_t i = 0; i < g->count; i++) {
        failed = failed || error[i] != NULL;
        tl_rocksdb.free(error[i]);
    }
    for (size_t i = 0; i < g->count; i++)
        g->fetched[i] = keep_value(g->want[i], slice[i]) && !failed;
}

/* With the lock, which it releases while it reads.  At least one key must be waiting. */
static void read_group(struct tl_ahead *a)
{
    struct group g = {.count = 0};

    do {
        g.want[g.count] = &a->want[a->next++ % WANTS];
        g.want[g.count++]->stage = READING;
    } while (g.count < GROUP && a->next < a->end);
    (void)pthread_mutex_unlock(&a->lock);
    fetch(a, &g);
    (void)pthread_mutex_lock(&a->lock);
    for (size_t i = 0; i < g.count; i++)
        g.want[i]->stage = g.fetched[i] ? READ : GONE;
    (void)pthread_cond_signal(&a->done);
}

static void *work(void *arg)
{
    struct tl_ahead *a = arg;

    tl_rocksdb.set_perf_level(rocksdb_disable); /* this thread's counters, which nobody reads */
    (void)pthread_mutex_lock(&a->lock);
    while (!a->stopping) {
        if (a->end - a->next >= GROUP)
            read_group(a);
        else
            (void)pthread_cond_wait(&a->wanted, &a->lock);
    }
    (void)pthread_mutex_unlock(&a->lock);
    return NULL;
}

struct tl_ahead *tl_ahead_new(rocksdb_t *db, rocksdb_column_family_handle_t *family,
                              const rocksdb_readoptions_t *options)
{
    struct tl_ahead *a = calloc(1, sizeof *a);

    if (a == NULL)
        return NULL;
    a->db = db;
    a->family = family;
    a->options = options;
    tl_random(&a->seed, sizeof a->seed);
    TL_CHECK(pthread_mutex_init(&a->lock, NULL) == 0);
    TL_CHECK(pthread_cond_init(&a->wanted, NULL) == 0);
    TL_CHECK(pthread_cond_init(&a->done, NULL) == 0);
    return a;
}

void tl_ahead_free(struct tl_ahead *a)
{
    if (a == NULL)
        return;
    (void)pthread_mutex_lock(&a->lock);
    a->stopping = true;
    (void)pthread_cond_broadcast(&a->wanted);
    (void)pthread_mutex_unlock(&a->lock);
    while (a->threads > 0)
        (void)pthread_join(a->thread[--a->threads], NULL);
    for (uint32_t i = 0; i < WANTS; i++)
        free(a->want[i].value);
    (void)pthread_cond_destroy(&a->done);
    (void)pthread_cond_destroy(&a->wanted);
    (void)pthread_mutex_destroy(&a->lock);
    free(a);
}

static uint16_t *place_of(struct tl_ahead *a, struct tl_bytes key)
{
    return &a->place[tl_mix(a->seed, key) % PLACES];
}

/* NULL: the key was not wanted since the last tl_ahead_forget. */
static struct want *find(struct tl_ahead *a, struct tl_bytes key)
{
    const uint16_t place = *place_of(a, key);
    const uint64_t newer = (a->end - 1u - place) % WANTS;
    struct want *w = &a->want[place];

    return newer < a->end - a->floor && tl_bytes_eq(tl_bytes(w->key, w->key_len), key) ? w : NULL;
}

/* A node whose state fits its cache never starts them. */
static void wake(struct tl_ahead *a)
{
    if (a->threads < THREADS && pthread_create(&a->thread[a->threads], NULL, work, a) == 0)
        a->threads++;
    else
        (void)pthread_cond_signal(&a->wanted);
}

void tl_ahead_want(struct tl_ahead *a, struct tl_bytes key)
{
    struct want *w = &a->want[a->end % WANTS];
    bool wakes = false;

    if (key.len > KEY_BYTES || find(a, key) != NULL)
        return;
    (void)pthread_mutex_lock(&a->lock);
    if (w->stage != READING && a->end - a->next < WANTS) {
        free(w->value);
        *w = (struct want){.stage = WAITING, .key_len = (uint8_t)key.len};
        memcpy(w->key, key.ptr, key.len);
        *place_of(a, key) = (uint16_t)(a->end++ % WANTS);
        wakes = (a->end - a->next) % GROUP == 0;
    }
    (void)pthread_mutex_unlock(&a->lock);
    if (wakes)
        wake(a);
}

/* The value stays for another take: the cache keeps nothing while it is full of unwritten values.
 */
bool tl_ahead_take(struct tl_ahead *a, struct tl_cached *found)
{
    struct want *w = find(a, found->key);
    bool was_read;

    if (w == NULL)
        return false;
    (void)pthread_mutex_lock(&a->lock);
    while (w->stage == WAITING || w->stage == READING) {
        if (a->next < a->end)
            read_group(a);
        else
            (void)pthread_cond_wait(&a->done, &a->lock);
    }
    was_read = w->stage == READ;
    (void)pthread_mutex_unlock(&a->lock);
    if (!was_read)
        return false;
    found->absent = w->value == NULL;
    if (!found->absent)
        found->value = tl_bytes(memcpy(a->lent, w->value, w->len), w->len);
    return true;
}

void tl_ahead_forget(struct tl_ahead *a)
{
    (void)pthread_mutex_lock(&a->lock);
    a->floor = a->next = a->end;
    (void)pthread_mutex_unlock(&a->lock);
}
