/* The table of buckets against a model, with so little memory that most of them are in files. */
#include "gen.h"
#include "scratch.h"
#include "store/store_buckets.h"
#include "turns.h"

#include "tl/statemap.h"

#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#define BUCKETS   1500u
#define RING      4096u
#define VALUE_MAX (80u * TL_STATE_PAIR_BYTES) /* more than the ring has */

/* A version gives a value; that of 0 is empty. */
struct model {
    struct gen gen;
    struct tl_buckets *table;
    uint32_t version[BUCKETS];
    uint32_t last;
    struct tl_why why;
};

static struct tl_bytes value_of(uint32_t version, uint8_t room[VALUE_MAX])
{
    const size_t pairs = version % 50u == 1 ? version % 81u : version % 9u;

    for (size_t at = 0; at < pairs * TL_STATE_PAIR_BYTES; at += 8u)
        tl_put_u64be(room + at, (uint64_t)version << 32 | at);
    return tl_bytes(room, pairs * TL_STATE_PAIR_BYTES);
}

static struct model model_in(const char *folder)
{
    return (struct model){.gen = gen_seed(1u + tl_turns(1u << 20).first),
                          .table = tl_buckets_new(BUCKETS, RING, folder)};
}

/* Half of the changes go to a few buckets, which are then still in the ring. */
static enum tl_status change(struct model *m, uint32_t times)
{
    uint8_t room[VALUE_MAX];
    enum tl_status status = TL_OK;

    for (; times > 0 && status == TL_OK; times--) {
        const uint32_t number = (uint32_t)gen_below(&m->gen, times % 2u == 0 ? BUCKETS : 4u);
        const uint32_t version = ++m->last;

        tl_buckets_expect(m->table, number);
        status =
            tl_buckets_set(m->table, number, value_of(version, room), version % 3u == 1, &m->why);
        if (status == TL_OK)
            m->version[number] = version;
    }
    return status;
}

/* Returns how many cannot be read, for the reason `excuse`. */
static uint32_t assert_newest(struct model *m, enum tl_status excuse)
{
    uint8_t room[VALUE_MAX];
    uint32_t lost = 0;

    for (uint32_t number = 0; number < BUCKETS; number++) {
        struct tl_bytes pairs;
        const enum tl_status status = tl_buckets_get(m->table, number, &pairs, &m->why);

        lost += status != TL_OK;
        assert_true(status == TL_OK || status == excuse);
        assert_true(tl_bytes_eq(pairs, value_of(status == TL_OK ? m->version[number] : 0, room)));
        assert_int_equal(tl_buckets_changed(m->table, number), m->version[number] % 3u == 1);
    }
    return lost;
}

static uint64_t live_bytes(const struct model *m)
{
    uint8_t room[VALUE_MAX];
    uint64_t bytes = 0;

    for (uint32_t number = 0; number < BUCKETS; number++)
        bytes += value_of(m->version[number], room).len;
    return bytes;
}

static uint64_t nameless_bytes(void)
{
    uint64_t bytes = 0;
    struct stat file;

    for (int fd = 3; fd < 64; fd++) {
        if (fstat(fd, &file) == 0 && S_ISREG(file.st_mode) && file.st_nlink == 0 &&
            (fcntl(fd, F_GETFD) & FD_CLOEXEC) != 0)
            bytes += (uint64_t)file.st_size;
    }
    return bytes;
}

static void a_bucket_is_its_newest_value_and_the_files_stay_small(void **state)
{
    for (uint32_t in_memory = 0; in_memory < 2; in_memory++) {
        struct model m = model_in(in_memory ? NULL : *state);

        for (uint32_t round = 0; round < 60; round++) {
            assert_int_equal(change(&m, 1000), TL_OK);
            (void)assert_newest(&m, TL_OK);
            assert_in_range(nameless_bytes(), round > 5, 5u * live_bytes(&m));
        }
        tl_buckets_free(m.table);
        assert_int_equal(nameless_bytes(), 0);
    }
}

static void a_copy_keeps_its_moment(void **state)
{
    struct model m = model_in(*state);
    struct model copy[12];

    for (uint32_t i = 0; i < 12; i++) {
        assert_int_equal(change(&m, 2u + 300u * i), TL_OK);
        copy[i] = m;
        copy[i].table = tl_buckets_copy(m.table);
    }
    tl_buckets_free(m.table);
    for (uint32_t i = 0; i < 12; i++) {
        (void)assert_newest(&copy[i], TL_OK);
        tl_buckets_free(copy[i].table);
    }
}

static void a_full_disk_fails_the_change_and_loses_nothing(void **state)
{
    struct model m = model_in(*state);
    struct rlimit before;
    enum tl_status status;

    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){300000, before.rlim_max}), 0);
    status = change(&m, 50000);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_int_equal(status, TL_ERR_IO);
    assert_non_null(strstr(m.why.text, "cannot write"));
    (void)assert_newest(&m, TL_OK);
    assert_int_equal(change(&m, 5000), TL_OK);
    (void)assert_newest(&m, TL_OK);
    tl_buckets_free(m.table);
}

static void a_damaged_file_gives_an_error_and_never_another_value(void **state)
{
    struct model m = model_in(*state);
    const int fd = open(*state, O_RDONLY | O_CLOEXEC); /* the number that the file will get */
    struct stat file;

    assert_int_equal(close(fd), 0);
    assert_int_equal(change(&m, 2000), TL_OK);
    assert_int_equal(fstat(fd, &file), 0);
    assert_true(S_ISREG(file.st_mode) && file.st_nlink == 0);
    for (off_t at = 0; at < file.st_size; at += 1001)
        assert_int_equal(pwrite(fd, "\xff", 1, at), 1);
    assert_true(assert_newest(&m, TL_ERR_CORRUPT) > 20);
    assert_int_equal(ftruncate(fd, 0), 0);
    assert_true(assert_newest(&m, TL_ERR_IO) > 100);
    tl_buckets_free(m.table);
}

#define IN_SCRATCH(test) cmocka_unit_test_setup_teardown(test, scratch_setup, scratch_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        IN_SCRATCH(a_bucket_is_its_newest_value_and_the_files_stay_small),
        IN_SCRATCH(a_copy_keeps_its_moment),
        IN_SCRATCH(a_full_disk_fails_the_change_and_loses_nothing),
        IN_SCRATCH(a_damaged_file_gives_an_error_and_never_another_value),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
