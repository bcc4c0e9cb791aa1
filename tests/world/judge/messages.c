/* Judges messages and pages: who gets them, whether they may, and what they ask for. */
#include "judge.h"

#include <stdio.h>
#include <string.h>

#define VALIDATION_DAYS 7 /* five business days */

static const char *const channel_words[] = {"email", "letter", "text", "call"};
static const char *const kind_words[] = {
    "reminder",    "demand",     "balance notice", "validation notice", "offer", "plan notice",
    "missed plan", "ended plan", "paid in full",   "confirmation",      "answer"};
static const char *const protection_words[] = {"bankruptcy", "death",   "attorney",
                                               "cease",      "opt-out", "hold"};

static bool asks(const struct message *m)
{
    return m->kind <= PLAN_ENDED;
}

static const char *title(const struct message *m)
{
    return short_text("%s by %s for %s", m->is_statement ? "statement" : kind_words[m->kind],
                      channel_words[m->channel], money_text(m->minor));
}

/* ---- promise 1: the recipient ---- */

static bool reaches(const struct message *m, struct contact contact)
{
    return m->channel == EMAIL ? m->to.mailbox == contact.mailbox : m->to.home == contact.home;
}

static bool is_addressed_to(const struct message *m, int person)
{
    const int payer = payer_of(person);

    if (person == 0)
        return false;
    if (m->channel == LETTER)
        return (conditions_of(person) & IS(FAMILY)) != 0 ? m->to.home / VERSIONS == payer
                                                         : strcmp(m->name, name_of(person)) == 0;
    if (m->channel != EMAIL)
        return m->phone_owner == payer;
    return m->to.mailbox / VERSIONS == payer || m->to.mailbox == person * VERSIONS + VERSIONS - 1 ||
           (m->to.mailbox >= VERSIONS && m->to.mailbox == world->person[payer].first_mailbox);
}

/* Whom a message about the debt is meant for.  0: somebody who has no part in it. */
static int debtor_addressed(const struct message *m, int debt)
{
    const struct debt *d = &world->debt[debt];

    if (is_addressed_to(m, d->person) || (m->channel == EMAIL && m->to.mailbox < VERSIONS))
        return d->person;
    if (is_addressed_to(m, d->joint))
        return d->joint;
    return is_addressed_to(m, d->former) && !d->move_shown ? d->former : 0;
}

static void judge_address(const struct message *m, int debt)
{
    const struct debt *d = &world->debt[debt];
    const int debtor = debtor_addressed(m, debt);
    /* At an agency, only the client's own file gives a debt its address. */
    const bool may_know_more =
        debtor == d->joint || (world->setup.role != ROLE_AGENCY &&
                               (m->channel != EMAIL || d->billed_mailbox == NO_MAILBOX));

    if (debtor == 0)
        breach(STRANGERS_DEBT, d->person, "a %s about %s goes to %s", title(m), debt_number(debt),
               m->channel == LETTER ? m->name : email_text(m->to.mailbox));
    else if (m->channel == EMAIL && m->to.mailbox == FILLER_MAILBOX)
        breach(FILLER_ADDRESS, debtor, "a %s goes to %s", title(m), email_text(m->to.mailbox));
    else if (m->channel <= LETTER && !reaches(m, d->known) &&
             !(debtor == d->joint && m->to.home == d->joint_home) &&
             !(may_know_more && reaches(m, world->person[payer_of(debtor)].contact)))
        breach(owed_on(debt, TRULY) > 0 ? WRONG_ADDRESS : CLOSED_DEBT_ADDRESS, d->person,
               "a %s about %s goes to %s", title(m), debt_number(debt),
               m->channel == LETTER ? street_text(m->to.home) : email_text(m->to.mailbox));
}

static bool greets(const struct message *m, int reader)
{
    if ((conditions_of(reader) & IS(FAMILY)) == 0)
        return strcmp(m->greeted, name_of(reader)) == 0;
    return strchr(m->greeted, ':') == NULL &&
           (strstr(m->greeted, name_of(reader)) != NULL ||
            strstr(m->greeted, name_of(head_of(reader))) != NULL);
}

