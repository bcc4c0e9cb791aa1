/* Disks that fail (disk_faults.h), under everything else a member keeps: vault, read
 * log, snapshots, a new ledger in the old one's place, journals set aside, new keys. */
#include "client/genesis_file.h"
#include "disk_faults.h"
#include "members/genesis_make.h"
#include "node.h"
#include "scratch.h"
#include "signer_flush.h"
#include "state/snapshot_file.h"

#include "tl/memberdir.h"
#include "tl/store_mem.h"
#include "tl/vault_store.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

/* Paths of scratch_path are good until the eighth; these last. */
static void path_to(void **state, const char *name, char out[TL_PATH_MAX])
{
    (void)snprintf(out, TL_PATH_MAX, "%s", scratch_path(state, name));
}

static void write_file(const char *path, const char *text)
{
    must(tl_file_write(path, tl_bytes_str(text), TL_FILE_SECRET, NULL) == TL_OK,
         "a file cannot be made");
}

static bool has_text(const char *path, const char *text)
{
    struct tl_file_bytes file;
    bool same;

    if (tl_file_read(path, 4096, &file, NULL) != TL_OK)
        return false;
    same = strcmp(file.text, text) == 0;
    tl_file_bytes_free(&file);
    return same;
}

/* ---- the vault ---- */

#define PEOPLE 4u

static struct tl_keyfile vault_key;

static struct tl_id person(uint8_t n)
{
    return (struct tl_id){{n, 7}};
}

static enum tl_status open_vault(void **state, struct tl_vault_store **out)
{
    char dir[TL_PATH_MAX];
    char a[TL_PATH_MAX];
    char b[TL_PATH_MAX];
    struct tl_vault_store_plan plan = {dir, a, b, &vault_key, NULL, 0};

    path_to(state, "vault", dir);
    path_to(state, "keys-a", a);
    path_to(state, "keys-b", b);
    return tl_vault_store_open(out, &plan, NULL);
}

static enum tl_status put_person(struct tl_vault_store *vault, uint8_t n,
                                 struct tl_hash *commitment)
{
    uint8_t room[256];
    struct tl_buf buf = tl_buf(room, sizeof room);
    struct tl_list fields = {TL_BYTES_NONE, 0};
    struct tl_vault_text text = {tl_bytes_str("name"), tl_bytes_str("Maria Rossi")};
    struct tl_id id = person(n);

    tl_list_add(&fields, &buf, &tl_vault_text_record, &text);
    return tl_vault_store_put(vault, &id, 1, fields, commitment);
}

/* What is promised: 'P', number, commitment; 'D', number; a read that was logged 'L', 0. */
static int keep_people(void **state)
{
    struct tl_vault_store *vault = NULL;
    struct tl_access access = {.method = 1};
    struct tl_id second = person(2);
    bool failed = false;
    uint32_t gone;

    if (open_vault(state, &vault) != TL_OK)
        return 1;
    for (uint8_t n = 1; n <= PEOPLE && !failed; n++) {
        uint8_t word[2 + TL_HASH_BYTES] = {'P', n};
        struct tl_hash commitment;

        failed =
            put_person(vault, n, &commitment) != TL_OK || tl_vault_store_settle(vault) != TL_OK;
        memcpy(word + 2, commitment.b, TL_HASH_BYTES);
        if (!failed)
            promise_bytes(word, sizeof word);
    }
    if (!failed && tl_access_log_add(tl_vault_store_log(vault), &access) == TL_OK &&
        tl_access_log_sync(tl_vault_store_log(vault)) == TL_OK)
        promise_bytes("L", 2);
    else
        failed = true;
    if (!failed && tl_vault_store_destroy(vault, &second, NULL, 0, &gone) == TL_OK)
        promise_bytes("D\2", 2);
    else
        failed = true;
    tl_vault_store_close(vault);
    return failed;
}

static bool is_destroyed(const char *promised, size_t count, uint8_t n)
{
    return count >= 2 && promised[count - 2] == 'D' && promised[count - 1] == (char)n;
}

