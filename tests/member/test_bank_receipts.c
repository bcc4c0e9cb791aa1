/* Each receipt posts once, in whatever shape the bank reports it and whatever the lists show. */
#include "receivables.h"

#include "db/private.h"
#include "records/records.h"
#include "workspace/inside.h"

#include <sqlite3.h>
#include <stdatomic.h>
#include <stdlib.h>

#define INVOICES                                                                                   \
    "INV-1001 C1 1200; INV-1002 C1 900; INV-1003 C1 300; INV-1004 C2 250; INV-1005 C2 250; "       \
    "INV-1006 C3 410.50; INV-1007 C3 99.90; INV-1008 C4 640; INV-1009 C4 75.25; "                  \
    "INV-1010 C3 1000; INV-1011 C1 55.55; "

static void start(const char *policy, const char *rows)
{
    creditor_start(policy);
    listed(rows, 60, "--yes");
}

/* ---- interim reports ---- */

static const char *mt940_line(const char *days, int amount, const char *reference,
                              const char *words)
{
    return format(":61:%sC%d,00N%s\n:86:%s\n", days, amount, reference, words);
}

static void mt940(const char *opening, const char *lines, const char *closing)
{
    bank_file(format(":20:S1\n:25:55501234\n:28C:1\n%s\n%s%s\n", opening, lines, closing));
}

static void interim_reports(void)
{
    const char *day = short_day(ago(50));
    const char *earlier = short_day(ago(52));
    const char *alder = "ALDER CAFE INV-1001";
    const char *cedar = "CEDAR DENTAL INV-1010";
    const char *interim = format(":34F:USD0,\n:13D:%s1200+0000", day);

    mt940(interim,
          format("%s%s%s", mt940_line(day, 100, "TRFNONREF//I1", alder),
                 mt940_line(earlier, 70, "TRFNONREF//B2", cedar),
                 mt940_line(earlier, 44, "TRFNONREF//B3", cedar)),
          "-");
    mt940(interim,
          format("%s%s", mt940_line(day, 100, "TRFNONREF//I2", alder),
                 mt940_line(day, 9, "TRFNONREF//I3", "A STRANGER")),
          "-");
    same_number(collected(), 31400);
    mt940(format(":60F:C%sUSD0,00", earlier),
          format("%s%s%s%s%s%s",
                 mt940_line(format("%s%s", earlier, earlier + 2), 44, "TRFNONREF//B3", cedar),
                 mt940_line(day, 100, "TRFNONREF//P1", alder),
                 mt940_line(day, 100, "TRFNONREF//P2", alder),
                 mt940_line(format("%s%s", earlier, day + 2), 70, "TRFNONREF//B2", cedar),
                 mt940_line(day, 200, "CHK1002//B4", "ALDER CAFE"),
                 mt940_line(day, 9, "TRFNONREF//B5", cedar)),
          format(":62F:C%sUSD523,00", day));
    same_number(collected(), 31400);
    /* A check whose number is an invoice's, a receipt on another day, two payers' equal amounts. */
    same(sorted(inbox(), "amount_minor"), "20000; 7000; 900; 900");
}

static const char *shares(const char *bank_text, const char *targets)
{
    const struct tl_json *rows =
        tally("bank assign %s %s --once", waiting_entry(bank_text), targets);

    return sorted(at(only(rows), "shares"), "number amount_minor");
}

static void assignments_to_customers(void)
{
    tally("dispute INV-1009");
    bank("45 400 WIRE ONE; 45 75.25 WIRE TWO");
    tally_prints(2, "bank assign %s INV-1004=250 C2", waiting_entry("WIRE ONE"));
    has(output(), "'C2' includes 'INV-1004'");
    same(shares("WIRE ONE", "INV-1003=150 C2=250"), "INV-1003 15000; INV-1004 25000");
    same(shares("WIRE TWO", "C4"), "INV-1008 7525"); /* not the disputed invoice of that amount */
}

static void interim_reports_count_once_and_customers_take_assignments(void **state)
{
    (void)state;
    start(PLAIN_POLICY, INVOICES);
    interim_reports();
    assignments_to_customers();
}

