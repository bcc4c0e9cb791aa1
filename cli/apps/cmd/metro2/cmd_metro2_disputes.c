/* A bureau's dispute, blocks for identity theft, and the certification of a deleted item. */
#include "base/mem.h"
#include "call/operation.h"
#include "client/faults.h"
#include "commands.h"

#include "tl/bureau_disputes.h"
#include "tl/entry.h"

#define SEE_HELP "see: tally metro2 acdv --help"

static const struct tl_opt acdv_options[] = {
    {"control", "NUMBER", "the bureau's control number; ask makes one if there is none"},
    {"furnisher", "MEMBER", "with ask or list: the member that reported the tradeline"},
    {"bureau", "MEMBER", "the bureau that asked, if two use the same control number"},
    {"reason", "WORD",
     "with ask: not_mine, paid, amount, idtheft, bankruptcy, ... (default: other)"},
    {"code", "NNN", "with ask or add: the dispute code of three digits"},
    {"words", "TEXT", "with ask or add: what the consumer said or wrote"},
    {"file", "FILE", "with ask or add: a document from the consumer; repeat it for more"},
    {"outcome", "WORD", "with answer: verified, modified, delete or delete_fraud"},
    {"corrected", "MINOR", "with --outcome modified: the reduction of the balance, in minor units"},
    {"set", "FIELD=VALUE", "with --outcome modified: a field's right value; repeat it for more"},
    {"date", "DATE", "the date it was received or sent (default: today)"},
    {"all", NULL, "with list: also the disputes that are answered"},
    {"to-tell", NULL, "with list: only the results that the consumer has not been told"},
    TL_OPT_MAP,
    TL_PAST_OPTIONS,
    TL_OPT_END};

/* With a control number, the word is a tradeline.  Without, it is the dispute's record. */
static enum tl_status name_read(const struct tl_call *call, struct tl_dispute_name *name,
                                struct tl_why *why)
{
    const char *word = call->args.word[1];

    *name = (struct tl_dispute_name){.control = tl_opt_value(&call->args, "control")};
    if (name->control != NULL) {
        name->tradeline.name = tl_call_case(call, word);
        name->bureau = tl_opt_value(&call->args, "bureau");
        return TL_OK;
    }
    if (strspn(word, "0123456789") != strlen(word) || strspn(word, "0") == strlen(word))
        return tl_why_set(why, TL_ERR_USAGE,
                          "give the control number: --control NUMBER; or name the dispute by its "
                          "record, as the list shows it");
    return tl_opt_word_number(&call->args, 1, "record", &name->dispute, why);
}

static enum tl_status word_read(const struct tl_args *args, const char *option,
                                const struct tl_names *words, uint8_t *out, struct tl_why *why)
{
    const char *word = tl_opt_value(args, option);
    TL_EMPTY_TEXT(known);

    if (word == NULL || tl_name_find(words, tl_bytes_str(word), out))
        return TL_OK;
    for (uint32_t i = 0; i < words->count; i++)
        tl_text_add(&known, "%s%s", i > 0 ? ", " : "", tl_name_of(words, i));
    return tl_why_set(why, TL_ERR_USAGE, "--%s is '%s', but must be one of: %s", option,
                      TL_BRIEF(40, word), known);
}

static enum tl_status run_list(const struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_dispute_filter filter = {.tradeline.furnisher = tl_opt_value(args, "furnisher")};
    enum tl_status status = tl_call_ledger_source(call, &filter.source);

    if (args->words == 2)
        filter.tradeline.name = tl_call_case(call, args->word[1]);
    if (tl_opt_given(args, "all"))
        filter.state = TL_DISPUTES_ALL;
    else if (tl_opt_given(args, "to-tell"))
        filter.state = TL_DISPUTES_TO_TELL;
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    return status == TL_OK ? tl_bureau_dispute_list(call->ws, &filter, call->sink, why) : status;
}

static enum tl_status run_show_or_told(const struct tl_call *call, bool show, struct tl_why *why)
{
    const struct tl_day date = show ? (struct tl_day){} : tl_opt_day(&call->args, "date");
    struct tl_dispute_name name;
    enum tl_status status = name_read(call, &name, why);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    return show ? tl_bureau_dispute_show(call->ws, &name, "metro2-dispute", call->sink, why)
                : tl_bureau_dispute_told(call->ws, &name, date, call->sink, why);
}

