/* Keeps the shipper's last result and the departures, and starts a shipment for an act that waits.
 */
#include "shipping.h"

#include "base/sibling.h"
#include "base/today.h"
#include "records/routine.h"
#include "workspace/inside.h"

#include "tl/clock.h"
#include "tl/program.h"

#include <unistd.h>

/* Jobs of the routine.  A start is the random number that the node draws at each. */
#define ON     "shipping on"
#define BEHIND "shipping behind"
#define ANSWERED                                                                                   \
    "shipping answered"        /* `period`: the start after which the destination last did         \
                                */
#define TRIED "shipping tried" /* `period`: the start; `text`: the failure */
/* A departure is a job too.  `period` is its stage, and `text` the start at which it got there. */
#define DEPARTURE  "departure "
#define POLL_MS    200u
#define DEPARTURES " job LIKE 'departure %' "
enum stage { NOTED, IN_SHIPMENT, SHIPPED, GONE };

#define KEPT_S     (40 * TL_DAY_S)
#define OVERDUE_S  900
#define REST_S     60
#define SHIPPER_MS 30000u /* of waiting for another user's shipper */
#define NAME_TEXT  120u

/* ---- the state ---- */

static int64_t period_of(struct tl_records *records, const char *name)
{
    return tl_db_number(records->db, "SELECT period FROM routine_job WHERE job = ?",
                        TL_VALUES(name), 0);
}

static void period_set(struct tl_records *records, const char *name, int64_t period)
{
    if (period_of(records, name) != period)
        tl_routine_job_write(records, name,
                             &(struct tl_routine_job){.at_s = tl_now_s(), .period = period});
}

struct start {
    int64_t number; /* -1: not known */
    char text[24];
};

static struct start start_of(struct tl_workspace *ws)
{
    struct tl_records_place place;
    struct tl_file_bytes file = {NULL, 0};
    const struct tl_exchange exchange = {TL_METHOD_RECORDS, NULL, NULL, &tl_records_place_record,
                                         &place};
    struct tl_why ignored = {0};
    struct start start = {.number = -1};

    if (ws->place.folder[0] != '\0'
            ? tl_records_place_read(&place, &file, ws->place.folder, NULL) == TL_OK
            : ws->client != NULL && tl_client_call(ws->client, &exchange, &ignored) == TL_OK)
        start.number = (int64_t)(place.run >> 2) + 1;
    tl_file_bytes_free(&file);
    TL_FORMAT(start.text, "%" PRId64, start.number);
    return start;
}

/* When the oldest departure that waits was noted, or 0. */
static int64_t awaited_since(struct tl_records *records, struct start start)
{
    return tl_db_number(records->db,
                        "SELECT coalesce(min(at_s), 0) FROM routine_job WHERE" DEPARTURES
                        "AND (period = ? OR (period = ? AND words = ?))",
                        TL_VALUES(NOTED, IN_SHIPMENT, start.text), 0);
}

void tl_shipping_switch(struct tl_records *records, bool on)
{
    period_set(records, ON, on);
    if (!on)
        period_set(records, BEHIND, false);
}

bool tl_shipping_is_on(struct tl_records *records)
{
    return period_of(records, ON) != 0;
}

bool tl_shipping_is_untried(struct tl_workspace *ws)
{
    return period_of(&ws->records, TRIED) != start_of(ws).number;
}

bool tl_shipping_is_awaited(struct tl_workspace *ws)
{
    return tl_shipping_is_on(&ws->records) && awaited_since(&ws->records, start_of(ws)) != 0;
}

bool tl_shipping_is_behind(struct tl_records *records)
{
    return period_of(records, BEHIND) != 0;
}

/* ---- one try ---- */

/* The copy of this member that did the later work may have let every departure go. */
void tl_shipping_answered(struct tl_workspace *ws, bool behind)
{
    period_set(&ws->records, BEHIND, behind);
    if (behind)
        (void)tl_db_run(ws->records.db,
                        "UPDATE routine_job SET period = ?, words = '' WHERE" DEPARTURES,
                        TL_VALUES(GONE));
    else
        period_set(&ws->records, ANSWERED, start_of(ws).number);
}

