/* Sales of debts, and contacts with who owes them. */
#include "script.h"

#include "tl/debt_facts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static const struct tl_body_answer plain; /* no reason given */
static const struct tl_body_person whom = {.debtor = 0};

static void open_overdue(struct rig *rig)
{
    rig_open(rig, 0, 1);
    rig_fines(rig, false);
    rig_agreement(rig, 1, 10000, 3600);
    rig_notice(rig, 1, 10010, TL_NOTICE_SERVED);
    rig_day(rig, 10100);
}

static void sell(struct rig *rig, const char *buyer)
{
    struct tl_body_sale body = {tl_bytes_str(buyer), TL_BYTES_NONE, false};

    rig_send(rig, CITY, TL_ENTRY_DEBT_SALE, 1, 10101, NULL, &body);
}

struct bought {
    uint16_t currency;
    uint8_t debt_class;
    int64_t principal_minor;
};
static const struct bought as_sold = {978, TL_DEBT_PUBLIC, 7400};

static void reopen_for(struct rig *rig, uint32_t member, uint32_t case_no,
                       const struct bought *what)
{
    struct tl_body_agreement body = {.debt_id = rig_id(1),
                                     .currency = what->currency,
                                     .debt_class = what->debt_class,
                                     .policy = tl_bytes_str("fines"),
                                     .opened_on = 10102,
                                     .due_on = 10102,
                                     .principal_minor = what->principal_minor};

    rig_send(rig, member, TL_ENTRY_AGREEMENT, case_no, 10102, NULL, &body);
}

static void reopen_as(struct rig *rig, uint32_t member, uint32_t case_no)
{
    reopen_for(rig, member, case_no, &as_sold);
}

static void a_debt_changes_its_owner(void **state)
{
    struct tl_id stranger = rig_id(7);
    struct tl_case c;
    struct rig rig;

    (void)state;
    open_overdue(&rig);
    sell(&rig, "buyer");
    rig_send(&rig, CITY, TL_ENTRY_DEBT_SALE_ACCEPT, 1, 10102, NULL, &plain); /* not the buyer */
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), 1);
    rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, 1, 10102, NULL, &plain);
    c = rig_case(&rig, 1);
    assert_int_equal(c.stage, TL_STAGE_SOLD);
    assert_int_equal(tl_case_balance(&c), 0);
    assert_int_equal(c.sold_minor, 7400);
    rig_books(&rig);
    reopen_as(&rig, CITY, 7);
    assert_int_equal(tl_case_load(&c, rig.state, &stranger), TL_ERR_NOT_FOUND);
    reopen_as(&rig, BUYER, 8);
    c = rig_case(&rig, 8);
    assert_int_equal(c.owner, BUYER);
    assert_int_equal(c.commenced_on, 10060); /* as it was */
    rig_day(&rig, 10200);
    assert_int_equal(rig_case(&rig, 8).stage, TL_STAGE_OVERDUE);
    assert_int_equal(rig_case(&rig, 8).commenced_on, 10060);
    rig_books(&rig);
    rig_close(&rig);
}

static void what_may_not_be_sold(void **state)
{
    struct rig rig;

    (void)state;
    open_overdue(&rig);
    sell(&rig, "nobody");
    sell(&rig, "city");
    sell(&rig, "agency-a");
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), 3);
    sell(&rig, "buyer");
    /* Stolen identity comes to light before the buyer accepts. */
    rig_send(&rig, CITY, TL_ENTRY_IDTHEFT_BLOCK, 1, 10101, NULL, &whom);
    rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, 1, 10102, NULL, &plain);
    sell(&rig, "buyer");
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), 5);
    rig_send(&rig, BUREAU, TL_ENTRY_IDTHEFT_RESCIND, 1, 10102, NULL, &whom);
    rig_pay(&rig, 1, 10103, "all", 7400);
    sell(&rig, "buyer");
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), 6);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_PAID);
    rig_close(&rig);
}

