/* Which format a file is in, by how it begins. */
#include "private.h"

#include "base/ascii.h"

#include "tl/basics.h"

#define UNPACK "; unpack it first"

struct mark {
    const char *bytes;
    size_t len;
    const char *what;
};
#define MARK(bytes, what)                                                                          \
    {                                                                                              \
        (bytes), sizeof(bytes) - 1u, (what)                                                        \
    }

static bool begins(struct tl_bytes text, const char *with, size_t len)
{
    return text.len >= len && memcmp(text.ptr, with, len) == 0;
}

static const char *find(struct tl_bytes head, const struct mark *marks, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (begins(head, marks[i].bytes, marks[i].len))
            return marks[i].what;
    return NULL;
}

bool tl_format_zip(struct tl_bytes head)
{
    return begins(head, "PK\3\4", 4);
}

const char *tl_format_binary(struct tl_bytes head)
{
    static const struct mark marks[] = {
        MARK("%PDF", "a PDF; ask for the list as CSV or a workbook"),
        MARK("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1",
             "an old Excel workbook (.xls) or one with a password; save it as .xlsx or CSV"),
        MARK("\x09\x08\x10\x00\x00\x06",
             "an old Excel workbook (.xls) or one with a password; save it as .xlsx or CSV"),
        MARK("7z\xbc\xaf", "a 7z archive" UNPACK),
        MARK("Rar!", "a RAR archive" UNPACK),
        MARK("BZh", "compressed with bzip2" UNPACK),
        MARK("\xfd"
             "7zXZ",
             "compressed with xz" UNPACK),
        MARK("\x28\xb5\x2f\xfd", "compressed with zstd" UNPACK),
        MARK("SQLite format 3", "a database; export the table as CSV"),
        MARK("\x89PNG", "a picture; ask for the list as CSV or a workbook"),
        MARK("\xff\xd8\xff", "a picture; ask for the list as CSV or a workbook"),
        MARK("{\\rtf", "a word processor document; ask for the list as CSV or a workbook"),
    };

    return find(head, marks, TL_COUNT(marks));
}

static bool holds(struct tl_bytes text, const char *word)
{
    size_t len = strlen(word);

    for (size_t i = 0; i + len <= text.len; i++)
        if (memcmp(text.ptr + i, word, len) == 0)
            return true;
    return false;
}

static const char *of_markup(struct tl_bytes text)
{
    struct tl_bytes head = tl_bytes(text.ptr, text.len < 4096 ? text.len : 4096);

    if (holds(head, "camt.05"))
        return TL_FORMAT_OF_BANK "in camt XML, not a table";
    if (holds(head, "pain.00"))
        return "a payment order in XML (pain), not a statement; ask the bank for CSV";
    if (holds(head, "urn:schemas-microsoft-com:office:spreadsheet"))
        return "an Excel workbook in XML; open it and save it as .xlsx or CSV";
    if (holds(head, "<html") || holds(head, "<HTML") || holds(head, "<table") ||
        holds(head, "<TABLE") || holds(head, "<!DOCTYPE html"))
        return "a web page, despite its name; open it in a spreadsheet and save it as CSV";
    return holds(head, "<?xml") || holds(head, "xmlns") ? "XML; ask for the list as CSV" : NULL;
}

/* A NACHA file has records of 94 characters; the first is "101 " and a bank's number. */
static bool is_nacha(struct tl_bytes text)
{
    const uint8_t *end = memchr(text.ptr, '\n', text.len);
    size_t line = end != NULL ? (size_t)(end - text.ptr) : text.len;

    return begins(text, "101", 3) && line >= 90 && memchr(text.ptr, ',', 90) == NULL &&
           memchr(text.ptr, ';', 90) == NULL && memchr(text.ptr, '\t', 90) == NULL;
}

static bool is_json(struct tl_bytes text)
{
    struct tl_bytes rest;

    if (text.len < 2 || (text.ptr[0] != '{' && text.ptr[0] != '['))
        return false;
    rest = tl_trimmed(tl_bytes(text.ptr + 1, text.len - 1u), TL_WHITESPACE, "");
    return rest.len > 0 && (rest.ptr[0] == '"' || rest.ptr[0] == '{' || rest.ptr[0] == '}');
}

const char *tl_format_text(struct tl_bytes head)
{
    static const struct mark marks[] = {
        MARK(":20:", TL_FORMAT_OF_BANK "in MT940, not a table"),
        MARK("{1:F01", TL_FORMAT_OF_BANK "in MT940, not a table"),
        MARK("OFXHEADER", TL_FORMAT_OF_BANK "in OFX, not a table"),
        MARK("!Type:", "a bank statement in QIF; ask the bank for CSV"),
        MARK("ISA*", "an EDI interchange (X12); ask for the list as CSV"),
        MARK("UNB+", "an EDI interchange (EDIFACT); ask for the list as CSV"),
        MARK("UNA:", "an EDI interchange (EDIFACT); ask for the list as CSV"),
    };
    struct tl_bytes text = tl_trimmed(head, TL_WHITESPACE, "");

    if (text.len == 0)
        return NULL;
    if (text.ptr[0] == '<')
        return of_markup(text);
    if (is_nacha(text))
        return TL_FORMAT_OF_BANK "in NACHA format, not a table";
    if (is_json(text))
        return "JSON; ask for the list as CSV";
    return find(text, marks, TL_COUNT(marks));
}
