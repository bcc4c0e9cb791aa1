/* routine.h -- what the daily routine keeps in the member's records: each job's last result, and
 * the events that the next summary reports.
 *
 * Texts hold no personal data.  Failures stay in records->db.  One thread. */
#ifndef TL_RECORDS_ROUTINE_H
#define TL_RECORDS_ROUTINE_H

#include "records.h"

#include "tl/json.h"

#define TL_ROUTINE_TEXT 1400u

/* The job of this name stands for the routine itself.  Its `period` is the Unix time by which a
 * routine that is alive writes again; 0: it was stopped. */
#define TL_ROUTINE_PULSE "pulse"

#define TL_ROUTINE_BACKUP "backup"
/* Its `period` is the time up to which changes were shipped, and its `text` the last failure. */
#define TL_ROUTINE_SHIPPED "shipped"
/* Its `period` is 1 while a consumer gets a notice before the first credit report. */
#define TL_ROUTINE_REPORT_NOTICES "metro2 notices"
/* Its `text` names the backup that staff can download. */
#define TL_ROUTINE_HANDOUT "handout"

/* The numbers are stored. */
enum tl_routine_state { TL_ROUTINE_OK = 0, TL_ROUTINE_PERSON = 1, TL_ROUTINE_FAILED = 2 };

struct tl_routine_job {
    int64_t at_s;   /* 0: it has never run */
    int64_t period; /* the last day or month that it finished */
    enum tl_routine_state state;
    char text[TL_ROUTINE_TEXT];
    char command[TL_ROUTINE_TEXT]; /* that deals with it; may be empty */
};

void tl_routine_job_read(struct tl_records *records, const char *name, struct tl_routine_job *out);
void tl_routine_job_write(struct tl_records *records, const char *name,
                          const struct tl_routine_job *job);
/* Before a round, notes whether the clock has moved on by over two days since the last one.
 * tl_clock_jump_days is by how many, for three days afterward; otherwise 0. */
void tl_clock_jump_note(struct tl_records *records);
int64_t tl_clock_jump_days(struct tl_records *records);
/* tl_routine_problems gives an array of {job, at_s, failed, text, command} for the caller to free:
 * the jobs that did not end well, then the events that need a person. */
struct tl_json *tl_routine_problems(struct tl_records *records);

/* The numbers are stored. */
enum tl_routine_topic {
    TL_ROUTINE_CAME_IN = 0,
    TL_ROUTINE_WENT_OUT = 1,
    TL_ROUTINE_TO_REVIEW = 2,
    TL_ROUTINE_FAILURE = 3
};

struct tl_routine_event {
    const char *key; /* a second event with this key is dropped */
    const char *job;
    int64_t at_s;
    enum tl_routine_topic topic;
    const char *text;
    const char *command; /* optional */
};
void tl_routine_event_add(struct tl_records *records, const struct tl_routine_event *event);
/* tl_routine_events gives rows as tl_routine_problems does, oldest first. */
struct tl_json *tl_routine_events(struct tl_records *records, enum tl_routine_topic topic);
/* tl_routine_events_clear keeps only the events to review from that time on. */
void tl_routine_events_clear(struct tl_records *records, int64_t keep_since_s);

#endif
