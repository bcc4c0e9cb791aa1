/* Decides whether a person may get a message at this time. */

#include "lost_steps.h"
#include "on_request.h"
#include "private.h"
#include "response.h"
#include "sending_hours.h"
#include "thanks.h"
#include "trial.h"

#include "base/today.h"
#include "pipeline/supposed.h"
#include "records/asks.h"
#include "records/days_off.h"
#include "records/links.h"
#include "records/restores.h"
#include "workspace/inside.h"

#include "tl/reg_f.h"

#define REPLY_HOUR_DAYS 5
#define PASS_GAP_S      5400 /* between the passes of a sender that runs at least every hour */

#define DEMAND_DAYS 14 /* without a figure in the policy */
#define WEEK_DAYS   7
#define YEAR_DAYS   366
#define REST_DAYS   3
#define ON_HOLIDAYS 0x80u /* among the weekdays */
/* The messages that named a debt.  CROSS JOIN keeps SQLite from reading all recent ones. */
#define NAMING " FROM message_case c CROSS JOIN message m WHERE c.case_id = ? AND m.id = c.message"

/* The law sets the day of a notice, and an automatic payment must be announced. */
static bool is_timed(const struct tl_pass *p, const struct tl_due *due)
{
    return (p->own == NULL || !tl_draft_is_thanks(p->own)) &&
           (due->kind == TL_DUE_NOTICE || due->debit || due->automatic_minor > 0);
}

struct tl_delay tl_timing_hours(const struct tl_pass *p, const struct tl_due *due, enum tl_way way,
                                int64_t now_s)
{
    if (tl_step_is_hurried(p, due))
        return (struct tl_delay){.reason = NULL};
    if (!is_timed(p, due) && due->holiday && (p->rules->weekdays & ON_HOLIDAYS) == 0)
        return tl_delay_for(TL_DELAY_HOLIDAY, 0, false);
    if (!is_timed(p, due) && tl_is_day_off(p->records, p->day)) /* staff may take it back today */
        return (struct tl_delay){.reason = "no messages go out on your days off",
                                 .retry_s = TL_NEXT_PASS};
    return tl_timing_clock(p, due, way, now_s);
}

static bool has_hours_left(struct tl_delay wait)
{
    return wait.reason == NULL || wait.retry_s > TL_NEXT_PASS;
}

/* A later day's holiday is found when that day is tried. */
struct tl_delay tl_timing_day(struct tl_pass *p, const struct tl_due *due, enum tl_way way)
{
    const enum tl_way clock = due->places > 0 ? way : TL_WAY_LETTERS;
    const int32_t day = p->day;
    struct tl_delay wait = tl_timing_hours(p, due, clock, tl_now_s());
    struct tl_due later;

    if (has_hours_left(wait))
        return (struct tl_delay){.reason = NULL};
    if (wait.lasting)
        return wait;
    later = *due;
    later.holiday = false;
    do
        p->day++;
    while (p->day < day + YEAR_DAYS &&
           !has_hours_left(tl_timing_hours(p, &later, clock, tl_now_s())));
    wait.retry_s = TL_DAY_END_S(p->day);
    p->day = day;
    return wait;
}

struct tl_delay tl_timing_channel(const struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    /* A reminder names the customer's other debts too. */
    for (size_t i = 0; i < row->tolds && o->request.way == TL_WAY_SOCIAL; i++)
        if (row->told[i].due.due_on < o->day)
            return (struct tl_delay){.reason = "this channel takes nothing past due",
                                     .lasting = true};
    return (struct tl_delay){.reason = NULL};
}

uint32_t tl_timing_days_missed(const struct tl_pass *p)
{
    const struct tl_policy *policy = (p->rules->weekdays & ON_HOLIDAYS) == 0 ? p->calendar : NULL;
    uint32_t missed = 0;

    for (int32_t day = p->day - 1; day > p->day - YEAR_DAYS; day--) {
        if ((p->rules->weekdays >> tl_weekday(day) & 1u) == 0)
            continue;
        if (!tl_is_day_off(p->records, day) &&
            (policy == NULL || !tl_holiday_on(policy->holiday, policy->holiday_count, day, true)))
            break;
        missed++;
    }
    return missed;
}

/* The person's messages of the last 14 days. */
struct week {
    struct tl_json *ids;
    int64_t first_day; /* of the last 7 */
    int64_t count;     /* since then */
    int64_t recent;
    int64_t last_day;
    /* Of the last 7 days, and not in `count` and `recent`: thanks, and what others at a business
     * got. */
    int64_t aside;
    int64_t lost;
    bool billed; /* as the debt that is judged has it */
};

static void count_message(struct week *week, int64_t day)
{
    week->count += day >= week->first_day;
    week->recent++;
    if (day > week->last_day)
        week->last_day = day;
}

