/* Which columns of a consumer debt's file are its balance, its number and its date. */
#include "hosting.h"
#include "sending.h"

#include "lists/open_list.h"

#include "tl/guest_work.h"

#include <string.h>

#define PERSON   "First Name,Last Name,Address,City,State,ZIP"
#define IN_TEXAS "Elm St,Austin,TX,78701"
#define LETTERS                                                                                    \
    "letters: {folder: letters, format: csv, mailed: at-once}\nmax_age: {list: 0, bank: 0}"

static uint32_t alder;

static void lender_start(void)
{
    sending_start(shipped_policy_named("us-consumer"));
    settings(LETTERS, NULL);
    tally("law adopt US-TX --accept-unreviewed");
}

static void agency_start(void)
{
    member_start((struct member_plan){.policy = shipped_policy_named("us-consumer-third-party"),
                                      .roles = "agency,admin",
                                      .zone = "America/Chicago"});
    sending_setup();
    settings(LETTERS, NULL);
    tally("law adopt US-TX --accept-unreviewed");
    tally("license set TX --number 7");
    alder = guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, "Alder Dental", 2500, 0});
}

static const struct tl_json *as_guest(uint32_t guest, const struct tl_operation *operation,
                                      const char *written, const char *file)
{
    struct tl_sink *tree = tl_sink_tree();
    struct tl_why hidden = {0};
    struct tl_why why = {0};
    struct tl_json *args;
    struct tl_json *result;

    while (strchr(written, '\'') != NULL)
        written = replace(written, "'", "\"");
    args = kept(tl_json_keep(parse(format("{%s}", written))));
    if (file != NULL) {
        tl_json_set_str(args, "name", "file.csv");
        tl_json_set(args, "file", tl_json_base64(tl_bytes_str(file)));
    }
    clock_tick();
    act_for(guest);
    if (tl_guest_run(member_workspace(),
                     &(struct tl_arguments){.operation = operation, .args = args}, tree, NULL, &why,
                     &hidden) != TL_OK &&
        tl_sink_tree_value(tree) == NULL)
        result = tl_json_str(format("refused: %s %s", why.text, hidden.text));
    else
        result = tl_json_keep(tl_sink_tree_value(tree));
    act_for(0);
    tl_sink_free(tree);
    return kept(result);
}

static const struct tl_json *upload(const char *more, const char *file)
{
    const struct tl_json *result = as_guest(alder, &tl_op_guest_place, more, file);

    expect(tl_json_chars(result) == NULL, "%s", tl_json_chars(result));
    return result;
}

static void reconcile(const char *file)
{
    tally("reconcile %s --class consumer --currency USD --yes --as-of %s",
          write_file("list.csv", file), today());
}

static const char *layout;

static const char *recall(void *context, const char *fingerprint)
{
    (void)context;
    (void)fingerprint;
    return layout;
}

/* Each item's number, customer number and open amount; or the key of the question. */
static const char *listed(const char *file, const char *answers)
{
    const struct tl_open_list_request request = {.path = write_file("list.csv", file),
                                                 .currency = 840,
                                                 .of_consumers = true,
                                                 .answers = answers,
                                                 .recall = recall};
    struct tl_open_list list;
    struct tl_why why = {0};
    const char *text = format("%s", "");

    if (tl_open_list_read(&list, &request, &why) != TL_OK)
        text = format("? %s", list.question.key[0] != '\0' ? list.question.key : why.text);
    else
        layout = format("%s", list.layout);
    for (size_t i = 0; i < list.item_count; i++)
        text = format("%s%s/%s %lld;", text, list.items[i].number,
                      list.customers[list.items[i].customer].number,
                      (long long)list.items[i].open_minor);
    tl_open_list_free(&list);
    return text;
}

static const char *one_row(const char *headings, const char *cells)
{
    return format("Account Number," PERSON ",Due Date,%s\nA1,Ann,Able,1 " IN_TEXAS
                  ",4/15/2070,%s\n",
                  headings, cells);
}

