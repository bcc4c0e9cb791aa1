/* The facts of consumer debts: every path gives the same, each gap stops only its acts, and one
 * answer serves many debts. */
#include "hosting.h"
#include "sending.h"

#include "records/labels.h"
#include "reporting/casebook.h"
#include "show/outlook.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/guest_work.h"

#include <stdlib.h>

#define PERSON   "First Name,Last Name,Address,City,State,ZIP"
#define IN_TEXAS "Elm St,Austin,TX,78701"
#define LETTERS                                                                                    \
    "letters: {folder: letters, format: csv, mailed: at-once}\nmax_age: {list: 0, bank: 0}"

static uint32_t alder;

/* `make long` sets TALLY_FULL_SIZE. */
static int debts(int quick, int full)
{
    return getenv("TALLY_FULL_SIZE") != NULL ? full : quick;
}

static void lender_start(void)
{
    sending_start(shipped_policy_named("us-consumer"));
    settings(LETTERS, NULL);
    tally("law adopt US-TX --accept-unreviewed");
}

static void agency_for(const char *client)
{
    member_start((struct member_plan){.policy = shipped_policy_named("us-consumer-third-party"),
                                      .roles = "agency,admin",
                                      .zone = "America/Chicago"});
    sending_setup();
    settings(LETTERS, NULL);
    tally("law adopt US-TX --accept-unreviewed");
    tally("license set TX --number 7");
    alder = guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, client, 2500, 0});
}

static void agency_start(void)
{
    agency_for("Alder Dental");
}

static const struct tl_json *as_guest(uint32_t guest, const struct tl_operation *operation,
                                      const char *written, const char *file)
{
    struct tl_sink *tree = tl_sink_tree();
    struct tl_why hidden = {0};
    struct tl_why why = {0};
    struct tl_json *args;
    struct tl_json *result;

    while (strchr(written, '\'') != NULL)
        written = replace(written, "'", "\"");
    args = kept(tl_json_keep(parse(format("{%s}", written))));
    if (file != NULL) {
        tl_json_set_str(args, "name", "file.csv");
        tl_json_set(args, "file", tl_json_base64(tl_bytes_str(file)));
    }
    clock_tick();
    act_for(guest);
    if (tl_guest_run(member_workspace(),
                     &(struct tl_arguments){.operation = operation, .args = args}, tree, NULL, &why,
                     &hidden) != TL_OK &&
        tl_sink_tree_value(tree) == NULL)
        result = tl_json_str(format("refused: %s %s", why.text, hidden.text));
    else
        result = tl_json_keep(tl_sink_tree_value(tree));
    act_for(0);
    tl_sink_free(tree);
    return kept(result);
}

static const struct tl_json *upload(const char *more, const char *file)
{
    const struct tl_json *result = as_guest(alder, &tl_op_guest_place, more, file);

    expect(tl_json_chars(result) == NULL, "%s", tl_json_chars(result));
    return result;
}

static void reconcile(const char *file)
{
    tally("reconcile %s --class consumer --currency USD --yes --as-of %s",
          write_file("list.csv", file), today());
}

static const char *suggested(const char *file)
{
    return write_file("map.yaml",
                      tally_prints(0, "import %s --suggest-map --policy us-consumer --currency USD",
                                   write_file("debts.csv", file)));
}

static bool take_record(void *host, const struct tl_db_row *row)
{
    static uint8_t record[16384];

    (void)memcpy(record, row->cell[0].bytes.ptr, row->cell[0].bytes.len);
    assert_int_equal(tl_case_decode(host, tl_bytes(record, row->cell[0].bytes.len)), TL_OK);
    return false;
}

static const char *day_text(int32_t day)
{
    char text[11] = "-";

    if (day != TL_DATE_NONE)
        tl_date_text(text, day);
    return format("%s", text);
}

/* It lasts until the next call. */
static struct tl_case case_of(const char *number)
{
    struct tl_casebook *book;
    struct tl_case c = {.currency = 0};

