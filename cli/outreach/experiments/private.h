/* private.h -- what only the files of outreach/experiments share. */
#ifndef TL_OUTREACH_EXPERIMENTS_PRIVATE_H
#define TL_OUTREACH_EXPERIMENTS_PRIVATE_H

#include "records/experiments.h"
#include "workspace/inside.h"

#include "tl/experiment.h"
#include "tl/experiments.h"
#include "tl/settings.h"

/* comparison.c: compares two arms by one figure from 0 to 1 for each customer.  Pure. */

/* Start with zeros. */
struct tl_arm_sums {
    double count;
    double sum;
    double squares;
};
void tl_arm_sums_add(struct tl_arm_sums *sums, double figure);
/* 0 without customers. */
int64_t tl_arm_mean_bp(const struct tl_arm_sums *sums);

/* The trial's mean less the usual one, with a 95% interval.  With fewer than two customers in an
 * arm, that interval is everything. */
struct tl_gain {
    int64_t gain_bp;
    int64_t low_bp;
    int64_t high_bp;
};
struct tl_gain tl_arms_compare(const struct tl_arm_sums *usual, const struct tl_arm_sums *trial);

enum tl_trial_verdict { TL_TRIAL_UNCLEAR, TL_TRIAL_SWITCH, TL_TRIAL_KEEP };
enum tl_trial_verdict tl_gain_verdict(const struct tl_gain *gain);
/* Switch: 6 points more was paid (95% interval 2 to 10) */
void tl_gain_sentence(char *out, size_t cap, const struct tl_gain *gain);

/* The smallest difference that arms of these sizes show four times in five, however the figures
 * are spread.  At most 10,000. */
int64_t tl_detectable_bp(int64_t usual, int64_t trial);

/* ---- shared ----
 * The parts of tl/experiments.h:
 *
 *   setting.c     the setting that an experiment varies: how it stands, and its adoption
 *   trial.c       what the trial arm gets, from a request
 *   population.c  who takes part
 *   start.c       the plan, on paper and on the ledger
 *   figures.c     what each arm did
 *   course.c      from the start to a stop, a verdict and an adoption
 *   ideas.c       the shipped list
 *   words.c       sentences
 *   show.c        results
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */

/* After its end, for late bank files and for payments that are returned. */
#define TL_VERDICT_WAIT_DAYS 7
#define TL_ARM_SIZE_MIN      10 /* that the share must give each arm */
#define TL_ROUTINE_WAIT_MS   10000u

#define TL_SET_TEXT(TO, ...) TL_FORMAT_INTO((TO), sizeof(TO), __VA_ARGS__)

static inline bool tl_experiment_is_of_schedule(const struct tl_experiment_row *row)
{
    return row->varies == TL_VARIES_TIMING || row->varies == TL_VARIES_CALLS;
}

/* ---- setting.c ---- */

/* Opens the records, and refuses a guest. */
TL_MUST_USE enum tl_status tl_experiments_open(struct tl_workspace *ws, struct tl_why *why);
/* The same for an operation on one experiment.  *row is the caller's (tl_mem_free), or NULL. */
TL_MUST_USE enum tl_status tl_experiment_open(struct tl_workspace *ws, int64_t id,
                                              struct tl_experiment_row **row, struct tl_why *why);
void tl_experiment_reference(char out[33]);
void tl_wording_hash(struct tl_hash *out, const char *text);
/* The caller's text (tl_mem_free) of the template in use. */
char *tl_template_in_use(struct tl_records *records, const char *file);

/* As the row's `usual` and `context` would be today. */
struct tl_compared {
    char value[TL_EXPERIMENT_VALUE_TEXT];
    char context[TL_EXPERIMENT_VALUE_TEXT];
};
TL_MUST_USE enum tl_status tl_compared_read(struct tl_workspace *ws,
                                            const struct tl_experiment_row *row,
                                            struct tl_compared *out, struct tl_why *why);
