/* Workbooks as Excel, LibreOffice and libraries write them, read like a CSV. */
#include "intake/table.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

/* ---- a zip archive whose parts are stored as they are ---- */

static uint8_t zip[65536];
static uint8_t places[8192];
static size_t zip_len;
static size_t places_len;
static unsigned parts;
static uint32_t claimed; /* what the next part says it has unpacked; 0: the truth */

static uint32_t crc_of(const char *text, size_t len)
{
    uint32_t crc = 0xffffffffu;

    for (size_t i = 0; i < len; i++) {
        crc ^= (uint8_t)text[i];
        for (int bit = 0; bit < 8; bit++)
            crc = crc >> 1 ^ (0xedb88320u & (0u - (crc & 1u)));
    }
    return ~crc;
}

static void number(uint8_t *out, size_t *len, uint32_t value, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        out[(*len)++] = (uint8_t)(value >> 8 * i);
}

static void bytes_put(uint8_t *out, size_t *len, const char *text, size_t count)
{
    (void)memcpy(out + *len, text, count);
    *len += count;
}

/* What local and central headers have in common. */
static void facts(uint8_t *out, size_t *len, const char *name, const char *text)
{
    size_t size = strlen(text);

    number(out, len, 20, 2);
    number(out, len, 0, 2);
    number(out, len, claimed != 0 ? 8 : 0, 2);
    number(out, len, 0x5a21, 4);
    number(out, len, crc_of(text, size), 4);
    number(out, len, (uint32_t)size, 4);
    number(out, len, claimed != 0 ? claimed : (uint32_t)size, 4);
    number(out, len, (uint32_t)strlen(name), 2);
    number(out, len, 0, 2);
}

static void part(const char *name, const char *text)
{
    uint32_t at = (uint32_t)zip_len;

    number(zip, &zip_len, 0x04034b50, 4);
    facts(zip, &zip_len, name, text);
    bytes_put(zip, &zip_len, name, strlen(name));
    bytes_put(zip, &zip_len, text, strlen(text));
    number(places, &places_len, 0x02014b50, 4);
    number(places, &places_len, 20, 2);
    facts(places, &places_len, name, text);
    number(places, &places_len, 0, 2);
    number(places, &places_len, 0, 4);
    number(places, &places_len, 0, 4);
    number(places, &places_len, at, 4);
    bytes_put(places, &places_len, name, strlen(name));
    parts++;
    claimed = 0;
}

static const char *save(char path[32])
{
    uint32_t at = (uint32_t)zip_len;
    int fd;

    bytes_put(zip, &zip_len, (const char *)places, places_len);
    number(zip, &zip_len, 0x06054b50, 4);
    number(zip, &zip_len, 0, 4);
    number(zip, &zip_len, parts, 2);
    number(zip, &zip_len, parts, 2);
    number(zip, &zip_len, (uint32_t)places_len, 4);
    number(zip, &zip_len, at, 4);
    number(zip, &zip_len, 0, 2);
    (void)strcpy(path, "/tmp/test_book_XXXXXX");
    fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, zip, zip_len), (ssize_t)zip_len);
    (void)close(fd);
    zip_len = places_len = 0;
    parts = 0;
    return path;
}

/* ---- a workbook ---- */

#define RELATION(id, type, target)                                                                 \
    "<Relationship Id=\"" id "\" Type=\"http://schemas.openxmlformats.org/officeDocument/2006/"    \
    "relationships/" type "\" Target=\"" target "\"/>"

static void workbook(const char *properties, const char *sheets)
{
    char text[1024];

    (void)snprintf(text, sizeof text,
                   "<?xml version=\"1.0\"?><workbook xmlns:r=\"urn:r\">%s<sheets>%s</sheets>"
                   "</workbook>",
                   properties, sheets);
    part("xl/workbook.xml", text);
    part("xl/_rels/workbook.xml.rels",
         "<Relationships>" RELATION("rId1", "worksheet", "worksheets/sheet1.xml")
             RELATION("rId2", "worksheet", "/xl/worksheets/sheet2.xml")
                 RELATION("rId3", "styles", "styles.xml")
                     RELATION("rId4", "sharedStrings", "sharedStrings.xml") "</Relationships>");
    part("xl/styles.xml",
         "<styleSheet><numFmts><numFmt numFmtId=\"164\" formatCode=\"DD\\.MM\\.YYYY\"/>"
         "<numFmt numFmtId=\"165\" formatCode=\"[Red]#,##0.00\\ &quot;days&quot;\"/></numFmts>"
         "<cellStyleXfs><xf numFmtId=\"14\"/></cellStyleXfs>"
         "<cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"164\"/><xf numFmtId=\"165\"/>"
         "<xf numFmtId=\"22\"/></cellXfs></styleSheet>");
}

