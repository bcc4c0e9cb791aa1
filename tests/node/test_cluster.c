/* Four tallyd processes on loopback: entries become final, one member may be
 * killed and comes back to the same ledger. */
#include "scratch.h"

#include "client/asks.h"
#include "client/client.h"
#include "client/genesis_file.h"
#include "client/requests.h"
#include "members/genesis_make.h"
#include "tl/api_batch.h"
#include "tl/clock.h"
#include "tl/entry.h"
#include "tl/envelope.h"
#include "tl/memberdir.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#define MEMBERS 4u

struct node {
    char dir[TL_PATH_MAX];
    char address[64];
    char api[TL_PATH_MAX + 32];
    struct tl_keyfile key;
    struct tl_client *client;
    struct tl_client_config config;
    pid_t pid;
    uint64_t sequence;
};

static struct node node[MEMBERS];
static struct tl_genesis_file genesis;

static void start(struct node *n)
{
    const char *build = getenv("TALLY_BUILD");
    char program[TL_PATH_MAX];

    (void)snprintf(program, sizeof program, "%s/node/tallyd", build == NULL ? "." : build);
    n->pid = fork();
    assert_true(n->pid >= 0);
    if (n->pid > 0)
        return;
    if (getenv("TALLY_KEEP") == NULL)
        (void)!freopen("/dev/null", "w", stderr);
    (void)execl(program, program, n->dir, (char *)NULL);
    _exit(127);
}

static void end(struct node *n, int signal_number, bool graceful)
{
    int how = 0;

    assert_int_equal(kill(n->pid, signal_number), 0);
    assert_int_equal(waitpid(n->pid, &how, 0), n->pid);
    if (graceful)
        assert_true(WIFEXITED(how) && WEXITSTATUS(how) == 0);
}

/* A node needs a moment until its socket is there. */
static void connect_to(struct node *n)
{
    struct timespec moment = {0, 50000000};
    enum tl_status st = TL_ERR_UNREACHABLE;

    tl_client_close(n->client);
    n->client = NULL;
    for (int tries = 0; tries < 1200 && st != TL_OK; tries++) {
        (void)nanosleep(&moment, NULL);
        st = tl_client_open(&n->client, &n->config, NULL);
    }
    assert_int_equal(st, TL_OK);
}

static int make_cluster(void **state)
{
    static const char *const ids[] = {"creditor", "agency-a", "agency-b", "bureau"};
    const char *dirs[MEMBERS];
    const char *file;
    struct tl_genesis_plan plan;

    if (scratch_setup(state) != 0)
        return -1;
    for (uint32_t i = 0; i < MEMBERS; i++) {
        struct node *n = &node[i];
        struct tl_memberdir_plan member = {n->dir, ids[i],       n->address, TL_ROLE_ALL,
                                           "main", TL_RIGHT_ALL, 0,          0};
        char path[TL_PATH_MAX];

        (void)snprintf(n->dir, sizeof n->dir, "%s", scratch_path(state, ids[i]));
        (void)snprintf(n->address, sizeof n->address, "127.0.0.1:%u", scratch_port());
        (void)snprintf(n->api, sizeof n->api, "ipc://%s/api.sock", scratch_path(state, ids[i]));
        assert_int_equal(tl_memberdir_create(&member, NULL), TL_OK);
        assert_true(tl_memberdir_author_path(path, sizeof path, n->dir, "main"));
        assert_int_equal(tl_keyfile_load(&n->key, path, TL_KEY_AUTHOR, NULL), TL_OK);
        dirs[i] = n->dir;
    }
    tl_genesis_plan_init(&plan);
    plan.name = "test";
    file = scratch_path(state, "genesis");
    assert_int_equal(tl_genesis_make(&plan, dirs, MEMBERS, file, NULL), TL_OK);
    assert_int_equal(tl_genesis_file_read(&genesis, file, NULL), TL_OK);
    for (uint32_t i = 0; i < MEMBERS; i++) {
        char path[TL_PATH_MAX];

        assert_true(tl_memberdir_path(path, sizeof path, node[i].dir, TL_MEMBERDIR_GENESIS));
        assert_int_equal(tl_file_write(path, tl_bytes(genesis.bytes.text, genesis.bytes.len),
                                       TL_FILE_PUBLIC, NULL),
                         TL_OK);
        node[i].config = (struct tl_client_config){
            .address = node[i].api, .genesis = &genesis, .key = &node[i].key, .timeout_ms = 60000};
        start(&node[i]);
        connect_to(&node[i]);
    }
    return 0;
}

