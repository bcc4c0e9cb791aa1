/* Asks the node for permission to contact a consumer, and finds the hours for calls. */
#include "permission.h"

#include "show/next_words.h"

#include "tl/check.h"
#include "tl/law.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "base/zone_names.h"
#include "client/asks.h"

#define STEP_MIN 30
#define DAY_MIN  1440
/* Of one debt: the middle of the day, and the search for each end. */
#define QUESTIONS_MAX 24u

struct tl_body_act tl_permission_plan(const struct tl_due *due, enum tl_way way)
{
    struct tl_body_act plan = {.act = TL_ACT_CONTACT, .debtor = due->debtor};

    plan.channel = tl_ways[way].channel;
    plan.marks = due->marks != 0 ? due->marks : tl_ways[way].marks;
    if (due->kind == TL_DUE_DEMAND)
        plan.marks |= TL_MARK_DEADLINE;
    if (due->suit) {
        plan.marks |= TL_MARK_THREATENS | TL_MARK_DEADLINE;
        plan.purpose = TL_PURPOSE_INVOKES;
    }
    return plan;
}

/* A rule's own text says what is lawful, which reads as the opposite of the cause. */
static const char *const causes[TL_LAW_COUNT] = {
    [TL_LAW_PM_01] = "the policy requires a PERMIT_REQUEST first",
    [TL_LAW_RF_01] = "the limit on calls about this debt is reached",
    [TL_LAW_RF_02] = "the last conversation was too recent",
    [TL_LAW_RF_05] = "there were too many contacts in a short time",
    [TL_LAW_RF_06] = "it is outside the hours for contact, or the time zone is unknown",
    [TL_LAW_RF_07] = "the consumer called this time inconvenient",
    [TL_LAW_RF_08] = "the consumer has an attorney",
    [TL_LAW_RF_09] = "the consumer may not be contacted at work",
    [TL_LAW_RF_10] = "the consumer asked in writing to cease contact",
    [TL_LAW_RF_12] = "the consumer has not used or agreed to this address",
    [TL_LAW_RF_14] = "the consumer refused this channel, or the number is wrong",
    [TL_LAW_RF_19] = "the letter threatens suit on a time-barred debt",
    [TL_LAW_RF_24] = "the validation notice is overdue",
    [TL_LAW_RF_27] = "the letter would overshadow the right to dispute",
    [TL_LAW_RF_28] = "the debt is disputed and not yet verified",
    [TL_LAW_RF_33] = "the consumer has died",
    [TL_LAW_US_03] = "a billing error is not yet resolved",
    [TL_LAW_US_04] = "the consumer has not agreed to recorded calls",
    [TL_LAW_US_06] = "the consumer is in bankruptcy, or the debt is discharged",
    [TL_LAW_US_09] = "so much is forgiven that the creditor may have to file Form 1099-C",
    [TL_LAW_FC_15] = "this medical debt is paid, too small or too recent for a credit report",
    [TL_LAW_US_11] = "you have no license on record where the consumer lives",
    [TL_LAW_PM_02] = "no hour is convenient for the consumer",
    [TL_LAW_PM_03] = "the consumer opted out or withdrew consent",
    [TL_LAW_DF_01] = "the kind of debt or one of its dates is unknown",
    [TL_LAW_DF_02] = "the debt is extinguished: it ended with the time to sue",
    [TL_LAW_MD_01] = "your terms with the client allow no credit report",
    [TL_LAW_MD_02] = "an attorney has the suit",
    [TL_LAW_ST_01] = "the state's or city's limit on contacts is reached",
    [TL_LAW_ST_02] = "the state's limit on contacts at work is reached"};

const char *tl_permission_cause(uint8_t law)
{
    return law < TL_LAW_COUNT ? causes[law] : NULL;
}

static void name_holds(char *out, size_t cap, uint32_t holds)
{
    const char *before = ": ";

    TL_FORMAT_INTO(out, cap, "HO-01: the debt or the debtor is on hold");
    for (uint8_t hold = 0; hold <= TL_HOLDS; hold++) {
        if ((holds >> hold & 1u) == 0)
            continue;
        tl_shorten_more(out, cap, "%s%s", before, tl_hold_word(hold));
        before = ", ";
    }
}

