/* From a list of consumers, through the notice, to a credit reporting file and its answers. */
#include "placing.h"
#include "sending.h"

#include "workspace/inside.h"

#include "tl/bureaus.h"

#include <string.h>

#define ACCOUNT ",1 Oak Street,Austin,TX,78701,2070-03-01,2070-04-01,900.00,utility\n"
#define REST    ",Street,City,State,ZIP,Invoice Date,Due Date,Balance,Debt Type\n"
#define PROFILE                                                                                    \
    "reporter: creditor\nvault: standard\nheader: {ReporterName: Acme, ReporterAddress: Albany}\n" \
    "account: {IdentificationNumber: ACME1, PortfolioType: O, AccountType: \"01\", "               \
    "TermsDuration: \"001\", ECOACode: \"1\"}\n"

static unsigned exports;

static void take_list(const char *list)
{
    settings("letters: {folder: letters, format: csv, mailed: at-once}\nmax_age: {list: 0}", NULL);
    tally("reconcile %s --class consumer --yes --as-of " FIRST_DAY, write_file("list.csv", list));
    morning(1, 10);
}

static void start(const char *list)
{
    sending_start(shipped_policy_named("us-consumer"));
    take_list(list);
}

static const struct tl_json *export(const char *profile, const char *options)
{
    return tally_exits(ANY_EXIT, "metro2 export %u.txt --vault --profile %s %s", ++exports,
                       write_file("profile.yaml", format(PROFILE "%s\n", profile)), options);
}

static const char *file(void)
{
    return read_file(format("%u.txt", exports));
}

static const char *why_skipped(const struct tl_json *rows, const char *number)
{
    EACH (row, rows)
        if (tl_json_has_str(row, "number", number))
            return tl_json_get_str(row, "left_out");
    return "it has no row";
}

static void a_list_keeps_who_the_debtor_is(void **state)
{
    (void)state;
    start("Invoice,Debtor Last,Debtor First,D.O.B.,Soc Sec #,Spouse SSN" REST
          "P-1,de la Vega,Mary Ann,2/14/1980,900-11-2222,900-99-9999" ACCOUNT
          "P-2,Tarn,Olaf,1975-07-04,***-**-1234," ACCOUNT
          "P-3,Wren,Ida,1981-03-09,123-45-6789," ACCOUNT
          "P-4,Moss,Hal,1900-01-01,999-99-9999," ACCOUNT);
    export("report: all", "");
    has(file(), "DE LA VEGA               MARY ANN");
    has(file(), "90011222202141980");
    has(file(), "00000000007041975");
    has(file(), "00000000003091981");
    lacks(file(), "900999999", "MOSS");
    tally("vault put P-2 --add --field 'name=Olaf Brandt'");
    has(why_skipped(export("report: all", ""), "P-2"), "differs");
}

static void an_import_keeps_it_too(void **state)
{
    const char *mapping;

    (void)state;
    sending_start(shipped_policy_named("us-consumer"));
    mapping = tally_prints(
        ANY_EXIT, "import %s --suggest-map",
        write_file("placed.csv", "Invoice,Guarantor First Name,Guarantor Last Name,Patient DOB,"
                                 "Guarantor Birth Date,SSN" REST
                                 "P-1,Nora,Vellan,2060-01-20,1980-02-14,900-11-2222" ACCOUNT));
    has(mapping, "surname: {column: \"Guarantor Last Name\"}");
    has(mapping, "born: {column: \"Guarantor Birth Date\"}");
    has(mapping, "ssn: {column: \"SSN\"}");
}

static void a_surname_is_never_guessed(void **state)
{
    const struct tl_json *rows;

    (void)state;
    start("Invoice,Name,DOB" REST "P-1,Nora T. Vellan,1980-02-14" ACCOUNT
          "P-2,\"Tarn, Olaf\",1980-02-15" ACCOUNT "P-3,Ana Ruiz Soto,1980-02-16" ACCOUNT
          "P-4,\"Bo Lind, Jr.\",1980-02-17" ACCOUNT "P-5,Mr Quill,1980-02-18" ACCOUNT);
    rows = export("report: all", "");
    has(file(), "VELLAN                   NORA                T ");
    has(file(), "TARN                     OLAF ");
    has(text(rows, ""), "name divided");
    for (int n = 3; n <= 5; n++)
        has(why_skipped(rows, format("P-%d", n)), "which part is the surname");
}

static void a_shared_debt_is_not_reported_as_one_persons(void **state)
{
    static const char *const codes[][2] = {{"2", "2"}, {"5", "7"}, {"3", "1"}};

    (void)state;
    start("Invoice,Name,DOB" REST "P-0,Nora Vellan,1980-02-10" ACCOUNT
          "P-1,Olaf Tarn,1980-02-11" ACCOUNT "P-2,Pia Lund,1980-02-12" ACCOUNT);
    for (int i = 0; i < 3; i++)
        tally("submit JOINT_DEBTOR --case P-%d --date %s --set ecoa=%s", i, today(), codes[i][0]);
    export("report: all", "");
    for (int i = 0; i < 3; i++) /* the birth date, no phone, and the code */
        has(file(), format("021%d19800000000000%s", i, codes[i][1]));
}

