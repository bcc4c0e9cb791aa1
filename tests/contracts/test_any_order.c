/* The order of entry changes no balance.
 *
 *   test_any_order [HISTORIES [SEED]]
 *
 * A history is what happens to one person with one to four debts.  Its dated facts are entered
 * three times: each on its day, all of them some days late, and each late by days of its own, which
 * shuffles them.  Offers are requests, not facts, and are made on their day. */
#include "shipped.h"

#include "tl/authority.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { PEOPLE = 50, CASES_MAX = 4 * PEOPLE, ITEMS_MAX = 32 * CASES_MAX };
enum { FACT_DAYS = 150, LAG_MAX = 60, DAYS = FACT_DAYS + LAG_MAX + 20, START = SHIPPED_START };
enum way { ON_TIME, LATE, SHUFFLED, WAYS };

static uint64_t histories = 100;
static uint64_t first_seed = 1;
static uint64_t dice;

struct item {
    uint32_t case_no;
    uint32_t member;
    enum tl_type type;
    int32_t on;
    int32_t told_on[WAYS];
    uint32_t turn[WAYS]; /* within that day */
    char ref[12];
    union tl_body body;
};

static struct world {
    struct item item[ITEMS_MAX];
    uint32_t items;
    uint32_t cases;
    enum way way;                              /* that is played */
    int32_t lag;                               /* of the person at hand, when all is late */
    bool taken[FACT_DAYS + 20];                /* days that have an entry of the person at hand */
    struct tl_policy policy[2];                /* the shipped one, and one with late fees */
    uint8_t rows[CASES_MAX][256];              /* of schedules and settlements */
    uint8_t subject[CASES_MAX][TL_HASH_BYTES]; /* of a person, by the first debt */
    struct tl_case end[WAYS][CASES_MAX];
    bool warned[WAYS][CASES_MAX]; /* the contract said that it did not recalculate */
} world;

static uint32_t roll(uint32_t sides)
{
    dice ^= dice << 13;
    dice ^= dice >> 7;
    dice ^= dice << 17;
    return (uint32_t)(dice >> 16) % sides;
}

/* ---- histories ----------------------------------------------------------- */

static struct item *request(uint32_t case_no, enum tl_type type, int32_t day)
{
    struct item *item = &world.item[world.items];

    assert_true(world.items < ITEMS_MAX);
    *item = (struct item){.case_no = case_no, .member = CITY, .type = type, .on = START + day};
    (void)snprintf(item->ref, sizeof item->ref, "%u", (unsigned)world.items);
    for (uint32_t way = 0; way < WAYS; way++) {
        item->told_on[way] = item->on;
        item->turn[way] = world.items;
    }
    world.items++;
    return item;
}

static struct item *fact(uint32_t case_no, enum tl_type type, int32_t day)
{
    struct item *item = request(case_no, type, day);

    item->told_on[LATE] += world.lag;
    item->told_on[SHUFFLED] += roll(4) == 0 ? 0 : (int32_t)roll(LAG_MAX);
    item->turn[SHUFFLED] = ITEMS_MAX + roll(ITEMS_MAX);
    return item;
}

/* What takes a fact back cannot be entered before it. */
static void follows(struct item *item, const struct item *first)
{
    if (item->told_on[SHUFFLED] <= first->told_on[SHUFFLED])
        item->told_on[SHUFFLED] = first->told_on[SHUFFLED] + 1;
}

/* Only charges and payments have an order within their day, so they share the even days, and
 * everything else has an odd one to itself. */
static int32_t even_day(void)
{
    return 2 + 2 * (int32_t)roll(FACT_DAYS / 2 - 1);
}

static int32_t own_day(int32_t from)
{
    int32_t day = from | 1;

    while (day < FACT_DAYS && world.taken[day])
        day += 2;
    if (day >= FACT_DAYS)
        return -1;
    world.taken[day] = true;
    return day;
}

static void pay(uint32_t no, int32_t day, int64_t amount)
{
    struct item *payment = fact(no, TL_ENTRY_PAYMENT, day & ~1);
    int32_t back = roll(7) == 0 ? own_day(day + (int32_t)roll(20)) : -1;
    struct item *reversal;

    payment->member = roll(2) == 0 ? CITY : NORTH;
    payment->body.payment =
        (struct tl_body_payment){tl_bytes_str(payment->ref), amount, TL_PAY_TRANSFER};
    if (back < 0)
        return;
    reversal = fact(no, TL_ENTRY_PAYMENT_REVERSAL, back);
    reversal->body.reversal = (struct tl_body_reversal){.payment = tl_bytes_str(payment->ref),
                                                        .reason = TL_REVERSAL_BOUNCED,
                                                        .fee_minor = (int64_t)roll(2) * 1500,
                                                        .clause = tl_bytes_str("7")};
    follows(reversal, payment);
}

