/* Keeps every export to the stop list, to consent, and to the pause after a reply. */
#include "outgoing.h"

#include "consent.h"
#include "doubts.h"

#include "records/asks.h"
#include "workspace/inside.h"

#define REST_DAYS 7

struct tl_alias tl_customer_alias(const struct tl_records *records, const struct tl_due *due)
{
    TL_TEXT(key, "%u.%u.%s", (unsigned)due->owner, (unsigned)due->debtor,
            due->customer != NULL ? due->customer : TL_ID_TEXT(&due->case_id));

    return tl_alias_of(records, "customer", key);
}

struct tl_alias tl_outgoing_customer(const struct tl_outgoing *o, const struct tl_due *due)
{
    return tl_customer_alias(o->records, due);
}

uint32_t tl_due_act(const struct tl_due *due)
{
    return due->writing != TL_WRITING_NONE || due->debit ||
                   (due->kind == TL_DUE_NOTICE && !due->suit)
               ? TL_GATE_NOTIFY
               : TL_GATE_ASK;
}

/* The law sets the day of a notice, unless it only precedes a credit report.  An automatic payment
 * does not wait for its own. */
static bool may_wait(const struct tl_due *due)
{
    return (due->kind != TL_DUE_NOTICE || due->negative) && due->automatic_minor == 0;
}

bool tl_debt_has_reply(struct tl_records *records, const struct tl_cell *case_id)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM message_case c CROSS JOIN inbound i WHERE c.case_id = ? AND "
                        "i.message = c.message AND i.handled_s IS NULL LIMIT 1",
                        case_id, 1, 0) != 0;
}

static bool reply_waits(const struct tl_outgoing *o, const struct tl_due *due,
                        const struct tl_alias alias[3])
{
    const struct tl_cell debt = tl_cell_text(TL_ID_TEXT(&due->case_id));

    for (size_t i = 0; i < 3; i++)
        if (tl_reply_waits(o->records, &alias[i]))
            return true;
    return tl_debt_has_reply(o->records, &debt);
}

static bool is_unstopped(struct tl_outgoing *o, size_t step)
{
    const enum tl_way way = o->request.way;
    struct tl_alias alias[3];
    enum tl_stop stop;

    if (!o->obeys_stops)
        return true;
    alias[0] = tl_address_alias(o->records, tl_outgoing_to(o, step)->person.email);
    alias[1] = tl_address_alias(o->records, tl_outgoing_to(o, step)->person.phone);
    alias[2] = tl_outgoing_customer(o, tl_outgoing_due(o, step));
    if (may_wait(tl_outgoing_due(o, step)) && reply_waits(o, tl_outgoing_due(o, step), alias)) {
        tl_outgoing_defer(o, step, TL_REPLY_WAITS, 0);
        return false;
    }
    if (tl_outgoing_due(o, step)->business && may_wait(tl_outgoing_due(o, step)) &&
        tl_asks_pause(o->records, &alias[2], &alias[0], o->day)) {
        tl_outgoing_defer(o, step, "the customer is checking, or its contact is away", 0);
        return false;
    }
    alias[0] = tl_address_alias(o->records, tl_way_address(way, &tl_outgoing_to(o, step)->person));
    stop = tl_ways[way].stops != 0 ? tl_address_stopped(o->records, &alias[0], way) : TL_STOP_NONE;
    if (stop == TL_STOP_NONE || (stop == TL_STOP_DEAD && o->request.again))
        return true;
    tl_outgoing_skip(o, step,
                     stop == TL_STOP_DEAD ? "the address or number does not exist"
                                          : "the address or number has opted out");
    return false;
}

enum tl_reason_code tl_outgoing_doubt(struct tl_outgoing *o, const struct tl_due *due,
                                      const char *email)
{
    if (o->mailboxes == NULL)
        o->mailboxes = tl_json_object();
    return tl_email_doubt(&(struct tl_doubter){o->ws, o->book, o->records, o->mailboxes}, due,
                          email);
}

/* A request for payment waits for a person.  A notice takes the next channel. */
static bool is_undoubted(struct tl_outgoing *o, size_t step)
{
    const struct tl_due *due = tl_outgoing_due(o, step);
    const bool informs =
        !may_wait(due) || due->news != TL_PLAN_NO_NEWS || tl_due_act(due) == TL_GATE_NOTIFY;
    const enum tl_reason_code doubt =
        o->request.way == TL_WAY_EMAIL
            ? tl_outgoing_doubt(o, due, tl_outgoing_to(o, step)->person.email)
            : TL_DELAY_OTHER;

    if (doubt != TL_DELAY_OTHER)
        tl_outgoing_delay(o, step, tl_delay_for(doubt, 0, informs));
    return doubt == TL_DELAY_OTHER;
}

bool tl_outgoing_may_reach(struct tl_outgoing *o, size_t step)
{
    const char *bar;

    if (!is_unstopped(o, step))
        return false;
    bar =
        tl_address_bar(&(struct tl_consent_asker){o->book, o->records, o->ws->key.member},
                       tl_outgoing_due(o, step), &tl_outgoing_to(o, step)->person, o->request.way);
    if (bar != NULL)
        tl_outgoing_skip(o, step, bar);
    return bar == NULL && is_undoubted(o, step);
}

/* A full mailbox or a filter is tried again after a week.  A fault of ours does not count.  A dead
 * device is on the stop list only until its app registers it again. */
bool tl_outgoing_heeds_returns(struct tl_outgoing *o, const struct tl_due *due)
{
    struct tl_alias customer;

    if (o->request.again || tl_way_is_spoken(o->request.way))
        return false;
    if (!o->automatic || o->request.way == TL_WAY_LETTERS)
        return true;
    customer = tl_outgoing_customer(o, due);
    return tl_db_number(
               o->records->db,
               "SELECT CASE WHEN state = 'undelivered' THEN day END FROM message WHERE"
               " customer = ? AND way = ? AND state IN ('undelivered', 'bounced')"
               " AND NOT EXISTS (SELECT 1 FROM given g WHERE g.reference = message.reference AND "
               "g.result = 'excused')"
               " ORDER BY day DESC LIMIT 1",
               TL_VALUES(customer.text, o->request.way),
               tl_ways[o->request.way].address == TL_AT_DEVICE ? 0 : o->day) > o->day - REST_DAYS;
}
