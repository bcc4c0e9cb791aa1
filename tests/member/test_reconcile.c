/* A list's differences are recorded as what they are, doubtful lists stop, and runs can be undone.
 */
#include "receivables.h"

#define ALDER "Alder Cafe"

/* ---- differences ---- */

/* How many requests about cases the node has logged.  The feed is asked once for any list. */
static size_t requests(void)
{
    return count(unless(unless(unless(tally("vault log"), "method", "FEED"), "method", "VAULTS"),
                        "method", "VAULT_LOG"));
}

static int64_t unexplained(void)
{
    return sum(tally("report collected"), "unexplained_decrease_minor");
}

static const char *second_list(void)
{
    return format("%s%s", invoices("A2 150; A3 350; A5 500; A6 600; A7 70; CM1 -25", ALDER),
                  invoices_due("A4 400", ALDER, "2020-03-01"));
}

static void differences(void)
{
    const struct tl_json *result = reconcile(0, second_list(), 23, "--yes");
    int64_t leaves_before;
    size_t requests_before;

    same(changes(result), "A1 gone; A2 lower; A3 higher; A4 due date; A7 new; CM1 new");
    same_number(unexplained(), 15000); /* without the credit memo */
    same(text(result, "remembered"), "true");
    same_number(net("A1"), 0);
    same_number(net("A2"), 15000);
    same_number(net("A3"), 35000);
    same_number(number(case_of("A1"), "paid_minor"), 0);
    same(text(case_of("A4"), "due_on"), "2020-03-01");
    has(tally_prints(0, "case timeline A4"), "Due on Mar 1, 2020.");
    leaves_before = leaves();
    requests_before = requests();
    none(at(reconcile(0, second_list(), 22, ""), "changes"));
    same_number(leaves(), leaves_before);
    same_number(requests(), requests_before);
}

static void payments_that_a_list_lags_behind(void)
{
    tally("submit PAYMENT --set amount_minor=50000 --case A5 --date %s --ref p5", ago(21));
    has(text(reconcile(0, second_list(), 20, "--yes"), "bridge"), "not on the list yet");
    same_number(net("A5"), 0);
    same(changes(reconcile(0, replace(second_list(), invoices("A5 500", ALDER), ""), 19, "--yes")),
         "A5 caught up");
    tally("submit PAYMENT --set amount_minor=5000 --case A2 --date %s --ref p2", ago(25));
    same_number(net("A5"), 0);
    same_number(net("A2"), 15000);
}

/* Rows of "OPEN_BALANCE STATUS" for S0, S1 and so on. */
static const struct tl_json *with_statuses(int code, const char *rows, int days_ago)
{
    const char *csv = "Number,Customer,Date,Due Date,Amount,Open Balance,Status\n";

    EACH (row, table(rows, "open status"))
        append(csv, "S%zu,Birch,2020-01-15,2020-02-15,90.00,%s.00,%s\n", row_at, text(row, "open"),
               text(row, "status"));
    return reconcile_file(code, csv, days_ago, "--yes --source billing");
}

static void statuses(void)
{
    with_statuses(0, "90 open; 90 open; 90 open; 90 open", 9);
    same(changes(with_statuses(0, "90 open; 90 void; 90 paid; 90 written off", 8)),
         "S1 void; S2 marked paid; S3 written off");
    same(text(case_of("S1"), "stage"), "cancelled");
    same_number(number(case_of("S3"), "written_off_minor"), 9000);
    same_number(net("S3"), 0);
    same(changes(with_statuses(8, "90 open; 80 open; 90 paid; 90 written off", 7)),
         "S1 not recorded");
}

static void hazel(const char *left, int days_ago)
{
    reconcile_file(0,
                   format("Type,Number,Customer,Date,Due Date,Amount,Open Balance\n"
                          "Invoice,H1,Hazel,2020-01-15,2020-02-15,90.00,%s\n"
                          "Payment,PMT-121,Hazel,2020-01-20,,-5.00,-5.00\n",
                          left),
                   days_ago, "--yes --source hazel");
}

static void names_both_numbers(const struct tl_json *rows)
{
    const struct tl_json *numbered = unless(rows, "number", "-");

    none(unless(unless(numbered, "number", "H1"), "number", "PMT-121"));
    has(list(numbered, "number"), "H1", "PMT-121");
}

static void paid_before_the_first_list(void)
{
    const int64_t before = unexplained();
    const struct tl_json *statement;

    hazel("60.00", 9);
    same_number(unexplained() - before, 0);
    hazel("50.00", 8);
    same_number(unexplained() - before, 1000);
    statement = tally("customer statement Hazel");
    names_both_numbers(at(statement, "lines"));
    names_both_numbers(at(statement, "open_items"));
}

