/* Disks that fail (disk_faults.h), under a ledger: journal, store, files, keys, pruning. */
#include "chain_world.h"
#include "disk_faults.h"
#include "scratch.h"
#include "signer_flush.h"

#include "tl/file.h"
#include "tl/keyfile.h"
#include "tl/keys.h"
#include "tl/memberdir.h"
#include "tl/prune.h"
#include "tl/signer.h"
#include "tl/store_rocksdb.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* ---- the signer's journal ---- */

#define VOTES 10u

static const struct tl_hash chain = {{1}};
static const struct tl_hash block_a = {{0xaa}};
static const struct tl_hash block_b = {{0xbb}};

static enum tl_status open_signer(void **state, bool create, struct tl_signer **out)
{
    static const uint8_t seed[TL_SEED_BYTES] = {3};
    char a[512];
    char b[512];
    struct tl_seckey key;
    struct tl_pubkey pub;
    struct tl_signer_plan plan = {a, b, &chain, &key, 0};
    enum tl_status st = TL_OK;

    (void)snprintf(a, sizeof a, "%s", scratch_path(state, "a"));
    (void)snprintf(b, sizeof b, "%s", scratch_path(state, "b"));
    tl_keypair(&pub, &key, seed);
    if (create)
        st = tl_signer_create(a, b, &chain, NULL);
    return st == TL_OK ? tl_signer_open(out, &plan, NULL) : st;
}

/* Goes on after a failure: a signer that failed once must not sign again. */
static int sign_votes(void **state)
{
    struct tl_signer *signer;
    bool failed = false;

    if (open_signer(state, true, &signer) != TL_OK)
        return 1;
    for (uint32_t view = 1; view <= VOTES; view++) {
        struct tl_vote vote = {.kind = TL_VOTE_NOTARIZE, .view = view, .hash = block_a};

        if (tl_signer_stage(signer, &vote) != TL_OK || signer_flush(signer) != TL_OK)
            failed = true;
        if (tl_signer_sign(signer, &vote) != TL_OK)
            continue;
        must(!failed, "signed after a failed write");
        promise((char)view);
    }
    tl_signer_close(signer);
    return failed;
}

static void nothing_signed_is_forgotten(void **state, const char *promised, size_t count)
{
    struct tl_signer *signer = NULL;
    enum tl_status st = open_signer(state, false, &signer);

    /* Not even the journal may be there; then nothing was ever signed. */
    must(st == TL_OK || count == 0, "the journal does not open");
    for (size_t i = 0; i < count; i++) {
        struct tl_vote same = {
            .kind = TL_VOTE_NOTARIZE, .view = (uint64_t)promised[i], .hash = block_a};
        struct tl_vote other = {
            .kind = TL_VOTE_NOTARIZE, .view = (uint64_t)promised[i], .hash = block_b};

        must(tl_signer_stage(signer, &other) == TL_ERR_WOULD_DOUBLE_SIGN, "signs twice");
        must(tl_signer_sign(signer, &same) == TL_OK, "forgot what it signed");
    }
    tl_signer_close(signer);
}

static void the_journal(void **state)
{
    (void)state;
    fail_each(sign_votes, nothing_signed_is_forgotten, 40);
}

/* ---- the store ---- */

#define BATCHES     5u
#define BATCH_PAIRS 20u

static struct tl_bytes batch_key(uint32_t batch, uint32_t i, uint8_t out[9])
{
    out[0] = 0x10;
    tl_put_u32be(out + 1, batch);
    tl_put_u32be(out + 5, i);
    return tl_bytes(out, 9);
}

#define BEHIND_BATCHES 3u

/* In each of the files that a batch lands as. */
static struct tl_bytes behind_key(uint32_t batch, uint32_t i, uint8_t out[9])
{
    static const uint8_t classes[] = {0x10, TL_KEY_LEAF, TL_KEY_BUCKET};
    const struct tl_bytes key = batch_key(batch, i, out);

    out[0] = classes[i % sizeof classes];
    return key;
}

