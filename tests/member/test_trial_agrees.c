/* For generated policies and scenarios, a trial gives the decisions that a real ledger gives.
 *
 * Many debts share a ledger of three nodes, each under a policy of its own.  The members record
 * what the trial's members recorded, on the same days.  Days are closed only when somebody has
 * something to record, so the real timers also run in leaps.  TALLY_CASES=200 is the full size. */
#include "gen.h"
#include "member.h"

#include "base/mem.h"
#include "client/submit.h"
#include "rehearsal/rehearsal.h"
#include "workspace/inside.h"

#include "tl/policy_yaml.h"

#include <stdlib.h>

enum { DEBTS_MAX = 50, MEMBERS = 3, LAST_DAY = 150, DUE_DAYS = 10 };

static const char *const members[MEMBERS] = {MEMBER, "agency", "agency-b"};
static struct gen gen;

struct debt {
    const char *texts; /* the policy and the scenario, for a failure */
    struct tl_policy policy;
    struct tl_scenario scenario;
    struct tl_rehearsal *trial;
    size_t next; /* step */
};

static int between(int least, int most)
{
    return least + (int)gen_below(&gen, (uint64_t)(most - least + 1));
}

static bool chance(int percent)
{
    return between(1, 100) <= percent;
}

#define ONE_OF(...)                                                                                \
    ((const char *const[]){__VA_ARGS__})[between(                                                  \
        0, (int)(sizeof((const char *const[]){__VA_ARGS__}) / sizeof(const char *)) - 1)]

/* ---- policies ---- */

static const char *rule(const char *id, const char *stages, const char *when, const char *action)
{
    const char *guard =
        ONE_OF("", "\"balance > 0\"", "\"balance >= 20_000\"",
               "\"balance > 0\", \"disputes_open = 0\"", "\"paid < 50% of charged\"");

    return format("- {id: %s, citation: test, stages: %s, when: %s, times: %d, if: [%s], do: %s}\n",
                  id, stages, when, between(1, 3), guard, action);
}

static const char *after(const char *date, int days)
{
    return format("{since: %s, days: %d%s}", date, days,
                  ONE_OF("", "", "", ", facts: true", ", every: 9"));
}

static const char *tier(const char *commission)
{
    const char *agencies = ONE_OF("[agency]", "[agency-b]", "{agency: 1, agency-b: 3}");
    const char *more = ONE_OF("", "", ", again: true", ", again: last", ", by_recovery: true");

    return chance(20) ? "offer_placement"
                      : format("{offer_placement: {agencies: %s, commission: %s%s}}", agencies,
                               commission, more);
}

static const char *own_steps(int *day)
{
    const char *rules =
        rule("late", "[current]", "{since: due_on, days: 1}", "{set_stage: overdue}");

    if (chance(40))
        append(rules, "%s",
               rule("early", "open", after("due_on", -5), "{action_due: predue_reminder}"));
    for (int i = between(0, 2); i >= 0; i--)
        append(
            rules, "%s",
            rule(format("remind-%d", i), "[overdue]", after("due_on", *day += between(1, 7)),
                 ONE_OF("{action_due: reminder}", "{action_due: reminder}", "{action_due: call}")));
    if (chance(60)) {
        const char *when = after("due_on", between(3, 30));

        append(rules, "%s",
               rule("fee", "open", when,
                    ONE_OF("{assess_fee: {amount_minor: 2500}}",
                           "{assess_fee: {rate_bp: 150, basis: balance, cap_minor: 1000}}")));
    }
    if (chance(60))
        append(rules, "%s",
               rule("demand", "[overdue]", after("due_on", *day += between(1, 7)),
                    "{action_due: demand}"));
    append(rules, "%s",
           rule("internal", "[overdue]", after("due_on", *day += between(1, 9)),
                "{set_stage: internal}"));
    return rules;
}

