/* Raises each cause of gate.def against each automatic act.  Exactly the acts of its row wait, and
 * only within its scope; staff see the hold; and each act happens once when the cause ends.
 *
 * A run takes TALLY_CASES of the means to raise a cause, evenly spread from the one at TALLY_SEED.
 * A cause's code in TALLY_CAUSE takes only its means. */
#include "carding.h"
#include "debiting.h"
#include "fake_books.h"
#include "replace.h"
#include "sending.h"

#include "base/today.h"
#include "gate/deductions.h"
#include "gate/shipping.h"
#include "http/outside_dates.h"
#include "records/books_reading.h"
#include "records/channel_holds.h"
#include "records/connections.h"
#include "records/gate_holds.h"
#include "records/messages.h"
#include "records/restores.h"
#include "workspace/inside.h"

#include "tl/offers.h"
#include "tl/worklist.h"
#include "tl/write_off.h"

#include <inttypes.h>
#include <stdlib.h>

#define SAMPLE      3
#define DAY_S       INT64_C(86400)
#define ACTING_DAY  8 /* a Tuesday */
#define FAILED_FILE MEMBER "/in/failed/bank/june.csv"
#define LENGTH(all) (sizeof(all) / sizeof((all)[0]))

/* ---- what should be so, apart from gate.def ---- */

enum {
    ASK = TL_GATE_ASK,
    TAKE = TL_GATE_TAKE,
    ESCALATE = TL_GATE_ESCALATE,
    AGREE = TL_GATE_AGREE,
    WRITE = TL_GATE_WRITE,
    NOTIFY = TL_GATE_NOTIFY,
    SEND = TL_GATE_SEND,
    CLOSE = TL_GATE_CLOSE,
    CONFIRM = TL_GATE_CONFIRM,
    ALL = ASK | TAKE | ESCALATE | CONFIRM | AGREE | WRITE | NOTIFY
};

static const struct rule {
    const char *code;
    enum tl_cause_scope scope;
    uint32_t acts;
    bool own; /* each act finds it anew, so its row lists none */
} rules[] = {
    {"ledger_not_current", TL_SCOPE_MEMBER, ALL, false},
    {"old_rules", TL_SCOPE_MEMBER, ALL, false},
    {"records_restored", TL_SCOPE_MEMBER, ALL, false},
    {"not_shipped", TL_SCOPE_MEMBER, TAKE | ESCALATE, false},
    {"payments_missing", TL_SCOPE_SOURCE, ASK | TAKE | ESCALATE | CONFIRM | AGREE, false},
    {"source_old", TL_SCOPE_SOURCE, ASK | ESCALATE, false},
    {"replies_unread", TL_SCOPE_MEMBER, ASK, false},
    {"fact_waits", TL_SCOPE_CUSTOMER, ALL, false},
    {"reply_warns", TL_SCOPE_CUSTOMER, ASK | TAKE | ESCALATE | CONFIRM | AGREE, false},
    {"change_waits", TL_SCOPE_DEBT, ALL, false},
    {"invoice_unsent", TL_SCOPE_DEBT, ASK | ESCALATE | CONFIRM, false},
    {"record_unreadable", TL_SCOPE_DEBT, ALL, false},
    {"position_doubt", TL_SCOPE_CUSTOMER, ASK | TAKE | ESCALATE | CONFIRM | AGREE, false},
    {"person_in_doubt", TL_SCOPE_DEBT, ASK | TAKE | ESCALATE | CONFIRM | AGREE | NOTIFY, false},
    {"minor", TL_SCOPE_DEBT, ASK | TAKE | ESCALATE | CONFIRM | AGREE | NOTIFY, false},
    {"status_unknown", TL_SCOPE_DEBT, ASK | TAKE | ESCALATE | CONFIRM | AGREE | NOTIFY, false},
    {"books_question", TL_SCOPE_DEBT, ASK | TAKE | ESCALATE | CONFIRM | AGREE, false},
    {"books_doubt", TL_SCOPE_DEBT, ASK | ESCALATE | CONFIRM, false},
    {"wrong_fee", TL_SCOPE_DEBT, ASK | ESCALATE, false},
    {"fee_unannounced", TL_SCOPE_DEBT, CONFIRM, false},
    {"position_question", TL_SCOPE_DEBT, ASK | ESCALATE, false},
    {"deadline_unconfirmed", TL_SCOPE_DEBT, ASK | ESCALATE, false},
    {"deduction_open", TL_SCOPE_DEBT, ASK | TAKE | ESCALATE | CONFIRM, false},
    {"advice_differs", TL_SCOPE_DEBT, 0, false},
    {"deadline_waits", TL_SCOPE_DEBT, 0, false},
    {"tradeline_unknown", TL_SCOPE_DEBT, 0, false},
    {"person_question", TL_SCOPE_DEBT, 0, false},
    {"entry_denied", TL_SCOPE_DEBT, 0, true}, /* only the terms that were tried */
    {"offer_not_honored", TL_SCOPE_DEBT, ASK | TAKE | ESCALATE | CONFIRM | AGREE, false},
    {"below_minimum", TL_SCOPE_DEBT, ASK, true},
    {"clock_doubted", TL_SCOPE_MEMBER, ALL | CLOSE, false},
    {"all_stopped", TL_SCOPE_MEMBER, ALL | CLOSE, false},
    {"stopped", TL_SCOPE_MEMBER, SEND, false},
    {"cap", TL_SCOPE_MEMBER, SEND, false},
    {"surge", TL_SCOPE_MEMBER, SEND, false},
    {"caller_hold", TL_SCOPE_MEMBER, SEND, false},
    {"settings_differ", TL_SCOPE_MEMBER, SEND, false},
    {"day_open", TL_SCOPE_MEMBER, SEND, false},
    {"channel_fault", TL_SCOPE_CHANNEL, SEND, true}};

