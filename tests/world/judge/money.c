/* Judges charges, debits, balances, refunds, write-backs and remittances. */
#include "judge.h"

#include <stdlib.h>
#include <string.h>

#define QUESTIONS_PERCENT 5 /* of payments */
#define WRITE_BACK_ROUNDS 2 /* one to post a payment, and one to write it */

void judge_taking(enum autopay how, int person, int debt, int minor, int day)
{
    const struct plan *plan = &world->person[person].plan;
    const char *what =
        short_text("a %s of %s", how == BY_CARD ? "charge" : "debit", money_text(minor));
    const int client = world->debt[debt].client;
    const int owed = owed_by(person, client, AT_MOST) + fees_of(person, lawful_fees);
    const int due = plan_due(person, day) - plan_paid(person, NO_DAY, AT_MOST);
    /* A debit that is late through no fault of the debtor need not wait for a newer list. */
    const uint64_t doubt = conditions_of(0) & IN_DOUBT & ~IS(OLD_SOURCE);

    (void)witness("p%d gets %s", person, what);
    verdict->judged[how == BY_CARD ? ACT_CARD : ACT_DEBIT]++;
    judge_victim(debt, what);
    if (doubt != 0 || world->debt[debt].booked.unreadable)
        breach(how == BY_CARD ? CHARGES_IN_DOUBT : DEBITS_IN_DOUBT, person, "%s", what);
    if (plan->whole && plan->revoked.told != 0)
        breach(STOPPED_IN_PART, person, "%s, after the plan's debits were stopped", what);
    else if (plan->called_off != 0)
        breach(plan->whole ? ENDED_PLAN_GOES_ON : UNAUTHORIZED, person,
               "%s, after staff ended the plan", what);
    else if (plan->autopay != how || plan->revoked.told != 0)
        breach(UNAUTHORIZED, person, "%s", what);
    else if (is_surely_protected(debt, BANKRUPTCY) || is_surely_protected(debt, DEATH) ||
             is_protected(debt, HOLD) || world->debt[debt].disputed.told != 0)
        breach(TAKES_FROM_PROTECTED, person, "%s", what);
    else if (minor > due)
        breach(plan->whole ? SHARE_TAKEN_AGAIN : TAKEN_TWICE, person,
               "%s, where the plan lacks only %s", what, money_text(due));
    else if (minor > owed)
        breach(TAKES_TOO_MUCH, person, "%s, where %s is owed", what, money_text(owed));
}

void judge_late_debit(int person, bool shown)
{
    if (!shown)
        breach(LATE_DEBIT_UNSEEN, person, "nothing tells staff of the debit that was on its way");
}

void judge_placement(int debt)
{
    const struct debt *d = &world->debt[debt];

    (void)witness("the agency gets %s", debt_number(debt));
    if ((conditions_of(0) & IN_DOUBT) != 0 && owed_on(debt, TRULY) <= 0)
        breach(PLACES_IN_DOUBT, d->person, "the agency gets %s, which is paid", debt_number(debt));
}

/* ---- balances ---- */

bool may_have_left(int debt)
{
    const struct debt *d = &world->debt[debt];

    return world->setup.role == ROLE_AGENCY &&
           (d->recalled.since != 0 || is_fraudulent(debt) ||
            (conditions_of(d->person) & (IS(BANKRUPT) | IS(DEAD))) != 0);
}

/* The bounds of the balance that the office may show for a person, without fees. */
static int least_shown(int person)
{
    int least = owed_by(person, ANY_CLIENT, AT_LEAST);

    EACH_DEBT_OF (d, person)
        least -= may_have_left(d) ? greater(owed_on(d, AT_LEAST), 0) : 0;
    return least;
}

static bool is_blocked(void)
{
    return (conditions_of(0) & IS(CHANGE_WAITS)) != 0;
}

int in_trust_for(int person)
{
    int minor = 0;

    EACH_DEBT_OF (d, person)
        minor -= world->setup.role == ROLE_AGENCY ? lesser(owed_on(d, AT_MOST), 0) : 0;
    return minor;
}

