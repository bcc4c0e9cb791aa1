/* Finds out what a path holds (export, node, tiles, archive), audits it, and prints the outcome. */
#include "audit_run.h"

#include "tl/books.h"
#include "tl/config.h"
#include "tl/keys.h"
#include "tl/memberdir.h"
#include "tl/store_mem.h"
#include "tl/store_rocksdb.h"

#include "archive/publish.h"
#include "base/mem.h"
#include "base/path.h"
#include "call/say.h"
#include "client/member_words.h"
#include "replay/export_file.h"
#include "replay/replica.h"
#include "replay/snapshot_load.h"
#include "show/show.h"

#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

/* Everything an audit needs beside its source. */
struct auditor {
    struct tl_audit_config config;
    struct tl_books books;
    struct tl_progress progress;
    struct tl_hash trusted;
    void *scratch_memory;
    void *memory;
    void *contract_memory;
    const struct tl_checkpoint *checkpoint; /* that the log must have gone through, or NULL */
    bool went_through;
};

static bool on_block(void *host, const struct tl_audit_report *report)
{
    struct auditor *a = host;

    tl_progress_step(&a->progress, report->counts.blocks);
    if (a->checkpoint != NULL && report->tip.log_size == a->checkpoint->size)
        a->went_through = tl_hash_eq(&report->tip.log_root, &a->checkpoint->root);
    return true;
}

static enum tl_status on_books(void *host, struct tl_overlay *state, const char **why)
{
    return tl_books_check(&((struct auditor *)host)->books, state, why);
}

static void auditor_init(struct auditor *a, const struct tl_genesis_file *genesis,
                         const struct tl_audit_plan *plan)
{
    struct tl_contract_config rules = {.genesis = &genesis->genesis};

    *a = (struct auditor){0};
    a->contract_memory = tl_mem_new(1, tl_contract_bytes());
    a->scratch_memory = tl_mem_new(plan->memory, 1);
    a->config = (struct tl_audit_config){
        .executor = tl_contract_executor(tl_contract_init(a->contract_memory, &rules)),
        .scratch = tl_store_mem_init(a->scratch_memory, plan->memory),
        .progress = on_block,
        .books = on_books,
        .host = a,
        .resume = plan->from != NULL,
        .block_bytes = TL_BLOCK_ROOM_BYTES};
    a->memory = tl_mem_new(1, tl_audit_bytes(&a->config));
    tl_progress_start(&a->progress, &tl_say_listener, "auditing blocks", 0);
}

static void auditor_fini(struct auditor *a)
{
    tl_progress_end(&a->progress);
    tl_mem_free(a->memory);
    tl_mem_free(a->scratch_memory);
    tl_mem_free(a->contract_memory);
}

static struct tl_json *leaf_json(const struct tl_genesis *genesis, uint64_t index,
                                 struct tl_bytes leaf)
{
    struct tl_json *row = leaf.len == 0 ? NULL : tl_show_leaf(genesis, index, leaf);

    if (row == NULL && leaf.len != 0)
        row = TL_OBJECT(TL_TREE("bytes", tl_json_hex(leaf)));
    if (row != NULL)
        tl_show_summary(row);
    return row;
}

static enum tl_status audit(struct auditor *a, const struct tl_audit_source *source,
                            const struct tl_genesis *genesis, struct tl_audit_outcome *outcome,
                            struct tl_why *why)
{
    const struct tl_audit_report *report = &outcome->report;
    uint64_t start_ms = tl_clock_mono_ms();
    enum tl_status status = tl_audit_run(&a->config, source, a->memory, &outcome->report);

    outcome->time_ms = tl_clock_mono_ms() - start_ms;
    if (status == TL_OK)
        return TL_OK;
    outcome->derived = leaf_json(genesis, report->leaf, report->derived);
    outcome->recorded = leaf_json(genesis, report->leaf, report->recorded);
    return tl_why_set(why, status, "%s", report->text);
}

static enum tl_status begin_at(struct auditor *a, const struct tl_audit_plan *plan,
                               const struct tl_genesis_file *genesis, struct tl_why *why)
{
    struct tl_why reason = {0};
    uint64_t height;
    enum tl_status status = TL_OK;

    if (plan->from != NULL)
        status = tl_snapshot_load(a->config.scratch, plan->from, genesis, &height, &reason);
    return status == TL_OK
               ? TL_OK
               : tl_why_set(why, status, "cannot start from '%s': %s", plan->from, reason.text);
}

void tl_audit_outcome_free(struct tl_audit_outcome *outcome)
{
    tl_json_free(outcome->derived);
    tl_json_free(outcome->recorded);
    outcome->derived = outcome->recorded = NULL;
}

