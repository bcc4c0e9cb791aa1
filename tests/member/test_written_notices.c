/* A consumer gets each agreement in writing once, and no charge or debit comes without its notice.
 * TALLY_SEED repeats a run, and TALLY_CASES sets the number of random histories. */
#include "carding.h"
#include "debiting.h"

#include "dry_run/rules.h"
#include "office_settings/changes.h"
#include "pipeline/state_debt.h"
#include "records/restores.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/case_timeline.h"
#include "tl/file.h"

#include <stdlib.h>
#include <time.h>

#define COLLECTOR "debt_buyer,creditor,admin"
#define LETTERS   "letters: {folder: letters, format: csv, mailed: at-once}"

/* ---- the office ---- */

static void set_sending(const char *letters, const char *smtp)
{
    write_file(MEMBER "/send.yaml",
               format("live: true\ntime_zone: UTC\nsurge: 0\n"
                      "sender: {name: Acme, address: \"12 Mill Road, Albany, NY 12207\"}\n"
                      "email: {from: billing@example.com, smtp: \"maildir:%s\","
                      " mailbox: \"maildir:replies\"}\n%s\n",
                      smtp, letters));
}

static void start(const char *roles)
{
    debiting_start(roles);
    carding_start();
    EACH (folder, table("tmp; new; cur", "name"))
        assert_int_equal(
            tl_dir_make(format(MEMBER "/replies/%s", text(folder, "name")), TL_FILE_SECRET, NULL),
            TL_OK);
    set_sending(LETTERS, "sent");
    on_closed("06-02");
}

static void put(const char *name, const char *field, const char *value)
{
    tally("vault put %s --add --field '%s=%s'", name, field, value);
}

/* Each owes 300.00, and has had its validation notice. */
static void open_debts(const char *names)
{
    EACH (row, table(names, "name")) {
        const char *name = text(row, "name");

        debts(format("%s 30000", name), (struct debt_kind){0});
        put(name, "email", format("%s@example.org", name));
        put(name, "phone", "+12545550100");
        tally("submit VALIDATION_NOTICE --case %s --date %s --set itemised_by=transaction --set"
              " itemised_on=2070-05-01 --set itemised_minor=30000 --set now_minor=30000 --set"
              " channel=letter --set marks=disclosed",
              name, today());
    }
}

static void consent(const char *name)
{
    tally("submit CONSENT --case %s --date %s --set scope=email", name, today());
}

static void add_joint_debtor(const char *name)
{
    tally("submit JOINT_DEBTOR --case %s --date %s --set ecoa=2 --set subject=%s", name, today(),
          "00000000000000000000000000000000000000000000000000000000000000aa");
    put(name, "joint_name", "Jo Partner");
}

/* The sender runs at noon in Texas, and the portal's chores before and after. */
static void run_day(const char *day)
{
    on_closed(day);
    go(today(), 16);
    follow_cards();
    go(today(), 17);
    tally_exits(ANY_EXIT, "send");
    go(today(), 18);
    follow_cards();
}

static void run_days(const char *through)
{
    while (strcmp(today() + 5, through) < 0)
        run_day(days_after(today(), 1) + 5);
}

static const struct tl_json *sent(const char *name, const char *step)
{
    return where(where(tally("send log %s", name), "step", step), "state", "sent");
}

static const char *words(const struct tl_json *message)
{
    const char *all = tally_prints(0, "send show %s", text(message, "id"));

    while (strchr(all, '\n') != NULL)
        all = replace(all, "\n", " ");
    return all;
}

static const char *history(const char *name, const char *type)
{
    return list(where(tally("case history %s", name), "type", type), "type");
}

/* ---- confirmations ---- */

