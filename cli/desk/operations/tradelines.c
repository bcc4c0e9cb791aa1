/* Describes the approval that deletes tradelines with an unknown fact. */
#include "input.h"

#include "tl/bureaus.h"

static enum tl_status approve(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    return tl_bureau_unknown_delete(ws, tl_in_flag(in, "dry_run"), sink, why);
}

const struct tl_operation tl_op_unknown_tradelines_delete = {
    TL_CHANGE("delete_unknown_tradelines", approve,
              TL_PARAMS(TL_PARAM("dry_run", "only list them, with their reasons", FLAG)),
              &tl_bureau_unknown_shape, TL_MAY_VAULT),
    .summary = "Delete the tradelines that have lacked a fact for 30 days"};
