/* What posts and what waits, by the text and amount of a bank line. */
#include "bank_world.h"
#include "gen.h"

#include "bank/bank_session.h"
#include "base/pay_reference.h"
#include "records/register_markers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

static struct tl_bank_items all;

static void customers(void)
{
    all = world_new();
    (void)world_debt(&all, "INV-1001", "C1", "Alder Cafe LLC", 120000);
    (void)world_debt(&all, "INV-1002", "C1", "Alder Cafe LLC", 90000);
    (void)world_debt(&all, "INV-1003", "C1", "Alder Cafe LLC", 30100);
    (void)world_debt(&all, "INV-1004", "C2", "Birch Tools Inc", 25000);
    (void)world_debt(&all, "INV-1005", "C2", "Birch Tools Inc", 25000);
    (void)world_debt(&all, "INV-1006", "C2", "Birch Tools Inc", 0);
    (void)world_debt(&all, "RE-2024-007", "K7", "Müller & Söhne GmbH", 64012);
    (void)world_debt(&all, "000815", "P1", "John A. Smith", 7700);
    (void)world_debt(&all, "000816", "P2", "Ann Lee", 8800);
    (void)world_debt(&all, "000817", "P3", "Ann Lee", 9900);
    (void)world_debt(&all, "INV-1010", "C4", "Dogwood Florists International Ltd", 31415);
    (void)world_debt(&all, "INV-1011", "C5", "Alder Cafe 2 LLC", 90000);
    (void)world_debt(&all, "INV-1012", "C6", "Elm Print", 25000);
    world_debt(&all, "INV-1013", "C7", "Fir Foods", 4242)->disputed = true;
    world_debt(&all, "INV-1014", "C8", "Hazel Motors", 5000)->currency = 978;
    (void)world_debt(&all, "L-77", "", "", 1100);
    (void)world_debt(&all, "L-78", "", "", 2200);
    (void)world_debt(&all, "2026", "C9", "Gum Supply", 55500);
    (void)world_debt(&all, "INV-1020", "C10", "Rapid Refund LLC", 6100);
    (void)world_debt(&all, "4111111111114321", "P4", "Ida Quill", 47100);
    (void)world_debt(&all, "4111111111118765", "P4", "Ida Quill", 47100);
    (void)world_debt(&all, "INV-1021", "C11", "Northern Virginia Roofing LLC", 51500);
    (void)world_debt(&all, "INV-1022", "C12", "Juniper Valley Supply", 1300);
    (void)world_debt(&all, "INV-1023", "C13", "Kapok Heating Co", 3400);
    (void)world_debt(&all, "INV-1024", "C14", "Kapok Heating Contractors", 3500);
    (void)world_debt(&all, "INV-1025", "C15", "Larchwood Mill", 3600);
    (void)world_debt(&all, "INV-1026", "C16", "Larchwood Mill and Sons", 3700);
    (void)world_debt(&all, "INV-1027", "C17", "Southern Maryland Paving", 3700);
    world_debt(&all, "credit-CM-17-9f3c01ab", "C1", "Alder Cafe LLC", 0)->credit_minor = 7500;
    all.debts.debt[all.debts.count - 1u].is_credit = true;
}

static const char *outcome_of(const struct tl_bank_item *item)
{
    static char text[400];
    size_t len = 0;

    if (item->state != TL_ITEM_POSTING)
        return tl_item_reason_words(item->chosen.reason);
    for (size_t i = 0; i < item->chosen.count; i++)
        len += (size_t)snprintf(text + len, sizeof text - len, "%s%s=%lld", i > 0 ? " " : "",
                                all.debts.debt[item->chosen.share[i].debt].number,
                                (long long)item->chosen.share[i].minor);
    return text;
}

static void check(const struct tl_bank_item *item, const char *wanted)
{
    if (strstr(outcome_of(item), wanted) == NULL ||
        (item->state == TL_ITEM_POSTING && strcmp(outcome_of(item), wanted) != 0))
        fail_msg("'%s': %s, not %s", item->line.text, outcome_of(item), wanted);
}

