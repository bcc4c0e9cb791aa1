/* The verdict of an experiment: its false winners, its power, and its sentence. */
#include "experiments/private.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define TRIALS        2000
#define CUSTOMERS_MAX 512u

static uint64_t seed = 68;

static double chance(void)
{
    uint64_t z = seed += UINT64_C(0x9e3779b97f4a7c15);

    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return (double)((z ^ z >> 31) >> 11) / (double)(UINT64_C(1) << 53);
}

/* Some pay in full, some a part, and the rest nothing. */
static double figure_of(double full, double part)
{
    const double draw = chance();

    return draw < full ? 1 : draw < full + part ? chance() : 0;
}

static bool has_winner(const double *figure, size_t count, double share)
{
    struct tl_arm_sums arm[2] = {{0, 0, 0}, {0, 0, 0}};
    struct tl_gain gain;

    for (size_t i = 0; i < count; i++)
        tl_arm_sums_add(&arm[chance() < share], figure[i]);
    gain = tl_arms_compare(&arm[0], &arm[1]);
    return tl_gain_verdict(&gain) != TL_TRIAL_UNCLEAR;
}

static void identical_arms_rarely_name_a_winner(void **state)
{
    static const double payers[][2] = {{0.5, 0}, {0.03, 0}, {0.9, 0.05}, {0.2, 0.3}, {0, 1}};
    static const double designs[][2] = {{20, 0.5}, {34, 0.3}, {100, 0.1}, {100, 0.9}, {300, 0.5}};
    double figure[CUSTOMERS_MAX];
    int most = 0;

    (void)state;
    for (size_t p = 0; p < sizeof payers / sizeof payers[0]; p++)
        for (size_t d = 0; d < sizeof designs / sizeof designs[0]; d++) {
            int winners = 0;

            for (int trial = 0; trial < TRIALS; trial++) {
                for (size_t i = 0; i < (size_t)designs[d][0]; i++)
                    figure[i] = figure_of(payers[p][0], payers[p][1]);
                winners += has_winner(figure, (size_t)designs[d][0], designs[d][1]);
            }
            most = winners > most ? winners : most;
        }
    print_message("at most %.1f%% false winners\n", 100.0 * most / TRIALS);
    assert_in_range(most, TRIALS * 3 / 100, TRIALS * 7 / 100);
}

static void the_stated_difference_is_found_four_times_in_five(void **state)
{
    const double gain = (double)tl_detectable_bp(150, 150) / 10000;
    int found = 0;

    (void)state;
    assert_in_range(tl_detectable_bp(1570, 1570), 498, 502);
    for (int trial = 0; trial < TRIALS; trial++) {
        struct tl_arm_sums arm[2] = {{0, 0, 0}, {0, 0, 0}};
        struct tl_gain result;

        for (int i = 0; i < 300; i++)
            tl_arm_sums_add(&arm[i % 2], figure_of(0.5 + (i % 2 - 0.5) * gain, 0));
        result = tl_arms_compare(&arm[0], &arm[1]);
        found += tl_gain_verdict(&result) == TL_TRIAL_SWITCH;
    }
    assert_in_range(found, TRIALS * 76 / 100, TRIALS * 86 / 100);
}

static void says(struct tl_gain gain, const char *wanted)
{
    char sentence[100];

    tl_gain_sentence(sentence, sizeof sentence, &gain);
    assert_string_equal(sentence, wanted);
}

static void the_sentence_shows_the_side_of_zero(void **state)
{
    (void)state;
    says((struct tl_gain){612, 204, 1020}, "Switch: 6 points more was paid (95% interval 2 to 10)");
    says((struct tl_gain){-110, -217, -3},
         "Keep: 1 point less was paid (95% interval -2 to -0.03)");
    says((struct tl_gain){260, -30, 551},
         "Cannot tell: 3 points more was paid (95% interval -0.3 to 6)");
    says(tl_arms_compare(&(struct tl_arm_sums){1, 0, 0}, &(struct tl_arm_sums){50, 50, 50}),
         "Cannot tell: 0 points more was paid (95% interval -100 to 100)");
}

/* ---- IBM's sample of invoices, which is not ours to ship ---- */

struct customers {
    char id[CUSTOMERS_MAX][16];
    double owed[CUSTOMERS_MAX];
    double paid[CUSTOMERS_MAX];
    size_t count;
};

/* Close enough to order days, and to count thirty of them. */
static double day_of(const char *text)
{
    char *at;
    const long month = strtol(text, &at, 10);
    const long day = strtol(at + 1, &at, 10);

    return (double)(strtol(at + 1, NULL, 10) - 2012) * 365.25 + (double)(month - 1) * 30.44 +
           (double)day;
}

static void invoice_add(struct customers *all, char *line, double start)
{
    const char *cell[9];
    char *rest = NULL;
    size_t at = 0;

    for (size_t i = 0; i < 9; i++)
        cell[i] = strtok_r(i == 0 ? line : NULL, ",", &rest);
    assert_non_null(cell[8]);
    if (strchr(cell[4], '/') == NULL || day_of(cell[4]) > start || day_of(cell[8]) <= start)
        return;
    while (at < all->count && strcmp(all->id[at], cell[1]) != 0)
        at++;
    assert_true(at < CUSTOMERS_MAX);
    all->count += at == all->count;
    (void)snprintf(all->id[at], sizeof all->id[at], "%s", cell[1]);
    all->owed[at] += strtod(cell[6], NULL);
    all->paid[at] += day_of(cell[8]) <= start + 30 ? strtod(cell[6], NULL) : 0;
}

/* TALLY_IBM names the file WA_Fn-UseC_-Accounts-Receivable.csv. */
static void real_customers_rarely_name_a_winner(void **state)
{
    static struct customers all;
    FILE *file = getenv("TALLY_IBM") != NULL ? fopen(getenv("TALLY_IBM"), "r") : NULL;
    char line[256];
    int most = 0;
    int sum = 0;

    (void)state;
    if (file == NULL)
        skip();
    for (int month = 2; month < 22; month++) {
        int winners = 0;

        memset(&all, 0, sizeof all);
        assert_int_equal(fseek(file, 0, SEEK_SET), 0);
        while (fgets(line, sizeof line, file) != NULL)
            invoice_add(&all, line, month * 30.44);
        assert_true(all.count >= 20);
        for (size_t i = 0; i < all.count; i++)
            all.paid[i] /= all.owed[i];
        for (int trial = 0; trial < TRIALS; trial++)
            winners += has_winner(all.paid, all.count, trial % 2 == 0 ? 0.5 : 0.25);
        most = winners > most ? winners : most;
        sum += winners;
    }
    (void)fclose(file);
    print_message("%.1f%% false winners, and %.1f%% in the worst month\n", 5.0 * sum / TRIALS,
                  100.0 * most / TRIALS);
    assert_true(most <= TRIALS * 7 / 100);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(identical_arms_rarely_name_a_winner),
        cmocka_unit_test(the_stated_difference_is_found_four_times_in_five),
        cmocka_unit_test(the_sentence_shows_the_side_of_zero),
        cmocka_unit_test(real_customers_rarely_name_a_winner)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
