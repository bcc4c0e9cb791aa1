/* Frames between members over loopback TLS: who gets through and who gets
 * nothing. */
#include "scratch.h"

#include "client/genesis_file.h"
#include "members/genesis_make.h"
#include "net/frames.h"
#include "net/guests.h"
#include "net/hello.h"
#include "net/ping.h"
#include "net/stream.h"
#include "tl/clock.h"
#include "tl/entry.h"
#include "tl/keyfile.h"
#include "tl/memberdir.h"
#include "tl/net.h"
#include "tl/tls_pin.h"
#include "tl/version.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#define MEMBERS 3u

struct party {
    char address[64];
    char dir[TL_PATH_MAX];
    struct tl_keyfile key;
    struct tl_tls_identity identity;
    struct tl_mailbox *mailbox;
    struct tl_net *net;
};

static struct tl_genesis_file genesis;
static struct party party[MEMBERS + 1]; /* the last is in no genesis */

static enum tl_status sign(void *host, struct tl_bytes message, struct tl_sig *sig)
{
    struct party *p = host;

    tl_sign(sig, message, &p->key.sec);
    return TL_OK;
}

static void load(struct party *p)
{
    char path[TL_PATH_MAX];
    char cert[TL_PATH_MAX];

    assert_true(tl_memberdir_path(path, sizeof path, p->dir, TL_MEMBERDIR_KEY_CONSENSUS));
    assert_int_equal(tl_keyfile_load(&p->key, path, TL_KEY_CONSENSUS, NULL), TL_OK);
    assert_true(tl_memberdir_path(path, sizeof path, p->dir, TL_MEMBERDIR_KEY_TLS));
    assert_true(tl_memberdir_path(cert, sizeof cert, p->dir, TL_MEMBERDIR_TLS_CERT));
    assert_int_equal(tl_tls_identity_load(&p->identity, path, cert, NULL), TL_OK);
}

static int make_members(void **state)
{
    static const char *const ids[] = {"creditor", "agency-a", "bureau", "stranger"};
    const char *dirs[MEMBERS];
    struct tl_genesis_plan plan;

    if (scratch_setup(state) != 0)
        return -1;
    for (uint32_t i = 0; i <= MEMBERS; i++) {
        struct tl_memberdir_plan member = {
            party[i].dir, ids[i], party[i].address, TL_ROLE_ALL, "main", TL_RIGHT_ALL, 0, 0};

        (void)snprintf(party[i].dir, sizeof party[i].dir, "%s", scratch_path(state, ids[i]));
        (void)snprintf(party[i].address, sizeof party[i].address, "127.0.0.1:%u", scratch_port());
        assert_int_equal(tl_memberdir_create(&member, NULL), TL_OK);
        load(&party[i]);
        if (i < MEMBERS)
            dirs[i] = party[i].dir;
    }
    tl_genesis_plan_init(&plan);
    plan.name = "test";
    assert_int_equal(tl_genesis_make(&plan, dirs, MEMBERS, scratch_path(state, "genesis"), NULL),
                     TL_OK);
    return tl_genesis_file_read(&genesis, scratch_path(state, "genesis"), NULL) == TL_OK ? 0 : -1;
}

static int free_members(void **state)
{
    tl_genesis_file_free(&genesis);
    return scratch_teardown(state);
}

/* Member `self` as it should be; a test bends one thing. */
static struct tl_net_plan plan_of(struct party *p, uint32_t self)
{
    p->mailbox = tl_mailbox_new(1u << 20);
    assert_non_null(p->mailbox);
    return (struct tl_net_plan){.genesis = &genesis.genesis,
                                .chain_id = genesis.chain_id,
                                .self = self,
                                .listen = p->address,
                                .identity = &p->identity,
                                .sign = sign,
                                .host = p,
                                .mailbox = p->mailbox,
                                .queue_bytes = 1u << 20};
}

static void start(struct party *p, const struct tl_net_plan *plan)
{
    struct tl_why why = {0};

    if (tl_net_open(&p->net, plan, &why) != TL_OK)
        fail_msg("%s", why.text);
}

