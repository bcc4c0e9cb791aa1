/* The operator: sets the office up, runs its rounds, backs it up and restores it. */
#include "actors.h"

#include "base/tree.h"
#include "clock_hold.h"
#include "debit_files.h"
#include "placing.h"
#include "sending.h"
#include "site.h"
#include "transport.h"

#include "tl/file.h"

#include <ctype.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

#define ZONE "America/Chicago"

struct actors *actors;

bool has_condition(uint64_t any_of)
{
    return (conditions_of(0) & any_of) != 0;
}

/* For a text that is cut or hashed before the trace can leave the folder out. */
static const char *without_folder(const char *words)
{
    while (strstr(words, actors->folder) != NULL)
        words = replace(words, actors->folder, ".");
    return words;
}

bool is_number_ambiguous(void)
{
    return last_exit_code() != 0 && strstr(output(), "is the number of several cases") != NULL;
}

const char *with_case_id(const char *line)
{
    const char *number = format("%.8s", strstr(line, "INV-"));
    const char *ids = strstr(output(), "such as ") + strlen("such as ");
    const char *first = format("%.32s", ids);
    const char *second = format("%.32s", strstr(ids, " and ") + strlen(" and "));
    const bool is_first = tl_json_has_str(tally("case show %s", first), "customer",
                                          customer_number(world->debt[debt_named(number)].person));

    return replace(line, number, is_first ? first : second);
}

const struct tl_json *command(const char *pattern, ...)
{
    const char *line;
    const char *printed;
    const struct tl_json *result;
    va_list args;

    va_start(args, pattern);
    line = format_list(pattern, args);
    va_end(args);
    printed = tally_prints(ANY_EXIT, "%s --json", line);
    if (is_number_ambiguous())
        printed = tally_prints(ANY_EXIT, "%s --json", with_case_id(line));
    result = parse(printed[0] != '\0' ? printed : "{}");
    trace("$ tally %s\n  exit %d: %.600s%.600s", line, last_exit_code(), without_folder(said()),
          without_folder(text(result, "")));
    return result;
}

const struct tl_json *listing(const char *line)
{
    const struct tl_json *rows = tally_exits(ANY_EXIT, "%s", line);

    trace("$ tally %s [%08x]", line, (unsigned)hash_of(without_folder(output())));
    expect(tl_json_is_array(rows) || has_condition(IS(STALLED)), "'%s' fails", line);
    return tl_json_is_array(rows) ? rows : kept(tl_json_array());
}

/* ---- setting up ---- */

static const char *collectors_policy(void)
{
    const char *shipped = shipped_policy_named("us-consumer-third-party");

    if (!world->setup.eager)
        return shipped;
    return replace(
        replace(shipped, "validation_until_on, days: 45}", "validation_until_on, days: 1}"),
        "validation_until_on, days: 105}", "validation_until_on, days: 45}");
}

static const char *policy_text(void)
{
    static const char *const fees[] = {"", "late_fee: {amount: 25.00, grace: 10}\n",
                                       "late_fee: {monthly: 1.5%, grace: 10}\n"};
    const struct setup *setup = &world->setup;

    if (setup->consumers)
        return setup->role == ROLE_AGENCY ? collectors_policy()
                                          : shipped_policy_named("us-consumer");
    if (setup->fee == FEE_NONE)
        return shipped_policy();
    return format("schedule: us-commercial\nversion: 1\ndebts: commercial\nremind_before_due: 7\n"
                  "reminders: [5, 15]\ncall: 25\ndemand: 35\ndemand_deadline: 14\n"
                  "follow_up_every: 14\nminimum_balance: 5.00\nhandoff: %s\ncharge_off: 180\n%s",
                  setup->partner
                      ? "{day: 60, minimum_balance: 250.00, agencies: [agency], commission: 25%}"
                      : "none",
                  fees[setup->fee]);
}

static const char *metro2_setting(void)
{
    if (!world->setup.consumers)
        return "";
    return format("  metro2: {kind: %s, identification: ACME1, name: Acme, experian: EXP01,\n"
                  "           address: 12 Mill Road Albany NY 12207, day: %d}\n",
                  world->setup.role == ROLE_AGENCY ? "collection, creditors: 2" : "open",
                  REPORTING_DAY);
}

static const char *extra_settings(void)
{
    write_file(MEMBER "/whatsapp.secret", "simulated\n");
    return format("follow_response: true\n%s"
                  "whatsapp: {description: " TL_TEST_EXAMPLES "/providers/twilio-whatsapp.yaml,\n"
                  "           base_url: \"" TEXT_PROVIDER_URL "\", account: " TEXT_ACCOUNT ",\n"
                  "           secret_file: whatsapp.secret, from: \"+15185550100\", values: "
                  "{template: HX1}}\n",
                  crm_set_up());
}

