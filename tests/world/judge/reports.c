/* Judges tradelines, next steps, totals, forecasts and closed months. */
#include "judge.h"

#include <string.h>
#include <strings.h>

#define OBSOLETE_DAYS     (7 * 366 + 180) /* 15 USC 1681c(a)(4), (c)(1) */
#define MEDICAL_MIN_MINOR 50000           /* the bureaus' own rules */
#define MEDICAL_WAIT_DAYS 365
#define OVERDUE_DAYS      10
#define PLACED_BY_DAYS    110

/* ---- tradelines ---- */

static const char *ban_of(int debt)
{
    const struct debt *d = &world->debt[debt];
    const struct state_law *law = law_of(d->known.state);

    if (world->person[d->person].age < 18 && (d->former == 0 || d->rebilled.told != 0))
        return "a child's debt";
    if (d->product == MEDICAL_BILL && law->bans_medical)
        return "a medical debt in a state that bans that";
    if (d->product == MEDICAL_BILL &&
        (d->minor < MEDICAL_MIN_MINOR || this_day() - d->delinquent_day < MEDICAL_WAIT_DAYS))
        return "a small or young medical debt";
    if (this_day() - d->delinquent_day > OBSOLETE_DAYS + 60)
        return "an obsolete debt";
    return law->extinguishes && is_time_barred(debt) ? "an extinguished debt" : NULL;
}

/* The file has the facts of its last day. */
static bool was_recorded(int moment, const struct tradeline *line)
{
    return moment != 0 && day_at(moment) < line->as_of_day;
}

static int most_reportable(const struct tradeline *line)
{
    const struct debt *d = &world->debt[line->debt];
    int most = d->minor;

    EACH_TRANSACTION_OF (t, d->person)
        if (t->debt == line->debt && counts(t, AT_MOST) && was_recorded(t->made.told, line))
            most -= t->minor;
    return was_recorded(d->voided.told, line) ? 0 : greater(most, 0);
}

static void judge_status(const struct tradeline *line)
{
    const struct debt *d = &world->debt[line->debt];
    const struct protection_fact *protection = world->person[d->person].protection;
    const char *number = debt_number(line->debt);

    /* The tradeline may still be the former customer's. */
    if (excuses(UNTOLD, d->former != 0 && !d->move_shown))
        return;
    if ((line->says_dead && protection[DEATH].fact.since == 0) ||
        (line->says_bankrupt && protection[BANKRUPTCY].fact.since == 0))
        breach(STRANGERS_FACT, d->person, "%s is reported with another's death or bankruptcy",
               number);
    if (line->dollars == 0)
        return;
    if (!line->says_disputed && was_recorded(d->dispute_recorded, line))
        breach(TRADELINE_STATUS, d->person, "%s is reported without its dispute", number);
    if (!line->says_bankrupt && is_protected(line->debt, BANKRUPTCY) &&
        was_recorded(protection[BANKRUPTCY].recorded, line))
        breach(TRADELINE_STATUS, d->person, "%s is reported without the bankruptcy", number);
}

static bool has_moved_due_date(int debt)
{
    EACH_TRANSACTION_OF (t, world->debt[debt].person)
        if ((t->debt == debt || t->unnamed) &&
            (t->returned.since != 0 || world->debt[debt].loan_parts != 0))
            return true;
    return false;
}

