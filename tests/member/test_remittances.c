/* Advice says what a payment is for and is never money; a deduction waits for its answer. */
#include "advice_samples.h"
#include "listing.h"
#include "receivables.h"
#include "sending.h"
#include "shared.h"

#include "workspace/inside.h"

#define OTHERS   "INV-1003 C1 300; INV-1004 C2 2500; INV-1005 C2 260"
#define INVOICES "INV-1001 C1 1200; INV-1002 C1 900; " OTHERS
#define UNPAID   "INV-1001 1200; INV-1002 900; INV-1003 300; INV-1004 2500; INV-1005 260"
#define AS_MEANT "INV-1002 50.25; INV-1003 300; INV-1004 2500; INV-1005 260"
/* The samples' day is ten days ago. */
#define RECEIPT "10 2049.75 ORIG CO NAME:ALDER CAFE LLC SEC:CCD"
#define DEPOSIT "9 4626.75 LOCKBOX DEPOSIT"

static void start(void)
{
    creditor_start(ERASABLE_POLICY);
    listed(INVOICES, 60, "--yes");
}

static void start_again(void)
{
    (void)member_teardown(NULL);
    start();
}

static const struct tl_json *advice(const char *content)
{
    return tally("bank --advice %s", write_file("advice.txt", content));
}

static const struct tl_json *lockbox(int code, const char *content)
{
    return tally_exits(code, "bank %s --layout %s", write_file("lockbox.txt", content),
                       write_file("layout.txt", sample_layout));
}

static const char *deductions(void)
{
    return sorted(tally("deduction list"), "number amount_minor");
}

/* ---- advice ---- */

static void each_source_posts_as_stated_and_none_is_money(void **state)
{
    const char *const samples[] = {sample_x12, sample_ctx, sample_advice};

    (void)state;
    start();
    for (size_t i = 0; i < 2u * TL_COUNT(samples); i++) {
        if (i % 2 == 0)
            bank(RECEIPT);
        same(fields(only(at(advice(samples[i / 2]), "advice")), "payer amount_minor reference"),
             format("%s 204975 PAY-5521", i / 2 < 2 ? "ALDER CAFE LLC" : "Alder Cafe LLC"));
        same(balances(), i % 2 == 0 ? AS_MEANT : UNPAID);
        bank(RECEIPT);
        for (size_t k = 0; k < TL_COUNT(samples); k++)
            advice(samples[k]);
        same(balances(), AS_MEANT);
        same(deductions(), "INV-1002 5025");
        start_again();
    }
    bank_file(sample_camt_amounts);
    same(balances(), AS_MEANT);
    same(deductions(), "INV-1002 5025");
}

static void advice_bank_and_list_count_once_in_every_order(void **state)
{
    static const char *const orders[] = {"abl", "alb", "bal", "bla", "lab", "lba"};

    (void)state;
    start();
    for (size_t i = 0; i < TL_COUNT(orders); i++) {
        for (const char *step = orders[i]; *step != '\0'; step++)
            if (*step == 'a')
                advice(sample_x12);
            else if (*step == 'b')
                bank(RECEIPT);
            else
                listed("INV-1002 C1 50.25; " OTHERS, 5, "--yes --allow-closing");
        same(balances(), AS_MEANT);
        same_number(collected(), 204975);
        same(deductions(), "INV-1002 5025");
        none(inbox());
        start_again();
    }
}

static void two_advices(void)
{
    advice(sample_x12);
    advice(replace(replace(replace(sample_x12, "1001**1200", "1001**1149.75"), "849.75*", "900*"),
                   "PAY-5521", "PAY-5522"));
}

static void rivals_and_contradictions_wait(void **state)
{
    (void)state;
    start();
    two_advices();
    bank(RECEIPT);
    has(text(only(inbox()), "reason"), "its advice contradicts");
    start_again();
    advice(sample_x12);
    bank(RECEIPT "; 9 2049.75 ALDER CAFE");
    same_number(count(inbox()), 2);
    start_again();
    advice(sample_x12);
    bank("10 2049.75 ALDER CAFE RMR*IV*1001**1149.75\\RMR*IV*1002**900; 10 2049.75 BIRCH TOOLS");
    same(balances(), UNPAID);
    start_again();
    two_advices();
    bank("10 2049.75 GRANITE HOLDINGS PAY-5521");
    same(balances(), AS_MEANT);
}

