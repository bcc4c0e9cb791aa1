/* The outbox: edits, skips, approvals, staff's own emails, and answers to replies. */
#include "sending.h"

#include "base/mem.h"
#include "dry_run/rules.h"
#include "office_settings/changes.h"
#include "workspace/inside.h"

#include "tl/case_timeline.h"
#include "tl/outbox.h"

static struct tl_records *records(void)
{
    struct tl_records *all;

    assert_int_equal(tl_workspace_records(member_workspace(), &all, NULL), TL_OK);
    return all;
}

static int64_t count_of(const char *table)
{
    return tl_db_number(records()->db, format("SELECT count(*) FROM %s", table), NULL, 0, -1);
}

/* With the copy of the settings that the routine would leave. */
static void start(const char *policy)
{
    const struct tl_send_rules rules = {.reminders = {TL_WAY_EMAIL},
                                        .reminder_count = 1,
                                        .letters = true,
                                        .from_min = 9 * 60,
                                        .to_min = 19 * 60,
                                        .weekdays = 0x1f};
    struct tl_json *copy;

    sending_start(policy);
    settings("max_age: {list: 0}", NULL);
    copy =
        kept(tl_json_keep(parse("{\"from\": \"billing@example.com\", \"sender\": {\"name\": "
                                "\"Acme Supply\", \"address\": \"12 Mill Road, Albany, NY 12207\", "
                                "\"phone\": \"(518) 555-0100\", \"contact\": \"Pat Lane\"}}")));
    tl_json_set_str(copy, "mode", "live");
    tl_json_set(copy, "rules", tl_send_rules_copy(&rules));
    tl_settings_copy_keep(records(), TL_COPY_SENDING, copy);
}

static const char *outbox(const char *paths)
{
    return sorted(tally("outbox"), paths);
}

static const char *history(const char *number)
{
    return list(at(tally("case timeline %s", number), "events"), "title");
}

static const char *last_raw(const char *id)
{
    EACH (path, files(MEMBER "/sent/cur/*"))
        if (strstr(read_file(text(path, "")), format("Message-ID: %s", id)) != NULL)
            return read_file(text(path, ""));
    fail_at(__FILE__, __LINE__, "no email has the id %s", id);
}

static void it_has_a_row_for_each_message_of_the_next_days(void **state)
{
    const struct tl_json *shown;

    (void)state;
    start(NULL);
    invoice(1);
    invoice(2, .customer = 1, .amount = "50.00");
    invoice(3, .due = "2070-06-09");
    invoice(4, .due = "2070-09-01");
    load();
    same(outbox("on step debts total_minor state"),
         "2070-06-02 reminder 2 15000 planned; 2070-06-03 predue_reminder 1 10000 planned");
    shown = tally("outbox show INV-2");
    has(text(shown, "text"), "INV-1", "INV-2", "$150.00");
    same(text(only(pass(0, "")), "subject"), text(shown, "subject"));
    tally_exits(3, "outbox edit INV-4 Hello");
    morning(1, 10);
    same(list(pass(0, ""), "to"), "ap3");
}

/* One message is found without the others, and must still be the one in the list. */
static void a_message_is_the_same_from_each_of_its_debts(void **state)
{
    (void)state;
    start(NULL);
    for (int n = 1; n <= 4; n++) /* two people, each under two customer numbers */
        invoice(n, .name = n <= 2 ? "Pat Lee" : "Kim Roe",
                .email = n <= 2 ? "pat@example.com" : "kim@example.com",
                .street = n <= 2 ? "1 Elm Street" : "9 Oak Street", .amount = format("%d00.00", n),
                .due = n <= 2 ? NULL : "2070-06-09");
    invoice(5);
    load();
    tally("person match");
    same(outbox("debts total_minor"), "1 10000; 2 30000; 2 70000");
    for (int n = 1; n <= 5; n++) {
        const struct tl_json *shown = tally("outbox show INV-%d", n);

        same(fields(shown, "id version"),
             fields(find(tally("outbox"), "to", text(shown, "to")), "id version"));
    }
    tally("outbox skip INV-1");
    same(list(pass(0, ""), "to"), "ap5");
}

