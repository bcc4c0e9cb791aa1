/* The commands that look at one case. */
#include "call/operation.h"
#include "commands.h"

#include "tl/case_timeline.h"
#include "tl/cases.h"

static const struct tl_opt options[] = {TL_OPT_MAP, TL_OPT_TO, TL_OPT_END};
static const struct tl_opt statement_options[] = {
    TL_OPT_MAP,
    {"since", "DATE", "postings from this day on, with the earlier balance brought forward"},
    TL_PAST_OPTIONS,
    TL_OPT_END};
#define RECORD_HINT "the first column of `tally case history` has the record numbers"
static const struct tl_hint hints[] = {
    {"leaf", RECORD_HINT}, {"record", RECORD_HINT}, {NULL, NULL}};

static enum tl_status timeline(struct tl_call *call, struct tl_why *why)
{
    const struct tl_story_request request = {.name = tl_call_case(call, call->args.word[0])};

    return tl_case_story(call->ws, &request, call->sink, why);
}

static enum tl_status explain(struct tl_call *call, struct tl_why *why)
{
    struct tl_explain_request request = {.name = tl_call_case(call, call->args.word[0])};
    enum tl_status status;

    if (call->args.words == 1) {
        status = tl_opt_all_read(&call->args);
        return status == TL_OK ? tl_cases_why(call->ws, &request.name, call->sink, why) : status;
    }
    status = tl_opt_word_number(&call->args, 1, "record", &request.leaf, why);
    if (status == TL_OK)
        status = tl_call_ledger_source(call, &request.source);
    return status == TL_OK ? tl_cases_explain(call->ws, &request, call->sink, why) : status;
}

static enum tl_status statement(struct tl_call *call, struct tl_why *why)
{
    struct tl_statement_request request = {.name = tl_call_case(call, call->args.word[0]),
                                           .since = tl_opt_day(&call->args, "since")};
    enum tl_status status = tl_call_ledger_source(call, &request.source);

    if (status == TL_OK)
        status = tl_cases_statement(call->ws, &request, call->sink, why);
    if (status == TL_OK && call->out.format == TL_OUT_TABLE)
        tl_note("To get the proof of one line: tally receipt get RECORD");
    return status;
}

const struct tl_cmd tl_case_show_commands[] = {
    {.name = "case show",
     .usage = "CASE [--map FILE]",
     .summary = "show a case: stage, holder, balance, dates",
     .more = "CASE is the client account number that was imported, or the case id (32 hex digits).",
     .example = "tally case show 4711 --map portfolio.yaml",
     .options = options,
     .reads = true,
     .operation = &tl_op_case,
     .words = "case"},
    {.name = "case history",
     .usage = "CASE [--map FILE]",
     .summary = "list every entry and decision of a case, oldest first",
     .options = options,
     .reads = true,
     .operation = &tl_op_case_history,
     .words = "case"},
    {.name = "case timeline",
     .usage = "CASE [--map FILE]",
     .summary = "tell what happened to a case in sentences, newest first",
     .more =
         "It leaves out bookkeeping, notes and the words of messages.  With --json or --csv, a\n"
         "decision also has the conditions of its rule.",
     .options = options,
     TL_TAKES(1, 1, "the case"),
     .act = timeline},
    {.name = "case why",
     .usage = "CASE [RECORD] [--map FILE]",
     .summary = "explain what the rules did to a case, or one decision",
     .more =
         "RECORD is the number of a decision in `tally case history`.  With it, the command shows\n"
         "the facts behind that decision, the rule with its source and policy version, what the\n"
         "rule found that day, and what would have prevented it.  To do so it replays the whole\n"
         "ledger of a node.  With --ledger, it answers at once from what the audit saw.",
     .example = "tally case why 4711 1302 --map portfolio.yaml",
     .options = TL_OPTIONS(TL_OPT_MAP, TL_PAST_OPTIONS),
     .hints = hints,
     .reads = true,
     TL_TAKES(1, 2, "the case"),
     .act = explain},
    {.name = "case statement",
     .usage = "CASE [--since DATE] [--ledger PATH] [--height N]",
     .summary = "print a case's account: every posting, with the balance",
     .more =
         "The statement shows the parties, terms and interest.  Each posting has its date, record\n"
         "number, author or rule, its amounts by bucket, and the balance after it.  Other events\n"
         "follow.  The command checks the members' signatures on the case's records.  With\n"
         "--height, or if a record does not state what it did to the balances, it\n"
         "audits the whole ledger.  It fails if the postings do not add up to the balances that\n"
         "the members agreed on.  --csv prints only the postings.",
     .example = "tally case statement 4711 --map portfolio.yaml --since 2026-01-01 --csv",
     .options = statement_options,
     .reads = true,
     TL_TAKES(1, 1, "the case"),
     .act = statement},
    TL_CMD_END};