static void late_advice_that_contradicts_a_posting_asks(void **state)
{
    const char *late =
        "Payer,Date,Invoice,Paid\nAlder Cafe,2070-05-23,INV-1002,900.00\n,,INV-1003,300.00\n";

    (void)state;
    start();
    bank("10 1200 ALDER CAFE INV-1001");
    advice(late);
    has(said(), "other invoices or amounts");
    same_number(net("INV-1001"), 0);
    same(list(tally("automation"), "cause debts"), "advice_differs 2");
    tally("bank undo %s", text(only(tally("bank list")), "entry"));
    none(tally("automation"));
    tally("bank assign %s INV-1002 INV-1003", text(only(inbox()), "entry"));
    same(balances(), "INV-1001 1200; INV-1004 2500; INV-1005 260");
}

static void a_deposit_splits_into_its_checks(void **state)
{
    const char *posted = "INV-1002 50.25; INV-1003 300; INV-1005 260";

    (void)state;
    start();
    for (int order = 0; order < 3; order++) {
        const char *deposits = order < 2 ? DEPOSIT : "9 4549.75 LOCKBOX; 9 77 LOCKBOX";

        if (order == 0)
            bank(deposits);
        lockbox(0, sample_lockbox);
        same(balances(), order == 0 ? posted : UNPAID);
        bank(deposits);
        bank(deposits);
        bank_file(sample_lockbox);
        same(balances(), posted);
        same(fields(only(inbox()), "payer amount_minor"), "NOBODY KNOWN 7700");
        same(deductions(), "INV-1002 5025");
        if (order == 0)
            tally_exits(ANY_EXIT, "bank undo %s",
                        text(find(tally("bank list"), "state", "recorded"), "entry"));
        bank("4 -2049.75 RETURNED DEPOSITED ITEM CHECK 180");
        same(balances(), "INV-1001 1200; INV-1002 900; INV-1003 300; INV-1005 260");
        same(list(inbox(), "amount_minor"), "7700");
        none(tally("automation"));
        start_again();
    }
}

static void a_deposit_that_has_posted_is_not_posted_again(void **state)
{
    (void)state;
    start();
    bank(DEPOSIT);
    tally("bank assign %s INV-1001 INV-1002=849.75 INV-1004 --rest-aside",
          text(only(inbox()), "entry"));
    lockbox(0, sample_lockbox);
    same_number(collected(), 454975);
    none(inbox());
    tally("bank undo %s", text(only(tally("bank list")), "entry"));
    same_number(collected(), 454975);
    same(list(inbox(), "payer"), "NOBODY KNOWN");
    start_again();
    tally("pay INV-1004 2500 --date %s --method check --ref 4471", ago(10));
    lockbox(0, sample_lockbox);
    bank(DEPOSIT);
    same_number(collected(), 454975);
}

static void a_deposit_that_was_linked_by_its_sum_is_divided_later(void **state)
{
    (void)state;
    start();
    tally("pay INV-1004 2500 --date %s", ago(10));
    tally("pay INV-1001 1200 --date %s", ago(10));
    tally("pay INV-1002 849.75 --date %s", ago(10));
    tally("pay INV-1005 77 --date %s", ago(10));
    bank(DEPOSIT);
    same(list(tally("bank list"), "state"), "recorded");
    lockbox(0, sample_lockbox);
    same_number(tl_json_count(tally("bank list")), 4);
    same_number(collected(), 462675);
}

static void a_check_is_not_taken_for_its_payers_other_money(void **state)
{
    (void)state;
    start();
    bank("12 2500 BIRCH TOOLS INV-1004");
    lockbox(0, sample_lockbox);
    bank(DEPOSIT);
    same(sorted(inbox(), "payer"), "BIRCH TOOLS INC; NOBODY KNOWN");
}