static const char *policy_text(int n)
{
    const char *law = ONE_OF("us-consumer", "us-consumer", "us-consumer", "us-commercial", "[]");
    const char *text = format("policy: p%d\nversion: 1\ntitle: generated\nlaw: %s\n"
                              "agencies: {agency: 1, agency-b: 1}\n%srules:\n",
                              n, law,
                              ONE_OF("", "waiting: {demand_days: 7, call_days: 4}\n",
                                     "waiting: {demand_days: 10}\nconfirm_days: 20\n"));
    const char *when;
    int day = 1;

    append(text, "%s", own_steps(&day));
    when = after("due_on", day + between(0, 5));
    append(text, "%s", rule("first", "[internal]", when, tier("25%")));
    if (chance(80))
        append(text, "%s", rule("notice", "open", after("placed_on", 1), "{action_due: notice}"));
    if (chance(50)) {
        when = after("agency_worked_on", between(5, 12));
        append(text, "%s",
               rule("work", "[placed]", when,
                    ONE_OF("{action_due: call}", "{offer_settlement: 70%}")));
    }
    append(text, "%s",
           rule("recall", "open", after("placed_on", between(10, 30)), "recall_placement"));
    when = after("recalled_on", between(0, 6));
    append(text, "%s", rule("second", "[internal, charged_off]", when, tier("40%")));
    if (chance(70))
        append(text, "%s",
               rule("report", "open", after("due_on", between(25, 70)), "furnish_eligible"));
    if (chance(60))
        append(text, "%s", rule("loss", "open", after("due_on", between(50, 120)), "charge_off"));
    return text;
}

/* ---- scenarios ---- */

static const char *fact_text(int day, int *payments)
{
    const char *hold = ONE_OF("hardship", "manual", "cease");

    if (chance(35)) {
        const int amount = between(5, 40);

        ++*payments;
        return format("pay %d.00%s", amount,
                      chance(20) ? format(" dated %d", day - between(0, day))
                                 : ONE_OF("", " to creditor"));
    }
    if (*payments > 0 && chance(30)) {
        --*payments;
        return "bounce";
    }
    if (chance(12))
        return format("promise 30.00 until %d", day + between(1, 10));
    return ONE_OF("dispute", "dispute fdcpa", "verify", "resolve", "resolve upheld_part 10.00",
                  format("hold %s", hold), format("release %s", hold), "notice undeliverable",
                  "talk", "accept", "accept", "reject", "return", "return", "recall",
                  "place agency-b", ONE_OF("cease", "attorney", "bankruptcy", "death"));
}

/* The ledger has Texas's table and licenses, Ohio's table alone, and nothing for New York. */
static const char *scenario_text(int n, bool accepting)
{
    const char *due = days_after(FIRST_DAY, DUE_DAYS + between(0, 6));
    const char *text = format("id: %d\ndue: %s\nopened: %d\nuntil: %s\nagencies_accept: %s\n",
                              n + 1, due, chance(85) ? -DUE_DAYS : 0,
                              days_after(FIRST_DAY, LAST_DAY), accepting ? "yes" : "no");
    int payments = 0;
    int day = 0;

    append(text, "amount: %d.00\n", between(100, 900));
    append(text, "%s\n",
           ONE_OF("place: US-TX", "place: US-TX", "place: US-TX", "place: US-XX",
                  "place: US-OH\nagencies_licensed: no",
                  "place: US-NY\nstate_rules: no\nagencies_licensed: no"));
    append(text, "%s\n",
           ONE_OF("", "", "", "calls: no_answer", "calls: conversation", "letters_sent: no"));
    for (int i = between(0, 7); i > 0; i--) {
        day += between(0, 15);
        append(text, "day %d: %s\n", day, fact_text(day, &payments));
    }
    if (chance(25))
        append(text, "day %d: pay all\n", day + between(0, 15));
    return text;
}

