/* A schedule document.  Every message names the line and says what to write instead. */
#include "schedule.h"

#include <stdio.h>
#include <string.h>

enum { DAYS_MAX = 3650, PERIOD_DAYS_MAX = 365, CONSUMER_CHARGE_OFF_DAY = 180 };

static bool says(const struct tl_yaml_node *node, const char *word)
{
    return node->kind == TL_YAML_SCALAR && tl_bytes_eq(node->text, tl_bytes_str(word));
}

static enum tl_status need(const struct compile *c, const struct tl_yaml_node *map, const char *key,
                           const char *example, const struct tl_yaml_node **out)
{
    *out = tl_yaml_get(map, key);
    if (*out != NULL)
        return TL_OK;
    (void)tl_yaml_fail(c->doc, map, TL_ERR_ENCODING, c->why, "\"%s\" is missing; add \"%s: %s\"",
                       key, key, example);
    return TL_ERR_ENCODING;
}

/* A key whose value is a number of days. */
struct days_key {
    const char *key;
    const char *example;
    int32_t most;
    bool or_none;
};

static enum tl_status days_of(const struct compile *c, const struct tl_yaml_node *node,
                              const struct days_key *key, int32_t *out)
{
    int64_t days = SCHEDULE_NONE;

    if (!(key->or_none && says(node, "none")) &&
        tl_yaml_int(c->doc, node, 1, key->most, &days, c->why) != TL_OK)
        return tl_yaml_fail(c->doc, node, TL_ERR_RANGE, c->why,
                            "\"%s\" takes whole days from 1 to %d%s; write it like \"%s: %s\"",
                            key->key, (int)key->most, key->or_none ? ", or none" : "", key->key,
                            key->example);
    *out = (int32_t)days;
    return TL_OK;
}

static enum tl_status read_days(const struct compile *c, const struct tl_yaml_node *map,
                                const struct days_key *key, int32_t *out)
{
    const struct tl_yaml_node *node;
    enum tl_status status = need(c, map, key->key, key->example, &node);

    return status == TL_OK ? days_of(c, node, key, out) : status;
}

static enum tl_status read_amount(const struct compile *c, const struct tl_yaml_node *map,
                                  int64_t *minor)
{
    const struct tl_yaml_node *node;
    enum tl_status status = need(c, map, "minimum_balance", "25.00", &node);
    const char *at;

    if (status != TL_OK)
        return status;
    at = node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";
    at += *at == '$';
    if (!tl_compile_hundredths(&at, minor) || *at != '\0')
        return tl_yaml_fail(c->doc, node, TL_ERR_ENCODING, c->why,
                            "\"minimum_balance\" is not an amount in dollars; write it like "
                            "1250.00, without a comma");
    *minor += *minor == 0; /* nobody is asked for nothing */
    return TL_OK;
}

static enum tl_status read_head(const struct compile *c, struct schedule *s)
{
    static const char *const words[] = {"commercial", "consumer"};
    static const struct tl_names kinds = {words, 2};
    const struct tl_yaml_node *root = c->doc->root;
    const struct tl_yaml_node *node = tl_yaml_get(root, "title");
    enum tl_status status =
        tl_compile_text(c, tl_yaml_get(root, "schedule"), s->name, sizeof s->name);
    int64_t version = 0;
    uint8_t kind = 0;

    (void)snprintf(s->title, sizeof s->title, "Collection schedule %s", s->name);
    if (status == TL_OK && node != NULL)
        status = tl_compile_text(c, node, s->title, sizeof s->title);
    if (status == TL_OK)
        status = need(c, root, "version", "1", &node);
    if (status == TL_OK)
        status = tl_yaml_int(c->doc, node, 1, UINT32_MAX, &version, c->why);
    if (status == TL_OK)
        status = need(c, root, "debts", "commercial", &node);
    if (status == TL_OK)
        status = tl_compile_word(c, node, &kinds, &kind);
    s->version = (uint32_t)version;
    s->consumer = kind == 1;
    return status;
}

static enum tl_status read_reminders(const struct compile *c, struct schedule *s)
{
    static const struct days_key key = {"reminders", "[5, 15]", DAYS_MAX, false};
    const struct tl_yaml_node *list;
    enum tl_status status = need(c, c->doc->root, key.key, key.example, &list);

    if (status != TL_OK || says(list, "none"))
        return status;
    if (list->kind != TL_YAML_LIST || list->count > SCHEDULE_REMINDERS_MAX)
        return tl_yaml_fail(c->doc, list, TL_ERR_ENCODING, c->why,
                            "\"reminders\" takes a list of at most %u days, or none; write it like "
                            "\"reminders: [5, 15]\"",
                            SCHEDULE_REMINDERS_MAX);
    for (const struct tl_yaml_node *at = list->first; status == TL_OK && at != NULL;
         at = at->next) {
        int32_t *day = &s->reminder[s->reminders++];

        status = days_of(c, at, &key, day);
        if (status == TL_OK && s->reminders > 1 && *day <= day[-1])
            return tl_yaml_fail(c->doc, at, TL_ERR_RANGE, c->why,
                                "the reminder on day %d follows the one on day %d; list the days "
                                "past due in rising order",
                                (int)*day, (int)day[-1]);
    }
    return status;
}