static void an_edit_goes_out_unless_an_amount_has_changed(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start(NULL);
    invoice(1);
    invoice(2);
    invoice(3, .due = "2070-06-09");
    load();
    tally("outbox edit INV-1 '# Hi **Pat**, {{link}} <b>' --subject 'As agreed'");
    tally("outbox edit INV-2 'Please send the $100.00.'");
    tally("outbox edit INV-3 'See you at the fair.'");
    tally("pay INV-2 40.00");
    sent = only(pass(0, ""));
    same(fields(sent, "to subject"), "ap1 As agreed");
    has(text(sent, "text"), "# Hi **Pat**, {{link}} <b>", "INV-1", "$100.00", "STOP");
    lacks(text(sent, "text"), "Our records show that");
    has(why_unsent(2), "out of date");
    same(text(tally("outbox show INV-2"), "state"), "changed");
    tally("outbox edit INV-2 'Thank you for the $40.00.'");
    has(text(only(pass(0, "--unattended")), "text"), "Thank you for the $40.00.", "$60.00");
    morning(3, 10);
    has(text(find(pass(0, ""), "to", "ap3"), "text"), "See you at the fair.");

    /* The next step has its own wording again. */
    for (int day = 4; day < 30; day++) {
        morning(day, 10);
        lacks(text(pass(ANY_EXIT, ""), ""), "Hi **Pat**", "at the fair");
    }
    assert_true(count(where(all_emails(), "to", "ap1")) > 1);
}

static void a_message_goes_out_on_the_day_that_is_shown(void **state)
{
    const char *shown = "";
    unsigned waited = 0;

    (void)state;
    start(NULL);
    for (int n = 1; n <= 6; n++)
        invoice(n, .customer = 1, .due = days_after("2070-05-23", 2 * n));
    load();
    for (int day = 0; day < 26; day++) {
        const struct tl_json *next;

        morning(day, 10);
        next = at(tally("outbox"), "0");
        if (shown[0] != '\0')
            assert_true(strcmp(text(next, "on"), shown) == 0);
        shown = next != NULL ? text(next, "on") : "";
        waited += tl_json_get(next, "waits") != NULL;
        same_number(count(pass(0, "")), strcmp(shown, today()) == 0);
        if (strcmp(shown, today()) == 0)
            shown = "";
    }
    assert_true(waited > 0);
}

/* Reads every email of the Outbox, and runs the sender through its seven days. */
static size_t follow_week(int first_day)
{
    struct tl_json *shown = kept(tl_json_array());
    size_t emails = 0;

    morning(first_day, 10);
    EACH (row, where(tally("outbox"), "channel", "email")) {
        const struct tl_json *message = tally("outbox show %s", text(row, "id"));

        same(fields(message, "id on version"), fields(row, "id on version"));
        tl_json_add(shown, tl_json_keep(message));
    }
    for (int day = first_day; day <= first_day + TL_OUTBOX_DAYS; day++) {
        const struct tl_json *planned;
        const struct tl_json *sent;

        morning(day, 10);
        planned = where(shown, "on", today());
        sent = pass(ANY_EXIT, "");
        expect(count(sent) == count(planned), "on %s, [%s] left, and [%s] was shown", today(),
               sorted(sent, "to subject"), sorted(planned, "to subject"));
        EACH (email, sent)
            same(fields(email, "subject text"),
                 fields(find(planned, "to", format("%s@example.com", text(email, "to"))),
                        "subject text"));
        emails += count(sent);
    }
    return emails;
}

