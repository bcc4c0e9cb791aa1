/* Events of a credit bureau outside the ledger: its disputes and blocks, and the staff's answers.
 */
#include "events.h"

#define STOPPED (OFFLINE | IS(DEAD))

static struct bureau_item *item_of(const struct event *e)
{
    return &world->debt[e->debt].item;
}

/* An agency that has given a debt back leaves its tradeline to the client. */
static bool is_ours(const struct event *e)
{
    return e->debt <= DEBTS_MAX && world->debt[e->debt].person == e->person &&
           world->debt[e->debt].former == 0 && world->debt[e->debt].renumbered == 0 &&
           !may_have_left(e->debt);
}

static bool is_on_report(const struct event *e)
{
    return is_ours(e) && item_of(e)->stands && !is_kept_out(e->debt);
}

static bool record(const struct event *e, const char *verb, const char *more)
{
    partner_look(); /* so that what the agency had before is not taken for a new placement */
    return staff_enter(e->person, "metro2 %s %s%s --date %s", verb, debt_number(e->debt), more,
                       date_text(this_day())) != NULL;
}

/* ---- a dispute ---- */

static bool can_ask(const struct event *e)
{
    return is_on_report(e) && item_of(e)->asked == 0;
}

static bool disputes(const struct event *e)
{
    if (!record(e, "acdv ask", format(" --control K%d --reason not_mine", world->now)))
        return false;
    item_of(e)->asked = world->now;
    return true;
}

static bool can_answer(const struct event *e)
{
    return is_ours(e) && item_of(e)->asked != 0;
}

static bool answer(const struct event *e, const char *outcome)
{
    struct bureau_item *item = item_of(e);

    if (!record(e, "acdv answer", format(" --control K%d --outcome %s", item->asked, outcome)))
        return false;
    item->asked = 0;
    return true;
}

static bool verifies(const struct event *e)
{
    return answer(e, "verified");
}

static bool modifies(const struct event *e)
{
    const struct debt *d = &world->debt[e->debt];
    /* A collector's account opens when it is placed, and so after the first delinquency. */
    const int opened_day = world->setup.role == ROLE_AGENCY
                               ? day_at(d->billed.told) + 1 + e->days % 5
                               : d->issued_day - 400 - e->days;

    if (!answer(e, format("modified --set DateOpened=%s", date_text(opened_day))))
        return false;
    item_of(e)->corrected = world->now;
    item_of(e)->opened_day = opened_day;
    return true;
}

static void draw_correction(struct event *e)
{
    e->days = draw_between(1, 300);
}

static bool deletes(const struct event *e)
{
    if (!answer(e, "delete"))
        return false;
    item_of(e)->deleted = world->now;
    return true;
}

static bool finds_fraud(const struct event *e)
{
    if (!answer(e, "delete_fraud"))
        return false;
    item_of(e)->deleted = item_of(e)->fraud = world->now;
    return true;
}

static bool can_certify(const struct event *e)
{
    const struct bureau_item *item = item_of(e);

    return is_ours(e) && item->deleted != 0 && item->asked == 0 && item->blocked == 0;
}

/* Staff have found the papers, and with them that there was no fraud. */
static bool certifies(const struct event *e)
{
    if (!record(e, "certify", item_of(e)->fraud != 0 ? " --not-fraud" : ""))
        return false;
    item_of(e)->deleted = item_of(e)->fraud = 0;
    return true;
}

/* ---- a block for identity theft ---- */

static bool blocks(const struct event *e)
{
    if (!record(e, "block", ""))
        return false;
    item_of(e)->blocked = world->now;
    return true;
}

static bool can_rescind(const struct event *e)
{
    return is_ours(e) && item_of(e)->blocked != 0;
}

static bool rescinds(const struct event *e)
{
    if (!record(e, "rescind", ""))
        return false;
    item_of(e)->blocked = 0;
    return true;
}

#define OF_BUREAU(word, chance) word, IS(CONSUMERS), STOPPED, .weight = (chance), .of_bureau = true
const struct event_kind bureau_events[] = {
    {OF_BUREAU("disputes-at-bureau", 20), .can_happen = can_ask, .happen = disputes},
    {OF_BUREAU("is-verified", 25), .can_happen = can_answer, .happen = verifies},
    {OF_BUREAU("is-modified", 25), .draw = draw_correction, .can_happen = can_answer,
     .happen = modifies},
    {OF_BUREAU("is-deleted", 35), .can_happen = can_answer, .happen = deletes},
    {OF_BUREAU("is-found-fraud", 35), .can_happen = can_answer, .happen = finds_fraud},
    {OF_BUREAU("is-certified", 25), .can_happen = can_certify, .happen = certifies},
    {OF_BUREAU("is-blocked", 4), .can_happen = is_on_report, .happen = blocks},
    {OF_BUREAU("is-unblocked", 40), .can_happen = can_rescind, .happen = rescinds},
    {0}};