static void each_agreement_is_confirmed_once_to_each_debtor(void **state)
{
    (void)state;
    start(COLLECTOR);
    open_debts("OLD; A; B; S");
    plan("OLD", 3, "07-10", "");
    consent("A");
    add_joint_debtor("A");
    put("B", "language", "es");
    run_day("06-03");
    plan("A", 3, "07-10", "");
    plan("B", 2, "07-10", "");
    authorize("B", "");
    tally("settle S 200.00 2070-07-20");
    run_days("06-06");
    none(sent("OLD", "agreement"));
    same(sorted(sent("A", "agreement"), "channel"), "email; letter");
    has(words(find(sent("A", "agreement"), "channel", "email")), "September 10, 2070", "$100.00",
        "as agreed on June 3, 2070");
    has(words(find(sent("A", "agreement"), "channel", "letter")), "Jo Partner", "$300.00");
    has(words(only(sent("B", "agreement"))), "10 de agosto de 2070", "$150.00");
    has(words(only(sent("B", "authorization"))), "terminada en 0066", "Cómo suspender");
    has(words(only(sent("S", "agreement"))), "settlement", "$200.00", "July 20, 2070");
    same(history("A", "VIOLATION"), "");

    tally("plan end A");
    plan("A", 2, "07-15", "");
    run_days("06-09");
    same_number(count(sent("A", "agreement")), 4);
}

static void live_in(const char *name, const char *state, const char *zip)
{
    put(name, "state", state);
    put(name, "zip", zip);
}

static void set_license(const char *area)
{
    tally("license set %s --number L-7 --from 2070-01-01 --no-expiry --contact Robin --phone "
          "212-555-0100 --address Box-9",
          area);
}

static const char *call_script(const char *name)
{
    const struct tl_standing_request request = {.name.name = name, .purpose = "test"};
    struct tl_sink *sink = tl_sink_tree();
    const struct tl_json *script;
    const char *said;

    assert_int_equal(tl_case_standing(member_workspace(), &request, sink, &(struct tl_why){0}),
                     TL_OK);
    script = tl_json_get(tl_sink_tree_value(sink), "script");
    said = format("%s %s", text(script, "opening"), text(script, "state_words"));
    tl_sink_free(sink);
    return said;
}

static void new_york_city_gets_the_debts_facts_and_email_only_by_written_consent(void **state)
{
    (void)state;
    start(COLLECTOR);
    set_license("NYC");
    open_debts("ORAL; WRITTEN; UNNAMED");
    EACH (row, table("ORAL by_phone; WRITTEN online; UNNAMED online", "name how")) {
        const char *name = text(row, "name");

        live_in(name, "NY", "11201");
        if (strcmp(name, "UNNAMED") != 0)
            put(name, "original_creditor", "Empire Card");
        tally("person consent %s %s@example.org email --how %s", name, name, text(row, "how"));
    }
    run_day("06-03");
    plan("ORAL", 3, "07-10", "");
    plan("WRITTEN", 3, "07-10", "");
    run_days("06-06");
    same(list(sent("ORAL", "agreement"), "channel"), "letter");
    same(list(sent("WRITTEN", "agreement"), "channel"), "email");
    has(words(only(sent("WRITTEN", "agreement"))), "balance $300.00, original creditor Empire Card",
        "1 Elm St, Waco, NY 11201", "responsible for it: Robin", "mail payments to Box-9");
    has(call_script("ORAL"), "is a debt collector",
        "balance $300.00, original creditor Empire Card");
}

static bool has_moved(const char *name)
{
    struct tl_due due = {.leaf = 0};
    struct tl_casebook *book;
    struct tl_why why = {0};

    assert_int_equal(tl_workspace_case(member_workspace(), &(struct tl_case_name){.name = name},
                                       &due.case_id, &why),
                     TL_OK);
    assert_int_equal(tl_workspace_book(member_workspace(), &book, &why), TL_OK);
    return tl_state_debt_moved(book, &due);
}

static void a_move_to_california_brings_its_first_notice(void **state)
{
    (void)state;
    start(COLLECTOR);
    set_license("CA");
    open_debts("STAYS; READDRESSED; MOVED");
    live_in("READDRESSED", "CA", "93721");
    live_in("MOVED", "CA", "93721");
    tally("person moved MOVED CA");
    run_day("06-03");
    EACH (row, table("STAYS; READDRESSED; MOVED", "name"))
        plan(text(row, "name"), 3, "07-10", "");
    run_days("06-06");
    lacks(words(only(sent("STAYS", "agreement"))), "Rosenthal");
    has(words(only(sent("READDRESSED", "agreement"))), "Rosenthal");
    assert_true(has_moved("MOVED") && !has_moved("STAYS"));
}

