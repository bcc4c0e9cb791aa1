/* Files as people's programs save them, read as one and the same text. */
#include "intake/text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/mem.h"

#define BYTES(text) tl_bytes((text), sizeof(text) - 1u)

static struct tl_why why;
static char path[64];
static const char *named; /* the usual encoding */
static const char *given; /* the one for this very file */

static void save(struct tl_bytes bytes)
{
    int fd;

    (void)strcpy(path, "/tmp/test_text_XXXXXX");
    fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, bytes.ptr, bytes.len), (ssize_t)bytes.len);
    (void)close(fd);
}

/* The whole text, or the reason why there is none. */
static char *read_back(void)
{
    struct tl_text *text = NULL;
    char *out = tl_mem_new(1u << 20, 1);
    size_t len = 0;
    size_t got = 1;
    enum tl_status status = tl_text_open(&text, path, given, named, &why);

    for (; status == TL_OK && got > 0; len += got) {
        got = 1000;
        status = tl_text_read(text, out + len, &got);
    }
    if (status != TL_OK)
        (void)strcpy(out, why.text);
    tl_text_close(text);
    (void)unlink(path);
    return out;
}

static void expect(struct tl_bytes bytes, const char *want)
{
    char *got;

    save(bytes);
    got = read_back();
    assert_string_equal(got, want);
    tl_mem_free(got);
}

#define WAY_OUT "; save the file as UTF-8, or name its encoding"
#define UNMARKED                                                                                   \
    "it has NUL bytes, like UTF-16 without a byte order mark; save it as UTF-8, or name its "      \
    "encoding"

static void text_is_utf8_unless_it_declares_otherwise(void **state)
{
    (void)state;
    expect(BYTES("F\xc3\xa4llig;2 \xe2\x82\xac\n"), "Fällig;2 €\n");
    expect(BYTES("\xef\xbb\xbf"
                 "a,b\n"),
           "a,b\n");
    expect(BYTES("<?xml encoding='ISO-8859-15'?>\xa4"), "<?xml encoding='ISO-8859-15'?>€");
    expect(BYTES("<?xml encoding=\"iso-8859-1\"?>\x80"), "<?xml encoding=\"iso-8859-1\"?>€");
    expect(BYTES("OFXHEADER:100\nCHARSET:1252\n\xe4"), "OFXHEADER:100\nCHARSET:1252\nä");
    expect(BYTES("OFXHEADER:100\nCHARSET:1252\nä"), "OFXHEADER:100\nCHARSET:1252\nä");
    expect(BYTES("<\0?\0x\0"), "<?x");
    expect(BYTES("\xff\xfe"
                 "F\0\xe4\0;\0\x3c\xd8\x40\xdf\n\0"),
           "Fä;🍀\n");
    expect(BYTES("\xfe\xff\0F\0\xe4\0\n"), "Fä\n");
}

static void any_other_text_is_refused_with_its_cause(void **state)
{
    (void)state;
    expect(BYTES("a\nF\xe4llig\n"), "line 2 is not UTF-8" WAY_OUT);
    assert_true(tl_encoding_is_asked(&why));
    expect(BYTES("a\n\xc3"), "line 2 is not UTF-8" WAY_OUT);
    expect(BYTES("<?xml encoding='UTF-8'?>\xe4"), "line 1 is not UTF-8" WAY_OUT);
    expect(BYTES("a\0,\0b\0\n\0"), UNMARKED);
    expect(BYTES("\0a\0,\0b\0\n"), UNMARKED);
    expect(BYTES("\xff\xfe"
                 "a\0\0\xd8"
                 "b\0"),
           "line 1 is not UTF-16LE" WAY_OUT);
}

static void a_usual_encoding_counts_only_for_what_is_not_utf8(void **state)
{
    (void)state;
    named = "Windows-1252";
    expect(BYTES("F\xe4llig;2 \x80\n"), "Fällig;2 €\n");
    expect(BYTES("Fällig\n"), "Fällig\n");
    expect(BYTES("a\n\x81"), "line 2 is not Windows-1252" WAY_OUT);
    expect(BYTES("a\0,\0b\0\n\0"), UNMARKED);
    expect(BYTES("ä\n\xe4\n"), "line 2 is not UTF-8, although the text before it is; correct that "
                               "line, or name the encoding of this file");
    assert_true(tl_encoding_is_asked(&why));
    named = "UTF-16BE";
    expect(BYTES("\0a\0,\0\xe4\0\n"), "a,ä\n");
    named = "ASCII//IGNORE";
    expect(BYTES("a\n"), "'ASCII//IGNORE' is not a known encoding");
    named = NULL;
}

