/* The manager who ends a restore by the manual's checklist. */
#include "actors.h"

#define BANK_OVERLAP_DAYS 7

static bool is_lost(const struct transaction *t)
{
    return t - world->transaction > actors->saved.transactions;
}

/* The manager signs nothing before the bank has shown the lost period and its debits. */
bool restore_can_finish(void)
{
    EACH_TRANSACTION (t)
        if (t->kind == DEBIT && is_lost(t) && t->day > this_day())
            return false;
    return this_day() > day_at(world->restored) + world->setup.delay &&
           !(has_condition(IS(BANK_FILES)) && this_day() < actors->bank_late_until);
}

/* A connection brings back what the books have. */
static void record_debit(const struct transaction *t)
{
    const char *list = t->listed != 0 ? " --in-list" : " --not-in-list";

    if (t->booked != 0 && has_condition(IS(CONNECTION)))
        return;
    (void)staff_enter(t->person, "pay %s %s --method direct_debit --ref ACH-%d --date %s --again%s",
                      debt_number(t->debt), money_text(t->minor), check_number(t),
                      date_text(t->day), has_condition(IS(BOOKS)) ? list : "");
}

static void record_payments(void)
{
    EACH_TRANSACTION (t) {
        if (t->kind == DEBIT && is_lost(t))
            record_debit(t);
        if (t->kind == PAID_TO_CLIENT && is_lost(t) && t->made.told != 0)
            (void)client_records_payment(t);
    }
}

static void record_debt_terms(int debt)
{
    const struct debt *saved = &actors->saved.debt[debt];
    struct debt *d = &world->debt[debt];

    if (d->sued.since != saved->sued.since && !client_approves_suit(debt))
        d->sued = (struct fact){0};
    if (d->joint_told != saved->joint_told)
        d->joint_told = 0;
}

/* Staff agree on what is left of a lost plan, from its next day. */
static void agree_again(int person)
{
    const struct plan lost = world->person[person].plan;
    int next = 0;

    world->person[person].plan = (struct plan){.card_lost = lost.card_lost};
    EACH_DEBT_OF (d, person)
        world->debt[d].in_plan = false;
    while (next < lost.parts && lost.due_day[next] <= this_day() + 2)
        next++;
    if (!lost.ended && lost.parts - next >= 2 && can_plan(person, lost.debt))
        (void)staff_agree_plan(person, lost.debt,
                               (struct plan_terms){.whole = lost.whole && can_plan_whole(person),
                                                   .parts = lost.parts - next,
                                                   .first_day = lost.due_day[next],
                                                   .weekly = false});
}

/* Nobody rebuilds an authorization, because its wording is lost.  Staff ask each payer about the
 * others. */
static void record_plan(int person)
{
    const struct plan *saved = &actors->saved.person[person].plan;
    struct plan *plan = &world->person[person].plan;

    if (plan->agreed != saved->agreed)
        agree_again(person);
    else if (plan->autopay != saved->autopay)
        plan->autopay = NO_AUTOPAY;
    else if (plan->revoked.since != saved->revoked.since) /* its debt may have left an agency */
        (void)command("debit revoke %s", debt_number(plan->debt));
}

static void load_lists(void)
{
    EACH_DEBT (d)
        if (world->setup.role == ROLE_AGENCY && actors->saved.debt[d].billed.told == 0)
            world->debt[d].billed.told = 0;
    books_resend();
}

static void load_bank_files(void)
{
    actors->next_bank_day =
        greater(lesser(day_at(actors->backed_up) - BANK_OVERLAP_DAYS, actors->unsaved_bank_day), 0);
    if (has_condition(IS(FAILED_FILE)))
        actors->next_bank_day = lesser(actors->next_bank_day, actors->failed_from_day);
    actors->damage_next_file = false;
    world->marks |= IS(RESTORED);
    bank_deliver();
    office_round();
    world->marks &= ~IS(RESTORED);
}

static void sign_steps(void)
{
    if (world->setup.debits)
        (void)command("bank debit --out out/debits --after-restore");
    bank_read_takings();
    (void)command("send start");
    (void)command("automation sign money");
    (void)command("automation sign reports");
    world->marks &= ~IS(PAUSED);
}

void restore_finish(void)
{
    world->marks &= ~IS(RESTORED);
    staff_give_money_again(actors->backed_up);
    load_lists();
    load_bank_files();
    record_payments();
    EACH_DEBT (d)
        record_debt_terms(d);
    staff_give_again(actors->backed_up);
    EACH_DEBT (d)
        if (world->debt[d].recalled.since != actors->saved.debt[d].recalled.since)
            client_recalls_again(d);
    EACH_TRANSACTION (t) {
        t->made.told = t->made.told >= actors->backed_up ? world->now : t->made.told;
        t->returned.told = t->returned.told >= actors->backed_up ? world->now : t->returned.told;
    }
    EACH_PERSON (p)
        record_plan(p);
    sign_steps();
}
