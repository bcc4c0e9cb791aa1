/* Every column about a fact counts, and a fact that the rest of the file contradicts is not taken
 * on trust. */
#include "hosting.h"
#include "sending.h"

#include "facts/facts.h"

#include "tl/guest_work.h"

#define PERSON   "First Name,Last Name,Address,City,State,ZIP,DOB"
#define IN_TEXAS "Elm St,Austin,TX,78701,1/20/2030"
#define IN_WA    "Elm St,Seattle,WA,98101,1/20/2030"
#define LETTERS                                                                                    \
    "letters: {folder: letters, format: csv, mailed: at-once}\nmax_age: {list: 0, bank: 0}"

static uint32_t client;

static void lender_start(void)
{
    sending_start(shipped_policy_named("us-consumer"));
    settings(LETTERS, NULL);
    tally("law adopt US-TX --accept-unreviewed");
}

static void agency_start(const char *name)
{
    member_start((struct member_plan){.policy = shipped_policy_named("us-consumer-third-party"),
                                      .roles = "agency,admin",
                                      .zone = "America/Chicago"});
    sending_setup();
    settings(LETTERS, NULL);
    tally("law adopt US-TX --accept-unreviewed");
    tally("law adopt US-WA --accept-unreviewed");
    tally("license set TX --number 7");
    tally("license set WA --number 8");
    client = guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, name, 2500, 0});
}

/* Gives the reason of a refusal, or "". */
static const char *try_upload(const char *file)
{
    struct tl_json *args = kept(tl_json_object());
    struct tl_sink *tree = tl_sink_tree();
    struct tl_why hidden = {0};
    struct tl_why why = {0};
    enum tl_status status;

    tl_json_set_str(args, "name", "file.csv");
    tl_json_set(args, "file", tl_json_base64(tl_bytes_str(file)));
    clock_tick();
    act_for(client);
    status = tl_guest_run(member_workspace(),
                          &(struct tl_arguments){.operation = &tl_op_guest_place, .args = args},
                          tree, NULL, &why, &hidden);
    act_for(0);
    tl_sink_free(tree);
    return status == TL_OK ? "" : format("refused: %s", why.text);
}

static void upload(const char *file)
{
    same(try_upload(file), "");
}

static const char *lacking(const char *fact)
{
    return sorted(where(tally("facts --each"), "fact", fact), "number");
}

/* All letters so far, after so many more days. */
static const char *letters_after(int from, int days)
{
    const char *all = "";

    for (int day = from; day <= days; day++) {
        morning(day, 10);
        (void)pass(ANY_EXIT, "");
    }
    EACH (path, files(MEMBER "/letters/*.csv"))
        append(all, "%s", read_file(tl_json_chars(path)));
    return all;
}

/* ---- several columns ---- */

/* A heading, its cell in most rows, and its cell in the one row that must not be asked to pay. */
static const char *const columns[][3] = {
    {"Fraud Flag", "N", "Y"},
    {"Identity Theft", "N", "Y"},
    {"Deceased", "", "Y"},
    {"Date of Death", "1/1/1900", "3/1/2070"},
    {"Bankruptcy", "N", "Y"},
    {"BK Filing Date", "", "3/1/2070"},
    {"BK Chapter", "", "7"},
    {"Bad Address", "N", "Y"},
    {"Mail Returned", "N", "Y"},
    {"Settled Date", "", "3/1/2070"},
    {"Paid in Full Date", "", "3/1/2070"},
    {"Date Sold", "", "3/1/2070"},
    {"Recall Date", "", "3/1/2070"},
    {"Note 1", "will not", "died"},
    {"Note 2", "No bankruptcy found on scrub", "No bankruptcy until May"},
    {"Note 3", "ok", "fraud"},
    {"Note 4", "call at 5", "paid in full"},
    {"Product", "Loan", "Payday Loan"},
    {"Debt Type", "Installment", "Title Loan"},
    {"Account Type", "Individual", "Dental"},
    {"DOFD", "3/31/2070", "3/31/2069"},
    {"Delinquency Date", "3/30/2070", "3/31/2068"}};
