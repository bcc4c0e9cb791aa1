/* The values become a schedule file, which the reader of all policies compiles. */
#include "schedule_form.h"

#include "changes.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/mem.h"
#include "policy/yaml/schedule.h"

#include "tl/policy_yaml.h"

#define DAYS_MAX                3650
#define PERIOD_DAYS_MAX         365
#define CONSUMER_CHARGE_OFF_DAY 180
#define CAMPAIGN_DAYS           365 /* as shipped */
#define AMOUNT_MAX_MINOR        100000000000

const struct tl_rule *tl_schedule_rule(const struct tl_policy *policy, const char *name)
{
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const char *dot = strchr(policy->rule[i].id, '.');

        if (dot != NULL && strcmp(dot + 1, name) == 0)
            return &policy->rule[i];
    }
    return NULL;
}

int64_t tl_schedule_minimum(const struct tl_rule *rule)
{
    return rule != NULL && rule->guard_count > 0 ? rule->guard[0].constant : 0;
}

int64_t tl_schedule_smallest(const struct tl_policy *policy)
{
    return tl_schedule_minimum(tl_schedule_rule(policy, "promise-broken"));
}

bool tl_policy_places(const struct tl_policy *policy)
{
    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (policy->rule[i].action == TL_ACTION_OFFER_PLACEMENT)
            return true;
    return false;
}

static bool is_consumer(const struct tl_policy *policy)
{
    return policy->rule_count > 0 && strncmp(policy->rule[0].id, "consumer.", 9) == 0;
}

bool tl_schedule_is_gentle(const struct tl_policy *policy)
{
    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (policy->rule[i].action == TL_ACTION_ACTION_DUE && policy->rule[i].kind == TL_DUE_DEMAND)
            return false;
    return policy->waiting && tl_schedule_rule(policy, "overdue") != NULL &&
           (is_consumer(policy) || strncmp(policy->rule[0].id, "commercial.", 11) == 0);
}

bool tl_schedule_is_for_pledges(const struct tl_policy *policy)
{
    return tl_schedule_rule(policy, SCHEDULE_PLEDGE_RULE) != NULL;
}

/* ---- from values to a policy ---- */

struct schedule_form_reader {
    const struct tl_json *values;
    enum tl_status status;
    struct tl_why *why;
};

static void refuse(struct schedule_form_reader *r, const char *key, const char *text)
{
    if (r->status == TL_OK)
        r->status = tl_why_field(r->why, TL_ERR_USAGE, key, "%s", text);
}

/* 0: it is no whole number from 1 to `most`. */
static int32_t day_at(const char **at, int32_t most)
{
    const size_t len = strspn(*at, "0123456789");
    const long day = len > 0 && len < 6 ? strtol(*at, NULL, 10) : 0;

    *at += len;
    return day <= most ? (int32_t)day : 0;
}

static int32_t days_read(struct schedule_form_reader *r, const char *key, int32_t most,
                         bool optional)
{
    const char *at = tl_json_get_str(r->values, key);
    const bool none = optional && *at == '\0';
    const int32_t day = day_at(&at, most);

    if (!none && (day == 0 || *at != '\0') && r->status == TL_OK)
        r->status =
            tl_why_field(r->why, TL_ERR_USAGE, key, "enter a whole number of days from 1 to %d%s",
                         (int)most, optional ? ", or nothing to leave the step out" : "");
    return day;
}

/* An amount or a percentage.  Negative: there is none. */
static int64_t hundredths_at(const char **at)
{
    const size_t len = strspn(*at, "0123456789,.");
    char number[32];
    int64_t value = 0;

    const bool fits = TL_FITS(number, "%.*s", (int)len, *at);

    *at += len;
    return fits && tl_amount_typed(number, TL_USD, &value, NULL) == TL_OK ? value : -1;
}

static int64_t amount_read(struct schedule_form_reader *r, const char *key)
{
    const char *at = tl_json_get_str(r->values, key);
    int64_t minor;

    at += strspn(at, "$ ");
    minor = hundredths_at(&at);
    if (minor < 0 || minor > AMOUNT_MAX_MINOR || *at != '\0')
        refuse(r, key, "enter an amount such as 25.00");
    return minor;
}