/* What is only noted cannot have left in an earlier life, because a shipment would show that. */
void tl_shipping_begun(struct tl_workspace *ws)
{
    (void)tl_db_run(ws->records.db, "DELETE FROM routine_job WHERE" DEPARTURES "AND at_s < ?",
                    TL_VALUES(tl_now_s() - KEPT_S));
    (void)tl_db_run(ws->records.db,
                    "UPDATE routine_job SET period = ?, words = ? WHERE" DEPARTURES
                    "AND period = ?",
                    TL_VALUES(IN_SHIPMENT, start_of(ws).text, NOTED));
}

static void try_note(struct tl_workspace *ws, const char *failure)
{
    struct tl_routine_job tried = {.at_s = tl_now_s(), .period = start_of(ws).number};

    TL_SHORTEN(tried.text, "%s", failure != NULL ? failure : "");
    tl_routine_job_write(&ws->records, TRIED, &tried);
}

void tl_shipping_ended(struct tl_workspace *ws, bool shipped, const char *failure)
{
    (void)tl_db_run(ws->records.db,
                    "UPDATE routine_job SET period = ? WHERE" DEPARTURES
                    "AND period = ? AND words = ?",
                    TL_VALUES(shipped ? SHIPPED : NOTED, IN_SHIPMENT, start_of(ws).text));
    try_note(ws, failure);
}

static bool has_just_failed(struct tl_workspace *ws)
{
    struct tl_routine_job tried;

    tl_routine_job_read(&ws->records, TRIED, &tried);
    return tried.text[0] != '\0' && tried.period == start_of(ws).number &&
           tl_now_s() >= tried.at_s && tl_now_s() - tried.at_s < REST_S;
}

/* ---- the gate ---- */

/* A destination that nobody has tried yet holds nothing, because each departure tries it. */
void tl_gate_raise_shipping(struct tl_gate *gate)
{
    struct tl_routine_job tried;
    struct start start;
    int64_t since_s;

    if (!tl_shipping_is_on(gate->records))
        return;
    start = start_of(gate->ws);
    since_s = awaited_since(gate->records, start);
    tl_routine_job_read(gate->records, TRIED, &tried);
    TL_TEXT(text, "%s: %s", tl_causes[TL_CAUSE_NOT_SHIPPED].sentence, tried.text);
    if (tried.period == start.number && tried.text[0] != '\0' &&
        (since_s != 0 || period_of(gate->records, ANSWERED) != start.number ||
         tl_shipping_is_behind(gate->records)))
        (void)tl_gate_raise(gate, TL_CAUSE_NOT_SHIPPED, "", text);
    else if (since_s != 0 && tl_now_s() - since_s > OVERDUE_S)
        (void)tl_gate_raise(gate, TL_CAUSE_NOT_SHIPPED, "", NULL);
}

/* Runs `tally backup ship DIR`, which notes its own result.  False: this user or machine cannot. */
static bool shipper_run(struct tl_workspace *ws, const char *option)
{
    const char *slash = strrchr(ws->place.folder, '/');
    char dir[TL_PATH_MAX];
    char last[TL_PATH_MAX];
    char tally[TL_PATH_MAX];
    const char *const argv[] = {tally, "backup", "ship", dir, option, NULL};
    enum tl_program_end end;

    TL_FORMAT(dir, "%s%.*s", ws->place.folder[0] == '/' ? "" : "./",
              slash != NULL ? (int)(slash - ws->place.folder) : 0, ws->place.folder);
    if (ws->place.folder[0] == '\0' || !tl_path_join(last, sizeof last, dir, TL_SHIPPING_LAST) ||
        access(last, R_OK) != 0 || !tl_sibling_path(tally, "tally"))
        return false;
    end = tl_program_run(argv, TL_SHIPPING_PATIENCE_MIN * UINT64_C(60000));
    if (end == TL_PROGRAM_KILLED)
        try_note(ws, "the destination takes too long, or is busy with a backup");
    else if (end == TL_PROGRAM_FAILED && !has_just_failed(ws))
        try_note(ws, "the command `tally backup ship DIR` fails; run it to see why");
    return end != TL_PROGRAM_NOT_STARTED;
}

