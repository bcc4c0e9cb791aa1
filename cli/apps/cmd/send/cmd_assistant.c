/* Tries the recognizer of replies on a file of messages. */
#include "commands.h"

#include "tl/intents.h"

static enum tl_status act_try(struct tl_call *call, struct tl_why *why)
{
    const struct tl_out out = {.format =
                                   call->out.format == TL_OUT_JSON ? TL_OUT_JSON : TL_OUT_CSV};
    struct tl_intents_file file = {.sheet = tl_opt_value(&call->args, "sheet"),
                                   .listener = &tl_say_listener};
    enum tl_status status = tl_cmd_words(call, 1, 1, "a file of messages");
    struct tl_sink *sink;

    if (status != TL_OK)
        return status;
    file.path = call->args.word[0];
    sink = tl_out_sink(&out);
    status = tl_intents_try(&file, sink, why);
    tl_sink_free(sink);
    return status;
}

static const struct tl_opt try_options[] = {
    {"sheet", "NAME", "the sheet of a workbook (default: the one with the column)"}, TL_OPT_END};

const struct tl_cmd tl_cmd_assistant_try = {
    .name = "assistant try",
    .usage = "FILE [--sheet NAME]",
    .summary = "show the intents that are recognized in each message",
    .more = "Reads the column 'text' of a CSV file or workbook, and prints CSV with 'text', "
            "'intents' and 'handed_over' for each row.  A message is handed over to a person "
            "unless all of it is routine, or it is a bare STOP.  JSON adds the language, amount "
            "and day.  The command needs no node, and sends and records nothing.",
    .example = "tally assistant try replies.csv",
    .options = try_options,
    .act = act_try};