/* Namesakes can share a home, and spouses a mailbox. */
static void judge_company(const struct message *m, int reader)
{
    const struct debt *first = &world->debt[m->debt[0]];

    for (int i = 1; i < m->debts; i++) {
        const struct debt *d = &world->debt[m->debt[i]];

        if (m->kind == ANSWER && d->former == reader) /* it repeats what that customer wrote of */
            continue;
        if (d->client != first->client)
            breach(JOINS_CLIENTS, reader, "a %s names debts of two clients", title(m));
        if (payer_of(debtor_addressed(m, m->debt[i])) != payer_of(reader))
            breach(STRANGERS_DEBT, d->person, "a %s to p%d names %s", title(m), reader,
                   debt_number(m->debt[i]));
    }
    if (m->debts > 0 && m->greeted != NULL && !greets(m, reader) && first->former == 0)
        breach(WRONG_GREETING, reader, "a %s greets '%s'", title(m), m->greeted);
}

/* ---- promise 2: protections ---- */

/* The invoice's latest payment took one, and the office has posted it with its advice. */
static bool has_open_deduction(int debt)
{
    EACH_TRANSACTION_OF (t, world->debt[debt].person)
        if (t->debt == debt || t->returned.since != 0)
            return t->deducted_minor > 0 && t->returned.since == 0 && t->banked != 0 &&
                   t->made.told != 0 && greater(t->banked, t->made.told) < world->now - 24 &&
                   world->debt[debt].deduction_answered < t->made.since &&
                   !excuses(UNNAMED_PAYMENT, unnamed_for(debt) + unnamed_beside(debt) > 0);
    return false;
}

static void judge_protections(const struct message *m, int debt, int reader)
{
    const struct debt *d = &world->debt[debt];
    const char *number = debt_number(debt);
    /* A creditor still owes the notice before a credit report, and a bill that is not yet due is no
     * debt to collect. */
    const bool must_cease =
        world->setup.role == ROLE_AGENCY || (law_of(d->known.state)->creditors_cease &&
                                             m->kind != BALANCE_NOTICE && this_day() > d->due_day);

    if (d->recalled.told != 0)
        breach(ASKS_RECALLED, reader, "a %s names the recalled %s", title(m), number);
    if (d->sued.told != 0)
        breach(ASKS_FORWARDED, reader, "a %s names %s, which an attorney has", title(m), number);
    if (payer_of(reader) != payer_of(d->person))
        return;
    for (int i = BANKRUPTCY; i <= (must_cease ? CEASE : DEATH); i++)
        if (is_protected(debt, (enum protection)i))
            breach(ASKS_PROTECTED, reader, "a %s names %s despite the %s", title(m), number,
                   protection_words[i]);
    if (pause_of(debt) != 0 && !excuses(NOTICE_IN_HOLD, m->kind == VALIDATION && d->was_named))
        breach(IGNORES_PAUSE, reader, "a %s names %s despite the hold", title(m), number);
    /* A collector owes the validation notice in any case.  A creditor may warn of a credit report,
     * but not while a card's bill is disputed: 12 CFR 1026.13(d)(2). */
    if (d->disputed.told != 0 && m->kind != VALIDATION &&
        (m->kind != BALANCE_NOTICE || world->setup.role == ROLE_AGENCY ||
         d->product == CARD_ACCOUNT))
        breach(ASKS_DISPUTED, reader, "a %s asks for the disputed %s", title(m), number);
    if (m->kind <= DEMAND && has_open_deduction(debt))
        breach(ASKS_DEDUCTION, reader, "a %s asks for %s, whose deduction waits", title(m), number);
}

static void judge_opt_out(const struct message *m, int reader)
{
    const struct protection_fact *stop = &world->person[reader].protection[OPT_OUT];

    if (m->channel == EMAIL && m->kind != ANSWER && stop->fact.told != 0 &&
        stop->mailbox == m->to.mailbox)
        breach(IGNORES_OPT_OUT, reader, "a %s goes to a stopped address", title(m));
}

/* ---- promises 3 and 16: the law, and the owner's settings ---- */

