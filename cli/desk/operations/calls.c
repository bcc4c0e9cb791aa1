/* Describes a phone call. */
#include "input.h"

#include "tl/calls.h"
#include "tl/entry.h"

static const struct tl_param params[] = {
    TL_CASE_PARAM,
    TL_PARAM("result", "what came of it", WORD, .words = &tl_call_result_words, .required = true),
    TL_PARAM("inbound", "the debtor called", FLAG),
    TL_PARAM("others", "it was also about the customer's other debts for which a call is due",
             FLAG),
    TL_PARAM("debtor", "0 is the first debtor; joint debtors count from 1", NUMBER,
             .max = TL_DEBTORS_MAX - 1),
    TL_PARAM("time", "in the debtor's time zone, such as 14:30; default: now", TEXT, .max = 20),
    TL_AMOUNT_PARAM("of a promise", false),
    TL_PARAM("pay_by", "of a promise", DAY),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status call(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_call_request request = {.target = tl_in_target(in),
                                      .result = tl_in_word(in, "result"),
                                      .inbound = tl_in_flag(in, "inbound"),
                                      .others = tl_in_flag(in, "others"),
                                      .debtor = (uint32_t)tl_in_number(in, "debtor"),
                                      .time = tl_in_text(in, "time"),
                                      .amount = tl_in_amount(in),
                                      .pay_by = tl_in_day(in, "pay_by")};

    request.target.on = tl_in_day(in, "date"); /* the debtor's today may not be ours */
    return tl_call_record(ws, &request, sink, why);
}

const struct tl_operation tl_op_call = {TL_ACTION("record_call", call, params),
                                        .summary = "Record a phone call and its result"};