static void contacts_are_counted_and_judged(void **state)
{
    struct tl_body_contact call = {TL_CHANNEL_CALL, 0, 0, TL_CONTACT_CONVERSATION, 0, 0, 0};
    struct tl_body_cease wrote = {true, tl_bytes_str("letter"), 0};
    struct tl_case c;
    struct rig rig;

    (void)state;
    open_overdue(&rig);
    rig_send(&rig, CITY, TL_ENTRY_CONTACT_ATTEMPT, 1, 10101, NULL, &call);
    rig_send(&rig, CITY, TL_ENTRY_CONTACT_INBOUND, 1, 10102, NULL, &call);
    rig_send(&rig, CITY, TL_ENTRY_CEASE_COMMUNICATION, 1, 10103, NULL, &wrote);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), 0);
    call.outcome = TL_CONTACT_NO_ANSWER;
    rig_send(&rig, CITY, TL_ENTRY_CONTACT_ATTEMPT, 1, 10104, NULL, &call);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), 1);
    call.purpose = TL_PURPOSE_TERMINATE; /* one of the three exceptions */
    rig_send(&rig, CITY, TL_ENTRY_CONTACT_ATTEMPT, 1, 10105, NULL, &call);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), 1);
    rig_send(&rig, CITY, TL_ENTRY_ATTORNEY_REPRESENTED, 1, 10106, NULL, &whom);
    rig_send(&rig, CITY, TL_ENTRY_CONTACT_ATTEMPT, 1, 10107, NULL, &call);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), 2);
    call.person = TL_PERSON_ATTORNEY;
    rig_send(&rig, CITY, TL_ENTRY_CONTACT_ATTEMPT, 1, 10108, NULL, &call);
    c = rig_case(&rig, 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), 2);
    assert_int_equal(c.contacts, 5);
    assert_int_equal(c.conversations, 2);
    assert_int_equal(c.inbound, 1);
    assert_int_equal(c.talked_on, 10102);
    rig_close(&rig);
}

/* What a court dismissed for good is not sued on by a buyer either. */
static void a_barred_suit_is_sold_barred(void **state)
{
    const struct tl_body_suit suit = {tl_bytes_str("court"), 0};
    const struct tl_body_dismissal for_good = {true};
    const struct tl_id second = rig_id(9);
    struct tl_case c;
    struct rig rig;

    (void)state;
    open_overdue(&rig);
    rig_send(&rig, CITY, TL_ENTRY_SUIT_FILED, 1, 10101, NULL, &suit);
    rig_send(&rig, CITY, TL_ENTRY_DISMISSED, 1, 10101, NULL, &for_good);
    sell(&rig, "buyer");
    rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, 1, 10102, NULL, &plain);
    reopen_as(&rig, BUYER, 8);
    assert_true(rig_case(&rig, 8).suit_barred);
    reopen_as(&rig, BUYER, 9); /* one debt, one case */
    assert_int_equal(tl_case_load(&c, rig.state, &second), TL_ERR_NOT_FOUND);
    rig_close(&rig);
}

/* 7,400 were sold: the buyer owns no more, does not own dollars, and does not get rid of
 * the rules for consumers by another name for the debt. */
static void no_more_is_owed_than_was_sold(void **state)
{
    static const struct bought other[] = {
        {978, TL_DEBT_PUBLIC, 7401}, {840, TL_DEBT_PUBLIC, 7400}, {978, TL_DEBT_COMMERCIAL, 7400}};
    struct tl_id bought = rig_id(8);
    struct tl_case c;
    struct rig rig;

    (void)state;
    open_overdue(&rig);
    sell(&rig, "buyer");
    rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, 1, 10102, NULL, &plain);
    for (size_t i = 0; i < sizeof other / sizeof *other; i++) {
        reopen_for(&rig, BUYER, 8, &other[i]);
        assert_int_equal(tl_case_load(&c, rig.state, &bought), TL_ERR_NOT_FOUND);
    }
    reopen_for(&rig, BUYER, 8, &as_sold); /* none used up the one case it may open */
    assert_int_equal(rig_case(&rig, 8).principal_minor, 7400);
    rig_books(&rig);
    rig_close(&rig);
}

/* Timers run in slices: the seller's case still has a hold of yesterday when the buyer opens
 * its own, which has none, as it had none had the slice been longer. */