static void invoices_newer_than_the_list(void)
{
    const char *old = invoices("P2 6", "Pine");
    const char *postdated = format("Invoice,P1,Pine,%s,%s,5.00\n%s", ago(1), ago(0), old);

    reconcile(0, postdated, 9, "--yes --source ahead");
    same(changes(reconcile(0, old, 8, "--yes --source ahead")), "P1 gone");
    reconcile(0, postdated, 0, "--yes --source ahead");
    reconcile(0, old, 5, "--yes --allow-older --source ahead");
    same_number(net("P1"), 500);
}

static void cedar(const char *rows, int days_ago, const char *address)
{
    write_file("customers.csv", format("Customer,Street,City,State,ZIP\nCedar,%s\n", address));
    reconcile(0, invoices(rows, "Cedar"), days_ago,
              "--yes --source shop --customers customers.csv");
}

/* The name, the street and the ZIP code, between commas. */
static const char *person(const char *name)
{
    const struct tl_json *values = tally("vault get %s --purpose test", text(case_of(name), "id"));

    return format("%s,%s,%s", list(where(values, "name", "name"), "value"),
                  list(where(values, "name", "street"), "value"),
                  list(where(values, "name", "zip"), "value"));
}

static void addresses(void)
{
    cedar("C1 10; C2 10", 9, "1 Elm St,Austin,Texas,78701");
    same(person("C1"), "Cedar,1 Elm St,78701");
    same(person("C2"), "Cedar,1 Elm St,78701");
    cedar("C1 10; C2 10", 8, "2 Oak St,Denver,CO,");
    same(person("C1"), "Cedar,2 Oak St,");
    same(person("C2"), "Cedar,2 Oak St,");
    reconcile(0, invoices("C1 10; C2 10; C3 10", "Cedar"), 7, "--yes --source shop");
    same(person("C3"), "Cedar,2 Oak St,");
    same(text(case_of("C1"), "jurisdiction"), "US-CO");
}

static void each_difference_is_recorded_as_what_it_is(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    reconcile(0, invoices("A1 100; A2 200; A3 300; A4 400; A5 500; A6 600", ALDER), 30, "--yes");
    differences();
    payments_that_a_list_lags_behind();
    statuses();
    paid_before_the_first_list();
    invoices_newer_than_the_list();
    addresses();
}

/* ---- stops ---- */

#define FOUR "N0 100; N1 100; N2 100; N3 100"
#define TEN  FOUR "; N4 100; N5 100; N6 100; N7 100; N8 100; N9 100"

/* That check alone stops the list, and its option lets the list through. */
static void stopped(const char *check, const char *lines, int days_ago, const char *options)
{
    const char *all =
        "--allow-closing --allow-older --allow-totals --allow-duplicates --allow-protected";
    const char *own = format("--allow-%s", check);
    const int64_t before = leaves();
    const struct tl_json *result =
        reconcile(6, lines, days_ago, format("--yes %s %s", replace(all, own, ""), options));

    has(said(), own);
    same(list(where(at(result, "stops"), "allowed", "false"), "check"), check);
    same_number(leaves(), before);
    reconcile(0, lines, days_ago, format("--yes %s %s", own, options));
}

static void debts_of_an_import(void)
{
    const struct tl_json *result;

    write_file(
        "debts.csv",
        "number,class,amount\nN0,commercial,100.00\nOLD,commercial,5.00\nLOAN,consumer,900.00\n");
    write_file("debts.yaml",
               "format: 1\nname: debts\ncase: {column: number, salt: old}\n"
               "date: {text: \"2020-01-15\", format: \"%Y-%m-%d\"}\nref: {column: number}\n"
               "event: open\nmoney: major\ncalendar: none\nevents:\n  open:\n"
               "    - entry: AGREEMENT\n"
               "      body: {debt_class: {column: class}, jurisdiction: US, currency: 840,\n"
               "             policy: us-commercial-plain, due_on: \"2020-02-15\",\n"
               "             principal_minor: {column: amount}}\n");
    tally("import debts.csv --map debts.yaml");
    result = reconcile(0, invoices(TEN, ALDER), 30, "--yes");
    same(changes(result),
         "N1 new; N2 new; N3 new; N4 new; N5 new; N6 new; N7 new; N8 new; N9 new; OLD gone");
    same_number(number(result, "outside"), 1);
    same_number(net("LOAN"), 90000);
}

static void closing_and_older_lists(void)
{
    stopped("closing", invoices(FOUR, ALDER), 29, "");
    same_number(net("N9"), 0);
    stopped("older", invoices(TEN, ALDER), 31, "");
    same_number(net("N9"), 10000);
}