static enum tl_status read_person(struct tl_vault_store *vault, const char *word)
{
    static uint8_t room[TL_VAULT_RECORD_BYTES];
    struct tl_buf out = tl_buf(room, sizeof room);
    struct tl_id id = person((uint8_t)word[1]);
    struct tl_hash commitment;

    memcpy(commitment.b, word + 2, TL_HASH_BYTES);
    return tl_vault_store_read(vault, &id, &commitment, &out);
}

static void people_are_kept_or_gone(void **state, const char *promised, size_t count)
{
    struct tl_vault_store *vault = NULL;
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_access access;
    uint64_t at = 0;

    must(open_vault(state, &vault) == TL_OK, "the vault does not open on a sound disk");
    for (size_t i = 0; i < count; i += promised[i] == 'P' ? 2 + TL_HASH_BYTES : 2) {
        if (promised[i] == 'L')
            must(tl_access_log_next(tl_vault_store_log(vault), &at, room, &access) == TL_OK,
                 "a logged read is gone");
        if (promised[i] != 'P')
            continue;
        if (is_destroyed(promised, count, (uint8_t)promised[i + 1]))
            must(read_person(vault, promised + i) != TL_OK, "who was destroyed is back");
        else if (promised[i + 1] != 2)
            must(read_person(vault, promised + i) == TL_OK, "a person that was kept is gone");
    }
    tl_vault_store_close(vault);
}

static void a_vault(void **state)
{
    (void)state;
    assert_int_equal(tl_keyfile_generate(&vault_key, TL_KEY_VAULT, "owner", "main", NULL), TL_OK);
    fail_each(keep_people, people_are_kept_or_gone, 40);
}

/* ---- the read log ---- */

#define READS     6u
#define LOG_BYTES 250u /* so that it goes on in another file now and then */

static int log_reads(void **state)
{
    struct tl_access_log *log = NULL;
    bool failed = false;

    if (tl_access_log_open(&log, scratch_path(state, "reads.log"), LOG_BYTES, NULL) != TL_OK)
        return 1;
    for (uint8_t i = 1; i <= READS && !failed; i++) {
        struct tl_access access = {.member = i};

        failed = tl_access_log_add(log, &access) != TL_OK || tl_access_log_sync(log) != TL_OK;
        if (!failed)
            promise((char)i);
    }
    tl_access_log_close(log);
    return failed;
}

static void reads_are_on_it(void **state, const char *promised, size_t count)
{
    struct tl_access_log *log = NULL;
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_access access;
    uint64_t at = 0;
    size_t found = 0;

    (void)promised;
    must(tl_access_log_open(&log, scratch_path(state, "reads.log"), LOG_BYTES, NULL) == TL_OK,
         "the read log does not open on a sound disk");
    while (tl_access_log_next(log, &at, room, &access) == TL_OK) {
        if (access.member != TL_ACCESS_NOBODY)
            must(access.member == ++found, "a read is out of its place");
    }
    must(found >= count, "a logged read is gone");
    tl_access_log_close(log);
}

static void a_read_log(void **state)
{
    (void)state;
    fail_each(log_reads, reads_are_on_it, 15);
}

/* ---- snapshots for others ---- */

#define PAIRS       600u
#define CHUNK_BITS  3u
#define STORE_BYTES ((size_t)8 << 20)

/* Values of some length, so that there is more than one write. */
static struct tl_store *make_state(void *memory)
{
    struct tl_store *store = tl_store_mem_init(memory, STORE_BYTES);
    uint8_t value[3000];
    uint8_t key[3] = {'c'};

    memset(value, 5, sizeof value);
    for (uint32_t i = 0; i < PAIRS; i++) {
        tl_put_u16be(key + 1, (uint16_t)i);
        must(tl_store_put(store, tl_bytes(key, sizeof key), tl_bytes(value, sizeof value)) == TL_OK,
             "gathering fails");
    }
    must(tl_store_commit(store, false) == TL_OK, "memory fails");
    return store;
}

