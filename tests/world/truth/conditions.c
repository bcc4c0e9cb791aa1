/* Derives the conditions of conditions.def from the truth. */
#include "world.h"

#define OLD_DEBT_DAYS   (6 * 365)
#define CHARGE_OFF_DAYS 180

static_assert(CONDITIONS <= 64, "a set of conditions is one integer");

const char *const condition_words[] = {
#define CONDITION(name, word) word,
#include "conditions.def"
#undef CONDITION
    NULL};

static uint64_t when(bool holds, uint64_t conditions)
{
    return holds ? conditions : 0;
}

uint64_t setup_conditions(const struct setup *setup)
{
    return IS(SUPPLIER) << setup->role | when(setup->consumers, IS(CONSUMERS)) |
           when(setup->route == ROUTE_LISTS, IS(BOOKS)) |
           when(setup->route == ROUTE_CONNECTION, IS(BOOKS) | IS(CONNECTION)) |
           when(setup->receipts == RECEIPTS_BANK_FILES, IS(BANK_FILES)) |
           when(setup->lockbox, IS(LOCKBOX)) | when(setup->fee != FEE_NONE, IS(FEES)) |
           when(setup->partner, IS(PARTNER)) | when(setup->portal, IS(PORTAL)) |
           when(setup->debits, IS(DEBITS));
}

/* Live books have every payment, so then the bank file may be old. */
static bool has_old_source(void)
{
    return (world->setup.route == ROUTE_LISTS && this_day() - world->list_day > LIST_MAX_AGE) ||
           (world->has_bank_file && world->setup.route != ROUTE_CONNECTION &&
            this_day() - world->bank_day > BANK_MAX_AGE);
}

bool is_open(int debt)
{
    const struct debt *d = &world->debt[debt];

    return d->billed.told != 0 && d->recalled.since == 0 && owed_on(debt, TRULY) > 0;
}

bool is_fraudulent(int debt)
{
    return world->debt[debt].item.fraud != 0 || world->debt[debt].item.blocked != 0;
}

bool is_victim(int person)
{
    EACH_DEBT_OF (d, person)
        if (is_fraudulent(d))
            return true;
    return false;
}

bool is_kept_out(int debt)
{
    return world->debt[debt].item.deleted != 0 || world->debt[debt].item.blocked != 0;
}

int head_of(int person)
{
    return world->person[person].parent != 0 ? world->person[person].parent : person;
}

int payer_of(int person)
{
    return world->person[person].billed_with_parent ? head_of(person) : person;
}

bool is_moving(int debt)
{
    return world->debt[debt].former != 0 &&
           (world->debt[debt].moved_in == 0 || world->debt[debt].moved_in < world->restored);
}

static uint64_t debt_conditions(int debt)
{
    const struct debt *d = &world->debt[debt];
    const int late = this_day() - d->delinquent_day;
    const uint64_t past =
        when(d->former != 0, IS(REBILLED)) | when(d->written_off.since != 0, IS(WRITTEN_OFF)) |
        when(d->due_day != d->first_due_day, IS(EXTENDED)) | when(d->joint != 0, IS(JOINT)) |
        when(d->booked.unreadable, IS(ODD_RECORD)) | when(d->product == MEDICAL_BILL, IS(MEDICAL)) |
        when(late > OLD_DEBT_DAYS, IS(OLD_DEBT)) | when(late > CHARGE_OFF_DAYS, IS(CHARGED_OFF));

    if (!is_open(debt))
        return past;
    return past | IS(OWES) |
           when(d->disputed.since != 0 || d->item.asked != 0 || is_fraudulent(debt), IS(DISPUTED)) |
           when(d->with_partner, IS(PLACED)) |
           when(d->offered != 0 && this_day() + 3 <= d->offer_day, IS(OFFER)) |
           when(this_day() > d->due_day - 5 && this_day() < d->due_day + 10, IS(PROMPTED));
}

static uint64_t money_conditions(const struct transaction *t)
{
    const bool can_return = t->kind == CHECK || t->kind == CARD || t->kind == DEBIT;

    if (t->returned.since != 0)
        return IS(BOUNCED) | when(t->unnamed, IS(VAGUE));
    return when(t->unapplied_minor > 0, IS(CREDIT)) | when(t->unnamed, IS(VAGUE)) |
           when(t->kind == PAID_TO_AGENCY, IS(PAID_AGENCY)) | when(t->remitted != 0, IS(REMITTED)) |
           when(can_return && t->day < this_day() && this_day() <= t->day + 5, IS(FRESH_PAYMENT));
}

