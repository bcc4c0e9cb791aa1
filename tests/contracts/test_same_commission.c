/* The same facts give the same commission and the same fees, in whatever order they arrive.  A
 * naive model says what both are.
 *
 * usage: test_same_commission [HISTORIES [SEED]] */
#include "script.h"

#include "tl/statement_line.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* A debt is placed on START, or is due then.  Its facts fall on the days after that. */
enum { START = 10010, DAYS = 24, END = START + DAYS + 1, FACTS_MAX = 12, ORDERS = 4 };
enum { PRINCIPAL = 100000, FEE_DAYS = 6, FEES = 3, FEE_BP = 150 };

static uint32_t histories = 150;
static uint64_t first_seed = 1;
static struct rig rig;
static struct tl_policy policy;
static uint32_t alerts;

struct fact {
    enum tl_type type;
    int32_t on;
    int64_t minor; /* paid, credited, or open on the list */
    uint32_t by;
    uint32_t payment; /* the place of a reversal's payment */
};

struct history {
    struct fact at[FACTS_MAX]; /* in the order of their days */
    uint32_t count;
};

static const struct tl_commission_terms all_terms[] = {
    {.name = "flat", .kind = TL_COMMISSION_FLAT, .steps = 1, .rate_bp = {2750}},
    {.name = "by-age",
     .kind = TL_COMMISSION_TIERS,
     .mode = TL_REMIT_GROSS,
     .steps = 2,
     .up_to = {10},
     .rate_bp = {1000, 3300}},
    {.name = "by-amount",
     .kind = TL_COMMISSION_BRACKETS,
     .mode = TL_REMIT_COMBINED,
     .steps = 2,
     .up_to = {40000},
     .rate_bp = {5000, 2000}}};

static void hear(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    (void)host;
    alerts += decision->type == TL_DECISION_ALERT && body->finding.why.len > 16 &&
              memcmp(body->finding.why.ptr, "not recalculated", 16) == 0;
}

/* As a schedule writes them: each acts on its day or never. */
static void fees_add(void)
{
    static const uint8_t order[TL_BUCKETS] = {TL_BUCKET_COST, TL_BUCKET_TAX, TL_BUCKET_PRINCIPAL,
                                              TL_BUCKET_INTEREST, TL_BUCKET_FEE};

    policy.waiting = true;
    policy.demand_days = 10;
    memcpy(policy.allocation, order, sizeof order);
    for (int32_t i = 1; i <= FEES; i++) {
        char id[16];
        struct tl_rule *rule;

        (void)snprintf(id, sizeof id, "fee-%d", (int)i);
        rule = rig_rule(&policy, id, TL_ACTION_ASSESS_FEE);
        rule->from_stages = tl_stage_bit(TL_STAGE_PLACED) - 1u;
        rule->anchor = TL_FEATURE_DUE_ON;
        rule->days = i * FEE_DAYS;
        rule->times = 1;
        rule->action_class = TL_CLASS_NONE;
        rule->bucket = TL_BUCKET_FEE;
        rule->fee = TL_FEE_PERCENT;
        rule->basis = TL_FEATURE_PRINCIPAL;
        rule->rate_bp = FEE_BP;
        rig_clause(rule, TL_FEATURE_PRINCIPAL, TL_OP_GT, TL_FEATURE_NONE, 0);
        rig_clause(rule, TL_FEATURE_TODAY, TL_OP_LE, TL_FEATURE_DUE_ON, rule->days);
    }
}

/* Without terms, the policy has late fees and no agency. */
static void begin(const struct tl_commission_terms *terms, uint32_t rules)
{
    tl_policy_init(&policy);
    (void)snprintf(policy.name, sizeof policy.name, "fines");
    (void)snprintf(policy.title, sizeof policy.title, "commissions and fees");
    if (terms == NULL) {
        fees_add();
    } else {
        policy.commission[policy.commission_count++] = *terms;
        policy.agency[policy.agency_count++] =
            (struct tl_policy_agency){.id = "agency-a", .weight = 1, .commission = 1};
    }
    rig_open(&rig, 0, 1);
    rig_rules(&rig, rules);
    rig.watch.decision = hear;
    alerts = 0;
    rig_day(&rig, START - 1);
    rig_publish(&rig, &policy);
}

