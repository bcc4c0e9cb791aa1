/* Parts of a node that can be tried without one: what a member can make it keep, where
 * pruning begins after a start, when a member may open itself anew. */
#include "node.h"

#include "consortium.h"
#include "tl/clock.h"
#include "tl/hash.h"
#include "tl/store_mem.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static struct tl_node node;
static uint8_t megabyte[1u << 20];
static uint32_t sent[TL_MEMBERS_MAX]; /* frames to each member */
static uint32_t faults[TL_MEMBERS_MAX];
static struct tl_ask_blocks asked; /* the last question for blocks */

/* In the network's place (CMakeLists.txt). */
void __wrap_tl_net_send(struct tl_net *net, uint32_t member, enum tl_message number,
                        struct tl_bytes body);
void __wrap_tl_net_fault(struct tl_net *net, uint32_t member, uint32_t points, const char *reason);
void __wrap_tl_net_broadcast(struct tl_net *net, enum tl_message number, struct tl_bytes body);
const struct tl_tip *__wrap_tl_chain_tip(const struct tl_chain *chain);
uint64_t __wrap_tl_chain_tip_view(struct tl_chain *chain);
void __wrap_tl_signer_votes(struct tl_signer *signer, tl_signer_visit *visit, void *context);
bool __wrap_tl_join_settling(const struct tl_node *unused);
void __wrap_tl_api_answer(struct tl_api_socket *api, uint64_t conversation, struct tl_bytes bytes);

void __wrap_tl_net_send(struct tl_net *net, uint32_t member, enum tl_message number,
                        struct tl_bytes body)
{
    (void)net;
    if (number == TL_MSG_ASK_BLOCKS)
        assert_int_equal(tl_record_decode(&tl_ask_blocks_record, &asked, body), TL_OK);
    sent[member]++;
}

void __wrap_tl_net_fault(struct tl_net *net, uint32_t member, uint32_t points, const char *reason)
{
    (void)net;
    (void)reason;
    faults[member] += points;
}

void __wrap_tl_net_broadcast(struct tl_net *net, enum tl_message number, struct tl_bytes body)
{
    (void)net;
    (void)number;
    (void)body;
}

const struct tl_tip *__wrap_tl_chain_tip(const struct tl_chain *chain)
{
    static const struct tl_tip genesis;

    (void)chain;
    return &genesis;
}

uint64_t __wrap_tl_chain_tip_view(struct tl_chain *chain)
{
    (void)chain;
    return 0;
}

void __wrap_tl_signer_votes(struct tl_signer *signer, tl_signer_visit *visit, void *context)
{
    (void)signer;
    (void)visit;
    (void)context;
}

static bool settling;

bool __wrap_tl_join_settling(const struct tl_node *unused)
{
    (void)unused;
    return settling;
}

static struct tl_reply replies[4]; /* by conversation */

void __wrap_tl_api_answer(struct tl_api_socket *api, uint64_t conversation, struct tl_bytes bytes)
{
    (void)api;
    assert_int_equal(tl_record_decode(&tl_reply_record, &replies[conversation], bytes), TL_OK);
}

static int fresh(void **state)
{
    (void)state;
    memset(&node, 0, sizeof node);
    node.out_last = &node.out_first;
    node.out_shares.limit = TL_NODE_OUT_BYTES;
    node.check_shares.limit = TL_NODE_CHECK_BYTES;
    node.answer_times = (struct tl_times){.parts = 4, .ahead_us = TL_NODE_ANSWERS_US};
    memset(sent, 0, sizeof sent);
    memset(faults, 0, sizeof faults);
    return 0;
}

static size_t waiting_for(uint32_t to)
{
    size_t bytes = 0;

    for (const struct tl_outgoing *out = node.out_first; out != NULL; out = out->next)
        bytes += out->to == to ? out->len : 0;
    return bytes;
}

