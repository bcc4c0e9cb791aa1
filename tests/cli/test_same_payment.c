/* Whether a report is a known payment, a sum of some, or new money. */
#include "gen.h"

#include "workspace/same_payment.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#define DAY   20000
#define STAFF (1u << TL_ROUTE_STAFF)
#define BANK  (1u << TL_ROUTE_BANK)
#define TYPED .routes = STAFF, .named = true

static struct tl_payment_verdict judged(struct tl_payment_report report,
                                        const struct tl_known_payment *known, size_t count)
{
    struct tl_payment_verdict verdict;

    report.has_id = true;
    tl_same_payment(&verdict, &report, known, count);
    return verdict;
}

/* long: a table of pairs */
static void one_known_payment_links_asks_or_is_another(void **state)
{
    enum { NEW = TL_PAYMENT_NEW, SAME = TL_PAYMENT_SAME, ASK = TL_PAYMENT_ASK };
    /* Days count from the known payment's, and amounts from 500.00. */
    static const struct {
        struct tl_payment_report report;
        struct tl_known_payment known;
        unsigned wanted;
    } rows[] = {{{.on = 10, .owed = true}, {TYPED}, SAME},
                {{.on = -5, .owed = true}, {TYPED}, SAME},
                {{.on = -6, .owed = true}, {TYPED}, ASK},
                {{.on = -10}, {TYPED}, SAME},
                {{.on = 20, .owed = true}, {TYPED}, ASK},
                {{.on = 20}, {TYPED}, SAME},
                {{.on = 30, .owed = true}, {TYPED}, NEW},
                {{.on = 30, .owed = true, .check = 7}, {TYPED, .check = 7}, SAME},
                {{.on = 3, .check = 8}, {TYPED, .check = 7}, NEW},
                {{.check = 8}, {TYPED, .check = 7}, ASK},
                {{.on = 1}, {.routes = STAFF | BANK}, NEW},
                {{.route = TL_ROUTE_STAFF, .on = 1}, {TYPED}, NEW},
                {{.route = TL_ROUTE_STAFF},
                 {.routes = STAFF | BANK, .tie = TL_TIED_BY_INVOICE, .own_on = DAY + 3},
                 ASK},
                {{.route = TL_ROUTE_API, .on = 6, .owed = true}, {TYPED}, SAME},
                {{.route = TL_ROUTE_API, .on = 7, .owed = true}, {TYPED}, ASK},
                {{.route = TL_ROUTE_STAFF, .on = 1}, {.routes = 0}, ASK},
                {{.on = 1}, {.routes = 0}, SAME},
                {{.on = 1}, {.kind = TL_KNOWN_MEMBER}, ASK},
                {{.method = TL_PAY_TRANSFER}, {TYPED, .method = TL_PAY_CASH}, ASK},
                {{.on = 2, .owed = true, .settles = true}, {TYPED, .tie = TL_TIED_ELSEWHERE}, NEW},
                {{.on = 2, .owed = true}, {TYPED, .tie = TL_TIED_ELSEWHERE}, ASK},
                {{.on = 2, .settles = true}, {.routes = STAFF, .tie = TL_TIED_ELSEWHERE}, SAME},
                {{.on = 2}, {TYPED, .returned_on = DAY + 5}, SAME},
                {{.on = 8}, {TYPED, .returned_on = DAY + 5}, NEW},
                {{.on = 2}, {.routes = 1u << TL_ROUTE_CARD}, NEW},
                {{.route = TL_ROUTE_STAFF, .method = TL_PAY_CARD},
                 {.routes = 1u << TL_ROUTE_CARD, .method = TL_PAY_CARD},
                 SAME},
                {{.route = TL_ROUTE_API, .owed = true},
                 {.routes = 1u << TL_ROUTE_CARD, .method = TL_PAY_CARD, .tie = TL_TIED_BY_INVOICE},
                 SAME},
                {{.route = TL_ROUTE_API, .owed = true},
                 {.routes = 1u << TL_ROUTE_CARD, .method = TL_PAY_CARD},
                 ASK},
                {{.nameless = true, .check = 7}, {TYPED, .check = 7}, SAME},
                {{.nameless = true, .plain = true, .check = 8}, {TYPED, .check = 7}, NEW},
                {{.minor = -2500, .owed = true}, {TYPED}, ASK},
                {{.minor = -2500}, {TYPED, .tie = TL_TIED_BY_REFERENCE}, SAME},
                {{.minor = -2500}, {TYPED, .method = TL_PAY_CHECK}, NEW},
                {{.minor = -20000}, {TYPED}, NEW},
                {{.minor = -20000, .check = 7}, {TYPED, .check = 7}, ASK},
                {{.minor = 1500, .fee_minor = 1500}, {TYPED}, SAME},
                {{.nameless = true, .plain = true}, {TYPED}, SAME},
                {{.nameless = true}, {TYPED}, ASK}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct tl_payment_report report = rows[i].report;
        struct tl_known_payment known = rows[i].known;

        report.on += DAY;
        report.minor += 50000;
        known.on = DAY;
        known.minor = 50000;
        if (judged(report, &known, 1).kind != rows[i].wanted)
            fail_msg("row %zu gives %d", i, (int)judged(report, &known, 1).kind);
    }
}

