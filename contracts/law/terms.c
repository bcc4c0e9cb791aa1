/* What is due by a day: the terms of the law. */
#include "judge.h"
#include "money/lesser.h"

#include "tl/check.h"
#include "tl/genesis_schema.h"
#include "tl/law_table.h"
#include "tl/outlook.h"

/* The end of a term of so many days; none without a start or a figure. */
static int32_t after(int32_t start, int64_t days)
{
    int64_t end = (int64_t)start + days;

    TL_CHECK(days >= 0 && (start != TL_DATE_NONE || days == 0));
    return days == 0 || end > TL_DATE_MAX ? TL_DATE_NONE : (int32_t)end;
}

struct term {
    const struct tl_policy *policy;
    const struct tl_case *c;
    const struct tl_facet *f;
    uint32_t fixes;
    int32_t said_on; /* of several deadlines those up to that day were said to be missed */
};

static int64_t figure(const struct term *t, enum tl_law rule, uint32_t at, int32_t start)
{
    return start == TL_DATE_NONE ? 0 : tl_law_number(t->policy, t->c, rule, at, start);
}

static int32_t validation_due(const struct term *t)
{
    if (t->f->validation_on != TL_DATE_NONE || tl_case_ended(t->c))
        return TL_DATE_NONE;
    return after(t->f->collector_on, figure(t, TL_LAW_RF_24, 0, t->f->collector_on));
}

static int32_t correction_due(const struct term *t)
{
    return after(t->f->stale_on, figure(t, TL_LAW_FC_02, 0, t->f->stale_on));
}

static int32_t negative_due(const struct term *t)
{
    if (t->f->negative_notice_on != TL_DATE_NONE)
        return TL_DATE_NONE;
    return after(t->f->first_furnished_on, figure(t, TL_LAW_FC_07, 0, t->f->first_furnished_on));
}

/* 12 CFR 1026.13(c)(2), comment 13(c)(2)-1: the rest of the cycle the notice came in, and two
 * whole ones.  A cycle ends on the day of the month the statement has. */
static int32_t cycles_due(const struct tl_open_dispute *dispute)
{
    int32_t day;
    int32_t end;

    if (dispute->statement_on == TL_DATE_NONE)
        return TL_DATE_NONE;
    day = tl_date_to_civil(dispute->statement_on).day;
    end = tl_date_month_day(dispute->opened_on, 0, day);
    end = tl_date_month_day(dispute->opened_on, end < dispute->opened_on ? 3 : 2, day);
    return end > TL_DATE_MAX ? TL_DATE_NONE : end;
}

static int32_t dispute_due(const struct term *t, enum tl_law rule,
                           const struct tl_open_dispute *dispute)
{
    int64_t days = figure(t, rule, 0, dispute->opened_on);
    int32_t due;

    if (days != 0 && dispute->extended)
        days += figure(t, rule, tl_law_more_days(rule), dispute->opened_on);
    if (rule == TL_LAW_FC_08 || rule == TL_LAW_FC_09)
        days = tl_law_answer_days(t->fixes, days);
    if (days == 0)
        return TL_DATE_NONE;
    due = after(dispute->opened_on, days);
    if (rule == TL_LAW_US_03)
        due = sooner(due, cycles_due(dispute));
    return due == TL_DATE_NONE ? due : later(due, dispute->grace_on);
}

/* Of all open disputes of the regime the one that is to be answered next. */
static int32_t answer_due(const struct term *t, enum tl_law rule, uint8_t regime)
{
    struct tl_list list = t->c->disputes;
    struct tl_open_dispute dispute;
    int32_t first = TL_DATE_NONE;

    TL_CHECK((tl_law_rule(rule)->modes & TL_LAW_TERM) != 0);
    while (tl_law_dispute_next(&list, regime, &dispute)) {
        int32_t due = dispute_due(t, rule, &dispute);

        if (due != TL_DATE_NONE && due > t->said_on)
            first = sooner(first, due);
    }
    return first;
}

static int32_t block_due(const struct term *t)
{
    struct tl_business_days week = tl_law_business(t->policy, false);
    int64_t days = figure(t, TL_LAW_FC_12, 0, t->f->idtheft_reported_on);
    int32_t due;

    if (days == 0 ||
        tl_business_days_after(&due, &week, t->f->idtheft_reported_on, (uint32_t)days) != TL_OK)
        return TL_DATE_NONE;
    return due;
}