#define COLUMNS (sizeof columns / sizeof columns[0])

/* The last row is the lawful one. */
static const char *wide(const char *number)
{
    const char *file = format(
        "%s," PERSON ",Loan Type,Last Statement Date,Last Statement Balance,Due Date,Balance",
        number);

    for (size_t i = 0; i < COLUMNS; i++)
        append(file, ",%s", columns[i][0]);
    for (size_t row = 0; row <= COLUMNS; row++) {
        append(file, "\nD%zu,Pat,%s%c,%zu " IN_TEXAS ",Auto Loan,4/1/2070,900.00,4/15/2070,900.00",
               row, row < COLUMNS ? "Held" : "Free", (int)('a' + row), row + 1u);
        for (size_t i = 0; i < COLUMNS; i++)
            append(file, ",%s", columns[i][1u + (i == row)]);
    }
    return format("%s\n", file);
}

static void check_wide(void)
{
    const char *letters;

    same(lacking("status"),
         "D0; D1; D10; D11; D12; D13; D14; D15; D16; D17; D18; D19; D20; D21; D5; D7; D8; D9");
    letters = letters_after(1, 3);
    has(letters, "Free");
    lacks(letters, "Held");
    tally("facts answer %s --checked status", client != 0 ? "--client 'Prairie Bank'" : "");
    same(lacking("status"), "");
}

static void a_list_counts_every_column(void **state)
{
    (void)state;
    client = 0;
    lender_start();
    tally("reconcile %s --class consumer --currency USD --yes --as-of %s",
          write_file("list.csv", wide("Invoice")), today());
    check_wide();
}

static void a_mapping_counts_every_column(void **state)
{
    (void)state;
    client = 0;
    lender_start();
    write_file("map.yaml",
               tally_prints(0, "import %s --suggest-map --policy us-consumer --currency USD",
                            write_file("debts.csv", wide("Account #"))));
    tally("import debts.csv --map map.yaml");
    check_wide();
    same_number(number(tally("import debts.csv --map map.yaml"), "sent"), 0);
}

static void an_upload_counts_every_column(void **state)
{
    (void)state;
    agency_start("Prairie Bank");
    upload(wide("Account Number"));
    check_wide();
    has(try_upload("Account Number," PERSON ",Due Date,Balance,Fraud 1,Fraud 2,Fraud 3,Fraud 4,"
                   "Fraud 5,Fraud 6,Fraud 7,Fraud 8,Fraud 9\nE,Al,Ash,1 " IN_TEXAS
                   ",4/15/2070,9.00,N,N,N,N,N,N,N,N,Y\n"),
        "refused", "at most 8 columns", "Fraud 9");
}

/* ---- the creditor ---- */

#define BILL_HEAD                                                                                  \
    "Account Number," PERSON                                                                       \
    ",Product,Last Statement Date,Last Statement Balance,Due Date,Balance\n"
#define BILL(NUMBER, NAME, PLACE, KIND)                                                            \
    NUMBER ",Pat," NAME "," NUMBER " " PLACE "," KIND ",4/1/2070,900.00,4/15/2070,900.00\n"

/* Washington's words for a hospital's debt are not shipped, so such a notice waits for them. */
static void a_hospitals_notice_needs_its_words(void **state)
{
    const char *letters;

    (void)state;
    agency_start("Cascade General Hospital");
    upload(BILL_HEAD BILL("1", "Able", IN_WA, "Medical") BILL("2", "Burns", IN_WA, "Inpatient")
               BILL("3", "Cole", IN_WA, "Other") BILL("4", "Dunn", IN_TEXAS, "Medical"));
    letters = letters_after(1, 3);
    has(letters, "Dunn");
    lacks(letters, "Able", "Burns", "Cole");
    tally("facts answer --case 3 --kind other");
    has(letters_after(4, 5), "Cole");
}

