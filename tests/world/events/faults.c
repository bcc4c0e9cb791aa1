/* Events of the office and its machinery.  They have no person. */
#include "events.h"

#include "site.h"

static void draw_few_days(struct event *e)
{
    e->days = draw_between(1, 4);
}

static void draw_many_days(struct event *e)
{
    e->days = draw_between(3, 16);
}

static bool bank_file_fails(const struct event *e)
{
    (void)e;
    return actors->damage_next_file = true;
}

static bool bank_file_repeats(const struct event *e)
{
    (void)e;
    return actors->repeat_next_file = true;
}

static bool bank_is_late(const struct event *e)
{
    actors->bank_late_until = this_day() + lesser(e->days, 9);
    return true;
}

static bool bookkeeper_is_away(const struct event *e)
{
    actors->books_away_until = this_day() + e->days;
    return true;
}

/* Invoices are still entered, and lists still come. */
static bool receipts_pile_up(const struct event *e)
{
    actors->receipts_pile_until = this_day() + e->days;
    return true;
}

static bool answer_is_lost(const struct event *e)
{
    (void)e;
    return actors->lose_next_answer = actors->cards.lose_next_answer = true;
}

static bool node_stalls(const struct event *e)
{
    member_stall(true);
    actors->stalled_until = this_day() + e->days;
    world->marks |= IS(STALLED);
    world->last_doubt = world->now;
    return true;
}

static bool sending_is_paused(const struct event *e)
{
    (void)tally_prints(0, "send stop");
    actors->paused_until = this_day() + e->days;
    world->marks = (world->marks & ~IS(BACKED_UP)) | IS(PAUSED);
    return true;
}

static bool everything_is_stopped(const struct event *e)
{
    tally("automation stop");
    actors->switched_off_until = this_day() + e->days;
    world->marks = (world->marks & ~IS(BACKED_UP)) | IS(SWITCHED_OFF);
    world->last_doubt = world->now;
    return true;
}

static bool machine_restarts(const struct event *e)
{
    (void)e;
    office_restart();
    return true;
}

static void draw_jump(struct event *e)
{
    e->days = draw_between(1, 2);
    e->older = draw_between(2, 13);
}

/* It is `older` days ahead for `days`.  Without a connection or a provider, the office has no other
 * date, and by the manual it believes a jump of up to 14 days. */
static bool has_outside_dates(const struct event *e)
{
    (void)e;
    return has_condition(IS(CONNECTION) | IS(PORTAL)) && this_day() > 0;
}

static bool clock_jumps(const struct event *e)
{
    clock_run_ahead(actors->clock_days = e->older);
    world->clock_has_jumped = true;
    actors->clock_wrong_until = this_day() + e->days;
    world->marks = (world->marks & ~IS(BACKED_UP)) | IS(WRONG_CLOCK);
    world->last_doubt = world->now;
    return true;
}

static void draw_garbling(struct event *e)
{
    draw_many_days(e);
    e->debt = draw_between(1, greater(world->debts, 1));
}

/* The bookkeeper clears an invoice's date by mistake, and notices after some days.  The office has
 * read it before, and so has its backup. */
static bool invoice_is_garbled(const struct event *e)
{
    const int told = world->debt[e->debt].billed.told;

    if (!is_open(e->debt) || day_at(told) >= this_day() - 1 ||
        (has_condition(IS(BACKED_UP)) && day_at(told) >= day_at(actors->backed_up) - 1))
        return false;
    world->debt[e->debt].garbled_until = this_day() + e->days;
    return true;
}

static void draw_batch(struct event *e)
{
    e->parts = draw_below(3);
}

/* Staff do not wait for the policy, and hand the agency a third of the oldest debts.  The ledger
 * may refuse any of them. */
static bool debts_are_placed(const struct event *e)
{
    EACH_DEBT (debt) {
        const struct debt *d = &world->debt[debt];

        if (debt % 3 == e->parts && d->placed == 0 && this_day() > d->due_day + 45 &&
            owed_on(debt, TRULY) >= PLACED_FROM_MINOR && is_open(debt) && d->former == 0 &&
            (conditions_of(d->person) & (IS(PLAN) | IS(BANKRUPT) | IS(DEAD))) == 0)
            (void)command("placement offer %s agency", debt_number(debt));
    }
    partner_look();
    return true;
}

