/* Who may do what: every cell of tl/authority.def with a valid entry, and the cells' conditions. */
#include "script.h"
#include "valid_entries.h"

#include "client/findings.h"

#include "tl/authority.h"
#include "tl/engagement.h"
#include "tl/facets.h"
#include "tl/hash.h"
#include "tl/law.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define PLAIN_ROLES (TL_ROLE_ALL & ~TL_ROLES_ENGAGED & ~TL_ROLE_BUREAU)
#define AS(party)   (1u << TL_PARTY_##party)
#define DEBT                                                                                       \
    "O AGREEMENT debt_class=public jurisdiction=IT currency=978 policy=fines opened_on=-90 "       \
    "due_on=-60 principal_minor=9000 subject=0"
#define PLACED   "O PLACEMENT_OFFER agency=other; X PLACEMENT_ACCEPT"
#define RECALLED PLACED "; O PLACEMENT_RECALL"

static struct rig rig;
static struct tl_policy policy;
static uint32_t tested;     /* X: the member under test */
static uint32_t acting;     /* A */
static uint32_t first_case; /* of the story at hand */
static uint64_t last_leaf;  /* of the last step's entry */
static char refusal[200];   /* of the last entry; empty: it took effect */

static void hear(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    const bool finding =
        decision->type == TL_DECISION_VIOLATION || decision->type == TL_DECISION_ALERT;

    (void)host;
    if (decision->type == TL_DECISION_DENIED || decision->type == TL_DECISION_DUPLICATE ||
        (finding && tl_finding_voids(body->finding.why)))
        (void)snprintf(refusal, sizeof refusal, "%.*s", (int)body->finding.why.len,
                       (const char *)body->finding.why.ptr);
}

/* No timers, and a gate for everything. */
static void policy_make(void)
{
    static const enum tl_action gates[] = {TL_ACTION_PERMIT_SUIT, TL_ACTION_PERMIT_SETTLEMENT,
                                           TL_ACTION_PERMIT_PLAN, TL_ACTION_PERMIT_ERASURE};
    static const char *const ids[] = {"sue", "settle", "plan", "erase"};

    script_policy(&policy, SCRIPT_MONEY);
    for (size_t i = 0; i < sizeof gates / sizeof gates[0]; i++)
        rig_rule(&policy, ids[i], gates[i])->trigger = TL_TRIGGER_ASKED;
    policy.rule[0].from_stages = tl_stage_bit(TL_STAGE_INTERNAL) | tl_stage_bit(TL_STAGE_PLACED);
    policy.has_menu = true;
    policy.menu = (struct tl_menu){.installments = {2, 3},
                                   .installment_count = 2,
                                   .steps = 1u << TL_STEP_MONTH,
                                   .smallest_minor = 100,
                                   .first_within_days = 30,
                                   .misses = 1,
                                   .moves = 2,
                                   .move_days = 10,
                                   .tries = 2,
                                   .pause_days = 1,
                                   .settle_percent = 80};
}

/* The rig's members, "other" with those roles, and an owner that has every role. */
static void ledger_open(uint32_t rules, uint16_t roles)
{
    rig_open(&rig, 0, 1);
    rig_roles(&rig, CITY, TL_ROLE_ALL);
    tested = acting = rig_member(&rig, "other", roles);
    rig_rules(&rig, rules);
    rig.watch.decision = hear;
    first_case = 1;
    policy_make();
    rig_publish(&rig, &policy);
    rig_send(&rig, SOUTH, TL_ENTRY_PLACEMENT_STANDING, 0, VALID_DAY, NULL,
             &(struct tl_body_standing){.accepts = true, .from_on = VALID_DAY});
}

static uint32_t member_of(char letter)
{
    const uint32_t members[] = {CITY, tested, acting, SOUTH, BUREAU, BUYER};
    const char *const letters = "OXASBY";

    assert_non_null(strchr(letters, letter));
    return members[strchr(letters, letter) - letters];
}

static void put(uint32_t member, const struct spelled *entry)
{
    refusal[0] = '\0';
    rig_put(&rig, member, &entry->head, &entry->body);
}

