/* A store that writes derived keys behind: what is read, what a crash leaves, and who recovers. */
#include "chain_world.h"
#include "scratch.h"
#include "store/store_inside.h"

#include "tl/file.h"
#include "tl/keys.h"
#include "tl/store_rocksdb.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define KEYS  600u
#define SMALL 100u
#define LARGE 16000u /* so that a round lands as files */

static const uint8_t classes[] = {0x00, 0x7f, 0x80, TL_KEY_LEAF, TL_KEY_BUCKET, TL_KEY_SPAN};

static struct tl_store *open_store(void **state, const char *name, enum tl_store_mode mode)
{
    struct tl_store *store;
    struct tl_why why = {0};

    if (tl_store_rocksdb_open(&store, scratch_path(state, name), mode, &why) != TL_OK)
        fail_msg("%s", why.text);
    return store;
}

/* Keys ascend with their numbers. */
static struct tl_key key_of(uint32_t number)
{
    return tl_key_number(classes[number * sizeof classes / KEYS], number);
}

/* A round deletes a third of the keys, writes a third and leaves a third alone. */
static uint32_t round_of(uint32_t number, uint32_t rounds)
{
    while (rounds > 0 && (number + rounds) % 3u == 2u)
        rounds--;
    return (number + rounds) % 3u == 0 ? rounds : 0;
}

static void write_round(struct tl_store *store, uint32_t round, size_t len)
{
    const struct tl_key block = tl_key_number(TL_KEY_BLOCK, round);
    uint8_t *value = malloc(len);

    assert_non_null(value);
    memset(value, (int)round, len);
    for (uint32_t i = 0; i < KEYS; i++) {
        const struct tl_key key = key_of(i);

        if ((i + round) % 3u == 0)
            assert_int_equal(tl_store_put(store, tl_key_bytes(&key), tl_bytes(value, len)), TL_OK);
        else if ((i + round) % 3u == 1)
            assert_int_equal(tl_store_del(store, tl_key_bytes(&key)), TL_OK);
    }
    assert_int_equal(tl_store_put(store, tl_key_bytes(&block), tl_bytes(value, 1)), TL_OK);
    assert_int_equal(tl_store_commit(store, true), TL_OK);
    free(value);
}

struct walk {
    uint32_t rounds;
    uint32_t next;
};

static bool visit(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct walk *w = context;

    if (!tl_key_is_derived(key))
        return true;
    while (w->next < KEYS && round_of(w->next, w->rounds) == 0)
        w->next++;
    assert_int_equal(tl_get_u64be(key.ptr + 1), w->next);
    assert_int_equal(value.ptr[value.len - 1u], round_of(w->next++, w->rounds));
    return true;
}

static void assert_after(struct tl_store *store, uint32_t rounds)
{
    struct walk w = {rounds, 0};

    assert_int_equal(tl_store_scan(store, TL_BYTES_NONE, TL_BYTES_NONE, visit, &w), TL_OK);
    for (uint32_t i = 0; i < KEYS; i++) {
        const struct tl_key key = key_of(i);
        struct tl_bytes value;
        const enum tl_status st = tl_store_get(store, tl_key_bytes(&key), &value);

        assert_int_equal(st, round_of(i, rounds) != 0 ? TL_OK : TL_ERR_NOT_FOUND);
        assert_true(st != TL_OK || (value.ptr[0] == round_of(i, rounds) && i < w.next));
    }
}

static uint32_t format_of(struct tl_store *store)
{
    const struct tl_key key = tl_key_single(TL_KEY_FORMAT);
    struct tl_bytes value;

    assert_int_equal(tl_store_get(store, tl_key_bytes(&key), &value), TL_OK);
    return tl_get_u32be(value.ptr);
}