/* The mailbox, the letters and the files that left are outside the member's folder, so a restore
 * loses none. */
static void write_settings(void)
{
    const struct setup *setup = &world->setup;

    write_file(SETTINGS,
               format("live: true\ntime_zone: " ZONE "\nsurge: 0\nweekly_cap: %d\n%s%s%s%s"
                      "sender: {name: Acme, address: \"12 Mill Road, Albany, NY 12207\",\n"
                      "         phone: (518) 555-0100, contact: Pat Lane, hours: Mon-Fri 8-6}\n"
                      "email: {from: billing@office.example, smtp: \"smtp://127.0.0.1:25\",\n"
                      "        mailbox: \"maildir:../mailbox\", connections: 1, attach: nothing}\n"
                      "letters: {folder: ../letters, format: csv}\n"
                      "run:\n  default_backup: false\n  out: ../out\n"
                      "  settle_seconds: 0\n  debits: %s\n%s",
                      setup->weekly_cap, setup->portal ? sites_set_up() : "",
                      setup->extras ? extra_settings() : "",
                      setup->approves ? "templates: ../wording\n" : "",
                      setup->statement_day != 0
                          ? format("statements: {day: %d}\n", setup->statement_day)
                          : "",
                      setup->debits ? "true" : "false", metro2_setting()));
    EACH (folder, table("post; letters; mailbox/new; mailbox/cur; mailbox/tmp", "name"))
        assert_int_equal(tl_dir_make(text(folder, "name"), TL_FILE_SECRET, NULL), TL_OK);
}

static struct member_plan plan_of_member(void)
{
    return (struct member_plan){
        .roles = world->setup.role == ROLE_AGENCY ? "agency,admin" : "creditor,servicer,admin",
        .zone = ZONE,
        .first_day = format("%s", date_text(0)),
        .clock_day = format("%s", date_text(0)),
        .with_agency = world->setup.partner};
}

static void adopt_law(void)
{
    const char *tables = "";
    const char *change;

    for (int state = 0; state < STATES; state++)
        append(tables, " '" TL_TEST_EXAMPLES "/law/us-%c%c.yaml'", tolower(state_words[state][0]),
               tolower(state_words[state][1]));
    change = text(tally("law propose%s --accept-unreviewed", tables), "change");

    if (world->setup.partner)
        agency("law approve %s", change);
}

/* A lender that collects for itself records them too, or its reminders wait. */
static void record_licenses(void)
{
    for (int state = 0; state < STATES; state++)
        if (world->setup.role == ROLE_LENDER || state != world->setup.unlicensed)
            tally(LICENSE, state_words[state], state_words[state]);
}

static void set_up(void)
{
    member_start(plan_of_member());
    (void)snprintf(actors->folder, sizeof actors->folder, "%s", member_folder());
    tally("policy publish %s", write_file("policy.yaml", policy_text()));
    if (world->setup.route == ROUTE_COMMANDS)
        tally("policy publish '" TL_TEST_EXAMPLES "/schedules/pledges.yaml'");
    if (world->setup.approves)
        (void)tally_prints(0, "send templates wording");
    write_settings();
    if (world->setup.approves)
        tally("outbox approval all");
    if (world->setup.collectors)
        collectors_hire();
    tally("letterhead --name Acme --address '12 Mill Road, Albany, NY 12207'");
    (void)tally_prints(0, "backup keygen backup.key");
    adopt_law();
    if (world->setup.role != ROLE_SUPPLIER)
        record_licenses();
    if (world->setup.partner)
        partner_join();
    if (world->setup.debits)
        tally(
            "debit setup ach --name Acme --company-id 1234567890 --bank First --routing " ROUTING);
    if (world->setup.role == ROLE_AGENCY)
        clients_invite();
    if (world->setup.route == ROUTE_CONNECTION)
        connector_connect();
}

static void crash_after_charge(const struct card_charge *charge)
{
    (void)charge;
    crash_point();
}

static void start_portal(void)
{
    if (world->setup.portal)
        site_start();
}

void office_open(void)
{
    actors->lives++;
    actors->in_crash = actors->in_round;
    actors->in_round = false;
    always_borrow = true;
    office_folder = actors->folder;
    seed_randomness();
    card_processor_use(&actors->cards);
    card_processor_after_charge(crash_after_charge);
    text_provider_use(&actors->texts);
    crm_use(&actors->crm);
    if (actors->lives == 1) {
        set_up();
    } else {
        assert_int_equal(setenv("TZ", ZONE, 1), 0);
        tzset();
        go(date_text(this_day()), world->now % 24);
        clock_run_ahead(actors->clock_days);
        member_reopen(actors->folder, plan_of_member());
    }
    start_portal();
}

void office_close(void)
{
    site_stop();
    member_close();
}

/* ---- a round ---- */

