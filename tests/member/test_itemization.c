/* The date and lines of an itemization, from the ledger, a list or a person. */
#include "sending.h"

#include "base/mem.h"
#include "cases/itemization.h"
#include "people/person.h"
#include "records/labels.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/debtor.h"

static bool take_case(void *host, const struct tl_db_row *row)
{
    *(struct tl_bytes *)host =
        tl_bytes(tl_mem_copy((const char *)row->cell[0].bytes.ptr, row->cell[0].bytes.len),
                 row->cell[0].bytes.len);
    return false;
}

/* "type date balance interest fees payments credits", or why it is not known. */
static const char *itemized_by(const char *number, bool charge_off)
{
    struct tl_workspace *ws = member_workspace();
    struct tl_itemization found;
    struct tl_work_person person;
    struct tl_casebook *book;
    struct tl_bytes record;
    struct tl_why why = {0};
    struct tl_case c;
    struct tl_id id;
    char hex[2u * TL_ID_BYTES + 1u];
    char day[11];
    bool charged_off;

    assert_int_equal(tl_workspace_case(ws, &(struct tl_case_name){.name = number}, &id, &why),
                     TL_OK);
    assert_int_equal(tl_workspace_book(ws, &book, &why), TL_OK);
    assert_int_equal(tl_work_person_read(&person, ws->client, &id, "test", &why), TL_OK);
    TL_FEW_ROWS (row, book->db, "SELECT record FROM case_now WHERE case_id = ?",
                 (const struct tl_cell[]){tl_cell_case(hex, &id)}, 1)
        if (!take_case(&record, row))
            break;
    assert_int_equal(tl_case_decode(&c, record), TL_OK);
    found = tl_itemize(book, &c, &person.itemization);
    charged_off = charge_off && tl_itemize_charge_off(&found, book, &c, &person.itemization, false);
    tl_mem_free((void *)record.ptr);
    if (charge_off && !charged_off)
        return "not charged off";
    if (found.state != TL_ITEMIZATION_KNOWN)
        return tl_itemization_lack(found.state);
    tl_date_text(day, found.on);
    return format("%s %s %d %d %d %d %d", tl_name_of(&tl_itemised_names, found.by), day,
                  (int)found.sums.itemised_minor, (int)found.sums.interest_minor,
                  (int)found.sums.fees_minor, (int)found.sums.paid_minor,
                  (int)found.sums.credits_minor);
}

static const char *itemized(const char *number)
{
    return itemized_by(number, false);
}

static void open_debt(const char *number, const char *amount, const char *opened, const char *due)
{
    tally(
        "invoice %s %s --date %s --due %s --customer K%s --name Ann --street '1 Elm St' --city Waco"
        " --state TX --zip 76701 --currency USD --class commercial",
        number, amount, opened, due, number);
}

static void charge(const char *number, const char *bucket, int minor, const char *day)
{
    /* The plain policy has no state rule tables, so the charge counts, but is flagged. */
    tally_exits(
        ANY_EXIT,
        "submit CHARGE --case %s --date %s --set bucket=%s --set amount_minor=%d --set due_on=%s"
        " --set authority=contract --set clause=2",
        number, day, bucket, minor, today());
}

static void a_bill_starts_from_its_last_line(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    open_debt("B1", "200.00", ago(90), ago(60));
    tally("credit B1 5.00 --date %s", ago(50));
    same(itemized("B1"), format("transaction %s 20000 0 0 0 500", ago(90)));
    charge("B1", "principal", 100000, ago(40));
    charge("B1", "fee", 2500, ago(30));
    same(itemized("B1"), format("transaction %s 119500 0 2500 0 0", ago(40)));
    tally("pay B1 100.00 --date %s", ago(20));
    same(itemized("B1"), format("payment %s 112000 0 0 0 0", ago(20)));
    same(itemized_by("B1", true), "not charged off");
    tally_exits(ANY_EXIT, "submit CHARGE_OFF --case B1 --date %s", today());
    same(itemized_by("B1", true), format("charge_off %s 112000 0 0 0 0", today()));
}

