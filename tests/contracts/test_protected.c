/* No protected person is contacted about a debt that the protection covers: over random histories
 * of one person each, with up to four debts and two agencies.  Under rules 15 the debts have two
 * owners.  Since then another owner's word waits (test_rival_reports.c), so they have one.
 *
 * The model knows only what was sent and who holds each debt.  After each event it checks that the
 * holder gets no permission, and all along that the contract asks for no letter or call under a
 * death, a stay or an identity theft, and for no refused call.  It also checks that no such hold is
 * left without a cause.
 *
 * usage: test_protected [HISTORIES [SEED]] */
#include "people.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define BATCH  50u
#define DEBTS  4u
#define ROUNDS 12u
#define NOON   720

struct debt {
    uint32_t owner;
    int32_t opened_on;
    bool tied;     /* to the person's key */
    bool cleared;  /* of identity theft */
    bool uncalled; /* its holder was told to stop calling, as of the last check */
};

/* Sets of members are bits. */
struct person {
    struct debt debt[DEBTS];
    uint32_t debts;
    uint32_t death;
    int32_t filed_on;
    int32_t theft_on;
    uint32_t no_calls;
    uint32_t no_letters;
    int32_t talked_on[RIG_MEMBERS];
    bool serves;
    char story[600];
};

static struct {
    struct people p;
    struct person person[BATCH];
    uint64_t seed;
    uint64_t random;
    uint32_t histories;
    uint32_t owner;
    uint64_t denied;
    uint64_t allowed;
    uint64_t asked;
} t = {.histories = 200, .seed = 1};

static uint32_t below(uint32_t bound)
{
    t.random = t.random * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(t.random >> 33) % bound;
}

static uint32_t number_of(const struct person *who, uint32_t debt)
{
    return (uint32_t)(who - t.person) * DEBTS + debt + 1u;
}

static void note(struct person *who, const char *what, uint32_t debt, uint32_t member)
{
    size_t len = strlen(who->story);

    (void)snprintf(who->story + len, sizeof who->story - len, "day %d: %s, debt %u, member %u\n",
                   (int)(t.p.today - SHIPPED_START), what, (unsigned)debt, (unsigned)member);
}

static void expect(bool holds, const struct person *who, uint32_t debt, const char *what)
{
    if (!holds)
        fail_msg("seed %llu, debt %u: %s\n%s", (unsigned long long)t.seed, (unsigned)debt, what,
                 who->story);
}

/* ---- the model ---- */

static bool stayed(const struct person *who, const struct debt *debt)
{
    return debt->tied && who->filed_on >= debt->opened_on;
}

static bool stolen(const struct person *who, const struct debt *debt)
{
    return debt->tied && who->theft_on >= debt->opened_on && !debt->cleared;
}

static bool silenced(const struct person *who, const struct debt *debt)
{
    return (debt->tied && who->death != 0) || stayed(who, debt) || stolen(who, debt);
}

static void see_decision(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    const uint32_t outward = 1u << TL_DUE_REMINDER | 1u << TL_DUE_PREDUE_REMINDER |
                             1u << TL_DUE_CALL | 1u << TL_DUE_DEMAND | 1u << TL_DUE_NOTICE |
                             1u << TL_DUE_CAMPAIGN;

    (void)host;
    if (decision->type != TL_DECISION_ACTION_DUE || (outward >> body->action.kind & 1u) == 0)
        return;
    t.asked++;
    for (uint32_t i = 0; i < BATCH * DEBTS; i++) {
        const struct person *who = &t.person[i / DEBTS];
        const struct tl_id id = rig_id(i + 1u);

        if (memcmp(id.b, decision->case_id.b, TL_ID_BYTES) != 0)
            continue;
        expect(!silenced(who, &who->debt[i % DEBTS]), who, i % DEBTS, "a contact is asked for");
        expect(body->action.kind != TL_DUE_CALL || !who->debt[i % DEBTS].uncalled, who, i % DEBTS,
               "a refused call is asked for");
    }
}

static void check_permission(const struct person *who, uint32_t i, uint32_t holder,
                             enum tl_channel channel)
{
    const struct debt *debt = &who->debt[i];
    const bool call = channel == TL_CHANNEL_CALL;
    const uint32_t refused = call ? who->no_calls : who->no_letters;
    const bool told = (refused >> holder & 1u) != 0;
    const bool talked = call && holder != CITY && who->talked_on[holder] > t.p.today - 7;
    const bool allowed = people_ask(&t.p, holder, number_of(who, i), NOON,
                                    (struct tl_body_act){.channel = (uint8_t)channel})
                             .allowed;

    if (silenced(who, debt) || (debt->tied && (told || talked))) {
        expect(!allowed, who, i, call ? "a call is permitted" : "a letter is permitted");
        t.denied++;
    }
    t.allowed += allowed;
}

