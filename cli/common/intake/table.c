/* The one way in for tables: text or workbook, and what is said about it. */

#include "base/spool.h"
#include "base/tell.h"
#include "private.h"

#include <glib.h>

/* ---- what was decided ---- */

static const char *delimiter_word(char delimiter)
{
    return delimiter == ';' ? "semicolons" : delimiter == '\t' ? "tabs" : "pipes";
}

static void say(const char *path, const struct tl_table_wants *wants,
                const struct tl_table_found *found)
{
    const struct tl_listener *listener = wants->listener;
    char likely = wants->delimiter != '\0' ? wants->delimiter : ',';
    g_autofree char *file = g_str_has_prefix(path, TL_SPOOL_FOLDER) ? g_strdup("the file")
                                                                    : g_strdup_printf("'%s'", path);

    if (found->sheet[0] != '\0' && wants->sheet == NULL)
        tl_warn(listener, NULL, "%s: the table is on sheet \"%s\"", file, found->sheet);
    else if (found->sheet[0] == '\0' && found->delimiter != likely)
        tl_warn(listener, NULL, "%s has %s between its cells", file,
                found->delimiter == ',' ? "commas" : delimiter_word(found->delimiter));
    if (found->header_line > 1 && !wants->headless)
        tl_warn(listener, NULL, "%s names its columns on line %zu; the lines above are skipped",
                file, found->header_line);
    if (found->passed > 0)
        tl_warn(listener, NULL,
                "%s has %zu row%s of totals or notes, the first on line %zu: skipped", file,
                found->passed, found->passed > 1 ? "s" : "", found->passed_line);
}

static enum tl_status archive_read(struct tl_text *text, struct tl_table_rows *rows,
                                   struct tl_why *why)
{
    uint8_t *data;
    size_t len;
    enum tl_status status = tl_text_archive(text, TL_BOOK_BYTES_MAX, &data, &len);

    return status == TL_OK ? tl_table_book(data, len, rows, why) : status;
}

enum tl_status tl_table_read(const char *path, const struct tl_table_wants *wants,
                             const struct tl_csv_sink *sink, struct tl_table_found *found,
                             struct tl_why *why)
{
    struct tl_table_found own;
    struct tl_table_rows rows = {
        .wants = wants, .sink = sink, .why = why, .found = found != NULL ? found : &own};
    struct tl_text *text;
    enum tl_status status = tl_text_open(&text, path, wants->encoding, wants->usual_encoding, why);

    *rows.found = (struct tl_table_found){0};
    if (status == TL_OK)
        tl_text_warn(text, wants->listener);
    if (status == TL_OK && !tl_text_is_archive(text))
        status = tl_table_measure(path, wants, why);
    if (status == TL_OK)
        status = tl_text_is_archive(text) ? archive_read(text, &rows, why)
                                          : tl_table_text(text, &rows, why);
    tl_text_close(text);
    if (status == TL_OK && !wants->quiet)
        say(path, wants, rows.found);
    return status;
}