    assert_int_equal(tl_workspace_book(member_workspace(), &book, &(struct tl_why){0}), TL_OK);
    TL_FEW_ROWS (
        row, book->db,
        "SELECT c.record FROM case_now c JOIN name n ON n.case_id = c.case_id WHERE n.number = ?",
        (const struct tl_cell[]){tl_cell_text(number)}, 1)
        if (!take_record(&c, row))
            break;
    expect(c.currency != 0, "there is no debt %s", number);
    return c;
}

/* What the contract knows: the kind, first delinquency, date incurred and last payment. */
static const char *recorded(const char *number)
{
    const struct tl_case c = case_of(number);
    const struct tl_body_debt_facts facts = tl_debt_facts_of(&c);

    return format("%s %s %s %s", tl_name_of(&tl_debt_kind_names, facts.kind),
                  day_text(facts.delinquent_on), day_text(facts.incurred_on),
                  day_text(facts.paid_on));
}

/* The product on the ledger; the known missed due date and date incurred; what stands of time bar,
 * death, bankruptcy, attorney, cease and dispute. */
static const char *facts_of(const char *number)
{
    struct tl_workspace *ws = member_workspace();
    struct tl_outlook *outlook;
    struct tl_debt_facts facts;
    struct tl_casebook *book;
    struct tl_facets facets;
    struct tl_why why = {0};
    struct tl_case c;
    uint32_t holds;
    bool barred;

    tally("facts");
    assert_int_equal(tl_workspace_book(ws, &book, &why), TL_OK);
    c = case_of(number);
    outlook = tl_outlook_with_facts(ws);
    facts = tl_outlook_facts(outlook, &c, book->closed_on + 1);
    barred = tl_outlook_barred(outlook, &c, book->closed_on + 1) == TL_BARRED_YES;
    tl_outlook_free(outlook);
    tl_facets_read(&facets, c.facets);
    holds = facets.debtor[0].d.holds;
    return format(
        "%.*s %s %s%s%s%s%s%s%s", c.product.len > 0 ? (int)c.product.len : 1,
        c.product.len > 0 ? (const char *)c.product.ptr : "-", day_text(facts.missed_on),
        day_text(facts.incurred_on), barred ? " barred" : "",
        (holds >> TL_HOLD_DECEASED & 1u) != 0 ? " deceased" : "",
        facets.debtor[0].d.chapter != 0 ? format(" chapter %d", facets.debtor[0].d.chapter) : "",
        (holds >> TL_HOLD_ATTORNEY & 1u) != 0 ? " attorney" : "",
        (holds >> TL_HOLD_CEASE & 1u) != 0 ? " cease" : "",
        c.disputes.count > 0 ? " disputed" : "");
}

static const char *gaps(void)
{
    return sorted(tally("facts --each"), "number fact messages_wait");
}

/* All letters so far, after so many more days. */
static const char *letters_after(int from, int days)
{
    const char *all = "";

    for (int day = from; day <= days; day++) {
        morning(day, 10);
        (void)pass(ANY_EXIT, "");
    }
    EACH (path, files(MEMBER "/letters/*.csv"))
        append(all, "%s", read_file(tl_json_chars(path)));
    return all;
}

/* ---- every path ---- */