static void questions_do_not_fill_the_outbox(void **state)
{
    (void)state;
    node.gathering.dirty = true; /* a write is under way, so all frames wait */
    for (int i = 0; i < 10000; i++)
        tl_out(&node, 1, TL_MSG_CERT, tl_bytes(megabyte, 1000));
    assert_in_range(waiting_for(1), TL_NODE_OUT_BYTES / 2, TL_NODE_OUT_BYTES);
    tl_out(&node, 2, TL_MSG_CERT, tl_bytes(megabyte, 1000));
    assert_int_equal(waiting_for(2), 1000);
    /* What everybody must hear is ours, and never dropped. */
    for (int i = 0; i < 2000; i++)
        tl_out(&node, TL_BFT_EVERYBODY, TL_MSG_CERT, tl_bytes(megabyte, 1000));
    assert_int_equal(waiting_for(TL_BFT_EVERYBODY), 2000000);
    tl_outbox_free(&node);
}

static void give(uint32_t from)
{
    struct tl_mail *mail = tl_mail_new(TL_MAIL_FRAME, from, tl_bytes(megabyte, sizeof megabyte));

    assert_non_null(mail);
    mail->from = from;
    tl_verify_give(&node, TL_VERIFY_ENVELOPE, mail);
}

static uint32_t take_checked(void)
{
    uint32_t count = 0;
    struct tl_mail *next;

    tl_workers_drain(node.pool);
    for (struct tl_mail *mail = tl_mailbox_take(node.mailbox, 0); mail != NULL; mail = next) {
        next = mail->next;
        tl_verify_free(mail->work);
        tl_mail_free(mail);
        count++;
    }
    return count;
}

/* What a later program sends is passed over; it is no reason to stop listening to its member. */
static void an_unknown_message_is_no_fault(void **state)
{
    struct tl_mail *mail = tl_mail_new(TL_MAIL_FRAME, 1, tl_bytes_str("of a later program"));

    (void)state;
    node.mailbox = tl_mailbox_new(1u << 20);
    node.timer_ms = node.tick_ms = UINT64_MAX;
    mail->from = 1;
    mail->number = UINT8_MAX;
    assert_true(tl_mailbox_post(node.mailbox, mail));
    assert_true(
        tl_mailbox_post(node.mailbox, tl_mail_new(TL_MAIL_STOP, TL_MAIL_OURS, TL_BYTES_NONE)));
    assert_int_equal(tl_node_run(&node), TL_OK);
    assert_int_equal(node.count.frames_unknown, 1);
    assert_int_equal(faults[1], 0);
    tl_mailbox_free(node.mailbox);
}

static void a_flood_does_not_fill_the_pool(void **state)
{
    struct tl_workers_plan plan = {1, NULL, TL_MAIL_CHECKED, NULL, NULL};

    (void)state;
    plan.report_to = node.mailbox = tl_mailbox_new(1u << 20);
    node.pool = tl_workers_new(&plan);
    for (int i = 0; i < 100; i++)
        give(1);
    give(2);
    assert_in_range(take_checked(), 2, 1 + TL_NODE_CHECK_BYTES / sizeof megabyte);
    assert_int_equal(node.check_shares.used[1] + node.check_shares.used[2], 0);
    assert_true(node.count.frames_refused >= 84);
    give(1);
    assert_int_equal(take_checked(), 1);
    tl_workers_free(node.pool);
    tl_mailbox_free(node.mailbox);
}

/* One thing after the other, each made use of: never too much.  As fast as it goes: a
 * quarter of the time, after a quarter of a second. */
static void a_member_has_its_part_of_our_time(void **state)
{
    uint64_t now_us = 1000000;
    uint64_t took_us = 0;

    (void)state;
    for (int i = 0; i < 10000; i++, now_us += 25000) {
        assert_true(tl_time_is_left(&node.answer_times, 1, now_us));
        tl_time_took(&node.answer_times, 1, now_us, now_us + 2500);
    }
    for (uint64_t end_us = now_us + 10000000; now_us < end_us; now_us += 2500) {
        if (!tl_time_is_left(&node.answer_times, 2, now_us))
            continue;
        tl_time_took(&node.answer_times, 2, now_us, now_us + 2500);
        took_us += 2500;
    }
    assert_in_range(took_us, 10000000 / 4, 10000000 / 4 + 255000);
    assert_true(tl_time_is_left(&node.answer_times, 3, now_us));
}

