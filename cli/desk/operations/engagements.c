/* Engagements of processors, gateways and administrators. */
#include "tl/engagements.h"

#include "input.h"

#include "tl/limits.h"

static const struct tl_param change_params[] = {
    TL_PARAM("member", "the id of a processor, gateway or administrator", TEXT, .required = true,
             .max = TL_MEMBER_ID_MAX),
    TL_PARAM("end", "end the engagement instead", FLAG), TL_PARAM_END};

static enum tl_status change(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_engagement_request request = {tl_in_text(in, "member"), tl_in_flag(in, "end")};

    return tl_engagement_change(ws, &request, sink, why);
}

const struct tl_operation tl_op_engagement = {
    .name = "change_engagement",
    .run = change,
    .params = change_params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT,
    .writes = true,
    .shape = &tl_post_shape,
    .summary = "Let a processor, gateway or administrator record on your debts, or end that"};

const struct tl_operation tl_op_engagements = {
    TL_LOOKUP("list_engagements", tl_engagements, tl_no_params, &tl_engagements_shape),
    .summary = "List the members that you have engaged, or that need an engagement"};
