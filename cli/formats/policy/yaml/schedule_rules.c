/* Puts a schedule's days and amounts into a shipped policy.
 *
 * The rules keep their ids, so a case that moves from the shipped policy to a schedule of the same
 * name keeps its place.  Compliance rows, holds, holidays and gates stay as they are shipped. */
#include "schedule.h"

#include "tl/check.h"

#include <stdio.h>
#include <string.h>

/* The minimum balance in the shipped policies' conditions. */
#define SHIPPED_MINIMUM_MINOR 500

/* By the part of its id after the dot; NULL: the policy has no such rule. */
static struct tl_rule *find(struct tl_policy *policy, const char *name)
{
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const char *dot = strchr(policy->rule[i].id, '.');

        if (dot != NULL && strcmp(dot + 1, name) == 0)
            return &policy->rule[i];
    }
    return NULL;
}

static struct tl_rule *shipped(struct tl_policy *policy, const char *name)
{
    struct tl_rule *rule = find(policy, name);

    TL_CHECK(rule != NULL);
    return rule;
}

/* False: there is no such rule. */
static bool drop(struct tl_policy *policy, const char *name)
{
    struct tl_rule *rule = find(policy, name);
    struct tl_rule *last;

    if (rule == NULL)
        return false;
    last = &policy->rule[--policy->rule_count];
    memmove(rule, rule + 1, (size_t)(last - rule) * sizeof *rule);
    memset(last, 0, sizeof *last);
    return true;
}

static void set_days(struct tl_rule *rule, int32_t days, const char *what)
{
    rule->days = days;
    if (rule->every_days != 0)
        rule->every_days = (uint16_t)days;
    memset(rule->citation, 0, sizeof rule->citation);
    (void)snprintf(rule->citation, sizeof rule->citation, "Collection schedule, %s: %d days", what,
                   (int)(days < 0 ? -days : days));
}

static void set_step(struct tl_policy *policy, const char *name, int32_t days, const char *what)
{
    if (days == SCHEDULE_NONE)
        (void)drop(policy, name);
    else
        set_days(shipped(policy, name), days, what);
}

static bool is_minimum(const struct tl_clause *clause)
{
    return clause->left_count == 1 && clause->left[0] == TL_FEATURE_BALANCE &&
           clause->right_count == 0;
}

/* A settlement offer is a contact too.  A debt that an agency may no longer work on must still be
 * recalled. */
static int64_t minimum_for(const struct tl_rule *rule, int64_t shipped_minor, int64_t minor)
{
    if (rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_SETTLEMENT_OFFER)
        return minor > shipped_minor ? minor : shipped_minor;
    if (rule->action == TL_ACTION_ANNOUNCE_RECALL)
        return minor < shipped_minor ? minor : shipped_minor;
    return shipped_minor == SHIPPED_MINIMUM_MINOR ? minor : shipped_minor;
}

static void set_minimum(struct tl_policy *policy, int64_t minor)
{
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        for (uint32_t k = 0; k < policy->rule[i].guard_count; k++) {
            struct tl_clause *clause = &policy->rule[i].guard[k];

            if (is_minimum(clause))
                clause->constant = minimum_for(&policy->rule[i], clause->constant, minor);
        }
    }
}

/* A reminder may come after the call, so it starts from the call's stage too. */
static void set_reminders(struct tl_policy *policy, const struct schedule *s)
{
    struct tl_rule *first = shipped(policy, "reminder-1");
    struct tl_rule model = *first;
    char name[24];
    unsigned number = 1;

    do
        (void)snprintf(name, sizeof name, "reminder-%u", number++);
    while (drop(policy, name));
    TL_CHECK(policy->rule_count + s->reminders <= TL_RULES_MAX);
    memmove(first + s->reminders, first,
            (size_t)(&policy->rule[policy->rule_count] - first) * sizeof *first);
    policy->rule_count = (uint8_t)(policy->rule_count + s->reminders);
    model.from_stages |= tl_stage_bit(TL_STAGE_CONTACT);
    for (uint32_t i = 0; i < s->reminders; i++) {
        first[i] = model;
        first[i].id[strlen(model.id) - 1u] = (char)('1' + i);
        set_days(&first[i], s->reminder[i], "reminder after the due date");
    }
    set_step(policy, "remind", s->reminders == 0 ? SCHEDULE_NONE : s->reminder[0],
             "reminders begin after the due date");
}

static void set_handoff(struct tl_policy *policy, const struct schedule *s)
{
    struct tl_rule *place = shipped(policy, "place");

    TL_CHECK(is_minimum(&place->guard[0]));
    place->guard[0].constant = s->handoff_minor;
    set_step(policy, "place", s->handoff, "handoff after the due date");
    memcpy(policy->agency, s->agency, sizeof policy->agency);
    policy->agency_count = s->agencies;
    memset(policy->commission, 0, sizeof policy->commission);
    policy->commission_count = s->agencies != 0;
    if (s->agencies != 0)
        policy->commission[0] = (struct tl_commission_terms){.name = "flat",
                                                             .kind = TL_COMMISSION_FLAT,
                                                             .mode = TL_REMIT_NET,
                                                             .steps = 1,
                                                             .rate_bp = {s->commission_bp}};
}