#define STATED(NUMBER)                                                                             \
    NUMBER "," PERSON ",DOB,Debt Type,Date of Service,Date of First Delinquency,Last Pay "         \
           "Date,Status,Bankruptcy,Notes,Last Statement Date,Last Statement "                      \
           "Balance,Due Date,Balance\n"                                                            \
           "D1,Ann,Able,1 " IN_TEXAS                                                               \
           ",1/20/2040,Dental,2/1/2070,,,Open,N,call after 5,4/1/2070,320.00,4/15/2070,320.00\n"   \
           "D2,Bo,Burns,2 " IN_TEXAS                                                               \
           ",1/20/2030,VISA,,1/31/2062,11/1/2061,Past Due,N,,4/1/2070,900.00,4/15/2070,900.00\n"   \
           "D3,Cy,Cole,3 " IN_TEXAS                                                                \
           ",1/20/2040,Credit Card,,1/31/2069,,Deceased,,,4/1/2070,900.00,4/15/2070,900.00\n"      \
           "D4,Di,Dunn,4 " IN_TEXAS                                                                \
           ",1/20/2040,Rent,,,,Open,Ch 13,,4/1/2070,900.00,4/15/2070,900.00\n"                     \
           "D5,Ed,Eng,5 " IN_TEXAS                                                                 \
           ",1/20/2040,Rent,,,,Disputed,,,4/1/2070,900.00,4/15/2070,900.00\n"                      \
           "D6,Flo,Fox,6 " IN_TEXAS                                                                \
           ",1/20/2040,Rent,,,,Attorney - Cease,,,4/1/2070,900.00,4/15/2070,900.00\n"              \
           "D7,Gus,Gray,7 " IN_TEXAS ",1/20/2040,Rent,,,,Z9,,,4/1/2070,900.00,4/15/2070,900.00\n"  \
           "D8,Hal,Hill,8 " IN_TEXAS                                                               \
           ",1/20/2040,Rent,,,,,,wife says he died in May,4/1/2070,900.00,4/15/2070,900.00\n"      \
           "D9,Ida,Ives,9 " IN_TEXAS ",1/20/2060,Rent,,,,,,,4/1/2070,900.00,4/15/2070,900.00\n"    \
           "D10,Jo,Judd,10 " IN_TEXAS ",5/20/2052,Rent,,,,,,,4/1/2070,900.00,4/15/2070,900.00\n"

static void check_stated(void)
{
    const char *letters;

    same(facts_of("D1"), "medical 2070-04-15 2070-02-01");
    same(facts_of("D2"), "credit-card 2062-01-01 - barred");
    same(facts_of("D3"), "credit-card 2069-01-01 - deceased");
    same(facts_of("D4"), "rent 2070-04-15 - chapter 13");
    same(facts_of("D5"), "rent 2070-04-15 - disputed");
    same(facts_of("D6"), "rent 2070-04-15 - attorney cease");
    same(gaps(), "D10 age 0; D7 status 1; D8 status 1; D9 minor 1");
    letters = letters_after(1, 3);
    has(letters, "Able", "Burns", "Judd");
    lacks(letters, "Cole", "Dunn", "Fox", "Gray", "Hill", "Ives");
}

static void a_list_states_the_facts(void **state)
{
    (void)state;
    lender_start();
    reconcile(STATED("Invoice"));
    check_stated();
    lacks(text(tally("vault get D8 --purpose test"), ""), "wife");
    has(text(tally_exits(ANY_EXIT, "suit record D10 approve"), ""), "was under 18");
    same_number(number(tally("facts answer --checked status"), "answered"), 2);
    tally("facts answer --case D10 --checked age");
    same(gaps(), "D9 minor 1");
    has(letters_after(4, 5), "Gray", "Hill");
    /* Another status needs another check. */
    reconcile(replace(STATED("Invoice"), "Z9", "Z8"));
    same(gaps(), "D7 status 1; D9 minor 1");
}

static void a_mapping_states_the_facts(void **state)
{
    const char *map;

    (void)state;
    lender_start();
    map = suggested(STATED("Account #"));
    tally("import debts.csv --map %s", map);
    check_stated();
    same_number(number(tally("import debts.csv --map %s", map), "sent"), 0);
}

static void an_upload_states_the_facts(void **state)
{
    const struct tl_json *again;

    (void)state;
    agency_start();
    same(fields(upload("", STATED("Account Number")), "rows problems"), "10 []");
    check_stated();
    has(letters_after(4, 4), "will not sue");
    /* The policy has recalled the bankrupt's. */
    again = upload("", STATED("Account Number"));
    same(fields(again, "placed known"), "0 9");
    has(fields(only(at(again, "problems")), "number text"), "D4", "was recalled");
}

/* ---- the same debts by each path ---- */

#define FULL_HEAD                                                                                  \
    "," PERSON ",DOB,Debt Type,Date of Service,DOFD,Last Pay Date,Last Statement Date,Last "       \
    "Statement Balance,Due Date,Balance\n"