static void a_payout_splits_into_its_charges(void **state)
{
    (void)state;
    start();
    same_number(count(at(bank_file(sample_payout), "advice")), 3);
    same(balances(), UNPAID);
    bank("10 1415.06 STRIPE TRANSFER ST-X7");
    same(balances(), "INV-1002 900; INV-1003 300; INV-1004 2500");
    same(sorted(where(tally("bank list"), "state", "posted"), "fee_minor"), "3510; 784");
    none(inbox());
    bank_file("automatic_payout_id,automatic_payout_effective_at,balance_transaction_id,gross,"
              "reporting_category,description\n"
              "po_2,2070-05-28,txn_4,900.00,charge,INV-1002\npo_2,2070-05-28,txn_5,-100.00,refund,"
              "INV-1001\n"
              "po_2,2070-05-28,txn_6,-260.00,dispute,INV-1005\n");
    bank("5 540 STRIPE TRANSFER ST-X8");
    same(balances(), "INV-1003 300; INV-1004 2500; INV-1005 260");
    same(list(inbox(), "amount_minor"), "-10000");
}

static void a_total_row_is_no_invoice_whatever_its_label(void **state)
{
    const char *const labels[] = {"Check Total", "Net Total", "Check Amount", "We have paid"};

    (void)state;
    start();
    for (size_t i = 0; i < TL_COUNT(labels); i++)
        same(list(at(advice(format("Inv #,Inv Amt,Disc,Net Amt\nINV-1003,300,0,300\n"
                                   "INV-1005,260,0,260\n%s,,,560\n",
                                   labels[i])),
                     "advice"),
                  "amount_minor"),
             "56000");
    tally_exits(ANY_EXIT, "bank --advice %s",
                write_file("advice.txt", "Invoice,Paid\nINV-1003,300\nRemittance Total,310\n"));
    assert_non_null(strstr(output(), "it states 310.00"));
    tally_exits(ANY_EXIT, "bank --advice %s",
                write_file("advice.txt", "Invoice,Paid\nINV-1003,300\nFreight,300\n"));
    assert_non_null(strstr(output(), "line 3: the row may be a total"));
}

static const char *advised(const char *content)
{
    return list(
        at(tally("bank --advice %s --dry-run", write_file("advice.txt", content)), "advice"),
        "payer amount_minor");
}

static const char *with_all(const char *text, char old, const char *now)
{
    const char *out = "";

    for (; *text != '\0'; text++)
        append(out, "%s", *text == old ? now : format("%c", *text));
    return out;
}

static void advice_is_read_as_payers_send_it(void **state)
{
    const char *head = "Payer,Check,Invoice,Paid,Step\n";
    const char *moneyless = sample_ctx;

    (void)state;
    start();
    same(advised(with_all(sample_x12, '~', "\x85")), "ALDER CAFE LLC 204975");
    same(advised(with_all(with_all(sample_x12, '*', "\xa7"), '>', "\xac")),
         "ALDER CAFE LLC 204975");
    same(advised(replace(sample_x12, "GS*RA", "TA1*000000007*700519*0900*A*000~GS*RA")),
         "ALDER CAFE LLC 204975");
    moneyless = replace(replace(moneyless, "622231", "624231"), "0000204975PAY", "0000000000PAY");
    moneyless = replace(replace(moneyless, "2049751234", "0000001234"), "204975  ", "000000  ");
    moneyless = replace(moneyless, "SE*4*1\\              ", "BPR*I*2049.75\\SE*5*1\\");
    same(advised(moneyless), "ALDER CAFE LLC 204975");
    same(advised(format("%s\"Alder Cafe\nAccounts\",71,INV-1,1,\nAlder Cafe,71,INV-2,2,Pending\n"
                        "ALDER\tCAFE,71,INV-3,4,\n,71,INV-4,8,\nBirch,71,INV-5,16,\n",
                        head)),
         "Alder Cafe 1500; Birch 1600");
    tally_exits(ANY_EXIT, "bank --advice %s",
                write_file("advice.txt", format("%sAlder Cafe,71,INV-1,1,Voided\n", head)));
    has(output(), "line 2: column");
    same(list(at(advice("Payer,Invoice,Paid,Unit\nAlder,INV-1,1,EUR\n"), "advice"), "currency"),
         "EUR");
    same(advised("Payer,Bill No,Amount,Net Amount\nAlder,INV-1,100,98\n"), "Alder 9800");
    same(advised("Payer,Document Number,Payment Amt\nAlder,INV-1,97\n"), "Alder 9700");
    same(list(at(tally("bank --advice %s --encoding Macintosh",
                       write_file("advice.txt", replace(sample_x12, "CAFE", "CAF\x83"))),
                 "advice"),
              "payer"),
         "ALDER CAF\xc3\x89 LLC");
    same(advised(replace(sample_x12, "CAFE", "CAF\x83")), "ALDER CAFÉ LLC 204975");
}