static void start_honest(uint32_t self)
{
    struct tl_net_plan plan = plan_of(&party[self], self);

    start(&party[self], &plan);
}

static void stop(struct party *p)
{
    tl_net_close(p->net);
    tl_mailbox_free(p->mailbox);
}

/* Sends `text` from one to the other until it arrives or `tries` of 50 ms. */
static bool arrives(struct party *from, uint32_t to, const char *text, int tries)
{
    for (; tries > 0; tries--) {
        struct tl_mail *mail;

        tl_net_send(from->net, to, TL_MSG_ENVELOPE, tl_bytes_str(text));
        mail = tl_mailbox_take(party[to].mailbox, 50);
        for (struct tl_mail *next; mail != NULL; mail = next) {
            bool hit = mail->kind == TL_MAIL_FRAME &&
                       tl_bytes_eq(tl_bytes(mail->bytes, mail->len), tl_bytes_str(text));

            next = mail->next;
            tl_mail_free(mail);
            if (hit)
                tries = -1;
        }
    }
    return tries < 0;
}

/* On a busy machine the handshake can outlast the first tries. */
static void assert_turned_away(const char *text)
{
    for (int i = 0; i < 600 && tl_net_strangers(party[0].net) == 0; i++)
        assert_false(arrives(&party[1], 0, text, 1));
    assert_true(tl_net_strangers(party[0].net) > 0);
    assert_false(arrives(&party[1], 0, text, 20));
}

/* Waits until one party gives this cause for a member. */
static void assert_fault(uint32_t at, uint32_t member, enum tl_link_fault fault)
{
    struct tl_net_peer peer;

    tl_net_peer(party[at].net, member, &peer);
    for (int tries = 0; tries < 6000 && peer.fault != fault; tries++) {
        tl_clock_sleep_ms(10);
        tl_net_peer(party[at].net, member, &peer);
    }
    assert_string_equal(tl_link_fault_name(peer.fault), tl_link_fault_name(fault));
}

static void test_members_hear_each_other(void **state)
{
    struct tl_net_peer peer;

    (void)state;
    start_honest(0);
    start_honest(1);
    assert_true(arrives(&party[0], 1, "from creditor", 600));
    assert_true(arrives(&party[1], 0, "from agency", 600));
    tl_net_peer(party[0].net, 1, &peer);
    assert_true(peer.in && peer.out);
    tl_net_peer(party[0].net, 2, &peer);
    assert_false(peer.in || peer.out);
    assert_fault(0, 1, TL_LINK_OK);
    assert_fault(0, 2, TL_LINK_REFUSED);
    /* One goes away and comes back. */
    stop(&party[1]);
    start_honest(1);
    assert_true(arrives(&party[0], 1, "again", 600));
    stop(&party[1]);
    stop(&party[0]);
}

/* Without "listen" in the configuration. */
static void test_a_member_listens_at_its_address(void **state)
{
    struct tl_net_plan plan;

    (void)state;
    plan = plan_of(&party[0], 0);
    plan.listen = "";
    start(&party[0], &plan);
    start_honest(1);
    assert_true(arrives(&party[1], 0, "by the genesis file", 600));
    stop(&party[1]);
    stop(&party[0]);
}

static void test_another_ledger_gets_nothing(void **state)
{
    struct tl_net_plan plan;

    (void)state;
    start_honest(0);
    plan = plan_of(&party[1], 1);
    plan.chain_id.b[0] ^= 1;
    start(&party[1], &plan);
    assert_turned_away("wrong genesis");
    assert_fault(0, 1, TL_LINK_OTHER_LEDGER);
    assert_fault(1, 0, TL_LINK_OTHER_LEDGER);
    stop(&party[1]);
    stop(&party[0]);
}

static void test_an_unknown_certificate_gets_nothing(void **state)
{
    struct tl_net_plan plan;

    (void)state;
    start_honest(0);
    plan = plan_of(&party[1], 1);
    plan.identity = &party[MEMBERS].identity;
    start(&party[1], &plan);
    assert_false(arrives(&party[1], 0, "unknown certificate", 20));
    assert_fault(0, 1, TL_LINK_OTHER_KEY);
    assert_fault(1, 0, TL_LINK_REJECTS_KEY);
    stop(&party[1]);
    stop(&party[0]);
}

