/* The store's ring of values against a model, at a size where it comes around all the time. */
#include "gen.h"
#include "store/store_cache.h"
#include "store/store_overflow.h"
#include "turns.h"

#include "tl/keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define KEYS      96u
#define VALUE_MAX 400u
#define RING      16384u

/* A version gives a value; 0 is none. */
struct model {
    struct gen gen;
    struct tl_cache *cache;
    uint32_t newest[KEYS];
    uint32_t stored[KEYS];
    uint32_t batch_of[KEYS]; /* of the last write */
    uint32_t version;
    struct tl_cache_span cut[2];
    uint32_t cuts;
    uint32_t landed;
    uint32_t recalled;
};

/* Keys ascend with their numbers, over several classes. */
static struct tl_bytes key_of(uint32_t number, uint8_t out[2])
{
    out[0] = (uint8_t)(number / 16u * 51u);
    out[1] = (uint8_t)number;
    return tl_bytes(out, 2);
}

static struct tl_bytes value_of(uint32_t version, uint8_t out[VALUE_MAX])
{
    memset(out, (int)(version & 0xffu), VALUE_MAX);
    tl_put_u32be(out, version);
    return tl_bytes(out, version == 0 ? 0 : 4u + version * 2654435761u % (VALUE_MAX - 4u));
}

static void assert_version(const struct tl_cached *found, uint32_t version)
{
    uint8_t value[VALUE_MAX];

    assert_int_equal(found->absent, version == 0);
    assert_true(tl_bytes_eq(found->value, value_of(version, value)));
}

static void land_one(struct model *m)
{
    struct tl_gathered writes = {0};
    struct tl_cache_span span = m->cut[m->landed++ % 2u];

    assert_int_equal(tl_cache_batch(m->cache, &span, &writes), TL_OK);
    tl_gathered_sort(&writes);
    for (size_t i = 0; i < writes.count; i++) {
        const struct tl_gathered_write *w = &writes.write[i];

        m->stored[w->key.ptr[1]] = w->deletes ? 0 : tl_get_u32be(w->value.ptr);
    }
    tl_gathered_free(&writes);
    tl_cache_landed(m->cache, span.to);
}

static void cut(struct model *m)
{
    if (m->cuts - m->landed == 2)
        land_one(m);
    m->cut[m->cuts++ % 2u] = tl_cache_cut(m->cache);
}

static void drain(struct model *m)
{
    cut(m);
    while (m->landed < m->cuts)
        land_one(m);
    assert_memory_equal(m->stored, m->newest, sizeof m->stored);
}

static void commit(struct model *m)
{
    struct tl_gathered writes = {0};
    uint8_t value[VALUE_MAX];
    uint8_t key[2];

    for (uint64_t left = 1 + gen_below(&m->gen, 8); left > 0; left--) {
        const uint32_t version = gen_below(&m->gen, 5) == 0 ? 0 : ++m->version;

        assert_int_equal(tl_gathered_add(&writes, key_of((uint32_t)gen_below(&m->gen, KEYS), key),
                                         value_of(version, value), version == 0),
                         TL_OK);
    }
    tl_gathered_end(&writes);
    if (!tl_cache_fits(m->cache, &writes))
        drain(m);
    assert_true(tl_cache_fits(m->cache, &writes));
    for (size_t i = 0; i < writes.count; i++) {
        const struct tl_gathered_write *w = &writes.write[i];

        tl_cache_expect(m->cache, &writes, i);
        assert_true(tl_cache_write(m->cache, &(struct tl_cached){w->key, w->value, w->deletes}));
        m->newest[w->key.ptr[1]] = w->deletes ? 0 : tl_get_u32be(w->value.ptr);
        m->batch_of[w->key.ptr[1]] = m->cuts + 1u;
    }
    tl_gathered_free(&writes);
}

/* As the store does: what the cache lacks comes from the files, and is kept. */
static void read_one(struct model *m)
{
    const uint32_t number = (uint32_t)gen_below(&m->gen, KEYS);
    uint8_t value[VALUE_MAX];
    uint8_t key[2];
    struct tl_cached found = {key_of(number, key), value_of(m->stored[number], value),
                              m->stored[number] == 0};

    if (!tl_cache_get(m->cache, found.key, &found)) {
        const bool known = tl_cache_knows(m->cache, found.key);
        bool kept;

        if (tl_cache_recall(m->cache, &found, &kept)) {
            assert_true(known && found.key.ptr[0] < TL_KEY_INDEX);
            m->recalled++;
        } else {
            (void)tl_cache_keep(m->cache, &found);
        }
    }
    assert_version(&found, m->newest[number]);
}