static void what_leaves_is_what_was_shown_a_week_before(void **state)
{
    size_t emails = 0;

    (void)state;
    start(replace(shipped_policy(), "\nrules:\n",
                  "\nrules:\n  - {id: fee, citation: test, when: {since: due_on, days: 11},\n"
                  "     do: {assess_fee: {bucket: fee, amount_minor: 700}}}\n"));
    for (int n = 1; n <= 5; n++) /* one customer, whose steps fall on most days */
        invoice(n, .customer = 1, .due = days_after("2070-05-23", 4 * n));
    invoice(6);
    invoice(7, .due = "2070-06-10");
    invoice(8, .amount = "900.00", .due = "2070-09-01");
    invoice(9, .customer = 6, .amount = "250.00", .due = "2070-05-31");
    load();
    tally("plan INV-8 --installments 3 --first 2070-06-12");
    tally("outbox write K7 --standard statement");
    has(outbox("step"), "own_statement", "plan_notice", "predue_reminder");
    for (int day = 0; day < 24; day += 1 + TL_OUTBOX_DAYS)
        emails += follow_week(day);
    assert_true(emails >= 10);
}

/* The first customer has paid only one invoice's share, and the second the whole installment on one
 * invoice. */
static void a_joint_plan_is_foreseen_to_end_or_go_on_as_a_whole(void **state)
{
    const struct tl_json *shown;

    (void)state;
    start(NULL);
    for (int n = 1; n <= 4; n++)
        invoice(n, .customer = n <= 2 ? 1 : 3, .amount = "400.00");
    load();
    tally("plan K1 --installments 4 --first 2070-06-04 --grace 0");
    tally("plan K3 --installments 4 --first 2070-06-04 --grace 0");
    tally("pay INV-1 100.00");
    tally("pay INV-3 200.00");
    pass(0, "");
    morning(1, 10);
    pass(0, "");
    shown = where(tally("outbox"), "on", "2070-06-05");
    same(list(shown, "to"), "ap1@example.com");
    shown = tally("outbox show %s", text(only(shown), "id"));
    has(text(shown, "text"), "ended on June 4", "$700.00");
    morning(2, 10);
    none(pass(0, ""));
    morning(3, 10);
    same(fields(only(pass(0, "")), "subject text"), fields(shown, "subject text"));
}

static void a_coming_reminder_leaves_as_it_was_approved(void **state)
{
    const struct tl_json *shown;

    (void)state;
    start(NULL);
    invoice(1);
    invoice(2);
    load();
    same_number(count(pass(0, "")), 2);
    tally("outbox approval all");
    morning(7, 10);
    shown = tally("outbox show INV-1");
    same(fields(shown, "level state"), "2 approval");
    assert_true(strcmp(text(shown, "on"), today()) > 0);
    tally_exits(ANY_EXIT, "outbox approve INV-1 --seen %s",
                text(tally("outbox show INV-2"), "version"));
    has(output(), "has changed since you saw it");
    tally("outbox approve INV-1 --seen %s", text(shown, "version"));
    go(text(shown, "on"), 10);
    tally("day close --catch-up");
    same(fields(only(pass(0, "")), "subject text"), fields(shown, "subject text"));
}

/* Gives the sender, and the routine's copy, a first reminder with other words. */
static void edit_template(void)
{
    struct tl_json *texts = kept(tl_json_object());

    tally_prints(0, "send templates " MEMBER "/templates");
    tl_json_set_str(texts, "en/reminder_1.txt",
                    replace(read_file(MEMBER "/templates/en/reminder_1.txt"), "Our records show",
                            "It pains us"));
    write_file(MEMBER "/templates/en/reminder_1.txt", tl_json_get_str(texts, "en/reminder_1.txt"));
    settings("max_age: {list: 0}\ntemplates: templates", NULL);
    tl_settings_copy_keep(records(), TL_COPY_TEMPLATES, texts);
}

static void an_approval_outlasts_interest_and_a_weekend_but_not_new_wording(void **state)
{
    const struct tl_json *shown;
    const struct tl_json *sent;

    (void)state;
    start(NULL);
    invoice(1, .amount = "9000.00");
    invoice(2);
    load();
    tally("submit AGREEMENT_AMEND --case INV-1 --set rate_bp=1800 --set from_on=%s --date %s",
          today(), today());
    tally("outbox approval all");
    morning(4, 10);
    shown = tally("outbox approve INV-1");
    morning(7, 10);
    sent = only(pass(0, ""));
    same(fields(sent, "to subject"), format("ap1 %s", text(shown, "subject")));
    assert_true(strcmp(text(sent, "text"), text(shown, "text")) != 0);

    shown = tally("outbox approve INV-2");
    edit_template();
    none(pass(0, ""));
    has(why_unsent(2), "waits for approval");
    same(fields(tally("outbox show INV-2"), "state approved"), "approval false");
    tally_exits(ANY_EXIT, "outbox approve INV-2 --seen %s", text(shown, "version"));
    has(output(), "has changed since you saw it");
    tally("outbox now INV-2");
    none(pass(0, ""));
    tally("outbox approve INV-2");
    has(text(only(pass(0, "")), "text"), "It pains us");
}

