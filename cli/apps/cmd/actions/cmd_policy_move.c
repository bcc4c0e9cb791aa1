/* Moves open cases to a policy's newest version, after the owner has seen what changes. */
#include "commands.h"
#include "setup/ask.h"

#include "tl/actions.h"

#include <strings.h>

static const struct tl_opt options[] = {{"yes", NULL, "move them without asking"},
                                        {"dry-run", NULL, "only show what would move"},
                                        TL_BOOK_OPTIONS,
                                        TL_OPT_END};
static const struct tl_hint hints[] = {
    {"confirm", "add --yes to move them"}, {"policy", "see: tally policy show"}, {NULL, NULL}};

static bool confirm(void *host, const struct tl_json *versions)
{
    char answer[8];

    /* The result shows the changes too, so only a question needs them first. */
    if (*(const bool *)host || !tl_ask_can())
        return *(const bool *)host;
    TL_EACH_ITEM (row, versions) {
        const char *name = tl_json_get_chars(row, "policy");

        tl_note("%s: %" PRId64 " open cases follow version %" PRId64 ". Version %" PRId64 " %s.",
                name, tl_json_get_int(row, "cases"), tl_json_get_int(row, "from"),
                tl_json_get_int(row, "to"), tl_json_get_chars(row, "changes"));
        tl_note("For the effect on each case: tally policy diff %s@%" PRId64 " %s@%" PRId64
                " --about decisions",
                name, tl_json_get_int(row, "from"), name, tl_json_get_int(row, "to"));
    }
    return tl_ask_line("Move them? [y/N] ", answer, sizeof answer) &&
           (strcasecmp(answer, "y") == 0 || strcasecmp(answer, "yes") == 0);
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const bool dry_run = tl_opt_given(&call->args, "dry-run");
    bool yes = !dry_run && tl_opt_given(&call->args, "yes");
    const struct tl_policy_move_request request = {call->args.word[0], dry_run ? NULL : confirm,
                                                   &yes};
    const enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK ? tl_policy_move(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_policy_move_commands[] = {
    {.name = "policy move",
     .usage = "[NAME] [--yes | --dry-run]",
     .summary = "move your open cases to their policy's newest version",
     .more = "A case keeps the version that it was opened under until its owner moves it. The "
             "command shows how many cases would move and which rules differ, and asks. It counts "
             "denials by their reason, and then exits with status 8, or 6 if no case moved.",
     .example = "tally policy move us-commercial",
     .options = options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = act},
    TL_CMD_END};
