/* Writing a ledger as files: tiles, and all that makes an archive of them. */
#include "publish.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/path.h"
#include "client/checkpoint_ask.h"
#include "client/epoch_policy.h"
#include "client/epochs.h"
#include "private.h"
#include "replay/fetch.h"
#include "workspace/inside.h"

#include "tl/check.h"
#include "tl/export.h"
#include "tl/file_stream.h"
#include "tl/hash.h"
#include "tl/store_mem.h"
#include "tl/store_rocksdb.h"
#include "tl/tiles.h"

#include <errno.h>
#include <time.h>

#define COSIGN_TRIES 50u /* of 100 ms: members cosign soon after finality, not at once */

#define README                                                                                     \
    "This archive contains the whole ledger \"%.*s\".\n"                                           \
    "\n"                                                                                           \
    "chain id    %s\n"                                                                             \
    "records     %" PRIu64 "\n"                                                                    \
    "members     %u, of which %u must sign each block\n"                                           \
    "\n"                                                                                           \
    "You can verify it without the organizations that wrote it, and without their software.\n"     \
    "\n"                                                                                           \
    "  genesis.tally   the founding members and their keys; the chain id is its hash\n"            \
    "  epochs          later membership changes, each signed by the previous members\n"            \
    "  ledger.export   every block with its signatures, and every contract decision\n"             \
    "  checkpoint      size and root of the log, signed by the members (C2SP tlog-checkpoint)\n"   \
    "  policy          the signatures that a checkpoint needs (C2SP tlog-policy)\n"                \
    "  tile/           the log, 256 records or hashes per file (C2SP tlog-tiles)\n"                \
    "  tally-verify.c, tally-verify-tiles.c\n"                                                     \
    "                  two single-file C programs that verify everything but the rules\n"          \
    "  SHA256SUMS      a hash of every file above\n"                                               \
    "\n"                                                                                           \
    "First get the chain id from a source that you trust, other than the one that gave you\n"      \
    "this archive. If it differs from the one above, stop. Then, on any computer with a C\n"       \
    "compiler and libsodium, run:\n"                                                               \
    "\n"                                                                                           \
    "  sha256sum -c SHA256SUMS\n"                                                                  \
    "  cc -O2 -o tally-verify tally-verify.c -lsodium\n"                                           \
    "  cc -O2 -o tally-verify-tiles tally-verify-tiles.c -lsodium\n"                               \
    "  ./tally-verify export ledger.export --genesis genesis.tally --checkpoint checkpoint\n"      \
    "  ./tally-verify checkpoint checkpoint --genesis genesis.tally --epochs epochs\n"             \
    "  ./tally-verify-tiles . --policy policy\n"                                                   \
    "\n"                                                                                           \
    "The checksums detect damage. The last three commands detect forgery: they verify every\n"     \
    "signature, and that the export and the tiles hold every record of the checkpoint. If you\n"   \
    "have Tallystick, `tally audit` on this directory also replays every entry and checks each\n"  \
    "decision against the rules. Third-party C2SP tools can read checkpoint, policy and tile/\n"   \
    "as they are.\n"