/* What is given is the whole state, or nothing is given. */
static int give_snapshot(void **state)
{
    void *memory = malloc(STORE_BYTES);
    uint8_t *room = malloc(STORE_BYTES);
    struct tl_snapshot_file *file = NULL;
    uint32_t pairs = 0;
    enum tl_status st;

    must(memory != NULL && room != NULL, "no memory");
    st = tl_snapshot_file_make(&file, make_state(memory), CHUNK_BITS, scratch_path(state, "data"));
    must((st == TL_OK) == (file != NULL), "a file of a snapshot that failed");
    for (uint32_t i = 0; i < 1u << CHUNK_BITS && st == TL_OK; i++) {
        struct tl_buf out = tl_buf(room, STORE_BYTES);
        struct tl_list chunk = {TL_BYTES_NONE, 0};

        st = tl_snapshot_file_read(file, i, &chunk, &out);
        pairs += chunk.count;
    }
    must(st != TL_OK || pairs == PAIRS, "a snapshot that lacks something");
    if (st == TL_OK)
        promise(1);
    tl_snapshot_file_free(file);
    free(room);
    free(memory);
    return st != TL_OK;
}

static void no_file_is_left(void **state, const char *promised, size_t count)
{
    (void)promised;
    (void)count;
    must(!tl_file_exists(scratch_path(state, "data.snapshot")), "a snapshot's file is left");
}

static void a_snapshot(void **state)
{
    (void)state;
    fail_each(give_snapshot, no_file_is_left, 4);
}

/* ---- a new ledger in the old one's place ---- */

static void name_data(void **state, struct tl_node *node)
{
    memset(node, 0, sizeof *node);
    path_to(state, "member/data", node->config.data.text);
}

static void make_dir(void **state, const char *name, const char *text)
{
    char path[TL_PATH_MAX];
    char file[TL_PATH_MAX + 16];

    path_to(state, name, path);
    must(tl_dir_make(path, TL_FILE_SECRET, NULL) == TL_OK, "a directory cannot be made");
    (void)snprintf(file, sizeof file, "%s/CURRENT", path);
    write_file(file, text);
    (void)snprintf(file, sizeof file, "%s/000001.log", path);
    write_file(file, text);
}

/* The ledger's directory is a link to another disk, and what is filled lies inside. */
static bool linked;

static void choose_disk(void **state)
{
    char disk[TL_PATH_MAX];
    char name[TL_PATH_MAX];

    if (!linked)
        return;
    path_to(state, "disk2", disk);
    must(tl_dir_make(disk, TL_FILE_SECRET, NULL) == TL_OK, "a directory cannot be made");
    path_to(state, "member", name);
    must(tl_dir_make(name, TL_FILE_SECRET, NULL) == TL_OK, "a directory cannot be made");
    path_to(state, "member/data", name);
    must(symlink(disk, name) == 0 || errno == EEXIST, "a link cannot be made");
}

/* What is promised: 1, the new one is complete; 2, it is in place; 3, the old one goes on. */
static int replace_ledger(void **state)
{
    struct tl_node *node = malloc(sizeof *node);
    enum fault kind = faults_off();
    enum tl_status st;

    must(node != NULL, "no memory");
    name_data(state, node);
    choose_disk(state);
    make_dir(state, "member/data", "old");
    make_dir(state, linked ? "member/data/joining" : "member/data" TL_REPLACE_FILLING, "new");
    faults_on(kind);
    st = tl_replace_ready(node, NULL);
    if (st != TL_OK && !tl_replace_is_ready(node))
        promise(3);
    if (st == TL_OK) {
        promise(1);
        st = tl_replace_settle(node, NULL);
    }
    if (st == TL_OK)
        promise(2);
    free(node);
    return st != TL_OK;
}

