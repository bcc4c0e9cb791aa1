/* Describes the bank register and its inbox.  Their rows name payers, so each needs a purpose. */
#include "input.h"

#include "tl/bank.h"

#define TARGETS_MAX 64
#define ENTRY_PARAM                                                                                \
    TL_PARAM("entry", "the entry's id, or its first six or more characters", TEXT, .required = true)
#define DECISION(NAME, RUN, PARAMS)                                                                \
    .name = (NAME), TL_RUN(RUN), .params = (PARAMS), .needs = TL_MAY_READ | TL_MAY_SUBMIT,         \
    .writes = true, .shape = &tl_bank_list_shape

const struct tl_operation tl_op_bank_inbox = {
    TL_LOOKUP("list_bank_inbox", tl_bank_inbox, TL_PARAMS(TL_PURPOSE_PARAM(true)),
              &tl_bank_inbox_shape),
    .summary = "List the bank entries that wait for a decision, with their candidates"};

static const struct tl_param entries_params[] = {TL_PARAM("since", "booked on or after", DAY),
                                                 TL_PARAM("until", "booked on or before", DAY),
                                                 TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status entries(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_bank_list_request request = {tl_in_day(in, "since"), tl_in_day(in, "until")};

    return tl_bank_list(ws, &request, sink, why);
}

const struct tl_operation tl_op_bank_entries = {
    TL_LOOKUP("list_bank_entries", entries, entries_params, &tl_bank_list_shape),
    .summary = "List the bank register, oldest first"};

static const struct tl_param target_members[] = {
    TL_PARAM("number", "an invoice or a customer; for a return, also its payment's entry", TEXT,
             .required = true),
    TL_AMOUNT_PARAM("default: what it owes, and for the last target the rest", false),
    TL_PARAM_END};
static const struct tl_param target = TL_PARAM("target", "", OBJECT, .members = target_members);
static const struct tl_param assign_params[] = {
    ENTRY_PARAM,
    TL_PARAM("candidate", "its place in the inbox's row, from 1", NUMBER, .min = 1, .max = 3),
    TL_PARAM("targets", "instead of a candidate", LIST, .element = &target, .max = TARGETS_MAX),
    TL_PARAM("fee_minor", "what a bank kept, in the entry's currency; the debts fall by it too",
             AMOUNT, .min = 1, .max = TL_AMOUNT_MINOR_MAX, .field = "fee"),
    TL_PARAM("rate", "what one unit of the entry is worth in the debts' currency, such as 1.0842",
             TEXT, .max = 24),
    TL_PARAM("currency", "of the targets' debts and amounts, if not the entry's", TEXT, .max = 3),
    TL_PARAM("rest_aside", "set aside what the targets do not take", FLAG),
    TL_PARAM("in_list", "whether a list of open items has shown it; needed if one may have", FLAG,
             .field = "listed"),
    TL_PARAM("same_as", "recorded payments that it holds or returns, with commas between them",
             TEXT, .max = 4000),
    TL_PARAM("again", "the targets get new money, although a recorded payment fits", FLAG),
    TL_PARAM("once", "do not remember the payer", FLAG),
    TL_PARAM("payer", "words of the entry to remember; default: the payer's name", TEXT),
    TL_PURPOSE_PARAM(true),
    TL_PARAM_END};

static enum tl_status assign(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bank_target targets[TARGETS_MAX];
    const struct tl_bank_assign_request request = {
        .entry = tl_in_text(in, "entry"),
        .candidate = (uint32_t)tl_in_number(in, "candidate"),
        .targets = targets,
        .target_count = tl_json_count(tl_in(in, "targets")),
        .fee = tl_in_amount_named(in, "fee_minor"),
        .rate = tl_in_text(in, "rate"),
        .currency = tl_in_text(in, "currency"),
        .rest_aside = tl_in_flag(in, "rest_aside"),
        .listed = tl_in_listed(in),
        .same_as = tl_in_text(in, "same_as"),
        .again = tl_in_flag(in, "again"),
        .once = tl_in_flag(in, "once"),
        .payer = tl_in_text(in, "payer")};

    for (size_t i = 0; i < request.target_count; i++) {
        const struct tl_arguments one = {.args = tl_json_at(tl_in(in, "targets"), i)};
        const struct tl_amount amount = tl_in_amount(&one);

        targets[i] = (struct tl_bank_target){.name = tl_in_text(&one, "number"),
                                             .amount = amount.text,
                                             .amount_minor = amount.minor};
    }
    return tl_bank_assign(ws, &request, sink, why);
}

const struct tl_operation tl_op_bank_assign = {DECISION("assign_bank_entry", assign, assign_params),
                                               .summary =
                                                   "Post a bank entry to invoices or customers"};

static const struct tl_param aside_params[] = {
    ENTRY_PARAM,
    TL_PARAM("as", "the reason; default: other, which is no customer's money", WORD,
             .words = &tl_bank_aside_words),
    TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status set_aside(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    return tl_bank_set_aside(ws, tl_in_text(in, "entry"), tl_in_word(in, "as"), sink, why);
}

const struct tl_operation tl_op_bank_set_aside = {
    DECISION("set_bank_entry_aside", set_aside, aside_params),
    .summary = "Take a bank entry out of the inbox without posting it"};

static const struct tl_param undo_params[] = {ENTRY_PARAM, TL_PURPOSE_PARAM(true), TL_PARAM_END};

const struct tl_operation tl_op_bank_undo = {
    DECISION("undo_bank_entry", tl_bank_undo, undo_params),
    .summary = "Reverse what a bank entry posted, and put it into the inbox"};

const struct tl_operation tl_op_advice = {
    TL_LOOKUP("list_advice", tl_advice_list, TL_PARAMS(TL_PURPOSE_PARAM(true)), &tl_advice_shape),
    .summary = "List the remittance advice that is stored, newest first"};

static const struct tl_param advice_params[] = {
    TL_PARAM("advice", "its id, or the first six or more characters", TEXT, .required = true,
             .max = 64),
    TL_PURPOSE_PARAM(false), TL_PARAM_END};

const struct tl_operation tl_op_advice_remove = {
    TL_CHANGE("remove_advice", tl_advice_remove, advice_params, &tl_advice_shape, 0),
    .summary = "Remove remittance advice that no receipt has used"};

const struct tl_operation tl_op_deductions = {
    TL_LOOKUP("list_deductions", tl_deductions, TL_PARAMS(TL_PURPOSE_PARAM(false)),
              &tl_deductions_shape),
    .summary = "List the deductions that wait for an answer"};

static const struct tl_param deduction_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("answer", "give it up, record it as disputed, or ask for it", WORD,
             .words = &tl_deduction_answer_words, .required = true),
    TL_PARAM("in_list", "a list of open items has already shown the credit; needed if one may have",
             FLAG, .field = "listed"),
    TL_PARAM_END};

static enum tl_status answer_deduction(struct tl_workspace *ws, const struct tl_arguments *in,
                                       struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_deduction_request request = {tl_in_text(in, "case"), tl_in_word(in, "answer"),
                                                 tl_in_listed(in)};

    return tl_deduction_answer(ws, &request, sink, why);
}

const struct tl_operation tl_op_deduction_answer = {
    TL_CHANGE("answer_deduction", answer_deduction, deduction_params, &tl_deductions_shape, 0),
    .summary = "Credit, dispute or collect what a payer has deducted from an invoice"};
