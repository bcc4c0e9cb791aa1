/* A schedule document.  Every message names the line and says what to write instead. */
#include "schedule.h"

#include <stdio.h>
#include <string.h>

enum { DAYS_MAX = 3650, PERIOD_DAYS_MAX = 365, CONSUMER_CHARGE_OFF_DAY = 180 };

static bool says(const struct tl_yaml_node *node, const char *word)
{
    return node != NULL && node->kind == TL_YAML_SCALAR &&
           tl_bytes_eq(node->text, tl_bytes_str(word));
}

/* The text of a single value; "" for any other node. */
static const char *text_of(const struct tl_yaml_node *node)
{
    return node != NULL && node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";
}

/* The hundredths of a percentage such as "1.5%"; -1 if the node is none. */
static int64_t percent_of(const struct tl_yaml_node *node)
{
    const char *at = text_of(node);
    int64_t bp;

    return tl_compile_hundredths(&at, &bp) && strcmp(at + strspn(at, " "), "%") == 0 ? bp : -1;
}

static bool flag_of(struct compile *c, const char *key)
{
    static const char *const words[] = {"false", "true"};

    return tl_compile_word(c, tl_yaml_get(c->doc->root, key), &(struct tl_names){words, 2}, 0) == 1;
}

static const struct tl_yaml_node *need(struct compile *c, const struct tl_yaml_node *map,
                                       const char *key, const char *example)
{
    const struct tl_yaml_node *node = tl_yaml_get(map, key);

    if (node == NULL)
        tl_compile_fail(c, map, TL_ERR_ENCODING, "\"%s\" is missing; add \"%s: %s\"", key, key,
                        example);
    return node;
}

/* A key whose value is a number of days. */
struct days_key {
    const char *key;
    const char *example;
    int32_t most;
    bool or_none;
};

static int32_t days_of(struct compile *c, const struct tl_yaml_node *node,
                       const struct days_key *key)
{
    int64_t days = SCHEDULE_NONE;

    if (node != NULL && !(key->or_none && says(node, "none")) &&
        tl_yaml_int(c->doc, node, 1, key->most, &days, &(struct tl_why){0}) != TL_OK)
        tl_compile_fail(c, node, TL_ERR_RANGE,
                        "\"%s\" takes whole days from 1 to %d%s; write it like \"%s: %s\"",
                        key->key, (int)key->most, key->or_none ? ", or none" : "", key->key,
                        key->example);
    return (int32_t)days;
}

static int32_t read_days(struct compile *c, const struct tl_yaml_node *map, struct days_key key)
{
    return days_of(c, need(c, map, key.key, key.example), &key);
}

static int64_t read_amount(struct compile *c, const struct tl_yaml_node *map)
{
    const struct tl_yaml_node *node = need(c, map, "minimum_balance", "25.00");
    const char *at = text_of(node);
    int64_t minor = 0;

    at += *at == '$';
    if (!tl_compile_hundredths(&at, &minor) || *at != '\0')
        tl_compile_fail(c, node, TL_ERR_ENCODING,
                        "\"minimum_balance\" is not an amount in dollars; write it like "
                        "1250.00, without a comma");
    return minor + (minor == 0); /* nobody is asked for nothing */
}

static void read_head(struct compile *c, struct schedule *s)
{
    static const char *const words[] = {"commercial", "consumer"};
    const struct tl_yaml_node *root = c->doc->root;

    tl_compile_text(c, tl_yaml_get(root, "schedule"), s->name, sizeof s->name);
    (void)snprintf(s->title, sizeof s->title, "Collection schedule %s", s->name);
    tl_compile_text(c, tl_yaml_get(root, "title"), s->title, sizeof s->title);
    s->version = (uint32_t)tl_compile_int(c, need(c, root, "version", "1"), 1, UINT32_MAX, 0);
    s->consumer = tl_compile_word(c, need(c, root, "debts", "commercial"),
                                  &(struct tl_names){words, 2}, 0) == 1;
}

