/* What staff decide about messages: the switch, replies, addresses, letters and unclear ones. */
#include "commands.h"

#include "base/json_raw.h"
#include "base/today.h"
#include "call/operation.h"
#include "messages/mailing_time.h"
#include "operations/input.h"
#include "result/emit.h"

#include "tl/assistant.h"

/* ---- replies and addresses ---- */

static enum tl_status act_done(struct tl_call *call, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < call->args.words && status == TL_OK; i++)
        status = tl_reply_done(call->ws, call->args.word[i], why);
    return tl_call_done(call, status, "Done. Reminders go on, unless another reply waits.", why);
}

static enum tl_status act_answer(struct tl_call *call, struct tl_why *why)
{
    return tl_call_done(call, tl_ask_answer(call->ws, call->args.word[0], call->args.word[1], why),
                        "The debtor can read your answer on the portal.", why);
}

static enum tl_status act_opt_out(struct tl_call *call, struct tl_why *why)
{
    const char *address = call->args.word[0];

    if (tl_opt_given(&call->args, "undo"))
        return tl_call_done(call, tl_address_stop(call->ws, address, false, why),
                            "The address is off the stop list. End an opt-out on the ledger with:\n"
                            "    tally person undo CASE stop-email ended      (or stop-texts)",
                            why);
    return tl_call_done(call,
                        tl_call_operate(call, &tl_op_address_stop,
                                        TL_OBJECT(TL_TREE("address", tl_json_raw(address))),
                                        TL_UNSEEN, why),
                        "The address is on the stop list, for all debts.", why);
}

static const struct tl_opt opt_out_options[] = {
    {"undo", NULL, "take it off the stop list, also after a bounce"}, TL_OPT_END};

/* ---- letters and unclear messages ---- */

static enum tl_status act_mailed(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("done", "done", PROSE), TL_COLUMN_END};
    const bool mailed = !tl_opt_given(&call->args, "discarded");
    struct tl_batch_request request = {.batch = call->args.word[0], .end = TL_LETTERS_CANCELED};
    const char *time = NULL;
    uint64_t count = 0;
    char text[128];
    enum tl_status status;

    if (mailed) {
        request.end = TL_LETTERS_MAILED;
        request.date = tl_opt_day(&call->args, "date");
        /* Letters that left on an earlier day cannot be pulled. */
        request.only_current = !tl_opt_given(&call->args, "all") &&
                               (!request.date.given || request.date.days >= tl_today());
        time = tl_opt_value(&call->args, "time");
    }
    status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_letters_end_at(call->ws, &request, time, &count, why);
    if (mailed)
        status = tl_op_recorded(call->ws, status, TL_UNSEEN, why);
    if (status != TL_OK && (status != TL_ERR_PARTIAL || why->text[0] != '\0'))
        return status;
    TL_FORMAT(text, "Letters %s: %" PRIu64 "%s",
              mailed ? "recorded as mailed" : "that are due again", count,
              mailed ? "." : ". Delete the file.");
    tl_out_one(&call->out, columns, TL_OBJECT(TL_STR("done", text)));
    return status;
}

static const struct tl_opt mailed_options[] = {
    {"date", "DATE", "the day you mailed them (default: today)"},
    {"all", NULL, "outdated letters were mailed too"},
    {"time", "HH:MM", "when they left, to show that this was before news of the same day"},
    {"discarded", NULL, "none was mailed: the next pass writes them again"},
    TL_OPT_END};
static const struct tl_hint mailed_hints[] = {
    {"batch", "see which wait with: tally send status"},
    {"outdated",
     "take them out with: tally send pull BATCH; if they are in the mail already, add --all, "
     "and say with --time when they left"},
    {NULL, NULL}};

static enum tl_status act_pull(struct tl_call *call, struct tl_why *why)
{
    return tl_letters_pull(call->ws, call->args.word[0], call->sink, why);
}

static enum tl_status act_resolve(struct tl_call *call, struct tl_why *why)
{
    const char *verdict = call->args.word[call->args.words - 1u];
    const bool sent = strcmp(verdict, "sent") == 0;
    bool flagged = false;
    enum tl_status status = TL_OK;