/* id, day */
static bool take_aside(void *host, const struct tl_db_row *row)
{
    struct week *week = host;
    char id[TL_MESSAGE_ID_TEXT];

    tl_cell_copy(id, sizeof id, &row->cell[0]);
    week->aside += tl_json_get(week->ids, id) == NULL && row->cell[1].number >= week->first_day;
    tl_json_set_int(week->ids, id, 1);
    return true;
}

/* id, day, step.  Thanks put off no reminder beyond their own day, or small payments would keep all
 * reminders away. */
static bool take_message(void *host, const struct tl_db_row *row)
{
    struct week *week = host;
    char id[TL_MESSAGE_ID_TEXT];

    if (tl_bytes_eq(row->cell[2].bytes, tl_bytes_str(TL_STEP_THANKS)) &&
        row->cell[1].number < week->first_day + WEEK_DAYS - 1)
        return take_aside(week, row);
    tl_cell_copy(id, sizeof id, &row->cell[0]);
    if (tl_json_get(week->ids, id) == NULL)
        count_message(week, row->cell[1].number);
    tl_json_set_int(week->ids, id, 1);
    return true;
}

#define OF_CUSTOMER                                                                                \
    "SELECT m.id, m.day, m.step, (SELECT count(*) FROM message_mark k WHERE k.case_id = m.case_id" \
    " AND k.message = m.id AND k.billed <> 0) AS billed"

static bool has_new_customer(const struct tl_outgoing_row *row, size_t at)
{
    const char *customer = row->told[at].due.customer;

    for (size_t i = 0; i < at && customer != NULL; i++)
        if (row->told[i].due.customer != NULL && strcmp(row->told[i].due.customer, customer) == 0)
            return false;
    return true;
}

/* Counts the customer's messages that a query finds. */
static void count_found(struct week *week, struct tl_db *db, const char *sql,
                        const struct tl_cell *cells, size_t count)
{
    TL_FEW_ROWS (row, db, sql, cells, count)
        (void)(week->billed || row->cell[3].number != 0 ? take_aside : take_message)(week, row);
}

/* A link changes the number under which messages are stored, and a job's may stand under its
 * parent's.  So the customer's debts lead to the earlier ones. */
static void count_customers(const struct tl_pass *p, struct tl_db *journal, struct week *week,
                            const struct tl_journal_row *message, const struct tl_outgoing_row *row)
{
    const struct tl_cell since = tl_cell_int(p->day - TL_RECENT_DAYS + 1);
    const size_t debts = row->of_jobs ? row->tolds : week->billed || tl_links_any(p->records);
    struct tl_cell cells[3] = {
        since, since, tl_cell_int(message->debtor)}; /* the case, the first day and the debtor */

    count_found(week, journal,
                OF_CUSTOMER " FROM message m WHERE m.customer = ? AND m.day >= ? AND" TL_COUNTS,
                TL_VALUES(message->customer.text, since));
    for (size_t i = 0; i < debts; i++)
        if (has_new_customer(row, i))
            TL_FEW_ROWS (found, p->ws->book.db,
                         "SELECT o.case_id FROM name n JOIN name o ON o.customer = n.customer JOIN "
                         "case_now a ON"
                         " a.case_id = n.case_id JOIN case_now b ON b.case_id = o.case_id WHERE "
                         "n.case_id = ?"
                         " AND a.owner = b.owner",
                         TL_VALUES(TL_ID_TEXT(&row->told[i].due.case_id))) {
                cells[0] = *tl_row_cell(found, "case_id");
                count_found(week, journal,
                            OF_CUSTOMER NAMING " AND m.day >= ? AND m.debtor = ? AND" TL_COUNTS,
                            cells, 3);
            }
}

/* The most reminders that one person can have got this week in the time that a restore has lost. */
static int64_t lost_reminders(const struct tl_pass *p, int64_t first_day)
{
    const struct tl_restore_point point = tl_restores_after(p->records, first_day * 86400);
    const int64_t from_day = point.reached_s / 86400;
    const int64_t days = point.time_s / 86400 - (from_day > first_day ? from_day : first_day);

    return point.time_s == 0 || days < 0 ? 0 : 1 + days / (REST_DAYS + 1);
}

/* A message is stored under one customer number, though it may name the debts of several.  So the
 * debts count too. */