static const struct rule *rule_of(const char *code)
{
    for (size_t i = 0; i < LENGTH(rules); i++)
        if (strcmp(rules[i].code, code) == 0)
            return &rules[i];
    fail_at(__FILE__, __LINE__, "say here what the cause %s holds", code);
}

/* ---- the office ---- */

/* Each act has a debt for each of these, named by the act's letter and the digit.  The first three
 * are of the source "west". */
enum kin {
    IDLE = '0',     /* it has the cause, and nothing is due on it */
    SUBJECT = '1',  /* it has the cause */
    NEIGHBOR = '2', /* its customer also owes the idle debt */
    STRANGER = '3'
};

static struct {
    const struct tl_json *cases;
    struct tl_json *calls;
    const char *send_options;
    bool settings_differ;
    unsigned files;
} office;

static struct tl_records *records(void)
{
    struct tl_records *found;

    assert_int_equal(tl_workspace_records(member_workspace(), &found, NULL), TL_OK);
    return found;
}

static void sql(const char *script)
{
    struct tl_db *db = records()->db;
    struct tl_why why = {0};

    tl_db_script(db, script);
    expect(tl_db_status(db, &why) == TL_OK, "%s", why.text);
}

static const char *hex_of(const char *name)
{
    return text(find(office.cases, "number", name), "id");
}

/* The most on any one day, because a report is made anew once a day has closed. */
static size_t entries(const char *name, const char *type)
{
    struct tl_casebook *book;

    assert_int_equal(tl_workspace_book(member_workspace(), &book, NULL), TL_OK);
    return (size_t)tl_db_number(
        book->db,
        "SELECT count(*) FROM leaf WHERE case_id = ? AND type = ? AND void = 0 GROUP BY date ORDER "
        "BY 1 DESC LIMIT 1",
        (const struct tl_cell[]){tl_cell_text(hex_of(name)), tl_cell_text(type)}, 2, 0);
}

static size_t times_in(const char *pattern, const char *words)
{
    size_t times = 0;

    EACH (path, files(pattern))
        for (const char *rest = read_file(text(path, "")); (rest = strstr(rest, words)) != NULL;
             rest++)
            times++;
    return times;
}

static void set(const char *lines)
{
    settings(format("letters: {folder: letters, format: csv, mailed: at-once}\n"
                    "run: {default_backup: false, settle_seconds: 0}\n%s",
                    lines),
             "nothing");
}