static void post_question(uint32_t from)
{
    struct tl_ask_tree ask = {.depth = 0};
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_mail *mail;

    tl_record_write(&tl_ask_tree_record, &ask, &buf);
    mail = tl_mail_new(TL_MAIL_FRAME, from, tl_buf_bytes(&buf));
    assert_non_null(mail);
    mail->from = from;
    mail->number = TL_MSG_ASK_TREE;
    assert_true(tl_mailbox_post(node.mailbox, mail));
}

static void run_until_mail_is_done(void)
{
    struct tl_mail *stop = tl_mail_new(TL_MAIL_STOP, TL_MAIL_OURS, TL_BYTES_NONE);

    assert_non_null(stop);
    assert_true(tl_mailbox_post(node.mailbox, stop));
    node.timer_ms = TL_BFT_NEVER;
    node.tick_ms = UINT64_MAX;
    assert_int_equal(tl_node_run(&node), TL_OK);
}

static void a_flood_of_questions_is_not_answered(void **state)
{
    (void)state;
    node.mailbox = tl_mailbox_new(1u << 20);
    node.scratch = node.scratch2 = megabyte;
    node.scratch_bytes = sizeof megabyte;
    node.answer_times.even_us[1] = UINT64_MAX; /* it has asked a lot */
    for (int i = 0; i < 100; i++)
        post_question(1);
    post_question(2);
    run_until_mail_is_done();
    assert_int_equal(sent[1], 0);
    assert_int_equal(faults[1], 100);
    assert_int_equal(sent[2], 1);
    assert_int_equal(faults[2], 0);
    tl_mailbox_free(node.mailbox);
}

static void post(struct tl_mail *mail, uint64_t number)
{
    assert_non_null(mail);
    mail->number = number;
    assert_true(tl_mailbox_post(node.mailbox, mail));
}

/* There is no core here that could take a step: none may be needed. */
static void while_a_snapshot_settles_clients_are_told_to_ask_again(void **state)
{
    struct tl_verify_job *check = calloc(1, sizeof *check);
    struct tl_mail *checked = tl_mail_new(TL_MAIL_CHECKED, TL_MAIL_OURS, TL_BYTES_NONE);

    (void)state;
    settling = true;
    node.mailbox = tl_mailbox_new(1u << 20);
    node.scratch = megabyte;
    assert_true(check != NULL && checked != NULL);
    check->mail = tl_mail_new(TL_MAIL_REQUEST, TL_MAIL_CLIENTS, TL_BYTES_NONE);
    assert_non_null(check->mail);
    check->mail->number = 1;
    check->request.nonce = 77;
    checked->work = check;
    post(checked, 0);
    post(tl_mail_new(TL_MAIL_REQUEST, TL_MAIL_CLIENTS, tl_bytes("?", 1)), 2);
    run_until_mail_is_done();
    settling = false;
    assert_int_equal(replies[1].status, TL_ERR_FULL);
    assert_int_equal(replies[1].nonce, 77);
    assert_int_equal(replies[2].status, TL_ERR_FULL);
    assert_true(replies[1].retry_ms != 0 && replies[2].retry_ms != 0);
    tl_mailbox_free(node.mailbox);
}

/* A core of four, in the second of six places of today. */
static void open_core(void)
{
    struct tl_bft_config config = {
        .members = 4, .quorum = 3, .self = 1, .window = TL_BFT_WINDOW_MIN, .delta_ms = 100};

    node.self = 1;
    node.voters.count = 4;
    node.net_genesis.members.count = 6;
    node.core_memory = calloc(1, tl_bft_bytes(config.members, config.window));
    node.core = tl_bft_init(node.core_memory, &config);
    assert_non_null(node.core);
}

