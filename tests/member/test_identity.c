/* The member remembers people: a protection reaches the same person's debts, whenever they come,
 * and nobody else's.  Nothing here runs `tally person match`. */
#include "hosting.h"
#include "sending.h"

#include "facts/follow.h"
#include "people/index.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/guest_work.h"

#include <stdlib.h>

#define HEAD "number,customer,name,born,ssn,street,opened,joint,joint_ssn\n"
#define MAP                                                                                        \
    "format: 1\nname: debts\ncase: {column: number}\ndate: {column: opened, format: "              \
    "\"%%Y-%%m-%%d\"}\nref: \"{number}\"\nmoney: major\ncalendar: none\n"                          \
    "vault: {customer_number: {column: customer}, name: {column: name}, born: {column: born},\n"   \
    "  ssn: {column: ssn}, street: {column: street}, zip: \"78701\", joint_name: "                 \
    "{column: joint},\n"                                                                           \
    "  joint_ssn: {column: joint_ssn}}\n"                                                          \
    "event: open\nevents:\n  open:\n    - entry: AGREEMENT\n"                                      \
    "      body: {debt_class: consumer, product: medical, jurisdiction: US-XX, currency: 840,\n"   \
    "        policy: ours, opened_on: {column: opened}, due_on: {column: opened},\n"               \
    "        principal_minor: \"100.00\"%s}\n%s"
#define BY_NAME   ", subject: {column: name}"
#define AND_OFFER "    - {entry: PLACEMENT_OFFER, body: {agency: " MEMBER "}}\n"

#define JO       "Jo North,1985-03-27,412-56-1414,12 Elm Street"
#define JO_BARE  "Jo North,,,12 Elm St"
#define MARIA    "Maria Garcia,1961-07-04,412-55-4444,7 Oak Road"
#define NAMESAKE "Maria Garcia,1994-11-19,412-55-5555,77 River Road"

static const char *subject; /* of the mapping */
static uint32_t alder;
static uint32_t birch;

static struct member_plan plan_of(const char *roles)
{
    const char *law = strstr(read_file(TL_TEST_EXAMPLES "/policies/us-consumer.yaml"), "\nlaw:\n");

    subject = "";
    return (struct member_plan){
        .policy = format(
            "policy: ours\nversion: 1\ntitle: ours\nrules:\n  - {id: erase, citation: our own "
            "rule, stages: [paid], when: asked, if: [\"balance <= 0\"], do: permit_erasure}%s",
            law),
        .roles = roles};
}

static void start_agency(void)
{
    member_start(plan_of("agency,admin"));
    tally("placement standing");
    alder = guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, "Alder", .commission_bp = 2500});
    birch = guest_add((struct guest_plan){2, TL_GUEST_CREDITOR, "Birch", .commission_bp = 2500});
}

/* As the sender does first. */
static void follow(void)
{
    struct tl_why why = {0};

    clock_tick();
    expect(tl_debts_follow(member_workspace(), &why) == TL_OK, "%s", why.text);
}

static struct tl_records *records(void)
{
    struct tl_records *opened;
    struct tl_why why = {0};

    expect(tl_workspace_records(member_workspace(), &opened, &why) == TL_OK, "%s", why.text);
    return opened;
}

/* A client's rows wait for the next lookup.  Those of the member itself, for 0, do not. */
static void import_as(uint32_t client, const char *rows)
{
    act_for(client);
    tally("import %s --map %s", write_file("debts.csv", format(HEAD "%s", rows)),
          write_file("debts.yaml", format(MAP, subject, client != 0 ? AND_OFFER : "")));
    act_for(0);
}

static const char *row(const char *number, const char *person, int age)
{
    return format("%s,,%s,%s,,\n", number, person, ago(age));
}

static void place(uint32_t client, const char *number, const char *person)
{
    import_as(client, row(number, person, 90));
    follow();
}

static const char *holds(const char *account)
{
    const char *names = "";
    int64_t bits;

    act_for(account[0] == 'A' ? alder : account[0] == 'B' ? birch : 0);
    bits = number(tally("case show %s", account), "holds");
    act_for(0);
    for (uint8_t hold = 0; hold < TL_HOLDS; hold++)
        if ((bits >> hold & 1) != 0)
            append(names, "%s ", tl_name_of(&tl_hold_names, hold));
    return names;
}