#define STICK                                                                                      \
    "This audit package contains the whole ledger \"%.*s\".\n"                                     \
    "\n"                                                                                           \
    "chain id    %s\n"                                                                             \
    "records     %" PRIu64 "\n"                                                                    \
    "members     %u, of which %u must sign each block\n"                                           \
    "\n"                                                                                           \
    "  genesis.tally   the founding members and their keys; the chain id is its hash\n"            \
    "  ledger.export   every block with its signatures, and every contract decision\n"             \
    "  tiles/          the same log as static files: checkpoint (size and root, signed by the\n"   \
    "                  members), epochs (later membership changes), policy (the signatures\n"      \
    "                  that a checkpoint needs), tile/ (C2SP tlog-tiles)\n"                        \
    "  tally-verify.c, tally-verify-tiles.c\n"                                                     \
    "                  two single-file C programs that verify everything but the rules\n"          \
    "\n"                                                                                           \
    "First get the chain id from a source that you trust, other than the one that gave you\n"      \
    "this package. If it differs from the one above, stop. Then, on any computer with a C\n"       \
    "compiler and libsodium, run:\n"                                                               \
    "\n"                                                                                           \
    "  cc -O2 -o tally-verify tally-verify.c -lsodium\n"                                           \
    "  ./tally-verify export ledger.export --genesis genesis.tally --checkpoint "                  \
    "tiles/checkpoint\n"                                                                           \
    "  ./tally-verify checkpoint tiles/checkpoint --genesis genesis.tally --epochs tiles/epochs\n" \
    "\n"                                                                                           \
    "If you have Tallystick, `tally audit . --genesis genesis.tally` also replays every entry\n"   \
    "and checks each decision against the rules. In the Tallystick manual, "                       \
    "docs/start/auditor.md\n"                                                                      \
    "shows how to list and sample the cases, and docs/concepts/auditing.md how to verify them.\n"

struct publication {
    const char *out; /* the directory at hand: a stick has two */
    const struct tl_publish_plan *plan;
    const struct tl_call *call;
    struct tl_genesis_file *genesis;
    uint8_t note_bytes[TL_NOTE_BYTES_MAX];
    struct tl_bytes note;
    struct tl_epoch_policy policy; /* which the note satisfies */
    struct tl_buf epochs;          /* the epoch file that leads to it */
    uint64_t tiles;
    uint64_t files;
    struct tl_draft sums; /* SHA256SUMS so far */
    bool exported;        /* this run wrote the export */
};

/* ---- what is published ---- */

/* Holds the note to the consortium's own policy before anything is written. */
static enum tl_status adopt_note(struct publication *t, const struct tl_epochs *epochs,
                                 struct tl_bytes note, struct tl_why *why)
{
    const struct tl_hash *chain_id = &t->genesis->chain_id;
    struct tl_list links;
    enum tl_status status;

    if (note.len > sizeof t->note_bytes)
        return tl_why_set(why, TL_ERR_RANGE, "the checkpoint is too long");
    memcpy(t->note_bytes, note.ptr, note.len);
    t->note = tl_bytes(t->note_bytes, note.len);
    t->epochs.len = 0;
    tl_epochs_write(&t->epochs, chain_id, epochs->links);
    tl_epoch_policy_free(&t->policy);
    status = tl_epoch_policy_find(&t->policy, t->genesis, tl_buf_bytes(&t->epochs), t->note, why);
    if (status == TL_OK)
        status = tl_epochs_until(&links, epochs->links, t->policy.epoch);
    if (status != TL_OK)
        return status;
    t->epochs.len = 0;
    tl_epochs_write(&t->epochs, chain_id, links);
    return t->epochs.full ? tl_why_set(why, TL_ERR_LIMIT,
                                       "the membership history is too long for an epoch file")
                          : TL_OK;
}

static enum tl_status note_from_file(struct publication *t, const struct tl_epochs *epochs,
                                     struct tl_why *why)
{
    struct tl_file_bytes bytes;
    enum tl_status status = tl_file_read(t->plan->checkpoint, TL_NOTE_BYTES_MAX, &bytes, why);

    if (status != TL_OK)
        return status;
    status = adopt_note(t, epochs, tl_bytes(bytes.text, bytes.len), why);
    tl_file_bytes_free(&bytes);
    return status;
}

static enum tl_status ask_note(struct publication *t, struct tl_client *client, uint64_t size,
                               struct tl_why *why)
{
    struct tl_epochs epochs;
    struct tl_bytes note;
    enum tl_status status = tl_epochs_node(&epochs, client, why);

    if (status == TL_OK && t->plan->checkpoint != NULL) {
        status = note_from_file(t, &epochs, why);
    } else if (status == TL_OK) {
        status = tl_checkpoint_ask(client, size, &note, why);
        if (status == TL_OK)
            status = adopt_note(t, &epochs, note, why);
    }
    tl_epochs_free(&epochs);
    return status;
}

