/* A bureau's dispute under rules 18: who answers it, what each answer holds, and what may return.
 */
#include "people.h"
#include "run/run.h"
#include "script.h"
#include "valid_entries.h"

#include "tl/documents.h"
#include "tl/tradeline.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define REPORT  "FURNISHED cycle=202406 account_status=93 balance_minor=90000"
#define ASK     "ACDV_OPENED control=c reason=not_mine"
#define ANSWER  "ACDV_ANSWER control=c outcome="
#define CERTIFY "TRADELINE_CERTIFIED"

static struct people p;
static uint32_t second; /* another bureau */
static uint32_t debt;   /* the case at hand */

/* What the last step led to. */
static struct {
    char denial[160];
    uint64_t leaf;
    uint32_t answers;
    uint32_t lapses;
    uint32_t reviews;
    uint8_t outcome;
    int32_t due_on;
    uint64_t dispute_leaf;
} seen;

static void see(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    (void)host;
    if (decision->type == TL_DECISION_DENIED)
        (void)snprintf(seen.denial, sizeof seen.denial, "%.*s", (int)body->finding.why.len,
                       (const char *)body->finding.why.ptr);
    seen.reviews += decision->type == TL_DECISION_REVIEW_DUE;
    if (decision->type != TL_DECISION_ACDV_STATUS)
        return;
    seen.due_on = body->acdv_status.due_on;
    seen.dispute_leaf = body->acdv_status.dispute_leaf;
    seen.lapses += body->acdv_status.state == TL_ACDV_UNVERIFIED;
    if (body->acdv_status.state < TL_ACDV_OPEN) {
        seen.answers++;
        seen.outcome = body->acdv_status.state;
    }
}

/* Returns the denial, or "". */
static const char *sends(uint32_t member, enum tl_type type, const void *body)
{
    memset(&seen, 0, sizeof seen);
    seen.leaf = p.rig.leaves;
    people_send(&p, member, type, debt, body);
    return seen.denial;
}

static const char *says(uint32_t member, const char *text)
{
    struct spelled entry;

    valid_spell(&entry, text, debt);
    return sends(member, (enum tl_type)entry.head.type, &entry.body);
}

#define DONE(member, text)          assert_string_equal(says(member, text), "")
#define DENIED(member, text, words) assert_non_null(strstr(says(member, text), words))

static void wait_days(int32_t days)
{
    memset(&seen, 0, sizeof seen);
    people_morning(&p, p.today + days);
}

static void new_debt(void)
{
    debt++;
    people_debt(&p, CITY, debt, debt, p.today - 200);
    DONE(CITY, "TAKEN_OVER owed_minor=90000 stage=internal");
}

static void begin_under(uint32_t rules)
{
    p = (struct people){.rules = rules};
    shipped_load(&p.policy, "us-consumer-third-party");
    p.policy.rule_count = 0;
    people_open(&p, 1);
    second = rig_member(&p.rig, "second", TL_ROLE_BUREAU);
    p.rig.watch.decision = see;
    debt = 0;
    wait_days(1);
    new_debt();
}

static void place(void)
{
    DONE(CITY, "PLACEMENT_OFFER agency=agency-a");
    if (rig_case(&p.rig, debt).placement == TL_PLACEMENT_OFFERED)
        DONE(NORTH, "PLACEMENT_ACCEPT");
    assert_int_equal(rig_case(&p.rig, debt).holder, NORTH);
}

static uint32_t open_disputes(void)
{
    return rig_case(&p.rig, debt).disputes.count;
}

static bool is_held(void)
{
    const struct tl_judgment debit = people_ask(&p, rig_case(&p.rig, debt).owner, debt, 900,
                                                (struct tl_body_act){.act = TL_ACT_DEBIT});
    const bool held = (rig_case(&p.rig, debt).holds >> TL_HOLD_IDTHEFT_BLOCK & 1u) != 0;

    assert_int_equal(people_broke(&debit, TL_LAW_HO_01), held);
    return held;
}

static const char *overrules(uint64_t leaf, const char *member, uint16_t type)
{
    return sends(CITY, TL_ENTRY_OVERRULE,
                 &(struct tl_body_overrule){.entry_leaf = leaf,
                                            .about = type,
                                            .member = tl_bytes_str(member),
                                            .note = tl_bytes_str("wrong")});
}

