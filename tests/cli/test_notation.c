/* The judge of date order and decimal mark, and the readers that must agree with it. */
#include "lists/suggest.h"
#include "mapping/notation.h"
#include "pipeline/private.h"
#include "pipeline/result_when.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "gen.h"

#define COLUMNS 3000

struct example {
    const char *text;
    enum tl_clue clue;
};

static enum tl_clue date_clue(struct tl_bytes text)
{
    return tl_date_clue(tl_date_readings_of(text));
}

static void check_examples(enum tl_clue (*clue_of)(struct tl_bytes), const struct example *examples,
                           size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (clue_of(tl_bytes_str(examples[i].text)) != examples[i].clue)
            fail_msg("\"%s\" gives the wrong clue", examples[i].text);
}

static void a_date_proves_an_order_only_if_the_other_is_impossible(void **state)
{
    static const struct example dates[] = {
        {"25/03/2026", TL_CLUE_DAY_FIRST},    {"3-25-26", TL_CLUE_MONTH_FIRST},
        {"03/04/2026", TL_CLUE_AMBIGUOUS},    {"3/4/2026 14:30", TL_CLUE_AMBIGUOUS},
        {"03.04.2026", TL_CLUE_AMBIGUOUS},    {"04/04/2026", TL_CLUE_NEUTRAL},
        {"2026-03-04", TL_CLUE_NEUTRAL},      {"20260304", TL_CLUE_NEUTRAL},
        {"Mar 4, 2026", TL_CLUE_NEUTRAL},     {"4. Dezember 2026", TL_CLUE_NEUTRAL},
        {"29/02/2024", TL_CLUE_DAY_FIRST},    {"29/02/2026", TL_CLUE_UNREADABLE},
        {"13/13/2026", TL_CLUE_UNREADABLE},   {"2026-13-04", TL_CLUE_UNREADABLE},
        {"03/04-2026", TL_CLUE_UNREADABLE},   {"01/01/0001", TL_CLUE_UNREADABLE},
        {"30-NOV-26", TL_CLUE_NEUTRAL},       {"4. März 2026", TL_CLUE_NEUTRAL},
        {"4 Boxes 2026", TL_CLUE_UNREADABLE}, {"", TL_CLUE_UNREADABLE}};

    (void)state;
    check_examples(date_clue, dates, sizeof dates / sizeof dates[0]);
    assert_int_equal(tl_date_clue(tl_date_readings_by_custom(tl_bytes_str("03.04.2026"))),
                     TL_CLUE_DAY_FIRST);
    assert_int_equal(tl_date_clue(tl_date_readings_by_custom(tl_bytes_str("03.25.2026"))),
                     TL_CLUE_MONTH_FIRST);
}

static void an_amount_proves_a_mark_only_if_the_other_is_impossible(void **state)
{
    static const struct example amounts[] = {
        {"12.50", TL_CLUE_POINT},       {"($1,250.00)", TL_CLUE_POINT},
        {"1,250,000", TL_CLUE_POINT},   {"1250.000", TL_CLUE_POINT},
        {"12,5 €", TL_CLUE_COMMA},      {"1.250,00-", TL_CLUE_COMMA},
        {"1 250,000", TL_CLUE_COMMA},   {"1.250", TL_CLUE_AMBIGUOUS},
        {"-1,000", TL_CLUE_AMBIGUOUS},  {"1.234E+17", TL_CLUE_AMBIGUOUS},
        {"1250", TL_CLUE_NEUTRAL},      {"1'250", TL_CLUE_NEUTRAL},
        {"0.000", TL_CLUE_NEUTRAL},     {"99999999999999999999", TL_CLUE_NEUTRAL},
        {"1,25,0", TL_CLUE_UNREADABLE}, {"", TL_CLUE_UNREADABLE}};

    (void)state;
    check_examples(tl_amount_clue, amounts, sizeof amounts / sizeof amounts[0]);
}

static void add_date(struct tl_notation *dates, const char *text, size_t line)
{
    tl_notation_add(dates, date_clue(tl_bytes_str(text)), tl_bytes_str(text), line);
}

static void the_verdict_follows_the_proofs_and_keeps_first_examples(void **state)
{
    struct tl_notation dates = {0};
    struct tl_why why = {0};

    (void)state;
    add_date(&dates, "soon", 1);
    add_date(&dates, "2026-03-04", 2);
    assert_int_equal(tl_notation_verdict(&dates), TL_CLUE_NEUTRAL);
    add_date(&dates, "03/04/2026", 3);
    add_date(&dates, "05/06/2026", 4);
    assert_int_equal(tl_notation_verdict(&dates), TL_CLUE_AMBIGUOUS);
    assert_false(tl_notation_has_proof(&dates));
    add_date(&dates, "25/03/2026", 5);
    assert_int_equal(tl_notation_verdict(&dates), TL_CLUE_DAY_FIRST);
    assert_int_equal(tl_notation_check_order(&dates, TL_CLUE_DAY_FIRST, &why), TL_OK);
    assert_int_equal(tl_notation_check_order(&dates, TL_CLUE_MONTH_FIRST, &why), TL_ERR_ENCODING);
    assert_non_null(strstr(why.text, "\"25/03/2026\" in line 5 has the day first, but "
                                     "\"03/04/2026\" in line 3"));
    add_date(&dates, "03/25/2026", 6);
    assert_int_equal(tl_notation_verdict(&dates), TL_CLUE_CONFLICT);
}

