/* The payments report, its files and the roll-forward; and that a closed month never changes.
 * TALLY_CASES sets the steps of the random history, and TALLY_SEED repeats a run. */
#include "receivables.h"

#include "gen.h"
#include "records/sightings.h"
#include "tables/tables.h"
#include "workspace/inside.h"

#include <stdlib.h>

#define JUNE "--since 2070-06-01 --until 2070-06-30"
#define JULY "--since 2070-07-01 --until 2070-07-31"

static void invoice(const char *name, const char *customer, int64_t minor, const char *currency,
                    const char *day)
{
    perform(&tl_op_invoice,
            "{'number': '%s', 'customer': '%s', 'name': '%s Shop', 'email': 'ap@example.com', "
            "'amount_minor': %" PRId64 ", 'currency': '%s', 'date': '%s', 'due_on': '%s'}",
            name, customer, customer, minor, currency, day, days_after(day, 30));
}

static void morning(const char *day)
{
    go(day, 9);
    tally("day close --until %s", ago(1));
}

static void start(void)
{
    member_start((struct member_plan){.policy = PLAIN_POLICY});
    invoice("A1", "Ash", 100000, "USD", FIRST_DAY);
    invoice("B1", "Beech", 50000, "USD", FIRST_DAY);
}

static const char *payments(const char *period, const char *keys)
{
    return list(tally("report payments %s", period), keys);
}

static void ties(const char *period, const char *last_day)
{
    const struct tl_json *rolled =
        where(tally("report roll-forward %s", period), "until", last_day);
    const struct tl_json *aged = tally("report aging --by invoice --until %s", last_day);

    EACH (code, table("USD; EUR", "code"))
        same_number(
            sum(where(rolled, "currency", text(code, "code")), "closing_minor"),
            sum(where(where(aged, "total", "true"), "currency", text(code, "code")), "net_minor"));
}

/* A later route's report of a payment. */
static void sight(const char *number, const char *payment, int64_t fee_minor, const char *deposit)
{
    struct tl_sighting s = {.route = TL_ROUTE_BANK,
                            .id = payment,
                            .payment = payment,
                            .currency = 840,
                            .gross_minor = 1,
                            .fee_minor = fee_minor,
                            .deposit = deposit,
                            .linked = true};
    struct tl_records *records;
    struct tl_why why = {0};

    assert_true(tl_date_parse(tl_bytes_str(today()), &s.day));
    assert_true(tl_unhex(s.case_id.b, TL_ID_BYTES, text(case_of(number), "case")));
    assert_int_equal(tl_workspace_records(member_workspace(), &records, &why), TL_OK);
    tl_db_begin(records->db);
    tl_sighting_put(records->db, &s);
    assert_int_equal(tl_records_commit(records->db, &why), TL_OK);
}

static void an_open_month_takes_late_entries(void **state)
{
    (void)state;
    start();
    morning("2070-07-03");
    bank("10 411.17 ORIG CO NAME:ASH SHOP DESCR:A1");
    tally("pay B1 222.92 --date 2070-06-25 --method check --ref CHK-1");
    tally("pay reverse B1 --ref CHK-1 --reason error");
    tally("pay B1 222.29 --date 2070-06-25 --method check --ref CHK-1b");
    same(list(csv_rows(tally_prints(0, "report payments " JUNE " --csv")),
              "day invoice customer kind gross fee net currency"),
         "2070-06-23 A1 Ash payment 411.17 0.00 411.17 USD; "
         "2070-06-25 B1 Beech payment 222.29 0.00 222.29 USD");
    has(said(), "2070-06 is not closed");
    same(text(tally("report payments"), "0.routes"), "bank");
    same(payments(JULY, "day"), "");
    same(list(tally("report roll-forward " JUNE), "opening invoices payments closing closed"),
         "0.00 1500.00 -633.46 866.54 false");
    tally_exits(2, "month close 2070-07");
    tally_exits(2, "month close June");
    tally_exits(2, "month close 2070-06-30");
    same(text(tally("month"), "may_close"), "2070-06-30");
}