static void a_reference_may_have_a_check_number(void **state)
{
    (void)state;
    assert_int_equal(tl_check_number_of("CHK-2041", TL_PAY_OTHER), 2041);
    assert_int_equal(tl_check_number_of("Check #0077", TL_PAY_OTHER), 77);
    assert_int_equal(tl_check_number_of("2041", TL_PAY_CHECK), 2041);
    assert_int_equal(tl_check_number_of("2041", TL_PAY_TRANSFER), 0);
    assert_int_equal(tl_check_number_of("CHK-2041b", TL_PAY_CHECK), 2041);
    assert_int_equal(tl_check_number_of("CHK-2041xy", TL_PAY_CHECK), 0);
    assert_int_equal(tl_check_number_of("", TL_PAY_CHECK), 0);
}

static struct tl_payment_report deposit_of(int64_t minor)
{
    return (struct tl_payment_report){
        .minor = minor, .on = DAY, .nameless = true, .plain = true, .owed = true};
}

/* Whatever links is the deposit's own set, and among few checks nearly all link. */
static void a_deposit_finds_its_checks(void **state)
{
    const char *seed = getenv("TALLY_SEED");
    struct gen gen = gen_seed(seed != NULL ? strtoull(seed, NULL, 10) : 1);
    int linked = 0;

    (void)state;
    for (int round = 0; round < 1000; round++) {
        struct tl_known_payment known[10];
        const uint64_t set = 1u + gen_below(&gen, 1023);
        struct tl_payment_verdict verdict;
        int64_t sum = 0;

        for (size_t i = 0; i < 10; i++) {
            known[i] = (struct tl_known_payment){
                .kind = gen_below(&gen, 3) == 0 ? TL_KNOWN_DECREASE : TL_KNOWN_RECORDED,
                .minor = 1000 + (int64_t)gen_below(&gen, 300000),
                .on = DAY - 7 + (int32_t)gen_below(&gen, 10)};
            sum += (set >> i & 1u) != 0 ? known[i].minor : 0;
        }
        verdict = judged(deposit_of(sum), known, 10);
        assert_int_not_equal(verdict.kind, TL_PAYMENT_NEW);
        if (verdict.kind == TL_PAYMENT_SAME && !verdict.loose)
            assert_int_equal(verdict.fit[0].set[0], set);
        linked += verdict.kind == TL_PAYMENT_SAME;
    }
    assert_true(linked > 950);
}

static void a_large_lockbox_finds_its_days(void **state)
{
    static struct tl_known_payment known[TL_KNOWN_MAX];
    struct tl_payment_verdict verdict;
    int64_t sum = 0;

    (void)state;
    for (size_t i = 0; i < TL_KNOWN_MAX; i++) {
        known[i] = (struct tl_known_payment){
            TYPED, .minor = 10007 + (int64_t)(i * i * 7919u % 9000001u), .on = DAY - (int)(i % 8)};
        sum += i % 8 == 2 || i % 8 == 3 ? known[i].minor : 0;
    }
    verdict = judged(deposit_of(sum), known, TL_KNOWN_MAX);
    assert_int_equal(verdict.kind, TL_PAYMENT_SAME);
    assert_int_equal(verdict.fit[0].count, TL_KNOWN_MAX / 4u);
    assert_int_not_equal(judged(deposit_of(sum + 1), known, TL_KNOWN_MAX).kind, TL_PAYMENT_SAME);
}