static void an_approval_covers_who_gets_a_copy(void **state)
{
    (void)state;
    start(NULL);
    for (int n = 1; n <= 3; n++)
        invoice(n);
    load();
    tally("outbox approval all");
    tally("customer contact K1 --email lee@example.com");
    same(text(tally("outbox approve INV-1"), "copies.0"), "lee@example.com");
    tally("outbox approve INV-2");
    tally("outbox approve INV-3");
    tally("customer contact K2 --email kim@example.com");
    tally("customer contact K3 --email boss@example.com --role escalation"); /* gets none yet */
    same(sorted(pass(0, ""), "to"), "ap1; ap3; lee");
    same(fields(tally("outbox show INV-2"), "state copies.0"), "approval kim@example.com");
    tally("outbox approve INV-2");
    same(sorted(pass(0, ""), "to"), "ap2; kim");
}

static void an_approval_covers_the_invoices_that_are_attached(void **state)
{
    struct tl_json *copy;

    (void)state;
    start(NULL);
    for (int n = 1; n <= 4; n++)
        invoice(n);
    load();
    tally("outbox approval all");
    tally("invoice change INV-1 --pdf %s", write_file("a.pdf", "%PDF-1"));
    tally("invoice change INV-2 --pdf a.pdf");
    same(text(tally("outbox approve INV-1"), "files.0"), "INV-1.pdf");
    for (int n = 2; n <= 4; n++)
        tally("outbox approve INV-%d", n);
    tally("invoice change INV-2 --pdf %s", write_file("b.pdf", "%PDF-2"));
    tally("invoice change INV-3 --pdf b.pdf");
    tally("vault attach INV-4 b.pdf --kind contract"); /* no email has that */
    same(sorted(pass(0, ""), "to"), "ap1; ap4");
    same(fields(tally("outbox show INV-3"), "state files.0"), "approval INV-3.pdf");
    tally("outbox approve INV-2");
    has(list(at(only(pass(0, "")), "files"), "name"), "INV-2.pdf");

    tally("outbox approve INV-3");
    settings("max_age: {list: 0}", "nothing");
    copy = kept(tl_settings_copy(records(), TL_COPY_SENDING));
    tl_json_set_str(copy, "attach", "nothing");
    tl_settings_copy_keep(records(), TL_COPY_SENDING, copy);
    none(pass(0, ""));
    none(at(tally("outbox approve INV-3"), "files"));
    none(at(only(pass(0, "")), "files"));
}

static void an_approval_covers_the_files_of_the_invoice_folder(void **state)
{
    struct tl_json *copy;

    (void)state;
    start(NULL);
    for (int n = 1; n <= 3; n++)
        invoice(n);
    load();
    write_file(MEMBER "/pdf/INV-1.pdf", "%PDF-1");
    write_file(MEMBER "/pdf/INV-2.pdf", "%PDF-2");
    settings("max_age: {list: 0}\ninvoices: pdf", "invoices");
    copy = kept(tl_settings_copy(records(), TL_COPY_SENDING));
    tl_json_set_str(copy, "attach", "invoices");
    tl_settings_copy_keep(records(), TL_COPY_SENDING, copy);
    tally("outbox approval all");
    none(pass(0, ""));
    same(text(tally("outbox approve INV-1"), "files.0"), "INV-1.pdf");
    tally("outbox approve INV-2");
    none(at(tally("outbox approve INV-3"), "files"));
    assert_int_equal(rename(MEMBER "/pdf/INV-2.pdf", MEMBER "/pdf/INV-3.pdf"), 0);
    same(sorted(pass(0, ""), "to"), "ap1");
    same(fields(tally("outbox show INV-3"), "state files.0"), "approval INV-3.pdf");
    same(text(tally("outbox show INV-2"), "state"), "approval");
}