/* long: a table of bank texts */
static void each_line_posts_or_says_why_not(void **state)
{
    static const struct {
        const char *text;
        int64_t minor;
        const char *wanted;
    } rows[] = {
        {"inv1001", 120000, "INV-1001=120000"},
        {"Invoice no. 1001", 120000, "INV-1001=120000"},
        {"payment 1003", 30100, "INV-1003=30100"},
        {"INV-1001, 1002, 1003", 240100, "INV-1001=120000 INV-1002=90000 INV-1003=30100"},
        {"inv 1001/1002", 210000, "INV-1001=120000 INV-1002=90000"},
        {"INV-1001 and 1003", 150100, "INV-1001=120000 INV-1003=30100"},
        {"ALDER CAFE INV-1001/02/03", 240100, "INV-1001=120000 INV-1002=90000 INV-1003=30100"},
        {"ALDER CAFE INV 1001-1003", 240100, "INV-1001=120000 INV-1003=30100 INV-1002=90000"},
        {"ALDER CAFE INV-1001", 5000, "INV-1001=5000"},
        {"ALDER CAFE INV-1001", 130000, "INV-1001=130000"},
        {"ALDER CAFE LLC", 150100, "INV-1001=120000 INV-1003=30100"},
        {"ALDER CAFE 2", 90000, "INV-1011=90000"},
        {"MUELLER UND SOEHNE", 64012, "RE-2024-007=64012"},
        {"MULLER SOHNE Rechnung 2024/007 Teilzahlung", 100, "RE-2024-007=100"},
        {"RG RE2024007", 64012, "RE-2024-007=64012"},
        {"SMITH, JOHN acct 815", 1000, "000815=1000"},
        {"ORIG CO NAME:DOGWOOD FLORISTS DESCR:PAYABLES", 31415, "INV-1010=31415"},
        {"DOGWOOD FLORISTS SUPPLY INC", 31415, "names no customer"},
        {"NORTHERN VIRGINIA PLUMBING", 51500, "names no customer"},
        {"NORTHERN VIRGINIA ROOF NOVEMBER", 51500, "INV-1021=51500"},
        {"NORTHERN VIRGINIA RO INV 1021", 100, "INV-1021=100"},
        {"NORTHERN VIRGINIA R", 51500, "INV-1021=51500"},
        {"KAPOK HEATING CO", 3400, "several customers"},
        {"KAPOK HEATING INC", 3400, "INV-1023=3400"},
        {"LARCHWOOD MILL A", 3600, "several customers"},
        {"LARCHWOOD MILL", 3600, "INV-1025=3600"},
        {"SOUTHERN MARYLAN", 3700, "has cut the name off"},
        {"SOUTHERN MARYLAND PAVING", 3700, "INV-1027=3700"},
        {"ZELLE FROM JOHN B SMITH", 7700, "another middle initial"},
        {"SMITH, JOHN B", 7700, "another middle initial"},
        {"NORTHERN VIRGINIA ACH CREDIT", 51500, "INV-1021=51500"},
        {"DOGWOOD FLORISTS ORIG CO ID:7", 31415, "INV-1010=31415"},
        {"ZELLE FROM JOHN A SMITH", 7700, "000815=7700"},
        {"ZELLE FROM JOHN SMITH", 7700, "000815=7700"},
        {"ANN LEE 000817", 100, "000817=100"},
        {"FIR FOODS INV-1013", 4242, "INV-1013=4242"},
        {"IDA QUILL ACCT XXXX8765", 47100, "4111111111118765=47100"},
        {"TRANSFER XXXX8765", 47100, "names no customer"},
        {"L-77 L-78", 3300, "L-77=1100 L-78=2200"},
        {"INV-1001", 5000, "neither amount nor name"},
        {"ELM PRINT INV-1004", 25000, "different customers"},
        {"INV-1001 INV-1004", 145000, "different customers"},
        {"ALDER CAFE INV-1001 INV-1002", 200000, "do not add up"},
        {"ALDER CAFE INV-1001", 90000, "another invoice of the customer"},
        {"ALDER CAFE INV-1003", 100000, "far more"},
        {"ALDER CAFE INV-1099", 90000, "do not have yet"},
        {"ALDER CAFE INV-1003 1099", 35000, "do not have yet"},
        {"ALDER CAFE", 1234, "no open invoice fits"},
        {"BIRCH TOOLS", 25000, "several invoices"},
        {"BIRCH TOOLS INV-1006", 25000, "is closed"},
        {"ANN LEE", 8800, "several customers"},
        {"FIR FOODS", 4242, "disputed"},
        {"HAZEL MOTORS INV-1014", 5000, "another currency"},
        {"PAYMENT 1012", 25000, "many debts have the amount"},
        {"REMOTE ONLINE DEPOSIT # 1001", 120000, "names no customer"},
        {"ALDER CAFE DESC DATE:1001", 123, "no open invoice fits"},
        {"B/O: ALDER CAFE 1001 MAIN ST ALBANY", 123, "no open invoice fits"},
        {"B/O: ALDER CAFE 1001 W 5TH AVE", 123, "no open invoice fits"},
        {"ALDER CAFE INV 1001 MAIN ST", 123, "INV-1001=123"},
        {"ALDER CAFE 1001 20 MAIN ST", 123, "INV-1001=123"},
        {"GUM SUPPLY NOV 2026", 123, "no open invoice fits"},
        {"GUM SUPPLY NOVEMBER 3, 2026", 123, "no open invoice fits"},
        {"GUM SUPPLY NOV INV 2026", 123, "2026=123"},
        {"ALDER CAFE RMR*IV*1001**1200.00\\RMR*IV*1002**900.00", 210000,
         "INV-1001=120000 INV-1002=90000"},
        {"ALDER CAFE RMR*IV*1001*PI*50.00*1200.00", 5000, "INV-1001=5000"},
        {"ALDER CAFE RMR*IV*1001*PI*100.00\\RMR*IV*1002*PI*800.00*900.00", 90000,
         "INV-1001=10000 INV-1002=80000"},
        {"ALDER CAFE RMR*IV*1099*PI*100.00\\RMR*IV*1002*PI*800.00*900.00", 90000,
         "do not have yet"},
        {"ALDER CAFE RMR*IV*1001**900.00\\RMR*IV*1002**1200.00", 210000, "states more"},
        {"ALDER CAFE RMR*IV*1001**1200\\RMR*IV*1002**850", 210000, "states do not add up"},
        {"ALDER CAFE RMR*IV*1001**1200\\RMR*IV*1001**1200", 240000, "states more"},
        {"ALDER CAFE RMR*IV*1001**1200\\RMR*IV*1004**250", 145000, "different customers"},
        {"ALDER CAFE INV-1003 RMR*IV*1001**301", 30100, "states no amount"},
        {"ALDER CAFE RMR*IV*1001\\RMR*IV*1002\\", 210000, "INV-1001=120000 INV-1002=90000"},
        {"ALDER CAFE RMR*PO*1001**900.00", 90000, "INV-1002=90000"},
        {"ALDER CAFE RMR*IV*DM-1001**5.00", 500, "do not have yet"},
        {"RMR*IV*1001**50.00", 5000, "neither amount nor name"},
        {"RMR|OI|1001||1150~ADX|-50|04~ TRN 88", 115000, "INV-1001=115000"},
        {"ALDER CAFE INV 1001 $1,150.00; 1002 AMT 900.00", 205000,
         "INV-1001=115000 INV-1002=90000"},
        {"ALDER CAFE INV-1001 900.00 INV-1002 1200.00", 210000, "states more"},
        {"ALDER CAFE INV-1001 1200.00", 120000, "INV-1001=120000"},
        {"ALDER CAFE INV-1001 10.12.2026 INV-1002 11.12.2026", 210000,
         "INV-1001=120000 INV-1002=90000"},
        {"ALDER CAFE INV-1001 INV-1002 CM-17", 202500, "INV-1001=120000 INV-1002=82500"},
        {"ALDER CAFE INV-1001 INV-1002 CM-17", 202000, "do not add up"},
        {"ALDER CAFE INV-1001 INV-1002", 202500, "do not add up"},
        {"ALDER CAFE RMR*IV*1001**1200\\RMR*IV*1002**50\\RMR*CM*CM-17**-75", 117500,
         "INV-1001=117500"},
        {"ALDER CAFE RMR*IV*1001**1200\\RMR*CM*CM-17**-80", 112000, "does not have"},
        {"ALDER CAFE INV 1001 LESS CREDIT MEMO 17", 112500, "INV-1001=112500"},
        {"ALDER CAFE RMR*IV*1001**1200\\RMR*CM*17**-75", 112500, "INV-1001=112500"},
        {"ALDER CAFE $1,200.00 INV-1001 900.00 INV-1002 300.00 INV-1003", 240000,
         "INV-1001=120000 INV-1002=90000 INV-1003=30000"},
        {"ALDER CAFE", 29498, "INV-1003=29498"},
        {"ALDER CAFE", 29799, "INV-1003=29799"},
        {"ALDER CAFE", 29197, "no open invoice fits"},
        {"ALDER CAFE", 88200, "no open invoice fits"},
        {"WIRE ALDER CAFE", 29498, "may have kept a fee"},
        {"ORIG CO NAME:JUNIPER VALLEY S ORIG ID:7", 1300, "INV-1022=1300"},
        {"REMOTE DEPOSIT CHECK 1001", 120000, "names no customer"},
        {"TRANSFER FROM SAV ...1001", 120000, "names no customer"},
        {"ELM PRINT VENDOR REFUND", 25000, "like a refund"},
        {"ELM PRINT Refund inv 1012", 100, "like a refund"},
        {"ELM PRINT DESCR:VENDREFUND", 123, "like a refund"},
        {"MULLER SOHNE Rückerstattung", 64012, "like a refund"},
        {"ELM PRINT VENDOR PMT", 25000, "INV-1012=25000"},
        {"RAPID REFUND LLC", 6100, "INV-1020=6100"},
        {"RAPID REFUND LLC REFUND", 6100, "like a refund"},
        {"WIRE 1001.00", 120000, "names no customer"}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct tl_bank_item *item;

        customers();
        item = world_line(&all, rows[i].text, rows[i].minor, 1);
        world_match(&all);
        check(item, rows[i].wanted);
        tl_items_free(&all);
    }
}

