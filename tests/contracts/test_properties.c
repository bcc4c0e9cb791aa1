/* What holds of every history.
 *
 *   test_properties [CASES [SEED [PROPERTY]]]
 *
 * Random histories of at least CASES cases in each property (1,600 unless told;
 * `make properties` plays 100,000), from a seed that is printed and can be given
 * back.  TALLY_SHOW_CASE=N prints the leaves of case N. */
#include "naive_law.h"
#include "naive_money.h"
#include "naive_steps.h"
#include "rig_show.h"
#include "script.h"

#include "tl/hash.h"

#include <fnmatch.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { BATCH = 400, OPS_PER_CASE = 12 };

static uint64_t cases_wanted = 400; /* `make properties` tries 100,000 */
static uint64_t first_seed = 1;

__extension__ typedef __int128 huge;

/* ---- what is compared -------------------------------------------------- */

struct evenness {
    huge currency[1000];
    huge member[TL_MEMBERS_MAX];
};

static bool weigh(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct evenness *even = context;
    struct tl_account account;
    huge net;

    (void)key;
    assert_int_equal(tl_record_decode(&tl_account_record, &account, value), TL_OK);
    assert_int_equal(account.debit_hi | account.credit_hi, 0);
    net = (huge)account.debit_lo - (huge)account.credit_lo;
    even->currency[account.currency] += net;
    even->member[account.member] += net;
    return true;
}

/* Debits equal credits: in each currency, and in the books of each member. */
static void assert_even(struct rig *rig)
{
    static const uint8_t from = TL_STATE_LEDGER;
    static const uint8_t to = TL_STATE_LEDGER + 1;
    static struct evenness even;

    memset(&even, 0, sizeof even);
    assert_int_equal(
        tl_overlay_scan(rig->state, tl_bytes(&from, 1), tl_bytes(&to, 1), weigh, &even), TL_OK);
    for (uint32_t i = 0; i < 1000; i++)
        assert_true(even.currency[i] == 0);
    for (uint32_t i = 0; i < TL_MEMBERS_MAX; i++)
        assert_true(even.member[i] == 0);
}

