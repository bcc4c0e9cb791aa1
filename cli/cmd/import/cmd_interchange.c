/* Files of agency and law firm systems, as rows a mapping can read. */
#include "base/mem.h"
#include "commands.h"
#include "import/interchange.h"
#include "intake/text.h"

#include "tl/input_limits.h"

#include <inttypes.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"record", "KIND",
     "records of this kind, e.g. CPAY or 30 (default: the first kind that is known)"},
    TL_OPT_END};

static enum tl_status row_add(struct tl_json *rows, const struct tl_interchange_field *first,
                              struct tl_bytes line, uint64_t number)
{
    struct tl_json *row = tl_json_object();
    enum tl_status status = TL_OK;

    tl_json_set_int(row, "line", (int64_t)number);
    for (const struct tl_interchange_field *field = first;
         field != NULL && tl_interchange_same(field, first) && status == TL_OK;
         field = tl_interchange_at((size_t)(field - tl_interchange_at(0)) + 1u)) {
        char text[TL_INTERCHANGE_TEXT_MAX];

        status = tl_interchange_value(text, field, line);
        if (status != TL_OK)
            (void)tl_fail(status, NULL, "line %" PRIu64 ": %s is not what it should be", number,
                          field->name);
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

struct reading {
    const char *kind; /* wanted; NULL: that of the first known record */
    const struct tl_interchange_field *of;
    struct tl_json *rows;
    uint64_t others;
};

static enum tl_status record_take(struct reading *r, struct tl_bytes line, uint64_t number)
{
    const struct tl_interchange_field *found = tl_interchange_record(line);

    if (found == NULL && !tl_interchange_other(line)) {
        (void)tl_fail(TL_ERR_ENCODING, NULL,
                      "line %" PRIu64 " does not begin like a record of AIM or YGC", number);
        return TL_ERR_ENCODING;
    }
    if (found != NULL && r->kind == NULL)
        r->kind = found->record;
    if (found != NULL && strcmp(r->kind, found->record) == 0)
        return row_add(r->rows, r->of = found, line, number);
    r->others++;
    return TL_OK;
}

static enum tl_status records_read(struct reading *r, struct tl_bytes text)
{
    struct tl_interchange_rest rest;
    struct tl_bytes line;
    enum tl_status status = TL_OK;

    tl_interchange_begin(&rest, text);
    if (rest.lineless)
        tl_note("the file has no ends of lines: records are told apart by their length");
    while (status == TL_OK && tl_interchange_next(&rest, &line))
        if (!is_blank(line))
            status = record_take(r, line, rest.number);
    return status;
}

/* The file has none of the records that were asked for: which it could be asked for. */
static void tell_kinds(const char *kind, const char *path)
{
    const struct tl_interchange_field *field = NULL;
    char kinds[256] = "";
    size_t at = 0;
    bool known = kind == NULL;

    for (size_t i = 0; tl_interchange_at(i) != NULL; i++) {
        const struct tl_interchange_field *next = tl_interchange_at(i);

        if (field != NULL && tl_interchange_same(field, next))
            continue;
        field = next;
        known |= kind != NULL && strcmp(kind, field->record) == 0;
        at += (size_t)snprintf(kinds + at, sizeof kinds - at, "%s%s", at > 0 ? ", " : "",
                               field->record);
    }
    if (known)
        (void)tl_fail(TL_ERR_NOT_FOUND, NULL, "'%s' does not hold records of kind %s", path,
                      kind != NULL ? kind : kinds);
    else
        (void)tl_fail(TL_ERR_NOT_FOUND, NULL, "--record takes %s, not '%s'", kinds, kind);
}

static int run(struct tl_call *call)
{
    struct reading r = {.kind = tl_opt_value(&call->args, "record")};
    struct tl_column columns[64];
    struct tl_why why = {0};
    char *data = NULL;
    size_t len = 0;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the file");

    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_text_file(call->args.word[0], TL_INTERCHANGE_BYTES_MAX, &data, &len, &why);
    if (status != TL_OK)
        return tl_fail(status, NULL, "%s", why.text);
    r.rows = tl_json_array();
    status = records_read(&r, tl_bytes(data, len));
    if (status == TL_OK && r.of != NULL) {
        (void)columns_of(r.of, columns);
        call->out.verbatim = true; /* a mapping reads it */
        tl_out_rows(&call->out, columns, r.rows);
        tl_note("%zu records %s, %" PRIu64 " of other kinds", tl_json_count(r.rows), r.of->record,
                r.others);
    } else if (status == TL_OK) {
        status = TL_ERR_NOT_FOUND;
        tell_kinds(r.kind, call->args.word[0]);
    }
    tl_json_free(r.rows);
    tl_mem_free(data);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_interchange = {
    .name = "interchange",
    .usage = "FILE [--record KIND] [--csv]",
    .summary = "turn records of Latitude AIM or YGC into rows to import",
    .more =
        "FILE has fixed records, one a line or one behind the other.  With --csv the rows go\n"
        "into a file for `tally import`; days are YYYY-MM-DD, amounts as they stand.  Records of\n"
        "other kinds are counted.  A line that is no record, or a field that is not what its\n"
        "place wants, ends the reading with its line.",
    .example = "tally interchange payments.txt --record CPAY --csv >payments.csv",
    .options = options,
    .run = run};
