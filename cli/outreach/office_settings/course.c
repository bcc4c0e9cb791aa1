/* Words for rules, and counts of debts by their due dates. */
#include "course.h"

#include "schedule_form.h"

#include "base/decimal.h"

#include "tl/basics.h"
#include "tl/entry.h"

#define WEEKS     4
#define WHEN_TEXT 160u

/* ---- the course ---- */

static const char *task_words(const struct tl_rule *rule)
{
    static const char *const words[][2] = {
        {"reminder", "Reminder"}, {"predue_reminder", "Reminder before the due date"},
        {"call", "Call"},         {"demand", "Demand letter"},
        {"notice", "Notice"},     {"legal_review", "Review before a suit"},
        {"campaign", "Campaign"}, {"settlement_offer", "Settlement offer"}};
    const char *name = tl_name_of(&tl_action_kind_names, rule->kind);

    for (size_t i = 0; name != NULL && i < TL_COUNT(words); i++)
        if (strcmp(words[i][0], name) == 0)
            return words[i][1];
    return "Review by staff";
}

/* NULL: nobody outside would notice it. */
static const char *step_words(const struct tl_rule *rule)
{
    static const char *const words[] = {[TL_ACTION_ASSESS_FEE] = "Fee",
                                        [TL_ACTION_OFFER_PLACEMENT] = "Offer to an agency",
                                        [TL_ACTION_RECALL_PLACEMENT] = "Recall from the agency",
                                        [TL_ACTION_FURNISH_ELIGIBLE] = "Credit reporting begins",
                                        [TL_ACTION_CHARGE_OFF] = "Charge-off"};

    if (rule->trigger != TL_TRIGGER_TIMER && rule->trigger != TL_TRIGGER_BOTH)
        return NULL;
    if (strstr(rule->id, ".late-fee-") != NULL) /* the first stands for all */
        return strcmp(strrchr(rule->id, '-'), "-1") == 0 ? "Late fee" : NULL;
    if (rule->action == TL_ACTION_ACTION_DUE)
        return task_words(rule);
    return rule->action < TL_COUNT(words) ? words[rule->action] : NULL;
}

static const char *anchor_words(const struct tl_rule *rule)
{
    static const char *const words[][2] = {{"due_on", "the due date"},
                                           {"opened_on", "the debt began"},
                                           {"sent_on", "the notice was sent"},
                                           {"notified_on", "the debtor was notified"},
                                           {"reminded_on", "the last reminder"},
                                           {"demanded_on", "the demand"},
                                           {"demand_until_on", "the demand's deadline"},
                                           {"stage_on", "the debt reached its stage"},
                                           {"worked_on", "the last step"},
                                           {"paid_on", "the last payment"},
                                           {"penalty_on", "the penalty"},
                                           {"promise_broken_on", "a broken promise"},
                                           {"placed_on", "an agency took the debt"},
                                           {"agency_worked_on", "the agency's last step"},
                                           {"recall_notice_on", "a recall was announced"},
                                           {"recalled_on", "a recall"},
                                           {"charged_off_on", "the charge-off"},
                                           {"bankruptcy_on", "notice of a bankruptcy"},
                                           {"deceased_on", "notice of a death"},
                                           {"idtheft_on", "a report of identity theft"},
                                           {"validation_until_on", "the validation period"}};
    const char *name = tl_name_of(&tl_feature_names, rule->anchor);

    for (size_t i = 0; name != NULL && i < TL_COUNT(words); i++)
        if (strcmp(words[i][0], name) == 0)
            return words[i][1];
    return "an earlier event";
}

static const char *when_words(char out[WHEN_TEXT], int32_t days, const char *anchor)
{
    if (days == 0)
        TL_FORMAT_INTO(out, WHEN_TEXT, "Right after %s", anchor);
    else
        TL_FORMAT_INTO(out, WHEN_TEXT, "%d day%s %s %s", abs(days), abs(days) == 1 ? "" : "s",
                       days < 0 ? "before" : "after", anchor);
    return out;
}

/* The shipped policies' further charge-offs are for special debts, which the sample is not. */
static bool is_dated(const struct tl_rule *rule)
{
    return rule->anchor == TL_FEATURE_DUE_ON && strstr(rule->id, ".charge-off-") == NULL;
}

static const char *source_of(const struct tl_rule *rule)
{
    static const char own[] = "Policy of the consortium, ";

    return rule->citation + (strncmp(rule->citation, own, strlen(own)) == 0 ? strlen(own) : 0);
}