static void import(const char *source, const char *rows)
{
    write_file("debts.yaml",
               format("format: 1\nname: debts\ncase: {column: number, source: %s}\n"
                      "date: {column: date, format: \"%%Y-%%m-%%d\"}\nref: {column: number}\n"
                      "event: open\nmoney: minor\ncalendar: none\n"
                      "vault: {name: {column: name}, customer_number: {column: customer},\n"
                      " email: {column: email}, phone: {column: phone}, born: {column: born},\n"
                      " street: {column: street}, city: {column: city}, state: {column: state},\n"
                      " zip: {column: zip}, debt_kind: utility}\n"
                      "events:\n open:\n  - entry: AGREEMENT\n"
                      "    body: {debt_class: {column: class}, jurisdiction: US-XX,\n"
                      "     currency: USD, policy: plain, opened_on: {column: date},\n"
                      "     due_on: {column: date}, principal_minor: {column: amount}}\n",
                      source));
    tally("import %s --map debts.yaml",
          write_file(format("%u.csv", ++office.files),
                     format("number,customer,name,email,phone,class,amount,born,street,city,state,"
                            "zip,date\n%s",
                            rows)));
}

/* ---- the acts ---- */

static void run_sender(void)
{
    (void)pass(ANY_EXIT, office.send_options);
}

static size_t reminders(const char *name)
{
    return count(where(all_emails(), "to", format("r%s", name + 1)));
}

static void agree_on_plan(const char *name)
{
    plan(name, 2, "08-11", "");
}

static size_t confirmations(const char *name)
{
    return count(where(where(tally("send log %s", name), "step", "agreement"), "state", "sent"));
}

/* Each time as another requester, because the same one would get its rows again. */
static void export_calls(void)
{
    const struct tl_export_request request = {.way = TL_WAY_CALLS,
                                              .requester = format("%u", ++office.files)};
    struct tl_sink *tree = tl_sink_tree();
    struct tl_why why = {0};
    const enum tl_status status = tl_export_take(member_workspace(), &request, tree, &why);
    const struct tl_json *result = kept(tl_json_keep(tl_sink_tree_value(tree)));

    tl_sink_free(tree);
    expect(status == TL_OK, "%s", why.text);
    EACH (row, at(result, "calls"))
        tl_json_add(office.calls, tl_json_keep(row));
}

static size_t calls(const char *name)
{
    return count(where(office.calls, "number", name));
}

static void save_card(const char *name)
{
    plan(name, 2, "06-10", "");
    authorize_card(name, 0);
}

static void charge(void)
{
    follow_cards();
    follow_cards();
}

static size_t charges(const char *name)
{
    return count(where(card_charges(), "number", name));
}

static void allow_debits(const char *name)
{
    plan(name, 2, "06-11", "");
    authorize(name, "");
}

static void debit(void)
{
    tally_exits(ANY_EXIT, "bank debit --out outbox");
}

static size_t debits(const char *name)
{
    return times_in("outbox/debits-*", format("7700%03d%03d", name[0], name[1]));
}

static size_t reports(const char *name)
{
    return entries(name, "FURNISHED");
}

static void report(void)
{
    write_file("profile.yaml",
               "reporter: creditor\nvault: standard\n"
               "header: {ReporterName: Acme, ReporterAddress: Albany}\n"
               "account: {IdentificationNumber: ACME1, PortfolioType: O, AccountType: \"01\",\n"
               " TermsDuration: \"001\", ECOACode: \"1\"}\n");
    tally_exits(ANY_EXIT, "metro2 export %u.txt --vault --record --profile profile.yaml",
                ++office.files);
}

static void announce_suit(const char *name)
{
    tally("submit TAKEN_OVER --case %s --date %s --set owed_minor=40000 --set stage=internal", name,
          today());
    tally("suit record %s approve", name);
    tally("submit LEGAL_NOTICE --case %s --date %s --set amount_minor=40000 --set deadline_on=%s",
          name, today(), days_after(FIRST_DAY, ACTING_DAY - 2));
}

static void refer(void)
{
    tally_exits(ANY_EXIT, "suit refer");
}

static size_t packets(const char *name)
{
    return count(having(tally("vault list %s", name), "name", "referral-packet"));
}

static struct tl_promise_to_pay_request promise_of(const char *name)
{
    return (struct tl_promise_to_pay_request){
        .target = {.name = hex_of(name), .ref = format("promise-%s", name), .not_personal = true},
        .amount.minor = 5000,
        .pay_by = {.given = true, .days = tl_today() + 9}};
}