static int end_cluster(void **state)
{
    for (uint32_t i = 0; i < MEMBERS; i++) {
        tl_client_close(node[i].client);
        if (node[i].pid > 0)
            (void)kill(node[i].pid, SIGKILL);
    }
    while (waitpid(-1, NULL, 0) > 0)
        ;
    tl_genesis_file_free(&genesis);
    return scratch_teardown(state);
}

static struct tl_bytes agreement(uint8_t *out, size_t cap)
{
    struct tl_buf buf = tl_buf(out, cap);
    struct tl_body_agreement body = {.product = tl_bytes_str("loan"),
                                     .jurisdiction = tl_bytes_str("US-NY"),
                                     .currency = 840,
                                     .policy = tl_bytes_str("none"),
                                     .opened_on = 10957,
                                     .due_on = 10987,
                                     .principal_minor = 12345};
    struct tl_entry entry = {.type = TL_ENTRY_AGREEMENT, .value_date = 10957};

    tl_random(entry.case_id.b, sizeof entry.case_id.b);
    assert_true(tl_entry_encode(&buf, &entry, &body));
    return tl_buf_bytes(&buf);
}

/* An envelope with one agreement in it; `room` holds its entries. */
static struct tl_envelope envelope_of(const struct node *author, uint64_t sequence,
                                      struct tl_buf *room)
{
    uint8_t entry[1024];
    struct tl_envelope envelope = {.author = author->key.pub, .sequence = sequence};
    struct tl_entry_bytes item = {agreement(entry, sizeof entry)};

    tl_list_add(&envelope.entries, room, &tl_entry_bytes_record, &item);
    tl_envelope_seal(&envelope, &genesis.chain_id, &author->key.sec);
    return envelope;
}

static enum tl_status hand_in(struct node *to, const struct tl_envelope *envelope,
                              struct tl_submitted *answer)
{
    uint8_t bytes[2048];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_submit question = {.wait = TL_WAIT_FINAL, .timeout_ms = 30000};
    struct tl_exchange exchange = {TL_METHOD_SUBMIT, &tl_submit_record, &question,
                                   &tl_submitted_record, answer};

    tl_record_write(&tl_envelope_record, envelope, &buf);
    question.envelope = tl_buf_bytes(&buf);
    return tl_client_call(to->client, &exchange, NULL);
}

static enum tl_status submit(struct node *to, uint64_t sequence, struct tl_submitted *answer)
{
    uint8_t room[1024];
    struct tl_buf list = tl_buf(room, sizeof room);
    struct tl_envelope envelope = envelope_of(to, sequence, &list);

    return hand_in(to, &envelope, answer);
}

static void submit_many(struct node *to, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        struct tl_submitted answer;

        assert_int_equal(submit(to, ++to->sequence, &answer), TL_OK);
        assert_true(answer.final && answer.height > 0 && answer.leaves >= 1);
    }
}

static bool status_of(struct node *n, struct tl_node_status *status)
{
    struct tl_exchange exchange = {TL_METHOD_STATUS, NULL, NULL, &tl_node_status_record, status};

    return tl_client_call(n->client, &exchange, NULL) == TL_OK;
}

