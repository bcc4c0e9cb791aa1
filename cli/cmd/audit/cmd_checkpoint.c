/* A node's signed checkpoint. */
#include "call/connect.h"
#include "client/checkpoint_ask.h"
#include "commands.h"

static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};

static int run_checkpoint(struct tl_call *call)
{
    static const struct tl_column columns[] = {TL_COLUMN("note", "checkpoint", TEXT),
                                               TL_COLUMN_END};
    struct tl_connection connection;
    struct tl_why why = {0};
    struct tl_bytes note;
    uint64_t size;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_log_size(connection.client, &size, &why);
    if (status == TL_OK)
        status = tl_checkpoint_ask(connection.client, size, &note, &why);
    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot get the checkpoint: %s", why.text);
    } else if (call->out.format == TL_OUT_TABLE) {
        (void)fwrite(note.ptr, 1, note.len, stdout);
    } else {
        struct tl_json *row = tl_json_object();

        tl_json_set(row, "note", tl_json_text(note));
        tl_out_one(&call->out, columns, row);
        tl_json_free(row);
    }
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_checkpoint = {
    .name = "checkpoint",
    .usage = "",
    .summary = "print a node's signed checkpoint",
    .more = "A C2SP signed note: origin, size and root of the log, and the signatures of the\n"
            "members so far.  It covers all that was final when it was asked for.",
    .options = options,
    .run = run_checkpoint};