static void scan(struct model *m)
{
    const uint32_t from = (uint32_t)gen_below(&m->gen, KEYS);
    const uint32_t to = from + (uint32_t)gen_below(&m->gen, KEYS + 1u - from);
    struct tl_cache_cursor cursor;
    struct tl_cached found;
    uint8_t first[2];
    uint8_t end[2];

    assert_int_equal(tl_cache_seek(&cursor, m->cache, key_of(from, first),
                                   to == KEYS ? TL_BYTES_NONE : key_of(to, end)),
                     TL_OK);
    for (uint32_t number = from; number < to; number++) {
        if (m->batch_of[number] <= m->landed)
            continue;
        assert_true(tl_cache_next(&cursor, &found));
        read_one(m);
        assert_int_equal(found.key.ptr[1], number);
        assert_version(&found, m->newest[number]);
    }
    assert_false(tl_cache_next(&cursor, &found));
}

static void step(struct model *m)
{
    const uint64_t what = gen_below(&m->gen, 100);

    if (what < 30) {
        commit(m);
    } else if (what < 35) {
        cut(m);
    } else if (what < 40 && m->landed < m->cuts) {
        land_one(m);
    } else if (what == 40 && gen_below(&m->gen, 10) == 0) {
        drain(m);
        tl_cache_clear(m->cache);
    } else if (what < 50) {
        scan(m);
    } else {
        read_one(m);
    }
}

/* Returns how many values came back from the overflow. */
static uint32_t play(struct tl_overflow *overflow)
{
    struct model m = {.gen = gen_seed(1u + tl_turns(1u << 20).first),
                      .cache = tl_cache_new(RING, overflow)};

    assert_non_null(m.cache);
    for (uint32_t i = 0; i < 200000; i++)
        step(&m);
    drain(&m);
    tl_cache_free(m.cache);
    return m.recalled;
}

static void reads_scans_and_batches_have_the_newest_values(void **state)
{
    (void)state;
    assert_int_equal(play(NULL), 0);
}

/* Files this small stay in memory. */
static void what_comes_back_from_the_overflow_is_the_newest(void **state)
{
    struct tl_overflow *overflow = tl_overflow_new(".", &(struct tl_overflow_limits){64, 8192, 0});

    (void)state;
    assert_non_null(overflow);
    assert_in_range(play(overflow), 5000, 200000);
    tl_overflow_free(overflow);
}

static void an_unwritten_value_is_never_overwritten(void **state)
{
    struct tl_cache *cache = tl_cache_new(4096, NULL);
    uint8_t value[VALUE_MAX];
    uint8_t key[2];
    struct tl_cached found;
    uint32_t taken = 0;

    (void)state;
    while (taken < KEYS &&
           tl_cache_write(
               cache, &(struct tl_cached){key_of(taken, key), value_of(taken + 1u, value), false}))
        taken++;
    assert_in_range(taken, 16, KEYS - 1u);
    assert_false(tl_cache_keep(cache, &(struct tl_cached){key_of(KEYS, key), TL_BYTES_NONE, true}));
    for (uint32_t i = 0; i < taken; i++) {
        assert_true(tl_cache_get(cache, key_of(i, key), &found));
        assert_version(&found, i + 1u);
    }
    tl_cache_free(cache);
}

/* Every key is in the open batch and has grown, which takes the most room. */
static void writes_that_fit_are_all_taken(void **state)
{
    static const uint8_t value[1500];
    struct gen gen = gen_seed(1u + tl_turns(1u << 20).first);
    struct tl_cache *cache = tl_cache_new(4096, NULL);
    uint8_t key[2];

    (void)state;
    for (uint32_t round = 0; round < 5000; round++) {
        const uint32_t count = 1u + (uint32_t)gen_below(&gen, 6);
        struct tl_gathered writes = {0};

        for (uint32_t i = 0; i < count; i++) {
            const size_t len = gen_below(&gen, sizeof value);

            assert_true(tl_cache_write(cache, &(struct tl_cached){key_of(i, key), {0}, true}));
            assert_int_equal(tl_gathered_add(&writes, key_of(i, key), tl_bytes(value, len), false),
                             TL_OK);
        }
        tl_gathered_end(&writes);
        for (size_t i = tl_cache_fits(cache, &writes) ? 0 : count; i < count; i++)
            assert_true(tl_cache_write(
                cache, &(struct tl_cached){writes.write[i].key, writes.write[i].value, false}));
        tl_cache_landed(cache, tl_cache_cut(cache).to);
        tl_gathered_free(&writes);
    }
    tl_cache_free(cache);
}

