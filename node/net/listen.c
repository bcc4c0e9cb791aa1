/* Callers taken in, heard and sent away.  See listen.h. */
#include "listen.h"

#include "guests.h"
#include "tl/check.h"
#include "tl/clock.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <time.h>

#define SILENCE_MS  10000u
#define SWEEP_MS    500u
#define ANSWER_MS   500u
#define NAME_BYTES  512u
#define STACK_BYTES (512u << 10)
/* With those that have to leave and have not yet. */
#define THREADS_MAX (GUESTS_MAX + 64u)

struct line {
    struct line *next;
    struct listen *listen;
    struct stream *stream;
    uint32_t id;
    bool leaving; /* guarded by the listener's lock: its place is another's */
    bool known;   /* the guests know that it has a name */
    struct caller caller;
    struct frames_in in;
    uint64_t answer_ms;              /* when the caller may be answered next */
    _Atomic uint64_t quiet_since_ms; /* since its last byte; its beginning, until it has a name */
};

struct listen {
    struct listen_plan plan;
    struct stream_listener *listener;
    pthread_t acceptor;
    pthread_t sweeper;
    bool accepting;
    bool sweeping;
    pthread_mutex_t lock;   /* guards the lines */
    pthread_cond_t changed; /* a line ended, or all are to */
    struct line *lines;
    size_t count;
    uint32_t last_id;
    struct guests guests;
    bool closing;
};

static size_t frame_limit(const struct line *line)
{
    return line->caller.named ? FRAME_BYTES_MAX : NAME_BYTES;
}

/* Who has a name is not asked to leave while others have none. */
static void note_name(struct line *line)
{
    if (line->known || !line->caller.named)
        return;
    line->known = true;
    tl_guests_answered(&line->listen->guests, line->id, true, tl_clock_mono_ms());
}

/* Every whole frame that came; false: hang up. */
static bool hear_all(struct line *line)
{
    const struct listen_plan *plan = &line->listen->plan;
    struct tl_frame frame;
    enum frames_next next;

    while ((next = tl_frames_next(&line->in, frame_limit(line), &frame)) == FRAMES_ONE) {
        if (!plan->hear(plan->host, &line->caller, &frame))
            return false;
        note_name(line);
    }
    /* A long frame over a slow link is no silence. */
    if (line->caller.named)
        atomic_store(&line->quiet_since_ms, tl_clock_mono_ms());
    return next == FRAMES_NONE;
}

static bool say(struct line *line, enum tl_link_fault word)
{
    const uint8_t byte = (uint8_t)word;

    return tl_stream_send(line->stream, tl_bytes(&byte, 1), SILENCE_MS);
}

/* PROTOCOL A.12-5: A member MUST answer a caller of level 4 or higher as its bytes arrive. */
/* This thread does it and not the loop, so a node that is busy still answers. */
static bool answer_in_time(struct line *line)
{
    const uint64_t now_ms = tl_clock_mono_ms();

    if (!line->caller.reads_answers || now_ms < line->answer_ms)
        return true;
    line->answer_ms = now_ms + ANSWER_MS;
    return say(line, TL_LINK_OK);
}

/* The caller is left to hang up, because the reset that follows our own close could overtake the
 * byte.  Its time without a name runs on meanwhile. */
static void say_refusal(struct line *line)
{
    uint8_t unheard[NAME_BYTES];
    bool on = line->caller.refusal != TL_LINK_OK && say(line, line->caller.refusal);

    while (on)
        on = tl_stream_recv(line->stream, unheard, sizeof unheard) > 0;
}

static void read_all(struct line *line)
{
    size_t got;

    do {
        size_t space;
        uint8_t *into = tl_frames_space(&line->in, &space);

        if (into == NULL)
            return;
        got = tl_stream_recv(line->stream, into, space);
        tl_frames_came(&line->in, got);
    } while (got > 0 && hear_all(line) && answer_in_time(line));
}

/* The last thing a line does: when none is left, the listener may be freed. */
static void take_out(struct line *line)
{
    struct listen *l = line->listen;
    struct line **at = &l->lines;

    (void)pthread_mutex_lock(&l->lock);
    while (*at != line)
        at = &(*at)->next;
    *at = line->next;
    l->count--;
    tl_guests_leave(&l->guests, line->id);
    tl_stream_free(line->stream);
    tl_frames_in_free(&line->in);
    free(line);
    (void)pthread_cond_signal(&l->changed);
    (void)pthread_mutex_unlock(&l->lock);
}

static void *serve(void *arg)
{
    struct line *line = arg;
    const struct listen_plan *plan = &line->listen->plan;

    read_all(line);
    say_refusal(line);
    tl_stream_hang_up(line->stream);
    plan->gone(plan->host, &line->caller);
    take_out(line);
    return NULL;
}

static bool start_thread(struct line *line)
{
    pthread_attr_t attr;
    pthread_t thread;
    bool started;

    if (pthread_attr_init(&attr) != 0)
        return false;
    (void)pthread_attr_setdetachstate(&attr, PTHREAD_CREATE_DETACHED);
    (void)pthread_attr_setstacksize(&attr, STACK_BYTES);
    started = pthread_create(&thread, &attr, serve, line) == 0;
    (void)pthread_attr_destroy(&attr);
    return started;
}