static void count_journal(const struct tl_pass *p, struct tl_records *past, struct week *week,
                          const struct tl_outgoing_row *row, const struct tl_journal_row *message)
{
    const struct tl_cell since = tl_cell_int(p->day - TL_RECENT_DAYS + 1);

    /* A business needs no rest from another client's messages. */
    TL_FEW_ROWS (
        found, past->db,
        "SELECT m.id, m.day, m.step FROM message m WHERE m.person = ? AND m.day >= ? AND (? = 0 OR "
        "NOT"
        " EXISTS (SELECT 1 FROM message_mark k WHERE k.case_id = m.case_id AND k.message = m.id AND"
        " k.owner <> ?)) AND" TL_COUNTS,
        TL_VALUES(message->person.text, since, row->told[0].due.business, row->told[0].due.owner))
        (void)take_message(week, found);
    for (size_t i = 0; i < row->tolds; i++)
        TL_FEW_ROWS (found, past->db,
                     "SELECT m.id, m.day, m.step" NAMING
                     " AND m.day >= ? AND m.debtor = ? AND" TL_COUNTS,
                     TL_VALUES(TL_ID_TEXT(&row->told[i].due.case_id), since, message->debtor))
            (void)take_message(week, found);
    count_customers(p, past->db, week, message, row);
    tl_by_person_each(
        past, &row->told[0], (int32_t)since.number,
        &(struct tl_db_visitor){row->told[0].due.business ? take_aside : take_message, week});
}

static struct week week_of(const struct tl_pass *p, const struct tl_outgoing_row *row,
                           const struct tl_journal_row *message)
{
    struct week week = {.ids = tl_json_object(),
                        .first_day = p->day - WEEK_DAYS + 1,
                        .last_day = INT64_MIN,
                        .billed = row->told[0].billed};

    TL_EACH_JOURNAL (past, p->records, &p->ws->book)
        count_journal(p, past, &week, row, message);
    week.lost = lost_reminders(p, week.first_day);
    tl_json_free(week.ids);
    week.ids = NULL;
    return week;
}

/* A reminder asks for payment now, which would contradict a demand that names the same debt. */
static bool is_under_demand(const struct tl_pass *p, const struct tl_outgoing_row *row,
                            const struct tl_journal_row *message)
{
    const uint32_t days = row->told[0].due.demand_days;
    char hex[TL_ID_TEXT_BYTES];
    struct tl_cell cells[] = {tl_cell_text(NULL),
                              tl_cell_int(p->day - (days != 0 ? (int32_t)days : DEMAND_DAYS)),
                              tl_cell_int(message->debtor)};
    bool under = false;

    for (size_t i = 0; i < row->tolds && !under; i++) {
        cells[0] = tl_cell_case(hex, &row->told[i].due.case_id);
        under =
            tl_journals_most(p->records, &p->ws->book,
                             "SELECT 1" NAMING
                             " AND m.day >= ? AND m.debtor = ? AND m.step = 'demand' AND" TL_COUNTS
                             " LIMIT 1",
                             cells, 3) != 0;
    }
    return under;
}

static bool has_reply(const struct tl_pass *p, const struct tl_outgoing_row *row)
{
    for (size_t i = 0; i < row->tolds; i++) {
        const struct tl_cell debt = tl_cell_text(TL_ID_TEXT(&row->told[i].due.case_id));

        if (tl_debt_has_reply(p->records, &debt))
            return true;
    }
    return false;
}

/* Each invoice has its own steps, so many of them would bring a reminder every few days. */
static const char *too_often(const struct tl_outgoing_row *row, const struct week *week)
{
    if (row->tolds < 2)
        return NULL;
    if (row->told[0].due.gentle && week->recent > 0)
        return "the person has a gentle schedule, and had a message in the last 14 days";
    return week->recent > 1 && week->count > 0
               ? "the person had two messages lately, so the next comes a week after the last"
               : NULL;
}

/* `served` has the debt's owner under a person, and under a customer whether it was billed apart.
 */
static bool is_served(const struct tl_pass *p, const struct tl_outgoing_row *row,
                      const struct tl_journal_row *message)
{
    const struct tl_told_debt *about = &row->told[0];
    int64_t owner;

    return (tl_json_number(tl_json_get(p->served, message->person.text), &owner) &&
            (!about->due.business || owner == about->due.owner)) ||
           (!about->due.business && tl_by_person_is_served(p->served, about)) ||
           (!about->billed && tl_json_get_int_or(p->served, message->customer.text, 1) == 0);
}

static struct tl_delay weekly_wait(const struct tl_pass *p, struct week week)
{
    const int64_t room = p->rules->weekly_cap - week.count - week.aside;

    if (p->rules->weekly_cap == 0 || room > week.lost)
        return (struct tl_delay){.reason = NULL};
    return (struct tl_delay){
        .reason = room <= 0 ? "the person's weekly cap is reached"
                            : "messages that a restore has lost may have reached the weekly cap"};
}

/* How long a step that may have gone out before a restore waits.  A legal day allows no wait. */
static int32_t unclear_days(const struct tl_pass *p, const struct tl_due *due)
{
    return p->own == NULL && is_timed(p, due) ? 0 : REST_DAYS;
}

