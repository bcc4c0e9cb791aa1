/* model.h -- what training leaves behind. */
#ifndef TL_LEARN_MODEL_H
#define TL_LEARN_MODEL_H

#include "cash.h"

struct tl_learn_model {
    struct tl_learn_backtest backtest;
    struct tl_learn_fit fit;
    struct tl_cash_scale scale[TL_CASH_SCALES];
    char *text;
};

/* Rounds the numbers to what the text can hold, so that a model that was read back predicts exactly
 * the same, and writes the text. */
void tl_model_seal(struct tl_learn_model *model);

#endif