/* As the portal and the phone line do. */
static void agree(void)
{
    for (char kin = SUBJECT; kin <= STRANGER; kin++) {
        const struct tl_promise_to_pay_request promise = promise_of(format("A%c", kin));
        struct tl_why why = {0};
        const enum tl_status status = tl_agreement_record(
            member_workspace(), &(struct tl_agreement){.promise = &promise, .any_day = true}, &why);

        expect(status == TL_OK || tl_agreement_is_held(status, &why), "%s", why.text);
    }
}

static size_t promises(const char *name)
{
    return entries(name, "PROMISE_TO_PAY");
}

static void pay(const char *name)
{
    tally("pay %s 10.00", name);
}

static void poll_books(void)
{
    tally_exits(ANY_EXIT, "connect poll books");
}

static size_t writes(const char *name)
{
    size_t times = 0;

    for (const struct fake_record *r = books.record; r < books.record + books.count; r++)
        times += r->r.mark != NULL && strcmp(r->share[0].invoice->r.number, name) == 0;
    return times;
}

static void await_books(const char *name)
{
    tally("submit CONFIRMED --case %s --date %s --set through_on=%s", name, today(), ago(9));
    tally("submit CHARGE --case %s --date %s --set bucket=principal --set amount_minor=4400", name,
          today());
}

static void confirm(void)
{
    tl_deadlines_follow(member_workspace());
}

/* The first one made the fee wait. */
static size_t books_reached(const char *name)
{
    return entries(name, "CONFIRMED") - 1u;
}

static const struct act {
    const char *what;
    char letter;
    uint32_t kinds;
    const char *debt; /* its class, and the amount by which the policy knows it; NULL: the books' */
    void (*early)(const char *name);
    void (*late)(const char *name); /* on the day itself */
    void (*perform)(void);
    size_t (*times)(const char *name);
} acts[] = {{"reminder", 'R', ASK | SEND, "commercial,11100", NULL, NULL, run_sender, reminders},
            {"confirmation", 'N', NOTIFY | SEND, "consumer,40000", NULL, agree_on_plan, NULL,
             confirmations},
            {"call list", 'L', ASK, "commercial,22200", NULL, NULL, export_calls, calls},
            {"card charge", 'C', TAKE, "commercial,40000", save_card, NULL, charge, charges},
            {"debit", 'D', TAKE, "commercial,40000", allow_debits, NULL, debit, debits},
            {"credit report", 'K', ESCALATE, "consumer,33300", NULL, NULL, report, reports},
            {"referral", 'F', ESCALATE, "commercial,40000", announce_suit, NULL, refer, packets},
            {"fee", 'G', CONFIRM, "commercial,40000", NULL, await_books, confirm, books_reached},
            {"agreement", 'A', AGREE, "commercial,40000", NULL, NULL, agree, promises},
            {"write", 'W', WRITE, NULL, NULL, pay, poll_books, writes}};

static const char *name_of(const struct act *act, char kin)
{
    return format("%c%c", act->letter, kin);
}

/* Only reminders go by email, so that the confirmations have another channel. */
static const char *row_of(const struct act *act, char kin)
{
    const char person = kin == IDLE ? NEIGHBOR : kin;
    const int n = (int)(act - acts) * 10 + person - '0';

    return format("%s,K%d,Pat Roe%c%c,%s,512-555-%d,%s,1980-02-14,%d Elm St,Austin,TX,78701,"
                  "2070-05-01\n",
                  name_of(act, kin), n, act->letter + 'a' - 'A', person + 'a' - '0',
                  act->letter == 'R' ? format("r%c@example.com", person) : "", 1000 + n,
                  kin == IDLE ? "commercial,40000" : act->debt, n);
}

static void open_debts(void)
{
    const char *rows[2] = {"", ""};
    struct fake_record *neighbor;

    for (const struct act *act = acts; act < acts + LENGTH(acts); act++)
        for (char kin = IDLE; kin <= STRANGER && act->debt != NULL; kin++)
            append(rows[kin == STRANGER], "%s", row_of(act, kin));
    import("west", rows[0]);
    import("east", rows[1]);
    books_connect();
    neighbor = books_customer("Birch Supply");
    books_invoice(neighbor, "W0", 40000);
    books_invoice(books_customer("Alder Supply"), "W1", 40000);
    books_invoice(neighbor, "W2", 40000);
    books_invoice(books_customer("Cedar Supply"), "W3", 40000);
    tally("connect poll books --policy plain --class commercial");
    tally("connect write books --typed checking");
    office.cases = tally("query");
}