static void a_view_has_its_moment_and_the_store_the_newest(void **state)
{
    struct tl_store *store = open_store(state, "db", TL_STORE_BEHIND);
    struct tl_store *view[6];

    for (uint32_t i = 0; i < 6; i++) {
        write_round(store, 2 * i + 1, i % 3u == 0 ? SMALL : LARGE);
        assert_after(store, 2 * i + 1);
        write_round(store, 2 * i + 2, i % 3u == 0 ? SMALL : LARGE);
        assert_int_equal(tl_store_rocksdb_view(&view[i], store), TL_OK);
        assert_after(store, 2 * i + 2);
    }
    for (uint32_t i = 0; i < 6; i++) {
        assert_after(view[i], 2 * i + 2);
        tl_store_rocksdb_view_close(view[i]);
    }
    write_round(store, 13, SMALL);
    assert_int_equal(format_of(store), 2);
    assert_int_equal(tl_store_rocksdb_finish(store), TL_OK);
    tl_store_rocksdb_close(store);
    store = open_store(state, "db", TL_STORE_READ_ONLY);
    assert_int_equal(format_of(store), 1);
    assert_after(store, 13);
    tl_store_rocksdb_close(store);
}

/* Closing without finishing leaves what a crash leaves.  A view that is read has made the thread
 * run, and so the filter knows the stored keys when they are asked for. */
static void a_crash_takes_derived_keys_back_to_one_commit(void **state)
{
    const struct tl_key block = tl_key_number(TL_KEY_BLOCK, 3);
    struct tl_store *store = open_store(state, "db", TL_STORE_BEHIND);
    struct tl_store *view;
    struct tl_bytes value;

    write_round(store, 1, LARGE);
    write_round(store, 2, LARGE);
    for (uint32_t life = 0; life < 2; life++) {
        assert_int_equal(tl_store_rocksdb_view(&view, store), TL_OK);
        assert_after(view, 2);
        tl_store_rocksdb_view_close(view);
        assert_after(store, 2);
        write_round(store, 3, SMALL);
        tl_store_rocksdb_close(store);
        store = open_store(state, "db", TL_STORE_BEHIND);
        assert_int_equal(tl_store_get(store, tl_key_bytes(&block), &value), TL_OK);
    }
    tl_store_rocksdb_close(store);
}

static void a_commit_too_large_for_the_cache_is_written_at_once(void **state)
{
    struct tl_store *store;

#ifdef __SANITIZE_THREAD__
    skip(); /* 180 MB take long there */
#endif
    store = open_store(state, "db", TL_STORE_BEHIND);
    write_round(store, 1, SMALL);
    write_round(store, 2, 900000);
    assert_after(store, 2);
    write_round(store, 3, SMALL);
    assert_after(store, 3);
    tl_store_rocksdb_close(store);
    store = open_store(state, "db", TL_STORE_READ_ONLY);
    assert_after(store, 2);
    tl_store_rocksdb_close(store);
}

static void expect_all(struct tl_store *store)
{
    for (uint32_t i = 0; i < KEYS; i++) {
        const struct tl_key key = key_of(i);

        store->ops->expect(store, tl_key_bytes(&key));
    }
}

static void empty_cache(struct tl_store *store)
{
    assert_int_equal(tl_behind_drain((struct rocks *)store), TL_OK);
    tl_cache_clear(((struct rocks *)store)->cache);
}

/* Enough rounds for the ring of hints to come around; one has values too large for it. */
static void a_key_read_ahead_is_never_stale(void **state)
{
    struct tl_store *store = open_store(state, "db", TL_STORE_BEHIND);

    for (uint32_t round = 1; round <= 12; round++) {
        empty_cache(store);
        expect_all(store); /* before they change */
        write_round(store, round, round == 5 ? LARGE + 1000u : SMALL);
        expect_all(store); /* while RocksDB has their old values */
        empty_cache(store);
        expect_all(store);
        assert_after(store, round);
        write_round(store, round, SMALL);
    }
    empty_cache(store);
    expect_all(store); /* the threads are at work when it closes */
    tl_store_rocksdb_close(store);
}

