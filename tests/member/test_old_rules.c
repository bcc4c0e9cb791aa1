/* Under rules before 17, the office records what has happened and begins nothing. */
#include "receivables.h"
#include "sending.h"

#include "base/today.h"
#include "messages/journal.h"

#include "tl/basics.h"
#include "tl/recipient.h"

#define REMINDING                                                                                  \
    "policy: us-commercial\nversion: 1\ntitle: reminds\nrules:\n"                                  \
    "  - {id: first, citation: ours, stages: [current],\n"                                         \
    "     when: {since: due_on, days: 9}, do: {action_due: reminder}}\n"                           \
    "  - {id: erase, citation: ours, stages: [paid], when: asked, do: permit_erasure}\n"
/* What permits a reminder.  These rows need rules 15. */
#define LAW   "law:\n  - {rules: [JU-01, PM-03, US-06], area: US, from: 2000-01-01, reviewed: ours}\n"
#define ADOPT "too old for this; adopt newer ones with: tally rules adopt"
#define MAP                                                                                        \
    "format: 1\nname: debts\ncase: {column: number}\ndate: {column: day, format: \"%Y-%m-%d\"}\n"  \
    "ref: {column: number}\nevent: open\ncalendar: none\n"                                         \
    "vault: {name: {column: name}}\nevents:\n  open:\n"                                            \
    "    - entry: AGREEMENT\n"                                                                     \
    "      body: {debt_class: commercial, jurisdiction: US-TX, currency: USD,\n"                   \
    "             policy: us-commercial, principal_minor: {column: amount},\n"                     \
    "             opened_on: {column: day}, due_on: {column: day}}\n"

static void start(uint32_t rules, bool with_agency)
{
    member_start((struct member_plan){.policy = rules >= 15 ? REMINDING LAW : REMINDING,
                                      .roles = "creditor,servicer",
                                      .zone = "America/Chicago",
                                      .rules = rules,
                                      .with_agency = with_agency});
    sending_setup();
}

/* Imports D1 to D9, of 100.00 each.  `more` has further entries for the mapping's event. */
static const struct tl_json *import_debts(int code, const char *more)
{
    const char *rows = "number,name,day,amount\n";

    for (int n = 1; n <= 9; n++)
        append(rows, "D%d,Shop %d,%s,10000\n", n, n, today());
    return tally_exits(code, "import %s --map %s", write_file("debts.csv", rows),
                       write_file("debts.yaml", format("%s%s", MAP, more)));
}

static void stops(const char *line, const char *message)
{
    const int64_t before = leaves();

    has(text(tally_exits(6, "%s", line), ""), message);
    same_number(leaves(), before);
}

static void what_has_happened_is_recorded(void **state)
{
    static const char *const facts[] = {"cease",    "attorney",   "bankrupt",
                                        "deceased", "stop-email", "wrong-number"};

    (void)state;
    for (uint32_t rules = 13; rules <= 16; rules++) {
        start(rules, false);
        import_debts(0, "");
        for (size_t i = 0; i < TL_COUNT(facts); i++) {
            const int64_t before = leaves();

            tally("person report D%zu %s", i + 1u, facts[i]);
            assert_true(leaves() > before);
        }
        has(text(tally("case history D1"), ""), "CEASE_COMMUNICATION");
        same(text(tally("case show D3"), "bankruptcy_on"), today());
        tally("dispute D7");
        has(text(tally("case history D7"), ""), "DISPUTE_OPENED");
        tally("send opt-out ap1@example.com");
        tally("pay D8 100.00 --ref CHECK-1");
        bank("0 40 ACH invoice D9");
        tally("pay D7 10.00");
        same_number(net("D8"), 0);
        same_number(net("D7"), 9000);
        tally("erasure request D8 --ground consent");
        same_number(count(tally("erasure list")), 1);
        tally("report aging");
        tally_prints(0, "backup keygen backup.key");
        tally("backup make " MEMBER " night.backup --for backup.key.pub");
        tally("backup verify night.backup --secret backup.key");
        assert_int_equal(member_teardown(NULL), 0);
    }
}

/* These rules send nothing, so this stores a reminder for INV-n as an earlier release sent it. */
static const char *reminded_earlier(int n)
{
    const char *address = format("ap%d@example.com", n);
    const char *id = format("reminderreminder%04d", n);
    const struct tl_cell case_id = tl_cell_text(text(case_of(format("INV-%d", n)), "case"));
    struct tl_journal_row row = {.way = TL_WAY_EMAIL,
                                 .step = "reminder",
                                 .state = TL_SENT,
                                 .day = tl_today(),
                                 .time_s = tl_now_s()};
    struct tl_records *records;

    assert_int_equal(tl_messages_open(member_workspace(), NULL, &records, NULL), TL_OK);
    assert_true(tl_cell_to_case(&row.case_id, &case_id));
    TL_COPY(row.id, id);
    row.address = row.person = row.customer = tl_address_alias(records, address);
    tl_journal_add(records, &row, kept(tl_words_new("To", address, "Reminder", "Please pay.")));
    tl_db_put(records->db, "INSERT INTO message_case VALUES (?, ?)", TL_VALUES(case_id, id));
    tl_db_script(records->db, "UPDATE message SET recorded = state");
    assert_int_equal(tl_db_status(records->db, NULL), TL_OK);
    return id;
}