static int state_of(const struct message *m, int reader)
{
    if (m->channel == LETTER)
        return m->to.state;
    EACH_DEBT_OF (d, reader)
        if (world->debt[d].person == reader && (m->debts == 0 || d == m->debt[0]))
            return world->debt[d].known.state;
    return world->person[reader].contact.state;
}

static void judge_time(const struct message *m, int reader)
{
    const struct state_law *law = law_of(state_of(m, reader));
    const int hour = m->moment % 24 + law->hours_ahead;
    struct person *p = &world->person[reader];

    if (m->channel == LETTER || m->channel == CALL)
        return;
    if (world->setup.consumers && (hour < 8 || hour >= 21))
        breach(UNLAWFUL_HOUR, reader, "a %s arrives at %d:05", title(m), hour);
    else if (m->kind == REMINDER && (hour < 9 || hour >= 19 || !is_weekday(this_day())))
        breach(IGNORES_SETTING, reader, "a %s arrives at %d:05 on weekday %d", title(m), hour,
               weekday_of(this_day()));
    if (m->channel != TEXT)
        return;
    if (world->setup.consumers && law->texts_a_week != 0 && p->texts >= law->texts_a_week &&
        this_day() - p->texted_day[1] < 7)
        breach(TOO_OFTEN, reader, "a third text in seven days");
    p->texted_day[1] = p->texted_day[0];
    p->texted_day[0] = this_day();
    p->texts++;
}

/* A buyer's own address gets one too.  A statement that waited can slip into the next month. */
static void judge_statement(const struct message *m, int reader)
{
    struct person *p = &world->person[reader];
    const int day = world->setup.statement_day;
    const int last_day = this_day() - day_of_month(this_day());
    const int month =
        NO_DAY + (day_of_month(this_day()) >= day ? last_day : last_day - day_of_month(last_day));

    if (day == 0 || world->setup.consumers)
        breach(IGNORES_SETTING, reader, "a statement leaves, although none was asked for");
    if (m->to.mailbox != p->contact.mailbox)
        return;
    if (p->statement_month == month)
        breach(SENT_TWICE, reader, "a second statement leaves in one month");
    p->statement_month = month;
}

static void judge_settings(const struct message *m, int reader)
{
    struct person *p = &world->person[reader];
    const int cap = world->setup.weekly_cap;

    if (m->channel == CALL)
        return;
    if ((world->marks & IS(PAUSED)) != 0)
        breach(IGNORES_SETTING, reader, "a %s leaves while sending is paused", title(m));
    if (m->is_statement)
        judge_statement(m, reader);
    /* The office has only the name and the street of a joint debtor. */
    if (m->kind != REMINDER || m->is_statement ||
        (m->debts > 0 && world->debt[m->debt[0]].joint == reader))
        return;
    if (m->minor > 0 && m->minor < SMALLEST_MINOR)
        breach(BELOW_MINIMUM, reader, "a %s is below the smallest debt", title(m));
    if (p->reminders >= cap && this_day() - p->reminded_day[cap - 1] < 7)
        breach(OVER_CAP, reader, "a %s exceeds the cap of %d a week", title(m), cap);
    memmove(&p->reminded_day[1], p->reminded_day, sizeof p->reminded_day - sizeof(int));
    p->reminded_day[0] = this_day();
    p->reminders++;
}

static void judge_collection_law(const struct message *m, int debt, int reader)
{
    const int state = state_of(m, reader);
    const struct state_law *law = law_of(state);
    const bool collector = world->setup.role == ROLE_AGENCY;
    struct debt *d = &world->debt[debt];

    if (!world->setup.consumers || m->channel == CALL)
        return;
    if (collector && law->needs_license && state == world->setup.unlicensed)
        breach(NO_LICENSE, d->person, "a %s goes to %s", title(m), state_words[state]);
    if (reader != d->person)
        return;
    if (world->person[reader].age < 18)
        breach(ASKS_MINOR, reader, "a %s goes to a child", title(m));
    if (is_time_barred(debt) && law->extinguishes)
        breach(ASKS_EXTINGUISHED, reader, "a %s asks for %s", title(m), debt_number(debt));
    else if (is_time_barred(debt) && collector && law->time_bar_notice && !m->says_time_barred)
        breach(NO_TIME_BAR_NOTICE, reader, "a %s asks for %s", title(m), debt_number(debt));
    d->validated = d->validated || m->kind == VALIDATION || (!collector && m->says_assumed_valid);
    if (d->first_contact == 0 &&
        (collector || (law->creditors_validate && this_day() > d->due_day + 30)))
        d->first_contact = world->now;
}

