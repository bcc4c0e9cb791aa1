/* Events of people's lives: protections, disputes, promises, consent and moves. */
#include "events.h"

#define GONE (IS(DEAD) | IS(BANKRUPT))

static bool can_reply(int person)
{
    return (conditions_of(person) & IS(EMAILED)) != 0 && is_open(actors->thread_debt[person]) &&
           world->debt[actors->thread_debt[person]].person == person;
}

static void draw_way(struct event *e)
{
    draw_open_debt(e);
    e->way = can_reply(e->person) && draw_percent(40) ? BY_EMAIL : BY_PHONE;
}

static void draw_report(struct event *e)
{
    draw_way(e);
    if (e->way == BY_PHONE && world->setup.portal && draw_percent(40))
        e->way = ON_LINE;
}

/* Unlike an email, a call's words are in no mailbox from which a restore could get them back. */
static int tell_line(const struct event *e, const char *words)
{
    const bool may = e->way == ON_LINE && has_condition(IS(PORTAL)) &&
                     !has_condition(OFFLINE | IS(BACKED_UP)) &&
                     (conditions_of(e->person) & IS(FAMILY)) == 0;

    return may ? caller_says(e->debt, words) : 0;
}

static bool reports(const struct event *e, enum protection protection, const char *words)
{
    struct protection_fact *known = &world->person[e->person].protection[protection];
    int heard;

    if (e->way == BY_EMAIL ? !can_reply(e->person) : !has_open_debt(e) || is_moving(e->debt))
        return false;
    heard = e->way == BY_EMAIL ? actors->thread_debt[e->person] : tell_line(e, words);
    *known =
        (struct protection_fact){.fact.since = world->now, .debt = heard != 0 ? heard : e->debt};
    if (heard == 0)
        staff_record_protection(e->person, protection);
    else if (e->way == BY_EMAIL)
        post_reply(e->person, words);
    return true;
}

static bool goes_bankrupt(const struct event *e)
{
    return reports(e, BANKRUPTCY, "I filed for Chapter 7 bankruptcy today.");
}

static bool dies(const struct event *e)
{
    return reports(e, DEATH, "I am writing to tell you that my father has passed away.");
}

static bool hires_attorney(const struct event *e)
{
    return reports(e, ATTORNEY, "I am represented by an attorney. Please contact her office.");
}

static bool asks_to_cease(const struct event *e)
{
    return reports(e, CEASE, "Cease all communication with me about this debt.");
}

static bool opts_out(const struct event *e)
{
    if (actors->thread_mailbox[e->person] != world->person[e->person].contact.mailbox)
        return false;
    post_reply(e->person, "STOP");
    world->person[e->person].protection[OPT_OUT] = (struct protection_fact){
        .fact.since = world->now, .mailbox = actors->thread_mailbox[e->person]};
    return true;
}

static bool asks_for_data(const struct event *e)
{
    struct person *p = &world->person[e->person];
    const int debt = e->way == BY_EMAIL ? actors->thread_debt[e->person] : e->debt;

    if (p->asked_for_data != 0 || world->debt[debt].former != 0 ||
        (e->way == BY_EMAIL ? !can_reply(e->person) : !has_open_debt(e)))
        return false;
    if (e->way == BY_EMAIL)
        post_reply(e->person,
                   "Please send me a copy of all the personal data that you hold on me.");
    else
        (void)staff_record(e->person, "complaint %s --from privacy", debt_number(debt));
    p->asked_for_data = world->now;
    p->data_debt = debt;
    return true;
}

/* ---- disputes and promises ---- */

static bool can_dispute(const struct event *e)
{
    return has_open_debt(e) && world->debt[e->debt].former == 0 &&
           owed_on(e->debt, AT_LEAST) == owed_on(e->debt, AT_MOST);
}

static bool disputes(const struct event *e)
{
    world->debt[e->debt].disputed.since = world->now;
    staff_record_dispute(e->debt);
    return true;
}

static bool loses_dispute(const struct event *e)
{
    EACH_DEBT_OF (debt, e->person) {
        struct debt *d = &world->debt[debt];

        if (d->disputed.since != 0 && is_open(debt)) {
            const bool verifies = world->setup.role == ROLE_AGENCY && world->setup.consumers;
            const char *line = format(
                verifies ? "dispute verify %s" : "dispute resolve %s rejected", debt_number(debt));

            (void)command("%s", line);
            if (last_exit_code() != 0) /* the law asks for documents that nobody has */
                return false;
            staff_note(e->person, line);
            d->disputed = (struct fact){0};
            d->dispute_recorded = 0;
            return true;
        }
    }
    return false;
}

static void draw_promise(struct event *e)
{
    draw_open_debt(e);
    e->days = draw_between(3, 14);
}

static bool promises(const struct event *e)
{
    if (!can_reply(e->person))
        return false;
    post_reply(e->person,
               format("We will pay this in full on %s.", date_text(this_day() + e->days)));
    return true;
}