/* Leaf numbers and what hangs on them aside, everything a case is. */
static struct tl_hash digest_case(struct rig *rig, uint32_t no)
{
    static uint8_t bytes[TL_CASE_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    uint8_t room[TL_EARLIER_MAX * 80u];
    struct tl_buf placements = tl_buf(room, sizeof room);
    struct tl_case c = rig_case(rig, no);
    struct tl_list earlier = c.earlier;
    struct tl_placed placed;
    struct tl_hash hash;

    c.earlier = (struct tl_list){TL_BYTES_NONE, 0};
    while (tl_list_next(&earlier, &tl_placed_record, &placed)) {
        placed.leaf = 0;
        tl_list_add(&c.earlier, &placements, &tl_placed_record, &placed);
    }
    c.opened_leaf = c.notified_leaf = c.paid_leaf = c.disputed_leaf = 0;
    c.penalty_leaf = c.placed_leaf = c.last_leaf = c.legal_leaf = 0;
    c.promise_kept_leaf = c.deal_leaf = c.promise_leaf = c.terms_leaf = 0;
    c.leaves += c.disputes.count << 16;
    c.disputes = (struct tl_list){TL_BYTES_NONE, 0};
    c.history = (struct tl_hash){{0}};
    tl_record_write(&tl_case_record, &c, &out);
    assert_false(out.full);
    tl_hash_plain(&hash, tl_buf_bytes(&out));
    return hash;
}

static bool digest_pair(void *hasher, struct tl_bytes key, struct tl_bytes value)
{
    tl_hasher_put(hasher, key);
    tl_hasher_put(hasher, value);
    return true;
}

static struct tl_hash digest(struct rig *rig, uint32_t cases)
{
    static const uint8_t recovery[] = {TL_STATE_RECOVERY, TL_STATE_RECOVERY + 1};
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    assert_int_equal(tl_overlay_scan(rig->state, tl_bytes(recovery, 1), tl_bytes(recovery + 1, 1),
                                     digest_pair, &hasher),
                     TL_OK);
    for (uint32_t no = 0; no < cases; no++) {
        hash = digest_case(rig, no);
        tl_hasher_put(&hasher, tl_bytes(hash.b, sizeof hash.b));
    }
    for (uint8_t account = TL_ACCOUNT_RECEIVABLE; account <= TL_ACCOUNT_CREDIT_IN_TRANSIT;
         account++) {
        for (uint32_t member = 0; member < RIG_MEMBERS; member++)
            tl_hasher_u64(&hasher, (uint64_t)rig_account(rig, account, member));
    }
    tl_hasher_done(&hasher, &hash);
    return hash;
}

static struct tl_hash play(const struct script *script, uint32_t slice, uint32_t per_block,
                           bool shuffled, struct tl_hash *log)
{
    struct rig rig;
    struct tl_hash hash;

    rig_open(&rig, slice, per_block);
    script_play(script, &rig, shuffled, 0);
    rig_books(&rig);
    hash = digest(&rig, script->cases);
    *log = rig.log;
    rig_close(&rig);
    return hash;
}

/* ---- the properties ---------------------------------------------------- */

typedef void property(uint64_t seed);

/* Each batch of cases has a seed of its own, which is what a failure prints. */
static void for_all(property *holds)
{
    for (uint64_t done = 0; done < cases_wanted; done += BATCH) {
        print_message("           seed %llu\r", (unsigned long long)(first_seed + done / BATCH));
        holds(first_seed + done / BATCH);
    }
}

struct watcher {
    struct rig rig;
    struct naive_law *law;
};

static void see_entry(void *host, const struct tl_entry *entry, const union tl_body *body)
{
    struct watcher *watcher = host;

    naive_law_entry(watcher->law, entry, body);
}

static void see_decision(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    struct watcher *watcher = host;

    naive_law_decision(watcher->law, decision, body);
}

static void see_block(void *host)
{
    struct watcher *watcher = host;

    assert_even(&watcher->rig);
}

/* Debits equal credits after every single entry, and nothing is decided that a
 * hold forbids, an end ends, or that leaves a case in two hands. */
static void lawful_of(enum script_kind kind, uint64_t seed)
{
    struct watcher watcher = {.law = naive_law_new()};
    struct script script;

    script_init(&script, kind, seed, BATCH, BATCH * OPS_PER_CASE);
    rig_open(&watcher.rig, 0, 1);
    watcher.rig.watch = (struct rig_watch){see_entry, see_decision, see_block, &watcher};
    script_play(&script, &watcher.rig, false, 0);
    assert_true(naive_law_judged(watcher.law) > BATCH);
    rig_books(&watcher.rig);
    rig_close(&watcher.rig);
    script_fini(&script);
    naive_law_free(watcher.law);
}

static void lawful(uint64_t seed)
{
    lawful_of(SCRIPT_LAW, seed);
    lawful_of(SCRIPT_TIERS, seed);
    lawful_of(SCRIPT_LISTS, seed);
    lawful_of(SCRIPT_BOOKS, seed);
}

static void even_and_lawful_at_every_step(void **state)
{
    (void)state;
    for_all(lawful);
}

/* The same entries give the same bits, however they are cut into blocks; how days
 * are sliced changes where leaves lie, not what becomes of a case. */
static void repeatable_of(enum script_kind kind, uint64_t seed)
{
    struct script script;
    struct tl_hash first;
    struct tl_hash again;
    struct tl_hash sliced;
    struct tl_hash a;
    struct tl_hash b;

    script_init(&script, kind, seed, BATCH, BATCH * OPS_PER_CASE);
    a = play(&script, 64, 500, false, &first);
    b = play(&script, 64, 37, false, &again);
    assert_memory_equal(&first, &again, sizeof first);
    assert_memory_equal(&a, &b, sizeof a);
    b = play(&script, 3, 500, false, &sliced);
    assert_memory_equal(&a, &b, sizeof a);
    script_fini(&script);
}

static void repeatable(uint64_t seed)
{
    repeatable_of(SCRIPT_LAW, seed);
    repeatable_of(SCRIPT_TIERS, seed);
}

static void the_same_entries_give_the_same_bits(void **state)
{
    (void)state;
    for_all(repeatable);
}

static void commuting_of(enum script_kind kind, uint64_t seed)
{
    struct script script;
    struct tl_hash log;
    struct tl_hash a;
    struct tl_hash b;

    script_init(&script, kind, seed, BATCH, BATCH * OPS_PER_CASE);
    a = play(&script, 0, 500, false, &log);
    b = play(&script, 0, 500, true, &log);
    assert_memory_equal(&a, &b, sizeof a);
    script_fini(&script);
}

static void commuting(uint64_t seed)
{
    commuting_of(SCRIPT_LAW, seed);
    commuting_of(SCRIPT_TIERS, seed);
    commuting_of(SCRIPT_LISTS, seed);
    commuting_of(SCRIPT_BOOKS, seed);
}

static void the_order_of_unrelated_cases_does_not_matter(void **state)
{
    (void)state;
    for_all(commuting);
}

/* A backdated entry is refused by what is known when it comes, and stays so. */
struct refusals {
    const struct script *script;
    uint32_t at; /* the entry at hand; before the first, UINT32_MAX */
    bool refused[BATCH * OPS_PER_CASE];
    bool inexact[BATCH]; /* the contract said that it did not recalculate the case */
};

static void count_entry(void *host, const struct tl_entry *entry, const union tl_body *body)
{
    struct refusals *seen = host;
    const struct script_op *next = &seen->script->op[seen->at + 1u];
    struct tl_id id;

    (void)body;
    if (seen->at + 1u == seen->script->ops)
        return;
    id = rig_id(next->case_no);
    seen->at += entry->type == next->type && entry->value_date == next->date &&
                memcmp(id.b, entry->case_id.b, sizeof id.b) == 0;
}

static bool begins(struct tl_bytes text, const char *words)
{
    return text.len >= strlen(words) && memcmp(text.ptr, words, strlen(words)) == 0;
}

static void note_refusal(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    struct refusals *seen = host;
    const struct script_op *op = seen->at == UINT32_MAX ? NULL : &seen->script->op[seen->at];

    if (op == NULL)
        return;
    if (decision->type == TL_DECISION_ALERT && begins(body->finding.why, "not recalculated"))
        seen->inexact[op->case_no] = true;
    if (decision->type == TL_DECISION_VIOLATION && op->type == TL_ENTRY_PAYMENT_REVERSAL)
        seen->refused[seen->at] |= begins(body->finding.why, "no payment") ||
                                   begins(body->finding.why, "the payment is reversed");
    if (decision->type == TL_DECISION_DENIED)
        seen->refused[seen->at] = true;
}

static void compare_exact(const struct refusals *seen, struct rig *rig, uint32_t no)
{
    const struct script *script = seen->script;
    static const char *const what[] = {"principal",    "interest",        "fees", "costs", "tax",
                                       "what is over", "interest booked", "deal"};
    const struct naive_owed want = naive_money(script, no, seen->refused);
    const struct tl_case c = rig_case(rig, no);
    const int64_t run = tl_case_pending(&c, script->day[SCRIPT_ROUNDS] + 1);
    const int64_t have[] = {
        c.principal_minor, c.interest_minor + run,        c.fee_minor, c.cost_minor, c.tax_minor,
        c.unapplied_minor, c.interest_booked_minor + run, c.deal};
    const int64_t wanted[] = {want.owed[0], want.owed[1],   want.owed[2],         want.owed[3],
                              want.owed[4], want.unapplied, want.interest_booked, want.deal};

    if (memcmp(have, wanted, sizeof have) == 0)
        return;
    script_tell(script, no);
    for (uint32_t i = 0; i < sizeof have / sizeof have[0]; i++)
        print_message("%-16s %12lld, should be %12lld\n", what[i], (long long)have[i],
                      (long long)wanted[i]);
    fail_msg("case %u is not exact", (unsigned)no);
}

/* A buyer gets what the long way says was owed, bucket by bucket.  False: it cannot be sold. */
static bool compare_bought(const struct refusals *seen, struct rig *rig, uint32_t no)
{
    const struct naive_owed want = naive_money(seen->script, no, seen->refused);
    const int32_t today = seen->script->day[SCRIPT_ROUNDS] + 1;
    struct tl_case c;

    rig_send(rig, CITY, TL_ENTRY_DEBT_SALE, no, today, NULL,
             &(struct tl_body_sale){.buyer = tl_bytes_str("buyer")});
    rig_send(rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, no, today, NULL, &(struct tl_body_answer){0});
    rig_flush(rig);
    if (rig_case(rig, no).stage != TL_STAGE_SOLD)
        return false;
    rig_send(rig, BUYER, TL_ENTRY_AGREEMENT, BATCH + no, today, NULL,
             &(struct tl_body_agreement){.debt_id = rig_id(no),
                                         .debt_class = TL_DEBT_PUBLIC,
                                         .currency = 978,
                                         .policy = tl_bytes_str("fines"),
                                         .opened_on = today,
                                         .due_on = today});
    rig_flush(rig);
    c = rig_case(rig, BATCH + no);
    assert_memory_equal(
        ((int64_t[]){c.principal_minor, c.interest_minor, c.fee_minor, c.cost_minor, c.tax_minor}),
        want.owed, sizeof want.owed);
    return true;
}

/* Every balance is what working it out the long way gives. */
static void exact(uint64_t seed)
{
    struct script script;
    struct refusals seen = {.script = &script, .at = UINT32_MAX};
    uint32_t inexact = 0;
    uint32_t sold = 0;
    struct rig rig;

    script_init(&script, SCRIPT_MONEY, seed, BATCH, BATCH * OPS_PER_CASE);
    rig_open(&rig, 0, 500);
    rig.watch = (struct rig_watch){count_entry, note_refusal, NULL, &seen};
    script_play(&script, &rig, false, 0);
    rig_flush(&rig);
    assert_int_equal(seen.at + 1u, script.ops);
    for (uint32_t no = 0; no < BATCH; no++) {
        if (seen.inexact[no])
            inexact++;
        else
            compare_exact(&seen, &rig, no);
    }
    assert_in_range(inexact, 0, BATCH / 10);
    rig.watch = (struct rig_watch){0};
    for (uint32_t no = 0; no < BATCH && sold < 20; no++)
        sold += !seen.inexact[no] && compare_bought(&seen, &rig, no);
    assert_int_not_equal(sold, 0);
    rig_books(&rig);
    rig_close(&rig);
    script_fini(&script);
}

static void every_balance_is_exact(void **state)
{
    (void)state;
    for_all(exact);
}

/* ---- time ------------------------------------------------------------- */

/* Whatever holds a case up, it goes on where it stood: no step comes twice, or not at all, or
 * sooner after the one before it than the policy writes, and no two letters on one day. */
static void patient(uint64_t seed)
{
    struct naive_steps *steps;
    struct script script;
    struct rig rig;

    script_init(&script, SCRIPT_STEPS, seed, BATCH, BATCH * OPS_PER_CASE);
    steps = naive_steps_new(&script);
    rig_open(&rig, 0, 500);
    rig.watch = (struct rig_watch){naive_steps_entry, naive_steps_decision, NULL, steps};
    script_play(&script, &rig, false, 0);
    rig_flush(&rig);
    for (uint32_t no = 0; no < BATCH; no++) {
        struct tl_case c = rig_case(&rig, no);

        naive_steps_end(steps, &c, script.day[SCRIPT_ROUNDS]);
    }
    for (uint32_t i = 0; i < NAIVE_STEPS; i++)
        assert_true(naive_steps_count(steps, i) > 0);
    rig_books(&rig);
    rig_close(&rig);
    script_fini(&script);
    naive_steps_free(steps);
}

static void steps_keep_their_distance(void **state)
{
    (void)state;
    for_all(patient);
}

/* ---- undoing ----------------------------------------------------------- */

/* What is left when all payments are taken back: as if there had been none. */
static void compare_unpaid(struct rig *paid, struct rig *never, uint32_t no)
{
    struct tl_case a = rig_case(paid, no);
    struct tl_case b = rig_case(never, no);

    assert_int_equal(a.principal_minor, b.principal_minor);
    assert_int_equal(a.interest_minor + tl_case_pending(&a, SCRIPT_START + SCRIPT_DAYS),
                     b.interest_minor + tl_case_pending(&b, SCRIPT_START + SCRIPT_DAYS));
    assert_int_equal(a.fee_minor, b.fee_minor);
    assert_int_equal(a.cost_minor, b.cost_minor);
    assert_int_equal(a.tax_minor, b.tax_minor);
    assert_int_equal(a.paid_minor, 0);
    assert_int_equal(a.unapplied_minor, 0);
    assert_int_equal(a.collected_minor, 0);
    assert_int_equal(a.principal_paid_minor + a.interest_paid_minor + a.fee_paid_minor, 0);
    assert_true(tl_case_ended(&a) == tl_case_ended(&b));
}

static void reverse_all(const struct script *script, struct rig *rig)
{
    for (uint32_t i = script->ops; i-- > 0;) {
        const struct script_op *op = &script->op[i];
        struct tl_body_reversal back = {tl_bytes_str(op->name), TL_REVERSAL_BOUNCED, 0,
                                        TL_BYTES_NONE};

        if (op->type == TL_ENTRY_PAYMENT)
            rig_send(rig, CITY, TL_ENTRY_PAYMENT_REVERSAL, op->case_no,
                     script->day[SCRIPT_ROUNDS] + 1, NULL, &back);
    }
    rig_flush(rig);
}

/* Where the contract says that it did not recalculate, a backdated hold stays set. */
static void note_inexact(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    bool *inexact = host;

    if (decision->type == TL_DECISION_ALERT && begins(body->finding.why, "not recalculated"))
        inexact[rig_number_of(&decision->case_id)] = true;
}

static void undoable(uint64_t seed)
{
    static const enum tl_account_no empty[] = {TL_ACCOUNT_CASH,
                                               TL_ACCOUNT_TRUST,
                                               TL_ACCOUNT_DUE_FROM,
                                               TL_ACCOUNT_UNAPPLIED,
                                               TL_ACCOUNT_PAYABLE,
                                               TL_ACCOUNT_AGENCY_DUE,
                                               TL_ACCOUNT_COMMISSION_EXPENSE,
                                               TL_ACCOUNT_RECOVERY};
    bool inexact[BATCH] = {false};
    uint32_t skipped = 0;
    struct script script;
    struct rig paid;
    struct rig never;

    script_init(&script, SCRIPT_UNDOABLE, seed, BATCH, BATCH * OPS_PER_CASE);
    rig_open(&paid, 0, 500);
    paid.watch = (struct rig_watch){.decision = note_inexact, .host = inexact};
    script_play(&script, &paid, false, 0);
    reverse_all(&script, &paid);
    rig_open(&never, 0, 500);
    script_play(&script, &never, false, TL_ENTRY_PAYMENT);
    rig_flush(&never);
    for (uint32_t no = 0; no < BATCH; no++) {
        if (inexact[no] && rig_case(&paid, no).manual_holds != rig_case(&never, no).manual_holds)
            skipped++;
        else
            compare_unpaid(&paid, &never, no);
    }
    assert_in_range(skipped, 0, 2);
    for (uint32_t i = 0; i < sizeof empty / sizeof empty[0]; i++) {
        for (uint32_t member = 0; member < RIG_MEMBERS; member++)
            assert_int_equal(rig_account(&paid, empty[i], member), 0);
    }
    rig_books(&paid);
    rig_close(&paid);
    rig_close(&never);
    script_fini(&script);
}

static void undoing_everything_returns_to_the_start(void **state)
{
    (void)state;
    for_all(undoable);
}

/* ---- facts in any order ------------------------------------------------ */

enum { FACTS = 5, FACT_DAYS = 260 };

/* A payment or a cost, of a day, told on that day or later. */
struct fact {
    uint32_t case_no;
    int32_t on;
    int32_t told_on;
    int64_t amount;
    bool cost;
    char name[16];
};

/* Overdue, a charge of what is owed, a flat one, an offer, a loss. */
static void late_policy(struct rig *rig)
{
    struct tl_policy *policy = malloc(sizeof *policy);
    static const struct {
        const char *id;
        enum tl_action action;
        int32_t days;
    } rules[] = {{"overdue", TL_ACTION_SET_STAGE, 1},
                 {"charge", TL_ACTION_ASSESS_FEE, 30},
                 {"again", TL_ACTION_ASSESS_FEE, 60},
                 {"loss", TL_ACTION_CHARGE_OFF, 150}};

    assert_non_null(policy);
    tl_policy_init(policy);
    (void)snprintf(policy->name, sizeof policy->name, "fines");
    (void)snprintf(policy->title, sizeof policy->title, "late charges");
    for (uint32_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        struct tl_rule *rule = rig_rule(policy, rules[i].id, rules[i].action);

        rule->anchor = TL_FEATURE_DUE_ON;
        rule->days = rules[i].days;
        rig_clause(rule, TL_FEATURE_BALANCE, TL_OP_GE, TL_FEATURE_NONE, 500);
        if (rules[i].action == TL_ACTION_SET_STAGE) {
            rule->stage = TL_STAGE_OVERDUE;
            rule->from_stages = tl_stage_bit(TL_STAGE_CURRENT);
        }
        rule->bucket = rules[i].action == TL_ACTION_ASSESS_FEE ? TL_BUCKET_FEE : 0;
        rule->amount_minor = rules[i].days == 60 ? 700 : 0;
    }
    policy->rule[1].fee = TL_FEE_PERCENT;
    policy->rule[1].rate_bp = 333;
    policy->rule[1].basis = TL_FEATURE_BALANCE;
    rig_publish(rig, policy);
    free(policy);
}

static void facts_make(struct fact *fact, uint64_t *seed)
{
    for (uint32_t i = 0; i < BATCH * FACTS; i++) {
        struct fact *f = &fact[i];

        *f = (struct fact){.case_no = i / FACTS,
                           .on = SCRIPT_START + 1 + (int32_t)script_roll(seed, FACT_DAYS - 60)};
        f->told_on = f->on + (script_roll(seed, 2) == 0 ? 0 : (int32_t)script_roll(seed, 200));
        if (f->told_on >= SCRIPT_START + FACT_DAYS)
            f->told_on = SCRIPT_START + FACT_DAYS - 1;
        f->cost = i % FACTS == 0 && f->case_no % 2 == 0;
        f->amount = 1 + (int64_t)script_roll(seed, f->case_no % 2 == 0 ? 9000 : 30000);
        (void)snprintf(f->name, sizeof f->name, "%u", (unsigned)i);
    }
}

static void facts_play(struct rig *rig, const struct fact *fact, bool in_time)
{
    const struct tl_body_agreement debt = {.debt_class = TL_DEBT_COMMERCIAL,
                                           .product = tl_bytes_str("trade"),
                                           .jurisdiction = tl_bytes_str("US-XX"),
                                           .currency = 978,
                                           .policy = tl_bytes_str("fines"),
                                           .opened_on = SCRIPT_START + 1,
                                           .due_on = SCRIPT_START + 9,
                                           .principal_minor = 50000};

    rig_open(rig, 0, 500);
    late_policy(rig);
    rig_day(rig, SCRIPT_START);
    for (uint32_t no = 0; no < BATCH; no++)
        rig_send(rig, CITY, TL_ENTRY_AGREEMENT, no, SCRIPT_START + 1, NULL, &debt);
    for (int32_t day = SCRIPT_START + 1; day < SCRIPT_START + FACT_DAYS; day++) {
        for (uint32_t i = 0; i < BATCH * FACTS; i++) {
            const struct fact *f = &fact[i];
            struct tl_body_charge cost = {TL_BUCKET_COST, f->amount, SCRIPT_START + 9,
                                          TL_AUTHORITY_COURT, TL_BYTES_NONE};

            if ((in_time ? f->on : f->told_on) != day)
                continue;
            if (f->cost)
                rig_send(rig, CITY, TL_ENTRY_CHARGE, f->case_no, f->on, f->name, &cost);
            else
                rig_pay(rig, f->case_no, f->on, f->name, f->amount);
        }
        rig_day(rig, day);
    }
    rig_flush(rig);
    rig_books(rig);
}

static int64_t charged(const struct tl_case *c)
{
    return c->principal_charged_minor + c->interest_charged_minor + c->fee_charged_minor +
           c->cost_charged_minor;
}

static void any_order(uint64_t seed)
{
    struct fact *fact = calloc((size_t)BATCH * FACTS, sizeof *fact);
    uint64_t state = seed * UINT64_C(0x9e3779b97f4a7c15) + 7;
    struct rig told;
    struct rig known;

    assert_non_null(fact);
    facts_make(fact, &state);
    facts_play(&known, fact, true);
    facts_play(&told, fact, false);
    for (uint32_t no = 0; no < BATCH; no++) {
        struct tl_case a = rig_case(&known, no);
        struct tl_case b = rig_case(&told, no);

        if (tl_case_balance(&a) == tl_case_balance(&b) && charged(&a) == charged(&b) &&
            a.unapplied_minor == b.unapplied_minor && a.fees == b.fees && a.stage == b.stage &&
            a.charged_off == b.charged_off)
            continue;
        for (uint32_t i = no * FACTS; i < (no + 1) * FACTS; i++)
            print_message("%s %lld of day %d, told on %d\n", fact[i].cost ? "cost" : "payment",
                          (long long)fact[i].amount, fact[i].on - SCRIPT_START,
                          fact[i].told_on - SCRIPT_START);
        fail_msg("case %u: owes %lld of %lld in stage %u, should owe %lld of %lld in stage %u",
                 (unsigned)no, (long long)tl_case_balance(&b), (long long)charged(&b), b.stage,
                 (long long)tl_case_balance(&a), (long long)charged(&a), a.stage);
    }
    rig_close(&told);
    rig_close(&known);
    free(fact);
}

static void facts_end_alike_in_any_order(void **state)
{
    (void)state;
    for_all(any_order);
}

/* ---- a late word that says nothing --------------------------------------- */

/* With all interest booked: a recalculation may book it up to another day. */
static struct tl_case case_on(struct rig *rig, uint32_t no, int32_t on)
{
    struct tl_case c = rig_case(rig, no);
    const int64_t pending = tl_case_pending(&c, on);