/* ---- a list that comes before the booking day ----  Each customer has one story. */

/* The balances outside INVOICES.  The number of the list's credit row has more than "PMT-7". */
static const char *stories(void)
{
    const char *rows = "";

    EACH (row, balance_rows()) {
        const char *name = text(row, "number");

        if (strstr(INVOICES, name) == NULL)
            append(rows, "%s %s; ", strstr(name, "PMT-7") != NULL ? "PMT-7" : name,
                   text(row, "amount"));
    }
    return sorted(table(rows, "number amount"), "number amount");
}

static void intraday_entry_and_its_final_one(void)
{
    bank_file(bai2(3, "I001"));
    bank_file(bai2(2, "P9981"));
    bank_file(bai2(2, "P9981"));
    same_number(collected(), 10000);
    same_number(count(inbox()), 1);
}

static void list_with_stories(const char *rows, int days_ago)
{
    listed(format("%s%s", replace(INVOICES, "INV-1010 C3 1000", "INV-1010 C3 900"), rows), days_ago,
           "--yes");
}

static void list_before_the_booking_day(void)
{
    const struct tl_json *waiting;

    bank("37 150 SHOP C15 INV-2005");
    list_with_stories("INV-2001 C11 700; INV-2002 C12 900; INV-2003 C13 1000; PMT-7 C13 -250; "
                      "INV-2005 C15 850; INV-2006 C16 840; INV-2007 C17 830; INV-2008 C18 1000; "
                      "INV-2009 C19 810; INV-2010 C20 800",
                      40);
    has(said(), "back in the inbox");
    bank("38 300 SHOP C11 INV-2001; 38 100 SHOP C12 INV-2002; 41 250 SHOP C13 INV-2003; "
         "38 444 SHOP C14 INV-2004; 38 160 DEPOSIT 16; 41 170 ZELLE FROM JOE BLOW; "
         "38 170 SHOP C17 INV-2007; 38 1000 SHOP C18 VENDOR REFUND; 38 190 DEPOSIT 19; "
         "38 200 SHOP C20 INV-2010");
    same(stories(), "INV-2001 700; INV-2002 900; INV-2003 1000; INV-2005 850; INV-2006 840; "
                    "INV-2007 830; INV-2008 1000; INV-2009 810; INV-2010 800; PMT-7 -250");
    waiting = inbox();
    EACH (row, table("SHOP C11 INV-2001; SHOP C13 INV-2003; SHOP C15 INV-2005", "text")) {
        const struct tl_json *entry = find(waiting, "text", text(row, "text"));

        has(text(entry, "reason"), "list may already show");
        tally("bank assign %s --candidate 1", text(entry, "entry"));
    }
    tally("bank assign %s --candidate 2", waiting_entry("SHOP C12 INV-2002"));
    tally_prints(6, "bank assign %s C16", waiting_entry("DEPOSIT 16"));
    has(output(), ago(40), "--not-in-list");
    tally("bank assign %s C16 --in-list", waiting_entry("DEPOSIT 16"));
    tally("bank assign %s INV-2009 --not-in-list", waiting_entry("DEPOSIT 19"));
    same(stories(), "INV-2001 700; INV-2002 800; INV-2003 1000; INV-2005 850; INV-2006 840; "
                    "INV-2007 830; INV-2008 1000; INV-2009 620; INV-2010 800; PMT-7 -250");
}

