/* What guests see and do: two clients of one agency, and two agencies in turn on one debt.  The
 * expected figures are counted here, and each guest's results are searched for its rival's marks.
 */
#include "hosting.h"
#include "sending.h"

#include "base/mem.h"
#include "records/wording.h"
#include "report/balances.h"
#include "workspace/inside.h"

#include "tl/base64.h"
#include "tl/guest_work.h"
#include "tl/hosting.h"

#include <stdlib.h>

#define HEAD "Account Number,Debtor Name,Address,City,State,ZIP,Phone,SSN,Due Date,Balance\n"
#define ROW(NUMBER, NAME, BALANCE)                                                                 \
    NUMBER "," NAME ",12 Elm Street,Austin,TX,78701,512-555-0101,078-05-1120,2070-03-01," BALANCE  \
           "\n"
#define JUNE "'month': '2070-06'"

static const char *policy(void)
{
    return format(
        "policy: us-commercial-plain\nversion: 1\ntitle: plain\nrules:\n"
        "  - {id: suit, citation: our own rule, stages: [placed], when: asked, if: "
        "[\"balance >= 50_000\"], do: permit_suit}\n%s",
        replace(strstr(read_file(TL_TEST_EXAMPLES "/policies/us-commercial.yaml"), "\nlaw:\n"),
                "RF-19, area: US-XX", "RF-19, area: US-TX"));
}

/* ---- running as a guest ---- */

static const char *heard[2]; /* all that the guests with the serials 1 and 2 have got */

/* A result, or {file}, with `status`, and `error` and `field` if there is a sentence. */
static const struct tl_json *run_with(uint32_t guest, const struct tl_operation *operation,
                                      struct tl_json *args)
{
    const struct tl_arguments in = {.operation = operation, .args = args};
    struct tl_sink *tree = tl_sink_tree();
    struct tl_why hidden = {0};
    struct tl_why why = {0};
    struct tl_json *result;
    char *bytes = NULL;
    size_t len = 0;
    FILE *file = open_memstream(&bytes, &len);
    enum tl_status status = tl_operation_check(&in, &why);

    expect(status == TL_OK, "%s: %s", operation->name, why.text);
    clock_tick();
    act_for(guest);
    status = tl_guest_run(member_workspace(), &in, tree, file, &why, &hidden);
    expect(tl_workspace_guest(member_workspace()) == guest, "%s changed sides", operation->name);
    act_for(0);
    expect(fclose(file) == 0 && hidden.text[0] == '\0', "%s: %s", operation->name, hidden.text);
    result = kept(tl_sink_tree_value(tree) != NULL ? tl_json_keep(tl_sink_tree_value(tree))
                                                   : tl_json_object());
    tl_json_set_str(result, "status", tl_status_name(status));
    if (status != TL_OK && why.text[0] != '\0') {
        tl_json_set_str(result, "error", why.text);
        tl_json_set_str(result, "field", why.field != NULL ? why.field : "-");
    }
    if (len > 0)
        tl_json_set_str(result, "file", bytes);
    free(bytes);
    tl_sink_free(tree);
    append(heard[(guest >> 8) - 1u], "%s\n", text(result, ""));
    return result;
}

static struct tl_json *arguments(const char *written)
{
    while (strchr(written, '\'') != NULL)
        written = replace(written, "'", "\"");
    return kept(tl_json_keep(parse(format("{%s}", written))));
}

#define tries(guest, operation, ...) run_with(guest, operation, arguments(format(__VA_ARGS__)))

static const struct tl_json *succeeded(const struct tl_json *result)
{
    expect(tl_json_has_str(result, "status", tl_status_name(TL_OK)), "%s", text(result, ""));
    return result;
}

#define does(...)              succeeded(tries(__VA_ARGS__))
#define asks(guest, operation) does(guest, operation, "%s", "")

static const struct tl_json *uploads(uint32_t guest, const struct tl_operation *operation,
                                     const char *more, const char *content)
{
    struct tl_json *args = arguments(more);

    tl_json_set_str(args, "name", "file.csv");
    tl_json_set(args, "file", tl_json_base64(tl_bytes_str(content)));
    return run_with(guest, operation, args);
}

static const struct tl_json *places(uint32_t client, const char *content)
{
    return uploads(client, &tl_op_guest_place, "'debts': 'commercial'", content);
}

static const char *accounts(uint32_t guest, const char *paths)
{
    return sorted(at(asks(guest, &tl_op_guest_accounts), "accounts"), paths);
}

static const char *outcome(const struct tl_json *result)
{
    return list(at(result, "entries"), "outcome");
}

/* Saves a file of receipts.  What they hold counts as heard too. */
static const char *saved(uint32_t guest, const char *path, const struct tl_json *result)
{
    const char *file = text(succeeded(result), "file");

    for (const char *line = file; *line != '\0'; line = strchr(line, '\n') + 1) {
        const char *receipt =
            tl_json_get_str(parse(format("%.*s", (int)strcspn(line, "\n"), line)), "receipt");
        char *bytes = tl_mem_new(strlen(receipt) + 1u, 1);
        size_t len;

        expect(tl_base64_read((uint8_t *)bytes, strlen(receipt), tl_bytes_str(receipt), &len), "-");
        for (size_t i = 0; i < len; i++)
            bytes[i] = (char)(bytes[i] >= ' ' && bytes[i] <= '~' ? bytes[i] : ' ');
        append(heard[(guest >> 8) - 1u], "%s\n", bytes);
        tl_mem_free(bytes);
    }
    return write_file(path, file);
}

