/* Why a rule did, or did not, or not yet: in lines of text. */
#include "rules.h"

#include "tl/check.h"
#include "tl/facets.h"
#include "tl/law.h"
#include "tl/started.h"

#include <string.h>

static void put(struct tl_buf *out, const char *text)
{
    struct tl_bytes view = tl_bytes_str(text);

    tl_buf_put(out, view.ptr, view.len);
}

static void put_int(struct tl_buf *out, int64_t value)
{
    char digits[21];
    size_t at = sizeof digits;
    uint64_t rest = value < 0 ? 0 - (uint64_t)value : (uint64_t)value;

    digits[--at] = '\0';
    do {
        digits[--at] = (char)('0' + rest % 10);
        rest /= 10;
    } while (rest != 0);
    if (value < 0)
        put(out, "-");
    put(out, digits + at);
}

static void put_date(struct tl_buf *out, int64_t date)
{
    char text[11];

    tl_date_text(text, (int32_t)date);
    put(out, text);
}

static void put_feature(struct tl_buf *out, enum tl_feature feature, const struct tl_case *c,
                        int32_t today)
{
    int64_t value;

    put(out, tl_name_of(&tl_feature_names, feature));
    put(out, " (");
    if (!tl_case_feature(c, feature, today, &value))
        put(out, "unknown");
    else if (tl_feature_kind(feature) == TL_FEATURE_IS_DATE)
        put_date(out, value);
    else
        put_int(out, value);
    put(out, ")");
}

static void put_share(struct tl_buf *out, uint32_t bp)
{
    if (bp == 0)
        return;
    put_int(out, bp / 100u);
    if (bp % 100u != 0) {
        put(out, ".");
        put_int(out, bp / 10u % 10u);
    }
    if (bp % 10u != 0)
        put_int(out, bp % 10u);
    put(out, "% of ");
}

/* With a case, each feature is followed by its value. */
static void put_side(struct tl_buf *out, const struct tl_clause *clause, bool right,
                     const struct tl_case *c, int32_t today)
{
    const uint8_t *terms = right ? clause->right : clause->left;

    for (uint32_t i = 0; i < (right ? clause->right_count : clause->left_count); i++) {
        if (i > 0)
            put(out, " + ");
        put_share(out, clause->share_bp[right][i]);
        if (c != NULL)
            put_feature(out, (enum tl_feature)terms[i], c, today);
        else
            put(out, tl_name_of(&tl_feature_names, terms[i]));
    }
}

static void put_terms(struct tl_buf *out, const struct tl_clause *clause, const struct tl_case *c,
                      int32_t today)
{
    put_side(out, clause, false, c, today);
    if (clause->left_count == 0)
        put(out, "0");
    put(out, " ");
    put(out, tl_name_of(&tl_op_names, clause->op));
    put(out, " ");
    put_side(out, clause, true, c, today);
}

void tl_clause_text(struct tl_buf *out, const struct tl_clause *clause)
{
    put_terms(out, clause, NULL, 0);
    if (clause->right_count == 0 && clause->left_count > 0 &&
        tl_feature_kind((enum tl_feature)clause->left[0]) == TL_FEATURE_IS_DATE &&
        clause->constant >= TL_DATE_MIN && clause->constant <= TL_DATE_MAX) {
        put_date(out, clause->constant);
        return;
    }
    if (clause->right_count != 0 && clause->constant > 0)
        put(out, " + ");
    if (clause->right_count == 0 || clause->constant != 0)
        put_int(out, clause->constant);
}

static void put_clause(struct tl_buf *out, const struct tl_clause *clause, const struct tl_case *c,
                       int32_t today)
{
    put(out, tl_clause_holds(clause, c, today) ? "  yes  " : "  no   ");
    put_terms(out, clause, c, today);
    if (clause->right_count != 0 && clause->constant != 0)
        put(out, " + ");
    if (clause->right_count == 0 || clause->constant != 0)
        put_int(out, clause->constant);
    put(out, "\n");
}

static void put_when(struct tl_buf *out, const struct tl_policy *policy, uint32_t index,
                     const struct tl_case *c)
{
    const struct tl_rule *rule = &policy->rule[index];
    int32_t due = tl_rule_due(policy, index, c);
    int64_t anchor;

    if (rule->trigger == TL_TRIGGER_ASKED) {
        put(out, "  checked when a member requests permission\n");
        return;
    }
    if (rule->trigger == TL_TRIGGER_FACTS) {
        put(out, "  checked whenever a fact is recorded\n");
        return;
    }
    put(out, "  counted from ");
    put_feature(out, (enum tl_feature)rule->anchor, c, 0);
    put(out, ", ");
    put_int(out, rule->days);
    put(out, " days");
    if (tl_case_feature(c, (enum tl_feature)rule->anchor, 0, &anchor)) {
        put(out, ": ");
        put_date(out, anchor + rule->days);
    }
    put(out, due == TL_DATE_NONE ? "; nothing is pending\n" : "; pending for ");
    if (due != TL_DATE_NONE) {
        put_date(out, due);
        put(out, "\n");
    }
}