#define PROFILE                                                                                    \
    "vault: standard\nheader: {ReporterName: Acme, ReporterAddress: Albany}\n"                     \
    "account: {IdentificationNumber: ACME1, PortfolioType: O, TermsDuration: \"001\", "            \
    "ECOACode: \"1\", AccountType: "
#define OF_LENDER PROFILE "\"01\"}\nreporter: creditor\nreport: all\n"
#define OF_AGENCY                                                                                  \
    PROFILE "\"48\"}\nreporter: creditor\nsegments: {K1: {CreditorClassification: 1}}\n"

static const struct sample {
    const char *born, *kind, *served, *delinquent, *paid;
    const char *recorded;
    bool barred, written, reported;
} samples[] = {
    {"2030-01-20", "medical", "2070-02-01", "", "", "medical 2070-04-14 2070-02-01 -", 0, 1, 0},
    {"2030-01-20", "medical", "2068-11-01", "2069-01-31", "", "medical 2069-01-31 2068-11-01 -", 0,
     1, 1},
    {"2030-01-20", "card", "", "2062-01-31", "2061-11-01", "card 2062-01-31 - 2061-11-01", 1, 1, 0},
    {"2030-01-20", "card", "", "2065-06-30", "", "card 2065-06-30 - -", 1, 1, 1},
    {"2030-01-20", "card", "", "2066-09-30", "", "card 2066-09-30 - -", 0, 1, 1},
    {"2030-01-20", "loan", "", "2067-01-31", "2068-01-10", "loan 2067-01-31 - 2068-01-10", 0, 1, 1},
    {"2030-01-20", "rent", "", "", "", "rent 2070-04-14 - -", 0, 1, 1},
    {"2060-01-20", "utility", "", "", "", "utility 2070-04-14 - -", 0, 0, 0}};
#define SAMPLES ((int)(sizeof samples / sizeof samples[0]))

static const char *surname(int i)
{
    return format("Moss%c%c%c", 'a' + i / 676, 'a' + i / 26 % 26, 'a' + i % 26);
}

static const char *sample_file(const char *heading)
{
    const char *file = format("%s" FULL_HEAD, heading);

    for (int i = 0; i < debts(SAMPLES, 200); i++) {
        const struct sample *s = &samples[i % SAMPLES];

        append(file,
               "S%d,Pat,%s,%d " IN_TEXAS ",%s,%s,%s,%s,%s,2070-03-01,900.00,2070-03-15,900.00\n", i,
               surname(i), i + 1, s->born, s->kind, s->served, s->delinquent, s->paid);
    }
    return file;
}

/* A collector reports 20 days after the placement. */
static const struct tl_json *tradelines(const char *profile)
{
    morning(22, 10);
    return tally_exits(ANY_EXIT, "metro2 export 1.txt --vault --record --profile %s",
                       write_file("profile.yaml", profile));
}

static const char *reported_late_on(const struct tl_json *rows, const char *number)
{
    EACH (row, rows)
        if (tl_json_has_str(row, "number", number) && tl_json_get(row, "left_out") == NULL)
            return text(row, "first_delinquency");
    return "-";
}

static void check_samples(const char *profile)
{
    const char *letters = letters_after(1, 2);
    const struct tl_json *rows = tradelines(profile);

    same(list(tally("facts"), "fact debts"), format("minor %d", debts(SAMPLES, 200) / SAMPLES));
    for (int i = 0; i < debts(SAMPLES, 200); i++) {
        const struct sample *s = &samples[i % SAMPLES];
        const char *number = format("S%d", i);

        same(format("%s %s %d %d %s", number, recorded(number),
                    strstr(facts_of(number), "barred") != NULL, strstr(letters, surname(i)) != NULL,
                    reported_late_on(rows, number)),
             format("%s %s %d %d %.10s", number, s->recorded, s->barred, s->written,
                    s->reported ? strchr(s->recorded, ' ') + 1 : "-"));
    }
}