static const char *questions(void)
{
    return sorted(tally("person questions"), "number question facts other_number");
}

static int64_t entries(const char *type)
{
    struct tl_casebook *book;
    struct tl_why why = {0};

    expect(tl_workspace_book(member_workspace(), &book, &why) == TL_OK, "%s", why.text);
    return tl_db_number(book->db, "SELECT count(*) FROM leaf WHERE type = ?",
                        (const struct tl_cell[]){tl_cell_text(type)}, 1, 0);
}

/* What is recorded so has had no lookup, as under an earlier release. */
static void submit(const char *type, const char *number, const char *more)
{
    tally("submit %s --case %s --date %s %s", type, number, today(), more);
}

/* ---- the same person ---- */

static void a_bankrupt_is_protected_for_another_client_in_any_order(void **state)
{
    (void)state;
    start_agency();
    place(birch, "B1", JO);
    place(alder, "A1", JO);
    tally("person report A1 bankrupt --date %s", ago(10));
    has(holds("B1"), "bankruptcy_stay");

    /* Both have left the agency by now. */
    place(birch, "B2", "NORTH JO,,412561414,9 New Road");
    has(holds("B2"), "bankruptcy_stay");
    import_as(birch, row("B3", JO, 5));
    place(birch, "B4", MARIA);
    same(holds("B3"), "");
    same(holds("B4"), "");
    same(questions(), "");
    same_number(entries("DENIED") + entries("DUPLICATE"), 0);
}

static void a_death_is_remembered_after_a_payoff_a_recall_and_a_restore(void **state)
{
    (void)state;
    start_agency();
    (void)tally_prints(0, "backup keygen backup.key");
    place(alder, "A1", JO);
    place(alder, "A2", MARIA);
    tally("person report A1 deceased");
    tally("person report A2 deceased");
    tally("pay A1 100.00");
    act_for(alder);
    submit("PLACEMENT_RECALL", "A2", "");
    act_for(0);
    (void)tally_prints(0, "backup make " MEMBER " night.backup --for backup.key.pub");
    member_close();
    assert_int_equal(rename(MEMBER, "lost"), 0);
    (void)tally_prints(0, "restore night.backup " MEMBER " --secret backup.key --alone");
    member_reopen(member_folder(), plan_of("agency,admin"));
    place(birch, "B1", JO);
    place(birch, "B2", MARIA);
    has(holds("B1"), "deceased");
    has(holds("B2"), "deceased");
}

static void a_bankrupt_of_before_the_index_is_found_in_the_closed_file(void **state)
{
    (void)state;
    start_agency();
    import_as(alder, row("A1", JO, 90));
    tally("query");
    submit("BANKRUPTCY_FILED", "A1", "--set chapter=13");
    same_number(entries("PERSON_MATCH"), 0);
    place(birch, "B1", JO);
    has(holds("B1"), "bankruptcy_stay");
    same(questions(), "");
}

static void only_debts_that_need_a_key_get_one(void **state)
{
    (void)state;
    member_start(plan_of(NULL));
    subject = ", subject: {column: customer}";
    import_as(0, format("1,C1," JO ",%s,,\n2,C1," JO ",%s,,\n3,C2," MARIA ",%s,,\n", today(),
                        today(), today()));
    same_number(entries("PERSON_MATCH"), 0);
    import_as(0, format("4,C3," MARIA ",%s,,\n", today()));
    same_number(entries("PERSON_MATCH"), 2);
    same_number(number(tally("person match"), "tied"), 0);

    /* Staff's word outlasts the evidence. */
    tally("person separate 4");
    same_number(number(tally("person match"), "tied"), 0);
    tally("person report 3 deceased");
    same(holds("4"), "");
    same(questions(), "");
}

