/* The mempool: order per author, fairness between members, bounds, each envelope
 * once. */
#include "tl/mempool.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static const uint8_t hundred[100];

static struct tl_mempool *pool_of(size_t bytes, uint32_t envelopes)
{
    struct tl_mempool_limits limits = {bytes, envelopes, 2, 8, 0};

    return tl_mempool_new(&limits);
}

static struct tl_pending envelope(uint8_t author, uint64_t sequence)
{
    struct tl_pending w = {.member = author % 2u,
                           .sequence = sequence,
                           .entries = 1,
                           .bytes = tl_bytes(hundred, sizeof hundred)};

    w.author.b[0] = author;
    w.id.b[0] = author;
    tl_put_u64be(w.id.b + 8, sequence);
    return w;
}

static const struct tl_pubkey *author_of(uint8_t author)
{
    static struct tl_pending w;

    w = envelope(author, 1);
    return &w.author;
}

static const struct tl_hash *id_of(uint8_t author, uint64_t sequence)
{
    static struct tl_pending w;

    w = envelope(author, sequence);
    return &w.id;
}

static enum tl_status put(struct tl_mempool *pool, uint8_t author, uint64_t sequence,
                          uint64_t recorded)
{
    struct tl_pending w = envelope(author, sequence);

    return tl_mempool_put(pool, &w, recorded);
}

struct seen {
    size_t count;
    size_t limit;
    uint64_t next;
    uint8_t author[64];
    uint64_t sequence[64];
};

static uint64_t next_of(void *host, const struct tl_pubkey *author)
{
    const struct seen *seen = host;

    (void)author;
    return seen->next;
}

static bool take(void *host, const struct tl_pending *w)
{
    struct seen *seen = host;

    if (seen->count == seen->limit)
        return false;
    seen->author[seen->count] = w->author.b[0];
    seen->sequence[seen->count++] = w->sequence;
    return true;
}

static struct seen choose(struct tl_mempool *pool, uint64_t next, size_t limit)
{
    struct seen seen = {.next = next, .limit = limit};
    struct tl_mempool_choice choice = {next_of, take, &seen};

    tl_mempool_select(pool, &choice);
    return seen;
}

static void test_takes_an_author_in_order_and_stops_at_a_gap(void **state)
{
    struct tl_mempool *pool = pool_of(100000, 100);
    struct seen seen;

    (void)state;
    assert_int_equal(put(pool, 1, 3, 0), TL_OK);
    assert_int_equal(put(pool, 1, 1, 0), TL_OK);
    assert_int_equal(put(pool, 1, 2, 0), TL_OK);
    assert_int_equal(put(pool, 1, 5, 0), TL_OK);
    seen = choose(pool, 1, 64);
    assert_int_equal(seen.count, 3);
    for (uint64_t i = 0; i < 3; i++)
        assert_int_equal(seen.sequence[i], i + 1);
    assert_int_equal(tl_mempool_pending(pool, author_of(1), 0), 3);
    /* On a parent that has the first already. */
    assert_int_equal(choose(pool, 2, 64).count, 2);
    assert_int_equal(choose(pool, 4, 64).count, 0);
    tl_mempool_free(pool);
}

static void test_members_take_turns(void **state)
{
    struct tl_mempool *pool = pool_of(100000, 100);
    struct seen seen;

    (void)state;
    for (uint64_t s = 1; s <= 6; s++)
        assert_int_equal(put(pool, 1, s, 0), TL_OK);
    for (uint64_t s = 1; s <= 3; s++)
        assert_int_equal(put(pool, 2, s, 0), TL_OK);
    seen = choose(pool, 1, 6);
    assert_int_equal(seen.count, 6);
    for (size_t i = 1; i < 6; i++)
        assert_int_not_equal(seen.author[i], seen.author[i - 1]);
    tl_mempool_free(pool);
}

