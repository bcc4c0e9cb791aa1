/* Describes overpayments and their refund. */
#include "input.h"

#include "tl/overpayments.h"

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_overpayments(ws, &(struct tl_overpayments_request){.all = tl_in_flag(in, "all")},
                           sink, why);
}

const struct tl_operation tl_op_overpayments = {
    TL_LOOKUP(
        "list_overpayments", list,
        TL_PARAMS(TL_PARAM("all", "also those that were last paid more than 60 days ago", FLAG)),
        &tl_overpayments_shape),
    .summary = "List the debts that were paid twice or too much"};

static const struct tl_param refund_params[] = {
    TL_CASE_PARAM, TL_AMOUNT_PARAM("refund only if this is still the amount", false), TL_PARAM_END};

static enum tl_status refund(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_overpayment_refund_request request = {.target = tl_in_target(in),
                                                          .amount = tl_in_amount(in)};

    return tl_overpayment_refund(ws, &request, sink, why);
}

const struct tl_operation tl_op_overpayment_refund = {
    .name = "refund_overpayment",
    .summary = "Refund an overpayment",
    .about = "If the last payment came through the card processor, the portal sends the money back "
             "that way. Otherwise this records that you have paid it back, and moves no money.",
    .params = refund_params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT,
    .writes = true,
    .shape = &tl_overpayment_shape,
    .run = refund};
