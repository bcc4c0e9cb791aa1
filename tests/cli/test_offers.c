/* The menu against the contract.  Over random menus, balances and states: each offer that is drawn
 * up is accepted and adds up, what lies outside is denied, and a plan goes as a simple model says,
 * also when payments are told late or come back.
 *
 *   test_offers [HISTORIES [SEED]] */
#include "offers/offers.h"
#include "shipped.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { CASES = 10, TODAY = SHIPPED_START };

static struct {
    struct rig rig;
    struct tl_policy policy;
    struct tl_facets facets;
    struct tl_offers offers;
    uint64_t random, seed, histories;
    int32_t today;
    uint32_t payments;
    uint32_t seen[7];
} t = {.seed = 1, .histories = 24};
enum { SAW_PLAN, SAW_CUSTOM, SAW_SETTLED, SAW_CLOSED, SAW_COMPLETED, SAW_BROKEN, SAW_DEFERRED };

static int32_t roll(int64_t sides)
{
    t.random ^= t.random << 13;
    t.random ^= t.random >> 7;
    t.random ^= t.random << 17;
    return (int32_t)((t.random >> 16) % (uint64_t)sides);
}

static void begin(const struct tl_menu *menu)
{
    shipped_load(&t.policy, "us-consumer");
    if (menu != NULL)
        t.policy.menu = *menu;
    shipped_open(&t.rig, 1);
    rig_publish(&t.rig, &t.policy);
    t.today = TODAY;
}

static void end(void)
{
    rig_books(&t.rig);
    rig_close(&t.rig);
}

/* True: it was not denied. */
static bool sent(uint32_t no, enum tl_type type, const void *body)
{
    const uint32_t before = rig_case(&t.rig, no).denials;

    rig_send(&t.rig, CITY, type, no, t.today, NULL, body);
    return rig_case(&t.rig, no).denials == before;
}

static void open_debt(uint32_t no, int32_t days_late, int64_t minor)
{
    struct tl_body_agreement debt = shipped_debt(&t.policy, TODAY - days_late, minor);

    debt.opened_on = debt.due_on - 30;
    rig_send(&t.rig, CITY, TL_ENTRY_AGREEMENT, no, TODAY, NULL, &debt);
}

static void reach(int32_t day)
{
    if (day > t.today)
        rig_day(&t.rig, day - 1);
    t.today = day > t.today ? day : t.today;
}

static void pay_on(uint32_t no, int32_t day, int64_t minor)
{
    char name[16];

    (void)snprintf(name, sizeof name, "p%u", t.payments++);
    rig_pay(&t.rig, no, day, name, minor);
}

static void return_last(uint32_t no, int32_t day)
{
    char name[16];

    (void)snprintf(name, sizeof name, "p%u", t.payments - 1u);
    rig_send(
        &t.rig, CITY, TL_ENTRY_PAYMENT_REVERSAL, no, day, NULL,
        &(struct tl_body_reversal){.payment = tl_bytes_str(name), .reason = TL_REVERSAL_BOUNCED});
}

static const struct tl_offers *draw(uint32_t no)
{
    const struct tl_case c = rig_case(&t.rig, no);

    tl_facets_read(&t.facets, c.facets);
    t.facets.fixes = tl_law_fixes(TL_RULES_NEWEST);
    tl_offers_draw(&t.offers, &(struct tl_outlook_case){&t.policy, &t.facets}, &c, t.today);
    return &t.offers;
}

static bool taken(uint32_t no, struct tl_offer offer)
{
    union tl_body body;
    const uint16_t type = tl_offer_entry(&offer, rig_case(&t.rig, no).deal == TL_DEAL_PLAN, &body);

    return sent(no, (enum tl_type)type, &body);
}

static int64_t owed(uint32_t no)
{
    const struct tl_case c = rig_case(&t.rig, no);

    return tl_case_balance(&c);
}

/* ---- random histories ---- */

