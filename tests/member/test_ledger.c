/* The operations on the ledger itself, against what the feed and the other commands say. */
#include "placing.h"

#include "show/plain.h"
#include "workspace/inside.h"

#define POLICY "us-commercial"

static const struct tl_json *records(const char *filters)
{
    return at(tally("record list --oldest-first %s", filters), "data");
}

static int64_t pay(const char *id, const char *day, int minor, const char *ref)
{
    tally_exits(ANY_EXIT, "submit PAYMENT --case %s --date %s --ref %s --set amount_minor=%d", id,
                day, ref, minor);
    return number(last_of(records(format("--case %s --type PAYMENT", id))), "leaf");
}

static void place(const char *id)
{
    tally("placement offer %s agency", id);
    if (strcmp(text(tally("case show %s", id), "holder"), "agency") != 0)
        agency("placement accept --all");
}

/* Three debts.  The first is placed on June 2 and recalled, and the second is placed on July 1. */
static void a_month(const char *id[3])
{
    placing_start(TL_TEST_EXAMPLES "/policies/" POLICY ".yaml");
    for (int i = 0; i < 3; i++)
        id[i] = open_debt(i + 1, POLICY, "US-TX", today());
    place(id[0]);
    pay(id[2], today(), 5000, "first");
    close_through("2070-06-30");
    tally("placement recall %s", id[0]);
    place(id[1]);
    pay(id[2], today(), 700, "second");
}

/* Joins the pages of a list. */
static const struct tl_json *paged(const struct tl_operation *operation, const char *key,
                                   const char *args)
{
    struct tl_json *rows = kept(tl_json_array());
    const char *cursor = "";

    for (;;) {
        const struct tl_json *page = perform(operation, "{'limit': 3%s%s}", args, cursor);

        expect(count(at(page, key)) <= 3, "a page has too many rows");
        tl_json_add_range(rows, at(page, key), 0, count(at(page, key)));
        if (tl_json_get(page, "next_cursor") == NULL)
            return rows;
        same_number(count(at(page, key)), 3);
        cursor = format(", 'cursor': '%s'", text(page, "next_cursor"));
    }
}

static const struct tl_json *reversed(const struct tl_json *rows)
{
    struct tl_json *out = kept(tl_json_array());

    for (size_t i = count(rows); i-- > 0;)
        tl_json_add(out, tl_json_keep(tl_json_at(rows, i)));
    return out;
}

static void records_and_blocks_are_those_of_the_feed(void **state)
{
    const struct tl_json *blocks;
    const struct tl_json *ledger;
    const struct tl_json *feed;
    const char *parent = "-";
    const char *id[3];

    (void)state;
    a_month(id);
    feed = at(tally("feed"), "leaves");
    expect(count(feed) > 20, "the feed is short");
    same(list(records(""), "leaf kind type date case height"),
         list(feed, "leaf kind type date case height"));
    same(list(paged(&tl_op_records, "data", ", 'oldest_first': true"), "leaf"), list(feed, "leaf"));
    same(list(paged(&tl_op_records, "data", ""), "leaf"), list(reversed(feed), "leaf"));
    same(list(csv_rows(tally_prints(0, "record list --oldest-first --csv")), "leaf type"),
         list(feed, "leaf type"));

    blocks = paged(&tl_op_blocks, "blocks", ", 'oldest_first': true");
    same(text(reversed(paged(&tl_op_blocks, "blocks", "")), ""), text(blocks, ""));
    same_number(sum(blocks, "records"), count(feed));
    EACH (row, blocks) {
        const struct tl_json *block = tally("block show %s", text(row, "hash"));

        same(fields(block, "height hash parent signed_by"),
             format("%s %s creditor, agency", fields(row, "height hash"), parent));
        same(list(paged(&tl_op_block, "data", format(", 'block': '%s'", text(row, "height"))),
                  "leaf"),
             list(where(feed, "height", text(row, "height")), "leaf"));
        parent = text(row, "hash");
    }
    ledger = perform(&tl_op_ledger, "{}");
    same(fields(ledger, "height block"), fields(last_of(blocks), "height hash"));
    same(fields(ledger, "ledger records closed_on epoch members quorum"),
         format("test.example/ledger %zu 2070-06-30 0 2 2", count(feed)));
    same(fields(ledger, "log_root state_root"), fields(tally("status"), "log_root state_root"));
    same(list(perform(&tl_op_members, "{}"), "member roles standing joined_epoch keys.0.name"),
         "creditor creditor,servicer active 0 main; agency agency active 0 main");

    has(text(tally_exits(ANY_EXIT, "block show 9999"), ""), "no block 9999");
    has(text(tally_exits(ANY_EXIT, "block show 0"), ""), "no block 0");
    has(text(tally_exits(ANY_EXIT, "block show %064d", 7), ""), "no block");
    has(text(tally_exits(2, "block show seven"), ""), "by its number");
    has(text(tally_exits(ANY_EXIT, "record show 9999"), ""), "no record 9999");
}