static void a_payoff_is_confirmed_once_the_money_has_cleared(void **state)
{
    (void)state;
    start(COLLECTOR);
    open_debts("P; R; S");
    consent("P");
    run_day("06-03");
    tally("settle S 200.00 2070-07-20");
    tally("pay P 300.00");
    tally("pay S 200.00");
    tally("pay R 300.00 --ref check-1");
    run_day("06-10");
    tally("pay reverse R --ref check-1 --reason bounced");
    run_day("06-16");
    none(sent("P", "paid_in_full"));
    run_days("06-19");
    same(list(sent("P", "paid_in_full"), "channel"), "letter");
    has(words(only(sent("P", "paid_in_full"))), "paid in full on June 3, 2070");
    has(words(only(sent("S", "paid_in_full"))), "settled in full");
    none(sent("R", "paid_in_full"));
    same(history("P", "VIOLATION"), "");
}

static void a_creditor_confirms_only_arrangements_and_a_restore_repeats_nothing(void **state)
{
    struct tl_records *records;

    (void)state;
    start(NULL);
    debts("A 30000; P 30000", (struct debt_kind){0});
    debts("B 30000", (struct debt_kind){.debt_class = "commercial"});
    run_day("06-03");
    plan("A", 2, "06-04", "");
    plan("B", 2, "07-10", "");
    tally("pay P 300.00");
    run_day("06-04");
    lacks(words(only(sent("A", "agreement"))), "debt collector");
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_db_script(records->db, "DELETE FROM given_mark");
    assert_int_equal(tl_restores_add(records, NULL), TL_OK);
    tally("send start");
    run_day("06-05");
    tally("pay A 300.00");
    run_day("06-19");
    same(sorted(tally("send log A"), "step"), "agreement; paid_in_full");
    none(tally("send log B"));
    none(tally("send log P"));
}

/* ---- notices ---- */

static void a_charge_and_a_debit_wait_for_a_late_notice_and_break_no_plan(void **state)
{
    (void)state;
    start(COLLECTOR);
    open_debts("C; D");
    set_sending("", "sent");
    add_joint_debtor("C");
    add_joint_debtor("D");
    tally("plan C --installments 2 --first 2070-06-16 --grace 0");
    tally("plan D --installments 2 --first 2070-06-16 --grace 0");
    authorize("D", "--holder 'Jo Partner'");
    authorize_card("C", 1);
    run_day("06-02");
    run_day("06-10");
    run_day("06-13");
    run_day("06-16");
    run_day("06-20");
    none(card_charges());
    collect("06-23", "");
    has(list(where(tally("send waiting"), "kind", "charge_notice"), "number reason"), "C ",
        "letters are not set up");
    has(list(where(tally("send waiting"), "kind", "debit_notice"), "number"), "D");

    set_sending(LETTERS, "sent");
    run_day("06-23");
    has(words(only(sent("C", "charge_notice"))), "Jo Partner", "$150.00 on June 26, 2070");
    has(words(only(sent("C", "authorization"))), "To: Jo Partner", "I authorize Acme");
    has(words(only(sent("D", "debit_notice"))), "To: Jo Partner");
    run_day("06-24");
    collect("06-25", "D 15000");
    run_days("06-27");
    collect("06-30", "");
    run_days("07-01");
    same(list(card_charges(), "number day minor"), "C 2070-06-26 15000");
    owed("C 15000; D 15000");
    same(history("C", "PLAN_BROKEN"), "");
    same(history("D", "PLAN_BROKEN"), "");
}