static void an_old_card_needs_its_figures(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    open_debt("C1", "3150.00", "2058-05-06", ago(300));
    has(itemized("C1"), "no itemization date");
    has(text(tally_exits(2, "itemize C1 charge_off %s 3400.00", ago(120)), ""), "3,400.00",
        "3,150.00");
    has(text(tally_exits(2, "itemize C1 charge_off %s 3150.00", ago(-9)), ""), "future");
    has(text(tally_exits(2, "itemize C1 charge_off %s much", ago(120)), ""), "amount");
    tally("itemize C1 charge_off %s 3,400.00 --interest 50 --payments 300", ago(120));
    tally("pay C1 150.00");
    same(itemized("C1"), format("charge_off %s 340000 5000 0 45000 0", ago(120)));
    same(itemized_by("C1", true), itemized("C1"));
    /* Figures that already have the payment count it once. */
    tally("itemize C1 charge_off %s 3,400.00 --interest 50 --payments 450", ago(120));
    same(itemized("C1"), format("charge_off %s 340000 5000 0 45000 0", ago(120)));
    tally("vault put C1 --add --field itemization_date=soon");
    has(itemized("C1"), "a past date");
}

static void a_judgment_states_the_balance(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    open_debt("J1", "900.00", "2058-05-06", ago(300));
    tally("itemize J1 judgment %s 800.00 --interest 100", ago(200));
    charge("J1", "cost", 4000, today());
    same(itemized("J1"), format("judgment %s 80000 10000 4000 0 0", ago(200)));
}

static void a_list_brings_the_charge_off(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    write_file(
        "list.csv",
        format("Invoice,Customer,Invoice Date,Due Date,Charge-Off Date,Charge-Off Amount,"
               "Interest Since Charge-Off,Payments Since Charge-Off,Balance\n"
               "1,Ann Able,2058-05-06,%s,%s,3400.00,50.00,300.00,3150.00\n"
               "2,Bo Burns,2058-05-06,%s,%s,900.00,,,800.00\n3,Cy Cole,2058-05-06,%s,,,,,70.00\n",
               ago(300), ago(120), ago(300), ago(120), ago(300)));
    tally(
        "reconcile list.csv --yes --class consumer --jurisdiction US-TX --currency USD --as-of %s",
        today());
    same(itemized("1"), format("charge_off %s 340000 5000 0 30000 0", ago(120)));
    has(itemized("2"), "does not add up");
    has(itemized("3"), "no itemization date");
}

static void a_list_must_show_the_original_amount(void **state)
{
    const char *dates;

    (void)state;
    sending_start(PLAIN_POLICY);
    dates = format("%s,%s", ago(90), ago(60));
    write_file("list.csv", format("Invoice,Customer,Invoice Date,Due Date,Original Amount,Balance\n"
                                  "1,Ann Able,%s,500.00,300.00\n2,Bo Burns,%s,500.00,500.00\n"
                                  "3,Cy Cole,%s,,300.00\n4,Di Dunn,%s,200.00,260.00\n",
                                  dates, dates, dates, dates));
    tally(
        "reconcile list.csv --yes --class consumer --jurisdiction US-TX --currency USD --as-of %s",
        today());
    same(itemized("1"), format("transaction %s 50000 0 0 0 20000", ago(90)));
    same(itemized("2"), format("transaction %s 50000 0 0 0 0", ago(90)));
    has(itemized("3"), "no itemization date");
    has(itemized("4"), "no itemization date");
    tally("itemize 3 transaction %s 450.00 --payments 150", ago(90));
    same(itemized("3"), format("transaction %s 45000 0 0 15000 0", ago(90)));
}

static void import_bill(const char *number, const char *debt_class, const char *amount_column)
{
    write_file(
        "bill.yaml",
        format("format: 1\nname: bills\ncase: {column: number, salt: s1}\n"
               "date: {column: day, format: \"%%Y-%%m-%%d\"}\nref: \"{number}\"\n"
               "event: {column: event}\nmoney: major\ncalendar: none\n"
               "vault: {name: {column: name}}\nevents:\n  open:\n    - entry: AGREEMENT\n"
               "      body: {debt_class: %s, currency: 840, policy: us-commercial-plain,\n"
               "        jurisdiction: US-TX, opened_on: {column: day}, due_on: {column: day},\n"
               "        principal_minor: {column: %s}}\n",
               debt_class, amount_column));
    write_file("bill.csv", format("number,event,name,day,%s\n%s,open,Ann Able,%s,300.00\n",
                                  amount_column, number, ago(90)));
    tally("import bill.csv --map bill.yaml");
}