static void filters_choose_records_and_cases(void **state)
{
    const struct tl_json *figures;
    const struct tl_json *feed;
    const struct tl_json *row;
    const char *id[3];

    (void)state;
    a_month(id);
    feed = at(tally("feed"), "leaves");
    same(list(records("--type payment"), "ref amount_minor currency member"),
         "first 5000 USD creditor; second 700 USD creditor");
    same(list(records("--type PAYMENT --since 2070-07-01"), "ref"), "second");
    same(list(records("--type PAYMENT --until 2070-06-02"), "ref"), "first");
    same(list(records(format("--case %s", id[1])), "leaf"),
         list(where(feed, "case", id[1]), "leaf"));
    same(list(where(records("--member agency"), "kind", "entry"), "leaf"),
         list(where(where(feed, "kind", "entry"), "author", "agency"), "leaf"));
    row = tl_json_at(where(feed, "type", "STAGE_CHANGED"), 0);
    same(list(records(format("--rule %s", text(row, "rule"))), "leaf"),
         list(where(feed, "rule", text(row, "rule")), "leaf"));
    has(text(tally_exits(2, "record list --type GIFT"), ""), "not a type of record");
    has(text(tally_exits(2, "record list --member nobody"), ""), "unknown member");
    has(text(tally_exits(2, "record list --since 2070-07-02 --until 2070-07-01"), ""), "before");
    has(text(tally_exits(ANY_EXIT, "record list --case %032d", 9), ""), "no such case");

    /* A case that was recalled still counts for the quarter in which it was placed. */
    row = only(tally("query --agency agency --placed-from 2070-04-01 --placed-to 2070-06-30"));
    same(fields(row, "case holder placement_agency placement_on placement_minor"),
         format("%s creditor agency 2070-06-02 200000", id[0]));
    same(text(tally("record show %s", text(row, "placement_leaf")), "type"), "PLACEMENT_ACCEPTED");
    same(list(perform(&tl_op_cases, "{'placed_since': '2070-07-01'}"), "case"), id[1]);
    same(list(perform(&tl_op_cases, "{'agency': 'agency', 'offset': 1, 'at_most': 1}"), "case"),
         id[1]);
    same(list(csv_rows(tally_prints(0, "query --agency agency --csv")), "placement_on"),
         "2070-06-02; 2070-07-01");
    has(tally_prints(0, "query --owner creditor --csv"), ",placement_leaf\r\n");
    none(tally("query --agency creditor"));
    none(tally("query --owner agency"));
    same(list(tally("query --owner creditor --type PAYMENT"), "case"), id[2]);
    row = only(where(feed, "type", "PLACEMENT_RECALLED"));
    same(list(tally("query --type PLACEMENT_RECALLED --rule %s", text(row, "rule")), "case"),
         id[0]);

    figures = perform(&tl_op_ledger_figures, "{}");
    same(list(at(figures, "months"), "month payments amount_minor"),
         "2070-06 1 5000; 2070-07 1 700");
    same_number(sum(at(figures, "stages"), "cases"), 3);
    EACH (stage, at(figures, "stages"))
        same_number(number(stage, "owed_minor"),
                    sum(tally("query --stage %s", text(stage, "stage")), "owed_minor"));
}