static bool leads_to(const struct tl_rule *rule, uint32_t stages)
{
    if (rule->action == TL_ACTION_OFFER_PLACEMENT)
        return (stages & tl_stage_bit(TL_STAGE_PLACED)) != 0;
    return rule->action == TL_ACTION_SET_STAGE &&
           (stages & tl_stage_bit((enum tl_stage)rule->stage)) != 0;
}

/* A step waits for one of its stages, as credit reporting does for the call or the demand. */
static int32_t days_of(const struct tl_policy *policy, const struct tl_rule *rule)
{
    int32_t first = INT32_MAX;

    if (!is_dated(rule) || (rule->from_stages & tl_stage_bit(TL_STAGE_CURRENT)) != 0)
        return rule->days;
    for (const struct tl_rule *at = policy->rule; at < policy->rule + policy->rule_count; at++)
        if (is_dated(at) && leads_to(at, rule->from_stages) && at->days < first)
            first = at->days;
    return first != INT32_MAX && first > rule->days ? first : rule->days;
}

static bool needs_agency(const struct tl_rule *rule)
{
    return rule->action == TL_ACTION_OFFER_PLACEMENT || rule->anchor == TL_FEATURE_PLACED_ON ||
           rule->anchor == TL_FEATURE_AGENCY_WORKED_ON ||
           rule->anchor == TL_FEATURE_RECALL_NOTICE_ON || rule->anchor == TL_FEATURE_RECALLED_ON ||
           rule->from_stages == tl_stage_bit(TL_STAGE_PLACED);
}

static const char *fee_words(char out[WHEN_TEXT], const struct tl_rule *rule)
{
    char size[TL_DECIMAL_TEXT];

    tl_decimal_print(size, rule->fee == TL_FEE_FLAT ? rule->amount_minor : rule->rate_bp, 2);
    TL_FORMAT_INTO(out, WHEN_TEXT, "Late fee of %s%s", size,
                   rule->fee == TL_FEE_FLAT ? ", once" : "%, every 30 days for up to a year");
    return out;
}

/* For whom a rule is, in the two ways in which a schedule says so. */
static const char *whom_words(const struct tl_rule *rule)
{
    for (const struct tl_clause *at = rule->guard; at < rule->guard + rule->guard_count; at++) {
        if (at->left_count != 1 || at->right_count != 0 || at->left[0] != TL_FEATURE_RISK)
            continue;
        if (at->op == TL_OP_EQ && at->constant == TL_RISK_HIGH)
            return ", only for risky customers";
        if (at->op == TL_OP_NE && at->constant == TL_RISK_LOW)
            return ", except for reliable customers";
    }
    return tl_rule_is_targeted(rule) ? ", for some customers" : "";
}

static struct tl_json *step_row(const struct tl_rule *rule, int32_t days, int32_t due_on)
{
    struct tl_json *row = tl_json_object();
    char when[WHEN_TEXT];

    TL_SHORTEN(when, "%s%s", step_words(rule), whom_words(rule));
    tl_json_set_str(row, "what",
                    strstr(rule->id, ".late-fee-") != NULL ? fee_words(when, rule) : when);
    TL_SET(row, TL_STR("when", when_words(when, days, anchor_words(rule))),
           TL_STR("source", source_of(rule)), TL_BOOL("agency", needs_agency(rule)));
    if (is_dated(rule))
        tl_json_set_str(row, "on", TL_DATE(due_on + days));
    return row;
}

/* Steps by the due date come first, in the order of their days. */
static bool is_before(const struct tl_policy *policy, const struct tl_rule *a,
                      const struct tl_rule *b)
{
    return is_dated(a) && (!is_dated(b) || days_of(policy, a) < days_of(policy, b));
}

void tl_course_set(struct tl_json *out, const struct tl_policy *policy, int32_t due_on)
{
    const struct tl_rule *order[TL_RULES_MAX];
    struct tl_json *rows = tl_json_array();
    size_t count = 0;

    for (const struct tl_rule *rule = policy->rule; rule < policy->rule + policy->rule_count;
         rule++) {
        size_t at = count;

        if (step_words(rule) == NULL)
            continue;
        for (count++; at > 0 && is_before(policy, rule, order[at - 1u]); at--)
            order[at] = order[at - 1u];
        order[at] = rule;
    }
    for (size_t i = 0; i < count; i++)
        tl_json_add(rows, step_row(order[i], days_of(policy, order[i]), due_on));
    tl_json_set(out, "course", rows);
    if (tl_schedule_is_gentle(policy)) {
        const struct tl_rule *again = tl_schedule_rule(policy, "keep-reminding");

        tl_json_set_int(out, "gentle_every", again != NULL ? again->days : 0);
    }
    tl_json_set_str(out, "due_on", TL_DATE(due_on));
}

