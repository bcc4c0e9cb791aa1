/* Rules spread accounts evenly, and keep each person with one collector. */
#include "sending.h"

#include "records/records.h"
#include "workspace/inside.h"

#include "tl/staff.h"

#define DEBTS 1000

static const char *const logins[] = {"ana", "chris", "dana", "lee", "luis"};

static struct tl_db *records_db(void)
{
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    return records->db;
}

/* One customer in four has three debts, one in five speaks Spanish, and one in ten owes much. */
static void start(int debts)
{
    int customer = 0;
    const char *policy = shipped_policy();
    const char *waits = strstr(policy, "\nwaiting:");

    /* No call then waits for a reminder. */
    sending_start(format("%.*s%s", (int)(waits - policy), policy, strchr(waits + 1, '\n')));
    for (int n = 1; n <= debts;) {
        customer++;
        for (int i = 0; i < (customer % 4 == 0 ? 3 : 1) && n <= debts; i++, n++)
            invoice(n, .customer = customer, .amount = customer % 10 == 1 ? "9000.00" : "700.00",
                    .issued = days_after(FIRST_DAY, -60), .due = days_after(FIRST_DAY, -30),
                    .phone = format("312-555-%04d", customer),
                    .language = customer % 5 == 0 ? "Spanish" : "English");
    }
    load();
    morning(26, 11);
    for (size_t i = 0; i < TL_COUNT(logins); i++)
        tl_db_put(records_db(),
                  "INSERT INTO staff VALUES (?, ?, '', ?, '', x'', '', NULL, 0, x'', 0, 0, 0, 0, 0,"
                  " x'')",
                  TL_VALUES((int64_t)i + 1, logins[i], TL_STAFF_COLLECTOR));
}

static void refused(const char *line, const char *words)
{
    has(text(tally_exits(ANY_EXIT, "%s", line), ""), words);
}

static const char *in_charge(int customer)
{
    return text(tally("customer record K%d", customer), "staff");
}

static void expect_even(const struct tl_json *shown, int64_t present)
{
    same(fields(shown, "assigned waiting"), "1000 0");
    TL_EACH_ITEM (row, tl_json_get(shown, "collectors")) {
        const int64_t debts = tl_json_get_int(row, "debts");

        if (tl_json_get_str(row, "away_until")[0] != '\0')
            assert_int_equal(debts, 0);
        else
            assert_in_range(debts, DEBTS / present * 9 / 10, DEBTS / present * 11 / 10);
    }
}

static void three_rules_spread_a_thousand_accounts(void **state)
{
    const char *before;

    (void)state;
    start(DEBTS);
    tally("collectors rule ana,luis --language es");
    tally("collectors rule chris,dana --least-owed 5000 --currency USD");
    expect_even(tally("collectors rule ana,luis,chris,dana,lee"), 5);
    for (int customer = 10; customer <= 100; customer += 10) {
        has("ana luis", in_charge(customer));
        has("chris dana", in_charge(customer + 1));
    }
    before = list(tl_json_get(tally("collectors"), "collectors"), "login debts owed_minor");
    expect_even(tally("collectors away lee --until %s", days_after(FIRST_DAY, 27)), 4);
    morning(28, 11);
    same(list(tl_json_get(tally("collectors assign"), "collectors"), "login debts owed_minor"),
         before);
}

static void a_person_stays_with_one_collector(void **state)
{
    (void)state;
    start(12);
    tally("customer change K3 --parent K2");
    tally("customer assign K6 --staff lee");
    tally("collectors rule ana --least-days 400");
    tally("collectors rule ana --least-risk 99 --place 1");
    same(fields(tally("collectors"), "assigned waiting"), "1 11");
    tally("collectors rule chris,dana --client %s", text(tally("case show INV-1"), "owner"));
    same(in_charge(3), in_charge(2));
    same(in_charge(6), "lee");

    tally("customer assign K3 --staff luis");
    tally("collectors away lee --from %s --until %s", today(), today());
    same(in_charge(2), "luis");
    has("chris dana", in_charge(6));
    tally("collectors away lee");
    same(in_charge(6), "lee");

    tally("customer link K4 K5");
    tally("collectors assign");
    tally("customer assign K5 --staff luis");
    same(text(tally("collectors assign"), "assigned"), "12");
    same(in_charge(4), "luis");

    tally("pay INV-8 50.00");
    same(fields(find(tl_json_get(tally("collectors"), "collectors"), "login", "lee"),
                "debts owed_minor collected_minor"),
         "1 65000 5000");
    tally("collectors remove 3");
    same(in_charge(1), "ana");
    refused("collectors rule ana,nobody", "'nobody'");
    refused("collectors rule ana --client nobody", "no client, creditor or source");
    refused("collectors away ana --until 2001-01-01", "today or later");
    refused("collectors remove 3", "no rule");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(three_rules_spread_a_thousand_accounts),
                                       MEMBER_TEST(a_person_stays_with_one_collector)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
