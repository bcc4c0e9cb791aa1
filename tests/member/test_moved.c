/* An invoice that goes to another customer, and links whose address or debt changes. */
#include "fake_books.h"
#include "hosting.h"
#include "receivables.h"
#include "sending.h"

#include "tables/tables.h"
#include "workspace/inside.h"

#include "tl/debtor.h"
#include "tl/guest_work.h"

#define HEAD                                                                                       \
    "Invoice,Customer No,Customer,Email,Street,City,State,ZIP,Invoice Date,Due Date,Balance\n"

/* Rows of "NUMBER CUSTOMER AMOUNT", with the customers ann, ben, and twin, who has Ann's name. */
static const struct tl_json *load_as(int code, const char *rows, const char *options)
{
    const struct tl_json *people =
        table("ann Ann_Fern TX 78701; ben Ben_Moss TX 77001; twin Ann_Fern OH 45401",
              "id name state zip");
    const char *csv = HEAD;

    EACH (row, table(rows, "number customer amount")) {
        const char *id = text(row, "customer");
        const struct tl_json *who = find(people, "id", id);

        append(csv, "%s,K-%s,%s,%s@example.com,%zu Elm St,Town,%s,%s,2070-04-20,2070-05-25,%s.00\n",
               text(row, "number"), id, replace(text(who, "name"), "_", " "), id, 10 + strlen(id),
               text(who, "state"), text(who, "zip"), text(row, "amount"));
    }
    return tally_exits(code, "reconcile %s --yes --as-of %s %s", write_file("list.csv", csv),
                       today(), options);
}

#define BEFORE "A1 ann 100; A2 ann 200; B1 ben 300"
#define AFTER  "A1 ben 100; A2 ann 200; B1 ben 300"

static void start(const char *rows, const char *debt_class)
{
    sending_start(shipped_policy_named(format("us-%s", debt_class)));
    settings("portal: https://pay.example.com", NULL);
    load_as(0, rows, format("--class %s", debt_class));
}

static void move(const char *rows)
{
    load_as(0, rows, "--allow-protected");
    lacks(said(), "denied");
}

static const char *link_in(const struct tl_json *email)
{
    has(text(email, "text"), "/l/");
    return format("%.16s", strstr(text(email, "text"), "/l/") + strlen("/l/"));
}

/* Gives the session, or "" if the link has ended. */
static const char *sign_in(const char *link, const char *fact)
{
    char session[TL_DEBTOR_SESSION];
    struct tl_why why = {0};
    const enum tl_status status =
        tl_debtor_sign_in(member_workspace(),
                          &(struct tl_debtor_answer){.secret = link, .fact = fact}, session, &why);

    expect(status == TL_OK || status == TL_ERR_EXPIRED, "%s", why.text);
    return status == TL_OK ? format("%s", session) : "";
}

/* The numbers that a request of the session shows, or "ended". */
static const char *seen(const char *session)
{
    struct tl_workspace *ws = member_workspace();
    struct tl_debtor_visitor who;
    struct tl_why why = {0};
    struct tl_json *debts;

    if (session[0] == '\0' || tl_debtor_session(ws, session, &who, &why) == TL_ERR_NOT_FOUND ||
        tl_debtor_session_check(ws, session, &who, &why) == TL_ERR_EXPIRED)
        return "ended";
    expect(why.text[0] == '\0' && tl_debtor_debts(ws, &who, &debts, &why) == TL_OK, "%s", why.text);
    return sorted(kept(debts), "number");
}

static bool offers_new_link(const char *secret)
{
    struct tl_debtor_link link;

    assert_int_equal(tl_debtor_link_find(member_workspace(), secret, &link, NULL), TL_OK);
    return link.expired;
}

/* As the release before this one stored them. */
/* The links become those of 0.4.0, and are migrated. */
static void make_links_older(void)
{
    tl_db_script(member_workspace()->records.db,
                 "UPDATE debtor_link SET recipient = '', address = '';"
                 "DELETE FROM step WHERE part = 'migrations'");
    assert_int_equal(tl_tables_upgrade(member_workspace()->records.db, NULL), TL_OK);
}

