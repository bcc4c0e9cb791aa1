#include "placing.h"

#include "policy_send.h"

#include "base/mem.h"
#include "call/examples.h"
#include "client/rules_needed.h"
#include "office_settings/schedule.h"
#include "office_settings/schedule_form.h"
#include "workspace/inside.h"

#include "tl/actions.h"
#include "tl/policy_yaml.h"
#include "tl/settings.h"
#include "tl/tiers.h"

#include <stdarg.h>

#define SHARE_MAX 10000

enum tl_status tl_placing_read(struct tl_policy_placement *out, const char *agency,
                               const char *commission, const char *share, struct tl_why *why)
{
    const size_t len = strlen(share);
    const long weight = len == 0 ? 1 : len < 6 ? strtol(share, NULL, 10) : -1;
    struct tl_policy *scratch;
    enum tl_status status;

    if (strspn(share, "0123456789") != len || weight < 0 || weight > SHARE_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "share",
                            "for the share, enter a whole number from 0 to %d", SHARE_MAX);
    *out = (struct tl_policy_placement){agency, commission, (uint32_t)weight};
    if ((weight == 0) != (commission[0] == '\0'))
        return tl_why_field(why, TL_ERR_USAGE, "commission",
                            weight == 0
                                ? "a share of 0 earns no commission; leave it empty"
                                : "enter the commission, or a share of 0 for no placements");
    if (weight == 0)
        return TL_OK;
    scratch = tl_mem_new(1, sizeof *scratch);
    status = tl_schedule_agency_put(scratch, agency, commission, out->share, why);
    tl_mem_free(scratch);
    return status;
}

/* ---- the placement rule ---- */

static uint32_t index_of(const struct tl_policy *policy, const char *id)
{
    uint32_t at = 0;

    while (at < policy->rule_count && strcmp(policy->rule[at].id, id) != 0)
        at++;
    return at;
}

/* A schedule has the rules' ids of the policy that it was made from, under any name. */
static const char *shipped_name(const struct tl_policy *policy)
{
    if (strncmp(policy->rule[0].id, "commercial.", 11) == 0)
        return "us-commercial";
    return strncmp(policy->rule[0].id, "consumer.", 9) == 0 ? "us-consumer" : policy->name;
}

/* The offer comes after the demand's deadline and before the charge-off, wherever the member has
 * put them.  False: no day lies between. */
static bool day_fit(struct tl_rule *offer, const struct tl_policy *policy)
{
    const struct tl_rule *demand = tl_schedule_rule(policy, "demand");
    const struct tl_rule *charge_off = tl_schedule_rule(policy, "charge-off");
    const int32_t shipped = offer->days;
    int32_t first = INT32_MIN;

    if (demand != NULL && demand->anchor == offer->anchor)
        first = demand->days + policy->demand_days + 1;
    offer->days = offer->days > first ? offer->days : first;
    if (charge_off != NULL && charge_off->anchor == offer->anchor &&
        offer->days >= charge_off->days)
        offer->days = charge_off->days - 1;
    if (offer->days != shipped) {
        memset(offer->citation, 0, sizeof offer->citation);
        TL_FORMAT(offer->citation, "Collection schedule, handoff after the due date: %d days",
                  (int)offer->days);
    }
    return offer->days >= first;
}

/* Each goes behind the rule that it follows in the shipped policy, which leads to its stage. */
static void offers_insert(struct tl_policy *policy, const struct tl_policy *shipped)
{
    for (uint32_t i = 1; i < shipped->rule_count && policy->rule_count < TL_RULES_MAX; i++) {
        const uint32_t at = index_of(policy, shipped->rule[i - 1u].id) + 1u;
        struct tl_rule offer = shipped->rule[i];

        if (offer.action != TL_ACTION_OFFER_PLACEMENT || at > policy->rule_count ||
            index_of(policy, offer.id) < policy->rule_count || !day_fit(&offer, policy))
            continue;
        memmove(&policy->rule[at + 1u], &policy->rule[at],
                (policy->rule_count - at) * sizeof offer);
        policy->rule[at] = offer;
        policy->rule_count++;
    }
}