    c.interest_minor += pending;
    c.interest_charged_minor += pending;
    return c;
}

/* Whatever a case has been through, a fact that concerns no money and no hold takes nothing back
 * of what was done since its day. */
static void word_of_no_weight_of(enum script_kind kind, uint64_t seed)
{
    const struct tl_body_record nothing = {0};
    struct tl_case *before = calloc(BATCH, sizeof *before);
    struct script script;
    struct rig rig;

    assert_non_null(before);
    script_init(&script, kind, seed, BATCH, BATCH * OPS_PER_CASE);
    rig_open(&rig, 0, 500);
    script_play(&script, &rig, false, 0);
    rig_flush(&rig);
    for (uint32_t no = 0; no < BATCH; no++)
        before[no] = case_on(&rig, no, script.day[SCRIPT_ROUNDS] + 1);
    for (uint32_t no = 0; no < BATCH; no++)
        rig_send(&rig, CITY, TL_ENTRY_RECORD, no, SCRIPT_START + 1, NULL, &nothing);
    rig_flush(&rig);
    for (uint32_t no = 0; no < BATCH; no++) {
        const struct tl_case *a = &before[no];
        struct tl_case b = case_on(&rig, no, script.day[SCRIPT_ROUNDS] + 1);

        if (tl_case_balance(a) == tl_case_balance(&b) && charged(a) == charged(&b) &&
            a->unapplied_minor == b.unapplied_minor && a->fees == b.fees && a->stage == b.stage &&
            a->charged_off == b.charged_off && a->due_on == b.due_on &&
            a->commenced_on == b.commenced_on && a->placement == b.placement &&
            a->agency == b.agency)
            continue;
        script_tell(&script, no);
        fail_msg("case %u: owes %lld in stage %u, owed %lld in stage %u before", (unsigned)no,
                 (long long)tl_case_balance(&b), b.stage, (long long)tl_case_balance(a), a->stage);
    }
    rig_close(&rig);
    script_fini(&script);
    free(before);
}

static void word_of_no_weight(uint64_t seed)
{
    word_of_no_weight_of(SCRIPT_LAW, seed);
    word_of_no_weight_of(SCRIPT_TIERS, seed);
}

static void a_word_of_no_weight_changes_nothing(void **state)
{
    (void)state;
    word_of_no_weight(223); /* a debt that was canceled before a fee that only a rerun assesses */
    for_all(word_of_no_weight);
}

/* A name that means no test would pass as all of them do. */
static bool is_named(const struct CMUnitTest *tests, size_t count, const char *pattern)
{
    for (size_t i = 0; i < count; i++) {
        if (fnmatch(pattern, tests[i].name, 0) == 0)
            return true;
    }
    return false;
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(even_and_lawful_at_every_step),
        cmocka_unit_test(the_same_entries_give_the_same_bits),
        cmocka_unit_test(the_order_of_unrelated_cases_does_not_matter),
        cmocka_unit_test(every_balance_is_exact),
        cmocka_unit_test(steps_keep_their_distance),
        cmocka_unit_test(undoing_everything_returns_to_the_start),
        cmocka_unit_test(facts_end_alike_in_any_order),
        cmocka_unit_test(a_word_of_no_weight_changes_nothing),
    };

    if (argc > 1)
        cases_wanted = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    if (argc > 3 && !is_named(tests, sizeof tests / sizeof tests[0], argv[3])) {
        (void)fprintf(stderr, "properties: none is called \"%s\"\n", argv[3]);
        return 2;
    }
    if (argc > 3)
        cmocka_set_test_filter(argv[3]);
    (void)printf("properties: %llu cases each, seeds from %llu\n", (unsigned long long)cases_wanted,
                 (unsigned long long)first_seed);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