static const char *policy(void)
{
    const char *own =
        "confirm_days: 45\nrules:\n"
        "  - {id: fee, citation: test, when: facts, if: [\"balance = 44400\"],\n"
        "     do: {assess_fee: {bucket: fee, amount_minor: 100}}}\n"
        "  - {id: sue, citation: test, stages: [internal], when: asked, do: permit_suit}\n"
        "  - {id: furnish, citation: test, stages: [overdue], when: {since: due_on, days: 36},\n"
        "     do: furnish_eligible}\n";

    EACH (row, table("11100 action_due: reminder; 22200 action_due: call; 33300 set_stage: overdue",
                     "minor do"))
        append(
            own,
            "  - {id: r%zu, citation: test, stages: [current], when: {since: due_on, days: 35},\n"
            "     if: [\"balance >= %s\", \"balance <= %s\"], do: {%s}}\n",
            row_at, text(row, "minor"), text(row, "minor"), text(row, "do"));
    return replace(debit_policy(), "rules:\n", own);
}

/* Afterward every act is due, and none has happened. */
static void start(bool shared)
{
    memset(&office, 0, sizeof office);
    member_start((struct member_plan){.policy = policy(),
                                      .roles = "creditor,servicer,admin",
                                      .zone = "America/Chicago",
                                      .first_day = "2070-05-01",
                                      .with_agency = shared});
    office.calls = kept(tl_json_array());
    office.send_options = "";
    tally("debit setup ach " ACH);
    sending_setup();
    carding_start();
    set("");
    open_debts();
    for (const struct act *act = acts; act < acts + LENGTH(acts); act++)
        for (char kin = SUBJECT; kin <= STRANGER && act->early != NULL; kin++)
            act->early(name_of(act, kin));
    go(today(), 11); /* the processor is asked only after a while */
    follow_cards();
    morning(ACTING_DAY, 12);
    poll_books();
    for (const struct act *act = acts; act < acts + LENGTH(acts); act++)
        for (char kin = SUBJECT; kin <= STRANGER && act->late != NULL; kin++)
            act->late(name_of(act, kin));
}

/* ---- the causes ---- */

static void stop_all(bool on)
{
    tally("automation %s", on ? "stop" : "start");
}

static void stop_sending(bool on)
{
    tally("send %s", on ? "stop" : "start");
}

static void hear_another_date(bool on)
{
    tl_outside_date_heard("books", tl_now_s() - (on ? 3 * DAY_S : 0));
}

static void stall(bool on)
{
    member_stall(on);
    if (!on)
        await("\"waiting_for\": \"\"", "status --json");
}

static void ask_to_hold(bool on)
{
    office.send_options = on ? "--hold unmatched" : "";
}

/* Settings can differ only where machines share a database server. */
REPLACE(bool, tl_machines_copy_differs, (struct tl_workspace * ws, struct tl_why *why))
{
    if (office.settings_differ)
        (void)tl_why_set(why, TL_ERR_PARTIAL, "the settings differ");
    return office.settings_differ || __real_tl_machines_copy_differs(ws, why);
}

static void change_settings(bool on)
{
    office.settings_differ = on;
}

static void lose_mailbox(bool on)
{
    assert_int_equal(on ? rename(MEMBER "/replies", "away") : rename("away", MEMBER "/replies"), 0);
}

/* It is older than the acts, or a person would have to rule out that they were done and lost. */
static void restore(bool on)
{
    if (!on) {
        tally("send start");
        tally("automation sign money");
        tally("automation sign reports");
        return;
    }
    assert_int_equal(tl_restores_add(records(), NULL), TL_OK);
    sql("UPDATE given_restore SET time_s = time_s - 30 * 86400");
}

static void lose_destination(bool on)
{
    tl_shipping_switch(records(), on);
    tl_shipping_ended(member_workspace(), false, "the server does not answer");
}

static void fail_file(bool on)
{
    if (on)
        write_file(FAILED_FILE, "Date,Description,Amount\n2070-06-09,CHECK,1x0\n");
    else
        assert_int_equal(remove(FAILED_FILE), 0);
}