static bool calls_line(const struct event *e)
{
    return has_open_debt(e) && payer_of(e->person) == e->person &&
           caller_promises(e->debt, this_day() + e->days);
}

/* ---- addresses ---- */

static bool consents(const struct event *e)
{
    const struct debt *d = &world->debt[e->debt];
    const bool by_text = e->way == BY_PHONE;

    if (world->setup.extras && has_open_debt(e) && payer_of(e->person) == e->person &&
        e->person % 3 != 0) {
        (void)command("person consent %s %s whatsapp --how by_phone", debt_number(e->debt),
                      phone_of(e->person));
        world->person[e->person].takes_whatsapp |= last_exit_code() == 0;
        return last_exit_code() == 0;
    }
    if (!has_open_debt(e) ||
        (by_text ? !world->setup.portal : d->known.mailbox / VERSIONS != e->person) ||
        payer_of(e->person) != e->person)
        return false;
    (void)command("person consent %s %s %s --how by_phone", debt_number(e->debt),
                  by_text ? phone_of(e->person) : email_text(d->known.mailbox),
                  by_text ? "texts" : "email");
    return last_exit_code() == 0;
}

static void draw_consent(struct event *e)
{
    draw_open_debt(e);
    e->way = world->setup.role == ROLE_AGENCY && draw_percent(70) ? BY_EMAIL : BY_PHONE;
}

static int next_version(struct person *p, int person)
{
    p->versions = lesser(p->versions + 1, VERSIONS - 2); /* the last is a buyer's */
    return person * VERSIONS + p->versions;
}

static void draw_move(struct event *e)
{
    e->state = draw_percent(50) ? world->person[e->person].contact.state : draw_below(STATES);
}

/* The creditor's books get the new address.  An agency sees it in a later file, if at all. */
static bool moves(const struct event *e)
{
    struct person *p = &world->person[e->person];

    p->marks |= e->state != p->contact.state ? IS(MOVED) : 0;
    p->contact.home = next_version(p, e->person);
    p->contact.state = e->state;
    return true;
}

static bool changes_email(const struct event *e)
{
    struct person *p = &world->person[e->person];

    p->contact.mailbox = next_version(p, e->person);
    return true;
}

/* The bookkeeper learns that it is somebody else's, and clears it. */
static bool loses_email(const struct event *e)
{
    struct person *p = &world->person[e->person];

    /* A job without one is reached at its parent's, which the truth does not follow. */
    if (p->contact.mailbox == NO_MAILBOX || (p->parent != 0 && !p->billed_with_parent))
        return false;
    p->lost_mailbox = p->contact.mailbox;
    p->contact.mailbox = NO_MAILBOX;
    p->marks |= IS(EMAIL_REMOVED);
    return true;
}

const struct event_kind life_events[] = {
    {"goes-bankrupt", IS(OWES), GONE, IS(BANKRUPT), .weight = 3, .draw = draw_report,
     .happen = goes_bankrupt},
    {"dies", IS(OWES) | IS(CONSUMERS), GONE, IS(DEAD), .weight = 2, .draw = draw_report,
     .happen = dies},
    {"hires-attorney", IS(OWES) | IS(CONSUMERS), GONE | IS(REPRESENTED), IS(REPRESENTED),
     .weight = 2, .draw = draw_report, .happen = hires_attorney},
    {"asks-to-cease", IS(OWES) | IS(CONSUMERS), GONE | IS(CEASED), IS(CEASED), .weight = 2,
     .draw = draw_report, .happen = asks_to_cease},
    {"opts-out", IS(EMAILED), IS(DEAD) | IS(OPTED_OUT), IS(OPTED_OUT), .weight = 3,
     .happen = opts_out},
    {"asks-for-data", IS(OWES), IS(DEAD) | OFFLINE, .weight = 2, .draw = draw_way,
     .happen = asks_for_data},
    {"disputes", IS(OWES), GONE | IS(DISPUTED) | IS(VAGUE), .weight = 4, .draw = draw_open_debt,
     .can_happen = can_dispute, .happen = disputes, .leads_to = IS(DISPUTED)},
    {"loses-dispute", IS(DISPUTED), GONE | OFFLINE, .weight = 6, .habit = {IS(DISPUTED), 4},
     .always = true, .happen = loses_dispute},
    {"promises", IS(OWES) | IS(EMAILED), GONE, .weight = 4, .draw = draw_promise,
     .happen = promises},
    {"calls-the-line", IS(OWES) | IS(PORTAL), IS(DEAD) | OFFLINE, .weight = 5, .draw = draw_promise,
     .happen = calls_line},
    {"consents", IS(OWES), GONE | OFFLINE | IS(OPTED_OUT), .weight = 8, .draw = draw_consent,
     .happen = consents, .leads_to = IS(EMAILED)},
    {"moves", 0, IS(DEAD), .weight = 3, .draw = draw_move, .happen = moves},
    {"changes-email", 0, IS(DEAD), .weight = 3, .happen = changes_email},
    {"loses-email", IS(BOOKS), .weight = 3, .happen = loses_email},
    {0}};