static int commit_batches(void **state)
{
    struct tl_store *store;
    uint8_t value[3000];
    uint8_t key[9];
    bool failed = false;

    if (tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_CREATE, NULL) != TL_OK)
        return 1;
    memset(value, 7, sizeof value);
    for (uint32_t batch = 1; batch <= BATCHES && !failed; batch++) {
        for (uint32_t i = 0; i < BATCH_PAIRS; i++)
            must(tl_store_put(store, batch_key(batch, i, key), tl_bytes(value, sizeof value)) ==
                     TL_OK,
                 "gathering fails");
        failed =
            tl_store_commit(store, false) != TL_OK || tl_store_rocksdb_sync(store, NULL) != TL_OK;
        if (!failed)
            promise((char)batch);
    }
    tl_store_rocksdb_close(store);
    return failed;
}

static void batches_are_whole(void **state, const char *promised, size_t count)
{
    struct tl_store *store = NULL;
    struct tl_bytes value;
    uint8_t key[9];
    enum tl_status st =
        tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_CREATE, NULL);

    (void)promised;
    must(st == TL_OK, "the store does not open on a sound disk");
    for (uint32_t batch = 1; batch <= BATCHES; batch++) {
        uint32_t found = 0;

        for (uint32_t i = 0; i < BATCH_PAIRS; i++)
            found += tl_store_get(store, batch_key(batch, i, key), &value) == TL_OK;
        must(found == 0 || found == BATCH_PAIRS, "a part of a batch");
        must(found != 0 || batch > count, "a durable batch is gone");
    }
    tl_store_rocksdb_close(store);
}

static void the_store(void **state)
{
    (void)state;
    fail_each(commit_batches, batches_are_whole, 20);
}

/* Batch n has a block's key and derived keys.  Every other one is large enough to land as files. */
static int commit_behind(void **state)
{
    static uint8_t value[(5u << 20) / BATCH_PAIRS];
    struct tl_store *store;
    struct tl_store *view;
    uint8_t key[9];
    bool failed = false;

    if (tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_BEHIND, NULL) != TL_OK)
        return 1;
    for (uint32_t batch = 1; batch <= BEHIND_BATCHES && !failed; batch++) {
        const struct tl_key block = tl_key_number(TL_KEY_BLOCK, batch);
        const struct tl_bytes each = tl_bytes(value, batch % 2u == 0 ? sizeof value : 1u);

        for (uint32_t i = 0; i < BATCH_PAIRS; i++)
            must(tl_store_put(store, behind_key(batch, i, key), each) == TL_OK, "gathering fails");
        must(tl_store_put(store, tl_key_bytes(&block), tl_bytes(value, 1)) == TL_OK, "the same");
        failed = tl_store_commit(store, true) != TL_OK;
        if (!failed)
            promise((char)batch);
        failed = failed || tl_store_rocksdb_view(&view, store) != TL_OK;
        if (!failed)
            tl_store_rocksdb_view_close(view);
    }
    failed = tl_store_rocksdb_finish(store) != TL_OK || failed;
    if (!failed)
        promise('f');
    tl_store_rocksdb_close(store);
    return failed;
}

static void derived_keys_are_whole_and_never_ahead(void **state, const char *promised, size_t count)
{
    const bool finished = count > 0 && promised[count - 1] == 'f';
    struct tl_store *store = NULL;
    struct tl_bytes value;
    uint8_t key[9];
    struct tl_why why = {0};
    bool before = true;

    must(tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_BEHIND, &why) == TL_OK,
         why.text);
    for (uint32_t batch = 1; batch <= BEHIND_BATCHES; batch++) {
        const struct tl_key block = tl_key_number(TL_KEY_BLOCK, batch);
        const bool has_block = tl_store_get(store, tl_key_bytes(&block), &value) == TL_OK;
        uint32_t found = 0;

        for (uint32_t i = 0; i < BATCH_PAIRS; i++)
            found += tl_store_get(store, behind_key(batch, i, key), &value) == TL_OK;
        must(has_block || batch > count, "a durable block is gone");
        must(found == 0 || found == BATCH_PAIRS, "a part of a batch");
        must(found == 0 || (has_block && before), "a batch is ahead of its block, or of another");
        must(found != 0 || !finished, "a finished store lacks a batch");
        before = found != 0;
    }
    tl_store_rocksdb_close(store);
}

static void the_store_that_writes_behind(void **state)
{
    (void)state;
    fail_each(commit_behind, derived_keys_are_whole_and_never_ahead, 20);
}

/* ---- files and keys ---- */

