/* A node's signed checkpoint. */
#include "client/checkpoint_ask.h"
#include "commands.h"
#include "workspace/inside.h"

/* The note is signed text, so people get its exact bytes and no table. */
static enum tl_status run_checkpoint(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("note", "checkpoint", TEXT),
                                               TL_COLUMN_END};
    struct tl_bytes note;
    uint64_t size;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    status = tl_log_size(call->ws->client, &size, why);
    if (status == TL_OK)
        status = tl_checkpoint_ask(call->ws->client, size, &note, why);
    if (status != TL_OK) {
        (void)tl_why_wrap(why, status, "cannot get the checkpoint");
    } else if (call->out.format == TL_OUT_TABLE) {
        (void)fwrite(note.ptr, 1, note.len, stdout);
    } else {
        struct tl_json *row = TL_OBJECT(TL_BYTES("note", note));

        tl_out_one(&call->out, columns, row);
    }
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