static void tell_core(struct tl_bft_event event)
{
    assert_int_equal(tl_bft_step(node.core, &event, 1, &node.effects), TL_OK);
}

static void close_core(void)
{
    tl_join_free(&node);
    free(node.core_memory);
}

/* PROTOCOL R11-4, where votes are not asked. */
static void after_a_fork_nothing_is_caught_up(void **state)
{
    (void)state;
    open_core();
    tl_catchup_start(&node, 2);
    assert_int_equal(sent[2], 1);
    node.catchup.active = false;
    tell_core((struct tl_bft_event){.kind = TL_BFT_FORKED, .view = 1});
    tell_core((struct tl_bft_event){.kind = TL_BFT_START});
    tl_catchup_start(&node, 2);
    assert_int_equal(sent[2], 1);
    tl_join_start(&node);
    assert_false(tl_join_active(&node));
    close_core();
}

/* All that is left of it is the certificate that was kept beside another. */
static void a_fork_is_found_in_the_store(void **state)
{
    static const uint8_t key[11] = {TL_KEY_HELD_CERT, TL_VOTE_FINALIZE, [9] = 1, [10] = 1};
    uint8_t sigs[3 * TL_SIG_BYTES] = {0};
    struct tl_cert cert = {.kind = TL_VOTE_FINALIZE,
                           .view = 1,
                           .hash = {{7}},
                           .signers = 0xd,
                           .sigs = tl_bytes(sigs, sizeof sigs)};
    uint8_t bytes[512];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    void *memory = malloc(1u << 20);
    struct tl_why why;

    (void)state;
    open_core();
    node.own_last = &node.own_first;
    node.scratch = megabyte;
    node.scratch_bytes = sizeof megabyte;
    node.store = tl_store_mem_init(memory, 1u << 20);
    tl_record_write(&tl_cert_record, &cert, &buf);
    assert_int_equal(tl_store_put(node.store, tl_bytes(key, sizeof key), tl_buf_bytes(&buf)),
                     TL_OK);
    assert_int_equal(tl_store_commit(node.store, true), TL_OK);
    assert_int_equal(tl_agree_restore(&node, &why), TL_OK);
    assert_true(tl_agree_is_forked(&node));
    tl_evidence_free(&node);
    tl_outbox_free(&node);
    free(memory);
    close_core();
}

static void hear_offer(uint32_t from, uint64_t height)
{
    struct tl_offer offer = {.height = height};
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    tl_record_write(&tl_offer_record, &offer, &buf);
    tl_join_offer(&node, from, tl_buf_bytes(&buf));
}

/* Its own epoch is that of the genesis file, whose members are gone. */
static void a_newcomer_takes_what_later_members_offer(void **state)
{
    (void)state;
    open_core();
    tl_join_start(&node);
    hear_offer(4, 128);
    tl_join_tick(&node, tl_clock_mono_ms() + 1000);
    assert_int_equal(sent[4], 1); /* asked for its head */
    node.catchup = (struct tl_catchup){.active = true, .from = 3};
    tl_catchup_tick(&node, tl_clock_mono_ms() + 10000);
    assert_int_equal(sent[4], 2);
    close_core();
}

/* Member 2 answers a question for blocks from `height` on, with none. */
static bool hear_tip(uint64_t height, uint64_t tip)
{
    struct tl_blocks page = {.height = height, .tip = tip};
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_mail *mail;
    bool done;

    tl_record_write(&tl_blocks_record, &page, &buf);
    mail = tl_mail_new(TL_MAIL_FRAME, 2, tl_buf_bytes(&buf));
    assert_non_null(mail);
    mail->from = 2;
    done = tl_catchup_heard(&node, mail);
    tl_mail_free(mail);
    return done;
}

