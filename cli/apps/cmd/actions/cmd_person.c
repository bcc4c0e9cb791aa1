/* What staff learn about a consumer, and which debts are one person's. */
#include "call/entry_options.h"
#include "commands.h"
#include "target_options.h"

#include "tl/consumer.h"

#define DEBTOR_OPTION                                                                              \
    {                                                                                              \
        "debtor", "N", "a joint debtor, counted from 1 (default: the first debtor)"                \
    }

static const struct tl_hint hints[] = {
    {"address", "store the new one on each debt: tally vault put NUMBER --add --field street=..."},
    {"chapter", "check --chapter"},
    {"debtor", "check --debtor"},
    {"key_file", "all members pass one file, made by `tally person key`, with --person-key"},
    {"kind", "say which with --invoice or --customer"},
    {"not_personal", "if it is not personal data, add --not-personal"},
    {"on", "check --date"},
    {"question", "add --question, and --debtor N if joint; see: tally person questions"},
    {"ref", "give each entry a reference of its own with --ref"},
    {"report", "name one with --report N, and --debtor N if joint; see: tally person waiting"},
    {"since", "check --since"},
    {"until", "check --until"},
    {"when", "add --at, like --at 2026-09-01T10:00-05:00"},
    {NULL, NULL}};

static enum tl_status who_read(const struct tl_args *args, struct tl_consumer_target *who)
{
    int64_t debtor = 0;
    const enum tl_status status =
        tl_opt_given(args, "debtor")
            ? tl_opt_between(args, "debtor", (struct tl_bounds){1, 99}, 0, &debtor)
            : TL_OK;

    *who = (struct tl_consumer_target){tl_arg_target(args), (uint32_t)debtor};
    return status;
}

/* ---- hours, moves and third parties ---- */

