/* Who the members are to each other: names, scores, frames in and out.  How the
 * connections live is in dial.c and listen.c. */
#include "tl/net.h"
#include "dial.h"
#include "doors.h"
#include "hello.h"
#include "listen.h"
#include "ping.h"
#include "tl/check.h"
#include "tl/clock.h"
#include "tl/logline.h"
#include "tl/outbound_rules.h"
#include "tl/tls_pin.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define POINTS_MAX         100u
#define POINT_FORGOTTEN_MS 10000u
#define DEAF_MS            30000u
#define FAREWELL_MS        100u

struct peer {
    struct tl_net *net;
    uint32_t member;
    struct nng_tls_config *tls;
    struct dial *dial; /* NULL: ourselves */
    /* Guarded by the network's lock: */
    struct tl_net_peer seen;
    uint32_t callers; /* connections that bear its name */
    uint64_t calls;   /* ever */
    uint32_t points;
    uint64_t points_ms;
    bool deaf; /* since its last fault, until a frame finds the time over */
    uint64_t deaf_until_ms;
};

struct tl_net {
    struct tl_net_plan plan;
    uint32_t members;
    struct tl_voters voters;
    struct nng_tls_config *tls;
    struct nng_tls_config *probe;
    char outbound[TL_PATH_MAX];
    struct doors doors;               /* the keeper's, while it runs */
    struct listen *listen[DOORS_MAX]; /* by door */
    pthread_t keeper;
    bool keeping;
    uint8_t ping[TL_PING_BYTES];
    size_t ping_len;
    struct peer peer[TL_MEMBERS_MAX];
    pthread_mutex_t lock;
    pthread_cond_t closed;
    bool closing;
    uint64_t strangers;
    uint32_t claimed; /* bitmap of members that callers said they are */
};

static void tell(struct tl_net *net, uint32_t member, bool up)
{
    struct tl_mail *mail = tl_mail_new(TL_MAIL_PEER, TL_MAIL_OURS, TL_BYTES_NONE);

    if (mail == NULL)
        return;
    mail->from = member;
    mail->number = up ? 1 : 0;
    TL_CHECK(tl_mailbox_post(net->plan.mailbox, mail));
}

/* ---- sending ---- */

static struct tl_bytes our_ping(const struct tl_net *net)
{
    return tl_bytes(net->ping, net->ping_len);
}

static bool greet(void *host, struct frames_out *out)
{
    struct peer *peer = host;
    uint8_t bytes[TL_HELLO_BYTES];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    return tl_hello_write(&peer->net->plan, peer->member, &buf) == TL_OK &&
           tl_frames_put(out, TL_MSG_HELLO, tl_buf_bytes(&buf)) &&
           tl_frames_put(out, TL_MSG_PING, our_ping(peer->net));
}

static void on_dialed(void *host, bool up)
{
    struct peer *peer = host;

    tell(peer->net, peer->member, up);
}

bool tl_net_knows(struct tl_net *net, uint32_t member, uint32_t level)
{
    struct peer *peer = &net->peer[member];
    bool knows;
    bool calls;

    TL_CHECK(member < net->members);
    if (level == 0 || member == net->plan.self)
        return level <= TL_WIRE_LEVEL;
    (void)pthread_mutex_lock(&net->lock);
    knows = peer->seen.said.wire >= level;
    calls = peer->callers != 0;
    (void)pthread_mutex_unlock(&net->lock);
    /* A member that cannot find us cannot send its PING, but its answers show a level too. */
    return knows || (!calls && level <= TL_LEVEL_ANSWERS && peer->dial != NULL &&
                     tl_dial_is_answered(peer->dial));
}

/* PROTOCOL A.12-4: A member MUST NOT send a message to a member that has not said the level it came
 * with. */
void tl_net_queue(struct tl_net *net, uint32_t member, enum tl_message number, struct tl_bytes body)
{
    TL_CHECK(member < net->members && body.len <= TL_FRAME_BYTES_MAX);
    if (net->peer[member].dial != NULL && tl_net_knows(net, member, tl_message_level(number)))
        tl_dial_queue(net->peer[member].dial, number, body);
}

