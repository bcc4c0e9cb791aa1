/* Events of the creditor: customers, invoices and their corrections. */
#include "events.h"

#define YEAR              365
#define REUSED_AFTER_DAYS 10

static bool arrives(const struct event *e)
{
    const int own = e->person * VERSIONS;
    const int mailboxes[] = {own, NO_MAILBOX, FILLER_MAILBOX, NO_MAILBOX, e->home * VERSIONS,
                             own, own};
    struct person *p = &world->person[e->person];

    *p = (struct person){.exists = true,
                         .name = e->name % NAMES,
                         .age = e->age,
                         .first_state = e->state,
                         .first_mailbox = mailboxes[e->email],
                         .born_with = e->other != 0 ? e->other : e->person,
                         .contact = {mailboxes[e->email],
                                     (e->home != 0 ? e->home : e->person) * VERSIONS, e->state}};
    if (e->parent != e->person && world->person[e->parent].exists) {
        p->parent = e->parent;
        p->billed_with_parent = e->email == PARENTS_EMAIL;
        p->marks |= IS(FAMILY);
        world->person[e->parent].marks |= IS(FAMILY);
    }
    EACH_PERSON (other)
        if (other != e->person && world->person[other].name == p->name) {
            world->person[other].marks |= IS(NAMESAKE);
            p->marks |= IS(NAMESAKE);
        }
    return true;
}

/* A junior has the other's name, a spouse the mailbox, and a twin the birth date. */
static void draw_relative(struct event *e, int other)
{
    const struct person *o = &world->person[other];
    const int first = (o->name + draw_between(1, FIRST_NAMES - 1)) % FIRST_NAMES;

    e->home = other;
    e->state = o->first_state;
    e->name = draw_percent(35) ? o->name : o->name - o->name % FIRST_NAMES + first;
    if (e->name != o->name && draw_percent(30)) {
        e->other = other;
        e->age = o->age;
    }
    if (o->first_mailbox == other * VERSIONS && draw_percent(50))
        e->email = HOMES_EMAIL;
}

/* Books that name a job by its parent allow no second customer of that name. */
static void draw_job(struct event *e, int other)
{
    const int parent = head_of(other);

    if ((world->person[parent].marks & IS(NAMESAKE)) != 0)
        return;
    e->name = draw_below(3) * FIRST_NAMES;
    EACH_PERSON (sibling)
        if (world->person[sibling].parent == parent && world->person[sibling].name == e->name)
            return;
    e->parent = parent;
    e->email = draw_percent(50) ? PARENTS_EMAIL : OWN_EMAIL;
}

static void draw_arrival(struct event *e)
{
    const int other = draw_between(1, e->person);
    const bool has_other = other != e->person;

    e->name = has_other && (world->person[other].marks & IS(FAMILY)) == 0 && draw_percent(8)
                  ? world->person[other].name
                  : (e->person * 61 + world->setup.seed) % NAMES;
    e->age = !world->setup.consumers ? 0
             : draw_percent(4)       ? draw_between(9, 16)
                                     : draw_between(20, 80);
    e->state = draw_below(STATES);
    e->email = draw_percent(12) ? NO_EMAIL : draw_percent(2) ? FILLER_EMAIL : OWN_EMAIL;
    if (has_other && world->setup.consumers &&
        world->person[other].contact.home == other * VERSIONS && draw_percent(15))
        draw_relative(e, other);
    if (has_other && world->setup.role == ROLE_SUPPLIER && world->setup.twin == ROUTE_NONE &&
        has_condition(IS(BOOKS)) && draw_percent(20))
        draw_job(e, other);
}

static int draw_due_days(void)
{
    const bool old = world->setup.consumers && draw_percent(this_day() == 0 ? 8 : 2);

    if (old)
        return -draw_between(YEAR, 9 * YEAR);
    /* Only a debt that is long overdue gets to a bureau within a short run. */
    if (world->setup.role == ROLE_AGENCY ||
        (event_kind(frequent_kind)->of_bureau && this_day() == 0))
        return -draw_between(35, 500);
    if (this_day() == 0 ? draw_percent(35) : draw_percent(90))
        return draw_between(5, 30);
    /* A business with an agency has more old debts. */
    return -(draw_percent(world->setup.partner ? 40 : 75) ? draw_between(1, 60)
                                                          : draw_between(61, 300));
}