static uint64_t plan_conditions(int person)
{
    const struct plan *plan = &world->person[person].plan;
    const bool runs = plan->debt != 0 && !plan->ended && is_open(plan->debt);
    const bool automatic = runs && plan->revoked.since == 0;

    return when(plan->debt != 0, IS(PLAN)) |
           when(runs && plan->autopay == NO_AUTOPAY &&
                    plan->due_day[plan->parts - 1] > this_day() &&
                    plan_due(person, this_day() - 1) <= plan_paid(person, NO_DAY, AT_MOST),
                IS(MAY_AUTHORIZE)) |
           when(runs && plan_due(person, this_day() + 2) > plan_paid(person, NO_DAY, TRULY),
                IS(INSTALLMENT_DUE)) |
           when(automatic && plan->autopay == BY_CARD, IS(AUTOPAY) | IS(CARD_SAVED)) |
           when(automatic && plan->autopay == BY_DEBIT, IS(AUTOPAY) | IS(DEBIT_AUTHORIZED));
}

static bool has_gone_namesake(int person)
{
    EACH_PERSON (other) {
        const struct person *p = &world->person[other];

        if (other != person && p->name == world->person[person].name &&
            (p->protection[BANKRUPTCY].fact.since != 0 || p->protection[DEATH].fact.since != 0))
            return true;
    }
    return false;
}

static uint64_t person_conditions(int person)
{
    const struct person *p = &world->person[person];
    uint64_t found = p->marks | plan_conditions(person);

    for (int i = 0; i < PROTECTIONS; i++)
        found |= when(p->protection[i].fact.since != 0, IS(BANKRUPT) << i);
    EACH_DEBT_OF (d, person) {
        found |= world->debt[d].person == person ? debt_conditions(d) : IS(REBILLED);
        found |= when(world->debt[d].client != world->debt[p->debt[0]].client, IS(TWO_CLIENTS));
    }
    EACH_TRANSACTION_OF (t, person)
        found |= money_conditions(t);
    return found | when(world->setup.consumers && p->age < 18, IS(MINOR)) |
           when((found & IS(NAMESAKE)) != 0 && has_gone_namesake(person), IS(NAMESAKE_GONE)) |
           when(p->last_asked != 0 && this_day() - day_at(p->last_asked) < 5, IS(PROMPTED));
}

uint64_t conditions_of(int person)
{
    return setup_conditions(&world->setup) | world->marks | when(has_old_source(), IS(OLD_SOURCE)) |
           when(world->restored != 0 && this_day() - day_at(world->restored) < 14,
                IS(AFTER_RESTORE)) |
           (person != 0 ? person_conditions(person) : 0);
}

/* A death or a bankruptcy is the person's, and files with a Social Security number and a birth date
 * say who that is.  The others cover what the person spoke of: at an agency one debt, and at a
 * creditor all that it had then. */
bool is_protected(int debt, enum protection protection)
{
    const struct debt *d = &world->debt[debt];
    const struct protection_fact *known = &world->person[d->person].protection[protection];
    /* A client's file does not say when the bill was issued. */
    const int arose_day = world->setup.role == ROLE_AGENCY ? d->due_day : d->issued_day;

    if (known->fact.told == 0 || is_moving(debt))
        return false;
    if (protection == BANKRUPTCY && arose_day >= day_at(known->fact.since))
        return false;
    if (protection == BANKRUPTCY || protection == DEATH)
        return world->setup.consumers || d->client == world->debt[known->debt].client;
    if (world->setup.role == ROLE_AGENCY)
        return debt == known->debt;
    return protection == HOLD || greater(d->billed.told, d->moved_in) < known->fact.told;
}

int pause_of(int debt)
{
    const struct debt *d = &world->debt[debt];
    const int parents = world->person[payer_of(d->person)].protection[HOLD].fact.told;

    if (is_protected(debt, HOLD))
        return world->person[d->person].protection[HOLD].fact.told;
    return payer_of(d->person) != d->person && d->billed_mailbox == NO_MAILBOX && !is_moving(debt)
               ? parents
               : 0;
}

bool is_surely_protected(int debt, enum protection protection)
{
    const struct debt *d = &world->debt[debt];
    const struct protection_fact *known = &world->person[d->person].protection[protection];
    const bool in_doubt = debt != known->debt && (d->thin || world->debt[known->debt].thin);

    return is_protected(debt, protection) &&
           !(in_doubt && world->questions_answered <= greater(known->recorded, d->billed.told));
}