/* Gives the first refusal, or "". */
static const char *attempt(const char *steps)
{
    static char first[400];
    struct spelled entry;

    first[0] = '\0';
    while (steps != NULL) {
        steps += strspn(steps, "; ");
        valid_spell(&entry, steps + 2, first_case);
        last_leaf = rig.leaves;
        put(member_of(steps[0]), &entry);
        if (first[0] == '\0')
            (void)snprintf(first, sizeof first, "%s", refusal);
        steps = strchr(steps, ';');
    }
    return first;
}

#define DONE(steps) assert_string_equal(attempt(steps), "")

static struct tl_hash case_hash(const struct tl_id *id)
{
    const struct tl_state_key key = tl_key_case(id);
    struct tl_bytes value = TL_BYTES_NONE;
    const enum tl_status status = tl_overlay_get(rig.state, tl_state_key_bytes(&key), &value);
    struct tl_hash hash = {{0}};

    if (status == TL_OK)
        tl_hash_plain(&hash, value);
    return hash;
}

/* One step is denied with these words, and leaves the case's bytes as they were. */
static void denied(const char *step, const char *words)
{
    const struct tl_id id = rig_id(first_case);
    const struct tl_hash before = case_hash(&id);
    struct tl_hash after;

    assert_string_equal(attempt(step), words);
    after = case_hash(&id);
    assert_memory_equal(before.b, after.b, TL_HASH_BYTES);
}

static bool is_held(enum tl_hold hold)
{
    return (rig_case(&rig, first_case).holds >> hold & 1u) != 0;
}

/* ---- every cell ---- */

/* How a member comes by a relation: the steps before and after those of the entry's own story. */
static const struct way {
    const char *name;
    uint32_t parties; /* the first has no other way */
    uint16_t roles;
    bool acts; /* it takes the story's steps itself */
    const char *first;
    const char *last;
} ways[] = {
    {"owner", AS(OWNER), 0, true, NULL, NULL},
    {"holder", AS(HOLDER), 0, true, PLACED, NULL},
    {"offered", AS(OFFERED), 0, false, "O PLACEMENT_OFFER agency=other", NULL},
    {"buyer", AS(BUYER), 0, false, "O DEBT_SALE buyer=other", NULL},
    {"former", AS(FORMER), 0, true, PLACED, "O PLACEMENT_RECALL"},
    {"bureau", AS(BUREAU), TL_ROLE_BUREAU, true, "O FURNISHED account_status=93", NULL},
    {"processor", AS(PROCESSOR), TL_ROLE_PROCESSOR, true, "O ENGAGEMENT member=other active=1",
     NULL},
    {"gateway", AS(GATEWAY), TL_ROLE_GATEWAY, true, "O ENGAGEMENT member=other active=1", NULL},
    {"admin", AS(ADMIN), TL_ROLE_ADMIN, false, "O ENGAGEMENT member=other active=1", NULL},
    {"payee", AS(PAYEE), TL_ROLE_PROCESSOR, true,
     "O ENGAGEMENT member=other active=1; X PAYMENT payment=first amount_minor=0",
     "O ENGAGEMENT member=other active=0"},
    {"keeper", AS(KEEPER) | AS(FORMER), 0, true, PLACED, "O PLACEMENT_RECALL"},
    {"stranger", 0, TL_ROLES_ENGAGED, false, NULL, NULL},
};
static_assert(sizeof ways / sizeof ways[0] == TL_PARTIES + 1u, "each column, and a stranger");

static bool is_allowed(const struct way *way, uint16_t type)
{
    for (uint32_t party = 0; party < TL_PARTIES; party++) {
        if ((way->parties >> party & 1u) != 0 &&
            tl_authority_cell(type, (enum tl_party)party) != TL_MAY_NO)
            return true;
    }
    return false;
}

static struct tl_hash policy_renew(void)
{
    const struct tl_body_agreement probe = {
        .debt_class = TL_DEBT_PUBLIC, .currency = 978, .policy = tl_bytes_str(policy.name)};

    policy.version++;
    rig_publish(&rig, &policy);
    rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, first_case + 1, VALID_DAY, NULL, &probe);
    return rig_case(&rig, first_case + 1).policy;
}

