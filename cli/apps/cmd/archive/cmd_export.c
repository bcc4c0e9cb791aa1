/* A whole ledger as one file: from a node, or from a stopped node's directory. */
#include "base/mem.h"
#include "commands.h"
#include "publish.h"
#include "replay/export_write.h"
#include "replay/fetch.h"
#include "replay/stopped.h"
#include "workspace/inside.h"

#include "tl/store_mem.h"

static const struct tl_opt options[] = {
    {"tiles", "OUT", "write static tiles for a web server, like `tally tiles`"},
    {"archive", "OUT", "write an archive that can be verified without a node"},
    {"stick", "OUT", "write a package for an offline auditor (see docs/concepts/auditing.md)"},
    {"checkpoint", "FILE",
     "for tiles and archives: use this signed checkpoint (default: the node's)"},
    {"dir", "DIR", "read a stopped node's directory instead of a running node"},
    {"memory", "MIB", "memory for the ledger while it is read (default: 2048)"},
    TL_OPT_TO,
    TL_OPT_END};

static enum tl_status from_node(struct tl_call *call, const char *path, size_t memory_bytes,
                                struct tl_tip *tip, struct tl_why *why)
{
    struct tl_replica replica = {0};
    void *memory;
    struct tl_store *store;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    memory = tl_mem_new(memory_bytes, 1);
    store = tl_store_mem_init(memory, memory_bytes);
    status = tl_replica_open(&replica, &call->ws->genesis, store, why);
    if (status == TL_OK)
        status = tl_fetch_all(&replica, call->ws->client, true, why);
    if (status == TL_OK)
        status = tl_export_file_write(
            replica.chain, tl_bytes(call->ws->genesis.bytes.text, call->ws->genesis.bytes.len),
            path, why);
    if (status == TL_OK)
        *tip = *tl_chain_tip(replica.chain);
    tl_replica_close(&replica);
    tl_mem_free(memory);
    return status;
}

static enum tl_status from_dir(const char *dir, const char *path, struct tl_tip *tip,
                               struct tl_why *why)
{
    struct tl_stopped stopped;
    enum tl_status status = tl_stopped_open(&stopped, dir, TL_STORE_READ_ONLY, why);
    const struct tl_file_bytes *genesis = &stopped.genesis.bytes;

    if (status != TL_OK)
        return status;
    status = tl_export_file_write(stopped.replica.chain, tl_bytes(genesis->text, genesis->len),
                                  path, why);
    if (status == TL_OK)
        *tip = *tl_chain_tip(stopped.replica.chain);
    tl_stopped_close(&stopped);
    return status;
}

/* Sets *out to NULL if no directory form is requested. */
static enum tl_status read_form(const struct tl_call *call, const char **out,
                                enum tl_publish_form *form, struct tl_why *why)
{
    static const struct {
        const char *option;
        enum tl_publish_form form;
    } forms[] = {
        {"tiles", TL_PUBLISH_TILES}, {"archive", TL_PUBLISH_ARCHIVE}, {"stick", TL_PUBLISH_STICK}};

    *out = NULL;
    for (size_t i = 0; i < TL_COUNT(forms); i++) {
        if (!tl_opt_given(&call->args, forms[i].option))
            continue;
        if (*out != NULL)
            return tl_why_set(why, TL_ERR_USAGE,
                              "give only one of --tiles, --archive and --stick; an archive or a "
                              "stick includes the tiles");
        *out = tl_opt_value(&call->args, forms[i].option);
        *form = forms[i].form;
    }
    return TL_OK;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("file", "file", TEXT), TL_COLUMN("height", "height", NUMBER),
        TL_COLUMN("leaves", "records", NUMBER), TL_COLUMN_END};
    const char *dir = tl_opt_value(&call->args, "dir");
    struct tl_tip tip = {0};
    struct tl_json *row;
    int64_t memory_mib = 2048;
    const char *out;
    enum tl_publish_form form = TL_PUBLISH_TILES;
    enum tl_status status = read_form(call, &out, &form, why);

    if (status == TL_OK)
        status = tl_cmd_words(call, out == NULL, out == NULL, "the file to write");
    if (status == TL_OK && out != NULL)
        return tl_publish_command(call, out, form, why);
    if (status == TL_OK && dir == NULL)
        status = tl_opt_between(&call->args, "memory", (struct tl_bounds){1, 1 << 20}, 2048,
                                &memory_mib);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    if (tl_file_exists(call->args.word[0]))
        return tl_failed(why, TL_ERR_IO, "give the name of a new file",
                         "cannot export to '%s': the file already exists", call->args.word[0]);
    status = dir != NULL ? from_dir(dir, call->args.word[0], &tip, why)
                         : from_node(call, call->args.word[0], (size_t)memory_mib << 20, &tip, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot export to '%s'", call->args.word[0]);
    row = TL_OBJECT(TL_STR("file", call->args.word[0]), TL_INT("height", (int64_t)tip.height),
                    TL_INT("leaves", (int64_t)tip.log_size));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

const struct tl_cmd tl_export_commands[] = {
    {.name = "export",
     .usage = "FILE | --tiles OUT | --archive OUT | --stick OUT",
     .summary = "write the whole ledger to a file that anyone can audit",
     .more = "Fetches the blocks from a node and replays them, or reads them from a stopped node's "
             "directory with --dir. FILE is never overwritten.\n\nAn archive is a directory with "
             "the export, tiles, a cosigned checkpoint, the signing policy, the source of an "
             "independent verifier and a README. `tally audit OUT` verifies all of it. A stick has "
             "the same content, in the layout that docs/concepts/auditing.md describes.",
     .example = "tally export ledger.export\n"
                "tally export --archive archive-2026",
     .options = options,
     TL_TAKES(0, 1, ""),
     .act = run},
    TL_CMD_END};
