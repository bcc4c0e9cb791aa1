/* Who sees a leaf, in random histories: whoever was a party to its case before the entry or after
 * it, and nobody else.  Who is a party is said here once more, member by member. */
#include "rig.h"
#include "turns.h"

#include "tl/authority.h"
#include "tl/keys.h"
#include "tl/notes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { CASES = 40, STEPS = 4000, FIRST = 10000, BLOCK_LEAVES = 4096 };

/* A leaf of the block at hand, as it came. */
struct leaf {
    uint32_t case_no; /* CASES: none of ours */
    uint16_t type;
    bool decision;
    uint32_t named;   /* whom a decision about custody names, one bit */
    bool turned_away; /* an entry that its author may not record, or its denial */
};

struct history {
    struct rig rig;
    uint64_t seed;
    uint32_t author;
    struct leaf leaf[BLOCK_LEAVES];
    uint32_t leaves;
    bool there[CASES];
    uint32_t before[CASES]; /* one bit each */
    struct tl_case_stood stood[CASES];
    uint32_t changes;
    uint32_t seen_recalls;
    uint32_t seen_sales;
    uint32_t handed_on;
};

static uint64_t roll(uint64_t *seed, uint64_t sides)
{
    *seed ^= *seed << 13;
    *seed ^= *seed >> 7;
    *seed ^= *seed << 17;
    return *seed % sides;
}

/* ---- the rule, once more ---- */

static bool is_party(const struct tl_case *c, uint32_t member)
{
    if (member == c->owner || member == c->holder)
        return true;
    if (member == NORTH || member == SOUTH)
        return c->placement == TL_PLACEMENT_OFFERED && c->agency == member;
    if (member == BUREAU)
        return c->reporting == TL_REPORTING_FURNISHED;
    return member == BUYER && (c->for_sale || c->stage == TL_STAGE_SOLD) && c->sale_to == BUYER;
}

static uint32_t parties(struct rig *rig, uint32_t no)
{
    struct tl_case c = rig_case(rig, no);
    uint32_t all = 0;

    for (uint32_t m = 0; m < RIG_MEMBERS; m++)
        all |= is_party(&c, m) ? 1u << m : 0;
    return all;
}

/* ---- what was written ---- */

static uint32_t number_of(const struct tl_id *id)
{
    uint32_t no = 0;

    while (no < CASES) {
        struct tl_id own = rig_id(no);

        if (memcmp(own.b, id->b, sizeof own.b) == 0)
            return no;
        no++;
    }
    return no;
}

static void see_entry(void *host, const struct tl_entry *entry, const union tl_body *body)
{
    struct history *h = host;

    (void)body;
    assert_true(h->leaves < BLOCK_LEAVES);
    h->leaf[h->leaves++] = (struct leaf){number_of(&entry->case_id), entry->type, false, 0, false};
}

static void see_decision(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    struct history *h = host;
    bool custody = decision->type == TL_DECISION_PLACEMENT_OFFERED ||
                   decision->type == TL_DECISION_PLACEMENT_ACCEPTED ||
                   decision->type == TL_DECISION_PLACEMENT_RECALLED;

    assert_true(h->leaves < BLOCK_LEAVES);
    h->leaf[h->leaves++] = (struct leaf){number_of(&decision->case_id), decision->type, true,
                                         custody ? 1u << body->placement.agency : 0, false};
    if (tl_bytes_eq(decision->rule, tl_bytes_str(TL_AUTHORITY_RULE)))
        h->leaf[h->leaves - 2].turned_away = h->leaf[h->leaves - 1].turned_away = true;
}

/* All whom decisions of this block name for the case: they may have come and gone within it. */
static uint32_t named_for(const struct history *h, uint32_t no)
{
    uint32_t named = 0;

    for (uint32_t i = 0; i < h->leaves; i++)
        named |= h->leaf[i].case_no == no ? h->leaf[i].named : 0;
    return named;
}

static void check_leaf(struct history *h, uint32_t i, const struct tl_leaf_note *note)
{
    const struct leaf *leaf = &h->leaf[i];
    uint32_t no = leaf->case_no;
    uint32_t after;

    assert_int_equal(note->author, leaf->decision ? TL_NOTE_NOBODY : h->author);
    if (no == CASES || !h->there[no] || leaf->turned_away) {
        assert_int_equal(note->parties, 0);
        return;
    }
    after = parties(&h->rig, no);
    if ((note->parties & ~(h->before[no] | after | named_for(h, no))) != 0)
        fail_msg("leaf %u, type %u: %x see it; parties were %x, are %x", (unsigned)i, leaf->type,
                 note->parties, h->before[no], after);
    assert_true((after & ~note->parties) == 0 || named_for(h, no) != 0);
    assert_true((leaf->named & ~note->parties) == 0);
    if (!leaf->decision) /* and whoever had it before */
        assert_true((h->before[no] & ~note->parties) == 0 || h->leaf[0].decision);
    h->seen_recalls += leaf->type == TL_DECISION_PLACEMENT_RECALLED;
    h->seen_sales += leaf->type == TL_ENTRY_DEBT_SALE && (after & 1u << BUYER) != 0;
    if (leaf->type ==
        TL_DECISION_PLACEMENT_OFFERED) { /* whoever had it does not hear who is next */
        uint32_t gone = h->before[no] & ~after & ~leaf->named;

        assert_int_equal(note->parties & gone, 0);
        h->handed_on += gone != 0;
    }
}

