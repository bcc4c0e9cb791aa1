/* Finds the acts that a policy asks for, and that its own compliance rows deny wherever the debt
 * is. The contract's judge says so, about a new debt of the kind that the policy is meant for.
 * Also finds the duties that those rows set, and that no rule performs. */
#include "faults.h"
#include "rehearsal.h"

#include "base/draft.h"
#include "base/mem.h"

#include "tl/law_table.h"

enum { NAMED_MAX = 3 };

static const struct act {
    const char *subject;
    const char *words;
    enum tl_act_kind kind;
    enum tl_channel channel;
    uint16_t roles;
} acts[] = {
    {"letter", "letter", TL_ACT_CONTACT, TL_CHANNEL_LETTER, TL_ROLE_CREDITOR},
    {"call", "call", TL_ACT_CONTACT, TL_CHANNEL_CALL, TL_ROLE_CREDITOR},
    {"place", "placement", TL_ACT_PLACE, .roles = TL_ROLE_CREDITOR},
    {"agency_letter", "letter by an agency", TL_ACT_CONTACT, TL_CHANNEL_LETTER, TL_ROLE_AGENCY},
    {"agency_call", "call by an agency", TL_ACT_CONTACT, TL_CHANNEL_CALL, TL_ROLE_AGENCY},
    {"furnish", "credit report", TL_ACT_FURNISH, .roles = TL_ROLE_CREDITOR},
    {"sue", "suit", TL_ACT_SUE, .roles = TL_ROLE_CREDITOR}};

struct bench {
    struct tl_policy policy; /* as a run sees it where no table is adopted */
    struct tl_law_here here;
    struct tl_case c;
    struct tl_facets facets;
    const struct tl_rehearsal *sample;
};

static bool asks_for(const struct tl_rule *rule, uint32_t stages, const struct act *act)
{
    const uint32_t placed = tl_stage_bit(TL_STAGE_PLACED);
    const bool is_contact = rule->action == TL_ACTION_ACTION_DUE && rule->kind != TL_DUE_REVIEW &&
                            rule->kind != TL_DUE_LEGAL_REVIEW;

    if (stages == 0)
        return false;
    if (act->kind != TL_ACT_CONTACT)
        return rule->action == (act->kind == TL_ACT_PLACE     ? TL_ACTION_OFFER_PLACEMENT
                                : act->kind == TL_ACT_FURNISH ? TL_ACTION_FURNISH_ELIGIBLE
                                                              : TL_ACTION_PERMIT_SUIT);
    /* A rule for all open stages is the owner's; one that begins at "placed" is the agency's. */
    return is_contact && (rule->kind == TL_DUE_CALL) == (act->channel == TL_CHANNEL_CALL) &&
           ((stages & placed) != 0 && (stages & (placed - 1u)) == 0) ==
               (act->roles == TL_ROLE_AGENCY);
}

/* No fact of a debt can clear it.  A state's own rows come from its table, and a cap that forbids
 * the first contact is 0. */
static bool is_lasting(enum tl_law law, uint8_t why)
{
    if (why == TL_BROKEN)
        return law == TL_LAW_RF_01 || law == TL_LAW_RF_05 || law == TL_LAW_ST_01;
    return why == TL_BROKEN_UNREVIEWED || (tl_law_rule(law)->modes & TL_LAW_STATE) == 0;
}

/* Gives the caller why the act is always denied in that place, or NULL. */
static char *denial_in(struct bench *b, const struct act *act, const char *place)
{
    const struct tl_act planned = {
        .kind = (uint8_t)act->kind,
        .roles = act->roles,
        .on = b->sample->today,
        .time_s = tl_rehearsal_time_s(b->sample),
        .plan = {.act = (uint8_t)act->kind, .channel = (uint8_t)act->channel},
        .planned = act->kind == TL_ACT_CONTACT || act->kind == TL_ACT_SUE,
        .licensed = true};
    struct tl_judgment judgment;
    char first[256];
    struct tl_buf out = tl_buf(first, sizeof first);
    size_t lasting = 0;

    b->c.jurisdiction = tl_bytes_str(place);
    tl_law_judge(&judgment, &b->policy, &b->c, &b->facets, &planned);
    for (uint32_t i = 0; i < judgment.count; i++)
        if (is_lasting((enum tl_law)judgment.broken[i].rule, judgment.broken[i].why) &&
            lasting++ == 0)
            tl_law_refusal(&out, (enum tl_law)judgment.broken[i].rule,
                           (enum tl_broken)judgment.broken[i].why, b->c.jurisdiction);
    if (lasting == 0)
        return NULL;
    return tl_text_print("%.*s%s", (int)out.len, first,
                         lasting > 1 ? ", and other rules deny it too" : "");
}