static void read_reminders(struct compile *c, struct schedule *s)
{
    static const struct days_key key = {"reminders", "[5, 15]", DAYS_MAX, false};
    const struct tl_yaml_node *list = need(c, c->doc->root, key.key, key.example);

    if (list == NULL || says(list, "none"))
        return;
    if (list->kind != TL_YAML_LIST || list->count > SCHEDULE_REMINDERS_MAX)
        tl_compile_fail(c, list, TL_ERR_ENCODING,
                        "\"reminders\" takes a list of at most %u days, or none; write it like "
                        "\"reminders: [5, 15]\"",
                        SCHEDULE_REMINDERS_MAX);
    TL_EACH_NODE (at, c, list, TL_YAML_LIST) {
        int32_t *day = &s->reminder[s->reminders++];

        *day = days_of(c, at, &key);
        if (s->reminders > 1 && *day <= day[-1])
            tl_compile_fail(c, at, TL_ERR_RANGE,
                            "the reminder on day %d follows the one on day %d; list the days "
                            "past due in rising order",
                            (int)*day, (int)day[-1]);
    }
}

static void read_agencies(struct compile *c, const struct tl_yaml_node *list, struct schedule *s)
{
    if (list != NULL &&
        (list->kind != TL_YAML_LIST || list->count == 0 || list->count > TL_POLICY_AGENCIES_MAX))
        tl_compile_fail(
            c, list, TL_ERR_ENCODING,
            "\"agencies\" takes a list of 1 to %u members; write it like \"agencies: [agency-a]\"",
            TL_POLICY_AGENCIES_MAX);
    TL_EACH_NODE (at, c, list, TL_YAML_LIST) {
        struct tl_policy_agency *agency = &s->agency[s->agencies++];

        *agency = (struct tl_policy_agency){.weight = 1, .commission = 1};
        tl_compile_text(c, at, agency->id, sizeof agency->id);
        for (const struct tl_policy_agency *other = s->agency; other < agency; other++)
            if (strcmp(other->id, agency->id) == 0)
                tl_compile_fail(c, at, TL_ERR_ENCODING, "\"%s\" is listed twice; remove one",
                                agency->id);
    }
}

static void read_handoff(struct compile *c, struct schedule *s)
{
    static const char *const keys[] = {"day", "minimum_balance", "agencies", "commission", NULL};
    const struct tl_yaml_node *map = need(c, c->doc->root, "handoff", "none");
    const struct tl_yaml_node *commission;

    if (map == NULL || says(map, "none"))
        return;
    if (map->kind != TL_YAML_MAP)
        tl_compile_fail(c, map, TL_ERR_ENCODING,
                        "\"handoff\" is none, or like {day: 60, minimum_balance: 250.00, "
                        "agencies: [agency-a], commission: 25%%}");
    (void)tl_compile_map(c, map, keys);
    s->handoff = read_days(c, map, (struct days_key){"day", "60", DAYS_MAX, false});
    s->handoff_minor = read_amount(c, map);
    read_agencies(c, need(c, map, "agencies", "[agency-a]"), s);
    commission = need(c, map, "commission", "25%");
    if (percent_of(commission) < 0 || percent_of(commission) > 10000)
        tl_compile_fail(
            c, commission, TL_ERR_ENCODING,
            "\"commission\" takes a percentage up to 100; write it like \"commission: 25%%\"");
    s->commission_bp = (uint32_t)percent_of(commission);
}

static void read_fee(struct compile *c, struct schedule *s)
{
    static const char *const keys[] = {"amount", "monthly", "grace", NULL};
    const struct tl_yaml_node *map = tl_yaml_get(c->doc->root, "late_fee");
    const struct tl_yaml_node *amount = tl_yaml_get(map, "amount");
    const struct tl_yaml_node *monthly = tl_yaml_get(map, "monthly");
    const char *at = text_of(amount);
    bool valid;

    if (map == NULL || says(map, "none"))
        return;
    if (map->kind != TL_YAML_MAP || s->consumer)
        tl_compile_fail(c, map, TL_ERR_ENCODING,
                        "\"late_fee\" is none or, for commercial debts, like {monthly: 1.5%%, "
                        "grace: 10}");
    (void)tl_compile_map(c, map, keys);
    s->fee_day =
        (int32_t)tl_compile_int(c, need(c, map, "grace", "10"), 0, SCHEDULE_GRACE_MAX, 0) + 1;
    if (amount != NULL) {
        at += *at == '$';
        valid = monthly == NULL && tl_compile_hundredths(&at, &s->fee_minor) &&
                at[strspn(at, " ")] == '\0' && s->fee_minor > 0 && s->fee_minor <= TL_AMOUNT_MAX;
    } else {
        valid = percent_of(monthly) > 0 && percent_of(monthly) <= SCHEDULE_FEE_BP_MAX;
        s->fee_bp = (uint32_t)percent_of(monthly);
    }
    if (!valid)
        tl_compile_fail(c, map, TL_ERR_ENCODING,
                        "\"late_fee\" takes either an amount, like \"amount: 25.00\", or up to "
                        "5%% a month, like \"monthly: 1.5%%\"");
}

