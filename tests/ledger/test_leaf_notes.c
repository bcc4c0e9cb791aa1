/* Notes on leaves: those of the blocks that became final, from the first moment on, through a
 * restart; none where the executor took none. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "chain_world.h"

#include "tl/leaf_reader.h"
#include "tl/notes.h"

#include <stdio.h>
#include <string.h>

#define BLOCKS  12u
#define WAITING 4u /* on their way to the disk */

/* The toy contract with a note on each leaf: its number, and of which run. */
struct noting {
    const struct tl_executor *inner;
    const struct tl_leaf_sink *sink;
    uint32_t runs;
    uint8_t bytes[2048 * TL_LEAF_NOTE_BYTES];
    size_t len;
};

static enum tl_status note_leaf(void *host, uint64_t index, struct tl_bytes leaf)
{
    struct noting *n = host;
    struct tl_leaf_note note = {(uint8_t)index, n->runs};

    assert_true(n->len < sizeof n->bytes);
    tl_note_write(n->bytes + n->len, &note);
    n->len += TL_LEAF_NOTE_BYTES;
    return n->sink->leaf(n->sink->host, index, leaf);
}

static enum tl_status run(void *host, const struct tl_exec_block *block, struct tl_overlay *state,
                          const struct tl_leaf_sink *sink)
{
    struct noting *n = host;
    struct tl_leaf_sink own = {.leaf = note_leaf, .host = n};

    n->sink = sink;
    n->len = 0;
    n->runs++;
    return n->inner->run(n->inner->host, block, state, &own);
}

static struct tl_bytes notes_of(void *host)
{
    const struct noting *n = host;

    return tl_bytes(n->bytes, n->len);
}

/* Of every length, and none on a block's second page. */
static struct tl_bytes stood_of(void *host, uint32_t nth)
{
    static const char text[] =
        "how the case stood at the end of the day, in as many bytes as it takes";

    (void)host;
    return tl_bytes(text + nth % 7u,
                    nth / TL_STOOD_LEAVES == 1 ? 0 : nth % (TL_STOOD_BYTES_MAX + 1u));
}

static struct world world;
static struct world noted;
static struct noting noting;

static int set_up(void **state)
{
    (void)state;
    world_init(&world);
    noted = world;
    noting = (struct noting){.inner = &world.executor};
    noted.executor.run = run;
    noted.executor.notes = notes_of;
    noted.executor.stood = stood_of;
    noted.executor.host = &noting;
    return 0;
}

static void grow(struct node *node, uint64_t from, uint64_t to, bool durable)
{
    for (uint64_t i = from; i <= to; i++) {
        struct tl_hash hash;

        (void)next_block(node, i, i % 3 == 0 ? "a" : "Big b", &hash);
        block_final(node, &hash);
        if (durable)
            tl_chain_durable(node->chain, i);
    }
}

/* Each leaf has the note of its own block, which says where it is. */
static void all_are_there(struct node *node)
{
    struct tl_notes notes = {0};
    uint64_t size = tl_chain_tip(node->chain)->log_size;

    for (uint64_t leaf = 0; leaf < size; leaf++) {
        uint64_t height;

        assert_int_equal(tl_chain_notes(node->chain, leaf, &notes), TL_OK);
        assert_true(notes.first <= leaf && leaf < notes.end);
        assert_int_equal(tl_note_at(&notes, leaf).author, leaf);
        assert_int_equal(tl_chain_height_of_leaf(node->chain, leaf, &height), TL_OK);
        assert_int_equal(notes.height, height);
        assert_true(notes.time_ms > noted.genesis.created_ms);
    }
    assert_int_equal(notes.end, size);
}

static void notes_are_there_at_once_and_after_a_restart(void **state)
{
    struct node node;

    (void)state;
    node_init(&node, &noted);
    grow(&node, 1, BLOCKS - WAITING, true);
    grow(&node, BLOCKS - WAITING + 1, BLOCKS, false);
    all_are_there(&node);
    node_restart(&node);
    all_are_there(&node);
    grow(&node, BLOCKS + 1, BLOCKS + 5, true);
    all_are_there(&node);
    node_fini(&node);
}

/* An older program ran some of the blocks; the place where notes go on is told. */
static void a_gap_is_told(void **state)
{
    struct tl_notes notes;
    struct node node;
    uint64_t before;
    uint64_t after;

    (void)state;
    node_init(&node, &noted);
    grow(&node, 1, 4, true);
    before = tl_chain_tip(node.chain)->log_size;
    node.world = &world;
    node_restart(&node);
    grow(&node, 5, 8, true);
    after = tl_chain_tip(node.chain)->log_size;
    assert_int_equal(tl_chain_notes(node.chain, before, &notes), TL_ERR_NOT_FOUND);
    assert_int_equal(notes.first, after);
    node.world = &noted;
    node_restart(&node);
    grow(&node, 9, 9, true);
    assert_int_equal(tl_chain_notes(node.chain, before - 1, &notes), TL_OK);
    assert_int_equal(tl_chain_notes(node.chain, before, &notes), TL_ERR_NOT_FOUND);
    assert_int_equal(notes.first, after);
    assert_int_equal(tl_chain_notes(node.chain, after - 1, &notes), TL_ERR_NOT_FOUND);
    assert_int_equal(tl_chain_notes(node.chain, after, &notes), TL_OK);
    node_fini(&node);
}

/* Every step-th leaf is the one stored, and has what was noted of its case. */
static void read_in_steps(struct node *node, uint64_t step)
{
    static struct tl_leaf_reader reader;
    static struct tl_stood_page page;
    uint64_t size = tl_chain_tip(node->chain)->log_size;

    for (uint64_t leaf = 0; leaf < size; leaf += step) {
        struct tl_notes notes;
        struct tl_bytes got;
        struct tl_bytes stored;

        assert_int_equal(tl_chain_notes(node->chain, leaf, &notes), TL_OK);
        assert_int_equal(tl_chain_stood(node->chain, &notes, leaf, &page, &got), TL_OK);
        assert_true(tl_bytes_eq(got, stood_of(NULL, (uint32_t)(leaf - notes.first))));
        assert_int_equal(
            tl_leaf_reader_get(&reader, node->chain, leaf, step == 3 ? leaf + 1 : size, &got),
            TL_OK);
        assert_int_equal(tl_chain_leaf(node->chain, leaf, &stored), TL_OK);
        assert_true(tl_bytes_eq(got, stored));
    }
}

static void long_blocks_are_read_by_the_page(void **state)
{
    char words[2 * 300];
    struct tl_hash hash;
    struct node node;

    (void)state;
    for (size_t i = 0; i < sizeof words; i++)
        words[i] = i % 2 == 0 ? 'B' : ' ';
    words[sizeof words - 1] = '\0';
    node_init(&node, &noted);
    for (uint64_t i = 1; i <= 3; i++) {
        (void)next_block(&node, i, words, &hash);
        block_final(&node, &hash);
    }
    tl_chain_durable(node.chain, 2);
    assert_true(tl_chain_tip(node.chain)->log_size / 3 / TL_STOOD_LEAVES >= 2);
    read_in_steps(&node, 1);
    read_in_steps(&node, 3);
    read_in_steps(&node, 257);
    node_fini(&node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(notes_are_there_at_once_and_after_a_restart),
        cmocka_unit_test(a_gap_is_told),
        cmocka_unit_test(long_blocks_are_read_by_the_page),
    };

    return cmocka_run_group_tests(tests, set_up, NULL);
}