static void what_is_over_is_not_handed_on(void **state)
{
    const struct tl_body_hardship ill = {.from_on = 10000, .until_on = 10005};
    const struct tl_body_sale sale = {tl_bytes_str("buyer"), TL_BYTES_NONE, false};
    struct tl_body_agreement bought = {.debt_class = TL_DEBT_PUBLIC,
                                       .currency = 978,
                                       .policy = tl_bytes_str("fines"),
                                       .opened_on = 10006,
                                       .due_on = 10060,
                                       .principal_minor = 3600};
    uint32_t last = 1; /* in the order of the timers */
    struct rig rig;

    (void)state;
    rig_open(&rig, 1, 1);
    rig_fines(&rig, false);
    for (uint32_t no = 1; no <= 8; no++) {
        struct tl_id id = rig_id(no);

        bought.debt_id = rig_id(last);
        last = memcmp(id.b, bought.debt_id.b, sizeof id.b) > 0 ? no : last;
        rig_agreement(&rig, no, 10000, 3600);
        rig_send(&rig, CITY, TL_ENTRY_HARDSHIP, no, 10000, NULL, &ill);
    }
    bought.debt_id = rig_id(last);
    rig_send(&rig, CITY, TL_ENTRY_DEBT_SALE, last, 10003, NULL, &sale);
    rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, last, 10003, NULL, &plain);
    rig_day(&rig, 10005);
    rig_send(&rig, BUYER, TL_ENTRY_AGREEMENT, 9, 10006, NULL, &bought);
    assert_int_equal(rig_case(&rig, last).holds, 1u << TL_HOLD_HARDSHIP);
    assert_int_equal(rig_case(&rig, 9).holds, 0);
    /* Nor does one end there: the only alert says that the buyer copied the policy. */
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, 9), 1);
    rig_close(&rig);
}

/* ---- a debt that goes on as it was sold ---- */

enum { START = 10000, TWIN = 100 };
static struct tl_policy policy;

/* Both owners follow a policy whose only rule, if any, charges a late fee. */
static void open_plain(struct rig *rig, bool late_fee)
{
    rig_open(rig, 0, 1);
    tl_policy_init(&policy);
    (void)snprintf(policy.name, sizeof policy.name, "fines");
    (void)snprintf(policy.title, sizeof policy.title, "plain");
    if (late_fee) {
        struct tl_rule *fee = rig_rule(&policy, "fee", TL_ACTION_ASSESS_FEE);

        fee->anchor = TL_FEATURE_DUE_ON;
        fee->days = 10;
        fee->bucket = TL_BUCKET_FEE;
        fee->amount_minor = 500;
    }
    rig_publish(rig, &policy);
    rig_publish_by(rig, BUYER, &policy);
    rig_day(rig, START - 1);
}

static void offer_and_accept(struct rig *rig, uint32_t no, int32_t on)
{
    const uint32_t seller = rig_case(rig, no).owner;

    rig_send(rig, seller, TL_ENTRY_DEBT_SALE, no, on, NULL,
             &(struct tl_body_sale){.buyer = tl_bytes_str(seller == CITY ? "buyer" : "city")});
    rig_send(rig, seller == CITY ? BUYER : CITY, TL_ENTRY_DEBT_SALE_ACCEPT, no, on, NULL, &plain);
}

/* The next case of the debt has the next number.  Its stated due date must count for nothing. */
static void open_as_sold(struct rig *rig, uint32_t sold, int32_t on)
{
    const struct tl_case c = rig_case(rig, sold);

    rig_send(rig, c.sale_to, TL_ENTRY_AGREEMENT, sold + 1u, on, NULL,
             &(struct tl_body_agreement){.debt_id = c.debt_id,
                                         .jurisdiction = tl_bytes_str("IT"),
                                         .debt_class = TL_DEBT_PUBLIC,
                                         .currency = 978,
                                         .policy = tl_bytes_str("fines"),
                                         .opened_on = on,
                                         .due_on = on + 30});
}

static void pay(struct rig *rig, uint32_t no, int32_t on, int64_t minor)
{
    char name[16];

    (void)snprintf(name, sizeof name, "p%d", (int)on);
    rig_send(rig, rig_case(rig, no).owner, TL_ENTRY_PAYMENT, no, on, NULL,
             &(struct tl_body_payment){tl_bytes_str(name), minor, TL_PAY_OTHER});
}