/* What is compared of a case from day to day. */
static struct tl_case_stood stands(const struct tl_case *c, int32_t on)
{
    return (struct tl_case_stood){on,
                                  c->stage,
                                  c->placement,
                                  c->holder,
                                  c->charged_off,
                                  c->due_on,
                                  tl_case_owed(c, on),
                                  c->principal_minor,
                                  c->currency};
}

static bool alike(const struct tl_case_stood *a, const struct tl_case_stood *b)
{
    return a->on == b->on && a->stage == b->stage && a->placement == b->placement &&
           a->holder == b->holder && a->charged_off == b->charged_off && a->due_on == b->due_on &&
           a->owed_minor == b->owed_minor && a->principal_minor == b->principal_minor &&
           a->currency == b->currency;
}

/* Where a case is not as it was, a leaf of the block says how it is. */
static void check_stood(struct history *h, uint32_t no)
{
    struct tl_case c = rig_case(&h->rig, no);
    struct tl_case_stood now = {0};
    struct tl_executor executor = tl_contract_executor(h->rig.contract);
    bool noted = false;

    for (uint32_t i = h->leaves; i-- > 0 && !noted;) {
        struct tl_bytes value;

        if (h->leaf[i].case_no != no)
            continue;
        value = executor.stood(executor.host, i);
        noted = value.len != 0;
        if (noted)
            assert_int_equal(tl_record_decode(&tl_case_stood_record, &now, value), TL_OK);
    }
    if (noted) {
        struct tl_case_stood due = stands(&c, now.on);

        h->stood[no] = now;
        h->changes++;
        assert_true(alike(&due, &now));
    } else {
        struct tl_case_stood due = stands(&c, h->stood[no].on);

        assert_true(alike(&due, &h->stood[no]));
    }
}

static void see_block(void *host)
{
    struct history *h = host;
    struct tl_executor executor = tl_contract_executor(h->rig.contract);
    struct tl_notes notes = {.each = executor.notes(executor.host)};

    assert_int_equal(h->rig.last, TL_OK);
    assert_int_equal(notes.each.len, h->leaves * TL_LEAF_NOTE_BYTES);
    notes.end = h->leaves;
    for (uint32_t no = 0; no < CASES; no++) {
        struct tl_id id = rig_id(no);
        struct tl_state_key key = tl_key_case(&id);
        struct tl_bytes value;

        h->there[no] = tl_overlay_get(h->rig.state, tl_state_key_bytes(&key), &value) == TL_OK;
    }
    for (uint32_t i = 0; i < h->leaves; i++) {
        struct tl_leaf_note note = tl_note_at(&notes, i);

        check_leaf(h, i, &note);
    }
    for (uint32_t no = 0; no < CASES; no++)
        h->before[no] = h->there[no] ? parties(&h->rig, no) : 0;
    for (uint32_t no = 0; no < CASES; no++)
        if (h->there[no])
            check_stood(h, no);
    h->leaves = 0;
}

/* ---- a history ---- */

static struct tl_rule *custody_rule(struct tl_policy *policy, const char *id, enum tl_action action,
                                    enum tl_feature anchor, int32_t days)
{
    struct tl_rule *rule = rig_rule(policy, id, action);

    rule->anchor = (uint8_t)anchor;
    rule->days = days;
    return rule;
}

/* Cases go from one agency to the next within a day's work. */
static void restless(struct rig *rig)
{
    struct tl_policy *policy = malloc(sizeof *policy);

    assert_non_null(policy);
    tl_policy_init(policy);
    (void)snprintf(policy->name, sizeof policy->name, "fines");
    (void)snprintf(policy->title, sizeof policy->title, "nobody has a case for long");
    policy->version = 2;
    policy->agency_count = 2;
    policy->agency[0] = (struct tl_policy_agency){.id = "agency-a", .weight = 50};
    policy->agency[1] = (struct tl_policy_agency){.id = "agency-b", .weight = 50};
    (void)custody_rule(policy, "first", TL_ACTION_OFFER_PLACEMENT, TL_FEATURE_OPENED_ON, 2);
    (void)custody_rule(policy, "back", TL_ACTION_RECALL_PLACEMENT, TL_FEATURE_PLACED_ON, 5);
    (void)custody_rule(policy, "next", TL_ACTION_OFFER_PLACEMENT, TL_FEATURE_RECALLED_ON, 0);
    rig_publish(rig, policy);
    free(policy);
}