/* The next start finishes it: a whole ledger, the new one if it was complete. */
static void one_ledger_is_whole(void **state, const char *promised, size_t count)
{
    struct tl_node *node = malloc(sizeof *node);
    bool goes_on = count == 1 && promised[0] == 3;
    bool is_new;
    bool is_old;

    must(node != NULL, "no memory");
    name_data(state, node);
    must(tl_replace_settle(node, NULL) == TL_OK, "replacing does not go on on a sound disk");
    is_new = has_text(scratch_path(state, "member/data/CURRENT"), "new") &&
             has_text(scratch_path(state, "member/data/000001.log"), "new");
    is_old = has_text(scratch_path(state, "member/data/CURRENT"), "old") &&
             has_text(scratch_path(state, "member/data/000001.log"), "old");
    must(is_new || is_old, "no ledger is whole");
    must(is_new || count == 0 || goes_on, "a ledger that was complete is gone");
    must(is_old || !goes_on, "a ledger in use is gone");
    must(!tl_file_exists(scratch_path(state, "member/data" TL_REPLACE_FILLING)) &&
             !tl_file_exists(scratch_path(state, "member/data" TL_REPLACE_READY)) &&
             !tl_file_exists(scratch_path(state, "member/data" TL_REPLACE_OLD)) &&
             !tl_file_exists(scratch_path(state, "member/data/joining")) &&
             !tl_file_exists(scratch_path(state, "member/data/joined")) &&
             !tl_file_exists(scratch_path(state, "member/data/moving")),
         "a ledger is left beside it");
    must(!linked || has_text(scratch_path(state, "disk2/CURRENT"), is_new ? "new" : "old"),
         "the ledger has left its disk");
    free(node);
}

static void a_new_ledger(void **state)
{
    (void)state;
    fail_each(replace_ledger, one_ledger_is_whole, 5);
}

static void a_new_ledger_on_a_chosen_disk(void **state)
{
    (void)state;
    linked = true;
    fail_each(replace_ledger, one_ledger_is_whole, 5);
    linked = false;
}

/* What 0.1.0 left where data is a link, and never started on again: the new ledger beside it,
 * or the link renamed and the new ledger under its name. */
static void a_node_that_0_1_0_stopped_starts_again(void **state)
{
    struct tl_node *node = malloc(sizeof *node);
    struct tl_why why = {0};

    must(node != NULL, "no memory");
    name_data(state, node);
    linked = true;
    for (int renamed = 0; renamed < 2; renamed++) {
        char data[TL_PATH_MAX];
        char old[TL_PATH_MAX];
        char notes[TL_PATH_MAX];
        struct stat info;

        choose_disk(state);
        make_dir(state, "member/data", "old");
        path_to(state, "disk2/notes.txt", notes);
        write_file(notes, "somebody's");
        path_to(state, "member/data", data);
        path_to(state, "member/data" TL_REPLACE_OLD, old);
        if (renamed != 0)
            assert_int_equal(rename(data, old), 0);
        make_dir(state, renamed != 0 ? "member/data" : "member/data" TL_REPLACE_READY, "new");
        if (tl_replace_settle(node, &why) != TL_OK)
            fail_msg("%s", why.text);
        assert_int_equal(lstat(data, &info), 0);
        assert_true(S_ISLNK(info.st_mode));
        assert_true(has_text(scratch_path(state, "disk2/CURRENT"), "new"));
        assert_true(has_text(notes, "somebody's"));
        assert_false(tl_file_exists(scratch_path(state, "member/data" TL_REPLACE_READY)));
        assert_false(tl_file_exists(old));
        assert_int_equal(tl_replace_settle(node, &why), TL_OK); /* nothing is left to do */
        assert_true(has_text(scratch_path(state, "disk2/CURRENT"), "new"));
    }
    linked = false;
    free(node);
}

/* ---- a journal set aside ---- */

static const struct tl_hash chain = {{1}};

static enum tl_status open_signer(void **state, struct tl_signer **out)
{
    static const uint8_t seed[TL_SEED_BYTES] = {3};
    char a[TL_PATH_MAX];
    char b[TL_PATH_MAX];
    struct tl_seckey key;
    struct tl_pubkey pub;
    struct tl_signer_plan plan = {a, b, &chain, &key, 0};

    path_to(state, "a", a);
    path_to(state, "b", b);
    tl_keypair(&pub, &key, seed);
    return tl_signer_open(out, &plan, NULL);
}