void tl_net_flush(struct tl_net *net)
{
    for (uint32_t m = 0; m < net->members; m++) {
        if (net->peer[m].dial != NULL)
            tl_dial_flush(net->peer[m].dial);
    }
}

void tl_net_send(struct tl_net *net, uint32_t member, enum tl_message number, struct tl_bytes body)
{
    tl_net_queue(net, member, number, body);
    if (net->peer[member].dial != NULL)
        tl_dial_flush(net->peer[member].dial);
}

void tl_net_broadcast(struct tl_net *net, enum tl_message number, struct tl_bytes body)
{
    for (uint32_t m = 0; m < net->members; m++)
        tl_net_send(net, m, number, body);
}

void tl_net_farewell(struct tl_net *net, uint32_t members, enum tl_message number,
                     struct tl_bytes body)
{
    for (uint32_t m = 0; m < net->members; m++) {
        if ((members >> m & 1u) != 0)
            tl_net_send(net, m, number, body);
    }
    tl_clock_sleep_ms(FAREWELL_MS);
}

/* ---- receiving ---- */

/* With the lock held.  A member that is ignored is heard again with the first
 * frame after its time, and what it missed is sent as to one that just came. */
static bool is_deaf(struct peer *peer, uint64_t now_ms, bool *again)
{
    *again = peer->deaf;
    peer->deaf = peer->deaf_until_ms > now_ms;
    return peer->deaf;
}

/* A frame of a member: counted, and true if it is to be acted on.  *greeted: as
 * if it had just said hello. */
static bool count_frame(struct tl_net *net, uint32_t member, bool *greeted)
{
    struct peer *peer = &net->peer[member];
    uint64_t now_ms = tl_clock_mono_ms();
    bool heard;
    bool again;

    (void)pthread_mutex_lock(&net->lock);
    heard = !is_deaf(peer, now_ms, &again);
    if (heard) {
        peer->seen.in = true;
        peer->seen.heard_ms = now_ms;
        peer->seen.received++;
    }
    (void)pthread_mutex_unlock(&net->lock);
    *greeted = *greeted || again;
    return heard;
}

/* Who was removed hears nobody either. */
static bool is_removed(const struct tl_net *net, uint32_t member)
{
    return ((net->plan.removed >> member | net->plan.removed >> net->plan.self) & 1u) != 0;
}

static void note_claim(struct tl_net *net, uint32_t claim)
{
    (void)pthread_mutex_lock(&net->lock);
    net->claimed |= claim;
    (void)pthread_mutex_unlock(&net->lock);
}

static bool name_caller(struct tl_net *net, struct caller *caller, const struct tl_frame *frame)
{
    if (frame->number != TL_MSG_HELLO)
        return false;
    note_claim(net, tl_hello_claim(&net->plan, frame->body));
    if (net->plan.probe)
        return false;
    if (!tl_hello_read(&net->plan, &net->voters, frame->body, &caller->member))
        caller->refusal = tl_hello_refusal(&net->plan, frame->body);
    else if (is_removed(net, caller->member))
        caller->refusal = is_removed(net, net->plan.self) ? TL_LINK_REMOVED : TL_LINK_REMOVED_US;
    if (caller->refusal != TL_LINK_OK)
        return false;
    caller->named = true;
    (void)pthread_mutex_lock(&net->lock);
    net->peer[caller->member].callers++;
    caller->call = ++net->peer[caller->member].calls;
    /* It may have come back with another program. */
    net->peer[caller->member].seen.said = (struct tl_net_said){0};
    (void)pthread_mutex_unlock(&net->lock);
    return true;
}

static void post_frame(struct tl_net *net, uint32_t member, const struct tl_frame *frame)
{
    struct tl_mail *mail = tl_mail_new(TL_MAIL_FRAME, member, frame->body);

    if (mail == NULL)
        return;
    mail->from = member;
    mail->number = frame->number;
    if (!tl_mailbox_post(net->plan.mailbox, mail))
        tl_mail_free(mail);
}

