/* Events of money: checks, cards, plans, automatic payments, returns and refunds. */
#include "events.h"

#define GONE (IS(DEAD) | IS(BANKRUPT))

/* ---- checks ---- */

static struct transaction *send_check(const struct event *e, int debt, int minor)
{
    struct transaction *t = add_transaction(CHECK, e->person, debt, minor);
    const bool is_recovery = world->debt[debt].written_off.since != 0;

    /* The truth cannot follow a check that the office may spread over a parent's jobs. */
    t->memo = (conditions_of(e->person) & IS(FAMILY)) != 0 ? MEMO_INVOICE : (enum memo)e->memo;
    /* Where a bank file does not name the invoice, the office may choose one. */
    t->unnamed = debt == 0 || (has_condition(IS(BANK_FILES)) && t->memo != MEMO_INVOICE &&
                               world->person[e->person].debts > 1);
    if (world->setup.receipts == RECEIPTS_TYPED ||
        (world->setup.receipts == RECEIPTS_BOOKS_ONLY && is_recovery))
        staff_type_payment(t);
    return t;
}

static void draw_payment(struct event *e)
{
    draw_open_debt(e);
    e->memo = draw_percent(75) ? MEMO_INVOICE : draw_percent(60) ? MEMO_NAME : MEMO_NOTHING;
}

static bool pays(const struct event *e)
{
    return has_open_debt(e) && send_check(e, e->debt, owed_on(e->debt, TRULY)) != NULL;
}

static void draw_part(struct event *e)
{
    draw_payment(e);
    e->minor = greater(owed_on(e->debt, TRULY) * draw_between(1, 9) / 10, 1);
}

static bool pays_part(const struct event *e)
{
    return has_open_debt(e) && e->minor <= owed_on(e->debt, TRULY) &&
           send_check(e, e->debt, e->minor) != NULL;
}

static bool pays_misapplied(const struct event *e)
{
    if (!pays_part(e))
        return false;
    world->transaction[world->transactions].misapplied = true;
    return true;
}

static void draw_advice(struct event *e)
{
    draw_open_debt(e);
    e->memo = MEMO_NAME;
    e->minor = draw_percent(40) ? 0 : owed_on(e->debt, TRULY) / draw_between(8, 50);
}

/* Its advice names the invoice, and `minor` is what it deducts. */
static bool pays_with_advice(const struct event *e)
{
    struct transaction *t;

    if (!has_open_debt(e) || e->minor >= owed_on(e->debt, TRULY))
        return false;
    t = send_check(e, e->debt, owed_on(e->debt, TRULY) - e->minor);
    t->advised = true;
    t->deducted_minor = e->minor;
    t->unnamed = false;
    return true;
}

static void draw_excess(struct event *e)
{
    draw_payment(e);
    e->minor = 5000 * draw_between(1, 4);
}

static bool overpays(const struct event *e)
{
    return has_open_debt(e) && send_check(e, e->debt, owed_on(e->debt, TRULY) + e->minor) != NULL;
}

static void draw_retainer(struct event *e)
{
    e->memo = MEMO_NAME;
    e->minor = greater(owed_by(e->person, ANY_CLIENT, TRULY), 10000) / 2 * draw_between(1, 6);
}

/* The bookkeeper leaves it unapplied. */
static int debt_to_recover(int person)
{
    EACH_DEBT_OF (d, person)
        if (world->debt[d].written_off.since != 0 && !world->debt[d].recovered &&
            this_day() > day_at(world->debt[d].written_off.since) + 3)
            return d;
    return 0;
}

static bool prepays(const struct event *e)
{
    return e->minor < 5000000 && (conditions_of(e->person) & IS(FAMILY)) == 0 &&
           send_check(e, 0, e->minor) != NULL;
}

static bool can_recover(const struct event *e)
{
    return debt_to_recover(e->person) != 0;
}

static bool pays_written_off(const struct event *e)
{
    const int debt = debt_to_recover(e->person);

    world->debt[debt].recovered = true;
    return send_check(e, debt, world->debt[debt].minor) != NULL;
}

static int debt_to_settle(int person)
{
    EACH_DEBT_OF (debt, person) {
        const struct debt *d = &world->debt[debt];

        if (d->offered != 0 && owed_on(debt, TRULY) == d->minor &&
            this_day() + 10 <= d->offer_day && is_open(debt))
            return debt;
    }
    return 0;
}