static void end(void)
{
    rig_books(&rig);
    rig_close(&rig);
}

static void debt_open(uint32_t no)
{
    rig_agreement(&rig, no, START - 60, PRINCIPAL);
    if (policy.agency_count == 0)
        return;
    rig_send(&rig, CITY, TL_ENTRY_PLACEMENT_OFFER, no, START, NULL,
             &(struct tl_body_offer){.agency = tl_bytes_str("agency-a")});
    rig_send(&rig, NORTH, TL_ENTRY_PLACEMENT_ACCEPT, no, START, NULL, &(union tl_body){0});
    assert_int_equal(rig_case(&rig, no).placement, TL_PLACEMENT_PLACED);
}

static void send(uint32_t no, const struct fact *f, uint32_t place)
{
    union tl_body body = {0};
    char ref[16];
    char payment[16];

    (void)snprintf(ref, sizeof ref, "%u", (unsigned)place);
    (void)snprintf(payment, sizeof payment, "%u", (unsigned)f->payment);
    if (f->type == TL_ENTRY_PAYMENT)
        body.payment = (struct tl_body_payment){tl_bytes_str(ref), f->minor, TL_PAY_CHECK};
    else if (f->type == TL_ENTRY_PAYMENT_REVERSAL)
        body.reversal =
            (struct tl_body_reversal){tl_bytes_str(payment), TL_REVERSAL_BOUNCED, 0, TL_BYTES_NONE};
    else if (f->type == TL_ENTRY_ADJUSTMENT)
        body.adjustment =
            (struct tl_body_adjustment){TL_ADJUST_RETURNED_GOODS, 0, -f->minor, TL_BYTES_NONE};
    else if (f->type == TL_ENTRY_LISTED)
        body.listed = (struct tl_body_listed){f->minor, TL_DATE_NONE, f->on, true};
    rig_send(&rig, f->by, f->type, no, f->on, ref, &body);
}

/* What the decisions of that case say that the agency has earned. */
static int64_t earned(uint32_t no)
{
    const struct tl_id id = rig_id(no);
    int64_t sum = 0;

    for (uint32_t i = 0; i < rig.decisions; i++)
        if (rig.decision[i].type == TL_DECISION_COMMISSION_DUE &&
            memcmp(rig.decision[i].case_id.b, id.b, TL_ID_BYTES) == 0)
            sum += rig.decision[i].amount_minor;
    return sum;
}

static struct tl_state_key statement_key(int32_t on)
{
    const struct tl_civil day = tl_date_to_civil(on);

    return tl_key_statement(978, NORTH, CITY, (enum tl_remit_mode)policy.commission[0].mode,
                            (uint32_t)(day.year * 100 + day.month));
}

/* The commission on the statement of that day's month. */
static int64_t stated(int32_t on)
{
    const struct tl_state_key key = statement_key(on);
    struct tl_statement statement = {0};
    struct tl_bytes value;

    if (tl_overlay_get(rig.state, tl_state_key_bytes(&key), &value) == TL_OK)
        assert_int_equal(tl_record_decode(&tl_statement_record, &statement, value), TL_OK);
    return statement.held_commission_minor + statement.direct_commission_minor;
}

static struct tl_statement_line line_of(int32_t on, uint32_t number)
{
    const struct tl_state_key of = statement_key(on);
    const struct tl_state_key key = tl_key_statement_line(&of, number);
    struct tl_statement_line line;
    struct tl_bytes value;

    assert_int_equal(tl_overlay_get(rig.state, tl_state_key_bytes(&key), &value), TL_OK);
    assert_int_equal(tl_record_decode(&tl_statement_line_record, &line, value), TL_OK);
    return line;
}

/* ---- random histories ---------------------------------------------------- */

#define ROLL(sides) ((int32_t)script_roll(seed, (uint64_t)(sides)))

