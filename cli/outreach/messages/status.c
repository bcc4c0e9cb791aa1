/* Says how sending stands, and what needs a person. */
#include "faults.h"
#include "private.h"

#include "base/moment.h"
#include "base/today.h"
#include "result/emit.h"
#include "tables/stored_numbers.h"

#include <ctype.h>
#include <stdarg.h>

#define REASONS_MAX "20"
#define RECENT_DAYS 7
#define UNCLEAR     "SELECT count(*) FROM message WHERE state <> recorded AND state = 'unclear'"
#define BATCHES                                                                                    \
    "SELECT tracking, count(*) AS letters, min(day) AS day, count(CASE WHEN detail"                \
    " LIKE '" TL_OUTDATED "%' THEN 1 END) AS outdated FROM message WHERE state <>"                 \
    " recorded AND state = '" TL_PRINTED "' GROUP BY tracking ORDER BY 3, 1"

static const struct tl_column columns[] = {TL_COLUMN("topic", "topic", WORD, .rank = 3),
                                           TL_COLUMN("count", "count", NUMBER, .rank = 2),
                                           TL_COLUMN("needs_person", "needs a person", FLAG),
                                           TL_COLUMN("text", "what", TEXT, .rank = 1),
                                           TL_COLUMN("batch", "batch", TEXT, .in = TL_IN_DATA),
                                           TL_COLUMN_END};
const struct tl_shape tl_send_status_shape = {
    "send.status", "Sending", {{.list = true, .columns = columns}}};

struct status_notice {
    struct tl_records *records;
    struct tl_json *rows;
    struct tl_json *last;
    bool needs_person; /* of the rows that follow */
};

static void add(struct status_notice *t, const char *topic, int64_t count, const char *format, ...)
    TL_PRINTF(4, 5);
static void add(struct status_notice *t, const char *topic, int64_t count, const char *format, ...)
{
    char text[700];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    t->last = TL_OBJECT(TL_STR("topic", topic));
    if (count >= 0)
        tl_json_set_int(t->last, "count", count);
    tl_json_set_bool(t->last, "needs_person", t->needs_person);
    tl_json_set_str(t->last, "text", text);
    tl_json_add(t->rows, t->last);
}

struct counted {
    const char *topic;
    const char *sql; /* may have one number */
    const char *one;
    const char *several;
};

static void add_count(struct status_notice *t, const struct counted *c, int64_t value)
{
    const struct tl_cell cell = tl_cell_int(value);
    const int64_t count =
        tl_db_number(t->records->db, c->sql, &cell, strchr(c->sql, '?') != NULL, 0);

    if (count > 0)
        add(t, c->topic, count, "%" PRId64 " %s", count, count == 1 ? c->one : c->several);
}

static void add_holds(struct status_notice *t)
{
    const int64_t stopped_s = tl_sender_number(t->records, "stopped");
    char text[512];

    tl_sender_text(t->records, "held", text, sizeof text);
    if (stopped_s != 0) {
        tl_moment_text(text, stopped_s, tl_local_offset_min(stopped_s));
        add(t, "stopped", -1, "Sending was stopped at %s.", text);
    } else if (text[0] != '\0') {
        add(t, "held", -1, "Messages are held: %s.", text);
    }
}

/* Refusals that hold no channel show until their recipient has got a message. */
static void add_faults(struct status_notice *t)
{
    const struct tl_cell since = tl_cell_int(tl_today() - TL_FAULT_RECENT_DAYS);
    struct tl_json *holds = tl_channel_holds(t->records);

    TL_EACH_ITEM (hold, holds) {
        const char *text = tl_json_get_str(hold, "text");

        add(t, "fault", -1,
            "%c%s. The hold ends when a trial message succeeds, or when you start sending again.",
            (toupper)((unsigned char)text[0]), text + 1);
    }
    tl_json_free(holds);
    TL_EACH_ROW (
        row, t->records->db,
        "SELECT count(DISTINCT address) AS recipients, cause, min(remedy) AS remedy FROM "
        "message_failure f WHERE ours = 1 AND spent = 0 AND day >= ? AND way NOT IN (SELECT way "
        "FROM channel_hold WHERE since_s <> 0) AND NOT EXISTS (SELECT 1 FROM message m WHERE "
        "m.address = f.address AND m.way = f.way AND m.day > f.day AND m.state = '" TL_SENT
        "') GROUP BY cause ORDER BY 1 DESC, 2 LIMIT " REASONS_MAX,
        &since, 1) {
        const int64_t count = tl_row_int(row, "recipients");

        add(t, "refused", count,
            "Messages to %" PRId64
            " %s failed for a fault on our side, and will be tried again: %.*s; %.*s.",
            count, count == 1 ? "recipient" : "recipients", (int)tl_row_bytes(row, "cause").len,
            (const char *)tl_row_bytes(row, "cause").ptr, (int)tl_row_bytes(row, "remedy").len,
            (const char *)tl_row_bytes(row, "remedy").ptr);
    }
}