static void auditors_get_their_lists(void **state)
{
    const struct tl_json *violations;
    const struct tl_json *denied;
    const char *id[3];
    int64_t late;

    (void)state;
    a_month(id);
    none(records("--only backdated"));
    none(records("--only denied"));
    none(records("--only membership"));
    late = pay(id[2], "2070-06-28", 300, "late");
    /* The past that a new case brings is not backdated. */
    tally("submit AGREEMENT --case %032d --date 2070-05-01 --set policy=" POLICY
          " --set jurisdiction=US-TX --set debt_class=commercial --set currency=USD --set"
          " principal_minor=900 --set opened_on=2070-05-01 --set due_on=2070-05-31",
          4);
    pay(format("%032d", 4), "2070-06-01", 100, "brought");
    same(list(records("--only backdated"), "leaf backdated_days"), format("%" PRId64 " 3", late));
    same(list(paged(&tl_op_records, "data", ", 'only': 'backdated'"), "ref"), "late");

    tally_exits(ANY_EXIT, "submit DAY_CLOSE --date %s --set date=2070-06-10", today());
    agency_exits(ANY_EXIT, "submit PAYMENT --case %s --date %s --set amount_minor=1", id[2],
                 today());
    denied = records("--only denied");
    same(list(denied, "type member no_effect"), "DAY_CLOSE creditor denied; PAYMENT agency denied");
    same(text(denied, "0.reason"), "that day is over already");
    same(list(records(format("--only denied --member agency --rule %s", text(denied, "1.rule"))),
              "type"),
         "PAYMENT");
    same(list(at(tally("record show %s", text(denied, "0.leaf")), "led_to"), "type"), "DENIED");

    tally("submit BANKRUPTCY_FILED --case %s --date %s --set chapter=7", id[2], today());
    tally_exits(ANY_EXIT,
                "submit CONTACT_ATTEMPT --case %s --at %sT15:00Z --set channel=call --set "
                "outcome=no_answer",
                id[2], today());
    violations = tally("decisions --type VIOLATION");
    expect(count(violations) > 0, "nothing was violated: %s", said());
    same(list(records("--only violations"), "case rule cause"),
         list(violations, "case rule cause"));
    same_number(count(records("--only violations --member creditor")), count(violations));
    none(records("--only violations --member agency"));

    agency("members approve %s", text(tally("members propose --delta-ms 321"), "plan"));
    await("\"epoch\": 1", "members history --json");
    same(list(records("--only membership"), "type member"),
         "CHANGE_PROPOSE creditor; CHANGE_APPROVE agency; EPOCH_SCHEDULED agency");
    has(text(only(at(perform(&tl_op_epochs, "{}"), "1.changes")), ""), "network delay", "to 321");
    same(fields(perform(&tl_op_ledger_figures, "{}"), "violations denied membership"),
         format("%zu %zu 3", count(violations), count(records("--only denied"))));
    /* The block that ends an epoch is found like any other. */
    pay(id[2], today(), 1, "after");
    EACH (row, at(tally("block list --limit 4"), "blocks"))
        same(text(tally("block show %s", text(row, "hash")), "height"), text(row, "height"));
}

/* Here the day ends at 8:00 UTC. */
static void without_closes_the_blocks_time_tells_what_is_backdated(void **state)
{
    const char *id;

    (void)state;
    member_start(
        (struct member_plan){.policy = PLAIN_POLICY, .block_time = true, .utc_offset_min = -480});
    go("2070-06-02", 12);
    id = open_debt(1, "us-commercial-plain", "US-TX", today());
    go("2070-06-03", 7);
    pay(id, "2070-06-02", 100, "in-time");
    go("2070-06-03", 8);
    pay(id, "2070-06-02", 200, "late");
    pay(id, "2070-06-03", 300, "today");
    same(list(records("--only backdated"), "ref backdated_days"), "late 1");
    same(list(records("--type RESTATEMENT"), "cause"), list(records("--only backdated"), "leaf"));
}

static void a_record_has_its_signer_and_a_checked_proof(void **state)
{
    const struct tl_json *record;
    const struct tl_json *block;
    int64_t leaf;

    (void)state;
    member_start((struct member_plan){.policy = PLAIN_POLICY});
    leaf = pay(open_debt(1, "us-commercial-plain", "US-TX", today()), today(), 12345, "check-7");
    record = tally("record show %" PRId64, leaf);
    same(fields(record, "type member ref body.amount_minor signer_key_name"),
         "PAYMENT creditor check-7 12345 main");
    same(text(record, "signer_key"), text(perform(&tl_op_members, "{}"), "0.keys.0.key"));
    has(text(record, "what"), "123.45 USD");
    has(list(at(record, "led_to"), "type"), "ALLOCATION");
    block = tally("block show %s", text(record, "proof.height"));
    same(fields(at(record, "proof"), "block log_size log_root signed_by"),
         fields(block, "hash log_size log_root signed_by"));
    /* What is shown is what the proof covers, whatever the reporting database says. */
    tl_db_script(member_workspace()->book.db,
                 "UPDATE leaf SET body = '{\"amount_minor\": 1}' WHERE type = 'PAYMENT'");
    record = perform(&tl_op_record, "{'record': %" PRId64 "}", leaf);
    same(fields(record, "amount_minor body.amount_minor"), "12345 12345");
    has(text(record, "what"), "123.45 USD");
}

static const char *found(const char *q)
{
    return list(perform(&tl_op_ledger_search, "{'q': '%s'}", q), "kind id");
}