/* An entry that is not allowed has a story only as far as that gives its author no other relation.
 */
static void story_play(const struct way *way, const struct tl_type_info *type, bool allowed)
{
    const char *before = valid_entry(type)->before;
    const bool late = before != NULL && strstr(before, "O TAKEN_OVER") == before;

    first_case += VALID_CASES;
    acting = allowed && way->acts ? tested : CITY;
    DONE(DEBT);
    if (late) {
        char step[80];

        (void)snprintf(step, sizeof step, "%.*s", (int)strcspn(before, ";"), before);
        DONE(step);
        before = strchr(before, ';');
    }
    DONE(way->first);
    if (allowed || (type->code != TL_ENTRY_ERASURE_ATTESTED && type->roles != TL_ROLE_BUREAU &&
                    type->code != TL_ENTRY_DEBT_BUYBACK_ACCEPT)) {
        const char *fault = attempt(before);

        if (allowed && fault[0] != '\0')
            print_error("%s, before %s: %s\n", way->name, type->name, fault);
    }
    if (way->last != NULL)
        (void)attempt(way->last);
}

static bool cell_is_right(const struct way *way, const struct tl_type_info *type)
{
    const bool allowed = is_allowed(way, type->code);
    struct tl_hash before;
    struct tl_hash after;
    struct spelled entry;
    bool right;

    /* These also need a mandate: test_mandates.c. */
    if (allowed && (type->code == TL_ENTRY_FORWARDED || type->code == TL_ENTRY_COST_ADVANCED))
        return true;
    story_play(way, type, allowed);
    valid_spell(&entry, valid_entry(type)->entry, first_case);
    if (type->code == TL_ENTRY_POLICY_MOVE)
        entry.body.policy_move.policy = policy_renew();
    else if (type->code == TL_ENTRY_OVERRULE)
        entry.body.overrule.entry_leaf = last_leaf;
    else if (type->code == TL_ENTRY_REVIEWED)
        entry.body.reviewed.entry_leaf = last_leaf;
    before = case_hash(&entry.head.case_id);
    put(tested, &entry);
    after = case_hash(&entry.head.case_id);
    if (allowed)
        right = refusal[0] == '\0' && !tl_hash_eq(&before, &after);
    else if (way->parties == 0)
        right = strcmp(refusal, TL_NO_PARTY_SAYS) == 0 && tl_hash_eq(&before, &after);
    else
        right = strstr(refusal, TL_STRANGER_SAYS) != NULL && tl_hash_eq(&before, &after);
    if (!right)
        print_error("%s %s %s: \"%s\"\n", way->name, allowed ? "may" : "may not", type->name,
                    refusal);
    return right;
}

/* A bureau is a party to whatever was furnished, so X is one only where the type needs that. */
static uint32_t column_faults(const struct way *way, bool of_bureaus, uint32_t *cells)
{
    const struct tl_type_info *type;
    uint32_t faults = 0;

    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES | way->roles | (of_bureaus ? TL_ROLE_BUREAU : 0u));
    tested = way->parties == AS(OWNER) ? CITY : tested;
    for (size_t i = 0; (type = tl_type_at(i)) != NULL; i++) {
        if (type->derived || !type->about_case || (type->roles == TL_ROLE_BUREAU) != of_bureaus)
            continue;
        faults += !cell_is_right(way, type);
        ++*cells;
    }
    rig_close(&rig);
    return faults;
}

static void every_cell_holds_for_a_valid_entry(void **state)
{
    uint32_t faults = 0;
    uint32_t cells = 0;

    (void)state;
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++)
        faults += column_faults(&ways[i], false, &cells) + column_faults(&ways[i], true, &cells);
    print_message("%u cells\n", (unsigned)cells);
    assert_int_equal(faults, 0);
}

