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

static const struct tl_opt show_options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act_show(struct tl_call *call, struct tl_why *why)
{
    const enum tl_status status = tl_cmd_words(call, 1, 1, "an invoice number");

    if (status != TL_OK)
        return status;
    return tl_plan_show(call->ws, &(struct tl_target){.name = call->args.word[0]}, call->sink, why);
}

#define PLAN_OPTIONS                                                                               \
    {"first", "DATE", "when the first payment is due"},                                            \
        {"every", "PERIOD", "month (default), week or two-weeks"}, TL_ENTRY_DAY_OPTIONS

static void read_extras(struct tl_target_reader *r, struct tl_offer_request *request)
{
    int64_t second_day = 0;

    request->down.text = tl_arg_value(r, "down");
    request->then_on = tl_arg_day(r, tl_arg_value(r, "then"));
    if (r->status == TL_OK && tl_arg_value(r, "second-day") != NULL)
        r->status =
            tl_opt_between(&r->call->args, "second-day", (struct tl_bounds){1, 31}, 0, &second_day);
    request->second_day = (uint8_t)second_day;
}

static enum tl_status take(struct tl_call *call, bool change, struct tl_why *why)
{
    static const enum tl_step steps[] = {[TL_PLAN_MONTHLY] = TL_STEP_MONTH,
                                         [TL_PLAN_WEEKLY] = TL_STEP_WEEK,
                                         [TL_PLAN_BIWEEKLY] = TL_STEP_FORTNIGHT};
    struct tl_target_reader r = {call, TL_OK};
    struct tl_offer_request request = {.change = change,
                                       .settle = !change && tl_arg_switch(&r, "settle")};

    request.target =
        request.settle
            ? tl_arg_target(&r, (struct tl_bounds){1, 1}, "an invoice number")
            : tl_arg_target(&r, (struct tl_bounds){2, 2}, "an invoice number and the installment");
    request.amount = tl_arg_amount(&r, 1);
    request.first_on = tl_arg_day(&r, tl_arg_value(&r, "first"));
    if (!request.settle)
        request.step = steps[tl_arg_choice(&r, tl_arg_value(&r, "every"), &tl_plan_every_words)];
    if (!request.settle && !change)
        read_extras(&r, &request);
    return tl_arg_done(&r) ? tl_offer_take(call->ws, &request, call->sink, why) : r.status;
}

static const struct tl_opt choose_options[] = {
    {"settle", NULL, "take the menu's settlement, to be paid by the --first date"},
    {"down", "AMOUNT", "a down payment, due on the --first date"},
    {"then", "DATE", "with --down: when the first installment is due"},
    {"second-day", "DAY", "a second day of each month on which an installment is due"},
    PLAN_OPTIONS,
    TL_OPT_END};

static enum tl_status act_choose(struct tl_call *call, struct tl_why *why)
{
    return take(call, false, why);
}

static const struct tl_opt change_options[] = {PLAN_OPTIONS, TL_OPT_END};

static enum tl_status act_change(struct tl_call *call, struct tl_why *why)
{
    return take(call, true, why);
}

static const struct tl_opt day_options[] = {TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_move(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_plan_move_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){2, 2}, "an invoice number and a date")};

    request.due_on = tl_arg_day(&r, call->args.word[1]);
    return tl_arg_done(&r) ? tl_plan_move(call->ws, &request, call->sink, why) : r.status;
}

static enum tl_status act_end(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    const struct tl_target target =
        tl_arg_target(&r, (struct tl_bounds){1, 1}, "an invoice number");

    return tl_arg_done(&r) ? tl_plan_end(call->ws, &target, call->sink, why) : r.status;
}

const struct tl_cmd tl_plan_show_commands[] = {
    {.name = "plan show",
     .usage = "INVOICE",
     .summary = "show a debt's running plan and the offers of its menu",
     .more = "These are the offers that the debtor sees on the portal. The rows \"smallest\" give "
             "the lowest installment for each period. While a plan runs, the offers are those that "
             "can replace it. A plan for several invoices is shown whole.",
     .example = "tally plan show INV-1001",
     .options = show_options,
     .hints = hints,
     .act = act_show},
    {.name = "plan choose",
     .usage = "INVOICE AMOUNT|--settle --first DATE [--every PERIOD]",
     .summary = "record a plan or settlement from the policy's menu",
     .more = "AMOUNT is each installment; the last one is what is left. The plan has the policy's "
             "grace days, and a missed installment moves to its end as often as the policy allows.",
     .example = "tally plan choose INV-1001 104.00 --first 2026-04-01",
     .options = choose_options,
     .hints = hints,
     .act = act_choose},
    {.name = "plan change",
     .usage = "INVOICE AMOUNT --first DATE [--every PERIOD]",
     .summary = "replace the running plan with another from the menu",
     .more = "The new plan covers what is still owed. For terms outside the menu, end the plan and "
             "record a new one with `tally plan`.",
     .example = "tally plan change INV-1001 52.00 --first 2026-06-15",
     .options = change_options,
     .hints = hints,
     .act = act_change},
    {.name = "plan move",
     .usage = "INVOICE DATE",
     .summary = "move a plan's next payment to a later day",
     .more = "The policy's menu says how often and how far. The other payments keep their days.",
     .example = "tally plan move INV-1001 2026-05-08",
     .options = day_options,
     .hints = hints,
     .act = act_move},
    {.name = "plan end",
     .usage = "INVOICE",
     .summary = "end a running plan",
     .more = "Collection goes on where it rested. The plan does not count as broken.",
     .example = "tally plan end INV-1001",
     .options = day_options,
     .hints = hints,
     .act = act_end},
    TL_CMD_END};
