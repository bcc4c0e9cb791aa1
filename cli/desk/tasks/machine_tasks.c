/* Finds what the routine, the gate and the sender need a person for. */
#include "tasks.h"

#include "base/today.h"
#include "dry_run/stops_ahead.h"
#include "gate/holds.h"
#include "office_settings/alerts.h"
#include "pipeline/reasons.h"
#include "records/routine.h"

#include "tl/automation.h"
#include "tl/messages.h"
#include "tl/settings.h"

#define COLLECTS (TL_CAN_PERSONAL | TL_CAN_COLLECT)

/* ---- the gate ---- */

/* A hold of single debts ends by itself as a rule, and needs a person once it is past its patience.
 */
static bool needs_person(const struct tl_json *hold)
{
    return tl_json_get_bool(hold, "urgent") ||
           ((tl_hold_cause(hold)->asks || tl_hold_cause(hold)->scope <= TL_SCOPE_SOURCE) &&
            tl_json_get(hold, "overridden_until") == NULL);
}

/* The last row has the hold as one line, for a terminal.  A page words its parts by itself. */
static void attach_hold(struct tl_tasks *t, const struct tl_json *hold)
{
    struct tl_json *row = tl_json_keep(tl_json_at(t->rows, tl_json_count(t->rows) - 1u));

    tl_json_set(row, "hold", tl_json_keep(hold));
    tl_json_free(row);
}

/* The sender's status tells of a channel, and each question about the books has its own row. */
static void add_holds(struct tl_tasks *t)
{
    struct tl_json *rows;

    t->status = tl_holds_read(t->ws, &rows, t->why);
    TL_EACH_ITEM (row, rows) {
        const struct tl_cause_row *cause = tl_hold_cause(row);
        const char *page = tl_json_get_str(row, "page");
        const size_t before = tl_json_count(t->rows);

        if (cause->scope != TL_SCOPE_CHANNEL && !cause->quiet && strcmp(page, "/questions") != 0)
            tl_task_add(t,
                        &(struct tl_task){.what = needs_person(row) ? cause->code : "hold",
                                          .page = page,
                                          .button = "Resolve",
                                          .can = tl_task_page_needs(page),
                                          .mark = tl_json_get_int(row, "since_s"),
                                          .urgent = tl_json_get_bool(row, "urgent"),
                                          .news = !needs_person(row),
                                          .summed = cause == &tl_causes[TL_CAUSE_ALL_STOPPED]},
                        "%s", tl_json_get_str(row, "line"));
        if (tl_json_count(t->rows) > before)
            attach_hold(t, row);
    }
    t->messages_held = tl_holds_stop_messages(rows);
    tl_json_free(rows);
}

/* The gate tells of a stop that has begun, except that of a channel. */
static void add_stops(struct tl_tasks *t)
{
    struct tl_json *stops = tl_stops_ahead(t->records, tl_today());

    TL_EACH_ITEM (stop, stops) {
        const char *page = tl_json_get_str(stop, "page");

        if (tl_json_get_bool(stop, "begun") ? strcmp(page, "/settings/channels") == 0
                                            : tl_json_get_bool(stop, "near"))
            tl_task_add(t,
                        &(struct tl_task){.what = tl_json_get_str(stop, "key"),
                                          .page = page,
                                          .button = tl_json_get_str(stop, "action"),
                                          .can = tl_task_page_needs(page)},
                        "%s", tl_json_get_str(stop, "text"));
    }
    tl_json_free(stops);
}

/* ---- the routine ---- */

static void add_problems(struct tl_tasks *t)
{
    struct tl_json *rows = tl_routine_problems(t->records);

    TL_EACH_ITEM (row, rows) {
        const char *job = tl_json_get_str(row, "job");
        const char *page = tl_alerts_page_of(job);
        const bool failed = tl_json_get_bool(row, "failed");

        if (failed || strcmp(job, "send") != 0) /* the sender's status says it better */
            tl_task_add(t,
                        &(struct tl_task){.what = job,
                                          .page = strcmp(page, "/") != 0 ? page : "/node",
                                          .button = "Resolve",
                                          .can = tl_task_page_needs(page),
                                          .failed = failed,
                                          .mark = (int64_t)tl_json_count(rows)},
                        "%s", tl_json_get_str(row, "text"));
    }
    tl_json_free(rows);
}