static void a_currency_in_a_heading_counts(void **state)
{
    static const char *const headings[] = {"Paid (EUR)", "Paid €", "PaidEUR", "Paid Euro"};
    static const char *const mixed[] = {"Invoice,Invoice Amount EUR,Paid USD\nINV-1,9.00,10.00\n",
                                        "Invoice,Paid EUR,Currency\nINV-1,9.00,USD\n"};

    (void)state;
    start();
    for (size_t i = 0; i < TL_COUNT(headings); i++)
        same(list(at(advice(format("Payer,Invoice,%s\nAlder,INV-1,1.00\n", headings[i])), "advice"),
                  "currency"),
             "EUR");
    for (size_t i = 0; i < TL_COUNT(mixed); i++) {
        tally_exits(ANY_EXIT, "bank --advice %s", write_file("advice.txt", mixed[i]));
        has(output(), "headings", "currenc");
    }
    write_file("bank.csv", format("Date,Memo,Amount in Euro\n%s,ALDER,7.00\n", ago(1)));
    has(tally_prints(ANY_EXIT, "bank bank.csv --dry-run --json"), "EUR");
    write_file("bank.csv", format("Date,Memo,Amount (EUR),Currency\n%s,ALDER,7.00,EUR\n", ago(1)));
    has(tally_prints(ANY_EXIT, "bank bank.csv --dry-run --json"), "credits_minor", "EUR");
    write_file("bank.csv", format("Date,Memo,Amount (EUR),Currency\n%s,ALDER,7.00,USD\n", ago(1)));
    tally_exits(ANY_EXIT, "bank bank.csv");
    has(output(), "the row is in USD", "Amount (EUR)");
    none(tally("bank list"));
}

static void advice_is_not_taken_for_money(void **state)
{
    const char *head = "Payment Date,Invoice,Amount Paid\n";
    const char *path;

    (void)state;
    start();
    path = write_file("table.csv", format("%s%s,INV-1001,1200.00\n", head, ago(10)));
    tally_exits(8, "bank %s", path);
    same(balances(), UNPAID);
    /* Once a person has said that the layout is money, nobody is asked again. */
    tally("bank %s --accept", path);
    bank_file(format("%s%s,INV-1002,900.00\n", head, ago(9)));
    same_number(collected(), 210000);
}

static void a_damaged_file_is_refused_whole(void **state)
{
    const char *const changes[][3] = {{sample_x12, "SE*8", "SE*9"},
                                      {sample_x12, "IEA*1*000000001~", ""},
                                      {sample_x12, "ST*820", "ST*810"},
                                      {sample_ctx, "0000204975PAY", "0000204976PAY"},
                                      {sample_advice, "849.75", "849.57"},
                                      {sample_advice, ",849.75", ","},
                                      {sample_lockbox, "0000454975", "0000454976"},
                                      {sample_lockbox, "00030000462675", "00040000462675"},
                                      {sample_lockbox, "9000010\n", ""},
                                      {sample_lockbox, "40010016", "40010026"},
                                      {sample_payout, "1164.90", "1164.09"}};

    (void)state;
    start();
    bank(RECEIPT "; " DEPOSIT "; 10 1415.06 STRIPE");
    for (size_t i = 0; i < TL_COUNT(changes); i++) {
        tally_exits(ANY_EXIT, "bank --advice %s",
                    write_file("bad.txt", replace(changes[i][0], changes[i][1], changes[i][2])));
        expect(last_exit_code() != 0, "change %zu was taken", i);
    }
    tally_exits(ANY_EXIT, "bank %s --layout %s", write_file("good.txt", sample_lockbox),
                write_file("layout.txt", "amount = 8"));
    has(output(), "amount = 8-17");
    same(balances(), UNPAID);
}