static void test_an_unknown_key_gets_nothing(void **state)
{
    struct tl_net_plan plan;

    (void)state;
    start_honest(0);
    plan = plan_of(&party[1], 1);
    plan.host = &party[MEMBERS];
    start(&party[1], &plan);
    assert_turned_away("unknown key");
    assert_fault(1, 0, TL_LINK_REJECTS_KEY);
    assert_fault(0, 1, TL_LINK_NO_CALL);
    stop(&party[1]);
    stop(&party[0]);
}

static void test_a_member_cannot_pass_for_another(void **state)
{
    struct tl_net_plan plan;
    struct tl_net_peer peer;

    (void)state;
    start_honest(0);
    plan = plan_of(&party[1], 1);
    plan.self = 2;
    start(&party[1], &plan);
    assert_false(arrives(&party[1], 0, "not the bureau", 20));
    tl_net_peer(party[0].net, 2, &peer);
    assert_false(peer.in);
    stop(&party[1]);
    stop(&party[0]);
}

/* Its key and its certificate are still those of the genesis file. */
static void test_who_was_removed_gets_nothing(void **state)
{
    struct tl_net_plan plan;
    struct tl_net_peer peer;

    (void)state;
    plan = plan_of(&party[0], 0);
    plan.removed = 1u << 1;
    start(&party[0], &plan);
    start_honest(1);
    start_honest(2);
    assert_true(arrives(&party[2], 0, "from who stays", 600));
    assert_false(arrives(&party[1], 0, "from who left", 20));
    assert_false(arrives(&party[0], 1, "to who left", 20));
    tl_net_peer(party[0].net, 1, &peer);
    assert_false(peer.in || peer.out);
    assert_int_equal(peer.sent, 0);
    /* It can tell that somebody is there who does not want it. */
    for (int tries = 0; tries < 6000 && peer.refused < 3; tries++) {
        tl_clock_sleep_ms(10);
        tl_net_peer(party[1].net, 0, &peer);
    }
    assert_true(peer.refused >= 3);
    assert_fault(0, 1, TL_LINK_REMOVED);
    assert_fault(1, 0, TL_LINK_REJECTS_KEY);
    stop(&party[2]);
    stop(&party[1]);
    stop(&party[0]);
}

/* TLS stands before the hello, and each of them alone is enough. */
static void test_the_hello_of_who_was_removed_is_refused(void **state)
{
    struct tl_net_plan plan;

    (void)state;
    plan = plan_of(&party[0], 0);
    plan.removed = 1u << 1;
    start(&party[0], &plan);
    plan = plan_of(&party[1], 1);
    plan.identity = &party[2].identity;
    start(&party[1], &plan);
    assert_turned_away("under another's certificate");
    assert_fault(1, 0, TL_LINK_REMOVED_US);
    stop(&party[1]);
    stop(&party[0]);
}

/* Who knows that it was removed speaks with nobody. */
static void test_who_left_is_alone(void **state)
{
    struct tl_net_plan plan;

    (void)state;
    start_honest(0);
    plan = plan_of(&party[1], 1);
    plan.removed = 1u << 1;
    start(&party[1], &plan);
    assert_false(arrives(&party[1], 0, "from who left", 20));
    assert_false(arrives(&party[0], 1, "to who left", 20));
    stop(&party[1]);
    stop(&party[0]);
}

static void test_a_farewell_arrives(void **state)
{
    struct tl_mail *next;
    bool came = false;

    (void)state;
    start_honest(0);
    start_honest(1);
    assert_true(arrives(&party[0], 1, "as ever", 600));
    tl_net_farewell(party[0].net, 1u << 1, TL_MSG_CERT, tl_bytes_str("the end"));
    stop(&party[0]);
    for (int tries = 0; tries < 600 && !came; tries++) {
        for (struct tl_mail *mail = tl_mailbox_take(party[1].mailbox, 50); mail != NULL;
             mail = next) {
            next = mail->next;
            came = came || (mail->kind == TL_MAIL_FRAME && mail->number == TL_MSG_CERT);
            tl_mail_free(mail);
        }
    }
    assert_true(came);
    stop(&party[1]);
}

