/* Writes a statement of account as a page to print.  The address fits the window of a #10 envelope.
 */
#include "base/mem.h"
#include "base/shown.h"
#include "result/emit.h"

#include "tl/customers.h"

static const char top[] =
    "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
    "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
    "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src"
    " 'unsafe-inline'\">\n<title>Statement of account</title>\n<style>\n"
    "@page { size: letter; margin: 0.75in;\n"
    "  @bottom-right { content: 'Page ' counter(page) ' of ' counter(pages);\n"
    "    font: 8pt sans-serif } }\n"
    "body { font: 10pt/1.35 Helvetica, Arial, sans-serif; color: #111; background: #fff;\n"
    "  max-width: 7in; margin: 0 auto }\n"
    "@media screen { body { padding: 0.5in 1em } }\n"
    "header { display: flex; justify-content: space-between; min-height: 1.35in }\n"
    "header div { flex: 1 }\n"
    "header div + div { text-align: right }\n"
    "header p, address { margin: 0; font-style: normal; white-space: pre-line;\n"
    "  overflow-wrap: anywhere }\n"
    ".sender::first-line { font-size: 13pt; font-weight: bold }\n"
    "address { min-height: 1.1in; max-width: 3.8in; padding-left: 0.25in; font-size: 11pt }\n"
    "h1 { font-size: 17pt; margin: 0 0 4pt; white-space: nowrap }\n"
    "h2 { font-size: 9pt; letter-spacing: 0.06em; margin: 18pt 0 3pt; break-after: avoid }\n"
    "table { width: 100%; border-collapse: collapse }\n"
    "th, td { padding: 2pt 6pt; text-align: left; vertical-align: top;\n"
    "  border-bottom: 0.5pt solid #ccc }\n"
    "th { border-bottom: 1pt solid #111; font-size: 9pt }\n"
    "th::first-letter { text-transform: uppercase }\n"
    "td { overflow-wrap: anywhere }\n"
    "tr { break-inside: avoid }\n"
    ".n { text-align: right; font-variant-numeric: tabular-nums }\n"
    ".n + :not(.n) { padding-left: 18pt }\n"
    "td.n, td.d { white-space: nowrap }\n"
    ".sum td, .aging td:last-child { font-weight: bold }\n"
    ".sum:last-child td { border-bottom: 2.5pt double #111 }\n"
    "@media screen and (max-width: 30em) { body { padding: 1em 0.5em }\n"
    "  header { display: block; margin-bottom: 1em } header div + div { text-align: left }\n"
    "  h1 { margin-top: 8pt } address { min-height: 0; padding: 0 }\n"
    "  table, th { font-size: 8pt } th, td { padding: 3pt 2pt } }\n"
    "</style>\n</head>\n<body>\n";

struct page {
    struct tl_sink sink;
    FILE *to;
    size_t open; /* the section whose table is open; 0: none */
};

/* Control and direction characters are written out, as on a terminal. */
static void put_text(FILE *to, const char *text)
{
    char *shown = tl_shown(text, true);

    for (const char *at = shown; *at != '\0'; at++) {
        if (strchr("&<>\"'", *at) != NULL)
            (void)fprintf(to, "&#%d;", *at);
        else
            (void)fputc(*at, to);
    }
    tl_mem_free(shown);
}

static void put_field(FILE *to, const char *before, const struct tl_json *row, const char *key,
                      const char *after)
{
    const char *text = tl_json_get_chars(row, key);

    if (text == NULL)
        return;
    (void)fputs(before, to);
    put_text(to, text);
    (void)fputs(after, to);
}

static void put_head(FILE *to, const struct tl_json *row)
{
    static const char *const address[] = {"name", "street", "locality", "country"};

    (void)fputs(top, to);
    put_field(to, "<header><div><p class=\"sender\">", row, "sender", "</p></div>\n");
    (void)fputs("<div><h1>Statement of account</h1><p>", to);
    put_field(to, "Statement date ", row, "until", "\n");
    put_field(to, "Activity since ", row, "since", "\n");
    put_field(to, "Customer ", row, "customer", "");
    put_field(to, "\nPayment reference ", row, "payment_reference", "");
    (void)fputs("</p></div></header>\n<address>", to);
    for (size_t i = 0; i < TL_COUNT(address); i++)
        put_field(to, "", row, address[i], "\n");
    (void)fputs("</address>\n", to);
}

static void put_cells(FILE *to, const struct tl_section *section, const struct tl_json *row)
{
    const char *tag = row != NULL ? "td" : "th";
    char room[TL_CELL_WORDS];

    for (const struct tl_column *c = section->columns; c->key != NULL; c++) {
        const char *style = c->kind == TL_COLUMN_DATE ? " class=\"d\"" : "";

        if (!tl_column_in(c, TL_IN_TABLE))
            continue;
        (void)fprintf(to, "<%s%s>", tag, tl_column_is_figure(c) ? " class=\"n\"" : style);
        put_text(to, row != NULL ? tl_cell_words(room, section, c, row) : c->title);
        if (strcmp(section->key, "open_items") == 0 && strcmp(c->key, "number") == 0) {
            put_field(to, "<br><small>PO ", row, "po_number", "</small>");
            put_field(to, "<br><small>", row, "description", "</small>");
        }
        (void)fprintf(to, "</%s>", tag);
    }
    (void)fputs("</tr>\n", to);
}

static void end_table(struct page *page)
{
    if (page->open != 0)
        (void)fputs("</tbody></table>\n", page->to);
    page->open = 0;
}

static enum tl_status put_row(struct tl_sink *sink, size_t index, const struct tl_json *row,
                              struct tl_why *why)
{
    struct page *page = (struct page *)sink;
    const struct tl_section *section = &sink->shape->section[index];
    const char *kind = tl_json_get_chars(row, "kind");
    bool sum = kind != NULL && (strcmp(kind, "opening") == 0 || strcmp(kind, "closing") == 0);

    (void)why;
    if (!section->list) {
        put_head(page->to, row);
        return TL_OK;
    }
    if (page->open != index) {
        end_table(page);
        page->open = index;
        (void)fprintf(page->to, "<h2>%s</h2>\n<table class=\"%s\"><thead><tr>", section->title,
                      section->key);
        put_cells(page->to, section, NULL);
        (void)fputs("</thead><tbody>\n", page->to);
    }
    (void)fputs(sum ? "<tr class=\"sum\">" : "<tr>", page->to);
    put_cells(page->to, section, row);
    return TL_OK;
}

static enum tl_status put_end(struct tl_sink *sink, struct tl_why *why)
{
    struct page *page = (struct page *)sink;

    end_table(page);
    (void)fputs("</body>\n</html>\n", page->to);
    return tl_emit_flush(page->to, why);
}

static void page_free(struct tl_sink *sink)
{
    tl_mem_free(sink);
}

struct tl_sink *tl_sink_statement_page(FILE *to)
{
    struct page *page = tl_mem_new(1, sizeof *page);

    *page = (struct page){{.row = put_row, .end = put_end, .free = page_free}, to, 0};
    return &page->sink;
}