static const char *holds(const char *name)
{
    const int64_t bits = number(case_of(name), "holds");
    const char *all = "";

    for (uint32_t hold = 0; hold < TL_HOLDS; hold++)
        if ((bits >> hold & 1) != 0)
            append(all, "%s ", tl_name_of(&tl_hold_names, hold));
    return all;
}

/* ---- links ---- */

static void moved_invoice_drops_out(bool older)
{
    const struct tl_json *emails;
    const char *anns;
    const char *bens;
    const char *open;

    start(BEFORE, "commercial");
    emails = pass(0, "");
    anns = link_in(find(emails, "to", "ann"));
    bens = link_in(find(emails, "to", "ben"));
    if (older)
        make_links_older();
    open = sign_in(anns, "78701");
    same(seen(open), "A1; A2");
    move(AFTER);
    same(seen(open), "A2");
    same(seen(sign_in(anns, "78701")), "A2");
    same(seen(sign_in(bens, "77001")), "A1; B1");
    move("A1 ben 100; A2 ben 200; B1 ben 300");
    same(seen(open), "ended");
    same(seen(sign_in(anns, "77001")), "ended");
    same_number(count(tally("send log A1")), 1);
}

static void a_moved_invoice_drops_out_of_links_and_open_sessions(void **state)
{
    (void)state;
    moved_invoice_drops_out(false);
}

static void and_out_of_an_earlier_releases_links(void **state)
{
    (void)state;
    moved_invoice_drops_out(true);
}

static void the_log_names_the_customer_who_got_the_message(void **state)
{
    (void)state;
    start("A1 ann 100; B1 ben 300", "commercial");
    pass(0, "");
    move("A1 ben 100; B1 ben 300");
    same(list(tally("send log A1"), "number customer"), "A1 K-ann");
}

static void a_link_of_the_moved_invoice_alone_shows_the_customers_others(void **state)
{
    const char *link;
    struct tl_debtor_link by_staff = {.way = TL_WAY_CALLS};
    char code[TL_DEBTOR_SECRET_TEXT];

    (void)state;
    start("A1 ann 100; B1 ben 300", "commercial");
    link = link_in(find(pass(0, ""), "to", "ann"));
    assert_true(tl_unhex(by_staff.case_id.b, TL_ID_BYTES, text(case_of("A1"), "case")));
    assert_int_equal(tl_debtor_link_new(member_workspace(), &by_staff, code, NULL), TL_OK);
    load_as(0, BEFORE, "");
    move(AFTER);
    same(seen(sign_in(link, "78701")), "A2");
    same(seen(sign_in(code, "78701")), "A2");
}

static void a_removed_or_wrong_address_ends_its_links(void **state)
{
    const struct tl_json *emails;
    const char *anns;
    const char *bens;
    const char *open;

    (void)state;
    start(BEFORE, "commercial");
    emails = pass(0, "");
    anns = link_in(find(emails, "to", "ann"));
    bens = link_in(find(emails, "to", "ben"));

    open = sign_in(bens, "77001");
    tally("customer change K-ben --name 'Moss and Sons' --phone 512-555-0188");
    same(seen(open), "B1");
    tally("person address B1 ben@example.com --status wrong_person");
    same(seen(open), "ended");
    same(seen(sign_in(bens, "77001")), "ended");

    /* A paid invoice keeps the old address in its vault. */
    tally("pay A1 100.00");
    open = sign_in(anns, "78701");
    tally("customer change K-ann --email fern@example.com");
    same(seen(open), "ended");
    make_links_older();
    same(seen(sign_in(anns, "78701")), "ended");
    assert_true(offers_new_link(anns));
}

