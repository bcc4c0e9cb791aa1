/* tally reconcile: asks what the library cannot tell, shows the plan, and has it confirmed. */
#include "commands.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/shown.h"
#include "call/prompt.h"

#include "tl/reconcile.h"

static const struct tl_opt options[] = {
    {"yes", NULL, "record without asking"},
    {"dry-run", NULL, "show the differences, but record nothing"},
    {"customers", "FILE", "a file of customers' addresses"},
    {"as-of", "DATE",
     "the list's day (default: as the list states, or the day the file was saved)"},
    {"source", "NAME", "the accounting system or entity, if you have several"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one with the table)"},
    {"answer", "KEY=VALUE", "settle or correct a point of the layout; can be repeated"},
    {"policy", "NAME", "the policy of new cases (default: the ledger's only one)"},
    {"class", "CLASS", "commercial, consumer or public (default: by the policy's name)"},
    {"jurisdiction", "CODE", "for customers without a state (default: US under a us- policy)"},
    {"currency", "CODE", "where the file states none (default: USD under a us- policy)"},
    {"lag", "DAYS", "how long your accounting system may take to show a payment (default: 7)"},
    {"allow-closing", NULL, "accept a list that closes a large share of the open invoices"},
    {"allow-older", NULL, "let a list that is older than the last one replace it"},
    {"allow-totals", NULL, "accept a list that disagrees with its own totals"},
    {"allow-duplicates", NULL, "open invoices that another source has too"},
    {"allow-protected", NULL,
     "also change debts that are placed, disputed, in court, under another customer or source, or "
     "carry our own charges"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"allow_closing",
     "export the whole list, or name its --source; if it is right, add --allow-closing"},
    {"allow_older",
     "use a newer list, or check --as-of; to let it replace the last one, add --allow-older"},
    {"allow_totals", "export the list again; if its rows are right, add --allow-totals"},
    {"allow_duplicates", "check --source; if they are other invoices, add --allow-duplicates"},
    {"allow_protected", "review the rows marked 'blocked'; to record them, add --allow-protected"},
    {"answers", "see docs/reference/lists.md for what --answer KEY=VALUE takes"},
    {"as_of", "give the list's day with --as-of DATE"},
    {"currency", "give --currency a code such as USD or EUR"},
    {"customers", "give the addresses with --customers FILE"},
    {"debt_class", "give --class commercial, consumer or public"},
    {"lag_days",
     "look each up in the accounting system: it may be missing there, booked for "
     "another customer, returned, or late (see --lag), or an earlier list had already shown it"},
    {"moved", "if the customer has moved, run: tally person moved CUSTOMER STATE"},
    {"no_policy", "publish one with: tally policy publish FILE"},
    {"policy", "give --policy the name of a published policy"},
    {NULL, NULL}};

#define ANSWER_MAX 256u

struct reconcile_query {
    struct tl_reconcile_request request;
    struct tl_draft answers;
    char policy[ANSWER_MAX];
    char debt_class[ANSWER_MAX];
};

/* Adds the line "KEY = VALUE"; without a value, `key` is the whole line. */
static void answer_add(struct reconcile_query *a, const char *key, const char *value)
{
    tl_draft_print(&a->answers, "%s%s%s\n", key, value != NULL ? " = " : "",
                   value != NULL ? value : "");
    a->request.answers = a->answers.text;
}

static unsigned allowed(const struct tl_args *args)
{
    return (tl_opt_given(args, "allow-closing") ? TL_RECONCILE_CLOSING : 0u) |
           (tl_opt_given(args, "allow-older") ? TL_RECONCILE_OLDER : 0u) |
           (tl_opt_given(args, "allow-totals") ? TL_RECONCILE_TOTALS : 0u) |
           (tl_opt_given(args, "allow-duplicates") ? TL_RECONCILE_DUPLICATES : 0u) |
           (tl_opt_given(args, "allow-protected") ? TL_RECONCILE_PROTECTED : 0u);
}

static enum tl_status request_read(const struct tl_args *args, struct reconcile_query *a)
{
    int64_t lag_days = 0;
    enum tl_status status = TL_OK;

    if (tl_opt_given(args, "lag"))
        status = tl_opt_between(args, "lag", (struct tl_bounds){1, 365}, 1, &lag_days);
    a->request = (struct tl_reconcile_request){.file = args->word[0],
                                               .sheet = tl_opt_value(args, "sheet"),
                                               .customers = tl_opt_value(args, "customers"),
                                               .source = tl_opt_value(args, "source"),
                                               .policy = tl_opt_value(args, "policy"),
                                               .debt_class = tl_opt_value(args, "class"),
                                               .jurisdiction = tl_opt_value(args, "jurisdiction"),
                                               .currency = tl_opt_value(args, "currency"),
                                               .as_of = tl_opt_day(args, "as-of"),
                                               .lag_days = (uint32_t)lag_days,
                                               .allow = allowed(args)};
    for (size_t i = 0; tl_opt_nth(args, "answer", i) != NULL; i++)
        answer_add(a, tl_opt_nth(args, "answer", i), NULL);
    return status == TL_OK ? tl_opt_all_read(args) : status;
}

/* ---- questions ---- */

static bool is_about_layout(const struct tl_reconcile_question *question)
{
    return strcmp(question->field, "answers") == 0;
}

/* Without a terminal, the hint names the option and its values. */
static enum tl_status unanswered(const struct tl_reconcile_question *question, struct tl_why *why)
{
    char hint[TL_WHY_MAX];