static void debt_make(struct debt *debt, int n, bool accepting)
{
    const char *policy = policy_text(n);
    const char *scenario = scenario_text(n, accepting);
    const struct tl_scenario_source source = {"scenario", tl_bytes_str(scenario), TL_RULES_NEWEST};
    struct tl_why why = {0};

    debt->texts = format("%s\n%s", policy, scenario);
    expect(tl_policy_yaml_parse(&debt->policy, "policy", tl_bytes_str(policy), &why) == TL_OK &&
               tl_scenario_read(&debt->scenario, &debt->policy, &source, &why) == TL_OK &&
               tl_rehearse(&debt->trial, &debt->policy, &debt->scenario, &why) == TL_OK,
           "%s\n%s", why.text, debt->texts);
    tally("policy publish %s", write_file(format("p%d.yaml", n), policy));
}

/* ---- the real ledger ---- */

static const char *key_of(size_t member)
{
    return format("%s/keys/author-main.key", members[member]);
}

static void consortium_start(bool accepting)
{
    const char *change;

    member_start((struct member_plan){.roles = "creditor", .with_two_agencies = true});
    change = text(tally("law adopt TX --accept-unreviewed"), "change");
    for (size_t i = 1; i < MEMBERS; i++)
        tally_prints(0, "law approve %s --key %s --to " MEMBER, change, key_of(i));
    change = text(tally("law adopt OH --accept-unreviewed"), "change");
    for (size_t i = 1; i < MEMBERS; i++) {
        const char *as = format("--key %s --to " MEMBER, key_of(i));

        tally_prints(0, "law approve %s %s", change, as);
        tally("submit LICENCE --date %s --set member=%s --set area=US-TX --set from_on=%s %s",
              today(), members[i], today(), as);
        if (accepting)
            tally("submit PLACEMENT_STANDING --date %s --set accepts=true %s", today(), as);
    }
}

static bool is_entry(const struct tl_rehearsed *step)
{
    return step->by != TL_REHEARSED_CONTRACT && step->by != TL_REHEARSED_REFUSAL;
}

/* The debt's next entry, if it was written on that day. */
static const struct tl_rehearsed *entry_of(struct debt *debt, int32_t day)
{
    const struct tl_rehearsal *trial = debt->trial;

    while (debt->next < trial->steps && !is_entry(&trial->step[debt->next]))
        debt->next++;
    return debt->next < trial->steps && trial->step[debt->next].written_on == day
               ? &trial->step[debt->next]
               : NULL;
}

/* Records each debt's next entries of the day, as far as they are that member's. */
static void record(struct debt *debts, size_t n, int32_t day, struct tl_workspace *ws,
                   const char *member)
{
    struct tl_submitter *submitter = NULL;
    const struct tl_rehearsed *step;
    struct tl_client *client;
    struct tl_why why = {0};

    for (struct debt *debt = debts; debt < debts + n; debt++)
        for (; (step = entry_of(debt, day)) != NULL &&
               strcmp(debt->trial->member[step->member].id, member) == 0;
             debt->next++)
            expect((submitter != NULL ||
                    (tl_workspace_client(ws, &client, &why) == TL_OK &&
                     tl_submitter_open(&submitter, client, 500, &why) == TL_OK)) &&
                       tl_submitter_add(submitter, step->bytes, &why) == TL_OK,
                   "%s\n%s", why.text, debt->texts);
    if (submitter == NULL)
        return;
    expect(tl_submitter_flush(submitter, &why) == TL_OK, "%s", why.text);
    tl_submitter_close(submitter);
}

static bool has_work(struct debt *debts, size_t n, int32_t day)
{
    for (size_t i = 0; i < n; i++)
        if (entry_of(&debts[i], day) != NULL)
            return true;
    return false;
}

