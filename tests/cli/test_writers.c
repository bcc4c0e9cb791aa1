/* One shape, every format: what each writer makes of the same rows. */
#include "base/money_text.h"
#include "call/private.h"
#include "result/currency_codes.h"
#include "result/emit.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cmocka.h>

static const struct tl_column debts[] = {
    TL_COLUMN("case", "case", CASE),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("paid_bp", "paid", RATE),
    TL_COLUMN("remark", "remark", TEXT, .in = TL_IN_TABLE),
    TL_COLUMN_END};
static const struct tl_column head[] = {TL_COLUMN("height", "height", NUMBER), TL_COLUMN_END};
static const struct tl_shape list = {"list", "", {{.list = true, .columns = debts}}};
static const struct tl_shape both = {"both",
                                     "",
                                     {{.columns = head, .in = TL_IN_TABLE | TL_IN_JSON},
                                      {.key = "debts", .list = true, .columns = debts}}};

static struct tl_json *debt(const char *number, int64_t currency, int64_t minor)
{
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, "case", "a1");
    tl_json_set_str(row, "number", number);
    tl_json_set_int(row, "currency", currency);
    tl_json_set_int(row, "owed_minor", minor);
    tl_json_set_int(row, "paid_bp", 1250);
    tl_json_set_str(row, "remark", "late");
    return row;
}

static void two_debts(struct tl_sink *sink, size_t unused)
{
    struct tl_json *take[] = {tl_json_object(), tl_json_array()};

    (void)unused;
    tl_json_set_int(take[0], "height", 7);
    tl_json_add(take[1], debt("=1+1", 392, 150000));
    tl_json_add(take[1], debt("", 414, -1500));
    assert_int_equal(tl_emit(sink, &both, take, NULL), TL_OK);
}

static void many_debts(struct tl_sink *sink, size_t count)
{
    assert_int_equal(tl_emit_begin(sink, &list, NULL), TL_OK);
    for (size_t i = 0; i < count; i++)
        assert_int_equal(tl_emit_row(sink, 0, debt("a\nb", 840, (int64_t)i), NULL), TL_OK);
    assert_int_equal(tl_emit_end(sink, NULL), TL_OK);
}

/* What a writer prints on standard output.  Frees the sink; the caller frees the text. */
static char *printed(struct tl_sink *sink, void (*send)(struct tl_sink *, size_t), size_t count)
{
    FILE *to = tmpfile();
    int kept = dup(STDOUT_FILENO);
    size_t len;
    char *text;

    assert_non_null(to);
    (void)fflush(stdout);
    assert_true(dup2(fileno(to), STDOUT_FILENO) >= 0);
    send(sink, count);
    assert_true(dup2(kept, STDOUT_FILENO) >= 0);
    (void)close(kept);
    tl_sink_free(sink);
    len = (size_t)lseek(fileno(to), 0, SEEK_END);
    text = calloc(1, len + 1);
    assert_non_null(text);
    assert_int_equal(pread(fileno(to), text, len, 0), len);
    (void)fclose(to);
    return text;
}

static void expect(char *text, const char *right)
{
    assert_string_equal(text, right);
    free(text);
}

static void people_see_currencies_and_programs_see_minor_units(void **state)
{
    (void)state;
    expect(printed(tl_sink_table(NULL), two_debts, 0), "height  7\n\n"
                                                       "case         owed    paid  remark\n"
                                                       "=1+1  150,000 JPY  12.50%  late\n"
                                                       "a1     -1.500 KWD  12.50%  late\n");
    expect(printed(tl_sink_csv(stdout, false), two_debts, 0),
           "case,number,currency,owed_minor,paid_bp\r\n"
           "a1,\"'=1+1\",JPY,150000,1250\r\na1,,KWD,-1500,1250\r\n");
}

