/* Describes the erasure of personal data. */
#include "tl/erasure.h"

#include "input.h"

#include "result/emit.h"
#include "workspace/find_case.h"

static enum tl_status unconfirmed(struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_USAGE, "confirm", "this cannot be undone, so confirm it");
}

static const struct tl_param erase_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("ground", "why the data must go", WORD, .words = &tl_erasure_ground_names,
             .required = true),
    TL_PARAM("confirm", "must be true: this cannot be undone", FLAG, .required = true),
    TL_PARAM_END};

static enum tl_status erase(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target target = tl_in_target(in);

    return tl_in_flag(in, "confirm") ? tl_erase(ws, &target, tl_in_word(in, "ground"), sink, why)
                                     : unconfirmed(why);
}

const struct tl_operation tl_op_erase = {
    TL_CHANGE("erase_person", erase, erase_params, &tl_erase_shape, TL_MAY_VAULT),
    .summary = "Erase the personal data of a case or a customer",
    .about = "Every holder destroys the name, addresses, numbers, notes, documents and messages. "
             "Amounts and dates stay. A hold, or the policy's retention period, refuses it."};

static const struct tl_param attest_params[] = {
    TL_PARAM("confirm",
             "must be true: you have deleted earlier backups that do not expire by themselves",
             FLAG, .required = true),
    TL_PARAM_END};

static enum tl_status attest(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    const enum tl_status status = tl_in_flag(in, "confirm")
                                      ? tl_erasures_attest(ws, NULL, false, rows, why)
                                      : unconfirmed(why);

    return tl_emit_if_ok(status, sink, &tl_erasures_attest_shape, &rows, why);
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);
    struct tl_json *rows = tl_json_array();
    struct tl_id id;
    enum tl_status status = name.name != NULL ? tl_workspace_case(ws, &name, &id, why) : TL_OK;

    if (status == TL_OK)
        status = tl_erasures(ws, name.name != NULL ? &id : NULL, rows, why);
    return tl_emit_if_ok(status, sink, &tl_erasures_shape, &rows, why);
}

const struct tl_operation tl_op_erasures = {
    TL_LOOKUP("list_erasures", list, TL_PARAMS(TL_OPTIONAL_CASE_PARAM), &tl_erasures_shape),
    .summary = "List the erasures that a holder has not attested"};
const struct tl_operation tl_op_erasures_attest = {
    TL_CHANGE("attest_erasures", attest, attest_params, &tl_erasures_attest_shape, TL_MAY_VAULT),
    .summary = "Attest that you have destroyed all copies of erased data"};
