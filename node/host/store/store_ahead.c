/* Wanted keys lie in a ring, which the threads work through in order.  See store_ahead.h. */
#include "store_ahead.h"

#include "store_mix.h"
#include "tl/check.h"
#include "tl/file.h"

#include <pthread.h>
#include <stdlib.h>

#define WANTS       4096u
#define PLACES      (16u * WANTS)
#define KEY_BYTES   24u
#define VALUE_BYTES 16384u
/* More than spare cores, because they may wait for the disk. */
#define THREADS 4u
/* Waking a thread costs as much as a read. */
#define WAKE_EVERY 32u

enum stage { GONE, WAITING, READING, READ };

struct want {
    enum stage stage;
    uint8_t key_len;
    uint8_t key[KEY_BYTES];
    const rocksdb_readoptions_t *options;
    uint8_t *value; /* READ: NULL if the key has none */
    size_t len;
};

struct tl_ahead {
    rocksdb_t *db;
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

/* A copy, because RocksDB's slice holds on to a whole block. */
static bool fetch(const struct tl_ahead *a, struct want *w)
{
    char *error = NULL;
    rocksdb_pinnableslice_t *slice =
        tl_rocksdb.get_pinned(a->db, w->options, (const char *)w->key, w->key_len, &error);
    const bool failed = error != NULL;
    const char *value;

    tl_rocksdb.free(error);
    if (slice == NULL)
        return !failed;
    value = tl_rocksdb.pinnableslice_value(slice, &w->len);
    w->value = w->len <= VALUE_BYTES ? malloc(w->len + 1u) : NULL;
    if (w->value != NULL)
        memcpy(w->value, value, w->len);
    tl_rocksdb.pinnableslice_destroy(slice);
    return w->value != NULL;
}

/* With the lock, which it releases while it reads. */
static void read_next_or_wait(struct tl_ahead *a, pthread_cond_t *event)
{
    struct want *w;
    bool fetched;

    if (a->next == a->end) {
        (void)pthread_cond_wait(event, &a->lock);
        return;
    }
    w = &a->want[a->next++ % WANTS];
    if (w->stage != WAITING)
        return;
    w->stage = READING;
    (void)pthread_mutex_unlock(&a->lock);
    fetched = fetch(a, w);
    (void)pthread_mutex_lock(&a->lock);
    w->stage = fetched ? READ : GONE;
    (void)pthread_cond_signal(&a->done);
}

static void *work(void *arg)
{
    struct tl_ahead *a = arg;

    (void)pthread_mutex_lock(&a->lock);
    while (!a->stopping)
        read_next_or_wait(a, &a->wanted);
    (void)pthread_mutex_unlock(&a->lock);
    return NULL;
}

struct tl_ahead *tl_ahead_new(rocksdb_t *db)
{
    struct tl_ahead *a = calloc(1, sizeof *a);

    if (a == NULL)
        return NULL;
    a->db = db;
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
    return &a->place[tl_store_mix(a->seed, key) % PLACES];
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

void tl_ahead_want(struct tl_ahead *a, struct tl_bytes key, const rocksdb_readoptions_t *options)
{
    struct want *w = &a->want[a->end % WANTS];
    bool wakes = false;

    if (key.len > KEY_BYTES || find(a, key) != NULL)
        return;
    (void)pthread_mutex_lock(&a->lock);
    if (w->stage != READING && a->end - a->next < WANTS) {
        free(w->value);
        *w = (struct want){.stage = WAITING, .key_len = (uint8_t)key.len, .options = options};
        memcpy(w->key, key.ptr, key.len);
        *place_of(a, key) = (uint16_t)(a->end++ % WANTS);
        wakes = (a->end - a->next) % WAKE_EVERY == 0;
    }
    (void)pthread_mutex_unlock(&a->lock);
    if (wakes)
        wake(a);
}

/* The value stays for another take: after many reads without a commit, the cache keeps nothing. */
bool tl_ahead_take(struct tl_ahead *a, struct tl_cached *found)
{
    struct want *w = find(a, found->key);
    bool was_read;

    if (w == NULL)
        return false;
    (void)pthread_mutex_lock(&a->lock);
    while (w->stage == READING)
        read_next_or_wait(a, &a->done);
    was_read = w->stage == READ;
    w->stage = was_read ? READ : GONE;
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
