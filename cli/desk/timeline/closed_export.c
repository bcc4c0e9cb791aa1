/* Writes a closed file as plain text, for the answer to a complaint; or one of its documents. */
#include "tl/closed_files.h"

#include "base/mem.h"
#include "records/kept_files.h"
#include "result/emit.h"
#include "workspace/inside.h"

/* Each line is indented, so that a person's words cannot pass for a record. */
static void write_value(FILE *to, const char *title, const char *text)
{
    (void)fprintf(to, "  %s: ", title);
    for (; *text != '\0'; text++)
        if (*text != '\r')
            (void)fprintf(to, *text == '\n' ? "%c      " : "%c", *text);
    (void)fputc('\n', to);
}

static void write_row(FILE *to, const struct tl_section *section, const struct tl_json *row)
{
    static const char *const inner[] = {"headline", "topic",   "kind",  "type",
                                        "rule",     "message", "ours",  "currency",
                                        "member",   "case",    "number"};
    const bool event = section->key != NULL && strcmp(section->key, "events") == 0;

    for (const struct tl_column *column = section->columns; column->key != NULL; column++) {
        char room[TL_CELL_WORDS];
        const char *text = tl_cell_words(room, section, column, row);
        bool shown = text[0] != '\0' && column->kind != TL_COLUMN_CURRENCY &&
                     (column->kind != TL_COLUMN_FLAG || tl_json_get_bool(row, column->key));

        for (size_t i = 0; event && i < TL_COUNT(inner); i++)
            shown = shown && strcmp(inner[i], column->key) != 0;
        if (shown)
            write_value(to, column->title,
                        column->kind == TL_COLUMN_CASE ? tl_json_get_str(row, column->key) : text);
    }
    (void)fputc('\n', to);
}

static void write_person(FILE *to, const struct tl_json *rows)
{
    TL_EACH_ITEM (row, rows) {
        TL_TEXT(title, "%s%s", tl_json_get_str(row, "field"),
                tl_json_get_bool(row, "earlier") ? " (replaced)" : "");

        write_value(to, title, tl_json_get_str(row, "value"));
    }
    (void)fputc('\n', to);
}

static void write_text(FILE *to, const struct tl_json *file)
{
    const struct tl_section *section = tl_closed_file_shape.section;

    (void)fputs("Closed file\n\n", to);
    write_row(to, section++, file);
    for (; section->columns != NULL; section++) {
        const struct tl_json *rows = tl_json_get(file, section->key);
        const size_t count = tl_json_count(rows);
        const bool turned = strcmp(section->key, "events") == 0; /* they come newest first */

        if (count > 0)
            (void)fprintf(to, "%s\n\n", section->title);
        if (count > 0 && strcmp(section->key, "person") == 0) {
            write_person(to, rows);
            continue;
        }
        for (size_t i = 0; i < count; i++)
            write_row(to, section, tl_json_at(rows, turned ? count - 1u - i : i));
    }
}

static enum tl_status write_document(struct tl_workspace *ws, const struct tl_json *file,
                                     uint32_t number, FILE *to, struct tl_why *why)
{
    const struct tl_json *row = tl_json_at(tl_json_get(file, "documents"), number - 1u);
    struct tl_bytes content;
    struct tl_id id;

    if (row == NULL || !tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(file, "case")) ||
        !tl_kept_document_get(&ws->records, &id, tl_json_get_str(row, "commitment"), &content)) {
        const enum tl_status status = tl_db_status(ws->records.db, why);

        return status != TL_OK ? status
                               : tl_why_field(why, TL_ERR_NOT_FOUND, "document",
                                              "the file has no document %u", (unsigned)number);
    }
    (void)fwrite(content.ptr, 1, content.len, to);
    tl_wipe((void *)(uintptr_t)content.ptr, content.len);
    tl_mem_free((void *)(uintptr_t)content.ptr);
    return TL_OK;
}

enum tl_status tl_closed_file_write(struct tl_workspace *ws,
                                    const struct tl_closed_file_request *request, FILE *to,
                                    struct tl_why *why)
{
    struct tl_sink *sink;
    enum tl_status status;

    if (request->purpose == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "purpose", "a copy of a file needs a purpose");
    sink = tl_sink_tree();
    status = tl_closed_file(ws, request, sink, why);
    if (status == TL_OK && request->document != 0)
        status = write_document(ws, tl_sink_tree_value(sink), request->document, to, why);
    else if (status == TL_OK)
        write_text(to, tl_sink_tree_value(sink));
    tl_sink_free(sink);
    return status == TL_OK ? tl_emit_flush(to, why) : status;
}