/* The ring would otherwise stay pinned by the one write, and keep nothing more. */
static void long_reading_does_not_fill_the_cache_for_good(void **state)
{
    struct tl_store *store = open_store(state, "db", TL_STORE_BEHIND);
    struct rocks *r = (struct rocks *)store;
    const struct tl_key unwritten = tl_key_single('w');
    const struct tl_key stored[] = {key_of(2), key_of(5)};
    static const uint8_t filler[1u << 20];
    struct tl_cached cached = {tl_bytes_str("filler"), tl_bytes(filler, sizeof filler), false};
    struct tl_bytes value;
    char fault[TL_STORE_FAULT_MAX];

#ifdef __SANITIZE_THREAD__
    tl_store_rocksdb_close(store);
    skip(); /* 190 MB take long there */
#endif
    write_round(store, 1, SMALL);
    empty_cache(store);
    assert_int_equal(tl_store_put(store, tl_key_bytes(&unwritten), tl_bytes_str("new")), TL_OK);
    assert_int_equal(tl_store_commit(store, false), TL_OK);
    while (tl_cache_keep(r->cache, &cached))
        continue;
    assert_int_equal(tl_store_get(store, tl_key_bytes(&stored[0]), &value), TL_OK);
    assert_true(tl_behind_await(r->behind, 2, fault));
    for (uint32_t i = 0; i < 2; i++)
        assert_int_equal(tl_store_get(store, tl_key_bytes(&stored[i]), &value), TL_OK);
    assert_true(tl_cache_get(r->cache, tl_key_bytes(&stored[1]), &cached));
    tl_cache_clear(r->cache);
    assert_int_equal(tl_store_get(store, tl_key_bytes(&unwritten), &value), TL_OK);
    assert_true(tl_bytes_eq(value, tl_bytes_str("new")));
    tl_store_rocksdb_close(store);
}

/* Brings the ring around with a key outside the state. */
static void push_out(struct tl_store *store)
{
    static const uint8_t filler[1u << 20];
    const struct tl_key key = tl_key_single(TL_KEY_TILE);
    struct rocks *r = (struct rocks *)store;

    assert_int_equal(tl_behind_drain(r), TL_OK);
    for (uint32_t i = 0; i < 258; i++)
        assert_true(
            tl_cache_keep(r->cache, &(struct tl_cached){tl_key_bytes(&key),
                                                        tl_bytes(filler, sizeof filler), false}));
}

/* The second round's values are too large for the overflow, and must still end the first's. */
static void a_value_that_left_the_ring_is_never_stale(void **state)
{
    struct tl_store *store = open_store(state, "db", TL_STORE_BEHIND);

#ifdef __SANITIZE_THREAD__
    tl_store_rocksdb_close(store);
    skip(); /* the ring's size takes long there */
#endif
    for (uint32_t round = 1; round <= 4; round++) {
        write_round(store, round, round == 2 ? LARGE + 1000u : round * SMALL);
        push_out(store);
        expect_all(store);
        assert_after(store, round);
    }
    tl_store_rocksdb_close(store);
}

static uint32_t files_at(struct tl_store *store, int level)
{
    const rocksdb_livefiles_t *files = tl_rocksdb.livefiles(((struct rocks *)store)->db);
    uint32_t count = 0;

    for (int i = 0; i < tl_rocksdb.livefiles_count(files); i++)
        count += tl_rocksdb.livefiles_level(files, i) == level;
    tl_rocksdb.livefiles_destroy(files);
    return count;
}