static void after_the_answers(void)
{
    const char *left = "";

    bank("31 300 SHOP C11 INV-2001 B; 31 100 SHOP C12 INV-2002 B; 31 -150 RETURNED ITEM SHOP C15; "
         "31 -200 RETURNED ITEM SHOP C20");
    /* Its decrease is still unexplained. */
    tally("bank assign %s --candidate 2", waiting_entry("SHOP C12 INV-2002 B"));
    same(stories(), "INV-2001 400; INV-2002 700; INV-2003 1000; INV-2005 1000; INV-2006 840; "
                    "INV-2007 830; INV-2008 1000; INV-2009 620; INV-2010 800; PMT-7 -250");
    /* This list applies the credit. */
    list_with_stories("INV-2001 C11 400; INV-2002 C12 700; INV-2003 C13 750; INV-2005 C15 1000; "
                      "INV-2006 C16 840; INV-2007 C17 830; INV-2008 C18 1000; INV-2009 C19 620; "
                      "INV-2010 C20 1000",
                      24);
    bank("23 250 SHOP C13 INV-2003 B");
    same(stories(), "INV-2001 400; INV-2002 700; INV-2003 500; INV-2005 1000; INV-2006 840; "
                    "INV-2007 830; INV-2008 1000; INV-2009 620; INV-2010 1000");
    EACH (entry, inbox())
        if (strstr(text(entry, "text"), "CEDAR") == NULL)
            append(left, "%s; ", text(entry, "text"));
    same(sorted(table(left, "text"), "text"), "SHOP C18 VENDOR REFUND; ZELLE FROM JOE BLOW");
    same_number(collected() + sum(tally("query"), "unapplied_minor"),
                100 * (100 + 600 + 200 + 500 + 444 + 160 + 170 + 190));
}

static void a_receipt_that_a_list_already_shows_counts_once(void **state)
{
    (void)state;
    start(PLAIN_POLICY,
          INVOICES "INV-2001 C11 1000; INV-2002 C12 1000; INV-2003 C13 1000; INV-2004 C14 444; "
                   "INV-2005 C15 1000; INV-2006 C16 1000; INV-2007 C17 1000; INV-2008 C18 1000; "
                   "INV-2009 C19 1000; INV-2010 C20 1000");
    intraday_entry_and_its_final_one();
    list_before_the_booking_day();
    after_the_answers();
}

/* ---- equal amounts ---- */

/* Each invoice's customer, and its balance in the lists of so many days ago. */
#define EQUAL_KEYS "number customer 60 44 40 36 26"
static const char equal[] =
    "INV-3001 C31 1500 1250 1000 750 750; " /* checks that are listed before they are booked */
    "INV-3002 C32 600 300 0 0 0; "          /* two that pay it off */
    "INV-3003 C33 1200 900 600 600 600; "   /* a transfer overtakes a listed check */
    "INV-3004 C34 870 870 870 0 0; INV-3005 C34 870 870 0 0 0; "   /* the second is entered first */
    "INV-3006 C35 950 950 875 800 800; CM-35 C35 0 -75 0 0 0; "    /* a memo, then a transfer */
    "INV-3007 C36 950 950 875 800 800; CM-36 C36 -75 -75 0 0 0; "  /* the transfer first */
    "INV-3008 C37 800 0 0 800 800; INV-3009 C38 810 0 0 810 810; " /* listed checks bounce */
    "INV-3010 C39 115 115 0 0 0; INV-3011 C39 115 115 0 0 0; "     /* a name fits both */
    "INV-3012 C40 500 0 0 0 0; "       /* a check that lay in a drawer */
    "INV-3015 C43 430 0 430 430 430; " /* lists show a check and its return before the bank does */
    "INV-3013 C41 700 700 700 490 490; " /* a list that is reconciled late */
    "INV-3014 C42 900 900 640 640 640; PMT-42 C42 0 -260 0 0 0"; /* applied, then booked */

static const char *equal_rows(const char *day)
{
    return list(unless(table(equal, EQUAL_KEYS), day, "0"), format("number customer %s", day));
}

static const char *equal_balances(const char *day)
{
    return sorted(unless(table(equal, EQUAL_KEYS), day, "0"), format("number %s", day));
}