static void plan_make(uint32_t no, int32_t day, int64_t principal, bool interest)
{
    const int32_t first = day + 5;
    int64_t part = principal / (interest ? 5 : 8) + 100;

    if (interest)
        request(no, TL_ENTRY_PLAN_OFFER_INTEREST, day)->body.plan_interest =
            (struct tl_body_plan_interest){.principal_minor = principal / 2,
                                           .rate_bp = 1800,
                                           .parts = 4,
                                           .step = TL_STEP_FORTNIGHT,
                                           .grace_days = 2,
                                           .first_on = START + first,
                                           .expires_on = TL_DATE_NONE,
                                           .clause = tl_bytes_str("9")};
    else
        request(no, TL_ENTRY_PLAN_OFFER, day)->body.plan =
            (struct tl_body_plan){part, 4, TL_STEP_FORTNIGHT, 2, START + first, TL_DATE_NONE};
    request(no, TL_ENTRY_PLAN_ACCEPT, day);
    for (int32_t i = 0; i < 4 && roll(10) != 0; i++)
        pay(no, first + 14 * i + (roll(10) == 0 ? 6 : 0), part);
}

static void settlement_make(uint32_t no, int32_t day, int64_t principal)
{
    struct tl_buf room = tl_buf(world.rows[no] + 128, 128);
    struct tl_body_settlement_parts parts = {.amount_minor = principal / 4 * 2,
                                             .expires_on = TL_DATE_NONE};

    for (int32_t i = 1; i <= 2; i++)
        tl_list_add(&parts.days, &room, &tl_deal_day_record,
                    &(struct tl_deal_day){START + day + 15 * i});
    if (roll(2) == 0)
        request(no, TL_ENTRY_SETTLEMENT_OFFER_PARTS, day)->body.settlement_parts = parts;
    else
        request(no, TL_ENTRY_SETTLEMENT_OFFER, day)->body.settlement =
            (struct tl_body_settlement){parts.amount_minor, START + day + 30, TL_DATE_NONE};
    request(no, TL_ENTRY_SETTLEMENT_ACCEPT, day);
    for (int32_t i = 1; i <= 2; i++)
        pay(no, day + 15 * i - 3 + (roll(8) == 0 ? 10 : 0), principal / 4);
}

static void schedule_make(uint32_t no, int64_t principal)
{
    struct tl_buf room = tl_buf(world.rows[no], 128);
    struct tl_list *rows = &request(no, TL_ENTRY_SCHEDULE, 0)->body.schedule.rows;

    for (int32_t i = 1; i <= 4; i++)
        tl_list_add(rows, &room, &tl_schedule_row_record,
                    &(struct tl_schedule_row){START + 30 * i, principal / 4, 900, 100});
}

static void hold_make(uint32_t no, int32_t day)
{
    const struct tl_body_hold hold = {.hold = TL_HOLD_MORATORIUM_UK};
    int32_t end = own_day(day + (int32_t)roll(40));

    fact(no, TL_ENTRY_HOLD_SET, day)->body.hold = hold;
    if (end > 0)
        fact(no, TL_ENTRY_HOLD_RELEASE, end)->body.hold = hold;
}

static void other_make(uint32_t no, int64_t principal, bool rated)
{
    int32_t day = own_day(1 + (int32_t)roll(FACT_DAYS));
    uint32_t kind = day < 0 ? 0 : roll(6);
    int64_t amount = 100 + roll((uint32_t)principal / 10);

    if (kind <= 1)
        fact(no, TL_ENTRY_CHARGE, even_day())->body.charge =
            (struct tl_body_charge){kind == 0 ? TL_BUCKET_COST : TL_BUCKET_PRINCIPAL, amount,
                                    START + 20, TL_AUTHORITY_COURT, tl_bytes_str("3")};
    else if (kind == 2)
        fact(no, TL_ENTRY_ADJUSTMENT, day)->body.adjustment = (struct tl_body_adjustment){
            .reason = TL_ADJUST_GOODWILL,
            .bucket = roll(3) == 0 ? TL_BUCKET_FEE : TL_BUCKET_PRINCIPAL,
            .amount_minor = -amount};
    else if (kind == 3)
        fact(no, TL_ENTRY_PROMISE_TO_PAY, day)->body.promise =
            (struct tl_body_promise){amount, START + day + (int32_t)roll(30)};
    else if (kind == 4 && rated)
        fact(no, TL_ENTRY_RATE_CHANGE, day)->body.rate = (struct tl_body_rate){
            roll(3000), START + day, tl_bytes_str("the hash of a notice is 32 bytes")};
    else
        hold_make(no, day);
}