static void draw_bill(struct event *e)
{
    static const int usual_minor[] = {10000, 25000, 50000, 90000, 120000, 470000};
    static const int products[] = {MEDICAL_BILL, CARD_ACCOUNT, RENT};

    e->debt = world->debts + 1;
    e->minor = draw_percent(2)    ? draw_between(100, 900)
               : draw_percent(40) ? usual_minor[draw_below(COUNT_OF(usual_minor))]
                                  : draw_between(5000, 400000);
    e->days = draw_due_days();
    if (world->setup.role == ROLE_AGENCY) {
        e->client = draw_below(CLIENTS);
        e->email = draw_percent(10) ? NO_EMAIL : draw_percent(6) ? CLIENTS_EMAIL : OWN_EMAIL;
    }
    if (world->setup.role == ROLE_SUPPLIER && world->setup.twin == ROUTE_NONE &&
        has_condition(IS(BOOKS)) && draw_percent(6))
        e->email = BUYERS_EMAIL;
    if (world->setup.route == ROUTE_COMMANDS && world->setup.twin == ROUTE_NONE && e->debt % 4 == 0)
        e->product = PLEDGE;
    if (!world->setup.consumers)
        return;
    e->thin = e->client == 2 && world->person[e->person].age >= 18 && draw_percent(50);
    e->product = products[world->setup.role == ROLE_AGENCY ? e->client : draw_percent(75)];
    e->other = draw_percent(8) ? draw_person() : 0;
    /* A card's last statement can be due years after its first missed payment. */
    e->older = e->product == CARD_ACCOUNT && e->days < 0 && draw_percent(15)
                   ? draw_between(60, 8 * YEAR)
                   : 0;
}

static bool can_be_joint(int other, int person)
{
    return other != person && world->person[other].exists && world->person[other].age >= 18 &&
           world->person[other].name != world->person[person].name;
}

/* A client without customer numbers could not tell two such businesses apart either. */
static bool has_namesake_at(int person, int client)
{
    EACH_DEBT (d)
        if (world->debt[d].client == client && world->debt[d].person != person &&
            world->person[world->debt[d].person].name == world->person[person].name)
            return world->setup.role == ROLE_AGENCY && !world->setup.consumers && client != 1;
    return false;
}

static bool is_billed(const struct event *e)
{
    struct person *p = &world->person[e->person];
    struct debt *d = &world->debt[e->debt];
    const int due_day = this_day() + e->days;
    const int issued_day = lesser(due_day - 30, this_day() - (this_day() == 0));

    /* Only a client's older debts still come in for the dead and the bankrupt. */
    if (e->debt == 0 || e->debt > DEBTS_MAX || d->person != 0 || p->debts == PERSON_DEBTS_MAX ||
        has_namesake_at(e->person, e->client % CLIENTS) ||
        (world->setup.role != ROLE_AGENCY &&
         (conditions_of(e->person) & (IS(DEAD) | IS(BANKRUPT))) != 0))
        return false;
    *d = (struct debt){.person = e->person,
                       .joint = can_be_joint(e->other, e->person) ? e->other : 0,
                       .client = e->client % CLIENTS,
                       .product = e->product,
                       .thin = e->thin != 0,
                       .minor = e->minor,
                       .issued_day = issued_day - e->older,
                       .due_day = due_day,
                       .first_due_day = due_day,
                       .delinquent_day = due_day - e->older,
                       .known = p->contact,
                       .billed.since = world->now};
    if (e->email == BUYERS_EMAIL)
        d->billed_mailbox = e->person * VERSIONS + VERSIONS - 1;
    else if (e->email != OWN_EMAIL)
        d->known.mailbox = e->email == CLIENTS_EMAIL ? CLIENT_MAILBOX + d->client : NO_MAILBOX;
    p->debt[p->debts++] = e->debt;
    p->last_money = world->now;
    world->debts = greater(world->debts, e->debt);
    return true;
}

