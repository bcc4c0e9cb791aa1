/* A store's buckets match its state, however the program that wrote it ended. */
#include "gen.h"
#include "scratch.h"
#include "turns.h"

#include "tl/keys.h"
#include "tl/statemap.h"
#include "tl/store_rocksdb.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define BITS 6u
#define KEYS 150u /* so that buckets often become empty */

struct tree {
    struct gen gen;
    struct tl_store *store;
    struct tl_statemap *map;
    struct tl_hash root;
};

static struct tree tree_new(void)
{
    return (struct tree){.gen = gen_seed(1u + tl_turns(1u << 20).first),
                         .map = tl_statemap_init(malloc(tl_statemap_bytes(BITS)), BITS)};
}

static void tree_free(struct tree *t)
{
    tl_store_rocksdb_close(t->store);
    free(t->map);
}

/* Closing without finishing leaves what a crash leaves. */
static void reopen(struct tree *t, void **state, enum tl_store_mode mode)
{
    tl_store_rocksdb_close(t->store);
    assert_int_equal(tl_store_rocksdb_open(&t->store, scratch_path(state, "db"), mode, NULL),
                     TL_OK);
}

static void assert_loads(struct tree *t, struct tl_store *store, struct tl_hash root)
{
    assert_int_equal(tl_statemap_load(t->map, store), TL_OK);
    tl_statemap_committed_root(t->map, &t->root);
    assert_memory_equal(t->root.b, root.b, TL_HASH_BYTES);
}

static void change(struct tree *t)
{
    static alignas(16) uint8_t memory[1u << 18];
    const struct tl_store_sink sink = tl_store_sink(t->store);
    struct tl_overlay *block;
    struct tl_arena arena;

    tl_arena_init(&arena, memory, sizeof memory);
    block = tl_overlay_new(&arena, NULL, t->store);
    for (uint32_t i = 0; i < 60; i++) {
        const uint64_t n = gen_below(&t->gen, KEYS);
        const struct tl_key key = tl_key_number((uint8_t[]){0x00, 0x7f, TL_KEY_INDEX}[n % 3u], n);
        const uint64_t value = gen_u64(&t->gen);

        assert_int_equal(
            tl_overlay_put(block, tl_key_bytes(&key), tl_bytes(&value, value % 3u * 4u)), TL_OK);
    }
    assert_int_equal(tl_statemap_root(t->map, block, &t->root), TL_OK);
    tl_statemap_commit(t->map, block);
    assert_int_equal(tl_overlay_flush(block, &sink), TL_OK);
    assert_int_equal(tl_store_commit(t->store, false), TL_OK);
}

/* A view ends the batch, and closing it waits until that has landed. */
static void land(struct tree *t)
{
    struct tl_store *view;

    assert_int_equal(tl_store_rocksdb_view(&view, t->store), TL_OK);
    tl_store_rocksdb_view_close(view);
}

/* As releases before 0.3.0 read a store. */
static void assert_whole(struct tree *t, void **state)
{
    const struct tl_key key = tl_key_single(TL_KEY_FORMAT);
    const struct tl_store_ops *own;
    struct tl_store_ops plain;
    struct tl_bytes format;

    reopen(t, state, TL_STORE_READ_ONLY);
    assert_int_equal(tl_store_get(t->store, tl_key_bytes(&key), &format), TL_OK);
    assert_int_equal(tl_get_u32be(format.ptr), 1);
    own = t->store->ops;
    plain = *own;
    plain.buckets = NULL;
    t->store->ops = &plain;
    assert_loads(t, t->store, t->root);
    t->store->ops = own;
}

enum life { FINISHES, CRASHES, WRITES_AT_ONCE, NEVER_LOADS, READS, LIVES };