static int call(const char *address)
{
    struct sockaddr_in to = {.sin_family = AF_INET};
    int fd = socket(AF_INET, SOCK_STREAM, 0);

    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    to.sin_port = htons((uint16_t)strtoul(strchr(address, ':') + 1, NULL, 10));
    assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof to), 0);
    return fd;
}

/* More than may be connected, and none ever greets. */
static void test_strangers_keep_no_member_out(void **state)
{
    int silent[GUESTS_MAX + 50];
    const size_t count = sizeof silent / sizeof silent[0];
    char byte;

    (void)state;
    start_honest(0);
    for (size_t i = 0; i < count; i++)
        silent[i] = call(party[0].address);
    start_honest(1);
    assert_true(arrives(&party[1], 0, "past the strangers", 600));
    /* The first of them had to leave. */
    assert_true(recv(silent[0], &byte, 1, 0) <= 0);
    for (size_t i = 0; i < count; i++)
        (void)close(silent[i]);
    stop(&party[1]);
    stop(&party[0]);
}

static void throw_noise(const char *address)
{
    uint8_t noise[4096];
    int fd = call(address);

    tl_random(noise, sizeof noise);
    (void)!send(fd, noise, sizeof noise, MSG_NOSIGNAL);
    (void)close(fd);
}

static void test_noise_does_no_harm(void **state)
{
    (void)state;
    start_honest(0);
    start_honest(1);
    for (int i = 0; i < 50; i++)
        throw_noise(party[0].address);
    assert_true(arrives(&party[1], 0, "after the noise", 600));
    stop(&party[1]);
    stop(&party[0]);
}

static void test_a_liar_is_disconnected(void **state)
{
    struct tl_net_peer peer;

    (void)state;
    start_honest(0);
    start_honest(1);
    assert_true(arrives(&party[1], 0, "honest so far", 600));
    for (int i = 0; i < 4; i++)
        tl_net_fault(party[0].net, 1, 25, "test");
    assert_false(arrives(&party[1], 0, "nobody listens", 20));
    tl_net_peer(party[0].net, 1, &peer);
    assert_int_equal(peer.faults, 4);
    assert_fault(0, 1, TL_LINK_IGNORED);
    stop(&party[1]);
    stop(&party[0]);
}

/* Whether a frame of that length is among the mail that comes within a tenth of a second. */
static bool takes(struct party *p, size_t len)
{
    struct tl_mail *next;
    bool came = false;

    for (struct tl_mail *mail = tl_mailbox_take(p->mailbox, 100); mail != NULL; mail = next) {
        next = mail->next;
        came = came || mail->len == len;
        tl_mail_free(mail);
    }
    return came;
}

/* ---- programs of several ages ---- */

/* The agency's connection to the creditor, written by hand. */
struct by_hand {
    struct nng_tls_config *tls;
    struct stream_dialer *dialer;
    struct stream *stream;
    struct frames_out out;
};

static void on_byte(void *host, int byte)
{
    (void)byte;
    (void)host;
}

static void say(struct by_hand *line, enum tl_message number, struct tl_bytes body)
{
    tl_frames_clear(&line->out);
    assert_true(tl_frames_put(&line->out, number, body));
    assert_true(tl_stream_send(line->stream, tl_bytes(line->out.bytes, line->out.len), 30000));
}

/* HELLO as the first release reads it: byte for byte, the time and signature apart. */
static void assert_hello(struct tl_bytes hello)
{
    uint8_t first[38] = {0x96, 0xc4, 32};
    static const uint8_t then[] = {3, 1, 0, 0xcf};

    memcpy(first + 3, genesis.chain_id.b, 32);
    assert_int_equal(hello.len, 35 + sizeof then + 8 + 2 + 64);
    assert_memory_equal(hello.ptr, first, 35);
    assert_memory_equal(hello.ptr + 35, then, sizeof then);
}