static void send_statements_on(int day)
{
    struct tl_json *copy = kept(tl_settings_copy(records(), TL_COPY_SENDING));

    tl_json_set_int(copy, "statement_day", day);
    tl_settings_copy_keep(records(), TL_COPY_SENDING, copy);
}

static const struct tl_json *statements(void)
{
    return where(tally("outbox"), "step", "own_statement");
}

/* No pass runs between an act and the look at the outbox. */
static void the_coming_statements_follow_each_act_at_once(void **state)
{
    const struct tl_json *shown;

    (void)state;
    start(NULL);
    for (int n = 1; n <= 4; n++)
        invoice(n, .due = "2070-12-01");
    load();
    tally("hold K1");
    tally("outbox approval all");
    send_statements_on(4);
    same(sorted(statements(), "number on"), "INV-2 2070-06-04; INV-3 2070-06-04; INV-4 2070-06-04");
    same_number(count_of("draft"), 0);
    tally("hold release K1");
    shown = tally("outbox approve %s", text(find(statements(), "number", "INV-1"), "id"));
    tally("outbox skip %s", text(find(statements(), "number", "INV-2"), "id"));
    tally("outbox approve %s", text(find(statements(), "number", "INV-3"), "id"));
    none(pass(0, ""));
    morning(2, 10);
    tally("hold K3");
    same(fields(only(pass(0, "")), "subject text"), fields(shown, "subject text"));
    same(list(statements(), "number state"), "INV-4 approval");
    tally("hold release K3");
    tally("outbox approval none");
    same(sorted(pass(0, ""), "to"), "ap4");
    none(statements());
}

/* The second customer's invoice is not late yet, so today's words are not those that were seen. */
static void an_early_reminder_needs_approval_again_only_for_other_words(void **state)
{
    const struct tl_json *shown;

    (void)state;
    start(NULL);
    invoice(1);
    load();
    same_number(count(pass(0, "")), 1);
    tally("outbox approval all");
    morning(7, 10);
    invoice(2, .due = "2070-06-09");
    load();
    tally("outbox approve INV-1");
    shown = tally("outbox now INV-1");
    same(fields(shown, "level state"), "2 now");
    tally("outbox approve INV-2");
    same(text(tally("outbox now INV-2"), "state"), "approval");
    has(said(), "reads differently");
    same(fields(only(pass(0, "")), "subject text"), fields(shown, "subject text"));
}

static void an_invoice_names_the_day_on_which_its_reminder_leaves(void **state)
{
    struct tl_sink *sink = tl_sink_tree();
    const struct tl_json *standing;
    struct tl_why why = {0};

    (void)state;
    start(NULL);
    invoice(1, .due = "2070-06-01"); /* its reminder falls due on a Friday */
    load();
    assert_int_equal(
        tl_case_standing(member_workspace(),
                         &(struct tl_standing_request){.name.name = "INV-1", .purpose = "test"},
                         sink, &why),
        TL_OK);
    standing = kept(tl_json_keep(tl_sink_tree_value(sink)));
    tl_sink_free(sink);
    same(text(tally("outbox show INV-1"), "on"), "2070-06-09");
    has(text(standing, "next_detail"), "The email goes out on Jun 9");
}

static void words_for_one_day_do_not_go_out_much_later(void **state)
{
    (void)state;
    start(NULL);
    invoice(1);
    load();
    tally("outbox edit INV-1 'Happy holidays!'");
    morning(4, 10);
    none(pass(0, ""));
    same(outbox("state"), "changed");
    tally("outbox edit INV-1 'Welcome back!'");
    has(text(only(pass(0, "")), "text"), "Welcome back!");
}