static void load_billed(const char *to)
{
    tally("reconcile %s --yes --as-of %s",
          write_file(
              "list.csv",
              format("Invoice,Customer No,Customer,Email,Billed To,Invoice Date,Due Date,Balance\n"
                     "A1,K1,Fern Shop,ann@example.com,\"%s\",2070-04-20,2070-05-25,100.00\n"
                     "A2,K1,Fern Shop,ann@example.com,,2070-04-20,2070-05-25,200.00\n"
                     "A3,K1,Fern Shop,ann@example.com,,2070-04-20,2070-09-25,300.00\n",
                     to)),
          today());
}

static void a_link_shows_what_was_billed_to_its_recipient(void **state)
{
    const struct tl_json *emails;
    const char *open;

    (void)state;
    sending_start(NULL);
    settings("portal: https://pay.example.com", NULL);
    load_billed("manager@example.com; clerk@example.com");
    emails = pass(0, "");
    same(seen(sign_in(link_in(find(emails, "to", "ann")), "A2")), "A2; A3");
    same(seen(sign_in(link_in(find(emails, "to", "clerk")), "A1")), "A1");
    open = sign_in(link_in(find(emails, "to", "manager")), "A1");
    same(seen(open), "A1");
    load_billed("other@example.com");
    same(seen(open), "ended");
}

/* ---- two clients ---- */

static void place(uint32_t client, const char *rows)
{
    struct tl_json *args =
        kept(tl_json_keep(parse("{\"debts\": \"commercial\", \"name\": \"file.csv\"}")));
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};

    tl_json_set(args, "file",
                tl_json_base64(tl_bytes_str(format(
                    "Account Number,Debtor Name,Email,Address,City,State,ZIP,Due Date,Balance\n%s",
                    rows))));
    act_for(client);
    expect(tl_guest_run(member_workspace(),
                        &(struct tl_arguments){.operation = &tl_op_guest_place, .args = args}, sink,
                        NULL, &why, &(struct tl_why){0}) == TL_OK,
           "%s", why.text);
    act_for(0);
    tl_sink_free(sink);
}

#define ID(NUMBER) text(case_of(NUMBER), "case")
#define PLACED(NUMBER, NAME, MAILBOX)                                                              \
    NUMBER "," NAME "," MAILBOX "@example.com,1 Elm St,Town,TX,78701,2070-05-25,100.00\n"

/* The journal gets what an earlier release could have written. */
static void a_message_that_crossed_clients_opens_one_client(void **state)
{
    struct tl_db *db;
    const struct tl_json *emails;

    (void)state;
    member_start((struct member_plan){
        .policy = replace(shipped_policy(),
                          "stages: [overdue, reminding]\n    when: {since: due_on, days: 5}",
                          "stages: [placed]\n    when: {since: placed_on, days: 1}"),
        .roles = "agency,admin",
        .zone = "America/Chicago"});
    sending_setup();
    settings("portal: https://pay.example.com", NULL);
    place(guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, "Lakeside", 2500, 0}),
          PLACED("L1", "Fern Works", "fern") PLACED("L2", "Moss Works", "moss")
              PLACED("L3", "Oak Works", "oak"));
    for (int day = 1; day < 4; day++) {
        morning(day, 10);
        (void)pass(0, "");
    }
    emails = all_emails();
    place(guest_add((struct guest_plan){2, TL_GUEST_CREDITOR, "Hilltop", 2500, 0}),
          PLACED("H1", "Fern Works", "fern") PLACED("H2", "Pine Works", "pine"));

    db = member_workspace()->records.db;
    tl_db_script(
        db, format("INSERT INTO message_case SELECT '%s', id FROM message WHERE case_id = '%s';"
                   "UPDATE message SET case_id = '%s' WHERE case_id = '%s';"
                   "UPDATE message_case SET case_id = '%s' WHERE case_id = '%s'",
                   ID("H1"), ID("L1"), ID("H2"), ID("L2"), ID("H2"), ID("L2")));
    make_links_older();
    same(seen(sign_in(link_in(only(having(emails, "text", "L1"))), "78701")), "L1");
}