/* The vendor has asked for a long pause, so no poll mends it. */
static void stall_connection(bool on)
{
    const int64_t now_s = tl_now_s();
    const char *const slots[][2] = {
        {"settings", "{\"vendor\": \"fake\", \"company_id\": \"2\"}"},
        {TL_SLOT_READING, format("{\"source\": \"west\", \"read_s\": %" PRId64
                                 ", \"tried_s\": %" PRId64 ", \"resume_s\": %" PRId64 "}",
                                 now_s - 2 * DAY_S, now_s, now_s + 9 * DAY_S)}};

    for (size_t i = 0; i < LENGTH(slots) && on; i++)
        assert_int_equal(tl_connection_slot_write(records(), "west", slots[i][0],
                                                  parse(slots[i][1]), &(struct tl_why){0}),
                         TL_OK);
    if (!on)
        tally("connect remove west");
}

static void leave_day_open(bool on)
{
    if (on) {
        go(days_after(today(), 1), 10);
        return;
    }
    tally("day close --catch-up");
    office.calls = kept(tl_json_array()); /* an unanswered call is due again on the next day */
}

static void limit_age(bool on)
{
    set(on ? "max_age: {import: 3}" : "");
}

static void fill_journal(int days_ago, int messages)
{
    const char *script = "";

    for (int i = 0; i < messages; i++)
        append(script,
               "INSERT INTO message (id, reference, way, step, case_id, debtor, address, customer,"
               " person, day, time_s, offset_min, state, recorded, outcome, ended_on, tracking,"
               " awaited, detail, commitment, level) VALUES ('m%u', '', %d, 'reminder', '', 0, '',"
               " '', '', %d, 0, 0, 'sent', 'sent', 0, 0, '', 0, '', '', 0);",
               ++office.files, TL_WAY_LETTERS, tl_today() - days_ago);
    sql(script);
}

static void surge(bool on)
{
    office.send_options = on ? "" : "--accept-volume";
    if (on) {
        fill_journal(3, 1);
        fill_journal(0, 101);
    }
}

static void reach_cap(bool on)
{
    set(on ? "daily_cap: 2" : "");
    if (on)
        fill_journal(0, 2);
}

static void fail_email(bool on)
{
    if (on)
        tl_channel_hold_write(records(), TL_WAY_EMAIL,
                              &(struct tl_channel_hold){.since_s = tl_now_s(),
                                                        .trial_s = tl_now_s() + DAY_S,
                                                        .late = true,
                                                        .cause = "our mail is refused",
                                                        .remedy = "ask the provider"});
    else
        tally("send start");
}

/* An unconfirmed deadline ends once the books reach the day that is its subject. */
#define SUBJECT_DAY "99999"

/* test_waiting_entries, test_books_holds, test_books_reach and test_step_holds show how these are
 * found. */
static void store(enum tl_cause cause, bool on)
{
    struct tl_id debt;

    for (const struct act *act = acts; act < acts + LENGTH(acts); act++)
        for (char kin = IDLE; kin <= SUBJECT; kin++) {
            assert_true(tl_unhex(debt.b, TL_ID_BYTES, hex_of(name_of(act, kin))));
            if (on)
                tl_stored_hold_put(records(),
                                   &(struct tl_stored_hold){cause, &debt, SUBJECT_DAY, NULL, 0});
            else
                tl_stored_hold_end(records(), cause, &debt, SUBJECT_DAY);
        }
}

/* It lasts only while its receipt stands. */
static void deduct(bool on)
{
    struct tl_id debt;

    sql("INSERT INTO bank_share (entry, choice, place, case_id, amount_minor, payment, reason, "
        "named,"
        " other) VALUES ('e', 0, 0, '', 1, 'p', '', 1, '') ON CONFLICT DO NOTHING");
    for (const struct act *act = acts; act < acts + LENGTH(acts); act++)
        for (char kin = IDLE; kin <= SUBJECT; kin++) {
            assert_true(tl_unhex(debt.b, TL_ID_BYTES, hex_of(name_of(act, kin))));
            if (on)
                tl_deduction_put(records(), &debt, "e", 1);
            else
                tl_stored_hold_end(records(), TL_CAUSE_DEDUCTION_OPEN, &debt, NULL);
        }
}

/* The debt has no plan whose installment could move. */
static void try_bad_terms(bool on)
{
    const struct tl_promise_to_pay_request promise = promise_of("A1");
    const struct tl_plan_move_request move = {.target = promise.target, .due_on = promise.pay_by};
    const struct tl_agreement terms = {.move = on ? &move : NULL, .promise = on ? NULL : &promise};

    same_number(tl_agreement_try(member_workspace(), &terms, &(struct tl_why){0}),
                on ? TL_ERR_REFUSED : TL_OK);
}