static void live_through(struct debt *debts, size_t n)
{
    const int32_t first_on = debts->scenario.until_on - LAST_DAY;
    struct tl_workspace *ws[MEMBERS];

    for (size_t i = 0; i < MEMBERS; i++)
        ws[i] = tl_workspace_new(&(struct tl_workspace_config){.node = getenv("TALLY_NODE"),
                                                               .genesis = getenv("TALLY_GENESIS"),
                                                               .key = key_of(i),
                                                               .member = MEMBER});
    for (int day = 0; day <= LAST_DAY + 1; day++) {
        if (day <= LAST_DAY && !has_work(debts, n, first_on + day))
            continue;
        go(days_after(FIRST_DAY, day), 22);
        if (day > 0)
            tally("day close --until %s", ago(1));
        while (has_work(debts, n, first_on + day))
            for (size_t i = 0; i < MEMBERS; i++)
                record(debts, n, first_on + day, ws[i], members[i]);
    }
    for (size_t i = 0; i < MEMBERS; i++)
        tl_workspace_free(ws[i]);
}

/* Gives the number of decisions. */
static size_t compare(const struct debt *debt)
{
    const struct tl_rehearsal *trial = debt->trial;
    const struct tl_json *real =
        where(tally("case history %s", TL_ID_TEXT(&debt->scenario.id)), "kind", "decision");
    size_t at = 0;

    for (const struct tl_rehearsed *step = trial->step; step < trial->step + trial->steps; step++) {
        const struct tl_json *row = tl_json_at(real, at);
        const struct tl_type_info *type;
        struct tl_decision decision;
        const char *tried;
        const char *found;

        /* A stranger's entry is denied outside the case's history.  It has no effect to compare. */
        if (step->by != TL_REHEARSED_CONTRACT || strcmp(step->rule, "engine.authority") == 0)
            continue;
        assert_int_equal(tl_decision_decode(&decision, NULL, &type, step->bytes), TL_OK);
        tried = format("%s %s %.*s %s", type->name, TL_DATE(decision.date), (int)decision.rule.len,
                       (const char *)decision.rule.ptr, text(step->body, ""));
        found = row != NULL ? fields(row, "type date rule body") : "nothing";
        expect(strcmp(tried, found) == 0, "the trial has\n  %s\nand the ledger\n  %s\n%s", tried,
               found, debt->texts);
        at++;
    }
    expect(at == count(real), "the ledger also has %s\n%s", text(tl_json_at(real, at), ""),
           debt->texts);
    return at;
}

static void run_ledger(size_t n, bool accepting)
{
    struct debt *debts = tl_mem_new(n, sizeof *debts);
    size_t decisions = 0;
    size_t placements = 0;

    consortium_start(accepting);
    for (size_t i = 0; i < n; i++)
        debt_make(&debts[i], (int)i, accepting);
    live_through(debts, n);
    for (size_t i = 0; i < n; i++) {
        decisions += compare(&debts[i]);
        placements += debts[i].trial->c.placements;
        tl_rehearsal_free(debts[i].trial);
        tl_scenario_free(&debts[i].scenario);
    }
    print_message("%zu debts agree in %zu decisions, with %zu placements\n", n, decisions,
                  placements);
    assert_true(decisions > n);
    tl_mem_free(debts);
    member_teardown(NULL);
}

static void a_trial_decides_as_a_ledger_does(void **state)
{
    const char *cases = getenv("TALLY_CASES");
    const char *seed = getenv("TALLY_SEED");
    long left = cases != NULL ? strtol(cases, NULL, 10) : 10;

    (void)state;
    print_message("TALLY_SEED=%s\n", seed != NULL ? seed : "1");
    gen = gen_seed(seed != NULL ? strtoull(seed, NULL, 10) : 1);
    for (int ledger = 0; left > 0; ledger++, left -= DEBTS_MAX)
        run_ledger(left < DEBTS_MAX ? (size_t)left : DEBTS_MAX, ledger % 4 != 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(a_trial_decides_as_a_ledger_does)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
