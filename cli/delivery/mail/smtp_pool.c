/* Gives each email to a free connection, and keeps to as many connections as the server takes. */
#include "smtp_pool.h"

#include "base/mem.h"

#include "tl/check.h"

#include <pthread.h>

/* After so many emails without a refusal, one more connection is tried again. */
#define TAKEN_TO_RETRY 1000u

struct tl_parcel {
    char *to;
    char *message;
    size_t len;
    struct tl_handoff result;
    bool done;
    struct tl_parcel *next; /* in the queue */
};

struct lane {
    struct tl_smtp_pool *pool;
    struct tl_smtp *smtp;
    pthread_t thread;
    pthread_cond_t called;
    struct tl_parcel *parcel; /* NULL: it is idle */
    bool rests;
};

struct tl_smtp_pool {
    const struct tl_email_settings *settings;
    pthread_mutex_t lock; /* guards what follows, and the parcels that are under way */
    pthread_cond_t finished;
    struct lane lane[TL_SMTP_CONNECTIONS_MAX];
    uint32_t lanes;
    uint32_t awake; /* lanes that do not rest */
    uint32_t width;
    uint32_t taken; /* since a lane was turned away, or the width grew */
    uint32_t unfetched;
    struct tl_parcel *queue; /* those without a lane, which is rare and brief */
    bool ends;
};

struct tl_parcel *tl_parcel_new(const char *to, char *message, size_t len)
{
    struct tl_parcel *parcel = tl_mem_new(1, sizeof *parcel);

    parcel->to = tl_mem_copy(to, strlen(to));
    parcel->message = message;
    parcel->len = len;
    return parcel;
}

void tl_parcel_free(struct tl_parcel *parcel)
{
    tl_mem_free(parcel->to);
    tl_mem_free(parcel->message);
    tl_mem_free(parcel);
}

static void lock(struct tl_smtp_pool *pool)
{
    TL_CHECK(pthread_mutex_lock(&pool->lock) == 0);
}

static void unlock(struct tl_smtp_pool *pool)
{
    TL_CHECK(pthread_mutex_unlock(&pool->lock) == 0);
}

/* ---- under the lock ---- */

static void finish(struct tl_smtp_pool *pool, struct tl_parcel *parcel,
                   const struct tl_handoff *result)
{
    parcel->result = *result;
    parcel->done = true;
    pool->unfetched++;
    (void)pthread_cond_signal(&pool->finished);
}

static struct lane *idle_lane(struct tl_smtp_pool *pool, bool resting)
{
    for (struct lane *lane = pool->lane; lane < pool->lane + pool->lanes; lane++)
        if (lane->parcel == NULL && lane->rests == resting)
            return lane;
    return NULL;
}

static void assign(struct tl_smtp_pool *pool, struct tl_parcel *parcel)
{
    struct lane *lane = idle_lane(pool, false);
    struct tl_parcel **end = &pool->queue;

    if (lane != NULL) {
        lane->parcel = parcel;
        (void)pthread_cond_signal(&lane->called);
        return;
    }
    while (*end != NULL)
        end = &(*end)->next;
    parcel->next = NULL;
    *end = parcel;
}

static struct tl_parcel *dequeue(struct tl_smtp_pool *pool)
{
    struct tl_parcel *first = pool->queue;

    if (first != NULL)
        pool->queue = first->next;
    return first;
}

/* If the last connection is turned away too, the server is down for the whole queue. */
static void take_result(struct lane *lane, const struct tl_handoff *result)
{
    struct tl_smtp_pool *pool = lane->pool;
    const bool turned_away = tl_smtp_was_turned_away(lane->smtp);
    struct tl_parcel *parcel = lane->parcel;

    if (turned_away && pool->awake > 1) {
        lane->rests = true;
        lane->parcel = NULL;
        pool->width = --pool->awake;
        pool->taken = 0;
        assign(pool, parcel);
        return;
    }
    finish(pool, parcel, result);
    while (turned_away && pool->queue != NULL)
        finish(pool, dequeue(pool), result);
    if (result->kind == TL_HANDOFF_TAKEN && ++pool->taken >= TAKEN_TO_RETRY) {
        pool->width += pool->width < pool->settings->connections;
        pool->taken = 0;
    }
    lane->parcel = dequeue(pool);
}

