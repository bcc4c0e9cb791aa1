#define _GNU_SOURCE /* memmem */
/* A backup gives back what was put in, or says why not. */
#include "scratch.h"

#include "tl/backup_file.h"
#include "tl/backup_stage.h"
#include "tl/hash.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cmocka.h>

#define PIECE 65536u

/* Around the borders of pieces; entry n is called "e-n" and full of n + 1. */
static const size_t sizes[] = {0, 1, PIECE - 40, PIECE - 1, PIECE, PIECE + 1, 3 * PIECE, 7};
#define ENTRIES (sizeof sizes / sizeof sizes[0])

static struct tl_keyfile key;
static struct tl_keyfile other;
static const struct tl_backup_label label = {{{1, 2}}, {{3, 4}}, UINT64_C(0x0102030405060708)};

static struct tl_bytes content(uint8_t *room, size_t n)
{
    memset(room, (int)n + 1, sizes[n]);
    return tl_bytes(room, sizes[n]);
}

static void write_good(const char *path)
{
    uint8_t *room = malloc(4 * PIECE);
    struct tl_backup_writer *writer;
    char name[16];
    uint64_t bytes;

    assert_non_null(room);
    assert_int_equal(tl_backup_create(&writer, path, &key.pub, &label, NULL), TL_OK);
    for (size_t n = 0; n < ENTRIES; n++) {
        (void)snprintf(name, sizeof name, "e-%zu", n);
        assert_int_equal(tl_backup_put(writer, name, content(room, n), NULL), TL_OK);
    }
    assert_int_equal(tl_backup_finish(writer, &bytes, NULL), TL_OK);
    free(room);
}

/* Reads every second entry and goes over the others. */
static enum tl_status read_all(const char *path, const struct tl_keyfile *with)
{
    uint8_t *room = malloc(4 * PIECE);
    struct tl_backup_reader *reader;
    char name[TL_BACKUP_NAME_MAX + 1];
    enum tl_status status = tl_backup_open(&reader, path, with, NULL);
    uint64_t len;