static enum tl_status read_agencies(const struct compile *c, const struct tl_yaml_node *map,
                                    struct schedule *s)
{
    const struct tl_yaml_node *list;
    enum tl_status status = need(c, map, "agencies", "[agency-a]", &list);

    if (status != TL_OK)
        return status;
    if (list->kind != TL_YAML_LIST || list->count == 0 || list->count > TL_POLICY_AGENCIES_MAX)
        return tl_yaml_fail(
            c->doc, list, TL_ERR_ENCODING, c->why,
            "\"agencies\" takes a list of 1 to %u members; write it like \"agencies: [agency-a]\"",
            TL_POLICY_AGENCIES_MAX);
    for (const struct tl_yaml_node *at = list->first; status == TL_OK && at != NULL;
         at = at->next) {
        struct tl_policy_agency *agency = &s->agency[s->agencies++];

        *agency = (struct tl_policy_agency){.weight = 1, .commission = 1};
        status = tl_compile_text(c, at, agency->id, sizeof agency->id);
        for (const struct tl_policy_agency *other = s->agency; status == TL_OK && other < agency;
             other++) {
            if (strcmp(other->id, agency->id) == 0)
                return tl_yaml_fail(c->doc, at, TL_ERR_ENCODING, c->why,
                                    "\"%s\" is listed twice; remove one", agency->id);
        }
    }
    return status;
}

static enum tl_status read_commission(const struct compile *c, const struct tl_yaml_node *map,
                                      struct schedule *s)
{
    const struct tl_yaml_node *node;
    enum tl_status status = need(c, map, "commission", "25%", &node);
    const char *at;
    int64_t bp;

    if (status != TL_OK)
        return status;
    at = node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";
    if (!tl_compile_hundredths(&at, &bp) || strcmp(at + strspn(at, " "), "%") != 0 || bp > 10000)
        return tl_yaml_fail(
            c->doc, node, TL_ERR_ENCODING, c->why,
            "\"commission\" takes a percentage up to 100; write it like \"commission: 25%%\"");
    s->commission_bp = (uint32_t)bp;
    return TL_OK;
}

static enum tl_status read_handoff(const struct compile *c, struct schedule *s)
{
    static const char *const keys[] = {"day", "minimum_balance", "agencies", "commission", NULL};
    static const struct days_key day = {"day", "60", DAYS_MAX, false};
    const struct tl_yaml_node *map;
    enum tl_status status = need(c, c->doc->root, "handoff", "none", &map);

    if (status != TL_OK || says(map, "none"))
        return status;
    if (map->kind != TL_YAML_MAP)
        return tl_yaml_fail(c->doc, map, TL_ERR_ENCODING, c->why,
                            "\"handoff\" is none, or like {day: 60, minimum_balance: 250.00, "
                            "agencies: [agency-a], commission: 25%%}");
    status = tl_yaml_only(c->doc, map, keys, c->why);
    if (status == TL_OK)
        status = read_days(c, map, &day, &s->handoff);
    if (status == TL_OK)
        status = read_amount(c, map, &s->handoff_minor);
    if (status == TL_OK)
        status = read_agencies(c, map, s);
    return status == TL_OK ? read_commission(c, map, s) : status;
}

static enum tl_status read_fee_size(const struct compile *c, const struct tl_yaml_node *map,
                                    struct schedule *s)
{
    const struct tl_yaml_node *amount = tl_yaml_get(map, "amount");
    const struct tl_yaml_node *monthly = tl_yaml_get(map, "monthly");
    const struct tl_yaml_node *node = amount != NULL ? amount : monthly;
    const char *at =
        node != NULL && node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";
    int64_t size = 0;

    at += amount != NULL && *at == '$';
    if ((amount != NULL && monthly != NULL) || !tl_compile_hundredths(&at, &size) || size == 0 ||
        strcmp(at + strspn(at, " "), amount != NULL ? "" : "%") != 0 ||
        size > (amount != NULL ? TL_AMOUNT_MAX : SCHEDULE_FEE_BP_MAX))
        return tl_yaml_fail(c->doc, map, TL_ERR_ENCODING, c->why,
                            "\"late_fee\" takes either an amount, like \"amount: 25.00\", or up to "
                            "5%% a month, like \"monthly: 1.5%%\"");
    s->fee_minor = amount != NULL ? size : 0;
    s->fee_bp = amount != NULL ? 0 : (uint32_t)size;
    return TL_OK;
}