/* tracking, count, day, how many are outdated */
static void add_batch(struct status_notice *t, const struct tl_db_row *row)
{
    const int64_t count = tl_row_int(row, "letters");
    const int64_t outdated = tl_row_int(row, "outdated");
    char name[TL_MESSAGE_TRACKING];

    TL_ROW_COPY(name, row, "tracking");
    if (outdated > 0) {
        add(t, "outdated", outdated,
            "Pull %" PRId64 " outdated %s from the batch %s before you mail it.", outdated,
            outdated == 1 ? "letter" : "letters", name);
        tl_json_set_str(t->last, "batch", name);
    }
    add(t, "letters", count, "The batch %s has %" PRId64 " %s to print and mail%s.", name, count,
        count == 1 ? "letter" : "letters",
        tl_row_int(row, "day") < tl_today() ? ", whose amounts and dates may be outdated" : "");
    tl_json_set_str(t->last, "batch", name);
}

static void add_waits(struct status_notice *t)
{
    /* The staff's own calls are on the work list.  A message that waits for its result has a row of
     * its own, and a manual export has none. */
    TL_EACH_ROW (row, t->records->db,
                 "SELECT reason, count(*) AS steps FROM message_wait w WHERE lasting = ? AND"
                 " code <> ? AND (code <> ? OR NOT EXISTS (SELECT 1 FROM message_case c JOIN"
                 " message m ON m.id = c.message WHERE c.case_id = w.case_id AND m.state <>"
                 " m.recorded)) GROUP BY reason ORDER BY 2 DESC, 1 LIMIT " REASONS_MAX,
                 TL_VALUES(t->needs_person, tl_reasons[TL_DELAY_STAFF_CALL].code,
                           tl_reasons[TL_DELAY_GONE_OUT].code)) {
        const int64_t count = tl_row_int(row, "steps");

        add(t, t->needs_person ? "skipped" : "waiting", count, "%" PRId64 " %s not sent: %.*s.",
            count, count == 1 ? "step was" : "steps were", (int)tl_row_bytes(row, "reason").len,
            (const char *)tl_row_bytes(row, "reason").ptr);
    }
}

/* Only counts, because the daily summary goes out by email. */
static void add_urgent(struct status_notice *t, const int64_t count[TL_INTENT_COUNT])
{
    int64_t urgent = 0;
    char kinds[500] = "";

    if (count[TL_INTENT_SELF_HARM] > 0)
        add(t, "safety", count[TL_INTENT_SELF_HARM],
            "Safety concern: %" PRId64 " %s of self-harm. Read %s now.", count[TL_INTENT_SELF_HARM],
            count[TL_INTENT_SELF_HARM] == 1 ? "reply may speak" : "replies may speak",
            count[TL_INTENT_SELF_HARM] == 1 ? "it" : "them");
    for (size_t i = TL_INTENT_SELF_HARM + 1; i < TL_INTENT_CONSEQUENCES; i++) {
        const size_t len = strlen(kinds);

        if (count[i] > 0)
            tl_shorten_more(kinds, sizeof kinds, "%s%s (%" PRId64 ")", len > 0 ? ", " : "",
                            tl_intent_names[i].title, count[i]);
        urgent += count[i];
    }
    if (urgent > 0)
        add(t, "protected", urgent, "Replies to read first: %s.", kinds);
}

static void add_deadlines(struct status_notice *t, struct tl_reply_counts counts)
{
    if (counts.overdue > 0)
        add(t, "overdue", counts.overdue, "%" PRId64 " %s past the deadline for an answer.",
            counts.overdue, counts.overdue == 1 ? "reply is" : "replies are");
    if (counts.due_today > 0)
        add(t, "due_today", counts.due_today, "%" PRId64 " %s an answer today.", counts.due_today,
            counts.due_today == 1 ? "reply needs" : "replies need");
}