/* An import's key and a clerk's, whichever was heard of first. */
static void test_keys_of_a_member_take_turns(void **state)
{
    (void)state;
    for (uint8_t clerk = 1; clerk <= 5; clerk += 4) {
        struct tl_mempool *pool = pool_of(100000, 100);
        struct seen seen;

        assert_int_equal(put(pool, clerk, 1, 0), TL_OK);
        for (uint64_t s = 1; s <= 6; s++)
            assert_int_equal(put(pool, 3, s, 0), TL_OK);
        seen = choose(pool, 1, 2);
        assert_int_equal(seen.count, 2);
        assert_true(seen.author[0] == clerk || seen.author[1] == clerk);
        tl_mempool_free(pool);
    }
}

/* ---- several nodes, each with a pool, lead in turn; all know of every envelope ---- */

#define NODES   4u
#define AUTHORS 6u /* three keys of each of two members */

struct chain {
    struct tl_mempool *pool[NODES];
    uint64_t random;
    uint32_t writers; /* bitmap of authors */
    uint64_t sent[AUTHORS + 1];
    uint64_t recorded[AUTHORS + 1]; /* in the newest block */
    uint64_t final[AUTHORS + 1];    /* in the one before */
    uint32_t waits[AUTHORS + 1];    /* blocks that its next envelope has seen go by */
    uint64_t left;                  /* room of the block at hand, in envelopes */
    uint64_t taken[AUTHORS + 1];
};

static uint64_t draw(struct chain *chain, uint64_t below)
{
    uint64_t z = (chain->random += UINT64_C(0x9e3779b97f4a7c15));

    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    return (z ^ (z >> 31)) % below;
}

static uint64_t next_in_chain(void *host, const struct tl_pubkey *author)
{
    const struct chain *chain = host;

    return chain->recorded[author->b[0]] + 1;
}

static bool take_into_block(void *host, const struct tl_pending *w)
{
    struct chain *chain = host;

    if (chain->left == 0)
        return false;
    chain->left--;
    chain->taken[w->author.b[0]]++;
    return true;
}

static bool writes(const struct chain *chain, uint8_t author)
{
    return (chain->writers >> author & 1u) != 0;
}

/* One key of each member imports without a pause, the rest write now and then. */
static void write_some(struct chain *chain)
{
    for (uint8_t a = 1; a <= AUTHORS; a++) {
        bool imports = a == 3 || a == 4;
        uint64_t ahead = !writes(chain, a) ? 0 : imports ? 5 : draw(chain, 4) == 0;

        for (; chain->sent[a] < chain->recorded[a] + ahead; chain->sent[a]++) {
            for (uint32_t n = 0; n < NODES; n++)
                assert_int_equal(put(chain->pool[n], a, chain->sent[a] + 1, chain->final[a]),
                                 TL_OK);
        }
    }
}

/* Some proposals are lost: their view is nullified. */
static void lead(struct chain *chain, uint32_t leader)
{
    struct tl_mempool_choice choice = {next_in_chain, take_into_block, chain};

    chain->left = 1 + draw(chain, 3) / 2;
    memset(chain->taken, 0, sizeof chain->taken);
    tl_mempool_select(chain->pool[leader], &choice);
    if (draw(chain, 4) == 0)
        return;
    for (uint8_t a = 1; a <= AUTHORS; a++) {
        chain->waits[a] =
            chain->taken[a] > 0 || chain->sent[a] == chain->recorded[a] ? 0 : chain->waits[a] + 1;
        chain->final[a] = chain->recorded[a];
        for (uint32_t n = 0; n < NODES; n++)
            tl_mempool_final(chain->pool[n], author_of(a), chain->final[a]);
        chain->recorded[a] += chain->taken[a];
    }
}

/* At worst each other key of its member goes first once, and before each turn of its member all
 * other members have theirs. */
static uint32_t longest_wait(const struct chain *chain, uint8_t author)
{
    uint32_t keys[2] = {0, 0};

    for (uint8_t a = 1; a <= AUTHORS; a++)
        keys[a % 2u] += writes(chain, a);
    return keys[author % 2u] * (keys[0] > 0 && keys[1] > 0 ? 2 : 1) - 1;
}