static void look_around(uint32_t guest)
{
    EACH (account, at(asks(guest, &tl_op_guest_accounts), "accounts")) {
        does(guest, &tl_op_guest_account, "'case': '%s'", text(account, "case"));
        does(guest, &tl_op_guest_documents, "'case': '%s'", text(account, "case"));
    }
    asks(guest, &tl_op_guest_summary);
    asks(guest, &tl_op_guest_export);
    does(guest, &tl_op_guest_requests, "'all': true");
    EACH (month, at(asks(guest, &tl_op_guest_statements), "statements")) {
        does(guest, &tl_op_guest_statement_export, "'month': '%s'", text(month, "month"));
        tally("receipt verify %s", saved(guest, "month.jsonl",
                                         tries(guest, &tl_op_guest_statement_evidence,
                                               "'month': '%s'", text(month, "month"))));
    }
    tally("receipt verify %s", saved(guest, "all.jsonl", asks(guest, &tl_op_guest_archive)));
}

static void go_to_july(void)
{
    go("2070-07-02", 9);
    tally("day close --until 2070-07-01");
}

/* ---- clients ---- */

static uint32_t alder;
static uint32_t birch;

static void start_agency(void)
{
    member_start((struct member_plan){.policy = policy(), .roles = "agency,admin"});
    alder = guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, "Alder Dental", 2500, 0});
    birch = guest_add((struct guest_plan){2, TL_GUEST_CREDITOR, "Birch Clinic", 3100, 0});
    heard[0] = heard[1] = "";
}

static const char *id_in(uint32_t guest, const char *number)
{
    return text(does(guest, &tl_op_guest_account, "'case': '%s'", number), "case");
}

static void a_client_uploads_placements(void **state)
{
    static const char file[] = HEAD ROW("A-1", "Ada Works", "\"1,000.00\"")
        ROW("A-2", "=Bo Tools", "200.00") ROW("A-3", "Cy Mills", "lots")
            ROW("A-1", "Ada Works", "999.00") ROW("A-4", "Di Farms", "0.00");
    const struct tl_json *result;

    (void)state;
    start_agency();
    result = uploads(alder, &tl_op_guest_place, "'debts': 'commercial', 'preview': true", file);
    lacks(text(result, ""), "error");
    same(fields(result, "rows placed known rejected"), "5 2 0 3");
    same(list(at(result, "problems"), "line number"), "4 A-3; 5 A-1; 6 A-4");
    same(text(find(at(result, "columns"), "column", "SSN"), "read_as"), "not used");
    same(accounts(alder, "number"), "");
    same(fields(places(alder, file), "placed known rejected"), "2 0 3");
    go(days_after(today(), 1), 9);
    same(fields(places(alder, file), "placed known rejected"), "0 2 3");
    same(accounts(alder, "number name state placed_minor balance_minor"),
         "A-1 Ada Works open 100000 100000; A-2 =Bo Tools open 20000 20000");
    same(sorted(tally("query"), "holder owed_minor"), "creditor 100000; creditor 20000");
    has(text(asks(alder, &tl_op_guest_export), "file"), "A-2,\"'=Bo Tools\",open,USD");
    same(list(at(does(alder, &tl_op_guest_accounts, "'search': 'ada wor'"), "accounts"), "number"),
         "A-1");
    result = does(alder, &tl_op_guest_accounts, "'search': 'a-', 'offset': 1, 'limit': 1");
    same(fields(result, "total more accounts.0.number"), "2 false A-2");

    same(text(uploads(alder, &tl_op_guest_place, "", file), "field"), "debts");
    has(text(places(alder, "Name,SSN,Due Date,Balance\nEd Lee,078-05-1120,2070-03-01,5.00\n"),
             "error"),
        "Account number");
    same(
        text(places(alder, "Account #,Name,Due Date,Balance\nB,Ed Lee,03/04/2070,5.00\n"), "field"),
        "date_order");
    result = places(
        alder, HEAD ROW("A-5", "Ed Lee", "5.00") ROW(
                   "A-6", "Flo Ng",
                   "6.00") "A-7,Gil Ott,1 Oak Road,Austin,,78701,512-555-0102,,2070-03-01,7.00\n");
    same(list(at(result, "problems"), "number"), "A-7");
    has(text(result, "problems.0.text"), "State: it is empty or not known");

    same(outcome(does(alder, &tl_op_guest_recall, "'case': 'A-2'")), "recorded");
    has(list(at(places(alder, file), "problems"), "number text"), "A-2 this account was recalled");
    same(outcome(does(alder, &tl_op_guest_place_again, "'case': 'A-2'")), "recorded");
    same(outcome(does(alder, &tl_op_guest_place_again, "'case': 'A-2'")), "unchanged");
    /* The payment ends the placement, and its reversal brings it back. */
    does(alder, &tl_op_guest_pay, "'case': 'A-2', 'amount_minor': 20000");
    has(accounts(alder, "number state"), "A-2 paid");
    does(alder, &tl_op_guest_pay_reverse, "'case': 'A-2', 'reason': 'bounced'");
    has(accounts(alder, "number state balance_minor"), "A-2 open 20000");
    lacks(heard[0], "078-05-1120", "/dev/fd", "tally-upload");
}

