/* Makes rows of a policy, and puts its rules and terms into sentences. */
#include "policy_rows.h"

#include "base/mem.h"
#include "plain.h"

#include "tl/basics.h"
#include "tl/law.h"
#include "tl/tiers.h"

/* ---- as it was written ---- */

static void guard_text(char *out, size_t cap, const struct tl_rule *rule)
{
    struct tl_buf text = tl_buf(out, cap - 1u);

    for (uint32_t i = 0; i < rule->guard_count; i++) {
        if (i > 0)
            tl_buf_put(&text, ", ", 2);
        tl_clause_text(&text, &rule->guard[i]);
    }
    out[text.len] = '\0';
}

static int64_t unreviewed(const struct tl_policy *policy)
{
    int64_t count = 0;

    for (uint32_t i = 0; i < policy->law_count; i++)
        count += policy->law[i].reviewed[0] == '\0';
    return count;
}

static struct tl_json *rule_json(const struct tl_rule *rule)
{
    char guard[1024];
    const char *action = tl_name_of(&tl_action_names, rule->action);
    const char *anchor = tl_name_of(&tl_feature_names, rule->anchor);
    struct tl_json *row =
        TL_OBJECT(TL_STR("id", rule->id), TL_STR("action", action != NULL ? action : "?"),
                  TL_STR("anchor", anchor != NULL ? anchor : ""), TL_INT("days", rule->days));

    guard_text(guard, sizeof guard, rule);
    tl_json_set_str(row, "if", guard);
    tl_json_set_str(row, "citation", rule->citation);
    return row;
}

struct tl_json *tl_policy_row(const struct tl_policy *policy, const struct tl_hash *hash)
{
    struct tl_json *row = tl_json_object();
    struct tl_json *rules = tl_json_array();

    for (uint32_t i = 0; i < policy->rule_count; i++)
        tl_json_add(rules, rule_json(&policy->rule[i]));
    TL_SET(row, TL_STR("name", policy->name), TL_INT("version", policy->version),
           TL_STR("title", policy->title), TL_INT("rules", policy->rule_count),
           TL_INT("law_rows", policy->law_count), TL_INT("unreviewed", unreviewed(policy)),
           TL_TREE("hash", tl_json_hex(tl_bytes(hash->b, TL_HASH_BYTES))),
           TL_TREE("rule_list", rules));
    return row;
}

/* ---- in sentences ---- */

struct sentence {
    char *text;
    size_t len;
    FILE *to;
};

static FILE *sentence_begin(struct sentence *s)
{
    s->to = tl_mem_stream(&s->text, &s->len);
    return s->to;
}

static struct tl_json *sentence_end(struct sentence *s)
{
    struct tl_json *text;

    if (fclose(s->to) != 0)
        tl_mem_out();
    text = tl_json_str(s->text);
    tl_mem_free(s->text);
    return text;
}

/* principal_charged: principal charged. */
static void put_word(FILE *to, const struct tl_names *names, uint32_t value)
{
    const char *word = tl_name_of(names, value);

    for (word = word != NULL ? word : "?"; *word != '\0'; word++)
        (void)fputc(*word == '_' ? ' ' : *word, to);
}

static void put_fee(FILE *to, const struct tl_policy *policy, const struct tl_rule *rule)
{
    char rate[TL_PLAIN_PERCENT];

    (void)fputs("Charges ", to);
    if (rule->fee == TL_FEE_FLAT)
        (void)fprintf(to, "%" PRId64 " minor units", rule->amount_minor);
    else if (rule->fee == TL_FEE_PERCENT)
        (void)fprintf(to, "%s of ", tl_plain_percent(rate, rule->rate_bp));
    else
        (void)fprintf(to, "what the tariff '%s' adds to ", policy->tariff[rule->tariff].name);
    if (rule->fee != TL_FEE_FLAT)
        put_word(to, &tl_feature_names, rule->basis);
    if (rule->cap_minor > 0)
        (void)fprintf(to, ", but at most %" PRId64 " minor units,", rule->cap_minor);
    (void)fputs(" as ", to);
    put_word(to, &tl_bucket_names, rule->bucket);
}

