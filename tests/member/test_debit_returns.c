/* The bank's answers to debits count once in whatever files they come, and the return code decides
 * what follows.  One ledger has the whole story, so tests/e2e runs it on PostgreSQL too. */
#include "debiting.h"

#include <stdlib.h>

#define INSTALLMENTS                                                                               \
    "NSF 10000; SHUT 10100; DENY 10200; WRNG 10300; DIED 10400; ODD 10500; MOVE 10600; LATE "      \
    "10700; BANK 10800"
#define IN_DOUBT "a return that may be this debtor's waits in the bank inbox"

static const struct tl_json *first_debits(void)
{
    const struct tl_json *sent;

    debts("NSF 20000; SHUT 20200; DENY 20400; WRNG 20600; DIED 20800; ODD 21000; MOVE 21200; "
          "LATE 21400; BANK 21600",
          (struct debt_kind){.customer = "ALL"});
    plan_each(INSTALLMENTS, 2, "06-10");
    authorize("ALL", "");
    sent = collect("06-09", INSTALLMENTS);
    on("06-10");
    bank_file(statement(today(), "93600 ACH SETTLEMENT"));
    owed(INSTALLMENTS);
    same(states("NSF"), "confirmed -");
    none(inbox());
    tally_exits(6, "debit cancel %s", text(sent, "NSF.id"));
    has(output(), "executed");
    return sent;
}

/* A return file and the statement have the same returns, in either order. */
static void first_returns(const struct tl_json *sent)
{
    const char *file;

    on("06-12");
    bank_file(statement(today(), "-10200 RETURNED ACH PAYER DENY MULLER"));
    file =
        returns(ANSWER(at(sent, "NSF"), "R01"), ANSWER(at(sent, "SHUT"), "R02", .without_id = true),
                ANSWER(at(sent, "DENY"), "R10"), ANSWER(at(sent, "WRNG"), "R11"),
                ANSWER(at(sent, "DIED"), "R15"), ANSWER(at(sent, "ODD"), "R97"),
                ANSWER(at(sent, "MOVE"), "C07", .corrected = "0910000194455667          37"),
                ANSWER(at(sent, "BANK"), "R68"));
    bank_file(file);
    has(output(), "has died", "authorization has ended");
    bank_file(file);
    on("06-13");
    bank_file(
        statement(today(), format("-10250 RETURN %s; -41300 ACH RETURNS", text(sent, "NSF.id"))));
    owed("NSF 20000; SHUT 20200; DENY 20400; WRNG 20600; DIED 20800; ODD 21000; MOVE 10600; LATE "
         "10700; BANK 10800");
    same(sorted(unless(at(tally("debit list"), "debits"), "code", "-"), "number code"),
         "DENY R10; DIED R15; NSF R01; ODD R97; SHUT R02; WRNG R11");
    same(list(inbox(), "reason"), "the banks dispute the return of a debit");
    same(list(at(tally("debit list"), "return_rates"), "returns debits"), "2 9; 1 9; 6 9");
}

/* The return comes before any run has posted the debit. */
static void failed_retry(const char *written_on, const char *returned_on)
{
    const struct tl_json *again = at(collect(written_on, "NSF 10000"), "NSF");

    same(text(again, "description"), "RETRY PYMT");
    on(returned_on);
    bank_file(returns(ANSWER(again, "R09")));
}

static void retries(void)
{
    const char *disputed = text(only(inbox()), "entry");
    const struct tl_json *again;

    tally("bank aside %s", disputed);
    collect("06-13", "");
    has(why_waiting("SHUT"), "stopped");
    has(why_waiting("DIED"), "stopped");
    has(why_waiting("ODD"), "stopped");
    failed_retry("06-16", "06-18");
    failed_retry("06-20", "06-24");
    collect("06-30", "");
    has(why_waiting("NSF"), "three debits");
    same(states("NSF"), "returned R01; returned R09; returned R09");
    type_in(ROUTING " 99887766");
    tally("debit authorize SHUT --first 2070-06-10");
    authorize("WRNG", "--keep-account --first 2070-06-10");
    again = collect("06-30", "SHUT 10100; WRNG 10300");
    same(fields(again, "SHUT.account SHUT.description"), "99887766 PAYMENT");
    on("07-01");
    tally("bank undo %s", disputed);
    bank_file(statement(
        today(), format("10100 ACH %s; 10300 PAYER WRNG MULLER WRNG", text(again, "SHUT.id"))));
    owed("SHUT 10100; WRNG 10300");
    find(inbox(), "reason", "it may be this payer's debit, which is posted already");
}

static void second_debits(const struct tl_json *sent)
{
    const struct tl_json *second;

    on("07-09");
    /* LATE is another debt of BANK's debtor. */
    same(list(where(at(tally("bank debit --out outbox --dry-run"), "waiting"), "number", "LATE"),
              "reason"),
         IN_DOUBT);
    tally("bank aside %s", text(find(inbox(), "code", "R68"), "entry"));
    second = collect("07-09", "MOVE 10600; LATE 10700; BANK 10800; SHUT 10100; WRNG 10300");
    same(fields(at(second, "MOVE"), "code routing account"), "37 091000019 4455667");
    collect("07-10", "");
    owed("LATE 0");
    on("07-31");
    bank_file(returns(ANSWER(at(sent, "LATE"), "R07")));
    owed("LATE 10700; MOVE 0; DENY 20400");
    collect("08-11", "");
}