static void what_comes_after_the_close_lands_on_its_own_day(void **state)
{
    const char *june;

    (void)state;
    start();
    morning("2070-06-20");
    tally("pay A1 100 --ref CHK-1");
    tally("pay B1 50 --ref CHK-2");
    tally("pay A1 300 --ref CHK-3 --date 2070-06-05");
    tally("pay B1 20 --ref CHK-4 --date 2070-06-06");
    morning("2070-07-02");
    same(text(tally("month close 2070-06"), "closed_through"), "2070-06-30");
    june = payments(JUNE, "");
    lacks(said(), "not closed");
    tally("pay reverse A1 --ref CHK-1 --reason error");
    morning("2070-07-04");
    tally("pay A1 7 --ref CHK-5 --date 2070-06-28");
    sight("B1", "CHK-2", 150, "");
    morning("2070-07-06");
    tally("pay reverse A1 --ref CHK-3 --reason bounced");
    morning("2070-07-08");
    sight("B1", "CHK-4", 0, "d1");
    same(payments(JUNE, ""), june);
    same(payments(JULY, "day dated kind gross fee deposit"),
         "2070-07-02 2070-06-20 correction -100.00 0.00 -; "
         "2070-07-04 2070-06-20 fee 0.00 1.50 -; 2070-07-04 2070-06-28 payment 7.00 0.00 -; "
         "2070-07-06 2070-07-06 return -300.00 0.00 -; 2070-07-08 2070-06-06 match 0.00 0.00 d1");
    same(tally_prints(0, "report payments --since 2070-07-04 --until 2070-07-04 --for quickbooks"),
         "Date,Description,Amount\r\n07/04/2070,fee B1 Beech Shop dated 2070-06-20 ref "
         "CHK-2,-1.50\r\n"
         "07/04/2070,payment A1 Ash Shop dated 2070-06-28 ref CHK-5,7.00\r\n");
    same(list(tally("report collected"), "month payments collected_minor reversed_minor"),
         "2070-06 4 47000 0; 2070-07 -1 -39300 30000");
    same(list(tally("report collected " JULY), "collected_minor"), "-39300");
    ties(JUNE, "2070-06-30");
    ties(JULY, "2070-07-31");
    same(text(tally("report roll-forward " JUNE), "0.closing"), "1030.00");
    tally("month reopen 2070-06");
    same(payments(JULY, "kind"), "return");
    same(text(tally("report roll-forward " JUNE), "0.closing"), "1123.00");
    ties(JUNE, "2070-06-30");
}

static const char *unexplained(const char *period)
{
    return list(tally("report collected %s", period),
                "month collected_minor unexplained_decrease_minor");
}

static void a_closed_month_keeps_what_was_unexplained(void **state)
{
    (void)state;
    start();
    morning("2070-06-20");
    reconcile(0, invoices("L1 80", "Larch"), 9, "--yes --source east");
    reconcile(0, invoices("L1 30", "Larch"), 1, "--yes --source east");
    morning("2070-07-02");
    tally("month close 2070-06");
    tally("pay L1 50 --date 2070-06-18 --in-list");
    for (int closed = 0; closed < 2; closed++) {
        same(unexplained(""), "2070-06 0 5000; 2070-07 5000 -5000");
        same(unexplained(JUNE), "2070-06 0 5000");
        same(unexplained(JULY), "2070-07 5000 -5000");
        morning("2070-08-02");
        tally("month close 2070-07");
    }
    tally("month reopen 2070-06");
    same(unexplained(""), "2070-06 5000 0");
}

static const char *june_aging(void)
{
    const char *all = payments(JUNE, "invoice customer");

    EACH (row, table("06-04; 06-10; 06-19; 06-20; 06-30", "day"))
        EACH (by, table("invoice; customer", "what"))
            append(all, "\n%s",
                   text(tally("report aging --by %s --until 2070-%s", text(by, "what"),
                              text(row, "day")),
                        ""));
    return all;
}

static void a_closed_month_keeps_due_dates_and_customers(void **state)
{
    const char *june;

    (void)state;
    start();
    invoice("C1", "Cedar", 7000, "USD", FIRST_DAY);
    invoice("D1", "Dogwood", 900, "USD", FIRST_DAY);
    morning("2070-06-21");
    tally("due A1 2070-06-15 --date 2070-06-10");
    tally("due A1 2070-07-02 --date 2070-06-20");
    tally("pay C1 70 --date 2070-06-19 --ref CHK-1");
    tally("pay D1 1 --date 2070-06-19 --ref CHK-2");
    morning("2070-07-05");
    june = june_aging();
    tally("month close 2070-06");
    same(june_aging(), june);
    tally("due B1 2070-06-03 --date 2070-06-03");
    tally("due A1 2070-08-01 --date 2070-06-19");
    tally("customer link Ash Dogwood");
    tally("customer link Beech Cedar");
    same(june_aging(), june);
    tally("month reopen 2070-06");
    same(list(tally("report aging --by customer --until 2070-06-30"), "customer days_1_30_minor"),
         "Ash 0; Beech 50000; Total 50000");
    june = june_aging();
    tally("month close 2070-06");
    tally("customer unlink Dogwood");
    same(june_aging(), june);
}