/* The buyer's case is the next one. */
static void sell(void)
{
    struct tl_body_agreement bought = shipped_debt(&p.policy, p.today - 5, 90000);

    DONE(CITY, "DEBT_SALE buyer=buyer");
    DONE(BUYER, "DEBT_SALE_ACCEPT");
    bought.debt_id = rig_case(&p.rig, debt).debt_id;
    debt++;
    assert_string_equal(sends(BUYER, TL_ENTRY_AGREEMENT, &bought), "");
}

/* ---- examples ---- */

static void the_holder_cannot_answer_for_the_creditor(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    place();
    DONE(BUREAU, ASK);
    assert_int_equal(seen.reviews, 0);
    assert_string_not_equal(overrules(seen.leaf, "bureau", TL_ENTRY_ACDV_OPENED), "");
    DENIED(NORTH, ANSWER "verified", "only the member that reported");
    DENIED(NORTH, "ACDV_RESPONSE control=c", "only the member that reported");
    DENIED(NORTH, "DISPUTE_RESOLVED", "only the member that reported");
    DENIED(NORTH, "VERIFICATION_SENT dispute=c", "only the member that reported");
    DENIED(CITY, "DISPUTE_RESOLVED dispute=c", "four answers");
    DONE(NORTH, "DISPUTE_OPENED dispute=own regime=contract");
    DONE(NORTH, "DISPUTE_RESOLVED");
    assert_int_equal(open_disputes(), 1);
    DONE(CITY, ANSWER "verified");
    assert_int_equal(open_disputes(), 0);
    rig_close(&p.rig);
}

static void older_rules_keep_their_results(void **state)
{
    (void)state;
    begin_under(17);
    DONE(CITY, REPORT);
    place();
    DONE(BUREAU, "ACDV_REQUEST control=c");
    DONE(NORTH, "ACDV_RESPONSE control=c outcome=delete_fraud");
    assert_true(open_disputes() == 0 && !is_held() && rig_case(&p.rig, debt).barred == 0);
    DONE(BUREAU, "ACDV_REQUEST control=d");
    rig_rules(&p.rig, 18);
    DONE(NORTH, "ACDV_ANSWER control=d bureau=bureau outcome=verified");
    assert_true(seen.answers == 1 && open_disputes() == 0);
    rig_close(&p.rig);
}

static void a_bureau_disputes_only_what_it_got(void **state)
{
    struct tl_body_furnished report = {.account_status = 93, .bureaus = 1u << BUREAU};
    struct tl_body_furnish_delete deletion = {.bureaus = 1u << BUREAU};

    (void)state;
    begin_under(0);
    assert_string_equal(sends(CITY, TL_ENTRY_FURNISHED, &report), "");
    DENIED(second, ASK, "no such tradeline");
    DENIED(BUREAU, ASK " furnisher=agency-a", "no such tradeline");
    report.bureaus = 1u << second;
    assert_string_equal(sends(CITY, TL_ENTRY_FURNISHED, &report), "");
    DONE(BUREAU, ASK);
    DENIED(BUREAU, ASK, "open already");
    DONE(second, ASK);
    const uint64_t of_second = seen.leaf;

    DONE(CITY, ANSWER "delete bureau=second");
    assert_int_equal(seen.dispute_leaf, of_second);
    assert_string_equal(sends(CITY, TL_ENTRY_FURNISH_DELETE, &deletion), "");
    assert_int_equal(rig_case(&p.rig, debt).tradelines, 1u << CITY);
    deletion.bureaus = 1u << second;
    assert_string_equal(sends(CITY, TL_ENTRY_FURNISH_DELETE, &deletion), "");
    assert_int_equal(rig_case(&p.rig, debt).tradelines, 0);
    rig_close(&p.rig);
}

static void papers_go_to_the_two_sides_alone(void **state)
{
    const struct tl_id id = rig_id(1);
    struct tl_documents documents;
    struct tl_document one;

    (void)state;
    begin_under(0);
    place();
    DONE(NORTH, REPORT);
    DONE(BUREAU, ASK);
    DENIED(second, "ACDV_DOCUMENT control=c bytes=9 document=1", "no open dispute");
    DENIED(NORTH, "ACDV_DOCUMENT control=c bytes=9 document=1", "no open dispute");
    DONE(BUREAU, "ACDV_DOCUMENT control=c bytes=9 document=1");
    DENIED(NORTH, ANSWER "verified bytes=9 corrections=2", "only the answer modified");
    DONE(NORTH, ANSWER "modified bytes=9 corrections=2");
    assert_int_equal(tl_documents_load(&documents, p.rig.state, &id), TL_OK);
    assert_int_equal(documents.documents.count, 2);
    while (tl_list_next(&documents.documents, &tl_document_record, &one))
        assert_int_equal(one.readers, 1u << NORTH | 1u << BUREAU);
    rig_close(&p.rig);
}

