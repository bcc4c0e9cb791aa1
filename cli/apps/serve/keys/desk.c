/* Finds tokens, counts their requests, and writes the server's notes in groups. */
#include "desk.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <pthread.h>

#define BURST_US  2000000u
#define GROUP_MAX 512u

/* A token may go on while `busy_until_us` is at most a burst ahead. */
struct rate {
    struct tl_hash token;
    uint64_t busy_until_us;
};

struct waiter {
    struct tl_request_note *note;
    struct waiter *next;
    struct tl_why *why;
    enum tl_status status;
    bool done;
};

struct tl_desk {
    /* Two workspaces, so that finding a token never waits for the disk. */
    pthread_mutex_t reader_lock;
    struct tl_workspace *reader;
    struct tl_workspace *writer; /* of the thread that has set `writing` */
    struct tl_customer_turns *turns;

    pthread_mutex_t lock; /* for the rest */
    pthread_cond_t written;
    bool writing;
    struct waiter *first;
    struct waiter **last;
    uint64_t request_us;
    struct rate *rate;
    size_t rates;
    size_t rate_cap;
};

struct tl_desk *tl_desk_new(const struct tl_workspace_config *config, uint32_t requests_per_second)
{
    struct tl_desk *desk = tl_mem_new(1, sizeof *desk);

    desk->reader = tl_workspace_new(config);
    desk->writer = tl_workspace_new(config);
    desk->turns = tl_turns_new();
    desk->last = &desk->first;
    desk->request_us = 1000000u / requests_per_second;
    TL_CHECK(pthread_mutex_init(&desk->reader_lock, NULL) == 0 &&
             pthread_mutex_init(&desk->lock, NULL) == 0 &&
             pthread_cond_init(&desk->written, NULL) == 0);
    return desk;
}

void tl_desk_free(struct tl_desk *desk)
{
    if (desk == NULL)
        return;
    tl_turns_free(desk->turns);
    tl_workspace_free(desk->reader);
    tl_workspace_free(desk->writer);
    (void)pthread_cond_destroy(&desk->written);
    (void)pthread_mutex_destroy(&desk->lock);
    (void)pthread_mutex_destroy(&desk->reader_lock);
    tl_mem_free(desk->rate);
    tl_mem_free(desk);
}

/* ---- tokens ---- */

enum tl_status tl_desk_token(struct tl_desk *desk, const char *secret, struct tl_token *out,
                             struct tl_why *why)
{
    enum tl_status status;

    (void)pthread_mutex_lock(&desk->reader_lock);
    status = tl_token_find(desk->reader, secret, out, why);
    (void)pthread_mutex_unlock(&desk->reader_lock);
    return status;
}

/* A token that is not busy needs no row, so its row goes to the next. */
static struct rate *rate_of(struct tl_desk *desk, const struct tl_hash *token, uint64_t now_us)
{
    struct rate *spare = NULL;

    for (size_t i = 0; i < desk->rates; i++) {
        if (tl_hash_eq(&desk->rate[i].token, token))
            return &desk->rate[i];
        if (desk->rate[i].busy_until_us <= now_us)
            spare = &desk->rate[i];
    }
    if (spare == NULL)
        spare = TL_APPENDED(desk->rate, desk->rates, desk->rate_cap);
    *spare = (struct rate){*token, now_us};
    return spare;
}

bool tl_desk_admits(struct tl_desk *desk, const struct tl_token *token)
{
    const uint64_t now_us = tl_clock_mono_us();
    struct rate *rate;
    uint64_t until_us;

    (void)pthread_mutex_lock(&desk->lock);
    rate = rate_of(desk, &token->hash, now_us);
    until_us = (rate->busy_until_us > now_us ? rate->busy_until_us : now_us) + desk->request_us;
    if (until_us - now_us <= BURST_US)
        rate->busy_until_us = until_us;
    (void)pthread_mutex_unlock(&desk->lock);
    return until_us - now_us <= BURST_US;
}

/* ---- notes ---- */

/* It has the lock, and lets it go while it writes. */
static void write_group(struct tl_desk *desk)
{
    struct tl_request_note *notes[GROUP_MAX];
    struct waiter *group = desk->first;
    struct tl_why why = {0};
    enum tl_status status;
    size_t count = 0;

    for (; desk->first != NULL && count < GROUP_MAX; desk->first = desk->first->next)
        notes[count++] = desk->first->note;
    if (desk->first == NULL)
        desk->last = &desk->first;
    desk->writing = true;
    (void)pthread_mutex_unlock(&desk->lock);
    status = tl_request_notes_write(desk->writer, notes, count, &why);
    (void)pthread_mutex_lock(&desk->lock);
    for (; count > 0; count--, group = group->next) {
        if (status != TL_OK)
            *group->why = why;
        group->status = status;
        group->done = true;
    }
    desk->writing = false;
    (void)pthread_cond_broadcast(&desk->written);
}

enum tl_status tl_desk_note(struct tl_desk *desk, struct tl_request_note *note, struct tl_why *why)
{
    struct waiter me = {.note = note, .why = why};

    (void)pthread_mutex_lock(&desk->lock);
    *desk->last = &me;
    desk->last = &me.next;
    while (!me.done) {
        if (desk->writing)
            (void)pthread_cond_wait(&desk->written, &desk->lock);
        else
            write_group(desk);
    }
    (void)pthread_mutex_unlock(&desk->lock);
    /* NOLINTNEXTLINE(clang-analyzer-core.StackAddressEscape): what is done has left the list */
    return me.status;
}

enum tl_status tl_desk_turn(struct tl_desk *desk, const struct tl_request_note *claim,
                            struct tl_customer_turn *out, struct tl_why *why)
{
    enum tl_status status;
    TL_TEXT(kind, "request %s", claim->token);

    (void)pthread_mutex_lock(&desk->reader_lock);
    status = tl_turn_take(out, desk->turns, desk->reader, (struct tl_turn_name){kind, claim->key},
                          0, why);
    (void)pthread_mutex_unlock(&desk->reader_lock);
    return status;
}