static void the_step_after_a_skipped_one_comes_in_its_time(void **state)
{
    const struct tl_json *sent = NULL;

    (void)state;
    start(NULL);
    for (int n = 1; n <= 3; n++)
        invoice(n);
    invoice(4, .due = "2070-06-09");
    invoice(5, .due = "2070-06-09");
    load();
    tally("outbox skip INV-1");
    same(list(tally("skip INV-3"), "step recorded"), "reminder true");
    tally("outbox skip INV-4");
    tally("outbox skip INV-5");
    tally_exits(ANY_EXIT, "outbox now INV-5");
    has(output(), "is skipped");
    same(text(tally("outbox reset INV-5"), "state"), "planned");
    same(list(pass(0, ""), "to"), "ap2");
    has(history("INV-1"), "Skipped: reminder");
    morning(3, 10);
    same(list(pass(0, ""), "to"), "ap5");
    has(history("INV-4"), "Skipped: reminder before the due date");
    for (int day = 4; sent == NULL || count(where(sent, "to", "ap2")) == 0; day++) {
        assert_true(day < 30);
        morning(day, 10);
        sent = pass(ANY_EXIT, "");
    }
    /* They got none, so theirs is a first reminder. */
    has(text(find(sent, "to", "ap1"), "text"), "Our records show that");
    has(text(find(sent, "to", "ap3"), "text"), "Our records show that");
    lacks(text(find(sent, "to", "ap2"), "text"), "Our records show that");
}

static void now_waives_only_the_members_own_pauses(void **state)
{
    (void)state;
    start(NULL);
    for (int n = 1; n <= 3; n++)
        invoice(n);
    invoice(4, .due = "2070-06-09");
    load();
    morning(0, 19);
    none(pass(0, "--unattended"));
    tally("outbox now INV-1");
    tally("outbox now INV-2");
    tally("outbox now INV-4");
    tally("send opt-out ap2@example.com");
    same(sorted(pass(0, "--unattended"), "to"), "ap1; ap4");
    none(pass(0, ""));
    morning(3, 10);
    same(list(pass(0, ""), "to"), "ap3");
    has(history("INV-4"), "Already sent");
}

static void an_approval_is_for_the_message_that_was_seen(void **state)
{
    const char *seen;
    struct tl_why why = {0};

    (void)state;
    start(NULL);
    for (int n = 1; n <= 4; n++)
        invoice(n);
    load();
    tally("outbox approval all");
    none(pass(0, "--unattended"));
    same(outbox("state"), "approval; approval; approval; approval");
    seen = text(tally("outbox show INV-2"), "version");
    for (int n = 1; n <= 3; n++)
        tally("outbox approve INV-%d", n);
    tally("pay INV-2 1.00");
    tally("outbox edit INV-3 'Other words.'");
    tally("outbox now INV-4");
    tally("outbox write K1 'Hello again.'");
    same(list(pass(0, "--unattended"), "to"), "ap1");
    assert_int_equal(
        tl_outbox_decide(member_workspace(),
                         &(struct tl_outbox_decision){"INV-2", TL_OUTBOX_APPROVE, .seen = seen},
                         NULL, &why),
        TL_ERR_CONFLICT);
    tally("outbox approval demands");
    same(sorted(pass(0, "--unattended"), "to"), "ap1; ap2; ap3; ap4");
}

static void the_reminder_before_a_demand_can_be_edited_or_skipped(void **state)
{
    (void)state;
    start(NULL);
    settings("max_age: {list: 0}\nletters: {folder: letters}", NULL);
    invoice(1, .issued = "2070-01-05", .due = "2070-02-05");
    invoice(2, .issued = "2070-01-05", .due = "2070-02-05");
    load();
    same(outbox("channel step"), "email reminder; email reminder");
    tally("outbox skip INV-1");
    tally("outbox edit INV-2 'We found an old invoice.'");
    has(text(only(pass(0, "")), "text"), "We found an old invoice.", "INV-2");
    morning(10, 10);
    same(outbox("channel step"), "letter demand; letter demand");
}