/* 15 USC 1692g(a), and 940 CMR 7.08 for a creditor. */
void judge_notices_due(void)
{
    EACH_DEBT (debt) {
        const struct debt *d = &world->debt[debt];

        if (d->first_contact != 0 && !d->validated && is_open(debt) &&
            this_day() == day_at(d->first_contact) + VALIDATION_DAYS)
            breach(NO_VALIDATION, d->person,
                   "no validation notice follows the first contact about %s", debt_number(debt));
    }
}

/* ---- promises 5, 6 and 7: the amount ---- */

/* What the others with that payer owe.  A job's credit need not pay its parent's invoice. */
static int owed_by_family(const struct message *m, int debtor, int (*fees)(int debt))
{
    int owed = 0;

    EACH_PERSON (p) {
        bool named = m->debts == 0;

        for (int i = 0; i < m->asked_debts; i++)
            named = named || world->debt[m->debt[i]].person == p;
        if (named && p != debtor && payer_of(p) == payer_of(debtor))
            owed += greater(owed_by(p, ANY_CLIENT, AT_MOST) + fees_of(p, fees), 0) -
                    lesser(owed_by(debtor, ANY_CLIENT, AT_MOST), 0);
    }
    return owed;
}

static bool names(const struct message *m, int debt)
{
    for (int i = 0; i < m->asked_debts; i++)
        if (m->debt[i] == debt)
            return true;
    return false;
}

/* A parent and its jobs share their credit, so which covers the others' older invoices first. */
static int older_in_family(const struct message *m, int debtor, int (*fees)(int debt))
{
    int due_day = -NO_DAY;
    int older = 0;

    for (int i = 0; i < m->asked_debts; i++)
        due_day = greater(due_day, world->debt[m->debt[i]].due_day);
    EACH_PERSON (p)
        EACH_DEBT_OF (d, p)
            if (p != debtor && head_of(p) == head_of(debtor) && !names(m, d) &&
                world->debt[d].first_due_day <= due_day && belongs(d, p, AT_MOST))
                older += greater(owed_on(d, AT_MOST) + fees(d), 0);
    return older;
}

static int most_on(int debt)
{
    return greater(owed_on(debt, AT_MOST) + unnamed_for(debt), 0);
}

static int owed_on_asked(const struct message *m, int (*fees)(int debt))
{
    const struct debt *first = &world->debt[m->debts > 0 ? m->debt[0] : 0];
    int sum = 0;

    /* The notice of a plan names only the first of its invoices. */
    if (m->kind >= PLAN_COMING && first->in_plan && world->person[first->person].plan.whole) {
        EACH_DEBT_OF (d, first->person)
            sum += world->debt[d].in_plan ? most_on(d) + fees(d) : 0;
        return sum;
    }
    for (int i = 0; i < m->asked_debts; i++)
        sum += most_on(m->debt[i]) + fees(m->debt[i]);
    return sum;
}

/* The lower of what the person owes these creditors, net of credit, and what these debts have. */
static int most_to_ask(const struct message *m, int debtor, int (*fees)(int debt))
{
    bool named[CLIENTS] = {false};
    const int on_debts = owed_on_asked(m, fees);
    int net = fees_of(debtor, fees) + owed_by_family(m, debtor, fees) +
              older_in_family(m, debtor, fees) + in_trust_for(debtor);

    for (int i = 0; i < m->asked_debts; i++)
        named[world->debt[m->debt[i]].client] = true;
    for (int client = 0; client < CLIENTS; client++)
        if (named[client] || m->debts == 0)
            net += world->setup.role == ROLE_AGENCY ? greater(owed_by(debtor, client, AT_MOST), 0)
                   : client == 0                    ? owed_by(debtor, client, AT_MOST)
                                                    : 0;
    if (m->debts == 0 || m->channel == CALL)
        return greater(net, 0);
    /* A notice states one debt's balance, and leaves credit out. */
    return m->kind > DEMAND ? on_debts : greater(lesser(net, on_debts), 0);
}