/* Without a percent sign, 0.25 may mean a quarter. */
static bool needs_sign(int64_t rate_bp)
{
    return rate_bp > 0 && rate_bp < 100;
}

static uint32_t rate_read(struct schedule_form_reader *r, const char *key)
{
    const char *at = tl_json_get_str(r->values, key);
    const int64_t rate_bp = hundredths_at(&at);

    if (rate_bp < 0 || rate_bp > 10000 || (*at != '\0' && strcmp(at + strspn(at, " "), "%") != 0))
        refuse(r, key, "enter a percentage such as 25");
    else if (*at == '\0' && needs_sign(rate_bp))
        refuse(r, key, "enter 25 for a quarter, or add % if you mean less than one percent");
    return (uint32_t)rate_bp;
}

static void reminders_read(struct schedule_form_reader *r, struct schedule *s)
{
    for (const char *at = tl_json_get_str(r->values, "reminders");
         *at != '\0' && r->status == TL_OK; at += strspn(at, ", ")) {
        const int32_t day = day_at(&at, DAYS_MAX);

        if (day == 0 || s->reminders == SCHEDULE_REMINDERS_MAX ||
            (s->reminders > 0 && day <= s->reminder[s->reminders - 1u]))
            refuse(r, "reminders", "list up to 8 days in rising order, such as 5, 15");
        else
            s->reminder[s->reminders++] = day;
    }
}

static void after(struct schedule_form_reader *r, const char *key, int32_t day, const char *other,
                  int32_t other_day)
{
    if (day != SCHEDULE_NONE && day <= other_day && r->status == TL_OK)
        r->status = tl_why_field(r->why, TL_ERR_USAGE, key,
                                 "this step must come after %s on day %d; enter %d or more", other,
                                 (int)other_day, (int)other_day + 1);
}

static void fee_read(struct schedule_form_reader *r, struct schedule *s)
{
    const char *kind = tl_json_get_str(r->values, "fee_kind");
    const char *grace = tl_json_get_str(r->values, "fee_grace");
    const char *rate = tl_json_get_str(r->values, "fee");
    int64_t rate_bp;

    if (kind[0] == '\0')
        return;
    if (s->consumer)
        refuse(r, "fee_kind", "the law limits fees on consumer debts, so a schedule has none");
    if (strcmp(kind, "flat") == 0) {
        s->fee_minor = amount_read(r, "fee");
        if (s->fee_minor == 0)
            refuse(r, "fee", "enter an amount such as 25.00");
    } else if (strcmp(kind, "monthly") == 0) {
        rate_bp = hundredths_at(&rate);
        if (rate_bp <= 0 || rate_bp > SCHEDULE_FEE_BP_MAX || rate[strspn(rate, " %")] != '\0')
            refuse(r, "fee", "enter the percentage for one month, such as 1.5; the most is 5");
        s->fee_bp = (uint32_t)rate_bp;
    } else {
        refuse(r, "fee_kind", "choose a flat or a monthly fee, or none");
    }
    s->fee_day = 1 + (strcmp(grace, "0") != 0 ? day_at(&grace, SCHEDULE_GRACE_MAX) : 0);
    if (strcmp(grace, "0") != 0 && (s->fee_day == 1 || *grace != '\0'))
        refuse(r, "fee_grace", "enter a whole number of days from 0 to 365");
}

/* Without a demand its deadline means nothing, and nothing may follow it. */
static void demand_read(struct schedule_form_reader *r, struct schedule *s)
{
    s->demand = days_read(r, "demand", DAYS_MAX, true);
    if (s->demand != SCHEDULE_NONE)
        s->deadline_days = days_read(r, "demand_deadline", PERIOD_DAYS_MAX, false);
    s->follow_up_days =
        days_read(r, "follow_up_every", PERIOD_DAYS_MAX, s->demand == SCHEDULE_NONE);
    if (s->demand != SCHEDULE_NONE)
        return;
    if (tl_json_get_str(r->values, "handoff")[0] != '\0')
        refuse(r, "handoff", "an offer to an agency comes only after a demand; leave it empty too");
    if (tl_json_get_str(r->values, "charge_off")[0] != '\0' && !s->consumer)
        refuse(r, "charge_off", "a charge-off comes only after a demand; leave it empty too");
}