/* All that is final when it begins.  A file stays as it is; a node's checkpoint soon has
 * more signatures. */
static enum tl_status note_from_node(struct publication *t, struct tl_client *client,
                                     struct tl_why *why)
{
    const struct timespec pause = {.tv_nsec = 100000000};
    uint64_t size;
    enum tl_status status = tl_log_size(client, &size, why);

    if (status == TL_OK)
        status = ask_note(t, client, size, why);
    for (uint32_t i = 1; i < COSIGN_TRIES && status == TL_ERR_CERTIFICATE; i++) {
        if (t->plan->checkpoint != NULL)
            break;
        (void)nanosleep(&pause, NULL);
        status = ask_note(t, client, size, why);
    }
    return status;
}

/* Of a stopped node: its own ledger has the epochs. */
static enum tl_status note_of_replica(struct publication *t, struct tl_chain *chain,
                                      struct tl_why *why)
{
    struct tl_epochs epochs;
    enum tl_status status = tl_epochs_chain(&epochs, chain);

    if (status == TL_OK)
        status = note_from_file(t, &epochs, why);
    else
        (void)tl_why_set(why, status, "cannot read the epochs: %s", tl_status_text(status));
    tl_epochs_free(&epochs);
    return status;
}

/* ---- writing ---- */

/* "<64 hex digits>  <name>\n", as sha256sum writes it. */
static void put_sum(struct publication *t, const char *name, const struct tl_hash *sum)
{
    char hex[2u * TL_HASH_BYTES + 1u];

    tl_hex(hex, tl_bytes(sum->b, sizeof sum->b));
    tl_draft_print(&t->sums, "%s  %s\n", hex, name);
    t->files++;
}

static void add_sum(struct publication *t, const char *name, struct tl_bytes bytes)
{
    struct tl_hash sum;

    tl_hash_plain(&sum, bytes);
    put_sum(t, name, &sum);
}

/* Tiles are published; an archive is its owner's, who hands it on. */
static enum tl_file_privacy privacy_of(const struct publication *t)
{
    return t->plan->form == TL_PUBLISH_TILES ? TL_FILE_PUBLIC : TL_FILE_SECRET;
}

/* Readers keep tiles for long, and those that are there are right. */
static bool is_there(const char *path, struct tl_bytes bytes)
{
    struct tl_file_bytes found;
    bool same;

    if (!tl_file_exists(path) || tl_file_read(path, bytes.len, &found, NULL) != TL_OK)
        return false;
    same = tl_bytes_eq(tl_bytes(found.text, found.len), bytes);
    tl_file_bytes_free(&found);
    return same;
}

/* Without a sync for each of many; a reader sees all of a tile or none. */
static enum tl_status write_bytes(const struct publication *t, const char *path,
                                  struct tl_bytes bytes, struct tl_why *why)
{
    FILE *file;
    bool good;

    if (is_there(path, bytes))
        return TL_OK;
    TL_TEXT(part, "%s.part", path);
    file = tl_file_open(part, privacy_of(t), true);
    if (file == NULL)
        return tl_why_set(why, TL_ERR_IO, "cannot create '%s': %s", part, strerror(errno));
    good = fwrite(bytes.ptr, 1, bytes.len, file) == bytes.len;
    if (fclose(file) == 0 && good && rename(part, path) == 0)
        return TL_OK;
    (void)tl_why_set(why, TL_ERR_IO, "cannot write '%s': %s", path, strerror(errno));
    (void)remove(part);
    return TL_ERR_IO;
}

/* A tile's path below `out`, its directory made. */
static enum tl_status place(struct publication *t, const struct tl_tile *tile,
                            char path[TL_PATH_MAX], struct tl_why *why)
{
    char name[TL_TILE_PATH_MAX];
    char *slash;
    enum tl_status status;

    tl_tile_path(name, tile);
    if (!tl_path_join(path, TL_PATH_MAX, t->out, name))
        return tl_why_set(why, TL_ERR_LIMIT, "the path is too long");
    slash = strrchr(path, '/');
    *slash = '\0';
    status = tl_dir_make(path, privacy_of(t), why);
    *slash = '/';
    return status;
}

