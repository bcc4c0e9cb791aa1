/* solver.h -- regularized logistic regression.  The only adapter to LIBLINEAR. */
#ifndef TL_LEARN_SOLVER_H
#define TL_LEARN_SOLVER_H

#include "row.h"

/* Rows and their outcomes.  Start with a zeroed struct. */
struct tl_solver {
    struct feature_node *node;
    size_t nodes;
    size_t nodes_cap;
    double *outcome;
    size_t rows;
    size_t rows_cap;
    size_t paid;
};

void tl_solver_add(struct tl_solver *solver, const struct tl_learn_feature_row *row, bool paid);

/* `means` gets each feature's mean effect on the log odds of the paid rows.  False without rows of
 * both outcomes, or without LIBLINEAR. */
bool tl_solver_solve(const struct tl_solver *solver,
                     double weights[TL_LEARN_FEATURES][TL_LEARN_FEATURE_BINS],
                     double means[TL_LEARN_FEATURES]);
void tl_solver_fini(struct tl_solver *solver);

#endif
