/* What another policy would have decided: a shadow run beside a shadow run. */
#include "base/mem.h"
#include "call/examples.h"
#include "client/genesis_file.h"
#include "policy_send.h"
#include "private.h"
#include "workspace/inside.h"

#include "tl/tiers.h"

static const struct tl_opt options[] = {
    {"about", "ASPECT",
     "placement (default), agency, stage, charged, owed, reporting, charge-off, decisions"},
    TL_PAST_OPTIONS,
    TL_OPT_END};

/* One of the two policies: its bytes, under the name of the first. */
struct side {
    const char *word;
    uint32_t asker; /* a member's bit, or 0 */
    uint32_t named; /* likewise: the publisher that the word names */
    struct tl_policy *policy;
    uint8_t *memory;
    struct tl_bytes bytes;
    struct tl_shadow_run run;
};

static uint32_t member_bit(const struct tl_shadow_history *history, struct tl_bytes id)
{
    struct tl_member member;
    const int place = tl_genesis_find(&history->names, id, &member);

    return place >= 0 ? 1u << place : 0;
}

/* The members whose own policies of that name are not meant.  Unless the word names a publisher,
 * it means the policy that the asker's debts get. */
static uint32_t others_of(const struct side *side, const struct tl_shadow_publishers *publishers)
{
    if (side->named != 0)
        return publishers->all & ~side->named;
    return publishers->all &
           ~((publishers->all & side->asker) != 0 ? side->asker : publishers->first);
}

/* [MEMBER/]NAME[@VERSION] as it stands on this ledger. */
static enum tl_status from_ledger(struct side *side, const struct tl_shadow_history *history)
{
    const char *slash = strchr(side->word, '/');
    const uint32_t named =
        slash != NULL ? member_bit(history, tl_bytes(side->word, (size_t)(slash - side->word))) : 0;
    const char *word = named != 0 ? slash + 1 : side->word;
    const char *at = strchr(word, '@');
    const struct tl_bytes name = tl_bytes(word, at != NULL ? (size_t)(at - word) : strlen(word));
    const struct tl_shadow_publishers publishers = tl_shadow_publishers(history, name);
    char *end = NULL;
    unsigned long version = at != NULL ? strtoul(at + 1, &end, 10) : 0;

    if (at != NULL && (at[1] == '\0' || *end != '\0' || version == 0 || version > UINT32_MAX))
        return TL_ERR_NOT_FOUND;
    if (named != 0 && (publishers.all & named) == 0)
        return TL_ERR_NOT_FOUND;
    side->named = named;
    return tl_shadow_published(history, name, (uint32_t)version, others_of(side, &publishers),
                               &side->bytes);
}

static enum tl_status side_load(struct side *side, const struct tl_shadow_history *history,
                                struct tl_why *why)
{
    struct tl_buf bytes = tl_buf(side->memory, TL_POLICY_BYTES_MAX);
    char path[TL_PATH_MAX];
    bool file = tl_file_exists(side->word);
    enum tl_status status = file ? TL_ERR_NOT_FOUND : from_ledger(side, history);

    if (status == TL_OK)
        return tl_policy_decode(side->policy, side->bytes);
    if (!file && !tl_examples_policy(path, side->word))
        return tl_failed(why, TL_ERR_NOT_FOUND, "see: tally policy show",
                         "'%s' is not a file, a policy on the ledger or an included policy",
                         side->word);
    status = tl_policy_file_encode(file ? side->word : path, side->policy, &bytes, why);
    if (status != TL_OK)
        (void)tl_failed(why, status, "see docs/reference/policy.md", "cannot use the policy: %s",
                        why->text);
    side->bytes = tl_buf_bytes(&bytes);
    return status;
}

/* The contract accepts no policy that gives cases to a stranger. */
static enum tl_status side_agencies(const struct side *side, const struct tl_genesis *names)
{
    struct tl_member member;

