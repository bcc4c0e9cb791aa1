/* Tries the recognizer of replies on a file of messages. */
#include "commands.h"

#include "base/today.h"

#include "tl/intents.h"

static enum tl_status act_try(struct tl_call *call, struct tl_why *why)
{
    const struct tl_out out = {.format =
                                   call->out.format == TL_OUT_JSON ? TL_OUT_JSON : TL_OUT_CSV};
    const struct tl_day today = tl_opt_day(&call->args, "today");
    const struct tl_intents_file file = {.path = call->args.word[0],
                                         .today = today.given ? today.days : tl_today(),
                                         .sheet = tl_opt_value(&call->args, "sheet"),
                                         .listener = &tl_say_listener,
                                         .business = tl_opt_given(&call->args, "business"),
                                         .balance = tl_opt_value(&call->args, "balance"),
                                         .invoices = tl_opt_value(&call->args, "invoices")};
    struct tl_sink *sink = tl_out_sink(&out);
    const enum tl_status status = tl_intents_try(&file, sink, why);

    tl_sink_free(sink);
    return status;
}

static const struct tl_opt try_options[] = {
    {"sheet", "NAME", "the sheet of a workbook (default: the one with the column)"},
    {"business", NULL, "the writers are business customers (default: consumers)"},
    {"invoices", "LIST", "the invoices that your message named, as 5001=1200.00,5002=340.50"},
    {"balance", "AMOUNT", "play conversations about a consumer's debt of this size"},
    {"today", "DATE", "the day on which the messages came (default: today)"},
    TL_OPT_END};

const struct tl_cmd tl_assistant_try_commands[] = {
    {.name = "assistant try",
     .usage =
         "FILE [--business] [--invoices LIST] [--balance AMOUNT] [--today DATE] [--sheet NAME]",
     .summary = "show the intents that are recognized in each message",
     .more =
         "Reads the column 'text' of a CSV file or workbook, and prints CSV with a row for each "
         "message.  It is 'handed_over' to a person unless all of it is routine, or it is a bare "
         "STOP.  'acts' has the intents on which the assistant would protect the writer without "
         "asking anyone.  'invoices', 'amount', 'date' and 'email' are what it understood.  If "
         "'reply' is read_back, the writer must confirm that.  With "
         "--balance, "
         "rows with the same 'talk' are one conversation under the menu of us-consumer: 'reply' is "
         "the "
         "assistant's move, and 'agreed' the agreement so far.  The command "
         "needs no node, and sends and records nothing.",
     .example = "tally assistant try replies.csv",
     .options = try_options,
     TL_TAKES(1, 1, "a file of messages"),
     .act = act_try},
    TL_CMD_END};