static bool is_returned(const struct history *h, uint32_t payment)
{
    for (uint32_t i = 0; i < h->count; i++)
        if (h->at[i].type == TL_ENTRY_PAYMENT_REVERSAL && h->at[i].payment == payment)
            return true;
    return false;
}

/* A list shows the books, which also have credits of which no entry tells.  Lists meet late fees in
 * test_list_order.  With `same_days`, several facts share a day. */
static void history_init(struct history *h, uint64_t *seed, bool same_days)
{
    const bool placed = policy.agency_count != 0;
    int64_t open = PRINCIPAL;
    int32_t on = START + 1;

    h->count = 0;
    for (int32_t left = 2 + ROLL(6); left > 0 && on <= START + DAYS; left--) {
        const int64_t minor = open > 0 && ROLL(3) == 0 ? open : 1 + ROLL(PRINCIPAL * 2 / 3);
        const uint32_t earlier = h->count == 0 ? 0 : (uint32_t)ROLL(h->count);
        const int32_t what = ROLL(8);
        struct fact f = {TL_ENTRY_PAYMENT, on, minor, placed && ROLL(3) != 0 ? NORTH : CITY, 0};

        if (what < 3 && h->count != 0 && h->at[earlier].type == TL_ENTRY_PAYMENT &&
            !is_returned(h, earlier))
            f = (struct fact){TL_ENTRY_PAYMENT_REVERSAL, on, -h->at[earlier].minor, CITY, earlier};
        else if (what == 3)
            f = (struct fact){TL_ENTRY_ADJUSTMENT, on, minor, CITY, 0};
        else if (what == 4 && placed)
            f = (struct fact){TL_ENTRY_LISTED, on, minor / 2, CITY, 0};
        open -= f.minor;
        if (f.type == TL_ENTRY_LISTED)
            f.minor = open;
        h->at[h->count++] = f;
        on += same_days && f.type != TL_ENTRY_LISTED ? ROLL(2) * ROLL(6) : 1 + ROLL(5);
    }
}

/* Any order in which a reversal follows its payment. */
static void send_shuffled(uint32_t no, const struct history *h, uint64_t *seed)
{
    bool sent[FACTS_MAX] = {false};

    for (uint32_t n = 0; n < h->count;) {
        const uint32_t i = (uint32_t)ROLL(h->count);

        if (sent[i] || (h->at[i].type == TL_ENTRY_PAYMENT_REVERSAL && !sent[h->at[i].payment]))
            continue;
        send(no, &h->at[i], i);
        sent[i] = true;
        n++;
    }
}

static int64_t share_of(int64_t minor, uint32_t bp)
{
    return (minor * bp + 5000) / 10000;
}

