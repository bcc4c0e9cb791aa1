/* Delivers a webhook's events, one after another.
 *
 * A program takes its turn by marking the row busy, and writes the row at least every second until
 * it is done.  A busy row that does not change was left by a crash, and anyone may take it.  Each
 * program measures that with its own clock.  One whose write fails has lost its turn, and stops. */
#include "private.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/tell.h"
#include "http/http_client.h"
#include "records/restores.h"
#include "records/webhooks.h"
#include "workspace/inside.h"
#include "workspace/outgoing_guard.h"

#include "tl/clock.h"

#define BEAT_MS        1000u
#define ABANDONED_MS   8000u
#define IDLE_READ_MS   60000u /* moves the position past others' records, before they are pruned */
#define SEEN_S         60
#define PAUSE_FIRST_MS 1000
#define PAUSE_MAX_MS   600000
#define ASKED_MAX_MS   3600000 /* of a Retry-After */
#define GONE           410

struct step {
    struct tl_workspace *ws;
    const struct tl_webhook *hook;
    struct tl_records *records;
    struct tl_webhook_row row;
    uint64_t written_ms;
    enum tl_status status; /* of the writes; TL_ERR_CONFLICT: it is another program's turn */
    struct tl_why *why;
};

static int64_t now_ms(void)
{
    return (int64_t)tl_clock_wall_ms();
}

static bool store(struct step *s)
{
    if (s->status == TL_OK)
        s->status = tl_webhook_row_write(s->records, &s->row, s->why);
    s->written_ms = tl_clock_mono_ms();
    return s->status == TL_OK;
}

/* ---- outcomes ---- */

static void note_problem(struct step *s, const char *text)
{
    if (strcmp(s->row.problem, text) != 0)
        tl_warn(tl_workspace_listener(s->ws), NULL, "webhook '%s' %s: %s", s->hook->name,
                s->row.stopped ? "is stopped" : "fails, and will try again", text);
    TL_SHORTEN(s->row.problem, "%s", text);
    if (s->row.failing_s == 0)
        s->row.failing_s = now_ms() / 1000;
}

static void note_well(struct step *s)
{
    if (s->row.failing_s != 0)
        tl_inform(tl_workspace_listener(s->ws), NULL, "webhook '%s' works again", s->hook->name);
    s->row.failures = s->row.due_ms = s->row.failing_s = 0;
    s->row.problem[0] = '\0';
}

/* Doubles with each failure.  Up to a quarter more keeps senders from returning together. */
static int64_t pause_ms(int64_t failures, uint32_t retry_after_s)
{
    const int64_t asked_ms = (int64_t)retry_after_s * 1000;
    int64_t pause = (int64_t)PAUSE_FIRST_MS << (failures < 16 ? failures : 16);
    uint8_t jitter;

    tl_random(&jitter, sizeof jitter);
    pause += pause * jitter / 1024;
    pause = pause < PAUSE_MAX_MS ? pause : PAUSE_MAX_MS;
    if (asked_ms > pause)
        return asked_ms < ASKED_MAX_MS ? asked_ms : ASKED_MAX_MS;
    return pause;
}

static void note_refusal(struct step *s, const struct tl_http_response *response,
                         struct tl_why *cause)
{
    if (response->code >= 300)
        (void)tl_why_set(cause, TL_ERR_REFUSED, "the receiver answered %u%s", response->code,
                         response->code < 400 ? ", a redirect; set the new URL" : "");
    s->row.stopped = response->code == GONE;
    s->row.due_ms = now_ms() + pause_ms(s->row.failures++, response->retry_after_s);
    note_problem(s, cause->text);
}

/* ---- one event ---- */

static bool keep_turn(void *host)
{
    struct step *s = host;

    if (tl_clock_mono_ms() - s->written_ms >= BEAT_MS)
        (void)store(s);
    return s->status == TL_OK && s->hook->go_on(s->hook->host);
}

/* Standard Webhooks calls the time `timestamp`. */
static char *body_new(const struct tl_json *event)
{
    struct tl_json *payload = tl_json_object();
    char *body;

    tl_json_merge(payload, event);
    tl_json_set_str(payload, "timestamp", tl_json_get_chars(event, "time"));
    body = tl_json_dump(payload);
    tl_json_free(payload);
    return body;
}