static void give_schedule(struct rig *rig, uint32_t no)
{
    struct tl_body_schedule body = {.rows.count = 0};
    uint8_t room[512];
    struct tl_buf buf = tl_buf(room, sizeof room);

    for (int32_t i = 0; i < 12; i++)
        tl_list_add(&body.rows, &buf, &tl_schedule_row_record,
                    &(struct tl_schedule_row){START + 60 + 30 * i, 10000, 300, 50});
    rig_send(rig, CITY, TL_ENTRY_SCHEDULE, no, START, NULL, &body);
}

/* 0: interest whose rate changes later.  1: installments.  2: a judgment.  3: nothing but costs. */
static void give_terms(struct rig *rig, uint32_t no, uint64_t kind, uint32_t rate_bp)
{
    rig_agreement(rig, no, START, 120000);
    if (kind == 0) {
        rig_terms(rig, no, START, rate_bp);
        rig_send(rig, CITY, TL_ENTRY_RATE_CHANGE, no, START, NULL,
                 &(struct tl_body_rate){.rate_bp = rate_bp / 2u, .from_on = START + 200});
    } else if (kind == 1) {
        give_schedule(rig, no);
    } else if (kind == 2) {
        rig_send(rig, CITY, TL_ENTRY_SUIT_FILED, no, START, NULL,
                 &(struct tl_body_suit){tl_bytes_str("court"), 0});
        rig_send(rig, CITY, TL_ENTRY_JUDGMENT, no, START, NULL,
                 &(struct tl_body_judgment){120000, 9000, 2000, 30000, 0, rate_bp});
    } else {
        rig_send(rig, CITY, TL_ENTRY_CHARGE, no, START, NULL,
                 &(struct tl_body_charge){TL_BUCKET_COST, 7000, START, 0, tl_bytes_str("4")});
    }
}

/* Each sale drops what is less than a cent of interest. */
static void assert_twins(struct rig *rig, uint32_t no, int32_t closed_on)
{
    const struct tl_case twin = rig_case(rig, TWIN);
    const struct tl_case c = rig_case(rig, no);
    const int64_t less = tl_case_owed(&twin, closed_on) - tl_case_owed(&c, closed_on);

    assert_in_range(less, 0, twin.segments.count != 0 ? no : 0);
    assert_in_range(twin.principal_minor - c.principal_minor, 0, no);
    assert_int_equal(c.fee_minor, twin.fee_minor);
    assert_int_equal(c.due_on, twin.due_on);
    assert_int_equal(c.advance_minor, twin.advance_minor);
    assert_int_equal(tl_case_last_paid_on(&c), tl_case_last_paid_on(&twin));
    assert_int_equal(c.legal, twin.legal);
    assert_int_equal(c.judged_on, twin.judged_on);
}

/* The oracle is a twin of the debt that gets the same payments, and is never sold. */
static void a_debt_owes_the_same_whoever_owns_it(void **state)
{
    (void)state;
    for (uint64_t run = 1; run <= 24; run++) {
        uint64_t seed = run * 0x9e3779b97f4a7c15u;
        const uint32_t rate_bp = 100u + (uint32_t)script_roll(&seed, 2900);
        int32_t today = START;
        uint32_t no = 1;
        struct rig rig;

        print_message("run %u\n", (unsigned)run);
        open_plain(&rig, false);
        give_terms(&rig, no, run % 4u, rate_bp);
        give_terms(&rig, TWIN, run % 4u, rate_bp);
        for (uint32_t round = 0; round < 10; round++) {
            const bool sells = round == 1 || script_roll(&seed, 3) == 0;

            if (sells)
                offer_and_accept(&rig, no, today);
            today += 1 + (int32_t)script_roll(&seed, 60); /* a buyer may open its case late */
            rig_day(&rig, today - 1);
            if (sells)
                open_as_sold(&rig, no++, today);
            if (script_roll(&seed, 2) == 0) {
                const int64_t minor = 1 + (int64_t)script_roll(&seed, 11000);

                pay(&rig, no, today, minor);
                pay(&rig, TWIN, today, minor);
            }
            assert_twins(&rig, no, today - 1);
        }
        assert_int_equal(rig_count(&rig, TL_DECISION_TITLE_PASSED, no), no - 1u);
        assert_int_equal(rig_count(&rig, TL_DECISION_BALANCE_BOUGHT, no), 1);
        rig_books(&rig);
        rig_close(&rig);
    }
}