static struct tl_menu random_menu(void)
{
    struct tl_menu menu = {.installment_count = (uint8_t)(1 + roll(4)),
                           .steps = (uint8_t)(1 + roll(7)),
                           .smallest_minor = 100 + roll(5000),
                           .first_within_days = (uint8_t)roll(40),
                           .grace_days = (uint8_t)roll(4),
                           .misses = (uint8_t)(1 + roll(3)),
                           .moves = (uint8_t)roll(3),
                           .move_days = (uint8_t)roll(15),
                           .tries = 2,
                           .settle_percent = (uint8_t)(1 + roll(99)),
                           .settle_after_days = (uint16_t)roll(100),
                           .pause_days = 30};

    for (uint32_t i = 0, count = 1; i < menu.installment_count; i++)
        menu.installments[i] = (uint8_t)(count += 1u + (uint32_t)roll(3));
    return menu;
}

static void check_sum(const struct tl_offer *offer)
{
    int64_t sum = 0;

    for (uint32_t i = 0; i < offer->parts; i++) {
        const int64_t amount = tl_offer_part(offer, i).amount_minor;

        assert_in_range(amount, 1,
                        i == 0 && offer->extras.down_minor != 0 ? offer->extras.down_minor
                                                                : offer->part_minor);
        assert_true(i == 0 || tl_offer_part(offer, i).due_on > tl_offer_part(offer, i - 1).due_on);
        sum += amount;
    }
    assert_int_equal(sum + offer->forgiven_minor, t.offers.owed_minor);
}

static void check_outside(uint32_t no, const struct tl_offer *offer)
{
    struct tl_offer wrong[] = {*offer, *offer, *offer, *offer, *offer};

    wrong[0].total_minor++;
    wrong[1].total_minor--;
    wrong[2].first_on = t.today + t.policy.menu.first_within_days + 1;
    wrong[3].first_on = t.today - 1;
    wrong[4].part_minor = t.offers.least_minor[offer->step] - 1;
    for (uint32_t i = 0; i < (offer->settles ? 4u : 5u); i++)
        assert_false(taken(no, wrong[i]));
}

/* Each listed plan in turn; the last one stays. */
static void check_listed(uint32_t no, const struct tl_offers *offers)
{
    for (uint32_t i = 0; i < offers->count && !offers->offer[i].settles; i++) {
        check_sum(&offers->offer[i]);
        assert_true(offers->offer[i].part_minor >= t.policy.menu.smallest_minor);
        assert_true(taken(no, offers->offer[i]));
        assert_int_equal(rig_case(&t.rig, no).deal_parts, offers->offer[i].parts);
        assert_true(sent(no, TL_ENTRY_PLAN_END, &(union tl_body){0}));
    }
}

static void close_menu(uint32_t no)
{
    static const enum tl_type facts[] = {
        TL_ENTRY_BANKRUPTCY_FILED,     TL_ENTRY_DECEASED,
        TL_ENTRY_IDTHEFT_REPORT,       TL_ENTRY_DISPUTE_OPENED,
        TL_ENTRY_ATTORNEY_REPRESENTED, TL_ENTRY_CEASE_COMMUNICATION};
    const enum tl_type fact = facts[roll(6)];
    const struct tl_offers before = *draw(no);
    union tl_body body;

    memset(&body, 0, sizeof body);
    if (fact == TL_ENTRY_BANKRUPTCY_FILED)
        body.bankruptcy.chapter = 7;
    else if (fact == TL_ENTRY_DECEASED)
        body.deceased.died_on = TODAY;
    else if (fact == TL_ENTRY_CEASE_COMMUNICATION)
        body.cease.written = true;
    (void)sent(no, fact, &body);
    assert_int_not_equal(draw(no)->closed, TL_MENU_OPEN);
    assert_int_equal(t.offers.count, 0);
    for (uint32_t i = 0; i < before.count; i++)
        assert_false(taken(no, before.offer[i]));
    t.seen[SAW_CLOSED]++;
}

