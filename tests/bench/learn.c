/* Measures the payment model.
 *
 *   bench_learn FILE FROM UNTIL [--shuffle]   its accuracy on a file, and what the gate decides
 *   bench_learn N                             the cost of training on N made-up invoices
 *
 * The accuracy is that of each method alone, fitted every four weeks on earlier days only. */
#include "payers.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "learn/invoice_file.h"
#include "learn/private.h"

#include <math.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

enum { SEEN_DAYS = 180, SHUFFLES = 5 }; /* the error counts payments within 180 days of issue */

struct ranked {
    double risk;
    bool late;
};

struct tally {
    double days, paid, held;
    struct ranked *ranked;
    size_t count;
    double cash_error, cash;
    double ranges, ranges_held;
};

struct study {
    struct tl_learn_history *history;
    struct tl_learn_fit fit;
    struct tl_situation situation;
    struct tl_cash_trial *trial;
    struct tally tally[TL_METHODS];
};

static void look(struct study *s, const struct tl_past_debt *debt, int32_t day)
{
    tl_situation_read(&(struct tl_vantage){s->history, debt, day, true}, &s->fit.crowd,
                      TL_WHOLE_CURVE, &s->situation);
    tl_situation_study(&s->situation);
}

static enum tl_learn_method usable(const struct study *s, enum tl_learn_method method)
{
    return method == TL_BY_MODEL && !s->fit.fitted ? TL_BY_MEDIAN : method;
}

static void score_date(struct study *s, const struct tl_past_debt *debt)
{
    look(s, debt, debt->start);
    for (enum tl_learn_method method = TL_BY_MEDIAN; method < TL_METHODS; method++) {
        struct tally *t = &s->tally[method];
        struct tl_learn_outlook outlook;

        tl_curve_outlook(&s->fit, usable(s, method), &s->situation, &outlook);
        t->ranked[t->count++] =
            (struct ranked){method == TL_BY_MEDIAN ? s->situation.usual : outlook.risk,
                            debt->closed > debt->due + TL_LEARN_LATE_DAYS};
        if (debt->closed < debt->issued + SEEN_DAYS) {
            t->paid++;
            t->days += abs(outlook.expected - debt->closed);
            t->held += outlook.earliest <= debt->closed && debt->closed <= outlook.latest;
        }
    }
}

static void add_cash(struct study *s, const struct tl_past_debt *debt, int32_t monday,
                     struct tl_cash_trial *trial)
{
    look(s, debt, monday);
    for (enum tl_learn_method method = TL_BY_MEDIAN; method < TL_METHODS; method++) {
        struct tl_curve curve;

        tl_curve_make(&s->fit, usable(s, method), &s->situation, &curve);
        tl_cash_add(&trial->sum[method], &s->fit, &s->situation, &curve);
    }
    tl_debt_add_cash(s->history, debt, monday, TL_LEARN_NEVER, trial->received);
}

/* The ranges of the first four weeks, as set by the errors of up to 26 weeks before. */
static void score_cash(struct study *s, size_t week, enum tl_learn_method method)
{
    const size_t before = week < TL_LEARN_TESTED_WEEKS ? week : TL_LEARN_TESTED_WEEKS;
    const struct tl_cash_sum *sum = &s->trial[week].sum[method];
    struct tally *t = &s->tally[method];
    struct tl_cash_scale scale[TL_CASH_SCALES];

    tl_cash_scales(s->trial + week - before, before, method, scale);
    for (size_t ahead = 0; ahead < TL_LEARN_WEEKS; ahead++) {
        double error = fabs(sum->expected[ahead] - (double)s->trial[week].received[ahead]);

        t->cash += (double)s->trial[week].received[ahead];
        t->cash_error += error;
        if (tl_cash_scale_of(ahead) == 0 && scale[0].factor > 0) {
            t->ranges++;
            t->ranges_held +=
                error <= tl_cash_margin(scale, sum->expected[ahead], sum->variance[ahead]);
        }
    }
}

static void score_week(struct study *s, size_t week, int32_t monday)
{
    if (week % 4 == 0)
        tl_learn_fit_make(s->history, monday, &s->fit);
    tl_crowd_read(s->history, monday, &s->fit.crowd);
    for (size_t i = 0; i < s->history->debts; i++) {
        const struct tl_past_debt *debt = &s->history->debt[i];

        if (debt->closed < debt->issued || debt->closed < monday || debt->issued >= monday + 7)
            continue;
        if (debt->issued >= monday)
            score_date(s, debt);
        else if (debt->issued > monday - SEEN_DAYS + TL_CASH_DAYS)
            add_cash(s, debt, monday, &s->trial[week]);
    }
    for (enum tl_learn_method method = TL_BY_MEDIAN; method < TL_METHODS; method++)
        score_cash(s, week, method);
}

static double area_under_curve(const struct tally *t)
{
    double right = 0;
    double pairs = 0;

    for (size_t i = 0; i < t->count; i++)
        for (size_t k = 0; t->ranked[i].late && k < t->count; k++)
            if (!t->ranked[k].late) {
                right += t->ranked[i].risk > t->ranked[k].risk    ? 1
                         : t->ranked[i].risk == t->ranked[k].risk ? 0.5
                                                                  : 0;
                pairs++;
            }
    return right / pairs;
}