static void call_by_hand(struct by_hand *line, const struct tl_net_plan *plan)
{
    uint8_t bytes[TL_HELLO_BYTES];
    struct tl_buf hello = tl_buf(bytes, sizeof bytes);
    struct tl_member member;

    *line = (struct by_hand){0};
    assert_true(tl_genesis_member(&genesis.genesis, 0, &member));
    assert_int_equal(tl_tls_pin_dial(&line->tls, &member, plan->identity, NULL), TL_OK);
    assert_int_equal(tl_stream_dialer_new(&line->dialer, NULL), TL_OK);
    line->stream = tl_stream_dial(
        line->dialer, &(struct stream_aim){.address = party[0].address, .tls = line->tls}, 30000);
    assert_non_null(line->stream);
    tl_stream_watch(line->stream, on_byte, NULL);
    assert_int_equal(tl_hello_write(plan, 0, &hello), TL_OK);
    assert_hello(tl_buf_bytes(&hello));
    say(line, TL_MSG_HELLO, tl_buf_bytes(&hello));
}

static void hang_up(struct by_hand *line)
{
    tl_stream_hang_up(line->stream);
    tl_stream_free(line->stream);
    tl_stream_dialer_close(line->dialer);
    tl_stream_dialer_free(line->dialer);
    tl_tls_pin_free(line->tls);
    tl_frames_out_free(&line->out);
}

/* What the creditor knows of the agency once it has read all that was said on this line. */
static struct tl_net_said heard(struct by_hand *line)
{
    struct tl_net_peer peer;
    bool came = false;

    say(line, TL_MSG_ENVELOPE, tl_bytes_str("so far"));
    for (int tries = 0; tries < 600 && !came; tries++)
        came = takes(&party[0], strlen("so far"));
    assert_true(came);
    tl_net_peer(party[0].net, 1, &peer);
    assert_true(peer.in);
    assert_int_equal(peer.faults, 0);
    return peer.said;
}

/* The first release says PING without a body; a later one may say more than we know. */
static void test_a_member_says_what_it_knows(void **state)
{
    static const uint8_t later[] = {0x96, 0xa3, '9', '.', '1', 7, 12, 20, 0xa1, 'x', 0x91, 1};
    static const uint8_t shorter[] = {0x92, 0xa3, '0', '.', '2', 1};
    struct tl_net_plan plan = plan_of(&party[1], 1);
    struct tl_net_said said;
    struct by_hand before;
    struct by_hand after;

    (void)state;
    start_honest(0);
    call_by_hand(&before, &plan);
    say(&before, TL_MSG_PING, TL_BYTES_NONE);
    assert_false(heard(&before).known);
    assert_true(tl_net_knows(party[0].net, 1, 0));
    assert_false(tl_net_knows(party[0].net, 1, 1));
    say(&before, TL_MSG_PING, tl_bytes(later, sizeof later));
    said = heard(&before);
    assert_true(said.known && said.wire == 7 && said.rules_oldest == 12 && said.rules_newest == 20);
    assert_string_equal(said.program, "9.1");
    assert_true(tl_net_knows(party[0].net, 1, 7));
    assert_false(tl_net_knows(party[0].net, 1, 8));
    /* Back to the first release; its old connection has not ended yet and says no more. */
    call_by_hand(&after, &plan);
    assert_false(heard(&after).known);
    say(&before, TL_MSG_PING, tl_bytes(later, sizeof later));
    assert_false(heard(&before).known);
    say(&after, TL_MSG_PING, tl_bytes(shorter, sizeof shorter));
    said = heard(&after);
    assert_true(said.known && said.wire == 1 && said.rules_newest == 0);
    hang_up(&after);
    hang_up(&before);
    stop(&party[0]);
    tl_mailbox_free(party[1].mailbox);
}