/* All stand at one height with one log and one state, within a minute. */
static bool all_agree(uint64_t height)
{
    for (int tries = 0; tries < 600; tries++) {
        struct timespec moment = {0, 100000000};
        struct tl_node_status first;
        uint32_t same = 0;

        for (uint32_t i = 0; i < MEMBERS; i++) {
            struct tl_node_status s;

            assert_true(status_of(&node[i], &s));
            if (i == 0)
                first = s;
            same += s.height >= height && s.height == first.height &&
                            tl_hash_eq(&s.log_root, &first.log_root) &&
                            tl_hash_eq(&s.state_root, &first.state_root)
                        ? 1u
                        : 0u;
        }
        if (same == MEMBERS)
            return true;
        (void)nanosleep(&moment, NULL);
    }
    return false;
}

static void test_what_any_member_writes_is_final_everywhere(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < MEMBERS; i++)
        submit_many(&node[i], 5);
    assert_true(all_agree(1));
}

static void test_a_sequence_is_recorded_once(void **state)
{
    struct tl_submitted answer;

    (void)state;
    assert_int_equal(submit(&node[0], node[0].sequence, &answer), TL_ERR_SEQUENCE);
    assert_int_equal(submit(&node[0], node[0].sequence + 100000, &answer), TL_ERR_SEQUENCE);
    submit_many(&node[0], 1);
}

/* An envelope's id is of what was signed, not of the signature: a node that has
 * verified the one must not take the same words under another. */
static void test_known_words_under_another_signature_are_refused(void **state)
{
    uint8_t room[1024];
    struct tl_buf list = tl_buf(room, sizeof room);
    struct tl_envelope envelope = envelope_of(&node[1], ++node[1].sequence, &list);
    struct tl_submitted answer;
    struct tl_submitted again;

    (void)state;
    assert_int_equal(hand_in(&node[1], &envelope, &answer), TL_OK);
    assert_int_equal(hand_in(&node[1], &envelope, &again), TL_OK);
    assert_int_equal(again.height, answer.height);
    envelope.sig.b[40] ^= 1;
    assert_int_equal(hand_in(&node[1], &envelope, &again), TL_ERR_SIGNATURE);
    submit_many(&node[1], 1);
}

/* Whatever rights a key has at home, another member's node goes on. */
static void test_a_rival_does_not_stop_a_node(void **state)
{
    struct tl_client_config config = node[1].config;
    struct tl_exchange stop = {TL_METHOD_STOP, NULL, NULL, NULL, NULL};
    struct tl_client *rival;

    (void)state;
    config.address = node[0].api;
    config.member = "creditor";
    assert_int_equal(tl_client_open(&rival, &config, NULL), TL_OK);
    assert_int_equal(tl_client_call(rival, &stop, NULL), TL_ERR_DENIED);
    tl_client_close(rival);
    submit_many(&node[0], 1);
}

#define CROWD 17u /* clients, whose slots are more than a node's conversations */

/* All of them ask for the same thing at once, which cannot be had for now. */
static void gather_crowd(struct tl_client *crowd[CROWD], const struct node *at,
                         const struct tl_envelope *envelope)
{
    uint8_t bytes[2][2048];
    struct tl_buf buf = tl_buf(bytes[0], sizeof bytes[0]);
    struct tl_buf body = tl_buf(bytes[1], sizeof bytes[1]);
    struct tl_submit question = {.wait = TL_WAIT_FINAL, .timeout_ms = 30000};

    tl_record_write(&tl_envelope_record, envelope, &buf);
    question.envelope = tl_buf_bytes(&buf);
    tl_record_write(&tl_submit_record, &question, &body);
    for (uint32_t i = 0; i < CROWD; i++) {
        assert_int_equal(tl_client_open(&crowd[i], &at->config, NULL), TL_OK);
        for (uint32_t slot = 0; slot < TL_CLIENT_SLOTS; slot++)
            assert_int_equal(tl_client_start(crowd[i], slot, TL_METHOD_SUBMIT, tl_buf_bytes(&body)),
                             TL_OK);
    }
}