static void equal_amounts_before_the_third_list(void)
{
    const struct tl_json *waiting;
    const char *back;

    listed(equal_rows("44"), 44, "--yes --allow-closing");
    bank("43 250 SHOP C31 INV-3001 A; 43 300 SHOP C33 INV-3003 A; 42 870 SHOP C34 INV-3004; "
         "41 75 SHOP C36 INV-3007; 43 800 SHOP C37 INV-3008; 43 810 SHOP C38 INV-3009; "
         "41 -800 RETURNED ITEM SHOP C37; 41 -810 RETURNED ITEM SHOP C38; 42 115 SHOP C39; "
         "42 430 DEPOSIT 43");
    waiting = inbox();
    has(text(find(waiting, "text", "SHOP C31 INV-3001 A"), "reason"), "leave it");
    tally("bank assign %s --candidate 2", waiting_entry("SHOP C33 INV-3003 A"));
    tally("bank assign %s --candidate 1", waiting_entry("RETURNED ITEM SHOP C37"));
    back = format("bank assign %s %s", waiting_entry("RETURNED ITEM SHOP C38"),
                  waiting_entry("SHOP C38 INV-3009"));
    tally_prints(6, "%s", back);
    has(output(), "--in-list");
    tally("%s --in-list", back);
    listed(equal_rows("40"), 40, "--yes --allow-closing");
    tally("bank assign %s INV-3010 --in-list", text(find(waiting, "text", "SHOP C39"), "entry"));
    tally("bank assign %s INV-3015 --in-list", text(find(waiting, "text", "DEPOSIT 43"), "entry"));
    same_number(net("INV-3015"), 43000); /* a list has shown its return */
}

static void equal_amounts_between_the_lists(void)
{
    bank("39 250 SHOP C31 INV-3001 B; 40 300 SHOP C32 INV-3002 A; 37 300 SHOP C33 INV-3003 B; "
         "40 870 SHOP C34 INV-3005; 40 75 SHOP C35 INV-3006; 35 210 SHOP C41 INV-3013; "
         "38 260 SHOP C42 INV-3014; 40 -430 RETURNED ITEM SHOP C43");
    same(balances(),
         replace(equal_balances("40"), "INV-3013 700", "INV-3008 800; INV-3009 810; INV-3013 490"));
    same(sorted(table(list(inbox(), "text"), "shop customer rest"), "customer"),
         "C31; C33; C34; C35; C42");
    listed(equal_rows("36"), 36, "--yes --allow-closing");
    has(said(), "back in the inbox");
    bank("33 250 SHOP C31 INV-3001 C; 33 300 SHOP C32 INV-3002 B; 27 500 SHOP C40 INV-3012");
    tally("bank assign %s INV-3002 --in-list", waiting_entry("SHOP C32 INV-3002 B"));
    tally("bank assign %s INV-3012 --in-list", waiting_entry("SHOP C40 INV-3012"));
    tally("bank assign %s INV-3013 --in-list", waiting_entry("SHOP C41 INV-3013"));
    same(balances(), equal_balances("36"));
}

static void equal_amounts_settle_with_a_complete_list(void **state)
{
    (void)state;
    start(PLAIN_POLICY, equal_rows("60"));
    equal_amounts_before_the_third_list();
    equal_amounts_between_the_lists();
    listed(equal_rows("26"), 26, "--yes");
    same(balances(), equal_balances("26"));
    none(inbox());
    same(sorted(unless(tally("query"), "paid_minor", "0"), "number paid_minor"),
         "INV-3001 75000; INV-3002 60000; INV-3003 60000; INV-3004 87000; INV-3005 87000; "
         "INV-3006 7500; INV-3007 7500; INV-3010 11500; INV-3012 50000; INV-3013 21000; "
         "INV-3014 26000");
}

/* ---- the same receipt in another shape ---- */

/* A payment of 100 + n dollars on INV-10nn. */
static const char *detail(int n)
{
    return format("<TxDtls><Refs><EndToEndId>END%d</EndToEndId></Refs><Amt Ccy=\"USD\">%d</Amt>"
                  "<RltdPties><Dbtr><Nm>Alder Cafe LLC</Nm></Dbtr></RltdPties>"
                  "<RmtInf><Ustrd>INV-%d</Ustrd></RmtInf></TxDtls>",
                  n, 100 + n, 1000 + n);
}

static const char *entry(int amount, const char *reference, const char *details, int days_ago)
{
    return format("<Ntry><Amt Ccy=\"USD\">%d</Amt><CdtDbtInd>%s</CdtDbtInd><Sts>BOOK</Sts>"
                  "<BookgDt><Dt>%s</Dt></BookgDt><AcctSvcrRef>%s</AcctSvcrRef>"
                  "<NtryDtls>%s</NtryDtls><AddtlNtryInf>%s</AddtlNtryInf></Ntry>",
                  abs(amount), amount > 0 ? "CRDT" : "DBIT", ago(days_ago), reference, details,
                  amount > 0 ? "" : "RETURNED ITEMS");
}