static void the_owner_undoes_a_reduction_but_not_the_answer(void **state)
{
    struct tl_case c;

    (void)state;
    begin_under(0);
    place();
    DONE(NORTH, REPORT);
    DONE(BUREAU, ASK);
    DONE(NORTH, ANSWER "modified corrected_minor=80000");
    assert_string_equal(overrules(seen.leaf, "agency-a", TL_ENTRY_ACDV_ANSWER), "");
    c = rig_case(&p.rig, debt);
    assert_true(tl_case_balance(&c) == 90000 && c.disputes.count == 0);
    rig_books(&p.rig);
    rig_close(&p.rig);
}

/* As after a restore from a backup that is older than the file. */
static void the_owner_investigates_a_tradeline_that_the_ledger_lacks(void **state)
{
    (void)state;
    begin_under(0);
    place();
    DENIED(NORTH, ASK, "its own tradeline");
    DONE(CITY, ASK);
    DONE(CITY, ANSWER "delete_fraud");
    assert_true(is_held());
    rig_close(&p.rig);
}

static void the_owner_lifts_only_a_block_from_outside_the_ledger(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    DENIED(CITY, "IDTHEFT_RESCIND", "no block");
    DONE(CITY, "IDTHEFT_BLOCK");
    assert_true(is_held());
    DONE(CITY, "IDTHEFT_RESCIND");
    assert_false(is_held());
    DONE(BUREAU, "IDTHEFT_BLOCK");
    DENIED(CITY, "IDTHEFT_RESCIND", "only it can rescind");
    assert_true(is_held());
    rig_close(&p.rig);
}

static void the_owner_cannot_undo_a_bureaus_block(void **state)
{
    (void)state;
    for (uint32_t rules = 17; rules <= 18; rules++) {
        begin_under(rules);
        DONE(CITY, REPORT);
        DONE(BUREAU, "IDTHEFT_BLOCK");
        assert_int_equal(seen.reviews, 1);
        assert_int_equal(*overrules(seen.leaf, "bureau", TL_ENTRY_IDTHEFT_BLOCK) != '\0',
                         rules == 18);
        assert_int_equal(is_held(), rules == 18);
        DONE(BUREAU, "TRAFFICKING_BLOCK");
        (void)overrules(seen.leaf, "bureau", TL_ENTRY_TRAFFICKING_BLOCK);
        assert_int_equal(rig_case(&p.rig, debt).holds >> TL_HOLD_TRAFFICKING_BLOCK & 1u,
                         rules == 18);
        rig_close(&p.rig);
    }
}

static void a_finding_of_fraud_outlasts_a_rescinded_block(void **state)
{
    (void)state;
    begin_under(0);
    place();
    DONE(NORTH, REPORT);
    DONE(BUREAU, "IDTHEFT_BLOCK");
    assert_true(is_held());
    DONE(BUREAU, "IDTHEFT_RESCIND");
    assert_false(is_held());
    place();
    DONE(BUREAU, ASK);
    DONE(NORTH, ANSWER "delete_fraud");
    assert_true(is_held() && seen.reviews == 1 && rig_case(&p.rig, debt).holder == CITY);
    DONE(BUREAU, "IDTHEFT_BLOCK");
    DENIED(CITY, CERTIFY " not_fraud=1", "only a bureau can rescind");
    DONE(BUREAU, "IDTHEFT_RESCIND");
    DONE(CITY, "HOLD_RELEASE hold=idtheft_block");
    assert_string_not_equal(says(CITY, "PLACEMENT_OFFER agency=agency-b"), "");
    assert_string_not_equal(says(CITY, "DEBT_SALE buyer=buyer"), "");
    DENIED(CITY, CERTIFY, "deleted as fraud");
    assert_true(is_held());
    DONE(CITY, CERTIFY " not_fraud=1");
    assert_false(is_held());
    rig_close(&p.rig);
}

