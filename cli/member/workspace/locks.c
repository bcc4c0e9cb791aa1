/* Keeps a fixed table of locks, which names share by their hash, and builds the lock for payments
 * from it and from two turns. */
#include "locks.h"

#include "node_view.h"

#include "base/mem.h"
#include "base/tell.h"

#include "tl/check.h"
#include "tl/queue.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/file.h>
#include <time.h>

/* Far more than the workspaces of a program, so that few wait for a stranger. */
#define SLOTS 4096u
/* In place of a slot, for a workspace that has the lock for all payers. */
#define ALL_PAYERS SLOTS
#define PATIENCE   20u
#define SILENT_MS  2000u

/* Routes for one payer share the room, and any other route has it alone.  That route first shuts
 * the door, so that a stream of single payments cannot keep it out. */
#define DOOR ((struct tl_turn_name){"payments", "door"})
#define ROOM ((struct tl_turn_name){"payments", "room"})

/* It lives on its thread's stack. */
struct waiter {
    struct waiter *next;
    bool granted;
};

struct slot {
    bool held;
    uint64_t released;            /* the value of `releases` after its last holder */
    struct waiter *first;         /* in order of arrival, so that none starves */
    struct tl_customer_turn turn; /* its holder's, against other programs */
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

/* With `everywhere`, the lock binds other programs too.  Nothing tells when they last had it. */
static enum tl_status take(struct tl_workspace *ws, const char *name, uint64_t mark,
                           bool everywhere, bool *stale, struct tl_why *why)
{
    struct tl_customer_locks *locks = ws->config.locks;
    struct slot *slot;
    enum tl_status status;
    char which[16];

    TL_CHECK(tl_lock_wanted(ws));
    ws->lock = slot_of(name);
    slot = &locks->slot[ws->lock];
    (void)pthread_mutex_lock(&locks->lock);
    ws->has_lock = !slot->held || wait_in_line(locks, slot, ws->config.timeout_ms);
    slot->held = true;
    *stale = everywhere || slot->released > mark;
    (void)pthread_mutex_unlock(&locks->lock);
    status = ws->has_lock ? TL_OK : TL_ERR_CONFLICT;
    if (status == TL_OK && everywhere) {
        TL_FORMAT(which, "%u", (unsigned)ws->lock);
        status = tl_turn_take(&slot->turn, locks->turns, ws,
                              (struct tl_turn_name){"customer", which}, ws->config.timeout_ms, why);
        if (status != TL_OK)
            tl_lock_release(ws);
    }
    return status != TL_ERR_CONFLICT
               ? status
               : tl_why_set(why, TL_ERR_FULL,
                            "other operations on this customer have not ended, so nothing "
                            "was recorded; try again");
}

enum tl_status tl_lock_take(struct tl_workspace *ws, const char *name, uint64_t mark, bool *stale,
                            struct tl_why *why)
{
    return take(ws, name, mark, tl_workspace_has_server(ws), stale, why);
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

/* ---- payments ---- */

/* Takes or shares the door, and then the room. */
static enum tl_status enter(struct tl_payments_lock *lock, struct tl_workspace *ws,
                            typeof(tl_turn_take) *turn, enum tl_lock_patience patience,
                            struct tl_why *why)
{
    const bool patient =
        patience == TL_LOCK_PATIENTLY && ws->config.locks == NULL && !ws->impatient;
    const uint32_t wait_ms =
        (uint32_t)tl_lesser((int64_t)ws->config.timeout_ms * (patient ? PATIENCE : 1u), UINT32_MAX);
    struct tl_customer_turns *turns;
    enum tl_status status;

    lock->ws = ws;
    if (ws->config.locks == NULL)
        ws->config.locks = lock->own = tl_customer_locks_new();
    turns = ws->config.locks->turns;
    status = turn(&lock->door, turns, ws, DOOR, patient ? SILENT_MS : wait_ms, why);
    if (status == TL_ERR_CONFLICT && patient) {
        tl_inform(tl_workspace_listener(ws), NULL,
                  "waiting for another program that records payments");
        status = turn(&lock->door, turns, ws, DOOR, wait_ms, why);
    }
    if (status == TL_OK)
        status = turn(&lock->room, turns, ws, ROOM, wait_ms, why);
    return status != TL_ERR_CONFLICT
               ? status
               : tl_why_set(why, TL_ERR_FULL,
                            "other payments are being recorded, as from a large file, so nothing "
                            "was recorded; try again in a few minutes");
}

/* A holder that was killed, or that gave up waiting, may have left its payment in the queue. */
static enum tl_status earlier_await(struct tl_workspace *ws, struct tl_why *why)
{
    return tl_why_wrap(why, tl_node_queue_await(ws, why), "earlier entries are not final yet");
}

enum tl_status tl_payments_lock_all(struct tl_payments_lock *lock, struct tl_workspace *ws,
                                    enum tl_lock_patience patience, struct tl_why *why)
{
    enum tl_status status;

    *lock = (struct tl_payments_lock){.ws = NULL};
    if (ws->has_lock) {
        TL_CHECK(ws->lock == ALL_PAYERS);
        return TL_OK;
    }
    /* A stalled ledger is waited out before the lock, so that staff can still store payments. */
    status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = earlier_await(ws, why);
    if (status == TL_OK)
        status = enter(lock, ws, tl_turn_take, patience, why);
    if (status != TL_OK)
        return status;
    ws->has_lock = true;
    ws->lock = ALL_PAYERS;
    return earlier_await(ws, why);
}

enum tl_status tl_payments_lock_payer(struct tl_payments_lock *lock, struct tl_workspace *ws,
                                      const char *payer, struct tl_why *why)
{
    enum tl_status status;
    bool stale;

    *lock = (struct tl_payments_lock){.ws = NULL};
    if (ws->has_lock)
        return TL_OK;
    status = enter(lock, ws, tl_turn_share, TL_LOCK_PATIENTLY, why);
    tl_turn_end(&lock->door);
    if (status == TL_OK)
        status = take(ws, payer, 0, true, &stale, why);
    return status == TL_OK ? earlier_await(ws, why) : status;
}

void tl_payments_unlock(struct tl_payments_lock *lock)
{
    struct tl_workspace *ws = lock->ws;

    if (ws == NULL)
        return;
    if (ws->has_lock && ws->lock != ALL_PAYERS)
        tl_lock_release(ws);
    ws->has_lock = false;
    tl_turn_end(&lock->room);
    tl_turn_end(&lock->door);
    if (lock->own != NULL)
        ws->config.locks = NULL;
    tl_customer_locks_free(lock->own);
    *lock = (struct tl_payments_lock){.ws = NULL};
}

/* ---- connections ---- */

/* The kernel's lock ends with its process.  It lies where all of the member's programs find it. */
enum tl_status tl_poll_lock(struct tl_workspace *ws, const char *name, int *fd, struct tl_why *why)
{
    const struct tl_workspace_place *place = &ws->place;
    const enum tl_status status = tl_workspace_place(ws, why);
    char path[TL_PATH_MAX];

    if (status != TL_OK)
        return status;
    if (place->folder[0] == '\0' || snprintf(path, sizeof path, "%s/connection-%s.poll",
                                             place->folder, name) >= (int)sizeof path)
        return tl_why_set(why, TL_ERR_DENIED,
                          "this user cannot reach the folder of the member's records");
    *fd = open(path, O_RDONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);
    if (*fd < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot open '%s'", path);
    while (flock(*fd, LOCK_EX) != 0)
        if (errno != EINTR)
            return tl_why_errno(why, TL_ERR_IO, "cannot lock '%s'", path);
    return TL_OK;
}
