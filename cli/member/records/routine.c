/* Stores the results and events of the daily routine. */
#include "routine.h"

#include "base/today.h"

#include <stdio.h>

static const char *const steps[] = {
    "CREATE TABLE routine_job (job TEXT PRIMARY KEY, at_s INTEGER NOT NULL,"
    " period INTEGER NOT NULL, state INTEGER NOT NULL, words TEXT NOT NULL, command TEXT NOT NULL);"
    "CREATE TABLE routine_event (name TEXT PRIMARY KEY, number INTEGER NOT NULL, job TEXT NOT NULL,"
    " at_s INTEGER NOT NULL, topic INTEGER NOT NULL, words TEXT NOT NULL, command TEXT NOT NULL);"};
static const struct tl_records_part part = {"routine", steps, TL_COUNT(steps)};

enum tl_status tl_routine_need(struct tl_records *records, struct tl_why *why)
{
    return tl_records_need(records, &part, why);
}

static void text_copy(char out[TL_ROUTINE_TEXT], struct tl_bytes text)
{
    (void)snprintf(out, TL_ROUTINE_TEXT, "%.*s", (int)text.len,
                   text.len > 0 ? (const char *)text.ptr : "");
}

static bool job_take(void *host, const struct tl_db_row *row)
{
    struct tl_routine_job *job = host;

    job->at_s = row->cell[0].number;
    job->period = row->cell[1].number;
    job->state = (enum tl_routine_state)row->cell[2].number;
    text_copy(job->text, row->cell[3].bytes);
    text_copy(job->command, row->cell[4].bytes);
    return false;
}

void tl_routine_job_read(struct tl_records *records, const char *name, struct tl_routine_job *out)
{
    const struct tl_cell cell = tl_cell_text(name);

    *out = (struct tl_routine_job){.at_s = 0};
    if (tl_db_has(records->db, "routine_job"))
        tl_db_few(records->db,
                  "SELECT at_s, period, state, words, command FROM routine_job WHERE job = ?",
                  &cell, 1, &(struct tl_db_visitor){job_take, out});
}

void tl_routine_job_write(struct tl_records *records, const char *name,
                          const struct tl_routine_job *job)
{
    const struct tl_cell cells[] = {tl_cell_text(name),       tl_cell_int(job->at_s),
                                    tl_cell_int(job->period), tl_cell_int(job->state),
                                    tl_cell_text(job->text),  tl_cell_text(job->command)};

    (void)tl_db_run(records->db,
                    "INSERT INTO routine_job VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (job) DO UPDATE"
                    " SET at_s = excluded.at_s, period = excluded.period, state = excluded.state,"
                    " words = excluded.words, command = excluded.command",
                    cells, 6);
}

#define CLOCK_JUMP "clock jump"
#define DAY_S      86400

void tl_clock_jump_note(struct tl_records *records)
{
    const int64_t now_s = tl_now_s();
    struct tl_routine_job pulse;

    tl_routine_job_read(records, TL_ROUTINE_PULSE, &pulse);
    if (pulse.at_s != 0 && now_s - pulse.at_s > 2 * DAY_S)
        tl_routine_job_write(
            records, CLOCK_JUMP,
            &(struct tl_routine_job){.at_s = now_s, .period = (now_s - pulse.at_s) / DAY_S});
}

int64_t tl_clock_jump_days(struct tl_records *records)
{
    struct tl_routine_job jump;

    tl_routine_job_read(records, CLOCK_JUMP, &jump);
    return tl_now_s() - jump.at_s < 3 * DAY_S ? jump.period : 0;
}

static bool row_take(void *rows, const struct tl_db_row *row)
{
    struct tl_json *item = tl_json_object();

    tl_json_set(item, "job", tl_json_text(row->cell[0].bytes));
    tl_json_set_int(item, "at_s", row->cell[1].number);
    tl_json_set_bool(item, "failed", row->cell[2].number == TL_ROUTINE_FAILED);
    tl_json_set(item, "text", tl_json_text(row->cell[3].bytes));
    if (row->cell[4].bytes.len > 0)
        tl_json_set(item, "command", tl_json_text(row->cell[4].bytes));
    tl_json_add(rows, item);
    return true;
}

static void events_add(struct tl_records *records, enum tl_routine_topic topic,
                       struct tl_json *rows)
{
    const struct tl_cell cell = tl_cell_int(topic);

    tl_db_each(records->db,
               "SELECT job, at_s, 0, words, command FROM routine_event WHERE topic = ?"
               " ORDER BY number",
               &cell, 1, &(struct tl_db_visitor){row_take, rows});
}

struct tl_json *tl_routine_problems(struct tl_records *records)
{
    struct tl_json *rows = tl_json_array();

    if (!tl_db_has(records->db, "routine_job"))
        return rows;
    tl_db_each(records->db,
               "SELECT job, at_s, state, words, command FROM routine_job WHERE state <> 0"
               " ORDER BY state DESC, job",
               NULL, 0, &(struct tl_db_visitor){row_take, rows});
    events_add(records, TL_ROUTINE_TO_REVIEW, rows);
    return rows;
}

void tl_routine_event_add(struct tl_records *records, const struct tl_routine_event *event)
{
    const int64_t last = tl_db_number(
        records->db, "SELECT number FROM routine_event ORDER BY number DESC LIMIT 1", NULL, 0, 0);
    const struct tl_cell cells[] = {tl_cell_text(event->key),
                                    tl_cell_int(last + 1),
                                    tl_cell_text(event->job),
                                    tl_cell_int(event->at_s),
                                    tl_cell_int(event->topic),
                                    tl_cell_text(event->text),
                                    tl_cell_text(event->command != NULL ? event->command : "")};

    (void)tl_db_run(records->db,
                    "INSERT INTO routine_event VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    cells, 7);
}

struct tl_json *tl_routine_events(struct tl_records *records, enum tl_routine_topic topic)
{
    struct tl_json *rows = tl_json_array();

    events_add(records, topic, rows);
    return rows;
}

void tl_routine_events_clear(struct tl_records *records, int64_t keep_since_s)
{
    const struct tl_cell cells[] = {tl_cell_int(TL_ROUTINE_TO_REVIEW), tl_cell_int(keep_since_s)};

    (void)tl_db_run(records->db, "DELETE FROM routine_event WHERE topic <> ? OR at_s < ?", cells,
                    2);
}