static void round_amounts_that_fit_twice_ask(void **state)
{
    const struct tl_known_payment known[] = {{TYPED, .minor = 10000, .on = DAY - 2},
                                             {TYPED, .minor = 20000, .on = DAY - 2},
                                             {TYPED, .minor = 30000, .on = DAY - 1}};
    const struct tl_payment_verdict near = judged(deposit_of(59000), known, 3);

    (void)state;
    assert_int_equal(judged(deposit_of(30000), known, 3).kind, TL_PAYMENT_ASK);
    assert_int_equal(judged(deposit_of(40000), known, 3).kind, TL_PAYMENT_SAME);
    assert_int_equal(near.kind, TL_PAYMENT_NEW);
    assert_int_equal(near.fit[0].minor, 60000);
}

static void round_amounts_that_others_may_have_paid_ask(void **state)
{
    const struct tl_known_payment listed[] = {
        {TYPED, .minor = 32713, .on = DAY - 1},
        {.kind = TL_KNOWN_DECREASE, .minor = 50000, .on = DAY + 2}};
    const struct tl_known_payment old[] = {{TYPED, .minor = 32713, .on = DAY - 1},
                                           {TYPED, .minor = 50000, .on = DAY - 20}};
    const struct tl_known_payment equal[] = {{TYPED, .minor = 45000, .on = DAY - 2, .payer = 1},
                                             {TYPED, .minor = 45000, .on = DAY - 1, .payer = 2},
                                             {TYPED, .minor = 45000, .on = DAY - 1, .payer = 2}};
    struct tl_known_payment card = {TYPED, .minor = 50000, .on = DAY - 2};
    struct tl_payment_report report = deposit_of(82713);

    (void)state;
    report.listed = true;
    assert_int_equal(judged(report, listed, 2).kind, TL_PAYMENT_ASK);
    assert_int_equal(judged(report, old, 2).kind, TL_PAYMENT_ASK);
    assert_int_equal(judged(deposit_of(90000), equal, 3).kind, TL_PAYMENT_ASK);
    report = (struct tl_payment_report){
        .minor = 48690, .on = DAY, .nameless = true, .processor = true}; /* 2.6% and 0.10 */
    assert_int_equal(judged(report, &card, 1).kind, TL_PAYMENT_ASK);
    card.method = TL_PAY_CARD;
    assert_int_equal(judged(report, &card, 1).kind, TL_PAYMENT_SAME);
}

static void a_payout_has_whole_days_of_card_payments(void **state)
{
    const unsigned card = 1u << TL_ROUTE_CARD;
    const struct tl_known_payment known[] = {{.routes = card, .minor = 10000, .on = DAY - 3},
                                             {.routes = card, .minor = 20000, .on = DAY - 3},
                                             {TYPED, .minor = 500, .on = DAY - 3},
                                             {.routes = card, .minor = 50000, .on = DAY - 2},
                                             {.routes = card, .minor = 300, .on = DAY - 1}};
    struct tl_payment_report payout = {.minor = 29070, .on = DAY, .nameless = true, .payout = true};
    const struct tl_payment_verdict verdict = judged(payout, known, 5);

    (void)state;
    assert_int_equal(verdict.kind, TL_PAYMENT_SAME);
    assert_int_equal(verdict.fit[0].minor, 30000);
    payout.minor = 77600; /* with the last day, or without it */
    assert_int_equal(judged(payout, known, 5).kind, TL_PAYMENT_ASK);
    payout.minor = 19400;
    assert_int_equal(judged(payout, known, 5).kind, TL_PAYMENT_NEW);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_known_payment_links_asks_or_is_another),
        cmocka_unit_test(a_reference_may_have_a_check_number),
        cmocka_unit_test(a_deposit_finds_its_checks),
        cmocka_unit_test(a_payout_has_whole_days_of_card_payments),
        cmocka_unit_test(a_large_lockbox_finds_its_days),
        cmocka_unit_test(round_amounts_that_others_may_have_paid_ask),
        cmocka_unit_test(round_amounts_that_fit_twice_ask)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
