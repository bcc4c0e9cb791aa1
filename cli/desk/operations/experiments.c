/* Describes experiments. */
#include "input.h"

#include "tl/experiments.h"

const struct tl_operation tl_op_experiments = {
    TL_LOOKUP("list_experiments", tl_experiments_list, tl_no_params, &tl_experiments_shape),
    .summary = "List the experiments, and the next one to try",
    .about = "An experiment has no figure of payments before its verdict."};

static const struct tl_param plan_params[] = {
    TL_PARAM("varies", "what the trial changes", WORD, .words = &tl_varies_names, .required = true),
    TL_PARAM("value",
             "what the trial arm gets: an hour such as 17, the channel to try first, an email's "
             "subject, the days of reminders, or the day of the call or none",
             TEXT),
    TL_PARAM("share", "the percentage of customers in the trial arm; default: 50", NUMBER,
             .min = TL_TRIAL_SHARE_MIN, .max = TL_TRIAL_SHARE_MAX),
    TL_PARAM("template", "of wording: the message; default: reminder_1", WORD,
             .words = &tl_trial_template_names),
    TL_PARAM("language", "of wording: en or es; default: en", TEXT, .max = 2),
    TL_PARAM("sentence", "of wording: words to add after the greeting", TEXT, .max = 500),
    TL_PARAM("text", "of wording: the whole template", LINES, .max = 8000),
    TL_PARAM("policy", "of timing and calls: whose debts take part, if you have several", TEXT,
             .max = 64),
    TL_PARAM_END};

static struct tl_experiment_request request_of(const struct tl_arguments *in)
{
    return (struct tl_experiment_request){.varies = (enum tl_varies)tl_in_word(in, "varies"),
                                          .value = tl_in_text(in, "value"),
                                          .share = (uint32_t)tl_in_number(in, "share"),
                                          .template = tl_in_text(in, "template"),
                                          .language = tl_in_text(in, "language"),
                                          .sentence = tl_in_text(in, "sentence"),
                                          .text = tl_in_text(in, "text"),
                                          .policy = tl_in_text(in, "policy")};
}

static enum tl_status plan(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_experiment_request request = request_of(in);

    return tl_experiment_plan(ws, &request, sink, why);
}

const struct tl_operation tl_op_experiment_plan = {
    TL_LOOKUP("plan_experiment", plan, plan_params, &tl_experiment_plan_shape),
    .summary = "Check an experiment, and say what it could detect"};

static enum tl_status start(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_experiment_request request = request_of(in);

    return tl_experiment_start(ws, &request, sink, why);
}

const struct tl_operation tl_op_experiment_start = {
    TL_CHANGE("start_experiment", start, plan_params, &tl_experiment_shape, 0),
    .summary = "Try a change on a share of customers",
    .about = "It runs for 30 days, and the daily routine gives its verdict a week later. Only one "
             "runs at a time."};

static const struct tl_param one_params[] = {
    TL_PARAM("experiment", "its number", NUMBER, .min = 1, .max = 1000000, .required = true),
    TL_PARAM_END};

static enum tl_status stop(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_experiment_stop(ws, tl_in_number(in, "experiment"), sink, why);
}

const struct tl_operation tl_op_experiment_stop = {
    TL_CHANGE("stop_experiment", stop, one_params, &tl_experiment_shape, 0),
    .summary = "Stop an experiment, without a verdict"};

static enum tl_status adopt(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_adoption_request request = {.id = tl_in_number(in, "experiment")};

    return tl_experiment_adopt(ws, &request, sink, why);
}

const struct tl_operation tl_op_experiment_adopt = {
    TL_CHANGE("adopt_experiment", adopt, one_params, &tl_experiment_shape, 0),
    .summary = "Give all customers a trial that worked better",
    .about = "The daily routine changes the setting, template or schedule."};

static enum tl_status arms(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_experiment_arms(ws, tl_in_number(in, "experiment"), sink, why);
}

const struct tl_operation tl_op_experiment_arms = {
    TL_LOOKUP("list_experiment_arms", arms, one_params, &tl_experiment_arms_shape),
    .summary = "List each customer's arm, for an independent check",
    .about = "A customer appears as its subject on the ledger. Arm 1 is the trial."};
