/* A client, or an agency with a mandate, lowers a balance that is wrong. */
#include "private.h"

#include "tl/operations.h"

static const char *reason_at(size_t index)
{
    return index == TL_ADJUST_ERROR || index == TL_ADJUST_RETURNED_GOODS ||
                   index == TL_ADJUST_INSURANCE
               ? tl_name_of(&tl_adjust_reason_names, (uint8_t)index)
               : NULL;
}

static const struct tl_param params[] = {
    TL_GUEST_CASE_PARAM, TL_AMOUNT_PARAM("by how much the balance is too high", true),
    TL_PARAM("reason", "why", WORD, .word_at = reason_at, .max = UINT8_MAX, .required = true),
    TL_ENTRY_PARAMS, TL_PARAM_END};

static enum tl_status correct(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_arguments passed = *in;
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    passed.operation = &tl_op_credit;
    if (status == TL_OK)
        status = tl_guest_forward(&v, &account, passed, NULL, sink);
    tl_guest_account_free(&account);
    return status;
}

const struct tl_operation tl_op_guest_correct = {
    TL_GUEST_ACTION("guest_correct_balance", correct, params),
    .summary = "Lower a balance that is too high",
    .about = "An agency needs a mandate for this, and the owner reviews it."};
