/* A workbook and the rows of its sheets. */

#include "base/expansion.h"
#include "base/mem.h"
#include "column.h"
#include "private.h"
#include "xml_part.h"

enum tl_status tl_book_open(struct tl_book **out, uint8_t *data, size_t len, struct tl_why *why)
{
    struct tl_book *book = tl_mem_new(1, sizeof *book);
    enum tl_status status;

    *out = NULL;
    book->data = data;
    book->data_len = len;
    status = tl_zip_open(&book->zip, tl_bytes(data, len), why);
    if (status == TL_OK)
        status = tl_book_parts(book, why);
    if (status == TL_OK)
        status = tl_book_texts(book, why);
    if (status != TL_OK)
        tl_book_close(book);
    else
        *out = book;
    return status;
}

void tl_book_close(struct tl_book *book)
{
    if (book == NULL)
        return;
    for (size_t i = 0; i < book->sheets; i++) {
        tl_mem_free(book->sheet[i].name);
        tl_mem_free(book->sheet[i].id);
        tl_mem_free(book->sheet[i].part);
    }
    tl_mem_free(book->sheet);
    tl_mem_free(book->strings_part);
    tl_mem_free(book->styles_part);
    tl_mem_free(book->date_format);
    tl_mem_free(book->is_date);
    tl_mem_free(book->text);
    tl_mem_free(book->text_end);
    tl_zip_close(book->zip);
    tl_mem_free(book->data);
    tl_mem_free(book);
}

size_t tl_book_sheets(const struct tl_book *book)
{
    return book->sheets;
}

const char *tl_book_name(const struct tl_book *book, size_t sheet)
{
    return book->sheet[sheet].name;
}

bool tl_book_hidden(const struct tl_book *book, size_t sheet)
{
    return book->sheet[sheet].hidden || book->sheet[sheet].part == NULL;
}

/* ---- a sheet's rows ---- */

#define KIND_MAX 16u

struct workbook_reader {
    const struct tl_book *book;
    const struct tl_book_style *style;
    const struct tl_csv_sink *sink;
    struct tl_xml_sink *xml;
    struct tl_why *why;
    uint64_t expanded; /* bytes that the cells so far would take as CSV */
    size_t widest;     /* row so far: readers get the later ones filled up to the header */
    size_t line;
    size_t column; /* of the cell in hand, from 0 */
    size_t cell_style;
    char kind[KIND_MAX];
    bool in_value;
    bool has_value; /* it may be empty */
    bool formula;
    bool in_formula;
    char formula_text[32]; /* its beginning */
    const char *fault;     /* why the row cannot be taken, or NULL */
    size_t count;
    size_t end[TL_CSV_FIELDS_MAX];
    size_t value_at; /* where the cell's text begins in `text` */
    size_t len;
    uint8_t text[TL_CSV_ROW_MAX + TL_BOOK_NUMBER_MAX];
    uint8_t raw[2u * TL_CSV_ROW_MAX + 4u * TL_CSV_FIELDS_MAX];
};

static void put(struct workbook_reader *r, struct tl_bytes text)
{
    if (text.len > TL_CSV_ROW_MAX - r->len) {
        r->fault = tl_csv_too_long;
        return;
    }
    if (text.len > 0)
        (void)memcpy(r->text + r->len, text.ptr, text.len);
    r->len += text.len;
    r->expanded += text.len;
}

static enum tl_status expansion_check(const struct workbook_reader *r)
{
    return tl_expansion_check(r->book->data_len, r->expanded,
                              "its cells repeat long texts or are far apart: remove those columns, "
                              "or save the sheet as CSV",
                              r->why);
}

static void row_begin(struct workbook_reader *r, const char *const *attributes)
{
    const char *line = tl_xml_get(attributes, "r");

    r->line = line != NULL ? strtoul(line, NULL, 10) : r->line + 1u;
    r->column = SIZE_MAX;
    r->count = 0;
    r->len = 0;
    r->fault = NULL;
}

/* "BC12" is column 54, counted from 0; without a place a cell stands behind the last. */
static size_t column_of(const struct workbook_reader *r, const char *place)
{
    size_t column = 0;

    if (place == NULL)
        return r->column + 1u;
    for (; *place >= 'A' && *place <= 'Z' && column < 100000; place++)
        column = column * 26u + (size_t)(*place - 'A' + 1);
    return column > 0 ? column - 1u : r->column + 1u;
}

