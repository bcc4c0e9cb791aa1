/* A member alone adopts this release's rules and shipped policies in one step.
 *
 * It keeps no progress of its own.  Each step asks the ledger whether it is still needed, so the
 * command can be repeated after a crash anywhere. */
#include "offers.h"
#include "safeguard.h"

#include "base/mem.h"
#include "call/prompt.h"
#include "client/epoch_walk.h"
#include "client/names.h"
#include "client/submit_today.h"
#include "commands.h"
#include "members/plan_make.h"
#include "members/programs.h"
#include "office_settings/rules.h"
#include "office_settings/schedule.h"
#include "office_settings/schedule_form.h"
#include "policy/policy_send.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/actions.h"
#include "tl/settings.h"

#include <stdarg.h>

#define POLL_MS     50u
#define IN_FORCE_MS 60000u

static const struct tl_opt options[] = {
    {"yes", NULL, "adopt without asking"},
    {"dry-run", NULL, "only show what would happen"},
    {"shipped-policy", "DEBTS",
     "which debts get a newer shipped policy: none (the default), new, or all, which also moves "
     "the open ones"},
    {"replace-edits", NULL, "take the shipped policy even in the place of one that you edited"},
    {"backup-key", "FILE", "the public key for the backup (default: run.backup.key in send.yaml)"},
    {"backup-folder", "DIR", "where the backup goes (default: run.backup.folder)"},
    TL_OPT_END};
static const struct tl_hint hints[] = {
    {"data_dir", "run it on the node's machine, as root or as the node's user"},
    {"members", "propose it to them: tally members propose --rules N"},
    {"incomplete", "see docs/operate/backup.md; to go on without a complete backup: tally members "
                   "propose --rules N"},
    {NULL, NULL}};