/* Where a snapshot is wanted, a page of blocks would be for nothing. */
static void who_starts_asks_first_how_far_the_ledger_is(void **state)
{
    (void)state;
    open_core();
    node.config.snapshot_after_blocks = 10;
    tl_catchup_met(&node, 2);
    tl_catchup_met(&node, 3);
    assert_true(sent[2] == 1 && sent[3] == 0);
    assert_true(asked.height == UINT64_MAX);
    assert_true(hear_tip(UINT64_MAX, 10));
    assert_true(sent[2] == 2 && asked.height == 1);
    assert_true(hear_tip(UINT64_MAX, 10)); /* again: an answer to no question of now */
    assert_int_equal(sent[2], 2);
    assert_false(hear_tip(1, 10));
    assert_false(tl_join_active(&node));
    assert_true(hear_tip(1, 11));
    assert_true(tl_join_active(&node));
    close_core();
}

static void who_starts_where_the_ledger_is_asks_no_more(void **state)
{
    (void)state;
    open_core();
    tl_catchup_met(&node, 2);
    assert_true(hear_tip(UINT64_MAX, 0));
    assert_false(node.catchup.active);
    tl_catchup_met(&node, 2);
    tl_catchup_met(&node, 3);
    assert_true(sent[2] == 1 && sent[3] == 0);
    close_core();
}

/* Its last messages can show that it is ahead.  To wait for its answer would hold all work. */
static void a_removed_member_is_not_asked_for_blocks(void **state)
{
    (void)state;
    open_core();
    node.epoch.removed = ~(1u << node.self | 1u << 3);
    tl_catchup_start(&node, 2);
    assert_true(node.catchup.active && sent[2] == 0 && sent[3] == 1);
    node.epoch.removed = ~(1u << node.self);
    tl_catchup_ask(&node, 3);
    assert_false(node.catchup.active);
    tl_catchup_start(&node, TL_BFT_NOBODY);
    assert_true(!node.catchup.active && sent[3] == 1);
    close_core();
}

/* It would be waited for in vain: others still fetch it, so it is the one that is given. */
static void an_old_snapshot_is_not_waited_for(void **state)
{
    (void)state;
    open_core();
    tl_join_start(&node);
    assert_true(tl_join_begun(&node)); /* no blocks meanwhile */
    hear_offer(2, 0);
    assert_false(tl_join_begun(&node));
    assert_true(tl_join_active(&node));
    tl_join_needless(&node);
    assert_false(tl_join_active(&node));
    close_core();
}

static void keep_cert(uint8_t kind, uint64_t view, bool beside)
{
    uint8_t key[11] = {TL_KEY_HELD_CERT, kind};

    tl_put_u64be(key + 2, view);
    key[10] = 1;
    assert_int_equal(tl_store_put(node.store, tl_bytes(key, beside ? 11 : 10), tl_bytes("c", 1)),
                     TL_OK);
}

/* Beginning at view 0, the first final block of an old ledger took millions of deletions. */
static void pruning_begins_where_certificates_do(void **state)
{
    void *memory = malloc(1u << 20);

    (void)state;
    node.store = tl_store_mem_init(memory, 1u << 20);
    assert_int_equal(tl_certs_open(&node, 5000), TL_OK);
    assert_int_equal(node.certs_from_view, 5000);
    keep_cert(TL_VOTE_NOTARIZE, 12, true); /* of a contradiction: kept for good */
    keep_cert(TL_VOTE_NOTARIZE, 4990, false);
    keep_cert(TL_VOTE_NULLIFY, 4980, false);
    keep_cert(TL_VOTE_NULLIFY, 5010, false);
    keep_cert(TL_VOTE_FINALIZE, 4999, false);
    assert_int_equal(tl_store_commit(node.store, true), TL_OK);
    assert_int_equal(tl_certs_open(&node, 5000), TL_OK);
    assert_int_equal(node.certs_from_view, 4980);
    free(memory);
}