static void put_action(FILE *to, const struct tl_policy *policy, const struct tl_rule *rule)
{
    static const char *const words[] = {
        [TL_ACTION_SET_STAGE] = "Moves the case to the stage ",
        [TL_ACTION_ASSESS_FEE] = "",
        [TL_ACTION_ACTION_DUE] = "Asks for the task ",
        [TL_ACTION_OFFER_PLACEMENT] = "Offers the case to one of the ",
        [TL_ACTION_RECALL_PLACEMENT] = "Recalls the case from its agency",
        [TL_ACTION_FURNISH_ELIGIBLE] = "Allows credit reporting",
        [TL_ACTION_CHARGE_OFF] = "Charges the debt off",
        [TL_ACTION_ALERT] = "Records an alert",
        [TL_ACTION_PERMIT_SUIT] = "Permits a suit",
        [TL_ACTION_PERMIT_SETTLEMENT] = "Permits a holder that is not the owner to settle",
        [TL_ACTION_PERMIT_PLAN] = "Permits a holder that is not the owner to offer a plan",
        [TL_ACTION_PERMIT_ERASURE] = "Permits the erasure of the personal data",
        [TL_ACTION_SCORE] = "Scores the case",
        [TL_ACTION_ANNOUNCE_RECALL] = "Tells the agency that the case will be recalled"};
    char rate[TL_PLAIN_PERCENT];

    (void)fputs(words[rule->action], to);
    if (rule->action == TL_ACTION_OFFER_PLACEMENT)
        (void)fputs(tl_rule_tier(policy, rule)->agency_count != 0 ? "rule's agencies"
                                                                  : "policy's agencies",
                    to);
    if (rule->action == TL_ACTION_SET_STAGE)
        put_word(to, &tl_stage_names, rule->stage);
    if (rule->action == TL_ACTION_ASSESS_FEE)
        put_fee(to, policy, rule);
    if (rule->action == TL_ACTION_ACTION_DUE)
        put_word(to, &tl_action_kind_names, rule->kind);
    if (rule->action == TL_ACTION_ACTION_DUE && rule->rate_bp > 0)
        (void)fprintf(to, " of %s of the balance", tl_plain_percent(rate, rule->rate_bp));
}

static void put_trigger(FILE *to, const struct tl_rule *rule)
{
    const int64_t days = rule->days < 0 ? -(int64_t)rule->days : rule->days;

    if (rule->trigger == TL_TRIGGER_FACTS || rule->trigger == TL_TRIGGER_ASKED) {
        (void)fputs(rule->trigger == TL_TRIGGER_FACTS ? " when a fact is recorded"
                                                      : " when a member asks",
                    to);
        return;
    }
    if (days == 0)
        (void)fputs(" on the date '", to);
    else
        (void)fprintf(to, " %" PRId64 " day%s %s the date '", days, days == 1 ? "" : "s",
                      rule->days < 0 ? "before" : "after");
    put_word(to, &tl_feature_names, rule->anchor);
    (void)fputc('\'', to);
    if (rule->every_days > 0)
        (void)fprintf(to, ", and again every %u days", (unsigned)rule->every_days);
    if (rule->trigger == TL_TRIGGER_BOTH)
        (void)fputs(", and from then on when a fact is recorded", to);
}

static void put_agency(FILE *to, const struct tl_policy *policy,
                       const struct tl_policy_agency *agency, uint8_t commission)
{
    (void)fprintf(to, "The agency %s gets placements with the weight %" PRIu32, agency->id,
                  agency->weight);
    if (commission > 0)
        (void)fprintf(to, " and the commission '%s'", policy->commission[commission - 1u].name);
    (void)fputc('.', to);
}