/* As an earlier release left it. */
static void a_month_that_was_closed_without_terms_still_opens(void **state)
{
    struct tl_db *db;

    (void)state;
    start();
    morning("2070-08-01");
    tally("month close 2070-06");
    db = member_workspace()->records.db;
    tl_db_script(db, "DROP TABLE closed_terms;"
                     "DELETE FROM step WHERE part = 'closed_months' AND number = 2");
    assert_int_equal(tl_tables_upgrade(db, NULL), TL_OK);
    assert_int_equal(tl_db_status(db, NULL), TL_OK);
    ties(JUNE, "2070-06-30");
    tally("month close 2070-07");
    ties(JUNE, "2070-06-30");
    tally("due A1 2070-09-01 --date 2070-07-10");
    same(text(tally("report aging --by invoice --until 2070-07-31"), "0.current_minor"), "0");
}

static void an_undone_invoice_stays_in_its_closed_month(void **state)
{
    const char *aged;

    (void)state;
    start();
    morning("2070-06-20");
    reconcile(0, invoices("L1 80", "Larch"), 1, "--yes --source east");
    morning("2070-07-02");
    tally("month close 2070-06");
    aged = sorted(tally("report aging --by invoice --until 2070-06-30"), "number net_minor");
    has(aged, "L1 8000");
    tally("import undo 1 --yes");
    same(sorted(tally("report aging --by invoice --until 2070-06-30"), "number net_minor"), aged);
    same(list(tally("report roll-forward " JULY), "opening invoices closing"),
         "1580.00 -80.00 1500.00");
    ties(JULY, "2070-07-31");
}

static void a_row_has_its_deposit_fee_and_routes(void **state)
{
    const struct tl_json *rows;

    (void)state;
    start();
    morning("2070-06-20");
    tally("pay A1 100 --method check --ref 501 --date 2070-06-17");
    tally("pay B1 60 --method check --ref 502 --date 2070-06-17");
    bank("2 160 DEPOSIT; 1 275 INCOMING WIRE");
    tally("bank assign %s A1 --fee 25", waiting_entry("INCOMING WIRE"));
    rows = tally("report payments");
    same(list(rows, "invoice gross fee net routes"),
         "A1 100.00 0.00 100.00 bank staff; B1 60.00 0.00 60.00 bank staff; A1 300.00 25.00 275.00 "
         "bank");
    same(text(rows, "0.reference"), "501");
    same(text(rows, "0.deposit"), text(rows, "1.deposit"));
}

static void losses_stand_beside_the_money(void **state)
{
    (void)state;
    start();
    tally("write-off A1");
    tally("credit B1 5 --reason goodwill");
    morning("2070-07-02");
    tally("pay A1 250 --ref CHK-1");
    same(sorted(tally("report payments"), "day invoice kind gross written_off"),
         "2070-06-02 A1 write-off 0.00 1000.00; 2070-06-02 B1 forgiven 0.00 5.00; "
         "2070-07-02 A1 payment 250.00 0.00; 2070-07-02 A1 recovery 0.00 -250.00");
    same(list(tally("report roll-forward --until 2070-07-31"),
              "payments write_offs recoveries closing"),
         "0.00 -1005.00 0.00 495.00; -250.00 0.00 250.00 495.00");
    same_number(count(csv_rows(tally_prints(0, "report payments --for xero"))), 1);
    has(said(), "write-offs");
}

static void a_file_has_one_currency_and_keeps_text_as_text(void **state)
{
    (void)state;
    start();
    invoice("E1", "=Søn Café", 9000, "EUR", FIRST_DAY);
    tally("pay E1 90 --method check --ref 1042");
    tally("pay A1 5 --ref CHK-1");
    same(tally_prints(2, "report payments --for xero"), "");
    has(said(), "USD", "EUR", "--currency");
    same(tally_prints(0, "report payments --for xero --currency EUR --day-first"),
         "*Date,*Amount,Payee,Description,Reference,Check Number\r\n"
         "02/06/2070,90.00,\"'=Søn Café Shop\",payment E1 ref 1042,E1,1042\r\n");
    has(tally_prints(0, "report payments --for quickbooks --currency EUR"),
        "06/02/2070,payment E1 =Son Cafe Shop ref 1042,90.00");
    tally_prints(2, "report payments --for xero --currency EUR --part 2");
    tally_prints(2, "report payments --for sage");
    tally_prints(2, "report aging --for xero");
    tally_prints(2, "report payments --currency EUR");
}