/* ---- what stays behind ---- */

static void protections_and_agreements_stay_with_the_first_customer(void **state)
{
    (void)state;
    start(BEFORE, "consumer");
    tally("plan A1 --installments 2 --first %s", days_after(today(), 10));
    EACH (fact,
          table("stop-email; stop-calling; cease; attorney; military; bankrupt; deceased", "word"))
        tally("person report K-ann %s", text(fact, "word"));
    tally("hold K-ann");
    load_as(8, AFTER, "");
    has(text(tally("automation --each"), ""), "change_waits");
    move(AFTER);
    lacks(text(tally("automation --each"), ""), "change_waits");
    same(holds("A1"), "");
    same(holds("B1"), "");
    has(holds("A2"), "deceased", "bankruptcy", "cease", "attorney", "scra", "manual");
    same(text(case_of("A1"), "deal"), "none");
    has(list(where(pass(0, ""), "to", "ben"), "text"), "Ben", "A1", "B1");

    tally("person undo K-ann deceased error");
    tally("person report A2 deceased");
    same(holds("A1"), "");
    tally("person report A1 identity-theft");
    has(holds("B1"), "fraud");
    lacks(holds("A2"), "fraud");
}

static void the_second_customers_protections_apply(void **state)
{
    (void)state;
    start(BEFORE, "consumer");
    tally("person report K-ben bankrupt");
    tally("person report K-ben attorney");
    move(AFTER);
    has(holds("A1"), "bankruptcy", "attorney");
    same(holds("A2"), "");
}

static void a_namesake_is_another_customer(void **state)
{
    (void)state;
    start(BEFORE, "consumer");
    tally("vault put A1 --add --field born=1950-01-02");
    tally("person report K-ann deceased");
    load_as(8, "A1 twin 100; A2 ann 200; B1 ben 300", "");
    move("A1 twin 100; A2 ann 200; B1 ben 300");
    same(holds("A1"), "");
    lacks(text(tally("vault get A1 --purpose test"), ""), "1950-");
    same(text(case_of("A1"), "jurisdiction"), "US-OH");
}

static void a_reply_to_an_old_message_is_the_first_customers(void **state)
{
    const struct tl_json *email;

    (void)state;
    start("A1 ann 100; B1 ben 300", "commercial");
    email = find(pass(0, ""), "to", "ann");
    move("A1 ben 100; B1 ben 300");
    morning(1, 10);
    reply(email, "We filed for bankruptcy last week. What is the balance?", NULL);
    reply(email, "Unsubscribe", NULL);
    EACH (answer, where(pass(0, ""), "to", "ann"))
        lacks(text(answer, "text"), "Ben", "B1", "300");
    same(holds("A1"), "");
    same(holds("B1"), "");
    lacks(tally_prints(0, "case history A1"), "OPT_OUT", "CONTACT_INBOUND");
    same_number(count(tally("send replies")), 1);
}

static void a_payment_that_named_only_the_first_customer_stays_with_it(void **state)
{
    (void)state;
    start(BEFORE, "commercial");
    morning(1, 10);
    tally("pay K-ann 150.00 --ref CHK-7");
    morning(2, 10);
    move(AFTER);
    same(balances(), "A1 100; A2 50; B1 300");
    same(list(tally("report payments"), "invoice gross_minor"), "A2 15000");
    tally("pay reverse K-ann --ref CHK-7 --reason bounced");
    same(balances(), "A1 100; A2 200; B1 300");
}