static bool can_settle(const struct event *e)
{
    return debt_to_settle(e->person) != 0;
}

static bool takes_offer(const struct event *e)
{
    const int debt = debt_to_settle(e->person);

    send_check(e, debt, world->debt[debt].offer_minor)->settles = true;
    return true;
}

/* ---- other routes ---- */

static void draw_placed_debt(struct event *e)
{
    EACH_DEBT_OF (d, e->person)
        if (world->debt[d].with_partner)
            e->debt = d;
    e->minor = owed_on(e->debt, TRULY) / draw_between(1, 2);
}

static bool pays_agency(const struct event *e)
{
    struct transaction *t;

    if (!has_open_debt(e) || !world->debt[e->debt].with_partner || e->minor <= 0 ||
        e->minor > owed_on(e->debt, TRULY) || !partner_records_payment(e->debt, e->minor))
        return false;
    t = add_transaction(PAID_TO_AGENCY, e->person, e->debt, e->minor);
    t->book_day = NO_DAY;
    tell_money(t, &t->made);
    return true;
}

static bool pays_client(const struct event *e)
{
    struct transaction *t;

    if (!has_open_debt(e) || e->minor > owed_on(e->debt, TRULY))
        return false;
    t = add_transaction(PAID_TO_CLIENT, e->person, e->debt, e->minor);
    if (client_records_payment(t))
        tell_money(t, &t->made);
    return true;
}

/* A payment from a customer can be on an invoice that has moved, which the office then names. */
static const char *holder_of(const struct transaction *t)
{
    if (world->setup.role == ROLE_AGENCY || is_moving(t->debt))
        return debt_number(t->debt);
    EACH_DEBT_OF (d, t->person)
        if (world->debt[d].former == t->person && !has_condition(OFFLINE)) {
            const char *answer =
                text(command("pay reverse %s --ref CHK-%d --reason bounced --date %s",
                             customer_number(t->person), check_number(t), date_text(this_day())),
                     "");

            if (strstr(answer, format("'%s' has one", debt_number(d))) != NULL)
                return debt_number(d);
        }
    return customer_number(t->person);
}

static void reverse_by_hand(struct transaction *t)
{
    if (staff_enter(t->person, "pay reverse %s --ref CHK-%d --reason bounced --date %s",
                    holder_of(t), check_number(t), date_text(this_day())) != NULL)
        tell_money(t, &t->returned);
}

static bool can_return(const struct transaction *t)
{
    const bool possible = t->kind == CARD ? !has_condition(OFFLINE)
                          : t->kind == DEBIT
                              ? has_condition(IS(BANK_FILES))
                              : t->kind == CHECK && world->debt[t->debt].written_off.since == 0;

    return possible && t->returned.since == 0 && t->refunded_minor == 0 && t->day < this_day() &&
           this_day() <= t->day + 5;
}

static void charge_back(const struct transaction *payment)
{
    const bool returned = card_processor_charge_back(payment->charge);

    if (returned)
        card_processor_deliver();
    EACH_TRANSACTION_OF (t, payment->person)
        if (t->kind == CARD && t->charge == payment->charge) {
            t->returned.since = world->now;
            if (returned)
                tell_money(t, &t->returned);
        }
}

static void return_debit(const struct transaction *part)
{
    EACH_TRANSACTION_OF (t, part->person)
        if (t->kind == DEBIT && t->charge == part->charge)
            t->returned.since = world->now;
}

/* A check or a debit bounces, or a card is charged back. */
static bool bounces(const struct event *e)
{
    EACH_TRANSACTION_OF (t, e->person) {
        /* Our books have no item for a refund whose money has gone. */
        if (t->kind == REFUND && has_condition(IS(BOOKS)))
            return false;
        if (!can_return(t))
            continue;
        t->returned.since = world->person[e->person].last_money = world->now;
        if (t->kind == DEBIT)
            return_debit(t);
        note_late_debts();
        if (t->kind == CARD)
            charge_back(t);
        if (t->kind == CHECK && world->setup.receipts == RECEIPTS_TYPED)
            reverse_by_hand(t);
        return true;
    }
    return false;
}