/* Nothing can be final with two of four down; who asks is answered all the same. */
static void test_clients_that_wait_leave_room_for_others(void **state)
{
    struct tl_client_config config = node[0].config;
    struct tl_client *crowd[CROWD];
    uint8_t room[1024];
    struct tl_buf list = tl_buf(room, sizeof room);
    struct tl_envelope envelope = envelope_of(&node[0], ++node[0].sequence, &list);
    struct tl_node_status status;
    struct tl_exchange ask = {TL_METHOD_STATUS, NULL, NULL, &tl_node_status_record, &status};
    struct tl_client *operator;

    (void)state;
    end(&node[2], SIGKILL, false);
    end(&node[3], SIGKILL, false);
    gather_crowd(crowd, &node[0], &envelope);
    (void)nanosleep(&(struct timespec){1, 0}, NULL);
    config.timeout_ms = 5000;
    assert_int_equal(tl_client_open(&operator, & config, NULL), TL_OK);
    assert_int_equal(tl_client_call(operator, & ask, NULL), TL_OK);
    tl_client_close(operator);
    for (uint32_t i = 2; i < MEMBERS; i++) {
        start(&node[i]);
        connect_to(&node[i]);
    }
    for (uint32_t i = 0; i < CROWD; i++) {
        enum tl_status st = tl_client_finish(crowd[i], 0, NULL).status;

        assert_true(st == TL_OK || st == TL_ERR_FULL);
        tl_client_close(crowd[i]);
    }
    submit_many(&node[0], 1);
}

/* Connects and is gone before the node, which is held meanwhile, can greet it. */
static void hang_up_early(const struct node *n)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int line = socket(AF_UNIX, SOCK_STREAM, 0);

    assert_true(line >= 0);
    (void)snprintf(address.sun_path, sizeof address.sun_path, "%s", n->api + strlen("ipc://"));
    assert_int_equal(kill(n->pid, SIGSTOP), 0);
    assert_int_equal(connect(line, (const struct sockaddr *)&address, sizeof address), 0);
    assert_int_equal(close(line), 0);
    assert_int_equal(kill(n->pid, SIGCONT), 0);
}

static void test_who_hangs_up_early_makes_no_node_deaf(void **state)
{
    struct tl_node_status status;

    (void)state;
    for (int i = 0; i < 3; i++) {
        hang_up_early(&node[2]);
        connect_to(&node[2]);
        assert_true(status_of(&node[2], &status));
    }
    submit_many(&node[2], 1);
}

static void test_a_killed_member_comes_back_to_the_same_ledger(void **state)
{
    (void)state;
    end(&node[3], SIGKILL, false);
    submit_many(&node[0], 8);
    start(&node[3]);
    connect_to(&node[3]);
    submit_many(&node[3], 1);
    assert_true(all_agree(1));
}

static void test_all_killed_come_back_with_what_was_final(void **state)
{
    struct tl_node_status before;

    (void)state;
    submit_many(&node[1], 3);
    assert_true(status_of(&node[1], &before));
    for (uint32_t i = 0; i < MEMBERS; i++)
        end(&node[i], SIGKILL, false);
    for (uint32_t i = 0; i < MEMBERS; i++)
        start(&node[i]);
    for (uint32_t i = 0; i < MEMBERS; i++)
        connect_to(&node[i]);
    assert_true(all_agree(before.height));
    submit_many(&node[1], 3);
}

/* The client cannot know whether its envelope was recorded before the node ended. */
static void test_an_envelope_sent_again_after_a_start_has_its_place(void **state)
{
    uint8_t room[1024];
    struct tl_buf list = tl_buf(room, sizeof room);
    struct tl_envelope envelope = envelope_of(&node[1], ++node[1].sequence, &list);
    struct tl_submitted first;
    struct tl_submitted again;

    (void)state;
    assert_int_equal(hand_in(&node[1], &envelope, &first), TL_OK);
    submit_many(&node[1], 3);
    end(&node[1], SIGKILL, false);
    start(&node[1]);
    connect_to(&node[1]);
    assert_int_equal(hand_in(&node[1], &envelope, &again), TL_OK);
    assert_true(again.final);
    assert_int_equal(again.height, first.height);
    assert_int_equal(again.first_leaf, first.first_leaf);
    assert_int_equal(again.leaves, first.leaves);
}