static void an_item_deleted_for_a_block_returns_only_when_certified(void **state)
{
    (void)state;
    for (uint32_t rules = 17; rules <= 18; rules++) {
        begin_under(rules);
        DONE(CITY, REPORT);
        DONE(BUREAU, "IDTHEFT_BLOCK");
        DONE(CITY, "FURNISH_DELETE reason=fraud");
        DONE(BUREAU, "IDTHEFT_RESCIND");
        assert_int_equal(rig_case(&p.rig, debt).barred != 0, rules == 18);
        if (rules == 18) {
            DENIED(CITY, REPORT, "certify it");
            DONE(CITY, CERTIFY);
        }
        DONE(CITY, REPORT);
        rig_close(&p.rig);
    }
}

static void a_bureau_blocks_only_what_it_got(void **state)
{
    const struct tl_body_furnished report = {.account_status = 93, .bureaus = 1u << BUREAU};

    (void)state;
    begin_under(0);
    assert_string_equal(sends(CITY, TL_ENTRY_FURNISHED, &report), "");
    assert_string_not_equal(says(second, "IDTHEFT_BLOCK"), "");
    assert_string_not_equal(says(second, "IDTHEFT_REPORT"), "");
    assert_string_not_equal(says(second, "TRAFFICKING_BLOCK"), "");
    assert_int_equal(rig_case(&p.rig, debt).holds, 0);
    DONE(CITY, "FURNISH_DELETE");
    DONE(BUREAU, "IDTHEFT_BLOCK");
    assert_true(is_held());
    rig_close(&p.rig);
}

static void a_late_answer_does_not_bring_the_item_back(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    DONE(BUREAU, ASK);
    assert_int_equal(seen.due_on, p.today + 29);
    DENIED(CITY, "DISPUTE_INFORMATION dispute=c", "only the bureau");
    DONE(BUREAU, "DISPUTE_INFORMATION dispute=c");
    assert_int_equal(seen.due_on, p.today + 44);
    wait_days(44);
    assert_int_equal(seen.lapses, 0);
    wait_days(1);
    assert_int_equal(seen.lapses, 1);
    DENIED(CITY, CERTIFY, "answer the bureau's dispute first");
    DONE(CITY, ANSWER "verified");
    DENIED(CITY, REPORT, "certify it");
    DONE(CITY, "FURNISH_DELETE");
    DONE(CITY, CERTIFY);
    DONE(CITY, REPORT);
    DONE(CITY, "FURNISH_DELETE");
    place();
    DENIED(NORTH, REPORT, "certify it");
    rig_close(&p.rig);
}

static void the_seller_answers_and_its_finding_reaches_the_buyer(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    DONE(BUREAU, ASK);
    sell();
    DENIED(BUYER, ANSWER "verified", "no such thing");
    DONE(BUYER, "DISPUTE_RESOLVED");
    debt--;
    DONE(CITY, ANSWER "delete_fraud");
    debt++;
    assert_true(is_held());
    assert_string_not_equal(says(BUYER, "PLACEMENT_OFFER agency=agency-a"), "");
    assert_string_not_equal(says(BUYER, "DEBT_SALE buyer=city"), "");
    debt--;
    DONE(CITY, CERTIFY " not_fraud=1");
    debt++;
    assert_false(is_held());
    DENIED(BUYER, REPORT, "certify it");
    new_debt();
    DONE(CITY, REPORT);
    DONE(BUREAU, ASK);
    DONE(CITY, ANSWER "delete");
    sell();
    DENIED(BUYER, REPORT, "certify it");
    rig_close(&p.rig);
}

/* Records an entry on the case before the one at hand, which is the seller's. */
static const char *says_of_sold(uint32_t member, const char *text)
{
    debt--;
    (void)says(member, text);
    debt++;
    return seen.denial;
}