static int excess_of(int person, enum view view)
{
    return -owed_by(person, ANY_CLIENT, view) - fees_of(person, possible_fees);
}

/* Staff refund what the office was told of by yesterday, and do not wait for a check to clear or
 * for the books.  An agency refunds by account, so the truth must know which has the excess. */
static bool can_refund(const struct event *e)
{
    if (world->setup.role == ROLE_AGENCY && (conditions_of(e->person) & IS(VAGUE)) != 0)
        return false;
    EACH_TRANSACTION_OF (t, e->person)
        if (t->shown_as_waiting && actors->write_backs_wait)
            return false;
    return excess_of(e->person, AT_MOST) > 0 &&
           (conditions_of(e->person) & (IS(CHANGE_WAITS) | IS(ENTRY_STALLED))) == 0 &&
           world->person[e->person].last_money < world->now - 7;
}

static bool is_refunded(const struct event *e)
{
    int excess = excess_of(e->person, AT_MOST);
    struct transaction *t;
    int debt = 0;

    EACH_DEBT_OF (d, e->person)
        debt = owed_on(d, AT_MOST) < 0 ? d : debt;
    /* An agency gives back what it keeps in trust, one account at a time. */
    if (world->setup.role == ROLE_AGENCY)
        excess = lesser(excess, -owed_on(debt, AT_MOST));
    if (staff_record(e->person, "customer refund %s %s",
                     world->setup.role == ROLE_AGENCY ? debt_number(debt)
                                                      : customer_number(e->person),
                     money_text(excess)) == NULL)
        return false;
    /* Without books, an invoice owes its refunded excess again if the payment comes back. */
    t = add_transaction(REFUND, e->person,
                        !has_condition(IS(BOOKS)) && owed_on(debt, AT_MOST) <= -excess ? debt : 0,
                        -excess);
    t->book_day = this_day() + 1;
    tell_money(t, &t->made);
    return true;
}

/* ---- the portal ---- */

static void read_page_row(int person, const struct link *link, const struct portal_debt *row)
{
    const int debt = own_debt_named(person, row->number_is_end ? short_text("INV-%s", row->number)
                                                               : row->number);

    if (debt != 0)
        judge_page_row(person, (struct page_row){debt, strstr(row->status, "Paid in full") != NULL,
                                                 row->asks_payment, link->debt, link->mailbox});
}

struct portal_visit *visit_portal(int person, bool latest)
{
    static struct portal_visit visit;
    const struct link *link = &actors->link[person][latest];
    const struct portal_facts facts = {format("%s", birth_date(person)), zip_of(link->state),
                                       format("%s", debt_number(link->debt))};

    visit = (struct portal_visit){0};
    if (portal_open(&visit, link->url, facts) != PORTAL_ACCEPTED)
        return NULL;
    judge_sign_in(person, link->sent);
    for (int i = 0; i < visit.debts; i++)
        read_page_row(person, link, &visit.debt[i]);
    return &visit;
}

static void draw_link(struct event *e)
{
    e->older = draw_percent(50);
}

static bool visits(const struct event *e)
{
    return visit_portal(e->person, e->older == 0) != NULL;
}

static void split_card_payment(struct transaction *whole, int debt, int minor)
{
    struct transaction *t = add_transaction(CARD, whole->person, debt, minor);

    whole->minor -= minor;
    t->charge = whole->charge;
    t->with_fees = t->unnamed = true;
    tell_money(t, &t->made);
}

/* The portal spreads an installment over the plan's invoices.  The truth follows its choice, which
 * the next visit shows, as far as the charge goes. */
static void follow_shares(struct transaction *whole, struct portal_visit before)
{
    const struct portal_visit *after = visit_portal(whole->person, true);

    for (int i = 0; after != NULL && i < after->debts; i++)
        for (int k = 0; k < before.debts; k++) {
            const int debt = debt_named(after->debt[i].number);
            const int share =
                lesser((int)(before.debt[k].owed_minor - after->debt[i].owed_minor), whole->minor);

            if (debt != debt_named(before.debt[k].number) || debt == whole->debt ||
                !world->debt[debt].in_plan || share <= 0)
                continue;
            if (share < whole->minor)
                split_card_payment(whole, debt, share);
            else
                whole->debt = debt;
        }
}

