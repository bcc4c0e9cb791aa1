/* A fixed table of locks, which names share by their hash. */
#include "locks.h"

#include "turns.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/queue.h"

#include <pthread.h>
#include <time.h>

/* Far more than the workspaces of a program, so that few wait for a stranger. */
#define SLOTS 4096u

/* It lives on its thread's stack. */
struct waiter {
    struct waiter *next;
    bool granted;
};

struct slot {
    bool held;
    uint64_t released;            /* the value of `releases` after its last holder */
    struct waiter *first;         /* in order of arrival, so that none starves */
    struct tl_customer_turn turn; /* its holder's, against other servers */
};

struct tl_customer_locks {
    pthread_mutex_t lock;
    pthread_cond_t changed;
    uint64_t releases;
    struct tl_customer_turns *turns;
    struct slot slot[SLOTS];
};

struct tl_customer_locks *tl_customer_locks_new(void)
{
    struct tl_customer_locks *locks = tl_mem_new(1, sizeof *locks);
    pthread_condattr_t attr;

    locks->turns = tl_turns_new();
    TL_CHECK(pthread_mutex_init(&locks->lock, NULL) == 0);
    TL_CHECK(pthread_condattr_init(&attr) == 0);
    TL_CHECK(pthread_condattr_setclock(&attr, CLOCK_MONOTONIC) == 0);
    TL_CHECK(pthread_cond_init(&locks->changed, &attr) == 0);
    (void)pthread_condattr_destroy(&attr);
    return locks;
}

void tl_customer_locks_free(struct tl_customer_locks *locks)
{
    if (locks == NULL)
        return;
    tl_turns_free(locks->turns);
    (void)pthread_cond_destroy(&locks->changed);
    (void)pthread_mutex_destroy(&locks->lock);
    tl_mem_free(locks);
}

static uint32_t slot_of(const char *name)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes_str(name));
    tl_hasher_done(&hasher, &hash);
    return tl_get_u32be(hash.b) % SLOTS;
}

uint64_t tl_lock_mark(const struct tl_workspace *ws)
{
    struct tl_customer_locks *locks = ws->config.locks;
    uint64_t mark;

    if (locks == NULL)
        return 0;
    (void)pthread_mutex_lock(&locks->lock);
    mark = locks->releases;
    (void)pthread_mutex_unlock(&locks->lock);
    return mark;
}

bool tl_lock_wanted(const struct tl_workspace *ws)
{
    return ws->config.locks != NULL && !ws->has_lock;
}

bool tl_lock_covers(const struct tl_workspace *ws, const char *name)
{
    return ws->has_lock && ws->lock == slot_of(name);
}

static struct waiter **place_of(struct slot *slot, const struct waiter *waiter)
{
    struct waiter **at = &slot->first;

    while (*at != waiter)
        at = &(*at)->next;
    return at;
}

static bool wait_in_line(struct tl_customer_locks *locks, struct slot *slot, uint32_t timeout_ms)
{
    struct waiter self = {.granted = false};
    struct timespec until;
    int error = 0;

    (void)clock_gettime(CLOCK_MONOTONIC, &until);
    until.tv_sec += (time_t)(timeout_ms / 1000u) + 1;
    *place_of(slot, NULL) = &self;
    while (!self.granted && error == 0)
        error = pthread_cond_timedwait(&locks->changed, &locks->lock, &until);
    if (!self.granted)
        *place_of(slot, &self) = self.next;
    return self.granted;
}

/* Nothing tells when another server last had the lock. */
static enum tl_status take_turn(struct tl_workspace *ws, bool *stale, struct tl_why *why)
{
    struct tl_customer_locks *locks = ws->config.locks;
    char which[16];
    enum tl_status status;

    if (!tl_workspace_has_server(ws))
        return TL_OK;
    TL_FORMAT(which, "%u", (unsigned)ws->lock);
    *stale = true;
    status = tl_turn_take(&locks->slot[ws->lock].turn, locks->turns, ws,
                          (struct tl_turn_name){"customer", which}, ws->config.timeout_ms, why);
    if (status != TL_OK)
        tl_lock_release(ws);
    return status;
}

enum tl_status tl_lock_take(struct tl_workspace *ws, const char *name, uint64_t mark, bool *stale,
                            struct tl_why *why)
{
    struct tl_customer_locks *locks = ws->config.locks;
    struct slot *slot;
    enum tl_status status;

    TL_CHECK(tl_lock_wanted(ws));
    ws->lock = slot_of(name);
    slot = &locks->slot[ws->lock];
    (void)pthread_mutex_lock(&locks->lock);
    ws->has_lock = !slot->held || wait_in_line(locks, slot, ws->config.timeout_ms);
    slot->held = true;
    *stale = slot->released > mark;
    (void)pthread_mutex_unlock(&locks->lock);
    status = ws->has_lock ? take_turn(ws, stale, why) : TL_ERR_CONFLICT;
    return status != TL_ERR_CONFLICT
               ? status
               : tl_why_set(why, TL_ERR_FULL,
                            "other operations on this customer have not ended, so nothing "
                            "was recorded; try again");
}

void tl_lock_release(struct tl_workspace *ws)
{
    struct tl_customer_locks *locks = ws->config.locks;
    struct slot *slot = &locks->slot[ws->lock];

    TL_CHECK(ws->has_lock);
    ws->has_lock = false;
    tl_turn_end(&slot->turn);
    (void)pthread_mutex_lock(&locks->lock);
    slot->released = ++locks->releases;
    slot->held = slot->first != NULL;
    if (slot->held) {
        slot->first->granted = true;
        slot->first = slot->first->next;
        (void)pthread_cond_broadcast(&locks->changed);
    }
    (void)pthread_mutex_unlock(&locks->lock);
}
