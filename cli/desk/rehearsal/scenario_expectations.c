/* Reads a line of a scenario that says what should happen.  Every name in it is checked, because
 * "expect no" of a misspelled step would always be met. */
#include "reader.h"

#include "base/mem.h"
#include "base/money_text.h"

enum { COUNT_MAX = 10000 };

const struct tl_scenario_event tl_scenario_events[] = {
    {"stage", TL_DECISION_STAGE_CHANGED, TL_DETAIL_STAGE, "to"},
    {"fee", TL_DECISION_FEE_ASSESSED, TL_DETAIL_AMOUNT, "amount_minor"},
    {"offer", TL_DECISION_PLACEMENT_OFFERED, TL_DETAIL_AGENCY, "agency"},
    {"placement", TL_DECISION_PLACEMENT_ACCEPTED, TL_DETAIL_AGENCY, "agency"},
    {"recall_notice", TL_DECISION_RECALL_ANNOUNCED, TL_DETAIL_AGENCY, "agency"},
    {"recall", TL_DECISION_PLACEMENT_RECALLED, TL_DETAIL_AGENCY, "agency"},
    {"commission", TL_DECISION_COMMISSION_DUE, TL_DETAIL_AMOUNT, "commission_minor"},
    {"charge_off", TL_DECISION_CHARGED_OFF, TL_DETAIL_AMOUNT, "balance_minor"},
    {"reporting", .type = TL_DECISION_FURNISH_ELIGIBLE},
    {"score", .type = TL_DECISION_SCORED},
    {"promise_kept", .type = TL_DECISION_PROMISE_KEPT},
    {"promise_broken", .type = TL_DECISION_PROMISE_BROKEN},
    {"alert", .type = TL_DECISION_ALERT},
    {"violation", .type = TL_DECISION_VIOLATION},
    {"denial", .type = TL_DECISION_DENIED},
    {.word = TL_EVENT_HELD},
    {.word = NULL}};

static const char *read_rule(struct scenario_reader *r)
{
    const char *id = tl_reader_next(r);

    for (uint32_t i = 0; i < r->policy->rule_count; i++)
        if (strcmp(r->policy->rule[i].id, id) == 0)
            return id;
    tl_reader_fail(r, "the policy has no rule '%s'", TL_BRIEF(64, id));
    return NULL;
}

static enum tl_event_detail detail_of(struct scenario_reader *r, const char *word)
{
    const struct tl_type_info *type = tl_type_named(tl_bytes_str(word));
    uint8_t kind;
    TL_EMPTY_TEXT(known);

    for (const struct tl_scenario_event *event = tl_scenario_events; event->word != NULL; event++) {
        if (strcmp(event->word, word) == 0)
            return event->detail;
        tl_text_add(&known, "%s, ", event->word);
    }
    if (!tl_name_find(&tl_action_kind_names, tl_bytes_str(word), &kind) &&
        (type == NULL || !type->derived))
        tl_reader_fail(r,
                       "'%s' is no step; write reminder, call, demand, notice, %sor a comparison "
                       "like 'balance = 0'",
                       TL_BRIEF(40, word), known);
    return TL_DETAIL_NONE;
}

static const char *read_detail(struct scenario_reader *r, enum tl_event_detail detail)
{
    const char *text = tl_reader_next(r);

    if (detail == TL_DETAIL_STAGE)
        (void)tl_reader_word(r, text, &tl_stage_names);
    else if (detail == TL_DETAIL_AGENCY)
        tl_reader_agency(r, text);
    else
        text = tl_reader_own(
            r, tl_text_copy(TL_MONEY(tl_reader_amount(r, text), r->out->currency, TL_MONEY_PLAIN)));
    return text;
}

/* [no | COUNT] STEP [DETAIL] [by RULE], or [no | COUNT] rule RULE */
static void read_steps(struct scenario_reader *r, struct tl_expectation *wanted)
{
    const char *first = r->next < r->words ? r->word[r->next] : "";
    enum tl_event_detail detail;

    wanted->count = -1;
    if (tl_reader_takes(r, "no"))
        wanted->count = 0;
    else if (first[0] >= '0' && first[0] <= '9')
        wanted->count = (int32_t)tl_reader_number(r, tl_reader_next(r), 0, COUNT_MAX);
    if (tl_reader_takes(r, "rule")) {
        wanted->rule = read_rule(r);
        return;
    }
    wanted->event = tl_reader_next(r);
    detail = detail_of(r, wanted->event);
    if (detail != TL_DETAIL_NONE && r->next < r->words && strcmp(r->word[r->next], "by") != 0)
        wanted->detail = read_detail(r, detail);
    if (tl_reader_takes(r, "by"))
        wanted->rule = read_rule(r);
}

static int64_t read_value(struct scenario_reader *r, enum tl_feature feature)
{
    const enum tl_feature_kind kind = tl_feature_kind(feature);

    if (feature == TL_FEATURE_STAGE)
        return tl_reader_word(r, tl_reader_next(r), &tl_stage_names);
    if (kind == TL_FEATURE_IS_MONEY)
        return tl_reader_amount(r, tl_reader_next(r));
    if (kind != TL_FEATURE_IS_DATE)
        return tl_reader_number(r, tl_reader_next(r), INT32_MIN, INT32_MAX);
    (void)tl_reader_takes(r, "day");
    return tl_reader_day(r, tl_reader_next(r));
}

/* FEATURE OPERATOR VALUE, or holder = MEMBER */
static void read_state(struct scenario_reader *r, struct tl_expectation *wanted)
{
    const char *name = tl_reader_next(r);
    struct tl_clause *clause = &wanted->clause;

    wanted->of_state = true;
    clause->op = tl_reader_word(r, tl_reader_next(r), &tl_op_names);
    if (strcmp(name, "holder") == 0) {
        wanted->holder = tl_reader_next(r);
        if (clause->op != TL_OP_EQ && clause->op != TL_OP_NE)
            tl_reader_fail(r, "compare the holder with = or !=");
        if (strcmp(wanted->holder, tl_scenario_creditor(r->policy)) != 0)
            tl_reader_agency(r, wanted->holder);
    } else if (tl_name_find(&tl_feature_names, tl_bytes_str(name), &clause->left[0])) {
        clause->left_count = 1;
        clause->constant = read_value(r, (enum tl_feature)clause->left[0]);
    } else {
        tl_reader_fail(r,
                       "'%s' is no feature of a debt, such as balance, stage or holder; "
                       "docs/reference/policy.md lists them",
                       TL_BRIEF(40, name));
    }
}

void tl_reader_expectation(struct scenario_reader *r, struct tl_expectation wanted)
{
    if (r->next + 1u < r->words && strchr("<>=!", r->word[r->next + 1u][0]) != NULL)
        read_state(r, &wanted);
    else
        read_steps(r, &wanted);
    if (r->next < r->words)
        tl_reader_fail(r, "'%s' is one word too many; a day goes first, as in 'day 3: expect call'",
                       TL_BRIEF(40, r->word[r->next]));
    TL_APPEND(r->out->expectation, r->out->expectations, r->expectation_cap, wanted);
}