/* Staff wrote the message, and the person did not ask for it.  `own` may be NULL. */
static bool is_unasked(const struct tl_stored_draft *own)
{
    return own != NULL && own->kind == TL_DRAFT_OWN && own->reply[0] == '\0' &&
           !tl_draft_is_thanks(own) && !tl_draft_is_on_request(own);
}

/* An answer is the person's own wish, so no cap holds it. */
struct tl_delay tl_timing_caps(const struct tl_pass *p, const struct tl_outgoing_row *row,
                               const struct tl_journal_row *message)
{
    const struct tl_due *due = &row->told[0].due;
    const bool reminds = tl_queue_is_reminder(due->kind) && due->news == TL_PLAN_NO_NEWS;
    const struct tl_delay unclear = tl_lost_steps_wait(p, row, message->way, unclear_days(p, due));
    struct week week;
    bool rests;
    bool spaced;

    if (unclear.reason != NULL)
        return unclear;
    if (is_unasked(p->own))
        return weekly_wait(p, week_of(p, row, message));
    if (is_timed(p, due))
        return (struct tl_delay){.reason = NULL};
    if (has_reply(p, row))
        return (struct tl_delay){.reason = TL_REPLY_WAITS};
    week = week_of(p, row, message);
    rests = !tl_step_is_hurried(p, due);
    spaced = rests && reminds;
    if (rests && (is_served(p, row, message) || week.last_day >= p->day))
        return (struct tl_delay){.reason = "the person gets another message today"};
    /* The steps of two debts can be a day apart, and each message asks for both. */
    if (spaced && week.last_day >= p->day - REST_DAYS)
        return (struct tl_delay){.reason = "the person had a message in the last 3 days"};
    if (spaced && p->day < due->rests_until)
        return (struct tl_delay){.reason = "the last reminder went out late, so this one does too"};
    /* A second demand would give the same invoices another deadline. */
    if ((reminds || (rests && due->kind == TL_DUE_DEMAND && due->business)) &&
        is_under_demand(p, row, message))
        return (struct tl_delay){.reason = "the deadline of a demand to the person has not passed"};
    if (weekly_wait(p, week).reason != NULL || !spaced)
        return weekly_wait(p, week);
    return (struct tl_delay){.reason = too_often(row, &week)};
}

/* When the pause after "says paid" ends, a call by staff is due, and so is whatever the pause held
 * back.  No machine may ask again first, or make that call. */
struct tl_delay tl_timing_follow_up(const struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    for (size_t i = 0; i < row->tolds && row->told[0].due.kind != TL_DUE_NOTICE; i++) {
        if (tl_db_number(
                o->book->db,
                "SELECT 1 FROM next_step WHERE case_id = ? AND says_paid_until IS NOT NULL",
                TL_VALUES(TL_ID_TEXT(&row->told[i].due.case_id)), 0) != 0)
            return (struct tl_delay){
                .reason = "the customer says that a debt is paid, and your staff have yet to call"};
    }
    return (struct tl_delay){.reason = NULL};
}

int64_t tl_timing_best(const struct tl_pass *p, const struct tl_due *due,
                       const struct tl_journal_row *message, int64_t now_s)
{
    const int64_t replied_s =
        tl_trial_follows_response(p, &due->case_id)
            ? tl_response_of(p->records, message->customer.text).time_s
            : tl_db_number(
                  p->records->db,
                  "SELECT max(time_s) FROM inbound WHERE customer = ? AND kind = ? AND way <> ?",
                  TL_VALUES(message->customer.text, TL_INBOUND_REPLY, TL_WAY_SCRUB), 0);
    const struct tl_moment replied = tl_due_moment(due, replied_s);
    const int64_t last_min = (int64_t)p->rules->to_min - 60;
    /* The wait must not cost the message its day, so it needs a sender that runs all day.  Even
     * that one may be switched off at that hour, so the wait has an end. */
    const bool awaits_reply_hour = replied_s != 0 && p->day - due->step_on <= REPLY_HOUR_DAYS &&
                                   now_s - tl_sender_number(p->records, "pass") <= PASS_GAP_S;
    const int64_t replied_min =
        awaits_reply_hour ? (int64_t)(tl_moment_minute(&replied) / 60) * 60 : 0;
    const int64_t chosen_min = tl_trial_minute(p, due);
    const int64_t hour_min = replied_min > chosen_min ? replied_min : chosen_min;
    int64_t best_s = tl_time_at(p->day, hour_min < last_min ? hour_min : last_min,
                                tl_due_moment(due, now_s).offset_min);

    if (hour_min == 0 || message->way == TL_WAY_LETTERS || tl_step_is_hurried(p, due))
        return 0;
    /* Another of the person's clocks may be past the hours by then. */
    while (best_s > now_s && tl_timing_hours(p, due, message->way, best_s + 1800).reason != NULL)
        best_s -= 3600;
    return best_s > now_s ? best_s : 0;
}
