/* A stored payment model is refused, or it has the same text again and gives sound predictions. */
#include "fuzz.h"

#include "base/mem.h"
#include "learn/private.h"
#include "tl/check.h"

#include <string.h>

static void use(const struct tl_learn_model *model)
{
    static const struct tl_learn_debt debts[] = {
        {.amount_minor = 500, .issued = 19900, .due = 19930, .closed = 19940, .paid = true},
        {.amount_minor = 700, .issued = 19990, .due = 20020, .closed = TL_LEARN_NEVER}};
    struct tl_learn_history *history = tl_learn_history_new(debts, 2, NULL, 0);
    struct tl_learn_outlook outlook;
    struct tl_learn_cash cash;

    tl_learn_predict(model, history, 1, 20000, &outlook);
    tl_learn_cash(model, history, 0, 20000, &cash);
    TL_CHECK(outlook.risk >= 0 && outlook.risk <= 1 && outlook.expected >= 20000 &&
             outlook.reason_count > 0);
    TL_CHECK(cash.total.low_minor >= 0 && cash.total.high_minor <= 700);
    tl_learn_history_free(history);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = tl_mem_copy(size > 0 ? (const char *)data : "", size);
    struct tl_learn_model *model;

    if (tl_learn_model_read(text, &model) == TL_OK) {
        TL_CHECK(strcmp(tl_learn_model_text(model), text) == 0);
        use(model);
        tl_learn_model_free(model);
    }
    tl_mem_free(text);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    struct tl_learn_model *model = tl_mem_new(1, sizeof *model);
    struct tl_buf buf = tl_buf(out, cap);

    model->fit.fitted = gen_below(gen, 4) != 0;
    for (size_t output = 0; output < TL_LEARN_OUTPUTS; output++)
        model->backtest.scores[output].verdict = (enum tl_learn_verdict)gen_below(gen, 3);
    for (size_t feature = 0; feature < TL_LEARN_FEATURES; feature++)
        model->fit.weight[feature][0] = (double)gen_below(gen, 400) / 100 - 2;
    tl_model_seal(model);
    tl_buf_put(&buf, model->text, strlen(model->text));
    tl_learn_model_free(model);
    return buf.len;
}
