/* Files, key files and member directories. */
#include "scratch.h"

#include "tl/address.h"
#include "tl/file_stream.h"
#include "tl/keyfile.h"
#include "tl/logline.h"
#include "tl/memberdir.h"
#include "tl/read_around.h"
#include "tl/tlscert.h"
#include "tl/watchers.h"

#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

static unsigned mode_of(const char *path)
{
    struct stat info;

    assert_int_equal(stat(path, &info), 0);
    return info.st_mode & 0777u;
}

static void put_watcher(const char *dir, uint8_t seed, uint16_t rights, enum tl_status st)
{
    struct tl_watcher watcher = {"monitor", rights, {{0}}, UINT64_C(86400000) * 20000u};
    struct tl_seckey secret;
    struct tl_why why;

    tl_keypair(&watcher.key, &secret, (uint8_t[TL_SEED_BYTES]){seed});
    assert_int_equal(tl_watchers_put(dir, &watcher, &why), st);
}

/* What is written is read; a line that makes no sense gives nobody any right. */
static void who_watches_a_node_stands_in_its_directory(void **state)
{
    static const char *const wrong[] = {"", "tallystick watchers v1\nwatcher a health 00\n",
                                        "tallystick watchers v1\nsomething else\n"};
    const char *dir = scratch_path(state, "m");
    char path[TL_PATH_MAX];
    struct tl_watchers all;
    struct tl_why why;

    assert_int_equal(tl_watchers_read(&all, dir, &why), TL_OK);
    assert_int_equal(all.count, 0);
    assert_true(tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_KEYS));
    assert_int_equal(tl_dir_make(path, TL_FILE_SECRET, &why), TL_OK);
    put_watcher(dir, 1, TL_RIGHT_HEALTH, TL_OK);
    put_watcher(dir, 2, TL_RIGHT_READERS | TL_RIGHT_READ, TL_OK);
    put_watcher(dir, 1, TL_RIGHTS_WATCHING, TL_OK);
    assert_int_equal(tl_watchers_read(&all, dir, &why), TL_OK);
    assert_int_equal(all.count, 2);
    assert_int_equal(all.at[0].rights, TL_RIGHTS_WATCHING);
    assert_int_equal(all.at[1].rights, TL_RIGHT_READERS | TL_RIGHT_READ);
    assert_true(all.at[1].expires_ms == UINT64_C(86400000) * 20000u);
    assert_ptr_equal(tl_watchers_find(&all, &all.at[1].key), &all.at[1]);
    put_watcher(dir, 1, 0, TL_OK);
    put_watcher(dir, 1, 0, TL_ERR_NOT_FOUND);
    assert_int_equal(tl_watchers_read(&all, dir, &why), TL_OK);
    assert_int_equal(all.count, 1);
    assert_true(tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_WATCHERS));
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_int_equal(tl_file_write(path, tl_bytes_str(wrong[i]), TL_FILE_PUBLIC, &why), TL_OK);
        assert_int_equal(tl_watchers_read(&all, dir, &why), TL_ERR_ENCODING);
        assert_int_equal(all.count, 0);
    }
}

static void a_file_is_replaced_whole(void **state)
{
    const char *path = scratch_path(state, "f");
    struct tl_file_bytes file;
    struct tl_why why;

    assert_int_equal(tl_file_write(path, tl_bytes("one", 3), TL_FILE_PUBLIC, &why), TL_OK);
    assert_int_equal(tl_file_write(path, tl_bytes("two!", 4), TL_FILE_SECRET, &why), TL_OK);
    assert_int_equal(mode_of(path), 0600);
    assert_int_equal(tl_file_read(path, 4, &file, &why), TL_OK);
    assert_int_equal(file.len, 4);
    assert_string_equal(file.text, "two!");
    tl_file_bytes_free(&file);
    assert_int_equal(tl_file_read(path, 3, &file, &why), TL_ERR_LIMIT);
    assert_null(file.text);
    assert_int_equal(tl_file_create(path, tl_bytes("x", 1), TL_FILE_PUBLIC, &why), TL_ERR_CONFLICT);
    assert_int_equal(tl_file_read(scratch_path(state, "none"), 3, &file, &why), TL_ERR_NOT_FOUND);
}