    for (uint32_t i = 0; tl_policy_agency_at(side->policy, i) != NULL; i++) {
        const char *id = tl_policy_agency_at(side->policy, i)->id;

        if (tl_genesis_find(names, tl_bytes_str(id), &member) >= 0)
            continue;
        (void)tl_fail(TL_ERR_REFUSED, "see: tally members",
                      "policy '%s' places cases with '%s', which is not a member", side->word, id);
        return TL_ERR_REFUSED;
    }
    return TL_OK;
}

/* The second policy is tried on the cases of the first: under its name. */
static enum tl_status side_rename(struct side *side, const char *name)
{
    struct tl_buf bytes = tl_buf(side->memory, TL_POLICY_BYTES_MAX);

    if (strcmp(side->policy->name, name) == 0)
        return TL_OK;
    TL_COPY(side->policy->name, name);
    if (!tl_policy_encode(side->policy, &bytes)) {
        (void)tl_fail(TL_ERR_LIMIT, NULL, "policy '%s' is too long", side->word);
        return TL_ERR_LIMIT;
    }
    side->bytes = tl_buf_bytes(&bytes);
    return TL_OK;
}

static enum tl_status side_play(struct side *side, const struct tl_shadow_history *history,
                                const char *name, uint32_t others, struct tl_why *why)
{
    const struct tl_shadow_plan plan = {
        .name = tl_bytes_str(name), .policy = side->bytes, .others = others};
    enum tl_status status = tl_shadow_play(&side->run, history, &plan, why);

    if (status != TL_OK)
        (void)tl_failed(why, status,
                        status == TL_ERR_STORE ? "give it more memory with --memory MIB" : NULL,
                        "cannot replay the ledger under '%s': %s", side->word, why->text);
    else if (side->run.in_force_from == 0) {
        status = TL_ERR_NOT_FOUND;
        (void)tl_failed(why, status, "see: tally policy show",
                        "no policy named '%s' was in force on this ledger, so no case follows it",
                        name);
    }
    return status;
}

/* Whose policies stay in both runs.  An adopted version has replaced them all. */
static uint32_t untouched(const struct side *first, const struct tl_shadow_history *history)
{
    const struct tl_shadow_publishers publishers =
        tl_shadow_publishers(history, tl_bytes_str(first->policy->name));
    const uint32_t others = publishers.adopted ? 0 : others_of(first, &publishers);
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(&history->names, i, &member); i++)
        if ((others >> i & 1u) != 0)
            tl_note("left as it is: the policy %.*s/%s", (int)member.id.len,
                    (const char *)member.id.ptr, first->policy->name);
    return others;
}

static enum tl_status aspect_read(const struct tl_args *args, enum tl_diff_aspect *aspect)
{
    const char *word = tl_opt_value(args, "about");
    uint8_t value = TL_DIFF_PLACEMENT;

    if (word != NULL && !tl_name_find(&tl_diff_aspect_names, tl_bytes_str(word), &value)) {
        (void)tl_fail(TL_ERR_USAGE, options[0].help, "'%s' is not a valid value of --about", word);
        return TL_ERR_USAGE;
    }
    *aspect = (enum tl_diff_aspect)value;
    return TL_OK;
}

