/* Says why a rule acted after its day, or never.  It only reads the case, and decides nothing. */
#include "rehearsal.h"

#include "base/draft.h"
#include "base/mem.h"
#include "show/next_words.h"
#include "show/plain.h"

enum { HELD_BYTES_MAX = 240 };

const struct tl_rule *tl_rehearsal_rule(const struct tl_rehearsal *r, const char *id)
{
    for (uint32_t i = 0; i < r->policy->rule_count; i++)
        if (strcmp(r->policy->rule[i].id, id) == 0)
            return &r->policy->rule[i];
    return NULL;
}

static struct tl_rule_use use_of(const struct tl_case *c, uint32_t index)
{
    struct tl_list list = c->rules;
    struct tl_rule_use use;

    while (tl_list_next(&list, &tl_rule_use_record, &use))
        if (use.rule == index)
            return use;
    return (struct tl_rule_use){.anchor = TL_DATE_NONE};
}

static bool is_in_stage(const struct tl_rule *rule, const struct tl_case *c)
{
    return (rule->from_stages & tl_stage_bit((enum tl_stage)c->stage)) != 0;
}

/* ---- reasons: each gives the caller a text, or NULL ---- */

static char *unmet_condition(const struct tl_rehearsal *r, const struct tl_rule *rule)
{
    char text[TL_PLAIN_MAX];

    for (uint32_t i = 0; i < rule->guard_count; i++) {
        struct tl_buf out = tl_buf(text, sizeof text);

        if (tl_clause_holds(&rule->guard[i], &r->c, r->today))
            continue;
        tl_clause_text(&out, &rule->guard[i]);
        return tl_text_print("'%.*s' was false", (int)out.len, text);
    }
    return NULL;
}

static char *law_reason(const struct tl_case *c, uint32_t index)
{
    struct tl_list list = tl_facets_held(c->facets);
    struct tl_held_back held;
    char text[256];

    while (tl_list_next(&list, &tl_held_back_record, &held)) {
        struct tl_buf out = tl_buf(text, sizeof text);

        if (held.rule != index)
            continue;
        tl_held_reason(&out, held.law, held.why, c->jurisdiction);
        return tl_mem_copy(text, out.len);
    }
    return NULL;
}

static char *hold_reason(const struct tl_rehearsal *r, const struct tl_rule *rule)
{
    for (uint32_t hold = 0; hold < TL_HOLDS; hold++)
        if ((r->c.holds >> hold & 1u) != 0 &&
            (r->policy->hold_masks[hold] >> rule->action_class & 1u) != 0)
            return tl_text_print("the hold %s", tl_hold_word(hold));
    return NULL;
}

static char *stage_reason(const struct tl_rule *rule, const struct tl_case *c)
{
    if (is_in_stage(rule, c))
        return NULL;
    if (c->stage == TL_STAGE_RESOLUTION)
        return tl_text_copy(c->disputes.count > 0 ? "an open dispute" : "an arrangement to pay");
    return tl_text_copy("the debt was not in its stages");
}

static char *wait_reason(const struct tl_rehearsal *r)
{
    const struct tl_case *c = &r->c;

    if (c->aside != TL_ASIDE_NONE)
        return tl_text_copy("the debt was set aside");
    if (r->policy->waiting && c->promise_on != TL_DATE_NONE)
        return tl_text_copy("a promise to pay");
    if (c->task_open && c->task_on < r->today)
        return tl_text_print("the %s was not done", tl_name_of(&tl_action_kind_names, c->task));
    if (c->rest_until_on >= r->today)
        return tl_text_copy("the demand's deadline");
    return NULL;
}

/* ---- day by day ---- */

static void forget(char **text)
{
    tl_mem_free(*text);
    *text = NULL;
}