static void a_consumer_file_keeps_what_a_notice_needs(void **state)
{
    static const char file[] =
        "Acct #,Patient Name,DOB,SSN,Address 1,Address 2,City,ST,Zip,Due Date,Balance Due,"
        "Charge-Off Date,Charge-Off Balance\n"
        "71,Ada Lee,1985-03-27,078-05-1120,7 Court St,Apt 4,Brooklyn,NY,11201,2070-01-01,90.00,"
        "2070-04-30,90.00\n"
        "72,Bo Ng,,,2 Elm St,,Albany,NY,12207,2070-01-01,50.00,,\n";
    const struct tl_json *result;

    (void)state;
    member_start((struct member_plan){.policy = shipped_policy_named("us-consumer"),
                                      .roles = "agency,admin"});
    alder = guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, "Alder Dental", 2500, 0});
    heard[0] = "";
    has(text(uploads(alder, &tl_op_guest_place, "", replace(file, ",ST,", ",Where,")), "error"),
        "needs a column \"State\"");
    has(text(uploads(alder, &tl_op_guest_place, "", replace(file, "NY,12207", "MA,2108")), ""),
        "cut a number or its zeros");
    same(accounts(alder, "number"), "");
    result = uploads(alder, &tl_op_guest_place, "", file);
    lacks(text(result, "columns"), "not used");
    has(text(result, "problems.0.text"), "has not entered its license or the rules for New York");
    has(text(does(alder, &tl_op_guest_account, "'case': '72'"), "obstacle"), "license", "New York");
    lacks(text(asks(alder, &tl_op_guest_summary), "needs"), "Place it");
    has(text(tally("work tasks"), ""), "Alder Dental cannot place 1 account, because", "New York");
    same(text(does(alder, &tl_op_guest_account, "'case': '72'"), "jurisdiction"), "US-NY");
    has(text(tally("vault get %s --purpose test", id_in(alder, "71")), ""), "Apt 4", "1985-03-27",
        "1120", "charge_off", "2070-04-30");
    lacks(text(tally("vault get %s --purpose test", id_in(alder, "72")), ""), "charge_off");

    /* Here the state has its table, and only the license is missing. */
    tally("law adopt US-CO --accept-unreviewed");
    uploads(alder, &tl_op_guest_place, "",
            "Acct #,Patient Name,Address 1,City,ST,Zip,Due Date,Balance Due\n"
            "73,Cy Oak,3 Elm St,Denver,CO,80202,2070-01-01,50.00\n");
    has(text(does(alder, &tl_op_guest_account, "'case': '73'"), "obstacle"), "its license",
        "Colorado");
    has(text(tally("work tasks"), ""), "Colorado");
}

/* More than go into one envelope. */
static void a_long_file_is_placed_in_parts(void **state)
{
    const char *file = "Invoice,First Name,Last Name,Invoice Date,Amount\n";
    int64_t total = 0;

    (void)state;
    start_agency();
    for (int i = 1; i <= 230; i++) {
        append(file, "L-%d,Ada,Lee %c%c,3/%d/2070,%d.05\n", i, 'a' + i / 26, 'a' + i % 26,
               i % 28 + 1, i);
        total += i * 100 + 5;
    }
    same(fields(places(alder, file), "placed amount_minor"), format("230 %" PRId64, total));
    same(list(at(asks(alder, &tl_op_guest_summary), "totals"), "open_accounts balance_minor"),
         format("230 %" PRId64, total));
}

static const char *asked(const char *id, const char *more)
{
    return text(tally("placement ask %s %s", id, more), "requests.0.request");
}

/* The account was settled for 600.00 of its 1,000.00. */
static void bounces_and_is_overpaid(const char *one)
{
    tally("pay reverse %s --reason bounced", one);
    has(text(does(alder, &tl_op_guest_account, "'case': 'A-1'"), "requests"),
        "Approved, but no longer in force");
    tally("pay %s 1010.00 --ref 77", one);
    same(accounts(alder, "number state collected_minor"), "A-1 paid 100000; A-2 recalled 0");
}

static void a_client_answers_its_agency(void **state)
{
    const char *by;
    const char *one;
    const char *request;

    (void)state;
    start_agency();
    by = days_after(today(), 20);
    succeeded(
        places(alder, HEAD ROW("A-1", "Ada Works", "1000.00") ROW("A-2", "Bo Tools", "90.00")));
    one = id_in(alder, "A-1");
    request = asked(one, format("settlement --amount 500 --until %s", by));
    same(asked(one, format("settlement --amount 500 --until %s", by)), request);
    none(at(tally("placement requests"), "requests"));
    has(list(at(asks(alder, &tl_op_guest_summary), "needs"), "kind number text"),
        "settlement A-1 Approval is needed: a settlement for $500.00");
    same(text(tries(birch, &tl_op_guest_answer, "'request': '%s', 'answer': 'approve'", request),
              ""),
         text(tries(birch, &tl_op_guest_answer, "'request': 'none', 'answer': 'approve'"), ""));
    tally_exits(2, "placement answer %s approve", request);
    does(alder, &tl_op_guest_answer, "'request': '%s', 'answer': 'decline'", request);
    has(text(tries(alder, &tl_op_guest_answer, "'request': '%s', 'answer': 'approve'", request),
             "error"),
        "declined already");
    same(list(at(tally("placement requests"), "requests"), "guest_name state"),
         "Alder Dental declined");
    tally("placement answer %s seen", request);
    same(list(at(tally("placement requests --all"), "requests"), "state"), "declined");
    none(at(tally("placement requests"), "requests"));

    request = asked(one, "verification");
    has(text(tries(alder, &tl_op_guest_answer, "'request': '%s', 'answer': 'approve'", request),
             "error"),
        "add a document");
    succeeded(uploads(alder, &tl_op_guest_document_add, "'case': 'A-1'", "signed contract"));
    does(alder, &tl_op_guest_answer, "'request': '%s', 'answer': 'approve'", request);
    same(text(does(alder, &tl_op_guest_document, "'case': 'A-1', 'document': 1"), "file"),
         "signed contract");

    has(text(tally_exits(ANY_EXIT, "placement ask A-1 suit --until %s --firm Lane", by), ""),
        "a mandate that allows suits");
    does(alder, &tl_op_guest_answer, "'request': '%s', 'answer': 'approve'",
         asked(one, format("suit --until %s --venue US-TX", by)));
    does(alder, &tl_op_guest_answer, "'request': '%s', 'answer': 'approve'",
         asked(one, format("settlement --amount 600 --until %s", by)));
    has(fields(does(alder, &tl_op_guest_account, "'case': 'A-1'"), "suit arrangement"),
        "released Settlement for $600.00");
    lacks(text(does(alder, &tl_op_guest_account, "'case': 'A-1'"), "requests"), "no longer");
    tally("pay %s 600.00", one);
    same(accounts(alder, "number state collected_minor"), "A-1 settled 60000; A-2 open 0");
    same(fields(only(where(tally("report portfolio --by strategy"), "strategy", "Total")),
                "resolved resolved_without_staff"),
         "1 0");

    has(text(tally_exits(ANY_EXIT, "placement ask A-2 suit --until %s", by), ""),
        "no suit can be approved now: the policy allows no suit");
    has(text(tally_exits(2, "placement ask A-2 verification --venue US-TX"), ""), "only a suit");
    has(text(tally_exits(2, "placement ask A-2 settlement --amount 90 --until %s", by), ""),
        "less than is owed");
    request = asked("A-2", format("settlement --amount 10 --until %s", by));
    same(list(at(tally("placement requests --all --case A-2"), "requests"), "state"), "open");
    does(alder, &tl_op_guest_recall, "'case': 'A-2'");
    none(at(asks(alder, &tl_op_guest_summary), "needs"));
    has(text(tries(alder, &tl_op_guest_answer, "'request': '%s', 'answer': 'approve'", request),
             "error"),
        "lapsed");
    bounces_and_is_overpaid(one);
}

