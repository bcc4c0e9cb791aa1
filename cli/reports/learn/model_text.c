/* A model as text: a first line with the version, then one named line of whole numbers for each
 * part.  Fractions are in billionths, so that no locale or rounding can change them. */
#include "base/mem.h"
#include "private.h"

#include "tl/hash.h"

#include <math.h>

#define FIRST_LINE "tallystick payment model 1"
#define UNIT       1e9
#define LARGE      1e7
enum { TEXT_SIZE = 100000 };

/* One walk over the model both writes and reads, so that the two cannot disagree. */
struct codec {
    const char *in; /* NULL when writing */
    char *out;
    size_t length;
    bool failed;
};

static void word(struct codec *c, const char *text)
{
    size_t length = strlen(text);

    if (c->in == NULL)
        c->length += (size_t)snprintf(c->out + c->length, TEXT_SIZE - c->length, "%s", text);
    else if (strncmp(c->in, text, length) == 0)
        c->in += length;
    else
        c->failed = true;
}

static int64_t whole(struct codec *c, int64_t value, int64_t low, int64_t high)
{
    if (c->in != NULL) {
        char *end;

        value = strtoll(c->in, &end, 10);
        c->in = end;
    }
    c->failed |= value < low || value > high;
    value = value < low ? low : value > high ? high : value;
    if (c->in == NULL)
        c->length +=
            (size_t)snprintf(c->out + c->length, TEXT_SIZE - c->length, " %lld", (long long)value);
    return value;
}

static void fractions(struct codec *c, double *value, size_t count, double low, double high)
{
    for (size_t i = 0; i < count; i++)
        value[i] = (double)whole(c, llround(fmin(fmax(value[i], low), high) * UNIT),
                                 llround(low * UNIT), llround(high * UNIT)) /
                   UNIT;
}

static void walk_score(struct codec *c, struct tl_learn_score *score, bool fitted)
{
    word(c, "\nscore");
    score->verdict = (enum tl_learn_verdict)whole(c, score->verdict, 0,
                                                  fitted ? TL_LEARN_BETTER : TL_LEARN_TOO_FEW);
    score->against = (enum tl_learn_baseline)whole(c, score->against, 0, TL_LEARN_AGING);
    score->tested = (uint32_t)whole(c, score->tested, 0, UINT32_MAX);
    fractions(c, &score->model, 1, 0, LARGE);
    fractions(c, &score->baseline, 1, 0, LARGE);
    fractions(c, &score->gain_low, 1, -LARGE, LARGE);
    fractions(c, &score->gain_high, 1, -LARGE, LARGE);
    fractions(c, &score->held, 1, -1, 1);
}

static void walk_fit(struct codec *c, struct tl_learn_fit *fit)
{
    word(c, "\nlateness");
    fractions(c, fit->crowd.summary.late, TL_CROWD_QUANTILES, -TL_LEARN_DAY_MAX, TL_LEARN_DAY_MAX);
    word(c, "\nage");
    fractions(c, fit->crowd.summary.age, TL_CROWD_QUANTILES, 0, TL_LEARN_DAY_MAX);
    word(c, "\nunpaid");
    fractions(c, &fit->crowd.summary.unpaid, 1, 0, TL_CROWD_UNPAID_MAX);
    word(c, "\nweekdays");
    fractions(c, fit->crowd.summary.weekday, 7, 1e-4, 1);
    for (size_t baseline = 0; baseline < TL_BY_MODEL; baseline++) {
        word(c, "\ntable");
        fractions(c, fit->table[baseline], TL_LEARN_FEATURE_BINS, 1e-7, 0.999);
    }
    word(c, "\npart-payments");
    fractions(c, fit->part_rate, TL_PART_KINDS, 0, 1);
    for (size_t feature = 0; fit->fitted && feature < TL_LEARN_FEATURES; feature++) {
        word(c, "\nfeature");
        fractions(c, &fit->mean[feature], 1, -1000, 1000);
        fractions(c, fit->weight[feature], TL_LEARN_FEATURE_BINS, -1000, 1000);
    }
}

static void walk(struct codec *c, struct tl_learn_model *model)
{
    struct tl_learn_backtest *backtest = &model->backtest;

    word(c, FIRST_LINE "\ntrained");
    backtest->trained = (int32_t)whole(c, backtest->trained, 0, TL_LEARN_DAY_MAX);
    backtest->debts = (uint32_t)whole(c, backtest->debts, 0, UINT32_MAX);
    backtest->paid = (uint32_t)whole(c, backtest->paid, 0, UINT32_MAX);
    model->fit.fitted = whole(c, model->fit.fitted, 0, 1) == 1;
    for (size_t output = 0; output < TL_LEARN_OUTPUTS; output++)
        walk_score(c, &backtest->scores[output], model->fit.fitted);
    for (size_t kind = 0; kind < TL_CASH_SCALES; kind++) {
        word(c, "\ncash-range");
        fractions(c, &model->scale[kind].shared, 1, 0, 1);
        fractions(c, &model->scale[kind].factor, 1, 0, 100);
    }
    walk_fit(c, &model->fit);
    word(c, "\n");
}

void tl_model_seal(struct tl_learn_model *model)
{
    struct codec c = {.out = tl_mem_new(TEXT_SIZE, 1)};

    static_assert((TL_LEARN_FEATURES + 8) * (TL_LEARN_FEATURE_BINS + 2) * 20 < TEXT_SIZE,
                  "any model fits");
    walk(&c, model);
    model->text = tl_mem_copy(c.out, c.length);
    tl_mem_free(c.out);
    tl_crowd_derive(&model->fit.crowd);
}

enum tl_status tl_learn_model_read(const char *text, struct tl_learn_model **out)
{
    struct tl_learn_model *model = tl_mem_new(1, sizeof *model);
    struct codec c = {.in = text};

    walk(&c, model);
    tl_model_seal(model);
    /* One model has one text, and so one hash. */
    if (c.failed || strcmp(model->text, text) != 0) {
        tl_learn_model_free(model);
        return TL_ERR_ENCODING;
    }
    *out = model;
    return TL_OK;
}

const char *tl_learn_model_text(const struct tl_learn_model *model)
{
    return model->text;
}

void tl_learn_model_hash(const struct tl_learn_model *model, struct tl_hash *out)
{
    tl_hash_domain(out, "tallystick/payment-model/v1", tl_bytes_str(model->text));
}

void tl_learn_model_free(struct tl_learn_model *model)
{
    if (model != NULL)
        tl_mem_free(model->text);
    tl_mem_free(model);
}