static const struct tl_column columns[] = {
    TL_COLUMN("text", "outcome", PROSE),
    TL_COLUMN("rules_before", "rules before", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("rules", "rules", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("backup", "backup", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("backup_secret", "its secret key", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("policies", "policies", TREE, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape shape = {"rules.adopt", "Rules", {{.columns = columns}}};

struct rules_adoption {
    struct tl_workspace *ws;
    struct tl_rules_standing before;
    struct tl_policy_offers offers;
    struct tl_safeguard guard;
    enum tl_policy_uptake uptake;
    bool replace_edits;
    bool denied; /* some open debts could not move */
    struct tl_json *policies;
    const char *text; /* for people: a line for each step, of the plan or of what was done */
};

static void say(struct rules_adoption *a, const char *format, ...) TL_PRINTF(2, 3);
static void say(struct rules_adoption *a, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    TL_SCOPED char *text = tl_text_print_list(format, args);
    va_end(args);
    tl_text_set(&a->text, "%s%s%s", a->text != NULL ? a->text : "", a->text != NULL ? "\n" : "",
                text);
}

static void unsay(struct rules_adoption *a)
{
    tl_text_end(&a->text);
    a->text = NULL;
}

static bool is_newer(const struct rules_adoption *a, const struct tl_policy_offer *offer)
{
    return offer->state == TL_OFFER_AS_SENT ||
           (offer->state == TL_OFFER_EDITED && a->replace_edits);
}

static bool publishes(const struct rules_adoption *a, const struct tl_policy_offer *offer)
{
    return a->uptake != TL_UPTAKE_NONE && is_newer(a, offer);
}

static bool moves(const struct rules_adoption *a, const struct tl_policy_offer *offer)
{
    return a->uptake == TL_UPTAKE_ALL_DEBTS &&
           (offer->state == TL_OFFER_TAKEN || is_newer(a, offer));
}

/* ---- before anything changes ---- */

static enum tl_status options_read(struct rules_adoption *a, const struct tl_args *args,
                                   struct tl_why *why)
{
    const char *word = tl_opt_value(args, "shipped-policy");

    a->replace_edits = tl_opt_given(args, "replace-edits");
    if (word != NULL && !tl_policy_uptake_read(word, &a->uptake))
        return tl_why_set(why, TL_ERR_USAGE, "--shipped-policy must be none, new or all");
    if (a->replace_edits && a->uptake == TL_UPTAKE_NONE)
        return tl_why_set(why, TL_ERR_USAGE, "--replace-edits needs --shipped-policy new or all");
    return TL_OK;
}

static enum tl_status may_govern(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_author author;

    if (tl_genesis_author(tl_names(ws->client), &ws->key.pub, &author) &&
        (author.rights & TL_RIGHT_GOVERN) != 0)
        return TL_OK;
    return tl_why_set(why, TL_ERR_DENIED,
                      "adopting rules needs a key with the right govern, such as author-main.key");
}

/* A node that was not restarted after the upgrade would stop where the new rules begin. */
static enum tl_status node_knows(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_programs programs;
    struct tl_epoch next;
    struct tl_bytes chain;
    char lack[1024];
    enum tl_status status = tl_programs_ask(ws->client, &programs, why);

    if (status == TL_OK)
        status = tl_epochs_ask(ws->client, &chain, why);
    if (status == TL_OK)
        status = tl_epoch_walk(&next, chain, &ws->genesis, why);
    if (status != TL_OK)
        return status;
    next.genesis.rules = TL_RULES_RELEASED;
    if (!tl_programs_lack(&programs, &next, lack, sizeof lack))
        return TL_OK;
    return tl_why_set(why, TL_ERR_REFUSED, "restart the node with this release first: %s", lack);
}

static enum tl_status survey(struct rules_adoption *a, const struct tl_args *args,
                             struct tl_why *why)
{
    const char *key = tl_opt_value(args, "backup-key");
    const char *folder = tl_opt_value(args, "backup-folder");
    enum tl_status status = tl_rules_standing(a->ws, &a->before, why);

    if (status == TL_OK && !a->before.alone && a->before.older)
        return tl_why_field(why, TL_ERR_REFUSED, "members",
                            "this ledger has several members, so they change its rules together");
    if (status == TL_OK && !a->before.alone && a->uptake != TL_UPTAKE_NONE)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "shipped policies are offered only to a member alone; use tally policy "
                          "publish");
    if (status != TL_OK || !a->before.alone)
        return status;
    if (a->before.older)
        status = may_govern(a->ws, why);
    if (status == TL_OK && a->before.older)
        status = node_knows(a->ws, why);
    if (status == TL_OK)
        status = tl_safeguard_dir(&a->guard, a->ws, why);
    if (status == TL_OK && a->before.older)
        status = tl_safeguard_plan(&a->guard, key, folder, why);
    return status == TL_OK ? tl_policy_offers_find(a->ws, &a->offers, why) : status;
}

static void say_untaken(struct rules_adoption *a, const struct tl_policy_offer *offer)
{
    if (offer->state == TL_OFFER_TAKEN || publishes(a, offer))
        return;
    if (offer->state == TL_OFFER_AS_SENT)
        say(a,
            "Your policy %s stays at version %" PRIu32 ". A newer one is shipped; to take it: "
            "tally rules adopt --shipped-policy new",
            offer->name, offer->version);
    else
        say(a,
            "Your policy %s has your own edits, so it stays at version %" PRIu32 ". A newer one is "
            "shipped; to take it and lose the edits: tally rules adopt --shipped-policy new "
            "--replace-edits",
            offer->name, offer->version);
}

/* False: there is nothing to do. */
static bool say_plan(struct rules_adoption *a)
{
    bool any = a->before.older;

    if (a->before.older) {
        say(a, "A backup will be made in %s.", a->guard.folder);
        say(a,
            "The ledger will then go from rules %" PRIu32 " to %u. This cannot be undone, and "
            "earlier releases can no longer run it.",
            a->before.rules, TL_RULES_RELEASED);
    } else {
        say(a, "The ledger already has rules %" PRIu32 ".", a->before.rules);
    }
    for (size_t i = 0; i < a->offers.count; i++) {
        const struct tl_policy_offer *offer = &a->offers.at[i];

        if (publishes(a, offer))
            say(a, "New debts will follow the shipped policy %s, as version %" PRIu32 "%s.%s",
                offer->name, offer->next,
                offer->state == TL_OFFER_EDITED ? ", without your edits" : "",
                moves(a, offer) ? "" : " Open debts keep their version.");
        if (moves(a, offer))
            say(a, "Open debts under an earlier version of %s will move to version %" PRIu32 ".",
                offer->name, offer->next);
        say_untaken(a, offer);
        any = any || publishes(a, offer) || moves(a, offer);
    }
    return any;
}

static void uptake_ask(struct rules_adoption *a)
{
    bool offered = false;

    for (size_t i = 0; i < a->offers.count; i++) {
        const struct tl_policy_offer *offer = &a->offers.at[i];

        if (!is_newer(a, offer))
            continue;
        offered = true;
        tl_note("This release ships a newer version of your policy %s; the changelog says what "
                "differs.",
                offer->name);
    }
    if (offered && tl_ask_yes("Use it for new debts?"))
        a->uptake = tl_ask_yes("Move your open debts to it too?") ? TL_UPTAKE_ALL_DEBTS
                                                                  : TL_UPTAKE_NEW_DEBTS;
}

/* ---- the rules ---- */

static enum tl_status plan_send(struct tl_workspace *ws, struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(TL_EPOCH_PLAN_MAX, 1);
    struct tl_buf plan = tl_buf(memory, TL_EPOCH_PLAN_MAX);
    struct tl_bytes chain;
    struct tl_epoch now;
    enum tl_status status = tl_epochs_ask(ws->client, &chain, why);

    if (status == TL_OK)
        status = tl_epoch_walk(&now, chain, &ws->genesis, why);
    /* The backup took a while: an interrupted try may have come through, or a member joined. */
    if (status == TL_OK && !tl_rules_standing_of(&now).alone) {
        status = tl_why_field(why, TL_ERR_REFUSED, "members", "another member has joined");
    } else if (status == TL_OK && tl_rules_standing_of(&now).older) {
        status = tl_plan_raise(&plan, &now, TL_RULES_RELEASED, why);
        if (status == TL_OK)
            status = tl_submit_today(ws->client, TL_ENTRY_CHANGE_PROPOSE, NULL,
                                     &(struct tl_body_propose){tl_buf_bytes(&plan)}, why);
    }
    tl_mem_free(memory);
    return status;
}

static enum tl_status in_force(struct tl_workspace *ws, struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + IN_FORCE_MS;
    struct tl_rules_standing now;
    enum tl_status status;

    while ((status = tl_rules_standing(ws, &now, why)) == TL_OK && now.older) {
        if (tl_clock_mono_ms() >= until_ms)
            return tl_why_set(why, TL_ERR_TIMEOUT, "they are agreed on, but not yet in force");
        tl_clock_sleep_ms(POLL_MS);
    }
    return status == TL_OK ? tl_names_renew(ws->client, why) : status;
}

static enum tl_status rules_raise(struct rules_adoption *a, struct tl_why *why)
{
    enum tl_status status = tl_safeguard_make(&a->guard, a->ws, why);

    if (status != TL_OK)
        return status;
    status = plan_send(a->ws, why);
    if (status == TL_OK)
        status = in_force(a->ws, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot adopt rules %u", TL_RULES_RELEASED);
    say(a, "The ledger now has rules %u. The backup from before is %s", TL_RULES_RELEASED,
        a->guard.file);
    say(a, "Delete it once all is well, because erasures do not reach it.");
    if (a->guard.secret[0] != '\0')
        say(a, "To get its key: tally backup key %s", a->guard.dir);
    return TL_OK;
}

/* ---- the policies ---- */

static bool agree(void *host, const struct tl_json *versions)
{
    (void)host;
    (void)versions;
    return true;
}

static enum tl_status debts_move(struct rules_adoption *a, const char *policy, struct tl_json *row,
                                 struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status =
        tl_policy_move(a->ws, &(struct tl_policy_move_request){policy, agree, NULL}, tree, why);
    const struct tl_json *denials = tl_json_get(tl_sink_tree_value(tree), "denials");
    const int64_t moved = tl_json_sum(tl_json_get(tl_sink_tree_value(tree), "versions"), "moved");

    tl_json_set_int(row, "moved", moved);
    tl_json_set_int(row, "denied", tl_json_sum(denials, "cases"));
    say(a, "Open debts that moved to the new version of %s: %" PRId64 ".", policy, moved);
    TL_EACH_ITEM (denial, denials)
        say(a, "%" PRId64 " could not move: %s.", tl_json_get_int(denial, "cases"),
            tl_json_get_str(denial, "reason"));
    if (tl_json_count(denials) > 0) {
        a->denied = true;
        status = TL_OK;
        *why = (struct tl_why){0};
    }
    tl_sink_free(tree);
    return tl_why_wrap(why, status, "cannot move the open debts of %s", policy);
}

static struct tl_json *policy_row(struct rules_adoption *a, const struct tl_policy_offer *offer)
{
    static const char *const states[] = {
        [TL_OFFER_TAKEN] = "current", [TL_OFFER_AS_SENT] = "older", [TL_OFFER_EDITED] = "edited"};
    struct tl_json *row =
        TL_OBJECT(TL_STR("policy", offer->name), TL_INT("version", offer->version),
                  TL_STR("state", states[offer->state]));

    tl_json_add(a->policies, row);
    return row;
}

static enum tl_status policy_take(struct rules_adoption *a, const struct tl_policy_offer *offer,
                                  struct tl_why *why)
{
    struct tl_json *row = policy_row(a, offer);

    say_untaken(a, offer);
    if (publishes(a, offer)) {
        const enum tl_status status = tl_policy_offer_take(a->ws, offer, a->guard.dir, why);

        if (status != TL_OK)
            return status;
        tl_json_set_int(row, "version", offer->next);
        tl_json_set_str(row, "state", "current");
        say(a, "New debts follow the shipped policy %s, as version %" PRIu32 ".%s", offer->name,
            offer->next,
            moves(a, offer) ? "" : " Open debts keep theirs; to move them: tally policy move");
    }
    return moves(a, offer) ? debts_move(a, offer->name, row, why) : TL_OK;
}

/* The shipped policy is an offer, which the member may decline. */
static bool is_as_sent(const struct rules_adoption *a, const char *name)
{
    for (size_t i = 0; i < a->offers.count; i++)
        if (strcmp(a->offers.at[i].name, name) == 0 && a->offers.at[i].state != TL_OFFER_EDITED)
            return true;
    return false;
}

/* Only DF-01 can differ, or the policy would be no schedule. */
static void law_renew(struct tl_policy *policy, const struct tl_json *values)
{
    struct tl_policy *built = tl_mem_new(1, sizeof *built);

    if (tl_schedule_build(built, policy, values, &(struct tl_why){0}) == TL_OK &&
        built->law_count == policy->law_count + 1u) {
        memcpy(policy->law, built->law, sizeof policy->law);
        policy->law_count = built->law_count;
    }
    tl_mem_free(built);
}

/* A schedule says nothing of confirm_days or DF-01, and so gets them with the rules that know them.
 */
static enum tl_status schedule_renew(struct rules_adoption *a, const char *name,
                                     struct tl_policy *policy, struct tl_why *why)
{
    struct tl_submitted_counts counts;
    struct tl_json *values;
    enum tl_status status = tl_schedule_newest(a->ws, name, policy, why);

    if (status != TL_OK || policy->confirm_days != 0 || is_as_sent(a, name) ||
        (values = tl_schedule_values(policy)) == NULL)
        return status;
    policy->confirm_days = TL_SCHEDULE_CONFIRM_DAYS;
    law_renew(policy, values);
    policy->version++;
    status = tl_policy_send(a->ws->client, policy, &counts, why);
    if (status == TL_OK) {
        say(a,
            "From version %" PRIu32
            ", the deadlines of the schedule %s wait for your lists and bank files.",
            policy->version, name);
        status = debts_move(a, name, values, why);
    }
    tl_json_free(values);
    return status;
}

static enum tl_status schedules_renew(struct rules_adoption *a, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *all = NULL;
    enum tl_status status = tl_schedules_list(a->ws, &all, why);

    for (size_t i = 0; i < tl_json_count(all) && status == TL_OK; i++)
        status = schedule_renew(a, tl_json_get_str(tl_json_at(all, i), "policy"), policy, why);
    tl_json_free(all);
    tl_mem_free(policy);
    return status;
}

/* ---- the command ---- */

static enum tl_status carry_out(struct rules_adoption *a, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    unsay(a);
    if (a->before.older)
        status = rules_raise(a, why);
    else
        say(a, "The ledger already has rules %" PRIu32 ".", a->before.rules);
    if (status != TL_OK)
        return status;
    for (size_t i = 0; status == TL_OK && i < a->offers.count; i++)
        status = policy_take(a, &a->offers.at[i], why);
    if (status == TL_OK)
        status = schedules_renew(a, why);
    return tl_why_wrap(why, status, "the new rules are in force, but repeat this for the rest");
}

static enum tl_status show(struct rules_adoption *a, bool done, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct tl_json *row = tl_json_object();

    for (size_t i = 0; !done && i < a->offers.count; i++)
        (void)policy_row(a, &a->offers.at[i]);
    TL_SET(row, TL_STR("text", a->text), TL_INT("rules_before", a->before.rules),
           TL_INT("rules", done && a->before.older ? TL_RULES_RELEASED : a->before.rules),
           TL_FILLED("backup", a->guard.file));
    if (a->guard.file[0] != '\0' && a->guard.secret[0] != '\0')
        tl_json_set_str(row, "backup_secret", a->guard.secret);
    tl_json_set(row, "policies", tl_json_keep(a->policies));
    return tl_emit(sink, &shape, &row, why);
}

static enum tl_status adopt(struct rules_adoption *a, struct tl_call *call, enum tl_consent consent,
                            struct tl_why *why)
{
    enum tl_status status;

    if (consent == TL_CONSENT_ASK && !tl_opt_given(&call->args, "shipped-policy"))
        uptake_ask(a);
    if (!say_plan(a))
        return show(a, false, call->sink, why);
    if (consent == TL_CONSENT_ASK) {
        (void)fprintf(stderr, "%s\n", a->text);
        if (!tl_ask_yes("Go on?"))
            return tl_call_unconfirmed(consent);
    } else if (consent != TL_CONSENT_GIVEN) {
        status = show(a, false, call->sink, why);
        return status == TL_OK && consent == TL_CONSENT_MISSING ? tl_call_unconfirmed(consent)
                                                                : status;
    }
    status = carry_out(a, why);
    if (status == TL_OK)
        status = show(a, true, call->sink, why);
    return status == TL_OK && a->denied ? TL_ERR_PARTIAL : status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct rules_adoption *a = tl_mem_new(1, sizeof *a);
    const enum tl_consent consent = tl_call_consent(call);
    enum tl_status status;

    a->ws = call->ws;
    a->policies = tl_json_array();
    status = options_read(a, &call->args, why);
    if (status == TL_OK)
        status = survey(a, &call->args, why);
    if (status == TL_OK)
        status = adopt(a, call, consent, why);
    tl_policy_offers_free(&a->offers);
    tl_json_free(a->policies);
    unsay(a);
    tl_mem_free(a);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_rules_adopt_commands[] = {
    {.name = "rules adopt",
     .usage = "[--shipped-policy none|new|all] [--yes | --dry-run]",
     .summary = "adopt this release's rules, if you are the only member",
     .more = "It shows what will happen and asks. It makes a backup, and only then raises the "
             "rules. That cannot be undone, and earlier releases can no longer run the ledger. It "
             "also offers a newer shipped version of your policy. After a failure, run it again. "
             "Run it on the node's machine, with the rights govern, operate and policy. Several "
             "members use: tally members propose --rules N.",
     .example = "tally rules adopt --shipped-policy new",
     .options = options,
     .hints = hints,
     .act = run},
    TL_CMD_END};
