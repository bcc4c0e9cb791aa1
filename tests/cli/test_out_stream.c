/* Rows printed as they come: the same bytes as all at once, and no memory for those gone. */
#include "call/out.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cmocka.h>

static const struct tl_column columns[] = {{"name", "name", TL_COLUMN_TEXT},
                                           {"days", "days late", TL_COLUMN_NUMBER},
                                           {"owed", "owed", TL_COLUMN_MONEY},
                                           TL_COLUMN_END};

static struct tl_json *row_of(uint32_t i)
{
    static const char *const names[] = {"a", "Łoś, \"the\" elk", "=1+1", "line\nbreak", ""};
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, "name", names[i % 5]);
    tl_json_set_int(row, "days", (int64_t)i * 7);
    if (i % 3 != 0)
        tl_json_set_int(row, "owed", (int64_t)i * 12345);
    return row;
}

/* What `rows` rows look like, one way or the other. */
static char *printed(enum tl_out_format format, uint32_t rows, bool stream, size_t *len)
{
    const struct tl_out out = {.format = format, .money_exponent = 2};
    struct tl_json *all = tl_json_array();
    struct tl_out_stream s;
    FILE *to = tmpfile();
    int kept = dup(STDOUT_FILENO);
    char *text;

    assert_non_null(to);
    (void)fflush(stdout);
    assert_true(dup2(fileno(to), STDOUT_FILENO) >= 0);
    if (stream)
        assert_true(tl_out_begin(&s, &out, columns));
    for (uint32_t i = 0; i < rows; i++) {
        struct tl_json *row = row_of(i);

        if (stream) {
            tl_out_row(&s, row);
            tl_json_free(row);
        } else {
            tl_json_add(all, row);
        }
    }
    if (stream)
        assert_true(tl_out_end(&s));
    else
        tl_out_rows(&out, columns, all);
    assert_true(tl_out_flush());
    assert_true(dup2(kept, STDOUT_FILENO) >= 0);
    (void)close(kept);
    tl_json_free(all);
    *len = (size_t)lseek(fileno(to), 0, SEEK_END);
    text = calloc(1, *len + 1);
    assert_non_null(text);
    assert_int_equal(pread(fileno(to), text, *len, 0), *len);
    (void)fclose(to);
    return text;
}

static void the_bytes_are_the_same(void **state)
{
    static const enum tl_out_format formats[] = {TL_OUT_TABLE, TL_OUT_CSV, TL_OUT_JSON};

    (void)state;
    for (size_t f = 0; f < 3; f++)
        for (uint32_t rows = 0; rows < 12; rows++) {
            size_t len[2];
            char *text[2] = {printed(formats[f], rows, false, &len[0]),
                             printed(formats[f], rows, true, &len[1])};

            assert_int_equal(len[0], len[1]);
            assert_memory_equal(text[0], text[1], len[0]);
            assert_true(len[0] > 0);
            free(text[0]);
            free(text[1]);
        }
}

static void memory_does_not_grow(void **state)
{
    struct rusage before;
    struct rusage after;
    size_t len;

    (void)state;
#ifdef __SANITIZE_ADDRESS__
    skip(); /* it keeps freed memory for a while */
#endif
    free(printed(TL_OUT_CSV, 100, true, &len));
    assert_int_equal(getrusage(RUSAGE_SELF, &before), 0);
    for (int format = TL_OUT_TABLE; format <= TL_OUT_JSON; format++)
        free(printed((enum tl_out_format)format, 50000, true, &len)); /* 8 MiB of text at most */
    assert_int_equal(getrusage(RUSAGE_SELF, &after), 0);
    assert_true(after.ru_maxrss - before.ru_maxrss < 12 << 10); /* KiB */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_bytes_are_the_same),
        cmocka_unit_test(memory_does_not_grow),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