static void a_request_is_checked_as_its_approval_will_be(void **state)
{
    (void)state;
    start_agency();
    succeeded(places(alder, HEAD ROW("A-1", "Ada Works", "1000.00")));
    asked("A-1", format("settlement --amount 500 --until %s", days_after(today(), 1)));
    go(days_after(today(), 2), 9);
    has(list(at(tally("placement requests"), "requests"), "text"), "Lapsed without an answer");
    tally("hold A-1 --kind regulator");
    has(text(tally_exits(ANY_EXIT, "placement ask A-1 settlement --amount 500 --until %s",
                         days_after(today(), 9)),
             ""),
        "regulator");
    none(where(at(asks(alder, &tl_op_guest_requests), "requests"), "kind", "settlement"));
}

static void a_row_with_a_known_number_keeps_the_debtor(void **state)
{
    (void)state;
    start_agency();
    succeeded(places(alder, HEAD ROW("A-1", "Ada Works", "1000.00")));
    has(text(places(alder, HEAD
                    "A-1,Zed Yards,9 Oak Road,Dallas,TX,75201,214-555-0177,,2070-03-01,80.00\n"),
             "problems.0.text"),
        "left out");
    lacks(text(does(alder, &tl_op_guest_account, "'case': 'A-1'"), ""), "Zed", "Oak", "0177");
}

static void a_client_learns_whom_to_call(void **state)
{
    (void)state;
    start_agency();
    assert_int_equal(tl_wording_keep(&member_workspace()->records,
                                     parse("{\"phone\": \"(518) 555-0100\"}"), NULL),
                     TL_OK);
    act_for(alder);
    same(text(perform(&tl_op_guest_terms, "{}"), "host_phone"), "(518) 555-0100");
    act_for(0);
}

static void both_sides_are_asked_about_one_check(void **state)
{
    (void)state;
    start_agency();
    succeeded(places(alder, HEAD ROW("A-1", "Ada Works", "1000.00")));
    tally("pay A-1 50.00 --method check --ref 1041");
    does(alder, &tl_op_guest_pay, "'case': 'A-1', 'amount_minor': 7000, 'ref': '1042'");
    go(days_after(today(), 2), 9);
    same(text(tries(alder, &tl_op_guest_pay, "'case': 'A-1', 'amount_minor': 5000, 'ref': 'X'"),
              "field"),
         "again");
    has(text(tally_exits(ANY_EXIT, "pay A-1 70.00 --method check --ref Y"), ""),
        "nothing was recorded");
    has(text(tally_exits(ANY_EXIT, "pay A-1 70.00"), ""), "nothing was recorded");
    same(accounts(alder, "collected_minor"), "12000");
    does(alder, &tl_op_guest_pay, "'case': 'A-1', 'amount_minor': 5000, 'again': true");
    same(accounts(alder, "collected_minor"), "17000");
}

/* For each operation that names an account, a rival's gets the answer of a missing one. */
static void check_unknown(uint32_t guest, const char *rivals)
{
    const struct tl_operation *operation;

    for (size_t i = 0; (operation = tl_guest_operation(i)) != NULL; i++) {
        struct tl_json *args = arguments("");
        const char *answer;

        if (tl_param_named(operation->params, "case") == NULL ||
            !tl_guest_may_run(guest, operation))
            continue;
        for (const struct tl_param *p = operation->params; p->name != NULL; p++)
            if (p->required || strcmp(p->name, "result") == 0 || strcmp(p->name, "case") == 0)
                tl_json_set(args, p->name,
                            p->kind == TL_PARAM_WORD   ? tl_json_str(tl_param_word(p, 1))
                            : p->kind == TL_PARAM_DAY  ? tl_json_str(today())
                            : p->kind == TL_PARAM_TEXT ? tl_json_str("AAAA")
                                                       : tl_json_int(1));
        answer = text(run_with(guest, operation, args), "");
        has(answer, "no such account");
        tl_json_set_str(args, "case", rivals);
        same(text(run_with(guest, operation, args), ""), answer);
    }
}