/* With all four values empty, the campaign is the shipped one. */
static void campaign_read(struct schedule_form_reader *r, struct schedule *s)
{
    const char *who = tl_json_get_str(r->values, "campaign");
    const bool has_minimum = tl_json_get_str(r->values, "campaign_minimum")[0] != '\0';

    s->no_campaign = strcmp(who, "none") == 0;
    s->campaign_payers = strcmp(who, "paid_before") == 0;
    if (s->no_campaign || s->demand == SCHEDULE_NONE)
        return;
    if (who[0] != '\0' && !s->campaign_payers)
        refuse(r, "campaign", "choose all debts, those that paid before, or none");
    s->campaign_days = days_read(r, "campaign_after", DAYS_MAX, true);
    if (has_minimum)
        s->campaign_minor = amount_read(r, "campaign_minimum");
    if (tl_json_get_str(r->values, "campaign_offer")[0] != '\0') {
        s->campaign_bp = rate_read(r, "campaign_offer");
        if (s->campaign_bp < 100 || s->campaign_bp > 9900)
            refuse(r, "campaign_offer", "enter a percentage from 1 to 99");
    }
    if (s->campaign_days == SCHEDULE_NONE &&
        (has_minimum || s->campaign_bp != 0 || s->campaign_payers))
        s->campaign_days = CAMPAIGN_DAYS;
}

static void risk_read(struct schedule_form_reader *r, struct schedule *s)
{
    const char *spares = tl_json_get_str(r->values, "spare_reliable");
    const char *fault;
    const char *key;

    s->risky_before_due_days = days_read(r, "risky_before_due", PERIOD_DAYS_MAX, true);
    s->risky_reminder = days_read(r, "risky_reminder", PERIOD_DAYS_MAX, true);
    s->spares_reliable = strcmp(spares, "yes") == 0;
    if (spares[0] != '\0' && !s->spares_reliable)
        refuse(r, "spare_reliable", "choose yes, or leave it empty");
    fault = tl_schedule_risk_fault(s, &key);
    if (fault != NULL)
        refuse(r, key, fault);
}

static void pledges_read(struct schedule_form_reader *r, struct schedule *s)
{
    const char *key;

    s->pledges = tl_json_has_str(r->values, "pledges", "yes");
    key = tl_schedule_pledge_fault(s);
    if (key != NULL)
        refuse(r, strcmp(key, "late_fee") == 0 ? "fee_kind" : key, SCHEDULE_PLEDGE_FAULT);
}

static void schedule_read(struct schedule_form_reader *r, struct schedule *s)
{
    s->before_due_days = days_read(r, "remind_before_due", PERIOD_DAYS_MAX, true);
    reminders_read(r, s);
    s->call = days_read(r, "call", DAYS_MAX, true);
    demand_read(r, s);
    s->minimum_minor = amount_read(r, "minimum_balance");
    s->handoff = days_read(r, "handoff", DAYS_MAX, true);
    if (s->handoff != SCHEDULE_NONE)
        s->handoff_minor = amount_read(r, "handoff_minimum");
    s->charge_off = days_read(r, "charge_off", DAYS_MAX, true);
    after(r, "demand", s->demand, "the call", s->call);
    if (s->reminders > 0)
        after(r, "demand", s->demand, "the last reminder", s->reminder[s->reminders - 1u]);
    after(r, "handoff", s->handoff, "the demand's deadline", s->demand + s->deadline_days);
    after(r, "charge_off", s->charge_off, "the demand's deadline", s->demand + s->deadline_days);
    after(r, "charge_off", s->charge_off, "the offer to an agency", s->handoff);
    if (s->consumer && (s->charge_off == SCHEDULE_NONE || s->charge_off > CONSUMER_CHARGE_OFF_DAY))
        refuse(r, "charge_off", "consumer debts are charged off by day 180; enter 180 or less");
    fee_read(r, s);
    campaign_read(r, s);
    risk_read(r, s);
    pledges_read(r, s);
}

static void day_write(FILE *to, const char *key, int32_t day)
{
    if (day == SCHEDULE_NONE)
        (void)fprintf(to, "%s: none\n", key);
    else
        (void)fprintf(to, "%s: %d\n", key, (int)day);
}

