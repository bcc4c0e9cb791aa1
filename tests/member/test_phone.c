/* What a collector's phone line tells a consumer.  tests/e2e/test_phone_line.py has the rest. */
#include "debiting.h"

#include "phone/phone.h"

#define BIRTH "03271985"

static struct tl_phone_turn turn;

/* Gives all that the caller hears next. */
static const char *press(const char *keys)
{
    static const struct tl_phone_line line = {"Acme Collections", false, true, false};
    struct tl_phone_answer answer;
    struct tl_why why = {0};
    const char *heard = "";

    turn.keys = keys;
    expect(tl_phone_answer(member_workspace(), &line, &turn, &answer, &why) == TL_OK, "%s",
           why.text);
    EACH (sentence, answer.said)
        append(heard, "%s ", tl_json_chars(sentence));
    EACH (part, answer.prompt)
        append(heard, "%s ", text(part, "text"));
    turn.place = answer.next;
    tl_phone_answer_fini(&answer);
    return heard;
}

/* Up to the first question. */
static void dial(const char *call, const char *from)
{
    turn = (struct tl_phone_turn){.call = call, .from = from};
    lacks(press(""), "Collections");
    has(press("1"), "date of birth");
}

static void start(void)
{
    debiting_start("debt_buyer,creditor,admin");
    on_closed("06-02");
    debts("A1 30000", (struct debt_kind){0});
    tally("vault put A1 --add --field phone=254-555-0100 --field born=1985-03-27");
}

static void send_notice(void)
{
    tally("submit VALIDATION_NOTICE --case A1 --date %s --set itemised_by=transaction --set"
          " itemised_on=2070-05-01 --set itemised_minor=30000 --set now_minor=30000 --set"
          " channel=letter --set marks=disclosed",
          today());
}

static void the_balance_comes_with_the_disclosures_and_after_the_notice(void **state)
{
    (void)state;
    start();
    dial("first", "+12545550100");
    has(press(BIRTH), "could not confirm");
    send_notice();
    dial("second", "+12545550100");
    has(press(BIRTH), "Acme Collections is a debt collector trying to collect a debt",
        "300 dollars", "If you write to us by");
    has(press("4"), "press 1");
    has(press("1"), "recorded your dispute");
    has(press("1"), "in dispute");
    lacks(press(""), "press 2", "press 3");
    lacks(tally_prints(0, "case history A1"), "VIOLATION");
}

static void a_promise_that_is_held_goes_to_staff(void **state)
{
    (void)state;
    start();
    send_notice();
    dial("first", "+12545550100");
    has(press(BIRTH), "press 3");
    (void)press("3");
    has(press("0610"), "You promise to pay 300 dollars");
    tally("automation stop");
    has(press("1"), "passed it to our staff");
    lacks(tally_prints(0, "case history A1"), "PROMISE_TO_PAY");
    has(tally_prints(0, "send show %s", text(only(tally("send replies")), "id")), "300.00",
        "2070-06-10");
    tally("automation start");
    (void)press("3");
    (void)press("0610");
    has(press("1"), "We recorded your promise");
}

static void a_bankrupt_caller_hears_no_amount(void **state)
{
    const char *heard;

    (void)state;
    start();
    send_notice();
    tally("person report A1 bankrupt");
    dial("first", "+12545550100");
    heard = press(BIRTH);
    has(heard, "only a person");
    lacks(heard, "dollars", "to collect", "press 3");
}

static void a_joint_debtor_needs_their_own_number_and_fact(void **state)
{
    (void)state;
    start();
    tally("submit JOINT_DEBTOR --case A1 --date %s --set ecoa=2 --set subject=%064x", today(),
          0xaau);
    tally("vault put A1 --add --field 'joint_name=Jo Partner' --field joint_phone=254-555-0177"
          " --field joint_born=1990-11-02");
    send_notice();
    dial("first", "+12545550177");
    has(press(BIRTH), "could not confirm");
    dial("second", "+12545550100");
    has(press("11021990"), "could not confirm");
    dial("third", "+12545550177");
    has(press("11021990"), "300 dollars");
}

static void an_old_request_that_is_played_again_opens_nothing(void **state)
{
    (void)state;
    start();
    send_notice();
    dial("first", "+12545550100");
    has(press(BIRTH), "300 dollars");
    go(today(), 23);
    lacks(press("1"), "dollars");
    dial("first", "+12545550100");
    has(press(BIRTH), "could not confirm");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(the_balance_comes_with_the_disclosures_and_after_the_notice),
        MEMBER_TEST(a_promise_that_is_held_goes_to_staff),
        MEMBER_TEST(a_bankrupt_caller_hears_no_amount),
        MEMBER_TEST(a_joint_debtor_needs_their_own_number_and_fact),
        MEMBER_TEST(an_old_request_that_is_played_again_opens_nothing)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