static void joint_debtors_and_corrections_are_looked_up(void **state)
{
    (void)state;
    member_start(plan_of(NULL));
    import_as(0, format("%s%s2,," MARIA ",%s,Jo North,412-56-1414\n", row("1", JO, 90),
                        row("3", "Jo North,,,5 Far Lane", 90), ago(90)));
    submit("JOINT_DEBTOR", "2", "--set ecoa=2");
    tally("person report 1 deceased");
    has(text(tally("case history 2"), ""), "the consumer's death was reported");
    same(holds("3"), "");
    tally("vault put 3 --add --field ssn=412-56-1414");
    follow();
    has(holds("3"), "deceased");

    /* The number was a typing error. */
    tally("vault put 3 --add --field ssn=412-56-1441");
    follow();
    same(questions(), "3 whose deceased 1");
    tally("person answer 3 no");
    same(holds("3"), "");
    has(holds("1"), "deceased");
}

static void an_erased_person_is_forgotten(void **state)
{
    (void)state;
    member_start(plan_of(NULL));
    import_as(0, row("1", JO, 90));
    tally("pay 1 100.00");
    tally("erasure request 1 --ground consent");
    await("copies", "erasure attest --all --json");
    follow();
    same_number(tl_db_number(records()->db,
                             "SELECT (SELECT count(*) FROM person_debtor) + (SELECT count(*) FROM"
                             " person_record) + (SELECT count(*) FROM person_mark) + (SELECT "
                             "count(*) FROM person_unread)",
                             NULL, 0, -1),
                0);
}

/* ---- perhaps the same ---- */

static void a_maybe_waits_only_for_a_protection_and_is_asked_once(void **state)
{
    const struct tl_json *asked;

    (void)state;
    start_agency();
    place(alder, "A1", JO);
    place(birch, "B1", JO_BARE);
    none(tally("automation"));
    tally("person report A1 bankrupt --date %s", ago(10));
    import_as(birch, row("B2", JO_BARE, 5));
    follow();
    asked = only(tally("person questions"));
    same(fields(asked, "number question facts other_number alike"),
         "B1 same bankrupt A1 name, address");
    has(text(asked, "record"), "Jo North", "12 Elm St");
    has(text(asked, "other_record"), "born 1985-03-27", "12 Elm Street");
    lacks(text(asked, ""), "1414");
    same(list(tally("automation"), "cause debts page"), "person_in_doubt 1 /people-questions");
    same(holds("B1"), "");
    has(text(tally_exits(ANY_EXIT, "suit record B1 approve"), ""), "compare the two records");

    tally("person answer B1 no");
    none(tally("automation"));
    tally("person match");
    place(alder, "A2", JO);
    same(questions(), "");
    same(holds("B1"), "");
    has(text(tally_exits(ANY_EXIT, "person answer B1 yes"), ""), "no such question");

    place(birch, "B3", "Jo North,1985-03-27,,3 Other Way");
    tally("person answer B3 yes");
    has(holds("B3"), "bankruptcy_stay");
    none(tally("automation"));
}

static void a_reply_about_a_bankruptcy_holds_whoever_may_be_its_writer(void **)
{
    const char *held;

    sending_start(shipped_policy_named("us-consumer"));
    invoice(1, .name = "Jo North", .street = "9 Elm Street");
    invoice(2, .name = "Jo North", .street = "9 Elm Street");
    invoice(3, .name = "Maria Garcia", .street = "4 Oak Road");
    load();
    /* The two may be one person, so only one of them gets today's message. */
    reply(only(unless(pass(0, ""), "to", "ap3")), "We have filed for bankruptcy.", NULL);
    (void)pass(ANY_EXIT, "");
    held = list(where(tally("automation --each"), "cause", "reply_warns"), "case");
    has(held, text(tally("case show INV-1"), "id"), text(tally("case show INV-2"), "id"));
    lacks(held, text(tally("case show INV-3"), "id"));

    tally("send done %s", text(only(tally("send replies")), "id"));
    (void)pass(ANY_EXIT, "");
    none(where(tally("automation"), "cause", "reply_warns"));
}

static void a_thin_record_raises_no_question_about_people_who_are_told_apart(void **state)
{
    (void)state;
    start_agency();
    import_as(alder, format("A1,7,%s,%s,,\nA2,7,%s,%s,,\n", JO, ago(90), JO_BARE, ago(90)));
    place(birch, "B1", "Jo North,1958-06-02,412-56-2929,12 Elm Street");
    tally("person report A1 deceased");
    same(questions(), "");
    same(holds("B1"), "");
    has(holds("A2"), "deceased");
}