static void live(uint64_t seed, uint32_t writers)
{
    struct chain chain = {.random = seed, .writers = writers};

    for (uint32_t n = 0; n < NODES; n++)
        chain.pool[n] = pool_of(100000, 100);
    for (uint32_t view = 0; view < 200; view++) {
        write_some(&chain);
        lead(&chain, (uint32_t)(seed % 2 == 0 ? view % NODES : draw(&chain, NODES)));
        for (uint8_t a = 1; a <= AUTHORS; a++)
            if (writes(&chain, a))
                assert_in_range(chain.waits[a], 0, longest_wait(&chain, a));
    }
    for (uint32_t n = 0; n < NODES; n++)
        tl_mempool_free(chain.pool[n]);
}

static void test_no_key_waits_longer_than_for_each_other_once(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        live(seed, 1u << 1 | 1u << 3); /* a clerk waits for one block of an import */
        live(seed, 1u << 1 | 1u << 3 | 1u << 4);
        live(seed, 0x7e);
    }
}

static void test_one_key_does_not_fill_its_members_share(void **state)
{
    struct tl_mempool *pool = pool_of(3000, 100); /* fifteen of a hundred bytes a member */
    uint64_t taken = 0;

    (void)state;
    for (uint64_t s = 1; put(pool, 1, s, s - 1) == TL_OK; s++)
        taken++;
    assert_in_range(taken, 12, 14);
    assert_int_equal(put(pool, 1, taken + 1, taken), TL_ERR_FULL);
    assert_int_equal(put(pool, 3, 1, 0), TL_OK);
    tl_mempool_free(pool);
}

/* Ten thousand bytes a day; a program's key adds them all, and a clerk goes on. */
static void test_a_member_has_so_much_a_day(void **state)
{
    struct tl_mempool_limits limits = {100000, 1000, 2, 8, 10000};
    struct tl_mempool *pool = tl_mempool_new(&limits);

    (void)state;
    tl_mempool_day(pool, 20000);
    for (uint64_t s = 1; s <= 100; s++) {
        assert_int_equal(put(pool, 1, s, s - 1), TL_OK);
        tl_mempool_final(pool, author_of(1), s);
    }
    assert_int_equal(put(pool, 1, 101, 100), TL_ERR_LIMIT);
    assert_int_equal(put(pool, 3, 1, 0), TL_OK); /* a hundred of its 156 */
    assert_int_equal(put(pool, 3, 2, 0), TL_ERR_LIMIT);
    assert_int_equal(put(pool, 2, 1, 0), TL_OK); /* another member's */
    tl_mempool_day(pool, 20000);
    assert_int_equal(put(pool, 1, 101, 100), TL_ERR_LIMIT);
    tl_mempool_day(pool, 20001);
    assert_int_equal(put(pool, 1, 101, 100), TL_OK);
    assert_int_equal(put(pool, 3, 2, 0), TL_OK);
    tl_mempool_free(pool);
}

static void test_knows_each_envelope_once(void **state)
{
    struct tl_mempool *pool = pool_of(100000, 100);
    struct tl_pending other = envelope(1, 1);

    (void)state;
    assert_int_equal(put(pool, 1, 1, 0), TL_OK);
    assert_int_equal(put(pool, 1, 1, 0), TL_ERR_DUPLICATE);
    other.id.b[31] = 9;
    assert_int_equal(tl_mempool_put(pool, &other, 0), TL_ERR_CONFLICT);
    assert_int_equal(put(pool, 3, 4, 4), TL_ERR_SEQUENCE);
    assert_int_equal(put(pool, 3, 13, 4), TL_ERR_SEQUENCE);
    assert_int_equal(put(pool, 3, 12, 4), TL_OK);
    tl_mempool_free(pool);
}

static void test_a_full_member_does_not_fill_the_other(void **state)
{
    struct tl_mempool *pool = pool_of(800, 100);

    (void)state;
    for (uint64_t s = 1; s <= 4; s++)
        assert_int_equal(put(pool, 1, s, 0), TL_OK);
    assert_int_equal(put(pool, 1, 5, 0), TL_ERR_FULL);
    assert_int_equal(put(pool, 2, 1, 0), TL_OK);
    tl_mempool_final(pool, author_of(1), 2);
    assert_int_equal(put(pool, 1, 5, 2), TL_OK);
    tl_mempool_free(pool);
}