/* A message that no step asks for has no row in `message_wait`. */
static void add_own_messages(struct status_notice *t)
{
    const int64_t count = tl_db_number(t->records->db,
                                       "SELECT count(*) FROM draft d WHERE d.kind = ? AND "
                                       "d.code IN (?, ?) AND" TL_DRAFT_PENDING,
                                       TL_VALUES(TL_DRAFT_OWN, tl_reasons[TL_DELAY_WORDS_OLD].code,
                                                 tl_reasons[TL_DELAY_UNAPPROVED].code),
                                       0);

    if (count > 0)
        add(t, "outbox", count, "%" PRId64 " %s in the outbox until a person looks again.", count,
            count == 1 ? "message waits" : "messages wait");
}

static void add_needs(struct status_notice *t)
{
    static const struct counted needs[] = {
        {"replies", "SELECT count(*) FROM inbound WHERE handled_s IS NULL AND customer <> ''",
         "reply waits for a person, and pauses that customer's reminders.",
         "replies wait for a person, and pause those customers' reminders."},
        {"replies", "SELECT count(*) FROM inbound WHERE handled_s IS NULL AND customer = ''",
         "reply matches no message that was sent, so reminders may go on until a person acts.",
         "replies match no message that was sent, so reminders may go on until a person acts."},
        {"unclear", UNCLEAR, "message may or may not have left.",
         "messages may or may not have left."},
        {"flagged", "SELECT count(*) FROM message WHERE day > ? AND detail LIKE '" TL_FLAGGED "%'",
         "message of the last 7 days was denied or flagged by the ledger.",
         "messages of the last 7 days were denied or flagged by the ledger."}};
    const struct tl_reply_counts replies = tl_replies_count(t->records);

    t->needs_person = true;
    add_urgent(t, replies.by_intent);
    add_holds(t);
    add_faults(t);
    for (size_t i = 0; i < TL_COUNT(needs); i++)
        add_count(t, &needs[i], tl_today() - RECENT_DAYS);
    add_deadlines(t, replies);
    add_own_messages(t);
    TL_EACH_ROW (row, t->records->db, BATCHES, NULL, 0)
        add_batch(t, row);
    add_waits(t);
    t->needs_person = false;
}

#define TODAY(way) "SELECT count(*) FROM message WHERE day = ? AND way = " #way " AND" TL_WENT_OUT
static_assert(TL_WAY_LETTERS == 0 && TL_WAY_EMAIL == 2 && TL_WAY_TEXTS == 3 && TL_WAY_VOICE == 4 &&
                  TL_WAY_PUSH == 5 && TL_WAY_SOCIAL == 7 && TL_INBOUND_OPT_OUT == 2,
              "the records store these numbers");

static void add_day(struct status_notice *t)
{
    static const struct counted today[] = {
        {"emails", TODAY(2), "email went out today.", "emails went out today."},
        {"texts", TODAY(3), "text went out today.", "texts went out today."},
        {"calls", TODAY(4), "call was made today.", "calls were made today."},
        {"push", TODAY(5), "push notification went out today.",
         "push notifications went out today."},
        {"whatsapp", TODAY(7), "WhatsApp message went out today.",
         "WhatsApp messages went out today."},
        {"letters_written", TODAY(0), "letter was written today.", "letters were written today."},
        {"tests", "SELECT count(*) FROM message WHERE day = ? AND state = 'test'",
         "message went to the test address today.", "messages went to the test address today."},
        {"altered",
         "SELECT count(*) FROM message WHERE day > ? - 7 AND detail LIKE '" TL_ALTERED "%'",
         "message of the last 7 days had a character or an attachment replaced or left out.",
         "messages of the last 7 days had a character or an attachment replaced or left out."},
        {"returned",
         "SELECT count(*) FROM message WHERE day > ? - 30 AND state IN ('bounced', 'undelivered')",
         "message of the last 30 days was not delivered.",
         "messages of the last 30 days were not delivered."}};
    static const struct counted opt_outs = {
        "opt_outs", "SELECT count(*) FROM inbound WHERE time_s > ? AND kind = " SQL_INBOUND_OPT_OUT,
        "opt-out came in the last 24 hours.", "opt-outs came in the last 24 hours."};
    static const struct counted unrecorded = {
        "unrecorded",
        "SELECT (SELECT count(*) FROM inbound WHERE recorded = 0) + (SELECT count(*) FROM message"
        " WHERE state <> recorded AND state IN ('sent', 'bounced', 'undelivered'))",
        "result is not on the ledger yet.", "results are not on the ledger yet."};

    for (size_t i = 0; i < TL_COUNT(today); i++)
        add_count(t, &today[i], tl_today());
    add_count(t, &opt_outs, tl_now_s() - 86400);
    add_count(t, &unrecorded, 0);
}