static void fee_write(FILE *to, const struct schedule *s)
{
    char size[TL_DECIMAL_TEXT];

    if (s->fee_day == SCHEDULE_NONE)
        return;
    tl_decimal_print(size, s->fee_bp != 0 ? s->fee_bp : s->fee_minor, 2);
    (void)fprintf(to, "late_fee: {%s: %s%s, grace: %d}\n", s->fee_bp != 0 ? "monthly" : "amount",
                  size, s->fee_bp != 0 ? "%" : "", (int)s->fee_day - 1);
}

static void campaign_write(FILE *to, const struct schedule *s)
{
    char size[TL_DECIMAL_TEXT];

    if (s->no_campaign)
        (void)fputs("campaign: none\n", to);
    if (s->campaign_days == SCHEDULE_NONE)
        return;
    (void)fprintf(to, "campaign: {after: %d", (int)s->campaign_days);
    tl_decimal_print(size, s->campaign_minor, 2);
    if (s->campaign_minor != 0)
        (void)fprintf(to, ", minimum_balance: %s", size);
    tl_decimal_print(size, s->campaign_bp, 2);
    if (s->campaign_bp != 0)
        (void)fprintf(to, ", offer: %s%%", size);
    (void)fputs(s->campaign_payers ? ", history: paid_before}\n" : "}\n", to);
}

/* Only numbers reach the text.  The name and the agencies are set afterward. */
static enum tl_status compile(struct tl_policy *out, const struct schedule *s, struct tl_why *why)
{
    char amount[TL_DECIMAL_TEXT];
    char *text = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&text, &len);
    enum tl_status status;

    (void)fprintf(to, "schedule: s\nversion: 1\ndebts: %s\nreminders: [",
                  s->consumer ? "consumer" : "commercial");
    for (uint32_t i = 0; i < s->reminders; i++)
        (void)fprintf(to, "%s%d", i > 0 ? ", " : "", (int)s->reminder[i]);
    tl_decimal_print(amount, s->minimum_minor, 2);
    (void)fprintf(to, "]\nminimum_balance: %s\n", amount);
    day_write(to, "remind_before_due", s->before_due_days);
    day_write(to, "call", s->call);
    day_write(to, "demand", s->demand);
    day_write(to, "demand_deadline", s->deadline_days);
    day_write(to, "follow_up_every", s->follow_up_days);
    day_write(to, "charge_off", s->charge_off);
    day_write(to, "risky_before_due", s->risky_before_due_days);
    day_write(to, "risky_reminder", s->risky_reminder);
    (void)fputs(s->spares_reliable ? "spare_reliable: true\n" : "", to);
    (void)fputs(s->pledges ? "pledges: true\n" : "", to);
    fee_write(to, s);
    campaign_write(to, s);
    tl_decimal_print(amount, s->handoff_minor, 2);
    if (s->handoff == SCHEDULE_NONE)
        day_write(to, "handoff", SCHEDULE_NONE);
    else
        (void)fprintf(to, "handoff: {day: %d, minimum_balance: %s, agencies: [a], commission: 1%%}",
                      (int)s->handoff, amount);
    if (fclose(to) != 0)
        tl_mem_out();
    status = tl_policy_yaml_parse(out, "schedule", tl_bytes(text, len), why);
    free(text);
    return status;
}

static void rest_keep(struct tl_policy *out, const struct tl_policy *old)
{
    memcpy(out->name, old->name, sizeof out->name);
    memcpy(out->title, old->title, sizeof out->title);
    memcpy(out->agency, old->agency, sizeof out->agency);
    memcpy(out->commission, old->commission, sizeof out->commission);
    out->agency_count = old->agency_count;
    out->commission_count = old->commission_count;
    out->confirm_days = old->confirm_days;
    out->has_menu = old->has_menu;
    out->menu = old->menu;
    out->version = old->version + 1u;
}

static bool is_flat(const struct tl_commission_terms *terms)
{
    return terms->kind == TL_COMMISSION_FLAT && terms->mode == TL_REMIT_NET &&
           terms->tail_days == 0 && !terms->costs_first;
}