static void a_credit_memo_is_taken_off_once(void **state)
{
    const struct tl_bank_item *item[2];

    (void)state;
    customers();
    item[0] = world_line(&all, "ALDER CAFE INV-1001 CM-17", 112500, 2);
    item[1] = world_line(&all, "ALDER CAFE INV-1002 CM-17", 82500, 1);
    world_match(&all);
    check(item[0], "INV-1001=112500");
    check(item[1], "do not add up");
    tl_items_free(&all);
}

static void a_set_is_all_as_billed_or_all_with_fees(void **state)
{
    static const int64_t billed[] = {41017, 52233, 63541, 77719, 88903, 99187, 131371};
    static const struct {
        const char *text;
        int64_t minor;
        size_t shares;
    } rows[] = {{"OAK", 41017 + 63541 + 77719, 3},
                {"OAK", 41017 + 63541 + 77719 + 4500, 3},
                {"OAK", 41017 + 63541 + 77719 + 1500, 0},
                {"OAK", 553971 - 52233, 6},
                {"WIRE OAK", 52233, 1}};

    (void)state;
    for (size_t i = 0; i < TL_COUNT(rows); i++) {
        const struct tl_bank_item *item;
        char text[40];

        all = world_new();
        for (size_t k = 0; k < TL_COUNT(billed); k++)
            world_debt(&all, "", "C1", "Oak Mill", billed[k] + 1500)->own_minor = 1500;
        TL_FORMAT(text, "%s MILL", rows[i].text);
        item = world_line(&all, text, rows[i].minor, 1);
        world_match(&all);
        assert_int_equal(item->chosen.count, rows[i].shares);
        tl_items_free(&all);
    }
}

