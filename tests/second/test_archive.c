/* A small archive, as `tally export --archive` writes it, and a tlog-proof: no byte of
 * any of their files changes without both readers' noticing. */
int tally_verify_tiles_main(int argc, char **argv);
#define main tally_verify_tiles_main
#include "tally-verify-tiles.c" /* NOLINT(bugprone-suspicious-include): all else is static */
#undef main

#include "archive/publish.h"
#include "receipt/receipt_check.h"

#include "tl/base64.h"
#include "tl/log.h"
#include "tl/memberdir.h"
#include "tl/store_rocksdb.h"
#include "tl/tlog_policy.h"

#include "case_world.h"
#include "client/genesis_file.h"
#include "scratch.h"
#include "turns.h"

#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define FILES_IN_ARCHIVE 14u /* ten, and SHA256SUMS, and tiles of three kinds */

static struct case_world world;
static struct tl_genesis_file genesis;
static char base[256];
static char archive[320];
static char proof_file[320];
static char policy_file[320];

/* A file under test: its bytes are changed where every reader sees them. */
struct target {
    char name[128];
    uint8_t *bytes;
    size_t len;
};
static struct target target[FILES_IN_ARCHIVE];
static size_t targets;

static void open_target(struct target *t, const char *path)
{
    struct stat about = {0};
    int fd = open(path, O_RDWR);

    assert_true(fd >= 0 && fstat(fd, &about) == 0 && about.st_size > 0);
    t->len = (size_t)about.st_size;
    t->bytes = mmap(NULL, t->len, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    assert_true(t->bytes != MAP_FAILED);
    assert_int_equal(close(fd), 0);
}

/* ---- the archive ---- */

static void save(const char *path, struct tl_bytes bytes)
{
    struct tl_why why;

    assert_int_equal(tl_file_write(path, bytes, TL_FILE_PUBLIC, &why), TL_OK);
}

static void member_path(char out[512], enum tl_memberdir_item item)
{
    assert_true(tl_memberdir_path(out, 512, base, item));
}

/* Every member signs as the log and cosigns, and so may an auditor, whom no policy names. */
static void save_checkpoint(const char *path, bool audited)
{
    const struct consortium *c = &world.consortium;
    uint8_t text_bytes[TL_CHECKPOINT_TEXT_MAX];
    uint8_t note_bytes[TL_NOTE_BYTES_MAX];
    struct tl_buf text = tl_buf(text_bytes, sizeof text_bytes);
    struct tl_buf note = tl_buf(note_bytes, sizeof note_bytes);
    const struct tl_checkpoint checkpoint = {c->genesis.name, tl_chain_tip(world.chain)->log_size,
                                             tl_chain_tip(world.chain)->log_root};

    tl_checkpoint_write(&text, &checkpoint);
    tl_note_open(&note, tl_buf_bytes(&text));
    for (uint32_t i = 0; i < c->count; i++) {
        char name[TL_NOTE_NAME_MAX];
        struct tl_note_key key;
        struct tl_member m;

        assert_true(tl_genesis_member(&c->genesis, i, &m));
        (void)snprintf(name, sizeof name, "%.*s/%.*s", (int)c->genesis.name.len,
                       (const char *)c->genesis.name.ptr, (int)m.id.len, (const char *)m.id.ptr);
        assert_int_equal(tl_note_key_set(&key, c->genesis.name, TL_NOTE_ED25519, &m.log_key),
                         TL_OK);
        tl_note_sign(&note, tl_buf_bytes(&text), &key, &c->log[i]);
        assert_int_equal(
            tl_note_key_set(&key, tl_bytes_str(name), TL_NOTE_COSIGNATURE, &m.cosign_key), TL_OK);
        tl_note_cosign(&note, tl_buf_bytes(&text), &key, 1800000000, &c->cosign[i]);
    }
    if (audited) {
        struct tl_note_key key;

        assert_int_equal(tl_note_key_set(&key, tl_bytes_str("auditor.example"), TL_NOTE_COSIGNATURE,
                                         &c->author_key[0]),
                         TL_OK);
        tl_note_cosign(&note, tl_buf_bytes(&text), &key, 1800000000, &c->author[0]);
    }
    assert_false(note.full);
    save(path, tl_buf_bytes(&note));
}

/* A stopped member's directory: genesis, store, and a checkpoint beside them. */
static void make_member(char checkpoint[512])
{
    struct tl_store *store;
    struct tl_why why;
    char path[512];

    member_path(path, TL_MEMBERDIR_DATA);
    assert_int_equal(tl_store_rocksdb_open(&store, path, TL_STORE_CREATE, &why), TL_OK);
    case_world_init_on(&world, 4, store);
    case_world_life(&world, 1);
    member_path(path, TL_MEMBERDIR_GENESIS);
    save(path, world.consortium.file);
    assert_int_equal(tl_genesis_file_read(&genesis, path, NULL), TL_OK);
    (void)snprintf(checkpoint, 512, "%s/note", base);
    save_checkpoint(checkpoint, false);
}

/* What SHA256SUMS lists, and itself. */
static void open_targets(void)
{
    char path[512];
    char *line;
    struct target sums = {.name = TL_PUBLISHED_SUMS};

    (void)snprintf(path, sizeof path, "%s/%s", archive, sums.name);
    open_target(&sums, path);
    line = (char *)sums.bytes;
    for (size_t at = 0; at < sums.len;) {
        struct target *t = &target[targets++];
        size_t len = strcspn(line + at, "\n");

        assert_true(targets < FILES_IN_ARCHIVE && len > 66);
        (void)snprintf(t->name, sizeof t->name, "%.*s", (int)(len - 66), line + at + 66);
        (void)snprintf(path, sizeof path, "%s/%s", archive, t->name);
        open_target(t, path);
        at += len + 1;
    }
    target[targets++] = sums;
}

/* ---- the proof ---- */

static void save_proof(const char *note_path)
{
    uint64_t size = tl_chain_tip(world.chain)->log_size;
    static uint8_t bytes[TL_TLOG_PROOF_MAX];
    static uint8_t extra[TL_LEAF_BYTES_MAX * 2];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_buf text = tl_buf(extra, sizeof extra);
    struct tl_tlog_proof proof = {.index = size / 2};
    struct tl_file_bytes note;
    struct tl_bytes leaf;
    struct tl_why why;

    assert_int_equal(tl_file_read(note_path, TL_NOTE_BYTES_MAX, &note, &why), TL_OK);
    assert_int_equal(tl_log_leaf(tl_chain_state(world.chain), proof.index, &leaf), TL_OK);
    tl_base64_write(&text, leaf);
    assert_int_equal(tl_chain_prove_leaf(world.chain, proof.index, size, &proof.proof), TL_OK);
    proof.extra = tl_buf_bytes(&text);
    proof.checkpoint = tl_bytes(note.text, note.len);
    tl_tlog_proof_write(&out, &proof);
    assert_false(out.full || text.full);
    save(proof_file, tl_buf_bytes(&out));
    tl_file_bytes_free(&note);
}

static int begin(void **state)
{
    struct tl_publish_plan plan = {
        .out = archive, .dir = base, .memory = (size_t)64 << 20, .form = TL_PUBLISH_ARCHIVE};
    const struct tl_call nobody = {0}; /* no node is asked */
    struct tl_published done;
    struct tl_why why = {0};
    char checkpoint[512];
    struct tl_store *store;

    assert_true(sodium_init() >= 0);
    if (scratch_setup(state) != 0)
        return 1;
    (void)snprintf(base, sizeof base, "%s", (const char *)*state);
    (void)snprintf(archive, sizeof archive, "%s/archive", base);
    (void)snprintf(proof_file, sizeof proof_file, "%s/proof", base);
    (void)snprintf(policy_file, sizeof policy_file, "%s/archive/policy", base);
    make_member(checkpoint);
    save_proof(checkpoint);
    save_checkpoint(checkpoint, true);
    plan.checkpoint = checkpoint;
    store = world.store;
    case_world_fini(&world);
    tl_store_rocksdb_close(store);
    if (tl_publish(&nobody, &plan, &done, &why) != TL_OK)
        fail_msg("%s", why.text);
    open_targets();
    return 0;
}

static int end(void **state)
{
    for (size_t i = 0; i < targets; i++)
        assert_int_equal(munmap(target[i].bytes, target[i].len), 0);
    tl_genesis_file_free(&genesis);
    return scratch_teardown(state);
}

/* ---- the readers ---- */

/* What `tally audit` does before it replays the export. */
static bool first_accepts_archive(void)
{
    struct tl_checkpoint checkpoint;
    struct tl_published found;
    struct tl_why why = {0};

    return tl_published_audit(archive, &genesis, &checkpoint, &found, &why) == TL_OK;
}

static bool second_accepts(const char *kind, const char *file)
{
    volatile bool accepts = false;

    memset(&call, 0, sizeof call);
    call.kind = kind;
    call.file = file;
    call.policy = kind == NULL ? NULL : policy_file;
    call.strict = kind != NULL;
    if (setjmp(run.back) == 0)
        accepts = perform();
    else
        assert_true(run.text[0] != '\0');
    while (run.files != 0)
        drop_file();
    return accepts;
}

/* As `tally receipt verify --policy` does. */
static bool first_accepts_proof(struct tl_bytes bytes, struct tl_bytes policy)
{
    const struct tl_proof_trust trust = {.policy = policy, .strict = true};
    struct tl_json *row = NULL;
    struct tl_why why = {0};
    enum tl_status status = tl_receipt_check_policy(&row, bytes, &trust, &why);

    tl_json_free(row);
    return status == TL_OK;
}

/* ---- tests ---- */

static void both_accept_the_archive(void **state)
{
    (void)state;
    assert_true(first_accepts_archive());
    assert_true(second_accepts(NULL, archive));
    assert_true(targets >= 10);
}

static void no_byte_of_the_archive_is_free(void **state)
{
    struct turns turns = tl_turns(67);
    size_t all = 0;

    (void)state;
    for (size_t i = 0; i < targets; i++) {
        struct target *t = &target[i];

        for (size_t at = turns.first; at < t->len; at += turns.step) {
            uint8_t bit = (uint8_t)(1u << at % 8);

            t->bytes[at] ^= bit;
            if (first_accepts_archive() || second_accepts(NULL, archive))
                fail_msg("byte %zu of '%s' may be changed", at, t->name);
            t->bytes[at] ^= bit;
        }
        all += t->len;
    }
    print_message("one in %zu of %zu bytes of %zu files\n", turns.step, all, targets);
    assert_true(first_accepts_archive() && second_accepts(NULL, archive));
}

static void no_byte_of_a_tlog_proof_is_free(void **state)
{
    const struct turns turns = tl_turns(7);
    struct target proof = {.name = "proof"};
    struct tl_file_bytes policy;
    struct tl_why why;

    (void)state;
    assert_int_equal(tl_file_read(policy_file, TL_TLOG_POLICY_MAX, &policy, &why), TL_OK);
    open_target(&proof, proof_file);
    for (size_t at = 0; at <= proof.len; at++) {
        uint8_t bit = (uint8_t)(at == proof.len ? 0 : 1u << at % 8); /* at last as it was */
        bool changed = bit != 0;

        if (changed && at % turns.step != turns.first)
            continue;
        proof.bytes[at < proof.len ? at : 0] ^= bit;
        if (first_accepts_proof(tl_bytes(proof.bytes, proof.len),
                                tl_bytes(policy.text, policy.len)) == changed ||
            second_accepts("proof", proof_file) == changed)
            fail_msg("byte %zu of %zu: changed %d, and yet", at, proof.len, changed);
        proof.bytes[at < proof.len ? at : 0] ^= bit;
    }
    assert_int_equal(munmap(proof.bytes, proof.len), 0);
    tl_file_bytes_free(&policy);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_accept_the_archive),
        cmocka_unit_test(no_byte_of_the_archive_is_free),
        cmocka_unit_test(no_byte_of_a_tlog_proof_is_free),
    };

    return cmocka_run_group_tests(tests, begin, end);
}
