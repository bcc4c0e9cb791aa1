/* Money that was entered by hand counts once, wherever and whenever a list shows it. */
#include "receivables.h"

/* The accounting system of one customer, who has a source of its own. */
static struct {
    const char *customer;
    const char *rows; /* "NUMBER DOLLARS" */
    const char *said; /* of the last list */
} books;

/* Reconciles the whole of the books, and gives the notes as sorted "NUMBER NOTE". */
static const char *shows_exits(int code, int days_ago, const char *rows)
{
    const struct tl_json *result = reconcile(code, invoices(rows, books.customer), days_ago,
                                             format("--yes --source %s", books.customer));

    books.rows = rows;
    books.said = said();
    return sorted(unless(at(result, "changes"), "note", ""), "number note");
}

static const char *shows(int days_ago, const char *rows)
{
    return shows_exits(0, days_ago, rows);
}

static void open_books(const char *customer, const char *rows)
{
    books.customer = customer;
    shows(30, rows);
}

/* Gives what the command said. */
static const char *enter(int code, int days_ago, const char *line)
{
    tally_prints(code, "%s --date %s", line, ago(days_ago));
    return said();
}

/* The customer's net balance is that of the books, less so many dollars. */
#define ties(less)                                                                                 \
    same_number(sum(where(tally("customer list"), "customer", books.customer), "net_minor"),       \
                (sum(table(books.rows, "number amount"), "amount") - (less)) * 100)

static void a_memo_counts_once(void **state)
{
    (void)state;
    open_books("Quill", "Q1 1000");
    enter(0, 29, "credit Quill 75 --ref CM4");
    enter(0, 27, "credit Quill 20 --ref CM5");
    EACH (row, table("28; 27; 19", "day")) {
        shows((int)number(row, "day"), "Q1 1000; CM4 -75; CM5 -20");
        ties(0);
    }
    same_number(net("CM4"), -7500);
    shows(18, "Q1 1000; CM4 -75; CM5 -20; CM6 -30; PMT1 -200");
    EACH (row, table("credit Quill 30 --ref CM6; pay Quill 200", "line")) {
        has(enter(6, 17, text(row, "line")), "--in-list");
        enter(0, 17, format("%s --in-list", text(row, "line")));
        ties(0);
    }
    enter(0, 16, "credit Quill 11");
    shows(15, books.rows);
    ties(11);
    shows(8, books.rows);
    ties(0);
    has(books.said, "still lack");
    open_books("Stray", "S1 1000");
    enter(0, 29, "credit Stray 5");
    shows(20, books.rows);
    has(books.said, "on no list");
}

static void a_void_uses_up_the_memo_for_its_invoice(void **state)
{
    (void)state;
    open_books("Vale", "V1 1000; V2 700; V3 300; V4 50");
    enter(0, 29, "pay V2 200");
    shows(28, "V1 1000; V2 500; V3 300; V4 50; CM1 -1000; CM2 -700; CM3 -300");
    has(enter(2, 29, "void V1"), ago(28));
    EACH (row, table("V1; V2; V3", "number"))
        has(enter(0, 27, format("void %s", text(row, "number"))), "uses up");
    ties(0);
    shows(26, books.rows);
    shows(18, books.rows);
    ties(0);
    /* The books apply one memo, and void V3 themselves: CM3 was for something else. */
    shows(17, "V2 500; V4 50; CM2 -700; CM3 -300");
    ties(0);
}

/* A list shows an overpayment as a row of its own. */
static void a_list_lags_behind_a_refund(void **state)
{
    (void)state;
    open_books("Rex", "R1 300; R2 50; R3 20; R4 900");
    enter(0, 29, "pay R1 400");
    enter(0, 29, "pay R2 60");
    enter(0, 29, "pay R3 25");
    enter(0, 27, "customer refund Rex 115");
    shows(26, "R4 900; PMT3 -100; PMT4 -15");
    same_number(net("R1"), 0);
    same_number(net("R2"), 0);
    same_number(net("R3"), 0);
    ties(-115);
    shows(25, "R4 900; PMT3 -100");
    ties(-100);
    same(shows(19, books.rows), "");
    has(books.said, "do not refund it twice");
    ties(-100); /* the lag is over, and a list never overrules cash */
    shows(18, "R4 900");
    ties(0);
}