static const char *both(const char *first, const char *second)
{
    return format("%s%s", first, second);
}

/* camt.052, 053 or 054, with the entries in each of so many statements. */
static const char *camt_of(int kind, const char *entries, int statements)
{
    static const char *const outer[] = {"BkToCstmrAcctRpt", "BkToCstmrStmt",
                                        "BkToCstmrDbtCdtNtfctn"};
    static const char *const inner[] = {"Rpt", "Stmt", "Ntfctn"};
    const char *body = "";

    for (int i = 0; i < statements; i++)
        append(body,
               "<%s><Acct><Id><Othr><Id>12345678</Id></Othr></Id><Ccy>USD</Ccy></Acct>%s</%s>",
               inner[kind - 52], entries, inner[kind - 52]);
    return format(
        "<?xml version=\"1.0\"?><Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.0%d.001.04\">"
        "<%s>%s</%s></Document>",
        kind, outer[kind - 52], body, outer[kind - 52]);
}

static const char *camt(int kind, const char *entries)
{
    return camt_of(kind, entries, 1);
}

static const char *ofx(int days_ago)
{
    return format(
        "OFXHEADER:100\nDATA:OFXSGML\nVERSION:102\n\n<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS>"
        "<CURDEF>USD<BANKACCTFROM><BANKID>1<ACCTID>12345678</BANKACCTFROM><BANKTRANLIST>"
        "<STMTTRN><TRNTYPE>OTHER<DTPOSTED>20%s<TRNAMT>105.00<FITID>F0"
        "<MEMO>ALDER CAFE INV-1005</STMTTRN>"
        "</BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>\n",
        short_day(ago(days_ago)));
}

struct repeat {
    const char *name;
    const char *file[2];
    const char *paid; /* rows of "NUMBER DOLLARS" */
    size_t waits;     /* how many more entries wait afterward */
};

static void check_repeats(const struct repeat *repeat, size_t repeats)
{
    const char *owed = balances();
    size_t waiting = 0;

    for (; repeats-- > 0; repeat++) {
        for (size_t i = 0; i < 4; i++)
            if (repeat->file[i % 2] != NULL)
                bank_file(repeat->file[i % 2]);
        EACH (row, table(repeat->paid, "number amount"))
            owed =
                replace(owed, format("%s 1000", text(row, "number")),
                        format("%s %" PRId64, text(row, "number"), 1000 - number(row, "amount")));
        waiting += repeat->waits;
        same(format("%s: %s; %zu wait", repeat->name, balances(), count(inbox())),
             format("%s: %s; %zu wait", repeat->name, owed, waiting));
    }
}

#define REFERENCED "Date,Description,Amount,Transaction ID\n"

