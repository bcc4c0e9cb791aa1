/* Words for rules, and counts of debts by their due dates. */
#include "course.h"

#include "schedule_form.h"

#include "tl/entry.h"

#include <stdlib.h>
#include <string.h>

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

    for (size_t i = 0; name != NULL && i < sizeof words / sizeof words[0]; i++)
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
    if (rule->action == TL_ACTION_ACTION_DUE)
        return task_words(rule);
    return rule->action < sizeof words / sizeof words[0] ? words[rule->action] : NULL;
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

    for (size_t i = 0; name != NULL && i < sizeof words / sizeof words[0]; i++)
        if (strcmp(words[i][0], name) == 0)
            return words[i][1];
    return "an earlier event";
}

static const char *when_words(char out[WHEN_TEXT], int32_t days, const char *anchor)
{
    if (days == 0)
        (void)snprintf(out, WHEN_TEXT, "Right after %s", anchor);
    else
        (void)snprintf(out, WHEN_TEXT, "%d day%s %s %s", abs(days), abs(days) == 1 ? "" : "s",
                       days < 0 ? "before" : "after", anchor);
    return out;
}

static void date_set(struct tl_json *row, const char *key, int32_t day)
{
    char text[11];

    tl_date_text(text, day);
    tl_json_set_str(row, key, text);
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

static struct tl_json *step_row(const struct tl_rule *rule, int32_t due_on)
{
    struct tl_json *row = tl_json_object();
    char when[WHEN_TEXT];

    tl_json_set_str(row, "what", step_words(rule));
    tl_json_set_str(row, "when", when_words(when, rule->days, anchor_words(rule)));
    tl_json_set_str(row, "source", source_of(rule));
    if (is_dated(rule))
        date_set(row, "on", due_on + rule->days);
    return row;
}

/* Steps by the due date come first, in the order of their days. */
static bool is_before(const struct tl_rule *a, const struct tl_rule *b)
{
    return is_dated(a) && (!is_dated(b) || a->days < b->days);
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
        for (count++; at > 0 && is_before(rule, order[at - 1u]); at--)
            order[at] = order[at - 1u];
        order[at] = rule;
    }
    for (size_t i = 0; i < count; i++)
        tl_json_add(rows, step_row(order[i], due_on));
    tl_json_set(out, "course", rows);
    date_set(out, "due_on", due_on);
}

/* ---- the effect ---- */

static const char *const steps[][2] = {{"predue", "Reminder before the due date"},
                                       {"reminder-1", "First reminder"},
                                       {"reminder-2", "Second reminder"},
                                       {"reminder-3", "Third reminder"},
                                       {"reminder-4", "Fourth reminder"},
                                       {"reminder-5", "Fifth reminder"},
                                       {"reminder-6", "Sixth reminder"},
                                       {"reminder-7", "Seventh reminder"},
                                       {"reminder-8", "Eighth reminder"},
                                       {"call", "Call"},
                                       {"demand-letter", "Demand letter"},
                                       {"place", "Offer to an agency"},
                                       {"charge-off", "Charge-off"}};
#define STEPS (sizeof steps / sizeof steps[0])

struct counting {
    int32_t today;
    const struct tl_rule *rule[STEPS][2]; /* in the old and the new version */
    int64_t soon[STEPS][2];
    int64_t at_once[STEPS];
    int64_t minimum_minor;
    int64_t open;
    int64_t under_minimum;
};

static bool applies(const struct tl_rule *rule, int64_t owed_minor)
{
    return rule != NULL && owed_minor >= tl_schedule_minimum(rule);
}

/* A debt skips a step that lies before one it has had (contracts/engine/policy_move.c), and gets no
 * early reminder once it is late. */
