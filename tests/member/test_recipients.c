/* A debt's messages go to whom it was billed, at an address from its own owner's data. */
#include "fake_books.h"
#include "hosting.h"
#include "sending.h"

#include "people/joint.h"
#include "people/recipient.h"
#include "people/written_name.h"
#include "workspace/inside.h"

#include "tl/case_timeline.h"
#include "tl/debtor.h"
#include "tl/guest_work.h"

#define LATE ",2070-04-20,2070-05-25,100.00\n"
#define END  ",Invoice Date,Due Date,Balance\n"

static void listed(const char *csv, const char *options)
{
    tally("reconcile %s --yes --as-of %s %s", write_file("list.csv", csv), today(), options);
}

static struct tl_work_person addressee(const char *debt, struct tl_id *id)
{
    struct tl_work_person person;
    struct tl_client *client;

    assert_true(tl_unhex(id->b, TL_ID_BYTES, text(tally("case show %s", debt), "case")));
    assert_int_equal(tl_workspace_client(member_workspace(), &client, NULL), TL_OK);
    assert_int_equal(tl_work_debtor_read(&person, client,
                                         &(struct tl_vault_query){*id, tl_bytes_str("test")}, 0,
                                         NULL),
                     TL_OK);
    return person;
}

/* "EMAIL/STREET/PHONE" at which the debt is reached. */
static const char *reached(const char *debt)
{
    struct tl_id id;
    const struct tl_work_person p = addressee(debt, &id);

    return format("%.*s/%s/%s", (int)strcspn(p.email, "@"), p.email, p.street, p.phone);
}

static const char *key_of(const char *debt)
{
    struct tl_id id;
    const struct tl_work_person p = addressee(debt, &id);

    return format("%s", tl_debt_recipient(&member_workspace()->records, &id, 0, &p).text);
}

static const char *text_to(const struct tl_json *emails, const char *to)
{
    return text(find(emails, "to", to), "text");
}

/* ---- lists ---- */

static void an_invoice_goes_to_whom_it_was_billed(void **state)
{
    struct tl_sink *page = tl_sink_tree();
    const struct tl_json *emails;

    (void)state;
    sending_start(NULL);
    listed(
        "Invoice,Customer,Email,Bill To Email" END
        "A-1,Alder,\"own@example.com, boss@example.com\"," LATE
        "A-2,Alder,\"own@example.com, boss@example.com\",\"ap@example.com; lou@example.com\"" LATE
        "A-3,Alder,\"own@example.com, boss@example.com\",\"ap@example.com; lou@example.com\""
        ",2070-04-20,2070-05-26,100.00\n",
        "");
    emails = pass(0, "");
    same(sorted(emails, "to"), "ap; boss; lou; own");
    has(text_to(emails, "ap"), "A-2", "A-3");
    lacks(text_to(emails, "ap"), "A-1");
    lacks(text_to(emails, "own"), "A-2", "A-3");
    assert_int_equal(
        tl_case_standing(member_workspace(),
                         &(struct tl_standing_request){.name.name = "A-2", .purpose = "test"}, page,
                         NULL),
        TL_OK);
    same(fields(tl_sink_tree_value(page), "person.email person.billed_to"),
         "own@example.com ap@example.com");
    tl_sink_free(page);
}

#define TWO_COLUMNS                                                                                \
    "Invoice,Customer,Email,Street,City,ZIP,Billed To,Billing Street,Billing City,Billing ZIP" END
#define OWN(NUMBER, EMAIL) NUMBER ",Alder," EMAIL "@example.com,1 Elm St,Austin,78701,"

