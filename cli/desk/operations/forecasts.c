/* Describes learning from the member's history, and what it predicts. */
#include "input.h"

#include "base/mem.h"
#include "intake/encoding.h"

#include "tl/customer_records.h"
#include "tl/operations.h"
#include "tl/past_books.h"

#define RECORDS_A_STEP 1000u
#define SOURCE_PARAM                                                                               \
    TL_PARAM("source", "whose customers these are, if you have several sources", TEXT)

static const struct tl_param learn_params[] = {
    TL_PARAM("history",
             "first load past invoices, with the columns customer, issued, due, paid and amount",
             TEXT, .max = TL_PAST_FILE_MAX / 3 * 4, .is_file = true),
    TL_PARAM("currency", "of that file; default: that of your debts, or USD", TEXT, .max = 3),
    TL_ENCODING_PARAM,
    SOURCE_PARAM,
    TL_PARAM("connection", "first load two years of invoices from this connection", TEXT,
             .max = 32),
    TL_PARAM("later", "only load, and leave the training to the daily routine", FLAG),
    TL_PARAM("if_due", "refresh the predictions, but train only if the model is a week old", FLAG),
    TL_PARAM_END};

static enum tl_status check_learn(const struct tl_arguments *in, struct tl_why *why)
{
    const bool file = tl_in(in, "history") != NULL;
    const bool books = tl_in(in, "connection") != NULL;

    if (file && books)
        return tl_why_field(why, TL_ERR_USAGE, "connection",
                            "give a file or a connection, not both");
    if (!file && (tl_in(in, "currency") != NULL || tl_in(in, "source") != NULL))
        return tl_why_field(why, TL_ERR_USAGE, "history",
                            "a currency or a source needs a file of past invoices");
    if (tl_in_flag(in, "later") && (tl_in_flag(in, "if_due") || (!file && !books)))
        return tl_why_field(why, TL_ERR_USAGE, "history",
                            "to train later, give a file of past invoices or a connection");
    return TL_OK;
}

static enum tl_status load(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_past_change *change, struct tl_why *why)
{
    struct tl_past_file file = {.encoding = tl_in_text(in, "encoding"),
                                .currency = tl_in_text(in, "currency"),
                                .source = tl_in_text(in, "source")};
    enum tl_status status;

    if (tl_in(in, "connection") != NULL)
        return tl_past_books_load(ws, tl_in_text(in, "connection"), change, why);
    if (tl_in(in, "history") == NULL)
        return TL_OK;
    status = tl_in_file(in, "history", &file.content, why);
    /* Names are found in the customers' records, which imported debts may still lack. */
    for (bool more = true; more && status == TL_OK;)
        status = tl_customers_catch_up(ws, RECORDS_A_STEP, &more, why);
    if (status == TL_OK)
        status = tl_past_file_load(ws, &file, change, why);
    tl_mem_free((void *)file.content.ptr);
    return status;
}

static enum tl_status learn(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    enum tl_forecast_work work = tl_in_flag(in, "if_due") ? TL_FORECAST_IF_DUE : TL_FORECAST_ALL;
    struct tl_past_change change = {.made = false};
    enum tl_status status = check_learn(in, why);

    if (tl_in_flag(in, "later"))
        work = TL_FORECAST_NOTHING;
    if (status == TL_OK)
        status = load(ws, in, &change, why);
    return status == TL_OK ? tl_forecast_learn(ws, work, &change, sink, why) : status;
}

const struct tl_operation tl_op_learn = {
    TL_CHANGE("learn", learn, learn_params, &tl_forecast_shape, TL_MAY_VAULT),
    .summary = "Train on your history, and refresh the predictions",
    .about = "Past invoices stay in your records, off the ledger. Each counts once."};

static const struct tl_param forget_params[] = {
    TL_PARAM("customer", "only this customer's, by the number or name in the file", TEXT,
             .max = TL_NAME_MAX),
    SOURCE_PARAM, TL_PARAM_END};

static enum tl_status forget(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_past_change change = {.made = false};
    const enum tl_status status =
        tl_past_forget(ws, tl_in_text(in, "customer"), tl_in_text(in, "source"), &change, why);

    return status == TL_OK ? tl_forecast_learn(ws, TL_FORECAST_NOTHING, &change, sink, why)
                           : status;
}

const struct tl_operation tl_op_learn_forget = {
    TL_CHANGE("forget_past_invoices", forget, forget_params, &tl_forecast_shape, TL_MAY_VAULT),
    .summary = "Delete the past invoices that were loaded to learn from",
    .about = "The daily routine then trains without them."};

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    (void)in;
    return tl_forecast_learn(ws, TL_FORECAST_NOTHING, NULL, sink, why);
}

const struct tl_operation tl_op_learn_show = {
    TL_LOOKUP("get_learning", show, tl_no_params, &tl_forecast_shape),
    .summary = "Get the methods in use, and past forecasts beside what happened"};

const struct tl_operation tl_op_learn_models = {
    TL_LOOKUP("list_models", tl_forecast_models, tl_no_params, &tl_forecast_models_shape),
    .summary = "List the models of the last three years, with their backtests"};

static const struct tl_param subject_params[] = {
    TL_PARAM("case", "only this account", TEXT, .max = TL_NAME_MAX),
    TL_PARAM("customer", "only this customer number", TEXT, .max = TL_NAME_MAX), TL_PARAM_END};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_forecast_subject subject = {tl_in_text(in, "case"), tl_in_text(in, "customer")};

    return in->operation == &tl_op_learn_scores ? tl_forecast_scores(ws, &subject, sink, why)
                                                : tl_forecast_habits(ws, &subject, sink, why);
}

const struct tl_operation tl_op_learn_scores = {
    TL_LOOKUP("list_predictions", list, subject_params, &tl_forecast_scores_shape),
    .summary = "List each open debt's expected pay date, risk and reasons"};

const struct tl_operation tl_op_learn_habits = {
    TL_LOOKUP("list_payment_habits", list, subject_params, &tl_forecast_habits_shape),
    .summary = "List how each customer pays"};