static enum tl_status files_read(const struct tl_args *args, struct tl_dispute_papers *papers,
                                 struct tl_file_bytes *files, struct tl_why *why)
{
    for (const char *path; (path = tl_opt_nth(args, "file", papers->file_count)) != NULL;) {
        const size_t at = papers->file_count;
        const enum tl_status status =
            at < TL_DISPUTE_FILES_MAX
                ? tl_file_read(path, TL_DOCUMENT_BYTES_MAX, &files[at], why)
                : tl_why_set(why, TL_ERR_LIMIT, "give at most %u files at once, and add the rest",
                             TL_DISPUTE_FILES_MAX);

        if (status != TL_OK)
            return status;
        papers->name[at] = path;
        papers->content[at] = tl_bytes(files[at].text, files[at].len);
        papers->file_count++;
    }
    return TL_OK;
}

static enum tl_status run_ask_or_add(const struct tl_call *call, bool ask, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_dispute_papers papers = {.code = tl_opt_value(args, "code"),
                                       .words = tl_opt_value(args, "words"),
                                       .received = tl_opt_day(args, "date")};
    struct tl_file_bytes files[TL_DISPUTE_FILES_MAX];
    struct tl_dispute_name name = {};
    uint8_t reason = TL_DISPUTE_OTHER;
    enum tl_status status = ask ? word_read(args, "reason", &tl_dispute_reason_names, &reason, why)
                                : name_read(call, &name, why);

    if (ask)
        name = (struct tl_dispute_name){
            .tradeline = {tl_call_case(call, args->word[1]), tl_opt_value(args, "furnisher")},
            .control = tl_opt_value(args, "control")};
    if (status == TL_OK)
        status = files_read(args, &papers, files, why);
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    if (status == TL_OK)
        status = ask ? tl_bureau_dispute_open(call->ws, &name, reason, &papers, call->sink, why)
                     : tl_bureau_dispute_add(call->ws, &name, &papers, call->sink, why);
    for (size_t i = 0; i < papers.file_count; i++)
        tl_file_bytes_free(&files[i]);
    return status;
}

static enum tl_status corrections_read(const struct tl_args *args, struct tl_json *corrections,
                                       struct tl_why *why)
{
    const char *pair;

    for (size_t i = 0; (pair = tl_opt_nth(args, "set", i)) != NULL; i++) {
        TL_TEXT(field, "%.*s", (int)strcspn(pair, "="), pair);

        if (strchr(pair, '=') == NULL || !tl_utf8_ok(tl_bytes_str(pair)))
            return tl_why_set(why, TL_ERR_USAGE, "--set takes FIELD=VALUE, such as City=Austin");
        if (tl_json_get(corrections, field) != NULL)
            return tl_why_set(why, TL_ERR_USAGE, "--set gives %s twice", TL_BRIEF(40, field));
        tl_json_set_str(corrections, field, strchr(pair, '=') + 1);
    }
    return TL_OK;
}

static enum tl_status run_answer(const struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_json *corrections = tl_json_object();
    struct tl_dispute_answer answer = {.corrections = corrections,
                                       .date = tl_opt_day(args, "date")};
    struct tl_dispute_name name;
    enum tl_status status = name_read(call, &name, why);

    if (status == TL_OK && !tl_opt_given(args, "outcome"))
        status =
            tl_why_set(why, TL_ERR_USAGE, "give the result of the investigation: --outcome WORD");
    if (status == TL_OK)
        status = word_read(args, "outcome", &tl_acdv_outcome_names, &answer.outcome, why);
    if (status == TL_OK)
        status = tl_opt_between(args, "corrected", (struct tl_bounds){0, INT64_MAX}, 0,
                                &answer.corrected_minor);
    if (status == TL_OK)
        status = corrections_read(args, corrections, why);
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    if (status == TL_OK)
        status = tl_bureau_dispute_answer(call->ws, &name, &answer, call->sink, why);
    tl_json_free(corrections);
    return status;
}

static enum tl_status run_acdv(struct tl_call *call, struct tl_why *why)
{
    const char *word = call->args.words > 0 ? call->args.word[0] : "list";
    const bool named = call->args.words == 2;