/* The test above follows the table, so this one holds the table to what it is for. */
static void only_owner_and_holder_end_debts_and_lift_protections(void **state)
{
    static const uint16_t theirs[] = {TL_ENTRY_BANKRUPTCY_DISCHARGED,
                                      TL_ENTRY_BANKRUPTCY_DISMISSED,
                                      TL_ENTRY_REAFFIRMED,
                                      TL_ENTRY_ATTORNEY_ENDED,
                                      TL_ENTRY_SCRA_ENDED,
                                      TL_ENTRY_HOLD_RELEASE,
                                      TL_ENTRY_PROTECTION_ENDED,
                                      TL_ENTRY_CANCEL_DEBT,
                                      TL_ENTRY_ADJUSTMENT,
                                      TL_ENTRY_CHARGE,
                                      TL_ENTRY_CREDIT_MOVED,
                                      TL_ENTRY_AGREEMENT,
                                      TL_ENTRY_VAULT_PUT};

    (void)state;
    for (size_t i = 0; i < sizeof theirs / sizeof theirs[0]; i++) {
        assert_int_equal(tl_authority_cell(theirs[i], TL_PARTY_OWNER), TL_MAY_YES);
        for (uint32_t party = TL_PARTY_OFFERED; party < TL_PARTIES; party++)
            assert_int_equal(tl_authority_cell(theirs[i], (enum tl_party)party), TL_MAY_NO);
    }
}

/* ---- conditions ---- */

static int close_ledger(void **state)
{
    (void)state;
    rig_close(&rig);
    return 0;
}

static void a_missing_case_and_anothers_get_one_denial(void **state)
{
    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    denied("X PAYMENT payment=p amount_minor=9000", TL_NO_PARTY_SAYS);
    DONE(DEBT);
    denied("X PAYMENT payment=p amount_minor=9000", TL_NO_PARTY_SAYS);
    DONE("O PLACEMENT_OFFER agency=other; X PLACEMENT_REJECT");
    denied("X PAYMENT payment=p amount_minor=9000", TL_NO_PARTY_SAYS);
}

static void a_former_holder_answers_only_for_its_own_money(void **state)
{
    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(DEBT "; " RECALLED "; O PAYMENT payment=owners amount_minor=100");
    DONE(
        "O PLACEMENT_OFFER agency=agency-b; O PLACEMENT_RECALL; O PLACEMENT_OFFER agency=agency-a");
    denied("X PAYMENT amount_minor=100", tl_may_words(TL_MAY_NAMED));
    denied("X REFUND_PAID amount_minor=100", tl_may_words(TL_MAY_OWN));
    denied("X PAYMENT_REVERSAL payment=owners", tl_may_words(TL_MAY_OWN));
    DONE("X PAYMENT amount_minor=200 ref=late; S PAYMENT payment=later amount_minor=300");
    assert_int_equal(rig_case(&rig, first_case).paid_minor, 600);
    DONE("X PAYMENT_REVERSAL payment=late reason=bounced");
    DONE("O PLACEMENT_RECALL; O DEBT_SALE buyer=buyer; Y DEBT_SALE_ACCEPT");
    DONE("X PAYMENT amount_minor=200 ref=after-the-sale");
    rig_books(&rig);
}

static void a_former_holder_only_adds_protections(void **state)
{
    const char *const adds = tl_may_words(TL_MAY_ADDS);

    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(DEBT "; " RECALLED "; O MORATORIUM until_on=30; O SCRA_ACTIVE from_on=-9 until_on=90");
    DONE("O BANKRUPTCY_FILED chapter=13");
    denied("X MORATORIUM until_on=29", adds);
    denied("X SCRA_ACTIVE from_on=-9 until_on=-1", adds);
    denied("X SCRA_ACTIVE from_on=-9 excess_minor=100", adds);
    denied("X BANKRUPTCY_FILED chapter=7", adds);
    denied("X ADDRESS channel=email basis=used", adds);
    DONE("X MORATORIUM until_on=31; X SCRA_ACTIVE from_on=-9");
}

static void a_former_furnisher_cancels_no_debt_by_its_answer(void **state)
{
    const char *const line = tl_may_words(TL_MAY_LINE);

    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(DEBT "; " PLACED "; X FURNISHED account_status=93; O PLACEMENT_RECALL");
    DONE("O DISPUTE_OPENED dispute=owners regime=contract; B ACDV_REQUEST control=d");
    denied("X DISPUTE_RESOLVED outcome=rejected", line);
    denied("X DISPUTE_RESOLVED dispute=d outcome=upheld_full", line);
    denied("X ACDV_RESPONSE control=d outcome=modified corrected_minor=9000", line);
    DONE("X ACDV_RESPONSE control=d; X FURNISH_DELETE");
    denied("X FURNISH_DELETE", line);
}

