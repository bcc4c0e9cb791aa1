/* Teaches the book a member's own numbers from a file, without importing it. */
#include "base/mem.h"
#include "call/connect.h"
#include "commands.h"
#include "tl/json.h"

#include "import/batch.h"

#include <inttypes.h>

static const struct tl_opt options[] = {
    {"map", "FILE", "the mapping that the file was imported with"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    {"quarantine", "FILE", "where rows go that cannot be read (default: names.quarantine.csv)"},
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("rows", "rows read", NUMBER), TL_COLUMN("rejected", "  rejected", NUMBER),
    TL_COLUMN("learnt", "numbers learnt", NUMBER),
    TL_COLUMN("without_case", "numbers without a case", NUMBER), TL_COLUMN_END};

static enum tl_status learn(struct tl_call *call, struct tl_map *map,
                            const struct tl_connection *connection, uint64_t *rejected,
                            struct tl_why *why)
{
    const char *quarantine = tl_opt_value(&call->args, "quarantine");
    struct tl_batch batch;
    struct tl_json *row;
    uint64_t fresh = 0;
    uint64_t missing = 0;
    enum tl_status status =
        tl_batch_read(&batch, map,
                      &(struct tl_batch_source){
                          .path = call->args.word[0],
                          .quarantine = quarantine != NULL ? quarantine : "names.quarantine.csv",
                          .temp_dir = tl_temp_dir(),
                          .listener = &tl_say_listener},
                      why);

    if (status != TL_OK)
        return status;
    status = tl_batch_names_missing(&batch.names, connection->client, &missing, why);
    if (status == TL_OK)
        status = tl_batch_names_keep(&batch.names, &connection->genesis.chain_id, &fresh, why);
    if (status == TL_OK) {
        row = tl_json_object();
        tl_json_set_int(row, "rows", (int64_t)batch.rows);
        tl_json_set_int(row, "rejected", (int64_t)batch.rejected);
        tl_json_set_int(row, "learnt", (int64_t)fresh);
        tl_json_set_int(row, "without_case", (int64_t)missing);
        tl_out_one(&call->out, columns, row);
        tl_json_free(row);
    }
    if (status == TL_OK && missing > 0)
        tl_note("the ledger has no case of yours for %" PRIu64
                " of these numbers, so they name nothing yet: was the file imported with '%s', and "
                "with its salt?",
                missing, tl_opt_value(&call->args, "map"));
    *rejected = batch.rejected;
    tl_batch_free(&batch);
    return status;
}

static int run(struct tl_call *call)
{
    const char *path = tl_opt_value(&call->args, "map");
    struct tl_map *map = tl_mem_new(1, sizeof *map);
    struct tl_connection connection;
    struct tl_why why = {0};
    uint64_t rejected = 0;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the file that was imported");

    if (status == TL_OK && path == NULL) {
        (void)tl_fail(TL_ERR_USAGE, "it says which case each number is", "missing: --map");
        status = TL_ERR_USAGE;
    }
    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK) {
        tl_mem_free(map);
        return tl_status_exit(status);
    }
    status = tl_map_load(map, path, &why);
    if (status == TL_OK) {
        map->sheet = tl_opt_value(&call->args, "sheet");
        status = learn(call, map, &connection, &rejected, &why);
        tl_map_free(map);
    }
    tl_disconnect(&connection);
    tl_mem_free(map);
    if (status != TL_OK)
        return tl_fail(status, NULL, "cannot learn from '%s': %s", call->args.word[0], why.text);
    return tl_status_exit(rejected > 0 ? TL_ERR_PARTIAL : TL_OK);
}

const struct tl_cmd tl_cmd_book_names = {
    .name = "book names",
    .usage = "FILE --map MAP",
    .summary = "learn your own numbers from a file that was imported",
    .more =
        "Imports tell the book your own numbers by themselves.  This is for those that were made\n"
        "elsewhere, or before: nothing is recorded.  Numbers for which the ledger has no case\n"
        "of yours are counted, and name nothing until it has one.",
    .example = "tally book names invoices.csv --map invoices.yaml",
    .options = options,
    .run = run};