/* The log the leaves make must be the one that was signed. */
static bool count_leaves(struct tl_frontier *log, struct tl_bytes bundle)
{
    struct tl_bytes leaf;

    while (tl_bundle_next(&bundle, &leaf)) {
        struct tl_hash hash;

        tl_merkle_leaf(&hash, leaf);
        tl_frontier_add(log, &hash);
    }
    return bundle.len == 0;
}

static enum tl_status write_tile(struct publication *t, struct tl_chain *chain,
                                 const struct tl_tile *tile, struct tl_buf *room,
                                 struct tl_frontier *log, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = tl_tile_read(tl_chain_state(chain), tile, room);

    if (status == TL_OK && tile->level == TL_TILE_ENTRIES && !count_leaves(log, tl_buf_bytes(room)))
        status = TL_ERR_CORRUPT;
    if (status != TL_OK)
        return tl_why_set(why, status, "the ledger is shorter than its checkpoint, or damaged: %s",
                          tl_status_text(status));
    status = place(t, tile, path, why);
    if (status == TL_OK)
        status = write_bytes(t, path, tl_buf_bytes(room), why);
    if (status == TL_OK)
        add_sum(t, path + strlen(t->out) + 1, tl_buf_bytes(room));
    room->len = 0;
    t->tiles++;
    return status;
}

static enum tl_status write_tiles(struct publication *t, struct tl_chain *chain, struct tl_why *why)
{
    struct tl_tile_walk walk = {.size = t->policy.checkpoint.size};
    struct tl_buf room = tl_buf(tl_mem_new(TL_BUNDLE_BYTES_MAX, 1), TL_BUNDLE_BYTES_MAX);
    struct tl_frontier log;
    struct tl_tile tile;
    struct tl_hash root;
    enum tl_status status = TL_OK;

    tl_frontier_init(&log);
    while (status == TL_OK && tl_tile_next(&walk, &tile))
        status = write_tile(t, chain, &tile, &room, &log, why);
    tl_mem_free(room.ptr);
    tl_frontier_root(&log, &root);
    if (status == TL_OK && !tl_hash_eq(&root, &t->policy.checkpoint.root))
        return tl_why_set(why, TL_ERR_PROOF, "the checkpoint does not match this ledger's log");
    return status;
}

static enum tl_status write_named(struct publication *t, const char *name, struct tl_bytes bytes,
                                  struct tl_why *why)
{
    TL_PATH(path, t->out, name);

    add_sum(t, name, bytes);
    return tl_file_write(path, bytes, privacy_of(t), why);
}

static enum tl_status write_sums(struct publication *t, struct tl_why *why)
{
    TL_PATH(path, t->out, TL_PUBLISHED_SUMS);

    return tl_file_write(path, tl_draft_bytes(&t->sums), privacy_of(t), why);
}

/* ---- what makes it an archive ---- */

struct export_file {
    struct tl_file_writer writer;
    struct tl_hasher sum;
};

static enum tl_status write_piece(void *host, struct tl_bytes bytes)
{
    struct export_file *out = host;

    tl_hasher_put(&out->sum, bytes);
    return tl_file_writer_put(&out->writer, bytes);
}

static enum tl_status write_export(struct publication *t, struct tl_chain *chain,
                                   struct tl_why *why)
{
    const struct tl_file_bytes *genesis = &t->genesis->bytes;
    struct tl_buf scratch;
    struct export_file out;
    struct tl_export_sink sink = {write_piece, &out};
    struct tl_hash sum;
    enum tl_status status;
    TL_PATH(path, t->out, TL_PUBLISHED_EXPORT);