static struct gen seeded(void)
{
    const char *text = getenv("SEED");
    const unsigned long long seed = text != NULL ? strtoull(text, NULL, 10) : 1u;

    print_message("seed %llu\n", seed);
    return gen_seed(seed);
}

/* Writes a random column in one order, and gives the verdict that its numbers call for. */
static enum tl_clue random_dates(struct gen *gen, bool day_first, struct tl_notation *dates)
{
    const char mark = "/-."[gen_below(gen, 3)];
    const int width = (int)gen_below(gen, 3);
    bool proved = false;
    bool matters = false;

    for (size_t line = 1 + gen_below(gen, 4); line > 0; line--) {
        const int32_t date = (int32_t)gen_below(gen, 36500);
        const struct tl_civil civil = tl_date_to_civil(date);
        struct tl_result_when when = {.date = TL_DATE_NONE};
        struct tl_date_readings readings;
        struct tl_why why = {0};
        char text[48];

        (void)snprintf(text, sizeof text, "%0*d%c%0*d%c%d", width,
                       day_first ? civil.day : civil.month, mark, width,
                       day_first ? civil.month : civil.day, mark, civil.year);
        readings = tl_date_readings_of(tl_bytes_str(text));
        assert_int_equal(day_first ? readings.day_first : readings.month_first, date);
        assert_int_equal(tl_result_when_add(&when, tl_bytes_str(text),
                                            day_first ? TL_RESULTS_ORDER_DMY : TL_RESULTS_ORDER_MDY,
                                            &why),
                         TL_OK);
        assert_int_equal(when.date, date);
        add_date(dates, text, line);
        proved = proved || civil.day > 12;
        matters = matters || civil.day != civil.month;
    }
    if (proved)
        return day_first ? TL_CLUE_DAY_FIRST : TL_CLUE_MONTH_FIRST;
    return matters ? TL_CLUE_AMBIGUOUS : TL_CLUE_NEUTRAL;
}

static void random_dates_are_judged_as_written_or_left_open(void **state)
{
    struct gen gen = seeded();

    (void)state;
    for (int i = 0; i < COLUMNS; i++) {
        struct tl_notation dates = {0};
        struct tl_notation mixed;
        const bool day_first = gen_below(&gen, 2) == 0;
        const enum tl_clue expected = random_dates(&gen, day_first, &dates);
        enum tl_clue other;

        assert_int_equal(tl_notation_verdict(&dates), expected);
        mixed = dates;
        other = random_dates(&gen, !day_first, &mixed);
        assert_int_equal(tl_notation_verdict(&mixed) == TL_CLUE_CONFLICT,
                         expected > TL_CLUE_AMBIGUOUS && other > TL_CLUE_AMBIGUOUS);
    }
}

/* Gives the amount with four decimals.  `group` may be 0. */
static int64_t random_amount(struct gen *gen, char text[48], char point, char group)
{
    static const int64_t tenths[] = {1000, 100, 10};
    const size_t digits = 1 + gen_below(gen, 8);
    const size_t decimals = gen_below(gen, 4);
    int64_t amount = 0;
    size_t len = 0;

    for (size_t left = digits; left > 0; left--) {
        const int64_t digit = (int64_t)gen_below(gen, 10);

        amount = amount * 10 + digit * 10000;
        text[len++] = (char)('0' + digit);
        if (group != 0 && left > 1 && left % 3 == 1)
            text[len++] = group;
    }
    if (decimals > 0)
        text[len++] = point;
    for (size_t i = 0; i < decimals; i++) {
        const int64_t digit = (int64_t)gen_below(gen, 10);

        amount += digit * tenths[i];
        text[len++] = (char)('0' + digit);
    }
    text[len] = '\0';
    return amount;
}

