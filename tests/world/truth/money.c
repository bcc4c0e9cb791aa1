/* What people owe: truly, and at most and at least by what the office was told. */
#include "world.h"

#include <stdlib.h>

int next_person(int person)
{
    while (++person <= PEOPLE_MAX)
        if (world->person[person].exists)
            return person;
    return 0;
}

int next_debt(int debt)
{
    while (++debt <= world->debts)
        if (world->debt[debt].person != 0)
            return debt;
    return 0;
}

int lesser(int a, int b)
{
    return a < b ? a : b;
}

int greater(int a, int b)
{
    return a > b ? a : b;
}

void tell(struct fact *fact)
{
    if (fact->since != 0 && fact->told == 0)
        fact->told = world->now;
}

void tell_money(struct transaction *transaction, struct fact *fact)
{
    if (fact->since != 0 && fact->told == 0)
        world->person[transaction->person].last_money = world->now;
    tell(fact);
}

struct transaction *add_transaction(enum money kind, int person, int debt, int minor)
{
    const struct debt *d = &world->debt[debt];
    struct person *payer = &world->person[person];
    struct transaction *added = &world->transaction[++world->transactions];

    if (world->transactions > TRANSACTIONS_MAX)
        abort();
    /* The bookkeeper takes up to three days, which is within the office's lag of seven. */
    *added = (struct transaction){.kind = kind,
                                  .person = person,
                                  .debt = debt,
                                  .stub = debt,
                                  .minor = minor,
                                  .day = this_day(),
                                  .previous = payer->last_transaction,
                                  .made.since = world->now,
                                  .book_day = this_day() + 1 + (person + debt) % 3};
    added->meets_offer = kind != CREDIT_MEMO && d->offered != 0 && minor >= d->offer_minor &&
                         this_day() <= d->offer_day;
    payer->last_transaction = world->transactions;
    payer->last_money = world->now;
    return added;
}

/* For a fact that lowers what is owed. */
static bool holds(struct fact fact, enum view view)
{
    return (view == AT_MOST ? fact.told : fact.since) != 0;
}

bool counts(const struct transaction *transaction, enum view view)
{
    const struct fact returned = transaction->returned;

    return holds(transaction->made, view) &&
           (view == AT_LEAST ? returned.told : returned.since) == 0;
}

bool belongs(int debt, int person, enum view view)
{
    const struct debt *d = &world->debt[debt];

    if (d->former == 0 || d->move_shown || view == TRULY)
        return d->person == person;
    return view == AT_MOST && (d->person == person || d->former == person);
}

int owed_on(int debt, enum view view)
{
    const struct debt *d = &world->debt[debt];
    bool forgiven = holds(d->written_off, view);
    int owed = holds(d->voided, view) || (view != TRULY && d->billed.told == 0) ? 0 : d->minor;
    int offer_lacks = d->offer_minor;

    EACH_TRANSACTION_OF (t, d->person)
        if (t->debt == debt && counts(t, view)) {
            owed -= t->minor;
            offer_lacks -= t->made.since >= d->offered ? t->minor : 0;
            forgiven = forgiven || t->settles;
        }
    /* Other payments than the one that was offered may count toward it, and exceed it. */
    if (view == AT_LEAST && d->offered != 0 && d->minor - owed >= d->offer_minor)
        return lesser(lesser(owed, offer_lacks), 0);
    return forgiven ? lesser(owed, 0) : owed;
}

int unnamed_for(int debt)
{
    int minor = 0;

    EACH_TRANSACTION_OF (t, world->debt[debt].person)
        minor += t->unnamed && t->debt == debt && counts(t, AT_MOST) ? t->minor : 0;
    return minor;
}

int unnamed_beside(int debt)
{
    int minor = 0;

    EACH_TRANSACTION_OF (t, world->debt[debt].person)
        minor += t->unnamed && t->debt != debt && counts(t, AT_LEAST) ? t->minor : 0;
    return minor;
}

int loan_after(int debt, int day)
{
    const struct debt *d = &world->debt[debt];
    const int due = day < d->due_day ? 0 : (day - d->due_day) / 7 + 1;

    return due < d->loan_parts ? (d->minor / d->loan_parts - 1) * (d->loan_parts - due) : 0;
}