static void a_block_of_the_sellers_tradeline_holds_the_buyers_case(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    sell();
    DONE(BUYER, "PLACEMENT_OFFER agency=agency-a");
    assert_string_equal(says_of_sold(BUREAU, "IDTHEFT_BLOCK"), "");
    assert_true(is_held() && rig_case(&p.rig, debt).placement == TL_PLACEMENT_NONE);
    assert_string_not_equal(says(BUYER, "DEBT_SALE buyer=city"), "");
    DENIED(BUYER, "IDTHEFT_RESCIND", "only it can rescind");
    assert_string_not_equal(says_of_sold(CITY, "IDTHEFT_RESCIND"), "");
    assert_string_equal(says_of_sold(second, "IDTHEFT_BLOCK"), "");
    assert_string_equal(says_of_sold(BUREAU, "IDTHEFT_RESCIND"), "");
    assert_true(is_held());
    assert_string_equal(says_of_sold(second, "IDTHEFT_RESCIND"), "");
    assert_false(is_held());
    assert_int_equal(rig_case(&p.rig, debt).idtheft_on, TL_DATE_NONE);

    assert_string_equal(says_of_sold(CITY, "IDTHEFT_BLOCK"), "");
    assert_string_equal(says_of_sold(CITY, "IDTHEFT_RESCIND"), "");
    assert_true(is_held());
    DONE(BUYER, "IDTHEFT_RESCIND");
    assert_false(is_held());
    rig_books(&p.rig);
    rig_close(&p.rig);
}

static bool is_trafficked(void)
{
    return (rig_case(&p.rig, debt).holds >> TL_HOLD_TRAFFICKING_BLOCK & 1u) != 0;
}

static void a_block_for_trafficking_follows_a_sale(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    sell();
    assert_string_equal(says_of_sold(BUREAU, "TRAFFICKING_BLOCK"), "");
    assert_true(is_trafficked());
    assert_string_equal(says_of_sold(second, "TRAFFICKING_BLOCK"), "");
    assert_string_equal(says_of_sold(BUREAU, "TRAFFICKING_ENDED"), "");
    assert_true(is_trafficked());
    assert_string_equal(says_of_sold(second, "TRAFFICKING_ENDED"), "");
    assert_false(is_trafficked());
    rig_books(&p.rig);
    rig_close(&p.rig);
}

static void a_deadline_that_the_seller_misses_bars_the_buyer(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    DONE(BUREAU, ASK);
    sell();
    DONE(BUYER, "DISPUTE_RESOLVED");
    assert_int_equal(rig_case(&p.rig, debt).barred, 0);
    wait_days(46);
    DENIED(BUYER, REPORT, "certify it");
    rig_books(&p.rig);
    rig_close(&p.rig);
}

/* The rig has no epochs, so this does to the contract what a new one would. */
static void second_bureau_falls_silent(bool for_good)
{
    p.rig.contract->epoch.suspended = for_good ? 0 : 1u << second;
    p.rig.contract->epoch.removed = for_good ? 1u << second : 0;
    p.rig.contract->member[second].roles = 0;
}

static void a_deletion_waits_for_a_suspended_bureau_and_not_for_a_removed_one(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    second_bureau_falls_silent(false);
    DONE(CITY, "FURNISH_DELETE");
    assert_int_equal(rig_case(&p.rig, debt).tradelines, 1u << CITY);
    second_bureau_falls_silent(true);
    DONE(CITY, "FURNISH_DELETE");
    assert_int_equal(rig_case(&p.rig, debt).tradelines, 0);
    rig_close(&p.rig);
}

static void a_suspended_bureaus_block_stands(void **state)
{
    (void)state;
    begin_under(0);
    DONE(CITY, REPORT);
    DONE(second, "IDTHEFT_BLOCK");
    second_bureau_falls_silent(false);
    DENIED(CITY, "IDTHEFT_RESCIND", "only it can rescind");
    DONE(BUREAU, "IDTHEFT_RESCIND");
    assert_true(is_held());
    rig_close(&p.rig);
}

/* ---- any history, against a naive model ---- */

enum { STEPS = 90, MODEL_MAX = 16 };

struct model {
    struct {
        uint64_t leaf;
        uint32_t furnisher;
        int32_t due_on;
        bool lapsed;
    } open[MODEL_MAX];
    uint32_t count;
    uint32_t deleted; /* members whose item a dispute deleted, and that have not certified it */
    bool fraud;
    uint32_t answered;
    uint32_t refused;
};