static void name_cause(char out[TL_PERMISSION_REASON], const struct tl_due *due,
                       const struct tl_broken_rule *rule)
{
    const int len = (int)rule->rule.len;
    const char *id = (const char *)rule->rule.ptr;
    uint8_t law;

    if (!tl_law_find(rule->rule, &law))
        tl_shorten(out, TL_PERMISSION_REASON, "%.*s: %.*s", len, id, (int)rule->says.len,
                   (const char *)rule->says.ptr);
    else if (rule->why != TL_BROKEN || law == TL_LAW_JU_01)
        tl_shorten(out, TL_PERMISSION_REASON, "%.*s: the rule's row for %s is %s", len, id,
                   due->area[0] != '\0' ? due->area : "the debt's place",
                   rule->why == TL_BROKEN_UNREVIEWED ? "not reviewed" : "missing");
    else if (law == TL_LAW_HO_01)
        name_holds(out, TL_PERMISSION_REASON, due->holds);
    else if (causes[law] != NULL)
        tl_shorten(out, TL_PERMISSION_REASON, "%.*s: %s", len, id, causes[law]);
    else
        tl_shorten(out, TL_PERMISSION_REASON, "%.*s: it would break the rule \"%.*s\"", len, id,
                   (int)rule->says.len, (const char *)rule->says.ptr);
}

/* JU-01 itself asks for a row. */
static struct tl_reason code_of(const struct tl_due *due, const struct tl_broken_rule *rule)
{
    const bool for_row = rule->why == TL_BROKEN &&
                         tl_bytes_eq(rule->rule, tl_bytes_str(tl_law_rule(TL_LAW_JU_01)->id));

    return tl_reason_of_rule(rule->rule, for_row ? TL_BROKEN_MISSING : (enum tl_broken)rule->why,
                             strchr(due->area, '-') != NULL);
}

void tl_permission_deny(struct tl_permission *out, const struct tl_due *due, enum tl_law law,
                        enum tl_broken why)
{
    const struct tl_broken_rule rule = {.rule = tl_bytes_str(tl_law_rule(law)->id),
                                        .says = tl_bytes_str(tl_law_rule(law)->says),
                                        .why = (uint8_t)why};

    out->allowed = false;
    name_cause(out->reason, due, &rule);
    out->code = code_of(due, &rule);
}

/* 12 CFR 1006.38(d)(2): a dispute stops everything but its verification. */
static bool awaits_verification(const struct tl_due *due, struct tl_bytes rule)
{
    const uint32_t disputes = 1u << TL_HOLD_DISPUTE_VALIDATION | 1u << TL_HOLD_DISPUTE;

    return due->verifies && (due->holds & ~disputes) == 0 &&
           (tl_bytes_eq(rule, tl_bytes_str(tl_law_rule(TL_LAW_RF_28)->id)) ||
            tl_bytes_eq(rule, tl_bytes_str(tl_law_rule(TL_LAW_HO_01)->id)));
}

/* An overdue validation notice forbids every contact but that notice. */
static void take_denial(struct tl_permission *out, const struct tl_due *due, struct tl_list rules)
{
    struct tl_broken_rule rule;

    out->allowed = rules.count > 0;
    while (out->allowed && tl_list_next(&rules, &tl_broken_rule_record, &rule)) {
        out->allowed = due->validation && rule.why == TL_BROKEN &&
                       tl_bytes_eq(rule.rule, tl_bytes_str(tl_law_rule(TL_LAW_RF_24)->id));
        out->allowed =
            out->allowed || (rule.why == TL_BROKEN && awaits_verification(due, rule.rule));
        if (!out->allowed && out->reason[0] == '\0') {
            name_cause(out->reason, due, &rule);
            out->code = code_of(due, &rule);
        }
    }
}

/* Denies a step for a debtor who has asked to cease or has an attorney.  The node would permit a
 * creditor's message, because 12 CFR 1006.6 binds only debt collectors.  The hold on a sole
 * debtor's debt keeps new steps from falling due, but not a reminder or demand that was due
 * already. */