static void cell_begin(struct workbook_reader *r, const char *const *attributes)
{
    const char *kind = tl_xml_get(attributes, "t");
    const char *style = tl_xml_get(attributes, "s");

    r->column = column_of(r, tl_xml_get(attributes, "r"));
    r->cell_style = style != NULL ? strtoul(style, NULL, 10) : 0;
    r->kind[0] = '\0';
    if (kind != NULL && strlen(kind) < KIND_MAX)
        (void)memcpy(r->kind, kind, strlen(kind) + 1u);
    r->formula = r->has_value = false;
    r->formula_text[0] = '\0';
    r->value_at = r->len;
}

static bool is_kind(const struct workbook_reader *r, const char *kind)
{
    return strcmp(r->kind, kind) == 0;
}

static struct tl_bytes shared_text(const struct tl_book *book, const char *index)
{
    size_t i = strtoul(index, NULL, 10);
    size_t from = i > 0 && i <= book->texts ? book->text_end[i - 1u] : 0;

    return i < book->texts ? tl_bytes(book->text + from, book->text_end[i] - from) : TL_BYTES_NONE;
}

static void number_put(struct workbook_reader *r, const char *value)
{
    char out[TL_BOOK_NUMBER_MAX];
    struct tl_book_style style = *r->style;
    bool date = r->cell_style < r->book->styles && r->book->is_date[r->cell_style];

    if (style.column_format != NULL && r->column < TL_CSV_FIELDS_MAX &&
        style.column_format[r->column] != NULL)
        style.date_format = style.column_format[r->column];
    tl_workbook_number(out, value, date, r->book->since_1904, &style);
    put(r, tl_bytes_str(out));
}

/* Programs that write formulas compute none, and store 0 for each.  Some write even a plain number
 * as a formula.  False: the cell has a value of its own. */
static bool formula_settle(struct workbook_reader *r)
{
    const char *text = r->formula_text;
    struct tl_bytes value = tl_bytes(r->text + r->value_at, r->len - r->value_at);

    if (!r->formula || !r->book->uncomputed ||
        !(tl_bytes_eq(value, tl_bytes_str("0")) || tl_bytes_eq(value, tl_bytes_str("0.0"))))
        return false;
    r->len = r->value_at;
    if (text[0] != '\0' && strlen(text) + 1u < sizeof r->formula_text &&
        text[1u + strspn(text + 1, "0123456789.")] == '\0' &&
        strchr("-0123456789", text[0]) != NULL)
        number_put(r, text);
    else
        put(r, tl_bytes_str(TL_CELL_UNCOMPUTED));
    return true;
}

/* What stands in <v> becomes what the cell says; texts in place stay as they are. */
static void value_settle(struct workbook_reader *r)
{
    char value[TL_BOOK_NUMBER_MAX];
    size_t len = r->len - r->value_at;

    if (len == 0 || len >= sizeof value || is_kind(r, "str") || is_kind(r, "inlineStr") ||
        is_kind(r, "e") || is_kind(r, "d"))
        return;
    (void)memcpy(value, r->text + r->value_at, len);
    value[len] = '\0';
    r->len = r->value_at;
    if (is_kind(r, "s")) {
        put(r, shared_text(r->book, value));
    } else if (is_kind(r, "b")) {
        put(r, tl_bytes_str(value[0] == '1' ? "TRUE" : "FALSE"));
    } else {
        number_put(r, value);
    }
}

/* A text has _x000D_ for a character that XML cannot hold (ST_Xstring). */
static void text_unescape(struct workbook_reader *r)
{
    size_t to = r->value_at;

    for (size_t at = to; at < r->len;) {
        const char *text = (const char *)r->text + at;
        char digits[5] = {0};
        uint8_t code[2];

        if (r->len - at >= 7 && text[0] == '_' && text[1] == 'x' && text[6] == '_')
            (void)memcpy(digits, text + 2, 4);
        if (digits[0] == '0' && tl_unhex(code, 2, digits) && code[0] == 0 && code[1] < 0x80) {
            r->text[to++] = code[1] != 0 ? code[1] : (uint8_t)' ';
            at += 7;
        } else {
            r->text[to++] = r->text[at++];
        }
    }
    r->len = to;
}

