/* Amounts and dates as people write them. */
#include "base/currency.h"
#include "base/date_read.h"
#include "base/decimal.h"
#include "base/moment.h"
#include "base/money_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static const struct tl_decimal_style major = {.point = '.', .group = ',', .exponent = 2};
static const struct tl_decimal_style minor = {.point = '.', .minor = true};
static const struct tl_decimal_style comma = {.point = ',', .group = '.', .exponent = 2};

static const struct tl_decimal_style loose = {.point = ',', .group = TL_GROUP_ANY, .exponent = 2};
static const struct tl_decimal_style swiss = {.point = '.', .group = '\'', .exponent = 2};
static const struct tl_decimal_style paid = {
    .point = '.', .group = ',', .exponent = 2, .credit = true};

static enum tl_status money(const char *text, const struct tl_decimal_style *style, int64_t *out)
{
    return tl_decimal_parse(tl_bytes_str(text), style, out);
}

static void money_is_exact(void **state)
{
    static const struct {
        const char *text;
        const struct tl_decimal_style *style;
        int64_t want;
    } good[] = {{"12.50", &major, 1250},
                {"-3", &major, -300},
                {"+0.01", &major, 1},
                {".5", &major, 50},
                {"1,234,567.89", &major, 123456789},
                {"1.234,56", &comma, 123456},
                {"2.00E+05", &major, 20000000},
                {"2.00e5", &major, 20000000},
                {"1.5E-1", &major, 15},
                {"100.000", &major, 10000},
                {"3500", &minor, 3500},
                {"9223372036854775807", &minor, INT64_MAX},
                {" 7 ", &minor, 7},
                {"2.00E+05", &minor, 200000},
                {"$1,234.50", &major, 123450},
                {"-$45.00", &major, -4500},
                {"$-45.00", &major, -4500},
                {"(45.00)", &major, -4500},
                {"($45.00)", &major, -4500},
                {"45.00-", &major, -4500},
                {"\xe2\x88\x92"
                 "45.00",
                 &major, -4500},
                {"US$ 45.00", &major, 4500},
                {"USD 45.00", &major, 4500},
                {"1,250.50 USD", &major, 125050},
                {"1.234,50 €", &comma, 123450},
                {"1 234,50", &loose, 123450},
                {"1\xc2\xa0"
                 "234,50\xe2\x80\xaf€",
                 &loose, 123450},
                {"1'234.50", &swiss, 123450},
                {"1’234.50", &swiss, 123450},
                {"45.00 CR", &major, -4500},
                {"45.00DR", &major, 4500},
                {"45.00 CR", &paid, 4500},
                {"45.00 dr", &paid, -4500},
                {"0e99", &major, 0}};

    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        int64_t got = -1;

        assert_int_equal(money(good[i].text, good[i].style, &got), TL_OK);
        assert_true(got == good[i].want);
    }
}

static void money_that_is_none(void **state)
{
    static const char *const bad[] = {
        "",    "-",      "abc",      "1.2.3", "1,23", "12,34.5", "1e",   "1e+",      "0x10", "1 2",
        "--1", "1e1000", "1,,000",   ",100",  "NaN",  "inf",     ".",    "(-45)",    "-45-", "(45",
        "45)", "ABC 5",  "5 apples", "$",     "USD",  "CR",      "$$$5", "1,234 567"};
    static const char *const range[] = {"0.001", "1.005", "9223372036854775807", "1e30", "1E-3"};
    int64_t got;

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_equal(money(bad[i], &major, &got), TL_ERR_ENCODING);
    for (size_t i = 0; i < sizeof range / sizeof range[0]; i++)
        assert_int_equal(money(range[i], &major, &got), TL_ERR_RANGE);
    assert_int_equal(money("9223372036854775808", &minor, &got), TL_ERR_RANGE);
    /* 1250.00 is no number of cents. */
    assert_int_equal(money("1250.00", &minor, &got), TL_ERR_RANGE);
}