static void leave_alone(struct tl_permission *out, const struct tl_due *due)
{
    const bool duns = due->kind == TL_DUE_PREDUE_REMINDER || due->kind == TL_DUE_REMINDER ||
                      due->kind == TL_DUE_DEMAND;
    const uint32_t holds = duns && !due->collector ? due->holds : due->own_holds;

    if ((holds >> TL_HOLD_CEASE & 1u) != 0)
        tl_permission_deny(out, due, TL_LAW_RF_10, TL_BROKEN);
    else if ((holds >> TL_HOLD_ATTORNEY & 1u) != 0)
        tl_permission_deny(out, due, TL_LAW_RF_08, TL_BROKEN);
}

/* One debt's questions depend on the answers before them.  So its search runs again from the start
 * after each batch, on the answers so far, until it comes to a new question or to its end. */
struct trail {
    size_t number[QUESTIONS_MAX];
    size_t count;
    bool over;
};

struct permission_query {
    struct tl_permission *out;
    const struct tl_due *due;
    const struct tl_permission_when *when;
    struct tl_asks *asks;
    struct trail *trail;
    size_t taken; /* answers, in this run */
    bool waits;   /* for the answer to a new question */
    struct tl_why *why;
    enum tl_status status;
};

static void add_question(struct permission_query *a, const struct tl_moment *moment)
{
    uint8_t bytes[1024];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_body_act plan = tl_permission_plan(a->due, a->when->way);
    struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST,
                             .case_id = a->due->case_id,
                             .value_date = moment->date,
                             .event_time_s = moment->time_s,
                             .tz_offset_min = moment->offset_min};

    if (!tl_entry_encode(&buf, &entry, &plan)) {
        a->status = tl_why_set(a->why, TL_ERR_RANGE, "the date is out of range");
        return;
    }
    TL_CHECK(a->trail->count < QUESTIONS_MAX);
    a->trail->number[a->trail->count++] = tl_asks_add(
        a->asks, &tl_permit_query_record, &(struct tl_permit_query){tl_buf_bytes(&buf)});
    a->waits = true;
}

static void ask(struct permission_query *a, const struct tl_moment *moment)
{
    struct tl_permit_reply reply;
    size_t number;

    if (a->taken == a->trail->count) {
        add_question(a, moment);
        return;
    }
    number = a->trail->number[a->taken++];
    /* An agency gets no word of a case once another has it, so its book can still list the case. */
    if (tl_asks_answer(a->asks, number).status == TL_ERR_DENIED) {
        TL_FORMAT(a->out->reason, "your member no longer has the debt");
        return;
    }
    a->status = tl_asks_take(a->asks, number, &tl_permit_reply_record, &reply, a->why);
    if (a->status != TL_OK)
        return;
    a->out->allowed = reply.allowed;
    a->out->height = reply.height;
    if (!reply.allowed)
        take_denial(a->out, a->due, reply.rules);
    if (a->out->allowed && a->due->leaf != 0)
        leave_alone(a->out, a->due);
}

/* Minutes of a day by the first of the debtor's clocks. */
struct span {
    int32_t from;
    int32_t to;
};

static int32_t up(int32_t minute)
{
    return (minute + STEP_MIN - 1) / STEP_MIN * STEP_MIN;
}

/* The longer part of the day without the hours that he refuses. */
static struct span awake(const struct tl_due *due)
{
    struct span all = {TL_CALLS_FROM_MIN, TL_CALLS_TO_MIN};
    struct span before = {TL_CALLS_FROM_MIN, up(due->quiet_from_min) - STEP_MIN};
    struct span after = {up(due->quiet_to_min), TL_CALLS_TO_MIN};

    if (due->quiet_from_min == due->quiet_to_min)
        return all;
    if (before.to > TL_CALLS_TO_MIN)
        before.to = TL_CALLS_TO_MIN;
    if (after.from < TL_CALLS_FROM_MIN)
        after.from = TL_CALLS_FROM_MIN;
    if (due->quiet_from_min > due->quiet_to_min) /* over midnight */
        return (struct span){after.from, before.to};
    return before.to - before.from > after.to - after.from ? before : after;
}

/* Of one clock before another.  Across the date line, the other's nearest day counts. */
static int32_t minutes_ahead(int32_t offset_min, int32_t other_min)
{
    return (offset_min - other_min + 2 * DAY_MIN + DAY_MIN / 2) % DAY_MIN - DAY_MIN / 2;
}

/* The part of `span` that is daytime in all of the debtor's places.  The node checks that only
 * where a rule demands it, and none does for a business. */