/* Whether a message from the creditor reaches the agency: before the next one, or never. */
static bool sends(enum tl_message number)
{
    bool came = false;
    bool ended = false;

    tl_net_send(party[0].net, 1, number, tl_bytes_str("new"));
    tl_net_send(party[0].net, 1, TL_MSG_ENVELOPE, tl_bytes_str("the end"));
    while (!ended) {
        struct tl_mail *next;

        for (struct tl_mail *mail = tl_mailbox_take(party[1].mailbox, 50); mail; mail = next) {
            came = came || (mail->kind == TL_MAIL_FRAME && mail->number == (uint64_t)number);
            ended = ended || mail->len == strlen("the end");
            next = mail->next;
            tl_mail_free(mail);
        }
    }
    return came;
}

static void test_nothing_new_for_who_has_not_said_it(void **state)
{
    static const uint8_t second[] = {0x92, 0xa3, '0', '.', '2', 2};
    struct tl_net_peer peer;
    struct tl_net_plan plan;
    struct by_hand line;

    (void)state;
    for (int number = TL_MSG_HELLO; number <= TL_MSG_TREE; number++)
        assert_int_equal(tl_message_level((enum tl_message)number), 0);
    start_honest(0);
    start_honest(1);
    plan = (struct tl_net_plan){.genesis = &genesis.genesis,
                                .chain_id = genesis.chain_id,
                                .self = 1,
                                .identity = &party[1].identity,
                                .sign = sign,
                                .host = &party[1]};
    assert_true(arrives(&party[1], 0, "hello", 600));
    tl_net_peer(party[0].net, 1, &peer);
    assert_true(peer.said.known && peer.said.wire == TL_WIRE_LEVEL);
    assert_string_equal(peer.said.program, TL_VERSION);
    assert_true(peer.said.rules_oldest == TL_RULES_OLDEST);
    assert_true(peer.said.rules_newest == TL_RULES_NEWEST);
    assert_true(arrives(&party[0], 1, "hello", 600));
    assert_false(sends(TL_MSG_COUNT));
    assert_true(sends(TL_MSG_ASK_VAULT));
    /* As if the agency came back with the first release, and then with the second again. */
    call_by_hand(&line, &plan);
    assert_false(heard(&line).known);
    assert_false(sends(TL_MSG_ASK_VAULT));
    assert_true(sends(TL_MSG_VAULT));
    say(&line, TL_MSG_PING, tl_bytes(second, sizeof second));
    assert_true(heard(&line).known);
    assert_true(sends(TL_MSG_ASK_VAULT));
    hang_up(&line);
    stop(&party[1]);
    stop(&party[0]);
}

/* ---- a slow link ---- */

#define LINK_FAST_BYTES 65536u /* the handshake and the hello */
#define LINK_PIECE      8192u  /* a tenth of a second each after that */

struct slow_link {
    int listening;
    struct sockaddr_in to;
    _Atomic bool over;
    _Atomic bool dead; /* the connection at hand carries nothing more, and stays open */
    _Atomic uint32_t connections;
    pthread_t thread;
};

static struct sockaddr_in local(uint16_t port)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons(port)};

    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return at;
}

/* What came on one side goes out on the other; false: that side has ended. */
static bool pass_on(int from, int to, size_t *passed)
{
    const struct timespec tenth = {0, 100000000};
    uint8_t bytes[LINK_PIECE];
    ssize_t got = recv(from, bytes, sizeof bytes, 0);

    if (got <= 0)
        return false;
    *passed += (size_t)got;
    if (*passed > LINK_FAST_BYTES)
        (void)nanosleep(&tenth, NULL);
    return send(to, bytes, (size_t)got, MSG_NOSIGNAL) == got;
}

static void carry(struct slow_link *link, int caller)
{
    int called = socket(AF_INET, SOCK_STREAM, 0);
    struct pollfd ends[2] = {{caller, POLLIN, 0}, {called, POLLIN, 0}};
    size_t passed = 0;
    size_t back = 0;
    bool on = connect(called, (const struct sockaddr *)&link->to, sizeof link->to) == 0;

    atomic_fetch_add(&link->connections, 1);
    while (on && !atomic_load(&link->over) && !atomic_load(&link->dead) &&
           poll(ends, 2, 100) >= 0) {
        if (ends[1].revents != 0)
            on = pass_on(called, caller, &back);
        if (on && ends[0].revents != 0)
            on = pass_on(caller, called, &passed);
    }
    /* Until the caller dials anew. */
    while (atomic_load(&link->dead) && !atomic_load(&link->over) &&
           poll(&(struct pollfd){link->listening, POLLIN, 0}, 1, 100) == 0)
        ;
    atomic_store(&link->dead, false);
    (void)close(called);
    (void)close(caller);
}

