/* workbook.xml, its relations and styles.xml. */
#include "base/mem.h"
#include "private.h"
#include "xml_part.h"

#include "tl/basics.h"

struct parts {
    struct tl_book *book;
    struct tl_xml_sink xml;
    struct tl_why *why;
    bool cells;     /* inside of cellXfs */
    bool sorted;    /* the date formats before the first cellXfs */
    size_t formats; /* how many those are */
};

/* False ends the reading: a sheet or style that was left out would give wrong values. */
static bool has_space(struct parts *p, size_t count, unsigned limit, const char *what)
{
    if (count < limit)
        return true;
    p->xml.status = tl_why_set(p->why, TL_ERR_LIMIT,
                               "the workbook has more than %u %s, the limit; save the sheet as CSV",
                               limit, what);
    return false;
}

static bool says_yes(const char *text)
{
    return text != NULL && (strcmp(text, "1") == 0 || strcmp(text, "true") == 0);
}

/* ---- workbook.xml ---- */

static void ignore_close(void *context, const char *name)
{
    (void)context;
    (void)name;
}

static void on_workbook(void *context, const char *name, const char *const *attributes)
{
    struct parts *p = context;
    struct tl_book *book = p->book;
    const char *state = tl_xml_get(attributes, "state");

    /* Excel writes a second workbookPr, of another namespace, without this attribute. */
    if (strcmp(name, "workbookPr") == 0 && says_yes(tl_xml_get(attributes, "date1904")))
        book->since_1904 = true;
    if (strcmp(name, "calcPr") == 0 && says_yes(tl_xml_get(attributes, "fullCalcOnLoad")))
        book->uncomputed = true;
    if (strcmp(name, "sheet") != 0 || tl_xml_get(attributes, "name") == NULL ||
        !has_space(p, book->sheets, TL_BOOK_SHEETS_MAX, "sheets"))
        return;
    TL_APPEND(book->sheet, book->sheets, book->sheets_cap,
              (struct tl_book_sheet){.name = tl_text_copy(tl_xml_get(attributes, "name")),
                                     .id = tl_text_copy(tl_xml_get(attributes, "id")),
                                     .hidden = state != NULL && strcmp(state, "visible") != 0});
}

/* ---- where the parts are ---- */

/* A target stands beside workbook.xml, unless it begins at the root. */
static char *part_path(const char *target)
{
    static const char folder[] = "xl/";
    size_t len = strlen(target);
    char *path;

    if (target[0] == '/')
        return tl_text_copy(target + 1);
    path = tl_mem_new(len + sizeof folder, 1);
    (void)memcpy(path, folder, sizeof folder - 1u);
    (void)memcpy(path + sizeof folder - 1u, target, len + 1u);
    return path;
}

static void on_relation(void *context, const char *name, const char *const *attributes)
{
    struct tl_book *book = ((struct parts *)context)->book;
    const char *type = tl_xml_get(attributes, "Type");
    const char *target = tl_xml_get(attributes, "Target");
    const char *id = tl_xml_get(attributes, "Id");

    if (strcmp(name, "Relationship") != 0 || type == NULL || target == NULL || id == NULL)
        return;
    if (tl_ends_with(type, "/sharedStrings") && book->strings_part == NULL)
        book->strings_part = part_path(target);
    if (tl_ends_with(type, "/styles") && book->styles_part == NULL)
        book->styles_part = part_path(target);
    if (!tl_ends_with(type, "/worksheet"))
        return;
    for (size_t i = 0; i < book->sheets; i++)
        if (book->sheet[i].id != NULL && book->sheet[i].part == NULL &&
            strcmp(book->sheet[i].id, id) == 0)
            book->sheet[i].part = part_path(target);
}

/* ---- styles.xml ---- */

/* tl_book_format_is_date reads a format like yyyy-mm-dd or "0.00 [Red]". */
static bool tl_book_format_is_date(const char *code)
{
    char close = 0;

    for (; *code != '\0' && (close != 0 || *code != ';'); code++) {
        if (close != 0) {
            close = *code == close ? (char)0 : close;
        } else if (*code == '"') {
            close = '"';
        } else if (*code == '[') {
            if (strchr("hHmMsS", code[1]) != NULL && code[1] != '\0')
                return false; /* a duration */
            close = ']';
        } else if (*code == '\\' || *code == '_' || *code == '*') {
            if (*++code == '\0')
                return false;
        } else if (strchr("yYmMdDhHsS", *code) != NULL) {
            return true;
        }
    }
    return false;
}