/* An offer comes before the payments that could make the contract deny it in one order only. */
static void debt_make(uint32_t no, uint32_t first)
{
    int64_t principal = 4 * (10000 + (int64_t)roll(90000));
    uint32_t terms = roll(5);
    uint32_t deal = roll(5);
    int32_t day = own_day(1 + (int32_t)roll(30));
    struct tl_body_agreement *debt = &request(no, TL_ENTRY_AGREEMENT, 0)->body.agreement;

    *debt = shipped_debt(&world.policy[roll(2)], START + 20 - (int32_t)roll(4) * 30, principal);
    memset(world.subject[first], (int)first + 1, sizeof world.subject[first]);
    debt->subject = tl_bytes(world.subject[first], sizeof world.subject[first]);
    if (terms <= 2)
        request(no, TL_ENTRY_AGREEMENT_AMEND, 0)->body.terms =
            (struct tl_body_terms){.rate_bp = 500 + roll(2500), .from_on = START};
    else if (terms == 3)
        schedule_make(no, principal);
    if (deal <= 1)
        plan_make(no, day, principal, terms == 4 && deal == 0);
    else if (deal == 2)
        settlement_make(no, day, principal);
    for (uint32_t i = roll(4); i > 0; i--) {
        int32_t on = even_day();
        uint32_t most = (uint32_t)principal / (on < day ? 10 : 1 + roll(4));

        pay(no, on, 1 + roll(most) + (on > day && roll(10) == 0 ? principal : 0));
    }
    for (uint32_t i = roll(4); i > 0; i--)
        other_make(no, principal, terms <= 2);
}

/* A bankruptcy reaches the person's open debts by itself.  It is recorded on each all the same,
 * as the contract asks for one that is paid. */
static void bankruptcy_make(uint32_t first, int32_t filed, int32_t ended)
{
    const struct item *filings = &world.item[world.items];
    bool discharged = roll(2) == 0;

    for (uint32_t i = 0; i < world.items; i++) { /* nobody charges a discharged debt */
        const struct item *item = &world.item[i];

        if (item->case_no >= first && item->type == TL_ENTRY_CHARGE && item->on > START + ended)
            discharged = false;
    }
    for (uint32_t no = first; no < world.cases; no++)
        fact(no, TL_ENTRY_BANKRUPTCY_FILED, filed)->body.bankruptcy.chapter = 7;
    for (uint32_t no = first; no < world.cases; no++) {
        struct item *end = fact(
            no, discharged ? TL_ENTRY_BANKRUPTCY_DISCHARGED : TL_ENTRY_BANKRUPTCY_DISMISSED, ended);

        if (discharged)
            end->body.discharge.in_scope = true;
        for (uint32_t i = 0; i < world.cases - first; i++)
            follows(end, &filings[i]);
    }
}

static void person_make(void)
{
    uint32_t first = world.cases;
    int32_t filed;
    int32_t ended;

    memset(world.taken, 0, sizeof world.taken);
    world.lag = 1 + (int32_t)roll(LAG_MAX);
    for (uint32_t i = roll(4); i < 4; i++)
        debt_make(world.cases++, first);
    filed = roll(8) == 0 ? own_day(50 + (int32_t)roll(60)) : -1;
    ended = filed < 0 ? -1 : own_day(filed + (int32_t)roll(40));
    if (ended > 0)
        bankruptcy_make(first, filed, ended);
}