static void a_payment_that_named_the_invoice_goes_along_until_staff_answer(void **state)
{
    (void)state;
    start(BEFORE, "commercial");
    morning(1, 10);
    tally("pay A1 100.00");
    tally("pay A2 50.00");
    morning(2, 10);
    move("A1 ben 100; A2 ben 200; B1 ben 300");
    has(said(), "former customer's");
    same(balances(), "A2 150; B1 300");
    morning(3, 10);
    load_as(0, "A2 ben 200; B1 ben 300", "");
    morning(40, 10);
    load_as(0, "A2 ben 200; B1 ben 300", "");
    same(list(tally("questions"), "number kind amount_minor"), "A2 payment 5000");
    tally("answer A2 yes");
    same(balances(), "A2 200; B1 300");
}

static void the_first_customers_pdf_goes(void **state)
{
    (void)state;
    start(BEFORE, "commercial");
    tally("invoice change A1 --pdf %s", write_file("a1.pdf", "%PDF-1 Ann Fern"));
    move(AFTER);
    EACH (email, pass(0, ""))
        lacks(list(at(email, "files"), "name"), "A1");
    lacks(text(tally("vault list A1"), ""), "\"here\"");
}

static void a_debit_authorization_ends(void **state)
{
    (void)state;
    start(BEFORE, "consumer");
    tally("plan A1 --installments 2 --first %s", days_after(today(), 10));
    tally("submit AUTOPAY_AUTHORISE --case A1 --date %s --set amount_minor=5000", today());
    tally("submit CONSENT --case A1 --date %s --set scope=esign", today());
    move(AFTER);
    has(tally_prints(0, "case history A1"), "AUTOPAY_REVOKE", "CONSENT_REVOKE");
    lacks(output(), "VIOLATION", "DENIED");
}

static void a_placed_invoice_is_recalled(void **state)
{
    (void)state;
    start(BEFORE, "commercial");
    tally("placement offer A1 %s",
          id_of(guest_add((struct guest_plan){1, TL_GUEST_AGENCY, "North Recovery", 2000, 0})));
    lacks(text(case_of("A1"), "placement"), "none");
    move(AFTER);
    same(text(case_of("A1"), "placement"), "none");
}

static void a_connection_moves_an_invoice_in_the_same_way(void **state)
{
    struct fake_record *birch;
    struct fake_record *one;

    (void)state;
    sending_start(NULL);
    books_connect();
    birch = books_customer("Birch Supply");
    one = books_invoice(books_customer("Alder Supply"), "INV-1", 10000);
    books_invoice(birch, "INV-2", 20000);
    tally("connect poll");
    tally("person report INV-1 bankrupt");
    one->r.customer_id = birch->id;
    books_touch(one);
    tally_exits(8, "connect poll");
    tally("connect poll books --allow-protected");
    same(holds("INV-1"), "");
    tally("person report INV-2 bankrupt");
    has(holds("INV-1"), "bankruptcy");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_moved_invoice_drops_out_of_links_and_open_sessions),
        MEMBER_TEST(and_out_of_an_earlier_releases_links),
        MEMBER_TEST(the_log_names_the_customer_who_got_the_message),
        MEMBER_TEST(a_link_of_the_moved_invoice_alone_shows_the_customers_others),
        MEMBER_TEST(a_removed_or_wrong_address_ends_its_links),
        MEMBER_TEST(a_link_shows_what_was_billed_to_its_recipient),
        MEMBER_TEST(a_message_that_crossed_clients_opens_one_client),
        MEMBER_TEST(protections_and_agreements_stay_with_the_first_customer),
        MEMBER_TEST(the_second_customers_protections_apply),
        MEMBER_TEST(a_namesake_is_another_customer),
        MEMBER_TEST(a_reply_to_an_old_message_is_the_first_customers),
        MEMBER_TEST(a_payment_that_named_only_the_first_customer_stays_with_it),
        MEMBER_TEST(a_payment_that_named_the_invoice_goes_along_until_staff_answer),
        MEMBER_TEST(the_first_customers_pdf_goes),
        MEMBER_TEST(a_debit_authorization_ends),
        MEMBER_TEST(a_placed_invoice_is_recalled),
        MEMBER_TEST(a_connection_moves_an_invoice_in_the_same_way)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