/* Also over a file that others could read, and whatever the umask takes away. */
static void modes_are_those_asked_for(void **state)
{
    static const mode_t masks[] = {0, 022, 077, 0277};

    for (size_t i = 0; i < sizeof masks / sizeof masks[0]; i++) {
        static const char *const dirs[] = {"d0", "d1", "d2", "d3"};
        static const char *const open_dirs[] = {"p0", "p1", "p2", "p3"};
        const char *path = scratch_path(state, "streamed");
        mode_t before = umask(masks[i]);
        FILE *file;

        assert_int_equal(tl_file_write(path, tl_bytes("x", 1), TL_FILE_PUBLIC, NULL), TL_OK);
        assert_int_equal(mode_of(path), 0644);
        file = tl_file_open(path, TL_FILE_SECRET, true);
        assert_non_null(file);
        assert_int_equal(fclose(file), 0);
        assert_int_equal(mode_of(path), 0600);
        assert_null(tl_file_open(path, TL_FILE_SECRET, false));
        file = tl_file_open(path, TL_FILE_PUBLIC, true);
        assert_non_null(file);
        assert_int_equal(fclose(file), 0);
        assert_int_equal(mode_of(path), 0644);
        assert_int_equal(tl_dir_make(scratch_path(state, dirs[i]), TL_FILE_SECRET, NULL), TL_OK);
        assert_int_equal(tl_dir_make(scratch_path(state, open_dirs[i]), TL_FILE_PUBLIC, NULL),
                         TL_OK);
        (void)umask(before);
        assert_int_equal(mode_of(scratch_path(state, dirs[i])), 0700);
        assert_int_equal(mode_of(scratch_path(state, open_dirs[i])), 0755);
    }
}

static void a_long_file_is_read_whole(void **state)
{
    const char *path = scratch_path(state, "long");
    static uint8_t bytes[100000];
    struct tl_file_bytes file;

    for (size_t i = 0; i < sizeof bytes; i++)
        bytes[i] = (uint8_t)(i * 7);
    assert_int_equal(tl_file_write(path, tl_bytes(bytes, sizeof bytes), TL_FILE_PUBLIC, NULL),
                     TL_OK);
    assert_int_equal(tl_file_read(path, sizeof bytes, &file, NULL), TL_OK);
    assert_int_equal(file.len, sizeof bytes);
    assert_memory_equal(file.text, bytes, sizeof bytes);
    tl_file_bytes_free(&file);
    assert_int_equal(tl_file_read(path, sizeof bytes - 1, &file, NULL), TL_ERR_LIMIT);
}

/* From the disk, from the cache, from both, and past the end. */
static void reading_around_gives_what_pread_gives(void **state)
{
    const char *path = scratch_path(state, "large");
    static uint8_t bytes[600000];
    uint8_t got[2][9000];
    int fd;

    for (size_t i = 0; i < sizeof bytes; i++)
        bytes[i] = (uint8_t)(i % 251u);
    assert_int_equal(tl_file_write(path, tl_bytes(bytes, sizeof bytes), TL_FILE_PUBLIC, NULL),
                     TL_OK);
    fd = open(path, O_RDONLY);
    for (off_t i = 0; i < 200; i++) {
        const off_t at = i * 104729 % 620000;
        ssize_t len;

        if (i % 3 != 0)
            (void)posix_fadvise(fd, i % 3 == 1 ? 0 : at + 1, 0, POSIX_FADV_DONTNEED);
        len = tl_read_around(fd, got[0], sizeof got[0], at);
        assert_int_equal(len, pread(fd, got[1], sizeof got[1], at));
        assert_memory_equal(got[0], got[1], (size_t)len);
    }
    (void)close(fd);
    assert_int_equal(tl_read_around(-1, got[0], 1, 0), -1);
    assert_int_equal(errno, EBADF);
}