static enum tl_status offers_add(struct tl_policy *policy, struct tl_why *why)
{
    struct tl_policy *shipped = tl_mem_new(1, sizeof *shipped);
    struct tl_buf bytes = tl_buf(tl_mem_new(TL_POLICY_BYTES_MAX, 1), TL_POLICY_BYTES_MAX);
    char path[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (!tl_schedule_is_gentle(policy) && tl_examples_policy(path, shipped_name(policy)))
        status = tl_policy_file_encode(path, shipped, &bytes, why);
    if (status == TL_OK)
        offers_insert(policy, shipped);
    if (status == TL_OK && !tl_policy_places(policy))
        status = tl_why_set(why, TL_ERR_USAGE, "%s",
                            tl_schedule_is_gentle(policy)
                                ? "an offer comes only after a demand, and it has none"
                                : "no shipped placement rule fits it, so add one");
    tl_mem_free(bytes.ptr);
    tl_mem_free(shipped);
    return status;
}

/* ---- one policy ---- */

struct policy_placement {
    struct tl_workspace *ws;
    const struct tl_policy_placement *asked;
    struct tl_policy now;
    struct tl_policy next;
    char *said;
    size_t placing; /* policies that do */
};

static void say(struct policy_placement *p, const char *format, ...) TL_PRINTF(2, 3);
static void say(struct policy_placement *p, const char *format, ...)
{
    const size_t had = strlen(p->said);
    char sentence[TL_PLACING_TEXT];
    va_list args;

    va_start(args, format);
    tl_shorten_list(sentence, sizeof sentence, format, args);
    va_end(args);
    tl_shorten_more(p->said, TL_PLACING_TEXT, "%s%s", had > 0 ? " " : "", sentence);
}

static bool agree(void *host, const struct tl_json *versions)
{
    (void)host;
    (void)versions;
    return true;
}

static enum tl_status cases_move(struct policy_placement *p, struct tl_why *why)
{
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status = tl_policy_move(
        p->ws, &(struct tl_policy_move_request){p->next.name, agree, NULL}, tree, why);
    const struct tl_json *denials = tl_json_get(tl_sink_tree_value(tree), "denials");
    const int64_t moved = tl_json_sum(tl_json_get(tl_sink_tree_value(tree), "versions"), "moved");

    if (moved > 0)
        say(p, "%" PRId64 " open debt%s moved to it.", moved, moved == 1 ? "" : "s");
    if (tl_json_count(denials) > 0) {
        say(p, "%" PRId64 " could not move: %s.", tl_json_sum(denials, "cases"),
            tl_json_get_str(tl_json_at(denials, 0), "reason"));
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    tl_sink_free(tree);
    return tl_why_wrap(why, status, "cannot move the open debts of %s", p->next.name);
}

/* Whether a rule would offer debts to an agency of the policy's own list, on that agency's terms.
 */
static bool uses_its_list(const struct tl_policy *policy)
{
    for (const struct tl_rule *rule = policy->rule; rule < policy->rule + policy->rule_count;
         rule++) {
        const struct tl_tier *tier = tl_rule_tier(policy, rule);

        if (rule->action == TL_ACTION_OFFER_PLACEMENT && tier->agency_count == 0 &&
            tier->commission == 0)
            return true;
    }
    return false;
}

/* TL_ERR_USAGE: this policy cannot be changed so. */
static enum tl_status next_make(struct policy_placement *p, const char *name, struct tl_why *why)
{
    const struct tl_policy_placement *asked = p->asked;
    enum tl_status status = tl_schedule_newest(p->ws, name, &p->now, why);

    p->next = p->now;
    if (status == TL_OK && !tl_policy_places(&p->next) && strchr(name, ':') == NULL)
        status = offers_add(&p->next, why);
    if (status == TL_OK && tl_policy_places(&p->next) && !uses_its_list(&p->next))
        status = tl_why_set(why, TL_ERR_USAGE,
                            "its rules name their own agencies or commissions, so change its file");
    if (status == TL_OK && tl_policy_places(&p->next) && asked->agency != NULL)
        status =
            tl_schedule_agency_put(&p->next, asked->agency, asked->commission, asked->share, why);
    if (status == TL_OK && tl_rules_need(p->ws->client, TL_RULES_OFFICE, why) != TL_OK)
        status = TL_ERR_USAGE;
    return status;
}

static enum tl_status policy_place(struct policy_placement *p, const char *name, struct tl_why *why)
{
    struct tl_submitted_counts counts;
    enum tl_status status = next_make(p, name, why);
    bool changes;

    if (status == TL_ERR_USAGE) {
        say(p, "The policy %s is unchanged: %s.", name, why->text);
        *why = (struct tl_why){0};
        return TL_OK;
    }
    if (status != TL_OK || !tl_policy_places(&p->next))
        return status;
    changes = !tl_policies_are_equal(&p->now, &p->next);
    p->next.version += changes;
    if (changes)
        status = tl_why_wrap(why, tl_policy_send(p->ws->client, &p->next, &counts, why),
                             "the ledger did not accept the policy %s", name);
    if (status != TL_OK)
        return status;
    p->placing++;
    say(p, "Version %" PRIu32 " of the policy %s offers debts to %s.", p->next.version, name,
        p->asked->agency != NULL ? p->asked->agency : "your agencies");
    return cases_move(p, why);
}

enum tl_status tl_policies_place(struct tl_workspace *ws, const struct tl_policy_placement *placing,
                                 char said[TL_PLACING_TEXT], struct tl_why *why)
{
    struct policy_placement *p = tl_mem_new(1, sizeof *p);
    struct tl_json *policies = NULL;
    enum tl_status status = tl_schedules_list(ws, &policies, why);

    p->ws = ws;
    p->asked = placing;
    p->said = said;
    said[0] = '\0';
    for (size_t i = 0; i < tl_json_count(policies) && status == TL_OK; i++)
        status = policy_place(p, tl_json_get_str(tl_json_at(policies, i), "policy"), why);
    if (status == TL_OK && p->placing == 0)
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "none of your policies was changed to offer debts to agencies");
    tl_json_free(policies);
    tl_mem_free(p);
    return status;
}
