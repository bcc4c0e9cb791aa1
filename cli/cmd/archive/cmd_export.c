/* A whole ledger as one file: from a node, or from a stopped node's directory. */
#include "base/mem.h"
#include "call/connect.h"
#include "commands.h"
#include "publish.h"
#include "replay/fetch.h"
#include "replay/stopped.h"

#include "tl/export.h"
#include "tl/file_stream.h"
#include "tl/store_mem.h"

#include <inttypes.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"tiles", "OUT", "write static tiles any web server can serve, as `tally tiles` does"},
    {"archive", "OUT", "write an archive: all that is needed to verify for ever, with no node"},
    {"stick", "OUT", "write what an auditor without a node needs, as docs/AUDITOR.md reads it"},
    {"checkpoint", "FILE", "of tiles and archives: this signed one (default: the node's)"},
    {"dir", "DIR", "read a stopped node's directory instead of asking a node"},
    {"memory", "MIB", "room for the ledger while it is put together (default: 2048)"},
    TL_OPT_TO,
    TL_OPT_END};

static enum tl_status write_file(struct tl_replica *replica, struct tl_bytes genesis,
                                 const char *path, struct tl_why *why)
{
    struct tl_file_writer writer;
    struct tl_export_sink sink = {tl_file_writer_put, &writer};
    struct tl_buf scratch;
    enum tl_status status = tl_file_writer_begin(&writer, path, TL_FILE_SECRET, false, why);

    if (status != TL_OK)
        return status;
    scratch = tl_buf(tl_mem_new(TL_EXPORT_FRAME_MAX, 1), TL_EXPORT_FRAME_MAX);
    status = tl_export_write(replica->chain, genesis, &sink, &scratch);
    tl_mem_free(scratch.ptr);
    if (status != TL_OK)
        (void)tl_why_set(why, status, "the ledger cannot be read: %s", tl_status_text(status));
    return tl_file_writer_end(&writer, status, why);
}

static enum tl_status from_node(struct tl_call *call, const char *path, size_t memory_bytes,
                                struct tl_tip *tip, struct tl_why *why)
{
    struct tl_connection connection;
    struct tl_replica replica = {0};
    void *memory;
    struct tl_store *store;
    enum tl_status status = tl_connect(&connection, &call->args);

    if (status != TL_OK)
        return status;
    memory = tl_mem_new(memory_bytes, 1);
    store = tl_store_mem_init(memory, memory_bytes);
    status = tl_replica_open(&replica, &connection.genesis, store, why);
    if (status == TL_OK)
        status = tl_fetch_all(&replica, connection.client, why);
    if (status == TL_OK)
        status = write_file(&replica,
                            tl_bytes(connection.genesis.bytes.text, connection.genesis.bytes.len),
                            path, why);
    if (status == TL_OK)
        *tip = *tl_chain_tip(replica.chain);
    tl_replica_close(&replica);
    tl_mem_free(memory);
    tl_disconnect(&connection);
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
    status = write_file(&stopped.replica, tl_bytes(genesis->text, genesis->len), path, why);
    if (status == TL_OK)
        *tip = *tl_chain_tip(stopped.replica.chain);
    tl_stopped_close(&stopped);
    return status;
}

/* Not one file but a directory; -1: none was asked for. */
static int run_published(struct tl_call *call)
{
    static const struct {
        const char *option;
        enum tl_publish_form form;
    } forms[] = {
        {"tiles", TL_PUBLISH_TILES}, {"archive", TL_PUBLISH_ARCHIVE}, {"stick", TL_PUBLISH_STICK}};
    const char *out = NULL;
    enum tl_publish_form form = TL_PUBLISH_TILES;
    enum tl_status status;

    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        if (!tl_opt_given(&call->args, forms[i].option))
            continue;
        if (out != NULL)
            return tl_fail(TL_ERR_USAGE, NULL,
                           "archives and sticks have tiles in them: give '--%s' alone",
                           forms[i].option);
        out = tl_opt_value(&call->args, forms[i].option);
        form = forms[i].form;
    }
    if (out == NULL)
        return -1;
    status = tl_cmd_words(call, 0, 0, "no file beside --tiles, --archive or --stick");
    return status == TL_OK ? tl_publish_command(call, out, form) : tl_status_exit(status);
}

static int run(struct tl_call *call)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("file", "file", TEXT), TL_COLUMN("height", "height", NUMBER),
        TL_COLUMN("leaves", "leaves", NUMBER), TL_COLUMN_END};
    const char *dir = tl_opt_value(&call->args, "dir");
    struct tl_why why = {0};
    struct tl_tip tip = {0};
    struct tl_json *row;
    int64_t memory_mib = 2048;
    int published = run_published(call);
    enum tl_status status;

    if (published >= 0)
        return published;
    status = tl_cmd_words(call, 1, 1, "the file to write");
    if (status == TL_OK)
        status = tl_opt_between(&call->args, "memory", (struct tl_bounds){1, 1 << 20}, 2048,
                                &memory_mib);
    if (status != TL_OK)
        return tl_status_exit(status);
    if (tl_file_exists(call->args.word[0]))
        return tl_fail(TL_ERR_IO, "give the name of a new file",
                       "cannot export to '%s': there is such a file already", call->args.word[0]);
    status = dir != NULL
                 ? from_dir(dir, call->args.word[0], &tip, &why)
                 : from_node(call, call->args.word[0], (size_t)memory_mib << 20, &tip, &why);
    if (status != TL_OK)
        return why.text[0] == '\0' ? tl_status_exit(status)
                                   : tl_fail(status, NULL, "cannot export to '%s': %s",
                                             call->args.word[0], why.text);
    row = tl_json_object();
    tl_json_set_str(row, "file", call->args.word[0]);
    tl_json_set_int(row, "height", (int64_t)tip.height);
    tl_json_set_int(row, "leaves", (int64_t)tip.log_size);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
    return 0;
}

const struct tl_cmd tl_cmd_export = {
    .name = "export",
    .usage = "FILE | --tiles OUT | --archive OUT | --stick OUT",
    .summary = "write a whole ledger into one file anybody can audit",
    .more =
        "Blocks come from a node and are executed again here; with --dir they come from a\n"
        "stopped node's directory.  FILE is never overwritten.  An archive is a directory with\n"
        "the export, tiles, a cosigned checkpoint, policy, the source of a verifier and a README\n"
        "for a stranger; `tally audit OUT` reads all of it back.  A stick holds the same as\n"
        "docs/AUDITOR.md walks through it.",
    .example = "tally export ledger.export\n"
               "tally export --archive archive-2026",
    .options = options,
    .run = run};
