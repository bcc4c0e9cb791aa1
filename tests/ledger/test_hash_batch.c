/* A batch gives the hashes that hash.h gives one by one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "gen.h"
#include "tl/hash_batch.h"

#include <string.h>

#define JOBS_MAX  (3u * TL_HASH_BATCH)
#define BYTES_MAX 2048u

static uint8_t bytes[BYTES_MAX];
static struct tl_hash got[JOBS_MAX];
static struct tl_hash_job jobs[JOBS_MAX];

static void fill(struct gen *gen)
{
    for (size_t i = 0; i < sizeof bytes; i++)
        bytes[i] = (uint8_t)gen_below(gen, 256);
}

static void assert_jobs(size_t count)
{
    struct tl_hash_batch batch = {.count = 0};

    memset(got, 0, sizeof got);
    for (size_t i = 0; i < count; i++) {
        jobs[i].out = &got[i];
        tl_hash_batch_add(&batch, &jobs[i]);
    }
    tl_hash_batch_end(&batch);
    assert_int_equal(batch.count, 0);
    for (size_t i = 0; i < count; i++) {
        struct tl_hasher hasher;
        struct tl_hash wanted;

        tl_hasher_domain(&hasher, jobs[i].domain);
        tl_hasher_put(&hasher, jobs[i].first);
        tl_hasher_put(&hasher, jobs[i].second);
        tl_hasher_done(&hasher, &wanted);
        assert_memory_equal(got[i].b, wanted.b, sizeof wanted.b);
    }
}

/* The padding takes a block of its own from 56 bytes on, and a part may end anywhere in a block. */
static void test_every_length_and_cut_of_three_blocks(void **state)
{
    struct gen gen = gen_seed(1);

    (void)state;
    fill(&gen);
    for (size_t first = 0; first < JOBS_MAX; first++) {
        for (size_t second = 0; second < JOBS_MAX; second++)
            jobs[second] = (struct tl_hash_job){.domain = "",
                                                .first = tl_bytes(bytes, first),
                                                .second = tl_bytes(bytes + 1000, second)};
        assert_jobs(JOBS_MAX);
    }
}

static struct tl_bytes some_bytes(struct gen *gen)
{
    const size_t len = (size_t)gen_below(gen, gen_below(gen, 4) == 0 ? BYTES_MAX : 80);

    return len == 0 ? TL_BYTES_NONE : tl_bytes(bytes + gen_below(gen, BYTES_MAX - len), len);
}

static void test_any_number_of_mixed_jobs(void **state)
{
    static const char *const domains[] = {
        "a", "tallystick/snode/v1",
        "a domain that is longer than one block of SHA-256, which has sixty-four bytes"};
    struct gen gen = gen_seed(2);

    (void)state;
    for (size_t count = 0; count <= JOBS_MAX; count++) {
        fill(&gen);
        for (size_t i = 0; i < count; i++) {
            jobs[i].domain = domains[gen_below(&gen, 3)];
            jobs[i].first = some_bytes(&gen);
            jobs[i].second = some_bytes(&gen);
        }
        assert_jobs(count);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_every_length_and_cut_of_three_blocks),
        cmocka_unit_test(test_any_number_of_mixed_jobs),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