/* New leaves and their indexes, and new values for the same state and buckets. */
static void land_batch(struct tl_store *store, uint32_t batch, uint32_t keys, size_t leaf_len)
{
    static const uint8_t of_class[] = {'c', TL_KEY_BY_LEAF, 0x84, TL_KEY_LEAF, TL_KEY_BUCKET};
    static const uint8_t value[3 * LARGE];
    struct tl_store *view;

    for (uint32_t i = 0; i < keys; i++) {
        const uint8_t class_byte = of_class[i % sizeof of_class];
        const bool grows = class_byte != 'c' && class_byte != TL_KEY_BUCKET;
        const struct tl_key key = tl_key_number(class_byte, grows ? batch * 500u + i : i);
        const size_t len = class_byte == TL_KEY_LEAF ? leaf_len : grows ? SMALL : 2u * LARGE;

        assert_int_equal(tl_store_put(store, tl_key_bytes(&key), tl_bytes(value, len)), TL_OK);
    }
    assert_int_equal(tl_store_commit(store, false), TL_OK);
    assert_int_equal(tl_store_rocksdb_view(&view, store), TL_OK);
    tl_store_rocksdb_view_close(view);
}

static void many_leaves_go_below_the_level_where_state_is_merged(void **state)
{
    for (uint32_t life = 0; life < 2; life++) {
        struct tl_store *store = open_store(state, "db", TL_STORE_BEHIND);

        land_batch(store, 4u * life, 5, SMALL); /* through the log, as a ledger's first keys */
        land_batch(store, 4u * life + 1u, 500, SMALL);
        land_batch(store, 4u * life + 2u, 500, 3 * (size_t)LARGE);
        land_batch(store, 4u * life + 3u, 500, SMALL);
        assert_true(files_at(store, 0) > 0);
        assert_int_equal(files_at(store, 6), life + 1u);
        tl_store_rocksdb_close(store);
    }
}

/* Batches that overlap nothing, span stored keys, replace one, and fall between them. */
static void a_view_never_gains_state(void **state)
{
    static const char *const batches[] = {"mn", "az", "no", "bc"};
    static const uint8_t large[3u << 20];
    struct tl_store *store = open_store(state, "db", TL_STORE_BEHIND);

    for (size_t i = 0; i < sizeof batches / sizeof *batches; i++) {
        const struct tl_bytes last = tl_bytes(batches[i] + 1, 1);
        struct tl_store *view;
        struct tl_bytes value;

        assert_int_equal(tl_store_rocksdb_view(&view, store), TL_OK);
        for (size_t k = 0; k < 2; k++)
            assert_int_equal(
                tl_store_put(store, tl_bytes(batches[i] + k, 1), tl_bytes(large, sizeof large)),
                TL_OK);
        assert_int_equal(tl_store_commit(store, false), TL_OK);
        empty_cache(store);
        assert_int_equal(tl_store_get(store, last, &value), TL_OK);
        assert_int_equal(tl_store_get(view, last, &value), TL_ERR_NOT_FOUND);
        tl_store_rocksdb_view_close(view);
    }
    tl_store_rocksdb_close(store);
}

/* ---- under a chain ---- */

static enum tl_status open_chain(struct node *node, struct tl_store *store)
{
    struct tl_chain_config config = {.genesis = &node->world->genesis,
                                     .chain_id = node->world->chain_id,
                                     .store = store,
                                     .executor = node->world->executor,
                                     .slots = 4,
                                     .slot_bytes = (size_t)1 << 20};

    free(node->chain_memory);
    node->chain_memory = malloc(tl_chain_bytes(&config));
    node->store = store;
    return tl_chain_open(&node->chain, node->chain_memory, &config);
}

static struct tl_tip grow(struct node *node, uint64_t to)
{
    struct tl_hash hash;

    for (uint64_t i = tl_chain_tip(node->chain)->height + 1; i <= to; i++) {
        (void)next_block(node, i, "abc Big xray", &hash);
        block_final(node, &hash);
        tl_chain_durable(node->chain, i);
    }
    return *tl_chain_tip(node->chain);
}