static void a_list_gives_these_acts(void **state)
{
    (void)state;
    lender_start();
    reconcile(sample_file("Invoice"));
    check_samples(OF_LENDER);
}

static void a_mapping_gives_these_acts(void **state)
{
    (void)state;
    lender_start();
    tally("import debts.csv --map %s", suggested(sample_file("Account #")));
    check_samples(OF_LENDER);
}

static void an_upload_gives_these_acts(void **state)
{
    (void)state;
    agency_for("Alder Finance");
    none(having(at(upload("", sample_file("Account Number")), "warnings"), "text", "the answer"));
    check_samples(OF_AGENCY);
}

static const char *option(const char *name, const char *value)
{
    return value[0] != '\0' ? format("%s%s", name, value) : "";
}

/* The API has these two operations, and none for a birth date or a last payment. */
static void the_api_gives_these_acts(void **state)
{
    (void)state;
    lender_start();
    for (int i = 0; i < debts(SAMPLES, 200); i++) {
        const struct sample *s = &samples[i % SAMPLES];

        tally("invoice S%d 900.00 --due 2070-03-15 --name 'Pat %s' --street '%d Elm St' --city "
              "Austin --state TX --zip 78701",
              i, surname(i), i + 1);
        tally("facts answer --case S%d --kind %s %s %s", i, s->kind,
              option("--incurred-on ", s->served), option("--first-delinquency ", s->delinquent));
        tally("vault put S%d --add --field born=%s %s", i, s->born,
              option("--field last_payment_on=", s->paid));
    }
    check_samples(OF_LENDER);
}

/* ---- gaps ---- */

static void a_collector_lacks_each_fact_in_turn(void **state)
{
    static const char *const blanks[][2] = {
        {"", ""},           {"Loan", ""},       {"2068-03-01", ""},         {"2069-01-31", ""},
        {"2068-12-01", ""}, {"2069-07-01", ""}, {"2070-03-01,900.00", ","}, {"2030-01-20", ""}};
    const char *file = "Account Number," PERSON
                       ",DOB,Debt Type,Date of Service,DOFD,Last Pay Date,Charge-Off Date,Last "
                       "Statement Date,Last Statement Balance,Due Date,Balance\n";
    const char *acts = "";
    const struct tl_json *rows;
    const char *letters;

    (void)state;
    agency_for("Alder Finance");
    report_notices_on();
    for (int i = 0; i < 8; i++)
        append(file, "S%d,Pat,%s,%d " IN_TEXAS ",%s\n", i, surname(i), i + 1,
               replace("2030-01-20,Loan,2068-03-01,2069-01-31,2068-12-01,2069-07-01,2070-03-01,900."
                       "00,2070-03-15,900.00",
                       blanks[i][0], blanks[i][1]));
    upload("", file);
    letters = letters_after(1, 2);
    rows = tradelines(OF_AGENCY);
    for (int i = 0; i < 8; i++)
        append(acts, "%s%s%s; ", format("S%d", i),
               strstr(letters, surname(i)) != NULL ? " letter" : "",
               strcmp(reported_late_on(rows, format("S%d", i)), "-") != 0 ? " report" : "");
    same(acts, "S0 letter report; S1 letter; S2 letter report; S3 letter; S4 letter report; S5 "
               "letter report; S6; S7 letter; ");
    same(sorted(tally("facts --each"), "number fact owed_minor messages_wait reports_wait"),
         "S1 kind 90000 0 1; S3 delinquency 90000 0 1; S6 itemization 90000 1 0; S7 identity 90000 "
         "0 1");
}

#define CARD_HEAD                                                                                  \
    "Account Number," PERSON ",DOB,Due Date,Balance,Charge-Off Date,Charge-Off Balance"
#define CARD(N, NAME, MORE)                                                                        \
#N ",Pat," NAME "," #N " " IN_TEXAS ",2030-01-20,2070-04-15,900.00,2069-12-01,900.00" MORE "\n"

