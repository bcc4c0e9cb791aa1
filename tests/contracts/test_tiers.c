/* Placements in tiers: whom a rule offers a debt to, under which terms money comes, and how
 * recovery moves the weights.
 *
 *   test_tiers [HISTORIES [SEED]] */
#include "script.h"

#include "tl/hash.h"
#include "tl/law.h"
#include "tl/next_step.h"
#include "tl/policy_yaml.h"
#include "tl/tiers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* A debt opens on the 19th of May, 1997, and is due 60 days later. */
enum { START = 10000, DUE = START + 60, FIRST = DUE + 1, RECALL = FIRST + 10, SECOND = RECALL + 2 };

static uint64_t histories = 3;
static uint64_t first_seed = 1;

static struct rig rig;
static struct tl_policy policy;
static const struct tl_body_answer plain;

static enum tl_status compile(const char *first, const char *second, struct tl_why *why)
{
    char text[2048];

    (void)snprintf(
        text, sizeof text,
        "policy: fines\nversion: 1\ntitle: Tiers\n"
        "law: [{rule: JU-01, area: IT, from: 1990-01-01, reviewed: for the test}]\n"
        "commissions:\n"
        "  - {name: first, rate_bp: 2500, tail_days: 20}\n"
        "  - {name: second, rate_bp: 4000, remit: gross}\n"
        "  - {name: by-size, tail_days: 20, brackets: {1000: 5000, rest: 1000}}\n"
        "agencies: {agency-a: {weight: 1, commission: first}, agency-b: {weight: 1, commission: "
        "first}}\n"
        "rules:\n"
        "  - {id: first, citation: Ours, when: {since: due_on, days: 1}, do: %s}\n"
        "  - {id: lapse, citation: Ours, when: {since: offered_on, days: 5}, times: 5,\n"
        "     if: [is_offered = 1], do: recall_placement}\n"
        "  - {id: recall, citation: Ours, when: {since: placed_on, days: 10},\n"
        "     if: [placements = 1], do: recall_placement}\n"
        "  - {id: second, citation: Ours, when: {since: recalled_on, days: 2}, times: 5, do: %s}\n",
        first, second);
    return tl_policy_yaml_parse(&policy, "tiers", tl_bytes_str(text), why);
}

static void compiles(const char *first, const char *second)
{
    struct tl_why why = {0};

    if (compile(first, second, &why) != TL_OK)
        fail_msg("%s", why.text);
}

static void stands(uint32_t agency)
{
    rig_send(&rig, agency, TL_ENTRY_PLACEMENT_STANDING, 0, START, NULL,
             &(struct tl_body_standing){.accepts = true, .from_on = START});
}

/* Debts 0 and up, of 1,000.00 each.  Nobody has a standing acceptance yet. */
static void begin(uint32_t rules, const char *first, const char *second, uint32_t debts)
{
    compiles(first, second);
    rig_open(&rig, 0, 1);
    rig_rules(&rig, rules);
    rig_publish(&rig, &policy);
    rig_day(&rig, START - 1);
    for (uint32_t no = 0; no < debts; no++)
        rig_agreement(&rig, no, START, 100000);
}

static void begin_standing(const char *first, const char *second, uint32_t debts)
{
    begin(TL_RULES_NEWEST, first, second, debts);
    stands(NORTH);
    stands(SOUTH);
}

static int finish(void **state)
{
    (void)state;
    rig_books(&rig);
    rig_close(&rig);
    return 0;
}

#define PLAIN   "offer_placement"
#define TIER(x) "{offer_placement: {" x "}}"
#define A_FIRST TIER("agencies: [agency-a]")

/* ---- the policy ---- */

static struct tl_bytes encoded(uint8_t room[TL_POLICY_BYTES_MAX])
{
    struct tl_buf out = tl_buf(room, TL_POLICY_BYTES_MAX);

    assert_true(tl_policy_encode(&policy, &out));
    return tl_buf_bytes(&out);
}