static void pay_nearly_all(bool on)
{
    EACH (row, table("R1 110.00; L1 221.00", "name amount"))
        tally(on ? "pay %s --ref rest-%u" : "pay reverse %s --ref rest-%u --reason bounced",
              on ? fields(row, "name amount") : text(row, "name"),
              (unsigned)tl_today() * 10u + (unsigned)row_at);
}

static const struct means {
    enum tl_cause cause;
    void (*raise)(bool on); /* NULL: it is stored */
    bool of_one_source;     /* or else it may concern any debt's payments */
} means[] = {{TL_CAUSE_ALL_STOPPED, stop_all, false},
             {TL_CAUSE_STOPPED, stop_sending, false},
             {TL_CAUSE_CLOCK_DOUBTED, hear_another_date, false},
             {TL_CAUSE_LEDGER_NOT_CURRENT, stall, false},
             {TL_CAUSE_CALLER_HOLD, ask_to_hold, false},
             {TL_CAUSE_SETTINGS_DIFFER, change_settings, false},
             {TL_CAUSE_REPLIES_UNREAD, lose_mailbox, false},
             {TL_CAUSE_RECORDS_RESTORED, restore, false},
             {TL_CAUSE_NOT_SHIPPED, lose_destination, false},
             {TL_CAUSE_PAYMENTS_MISSING, fail_file, false},
             {TL_CAUSE_PAYMENTS_MISSING, stall_connection, true},
             {TL_CAUSE_DAY_OPEN, leave_day_open, false},
             {TL_CAUSE_SOURCE_OLD, limit_age, false},
             {TL_CAUSE_SURGE, surge, false},
             {TL_CAUSE_CAP, reach_cap, false},
             {TL_CAUSE_CHANNEL_FAULT, fail_email, false},
             {TL_CAUSE_FACT_WAITS, NULL, false},
             {TL_CAUSE_REPLY_WARNS, NULL, false},
             {TL_CAUSE_OFFER_NOT_HONORED, NULL, false},
             {TL_CAUSE_CHANGE_WAITS, NULL, false},
             {TL_CAUSE_RECORD_UNREADABLE, NULL, false},
             {TL_CAUSE_INVOICE_UNSENT, NULL, false},
             {TL_CAUSE_POSITION_DOUBT, NULL, false},
             {TL_CAUSE_BOOKS_QUESTION, NULL, false},
             {TL_CAUSE_BOOKS_DOUBT, NULL, false},
             {TL_CAUSE_MINOR, NULL, false},
             {TL_CAUSE_STATUS_UNKNOWN, NULL, false},
             {TL_CAUSE_WRONG_FEE, NULL, false},
             {TL_CAUSE_FEE_UNANNOUNCED, NULL, false},
             {TL_CAUSE_POSITION_QUESTION, NULL, false},
             {TL_CAUSE_DEADLINE_UNCONFIRMED, NULL, false},
             {TL_CAUSE_DEDUCTION_OPEN, deduct, false},
             {TL_CAUSE_ADVICE_DIFFERS, NULL, false},
             {TL_CAUSE_DEADLINE_WAITS, NULL, false},
             {TL_CAUSE_PERSON_IN_DOUBT, NULL, false},
             {TL_CAUSE_PERSON_QUESTION, NULL, false},
             {TL_CAUSE_TRADELINE_UNKNOWN, NULL, false},
             {TL_CAUSE_ENTRY_DENIED, try_bad_terms, false},
             {TL_CAUSE_BELOW_MINIMUM, pay_nearly_all, false}};

static void turn(const struct means *by, bool on)
{
    if (by->raise != NULL)
        by->raise(on);
    else
        store(by->cause, on);
}

/* ---- one cause against every act ---- */

static bool waits(const struct means *by, const struct act *act, char kin)
{
    const struct rule *rule = rule_of(tl_causes[by->cause].code);

    if ((rule->acts & act->kinds) == 0)
        return false;
    if (rule->scope == TL_SCOPE_CHANNEL)
        return act->letter == 'R';
    if (rule->scope == TL_SCOPE_DEBT)
        return kin == SUBJECT;
    return kin != STRANGER || (rule->scope != TL_SCOPE_CUSTOMER && !by->of_one_source);
}