/* Only its newest connection speaks for a member: an older one may be of a program it ran before.
 */
static void on_ping(struct tl_net *net, struct caller *caller, struct tl_bytes body)
{
    struct peer *peer = &net->peer[caller->member];
    struct tl_net_said said;

    if (!tl_ping_read(body, &said))
        return;
    caller->reads_answers = said.wire >= TL_LEVEL_ANSWERS;
    (void)pthread_mutex_lock(&net->lock);
    if (caller->call == peer->calls)
        peer->seen.said = said;
    (void)pthread_mutex_unlock(&net->lock);
}

static bool on_heard(void *host, struct caller *caller, const struct tl_frame *frame)
{
    struct tl_net *net = host;
    bool greeted = !caller->named;

    if (!caller->named && !name_caller(net, caller, frame))
        return false;
    if (frame->number == TL_MSG_PING)
        on_ping(net, caller, frame->body);
    if (!count_frame(net, caller->member, &greeted))
        return true;
    if (greeted) {
        /* Who was away is back: our own connection need not wait for its next try. */
        if (net->peer[caller->member].dial != NULL)
            tl_dial_wake(net->peer[caller->member].dial);
        tell(net, caller->member, true);
    } else if (frame->number != TL_MSG_PING) {
        post_frame(net, caller->member, frame);
    }
    return true;
}

static void on_gone(void *host, const struct caller *caller)
{
    struct tl_net *net = host;
    bool last = false;

    (void)pthread_mutex_lock(&net->lock);
    if (caller->named) {
        last = --net->peer[caller->member].callers == 0;
        net->peer[caller->member].seen.in = !last && net->peer[caller->member].seen.in;
        if (caller->call == net->peer[caller->member].calls)
            net->peer[caller->member].seen.said = (struct tl_net_said){0};
    } else {
        net->strangers++;
    }
    (void)pthread_mutex_unlock(&net->lock);
    if (last)
        tell(net, caller->member, false);
}

/* ---- faults ---- */

static void score(struct peer *peer, uint32_t points, uint64_t now_ms)
{
    uint64_t forgotten = (now_ms - peer->points_ms) / POINT_FORGOTTEN_MS;

    peer->points = forgotten >= peer->points ? 0 : peer->points - (uint32_t)forgotten;
    peer->points_ms = now_ms;
    peer->points += points;
    peer->seen.faults++;
}

/* With the lock held: nothing of this member is heard until its time is over. */
static void turn_deaf(struct peer *peer, uint64_t until_ms)
{
    peer->points = 0;
    peer->deaf = true;
    peer->deaf_until_ms = until_ms;
    peer->seen.in = false;
}

void tl_net_fault(struct tl_net *net, uint32_t member, uint32_t points, const char *reason)
{
    struct peer *peer = &net->peer[member];
    uint64_t now_ms = tl_clock_mono_ms();
    bool out;

    TL_CHECK(member < net->members);
    (void)pthread_mutex_lock(&net->lock);
    score(peer, points, now_ms);
    out = peer->points >= POINTS_MAX;
    if (out)
        turn_deaf(peer, now_ms + DEAF_MS);
    (void)pthread_mutex_unlock(&net->lock);
    if (!out)
        return;
    tl_log(TL_LOG_ODD, "member-ignored", tl_log_uint("member", member),
           tl_log_str("reason", reason), tl_log_uint("deaf_ms", DEAF_MS));
    tell(net, member, false);
}

/* ---- opening and closing ---- */

static enum tl_status open_door(void *host, uint32_t door, const char *at, struct tl_why *why)
{
    struct tl_net *net = host;
    struct listen_plan plan = {
        .address = at, .tls = net->tls, .hear = on_heard, .gone = on_gone, .host = net};
    enum tl_status st = tl_listen_new(&net->listen[door], &plan, why);