static void add_mode(struct status_notice *t)
{
    const int64_t pass_s = tl_sender_number(t->records, "pass");
    char when[TL_MOMENT_TEXT];
    char mode[16];

    tl_sender_text(t->records, "pass", mode, sizeof mode);
    tl_moment_text(when, pass_s, tl_local_offset_min(pass_s));
    if (pass_s == 0)
        add(t, "mode", -1, "The sender has not run yet.");
    else
        add(t, strcmp(mode, "list") == 0 ? "not_live" : "mode", -1, "%s The last pass was at %s.",
            strcmp(mode, "live") == 0   ? "Sending is live."
            : strcmp(mode, "test") == 0 ? "Everything goes to the test address."
                                        : "Sending is not live, so nothing goes out.",
            when);
}

enum tl_status tl_send_status(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct status_notice t = {.rows = NULL};
    enum tl_status status = tl_messages_open(ws, NULL, &t.records, why);

    if (status != TL_OK)
        return status;
    t.rows = tl_json_array();
    add_needs(&t);
    add_mode(&t);
    add_day(&t);
    add_waits(&t);
    status = tl_db_status(t.records->db, why);
    return tl_emit_if_ok(status, sink, &tl_send_status_shape, &t.rows, why);
}

/* ---- for programs ---- */

static void note_file(struct tl_records *records, const struct tl_json *row)
{
    struct tl_json *batch = tl_json_keep(row);

    tl_json_set_bool(batch, "has_file",
                     tl_db_number(records->db, "SELECT 1 FROM letter_file WHERE batch = ?",
                                  TL_VALUES(tl_json_get_chars(row, "batch")), 0) != 0);
    tl_json_free(batch);
}

static void set_named(struct tl_records *records, struct tl_json *state, const char *name,
                      const char *time_key, const char *text_key)
{
    const int64_t time_s = tl_sender_number(records, name);
    char text[512];

    tl_moment_text(text, time_s, tl_local_offset_min(time_s));
    if (time_key != NULL && time_s != 0)
        tl_json_set_str(state, time_key, text);
    tl_sender_text(records, name, text, sizeof text);
    if (text_key != NULL && text[0] != '\0')
        tl_json_set_str(state, text_key, text);
}

static void set_faults(struct tl_records *records, struct tl_json *state)
{
    struct tl_json *holds = tl_channel_holds(records);
    struct tl_json *texts = tl_json_array();

    TL_EACH_ITEM (hold, holds)
        tl_json_add(texts, tl_json_str(tl_json_get_str(hold, "text")));
    if (tl_json_count(texts) > 0)
        tl_json_set(state, "faults", tl_json_keep(texts));
    tl_json_free(texts);
    tl_json_free(holds);
}

enum tl_status tl_send_state(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *batches;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    *out = NULL;
    if (status != TL_OK)
        return status;
    *out = tl_json_object();
    batches = tl_json_array();
    set_named(records, *out, "pass", "pass_at", "mode");
    set_named(records, *out, "stopped", "paused_at", NULL);
    set_named(records, *out, "held", NULL, "held");
    set_faults(records, *out);
    tl_json_set_int(*out, "unclear", tl_db_number(records->db, UNCLEAR, NULL, 0, 0));
    TL_EACH_ROW (row, records->db, BATCHES, NULL, 0)
        tl_json_add(batches, TL_OBJECT(TL_BYTES("batch", tl_row_bytes(row, "tracking")),
                                       TL_INT("letters", tl_row_int(row, "letters")),
                                       TL_STR("day", TL_DATE((int32_t)tl_row_int(row, "day"))),
                                       TL_INT("outdated", tl_row_int(row, "outdated"))));
    TL_EACH_ITEM (item, batches)
        note_file(records, item);
    tl_json_set(*out, "batches", batches);
    status = tl_db_status(records->db, why);
    if (status != TL_OK) {
        tl_json_free(*out);
        *out = NULL;
    }
    return status;
}
