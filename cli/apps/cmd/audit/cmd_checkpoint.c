/* A node's signed checkpoint. */
#include "commands.h"

#include "tl/operations.h"

/* The note is signed text, so people get its exact bytes and no table. */
static enum tl_status run_checkpoint(struct tl_call *call, struct tl_why *why)
{
    struct tl_sink *tree;
    enum tl_status status;

    if (call->out.format != TL_OUT_TABLE)
        return tl_op_checkpoint.run_alone(call->ws, call->sink, why);
    tree = tl_sink_tree();
    status = tl_op_checkpoint.run_alone(call->ws, tree, why);
    if (status == TL_OK)
        (void)fputs(tl_json_get_str(tl_sink_tree_value(tree), "note"), stdout);
    tl_sink_free(tree);
    return status;
}

const struct tl_cmd tl_checkpoint_commands[] = {
    {.name = "checkpoint",
     .usage = "",
     .summary = "print a node's signed checkpoint",
     .more =
         "The output is a C2SP signed note: the origin, size and root of the log, and the members' "
         "signatures so far. It covers everything that was final when you ran the command.",
     .options = TL_OPTIONS(TL_OPT_TO),
     .act = run_checkpoint},
    TL_CMD_END};