/* ---- the effect ---- */

/* Changes of stage have no row, but later steps keep their spacing from them too. */
static const char *const steps[][2] = {{"predue", "Reminder before the due date"},
                                       {"overdue", NULL},
                                       {"remind", NULL},
                                       {"reminder-1", "First reminder"},
                                       {"reminder-2", "Second reminder"},
                                       {"reminder-3", "Third reminder"},
                                       {"reminder-4", "Fourth reminder"},
                                       {"reminder-5", "Fifth reminder"},
                                       {"reminder-6", "Sixth reminder"},
                                       {"reminder-7", "Seventh reminder"},
                                       {"reminder-8", "Eighth reminder"},
                                       {"contact", NULL},
                                       {"call", "Call"},
                                       {"demand", NULL},
                                       {"demand-letter", "Demand letter"},
                                       {"internal", NULL},
                                       {"place", "Offer to an agency"},
                                       {"charge-off", "Charge-off"}};
#define STEPS TL_COUNT(steps)

struct course_counter {
    int32_t today;
    const struct tl_rule *rule[STEPS][2]; /* in the old and the new version */
    int64_t least_minor[STEPS][2];
    size_t order[STEPS]; /* the new version's steps, by their days */
    size_t ordered;
    int64_t last_day; /* of a charge-off that waits for nothing, and so ends the other steps */
    int64_t soon[STEPS][2];
    int64_t at_once[STEPS];
    int64_t minimum_minor;
    int64_t open;
    int64_t under_minimum;
    const struct tl_json *only;
    const struct tl_rule *fee; /* the first late fee, or NULL */
    int64_t past_fee;
};

/* One debt on its way through the new version.  Days count from its due date. */
struct debt {
    int64_t late_days;
    int64_t owed_minor;
    int64_t past_day; /* it skips the steps up to this day (contracts/engine/policy_move.c) */
    int64_t stage_day;
    int64_t delay[2]; /* of its last change of stage and its last other step */
};

/* A debt below the schedule's minimum reaches no step, except a consumer's charge-off. */
static int64_t least_for(const struct tl_policy *policy, const struct tl_rule *rule)
{
    if (rule != NULL && rule->action == TL_ACTION_CHARGE_OFF &&
        tl_schedule_rule(policy, "charge-off-small") != NULL)
        return 0;
    return tl_greater(tl_schedule_minimum(rule), tl_schedule_smallest(policy));
}

static void step_add(struct course_counter *c, size_t step,
                     const struct tl_policy *const versions[2])
{
    const struct tl_rule *now;
    size_t at;

    for (size_t v = 0; v < 2; v++) {
        c->rule[step][v] = tl_schedule_rule(versions[v], steps[step][0]);
        c->least_minor[step][v] = least_for(versions[v], c->rule[step][v]);
    }
    now = c->rule[step][1];
    if (now == NULL)
        return;
    for (at = c->ordered++; at > 0 && now->days < c->rule[c->order[at - 1u]][1]->days; at--)
        c->order[at] = c->order[at - 1u];
    c->order[at] = step;
    if (now->never_waits)
        c->last_day = now->days;
}

static bool applies(const struct course_counter *c, size_t step, size_t version,
                    const struct debt *d)
{
    return c->rule[step][version] != NULL && d->owed_minor >= c->least_minor[step][version];
}

/* A step whose day is past in the old version counts as taken on that day. */
static bool was_taken(const struct course_counter *c, size_t step, const struct debt *d)
{
    return applies(c, step, 0, d) && c->rule[step][0]->days <= d->late_days;
}

static void old_count(struct course_counter *c, size_t step, struct debt *d)
{
    if (!was_taken(c, step, d))
        c->soon[step][0] +=
            applies(c, step, 0, d) && c->rule[step][0]->days - d->late_days <= WEEKS * 7;
    else if (c->rule[step][1] != NULL && steps[step][1] != NULL)
        d->past_day = tl_greater(d->past_day, c->rule[step][1]->days);
}

/* Steps keep their spacing from one that was late (contracts/policy/steps.c). */
static int64_t due_day(const struct tl_rule *rule, const struct debt *d)
{
    if (rule->action == TL_ACTION_CHARGE_OFF)
        return rule->never_waits ? rule->days : tl_greater(rule->days, d->stage_day);
    return rule->days + tl_greater(d->delay[0], d->delay[1]);
}