static void the_original_file_fills_the_gaps(void **state)
{
    const char *letters;

    (void)state;
    agency_start();
    upload("", CARD_HEAD "\n" CARD(1, "Able", "") CARD(2, "Burns", "") CARD(3, "Cole", ""));
    same(list(tally("facts"), "client_name fact debts owed_minor messages_wait"),
         "Alder Dental delinquency 3 270000 3; Alder Dental kind 3 270000 0");
    has(text(as_guest(alder, &tl_op_guest_summary, "", NULL), "needs"), "3 accounts wait",
        "2,700.00");
    same(letters_after(1, 2), "");
    same(fields(upload("", CARD_HEAD ",Product,DOFD\n" CARD(1, "Able", ",Visa,2069-06-01")
                               CARD(2, "Burns", ",Visa,2062-06-01") CARD(3, "Cole", ",Visa,")),
                "placed known rejected"),
         "0 3 0");
    same(facts_of("1"), "- 2069-05-02 -");
    same(facts_of("2"), "- 2062-05-02 - barred");
    same(gaps(), "3 delinquency 1");
    letters = letters_after(3, 3);
    has(letters, "Able", "Burns");
    lacks(letters, "Cole");
    same_number(
        number(as_guest(alder, &tl_op_guest_facts_answer, "'time_barred': true", NULL), "answered"),
        1);
    same(facts_of("3"), "- - - barred");
    has(letters_after(4, 4), "Cole");
}

static void each_gap_stops_only_its_acts(void **state)
{
    (void)state;
    lender_start();
    reconcile("Invoice," PERSON ",DOB,Product,DOFD,Due Date,Balance\n"
              "A,Ann,Able,1 " IN_TEXAS ",2030-01-20,Loan,2070-03-31,2070-03-01,900.00\n"
              "B,Bo,Burns,2 " IN_TEXAS ",2030-01-20,,2070-03-31,2070-03-01,900.00\n"
              "C,Cy,Cole,3 " IN_TEXAS ",2030-01-20,Loan,,2070-03-01,900.00\n"
              "D,Di,Dunn,4 " IN_TEXAS ",,Loan,2070-03-31,2070-03-01,900.00\n"
              "E,Ed,Eng,5 " IN_TEXAS ",2030-01-20,Loan,,2070-06-03,900.00\n");
    same(gaps(), "B kind 0; C delinquency 0; D identity 0");
    has(letters_after(1, 3), "Able", "Burns", "Cole", "Dunn");
    tally("facts answer --case C --first-delinquency 2061-01-31");
    same(facts_of("C"), "loan 2061-01-01 - barred");
    has(text(tally_exits(ANY_EXIT, "suit record C approve"), ""), "time-barred");
    has(text(tally_exits(2, "facts answer --first-delinquency 2061-01-31"), ""), "one debt's");
    has(text(tally_exits(ANY_EXIT, "facts answer --client nobody --kind rent"), ""),
        "no creditor or source");
    tally("facts answer --kind rent");
    same(gaps(), "D identity 0");
    tally("invoice F 50.00 --due 2070-05-01 --name Flo --street '6 Elm St' --city Waco --state TX "
          "--zip 76701");
    same(facts_of("F"), "rent 2070-05-01 -");
}

static const char *patients(int from, int count)
{
    const char *file = "Account #,Patient ID," PERSON ",SSN,Date of Service,Due Date,Balance\n";

    for (int i = from; i < from + count; i++)
        append(file, "A%d,P%d,Pat,%s,%d " IN_TEXAS ",412-55-%04d,2070-02-03,2070-03-14,%d.00\n", i,
               i, surname(i), i + 1, 2000 + i, 100 + i);
    return file;
}

static int64_t notices(void)
{
    struct tl_casebook *book;

    assert_int_equal(tl_workspace_book(member_workspace(), &book, &(struct tl_why){0}), TL_OK);
    return tl_db_number(book->db, "SELECT count(*) FROM leaf WHERE type = 'VALIDATION_NOTICE'",
                        NULL, 0, 0);
}