/* The number of the terms with the typed rate, which it adds if need be; 0 without a rate. */
static uint8_t terms_read(struct schedule_form_reader *r, struct tl_policy *out)
{
    struct tl_commission_terms *terms = out->commission;
    uint32_t rate_bp;

    if (tl_json_get_str(r->values, "commission")[0] == '\0')
        return 0;
    rate_bp = rate_read(r, "commission");
    for (uint8_t i = 0; i < out->commission_count; i++)
        if (is_flat(&terms[i]) && terms[i].rate_bp[0] == rate_bp)
            return (uint8_t)(i + 1u);
    if (out->commission_count == TL_COMMISSIONS_MAX) {
        refuse(r, "commission", "the schedule has had 8 rates; ask your operator to remove one");
        return 0;
    }
    terms += out->commission_count++;
    *terms = (struct tl_commission_terms){
        .kind = TL_COMMISSION_FLAT, .mode = TL_REMIT_NET, .steps = 1, .rate_bp = {rate_bp}};
    TL_FORMAT(terms->name, "flat-%" PRIu32, rate_bp);
    return out->commission_count;
}

static struct tl_policy_agency agency_in(const struct tl_policy *policy, struct tl_bytes id)
{
    struct tl_policy_agency agency = {.weight = 1};

    for (uint32_t i = 0; i < policy->agency_count; i++)
        if (tl_bytes_eq(tl_bytes_str(policy->agency[i].id), id))
            return policy->agency[i];
    TL_FORMAT(agency.id, "%.*s", (int)id.len, (const char *)id.ptr);
    return agency;
}

static bool is_listed(const struct tl_policy *policy, const char *id)
{
    for (uint32_t i = 0; i < policy->agency_count; i++)
        if (strcmp(policy->agency[i].id, id) == 0)
            return true;
    return false;
}

static void agencies_read(struct schedule_form_reader *r, struct tl_policy *out,
                          const struct tl_policy *old)
{
    const uint8_t terms = terms_read(r, out);

    memset(out->agency, 0, sizeof out->agency);
    out->agency_count = 0;
    for (const char *at = tl_json_get_str(r->values, "agencies"); *at != '\0' && r->status == TL_OK;
         at += strspn(at, ", ")) {
        const size_t len = strcspn(at, ", ");
        struct tl_policy_agency agency = agency_in(old, tl_bytes(at, len));

        at += len;
        agency.commission = terms != 0 ? terms : agency.commission;
        if (len > TL_MEMBER_ID_MAX || out->agency_count == TL_POLICY_AGENCIES_MAX ||
            is_listed(out, agency.id))
            refuse(r, "agencies", "choose each agency once, and fewer of them");
        else if (agency.commission == 0 && !is_listed(old, agency.id))
            refuse(r, "commission", "enter the commission for the agency that you add");
        else
            out->agency[out->agency_count++] = agency;
    }
}

enum tl_status tl_schedule_agency_put(struct tl_policy *policy, const char *id,
                                      const char *commission, uint32_t weight, struct tl_why *why)
{
    struct tl_json *values = tl_json_object();
    struct schedule_form_reader r = {values, TL_OK, why};
    struct tl_policy_agency agency = agency_in(policy, tl_bytes_str(id));
    uint8_t at = 0;

    tl_json_set_str(values, "commission", commission);
    agency.commission = terms_read(&r, policy);
    agency.weight = weight;
    tl_json_free(values);
    while (at < policy->agency_count && strcmp(policy->agency[at].id, id) != 0)
        at++;
    if (at == TL_POLICY_AGENCIES_MAX)
        refuse(&r, "agencies", "it lists as many agencies as a policy can");
    if (r.status != TL_OK)
        return r.status;
    policy->agency[at] = agency;
    if (at == policy->agency_count)
        policy->agency_count++;
    return TL_OK;
}

enum tl_status tl_schedule_build(struct tl_policy *out, const struct tl_policy *old,
                                 const struct tl_json *values, struct tl_why *why)
{
    struct schedule_form_reader r = {values, TL_OK, why};
    struct schedule s = {.consumer = is_consumer(old)};

    schedule_read(&r, &s);
    if (r.status == TL_OK)
        r.status = compile(out, &s, why);
    if (r.status != TL_OK)
        return r.status;
    rest_keep(out, old);
    if (s.handoff != SCHEDULE_NONE)
        agencies_read(&r, out, old);
    return r.status;
}

/* ---- from a policy to values ---- */

