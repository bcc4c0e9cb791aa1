/* Turns a rehearsal into rows: what it assumed, its steps, the rules that never acted, and the
 * scenario's expectations. */
#include "result.h"

#include "faults.h"

#include "base/mem.h"
#include "timeline/line.h"

static const struct tl_column head_columns[] = {
    TL_COLUMN("policy", "policy", TEXT),           TL_COLUMN("version", "version", NUMBER),
    TL_COLUMN("rules", "rules", NUMBER),           TL_COLUMN("due_on", "day 0", DATE),
    TL_COLUMN("last_day", "last day", NUMBER),     TL_COLUMN("debt", "the debt", TEXT),
    TL_COLUMN("assumptions", "assumptions", TREE), TL_COLUMN("outcome", "at the end", TEXT),
    TL_COLUMN("passed", "passed", FLAG),           TL_COLUMN_END};
static const struct tl_column step_columns[] = {TL_COLUMN("day", "day", NUMBER),
                                                TL_COLUMN("date", "date", DATE),
                                                TL_COLUMN("by", "by", WORD),
                                                TL_COLUMN("step", "step", TEXT),
                                                TL_COLUMN("detail", "detail", TEXT),
                                                TL_COLUMN("rule", "rule", TEXT),
                                                TL_COLUMN("line", "line", NUMBER),
                                                TL_COLUMN("held", "held by", TEXT),
                                                TL_COLUMN("why", "why", TEXT),
                                                TL_COLUMN("says", "in words", TEXT),
                                                TL_COLUMN("type", "type", WORD),
                                                TL_COLUMN("body", "body", TREE),
                                                TL_COLUMN_END};
static const struct tl_column idle_columns[] = {TL_COLUMN("rule", "rule", TEXT),
                                                TL_COLUMN("why", "why", TEXT), TL_COLUMN_END};
static const struct tl_column expectation_columns[] = {
    TL_COLUMN("line", "line", NUMBER), TL_COLUMN("text", "expectation", TEXT),
    TL_COLUMN("met", "met", FLAG), TL_COLUMN("found", "found instead", TEXT), TL_COLUMN_END};
static const struct tl_column text_columns[] = {TL_COLUMN("text", "trial", PROSE), TL_COLUMN_END};

const struct tl_shape tl_policy_trial_shape = {
    "policy.try",
    "Trial of a policy",
    {{.in = TL_IN_JSON, .columns = head_columns},
     {.key = "steps", .list = true, .in = TL_IN_DATA, .columns = step_columns},
     {.key = "idle_rules", .list = true, .in = TL_IN_JSON, .columns = idle_columns},
     {.key = "expectations", .list = true, .in = TL_IN_JSON, .columns = expectation_columns},
     {.key = "faults", .list = true, .in = TL_IN_JSON, .columns = tl_policy_fault_columns},
     {.in = TL_IN_TABLE, .columns = text_columns}}};

/* ---- the head ---- */

static bool has_rule(const struct tl_policy *policy, enum tl_action action)
{
    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (policy->rule[i].action == action)
            return true;
    return false;
}

static const char *calls_words(uint8_t calls)
{
    return calls == TL_SCENARIO_NO_CALLS      ? "Nobody makes the calls."
           : calls == TL_CONTACT_NO_ANSWER    ? "Calls are made, and nobody answers."
           : calls == TL_CONTACT_CONVERSATION ? "Each call reaches the debtor."
                                              : "Each call reaches voicemail.";
}

static void assume(struct tl_json *list, bool applies, const char *text)
{
    if (applies)
        tl_json_add(list, tl_json_str(text));
}

static struct tl_json *assumptions_of(const struct tl_rehearsal *r)
{
    const struct tl_scenario *s = r->scenario;
    struct tl_json *list = tl_json_array();
    TL_TEXT(agencies, "Every agency is a member, %s, and %s.",
            s->agencies_licensed ? "is licensed" : "has no license",
            s->agencies_accept ? "accepts what it is offered"
                               : "answers only as the scenario says");
    TL_TEXT(table, "The members have adopted the shipped state rules for %s.", s->place);

    assume(list, true,
           s->letters_sent ? "Each letter goes out the day after its step, if the law permits it."
                           : "Nobody sends the letters.");
    assume(list, true, calls_words(s->calls));
    assume(list, s->notice_served, "The first notice is served on day 0.");
    assume(list, r->members > 2, agencies);
    assume(list, r->has_table, table);
    assume(list, r->policy->confirm_days != 0, "No step has to wait for the books.");
    assume(list, has_rule(r->policy, TL_ACTION_SCORE) && s->band < 0, "There is no scorecard.");
    assume(list, has_rule(r->policy, TL_ACTION_FURNISH_ELIGIBLE),
           "Reporting is shown where it may begin; no file goes to a bureau.");
    return list;
}