/* Invoices are of $300 to $6,000, and amounts of $300 to $15,000. */
static void few_unrelated_amounts_post(void **state)
{
    struct gen gen = gen_seed(88);

    (void)state;
    for (int64_t unit = 1; unit <= 100; unit *= 100)
        for (size_t debts = 6; debts <= 16; debts += 5) {
            size_t posted = 0;

            for (size_t i = 0; i < 3000; i++) {
                const struct tl_bank_item *item;

                all = world_new();
                for (size_t k = 0; k < debts; k++)
                    (void)world_debt(&all, "", "C1", "Oak Mill",
                                     (30000 + (int64_t)gen_below(&gen, 570000)) / unit * unit);
                item = world_line(&all, "OAK MILL",
                                  (30000 + (int64_t)gen_below(&gen, 1470000)) / unit * unit, 1);
                world_match(&all);
                posted += item->state == TL_ITEM_POSTING;
                tl_items_free(&all);
            }
            assert_in_range(posted, 0, 30);
        }
}

static void a_text_that_is_not_read_in_full_says_so(void **state)
{
    static const struct {
        const char *start;
        const char *piece;
        size_t count;
        int64_t minor;
        const char *wanted;
    } rows[] = {{"ALDER CAFE INV-1001", " word", 2000, 120000, "INV-1001=120000"},
                {"ALDER CAFE INV-1001", " word", 2000, 90000, "too long"},
                {"ALDER CAFE INV-1001", " word", 2000, 210000, "too long"},
                {"ALDER CAFE", " word", 2000, 90000, "too long"},
                {"PAYMENT", " word", 2000, 90000, "too long"},
                {"ALDER CAFE", " for 1001", 450, 210000, "too long"}};
    static char text[12000];

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        size_t len = (size_t)snprintf(text, sizeof text, "%s", rows[i].start);
        const struct tl_bank_item *item;

        for (size_t k = 0; k < rows[i].count; k++)
            len += (size_t)snprintf(text + len, sizeof text - len, "%s", rows[i].piece);
        (void)snprintf(text + len, sizeof text - len, " and 1002");
        customers();
        item = world_line(&all, text, rows[i].minor, 1);
        world_match(&all);
        check(item, rows[i].wanted);
        tl_items_free(&all);
    }
}

static void a_reference_posts_any_amount_and_a_typo_none(void **state)
{
    char reference[TL_PAY_REFERENCE_TEXT];
    const struct tl_bank_item *item[4];

    (void)state;
    customers();
    (void)tl_pay_reference(reference, &all.debts.debt[1].id);
    item[0] = world_line(&all, reference, 1000, 4);
    item[1] = world_line(&all, reference, 100000, 3);
    item[2] = world_line(&all, reference, 30100, 2);
    reference[6] = reference[6] == '1' ? '2' : '1';
    item[3] = world_line(&all, reference, 1000, 1);
    world_match(&all);
    check(item[0], "INV-1002=1000");
    check(item[1], "INV-1002=89000 INV-1001=11000");
    check(item[2], "INV-1003=30100");
    check(item[3], "names no customer");
    tl_items_free(&all);
}

static void an_installment_goes_to_every_debt_of_the_plan(void **state)
{
    char reference[TL_PAY_REFERENCE_TEXT];
    const struct tl_bank_item *item;

    (void)state;
    customers();
    for (size_t i = 0; i < 2; i++) {
        all.debts.debt[i].in_plan = true;
        all.debts.debt[i].part_minor = all.debts.debt[i].open_minor / 10;
    }
    item = world_line(&all, tl_pay_reference(reference, &all.debts.debt[0].id), 21000, 1);
    world_match(&all);
    check(item, "INV-1001=12000 INV-1002=9000");
    tl_items_free(&all);
}

static void listed(size_t debt, int64_t fall, int32_t days_ago)
{
    for (size_t i = TL_FALLS - 1u; i > 0; i--)
        all.debts.debt[debt].fall[i] = all.debts.debt[debt].fall[i - 1u];
    all.debts.debt[debt].listed = true;
    all.debts.debt[debt].open_minor -= fall;
    all.debts.debt[debt].fall[0].minor = fall;
    all.debts.debt[debt].fall[0].on = TODAY - days_ago;
}