static void a_correction_wins_then_the_invoice_then_the_customer(void **state)
{
    const char *keys[2];

    (void)state;
    sending_start(NULL);
    listed(TWO_COLUMNS OWN("A-1", "old") "old@example.com,,," LATE OWN(
               "A-2",
               "old") "ap@example.com,9 Oak St,Waco,76701" LATE OWN("A-3",
                                                                    "old") "ap@example.com,,," LATE,
           "");
    same(reached("A-2"), "ap/9 Oak St/");
    keys[0] = key_of("A-1");
    keys[1] = key_of("A-2");
    assert_string_not_equal(keys[0], keys[1]);

    listed(TWO_COLUMNS OWN("A-1", "new") "old@example.com,,," LATE OWN("A-2", "new") ",,," LATE OWN(
               "A-3", "new") "new@example.com,,," LATE,
           "");
    same(reached("A-1"), "new/1 Elm St/"); /* it only had a copy of the customer's */
    same(reached("A-2"), "ap/9 Oak St/");  /* a blank says nothing */
    same(reached("A-3"), "new/1 Elm St/");
    same(key_of("A-3"), keys[0]);

    tally("customer change Alder --email right@example.com");
    same(reached("A-2"), "right/9 Oak St/");
    listed(TWO_COLUMNS OWN("A-1", "new") ",,," LATE OWN("A-2", "new") "ap@example.com,,," LATE OWN(
               "A-3", "new") ",,," LATE OWN("A-4", "new") "ap@example.com,,," LATE,
           "");
    same(reached("A-2"), "right/9 Oak St/");
    same(reached("A-4"), "right/1 Elm St/");
    same(key_of("A-1"), keys[0]);
    same(key_of("A-2"), keys[1]);
}

#define ONE_COLUMN "Invoice,Customer,Email" END

static void each_row_keeps_its_own_address(void **state)
{
    const char *key;

    (void)state;
    sending_start(NULL);
    listed(ONE_COLUMN "A-1,Alder,north@example.com" LATE "A-2,Alder,south@example.com" LATE
                      "A-3,Alder,north@example.com" LATE,
           "");
    key = key_of("A-2");
    tally("pay A-1 100.00");
    listed(ONE_COLUMN "A-2,Alder,south@example.com" LATE "A-3,Alder,north@example.com" LATE, "");
    same(format("%s %s", reached("A-2"), reached("A-3")), "south// north//");
    listed(ONE_COLUMN "A-2,Alder,south@example.com" LATE "A-3,Alder,south@example.com" LATE, "");
    same(format("%s %s", reached("A-2"), reached("A-3")), "south// south//");
    listed(ONE_COLUMN "A-2,Alder Tools,south@example.com" LATE
                      "A-3,Alder Tools,south@example.com" LATE,
           "");
    same(key_of("A-2"), key);
    listed(ONE_COLUMN "A-2,Alder Tools," LATE "A-3,Alder Tools," LATE, "");
    same(reached("A-3"), "south//");
}

/* ---- the books ---- */

static void changed(struct fake_record *record)
{
    books_touch(record);
    tally("connect poll");
}

static void the_books_erase_an_address_and_lend_none(void **state)
{
    struct fake_record *alder, *copied, *billed;

    (void)state;
    sending_start(NULL);
    books_connect();
    alder = books_customer("Alder");
    alder->r.email = "own@example.com,boss@example.com";
    alder->r.street = "1 Elm St";
    alder->r.city = "Austin";
    alder->r.phone = "512-555-0101";
    copied = books_invoice(alder, "A-1", 10000);
    copied->r.email = alder->r.email;
    billed = books_invoice(alder, "A-2", 10000);
    billed->r.email = "ap@example.com";
    billed->r.street = "9 Oak St";
    billed->r.city = "Waco";
    changed(alder);
    same(reached("A-1"), "own/1 Elm St/512-555-0101");

    alder->r.email = alder->r.street = alder->r.phone = NULL;
    changed(alder);
    same(reached("A-1"), "//");
    same(reached("A-2"), "ap/9 Oak St/");
    same(list(pass(0, ""), "to"), "ap");

    billed->r.email = NULL;
    changed(billed);
    same(reached("A-2"), "/9 Oak St/");
    tally("customer change Alder --email right@example.com");
    tally("connect poll books --full");
    same(reached("A-1"), "right//");
}

