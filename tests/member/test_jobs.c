/* A parent's emails, statements and portal links cover the jobs at its address, and no others. */
#include "sending.h"

#include "dry_run/rules.h"
#include "office_settings/changes.h"
#include "workspace/inside.h"

#include "tl/debtor.h"
#include "tl/operations.h"
#include "tl/papers.h"

#define HEAD "Invoice,Customer,Email,Invoice Date,Due Date,Balance\n"
/* North and South are late, East is not due, and Dock has its own address. */
#define JOBS                                                                                       \
    "N-1,North,ap@example.com,2070-04-20,2070-05-24,10.00\n"                                       \
    "S-1,South,AP@example.com,2070-04-20,2070-05-25,20.00\n"                                       \
    "S-2,South,AP@example.com,2070-04-20,2070-09-25,40.00\n"                                       \
    "E-1,East,ap@example.com,2070-04-20,2070-09-25,80.00\n"                                        \
    "D-1,Dock,dock@example.com,2070-04-20,2070-05-25,160.00\n"                                     \
    "X-1,Stranger,ap@example.com,2070-04-20,2070-09-25,320.00\n"
#define OWN "R-1,Ridge,ap@example.com,2070-04-20,2070-09-25,5.00\n"

/* The outbox works from the copy of the settings that the routine would leave. */
static void keep_settings(void)
{
    const struct tl_send_rules rules = {.reminders = {TL_WAY_EMAIL},
                                        .reminder_count = 1,
                                        .from_min = 9 * 60,
                                        .to_min = 19 * 60,
                                        .weekdays = 0x1f};
    struct tl_json *copy =
        kept(tl_json_keep(parse("{\"from\": \"billing@example.com\", \"sender\": {\"name\": "
                                "\"Acme Supply\", \"address\": \"12 Mill Road\"}}")));
    struct tl_records *records;

    tl_json_set(copy, "rules", tl_send_rules_copy(&rules));
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_settings_copy_keep(records, TL_COPY_SENDING, copy);
}

static void start(const char *rows, const char *debt_class)
{
    static const char *const jobs[] = {"North", "South", "East", "Dock"};

    sending_start(NULL);
    settings("portal: https://pay.example.com", NULL);
    keep_settings();
    tally("reconcile %s --customers %s --yes --class %s --as-of %s",
          write_file("list.csv", format(HEAD "%s", rows)),
          write_file("customers.csv", "Customer,Email\nRidge,ap@example.com\n"), debt_class,
          today());
    for (size_t i = 0; i < sizeof jobs / sizeof jobs[0]; i++)
        tally("customer change %s --parent Ridge", jobs[i]);
}

/* The visitor's name, and the number and job of each debt that the email's link opens. */
static const char *opened_by(const struct tl_json *email, const char *fact)
{
    const char *secret = format("%.16s", strstr(text(email, "text"), "/l/") + strlen("/l/"));
    char session[TL_DEBTOR_SESSION];
    struct tl_debtor_visitor who;
    struct tl_why why = {0};
    struct tl_json *papers;
    struct tl_json *debts;
    const char *seen;

    if (tl_debtor_sign_in(member_workspace(),
                          &(struct tl_debtor_answer){.secret = secret, .fact = fact}, session,
                          &why) == TL_ERR_EXPIRED)
        return "ended";
    assert_int_equal(tl_debtor_session(member_workspace(), session, &who, &why), TL_OK);
    assert_int_equal(tl_debtor_debts(member_workspace(), &who, &debts, &why), TL_OK);
    assert_int_equal(tl_papers_messages(member_workspace(), &who, NULL, &papers, &why), TL_OK);
    assert_int_equal(count(papers), 1);
    tl_json_free(papers);
    seen = format("%s: %s", who.name, sorted(debts, "number job"));
    tl_json_free(debts);
    return seen;
}

static void a_link_opens_the_jobs_at_its_address(void **state)
{
    const struct tl_json *sent;
    const struct tl_json *parents;

    (void)state;
    start(JOBS OWN, "commercial");
    sent = pass(0, "");
    parents = only(unless(sent, "to", "dock"));
    has(text(parents, "text"), "Dear Ridge,", "$30.00", "North", "South");
    same(opened_by(parents, "S-1"), "Ridge: E-1 East; N-1 North; R-1 -; S-1 South; S-2 South");
    same(opened_by(find(sent, "to", "dock"), "D-1"), "Dock: D-1 -");
}