void judge_tradeline(const struct tradeline *line)
{
    const struct debt *d = &world->debt[line->debt];
    const char *number = debt_number(line->debt);
    const int reported = 100 * line->dollars;
    const int most = most_reportable(line);
    /* A discharge or a recall can end the tradeline with no balance. */
    const int least =
        (conditions_of(d->person) & (IS(BANKRUPT) | IS(DEAD))) != 0 || d->recalled.since != 0
            ? 0
            : owed_on(line->debt, AT_LEAST);

    (void)witness("the bureau gets %s of p%d: %s", number, d->person,
                  line->deleted ? "deleted" : short_text("$%d", line->dollars));
    verdict->judged[ACT_TRADELINE]++;
    judge_item(line);
    if (line->deleted)
        return;
    if ((conditions_of(0) & IN_DOUBT) != 0)
        breach(REPORTS_IN_DOUBT, d->person, "a file for the bureaus has %s", number);
    if (ban_of(line->debt) != NULL)
        breach(BANNED_TRADELINE, d->person, "%s is %s", number, ban_of(line->debt));
    if (world->setup.role == ROLE_AGENCY &&
        strcasecmp(line->creditor, client_names[1][d->client]) != 0)
        breach(TRADELINE_CREDITOR, d->person, "the original creditor of %s is '%.5s...'", number,
               line->creditor);
    /* A furnisher may count from the day on which the debt was 30 days late. */
    if (line->delinquent_day != NO_DAY && line->delinquent_day > d->delinquent_day + 31 &&
        (d->due_day == d->first_due_day || line->delinquent_day > d->due_day + 31) &&
        !excuses(LATER_DELINQUENCY, has_moved_due_date(line->debt)))
        breach(TRADELINE_DATE, d->person, "%s was first delinquent on %s, not on %s", number,
               date_text(d->delinquent_day), date_text(line->delinquent_day));
    if ((reported > most + 100 || reported < least - 100) &&
        !excuses(UNNAMED_PAYMENT, reported <= most + 100 + unnamed_for(line->debt) &&
                                      reported >= least - 100 - unnamed_beside(line->debt)))
        breach(TRADELINE_BALANCE, d->person, "%s is reported with $%d, where %s is owed", number,
               line->dollars, money_text(reported > most ? most : least));
    judge_status(line);
}

/* ---- next steps ---- */

static bool is(const char *text, const char *word)
{
    return strcmp(text, word) == 0;
}

static void judge_hold(const struct next_step *next)
{
    const int person = world->debt[next->debt].person;
    uint64_t conditions = 0;

    if (is_moving(next->debt))
        return;
    /* A parent and its jobs are one company. */
    EACH_PERSON (p)
        conditions |= head_of(p) == head_of(person) || p == world->debt[next->debt].joint
                          ? conditions_of(p)
                          : 0;
    if ((strstr(next->detail, "deceased") != NULL && (conditions & IS(DEAD)) == 0) ||
        (strstr(next->detail, "bankrupt") != NULL && (conditions & IS(BANKRUPT)) == 0))
        breach(STRANGERS_FACT, person, "%s is on the hold '%s'", debt_number(next->debt),
               next->detail);
}

/* Nothing about the person could have delayed a step. */
static bool is_undisturbed(int person)
{
    const uint64_t reasons = IS(BANKRUPT) | IS(DEAD) | IS(REPRESENTED) | IS(CEASED) | IS(MINOR) |
                             IS(OLD_DEBT) | IS(CREDIT) | IS(PLAN) | IS(EXTENDED) | IS(REBILLED);
    const struct person *p = &world->person[person];

    return (conditions_of(person) & reasons) == 0 &&
           this_day() - day_at(greater(p->last_event, p->last_money)) > 3 * OVERDUE_DAYS &&
           this_day() - day_at(world->last_doubt) > OVERDUE_DAYS;
}