static void print_accuracy(struct tl_learn_history *history, int32_t from, int32_t until)
{
    static const char *const names[] = {"median", "aging", "model"};
    struct study *s = tl_mem_new(1, sizeof *s);
    const size_t weeks = (size_t)(until - from + 6) / 7;

    s->history = history;
    s->trial = tl_mem_new(weeks, sizeof *s->trial);
    for (size_t method = 0; method < TL_METHODS; method++)
        s->tally[method].ranked = tl_mem_new(history->debts, sizeof(struct ranked));
    for (size_t week = 0; week < weeks; week++)
        score_week(s, week, from + 7 * (int32_t)week);
    printf("method  error days    AUC  cash error  dates held  cash held\n");
    for (size_t method = 0; method < TL_METHODS; method++) {
        const struct tally *t = &s->tally[method];

        printf("%-6s %11.2f %6.3f %10.1f%% %10.0f%% %9.0f%%\n", names[method], t->days / t->paid,
               area_under_curve(t), 100 * t->cash_error / t->cash, 100 * t->held / t->paid,
               100 * t->ranges_held / t->ranges);
        tl_mem_free(t->ranked);
    }
    tl_mem_free(s->trial);
    tl_mem_free(s);
}

static void print_gate(const char *label, const struct tl_learn_history *history, int32_t day)
{
    struct tl_learn_model *model = tl_learn_train(history, day, NULL, NULL);

    printf("%s uses the model for:", label);
    for (enum tl_learn_output output = TL_LEARN_DATE; output < TL_LEARN_OUTPUTS; output++)
        if (tl_learn_backtest(model)->scores[output].verdict == TL_LEARN_BETTER)
            printf(" [%s]", tl_learn_output_name(output));
    printf("\n");
    tl_learn_model_free(model);
}

static void print_shuffled(const struct tl_invoice_file *file, int32_t day)
{
    struct tl_learn_debt *debt = tl_mem_new(file->rows, sizeof *debt);

    for (size_t i = 0; i < file->rows; i++) {
        const struct tl_invoice_row *row = &file->row[i];

        debt[i] = (struct tl_learn_debt){.amount_minor = row->amount_minor,
                                         .customer = row->customer_number,
                                         .issued = row->issued,
                                         .due = row->due,
                                         .closed = row->paid,
                                         .paid = row->paid != TL_LEARN_NEVER};
    }
    for (uint64_t seed = 1; seed <= SHUFFLES; seed++) {
        struct tl_learn_history *history;

        payers_shuffle(debt, file->rows, seed);
        history = tl_learn_history_new(debt, file->rows, NULL, 0);
        print_gate("shuffled, the gate", history, day);
        tl_learn_history_free(history);
    }
    tl_mem_free(debt);
}

static int measure_file(char **argv)
{
    struct tl_invoice_file file;
    struct tl_learn_history *history;
    struct tl_why why = {0};
    int32_t from;
    int32_t until;

    if (tl_date_read(tl_bytes_str(argv[2]), "%Y-%m-%d", &from) != TL_OK ||
        tl_date_read(tl_bytes_str(argv[3]), "%Y-%m-%d", &until) != TL_OK || until <= from ||
        tl_learn_can_fit(&why) != TL_OK ||
        tl_invoice_file_read(argv[1], NULL, 2, NULL, &file, &why) != TL_OK) {
        fprintf(stderr, "%s\n",
                why.text[0] != '\0' ? why.text : "give two rising days, such as 2026-03-02");
        return 2;
    }
    history = tl_invoice_file_history(&file);
    print_accuracy(history, from, until);
    print_gate("the gate", history, until);
    if (argv[4] != NULL)
        print_shuffled(&file, until);
    tl_learn_history_free(history);
    tl_invoice_file_fini(&file);
    return 0;
}

static double print_usage(const char *step, double before)
{
    struct rusage usage;
    double seconds;

    (void)getrusage(RUSAGE_SELF, &usage);
    seconds = (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
              (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
    printf("%s: %.1f s, %ld MiB at most\n", step, seconds - before, usage.ru_maxrss / 1024);
    return seconds;
}

static int measure_size(size_t invoices)
{
    const struct payers payers = {1, invoices, (uint32_t)(invoices / 50 + 1), 728};
    struct tl_learn_debt *debt = payers_make(&payers);
    struct tl_learn_history *history = tl_learn_history_new(debt, invoices, NULL, 0);
    struct tl_learn_model *model = tl_learn_train(history, PAYERS_FIRST_DAY + 728, NULL, NULL);
    double seconds = print_usage("training", 0);
    struct tl_learn_outlook outlook;
    struct tl_learn_cash cash;

    tl_learn_cash(model, history, 0, PAYERS_FIRST_DAY + 728, &cash);
    for (size_t i = 0; i < invoices; i++)
        if (tl_learn_is_open(history, i, PAYERS_FIRST_DAY + 728))
            tl_learn_predict(model, history, i, PAYERS_FIRST_DAY + 728, &outlook);
    printf("%u open debts' ", cash.debts);
    (void)print_usage("predictions and cash", seconds);
    tl_learn_model_free(model);
    tl_learn_history_free(history);
    free(debt);
    return 0;
}

int main(int argc, char **argv)
{
    if (argc == 4 || (argc == 5 && strcmp(argv[4], "--shuffle") == 0))
        return measure_file(argv);
    if (argc == 2 && strtoul(argv[1], NULL, 10) > 0)
        return measure_size(strtoul(argv[1], NULL, 10));
    fprintf(stderr, "usage: bench_learn FILE FROM UNTIL [--shuffle] | bench_learn INVOICES\n");
    return 2;
}