static const char *last_file(void)
{
    return text(tally("bank debit --out outbox"), "files.0.file");
}

static void sepa(void)
{
    const char *amounts = "E1 5000; E2 6000; E3 7000";
    const struct tl_json *sent;
    const char *file;

    tally("debit setup sepa " SEPA " --notice-days 2");
    debts(amounts, (struct debt_kind){.in_euros = true, .customer = "EURO"});
    plan_each(amounts, 1, "08-15");
    type_in(IBAN);
    tally("debit authorize EURO --mandate M-7 --type b2b");
    same(list(table(notices("08-11"), "number rest"), "number"), "E1; E2; E3");
    collect("08-14", amounts);
    file = last_file();
    bank_file(rejection(file, "DU01", NULL)); /* of a second copy */
    same(states("E1"), "sent -");
    bank_file(rejection(file, "FF01", NULL));
    sent = collect("08-14", amounts);
    file = last_file();
    bank_file(rejection(file, "AC04", at(sent, "E1")));
    collect("08-15", "");
    has(why_waiting("E1"), "stopped");
    owed("E1 5000; E2 0; E3 0");
    on("08-18");
    bank_file(rejection(file, "AM04", at(sent, "E2")));
    bank_file(rejection(file, "MD06", at(sent, "E3")));
    owed(amounts);
    same(notices("08-20"), "E2 60.00 2070-08-25");
    collect("08-22", "E2 6000");
    has(why_waiting("E3"), "stopped");
    /* Its plan ended with the payment that came back. */
    authorize("E3", "--keep-account --first 2070-08-15");
    same(notices("08-22"), "E3 70.00 2070-08-25");
    collect("08-22", "E3 7000");
}

#define WEEKLY "ANN 5000; HAL 5100; ZED 5200; IDA 5300; TWIN 5000"

struct weeks {
    const struct tl_json *first;
    const struct tl_json *second;
};

static const struct tl_json *waiting_returns(void)
{
    return having(inbox(), "amount_minor", "-");
}

/* ZED's first debit is not posted yet when the new account comes, and it is returned afterward. */
static struct weeks new_account(void)
{
    struct weeks sent;

    debts("ANN 20000; HAL 20400; ZED 20800; IDA 21200; TWIN 20000; TIGHT 9000",
          (struct debt_kind){0});
    EACH (row, table(WEEKLY, "number minor")) {
        plan(text(row, "number"), 4, "09-09", "--every week");
        authorize(text(row, "number"), "");
        lacks(said(), "grace");
    }
    tally("plan TIGHT --installments 2 --first 2070-09-09 --grace 3");
    authorize("TIGHT", "");
    has(output(), "grace days are 3", "up to 11");
    on_closed("09-08");
    sent.first = collect("09-08", WEEKLY "; TIGHT 4500");
    type_in(ROUTING " 4242424");
    tally_exits(6, "debit authorize ZED --first 2070-09-16");
    has(output(), "settles on 2070-09-09");
    on("09-10");
    type_in(ROUTING " 4242424");
    tally("debit authorize ZED");
    on("09-11");
    bank_file(
        returns(ANSWER(at(sent.first, "ZED"), "R02"), ANSWER(at(sent.first, "TIGHT"), "R02")));
    has(output(), "earlier account");
    on_closed("09-15");
    sent.second = collect("09-15", WEEKLY);
    same(text(sent.second, "ZED.account"), "4242424");
    same(fields(tally("debit list ZED"), "debits.0.state debits.0.code"), "returned R02");
    return sent;
}

static int64_t unauthorized_returns(void)
{
    return number(tally("debit list"), "return_rates.0.returns");
}