static void two_clients_agree_on_their_months(void **state)
{
    static const char sums[] = "collected_minor direct_minor commission_minor remitted_minor";
    const char *secret;
    const char *evidence;

    (void)state;
    start_agency();
    succeeded(places(alder, HEAD ROW("A-1", "Ada Works", "1000.00")));
    succeeded(places(birch, HEAD ROW("A-1", "Ada Works", "7777.77")
                                ROW("ZEBRA-9", "Quagga Ltd", "4242.42")));
    secret = id_in(birch, "A-1");
    tally("pay %s 400.00 --ref host-1", id_in(alder, "A-1"));
    tally("pay %s 1313.00 --ref antelope", secret);
    does(alder, &tl_op_guest_pay, "'case': 'A-1', 'amount_minor': 10000");
    same(text(tries(alder, &tl_op_guest_pay, "'case': 'A-1', 'amount_minor': 10000"), "field"),
         "again");
    does(alder, &tl_op_guest_pay,
         "'case': 'A-1', 'amount_minor': 40000, 'ref': 'check-7', 'again': true");
    has(text(tries(alder, &tl_op_guest_pay_reverse,
                   "'case': 'A-1', 'reason': 'error', 'payment': 'host-1'"),
             "error"),
        "no such payment");
    does(alder, &tl_op_guest_pay_reverse, "'case': 'A-1', 'reason': 'error', 'payment': 'check-7'");
    same(accounts(alder, "collected_minor balance_minor"), "50000 50000");
    evidence = saved(alder, "june.jsonl", tries(alder, &tl_op_guest_statement_evidence, JUNE));
    has(text(tries(alder, &tl_op_guest_statement_agree, JUNE), "error"), "not over");

    go_to_july();
    same(list(at(asks(alder, &tl_op_guest_summary), "needs"), "kind month"), "statement 2070-06");
    /* 25% of 500.00, and 31% of 1,313.00. */
    same(list(at(does(alder, &tl_op_guest_statement_agree, JUNE), "statements"), sums),
         "40000 10000 12500 27500");
    same(
        list(at(tally("remittance --month 2070-06 --with %s --record", id_of(birch)), "statements"),
             sums),
        "131300 0 40703 90597");
    same(list(at(does(birch, &tl_op_guest_statement_agree, JUNE), "statements"), "state received"),
         "settled true");
    same(list(at(tally("remittance --month 2070-06"), "statements"), "remitted_minor state"),
         "27500 settled; 90597 settled");
    none(at(asks(alder, &tl_op_guest_summary), "needs"));

    look_around(alder);
    same(fields(tally("receipt verify all.jsonl --earlier %s", evidence), "verdict accounts lines"),
         "valid 1 4");
    has(read_file("all.jsonl"), "REMITTANCE_RECEIVED", "check-7");
    check_unknown(alder, secret);
    check_unknown(alder, "ZEBRA-9");
    none(at(does(alder, &tl_op_guest_accounts, "'search': 'quagga'"), "accounts"));
    lacks(heard[0], id_of(birch), secret, "Birch Clinic", "ZEBRA-9", "Quagga", ":777777", "7777.77",
          ":131300", ":40703", "antelope");
    same(text(tries(alder, &tl_op_guest_return, "'case': 'A-1', 'reason': 'skip'"), "status"),
         tl_status_name(TL_ERR_DENIED));
    same(text(tries(alder, &tl_op_client_requests, "%s", ""), "status"),
         tl_status_name(TL_ERR_DENIED));
}

/* The return of a check that has not cleared is on June's statement, and its correction on July's.
 */
static void a_gross_client_gets_the_whole_check_once_it_clears(void **state)
{
    const char *proposal;

    (void)state;
    start_agency();
    proposal =
        text(tally("mandate propose %s --clearing-days 10", id_of(alder)), "mandates.1.proposal");
    act_for(alder);
    perform(&tl_op_mandate_accept, "{'proposal': %s}", proposal);
    act_for(0);
    tally("submit GUEST --date %s --set guest=%u --set active=true --set commission_bp=2500 --set "
          "mode=gross --set settle_percent=80",
          today(), alder);
    go("2070-06-28", 9);
    tally("day close --until 2070-06-27");
    succeeded(places(alder, HEAD ROW("A-1", "Ada Works", "1000.00")));
    tally("pay A-1 400.00 --method check --ref 1041");
    go("2070-07-10", 9);
    tally("day close --until 2070-07-09");
    same(list(at(tally("trust --month 2070-06"), "owed"), "what amount_minor"),
         "To remit once it has cleared 40000");
    does(alder, &tl_op_guest_statement_agree, JUNE);
    has(list(at(asks(alder, &tl_op_guest_summary), "needs"), "text"), "invoice has $100.00 unpaid");
    tally("remittance --month 2070-06 --with %s --invoice-paid 100.00", id_of(alder));
    none(at(asks(alder, &tl_op_guest_summary), "needs"));
}

static void each_month_proves_its_own_commission(void **state)
{
    static const char keys[] = "kind collected_minor commission_minor";
    const char *proposal;

    (void)state;
    start_agency();
    proposal =
        text(tally("mandate propose %s --clearing-days 10", id_of(alder)), "mandates.1.proposal");
    act_for(alder);
    perform(&tl_op_mandate_accept, "{'proposal': %s}", proposal);
    act_for(0);
    go("2070-06-28", 9);
    tally("day close --until 2070-06-27");
    succeeded(places(alder, HEAD ROW("A-1", "Ada Works", "1000.00")));
    tally("pay A-1 1000.00 --method check --ref first");
    go_to_july();
    tally("pay A-1 600.00 --method check --ref second");
    tally("pay reverse A-1 --ref first --reason bounced");
    same(list(at(tally("remittance --month 2070-06"), "payments"), keys),
         "payment 100000 25000; reversal -100000 -25000");
    same(list(at(tally("remittance --month 2070-07"), "payments"), keys),
         "payment 0 0; payment 60000 15000");
    tally("receipt verify %s",
          saved(alder, "june.jsonl", tries(alder, &tl_op_guest_statement_evidence, JUNE)));
    tally("receipt verify %s",
          saved(alder, "july.jsonl",
                tries(alder, &tl_op_guest_statement_evidence, "'month': '2070-07'")));
}

/* How many statements the node sends for a guest. */
static const char *fetched(uint32_t guest)
{
    struct tl_balances balances;
    struct tl_why why = {0};
    size_t count;

    act_for(guest);
    expect(tl_balances_ask_months(&balances, member_workspace()->client, &why) == TL_OK, "%s",
           why.text);
    act_for(0);
    count = balances.statements;
    tl_balances_free(&balances);
    return format("%zu", count);
}

