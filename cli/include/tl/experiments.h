/* tl/experiments.h -- tries one change on a share of customers (docs/staff/reports.md).
 *
 * The ledger fixes the plan and the arms (tl/experiment.h), and the member's records keep the rest.
 * Experiments need the daily routine.  A guest has none.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_EXPERIMENTS_H
#define TL_EXPERIMENTS_H

#include "tl/entry.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* The templates whose wording may vary, the default first. */
extern const struct tl_names tl_trial_template_names;

#define TL_TRIAL_SHARE_MIN 10
#define TL_TRIAL_SHARE_MAX 90

/* Each text is optional, unless its kind needs it. */
struct tl_experiment_request {
    enum tl_varies varies;
    /* An hour such as 17; the channel to try first; the subject of an email; the days of the
     * reminders, such as "3, 10"; or the day of the call, or none. */
    const char *value;
    uint32_t share; /* of the customers that get the trial, in percent; 0: half */
    /* Of wording. */
    const char *template;
    const char *language;
    const char *sentence; /* to add after the greeting */
    const char *text;     /* the whole template */
    /* Of timing and calls: the standard schedule, if the member has several. */
    const char *policy;
};

/* tl_experiment_plan checks a request as tl_experiment_start does, changes nothing, and says what
 * the experiment could detect.  Both read every open debt.  TL_ERR_REFUSED: another is open, the
 * member has too few customers, or its setup does not allow this one. */
extern const struct tl_shape tl_experiment_plan_shape;
TL_MUST_USE enum tl_status tl_experiment_plan(struct tl_workspace *ws,
                                              const struct tl_experiment_request *request,
                                              struct tl_sink *sink, struct tl_why *why);
/* The caller's tree with that result's `customers` and `outlook`, for equal arms of everybody. */
TL_MUST_USE enum tl_status tl_experiment_outlook(struct tl_workspace *ws, struct tl_json **out,
                                                 struct tl_why *why);

/* One experiment.  It has no figure of payments before its verdict. */
extern const struct tl_shape tl_experiment_shape;
TL_MUST_USE enum tl_status tl_experiment_start(struct tl_workspace *ws,
                                               const struct tl_experiment_request *request,
                                               struct tl_sink *sink, struct tl_why *why);
/* Ends it without a verdict. */
TL_MUST_USE enum tl_status tl_experiment_stop(struct tl_workspace *ws, int64_t id,
                                              struct tl_sink *sink, struct tl_why *why);

struct tl_adoption_request {
    int64_t id;
    int64_t staff;    /* who asks, for the list of changes; optional */
    const char *name; /* likewise */
};
/* Asks the routine to give everybody the trial, and waits a moment.  TL_ERR_REFUSED: the verdict is
 * not to switch, or the setting has changed since. */
TL_MUST_USE enum tl_status tl_experiment_adopt(struct tl_workspace *ws,
                                               const struct tl_adoption_request *request,
                                               struct tl_sink *sink, struct tl_why *why);

/* All of them, newest first, and the next untried one of the shipped list. */
extern const struct tl_shape tl_experiments_shape;
TL_MUST_USE enum tl_status tl_experiments_list(struct tl_workspace *ws, struct tl_sink *sink,
                                               struct tl_why *why);
/* Each enrolled customer's subject and arm, in the order that the plan's hash covers. */
extern const struct tl_shape tl_experiment_arms_shape;
TL_MUST_USE enum tl_status tl_experiment_arms(struct tl_workspace *ws, int64_t id,
                                              struct tl_sink *sink, struct tl_why *why);

/* For each round of the routine.  It completes an interrupted start, stops an experiment whose
 * setting has changed, and counts complaints.  With `payments_are_in`, it gives a verdict that is
 * due. */
TL_MUST_USE enum tl_status tl_experiments_follow(struct tl_workspace *ws, bool payments_are_in,
                                                 struct tl_why *why);
/* The caller's array of sentences for the daily summary. */
TL_MUST_USE enum tl_status tl_experiments_news(struct tl_workspace *ws, struct tl_json **out,
                                               struct tl_why *why);

#endif