static void an_imported_balance_is_not_dated_back(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    import_bill("I1", "consumer", "original_balance");
    same(itemized("I1"), format("transaction %s 30000 0 0 0 0", ago(90)));
    import_bill("I2", "consumer", "current_balance");
    has(itemized("I2"), "no itemization date");
    tally("itemize I2 statement %s 350.00 --payments 50", ago(30));
    import_bill("I2", "consumer", "current_balance");
    same(itemized("I2"), format("statement %s 35000 0 0 5000 0", ago(30)));
    import_bill("I3", "commercial", "current_balance");
    has(itemized("I3"), "no itemization date");
}

/* A list works out the ledger's itemization before it has read what the vault states. */
static void a_list_of_letters_prefers_what_is_stated(void **state)
{
    const char *schedule = read_file(TL_TEST_EXAMPLES "/schedules/invoices.yaml");
    const char *rest;

    (void)state;
    sending_start(schedule);
    rest = format("1 Elm St,Waco,TX,76701,%s,%s", ago(40), ago(10));
    write_file("list.csv", format("Invoice,Customer,Street,City,State,ZIP,Invoice Date,Due Date,"
                                  "Original Amount,Balance\n1,Ann Able,%s,500.00,300.00\n"
                                  "2,Bo Burns,%s,500.00,300.00\n3,Cy Cole,%s,,300.00\n",
                                  rest, rest, rest));
    tally("reconcile list.csv --yes --class commercial --currency USD --as-of %s", today());
    tally("itemize 2 statement %s 450.00 --payments 150", ago(20));
    morning(10, 10);
    same(sorted(at(tally("work --for letters"), "letters"),
                "number itemised_on itemised paid credits"),
         format("1 %s 500.00 0.00 200.00; 2 %s 450.00 150.00 0.00; 3  300.00 0.00 0.00", ago(50),
                ago(30)));
}

/* The date and amount with which the debtor's pages begin each debt's sums and history. */
static const char *on_the_portal(const char *number)
{
    struct tl_workspace *ws = member_workspace();
    struct tl_debtor_link link = {.way = TL_WAY_LETTERS};
    char code[TL_DEBTOR_SECRET_TEXT];
    char session[TL_DEBTOR_SESSION];
    struct tl_debtor_visitor who;
    struct tl_why why = {0};
    struct tl_json *debts;
    const char *seen;

    assert_int_equal(
        tl_workspace_case(ws, &(struct tl_case_name){.name = number}, &link.case_id, &why), TL_OK);
    assert_int_equal(tl_debtor_link_new(ws, &link, code, &why), TL_OK);
    assert_int_equal(tl_debtor_sign_in(ws,
                                       &(struct tl_debtor_answer){.secret = code, .fact = "76701"},
                                       session, &why),
                     TL_OK);
    assert_int_equal(tl_debtor_session(ws, session, &who, &why), TL_OK);
    assert_int_equal(tl_debtor_debts(ws, &who, &debts, &why), TL_OK);
    for (size_t i = 0; i < count(debts); i++) {
        struct tl_json *debt = (struct tl_json *)tl_json_at(debts, i);
        struct tl_json *lines;

        assert_int_equal(tl_debtor_postings(ws, debt, &lines, &why), TL_OK);
        tl_json_set(debt, "first_on", tl_json_keep(tl_json_get(tl_json_at(lines, 0), "date")));
        tl_json_free(lines);
    }
    seen = sorted(debts, "number itemized_on itemized_minor first_on");
    tl_json_free(debts);
    return seen;
}

static void the_portal_dates_no_balance_back(void **state)
{
    const char *rest;

    (void)state;
    sending_start(PLAIN_POLICY);
    rest = format("K1,Ann Able,1 Elm St,Waco,TX,76701,%s,%s", ago(40), ago(10));
    write_file("list.csv", format("Invoice,Customer Number,Customer,Street,City,State,ZIP,"
                                  "Invoice Date,Due Date,Original Amount,Balance\n"
                                  "1,%s,500.00,300.00\n2,%s,,300.00\n3,%s,,300.00\n",
                                  rest, rest, rest));
    tally(
        "reconcile list.csv --yes --class consumer --jurisdiction US-TX --currency USD --as-of %s",
        today());
    tally("itemize 3 transaction %s 450.00 --payments 150", ago(40));
    same(on_the_portal("2"), format("1 %s 50000 %s; 2 - 30000 -; 3 - 30000 -", ago(40), ago(40)));
}

