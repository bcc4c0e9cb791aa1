/* tally feed: the ledger as it grows, for the member's own programs. */
#include "commands.h"

#include "result/currency_codes.h"

#include "tl/api.h"
#include "tl/feed.h"

#define WAIT_S_MAX 86400

static const struct tl_opt options[] = {
    {"from", "N", "start at record N, the `next` of the last page (default: 0)"},
    {"block", "BLOCK", "the `block` of the last page; refuses a different history"},
    {"limit", "N", "at most N records a page (default: 1000)"},
    {"wait", "SECONDS", "if nothing is new, wait this long for a record"},
    {"follow", NULL, "keep running; --json prints one page a line"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_hint hints[] = {
    {"block", "give --block the `block` of the last page, unchanged"},
    {"position", "discard what you built from the feed, and start again with --from 0"},
    {NULL, NULL}};

static enum tl_status options_read(const struct tl_args *args, struct tl_feed_request *request,
                                   struct tl_feed_position *position, struct tl_why *why)
{
    const char *block = tl_opt_value(args, "block");
    bool follow = tl_opt_given(args, "follow");
    int64_t from = 0;
    int64_t limit = 0;
    int64_t wait = 0;
    enum tl_status status =
        tl_opt_between(args, "from", (struct tl_bounds){0, INT64_MAX}, 0, &from);

    if (status == TL_OK)
        status =
            tl_opt_between(args, "limit", (struct tl_bounds){1, TL_FEED_LEAVES_MAX}, 1000, &limit);
    if (status == TL_OK && !follow)
        status = tl_opt_between(args, "wait", (struct tl_bounds){0, WAIT_S_MAX}, 0, &wait);
    if (status == TL_OK && block != NULL &&
        (block[0] == '\0' || strlen(block) >= sizeof position->block))
        return tl_why_field(why, TL_ERR_USAGE, "block", "'%s' is not HEIGHT:HASH", block);
    position->next = (uint64_t)from;
    TL_COPY(position->block, block != NULL ? block : "");
    request->limit = (uint32_t)limit;
    request->wait_ms = follow ? TL_FEED_WAIT_FOREVER : (uint64_t)wait * 1000u;
    return status == TL_OK ? tl_opt_all_read(args) : status;
}

/* A reader of an endless stream needs each page on a line of its own. */
static enum tl_status page_as_line(struct tl_call *call, const struct tl_feed_request *request,
                                   struct tl_feed_position *position, struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = tl_feed_read(call->ws, request, position, tree, why);

    if (status == TL_OK) {
        struct tl_json *shown = tl_json_with_codes(tl_sink_tree_value(tree));

        tl_json_print_line(shown, stdout);
        tl_json_free(shown);
        status = tl_emit_flush(stdout, why);
    }
    tl_sink_free(tree);
    return status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_feed_request request = {0};
    struct tl_feed_position position = {0};
    enum tl_status status = options_read(&call->args, &request, &position, why);

    while (status == TL_OK && request.wait_ms == TL_FEED_WAIT_FOREVER)
        status = call->out.format == TL_OUT_JSON
                     ? page_as_line(call, &request, &position, why)
                     : tl_feed_read(call->ws, &request, &position, call->sink, why);
    if (status == TL_OK)
        status = tl_feed_read(call->ws, &request, &position, call->sink, why);
    if (status == TL_OK && call->out.format == TL_OUT_TABLE)
        tl_note("to continue: --from %" PRIu64, position.next);
    return status;
}

const struct tl_cmd tl_feed_commands[] = {
    {.name = "feed",
     .usage = "[--from N [--block BLOCK]] [--follow]",
     .summary = "follow the ledger: what is new on your cases, in order",
     .more =
         "Each entry and decision is a record with a number that is final and the same on every\n"
         "node.  A key sees what was recorded while its member was a party to the case, including\n"
         "the record that ended that.  A key with the \"audit\" right sees everything.\n\n"
         "--json gives the records (`leaves`), the current state of the `cases` they touched\n"
         "(`party` is false if your member no longer is one), and `next`.  To process each record\n"
         "exactly once, even across crashes, store `next` in the same transaction as your "
         "results.\n"
         "Store `block` too, and pass it back.  After a restore of an older backup, the numbers\n"
         "refer to different records, and the command exits with status 20 or 21.  --follow "
         "checks\n"
         "this by itself.  For a case's records from before it came to you, use `tally case "
         "history`.",
     .example = "tally feed --from 0 --json\ntally feed --from 40991 --follow --json",
     .options = options,
     .hints = hints,
     .reads = true,
     .act = act},
    TL_CMD_END};
