/* A connection of our own, and the thread that keeps it up.  See dial.h. */
#include "dial.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/logline.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define CONNECT_MS    5000u
#define STALL_MS      15000u
#define REDIAL_MIN_MS 50u
#define REDIAL_MAX_MS 2000u
#define PING_MS       2000u
#define LASTED_MS     5000u /* a connection that lived so long was a good one */
#define SILENCE_MS    8000u
#define SETTLED_MS    3000u /* by then a member that we have reached has called back */
#define PROBE_EVERY   8u    /* failed handshakes */

/* One address of the member, and what the thread remembers of dialing it. */
struct place {
    char address[TL_ADDRESS_MAX + 1];
    struct stream_aim aim;
    uint32_t failed_handshakes; /* in a row */
    enum tl_link_fault key_fault;
    enum tl_link_fault fault; /* of its last round */
};

struct dial {
    struct dial_plan plan;
    char named[TL_ADDRESS_MAX + 1];
    struct stream_dialer *dialer;
    pthread_t thread;
    bool started;
    pthread_mutex_t lock; /* guards all below */
    pthread_cond_t changed;
    bool closing;
    bool up;
    bool ended;            /* the other side hung up */
    bool woken;            /* it is there: no more rest */
    struct stream *stream; /* of the thread; others may hang it up */
    struct frames_out waiting;
    uint64_t sent;
    uint64_t dropped;
    uint32_t refused; /* connections in a row that ended at once */
    char in_use[TL_ADDRESS_MAX + 1];
    char to_try[TL_ADDRESS_MAX + 1]; /* empty, or the same: none */
    bool rerouted;                   /* to_try has changed since the round began */
    enum tl_link_fault fault;
    /* Of the stream at hand: */
    bool answered;
    uint32_t age_ms;
    uint32_t quiet_ms;
    enum tl_link_fault cause; /* of its end, if one is known */
};

static bool is_closing(struct dial *d)
{
    bool closing;

    (void)pthread_mutex_lock(&d->lock);
    closing = d->closing;
    (void)pthread_mutex_unlock(&d->lock);
    return closing;
}

/* Where tl_dial_free finds the stream to hang it up; false: it came before. */
static bool show(struct dial *d, struct stream *stream)
{
    bool closing;

    (void)pthread_mutex_lock(&d->lock);
    d->stream = stream;
    if (stream != NULL) {
        d->ended = d->answered = false;
        d->age_ms = d->quiet_ms = 0;
        d->cause = TL_LINK_OK;
    }
    closing = d->closing;
    (void)pthread_mutex_unlock(&d->lock);
    return !closing;
}

/* With the lock held.  tl_dial_tick hangs up, if the thread does not notice by itself. */
static void end_for(struct dial *d, enum tl_link_fault cause)
{
    if (!d->ended)
        d->cause = cause;
    d->ended = true;
    (void)pthread_cond_signal(&d->changed);
}

static bool is_refusal(int byte)
{
    return byte == TL_LINK_REJECTS_KEY || byte == TL_LINK_OTHER_LEDGER ||
           byte == TL_LINK_OTHER_WIRE || byte == TL_LINK_REMOVED || byte == TL_LINK_REMOVED_US;
}

static void on_heard(void *host, int byte)
{
    struct dial *d = host;

    (void)pthread_mutex_lock(&d->lock);
    if (byte == TL_LINK_OK) {
        if (!d->answered)
            d->fault = TL_LINK_CONNECTING;
        d->answered = true;
        d->quiet_ms = 0;
    } else {
        end_for(d, is_refusal(byte) ? (enum tl_link_fault)byte : TL_LINK_OK);
    }
    (void)pthread_mutex_unlock(&d->lock);
}

void tl_dial_tick(struct dial *dial, bool answers)
{
    (void)pthread_mutex_lock(&dial->lock);
    if (dial->stream != NULL) {
        if (dial->age_ms <= LASTED_MS)
            dial->age_ms += DIAL_TICK_MS;
        if (answers || dial->answered || !dial->up)
            dial->quiet_ms += DIAL_TICK_MS;
        if (dial->up && dial->age_ms >= SETTLED_MS)
            dial->fault = TL_LINK_OK;
        if (dial->quiet_ms >= SILENCE_MS)
            end_for(dial, TL_LINK_NO_ANSWER);
        if (dial->ended)
            tl_stream_hang_up(dial->stream);
    }
    (void)pthread_mutex_unlock(&dial->lock);
}

static struct timespec after(uint64_t time_ms)
{
    uint64_t wake_ms = tl_clock_mono_ms() + time_ms;

    return (struct timespec){(time_t)(wake_ms / 1000), (long)(wake_ms % 1000) * 1000000};
}