static void random_amounts_are_judged_as_written_or_left_open(void **state)
{
    struct gen gen = seeded();

    (void)state;
    for (int i = 0; i < COLUMNS; i++) {
        const bool point = gen_below(&gen, 2) == 0;
        const char group = (point ? ", '" : ". '")[gen_below(&gen, 4)];
        struct tl_notation amounts = {0};
        bool matters = false;
        enum tl_clue verdict;

        for (size_t line = 1 + gen_below(&gen, 3); line > 0; line--) {
            char text[48];
            const int64_t amount = random_amount(&gen, text, point ? '.' : ',', group);
            const struct tl_amount_readings readings = tl_amount_readings_of(tl_bytes_str(text));

            assert_int_equal(point ? readings.by_point : readings.by_comma, amount);
            matters = matters || readings.by_point != readings.by_comma;
            tl_notation_add(&amounts, readings.clue, tl_bytes_str(text), line);
        }
        verdict = tl_notation_verdict(&amounts);
        if (verdict != (point ? TL_CLUE_POINT : TL_CLUE_COMMA))
            assert_int_equal(verdict, matters ? TL_CLUE_AMBIGUOUS : TL_CLUE_NEUTRAL);
    }
}

static void results_are_refused_if_one_date_shows_that_others_are_swapped(void **state)
{
    static const struct {
        const char *cells[2];
        enum tl_results_order order;
        enum tl_status status;
    } files[] = {{{"04/03/2026", "25/03/2026, 14:30"}, TL_RESULTS_ORDER_MDY, TL_ERR_ENCODING},
                 {{"04/03/2026", "25/03/2026"}, TL_RESULTS_ORDER_DMY, TL_OK},
                 {{"03/26/2026", "25/03/2026"}, TL_RESULTS_ORDER_MDY, TL_OK},
                 {{"03.04.2026", "03.25.2026"}, TL_RESULTS_ORDER_UNKNOWN, TL_ERR_ENCODING},
                 {{"03.04.2026", "03.25.2026"}, TL_RESULTS_ORDER_MDY, TL_OK},
                 {{"03.04.2026", "03/25/2026"}, TL_RESULTS_ORDER_UNKNOWN, TL_OK},
                 {{"03/04/2026", "03/25/2026"}, TL_RESULTS_ORDER_UNKNOWN, TL_OK}};

    (void)state;
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        struct tl_notation dates = {0};
        struct tl_why why = {0};

        for (size_t row = 0; row < 2; row++)
            tl_result_dates_add(&dates, tl_bytes_str(files[i].cells[row]), row + 2, files[i].order);
        assert_int_equal(tl_result_dates_check(&dates, files[i].order, &why), files[i].status);
    }
}

/* In minor units; 0: refused as ambiguous. */
static int64_t promised(const char *amount, uint16_t currency)
{
    const struct tl_case debt = {.currency = currency};
    struct tl_work_reply reply = {.kind = TL_WORK_REPLY_PROMISE};
    struct tl_why why = {0};

    (void)snprintf(reply.amount, sizeof reply.amount, "%s", amount);
    if (tl_work_reply_begin(&reply, &debt, 0, &why) == TL_OK)
        return reply.left_minor;
    assert_non_null(strstr(why.text, "decimals or thousands"));
    return 0;
}

static void a_promise_of_1_250_is_not_taken_for_one_and_a_quarter(void **state)
{
    (void)state;
    assert_int_equal(promised("1.250", 978), 0);
    assert_int_equal(promised("5.000", 392), 0);
    assert_int_equal(promised("1.25", 978), 125);
    assert_int_equal(promised("1,250", 840), 125000);
    assert_int_equal(promised("1.250", 414), 1250); /* dinars have three decimals */
}

static enum tl_day_order suggested_order(const char *due)
{
    char path[] = "/tmp/test_notation_XXXXXX";
    FILE *file = fdopen(mkstemp(path), "w");
    struct tl_suggest suggest;
    struct tl_why why = {0};
    enum tl_day_order order;

    assert_non_null(file);
    (void)fprintf(file,
                  "Invoice,Customer,Invoice Date,Due Date,Amount CHF\nA-1,Oak,2026-02-02,%s,5.00\n",
                  due);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(tl_suggest_read(&suggest, path, NULL, NULL, NULL, &why), TL_OK);
    order = suggest.order;
    tl_suggest_free(&suggest);
    (void)unlink(path);
    return order;
}

static void a_column_with_the_year_first_settles_no_other(void **state)
{
    (void)state;
    assert_int_equal(suggested_order("03/04/2026"), TL_ORDER_UNKNOWN);
    assert_int_equal(suggested_order("03/25/2026"), TL_ORDER_MDY);
    assert_int_equal(suggested_order("2026-03-04"), TL_ORDER_YMD);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_date_proves_an_order_only_if_the_other_is_impossible),
        cmocka_unit_test(an_amount_proves_a_mark_only_if_the_other_is_impossible),
        cmocka_unit_test(the_verdict_follows_the_proofs_and_keeps_first_examples),
        cmocka_unit_test(random_dates_are_judged_as_written_or_left_open),
        cmocka_unit_test(random_amounts_are_judged_as_written_or_left_open),
        cmocka_unit_test(results_are_refused_if_one_date_shows_that_others_are_swapped),
        cmocka_unit_test(a_promise_of_1_250_is_not_taken_for_one_and_a_quarter),
        cmocka_unit_test(a_column_with_the_year_first_settles_no_other)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