static void check(struct person *who)
{
    for (uint32_t i = 0; i < who->debts; i++) {
        struct debt *debt = &who->debt[i];
        const struct tl_case c = rig_case(&t.p.rig, number_of(who, i));
        const uint32_t holds = c.holds;

        expect((holds >> TL_HOLD_DECEASED & 1u) == (debt->tied && who->death != 0), who, i,
               "death");
        expect((holds >> TL_HOLD_BANKRUPTCY_STAY & 1u) == stayed(who, debt), who, i, "stay");
        expect((holds >> TL_HOLD_FRAUD_INVESTIGATION & 1u) == stolen(who, debt), who, i, "theft");
        expect((holds >> TL_HOLD_SCRA & 1u) == (debt->tied && who->serves), who, i, "service");
        debt->uncalled = debt->tied && (who->no_calls >> c.holder & 1u) != 0;
        expect(!debt->uncalled || !c.task_open || c.task != TL_DUE_CALL, who, i, "a call is open");
        check_permission(who, i, c.holder, below(3) == 0 ? TL_CHANNEL_LETTER : TL_CHANNEL_CALL);
    }
}

/* ---- events ---- */

/* The model changes first: the contract must ask for nothing in the same block. */
struct event {
    struct person *who;
    uint32_t debt;
    uint32_t holder;
};

static void send(const struct event *e, uint32_t member, enum tl_type type, const void *body)
{
    note(e->who, tl_type_find((uint16_t)type)->name, e->debt, member);
    people_send(&t.p, member, type, number_of(e->who, e->debt), body);
}

/* With the person's subject, or with another salt's until it is matched. */
static void debt_arrives(struct person *who)
{
    const uint32_t i = who->debts++;
    struct debt *debt = &who->debt[i];

    *debt = (struct debt){.owner = t.p.rules == 15 && below(2) == 0 ? CITY : t.owner,
                          .opened_on = below(4) == 0 ? t.p.today : SHIPPED_START - 100,
                          .tied = below(3) != 0};
    note(who, debt->tied ? "AGREEMENT" : "AGREEMENT of another salt", i, debt->owner);
    people_debt(&t.p, debt->owner, number_of(who, i),
                debt->tied ? number_of(who, 0) : 1000u + number_of(who, i), debt->opened_on);
}

static void match(const struct event *e)
{
    e->who->debt[e->debt].tied = true;
    send(e, e->holder, TL_ENTRY_PERSON_MATCH,
         &(struct tl_body_person_match){.key = people_key(number_of(e->who, 0))});
}

static void custody(const struct event *e)
{
    const uint32_t owner = e->who->debt[e->debt].owner;
    const struct tl_body_offer offer = {.agency =
                                            tl_bytes_str(below(2) == 0 ? "agency-a" : "agency-b")};

    if (e->holder == owner)
        send(e, owner, TL_ENTRY_PLACEMENT_OFFER, &offer);
    else
        send(e, owner, TL_ENTRY_PLACEMENT_RECALL, &(struct tl_body_answer){{NULL, 0}});
}

static void death(const struct event *e)
{
    struct tl_body_protection_end end = {.protection = TL_PROTECTION_DEATH};

    if (e->who->death == 0 || below(3) == 0) {
        e->who->death |= 1u << e->holder;
        send(e, e->holder, TL_ENTRY_DECEASED, &(struct tl_body_deceased){.died_on = TL_DATE_NONE});
        return;
    }
    end.reason = below(2) == 0 ? TL_GROUND_ERROR : TL_GROUND_DISPROVED;
    e->who->death &= end.reason == TL_GROUND_ERROR ? ~(1u << e->holder) : 0u;
    send(e, e->holder, TL_ENTRY_PROTECTION_ENDED, &end);
}

static void bankruptcy(const struct event *e)
{
    if (e->who->filed_on == TL_DATE_NONE || below(3) == 0) {
        e->who->filed_on = t.p.today;
        send(e, e->holder, TL_ENTRY_BANKRUPTCY_FILED,
             &(struct tl_body_bankruptcy){.chapter = below(2) == 0 ? 7 : 13});
        return;
    }
    e->who->filed_on = TL_DATE_NONE;
    send(e, e->holder, TL_ENTRY_BANKRUPTCY_DISMISSED, &(struct tl_body_person){.debtor = 0});
}

static void service(const struct event *e)
{
    e->who->serves = !e->who->serves;
    if (e->who->serves)
        send(e, e->holder, TL_ENTRY_SCRA_ACTIVE,
             &(struct tl_body_service){.from_on = t.p.today - 1, .until_on = TL_DATE_NONE});
    else
        send(e, e->holder, TL_ENTRY_SCRA_ENDED, &(struct tl_body_person){.debtor = 0});
}

