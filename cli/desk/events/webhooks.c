/* Shows webhooks to staff, and moves one to another event. */

#include "private.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/tell.h"
#include "records/restores.h"
#include "records/webhooks.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include <ctype.h>

static const struct tl_column columns[] = {
    TL_COLUMN("name", "webhook", TEXT, .rank = 1),
    TL_COLUMN("state", "state", WORD, .rank = 2),
    TL_COLUMN("delivered", "sent", NUMBER, .rank = 4),
    TL_COLUMN("last_event", "last event", TEXT, .rank = 3),
    TL_COLUMN("last_delivered", "sent at", TIME, .rank = 6),
    TL_COLUMN("waiting_since", "waiting since", TIME, .in = TL_IN_DATA),
    TL_COLUMN("failing_since", "failing since", TIME, .in = TL_IN_DATA),
    TL_COLUMN("next_attempt", "next attempt", TIME, .rank = 5, .sparse = true),
    TL_COLUMN("problem", "problem", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_shape tl_webhooks_shape = {
    "webhooks",
    "Webhooks",
    {{.list = true, .empty = "No server has run a webhook yet.", .columns = columns}}};

static void time_set(struct tl_json *shown, const char *key, int64_t time_s)
{
    char text[TL_MOMENT_TEXT];

    tl_moment_text(text, time_s, 0);
    if (time_s != 0)
        tl_json_set_str(shown, key, text);
}

static const char *state_of(const struct tl_webhook_row *row)
{
    if (!tl_webhook_row_is_active(row))
        return "inactive";
    if (row->stopped)
        return "stopped";
    return row->failing_s != 0 ? "failing" : "ok";
}

static struct tl_json *show(const struct tl_webhook_row *row)
{
    struct tl_json *shown = TL_OBJECT(TL_STR("name", row->name), TL_STR("state", state_of(row)),
                                      TL_INT("delivered", row->delivered));

    if (isdigit((unsigned char)row->anchor.text[0]))
        tl_json_set_str(shown, "last_event", row->anchor.text);
    time_set(shown, "last_delivered", row->delivered_s);
    time_set(shown, "waiting_since", row->waiting_s);
    time_set(shown, "failing_since", row->failing_s);
    time_set(shown, "next_attempt", row->stopped ? 0 : row->due_ms / 1000);
    tl_json_set_filled(shown, "problem", row->problem);
    return shown;
}

enum tl_status tl_webhooks_list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_webhook_rows rows;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    rows = tl_webhook_rows(records);
    status = tl_db_status(records->db, why);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_webhooks_shape, why);
    for (size_t i = 0; status == TL_OK && i < rows.count; i++)
        status = tl_emit_row(sink, 0, show(&rows.item[i]), why);
    if (status == TL_OK)
        status = tl_emit_end(sink, why);
    for (size_t i = 0; status == TL_OK && i < rows.count; i++)
        if (rows.item[i].problem[0] != '\0')
            tl_inform(tl_workspace_listener(ws), rows.item[i].stopped ? "stopped" : NULL, "%s: %s",
                      rows.item[i].name, rows.item[i].problem);
    tl_mem_free(rows.item);
    return status;
}

static enum tl_status start_find(struct tl_workspace *ws, const char *from,
                                 struct tl_event_cursor *start, struct tl_why *why)
{
    struct tl_feed_position position;
    enum tl_status status = tl_event_cursor_read(start, from, why);

    if (status == TL_OK && from[0] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "event", "the event to start with is empty");
    if (status == TL_OK)
        status = tl_cursor_find(ws, start, true, &position, why);
    if (status == TL_OK && start->text[0] != '\0')
        *start = tl_cursor_at(&position);
    return status;
}

/* The row stays busy if it is, so that no request begins while another is under way. */
static enum tl_status move(struct tl_records *records, const char *name,
                           const struct tl_event_cursor *start, struct tl_webhook_row *row,
                           struct tl_why *why)
{
    enum tl_status status;

    tl_webhook_row_read(records, name, row);
    status = tl_db_status(records->db, why);
    if (status != TL_OK)
        return status;
    if (row->version == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "name", "no server has run a webhook '%s'",
                            name);
    if (start != NULL) {
        row->position = row->anchor = *start;
        row->waiting_s = 0;
    }
    row->stopped = false;
    row->restores = tl_restores_count(records);
    row->failures = row->due_ms = row->failing_s = 0;
    row->problem[0] = '\0';
    return tl_webhook_row_write(records, row, why);
}

enum tl_status tl_webhook_replay(struct tl_workspace *ws, const struct tl_replay_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_event_cursor start;
    struct tl_records *records;
    struct tl_webhook_row row;
    enum tl_status status =
        request->from != NULL ? start_find(ws, request->from, &start, why) : TL_OK;

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status != TL_OK)
        return status;
    do
        status = move(records, request->name, request->from != NULL ? &start : NULL, &row, why);
    while (status == TL_ERR_CONFLICT && tl_db_status(records->db, NULL) == TL_OK);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_webhooks_shape, why);
    if (status == TL_OK)
        status = tl_emit_row(sink, 0, show(&row), why);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}