/* After two equal debits, a statement's R10 does not tell which one came back. */
static void doubtful_returns(struct weeks sent)
{
    const struct tl_json *of_ann;
    int64_t unauthorized;

    on("09-18");
    bank_file(statement(
        today(), "-5000 ACH RETURN R10 PAYER ANN MULLER; -5100 ACH RETURN R10 PAYER HAL MULLER"));
    of_ann = find(inbox(), "amount_minor", "-5000");
    same(list(at(of_ann, "candidates"), "reason"),
         "takes back the payment of 2070-09-16; takes back the payment of 2070-09-09");
    collect("09-22", "ZED 5200; IDA 5300; TWIN 5000");
    has(why_waiting("ANN"), IN_DOUBT);
    has(why_waiting("HAL"), IN_DOUBT);
    unauthorized = unauthorized_returns();
    tally("bank assign %s --candidate 1", text(of_ann, "entry"));
    tally("bank undo %s", text(of_ann, "entry"));
    tally("bank debit --out outbox");
    same(states("ANN"), "posted -; posted -");
    tally("bank assign %s --candidate 2", text(of_ann, "entry"));
    same(states("ANN"), "returned R10; posted -");
    same_number(unauthorized_returns(), unauthorized + 1);
    on("09-23");
    write_file("returns.ach",
               returns(ANSWER(at(sent.first, "HAL"), "R10"), ANSWER(at(sent.second, "IDA"), "R01"),
                       ANSWER(at(sent.second, "TWIN"), "R01"),
                       ANSWER(at(sent.second, "ANN"), "R10")));
    tally_prints(0, "bank returns.ach");
    lacks(replace(format("\n%s", said()), "\ndebits posted: 3; reversed: 3\n", ""),
          "debits posted");
    same(text(only(waiting_returns()), "reason"),
         "it may be the return that a person assigned to another debit");
    tally("bank aside %s", text(only(waiting_returns()), "entry"));
    owed("ANN 15000; HAL 15300; IDA 10600; TWIN 10000");
}

/* The statement has an account and few words; the return file has the company's id. */
static void both_files(struct weeks sent)
{
    const char *asked;

    on("09-24");
    write_file("returns.ach", returns(ANSWER(at(sent.first, "IDA"), "R10")));
    write_file(
        "rows.csv",
        statement(
            today(),
            "-5300 RETURNED ITEM; -5000 RETURNED ITEM; -5300 ACH RETURN R10 PAYER IDA MULLER"));
    write_file("other.sta", ":20:S1\n:25:55501234\n:28C:1\n:60F:C700923USD0,00\n"
                            ":61:700924D1,00NCHGNONREF\n:62F:D700924USD1,00\n");
    tally_exits(2, "bank other.sta --account usd");
    has(output(), "another account");
    tally("bank returns.ach rows.csv other.sta --account usd");
    tally("bank returns.ach");
    none(waiting_returns());
    owed("IDA 15900; TWIN 10000");
    on_closed("10-01");
    asked = list(where(tally("work"), "kind", "debit"), "number");
    has(asked, "ZED");
    lacks(asked, "IDA", "TIGHT", "HAL");
}

static void each_answer_counts_once_and_its_code_decides(void **state)
{
    const struct tl_json *sent;
    struct weeks weeks;

    (void)state;
    debiting_start(NULL);
    sent = first_debits();
    first_returns(sent);
    retries();
    second_debits(sent);
    sepa();
    weeks = new_account();
    doubtful_returns(weeks);
    both_files(weeks);
    none(tally("decisions --type VIOLATION"));
}

/* The bank may add up a payer's returns, or a day's, before any file names them. */
static void one_entry_returns_several_debits(void **state)
{
    const char *amounts = "A1 5000; A2 6100; B 7300; C 8700; D 9900";
    const struct tl_json *sent;

    (void)state;
    debiting_start(NULL);
    debts("A1 5000 Ann Archer; A2 6100 Ann Archer", (struct debt_kind){.customer = "ANN"});
    debts("B 7300; C 8700; D 9900", (struct debt_kind){0});
    plan_each(amounts, 1, "06-10");
    EACH (row, table("ANN; B; C; D", "name"))
        authorize(text(row, "name"), "");
    sent = collect("06-09", amounts);
    on("06-12");
    bank_file(statement(today(), "-11100 ACH RETURN ANN ARCHER; -17200 ACH RETURN"));
    same(list(inbox(), "reason"), "only the amount ties this return to a payment");
    owed("A1 5000; A2 6100; B 0; D 0");
    tally("bank assign %s --candidate 1", text(only(inbox()), "entry"));
    bank_file(returns(ANSWER(at(sent, "A2"), "R01"), ANSWER(at(sent, "B"), "R01")));
    owed("A1 5000; A2 6100; B 7300; C 0; D 9900");
    same(states("B"), "returned R01");
    none(inbox());
}

/* No run has posted the debits when staff enter them.  C's was entered before its day. */
static void a_debit_may_be_entered_before_it_posts(void **state)
{
    (void)state;
    debiting_start(NULL);
    debts("A1 9000; A2 12200", (struct debt_kind){.customer = "ANN"});
    debts("B 14600; C 17400", (struct debt_kind){0});
    EACH (row, table("A2; B; C", "name")) {
        plan(text(row, "name"), 2, "06-10", "");
        authorize(text(row, "name"), "");
    }
    collect("06-09", "A2 6100; B 7300; C 8700");
    tally("pay C 87");
    on("06-11");
    tally("pay B 73");
    tally_exits(6, "pay ANN 61 --method transfer");
    tally("pay ANN 61 --method direct_debit");
    tally_prints(0, "bank debit --out outbox");
    has(said(), "an equal payment was recorded");
    owed("A1 9000; A2 6100; B 7300; C 0");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(each_answer_counts_once_and_its_code_decides),
                                       MEMBER_TEST(one_entry_returns_several_debits),
                                       MEMBER_TEST(a_debit_may_be_entered_before_it_posts)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
