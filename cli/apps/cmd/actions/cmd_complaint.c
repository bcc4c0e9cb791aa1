/* Settlements, verification of a debt, and complaints. */
#include "commands.h"
#include "target_options.h"

#include "tl/agency.h"

/* A complaint does not go through the reporting database. */
#define COMPLAINT_OPTIONS                                                                          \
    {"date", "DATE", "the day it happened (default: today)"},                                      \
        {"ref", "REF", "the complaint's reference, such as the regulator's number"},               \
        {"not-personal", NULL, "the reference only looks like personal data"}, TL_OPT_TO
#define NUMBER "an account number"

static const struct tl_opt settle_options[] = {TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_settle(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_settle_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, 3}, NUMBER ", an amount and a date")};

    request.amount = tl_arg_amount(&r, 1);
    request.pay_by = tl_arg_day(&r, call->args.words > 2 ? call->args.word[2] : NULL);
    return tl_arg_done(&r) ? tl_settle(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_settle = {
    .name = "settle",
    .usage = "NUMBER [AMOUNT DATE]",
    .summary = "record an agreement to settle a debt for less",
    .more = "If AMOUNT is paid by DATE, the rest is forgiven. Without them, the consumer accepts "
            "the open offer. An agency can settle only within the policy's limit.",
    .example = "tally settle INV-1001 420.00 2026-04-15",
    .options = settle_options,
    .hints = tl_target_hints,
    .act = act_settle};

static const struct tl_opt verify_options[] = {
    {"dispute", "REF", "only this one"}, TL_KIND_OPTIONS, TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_verify(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_target target =
        tl_arg_target(&r, (struct tl_bounds){1, 1}, "an account or customer number");
    const char *dispute = tl_arg_value(&r, "dispute");

    return tl_arg_done(&r) ? tl_dispute_verify(call->ws, &target, dispute, call->sink, why)
                           : r.status;
}

const struct tl_cmd tl_cmd_dispute_verify = {
    .name = "dispute verify",
    .usage = "NUMBER",
    .summary = "record that you sent verification of a disputed debt",
    .more = "It ends the debt's FDCPA disputes, and answers a request for the original creditor. "
            "Collection then goes on.",
    .example = "tally dispute verify INV-1001",
    .options = verify_options,
    .hints = tl_target_hints,
    .act = act_verify};

static const struct tl_opt creditor_options[] = {TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_creditor(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_target target = tl_arg_target(&r, (struct tl_bounds){1, 1}, NUMBER);

    return tl_arg_done(&r) ? tl_creditor_request(call->ws, &target, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_dispute_creditor = {
    .name = "dispute creditor",
    .usage = "NUMBER",
    .summary = "record a written request for the original creditor",
    .more = "Within the validation period, collection stops until `tally dispute verify`.",
    .example = "tally dispute creditor INV-1001",
    .options = creditor_options,
    .hints = tl_target_hints,
    .act = act_creditor};

static const struct tl_opt complaint_options[] = {
    {"from", "WHO", "consumer (default), cfpb, state, creditor or other"},
    {"answer-by", "DATE", "the deadline that you were given (default: in 15 days)"},
    COMPLAINT_OPTIONS,
    TL_OPT_END};

static enum tl_status act_complaint(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_complaint_request request = {.target =
                                               tl_arg_target(&r, (struct tl_bounds){1, 1}, NUMBER)};

    request.from = tl_arg_choice(&r, tl_arg_value(&r, "from"), &tl_complainant_names);
    request.answer_by = tl_arg_day(&r, tl_arg_value(&r, "answer-by"));
    return tl_arg_done(&r) ? tl_complaint(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_complaint = {
    .name = "complaint",
    .usage = "NUMBER [--from WHO] [--answer-by DATE]",
    .summary = "record a complaint about the collection of a debt",
    .more = "It stays on `tally work`, with its deadline, until `tally complaint answer`, also if "
            "the debt has left you. It stops nothing: if it disputes the debt, record a dispute "
            "too.",
    .example = "tally complaint INV-1001 --from cfpb",
    .options = complaint_options,
    .hints = tl_target_hints,
    .act = act_complaint};

static const struct tl_opt answer_options[] = {COMPLAINT_OPTIONS, TL_OPT_END};

static enum tl_status act_answer(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_complaint_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, 1}, NUMBER), .answer = true};

    return tl_arg_done(&r) ? tl_complaint(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_complaint_answer = {
    .name = "complaint answer",
    .usage = "NUMBER [--ref REF]",
    .summary = "record that you answered a complaint",
    .more = "If the debt has several open complaints, --ref is the reference of one of them.",
    .example = "tally complaint answer INV-1001",
    .options = answer_options,
    .hints = tl_target_hints,
    .act = act_answer};