static enum tl_status read_fee(const struct compile *c, struct schedule *s)
{
    static const char *const keys[] = {"amount", "monthly", "grace", NULL};
    const struct tl_yaml_node *map = tl_yaml_get(c->doc->root, "late_fee");
    const struct tl_yaml_node *node;
    enum tl_status status;
    int64_t grace = 0;

    if (map == NULL || says(map, "none"))
        return TL_OK;
    if (map->kind != TL_YAML_MAP || s->consumer)
        return tl_yaml_fail(c->doc, map, TL_ERR_ENCODING, c->why,
                            "\"late_fee\" is none or, for commercial debts, like {monthly: 1.5%%, "
                            "grace: 10}");
    status = tl_yaml_only(c->doc, map, keys, c->why);
    if (status == TL_OK)
        status = need(c, map, "grace", "10", &node);
    if (status == TL_OK)
        status = tl_yaml_int(c->doc, node, 0, SCHEDULE_GRACE_MAX, &grace, c->why);
    s->fee_day = (int32_t)grace + 1;
    return status == TL_OK ? read_fee_size(c, map, s) : status;
}

static enum tl_status read_offer(const struct compile *c, const struct tl_yaml_node *node,
                                 struct schedule *s)
{
    const char *at = node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";
    int64_t bp = 0;

    if (!tl_compile_hundredths(&at, &bp) || strcmp(at + strspn(at, " "), "%") != 0 || bp < 100 ||
        bp > 9900)
        return tl_yaml_fail(c->doc, node, TL_ERR_ENCODING, c->why,
                            "\"offer\" takes a percentage from 1 to 99; write it like "
                            "\"offer: 60%%\"");
    s->campaign_bp = (uint32_t)bp;
    return TL_OK;
}

static enum tl_status read_campaign(const struct compile *c, struct schedule *s)
{
    static const char *const keys[] = {"after", "minimum_balance", "offer", "history", NULL};
    static const char *const words[] = {"any", "paid_before"};
    static const struct tl_names histories = {words, 2};
    static const struct days_key days = {"after", "365", DAYS_MAX, false};
    const struct tl_yaml_node *map = tl_yaml_get(c->doc->root, "campaign");
    enum tl_status status;
    uint8_t history = 0;

    s->no_campaign = map != NULL && says(map, "none");
    if (map == NULL || s->no_campaign)
        return TL_OK;
    if (map->kind != TL_YAML_MAP || s->demand == SCHEDULE_NONE)
        return tl_yaml_fail(c->doc, map, TL_ERR_ENCODING, c->why,
                            "\"campaign\" is none or, with a demand, like {after: 365, offer: "
                            "60%%}");
    status = tl_yaml_only(c->doc, map, keys, c->why);
    if (status == TL_OK)
        status = read_days(c, map, &days, &s->campaign_days);
    if (status == TL_OK && tl_yaml_get(map, "minimum_balance") != NULL)
        status = read_amount(c, map, &s->campaign_minor);
    if (status == TL_OK && tl_yaml_get(map, "offer") != NULL)
        status = read_offer(c, tl_yaml_get(map, "offer"), s);
    if (status == TL_OK && tl_yaml_get(map, "history") != NULL)
        status = tl_compile_word(c, tl_yaml_get(map, "history"), &histories, &history);
    s->campaign_payers = history == 1;
    return status;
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

static enum tl_status read_risk(const struct compile *c, struct schedule *s)
{
    static const struct days_key before = {"risky_before_due", "14", PERIOD_DAYS_MAX, true};
    static const struct days_key past = {"risky_reminder", "1", PERIOD_DAYS_MAX, true};
    static const char *const words[] = {"false", "true"};
    const struct tl_yaml_node *root = c->doc->root;
    enum tl_status status = TL_OK;
    const char *fault;
    const char *key;
    uint8_t spares = 0;

    if (tl_yaml_get(root, before.key) != NULL)
        status = read_days(c, root, &before, &s->risky_before_due_days);
    if (status == TL_OK && tl_yaml_get(root, past.key) != NULL)
        status = read_days(c, root, &past, &s->risky_reminder);
    if (status == TL_OK && tl_yaml_get(root, "spare_reliable") != NULL)
        status = tl_compile_word(c, tl_yaml_get(root, "spare_reliable"),
                                 &(struct tl_names){words, 2}, &spares);
    s->spares_reliable = spares == 1;
    fault = status == TL_OK ? tl_schedule_risk_fault(s, &key) : NULL;
    return fault == NULL ? status
                         : tl_yaml_fail(c->doc, tl_yaml_get(root, key), TL_ERR_RANGE, c->why,
                                        "\"%s\": %s", key, fault);
}

static enum tl_status read_steps(const struct compile *c, struct schedule *s)
{
    const struct {
        struct days_key key;
        int32_t *to;
    } steps[] = {{{"remind_before_due", "7", PERIOD_DAYS_MAX, true}, &s->before_due_days},
                 {{"call", "25", DAYS_MAX, true}, &s->call},
                 {{"demand", "35", DAYS_MAX, true}, &s->demand},
                 {{"demand_deadline", "14", PERIOD_DAYS_MAX, true}, &s->deadline_days},
                 {{"follow_up_every", "14", PERIOD_DAYS_MAX, true}, &s->follow_up_days},
                 {{"charge_off", "180", DAYS_MAX, true}, &s->charge_off}};
    enum tl_status status = read_reminders(c, s);

