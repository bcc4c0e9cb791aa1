/* An agency's files of the debts that have left it. */
#include "commands.h"

#include "tl/closed_files.h"
#include "tl/file.h"
#include "tl/operations.h"

static const struct tl_opt export_options[] = {
    {"out", "FILE", "where to write it; the file must not exist yet"},
    {"document", "N", "instead, the document with this number in the file"},
    {"purpose", "WORD", "why you read personal data: one word of a-z 0-9 - _"},
    TL_OPT_TO,
    TL_OPT_END};

static enum tl_status save(struct tl_call *call, const struct tl_closed_file_request *request,
                           const char *path, struct tl_why *why)
{
    char *text = NULL;
    size_t len = 0;
    FILE *to = open_memstream(&text, &len);
    enum tl_status status;

    if (to == NULL)
        return tl_why_errno(why, TL_ERR_NO_MEMORY, "cannot export the file");
    status = tl_closed_file_write(call->ws, request, to, why);
    (void)fclose(to);
    if (status == TL_OK)
        status = tl_file_create(path, tl_bytes(text, len), TL_FILE_SECRET, why);
    tl_wipe(text, len);
    free(text);
    return status;
}

static enum tl_status export_file(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("file", "file", TEXT), TL_COLUMN_END};
    struct tl_closed_file_request request = {.name.name = call->args.word[0],
                                             .purpose = tl_opt_value(&call->args, "purpose")};
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_json *row;
    int64_t number = 0;
    enum tl_status status = TL_OK;

    if (tl_opt_given(&call->args, "document"))
        status =
            tl_opt_between(&call->args, "document", (struct tl_bounds){1, UINT16_MAX}, 1, &number);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK && (path == NULL || request.purpose == NULL))
        return tl_why_set(why, TL_ERR_USAGE, "an export needs --out FILE and --purpose WORD");
    request.document = (uint32_t)number;
    if (status == TL_OK)
        status = save(call, &request, path, why);
    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_STR("file", path));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

const struct tl_cmd tl_file_list_commands[] = {
    {.name = "file list",
     .usage = "[--find TEXT] [--purpose WORD]",
     .summary = "list or search the files of debts that left your agency",
     .example = "tally file list --find 'Ada Marlow' --purpose complaint",
     .operation = &tl_op_closed_files,
     .words = ""},
    {.name = "file show",
     .usage = "CASE [--purpose WORD]",
     .summary = "show what your agency did on a debt that has left it",
     .more = "With a purpose, it also shows the person, notes, messages and documents.",
     .example = "tally file show 4711 --purpose complaint",
     .operation = &tl_op_closed_file,
     .words = "case"},
    {.name = "file export",
     .usage = "CASE --out FILE --purpose WORD [--document N]",
     .summary = "write a closed file as text, or one of its documents",
     .example = "tally file export 4711 --out 4711.txt --purpose complaint",
     .options = export_options,
     TL_TAKES(1, 1, "the case"),
     .act = export_file},
    TL_CMD_END};