static void a_question_ends_with_its_protection_or_its_debt(void **state)
{
    (void)state;
    member_start(plan_of(NULL));
    import_as(0, format("%s%s%s", row("1", JO, 90), row("2", JO_BARE, 90), row("3", JO_BARE, 90)));
    submit("DECEASED", "1", "");
    follow();
    same(questions(), "2 same deceased 1; 3 same deceased 1");
    tally("pay 2 100.00");
    follow();
    same(questions(), "3 same deceased 1");
    tally("person undo 1 deceased error");
    none(tally("automation"));
}

static void staff_say_whether_an_attorney_covers_the_other_debts(void **state)
{
    (void)state;
    start_agency();
    place(alder, "A1", JO);
    place(birch, "B1", JO);
    place(birch, "B2", JO_BARE);
    tally("person report A1 attorney");
    same(questions(), "B1 covers attorney A1");
    same(holds("B1"), "");
    tally("person answer B1 yes");
    has(holds("B1"), "attorney");
    tally("person report A1 cease");
    tally("person answer B1 no");
    place(birch, "B3", JO);
    same(holds("B3"), holds("B1"));
    lacks(holds("B1"), "cease");
    same(holds("B2"), "");
    same(questions(), "");
}

static const char *seen_by(uint32_t client, const char *number)
{
    const char *seen;

    act_for(client);
    seen = text(perform(&tl_op_guest_account, "{'case': '%s'}", number), "");
    act_for(0);
    return seen;
}

static void a_client_learns_of_a_death_but_of_no_other_clients_opt_out(void **state)
{
    (void)state;
    start_agency();
    place(alder, "A1", JO);
    place(alder, "A2", JO);
    place(birch, "B1", JO);
    tally("person report A1 stop-calling");
    tally("person report A1 wrong-number");
    tally("person report B1 stop-email");
    has(seen_by(alder, "A2"), "contact by call", "wrong phone number");
    lacks(seen_by(alder, "A2"), "contact by email");
    has(seen_by(birch, "B1"), "contact by email");
    lacks(seen_by(birch, "B1"), "contact by call", "contact by voice", "wrong phone number");
    tally("person report A1 deceased");
    has(seen_by(birch, "B1"), "Deceased");
    lacks(seen_by(birch, "B1"), "A1", "Alder");
}

/* ---- ties by a name ---- */

static void an_older_mapping_keeps_working_but_separates_namesakes(void **state)
{
    const char *rows;

    (void)state;
    member_start(plan_of(NULL));
    subject = BY_NAME;
    rows = format("%s%s%s", row("1", MARIA, 90), row("2", NAMESAKE, 80),
                  row("3", "Maria Garcia,,,", 70));
    import_as(0, rows);
    tally("person report 1 deceased");
    same(holds("2"), "");
    has(holds("3"), "deceased");
    same(questions(), "");
    subject = "";
    import_as(0, rows);
}

static void one_answer_covers_the_invoices_of_a_customer_without_a_number(void **state)
{
    (void)state;
    member_start(plan_of(NULL));
    import_as(0, row("1", JO, 90));
    tally("person report 1 deceased");
    subject = BY_NAME;
    import_as(0, format("%s%s", row("2", JO_BARE, 90), row("3", JO_BARE, 90)));
    tally("person answer 2 no");
    import_as(0, row("4", JO_BARE, 90));
    same(questions(), "");
}

static void the_first_lookup_lists_what_came_by_a_wrong_tie_and_lifts_nothing(void **state)
{
    (void)state;
    start_agency();
    subject = BY_NAME;
    import_as(alder, format("%s%s%s", row("A1", NAMESAKE, 99), row("A2", MARIA, 90),
                            row("A3", MARIA, 80)));
    submit("DECEASED", "A2", "");
    place(birch, "B1", NAMESAKE);
    has(holds("A1"), "deceased");
    same(holds("B1"), "");
    same(questions(), "A1 whose deceased A2");
    same(list(tally("automation"), "cause"), "person_question");

    tally("person answer A1 no");
    same(holds("A1"), "");
    has(holds("A3"), "deceased");
    none(tally("automation"));
    tally("person report B1 stop-calling");
    has(text(tally("case history A1"), ""), "refused a way of contact");
    same(holds("B1"), "");
}