static int set_journal_aside(void **state)
{
    static const struct tl_hash block = {{0xaa}};
    const struct tl_vote vote = {.kind = TL_VOTE_NOTARIZE, .view = 1, .hash = block};
    struct tl_signer *signer = NULL;
    enum fault kind = faults_off();
    char a[TL_PATH_MAX];
    char b[TL_PATH_MAX];

    path_to(state, "a", a);
    path_to(state, "b", b);
    must(tl_signer_create(a, b, &chain, NULL) == TL_OK && open_signer(state, &signer) == TL_OK &&
             tl_signer_stage(signer, &vote) == TL_OK && signer_flush(signer) == TL_OK,
         "a journal cannot be made");
    tl_signer_close(signer);
    faults_on(kind);
    if (tl_signer_set_aside(a, b, NULL) != TL_OK)
        return 1;
    promise(1);
    return 0;
}

/* What is not aside still knows the vote, or does not open: it never has forgotten it. */
static void no_vote_is_forgotten(void **state, const char *promised, size_t count)
{
    static const struct tl_hash other = {{0xbb}};
    const struct tl_vote vote = {.kind = TL_VOTE_NOTARIZE, .view = 1, .hash = other};
    struct tl_signer *signer = NULL;
    char a[TL_PATH_MAX];
    char b[TL_PATH_MAX];

    (void)promised;
    path_to(state, "a", a);
    path_to(state, "b", b);
    must(count == 0 || !tl_signer_exists(a, b), "a journal that was set aside is there");
    if (tl_signer_exists(a, b) && open_signer(state, &signer) == TL_OK) {
        must(tl_signer_stage(signer, &vote) == TL_ERR_WOULD_DOUBLE_SIGN, "forgot a vote");
        tl_signer_close(signer);
    }
    must(tl_signer_set_aside(a, b, NULL) == TL_OK && !tl_signer_exists(a, b),
         "setting aside does not go on on a sound disk");
}

static void a_journal_set_aside(void **state)
{
    (void)state;
    fail_each(set_journal_aside, no_vote_is_forgotten, 3);
}

/* ---- keys for the next epoch ---- */

static int rotate_keys(void **state)
{
    enum fault kind = faults_off();
    char dir[TL_PATH_MAX];
    struct tl_memberdir_plan plan = {.dir = dir,
                                     .member = "alpha",
                                     .address = "127.0.0.1:1",
                                     .author = "main",
                                     .rights = TL_RIGHT_ALL,
                                     .roles = TL_ROLE_CREDITOR};

    path_to(state, "member", dir);
    must(tl_memberdir_create(&plan, NULL) == TL_OK, "a member cannot be made");
    faults_on(kind);
    if (tl_memberdir_rotate(dir, TL_ROTATE_CONSENSUS | TL_ROTATE_LOG, NULL) != TL_OK)
        return 1;
    promise(1);
    return 0;
}

/* The keys in use stay; a public file that names new ones has them beside it. */
static void no_key_is_named_that_is_not_here(void **state, const char *promised, size_t count)
{
    static uint8_t memory[64 << 10];
    struct tl_keyfile now;
    struct tl_keyfile next;
    struct tl_member member;
    struct tl_arena arena;
    bool named_next;

    (void)promised;
    tl_arena_init(&arena, memory, sizeof memory);
    must(tl_keyfile_load(&now, scratch_path(state, "member/keys/consensus.key"), TL_KEY_CONSENSUS,
                         NULL) == TL_OK,
         "the key in use is gone");
    must(tl_memberfile_read(&member, scratch_path(state, "member/member.txt"), &arena, NULL) ==
             TL_OK,
         "member.txt is there in part");
    named_next = memcmp(member.consensus_key.b, now.pub.b, sizeof now.pub.b) != 0;
    must(named_next || count == 0, "new keys were promised and are not named");
    if (!named_next)
        return;
    must(tl_keyfile_load(&next, scratch_path(state, "member/keys/consensus.next.key"),
                         TL_KEY_CONSENSUS, NULL) == TL_OK &&
             memcmp(member.consensus_key.b, next.pub.b, sizeof next.pub.b) == 0,
         "a key is named that is not here");
}