static void directories_are_made_and_locked(void **state)
{
    const char *path = scratch_path(state, "a/b/c");
    struct tl_dirlock first;
    struct tl_dirlock second;
    struct tl_why why;

    assert_int_equal(tl_dir_make(path, TL_FILE_SECRET, &why), TL_OK);
    assert_int_equal(tl_dir_make(path, TL_FILE_SECRET, &why), TL_OK);
    assert_int_equal(mode_of(path), 0700);
    assert_int_equal(tl_dir_lock(&first, path, &why), TL_OK);
    assert_int_equal(tl_dir_lock(&second, path, &why), TL_ERR_CONFLICT);
    assert_non_null(strstr(why.text, "in use by process"));
    tl_dir_unlock(&first);
    assert_int_equal(tl_dir_lock(&second, path, &why), TL_OK);
    tl_dir_unlock(&second);
    assert_int_equal(
        tl_file_write(scratch_path(state, "plain"), tl_bytes("x", 1), TL_FILE_PUBLIC, &why), TL_OK);
    assert_int_equal(tl_dir_make(scratch_path(state, "plain/below"), TL_FILE_PUBLIC, &why),
                     TL_ERR_IO);
}

/* systemd: root's file, whose ACL shows as group bits.  Only root can make one here. */
static void a_credential_of_systemd_is_private(void **state)
{
    const char *path = scratch_path(state, "credentials/token");
    const char *elsewhere = scratch_path(state, "token");
    enum tl_status as_root = geteuid() == 0 ? TL_OK : TL_ERR_DENIED;
    struct tl_file_bytes file;

    assert_int_equal(tl_dir_make(scratch_path(state, "credentials"), TL_FILE_SECRET, NULL), TL_OK);
    assert_int_equal(tl_file_write(path, tl_bytes("x", 1), TL_FILE_SECRET, NULL), TL_OK);
    assert_int_equal(tl_file_write(elsewhere, tl_bytes("x", 1), TL_FILE_SECRET, NULL), TL_OK);
    assert_int_equal(chmod(path, 0440), 0);
    assert_int_equal(chmod(elsewhere, 0440), 0);
    assert_int_equal(unsetenv("CREDENTIALS_DIRECTORY"), 0);
    assert_int_equal(tl_file_read_secret(path, 1, &file, NULL), TL_ERR_DENIED);
    assert_int_equal(setenv("CREDENTIALS_DIRECTORY", scratch_path(state, "credentials"), 1), 0);
    assert_int_equal(tl_file_read_secret(path, 1, &file, NULL), as_root);
    tl_file_bytes_free(&file);
    assert_int_equal(tl_file_read_secret(elsewhere, 1, &file, NULL), TL_ERR_DENIED);
    assert_int_equal(
        tl_file_read_secret(scratch_path(state, "credentials/../token"), 1, &file, NULL),
        TL_ERR_DENIED);
    assert_int_equal(chmod(path, 0444), 0);
    assert_int_equal(tl_file_read_secret(path, 1, &file, NULL), TL_ERR_DENIED);
    assert_int_equal(chmod(path, 0460), 0);
    assert_int_equal(tl_file_read_secret(path, 1, &file, NULL), TL_ERR_DENIED);
    if (geteuid() == 0) {
        assert_int_equal(chmod(path, 0440), 0);
        assert_int_equal(chown(path, 1, 0), 0);
        assert_int_equal(tl_file_read_secret(path, 1, &file, NULL), TL_ERR_DENIED);
    }
    assert_int_equal(unsetenv("CREDENTIALS_DIRECTORY"), 0);
}