#define ONE_SHEET "<sheet name=\"Open items\" sheetId=\"1\" r:id=\"rId1\"/>"
#define TWO_SHEETS                                                                                 \
    "<sheet name=\"Notes\" sheetId=\"1\" r:id=\"rId1\"/><sheet name=\"Data\" sheetId=\"2\" "       \
    "r:id=\"rId2\"/>"
#define SHEET(rows)              "<worksheet><sheetData>" rows "</sheetData></worksheet>"
#define ROW(number, text)        "<row r=\"" number "\">" text "</row>"
#define WORD(place, text)        "<c r=\"" place "\" t=\"inlineStr\"><is><t>" text "</t></is></c>"
#define VALUE(place, more, text) "<c r=\"" place "\" " more "><v>" text "</v></c>"
#define HEAD(number)             ROW(number, WORD("A" number, "case") WORD("B" number, "balance"))

/* ---- what is read ---- */

static char said[2048];
static struct tl_why why;
static struct tl_table_found found;

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    size_t at = strlen(said);

    (void)context;
    at += (size_t)snprintf(said + at, sizeof said - at, "%zu:", row->line);
    for (size_t i = 0; i < row->count; i++)
        at += (size_t)snprintf(said + at, sizeof said - at, "%s%.*s", i > 0 ? "|" : "",
                               (int)row->field[i].len,
                               row->field[i].len > 0 ? (const char *)row->field[i].ptr : "");
    (void)snprintf(said + at, sizeof said - at, ";");
    return TL_OK;
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    size_t at = strlen(said);

    (void)context;
    (void)snprintf(said + at, sizeof said - at, "%zu!%s;", row->line, reason);
    return TL_OK;
}

static enum tl_status read_as(struct tl_table_wants wants)
{
    static const struct tl_csv_sink sink = {on_row, on_bad, NULL};
    const char *names[] = {"case", "balance", NULL};
    char path[32];
    enum tl_status status;

    wants.names = tl_table_names_any;
    wants.context = names;
    wants.quiet = true;
    said[0] = '\0';
    status = tl_table_read(save(path), &wants, &sink, &found, &why);
    (void)unlink(path);
    return status;
}

static void cells_are_what_they_hold(void **state)
{
    (void)state;
    workbook("<workbookPr/>", ONE_SHEET);
    part("xl/sharedStrings.xml",
         "<sst><si><t>case</t></si><si><r><t>A</t></r><r><t xml:space=\"preserve\"> 1</t></r>"
         "<rPh><t>ei</t></rPh></si></sst>");
    part("xl/worksheets/sheet1.xml",
         SHEET(ROW("3", VALUE("A3", "t=\"s\"", "0") WORD("B3", "balance") WORD("D3", "due"))
                   ROW("4", VALUE("A4", "t=\"s\"", "1") VALUE("B4", "s=\"2\"", "19.989999999999998")
                                VALUE("C4", "t=\"b\"", "1") VALUE("D4", "s=\"1\"", "45600"))
                       ROW("6", WORD("A6", "B") VALUE("B6", "t=\"e\"", "#N/A")
                                    VALUE("D6", "s=\"3\"", "45600.5"))
                           ROW("7", "<c r=\"A7\" t=\"str\"><f>A4</f><v>A 1</v></c>"
                                    "<c r=\"B7\"><f>B4*2</f></c>")
                               ROW("9", VALUE("A9", "", "4917123456789010") VALUE("B9", "", "1E-5")
                                            VALUE("F9", "", "7"))));
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_OK);
    assert_string_equal(
        said, "3:case|balance||due;4:A 1|19.99|TRUE|2024-11-04;6:B|#N/A||2024-11-04 12:00:00;"
              "7!a formula has no value: open the workbook, save it and try again;"
              "9:4.91712345678901E+15|0.00001||;");
    assert_string_equal(found.sheet, "Open items");
    assert_int_equal(found.header_line, 3);
}