static void print(const struct tl_call *call, struct tl_policy_diff *diff,
                  enum tl_diff_aspect aspect)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("case", "case", CASE),
        TL_COLUMN("under_a", "under A", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("under_b", "under B", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("words_a", "under A", TEXT, .in = TL_IN_TABLE),
        TL_COLUMN("words_b", "under B", TEXT, .in = TL_IN_TABLE),
        TL_COLUMN("only", "only", WORD),
        TL_COLUMN("date", "date", DATE),
        TL_COLUMN("type", "type", WORD),
        TL_COLUMN("body", "body", TREE),
        TL_COLUMN("what", "what", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("words", "what", TEXT, .in = TL_IN_TABLE),
        TL_COLUMN("rule", "rule", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("citation", "citation", TEXT),
        TL_COLUMN_END};
    struct tl_json *rows = tl_json_array();

    tl_policy_diff_rows(diff, aspect, rows);
    tl_out_rows(&call->out, columns, rows);
    for (unsigned i = 0; i <= TL_DIFF_DECISIONS; i++)
        tl_note("%8" PRIu64 " cases differ in %s%s", diff->cases[i], tl_diff_aspect_names.at[i],
                i == (unsigned)aspect ? ", listed" : "");
    tl_note("%8" PRIu64 " decisions only under A, %" PRIu64 " only under B", diff->decisions_a,
            diff->decisions_b);
    if (diff->a->work_left || diff->b->work_left)
        tl_warning("some timers of the last day have not run, because this ledger's days end with "
                   "its blocks");
}

static enum tl_status compare(struct side side[2], const struct tl_call *call,
                              enum tl_diff_aspect aspect, struct tl_why *why)
{
    struct tl_shadow_history history;
    struct tl_past_source past;
    char name[TL_POLICY_NAME_MAX + 1];
    uint32_t others = 0;
    enum tl_status status = tl_call_past(call, &past, why);

    past.borrows = true;
    if (status == TL_OK)
        status = tl_shadow_gather(&history, &past, why);
    if (status != TL_OK)
        return status;
    for (int i = 0; i < 2 && status == TL_OK; i++) {
        side[i].asker = member_bit(&history, tl_bytes_str(call->ws->key.member));
        status = side_load(&side[i], &history, why);
        if (status == TL_OK)
            status = side_agencies(&side[i], &history.names);
    }
    if (status == TL_OK) {
        memcpy(name, side[0].policy->name, sizeof name);
        others = untouched(&side[0], &history);
        status = side_rename(&side[1], name);
    }
    for (int i = 0; i < 2 && status == TL_OK; i++)
        status = side_play(&side[i], &history, name, others, why);
    if (status == TL_OK) {
        struct tl_policy_diff diff = {
            .genesis = &history.names, .a = &side[0].run, .b = &side[1].run};

        print(call, &diff, aspect);
    }
    tl_shadow_history_free(&history);
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct side side[2] = {{0}};
    enum tl_diff_aspect aspect = TL_DIFF_PLACEMENT;
    enum tl_status status = aspect_read(&call->args, &aspect);

    if (status != TL_OK)
        return status;
    for (int i = 0; i < 2; i++) {
        side[i].word = call->args.word[i];
        side[i].policy = tl_mem_new(1, sizeof *side[i].policy);
        side[i].memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    }
    status = compare(side, call, aspect, why);
    for (int i = 0; i < 2; i++) {
        tl_shadow_run_free(&side[i].run);
        tl_mem_free(side[i].memory);
        tl_mem_free(side[i].policy);
    }
    return status;
}

const struct tl_cmd tl_policy_diff_commands[] = {
    {.name = "policy diff",
     .usage = "A B [--about ASPECT] [--ledger PATH] [--height N]",
     .summary = "list the decisions that would change under another policy",
     .more =
         "A and B are files, policies on the ledger (NAME for the newest version, or "
         "NAME@VERSION, which can also be a proposed one), or included policies (us-consumer, "
         "us-commercial, conservative, strict). Where several members publish one name, it means "
         "the policy that your debts get; MEMBER/NAME means that member's.\n\nThe command replays "
         "the whole ledger twice "
         "in memory, and does not change it. Cases that use policy A follow A in one run and B in "
         "the other, from the day a policy of that name first took effect. It lists the cases "
         "that end up different in the aspect chosen with --about, each with the decisions that "
         "only one run made. "
         "Counts of the other differences go to standard error.",
     .example = "tally policy diff conservative strict --ledger ledger.export",
     .options = options,
     .reads = true,
     TL_TAKES(2, 2, "two policies"),
     .act = run},
    TL_CMD_END};
