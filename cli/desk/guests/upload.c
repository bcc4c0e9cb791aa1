/* Keeps a guest's table in a temporary file, and gathers what there is to say about it. */
#include "private.h"

#include "base/mem.h"
#include "base/spool.h"
#include "result/emit.h"

#include <stdarg.h>

static const char *const orders[] = {"mdy", "dmy"};
const struct tl_names tl_guest_order_words = {orders, 2};

const struct tl_column tl_guest_read_as_columns[] = {
    TL_COLUMN("column", "column", TEXT), TL_COLUMN("read_as", "read as", TEXT), TL_COLUMN_END};
const struct tl_column tl_guest_problem_columns[] = {
    TL_COLUMN("line", "line", NUMBER), TL_COLUMN("number", "account", TEXT, .personal = true),
    TL_COLUMN("text", "problem", TEXT), TL_COLUMN_END};

static void name_file(char out[TL_WHY_MAX], const struct tl_guest_upload *u, const char *text)
{
    const size_t path = strlen(u->spool.path);
    size_t len = 0;

    while (*text != '\0' && len + 1u < TL_WHY_MAX) {
        if (strncmp(text, u->spool.path, path) != 0) {
            out[len++] = *text++;
            continue;
        }
        for (const char *at = u->name; *at != '\0' && len + 1u < TL_WHY_MAX; at++)
            out[len++] = *at;
        text += path;
    }
    out[len] = '\0';
}

static void hear(void *host, const struct tl_message *message)
{
    struct tl_guest_upload *u = host;
    char text[TL_WHY_MAX];

    if (!message->warning)
        return;
    name_file(text, u, message->text);
    tl_guest_warn(u->warnings, text);
}

enum tl_status tl_guest_upload_begin(struct tl_guest_upload *u, struct tl_workspace *ws,
                                     const struct tl_arguments *in, struct tl_why *why)
{
    struct tl_bytes content = TL_BYTES_NONE;
    enum tl_status status;

    *u = (struct tl_guest_upload){.name = tl_in_text(in, "name"),
                                  .spool = {.fd = -1, .path = TL_SPOOL_FOLDER},
                                  .sheet = tl_in_text(in, "sheet"),
                                  .encoding = tl_in_text(in, "encoding"),
                                  .preview = tl_in_flag(in, "preview"),
                                  .listener = {.message = hear, .host = u},
                                  .head = tl_json_object(),
                                  .columns = tl_json_array(),
                                  .problems = tl_json_array(),
                                  .warnings = tl_json_array()};
    if (tl_in(in, "date_order") != NULL)
        u->order = tl_in_word(in, "date_order") == 0 ? TL_RESULTS_ORDER_MDY : TL_RESULTS_ORDER_DMY;
    tl_json_set_bool(u->head, "preview", u->preview);
    status = tl_guest_view_open(&u->v, ws, why);
    if (status == TL_OK)
        status = tl_in_file(in, "file", &content, why);
    if (status == TL_OK)
        status = tl_spool_keep(&u->spool, content, ws->config.temp_dir, why);
    tl_mem_free((void *)content.ptr);
    return status;
}

enum tl_status tl_guest_upload_unreadable(const struct tl_guest_upload *u, enum tl_status status)
{
    char text[TL_WHY_MAX];

    if (status == TL_OK || status == TL_ERR_IO)
        return status;
    name_file(text, u, u->v.why->text[0] != '\0' ? u->v.why->text : tl_status_text(status));
    return tl_why_field(u->v.why, TL_ERR_USAGE,
                        tl_encoding_is_asked(u->v.why) ? "encoding" : "file", "%s", text);
}

void tl_guest_upload_column(struct tl_guest_upload *u, struct tl_bytes column, const char *read_as)
{
    tl_json_add(u->columns, TL_OBJECT(TL_BYTES("column", column), TL_STR("read_as", read_as)));
}

void tl_guest_upload_problem(struct tl_guest_upload *u, size_t line, const char *number,
                             const char *format, ...)
{
    struct tl_json *row = tl_json_object();
    char text[TL_WHY_MAX];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    TL_SET(row, TL_INT("line", (int64_t)line), TL_FILLED("number", number), TL_STR("text", text));
    tl_json_add(u->problems, row);
}

TL_POINTER_ORDER(by_line, struct tl_json,
                 TL_COMPARE(tl_json_get_int(a, "line"), tl_json_get_int(b, "line")));

static struct tl_json *in_order(const struct tl_json *rows)
{
    const size_t count = tl_json_count(rows);
    const struct tl_json **row = tl_mem_new(count + 1u, sizeof(struct tl_json *));
    struct tl_json *sorted = tl_json_array();

    for (size_t i = 0; i < count; i++)
        row[i] = tl_json_at(rows, i);
    TL_SORT(row, count, by_line);
    for (size_t i = 0; i < count; i++)
        tl_json_add(sorted, tl_json_keep(row[i]));
    tl_mem_free((void *)row);
    return sorted;
}

enum tl_status tl_guest_upload_end(struct tl_guest_upload *u, enum tl_status status,
                                   const struct tl_shape *shape, struct tl_sink *sink)
{
    const size_t problems = tl_json_count(u->problems);

    if (status == TL_OK) {
        *u->v.why = (struct tl_why){0};
        tl_json_set_int(u->head, "rejected", (int64_t)problems);
        status =
            tl_emit(sink, shape,
                    (struct tl_json *const[]){tl_json_keep(u->head), tl_json_keep(u->columns),
                                              in_order(u->problems), tl_json_keep(u->warnings)},
                    u->v.why);
    }
    tl_spool_close(&u->spool);
    tl_json_free(u->head);
    tl_json_free(u->columns);
    tl_json_free(u->problems);
    tl_json_free(u->warnings);
    return status == TL_OK && problems > 0 ? TL_ERR_PARTIAL : status;
}