static void the_outbox_has_the_notices_of_coming_charges_and_debits(void **state)
{
    const struct tl_send_rules rules = {.reminders = {TL_WAY_EMAIL},
                                        .reminder_count = 1,
                                        .letters = true,
                                        .from_min = 9 * 60,
                                        .to_min = 19 * 60,
                                        .weekdays = 0x1f};
    const struct tl_json *shown;

    (void)state;
    start(COLLECTOR);
    open_debts("C; D");
    tl_settings_copy_keep(&member_workspace()->records, TL_COPY_SENDING,
                          kept(TL_OBJECT(TL_TREE("sender", TL_OBJECT(TL_STR("name", "Acme"))),
                                         TL_TREE("rules", tl_send_rules_copy(&rules)))));
    tally("plan C --installments 2 --first 2070-06-20 --grace 0");
    tally("plan D --installments 2 --first 2070-06-20 --grace 0");
    authorize("D", "");
    authorize_card("C", 0);
    run_days("06-05");
    shown = having(tally("outbox"), "step", "_notice");
    has(list(shown, "number step"), "C charge_notice", "D debit_notice");
    EACH (row, shown)
        none(sent(text(row, "number"), text(row, "step")));
    for (int day = 6; day <= 12; day++) {
        run_day(format("06-%02d", day));
        EACH (row, shown)
            same_number(count(sent(text(row, "number"), text(row, "step"))),
                        strcmp(text(row, "on"), today()) <= 0);
    }
}

static void staff_stop_a_card_even_after_its_notice(void **state)
{
    (void)state;
    start(COLLECTOR);
    open_debts("C1; C2");
    EACH (row, table("C1; C2", "name")) {
        plan(text(row, "name"), 2, "06-16", "");
        authorize_card(text(row, "name"), 0);
    }
    run_day("06-02");
    run_day("06-10");
    (void)only(sent("C1", "charge_notice"));
    (void)perform(&tl_op_autopay_stop, "{'case': 'C1'}");
    run_day("06-16");
    run_day("06-17");
    same(list(card_charges(), "number minor"), "C2 15000");
}

#define CONFIRMED_LETTERS "letters: {folder: letters, format: csv, mailed: confirm}"

/* Takes the outdated letters out of every batch that waits. */
static const char *pulled(void)
{
    const char *all = "";

    EACH (batch, where(tally("send status"), "topic", "letters"))
        append(all, "%s", sorted(tally("send pull %s", text(batch, "batch")), "number reason"));
    return all;
}

static void a_waiting_letter_announces_no_payment_that_was_stopped(void **state)
{
    (void)state;
    start(COLLECTOR);
    open_debts("C; D; KEPT");
    EACH (row, table("C; D; KEPT", "name"))
        plan(text(row, "name"), 2, "06-16", "");
    authorize_card("C", 0);
    authorize("D", "");
    authorize("KEPT", "");
    run_day("06-02");
    set_sending(CONFIRMED_LETTERS, "sent");
    run_day("06-10");
    same(pulled(), "");
    on_closed("06-11");
    (void)perform(&tl_op_autopay_stop, "{'case': 'C'}");
    tally("debit revoke D");
    same(pulled(), "C the automatic payment was stopped or has changed; "
                   "D the automatic payment was stopped or has changed");
}

static void a_waiting_letter_confirms_no_plan_that_has_ended(void **state)
{
    (void)state;
    start(COLLECTOR);
    open_debts("E; KEPT");
    run_day("06-03");
    plan("E", 2, "06-16", "");
    plan("KEPT", 2, "06-16", "");
    set_sending(CONFIRMED_LETTERS, "sent");
    run_day("06-04");
    tally("plan end E");
    same(pulled(), "E the plan or settlement has ended");
}

/* ---- random histories ---- */

static uint64_t seed;

static unsigned roll(unsigned below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(seed >> 33) % below;
}

static uint64_t setting(const char *name, uint64_t otherwise)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? strtoull(value, NULL, 10) : otherwise;
}

/* Counts those after one day, through another.  Juneteenth is the only holiday of a history. */
static int business_days(const char *from, const char *through)
{
    int32_t days[3];
    int found = 0;

    assert_true(tl_date_parse(tl_bytes_str(from), &days[0]));
    assert_true(tl_date_parse(tl_bytes_str(through), &days[1]));
    assert_true(tl_date_parse(tl_bytes_str("2070-06-19"), &days[2]));
    for (int32_t day = days[0] + 1; day <= days[1]; day++)
        found += tl_weekday(day) < 5 && day != days[2];
    return found;
}