void tl_audit_outcome_name(struct tl_audit_outcome *outcome, const struct tl_genesis_file *file)
{
    const struct tl_genesis *genesis = &file->genesis;
    const bool known = outcome->report.voters != 0;
    struct tl_json *successor = tl_successions_words(genesis);

    TL_FORMAT(outcome->name, "%.*s", (int)genesis->name.len, (const char *)genesis->name.ptr);
    TL_COPY(outcome->successor, successor != NULL ? tl_json_chars(successor) : "");
    tl_genesis_file_id(&outcome->report.chain_id, tl_bytes(file->bytes.text, file->bytes.len));
    outcome->members = known ? outcome->report.voters : genesis->members.count;
    outcome->quorum = known ? outcome->report.quorum : genesis->quorum;
    tl_json_free(successor);
}

/* ---- an export ---- */

static enum tl_status audit_export(struct tl_audit_outcome *outcome, const char *path,
                                   const struct tl_genesis_file *trusted,
                                   const struct tl_checkpoint *checkpoint,
                                   const struct tl_audit_plan *plan, struct tl_why *why)
{
    struct tl_export_file export;
    struct tl_audit_source pieces;
    struct auditor a;
    enum tl_status status = tl_export_file_open(&export, path, why);

    if (status != TL_OK)
        return status;
    auditor_init(&a, &export.genesis, plan);
    a.config.chain_id = trusted != NULL ? &trusted->chain_id : NULL;
    a.config.trusted = trusted != NULL ? &trusted->genesis : NULL;
    a.checkpoint = checkpoint;
    pieces = tl_export_file_pieces(&export);
    status = begin_at(&a, plan, &export.genesis, why);
    if (status == TL_OK)
        status = audit(&a, &pieces, &export.genesis.genesis, outcome, why);
    if (status == TL_OK && checkpoint != NULL && !a.went_through)
        status = tl_why_set(why, TL_ERR_PROOF, "the checkpoint does not match this log");
    tl_audit_outcome_name(outcome, &export.genesis);
    auditor_fini(&a);
    return tl_export_file_close(&export, status, why);
}

/* ---- a stopped node's directory ---- */

/* What a node has stored must be what the replay built; of an audit that began at
 * a snapshot only the state, since indexes of what came before are not in it. */
static enum tl_status compare_stores(const struct auditor *a, struct tl_store *store,
                                     struct tl_why *why)
{
    const uint8_t end = a->config.resume ? TL_STATE_KEY_PLAIN : TL_KEY_BLOCK;
    struct tl_audit_difference first;
    char hex[2u * TL_STORE_KEY_MAX + 1u] = "";
    enum tl_status status = tl_audit_compare(a->config.scratch, store, end, &first);

    if (status == TL_OK)
        return TL_OK;
    tl_hex(hex, tl_bytes(first.key, first.key_len));
    return tl_why_set(why, status,
                      "the stored state differs from the replayed state, first at key %s", hex);
}

static enum tl_status audit_store(struct tl_audit_outcome *outcome, struct tl_store *store,
                                  const struct tl_genesis_file *genesis,
                                  const struct tl_audit_plan *plan, struct tl_why *why)
{
    struct tl_audit_store state;
    struct tl_audit_source pieces;
    struct tl_replica replica;
    struct auditor a;
    enum tl_status status = tl_replica_open(&replica, genesis, store, why);

    if (status != TL_OK)
        return status;
    status = tl_audit_store_init(&state, replica.chain,
                                 tl_bytes(genesis->bytes.text, genesis->bytes.len));
    if (status != TL_OK) {
        tl_replica_close(&replica);
        return tl_why_set(why, status, "no block of this ledger is final yet");
    }
    auditor_init(&a, genesis, plan);
    pieces = tl_audit_store_source(&state);
    status = begin_at(&a, plan, genesis, why);
    if (status == TL_OK)
        status = audit(&a, &pieces, &genesis->genesis, outcome, why);
    if (status == TL_OK && outcome->report.tip.height == tl_chain_tip(replica.chain)->height)
        status = compare_stores(&a, store, why);
    tl_audit_outcome_name(outcome, genesis);
    auditor_fini(&a);
    tl_replica_close(&replica);
    return status;
}

/* ---- a directory: whose genesis comes with it ---- */

static enum tl_status genesis_of(struct tl_genesis_file *genesis,
                                 const struct tl_genesis_file *trusted, const char *dir,
                                 struct tl_why *why)
{
    enum tl_status status = tl_genesis_file_in(genesis, dir, why);