/* t->root is that of the stored state, before and after. */
static void live(struct tree *t, void **state, enum life life)
{
    reopen(t, state,
           life == READS            ? TL_STORE_READ_ONLY
           : life == WRITES_AT_ONCE ? TL_STORE_OPEN
                                    : TL_STORE_BEHIND);
    if (life != NEVER_LOADS)
        assert_loads(t, t->store, t->root);
    for (uint32_t i = 0; i < 2 && life != NEVER_LOADS && life != READS; i++)
        change(t);
    if (life == FINISHES || life == NEVER_LOADS)
        assert_int_equal(tl_store_rocksdb_finish(t->store), TL_OK);
    if (life == FINISHES)
        assert_whole(t, state);
    if (life == CRASHES) {
        const struct tl_hash landed = t->root;

        land(t);
        change(t);
        t->root = landed;
    }
}

static void every_opening_finds_the_root_of_the_stored_state(void **state)
{
    struct tree t = tree_new();

    for (enum life first = FINISHES; first <= CRASHES; first++) {
        for (enum life second = FINISHES; second < LIVES; second++) {
            live(&t, state, first);
            live(&t, state, second);
            live(&t, state, FINISHES);
        }
    }
    tree_free(&t);
}

static void a_start_without_a_commit_leaves_the_store_whole(void **state)
{
    struct tree t = tree_new();

    live(&t, state, FINISHES);
    reopen(&t, state, TL_STORE_BEHIND);
    assert_loads(&t, t.store, t.root);
    assert_whole(&t, state);
    tree_free(&t);
}

static void a_view_has_the_buckets_of_its_moment_or_none(void **state)
{
    const struct tl_key key = tl_key_bucket(1);
    struct tree t = tree_new();
    struct tl_store *with;
    struct tl_store *without;
    struct tl_bytes pairs;
    struct tl_hash then;

    live(&t, state, FINISHES);
    reopen(&t, state, TL_STORE_BEHIND);
    assert_loads(&t, t.store, t.root);
    change(&t);
    then = t.root;
    assert_int_equal(tl_store_rocksdb_view_tree(&with, t.store), TL_OK);
    assert_int_equal(tl_store_rocksdb_view(&without, t.store), TL_OK);
    change(&t);
    assert_loads(&t, with, then);
    assert_int_equal(tl_store_get(without, tl_key_bytes(&key), &pairs), TL_ERR_STORE);
    tl_store_rocksdb_view_close(without);
    tl_store_rocksdb_view_close(with);
    tree_free(&t);
}

static bool count_ascending(void *context, struct tl_bytes key, struct tl_bytes pairs)
{
    for (size_t at = 0; at < pairs.len; at += TL_STATE_PAIR_BYTES, ++*(uint32_t *)context) {
        const uint8_t *pair = pairs.ptr + at;

        assert_int_equal(tl_state_pair_bucket(pair, BITS), tl_get_u32be(key.ptr + 1));
        assert_true(at == 0 || memcmp(pair - TL_STATE_PAIR_BYTES, pair, TL_HASH_BYTES) < 0);
    }
    return true;
}

/* So many that the piles of pairs need files. */
static void a_large_state_is_derived_whole(void **state)
{
    const uint32_t keys = 300000;
    struct tree t = tree_new();
    uint32_t found = 0;

    reopen(&t, state, TL_STORE_BEHIND);
    for (uint32_t n = 0; n < keys; n++) {
        const struct tl_key key = tl_key_number('c', n);

        assert_int_equal(tl_store_put(t.store, tl_key_bytes(&key), tl_bytes_str("v")), TL_OK);
    }
    assert_int_equal(tl_store_commit(t.store, false), TL_OK);
    land(&t);
    reopen(&t, state, TL_STORE_READ_ONLY);
    assert_int_equal(t.store->ops->buckets(t.store, BITS, count_ascending, &found), TL_OK);
    assert_int_equal(found, keys);
    tree_free(&t);
}

#define IN_SCRATCH(test) cmocka_unit_test_setup_teardown(test, scratch_setup, scratch_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        IN_SCRATCH(every_opening_finds_the_root_of_the_stored_state),
        IN_SCRATCH(a_start_without_a_commit_leaves_the_store_whole),
        IN_SCRATCH(a_view_has_the_buckets_of_its_moment_or_none),
        IN_SCRATCH(a_large_state_is_derived_whole),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