static void settle(uint32_t no, struct tl_offer offer)
{
    check_sum(&offer);
    check_outside(no, &offer);
    assert_true(offer.total_minor * 100 >= owed(no) * t.policy.menu.settle_percent);
    assert_true(offer.total_minor * 100 >= owed(no) * 10); /* PM-05 */
    assert_true(taken(no, offer));
    pay_on(no, t.today, offer.total_minor);
    assert_int_equal(rig_case(&t.rig, no).stage, TL_STAGE_SETTLED);
    assert_int_equal(rig_case(&t.rig, no).principal_forgiven_minor, offer.forgiven_minor);
    t.seen[SAW_SETTLED]++;
}

/* The model: one installment each period until all is paid, or too many were missed. */
static void play(uint32_t no, const struct tl_offer *offer)
{
    int64_t left = offer->total_minor;
    uint32_t missed = 0;

    for (uint32_t i = 0; left > 0 && missed < t.policy.menu.misses; i++) {
        const bool down = left == offer->total_minor && offer->extras.down_minor != 0;
        const int64_t amount = down                       ? offer->extras.down_minor
                               : left < offer->part_minor ? left
                                                          : offer->part_minor;
        const struct tl_case c = rig_case(&t.rig, no);
        const struct tl_plan_part part = tl_plan_part_at(&c, i);
        const int32_t what = roll(7);
        /* A reversal does not bring back the plan that its payment completed. */
        const bool returned = what == 2 && amount < left;

        assert_int_equal(c.deal, TL_DEAL_PLAN);
        assert_int_equal(c.deal_parts, offer->parts + missed);
        assert_int_equal(part.due_on, tl_offer_part(offer, i).due_on);
        assert_int_equal(part.amount_minor, amount);
        reach(what <= 1 ? c.deal_next_on + 1 : part.due_on);
        if (what == 0) {
            missed++;
            continue;
        }
        pay_on(no, part.due_on, amount); /* for 1, told after it was judged missed */
        reach(c.deal_next_on + 1);
        if (returned)
            return_last(no, part.due_on); /* after it was judged kept */
        left -= returned ? 0 : amount;
        missed += returned;
    }
    assert_int_equal(owed(no), left);
    assert_int_equal(rig_case(&t.rig, no).deal, TL_DEAL_NONE);
    assert_int_equal(rig_case(&t.rig, no).deals_broken, left > 0);
    t.seen[left > 0 ? SAW_BROKEN : SAW_COMPLETED]++;
    t.seen[SAW_DEFERRED] += left == 0 && missed > 0;
}

static bool choose_custom(uint32_t no, const struct tl_offers *offers)
{
    const struct tl_plan_terms wish = {
        .part_minor = roll(offers->owed_minor / 3),
        .step = TL_STEP_MONTH,
        .first_on = t.today + roll(offers->first_until_on - t.today + 1),
        .extras = {roll(2) * roll(offers->owed_minor), t.today + roll(60),
                   (uint8_t)(roll(2) * roll(32))}};
    struct tl_offer offer;
    struct tl_offer wrong;

    if (!tl_offers_custom(offers, wish, &offer))
        return false;
    check_sum(&offer);
    wrong = offer;
    wrong.extras.second_day =
        (uint8_t)tl_date_to_civil(offer.extras.down_minor != 0 ? offer.extras.then_on
                                                               : offer.first_on)
            .day;
    assert_false(taken(no, wrong));
    assert_true(taken(no, offer));
    if (no >= CASES - 2)
        play(no, &offer);
    return true;
}

static void choose(uint32_t no)
{
    const struct tl_offers *offers = draw(no);
    struct tl_offer offer;

    assert_int_equal(offers->closed, TL_MENU_OPEN);
    check_listed(no, offers);
    if (offers->count > 0 && offers->offer[offers->count - 1u].settles && no % 3 == 0) {
        settle(no, offers->offer[offers->count - 1u]);
    } else if (no % 2 == 1 && choose_custom(no, offers)) {
        t.seen[SAW_CUSTOM]++;
    } else if (tl_offers_own(offers, roll(offers->owed_minor + 100), (enum tl_step)roll(3),
                             &offer)) {
        check_sum(&offer);
        check_outside(no, &offer);
        offer.first_on -= roll(offer.first_on - t.today + 1);
        assert_true(taken(no, offer));
        t.seen[SAW_PLAN]++;
        if (no >= CASES - 2)
            play(no, &offer);
    }
}

