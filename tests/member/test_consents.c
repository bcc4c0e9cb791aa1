/* Which number a consent is for, as files, staff and erasure change a debtor's data. */
#include "member.h"

#include "client/vault_send.h"
#include "records/records.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/vault_record.h"

#define FIRST  "512-555-0101"
#define SECOND "512-555-0102"

static const char mapping[] =
    "format: 1\nname: debts\ncase: {column: number, salt: s1}\n"
    "date: {column: day, format: \"%Y-%m-%d\"}\nref: \"{number}-{row}\"\nevent: {column: event}\n"
    "money: major\ncalendar: none\nvault: {phone: {column: phone}}\nevents:\n"
    "  open:\n    - entry: AGREEMENT\n"
    "      body: {debt_class: commercial, currency: 840, policy: us-commercial, jurisdiction: US,\n"
    "        opened_on: {column: day}, due_on: {column: day}, principal_minor: {column: amount}}\n"
    "  agrees:\n    - entry: CONSENT\n      body: {scope: autodial}\n"
    "  changes:\n    - entry: PREFERENCES\n      body: {language: en}\n";

/* Each row is "row event phone". */
static void import(const char *rows)
{
    const char *csv = "number,row,event,phone,day,amount\n";

    EACH (row, table(rows, "row event phone"))
        append(csv, "A1,%s,%s,%s,%s,10.00\n", text(row, "row"), text(row, "event"),
               text(row, "phone"), today());
    tally("import %s --map %s", write_file("debts.csv", csv), write_file("debts.yaml", mapping));
}

static const char *consents(void)
{
    return list(where(tally("person addresses A1 --purpose test"), "consent", "recorded_calls"),
                "address");
}

static void a_files_consent_is_for_the_number_as_of_its_row(void **state)
{
    (void)state;
    member_start((struct member_plan){.policy = ERASABLE_POLICY});
    import("a open " FIRST "; b agrees " FIRST "; c changes " SECOND);
    same(consents(), "");
    import("d agrees " FIRST);
    same(consents(), FIRST);
    import("e changes 5125550101");
    tally("note A1 Called");
    tally("vault put A1 --field phone=+15125550101");
    same(consents(), "+15125550101");
    /* The same row again is not a new consent. */
    import("d agrees " SECOND);
    same(consents(), "");
}

static const char *numbers(void)
{
    return list(tally("person addresses A1 --purpose test"), "address main status");
}

static void a_wrong_number_stays_wrong_and_a_new_one_is_called(void **state)
{
    (void)state;
    member_start((struct member_plan){.policy = ERASABLE_POLICY});
    import("a open " FIRST);
    tally("person report A1 wrong-number");
    same(numbers(), FIRST " true wrong_person");
    has(text(tally("work tasks"), ""), "needs a new phone number");
    tally("person address A1 " SECOND);
    same(numbers(), SECOND " true good; " FIRST " false wrong_person");
    lacks(text(tally("work tasks"), ""), "needs a new phone number");

    /* A file's new number is not the wrong one either, but staff confirm it before any call. */
    tally("person report A1 wrong-number");
    import("b changes 512-555-0103");
    has(numbers(), "512-555-0103 true good");
    has(text(tally("work tasks"), ""), "needs a new phone number");
    tally("person address A1 512-555-0103");
    lacks(text(tally("work tasks"), ""), "needs a new phone number");
}

static enum tl_status submit(void *client, struct tl_bytes entry, struct tl_why *why)
{
    return tl_submit_one(client, entry, &(struct tl_submitted_counts){0}, why);
}

/* Earlier releases stored personal data without saying whether an address stayed. */
static void store_without_mark(const char *phone)
{
    struct tl_workspace *ws = member_workspace();
    uint8_t bytes[200];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_list fields = {TL_BYTES_NONE, 0};
    struct tl_vault_batch batch;
    struct tl_why why = {0};
    struct tl_id id;
    int32_t day;

    assert_int_equal(tl_workspace_case(ws, &(struct tl_case_name){.name = "A1"}, &id, &why), TL_OK);
    assert_true(tl_date_parse(tl_bytes_str(today()), &day));
    tl_list_add(&fields, &buf, &tl_vault_text_record,
                &(struct tl_vault_text){tl_bytes_str("phone"), tl_bytes_str(phone)});
    tl_vault_batch_init(&batch);
    assert_true(tl_vault_batch_add(&batch, &id, fields, &(struct tl_vault_mark){.text = ""}));
    assert_int_equal(tl_vault_batch_send(&batch, ws->client, day,
                                         &(struct tl_vault_each){submit, ws->client}, &why),
                     TL_OK);
    tl_vault_batch_free(&batch);
}

static void an_earlier_releases_consent_holds_until_the_number_may_have_changed(void **state)
{
    (void)state;
    member_start((struct member_plan){.policy = ERASABLE_POLICY});
    import("a open " SECOND);
    store_without_mark(FIRST);
    tally("submit CONSENT --case A1 --date %s --set scope=autodial", today());
    same(consents(), FIRST);
    tally("note A1 Upgraded");
    tally("person address A1 " SECOND);
    same(consents(), FIRST);
    store_without_mark("512-555-0103");
    lacks(consents(), "0103", "0102");
}

static int64_t rows_in_records(void)
{
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, &(struct tl_why){0}),
                     TL_OK);
    return tl_db_number(
        records->db,
        "SELECT (SELECT count(*) FROM address) + (SELECT count(*) FROM address_consent)", NULL, 0,
        -1);
}

static void each_number_keeps_its_own_consent_until_it_is_erased(void **state)
{
    (void)state;
    member_start((struct member_plan){.policy = ERASABLE_POLICY});
    import("a open " FIRST "; b agrees " FIRST);
    has(tally_prints(ANY_EXIT, "person consent A1 " SECOND " texts --how online --json"),
        "not on file");
    tally("person address A1 " SECOND " --main");
    same(consents(), FIRST);
    tally("person address A1 " FIRST " --main");
    tally("person consent A1 " SECOND " recorded_calls --how in_writing");
    same(consents(), FIRST "; " SECOND);
    tally("person consent A1 " SECOND " recorded_calls --withdrawn");
    same(consents(), FIRST);
    tally("person address A1 " FIRST " --status reassigned");
    has(tally_prints(ANY_EXIT, "person consent A1 " FIRST " texts --how online --json"),
        "another person's");
    tally("person address A1 " FIRST " --status good");
    same(consents(), "");
    lacks(tally_prints(0, "case history A1 --json"), "555-01");

    assert_true(rows_in_records() > 0);
    tally("pay A1 10.00");
    tally("erasure request A1 --ground consent");
    await("copies", "erasure attest --all --json");
    same_number(rows_in_records(), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_files_consent_is_for_the_number_as_of_its_row),
        MEMBER_TEST(a_wrong_number_stays_wrong_and_a_new_one_is_called),
        MEMBER_TEST(an_earlier_releases_consent_holds_until_the_number_may_have_changed),
        MEMBER_TEST(each_number_keeps_its_own_consent_until_it_is_erased)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