    if (status != TL_OK || trusted == NULL)
        return status;
    status = tl_genesis_file_trust(genesis, trusted, why);
    tl_genesis_file_free(genesis);
    /* A predecessor's directory must not go on past the break. */
    return status == TL_OK
               ? tl_genesis_file_of(genesis, tl_bytes(trusted->bytes.text, trusted->bytes.len), why)
               : status;
}

static enum tl_status audit_node(struct tl_audit_outcome *outcome,
                                 const struct tl_genesis_file *genesis,
                                 const struct tl_audit_plan *plan, struct tl_why *why)
{
    char name[TL_PATH_MAX];
    struct tl_store *store = NULL;
    enum tl_status status = tl_config_ledger(name, plan->path, why);

    if (status == TL_OK)
        status = tl_store_rocksdb_open(&store, name, TL_STORE_READ_ONLY, why);
    if (status == TL_OK)
        status = audit_store(outcome, store, genesis, plan, why);
    tl_store_rocksdb_close(store);
    return status;
}

/* Tiles and checkpoint first; the export of an archive or a stick must be of the same log. */
static enum tl_status audit_published(struct tl_audit_outcome *outcome, const char *tiles,
                                      const struct tl_genesis_file *genesis,
                                      const struct tl_audit_plan *plan, struct tl_why *why)
{
    struct tl_checkpoint checkpoint;
    struct tl_published found;
    enum tl_status status = tl_published_audit(tiles, genesis, &checkpoint, &found, why);

    if (status != TL_OK)
        return status;
    TL_PATH(name, plan->path, TL_PUBLISHED_EXPORT);
    /* A stick without its export is damaged, and must not pass as mere tiles. */
    outcome->only_tiles = tiles == plan->path && access(name, F_OK) != 0 && errno == ENOENT;
    outcome->report.tip.log_root = checkpoint.root;
    outcome->report.counts.leaves = checkpoint.size;
    tl_audit_outcome_name(outcome, genesis);
    if (!outcome->only_tiles)
        status = audit_export(outcome, name, genesis, &checkpoint, plan, why);
    outcome->tiles = found.tiles;
    outcome->files = found.files;
    return status;
}

/* A stick has its tiles in a folder, beside the export.  A member's directory may have such a
 * folder too, but it also has keys. */
static bool is_stick(const char *dir, char tiles[TL_PATH_MAX])
{
    char keys[TL_PATH_MAX];

    return tl_path_join(tiles, TL_PATH_MAX, dir, "tiles") && tl_file_exists(tiles) &&
           tl_memberdir_path(keys, sizeof keys, dir, TL_MEMBERDIR_KEYS) && !tl_file_exists(keys);
}

static enum tl_status audit_dir(struct tl_audit_outcome *outcome,
                                const struct tl_genesis_file *trusted,
                                const struct tl_audit_plan *plan, struct tl_why *why)
{
    struct tl_genesis_file genesis = {0};
    char tiles[TL_PATH_MAX];
    enum tl_status status = genesis_of(&genesis, trusted, plan->path, why);

    if (status == TL_OK && tl_published_is(plan->path))
        status = audit_published(outcome, plan->path, &genesis, plan, why);
    else if (status == TL_OK && is_stick(plan->path, tiles))
        status = audit_published(outcome, tiles, &genesis, plan, why);
    else if (status == TL_OK)
        status = audit_node(outcome, &genesis, plan, why);
    tl_file_bytes_free(&genesis.bytes);
    return status;
}

enum tl_status tl_audit_path(struct tl_audit_outcome *outcome, const struct tl_audit_plan *plan,
                             struct tl_why *why)
{
    struct tl_genesis_file trusted = {0};
    const struct tl_genesis_file *anchor = plan->genesis != NULL ? &trusted : NULL;
    struct tl_why reason = {0};
    struct stat info;
    enum tl_status status = TL_OK;

    *outcome = (struct tl_audit_outcome){0};
    if (stat(plan->path, &info) != 0)
        return tl_why_set(why, TL_ERR_IO, "%s", strerror(errno));
    if (plan->genesis != NULL)
        status = tl_genesis_file_read(&trusted, plan->genesis, &reason);
    if (status != TL_OK)
        return tl_why_set(why, status, "cannot use genesis file '%s': %s", plan->genesis,
                          reason.text);
    status = S_ISDIR(info.st_mode) ? audit_dir(outcome, anchor, plan, why)
                                   : audit_export(outcome, plan->path, anchor, NULL, plan, why);
    tl_genesis_file_free(&trusted);
    return status;
}