static void a_late_fee_is_not_charged_again(void **state)
{
    struct rig rig;

    (void)state;
    open_plain(&rig, true);
    rig_agreement(&rig, 1, START, 3600);
    rig_day(&rig, START + 100);
    offer_and_accept(&rig, 1, START + 101);
    open_as_sold(&rig, 1, START + 101);
    rig_day(&rig, START + 200);
    assert_int_equal(rig_case(&rig, 2).principal_minor, 3600);
    assert_int_equal(rig_case(&rig, 2).fee_minor, 500);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_SOLD, CITY), 4100);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_RECEIVABLE, CITY), 0);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_RECEIVABLE, BUYER), 4100);
    rig_close(&rig);
}

static void an_offer_that_has_ended_cannot_be_accepted(void **state)
{
    struct rig rig;

    (void)state;
    open_overdue(&rig);
    sell(&rig, "buyer");
    rig_send(&rig, CITY, TL_ENTRY_DEBT_SALE_DECLINE, 1, 10101, NULL, &plain);
    rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_WITHDRAW, 1, 10101, NULL, &plain);
    assert_true(rig_case(&rig, 1).for_sale);
    for (uint32_t by = CITY; by <= BUYER; by += BUYER) {
        sell(&rig, "buyer");
        rig_send(&rig, by, by == CITY ? TL_ENTRY_DEBT_SALE_WITHDRAW : TL_ENTRY_DEBT_SALE_DECLINE, 1,
                 10101, NULL, &plain);
        rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, 1, 10102, NULL, &plain);
        assert_false(rig_case(&rig, 1).for_sale);
        assert_int_not_equal(rig_case(&rig, 1).stage, TL_STAGE_SOLD);
    }
    offer_and_accept(&rig, 1, 10102);
    rig_send(&rig, CITY, TL_ENTRY_DEBT_SALE_WITHDRAW, 1, 10102, NULL, &plain);
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), 5);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_SOLD);
    rig_close(&rig);
}

static void the_chain_of_title_has_an_end(void **state)
{
    struct rig rig;

    (void)state;
    open_plain(&rig, false);
    rig_agreement(&rig, 1, START, 3600);
    for (uint32_t no = 1; no <= TL_SALES_MAX; no++) {
        offer_and_accept(&rig, no, START);
        open_as_sold(&rig, no, START);
    }
    offer_and_accept(&rig, TL_SALES_MAX + 1u, START);
    assert_int_equal(rig_count(&rig, TL_DECISION_TITLE_PASSED, TL_SALES_MAX + 1u), TL_SALES_MAX);
    assert_int_equal(rig_case(&rig, TL_SALES_MAX + 1u).principal_minor, 3600);
    rig_close(&rig);
}

static void older_rules_add_nothing(void **state)
{
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_rules(&rig, 17);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, START, 3600);
    offer_and_accept(&rig, 1, START);
    open_as_sold(&rig, 1, START);
    assert_int_equal(rig_case(&rig, 2).principal_minor, 0);
    assert_int_equal(rig_count(&rig, TL_DECISION_TITLE_PASSED, 2), 0);
    rig_close(&rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_debt_changes_its_owner),
        cmocka_unit_test(what_may_not_be_sold),
        cmocka_unit_test(contacts_are_counted_and_judged),
        cmocka_unit_test(a_barred_suit_is_sold_barred),
        cmocka_unit_test(no_more_is_owed_than_was_sold),
        cmocka_unit_test(what_is_over_is_not_handed_on),
        cmocka_unit_test(a_debt_owes_the_same_whoever_owns_it),
        cmocka_unit_test(a_late_fee_is_not_charged_again),
        cmocka_unit_test(an_offer_that_has_ended_cannot_be_accepted),
        cmocka_unit_test(the_chain_of_title_has_an_end),
        cmocka_unit_test(older_rules_add_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