static bool to_be_charged_off(const struct tl_case *c)
{
    return c->lent && !c->charged_off && tl_case_balance(c) != 0;
}

/* Nine tenths of a payment are the payment, 65 FR 36903: who has paid them, the last of equal
 * parts to nine tenths, is not past due. */
static bool counts_as_paid(const struct term *t)
{
    int64_t percent = figure(t, TL_LAW_US_15, 0, t->c->due_on);
    int64_t parts = t->c->instalments == 0 ? 1 : t->c->instalments;
    int64_t permille = 0;

    return (t->fixes & TL_LAW_FIX_DISPUTE) != 0 && percent > 0 &&
           tl_case_feature(t->c, TL_FEATURE_PAID_PERMILLE, t->c->due_on, &permille) &&
           (1000 - permille) * parts <= 1000 - percent * 10;
}

/* Credit agreed in instalments has a clock of its own, where a policy has one.  The loss is
 * taken by the end of the month in which the days are reached. */
static int32_t charge_off_due(const struct term *t, enum tl_law rule)
{
    bool closed_end = t->c->instalments > 0 && figure(t, TL_LAW_US_14, 0, t->c->due_on) != 0;
    int32_t due;

    TL_CHECK(rule == TL_LAW_US_01 || rule == TL_LAW_US_14);
    if (!to_be_charged_off(t->c) || counts_as_paid(t) || closed_end != (rule == TL_LAW_US_14))
        return TL_DATE_NONE;
    due = after(t->c->due_on, figure(t, rule, 0, t->c->due_on));
    if (due == TL_DATE_NONE || (t->fixes & TL_LAW_FIX_DISPUTE) == 0)
        return due;
    due = tl_date_month_end(due);
    /* Older rules said so on the day itself: not once more. */
    return t->said_on != TL_DATE_NONE && tl_date_month_end(t->said_on) == due ? TL_DATE_NONE : due;
}

static int32_t loss_due(const struct term *t)
{
    int32_t notice = t->c->bankruptcy_on;
    int32_t bankrupt = after(notice, figure(t, TL_LAW_US_18, 0, notice));
    int32_t known = sooner(t->c->idtheft_on, t->c->fraud_by != 0 ? t->c->fraud_on : TL_DATE_NONE);
    int32_t fraud = after(known, figure(t, TL_LAW_US_18, 1, known));

    if (!to_be_charged_off(t->c))
        return TL_DATE_NONE;
    return sooner(bankrupt, fraud);
}

/* 12 CFR 1026.13(c)(2): from the notice, acknowledged or not. */
static int32_t billing_due(const struct term *t)
{
    return sooner(answer_due(t, TL_LAW_US_03, TL_REGIME_FCBA),
                  answer_due(t, TL_LAW_US_03, TL_REGIME_FCBA_TOLD));
}

/* One that was reported as missed is not put off, or it would be reported again. */
static int32_t with_grace(const struct term *t, int32_t due)
{
    return due == TL_DATE_NONE || due <= t->said_on ? due : later(due, t->f->loss_grace_on);
}

static int32_t term_due(enum tl_law rule, const struct term *t)
{
    if (!tl_law_binds(rule, t->c, TL_ROLE_ALL))
        return TL_DATE_NONE;
    if (rule == TL_LAW_RF_24)
        return validation_due(t);
    if (rule == TL_LAW_FC_02)
        return correction_due(t);
    if (rule == TL_LAW_FC_07)
        return negative_due(t);
    if (rule == TL_LAW_FC_08)
        return answer_due(t, rule, TL_REGIME_FCRA_DIRECT);
    if (rule == TL_LAW_FC_09)
        return answer_due(t, rule, TL_REGIME_FCRA_ACDV);
    if (rule == TL_LAW_FC_12)
        return block_due(t);
    if (rule == TL_LAW_US_01 || rule == TL_LAW_US_14)
        return with_grace(t, charge_off_due(t, rule));
    if (rule == TL_LAW_US_18)
        return with_grace(t, loss_due(t));
    if (rule == TL_LAW_US_03)
        return billing_due(t);
    if (rule == TL_LAW_US_17)
        return answer_due(t, rule, TL_REGIME_FCBA);
    return TL_DATE_NONE;
}

int32_t tl_law_due(enum tl_law rule, const struct tl_policy *policy, const struct tl_case *c,
                   const struct tl_facets *facets)
{
    return term_due(rule, &(struct term){policy, c, &facets->f, facets->fixes, TL_DATE_NONE});
}

