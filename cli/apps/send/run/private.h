/* private.h -- what only the files of apps/send/run share. */
#ifndef TL_SEND_RUN_PRIVATE_H
#define TL_SEND_RUN_PRIVATE_H

#include "changes.h"
#include "round.h"

#include "drop_folder/drop_folder.h"
#include "office_settings/report_files.h"
#include "records/records.h"

#include "tl/file.h"
#include "tl/json.h"

#include <sys/types.h>

/* jobs: the jobs of a round.  Each does what is due, and keeps its result in the records. */

/* The names of the jobs in the records. */
#define TL_JOB_SETTINGS   "settings"
#define TL_JOB_BOOKS      "books"
#define TL_JOB_FILES      "files"
#define TL_JOB_CLOSE      "close"
#define TL_JOB_MATCH      "match"
#define TL_JOB_SEND       "send"
#define TL_JOB_DEBITS     "debits"
#define TL_JOB_METRO2     "metro2"
#define TL_JOB_BACKUP     TL_ROUTINE_BACKUP
#define TL_JOB_RETAIN     "retention"
#define TL_JOB_REFER      "referrals"
#define TL_JOB_BANDS      "bands"
#define TL_JOB_TRIALS     "experiments"
#define TL_JOB_COLLECTORS "collectors"
#define TL_JOB_CRM        "crm"
#define TL_JOB_REPORTING  "reporting"
#define TL_JOB_SUMMARY    "summary"

/* How many messages of each kind went out since the last summary: the `period` of these rows. */
#define TL_SENT_KINDS 6u
struct tl_sent_kind {
    const char *row;
    const char *key; /* in the result of `tally send` */
    const char *noun;
};
extern const struct tl_sent_kind tl_sent_kinds[TL_SENT_KINDS];

void tl_job_collectors(const struct tl_round *round);
void tl_job_crm(const struct tl_round *round);
/* tl_job_books polls the connections that are due. */
void tl_job_books(const struct tl_round *round);

/* tl_job_files takes the dropped files.  False: one still waits, or has failed. */
bool tl_job_files(const struct tl_round *round);
/* tl_job_files_are_new: a file has come since tl_job_files returned true, or one holds another
 * machine.  It tells the others of this one's. */
bool tl_job_files_are_new(const struct tl_round *round);

/* False: it failed, so what depends on it must wait. */
bool tl_job_close(const struct tl_round *round);
bool tl_job_match(const struct tl_round *round);

/* With a `hold`, the pass only reads replies and records results. */
void tl_job_send(const struct tl_round *round, const char *hold);
bool tl_job_send_is_set_up(const struct tl_round *round);
/* Ends the retention of an agency's closed files, and the erasures that waited for it. */
void tl_job_retention(const struct tl_round *round);
/* Refers the debts whose legal notice has run out. */
void tl_job_referrals(const struct tl_round *round);
/* Records the risk bands that the latest predictions have changed. */
void tl_job_bands(const struct tl_round *round);
/* Only when the payments are in does it give a verdict. */
void tl_job_experiments(const struct tl_round *round, bool payments_are_in);
void tl_job_debits(const struct tl_round *round);
/* Tells staff of debits and charges that a fact has overtaken, and of debits that wait. */
void tl_job_payment_notes(const struct tl_round *round);
/* Tells the sender whether consumers get a notice before their first credit report. */
void tl_job_report_notices(const struct tl_round *round);
void tl_job_metro2(const struct tl_round *round);
/* Sends the recorded files that did not leave, and writes those that a bureau has received. */
void tl_job_tradelines(const struct tl_round *round);
void tl_job_disputes(const struct tl_round *round);
/* Checks the reporting database each night, and rebuilds it if it differs. */
void tl_job_reporting(const struct tl_round *round);
void tl_job_removed_members(const struct tl_round *round);
/* Has each witness cosign the day's checkpoint, and keeps those for guests' followers. */
void tl_job_witnesses(const struct tl_round *round);
/* tl_job_is_due reads a daily job, and tells whether today's is still to do at this hour. */
bool tl_job_is_due(const struct tl_round *round, const char *name, uint32_t hour,
                   struct tl_routine_job *job);
/* backups.c.  tl_backup_defaults_fill gives a plan the key and the folder that its settings do not
 * name.  `dir` is the member's. */