static void an_erasure_reaches_advice(void **state)
{
    struct tl_records *records;

    (void)state;
    start();
    advice(sample_x12);
    advice("Payer,Invoice,Paid\nBirch Tools,INV-1004,1.00\n");
    tally("pay INV-1001 1200");
    tally("erasure request INV-1001 --ground consent");
    await("copies", "erasure attest --all --json");
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    same_number(tl_db_number(records->db,
                             "SELECT max(amount_minor) FROM bank_advice WHERE sealed IS NOT NULL",
                             NULL, 0, 0),
                100);
}

static void the_public_samples_give_their_totals(void **state)
{
    static const char *const wanted[][3] = {
        {"lockbox-one-check.bai", "BOB E SMITH 2016-05-23 700000 180 22222", ""},
        {"lockbox-empty.bai", "", ""},
        {"ctx-debit-no-820.ach", "", ""},
        {"stp-two-invoices.820", "YOUR COMPANY 2012-05-31 798973 12053011440000192 ",
         "7321239 95319 0; 7321511 703654 0"},
        {"ours-ctx-credit.ach", "ALDER CAFE LLC 2027-03-03 213300 PAY-5521 ",
         "INV-1001 107800 2200; INV-1002 40000 5025; INV-1003 73000 0; CM-17 -7500 0"}};
    char path[1024];

    (void)state;
    start();
    for (size_t i = 0; i < TL_COUNT(wanted); i++) {
        const struct tl_json *rows;

        if (!test_shared_path(path, sizeof path, format("vectors/remittance/%s", wanted[i][0])))
            skip();
        rows = at(tally("bank --dry-run %s", path), "advice");
        same(list(rows, "payer date amount_minor reference deposit"), wanted[i][1]);
        if (count(rows) > 0)
            same(list(at(only(rows), "lines"), "number amount_minor deducted_minor"), wanted[i][2]);
    }
}

/* ---- deductions ---- */

#define SCHEDULE                                                                                   \
    "schedule: us-commercial\nversion: 7\ndebts: commercial\nminimum_balance: 5.00\n"              \
    "handoff: none\nremind_before_due: none\nreminders: [5, 12, 19, 26]\ncall: none\n"             \
    "demand: none\ndemand_deadline: none\nfollow_up_every: 14\ncharge_off: none\n"                 \
    "late_fee: {monthly: 1.5%, grace: 10}\n"

static void office_start(const char *rows)
{
    sending_start(SCHEDULE);
    settings("max_age: {list: 0, bank: 0}", "nothing");
    (void)pass(ANY_EXIT, "");
    books_list(rows, "");
    morning(1, 11);
}

static void a_deduction_waits_for_its_answer(void **state)
{
    const char *rest = "A-101 50; B-101 20.01; C-101 60; D-101 70";

    (void)state;
    office_start(
        "A-101 Alder 1000 0; B-101 Birch 1000.50 0; C-101 Cedar 1000 0; D-101 Dogwood 1000 0");
    bank("0 950 ALDER RMR*IV*A-101**950; 0 980.49 BIRCH; 0 940 CEDAR RMR*IV*C-101**940; "
         "0 930 DOGWOOD RMR*IV*D-101**930");
    same(list(tally("automation"), "cause debts"), "deduction_open 4");
    for (int day = 6; day <= 13; day += 7) {
        morning(day, 11);
        none(pass(ANY_EXIT, ""));
    }
    same(balances(), rest);
    tally_exits(2, "deduction answer A-101 collect --in-list");
    tally_exits(2, "deduction answer A-101 collect --not-in-list");
    same_number(number(only(tally("deduction answer A-101 credit")), "amount_minor"), 5000);
    tally("deduction answer B-101 dispute");
    tally("deduction answer C-101 collect");
    tally_exits(ANY_EXIT, "deduction answer C-101 credit");
    has(output(), "no deduction waits");
    same(balances(), "B-101 20.01; C-101 60; D-101 70");
    same_number(sum(tally("report payments --until %s", today()), "written_off_minor"), 0);
    same_number(sum(tally("report roll-forward --until %s", today()), "credits_minor"), -5000);
    books_list("B-101 Birch 20.01 0; C-101 Cedar 60 0", "--allow-closing");
    none(tally("deduction list"));
    morning(14, 11);
    has(flat(only(pass(ANY_EXIT, ""))), "C-101");
    same_number(number(case_of("C-101"), "fee_minor"), 90);
    none(tally("automation"));
}