static void a_guest_gets_only_its_statements_in_each_currency(void **state)
{
    static const char *const codes[] = {"CAD", "USD", "EUR"};

    (void)state;
    start_agency();
    for (size_t i = 1; i < 6; i++) {
        const uint32_t guest = i % 2 == 0 ? alder : birch;

        succeeded(uploads(guest, &tl_op_guest_place,
                          format("'debts': 'commercial', 'currency': '%s'", codes[i / 2]),
                          format(HEAD ROW("A-%zu", "Ada Works", "100.00"), i)));
        does(guest, &tl_op_guest_pay, "'case': 'A-%zu', 'amount_minor': %zu", i, i * 100);
    }
    same(list(at(asks(alder, &tl_op_guest_statements), "statements"), "direct_minor"), "200; 400");
    same(list(at(asks(birch, &tl_op_guest_statements), "statements"), "direct_minor"),
         "100; 300; 500");
    same(format("%s %s %s", fetched(alder), fetched(birch), fetched(0)), "2 3 5");
}

static void fails(const char *file, const char *more, const char *reason)
{
    has(text(tally_exits(ANY_EXIT, "receipt verify %s %s", write_file("bad.jsonl", file), more),
             ""),
        "not valid", reason);
}

static void a_changed_file_or_history_shows(void **state)
{
    const char *first;
    const char *second;
    const char *growth;

    (void)state;
    start_agency();
    succeeded(places(alder, HEAD ROW("A-1", "Ada Works", "1000.00")));
    tally("pay A-1 400.00");
    first = read_file(saved(alder, "1.jsonl", tries(alder, &tl_op_guest_statement_evidence, JUNE)));
    tally("pay A-1 7.00");
    second =
        read_file(saved(alder, "2.jsonl", tries(alder, &tl_op_guest_statement_evidence, JUNE)));
    tally("receipt verify 2.jsonl --earlier 1.jsonl");
    fails(first, "--earlier 2.jsonl", "not shown to extend");
    /* Another hash in the proof is what a host with another past would have to send. */
    growth = strstr(strstr(second, "{\"growth\""), "\\n") + 2;
    fails(
        format("%.*s%c%s", (int)(growth - second), second, *growth == 'A' ? 'B' : 'A', growth + 1),
        "--earlier 1.jsonl", "not shown to extend");
    fails(replace(first, "\"amount_minor\":40000", "\"amount_minor\":30000"), "", "receipt proves");
    fails(replace(replace(replace(first, "\"commission_minor\":10000", "\"commission_minor\":1"),
                          "\"commission_minor\":10000", "\"commission_minor\":1"),
                  "\"remitted_minor\":30000", "\"remitted_minor\":39999"),
          "", "another commission");
    fails(replace(first, "\"remitted_minor\":30000", "\"remitted_minor\":1"), "", "do not follow");
    fails(replace(first, "\"rate_bp\":2500", "\"rate_bp\":1"), "", "as the host signed it");
    first = replace(replace(first, "\"collected_minor\":40000", "\"collected_minor\":10001"),
                    "\"remitted_minor\":30000", "\"remitted_minor\":1");
    fails(first, "", "add up");
    fails(replace(first, "\"collected_minor\":40000", "\"collected_minor\":10001"), "",
          "another amount");
    fails(format("%.*s", (int)(strstr(first, "{\"checkpoint\"") - first), first), "", "cut off");
}

/* ---- agencies ---- */

#define MAP                                                                                        \
    "format: 1\nname: debts\ncase: {column: number}\ndate: {column: day, format: \"%Y-%m-%d\"}\n"  \
    "ref: \"{number}\"\nevent: open\nmoney: major\ncalendar: none\n"                               \
    "vault: {name: {column: name}, phone: {column: phone}, rating: {column: rating}}\n"            \
    "events:\n  open:\n    - entry: AGREEMENT\n"                                                   \
    "      body: {debt_class: commercial, product: invoice, jurisdiction: US-TX, currency: 840,\n" \
    "        policy: us-commercial-plain, opened_on: {column: day}, due_on: {column: day},\n"      \
    "        principal_minor: {column: amount}}\n"

static uint32_t north;
static uint32_t south;

static void place_with(uint32_t agency, const char *number)
{
    tally("placement offer %s %s", number, id_of(agency));
    act_for(agency);
    tally("placement accept %s", number);
    act_for(0);
}

static void start_creditor(void)
{
    member_start((struct member_plan){.policy = policy()});
    north = guest_add((struct guest_plan){1, TL_GUEST_AGENCY, "North Recovery", 2000, 0});
    south = guest_add((struct guest_plan){2, TL_GUEST_LAW_FIRM, "South Law", 3700, 0});
    heard[0] = heard[1] = "";
    tally("import %s --map %s",
          write_file("debts.csv", "number,day,amount,name,phone,rating\n"
                                  "D-1,2070-06-02,9000.00,Ada Works,512-555-0101,hopeless\n"
                                  "D-2,2070-06-02,500.00,Bo Tools,512-555-0102,hopeless\n"
                                  "D-3,2070-06-02,300.00,Cy Mills,512-555-0103,hopeless\n"),
          write_file("debts.yaml", MAP));
    go(today(), 17);
    place_with(north, "D-1");
    place_with(north, "D-2");
}