static void a_list_books_a_payment_on_another_invoice(void **state)
{
    (void)state;
    open_books("Elm", "E1 300; E2 1000; E3 2000");
    enter(0, 29, "pay E2 900");
    same(shows(28, "E1 300; E2 1000; E3 1100"), "E2 booked on E3");
    ties(0);
    same_number(number(case_of("E2"), "paid_minor") + number(case_of("E3"), "paid_minor"), 90000);
    enter(0, 27, "pay E2 900 --not-in-list");
    same(shows(26, "E1 300; E2 100; E3 1100"), "");
    enter(0, 25, "pay Elm 500 --not-in-list");
    enter(0, 23, "credit E3 40 --not-in-list");
    enter(0, 22, "pay E3 7 --not-in-list");
    same(list(table(shows(22, "E1 300; E2 100; E3 1100; PMT2 -500; CM7 -40"), "number note"),
              "number"),
         "E1; E2; E3");
    ties(7);
    same(shows(22, books.rows), "");
    shows(21, replace(books.rows, "E1 300", "E1 290"));
    has(enter(6, 20, "pay E2 10"), "'E1'");
    enter(0, 20, "pay E2 10 --in-list");
    ties(7);
}

static void the_date_of_a_payment_must_fit_the_list(void **state)
{
    (void)state;
    open_books("Fir", "F1 1000; F2 1000");
    shows(20, "F1 900; F2 600");
    enter(6, 19, "pay F1 100");
    has(enter(0, 19, "pay F1 100 --in-list"), ago(20));
    enter(6, 22, "pay F2 250");
    has(enter(6, 22, "pay F2 250 --not-in-list"), "later date");
    enter(0, 19, "pay F2 250 --not-in-list");
    ties(250);
    enter(0, 18, "void F1 --keep-payments");
    same(shows_exits(8, 17, "F1 800; F2 600"), "F1 voided here; the list still has it");
}

static void a_list_has_the_last_two_installments_but_one(void **state)
{
    (void)state;
    open_books("Gum", "G1 150");
    shows(20, "G1 50");
    has(enter(6, 20, "pay G1 50"), "--in-list");
    enter(0, 20, "pay G1 50 --in-list");
    ties(0);
}

static void a_filtered_list_is_stopped(void **state)
{
    const char *rest =
        invoices("L3 10; L4 10; L5 10; L6 10; L7 10; L8 10; L9 10; L10 10; L11 10", "Oak");
    const char *late = format("%s%s", invoices("L0 10; L1 10; L2 10", "Oak"), rest);
    const char *applied = format("%s%s", invoices("L0 5; L1 5; L2 5", "Oak"), rest);
    const char *undue = invoices_due("U0 10; U1 10; U2 10", "Oak", today());
    const char *credits = invoices("K0 -5; K1 -5; K2 -5", "Oak");
    const struct tl_json *result;

    (void)state;
    reconcile(0, format("%s%s%s", late, undue, credits), 9, "--yes --source oak");
    reconcile(6, format("%s%s", late, credits), 8, "--yes --source oak");
    has(said(), "not yet due");
    reconcile(6, format("%s%s", late, undue), 8, "--yes --source oak");
    has(said(), "no credit rows");
    none(at(reconcile(0, format("%s%s", applied, undue), 8, "--dry-run --source oak"), "stops"));
    write_file("customers.csv", "Customer,Street,City,State,ZIP\nOak,1 Elm St,Boston,MA,2108\n");
    result = reconcile(0, late, 8, "--yes --allow-closing --source oak --customers customers.csv");
    has(said(), "ZIP codes");
    has(tally_prints(0, "import undo %s --dry-run", text(result, "run")),
        "reopens what the list closed");
}

static int start(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    return 0;
}

/* The tests share a ledger, on which no source may disturb another. */
int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_memo_counts_once),
        cmocka_unit_test(a_void_uses_up_the_memo_for_its_invoice),
        cmocka_unit_test(a_list_lags_behind_a_refund),
        cmocka_unit_test(a_list_books_a_payment_on_another_invoice),
        cmocka_unit_test(the_date_of_a_payment_must_fit_the_list),
        cmocka_unit_test(a_list_has_the_last_two_installments_but_one),
        cmocka_unit_test(a_filtered_list_is_stopped),
    };

    return cmocka_run_group_tests(tests, start, member_teardown);
}