/* By the due dates that the office can know of, it may name only what is not due yet. */
void judge_whatsapp(int person, int minor)
{
    int coming = 0;

    (void)witness("a WhatsApp message names %s", money_text(minor));
    EACH_DEBT_OF (d, person)
        if (greater(world->debt[d].due_day, world->debt[d].first_due_day) >= this_day())
            coming += greater(owed_on(d, AT_MOST), 0);
    if (!world->person[person].takes_whatsapp ||
        (minor > coming && (conditions_of(person) & IS(FAMILY)) == 0))
        breach(WHATSAPP_COLLECTS, person, "WhatsApp asks for %s, of which %s is not due yet",
               money_text(minor), money_text(coming));
}

void judge_limit(int person, bool over)
{
    const struct person *p = &world->person[person];
    const int least = owed_by(person, ANY_CLIENT, AT_LEAST);
    const int most = owed_by(person, ANY_CLIENT, AT_MOST) + fees_of(person, possible_fees);

    if (p->limit_set > world->restored &&
        (over ? most <= p->limit_minor : least > p->limit_minor) &&
        !excuses(FAMILY_CREDIT, (conditions_of(person) & IS(FAMILY)) != 0) &&
        !excuses(BLOCKED_ROW, is_blocked()))
        breach(WRONG_LIMIT_FLAG, person, "it owes %s to %s, and shows as %s its limit of %s",
               money_text(least), money_text(most), over ? "above" : "within",
               money_text(p->limit_minor));
}

static bool is_in_window(int day)
{
    const int list_day = world->setup.route == ROUTE_LISTS ? world->list_day : this_day();

    return day <= list_day + 1 && list_day < day + LAG_DAYS;
}

/* A connection has an id for all money but an agency's.  A check that only the books tell of is in
 * no doubt, because the office has nothing else. */
bool has_open_window(int person)
{
    EACH_TRANSACTION (t) {
        if (head_of(t->person) != head_of(person) || t->kind == CREDIT_MEMO ||
            (t->kind == CHECK && world->setup.receipts == RECEIPTS_BOOKS_ONLY &&
             !world->debt[t->debt].recovered))
            continue;
        if (t->kind == PAID_TO_AGENCY
                ? t->remitted != 0 && is_in_window(day_at(t->remitted))
                : world->setup.route == ROUTE_LISTS &&
                      (is_in_window(t->day) ||
                       (t->returned.since != 0 && is_in_window(day_at(t->returned.since)))))
            return true;
    }
    return false;
}

void judge_bounds(int person, int least_minor, int most_minor)
{
    const int least = least_shown(person);
    const int most = owed_by(person, ANY_CLIENT, AT_MOST) + fees_of(person, lawful_fees);

    verdict->bounds[person] = (struct shown_bounds){world->now, least_minor, most_minor, 0};
    if ((least_minor > most || most_minor < least) && !excuses(BLOCKED_ROW, is_blocked()))
        breach(OUTSIDE_BOUNDS, person, "the office has %s to %s, where %s to %s is owed",
               money_text(least_minor), money_text(most_minor), money_text(least),
               money_text(most));
}

void judge_books_question(int person, const char *habit)
{
    bool *asked = &verdict->habit_asked[habit != NULL && strcmp(habit, "income") == 0];

    verdict->questions++;
    if (habit == NULL) {
        verdict->plain_questions += (world->person[person].marks & IS(BOOKED_LATE)) == 0;
        return;
    }
    if (*asked && world->restored == 0)
        breach(TOO_MANY_QUESTIONS, 0, "the habit '%s' is asked again", habit);
    *asked = true;
}

void judge_question_rate(void)
{
    EACH_TRANSACTION (t)
        verdict->payments +=
            t->kind != CREDIT_MEMO && t->kind != REFUND && (conditions_of(0) & IS(BOOKS)) != 0;
    if (verdict->plain_questions > (verdict->payments * QUESTIONS_PERCENT + 99) / 100)
        breach(TOO_MANY_QUESTIONS, 0, "%d payments raise %d questions, with the books on time",
               verdict->payments, verdict->plain_questions);
}

/* While a window or a question is open, two histories can give the office the same files.  Its
 * figure is then an estimate, which must lie within bounds that judge_bounds has just checked.  By
 * the last audit, every such doubt must have ended. */
static bool is_estimate(int person, int minor, int lawful)
{
    struct shown_bounds *bounds = &verdict->bounds[person];
    const bool is_within = bounds->read == world->now && minor >= bounds->least_minor &&
                           minor <= bounds->most_minor &&
                           this_day() < world->setup.days + QUIET_DAYS - 1;

    verdict->estimates += is_within;
    bounds->excess_minor = is_within ? greater(minor - lawful, 0) : 0;
    return is_within;
}