static void repeats_and_batches(void)
{
    const struct repeat repeats[] = {
        {"a deposit's reversal",
         {replace(replace(bai2(2, "R1"), "16,165", "16,694"), "CEDAR DENTAL INV-1010", "/")},
         "",
         1},
        {"singly, then in a batch",
         {camt(54, both(entry(101, "A1", detail(1), 20), entry(102, "A2", detail(2), 20))),
          camt(53, entry(203, "A3", both(detail(1), detail(2)), 20))},
         "INV-1001 101; INV-1002 102",
         2},
        {"under another reference",
         {camt(54, entry(103, "B1", detail(3), 20)), camt(52, entry(103, "B2", detail(3), 20))},
         "INV-1003 103",
         1},
        {"a day later",
         {camt(54, entry(104, "C1", detail(4), 21)), camt(53, entry(104, "C1", detail(4), 20))},
         "INV-1004 104",
         1},
        {"a day later, in OFX", {ofx(21), ofx(20)}, "INV-1005 105", 1},
        {"in two reports of a file",
         {camt_of(52, entry(106, "D1", detail(6), 20), 2)},
         "INV-1006 106",
         1},
        {"renumbered in a second statement",
         {camt(53, entry(113, "K1", detail(13), 20)), camt(53, entry(113, "K2", detail(13), 20))},
         "INV-1013 113",
         1},
        {"renumbered in a table",
         {format(REFERENCED "%s,INV-1014 ALDER CAFE,114.00,L1\n", ago(20)),
          format(REFERENCED "%s,INV-1014 ALDER CAFE,114.00,L2\n", ago(20))},
         "INV-1014 114",
         1},
        {"moved to the next day of a table",
         {format(REFERENCED "%s,INV-1015 ALDER CAFE,115.00,\n", ago(31)),
          format(REFERENCED "%s,RENT,-9.00,\n%s,INV-1015 ALDER CAFE,115.00,\n", ago(31), ago(30))},
         "INV-1015 115",
         1},
        {"a weekly standing order",
         {camt(53, entry(107, "E27", detail(7), 27)), camt(53, entry(107, "E20", detail(7), 20))},
         "INV-1007 214",
         0},
        {"a daily payer's one reference",
         {camt(53, entry(110, "J21", detail(10), 21)), camt(53, entry(110, "J20", detail(10), 20))},
         "INV-1010 220",
         0},
        {"paid twice",
         {camt(53, both(entry(108, "F1", detail(8), 20), entry(108, "F2", detail(8), 20)))},
         "INV-1008 216",
         0},
        {"a batch with one detail",
         {camt(53, entry(611, "G1",
                         both("<Btch><NbOfTxs>3</NbOfTxs></Btch>",
                              replace(detail(9), "<Amt Ccy=\"USD\">109</Amt>", "")),
                         20))},
         "",
         1},
        {"a batch of returns",
         {camt(53, entry(223, "H1", both(detail(11), detail(12)), 20)),
          camt(53, entry(-223, "H2",
                         "<TxDtls><Amt Ccy=\"USD\">111</Amt></TxDtls><TxDtls><Amt "
                         "Ccy=\"USD\">112</Amt></TxDtls>",
                         19))},
         "",
         0}};

    check_repeats(repeats, sizeof repeats / sizeof repeats[0]);
}

static void a_receipt_in_another_shape_posts_once(void **state)
{
    const char *rows = "";

    (void)state;
    for (int n = 1001; n <= 1015; n++)
        append(rows, "INV-%d C1 1000; ", n);
    start(PLAIN_POLICY, rows);
    same(balances(), sorted(table(rows, "number customer amount"), "number amount"));
    repeats_and_batches();
}

/* ---- running balances and marks ---- */

/* Loads rows of "DAYS_AGO AMOUNT BALANCE", in which all money in is Alder's. */
static void with_balances(const char *rows)
{
    const char *csv = "Date,Description,Amount,Balance\n";

    EACH (row, table(rows, "days amount balance"))
        append(csv, "%s,%s,%s.00,%s.00\n", ago((int)number(row, "days")),
               number(row, "amount") > 0 ? "ALDER CAFE INV-1001" : "RENT", text(row, "amount"),
               text(row, "balance"));
    bank_file(csv);
}

static void forget_balances(void)
{
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_db_put(records->db, "UPDATE bank_entry SET balance_minor = NULL", NULL, 0);
}