/* Fills in the setting, subject and values that give everybody the trial.  *values is the caller's,
 * also after a failure. */
TL_MUST_USE enum tl_status tl_trial_change(struct tl_workspace *ws,
                                           const struct tl_experiment_row *row,
                                           struct tl_setting_request *request,
                                           struct tl_json **values, struct tl_why *why);

/* ---- trial.c ---- */

/* Fills in what a zeroed row varies, and checks that this member can try it. */
TL_MUST_USE enum tl_status tl_trial_draft(struct tl_workspace *ws,
                                          const struct tl_experiment_request *request,
                                          struct tl_experiment_row *row, struct tl_why *why);
/* Tries a drafted template with sample debts, which takes a moment. */
TL_MUST_USE enum tl_status tl_trial_try_wording(struct tl_workspace *ws,
                                                const struct tl_experiment_row *row,
                                                struct tl_why *why);
/* Has the routine publish the trial arm's schedule, if it has one. */
TL_MUST_USE enum tl_status tl_trial_publish(struct tl_workspace *ws, struct tl_experiment_row *row,
                                            struct tl_why *why);

/* ---- population.c ---- */

struct tl_population {
    struct tl_enrolled_debt *debt; /* tl_mem_free */
    size_t debts;
    size_t customers;
    struct tl_hash hash;
    uint64_t first_leaf;
};
/* Free `debt` after a failure too. */
TL_MUST_USE enum tl_status tl_population_read(struct tl_workspace *ws,
                                              const struct tl_experiment_row *row,
                                              struct tl_population *out, struct tl_why *why);
/* These two go in a transaction.  The second draws the arms, and counts them in the row. */
void tl_population_store(struct tl_records *records, const struct tl_population *population,
                         int64_t experiment);
void tl_population_assign(struct tl_records *records, struct tl_experiment_row *row,
                          const struct tl_hash *block);
/* A quick guess whether there are customers for two arms. */
bool tl_population_may_do(struct tl_casebook *book, const struct tl_experiment_row *row);

/* ---- start.c ---- */

/* Takes a stored row from STARTING to RUNNING.  If the ledger refuses it, the row is dropped. */
TL_MUST_USE enum tl_status tl_experiment_launch(struct tl_workspace *ws,
                                                struct tl_experiment_row *row, struct tl_why *why);

/* ---- figures.c ----  Failures stay in the two databases. */

void tl_arms_count_contacts(struct tl_records *records, struct tl_casebook *book,
                            struct tl_experiment_row *row);
void tl_arms_measure(struct tl_records *records, struct tl_casebook *book,
                     const struct tl_experiment_row *row, struct tl_arm_sums sums[TL_ARMS]);

/* ---- ideas.c ---- */

/* *out is the caller's {what, varies} with `value` or `sentence`, or NULL if there is nothing to
 * try now. */
TL_MUST_USE enum tl_status tl_idea_next(struct tl_workspace *ws, struct tl_json **out,
                                        struct tl_why *why);

/* ---- words.c ---- */

#define TL_EXPERIMENT_WHAT_TEXT 480u
/* Reminders from 17:00 instead of 09:00 */
const char *tl_experiment_what(char out[TL_EXPERIMENT_WHAT_TEXT],
                               const struct tl_experiment_row *row);
const char *tl_experiment_varies(const struct tl_experiment_row *row);
/* Sets `customers`, `trial_customers`, `detectable_bp` and the sentence `outlook`. */
void tl_outlook_set(struct tl_json *to, int64_t customers, int64_t share);
/* Sets `ends_on` and `verdict_on`. */
void tl_experiment_days_set(struct tl_json *to, const struct tl_experiment_row *row);

/* ---- show.c ---- */

TL_MUST_USE enum tl_status tl_experiment_emit(const struct tl_experiment_row *row,
                                              struct tl_sink *sink, struct tl_why *why);

#endif
