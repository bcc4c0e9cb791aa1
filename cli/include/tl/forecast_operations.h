/* tl/forecast_operations.h -- the operations of tl/forecast.h.  See tl/operations.h. */
#ifndef TL_FORECAST_OPERATIONS_H
#define TL_FORECAST_OPERATIONS_H

#include "tl/operations.h"

extern const struct tl_operation tl_op_learn, tl_op_learn_forget, tl_op_learn_show,
    tl_op_learn_models, tl_op_learn_scores, tl_op_learn_habits;

#endif
