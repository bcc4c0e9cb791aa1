/* Serves commands that still have `run`. */
#include "old.h"

#include "cmd.h"

#include "replay/shadow.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

enum tl_status tl_own_case(struct tl_id *id, const char *word, const struct tl_args *args,
                           struct tl_why *why)
{
    struct tl_call call = {.args = *args};
    const struct tl_case_name name = {word, tl_opt_value(args, "map")};
    enum tl_status status = tl_call_open(&call);

    if (status == TL_OK)
        status = tl_workspace_case(call.ws, &name, id, why);
    tl_call_close(&call);
    return status;
}

enum tl_status tl_past_walk_args(const struct tl_args *args, const struct tl_past_visitor *visitor)
{
    struct tl_call call = {.args = *args};
    struct tl_ledger_source source;
    struct tl_past_source past;
    struct tl_why why = {0};
    enum tl_status status = tl_call_open(&call);

    if (status == TL_OK)
        status = tl_call_ledger_source(&call, &source);
    if (status == TL_OK)
        status = tl_workspace_past(call.ws, &source, &past, &why);
    if (status == TL_OK)
        status = tl_past_walk(&past, visitor, &why);
    (void)tl_call_ended(&call, status, &why);
    tl_call_close(&call);
    return status;
}

enum tl_status tl_shadow_gather_args(struct tl_shadow_history *history, const struct tl_args *args)
{
    struct tl_call call = {.args = *args};
    struct tl_ledger_source source;
    struct tl_past_source past;
    struct tl_why why = {0};
    enum tl_status status = tl_call_open(&call);

    if (status == TL_OK)
        status = tl_call_ledger_source(&call, &source);
    if (status == TL_OK)
        status = tl_workspace_past(call.ws, &source, &past, &why);
    if (status == TL_OK)
        status = tl_shadow_gather(history, &past, &why);
    history->listener = NULL;
    (void)tl_call_ended(&call, status, &why);
    tl_call_close(&call);
    return status;
}

enum tl_status tl_genesis_file_load(struct tl_genesis_file *file, const char *path)
{
    struct tl_why why = {0};
    enum tl_status status;

    if (path == NULL) {
        *file = (struct tl_genesis_file){0};
        (void)tl_fail(
            TL_ERR_USAGE,
            "give --genesis FILE or set TALLY_GENESIS; or name it once: tally context add",
            "a genesis file is needed");
        return TL_ERR_USAGE;
    }
    status = tl_genesis_file_read(file, path, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot use genesis file '%s': %s", path, why.text);
    return status;
}

bool tl_out_begin(struct tl_out_stream *stream, const struct tl_out *out,
                  const struct tl_column *columns)
{
    *stream = (struct tl_out_stream){.out = out,
                                     .shape = {.section = {{.list = true, .columns = columns}}},
                                     .sink = tl_out_sink(out)};
    return tl_emit_begin(stream->sink, &stream->shape, NULL) == TL_OK;
}

void tl_out_row(struct tl_out_stream *stream, const struct tl_json *row)
{
    stream->rows++;
    stream->failed =
        stream->failed || tl_emit_row(stream->sink, 0, tl_json_keep(row), NULL) != TL_OK;
}

bool tl_out_end(struct tl_out_stream *stream)
{
    bool good = !stream->failed && tl_emit_end(stream->sink, NULL) == TL_OK;

    tl_sink_free(stream->sink);
    return good;
}
