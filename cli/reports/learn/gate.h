/* gate.h -- decides from a backtest's cases whether the model beats the better baseline. */
#ifndef TL_LEARN_GATE_H
#define TL_LEARN_GATE_H

#include "fit.h"

struct tl_gate_case {
    uint32_t group;  /* cases of a group are resampled together; its number changes no result */
    uint32_t period; /* a ranking compares cases of one period only */
    /* For errors: each method's error, and what the errors are divided by.  For a ranking: each
     * method's chance, and 1 if it came true, else 0. */
    double value[TL_METHODS];
    double outcome;
};

/* Start with a zeroed struct. */
struct tl_hazard_gate {
    struct tl_gate_case *item;
    size_t count;
    size_t cap;
};

void tl_gate_add(struct tl_hazard_gate *gate, const struct tl_gate_case *item);

/* Sets all of `score` but `held`.  Without `eligible`, the verdict is TL_LEARN_TOO_FEW. */
void tl_gate_judge(const struct tl_hazard_gate *gate, enum tl_learn_output output, bool eligible,
                   struct tl_learn_score *score);
void tl_gate_fini(struct tl_hazard_gate *gate);

/* The method that a score puts in use. */
enum tl_learn_method tl_gate_method(const struct tl_learn_score *score);

#endif
