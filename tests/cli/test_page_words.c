/* Amounts, dates and links as the pages write them. */
#include "web/page.h"
#include "web/words.h"

#include "gen.h"
#include "http/target.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

static void assert_says(struct tl_json *take, const char *expected)
{
    assert_string_equal(tl_json_chars(take), expected);
    tl_json_free(take);
}

static void amounts_keep_every_digit_and_their_currency(void **state)
{
    struct tl_json *huge = tl_json_str("123456789012345678901234");
    struct tl_json *euro = tl_json_str("978");

    (void)state;
    assert_says(tl_say_money(124800, 840), "$1,248.00");
    assert_says(tl_say_money(-5, 840), "−$0.05");
    assert_says(tl_say_money(124800, 124), "1,248.00 CAD");
    assert_says(tl_say_money(124800, 392), "124,800 JPY");
    assert_says(tl_say_money(INT64_MIN, 840), "−$92,233,720,368,547,758.08");
    assert_says(tl_say_amount(huge, euro), "1,234,567,890,123,456,789,012.34 EUR");
    assert_null(tl_say_amount(NULL, euro));
    assert_says(tl_say_rate(1259), "12.6%");
    assert_says(tl_say_rate(1254), "12.5%");
    assert_says(tl_say_rate(-1255), "−12.6%");
    assert_says(tl_say_rate(-4), "0.0%");
    assert_says(tl_say_rate(-50), "−0.5%");
    assert_says(tl_say_count(1200, "day", "days"), "1,200 days");
    tl_json_free(huge);
    tl_json_free(euro);
}

static void assert_date(const char *text, const char *expected)
{
    struct tl_json *value = tl_json_str(text);

    assert_says(tl_say_date(value), expected);
    tl_json_free(value);
}

static void times_are_on_the_machines_clock(void **state)
{
    (void)state;
    assert_int_equal(setenv("TZ", "CST6", 1), 0);
    tzset();
    assert_date("2001-03-09", "Mar 9, 2001");
    assert_date("2001-12", "Dec 2001");
    assert_date("2001-03-09T03:05Z", "Mar 8, 2001, 9:05 pm");
    assert_date("never", "never");
    assert_says(tl_say_minute(0), "12:00 am");
    assert_says(tl_say_minute(12 * 60 + 1), "12:01 pm");
    assert_says(tl_say_weekday(0), "Thursday, January 1");
}

static void a_link_gives_back_any_text(void **state)
{
    static const char *const parts[] = {"a", " ", "&", "=", "+", "%", "#", "?", "/", "é", "\n"};
    struct gen gen = gen_seed(1);

    (void)state;
    for (int round = 0; round < 200; round++) {
        char text[64];
        struct tl_buf buf = tl_buf((uint8_t *)text, sizeof text);
        struct tl_http_target target;
        struct tl_json *link;

        for (int i = 0; i < 12; i++) {
            const char *part = parts[gen_below(&gen, sizeof parts / sizeof parts[0])];

            tl_buf_put(&buf, part, strlen(part));
        }
        text[buf.len] = '\0';
        link = TL_LINK("/search", "none", NULL, "q", text);
        assert_int_equal(tl_http_target_read(&target, tl_json_chars(link), NULL), TL_OK);
        assert_string_equal(tl_json_chars(tl_json_at(tl_json_get(target.query, "q"), 0)), text);
        assert_null(tl_json_get(target.query, "none"));
        tl_http_target_free(&target);
        tl_json_free(link);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(amounts_keep_every_digit_and_their_currency),
        cmocka_unit_test(times_are_on_the_machines_clock),
        cmocka_unit_test(a_link_gives_back_any_text)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