static void set_demand(struct tl_policy *policy, const struct schedule *s)
{
    const int32_t past_deadline = s->demand + s->deadline_days + 1;

    policy->demand_days = (uint16_t)s->deadline_days;
    set_step(policy, "demand", s->demand, "demand after the due date");
    set_step(policy, "demand-letter", s->demand, "demand after the due date");
    set_step(policy, "internal", past_deadline, "the demand's deadline has passed");
    set_step(policy, "follow-up", s->follow_up_days, "time between follow-up calls");
    /* Longer than any gap between the schedule's own steps. */
    if (past_deadline > shipped(policy, "keep-reminding")->days)
        set_step(policy, "keep-reminding", past_deadline, "reminder when no step applies");
}

/* Further reminders take the place of the demand and all that follows it, also for a debt that
 * another schedule has taken past its demand. */
static void leave_out_demand(struct tl_policy *policy, const struct schedule *s)
{
    static const char *const names[] = {
        "demand",    "demand-letter", "internal",   "deadline", "after-demand",
        "follow-up", "legal-review",  "reactivate", "campaign", "furnish"};
    struct tl_rule *again;

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        (void)drop(policy, names[i]);
    set_step(policy, "keep-reminding", s->follow_up_days, "time between further reminders");
    again = find(policy, "keep-reminding");
    if (again == NULL) {
        (void)drop(policy, "follow-up-loss");
        return;
    }
    again->from_stages |= tl_stage_bit(TL_STAGE_INTERNAL);
    again->times = TL_RULE_FIRES_MAX;
    for (uint32_t i = 0; i < again->guard_count && s->reminders > 0; i++)
        if (again->guard[i].left[0] == TL_FEATURE_DAYS_PAST_DUE)
            again->guard[i].constant = s->reminder[s->reminders - 1u];
}

/* ---- late fees (ADR 105) ---- */

static struct tl_clause *guard_add(struct tl_rule *rule, enum tl_feature left, enum tl_op op,
                                   int64_t constant)
{
    TL_CHECK(rule->guard_count < TL_CLAUSES_MAX);
    rule->guard[rule->guard_count] = (struct tl_clause){
        .left = {(uint8_t)left}, .left_count = 1, .op = (uint8_t)op, .constant = constant};
    return &rule->guard[rule->guard_count++];
}

/* Each fee has its own rule, which acts on its day or never.  One repeating rule would charge all
 * the months that a hold, or the time before the debt was recorded, has kept back. */
static void fee_add(struct tl_policy *policy, const struct schedule *s, uint32_t number)
{
    struct tl_rule *rule = &policy->rule[policy->rule_count++];
    struct tl_clause *on_its_day;

    TL_CHECK(policy->rule_count <= TL_RULES_MAX);
    *rule = (struct tl_rule){.from_stages = tl_stage_bit(TL_STAGE_PLACED) - 1u,
                             .trigger = TL_TRIGGER_TIMER,
                             .anchor = TL_FEATURE_DUE_ON,
                             .times = 1,
                             .action_class = TL_CLASS_NONE,
                             .action = TL_ACTION_ASSESS_FEE,
                             .bucket = TL_BUCKET_FEE,
                             .fee = s->fee_bp != 0 ? TL_FEE_PERCENT : TL_FEE_FLAT,
                             .basis = TL_FEATURE_PRINCIPAL,
                             .rate_bp = s->fee_bp,
                             .amount_minor = s->fee_minor};
    (void)snprintf(rule->id, sizeof rule->id, "commercial.late-fee-%u", (unsigned)number + 1u);
    set_days(rule, s->fee_day + (int32_t)number * SCHEDULE_FEE_DAYS, "late fee after the due date");
    (void)guard_add(rule, TL_FEATURE_PRINCIPAL, TL_OP_GE, s->minimum_minor);
    (void)guard_add(rule, TL_FEATURE_HOLDS, TL_OP_EQ, 0);
    (void)guard_add(rule, TL_FEATURE_DISPUTES_OPEN, TL_OP_EQ, 0);
    (void)guard_add(rule, TL_FEATURE_IN_DEAL, TL_OP_EQ, 0);
    (void)guard_add(rule, TL_FEATURE_IS_OFFERED, TL_OP_EQ, 0);
    on_its_day = guard_add(rule, TL_FEATURE_TODAY, TL_OP_LE, rule->days);
    on_its_day->right[on_its_day->right_count++] = TL_FEATURE_DUE_ON;
}

/* The owner's books lack the fee, so a payment settles the invoice first, as it does there.  Nobody
 * gets a call, a demand or an agency for a fee alone. */
