/* Records come back from memory and from the file, which shows nothing of them. */
#include "base/stash.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define RECORDS 1500u
#define SECRET  "Ann Able "

static struct tl_bytes record_of(size_t number)
{
    static char text[300000];
    const size_t len = number == RECORDS / 2u ? sizeof text : number * 7u % 1300u;

    for (size_t i = 0; i < len; i++)
        text[i] = SECRET[(i + number) % strlen(SECRET)];
    return tl_bytes(text, len);
}

static void fill_and_compare(struct tl_stash *stash, uint64_t place[RECORDS])
{
    for (size_t i = 0; i < RECORDS; i++) {
        place[i] = tl_stash_put(stash, record_of(i));
        assert_true(place[i] > (i > 0 ? place[i - 1u] : 0));
    }
    for (size_t i = RECORDS; i-- > 0;) {
        struct tl_bytes record;

        assert_true(tl_stash_get(stash, place[i], &record));
        assert_true(tl_bytes_eq(record, record_of(i)));
    }
}

/* The descriptor that the next file gets. */
static int next_fd(void)
{
    const int fd = dup(STDERR_FILENO);

    assert_int_equal(close(fd), 0);
    return fd;
}

static void the_file_is_encrypted_and_checked(void **state)
{
    static char file[2u << 20];
    struct tl_stash stash = {.memory_bytes = 300000};
    const int fd = next_fd();
    uint64_t place[RECORDS];
    struct tl_bytes record;
    ssize_t len;

    (void)state;
    fill_and_compare(&stash, place);
    assert_int_equal(tl_stash_status(&stash, NULL), TL_OK);
    len = pread(fd, file, sizeof file, 0);
    assert_true(len > 500000);
    for (ssize_t i = 0; i + 8 <= len; i++)
        assert_true(memcmp(file + i, SECRET, 8) != 0);
    for (ssize_t i = 0; i < len; i += 97)
        file[i] ^= 1;
    assert_int_equal(pwrite(fd, file, (size_t)len, 0), len);
    assert_false(tl_stash_get(&stash, place[RECORDS / 2u], &record));
    assert_int_equal(tl_stash_status(&stash, NULL), TL_ERR_IO);
    tl_stash_free(&stash);
    assert_int_equal(next_fd(), fd);
}

static void a_missing_folder_is_reported_and_loses_nothing(void **state)
{
    struct tl_stash stash = {.temp_dir = "/nonexistent", .memory_bytes = 1};
    struct tl_why why = {0};
    uint64_t place[RECORDS];

    (void)state;
    fill_and_compare(&stash, place);
    assert_int_equal(tl_stash_status(&stash, &why), TL_ERR_IO);
    assert_non_null(strstr(why.text, "/nonexistent"));
    tl_stash_free(&stash);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_file_is_encrypted_and_checked),
        cmocka_unit_test(a_missing_folder_is_reported_and_loses_nothing)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