static void sources(void)
{
    const char *other = replace(invoices(TEN, ALDER), invoices("N5 100", ALDER),
                                "Invoice,N5,Elm,2020-05-15,2020-06-15,1.00\n");

    reconcile(0, invoices("B1 7; B2 8", "Birch"), 27, "--yes --source second");
    same(changes(reconcile(0, invoices("B3 9", "Birch"), 26, "--yes --source second")),
         "B1 gone; B2 gone; B3 new");
    same_number(net("N1"), 10000);
    stopped("duplicates", invoices("B3 9", "Birch"), 25, "--source secnod");
    same(text(reconcile(8, other, 25, "--yes"), "changes.0.blocked"), "true");
    same_number(net("N5"), 10000);
    same(text(case_of("N5"), "customer"), ALDER);
}

static const char *nets(const char *names)
{
    const char *rows = "";

    EACH (row, table(names, "name"))
        append(rows, "%s%s", row_at > 0 ? "; " : "", dollars(net(text(row, "name"))));
    return rows;
}

static void protected_debts(void)
{
    const char *lines = invoices(
        replace(TEN, "N1 100; N2 100; N3 100; N4 100", "N1 60; N2 60; N3 60; N4 60"), ALDER);

    tally("submit DISPUTE_OPENED --set regime=commercial --case N1 --date %s", ago(24));
    tally("submit PLACEMENT_OFFER --set agency=agency --case N2 --date %s", ago(24));
    tally("submit PAYMENT --set amount_minor=100 --case N3 --date %s --ref p", ago(24));
    tally("submit PAYMENT_REVERSAL --set payment=p --set reason=error --set fee_minor=2500 "
          "--set clause=7 --case N3 --date %s",
          ago(24));
    same(sorted(at(reconcile(8, lines, 20, "--yes"), "changes"), "number note"),
         "N1 blocked: disputed; N2 blocked: placed; N3 blocked: own charges; N4 ");
    same(nets("N1; N2; N3; N4"), "100; 100; 125; 60");
    reconcile(0, lines, 20, "--yes --allow-protected");
    same(nets("N1; N2; N3"), "60; 60; 85");
}

/* The books have written it off, so nobody may be asked for it. */
static void a_write_off_despite_a_hold(void)
{
    const char *csv = "Type,Number,Customer,Date,Due Date,Open Balance,Status\n"
                      "Invoice,W1,Fir,2020-01-15,2020-02-15,50.00,open\n"
                      "Invoice,W2,Fir,2020-01-15,2020-02-15,50.00,open\n";

    reconcile_file(0, csv, 9, "--yes --source third");
    tally("submit HOLD_SET --set hold=regulator --case W1 --date %s", ago(9));
    reconcile_file(0, replace(csv, "open", "written off"), 8, "--yes --source third");
    same_number(net("W1"), 0);
}

static void doubtful_lists_stop_and_protected_debts_are_blocked(void **state)
{
    (void)state;
    member_start((struct member_plan){
        .policy = PLAIN_POLICY
        "agencies:\n  agency: {weight: 1}\nholds: {regulator: [charge_off]}\n"
        "law:\n  - {rules: [JU-01, US-06], area: US, from: 1978-03-20, reviewed: test}\n",
        .first_day = "2000-01-01",
        .with_agency = true});
    debts_of_an_import();
    closing_and_older_lists();
    sources();
    protected_debts();
    a_write_off_despite_a_hold();
    stopped("totals", format("%sTOTAL,,,,,12.00\n", invoices("T1 5; T2 6", "Teak")), 5,
            "--source fourth");
}

/* ---- undo ---- */

#define FIRST "U1 100; U2 200; U3 300; U4 400; CM -30"

static const char *debts(void)
{
    return sorted(
        tally("query"),
        "number principal_minor fee_minor credit_minor paid_minor due_on holds disputes stage");
}

/* An import that comes again opens a new dispute, so only the count of a list can be equal. */
static const char *debts_with_counts(void)
{
    const char *rows = "";

    EACH (row, tally("query")) {
        append(
            rows, "%s",
            fields(row, "number principal_minor fee_minor credit_minor paid_minor due_on stage"));
        EACH (key, table("holds; disputes", "name")) {
            const struct tl_json *value = tl_json_get(row, text(key, "name"));

            append(rows, " %s",
                   tl_json_is_array(value) ? format("%zu", count(value))
                                           : fields(row, text(key, "name")));
        }
        append(rows, "; ");
    }
    return sorted(table(rows, "debt"), "debt");
}

static const struct tl_json *undo(int code, const char *run)
{
    return at(tally_exits(code, "import undo %s --yes", run), "entries");
}