static const char *letters(void)
{
    const char *all = "";

    tally_exits(ANY_EXIT, "send --config " SETTINGS);
    EACH (path, files(MEMBER "/letters/*.csv"))
        all = format("%s%s", all, read_file(tl_json_chars(path)));
    return all;
}

static size_t times(const char *text, const char *words)
{
    size_t count = 0;

    for (; (text = strstr(text, words)) != NULL; text++)
        count++;
    return count;
}

/* Reminders go by letter, until the policy makes the debt eligible. */
static int until_eligible(void)
{
    int day = 1;

    take_list("Invoice,Name,DOB" REST "P-1,Nora Vellan,1980-02-14" ACCOUNT);
    while (tl_json_count(export("notice_first: true", "")) == 0) {
        assert_true(day < 60);
        lacks(letters(), "credit bureau");
        morning(day += 7, 10);
    }
    return day;
}

static int eligible(void)
{
    sending_start(shipped_policy_named("us-consumer"));
    return until_eligible();
}

static const char *answers(void)
{
    struct tl_json *all = NULL;

    assert_int_equal(tl_bureau_files(member_workspace(), &all, &(struct tl_why){0}), TL_OK);
    return list(kept(all), "furnisher reported accepted rejected");
}

static const char *answer(const char *code)
{
    struct tl_bureau_answer_request request = {.file.furnisher = "creditor", .code = code};
    struct tl_json *all = NULL;
    struct tl_why why = {0};

    assert_int_equal(tl_bureau_files(member_workspace(), &all, &why), TL_OK);
    request.file.cycle = (uint32_t)tl_json_get_int(only(kept(all)), "cycle");
    clock_tick();
    return tl_bureau_answer(member_workspace(), &request, &why) == TL_OK ? "recorded"
                                                                         : format("%s", why.text);
}

static void the_notice_goes_out_once_and_first(void **state)
{
    const int day = eligible();

    (void)state;
    lacks(letters(), "credit bureau");
    has(why_skipped(export("notice_first: true", ""), "P-1"), "notice");
    report_notices_on();
    morning(day + 1, 10);
    has(letters(), "We may report information");
    morning(day + 2, 10);
    assert_int_equal(times(letters(), "We may report information"), 1);
    same(why_skipped(export("notice_first: true", "--record"), "P-1"), "");
    none(tally("work --kind negative_notice"));
    same(text(tally("case show P-1"), "violations"), "0");

    same(answers(), "creditor 1 0 0");
    has(answer("Nora is unknown"), "code");
    same(answer("E-12"), "recorded");
    same(answers(), "creditor 1 0 1");
    has(answer(NULL), "no such tradeline");
}

static void a_report_without_a_notice_gets_one_afterwards(void **state)
{
    const int day = eligible();

    (void)state;
    export("", "--record");
    morning(day + 1, 10);
    has(letters(), "We have told a credit bureau");
    none(tally("work --kind negative_notice"));
    same(text(tally("case show P-1"), "violations"), "0");
}

static void the_owner_sends_it_even_after_the_debt_is_placed(void **state)
{
    int day;

    (void)state;
    placing_start(TL_TEST_EXAMPLES "/policies/us-consumer.yaml");
    sending_setup();
    adopt_tables("TX");
    agency("license set TX --number 1 --no-expiry");
    day = until_eligible();
    export("", "--record");
    tally("placement offer P-1 agency");
    same(text(tally("case show P-1"), "holder"), "agency");
    only(tally("work --kind negative_notice"));
    morning(day + 1, 17);
    has(letters(), "We have told a credit bureau");
    morning(day + 2, 17);
    assert_int_equal(times(letters(), "We have told a credit bureau"), 1);
    lacks(letters(), "debt collector");
    none(tally("work --kind negative_notice"));
    same(text(tally("case show P-1"), "violations"), "0");
}

static void nobody_is_asked_to_send_it_to_a_victim_of_identity_theft(void **state)
{
    (void)state;
    (void)eligible();
    export("", "--record");
    only(tally("work --kind negative_notice"));
    tally("metro2 block P-1");
    none(tally("work --kind negative_notice"));
    tally("metro2 rescind P-1");
    only(tally("work --kind negative_notice"));
}

static void a_disputed_card_gets_no_warning_until_the_dispute_ends(void **state)
{
    const int day = eligible();

    (void)state;
    tally("facts answer --case P-1 --kind card --first-delinquency 2070-05-01");
    report_notices_on();
    tally("dispute P-1");
    lacks(letters(), "We may report information");
    tally("dispute resolve P-1 rejected");
    morning(day + 1, 10);
    has(letters(), "We may report information");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_shared_debt_is_not_reported_as_one_persons),
        MEMBER_TEST(a_list_keeps_who_the_debtor_is),
        MEMBER_TEST(an_import_keeps_it_too),
        MEMBER_TEST(a_surname_is_never_guessed),
        MEMBER_TEST(the_notice_goes_out_once_and_first),
        MEMBER_TEST(the_owner_sends_it_even_after_the_debt_is_placed),
        MEMBER_TEST(nobody_is_asked_to_send_it_to_a_victim_of_identity_theft),
        MEMBER_TEST(a_disputed_card_gets_no_warning_until_the_dispute_ends),
        MEMBER_TEST(a_report_without_a_notice_gets_one_afterwards)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
