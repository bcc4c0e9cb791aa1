/* Keeps the list of connections, and ends those that are late or one too many. */
#include "private.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <pthread.h>
#include <sys/socket.h>

/* An upload may take as long as this many requests. */
#define UPLOAD_TURNS 20u
#define SWEEP_MS     200u
#define IN_LINE_MS   20u
#define DRAIN_MS     70000u /* a write can wait for its key, and then twice for the node */

struct tl_http_connection {
    struct tl_connections *all;
    struct tl_http_connection *next;
    int fd;
    enum tl_connection_state state;
    uint64_t since_us;
    size_t reserved; /* bytes of its upload */
    bool trusted;
    bool ended;
};

struct tl_connections {
    struct tl_http_options options;
    pthread_mutex_t lock;
    pthread_t sweeper;
    struct tl_http_connection *first;
    uint32_t open; /* that are not ended */
    uint32_t working;
    size_t reserved;
    bool draining;
    bool closing;
};

static void end(struct tl_http_connection *one)
{
    (void)shutdown(one->fd, SHUT_RDWR);
    one->ended = true;
    one->all->open--;
}

static bool can_end(const struct tl_http_connection *one)
{
    return !one->ended && one->state != TL_CONNECTION_WORKING;
}

static bool is_late(const struct tl_http_connection *one, uint64_t now_us)
{
    const struct tl_http_options *options = &one->all->options;
    const bool resting = one->state == TL_CONNECTION_IDLE && one->trusted;
    const uint64_t turns = one->state == TL_CONNECTION_UPLOADING ? UPLOAD_TURNS : 1u;

    return (now_us - one->since_us) / 1000u >
           (resting ? options->idle_ms : turns * options->request_ms);
}

static void *sweep(void *host)
{
    struct tl_connections *all = host;

    for (bool closing = false; !closing; tl_clock_sleep_ms(SWEEP_MS)) {
        uint64_t now_us;

        (void)pthread_mutex_lock(&all->lock);
        now_us = tl_clock_mono_us();
        for (struct tl_http_connection *one = all->first; one != NULL; one = one->next)
            if (can_end(one) && is_late(one, now_us))
                end(one);
        closing = all->closing;
        (void)pthread_mutex_unlock(&all->lock);
    }
    return NULL;
}

struct tl_connections *tl_connections_new(const struct tl_http_options *options)
{
    struct tl_connections *all = tl_mem_new(1, sizeof *all);

    all->options = *options;
    TL_CHECK(pthread_mutex_init(&all->lock, NULL) == 0);
    if (pthread_create(&all->sweeper, NULL, sweep, all) != 0)
        tl_mem_out();
    return all;
}

static bool is_answering(struct tl_connections *all)
{
    bool any = false;

    (void)pthread_mutex_lock(&all->lock);
    all->draining = true;
    for (const struct tl_http_connection *one = all->first; one != NULL; one = one->next)
        any = any || (!one->ended && one->state >= TL_CONNECTION_WORKING);
    (void)pthread_mutex_unlock(&all->lock);
    return any;
}

void tl_connections_drain(struct tl_connections *all)
{
    const uint64_t end_ms = tl_clock_mono_ms() + DRAIN_MS;

    while (is_answering(all) && tl_clock_mono_ms() < end_ms)
        tl_clock_sleep_ms(10);
}

void tl_connections_free(struct tl_connections *all)
{
    (void)pthread_mutex_lock(&all->lock);
    all->closing = true;
    (void)pthread_mutex_unlock(&all->lock);
    (void)pthread_join(all->sweeper, NULL);
    (void)pthread_mutex_destroy(&all->lock);
    tl_mem_free(all);
}

/* A stranger's goes first, then the one that has been in its state longest.  One that is getting
 * its answer goes last. */
static bool goes_before(const struct tl_http_connection *one,
                        const struct tl_http_connection *other)
{
    const int rank = one->trusted + (one->trusted && one->state == TL_CONNECTION_WRITING);
    const int others = other->trusted + (other->trusted && other->state == TL_CONNECTION_WRITING);

    return rank != others ? rank < others : one->since_us < other->since_us;
}

static void make_room(struct tl_connections *all)
{
    struct tl_http_connection *worst = NULL;

    for (struct tl_http_connection *one = all->first; one != NULL; one = one->next)
        if (can_end(one) && (worst == NULL || goes_before(one, worst)))
            worst = one;
    if (worst != NULL)
        end(worst);
}

struct tl_http_connection *tl_connection_add(struct tl_connections *all, int fd)
{
    struct tl_http_connection *one = tl_mem_new(1, sizeof *one);

    (void)pthread_mutex_lock(&all->lock);
    if (all->open >= all->options.connections)
        make_room(all);
    *one = (struct tl_http_connection){
        .all = all, .next = all->first, .fd = fd, .since_us = tl_clock_mono_us()};
    all->first = one;
    all->open++;
    (void)pthread_mutex_unlock(&all->lock);
    return one;
}

void tl_connection_remove(struct tl_http_connection *one)
{
    struct tl_connections *all = one->all;
    struct tl_http_connection **at = &all->first;

    (void)pthread_mutex_lock(&all->lock);
    while (*at != one)
        at = &(*at)->next;
    *at = one->next;
    all->open -= !one->ended;
    (void)pthread_mutex_unlock(&all->lock);
    tl_mem_free(one);
}

/* A quarter of the connections never work, so that a new one always finds one to replace. */
bool tl_connection_enter(struct tl_http_connection *one, enum tl_connection_state state)
{
    struct tl_connections *all = one->all;
    const uint32_t places = all->options.connections - all->options.connections / 4u;
    bool entered;

    (void)pthread_mutex_lock(&all->lock);
    all->working -= one->state == TL_CONNECTION_WORKING;
    entered = !one->ended &&
              (state != TL_CONNECTION_WORKING || (all->working < places && !all->draining));
    one->state = state == TL_CONNECTION_WORKING && !entered ? TL_CONNECTION_WRITING : state;
    one->since_us = tl_clock_mono_us();
    all->working += one->state == TL_CONNECTION_WORKING;
    (void)pthread_mutex_unlock(&all->lock);
    return entered;
}

/* Work on an upload takes several times its size. */
bool tl_connection_reserve(struct tl_http_connection *one, size_t bytes)
{
    struct tl_connections *all = one->all;
    bool fits;

    (void)pthread_mutex_lock(&all->lock);
    all->reserved -= one->reserved;
    one->reserved = 0;
    for (;;) {
        fits = all->reserved + bytes <= TL_HTTP_UPLOAD_MAX;
        if (fits || one->ended || all->draining)
            break;
        (void)pthread_mutex_unlock(&all->lock);
        tl_clock_sleep_ms(IN_LINE_MS);
        (void)pthread_mutex_lock(&all->lock);
    }
    one->reserved = fits ? bytes : 0;
    all->reserved += one->reserved;
    (void)pthread_mutex_unlock(&all->lock);
    return fits;
}

void tl_connection_trust(struct tl_http_connection *one)
{
    (void)pthread_mutex_lock(&one->all->lock);
    one->trusted = true;
    (void)pthread_mutex_unlock(&one->all->lock);
}
