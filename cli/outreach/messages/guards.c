/* Finds the causes for the gate that only a pass can see: its day, its volume and its channels. */
#include "drafts.h"

#include "base/today.h"
#include "client/business_date.h"
#include "gate/sources.h"
#include "workspace/inside.h"

#include <stdarg.h>

#define USUAL_DAYS  35
#define SURGE_LEAST 100 /* a day with no more messages is never unusual */
#define UNCLEAR_MAX 10

static void hold(struct tl_pass *p, enum tl_cause cause, const char *format, ...) TL_PRINTF(3, 4);
static void hold(struct tl_pass *p, enum tl_cause cause, const char *format, ...)
{
    char text[TL_HOLD_TEXT];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    (void)tl_gate_raise(&p->gate, cause, TL_SUBJECT_FOUND, text);
}

/* On a shared ledger, yesterday may end some hours into our day.  `text` then says when. */
static bool day_is_not_over(const struct tl_pass *p, char text[TL_DAY_LIMIT_TEXT])
{
    struct tl_day_limit limit;
    struct tl_why ignored = {0}; /* the day is then reported as not closed */

    if (p->day >= tl_today() || tl_day_limit_ask(p->ws->client, &limit, &ignored) != TL_OK ||
        p->day <= limit.over_on)
        return false;
    (void)tl_day_limit_text(text, &limit, p->day);
    return true;
}

/* Deadlines in a message count from the open business day. */
static void check_day(struct tl_pass *p)
{
    if (p->day < tl_today())
        hold(p, TL_CAUSE_DAY_OPEN, "the business day %s is not closed yet", TL_DATE(p->day));
    else if (p->day > tl_today())
        hold(p, TL_CAUSE_DAY_OPEN, "today is closed already, and the next business day is %s",
             TL_DATE(p->day));
}

static void check_caller(struct tl_pass *p)
{
    const struct {
        enum tl_cause cause;
        const char *text;
    } found[] = {{TL_CAUSE_CALLER_HOLD, p->request->hold},
                 {TL_CAUSE_REPLIES_UNREAD, p->request->unread},
                 {TL_CAUSE_PAYMENTS_MISSING, p->request->unrecorded},
                 {TL_CAUSE_SETTINGS_DIFFER, p->request->other_settings}};

    for (size_t i = 0; i < TL_COUNT(found); i++)
        if (found[i].text != NULL)
            hold(p, found[i].cause, "%s", found[i].text);
}

static uint64_t people_due(const struct tl_pass *p)
{
    uint32_t last = UINT32_MAX;
    uint64_t people = 0;

    for (size_t i = 0; i < p->queued; i++) {
        const struct tl_queued *step = &p->queue[i];

        if (step->lasting || step->person == last ||
            tl_queue_lacks_channel(p->rules, step->kind).reason != NULL)
            continue;
        last = step->person;
        people++;
    }
    return people;
}

/* The usual volume is that of the busiest recent day, so a month's peak is not unusual.  Nor is
 * what holidays and days off have kept back. */
static void check_volume(struct tl_pass *p)
{
    const struct tl_cell days[] = {tl_cell_int(p->day - USUAL_DAYS), tl_cell_int(p->day)};
    uint64_t volume = p->today + people_due(p);
    uint64_t usual;

    if (p->rules->daily_cap > 0 && volume > p->rules->daily_cap)
        volume = p->rules->daily_cap;
    if (p->rules->surge == 0 || volume <= SURGE_LEAST ||
        tl_sender_number(p->records, "volume_accepted") == p->day)
        return;
    usual = (uint64_t)tl_db_number(p->records->db,
                                   "SELECT max(messages) FROM (SELECT count(*) AS messages FROM"
                                   " message WHERE day >= ? AND day < ? AND" TL_COUNTS
                                   " GROUP BY day) AS days",
                                   days, 2, 0);
    if (usual > 0 && volume > usual * (p->rules->surge + tl_timing_days_missed(p)))
        hold(p, TL_CAUSE_SURGE,
             "about %" PRIu64 " messages are due today, and the busiest of the last %d days had"
             " %" PRIu64,
             volume, USUAL_DAYS, usual);
}

/* A server that drops every connection must not make a whole morning unclear. */
void tl_guards_count_unclear(struct tl_pass *p, enum tl_way way)
{
    if (way != TL_WAY_LETTERS &&
        tl_db_number(p->records->db,
                     "SELECT count(*) FROM message WHERE state <> recorded AND state = '" TL_UNCLEAR
                     "' AND way = ?",
                     TL_VALUES(way), 0) >= UNCLEAR_MAX)
        TL_FORMAT(p->closed[way],
                  "%d messages are unclear, and the channel waits until a person settles them",
                  UNCLEAR_MAX);
}

static void check_cap(struct tl_pass *p)
{
    if (p->rules->daily_cap > 0 && p->today >= p->rules->daily_cap)
        hold(p, TL_CAUSE_CAP, "the daily cap of %u messages is reached",
             (unsigned)p->rules->daily_cap);
}

bool tl_guards_hold(struct tl_pass *p, uint32_t acts, const struct tl_id *debt,
                    struct tl_gate_verdict *verdict)
{
    check_cap(p);
    return tl_gate_check(&p->gate, acts | TL_GATE_SEND, debt, verdict);
}

const struct tl_clearance *tl_guards_clear(struct tl_pass *p, uint32_t acts,
                                           const struct tl_id *debt,
                                           struct tl_gate_verdict *verdict)
{
    check_cap(p);
    return tl_gate_clear(&p->gate, acts | TL_GATE_SEND, debt, verdict);
}

static void check_time(struct tl_pass *p)
{
    struct tl_gate_verdict verdict;
    char text[TL_DAY_LIMIT_TEXT];

    /* Then an open day is no cause of its own, and closing it no remedy. */
    if (tl_gate_check(&p->gate, TL_GATE_CLOSE, NULL, &verdict))
        return;
    if (!day_is_not_over(p, text)) {
        check_day(p);
        return;
    }
    p->awaits_day = !tl_gate_check(&p->gate, TL_GATE_SEND | TL_GATE_ASK, NULL, &verdict);
    hold(p, TL_CAUSE_DAY_OPEN, "%s", text);
}

uint64_t tl_guards_sent_today(const struct tl_pass *p)
{
    return (uint64_t)tl_db_number(
        p->records->db,
        "SELECT count(*) FROM message WHERE day = ? AND step <> '" TL_STEP_COPY "' AND state <> "
        "'" TL_UNSENT "' AND (state = '" TL_TESTED "') = (? = 1)",
        TL_VALUES(p->day, p->request->mode == TL_SEND_TEST), 0);
}

enum tl_status tl_guards_check(struct tl_pass *p, struct tl_why *why)
{
    enum tl_status status;

    if (!p->request->dry_run)
        tl_source_limits_keep(p->records, p->rules->max_age);
    status = tl_db_status(p->records->db, why);
    if (status == TL_OK)
        status = tl_gate_open(&p->gate, p->ws, p->rules->max_age, why);
    if (status != TL_OK)
        return status;
    p->today = tl_guards_sent_today(p);
    check_caller(p);
    check_volume(p);
    check_time(p);
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        tl_guards_count_unclear(p, (enum tl_way)way);
    return tl_db_status(p->records->db, why);
}