/* What waits, taken out, or a PING; false: the connection is over. */
static bool take(struct dial *d, struct frames_out *out)
{
    struct timespec until = after(PING_MS);
    struct frames_out empty;
    bool on;

    (void)pthread_mutex_lock(&d->lock);
    d->sent += out->count;
    tl_frames_clear(out);
    while (d->waiting.count == 0 && !d->ended && !d->closing) {
        if (pthread_cond_timedwait(&d->changed, &d->lock, &until) != 0)
            break;
    }
    on = !d->ended && !d->closing;
    if (d->waiting.count == 0)
        on = on && tl_frames_put(&d->waiting, TL_MSG_PING, d->plan.ping);
    empty = *out;
    *out = d->waiting;
    d->waiting = empty;
    (void)pthread_mutex_unlock(&d->lock);
    return on;
}

/* Nothing is kept for the next connection: it would be out of date. */
static void turn(struct dial *d, bool up)
{
    (void)pthread_mutex_lock(&d->lock);
    d->up = up;
    d->quiet_ms = 0;
    if (d->fault == TL_LINK_OK)
        d->fault = TL_LINK_CONNECTING;
    d->dropped += d->waiting.count;
    tl_frames_clear(&d->waiting);
    (void)pthread_mutex_unlock(&d->lock);
}

static void write_all(struct dial *d, struct stream *stream, struct frames_out *out)
{
    turn(d, true);
    d->plan.tell(d->plan.host, true);
    tl_frames_clear(out);
    while (take(d, out)) {
        if (!tl_stream_send(stream, tl_bytes(out->bytes, out->len), STALL_MS))
            break;
    }
    turn(d, false);
    d->plan.tell(d->plan.host, false);
}

/* PROTOCOL A.13-2: An announced address MUST NOT take the place of the one in use before the TLS
 * key that the ledger names for the member has answered there. */
static void settle_at(struct dial *d, const struct place *place)
{
    (void)pthread_mutex_lock(&d->lock);
    memcpy(d->in_use, place->address, sizeof d->in_use);
    if (d->rerouted && strcmp(d->to_try, d->in_use) != 0)
        end_for(d, TL_LINK_CONNECTING); /* a newer address came during the handshake */
    (void)pthread_mutex_unlock(&d->lock);
}

/* Frees the stream at hand, and gives the cause of its end if one is known. */
static enum tl_link_fault let_go(struct dial *d, struct stream *stream)
{
    enum tl_link_fault cause;

    (void)show(d, NULL);
    tl_stream_free(stream);
    (void)pthread_mutex_lock(&d->lock);
    cause = d->cause;
    (void)pthread_mutex_unlock(&d->lock);
    return cause;
}

/* nng has one error for every failed handshake.  A second one that accepts any certificate shows
 * whose was refused.  It sends a single zero byte and believes nothing. */
static enum tl_link_fault probe_keys(struct dial *d, const struct place *place)
{
    static const uint8_t zero = 0;
    struct stream_aim aim = place->aim;
    struct stream *stream;
    enum tl_link_fault cause;
    bool accepted;

    aim.tls = d->plan.probe;
    stream = tl_stream_dial(d->dialer, &aim, CONNECT_MS);
    if (stream == NULL)
        return TL_LINK_HANGS_UP;
    accepted = show(d, stream);
    tl_stream_watch(stream, on_heard, d);
    accepted = accepted && tl_stream_send(stream, tl_bytes(&zero, 1), CONNECT_MS);
    cause = let_go(d, stream);
    if (accepted)
        return TL_LINK_OTHER_KEY;
    return cause != TL_LINK_OK ? cause : TL_LINK_REJECTS_KEY;
}

/* A single failure may be a node that is just stopping. */
static enum tl_link_fault handshake_fault(struct dial *d, struct place *place)
{
    if (place->failed_handshakes == 0)
        place->key_fault = TL_LINK_CONNECTING;
    if (place->failed_handshakes++ % PROBE_EVERY == 1)
        place->key_fault = probe_keys(d, place);
    return place->key_fault;
}

/* What came of a round of tries. */
struct round {
    bool met;     /* something took a connection */
    bool reached; /* the member's key answered */
    bool lasted;
};

/* One connection, from its beginning to its end.  Says why there was none, or why it ended. */
static enum tl_link_fault serve(struct dial *d, struct place *place, struct round *round)
{
    struct stream *stream = tl_stream_dial(d->dialer, &place->aim, CONNECT_MS);
    const uint64_t began_ms = tl_clock_mono_ms();
    struct frames_out out = {0};
    enum tl_link_fault cause;
    bool on;