/* A member says where it stands: nowhere yet. */
static void hear_status(const struct consortium *c, uint32_t from)
{
    static const char domain[] = "tallystick/status/v1";
    struct tl_status_answer answer = {.nonce = node.rejoining.nonce, .epoch = node.voters.epoch};
    uint8_t bytes[256];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    uint8_t index = (uint8_t)from;
    struct tl_hasher hasher;
    struct tl_hash digest;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(domain, sizeof domain));
    tl_hasher_put(&hasher, tl_bytes(node.chain_id.b, TL_HASH_BYTES));
    tl_hasher_put(&hasher, tl_bytes(answer.nonce.b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, answer.epoch);
    tl_hasher_put(&hasher, tl_bytes(&index, 1));
    tl_hasher_done(&hasher, &digest);
    tl_sign(&answer.sig, tl_bytes(digest.b, sizeof digest.b), &c->consensus[from]);
    tl_record_write(&tl_status_answer_record, &answer, &buf);
    tl_rejoin_heard(&node, from, tl_buf_bytes(&buf));
    assert_int_equal(faults[from], 0);
    assert_true(node.rejoining.heard[from]);
}

/* PROTOCOL A.8-1: views of an epoch that is over say nothing of the next one's, where the
 * fence would lie as far above them as the old epoch was long. */
static void who_rejoins_forgets_the_views_of_the_last_epoch(void **state)
{
    const struct consortium *c = consortium_four();

    (void)state;
    node.self = 3;
    node.voters = c->voters;
    node.voters.quorum = 4; /* more than will answer */
    node.chain_id = c->chain_id;
    node.rejoining.due = true;
    hear_status(c, 0);
    hear_status(c, 1);
    node.rejoining.view[1] = 900000;
    node.voters.epoch++;
    hear_status(c, 2);
    assert_false(node.rejoining.heard[0] || node.rejoining.heard[1]);
    assert_int_equal(node.rejoining.view[1], 0);
    hear_status(c, 0);
    assert_true(node.rejoining.heard[2]);
}

/* Member 0 of four, with a core and a signer, and no disk. */
static void open_answerer(const struct consortium *c)
{
    const struct tl_bft_config config = {
        .members = 4, .quorum = 3, .window = TL_BFT_WINDOW_MIN, .delta_ms = 100};
    const struct tl_signer_plan plan = {.chain_id = &c->chain_id, .key = &c->consensus[0]};

    node.voters = c->voters;
    node.core_memory = malloc(tl_bft_bytes(config.members, config.window));
    assert_non_null(node.core_memory);
    node.core = tl_bft_init(node.core_memory, &config);
    assert_int_equal(tl_signer_open_mute(&node.signer, &plan, NULL), TL_OK);
}

static void certify(enum tl_vote_kind kind, uint64_t view, struct tl_hash hash)
{
    static const uint8_t sigs[3 * TL_SIG_BYTES];
    const struct tl_cert cert = {.kind = (uint8_t)kind,
                                 .view = view,
                                 .hash = hash,
                                 .signers = 0xe,
                                 .sigs = tl_bytes(sigs, sizeof sigs)};
    const struct tl_bft_event event = {.kind = TL_BFT_CERT, .from = 1, .cert = &cert};

    assert_int_equal(tl_bft_step(node.core, &event, 0, &node.effects), TL_OK);
}

static bool answers_a_rejoin(void)
{
    const struct tl_ask_status ask = {0};
    const uint32_t before = sent[3];
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    tl_record_write(&tl_ask_status_record, &ask, &buf);
    tl_rejoin_asked(&node, 3, tl_buf_bytes(&buf));
    assert_int_equal(faults[3], 0);
    return sent[3] != before;
}

/* PROTOCOL A.8-7 and A.8-8. */
static void an_answer_that_could_set_a_floor_too_low_is_held_back(void **state)
{
    struct tl_held last = {.block = {.hash = {{7}}, .view = 3, .ends = true}};

    (void)state;
    open_answerer(consortium_four());
    assert_true(answers_a_rejoin());
    tl_signer_raise_floor(node.signer, 0, 3);
    certify(TL_VOTE_NULLIFY, 1, (struct tl_hash){0});
    assert_false(answers_a_rejoin());
    certify(TL_VOTE_NULLIFY, 2, (struct tl_hash){0});
    assert_true(answers_a_rejoin());

    node.bodies = &last;
    assert_true(answers_a_rejoin()); /* any leader can propose such a block */
    certify(TL_VOTE_NOTARIZE, 3, last.block.hash);
    assert_false(answers_a_rejoin());
    node.voters.quorum = 4;
    assert_true(answers_a_rejoin());
    tl_signer_close(node.signer);
    free(node.core_memory);
}