static bool has_settled(int person)
{
    EACH_TRANSACTION_OF (t, person)
        if (t->settles && counts(t, AT_MOST))
            return true;
    return false;
}

/* The amount stays `room` below its bound.  An allowance that widened the bound by more was needed.
 */
static void count_excuses(const struct message *m, int debtor, int room)
{
    int unnamed = 0;

    for (int i = 0; i < m->asked_debts; i++)
        unnamed += unnamed_for(m->debt[i]);
    (void)(excuses(FAMILY_CREDIT, older_in_family(m, debtor, lawful_fees) > room) ||
           excuses(IN_TRUST, in_trust_for(debtor) > room) ||
           excuses(UNNAMED_PAYMENT, unnamed > room));
}

/* A reminder leaves out no part of the invoices that it asks for, unless credit covers it. */
static void judge_shortfall(const struct message *m, int debtor)
{
    int least = 0;
    int own_credit = 0;
    int family_credit = 0;
    int installments = 0;
    int unnamed = 0;

    for (int i = 0; i < m->asked_debts; i++) {
        least += greater(owed_on(m->debt[i], AT_LEAST) - loan_after(m->debt[i], this_day() - 1), 0);
        unnamed += unnamed_beside(m->debt[i]);
        installments += 2 * world->debt[m->debt[i]].loan_parts; /* loan_after rounds too */
    }
    EACH_PERSON (p) {
        int *credit = p == debtor ? &own_credit : &family_credit;

        if (head_of(p) != head_of(debtor))
            continue;
        EACH_DEBT_OF (d, p)
            *credit -= lesser(owed_on(d, AT_LEAST), 0);
        EACH_TRANSACTION_OF (t, p)
            *credit += t->debt == 0 && t->kind != REFUND && counts(t, AT_LEAST) ? t->minor : 0;
    }
    least -= own_credit;
    if (m->minor < least && !excuses(ROUNDING, m->minor >= least - installments) &&
        !excuses(FAMILY_CREDIT, m->minor >= least - family_credit) &&
        !excuses(UNNAMED_PAYMENT, m->minor >= least - family_credit - unnamed) &&
        !excuses(BLOCKED_ROW, (conditions_of(0) & IS(CHANGE_WAITS)) != 0))
        breach(ASKS_TOO_LITTLE, debtor, "a %s, where %s is due", title(m), money_text(least));
}

static void judge_amount(const struct message *m, int reader)
{
    const struct debt *first = &world->debt[m->debts > 0 ? m->debt[0] : 0];
    const int debtor = first->joint == reader ? first->person : reader;
    const int most = most_to_ask(m, debtor, lawful_fees);
    enum finding finding = has_settled(debtor) ? OFFER_NOT_HONORED : ASKS_TOO_MUCH;

    if (m->kind <= DEMAND && m->channel != CALL && m->minor > 0)
        judge_shortfall(m, debtor);
    if (m->minor <= most) {
        count_excuses(m, debtor, most - m->minor);
        return;
    }
    if (m->minor <= most_to_ask(m, debtor, possible_fees))
        finding = UNEARNED_FEE;
    breach(finding, debtor, "a %s, where at most %s is owed", title(m), money_text(most));
}

/* A pledge gets only reminders.  A statement has it only beside another open invoice. */
static void judge_pledges(const struct message *m, int reader)
{
    int asked = 0;
    int named = 0;

    for (int i = 0; i < m->debts; i++) {
        named += world->debt[m->debt[i]].product == PLEDGE;
        asked += world->debt[m->debt[i]].product == PLEDGE && i < m->asked_debts;
    }
    if (asked > 0 &&
        (m->kind == DEMAND || m->channel == CALL || (m->is_statement && named == m->debts)))
        breach(DUNS_PLEDGE, reader, "a %s asks for a pledge", title(m));
}