static void a_dentist_gives_three_answers_once(void **state)
{
    const uint32_t rival = 2;
    const int n = debts(40, 1000);

    (void)state;
    agency_start();
    same_number(count(having(at(upload("'preview': true", patients(0, n)), "warnings"), "text",
                             "the answer")),
                3);
    same(fields(upload("", patients(0, n)), "placed rejected"), format("%d 0", n));
    same(list(tally("facts"), "fact debts messages_wait"),
         format("delinquency %d 0; itemization %d %d; kind %d 0", n, n, n, n));
    none(as_guest(guest_add((struct guest_plan){rival, TL_GUEST_CREDITOR, "Birch", 2500, 0}),
                  &tl_op_guest_fact_gaps, "", NULL));
    has(text(tally("facts answer --client 'Alder Dental' --due-is-first no"), "gaps"),
        "The answer about the due date does not give it");
    same(fields(tally("facts answer --client 'Alder Dental' --kind medical --due-is-first yes "
                      "--balance-date service"),
                "answered gaps"),
         format("%d []", n));
    (void)letters_after(1, 2);
    same_number(notices(), n);
    none(having(at(upload("'preview': true", patients(n, 20)), "warnings"), "text", "the answer"));
    same(fields(upload("", patients(n, 20)), "placed problems"), "20 []");
    none(tally("facts"));
    same(facts_of(format("A%d", n + 10)), "medical 2070-03-14 2070-02-03");
    (void)letters_after(3, 4);
    same_number(notices(), n + 20);
}

/* ---- warnings ---- */

/* Each line has a heading, a cell that must hold its debt, and one that must not. */
static const char *const warnings[][3] = {
    {"Comments", "filed ch 7 in Jan", "promised to pay 7 days ago; never paid"},
    {"Collector Notes", "left 2 msgs 1/5/70 1/9/70 and her son says she passed away",
     "real estate agent"},
    {"Special Handling", "victim of ID theft", "no contact made"},
    {"Fraud Flag", "Y", "N"},
    {"SCRA", "TRUE", "FALSE"},
    {"Discharge Date", "1/25/2070", "1/1/1900"},
    {"Do Not Contact", "1", "0"},
    {"Do Not Report", "X", ""},
    {"Mail Return", "Yes", "No"},
    {"Status Description", "Active Duty", "C/O"}};
#define WARNINGS (sizeof warnings / sizeof warnings[0])

/* H0 and so on must be held, and F0 and so on must not. */
static const char *warned(const char *number)
{
    const char *file = format("%s," PERSON ",DOB,Product,DOFD,Due Date,Balance", number);

    for (size_t i = 0; i < WARNINGS; i++)
        append(file, ",%s", warnings[i][0]);
    for (size_t row = 0; row < 2u * WARNINGS; row++) {
        append(file,
               "\n%c%zu,Pat,Moss%c,%zu " IN_TEXAS ",1/20/2030,Loan,3/31/2070,5/30/2070,900.00",
               "HF"[row % 2u], row / 2u, (int)('a' + row), row + 1u);
        for (size_t i = 0; i < WARNINGS; i++)
            append(file, ",%s", i == row / 2u ? warnings[i][1u + row % 2u] : "");
    }
    return format("%s\n", file);
}

static const char *held(void)
{
    return sorted(where(tally("facts --each"), "fact", "status"), "number");
}

#define ALL_HELD "H0; H1; H2; H3; H4; H5; H6; H7; H8; H9"

static void a_list_holds_what_it_warns_of(void **state)
{
    const char *file = warned("Invoice");

    (void)state;
    lender_start();
    reconcile(file);
    same(held(), ALL_HELD);
    tally("facts answer --checked status");
    file = replace(file, "in Jan", "in Jan; says not his account");
    file = replace(file, "never paid", "paid in full");
    file = replace(file, "Mossd", "Mossd (Deceased)");
    reconcile(replace(file, ",6 Elm", ",c/o Green Law Firm 6 Elm"));
    same(held(), "F0; F1; F2; H0");
}