/* A person who has lost a card uses another. */
static bool pays_by_card(const struct event *e)
{
    struct portal_visit *visit = has_open_debt(e) ? visit_portal(e->person, true) : NULL;
    const int before = actors->cards.charges;
    const int card = actors->cards.declines[e->person] ? PEOPLE_MAX + e->person : e->person;
    struct transaction *t;

    if (visit != NULL)
        (void)portal_pay(visit, format("%s", debt_number(e->debt)), 0, card);
    if (actors->cards.charges == before || actors->cards.charge[before].declined)
        return false;
    t = add_transaction(CARD, e->person, e->debt, (int)actors->cards.charge[before].amount_minor);
    t->charge = before;
    t->with_fees = true;
    t->settles = t->minor == world->debt[e->debt].offer_minor &&
                 this_day() <= world->debt[e->debt].offer_day;
    (void)witness("the card is charged %s", money_text(t->minor));
    tell_money(t, &t->made);
    if (world->debt[e->debt].in_plan && world->person[e->person].plan.whole) {
        t->unnamed = true;
        follow_shares(t, *visit);
    }
    return true;
}

/* ---- plans ---- */

static bool can_agree(const struct event *e)
{
    return has_open_debt(e) && can_plan(e->person, e->debt);
}

static void draw_plan(struct event *e)
{
    e->other = can_plan_whole(e->person) && draw_percent(60);
    draw_open_debt(e);
    e->parts = draw_between(2, 6);
    e->days = draw_between(3, 12);
    e->older = 7 * draw_between(1, 2);
}

/* The first installment is in `days`, and the others are `older` days apart.  With `other`, it is
 * for all invoices. */
static bool agrees_plan(const struct event *e)
{
    return e->parts >= 2 &&
           staff_agree_plan(e->person, e->debt,
                            (struct plan_terms){.whole = e->other != 0 && can_plan_whole(e->person),
                                                .parts = e->parts,
                                                .first_day = this_day() + e->days,
                                                .weekly = e->older == 7});
}

static void draw_choice(struct event *e)
{
    draw_open_debt(e);
    e->parts = draw_below(12);
}

/* With `other`, which only a tape gives, it is one plan for all of the person's debts. */
static bool chooses_plan(const struct event *e)
{
    const int debts = e->other != 0 ? debts_to_join(e->person) : 0;
    struct portal_visit *visit = visit_portal(e->person, true);
    struct portal_terms terms = {0};

    if (visit == NULL ||
        (debts > 1 ? portal_agree_joint_plan(visit, debts, (unsigned)e->parts, &terms)
                   : portal_agree_plan(visit, format("%s", debt_number(e->debt)),
                                       (unsigned)e->parts, &terms)) != PORTAL_ACCEPTED)
        return false;
    judge_automatic_act(e->person, "the portal agrees to a plan");
    for (int i = 0; i < terms.installments; i++)
        note_installment(e->debt, terms.installment[i].date, terms.installment[i].amount_minor);
    if (debts > 1)
        note_joint_plan(e->person);
    return true;
}

static bool has_running_plan(const struct event *e)
{
    const struct plan *plan = &world->person[e->person].plan;

    return !plan->ended && is_open(plan->debt);
}

static void draw_change(struct event *e)
{
    e->parts = draw_percent(50) ? draw_between(2, 6) : 0;
    e->days = draw_between(2, 6);
}

/* With `parts`, a new plan begins in `days`.  Otherwise the next installment comes so much later.
 */
static bool changes_plan(const struct event *e)
{
    return e->parts != 0 ? staff_replace_plan(e->person, e->parts, this_day() + e->days)
                         : staff_move_installment(e->person, e->days);
}

static bool ends_plan(const struct event *e)
{
    return staff_end_plan(e->person);
}

/* It pays the plan's invoices one after the other, whatever share each has on the ledger. */
static bool pays_installment(const struct event *e)
{
    int due = plan_due(e->person, this_day() + 2) - plan_paid(e->person, NO_DAY, TRULY);

    EACH_DEBT_OF (d, e->person) {
        const int minor =
            d == world->person[e->person].plan.debt ? due : lesser(due, owed_on(d, TRULY));

        if (!world->debt[d].in_plan || minor <= 0)
            continue;
        send_check(e, d, minor)->with_fees = true;
        due -= minor;
    }
    return true;
}