    if (st == TL_OK)
        tl_log(TL_LOG_INFO, "listening", tl_log_str("address", at));
    return st;
}

static void close_door(void *host, uint32_t door)
{
    struct tl_net *net = host;

    tl_listen_free(net->listen[door]);
}

static enum tl_status listen_to_all(struct tl_net *net, struct tl_why *why)
{
    const struct doors_plan doors = {"listen", open_door, close_door, net};
    const char *given =
        net->plan.listen[0] != '\0' ? net->plan.listen : net->peer[net->plan.self].seen.address;
    struct tl_member self;
    enum tl_status st =
        net->plan.probe
            ? tl_tls_pin_anybody(&net->tls, net->plan.identity, why)
            : tl_tls_pin_listen(&net->tls, net->plan.genesis,
                                net->plan.removed | 1u << net->plan.self, net->plan.identity, why);

    if (st != TL_OK)
        return st;
    TL_CHECK(tl_genesis_member(net->plan.genesis, net->plan.self, &self));
    return tl_doors_open(&net->doors, &doors, given[0] != '\0' ? tl_bytes_str(given) : self.address,
                         why);
}

static enum tl_status dial_one(struct tl_net *net, const struct tl_member *member,
                               struct peer *peer, struct tl_why *why)
{
    struct dial_plan plan = {.address = member->address,
                             .outbound = net->outbound,
                             .probe = net->probe,
                             .queue_bytes = net->plan.queue_bytes,
                             .ping = our_ping(net),
                             .greet = greet,
                             .tell = on_dialed,
                             .host = peer};
    enum tl_status st = tl_tls_pin_dial(&peer->tls, member, net->plan.identity, why);

    plan.tls = peer->tls;
    if (net->plan.routes != NULL)
        plan.route = net->plan.routes[peer->member];
    return st == TL_OK ? tl_dial_new(&peer->dial, &plan, why) : st;
}

static enum tl_status dial_all(struct tl_net *net, struct tl_why *why)
{
    struct tl_member member;
    enum tl_status st = tl_tls_pin_probe(&net->probe, net->plan.identity, why);

    for (uint32_t m = 0; m < net->members && st == TL_OK; m++) {
        if (m != net->plan.self && !is_removed(net, m) &&
            tl_genesis_member(net->plan.genesis, m, &member))
            st = dial_one(net, &member, &net->peer[m], why);
    }
    return st;
}

/* False: the network closes. */
static bool wait_a_tick(struct tl_net *net)
{
    const uint64_t wake_ms = tl_clock_mono_ms() + DIAL_TICK_MS;
    const struct timespec until = {(time_t)(wake_ms / 1000), (long)(wake_ms % 1000) * 1000000};
    bool closing;

    (void)pthread_mutex_lock(&net->lock);
    while (!net->closing && pthread_cond_timedwait(&net->closed, &net->lock, &until) == 0)
        ;
    closing = net->closing;
    (void)pthread_mutex_unlock(&net->lock);
    return !closing;
}

/* The keeper ends connections that get no answer, and follows our own name.  It is a thread of its
 * own because each connection's thread may be waiting inside nng. */
static void *keep(void *arg)
{
    struct tl_net *net = arg;

    while (wait_a_tick(net)) {
        for (uint32_t m = 0; m < net->members; m++) {
            if (net->peer[m].dial != NULL)
                tl_dial_tick(net->peer[m].dial, tl_net_knows(net, m, TL_LEVEL_ANSWERS));
        }
        tl_doors_tick(&net->doors, tl_clock_mono_ms());
    }
    return NULL;
}

static void init_locks(struct tl_net *net)
{
    pthread_condattr_t attr;

    TL_CHECK(pthread_mutex_init(&net->lock, NULL) == 0);
    TL_CHECK(pthread_condattr_init(&attr) == 0);
    TL_CHECK(pthread_condattr_setclock(&attr, CLOCK_MONOTONIC) == 0);
    TL_CHECK(pthread_cond_init(&net->closed, &attr) == 0);
    (void)pthread_condattr_destroy(&attr);
}

