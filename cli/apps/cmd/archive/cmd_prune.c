/* Old bodies of a stopped member's ledger, let go. */
#include "call/owner.h"
#include "commands.h"
#include "private.h"

#define KEEP_BLOCKS 2000

static const struct tl_opt options[] = {
    {"keep", "BLOCKS", "keep this many of the newest blocks (default: 2000)"},
    {"archive", "DIR", "an archive of the blocks to remove; it is verified first"},
    {"without-archive", NULL, "prune without checking an archive; needs --where"},
    {"where", "TEXT",
     "where to get pruned blocks, such as a URL; the node tells clients that ask for them"},
    {"dry-run", NULL, "run the checks and show the result, but remove nothing"},
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("height", "blocks kept from", NUMBER),
    TL_COLUMN("leaf", "records kept from", LEAF),
    TL_COLUMN("held_cases", "cases on hold or erased", NUMBER),
    TL_COLUMN("held_blocks", "blocks kept for them", NUMBER),
    TL_COLUMN("held_leaves", "records kept for them", NUMBER),
    TL_COLUMN("bytes_before", "bytes before", NUMBER),
    TL_COLUMN("bytes_after", "bytes after", NUMBER),
    TL_COLUMN_END};

/* Nothing is dropped on a mere default: a copy that is checked, or a word for one. */
static enum tl_status read_request(struct tl_call *call, struct tl_prune_request *request)
{
    bool without = tl_opt_given(&call->args, "without-archive");
    int64_t keep = KEEP_BLOCKS;
    enum tl_status status =
        tl_opt_between(&call->args, "keep", (struct tl_bounds){1, INT64_MAX}, KEEP_BLOCKS, &keep);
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
                      without ? "give either --archive or --without-archive, not both"
                              : "it needs an archive of the blocks to remove");
        return TL_ERR_USAGE;
    }
    if (without && request->where == NULL) {
        (void)tl_fail(TL_ERR_USAGE, "give --where TEXT",
                      "cannot prune '%s' without an archive: clients would not know where to get "
                      "the pruned blocks",
                      request->dir);
        return TL_ERR_USAGE;
    }
    if (request->where == NULL)
        request->where = "this member's archive, or another member";
    return TL_OK;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct tl_prune_request request = {0};
    struct tl_prune_outcome outcome;
    struct tl_json *row;
    enum tl_status status = read_request(call, &request);

    if (status != TL_OK)
        return status;
    status = tl_owner_follow(request.dir, why);
    if (status == TL_OK)
        status = tl_prune_run(&request, &outcome, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot prune '%s'", request.dir);
    if (request.dry)
        tl_note("dry run: nothing was removed");
    row =
        TL_OBJECT(TL_INT("height", (int64_t)outcome.height), TL_INT("leaf", (int64_t)outcome.leaf),
                  TL_INT("held_cases", (int64_t)outcome.held_cases),
                  TL_INT("held_blocks", (int64_t)outcome.held_blocks),
                  TL_INT("held_leaves", (int64_t)outcome.held_leaves),
                  TL_INT("bytes_before", (int64_t)outcome.bytes_before),
                  TL_INT("bytes_after", (int64_t)outcome.bytes_after));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

const struct tl_cmd tl_prune_commands[] = {
    {.name = "prune",
     .usage = "DIR --archive DIR | --without-archive --where TEXT [--keep BLOCKS]",
     .summary = "remove old blocks of a stopped member; proofs still work",
     .more =
         "Removes block bodies and records older than --keep, and frees their disk space. Headers, "
         "certificates and the Merkle tree stay, so every proof and receipt still verifies. So do "
         "all records of a case under a legal hold or an erasure order, and every block after the "
         "last certificate. When a client asks for a pruned record, the node says where to get it. "
         "An interruption leaves the ledger intact: run the command again to finish.",
     .example = "tally prune bank --archive archive --keep 5000",
     .options = options,
     TL_TAKES(1, 1, "the member's directory"),
     .act = run},
    TL_CMD_END};