/* ---- a thousand debtors ---- */

#define DEBTORS 1000u

struct someone {
    unsigned given;
    unsigned surname;
    const char *suffix;
    unsigned born; /* days before FIRST_DAY */
    unsigned ssn;
    unsigned house;
};

static uint64_t state_of_dice;

static unsigned below(unsigned limit)
{
    state_of_dice = state_of_dice * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(state_of_dice >> 33) % limit;
}

/* Of every ten people, one is the twin, one the junior, one the spouse and one the namesake of the
 * person before. */
static struct someone next_person(const struct someone *before, unsigned n)
{
    struct someone one = {below(40), below(60), "", 7000u + below(20000), 1000u + 7u * n, n + 1u};

    if (n % 10 == 1)
        one = (struct someone){(before->given + 1u) % 40u, before->surname, "", before->born,
                               before->ssn + 1u,           before->house};
    if (n % 10 == 3)
        one = (struct someone){before->given,        before->surname, " Jr.",
                               before->born - 6000u, one.ssn,         before->house};
    if (n % 10 == 5)
        one = (struct someone){
            (before->given + 7u) % 40u, before->surname, "", one.born, one.ssn, before->house};
    if (n % 10 == 7)
        one = (struct someone){before->given, before->surname, "", one.born, one.ssn, one.house};
    return one;
}

/* One record in five lacks the number, one in ten the birth date, and one in twelve has a typing
 * error.  Those that are left whole set *whole. */
static const char *record_of(struct someone one, bool *whole)
{
    const unsigned error = below(36);
    const bool has_ssn = below(5) != 0;
    const bool has_born = below(10) != 0;
    const char *given = format("Given%c%c", 'a' + one.given / 26u, 'a' + one.given % 26u);
    const char *surname = format("Sur%c%c%s", 'a' + one.surname / 26u, 'a' + one.surname % 26u,
                                 error == 0 ? "e" : "");

    *whole = has_ssn && has_born && error > 2;
    return format("%s,%s,%s,%u Elm %s",
                  below(4) == 0 ? format("\"%s, %s%s\"", surname, given, one.suffix)
                                : format("%s %s%s", given, surname, one.suffix),
                  has_born ? days_after(FIRST_DAY, -(int)one.born - (error == 1 ? 10 : 0)) : "",
                  has_ssn ? format("%u-55-%04u", error == 2 ? 421 : 412, one.ssn) : "", one.house,
                  below(2) == 0 ? "St" : "Street");
}

static struct tl_indexed indexed(size_t n)
{
    struct tl_debtor_id who = {.number = 0};
    struct tl_why why = {0};
    struct tl_indexed one;

    expect(tl_workspace_case(member_workspace(), &(struct tl_case_name){.name = format("D%zu", n)},
                             &who.debt, &why) == TL_OK,
           "%s", why.text);
    expect(tl_people_find(records(), who, &one), "D%zu is not in the index", n);
    return one;
}

static unsigned label[DEBTORS];
static bool is_whole[DEBTORS];
static bool was_asked[DEBTORS];
static struct tl_indexed found[DEBTORS];

static void import_labeled(void)
{
    struct someone one = {.given = 0};
    char *rows = NULL;
    size_t len = 0;
    FILE *to = open_memstream(&rows, &len);

    for (unsigned n = 0, debt = 0; debt < DEBTORS; n++) {
        one = next_person(&one, n);
        for (unsigned more = 1u + below(5) / 3u + below(8) / 7u; more > 0 && debt < DEBTORS;
             more--, debt++) {
            label[debt] = n;
            (void)fputs(row(format("D%u", debt), record_of(one, &is_whole[debt]), 90), to);
        }
    }
    assert_int_equal(fclose(to), 0);
    import_as(0, rows);
    free(rows);
    for (size_t i = 0; i < DEBTORS; i++)
        found[i] = indexed(i);
}

static bool are_one(size_t a, size_t b)
{
    return strcmp(found[a].person.hex, found[b].person.hex) == 0;
}

