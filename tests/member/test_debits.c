/* Debits that must go out, debits that must not, and bank entries that only look like them. */
#include "debiting.h"

#define FEE "-500 SERVICE FEE"

/* Four installments, debited weekly from June 10, for each debt in rows of "NUMBER ...". */
static void weekly(const char *rows)
{
    EACH (row, table(rows, "number rest")) {
        plan(text(row, "number"), 4, "06-10", "--every week");
        authorize(text(row, "number"), "");
    }
}

/* The register's entry of that amount. */
static const struct tl_json *entry(int minor)
{
    return find(tally("bank list"), "amount_minor", format("%d", minor));
}

static void set_aside(int minor)
{
    tally("bank aside %s", text(entry(minor), "entry"));
}

/* ---- notices and plans ---- */

static void announce(void)
{
    tally(
        "submit DEBIT_NOTICE --case A --set amount_minor=10000 --set debit_on=2070-06-27 --date %s",
        today());
}

static void a_collector_announces_each_debit_3_to_10_business_days_ahead(void **state)
{
    (void)state;
    debiting_start("debt_buyer,creditor,admin");
    debts("A 20000", (struct debt_kind){0});
    plan("A", 2, "06-27", "");
    authorize("A", "");
    announce();
    collect("06-26", "");
    has(why_waiting("A"), "notice");
    announce();
    collect("06-27", "");
    same(text(collect("06-30", "A 10000"), "A.day"), "07-01");
    collect("07-01", "");
    same(notices("07-11"), "");
    same(notices("07-17"), "A 100.00 2070-07-28");
    collect("07-25", "A 10000");
    collect("07-28", "");
    owed("A 0");
}

static void debits_follow_a_plan_that_is_moved_missed_changed_or_ended(void **state)
{
    const char *amounts = "MOVE 25000; MISS 25000; CHANGE 25000; END 25000";

    (void)state;
    debiting_start(NULL);
    write_file(
        "menu.yaml",
        format("menu: {installments: [12], every: [fortnight, month], moves: 2, misses: 2}\n%s",
               replace(debit_policy(), "version: 1", "version: 2")));
    tally("policy publish menu.yaml");
    debts(amounts, (struct debt_kind){.debt_class = "commercial"});
    tally_exits(6, "plan choose MOVE 20 --first 2070-06-10");
    has(output(), "smaller than the menu allows");
    EACH (row, table(amounts, "number minor"))
        tally("plan choose %s 100 --first 2070-06-10", text(row, "number"));
    authorize("MOVE", "");
    authorize("CHANGE", "");
    authorize("END", "");
    tally_exits(6, "plan move MOVE 2070-06-25");
    has(output(), "2070-06-11 to 2070-06-24");
    tally("plan move MOVE 2070-06-13");
    tally("plan change CHANGE 60 --every two-weeks --first 2070-06-12");
    tally("plan end END");
    collect("06-09", "");
    collect("06-11", "CHANGE 6000");
    collect("06-12", "MOVE 10000");
    on_closed("06-20");
    authorize("MISS", "");
    same(list(at(tally("plan show MISS"), "payments"), "due_on amount_minor state"),
         "2070-06-10 10000 deferred; 2070-07-10 10000 coming; 2070-08-10 10000 coming; 2070-09-10 "
         "5000 coming");
    collect("06-25", "CHANGE 6000");
    collect("07-09", "MOVE 10000; MISS 10000; CHANGE 6000");
}

/* ---- entries that look like debits ---- */

/* Neither a customer's own transfer nor another customer's credit is swallowed, and an early credit
 * posts once. */
static void credits(const struct tl_json *sent)
{
    const char *of_quill = format("11000 ACME LTD %s", text(sent, "INV-1002.id"));

    bank_file(statement(today(), "15000 DIRECT DEBIT MOSS IDA INV-1007; " FEE));
    on("06-10");
    bank_file(statement(today(), "75000 ACH BATCH 7 JOANN LEEDS INV-1004")); /* the batch's sum */
    same(text(entry(75000), "state"), "waiting");
    set_aside(75000);
    bank_file(statement(today(), of_quill));
    same(text(entry(11000), "state"), "recorded");
    on("06-11");
    bank_file(statement("2070-06-10", format("%s; 11000 ZELLE FROM BORIS QUILL INV-1002; "
                                             "12000 ACH CREDIT JOANN LEEDS INV-1004",
                                             of_quill)));
    same_number(number(only(inbox()), "amount_minor"), 11000);
    tally("bank aside %s", text(only(inbox()), "entry"));
    owed("INV-1002 33000; INV-1004 0; INV-1007 45000");
}

