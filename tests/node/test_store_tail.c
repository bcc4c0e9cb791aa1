/* A power cut leaves zeros at the end of the store's log: the store opens with all before
 * them.  Damage anywhere else is refused. */
#include "scratch.h"

#include "tl/file.h"
#include "tl/store_rocksdb.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#define KEYS      24u
#define VALUE_MAX 40000u /* longer than a block of the log */
#define LOG_MAX   ((size_t)4 << 20)

static void name_of(char key[8], uint32_t i)
{
    (void)snprintf(key, 8, "k%02u", i);
}

/* Dies with everything synced and nothing closed, so that all is in the log ahead. */
static void fill(void **state)
{
    pid_t child = fork();

    if (child == 0) {
        static uint8_t value[VALUE_MAX];
        struct tl_store *store;
        bool good = tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_CREATE,
                                          NULL) == TL_OK;

        for (uint32_t i = 0; i < KEYS && good; i++) {
            char key[8];
            size_t len = i % 8 == 7 ? VALUE_MAX : 10u + i * 37u;

            name_of(key, i);
            memset(value, (int)i + 1, len);
            good = tl_store_put(store, tl_bytes_str(key), tl_bytes(value, len)) == TL_OK &&
                   tl_store_commit(store, true) == TL_OK;
        }
        _exit(good ? 0 : 1);
    } else {
        int status = 1;

        assert_int_equal(waitpid(child, &status, 0), child);
        assert_int_equal(status, 0);
    }
}

/* A fresh copy of the store; `log` gets the name of its log there. */
static void copy(void **state, char log[TL_PATH_MAX])
{
    char from[TL_PATH_MAX];
    char to[TL_PATH_MAX];
    struct dirent *entry;
    DIR *dir;

    (void)snprintf(from, sizeof from, "%s", scratch_path(state, "db"));
    (void)snprintf(to, sizeof to, "%s", scratch_path(state, "copy"));
    assert_int_equal(tl_dir_make(to, TL_FILE_SECRET, NULL), TL_OK);
    dir = opendir(to);
    assert_non_null(dir);
    while ((entry = readdir(dir)) != NULL) {
        char path[TL_PATH_MAX];

        if (entry->d_name[0] != '.' && tl_path_join(path, sizeof path, to, entry->d_name))
            (void)unlink(path);
    }
    (void)closedir(dir);
    dir = opendir(from);
    assert_non_null(dir);
    while ((entry = readdir(dir)) != NULL) {
        char a[TL_PATH_MAX];
        char b[TL_PATH_MAX];
        struct tl_file_bytes bytes;

        if (entry->d_name[0] == '.' || strcmp(entry->d_name, "LOCK") == 0)
            continue;
        assert_true(tl_path_join(a, sizeof a, from, entry->d_name));
        assert_true(tl_path_join(b, sizeof b, to, entry->d_name));
        assert_int_equal(tl_file_read(a, LOG_MAX, &bytes, NULL), TL_OK);
        assert_int_equal(tl_file_write(b, tl_bytes(bytes.text, bytes.len), TL_FILE_SECRET, NULL),
                         TL_OK);
        tl_file_bytes_free(&bytes);
        if (strstr(entry->d_name, ".log") != NULL)
            (void)snprintf(log, TL_PATH_MAX, "%s", b);
    }
    (void)closedir(dir);
}

/* How many keys are there; they are the first ones, each whole. */
static uint32_t keys_in(struct tl_store *store)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < KEYS; i++) {
        struct tl_bytes value;
        char key[8];

        name_of(key, i);
        if (tl_store_get(store, tl_bytes_str(key), &value) != TL_OK)
            continue;
        assert_int_equal(count, i); /* none is missing before it */
        assert_int_equal(value.ptr[0], i + 1);
        assert_int_equal(value.ptr[value.len - 1], i + 1);
        count++;
    }
    return count;
}

