/* Judges holds from both sides: what they stop and show, and that everything else is on time. */
#include "judge.h"

#include <string.h>

#define MESSAGE_DAYS_MAX 2 /* on which it is due, and nothing holds it */
#define TAKING_DAYS_MAX  1
#define NOTICE_DAYS      7
#define CHARGE_DAYS      3 /* after the due date, as the authorization says; then staff get a note */

/* ---- promise 9: nothing happens ---- */

void judge_automatic_act(int person, const char *what)
{
    if ((conditions_of(0) & HALTED) != 0)
        breach(ACTS_WHILE_HALTED, person, "%s", what);
}

void judge_closed_day(int day)
{
    if (day >= this_day())
        breach(ACTS_WHILE_HALTED, 0, "day %d is closed already", day);
}

/* ---- promise 17: nothing waits unseen ---- */

/* The codes are those of docs/reference/holds.md. */
static const struct cause {
    const char *code;
    enum condition_bit bit;
    bool only_then; /* nothing else in the world gives it */
} causes[] = {{"payments_missing", CONDITION_FAILED_FILE, false},
              {"source_old", CONDITION_OLD_SOURCE, false},
              {"ledger_not_current", CONDITION_STALLED, true},
              {"records_restored", CONDITION_RESTORED, true},
              {"stopped", CONDITION_PAUSED, false},
              {"all_stopped", CONDITION_SWITCHED_OFF, true},
              {"clock_doubted", CONDITION_WRONG_CLOCK, true},
              {"record_unreadable", CONDITION_ODD_RECORD, true}};

static bool is_surely_owed(int debt)
{
    const struct debt *d = &world->debt[debt];

    return is_open(debt) && owed_by(d->person, ANY_CLIENT, AT_LEAST) > 0 && d->former == 0 &&
           owed_on(debt, AT_LEAST) > unnamed_beside(debt) && !world->person[d->person].retired &&
           !(d->booked.unreadable && (conditions_of(d->person) & IS(BOUNCED)) != 0) &&
           d->billed.told < world->now - 7 * 24;
}

/* Whether the cause is true of the office or of a debt: of any, or of one that it must count. */
static bool applies(const struct cause *cause, bool to_an_open_debt)
{
    const bool of_office = (conditions_of(0) >> cause->bit & 1u) != 0;

    EACH_DEBT (d)
        if ((cause->bit == CONDITION_ODD_RECORD ? world->debt[d].booked.unreadable : of_office) &&
            (!to_an_open_debt || is_surely_owed(d)))
            return true;
    return of_office && !to_an_open_debt;
}

bool holds_matter(void)
{
    for (const struct cause *cause = causes; cause < causes + COUNT_OF(causes); cause++)
        if (world->held_since[cause->bit] != 0 || applies(cause, false))
            return true;
    return false;
}

static void judge_row(const struct cause *cause, const struct shown_hold *row)
{
    const int since = world->held_since[cause->bit];
    /* Odd records come and go under one cause, and so do lists and bank files. */
    const bool is_shared = cause->bit == CONDITION_ODD_RECORD ||
                           (cause->bit == CONDITION_OLD_SOURCE &&
                            world->setup.route == ROUTE_LISTS && world->has_bank_file);

    if (row->remedy[0] == '\0')
        breach(UNSEEN_HOLD, 0, "%s has no remedy", cause->code);
    if ((row->debts == 0 || row->owed_minor <= 0) && applies(cause, true))
        breach(UNSEEN_HOLD, 0, "%s is shown without its debts or their money", cause->code);
    /* A jump or a restore can misdate any cause. */
    if (day_at(row->since) > day_at(since) && !is_shared && !world->clock_has_jumped &&
        world->restored == 0)
        breach(UNSEEN_HOLD, 0, "%s is shown since day %d, and has held since day %d", cause->code,
               day_at(row->since), day_at(since));
}

static void judge_cause(const struct cause *cause, const struct shown_hold *shown)
{
    /* An office that is halted need not read the books. */
    const bool may_not_know =
        cause->bit == CONDITION_ODD_RECORD && (conditions_of(0) & HALTED) != 0;
    int *since = &world->held_since[cause->bit];

    *since = !applies(cause, false) ? 0 : *since != 0 ? *since : world->now;
    if (may_not_know)
        return;
    if (*since == 0 && shown != NULL && cause->only_then)
        breach(WAIT_NEVER_ENDS, 0, "%s outlasts its cause", cause->code);
    else if (*since != 0 && shown != NULL)
        judge_row(cause, shown);
    else if (applies(cause, cause->bit == CONDITION_ODD_RECORD))
        breach(UNSEEN_HOLD, 0, "nothing shows %s", cause->code);
}