void tl_backup_defaults_fill(struct tl_run_plan *plan, const char *dir);
/* tl_backup_state_note makes the key if there is none, and notes records/backup_state.h. */
void tl_backup_state_note(const struct tl_round *round);
void tl_job_backup(const struct tl_round *round);
/* tl_backup_make makes one now, and keeps the result as that job's.  `file` is empty without one.
 * Only with `prune` does it remove old ones, which no page may bring about at will. */
void tl_backup_make(const struct tl_round *round, bool prune, char file[TL_PATH_MAX]);
/* shipping.c.  A child ships on its own clock, so that no long round delays it. */
struct tl_shipper {
    pid_t child; /* 0: none runs */
    int64_t since_s;
    struct tl_hash words; /* of its command */
    bool hangs;           /* the destination did not answer in time before this round */
};
/* Before a round's acts, it asks the destination for later work if the machine may have started
 * since the last answer.  A routine that keeps running then does tl_job_shipping. */
void tl_job_destination(const struct tl_round *round, struct tl_shipper *shipper);
/* It starts, replaces or ends the child, and raises the alarm.  With `once`, it ships once. */
void tl_job_shipping(const struct tl_round *round, struct tl_shipper *shipper);
bool tl_backup_key_is_unconfirmed(const struct tl_round *round);
/* Starts a command that ends with the routine, and notes to its log.  0: it did not start. */
pid_t tl_companion_start(const char *const *argv);
void tl_job_summary(const struct tl_round *round);
/* tl_job_alarm emails the staff at once when the assistant has met a safety concern. */
void tl_job_alarm(const struct tl_round *round);
/* tl_job_fault_alarm emails them once for each channel that a fault of ours holds. */
void tl_job_fault_alarm(const struct tl_round *round);
/* tl_job_stops emails them once before sending stops, and once when it has. */
void tl_job_stops(const struct tl_round *round);
/* tl_staff_alert emails all who get alerts, and logs a failure.  True: somebody may have it. */
bool tl_staff_alert(const struct tl_round *round, const char *subject, const char *text);
/* tl_staff_email sends the recipient, subject and text of `words` to a colleague. */
void tl_staff_email(const struct tl_round *round, struct tl_smtp *smtp,
                    const struct tl_email *words, struct tl_handoff *handoff);

/* tl_job_rests: a costly job failed less than an hour ago, and the loop leaves it alone. */
bool tl_job_rests(const struct tl_round *round, const struct tl_routine_job *job);

/* tasks.c: changes that edit no file of settings (office_settings/forms.h).  One thread. */

struct tl_routine_task {
    const struct tl_changes_host *host; /* with sound settings */
    const struct tl_setting_change *change;
    char *outcome; /* TL_ROUTINE_TEXT bytes, for a success */
};

TL_MUST_USE enum tl_status tl_task_do(const struct tl_routine_task *t, struct tl_why *why);
/* For a form that is kept for debits. */
TL_MUST_USE enum tl_status tl_originator_change(const struct tl_routine_task *t,
                                                struct tl_why *why);
/* backups.c.  Takes or offers the key that an admin gave on the pages. */
TL_MUST_USE enum tl_status tl_backup_key_task(const struct tl_routine_task *t, struct tl_why *why);
/* Removes a backup that has waited a day for its download. */
void tl_handout_expire(const struct tl_changes_host *host);

/* joining.c: the routine's part when a member joins (ADR 126).  One thread. */

/* Carries out TL_SETTING_JOINING. */
TL_MUST_USE enum tl_status tl_joining_change(const struct tl_routine_task *t, struct tl_why *why);
/* The task `placing`. */
TL_MUST_USE enum tl_status tl_placing_task(const struct tl_routine_task *t, struct tl_why *why);

/* While an invitation or approval is open, this keeps a child running that follows it, because a
 * round can be too long for a machine that waits.  *child is 0 without one.  It ends with the
 * routine. */
void tl_follower_keep(pid_t *child, const struct tl_round *round, struct tl_workspace *ws);
/* True once, after the child has ended well: a decision may have come just too late for it. */
bool tl_follower_has_ended(pid_t *child);

/* learning.c: the job that trains and predicts, in a child that no round waits for. */

#define TL_JOB_LEARN "learn"