/* Formats below 164 are not in the file: dates and times, those of Asia too. */
static bool built_in_date(uint32_t format)
{
    return (format >= 14 && format <= 22) || (format >= 27 && format <= 36) ||
           (format >= 50 && format <= 58);
}

static uint32_t number_of(const char *text)
{
    return text != NULL ? (uint32_t)strtoul(text, NULL, 10) : 0;
}

/* Formats that come later belong to conditional formatting, not to cells. */
static void cells_begin(struct parts *p)
{
    p->cells = true;
    if (p->sorted)
        return;
    p->sorted = true;
    p->formats = p->book->date_formats;
    TL_SORT(p->book->date_format, p->formats, tl_u32_order);
}

static bool shows_date(const struct parts *p, uint32_t format)
{
    return built_in_date(format) ||
           TL_FIND(p->book->date_format, p->formats, tl_u32_order, &format) != NULL;
}

static void on_style(void *context, const char *name, const char *const *attributes)
{
    struct parts *s = context;
    struct tl_book *book = s->book;
    uint32_t format = number_of(tl_xml_get(attributes, "numFmtId"));
    const char *code = tl_xml_get(attributes, "formatCode");

    if (strcmp(name, "numFmt") == 0 && code != NULL && tl_book_format_is_date(code) &&
        has_space(s, book->date_formats, TL_BOOK_STYLES_MAX, "date formats"))
        TL_APPEND(book->date_format, book->date_formats, book->date_formats_cap, format);
    if (strcmp(name, "cellXfs") == 0)
        cells_begin(s);
    if (strcmp(name, "xf") == 0 && s->cells &&
        has_space(s, book->styles, TL_BOOK_STYLES_MAX, "cell styles"))
        TL_APPEND(book->is_date, book->styles, book->styles_cap, shows_date(s, format));
}

static void on_style_end(void *context, const char *name)
{
    struct parts *s = context;

    if (strcmp(name, "cellXfs") == 0)
        s->cells = false;
}

/* ---- all of it ---- */

/* What other zip archives are. */
static enum tl_status name_other(const struct tl_book *book, struct tl_why *why)
{
    static const struct {
        const char *part;
        const char *what;
    } others[] = {
        {"xl/workbook.bin", "a binary workbook (.xlsb); save it as .xlsx or CSV"},
        {"word/document.xml", "a Word document; ask for the list as CSV or a workbook"},
        {"Index/Document.iwa", "a Numbers document; export it as .xlsx or CSV"},
        {"content.xml", "an OpenDocument spreadsheet (.ods); save it as .xlsx or CSV"},
    };

    for (size_t i = 0; i < TL_COUNT(others); i++)
        if (tl_zip_has(book->zip, others[i].part))
            return tl_why_set(why, TL_ERR_ENCODING, "it is %s", others[i].what);
    return tl_why_set(why, TL_ERR_ENCODING, "it is a zip archive, not a workbook; unpack it first");
}

enum tl_status tl_book_parts(struct tl_book *book, struct tl_why *why)
{
    struct parts p = {.book = book, .why = why};
    enum tl_status status;

    if (!tl_zip_has(book->zip, "xl/workbook.xml"))
        return name_other(book, why);
    p.xml = (struct tl_xml_sink){.open = on_workbook, .close = ignore_close, .context = &p};
    status = tl_xml_read(book->zip, "xl/workbook.xml", &p.xml, why);
    p.xml = (struct tl_xml_sink){.open = on_relation, .close = ignore_close, .context = &p};
    if (status == TL_OK)
        status = tl_xml_read(book->zip, "xl/_rels/workbook.xml.rels", &p.xml, why);
    p.xml = (struct tl_xml_sink){.open = on_style, .close = on_style_end, .context = &p};
    if (status == TL_OK && book->styles_part != NULL)
        status = tl_xml_read(book->zip, book->styles_part, &p.xml, why);
    return status;
}