static void numbers_compare_as_written(void **state)
{
    static const struct {
        const char *text;
        int64_t limit;
        bool above;
    } rows[] = {{"0.001", 0, true},
                {"-0.001", 0, false},
                {"-0.5", -1, true},
                {"-1.5", -1, false},
                {"100.00", 100, false},
                {"100.01", 100, true},
                {"1,250", 1249, true},
                {"2.5E+02", 249, true},
                {"9223372036854775807", INT64_MAX, false},
                {"-9223372036854775807", INT64_MIN, true}};
    bool above;

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_int_equal(
            tl_decimal_above(tl_bytes_str(rows[i].text), &major, rows[i].limit, &above), TL_OK);
        if (above != rows[i].above)
            fail_msg("%s is read wrongly", rows[i].text);
    }
    assert_int_equal(tl_decimal_above(tl_bytes_str("n/a"), &major, 0, &above), TL_ERR_ENCODING);
    assert_int_equal(tl_decimal_above(tl_bytes_str("99999999999999999999"), &major, 0, &above),
                     TL_ERR_RANGE);
}

static void money_prints_back(void **state)
{
    char text[TL_DECIMAL_TEXT];

    (void)state;
    tl_decimal_print(text, -5, 2);
    assert_string_equal(text, "-0.05");
    tl_decimal_print(text, 123456, 2);
    assert_string_equal(text, "1234.56");
    tl_decimal_print(text, INT64_MIN, 0);
    assert_string_equal(text, "-9223372036854775808");
}

static void totals_print_whole(void **state)
{
    static const struct {
        uint64_t hi;
        uint64_t lo;
        const char *digits;
        const char *money;
    } rows[] = {{0, 0, "0", "0.00"},
                {0, 7, "7", "0.07"},
                {0, 123456, "123456", "1234.56"},
                {0, UINT64_MAX, "18446744073709551615", "184467440737095516.15"},
                {1, 0, "18446744073709551616", "184467440737095516.16"},
                {UINT64_MAX, UINT64_MAX, "340282366920938463463374607431768211455",
                 "3402823669209384634633746074317682114.55"}};
    char digits[TL_DECIMAL_TEXT];
    char money[TL_MONEY_TEXT];

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        tl_decimal_whole(digits, rows[i].hi, rows[i].lo);
        assert_string_equal(digits, rows[i].digits);
        tl_money_digits(money, digits, tl_currency_numbered(840), TL_MONEY_PLAIN);
        assert_string_equal(money, rows[i].money);
    }
}

static void dates_by_format(void **state)
{
    static const struct {
        const char *text;
        const char *format;
        const char *want;
    } good[] = {{"2006-07-24", "%Y-%m-%d", "2006-07-24"},
                {"24/07/2006", "%d/%m/%Y", "2006-07-24"},
                {"7/4/06", "%-m/%-d/%y", "2006-07-04"},
                {"24-JUL-99", "%d-%b-%y", "1999-07-24"},
                {"2006-07-24T00:00:00.000+02:00", "%Y-%m-%d%*", "2006-07-24"},
                {"2006-07-24 10:11:12Z", "%Y-%m-%d %H:%M:%S%z", "2006-07-24"},
                {"20000229", "%Y%m%d", "2000-02-29"}};

    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        char text[TL_DATE_TEXT];
        int32_t days = 0;

        assert_int_equal(tl_date_read(tl_bytes_str(good[i].text), good[i].format, &days), TL_OK);
        tl_date_text(text, days);
        assert_string_equal(text, good[i].want);
    }
}

static void dates_that_are_none(void **state)
{
    int32_t days;

    (void)state;
    assert_int_equal(tl_date_read(tl_bytes_str("2006-7-24"), "%Y-%m-%d", &days), TL_ERR_ENCODING);
    assert_int_equal(tl_date_read(tl_bytes_str("2006-07-24 "), "%Y-%m-%d", &days), TL_ERR_ENCODING);
    assert_int_equal(tl_date_read(tl_bytes_str(""), "%Y-%m-%d", &days), TL_ERR_ENCODING);
    assert_int_equal(tl_date_read(tl_bytes_str("2001-02-29"), "%Y-%m-%d", &days), TL_ERR_RANGE);
    assert_int_equal(tl_date_read(tl_bytes_str("2001-13-01"), "%Y-%m-%d", &days), TL_ERR_RANGE);
    assert_int_equal(tl_date_read(tl_bytes_str("2001-00-01"), "%Y-%m-%d", &days), TL_ERR_RANGE);
}