static void a_contacts_email_names_its_one_job(void **state)
{
    const struct tl_json *email;

    (void)state;
    start(JOBS OWN, "commercial");
    tally("hold S-1");
    tally("reconcile list.csv --customers %s --yes --as-of %s",
          write_file("customers.csv", "Customer,Email,Contact\nNorth,ap@example.com,Tom Moss\n"),
          today());
    email = only(unless(pass(0, ""), "to", "dock"));
    has(text(email, "text"), "Dear Tom Moss,", "North");
    has(opened_by(email, "N-1"), "Ridge: E-1 East; N-1 North");
}

static void an_old_link_does_not_follow_a_job_to_its_parent(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start(JOBS OWN, "commercial");
    sent = pass(0, "");
    same(opened_by(find(sent, "to", "dock"), "D-1"), "Dock: D-1 -");
    tally("customer change Dock --email ap@example.com");
    same(opened_by(find(sent, "to", "dock"), "D-1"), "ended");
}

/* No message names two consumers, so the test makes one up. */
static void consumers_under_one_parent_see_only_their_own(void **state)
{
    struct tl_debtor_visitor who = {.message = "both"};
    struct tl_records *records;
    struct tl_why why = {0};

    (void)state;
    start(JOBS OWN, "consumer");
    (void)pass(0, "");
    assert_int_equal(tl_workspace_records(member_workspace(), &records, &why), TL_OK);
    tl_db_put(records->db,
              "INSERT INTO message_case (case_id, message) VALUES (?, 'both'), (?, 'both')",
              (const struct tl_cell[]){tl_cell_text(text(tally("case show N-1"), "case")),
                                       tl_cell_text(text(tally("case show S-1"), "case"))},
              2);
    assert_true(tl_unhex(who.case_id.b, TL_ID_BYTES, text(tally("case show N-1"), "case")));
    assert_int_equal(tl_debtor_find(member_workspace(), &who, &why), TL_OK);
    assert_int_equal(who.debts, 1);
    same(who.name, "North");
}

static const char *statement_of(const char *customer)
{
    return text(perform(&tl_op_outbox_write,
                        "{'customer': '%s', 'standard': 'statement', 'purpose': 'test'}", customer),
                "text");
}

static void a_statement_has_every_open_invoice_at_its_address(void **state)
{
    const char *words;

    (void)state;
    start(JOBS OWN, "commercial");
    words = statement_of("Ridge");
    has(words, "Dear Ridge,", "R-1", "N-1", "S-1", "S-2", "E-1", "East");
    lacks(words, "D-1", "X-1");
    words = statement_of("Dock");
    has(words, "D-1");
    lacks(words, "R-1", "N-1", "S-2");
    has(text(only(having(unless(pass(0, ""), "to", "dock"), "subject", "statement")), "text"),
        "R-1", "S-2", "E-1");
}

static void a_parent_without_an_invoice_gets_its_jobs_statement(void **state)
{
    const char *words;

    (void)state;
    start(JOBS, "commercial");
    words = statement_of("Ridge");
    has(words, "Dear Ridge,", "N-1", "S-1", "S-2", "E-1");
    lacks(words, "D-1", "X-1");
}

static void skipping_a_parents_message_skips_it_for_all_jobs(void **state)
{
    (void)state;
    start(JOBS OWN, "commercial");
    same(fields(tally("outbox show S-1"), "id version"),
         fields(find(tally("outbox"), "name", "Ridge"), "id version"));
    tally("outbox skip N-1");
    same(list(pass(0, ""), "to"), "dock");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(skipping_a_parents_message_skips_it_for_all_jobs),
        MEMBER_TEST(a_link_opens_the_jobs_at_its_address),
        MEMBER_TEST(a_contacts_email_names_its_one_job),
        MEMBER_TEST(an_old_link_does_not_follow_a_job_to_its_parent),
        MEMBER_TEST(consumers_under_one_parent_see_only_their_own),
        MEMBER_TEST(a_statement_has_every_open_invoice_at_its_address),
        MEMBER_TEST(a_parent_without_an_invoice_gets_its_jobs_statement)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