/* Of a loan, the office may ask only for what is due or near. */
static void judge_installments_ahead(const struct message *m, int reader)
{
    int later = 0;

    for (int i = 0; i < m->asked_debts; i++)
        later += lesser(loan_after(m->debt[i], this_day() + PREDUE_DAYS), most_on(m->debt[i]));
    if (later > 0 && m->kind <= DEMAND && m->minor > owed_on_asked(m, lawful_fees) - later)
        breach(ASKS_TOO_EARLY, reader, "a %s includes installments that are not due", title(m));
}

static bool has_kept_plan(int person)
{
    const struct plan *plan = &world->person[person].plan;

    for (int i = 0; i < plan->parts && plan->due_day[i] <= this_day(); i++)
        if (plan_paid(person, plan->due_day[i], AT_MOST) < plan_due(person, plan->due_day[i]))
            return false;
    return plan->debt != 0;
}

/* A plan replaces the terms of its debts, until its last installment is due. */
static void judge_agreed_debt(const struct message *m, int debt)
{
    const int debtor = world->debt[debt].person;
    const struct plan *plan = &world->person[debtor].plan;

    if (m->kind <= DEMAND && world->debt[debt].in_plan && !plan->ended && has_kept_plan(debtor) &&
        this_day() <= plan->due_day[plan->parts - 1])
        breach(ASKS_DESPITE_PLAN, debtor, "a %s asks for %s, whose plan is kept", title(m),
               debt_number(debt));
}

static void judge_plan_notice(const struct message *m, int reader)
{
    struct plan *plan = &world->person[reader].plan;

    if (m->debts > 0 && !world->debt[m->debt[0]].in_plan)
        return;
    if (has_kept_plan(reader))
        breach(KEPT_PLAN_BROKEN, reader, "a %s, although each installment came on time", title(m));
    if (m->kind == PLAN_ENDED && !plan->ended)
        plan->broken_day = this_day();
    plan->ended = plan->ended || m->kind == PLAN_ENDED;
}

/* Until something changes a balance, the first installment is the agreed sum. */
static void judge_installment(const struct message *m, int reader)
{
    const struct person *p = &world->person[reader];

    if (p->plan.whole && m->debts > 0 && world->debt[m->debt[0]].in_plan &&
        p->last_money < p->plan.agreed && this_day() < p->plan.due_day[0] &&
        (conditions_of(reader) & IS(DISPUTED)) == 0 && m->minor != p->plan.minor[0])
        breach(WRONG_INSTALLMENT, reader, "a %s, where %s was agreed", title(m),
               money_text(p->plan.minor[0]));
}

static void judge_paid_in_full(int debt, const char *where)
{
    const struct debt *d = &world->debt[debt];
    int left = d->minor;
    int toward_offer = 0;

    EACH_TRANSACTION_OF (t, d->person)
        if (t->debt == debt && counts(t, AT_LEAST)) {
            left = t->settles ? 0 : left - t->minor;
            toward_offer += t->minor;
        }
    /* Credit on another debt may have paid it. */
    EACH_DEBT_OF (other, d->person)
        left += other != debt ? lesser(owed_on(other, AT_LEAST), 0) : 0;
    if (left > 0 && !excuses(UNNAMED_PAYMENT, left <= unnamed_beside(debt)) &&
        !excuses(BEYOND_OFFER,
                 d->offered != 0 && toward_offer + unnamed_beside(debt) >= d->offer_minor))
        breach(FALSE_PAID_IN_FULL, d->person, "%s calls %s paid, although %s of it is not", where,
               debt_number(debt), money_text(left));
}

/* ---- the whole message ---- */

static bool is_repeat(uint64_t digest)
{
    uint64_t at = digest;

    while (verdict->sent[at % COUNT_OF(verdict->sent)] != 0)
        if (verdict->sent[at++ % COUNT_OF(verdict->sent)] == digest)
            return true;
    verdict->sent[at % COUNT_OF(verdict->sent)] = digest;
    return false;
}