static void test_a_stop_is_clean(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < MEMBERS; i++) {
        end(&node[i], SIGTERM, true);
        node[i].pid = 0;
    }
}

/* ---- batches ---- */

static enum tl_status ask_empty_questions(enum tl_method method, uint32_t count)
{
    uint8_t room[2048];
    uint8_t body[2048];
    struct tl_buf list = tl_buf(room, sizeof room);
    struct tl_buf out = tl_buf(body, sizeof body);
    struct tl_questions batch = {.method = (uint8_t)method};
    struct tl_answer answer;

    for (uint32_t i = 0; i < count; i++)
        tl_list_add(&batch.questions, &list, &tl_blob_record, &(struct tl_blob){TL_BYTES_NONE});
    tl_record_write(&tl_questions_record, &batch, &out);
    assert_false(list.full || out.full);
    return tl_client_ask(node[0].client, TL_METHOD_BATCH, tl_buf_bytes(&out), &answer, NULL);
}

static void test_a_bad_batch_is_refused_whole(void **state)
{
    struct tl_answer answer;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(ask_empty_questions(TL_METHOD_CASE, TL_QUESTIONS_MAX), TL_OK);
    assert_int_equal(ask_empty_questions(TL_METHOD_CASE, TL_QUESTIONS_MAX + 1u), TL_ERR_USAGE);
    assert_int_equal(ask_empty_questions(TL_METHOD_CASE, 0), TL_ERR_USAGE);
    for (int m = TL_METHOD_STATUS; m <= TL_METHOD_MAX; m++)
        assert_int_equal(ask_empty_questions((enum tl_method)m, 2),
                         tl_method_batches((enum tl_method)m) ? TL_OK : TL_ERR_USAGE);
    assert_false(tl_method_batches(TL_METHOD_BATCH) || tl_method_batches(TL_METHOD_SUBMIT));
    assert_int_equal(
        tl_client_ask(node[0].client, TL_METHOD_BATCH, tl_bytes_str("noise"), &answer, &why),
        TL_ERR_USAGE);
    assert_non_null(strstr(why.text, "1 to 256 questions"));
}

static struct tl_id marked_case(uint8_t mark, uint32_t number)
{
    struct tl_id id = {{0xba, 0x7c, mark}};

    tl_put_u32be(id.b + 3, number);
    return id;
}

/* The first member's read log has `count` entries for cases of that mark: in order, and like
 * `wanted`. */
static void expect_logged(uint8_t mark, uint32_t count, const struct tl_access *wanted)
{
    struct tl_vault_log_query query = {.limit = 4096};
    struct tl_vault_log_page page = {.more = true};
    struct tl_access read;
    uint32_t seen = 0;

    for (; page.more; query.from = page.next) {
        assert_int_equal(tl_ask_vault_log(node[0].client, &query, &page, NULL), TL_OK);
        while (tl_list_next(&page.reads, &tl_access_record, &read)) {
            const struct tl_id id = marked_case(mark, seen);

            if (memcmp(read.case_id.b, id.b, 3) != 0)
                continue;
            assert_memory_equal(read.case_id.b, id.b, sizeof id.b);
            assert_memory_equal(read.key.b, wanted->key.b, sizeof read.key.b);
            assert_true(tl_bytes_eq(read.purpose, wanted->purpose));
            assert_int_equal(read.method, wanted->method);
            assert_int_equal(read.status, wanted->status);
            seen++;
        }
    }
    assert_int_equal(seen, count);
}