static struct span everywhere(struct span span, const struct tl_due *due, int64_t time_s)
{
    const int32_t first_min = tl_place_offset_min(due->place[0], time_s);

    for (uint32_t i = 1; i < due->places; i++) {
        const int32_t ahead = minutes_ahead(first_min, tl_place_offset_min(due->place[i], time_s));

        span.from = span.from > TL_CALLS_FROM_MIN + ahead ? span.from : TL_CALLS_FROM_MIN + ahead;
        span.to = span.to < TL_CALLS_TO_MIN + ahead ? span.to : TL_CALLS_TO_MIN + ahead;
    }
    return span;
}

static bool good_at(struct permission_query *a, int32_t minute)
{
    struct tl_clock_time time = {.hour = minute / 60, .minute = minute % 60};
    struct tl_moment moment;

    a->out->allowed = false;
    if (a->status == TL_OK && !a->waits &&
        tl_moment_local(&moment, a->when->day, &time, a->due->place[0])) {
        a->out->offset_min = moment.offset_min;
        ask(a, &moment);
    }
    return a->status == TL_OK && a->out->allowed;
}

/* Each question is on the node's log, so as few as possible: the last good step from `good`
 * towards `end`, found by halves. */
static int32_t reach(struct permission_query *a, int32_t good, int32_t end)
{
    int32_t bad = end;

    if (good == end || good_at(a, end))
        return end;
    while (bad - good > STEP_MIN || good - bad > STEP_MIN) {
        int32_t middle = good + (bad - good) / STEP_MIN / 2 * STEP_MIN;

        if (good_at(a, middle))
            good = middle;
        else
            bad = middle;
    }
    return good;
}

static void hours(struct permission_query *a)
{
    const int64_t noon_s = (int64_t)a->when->day * 86400 + 43200;
    const struct span own = awake(a->due);
    const struct span span = everywhere(
        own, a->due, noon_s - 60 * (int64_t)tl_place_offset_min(a->due->place[0], noon_s));
    int32_t middle = up((span.from + span.to) / 2);
    bool good = span.from <= span.to && good_at(a, middle);

    if (good) {
        a->out->from_min = reach(a, middle, span.from);
        a->out->to_min = reach(a, middle, span.to);
    } else if (a->out->reason[0] == '\0') {
        TL_COPY(a->out->reason, span.from > span.to && own.from <= own.to
                                    ? "the debtor's time zones have no hour for calls in common"
                                    : "the consumer refuses calls at all hours");
    }
    a->out->allowed = good;
}

static void deny_at_night(struct permission_query *a, const struct tl_moment *moment)
{
    const struct span span =
        everywhere((struct span){TL_CALLS_FROM_MIN, TL_CALLS_TO_MIN}, a->due, moment->time_s);
    const int32_t minute = tl_moment_minute(moment);

    if (!a->out->allowed || (minute >= span.from && minute <= span.to))
        return;
    a->out->allowed = false;
    TL_FORMAT(a->out->reason, "it is night in one of the debtor's time zones");
}

static void search(struct permission_query *a)
{
    const struct tl_permission_when *when = a->when;
    struct tl_moment moment = {.time_s = (int64_t)when->day * 86400 + 43200, .date = when->day};
    char zone[TL_ZONE_TEXT];

    *a->out = (struct tl_permission){.allowed = false};
    if (tl_due_is_off_ledger(a->due)) {
        a->out->allowed = when->way == TL_WAY_LETTERS;
        TL_COPY(a->out->reason, a->out->allowed ? "" : "a collector confirms a payoff by letter");
        return;
    }
    /* The node knows this only with a table that says so. */
    if (a->due->extinguished && !tl_due_answers(a->due)) {
        tl_permission_deny(a->out, a->due, TL_LAW_DF_02, TL_BROKEN);
        return;
    }
    if (when->timed)
        moment = tl_due_moment(a->due, when->time_s);
    /* Email has hours too, also a creditor's. */
    if (when->timed || when->way == TL_WAY_LETTERS || a->due->places == 0) {
        ask(a, &moment);
        if (when->timed && when->way == TL_WAY_CALLS && a->due->places > 1)
            deny_at_night(a, &moment);
        return;
    }
    tl_zone_text(zone, a->due->place[0]);
    TL_COPY(a->out->zone, zone);
    a->out->place = a->due->place[0];
    hours(a);
}