enum tl_status tl_net_open(struct tl_net **out, const struct tl_net_plan *plan, struct tl_why *why)
{
    struct tl_net *net = calloc(1, sizeof *net);
    enum tl_status st;

    *out = NULL;
    if (net == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the network");
    net->plan = *plan;
    net->members = plan->genesis->members.count;
    net->ping_len = tl_ping_write(net->ping);
    TL_CHECK(net->members <= TL_MEMBERS_MAX && plan->self < net->members);
    tl_genesis_voters(&net->voters, plan->genesis, &plan->chain_id);
    init_locks(net);
    if (plan->genesis_file != NULL)
        tl_outbound_path(net->outbound, plan->genesis_file);
    for (uint32_t m = 0; m < net->members; m++)
        net->peer[m] = (struct peer){.net = net, .member = m};
    if (plan->routes != NULL)
        memcpy(net->peer[plan->self].seen.address, plan->routes[plan->self].in_use,
               TL_ADDRESS_MAX + 1);
    /* Callers wake our own connections: these are there before the first caller, and after the
     * last. */
    st = plan->probe ? TL_OK : dial_all(net, why);
    if (st == TL_OK)
        st = listen_to_all(net, why);
    net->keeping = st == TL_OK && pthread_create(&net->keeper, NULL, keep, net) == 0;
    if (st == TL_OK && !net->keeping)
        st = tl_why_set(why, TL_ERR_NO_MEMORY, "cannot start a connection's thread");
    if (st != TL_OK)
        tl_net_close(net);
    else
        *out = net;
    return st;
}

void tl_net_close(struct tl_net *net)
{
    if (net == NULL)
        return;
    (void)pthread_mutex_lock(&net->lock);
    net->closing = true;
    (void)pthread_cond_signal(&net->closed);
    (void)pthread_mutex_unlock(&net->lock);
    if (net->keeping)
        (void)pthread_join(net->keeper, NULL);
    tl_doors_close(&net->doors);
    for (uint32_t m = 0; m < net->members; m++) {
        tl_dial_free(net->peer[m].dial);
        tl_tls_pin_free(net->peer[m].tls);
    }
    tl_tls_pin_free(net->tls);
    tl_tls_pin_free(net->probe);
    (void)pthread_cond_destroy(&net->closed);
    (void)pthread_mutex_destroy(&net->lock);
    free(net);
}

void tl_net_try(struct tl_net *net, uint32_t member, const char *address)
{
    TL_CHECK(member < net->members);
    if (net->peer[member].dial != NULL)
        tl_dial_try(net->peer[member].dial, address);
}

void tl_net_peer(struct tl_net *net, uint32_t member, struct tl_net_peer *out)
{
    bool ignored;

    TL_CHECK(member < net->members);
    (void)pthread_mutex_lock(&net->lock);
    *out = net->peer[member].seen;
    ignored = net->peer[member].deaf;
    (void)pthread_mutex_unlock(&net->lock);
    if (net->peer[member].dial != NULL)
        tl_dial_seen(net->peer[member].dial, out);
    if (member == net->plan.self || (out->in && out->out))
        out->fault = TL_LINK_OK;
    else if (is_removed(net, member))
        out->fault = (net->plan.removed >> member & 1u) != 0 ? TL_LINK_REMOVED : TL_LINK_REMOVED_US;
    else if (out->fault == TL_LINK_OK)
        out->fault = ignored ? TL_LINK_IGNORED : TL_LINK_NO_CALL;
}

uint64_t tl_net_strangers(struct tl_net *net)
{
    uint64_t strangers;

    (void)pthread_mutex_lock(&net->lock);
    strangers = net->strangers;
    (void)pthread_mutex_unlock(&net->lock);
    return strangers;
}

uint32_t tl_net_claimed(struct tl_net *net)
{
    uint32_t claimed;

    (void)pthread_mutex_lock(&net->lock);
    claimed = net->claimed;
    (void)pthread_mutex_unlock(&net->lock);
    return claimed;
}