static void offers_are_accepted_and_plans_go_as_modeled(void **state)
{
    (void)state;
    for (uint64_t seed = t.seed; seed < t.seed + t.histories; seed++) {
        struct tl_menu menu;

        t.random = seed * UINT64_C(0x9e3779b97f4a7c15) | 1u;
        menu = random_menu();
        begin(&menu);
        for (uint32_t no = 1; no <= CASES; no++) {
            open_debt(no, roll(200), 500 + roll(roll(2) == 0 ? 20000 : 3000000));
            if (no <= 2)
                close_menu(no);
            else if (t.today == TODAY)
                choose(no);
        }
        end();
    }
    for (uint32_t i = 0; i < sizeof t.seen / sizeof t.seen[0]; i++)
        assert_true(t.seen[i] > 0);
}

/* ---- examples under the shipped menu ---- */

static void monthly(uint32_t no, int64_t part_minor, int32_t first_on)
{
    struct tl_offer offer;

    assert_true(tl_offers_own(draw(no), part_minor, TL_STEP_MONTH, &offer));
    offer.first_on = first_on;
    assert_true(taken(no, offer));
}

static void twice_a_month_keeps_both_days(void **state)
{
    static const struct tl_civil days[] = {{2027, 1, 20}, {2027, 1, 31}, {2027, 2, 15},
                                           {2027, 2, 28}, {2027, 3, 15}, {2027, 3, 31}};
    const struct tl_offer offer =
        tl_offer_plan((struct tl_plan_terms){45000,
                                             5000,
                                             TL_STEP_MONTH,
                                             tl_date_from_civil(days[0]),
                                             {20100, tl_date_from_civil(days[1]), 15}});

    (void)state;
    assert_int_equal(offer.parts, 6);
    for (uint32_t i = 0; i < offer.parts; i++) {
        assert_int_equal(tl_offer_part(&offer, i).due_on, tl_date_from_civil(days[i]));
        assert_int_equal(tl_offer_part(&offer, i).amount_minor, i == 0  ? 20100
                                                                : i < 5 ? 5000
                                                                        : 4900);
    }
}

static void the_shipped_menu(void **state)
{
    static const int64_t amounts[] = {5200, 10400, 20800, 41600, 93600};
    struct tl_offer own;

    (void)state;
    begin(NULL);
    open_debt(1, 90, 124800);
    open_debt(2, 89, 10001);
    open_debt(3, 1200, 124800);
    assert_int_equal(draw(1)->count, 5);
    for (uint32_t i = 0; i < 5; i++)
        assert_int_equal(t.offers.offer[i].part_minor, amounts[i]);
    assert_int_equal(tl_offers_closest(&t.offers, 2500, TL_STEP_WEEK)->parts, 12);
    assert_int_equal(draw(2)->count, 1); /* too young to settle, too small for six */
    assert_true(tl_offers_own(&t.offers, 5000, TL_STEP_MONTH, &own));
    assert_int_equal(own.part_minor, 5001); /* no last installment of one cent */
    assert_int_equal(draw(3)->closed, TL_MENU_BARRED);
    end();
}