    if (is_about_layout(question))
        TL_SHORTEN(hint, "add --answer '%s=VALUE' with one of", question->key);
    else
        TL_SHORTEN(hint, "add --%s with one of", question->key);
    for (size_t i = 0; i < question->count; i++)
        tl_shorten_more(hint, sizeof hint, "%s %s", i == 0 ? ":" : ",", question->choice[i].value);
    return tl_failed(why, TL_ERR_USAGE, hint, "%s", question->text);
}

static void question_print(const struct tl_reconcile_question *question)
{
    char *text = tl_shown(question->text, false);

    (void)fprintf(stderr, "%s\n", text);
    tl_mem_free(text);
    for (size_t i = 0; i < question->count; i++) {
        char *value = tl_shown(question->choice[i].value, false);
        char *example = tl_shown(question->choice[i].example, false);

        (void)fprintf(stderr, "  %2zu  %-24s %s\n", i + 1u, value, example);
        tl_mem_free(value);
        tl_mem_free(example);
    }
}

static bool ask(struct reconcile_query *a, const struct tl_reconcile_question *question)
{
    char typed[ANSWER_MAX];
    const char *value = typed;
    char *end;
    unsigned long number;

    question_print(question);
    if (!tl_ask_line("Enter a number or a value:", typed, sizeof typed) || typed[0] == '\0')
        return false;
    number = strtoul(typed, &end, 10);
    if (*end == '\0' && number >= 1 && number <= question->count)
        value = question->choice[number - 1u].value;
    if (is_about_layout(question)) {
        answer_add(a, question->key, value);
    } else if (strcmp(question->field, "policy") == 0) {
        TL_SHORTEN(a->policy, "%s", value); /* no policy has so long a name */
        a->request.policy = a->policy;
    } else {
        TL_SHORTEN(a->debt_class, "%s", value);
        a->request.debt_class = a->debt_class;
    }
    return true;
}

static enum tl_status plan_make(struct tl_call *call, struct reconcile_query *a,
                                struct tl_reconcile **plan, struct tl_why *why)
{
    const bool may_ask = tl_ask_can() && tl_call_consent(call) != TL_CONSENT_GIVEN;

    for (;;) {
        const enum tl_status status = tl_reconcile_plan(call->ws, &a->request, plan, why);
        const struct tl_reconcile_question *question = tl_reconcile_question(*plan);

        if (question == NULL)
            return status;
        if (!may_ask || !ask(a, question))
            return unanswered(question, why);
        tl_reconcile_free(*plan);
        *why = (struct tl_why){0};
    }
}

/* ---- recording ---- */

static enum tl_status apply(struct tl_call *call, struct tl_reconcile *plan, bool shown,
                            struct tl_why *why)
{
    const uint64_t blocked = tl_reconcile_counts(plan).blocked;
    const enum tl_status verdict = tl_reconcile_apply(plan, why);
    const bool as_shown =
        verdict == TL_OK || (blocked > 0 && blocked == tl_reconcile_counts(plan).blocked);
    enum tl_status status;

    if ((verdict != TL_OK && verdict != TL_ERR_PARTIAL) || (shown && as_shown))
        return verdict;
    status = tl_reconcile_show(plan, call->sink, why);
    return status == TL_OK ? verdict : status;
}

static enum tl_status decide(struct tl_call *call, struct tl_reconcile *plan, struct tl_why *why)
{
    const enum tl_consent consent = tl_call_consent(call);
    const struct tl_reconcile_counts counts = tl_reconcile_counts(plan);
    const bool needs_consent = counts.changes + counts.people + counts.blocked > 0;
    enum tl_status status;

    if (counts.stops == 0 &&
        (consent == TL_CONSENT_GIVEN || (consent != TL_CONSENT_DRY_RUN && !needs_consent)))
        return apply(call, plan, false, why);
    status = tl_reconcile_show(plan, call->sink, why);
    if (status == TL_OK && counts.stops != 0) {
        tl_warning("the list was stopped, and nothing was recorded");
        return TL_ERR_REFUSED;
    }
    if (status != TL_OK || consent == TL_CONSENT_DRY_RUN)
        return status;
    if (consent != TL_CONSENT_ASK || !tl_ask_yes("Record this list?"))
        return tl_call_unconfirmed(consent);
    if (counts.blocked > 0 && tl_ask_yes("Also change the debts marked 'blocked'?"))
        tl_reconcile_release(plan);
    return apply(call, plan, true, why);
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct reconcile_query asking = {.answers.len = 0};
    struct tl_reconcile *plan = NULL;
    enum tl_status status;

    (void)tl_call_consent(call);
    status = request_read(&call->args, &asking);
    if (status == TL_OK)
        status = plan_make(call, &asking, &plan, why);
    if (status == TL_OK)
        status = decide(call, plan, why);
    tl_reconcile_free(plan);
    tl_mem_free(asking.answers.text);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_reconcile_commands[] = {
    {.name = "reconcile",
     .usage = "FILE [--customers FILE] [--yes | --dry-run] [options]",
     .summary = "bring the ledger into line with a list of open invoices",
     .more =
         "FILE is a list of open items as your accounting system exports it, as CSV or a "
         "workbook.\n"
         "The command shows what is new, gone, lower, higher or due on another day, and records "
         "it\n"
         "when you confirm.  It remembers the layout, policy, class, jurisdiction, currency and "
         "lag\n"
         "for each source.  See docs/guides/invoices.md.\n\n"
         "It exits with status 2 if it needs a confirmation or an answer, and 6 if the list was\n"
         "stopped; nothing is recorded then.  Status 8 means that some rows were blocked or "
         "denied\n"
         "and the rest recorded.",
     .example = "tally reconcile open-invoices.csv --customers customers.csv",
     .options = options,
     .hints = hints,
     TL_TAKES(1, 1, "the list of open items"),
     .act = act},
    TL_CMD_END};