static void read_campaign(struct compile *c, struct schedule *s)
{
    static const char *const keys[] = {"after", "minimum_balance", "offer", "history", NULL};
    static const char *const words[] = {"any", "paid_before"};
    const struct tl_yaml_node *map = tl_yaml_get(c->doc->root, "campaign");
    const struct tl_yaml_node *offer = tl_yaml_get(map, "offer");

    s->no_campaign = says(map, "none");
    if (map == NULL || s->no_campaign)
        return;
    if (map->kind != TL_YAML_MAP || s->demand == SCHEDULE_NONE)
        tl_compile_fail(c, map, TL_ERR_ENCODING,
                        "\"campaign\" is none or, with a demand, like {after: 365, offer: 60%%}");
    (void)tl_compile_map(c, map, keys);
    s->campaign_days = read_days(c, map, (struct days_key){"after", "365", DAYS_MAX, false});
    if (tl_yaml_get(map, "minimum_balance") != NULL)
        s->campaign_minor = read_amount(c, map);
    if (offer != NULL && (percent_of(offer) < 100 || percent_of(offer) > 9900))
        tl_compile_fail(c, offer, TL_ERR_ENCODING,
                        "\"offer\" takes a percentage from 1 to 99; write it like \"offer: 60%%\"");
    s->campaign_bp = offer != NULL ? (uint32_t)percent_of(offer) : 0;
    s->campaign_payers =
        tl_compile_word(c, tl_yaml_get(map, "history"), &(struct tl_names){words, 2}, 0) == 1;
}

const char *tl_schedule_risk_fault(const struct schedule *s, const char **key)
{
    const int32_t first = s->reminders > 0 ? s->reminder[0] : s->demand;

    *key = "risky_before_due";
    if (s->risky_before_due_days != SCHEDULE_NONE && s->risky_before_due_days <= s->before_due_days)
        return "this reminder must come before everybody's early reminder; give it more days";
    *key = "risky_reminder";
    if (s->risky_reminder != SCHEDULE_NONE && first != SCHEDULE_NONE && s->risky_reminder >= first)
        return "this reminder must come before everybody's first letter; give it fewer days";
    *key = "spare_reliable";
    if (s->spares_reliable && s->before_due_days == SCHEDULE_NONE && s->reminders < 2)
        return "there is nothing to leave out without an early reminder or a second reminder";
    return NULL;
}

static void read_risk(struct compile *c, struct schedule *s)
{
    static const struct days_key before = {"risky_before_due", "14", PERIOD_DAYS_MAX, true};
    static const struct days_key past = {"risky_reminder", "1", PERIOD_DAYS_MAX, true};
    const struct tl_yaml_node *root = c->doc->root;
    const char *fault;
    const char *key;

    s->risky_before_due_days = days_of(c, tl_yaml_get(root, before.key), &before);
    s->risky_reminder = days_of(c, tl_yaml_get(root, past.key), &past);
    s->spares_reliable = flag_of(c, "spare_reliable");
    fault = tl_schedule_risk_fault(s, &key);
    if (fault != NULL)
        tl_compile_fail(c, tl_yaml_get(root, key), TL_ERR_RANGE, "\"%s\": %s", key, fault);
}

static void read_steps(struct compile *c, struct schedule *s)
{
    const struct tl_yaml_node *root = c->doc->root;

    read_reminders(c, s);
    s->before_due_days =
        read_days(c, root, (struct days_key){"remind_before_due", "7", PERIOD_DAYS_MAX, true});
    s->call = read_days(c, root, (struct days_key){"call", "25", DAYS_MAX, true});
    s->demand = read_days(c, root, (struct days_key){"demand", "35", DAYS_MAX, true});
    s->deadline_days =
        read_days(c, root,
                  (struct days_key){"demand_deadline", s->demand == SCHEDULE_NONE ? "none" : "14",
                                    PERIOD_DAYS_MAX, true});
    s->follow_up_days =
        read_days(c, root, (struct days_key){"follow_up_every", "14", PERIOD_DAYS_MAX, true});
    s->charge_off = read_days(c, root, (struct days_key){"charge_off", "180", DAYS_MAX, true});
}