static int64_t least(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

/* What each payment has paid of the debt: what was owed on its day, and what a return left open. */
static void naive_applied(const struct history *h, int64_t applied[FACTS_MAX])
{
    int64_t over[FACTS_MAX] = {0};
    int64_t owed = PRINCIPAL; /* below zero: credit that is no money */
    int64_t net = PRINCIPAL;

    for (uint32_t i = 0; i < h->count; i++) {
        const struct fact *f = &h->at[i];
        const int64_t lower = f->type == TL_ENTRY_LISTED ? net - f->minor : f->minor;

        net -= lower;
        applied[i] = 0;
        if (f->type == TL_ENTRY_PAYMENT) {
            over[i] = f->minor;
        } else if (f->type == TL_ENTRY_PAYMENT_REVERSAL) {
            owed += applied[f->payment];
            applied[f->payment] = over[f->payment] = 0;
        } else {
            owed -= lower;
        }
        for (uint32_t k = 0; k <= i && owed > 0; k++) {
            const int64_t part = least(owed, over[k]);

            over[k] -= part;
            applied[k] += part;
            owed -= part;
        }
    }
}

static int64_t naive_commission(const struct history *h, const struct tl_commission_terms *terms)
{
    int64_t applied[FACTS_MAX];
    int64_t collected = 0;
    int64_t sum = 0;

    naive_applied(h, applied);
    for (uint32_t i = 0; i < h->count; i++) {
        const bool old = terms->steps > 1 && h->at[i].on - START > terms->up_to[0];

        collected += applied[i];
        sum += share_of(applied[i], terms->rate_bp[old]);
    }
    if (terms->kind != TL_COMMISSION_BRACKETS)
        return sum;
    sum = least(collected, terms->up_to[0]);
    return (sum * terms->rate_bp[0] + (collected - sum) * terms->rate_bp[1] + 5000) / 10000;
}

/* Each fee is of the principal that is open on its day, without the payments that come back. */
static int64_t naive_fees(const struct history *h)
{
    int64_t sum = 0;

    for (int32_t fee = 1; fee <= FEES; fee++) {
        int64_t open = PRINCIPAL;

        for (uint32_t i = 0; i < h->count && h->at[i].on <= START + fee * FEE_DAYS; i++)
            if (h->at[i].type != TL_ENTRY_PAYMENT_REVERSAL && !is_returned(h, i))
                open -= h->at[i].minor;
        sum += open > 0 ? share_of(open, FEE_BP) : 0;
    }
    return sum;
}

static void same(int64_t got, int64_t right, const struct history *h, uint64_t seed)
{
    if (got == right && alerts == 0)
        return;
    for (uint32_t i = 0; i < h->count; i++)
        print_message("%u: day %d %s %lld by %u (%u)\n", (unsigned)i, (int)(h->at[i].on - START),
                      tl_type_find((uint16_t)h->at[i].type)->name, (long long)h->at[i].minor,
                      (unsigned)h->at[i].by, (unsigned)h->at[i].payment);
    fail_msg("seed %llu: %lld, not %lld, and %u alerts", (unsigned long long)seed, (long long)got,
             (long long)right, (unsigned)alerts);
}

/* Debt 0 hears of each fact on its day.  The others hear of them in any order, while the days are
 * still open or after they have closed. */
static void play(const struct history *h, uint64_t *seed, bool days_open)
{
    for (uint32_t no = 0; no <= ORDERS; no++)
        debt_open(no);
    for (uint32_t no = 1; no <= ORDERS / 2u && days_open; no++)
        send_shuffled(no, h, seed);
    for (uint32_t i = 0; i < h->count; i++) {
        rig_day(&rig, h->at[i].on - 1);
        send(0, &h->at[i], i);
    }
    rig_day(&rig, END);
    for (uint32_t no = days_open ? ORDERS / 2u + 1u : 1u; no <= ORDERS; no++)
        send_shuffled(no, h, seed);
}

/* It lets the placement go on when a payoff comes back. */
static void mandate_agree(void)
{
    struct tl_body_mandate terms = {
        .member = tl_bytes_str("agency-a"), .active = true, .settle_percent = 100, .refunds = true};

    rig_send(&rig, CITY, TL_ENTRY_MANDATE, 0, START, NULL, &terms);
    terms.member = tl_bytes_str("city");
    terms.collects = true;
    rig_send(&rig, NORTH, TL_ENTRY_MANDATE, 0, START, NULL, &terms);
}

/* Without a mandate, a payoff that comes back leaves the debt with its owner.  The agency then
 * earns only on what it receives itself. */
static bool custody_decides(const struct history *h)
{
    int64_t open = PRINCIPAL;
    bool left = false;
    bool reopened = false;

    for (const struct fact *f = h->at; f < h->at + h->count; f++) {
        if (reopened && f->type == TL_ENTRY_PAYMENT && f->by == CITY)
            return true;
        open = f->type == TL_ENTRY_LISTED ? f->minor : open - f->minor;
        left = left || open <= 0;
        reopened = reopened || (left && open > 0);
    }
    return false;
}

static void commission_is_the_same_in_any_order(void **state)
{
    uint32_t corrected = 0;

    (void)state;
    for (uint64_t n = first_seed; n < first_seed + histories; n++) {
        const struct tl_commission_terms *terms = &all_terms[n % 3u];
        const bool same_days = n % 2u == 0;
        const bool resumes = n % 4u < 2u;
        uint64_t seed = n * 0x9E3779B97F4A7C15u;
        int64_t total = 0;
        struct history h;

        begin(terms, TL_RULES_NEWEST);
        if (resumes)
            mandate_agree();
        history_init(&h, &seed, same_days);
        play(&h, &seed, false);
        for (uint32_t no = 0; no <= ORDERS; no++) {
            if (no != 0 || resumes || !custody_decides(&h))
                same(earned(no), same_days ? earned(ORDERS) : naive_commission(&h, terms), &h, n);
            total += earned(no);
        }
        assert_int_equal(stated(START) + stated(END + 1), total);
        assert_int_equal(-rig_account(&rig, TL_ACCOUNT_COMMISSION_INCOME, NORTH), total);
        for (uint32_t i = 0; i < rig.decisions; i++)
            corrected += strcmp(rig.decision[i].rule, "engine.commission_corrected") == 0;
        end();
    }
    assert_true(histories < 100 || corrected > histories / 4u);
}

static void fees_are_the_same_in_any_order(void **state)
{
    (void)state;
    for (uint64_t n = first_seed; n < first_seed + histories; n++) {
        uint64_t seed = n * 0x9E3779B97F4A7C15u;
        struct history h;

        begin(NULL, TL_RULES_NEWEST);
        history_init(&h, &seed, n % 2u == 0);
        play(&h, &seed, false);
        for (uint32_t no = 0; no <= ORDERS; no++)
            same(rig_case(&rig, no).fee_charged_minor, naive_fees(&h), &h, n);
        end();
    }
}

/* ---- examples ------------------------------------------------------------ */

static const struct fact paid_in_full = {TL_ENTRY_PAYMENT, START + 5, PRINCIPAL, NORTH, 0};
static const struct fact lower_list = {TL_ENTRY_LISTED, START + 3, 60000, CITY, 0};

static void a_correction_is_on_the_next_statement(void **state)
{
    (void)state;
    for (uint32_t rules = 17; rules <= 18; rules++) {
        begin(&all_terms[0], rules);
        debt_open(1);
        rig_day(&rig, START + 4);
        send(1, &paid_in_full, 0);
        rig_day(&rig, START + 40);
        send(1, &lower_list, 1);
        assert_int_equal(stated(paid_in_full.on), 27500);
        assert_int_equal(stated(START + 41), rules == 17 ? 0 : -11000);
        assert_true(rules == 17 || line_of(START + 41, 0).kind == TL_LINE_CORRECTION);
        end();
    }
}

static void an_undone_list_gives_the_commission_back(void **state)
{
    (void)state;
    begin(&all_terms[0], TL_RULES_NEWEST);
    debt_open(1);
    rig_day(&rig, START + 9);
    send(1, &paid_in_full, 0);
    send(1, &lower_list, 1);
    assert_int_equal(earned(1), 16500);
    rig_send(&rig, CITY, TL_ENTRY_UNDO, 1, START + 10, NULL,
             &(struct tl_body_undo){.about = TL_ENTRY_LISTED,
                                    .entry_on = lower_list.on,
                                    .amount_minor = lower_list.minor});
    assert_int_equal(earned(1), 27500);
    end();
}

static void a_credit_after_the_payment_takes_no_commission(void **state)
{
    (void)state;
    begin(&all_terms[0], TL_RULES_NEWEST);
    debt_open(1);
    rig_day(&rig, START + 9);
    send(1, &(struct fact){TL_ENTRY_ADJUSTMENT, START + 6, 40000, CITY, 0}, 1);
    send(1, &paid_in_full, 0);
    assert_int_equal(earned(1), 27500);
    end();
}

/* A recall and three payments in every order, with their days still open or closed. */
static void a_recall_counts_from_its_date(void **state)
{
    static const struct history h = {{{TL_ENTRY_PAYMENT, START + 3, 1000, CITY, 0},
                                      {TL_ENTRY_PAYMENT, START + 4, 2000, NORTH, 0},
                                      {TL_ENTRY_PLACEMENT_RECALL, START + 4, 0, CITY, 0},
                                      {TL_ENTRY_PAYMENT, START + 6, 4000, CITY, 0}},
                                     4};

    (void)state;
    for (uint64_t n = 1; n <= 12; n++) {
        uint64_t seed = n * 0x9E3779B97F4A7C15u;

        begin(&all_terms[0], TL_RULES_NEWEST);
        play(&h, &seed, true);
        for (uint32_t no = 0; no <= ORDERS; no++)
            same(earned(no), 825, &h, n);
        end();
    }
}

/* The owner records the debtor's second payment before the agency records the bounce. */
static void a_replacement_earns_before_its_bounce_is_known(void **state)
{
    const struct fact bounce = {TL_ENTRY_PAYMENT_REVERSAL, START + 8, 0, NORTH, 0};
    const struct fact direct = {TL_ENTRY_PAYMENT, START + 11, PRINCIPAL, CITY, 0};

    (void)state;
    for (int resumes = 0; resumes <= 1; resumes++) {
        begin(&all_terms[0], TL_RULES_NEWEST);
        if (resumes)
            mandate_agree();
        debt_open(1);
        debt_open(2);
        rig_day(&rig, paid_in_full.on - 1);
        send(1, &paid_in_full, 0);
        send(2, &paid_in_full, 0);
        rig_day(&rig, bounce.on - 1);
        send(1, &bounce, 1);
        rig_day(&rig, direct.on - 1);
        send(1, &direct, 2);
        send(2, &direct, 2);
        rig_day(&rig, direct.on + 1);
        send(2, &bounce, 1);
        assert_int_equal(earned(1), resumes ? 27500 : 0);
        assert_int_equal(earned(2), earned(1));
        end();
    }
}

static void costs_move_to_the_payment_that_stands(void **state)
{
    struct tl_commission_terms terms = all_terms[0];

    (void)state;
    terms.costs_first = true;
    begin(&terms, TL_RULES_NEWEST);
    debt_open(1);
    rig_day(&rig, START + 9);
    send(1, &(struct fact){TL_ENTRY_PAYMENT, START + 1, 2000, NORTH, 0}, 0);
    rig_send(&rig, NORTH, TL_ENTRY_CHARGE, 1, START + 2, "costs",
             &(struct tl_body_charge){
                 .bucket = TL_BUCKET_COST, .amount_minor = 6000, .due_on = START + 2});
    send(1, &(struct fact){TL_ENTRY_PAYMENT, START + 3, 6000, NORTH, 0}, 1);
    send(1, &(struct fact){TL_ENTRY_PAYMENT, START + 4, 10000, NORTH, 0}, 2);
    assert_int_equal(earned(1), 550 + 2750);
    send(1, &(struct fact){TL_ENTRY_PAYMENT_REVERSAL, START + 5, 0, NORTH, 1}, 3);
    assert_int_equal(earned(1), 550 + 1100);
    assert_int_equal(rig_case(&rig, 1).advanced_minor, 0);
    end();
}

static void what_the_case_cannot_repeat_raises_an_alert(void **state)
{
    (void)state;
    begin(&all_terms[0], TL_RULES_NEWEST);
    debt_open(1);
    rig_day(&rig, START + 9);
    send(1, &paid_in_full, 0);
    for (uint32_t i = 0; i < 130; i++) /* the timeline keeps fewer */
        rig_send(&rig, CITY, TL_ENTRY_RECORD, 1, START + 10, NULL, &(union tl_body){0});
    send(1, &lower_list, 1);
    assert_int_equal(alerts, 1);
    end();
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_correction_is_on_the_next_statement),
        cmocka_unit_test(an_undone_list_gives_the_commission_back),
        cmocka_unit_test(a_credit_after_the_payment_takes_no_commission),
        cmocka_unit_test(a_recall_counts_from_its_date),
        cmocka_unit_test(a_replacement_earns_before_its_bounce_is_known),
        cmocka_unit_test(costs_move_to_the_payment_that_stands),
        cmocka_unit_test(what_the_case_cannot_repeat_raises_an_alert),
        cmocka_unit_test(commission_is_the_same_in_any_order),
        cmocka_unit_test(fees_are_the_same_in_any_order),
    };

    if (argc > 1)
        histories = (uint32_t)strtoul(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