static void a_given_encoding_yields_only_to_a_byte_order_mark(void **state)
{
    (void)state;
    given = "Windows-1252";
    named = "Macintosh";
    expect(BYTES("REN\xc9\x92S\n"), "RENÉ’S\n");
    expect(BYTES("REN\xc9\x92S\n\xe4\n"), "RENÉ’S\nä\n");
    expect(BYTES("<?xml encoding='ISO-8859-15'?>\xa4"), "<?xml encoding='ISO-8859-15'?>¤");
    expect(BYTES("\xef\xbb\xbfä\n"), "ä\n");
    expect(BYTES("\xef\xbb\xbfä\n\xe4\n"), "line 2 is not UTF-8, although the text before it is; "
                                           "correct that line, or export the file again");
    given = named = NULL;
}

static void a_letter_may_lie_between_two_pieces(void **state)
{
    static char bytes[65540];
    char *got;

    (void)state;
    (void)memset(bytes, 'x', 65535);
    (void)memcpy(bytes + 65535, "€\n", sizeof "€\n");
    save(tl_bytes_str(bytes));
    got = read_back();
    assert_string_equal(got, bytes);
    tl_mem_free(got);
}

/* The first letter that is not ASCII may come long after the beginning. */
static void an_encoding_holds_to_the_end(void **state)
{
    size_t len = 300000;
    char *bytes = malloc(len + 1u);
    char *got;

    (void)state;
    (void)memset(bytes, 'x', len);
    bytes[100000] = (char)0xe4;
    named = "Windows-1252";
    bytes[len - 1u] = (char)0xfc;
    bytes[len] = '\0';
    save(tl_bytes(bytes, len));
    got = read_back();
    assert_int_equal(strlen(got), len + 2u);
    named = NULL;
    assert_memory_equal(got + 100000, "äx", 3);
    assert_string_equal(got + len - 1u, "xü");
    tl_mem_free(got);
    free(bytes);
}

static void ends_of_lines_and_of_files(void **state)
{
    (void)state;
    expect(BYTES("a\rb\r"), "a\nb\n");
    expect(BYTES("a\r\nb\r\n"), "a\r\nb\r\n");
    expect(BYTES("a\n\"b\rc\"\n"), "a\n\"b\rc\"\n");
    expect(BYTES("a\n\x1a"), "a\n");
    expect(BYTES("a\r\n\x1a\r\n\x1a\x1a"), "a\r\n");
    expect(BYTES("a\x1a"
                 "b\n"),
           "a\x1a"
           "b\n");
    expect(BYTES(""), "");
}

static void what_is_no_text_is_named(void **state)
{
    char *got;

    (void)state;
    expect(BYTES("a\nb\nc\0d\n"),
           "line 3 holds a NUL byte, so the file is not text or was damaged in transit");
    expect(BYTES("%PDF-1.7\n"), "it is a PDF; ask for the list as CSV or a workbook");
    expect(BYTES("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0"),
           "it is an old Excel workbook (.xls) or one with a password; save it as .xlsx or "
           "CSV");
    expect(BYTES("\x1f\x8b\x08\0\0\0\0\0\0\x03\x4b"),
           "the compressed file is damaged or cut short");
    (void)strcpy(path, "/tmp/no/such/file");
    got = read_back();
    assert_string_equal(got, "No such file or directory");
    tl_mem_free(got);
    (void)strcpy(path, "/tmp");
    got = read_back();
    assert_non_null(strstr(got, "it cannot be read: "));
    tl_mem_free(got);
}

static void a_whole_file_has_one_kind_of_line_end(void **state)
{
    char *data;
    size_t len;

    (void)state;
    save(BYTES("\xef\xbb\xbf"
               "a\r\n b\nc\r"));
    assert_int_equal(tl_text_file(path, 100, &data, &len, &why), TL_OK);
    assert_int_equal(len, 7);
    assert_string_equal(data, "a\n b\nc\r");
    tl_mem_free(data);
    assert_int_equal(tl_text_file(path, 6, &data, &len, &why), TL_ERR_LIMIT);
    assert_non_null(strstr(why.text, "it is longer than the 6 bytes allowed"));
    (void)unlink(path);
    assert_int_equal(tl_text_file(path, 6, &data, &len, &why), TL_ERR_NOT_FOUND);
    assert_non_null(strstr(why.text, "No such file"));
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(text_is_utf8_unless_it_declares_otherwise),
        cmocka_unit_test(any_other_text_is_refused_with_its_cause),
        cmocka_unit_test(a_usual_encoding_counts_only_for_what_is_not_utf8),
        cmocka_unit_test(a_given_encoding_yields_only_to_a_byte_order_mark),
        cmocka_unit_test(a_letter_may_lie_between_two_pieces),
        cmocka_unit_test(an_encoding_holds_to_the_end),
        cmocka_unit_test(ends_of_lines_and_of_files),
        cmocka_unit_test(a_whole_file_has_one_kind_of_line_end),
        cmocka_unit_test(what_is_no_text_is_named),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
