/* Describes the holds of automatic acts, their overrides, and the switch for all. */
#include "input.h"

#include "gate/holds.h"
#include "post/waiting.h"

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_in_flag(in, "each") ? tl_held_debts_show(ws, sink, why)
                                  : tl_holds_show(ws, sink, why);
}

const struct tl_operation tl_op_holds = {
    TL_LOOKUP("list_automation_holds", list,
              TL_PARAMS(TL_PARAM(
                  "each", "instead, a row for each of the 500 oldest holds of single debts", FLAG)),
              &tl_holds_shape),
    .summary = "List what holds automatic acts, with debts, money, age and remedy"};

static const struct tl_param switch_params[] = {
    TL_PARAM("on", "false stops everything automatic at once; true lets it go on", FLAG,
             .required = true),
    TL_PARAM_END};

static enum tl_status turn(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_op_done(tl_automation_switch(ws, tl_in_flag(in, "on"), why), sink, why);
}

const struct tl_operation tl_op_automation_switch = {
    TL_CHANGE("switch_automation", turn, switch_params, &tl_done_shape, 0),
    .summary = "Stop or start everything automatic"};

static const struct tl_param override_params[] = {
    TL_PARAM("cause", "the code of the hold, such as source_old", TEXT, .required = true),
    TL_PARAM("until", "the last day; an earlier day than today ends an override", DAY,
             .required = true),
    TL_PARAM("case", "only this debt: " TL_CASE_ABOUT, TEXT, .max = TL_NAME_MAX, .field = "name"),
    TL_PARAM_END};

static enum tl_status override(struct tl_workspace *ws, const struct tl_arguments *in,
                               struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_override_request request = {tl_in_text(in, "cause"), tl_in_case(in),
                                                tl_in_day(in, "until")};

    return tl_op_done(tl_hold_override(ws, &request, why), sink, why);
}

const struct tl_operation tl_op_hold_override = {
    TL_CHANGE("override_automation_hold", override, override_params, &tl_done_shape, 0),
    .summary = "Let automatic acts go on in spite of a hold, until a day"};

static enum tl_status sign(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_op_done(tl_restore_step_sign(ws, tl_in_text(in, "step"), why), sink, why);
}

const struct tl_operation tl_op_restore_step_sign = {
    TL_CHANGE("sign_restore_step", sign,
              TL_PARAMS(TL_PARAM("step", "messages, money or reports", TEXT, .required = true)),
              &tl_done_shape, 0),
    .summary = "Confirm that what a restore lost is entered again, and release that step's acts"};

static enum tl_status dismiss(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name debt = tl_in_case(in);
    size_t dismissed;

    return tl_op_done(tl_waiting_entries_dismiss(ws, &debt, &dismissed, why), sink, why);
}

const struct tl_operation tl_op_fact_dismiss = {
    TL_CHANGE("dismiss_waiting_entries", dismiss, TL_PARAMS(TL_CASE_PARAM), &tl_done_shape, 0),
    .summary = "Give up a debt's stored entries that the ledger has not taken"};