    status = tl_file_writer_begin(&out.writer, path, TL_FILE_SECRET, true, why);
    if (status != TL_OK)
        return status;
    tl_hasher_init(&out.sum);
    scratch = tl_buf(tl_mem_new(TL_EXPORT_FRAME_MAX, 1), TL_EXPORT_FRAME_MAX);
    status = tl_export_write(chain, tl_bytes(genesis->text, genesis->len), &sink, &scratch);
    tl_mem_free(scratch.ptr);
    if (status != TL_OK)
        (void)tl_why_set(why, status, "cannot read the ledger: %s", tl_status_text(status));
    status = tl_file_writer_end(&out.writer, status, why);
    if (status != TL_OK)
        return status;
    t->exported = true;
    tl_hasher_done(&out.sum, &sum);
    put_sum(t, TL_PUBLISHED_EXPORT, &sum);
    return TL_OK;
}

static enum tl_status write_readme(struct publication *t, struct tl_why *why)
{
    const struct tl_genesis *genesis = &t->genesis->genesis;
    char chain_id[2u * TL_HASH_BYTES + 1u];
    char text[8192];
    int len;

    tl_hex(chain_id, tl_bytes(t->genesis->chain_id.b, TL_HASH_BYTES));
    len = snprintf(text, sizeof text, t->plan->form == TL_PUBLISH_STICK ? STICK : README,
                   (int)genesis->name.len, (const char *)genesis->name.ptr, chain_id,
                   t->policy.checkpoint.size, (unsigned)genesis->members.count,
                   (unsigned)genesis->quorum);
    TL_CHECK(len > 0 && (size_t)len < sizeof text);
    return write_named(t, "README.txt", tl_bytes(text, (size_t)len), why);
}

/* The source of the independent verifiers travels in every archive. */
static const uint8_t verifier[] = {
#embed "../../../verify/tally-verify.c"
};
static const uint8_t tile_verifier[] = {
#embed "../../../verify/tally-verify-tiles.c"
};

static enum tl_status write_archive(struct publication *t, struct tl_chain *chain,
                                    struct tl_why *why)
{
    enum tl_status status = write_export(t, chain, why);

    if (status == TL_OK)
        status = write_named(t, "tally-verify.c", tl_bytes(verifier, sizeof verifier), why);
    if (status == TL_OK)
        status = write_named(t, "tally-verify-tiles.c",
                             tl_bytes(tile_verifier, sizeof tile_verifier), why);
    return status == TL_OK ? write_readme(t, why) : status;
}

/* The checkpoint comes after the tiles it speaks of, the sums after everything. */
static enum tl_status publish(struct publication *t, struct tl_chain *chain, struct tl_why *why)
{
    const struct tl_file_bytes *genesis = &t->genesis->bytes;
    enum tl_status status = tl_dir_make(t->out, privacy_of(t), why);

    if (status == TL_OK)
        status = write_tiles(t, chain, why);
    if (status == TL_OK)
        status = write_named(t, "genesis.tally", tl_bytes(genesis->text, genesis->len), why);
    if (status == TL_OK)
        status = write_named(t, TL_PUBLISHED_EPOCHS, tl_buf_bytes(&t->epochs), why);
    if (status == TL_OK)
        status = write_named(t, "policy", tl_buf_bytes(&t->policy.text), why);
    if (status == TL_OK && t->plan->form == TL_PUBLISH_ARCHIVE)
        status = write_archive(t, chain, why);
    if (status == TL_OK)
        status = write_named(t, "checkpoint", t->note, why);
    if (status == TL_OK)
        status = write_sums(t, why);
    return status;
}

/* The tiles go into a directory of their own. */
static enum tl_status publish_stick(struct publication *t, struct tl_chain *chain,
                                    struct tl_why *why)
{
    const struct tl_file_bytes *genesis = &t->genesis->bytes;
    enum tl_status status = tl_dir_make(t->plan->out, privacy_of(t), why);

    if (status != TL_OK)
        return status;
    TL_PATH(tiles, t->plan->out, "tiles");
    t->out = tiles;
    status = publish(t, chain, why);
    t->out = t->plan->out;
    if (status == TL_OK)
        status = write_named(t, "genesis.tally", tl_bytes(genesis->text, genesis->len), why);
    return status == TL_OK ? write_archive(t, chain, why) : status;
}