/* Takes the day's reason, which may be NULL, and adds it unless it is known. */
static void held_add(struct tl_rehearsed_rule *note, char *reason)
{
    struct tl_draft all = {0};

    tl_draft_join(&all, "", note->held);
    if (reason != NULL && all.len < HELD_BYTES_MAX &&
        (note->held == NULL || strstr(note->held, reason) == NULL))
        tl_draft_join(&all, "; then ", reason);
    note->spaced = reason == NULL;
    forget(&note->held);
    note->held = tl_draft_take(&all);
    tl_mem_free(reason);
}

static void watch_timer(struct tl_rehearsal *r, uint32_t index, int32_t anchor)
{
    const struct tl_rule *rule = &r->policy->rule[index];
    const struct tl_rule_use use = use_of(&r->c, index);
    const int64_t reviews = use.anchor == anchor ? use.reviews : 0;
    struct tl_rehearsed_rule *note = &r->rule[index];
    char *reason = law_reason(&r->c, index);

    if (note->anchor != anchor)
        forget(&note->held);
    note->anchor = anchor;
    if (reason == NULL && reviews > 0 && use.fires == 0 && note->unmet == NULL) {
        TL_SCOPED const char *unmet = unmet_condition(r, rule);

        note->unmet = tl_text_print("on day %d, %s", (int)(r->today - r->scenario->due_on),
                                    unmet != NULL ? unmet : "it had nothing to do");
    }
    if (reason == NULL && !use.waits &&
        ((reviews > 0 && rule->every_days == 0) ||
         anchor + rule->days + reviews * rule->every_days > r->today)) {
        forget(&note->held);
        return;
    }
    reason = reason != NULL ? reason : hold_reason(r, rule);
    reason = reason != NULL ? reason : stage_reason(rule, &r->c);
    held_add(note, reason != NULL ? reason : wait_reason(r));
}

void tl_rehearsal_watch(struct tl_rehearsal *r)
{
    for (uint32_t i = 0; i < r->policy->rule_count && !tl_case_ended(&r->c); i++) {
        const enum tl_feature feature = (enum tl_feature)r->policy->rule[i].anchor;
        int64_t anchor;

        if (feature != TL_FEATURE_NONE && tl_case_feature(&r->c, feature, r->today, &anchor))
            watch_timer(r, i, (int32_t)anchor);
    }
}

/* A step with no obstacle of its own is late because the steps keep their distance. */
static char *held_words(const struct tl_rehearsed_rule *note)
{
    return tl_text_print("%s%s%s", note->held,
                         note->spaced && note->held[0] != '\0' ? "; then " : "",
                         note->spaced ? "its distance from the step before" : "");
}

void tl_rehearsal_explain(struct tl_rehearsal *r, struct tl_rehearsed *step)
{
    const struct tl_rule *rule = tl_rehearsal_rule(r, step->rule);
    struct tl_rehearsed_rule *note;
    struct tl_rule_use use;

    if (rule == NULL || step->event == NULL || step->why != NULL)
        return;
    note = &r->rule[rule - r->policy->rule];
    use = use_of(&r->c, (uint32_t)(rule - r->policy->rule));
    if (note->held != NULL && use.anchor == note->anchor)
        step->held = held_words(note);
    forget(&note->held);
}

char *tl_rehearsal_idle(const struct tl_rehearsal *r, uint32_t index)
{
    const struct tl_rule *rule = &r->policy->rule[index];
    const struct tl_rehearsed_rule *note = &r->rule[index];
    char *reason;

    if (rule->trigger == TL_TRIGGER_ASKED || use_of(&r->c, index).fires > 0)
        return NULL;
    if (note->held != NULL)
        return held_words(note);
    if (note->unmet != NULL)
        return tl_text_copy(note->unmet);
    if (rule->trigger == TL_TRIGGER_FACTS) {
        reason = law_reason(&r->c, index);
        return reason != NULL ? reason : tl_text_copy("no fact met its conditions");
    }
    if (note->anchor == 0)
        return tl_text_print("the debt had no %s", tl_name_of(&tl_feature_names, rule->anchor));
    return tl_text_copy(tl_case_ended(&r->c) ? "the debt ended before its day"
                                             : "its day never came");
}
