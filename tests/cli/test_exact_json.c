/* The amounts in the answers of accounting systems, and the addresses that may get credentials. */
#include "connectors/books_session.h"
#include "connectors/exact_json.h"

#include "base/mem.h"
#include "base/url.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define REFUSED      INT64_MIN

enum { JPY = 392, KWD = 414, USD = 840 };

static void amounts_are_exact_or_refused(void **state)
{
    static const struct {
        const char *json;
        uint32_t currency;
        int64_t minor;
    } rows[] = {{"[0.29]", USD, 29},
                {"[12]", USD, 1200},
                {"[-12.5000]", USD, -1250},
                {"[\"1E+2\"]", USD, 10000},
                {"[0E-8]", USD, 0},
                {"[90071992547409.93]", USD, INT64_C(9007199254740993)},
                {"[1100.00]", JPY, 1100},
                {"[1.005]", KWD, 1005},
                {"[1.005]", USD, REFUSED},
                {"[1100.50]", JPY, REFUSED},
                {"[92233720368547758080]", USD, REFUSED},
                {"[\"5.00-\"]", USD, REFUSED},
                {"[\"1,200\"]", USD, REFUSED},
                {"[\"\"]", USD, REFUSED},
                {"[null]", USD, REFUSED},
                {"[5]", 0, REFUSED}};

    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        struct tl_json *value = tl_exact_json_parse(tl_bytes_str(rows[i].json));
        int64_t minor = 0;

        assert_non_null(value);
        if (!tl_exact_amount(tl_json_at(value, 0), rows[i].currency, &minor))
            minor = REFUSED;
        assert_int_equal(minor, rows[i].minor);
        tl_json_free(value);
    }
}

static void only_json_is_read(void **state)
{
    static const char *const texts[] = {"",     "[1.]",   "[1-2]",     "[--]",    "[1.2.3]",
                                        "[1e]", "[01.5]", "{1.5 : 2}", "[\"1.5]", "[\"\\"};

    (void)state;
    for (size_t i = 0; i < COUNT(texts); i++)
        assert_null(tl_exact_json_parse(tl_bytes_str(texts[i])));
}

static void only_named_decimals_lose_their_quotes(void **state)
{
    struct tl_json *value = tl_exact_json_parse(
        tl_bytes_str("[{\"A\": 1.50, \"B\": \"2.50\"}, {\"A\": \"1-2\"}, {\"A\": \"007\"}, "
                     "\"\\\"A\\\": \\\"3.50\\\"\"]"));
    char *text = tl_exact_json_dump(value, "C A");

    (void)state;
    assert_non_null(strstr(text, " 1.50 "));
    assert_non_null(strstr(text, "\"2.50\""));
    assert_non_null(strstr(text, "\"1-2\""));
    assert_non_null(strstr(text, "\"007\""));
    assert_non_null(strstr(text, "\\\"3.50\\\""));
    tl_mem_free(text);
    tl_json_free(value);
}

static void credentials_need_tls_or_this_machine(void **state)
{
    static const char *const safe[] = {"https://books.example", "HTTPS://books.example/a@b",
                                       "http://localhost", "http://127.0.0.1:8000/books",
                                       "http://[::1]:8000"};
    static const char *const unsafe[] = {"",
                                         "books.example",
                                         "https://",
                                         "https:///books",
                                         "ftp://localhost",
                                         "http://books.example",
                                         "http://localhost.books.example",
                                         "http://127.0.0.1.books.example",
                                         "http://localhost:80@books.example",
                                         "http://localhost\\@books.example",
                                         "http://books.example#@localhost",
                                         "http://books.example?@localhost",
                                         "http://local%68ost",
                                         "http://[::1].books.example",
                                         "http://localhost:80:80",
                                         "http://localhost:70000",
                                         "http://localhost :80",
                                         " http://localhost",
                                         "books.example/http://localhost",
                                         "https://user:secret@books.example"};

    (void)state;
    for (size_t i = 0; i < COUNT(safe); i++)
        assert_true(tl_url_is_safe(safe[i]));
    for (size_t i = 0; i < COUNT(unsafe); i++)
        assert_false(tl_url_is_safe(unsafe[i]));
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(amounts_are_exact_or_refused), cmocka_unit_test(only_json_is_read),
        cmocka_unit_test(only_named_decimals_lose_their_quotes),
        cmocka_unit_test(credentials_need_tls_or_this_machine)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