/* ---- where the ledger comes from ---- */

static enum tl_status publish_replica(struct publication *t, struct tl_store *store,
                                      struct tl_client *client, struct tl_why *why)
{
    struct tl_replica replica = {0};
    enum tl_status status = tl_replica_open(&replica, t->genesis, store, why);

    if (status == TL_OK)
        status = client != NULL ? tl_fetch_all(&replica, client, true, why)
                                : note_of_replica(t, replica.chain, why);
    if (status == TL_OK)
        status =
            (t->plan->form == TL_PUBLISH_STICK ? publish_stick : publish)(t, replica.chain, why);
    tl_replica_close(&replica);
    return status;
}

static enum tl_status from_node(struct publication *t, struct tl_why *why)
{
    size_t memory_bytes = t->plan->memory;
    void *memory;
    enum tl_status status = tl_workspace_connect(t->call->ws, why);

    if (status != TL_OK)
        return status;
    t->genesis = &t->call->ws->genesis;
    memory = tl_mem_new(memory_bytes, 1);
    status = note_from_node(t, t->call->ws->client, why);
    if (status == TL_OK)
        status =
            publish_replica(t, tl_store_mem_init(memory, memory_bytes), t->call->ws->client, why);
    tl_mem_free(memory);
    return status;
}

static enum tl_status from_dir(struct publication *t, struct tl_why *why)
{
    const char *dir = t->plan->dir;
    char name[TL_PATH_MAX];
    struct tl_genesis_file genesis;
    struct tl_store *store = NULL;
    enum tl_status status;

    if (t->plan->checkpoint == NULL)
        return tl_why_set(why, TL_ERR_USAGE,
                          "a stopped node cannot sign a checkpoint: give --checkpoint FILE");
    status = tl_genesis_file_in(&genesis, dir, why);
    if (status != TL_OK)
        return status;
    t->genesis = &genesis;
    status = tl_config_ledger(name, dir, why);
    if (status == TL_OK)
        status = tl_store_rocksdb_open(&store, name, TL_STORE_READ_ONLY, why);
    if (status == TL_OK)
        status = publish_replica(t, store, NULL, why);
    tl_store_rocksdb_close(store);
    tl_genesis_file_free(&genesis);
    return status;
}

static bool has_ledger(const char *dir)
{
    char path[TL_PATH_MAX];

    return tl_published_is(dir) ||
           (tl_path_join(path, sizeof path, dir, TL_PUBLISHED_EXPORT) && tl_file_exists(path));
}

/* The export marks a directory as an archive, and would keep the next attempt out. */
static void remove_export(const char *dir)
{
    TL_PATH(path, dir, TL_PUBLISHED_EXPORT);

    (void)remove(path);
}

enum tl_status tl_publish(const struct tl_call *call, const struct tl_publish_plan *plan,
                          struct tl_published *done, struct tl_why *why)
{
    struct publication *t = tl_mem_new(1, sizeof *t);
    enum tl_status status = TL_OK;

    t->plan = plan;
    t->out = plan->out;
    t->call = call;
    t->epochs = tl_buf(tl_mem_new(TL_EPOCHS_BYTES_MAX, 1), TL_EPOCHS_BYTES_MAX);
    if (plan->form != TL_PUBLISH_TILES && has_ledger(plan->out))
        status = tl_why_set(why, TL_ERR_CONFLICT, "the directory already contains an archive");
    if (status == TL_OK)
        status = plan->dir != NULL ? from_dir(t, why) : from_node(t, why);
    if (status != TL_OK && t->exported)
        remove_export(plan->out);
    *done = (struct tl_published){t->policy.checkpoint.size, t->tiles, t->files};
    tl_mem_free(t->sums.text);
    tl_mem_free(t->epochs.ptr);
    tl_epoch_policy_free(&t->policy);
    tl_mem_free(t);
    return status;
}