void office_round(void)
{
    const struct tl_json *problems;

    /* The office has a reply once a round could read it. */
    EACH_PERSON (p)
        for (int i = 0; i < PROTECTIONS; i++)
            tell(&world->person[p].protection[i].fact);
    actors->in_crash = false;
    actors->in_round = true;
    problems = tl_json_get(tally_exits(ANY_EXIT, "run --once"), "problems");
    expect(problems != NULL || has_condition(IS(STALLED)), "the routine does not run");
    site_chores();
    actors->in_round = false;
    if (world->setup.portal)
        card_processor_deliver();
    for (size_t i = 0; i < tl_json_count(problems); i++)
        trace("the routine says: %s", tl_json_get_str(tl_json_at(problems, i), "text"));
    books_note_problems(problems);
    bank_note_posted();
    post_deliver();
    bank_read_takings();
    bureau_read_files();
    audit_holds();
    if (actors->ships && has_condition(IS(BACKED_UP)))
        office_back_up(true);
    EACH_TRANSACTION (t)
        t->clear_rounds += t->day <= this_day() && !has_condition(IN_DOUBT) &&
                           !world->debt[t->debt].booked.unreadable;
    if (has_condition(IN_DOUBT | IS(PAUSED)))
        world->last_doubt = world->now;
}

/* ---- faults ---- */

/* The nodes find each other in real time, and the world's next hour comes at once. */
static void await_partner(void)
{
    clock_hold();
    while (world->setup.partner && !world->partner_left && !has_condition(IS(STALLED)) &&
           tl_json_get_str(tally_exits(ANY_EXIT, "status"), "waiting_for")[0] != '\0')
        (void)nanosleep(&(struct timespec){.tv_nsec = 5000000}, NULL);
    clock_release();
}

void office_recover(void)
{
    if (has_condition(IS(STALLED)) && this_day() >= actors->stalled_until) {
        trace("the partner's node is back");
        member_stall(false);
        world->marks &= ~IS(STALLED);
        await_partner();
        staff_catch_up();
        partner_look();
    } else if (!has_condition(IS(STALLED))) {
        staff_catch_up();
    }
    if (has_condition(IS(WRONG_CLOCK)) && this_day() >= actors->clock_wrong_until) {
        trace("the clock is set");
        clock_run_ahead(actors->clock_days = 0);
        world->marks &= ~IS(WRONG_CLOCK);
    }
    if (has_condition(IS(SWITCHED_OFF)) && this_day() >= actors->switched_off_until) {
        tally("automation start");
        world->marks &= ~IS(SWITCHED_OFF);
    }
    if (has_condition(IS(PAUSED)) && !has_condition(IS(RESTORED)) &&
        this_day() >= actors->paused_until) {
        (void)command("send start");
        world->marks &= ~IS(PAUSED);
    }
    /* The same fault can come again before any round has seen its end. */
    for (int bit = CONDITION_STALLED; bit <= CONDITION_WRONG_CLOCK; bit++)
        world->held_since[bit] = has_condition(UINT64_C(1) << bit) ? world->held_since[bit] : 0;
}

void office_restart(void)
{
    struct member_plan plan = plan_of_member();

    plan.with_agency = plan.with_agency && !has_condition(IS(STALLED));
    office_close();
    transport_stall(has_condition(IS(STALLED)));
    member_reopen(actors->folder, plan);
    await_partner();
    start_portal();
    bank_read_takings();
}

void office_back_up(bool ships)
{
    if (ships && !has_condition(IS(BACKED_UP))) {
        tl_tree_remove("shipped");
        tl_tree_remove(MEMBER "/shipping");
        expect(mkdir("shipped", 0700) == 0, "cannot make the folder for changes");
    }
    if (ships)
        tally("backup ship " MEMBER " backups shipped --for backup.key.pub%s",
              has_condition(IS(BACKED_UP)) ? "" : " --anew");
    else
        (void)tally_prints(0, "backup make " MEMBER " night.backup --for backup.key.pub");
    if (count(files(MEMBER "/in/bank/*.*")) == 0 && !has_condition(IS(FAILED_FILE)))
        actors->unsaved_bank_day = NO_DAY;
    actors->ships = ships;
    actors->backed_up = world->now;
    actors->saved = *world;
    world->marks |= IS(BACKED_UP);
}

void office_restore(void)
{
    office_close();
    tl_tree_remove(MEMBER);
    (void)tally_prints(0, "restore %s " MEMBER " --secret backup.key --alone%s",
                       actors->ships ? tl_json_chars(tl_json_at(files("shipped/*.backup"), 0))
                                     : "night.backup",
                       actors->ships ? " --changes shipped" : "");
    member_reopen(actors->folder, plan_of_member());
    world->restored = world->last_doubt = world->now;
    world->marks = (world->marks & ~(IS(BACKED_UP) | IS(FAILED_FILE))) | IS(RESTORED);
    start_portal();
}