static void new_keys(void **state)
{
    (void)state;
    fail_each(rotate_keys, no_key_is_named_that_is_not_here, 10);
}

/* ---- new keys into place ---- */

static const char *const moved[] = {"keys/consensus", "keys/log", "keys/cosign", "keys/vault",
                                    "keys/tls"};

/* A node whose epoch names what the member's directory has as NAME.next.key. */
static enum tl_status open_identity(void **state, bool *votes)
{
    enum fault kind = faults_off();
    struct tl_genesis_file genesis;
    struct tl_node *node = calloc(1, sizeof *node);
    struct tl_keyfile consensus;
    struct tl_why why = {0};
    enum tl_status st;

    must(node != NULL, "no memory");
    path_to(state, "member", node->config.dir);
    path_to(state, "member/keys", node->config.keys.text);
    path_to(state, "member/tls.crt", node->config.tls_cert.text);
    must(tl_genesis_file_read(&genesis, scratch_path(state, "genesis"), &why) == TL_OK,
         "the genesis file cannot be read");
    node->epoch.genesis = genesis.genesis;
    faults_on(kind);
    st = tl_identity_open(node, &consensus, &why);
    if (st != TL_OK)
        fprintf(stderr, "%s\n", why.text);
    *votes = node->holds_key;
    tl_genesis_file_free(&genesis);
    free(node);
    return st;
}

static int move_keys(void **state)
{
    enum fault kind = faults_off();
    char dir[TL_PATH_MAX];
    const char *dirs[] = {dir};
    struct tl_memberdir_plan plan = {.dir = dir,
                                     .member = "alpha",
                                     .address = "127.0.0.1:1",
                                     .author = "main",
                                     .rights = TL_RIGHT_ALL,
                                     .roles = TL_ROLE_CREDITOR};
    struct tl_genesis_plan genesis;
    bool votes;

    path_to(state, "member", dir);
    tl_genesis_plan_init(&genesis);
    genesis.name = "test";
    must(tl_memberdir_create(&plan, NULL) == TL_OK &&
             tl_memberdir_rotate(dir,
                                 TL_ROTATE_CONSENSUS | TL_ROTATE_LOG | TL_ROTATE_COSIGN |
                                     TL_ROTATE_VAULT | TL_ROTATE_TLS,
                                 NULL) == TL_OK &&
             tl_genesis_make(&genesis, dirs, 1, scratch_path(state, "genesis"), NULL) == TL_OK,
         "a member with new keys cannot be made");
    faults_on(kind);
    return open_identity(state, &votes) != TL_OK;
}

/* Wherever it ended, the next start has every new key in its place, and a vote. */
static void the_next_start_has_them(void **state, const char *promised, size_t count)
{
    char name[64];
    bool votes = false;

    (void)promised;
    (void)count;
    must(open_identity(state, &votes) == TL_OK && votes,
         "keys that were being moved are none any more");
    for (size_t i = 0; i < sizeof moved / sizeof moved[0]; i++) {
        (void)snprintf(name, sizeof name, "member/%s.key", moved[i]);
        must(tl_file_exists(scratch_path(state, name)), "a key is not in its place");
        (void)snprintf(name, sizeof name, "member/%s.next.key", moved[i]);
        must(!tl_file_exists(scratch_path(state, name)), "a key stays beside its place");
    }
    must(!tl_file_exists(scratch_path(state, "member/tls.next.crt")),
         "the certificate stays beside its place");
}

static void new_keys_into_place(void **state)
{
    (void)state;
    fail_each(move_keys, the_next_start_has_them, 12);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_vault),
        cmocka_unit_test(a_read_log),
        cmocka_unit_test(a_snapshot),
        cmocka_unit_test(a_new_ledger),
        cmocka_unit_test(a_new_ledger_on_a_chosen_disk),
        cmocka_unit_test_setup_teardown(a_node_that_0_1_0_stopped_starts_again, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test(a_journal_set_aside),
        cmocka_unit_test(new_keys),
        cmocka_unit_test(new_keys_into_place),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