/* Imports rows of "NUMBER EVENT AMOUNT", and gives the run. */
static const char *import_events(int code, const char *rows)
{
    const char *csv = "number,day,ref,what,amount\n";

    EACH (row, table(rows, "number what amount"))
        append(csv, "%s,%s,e%zu,%s,%s\n", text(row, "number"), ago(5), row_at + 1u,
               text(row, "what"), tl_json_get(row, "amount") != NULL ? text(row, "amount") : "");
    write_file("events.yaml",
               "format: 1\nname: events\ncase: {column: number}\n"
               "date: {column: day, format: \"%Y-%m-%d\"}\nref: {column: ref}\n"
               "event: {column: what}\nmoney: major\ncalendar: none\nevents:\n"
               "  pay: [{entry: PAYMENT, body: {amount_minor: {column: amount}}}]\n"
               "  bounce: [{entry: PAYMENT_REVERSAL, body: {payment: e1, reason: bounced}}]\n"
               "  charge: [{entry: CHARGE, body: {bucket: fee, clause: \"7\",\n"
               "                                  amount_minor: {column: amount}}}]\n"
               "  credit: [{entry: ADJUSTMENT, body: {reason: goodwill, bucket: principal,\n"
               "                                      amount_minor: {column: amount}}}]\n"
               "  void: [{entry: CANCEL_DEBT, body: {reason: error}}]\n"
               "  due: [{entry: DUE_DATE, body: {due_on: \"2020-09-15\"}}]\n"
               "  hold: [{entry: HOLD_SET, body: {hold: regulator}}]\n"
               "  dispute: [{entry: DISPUTE_OPENED, body: {regime: commercial}}]\n"
               "  charge_off: [{entry: CHARGE_OFF, body: {reason: other}}]\n");
    tally_exits(code, "import %s --map events.yaml", write_file("events.csv", csv));
    return text(last_of(tally("import list")), "run");
}

/* Gives the run that opened the cases again. */
static const char *undo_of_lists(void)
{
    const char *later = format("%s%s", invoices("U2 50; U4 400", ALDER),
                               invoices_due("U3 300", ALDER, "2020-03-15"));
    const char *customers = write_file("customers.csv", "Customer,Street,City,State,ZIP\n" ALDER
                                                        ",1 Elm St,Austin,TX,78701\n");
    const char *first = text(
        reconcile(0, invoices(FIRST, ALDER), 30, format("--yes --customers %s", customers)), "run");
    const char *before = debts();
    const char *second = text(reconcile(0, later, 20, "--yes"), "run");
    const int64_t leaves_before = leaves();
    const char *again;

    has(text(tally("import undo %s --dry-run", first), "entries"), "later list");
    same_number(number(tally_exits(2, "import undo %s", second), "reversed"), 4);
    same_number(leaves(), leaves_before);
    tally("import undo %s --yes", second);
    same(debts(), before);
    none(undo(0, second));
    none(at(reconcile(0, invoices(FIRST, ALDER), 25, "--yes"), "changes"));
    undo(0, first);
    none(unless(tally("query"), "undone", "true"));
    again = text(reconcile(0, invoices(FIRST, ALDER), 24, "--yes"), "run");
    same(debts(), before);
    return again;
}

static void undo_of_imports(void)
{
    const char *events =
        "U1 pay 40.00; U1 bounce; U1 pay 100.00; U2 charge 9.00; U2 credit -20.00; "
        "U2 credit 5.00; U3 void; U4 due; U4 hold; U4 dispute";
    const char *before = debts();
    const char *run = import_events(8, events);
    const char *changed = debts_with_counts();
    const char *third;
    const struct tl_json *runs;

    same_number(count(undo(0, run)), 9); /* all but the denied entry */
    same(debts(), before);
    run = import_events(8, events);
    same(debts_with_counts(), changed);
    third = import_events(8, events);
    same(debts_with_counts(), changed);
    undo(0, third);
    undo(0, run);
    same(debts(), before);
    runs = tally("import list");
    same(fields(find(runs, "run", run), "kind state"), "import undone");
    same(fields(find(runs, "run", third), "kind state"), "import undone");
}

static void what_an_undo_leaves(const char *opening)
{
    const char *run = import_events(0, "U1 pay 10.00; U2 charge_off");

    tally("submit PAYMENT --set amount_minor=100 --case U3 --date %s --ref by-hand", ago(1));
    same(list(undo(8, run), "type stays"), "CHARGE_OFF true; PAYMENT false");
    undo(8, opening);
    has(said(), "--allow-later");
    same_number(net("U2"), 20000);
    undo(8, format("%s --allow-later", opening));
    same(text(case_of("U2"), "undone"), "true");
    same_number(net("U3"), 29900);
    tally_prints(3, "import undo 99 --yes");
    has(output(), "tally import list");
}

static void a_run_is_undone_and_can_come_again(void **state)
{
    const char *opening;

    (void)state;
    creditor_start(PLAIN_POLICY);
    opening = undo_of_lists();
    undo_of_imports();
    what_an_undo_leaves(opening);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(each_difference_is_recorded_as_what_it_is),
        MEMBER_TEST(doubtful_lists_stop_and_protected_debts_are_blocked),
        MEMBER_TEST(a_run_is_undone_and_can_come_again),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