bool tl_shipping_look(struct tl_workspace *ws)
{
    return tl_shipping_is_on(&ws->records) && tl_shipping_is_untried(ws) &&
           shipper_run(ws, "--look");
}

/* ---- departures ---- */

bool tl_shipping_now(struct tl_workspace *ws)
{
    return tl_shipping_is_on(&ws->records) && !has_just_failed(ws) && shipper_run(ws, NULL);
}

static const char *job_of(char out[NAME_TEXT], const char *name)
{
    TL_FORMAT_INTO(out, NAME_TEXT, DEPARTURE "%s", name);
    return out;
}

/* Notes it if it is new, and does not let it go. */
static enum tl_departure departure_see(struct tl_workspace *ws, const char *job,
                                       int64_t repeatable_s)
{
    struct tl_routine_job noted;

    tl_routine_job_read(&ws->records, job, &noted);
    if (noted.at_s != 0 && (noted.period == NOTED || strcmp(noted.text, start_of(ws).text) == 0))
        return noted.period >= SHIPPED ? TL_DEPARTURE_GOES : TL_DEPARTURE_WAITS;
    if (noted.at_s != 0 && (repeatable_s == 0 || tl_now_s() - noted.at_s >= repeatable_s))
        return TL_DEPARTURE_IN_DOUBT;
    tl_routine_job_write(&ws->records, job, &(struct tl_routine_job){.at_s = tl_now_s()});
    return TL_DEPARTURE_WAITS;
}

enum tl_departure tl_departure_ask(struct tl_workspace *ws, const char *name, int64_t repeatable_s)
{
    char job[NAME_TEXT];
    enum tl_departure departure;

    if (!tl_shipping_is_on(&ws->records))
        return tl_db_status(ws->records.db, NULL) == TL_OK ? TL_DEPARTURE_GOES : TL_DEPARTURE_WAITS;
    departure = departure_see(ws, job_of(job, name), repeatable_s);
    if (departure == TL_DEPARTURE_WAITS && !tl_shipping_is_behind(&ws->records) &&
        tl_hold_override_until(&ws->records, TL_CAUSE_NOT_SHIPPED, NULL) >= tl_today())
        departure = TL_DEPARTURE_GOES;
    if (departure == TL_DEPARTURE_GOES)
        (void)tl_db_run(ws->records.db,
                        "UPDATE routine_job SET period = ?, words = ? WHERE job = ?",
                        TL_VALUES(GONE, start_of(ws).text, job));
    return tl_db_status(ws->records.db, NULL) == TL_OK ? departure : TL_DEPARTURE_WAITS;
}

enum tl_departure tl_departure_await(struct tl_workspace *ws, const char *name)
{
    char job[NAME_TEXT];

    if (tl_shipping_is_on(&ws->records) &&
        departure_see(ws, job_of(job, name), 0) == TL_DEPARTURE_WAITS && !tl_shipping_now(ws))
        for (uint32_t ms = 0; ms < SHIPPER_MS && !has_just_failed(ws) &&
                              departure_see(ws, job, 0) == TL_DEPARTURE_WAITS;
             ms += POLL_MS)
            tl_clock_sleep_ms(POLL_MS);
    return tl_departure_ask(ws, name, 0);
}

bool tl_departure_is_stranded(struct tl_workspace *ws, const char *name)
{
    char job[NAME_TEXT];
    struct tl_routine_job noted;

    tl_routine_job_read(&ws->records, job_of(job, name), &noted);
    return noted.at_s != 0 &&
           (noted.period == NOTED
                ? period_of(&ws->records, ANSWERED) == start_of(ws).number
                : noted.period != GONE && strcmp(noted.text, start_of(ws).text) == 0);
}

void tl_departure_forget(struct tl_records *records, const char *name)
{
    char job[NAME_TEXT];

    (void)tl_db_run(records->db, "DELETE FROM routine_job WHERE job = ?",
                    TL_VALUES(job_of(job, name)));
}