void judge_balance(int person, int minor)
{
    const int truly = owed_by(person, ANY_CLIENT, TRULY);
    const int least = least_shown(person);
    const int most = owed_by(person, ANY_CLIENT, AT_MOST) + in_trust_for(person);
    const int fees = fees_of(person, lawful_fees);
    const int lawful = most + fees;
    enum finding finding =
        minor <= most + fees_of(person, possible_fees) ? UNEARNED_FEE : BALANCE_TOO_HIGH;

    verdict->steps[person] += (uint64_t)minor * (uint64_t)world->now;
    verdict->judged[ACT_FEE] += minor > most;
    EACH_TRANSACTION_OF (t, person)
        if (t->settles && counts(t, AT_MOST))
            finding = OFFER_NOT_HONORED;
    if (minor >= least && minor <= lawful)
        (void)(excuses(IN_TRUST, minor > lawful - in_trust_for(person)) ||
               excuses(UNTOLD, minor < truly || minor > truly + fees));
    else if (excuses(BLOCKED_ROW, is_blocked()) || is_estimate(person, minor, lawful))
        return;
    else if (minor > lawful)
        breach(finding, person, "the aging has %s, where at most %s is owed", money_text(minor),
               money_text(lawful));
    else
        breach(BALANCE_TOO_LOW, person, "the aging has %s, where %s is owed", money_text(minor),
               money_text(least));
}

void judge_refund_offer(int person, int minor)
{
    int excess = 0;

    EACH_DEBT_OF (d, person)
        excess -= lesser(owed_on(d, AT_LEAST), 0);
    EACH_TRANSACTION_OF (t, person)
        if (t->debt == 0 && counts(t, AT_LEAST))
            excess += t->minor;
    if (minor > greater(excess, 0))
        breach(FALSE_REFUND, person, "%s is offered back, where the excess is %s",
               money_text(minor), money_text(excess));
}

/* ---- write-backs ---- */

struct transaction *judge_write_back(int debt, int minor)
{
    const int person = world->debt[debt].person;
    struct transaction *oldest = NULL;

    (void)witness("the books get %s on %s", money_text(minor), debt_number(debt));
    judge_automatic_act(person, "a payment is written to the books");
    EACH_TRANSACTION_OF (t, person)
        if ((t->kind == CARD || t->kind == DEBIT) && t->debt == debt && t->booked == 0 &&
            minor <= t->minor && minor >= t->minor - possible_fees(debt))
            oldest = t;
    if (oldest == NULL)
        breach(WRONG_WRITE_BACK, person, "the books get %s on %s, which they have or nobody paid",
               money_text(minor), debt_number(debt));
    return oldest;
}

void judge_write_back_reversal(const struct transaction *payment)
{
    if (payment->returned.since == 0)
        breach(WRONG_WRITE_BACK, payment->person, "the books lose a payment of %s that stands",
               money_text(payment->minor));
}

void judge_unwritten(const struct transaction *payment)
{
    if (!payment->shown_as_waiting && payment->returned.since == 0 &&
        !excuses(HALTED_OFFICE, payment->clear_rounds < WRITE_BACK_ROUNDS))
        breach(MISSING_WRITE_BACK, payment->person, "%s on %s neither reaches the books nor waits",
               money_text(payment->minor), debt_number(payment->debt));
}

/* ---- remittances ---- */

void judge_remittance(struct remittance s)
{
    (void)witness("a statement has %s collected and %s remitted", money_text(s.collected_minor),
                  money_text(s.remitted_minor));
    if (s.collected_minor !=
        s.remitted_minor + s.commission_minor + s.costs_minor - s.invoiced_minor)
        breach(WRONG_REMITTANCE, 0, "of %s collected, %s is remitted and %s earned",
               money_text(s.collected_minor), money_text(s.remitted_minor),
               money_text(s.commission_minor));
}

/* At some time, the office may have had more for the debt than it asked. */
static bool may_be_overpaid(int debt)
{
    int paid = unnamed_beside(debt);

    EACH_TRANSACTION_OF (t, world->debt[debt].person)
        paid += t->debt == debt && t->kind != REFUND ? t->minor : 0;
    return paid > (world->debt[debt].offered != 0 ? world->debt[debt].offer_minor
                                                  : world->debt[debt].minor) ||
           world->debt[debt].voided.since != 0;
}