/* Each of these says that 1,300.00 is owed. */
static const char *const plain[][2] = {
    {"Original Amount,Current Balance", "5000.00,1300.00"},
    {"Loan Amount,Curr Bal", "5000,1300"},
    {"Loan Amount,Principal Balance", "5000.00,1300.00"},
    {"Principal Balance,Interest Balance,Current Balance", "1200.00,100.00,1300.00"},
    {"Original Amount,Amount Owed", "5000.00,1300.00"},
    {"Original Amount,Remaining Balance", "5000.00,1300.00"},
    {"Previous Balance,Current Charges,Total Due", "900.00,400.00,1300.00"},
    {"Current Due,Past Due,Total Due", "400.00,900.00,1300.00"},
    {"Total Charges,Insurance Paid,Patient Balance", "5000.00,3700.00,1300.00"},
    {"Charge-Off Balance,Current Balance", "5000.00,1300.00"},
    {"Charge-Off Date,Charge-Off Balance,Payments Since Charge-Off,Balance",
     "5/15/2070,1800.00,500.00,1300.00"},
    {"Charge-Off Date,Charge-Off Balance,Current Balance", "5/15/2070,1800.00,1300.00"},
    {"Charge-Off Date,Charge-Off Balance,Balance", ",,1300.00"},
    {"Last Statement Date,Last Statement Balance,Current Balance", "5/15/2070,1400.00,1300.00"},
    {"Current Balance,31-60,Over 60,Balance", "0.00,1300.00,0.00,1300.00"},
    {"Current Balance,Payoff", "1300.00,1300"}};
#define PLAIN (sizeof plain / sizeof plain[0])

static const char *const doubtful[][2] = {
    {"Original Amount,Payoff", "5000,1300"},
    {"Amount Due,Current Balance", "250.00,1300.00"},
    {"Amount Due,Principal Balance", "250.00,1300.00"},
    {"Current Amount Due,Current Balance", "250.00,1300.00"},
    {"Balance,Current Balance", "5000.00,1300.00"},
    {"Principal Balance,Interest Balance", "600.00,700.00"},
    {"Current Balance,Payoff Amount", "1300.00,1350.00"},
    {"Current Balance,30 Days,60 Days", "1300.00,200.00,200.00"}};
#define DOUBTFUL (sizeof doubtful / sizeof doubtful[0])

static void a_list_reads_the_balance_of_today_or_asks(void **state)
{
    (void)state;
    lender_start();
    for (size_t i = 0; i < PLAIN + DOUBTFUL; i++) {
        const char *const *row = i < PLAIN ? plain[i] : doubtful[i - PLAIN];

        layout = NULL;
        same(format("%s: %s", row[0], listed(one_row(row[0], row[1]), NULL)),
             format("%s: %s", row[0], i < PLAIN ? "A1/A1 130000;" : "? open_amount"));
    }
    same(listed(one_row("Current Balance,31-60,Over 60", ",1300.00,"), NULL), "A1/A1 130000;");
}

static void a_remembered_balance_is_checked_until_it_is_chosen(void **state)
{
    const char *file = one_row("Amount Due,Current Balance", "250.00,1300.00");

    (void)state;
    lender_start();
    layout = NULL;
    same(listed(replace(file, "250.00", "1300.00"), NULL), "A1/A1 130000;");
    same(listed(file, NULL), "? open_amount");
    same(listed(file, "open_amount = Current Balance"), "A1/A1 130000;");
    same(listed(file, NULL), "A1/A1 130000;");
}

static void a_lender_numbers_its_debts_by_account(void **state)
{
    const char *file = "Account Number,Name,Due Date,Balance,Bankruptcy Case Number\n"
                       "A1,Ann Able,4/15/2070,1.00,\nA2,Ann Able,4/15/2070,2.00,31-10442\n";

    (void)state;
    lender_start();
    layout = NULL;
    same(listed(replace(file, "A2", "A1"), NULL), "? number");
    same(listed(file, NULL), "A1/A1 100;A2/A2 200;");
    same(listed(file, NULL), "A1/A1 100;A2/A2 200;");
    layout = NULL;
    same(listed(replace(file, "Account", "Loan"), NULL), "A1/ 100;A2/ 200;");
    layout = NULL;
    reconcile(file);
    reconcile(file);
}

static void an_upload_reads_the_balance_of_today_or_asks(void **state)
{
    (void)state;
    agency_start();
    for (size_t i = 0; i < PLAIN; i++)
        same(format("%s: %s", plain[i][0],
                    fields(upload("'preview': true", one_row(plain[i][0], plain[i][1])),
                           "placed amount_minor")),
             format("%s: 1 130000", plain[i][0]));
    for (size_t i = 0; i < DOUBTFUL; i++)
        has(tl_json_chars(
                as_guest(alder, &tl_op_guest_place, "", one_row(doubtful[i][0], doubtful[i][1]))),
            "which of \"");
}