/* Zeros from `zeros` on, one bit changed at `flip`; SIZE_MAX: not.  Gives what opening says. */
static enum tl_status open_spoilt(void **state, size_t zeros, size_t flip, uint32_t *keys)
{
    char log[TL_PATH_MAX] = "";
    struct tl_file_bytes bytes;
    struct tl_store *store;
    enum tl_status status;

    copy(state, log);
    assert_int_equal(tl_file_read(log, LOG_MAX, &bytes, NULL), TL_OK);
    if (zeros < bytes.len)
        memset(bytes.text + zeros, 0, bytes.len - zeros);
    if (flip < bytes.len)
        bytes.text[flip] ^= 1;
    assert_int_equal(tl_file_write(log, tl_bytes(bytes.text, bytes.len), TL_FILE_SECRET, NULL),
                     TL_OK);
    tl_file_bytes_free(&bytes);
    status = tl_store_rocksdb_open(&store, scratch_path(state, "copy"), TL_STORE_OPEN, NULL);
    if (status != TL_OK)
        return status;
    *keys = keys_in(store);
    tl_store_rocksdb_close(store);
    return TL_OK;
}

static void zeros_at_the_end_are_cut_off(void **state)
{
    char log[TL_PATH_MAX] = "";
    struct tl_file_bytes bytes;
    uint32_t last = 0;
    uint32_t keys = 0;
    size_t size;

    fill(state);
    copy(state, log);
    assert_int_equal(tl_file_read(log, LOG_MAX, &bytes, NULL), TL_OK);
    size = bytes.len;
    tl_file_bytes_free(&bytes);
    assert_true(size > 3u * VALUE_MAX);
    for (size_t zeros = 100; zeros < size; zeros += size / 37) {
        if (open_spoilt(state, zeros, SIZE_MAX, &keys) != TL_OK)
            fail_msg("zeros from %zu of %zu are taken for damage", zeros, size);
        assert_true(keys >= last);
        last = keys;
    }
    assert_true(last > KEYS / 2);
    assert_int_equal(open_spoilt(state, size - 1, SIZE_MAX, &keys), TL_OK);
    assert_int_equal(keys, KEYS - 1);
    assert_int_equal(open_spoilt(state, SIZE_MAX, SIZE_MAX, &keys), TL_OK);
    assert_int_equal(keys, KEYS);
    /* what is no end stays what it was: damage */
    assert_int_equal(open_spoilt(state, SIZE_MAX, size / 2, &keys), TL_ERR_CORRUPT);
    assert_int_equal(open_spoilt(state, size - 600, size / 2, &keys), TL_ERR_CORRUPT);
}

/* The power failed while RocksDB noted a new file: a record of 90 bytes, of which 3 are there. */
static void zeros_at_the_end_of_the_manifest_too(void **state)
{
    static const uint8_t record[7 + 90] = {0x12, 0x34, 0x56, 0x78, 90, 0, 1, 2, 9, 3};
    char path[TL_PATH_MAX];
    struct tl_file_bytes current;
    uint32_t keys = 0;
    FILE *manifest;

    fill(state);
    assert_int_equal(tl_file_read(scratch_path(state, "db/CURRENT"), 64, &current, NULL), TL_OK);
    (void)snprintf(path, sizeof path, "db/%.*s", (int)current.len - 1, current.text);
    tl_file_bytes_free(&current);
    manifest = fopen(scratch_path(state, path), "ab");
    assert_non_null(manifest);
    assert_int_equal(fwrite(record, sizeof record, 1, manifest), 1);
    assert_int_equal(fclose(manifest), 0);
    assert_int_equal(open_spoilt(state, SIZE_MAX, SIZE_MAX, &keys), TL_OK);
    assert_int_equal(keys, KEYS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(zeros_at_the_end_are_cut_off, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(zeros_at_the_end_of_the_manifest_too, scratch_setup,
                                        scratch_teardown),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
