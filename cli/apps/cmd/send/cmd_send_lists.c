/* Shows how sending stands, and its messages and replies. */
#include "commands.h"

#include "call/operation.h"
#include "result/emit.h"

#include "tl/messages.h"

/* ---- status ---- */

static const struct tl_column status_columns[] = {
    TL_COLUMN("lines", "", PROSE, .in = TL_IN_TABLE),
    TL_COLUMN("topic", "topic", WORD, .in = TL_IN_DATA),
    TL_COLUMN("count", "count", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("needs_person", "needs a person", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("text", "what", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("batch", "batch", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("command", "command", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_shape status_shape = {
    "send.status", "Sending", {{.list = true, .columns = status_columns}}};

static const struct tl_hint commands[] = {{"stopped", "tally send start"},
                                          {"held", "tally send --dry-run"},
                                          {"replies", "tally send replies"},
                                          {"unclear", "tally send log --state unclear"},
                                          {"flagged", "tally report violations"},
                                          {"outdated", "tally send pull"},
                                          {"letters", "tally send mailed"},
                                          {"skipped", "tally send waiting"},
                                          {"not_live", "tally send --dry-run"},
                                          {"safety", "tally send replies"},
                                          {"protected", "tally send replies"},
                                          {"overdue", "tally send replies"},
                                          {"due_today", "tally send replies"},
                                          {"outbox", "tally outbox"},
                                          {"fault", "tally send start"},
                                          {"refused", "tally send check"},
                                          {NULL, NULL}};

static struct tl_json *with_command(const struct tl_json *found)
{
    struct tl_json *row = tl_json_keep(found);
    const char *topic = tl_json_get_chars(row, "topic");
    const char *batch = tl_json_get_chars(row, "batch");
    TL_EMPTY_TEXT(command);

    for (const struct tl_hint *at = commands; at->field != NULL; at++)
        if (strcmp(at->field, topic) == 0)
            tl_text_set(&command, "%s%s%s", at->text, batch != NULL ? " " : "",
                        batch != NULL ? batch : "");
    tl_json_set_filled(row, "command", command);
    TL_TEXT(lines, "%s%s%s", tl_json_get_chars(row, "text"), command[0] != '\0' ? "\n    " : "",
            command);
    tl_json_set_str(row, "lines", lines);
    return row;
}

static enum tl_status act_status(struct tl_call *call, struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = tl_send_status(call->ws, tree, why);

    if (status == TL_OK) {
        struct tl_json *rows = tl_json_array();

        for (size_t i = 0; i < tl_json_count(tl_sink_tree_value(tree)); i++)
            tl_json_add(rows, with_command(tl_json_at(tl_sink_tree_value(tree), i)));
        status = tl_emit(call->sink, &status_shape, &rows, why);
    }
    tl_sink_free(tree);
    return status;
}

/* ---- lists ---- */

static const struct tl_hint log_hints[] = {
    {"state", "the states are sent, bounced, undelivered, unclear, unsent, printed, batched, "
              "calling, sending and test"},
    {NULL, NULL}};

static enum tl_status act_show(struct tl_call *call, struct tl_why *why)
{
    const char *out = tl_opt_value(&call->args, "out");

    return tl_message_show(call->ws, call->args.word[0], out, call->sink, why);
}

static const struct tl_opt show_options[] = {
    {"out", "FILE", "also save the words that the ledger commits to, for: tally vault verify"},
    TL_OPT_END};

/* ---- the commands ---- */

const struct tl_cmd tl_send_status_commands[] = {
    {.name = "send status",
     .usage = "",
     .summary = "show what went out today, and what needs a person",
     .example = "tally send status",
     .options = TL_OPTIONS_NONE,
     .act = act_status},
    {.name = "send waiting",
     .usage = "",
     .summary = "list the due steps that were not sent, with the reasons",
     .example = "tally send waiting",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_send_waiting,
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "send log",
     .usage = "[CASE] [--since DATE] [--state STATE]",
     .summary = "list messages, and what became of each",
     .example = "tally send log INV-1001",
     .options = TL_OPTIONS_NONE,
     .hints = log_hints,
     .operation = &tl_op_messages,
     .words = "case",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    TL_CMD_END};

const struct tl_cmd tl_send_show_commands[] = {{.name = "send show",
                                                .usage = "ID [--out FILE]",
                                                .summary = "show the words of a message or a reply",
                                                .example = "tally send show 7k2m9x4q",
                                                .options = show_options,
                                                TL_TAKES(1, 1, "the id of a message or reply"),
                                                .act = act_show},
                                               TL_CMD_END};

const struct tl_cmd tl_send_replies_commands[] = {
    {.name = "send replies",
     .usage = "",
     .summary = "list the replies that wait for a person",
     .more =
         "The most urgent come first, by the intents that their words suggest.  "
         "Each pauses that customer's reminders.  Read it with 'tally send show ID', record what "
         "it says, and end the pause with 'tally send done ID'.",
     .example = "tally send replies",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_replies,
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    TL_CMD_END};