static const char *held(void)
{
    return sorted(where(tally("facts --each"), "fact", "status"), "number");
}

static const char *two_rows(const char *heading, const char *cell)
{
    return format("Account Number," PERSON ",Due Date,Balance,%s\nA1,Ann,Able,1 " IN_TEXAS
                  ",4/15/2070,1800.00,\nA2,Bo,Burns,2 " IN_TEXAS ",4/15/2070,900.00,%s\n",
                  heading, cell);
}

static void a_status_stops_only_its_row(void **state)
{
    (void)state;
    agency_start();
    same(fields(upload("", two_rows("Status", "Settled")), "placed"), "2");
    same(held(), "A2");
}

static void a_later_event_does_not_date_the_debt(void **state)
{
    static const char *const headings[] = {"Date of Death", "Dispute Date", "Settled Date",
                                           "Discharge Date"};

    (void)state;
    agency_start();
    for (size_t i = 0; i < sizeof headings / sizeof headings[0]; i++) {
        const char *file = two_rows(headings[i], "5/20/2070");

        same(fields(upload("'preview': true", file), "placed"), "2");
        has(tally_prints(0,
                         "import %s --suggest-map --policy us-consumer-third-party --currency USD",
                         write_file("debts.csv", file)),
            "date: {column: \"Due Date\"");
        layout = NULL;
        same(listed(file, NULL), "A1/A1 180000;A2/A2 90000;");
        assert_null(strstr(layout, "issued_on"));
    }
}

static void a_lower_balance_holds_the_debt(void **state)
{
    const char *file = two_rows("Status", "");
    const char *lower = replace(file, "1800.00", "600.00");

    (void)state;
    agency_start();
    upload("", file);
    upload("", file);
    upload("", replace(file, "1800.00", "1900.00"));
    same(fields(upload("'preview': true", lower), "placed known"), "0 1");
    same(held(), "");
    has(fields(only(at(upload("", lower), "problems")), "number text"), "A1", "less owed");
    same(held(), "A1");
    tally("facts answer --client 'Alder Dental' --checked status");
    upload("", lower);
    same(held(), "");
    upload("", replace(file, "1800.00", "500.00"));
    same(held(), "A1");
}

static void a_spreadsheets_faults_are_named(void **state)
{
    static const char head[] = "Account Number," PERSON ",Invoice Date,Due Date,Balance Due\n";
    const struct tl_json *result;

    (void)state;
    agency_start();
    has(tl_json_chars(as_guest(
            alder, &tl_op_guest_place, "",
            format("%sA1,Ann,Able,1 " IN_TEXAS ",%s,%s,#DIV/0!\n", head, ago(90), ago(60)))),
        "\"Balance Due\" has only a spreadsheet's errors");
    has(tl_json_chars(
            as_guest(alder, &tl_op_guest_place, "",
                     format("%sA1,Ann,Able,1 " IN_TEXAS ",%s,62200,5.00\n", head, ago(90)))),
        "\"Due Date\" is a spreadsheet's day number");
    result = upload("", format("%sA1,Ann,Able,1 " IN_TEXAS ",%s,%s,#DIV/0!\nA2,Bo,Best,2 " IN_TEXAS
                               ".0,%s,%s,500.00\n",
                               head, ago(90), ago(60), ago(90), ago(60)));
    same(fields(result, "placed"), "1");
    has(text(only(at(result, "problems")), "text"), "spreadsheet's error");
    same(text(find(tally("vault get %s --purpose test", text(only(tally("query")), "id")), "name",
                   "zip"),
              "value"),
         "78701");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_list_reads_the_balance_of_today_or_asks),
        MEMBER_TEST(a_remembered_balance_is_checked_until_it_is_chosen),
        MEMBER_TEST(a_lender_numbers_its_debts_by_account),
        MEMBER_TEST(an_upload_reads_the_balance_of_today_or_asks),
        MEMBER_TEST(a_status_stops_only_its_row),
        MEMBER_TEST(a_later_event_does_not_date_the_debt),
        MEMBER_TEST(a_spreadsheets_faults_are_named),
        MEMBER_TEST(a_lower_balance_holds_the_debt)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