static void a_currency_leaves_as_its_code_except_in_a_signed_body(void **state)
{
    struct tl_json *given = tl_json_try(tl_bytes_str(
        "[{\"currency\": 840, \"body\": {\"currency\": 840}, \"none\": null, \"shares\":"
        " [{\"currency\": 1}, {\"currency\": 0}, {\"currency\": \"EUR\"}]}]"));
    struct tl_json *shown = tl_json_with_codes(given);
    const struct tl_json *row = tl_json_at(shown, 0);
    const struct tl_json *shares = tl_json_get(row, "shares");
    char *text = printed(tl_sink_json(stdout), two_debts, 0);

    (void)state;
    assert_string_equal(tl_json_get_chars(row, "currency"), "USD");
    assert_int_equal(tl_json_get_int(tl_json_get(row, "body"), "currency"), 840);
    assert_non_null(tl_json_get(row, "none"));
    assert_string_equal(tl_json_get_chars(tl_json_at(shares, 0), "currency"), "001");
    assert_string_equal(tl_json_get_chars(tl_json_at(shares, 1), "currency"), "");
    assert_string_equal(tl_json_get_chars(tl_json_at(shares, 2), "currency"), "EUR");
    assert_int_equal(tl_json_get_int(tl_json_at(given, 0), "currency"), 840);
    assert_non_null(strstr(text, "\"currency\": \"JPY\""));
    free(text);
    tl_json_free(shown);
    tl_json_free(given);
}

static void json_has_each_section_and_no_column_for_people(void **state)
{
    struct tl_sink *tree = tl_sink_tree();
    const struct tl_json *first;
    int64_t number = 0;

    (void)state;
    two_debts(tree, 0);
    assert_true(tl_json_number(tl_json_get(tl_sink_tree_value(tree), "height"), &number));
    assert_int_equal(number, 7);
    first = tl_json_at(tl_json_get(tl_sink_tree_value(tree), "debts"), 0);
    assert_string_equal(tl_json_chars(tl_json_get(first, "number")), "=1+1");
    assert_null(tl_json_get(first, "remark"));
    assert_null(tl_section_lacks(&both.section[1], first));
    assert_non_null(tl_section_lacks(&both.section[0], first));
    tl_sink_free(tree);
}

static void a_streamed_list_is_json_at_every_length(void **state)
{
    (void)state;
    for (size_t count = 0; count < 4; count++) {
        char *text = printed(tl_sink_json(stdout), many_debts, count);
        char why[128];
        struct tl_json *value = tl_json_parse(tl_bytes_str(text), why, sizeof why);

        assert_true(tl_json_is_array(value));
        assert_int_equal(tl_json_count(value), count);
        tl_json_free(value);
        free(text);
    }
}

static void a_table_that_waits_in_a_file_is_the_same(void **state)
{
    char *in_memory = printed(tl_sink_table(NULL), many_debts, 40000);

    (void)state;
    expect(printed(tl_sink_table("/tmp"), many_debts, 40000), in_memory);
    free(in_memory);
}

static void memory_does_not_grow_with_a_list(void **state)
{
    struct rusage before;
    struct rusage after;

    (void)state;
#ifdef __SANITIZE_ADDRESS__
    skip(); /* it keeps freed memory for a while */
#endif
    assert_int_equal(getrusage(RUSAGE_SELF, &before), 0);
    free(printed(tl_sink_table("/tmp"), many_debts, 50000));
    free(printed(tl_sink_csv(stdout, false), many_debts, 50000));
    free(printed(tl_sink_json(stdout), many_debts, 50000)); /* 7 MiB of text */
    assert_int_equal(getrusage(RUSAGE_SELF, &after), 0);
    assert_true(after.ru_maxrss - before.ru_maxrss < 12 << 10); /* KiB */
}

static void an_amount_has_the_decimals_of_its_currency(void **state)
{
    char text[TL_MONEY_TEXT];

    (void)state;
    assert_string_equal(tl_money_text(text, 5, 840, TL_MONEY_FULL), "0.05 USD");
    assert_string_equal(tl_money_text(text, 0, 392, TL_MONEY_FULL), "0 JPY");
    assert_string_equal(tl_money_text(text, -99999, 840, TL_MONEY_GROUPED), "-999.99");
    assert_string_equal(tl_money_text(text, 123456789, 840, TL_MONEY_PLAIN), "1234567.89");
    assert_string_equal(tl_money_text(text, INT64_MIN, 48, TL_MONEY_FULL),
                        "-9,223,372,036,854,775.808 BHD");
    assert_string_equal(tl_money_text(text, 1500, 1, TL_MONEY_FULL), "1500 minor units");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(memory_does_not_grow_with_a_list),
        cmocka_unit_test(people_see_currencies_and_programs_see_minor_units),
        cmocka_unit_test(a_currency_leaves_as_its_code_except_in_a_signed_body),
        cmocka_unit_test(json_has_each_section_and_no_column_for_people),
        cmocka_unit_test(a_streamed_list_is_json_at_every_length),
        cmocka_unit_test(a_table_that_waits_in_a_file_is_the_same),
        cmocka_unit_test(an_amount_has_the_decimals_of_its_currency),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