/* ---- a random history ---- */

#define MONTHS 4
static const char *const last_days[MONTHS + 1] = {"2070-05-31", "2070-06-30", "2070-07-31",
                                                  "2070-08-31", "2070-09-30"};

struct history {
    struct gen gen;
    int invoices;
    int steps;
    int closed;                /* months */
    char *figures[MONTHS + 1]; /* of those, as they were when they were closed */
};

static uint64_t setting(const char *name, uint64_t otherwise)
{
    const char *value = getenv(name);

    return value != NULL ? strtoull(value, NULL, 10) : otherwise;
}

static const char *period_of(int month)
{
    return format("--since %s --until %s", days_after(last_days[month - 1], 1), last_days[month]);
}

static const char *figures_of(int month)
{
    const char *paid = tally_prints(0, "report payments %s --csv", period_of(month));
    const char *rolled = list(tally("report roll-forward %s", period_of(month)),
                              "opening invoices charges payments returns refunds credits "
                              "write_offs recoveries unexplained other closing");

    return format("%s%s\n%s", paid, rolled,
                  sorted(tally("report aging --by invoice --until %s", last_days[month]),
                         "number customer due_on currency net_minor"));
}

/* The product may refuse a step; the properties must hold all the same. */
static void step(struct history *h)
{
    const int n = (int)gen_below(&h->gen, (uint64_t)h->invoices);
    const int cents = 100 + (int)gen_below(&h->gen, 30000);
    const char *amount = format("%d.%02d", cents / 100, cents % 100);
    const char *day = ago(gen_below(&h->gen, 2) == 0 ? 0 : (int)gen_below(&h->gen, 45));
    const struct tl_json *paid = where(tally("report payments"), "kind", "payment");
    const struct tl_json *one = tl_json_at(paid, gen_below(&h->gen, count(paid) + 1u));
    const uint64_t what = gen_below(&h->gen, 15);

    h->steps++;
    if (what < 3 && one != NULL)
        tally_exits(ANY_EXIT, "pay reverse %s --ref %s --reason %s", text(one, "invoice"),
                    text(one, "reference"), what == 0 ? "bounced" : "error");
    else if (what == 3 && one != NULL)
        sight(text(one, "invoice"), text(one, "reference"), cents % 3 * 70, format("d%d", n));
    else if (what == 4)
        invoice(format("N%d", h->invoices++), format("K%d", n), cents, n == 1 ? "EUR" : "USD", day);
    else if (what == 5)
        tally_exits(ANY_EXIT, "credit N%d %s --date %s --ref c%d", n, amount, day, h->steps);
    else if (what == 6)
        tally_exits(ANY_EXIT, cents % 2 == 0 ? "customer refund N%d" : "void N%d", n);
    else if (what == 7)
        tally_exits(ANY_EXIT, "reconcile %s --as-of %s --yes --source east",
                    write_file("list.csv", format(LIST_HEAD "%s",
                                                  invoices(format("L%d %s", n, amount), "Larch"))),
                    ago(1));
    else if (what == 9)
        tally_exits(ANY_EXIT, cents % 3 == 0 ? "write-off undo N%d" : "write-off N%d", n);
    else if (what == 8)
        tally_exits(ANY_EXIT, "import undo %d --yes", 1 + n % 3);
    else
        tally_exits(ANY_EXIT, "pay N%d %s --date %s --ref p%d", n, amount, day, h->steps);
}

static void check(const struct history *h)
{
    const struct tl_json *all = tally("report roll-forward --since 2070-01-01 --until 2070-12-31");

    for (int month = 1; month <= MONTHS; month++) {
        const struct tl_json *rolled = where(all, "until", last_days[month]);

        ties(period_of(month), last_days[month]);
        same_number(-sum(tally("report payments %s", period_of(month)), "gross_minor"),
                    sum(rolled, "payments_minor") + sum(rolled, "returns_minor") +
                        sum(rolled, "refunds_minor"));
        if (month <= h->closed) {
            const struct tl_json *got = tally("report collected %s", period_of(month));

            same_number(sum(got, "collected_minor") - sum(got, "refunded_minor"),
                        sum(tally("report payments %s", period_of(month)), "gross_minor"));
        }
        if (month <= h->closed)
            same(figures_of(month), h->figures[month]);
    }
    ties(format("--since %s --until %s", ago(9), today()), today());
}