    if (!sent && strcmp(verdict, "unsent") != 0)
        return tl_why_set(why, TL_ERR_USAGE, "the last word must be 'sent' or 'unsent'");
    for (size_t i = 0; i + 1u < call->args.words && (status == TL_OK || status == TL_ERR_PARTIAL);
         i++) {
        status =
            tl_call_operate(call, &tl_op_message_resolve,
                            TL_OBJECT(TL_STR("message", call->args.word[i]), TL_BOOL("sent", sent)),
                            TL_UNSEEN, why);
        flagged = flagged || status == TL_ERR_PARTIAL;
    }
    return tl_call_done(call, status == TL_OK && flagged ? TL_ERR_PARTIAL : status,
                        sent ? "Recorded as sent." : "It is due again.", why);
}

/* ---- the commands ---- */

const struct tl_cmd tl_send_stop_commands[] = {
    {.name = "send stop",
     .usage = "",
     .summary = "stop all messages at once",
     .more = "A pass that is under way ends after its present message.  Replies and opt-outs are "
             "still read.  The command works while the node is down.",
     .example = "tally send stop",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_send_switch,
     TL_BINDINGS(TL_FIXED("on", "false")),
     .done = "Sending is stopped until you run: tally send start"},
    {.name = "send start",
     .usage = "",
     .summary = "let messages go out again after a stop or a fault",
     .example = "tally send start",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_send_switch,
     TL_BINDINGS(TL_FIXED("on", "true")),
     .done = "Sending goes on with the next pass, if send.yaml is live and tally automation shows "
             "no other hold."},
    TL_CMD_END};

const struct tl_cmd tl_send_done_commands[] = {
    {.name = "send done",
     .usage = "ID...",
     .summary = "say that you dealt with a reply, so reminders go on",
     .more =
         "First record what the reply says, such as a dispute, a promise or a request to stop.  "
         "If it says that a debt is paid: "
         "tally submit RECORD --case CASE --set act=says_paid",
     .example = "tally send done 4f0c21ab",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(1, TL_ARGS_MAX, "the id of a reply"),
     .act = act_done},
    {.name = "send answer",
     .usage = "ID TEXT",
     .summary = "answer what a debtor wrote on the portal",
     .more = "The debtor reads the answer after signing in, and the sender says by email that it "
             "waits.  The reply is then done, so first record what it says.",
     .example = "tally send answer 4f0c21ab \"We have corrected the fee.\"",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(2, 2, "the id of a reply, and your answer in quotes"),
     .act = act_answer},
    TL_CMD_END};

const struct tl_cmd tl_send_undo_commands[] = {
    {.name = "send undo",
     .usage = "ID",
     .summary = "take back what the assistant did for a reply",
     .more = "It releases the assistant's holds, withdraws its disputes, and lifts its stop of an "
             "address.  Only the debtor can start automatic payments again.",
     .example = "tally send undo 4f0c21ab",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_reply_undo,
     .words = "reply",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command")),
     .done = "Undone. The reply waits until you mark it done."},
    TL_CMD_END};

const struct tl_cmd tl_send_opt_out_commands[] = {
    {.name = "send opt-out",
     .usage = "ADDRESS [--undo]",
     .summary = "stop all messages to an email address or phone number",
     .more =
         "For a number, texts and recorded calls stop.  The command works while the node is down.",
     .example = "tally send opt-out pat@example.com\ntally send opt-out '(518) 555-0142'",
     .options = opt_out_options,
     TL_TAKES(1, 1, "an email address or a phone number"),
     .act = act_opt_out},
    {.name = "send pull",
     .usage = "BATCH",
     .summary = "take outdated letters out of a batch before you mail it",
     .more =
         "Lists the letters that a payment, dispute, hold, promise or reply has overtaken, and "
         "records them as not sent.  Destroy them.  The next pass writes those that are still due.",
     .example = "tally send pull letters-2026-03-02-0900-4c1f.pdf",
     .options = TL_OPTIONS_NONE,
     .hints = mailed_hints,
     TL_TAKES(1, 1, "a batch of letters"),
     .act = act_pull},
    {.name = "send mailed",
     .usage = "BATCH [--date DATE] [--time HH:MM] [--all] [--discarded]",
     .summary = "record that you mailed a batch of letters",
     .example = "tally send mailed letters-2026-03-02-0900-4c1f.pdf",
     .options = mailed_options,
     .hints = mailed_hints,
     TL_TAKES(1, 1, "a batch of letters"),
     .act = act_mailed},
    {.name = "send resolve",
     .usage = "ID... sent|unsent",
     .summary = "say whether an unclear message left",
     .more = "Look for its id in the log of your mail server, or for its time in your provider's.",
     .example = "tally send resolve 7k2m9x4q sent",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(2, TL_ARGS_MAX, "an id, and 'sent' or 'unsent'"),
     .act = act_resolve},
    TL_CMD_END};