static void moments_have_a_place(void **state)
{
    static const struct {
        const char *text;
        int64_t time_s;
        int32_t offset_min;
    } good[] = {{"2026-09-01T10:00-05:00", 1788274800, -300},
                {"2026-09-01 17:00:30+0200", 1788274830, 120},
                {"2026-09-01T22:00-05", 1788318000, -300},
                {"2026-09-01T15:00Z", 1788274800, 0},
                {"2026-09-01T20:30 +05:30", 1788274800, 330}};
    static const char *const bad[] = {"2026-09-01",
                                      "2026-09-01T10:00",
                                      "10:00-05:00",
                                      "2026-09-01T1:00Z",
                                      "2026-09-01T10:00Z ",
                                      "2026-09-01T24:00Z",
                                      "2026-02-30T10:00Z",
                                      "2026-09-01T10:60Z",
                                      "2026-09-01T10:00-05:60",
                                      "2026-09-01T10:00+15:00",
                                      "2026-09-01T10:00-05:",
                                      ""};
    struct tl_moment moment;
    struct tl_moment again;
    char text[TL_MOMENT_TEXT];

    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_int_equal(tl_moment_read(tl_bytes_str(good[i].text), &moment), TL_OK);
        assert_int_equal(moment.time_s, good[i].time_s);
        assert_int_equal(moment.offset_min, good[i].offset_min);
        tl_moment_text(text, moment.time_s, moment.offset_min);
        assert_int_equal(tl_moment_read(tl_bytes_str(text), &again), TL_OK);
        assert_int_equal(again.time_s, moment.time_s / 60 * 60);
        assert_int_equal(again.offset_min, moment.offset_min);
        assert_int_equal(moment.date, tl_date_from_civil((struct tl_civil){2026, 9, 1}));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_not_equal(tl_moment_read(tl_bytes_str(bad[i]), &moment), TL_OK);
}

static void a_moment_is_on_its_day(void **state)
{
    int32_t first = tl_date_from_civil((struct tl_civil){2026, 9, 1});
    struct tl_moment moment;
    struct tl_entry entry = {.value_date = TL_DATE_NONE};
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(tl_moment_read(tl_bytes_str("2026-09-01T22:00-05:00"), &moment), TL_OK);
    assert_int_equal(tl_moment_set(&entry, &moment, &why), TL_OK);
    assert_int_equal(entry.value_date, first);
    assert_int_equal(entry.tz_offset_min, -300);
    entry.value_date = first + 1; /* where UTC is already */
    assert_int_equal(tl_moment_set(&entry, &moment, &why), TL_ERR_USAGE);
    moment.date = TL_DATE_NONE; /* seconds alone do not tell */
    assert_int_equal(tl_moment_set(&entry, &moment, &why), TL_OK);
    entry.value_date = first + 4;
    assert_int_equal(tl_moment_set(&entry, &moment, &why), TL_ERR_USAGE);
}

static void currencies_have_one_table(void **state)
{
    const struct tl_currency *dinar = tl_currency_numbered(414);

    (void)state;
    assert_string_equal(dinar->code, "KWD");
    assert_int_equal(dinar->decimals, 3);
    assert_ptr_equal(tl_currency_find(tl_bytes_str("kwd")), dinar);
    assert_ptr_equal(tl_currency_find(tl_bytes_str("€")), tl_currency_numbered(978));
    assert_int_equal(tl_currency_find(tl_bytes_str("JOD"))->decimals, 3);
    assert_int_equal(tl_currency_find(tl_bytes_str("368"))->decimals, 3); /* IQD */
    assert_int_equal(tl_currency_find(tl_bytes_str("XOF"))->decimals, 0);
    assert_int_equal(tl_currency_find(tl_bytes_str("ITL"))->number, 380); /* withdrawn */
    assert_string_equal(tl_currency_numbered(532)->code, "XCG");          /* not ANG */
    assert_null(tl_currency_numbered(999)); /* XXX has no minor unit */
    assert_null(tl_currency_numbered(0));
    assert_null(tl_currency_find(tl_bytes_str("$")));
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(money_is_exact),
        cmocka_unit_test(money_that_is_none),
        cmocka_unit_test(numbers_compare_as_written),
        cmocka_unit_test(money_prints_back),
        cmocka_unit_test(totals_print_whole),
        cmocka_unit_test(dates_by_format),
        cmocka_unit_test(dates_that_are_none),
        cmocka_unit_test(moments_have_a_place),
        cmocka_unit_test(a_moment_is_on_its_day),
        cmocka_unit_test(currencies_have_one_table),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