static void lists_confirm_and_contradict(void **state)
{
    const struct tl_bank_item *item[8];
    bool paused[32] = {false};

    (void)state;
    customers();
    all.debts.first_list_on = TODAY - 40;
    all.debts.last_list_on = TODAY - 3;
    all.debts.complete_on = TODAY - 10;
    listed(10, 31415, 3);
    listed(3, 0, 3);
    listed(4, 25000, 3);
    listed(0, 0, 3);
    listed(6, 0, 3);
    all.debts.debt[6].known_on = TODAY - 3;
    item[0] = world_line(&all, "CHECK 88", 31415, 5);
    item[1] = world_line(&all, "BIRCH TOOLS", 25000, 12);
    item[2] = world_line(&all, "ALDER CAFE INV-1001", 120000, 12);
    item[3] = world_line(&all, "MULLER SOHNE RE-2024-007", 64011, 5);
    item[4] = world_line(&all, "ELM PRINT INV-0999", 25000, 41);
    item[5] = world_line(&all, "BIRCH TOOLS", 777, 12);
    listed(7, 5000, 3);
    item[6] = world_line(&all, "JOHN SMITH 000815", 2700, 4);
    (void)world_line(&all, "ELM PRINT", 1234, 12);
    item[7] = world_line(&all, "RETURNED ITEM ELM PRINT", -1234, 1);
    world_match(&all);
    check(item[0], "INV-1010=31415");
    check(item[1], "INV-1005=25000");
    check(item[2], "do not show this payment");
    check(item[3], "may already include");
    check(item[4], "before your first list");
    check(item[5], "no open invoice");
    check(item[6], "may or may not include");
    check(item[7], "a later list will settle it");
    tl_items_pauses(&all, paused);
    for (size_t i = 0; i < all.debts.count; i++)
        assert_int_equal(paused[i], i == 0 || i == 6 || i == 7 || i == 12);
    tl_items_free(&all);
}

static void a_list_does_not_make_own_money_a_payment(void **state)
{
    static const char *const texts[] = {"Online Transfer from SAV ...4321", "INTEREST PAYMENT",
                                        "TRANSFER FROM CHK 4321", "LOAN ADVANCE"};

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        const struct tl_bank_item *item;

        customers();
        listed(10, 31415, 3);
        item = world_line(&all, texts[i], 31415, 5);
        world_match(&all);
        check(item, "your own money");
        tl_items_free(&all);
    }
}

static void with_lists(void)
{
    customers();
    all.debts.first_list_on = TODAY - 40;
    all.debts.last_list_on = TODAY - 3;
    all.debts.complete_on = TODAY - 10;
}

static void what_a_list_may_have_shown_waits(void **state)
{
    static const struct {
        size_t debt;
        int64_t fall;
        int32_t list_ago;
        int32_t booked_ago;
        const char *text;
        int64_t minor;
        const char *wanted;
    } rows[] = {{0, 10000, 3, 1, "ALDER CAFE INV-1001", 10000, "list may already show"},
                {0, 10000, 15, 1, "ALDER CAFE INV-1001", 10000, "list may already show"},
                {0, 10000, 16, 1, "ALDER CAFE INV-1001", 10000, "INV-1001=10000"},
                {0, 10000, 3, 1, "ALDER CAFE INV-1001", 20000, "INV-1001=20000"},
                {0, 25000, 3, 1, "ALDER CAFE INV-1001", 10000, "list may already show"},
                {0, 25000, 16, 1, "ALDER CAFE INV-1001", 10000, "INV-1001=10000"},
                {0, 20000, 9, 1, "ALDER CAFE INV-1001", 10000, "list may already show"},
                {0, 120000, 3, 1, "ALDER CAFE INV-1001", 120000, "list may already show"},
                {0, 120000, 3, 1, "ALDER CAFE", 120000, "list may already show"},
                {3, 25000, 3, 1, "BIRCH TOOLS", 25000, "list may already show"},
                {1, 30100, 3, 5, "ALDER CAFE INV-1003", 30100, "list may already show"},
                {12, 25000, 3, 1, "BIRCH TOOLS INV-1004", 25000, "INV-1004=25000"},
                {0, 10000, 14, 12, "ALDER CAFE INV-1001", 10000, "INV-1001=10000"}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct tl_bank_item *item;

        with_lists();
        listed(rows[i].debt, rows[i].fall, rows[i].list_ago);
        item = world_line(&all, rows[i].text, rows[i].minor, rows[i].booked_ago);
        world_match(&all);
        check(item, rows[i].wanted);
        if (item->state == TL_ITEM_WAITING) {
            assert_int_equal(item->candidate[0].listed_on, TODAY - rows[i].list_ago);
            assert_int_equal(item->candidate[0].share[0].debt, rows[i].debt);
            assert_int_equal(item->candidate[1].listed_on, 0);
        } else { /* only a complete list settles it as the same money */
            assert_int_equal(tl_item_paid_on(item), TODAY - (rows[i].booked_ago > 10 ? 14 : 1));
        }
        tl_items_free(&all);
    }
}

static void a_return_finds_a_payment_where_the_list_has_it(void **state)
{
    struct tl_bank_item *item;

    (void)state;
    with_lists();
    listed(1, 30100, 3);
    item = world_line(&all, "ALDER CAFE INV-1003", 30100, 2);
    world_match(&all);
    tl_item_post(&all, item, item->candidate[0]);
    item = world_line(&all, "RETURNED ITEM INV-1003", -30100, 1);
    tl_items_index(&all);
    tl_items_match(&all);
    check(item, "INV-1002=30100");
    tl_items_free(&all);
}