static void a_policy_has_one_encoding(void **state)
{
    static uint8_t room[3][TL_POLICY_BYTES_MAX];
    struct tl_bytes without;
    struct tl_bytes with;

    (void)state;
    compiles(PLAIN, PLAIN);
    without = encoded(room[0]);
    compiles(TIER("again: false"), TIER("by_recovery: false"));
    assert_true(tl_bytes_eq(encoded(room[1]), without));
    assert_true(tl_rules_for_policy(&policy) < 18);

    compiles(TIER("by_recovery: true"),
             TIER("agencies: {agency-b: 3, buyer: {weight: 2, commission: 12.5%}}, again: last"));
    assert_int_equal(tl_rules_for_policy(&policy), 18);
    with = encoded(room[1]);
    assert_int_equal(tl_policy_decode(&policy, with), TL_OK);
    assert_true(tl_bytes_eq(encoded(room[2]), with));
    assert_int_equal(tl_rule_tier(&policy, &policy.rule[0])->ceiling_percent, 200);
    assert_int_equal(tl_rule_commission(&policy, &policy.rule[3], tl_bytes_str("agency-b")), 1);
    assert_int_equal(tl_rule_commission(&policy, &policy.rule[3], tl_bytes_str("buyer")), 4);
    assert_int_equal(policy.commission[3].rate_bp[0], 1250);

    /* An empty list of tiers behind the fields of rules 17 is a second encoding. */
    compiles(PLAIN, PLAIN);
    policy.confirm_days = 9;
    with = encoded(room[1]);
    assert_int_equal(with.ptr[0], 0xdc);
    room[1][2]++;
    room[1][with.len] = 0x90;
    assert_int_equal(tl_policy_decode(&policy, tl_bytes(room[1], with.len + 1u)), TL_ERR_RANGE);
}

static void a_wrong_tier_is_refused_with_its_cause(void **state)
{
    static const char *const wrong[][2] = {
        {TIER("agencies: []"), "name an agency"},
        {TIER("agencies: [agency-a, agency-a]"), "named twice"},
        {TIER("agencies: {agency-a: 0}"), "10000"},
        {TIER("commission: third"), "nor a rate"},
        {TIER("commission: 140%"), "at most 100%"},
        {TIER("again: maybe"), "last"},
        {TIER("by_recovery: {months: 13}"), "12"},
        {TIER("by_recovery: {floor: 0%}"), "from 1% to 100%"},
        {TIER("by_recovery: {ceiling: 200}"), "from 100% to 1000%"},
        {TIER("agency: agency-a"), "agency"}};

    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        struct tl_why why = {0};

        assert_int_not_equal(compile(PLAIN, wrong[i][0], &why), TL_OK);
        if (strstr(why.text, wrong[i][1]) == NULL)
            fail_msg("%s: %s", wrong[i][0], why.text);
    }
}

static void a_rules_agency_must_be_a_member(void **state)
{
    (void)state;
    begin(TL_RULES_NEWEST, PLAIN, TIER("agencies: [stranger]"), 0);
    assert_int_equal(rig.decision[0].type, TL_DECISION_DENIED);
}

/* ---- who gets the debt ---- */

static uint32_t returned_of(uint32_t debts)
{
    uint32_t first[32];
    uint32_t returned = 0;

    rig_day(&rig, FIRST);
    for (uint32_t no = 0; no < debts; no++)
        first[no] = rig_case(&rig, no).holder;
    rig_day(&rig, SECOND);
    for (uint32_t no = 0; no < debts; no++) {
        assert_int_equal(rig_case(&rig, no).placements, 2);
        returned += rig_case(&rig, no).holder == first[no];
    }
    return returned;
}

static void no_debt_returns_unless_the_rule_says_so(void **state)
{
    begin_standing(PLAIN, PLAIN, 32);
    assert_int_equal(returned_of(32), 0);
    (void)finish(state);
    begin_standing(PLAIN, TIER("again: last"), 32);
    assert_int_equal(returned_of(32), 0);
    (void)finish(state);
    begin_standing(A_FIRST, TIER("agencies: [agency-a], again: last"), 32);
    assert_int_equal(returned_of(32), 32);
    (void)finish(state);
    begin_standing(PLAIN, TIER("again: true"), 32);
    assert_in_range(returned_of(32), 8, 24);
    (void)finish(state);
    begin(17, PLAIN, PLAIN, 32);
    stands(NORTH);
    stands(SOUTH);
    assert_in_range(returned_of(32), 8, 24);
}