    if (stream == NULL)
        return place->aim.fault;
    round->met = true;
    on = show(d, stream);
    tl_stream_limit_silence(stream, SILENCE_MS);
    tl_stream_watch(stream, on_heard, d);
    round->reached = on && d->plan.greet(d->plan.host, &out) &&
                     tl_stream_send(stream, tl_bytes(out.bytes, out.len), CONNECT_MS);
    if (round->reached) {
        place->failed_handshakes = 0;
        settle_at(d, place);
        write_all(d, stream, &out);
    }
    cause = let_go(d, stream);
    tl_frames_out_free(&out);
    round->lasted = tl_clock_mono_ms() - began_ms > LASTED_MS;
    if (cause != TL_LINK_OK)
        return cause;
    if (round->lasted)
        return TL_LINK_NO_ANSWER;
    if (!round->reached)
        return handshake_fault(d, place);
    return place->fault == TL_LINK_CONNECTING || place->fault == TL_LINK_HANGS_UP
               ? TL_LINK_HANGS_UP
               : TL_LINK_CONNECTING;
}

static bool is_interrupted(struct dial *d)
{
    bool interrupted;

    (void)pthread_mutex_lock(&d->lock);
    interrupted = d->closing || d->rerouted;
    (void)pthread_mutex_unlock(&d->lock);
    return interrupted;
}

/* Tries each IP address of the place, beginning with the one that answered last.  Of their faults
 * it keeps the one that came closest to the member, which is the highest. */
static void try_place(struct dial *d, struct place *place, struct round *round)
{
    enum tl_link_fault worst = TL_LINK_OK;
    uint32_t tries = 0;

    do {
        const enum tl_link_fault fault = serve(d, place, round);

        worst = round->reached || fault > worst ? fault : worst;
        place->aim.turn += !round->reached;
    } while (!round->reached && ++tries < place->aim.count && !is_interrupted(d));
    place->fault = worst;
}

static void move_place(struct dial *d, struct place *place, const char *address)
{
    if (strcmp(place->address, address) == 0)
        return;
    *place = (struct place){.aim = {.address = place->address, .tls = d->plan.tls}};
    (void)snprintf(place->address, sizeof place->address, "%s", address);
    if (strcmp(address, d->named) != 0)
        place->aim.outbound = d->plan.outbound;
}

/* The announced address goes first, and the one in use serves until that one answers. */
static struct round try_places(struct dial *d, struct place *announced, struct place *in_use)
{
    const enum tl_link_fault before = announced->fault;
    struct round round = {.met = false};
    struct place *last = announced;

    (void)pthread_mutex_lock(&d->lock);
    move_place(d, announced, strcmp(d->to_try, d->in_use) != 0 ? d->to_try : "");
    move_place(d, in_use, d->in_use);
    d->rerouted = false;
    (void)pthread_mutex_unlock(&d->lock);
    if (announced->address[0] != '\0')
        try_place(d, announced, &round);
    if (!round.reached && announced->fault != before && announced->fault > TL_LINK_CONNECTING)
        tl_log(TL_LOG_ODD, "address-not-reached", tl_log_str("address", announced->address),
               tl_log_str("reason", tl_link_fault_text(announced->fault)));
    if (!round.reached && !is_interrupted(d)) {
        try_place(d, in_use, &round);
        last = round.reached || announced->fault != TL_LINK_FORBIDDEN ? in_use : announced;
    }
    (void)pthread_mutex_lock(&d->lock);
    d->fault = last->fault != TL_LINK_OK ? last->fault : TL_LINK_CONNECTING;
    d->refused = round.met && !round.lasted ? d->refused + 1 : 0;
    (void)pthread_mutex_unlock(&d->lock);
    return round;
}

static void rest(struct dial *d, uint64_t rest_ms)
{
    struct timespec until = after(rest_ms);

    (void)pthread_mutex_lock(&d->lock);
    while (!d->closing && !d->woken && !d->rerouted &&
           pthread_cond_timedwait(&d->changed, &d->lock, &until) == 0)
        ;
    d->woken = false;
    (void)pthread_mutex_unlock(&d->lock);
}

void tl_dial_wake(struct dial *dial)
{
    (void)pthread_mutex_lock(&dial->lock);
    dial->woken = !dial->up;
    (void)pthread_mutex_unlock(&dial->lock);
    (void)pthread_cond_signal(&dial->changed);
}

void tl_dial_try(struct dial *dial, const char *address)
{
    (void)pthread_mutex_lock(&dial->lock);
    if (strcmp(address, dial->to_try) != 0) {
        (void)snprintf(dial->to_try, sizeof dial->to_try, "%s", address);
        dial->rerouted = true;
        if (strcmp(address, dial->in_use) != 0)
            end_for(dial, TL_LINK_CONNECTING);
    }
    (void)pthread_mutex_unlock(&dial->lock);
}