struct tl_permission_round {
    struct tl_permission_of *debts;
    size_t count;
    size_t open;
    struct tl_client *client;
    struct tl_permission_when when;
    struct tl_asks asks;
    enum tl_status status;
    struct tl_why why;
    struct trail trail[];
};

/* Takes each debt's search up to its next question. */
static void search_all(struct tl_permission_round *r)
{
    for (size_t i = 0; i < r->count && r->status == TL_OK; i++) {
        struct permission_query a = {.out = &r->debts[i].permission,
                                     .due = r->debts[i].due,
                                     .when = &r->when,
                                     .asks = &r->asks,
                                     .trail = &r->trail[i],
                                     .why = &r->why};

        if (a.trail->over)
            continue;
        search(&a);
        a.trail->over = !a.waits;
        r->open -= a.trail->over;
        r->status = a.status;
    }
}

struct tl_permission_round *tl_permission_begin(struct tl_permission_of *debts, size_t count,
                                                struct tl_client *client,
                                                const struct tl_permission_when *when)
{
    struct tl_permission_round *r = tl_mem_new(1, sizeof *r + count * sizeof(struct trail));

    r->debts = debts;
    r->count = r->open = count;
    r->client = client;
    r->when = *when;
    r->asks.method = TL_METHOD_PERMIT;
    search_all(r);
    if (r->status == TL_OK)
        tl_asks_start(&r->asks, client);
    return r;
}

enum tl_status tl_permission_finish(struct tl_permission_round *round, struct tl_why *why)
{
    while (round->open > 0 && round->status == TL_OK) {
        round->status = tl_asks_send(&round->asks, round->client, &round->why);
        search_all(round);
    }
    for (size_t i = 0; i < round->count && round->status != TL_OK; i++)
        round->debts[i].permission.allowed = false;
    if (round->status != TL_OK && why != NULL)
        *why = round->why;
    return round->status;
}

void tl_permission_round_free(struct tl_permission_round *round)
{
    if (round != NULL)
        tl_asks_clear(&round->asks);
    tl_mem_free(round);
}

enum tl_status tl_permission_ask_each(struct tl_permission_of *debts, size_t count,
                                      struct tl_client *client,
                                      const struct tl_permission_when *when, struct tl_why *why)
{
    struct tl_permission_round *round = tl_permission_begin(debts, count, client, when);
    const enum tl_status status = tl_permission_finish(round, why);

    tl_permission_round_free(round);
    return status;
}

static enum tl_status ask_one(struct tl_permission *out, struct tl_client *client,
                              const struct tl_due *due, const struct tl_permission_when *when,
                              struct tl_why *why)
{
    struct tl_permission_of debt = {.due = due};
    const enum tl_status status = tl_permission_ask_each(&debt, 1, client, when, why);

    *out = debt.permission;
    return status;
}

enum tl_status tl_permission_ask(struct tl_permission *out, struct tl_client *client,
                                 const struct tl_due *due, enum tl_way way, int32_t day,
                                 struct tl_why *why)
{
    return ask_one(out, client, due, &(struct tl_permission_when){.way = way, .day = day}, why);
}

struct tl_moment tl_due_moment(const struct tl_due *due, int64_t time_s)
{
    return tl_moment_of(time_s, due->places > 0 ? tl_place_offset_min(due->place[0], time_s)
                                                : tl_local_offset_min(time_s));
}

enum tl_status tl_permission_ask_at(struct tl_permission *out, struct tl_client *client,
                                    const struct tl_due *due, enum tl_way way, int64_t time_s,
                                    struct tl_why *why)
{
    return ask_one(out, client, due,
                   &(struct tl_permission_when){.way = way, .timed = true, .time_s = time_s}, why);
}

bool tl_permission_join(struct tl_permission *permission, const struct tl_permission *other)
{
    int32_t later = minutes_ahead(permission->offset_min, other->offset_min);
    int32_t from = other->from_min + later;
    int32_t to = other->to_min + later;

    if (other->zone[0] == '\0')
        return true;
    if (permission->zone[0] == '\0') {
        *permission = *other;
        return true;
    }
    from = from > permission->from_min ? from : permission->from_min;
    to = to < permission->to_min ? to : permission->to_min;
    if (from > to)
        return false;
    permission->from_min = from;
    permission->to_min = to;
    return true;
}