static int replace_file(void **state)
{
    char path[512];

    (void)snprintf(path, sizeof path, "%s", scratch_path(state, "file"));
    if (tl_file_write(path, tl_bytes_str("old old old"), TL_FILE_SECRET, NULL) != TL_OK)
        return 1;
    promise(1);
    if (tl_file_write(path, tl_bytes_str("new"), TL_FILE_SECRET, NULL) != TL_OK)
        return 1;
    promise(2);
    return 0;
}

static void the_file_is_old_or_new(void **state, const char *promised, size_t count)
{
    struct tl_file_bytes file;
    enum tl_status st = tl_file_read(scratch_path(state, "file"), 100, &file, NULL);

    (void)promised;
    must(st == TL_OK || (st == TL_ERR_NOT_FOUND && count == 0), "the file is gone");
    if (st != TL_OK)
        return;
    must(strcmp(file.text, "new") == 0 || strcmp(file.text, "old old old") == 0, "a part of it");
    must(count < 2 || strcmp(file.text, "new") == 0, "not the new one");
    tl_file_bytes_free(&file);
}

static void a_file(void **state)
{
    (void)state;
    fail_each(replace_file, the_file_is_old_or_new, 8);
}

static int make_member(void **state)
{
    struct tl_memberdir_plan plan = {.dir = scratch_path(state, "member"),
                                     .member = "alpha",
                                     .address = "127.0.0.1:1",
                                     .author = "main"};

    if (tl_memberdir_create(&plan, NULL) != TL_OK)
        return 1;
    promise(1);
    return 0;
}

/* A key is there whole or not at all; of a directory that was promised, every one. */
static void keys_are_whole(void **state, const char *promised, size_t count)
{
    static const struct {
        const char *name;
        enum tl_key_role role;
    } keys[] = {{"member/keys/consensus.key", TL_KEY_CONSENSUS},
                {"member/keys/log.key", TL_KEY_LOG},
                {"member/keys/cosign.key", TL_KEY_COSIGN},
                {"member/keys/author-main.key", TL_KEY_AUTHOR}};

    (void)promised;
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        struct tl_keyfile key;
        enum tl_status st =
            tl_keyfile_load(&key, scratch_path(state, keys[i].name), keys[i].role, NULL);

        must(st == TL_OK || st == TL_ERR_NOT_FOUND, "a part of a key");
        must(st == TL_OK || count == 0, "a key that was promised is gone");
    }
}

static void a_member_directory(void **state)
{
    (void)state;
    fail_each(make_member, keys_are_whole, 20);
}

/* ---- pruning ---- */

#define PRUNE_BLOCKS 30u
#define PRUNE_FROM   21u /* blocks from here on stay */

static struct world prune_world;

static bool copy_pair(void *context, struct tl_bytes key, struct tl_bytes value)
{
    return tl_store_put(context, key, value) == TL_OK;
}

/* A ledger on a disk of its own, made while nothing fails. */
static void make_ledger(struct tl_store *store)
{
    struct node made;

    world_init(&prune_world);
    node_init(&made, &prune_world);
    for (uint64_t i = 1; i <= PRUNE_BLOCKS; i++) {
        struct tl_hash hash;

        (void)next_block(&made, i, "some Capital words and little ones", &hash);
        block_final(&made, &hash);
        tl_chain_durable(made.chain, i);
    }
    must(tl_store_scan(made.store, TL_BYTES_NONE, TL_BYTES_NONE, copy_pair, store) == TL_OK &&
             tl_store_commit(store, true) == TL_OK,
         "a ledger cannot be made");
    node_fini(&made);
}

static enum tl_status open_chain(struct tl_store *store, struct tl_chain **out)
{
    struct tl_chain_config config = {.genesis = &prune_world.genesis,
                                     .chain_id = prune_world.chain_id,
                                     .store = store,
                                     .executor = prune_world.executor,
                                     .slots = 4,
                                     .slot_bytes = (size_t)1 << 20};

    return tl_chain_open(out, calloc(1, tl_chain_bytes(&config)), &config);
}

static enum tl_status drop_numbers(struct tl_store *store, uint8_t class_byte, uint64_t end)
{
    struct tl_key from = tl_key_number(class_byte, 0);
    struct tl_key to = tl_key_number(class_byte, end);
    struct tl_store_range range = {tl_key_bytes(&from), tl_key_bytes(&to)};
    enum tl_status st = tl_store_rocksdb_drop(store, &range, 1, NULL);