/* The step of that key comes after another, if the schedule has it. */
static void after(struct compile *c, const char *key, int32_t day, const char *other,
                  int32_t other_day)
{
    if (day != SCHEDULE_NONE && day <= other_day)
        tl_compile_fail(c, tl_yaml_get(c->doc->root, key), TL_ERR_RANGE,
                        "\"%s\" on day %d does not come after %s on day %d; make it %d or later",
                        key, (int)day, other, (int)other_day, (int)other_day + 1);
}

const char *tl_schedule_pledge_fault(const struct schedule *s)
{
    if (!s->pledges)
        return NULL;
    return s->demand != SCHEDULE_NONE                  ? "demand"
           : s->call != SCHEDULE_NONE                  ? "call"
           : s->before_due_days != SCHEDULE_NONE       ? "remind_before_due"
           : s->risky_before_due_days != SCHEDULE_NONE ? "risky_before_due"
           : s->fee_day != SCHEDULE_NONE               ? "late_fee"
                                                       : NULL;
}

static void read_pledges(struct compile *c, struct schedule *s)
{
    const char *key;

    s->pledges = flag_of(c, "pledges");
    key = tl_schedule_pledge_fault(s);
    if (key != NULL)
        tl_compile_fail(c, tl_yaml_get(c->doc->root, key), TL_ERR_RANGE,
                        "\"%s\": " SCHEDULE_PLEDGE_FAULT, key);
}

/* Some keys need a demand, and a demand needs others. */
static void check_demand(struct compile *c, const struct schedule *s)
{
    const char *key;

    if (s->demand != SCHEDULE_NONE)
        key = s->deadline_days == SCHEDULE_NONE    ? "demand_deadline"
              : s->follow_up_days == SCHEDULE_NONE ? "follow_up_every"
                                                   : NULL;
    else
        key = s->deadline_days != SCHEDULE_NONE                ? "demand_deadline"
              : s->handoff != SCHEDULE_NONE                    ? "handoff"
              : s->charge_off != SCHEDULE_NONE && !s->consumer ? "charge_off"
                                                               : NULL;
    if (key != NULL)
        tl_compile_fail(c, tl_yaml_get(c->doc->root, key), TL_ERR_RANGE,
                        s->demand != SCHEDULE_NONE
                            ? "a demand needs \"%s\"; give it a number of days, such as 14"
                            : "\"%s\" comes only after a demand; make it none",
                        key);
}

static void check_order(struct compile *c, const struct schedule *s)
{
    const int32_t deadline = s->demand + s->deadline_days;

    check_demand(c, s);
    after(c, "demand", s->demand, "the call", s->call);
    if (s->reminders != 0)
        after(c, "demand", s->demand, "the last reminder", s->reminder[s->reminders - 1u]);
    after(c, "handoff", s->handoff, "the demand's deadline", deadline);
    after(c, "charge_off", s->charge_off, "the demand's deadline", deadline);
    after(c, "charge_off", s->charge_off, "the handoff", s->handoff);
    if (s->consumer && (s->charge_off == SCHEDULE_NONE || s->charge_off > CONSUMER_CHARGE_OFF_DAY))
        tl_compile_fail(c, tl_yaml_get(c->doc->root, "charge_off"), TL_ERR_RANGE,
                        "consumer debts are charged off by day 180 (rule US-01); write "
                        "\"charge_off: 180\" or less");
}

void tl_schedule_read(struct compile *c, struct schedule *s)
{
    static const char *const keys[] = {"schedule",
                                       "version",
                                       "title",
                                       "debts",
                                       "remind_before_due",
                                       "reminders",
                                       "call",
                                       "demand",
                                       "demand_deadline",
                                       "follow_up_every",
                                       "minimum_balance",
                                       "handoff",
                                       "charge_off",
                                       "late_fee",
                                       "campaign",
                                       "risky_before_due",
                                       "risky_reminder",
                                       "spare_reliable",
                                       "pledges",
                                       NULL};

    memset(s, 0, sizeof *s);
    (void)tl_compile_map(c, c->doc->root, keys);
    read_head(c, s);
    read_steps(c, s);
    s->minimum_minor = read_amount(c, c->doc->root);
    read_handoff(c, s);
    read_fee(c, s);
    read_campaign(c, s);
    read_risk(c, s);
    read_pledges(c, s);
    check_order(c, s);
}
