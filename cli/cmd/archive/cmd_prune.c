/* Old bodies of a stopped member's ledger, let go. */
#include "call/owner.h"
#include "commands.h"
#include "prune_run.h"

#include <stdint.h>

#define KEEP_BLOCKS 2000

static const struct tl_opt options[] = {
    {"keep", "BLOCKS", "the newest so many blocks stay whole (default: 2000)"},
    {"archive", "DIR", "the archive that has what goes; it is checked before anything is dropped"},
    {"without-archive", NULL, "no archive is checked: say with --where who has what goes"},
    {"where", "TEXT", "what the node tells who asks for what is gone, an address for instance"},
    {"dry-run", NULL, "check everything, say what would go, drop nothing"},
    TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("height", "blocks are whole from", NUMBER),
                                           TL_COLUMN("leaf", "leaves are kept from", NUMBER),
                                           TL_COLUMN("held_cases", "cases that must stay", NUMBER),
                                           TL_COLUMN("held_blocks", "blocks kept for them", NUMBER),
                                           TL_COLUMN("held_leaves", "leaves kept for them", NUMBER),
                                           TL_COLUMN("bytes_before", "bytes before", NUMBER),
                                           TL_COLUMN("bytes_after", "bytes after", NUMBER),
                                           TL_COLUMN_END};

/* Nothing is dropped on a mere default: a copy that is checked, or a word for one. */
static enum tl_status read_request(struct tl_call *call, struct tl_prune_request *request)
{
    bool without = tl_opt_given(&call->args, "without-archive");
    int64_t keep = KEEP_BLOCKS;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the member's directory");

    if (status == TL_OK)
        status = tl_opt_between(&call->args, "keep", (struct tl_bounds){1, INT64_MAX}, KEEP_BLOCKS,
                                &keep);
    if (status != TL_OK)
        return status;
    *request = (struct tl_prune_request){.dir = call->args.word[0],
                                         .archive = tl_opt_value(&call->args, "archive"),
                                         .where = tl_opt_value(&call->args, "where"),
                                         .keep = (uint64_t)keep,
                                         .dry = tl_opt_given(&call->args, "dry-run")};
    if ((request->archive == NULL) != without) {
        (void)tl_fail(TL_ERR_USAGE,
                      "give --archive DIR, made with tally export --archive, or "
                      "--without-archive --where TEXT",
                      "cannot prune '%s': %s", request->dir,
                      without ? "--archive and --without-archive exclude each other"
                              : "it needs an archive of what would go");
        return TL_ERR_USAGE;
    }
    if (without && request->where == NULL) {
        (void)tl_fail(TL_ERR_USAGE, "give --where TEXT",
                      "cannot prune '%s' without an archive: nobody would know who has what goes",
                      request->dir);
        return TL_ERR_USAGE;
    }
    if (request->where == NULL)
        request->where = "this member's archive, or another member";
    return TL_OK;
}

static int run(struct tl_call *call)
{
    struct tl_prune_request request = {0};
    struct tl_prune_outcome outcome;
    struct tl_why why = {0};
    struct tl_json *row;
    enum tl_status status = read_request(call, &request);

    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_owner_follow(request.dir, &why);
    if (status == TL_OK)
        status = tl_prune_run(&request, &outcome, &why);
    if (status != TL_OK)
        return why.text[0] == '\0'
                   ? tl_status_exit(status)
                   : tl_fail(status, NULL, "cannot prune '%s': %s", request.dir, why.text);
    row = tl_json_object();
    tl_json_set_int(row, "height", (int64_t)outcome.height);
    tl_json_set_int(row, "leaf", (int64_t)outcome.leaf);
    tl_json_set_int(row, "held_cases", (int64_t)outcome.held_cases);
    tl_json_set_int(row, "held_blocks", (int64_t)outcome.held_blocks);
    tl_json_set_int(row, "held_leaves", (int64_t)outcome.held_leaves);
    tl_json_set_int(row, "bytes_before", (int64_t)outcome.bytes_before);
    tl_json_set_int(row, "bytes_after", (int64_t)outcome.bytes_after);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
    return 0;
}

const struct tl_cmd tl_cmd_prune = {
    .name = "prune",
    .usage = "DIR --archive DIR | --without-archive --where TEXT [--keep BLOCKS]",
    .summary = "drop old blocks of a stopped member, keep what proves",
    .more = "Bodies of blocks and leaves that are older than --keep go, and their room is given\n"
            "back.  Headers, certificates and the log's tree stay, so every proof can still be\n"
            "made and every receipt verifies; so does all of a case under a legal hold, and of a\n"
            "person whose erasure was ordered.  Nothing goes above the last certificate.  A node\n"
            "that is asked for what is gone says so, and where it can be had.  Cut off at any\n"
            "moment, the ledger is whole; the same command does the rest.",
    .example = "tally prune bank --archive archive --keep 5000",
    .options = options,
    .run = run};