static void a_placement_from_before_rules_18_counts(void **state)
{
    uint32_t first[16];

    (void)state;
    begin(17, PLAIN, PLAIN, 16);
    stands(NORTH);
    stands(SOUTH);
    rig_day(&rig, FIRST);
    for (uint32_t no = 0; no < 16; no++)
        first[no] = rig_case(&rig, no).holder;
    rig_rules(&rig, 18);
    rig_day(&rig, SECOND);
    for (uint32_t no = 0; no < 16; no++)
        assert_int_equal(rig_case(&rig, no).holder, NORTH + SOUTH - first[no]);
}

static void with_no_agency_left_the_rule_is_held_back_in_plain_sight(void **state)
{
    struct tl_next_step next;
    struct tl_case c;

    (void)state;
    begin_standing(A_FIRST, A_FIRST, 1);
    rig_day(&rig, SECOND + 30);
    c = rig_case(&rig, 0);
    assert_int_equal(c.placement, TL_PLACEMENT_NONE);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, 0), 1);
    assert_string_equal(rig_find(&rig, TL_DECISION_ALERT, 0)->rule, "second");
    next = tl_next_step(&policy, &c, SECOND + 31);
    assert_int_equal(next.wait, TL_REASON_BLOCKED);
    assert_int_equal(next.why, TL_HELD_NO_NEW_AGENCY);

    /* The owner may still choose that agency itself. */
    rig_send(&rig, CITY, TL_ENTRY_PLACEMENT_OFFER, 0, SECOND + 31, NULL,
             &(struct tl_body_offer){tl_bytes_str("agency-a"), TL_BYTES_NONE});
    assert_int_equal(rig_case(&rig, 0).holder, NORTH);
}

/* Even debts are declined, and the offers of odd ones lapse. */
static void an_agency_that_did_not_take_a_debt_is_asked_last(void **state)
{
    uint32_t first[16];

    (void)state;
    begin(TL_RULES_NEWEST, PLAIN, PLAIN, 16);
    rig_day(&rig, FIRST);
    for (uint32_t no = 0; no < 16; no++) {
        first[no] = rig_case(&rig, no).agency;
        if (no % 2 == 0)
            rig_send(&rig, first[no], TL_ENTRY_PLACEMENT_REJECT, no, FIRST + 1, NULL, &plain);
    }
    rig_day(&rig, FIRST + 7);
    for (uint32_t no = 0; no < 16; no++) {
        assert_int_equal(rig_case(&rig, no).tier, 2);
        assert_int_equal(rig_case(&rig, no).agency, NORTH + SOUTH - first[no]);
    }
    rig_day(&rig, FIRST + 14);
    for (uint32_t no = 0; no < 16; no++)
        assert_int_equal(rig_case(&rig, no).tier, 3);
}

/* ---- whose money it is ---- */

static void pay_to(uint32_t member, uint32_t no, int32_t on, const char *name, int64_t minor)
{
    rig_send(&rig, member, TL_ENTRY_PAYMENT, no, on, name,
             &(struct tl_body_payment){tl_bytes_str(name), minor, TL_PAY_TRANSFER});
}

static void bounce(uint32_t no, int32_t on, const char *name)
{
    rig_send(&rig, CITY, TL_ENTRY_PAYMENT_REVERSAL, no, on, NULL,
             &(struct tl_body_reversal){tl_bytes_str(name), TL_REVERSAL_BOUNCED, 0, TL_BYTES_NONE});
}

static void earned(int64_t north, int64_t south)
{
    assert_int_equal(-rig_account(&rig, TL_ACCOUNT_COMMISSION_INCOME, NORTH), north);
    assert_int_equal(-rig_account(&rig, TL_ACCOUNT_COMMISSION_INCOME, SOUTH), south);
}

static void money_follows_the_placement_that_it_came_under(void **state)
{
    (void)state;
    begin_standing(A_FIRST, TIER("agencies: [agency-b], commission: second"), 1);
    rig_day(&rig, FIRST);
    pay_to(NORTH, 0, FIRST + 1, "first", 1000);
    earned(250, 0);
    rig_day(&rig, SECOND);
    pay_to(SOUTH, 0, SECOND + 1, "second", 1000);
    earned(250, 400);
    pay_to(CITY, 0, SECOND + 1, "direct", 100); /* the holder's, although a tail runs */
    earned(250, 440);
    pay_to(NORTH, 0, SECOND + 1, "tail", 100);
    earned(275, 440);
    pay_to(CITY, 0, FIRST + 3, "late", 200);
    earned(325, 440);
    bounce(0, SECOND + 1, "first");
    earned(75, 440);
    rig_day(&rig, RECALL + 20);
    pay_to(NORTH, 0, RECALL + 21, "after", 100); /* its tail is over */
    earned(75, 480);
}