/* The same for every place that the policy has a row for. */
static char *denial_everywhere(struct bench *b, const struct act *act)
{
    for (uint32_t i = 0; i < b->policy.law_count; i++) {
        TL_SCOPED const char *denial = denial_in(b, act, b->policy.law[i].area);

        if (denial == NULL)
            return NULL;
    }
    return denial_in(b, act, b->sample->scenario->place);
}

static void check_act(struct tl_fault_search *search, struct bench *b, const struct act *act)
{
    const struct tl_policy *policy = search->policy;
    const bool in_us = tl_law_lies_in(tl_bytes_str(b->sample->scenario->place), "US");
    size_t count = 0;
    TL_EMPTY_TEXT(rules);
    TL_EMPTY_TEXT(remedy);

    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (asks_for(&policy->rule[i], search->stages[i], act) && count++ < NAMED_MAX)
            tl_text_add(&rules, "%s'%s'", count > 1 ? ", " : "", policy->rule[i].id);
    TL_SCOPED const char *denial = count > 0 ? denial_everywhere(b, act) : NULL;

    if (denial == NULL)
        return;
    if (count > NAMED_MAX)
        tl_text_add(&rules, " and %zu more", count - NAMED_MAX);
    if (in_us)
        tl_text_set(&remedy, ", or inherit the shipped ones with 'law: us-%s'",
                    b->c.debt_class == TL_DEBT_CONSUMER ? "consumer" : "commercial");
    tl_fault_add(search, TL_FAULT_LAW, true, act->subject,
                 "the compliance rows deny every %s for a %s debt, which stops %s: %s; mend the "
                 "rows%s",
                 act->words, tl_name_of(&tl_debt_class_names, b->c.debt_class), rules, denial,
                 remedy);
}

/* A rule that cannot fire has a row of its own, so any rule counts here. */
static void check_duties(struct tl_fault_search *search, struct bench *b)
{
    const struct tl_policy *policy = search->policy;
    bool charges_off = false;
    bool validates = false;
    bool places = false;
    int64_t days;

    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];

        charges_off = charges_off || rule->action == TL_ACTION_CHARGE_OFF;
        places = places || (rule->action == TL_ACTION_OFFER_PLACEMENT && search->stages[i] != 0);
        validates =
            validates || (rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_NOTICE &&
                          (rule->from_stages & tl_stage_bit(TL_STAGE_PLACED)) != 0);
    }
    if (b->c.debt_class != TL_DEBT_CONSUMER)
        return;
    b->c.jurisdiction = tl_bytes_str(b->sample->scenario->place);
    days = tl_law_number(&b->policy, &b->c, TL_LAW_US_01, 0, b->sample->today);
    if (!charges_off && days > 0)
        tl_fault_add(search, TL_FAULT_DUTY, false, "charge_off",
                     "no rule charges a debt off, and US-01 gives a lender %" PRId64
                     " days; add a rule with 'do: charge_off'",
                     days);
    if (places && !validates &&
        tl_law_number(&b->policy, &b->c, TL_LAW_RF_24, 0, b->sample->today) > 0)
        tl_fault_add(search, TL_FAULT_DUTY, false, "validation_notice",
                     "debts are placed, but no rule asks the agency for the validation notice of "
                     "RF-24; add one with 'since: placed_on' and 'do: {action_due: notice}'");
}

void tl_find_denied_acts(struct tl_fault_search *search)
{
    const struct tl_scenario_source source = {
        "the sample", tl_bytes_str("opened: 0\nuntil: 0\nstate_rules: no"), TL_RULES_NEWEST};
    struct tl_rehearsal *sample = NULL;
    struct tl_scenario scenario;
    struct tl_why why = {0};
    struct bench *b;

    if (search->policy->rule_count == 0)
        return;
    b = tl_mem_new(1, sizeof *b);
    if (tl_scenario_read(&scenario, search->policy, &source, &why) == TL_OK &&
        tl_rehearse(&sample, search->policy, &scenario, &why) == TL_OK) {
        b->policy = *search->policy;
        b->policy.here = &b->here;
        b->here.cities = true;
        b->c = sample->c;
        b->sample = sample;
        tl_facets_init(&b->facets);
        b->facets.fixes = tl_law_fixes(source.rules);
        for (size_t i = 0; i < TL_COUNT(acts); i++)
            check_act(search, b, &acts[i]);
        if (search->advises)
            check_duties(search, b);
    } else {
        tl_fault_add(search, TL_FAULT_LAW, false, "all", "the compliance rows were not tried: %s",
                     why.text);
    }
    tl_rehearsal_free(sample);
    tl_scenario_free(&scenario);
    tl_mem_free(b);
}