static void weekly_installments_post_beside_weekly_lists(void **state)
{
    const struct tl_bank_item *item[4];

    (void)state;
    with_lists();
    listed(0, 10000, 10);
    listed(0, 10000, 3);
    item[0] = world_line(&all, "ALDER CAFE INV-1001", 10000, 11);
    item[1] = world_line(&all, "ALDER CAFE INV-1001", 10000, 4);
    /* The decrease is another receipt's, which comes later in the file. */
    listed(3, 25000, 3);
    item[2] = world_line(&all, "BIRCH TOOLS INV-1005", 25000, 5);
    item[3] = world_line(&all, "BIRCH TOOLS INV-1004", 25000, 4);
    world_match(&all);
    check(item[0], "INV-1001=10000");
    check(item[1], "INV-1001=10000");
    check(item[2], "INV-1005=25000");
    check(item[3], "INV-1004=25000");
    tl_items_free(&all);
}

static void the_amount_alone_decides_nothing_else(void **state)
{
    static const struct {
        const char *first;
        const char *first_wanted;
        const char *then; /* comes in a later file */
        int64_t minor;
        const char *wanted;
    } rows[] = {
        {"ZELLE FROM JOE BLOW", "names no customer", "DOGWOOD FLORISTS INV-1010", 777,
         "INV-1010=777"},
        {"ZELLE FROM JOE BLOW", "names no customer", "RETURN JOE BLOW", -777, "never posted"},
        {"MOBILE DEPOSIT 7", "INV-1010=777", "DOGWOOD FLORISTS INV-1010", 777, "without a name"},
        {"MOBILE DEPOSIT 7", "INV-1010=777", "RETURN JOE BLOW", -777, "only the amount ties"},
        {"MOBILE DEPOSIT 7", "INV-1010=777", "RETURN INV-1010", -777, "INV-1010=777"}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct tl_bank_item *item;

        with_lists();
        listed(10, 777, 3);
        item = world_line(&all, rows[i].first, 777, 5);
        world_match(&all);
        check(item, rows[i].first_wanted);
        item = world_line(&all, rows[i].then, rows[i].minor, 3);
        tl_items_index(&all);
        tl_items_match(&all);
        check(item, rows[i].wanted);
        tl_items_free(&all);
    }
}

static void each_decrease_is_one_payment_oldest_first(void **state)
{
    const struct tl_bank_item *item[5];

    (void)state;
    with_lists();
    for (int32_t i = 0; i < 5; i++) {
        listed(0, 10000, 31 - 7 * i);
        item[i] = world_line(&all, "ALDER CAFE INV-1001", 10000, 29 - 7 * i);
    }
    world_match(&all);
    for (int32_t i = 0; i < 4; i++) {
        check(item[i], "INV-1001=10000");
        assert_int_equal(tl_item_paid_on(item[i]), TODAY - 31 + 7 * i);
    }
    check(item[4], "a later list will settle it");
    assert_int_equal(all.debts.debt[0].open_minor, 70000);
    tl_items_free(&all);
}

static void an_old_payment_stays_while_a_newer_one_waits(void **state)
{
    (void)state;
    for (int waits = 0; waits < 2; waits++) {
        const struct tl_bank_item *item;

        customers();
        all.first_on = TODAY - 40;
        (void)world_line(&all, "ACH ALDER CAFE INV-1001", 30000, 20);
        (void)world_line(&all, "MOBILE DEPOSIT", waits ? 30000 : 29999, 4);
        item = world_line(&all, "RETURNED CHECK ALDER CAFE", -30000, 1);
        world_match(&all);
        check(item, waits ? "a receipt or deposit that waits" : "INV-1001=30000");
        tl_items_free(&all);
    }
}

static void a_return_goes_by_its_check_number(void **state)
{
    static const struct {
        const char *text;
        const char *field;
        int64_t minor;
        const char *wanted;
    } rows[] = {{"RETURNED ITEM", "9999", 7700, "check number differs"},
                {"RETURNED ITEM CHECK 9999", "", 7700, "check number differs"},
                {"RETURNED ITEM", "000883", 7700, "000815=7700"},
                {"RETURNED ITEM JOHN SMITH", "883", 7700, "000815=7700"},
                {"RETURNED ITEM ELM PRINT", "883", 7700, "different payments"},
                {"RETURNED CHECK 77.00", "", 7700, "000815=7700"},
                {"RETURNED CHECK NO. 7002", "", 5000, "INV-1004=5000"},
                {"RETURNED CHECK 7002 ALDER CAFE", "", 5000, "check number differs"}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct tl_bank_item *item;

        customers();
        all.first_on = TODAY - 40;
        world_line(&all, "JOHN SMITH 000815", 7700, 3)->line.check = "883";
        (void)world_line(&all, "CHECK 7001 ALDER CAFE INV-1001", 5000, 3);
        (void)world_line(&all, "CHECK 7002 BIRCH TOOLS INV-1004", 5000, 3);
        item = world_line(&all, rows[i].text, -rows[i].minor, 1);
        item->line.check = rows[i].field;
        world_match(&all);
        check(item, rows[i].wanted);
        tl_items_free(&all);
    }
}