static void number_set(struct tl_json *values, const char *key, int64_t number)
{
    char text[24] = "";

    if (number != 0)
        TL_FORMAT(text, "%" PRId64, number);
    tl_json_set_str(values, key, text);
}

static void hundredths_set(struct tl_json *values, const char *key, int64_t value)
{
    char text[TL_DECIMAL_TEXT];

    tl_decimal_print(text, value, 2);
    tl_json_set_str(values, key, text);
}

static void rate_set(struct tl_json *values, const char *key, uint32_t rate_bp)
{
    char text[TL_DECIMAL_TEXT];

    TL_FORMAT(text, "%" PRIu32 ".%02" PRIu32 "%s", rate_bp / 100u, rate_bp % 100u,
              needs_sign(rate_bp) ? "%" : "");
    tl_json_set_str(values, key, text);
}

static int32_t day_of(const struct tl_policy *policy, const char *name)
{
    const struct tl_rule *rule = tl_schedule_rule(policy, name);

    return rule != NULL ? rule->days : SCHEDULE_NONE;
}

static void handoff_set(struct tl_json *values, const struct tl_policy *policy)
{
    const struct tl_rule *place = tl_schedule_rule(policy, "place");
    char ids[TL_POLICY_AGENCIES_MAX * (TL_MEMBER_ID_MAX + 1u) + 1u] = "";
    uint8_t terms = policy->agency_count > 0 ? policy->agency[0].commission : 0;

    for (uint32_t i = 0; i < policy->agency_count; i++) {
        TL_FORMAT_INTO(ids + strlen(ids), sizeof ids - strlen(ids), "%s%s", i > 0 ? "," : "",
                       policy->agency[i].id);
        terms = policy->agency[i].commission == terms ? terms : 0;
    }
    tl_json_set_str(values, "agencies", ids);
    number_set(values, "handoff", day_of(policy, "place"));
    if (place != NULL)
        hundredths_set(values, "handoff_minimum", tl_schedule_minimum(place));
    if (terms != 0 && is_flat(&policy->commission[terms - 1u]))
        rate_set(values, "commission", policy->commission[terms - 1u].rate_bp[0]);
}

static void fee_set(struct tl_json *values, const struct tl_policy *policy)
{
    const struct tl_rule *fee = tl_schedule_rule(policy, "late-fee-1");
    char grace[16];

    if (fee == NULL)
        return;
    TL_FORMAT(grace, "%d", (int)fee->days - 1);
    tl_json_set_str(values, "fee_kind", fee->fee == TL_FEE_FLAT ? "flat" : "monthly");
    hundredths_set(values, "fee", fee->fee == TL_FEE_FLAT ? fee->amount_minor : fee->rate_bp);
    tl_json_set_str(values, "fee_grace", grace);
}

static void campaign_set(struct tl_json *values, const struct tl_policy *policy)
{
    const struct tl_rule *rule = tl_schedule_rule(policy, "campaign");

    if (rule == NULL) {
        tl_json_set_str(values, "campaign", "none");
        return;
    }
    if (rule->guard_count > 1)
        tl_json_set_str(values, "campaign", "paid_before");
    if (rule->days != CAMPAIGN_DAYS)
        number_set(values, "campaign_after", rule->days);
    if (tl_schedule_minimum(rule) != tl_schedule_smallest(policy))
        hundredths_set(values, "campaign_minimum", tl_schedule_minimum(rule));
    if (rule->rate_bp != 0)
        rate_set(values, "campaign_offer", rule->rate_bp);
}

/* A schedule without these steps has no such values. */
static void risk_set(struct tl_json *values, const struct tl_policy *policy)
{
    const struct tl_rule *predue = tl_schedule_rule(policy, "predue");
    const struct tl_rule *first = tl_schedule_rule(policy, "reminder-1");

    if (day_of(policy, "risky-predue") != SCHEDULE_NONE)
        number_set(values, "risky_before_due", -(int64_t)day_of(policy, "risky-predue"));
    if (day_of(policy, "risky-reminder") != SCHEDULE_NONE)
        number_set(values, "risky_reminder", day_of(policy, "risky-reminder"));
    if ((predue != NULL && tl_rule_is_targeted(predue)) ||
        (first != NULL && tl_rule_is_targeted(first)))
        tl_json_set_str(values, "spare_reliable", "yes");
}