static void a_key_has_one_role(void **state)
{
    const char *path = scratch_path(state, "k");
    struct tl_keyfile made;
    struct tl_keyfile read;
    struct tl_why why;

    assert_int_equal(tl_keyfile_generate(&made, TL_KEY_LOG, "bureau", "main", &why), TL_OK);
    assert_int_equal(tl_keyfile_save(&made, path, &why), TL_OK);
    assert_int_equal(mode_of(path), 0600);
    assert_int_equal(tl_keyfile_save(&made, path, &why), TL_ERR_CONFLICT);
    assert_int_equal(tl_keyfile_load(&read, path, TL_KEY_LOG, &why), TL_OK);
    assert_memory_equal(&read.sec, &made.sec, sizeof read.sec);
    assert_string_equal(read.member, "bureau");
    assert_int_equal(tl_keyfile_load(&read, path, TL_KEY_CONSENSUS, &why), TL_ERR_DENIED);
    assert_non_null(strstr(why.text, "role log"));
    assert_int_equal(tl_keyfile_load_public(&read, scratch_path(state, "k.pub"), &why), TL_OK);
    assert_memory_equal(&read.pub, &made.pub, sizeof read.pub);
    assert_int_equal(tl_keyfile_load_public(&read, path, &why), TL_ERR_ENCODING);
    assert_int_equal(chmod(path, 0640), 0);
    assert_int_equal(tl_keyfile_load(&read, path, TL_KEY_LOG, &why), TL_ERR_DENIED);
    assert_non_null(strstr(why.text, "chmod 600"));
}

static void a_key_with_a_bad_name_is_refused(void **state)
{
    struct tl_keyfile key;
    struct tl_why why;

    (void)state;
    assert_int_equal(tl_keyfile_generate(&key, TL_KEY_LOG, "../etc", "main", &why), TL_ERR_USAGE);
    assert_int_equal(tl_keyfile_generate(&key, TL_KEY_LOG, "a", "", &why), TL_ERR_USAGE);
    assert_true(tl_key_word_ok("agency-a.2_x"));
    assert_false(tl_key_word_ok("-a"));
    assert_false(tl_key_word_ok("abcdefghijklmnopqrstuvwxyz0123456"));
}

/* Any damaged byte of a key file is noticed: no key comes out of it but one
 * whose two halves belong together. */
static void every_damaged_byte_is_noticed(void **state)
{
    const char *path = scratch_path(state, "k");
    const char *hurt = scratch_path(state, "hurt");
    struct tl_file_bytes file;
    struct tl_keyfile made;
    struct tl_keyfile read;

    assert_int_equal(tl_keyfile_generate(&made, TL_KEY_LOG, "m", "n", NULL), TL_OK);
    assert_int_equal(tl_keyfile_save(&made, path, NULL), TL_OK);
    assert_int_equal(tl_file_read(path, 1024, &file, NULL), TL_OK);
    for (size_t i = 0; i < file.len; i++) {
        file.text[i] ^= 1;
        assert_int_equal(tl_file_write(hurt, tl_bytes(file.text, file.len), TL_FILE_SECRET, NULL),
                         TL_OK);
        if (tl_keyfile_load(&read, hurt, TL_KEY_LOG, NULL) == TL_OK)
            assert_memory_equal(&read.sec, &made.sec, sizeof read.sec);
        file.text[i] ^= 1;
    }
    tl_file_bytes_free(&file);
}