static void *run(void *arg)
{
    struct dial *d = arg;
    uint64_t rest_ms = REDIAL_MIN_MS;
    struct place announced = {.fault = TL_LINK_OK};
    struct place in_use = {.fault = TL_LINK_OK};

    while (!is_closing(d)) {
        if (try_places(d, &announced, &in_use).lasted)
            rest_ms = REDIAL_MIN_MS;
        rest(d, rest_ms);
        rest_ms = rest_ms * 2 < REDIAL_MAX_MS ? rest_ms * 2 : REDIAL_MAX_MS;
    }
    return NULL;
}

static void init_locks(struct dial *d)
{
    pthread_condattr_t attr;

    TL_CHECK(pthread_mutex_init(&d->lock, NULL) == 0);
    TL_CHECK(pthread_condattr_init(&attr) == 0);
    TL_CHECK(pthread_condattr_setclock(&attr, CLOCK_MONOTONIC) == 0);
    TL_CHECK(pthread_cond_init(&d->changed, &attr) == 0);
    (void)pthread_condattr_destroy(&attr);
}

enum tl_status tl_dial_new(struct dial **out, const struct dial_plan *plan, struct tl_why *why)
{
    struct dial *d = calloc(1, sizeof *d);
    enum tl_status st;

    if (d == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for a connection");
    d->plan = *plan;
    d->fault = TL_LINK_CONNECTING;
    (void)snprintf(d->named, sizeof d->named, "%.*s", (int)plan->address.len,
                   (const char *)plan->address.ptr);
    memcpy(d->in_use, plan->route.in_use[0] != '\0' ? plan->route.in_use : d->named,
           sizeof d->in_use);
    memcpy(d->to_try, plan->route.to_try, sizeof d->to_try);
    init_locks(d);
    st = tl_stream_dialer_new(&d->dialer, why);
    if (st == TL_OK) {
        d->started = pthread_create(&d->thread, NULL, run, d) == 0;
        if (!d->started)
            st = tl_why_set(why, TL_ERR_NO_MEMORY, "cannot start a connection's thread");
    }
    if (st != TL_OK)
        tl_dial_free(d);
    else
        *out = d;
    return st;
}

static void stop(struct dial *d)
{
    (void)pthread_mutex_lock(&d->lock);
    d->closing = true;
    if (d->stream != NULL)
        tl_stream_hang_up(d->stream);
    (void)pthread_mutex_unlock(&d->lock);
    (void)pthread_cond_signal(&d->changed);
    tl_stream_dialer_close(d->dialer);
    (void)pthread_join(d->thread, NULL);
}

void tl_dial_free(struct dial *dial)
{
    if (dial == NULL)
        return;
    if (dial->started)
        stop(dial);
    if (dial->dialer != NULL)
        tl_stream_dialer_free(dial->dialer);
    tl_frames_out_free(&dial->waiting);
    (void)pthread_cond_destroy(&dial->changed);
    (void)pthread_mutex_destroy(&dial->lock);
    free(dial);
}

void tl_dial_queue(struct dial *dial, enum tl_message number, struct tl_bytes body)
{
    (void)pthread_mutex_lock(&dial->lock);
    if (!dial->up || !tl_share_admits(dial->waiting.len, body.len, dial->plan.queue_bytes) ||
        !tl_frames_put(&dial->waiting, number, body))
        dial->dropped++;
    (void)pthread_mutex_unlock(&dial->lock);
}

void tl_dial_flush(struct dial *dial)
{
    bool waits;

    (void)pthread_mutex_lock(&dial->lock);
    waits = dial->waiting.count != 0;
    (void)pthread_mutex_unlock(&dial->lock);
    if (waits)
        (void)pthread_cond_signal(&dial->changed);
}

bool tl_dial_is_answered(struct dial *dial)
{
    bool answered;

    (void)pthread_mutex_lock(&dial->lock);
    answered = dial->up && dial->answered;
    (void)pthread_mutex_unlock(&dial->lock);
    return answered;
}

void tl_dial_seen(struct dial *dial, struct tl_net_peer *seen)
{
    (void)pthread_mutex_lock(&dial->lock);
    seen->out = dial->up;
    seen->sent = dial->sent;
    seen->dropped = dial->dropped;
    seen->refused = dial->refused;
    seen->fault = dial->fault;
    if (strcmp(dial->in_use, dial->named) != 0)
        memcpy(seen->address, dial->in_use, sizeof seen->address);
    (void)pthread_mutex_unlock(&dial->lock);
}