/* Writes nothing for a rule without a tier.  Each sentence follows `gap`. */
static void put_tier(FILE *to, const struct tl_policy *policy, const struct tl_rule *rule,
                     const char *gap)
{
    static const char *const again[] = {
        [TL_AGAIN_NEVER] = "An agency that has had the debt does not get it again.",
        [TL_AGAIN_LAST] = "An agency that has had the debt gets it again only if no other can.",
        [TL_AGAIN_ALWAYS] = "An agency that has had the debt can get it again."};
    const struct tl_tier *tier = tl_rule_tier(policy, rule);
    uint32_t count;
    const struct tl_policy_agency *agency = tl_rule_agencies(policy, rule, &count);

    if (rule->tier == 0)
        return;
    for (uint32_t i = 0; i < count; i++) {
        (void)fputs(gap, to);
        put_agency(to, policy, &agency[i],
                   tl_rule_commission(policy, rule, tl_bytes_str(agency[i].id)));
    }
    (void)fprintf(to, "%s%s", gap, again[tier->again]);
    if (tier->months != 0)
        (void)fprintf(to,
                      "%sAn agency that got at least %u debt%s in %u month%s has %u%% to %u%% of "
                      "its weight, by how much it recovered.",
                      gap, (unsigned)tier->min_debts, tier->min_debts == 1 ? "" : "s",
                      (unsigned)tier->months, tier->months == 1 ? "" : "s",
                      (unsigned)tier->floor_percent, (unsigned)tier->ceiling_percent);
}

struct tl_json *tl_policy_explanation(struct tl_bytes explained, const struct tl_policy *policy,
                                      const struct tl_rule *rule)
{
    struct sentence s;
    FILE *to = sentence_begin(&s);

    (void)fprintf(to, "%.*s", (int)explained.len - 1, (const char *)explained.ptr);
    put_tier(to, policy, rule, "\n  ");
    (void)fputc('\n', to);
    return sentence_end(&s);
}

static struct tl_json *rule_words(const struct tl_policy *policy, const struct tl_rule *rule)
{
    struct sentence s;
    FILE *to = sentence_begin(&s);
    char text[TL_PLAIN_MAX];

    put_action(to, policy, rule);
    put_trigger(to, rule);
    for (uint32_t i = 0; i < rule->guard_count; i++) {
        tl_plain_holds(text, &rule->guard[i], NULL, 0, 0);
        (void)fprintf(to, "%s%s", i == 0 ? ", if " : ", and if ", text);
    }
    tl_plain_stages(text, rule->from_stages);
    (void)fprintf(to, ". Stages: %s.", text);
    if (rule->trigger != TL_TRIGGER_ASKED && rule->times == 1)
        (void)fputs(" It acts once.", to);
    else if (rule->trigger != TL_TRIGGER_ASKED && rule->times > 1)
        (void)fprintf(to, " It acts at most %u times.", (unsigned)rule->times);
    if (rule->never_waits)
        (void)fputs(" It waits for no other step.", to);
    tl_plain_stays(text, policy, rule);
    if (text[0] != '\0')
        (void)fprintf(to, " These holds stop it: %s.", text);
    put_tier(to, policy, rule, " ");
    return sentence_end(&s);
}

struct tl_json *tl_policy_rules_words(const struct tl_policy *policy)
{
    struct tl_json *rows = tl_json_array();

    for (const struct tl_rule *rule = policy->rule; rule < policy->rule + policy->rule_count;
         rule++)
        tl_json_add(rows,
                    TL_OBJECT(TL_STR("id", rule->id), TL_TREE("says", rule_words(policy, rule)),
                              TL_STR("citation", rule->citation)));
    return rows;
}

struct tl_json *tl_policy_law_words(const struct tl_policy *policy)
{
    struct tl_json *rows = tl_json_array();

    for (const struct tl_law_row *row = policy->law; row < policy->law + policy->law_count; row++) {
        const struct tl_law_rule *rule = tl_law_rule((enum tl_law)row->rule);
        struct sentence s;
        FILE *to = sentence_begin(&s);

        for (uint32_t i = 0; i < TL_LAW_NUMBERS_MAX && rule->number[i] != NULL; i++)
            (void)fprintf(to, "%s%s %" PRId64, i > 0 ? ", " : "", rule->number[i], row->number[i]);
        tl_json_add(rows,
                    TL_OBJECT(TL_STR("rule", rule->id), TL_STR("area", row->area),
                              TL_DAY("from_on", row->from_on), TL_DAY("until_on", row->until_on),
                              TL_STR("says", rule->says), TL_TREE("figures", sentence_end(&s)),
                              TL_STR("citation", rule->citation),
                              TL_FILLED("reviewed", row->reviewed)));
    }
    return rows;
}