static void assert_opens_at(struct node *node, struct tl_store *store, const struct tl_tip *tip)
{
    struct tl_bytes bytes;
    uint64_t at;

    assert_int_equal(open_chain(node, store), TL_OK);
    assert_true(tl_hash_eq(&tl_chain_tip(node->chain)->hash, &tip->hash));
    assert_int_equal(tl_chain_durable_height(node->chain), tip->height);
    assert_int_equal(tl_chain_leaf(node->chain, tip->log_size - 1u, &bytes), TL_OK);
    assert_int_equal(tl_chain_cert(node->chain, tip->height, &at, &bytes), TL_OK);
}

static void whoever_opens_the_chain_has_all_final_blocks(void **state)
{
    static const enum tl_store_mode modes[] = {TL_STORE_READ_ONLY, TL_STORE_BEHIND, TL_STORE_OPEN,
                                               TL_STORE_READ_ONLY};
    static struct world world;
    struct node node = {.world = &world};
    struct tl_store *view;
    struct tl_tip tip;

    world_init(&world);
    assert_int_equal(open_chain(&node, open_store(state, "db", TL_STORE_BEHIND)), TL_OK);
    (void)grow(&node, 5);
    assert_int_equal(tl_store_rocksdb_view(&view, node.store), TL_OK);
    tl_store_rocksdb_view_close(view);
    tip = grow(&node, 12);
    assert_int_equal(tl_store_rocksdb_copy(node.store, scratch_path(state, "copy"), NULL), TL_OK);
    for (size_t i = 0; i < sizeof modes / sizeof *modes; i++) {
        tl_store_rocksdb_close(node.store);
        assert_opens_at(&node, open_store(state, "db", modes[i]), &tip);
    }
    tl_store_rocksdb_close(node.store);
    assert_opens_at(&node, open_store(state, "copy", TL_STORE_BEHIND), &tip);
    assert_int_equal(grow(&node, 14).height, 14);
    tl_store_rocksdb_close(node.store);
    free(node.chain_memory);
}

static void a_damaged_block_past_the_tip_is_not_passed_over(void **state)
{
    const struct tl_key key = tl_key_number(TL_KEY_BLOCK, 2);
    static struct world world;
    struct node node = {.world = &world};

    world_init(&world);
    assert_int_equal(open_chain(&node, open_store(state, "db", TL_STORE_BEHIND)), TL_OK);
    (void)grow(&node, 3);
    for (uint32_t gone = 0; gone < 2; gone++) {
        assert_int_equal(gone ? tl_store_del(node.store, tl_key_bytes(&key))
                              : tl_store_put(node.store, tl_key_bytes(&key), tl_bytes_str("x")),
                         TL_OK);
        assert_int_equal(tl_store_commit(node.store, true), TL_OK);
        tl_store_rocksdb_close(node.store);
        assert_int_equal(open_chain(&node, open_store(state, "db", TL_STORE_BEHIND)),
                         TL_ERR_CORRUPT);
    }
    tl_store_rocksdb_close(node.store);
    free(node.chain_memory);
}

#define IN_SCRATCH(test) cmocka_unit_test_setup_teardown(test, scratch_setup, scratch_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        IN_SCRATCH(a_view_has_its_moment_and_the_store_the_newest),
        IN_SCRATCH(a_crash_takes_derived_keys_back_to_one_commit),
        IN_SCRATCH(a_commit_too_large_for_the_cache_is_written_at_once),
        IN_SCRATCH(a_key_read_ahead_is_never_stale),
        IN_SCRATCH(long_reading_does_not_fill_the_cache_for_good),
        IN_SCRATCH(a_value_that_left_the_ring_is_never_stale),
        IN_SCRATCH(many_leaves_go_below_the_level_where_state_is_merged),
        IN_SCRATCH(a_view_never_gains_state),
        IN_SCRATCH(whoever_opens_the_chain_has_all_final_blocks),
        IN_SCRATCH(a_damaged_block_past_the_tip_is_not_passed_over),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
