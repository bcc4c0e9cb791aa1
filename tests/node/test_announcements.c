/* Announcements of addresses at one node, whose network is a record of what it was told. */
#include "consortium.h"
#include "scratch.h"

#include "net/announcement.h"
#include "node.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define MOVER 1u
#define THIRD 2u
#define LATER (UINT64_C(1) << 60) /* than any clock */

static struct consortium members;
static struct tl_node *node;
static struct tl_net_peer peers[TL_MEMBERS_MAX];
static char tried[TL_ADDRESS_MAX + 1];
/* The number of the last announcement sent, by receiver and by subject. */
static uint64_t sent[TL_MEMBERS_MAX][TL_MEMBERS_MAX];
static uint32_t faults;
static uint64_t now_ms;

void __wrap_tl_net_send(struct tl_net *, uint32_t to, enum tl_message number, struct tl_bytes body);
void __wrap_tl_net_try(struct tl_net *, uint32_t member, const char *address);
void __wrap_tl_net_peer(struct tl_net *, uint32_t member, struct tl_net_peer *out);
bool __wrap_tl_net_knows(struct tl_net *, uint32_t, uint32_t);
void __wrap_tl_net_fault(struct tl_net *, uint32_t, uint32_t, const char *);
enum tl_status __wrap_tl_signer_hello(struct tl_signer *, struct tl_bytes message,
                                      struct tl_sig *sig);

void __wrap_tl_net_send(struct tl_net *, uint32_t to, enum tl_message number, struct tl_bytes body)
{
    struct tl_announcement announcement;

    assert_int_equal(number, TL_MSG_ADDRESS);
    assert_true(tl_announcement_read(&announcement, body));
    assert_true(tl_announcement_holds(&announcement, &members.genesis, &members.chain_id));
    sent[to][announcement.member] = announcement.number;
}

void __wrap_tl_net_try(struct tl_net *, uint32_t member, const char *address)
{
    assert_int_equal(member, MOVER);
    (void)snprintf(tried, sizeof tried, "%s", address);
}

void __wrap_tl_net_peer(struct tl_net *, uint32_t member, struct tl_net_peer *out)
{
    *out = peers[member];
}

bool __wrap_tl_net_knows(struct tl_net *, uint32_t, uint32_t)
{
    return true;
}

void __wrap_tl_net_fault(struct tl_net *, uint32_t, uint32_t, const char *)
{
    faults++;
}

enum tl_status __wrap_tl_signer_hello(struct tl_signer *, struct tl_bytes message,
                                      struct tl_sig *sig)
{
    tl_sign(sig, message, &members.consensus[0]);
    return TL_OK;
}

static void tick(void)
{
    now_ms += 1000;
    tl_addresses_tick(node, now_ms);
}

static void restart(void)
{
    node->addresses = (struct tl_addresses){.loaded = false};
    tl_addresses_open(node);
}

static void hear(uint32_t from, uint32_t member, uint32_t signer, uint64_t number,
                 const char *address)
{
    struct tl_announcement announcement = {
        .member = (uint8_t)member, .number = number, .address = tl_bytes_str(address)};
    uint8_t bytes[TL_ANNOUNCEMENT_BYTES];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_hash hash;

    tl_announcement_hash(&hash, &announcement, &members.chain_id);
    tl_sign(&announcement.sig, tl_bytes(hash.b, sizeof hash.b), &members.consensus[signer]);
    tl_record_write(&tl_announcement_record, &announcement, &buf);
    tl_addresses_heard(node, from, tl_buf_bytes(&buf));
    tick();
}

static int begin(void **state)
{
    if (scratch_setup(state) != 0)
        return -1;
    consortium_init(&members, 4);
    node = calloc(1, sizeof *node);
    node->net_genesis = members.genesis;
    node->chain_id = members.chain_id;
    (void)snprintf(node->config.dir, sizeof node->config.dir, "%s", scratch_path(state, "."));
    for (uint32_t m = 0; m < TL_MEMBERS_MAX; m++)
        peers[m] = (struct tl_net_peer){.in = true, .out = true};
    memset(sent, 0, sizeof sent);
    tried[0] = '\0';
    faults = 0;
    restart();
    return 0;
}

static int end(void **state)
{
    free(node);
    return scratch_teardown(state);
}