static void an_agency_works_its_placements(void **state)
{
    static const char file[] = "Acct #,Payment Date,Amount,Check No,Method\n"
                               "D-1,2070-06-02,10.00,,cash\nD-1,2070-06-02,10.00,,cash\n"
                               "D-1,2070-06-02,\"$1,200.00\",1001,check\n"
                               "D-1,2070-06-03,-10.00,,\nD-3,2070-06-02,5.00,,\n"
                               "D-9,2070-06-02,5.00,,\nD-1,someday,5.00,,\n";
    const struct tl_json *result;
    const char *by;

    (void)state;
    start_creditor();
    go("2070-06-05", 17);
    tally("day close --until 2070-06-04");
    by = days_after(today(), 20);
    result = uploads(north, &tl_op_guest_payments, "'preview': true", file);
    same(fields(result, "rows recorded known rejected amount_minor"), "7 4 0 3 121000");
    same(text(result, "problems.0.text"), text(result, "problems.1.text"));
    has(text(uploads(north, &tl_op_guest_payments, "",
                     "Account,Date,Amount (€)\nD-1,2070-06-02,1.00\n"),
             "problems.0.text"),
        "another currency");
    same(accounts(north, "number collected_minor"), "D-1 0; D-2 0");
    same(fields(uploads(north, &tl_op_guest_payments, "", file), "recorded known"), "4 0");
    same(fields(uploads(north, &tl_op_guest_payments, "", file), "recorded known"), "0 4");
    same(accounts(north, "number collected_minor balance_minor"), "D-1 121000 779000; D-2 0 50000");

    does(north, &tl_op_guest_contact,
         "'case': 'D-1', 'result': 'promise', 'amount_minor': 5000, 'pay_by': '%s'", by);
    does(north, &tl_op_guest_contact, "'case': 'D-1', 'channel': 'validation_notice'");
    does(north, &tl_op_guest_contact, "'case': 'D-1', 'channel': 'letter'");
    does(north, &tl_op_guest_contact, "'case': 'D-1', 'channel': 'email', 'inbound': true");
    does(north, &tl_op_guest_protection, "'case': 'D-1', 'fact': 'stop-calling'");
    does(north, &tl_op_guest_dispute, "'case': 'D-1', 'reason': 'amount'");
    result = does(north, &tl_op_guest_account, "'case': 'D-1'");
    has(text(result, "restrictions"), "ispute", "no contact by call");
    has(list(at(result, "progress"), "text"), "Placed for collection with a balance of $9,000.00",
        "Payment of $1,200.00 by check", "Promised to pay $50.00", "Validation notice sent");
    has(text(asks(north, &tl_op_guest_export), "file"), "512-555-0101", "no contact by call");

    /* Its authority is 80%. */
    same(outcome(does(north, &tl_op_guest_settle,
                      "'case': 'D-2', 'amount_minor': 39999, 'pay_by': '%s'", by)),
         "asked");
    tally("placement answer %s decline", text(tally("placement requests"), "requests.0.request"));
    has(list(at(asks(north, &tl_op_guest_summary), "needs"), "text"), "Declined: a settlement");
    same(outcome(does(north, &tl_op_guest_settle,
                      "'case': 'D-2', 'amount_minor': 40000, 'pay_by': '%s'", by)),
         "recorded");
    does(north, &tl_op_guest_pay, "'case': 'D-2', 'amount_minor': 40000");
    does(north, &tl_op_guest_return, "'case': 'D-1', 'reason': 'dispute'");
    same(accounts(north, "number name state"), "D-1 - returned; D-2 - settled");
    has(text(tries(north, &tl_op_guest_promise, "'case': 'D-1', 'amount_minor': 1, 'pay_by': '%s'",
                   by),
             "error"),
        "no longer placed");
    check_unknown(north, "D-3");
    lacks(heard[0], "hopeless", "Cy Mills");
}

static void two_agencies_hold_one_debt_in_turn(void **state)
{
    static const char sums[] = "collected_minor direct_minor commission_minor";
    const char *before;

    (void)state;
    start_creditor();
    does(north, &tl_op_guest_pay, "'case': 'D-1', 'amount_minor': 123400, 'ref': 'walrus'");
    does(north, &tl_op_guest_promise, "'case': 'D-1', 'amount_minor': 61616, 'pay_by': '%s'",
         days_after(today(), 9));
    succeeded(uploads(north, &tl_op_guest_document_add, "'case': 'D-1'", "narwhal"));
    tally("placement recall D-1");
    before = text(does(north, &tl_op_guest_account, "'case': 'D-1'"), "");
    go(days_after(today(), 1), 17);
    place_with(south, "D-1");
    does(south, &tl_op_guest_pay, "'case': 'D-1', 'amount_minor': 87100, 'ref': 'salamander'");
    tally("pay D-1 555.00 --ref iguana");
    succeeded(uploads(south, &tl_op_guest_document_add, "'case': 'D-1'", "summons"));
    does(south, &tl_op_guest_ask, "'case': 'D-1', 'kind': 'suit', 'until': '2070-12-31'");
    tally("placement answer %s approve", text(tally("placement requests"), "requests.0.request"));
    same(text(does(north, &tl_op_guest_account, "'case': 'D-1'"), ""), before);
    same(list(at(does(south, &tl_op_guest_documents, "'case': 'D-1'"), "documents"), "document"),
         "1");
    same(text(does(south, &tl_op_guest_document, "'case': 'D-1', 'document': 1"), "file"),
         "summons");

    /* Late money of the first, during the second's placement. */
    does(north, &tl_op_guest_pay, "'case': 'D-1', 'amount_minor': 4300, 'ref': 'porpoise'");
    does(north, &tl_op_guest_pay_reverse,
         "'case': 'D-1', 'reason': 'bounced', 'payment': 'walrus'");
    has(text(tries(south, &tl_op_guest_pay_reverse,
                   "'case': 'D-1', 'reason': 'error', 'payment': 'porpoise'"),
             "error"),
        "no such payment");
    same(accounts(north, "number state collected_minor balance_minor"),
         "D-1 recalled 4300 -; D-2 open 0 50000");
    same(accounts(south, "placed_minor collected_minor balance_minor"),
         format("776600 %d %d", 87100 + 55500, 900000 - 87100 - 55500 - 4300));

    go_to_july();
    same(list(at(does(north, &tl_op_guest_statement_agree, JUNE), "statements"), sums), "4300 0 0");
    same(list(at(does(south, &tl_op_guest_statement_agree, JUNE), "statements"), sums),
         format("87100 %d %d", 55500 + 4300, (87100 + 55500 + 4300) * 37 / 100));
    same(format("%s %s", fetched(north), fetched(south)), "1 1");
    look_around(north);
    has(read_file("all.jsonl"), "walrus", "porpoise", "PLACEMENT_RECALLED");
    look_around(south);
    lacks(heard[0], id_of(south), "South Law", "salamander", "iguana", ":87100", "871.00", ":55500",
          ":32227", "summons", "A suit", "LEGAL_RELEASE", ":634000", ":753100");
    lacks(heard[1], id_of(north), "North Recovery", "walrus", "porpoise", ":123400", "1,234.00",
          ":24680", ":61616", "616.16", "narwhal", "Bo Tools");
}