/* ---- terms ---- */

static void put_commission(FILE *to, const struct tl_commission_terms *terms)
{
    char rate[TL_PLAIN_PERCENT];

    (void)fprintf(to, "The commission '%s' is ", terms->name);
    for (uint32_t i = 0; i < terms->steps; i++) {
        (void)fprintf(to, "%s%s", i > 0 ? ", then " : "",
                      tl_plain_percent(rate, terms->rate_bp[i]));
        if (i + 1u < terms->steps)
            (void)fprintf(to, " up to %" PRId64 " %s", terms->up_to[i],
                          terms->kind == TL_COMMISSION_TIERS ? "days after the placement"
                                                             : "minor units collected");
    }
    (void)fputs(", and remittances are ", to);
    put_word(to, &tl_remit_mode_names, terms->mode);
    (void)fputc('.', to);
    if (terms->tail_days > 0)
        (void)fprintf(to, " Payments earn it for %u days after a recall.",
                      (unsigned)terms->tail_days);
    if (terms->costs_first)
        (void)fputs(" The agency's advanced costs are repaid first.", to);
}

static void put_waiting(FILE *to, const struct tl_policy *policy)
{
    (void)fprintf(to,
                  "Later steps wait until each letter or call is done, and a demand leaves %u days "
                  "to pay.",
                  (unsigned)policy->demand_days);
    if (policy->call_days > 0)
        (void)fprintf(to, " They wait at most %u days for a call.", (unsigned)policy->call_days);
}

static void put_menu(FILE *to, const struct tl_menu *menu)
{
    (void)fputs("A debtor may choose a plan of ", to);
    for (uint32_t i = 0; i < menu->installment_count; i++)
        (void)fprintf(to, "%s%u",
                      i == 0                              ? ""
                      : i + 1u == menu->installment_count ? " or "
                                                          : ", ",
                      (unsigned)menu->installments[i]);
    (void)fprintf(to, " installments of at least %" PRId64 " minor units.", menu->smallest_minor);
    if (menu->settle_percent > 0)
        (void)fprintf(to, " From %u days past due, a debtor may settle for %u%%.",
                      (unsigned)menu->settle_after_days, (unsigned)menu->settle_percent);
}

struct tl_json *tl_policy_terms_words(const struct tl_policy *policy)
{
    struct tl_json *rows = tl_json_array();
    struct sentence s;
    FILE *to = sentence_begin(&s);

    (void)fprintf(to, "A payment goes %sto ",
                  policy->by_instalment ? "to the oldest installment, and there " : "");
    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        (void)fputs(i > 0 ? ", then " : "", to);
        put_word(to, &tl_bucket_names, policy->allocation[i]);
    }
    (void)fputs(".\n", to);
    if (policy->waiting) {
        put_waiting(to, policy);
        (void)fputc('\n', to);
    }
    if (policy->confirm_days > 0)
        (void)fprintf(to, "A deadline waits up to %u days for the holder's books to reach it.\n",
                      (unsigned)policy->confirm_days);
    for (uint32_t i = 0; i < policy->agency_count; i++) {
        put_agency(to, policy, &policy->agency[i], policy->agency[i].commission);
        (void)fputc('\n', to);
    }
    for (uint32_t i = 0; i < policy->commission_count; i++) {
        put_commission(to, &policy->commission[i]);
        (void)fputc('\n', to);
    }
    if (policy->has_menu && policy->menu.installment_count > 0) {
        put_menu(to, &policy->menu);
        (void)fputc('\n', to);
    }
    if (fclose(to) != 0)
        tl_mem_out();
    for (const char *line = s.text; *line != '\0'; line += strcspn(line, "\n") + 1u)
        tl_json_add(rows, TL_OBJECT(TL_BYTES("says", tl_bytes(line, strcspn(line, "\n")))));
    tl_mem_free(s.text);
    return rows;
}