static void a_return_waits_with_its_payment(void **state)
{
    const struct tl_bank_item *item[4];

    (void)state;
    with_lists();
    all.first_on = TODAY - 40;
    all.debts.first_list_on = TODAY - 20;
    listed(0, 10000, 3);
    item[0] = world_line(&all, "ALDER CAFE INV-1001", 10000, 2);
    item[1] = world_line(&all, "RETURNED ITEM", -10000, 1);
    item[2] = world_line(&all, "MOBILE DEPOSIT 7", 31415, 14);
    item[3] = world_line(&all, "RETURNED ITEM ELM PRINT", -31415, 12);
    world_match(&all);
    for (size_t i = 0; i < 4; i++)
        assert_int_equal(item[i]->state, TL_ITEM_WAITING);
    assert_int_equal(item[1]->candidate[0].listed_on, TODAY - 3);
    tl_items_free(&all);
}

static void a_deposit_pays_the_invoices_that_fell_together(void **state)
{
    (void)state;
    for (int32_t ago = 1; ago <= 5; ago += 4) {
        const struct tl_bank_item *item;

        with_lists();
        listed(0, 120000, 3);
        listed(2, 30100, 3);
        item = world_line(&all, "MOBILE DEPOSIT 7", 150100, ago);
        world_match(&all);
        check(item, "INV-1001=120000 INV-1003=30100");
        assert_int_equal(tl_item_paid_on(item), TODAY - (ago < 3 ? 3 : ago));
        tl_items_free(&all);
    }
}

static void the_reversal_of_a_duplicate_spares_the_good_payment(void **state)
{
    static const char *const texts[] = {"ACH REVERSAL ELM PRINT INV-1012", "REVERSAL ELM PRINT"};

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        const struct tl_bank_item *good;
        const struct tl_bank_item *back;

        customers();
        good = world_line(&all, "ELM PRINT PAYS INV-1012", 25000, 10);
        (void)world_line(&all, "ELM PRINT PAYS INV-1012", 25000, 3);
        back = world_line(&all, texts[i], -25000, 1);
        world_match(&all);
        check(back, "several payments");
        assert_false(good->reversed);
        tl_items_free(&all);
    }
}

static void a_return_takes_back_the_whole_payment_once(void **state)
{
    struct tl_bank_item *item[8];

    (void)state;
    customers();
    (void)world_line(&all, "ALDER CAFE INV-1001 1002", 210000, 20);
    item[0] = world_line(&all, "RETURNED ITEM INV-1001", -210050, 15);
    item[0]->line.original_minor = 210000;
    item[0]->format = "NACHA";
    item[1] = world_line(&all, "ACH RETURN ALDER CAFE", -210000, 14);
    item[2] = world_line(&all, "ALDER CAFE INV-1002", 90000, 13);
    item[3] = world_line(&all, "JOE BLOW", 4711, 12);
    item[4] = world_line(&all, "RETURN JOE BLOW", -4711, 11);
    item[5] = world_line(&all, "RETURNED ITEM ELM PRINT", -90000, 10);
    item[6] = world_line(&all, "ALDER CAFE", -90000, 9);
    item[7] = world_line(&all, "PAYROLL", -90000, 9);
    item[6]->line.kind = item[7]->line.kind = TL_LINE_MONEY;
    world_match(&all);
    check(item[0], "INV-1001=120000 INV-1002=90000");
    check(item[1], "reversed already");
    check(item[2], "INV-1002=90000");
    check(item[3], "it was returned");
    check(item[4], "never posted");
    check(item[5], "not its customer");
    check(item[6], "return or a refund");
    check(item[7], "equals a recent receipt");
    tl_items_free(&all);
}

static void a_payment_after_a_return_posts_although_the_list_came_first(void **state)
{
    const struct tl_bank_item *item;

    (void)state;
    customers();
    all.debts.first_list_on = TODAY - 40;
    all.debts.last_list_on = TODAY - 3;
    all.debts.complete_on = TODAY - 10;
    listed(12, 25000, 3);
    (void)world_line(&all, "ELM PRINT INV-1012", 25000, 20);
    (void)world_line(&all, "RETURNED ITEM INV-1012", -25000, 15);
    item = world_line(&all, "ELM PRINT INV-1012", 25000, 13);
    world_match(&all);
    check(item, "INV-1012=25000");
    tl_items_free(&all);
}

static void the_first_candidate_is_the_likeliest(void **state)
{
    const struct tl_bank_item *item[4];

    (void)state;
    customers();
    tl_bank_debt_alias(&all.debts, 12, TL_KEY_PAYER, "ALDER CAFE");
    item[0] = world_line(&all, "PARENT CORP INV-1001 INV-1004", 145000, 4);
    item[1] = world_line(&all, "MULLER SOHNE INV-1010", 64012, 3);
    item[2] = world_line(&all, "BIRCH TOOLS INV-01004/1005", 47000, 2);
    item[3] = world_line(&all, "ALDER CAFE 2 LLC", 90000, 1);
    world_match(&all);
    assert_int_equal(item[0]->candidate[0].count, 2);
    assert_int_equal(item[1]->candidate[0].share[0].debt, 6);
    assert_int_equal(item[2]->candidate[0].count, 2);
    check(item[2], "do not add up");
    check(item[3], "INV-1011=90000");
    tl_items_free(&all);
}