static void closed_months_stay_and_every_month_ties(void **state)
{
    const uint64_t seed = setting("TALLY_SEED", 1);
    const int steps_a_week = (int)setting("TALLY_CASES", 5);
    struct history h = {.gen = gen_seed(seed)};

    (void)state;
    print_message("seed %" PRIu64 "\n", seed);
    member_start((struct member_plan){.policy = PLAIN_POLICY});
    for (; h.invoices < 4; h.invoices++)
        invoice(format("N%d", h.invoices), "K0", 40000, "USD", FIRST_DAY);
    tally("submit AGREEMENT_AMEND --case N0 --date %s --set rate_bp=1800 --set from_on=%s --set "
          "consent=%064d",
          FIRST_DAY, FIRST_DAY, 1);
    expect(sum(tally("report roll-forward " JUNE), "charges_minor") > 0, "there is no interest");
    for (int week = 1; week <= 18; week++) {
        morning(days_after(FIRST_DAY, 7 * week));
        for (int i = 0; i < steps_a_week; i++)
            step(&h);
        while (h.closed < MONTHS && strcmp(last_days[h.closed + 1], today()) < 0 &&
               gen_below(&h.gen, 3) != 0) {
            const char *before = figures_of(++h.closed);

            tally("month close %.7s", last_days[h.closed]);
            h.figures[h.closed] = strdup(before);
        }
        if (week % 3 == 0)
            check(&h);
        forget();
    }
    print_message("%d months closed; %zu rows\n", h.closed, count(tally("report payments")));
    for (int month = 1; month <= h.closed; month++)
        free(h.figures[month]);
}

static void a_payment_that_moves_leaves_its_closed_month(void **state)
{
    const char *june = "report payments --since 2070-06-01 --until 2070-06-30 --csv";
    const char *before;

    (void)state;
    creditor_start(PLAIN_POLICY);
    morning("2070-06-28");
    listed("INV-1 C1 300; INV-2 C1 900", 5, "--yes");
    tally("pay C1 400 --ref CHK-1");
    morning("2070-07-02");
    tally("month close 2070-06");
    before = tally_prints(0, "%s", june);
    bank("1 400 ALDER CAFE INV-2");
    same(balances(), "INV-1 300; INV-2 500");
    lacks(tally_prints(0, "report payments --for xero"), ",C1,");
    same(tally_prints(0, "%s", june), before);
    same_number(collected(), 40000);
    same(list(tally("report roll-forward --since 2070-07-01 --until 2070-07-31"),
              "opening payments closing"),
         "800.00 0.00 800.00");
}

static void every_output_names_a_currency_by_its_code(void **state)
{
    static const char *const commands[] = {
        "query",       "totals",     "report aging", "report collected", "report trial-balance",
        "book ageing", "book cases", "customer list"};

    (void)state;
    start();
    tally("pay A1 10.00");
    for (size_t i = 0; i < TL_COUNT(commands); i++) {
        const char *command = commands[i];
        const char *json = tally_prints(0, "%s --json", command);

        has(json, "\"currency\": \"USD\"");
        lacks(json, "\"currency\": 840", "\"currency\": \"840\"");
        has(tally_prints(0, "%s --csv", command), "USD,");
    }
}

static void a_name_that_is_gone_is_refused(void **state)
{
    (void)state;
    start();
    tally_prints(2, "case list");
    tally_prints(2, "reconcile undo 1 --yes");
    tally_prints(2, "report aging --as-of 2070-06-30");
    tally_prints(2, "report ageing");
    has(said(), "use aging");
    tally_prints(2, "book aging");
    has(said(), "ageing");
    tally_prints(2, "work --for mail");
    has(said(), "use letters, calls or email");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(every_output_names_a_currency_by_its_code),
        MEMBER_TEST(a_name_that_is_gone_is_refused),
        MEMBER_TEST(an_open_month_takes_late_entries),
        MEMBER_TEST(a_payment_that_moves_leaves_its_closed_month),
        MEMBER_TEST(what_comes_after_the_close_lands_on_its_own_day),
        MEMBER_TEST(an_undone_invoice_stays_in_its_closed_month),
        MEMBER_TEST(a_closed_month_keeps_what_was_unexplained),
        MEMBER_TEST(a_closed_month_keeps_due_dates_and_customers),
        MEMBER_TEST(a_month_that_was_closed_without_terms_still_opens),
        MEMBER_TEST(a_row_has_its_deposit_fee_and_routes),
        MEMBER_TEST(losses_stand_beside_the_money),
        MEMBER_TEST(a_file_has_one_currency_and_keeps_text_as_text),
        MEMBER_TEST(closed_months_stay_and_every_month_ties)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