static struct tl_json *values_of(const struct tl_policy *policy)
{
    struct tl_json *values = tl_json_object();
    const bool demands = tl_schedule_rule(policy, "demand") != NULL;
    char days[SCHEDULE_REMINDERS_MAX * 16u] = "";
    char name[24];

    for (unsigned i = 1; i <= SCHEDULE_REMINDERS_MAX; i++) {
        TL_FORMAT(name, "reminder-%u", i);
        if (day_of(policy, name) != SCHEDULE_NONE)
            TL_FORMAT_INTO(days + strlen(days), sizeof days - strlen(days), "%s%d",
                           i > 1 ? ", " : "", (int)day_of(policy, name));
    }
    tl_json_set_str(values, "policy", policy->name);
    tl_json_set_bool(values, "consumer", is_consumer(policy));
    number_set(values, "version", policy->version);
    number_set(values, "remind_before_due", -(int64_t)day_of(policy, "predue"));
    tl_json_set_str(values, "reminders", days);
    number_set(values, "call", day_of(policy, "call"));
    number_set(values, "demand", day_of(policy, "demand"));
    number_set(values, "demand_deadline", demands ? policy->demand_days : 0);
    number_set(values, "follow_up_every", day_of(policy, demands ? "follow-up" : "keep-reminding"));
    number_set(values, "charge_off", day_of(policy, "charge-off"));
    hundredths_set(values, "minimum_balance", tl_schedule_smallest(policy));
    fee_set(values, policy);
    risk_set(values, policy);
    if (tl_schedule_is_for_pledges(policy))
        tl_json_set_str(values, "pledges", "yes");
    handoff_set(values, policy);
    if (demands)
        campaign_set(values, policy);
    return values;
}

/* Overwrites what a schedule keeps or words by itself. */
static struct tl_hash essence(struct tl_policy *scratch, const struct tl_policy *like)
{
    uint8_t *memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_POLICY_BYTES_MAX);
    struct tl_hash hash = {{0}};

    rest_keep(scratch, like);
    (void)tl_policy_drop_facts_rule(scratch);
    for (uint32_t i = 0; i < scratch->rule_count; i++)
        memset(scratch->rule[i].citation, 0, sizeof scratch->rule[i].citation);
    if (tl_policy_encode(scratch, &bytes))
        tl_policy_hash(&hash, tl_buf_bytes(&bytes));
    tl_mem_free(memory);
    return hash;
}

/* A member without agencies has the shipped policy without its offer. */
static bool shipped_read(struct tl_policy *out, const struct tl_policy *like)
{
    const unsigned char *text =
        is_consumer(like) ? tl_shipped_us_consumer : tl_shipped_us_commercial;
    const bool offers = tl_schedule_rule(like, "place") != NULL;
    struct tl_why ignored = {0};
    uint8_t kept = 0;

    if (tl_policy_yaml_parse(out, "shipped", tl_bytes_str((const char *)text), &ignored) != TL_OK)
        return false;
    for (uint32_t i = 0; i < out->rule_count; i++)
        if (offers || out->rule[i].action != TL_ACTION_OFFER_PLACEMENT)
            out->rule[kept++] = out->rule[i];
    out->rule_count = kept;
    return true;
}

static bool has_essence(struct tl_policy *scratch, const struct tl_policy *like,
                        const struct tl_hash *wanted)
{
    const struct tl_hash hash = essence(scratch, like);

    return tl_hash_eq(&hash, wanted) && !tl_hash_eq(&hash, &(struct tl_hash){{0}});
}

struct tl_json *tl_schedule_values(const struct tl_policy *policy)
{
    struct tl_policy *scratch = tl_mem_new(1, sizeof *scratch);
    struct tl_json *values = values_of(policy);
    struct tl_why ignored = {0};
    struct tl_hash own;
    bool fits;

    *scratch = *policy;
    own = essence(scratch, policy);
    fits = tl_schedule_build(scratch, policy, values, &ignored) == TL_OK &&
           (has_essence(scratch, policy, &own) ||
            (shipped_read(scratch, policy) && has_essence(scratch, policy, &own)));
    tl_mem_free(scratch);
    if (fits)
        return values;
    tl_json_free(values);
    return NULL;
}