/* Both below and above the count at which it sorts class by class; the last class comes in order.
 */
static void a_sorted_batch_has_the_last_write_of_each_key(void **state)
{
    struct gen gen = gen_seed(1u + tl_turns(1u << 20).first);
    struct tl_gathered all = {0};
    uint8_t key[2];
    uint8_t value[VALUE_MAX];

    (void)state;
    for (uint32_t count = 1; count < 3000; count += 1u + count / 2u) {
        uint32_t newest[KEYS] = {0};
        size_t at = 0;

        for (uint32_t i = 0; i < count; i++) {
            const uint32_t drawn = (uint32_t)gen_below(&gen, KEYS);
            const uint32_t number = drawn < KEYS - 16u ? drawn : KEYS - 16u + i * 16u / count;

            newest[number] = i + 1u;
            assert_int_equal(
                tl_gathered_add(&all, key_of(number, key), value_of(i + 1u, value), false), TL_OK);
        }
        tl_gathered_sort(&all);
        for (uint32_t number = 0; number < KEYS; number++) {
            if (newest[number] == 0)
                continue;
            assert_true(at < all.count && tl_bytes_eq(all.write[at].key, key_of(number, key)));
            assert_true(tl_bytes_eq(all.write[at++].value, value_of(newest[number], value)));
        }
        assert_int_equal(at, all.count);
        tl_gathered_clear(&all);
    }
    tl_gathered_free(&all);
}

/* Few byte values, so that keys often differ only in their length or their last byte. */
static void keys_of_any_length_are_sorted_by_their_bytes(void **state)
{
    struct gen gen = gen_seed(1u + tl_turns(1u << 20).first);
    struct tl_gathered all = {0};
    uint8_t key[2000][12] = {{0}};
    size_t len[2000];

    (void)state;
    assert_int_equal(tl_gathered_begin(&all, 2000), TL_OK);
    for (size_t i = 0; i < 2000; i++) {
        len[i] = 1u + gen_below(&gen, sizeof key[i]);
        for (uint32_t ones = 0; ones < 2; ones++)
            key[i][gen_below(&gen, sizeof key[i])] = (uint8_t)(gen_below(&gen, 2) * 0xffu);
        tl_gathered_borrow(&all, i, tl_bytes(key[i], len[i]), TL_BYTES_NONE, true);
    }
    tl_gathered_sort(&all);
    for (size_t at = 1; at < all.count; at++)
        assert_true(tl_bytes_cmp(all.write[at - 1u].key, all.write[at].key) < 0);
    for (size_t i = 0; i < 2000; i++) {
        size_t at = 0;

        while (at < all.count && !tl_bytes_eq(all.write[at].key, tl_bytes(key[i], len[i])))
            at++;
        assert_true(at < all.count);
    }
    tl_gathered_free(&all);
}

static void a_changed_value_takes_the_place_of_the_one_read(void **state)
{
    static const uint8_t pairs[128] = {7};
    struct tl_cache *cache = tl_cache_new(RING, NULL);
    const struct tl_bytes key = tl_bytes_str("bucket");
    struct tl_gathered writes = {0};
    struct tl_cache_span span;
    size_t before;

    (void)state;
    assert_true(tl_cache_write(cache, &(struct tl_cached){tl_bytes_str("a"), TL_BYTES_NONE, true}));
    assert_true(tl_cache_keep(cache, &(struct tl_cached){key, tl_bytes(pairs, 64), false}));
    before = tl_cache_open_bytes(cache);
    assert_true(tl_cache_write(cache, &(struct tl_cached){key, tl_bytes(pairs, 128), false}));
    assert_int_equal(tl_cache_open_bytes(cache), before);
    span = tl_cache_cut(cache);
    assert_int_equal(tl_cache_batch(cache, &span, &writes), TL_OK);
    assert_int_equal(writes.count, 2);
    assert_true(tl_bytes_eq(writes.write[1].value, tl_bytes(pairs, 128)));
    tl_gathered_free(&writes);
    tl_cache_free(cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reads_scans_and_batches_have_the_newest_values),
        cmocka_unit_test(what_comes_back_from_the_overflow_is_the_newest),
        cmocka_unit_test(an_unwritten_value_is_never_overwritten),
        cmocka_unit_test(writes_that_fit_are_all_taken),
        cmocka_unit_test(a_changed_value_takes_the_place_of_the_one_read),
        cmocka_unit_test(a_sorted_batch_has_the_last_write_of_each_key),
        cmocka_unit_test(keys_of_any_length_are_sorted_by_their_bytes),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