static void only_the_newest_that_the_member_signed_counts(void **)
{
    hear(THIRD, MOVER, MOVER, 5, "five.example:1");
    restart();
    hear(THIRD, MOVER, MOVER, 4, "four.example:1");
    hear(MOVER, MOVER, MOVER, 4, "four.example:1");
    hear(THIRD, MOVER, MOVER, 5, "other.example:1");
    hear(THIRD, MOVER, THIRD, 9, "nine.example:1");
    assert_string_equal(tried, "five.example:1");
    assert_string_equal(node->addresses.route[MOVER].to_try, "five.example:1");
    assert_string_equal(node->addresses.route[MOVER].in_use, "");
    assert_int_equal(sent[THIRD][MOVER], 5);
    assert_int_equal(faults, 0);
    hear(MOVER, MOVER, MOVER, 6, "0.0.0.0:1");
    assert_int_equal(faults, 1);
    assert_string_equal(tried, "five.example:1");
}

static void a_member_that_forgot_its_number_is_called_back(void **)
{
    hear(THIRD, MOVER, MOVER, LATER, "before.example:1");
    peers[MOVER].out = false;
    sent[MOVER][MOVER] = 0;
    hear(THIRD, MOVER, MOVER, 1, "restored.example:1");
    assert_string_equal(tried, "before.example:1");
    hear(MOVER, MOVER, MOVER, 1, "restored.example:1");
    assert_string_equal(tried, "restored.example:1");
    peers[MOVER].out = true;
    tick();
    assert_int_equal(sent[MOVER][MOVER], LATER);
}

static void a_member_outbids_what_it_forgot(void **)
{
    tick();
    assert_int_equal(sent[THIRD][0], 0);
    hear(THIRD, 0, 0, LATER, "before.example:1");
    assert_int_equal(sent[THIRD][0], LATER + 1u);
    assert_string_equal(node->addresses.of[0].announced, node->addresses.of[0].named);
    restart();
    tick();
    assert_int_equal(sent[THIRD][0], LATER + 1u);
}

static void the_address_in_use_lasts_until_a_plan_names_another(void **)
{
    hear(MOVER, MOVER, MOVER, 5, "five.example:1");
    (void)snprintf(peers[MOVER].address, sizeof peers[MOVER].address, "five.example:1");
    tick();
    restart();
    assert_string_equal(node->addresses.route[MOVER].in_use, "five.example:1");
    /* A stop that comes before the next tick loses nothing. */
    (void)snprintf(peers[THIRD].address, sizeof peers[THIRD].address, "six.example:1");
    node->net = (struct tl_net *)peers;
    tl_addresses_close(node);
    restart();
    assert_string_equal(node->addresses.route[THIRD].in_use, "six.example:1");
    /* Its signature no longer holds, as after a change of keys. */
    node->chain_id.b[0] ^= 1;
    tl_addresses_open(node);
    assert_int_equal(node->addresses.of[MOVER].number, 0);
    assert_string_equal(node->addresses.route[MOVER].in_use, "five.example:1");
    (void)snprintf(node->addresses.of[MOVER].named, TL_ADDRESS_MAX, "earlier-plan.example:1");
    tl_addresses_open(node);
    assert_string_equal(node->addresses.route[MOVER].in_use, "");
}

static void a_damaged_file_is_passed_over(void **state)
{
    hear(MOVER, MOVER, MOVER, 5, "five.example:1");
    assert_int_equal(tl_file_write(scratch_path(state, TL_ADDRESSES_FILE),
                                   tl_bytes_str("\x91\x93x"), TL_FILE_PUBLIC, NULL),
                     TL_OK);
    restart();
    assert_string_equal(node->addresses.route[MOVER].to_try, "");
    hear(MOVER, MOVER, MOVER, 5, "five.example:1");
    assert_string_equal(node->addresses.route[MOVER].to_try, "five.example:1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_the_newest_that_the_member_signed_counts, begin, end),
        cmocka_unit_test_setup_teardown(a_member_that_forgot_its_number_is_called_back, begin, end),
        cmocka_unit_test_setup_teardown(a_member_outbids_what_it_forgot, begin, end),
        cmocka_unit_test_setup_teardown(the_address_in_use_lasts_until_a_plan_names_another, begin,
                                        end),
        cmocka_unit_test_setup_teardown(a_damaged_file_is_passed_over, begin, end),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