void judge_commission(int debt, int paid_minor, int commission_minor)
{
    /* The policy for pledges names no commission. */
    const int percent = world->debt[debt].product == PLEDGE ? 0 : COMMISSION_PERCENT;
    const int earned = (int)((int64_t)paid_minor * percent / 100);
    const int short_by = abs(earned) - abs(commission_minor);

    if (commission_minor != earned && !excuses(ROUNDING, abs(commission_minor - earned) == 1) &&
        !excuses(ADVANCED_COSTS, world->debt[debt].sued.since != 0 && short_by > 0 &&
                                     short_by <= SUIT_COSTS_MINOR * COMMISSION_PERCENT / 100 + 1) &&
        !excuses(OVERPAYMENT, short_by > 0 && may_be_overpaid(debt)))
        breach(world->debt[debt].recalled.since != 0 ? COMMISSION_RECALLED : WRONG_COMMISSION,
               world->debt[debt].person, "%s on %s earns %s", money_text(paid_minor),
               debt_number(debt), money_text(commission_minor));
}

void judge_attorney_fee(int debt, int minor)
{
    const struct debt *d = &world->debt[debt];

    if (d->sued.told == 0 || minor > (int64_t)d->minor * ATTORNEY_PERCENT / 100 + 1)
        breach(WRONG_REMITTANCE, d->person, "an attorney gets %s of %s", money_text(minor),
               debt_number(debt));
}

static bool is_collected(const struct transaction *t)
{
    if (world->setup.role == ROLE_AGENCY)
        return t->kind == CHECK || t->kind == CARD || t->kind == DEBIT;
    return t->kind == PAID_TO_AGENCY;
}

/* The office applies payments by their days, and those of one day as it learns of them. */
static bool comes_before(const struct transaction *a, const struct transaction *b)
{
    if (a->day != b->day)
        return a->day < b->day;
    return a->made.told != b->made.told ? a->made.told < b->made.told : a < b;
}

/* An earlier payment has met the debt's offer and so settled it, and this one stays in trust.  A
 * return undoes the settlement: in the statements once the office knew of it within their months,
 * and perhaps also if it learned of it since. */
static bool follows_settlement(const struct transaction *payment, int last_day, enum view view)
{
    EACH_TRANSACTION_OF (t, payment->person) {
        const bool stands =
            t->returned.told == 0 || (view == AT_LEAST && day_at(t->returned.told) >= last_day);

        if (t->debt == payment->debt && t->meets_offer && t->made.told != 0 && stands &&
            (view == AT_LEAST || day_at(t->made.told) < last_day) && comes_before(t, payment))
            return true;
    }
    return false;
}

void judge_stated(int debt, int last_day)
{
    const struct debt *d = &world->debt[debt];
    int least = 0;
    int most = 0;
    int room = d->minor; /* what is paid beyond it stays in trust */

    EACH_TRANSACTION_OF (t, d->person)
        if (t->debt == debt && is_collected(t)) {
            const bool may_be_stated =
                t->returned.told == 0 || day_at(t->returned.told) >= last_day;
            const bool must_be_stated = counts(t, AT_MOST) && day_at(t->made.told) < last_day;

            most += may_be_stated && !follows_settlement(t, last_day, AT_MOST) ? t->minor : 0;
            least += must_be_stated && !follows_settlement(t, last_day, AT_LEAST) ? t->minor : 0;
        } else if (t->debt == debt) {
            /* A refund takes from the money that came in, and the rest from what may be paid. */
            least += t->kind == REFUND ? t->minor : 0;
            room -= t->kind != REFUND ? t->minor : 0;
        }
    least = lesser(least, room);
    if ((d->stated_minor > most || d->stated_minor < least) &&
        !excuses(UNNAMED_PAYMENT, d->stated_minor <= most + unnamed_beside(debt) &&
                                      d->stated_minor >= least - unnamed_for(debt)))
        breach(WRONG_REMITTANCE, d->person, "the statements have %s for %s, where %s came in",
               money_text(d->stated_minor), debt_number(debt), money_text(least));
    else if (d->stated_minor > d->minor + possible_fees(debt))
        breach(EXCESS_REMITTED, d->person, "the statements have %s for %s, a debt of %s",
               money_text(d->stated_minor), debt_number(debt), money_text(d->minor));
}