    return st == TL_OK ? tl_store_rocksdb_shrink(store, &range, NULL) : st;
}

/* All that pruning does, to its end; *marked: the mark is durable. */
static enum tl_status prune_ledger(struct tl_store *store, bool *marked)
{
    struct tl_store_sink sink = tl_store_sink(store);
    struct tl_chain *ledger = NULL;
    struct tl_prune plan = {0};
    bool done = false;
    enum tl_status st = open_chain(store, &ledger);

    *marked = false;
    if (st == TL_OK)
        st = tl_prune_plan(ledger, PRUNE_FROM, &plan);
    done = st == TL_ERR_STALE;
    if (done)
        st = TL_OK;
    while (st == TL_OK && !done) {
        st = tl_prune_step(ledger, &plan, 6, &sink, &done);
        if (st == TL_OK)
            st = tl_store_commit(store, done);
    }
    *marked = st == TL_OK;
    if (st == TL_OK)
        st = drop_numbers(store, TL_KEY_BLOCK, plan.height);
    return st == TL_OK ? drop_numbers(store, TL_KEY_LEAF, plan.leaf) : st;
}

static int prune_with_faults(void **state)
{
    enum fault kind = faults_off();
    struct tl_store *store;
    bool marked = false;
    enum tl_status st;

    must(tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_CREATE, NULL) == TL_OK,
         "a store cannot be made");
    make_ledger(store);
    tl_store_rocksdb_close(store);
    faults_on(kind);
    st = tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_OPEN, NULL);
    if (st != TL_OK)
        return 1;
    st = prune_ledger(store, &marked);
    if (marked)
        promise(1);
    if (st == TL_OK)
        promise(2);
    tl_store_rocksdb_close(store);
    return st != TL_OK;
}

static void headers_link(struct tl_chain *ledger)
{
    struct tl_hash hash = prune_world.chain_id;

    for (uint64_t h = 1; h <= PRUNE_BLOCKS; h++) {
        struct tl_header header;
        struct tl_seal seal;

        must(tl_chain_header(ledger, h, &seal) == TL_OK &&
                 tl_header_decode(&header, seal.header) == TL_OK &&
                 tl_hash_eq(&header.parent_hash, &hash),
             "a header is gone");
        tl_header_hash(&hash, seal.header);
    }
}

static void the_ledger_is_whole(void **state, const char *promised, size_t count)
{
    struct tl_store *store = NULL;
    struct tl_chain *ledger = NULL;
    struct tl_bytes bytes;
    bool marked;

    (void)promised;
    world_init(&prune_world);
    must(tl_store_rocksdb_open(&store, scratch_path(state, "db"), TL_STORE_OPEN, NULL) == TL_OK &&
             open_chain(store, &ledger) == TL_OK,
         "the ledger does not open on a sound disk");
    must(tl_chain_tip(ledger)->height == PRUNE_BLOCKS, "the tip is gone");
    must(count < 1 || tl_chain_kept(ledger)->height == PRUNE_FROM, "a durable mark is gone");
    headers_link(ledger);
    for (uint64_t h = 1; h <= PRUNE_BLOCKS; h++) {
        enum tl_status st = tl_chain_block(ledger, h, &bytes);

        must(st == TL_OK || (st == TL_ERR_PRUNED && h < PRUNE_FROM), "a block is gone");
        must(count < 2 || h >= PRUNE_FROM || st == TL_ERR_PRUNED, "a dropped block is back");
    }
    must(prune_ledger(store, &marked) == TL_OK, "pruning does not go on on a sound disk");
    must(tl_chain_block(ledger, PRUNE_FROM - 1, &bytes) != TL_OK, "a block was not dropped");
    tl_store_rocksdb_close(store);
}

static void pruning(void **state)
{
    (void)state;
    fail_each(prune_with_faults, the_ledger_is_whole, 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_journal),
        cmocka_unit_test(the_store),
        cmocka_unit_test(the_store_that_writes_behind),
        cmocka_unit_test(a_file),
        cmocka_unit_test(a_member_directory),
        cmocka_unit_test(pruning),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