#define STATEMENT_LINE "date description amount_minor balance_minor"

static void a_statement_states_no_balance_before_the_first_list(void **state)
{
    const struct tl_json *statement;

    (void)state;
    sending_start(PLAIN_POLICY);
    write_file("list.csv", format("Invoice,Customer Number,Customer,Invoice Date,Due Date,"
                                  "Original Amount,Balance\n1,K1,Able LLC,%s,%s,500.00,300.00\n"
                                  "2,K2,Bo LLC,%s,%s,,300.00\n3,K3,Cy LLC,%s,%s,70.00,70.00\n",
                                  ago(40), ago(10), ago(40), ago(10), ago(40), ago(10)));
    tally("reconcile list.csv --yes --class commercial --currency USD --as-of %s", ago(5));
    tally("pay 2 100.00 --date %s", ago(2));
    same(list(at(tally("customer statement K2 --until %s", ago(1)), "lines"), STATEMENT_LINE),
         format("%s Opening balance - 0; %s Balance as of %s 30000 30000; %s Payment -10000 20000; "
                "%s Closing balance - 20000",
                ago(40), ago(5), ago(5), ago(2), ago(1)));
    statement = tally("customer statement K1 --until %s", ago(20));
    has(said(), format("ends on %s", ago(5)));
    same(list(at(statement, "lines"), STATEMENT_LINE),
         format("%s Opening balance - 0; %s Invoice 50000 -; %s Payment or credit -20000 30000; "
                "%s Closing balance - 30000",
                ago(40), ago(40), ago(5), ago(5)));
    statement = tally("customer statement K2 --since %s --until %s", ago(20), ago(1));
    has(said(), format("begins on %s", ago(5)));
    same(list(at(statement, "lines"), STATEMENT_LINE),
         format("%s Balance as of %s - 30000; %s Payment -10000 20000; %s Closing balance - 20000",
                ago(5), ago(5), ago(2), ago(1)));
    tally("report aging --by invoice --until %s", ago(20));
    has(said(), "another balance then: 2");
    /* Nothing was paid on this one, so every day is known. */
    statement = tally("customer statement K3 --since %s --until %s", ago(30), ago(20));
    same(list(at(statement, "lines"), "date balance_minor"),
         format("%s 7000; %s 7000", ago(30), ago(20)));
}

static void a_list_that_says_amount_is_not_dated_back(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    write_file("list.csv", format("Invoice,Customer,Invoice Date,Due Date,Amount\n"
                                  "1,Ann Able,%s,%s,300.00\n2,Bo Burns,%s,%s,80.00\n",
                                  ago(40), ago(10), today(), ago(-30)));
    tally(
        "reconcile list.csv --yes --class consumer --jurisdiction US-TX --currency USD --as-of %s",
        today());
    has(itemized("1"), "no itemization date");
    same(itemized("2"), format("transaction %s 8000 0 0 0 0", today()));
    tally("pay 1 50.00");
    same(itemized("1"), format("payment %s 25000 0 0 0 0", today()));
}

/* A file with one row for each debt.  `past` is the body of its TAKEN_OVER, or NULL. */
static void import_row(const char *number, const char *settings, const char *past)
{
    write_file(
        "row.yaml",
        format("format: 1\nname: rows\ncase: {column: number, salt: s1}\n"
               "date: {column: day, format: \"%%Y-%%m-%%d\"}\nref: {column: number}\nevent: open\n"
               "money: major\ncalendar: none\n%s\nevents:\n  open:\n    - entry: AGREEMENT\n"
               "      body: {debt_class: commercial, currency: 840, policy: us-commercial-plain,\n"
               "        jurisdiction: US-TX, opened_on: {column: day}, due_on: {column: due},\n"
               "        principal_minor: {column: amount}}\n%s",
               settings,
               past != NULL ? format("    - {entry: TAKEN_OVER, body: {%s}}\n", past) : ""));
    write_file("row.csv",
               format("number,name,day,due,amount,rest\n%s,Ann Able,%s,%s,300.00,120.00\n", number,
                      ago(90), ago(60)));
    tally("import row.csv --map row.yaml");
}