/* Another customer's invoice that was paid long ago, and that no closed month has. */
static int number_to_reuse(int person)
{
    EACH_DEBT (debt) {
        const struct debt *d = &world->debt[debt];

        if (head_of(d->person) != head_of(person) && d->number_of == 0 && d->renumbered == 0 &&
            d->former == 0 && d->closed_row == 0 && d->written_off.since == 0 && !d->told_open &&
            d->billed.told != 0 && d->booked.open_minor == 0 && owed_on(debt, AT_MOST) == 0 &&
            owed_on(debt, AT_LEAST) == 0 && !d->in_plan && lawful_fees(debt) == 0 &&
            d->issued_day < this_day() &&
            this_day() > day_at(world->person[d->person].last_money) + REUSED_AFTER_DAYS)
            return debt;
    }
    return 0;
}

static void draw_new_bill(struct event *e)
{
    draw_bill(e);
    e->days = 30;
}

static bool reuses_number(const struct event *e)
{
    const int earlier = number_to_reuse(e->person);

    if (earlier == 0 || !is_billed(e))
        return false;
    world->debt[e->debt].number_of = earlier;
    world->debt[earlier].renumbered = e->debt;
    return true;
}

/* ---- corrections ---- */

static bool is_untouched(const struct event *e)
{
    const struct debt *d = &world->debt[e->debt];

    EACH_TRANSACTION_OF (t, e->person)
        if (t->debt == e->debt)
            return false;
    return has_open_debt(e) && d->former == 0 && d->placed == 0 && d->disputed.since == 0 &&
           !d->in_plan;
}

static void draw_untouched(struct event *e)
{
    struct event other = *e;

    draw_open_debt(e);
    EACH_DEBT_OF (d, e->person) {
        other.debt = d;
        e->debt = !is_untouched(e) && is_untouched(&other) ? d : e->debt;
    }
}

static void draw_credit(struct event *e)
{
    draw_open_debt(e);
    e->minor = greater(owed_on(e->debt, TRULY) / draw_between(1, 5), 1);
}

/* An agency has no books of its client, so its staff enter the credit.  If they cannot, it is not
 * given. */
static bool is_credited(const struct event *e)
{
    const bool by_staff = world->setup.role == ROLE_AGENCY;
    struct transaction *t;

    if (!has_open_debt(e) || e->minor > owed_on(e->debt, TRULY) ||
        (by_staff && (has_condition(IS(RESTORED)) || e->minor > owed_on(e->debt, AT_LEAST))))
        return false;
    if (by_staff && staff_record(e->person, "credit %s %s --reason returned_goods",
                                 debt_number(e->debt), money_text(e->minor)) == NULL)
        return false;
    t = add_transaction(CREDIT_MEMO, e->person, e->debt, e->minor);
    t->book_day = this_day() + 1;
    if (by_staff)
        tell_money(t, &t->made);
    return true;
}

static bool is_voided(const struct event *e)
{
    world->debt[e->debt].voided.since = world->person[e->person].last_money = world->now;
    return true;
}

static void draw_rebilling(struct event *e)
{
    draw_untouched(e);
    e->other = draw_person();
}

static bool is_rebilled(const struct event *e)
{
    struct person *right = &world->person[e->other];
    struct debt *d = &world->debt[e->debt];

    if (e->other == e->person || !right->exists || right->retired ||
        right->debts == PERSON_DEBTS_MAX || d->joint != 0 ||
        (conditions_of(e->other) & (IS(DEAD) | IS(BANKRUPT))) != 0)
        return false;
    d->billed_mailbox = NO_MAILBOX;
    d->former = e->person;
    d->person = e->other;
    d->rebilled.since = right->last_money = right->last_event =
        world->person[e->person].last_money = world->now;
    right->debt[right->debts++] = e->debt;
    return true;
}

static void draw_extension(struct event *e)
{
    draw_untouched(e);
    e->days = draw_between(10, 45);
    e->older = draw_percent(50) ? draw_between(1, 14) : 0;
}

