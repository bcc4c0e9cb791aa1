/* Describes the facts about a debt that its messages wait for. */
#include "debt_facts.h"

#include "tl/law_entries.h"

#define SINCE(NAME, ABOUT) TL_PARAM(NAME, ABOUT, AMOUNT, .max = TL_AMOUNT_MINOR_MAX)

static const struct tl_param itemization_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("type", "what happened on that date", WORD, .words = &tl_itemised_names,
             .required = true),
    TL_PARAM("itemized_on", "the itemization date", DAY, .required = true),
    TL_PARAM("balance_minor", "what was owed on that date", AMOUNT, .max = TL_AMOUNT_MINOR_MAX,
             .required = true),
    SINCE("interest_minor", "interest since then"),
    SINCE("fees_minor", "fees since then"),
    SINCE("payments_minor", "payments since then"),
    SINCE("credits_minor", "credits since then"),
    TL_PARAM_END};

static enum tl_status itemize(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_itemization_request request = {.target = tl_in_target(in),
                                             .type = tl_in_word(in, "type"),
                                             .on = tl_in_day(in, "itemized_on")};

    for (size_t i = 0; i < TL_ITEMIZATION_AMOUNTS; i++) {
        const char *name = itemization_params[3u + i].name;
        const char *typed = tl_in_text(in, name);

        request.amount[i] = (struct tl_amount){typed, typed == NULL ? tl_in_number(in, name) : 0};
    }
    return tl_itemization_enter(ws, &request, sink, why);
}

const struct tl_operation tl_op_itemization = {
    TL_CHANGE("enter_itemization", itemize, itemization_params, &tl_itemization_shape,
              TL_MAY_VAULT),
    .summary = "Enter the itemization for a validation notice",
    .about = "The amounts must lead to a balance that the ledger has had since that date. It adds "
             "what followed."};

static enum tl_status limit(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    return tl_time_limit_set(
        ws, &(struct tl_time_limit_request){tl_in_target(in), tl_in_day(in, "until")}, sink, why);
}

const struct tl_operation tl_op_time_limit = {
    TL_ACTION(
        "set_time_limit", limit,
        TL_PARAMS(TL_CASE_PARAM, TL_PARAM("until", "the last day to sue", DAY, .required = true))),
    .summary = "Set a debt's time limit to sue",
    .about = "For a state whose rule table has no statute of limitations. After that day the debt "
             "is time-barred."};

/* ---- the facts of consumer debts ---- */

#define CLIENT(ABOUT)                                                                              \
    TL_PARAM("client", "a creditor's id or name, or a source of your own debts" ABOUT, TEXT,       \
             .max = TL_NAME_MAX)

static enum tl_status gaps(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_fact_gaps_show(ws, tl_in_text(in, "client"), tl_in_flag(in, "each"), sink, why);
}

struct tl_facts_answer tl_in_facts_answer(const struct tl_arguments *in)
{
    return (struct tl_facts_answer){.kind = tl_in_text(in, "kind"),
                                    .due_is_first = tl_in_text(in, "due_is_first"),
                                    .balance_date = tl_in_text(in, "balance_date"),
                                    .original_creditor = tl_in_text(in, "original_creditor"),
                                    .checked = tl_in_text(in, "checked"),
                                    .time_barred = tl_in_flag(in, "time_barred"),
                                    .first_delinquency = tl_in_day(in, "first_delinquency"),
                                    .incurred_on = tl_in_day(in, "incurred_on")};
}

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_facts_answer request = tl_in_facts_answer(in);

    request.client = tl_in_text(in, "client");
    request.case_name = tl_in_case(in);
    return tl_facts_answer(ws, &request, sink, why);
}

const struct tl_operation tl_op_fact_gaps = {
    TL_LOOKUP("list_missing_facts", gaps,
              TL_PARAMS(CLIENT("; default: all"), TL_PARAM("each", "a row for each debt", FLAG)),
              &tl_fact_gaps_shape),
    .summary = "List the facts that consumer debts lack"};

const struct tl_operation tl_op_facts_answer = {
    TL_CHANGE("answer_facts", answer,
              TL_PARAMS(CLIENT("; default: your own without a source"), TL_FACTS_ANSWER_PARAMS),
              &tl_facts_answer_shape, TL_MAY_VAULT),
    .summary = "Answer for missing facts", .about = TL_FACTS_ANSWER_ABOUT};