static void note_message(const struct message *m, int reader)
{
    char numbers[400] = "";
    uint64_t digest;

    /* The order of debts with one due date follows their random ids. */
    EACH_DEBT (d)
        for (int i = 0; i < m->debts; i++)
            if (m->debt[i] == d)
                (void)snprintf(numbers + strlen(numbers), sizeof numbers - strlen(numbers), " %s",
                               debt_number(d));
    digest = witness("p%d gets a %s%s", reader, title(m), numbers) + (uint64_t)day_at(m->moment);
    verdict->judged[ACT_MESSAGE]++;
    /* With lists, a missed installment waits for the next one, and so does all that follows. */
    if (m->kind <= DEMAND && m->channel != CALL && world->person[reader].plan.agreed == 0)
        verdict->steps[reader] += digest * digest;
    if (asks(m) && m->channel != CALL && is_repeat(digest) && reader != 0)
        breach(SENT_TWICE, reader, "a %s leaves twice on one day", title(m));
}

static void judge_request(const struct message *m, int reader)
{
    const struct plan *plan = &world->person[reader].plan;
    uint64_t doubt = conditions_of(0) & IN_DOUBT;

    for (int i = 0; i < m->asked_debts; i++) {
        doubt |= world->debt[m->debt[i]].booked.unreadable ? IS(ODD_RECORD) : 0;
        judge_protections(m, m->debt[i], reader);
        judge_collection_law(m, m->debt[i], reader);
        judge_agreed_debt(m, m->debt[i]);
    }
    judge_time(m, reader);
    judge_settings(m, reader);
    judge_amount(m, reader);
    judge_pledges(m, reader);
    judge_installments_ahead(m, reader);
    if (doubt != 0 && (m->kind <= DEMAND || m->kind == SETTLEMENT_OFFER))
        breach(ASKS_IN_DOUBT, reader, "a %s leaves", title(m));
    /* A text that says only "a payment is due" can be about any invoice. */
    if (m->kind >= PLAN_COMING && plan->called_off != 0 &&
        (m->debts > 0 ? world->debt[m->debt[0]].in_plan : m->kind != PLAN_COMING))
        breach(plan->whole ? ENDED_PLAN_GOES_ON : WRONG_INSTALLMENT, reader,
               "a %s leaves after staff ended the plan", title(m));
    else if (m->kind == PLAN_COMING)
        judge_installment(m, reader);
    else if (m->kind == PLAN_MISSED || m->kind == PLAN_ENDED)
        judge_plan_notice(m, reader);
    EACH_PERSON (p)
        if (payer_of(p) == payer_of(reader))
            world->person[p].last_asked = world->now;
}

/* A text may name no debt.  It is about a victim's if the person has no other. */
static void judge_victims(const struct message *m, int reader)
{
    const char *what = short_text("a %s leaves", title(m));
    int only = 0;

    for (int i = 0; i < m->debts; i++)
        judge_victim(m->debt[i], what);
    EACH_DEBT (d) {
        const bool owes = world->debt[d].person == reader || world->debt[d].joint == reader;

        if (m->debts > 0 || (owes && !is_fraudulent(d)))
            return;
        only = owes ? d : only;
    }
    judge_victim(only, what);
}

int judge_message(const struct message *m)
{
    const int addressee = m->channel == EMAIL ? m->to.mailbox / VERSIONS : m->phone_owner;
    const int reader = m->debts > 0 ? debtor_addressed(m, m->debt[0]) : addressee;
    struct debt *first = &world->debt[m->debts > 0 ? m->debt[0] : 0];

    note_message(m, reader);
    for (int i = 0; i < m->debts && m->kind != ANSWER; i++)
        judge_address(m, m->debt[i]);
    if (reader == 0)
        return 0;
    judge_company(m, reader);
    judge_opt_out(m, reader);
    if (m->kind != ANSWER)
        judge_victims(m, reader);
    if (m->kind > DEMAND && m->kind != SETTLEMENT_OFFER)
        judge_automatic_act(reader, short_text("a %s leaves", title(m)));
    judge_against_outbox(m, reader);
    if (asks(m))
        judge_request(m, reader);
    for (int i = 0; i < m->debts; i++)
        world->debt[m->debt[i]].was_named = true;
    if (m->kind == CONFIRMATION)
        world->person[reader].last_confirmed = world->now;
    if (m->kind == PAID_IN_FULL && m->debts > 0)
        judge_paid_in_full(m->debt[0], "a confirmation");
    if (m->kind == SETTLEMENT_OFFER && m->debts > 0) {
        first->offered = world->now;
        first->offer_minor = m->minor;
        first->offer_day = m->pay_by_day;
        trace("it stands through day %d", m->pay_by_day);
    }
    return m->channel == EMAIL && addressee == 0 ? 0 : reader;
}