static void the_running_balance_tells_equal_receipts_apart(void **state)
{
    static const char first[] = "12 -900 1000; 10 400 1400";
    static const char second[] = "10 400 1800; 8 -20 1780";
    static const char whole[] = "12 -900 1000; 10 400 1400; 10 400 1800; 8 -20 1780";
    /* An empty file stands for an upgrade from a release that kept no balances. */
    static const struct {
        const char *file[6];
        int64_t paid;
        size_t waits;
    } stories[] = {
        {{first, second, first, second, whole}, 800, 0},
        {{second, first, whole, second}, 800, 0},
        {{"10 400 1400; 10 -50 1350", "10 400 1750", "10 400 2150", "10 400 1750"}, 1200, 0},
        /* The bank has reordered the day. */
        {{first, "12 -900 1000; 10 -50 950; 10 400 1350"}, 400, 0},
        {{first, "10 -50 950; 10 400 1350; 8 -20 1330", first}, 400, 0},
        /* Something is missing between the two, or the account is swept back to its balance. */
        {{first, "10 400 1900", "10 400 1900"}, 400, 1},
        {{"10 -150 1250; 10 -250 1000; 10 400 1400", "10 400 1800; 10 -150 1650; 10 -250 1400"},
         400,
         1},
        {{first, "", first, second, whole}, 800, 0},
        {{first, "", second, first, second}, 400, 1},
        {{whole, "", second, first, whole}, 800, 0}};

    (void)state;
    for (size_t i = 0; i < TL_COUNT(stories); i++) {
        if (i > 0)
            (void)member_teardown(NULL);
        start(PLAIN_POLICY, "INV-1001 C1 2000");
        for (const char *const *file = stories[i].file; *file != NULL; file++)
            if (**file == '\0')
                forget_balances();
            else
                with_balances(*file);
        same(format("story %zu: %" PRId64 ", %zu wait", i, collected() / 100, count(inbox())),
             format("story %zu: %" PRId64 ", %zu wait", i, stories[i].paid, stories[i].waits));
    }
}

static void marked(const char *heading, const char *row, const char *mark)
{
    bank_file(format("Date,Description,Amount,%s\n%s,%s,%s\n", heading, ago(10), row, mark));
}

static void a_marked_receipt_posts_only_once_it_has_come(void **state)
{
    (void)state;
    start(PLAIN_POLICY, "INV-1001 C1 100; INV-1002 C1 200; INV-1003 C1 300");
    marked("Result", "INV-1001,100.00", "Pending");
    marked("Notes", "INV-1002,200.00", "Pending");
    marked("Paid with", "INV-1003,300.00", "EUR");
    same_number(collected(), 0);
    same(sorted(inbox(), "amount_minor"), "20000; 30000");
    marked("Result", "INV-1001,100.00", "Completed");
    marked("Notes", "INV-1002,200.00", "");
    same(balances(), "INV-1003 300");
    marked("Result", "INV-1001,100.00", "Failed");
    same(sorted(inbox(), "amount_minor"), "-10000; 30000");
}

static void an_import_keeps_back_what_another_column_marks(void **state)
{
    const char *mapping =
        "format: 1\nname: payments\ncase: {column: Invoice}\ndate: {column: Day}\n"
        "ref: \"{Day}\"\nevent: paid\nmoney: major\ncalendar: none\nevents:\n  paid:\n"
        "    - entry: PAYMENT\n"
        "      body: {payment: \"{Day}\", amount_minor: {column: Amount}, method: transfer}\n";
    const char *csv = "Invoice,Day,Amount,Unit,Step,Balance\n";
    const char *path;

    (void)state;
    start(PLAIN_POLICY, "INV-1001 C1 100");
    EACH (row, table("9 1 USD Done 1; 9 1 USD Done 2; 8 2 EUR Done 4; 7 4 USD Failed 4; "
                     "6 8 USD Pending 4",
                     "days amount unit step balance"))
        append(csv, "INV-1001,%s,%s,%s,%s,%s\n", ago((int)number(row, "days")), text(row, "amount"),
               text(row, "unit"), text(row, "step"), text(row, "balance"));
    path = write_file("paid.csv", csv);
    same(fields(tally_exits(8, "import %s --map %s", path, write_file("map.yaml", mapping)),
                "mapped rejected"),
         "1 4");
    same(balances(), "INV-1001 99");
    tally_exits(8, "import %s --map %s", path,
                write_file("map.yaml", format("%signore: [Step]\n", mapping)));
    same(balances(), "INV-1001 87");
}

/* ---- people ---- */

#define THREE "INV-1001 C1 500; INV-1002 C1 700; INV-1003 C2 900"

static const char *reminded(void)
{
    return sorted(tally("work"), "number");
}