static void take(struct debt *d, const struct tl_rule *rule, int64_t day)
{
    if (rule->action == TL_ACTION_SET_STAGE)
        d->stage_day = day;
    if (rule->days > 0)
        d->delay[rule->action != TL_ACTION_SET_STAGE] = tl_greater(day - rule->days, 0);
}

static void new_count(struct course_counter *c, size_t step, struct debt *d)
{
    const struct tl_rule *now = c->rule[step][1];
    const int64_t day = tl_greater(due_day(now, d), d->late_days);

    if (was_taken(c, step, d)) {
        take(d, now, c->rule[step][0]->days);
    } else if (applies(c, step, 1, d) && now->days > d->past_day &&
               (day <= c->last_day || now->never_waits)) {
        take(d, now, day);
        c->soon[step][1] += day - d->late_days <= WEEKS * 7;
        c->at_once[step] += day == d->late_days;
    }
}

static void debt_count(struct course_counter *c, const struct tl_db_row *row)
{
    struct debt d = {.late_days = c->today - tl_row_int(row, "due_day"),
                     .owed_minor = tl_row_int(row, "owed_minor")};

    if (c->only != NULL &&
        tl_json_get(c->only, (const char *)tl_row_bytes(row, "case_id").ptr) == NULL)
        return;
    c->past_fee += c->fee != NULL && d.late_days > c->fee->days;
    d.past_day = d.late_days > 0 ? 0 : INT64_MIN; /* a late debt gets no early reminder */
    c->open++;
    c->under_minimum += d.owed_minor < c->minimum_minor;
    for (size_t i = 0; i < STEPS; i++)
        old_count(c, i, &d);
    for (size_t i = 0; i < c->ordered; i++)
        new_count(c, c->order[i], &d);
}

static struct tl_json *effect_row(const struct course_counter *c, size_t step)
{
    const struct tl_rule *was = c->rule[step][0];
    const struct tl_rule *now = c->rule[step][1];
    struct tl_json *row = TL_OBJECT(TL_STR("what", steps[step][1]));

    if (was != NULL)
        tl_json_set_int(row, "was", was->days);
    if (now != NULL)
        tl_json_set_int(row, "now", now->days);
    if (was == NULL || now == NULL)
        tl_json_set_bool(row, was == NULL ? "added" : "dropped", true);
    else if (was->days != now->days)
        tl_json_set_int(row, now->days < was->days ? "earlier" : "later",
                        abs(now->days - was->days));
    TL_SET(row, TL_INT("count_was", c->soon[step][0]), TL_INT("count_now", c->soon[step][1]),
           TL_INT("at_once", c->at_once[step]));
    return row;
}

void tl_effect_set(struct tl_json *out, struct tl_casebook *book, const char *member,
                   const struct tl_policy *const versions[2], const struct tl_json *only)
{
    struct course_counter c = {.only = only,
                               .fee = tl_schedule_rule(versions[1], "late-fee-1"),
                               .today = book->closed_on + 1,
                               .last_day = INT64_MAX,
                               .minimum_minor = tl_schedule_smallest(versions[1])};
    struct tl_json *rows = tl_json_array();
    char prefix[TL_POLICY_NAME_MAX + 2];
    const int len = snprintf(prefix, sizeof prefix, "%s@", versions[0]->name);

    for (size_t i = 0; i < STEPS; i++)
        step_add(&c, i, versions);
    TL_EACH_ROW (
        row, book->db,
        "SELECT due_day, owed_minor, case_id FROM case_now WHERE party <> 0 AND ended = 0 AND"
        " owner = ? AND holder = owner AND due_day IS NOT NULL AND owed_minor > 0 AND"
        " substr(strategy, 1, CAST(? AS INT)) = ?",
        TL_VALUES(member, only == NULL ? len : 0, only == NULL ? prefix : ""))
        debt_count(&c, row);
    for (size_t i = 0; i < STEPS; i++)
        if (steps[i][1] != NULL && (c.rule[i][0] != NULL || c.rule[i][1] != NULL))
            tl_json_add(rows, effect_row(&c, i));
    TL_SET(out, TL_TREE("effect", rows), TL_INT("open", c.open),
           TL_INT("under_minimum", c.under_minimum));
    if (c.fee != NULL)
        tl_json_set_int(out, "past_fee", c.past_fee);
    tl_json_set_int(out, "weeks", WEEKS);
}