void tl_law_refusal(struct tl_buf *out, enum tl_law rule, enum tl_broken why, struct tl_bytes place)
{
    const struct tl_law_rule *law = tl_law_rule(rule);
    bool no_state = place.len == 0 || memchr(place.ptr, '-', place.len) == NULL;

    if (why == TL_BROKEN) {
        put(out, law->id);
        put(out, ": ");
        put(out, law->says);
        return;
    }
    put(out, why == TL_BROKEN_MISSING ? "there is no row of " : "nobody reviewed the row of ");
    put(out, law->id);
    put(out, " for ");
    tl_buf_put(out, place.ptr, place.len);
    if (why == TL_BROKEN_MISSING && no_state && (law->modes & TL_LAW_STATE) != 0)
        put(out, ", which names no state");
}

void tl_held_reason(struct tl_buf *out, uint8_t by, uint8_t why, struct tl_bytes place)
{
    if (why == TL_HELD_NO_AGENCY) {
        put(out, "no agency that the policy names takes cases");
    } else if (why == TL_HELD_NO_NEW_AGENCY) {
        put(out, "every agency of the rule has had this debt");
    } else if (why == TL_HELD_BY_HOLD) {
        put(out, "the hold ");
        put(out, by == TL_HOLDS ? TL_UNCONFIRMED_WORD : tl_name_of(&tl_hold_names, by));
        put(out, " outlasted its stage, it never came");
    } else {
        tl_law_refusal(out, (enum tl_law)by, (enum tl_broken)why, place);
    }
}

static void put_held(struct tl_buf *out, uint32_t rule, const struct tl_case *c)
{
    struct tl_list list = tl_facets_held(c->facets);
    struct tl_held_back held;

    while (tl_list_next(&list, &tl_held_back_record, &held)) {
        if (held.rule != rule)
            continue;
        put(out, held.why > TL_BROKEN_UNREVIEWED ? "  no   blocked since "
                                                 : "  no   blocked by a compliance rule since ");
        put_date(out, held.since_on);
        put(out, ": ");
        tl_held_reason(out, held.law, held.why, c->jurisdiction);
        put(out, "; last tried on ");
        put_date(out, held.tried_on);
        put(out, "\n");
    }
}

static void put_holds(struct tl_buf *out, const struct tl_policy *policy,
                      const struct tl_rule *rule, const struct tl_case *c)
{
    if (c->unconfirmed && (TL_UNCONFIRMED_BLOCKS >> rule->action_class & 1u) != 0)
        put(out, "  no   blocked by " TL_UNCONFIRMED_WORD "\n");
    for (uint32_t hold = 0; hold < TL_HOLDS; hold++) {
        if ((c->holds >> hold & 1u) == 0 || rule->action_class == TL_CLASS_NONE ||
            (policy->hold_masks[hold] >> rule->action_class & 1u) == 0)
            continue;
        put(out, "  no   blocked by ");
        put(out, tl_name_of(&tl_hold_names, hold));
        put(out, "\n");
    }
}

static void put_wait(struct tl_buf *out, const struct tl_policy *policy, const struct tl_rule *rule,
                     const struct tl_case *c)
{
    const struct tl_rule_use use = tl_rule_use_of(c, (uint32_t)(rule - policy->rule));

    if (tl_step_awaits_payment(rule, c))
        put(out, tl_started_covers(c)
                     ? "  no   waits for a payment that is on its way\n"
                     : "  no   rests while the customer's credit covers the debt\n");
    if (tl_rule_awaits_books(policy, c, &use)) {
        put(out, "  no   waits until the books have reached ");
        put_date(out, use.deadline_on);
        put(out, "\n");
    }
    if (tl_wait_ends(policy, rule, c) != TL_DATE_NONE)
        return;
    if (c->promise_on != TL_DATE_NONE) {
        put(out, "  no   waits for the payment promised for ");
        put_date(out, c->promise_on);
    } else if (!c->task_open) {
        put(out, "  no   waits for the end of a hold");
    } else {
        put(out, "  no   waits for the ");
        put(out, tl_name_of(&tl_action_kind_names, c->task));
        put(out, " that is due since ");
        put_date(out, c->task_on);
    }
    put(out, "\n");
}

void tl_explain(struct tl_buf *out, const struct tl_policy *policy, uint32_t rule,
                const struct tl_case *c, int32_t today)
{
    const struct tl_rule *r = &policy->rule[rule];
    struct tl_rule_use use = tl_rule_use_of(c, rule);

    TL_CHECK(rule < policy->rule_count);
    put(out, r->id);
    put(out, " (");
    put(out, r->citation);
    put(out, "): ");
    put(out, tl_name_of(&tl_action_names, r->action));
    put(out, "\n");
    put(out, (r->from_stages & tl_stage_bit((enum tl_stage)c->stage)) != 0 ? "  yes  " : "  no   ");
    put(out, "the case is in stage ");
    put(out, tl_name_of(&tl_stage_names, c->stage));
    put(out, "\n");
    put_when(out, policy, rule, c);
    for (uint32_t i = 0; i < r->guard_count; i++)
        put_clause(out, &r->guard[i], c, today);
    put_holds(out, policy, r, c);
    put_held(out, rule, c);
    put_wait(out, policy, r, c);
    put(out, "  fired ");
    put_int(out, use.fires);
    put(out, r->times == 0            ? " times"
             : tl_rule_spent(r, &use) ? " times, limit reached"
                                      : " times");
    if (use.fires != 0) {
        put(out, ", last on ");
        put_date(out, use.fired_on);
    }
    put(out, "\n");
}
