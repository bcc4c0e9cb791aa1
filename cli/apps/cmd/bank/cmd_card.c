/* tally card list, refund and close. */
#include "actions/target_options.h"
#include "commands.h"

#include "tl/cards.h"

static const struct tl_hint hints[] = {
    {"credit", "to give back money that a debt took, refund it at the processor"},
    {"id", "see: tally card list"},
    {"portal", "try again in a minute, while the portal runs"},
    {"records", "run this where the member's records are; see: tally context show"},

    {"since", "leave out --since or --waiting"},
    {NULL, NULL}};

static const struct tl_opt list_options[] = {
    {"since", "DATE", "the first day (default: 60 days ago)"},
    {"waiting", NULL, "only what needs a person"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status act_list(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, tl_cmd_words(call, 0, 0, "")};
    const struct tl_card_list_request request = {.since = tl_arg_day(&r, tl_arg_value(&r, "since")),
                                                 .waiting = tl_arg_switch(&r, "waiting")};

    return tl_arg_done(&r) ? tl_card_list(call->ws, &request, call->sink, why) : r.status;
}

static const struct tl_opt options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act_refund(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, tl_cmd_words(call, 1, 2, "the id of a card payment")};
    const struct tl_amount amount = tl_arg_amount(&r, 1);

    return tl_arg_done(&r) ? tl_card_refund(call->ws, call->args.word[0], &amount, call->sink, why)
                           : r.status;
}

static enum tl_status act_close(struct tl_call *call, struct tl_why *why)
{
    const enum tl_status status = tl_cmd_words(call, 1, 1, "the id of a card payment");

    return status == TL_OK ? tl_card_close(call->ws, call->args.word[0], call->sink, why) : status;
}

const struct tl_cmd tl_card_list_commands[] = {
    {.name = "card list",
     .usage = "[--since DATE] [--waiting]",
     .summary = "list payments made on the portal, and tie them out",
     .more =
         "The totals show where the processor's money is: refunded, charged back, waiting or on "
         "the ledger. The status is 8 if the ledger differs from what the portal posted.",
     .example = "tally card list --waiting",
     .options = list_options,
     .hints = hints,
     .act = act_list},
    {.name = "card refund",
     .usage = "ID [AMOUNT]",
     .summary = "give a card payment's credit back to the card",
     .more =
         "It refunds only what no debt took: credit, or money that waits. The default is all of "
         "that. The portal sends the refund to the processor, and then records it.",
     .example = "tally card refund 4f2a91c0",
     .options = options,
     .hints = hints,
     .act = act_refund},
    {.name = "card close",
     .usage = "ID",
     .summary = "record that you have dealt with a card payment's note",
     .more = "Money that waits is then never posted, so first record it with tally pay, or pass it "
             "on to the debt's owner. If the note is about something else, such as a chargeback, a "
             "disputed share goes on waiting.",
     .example = "tally card close 4f2a91c0",
     .options = options,
     .hints = hints,
     .act = act_close},
    TL_CMD_END};