static void a_member_directory_is_made_once(void **state)
{
    const char *dir = scratch_path(state, "m");
    const struct tl_memberdir_plan plan = {
        dir, "creditor", "127.0.0.1:7001", TL_ROLE_CREDITOR, "alice", TL_RIGHT_ALL, 0, 0};
    static uint8_t memory[1 << 16];
    struct tl_tls_identity identity;
    struct tl_member_key key;
    struct tl_member member;
    struct tl_arena arena;
    struct tl_why why = {0};

    assert_int_equal(tl_memberdir_create(&plan, &why), TL_OK);
    assert_int_equal(tl_memberdir_create(&plan, &why), TL_ERR_CONFLICT);
    assert_int_equal(
        tl_memberdir_add_author(dir, "bob", TL_RIGHT_READ, UINT64_C(1798761600000), &why), TL_OK);
    assert_int_equal(
        tl_memberdir_add_author(dir, "bob", TL_RIGHT_READ, UINT64_C(1798761600000), &why),
        TL_ERR_CONFLICT);
    tl_arena_init(&arena, memory, sizeof memory);
    assert_int_equal(tl_memberfile_read(&member, scratch_path(state, "m/member.txt"), &arena, &why),
                     TL_OK);
    assert_true(tl_bytes_eq(member.id, tl_bytes_str("creditor")));
    assert_true(tl_bytes_eq(member.address, tl_bytes_str("127.0.0.1:7001")));
    assert_int_equal(member.roles, TL_ROLE_CREDITOR);
    assert_int_equal(member.keys.count, 3);
    assert_true(tl_list_next(&member.keys, &tl_member_key_record, &key));
    assert_int_equal(key.rights, TL_RIGHT_ALL);
    assert_true(tl_list_next(&member.keys, &tl_member_key_record, &key));
    assert_true(tl_bytes_eq(key.name, tl_bytes_str(TL_MEMBERDIR_NODE_KEY)));
    assert_int_equal(key.rights, TL_RIGHT_EVIDENCE);
    assert_true(tl_list_next(&member.keys, &tl_member_key_record, &key));
    assert_true(tl_bytes_eq(key.name, tl_bytes_str("bob")));
    assert_int_equal(key.rights, TL_RIGHT_READ);
    assert_int_equal(key.expires_ms, UINT64_C(1798761600000)); /* 2027-01-01 */
    assert_int_equal(tl_tls_identity_load(&identity, scratch_path(state, "m/keys/tls.key"),
                                          scratch_path(state, "m/tls.crt"), &why),
                     TL_OK);
    assert_true(tl_bytes_eq(member.tls_cert, tl_bytes(identity.cert_der, identity.cert_der_len)));
    assert_int_equal(mode_of(scratch_path(state, "m/keys/tls.key")), 0600);
    assert_int_equal(mode_of(scratch_path(state, "m/keys")), 0700);
}

/* New keys lie where the node will look for them. */
static void new_keys_lie_beside_those_in_use(void **state)
{
    const char *dir = scratch_path(state, "m");
    const struct tl_memberdir_plan plan = {
        dir, "creditor", "127.0.0.1:7001", TL_ROLE_CREDITOR, "alice", TL_RIGHT_ALL, 0, 0};
    struct tl_tls_identity identity;
    char path[TL_PATH_MAX];

    assert_int_equal(tl_memberdir_create(&plan, NULL), TL_OK);
    assert_int_equal(tl_file_write(scratch_path(state, "m/tallyd.conf"),
                                   tl_bytes_str("keys: safe\ntls-cert: certificate\n"),
                                   TL_FILE_PUBLIC, NULL),
                     TL_OK);
    assert_int_equal(rename(scratch_path(state, "m/keys"), scratch_path(state, "m/safe")), 0);
    assert_int_equal(tl_memberdir_rotate(dir, TL_ROTATE_LOG | TL_ROTATE_TLS, NULL), TL_OK);
    assert_true(tl_file_exists(scratch_path(state, "m/safe/log.next.key")));
    assert_int_equal(tl_tls_identity_load(&identity, scratch_path(state, "m/safe/tls.next.key"),
                                          scratch_path(state, "m/certificate.next"), NULL),
                     TL_OK);
    assert_true(tl_memberdir_successor(path, "a.b/tls.crt"));
    assert_string_equal(path, "a.b/tls.next.crt");
    assert_true(tl_memberdir_successor(path, "a.b/tls"));
    assert_string_equal(path, "a.b/tls.next");
}