static void a_debit_memo_and_saps_deductions_wait_with_their_reasons(void **state)
{
    (void)state;
    office_start("A-101 Alder 500 -2; A-102 Alder 1000 -1; A-103 Alder 400 0; B-101 Birch 700 0; "
                 "B-102 Birch 300 0; C-101 Cedar 1000 0");
    advice("Payer,Invoice,Amount Paid\nAlder,A-101,500.00\nAlder,A-102,1000.00\n"
           "Alder,A-103,400.00\nAlder,DM-77 shortage,-80.00\n");
    advice("Payer: Birch\nDocument,Your document,Deductions,Gross amount,Reason\n"
           "5100000001,B-101,14.00,700.00,Two crates broken\n5100000002,B-102,0.00,300.00,\n"
           "Sum total,,14.00,\"1,000.00\",\n");
    bank("0 1820 ALDER; 0 986 BIRCH; 0 950 CEDAR RMR*IV*C-101**950~ADX*-50*04~");
    none(inbox());
    same(balances(), "A-103 80; B-101 14; C-101 50");
    same(sorted(tally("deduction list"), "number amount_minor name reason"),
         "A-103 8000 Alder DM-77 shortage; B-101 1400 Birch Two crates broken; "
         "C-101 5000 Cedar not accepted: damaged");

    tally("deduction answer A-103 credit");
    same(deductions(), "B-101 1400; C-101 5000");
    same(fields(only(at(tally("credit undo Alder"), "entries")),
                "number amount_minor balance_minor"),
         "A-103 8000 8000");
    same(deductions(), "A-103 8000; B-101 1400; C-101 5000");
    same_number(number(only(tally("deduction answer A-103 credit")), "amount_minor"), 8000);
    same(balances(), "B-101 14; C-101 50");
}

static void advice_is_removed_until_a_receipt_has_used_it(void **state)
{
    const char *id;

    (void)state;
    start();
    advice(sample_advice);
    id = text(only(tally("advice list")), "id");
    tally_exits(ANY_EXIT, "advice remove %.3s", id);
    has(output(), "no advice has the id");
    same_number(number(only(tally("advice remove %s", id)), "amount_minor"), 204975);
    none(tally("advice list"));
    bank(RECEIPT);
    same(balances(), UNPAID);

    advice(sample_advice);
    same(balances(), AS_MEANT);
    tally_exits(ANY_EXIT, "advice remove %s", id);
    has(output(), "undo that receipt first");
    tally("bank undo %s", text(only(tally("advice list")), "entry"));
    tally("advice remove %s", id);
    none(tally("advice list"));
}

static void a_credit_memo_covers_the_invoice_that_it_was_taken_off(void **state)
{
    (void)state;
    office_start("A-101 Alder 500 -2; A-102 Alder 1000 -1; A-103 Alder 400 0; M-17 Alder -75 -5");
    bank("0 925 ALDER A-102 M-17");
    bank("0 325 ALDER A-103 M-17");
    same(list(inbox(), "amount_minor"), "32500");
    none(tally("deduction list"));
    has(sorted(at(tally("customer show Alder"), "invoices"), "number covered_minor"), "A-102 7500");
}

static void advice_comes_by_email(void **state)
{
    (void)state;
    office_start("A-101 Alder 500 0; A-102 Alder 1000 0; B-101 Birch 777 0");
    bank("0 1450 ALDER; 0 777 UNKNOWN FIRM 99231");
    receive(
        "From: A@example.com\nTo: ar@example.com\nSubject: Remittance advice\nMessage-ID: "
        "<1@alder.example>\n"
        "MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nSee the attached.\n"
        "--b\nContent-Type: text/csv; charset=windows-1252\n"
        "Content-Disposition: attachment; filename=advice.csv\n\n"
        "Advice \x96 thank you\nReference,Invoice,Amount "
        "Paid\n7,A-101,450.00\n7,A-102,1000.00\n99231,B-101,777.00\n\n--b--\n");
    (void)pass(ANY_EXIT, "");
    same(balances(), "A-101 50; B-101 777");
    same(deductions(), "A-101 5000");
}

