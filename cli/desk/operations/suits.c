/* Describes the steps of a suit. */
#include "input.h"

#include "tl/entry.h"
#include "tl/suits.h"

#define AWARD(NAME, ABOUT) TL_PARAM(NAME, ABOUT, AMOUNT, .max = TL_AMOUNT_MINOR_MAX)

static const struct tl_param record_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("step", "what happened", WORD, .words = &tl_suit_step_names, .required = true),
    TL_AMOUNT_PARAM("the claim, the costs, a judgment's principal, or the garnished money", false),
    TL_PARAM("result", "military: what the register said", WORD, .words = &tl_scra_result_names),
    TL_PARAM("state", "residence: where the debtor lives; approve, filed: the court's", TEXT,
             .max = 5),
    TL_PARAM("firm", "approve: the attorney to whom the agency forwards it", TEXT, .max = 64),
    TL_PARAM("day", "the last day to sue, a hearing's day, or when a judgment expires", DAY),
    AWARD("interest_minor", "judgment: the interest awarded"),
    AWARD("fees_minor", "judgment: the fees awarded"),
    AWARD("costs_minor", "judgment: the costs awarded"),
    TL_PARAM("rate", "judgment: its interest in percent a year", TEXT, .max = 12),
    TL_PARAM("with_prejudice", "dismissed: nobody may sue again", FLAG),
    TL_PARAM("again", "garnishment: it is none of the recorded payments", FLAG),
    TL_PARAM("same_as", "garnishment: the recorded payment that it is", TEXT),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status record(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_suit_request request = {.target = tl_in_target(in),
                                            .step = (enum tl_suit_step)tl_in_word(in, "step"),
                                            .has_result = tl_in(in, "result") != NULL,
                                            .result = tl_in_word(in, "result"),
                                            .state = tl_in_text(in, "state"),
                                            .firm = tl_in_text(in, "firm"),
                                            .day = tl_in_day(in, "day"),
                                            .amount = tl_in_amount(in),
                                            .interest = tl_in_amount_named(in, "interest_minor"),
                                            .fees = tl_in_amount_named(in, "fees_minor"),
                                            .costs = tl_in_amount_named(in, "costs_minor"),
                                            .rate = tl_in_text(in, "rate"),
                                            .with_prejudice = tl_in_flag(in, "with_prejudice"),
                                            .again = tl_in_flag(in, "again"),
                                            .same_as = tl_in_text(in, "same_as")};

    return tl_suit_record(ws, &request, sink, why);
}

const struct tl_operation tl_op_suit_record = {
    TL_ACTION("record_suit_step", record, record_params), .summary = "Record a step of a suit",
    .about = "A judgment replaces the balance. Costs are owed only once a judgment awards them. "
             "Garnished money is a payment."};

const struct tl_operation tl_op_suit = {
    TL_LOOKUP("get_suit", tl_suit_show, TL_PARAMS(TL_CASE_PARAM), &tl_suit_shape),
    .summary = "Show a debt's suit",
    .about = "The balance, the time left to sue, the checks, the court's days, and the next step."};