/* With the lock held: a place among the guests, if need be another's. */
static bool find_place(struct listen *l, struct line *line)
{
    uint32_t leaves;

    line->id = ++l->last_id != 0 ? l->last_id : ++l->last_id;
    if (!tl_guests_enter(&l->guests, line->id, tl_stream_source(line->stream), tl_clock_mono_ms(),
                         &leaves))
        return false;
    for (struct line *other = l->lines; leaves != 0 && other != NULL; other = other->next) {
        if (other->id == leaves) {
            other->leaving = true;
            tl_stream_hang_up(other->stream);
        }
    }
    return true;
}

/* With the lock held; false: there is no room for one more. */
static bool put_in(struct listen *l, struct line *line)
{
    if (l->closing || l->count >= THREADS_MAX || !find_place(l, line))
        return false;
    line->next = l->lines;
    l->lines = line;
    l->count++;
    if (start_thread(line))
        return true;
    l->lines = line->next;
    l->count--;
    tl_guests_leave(&l->guests, line->id);
    return false;
}

static void answer(struct listen *l, struct stream *stream)
{
    struct line *line = calloc(1, sizeof *line);
    bool in = false;

    if (line != NULL) {
        line->listen = l;
        line->stream = stream;
        atomic_init(&line->quiet_since_ms, tl_clock_mono_ms());
        (void)pthread_mutex_lock(&l->lock);
        in = put_in(l, line);
        (void)pthread_mutex_unlock(&l->lock);
    }
    if (!in) {
        tl_stream_free(stream);
        free(line);
    }
}

static void *accept_all(void *arg)
{
    struct listen *l = arg;
    bool closed = false;

    while (!closed) {
        struct stream *stream = tl_stream_accept(l->listener, &closed);

        if (stream != NULL)
            answer(l, stream);
        else if (!closed)
            tl_clock_sleep_ms(50); /* out of files or memory: others may give some back */
    }
    return NULL;
}

/* With the lock held: gives it up for some time. */
static void wait_a_little(struct listen *l)
{
    uint64_t wake_ms = tl_clock_mono_ms() + SWEEP_MS;
    struct timespec until = {(time_t)(wake_ms / 1000), (long)(wake_ms % 1000) * 1000000};

    (void)pthread_cond_timedwait(&l->changed, &l->lock, &until);
}

/* Hangs up on who was silent for too long, and in the end on everybody: again and
 * again, because a receive that had not begun does not notice (stream.h). */
static void *sweep(void *arg)
{
    struct listen *l = arg;
    uint64_t swept_ms = tl_clock_mono_ms();

    (void)pthread_mutex_lock(&l->lock);
    while (!l->closing || l->count > 0) {
        const uint64_t now_ms = tl_clock_mono_ms();
        /* If this process stood still, its readers first get time for what came meanwhile. */
        const bool stood_still = now_ms > swept_ms + 4u * SWEEP_MS;

        swept_ms = now_ms;
        for (struct line *line = l->lines; line != NULL; line = line->next) {
            if (l->closing || line->leaving ||
                (!stood_still && now_ms > atomic_load(&line->quiet_since_ms) + SILENCE_MS))
                tl_stream_hang_up(line->stream);
        }
        wait_a_little(l);
    }
    (void)pthread_mutex_unlock(&l->lock);
    return NULL;
}

static void init_locks(struct listen *l)
{
    pthread_condattr_t attr;

    TL_CHECK(pthread_mutex_init(&l->lock, NULL) == 0);
    TL_CHECK(pthread_condattr_init(&attr) == 0);
    TL_CHECK(pthread_condattr_setclock(&attr, CLOCK_MONOTONIC) == 0);
    TL_CHECK(pthread_cond_init(&l->changed, &attr) == 0);
    (void)pthread_condattr_destroy(&attr);
}

static enum tl_status start_threads(struct listen *l, struct tl_why *why)
{
    l->sweeping = pthread_create(&l->sweeper, NULL, sweep, l) == 0;
    l->accepting = l->sweeping && pthread_create(&l->acceptor, NULL, accept_all, l) == 0;
    return l->accepting ? TL_OK
                        : tl_why_set(why, TL_ERR_NO_MEMORY, "cannot start the listening threads");
}

enum tl_status tl_listen_new(struct listen **out, const struct listen_plan *plan,
                             struct tl_why *why)
{
    struct listen *l = calloc(1, sizeof *l);
    enum tl_status st;

    if (l == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for a listener");
    l->plan = *plan;
    init_locks(l);
    tl_guests_open(&l->guests, GUESTS_MAX, SILENCE_MS);
    st = tl_stream_listener_new(&l->listener, plan->address, plan->tls, why);
    if (st == TL_OK)
        st = start_threads(l, why);
    if (st != TL_OK)
        tl_listen_free(l);
    else
        *out = l;
    return st;
}

static void hang_up_all(struct listen *l)
{
    (void)pthread_mutex_lock(&l->lock);
    l->closing = true;
    (void)pthread_cond_signal(&l->changed);
    (void)pthread_mutex_unlock(&l->lock);
    (void)pthread_join(l->sweeper, NULL);
}

void tl_listen_free(struct listen *listen)
{
    if (listen == NULL)
        return;
    if (listen->listener != NULL)
        tl_stream_listener_close(listen->listener);
    if (listen->accepting)
        (void)pthread_join(listen->acceptor, NULL);
    if (listen->sweeping)
        hang_up_all(listen);
    if (listen->listener != NULL)
        tl_stream_listener_free(listen->listener);
    tl_guests_close(&listen->guests);
    (void)pthread_cond_destroy(&listen->changed);
    (void)pthread_mutex_destroy(&listen->lock);
    free(listen);
}