/* As a payer's program sends it, from an address that we do not know. */
static void mail_table(int n, const char *headers, const char *table)
{
    receive(format("From: pay%d@erp.example\nTo: ar@example.com\nSubject: Advice\n%s"
                   "Message-ID: <%d@erp.example>\nMIME-Version: 1.0\n"
                   "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nSee the attached.\n--b\n"
                   "Content-Type: text/csv\nContent-Disposition: attachment; filename=a.csv\n\n"
                   "%s\n--b--\n",
                   n, headers, n, table));
    (void)pass(ANY_EXIT, "");
}

static void mailed_advice_that_is_refused_reaches_staff_with_its_cause(void **state)
{
    static const char *const senders[] = {
        "", "Auto-Submitted: auto-replied\n", "Auto-Submitted: auto-generated\n",
        "Precedence: bulk\nList-Unsubscribe: <mailto:a@erp.example>\n"};
    static const char table[] =
        "Payer,Invoice,Amount Paid\nAlder Caf\xe9,A-101,450.00\nAlder Caf\xe9,A-102,1000.00\n";
    static const char *const refused[][2] = {
        {table, "line 2 is not UTF-8"},
        {"Invoice,Amount Paid\nA-101,450.00\nTotal,460.00\n", "it states 460.00"}};

    (void)state;
    office_start("A-101 Alder 500 0; A-102 Alder 1000 0");
    /* Before our first message, only the email of customers is read. */
    morning(7, 11);
    (void)only(pass(ANY_EXIT, ""));
    mail_table(99, senders[1], "Item,Price\nBolt,1.00\nNut,2.00\n");
    none(tally("send replies"));
    for (size_t i = 0; i < 2u * TL_COUNT(senders); i++) {
        const char *id;

        mail_table((int)i, senders[i / 2], refused[i % 2][0]);
        id = text(only(tally("send replies")), "id");
        has(text(tally("send show %s", id), "document"), refused[i % 2][1], "load it as advice");
        tally("send done %s", id);
    }

    /* A customer's own email waits too. */
    receive(
        format("From: A@example.com\nTo: ar@example.com\nSubject: Remittance advice\n"
               "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nRemittance advice attached.\n"
               "--b\nContent-Disposition: attachment; filename=a.csv\n\n%s\n--b--\n",
               table));
    (void)pass(ANY_EXIT, "");
    tally("send done %s", text(only(tally("send replies")), "id"));

    /* Once a person has named the encoding, the next advice of that layout is taken by itself. */
    tally("bank --advice %s --encoding Windows-1252",
          write_file("a.csv", replace(table, "450.00", "1.00")));
    bank("0 1450 ALDER CAFE");
    mail_table(98, senders[1], table);
    none(tally("send replies"));
    same(balances(), "A-101 50");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(each_source_posts_as_stated_and_none_is_money),
        MEMBER_TEST(advice_bank_and_list_count_once_in_every_order),
        MEMBER_TEST(rivals_and_contradictions_wait),
        MEMBER_TEST(late_advice_that_contradicts_a_posting_asks),
        MEMBER_TEST(a_deposit_splits_into_its_checks),
        MEMBER_TEST(a_deposit_that_has_posted_is_not_posted_again),
        MEMBER_TEST(a_deposit_that_was_linked_by_its_sum_is_divided_later),
        MEMBER_TEST(a_check_is_not_taken_for_its_payers_other_money),
        MEMBER_TEST(a_payout_splits_into_its_charges),
        MEMBER_TEST(a_total_row_is_no_invoice_whatever_its_label),
        MEMBER_TEST(advice_is_read_as_payers_send_it),
        MEMBER_TEST(a_currency_in_a_heading_counts),
        MEMBER_TEST(advice_is_not_taken_for_money),
        MEMBER_TEST(a_damaged_file_is_refused_whole),
        MEMBER_TEST(an_erasure_reaches_advice),
        MEMBER_TEST(the_public_samples_give_their_totals),
        MEMBER_TEST(a_deduction_waits_for_its_answer),
        MEMBER_TEST(a_debit_memo_and_saps_deductions_wait_with_their_reasons),
        MEMBER_TEST(advice_is_removed_until_a_receipt_has_used_it),
        MEMBER_TEST(a_credit_memo_covers_the_invoice_that_it_was_taken_off),
        MEMBER_TEST(advice_comes_by_email),
        MEMBER_TEST(mailed_advice_that_is_refused_reaches_staff_with_its_cause),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