/* Overdue; a late fee of a percentage, and a flat one each month; a charge-off. */
static void fee_policy(struct tl_policy *policy)
{
    static const struct {
        const char *id;
        enum tl_action action;
        int32_t days;
    } rules[] = {{"overdue", TL_ACTION_SET_STAGE, 1},
                 {"percent", TL_ACTION_ASSESS_FEE, 15},
                 {"flat", TL_ACTION_ASSESS_FEE, 45},
                 {"loss", TL_ACTION_CHARGE_OFF, 150}};

    tl_policy_init(policy);
    (void)snprintf(policy->name, sizeof policy->name, "late-fees");
    (void)snprintf(policy->title, sizeof policy->title, "late fees");
    for (uint32_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        struct tl_rule *rule = rig_rule(policy, rules[i].id, rules[i].action);

        rule->anchor = TL_FEATURE_DUE_ON;
        rule->days = rules[i].days;
        rig_clause(rule, TL_FEATURE_BALANCE, TL_OP_GE, TL_FEATURE_NONE, 500);
    }
    policy->rule[0].stage = TL_STAGE_OVERDUE;
    policy->rule[0].from_stages = tl_stage_bit(TL_STAGE_CURRENT);
    policy->rule[1].bucket = policy->rule[2].bucket = TL_BUCKET_FEE;
    policy->rule[1].fee = TL_FEE_PERCENT;
    policy->rule[1].rate_bp = 333;
    policy->rule[1].basis = TL_FEATURE_BALANCE;
    policy->rule[2].amount_minor = 700;
    policy->rule[2].every_days = 30;
    policy->rule[2].times = 3;
}

/* ---- playing them -------------------------------------------------------- */

static int by_turn(const void *left, const void *right)
{
    const struct item *a = &world.item[*(const uint32_t *)left];
    const struct item *b = &world.item[*(const uint32_t *)right];

    if (a->told_on[world.way] != b->told_on[world.way])
        return a->told_on[world.way] < b->told_on[world.way] ? -1 : 1;
    if (a->turn[world.way] != b->turn[world.way])
        return a->turn[world.way] < b->turn[world.way] ? -1 : 1;
    return a < b ? -1 : 1;
}

static void see(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    static const char warning[] = "not recalculated, check";

    (void)host;
    if (decision->type == TL_DECISION_DENIED) /* a payment that is turned away tests nothing */
        assert_false(tl_bytes_eq(decision->rule, tl_bytes_str(TL_AUTHORITY_RULE)));
    if (decision->type != TL_DECISION_ALERT || body->finding.why.len < sizeof warning ||
        memcmp(body->finding.why.ptr, warning, sizeof warning - 1) != 0)
        return;
    for (uint32_t no = 0; no < world.cases; no++) {
        struct tl_id id = rig_id(no);

        world.warned[world.way][no] |= memcmp(id.b, decision->case_id.b, sizeof id.b) == 0;
    }
}

/* What is compared of a case has no views, and includes the interest that is not booked yet. */
static struct tl_case standing_of(struct rig *rig, uint32_t no)
{
    struct tl_case c = rig_case(rig, no);

    c.interest_minor += tl_case_pending(&c, START + DAYS);
    return c;
}

/* A rate is denied while the debt seems paid, so each is sent again; most are duplicates. */
static void rates_repeat(struct rig *rig)
{
    for (uint32_t i = 0; i < world.items; i++) {
        const struct item *item = &world.item[i];

        if (item->type == TL_ENTRY_RATE_CHANGE)
            rig_send(rig, CITY, item->type, item->case_no, item->on, item->ref, &item->body);
    }
}

/* Whether the policy has placed a debt by now depends on the order, and an agency that never had
 * it may record nothing.  Its money then comes through the owner's processor. */
static uint32_t sender_of(struct rig *rig, const struct item *item, uint32_t processor)
{
    const struct tl_id id = rig_id(item->case_no);
    struct tl_case c;

    if (item->member != NORTH)
        return item->member;
    if (tl_case_load(&c, rig->state, &id) != TL_OK) /* its block is still in the making */
        return processor;
    return (tl_case_holders(&c) >> NORTH & 1u) != 0 ? NORTH : processor;
}