    assert_non_null(room);
    for (size_t n = 0; status == TL_OK; n++) {
        struct tl_file_bytes file;

        status = tl_backup_next(reader, name, &len, NULL);
        if (status == TL_ERR_NOT_FOUND)
            assert_int_equal(n, ENTRIES);
        if (status != TL_OK)
            break;
        assert_true(n < ENTRIES && len == sizes[n] && (size_t)(name[2] - '0') == n);
        if (n % 2 == 0)
            continue;
        status = tl_backup_read(reader, 4 * PIECE, &file, NULL);
        if (status == TL_OK)
            assert_true(tl_bytes_eq(tl_bytes(file.text, file.len), content(room, n)));
        tl_file_bytes_free(&file);
    }
    tl_backup_close(reader);
    free(room);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static struct tl_file_bytes load(const char *path)
{
    struct tl_file_bytes file;

    assert_int_equal(tl_file_read(path, (size_t)1 << 24, &file, NULL), TL_OK);
    return file;
}

static void save(const char *path, const char *bytes, size_t len)
{
    assert_int_equal(tl_file_write(path, tl_bytes(bytes, len), TL_FILE_SECRET, NULL), TL_OK);
}

static void what_goes_in_comes_out(void **state)
{
    const char *path = scratch_path(state, "whole");
    struct tl_pubkey to;

    write_good(path);
    assert_int_equal(tl_backup_check(path, &to, NULL), TL_OK);
    assert_memory_equal(to.b, key.pub.b, sizeof to.b);
    assert_int_equal(read_all(path, &key), TL_OK);
    assert_int_equal(read_all(path, &other), TL_ERR_DENIED);
}

static void a_cut_one_is_told(void **state)
{
    const char *path = scratch_path(state, "good");
    const char *cut = scratch_path(state, "cut");
    struct tl_pubkey to;
    struct tl_file_bytes file;

    write_good(path);
    file = load(path);
    for (size_t len = 0; len < file.len; len += len < 300 ? 1 : 17777) {
        save(cut, file.text, len);
        assert_int_equal(tl_backup_check(cut, &to, NULL), TL_ERR_ENCODING);
        assert_int_equal(read_all(cut, &key), TL_ERR_ENCODING);
    }
    tl_file_bytes_free(&file);
}

/* Whoever changes a byte can make the sum fit, and still not the pieces. */
static void a_changed_one_is_told(void **state)
{
    const char *path = scratch_path(state, "right");
    const char *wrong = scratch_path(state, "wrong");
    struct tl_pubkey to;
    struct tl_file_bytes file;

    write_good(path);
    file = load(path);
    for (size_t at = 32; at < file.len - 40; at += at < 300 ? 1 : 9973) {
        const size_t body = file.len - TL_HASH_BYTES;
        struct tl_hasher hasher;
        struct tl_hash sum;

        file.text[at] ^= 0x20;
        save(wrong, file.text, file.len);
        assert_int_equal(tl_backup_check(wrong, &to, NULL), TL_ERR_PROOF);
        tl_hasher_init(&hasher);
        tl_hasher_put(&hasher, tl_bytes(file.text, body));
        tl_hasher_done(&hasher, &sum);
        memcpy(file.text + body, sum.b, sizeof sum.b);
        save(wrong, file.text, file.len);
        assert_int_equal(tl_backup_check(wrong, &to, NULL), TL_OK);
        assert_int_equal(read_all(wrong, &key), at < 64 ? TL_ERR_DENIED : TL_ERR_SIGNATURE);
        file.text[at] ^= 0x20;
    }
    tl_file_bytes_free(&file);
}

static void a_good_one_stays_until_the_next_is_whole(void **state)
{
    const char *path = scratch_path(state, "kept");
    const char *part = scratch_path(state, "kept.part");
    struct tl_backup_writer *writer;

    write_good(path);
    assert_int_equal(tl_backup_create(&writer, path, &key.pub, NULL, NULL), TL_OK);
    assert_int_equal(tl_backup_put(writer, "half", tl_bytes_str("of it"), NULL), TL_OK);
    assert_int_equal(read_all(path, &key), TL_OK);
    assert_int_equal(tl_backup_add(writer, "none", scratch_path(state, "nothing"), NULL),
                     TL_ERR_NOT_FOUND);
    tl_backup_drop(writer);
    assert_false(tl_file_exists(part));
    assert_int_equal(read_all(path, &key), TL_OK);
}

static void the_label_is_read_without_the_key(void **state)
{
    const char *path = scratch_path(state, "labeled");
    struct tl_backup_writer *writer;
    struct tl_backup_label found;
    uint64_t bytes;
    bool labeled;

    write_good(path);
    assert_int_equal(tl_backup_label_read(path, &found, &labeled, NULL), TL_OK);
    assert_true(labeled);
    assert_memory_equal(&found, &label, sizeof label);
    assert_int_equal(tl_backup_create(&writer, path, &key.pub, NULL, NULL), TL_OK);
    assert_int_equal(tl_backup_finish(writer, &bytes, NULL), TL_OK);
    assert_int_equal(tl_backup_label_read(path, &found, &labeled, NULL), TL_OK);
    assert_false(labeled);
}

static void two_writers_of_one_name_keep_apart(void **state)
{
    const char *path = scratch_path(state, "shared");
    struct tl_backup_writer *writer;
    uint64_t bytes;

    assert_int_equal(tl_backup_create(&writer, path, &other.pub, &label, NULL), TL_OK);
    write_good(path);
    assert_int_equal(tl_backup_complete(writer, &bytes, NULL), TL_OK);
    assert_int_equal(tl_backup_publish(writer, path, false, NULL), TL_ERR_CONFLICT);
    assert_int_equal(tl_backup_publish(writer, scratch_path(state, "second"), false, NULL), TL_OK);
    tl_backup_drop(writer);
    assert_int_equal(read_all(path, &key), TL_OK);
    assert_true(tl_file_exists(scratch_path(state, "second")));
}

static void what_the_disk_changed_gets_no_name(void **state)
{
    const char *path = scratch_path(state, "verified");
    uint8_t *room = calloc(1, 4 * PIECE);
    struct tl_backup_writer *writer;
    uint64_t bytes;
    FILE *part;

    assert_non_null(room);
    write_good(path);
    assert_int_equal(tl_backup_create(&writer, path, &key.pub, &label, NULL), TL_OK);
    assert_int_equal(tl_backup_put(writer, "large", tl_bytes(room, 4 * PIECE), NULL), TL_OK);
    part = fopen(scratch_path(state, "verified.part"), "r+b");
    assert_non_null(part);
    assert_int_equal(fseek(part, 1000, SEEK_SET), 0);
    assert_int_equal(fwrite(room, 1, 512, part), 512);
    assert_int_equal(fclose(part), 0);
    assert_int_equal(tl_backup_finish(writer, &bytes, NULL), TL_ERR_PROOF);
    assert_int_equal(read_all(path, &key), TL_OK);
    free(room);
}

/* As a disk that is full. */
static void what_finds_no_room_leaves_the_good_one(void **state)
{
    const char *path = scratch_path(state, "full");
    const char *part = scratch_path(state, "full.part");
    const struct rlimit little = {200000, RLIM_INFINITY};
    const struct rlimit all = {RLIM_INFINITY, RLIM_INFINITY};
    struct tl_backup_writer *writer;
    struct tl_why why = {0};
    uint8_t *room = calloc(1, 4 * PIECE);
    uint64_t bytes;

    assert_non_null(room);
    write_good(path);
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &little), 0);
    assert_int_equal(tl_backup_create(&writer, path, &key.pub, NULL, NULL), TL_OK);
    assert_int_equal(tl_backup_put(writer, "large", tl_bytes(room, 4 * PIECE), &why), TL_ERR_IO);
    assert_non_null(strstr(why.text, part));
    tl_backup_drop(writer);
    /* And one whose last bytes find none. */
    assert_int_equal(tl_backup_create(&writer, path, &key.pub, NULL, NULL), TL_OK);
    assert_int_equal(tl_backup_put(writer, "large", tl_bytes(room, 199700), NULL), TL_OK);
    assert_int_equal(tl_backup_finish(writer, &bytes, &why), TL_ERR_IO);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &all), 0);
    assert_false(tl_file_exists(part));
    assert_int_equal(read_all(path, &key), TL_OK);
    free(room);
}