static bool is_behind(const struct counting *c, const struct tl_rule *rule, int64_t late_days,
                      int64_t owed_minor)
{
    for (size_t i = 0; i < STEPS; i++)
        if (applies(c->rule[i][0], owed_minor) && c->rule[i][0]->days <= late_days &&
            c->rule[i][1] != NULL && c->rule[i][1]->days >= rule->days)
            return true;
    return rule->days < 0 && late_days > 0;
}

/* A step whose day is past in the old version counts as taken. */
static void step_count(struct counting *c, size_t step, int64_t late_days, int64_t owed_minor)
{
    const struct tl_rule *was = c->rule[step][0];
    const struct tl_rule *now = c->rule[step][1];
    const bool was_ahead = applies(was, owed_minor) && was->days > late_days;

    c->soon[step][0] += was_ahead && was->days - late_days <= WEEKS * 7;
    if (!applies(now, owed_minor) || (applies(was, owed_minor) && !was_ahead))
        return;
    if (now->days > late_days) {
        c->soon[step][1] += now->days - late_days <= WEEKS * 7;
    } else if (!is_behind(c, now, late_days, owed_minor)) {
        c->soon[step][1]++;
        c->at_once[step]++;
    }
}

static bool debt_count(void *host, const struct tl_db_row *row)
{
    struct counting *c = host;
    const int64_t owed_minor = row->cell[1].number;

    c->open++;
    c->under_minimum += owed_minor < c->minimum_minor;
    for (size_t i = 0; i < STEPS; i++)
        step_count(c, i, c->today - row->cell[0].number, owed_minor);
    return true;
}

static struct tl_json *effect_row(const struct counting *c, size_t step)
{
    const struct tl_rule *was = c->rule[step][0];
    const struct tl_rule *now = c->rule[step][1];
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, "what", steps[step][1]);
    if (was != NULL)
        tl_json_set_int(row, "was", was->days);
    if (now != NULL)
        tl_json_set_int(row, "now", now->days);
    if (was == NULL || now == NULL)
        tl_json_set(row, was == NULL ? "added" : "dropped", tl_json_bool(true));
    else if (was->days != now->days)
        tl_json_set_int(row, now->days < was->days ? "earlier" : "later",
                        abs(now->days - was->days));
    tl_json_set_int(row, "count_was", c->soon[step][0]);
    tl_json_set_int(row, "count_now", c->soon[step][1]);
    tl_json_set_int(row, "at_once", c->at_once[step]);
    return row;
}

void tl_effect_set(struct tl_json *out, struct tl_casebook *book, const char *member,
                   const struct tl_policy *const versions[2])
{
    struct counting c = {.today = book->closed_on + 1,
                         .minimum_minor =
                             tl_schedule_minimum(tl_schedule_rule(versions[1], "demand"))};
    struct tl_json *rows = tl_json_array();
    char prefix[TL_POLICY_NAME_MAX + 2];
    const int len = snprintf(prefix, sizeof prefix, "%s@", versions[0]->name);
    const struct tl_cell cells[] = {tl_cell_text(member), tl_cell_int(len), tl_cell_text(prefix)};

    for (size_t i = 0; i < 2u * STEPS; i++)
        c.rule[i / 2u][i % 2u] = tl_schedule_rule(versions[i % 2u], steps[i / 2u][0]);
    tl_db_each(book->db,
               "SELECT due_day, owed_minor FROM case_now WHERE party <> 0 AND ended = 0 AND"
               " owner = ? AND holder = owner AND due_day IS NOT NULL AND owed_minor > 0 AND"
               " substr(strategy, 1, CAST(? AS INT)) = ?",
               cells, 3, &(struct tl_db_visitor){debt_count, &c});
    for (size_t i = 0; i < STEPS; i++)
        if (c.rule[i][0] != NULL || c.rule[i][1] != NULL)
            tl_json_add(rows, effect_row(&c, i));
    tl_json_set(out, "effect", rows);
    tl_json_set_int(out, "open", c.open);
    tl_json_set_int(out, "under_minimum", c.under_minimum);
    tl_json_set_int(out, "weeks", WEEKS);
}
