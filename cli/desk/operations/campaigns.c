/* Describes reactivation campaigns. */
#include "input.h"

#include "tl/campaigns.h"

#define BALANCE(NAME, ABOUT) TL_PARAM(NAME, ABOUT, AMOUNT, .min = 1, .max = TL_AMOUNT_MINOR_MAX)

static const struct tl_param start_params[] = {
    TL_PARAM("percent", "the share of the balance that settles a debt", NUMBER, .min = 1, .max = 99,
             .required = true),
    TL_PARAM("offers", "the most offers for one debt; default: 3", NUMBER, .min = 1, .max = 6),
    TL_PARAM("min_days", "charged off at least this many days ago", NUMBER, .max = 36500),
    TL_PARAM("max_days", "and at most this many", NUMBER, .min = 1, .max = 36500),
    BALANCE("min_balance_minor", "the smallest balance"),
    BALANCE("max_balance_minor", "the largest balance"),
    TL_PARAM("currency", "only debts in this currency, such as USD", TEXT, .max = 3),
    TL_PARAM("history", "whether anything was ever paid on the debt", WORD,
             .words = &tl_campaign_history_names),
    TL_PARAM("time_barred", "include time-barred debts; their letters say so", FLAG),
    TL_PARAM("dry_run", "only count the debts", FLAG),
    TL_PARAM_END};

static enum tl_status start(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_campaign_request request = {
        .percent = tl_in_number(in, "percent"),
        .offers = tl_in_number(in, "offers"),
        .min_days = tl_in_number(in, "min_days"),
        .max_days = tl_in_number(in, "max_days"),
        .min_balance = tl_in_amount_named(in, "min_balance_minor"),
        .max_balance = tl_in_amount_named(in, "max_balance_minor"),
        .currency = tl_in_text(in, "currency"),
        .history = (enum tl_campaign_history)tl_in_word(in, "history"),
        .time_barred = tl_in_flag(in, "time_barred"),
        .dry_run = tl_in_flag(in, "dry_run")};

    return tl_campaign_start(ws, &request, sink, why);
}

const struct tl_operation tl_op_campaign_start = {
    TL_CHANGE("start_campaign", start, start_params, &tl_campaign_start_shape, 0),
    .summary = "Start a reactivation campaign",
    .about = "Charged-off debts get offers to settle, 45 days apart, from the next day on."};

const struct tl_operation tl_op_campaign_stop = {
    TL_CHANGE(
        "stop_campaign", tl_campaign_stop,
        TL_PARAMS(TL_PARAM("campaign", "its name in the list", TEXT, .max = 32, .required = true)),
        &tl_campaign_stop_shape, 0),
    .summary = "Stop a reactivation campaign", .about = "Offers that were sent stay open."};

const struct tl_operation tl_op_campaigns = {
    TL_LOOKUP("list_campaigns", tl_campaigns_list, tl_no_params, &tl_campaigns_shape),
    .summary = "List reactivation campaigns, with what each recovered"};
