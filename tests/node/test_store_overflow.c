/* The cache's files: a value comes back as it was put last, or not at all. */
#include "gen.h"
#include "scratch.h"
#include "store/store_overflow.h"
#include "turns.h"

#include "tl/keys.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#define VALUE_MAX 18000u
/* Twice what a file keeps in memory. */
#define FILE_BYTES ((size_t)512 << 10)
#define KEYS       8000u
#define LEN        250u

static struct tl_overflow *open_with(void **state, size_t keys, size_t file_bytes, uint64_t spare)
{
    const struct tl_overflow_limits limits = {keys, file_bytes, spare};
    struct tl_overflow *overflow = tl_overflow_new(scratch_path(state, "."), &limits);

    assert_non_null(overflow);
    return overflow;
}

static struct tl_bytes value_of(uint32_t version, size_t len, uint8_t out[VALUE_MAX])
{
    const size_t random_len = version % 3u == 0 ? len : len / 8u + 8u; /* the rest packs well */
    struct gen gen = gen_seed(1u + version);

    for (size_t i = 0; i < len; i++)
        out[i] = (uint8_t)(i < random_len ? gen_below(&gen, 256) : i / 7u);
    return tl_bytes(out, len);
}

/* Version 0 is absent. */
static void put(struct tl_overflow *overflow, uint32_t number, uint32_t version, size_t len)
{
    const struct tl_key key = tl_key_number('c', number);
    uint8_t value[VALUE_MAX];

    tl_overflow_put(overflow, &(struct tl_cached){tl_key_bytes(&key), value_of(version, len, value),
                                                  version == 0});
}

/* Whether the key is there.  It must then have this value. */
static bool has(struct tl_overflow *overflow, uint32_t number, uint32_t version, size_t len)
{
    const struct tl_key key = tl_key_number('c', number);
    struct tl_cached found = {.key = tl_key_bytes(&key), .absent = true};
    uint8_t value[VALUE_MAX];

    if (!tl_overflow_get(overflow, &found))
        return false;
    assert_true(version != 0 && !found.absent && tl_overflow_knows(overflow, found.key));
    assert_true(tl_bytes_eq(found.value, value_of(version, len, value)));
    return true;
}

static void put_all(struct tl_overflow *overflow, uint32_t round)
{
    for (uint32_t i = 0; i < KEYS; i++)
        put(overflow, i, round * KEYS + i, LEN);
}

static uint32_t count_all(struct tl_overflow *overflow, uint32_t round)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < KEYS; i++)
        count += has(overflow, i, round * KEYS + i, LEN);
    return count;
}

/* The files that have no name, after `each` has had them. */
static uint32_t nameless_files(void (*each)(int fd, off_t size))
{
    uint32_t count = 0;

    for (int fd = 3; fd < 256; fd++) {
        struct stat about;

        if (fstat(fd, &about) != 0 || !S_ISREG(about.st_mode) || about.st_nlink != 0)
            continue;
        if (each != NULL)
            each(fd, about.st_size);
        count++;
    }
    return count;
}

/* Too few slots, files that come around, and values that are absent, empty or too large. */
static void no_value_is_ever_outdated(void **state)
{
    struct tl_overflow *overflow = open_with(state, 64, 8192, 0);
    struct gen gen = gen_seed(1u + tl_turns(1u << 20).first);
    uint32_t version[100] = {0};
    size_t len[100] = {0};
    uint32_t found = 0;

    for (uint32_t step = 1; step <= 20000; step++) {
        const uint32_t number = (uint32_t)gen_below(&gen, 100);
        const uint64_t what = gen_below(&gen, 1000);

        if (what == 0) {
            tl_overflow_clear(overflow);
            memset(version, 0, sizeof version);
        } else if (what < 500) {
            version[number] = what < 50 ? 0 : step;
            len[number] = gen_below(&gen, what % 2u == 0 ? VALUE_MAX : 20u);
            put(overflow, number, version[number], len[number]);
        } else {
            found += has(overflow, number, version[number], len[number]);
        }
    }
    assert_in_range(found, 2500, 7500);
    tl_overflow_free(overflow);
}

static void the_newest_file_replaces_the_oldest(void **state)
{
    struct tl_overflow *overflow = open_with(state, 1u << 20, FILE_BYTES, 0);

    assert_int_equal(count_all(overflow, 1), 0);
    put_all(overflow, 1);
    assert_int_equal(count_all(overflow, 1), KEYS);
    for (uint32_t i = 0; i < TL_OVERFLOW_FILES * FILE_BYTES / LEN; i++)
        put(overflow, KEYS, 1u + i, LEN);
    assert_int_equal(count_all(overflow, 1), 0);
    assert_in_range(nameless_files(NULL), TL_OVERFLOW_FILES - 1u, TL_OVERFLOW_FILES);
    put_all(overflow, 2);
    assert_int_equal(count_all(overflow, 2), KEYS);
    tl_overflow_free(overflow);
    assert_int_equal(nameless_files(NULL), 0);
}

static void damage(int fd, off_t size)
{
    for (off_t at = 0; at < size; at += 1031)
        assert_int_equal(pwrite(fd, "\xa5\x5a\xa5", 3, at), 3);
}

static void cut_off(int fd, off_t size)
{
    assert_int_equal(ftruncate(fd, size / 2), 0);
}

static void a_damaged_value_is_not_given(void **state)
{
    struct tl_overflow *overflow = open_with(state, 1u << 20, FILE_BYTES, 0);
    uint32_t whole;

    put_all(overflow, 1);
    assert_true(nameless_files(damage) > 0);
    whole = count_all(overflow, 1);
    assert_in_range(whole, KEYS / 2u, KEYS * 9u / 10u);
    assert_true(nameless_files(cut_off) > 0);
    assert_in_range(count_all(overflow, 1), 1, whole - 1u);
    tl_overflow_free(overflow);
}

static void a_failed_write_frees_the_disk_and_leaves_no_old_value(void **state)
{
    struct tl_overflow *overflow = open_with(state, 1u << 20, FILE_BYTES, 0);
    struct rlimit before;

    put_all(overflow, 1);
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){1000, before.rlim_max}), 0);
    put_all(overflow, 2);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_in_range(count_all(overflow, 2), 0, KEYS / 4u);
    assert_int_equal(nameless_files(NULL), 0);
    put_all(overflow, 3);
    assert_in_range(count_all(overflow, 3), KEYS / 2u, KEYS);
    tl_overflow_free(overflow);
}

static void a_disk_with_little_room_gets_no_file(void **state)
{
    struct tl_overflow *overflow = open_with(state, 1u << 20, FILE_BYTES, UINT64_MAX);

    put_all(overflow, 1);
    assert_int_equal(count_all(overflow, 1), 0);
    assert_int_equal(nameless_files(NULL), 0);
    tl_overflow_free(overflow);
}

#define IN_SCRATCH(test) cmocka_unit_test_setup_teardown(test, scratch_setup, scratch_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        IN_SCRATCH(no_value_is_ever_outdated),
        IN_SCRATCH(the_newest_file_replaces_the_oldest),
        IN_SCRATCH(a_damaged_value_is_not_given),
        IN_SCRATCH(a_failed_write_frees_the_disk_and_leaves_no_old_value),
        IN_SCRATCH(a_disk_with_little_room_gets_no_file),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