static void moves_and_changes_are_limited(void **state)
{
    struct tl_offer offer;

    (void)state;
    begin(NULL);
    open_debt(1, 30, 124800);
    monthly(1, 10400, TODAY + 1);
    assert_false(sent(1, TL_ENTRY_PLAN_MOVE, &(struct tl_body_plan_move){1, TODAY + 16}));
    assert_false(sent(1, TL_ENTRY_PLAN_MOVE, &(struct tl_body_plan_move){0, TODAY + 2}));
    assert_true(sent(1, TL_ENTRY_PLAN_MOVE, &(struct tl_body_plan_move){1, TODAY + 15}));
    assert_false(sent(1, TL_ENTRY_PLAN_MOVE, &(struct tl_body_plan_move){1, TODAY + 16}));
    reach(TODAY + 19);
    assert_int_equal(rig_count(&t.rig, TL_DECISION_INSTALMENT_MISSED, 1), 0);
    reach(TODAY + 25);
    assert_int_equal(rig_count(&t.rig, TL_DECISION_PLAN_EXTENDED, 1), 1);
    pay_on(1, t.today, 4800);
    monthly(1, 5000, t.today);
    assert_int_equal(rig_case(&t.rig, 1).deal_parts, 24);
    assert_true(tl_offers_own(draw(1), 6000, TL_STEP_MONTH, &offer));
    monthly(1, 10000, t.today);
    assert_int_equal(draw(1)->closed, TL_MENU_NO_MOVES);
    assert_false(taken(1, offer));
    pay_on(1, TODAY + 2, 100); /* a rerun goes through the move and the changes */
    assert_int_equal(rig_case(&t.rig, 1).deal_moves, 3);
    assert_int_equal(rig_case(&t.rig, 1).deal_minor, 10000);
    reach(t.today + 10); /* a change gave no miss back */
    assert_int_equal(rig_count(&t.rig, TL_DECISION_PLAN_BROKEN, 1), 1);
    end();
}

static void a_miss_during_a_pause_does_not_count(void **state)
{
    (void)state;
    begin(NULL);
    open_debt(1, 30, 124800);
    monthly(1, 10400, TODAY + 1);
    assert_true(sent(1, TL_ENTRY_HARDSHIP, &(struct tl_body_hardship){0, TODAY, TODAY + 45}));
    reach(TODAY + 75);
    assert_int_equal(rig_count(&t.rig, TL_DECISION_PLAN_EXTENDED, 1), 3);
    assert_int_equal(rig_case(&t.rig, 1).deal, TL_DEAL_PLAN);
    assert_int_equal(rig_case(&t.rig, 1).deal_spare, 0);
    end();
}

static void nothing_expires_in_the_validation_period(void **state)
{
    const struct tl_body_validation notice = {.itemised_on = TODAY - 100,
                                              .itemised_minor = 124800,
                                              .now_minor = 124800,
                                              .channel = TL_CHANNEL_LETTER};
    struct tl_body_settlement offer = {80000, TODAY + 60, TL_DATE_NONE};
    int32_t until_on;

    (void)state;
    begin(NULL);
    open_debt(1, 100, 124800);
    assert_true(sent(1, TL_ENTRY_PLACEMENT_OFFER,
                     &(struct tl_body_offer){.agency = tl_bytes_str("agency-b")}));
    rig_send(&t.rig, SOUTH, TL_ENTRY_PLACEMENT_ACCEPT, 1, TODAY, NULL, &(union tl_body){0});
    rig_send(&t.rig, SOUTH, TL_ENTRY_VALIDATION_NOTICE, 1, TODAY, NULL, &notice);
    until_on = rig_case(&t.rig, 1).validation_until_on;
    assert_true(until_on > TODAY + 30);
    assert_int_equal(draw(1)->first_until_on, until_on + 1);
    offer.expires_on = until_on - 1;
    assert_false(sent(1, TL_ENTRY_SETTLEMENT_OFFER, &offer));
    offer.expires_on = until_on;
    assert_true(sent(1, TL_ENTRY_SETTLEMENT_OFFER, &offer));
    assert_int_equal(draw(1)->offer[4].total_minor, 80000); /* better than the menu's own */
    assert_true(taken(1, t.offers.offer[4]));
    end();
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_shipped_menu),
        cmocka_unit_test(twice_a_month_keeps_both_days),
        cmocka_unit_test(moves_and_changes_are_limited),
        cmocka_unit_test(a_miss_during_a_pause_does_not_count),
        cmocka_unit_test(nothing_expires_in_the_validation_period),
        cmocka_unit_test(offers_are_accepted_and_plans_go_as_modeled)};

    if (argc > 1)
        t.histories = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        t.seed = strtoull(argv[2], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