static void dates_since_1904_in_the_readers_own_form(void **state)
{
    (void)state;
    workbook("<workbookPr date1904=\"1\"/>", ONE_SHEET);
    part("xl/worksheets/sheet1.xml",
         SHEET(HEAD("1") ROW("2", VALUE("A2", "s=\"1\"", "44138") VALUE("B2", "", "1250.5"))));
    assert_int_equal(read_as((struct tl_table_wants){.style = {"%d.%m.%Y", ',', NULL}}), TL_OK);
    assert_string_equal(said, "1:case|balance;2:04.11.2024|1250,5;");
}

static void what_excel_and_libraries_leave_behind(void **state)
{
    (void)state;
    workbook("<workbookPr date1904=\"1\"/><calcPr fullCalcOnLoad=\"1\"/>"
             "<x15:workbookPr xmlns:x15=\"urn:x15\" chartTrackingRefBase=\"1\"/>",
             ONE_SHEET);
    part("xl/worksheets/sheet1.xml",
         SHEET(HEAD("1")
                   ROW("2", VALUE("A2", "s=\"1\"", "44138") VALUE("B2", "", "34.559999999999945"))
                       ROW("3", WORD("A3", "a_x000D_b_x005F_x000D_")
                                    VALUE("B3", "", "-5.6843418860808015E-14"))
                           ROW("4", "<c><f>-12.5</f><v>0</v></c><c><f>B2+B3</f><v>0</v></c>")));
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_OK);
    assert_string_equal(said,
                        "1:case|balance;2:2024-11-04|34.56;3:a\rb_x000D_|0;4:-12.5|#UNCOMPUTED;");
}

static void the_sheet_with_the_table_is_read(void **state)
{
    static const char notes[] = SHEET(ROW("1", WORD("A1", "balance of the year")));
    static const char data[] = SHEET(HEAD("2") ROW("3", WORD("A3", "x") VALUE("B3", "", "1")));

    (void)state;
    workbook("", TWO_SHEETS);
    part("xl/worksheets/sheet1.xml", notes);
    part("xl/worksheets/sheet2.xml", data);
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_OK);
    assert_string_equal(said, "2:case|balance;3:x|1;");
    assert_string_equal(found.sheet, "Data");
    workbook("", TWO_SHEETS);
    part("xl/worksheets/sheet1.xml", data);
    part("xl/worksheets/sheet2.xml", data);
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_ERR_ENCODING);
    assert_non_null(strstr(why.text, "\"Notes\" and \"Data\" both have such a table"));
    workbook("", TWO_SHEETS);
    part("xl/worksheets/sheet1.xml", data);
    part("xl/worksheets/sheet2.xml", data);
    assert_int_equal(read_as((struct tl_table_wants){.sheet = "Notes"}), TL_OK);
    assert_string_equal(found.sheet, "Notes");
    workbook("", TWO_SHEETS);
    assert_int_equal(read_as((struct tl_table_wants){.sheet = "May"}), TL_ERR_NOT_FOUND);
    assert_string_equal(why.text, "it has no sheet \"May\"; its first sheet is \"Notes\"");
}

static void other_archives_are_named_and_bombs_refused(void **state)
{
    (void)state;
    part("content.xml", "<x/>");
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_ERR_ENCODING);
    assert_non_null(strstr(why.text, "an OpenDocument spreadsheet"));
    part("list.csv", "case,balance\n");
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_ERR_ENCODING);
    assert_non_null(strstr(why.text, "unpack it first"));
    workbook("", ONE_SHEET);
    claimed = 900u << 20;
    part("xl/worksheets/sheet1.xml", SHEET(""));
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_ERR_LIMIT);
    assert_non_null(strstr(why.text, "would have 900 MiB"));
    workbook("", ONE_SHEET);
    part("xl/worksheets/sheet1.xml", "<!DOCTYPE x [<!ENTITY a \"b\">]>" SHEET(""));
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_ERR_ENCODING);
    assert_non_null(strstr(why.text, "document type"));
    part("xl/workbook.xml", "<workbook><sheets>");
    assert_int_equal(read_as((struct tl_table_wants){0}), TL_ERR_CORRUPT);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(cells_are_what_they_hold),
        cmocka_unit_test(dates_since_1904_in_the_readers_own_form),
        cmocka_unit_test(what_excel_and_libraries_leave_behind),
        cmocka_unit_test(the_sheet_with_the_table_is_read),
        cmocka_unit_test(other_archives_are_named_and_bombs_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