static int64_t commission_on_statement(enum tl_remit_mode mode)
{
    const struct tl_state_key key = tl_key_statement(978, NORTH, CITY, mode, 199708);
    struct tl_statement statement;
    struct tl_bytes value;

    assert_int_equal(tl_overlay_get(rig.state, tl_state_key_bytes(&key), &value), TL_OK);
    assert_int_equal(tl_record_decode(&tl_statement_record, &statement, value), TL_OK);
    return statement.held_commission_minor;
}

static void one_agency_in_two_tiers_has_two_terms(void **state)
{
    (void)state;
    begin_standing(TIER("agencies: [agency-a], commission: by-size"),
                   TIER("agencies: [agency-a], commission: second, again: true"), 1);
    rig_day(&rig, FIRST);
    pay_to(NORTH, 0, FIRST + 1, "first", 800);
    rig_day(&rig, SECOND + 1);
    pay_to(NORTH, 0, SECOND + 2, "second", 1000);
    pay_to(NORTH, 0, FIRST + 5, "late", 800); /* 200 in the first bracket, and 600 in the next */
    earned(400 + 400 + 100 + 60, 0);
    assert_int_equal(commission_on_statement(TL_REMIT_GROSS), 400);
    assert_int_equal(commission_on_statement(TL_REMIT_NET), 160);
    bounce(0, SECOND + 2, "first");
    earned(400 + 400, 0);
}

static void move_to_next_version(void)
{
    static uint8_t room[TL_POLICY_BYTES_MAX];
    struct tl_body_policy_move move = {0};

    policy.version++;
    rig_publish(&rig, &policy);
    tl_policy_hash(&move.policy, encoded(room));
    rig_send(&rig, CITY, TL_ENTRY_POLICY_MOVE, 0, SECOND + 1, NULL, &move);
}

static void a_move_keeps_the_terms_of_an_earlier_tail(void **state)
{
    struct tl_commission_terms first;

    (void)state;
    begin_standing(A_FIRST, TIER("agencies: [agency-b], commission: second"), 1);
    rig_day(&rig, SECOND);
    first = policy.commission[0];
    policy.commission[0].rate_bp[0] = 100;
    move_to_next_version();
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 0), 1);
    policy.commission[2] = first;
    (void)strcpy(policy.commission[2].name, "old");
    move_to_next_version();
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 0), 1);
    pay_to(NORTH, 0, SECOND + 1, "tail", 1000);
    earned(250, 0);
}

/* ---- weights ----
 *
 * A second opinion keeps a list of every placement and payment, and adds them up for each offer. */

enum { DEBTS = 240, PAYMENTS = 2000, MONTHS = 2, MIN_DEBTS = 5, FLOOR = 25, CEILING = 150 };
#define WEIGHTED                                                                                   \
    TIER("agencies: {agency-a: 2, agency-b: 3}, "                                                  \
         "by_recovery: {months: 2, min_debts: 5, floor: 25%, ceiling: 150%}")

struct opinion {
    struct {
        uint32_t agency;
        int32_t on; /* 0: not placed yet */
        int64_t minor;
    } placed[DEBTS];
    struct {
        uint32_t no;
        int64_t minor;
        uint32_t month;
        uint32_t back_month; /* 0: it stands */
    } paid[PAYMENTS];
    uint32_t payments;
    uint32_t moved; /* offers whose weights were not those of the rule */
};

static uint32_t month_of(int32_t day)
{
    const struct tl_civil civil = tl_date_to_civil(day);

    return (uint32_t)(civil.year * 12 + civil.month - 1);
}

/* CITY stands for both agencies. */
static struct tl_recovery naive_recovery(const struct opinion *o, uint32_t agency, uint32_t month)
{
    struct tl_recovery sum = {0};

