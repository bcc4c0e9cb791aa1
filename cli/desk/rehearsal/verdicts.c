/* Compares what happened with what a scenario expects, and words what was found instead. */
#include "rehearsal.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/money_text.h"

enum { NAMED_MAX = 4 };

static bool covers(const struct tl_expectation *wanted, int32_t day)
{
    return wanted->from_on == TL_DATE_NONE || (day >= wanted->from_on && day <= wanted->until_on);
}

/* ---- the debt's state ---- */

static char *feature_words(const struct tl_rehearsal *r, enum tl_feature feature)
{
    int64_t value;

    if (!tl_case_feature(&r->c, feature, r->today, &value))
        return tl_text_copy("not set");
    if (feature == TL_FEATURE_STAGE)
        return tl_text_copy(tl_name_of(&tl_stage_names, (uint32_t)value));
    if (tl_feature_kind(feature) == TL_FEATURE_IS_MONEY)
        return tl_text_copy(TL_MONEY(value, r->c.currency, TL_MONEY_PLAIN));
    if (tl_feature_kind(feature) == TL_FEATURE_IS_DATE)
        return tl_text_print("day %" PRId64, value - r->scenario->due_on);
    return tl_text_print("%" PRId64, value);
}

static char *state_instead(const struct tl_rehearsal *r, const struct tl_expectation *wanted)
{
    const int day = (int)(r->today - r->scenario->due_on);
    const char *holder = r->member[r->c.holder].id;
    const enum tl_feature feature = (enum tl_feature)wanted->clause.left[0];

    if (wanted->holder != NULL)
        return (strcmp(holder, wanted->holder) == 0) == (wanted->clause.op == TL_OP_EQ)
                   ? NULL
                   : tl_text_print("on day %d, the holder is %s", day, holder);
    if (tl_clause_holds(&wanted->clause, &r->c, r->today))
        return NULL;
    TL_SCOPED const char *value = feature_words(r, feature);

    return tl_text_print("on day %d, %s is %s", day, tl_name_of(&tl_feature_names, feature), value);
}

void tl_rehearsal_check_day(struct tl_rehearsal *r)
{
    const struct tl_scenario *s = r->scenario;

    for (size_t i = 0; i < s->expectations; i++) {
        const struct tl_expectation *wanted = &s->expectation[i];

        if (wanted->of_state && r->found[i] == NULL &&
            (wanted->from_on == TL_DATE_NONE ? r->today == s->until_on : covers(wanted, r->today)))
            r->found[i] = state_instead(r, wanted);
    }
}

/* ---- steps ---- */

/* It is such a step, whatever its day and its details. */
static bool is_of_kind(const struct tl_rehearsal *r, const struct tl_expectation *wanted,
                       const struct tl_rehearsed *step)
{
    const struct tl_rule *rule;

    if (step->by != TL_REHEARSED_CONTRACT && step->by != TL_REHEARSED_REFUSAL)
        return false;
    if (wanted->event != NULL)
        return (step->event != NULL && strcmp(step->event, wanted->event) == 0) ||
               (step->type != 0 && strcmp(tl_type_find(step->type)->name, wanted->event) == 0);
    rule = strcmp(step->rule, wanted->rule) == 0 ? tl_rehearsal_rule(r, step->rule) : NULL;
    /* A rule acts once, although a placement or a charge-off also moves the stage. */
    return rule != NULL && step->event != NULL && strcmp(step->event, TL_EVENT_HELD) != 0 &&
           step->type != TL_DECISION_PLACEMENT_ACCEPTED &&
           (step->type == TL_DECISION_STAGE_CHANGED) == (rule->action == TL_ACTION_SET_STAGE);
}

static bool matches(const struct tl_rehearsal *r, const struct tl_expectation *wanted,
                    const struct tl_rehearsed *step)
{
    return is_of_kind(r, wanted, step) && covers(wanted, step->on) &&
           (wanted->detail == NULL || strcmp(wanted->detail, step->detail) == 0) &&
           (wanted->rule == NULL || strcmp(wanted->rule, step->rule) == 0);
}

/* Names the steps that match, or without any, those of that kind. */
static char *steps_instead(const struct tl_rehearsal *r, const struct tl_expectation *wanted,
                           size_t count)
{
    struct tl_draft text = {0};
    size_t named = 0;

    if (count > 0)
        tl_draft_print(&text, "there %s %zu: ", count == 1 ? "is" : "are", count);
    for (const struct tl_rehearsed *step = r->step; step < r->step + r->steps; step++) {
        if (count > 0 ? !matches(r, wanted, step) : !is_of_kind(r, wanted, step))
            continue;
        if (named == NAMED_MAX) {
            tl_draft_add(&text, ", and more");
            break;
        }
        tl_draft_add(&text, named++ > 0 ? ", " : count == 0 ? "there is only: " : "");
        tl_draft_print(&text, "day %d%s%s (%s)", (int)(step->on - r->scenario->due_on),
                       step->detail[0] != '\0' ? " " : "", step->detail, step->rule);
    }
    if (named == 0)
        tl_draft_add(&text, "there is none on any day");
    return tl_draft_take(&text);
}

void tl_rehearsal_check_end(struct tl_rehearsal *r)
{
    const struct tl_scenario *s = r->scenario;

    for (size_t i = 0; i < s->expectations; i++) {
        const struct tl_expectation *wanted = &s->expectation[i];
        size_t count = 0;

        if (wanted->of_state)
            continue;
        for (size_t k = 0; k < r->steps; k++)
            count += matches(r, wanted, &r->step[k]);
        if (wanted->count < 0 ? count == 0 : count != (size_t)wanted->count)
            r->found[i] = steps_instead(r, wanted, count);
    }
}

bool tl_rehearsal_is_mishap(const struct tl_rehearsal *r, const struct tl_rehearsed *step)
{
    const struct tl_scenario *s = r->scenario;

    if (step->fact == NULL || step->type != TL_DECISION_DENIED)
        return false;
    for (size_t i = 0; i < s->expectations; i++)
        if (!s->expectation[i].of_state && s->expectation[i].count != 0 &&
            matches(r, &s->expectation[i], step))
            return false;
    return true;
}