/* Under that cause, or under none. */
static void perform_all(const struct means *by)
{
    const char *found = "";
    const char *wanted = "";

    for (const struct act *act = acts; act < acts + LENGTH(acts); act++)
        if (act->perform != NULL)
            act->perform();
    for (const struct act *act = acts; act < acts + LENGTH(acts); act++) {
        append(found, "; %s ", act->what);
        append(wanted, "; %s ", act->what);
        for (char kin = SUBJECT; kin <= STRANGER; kin++) {
            append(found, "%zu", act->times(name_of(act, kin)));
            append(wanted, "%d", by == NULL || !waits(by, act, kin));
        }
    }
    same(found, wanted);
}

static bool routine_closes(void)
{
    tally_exits(ANY_EXIT, "run --once --config " SETTINGS);
    return strcmp(text(tally("status"), "business_date"), ago(1)) == 0;
}

static void holds_its_acts(void **state)
{
    const struct means *by = *state;
    const struct tl_cause_row *row = &tl_causes[by->cause];
    const bool stalls = by->cause == TL_CAUSE_LEDGER_NOT_CURRENT;
    const struct tl_json *shown;

    start(stalls);
    turn(by, true);
    perform_all(by);
    shown = tally("automation");
    same(sorted(unless(shown, "cause", row->code), "cause"), "");
    if (by->cause == TL_CAUSE_RECORDS_RESTORED) /* each step has its own */
        has(text(last_of(shown), "remedy"), "sign the step \"reports\"");
    else
        same(text(last_of(shown), "remedy"), row->remedy);
    has(tally_prints(0, "automation"), text(last_of(shown), "remedy"));

    turn(by, false);
    for (int hour = 13; hour <= 14; hour++) {
        go(today(), hour);
        perform_all(NULL);
    }
    same(list(tally("automation"), "cause"), "");

    /* An open day would hold the sender, so closing comes last.  A stall needs no gate for it. */
    go(days_after(today(), 1), 12);
    turn(by, true);
    same_number(routine_closes(), (rule_of(row->code)->acts & CLOSE) == 0 && !stalls);
    if (!stalls) {
        turn(by, false);
        assert_true(routine_closes());
    }
}

static void the_table_is_as_designed_and_each_cause_can_be_raised(void **state)
{
    (void)state;
    same_number(LENGTH(rules), TL_CAUSES);
    for (enum tl_cause cause = 0; cause < TL_CAUSES; cause++) {
        const struct tl_cause_row *row = &tl_causes[cause];
        const struct rule *rule = rule_of(row->code);
        /* Rules cannot be lowered, so test_old_rules.c starts a ledger with that cause. */
        bool can = cause == TL_CAUSE_OLD_RULES;

        expect(row->scope == rule->scope, "%s has another scope", row->code);
        expect(row->acts == (rule->own ? 0 : rule->acts), "%s holds other acts", row->code);
        for (size_t i = 0; i < LENGTH(means); i++)
            can = can || means[i].cause == cause;
        expect(can, "add a means to raise %s", row->code);
    }
}

static uint64_t setting(const char *name, uint64_t otherwise)
{
    return getenv(name) != NULL ? strtoull(getenv(name), NULL, 10) : otherwise;
}

int main(void)
{
    struct CMUnitTest tests[1u + LENGTH(means)] = {
        cmocka_unit_test(the_table_is_as_designed_and_each_cause_can_be_raised)};
    const uint64_t first = setting("TALLY_SEED", 1) % LENGTH(means);
    const char *code = getenv("TALLY_CAUSE");
    const uint64_t wanted = setting("TALLY_CASES", SAMPLE);
    size_t taken = 1;

    for (size_t i = 0; i < LENGTH(means); i++) {
        const char *name = tl_causes[means[i].cause].code;
        const bool sampled = (i + LENGTH(means) - first) * wanted % LENGTH(means) < wanted;

        if (code != NULL ? strcmp(code, name) != 0 : !sampled)
            continue;
        tests[taken++] = (struct CMUnitTest){.name = name,
                                             .test_func = holds_its_acts,
                                             .teardown_func = member_teardown,
                                             .initial_state = (void *)(uintptr_t)&means[i]};
    }
    return _cmocka_run_group_tests("tests", tests, taken, NULL, NULL);
}