static const char *const steps[] = {REPORT,
                                    REPORT,
                                    "FURNISH_DELETE",
                                    ANSWER "verified",
                                    ANSWER "modified corrected_minor=100",
                                    ANSWER "delete",
                                    ANSWER "delete_fraud",
                                    ANSWER "verified bureau=second",
                                    "ACDV_RESPONSE control=c",
                                    "ACDV_RESPONSE control=c outcome=delete",
                                    "DISPUTE_RESOLVED dispute=c",
                                    "DISPUTE_RESOLVED outcome=withdrawn",
                                    "DISPUTE_RESOLVED outcome=upheld_part corrected_minor=100",
                                    "DISPUTE_OPENED dispute=c regime=contract",
                                    "DISPUTE_FRIVOLOUS dispute=c",
                                    "DISPUTE_DUPLICATIVE dispute=c",
                                    "DISPUTE_INFORMATION dispute=c",
                                    "VERIFICATION_SENT dispute=c",
                                    "PLACEMENT_OFFER agency=agency-a",
                                    "PLACEMENT_OFFER agency=agency-b",
                                    "PLACEMENT_RECALL",
                                    CERTIFY,
                                    CERTIFY " not_fraud=1"};
static const char *const endings[] = {"DEBT_SALE buyer=buyer", "CANCEL_DEBT",
                                      "PAYMENT payment=p amount_minor=90000"};
static const char *const names[] = {"city", "agency-a", "agency-b"};

static void model_asks(struct model *m, uint64_t *seed)
{
    const uint32_t furnisher = (uint32_t)script_roll(seed, 3);
    char text[80];

    (void)snprintf(text, sizeof text, ASK " furnisher=%s", names[furnisher]);
    if (says(script_roll(seed, 2) == 0 ? BUREAU : second, text)[0] == '\0')
        m->open[m->count++] = (typeof(m->open[0])){seen.leaf, furnisher, p.today + 29, false};
}

static void model_waits(struct model *m, int32_t days)
{
    uint32_t lapses = 0;

    wait_days(days);
    for (uint32_t i = 0; i < m->count; i++) {
        if (m->open[i].lapsed || m->open[i].due_on >= p.today)
            continue;
        m->open[i].lapsed = true;
        m->deleted |= 1u << m->open[i].furnisher;
        lapses++;
    }
    assert_int_equal(seen.lapses, lapses);
}

static void model_steps(struct model *m, uint32_t member, const char *step)
{
    const bool done = says(member, step)[0] == '\0';
    uint32_t at = 0;

    if (done && strcmp(step, REPORT) == 0)
        assert_false(tl_member_bit(member) & m->deleted);
    if (done && strstr(step, CERTIFY) == step) {
        assert_true(!m->fraud || strstr(step, "not_fraud") != NULL);
        m->deleted &= ~tl_member_bit(member);
        m->fraud = false;
    }
    m->refused += strstr(seen.denial, "only the member that reported") != NULL;
    if (seen.answers == 0)
        return;
    while (at < m->count && m->open[at].leaf != seen.dispute_leaf)
        at++;
    assert_true(seen.answers == 1 && at < m->count && strstr(step, "ACDV_") == step);
    assert_int_equal(m->open[at].furnisher, member);
    m->deleted |= seen.outcome >= TL_ACDV_DELETE ? 1u << member : 0;
    m->fraud = m->fraud || seen.outcome == TL_ACDV_DELETE_FRAUD;
    m->open[at] = m->open[--m->count];
    m->answered++;
}

/* Every dispute that the model has open is open in the case, and is still its furnisher's. */
static void model_agrees(const struct model *m)
{
    const struct tl_case c = rig_case(&p.rig, debt);
    struct tl_list list = c.disputes;
    struct tl_open_dispute dispute;
    uint32_t found = 0;

    while (tl_list_next(&list, &tl_open_dispute_record, &dispute))
        for (uint32_t i = 0; i < m->count; i++)
            found += dispute.leaf == m->open[i].leaf && dispute.answerer == m->open[i].furnisher;
    assert_int_equal(found, m->count);
    assert_int_equal(c.barred & m->deleted, m->deleted);
    assert_int_equal((c.holds >> TL_HOLD_IDTHEFT_BLOCK & 1u) != 0, m->fraud);
    assert_true(!m->fraud || c.placement == TL_PLACEMENT_NONE);
}

/* Returns a client of agency-a, which has a mandate from the owner too. */
static uint32_t helpers_come(void)
{
    const uint32_t guest = tl_guest_number(1, TL_GUEST_CREDITOR, NORTH);
    struct tl_body_mandate terms = {
        .member = tl_bytes_str("agency-a"), .active = true, .settle_percent = 80, .corrects = true};

    people_send(&p, NORTH, TL_ENTRY_GUEST, 0,
                &(struct tl_body_guest){.guest = guest, .active = true});
    people_send(&p, CITY, TL_ENTRY_MANDATE, 0, &terms);
    terms.member = tl_bytes_str("city");
    terms.collects = true;
    people_send(&p, NORTH, TL_ENTRY_MANDATE, 0, &terms);
    return guest;
}