/* A debt that may have been reported keeps its date. */
static bool can_extend(const struct event *e)
{
    const struct debt *d = &world->debt[e->debt];

    return is_untouched(e) && d->due_day == d->first_due_day && d->loan_parts == 0 &&
           d->due_day >= this_day() - (world->setup.consumers ? 25 : 120);
}

/* With `older`, a salesperson agreed to it so many days ago, and staff hear of it only now. */
static bool is_extended(const struct event *e)
{
    struct debt *d = &world->debt[e->debt];
    const int agreed_day = greater(this_day() - e->older, day_at(d->billed.told));

    d->due_day = greater(d->due_day, this_day()) + e->days;
    if (e->older != 0) {
        (void)staff_enter(e->person, "due %s %s --date %s", debt_number(e->debt),
                          date_text(d->due_day), date_text(agreed_day));
        d->told_due_day = d->due_day;
    }
    return true;
}

static void draw_loan(struct event *e)
{
    draw_untouched(e);
    e->parts = draw_between(2, 8);
}

static bool can_lend(const struct event *e)
{
    const struct debt *d = &world->debt[e->debt];

    return is_untouched(e) && d->loan_parts == 0 && d->due_day == d->first_due_day &&
           d->due_day > this_day() + PREDUE_DAYS && d->minor >= 100 * SMALLEST_MINOR;
}

static bool becomes_loan(const struct event *e)
{
    struct debt *d = &world->debt[e->debt];
    const char *line = format("loan %s --rate 0 --installments %d --every week --first %s",
                              debt_number(e->debt), e->parts, date_text(d->due_day));

    (void)command("%s", line);
    if (last_exit_code() != 0) /* its list has yet to load */
        return false;
    staff_note(e->person, line);
    d->loan_parts = e->parts;
    return true;
}

static bool is_written_off(const struct event *e)
{
    struct debt *d = &world->debt[e->debt];

    d->written_off.since = world->person[e->person].last_money = world->now;
    if (staff_record(e->person, "write-off %s%s", debt_number(e->debt),
                     has_condition(IS(BOOKS)) ? " --not-in-list" : "") != NULL &&
        !staff_missed_debt())
        tell(&d->written_off);
    return true;
}

static bool is_recalled(const struct event *e)
{
    if (!has_open_debt(e) || !client_recalls(e->debt))
        return false;
    world->debt[e->debt].recalled = (struct fact){world->now, world->now};
    return true;
}

#define SUIT_MINOR 100000 /* the least for which the shipped policies sue */

static bool can_sue(const struct event *e)
{
    return has_open_debt(e) && world->debt[e->debt].sued.since == 0 &&
           owed_on(e->debt, TRULY) >= SUIT_MINOR;
}

/* The court may not take the filing yet.  The debtor goes on paying the agency. */
static bool is_sued(const struct event *e)
{
    if (!client_approves_suit(e->debt))
        return false;
    world->debt[e->debt].sued = (struct fact){world->now, world->now};
    (void)staff_record(e->person, "suit record %s costs %s", debt_number(e->debt),
                       money_text(SUIT_COSTS_MINOR));
    (void)command("suit record %s filed", debt_number(e->debt));
    if (last_exit_code() == 0)
        staff_note(e->person, format("suit record %s filed", debt_number(e->debt)));
    return true;
}

/* ---- the owner's holds ---- */

static bool is_held(const struct event *e)
{
    if (!has_open_debt(e) || is_moving(e->debt))
        return false;
    world->person[e->person].protection[HOLD] =
        (struct protection_fact){.fact.since = world->now, .debt = e->debt};
    staff_record_protection(e->person, HOLD);
    return true;
}

static bool is_paused(const struct event *e)
{
    if (!has_open_debt(e) || is_moving(e->debt) || !owner_pauses(e->debt))
        return false;
    world->person[e->person].protection[HOLD] = (struct protection_fact){
        .fact = {world->now, world->now}, .debt = e->debt, .recorded = world->now};
    staff_note(e->person, dated(format("hold %s", customer_number(e->person))));
    return true;
}