static void two_agencies_use_one_reference(void **state)
{
    static const char check[] = "'case': 'D-1', 'amount_minor': %d, 'ref': '%s'";

    (void)state;
    start_creditor();
    does(north, &tl_op_guest_pay, check, 61357, "881");
    tally("pay D-1 7.00 --ref 882");
    tally("placement recall D-1");
    place_with(south, "D-1");
    same(fields(does(south, &tl_op_guest_pay, check, 61357, "881"),
                "entries.0.outcome entries.0.ref"),
         "recorded 881");
    same(outcome(does(south, &tl_op_guest_pay, check, 61357, "881")), "unchanged");
    same(outcome(does(south, &tl_op_guest_pay, check, 2000, "882")), "recorded");
    same(
        fields(uploads(
                   north, &tl_op_guest_payments, "",
                   "Account,Date,Amount,Ref\nD-1,2070-06-02,1.00,882\nD-1,2070-06-02,613.57,881\n"),
               "recorded known"),
        "1 1");
    does(south, &tl_op_guest_pay_reverse, "'case': 'D-1', 'reason': 'error', 'payment': '881'");
    same(list(at(does(north, &tl_op_guest_account, "'case': 'D-1'"), "payments"),
              "payment amount_minor"),
         "881 61357; - 700; 882 100");
    has(text(tries(south, &tl_op_guest_pay, check, 1, "078-05-1120"), "error"), "social security");

    /* A slip of the first ends the second's placement.  It is doubted by the first's last balance.
     */
    has(text(tries(north, &tl_op_guest_pay, check, 9999900, "slip"), ""),
        "8,379.43 USD that was owed when the account left you");
    same(accounts(south, "state"), "paid");
    does(north, &tl_op_guest_pay_reverse, "'case': 'D-1', 'reason': 'error', 'payment': 'slip'");
    same(accounts(south, "state"), "closed");
}

static const char *court(const char *step)
{
    does(south, &tl_op_guest_suit_record, "'case': 'D-1', 'step': %s", step);
    return fields(does(south, &tl_op_guest_account, "'case': 'D-1'"),
                  "suit suit_deadline_on balance_minor");
}

static void a_law_firm_records_its_suit(void **state)
{
    const char *garnished = "'garnishment', 'amount_minor': 10000, 'ref': 'g-1'";

    (void)state;
    start_creditor();
    does(north, &tl_op_guest_pay, "'case': 'D-1', 'amount_minor': 10000, 'ref': 'g-1'");
    same(text(tries(north, &tl_op_guest_suit_record, "'case': 'D-1', 'step': 'filed'"), "status"),
         tl_status_name(TL_ERR_DENIED));
    tally("placement recall D-1");
    place_with(south, "D-1");
    does(south, &tl_op_guest_ask, "'case': 'D-1', 'kind': 'suit', 'until': '2070-12-31'");
    tally("placement answer %s approve", text(tally("placement requests"), "requests.0.request"));
    same(court("'filed'"), "filed 2070-08-31 890000");
    court("'served'");
    same(court("'hearing', 'day': '2070-06-10'"), "filed 2070-06-10 890000");
    has(list(at(asks(south, &tl_op_guest_summary), "needs"), "kind number text"),
        "court D-1 Attend the hearing", "Jun 10, 2070");
    same(court("'judgment', 'amount_minor': 800000, 'costs_minor': 25000, 'day': '2080-06-02'"),
         "judged 2080-06-02 825000");
    same(court(garnished), "judged 2080-06-02 815000");
    same(court(garnished), "judged 2080-06-02 815000");
    same(text(tries(south, &tl_op_guest_suit_record,
                    "'case': 'D-1', 'step': 'garnishment', 'amount_minor': 10000"),
              "field"),
         "again");
    same(text(tally("suit D-1"), "garnished_minor"), "10000");
    check_unknown(south, "D-2");
    lacks(text(does(north, &tl_op_guest_account, "'case': 'D-1'"), ""), "udgment", "suit");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_client_uploads_placements),
        MEMBER_TEST(a_consumer_file_keeps_what_a_notice_needs),
        MEMBER_TEST(a_long_file_is_placed_in_parts),
        MEMBER_TEST(a_client_answers_its_agency),
        MEMBER_TEST(a_request_is_checked_as_its_approval_will_be),
        MEMBER_TEST(a_row_with_a_known_number_keeps_the_debtor),
        MEMBER_TEST(a_client_learns_whom_to_call),
        MEMBER_TEST(both_sides_are_asked_about_one_check),
        MEMBER_TEST(two_clients_agree_on_their_months),
        MEMBER_TEST(a_gross_client_gets_the_whole_check_once_it_clears),
        MEMBER_TEST(each_month_proves_its_own_commission),
        MEMBER_TEST(a_guest_gets_only_its_statements_in_each_currency),
        MEMBER_TEST(a_changed_file_or_history_shows),
        MEMBER_TEST(an_agency_works_its_placements),
        MEMBER_TEST(two_agencies_hold_one_debt_in_turn),
        MEMBER_TEST(two_agencies_use_one_reference),
        MEMBER_TEST(a_law_firm_records_its_suit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