static bool may_sign(uint32_t party, const char *step)
{
    const uint16_t roles = tl_is_guest(party) ? tl_guest_roles(party) : p.rig.roles[party];
    struct spelled entry;

    valid_spell(&entry, step, debt);
    return (tl_type_find(entry.head.type)->roles & roles) != 0 &&
           (!tl_is_guest(party) || strstr(step, "DISPUTE_") == step);
}

static void history_runs(struct model *m, uint64_t seed, uint32_t guest)
{
    for (uint32_t i = 0; i < STEPS; i++) {
        const uint32_t members[] = {CITY, CITY, NORTH, NORTH, SOUTH, BUYER, guest};
        const uint32_t member = members[script_roll(&seed, 7)];
        const char *step = steps[script_roll(&seed, sizeof steps / sizeof steps[0])];
        const uint32_t kind = (uint32_t)script_roll(&seed, 20);

        if (i == STEPS * 2 / 3) {
            (void)says(CITY, endings[script_roll(&seed, 3)]);
            (void)says(BUYER, "DEBT_SALE_ACCEPT");
        } else if (kind < 4) {
            model_asks(m, &seed);
        } else if (kind == 4) {
            model_waits(m, 1 + (int32_t)script_roll(&seed, 20));
        } else if (kind == 5 && m->count > 0) {
            (void)overrules(m->open[0].leaf, "bureau", TL_ENTRY_ACDV_OPENED);
        } else if (may_sign(member, step)) {
            model_steps(m, member, step);
        }
        model_agrees(m);
    }
}

static void nobody_but_the_furnisher_answers(void **state)
{
    const char *given = getenv("TALLY_SEED");
    const uint64_t first = given != NULL ? strtoull(given, NULL, 10) : 1;
    struct model m = {};
    uint32_t guest;

    (void)state;
    begin_under(0);
    guest = helpers_come();
    for (uint64_t seed = first; seed < first + 40; seed++) {
        m = (struct model){.answered = m.answered, .refused = m.refused};
        new_debt();
        if (seed % 2 == 0)
            place();
        DONE(seed % 2 == 0 ? NORTH : CITY, REPORT);
        history_runs(&m, seed * UINT64_C(0x2545f4914f6cdd1d) | 1, guest);
        wait_days(31); /* so that no deadline of this debt falls into the next history */
    }
    print_message("%u answers were taken, and %u refused\n", m.answered, m.refused);
    assert_true(m.answered >= 40 && m.refused >= 20);
    rig_books(&p.rig);
    rig_close(&p.rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_holder_cannot_answer_for_the_creditor),
        cmocka_unit_test(older_rules_keep_their_results),
        cmocka_unit_test(a_bureau_disputes_only_what_it_got),
        cmocka_unit_test(papers_go_to_the_two_sides_alone),
        cmocka_unit_test(the_owner_undoes_a_reduction_but_not_the_answer),
        cmocka_unit_test(a_finding_of_fraud_outlasts_a_rescinded_block),
        cmocka_unit_test(an_item_deleted_for_a_block_returns_only_when_certified),
        cmocka_unit_test(a_bureau_blocks_only_what_it_got),
        cmocka_unit_test(a_late_answer_does_not_bring_the_item_back),
        cmocka_unit_test(the_seller_answers_and_its_finding_reaches_the_buyer),
        cmocka_unit_test(the_owner_investigates_a_tradeline_that_the_ledger_lacks),
        cmocka_unit_test(the_owner_lifts_only_a_block_from_outside_the_ledger),
        cmocka_unit_test(the_owner_cannot_undo_a_bureaus_block),
        cmocka_unit_test(a_block_of_the_sellers_tradeline_holds_the_buyers_case),
        cmocka_unit_test(a_block_for_trafficking_follows_a_sale),
        cmocka_unit_test(a_deadline_that_the_seller_misses_bars_the_buyer),
        cmocka_unit_test(a_deletion_waits_for_a_suspended_bureau_and_not_for_a_removed_one),
        cmocka_unit_test(a_suspended_bureaus_block_stands),
        cmocka_unit_test(nobody_but_the_furnisher_answers),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