/* The status line decides, whatever becomes of the response's body. */
static bool post(struct step *s, const struct tl_json *event)
{
    char *body = body_new(event);
    const struct tl_webhook_headers signed_by = tl_webhook_sign(
        s->hook->secret, tl_json_get_chars(event, "id"), now_ms() / 1000, tl_bytes_str(body));
    const char *const headers[] = {signed_by.id,
                                   signed_by.timestamp,
                                   signed_by.signature,
                                   "Content-Type: application/json",
                                   "User-Agent: Tallystick",
                                   NULL};
    const struct tl_http_request request = {.url = s->hook->url,
                                            .body = tl_bytes_str(body),
                                            .headers = headers,
                                            .ca_file = s->hook->ca_file,
                                            .timeout_ms = TL_WEBHOOK_TIMEOUT_MS,
                                            .go_on = keep_turn,
                                            .host = s};
    uint8_t room[4096];
    struct tl_http_response response = {.body = tl_buf(room, sizeof room)};
    struct tl_why cause = {0};

    if (tl_http_send(&request, &response, &cause) == TL_OK)
        (void)tl_why_set(&cause, TL_ERR_ENCODING, "the receiver answered %u", response.code);
    tl_mem_free(body);
    if (response.code >= 200 && response.code < 300)
        return true;
    if (keep_turn(s))
        note_refusal(s, &response, &cause);
    return false;
}

/* ---- a page ---- */

static bool is_wanted(const struct tl_webhook *hook, const struct tl_json *event)
{
    TL_EACH_ITEM (type, hook->types)
        if (strcmp(tl_json_chars(type), tl_json_get_chars(event, "type")) == 0)
            return true;
    return hook->types == NULL;
}

static int64_t recorded_s(const struct tl_json *event)
{
    struct tl_moment moment = {0};
    char text[TL_MOMENT_TEXT];

    TL_FORMAT(text, "%.19sZ", tl_json_get_chars(event, "time"));
    return tl_moment_read(tl_bytes_str(text), &moment) == TL_OK ? moment.time_s : 0;
}

/* The write before each request also stores the success of the one before.  False: an event is
 * still to be sent. */
static bool post_all(struct step *s, const struct tl_json *events)
{
    TL_EACH_ITEM (event, events) {
        if (!is_wanted(s->hook, event))
            continue;
        s->row.busy = true;
        s->row.waiting_s = recorded_s(event);
        if (!s->hook->go_on(s->hook->host) || !store(s) || !post(s, event))
            return false;
        TL_COPY(s->row.position.text, tl_json_get_chars(event, "id"));
        s->row.anchor = s->row.position;
        s->row.delivered++;
        s->row.delivered_s = now_ms() / 1000;
        note_well(s);
    }
    return true;
}

/* A webhook goes on after a restore that kept all it has sent. */
static enum tl_status page_read(struct step *s, struct tl_event_cursor *end, struct tl_sink *page,
                                struct tl_why *cause)
{
    enum tl_status status;

    *end = s->row.position;
    status = tl_events_read(s->ws, end, 0, page, cause);
    if (status != TL_ERR_FORK && status != TL_ERR_STALE)
        return status;
    *cause = (struct tl_why){0};
    *end = s->row.anchor;
    return tl_events_read(s->ws, end, 0, page, cause);
}

static void note_unread(struct step *s, enum tl_status status, const struct tl_why *cause)
{
    const char *text = cause->text[0] != '\0' ? cause->text : tl_status_text(status);

    s->row.stopped = status == TL_ERR_FORK || status == TL_ERR_PRUNED;
    if (status == TL_ERR_FORK)
        text = "the ledger lost the last event that was sent, as after a restore; correct the "
               "receiver's data, and choose the event to go on with";
    note_problem(s, text);
}

static bool differs(const struct tl_webhook_row *a, const struct tl_webhook_row *b)
{
    return a->version != b->version || a->busy || a->stopped != b->stopped ||
           a->failing_s != b->failing_s || a->waiting_s != b->waiting_s ||
           strcmp(a->problem, b->problem) != 0 || strcmp(a->position.text, b->position.text) != 0;
}