static void a_bureau_ends_only_its_own_block(void **state)
{
    const char *const own = tl_may_words(TL_MAY_BLOCK);

    (void)state;
    ledger_open(TL_RULES_NEWEST, TL_ROLE_BUREAU);
    rig_roles(&rig, CITY, TL_ROLE_CREDITOR);
    DONE(DEBT);
    denied("X IDTHEFT_BLOCK", TL_NO_PARTY_SAYS);
    DONE("O FURNISHED account_status=93; O IDTHEFT_REPORT");
    denied("X IDTHEFT_RESCIND", own);
    DONE("B IDTHEFT_BLOCK; B TRAFFICKING_BLOCK");
    denied("X IDTHEFT_RESCIND", own);
    denied("X TRAFFICKING_ENDED", own);
    DONE("X IDTHEFT_BLOCK; X TRAFFICKING_BLOCK; X IDTHEFT_RESCIND; X TRAFFICKING_ENDED");
    assert_true(is_held(TL_HOLD_IDTHEFT_BLOCK) && is_held(TL_HOLD_TRAFFICKING_BLOCK));
    DONE("O FURNISH_DELETE; B IDTHEFT_RESCIND; B TRAFFICKING_ENDED");
    assert_false(is_held(TL_HOLD_IDTHEFT_BLOCK) || is_held(TL_HOLD_TRAFFICKING_BLOCK));
    assert_true(is_held(TL_HOLD_FRAUD_INVESTIGATION));
}

static void a_processor_needs_an_engagement(void **state)
{
    (void)state;
    ledger_open(TL_RULES_NEWEST, TL_ROLE_PROCESSOR);
    DONE(DEBT "; Y ENGAGEMENT member=other active=1");
    denied("X PAYMENT payment=p amount_minor=100", TL_NO_PARTY_SAYS);
    denied("O ENGAGEMENT member=other", "that member is not engaged");
    assert_string_not_equal(attempt("O ENGAGEMENT member=buyer active=1"), "");
    assert_string_not_equal(attempt("O ENGAGEMENT member=city active=1"), "");
    DONE("O ENGAGEMENT member=other active=1; X PAYMENT payment=p amount_minor=100");
    DONE("O PAYMENT payment=q amount_minor=100; X PAYMENT_REVERSAL payment=q");
    DONE("O ENGAGEMENT member=other");
    denied("X PAYMENT payment=r amount_minor=100", TL_STRANGER_SAYS);
    denied("X PAYMENT_REVERSAL payment=p fee_minor=1", tl_may_words(TL_MAY_NO_FEE));
    DONE("X PAYMENT_REVERSAL payment=p");
}

static void an_agencys_processor_can_do_no_more_than_the_agency(void **state)
{
    (void)state;
    ledger_open(TL_RULES_NEWEST, TL_ROLE_PROCESSOR);
    DONE(DEBT "; S ENGAGEMENT member=other active=1; O PAYMENT payment=owners amount_minor=100");
    denied("X PAYMENT payment=p amount_minor=100", TL_NO_PARTY_SAYS);
    DONE("O PLACEMENT_OFFER agency=agency-b; X PAYMENT payment=p amount_minor=100");
    denied("X PAYMENT_REVERSAL payment=owners", tl_may_words(TL_MAY_CLIENT));
    DONE("O PLACEMENT_RECALL; X PAYMENT payment=late amount_minor=100");
    denied("X POSTDATED payment=q amount_minor=100 deposit_on=9", TL_STRANGER_SAYS);
}

static void an_answer_that_is_sent_again_is_a_repeat(void **state)
{
    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(DEBT "; O PLACEMENT_OFFER agency=other; X PLACEMENT_ACCEPT ref=a");
    (void)attempt("X PLACEMENT_ACCEPT ref=a");
    assert_int_equal(rig_count(&rig, TL_DECISION_DUPLICATE, first_case), 1);
}

