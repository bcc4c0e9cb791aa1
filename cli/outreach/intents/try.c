/* Shows what the recognizer makes of each message in a table. */
#include "base/mem.h"
#include "intake/column.h"
#include "intake/table.h"
#include "result/emit.h"

#include "tl/codec.h"
#include "tl/intents.h"

#include <string.h>

static const struct tl_column columns[] = {
    TL_COLUMN("text", "text", TEXT, .personal = true),
    TL_COLUMN("intents", "intents", TEXT),
    TL_COLUMN("handed_over", "handed over", FLAG),
    TL_COLUMN("protected", "protected", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("language", "language", WORD, .in = TL_IN_JSON),
    TL_COLUMN("amount_cents", "amount", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("day", "day", TREE, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_intents_try_shape = {
    "assistant.try", "Messages", {{.list = true, .columns = columns}}};

struct reading {
    struct tl_json *texts;
    size_t columns; /* 0: the header has not come */
    size_t text_at;
    size_t bytes;
    const struct tl_table_found *found;
    struct tl_why *why;
};

static enum tl_status take_header(struct reading *r, const struct tl_csv_row *row)
{
    const int at = tl_column_find(row, tl_bytes_str("text"));

    if (at < 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "it needs exactly one column named 'text', above the messages");
    r->columns = row->count;
    r->text_at = (size_t)at;
    return TL_OK;
}

static enum tl_status take_text(struct reading *r, size_t line, struct tl_bytes text)
{
    r->bytes += text.len;
    if (r->bytes > TL_INTENTS_FILE_MAX)
        return tl_why_set(r->why, TL_ERR_LIMIT, "it has more than %u MiB of text; split it",
                          TL_INTENTS_FILE_MAX >> 20);
    if (text.len > 0 && memchr(text.ptr, '\0', text.len) != NULL)
        return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu: the text has a zero byte", line);
    tl_json_add(r->texts, tl_json_text(text));
    return TL_OK;
}

static enum tl_status take_row(void *context, const struct tl_csv_row *row)
{
    struct reading *r = context;

    if (row->line < r->found->header_line)
        return TL_OK;
    if (r->columns == 0)
        return take_header(r, row);
    /* Under a lone heading, a comma that nobody quoted is part of the message. */
    if (r->columns == 1 && row->count > 1)
        return take_text(r, row->line, row->raw);
    if (row->count > r->columns || row->count <= r->text_at)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %zu has %zu cells and the header has %zu; put a text with commas "
                          "in double quotes",
                          row->line, row->count, r->columns);
    return take_text(r, row->line, row->field[r->text_at]);
}

static enum tl_status take_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    struct reading *r = context;

    /* So is a quotation mark in a line that does not begin with one. */
    if (r->columns == 1 && reason != tl_csv_too_long && reason != tl_csv_too_wide &&
        row->raw.len > 0 && row->raw.ptr[0] != '"' && memchr(row->raw.ptr, '"', row->raw.len) &&
        tl_utf8_ok(row->raw))
        return take_text(r, row->line, row->raw);
    return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu: %s", row->line, reason);
}

static struct tl_json *day_of(const struct tl_named_day *day)
{
    static const char *const keys[] = {[TL_NAMED_IN_DAYS] = "in_days",
                                       [TL_NAMED_WEEKDAY] = "weekday",
                                       [TL_NAMED_DAY_OF_MONTH] = "day_of_month"};
    struct tl_json *out = tl_json_object();

    tl_json_set_int(out, keys[day->kind], day->number);
    if (day->month > 0)
        tl_json_set_int(out, "month", day->month);
    return out;
}

static struct tl_json *row_of(const struct tl_recognizer *recognizer, const struct tl_json *text)
{
    const struct tl_intents intents = tl_intents_read(recognizer, NULL, tl_json_chars(text));
    struct tl_json *row = tl_json_object();
    char words[TL_INTENTS_WORDS];

    tl_json_set(row, "text", tl_json_keep(text));
    tl_json_set_str(row, "intents", tl_intents_words(words, intents.found));
    tl_json_set(row, "handed_over", tl_json_bool(!intents.understood));
    tl_json_set(row, "protected", tl_json_bool(intents.is_protected));
    if (intents.language[0] != '\0')
        tl_json_set_str(row, "language", intents.language);
    if (intents.amount_cents > 0)
        tl_json_set_int(row, "amount_cents", intents.amount_cents);
    if (intents.day.kind != TL_NAMED_NONE)
        tl_json_set(row, "day", day_of(&intents.day));
    return row;
}

static enum tl_status emit(const struct tl_json *texts, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_recognizer *recognizer = tl_recognizer_new();
    enum tl_status status = tl_emit_begin(sink, &tl_intents_try_shape, why);

    for (size_t i = 0; i < tl_json_count(texts) && status == TL_OK; i++)
        status = tl_emit_row(sink, 0, row_of(recognizer, tl_json_at(texts, i)), why);
    tl_recognizer_free(recognizer);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

enum tl_status tl_intents_try(const struct tl_intents_file *file, struct tl_sink *sink,
                              struct tl_why *why)
{
    const char *names[] = {"text", NULL};
    const struct tl_table_wants wants = {.sheet = file->sheet,
                                         .lines_max = TL_INTENTS_ROWS_MAX,
                                         .whole = true,
                                         .wordless = true,
                                         .listener = file->listener,
                                         .names = tl_table_names_any,
                                         .context = names};
    struct tl_table_found found;
    struct tl_why cause = {0};
    struct reading r = {.texts = tl_json_array(), .found = &found, .why = &cause};
    enum tl_status status = tl_table_read(
        file->path, &wants, &(struct tl_csv_sink){take_row, take_bad, &r}, &found, &cause);

    if (status == TL_OK && r.columns == 0)
        status = tl_why_set(&cause, TL_ERR_ENCODING, "it is empty");
    if (status == TL_OK && file->sheet != NULL && found.sheet[0] == '\0')
        status = tl_why_field(why, TL_ERR_USAGE, "sheet", "'%s' is text, and has no sheet '%s'",
                              file->path, file->sheet);
    else if (status == TL_OK)
        status = emit(r.texts, sink, why);
    else
        (void)tl_why_set(why, status, "cannot read '%s': %s", file->path,
                         cause.text[0] != '\0' ? cause.text : tl_status_text(status));
    tl_json_free(r.texts);
    return status;
}