    for (uint32_t no = 0; no < DEBTS; no++) {
        const uint32_t placed = month_of(o->placed[no].on);

        if (o->placed[no].on == 0 || (agency != CITY && o->placed[no].agency != agency) ||
            placed + 2 > month || placed + 2 + MONTHS <= month)
            continue;
        sum.debts++;
        sum.placed_minor += o->placed[no].minor;
        for (uint32_t i = 0; i < o->payments; i++)
            if (o->paid[i].no == no && o->paid[i].month + 2 <= month &&
                (o->paid[i].back_month == 0 || o->paid[i].back_month >= month))
                sum.recovered_minor += o->paid[i].minor;
    }
    return sum;
}

static uint64_t naive_percent(const struct opinion *o, uint32_t agency, uint32_t month)
{
    const struct tl_recovery own = naive_recovery(o, agency, month);
    const struct tl_recovery all = naive_recovery(o, CITY, month);
    int64_t percent;

    if (own.debts < MIN_DEBTS || all.recovered_minor * 10000 / all.placed_minor == 0)
        return 100;
    percent = own.recovered_minor * 10000 / own.placed_minor * 100 /
              (all.recovered_minor * 10000 / all.placed_minor);
    return (uint64_t)(percent < FLOOR ? FLOOR : percent > CEILING ? CEILING : percent);
}

static void see_offer(void *host, const struct tl_decision *d, const union tl_body *body)
{
    struct opinion *o = host;
    struct tl_hasher hasher;
    struct tl_hash hash;
    uint64_t north;
    uint64_t south;
    uint32_t no = 0;

    if (d->type != TL_DECISION_PLACEMENT_OFFERED)
        return;
    north = 2 * naive_percent(o, NORTH, month_of(d->date));
    south = 3 * naive_percent(o, SOUTH, month_of(d->date));
    o->moved += north != 200 || south != 300;
    tl_hasher_domain(&hasher, "tallystick/assign/v1");
    tl_hasher_put(&hasher, tl_bytes(d->case_id.b, TL_ID_BYTES));
    tl_hasher_u64(&hasher, 0);
    tl_hasher_done(&hasher, &hash);
    assert_int_equal(body->placement.agency,
                     tl_get_u64be(hash.b) % (north + south) < north ? NORTH : SOUTH);
    while (memcmp(rig_id(no).b, d->case_id.b, TL_ID_BYTES) != 0)
        no++;
    o->placed[no].agency = body->placement.agency;
    o->placed[no].on = d->date;
    o->placed[no].minor = body->placement.balance_minor;
}

/* The first agency collects more.  A payment can be dated back, which makes its case run again. */
static void some_money(struct opinion *o, uint64_t *seed, int32_t today)
{
    const uint32_t no = (uint32_t)script_roll(seed, DEBTS);
    const uint32_t which = (uint32_t)script_roll(seed, o->payments + 1u);
    const int32_t on = today - (int32_t)script_roll(seed, 20);
    const uint64_t size = 1 + script_roll(seed, 2000);
    char name[16];

    if (script_roll(seed, 4) == 0 && which < o->payments && o->paid[which].back_month == 0) {
        (void)snprintf(name, sizeof name, "p%u", (unsigned)which);
        bounce(o->paid[which].no, today, name);
        o->paid[which].back_month = month_of(today);
    } else if (no % 2 == 0 && START + 61 + (int32_t)no < on && o->payments < PAYMENTS) {
        const uint32_t agency = rig_case(&rig, no).holder;

        (void)snprintf(name, sizeof name, "p%u", (unsigned)o->payments);
        o->paid[o->payments].no = no;
        o->paid[o->payments].minor = (int64_t)size * (agency == NORTH ? 3 : 1);
        o->paid[o->payments].month = month_of(today);
        pay_to(agency, no, on, name, o->paid[o->payments++].minor);
    }
}

static void figures_agree(const struct opinion *o, uint32_t month)
{
    for (uint32_t agency = CITY; agency <= SOUTH; agency++) {
        const struct tl_recovery_name name = {CITY, 978, tl_tier_id(&policy, policy.rule), agency};
        const struct tl_recovery wanted = naive_recovery(o, agency, month);
        struct tl_recovery got;

        assert_int_equal(tl_recovery_read(&got, rig.state, &name, month, MONTHS), TL_OK);
        assert_int_equal(got.debts, wanted.debts);
        assert_int_equal(got.placed_minor, wanted.placed_minor);
        assert_int_equal(got.recovered_minor, wanted.recovered_minor);
    }
}

