/* Licenses, the wording that states require, the shipped rule tables, and what is blocked. */
#include "commands.h"

#include "tl/operations.h"
#include "tl/state_tables.h"

static const struct tl_opt adopt_options[] = {
    {"accept-unreviewed", NULL, "required: apply rows that no lawyer has reviewed"}, TL_OPT_END};

static enum tl_status adopt(struct tl_call *call, struct tl_why *why)
{
    const struct tl_state_adoption request = {call->args.word[0],
                                              tl_opt_given(&call->args, "accept-unreviewed")};
    const enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK ? tl_state_tables_adopt(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_law_states_commands[] = {
    {.name = "law states",
     .usage = "",
     .summary = "list where you may collect and place",
     .example = "tally law states",
     .operation = &tl_op_state_tables},
    {.name = "law adopt",
     .usage = "[STATE] --accept-unreviewed",
     .summary = "propose the shipped state rule tables",
     .more = "Without STATE, it takes every table that drops or changes no row in force.",
     .example = "tally law adopt TX --accept-unreviewed",
     .options = adopt_options,
     TL_TAKES(0, 1, ""),
     .act = adopt},
    TL_CMD_END};

const struct tl_cmd tl_license_list_commands[] = {
    {.name = "license list",
     .usage = "",
     .summary = "list your licenses",
     .example = "tally license list",
     .operation = &tl_op_licenses},
    {.name = "license set",
     .usage = "STATE [--number TEXT] [--until DATE]",
     .summary = "enter or renew a license",
     .more = "What you omit stays as it is. The state and the dates go on the ledger.",
     .example = "tally license set CA --number 10234-99 --until 2099-12-31",
     .operation = &tl_op_license_set,
     .words = "state"},
    {.name = "wording list",
     .usage = "[STATE]",
     .summary = "list the wording that states require",
     .example = "tally wording list CA",
     .operation = &tl_op_state_rows,
     .words = "state"},
    {.name = "wording set",
     .usage = "ID [--text TEXT] [--standard]",
     .summary = "add or correct a row of state wording",
     .more = "What you omit stays as it is. A new row needs --state, --when, --text and --source.",
     .example = "tally wording set wi-license --off yes",
     .operation = &tl_op_state_row_set,
     .words = "id"},
    TL_CMD_END};

const struct tl_cmd tl_work_blocked_commands[] = {
    {.name = "work tasks",
     .usage = "",
     .summary = "list what needs a person, as Today and the summary do",
     .example = "tally work tasks",
     .operation = &tl_op_tasks},
    {.name = "work blocked",
     .usage = "",
     .summary = "list what is blocked, with sums and remedies",
     .example = "tally work blocked",
     .operation = &tl_op_blocked},
    TL_CMD_END};