static void a_demand_waits_for_approval(void **state)
{
    (void)state;
    start(NULL);
    settings("max_age: {list: 0}\nletters: {folder: letters}", NULL);
    invoice(1, .issued = "2070-01-05", .due = "2070-02-05");
    load();
    tally("outbox approval demands");
    for (int day = 0; strstr(outbox("step state"), "demand approval") == NULL ||
                      strcmp(text(tally("outbox show INV-1"), "on"), today()) != 0;) {
        assert_true(day < 90);
        (void)pass(ANY_EXIT, "");
        if (count(where(tally("work"), "kind", "call")) > 0)
            tally("skip INV-1");
        morning(day += day % 7 == 0 ? 3 : 4, 10);
    }
    (void)pass(0, "");
    has(why_unsent(1), "waits for approval");
    has(text(tally("outbox edit INV-1 'We regret this letter.'"), "text"), "We regret this letter.",
        "Pay $100.00 by");
    tally("outbox approve INV-1");
    (void)pass(0, "");
    same(text(pass_result(), "letters"), "1");
    has(text(tally("send show %s", text(pass_result(), "messages.0.id")), ""), "We regret");
}

static void an_own_email_obeys_the_rules_and_is_proven(void **state)
{
    const struct tl_json *sent;
    const char *id;

    (void)state;
    start(NULL);
    settings("max_age: {list: 0}\nweekly_cap: 2", NULL);
    for (int n = 1; n <= 4; n++)
        invoice(n, .due = "2070-09-01");
    load();
    tally("vault attach INV-1 %s --kind other", write_file("delivery.pdf", "%PDF-1"));
    tally("outbox write K1 'Dear Pat,' --subject Papers --statement --documents INV-1:1");
    has(text(tally_exits(ANY_EXIT, "outbox write K2 Hello --documents INV-1:1"), ""),
        "another customer's");
    tally("outbox write K2 'You owe $100.00.'");
    tally("outbox write K3 Hello");
    id = text(tally("outbox write K4 Hello"), "id");
    tally("outbox skip %s", id);
    tally("pay INV-2 100.00");
    tally("send opt-out ap3@example.com");
    has(text(tally_exits(ANY_EXIT, "outbox write K3 Again"), ""), "opted out");
    sent = only(pass(0, ""));
    same(fields(sent, "to subject"), "ap1 Papers");
    has(text(sent, "text"), "Dear Pat,", "Sincerely,", "STOP");
    same(list(at(sent, "files"), "name"), "delivery.pdf; statement.pdf");
    same(text(sent, "files.0.hex"), "255044462d31");
    lacks(last_raw(text(sent, "id")), "Auto-Submitted");
    has(history("INV-1"), "Email sent to the customer");
    has(text(tally("send show %.20s", text(sent, "id") + 1), ""), "[Attachment: delivery.pdf]");
    same(outbox("state"), "blocked; changed");
    none(pass(0, ""));
    has(text(tally_exits(ANY_EXIT, "send status"), ""), "1 message waits in the outbox");

    /* A customer who has paid can be written to. */
    tally("outbox edit %s Thanks.", text(find(tally("outbox"), "state", "changed"), "id"));
    tally("outbox write K1 Second --customer");
    tally("outbox write INV-1 Third --invoice");
    same(sorted(pass(0, ""), "to"), "ap1; ap2");
    has(outbox("waits"), "weekly cap");
}