/* ---- a vault put aside ---- */

static void put(void **state, const char *dir, const char *name, const char *text)
{
    char path[TL_PATH_MAX];

    assert_int_equal(tl_dir_make(scratch_path(state, dir), TL_FILE_SECRET, NULL), TL_OK);
    assert_true(tl_path_join(path, sizeof path, scratch_path(state, dir), name));
    save(path, text, strlen(text));
}

static void has(void **state, const char *name, const char *text)
{
    struct tl_file_bytes file = load(scratch_path(state, name));

    assert_string_equal(file.text, text);
    tl_file_bytes_free(&file);
}

static void a_vault_is_put_aside_as_it_is(void **state)
{
    static char dirs[3][TL_PATH_MAX];
    const struct tl_backup_places places = {dirs[0], dirs[1], dirs[2]};
    struct tl_backup_reader *reader;
    struct tl_file_bytes sealed;
    struct tl_file_bytes keys;
    char name[TL_BACKUP_NAME_MAX + 1];
    uint64_t len;

    (void)snprintf(dirs[0], sizeof dirs[0], "%s", scratch_path(state, "data"));
    (void)snprintf(dirs[1], sizeof dirs[1], "%s", scratch_path(state, "vault"));
    (void)snprintf(dirs[2], sizeof dirs[2], "%s", scratch_path(state, "keys"));
    put(state, "data", "CURRENT", "not touched: nobody runs on it");
    put(state, "vault/blobs/c0", "one", "a person");
    put(state, "vault", "reads.log", "who");
    put(state, "vault", "followed", "how far: not of a copy");
    put(state, "keys", "vault-keys", "slots");
    assert_int_equal(tl_backup_prepare(&places, NULL), TL_OK);
    put(state, "vault/blobs/07", "two", "who came since");
    assert_int_equal(tl_backup_stage(&places, NULL, &key.pub, NULL), TL_OK);
    has(state, "vault/backup/blobs/07/two", "who came since");
    assert_int_equal(unlink(scratch_path(state, "vault/blobs/c0/one")), 0);
    has(state, "vault/backup/blobs/c0/one", "a person");
    has(state, "vault/backup/reads.log", "who");
    assert_false(tl_file_exists(scratch_path(state, "vault/backup/followed")));
    sealed = load(scratch_path(state, "vault/backup/vault-keys"));
    assert_null(memmem(sealed.text, sealed.len, "slots", 5));
    tl_file_bytes_free(&sealed);
    assert_int_equal(
        tl_backup_open(&reader, scratch_path(state, "vault/backup/vault-keys"), &key, NULL), TL_OK);
    assert_int_equal(tl_backup_next(reader, name, &len, NULL), TL_OK);
    assert_int_equal(tl_backup_read(reader, 100, &keys, NULL), TL_OK);
    assert_string_equal(keys.text, "slots");
    tl_file_bytes_free(&keys);
    tl_backup_close(reader);

    /* The next one replaces it. */
    assert_int_equal(tl_backup_prepare(&places, NULL), TL_OK);
    assert_false(tl_file_exists(scratch_path(state, "vault/backup/blobs/c0/one")));
    assert_int_equal(tl_backup_unstage(&places, NULL), TL_OK);
    assert_false(tl_file_exists(scratch_path(state, "vault/backup")));
    assert_true(tl_file_exists(scratch_path(state, "vault/reads.log")));
}

static int setup(void **state)
{
    assert_int_equal(tl_keyfile_generate(&key, TL_KEY_BACKUP, "any", "backup", NULL), TL_OK);
    assert_int_equal(tl_keyfile_generate(&other, TL_KEY_BACKUP, "any", "backup", NULL), TL_OK);
    return scratch_setup(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_goes_in_comes_out),
        cmocka_unit_test(a_cut_one_is_told),
        cmocka_unit_test(a_changed_one_is_told),
        cmocka_unit_test(a_good_one_stays_until_the_next_is_whole),
        cmocka_unit_test(the_label_is_read_without_the_key),
        cmocka_unit_test(two_writers_of_one_name_keep_apart),
        cmocka_unit_test(what_the_disk_changed_gets_no_name),
        cmocka_unit_test(what_finds_no_room_leaves_the_good_one),
        cmocka_unit_test(a_vault_is_put_aside_as_it_is),
    };

    return cmocka_run_group_tests(tests, setup, scratch_teardown);
}