    for (size_t i = 0; status == TL_OK && i < sizeof steps / sizeof steps[0]; i++) {
        struct days_key key = steps[i].key;

        if (steps[i].to == &s->deadline_days && s->demand == SCHEDULE_NONE)
            key.example = "none";
        status = read_days(c, c->doc->root, &key, steps[i].to);
    }
    return status;
}

/* The step of that key comes after another, if the schedule has it. */
static enum tl_status after(const struct compile *c, const char *key, int32_t day,
                            const char *other, int32_t other_day)
{
    if (day == SCHEDULE_NONE || day > other_day)
        return TL_OK;
    return tl_yaml_fail(c->doc, tl_yaml_get(c->doc->root, key), TL_ERR_RANGE, c->why,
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

static enum tl_status read_pledges(const struct compile *c, struct schedule *s)
{
    static const char *const words[] = {"false", "true"};
    const struct tl_yaml_node *node = tl_yaml_get(c->doc->root, "pledges");
    enum tl_status status = TL_OK;
    uint8_t pledges = 0;
    const char *key;

    if (node != NULL)
        status = tl_compile_word(c, node, &(struct tl_names){words, 2}, &pledges);
    s->pledges = pledges == 1;
    key = status == TL_OK ? tl_schedule_pledge_fault(s) : NULL;
    return key == NULL ? status
                       : tl_yaml_fail(c->doc, tl_yaml_get(c->doc->root, key), TL_ERR_RANGE, c->why,
                                      "\"%s\": " SCHEDULE_PLEDGE_FAULT, key);
}

/* Some keys need a demand, and a demand needs others. */
static enum tl_status check_demand(const struct compile *c, const struct schedule *s)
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
    if (key == NULL)
        return TL_OK;
    return tl_yaml_fail(c->doc, tl_yaml_get(c->doc->root, key), TL_ERR_RANGE, c->why,
                        s->demand != SCHEDULE_NONE
                            ? "a demand needs \"%s\"; give it a number of days, such as 14"
                            : "\"%s\" comes only after a demand; make it none",
                        key);
}

static enum tl_status check_order(const struct compile *c, const struct schedule *s)
{
    int32_t deadline = s->demand + s->deadline_days;
    enum tl_status status = check_demand(c, s);

    if (status == TL_OK)
        status = after(c, "demand", s->demand, "the call", s->call);
    if (status == TL_OK && s->reminders != 0)
        status = after(c, "demand", s->demand, "the last reminder", s->reminder[s->reminders - 1u]);
    if (status == TL_OK)
        status = after(c, "handoff", s->handoff, "the demand's deadline", deadline);
    if (status == TL_OK)
        status = after(c, "charge_off", s->charge_off, "the demand's deadline", deadline);
    if (status == TL_OK)
        status = after(c, "charge_off", s->charge_off, "the handoff", s->handoff);
    if (status == TL_OK && s->consumer &&
        (s->charge_off == SCHEDULE_NONE || s->charge_off > CONSUMER_CHARGE_OFF_DAY))
        return tl_yaml_fail(c->doc, tl_yaml_get(c->doc->root, "charge_off"), TL_ERR_RANGE, c->why,
                            "consumer debts are charged off by day 180 (rule US-01); write "
                            "\"charge_off: 180\" or less");
    return status;
}

enum tl_status tl_schedule_read(const struct compile *c, struct schedule *s)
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
    enum tl_status status = tl_yaml_only(c->doc, c->doc->root, keys, c->why);

    memset(s, 0, sizeof *s);
    if (status == TL_OK)
        status = read_head(c, s);
    if (status == TL_OK)
        status = read_steps(c, s);
    if (status == TL_OK)
        status = read_amount(c, c->doc->root, &s->minimum_minor);
    if (status == TL_OK)
        status = read_handoff(c, s);
    if (status == TL_OK)
        status = read_fee(c, s);
    if (status == TL_OK)
        status = read_campaign(c, s);
    if (status == TL_OK)
        status = read_risk(c, s);
    if (status == TL_OK)
        status = read_pledges(c, s);
    return status == TL_OK ? check_order(c, s) : status;
}
