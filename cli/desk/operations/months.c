/* Describes closed months, and the files for an accounting system. */
#include "input.h"

#include "tl/case_names.h"
#include "tl/months.h"

static const struct tl_param month_params[] = {
    TL_PARAM("month", "such as 2026-03", TEXT, .required = true, .max = 10), TL_PARAM_END};

static enum tl_status months(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    if (in->operation == &tl_op_months)
        return tl_months_show(ws, sink, why);
    return (in->operation == &tl_op_month_close ? tl_month_close : tl_month_reopen)(
        ws, tl_in_text(in, "month"), sink, why);
}

#define CHANGE(NAME)                                                                               \
    .name = (NAME), .run = months, .params = month_params, .needs = TL_MAY_READ | TL_MAY_SUBMIT,   \
    .writes = true, .shape = &tl_months_shape

const struct tl_operation tl_op_months = {
    TL_LOOKUP("get_months", months, tl_no_params, &tl_months_shape),
    .summary = "Get the last day of the closed months"};
const struct tl_operation tl_op_month_close = {
    CHANGE("close_month"), .summary = "Close a month, and all before it",
    .about = "Its payments, roll-forward and aged balances no longer change."};
const struct tl_operation tl_op_month_reopen = {CHANGE("reopen_month"),
                                                .summary = "Reopen a month, and all after it"};

static const struct tl_param file_params[] = {
    TL_PARAM("for", "the accounting system", WORD, .words = &tl_accounting_words, .required = true),
    TL_PARAM("since", "on or after", DAY),
    TL_PARAM("until", "on or before", DAY),
    TL_PARAM("currency", "such as USD; needed if the period has several", TEXT, .max = 3),
    TL_PARAM("part", "which file; needed if the lines do not fit one", NUMBER, .min = 1,
             .max = TL_PAYMENTS_PARTS_MAX),
    TL_PARAM("day_first", "write dates as 31/03/2026, not 03/31/2026", FLAG),
    TL_PURPOSE_PARAM(true),
    TL_PARAM_END};

static enum tl_status file(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                           struct tl_why *why)
{
    const struct tl_payments_file_request request = {
        .accounting = tl_in_word(in, "for"),
        .since = tl_in_day(in, "since"),
        .until = tl_in_day(in, "until"),
        .currency = tl_in_text(in, "currency"),
        .part = (uint32_t)tl_in_number(in, "part"),
        .day_first = tl_in_flag(in, "day_first"),
        .add_names = tl_in(in, TL_PURPOSE) != NULL ? tl_case_names_add : NULL};

    return tl_payments_file(ws, &request, to, why);
}

const struct tl_operation tl_op_payments_file = {
    .name = "get_payments_file",
    .summary = "Get a period's money as a file that QuickBooks Online or Xero imports",
    .params = file_params,
    .needs = TL_MAY_READ,
    .media = "text/csv",
    .run_file = file};