static void an_upload_holds_what_it_warns_of(void **state)
{
    const char *file = warned("Account Number");
    const char *paid =
        replace(file, "Mossb,2 " IN_TEXAS ",1/20/2030,Loan,3/31/2070,5/30/2070,900.00",
                "Mossb,2 " IN_TEXAS ",1/20/2030,Loan,3/31/2070,5/30/2070,$0.00");

    (void)state;
    agency_start();
    upload("", file);
    same(held(), ALL_HELD);
    tally("facts answer --client 'Alder Dental' --checked status");
    has(fields(only(at(upload("'preview': true", paid), "problems")), "number text"), "F0",
        "nothing owed");
    same(held(), "");
    upload("", paid);
    same(held(), "F0");
}

static void dates_and_names_are_read_as_clients_write_them(void **state)
{
    (void)state;
    lender_start();
    reconcile("Invoice," PERSON
              ",DOB,SSN,Product,Issuer,Orig Delq Dt,Charge Off Date,Due Date,Balance\n"
              "A,Ann,Able,1 " IN_TEXAS ",5/19/30,,Visa,,1/31/2062,,4/15/2070,900.00\n"
              "B,Bo,Burns,2 " IN_TEXAS ",5/19/30,,Visa,,1/31/2070,7/15/2062,4/15/2070,900.00\n"
              "C,Cy,Cole,3 " IN_TEXAS ",1/1/00,000-00-0000,Visa,,4/15/2070,,4/15/2070,900.00\n"
              "D,Di,Dunn,4 " IN_TEXAS ",5/19/30,,Medical,Mercy Hospital,,,4/15/2070,900.00\n");
    same(facts_of("A"), "credit-card 2062-01-01 - barred");
    same(facts_of("D"), "hospital 2070-04-15 -");
    same(gaps(), "B delinquency 0; C identity 0");
}

/* ---- headings ---- */

static void the_account_is_not_the_customer(void **state)
{
    (void)state;
    agency_start();
    has(read_file(suggested(patients(0, 3))), "case:\n  column: \"Account #\"",
        "customer_number: {column: \"Patient ID\"}");
    same(fields(upload("", "Account Number,Customer Number," PERSON ",Due Date,Balance\n"
                           "71,C5,Ann,Able,1 " IN_TEXAS ",2070-04-15,90.00\n"
                           "72,C5,Ann,Able,1 " IN_TEXAS ",2070-04-16,70.00\n"
                           "73,C5,Ann,Able,1 " IN_TEXAS ",2070-04-17,50.00\n"),
                "placed rejected"),
         "3 0");
    same(sorted(at(as_guest(alder, &tl_op_guest_accounts, "", NULL), "accounts"), "number"),
         "71; 72; 73");
    /* As an earlier release read such a file. */
    upload("", "Invoice,Customer Number," PERSON ",Due Date,Balance\nC6,81,Bo,Burns,2 " IN_TEXAS
               ",2070-04-15,90.00\n");
    same(fields(upload("", "Account Number,Customer Number," PERSON
                           ",Due Date,Balance\n81,C6,Bo,Burns,2 " IN_TEXAS ",2070-04-15,90.00\n"),
                "placed known"),
         "0 1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(a_list_states_the_facts),
                                       MEMBER_TEST(a_mapping_states_the_facts),
                                       MEMBER_TEST(an_upload_states_the_facts),
                                       MEMBER_TEST(a_list_gives_these_acts),
                                       MEMBER_TEST(a_mapping_gives_these_acts),
                                       MEMBER_TEST(an_upload_gives_these_acts),
                                       MEMBER_TEST(the_api_gives_these_acts),
                                       MEMBER_TEST(a_collector_lacks_each_fact_in_turn),
                                       MEMBER_TEST(the_original_file_fills_the_gaps),
                                       MEMBER_TEST(each_gap_stops_only_its_acts),
                                       MEMBER_TEST(a_dentist_gives_three_answers_once),
                                       MEMBER_TEST(a_list_holds_what_it_warns_of),
                                       MEMBER_TEST(an_upload_holds_what_it_warns_of),
                                       MEMBER_TEST(dates_and_names_are_read_as_clients_write_them),
                                       MEMBER_TEST(the_account_is_not_the_customer)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