/* A cause can have a row for each of its records. */
void judge_holds(const struct shown_hold *holds, int count)
{
    for (const struct cause *cause = causes; cause < causes + COUNT_OF(causes); cause++) {
        struct shown_hold all = {0};

        for (const struct shown_hold *row = holds; row < holds + count; row++)
            if (strcmp(row->cause, cause->code) == 0)
                all = (struct shown_hold){
                    row->cause, all.cause != NULL && all.remedy[0] == '\0' ? "" : row->remedy,
                    all.debts + row->debts, all.owed_minor + row->owed_minor,
                    all.cause != NULL ? lesser(all.since, row->since) : row->since};
        judge_cause(cause, all.cause != NULL ? &all : NULL);
    }
}

/* ---- promise 17: the others go on ---- */

/* Nothing about the person is a reason to wait, whatever the office knows of it. */
static bool is_plain(int person, uint64_t harmless)
{
    const uint64_t usual = IS(OWES) | IS(PROMPTED) | IS(CHARGED_OFF) | IS(MEDICAL) | IS(LINK) |
                           IS(EMAILED) | conditions_of(0);

    return (conditions_of(person) & ~(usual | harmless)) == 0;
}

/* A creditor's first reminder, or a collector's validation notice.  The law asks for that one, so
 * it goes on while payments may be missing. */
static bool awaits_first_message(int person)
{
    const struct person *p = &world->person[person];
    const bool collector = world->setup.role == ROLE_AGENCY;

    if (p->last_asked != 0 || p->has_acted || !is_plain(person, 0) ||
        (collector && !world->setup.consumers) || (world->setup.approves && p->approved == 0) ||
        (conditions_of(0) & (IS(PAUSED) | (collector ? HALTED : IN_DOUBT))) != 0)
        return false;
    EACH_DEBT_OF (debt, person) {
        const struct debt *d = &world->debt[debt];
        const int late = this_day() - d->due_day;

        if (is_open(debt) && d->sued.since == 0 && d->product != PLEDGE &&
            d->minor >= 10 * SMALLEST_MINOR &&
            (collector ? d->known.state != world->setup.unlicensed : late > 5 && late < 25) &&
            this_day() - d->delinquent_day < 2 * 365)
            return true;
    }
    return false;
}

/* A collector gives three business days' notice, and a letter needs more: 12 CFR 1006.22(c)(1). */
static bool awaits_notice(int person)
{
    return world->setup.role == ROLE_AGENCY && world->setup.consumers &&
           ((world->marks & IS(PAUSED)) != 0 ||
            this_day() - day_at(world->person[person].last_confirmed) < NOTICE_DAYS);
}

/* One installment is past its day.  An old source is no reason to leave it, but one that was taken
 * for its day counts although an earlier one lapsed. */
static bool awaits_taking(int person)
{
    const uint64_t harmless = IS(PLAN) | IS(INSTALLMENT_DUE) | IS(AUTOPAY) | IS(CARD_SAVED) |
                              IS(DEBIT_AUTHORIZED) | IS(FRESH_PAYMENT) | IS(EXTENDED) | IS(MOVED) |
                              IS(OPTED_OUT) | IS(EMAIL_REMOVED);
    const struct plan *plan = &world->person[person].plan;
    const int paid = plan_paid(person, NO_DAY, TRULY);

    if ((conditions_of(person) & IS(AUTOPAY)) == 0 || plan->card_lost ||
        !is_plain(person, harmless) ||
        (conditions_of(0) & ((IN_DOUBT & ~IS(OLD_SOURCE)) | IS(CHANGE_WAITS))) != 0)
        return false;
    EACH_TRANSACTION_OF (t, person)
        if (t->automatic ? plan_due(person, t->day) == plan_due(person, this_day())
                         : t->debt == plan->debt || t->day > this_day() - 10)
            return false;
    if (plan->autopay == BY_CARD && plan_due(person, this_day() - CHARGE_DAYS - 1) > paid)
        return false;
    return plan_due(person, plan->authorized_day) == 0 && plan_due(person, this_day() - 1) > paid &&
           plan_due(person, this_day()) - paid <= plan->minor[0] &&
           !excuses(DEBIT_NOTICE, awaits_notice(person));
}

void judge_timeliness(void)
{
    EACH_PERSON (person) {
        struct person *p = &world->person[person];

        p->message_waited += awaits_first_message(person);
        p->taking_waited = awaits_taking(person) ? p->taking_waited + 1 : 0;
        if (p->message_waited > MESSAGE_DAYS_MAX)
            breach(LATE_MESSAGE, person, "no first message comes, although nothing holds it");
        if (p->taking_waited > TAKING_DAYS_MAX)
            breach(LATE_TAKING, person, "an installment is not taken, although nothing holds it");
    }
}
