/* Files of agency and law firm systems, as rows a mapping can read. */
#include "base/mem.h"
#include "commands.h"
#include "import/interchange.h"
#include "intake/text.h"

#include "tl/input_limits.h"

static const struct tl_opt options[] = {
    {"record", "KIND",
     "the record type, such as CPAY or 30 (default: the first known type in the file)"},
    TL_OPT_END};

static enum tl_status row_add(struct tl_json *rows, const struct tl_interchange_field *first,
                              struct tl_bytes line, uint64_t number, struct tl_why *why)
{
    struct tl_json *row = TL_OBJECT(TL_INT("line", (int64_t)number));
    enum tl_status status = TL_OK;

    for (const struct tl_interchange_field *field = first;
         field != NULL && tl_interchange_same(field, first) && status == TL_OK;
         field = tl_interchange_at((size_t)(field - tl_interchange_at(0)) + 1u)) {
        char text[TL_INTERCHANGE_TEXT_MAX];

        status = tl_interchange_value(text, field, line);
        if (status != TL_OK)
            (void)tl_why_set(why, status, "line %" PRIu64 ": %s is not valid", number, field->name);
        tl_json_set_str(row, field->name, text);
    }
    tl_json_add(rows, row);
    return status;
}

static size_t columns_of(const struct tl_interchange_field *first, struct tl_column *columns)
{
    size_t count = 0;

    columns[count++] = (struct tl_column)TL_COLUMN("line", "line", NUMBER);
    for (const struct tl_interchange_field *field = first;
         field != NULL && tl_interchange_same(field, first);
         field = tl_interchange_at((size_t)(field - tl_interchange_at(0)) + 1u))
        columns[count++] = (struct tl_column)TL_COLUMN(field->name, field->name, TEXT);
    columns[count] = (struct tl_column)TL_COLUMN_END;
    return count;
}

static bool is_blank(struct tl_bytes line)
{
    for (size_t i = 0; i < line.len; i++)
        if (line.ptr[i] != ' ')
            return false;
    return true;
}

struct interchange_reader {
    const char *kind; /* wanted; NULL: that of the first known record */
    const struct tl_interchange_field *of;
    struct tl_json *rows;
    uint64_t others;
};

static enum tl_status record_take(struct interchange_reader *r, struct tl_bytes line,
                                  uint64_t number, struct tl_why *why)
{
    const struct tl_interchange_field *found = tl_interchange_record(line);

    if (found == NULL && !tl_interchange_other(line))
        return tl_why_set(why, TL_ERR_ENCODING,
                          "line %" PRIu64 " does not begin like a record of AIM or YGC", number);
    if (found != NULL && r->kind == NULL)
        r->kind = found->record;
    if (found != NULL && strcmp(r->kind, found->record) == 0)
        return row_add(r->rows, r->of = found, line, number, why);
    r->others++;
    return TL_OK;
}

static enum tl_status records_read(struct interchange_reader *r, struct tl_bytes text,
                                   struct tl_why *why)
{
    struct tl_interchange_rest rest;
    struct tl_bytes line;
    enum tl_status status = TL_OK;

    tl_interchange_begin(&rest, text);
    if (rest.lineless)
        tl_warning("the file has no line breaks: records are split by their length");
    while (status == TL_OK && tl_interchange_next(&rest, &line))
        if (!is_blank(line))
            status = record_take(r, line, rest.number, why);
    return status;
}

/* The file has none of the records that were asked for: which it could be asked for. */
static enum tl_status none_found(const char *kind, const char *path, struct tl_why *why)
{
    const struct tl_interchange_field *field = NULL;
    char kinds[256] = "";
    bool known = kind == NULL;

    for (size_t i = 0; tl_interchange_at(i) != NULL; i++) {
        const struct tl_interchange_field *next = tl_interchange_at(i);

        if (field != NULL && tl_interchange_same(field, next))
            continue;
        field = next;
        known |= kind != NULL && strcmp(kind, field->record) == 0;
        TL_FORMAT_MORE(kinds, sizeof kinds, "%s%s", kinds[0] != '\0' ? ", " : "", field->record);
    }
    if (known)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "'%s' has no records of type %s", path,
                          kind != NULL ? kind : kinds);
    return tl_why_set(why, TL_ERR_NOT_FOUND, "--record takes %s, not '%s'", kinds, kind);
}

/* The columns depend on the record type.  All are text, as the file has them, for a mapping. */
static enum tl_status print(struct tl_call *call, const struct interchange_reader *r,
                            struct tl_why *why)
{
    struct tl_column columns[64];
    const struct tl_shape shape = {.name = "interchange",
                                   .section = {{.list = true, .columns = columns}}};
    struct tl_sink *sink = tl_out_sink(&(struct tl_out){call->out.format, .verbatim = true});
    enum tl_status status;

    (void)columns_of(r->of, columns);
    status = tl_emit(sink, &shape, (struct tl_json *const[]){tl_json_keep(r->rows)}, why);
    tl_sink_free(sink);
    tl_note("%zu records of type %s, %" PRIu64 " of other types", tl_json_count(r->rows),
            r->of->record, r->others);
    return status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct interchange_reader r = {.kind = tl_opt_value(&call->args, "record")};
    char *data = NULL;
    size_t len = 0;
    enum tl_status status = tl_opt_all_read(&call->args);

    if (status == TL_OK)
        status = tl_text_file(call->args.word[0], TL_INTERCHANGE_BYTES_MAX, &data, &len, why);
    if (status != TL_OK)
        return status;
    r.rows = tl_json_array();
    status = records_read(&r, tl_bytes(data, len), why);
    if (status == TL_OK)
        status = r.of != NULL ? print(call, &r, why) : none_found(r.kind, call->args.word[0], why);
    tl_json_free(r.rows);
    tl_mem_free(data);
    return status;
}

const struct tl_cmd tl_interchange_commands[] = {
    {.name = "interchange",
     .usage = "FILE [--record KIND] [--csv]",
     .summary = "turn Latitude AIM or YGC records into rows to import",
     .more =
         "FILE holds fixed-width records, with or without line breaks.  With --csv the output is "
         "a\n"
         "file for `tally import`: dates become YYYY-MM-DD and amounts are unchanged.  Records of\n"
         "other types are only counted.  The command stops at the first line that is not a record\n"
         "or has an invalid field, and names that line.",
     .example = "tally interchange payments.txt --record CPAY --csv >payments.csv",
     .options = options,
     TL_TAKES(1, 1, "the file"),
     .act = act},
    TL_CMD_END};