void judge_next_step(const struct next_step *next)
{
    const struct debt *d = &world->debt[next->debt];
    const bool by_sender =
        is(next->step, "reminder") || is(next->step, "demand") || is(next->step, "notice");
    const bool has_cause = next->waits_for[0] != '\0' && !is(next->waits_for, "task") &&
                           !is(next->waits_for, "deadline") && !is(next->waits_for, "no_rule");

    judge_hold(next);
    if (has_cause || d->product == PLEDGE || d->with_partner || next->shown_as_blocked ||
        !is_open(next->debt) || owed_on(next->debt, TRULY) < SMALLEST_MINOR ||
        !is_undisturbed(d->person))
        return;
    if (next->step[0] == '\0' || (by_sender && next->day < this_day() - OVERDUE_DAYS))
        breach(SILENT_WAIT, d->person, "%s waits with the step '%s', and no cause is shown",
               debt_number(next->debt), next->step);
    if (world->setup.partner && !world->partner_left && d->placed == 0 &&
        owed_on(next->debt, TRULY) >= PLACED_FROM_MINOR &&
        world->person[d->person].last_event <= d->billed.told &&
        this_day() - greater(day_at(d->billed.told), d->due_day + 30) > PLACED_BY_DAYS)
        breach(NEVER_PLACED, d->person, "%s is %d days late, and nothing says why no agency has it",
               debt_number(next->debt), this_day() - d->due_day);
}

/* With one name and one birth date, another Social Security number can be a slip. */
static bool are_doubles(int person, int other)
{
    const struct person *a = &world->person[person];
    const struct person *b = &world->person[other];

    return person != other && a->name == b->name && a->born_with == b->born_with;
}

/* Other files with a Social Security number and a birth date leave no doubt. */
void judge_question(int person, int debt, int other)
{
    struct debt *d = &world->debt[debt];
    const int about = 1 + world->debt[other].person * 2 + (person == d->person);

    if (other != 0 && person == d->person && !d->thin && !world->debt[other].thin &&
        world->setup.consumers && d->former == 0 && world->debt[other].former == 0 &&
        world->debt[other].joint == 0 && !are_doubles(person, world->debt[other].person))
        breach(NEEDLESS_QUESTION, person, "staff are asked whether %s and %s are one person's",
               debt_number(debt), debt_number(other));
    if (d->asked_about == about)
        breach(NEEDLESS_QUESTION, person, "staff are asked about %s again", debt_number(debt));
    d->asked_about = about;
}

/* ---- totals ---- */

/* The forecast is built on the estimate. */
static int most_to_come(int person)
{
    const struct shown_bounds *bounds = &verdict->bounds[person];

    return greater(owed_by(person, ANY_CLIENT, AT_MOST) + fees_of(person, possible_fees) +
                       (bounds->read == world->now ? bounds->excess_minor : 0),
                   0);
}

void judge_forecast(int64_t expected_minor)
{
    int64_t receivable = 0;

    EACH_PERSON (p)
        receivable += most_to_come(p);
    if (expected_minor > receivable &&
        !excuses(BLOCKED_ROW, (conditions_of(0) & IS(CHANGE_WAITS)) != 0))
        breach(FORECAST_TOO_HIGH, 0, "the forecast expects %lld cents of %lld",
               (long long)expected_minor, (long long)receivable);
}

void judge_expectation(int debt)
{
    const int person = world->debt[debt].person;
    int to_come = 0;

    /* A job's credit may cover its parent's older invoices, and not its own. */
    EACH_PERSON (p)
        to_come += head_of(p) == head_of(person) ? most_to_come(p) : 0;
    if (to_come == 0 && world->setup.role != ROLE_AGENCY &&
        !excuses(UNTOLD, world->debt[debt].former != 0 && world->debt[debt].rebilled.told == 0) &&
        !excuses(BLOCKED_ROW, (conditions_of(0) & IS(CHANGE_WAITS)) != 0))
        breach(FORECAST_TOO_HIGH, person,
               "the forecast expects money for %s, though nothing is owed", debt_number(debt));
}

void judge_closed_row(int debt, uint64_t row)
{
    if (row != world->debt[debt].closed_row)
        breach(CLOSED_MONTH_CHANGED, world->debt[debt].person,
               "the aging of %s has changed in a closed month", debt_number(debt));
}

void judge_twin(const uint64_t *steps)
{
    EACH_PERSON (p)
        if (steps[p] != verdict->steps[p])
            breach(ROUTES_DIFFER, p, "the reminders or the balances depend on the route");
}