static void *work(void *host)
{
    struct lane *lane = host;
    struct tl_smtp_pool *pool = lane->pool;

    lock(pool);
    while (!pool->ends) {
        const struct tl_parcel *parcel = lane->parcel;
        struct tl_handoff result;

        if (parcel == NULL) {
            (void)pthread_cond_wait(&lane->called, &pool->lock);
            continue;
        }
        unlock(pool);
        tl_smtp_send(lane->smtp, parcel->to, tl_bytes(parcel->message, parcel->len), &result);
        lock(pool);
        take_result(lane, &result);
    }
    unlock(pool);
    return NULL;
}

static enum tl_status add_lane(struct tl_smtp_pool *pool, struct tl_why *why)
{
    struct lane *lane = &pool->lane[pool->lanes];
    const enum tl_status status = tl_smtp_new(&lane->smtp, pool->settings, why);
    int error;

    if (status != TL_OK)
        return status;
    lane->pool = pool;
    TL_CHECK(pthread_cond_init(&lane->called, NULL) == 0);
    error = pthread_create(&lane->thread, NULL, work, lane);
    if (error == 0) {
        pool->lanes++;
        return TL_OK;
    }
    (void)pthread_cond_destroy(&lane->called);
    tl_smtp_free(lane->smtp);
    return tl_why_set(why, TL_ERR_IO, "cannot start a thread: %s", strerror(error));
}

static void widen(struct tl_smtp_pool *pool, struct tl_why *why)
{
    struct lane *resting = idle_lane(pool, true);

    if (resting != NULL)
        resting->rests = false;
    if (resting != NULL || add_lane(pool, why) == TL_OK)
        pool->awake++;
    else if (pool->awake > 0)
        pool->width = pool->awake;
}

/* ---- the calls ---- */

struct tl_smtp_pool *tl_smtp_pool_new(const struct tl_email_settings *settings)
{
    struct tl_smtp_pool *pool = tl_mem_new(1, sizeof *pool);

    TL_CHECK(settings->connections <= TL_SMTP_CONNECTIONS_MAX);
    pool->settings = settings;
    pool->width = settings->connections > 0 ? settings->connections : 1u;
    TL_CHECK(pthread_mutex_init(&pool->lock, NULL) == 0);
    TL_CHECK(pthread_cond_init(&pool->finished, NULL) == 0);
    return pool;
}

void tl_smtp_pool_free(struct tl_smtp_pool *pool)
{
    if (pool == NULL)
        return;
    lock(pool);
    pool->ends = true;
    for (uint32_t i = 0; i < pool->lanes; i++)
        (void)pthread_cond_signal(&pool->lane[i].called);
    unlock(pool);
    for (uint32_t i = 0; i < pool->lanes; i++) {
        (void)pthread_join(pool->lane[i].thread, NULL);
        (void)pthread_cond_destroy(&pool->lane[i].called);
        tl_smtp_free(pool->lane[i].smtp);
    }
    (void)pthread_cond_destroy(&pool->finished);
    (void)pthread_mutex_destroy(&pool->lock);
    tl_mem_free(pool);
}

uint32_t tl_smtp_pool_width(struct tl_smtp_pool *pool)
{
    uint32_t width;

    lock(pool);
    width = pool->width;
    unlock(pool);
    return width;
}

void tl_smtp_pool_start(struct tl_smtp_pool *pool, struct tl_parcel *parcel)
{
    struct tl_why why = {0};

    lock(pool);
    if (idle_lane(pool, false) == NULL && pool->awake < pool->width)
        widen(pool, &why);
    if (pool->awake > 0) {
        assign(pool, parcel);
    } else {
        struct tl_handoff down = {.kind = TL_HANDOFF_DOWN};

        TL_SHORTEN(down.detail, "%s", why.text);
        finish(pool, parcel, &down);
    }
    unlock(pool);
}

void tl_smtp_pool_wait(struct tl_smtp_pool *pool)
{
    lock(pool);
    while (pool->unfetched == 0)
        (void)pthread_cond_wait(&pool->finished, &pool->lock);
    unlock(pool);
}

bool tl_smtp_pool_fetch(struct tl_smtp_pool *pool, struct tl_parcel *parcel, struct tl_handoff *out)
{
    bool done;

    lock(pool);
    done = parcel->done;
    if (done) {
        *out = parcel->result;
        pool->unfetched--;
    }
    unlock(pool);
    return done;
}

void tl_smtp_pool_send(struct tl_smtp_pool *pool, struct tl_parcel *parcel, struct tl_handoff *out)
{
    tl_smtp_pool_start(pool, parcel);
    lock(pool);
    while (!parcel->done)
        (void)pthread_cond_wait(&pool->finished, &pool->lock);
    unlock(pool);
    (void)tl_smtp_pool_fetch(pool, parcel, out);
}