/* The first payment is over five days away, so each needs a notice. */
static void agree(const char *name)
{
    tally_exits(ANY_EXIT, "plan %s --installments %u --every week --first %s --grace %u", name,
                3 + roll(3), days_after(today(), 6 + (int)roll(10)), roll(4));
    if (net_of(find(tally("query"), "number", name)) < 1000)
        return;
    if (name[0] == 'C')
        authorize_card(name, 0);
    else if (strstr(tally_prints(0, "debit list %s", name), "sent") == NULL)
        authorize(name, "");
}

static void change_something(const char *name)
{
    switch (roll(7)) {
    case 0:
        consent(name);
        break;
    case 1:
        tally_exits(ANY_EXIT, "submit OPT_OUT --case %s --date %s --set channel=email", name,
                    today());
        break;
    case 2:
        put(name, "email", format("%s%u@example.org", name, roll(100)));
        break;
    case 3:
        put(name, "street", format("%u Oak St", 1 + roll(900)));
        break;
    case 4:
        tally_exits(ANY_EXIT, "pay %s %u.00 --ref r%u", name, 5 + roll(40), roll(1000000));
        break;
    case 5:
        tally_exits(ANY_EXIT, "plan end %s", name);
        agree(name);
        break;
    default: /* no email can be delivered below a file */
        set_sending(roll(2) == 0 ? "" : LETTERS, roll(2) == 0 ? "send.yaml/sent" : "sent");
    }
}

/* It uses the notice up, so that one does not serve two payments. */
static void expect_notice(struct tl_json *used, const struct tl_json *taken, const char *step,
                          const char *day)
{
    const char *name = text(taken, "number");

    EACH (message, sent(name, step)) {
        const int ahead = business_days(text(message, "day"), day);
        const char *stated = strstr(words(message), step[0] == 'c' ? "charge $" : "debit $");

        if (ahead < 3 || ahead > 10 || tl_json_get(used, text(message, "id")) != NULL ||
            strtod(strchr(stated, '$') + 1, NULL) * 100 + 0.5 < (double)number(taken, "minor"))
            continue;
        tl_json_set(used, text(message, "id"), tl_json_bool(true));
        return;
    }
    expect(false, "%s paid %s on %s without a notice; notices: %s", name, text(taken, "minor"), day,
           list(sent(name, step), "day channel"));
}

static void run_history(void)
{
    static const char *const names[] = {"C1", "C2", "C3", "D1", "D2"};
    struct tl_json *debits = kept(tl_json_array());
    struct tl_json *used = kept(tl_json_object());

    start(COLLECTOR);
    open_debts("C1; C2; C3; D1; D2");
    for (size_t i = 0; i < 5; i++)
        agree(names[i]);
    for (run_day("06-02"); strcmp(today(), "2070-06-30") < 0;) {
        const struct tl_json *run;

        if (roll(2) == 0)
            change_something(names[roll(5)]);
        run_day(days_after(today(), 1) + 5);
        run = tally_exits(ANY_EXIT, "bank debit --out outbox");
        EACH (debit, at(run, "debits"))
            if (count(where(debits, "id", text(debit, "id"))) == 0)
                tl_json_add(debits, tl_json_keep(debit));
    }
    EACH (charge, card_charges())
        expect_notice(used, charge, "charge_notice", text(charge, "day"));
    EACH (debit, debits)
        expect_notice(used,
                      parse(format("{\"number\": \"%s\", \"minor\": %s}", text(debit, "number"),
                                   text(debit, "amount_minor"))),
                      "debit_notice", text(debit, "settle_on"));
    print_message("%zu charges, %zu debits\n", count(card_charges()), count(debits));
}

static void no_charge_or_debit_comes_without_its_notice(void **state)
{
    const uint64_t first = setting("TALLY_SEED", 1);
    const uint64_t histories = setting("TALLY_CASES", 1);

    for (uint64_t i = 0; i < histories; i++) {
        if (i > 0)
            (void)member_teardown(state);
        seed = first + i;
        print_message("seed %" PRIu64 "\n", seed);
        run_history();
    }
}

/* ---- what stops an agreement ---- */

static void refused(const char *line, const char *reason)
{
    has(text(tally_exits(ANY_EXIT, "%s", line), ""), reason);
}