static void play(enum way way)
{
    static uint32_t order[ITEMS_MAX];
    uint32_t next = 0;
    uint32_t processor;
    struct rig rig;

    for (uint32_t i = 0; i < world.items; i++)
        order[i] = i;
    world.way = way;
    qsort(order, world.items, sizeof order[0], by_turn);
    shipped_open(&rig, 500);
    rig_flush(&rig);
    processor = rig_member(&rig, "processor", TL_ROLE_PROCESSOR);
    rig_send(&rig, CITY, TL_ENTRY_ENGAGEMENT, 0, START, NULL,
             &(struct tl_body_engagement){tl_bytes_str("processor"), true});
    rig.watch.decision = see;
    rig_publish(&rig, &world.policy[0]);
    rig_publish(&rig, &world.policy[1]);
    for (int32_t day = START; day < START + DAYS; day++) {
        for (; next < world.items && world.item[order[next]].told_on[way] == day; next++) {
            const struct item *item = &world.item[order[next]];

            rig_send(&rig, sender_of(&rig, item, processor), item->type, item->case_no, item->on,
                     item->ref, &item->body);
        }
        rig_day(&rig, day);
    }
    assert_int_equal(next, world.items);
    rates_repeat(&rig);
    rig_flush(&rig);
    rig_books(&rig);
    for (uint32_t no = 0; no < world.cases; no++)
        world.end[way][no] = standing_of(&rig, no);
    rig_close(&rig);
}

/* ---- comparing ----------------------------------------------------------- */

static void tell(uint32_t no, enum way way)
{
    print_message("case %u\n", (unsigned)no);
    for (uint32_t i = 0; i < world.items; i++) {
        const struct item *item = &world.item[i];

        if (item->case_no == no)
            print_message("  %-5s %-24s day %3d, entered on %3d\n", item->ref,
                          tl_type_find((uint16_t)item->type)->name, item->on - START,
                          item->told_on[way] - START);
    }
}

enum { FIGURES = 14, FAILURES_SHOWN = 5 };
static const char *const figure_names[FIGURES] = {
    "principal", "interest", "fees", "costs",        "unapplied",     "credit",
    "paid",      "ending",   "deal", "deals broken", "promises kept", "promises broken",
    "holds",     "forgiven"};

static void figures_of(const struct tl_case *c, int64_t out[FIGURES])
{
    const int64_t figures[FIGURES] = {c->principal_minor,
                                      c->interest_minor,
                                      c->fee_minor,
                                      c->cost_minor,
                                      c->unapplied_minor,
                                      c->credit_minor,
                                      c->paid_minor,
                                      tl_case_ended(c) + (c->stage == TL_STAGE_SETTLED),
                                      c->deal,
                                      c->deals_broken,
                                      c->promises_kept,
                                      c->promises_broken,
                                      tl_case_ended(c) ? 0 : c->holds,
                                      c->principal_forgiven_minor + c->interest_forgiven_minor};

    memcpy(out, figures, sizeof figures);
}

static bool ends_alike(uint32_t no, enum way way)
{
    int64_t have[FIGURES];
    int64_t want[FIGURES];

    figures_of(&world.end[way][no], have);
    figures_of(&world.end[ON_TIME][no], want);
    if (memcmp(have, want, sizeof have) == 0 && !world.warned[way][no])
        return true;
    tell(no, way);
    for (uint32_t i = 0; i < FIGURES; i++) {
        if (have[i] != want[i])
            print_message("  %s: %lld, on time %lld\n", figure_names[i], (long long)have[i],
                          (long long)want[i]);
    }
    if (world.warned[way][no])
        print_message("  the contract did not recalculate it\n");
    return false;
}

static void the_order_of_entry_changes_no_balance(void **state)
{
    uint64_t debts = 0;
    uint64_t entries = 0;
    uint32_t failures = 0;

    (void)state;
    shipped_load(&world.policy[0], "us-consumer");
    fee_policy(&world.policy[1]);
    for (uint64_t seed = first_seed; (seed - first_seed) * PEOPLE < histories; seed++) {
        dice = seed * UINT64_C(0x9e3779b97f4a7c15) + 7;
        world.items = world.cases = 0;
        memset(world.warned, 0, sizeof world.warned);
        for (uint32_t i = 0; i < PEOPLE; i++)
            person_make();
        for (enum way way = 0; way < WAYS; way++)
            play(way);
        for (uint32_t no = 0; no < world.cases; no++) {
            if (ends_alike(no, LATE) && ends_alike(no, SHUFFLED))
                continue;
            print_message("  seed %llu\n", (unsigned long long)seed);
            assert_true(++failures < FAILURES_SHOWN);
        }
        debts += world.cases;
        entries += world.items;
    }
    print_message("%llu debts, %llu entries, each in %d orders\n", (unsigned long long)debts,
                  (unsigned long long)entries, WAYS);
    assert_int_equal(failures, 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_order_of_entry_changes_no_balance)};

    if (argc > 1)
        histories = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    (void)printf("any order: %llu histories, seeds from %llu\n", (unsigned long long)histories,
                 (unsigned long long)first_seed);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