static void nobody_takes_the_place_of_anothers_debt(void **state)
{
#define OWN                                                                                        \
    "X AGREEMENT debt_class=public jurisdiction=IT currency=978 policy=fines principal_minor=5"
    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(OWN " debt_id=0 case=1; " DEBT); /* before the debt exists, nothing can tell */
    denied(OWN, TL_NO_PARTY_SAYS);
    denied(OWN " debt_id=0 case=2", TL_NO_PARTY_SAYS);
    DONE("X DEBT_SALE buyer=buyer case=1; X PAYMENT payment=p amount_minor=1 case=1");
    assert_string_not_equal(attempt("Y DEBT_SALE_ACCEPT case=1"), "");
    denied("X CREDIT_MOVED from_case=0 to_case=1 amount_minor=1", TL_NO_PARTY_SAYS);
    assert_string_not_equal(attempt("X CREDIT_MOVED from_case=0 to_case=1 amount_minor=1 case=1"),
                            "");
    DONE("O DEBT_SALE buyer=buyer; Y DEBT_SALE_ACCEPT");
    denied(OWN " debt_id=0 case=2", TL_NO_PARTY_SAYS);
}

static bool is_party_to(uint32_t member, const char *asked)
{
    struct spelled request;
    const struct tl_permit_plan plan = {&request.head, &request.body.act, member};
    struct tl_judgment judgment;
    struct tl_act act;

    valid_spell(&request, asked, first_case);
    assert_int_equal(tl_contract_permit(rig.contract, rig.state, &plan, &act, &judgment), TL_OK);
    return !judgment.stranger;
}

static bool may_debit(uint32_t member)
{
    return is_party_to(member, "PERMIT_REQUEST act=debit amount_minor=100");
}

static void contact(uint32_t member, int32_t on)
{
    const struct tl_body_contact call = {.channel = TL_CHANNEL_CALL,
                                         .outcome = TL_CONTACT_NO_ANSWER};

    refusal[0] = '\0';
    rig_send(&rig, member, TL_ENTRY_CONTACT_ATTEMPT, first_case, on, NULL, &call);
}

static uint32_t calls_kept(uint32_t member)
{
    static struct tl_facets facets;
    const struct tl_case c = rig_case(&rig, first_case);
    uint32_t count = 0;

    tl_facets_read(&facets, c.facets);
    for (uint32_t i = 0; i < facets.debtor[0].d.calls.count; i++)
        count += facets.debtor[0].call[i].by == member;
    return count;
}

static void a_former_holders_contact_is_evidence_and_no_more(void **state)
{
    struct tl_case before;
    struct tl_case after;

    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(DEBT "; " RECALLED "; O PLACEMENT_OFFER agency=agency-b");
    before = rig_case(&rig, first_case);
    DONE("X NOTICE kind=validation; X DEMAND_LETTER amount_minor=9000");
    contact(tested, before.recalled_on);
    assert_string_equal(refusal, "");
    assert_int_equal(calls_kept(tested), 1);
    contact(tested, before.recalled_on + 1);
    assert_string_equal(refusal, TL_STRANGER_SAYS);
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, first_case), 0);
    after = rig_case(&rig, first_case);
    assert_int_equal(after.entries, before.entries + 4);
    assert_int_equal(after.contacts, before.contacts);
    assert_int_equal(after.floor_on, before.floor_on);
    assert_int_equal(after.next_due, before.next_due);
    assert_true(is_party_to(SOUTH, "PERMIT_REQUEST act=contact"));
    assert_false(is_party_to(tested, "PERMIT_REQUEST act=contact"));
}

static void a_former_holder_takes_no_room_from_the_holders_calls(void **state)
{
    int32_t on;

    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(DEBT "; " RECALLED "; O PLACEMENT_OFFER agency=agency-b");
    on = rig_case(&rig, first_case).recalled_on;
    for (uint32_t i = 0; i < 2 * TL_CALLS_MAX; i++)
        contact(tested, on);
    for (uint32_t i = 1; i <= TL_CALLS_MAX; i++) {
        contact(SOUTH, on);
        contact(tested, on);
        assert_int_equal(calls_kept(SOUTH), i);
    }
}