/* A consumer's debt of 300.00 that fell due on that day. */
static void open_in(const char *name, const char *place, const char *due_on)
{
    write_file("placed.yaml",
               "format: 1\nname: placed\ncase: {column: number}\n"
               "date: {column: date, format: \"%Y-%m-%d\"}\nref: {column: number}\n"
               "event: open\nmoney: minor\ncalendar: none\nvault: {name: {column: number}}\n"
               "events:\n  open:\n    - entry: AGREEMENT\n"
               "      body: {debt_class: consumer, jurisdiction: {column: place}, currency: USD,\n"
               "             policy: plain, opened_on: {column: date}, due_on: {column: date},\n"
               "             principal_minor: {column: amount}}\n");
    tally("import %s --map placed.yaml",
          write_file(format("%s.csv", name),
                     format("number,date,place,amount\n%s,%s,%s,30000\n", name, due_on, place)));
}

static void a_collector_agrees_on_nothing_under_a_dispute_or_an_unknown_limit(void **state)
{
    static const char *const lines[] = {"plan %s --installments 2 --first 2070-07-10",
                                        "settle %s 250.00 2070-08-20",
                                        "promise %s 50.00 2070-07-10", "debit script %s"};

    (void)state;
    start(COLLECTOR);
    open_debts("D; P");
    open_in("OLD", "US-PR", "2063-01-01");
    plan("P", 2, "07-10", "");
    tally("dispute D");
    tally("dispute P");
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        refused(replace(lines[i], "%s", "D"), "is disputed");
        refused(replace(lines[i], "%s", "OLD"), "set the time limit");
    }
    type_in(ROUTING " 7700123\n");
    refused("debit authorize P", "is disputed");
    tally("time-limit OLD 2073-01-01");
    plan("OLD", 2, "07-10", "");
}

static void new_york_wants_a_disputed_charge_off_substantiated(void **state)
{
    (void)state;
    start(COLLECTOR);
    EACH (row, table("CITY US-NY-NY; STATE US-NY; OTHER US-XX; FRESH US-NY", "name place")) {
        const char *name = text(row, "name");

        open_in(name, text(row, "place"), "2070-05-01");
        if (strcmp(name, "FRESH") != 0)
            tally("submit CHARGE_OFF --case %s --date %s", name, today());
        tally("dispute %s", name);
    }
    same(sorted(where(tally("work --kind dispute_answer"), "deadline_on", "2070-08-01"), "number"),
         "CITY; STATE");
    refused("dispute resolve CITY rejected", "23 NYCRR 1.4");
    tally("dispute resolve OTHER rejected");
    tally("dispute verify CITY");
    same(list(where(tally("work --kind dispute_answer"), "deadline_on", "2070-08-01"), "number"),
         "STATE");
}

static void a_phone_authorization_is_copied_and_its_stop_names_the_debit(void **state)
{
    (void)state;
    start(COLLECTOR);
    open_debts("A; S");
    run_day("06-03");
    has(text(tally_exits(ANY_EXIT, "settle S 250.00 2070-06-10"), ""), "choose 2070-07-");
    plan("A", 2, "06-23", "");
    authorize("A", "--type tel --recording R-1");
    run_days("06-05");
    has(words(only(sent("A", "authorization"))), "2 in all", "June 23, 2070", "July 23, 2070");
    run_day("06-16");
    collect("06-20", "A 15000");
    tally_prints(0, "debit revoke A");
    has(said(), "already in a file", "150.00", "2070-06-23");
}

/* ---- a plan for several debts ---- */

/* The rows are those of debts(), and share a customer number. */
static void start_shared_plan(const char *rows)
{
    start(NULL);
    set_sending(LETTERS "\nportal: https://pay.example.com", "sent");
    debts(rows, (struct debt_kind){.customer = "K"});
    EACH (row, table(rows, "number minor name")) {
        put(text(row, "number"), "email", "kim@example.org");
        consent(text(row, "number"));
    }
    run_day("06-03");
    tally("plan K --installments 3 --first 2070-06-16 --grace 5");
}

static const struct tl_json *sent_on_plan(const char *step)
{
    none(sent("B", step));
    none(sent("C", step));
    return sent("A", step);
}