/* All journals are as long at the same block; without a quorum nothing would go on. */
static void members_open_themselves_anew_one_after_another(void **state)
{
    (void)state;
    for (uint32_t members = 1; members <= TL_MEMBERS_MAX; members++) {
        uint32_t last = UINT32_MAX;
        uint64_t last_height = 0;
        uint32_t seen = 0;

        for (uint64_t height = 1; height <= UINT64_C(1024) * members; height++) {
            for (uint32_t self = 0; self < members; self++) {
                if (!tl_final_is_turn(self, members, height))
                    continue;
                assert_true(self == last || last == UINT32_MAX || height >= last_height + 512);
                last = self;
                last_height = height;
                seen |= 1u << self;
            }
        }
        assert_int_equal(seen, (uint32_t)((UINT64_C(1) << members) - 1u));
    }
}

/* Once when it is scarce, once when it is nearly gone; again when there was enough between. */
static void a_disk_that_fills_is_said_once_for_each_degree(void **state)
{
    static const struct {
        uint64_t free_mib;
        enum tl_log_level said;
    } looks[] = {{100000, TL_LOG_INFO}, {2047, TL_LOG_ODD},  {2046, TL_LOG_INFO},
                 {2100, TL_LOG_INFO},   {2047, TL_LOG_INFO}, {511, TL_LOG_BROKEN},
                 {510, TL_LOG_INFO},    {5000, TL_LOG_INFO}, {100, TL_LOG_BROKEN}};
    struct tl_disk disk = {.said = TL_LOG_INFO};

    (void)state;
    for (uint32_t i = 0; i < sizeof looks / sizeof looks[0]; i++)
        assert_int_equal(tl_disk_look(&disk, looks[i].free_mib << 20, 1 + i * UINT64_C(60000)),
                         looks[i].said);
    assert_true(disk.days_left == UINT64_MAX); /* within a day nobody knows */
}

/* Ten GiB a day of 300: said two weeks before the end, and three days before it. */
static void a_disk_is_judged_by_its_last_days(void **state)
{
    const uint64_t minute_ms = 60000;
    struct tl_disk disk = {.said = TL_LOG_INFO};
    uint64_t said_day[2] = {0};
    uint32_t said = 0;

    (void)state;
    for (uint64_t at = 0; at < 30 * 1440; at++) {
        uint64_t free_bytes = (300u * 1440u - at * 10u) * ((UINT64_C(1) << 30) / 1440u);

        if (tl_disk_look(&disk, free_bytes, 1 + at * minute_ms) == TL_LOG_INFO)
            continue;
        assert_true(said < 2);
        said_day[said++] = at / 1440;
    }
    assert_int_equal(said, 2);
    assert_in_range(said_day[0], 15, 17);
    assert_in_range(said_day[1], 26, 28);
}

static void disks_are_looked_at_beside_the_loop(void **state)
{
    struct tl_workers_plan plan = {1, NULL, TL_MAIL_TASK, NULL, NULL};
    struct tl_mail *mail;

    (void)state;
    plan.report_to = node.mailbox = tl_mailbox_new(1u << 20);
    node.tasks = tl_workers_new(&plan);
    memcpy(node.config.data.text, "/", 2);
    memcpy(node.config.journal_a.text, "/", 2);
    memcpy(node.config.vault.text, "/proc", 6);
    tl_room_tick(&node, 1);
    assert_true(node.room.looking);
    tl_room_tick(&node, 1000000); /* one at a time */
    mail = tl_mailbox_take(node.mailbox, 10000);
    assert_non_null(mail);
    assert_null(mail->next);
    ((struct tl_task *)mail->work)->done(&node, mail->work, mail->status);
    tl_mail_free(mail);
    assert_int_equal(node.room.disks, 1); /* the journal is on it, too; /proc is no disk */
    assert_string_equal(node.room.disk[0].name, "ledger");
    assert_true(node.room.disk[0].free_bytes != 0);
    tl_workers_free(node.tasks);
    tl_mailbox_free(node.mailbox);
}