static void *run_link(void *arg)
{
    struct slow_link *link = arg;
    struct pollfd door = {link->listening, POLLIN, 0};

    while (!atomic_load(&link->over)) {
        if (poll(&door, 1, 100) > 0)
            carry(link, accept(link->listening, NULL, NULL));
    }
    return NULL;
}

static void open_link(struct slow_link *link, uint16_t from, uint16_t to)
{
    struct sockaddr_in at = local(from);
    int yes = 1;

    link->to = local(to);
    link->listening = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(setsockopt(link->listening, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes), 0);
    assert_int_equal(bind(link->listening, (const struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(link->listening, 4), 0);
    assert_int_equal(pthread_create(&link->thread, NULL, run_link, link), 0);
}

/* The frame is longer on its way than a silent connection is borne with. */
static void test_a_slow_link_is_kept_and_a_dead_one_replaced(void **state)
{
    static const uint8_t page[1000000];
    struct slow_link link = {0};
    uint16_t port = (uint16_t)strtoul(strchr(party[0].address, ':') + 1, NULL, 10);
    const uint16_t hidden = scratch_port();
    struct tl_net_plan plan = plan_of(&party[0], 0);
    struct tl_net_peer peer = {0};
    char behind[64];
    bool came = false;

    (void)state;
    (void)snprintf(behind, sizeof behind, "127.0.0.1:%u", hidden);
    plan.listen = behind;
    open_link(&link, port, hidden);
    start(&party[0], &plan);
    start_honest(1);
    for (int tries = 0; tries < 600 && !peer.out; tries++) {
        (void)takes(&party[1], 0);
        tl_net_peer(party[1].net, 0, &peer);
    }
    tl_net_send(party[1].net, 0, TL_MSG_BLOCKS, tl_bytes(page, sizeof page));
    for (int tries = 0; tries < 1200 && !came; tries++)
        came = takes(&party[0], sizeof page);
    assert_true(came);
    assert_int_equal(atomic_load(&link.connections), 1);
    atomic_store(&link.dead, true);
    for (int tries = 0; tries < 1200 && atomic_load(&link.connections) == 1; tries++)
        (void)takes(&party[0], 0);
    assert_true(arrives(&party[1], 0, "over a new connection", 600));
    assert_true(atomic_load(&link.connections) > 1);
    stop(&party[1]);
    stop(&party[0]);
    atomic_store(&link.over, true);
    (void)pthread_join(link.thread, NULL);
    (void)close(link.listening);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_members_hear_each_other),
        cmocka_unit_test(test_a_member_listens_at_its_address),
        cmocka_unit_test(test_another_ledger_gets_nothing),
        cmocka_unit_test(test_an_unknown_certificate_gets_nothing),
        cmocka_unit_test(test_an_unknown_key_gets_nothing),
        cmocka_unit_test(test_a_member_cannot_pass_for_another),
        cmocka_unit_test(test_who_was_removed_gets_nothing),
        cmocka_unit_test(test_the_hello_of_who_was_removed_is_refused),
        cmocka_unit_test(test_who_left_is_alone),
        cmocka_unit_test(test_a_farewell_arrives),
        cmocka_unit_test(test_strangers_keep_no_member_out),
        cmocka_unit_test(test_noise_does_no_harm),
        cmocka_unit_test(test_a_liar_is_disconnected),
        cmocka_unit_test(test_a_member_says_what_it_knows),
        cmocka_unit_test(test_nothing_new_for_who_has_not_said_it),
        cmocka_unit_test(test_a_slow_link_is_kept_and_a_dead_one_replaced),
    };

    /* As tallyd does: nng writes to connections the other side has closed. */
    (void)signal(SIGPIPE, SIG_IGN);
    return cmocka_run_group_tests(tests, make_members, free_members);
}