static void an_answer_joins_the_thread_and_is_erased_with_the_person(void **state)
{
    const struct tl_json *sent;
    struct tl_bytes file;
    const char *first;
    const char *stale;
    const char *id;

    (void)state;
    start(replace(shipped_policy(), "\nrules:\n", strstr(ERASABLE_POLICY, "\nrules:\n")));
    invoice(1);
    load();
    first = text(only(pass(0, "")), "id");
    receive(
        format("From: Lou <lou@example.com>\nTo: billing@example.com\nSubject: RE: Short\n"
               "Message-ID: <b2@example.net>\nIn-Reply-To: %s\n"
               "References: <a1@example.net> <bad\"id@x>\n %s\n"
               "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nTwo crates were broken.\n--b\n"
               "Content-Type: image/png\nContent-Disposition: attachment; filename=crate.png\n"
               "Content-Transfer-Encoding: base64\n\nAAEC\n--b--\n",
               first, first));
    none(pass(0, ""));
    id = text(only(tally("send replies")), "id");
    assert_int_equal(tl_message_file(member_workspace(), id, 0, &file, NULL), TL_OK);
    assert_true(tl_bytes_eq(file, tl_bytes("\0\1\2", 3)));
    tl_mem_free((void *)file.ptr);
    has(text(tally_exits(ANY_EXIT, "outbox answer %s Hello --documents INV-1", id), ""),
        "INV-1001:2");
    tally("outbox skip %s", text(tally("outbox answer %s Hello --statement", id), "id"));
    stale = text(tally("outbox answer %s 'It is not disputed.'", id), "id");
    same(text(only(tally("send replies")), "unsent"), "it is in the outbox");
    tally("dispute INV-1 --reason amount");
    none(pass(0, ""));
    has(text(only(tally("send replies")), "unsent"), "out of date");
    tally("outbox skip %s", stale);
    perform(&tl_op_reply_answer,
            "{'reply': '%s', 'text': 'Sorry, Lou.', 'purpose': 'test', 'files': [{'name': "
            "'credit.txt', 'base64': 'b2s='}]}",
            id);
    same_number(count(tally("send replies")), 1);
    sent = only(pass(0, ""));
    same(fields(sent, "to subject files.0.name files.0.hex"), "lou RE: Short credit.txt 6f6b");
    has(last_raw(text(sent, "id")), "In-Reply-To:");
    has(strstr(last_raw(text(sent, "id")), "References:"), "<a1@example.net>", first,
        "<b2@example.net>");
    lacks(last_raw(text(sent, "id")), "bad\"id");
    none(tally("send replies"));
    none(where(tally("send log"), "state", "unclear"));
    has(history("INV-1"), "Email sent to the customer");

    tally("dispute resolve INV-1 withdrawn");
    tally("pay INV-1 100.00");
    same_number(count_of("message_file"), 2);
    tally("erasure request INV-1 --ground consent");
    await("copies", "erasure attest --all --json");
    same_number(count_of("message_file") + count_of("draft") + count_of("draft_case"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(it_has_a_row_for_each_message_of_the_next_days),
        MEMBER_TEST(a_message_is_the_same_from_each_of_its_debts),
        MEMBER_TEST(an_edit_goes_out_unless_an_amount_has_changed),
        MEMBER_TEST(a_message_goes_out_on_the_day_that_is_shown),
        MEMBER_TEST(what_leaves_is_what_was_shown_a_week_before),
        MEMBER_TEST(a_joint_plan_is_foreseen_to_end_or_go_on_as_a_whole),
        MEMBER_TEST(a_coming_reminder_leaves_as_it_was_approved),
        MEMBER_TEST(an_approval_outlasts_interest_and_a_weekend_but_not_new_wording),
        MEMBER_TEST(an_approval_covers_who_gets_a_copy),
        MEMBER_TEST(an_approval_covers_the_invoices_that_are_attached),
        MEMBER_TEST(an_approval_covers_the_files_of_the_invoice_folder),
        MEMBER_TEST(the_coming_statements_follow_each_act_at_once),
        MEMBER_TEST(an_early_reminder_needs_approval_again_only_for_other_words),
        MEMBER_TEST(an_invoice_names_the_day_on_which_its_reminder_leaves),
        MEMBER_TEST(words_for_one_day_do_not_go_out_much_later),
        MEMBER_TEST(the_step_after_a_skipped_one_comes_in_its_time),
        MEMBER_TEST(now_waives_only_the_members_own_pauses),
        MEMBER_TEST(an_approval_is_for_the_message_that_was_seen),
        MEMBER_TEST(the_reminder_before_a_demand_can_be_edited_or_skipped),
        MEMBER_TEST(a_demand_waits_for_approval),
        MEMBER_TEST(an_own_email_obeys_the_rules_and_is_proven),
        MEMBER_TEST(an_answer_joins_the_thread_and_is_erased_with_the_person)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