static void theft(const struct event *e)
{
    struct person *who = e->who;

    if (stolen(who, &who->debt[e->debt])) {
        who->debt[e->debt].cleared = true;
        send(e, e->holder, TL_ENTRY_PROTECTION_ENDED,
             &(struct tl_body_protection_end){.protection = TL_PROTECTION_IDENTITY_THEFT,
                                              .reason = TL_GROUND_DISPROVED});
        return;
    }
    who->theft_on = t.p.today;
    for (uint32_t i = 0; i < who->debts; i++)
        who->debt[i].cleared = false;
    send(e, e->holder, TL_ENTRY_IDTHEFT_REPORT, &(struct tl_body_person){.debtor = 0});
}

static void opt_out(const struct event *e)
{
    const uint8_t channel = below(3) == 0 ? TL_CHANNEL_LETTER : TL_CHANNEL_CALL;
    uint32_t *refused = channel == TL_CHANNEL_CALL ? &e->who->no_calls : &e->who->no_letters;

    *refused ^= 1u << e->holder;
    for (uint32_t i = 0; i < e->who->debts; i++)
        e->who->debt[i].uncalled = false;
    if ((*refused >> e->holder & 1u) != 0)
        send(e, e->holder, TL_ENTRY_OPT_OUT, &(struct tl_body_opt_out){.channel = channel});
    else
        send(e, e->holder, TL_ENTRY_PROTECTION_ENDED,
             &(struct tl_body_protection_end){.protection = TL_PROTECTION_OPT_OUT,
                                              .reason = TL_GROUND_WITHDRAWN,
                                              .channel = channel});
}

static void talk(const struct event *e)
{
    e->who->talked_on[e->holder] = t.p.today;
    send(e, e->holder, TL_ENTRY_CONTACT_INBOUND,
         &(struct tl_body_contact){.outcome = TL_CONTACT_CONVERSATION});
}

/* Does the open task, so that the policy goes on asking. */
static void work(const struct event *e)
{
    const struct tl_case c = rig_case(&t.p.rig, number_of(e->who, e->debt));
    const struct tl_next_step task = tl_next_step(&t.p.policy, &c, t.p.today);

    expect(!task.ready || task.step != TL_NEXT_TASK || task.kind == TL_DUE_REVIEW ||
               !silenced(e->who, &e->who->debt[e->debt]),
           e->who, e->debt, "a contact is on the list");
    if (task.ready && task.step == TL_NEXT_TASK)
        send(e, task.member, TL_ENTRY_RECORD,
             &(struct tl_body_record){
                 .act = tl_bytes_str(tl_name_of(&tl_action_kind_names, task.kind))});
}

static void happen(struct person *who)
{
    static void (*const events[])(const struct event *) = {
        custody, custody, custody, death, bankruptcy, service, theft,
        opt_out, opt_out, talk,    work,  work,       work};
    struct event e = {.who = who};

    if (who->debts < 2 || (who->debts < DEBTS && below(5) == 0)) {
        debt_arrives(who);
        return;
    }
    e.debt = below(who->debts);
    e.holder = rig_case(&t.p.rig, number_of(who, e.debt)).holder;
    if (who->debt[e.debt].tied)
        events[below(sizeof events / sizeof events[0])](&e);
    else
        match(&e);
}

static void play_batch(void)
{
    t.random = t.seed * 0x9e3779b97f4a7c15u;
    t.p.rules = t.seed % 3 == 0 ? 15 : TL_RULES_NEWEST;
    t.owner = t.seed % 3 == 1 ? CITY : BUYER;
    people_open(&t.p, 1);
    t.p.rig.watch = (struct rig_watch){.decision = see_decision};
    memset(t.person, 0, sizeof t.person);
    for (uint32_t i = 0; i < BATCH; i++)
        t.person[i].filed_on = t.person[i].theft_on = TL_DATE_NONE;
    for (uint32_t round = 0; round < ROUNDS; round++) {
        for (uint32_t i = 0; i < BATCH; i++) {
            happen(&t.person[i]);
            check(&t.person[i]);
        }
        people_morning(&t.p, t.p.today + 1 + (int32_t)below(below(2) == 0 ? 4 : 25));
    }
    rig_books(&t.p.rig);
    rig_close(&t.p.rig);
}

static void no_protected_person_is_contacted(void **state)
{
    (void)state;
    shipped_load(&t.p.policy, "us-consumer-third-party");
    print_message("seed %llu\n", (unsigned long long)t.seed);
    for (uint32_t done = 0; done < t.histories; done += BATCH, t.seed++)
        play_batch();
    print_message("%u histories: %llu protected requests denied, %llu others allowed, %llu contacts"
                  " asked for\n",
                  (unsigned)t.histories, (unsigned long long)t.denied,
                  (unsigned long long)t.allowed, (unsigned long long)t.asked);
    assert_true(t.denied > t.histories && t.allowed > t.histories && t.asked > t.histories);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_protected_person_is_contacted)};

    if (argc > 1)
        t.histories = (uint32_t)strtoul(argv[1], NULL, 10);
    if (argc > 2)
        t.seed = strtoull(argv[2], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
