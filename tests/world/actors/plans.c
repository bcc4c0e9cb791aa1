/* Staff agree on a plan, and the truth takes its installments. */
#include "actors.h"

#define PLANNED_FROM_MINOR 15000

void note_installment(int debt, const char *date, int64_t minor)
{
    struct plan *plan = &world->person[world->debt[debt].person].plan;

    plan->debt = debt;
    world->debt[debt].in_plan = true;
    plan->agreed = world->now;
    assert_true(plan->parts < INSTALLMENTS_MAX);
    plan->due_day[plan->parts] = day_named(date);
    plan->minor[plan->parts++] = (int)minor;
    (void)witness("an installment of %s is due on day %d", money_text((int)minor), day_named(date));
}

bool can_plan(int person, int debt)
{
    return is_open(debt) && owed_on(debt, TRULY) >= PLANNED_FROM_MINOR &&
           !world->debt[debt].with_partner &&
           owed_by(person, ANY_CLIENT, AT_MOST) == owed_by(person, ANY_CLIENT, AT_LEAST) &&
           world->debt[debt].former == 0;
}

int debts_to_join(int person)
{
    const uint64_t odd =
        IS(FAMILY) | IS(VAGUE) | IS(CREDIT) | IS(PLACED) | IS(REBILLED) | IS(ODD_RECORD);
    int invoices = 0;

    EACH_DEBT_OF (d, person)
        invoices += is_open(d);
    return (conditions_of(person) & odd) == 0 ? invoices : 0;
}

bool can_plan_whole(int person)
{
    return world->setup.role == ROLE_SUPPLIER && debts_to_join(person) > 1;
}

void note_joint_plan(int person)
{
    struct plan *plan = &world->person[person].plan;

    plan->whole = true;
    EACH_DEBT_OF (d, person) {
        world->debt[d].in_plan = is_open(d);
        plan->debt = is_open(d) ? d : plan->debt;
    }
}

static void take_invoices(int person, const struct tl_json *entries)
{
    struct plan *plan = &world->person[person].plan;

    plan->whole = true;
    EACH_DEBT_OF (d, person)
        world->debt[d].in_plan = false;
    EACH (entry, entries)
        world->debt[debt_named(text(entry, "number"))].in_plan = true;
    EACH_DEBT_OF (d, person)
        plan->debt = world->debt[d].in_plan ? d : plan->debt;
}

bool staff_agree_plan(int person, int debt, struct plan_terms terms)
{
    const struct tl_json *result =
        command("%s", dated(format("plan %s --installments %d --first %s --every %s --grace %d",
                                   terms.whole ? customer_number(person) : debt_number(debt),
                                   terms.parts, date_text(terms.first_day),
                                   terms.weekly ? "week" : "two-weeks", PLAN_GRACE_DAYS)));

    if (last_exit_code() != 0)
        return false;
    EACH (row, at(result, "installments"))
        note_installment(debt, text(row, "due_on"), number(row, "amount_minor"));
    if (terms.whole)
        take_invoices(person, at(result, "entries"));
    return true;
}

int invoice_of_plan(int person)
{
    int open[PERSON_DEBTS_MAX];
    int invoices = 0;

    EACH_DEBT_OF (d, person)
        if (world->debt[d].in_plan && is_open(d))
            open[invoices++] = d;
    return invoices > 0 ? open[this_day() % invoices] : world->person[person].plan.debt;
}

/* Of a joint plan, it keeps the invoices that are still open.  Automatic payments need a new
 * consent. */
bool staff_replace_plan(int person, int parts, int first_day)
{
    struct plan *plan = &world->person[person].plan;
    const struct tl_json *result;
    int owed = 0;

    /* A single invoice's authorization has its own amount. */
    if ((!plan->whole && plan->autopay != NO_AUTOPAY) || !can_plan(person, plan->debt))
        return false;
    EACH_DEBT_OF (d, person)
        owed += world->debt[d].in_plan ? greater(owed_on(d, TRULY), 0) : 0;
    result = command("plan change %s %s --first %s", debt_number(invoice_of_plan(person)),
                     money_text(owed / parts + 1), date_text(first_day));
    if (last_exit_code() != 0)
        return false;
    plan->parts = 0;
    plan->autopay = NO_AUTOPAY;
    plan->revoked = (struct fact){0};
    EACH (row, at(result, "installments"))
        note_installment(plan->debt, text(row, "due_on"), number(row, "amount_minor"));
    if (plan->whole)
        take_invoices(person, at(result, "entries"));
    return true;
}

bool staff_move_installment(int person, int days)
{
    struct plan *plan = &world->person[person].plan;
    const int paid = plan_paid(person, NO_DAY, AT_MOST);
    int next = 0;

    while (next < plan->parts && plan_due(person, plan->due_day[next]) <= paid)
        next++;
    if (next == plan->parts || paid != plan_paid(person, NO_DAY, AT_LEAST))
        return false;
    (void)command("plan move %s %s", debt_number(invoice_of_plan(person)),
                  date_text(plan->due_day[next] + days));
    if (last_exit_code() != 0)
        return false;
    plan->due_day[next] += days;
    return true;
}

/* Like the pages, they name one invoice, also of a plan for several. */
bool staff_end_plan(int person)
{
    struct plan *plan = &world->person[person].plan;
    const char *line = format("plan end %s", debt_number(invoice_of_plan(person)));

    (void)command("%s", line);
    if (last_exit_code() != 0) /* it may have ended without a word */
        return false;
    staff_note(person, line);
    plan->ended = true;
    plan->called_off = world->now;
    return true;
}

/* The office may have put the payments on other invoices than the truth, so it says which are open.
 */
static void audit_joint_plan(int person)
{
    const char *first = NULL;

    EACH_DEBT_OF (d, person) {
        const char *terms;

        if (!world->debt[d].in_plan || world->debt[d].renumbered != 0 ||
            tl_json_get_int(command("case show %s", debt_number(d)), "owed_minor") <= 0)
            continue;
        terms =
            list(at(tally("plan show %s", debt_number(d)), "plan"), "due_on amount_minor state");
        if (first != NULL && strcmp(first, terms) != 0)
            breach(SPLIT_PLAN, person, "%s has the plan '%.80s', and another invoice '%.80s'",
                   debt_number(d), terms, first);
        first = terms;
    }
}

void audit_joint_plans(void)
{
    EACH_PERSON (p)
        if (world->person[p].plan.whole)
            audit_joint_plan(p);
}
