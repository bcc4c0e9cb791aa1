/* Decides whether a pass may send at all. */
#include "pass.h"

#include "base/today.h"
#include "client/business_date.h"
#include "import/runs.h"
#include "records/books_reading.h"
#include "records/loading.h"
#include "records/restores.h"
#include "workspace/inside.h"

#include <inttypes.h>
#include <stdarg.h>

#define USUAL_DAYS  35
#define SURGE_LEAST 100 /* a day with no more messages is never unusual */
#define UNCLEAR_MAX 10

static void hold(struct tl_pass *p, const char *format, ...) TL_PRINTF(2, 3);
static void hold(struct tl_pass *p, const char *format, ...)
{
    va_list args;

    if (p->hold[0] != '\0')
        return;
    va_start(args, format);
    (void)vsnprintf(p->hold, sizeof p->hold, format, args);
    va_end(args);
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
    char day[11];

    tl_date_text(day, p->day);
    if (p->day < tl_today())
        hold(p, "the business day %s is not closed yet", day);
    else if (p->day > tl_today())
        hold(p, "today is closed already, and the next business day is %s", day);
}

int64_t tl_source_newest(struct tl_db *db, enum tl_source source)
{
    static const char *const tables[TL_SOURCES] = {"run", "bank_period", "run"};
    static const char *const queries[TL_SOURCES] = {
        "SELECT max(list_on) FROM run WHERE kind = '" TL_RUN_RECONCILE
        "' AND state = '" TL_RUN_RECORDED "'",
        "SELECT max(day) FROM (SELECT max(to_on) AS day FROM bank_period UNION ALL"
        " SELECT max(booked_on) FROM bank_entry) AS days",
        "SELECT max(began_s) / 86400 FROM run WHERE kind = '" TL_RUN_IMPORT
        "' AND state = '" TL_RUN_RECORDED "'"};

    return tl_db_has(db, tables[source]) ? tl_db_number(db, queries[source], NULL, 0, TL_DATE_NONE)
                                         : TL_DATE_NONE;
}

static void check_age(struct tl_pass *p, enum tl_source source)
{
    static const char *const names[TL_SOURCES] = {"list of open items", "bank file", "import"};
    const struct tl_max_age *max = &p->rules->max_age[source];
    const int64_t day = max->days > 0 ? tl_source_newest(p->records->db, source) : p->day;
    char text[11];

    if (source != TL_SOURCE_IMPORT && tl_books_are_connected(p->records, true))
        return; /* check_books is stricter, also about a bank feed */
    if (day == TL_DATE_NONE && max->required)
        hold(p, "no %s has been loaded yet", names[source]);
    if (day == TL_DATE_NONE || p->day - day <= (int64_t)max->days)
        return;
    tl_date_text(text, (int32_t)day);
    /* A download names no period, so today's file of a quiet account looks like an old one. */
    if (source == TL_SOURCE_BANK)
        hold(p,
             "the bank files end on %s, more than %u days ago, so payments may be missing; upload"
             " a newer bank file, or raise the limit for a quiet account",
             text, (unsigned)max->days);
    hold(p, "the last %s is from %s, more than %u days ago, so payments may be missing",
         names[source], text, (unsigned)max->days);
}

static void check_books(struct tl_pass *p)
{
    char text[TL_WHY_MAX];

    if (tl_books_reading_holds(p->records, text))
        hold(p, "%s", text);
}

static void check_unfinished(struct tl_pass *p)
{
    const int64_t run = tl_runs_unfinished(p->records);

    if (run != 0)
        hold(p, "the list or import of run %" PRId64 " is only partly recorded; load it again",
             run);
}

static void check_restore(struct tl_pass *p)
{
    if (tl_restores_count(p->records) != tl_sender_number(p->records, "restores_known"))
        hold(p, "the member's records were restored, and may lack the payments, messages and "
                "opt-outs since that backup; load the later lists and bank files again; sending "
                "waits until a person starts it");
}

static uint64_t people_due(const struct tl_pass *p)
{
    uint32_t last = UINT32_MAX;
    uint64_t people = 0;

    for (size_t i = 0; i < p->queued; i++) {
        const struct tl_queued *step = &p->queue[i];

        if (step->lasting || step->person == last ||
            tl_queue_lacks_channel(p->rules, step->kind) != NULL)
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
        hold(p,
             "about %" PRIu64 " messages are due today, and the busiest of the last %d days had"
             " %" PRIu64,
             volume, USUAL_DAYS, usual);
}

/* A server that drops every connection must not make a whole morning unclear. */
void tl_guards_count_unclear(struct tl_pass *p, enum tl_way way)
{
    const struct tl_cell cell = tl_cell_int(way);

    if (way != TL_WAY_LETTERS &&
        tl_db_number(p->records->db,
                     "SELECT count(*) FROM message WHERE state <> recorded AND state = '" TL_UNCLEAR
                     "' AND way = ?",
                     &cell, 1, 0) >= UNCLEAR_MAX)
        (void)snprintf(p->closed[way], sizeof p->closed[way],
                       "%d messages are unclear, and the channel waits until a person settles them",
                       UNCLEAR_MAX);
}

bool tl_guards_hold(struct tl_pass *p)
{
    if (tl_sender_number(p->records, "stopped") != 0)
        hold(p, "sending is stopped");
    if (tl_loading_holds(p->records))
        hold(p, TL_LOADING_HOLD);
    if (p->rules->daily_cap > 0 && p->today >= p->rules->daily_cap)
        hold(p, "the daily cap of %u messages is reached", (unsigned)p->rules->daily_cap);
    return p->hold[0] != '\0';
}

void tl_guards_check(struct tl_pass *p)
{
    const struct tl_cell cells[] = {tl_cell_int(p->day),
                                    tl_cell_int(p->request->mode == TL_SEND_TEST)};
    char text[TL_DAY_LIMIT_TEXT];
    const bool early = day_is_not_over(p, text);

    if (tl_queue_only(p) != NULL) /* it sends nothing, and these read all of a month's messages */
        return;
    p->today = (uint64_t)tl_db_number(
        p->records->db,
        "SELECT count(*) FROM message WHERE day = ? AND step <> '" TL_STEP_COPY "' AND state <> "
        "'" TL_UNSENT "' AND (state = '" TL_TESTED "') = (? = 1)",
        cells, 2, 0);
    if (tl_sender_number(p->records, "stopped") != 0)
        hold(p, "sending is stopped");
    if (p->request->hold != NULL)
        hold(p, "%s", p->request->hold);
    if (tl_loading_holds(p->records))
        hold(p, TL_LOADING_HOLD);
    check_restore(p);
    check_books(p);
    if (!early)
        check_day(p);
    check_unfinished(p);
    for (uint32_t source = 0; source < TL_SOURCES; source++)
        check_age(p, (enum tl_source)source);
    check_volume(p);
    p->awaits_day = early && p->hold[0] == '\0';
    if (p->awaits_day)
        hold(p, "%s", text);
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        tl_guards_count_unclear(p, (enum tl_way)way);
}