static void money_out(void)
{
    on("06-12");
    bank_file(statement(
        today(), "-10000 ACH PAYMENT TO COURTNEY HALE; -12000 RETURNED ITEM JOANN LEEDS INV-1004; "
                 "-11000 RETURNED ITEM BORIS QUILL"));
    owed("INV-1001 30000; INV-1002 44000; INV-1003 36000; INV-1004 12000");
    tally("bank undo %s", text(entry(-11000), "entry"));
    tally("bank");
    owed("INV-1002 33000");
    same(list(at(tally("debit list INV-1002"), "debits"), "state"), "confirmed");
    set_aside(-10000);
    set_aside(-11000);
}

/* It comes twice in other words, or long after a person has reversed the debit. */
static void one_return(const struct tl_json *sent)
{
    on("06-20");
    bank_file(statement(today(), "-13000 UNPAID DIRECT DEBIT DORA FINCH"));
    bank_file(statement(today(), "-13000 RETURNED DIRECT DEBIT DORA FINCH"));
    tally("pay reverse INV-1006 --ref %s --reason bounced", text(sent, "INV-1006.id"));
    on_closed("06-30");
    bank_file(statement("2070-06-20", "-14000 UNPAID DIRECT DEBIT EVAN STONE"));
    owed("INV-1005 39000; INV-1006 42000");
}

static void entries_that_only_look_like_our_debits(void **state)
{
    const char *due = "INV-1001 10000; INV-1002 11000; INV-1003 12000; INV-1005 13000; INV-1006 "
                      "14000; INV-1007 15000";

    (void)state;
    debiting_start(NULL);
    debts("INV-1001 40000 Courtney Hale; INV-1002 44000 Boris Quill; INV-1003 48000 Ann Lee; "
          "INV-1004 12000 Joann Leeds; INV-1005 52000 Dora Finch; INV-1006 56000 Evan Stone; "
          "INV-1007 60000 Ida Moss",
          (struct debt_kind){0});
    weekly(due);
    credits(collect("06-09", due));
    money_out();
    one_return(collect("06-16", due));
}

static void two_checks_of_one_day_and_amount(void)
{
    EACH (file, table("881; 882; 882; 882 881", "first second")) {
        const char *csv = "Date,Description,Amount,Check Number,Currency\n";

        append(csv, "%s,DEPOSIT HAL IVES INV-2005,100.00,%s,USD\n", today(), text(file, "first"));
        if (tl_json_get(file, "second") != NULL)
            append(csv, "%s,DEPOSIT HAL IVES INV-2005,100.00,%s,USD\n", today(),
                   text(file, "second"));
        bank_file(csv);
    }
    same(sorted(tally("bank list"), "state"), "posted; waiting");
}

static void no_debit_after_a_revocation_a_payoff_or_the_end_of_the_plan(void **state)
{
    const struct tl_json *sent;

    (void)state;
    debiting_start(NULL);
    debts("INV-2001 40000 Al Brook; INV-2002 44000 Bea Crane; INV-2003 48000 Di Eaton; "
          "INV-2004 52000 Flo Grant; INV-2005 90000 Hal Ives",
          (struct debt_kind){0});
    weekly("INV-2001; INV-2002; INV-2003; INV-2004");
    on_closed("06-05");
    two_checks_of_one_day_and_amount();
    tally("debit revoke INV-2001");
    tally_exits(6, "debit authorize INV-2001 --keep-account --date 2070-06-03");
    has(output(), "revoked");
    authorize("INV-2003", "--holder 'Mary Other'");
    type_in(ROUTING " 999888777\n");
    tally("debit authorize INV-2003");
    bank_file(statement(today(), "52500 WIRE FLO GRANT PAYOFF"));
    sent = collect("06-09", "INV-2002 11000; INV-2003 12000");
    has(why_waiting("INV-2004"), "may pay this debt off");
    same(text(sent, "INV-2003.name"), "Di Eaton"); /* the holder of her own new account */
    on("06-12");
    bank_file(statement("2070-06-11", "-11000 ACH RETURN"));
    bank_file(returns(ANSWER(at(sent, "INV-2002"), "R01")));
    same(list(where(at(tally("customer statement INV-2002"), "lines"), "kind", "returned_payment"),
              "date"),
         "2070-06-11");
    tally("plan end INV-2002");
    collect("06-16", "INV-2003 12000");
    has(why_waiting("INV-2002"), "plan was ended");
}

/* ---- nothing twice ---- */

/* INV-2 makes up for its return by a transfer, INV-3 by a check, and INV-4 revokes at its bank. */
static void first_week(const struct tl_json *sent)
{
    on("06-11");
    bank_file(returns(ANSWER(at(sent, "INV-2"), "R01"), ANSWER(at(sent, "INV-3"), "R01"),
                      ANSWER(at(sent, "INV-4"), "R07")));
    on("06-12");
    bank_file(statement(today(), "11000 BO CRANE INV-2 INSTEAD OF DIRECT DEBIT; " FEE));
    same(text(entry(11000), "state"), "waiting");
    tally("pay INV-3 20");
    collect("06-12", "");
    has(why_waiting("INV-3"), "paid in part");
    tally("pay INV-3 100");
    tally_exits(6, "debit authorize INV-4 --keep-account --date 2070-06-02");
    has(output(), "revoked");
    collect("06-13", "");
    has(why_waiting("INV-2"), "may replace the returned debit");
    tally("bank assign %s INV-2", text(entry(11000), "entry"));
}