static bool is_released(const struct event *e)
{
    struct protection_fact *hold = &world->person[e->person].protection[HOLD];

    if (!is_open(hold->debt))
        return false;
    (void)staff_record(e->person, "hold release %s",
                       world->setup.role == ROLE_AGENCY ? debt_number(hold->debt)
                                                        : customer_number(e->person));
    hold->fact = (struct fact){0};
    return true;
}

/* The owner reads the debt's next message in the Outbox first. */
static bool is_approved(const struct event *e)
{
    return has_open_debt(e) && owner_approves(format("%s", debt_number(e->debt)), "reminder");
}

static void draw_limit(struct event *e)
{
    e->minor = 10000 * draw_between(1, 40);
}

static bool gets_limit(const struct event *e)
{
    struct person *p = &world->person[e->person];

    (void)command("customer limit %s --limit %s", customer_number(e->person), money_text(e->minor));
    if (last_exit_code() != 0) /* its first list has yet to load */
        return false;
    p->limit_minor = e->minor;
    p->limit_set = world->now;
    return true;
}

#define GONE (IS(DEAD) | IS(BANKRUPT))

const struct event_kind billing_events[] = {
    {"arrives", .draw = draw_arrival, .happen = arrives},
    {"is-billed", .weight = 40, .always = true, .draw = draw_bill, .happen = is_billed,
     .leads_to = IS(OWES)},
    {"reuses-a-number", IS(SUPPLIER) | IS(BOOKS), GONE | IS(BACKED_UP), .weight = 3,
     .draw = draw_new_bill, .happen = reuses_number, .leads_to = IS(OWES)},
    {"is-credited", IS(OWES), GONE, .weight = 4, .draw = draw_credit, .happen = is_credited},
    {"is-voided", IS(OWES), IS(AGENCY) | IS(VAGUE), .weight = 3, .draw = draw_untouched,
     .can_happen = is_untouched, .happen = is_voided},
    {"is-rebilled", IS(OWES) | IS(BOOKS), GONE | IS(HELD) | IS(VAGUE), .weight = 4,
     .draw = draw_rebilling, .can_happen = is_untouched, .happen = is_rebilled},
    {"is-extended", IS(OWES), IS(AGENCY) | GONE | IS(VAGUE), .weight = 4, .draw = draw_extension,
     .can_happen = can_extend, .happen = is_extended},
    {"becomes-a-loan", IS(OWES) | IS(LENDER), GONE | OFFLINE | IS(VAGUE), .weight = 6,
     .draw = draw_loan, .can_happen = can_lend, .happen = becomes_loan},
    {"is-written-off", IS(OWES), IS(AGENCY) | IS(VAGUE), .weight = 4, .draw = draw_untouched,
     .can_happen = is_untouched, .happen = is_written_off, .leads_to = IS(WRITTEN_OFF)},
    {"is-recalled", IS(OWES) | IS(AGENCY), GONE | IS(RESTORED), .weight = 2, .draw = draw_open_debt,
     .happen = is_recalled},
    {"is-sued", IS(OWES) | IS(AGENCY), GONE | IS(RESTORED), .weight = 6, .draw = draw_open_debt,
     .can_happen = can_sue, .happen = is_sued},
    {"is-held", IS(OWES), IS(HELD) | GONE, .weight = 3, .draw = draw_open_debt, .happen = is_held,
     .leads_to = IS(HELD)},
    {"is-paused", IS(OWES), IS(HELD) | IS(AGENCY) | GONE | OFFLINE, .weight = 4,
     .draw = draw_open_debt, .happen = is_paused, .leads_to = IS(HELD)},
    {"is-released", IS(HELD), GONE, .weight = 6, .habit = {IS(HELD), 5}, .always = true,
     .happen = is_released},
    {"is-approved", IS(OWES), OFFLINE | IS(AGENCY), .in_vain = GONE, .weight = 8,
     .draw = draw_open_debt, .happen = is_approved},
    {"gets-a-limit", IS(OWES) | IS(SUPPLIER), OFFLINE, .weight = 2, .draw = draw_limit,
     .happen = gets_limit},
    {0}};