int32_t tl_law_dispute_due(const struct tl_policy *policy, const struct tl_case *c,
                           const struct tl_facets *facets, const struct tl_open_dispute *dispute,
                           enum tl_law *rule)
{
    static const struct {
        uint8_t regime;
        enum tl_law rule;
    } terms[] = {{TL_REGIME_FCRA_DIRECT, TL_LAW_FC_08},
                 {TL_REGIME_FCRA_ACDV, TL_LAW_FC_09},
                 {TL_REGIME_FCBA, TL_LAW_US_17},
                 {TL_REGIME_FCBA, TL_LAW_US_03},
                 {TL_REGIME_FCBA_TOLD, TL_LAW_US_03}};
    const struct term t = {policy, c, &facets->f, facets->fixes, TL_DATE_NONE};
    int32_t first = TL_DATE_NONE;

    for (uint32_t i = 0; i < sizeof terms / sizeof terms[0]; i++) {
        int32_t due = TL_DATE_NONE;

        if (terms[i].regime == dispute->regime && tl_law_binds(terms[i].rule, c, TL_ROLE_ALL))
            due = sooner(first, dispute_due(&t, terms[i].rule, dispute));
        if (due != TL_DATE_NONE && due != first) {
            first = due;
            *rule = terms[i].rule;
        }
    }
    return first;
}

/* The member that was to answer the dispute that is due on that day. */
static uint32_t answerer(const struct term *t, enum tl_law rule, uint8_t regime, int32_t due_on)
{
    struct tl_list list = t->c->disputes;
    struct tl_open_dispute dispute;

    while (tl_law_dispute_next(&list, regime, &dispute)) {
        if (dispute.answerer != UINT8_MAX && dispute_due(t, rule, &dispute) == due_on)
            return dispute.answerer;
    }
    return t->f->furnisher;
}

/* Charge-offs, billing errors and the notice of negative information are the owner's.  The
 * fallbacks are for deadlines that began under rules which did not record the member. */
uint32_t tl_law_duty(enum tl_law rule, int32_t due_on, const struct tl_policy *policy,
                     const struct tl_case *c, const struct tl_facets *facets)
{
    const struct term t = {policy, c, &facets->f, facets->fixes, TL_DATE_NONE};
    uint32_t member = c->owner;

    if (rule == TL_LAW_RF_24)
        member = t.f->collector == UINT8_MAX ? c->agency : t.f->collector;
    else if (rule == TL_LAW_FC_02)
        member = t.f->furnisher;
    else if (rule == TL_LAW_FC_08)
        member = answerer(&t, rule, TL_REGIME_FCRA_DIRECT, due_on);
    else if (rule == TL_LAW_FC_09)
        member = answerer(&t, rule, TL_REGIME_FCRA_ACDV, due_on);
    else if (rule == TL_LAW_FC_12)
        return t.f->idtheft_bureau;
    return member == UINT8_MAX ? c->holder : member;
}

/* The last of its deadlines that was said to be missed. */
static int32_t said_on(const struct tl_facets *facets, enum tl_law rule)
{
    for (uint32_t i = 0; i < facets->f.missed.count; i++) {
        if (facets->missed[i].rule == (uint8_t)rule)
            return facets->missed[i].due_on;
    }
    return TL_DATE_NONE;
}

bool tl_law_next(const struct tl_policy *policy, const struct tl_case *c,
                 const struct tl_facets *facets, enum tl_law *rule, int32_t *due_on)
{
    static const enum tl_law terms[] = {TL_LAW_RF_24, TL_LAW_FC_02, TL_LAW_FC_07, TL_LAW_FC_08,
                                        TL_LAW_FC_09, TL_LAW_FC_12, TL_LAW_US_01, TL_LAW_US_03,
                                        TL_LAW_US_14, TL_LAW_US_17, TL_LAW_US_18};
    bool found = false;

    if (policy->law_count == 0 && (policy->here == NULL || policy->here->count == 0))
        return false;
    for (uint32_t i = 0; i < sizeof terms / sizeof terms[0]; i++) {
        const struct term t = {policy, c, &facets->f, facets->fixes, said_on(facets, terms[i])};
        int32_t due = term_due(terms[i], &t);

        if (due == TL_DATE_NONE || due <= t.said_on || due < c->came_on ||
            (found && due >= *due_on))
            continue;
        TL_CHECK((tl_law_rule(terms[i])->modes & TL_LAW_TERM) != 0);
        found = true;
        *rule = terms[i];
        *due_on = due;
    }
    return found;
}