static void test_each_question_of_a_batch_has_its_answer_and_its_entry(void **state)
{
    enum { COUNT = 2 * TL_QUESTIONS_MAX + 40, BAD = 7 };
    struct tl_asks people = {.method = TL_METHOD_VAULT_GET};
    struct tl_asks cases = {.method = TL_METHOD_CASE};
    struct tl_case_reply reply;
    struct tl_personal data;
    struct tl_why why = {0};

    (void)state;
    for (uint32_t i = 0; i < COUNT; i++) {
        if (i == BAD)
            (void)tl_asks_add(
                &people, &tl_vault_query_record,
                &(struct tl_vault_query){marked_case(1, i), tl_bytes_str("Not A Word")});
        (void)tl_asks_add(&people, &tl_vault_query_record,
                          &(struct tl_vault_query){marked_case(1, i), tl_bytes_str("letters")});
        (void)tl_asks_add(&cases, &tl_case_query_record,
                          &(struct tl_case_query){.case_id = marked_case(2, i)});
    }
    assert_int_equal(tl_asks_send(&people, node[0].client, NULL), TL_OK);
    assert_int_equal(tl_asks_send(&cases, node[0].client, NULL), TL_OK);
    for (size_t i = 0; i < people.count; i++) {
        assert_int_equal(tl_asks_take(&people, i, &tl_personal_record, &data, &why),
                         i == BAD ? TL_ERR_USAGE : TL_ERR_NOT_FOUND);
        assert_non_null(strstr(why.text, i == BAD ? "purpose" : "no personal data"));
    }
    for (uint32_t i = 0; i < COUNT; i++)
        assert_int_equal(tl_asks_take(&cases, i, &tl_case_reply_record, &reply, NULL),
                         TL_ERR_NOT_FOUND);
    tl_asks_clear(&people);
    tl_asks_clear(&cases);
    expect_logged(1, COUNT,
                  &(struct tl_access){.key = node[0].key.pub,
                                      .method = TL_METHOD_VAULT_GET,
                                      .purpose = tl_bytes_str("letters"),
                                      .status = TL_ERR_NOT_FOUND});
    expect_logged(2, COUNT, &(struct tl_access){.key = node[0].key.pub, .method = TL_METHOD_CASE});
}

/* Another member's key has every right, and still gets no personal data from this node. */
static void test_a_batch_needs_the_right_of_its_questions(void **state)
{
    struct tl_client_config config = node[0].config;
    struct tl_asks people = {.method = TL_METHOD_VAULT_GET};
    struct tl_client *other;

    (void)state;
    config.key = &node[1].key;
    config.member = "creditor";
    assert_int_equal(tl_client_open(&other, &config, NULL), TL_OK);
    for (uint32_t i = 0; i < 30; i++)
        (void)tl_asks_add(&people, &tl_vault_query_record,
                          &(struct tl_vault_query){marked_case(3, i), tl_bytes_str("letters")});
    assert_int_equal(tl_asks_send(&people, other, NULL), TL_OK);
    for (size_t i = 0; i < people.count; i++)
        assert_int_equal(tl_asks_answer(&people, i).status, TL_ERR_DENIED);
    tl_asks_clear(&people);
    tl_client_close(other);
    expect_logged(3, 30,
                  &(struct tl_access){.key = node[1].key.pub,
                                      .method = TL_METHOD_VAULT_GET,
                                      .status = TL_ERR_DENIED});
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_what_any_member_writes_is_final_everywhere),
        cmocka_unit_test(test_a_sequence_is_recorded_once),
        cmocka_unit_test(test_known_words_under_another_signature_are_refused),
        cmocka_unit_test(test_a_bad_batch_is_refused_whole),
        cmocka_unit_test(test_each_question_of_a_batch_has_its_answer_and_its_entry),
        cmocka_unit_test(test_a_batch_needs_the_right_of_its_questions),
        cmocka_unit_test(test_a_rival_does_not_stop_a_node),
        cmocka_unit_test(test_clients_that_wait_leave_room_for_others),
        cmocka_unit_test(test_who_hangs_up_early_makes_no_node_deaf),
        cmocka_unit_test(test_a_killed_member_comes_back_to_the_same_ledger),
        cmocka_unit_test(test_all_killed_come_back_with_what_was_final),
        cmocka_unit_test(test_an_envelope_sent_again_after_a_start_has_its_place),
        cmocka_unit_test(test_a_stop_is_clean),
    };

    return cmocka_run_group_tests(tests, make_cluster, end_cluster);
}