static void an_import_that_says_amount_is_not_dated_back(void **state)
{
    static const char vault[] = "vault: {name: {column: name}}";

    (void)state;
    sending_start(PLAIN_POLICY);
    import_row("R1001", vault, NULL);
    has(itemized("R1001"), "no itemization date");
    same(list(where(at(tally("customer statement R1001"), "lines"), "kind", "invoice"),
              STATEMENT_LINE),
         format("%s Balance as of %s 30000 30000", today(), today()));
    /* The creditor's figures do not make the ledger's first amount any older. */
    tally("itemize R1001 statement %s 350.00 --payments 50", ago(30));
    has(text(tally("customer statement R1001"), "lines"), "Balance as of");
    import_row("R1002", vault, "owed_minor: {column: rest}");
    same(itemized("R1002"), format("transaction %s 30000 0 0 18000 0", ago(90)));
    import_bill("R1003", "commercial", "amount");
    same(itemized("R1003"), format("transaction %s 30000 0 0 0 0", ago(90)));
}

/* These are the entries that earlier releases made, without a mark in the vault. */
static void debts_that_were_loaded_earlier_are_not_dated_back(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    import_row("R1001", "hide_number: true", NULL);
    tally("vault put R1001 --field name=Ann");
    has(itemized("R1001"), "no itemization date");
    write_file("old.yaml",
               format("format: 1\nname: old\ncase: {column: number, salt: s1}\n"
                      "date: {column: day, format: \"%%Y-%%m-%%d\"}\nref: {column: ref}\n"
                      "event: {column: event}\nmoney: major\ncalendar: none\n"
                      "vault: {name: {column: name}}\nevents:\n  open:\n    - entry: AGREEMENT\n"
                      "      body: {debt_class: commercial, currency: 840, jurisdiction: US-TX,\n"
                      "        policy: us-commercial-plain, opened_on: %s, due_on: %s,\n"
                      "        principal_minor: {column: amount}}\n"
                      "  listed: [{entry: LISTED, body: {open_minor: {column: amount}}}]\n",
                      ago(40), ago(10)));
    write_file("old.csv", format("number,name,event,day,ref,amount\nL1,Ann,open,%s,list/%s/0,300\n"
                                 "L2,Bo,open,%s,list/%s/0,500\nL2,Bo,listed,%s,list/%s/1,300\n",
                                 ago(5), ago(5), ago(5), ago(5), ago(5), ago(5)));
    tally("import old.csv --map old.yaml");
    has(itemized("L1"), "no itemization date");
    has(text(tally("customer statement L1"), "lines"), format("Balance as of %s", ago(5)));
    same(itemized("L2"), format("transaction %s 50000 0 0 0 20000", ago(40)));
}

/* The list does not say when the first $200 were paid. */
static void no_itemization_starts_between_the_invoice_and_its_list(void **state)
{
    (void)state;
    sending_start(PLAIN_POLICY);
    write_file("list.csv", format("Invoice,Customer,Invoice Date,Due Date,Original Amount,Balance\n"
                                  "1,Able LLC,%s,%s,500.00,300.00\n2,Bo LLC,%s,%s,500.00,500.00\n",
                                  ago(90), ago(60), ago(90), ago(60)));
    tally("reconcile list.csv --yes --class commercial --currency USD --as-of %s", ago(5));
    charge("1", "principal", 10000, ago(40));
    has(itemized("1"), "no itemization date");
    charge("2", "principal", 10000, ago(40));
    same(itemized("2"), format("transaction %s 60000 0 0 0 0", ago(40)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_bill_starts_from_its_last_line),
        MEMBER_TEST(an_old_card_needs_its_figures),
        MEMBER_TEST(a_judgment_states_the_balance),
        MEMBER_TEST(a_list_brings_the_charge_off),
        MEMBER_TEST(a_list_must_show_the_original_amount),
        MEMBER_TEST(an_imported_balance_is_not_dated_back),
        MEMBER_TEST(a_list_of_letters_prefers_what_is_stated),
        MEMBER_TEST(the_portal_dates_no_balance_back),
        MEMBER_TEST(a_statement_states_no_balance_before_the_first_list),
        MEMBER_TEST(a_list_that_says_amount_is_not_dated_back),
        MEMBER_TEST(an_import_that_says_amount_is_not_dated_back),
        MEMBER_TEST(debts_that_were_loaded_earlier_are_not_dated_back),
        MEMBER_TEST(no_itemization_starts_between_the_invoice_and_its_list)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