/* What a member publishes comes from somebody else: any flipped byte is refused
 * or read, and what is read is well formed. */
static void a_damaged_member_file_is_refused_or_read(void **state)
{
    const char *dir = scratch_path(state, "m");
    const struct tl_memberdir_plan plan = {
        dir, "bureau", "127.0.0.1:7002", TL_ROLE_BUREAU, "alice", TL_RIGHT_READ, 0, 0};
    static uint8_t memory[1 << 16];
    const char *hurt = scratch_path(state, "hurt");
    struct tl_file_bytes file;
    struct tl_arena arena;
    size_t refused = 0;

    assert_int_equal(tl_memberdir_create(&plan, NULL), TL_OK);
    assert_int_equal(tl_file_read(scratch_path(state, "m/member.txt"), 65536, &file, NULL), TL_OK);
    for (size_t i = 0; i < file.len; i++) {
        struct tl_member member;
        struct tl_why why = {0};
        file.text[i] ^= 1;
        assert_int_equal(tl_file_write(hurt, tl_bytes(file.text, file.len), TL_FILE_PUBLIC, NULL),
                         TL_OK);
        tl_arena_init(&arena, memory, sizeof memory);
        if (tl_memberfile_read(&member, hurt, &arena, &why) == TL_OK) {
            assert_true(tl_pubkey_valid(&member.consensus_key));
            assert_true(member.tls_cert.len > 0);
        } else {
            assert_non_null(strstr(why.text, "get a new copy"));
            assert_int_equal(member.id.len, 0);
            refused++;
        }
        file.text[i] ^= 1;
    }
    assert_true(refused > file.len / 4);
    tl_file_bytes_free(&file);
}

static void words_and_bits_agree(void **state)
{
    char text[128];
    uint16_t bits;

    (void)state;
    for (uint16_t set = 0; set <= TL_ROLE_ALL; set++) {
        tl_words_print(&tl_role_words, set, text, sizeof text);
        assert_true(tl_words_parse(&tl_role_words, text, &bits));
        assert_int_equal(bits, set);
    }
    assert_true(tl_words_parse(&tl_right_words, "read, submit", &bits));
    assert_int_equal(bits, TL_RIGHT_READ | TL_RIGHT_SUBMIT);
    assert_true(tl_words_parse(&tl_right_words, "all", &bits));
    assert_int_equal(bits, TL_RIGHT_ALL);
    assert_false(tl_words_parse(&tl_right_words, "rule", &bits));
}

/* A value from outside can neither end its line nor pass for another field. */
static void a_log_line_cannot_be_forged(void **state)
{
    const char *path = scratch_path(state, "log");
    struct tl_file_bytes file;
    const int saved = dup(STDERR_FILENO);

    assert_non_null(freopen(path, "w", stderr));
    tl_log_open(TL_LOG_INFO, "creditor");
    tl_log(TL_LOG_DEBUG, "quiet", tl_log_uint("n", 1));
    tl_log(TL_LOG_ODD, "refused", tl_log_str("why", "x\n<0>broken y=\"z\"\x1b[2J"),
           tl_log_uint("n", 5));
    assert_true(dup2(saved, STDERR_FILENO) >= 0);
    (void)close(saved);
    assert_int_equal(tl_file_read(path, 4096, &file, NULL), TL_OK);
    assert_null(strstr(file.text, "quiet"));
    assert_ptr_equal(strchr(file.text, '\n'), file.text + file.len - 1);
    assert_non_null(
        strstr(file.text,
               "odd refused member=creditor why=\"x\\x0a<0>broken y=\\\"z\\\"\\x1b[2J\" n=5\n"));
    tl_file_bytes_free(&file);
}