static const struct tl_opt locate_options[] = {
    {"at", "MOMENT", "the local time of the call, with its offset: 2026-09-01T10:00-05:00"},
    {"asked-back", NULL, "the third party had asked to be called again"},
    DEBTOR_OPTION,
    {"ref", "REF", "your reference; a repeat has no effect"},
    {"not-personal", NULL, "the reference only looks like personal data"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status act_locate(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_consumer_locate_request request = {.party = args->word[1],
                                                 .asked_back = tl_opt_given(args, "asked-back")};
    uint8_t outcome = 0;
    enum tl_status status = who_read(args, &request.who);

    if (status == TL_OK)
        status = tl_arg_choice(args->word[2], &tl_contact_outcome_names, &outcome);
    if (status == TL_OK)
        status = tl_opt_when(args, &request.when);
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    request.outcome = outcome;
    return status == TL_OK ? tl_consumer_locate(call->ws, &request, call->sink, why) : status;
}

/* ---- which debts are one person's ---- */

static const struct tl_opt match_options[] = {
    {"person-key", "FILE", "the consortium's key, to match with other members' debts"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status act_match(struct tl_call *call, struct tl_why *why)
{
    return tl_consumer_match(call->ws, tl_opt_value(&call->args, "person-key"), call->sink, why);
}

static enum tl_status act_separate(struct tl_call *call, struct tl_why *why)
{
    struct tl_consumer_target who;
    enum tl_status status = who_read(&call->args, &who);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_consumer_separate(call->ws, &who, call->sink, why) : status;
}

static enum tl_status act_key(struct tl_call *call, struct tl_why *why)
{
    return tl_consumer_key_create(call->args.word[0], why);
}

/* ---- the commands ---- */

static const struct tl_hint export_hints[] = {
    {"name", "give the number of one of the person's debts, and not a customer number"},
    {NULL, NULL}};

const struct tl_cmd tl_person_report_commands[] = {
    {.name = "person report",
     .usage = "NUMBER FACT",
     .summary = "record a death, a bankruptcy, an opt-out or the like",
     .more =
         "FACT is deceased, bankrupt, military, identity-theft, stop-calling, stop-email, "
         "stop-texts, stop-letters, wrong-number, cease (in writing) or attorney. The first four "
         "also stop other owners' contact with the person, until they answer. The next five count "
         "for all that you "
         "collect from the person. For a bankruptcy, --date is the day of filing.",
     .example = "tally person report INV-1001 bankrupt --chapter 13 --date 2026-03-02",
     .hints = hints,
     .operation = &tl_op_consumer_report,
     .words = "case fact"},
    {.name = "person undo",
     .usage = "NUMBER FACT error|ended|disproved",
     .summary = "end a protection that was an error or is over",
     .more =
         "error takes back your own report. ended means that the consumer withdrew the request, "
         "the court dismissed the case, the service or representation is over, or you have a new "
         "phone number. disproved means that you checked the report, whoever made it.",
     .example = "tally person undo INV-1001 stop-calling ended",
     .hints = hints,
     .operation = &tl_op_consumer_undo,
     .words = "case fact reason"},
    {.name = "person export",
     .usage = "NUMBER --purpose WORD",
     .summary = "list all that is stored about a person",
     .more =
         "It covers every debt of that customer or person. Check who asks, and read the result, "
         "before you send it. See docs/guides/privacy.md.",
     .example = "tally person export INV-1001 --purpose privacy-request --csv",
     .hints = export_hints,
     .operation = &tl_op_person_export,
     .words = "case"},
    {.name = "person waiting",
     .usage = "",
     .summary = "list other owners' reports that wait for your answer",
     .more = "A death, bankruptcy, military service or identity theft that was recorded on another "
             "owner's debt stops contact on yours, and changes nothing else. Check it, then run "
             "`tally person confirm` or `tally person reject`.",
     .example = "tally person waiting",
     .operation = &tl_op_consumer_waiting},
    {.name = "person confirm",
     .usage = "NUMBER",
     .summary = "confirm another owner's report about a consumer",
     .more = "The report then counts as your own, on all of the owner's debts of that person. "
             "With --report, nothing is confirmed if the report has changed since you listed it.",
     .example = "tally person confirm INV-1001 --report 1",
     .hints = hints,
     .operation = &tl_op_consumer_confirm,
     .words = "case"},
    {.name = "person reject",
     .usage = "NUMBER",
     .summary = "reject another owner's report about a consumer",
     .more = "Contact resumes on all of the owner's debts of that person. The report does not come "
             "back if it is repeated unchanged.",
     .example = "tally person reject INV-1001 --report 1",
     .hints = hints,
     .operation = &tl_op_consumer_reject,
     .words = "case"},
    TL_CMD_END};

const struct tl_cmd tl_person_hours_commands[] = {
    {.name = "person hours",
     .usage = "NUMBER FROM-TO|none",
     .summary = "record consent to contact outside the usual hours",
     .more = "The hours are the consumer's local time. The consent is for your member only.",
     .example = "tally person hours C-204 06:00-07:30 --until 2026-03-31",
     .hints = hints,
     .operation = &tl_op_consumer_hours,
     .words = "case hours"},
    {.name = "person moved",
     .usage = "NUMBER STATE",
     .summary = "record a move to another state",
     .more =
         "The new state's rules and licenses apply to all of the person's debts that you own or "
         "hold.  For New York City, give NYC.  Store the new address first: the hours for contacts "
         "then suit the new state and the phone numbers in the vault.",
     .example = "tally person moved C-204 NY",
     .hints = hints,
     .operation = &tl_op_consumer_move,
     .words = "case state"},
    {.name = "person locate",
     .usage = "NUMBER LABEL RESULT --at MOMENT",
     .summary = "record a call to a third party to find the consumer",
     .more =
         "A collector may reach each third party once. LABEL says which one it is: neighbor, "
         "relative, employer, friend or other, with a number. RESULT is conversation, no_answer, "
         "busy, voicemail, wrong_person or not_in_service.",
     .example = "tally person locate INV-1001 neighbor-1 conversation \\\n"
                "  --at 2026-09-01T10:00-05:00",
     .options = locate_options,
     .hints = hints,
     TL_TAKES(3, 3, "an account number, a label like neighbor-1, and the call's result"),
     .act = act_locate},
    TL_CMD_END};

const struct tl_cmd tl_person_questions_commands[] = {
    {.name = "person questions",
     .usage = "",
     .summary = "list the questions about people, with both records",
     .more = "A debtor who may be a protected person waits for your answer. You are also asked "
             "about protections that came by a wrong tie, and whether a cease request or an "
             "attorney covers the consumer's other debts.",
     .example = "tally person questions",
     .operation = &tl_op_person_questions},
    {.name = "person answer",
     .usage = "NUMBER yes|no",
     .summary = "answer a question about a person",
     .more = "The answer lasts, also for the person's other and later debts. After a wrong tie, "
             "no undoes the protections that were listed.",
     .example = "tally person answer INV-1001 no",
     .hints = hints,
     .operation = &tl_op_person_answer,
     .words = "case answer"},
    {.name = "person match",
     .usage = "[--person-key FILE]",
     .summary = "tie together the debts of each person",
     .more =
         "Your own debts are matched as they arrive, so it is needed only for the consortium's "
         "key. It reads each open debt's person from the vault, and puts only keys on the ledger.",
     .example = "tally person match --person-key person.key",
     .options = match_options,
     .hints = hints,
     .act = act_match},
    {.name = "person separate",
     .usage = "NUMBER",
     .summary = "untie a debt from another person's debts",
     .more = "The debt keeps its holds. End those that were not this person's with `tally person "
             "undo`.",
     .example = "tally person separate INV-1001",
     .options = TL_OPTIONS(DEBTOR_OPTION, TL_ENTRY_DAY_OPTIONS),
     .hints = hints,
     TL_TAKES(1, 1, "an account number"),
     .act = act_separate},
    {.name = "person key",
     .usage = "FILE",
     .summary = "create the consortium's key for matching people",
     .more =
         "One member creates it, and hands it to the creditors and agencies over a secure "
         "channel. Whoever has it and the ledger can test whether a known person has debts there.",
     .example = "tally person key person.key",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(1, 1, "a file name"),
     .act = act_key},
    TL_CMD_END};
