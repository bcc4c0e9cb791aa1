/* Policies and scorecards belong to their publisher: nobody else changes what an owner's debts get.
 */
#include "rig.h"

#include "tl/policy_choice.h"
#include "tl/scorecard.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NO_SCORE 0

static struct rig rig;
static struct tl_policy policy;
static uint32_t cases;
static int32_t today;

static int open_ledger(void **state)
{
    (void)state;
    rig_open(&rig, 0, 1);
    cases = 0;
    today = 10000;
    return 0;
}

static int close_ledger(void **state)
{
    (void)state;
    rig_close(&rig);
    return 0;
}

/* Whether the ledger accepted the entry. */
static bool write_one(uint32_t member, enum tl_type type, uint32_t case_no, const void *body)
{
    const uint32_t before = rig.decisions;

    rig_send(&rig, member, type, case_no, today, NULL, body);
    rig_flush(&rig);
    assert_int_equal(rig.last, TL_OK);
    for (uint32_t i = before; i < rig.decisions; i++)
        if (rig.decision[i].type == TL_DECISION_DENIED)
            return false;
    return true;
}

/* It scores a debt on its due day.  The title differs by publisher, and so does the hash. */
static bool publish(uint32_t member, uint32_t version, struct tl_hash *hash)
{
    static uint8_t bytes[TL_POLICY_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    tl_policy_init(&policy);
    strcpy(policy.name, "cards");
    policy.title[0] = (char)('a' + member);
    policy.version = version;
    policy.law[policy.law_count++] =
        (struct tl_law_row){TL_LAW_JU_01, "IT", 0, TL_DATE_NONE, "for the test", {0}};
    rig_rule(&policy, "score", TL_ACTION_SCORE)->anchor = TL_FEATURE_DUE_ON;
    assert_true(tl_policy_encode(&policy, &out));
    tl_policy_hash(hash, tl_buf_bytes(&out));
    return write_one(member, TL_ENTRY_POLICY_PUBLISH, 0,
                     &(struct tl_body_policy){tl_buf_bytes(&out)});
}

static struct tl_hash published(uint32_t member, uint32_t version)
{
    struct tl_hash hash;

    assert_true(publish(member, version, &hash));
    return hash;
}

/* It gives every debt the same score. */
static bool publish_card(uint32_t member, uint32_t version, int32_t score)
{
    static uint8_t bytes[TL_SCORE_BYTES_MAX];
    static struct tl_scorecard card;
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    card = (struct tl_scorecard){
        .name = "flat", .version = version, .base = score, .features = 1, .bands = 1};
    strcpy(card.feature[0].name, "days_past_due");
    card.feature[0].bins = 2;
    assert_true(tl_scorecard_check(&card));
    assert_true(tl_scorecard_encode(&card, &out));
    return write_one(member, TL_ENTRY_SCORECARD_PUBLISH, 0,
                     &(struct tl_body_scorecard){tl_bytes_str("cards"), tl_buf_bytes(&out), false});
}

/* The case's number, or 0 if it was denied.  `bought` is the number of the seller's case, or 0. */
static uint32_t open_debt(uint32_t owner, uint32_t bought)
{
    struct tl_body_agreement body = {.debt_class = TL_DEBT_PUBLIC,
                                     .product = tl_bytes_str("fine"),
                                     .jurisdiction = tl_bytes_str("IT"),
                                     .currency = 978,
                                     .policy = tl_bytes_str("cards"),
                                     .opened_on = today,
                                     .due_on = today + 1,
                                     .principal_minor = 5000};

    if (bought != 0)
        body.debt_id = rig_id(bought);
    return write_one(owner, TL_ENTRY_AGREEMENT, ++cases, &body) ? cases : 0;
}

static void assert_follows(uint32_t case_no, struct tl_hash hash)
{
    assert_memory_equal(rig_case(&rig, case_no).policy.b, hash.b, sizeof hash.b);
}

static int64_t score_of_new_debt(uint32_t owner)
{
    const uint32_t case_no = open_debt(owner, 0);

    today += 3;
    rig_day(&rig, today - 1);
    return rig_case(&rig, case_no).score;
}

static bool move(uint32_t owner, uint32_t case_no, struct tl_hash to)
{
    return write_one(owner, TL_ENTRY_POLICY_MOVE, case_no, &(struct tl_body_policy_move){to});
}

static void two_owners_publish_one_name(void **state)
{
    const struct tl_hash city = published(CITY, 1);
    const struct tl_hash buyer = published(BUYER, 1);
    const uint32_t first = open_debt(CITY, 0);
    const struct tl_hash agency = published(NORTH, UINT32_MAX);
    struct tl_hash next;

    (void)state;
    assert_follows(first, city);
    assert_follows(open_debt(BUYER, 0), buyer);
    assert_follows(open_debt(CITY, 0), city);
    assert_false(move(CITY, first, agency));
    assert_false(publish(CITY, 1, &next));
    next = published(CITY, 2);
    assert_false(move(BUYER, 2, next));
    assert_true(move(CITY, first, next));
    assert_follows(open_debt(BUYER, 0), buyer);
    for (uint32_t i = 1; i <= cases; i++)
        assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, i), 0);
}

