/* A debt's menu, and changes to a running plan. */
#include "commands.h"
#include "target_options.h"

#include "tl/offers.h"

static const struct tl_hint hints[] = {
    {"menu", "for what the policy allows, run: tally plan show INVOICE"},
    {"first_on", "give it with --first DATE"},
    {"name", "for the numbers, run: tally query"},
    {"not_personal", "if it is not personal data, add --not-personal"},
    {"on", "check --date"},
    {NULL, NULL}};

static enum tl_status act_choose(struct tl_call *call, struct tl_why *why)
{
    static const enum tl_step steps[] = {[TL_PLAN_MONTHLY] = TL_STEP_MONTH,
                                         [TL_PLAN_WEEKLY] = TL_STEP_WEEK,
                                         [TL_PLAN_BIWEEKLY] = TL_STEP_FORTNIGHT};
    const struct tl_args *args = &call->args;
    struct tl_offer_request request = {.target = tl_arg_target(args),
                                       .settle = tl_opt_given(args, "settle"),
                                       .amount.text = args->word[1],
                                       .first_on = tl_opt_day(args, "first")};
    const size_t words = request.settle ? 1 : 2;
    int64_t second_day = 0;
    uint8_t every = TL_PLAN_MONTHLY;
    enum tl_status status =
        tl_cmd_words(call, words, words, "an invoice number and the installment");

    if (status == TL_OK && !request.settle) {
        status = tl_arg_choice(tl_opt_value(args, "every"), &tl_plan_every_words, &every);
        if (status == TL_OK && tl_opt_given(args, "second-day"))
            status = tl_opt_between(args, "second-day", (struct tl_bounds){1, 31}, 0, &second_day);
        request.step = steps[every];
        request.down.text = tl_opt_value(args, "down");
        request.then_on = tl_opt_day(args, "then");
        request.second_day = (uint8_t)second_day;
    }
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    return status == TL_OK ? tl_offer_take(call->ws, &request, call->sink, why) : status;
}

static const struct tl_opt choose_options[] = {
    {"settle", NULL, "take the menu's settlement, to be paid by the --first date"},
    {"down", "AMOUNT", "a down payment, due on the --first date"},
    {"then", "DATE", "with --down: when the first installment is due"},
    {"second-day", "DAY", "a second day of each month on which an installment is due"},
    {"first", "DATE", "when the first payment is due"},
    {"every", "PERIOD", "month (default), week or two-weeks"},
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

const struct tl_cmd tl_plan_show_commands[] = {
    {.name = "plan show",
     .usage = "INVOICE",
     .summary = "show a debt's running plan and the offers of its menu",
     .more = "These are the offers that the debtor sees on the portal. The rows \"smallest\" give "
             "the lowest installment for each period. While a plan runs, the offers are those that "
             "can replace it. A plan for several invoices is shown whole.",
     .example = "tally plan show INV-1001",
     .hints = hints,
     .operation = &tl_op_plan_show,
     .words = "case"},
    {.name = "plan choose",
     .usage = "INVOICE AMOUNT|--settle --first DATE [--every PERIOD]",
     .summary = "record a plan or settlement from the policy's menu",
     .more = "AMOUNT is each installment; the last one is what is left. The plan has the policy's "
             "grace days, and a missed installment moves to its end as often as the policy allows.",
     .example = "tally plan choose INV-1001 104.00 --first 2026-04-01",
     .options = choose_options,
     .hints = hints,
     TL_TAKES(1, 2, "an invoice number"),
     .act = act_choose},
    {.name = "plan change",
     .usage = "INVOICE AMOUNT --first DATE [--every PERIOD]",
     .summary = "replace the running plan with another",
     .more = "The new plan covers what is still owed on all of the plan's invoices. A plan for one "
             "invoice must fit the menu; for other terms, end it and use `tally plan`.",
     .example = "tally plan change INV-1001 52.00 --first 2026-06-15",
     .hints = hints,
     .operation = &tl_op_plan_change,
     .words = "case amount_minor",
     TL_BINDINGS(TL_RENAMED("first_on", "first"))},
    {.name = "plan move",
     .usage = "INVOICE DATE",
     .summary = "move a plan's next payment to a later day",
     .more = "The policy's menu says how often and how far. The other payments keep their days.",
     .example = "tally plan move INV-1001 2026-05-08",
     .hints = hints,
     .operation = &tl_op_plan_move,
     .words = "case due_on"},
    {.name = "plan end",
     .usage = "INVOICE",
     .summary = "end a running plan",
     .more = "It ends for all of the plan's invoices, and does not count as broken. Collection "
             "goes on where it rested.",
     .example = "tally plan end INV-1001",
     .hints = hints,
     .operation = &tl_op_plan_end,
     .words = "case"},
    TL_CMD_END};