static void test_final_and_dropped_envelopes_are_gone(void **state)
{
    struct tl_mempool *pool = pool_of(100000, 100);

    (void)state;
    for (uint64_t s = 1; s <= 5; s++)
        assert_int_equal(put(pool, 1, s, 0), TL_OK);
    tl_mempool_final(pool, author_of(1), 2);
    assert_int_equal(tl_mempool_count(pool), 3);
    tl_mempool_drop(pool, id_of(1, 2));
    assert_int_equal(tl_mempool_count(pool), 3);
    tl_mempool_drop(pool, id_of(1, 4));
    assert_int_equal(tl_mempool_count(pool), 1);
    assert_int_equal(tl_mempool_bytes(pool), 100);
    tl_mempool_final(pool, author_of(1), 3);
    assert_int_equal(tl_mempool_bytes(pool), 0);
    tl_mempool_free(pool);
}

static void test_what_waits_for_another_is_no_work_yet(void **state)
{
    struct tl_mempool *pool = pool_of(100000, 100);

    (void)state;
    assert_false(tl_mempool_ready(pool));
    assert_int_equal(put(pool, 1, 9, 7), TL_OK);
    assert_false(tl_mempool_ready(pool));
    assert_int_equal(put(pool, 1, 8, 7), TL_OK);
    assert_true(tl_mempool_ready(pool));
    assert_int_equal(put(pool, 1, 11, 7), TL_OK);
    tl_mempool_final(pool, author_of(1), 8);
    assert_true(tl_mempool_ready(pool));
    tl_mempool_final(pool, author_of(1), 9);
    assert_false(tl_mempool_ready(pool));
    /* 10 was in another member's block and never here. */
    tl_mempool_final(pool, author_of(1), 10);
    assert_true(tl_mempool_ready(pool));
    tl_mempool_free(pool);
}

static void test_does_not_wait_for_ever_for_what_is_missing(void **state)
{
    const uint64_t start = 1000;
    const uint64_t later = start + TL_MEMPOOL_GAP_MS;
    struct tl_mempool *pool = pool_of(100000, 100);

    (void)state;
    assert_int_equal(put(pool, 1, 2, 0), TL_OK);
    assert_int_equal(put(pool, 1, 3, 0), TL_OK);
    assert_int_equal(put(pool, 2, 1, 0), TL_OK);
    assert_int_equal(put(pool, 2, 3, 0), TL_OK);
    assert_int_equal(tl_mempool_expire(pool, start), 0);
    assert_int_equal(tl_mempool_expire(pool, later - 1), 0);
    assert_int_equal(tl_mempool_expire(pool, later), 2);
    assert_int_equal(tl_mempool_bytes(pool), 200);
    /* The other's gap begins when nothing before it waits any more. */
    tl_mempool_final(pool, author_of(2), 1);
    assert_int_equal(tl_mempool_expire(pool, later), 0);
    assert_int_equal(tl_mempool_expire(pool, later + TL_MEMPOOL_GAP_MS), 1);
    assert_int_equal(tl_mempool_count(pool), 0);
    assert_int_equal(put(pool, 1, 2, 0), TL_OK);
    tl_mempool_free(pool);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_takes_an_author_in_order_and_stops_at_a_gap),
        cmocka_unit_test(test_members_take_turns),
        cmocka_unit_test(test_keys_of_a_member_take_turns),
        cmocka_unit_test(test_no_key_waits_longer_than_for_each_other_once),
        cmocka_unit_test(test_one_key_does_not_fill_its_members_share),
        cmocka_unit_test(test_a_member_has_so_much_a_day),
        cmocka_unit_test(test_knows_each_envelope_once),
        cmocka_unit_test(test_a_full_member_does_not_fill_the_other),
        cmocka_unit_test(test_final_and_dropped_envelopes_are_gone),
        cmocka_unit_test(test_what_waits_for_another_is_no_work_yet),
        cmocka_unit_test(test_does_not_wait_for_ever_for_what_is_missing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