static void say(struct history *h, uint32_t member, enum tl_type type, uint32_t no, int32_t date,
                const void *body)
{
    h->author = member;
    rig_send(&h->rig, member, type, no, date, NULL, body);
}

static void place(struct history *h, uint32_t no, int32_t date)
{
    struct tl_body_offer offer = {tl_bytes_str(roll(&h->seed, 2) != 0 ? "agency-a" : "agency-b"),
                                  TL_BYTES_NONE};
    struct tl_body_answer answer = {TL_BYTES_NONE};
    struct tl_body_return given_back = {0};
    struct tl_body_standing standing = {.accepts = roll(&h->seed, 2) != 0, .from_on = date};
    uint32_t agency = NORTH + (uint32_t)roll(&h->seed, 2);

    switch (roll(&h->seed, 8)) {
    case 0:
        say(h, agency, TL_ENTRY_PLACEMENT_STANDING, 0, date, &standing);
        break;
    case 1:
    case 2:
        say(h, CITY, TL_ENTRY_PLACEMENT_RECALL, no, date, &answer);
        break;
    case 3:
        say(h, agency, TL_ENTRY_PLACEMENT_RETURN, no, date, &given_back);
        break;
    case 4:
    case 5:
        say(h, agency, TL_ENTRY_PLACEMENT_ACCEPT, no, date, &answer);
        break;
    default:
        say(h, CITY, TL_ENTRY_PLACEMENT_OFFER, no, date, &offer);
        break;
    }
}

static void other(struct history *h, uint32_t no, int32_t date, uint32_t step)
{
    struct tl_body_sale sale = {tl_bytes_str("buyer"), TL_BYTES_NONE, false};
    struct tl_body_answer answer = {TL_BYTES_NONE};
    struct tl_body_furnished furnished = {.cycle = 202401, .account_status = 93};
    struct tl_body_charge charge = {0, (int64_t)roll(&h->seed, 9000), date + 30,
                                    TL_AUTHORITY_CONTRACT, tl_bytes_str("art. 7")};
    char name[32];

    (void)snprintf(name, sizeof name, "p%u", (unsigned)step);
    switch (roll(&h->seed, 60)) { /* what is sold has ended */
    case 0:
        say(h, CITY, TL_ENTRY_DEBT_SALE, no, date, &sale);
        break;
    case 1:
        say(h, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, no, date, &answer);
        break;
    case 2:
        say(h, CITY, TL_ENTRY_FURNISHED, no, date, &furnished);
        break;
    case 3:
        h->author = CITY;
        rig_pay(&h->rig, no, date, name, (int64_t)roll(&h->seed, 900));
        break;
    default:
        say(h, CITY, TL_ENTRY_CHARGE, no, date, &charge);
        break;
    }
}

static void play(struct history *h)
{
    int32_t date = FIRST;

    rig_open(&h->rig, 0, 1);
    rig_fines(&h->rig, false);
    if (h->seed % 2 == 0)
        restless(&h->rig);
    h->rig.watch = (struct rig_watch){see_entry, see_decision, see_block, h};
    for (uint32_t step = 0; step < STEPS; step++) {
        uint32_t no = (uint32_t)roll(&h->seed, CASES);
        uint64_t what = roll(&h->seed, 20);

        if (!h->there[no] && what < 8) {
            h->author = CITY;
            rig_agreement(&h->rig, no, date, 10000 + (int64_t)no);
        } else if (what == 4) {
            h->author = CITY;
            rig_day(&h->rig, date = date + (int32_t)roll(&h->seed, 9));
        } else if (what < 14) {
            place(h, no, date + 1);
        } else {
            other(h, no, date + 1, step);
        }
    }
    rig_close(&h->rig);
}

static void parties_see_what_made_and_ended_them(void **state)
{
    static struct history h;
    const uint32_t histories = 6 / (uint32_t)tl_turns(3).step;
    uint32_t recalls = 0;
    uint32_t sales = 0;
    uint32_t handed_on = 0;
    uint32_t changes = 0;

    (void)state;
    for (uint64_t seed = 41; seed < 41 + histories; seed++) {
        h = (struct history){.seed = seed};
        play(&h);
        recalls += h.seen_recalls;
        sales += h.seen_sales;
        handed_on += h.handed_on;
        changes += h.changes;
    }
    assert_true(recalls > 16 * histories && sales > histories && handed_on > histories &&
                changes > 160 * histories);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parties_see_what_made_and_ended_them),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