/* Until the office is shown a move, either customer may have the invoice's balance or its excess.
 */
static int share_of(int debt, int person, enum view view)
{
    const struct debt *d = &world->debt[debt];
    const int owed = owed_on(debt, view);

    if (d->former == 0 || d->move_shown || view == TRULY)
        return d->person == person ? owed : 0;
    return view == AT_MOST ? greater(owed, 0) : lesser(owed, 0);
}

int owed_by(int person, int client, enum view view)
{
    int owed = 0;
    int recoverable = 0;

    /* A typed check that names nothing may go to a debt that was written off. */
    EACH_DEBT_OF (d, person)
        if (view == AT_MOST && world->setup.receipts == RECEIPTS_TYPED &&
            world->debt[d].written_off.since != 0 && !world->debt[d].recovered)
            recoverable += world->debt[d].minor;
    EACH_DEBT_OF (d, person)
        if (client == ANY_CLIENT || world->debt[d].client == client)
            owed += share_of(d, person, view);
    EACH_TRANSACTION_OF (t, person)
        if (t->debt == 0 && counts(t, view)) {
            const int recovered = t->kind == CHECK ? lesser(t->minor, recoverable) : 0;

            recoverable -= recovered;
            owed -= t->minor - recovered;
        }
    return owed;
}

/* ---- late fees ---- */

int possible_fees(int debt)
{
    const struct debt *d = &world->debt[debt];
    const int days = this_day() - d->first_due_day - FEE_GRACE_DAYS;

    if (world->setup.fee == FEE_NONE || days < 0 || d->product == PLEDGE)
        return 0;
    /* A new due date can bring the flat fee again. */
    if (world->setup.fee == FEE_FLAT)
        return FLAT_FEE_MINOR * (d->due_day != d->first_due_day ? 2 : 1);
    return (int)(((int64_t)d->minor * MONTHLY_FEE_BP / 10000 + 1) * (days / 28 + 1));
}

static bool is_unpaid(int debt, enum view view)
{
    const struct debt *d = &world->debt[debt];

    return owed_on(debt, view) + unnamed_for(debt) > 0 &&
           (owed_by(d->person, ANY_CLIENT, view) > 0 ||
            (is_moving(debt) && owed_by(d->former, ANY_CLIENT, AT_MOST) > 0));
}

/* The customer has been paused since before the office could charge the invoice a fee. */
static bool is_spared(int debt)
{
    const struct debt *d = &world->debt[debt];
    const int paused = pause_of(debt);

    return paused > world->restored && d->former == 0 &&
           (paused < d->billed.told || day_at(paused) < d->first_due_day + FEE_GRACE_DAYS);
}

int lawful_fees(int debt)
{
    const struct debt *d = &world->debt[debt];

    return (d->was_late || is_unpaid(debt, AT_MOST)) && !is_spared(debt) ? possible_fees(debt) : 0;
}

int fees_of(int person, int (*fees)(int debt))
{
    int sum = 0;

    EACH_DEBT_OF (d, person)
        sum += fees(d);
    return sum;
}

void note_late_debts(void)
{
    EACH_DEBT (d)
        if (this_day() >= world->debt[d].first_due_day + FEE_GRACE_DAYS - 1 && is_unpaid(d, TRULY))
            world->debt[d].was_late = true;
}

/* ---- plans ---- */

int plan_due(int person, int day)
{
    const struct plan *plan = &world->person[person].plan;
    int due = 0;

    for (int i = 0; i < plan->parts && plan->due_day[i] <= day; i++)
        due += plan->minor[i];
    return due;
}

int plan_paid(int person, int day, enum view view)
{
    const struct plan *plan = &world->person[person].plan;
    int paid = 0;

    /* The office knows of what it took itself, even before that settles. */
    EACH_TRANSACTION_OF (t, person)
        if (world->debt[t->debt].in_plan && t->kind != CREDIT_MEMO &&
            t->made.since > plan->agreed && t->day <= day && counts(t, t->automatic ? TRULY : view))
            paid += t->minor;
    return paid;
}