/* The statement's returns have no codes.  INV-1's is that of the first debit. */
static void second_week(const struct tl_json *first)
{
    const char *taken;

    collect("06-16", "INV-1 10000; INV-2 11000; INV-3 12000");
    on("06-20");
    bank_file(statement(today(), "-10000 ACH RETURN ANN LEE; -12000 ACH RETURN DI EATON"));
    taken = text(entry(-10000), "entry");
    collect("06-20", "");
    has(why_waiting("INV-3"), "no return code");
    bank_file(returns(ANSWER(at(first, "INV-1"), "R10")));
    owed("INV-1 30000; INV-2 22000; INV-3 36000");
    same(list(inbox(), "reason"), "it may be the statement's return that reversed a later debit");
    tally("bank undo %s", taken);
    tally("bank");
    tally("bank aside %s --as recorded", taken);
    none(inbox());
    same(states("INV-1"), "returned R10; posted -");
    owed("INV-1 30000");
}

static void no_installment_is_debited_twice_and_no_return_counts_twice(void **state)
{
    const char *due = "INV-1 10000; INV-2 11000; INV-3 12000; INV-4 13000";
    const struct tl_json *sent;

    (void)state;
    debiting_start(NULL);
    debts("INV-1 40000 Ann Lee; INV-2 44000 Bo Crane; INV-3 48000 Di Eaton; INV-4 52000 Flo Grant",
          (struct debt_kind){0});
    weekly(due);
    sent = collect("06-09", due);
    first_week(sent);
    second_week(sent);
}

static void waiting_wire_for_a_settlement(void)
{
    debts("INV-5 100000 Hal Ives", (struct debt_kind){0});
    tally("settle INV-5 600 2070-06-10");
    authorize("INV-5", "");
    bank_file(statement(today(), "35000 WIRE HAL IVES; " FEE));
    collect("06-09", "");
    has(why_waiting("INV-5"), "may pay this debt off");
}

/* Rejects both the file and the batch, and gives the debits. */
static const struct tl_json *reject_batch(const char *batch, const char *code, const char *inside)
{
    bank_file(replace(rejection(format("%.13s", batch), code, NULL), "</CstmrP",
                      format("<OrgnlPmtInfAndSts><OrgnlPmtInfId>%s</OrgnlPmtInfId>"
                             "<PmtInfSts>RJCT</PmtInfSts>%s</OrgnlPmtInfAndSts></CstmrP",
                             batch, inside)));
    return at(tally("debit list EURO"), "debits");
}

static void rejected_batch(void)
{
    const struct tl_json *sent;
    const char *named;

    tally("debit setup sepa " SEPA " --notice-days 2");
    debts("E1 10000; E2 20000", (struct debt_kind){.in_euros = true, .customer = "EURO"});
    plan_each("E1 10000; E2 20000", 1, "06-13");
    type_in(IBAN);
    tally("debit authorize EURO --mandate M-1");
    notices("06-10");
    sent = collect("06-12", "E1 10000; E2 20000");
    /* DU01 rejects a second copy of the file. */
    same(sorted(reject_batch(text(sent, "E1.batch"), "DU01", ""), "number state"),
         "E1 sent; E2 sent");
    EACH (row, having(inbox(), "reason", "rejects"))
        tally("bank aside %s", text(row, "entry"));
    on("06-13");
    named = format("<TxInfAndSts><OrgnlEndToEndId>%s</OrgnlEndToEndId>"
                   "<StsRsnInf><Rsn><Cd>AC01</Cd></Rsn></StsRsnInf></TxInfAndSts>",
                   text(sent, "E1.id"));
    same(text(find(reject_batch(text(sent, "E1.batch"), "FF01", named), "number", "E1"), "state"),
         "returned");
    same_number(count(having(inbox(), "reason", "rejects")), 2);
    tally("debit cancel %s", text(sent, "E2.id"));
    owed("E1 10000; E2 20000");
}

static void doubtful_money_and_doubtful_rejections_wait_for_a_person(void **state)
{
    (void)state;
    debiting_start(NULL);
    waiting_wire_for_a_settlement();
    rejected_batch();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_collector_announces_each_debit_3_to_10_business_days_ahead),
        MEMBER_TEST(debits_follow_a_plan_that_is_moved_missed_changed_or_ended),
        MEMBER_TEST(entries_that_only_look_like_our_debits),
        MEMBER_TEST(no_debit_after_a_revocation_a_payoff_or_the_end_of_the_plan),
        MEMBER_TEST(no_installment_is_debited_twice_and_no_return_counts_twice),
        MEMBER_TEST(doubtful_money_and_doubtful_rejections_wait_for_a_person),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
