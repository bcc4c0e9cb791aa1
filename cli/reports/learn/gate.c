/* Measures each method, and the interval of the model's gain by resampling groups. */
#include "private.h"

#include "base/mem.h"
#include "numbers.h"

#include <math.h>

enum { RESAMPLES = 400, GROUPS_MIN = 4, CASES_MIN = 12 };

struct ranked {
    uint32_t major;
    uint32_t index;
    double value;
};

struct sample {
    const struct tl_hazard_gate *gate;
    bool ranking;
    uint32_t *group; /* of each case, numbered in the order of first appearance */
    uint32_t groups;
    double *weight;                   /* of each group */
    struct ranked *order[TL_METHODS]; /* by period and value */
};

void tl_gate_add(struct tl_hazard_gate *gate, const struct tl_gate_case *item)
{
    TL_APPEND(gate->item, gate->count, gate->cap, *item);
}

void tl_gate_fini(struct tl_hazard_gate *gate)
{
    tl_mem_free(gate->item);
}

enum tl_learn_method tl_gate_method(const struct tl_learn_score *score)
{
    if (score->verdict == TL_LEARN_BETTER)
        return TL_BY_MODEL;
    return score->against == TL_LEARN_AGING ? TL_BY_AGING : TL_BY_MEDIAN;
}

TL_ORDER(by_rank, struct ranked, TL_ASC(major), TL_ASC(value), TL_ASC(index));

static void number_groups(struct sample *s)
{
    const size_t count = s->gate->count;
    struct ranked *order = tl_mem_new(count, sizeof *order);
    uint32_t first = 0;

    for (uint32_t i = 0; i < count; i++)
        order[i] = (struct ranked){s->gate->item[i].group, i, 0};
    TL_SORT(order, count, by_rank);
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || order[i].major != order[i - 1].major)
            first = order[i].index;
        s->group[order[i].index] = first;
    }
    for (uint32_t i = 0; i < count; i++)
        s->group[i] = s->group[i] == i ? s->groups++ : s->group[s->group[i]];
    tl_mem_free(order);
}

static void sample_init(struct sample *s, const struct tl_hazard_gate *gate, bool ranking)
{
    *s = (struct sample){
        .gate = gate, .ranking = ranking, .group = tl_mem_new(gate->count, sizeof *s->group)};
    number_groups(s);
    s->weight = tl_mem_new(s->groups, sizeof *s->weight);
    for (uint32_t i = 0; i < s->groups; i++)
        s->weight[i] = 1;
    for (size_t method = 0; ranking && method < TL_METHODS; method++) {
        s->order[method] = tl_mem_new(gate->count, sizeof *s->order[method]);
        for (uint32_t i = 0; i < gate->count; i++)
            s->order[method][i] =
                (struct ranked){gate->item[i].period, i, gate->item[i].value[method]};
        TL_SORT(s->order[method], gate->count, by_rank);
    }
}

static void sample_fini(struct sample *s)
{
    tl_mem_free(s->group);
    tl_mem_free(s->weight);
    for (size_t method = 0; method < TL_METHODS; method++)
        tl_mem_free(s->order[method]);
}

static double mean_error(const struct sample *s, enum tl_learn_method method)
{
    double errors = 0;
    double total = 0;

    for (size_t i = 0; i < s->gate->count; i++) {
        errors += s->weight[s->group[i]] * s->gate->item[i].value[method];
        total += s->weight[s->group[i]] * s->gate->item[i].outcome;
    }
    return total > 0 ? fmin(errors / total, 1e6) : NAN;
}

/* The share of pairs, one true and one false within a period, that are ranked rightly. */
static double area_under_curve(const struct sample *s, enum tl_learn_method method)
{
    const struct ranked *order = s->order[method];
    double seen[2] = {0}; /* false and true cases of the period so far */
    double right = 0;
    double pairs = 0;
    size_t end;

    for (size_t first = 0; first < s->gate->count; first = end) {
        double tied[2] = {0};

        for (end = first; end < s->gate->count && order[end].major == order[first].major &&
                          order[end].value == order[first].value;
             end++)
            tied[s->gate->item[order[end].index].outcome > 0] +=
                s->weight[s->group[order[end].index]];
        right += tied[1] * (seen[0] + tied[0] / 2);
        seen[0] += tied[0];
        seen[1] += tied[1];
        if (end == s->gate->count || order[end].major != order[first].major) {
            pairs += seen[0] * seen[1];
            seen[0] = seen[1] = 0;
        }
    }
    return pairs > 0 ? right / pairs : NAN;
}

/* NAN if the cases cannot show it. */
static double measure(const struct sample *s, enum tl_learn_method method)
{
    return s->ranking ? area_under_curve(s, method) : mean_error(s, method);
}

static double gain_of(const struct sample *s, enum tl_learn_method method,
                      enum tl_learn_method over)
{
    double difference = measure(s, method) - measure(s, over);

    return s->ranking ? difference : -difference;
}

/* The middle 95% of the resampled gains.  That is too narrow for few groups, so it is stretched by
 * the ratio of Student's t to the normal quantile. */
static void set_interval(struct sample *s, enum tl_learn_method baseline,
                         struct tl_learn_score *score)
{
    const double gain = gain_of(s, TL_BY_MODEL, baseline);
    const double freedom = s->groups - 1.0;
    const double stretch =
        (1 + 1.21 / freedom + 2 / (freedom * freedom)) * sqrt(s->groups / freedom);
    struct ranked again[RESAMPLES];

    for (uint32_t round = 0; round < RESAMPLES; round++) {
        double value;

        (void)memset(s->weight, 0, s->groups * sizeof *s->weight);
        for (uint32_t i = 0; i < s->groups; i++)
            s->weight[(size_t)(tl_draw(round, i) * s->groups)]++;
        value = gain_of(s, TL_BY_MODEL, baseline);
        again[round] = (struct ranked){0, round, isnan(value) ? 0 : value};
    }
    TL_SORT(again, RESAMPLES, by_rank);
    score->gain_low = gain - stretch * fmax(gain - again[RESAMPLES / 40].value, 0);
    score->gain_high = gain + stretch * fmax(again[RESAMPLES - 1 - RESAMPLES / 40].value - gain, 0);
}

void tl_gate_judge(const struct tl_hazard_gate *gate, enum tl_learn_output output, bool eligible,
                   struct tl_learn_score *score)
{
    struct sample s;

    *score = (struct tl_learn_score){.verdict = TL_LEARN_TOO_FEW,
                                     .against = output == TL_LEARN_CASH ? TL_LEARN_AGING
                                                                        : TL_LEARN_MEDIAN};
    sample_init(&s, gate, output == TL_LEARN_RISK || output == TL_LEARN_UNPAID);
    if (gate->count >= CASES_MIN && s.groups >= GROUPS_MIN && !isnan(measure(&s, TL_BY_MODEL))) {
        enum tl_learn_method baseline;
        double gain = gain_of(&s, TL_BY_AGING, TL_BY_MEDIAN);

        if (gain != 0)
            score->against = gain > 0 ? TL_LEARN_AGING : TL_LEARN_MEDIAN;
        baseline = tl_gate_method(score);
        score->tested = (uint32_t)gate->count;
        score->model = measure(&s, TL_BY_MODEL);
        score->baseline = measure(&s, baseline);
        set_interval(&s, baseline, score);
        if (eligible)
            score->verdict = score->gain_low > 0 ? TL_LEARN_BETTER : TL_LEARN_NOT_BETTER;
    }
    sample_fini(&s);
}