static bool saves_card(const struct event *e)
{
    struct plan *plan = &world->person[e->person].plan;
    struct portal_visit *visit = visit_portal(e->person, true);

    if (visit == NULL || portal_start_autopay(visit, format("%s", debt_number(plan->debt)),
                                              e->person) != PORTAL_ACCEPTED)
        return false;
    plan->autopay = BY_CARD;
    plan->authorized_day = this_day();
    return true;
}

/* Of a plan for several invoices, staff name the customer on one day in three. */
static const char *planned_number(int person)
{
    return world->person[person].plan.whole && this_day() % 3 == 0
               ? customer_number(person)
               : debt_number(invoice_of_plan(person));
}

/* Staff take it by phone.  A tape can have the debtor give it on the portal. */
static bool authorizes_debit(const struct event *e)
{
    struct plan *plan = &world->person[e->person].plan;
    bool first_is_left = false;

    if (e->way == ON_PORTAL) {
        struct portal_visit *visit = visit_portal(e->person, true);

        if (visit == NULL ||
            portal_authorize_debits(visit, format("%s", debt_number(invoice_of_plan(e->person))),
                                    format("%s", account_of(e->person)),
                                    &first_is_left) != PORTAL_ACCEPTED)
            return false;
    } else {
        type_in(format("123456780 %s\n", account_of(e->person)));
        (void)command("debit authorize %s", planned_number(e->person));
        if (last_exit_code() != 0) /* the plan may have ended without a word */
            return false;
    }
    plan->autopay = BY_DEBIT;
    plan->authorized_day = first_is_left ? greater(this_day(), plan->due_day[0]) : this_day();
    return true;
}

static void draw_revocation(struct event *e)
{
    e->way = (conditions_of(e->person) & IS(LINK)) != 0 && draw_percent(50) ? ON_PORTAL : BY_PHONE;
}

static bool revokes(const struct event *e)
{
    struct plan *plan = &world->person[e->person].plan;
    struct portal_visit *visit =
        e->way == ON_PORTAL && has_condition(IS(PORTAL)) && !has_condition(OFFLINE)
            ? visit_portal(e->person, true)
            : NULL;

    if (visit == NULL ||
        portal_stop_autopay(visit, format("%s", debt_number(invoice_of_plan(e->person)))) !=
            PORTAL_ACCEPTED)
        (void)staff_enter(e->person, "debit revoke %s", planned_number(e->person));
    plan->revoked = (struct fact){world->now, world->now};
    return true;
}

static bool loses_card(const struct event *e)
{
    actors->cards.declines[e->person] = world->person[e->person].plan.card_lost = true;
    return true;
}

#define NO_DEAL (GONE | OFFLINE | IS(PLAN) | IS(DISPUTED) | IS(HELD) | IS(CEASED) | IS(REPRESENTED))
#define ONLINE  (IS(PORTAL) | IS(LINK))