static void set_fee(struct tl_policy *policy, const struct schedule *s)
{
    static const char *const pressing[] = {"contact",   "call",  "demand",      "demand-letter",
                                           "follow-up", "place", "after-demand"};
    static const uint8_t order[TL_BUCKETS] = {TL_BUCKET_COST, TL_BUCKET_TAX, TL_BUCKET_PRINCIPAL,
                                              TL_BUCKET_INTEREST, TL_BUCKET_FEE};

    memcpy(policy->allocation, order, sizeof order);
    for (size_t i = 0; i < sizeof pressing / sizeof pressing[0]; i++)
        if (find(policy, pressing[i]) != NULL)
            (void)guard_add(find(policy, pressing[i]), TL_FEATURE_PRINCIPAL, TL_OP_GT, 0);
    for (uint32_t i = 0; i < (s->fee_bp != 0 ? SCHEDULE_FEES_MAX : 1u); i++)
        fee_add(policy, s, i);
}

static void set_campaign(struct tl_policy *policy, const struct schedule *s)
{
    static const char *const names[] = {"reactivate", "campaign"};

    for (size_t i = 0; i < 2; i++) {
        struct tl_rule *rule;

        set_step(policy, names[i], s->campaign_days, "campaign after the charge-off");
        rule = find(policy, names[i]);
        if (rule == NULL)
            continue;
        if (s->campaign_minor != 0)
            rule->guard[0].constant = s->campaign_minor;
        if (s->campaign_payers)
            (void)guard_add(rule, TL_FEATURE_PAID, TL_OP_GT, 0);
        if (s->campaign_bp != 0 && rule->action == TL_ACTION_ACTION_DUE) {
            rule->kind = TL_DUE_SETTLEMENT_OFFER;
            rule->rate_bp = s->campaign_bp;
        }
    }
}

/* ---- steps by risk (ADR 133) ---- */

static void risky_add(struct tl_policy *policy, const struct tl_rule *like, const char *name,
                      int32_t days)
{
    struct tl_rule *rule = &policy->rule[policy->rule_count++];

    TL_CHECK(policy->rule_count <= TL_RULES_MAX);
    *rule = *like;
    memset(rule->id, 0, sizeof rule->id);
    (void)snprintf(rule->id, sizeof rule->id, "%.*s.%s", (int)strcspn(like->id, "."), like->id,
                   name);
    set_days(rule, days,
             days < 0 ? "reminder of a risky debt before the due date"
                      : "reminder of a risky debt after the due date");
    (void)guard_add(rule, TL_FEATURE_RISK, TL_OP_EQ, TL_RISK_HIGH);
}

/* A schedule's only reminder after the due date is never left out: the demand would be the first
 * word that a reliable customer gets. */
static void set_risk(struct tl_policy *policy, const struct schedule *s,
                     const struct tl_rule *predue, const struct tl_rule *reminder)
{
    if (s->risky_before_due_days != SCHEDULE_NONE)
        risky_add(policy, predue, "risky-predue", -s->risky_before_due_days);
    if (s->risky_reminder != SCHEDULE_NONE)
        risky_add(policy, reminder, "risky-reminder", s->risky_reminder);
    if (s->spares_reliable && s->before_due_days != SCHEDULE_NONE)
        (void)guard_add(shipped(policy, "predue"), TL_FEATURE_RISK, TL_OP_NE, TL_RISK_LOW);
    if (s->spares_reliable && s->reminders > 1)
        (void)guard_add(shipped(policy, "reminder-1"), TL_FEATURE_RISK, TL_OP_NE, TL_RISK_LOW);
}

static void mark_pledges(struct tl_policy *policy, const struct schedule *s)
{
    struct tl_rule *rule = find(policy, "remind");

    if (rule == NULL)
        return;
    memset(rule->id, 0, sizeof rule->id);
    (void)snprintf(rule->id, sizeof rule->id, "%s." SCHEDULE_PLEDGE_RULE,
                   s->consumer ? "consumer" : "commercial");
}

void tl_schedule_apply(struct tl_policy *policy, const struct schedule *s)
{
    struct tl_rule predue;
    struct tl_rule reminder;

    memcpy(policy->name, s->name, sizeof policy->name);
    memcpy(policy->title, s->title, sizeof policy->title);
    policy->version = s->version;
    set_minimum(policy, s->minimum_minor);
    predue = *shipped(policy, "predue");
    reminder = *shipped(policy, "reminder-1");
    set_step(policy, "predue", -s->before_due_days, "reminder before the due date");
    if (s->consumer)
        set_step(policy, "predue-stage", -s->before_due_days, "reminder before the due date");
    set_reminders(policy, s);
    set_step(policy, "contact", s->call, "call after the due date");
    set_step(policy, "call", s->call, "call after the due date");
    if (s->demand != SCHEDULE_NONE)
        set_demand(policy, s);
    else
        leave_out_demand(policy, s);
    set_handoff(policy, s);
    set_step(policy, "charge-off", s->charge_off, "charge-off after the due date");
    if (s->consumer)
        set_step(policy, "charge-off-small", s->charge_off, "charge-off after the due date");
    if (s->fee_day != SCHEDULE_NONE)
        set_fee(policy, s);
    if (s->no_campaign || s->campaign_days != SCHEDULE_NONE)
        set_campaign(policy, s);
    set_risk(policy, s, &predue, &reminder);
    if (s->pledges)
        mark_pledges(policy, s);
}