    if (strcmp(word, "list") == 0)
        return run_list(call, why);
    if (named && (strcmp(word, "ask") == 0 || strcmp(word, "add") == 0))
        return run_ask_or_add(call, strcmp(word, "ask") == 0, why);
    if (named && (strcmp(word, "show") == 0 || strcmp(word, "told") == 0))
        return run_show_or_told(call, strcmp(word, "show") == 0, why);
    if (named && strcmp(word, "answer") == 0)
        return run_answer(call, why);
    return tl_failed(why, TL_ERR_USAGE, SEE_HELP,
                     "expected list, ask ACCOUNT, or show, add, answer or told with a dispute");
}

static const struct tl_opt document_options[] = {TL_OPT_OUT, TL_BOOK_OPTIONS, TL_OPT_END};

static const struct tl_hint dispute_hints[] = {
    {"control", "pass on more with: tally metro2 acdv add DISPUTE"},
    {"dispute", "see: tally metro2 acdv list --all"},
    {NULL, NULL}};

const struct tl_cmd tl_metro2_disputes_commands[] = {
    {.name = "metro2 acdv",
     .usage = "[list | ask ACCOUNT | show|add|answer|told DISPUTE]",
     .summary = "list, record and answer bureau disputes (ACDV)",
     .more = "ACCOUNT is the account number as it was reported, or a case. DISPUTE is the record "
             "that `list` shows, or an ACCOUNT with --control. `list` also takes an ACCOUNT.\n\n"
             "A bureau opens a dispute with `ask`, which flags the tradeline and starts the "
             "deadline of 15 USC 1681s-2(b). It passes on more with `add`, and records with `told` "
             "that the consumer has the result. A furnisher uses `ask` for a bureau outside the "
             "ledger.\n\n"
             "Only the member that reported the tradeline can `answer`. It exits with status 6 if "
             "no such dispute is open. The next file has any correction. To send it sooner, run: "
             "tally metro2 export --aud --only CASE.",
     .example = "tally metro2 acdv ask 4711 --control 990017 --reason paid --file letter.pdf\n"
                "tally metro2 acdv answer 4711 --control 990017 --outcome modified \\\n"
                "    --set DateOpened=2025-11-03",
     .options = acdv_options,
     .hints = dispute_hints,
     .reads = true,
     TL_TAKES(0, 2, ""),
     .act = run_acdv},
    {.name = "metro2 document",
     .usage = "DISPUTE N --out FILE",
     .summary = "save a document that a consumer sent with a dispute",
     .more = "`tally metro2 acdv show` lists the documents. The read is logged.",
     .example = "tally metro2 document 1042 1 --out letter.pdf",
     .options = document_options,
     .hints = dispute_hints,
     .operation = &tl_op_bureau_dispute_document,
     .words = "dispute document",
     TL_BINDINGS(TL_FIXED("purpose", "metro2-dispute"))},
    {.name = "metro2 block",
     .usage = "ACCOUNT [--date DATE]",
     .summary = "block a tradeline for identity theft",
     .more = "The debt is recalled, and is no longer collected, sold, placed or reported "
             "(15 USC 1681c-2). A furnisher records this for a bureau outside the ledger.",
     .operation = &tl_op_tradeline_block,
     .words = "tradeline"},
    {.name = "metro2 rescind",
     .usage = "ACCOUNT [--date DATE]",
     .summary = "rescind a bureau's block for identity theft",
     .more =
         "The hold ends, unless another bureau's block or a furnisher's finding of fraud stands.",
     .operation = &tl_op_tradeline_rescind,
     .words = "tradeline"},
    {.name = "metro2 barred",
     .usage = "",
     .summary = "list the deleted items that need a certification",
     .more = "No file reports them until you certify them with `tally metro2 certify`.",
     .operation = &tl_op_barred_tradelines},
    {.name = "metro2 certify",
     .usage = "ACCOUNT [--not-fraud] [--date DATE]",
     .summary = "certify a deleted item, so that it is reported again",
     .more = "You state that the item is complete and accurate (15 USC 1681i(a)(5)(B)). The next "
             "file reports it.",
     .operation = &tl_op_tradeline_certify,
     .words = "tradeline"},
    TL_CMD_END};