/* Customers pay with their own name, and get a digit of the number wrong at times. */
static void a_typo_never_posts_to_another_customer(void **state)
{
    enum { CUSTOMERS = 40, DEBTS = 300 };
    size_t posted = 0;

    (void)state;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct gen gen = gen_seed(seed);
        const struct tl_bank_item *item[DEBTS];
        char text[3][64];

        all = world_new();
        for (unsigned i = 0; i < DEBTS; i++) {
            const unsigned who = (unsigned)gen_below(&gen, CUSTOMERS);
            const int64_t minor = gen_below(&gen, 2) ? 4900 : 100 + (int64_t)gen_below(&gen, 90000);

            (void)snprintf(text[0], sizeof text[0], "INV-%u", 1000 + i);
            (void)snprintf(text[1], sizeof text[1], "Shop %c%c", 'B' + who / 3, 'K' + who % 3);
            (void)world_debt(&all, text[0], text[1], text[1], minor);
            (void)snprintf(text[2], sizeof text[2], "%.20s inv %u", text[1],
                           1000 + (gen_below(&gen, 5) ? i : (unsigned)gen_below(&gen, DEBTS)));
            item[i] = world_line(&all, text[2], minor, 1);
        }
        world_match(&all);
        for (size_t i = 0; i < DEBTS; i++) {
            if (item[i]->state != TL_ITEM_POSTING)
                continue;
            posted++;
            assert_int_equal(tl_choice_sum(&item[i]->chosen), item[i]->line.amount_minor);
            for (size_t k = 0; k < item[i]->chosen.count; k++)
                assert_int_equal(all.debts.debt[item[i]->chosen.share[k].debt].party,
                                 all.debts.debt[i].party);
        }
        tl_items_free(&all);
    }
    assert_true(posted > 10 * DEBTS * 3 / 4);
}

/* Another value here would post every known entry again, or void the references on letters. */
static void identities_are_frozen(void **state)
{
    const struct tl_vault_data_key key = {{1, 2, 3}};
    struct tl_bank_line *line;
    char text[TL_ITEM_ID + 1u];
    struct tl_hash hash;

    (void)state;
    all = world_new();
    line = &world_line(&all, "Müller, INV-1001", 12345, 0)->line;
    line->bank_ref = "7";
    for (int again = 0; again < 2; again++) {
        tl_bank_line_hash(&hash, "DE02120300000000202051", line);
        tl_bank_line_id(text, &key, &hash, 1, 2);
        assert_string_equal(text, "7f06630207b64ad7b701");
        line->text = "MULLER  inv 10\n01";
    }
    assert_string_equal(tl_pay_reference(text, &(struct tl_id){{9}}), "RF37 8451 5589 6624");
    tl_items_free(&all);
}

static void an_account_is_known_in_each_notation(void **state)
{
    (void)state;
    assert_true(tl_bank_account_same("DE89370400440532013000", "37040044/0532013000"));
    assert_true(tl_bank_account_same("XXXX3000", "532013000"));
    assert_true(tl_bank_account_same("checking", "checking"));
    assert_false(tl_bank_account_same("37040044/0532013000", "37040044/0532013001"));
    assert_false(tl_bank_account_same("checking", "savings"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_line_posts_or_says_why_not),
        cmocka_unit_test(a_reference_posts_any_amount_and_a_typo_none),
        cmocka_unit_test(an_installment_goes_to_every_debt_of_the_plan),
        cmocka_unit_test(a_credit_memo_is_taken_off_once),
        cmocka_unit_test(a_set_is_all_as_billed_or_all_with_fees),
        cmocka_unit_test(few_unrelated_amounts_post),
        cmocka_unit_test(a_text_that_is_not_read_in_full_says_so),
        cmocka_unit_test(lists_confirm_and_contradict),
        cmocka_unit_test(a_list_does_not_make_own_money_a_payment),
        cmocka_unit_test(what_a_list_may_have_shown_waits),
        cmocka_unit_test(a_return_finds_a_payment_where_the_list_has_it),
        cmocka_unit_test(weekly_installments_post_beside_weekly_lists),
        cmocka_unit_test(the_amount_alone_decides_nothing_else),
        cmocka_unit_test(each_decrease_is_one_payment_oldest_first),
        cmocka_unit_test(an_old_payment_stays_while_a_newer_one_waits),
        cmocka_unit_test(a_return_goes_by_its_check_number),
        cmocka_unit_test(a_return_waits_with_its_payment),
        cmocka_unit_test(a_deposit_pays_the_invoices_that_fell_together),
        cmocka_unit_test(the_reversal_of_a_duplicate_spares_the_good_payment),
        cmocka_unit_test(a_return_takes_back_the_whole_payment_once),
        cmocka_unit_test(a_payment_after_a_return_posts_although_the_list_came_first),
        cmocka_unit_test(the_first_candidate_is_the_likeliest),
        cmocka_unit_test(a_typo_never_posts_to_another_customer),
        cmocka_unit_test(identities_are_frozen),
        cmocka_unit_test(an_account_is_known_in_each_notation),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