static void page_deliver(struct step *s, struct tl_webhook_run *run)
{
    const struct tl_webhook_row before = s->row;
    struct tl_sink *page = tl_sink_tree();
    struct tl_event_cursor end;
    struct tl_why cause = {0};
    const enum tl_status status = page_read(s, &end, page, &cause);
    const struct tl_json *events = tl_sink_tree_value(page);

    run->news = run->level = false;
    run->read_ms = tl_clock_mono_ms();
    tl_db_reset(s->records->db);
    if (status != TL_OK) {
        note_unread(s, status, &cause);
    } else if (post_all(s, events)) {
        s->row.position = end;
        s->row.waiting_s = 0;
        note_well(s);
        run->again = tl_json_count(events) > 0;
        run->level = !run->again;
    }
    s->row.busy = false;
    if (differs(&before, &s->row) && store(s))
        run->version = s->row.version;
    tl_sink_free(page);
}

/* ---- a step ---- */

/* Records from a backup do not know what was sent after it, nor whether the ledger still has it. */
static bool stop_if_restored(struct step *s)
{
    if (tl_restores_count(s->records) == s->row.restores)
        return false;
    s->row.stopped = true;
    s->row.busy = false;
    note_problem(s, "the member's records were restored, so the receiver may have events that the "
                    "ledger has lost; compare them before you resume");
    (void)store(s);
    return true;
}

static bool is_due(const struct tl_webhook_row *row, struct tl_webhook_run *run)
{
    const uint64_t mono_ms = tl_clock_mono_ms();
    const int64_t left_ms = row->due_ms - now_ms();

    if (row->version != run->version) {
        run->version = row->version;
        run->version_ms = mono_ms;
        run->level = false;
    }
    /* A longer pause than any that is set comes from a clock that was wrong. */
    if (row->stopped || (left_ms > 0 && left_ms <= ASKED_MAX_MS))
        return false;
    if (row->busy)
        return mono_ms - run->version_ms >= ABANDONED_MS;
    return run->news || !run->level || mono_ms - run->read_ms >= IDLE_READ_MS;
}

static enum tl_status row_add(struct step *s)
{
    struct tl_feed_position position;
    struct tl_event_cursor start = s->hook->start;
    enum tl_status status = tl_cursor_find(s->ws, &start, true, &position, s->why);

    if (status != TL_OK)
        return status;
    if (start.text[0] != '\0')
        start = tl_cursor_at(&position);
    tl_webhook_row_add(s->records, s->hook->name, &start, tl_restores_count(s->records));
    tl_webhook_row_read(s->records, s->hook->name, &s->row);
    return TL_OK;
}

static enum tl_status row_open(struct step *s)
{
    enum tl_status status = s->ws->client == NULL ? tl_workspace_connect(s->ws, s->why) : TL_OK;

    if (status == TL_OK)
        status = tl_workspace_records_examine(s->ws, s->why);
    if (status == TL_OK)
        status = tl_workspace_records(s->ws, &s->records, s->why);
    if (status != TL_OK)
        return status;
    tl_webhook_row_read(s->records, s->hook->name, &s->row);
    status = tl_db_status(s->records->db, s->why);
    if (status == TL_OK && s->row.version == 0)
        status = row_add(s);
    if (status == TL_OK && now_ms() / 1000 - s->row.seen_s >= SEEN_S)
        tl_webhook_row_seen(s->records, s->hook->name);
    return status == TL_OK ? tl_db_status(s->records->db, s->why) : status;
}

enum tl_status tl_webhook_begin(struct tl_workspace *ws, const struct tl_webhook *hook,
                                struct tl_why *why)
{
    return row_open(&(struct step){.ws = ws, .hook = hook, .why = why});
}

enum tl_status tl_webhook_step(struct tl_workspace *ws, const struct tl_webhook *hook,
                               struct tl_webhook_run *run, struct tl_why *why)
{
    struct step s = {.ws = ws, .hook = hook, .why = why};

    run->again = false;
    s.status = row_open(&s);
    if (s.status == TL_OK && is_due(&s.row, run) && !stop_if_restored(&s))
        page_deliver(&s, run);
    run->level = run->level && s.status == TL_OK;
    return s.status == TL_ERR_CONFLICT ? TL_OK : s.status;
}