static void a_job_that_is_billed_with_its_parent_is_reached_there(void **state)
{
    struct fake_record *manager, *unit;

    (void)state;
    sending_start(NULL);
    books_connect();
    manager = books_customer("Alder Management");
    manager->r.email = "ap@example.com";
    unit = books_customer("Unit 4");
    unit->r.email = "tenant@example.com";
    unit->r.phone = "512-555-0104";
    unit->r.parent_id = unit->r.billed_with = manager->id;
    books_invoice(unit, "A-1", 10000);
    changed(unit);
    same(reached("A-1"), "ap//");
    manager->r.email = "new@example.com";
    changed(manager);
    has(text_to(pass(0, ""), "new"), "Dear Alder Management,", "Unit 4");
}

static void thanks_go_to_the_present_address(void **state)
{
    struct fake_record *alder;

    (void)state;
    sending_start(NULL);
    books_connect();
    alder = books_customer("Alder");
    books_invoice(alder, "A-1", 10000);
    changed(alder);
    tally("outbox thanks on");
    (void)pass(0, "");
    morning(1, 10);
    tally("pay A-1 100.00");
    alder->r.email = "new@example.com";
    changed(alder);
    (void)pass(0, "");
    morning(1, 14);
    (void)pass(0, "");
    same(text(last_of(all_emails()), "to"), "new");
}

/* ---- who shares a message ---- */

static void places(uint32_t client, const char *rows)
{
    struct tl_json *args =
        kept(tl_json_keep(parse("{\"debts\": \"commercial\", \"name\": \"file.csv\"}")));
    struct tl_sink *tree = tl_sink_tree();
    struct tl_why hidden = {0};
    struct tl_why why = {0};

    tl_json_set(args, "file",
                tl_json_base64(tl_bytes_str(
                    format("Invoice,Customer No,Debtor "
                           "Name,Address,City,State,ZIP,Email,Bill To Email,Due Date,Balance\n%s",
                           rows))));
    act_for(client);
    expect(tl_guest_run(member_workspace(),
                        &(struct tl_arguments){.operation = &tl_op_guest_place, .args = args}, tree,
                        NULL, &why, &hidden) == TL_OK,
           "%s %s %s", why.text, hidden.text, text(tl_sink_tree_value(tree), ""));
    act_for(0);
    tl_sink_free(tree);
}

#define FORGE ",7,Fir Forge,19 Forge Rd,Austin,TX,78701,"

static void no_message_names_two_clients_and_ten_invoices_make_one(void **state)
{
    const char *rows = "";

    (void)state;
    member_start((struct member_plan){
        .policy = shipped_policy(), .roles = "agency,admin", .zone = "America/Chicago"});
    sending_setup();
    for (int i = 0; i < 10; i++)
        append(rows, "B-%d" FORGE "ap@example.com,,2070-04-01,10.00\n", i);
    places(guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, "Birch Supply", 2500, 0}), rows);
    places(guest_add((struct guest_plan){2, TL_GUEST_CREDITOR, "Cedar Freight", 2500, 0}),
           "C-1" FORGE "ap@example.com,,2070-04-01,200.00\nC-2" FORGE
           "ap@example.com,pat@example.com,2070-04-01,300.00\n");
    for (int day = 1; day < 9 && count(all_emails()) < 3; day++) {
        morning(day, 10);
        (void)pass(0, "");
    }
    same(sorted(all_emails(), "to"), "ap; ap; pat");
    has(text(only(having(all_emails(), "text", "Birch Supply")), "text"), "B-0", "B-9", "100.00");
    lacks(text(only(having(all_emails(), "text", "Birch Supply")), "text"), "Cedar", "C-1", "C-2");
    same(text(only(having(all_emails(), "text", "C-1")), "to"), "ap");
    same(text(only(having(all_emails(), "text", "C-2")), "to"), "pat");
}

