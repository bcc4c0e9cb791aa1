/* A node that is asked whether a promise was kept cannot answer with somebody else's
 * sequence. */
#include "chain_world.h"
#include "client/epochs.h"
#include "receipt/breach.h"

#include "tl/case.h"
#include "tl/inclusion.h"
#include "tl/keys.h"
#include "tl/receipt.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

enum { KEPT = 0, SILENT = 3 }; /* writers: of every envelope, of none */

static struct world world;
static struct node node;
static struct tl_genesis_file genesis;
static struct tl_client_config config = {.genesis = &genesis};
static struct tl_pubkey shown; /* whose sequence the node proves */

const struct tl_client_config *__wrap_tl_client_config(const struct tl_client *client);
const struct tl_client_config *__wrap_tl_client_config(const struct tl_client *client)
{
    (void)client;
    return &config;
}

enum tl_status __wrap_tl_epochs_node(struct tl_epochs *epochs, struct tl_client *client,
                                     struct tl_why *why);
enum tl_status __wrap_tl_epochs_node(struct tl_epochs *epochs, struct tl_client *client,
                                     struct tl_why *why)
{
    (void)client;
    (void)why;
    *epochs = (struct tl_epochs){0};
    return TL_OK;
}

enum tl_status __wrap_tl_client_call(struct tl_client *client, const struct tl_exchange *exchange,
                                     struct tl_why *why);
enum tl_status __wrap_tl_client_call(struct tl_client *client, const struct tl_exchange *exchange,
                                     struct tl_why *why)
{
    static uint8_t bytes[TL_STATE_RECEIPT_BYTES_MAX];
    struct tl_buf room = tl_buf(bytes, sizeof bytes);
    const struct tl_state_key key = tl_key_author(&shown);

    (void)client;
    (void)why;
    assert_int_equal(exchange->method, TL_METHOD_SEQUENCE);
    assert_int_equal(tl_state_receipt_make(node.chain, tl_state_key_bytes(&key), NULL, &room),
                     TL_OK);
    *(struct tl_sequence_reply *)exchange->answer =
        (struct tl_sequence_reply){.receipt = tl_buf_bytes(&room)};
    return TL_OK;
}

/* Member 1's word for the first envelope of a writer. */
static enum tl_status judge(uint32_t writer, enum tl_promise_state *state, struct tl_why *why)
{
    static uint8_t out_bytes[TL_STATE_RECEIPT_BYTES_MAX];
    uint8_t bytes[TL_PROMISE_BYTES_MAX];
    const uint8_t seed[TL_SEED_BYTES] = {2, 1}; /* as chain_world.c makes log keys */
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_buf out = tl_buf(out_bytes, sizeof out_bytes);
    struct tl_inclusion_promise promise = {.format = TL_PROMISE_FORMAT,
                                           .chain_id = world.chain_id,
                                           .author = world.writer_pub[writer],
                                           .sequence = 1,
                                           .envelope = {{7}},
                                           .made_ms = 1005,
                                           .by_ms = 1010,
                                           .blocks = 2};
    struct tl_seckey key;

    tl_keypair(&promise.member, &key, seed);
    tl_promise_seal(&promise, &key);
    tl_record_write(&tl_inclusion_promise_record, &promise, &buf);
    return tl_breach_fetch(NULL, tl_buf_bytes(&buf), &out, state, why);
}

static void only_the_authors_own_sequence_counts(void **state)
{
    enum tl_promise_state found;
    struct tl_why why = {0};
    struct tl_hash hash;

    (void)state;
    world_init(&world);
    genesis = (struct tl_genesis_file){.genesis = world.genesis, .chain_id = world.chain_id};
    node_init(&node, &world);
    (void)next_block(&node, 1, "apple", &hash);
    block_final(&node, &hash);
    shown = world.writer_pub[KEPT];
    assert_int_equal(judge(KEPT, &found, &why), TL_OK);
    assert_int_equal(found, TL_PROMISE_KEPT);
    assert_int_equal(judge(SILENT, &found, &why), TL_ERR_PROOF);
    assert_non_null(strstr(why.text, "another author"));
    node_fini(&node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_authors_own_sequence_counts),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