static struct tl_json *head_of(const struct tl_rehearsal *r)
{
    const struct tl_scenario *s = r->scenario;
    struct tl_line line = {.currency = s->currency};
    struct tl_json *head = TL_OBJECT(
        TL_STR("policy", r->policy->name), TL_INT("version", r->policy->version),
        TL_INT("rules", s->rules), TL_DAY("due_on", s->due_on),
        TL_INT("last_day", s->until_on - s->due_on), TL_TREE("assumptions", assumptions_of(r)));
    struct tl_json *values =
        TL_OBJECT(TL_STR("class", tl_name_of(&tl_debt_class_names, s->debt_class)),
                  TL_INT("amount_minor", s->amount_minor), TL_STR("place", s->place),
                  TL_DAY("due_on", s->due_on), TL_INT("day", s->until_on - s->due_on),
                  TL_STR("stage", tl_name_of(&tl_stage_names, r->c.stage)),
                  TL_INT("owed_minor", tl_case_owed(&r->c, s->until_on)),
                  TL_FILLED("agency", r->c.holder != r->c.owner ? r->member[r->c.holder].id : ""));

    tl_line_fill(&line, "A {class} debt of {amount_minor} in {place} is due on {due_on}, day 0.",
                 values);
    tl_line_set(&line, head, "debt");
    tl_line_fill(&line,
                 "On day {day}, its stage is {stage}[, {agency} has it], and {owed_minor} is owed.",
                 values);
    tl_line_set(&line, head, "outcome");
    tl_json_free(values);
    return head;
}

/* ---- steps ---- */

static struct tl_json *step_row(const struct tl_rehearsal *r, const struct tl_rehearsed *step)
{
    const char *type = step->type != 0 ? tl_type_find(step->type)->name : NULL;
    const struct tl_sentence *sentence = type != NULL ? tl_sentence_of(type, step->body) : NULL;
    const bool is_fact = step->by == TL_REHEARSED_FACT;
    const bool is_held = step->event != NULL && strcmp(step->event, TL_EVENT_HELD) == 0;
    struct tl_line line = {.currency = r->scenario->currency};
    struct tl_json *row;

    if (step->by == TL_REHEARSED_SETUP ||
        (step->by == TL_REHEARSED_CONTRACT && step->event == NULL && sentence != NULL &&
         sentence->topic == TL_TOPIC_BOOKKEEPING))
        return NULL;
    row = TL_OBJECT(TL_INT("day", step->on - r->scenario->due_on), TL_DAY("date", step->on),
                    TL_STR("by", is_fact                           ? "scenario"
                                 : step->by == TL_REHEARSED_OFFICE ? "office"
                                                                   : "contract"),
                    TL_STR("step", is_fact               ? step->fact->text
                                   : step->event != NULL ? step->event
                                                         : type),
                    TL_FILLED("detail", step->detail), TL_FILLED("rule", step->rule),
                    TL_FILLED("held", step->held), TL_FILLED("why", step->why),
                    TL_FILLED("type", type), TL_TREE("body", tl_json_keep(step->body)));
    if (is_fact)
        tl_json_set_int(row, "line", step->fact->line);
    if (sentence != NULL && !is_held)
        tl_line_fill(&line, sentence->title, step->body);
    else
        tl_line_word(&line, is_held ? "a step is blocked" : type);
    tl_line_set(&line, row, "says");
    return row;
}

static struct tl_json *expectation_row(uint32_t line, const char *text, const char *found)
{
    return TL_OBJECT(TL_INT("line", line), TL_STR("text", text), TL_BOOL("met", found == NULL),
                     TL_FILLED("found", found));
}

void tl_rehearsal_rows(const struct tl_rehearsal *r, struct tl_json *part[TL_TRIAL_SECTIONS])
{
    const struct tl_scenario *s = r->scenario;
    struct tl_json *expectations = tl_json_array();
    const char *author = "";
    bool passed = true;

    part[TL_TRIAL_STEPS] = tl_json_array();
    for (const struct tl_rehearsed *step = r->step; step < r->step + r->steps; step++) {
        struct tl_json *row = step_row(r, step);

        if (row != NULL)
            tl_json_add(part[TL_TRIAL_STEPS], row);
        if (step->by == TL_REHEARSED_FACT)
            author = r->member[step->member].id;
        if (tl_rehearsal_is_mishap(r, step)) {
            TL_TEXT(found, "the contract denies this entry by %s: %s", author, step->why);

            tl_json_add(expectations, expectation_row(step->fact->line, step->fact->text, found));
        }
    }
    part[TL_TRIAL_IDLE] = tl_json_array();
    for (uint32_t i = 0; i < r->policy->rule_count; i++) {
        TL_SCOPED const char *why = tl_rehearsal_idle(r, i);

        if (why != NULL)
            tl_json_add(part[TL_TRIAL_IDLE],
                        TL_OBJECT(TL_STR("rule", r->policy->rule[i].id), TL_STR("why", why)));
    }
    for (size_t i = 0; i < s->expectations; i++)
        tl_json_add(expectations,
                    expectation_row(s->expectation[i].line, s->expectation[i].text, r->found[i]));
    TL_EACH_ITEM (row, expectations)
        passed = passed && tl_json_get_bool(row, "met");
    part[TL_TRIAL_EXPECTATIONS] = expectations;
    part[TL_TRIAL_HEAD] = head_of(r);
    tl_json_set_bool(part[TL_TRIAL_HEAD], "passed", passed);
}