static void one_search_finds_each_kind(void **state)
{
    const char *policy;
    const char *hash;
    const char *id;

    (void)state;
    member_start((struct member_plan){.policy = PLAIN_POLICY});
    tally("invoice 1 10.00 --customer C1 --name Alder --due %s --policy us-commercial-plain"
          " --class commercial --currency USD --country US",
          today());
    id = text(only(tally("query")), "case");
    hash = text(tally("block show 1"), "hash");
    policy = text(only(tally("policy show")), "hash");
    same(found(" 1 "), format("case %s; record 1; block 1", id));
    same(found("Block 1"), "block 1");
    same(found("record 0"), "record 0");
    same(found(id), format("case %s", id));
    same(found(format("%.12s…", id)), format("case %s", id));
    same(found(hash), "block 1");
    same(found("Creditor"), "member creditor");
    same(found("us-commercial-plain"), format("policy %s", policy));
    same(found(policy), format("policy %s", policy));
    same(found("Alder"), "");
    same(found("%"), "");
    same(found("999999999999999999999"), "");
    /* The stored hashes are of another history, as after a restore. */
    tl_db_script(member_workspace()->book.db,
                 "UPDATE block_hash SET hash = (SELECT ledger FROM progress)");
    same(found(hash), "block 1");
}

static void a_policy_is_shown_in_words(void **state)
{
    const struct tl_json *policy;

    (void)state;
    member_start((struct member_plan){.policy = PLAIN_POLICY});
    tally("policy publish %s",
          write_file("next.yaml",
                     "policy: us-commercial-plain\nversion: 2\ntitle: with a fee\n"
                     "agencies: {creditor: {weight: 3, commission: steps}}\n"
                     "commissions: [{name: steps, tiers: {30: 2500, rest: 3050}, remit: net}]\n"
                     "rules:\n"
                     "  - {id: fee, citation: clause 4, stages: [current, overdue], times: 3,\n"
                     "     when: {since: due_on, days: 10, every: 30}, class: none,\n"
                     "     if: ['paid < 50% of principal_charged', 'balance >= 500'],\n"
                     "     do: {assess_fee: {bucket: fee, rate_bp: 150, basis: balance,"
                     " cap_minor: 2500}}}\n"
                     "  - {id: early, citation: clause 5, when: {since: due_on, days: -7},\n"
                     "     do: {action_due: reminder}}\n"));
    policy = tally("policy show us-commercial-plain");
    same(fields(policy, "version publisher title"), "2 creditor with a fee");
    same(text(policy, "rule_list.0.says"),
         "Charges 1.5% of balance, but at most 2500 minor units, as fee 10 days after the date "
         "'due on', and again every 30 days, if paid is less than 50% of principal charged, and if "
         "balance is at least 500 minor units. Stages: current, overdue. It acts at most 3 times.");
    has(text(policy, "rule_list.1.says"), "Asks for the task reminder 7 days before", "acts once",
        "These holds stop it: cease");
    has(list(at(policy, "terms"), "says"), "cost, then fee", "the weight 3",
        "25% up to 30 days after the placement, then 30.5%");
    same(list(at(policy, "versions"), "leaf date"),
         list(records("--type POLICY_PUBLISH"), "leaf date"));
    same(text(tally("policy show us-commercial-plain@1"), "title"), "plain");
    same(text(tally("policy show %s", text(policy, "versions.0.hash")), "title"), "plain");
    has(text(tally_exits(ANY_EXIT, "policy show us-commercial-plain@3"), ""), "no policy");
}

static void a_share_in_a_condition_is_not_read_as_the_whole(void **state)
{
    static const struct tl_case debt = {.principal_minor = 10000, .paid_minor = 1000};
    const struct tl_clause clause = {.left = {TL_FEATURE_PAID},
                                     .left_count = 1,
                                     .op = TL_OP_LT,
                                     .right = {TL_FEATURE_PRINCIPAL},
                                     .right_count = 1,
                                     .share_bp = {{0}, {5000}}};
    char words[TL_PLAIN_MAX];

    (void)state;
    tl_plain_holds(words, &clause, &debt, 0, 2);
    same(words, "paid (10.00) is less than 50% of principal (100.00)");
    tl_plain_otherwise(words, &clause, &debt, 0, 2);
    lacks(words, "100.00");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(records_and_blocks_are_those_of_the_feed),
        MEMBER_TEST(filters_choose_records_and_cases),
        MEMBER_TEST(auditors_get_their_lists),
        MEMBER_TEST(without_closes_the_blocks_time_tells_what_is_backdated),
        MEMBER_TEST(a_record_has_its_signer_and_a_checked_proof),
        MEMBER_TEST(one_search_finds_each_kind),
        MEMBER_TEST(a_policy_is_shown_in_words),
        cmocka_unit_test(a_share_in_a_condition_is_not_read_as_the_whole),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