static void an_owner_without_one_keeps_its_first_copy(void **state)
{
    struct tl_hash copied;
    struct tl_hash later;
    uint32_t first;

    (void)state;
    assert_int_equal(open_debt(BUYER, 0), 0);
    (void)published(CITY, 1);
    (void)published(NORTH, 7);
    copied = published(CITY, 5);
    assert_true(publish_card(CITY, 3, 600));
    first = open_debt(BUYER, 0);
    assert_follows(first, copied);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, first), 1);
    later = published(CITY, 6);
    assert_true(publish_card(CITY, 4, 100));
    assert_false(move(BUYER, first, later));
    assert_int_equal(score_of_new_debt(BUYER), 600);
    assert_follows(cases, copied);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, cases), 0);
    /* The copies' numbers are not the owner's. */
    assert_true(move(BUYER, first, published(BUYER, 1)));
    assert_true(publish_card(BUYER, 1, 700));
    assert_int_equal(score_of_new_debt(BUYER), 700);
    assert_int_equal(score_of_new_debt(CITY), 100);
}

static void a_buyer_copies_from_its_seller(void **state)
{
    const struct tl_body_sale sale = {.buyer = tl_bytes_str("buyer")};
    union tl_body nothing;
    struct tl_hash sellers;
    uint32_t sold;

    (void)state;
    memset(&nothing, 0, sizeof nothing);
    (void)published(NORTH, 1);
    sellers = published(CITY, 1);
    sold = open_debt(CITY, 0);
    assert_true(write_one(CITY, TL_ENTRY_DEBT_SALE, sold, &sale));
    assert_true(write_one(BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, sold, &nothing));
    assert_follows(open_debt(BUYER, sold), sellers);
}

static void a_scorecard_scores_only_its_publishers_debts(void **state)
{
    (void)state;
    (void)published(CITY, 1);
    assert_false(publish_card(NORTH, 9, 1));
    assert_true(publish_card(BUYER, 9, 2));
    assert_int_equal(score_of_new_debt(CITY), NO_SCORE);
    assert_true(publish_card(CITY, 1, 600));
    assert_false(publish_card(CITY, 1, 601));
    assert_int_equal(score_of_new_debt(CITY), 600);
    assert_int_equal(score_of_new_debt(BUYER), 2);
}

static void what_older_rules_published_is_frozen(void **state)
{
    struct tl_hash frozen;
    struct tl_hash own;
    uint32_t old;

    (void)state;
    rig_rules(&rig, 15);
    (void)published(CITY, 1);
    frozen = published(NORTH, UINT32_MAX);
    assert_true(publish_card(NORTH, UINT32_MAX, 300));
    old = open_debt(CITY, 0);
    assert_follows(old, frozen);
    assert_false(publish(CITY, 2, &own));

    rig_rules(&rig, 16);
    (void)published(SOUTH, 3);
    assert_int_equal(score_of_new_debt(CITY), 300);
    assert_follows(cases, frozen);
    own = published(CITY, 2);
    assert_true(publish_card(CITY, 1, 600));
    assert_true(move(CITY, old, own));
    assert_int_equal(score_of_new_debt(CITY), 600);
    assert_follows(cases, own);
    assert_int_equal(score_of_new_debt(BUYER), 300);
    assert_follows(cases, frozen);
}

/* Once an owner has a debt, only its own publications change what the next one gets. */
static void random_publications_reach_only_their_publisher(void **state)
{
    uint64_t random = 60;

    for (uint32_t round = 0; round < 8; round++) {
        struct tl_hash expected[RIG_MEMBERS];
        uint32_t version[RIG_MEMBERS] = {0};
        bool settled[RIG_MEMBERS] = {false};
        uint32_t first = RIG_MEMBERS;

        for (uint32_t step = 0; step < 40; step++) {
            random = random * UINT64_C(6364136223846793005) + 1442695040888963407u;
            const uint32_t member = (uint32_t)(random >> 33) % RIG_MEMBERS;
            const uint32_t number = 1 + (uint32_t)(random >> 40) % 9u;
            struct tl_hash hash;

            if ((member == CITY || member == BUYER) && (random >> 60) < 12 && first < RIG_MEMBERS) {
                expected[member] = expected[settled[member] ? member : first];
                settled[member] = true;
                assert_follows(open_debt(member, 0), expected[member]);
                continue;
            }
            assert_int_equal(publish(member, number, &hash), number > version[member]);
            if (number <= version[member])
                continue;
            version[member] = number;
            expected[member] = hash;
            settled[member] = true;
            first = first < RIG_MEMBERS ? first : member;
        }
        (void)close_ledger(state);
        (void)open_ledger(state);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_ledger, close_ledger)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(two_owners_publish_one_name),
        TEST(an_owner_without_one_keeps_its_first_copy),
        TEST(a_buyer_copies_from_its_seller),
        TEST(a_scorecard_scores_only_its_publishers_debts),
        TEST(what_older_rules_published_is_frozen),
        TEST(random_publications_reach_only_their_publisher),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
