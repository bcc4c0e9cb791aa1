/* Stores the results and events of the daily routine. */
#include "routine.h"

#include "base/today.h"
#include "tables/stored_numbers.h"

#include "tl/basics.h"

static void text_copy(char out[TL_ROUTINE_TEXT], struct tl_bytes text)
{
    TL_FORMAT_INTO(out, TL_ROUTINE_TEXT, "%.*s", (int)text.len,
                   text.len > 0 ? (const char *)text.ptr : "");
}

void tl_routine_job_read(struct tl_records *records, const char *name, struct tl_routine_job *out)
{
    *out = (struct tl_routine_job){.at_s = 0};
    TL_FIRST_ROW (row, records->db,
                  "SELECT at_s, period, state, words, command FROM routine_job WHERE job = ?",
                  TL_VALUES(name)) {
        out->at_s = tl_row_int(row, "at_s");
        out->period = tl_row_int(row, "period");
        out->state = (enum tl_routine_state)tl_row_int(row, "state");
        text_copy(out->text, tl_row_bytes(row, "words"));
        text_copy(out->command, tl_row_bytes(row, "command"));
    }
}

void tl_routine_job_write(struct tl_records *records, const char *name,
                          const struct tl_routine_job *job)
{
    (void)tl_db_run(records->db,
                    "INSERT INTO routine_job VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (job) DO UPDATE"
                    " SET at_s = excluded.at_s, period = excluded.period, state = excluded.state,"
                    " words = excluded.words, command = excluded.command",
                    TL_VALUES(name, job->at_s, job->period, job->state, job->text, job->command));
}

#define CLOCK_JUMP "clock jump"

void tl_clock_jump_note(struct tl_records *records)
{
    const int64_t now_s = tl_now_s();
    struct tl_routine_job pulse;

    tl_routine_job_read(records, TL_ROUTINE_PULSE, &pulse);
    if (pulse.at_s != 0 && now_s - pulse.at_s > 2 * TL_DAY_S)
        tl_routine_job_write(
            records, CLOCK_JUMP,
            &(struct tl_routine_job){.at_s = now_s, .period = (now_s - pulse.at_s) / TL_DAY_S});
}

int64_t tl_clock_jump_days(struct tl_records *records)
{
    struct tl_routine_job jump;

    tl_routine_job_read(records, CLOCK_JUMP, &jump);
    return tl_now_s() - jump.at_s < 3 * TL_DAY_S ? jump.period : 0;
}

static void row_take(struct tl_json *rows, const struct tl_db_row *row)
{
    struct tl_json *item = TL_OBJECT(TL_BYTES("job", tl_row_bytes(row, "job")),
                                     TL_INT("at_s", tl_row_int(row, "at_s")));

    tl_json_set_bool(item, "failed", row->cell[2].number == TL_ROUTINE_FAILED);
    tl_json_set(item, "text", tl_json_text(tl_row_bytes(row, "words")));
    if (tl_row_bytes(row, "command").len > 0)
        tl_json_set(item, "command", tl_json_text(tl_row_bytes(row, "command")));
    tl_json_add(rows, item);
}

static void events_add(struct tl_records *records, enum tl_routine_topic topic,
                       struct tl_json *rows)
{
    TL_EACH_ROW (row, records->db,
                 "SELECT job, at_s, 0, words, command FROM routine_event WHERE topic = ?"
                 " ORDER BY number",
                 TL_VALUES(topic))
        row_take(rows, row);
}

struct tl_json *tl_routine_problems(struct tl_records *records)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ROW (
        row, records->db,
        "SELECT job, at_s, state, words, command FROM routine_job WHERE state <> " SQL_ROUTINE_OK
        " ORDER BY state DESC, job",
        NULL, 0)
        row_take(rows, row);
    events_add(records, TL_ROUTINE_TO_REVIEW, rows);
    return rows;
}

void tl_routine_event_add(struct tl_records *records, const struct tl_routine_event *event)
{
    const int64_t last = tl_db_number(
        records->db, "SELECT number FROM routine_event ORDER BY number DESC LIMIT 1", NULL, 0, 0);

    (void)tl_db_run(records->db,
                    "INSERT INTO routine_event VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    TL_VALUES(event->key, last + 1, event->job, event->at_s, event->topic,
                              event->text, event->command != NULL ? event->command : ""));
}

struct tl_json *tl_routine_events(struct tl_records *records, enum tl_routine_topic topic)
{
    struct tl_json *rows = tl_json_array();

    events_add(records, topic, rows);
    return rows;
}

void tl_routine_events_clear(struct tl_records *records, int64_t keep_since_s)
{
    (void)tl_db_run(records->db, "DELETE FROM routine_event WHERE topic <> ? OR at_s < ?",
                    TL_VALUES(TL_ROUTINE_TO_REVIEW, keep_since_s));
}