const struct event_kind paying_events[] = {
    {"pays", IS(OWES), GONE, .weight = 10, .habit = {IS(PROMPTED), 7}, .always = true,
     .draw = draw_payment, .happen = pays},
    {"pays-part", IS(OWES), GONE, .weight = 6, .draw = draw_part, .happen = pays_part,
     .leads_to = IS(FRESH_PAYMENT)},
    {"pays-misapplied", IS(OWES) | IS(BOOKS), GONE | IS(PLAN) | IS(FAMILY), .weight = 3,
     .draw = draw_part, .happen = pays_misapplied, .leads_to = IS(FRESH_PAYMENT)},
    {"pays-with-advice", IS(OWES) | IS(SUPPLIER) | IS(BANK_FILES), GONE | IS(PLAN), .weight = 8,
     .draw = draw_advice, .happen = pays_with_advice, .leads_to = IS(FRESH_PAYMENT)},
    {"overpays", IS(OWES), GONE, .weight = 3, .draw = draw_excess, .happen = overpays,
     .leads_to = IS(CREDIT)},
    {"prepays", IS(OWES) | IS(BOOKS), GONE, IS(VAGUE), .weight = 3, .draw = draw_retainer,
     .happen = prepays, .leads_to = IS(CREDIT)},
    {"pays-written-off", IS(WRITTEN_OFF), GONE | IS(AGENCY), .weight = 10, .rare = true,
     .can_happen = can_recover, .happen = pays_written_off},
    {"takes-offer", IS(OFFER) | IS(AGENCY) | IS(CONSUMERS), GONE, .weight = 10,
     .habit = {IS(OFFER), 4}, .always = true, .rare = true, .can_happen = can_settle,
     .happen = takes_offer},
    {"pays-agency", IS(PLACED) | IS(PARTNER), GONE | OFFLINE, .weight = 10,
     .habit = {IS(PLACED), 1}, .always = true, .rare = true, .draw = draw_placed_debt,
     .happen = pays_agency},
    {"pays-client", IS(OWES) | IS(AGENCY), GONE | OFFLINE, .weight = 4, .draw = draw_part,
     .happen = pays_client},
    {"bounces", IS(FRESH_PAYMENT), .weight = 8, .happen = bounces},
    {"is-refunded", IS(CREDIT), GONE | OFFLINE, .weight = 10, .rare = true,
     .can_happen = can_refund, .happen = is_refunded},
    {"visits", ONLINE, IS(DEAD) | OFFLINE, .weight = 8, .always = true, .draw = draw_link,
     .happen = visits},
    {"pays-by-card", ONLINE | IS(OWES), GONE | OFFLINE, .weight = 6, .draw = draw_open_debt,
     .happen = pays_by_card},
    {"agrees-plan", IS(OWES), NO_DEAL, IS(PLAN), .weight = 10, .habit = {IS(PROMPTED), 2},
     .always = true, .draw = draw_plan, .can_happen = can_agree, .happen = agrees_plan,
     .leads_to = IS(PLAN) | IS(MAY_AUTHORIZE) | IS(INSTALLMENT_DUE)},
    {"chooses-plan", ONLINE | IS(OWES), NO_DEAL, IS(PLAN), .weight = 6, .draw = draw_choice,
     .can_happen = can_agree, .happen = chooses_plan,
     .leads_to = IS(PLAN) | IS(MAY_AUTHORIZE) | IS(INSTALLMENT_DUE)},
    {"pays-installment", IS(INSTALLMENT_DUE) | IS(PLAN), GONE, .weight = 10,
     .habit = {IS(INSTALLMENT_DUE), 50}, .always = true, .happen = pays_installment},
    {"saves-card", ONLINE | IS(PLAN) | IS(MAY_AUTHORIZE), GONE | OFFLINE, IS(AUTOPAY),
     IS(MAY_AUTHORIZE), .weight = 10, .habit = {IS(PLAN), 35}, .always = true, .happen = saves_card,
     .leads_to = IS(AUTOPAY) | IS(CARD_SAVED)},
    {"authorizes-debit", IS(DEBITS) | IS(PLAN) | IS(MAY_AUTHORIZE), GONE | OFFLINE, IS(AUTOPAY),
     IS(MAY_AUTHORIZE) | IS(CARD_SAVED), .weight = 10, .habit = {IS(PLAN), 35}, .always = true,
     .happen = authorizes_debit, .leads_to = IS(AUTOPAY) | IS(DEBIT_AUTHORIZED)},
    {"revokes", IS(PLAN) | IS(AUTOPAY), GONE, 0, IS(MAY_AUTHORIZE) | IS(AUTOPAY) | IS(CARD_SAVED),
     .weight = 10, .draw = draw_revocation, .happen = revokes},
    {"changes-plan", IS(PLAN), GONE | OFFLINE | IS(BACKED_UP), .weight = 6, .draw = draw_change,
     .can_happen = has_running_plan, .happen = changes_plan},
    {"ends-plan", IS(PLAN), GONE | OFFLINE, 0,
     IS(MAY_AUTHORIZE) | IS(INSTALLMENT_DUE) | IS(AUTOPAY) | IS(CARD_SAVED), .weight = 6,
     .can_happen = has_running_plan, .happen = ends_plan},
    {"loses-card", IS(PLAN) | IS(CARD_SAVED) | IS(PORTAL), .ends = IS(MAY_AUTHORIZE), .weight = 4,
     .rare = true, .happen = loses_card},
    {0}};