static bool has_partner(const struct event *e)
{
    (void)e;
    return !world->partner_left;
}

/* Late, so that most of a world has its partner. */
static bool may_part(const struct event *e)
{
    return has_partner(e) && 3 * this_day() > 2 * world->setup.days;
}

static bool partner_is_removed(const struct event *e)
{
    (void)e;
    world->person[0].last_event = world->now; /* its debts come back, and a round runs meanwhile */
    partner_remove();
    return true;
}

static void draw_crash(struct event *e)
{
    e->parts = draw_between(1, 60);
}

/* At the `parts`th commit or delivery from now. */
static bool office_crashes(const struct event *e)
{
    actors->crash_countdown = e->parts;
    return true;
}

/* With one part, changes are shipped too. */
static void draw_backup(struct event *e)
{
    e->parts = draw_below(2);
}

static bool is_backed_up(const struct event *e)
{
    office_back_up(e->parts == 1);
    return true;
}

static bool is_restored(const struct event *e)
{
    (void)e;
    office_restore();
    return true;
}

const struct event_kind fault_events[] = {
    {"bank-file-fails", IS(BANK_FILES), IS(FAILED_FILE), .weight = 50, .fault = true,
     .happen = bank_file_fails},
    {"bank-file-repeats", IS(BANK_FILES), .weight = 30, .fault = true, .happen = bank_file_repeats},
    {"bank-is-late", IS(BANK_FILES), .weight = 20, .fault = true, .draw = draw_many_days,
     .happen = bank_is_late},
    {"bookkeeper-is-away", IS(BOOKS), IS(CONNECTION), .weight = 20, .fault = true,
     .draw = draw_many_days, .happen = bookkeeper_is_away},
    {"receipts-pile-up", IS(BOOKS), .weight = 15, .fault = true, .draw = draw_many_days,
     .happen = receipts_pile_up},
    {"answer-is-lost", .weight = 40, .fault = true, .happen = answer_is_lost},
    {"node-stalls", IS(PARTNER), OFFLINE, .weight = 70, .fault = true, .always = true,
     .draw = draw_few_days, .can_happen = has_partner, .happen = node_stalls},
    {"sending-is-paused", 0, IS(PAUSED) | OFFLINE, .weight = 25, .fault = true,
     .draw = draw_few_days, .happen = sending_is_paused},
    {"everything-is-stopped", 0, HALTED, .weight = 25, .fault = true, .draw = draw_few_days,
     .happen = everything_is_stopped},
    {"machine-restarts", .weight = 15, .fault = true, .happen = machine_restarts},
    /* It is the first thing that people try. */
    {"restarts-in-a-stall", IS(STALLED), .weight = 400, .fault = true, .always = true,
     .happen = machine_restarts},
    /* Both nodes have the one clock of the process. */
    {"clock-jumps", 0, IS(PARTNER) | OFFLINE, .weight = 25, .fault = true, .draw = draw_jump,
     .can_happen = has_outside_dates, .happen = clock_jumps},
    {"invoice-is-garbled", IS(CONNECTION), HALTED | IS(AFTER_RESTORE), .weight = 150, .fault = true,
     .always = true, .draw = draw_garbling, .happen = invoice_is_garbled},
    {"debts-are-placed", IS(PARTNER), IN_DOUBT, .weight = 120, .fault = true, .always = true,
     .draw = draw_batch, .can_happen = has_partner, .happen = debts_are_placed},
    {"partner-is-removed", IS(PARTNER), IN_DOUBT, .weight = 40, .fault = true,
     .can_happen = may_part, .happen = partner_is_removed},
    {"office-crashes", 0, IS(PARTNER), .weight = 40, .fault = true, .draw = draw_crash,
     .happen = office_crashes},
    {"is-backed-up", 0, IS(PARTNER) | IS(BACKED_UP) | HALTED | IS(PAUSED) | IS(FAILED_FILE),
     .weight = 25, .fault = true, .draw = draw_backup, .happen = is_backed_up},
    {"is-restored", IS(BACKED_UP), IS(PARTNER), .weight = 500, .fault = true, .always = true,
     .happen = is_restored},
    {0}};