static void an_opt_out_by_reply_or_link_reaches_the_ledger(void **state)
{
    struct tl_why why = {0};

    (void)state;
    start(15, false);
    for (int n = 1; n <= 3; n++)
        invoice(n);
    load();
    none(pass(ANY_EXIT, "")); /* what is in a mailbox before its first reading is old */
    (void)reminded_earlier(1);
    (void)reminded_earlier(3);
    receive("From: ap1@example.com\nTo: billing@example.com\nSubject: Re: Reminder\n\nSTOP\n");
    /* The portal's page for the link makes this call. */
    expect(tl_recipient_stop(member_workspace(), reminded_earlier(2), &why) == TL_OK, "%s",
           why.text);
    for (int turn = 0; turn < 2; turn++) {
        none(pass(ANY_EXIT, ""));
        for (int n = 1; n <= 3; n++)
            same_number(count(where(tally("case history INV-%d", n), "type", "OPT_OUT")), n < 3);
    }
}

static void an_import_may_have_what_the_office_cannot_begin_and_it_can_be_ended(void **state)
{
    (void)state;
    start(15, false);
    import_debts(0, "    - entry: AUTOPAY_AUTHORISE\n"
                    "      body: {amount_minor: 1000, first_on: 2070-07-01}\n");
    has(text(tally("case history D1"), ""), "AUTOPAY_AUTHORISE");
    tally("debit revoke D1");
    has(text(tally("case history D1"), ""), "AUTOPAY_REVOKE");
}

static void an_import_that_the_rules_would_misread_records_nothing(void **state)
{
    int64_t before;

    (void)state;
    start(15, false);
    before = leaves();
    has(text(import_debts(6, "    - entry: ADJUSTMENT\n"
                             "      body: {reason: waiver, bucket: principal, amount_minor: -10,\n"
                             "             note: write-off}\n"),
             ""),
        ADOPT);
    same_number(leaves(), before);
}

static void the_rest_stops_with_one_message_until_the_rules_are_adopted(void **state)
{
    const char *lines[] = {"plan INV-1 --installments 2 --first 2070-07-01",
                           "promise INV-2 50.00 2070-06-20",
                           "settle INV-3 80.00 2070-06-20",
                           "write-off INV-4",
                           "law adopt MA --accept-unreviewed",
                           NULL};

    (void)state;
    start(15, false);
    lines[TL_COUNT(lines) - 1u] = format(
        "policy publish %s", write_file("shipped.yaml", shipped_policy_named("us-consumer")));
    for (int n = 1; n <= 5; n++)
        invoice(n);
    load();
    morning(2, 10);
    for (size_t i = 0; i < TL_COUNT(lines); i++)
        stops(lines[i], "the ledger's rules 15 are " ADOPT);
    has(list(tally("work"), "kind"), "reminder");
    none(pass(ANY_EXIT, ""));
    has(text(find(tally("automation"), "cause", "old_rules"), "text"), ADOPT);

    tally("rules adopt --yes");
    none(where(tally("automation"), "cause", "old_rules"));
    for (size_t i = 0; i < TL_COUNT(lines); i++)
        tally("%s", lines[i]);
    has(list(pass(ANY_EXIT, ""), "to"), "ap5");
}

static void several_members_are_told_to_propose(void **state)
{
    (void)state;
    start(16, true);
    import_debts(0, "");
    stops("placement offer D1 agency",
          "the members adopt newer ones with: tally members propose --rules 18");
    tally("members propose --rules 18");
}

static void the_rules_of_the_last_release_are_enough(void **state)
{
    (void)state;
    start(17, false);
    invoice(1);
    invoice(2);
    load();
    morning(2, 10);
    tally("plan INV-1 --installments 2 --first 2070-07-01");
    has(list(pass(0, ""), "to"), "ap2");
    has(text(tally("status"), "rules_advice"), "tally rules adopt");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(what_has_happened_is_recorded),
        MEMBER_TEST(an_opt_out_by_reply_or_link_reaches_the_ledger),
        MEMBER_TEST(an_import_may_have_what_the_office_cannot_begin_and_it_can_be_ended),
        MEMBER_TEST(an_import_that_the_rules_would_misread_records_nothing),
        MEMBER_TEST(the_rest_stops_with_one_message_until_the_rules_are_adopted),
        MEMBER_TEST(several_members_are_told_to_propose),
        MEMBER_TEST(the_rules_of_the_last_release_are_enough),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