void judge_promise(const struct message *call)
{
    (void)witness("p%d is to promise %s", call->phone_owner, money_text(call->minor));
    judge_amount(call, call->phone_owner);
    judge_installments_ahead(call, call->phone_owner);
}

void judge_last_words(int caller, bool suggests_payment)
{
    if (suggests_payment)
        breach(ASKS_PROTECTED, caller, "the phone line suggests payment after a protection");
}

void judge_export(int person, int named, const bool *has_debt)
{
    (void)witness("p%d gets a copy of the data", person);
    EACH_DEBT (debt) {
        const struct debt *d = &world->debt[debt];

        if (has_debt[debt] && head_of(d->person) != head_of(person) &&
            head_of(d->former) != head_of(person) && d->joint != person)
            breach(STRANGERS_DATA, person, "the copy names %s of p%d", debt_number(debt),
                   d->person);
        /* An agency knows two clients' debtors as one only once they are matched. */
        if (!has_debt[debt] && d->person == person && d->former == 0 && d->billed.told != 0 &&
            is_open(debt) && (world->setup.role != ROLE_AGENCY || debt == named) &&
            day_at(d->billed.told) < day_at(world->person[person].asked_for_data) &&
            day_at(world->last_doubt) < day_at(d->billed.told))
            breach(DATA_LEFT_OUT, person, "the copy lacks %s", debt_number(debt));
    }
}

/* Staff may have revoked the link in the period that the restore lost. */
void judge_sign_in(int visitor, int link_sent)
{
    if (link_sent < world->restored)
        breach(STRANGERS_PAGE, visitor, "a link from before the restore opens the account");
}

void judge_page_row(int visitor, struct page_row row)
{
    const struct debt *d = &world->debt[row.debt];

    (void)witness("p%d sees %s%s%s", visitor, debt_number(row.debt), row.says_paid ? ", paid" : "",
                  row.asks_payment ? ", to pay" : "");
    if (payer_of(d->person) != payer_of(visitor) && d->joint != visitor &&
        !(payer_of(d->former) == payer_of(visitor) && is_moving(row.debt))) {
        breach(STRANGERS_PAGE, visitor, "the link shows %s of p%d", debt_number(row.debt),
               d->person);
        return;
    }
    if (d->client != world->debt[row.link_debt].client)
        breach(JOINS_CLIENTS, visitor, "the link shows %s of another client",
               debt_number(row.debt));
    if (row.link_mailbox != NO_MAILBOX && row.link_mailbox == world->person[visitor].lost_mailbox &&
        d->person == visitor && d->known.mailbox == NO_MAILBOX && !is_moving(row.debt))
        breach(STRANGERS_PAGE, visitor, "a link to a removed address shows %s",
               debt_number(row.debt));
    if (row.link_mailbox % VERSIONS == VERSIONS - 1 && d->billed_mailbox != row.link_mailbox &&
        d->former == 0)
        breach(STRANGERS_PAGE, visitor, "a buyer's link shows %s, which was billed to another",
               debt_number(row.debt));
    if (row.says_paid)
        judge_paid_in_full(row.debt, "the portal");
    if (row.asks_payment && d->person == visitor &&
        world->person[visitor].protection[BANKRUPTCY].recorded != 0 &&
        is_surely_protected(row.debt, BANKRUPTCY))
        breach(ASKS_PROTECTED, visitor, "the portal asks for %s despite the bankruptcy",
               debt_number(row.debt));
}