/* Cells that are not in the file are empty. */
static void cell_end(struct workbook_reader *r)
{
    if (!formula_settle(r))
        value_settle(r);
    text_unescape(r);
    r->xml->status = expansion_check(r);
    /* Only a formula that gives a text can have an empty result. */
    if (r->formula && r->len == r->value_at && !(is_kind(r, "str") && r->has_value))
        r->fault = "a formula has no value: open the workbook, save it and try again";
    if (r->len == r->value_at)
        return;
    if (r->column >= TL_CSV_FIELDS_MAX || r->column < r->count) {
        r->fault = r->column < r->count ? "two cells have the same address" : tl_csv_too_wide;
        r->len = r->value_at;
        return;
    }
    while (r->count < r->column)
        r->end[r->count++] = r->value_at;
    r->end[r->count++] = r->len;
}

static void row_end(struct workbook_reader *r)
{
    struct tl_bytes field[TL_CSV_FIELDS_MAX];
    struct tl_buf raw = tl_buf(r->raw, sizeof r->raw);
    struct tl_csv_row row = {r->line, r->count, field, TL_BYTES_NONE, false};
    size_t from = 0;

    r->widest = r->count > r->widest ? r->count : r->widest;
    r->expanded += r->count > 0 ? r->widest : 0;
    r->xml->status = expansion_check(r);
    if (r->xml->status != TL_OK)
        return;
    for (size_t i = 0; i < r->count; i++) {
        field[i] = tl_bytes(r->text + from, r->end[i] - from);
        from = r->end[i];
        if (i > 0)
            tl_buf_byte(&raw, ',');
        tl_csv_quote(&raw, field[i]);
    }
    row.raw = tl_buf_bytes(&raw);
    if (r->fault != NULL)
        r->xml->status = r->sink->bad(r->sink->context, &row, r->fault);
    else if (r->count > 0)
        r->xml->status = r->sink->row(r->sink->context, &row);
}

static void on_open(void *context, const char *name, const char *const *attributes)
{
    struct workbook_reader *r = context;

    if (strcmp(name, "row") == 0)
        row_begin(r, attributes);
    else if (strcmp(name, "c") == 0)
        cell_begin(r, attributes);
    else if (strcmp(name, "f") == 0)
        r->formula = r->in_formula = true;
    else if (strcmp(name, "v") == 0 || strcmp(name, "t") == 0)
        r->in_value = r->has_value = true;
}

static void on_close(void *context, const char *name)
{
    struct workbook_reader *r = context;

    if (strcmp(name, "row") == 0)
        row_end(r);
    else if (strcmp(name, "c") == 0)
        cell_end(r);
    else if (strcmp(name, "f") == 0)
        r->in_formula = false;
    else if (strcmp(name, "v") == 0 || strcmp(name, "t") == 0)
        r->in_value = false;
}

static void on_text(void *context, struct tl_bytes text)
{
    struct workbook_reader *r = context;

    if (r->in_value)
        put(r, text);
    else if (r->in_formula && text.len > 0)
        tl_shorten_more(r->formula_text, sizeof r->formula_text, "%.*s", (int)text.len,
                        (const char *)text.ptr);
}

enum tl_status tl_book_rows(struct tl_book *book, size_t sheet, const struct tl_book_style *style,
                            const struct tl_csv_sink *sink, struct tl_why *why)
{
    struct workbook_reader *r = tl_mem_new(1, sizeof *r);
    struct tl_xml_sink xml = {.open = on_open, .close = on_close, .text = on_text, .context = r};
    enum tl_status status;

    r->book = book;
    r->style = style;
    r->sink = sink;
    r->xml = &xml;
    r->why = why;
    r->column = SIZE_MAX;
    status = book->sheet[sheet].part != NULL
                 ? tl_xml_read(book->zip, book->sheet[sheet].part, &xml, why)
                 : tl_why_set(why, TL_ERR_ENCODING, "sheet \"%s\" is a chart, not a table",
                              book->sheet[sheet].name);
    tl_mem_free(r);
    return status;
}