static void a_consumers_plan_is_confirmed_and_announced_as_one(void **state)
{
    (void)state;
    start_shared_plan("A 40000 Kim Lee; B 50000 Kim Lee; C 60000 Kim Lee");
    run_days("06-13");
    has(words(only(sent_on_plan("agreement"))), "other accounts in your plan", "$500.00",
        "$1,500.00");
    lacks(words(only(sent_on_plan("agreement"))), "$133", "$400.00");
    has(words(only(sent_on_plan("plan_notice"))), "the plan that includes", "$500.00");
    run_days("06-19");
    same_number(count(sent_on_plan("plan_notice")), 2);
    has(words(only(where(sent_on_plan("plan_notice"), "day", "2070-06-17"))), "not received",
        "$500.00");
    run_days("06-25");
    same_number(count(sent_on_plan("plan_notice")), 3);
}

static void two_people_with_one_customer_number_hear_only_of_their_own_debt(void **state)
{
    (void)state;
    start_shared_plan("A 30000 Kim Lee; B 60000 Pat Roe");
    run_days("06-13");
    EACH (row, table("A $100.00; B $200.00", "number share")) {
        has(words(only(sent(text(row, "number"), "agreement"))), text(row, "share"));
        has(words(only(sent(text(row, "number"), "plan_notice"))), text(row, "share"));
        lacks(words(only(sent(text(row, "number"), "plan_notice"))), "other accounts", "$300.00");
    }
}

static void one_notice_says_what_the_cards_of_a_plan_take(void **state)
{
    (void)state;
    start_shared_plan("A 40000 Kim Lee; B 50000 Kim Lee; C 60000 Kim Lee");
    authorize_card_alone("B");
    authorize_card_alone("C");
    run_days("06-17");
    has(words(only(sent_on_plan("plan_notice"))), "is $500.00", "take $366.6", "in parts",
        "pay the rest");
    has(words(only(sent_on_plan("plan_notice"))),
        format("$366.%02d", (int)(sum(card_charges(), "minor") - 36600)));
}

static void a_notice_counts_only_the_own_shares_of_separate_debits(void **state)
{
    (void)state;
    start_shared_plan("A 30000 Kim Lee; B 60000 Kim Lee");
    EACH (row, table("A 5000; B 30000", "number minor"))
        tally("submit AUTOPAY_AUTHORISE --case %s --date %s --ref own-%s --set amount_minor=%s",
              text(row, "number"), today(), text(row, "number"), text(row, "minor"));
    run_days("06-13");
    has(words(only(sent("A", "plan_notice"))), "is $300.00", "take $250.00", "pay the rest");
}

static void a_plans_declined_charges_have_one_notice(void **state)
{
    (void)state;
    start_shared_plan("A 40000 Kim Lee; B 50000 Kim Lee; C 60000 Kim Lee");
    EACH (row, table("A; B; C", "number"))
        authorize_card_alone(text(row, "number"));
    run_days("06-15");
    has(words(only(sent_on_plan("plan_notice"))), "take $500.00", "do not need to send");
    decline_cards();
    run_days("06-21");
    same_number(count(sent_on_plan("plan_notice")), 2);
    has(words(only(where(sent_on_plan("plan_notice"), "day", "2070-06-16"))), "$500.00",
        "was declined");
}

static void a_plans_card_has_one_copy_one_notice_and_one_decline(void **state)
{
    (void)state;
    start_shared_plan("A 40000 Kim Lee; B 50000 Kim Lee; C 60000 Kim Lee");
    authorize_card("B", 0);
    run_days("06-15");
    has(words(only(sent_on_plan("authorization"))), "the plan that includes", "than $500.00");
    has(words(only(sent_on_plan("plan_notice"))), "take $500.00", "do not need to send");
    lacks(words(only(sent_on_plan("plan_notice"))), "in parts");
    decline_cards();
    run_days("06-18");
    has(words(only(where(sent_on_plan("plan_notice"), "day", "2070-06-16"))), "$500.00",
        "was declined");
    same_number(count(sent_on_plan("plan_notice")), 2);
}

