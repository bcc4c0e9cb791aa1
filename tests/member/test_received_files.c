/* What a bureau does with a file that is forged, damaged or lost.  The member is its own bureau, so
 * that one node is enough. */
#include "member.h"

#include "client/submit_today.h"
#include "vault/shared_documents.h"
#include "workspace/inside.h"

#include "tl/delivery.h"

#define LINE_BYTES 427u
#define RULES                                                                                      \
    "policy: ours\nversion: 1\ntitle: ours\nrules:\n"                                              \
    "  - {id: late, citation: ours, stages: [current], when: {since: due_on, days: 1},\n"          \
    "     do: {set_stage: internal}}\n"                                                            \
    "  - {id: tell, citation: ours, when: {since: due_on, days: 31}, do: furnish_eligible}\n"
#define PROFILE                                                                                    \
    "reporter: creditor\nheader: {ReporterName: Acme, ReporterAddress: Albany}\n"                  \
    "account: {IdentificationNumber: ACME1, PortfolioType: O, AccountType: \"01\", "               \
    "TermsDuration: \"001\", ECOACode: \"1\"}\n"
#define MAP                                                                                        \
    "format: 1\nname: debts\ncase: {column: number}\nref: \"{number}\"\nevent: open\n"             \
    "money: major\ndate: {column: day, format: \"%Y-%m-%d\"}\ncalendar: none\n"                    \
    "events:\n  open:\n    - entry: AGREEMENT\n"                                                   \
    "      body: {debt_class: consumer, product: telecom, jurisdiction: US-XX, currency: 840,\n"   \
    "        policy: ours, opened_on: {column: day}, due_on: {column: day},\n"                     \
    "        principal_minor: 900}\n"
#define EXPORT "metro2 export %s --profile profile.yaml --side side.csv --record"

static const char *case_id;

static void start(uint32_t rules)
{
    const char *law = strstr(read_file(TL_TEST_EXAMPLES "/policies/us-consumer.yaml"), "\nlaw:\n");

    member_start((struct member_plan){
        .policy = format(RULES "%s", law + 1), .roles = "creditor,admin,bureau", .rules = rules});
    tally("import %s --map %s", write_file("debts.csv", format("number,day\nP-1,%s\n", today())),
          write_file("debts.yaml", MAP));
    case_id = text(only(tally("query")), "case");
    go(days_after(FIRST_DAY, 45), 10);
    tally("day close --until %s", ago(1));
    (void)write_file("profile.yaml", PROFILE);
    (void)write_file(
        "side.csv",
        format("case,segment,Surname,FirstName,SocialSecurityNumber,FirstLineAddress,"
               "City,State,ZipCode\n%s,base,Able,Ann,666111234,1 Elm St,Austin,TX,78701\n",
               case_id));
}

/* Sends these bytes as a file of July, as another furnisher's program might. */
static void send_as_file(uint8_t number, struct tl_bytes content)
{
    struct tl_client *client = member_workspace()->client;
    struct tl_body_metro2_sent body = {
        .file = {TL_FILE_ID_PREFIX}, .cycle = 207007, .bureaus = 1, .tradelines = 1};
    struct tl_body_document part;
    struct tl_why why = {0};
    uint8_t room[64];
    struct tl_buf parts = tl_buf(room, sizeof room);

    body.file.b[TL_ID_BYTES - 1u] = number;
    assert_int_equal(tl_shared_document_put(client, &body.file, "", content, &part, &why), TL_OK);
    tl_list_add(&body.parts, &parts, &tl_body_document_record, &part);
    assert_int_equal(tl_submit_today(client, TL_ENTRY_METRO2_SENT, NULL, &body, &why), TL_OK);
}

static void a_record_without_its_hash_on_the_ledger_is_not_taken(void **state)
{
    uint8_t room[4u * LINE_BYTES];
    struct tl_buf parcel = tl_buf(room, sizeof room);
    struct tl_metro2_item item = {};
    const char *sources;
    const char *forged;

    (void)state;
    start(0);
    tally(EXPORT, "out.txt");
    sources = read_file("out.txt.sources.csv");
    forged = replace(read_file("out.txt"), "ABLE ", "BAKER");
    item.bytes = tl_bytes(forged, LINE_BYTES);
    tl_record_write(&tl_metro2_item_record, &item, &parcel);
    assert_true(tl_unhex(item.case_id.b, TL_ID_BYTES, case_id));
    assert_true(tl_unhex(item.salt.b, TL_HASH_BYTES, format("%.64s", strrchr(sources, ',') + 1)));
    item.bytes = tl_bytes(forged + LINE_BYTES, LINE_BYTES);
    tl_record_write(&tl_metro2_item_record, &item, &parcel);
    send_as_file(1, tl_buf_bytes(&parcel));
    send_as_file(2, tl_bytes_str("no file at all"));

    same(list(tally_exits(8, "metro2 receive --into in"), "number state tradelines"),
         "1 received 1; 2 received 0; 3 damaged 0");
    has(output(), "no report with their hash: 1", "no Metro 2 file");
    same(read_file("in/creditor/2070-07.txt"), read_file("out.txt"));
    lacks(read_file("in/creditor/2070-07.2.txt"), "BAKER");
    same(text(tally("metro2 tradeline %s", case_id), "name"), "ANN ABLE");
}

static void a_lost_file_is_sent_again(void **state)
{
    struct tl_db *db;

    (void)state;
    start(0);
    tally(EXPORT, "out.txt");
    tally("metro2 receive");
    db = member_workspace()->records.db;
    tl_db_script(db, "DELETE FROM tradeline_record WHERE leaf > 0;"
                     "DELETE FROM tradeline_file WHERE own = 0");
    same(list(tally_exits(8, "metro2 receive"), "state"), "lost");
    has(output(), "to send 2070-07 again");
    tally("metro2 send --again 2070-07");
    same(list(tally("metro2 receive in.txt"), "number state"), "1 received");
    same(read_file("in.txt"), read_file("out.txt"));
}

static void older_rules_record_a_file_and_deliver_nothing(void **state)
{
    (void)state;
    start(17);
    tally(EXPORT, "out.txt");
    same(list(tally("metro2 files"), "reported files missing"), "1 0 0");
    tally("metro2 accept 2070-07 creditor");
    tally_exits(ANY_EXIT, EXPORT " --bureau creditor", "named.txt");
    has(output(), "rules 17 are too old");
    tally_exits(ANY_EXIT, "metro2 receive");
    has(output(), "rules 17 are too old");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_record_without_its_hash_on_the_ledger_is_not_taken),
        MEMBER_TEST(a_lost_file_is_sent_again),
        MEMBER_TEST(older_rules_record_a_file_and_deliver_nothing)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
