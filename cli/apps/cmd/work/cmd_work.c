/* Lists the work that is due, or exports it for a vendor. */
#include "commands.h"

#include "tl/worklist.h"

#include "call/operation.h"

#include <sys/utsname.h>
#include <unistd.h>

static const struct tl_opt options[] = {
    {"kind", "KIND",
     "only this kind: call, reminder, predue_reminder, demand, notice, debit, campaign, review, "
     "legal_review, settlement_offer, dispute_answer, bureau_dispute, bureau_update, complaint, "
     "negative_notice, court (can be repeated)"},
    {"limit", "N", "at most this many rows"},
    {"for", "CHANNEL", "export for a vendor: letters, calls or email"},
    {"deadline", "DAYS",
     "with --for letters: the days to pay that a demand or offer gives (default: the policy's, or "
     "14; offers 30)"},
    {"again", NULL, "with --for: include what was exported before and has no result"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"again", "to export them again, add --again"},
    {"kinds", "check --kind; the command's --help lists the kinds"},
    {"open_days", "to close them, run: tally day close --catch-up"},
    {"waive", "to waive one: tally submit RECORD --case CASE --date DATE --set act=KIND"},
    {"inbox", "see: tally bank inbox"},
    {"covered", "they get no letter; to use their credit, run: tally customer apply CUSTOMER"},
    {"unmatched", "to protect them on the ledger, run: tally person match"},
    {"letterhead", "set it, and export again: tally letterhead --name NAME --address ADDRESS"},
    {"disclosure", "give your counsel's words: tally letterhead --state US-XX --disclosure TEXT"},
    {"preview", "add --csv or --json to export the list with all its fields"},
    {NULL, NULL}};

static enum tl_status filter_read(const struct tl_args *args, struct tl_work_filter *filter,
                                  struct tl_why *why)
{
    const char *word;
    int64_t limit = 0;
    enum tl_status status =
        tl_opt_between(args, "limit", (struct tl_bounds){0, INT64_MAX}, 0, &limit);

    filter->limited = tl_opt_given(args, "limit");
    filter->limit = (uint64_t)limit;
    for (size_t i = 0; status == TL_OK && (word = tl_opt_nth(args, "kind", i)) != NULL; i++) {
        uint8_t kind;

        if (!tl_work_kind_find(tl_bytes_str(word), &kind))
            return tl_why_field(why, TL_ERR_USAGE, "kinds", "unknown kind of work '%s'", word);
        filter->kinds |= TL_WORK_KIND(kind);
    }
    return status;
}

static enum tl_status export_read(const struct tl_args *args, struct tl_export_request *request,
                                  struct tl_why *why)
{
    const char *word = tl_opt_value(args, "for");
    int64_t days = 0;
    enum tl_status status = TL_OK;

    if (strcmp(word, "calls") == 0)
        request->way = TL_WAY_CALLS;
    else if (strcmp(word, "email") == 0)
        request->way = TL_WAY_EMAIL;
    else if (strcmp(word, "letters") != 0)
        return tl_why_set(why, TL_ERR_USAGE, "unknown channel '%s': use letters, calls or email",
                          word);
    else if (tl_opt_given(args, "deadline"))
        status = tl_opt_between(args, "deadline", (struct tl_bounds){1, 365}, 1, &days);
    request->deadline_days = (uint32_t)days;
    request->again = tl_opt_given(args, "again");
    return status == TL_OK ? tl_opt_all_read(args) : status;
}

/* A table is a preview; CSV and JSON are the export. */
static enum tl_status export_list(struct tl_call *call, const struct tl_work_filter *filter,
                                  struct tl_why *why)
{
    struct tl_export_request request = {.filter = *filter};
    struct tl_export *export;
    struct utsname machine;
    TL_EMPTY_TEXT(user);
    enum tl_status status = export_read(&call->args, &request, why);

    if (status != TL_OK)
        return status;
    if (uname(&machine) >= 0) {
        tl_text_set(&user, "%lu@%s", (unsigned long)getuid(), machine.nodename);
        request.requester = user;
    }
    if (call->out.format == TL_OUT_TABLE)
        return tl_export_preview(call->ws, &request, call->sink, why);
    status = tl_export_prepare(call->ws, &request, call->sink, &export, why);
    return status == TL_OK ? tl_export_confirm(export, why) : status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_work_filter filter = {0};
    enum tl_status status = filter_read(&call->args, &filter, why);

    if (status == TL_OK && tl_opt_given(&call->args, "for"))
        return export_list(call, &filter, why);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_work_list(call->ws, &filter, call->sink, why) : status;
}

static const struct tl_hint next_hints[] = {
    {"open_days", "to close them, run: tally day close --catch-up"},
    {"no_rule", "to see what each rule waits for, run: tally case why CASE"},
    {"set_aside", "their owner corrects the policy, and then runs: tally policy move"},
    {NULL, NULL}};

const struct tl_cmd tl_work_commands[] = {
    {.name = "work",
     .usage = "[--kind KIND]... [--for CHANNEL]",
     .summary = "list the work that is due, or export it for a vendor",
     .more = "Lists what your policies require, by kind, as of the last closed business day.  An\n"
             "item leaves the list once the ledger records it as done.  An unanswered call is due\n"
             "again the next day.  A case that is placed with an agency is on that agency's list.\n"
             "With --for and --csv or --json, the rows are exported: other users do not get them.",
     .example = "tally work\ntally work --for calls --csv > calls.csv",
     .options = options,
     .hints = hints,
     .act = act},
    TL_CMD_END};

const struct tl_cmd tl_work_next_commands[] = {
    {.name = "work next",
     .usage = "",
     .summary = "list every open debt with its next step or reason to wait",
     .more = "Lists the debts that you own or hold, earliest step first.  With --csv or --json,\n"
             "each row also says who takes the step, and which rule asks for it.",
     .example = "tally work next",
     .hints = next_hints,
     .operation = &tl_op_work_next},
    TL_CMD_END};

const struct tl_cmd tl_work_approvals_commands[] = {
    {.name = "work approvals",
     .usage = "",
     .summary = "list proposals, suits and offers that need your approval",
     .more =
         "Lists policies, state rule tables and membership changes that other members\n"
         "proposed; debts that a person may release for suit; consumers' counteroffers; debts\n"
         "offered to you; and other owners' reports about a person.  With --json, each item has\n"
         "the command that answers it.",
     .example = "tally work approvals",
     .operation = &tl_op_approvals},
    TL_CMD_END};