static void limits_count_a_consumer_over_all_addresses(void **state)
{
    (void)state;
    sending_start(shipped_policy_named("us-consumer"));
    listed(
        "Invoice,Customer No,Customer,Email,Street,City,State,ZIP" END
        "A-1,1,\"ABLE, ANN\",home@example.com,1 Elm St,Austin,TX,78701" LATE
        "A-2,2,Ann Able,work@example.com,1 Elm Street,Austin,TX,78701,2070-04-20,2070-05-26,50.00\n"
        "A-3,3,Ann Able,other@example.com,7 Oak St,Austin,TX,78701" LATE,
        "--class consumer");
    same_number(count(at(tally("send --dry-run"), "messages")), 2);
    same(sorted(pass(0, ""), "to"), "home; other");
    has(text_to(all_emails(), "home"), "Dear Ann Able,");
    morning(1, 10);
    none(pass(0, ""));
    morning(4, 10);
    same(list(pass(0, ""), "to"), "work");
}

/* ---- greetings ---- */

static void names_are_written_as_a_person_would(void **state)
{
    static const char *const people[][2] = {{"GARCIA, MARIA", "Maria Garcia"},
                                            {"Able, Ann B.", "Ann B. Able"},
                                            {"SMITH, JOHN JR", "John Smith Jr"},
                                            {"Smith Jr., John", "John Smith Jr."},
                                            {"SMITH, JOHN, III", "John Smith III"},
                                            {"John Smith, Jr.", "John Smith, Jr."},
                                            {"O'NEIL-DIAZ, JOSÉ", "José O'Neil-Diaz"},
                                            {"MCDONALD, ÁNGEL", "Ángel McDonald"},
                                            {"de la Cruz, Ana:Kitchen", "Ana de la Cruz"},
                                            {"Lee, Estate of Pat", "Lee, Estate of Pat"},
                                            {"ŁUKASZ NOWAK", "ŁUKASZ NOWAK"},
                                            {",", ","},
                                            {"", ""}};
    static const char *const firms[][2] = {
        {"Keystone:Tower 9", "Keystone"},       {"Studio 5:4B", "Studio 5"},
        {"10:10 Media", "10:10 Media"},         {"ACME, INC.", "ACME, INC."},
        {"Baker, Donelson", "Baker, Donelson"}, {"IBM", "IBM"},
        {"PIKE, JOE:Roof", "Joe Pike"}};

    (void)state;
    for (size_t i = 0; i < sizeof people / sizeof people[0]; i++)
        same(tl_name_written(people[i][0], true).text, people[i][1]);
    for (size_t i = 0; i < sizeof firms / sizeof firms[0]; i++)
        same(tl_name_written(firms[i][0], false).text, firms[i][1]);
}

static void a_lists_contact_is_greeted(void **state)
{
    struct tl_debtor_visitor who = {.debtor = 0};

    (void)state;
    sending_start(NULL);
    listed("Invoice,Customer,Contact Name,Email" END
           "A-1,Keystone:Tower 9,\"PIKE, JOE\",joe@example.com" LATE,
           "");
    has(text_to(pass(0, ""), "joe"), "Dear Joe Pike,", "Tower 9");
    (void)addressee("A-1", &who.case_id);
    assert_int_equal(tl_debtor_find(member_workspace(), &who, NULL), TL_OK);
    same(who.greeted, "Keystone");
    (void)snprintf(who.message, sizeof who.message, "%s", text(pass_result(), "messages.0.id"));
    assert_int_equal(tl_debtor_find(member_workspace(), &who, NULL), TL_OK);
    same(who.greeted, "Joe Pike");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(an_invoice_goes_to_whom_it_was_billed),
        MEMBER_TEST(a_correction_wins_then_the_invoice_then_the_customer),
        MEMBER_TEST(each_row_keeps_its_own_address),
        MEMBER_TEST(the_books_erase_an_address_and_lend_none),
        MEMBER_TEST(a_job_that_is_billed_with_its_parent_is_reached_there),
        MEMBER_TEST(thanks_go_to_the_present_address),
        MEMBER_TEST(no_message_names_two_clients_and_ten_invoices_make_one),
        MEMBER_TEST(limits_count_a_consumer_over_all_addresses),
        cmocka_unit_test(names_are_written_as_a_person_would),
        MEMBER_TEST(a_lists_contact_is_greeted)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
