/* tally import list and tally import undo. */
#include "commands.h"

#include "call/prompt.h"

#include "tl/runs.h"

static const struct tl_opt undo_options[] = {
    {"yes", NULL, "record without asking"},
    {"dry-run", NULL, "show what would be reversed, but record nothing"},
    {"allow-later", NULL, "also withdraw cases that have later entries, such as letters"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint hints[] = {{"run", "see: tally import list"},
                                       {"allow_later", "to withdraw them too, add --allow-later"},
                                       {NULL, NULL}};

static enum tl_status list(struct tl_call *call, struct tl_why *why)
{
    return tl_runs(call->ws, call->sink, why);
}

static enum tl_status decide(struct tl_call *call, enum tl_consent consent, struct tl_undo *plan,
                             struct tl_why *why)
{
    const uint64_t count = tl_undo_count(plan);
    const bool show_first = consent != TL_CONSENT_GIVEN;
    enum tl_status status = show_first ? tl_undo_show(plan, call->sink, why) : TL_OK;
    enum tl_status verdict;

    if (status != TL_OK || consent == TL_CONSENT_DRY_RUN)
        return status;
    if (show_first && (consent != TL_CONSENT_ASK || !tl_ask_yes("Undo this run?")))
        return tl_call_unconfirmed(consent);
    verdict = tl_undo_apply(plan, why);
    if ((verdict == TL_OK || verdict == TL_ERR_PARTIAL) &&
        (!show_first || tl_undo_count(plan) != count))
        status = tl_undo_show(plan, call->sink, why);
    return status == TL_OK ? verdict : status;
}

static enum tl_status undo(struct tl_call *call, struct tl_why *why)
{
    struct tl_undo_request request = {.allow_later = tl_opt_given(&call->args, "allow-later")};
    const enum tl_consent consent = tl_call_consent(call);
    struct tl_undo *plan = NULL;
    uint64_t run = 0;
    enum tl_status status = tl_opt_word_number(&call->args, 0, "run", &run, why);

    request.run = (int64_t)run;
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_undo_plan(call->ws, &request, &plan, why);
    if (status == TL_OK)
        status = decide(call, consent, plan, why);
    tl_undo_free(plan);
    return status;
}

const struct tl_cmd tl_import_list_commands[] = {
    {.name = "import list",
     .usage = "[options]",
     .summary = "list the imports and reconciled lists",
     .example = "tally import list",
     .options = TL_OPTIONS_NONE,
     .act = list},
    {.name = "import undo",
     .usage = "RUN [--yes | --dry-run] [options]",
     .summary = "reverse an import or a reconciled list",
     .more =
         "The command shows the run's entries and, when you confirm, records entries that reverse\n"
         "them.  The same file can then be imported again.  It exits with status 2 if it needs a\n"
         "confirmation, and 8 if some entries cannot be undone, such as letters that were sent.",
     .example = "tally import undo 7",
     .options = undo_options,
     .hints = hints,
     TL_TAKES(1, 1, "the run's number, from 'tally import list'"),
     .act = undo},
    TL_CMD_END};