/* One in 25 dies. */
static bool is_dead(size_t debt)
{
    return label[debt] % 25u == 2;
}

static size_t first_of(size_t debt)
{
    while (debt > 0 && label[debt - 1u] == label[debt])
        debt--;
    return debt;
}

static void no_two_of_a_thousand_share_a_protection_and_few_are_asked_about(void **state)
{
    const uint64_t seed =
        getenv("TALLY_SEED") != NULL ? strtoull(getenv("TALLY_SEED"), NULL, 10) : 1;
    const struct tl_json *asked;
    size_t pairs = 0;
    size_t untied = 0;
    size_t misses = 0;
    size_t false_matches = 0;

    (void)state;
    state_of_dice = seed;
    member_start(plan_of(NULL));
    import_labeled();
    for (size_t a = 0; a < DEBTORS; a++) {
        for (size_t b = 0; b < a; b++) {
            pairs += label[a] == label[b];
            untied += label[a] == label[b] && !are_one(a, b);
            misses +=
                label[a] == label[b] && !are_one(a, b) &&
                tl_person_grade(&found[a].evidence, &found[b].evidence) == TL_PERSON_DIFFERENT;
            false_matches += label[a] != label[b] && are_one(a, b);
            expect(label[a] != label[b] || !is_whole[a] || !is_whole[b] || are_one(a, b),
                   "D%zu is not D%zu", a, b);
        }
        if (is_dead(a) && first_of(a) == a)
            submit("DECEASED", format("D%zu", a), "");
    }
    follow();
    asked = tally("person questions");
    print_message("seed %llu: of %zu pairs of one person's debts, %zu are a maybe and %zu are "
                  "missed; %zu false matches; questions about %.1f%% of the debts\n",
                  (unsigned long long)seed, pairs, untied - misses, misses, false_matches,
                  100.0 * (double)count(asked) / DEBTORS);

    same_number(false_matches, 0);
    assert_true(count(asked) <= DEBTORS / 100u);
    while (count(asked) > 0) {
        const size_t one = strtoul(text(asked, "0.number") + 1, NULL, 10);
        const size_t other = strtoul(text(asked, "0.other_number") + 1, NULL, 10);

        expect(!was_asked[one], "D%zu is asked about twice", one);
        was_asked[one] = true;
        tally("person answer D%zu %s", one, label[one] == label[other] ? "yes" : "no");
        asked = tally("person questions");
    }
    for (size_t i = 0; i < DEBTORS; i++)
        if (is_dead(i) ? are_one(i, first_of(i)) : label[i] % 25u < 5)
            same_number(strstr(holds(format("D%zu", i)), "deceased") != NULL, is_dead(i));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_bankrupt_is_protected_for_another_client_in_any_order),
        MEMBER_TEST(a_death_is_remembered_after_a_payoff_a_recall_and_a_restore),
        MEMBER_TEST(a_bankrupt_of_before_the_index_is_found_in_the_closed_file),
        MEMBER_TEST(only_debts_that_need_a_key_get_one),
        MEMBER_TEST(joint_debtors_and_corrections_are_looked_up),
        MEMBER_TEST(an_erased_person_is_forgotten),
        MEMBER_TEST(a_maybe_waits_only_for_a_protection_and_is_asked_once),
        MEMBER_TEST(a_reply_about_a_bankruptcy_holds_whoever_may_be_its_writer),
        MEMBER_TEST(a_thin_record_raises_no_question_about_people_who_are_told_apart),
        MEMBER_TEST(a_question_ends_with_its_protection_or_its_debt),
        MEMBER_TEST(staff_say_whether_an_attorney_covers_the_other_debts),
        MEMBER_TEST(a_client_learns_of_a_death_but_of_no_other_clients_opt_out),
        MEMBER_TEST(an_older_mapping_keeps_working_but_separates_namesakes),
        MEMBER_TEST(one_answer_covers_the_invoices_of_a_customer_without_a_number),
        MEMBER_TEST(the_first_lookup_lists_what_came_by_a_wrong_tie_and_lifts_nothing),
        MEMBER_TEST(no_two_of_a_thousand_share_a_protection_and_few_are_asked_about),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