/* A debt falls due each day, and several days close at once. */
static void weighted_history(uint64_t seed)
{
    struct opinion *o = calloc(1, sizeof *o);
    uint64_t state = seed * UINT64_C(0x9e3779b97f4a7c15) + 1;
    int32_t today = START;
    uint32_t opened = 0;

    compiles(WEIGHTED, PLAIN);
    policy.rule_count = 1;
    rig_open(&rig, 0, 1);
    rig.watch = (struct rig_watch){.decision = see_offer, .host = o};
    rig_publish(&rig, &policy);
    rig_day(&rig, START - 1);
    stands(NORTH);
    stands(SOUTH);
    for (; opened < DEBTS; opened++)
        rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, opened, START, NULL,
                 &(struct tl_body_agreement){.debt_class = TL_DEBT_PUBLIC,
                                             .product = tl_bytes_str("fine"),
                                             .jurisdiction = tl_bytes_str("IT"),
                                             .currency = 978,
                                             .policy = tl_bytes_str("fines"),
                                             .opened_on = START,
                                             .due_on = DUE + (int32_t)opened,
                                             .principal_minor = 200000 + 1000 * opened});
    while (today < DUE + DEBTS + 40) {
        today += 1 + (int32_t)script_roll(&state, 25);
        rig_day(&rig, today - 1);
        for (uint32_t i = 0; i < 100; i++)
            some_money(o, &state, today);
    }
    for (uint32_t month = month_of(START); month <= month_of(today); month++)
        figures_agree(o, month);
    assert_true(o->moved > DEBTS / 4);
    (void)finish(NULL);
    free(o);
}

static void weights_follow_recovery(void **state)
{
    (void)state;
    for (uint64_t seed = first_seed; seed < first_seed + histories; seed++) {
        print_message("           seed %llu\r", (unsigned long long)seed);
        weighted_history(seed);
    }
}

/* One close covers four months.  No offer in it may see placements that it made itself, since
 * which of those have run depends on the order of the cases. */
static void a_long_close_changes_no_figures_in_force(void **state)
{
    struct tl_recovery_name name = {CITY, 978, 0, CITY};
    struct tl_recovery got;
    const int32_t today = FIRST + 120;

    (void)state;
    begin_standing(WEIGHTED, PLAIN, 8);
    name.tier = tl_tier_id(&policy, policy.rule);
    rig_day(&rig, today - 1);
    assert_int_equal(tl_recovery_read(&got, rig.state, &name, month_of(today), 12), TL_OK);
    assert_int_equal(got.debts, 0);
    assert_int_equal(tl_recovery_read(&got, rig.state, &name, month_of(today) + 1, 12), TL_OK);
    assert_int_equal(got.debts, 8);
}

static void an_overpayment_is_no_recovery(void **state)
{
    struct tl_recovery_name name = {CITY, 978, 0, NORTH};
    struct tl_recovery got;

    (void)state;
    begin_standing(A_FIRST, PLAIN, 1);
    name.tier = tl_tier_id(&policy, policy.rule);
    rig_day(&rig, FIRST + 2);
    pay_to(NORTH, 0, FIRST + 3, "much", 150000);
    assert_int_equal(tl_recovery_read(&got, rig.state, &name, month_of(FIRST) + 2, 1), TL_OK);
    assert_int_equal(got.recovered_minor, 100000);
}

#define ON_RIG(test) cmocka_unit_test_teardown(test, finish)

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_policy_has_one_encoding),
        cmocka_unit_test(a_wrong_tier_is_refused_with_its_cause),
        ON_RIG(a_rules_agency_must_be_a_member),
        ON_RIG(no_debt_returns_unless_the_rule_says_so),
        ON_RIG(a_placement_from_before_rules_18_counts),
        ON_RIG(with_no_agency_left_the_rule_is_held_back_in_plain_sight),
        ON_RIG(an_agency_that_did_not_take_a_debt_is_asked_last),
        ON_RIG(money_follows_the_placement_that_it_came_under),
        ON_RIG(one_agency_in_two_tiers_has_two_terms),
        ON_RIG(a_move_keeps_the_terms_of_an_earlier_tail),
        cmocka_unit_test(weights_follow_recovery),
        ON_RIG(a_long_close_changes_no_figures_in_force),
        ON_RIG(an_overpayment_is_no_recovery),
    };

    if (argc > 1)
        histories = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
