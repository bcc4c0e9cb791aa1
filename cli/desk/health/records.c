/* Metrics from the member's records.  Each query reads a small table, or open items by an index. */
#include "parts.h"

#include "base/mem.h"
#include "base/today.h"
#include "messages/journal.h"
#include "records/channel_holds.h"
#include "records/messages.h"
#include "records/register.h"
#include "records/routine.h"
#include "records/webhooks.h"

#include "tl/basics.h"

/* ---- the routine ---- */

/* A member that has never run the routine has none of these, so that no alert fires. */
static void write_routine(struct tl_records *records, FILE *to)
{
    const char *name = "tally_routine_task_state";
    struct tl_routine_job pulse;

    tl_routine_job_read(records, TL_ROUTINE_PULSE, &pulse);
    if (pulse.at_s == 0)
        return;
    tl_metric(to, "tally_routine_running", "1 if the daily routine is running.",
              pulse.period >= tl_now_s());
    tl_metric(to, "tally_routine_timestamp_seconds", "When the routine last ran.",
              (double)pulse.at_s);
    tl_metric_begin(to, name, "A task's last result: 0 done, 1 needs a person, 2 failed.");
    TL_FEW_ROWS (row, records->db,
                 "SELECT job, state FROM routine_job WHERE job <> '" TL_ROUTINE_PULSE
                 "' AND at_s <> 0 ORDER BY job",
                 NULL, 0)
        tl_metric_sample(to, name, "task", tl_row_bytes(row, "job"),
                         (double)tl_row_int(row, "state"));
}

/* ---- the sender and the bank ---- */

static void write_sender(struct tl_records *records, FILE *to)
{
    static const struct {
        const char *name;
        const char *help;
        const char *sql;
    } counts[] = {{"tally_sender_replies_waiting", "Replies that wait for a person.",
                   "SELECT count(*) FROM inbound WHERE handled_s IS NULL"},
                  {"tally_sender_unclear_messages", "Messages that may or may not have left.",
                   "SELECT count(*) FROM message WHERE state <> recorded AND state = 'unclear'"},
                  {"tally_sender_letters_waiting", "Letters that wait to be printed and mailed.",
                   "SELECT count(*) FROM message WHERE state <> recorded AND state = '" TL_PRINTED
                   "'"}};
    const int64_t pass_s = tl_sender_number(records, "pass");
    struct tl_json *holds;
    char text[16];

    if (pass_s == 0)
        return;
    tl_metric(to, "tally_sender_timestamp_seconds", "Time of the sender's last pass.",
              (double)pass_s);
    tl_sender_text(records, "pass", text, sizeof text);
    tl_metric(to, "tally_sender_live", "1 if that pass was live.", strcmp(text, "live") == 0);
    tl_sender_text(records, "held", text, sizeof text);
    holds = tl_channel_holds(records);
    tl_metric(to, "tally_sender_held", "1 if a guard or a fault holds messages.",
              text[0] != '\0' || tl_json_count(holds) > 0);
    tl_json_free(holds);
    tl_metric(to, "tally_sender_stopped", "1 if a person has stopped sending.",
              tl_sender_number(records, "stopped") != 0);
    for (size_t i = 0; i < TL_COUNT(counts); i++)
        tl_metric(to, counts[i].name, counts[i].help,
                  (double)tl_db_number(records->db, counts[i].sql, NULL, 0, 0));
}

static void write_bank(struct tl_records *records, FILE *to)
{
    const struct tl_register_waiting waiting = tl_register_waiting(records);

    tl_metric(to, "tally_bank_inbox_entries", "Bank entries that wait for a person.",
              (double)waiting.entries);
    if (waiting.entries > 0)
        tl_metric(to, "tally_bank_inbox_oldest_timestamp_seconds",
                  "The booking day of the oldest of them.", (double)waiting.oldest_on * TL_DAY_S);
}

/* ---- webhooks ---- */

static int64_t age_s(int64_t since_s)
{
    const int64_t now_s = tl_now_s();

    return since_s != 0 && now_s > since_s ? now_s - since_s : 0;
}

static void write_webhooks(struct tl_records *records, FILE *to)
{
    static const char *const family[][2] = {
        {"tally_webhook_delivered_total", "Events that the receiver has taken."},
        {"tally_webhook_stopped", "1 if the webhook is stopped until a person acts."},
        {"tally_webhook_failing", "1 if its last attempt failed."},
        {"tally_webhook_lag_seconds", "Age of the oldest event that it has not delivered."}};
    const struct tl_webhook_rows rows = tl_webhook_rows(records);

    for (size_t f = 0; rows.count > 0 && f < TL_COUNT(family); f++) {
        tl_metric_begin(to, family[f][0], family[f][1]);
        for (size_t i = 0; i < rows.count; i++) {
            const struct tl_webhook_row *row = &rows.item[i];
            const int64_t value[] = {row->delivered, row->stopped, row->failing_s != 0,
                                     age_s(row->waiting_s)};

            if (tl_webhook_row_is_active(row))
                tl_metric_sample(to, family[f][0], "webhook", tl_bytes_str(row->name),
                                 (double)value[f]);
        }
    }
    tl_mem_free(rows.item);
}

void tl_records_metrics(struct tl_records *records, FILE *to)
{
    write_routine(records, to);
    write_sender(records, to);
    write_bank(records, to);
    write_webhooks(records, to);
}