static void an_address_is_one_a_node_can_listen_at(void **state)
{
    static const char *const good[] = {
        "host:7001",       "node-1.example.org:1", "127.0.0.1:65535",    "192.0.2.1:7001",
        "localhost:17101", "[::1]:7001",           "[2001:db8::1]:7001", "a_b:7001"};
    static const char *const bad[] = {"http://127.0.0.1:17101",
                                      "tls+tcp://host:7001",
                                      "::1:17101",
                                      "2001:db8::1:7001",
                                      "host",
                                      "host:",
                                      ":7001",
                                      "host:0",
                                      "host:65536",
                                      "host:100000000000000000000",
                                      "host:+7001",
                                      "host:http",
                                      "host:7001/",
                                      "a host:7001",
                                      "*:7001",
                                      "0.0.0.0:7001",
                                      "[::]:7001",
                                      "[host]:7001",
                                      "[::1:7001",
                                      "300.0.0.1:7001",
                                      "\xc3\xa4.example:7001",
                                      ""};
    struct tl_why why;

    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++)
        assert_int_equal(tl_address_check(tl_bytes_str(good[i]), &why), TL_OK);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(tl_address_check(tl_bytes_str(bad[i]), &why), TL_ERR_USAGE);
        assert_non_null(strstr(why.text, "[2001:db8::1]:7001"));
    }
}

/* What an old genesis file may hold: the last colon divides it. */
static void an_address_is_split_at_the_last_colon(void **state)
{
    struct tl_address at;

    (void)state;
    assert_true(tl_address_split(&at, tl_bytes_str("::1:17101")));
    assert_string_equal(at.host, "::1");
    assert_string_equal(at.port, "17101");
    assert_true(tl_address_split(&at, tl_bytes_str("[::1]:17101")));
    assert_string_equal(at.host, "::1");
    assert_true(tl_address_split(&at, tl_bytes_str("http://host:17101")));
    assert_string_equal(at.host, "http://host");
    assert_false(tl_address_split(&at, tl_bytes_str("host")));
}

static void a_pipe_is_not_read_twice(void **state)
{
    struct tl_file_reader reader;
    struct tl_why why;
    char path[32];
    int ends[2];

    (void)state;
    assert_int_equal(pipe(ends), 0);
    (void)snprintf(path, sizeof path, "/dev/fd/%d", ends[0]);
    assert_int_equal(tl_file_reader_begin(&reader, path, &why), TL_OK);
    assert_int_equal(tl_file_reader_rewind(&reader, &why), TL_ERR_IO);
    assert_non_null(strstr(why.text, "save it to a file first"));
    assert_int_equal(tl_file_reader_end(&reader, TL_OK, &why), TL_OK);
    assert_int_equal(close(ends[0]) | close(ends[1]), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_address_is_one_a_node_can_listen_at),
        cmocka_unit_test(an_address_is_split_at_the_last_colon),
        cmocka_unit_test(a_pipe_is_not_read_twice),
        cmocka_unit_test_setup_teardown(who_watches_a_node_stands_in_its_directory, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(a_file_is_replaced_whole, scratch_setup, scratch_teardown),
        cmocka_unit_test_setup_teardown(modes_are_those_asked_for, scratch_setup, scratch_teardown),
        cmocka_unit_test_setup_teardown(a_long_file_is_read_whole, scratch_setup, scratch_teardown),
        cmocka_unit_test_setup_teardown(reading_around_gives_what_pread_gives, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(directories_are_made_and_locked, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(a_credential_of_systemd_is_private, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(a_key_has_one_role, scratch_setup, scratch_teardown),
        cmocka_unit_test(a_key_with_a_bad_name_is_refused),
        cmocka_unit_test_setup_teardown(every_damaged_byte_is_noticed, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(a_member_directory_is_made_once, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(new_keys_lie_beside_those_in_use, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(a_damaged_member_file_is_refused_or_read, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test(words_and_bits_agree),
        cmocka_unit_test_setup_teardown(a_log_line_cannot_be_forged, scratch_setup,
                                        scratch_teardown),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