static void add_pulse(struct tl_tasks *t)
{
    struct tl_routine_job pulse;

    tl_routine_job_read(t->records, TL_ROUTINE_PULSE, &pulse);
    if (pulse.at_s != 0 && pulse.period < tl_now_s())
        tl_task_add(t,
                    &(struct tl_task){"routine_stopped", "/node", "Look", TL_CAN_VIEW,
                                      .urgent = true,
                                      .detail = "Until your operator starts it again, no files are "
                                                "read and no messages go out."},
                    "the daily routine has stopped");
    if (tl_clock_jump_days(t->records) > 0)
        tl_task_add(
            t,
            &(struct tl_task){"clock_jump", "/node", .can = TL_CAN_VIEW, .news = true,
                              .detail = "If the machine was not off that long, stop everything and "
                                        "have your operator check its clock."},
            "the clock moved on by %" PRId64 " days since the daily routine last ran",
            tl_clock_jump_days(t->records));
}

static void add_debit_files(struct tl_tasks *t)
{
    struct tl_json *names = NULL;

    /* Only the node's machine has the folder. */
    if (tl_debit_files_waiting(t->ws, &names, &(struct tl_why){0}) == TL_OK &&
        tl_json_count(names) > 0)
        tl_task_add(t,
                    &(struct tl_task){"debit_files", "/money/debit-files", "Download",
                                      TL_CAN_BOOKKEEP | TL_CAN_PERSONAL, .urgent = true},
                    "debit files to send to your bank today, and then to delete: %zu",
                    tl_json_count(names));
    tl_json_free(names);
}

/* ---- the sender ---- */

static const struct tl_task topics[] = {
    {"safety", "/replies", "Read", TL_CAN_PERSONAL, .urgent = true, .summed = true},
    {"protected", "/replies", "Read", TL_CAN_PERSONAL, .urgent = true, .summed = true},
    {"overdue", "/replies", "Read", TL_CAN_PERSONAL, .urgent = true, .summed = true},
    {"due_today", "/replies", "Read", TL_CAN_PERSONAL, .urgent = true, .summed = true},
    {"replies", "/replies", "Read", TL_CAN_PERSONAL, .summed = true},
    {"fault", "/sending", "Look", TL_CAN_VIEW, .failed = true, .summed = true},
    {"stopped", "/sending", "Look", TL_CAN_VIEW, .summed = true},
    {"held", "/sending", "Look", TL_CAN_VIEW, .summed = true},
    {"outbox", "/outbox?only=waiting", "Open the outbox", COLLECTS, .summed = true},
    {"unclear", "/sending?only=unclear", "Review", .can = COLLECTS},
    {"not_live", "/settings/sending", "Set up sending", .can = TL_CAN_MANAGE},
    {"flagged", "/sending", .can = TL_CAN_VIEW, .news = true},
    {"refused", "/sending", "Look", .can = TL_CAN_VIEW}};

static void add_topic(struct tl_tasks *t, const struct tl_json *row)
{
    const char *topic = tl_json_get_str(row, "topic");
    struct tl_task task = {topic, "/sending", "Open", .can = COLLECTS};

    for (size_t i = 0; i < TL_COUNT(topics); i++)
        if (strcmp(topics[i].what, topic) == 0)
            task = topics[i];
    task.mark = tl_json_get_int(row, "count");
    if (!t->messages_held || (strcmp(topic, "held") != 0 && strcmp(topic, "stopped") != 0))
        tl_task_add(t, &task, "%s", tl_json_get_str(row, "text"));
}

static void add_sender(struct tl_tasks *t)
{
    struct tl_sink *sink = tl_sink_tree();

    t->status = tl_send_status(t->ws, sink, t->why);
    TL_EACH_ITEM (row, t->status == TL_OK ? tl_sink_tree_value(sink) : NULL)
        if (tl_json_get_bool(row, "needs_person") && !tl_json_has_str(row, "topic", "skipped") &&
            tl_json_get(row, "batch") == NULL)
            add_topic(t, row);
    tl_sink_free(sink);
    tl_tasks_of_messages(t);
    tl_task_count(
        t,
        (struct tl_task){"approval", "/outbox?only=waiting", "Open the outbox", TL_CAN_MANAGE,
                         .summed = true},
        tl_db_number(
            t->records->db, "SELECT count(*) FROM message_wait WHERE code IN (?, ?)",
            TL_VALUES(tl_reasons[TL_DELAY_UNAPPROVED].code, tl_reasons[TL_DELAY_WORDS_OLD].code),
            0),
        "message waits for approval in the outbox", "messages wait for approval in the outbox");
}

void tl_tasks_of_machine(struct tl_tasks *t)
{
    add_pulse(t);
    add_problems(t);
    add_holds(t);
    if (!t->collects)
        return;
    add_stops(t);
    add_debit_files(t);
    if (t->status == TL_OK)
        add_sender(t);
}