static void an_unknown_kind_waits_only_where_words_depend_on_it(void **state)
{
    const char *letters;

    (void)state;
    agency_start("Rainier Group");
    upload(BILL_HEAD BILL("1", "Able", IN_WA, "") BILL("2", "Burns", IN_TEXAS, ""));
    letters = letters_after(1, 3);
    has(letters, "Burns");
    lacks(letters, "Able", "original account");
    has(list(tally("work blocked"), "cause page"), "kind of debt is not known", "/forms/facts");
    tally("facts answer --client 'Rainier Group' --kind medical");
    has(letters_after(4, 5), "Able", "original account");
}

static void a_later_answer_reaches_a_vague_kind(void **state)
{
    (void)state;
    agency_start("Rainier Group");
    upload(BILL_HEAD BILL("1", "Able", IN_WA, "Installment"));
    tally("facts");
    tally("facts answer --client 'Rainier Group' --kind medical");
    has(letters_after(1, 3), "Able", "original account");
}

static enum tl_debt_kind kind_owed_to(const char *creditor, const char *product)
{
    struct tl_stated_facts row = tl_stated_facts_none();

    tl_stated_facts_take(&row, tl_bytes_str("creditor_name"), tl_bytes_str(creditor), 0);
    tl_stated_facts_take(&row, tl_bytes_str("debt_kind"), tl_bytes_str(product), 0);
    return tl_stated_kind(&row, TL_DEBT_KIND_UNKNOWN);
}

static void only_a_vague_kind_yields_to_a_providers_name(void **state)
{
    (void)state;
    assert_int_equal(kind_owed_to("Alder Dental", "Other"), TL_DEBT_KIND_MEDICAL);
    assert_int_equal(kind_owed_to("Alder Dental", "Installment"), TL_DEBT_KIND_MEDICAL);
    assert_int_equal(kind_owed_to("Alder Dental", "Rent"), TL_DEBT_KIND_RENT);
    assert_int_equal(kind_owed_to("Alder Dental", ""), TL_DEBT_KIND_UNKNOWN);
    assert_int_equal(kind_owed_to("Hospital Credit Union", "Loan"), TL_DEBT_KIND_LOAN);
    assert_int_equal(kind_owed_to("Elm Animal Hospital", "Other"), TL_DEBT_KIND_OTHER);
}

#define CARD(NUMBER, NAME, CREDITOR, PAID, LATE)                                                   \
    NUMBER ",Pat," NAME "," NUMBER " " IN_TEXAS ",Visa," CREDITOR "," PAID "," LATE                \
           ",4/1/2070,900.00,4/15/2070,900.00\n"

static void old_and_bought_debts_are_seen(void **state)
{
    const char *letters;

    (void)state;
    agency_start("Theta Funding");
    upload("Account Number," PERSON ",Product,Charge-Off Creditor,Last Pay Date,DOFD,"
           "Last Statement Date,Last Statement Balance,Due Date,Balance\n" CARD(
               "1", "Able", "First Prairie Bank", "1/15/2070", "3/15/2070")
               CARD("2", "Burns", "Second Bank", "", "3/15/2065")
                   CARD("3", "Cole", "Theta Funding LLC", "", "3/15/2065")
                       CARD("4", "Dunn", "", "1/15/2062", "3/15/2070"));
    letters = letters_after(1, 3);
    has(letters, "Able", "First Prairie Bank", "Cole");
    lacks(letters, "Burns", "Dunn");
    same(lacking("delinquency"), "4");
    tally("facts answer --case 4 --first-delinquency 2070-03-15");
    same(lacking("delinquency"), "");
    has(letters_after(4, 5), "Dunn");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_list_counts_every_column),
        MEMBER_TEST(a_mapping_counts_every_column),
        MEMBER_TEST(an_upload_counts_every_column),
        MEMBER_TEST(a_hospitals_notice_needs_its_words),
        MEMBER_TEST(an_unknown_kind_waits_only_where_words_depend_on_it),
        MEMBER_TEST(a_later_answer_reaches_a_vague_kind),
        cmocka_unit_test(only_a_vague_kind_yields_to_a_providers_name),
        MEMBER_TEST(old_and_bought_debts_are_seen)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