static void a_former_holder_gets_no_permission_to_debit(void **state)
{
    (void)state;
    ledger_open(TL_RULES_NEWEST, PLAIN_ROLES);
    DONE(DEBT "; " PLACED);
    assert_true(may_debit(tested));
    assert_false(may_debit(SOUTH));
    DONE("O PLACEMENT_RECALL");
    assert_false(may_debit(tested));
}

/* The debt bears interest, so the late payments rerun a timeline with the stranger's old entry. */
static void holders_from_rules_15_still_post_late_payments(void **state)
{
    int64_t owed[2];

    (void)state;
    for (uint32_t rules = 15; rules <= 16; rules++) {
        ledger_open(15, PLAIN_ROLES);
        DONE(DEBT "; O AGREEMENT_AMEND rate_bp=9000 from_on=0; O VAULT_PUT version=1 commitment=1");
        DONE("Y PAYMENT payment=strangers amount_minor=500; " RECALLED);
        DONE("O PLACEMENT_OFFER agency=agency-b; O PLACEMENT_RECALL");
        rig_day(&rig, VALID_DAY + 100);
        rig_rules(&rig, rules);
        DONE("X PAYMENT payment=p amount_minor=3000; S PAYMENT payment=q amount_minor=1000");
        owed[rules - 15] =
            tl_case_owed((struct tl_case[]){rig_case(&rig, first_case)}, VALID_DAY + 100);
        if (rules == 15)
            rig_close(&rig);
    }
    assert_int_equal(owed[0], owed[1]);
    denied("Y PAYMENT payment=again amount_minor=500", TL_STRANGER_SAYS);
    DONE("Y PAYMENT_REVERSAL payment=strangers");
    rig_books(&rig);
}

/* With slices of one case, the offer to the agency is still due when the agency writes. */
static void custody_that_is_due_counts_before_its_slice(void **state)
{
    const struct tl_body_payment payment = {tl_bytes_str("p"), 100, TL_PAY_TRANSFER};

    (void)state;
    rig_open(&rig, 1, 1);
    script_policy(&policy, SCRIPT_LAW);
    policy.agency_count = 1;
    rig_publish(&rig, &policy);
    rig_send(&rig, NORTH, TL_ENTRY_PLACEMENT_STANDING, 0, VALID_DAY, NULL,
             &(struct tl_body_standing){.accepts = true, .from_on = VALID_DAY});
    for (uint32_t no = 1; no <= 9; no++)
        rig_agreement(&rig, no, VALID_DAY, 9000);
    rig_day(&rig, VALID_DAY + 101);
    assert_int_equal(rig_case(&rig, 9).holder, CITY);
    rig_send(&rig, NORTH, TL_ENTRY_PAYMENT, 9, VALID_DAY + 102, NULL, &payment);
    assert_int_equal(rig_case(&rig, 9).paid_minor, 100);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, close_ledger)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_cell_holds_for_a_valid_entry),
        cmocka_unit_test(only_owner_and_holder_end_debts_and_lift_protections),
        TEST(a_missing_case_and_anothers_get_one_denial),
        TEST(a_former_holder_answers_only_for_its_own_money),
        TEST(a_former_holder_only_adds_protections),
        TEST(a_former_furnisher_cancels_no_debt_by_its_answer),
        TEST(a_bureau_ends_only_its_own_block),
        TEST(a_processor_needs_an_engagement),
        TEST(an_agencys_processor_can_do_no_more_than_the_agency),
        TEST(an_answer_that_is_sent_again_is_a_repeat),
        TEST(nobody_takes_the_place_of_anothers_debt),
        TEST(a_former_holders_contact_is_evidence_and_no_more),
        TEST(a_former_holder_takes_no_room_from_the_holders_calls),
        TEST(a_former_holder_gets_no_permission_to_debit),
        TEST(holders_from_rules_15_still_post_late_payments),
        TEST(custody_that_is_due_counts_before_its_slice),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
