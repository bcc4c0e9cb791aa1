/* What a new invoice takes from its address, and what the work list says of it. */
#include "receivables.h"

static void open_invoice(const char *number, const char *details)
{
    tally("invoice %s 10 --due %s --policy cards --class commercial --currency USD %s", number,
          today(), details);
}

static void a_state_gives_the_jurisdiction_or_a_warning(void **state)
{
    (void)state;
    member_start(
        (struct member_plan){.policy = "policy: cards\nversion: 1\ntitle: c\nrules: []\n"});
    open_invoice("A", "--customer C1 --street '7 Mill Road' --state NY --zip 12207");
    same(text(case_of("A"), "jurisdiction"), "US-NY");
    open_invoice("B", "--customer C2 --street '7 Hay Street' --state WA --zip 6000");
    has(format("%s%s", said(), output()), "gives no jurisdiction");
    same(text(case_of("B"), "jurisdiction"), "");
}

static void the_work_list_marks_a_forbidden_contact(void **state)
{
    (void)state;
    member_start((struct member_plan){
        .policy = "policy: us-commercial-brief\nversion: 1\ntitle: it waits for no step\nrules:\n"
                  "  - {id: late, citation: ours, stages: [current],\n"
                  "     when: {since: due_on, days: 1}, do: {set_stage: overdue}}\n"
                  "  - {id: remind, citation: ours, stages: [overdue],\n"
                  "     when: {since: due_on, days: 5}, do: {action_due: reminder}}\n"});
    tally("invoice A 900 --due %s --customer C1 --name Ash --state TX", today());
    tally("invoice B 900 --due %s --customer C2 --name Elm --state TX", today());
    go(days_after(today(), 12), 9);
    tally("day close --catch-up");
    tally("person report A bankrupt");
    same(text(only(where(tally("work"), "number", "A")), "blocked"), "bankruptcy_stay");
    assert_null(tl_json_get(only(where(tally("work"), "number", "B")), "blocked"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(a_state_gives_the_jurisdiction_or_a_warning),
                                       MEMBER_TEST(the_work_list_marks_a_forbidden_contact)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