static void a_plans_debit_has_one_copy_one_notice_and_one_return(void **state)
{
    const struct tl_json *debit;

    (void)state;
    start_shared_plan("A 40000 Kim Lee; B 50000 Kim Lee; C 60000 Kim Lee");
    authorize("C", "");
    run_days("06-12");
    has(words(only(sent_on_plan("authorization"))), "the plan that includes", "than $500.00");
    has(words(only(sent_on_plan("plan_notice"))), "take $500.00", "do not need to send");
    lacks(words(only(sent_on_plan("plan_notice"))), "in parts");
    debit = tl_json_get(collect("06-13", "A+B+C 50000"), "A+B+C");
    on("06-17");
    bank_file(returns(ANSWER(debit, "R01")));
    run_days("06-19");
    has(words(only(sent_on_plan("payment_failed"))), "$500.00", "the plan that includes");
}

static void a_collector_announces_a_plans_charge_once(void **state)
{
    (void)state;
    start(COLLECTOR);
    debts("A 40000 Kim Lee; B 20000 Kim Lee", (struct debt_kind){.customer = "K"});
    run_days("06-04");
    tally("plan K --installments 2 --first 2070-06-20 --grace 5");
    authorize_card("B", 0);
    run_days("06-21");
    none(sent("B", "charge_notice"));
    has(words(only(sent("A", "charge_notice"))), "$300.00 on June 20", "the plan that includes");
    same(list(card_charges(), "day minor"), "2070-06-20 30000");
}

static void a_released_debt_brings_no_second_notice_of_a_charge(void **state)
{
    (void)state;
    start(COLLECTOR);
    debts("A 40000 Kim Lee; B 20000 Kim Lee", (struct debt_kind){.customer = "K"});
    run_day("06-04");
    tally("plan K --installments 2 --first 2070-06-20 --grace 20");
    authorize_card("B", 0);
    run_day("06-05");
    tally("hold A");
    run_day("06-12");
    run_day("06-20");
    (void)only(sent("B", "charge_notice"));
    tally("hold release A");
    run_day("06-23");
    none(sent("A", "charge_notice"));
    same(list(card_charges(), "day minor"), "2070-06-20 10000");
    has(text(tally("send show %s", text(only(tally("send replies")), "id")), ""), "only in part");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(each_agreement_is_confirmed_once_to_each_debtor),
        MEMBER_TEST(new_york_city_gets_the_debts_facts_and_email_only_by_written_consent),
        MEMBER_TEST(a_move_to_california_brings_its_first_notice),
        MEMBER_TEST(a_payoff_is_confirmed_once_the_money_has_cleared),
        MEMBER_TEST(a_creditor_confirms_only_arrangements_and_a_restore_repeats_nothing),
        MEMBER_TEST(a_charge_and_a_debit_wait_for_a_late_notice_and_break_no_plan),
        MEMBER_TEST(the_outbox_has_the_notices_of_coming_charges_and_debits),
        MEMBER_TEST(staff_stop_a_card_even_after_its_notice),
        MEMBER_TEST(a_waiting_letter_announces_no_payment_that_was_stopped),
        MEMBER_TEST(a_waiting_letter_confirms_no_plan_that_has_ended),
        MEMBER_TEST(a_collector_agrees_on_nothing_under_a_dispute_or_an_unknown_limit),
        MEMBER_TEST(new_york_wants_a_disputed_charge_off_substantiated),
        MEMBER_TEST(a_phone_authorization_is_copied_and_its_stop_names_the_debit),
        MEMBER_TEST(a_consumers_plan_is_confirmed_and_announced_as_one),
        MEMBER_TEST(two_people_with_one_customer_number_hear_only_of_their_own_debt),
        MEMBER_TEST(one_notice_says_what_the_cards_of_a_plan_take),
        MEMBER_TEST(a_notice_counts_only_the_own_shares_of_separate_debits),
        MEMBER_TEST(a_plans_declined_charges_have_one_notice),
        MEMBER_TEST(a_plans_card_has_one_copy_one_notice_and_one_decline),
        MEMBER_TEST(a_plans_debit_has_one_copy_one_notice_and_one_return),
        MEMBER_TEST(a_collector_announces_a_plans_charge_once),
        MEMBER_TEST(a_released_debt_brings_no_second_notice_of_a_charge),
        MEMBER_TEST(no_charge_or_debit_comes_without_its_notice)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