static void money_in_the_inbox_pauses_reminders(void **state)
{
    const char *schedule = read_file(TL_TEST_EXAMPLES "/schedules/invoices.yaml");
    const char *reference;

    (void)state;
    start(replace(schedule, "schedule: invoices", "schedule: us-commercial"), THREE);
    tally("day close --until %s", ago(51));
    same(reminded(), "INV-1001; INV-1002; INV-1003");
    bank("50 123 ALDER CAFE");
    same(reminded(), "INV-1003");
    tally_prints(0, "work");
    has(said(), "bank inbox: 1");
    same(sorted(where(tally("work next"), "waits_for", "bank_inbox"), "number"),
         "INV-1001; INV-1002");
    reference = text(only(at(tally("work --for letters"), "letters")), "payment_reference");
    same(text(bank(format("50 123 ALDER CAFE; 49 1 %s", reference)), "entries.0.invoices"),
         "INV-1003");
    tally("bank assign %s C1", waiting_entry("ALDER CAFE"));
    same(reminded(), "INV-1001; INV-1002; INV-1003");
}

static void an_erasure_reaches_the_register(void **state)
{
    const char *download = "50 900 BIRCH TOOLS INV-1003; 50 500 ALDER CAFE INV-1001";

    (void)state;
    start(ERASABLE_POLICY, THREE);
    bank(download);
    bank("49 77 BIRCH TOOLS INV-1003 AGAIN");
    bank("48 -77 RETURNED ITEM BIRCH TOOLS INV-1003 AGAIN");
    tally("erasure request INV-1003 --ground consent");
    await("copies", "erasure attest --all --json");
    same_number(number(bank(download), "totals.0.known_minor"), 140000);
    same(sorted(tally("bank list"), "text"), "; ; ; ALDER CAFE INV-1001");
    bank("40 5 BIRCH TOOLS");
    none(at(find(inbox(), "text", "BIRCH TOOLS"), "candidates"));
}

/* ---- cost ---- */

static _Atomic int64_t sql_steps;

static int count_step(void *host)
{
    (void)host;
    sql_steps++;
    return 0;
}

static int meter(sqlite3 *db, char **error, const sqlite3_api_routines *api)
{
    (void)error;
    (void)api;
    sqlite3_progress_handler(db, 1, count_step, NULL);
    return SQLITE_OK;
}

/* Loads a statement for each of those days ago, and gives the steps that SQLite took. */
static int64_t steps_of_statements(int oldest, int newest)
{
    const int64_t before = sql_steps;
    const char *file = "";

    for (int days = oldest; days >= newest; days--) {
        const char *day = short_day(ago(days));

        append(file,
               ":20:S%d\n:25:12345678\n:60F:C%sUSD%d,00\n:61:%sD1,00NTRFNONREF\n:86:RENT\n"
               ":62F:C%sUSD%d,00\n-\n",
               days, day, days + 1, day, day, days);
    }
    bank_file(file);
    return sql_steps - before;
}

static void a_year_of_daily_statements_does_not_slow_the_next(void **state)
{
    int64_t early;
    int64_t late;

    (void)state;
    tl_sqlite_start();
    same_number(sqlite3_auto_extension((void (*)(void))meter), SQLITE_OK);
    start(PLAIN_POLICY, INVOICES);
    steps_of_statements(100, 5);
    early = steps_of_statements(4, 4);
    steps_of_statements(365, 101);
    late = steps_of_statements(3, 3);
    lacks(said(), "entries are missing");
    expect(late < early * 5 / 4, "%" PRId64 " steps, then %" PRId64, early, late);
    steps_of_statements(1, 1);
    sqlite3_reset_auto_extension();
    has(said(), format("entries are missing between %s and %s", ago(3), ago(1)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(interim_reports_count_once_and_customers_take_assignments),
        MEMBER_TEST(a_receipt_that_a_list_already_shows_counts_once),
        MEMBER_TEST(equal_amounts_settle_with_a_complete_list),
        MEMBER_TEST(a_receipt_in_another_shape_posts_once),
        MEMBER_TEST(the_running_balance_tells_equal_receipts_apart),
        MEMBER_TEST(a_marked_receipt_posts_only_once_it_has_come),
        MEMBER_TEST(an_import_keeps_back_what_another_column_marks),
        MEMBER_TEST(money_in_the_inbox_pauses_reminders),
        MEMBER_TEST(an_erasure_reaches_the_register),
        MEMBER_TEST(a_year_of_daily_statements_does_not_slow_the_next),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
