/* The adapter to LIBLINEAR, which it loads on first use: it brings BLAS and the C++ library. */
#include "private.h"

#include "base/mem.h"

#include "tl/shared_library.h"

#include <linear.h>
#include <pthread.h>

static struct {
    typeof(train) *train;
    typeof(free_and_destroy_model) *free_model;
    typeof(set_print_string_function) *set_print;
} liblinear;
static enum tl_status load_status;
static struct tl_why load_why;

static void print_nothing(const char *text)
{
    (void)text;
}

static void load_once(void)
{
    static const struct tl_shared_function functions[] = {
        {"train", &liblinear.train},
        {"free_and_destroy_model", &liblinear.free_model},
        {"set_print_string_function", &liblinear.set_print}};
    const struct tl_shared_library library = {"LIBLINEAR", TL_LIBLINEAR_FILE, functions,
                                              TL_COUNT(functions)};

    load_status = tl_shared_library_load(&library, &load_why);
    if (load_status == TL_OK)
        liblinear.set_print(print_nothing);
}

enum tl_status tl_learn_can_fit(struct tl_why *why)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    (void)pthread_once(&once, load_once);
    if (load_status != TL_OK)
        *why = load_why;
    return load_status;
}

void tl_solver_add(struct tl_solver *solver, const struct tl_learn_feature_row *row, bool paid)
{
    solver->node = tl_mem_grow(solver->node, &solver->nodes_cap,
                               solver->nodes + TL_LEARN_FEATURES + 1, sizeof *solver->node);
    TL_MAKE_ROOM(solver->outcome, solver->rows, solver->rows_cap);
    for (uint32_t f = 0; f < TL_LEARN_FEATURES; f++)
        if (row->value[f] != 0)
            solver->node[solver->nodes++] = (struct feature_node){
                (int)(1 + f * TL_LEARN_FEATURE_BINS + row->bin[f]), row->value[f]};
    solver->node[solver->nodes++] = (struct feature_node){-1, 0};
    solver->outcome[solver->rows++] = paid ? 1 : -1;
    solver->paid += paid;
}

static struct feature_node **row_starts(const struct tl_solver *solver)
{
    struct feature_node **start = tl_mem_new(solver->rows, sizeof(struct feature_node *));
    struct feature_node *node = solver->node;

    for (size_t i = 0; i < solver->rows; i++, node++) {
        start[i] = node;
        while (node->index != -1)
            node++;
    }
    return start;
}

static void take_means(const struct problem *problem, const double *weights, double paid,
                       double means[TL_LEARN_FEATURES])
{
    (void)memset(means, 0, TL_LEARN_FEATURES * sizeof *means);
    for (int i = 0; i < problem->l; i++)
        for (const struct feature_node *node = problem->x[i];
             problem->y[i] > 0 && node->index != -1; node++)
            means[(node->index - 1) / TL_LEARN_FEATURE_BINS] +=
                weights[node->index - 1] * node->value / paid;
}

bool tl_solver_solve(const struct tl_solver *solver,
                     double weights[TL_LEARN_FEATURES][TL_LEARN_FEATURE_BINS],
                     double means[TL_LEARN_FEATURES])
{
    /* This solver draws no random numbers, unlike the dual ones. */
    const struct parameter parameter = {.solver_type = L2R_LR, .eps = 0.02, .C = 1};
    struct problem problem = {.l = (int)solver->rows,
                              .n = TL_LEARN_FEATURES * TL_LEARN_FEATURE_BINS,
                              .y = solver->outcome,
                              .bias = -1};
    struct model *model;
    struct tl_why why;

    if (solver->paid == 0 || solver->paid == solver->rows || tl_learn_can_fit(&why) != TL_OK)
        return false;
    problem.x = row_starts(solver);
    /* With the labels 1 and -1, its weights are always those of 1. */
    model = liblinear.train(&problem, &parameter);
    (void)memcpy(weights, model->w, (size_t)problem.n * sizeof *model->w);
    take_means(&problem, model->w, (double)solver->paid, means);
    liblinear.free_model(&model);
    tl_mem_free(problem.x);
    return true;
}

void tl_solver_fini(struct tl_solver *solver)
{
    tl_mem_free(solver->node);
    tl_mem_free(solver->outcome);
}