static pthread_mutex_t vault_disk = PTHREAD_MUTEX_INITIALIZER;

static enum tl_status wait_for_the_disk(struct tl_job *job)
{
    (void)job;
    (void)pthread_mutex_lock(&vault_disk);
    (void)pthread_mutex_unlock(&vault_disk);
    return TL_OK;
}

static uint32_t give_until_full(struct tl_vaults *vaults, enum tl_vault_task task)
{
    for (uint32_t given = 0;; given++) {
        struct tl_vault_job *job = tl_vault_job_new(NULL, task);

        job->job.run = wait_for_the_disk;
        if (!tl_vaults_give(vaults, job))
            return given;
    }
}

static void following_the_ledger_leaves_room_for_the_read_log(void **state)
{
    static struct tl_vaults vaults;
    struct tl_mailbox *done = tl_mailbox_new(1u << 20);
    struct tl_mail *next;

    (void)state;
    vaults.thread = tl_workers_new(&(struct tl_workers_plan){1, done, TL_MAIL_VAULT, NULL, NULL});
    (void)pthread_mutex_lock(&vault_disk);
    assert_int_equal(give_until_full(&vaults, TL_VAULT_TASK_FOLLOW), 2048);
    assert_int_equal(give_until_full(&vaults, TL_VAULT_TASK_NOTE), 2048);
    (void)pthread_mutex_unlock(&vault_disk);
    tl_workers_free(vaults.thread);
    for (struct tl_mail *mail = tl_mailbox_take(done, 0); mail != NULL; mail = next) {
        next = mail->next;
        tl_node_drop_mail(mail);
    }
    tl_mailbox_free(done);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(questions_do_not_fill_the_outbox, fresh),
        cmocka_unit_test_setup(an_unknown_message_is_no_fault, fresh),
        cmocka_unit_test_setup(a_flood_does_not_fill_the_pool, fresh),
        cmocka_unit_test_setup(a_member_has_its_part_of_our_time, fresh),
        cmocka_unit_test_setup(a_flood_of_questions_is_not_answered, fresh),
        cmocka_unit_test_setup(while_a_snapshot_settles_clients_are_told_to_ask_again, fresh),
        cmocka_unit_test_setup(after_a_fork_nothing_is_caught_up, fresh),
        cmocka_unit_test_setup(a_fork_is_found_in_the_store, fresh),
        cmocka_unit_test_setup(a_newcomer_takes_what_later_members_offer, fresh),
        cmocka_unit_test_setup(who_starts_asks_first_how_far_the_ledger_is, fresh),
        cmocka_unit_test_setup(who_starts_where_the_ledger_is_asks_no_more, fresh),
        cmocka_unit_test_setup(a_removed_member_is_not_asked_for_blocks, fresh),
        cmocka_unit_test_setup(an_old_snapshot_is_not_waited_for, fresh),
        cmocka_unit_test_setup(pruning_begins_where_certificates_do, fresh),
        cmocka_unit_test_setup(who_rejoins_forgets_the_views_of_the_last_epoch, fresh),
        cmocka_unit_test_setup(an_answer_that_could_set_a_floor_too_low_is_held_back, fresh),
        cmocka_unit_test(following_the_ledger_leaves_room_for_the_read_log),
        cmocka_unit_test(members_open_themselves_anew_one_after_another),
        cmocka_unit_test(a_disk_that_fills_is_said_once_for_each_degree),
        cmocka_unit_test(a_disk_is_judged_by_its_last_days),
        cmocka_unit_test_setup(disks_are_looked_at_beside_the_loop, fresh),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