/* Zero at first.  It lasts from round to round, and the child ends with the routine. */
struct tl_learner {
    pid_t child;
    uint64_t deadline_ms;
};

/* Notes how the last child ended, and starts one if the predictions are stale.  A routine that runs
 * only once waits for it, so call this after sending. */
void tl_job_learn(const struct tl_round *round, struct tl_learner *learner);

/* ---- metro2_delivery.c ----
 * The routine's credit reporting files on their way to SFTP servers.
 *
 * A month counts from the year 0.  One thread. */

/* The ending of a mark beside a file without a tradeline, which nobody sends. */
#define TL_METRO2_EMPTY ".empty"

/* Of a month's file in `below` of the routine's folder; it gives `out`. */
const char *tl_metro2_path(char out[TL_PATH_MAX], const struct tl_round *round, const char *below,
                           int64_t month, const char *ending);

/* Keeps what the pages show of the month's file, which is made today (TL_COPY_METRO2). */
void tl_metro2_summary_keep(const struct tl_round *round, int64_t month, struct tl_json *summary);

/* Gives each server, in order, the files up to month `last`, from the newest that there was when it
 * was set up.  A failure is kept as that server's job, and tried again. */
void tl_metro2_deliver(const struct tl_round *round, int64_t last);
/* Asks a person whether the month's file has reached `whom` already. */
void tl_metro2_tell_doubt(const struct tl_round *round, int64_t month, const char *whom);
/* Whether a server or a bureau on the ledger gets the reports. */
bool tl_metro2_is_delivered(const struct tl_round *round);
/* Signs in to each server. */
TL_MUST_USE enum tl_status tl_metro2_servers_try(const struct tl_run_metro2 *plan,
                                                 struct tl_why *why);

/* ---- money_week.c ----
 * The summary's lines about the money of the last days.  They hold no personal
 * data.
 *
 * `sums` is the caller's array, empty at first.  One thread. */

/* A week, because a payment is often recorded days after its date. */
#define TL_MONEY_WEEK_DAYS 7

/* These take the rows of the reports `collected` and `payments`. */
void tl_money_week_collected(void *sums, const char *list, const struct tl_json *row);
void tl_money_week_payment(void *sums, const char *list, const struct tl_json *row);
/* The caller gets an array of texts.  They include what connected books took back. */
struct tl_json *tl_money_week_lines(struct tl_json *sums, struct tl_records *records);

/* summary.c: the text of the daily summary.  It holds no personal data. */

struct tl_summary {
    char subject[160];
    char *text;                  /* free it with tl_mem_free */
    bool has_news;               /* a task is new or urgent, or something has failed */
    char marks[TL_ROUTINE_TEXT]; /* of its tasks; the next summary finds them in this job: */
};
#define TL_SUMMARY_MARKS "summary marks"

/* tl_summary_write asks the commands what waits now, and changes nothing. */
void tl_summary_write(struct tl_summary *summary, const struct tl_round *round);

/* take.c: gives one dropped file to its command, and says what came of it. */

enum tl_taken_as {
    TL_TAKEN_WHOLE,
    TL_TAKEN_PARTLY, /* it is recorded, but for rows that a person must look at */
    TL_TAKEN_FAILED,
    TL_TAKEN_LATER /* the cause is not in the file */
};

struct tl_taken {
    enum tl_taken_as as;
    char text[TL_ROUTINE_TEXT]; /* without personal data */
    char *note;                 /* the command's own words, or NULL; free it with tl_mem_free */
};

/* tl_take reads claimed files.  `customers` is NULL, or goes with a list. */
void tl_take(struct tl_taken *taken, const struct tl_round *round, const struct tl_inbox_file *file,
             const struct tl_inbox_file *customers);
/* tl_take_list_day is the day of a list in that tree; 0: it cannot be told. */
int32_t tl_take_list_day(const struct tl_round *round, const char *tree,
                         const struct tl_inbox_file *file);
/* tl_take_typed writes the command with which a person loads the file from that tree. */
void tl_take_typed(char out[TL_ROUTINE_TEXT], const struct tl_round *round, const char *tree,
                   const struct tl_inbox_file *file);
/* tl_take_import finds the mapping of a file in import/: its place in the plan, or -1. */
int tl_take_import(const struct tl_run_plan *plan, const struct tl_inbox_file *file);

#endif
