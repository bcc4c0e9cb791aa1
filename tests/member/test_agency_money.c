/* What an agency collects counts once, and stays paid, however its remittance reaches the creditor.
 * The commission is 25%. */
#include "fake_books.h"
#include "placing.h"
#include "receivables.h"

#define POLICY                                                                                     \
    PLAIN_POLICY                                                                                   \
    "commissions: [{name: flat, remit: net, tiers: {rest: 2500}}]\n"                               \
    "agencies: {agency: {weight: 1, commission: flat}}\n"                                          \
    "law: [{rules: [JU-01, US-06], area: US, from: 2000-01-01, reviewed: our counsel}]\n"

#define ALLOWED "--yes --allow-closing --allow-protected"

static void start(void)
{
    member_start((struct member_plan){.policy = POLICY, .with_agency = true});
    agency("submit PLACEMENT_STANDING --date %s --set accepts=true", today());
}

static void place(const char *numbers)
{
    EACH (row, table(numbers, "number"))
        tally("placement offer %s agency", text(row, "number"));
}

static void morning(const char *day)
{
    go(day, 14);
    agency("day close --until %s", ago(1));
    tally("day close --until %s", ago(1));
}

static void collects(const char *number, const char *amount, int days_ago)
{
    agency("pay %s %s --ref K%s-%s --date %s --again", text(case_of(number), "case"), amount,
           number, ago(days_ago) + 5, ago(days_ago));
}

static void remits(const char *month)
{
    agency("remittance --month %s --with " MEMBER " --record", month);
    tally("remittance --month %s --with agency --record", month);
}

static const char *shows(const char *rows)
{
    listed(rows, 0, ALLOWED);
    return balances();
}

/* Of one day's lists, only the last counts. */
static const char *shows_next_day(const char *rows)
{
    go(days_after(today(), 1), 14);
    return shows(rows);
}

/* It goes on from the next test, to save a start. */
static void another_decrease_is_not_the_agencys(void)
{
    const char *rest = "B1 C2 1100; E1 C4 800; F1 C11 600";

    shows(format("%s; G1 C12 2000; H1 C13 900", rest));
    place("G1; H1");
    go("2070-07-27", 14); /* the payments are dated after the open business day */
    collects("G1", "500", 0);
    collects("H1", "300", 0);
    morning("2070-08-12");
    listed(format("%s; G1 C12 1550; H1 C13 600", rest), 0, ALLOWED);
    has(said(), "300.00 USD that was paid on 'H1'");
    same(balances(), "B1 1100; F1 500; G1 1050; H1 300");
    has(shows_next_day(format("%s; G1 C12 1500; H1 C13 600", rest)), "G1 1000");
    morning("2070-08-14");
    remits("2070-07");
    has(shows_next_day("B1 C2 1100; F1 C11 600; G1 C12 1125; H1 C13 600"), "G1 1000");
    has(shows_next_day("B1 C2 1100; F1 C11 600; G1 C12 1000; H1 C13 600"), "G1 1000");
}

static void lists_wait_for_the_remittance(void **state)
{
    (void)state;
    start();
    shows("A1 C1 1000; B1 C2 2000; B2 C2 500; D1 C3 400; E1 C4 800; F1 C11 600");
    place("A1; B1; D1; E1; F1");
    collects("A1", "1000", 0);
    collects("B1", "500", 0);
    collects("D1", "400", 0);
    collects("F1", "100", 0);
    morning("2070-07-02");
    collects("E1", "800", 3); /* so it is in July's statement */
    /* B2 was paid directly, which is not what the agency has. */
    same(shows("A1 C1 1000; B1 C2 2000; D1 C3 400; E1 C4 800; F1 C11 600"), "B1 1500; F1 500");
    remits("2070-06");
    same(shows("A1 C1 1000; B1 C2 2000; D1 C3 400; E1 C4 800; F1 C11 600"), "B1 1500; F1 500");

    /* The books have it net, or not applied.  They never get F1's, which stays paid. */
    morning("2070-07-22");
    same(shows("A1 C1 250; B1 C2 1625; D1 C3 400; PMT1 C3 -300; E1 C4 800; F1 C11 600"),
         "B1 1500; F1 500");
    go("2070-07-23", 14);
    listed("A1 C1 250; B1 C2 1325; E1 C4 800; F1 C11 600", 0, ALLOWED);
    has(said(), "250.00 USD on 'A1'");
    same(balances(), "B1 1200; F1 500");
    same(shows_next_day("B1 C2 1200; E1 C4 800; F1 C11 600"), "B1 1200; F1 500");
    same(shows_next_day("B1 C2 1100; E1 C4 800; F1 C11 600"), "B1 1100; F1 500");
    another_decrease_is_not_the_agencys();
}

static void a_remittance_never_posts(void **state)
{
    const char *owed = "A1 700; B1 1500; D1 360";

    (void)state;
    start();
    shows("A1 C1 1000; B1 C2 2000; D1 C3 400");
    place("A1; B1; D1");
    collects("A1", "100", 0);
    collects("B1", "500", 0);
    morning("2070-07-02");
    collects("A1", "200", 0);
    collects("D1", "40", 0);
    remits("2070-06");
    same(list(at(bank("0 450 WIRE 7731"), "entries"), "state"), "recorded");
    same_number(sum(tally("report payments"), "fee_minor"), 0);

    /* The agency's own transfer comes back, and is sent again. */
    morning("2070-07-04");
    bank("1 -450 RETURNED ITEM WIRE 7731");
    bank("0 450 AGENCY REMIT");
    none(inbox());
    same(balances(), owed);

    /* Long afterward, one by one, and in part without the agency's name. */
    morning("2070-09-10");
    bank("0 150 AGENCY REMIT A1; 0 30 TRANSFER INV D1; 0 77 AGENCY REMIT INV B1");
    same(sorted(inbox(), "amount_minor"), "3000; 7700");
    tally_exits(6, "bank assign %s D1", waiting_entry("TRANSFER INV D1"));
    tally("bank assign %s --candidate 1", waiting_entry("TRANSFER INV D1"));
    has(text(tally_exits(6, "pay B1 375"), ""), "from an agency");
    same(balances(), owed);
    same_number(collected(), 84000);
}

static void the_books_link_a_remittance(void **state)
{
    struct fake_record *net, *gross;

    (void)state;
    start();
    books_connect();
    net = books_invoice(books_customer("Alder Supply"), "INV-1", 100000);
    gross = books_invoice(books_customer("Birch Supply"), "INV-2", 100000);
    tally("connect poll");
    place("INV-1; INV-2");
    collects("INV-1", "100", 0);
    collects("INV-2", "400", 0);
    morning("2070-06-09");
    collects("INV-1", "100", 0);
    morning("2070-07-28");
    tally("connect poll --allow-protected");
    same(balances(), "INV-1 800; INV-2 600");
    remits("2070-06");
    books_pay(net, 15000, 0);
    books_pay(gross, 40000, 0);
    tally("connect poll");
    morning("2070-08-20");
    has(text(tally("connect poll --allow-protected"), ""), "commission");
    same(balances(), "INV-1 800; INV-2 600");
    same_number(collected(), 60000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(lists_wait_for_the_remittance),
                                       MEMBER_TEST(a_remittance_never_posts),
                                       MEMBER_TEST(the_books_link_a_remittance)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
