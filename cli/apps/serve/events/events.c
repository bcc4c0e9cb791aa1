/* Answers GET /v1/events, as HTTP Feeds defines it. */
#include "events.h"

#include "private.h"

#include "base/mem.h"
#include "call/say.h"

#include "tl/clock.h"

#include <stdatomic.h>

#define WAIT_MAX_MS 60000
#define TYPES_MAX   8
#define TYPE_MAX    48
#define LOOK_MS     1000u /* how soon a client that has left frees its place */

struct tl_followers {
    struct tl_watch *watch;
    struct tl_senders *senders;
    atomic_uint waiting;
    uint32_t waiting_max;
};

/* ---- the threads ---- */

static void log_message(void *host, const struct tl_message *message)
{
    (void)host;
    if (message->warning)
        tl_warning("%s", message->text);
    else
        tl_note("%s", message->text);
}

struct tl_followers *tl_followers_new(const struct tl_workspace_config *config,
                                      const struct tl_serve_settings *settings)
{
    struct tl_followers *followers = tl_mem_new(1, sizeof *followers);

    followers->waiting_max = settings->http.connections / 2u;
    followers->watch = tl_watch_new(config);
    return followers;
}

void tl_followers_send(struct tl_followers *followers, const struct tl_workspace_config *config,
                       const struct tl_webhook_list *webhooks)
{
    struct tl_workspace_config logging = *config;

    logging.listener = (struct tl_listener){.message = log_message};
    followers->senders =
        tl_senders_new(&logging, followers->watch, webhooks->item, webhooks->count);
}

void tl_followers_stop(struct tl_followers *followers)
{
    if (followers != NULL)
        tl_watch_stop(followers->watch);
}

void tl_followers_free(struct tl_followers *followers)
{
    if (followers == NULL)
        return;
    tl_watch_stop(followers->watch);
    if (followers->senders != NULL)
        tl_senders_free(followers->senders);
    tl_watch_free(followers->watch);
    tl_mem_free(followers);
}

uint32_t tl_followers_waiting(struct tl_followers *followers)
{
    return atomic_load(&followers->waiting);
}

/* ---- a request ---- */

static const struct tl_param type_param = TL_PARAM("type", "", TEXT, .max = TYPE_MAX);
static const struct tl_param params[] = {
    TL_PARAM("lastEventId",
             "the last event that you processed, or `now` for the end; default: the beginning",
             TEXT, .may_be_empty = true),
    TL_PARAM("timeout", "milliseconds to wait if nothing is new; default: 0", NUMBER,
             .max = WAIT_MAX_MS),
    TL_PARAM("limit", "the most events in the reply; default: 100", NUMBER, .min = 1,
             .max = TL_EVENTS_MAX),
    TL_PARAM("type", "only events of these types, such as tallystick.payment", LIST,
             .element = &type_param, .max = TYPES_MAX),
    TL_PARAM_END};

const struct tl_operation tl_op_events = {
    .name = "list_events",
    .summary = "Get the events after one, or wait for them",
    .about = "An HTTP Feed of the member's records, oldest first. An empty list means that nothing "
             "is new. The Link header has the next request.",
    .params = params,
    .needs = TL_MAY_READ,
    .media = "application/cloudevents-batch+json"};

struct event_query {
    struct tl_api_request *r;
    struct tl_event_cursor cursor;
    const struct tl_json *types; /* NULL: all */
    int64_t limit;
    int64_t timeout_ms;
    uint64_t count; /* of the watch, before the last read */
    struct tl_json *events;
};

static bool fail(struct tl_api_request *r, enum tl_status status, struct tl_why *why)
{
    struct tl_json *problem;

    why->field = why->field != NULL && strcmp(why->field, "event") == 0 ? "lastEventId" : NULL;
    if (status != TL_ERR_FORK)
        return tl_api_fail(r, status, why);
    problem = tl_problem_new(TL_PROBLEM_OTHER_HISTORY, why->text);
    tl_json_set_str(problem, "field", "lastEventId");
    tl_api_send_problem(r, problem);
    return false;
}

/* It holds a workspace only this long.  Here and below, false means that it has answered. */
static bool read_page(struct event_query *a, uint32_t limit)
{
    struct tl_why why = {0};
    struct tl_lease *lease;
    struct tl_sink *sink;
    enum tl_status status = tl_pool_take(a->r->pool, NULL, &lease, &why);

    if (status != TL_OK)
        return fail(a->r, status, &why);
    sink = tl_sink_tree();
    a->count = tl_watch_count(a->r->api->followers->watch);
    status = tl_events_read(lease->ws, &a->cursor, limit, sink, &why);
    tl_pool_give_back(lease);
    tl_json_free(a->events);
    a->events = tl_json_keep(tl_sink_tree_value(sink));
    tl_sink_free(sink);
    return status == TL_OK || fail(a->r, status, &why);
}

/* Keeps the events of the wanted types.  If they pass the limit, the cursor goes back to the last
 * one that fits. */
static void keep_wanted(struct event_query *a)
{
    struct tl_json *wanted = tl_json_array();

    TL_EACH_ITEM (event, a->events) {
        bool is_wanted = false;

        TL_EACH_ITEM (type, a->types)
            is_wanted = is_wanted || tl_json_has_str(event, "type", tl_json_chars(type));
        if (!is_wanted)
            continue;
        tl_json_add(wanted, tl_json_keep(event));
        if (tl_json_count(wanted) == (size_t)a->limit) {
            TL_COPY(a->cursor.text, tl_json_get_str(event, "id"));
            break;
        }
    }
    tl_json_free(a->events);
    a->events = wanted;
}

/* An empty list must mean that nothing is new, so a filter reads on until it finds an event or the
 * end. */
static bool read_once(struct event_query *a)
{
    struct tl_watch *watch = a->r->api->followers->watch;

    if (a->types == NULL)
        return read_page(a, (uint32_t)a->limit);
    for (;;) {
        if (!read_page(a, TL_EVENTS_MAX))
            return false;
        if (tl_json_count(a->events) == 0)
            return true;
        keep_wanted(a);
        if (tl_json_count(a->events) > 0 || a->r->ask->has_left(a->r->ask))
            return true;
        if (tl_watch_is_stopped(watch))
            return tl_api_refuse(a->r, TL_PROBLEM_UNAVAILABLE, "the server is stopping");
    }
}

/* A token can be revoked while its request waits. */
static bool wait_for_events(struct event_query *a, uint64_t until_ms)
{
    struct tl_watch *watch = a->r->api->followers->watch;

    while (tl_json_count(a->events) == 0) {
        const uint64_t now_ms = tl_clock_mono_ms();
        const uint64_t left_ms = until_ms > now_ms ? until_ms - now_ms : 0;

        if (left_ms == 0 || tl_watch_is_stopped(watch) || a->r->ask->has_left(a->r->ask))
            break;
        if (tl_watch_wait(watch, a->count, left_ms < LOOK_MS ? (uint32_t)left_ms : LOOK_MS) &&
            (!tl_api_token_is_valid(a->r) || !read_once(a)))
            return false;
    }
    return true;
}

static bool wait_in_place(struct event_query *a, uint64_t until_ms)
{
    struct tl_followers *followers = a->r->api->followers;
    const bool go_on =
        atomic_fetch_add(&followers->waiting, 1) < followers->waiting_max
            ? wait_for_events(a, until_ms)
            : tl_api_refuse(a->r, TL_PROBLEM_RATE, "%u requests are waiting for events already",
                            followers->waiting_max);

    (void)atomic_fetch_sub(&followers->waiting, 1);
    return go_on;
}

static void answer(const struct event_query *a)
{
    char *text = tl_json_dump(a->events);
    const size_t len = strlen(text);
    char types[sizeof "&type=" + TYPES_MAX * (TYPE_MAX + 1u)] = "";

    TL_EACH_ITEM (type, a->types)
        TL_FORMAT_INTO(types + strlen(types), sizeof types - strlen(types), "%s%s",
                       types[0] == '\0' ? "&type=" : ",", tl_json_chars(type));
    text[len] = '\n'; /* for a terminal */
    tl_api_send(a->r, 200, tl_op_events.media, text, len + 1u);
    tl_api_header(a->r, "Link",
                  "</v1/events?lastEventId=%s&timeout=%" PRId64 "&limit=%" PRId64
                  "%s>; rel=\"next\"",
                  a->cursor.text, a->timeout_ms, a->limit, types);
}

void tl_events_handle(struct tl_api_request *r)
{
    const uint64_t began_ms = tl_clock_mono_ms();
    struct event_query a = {
        .r = r, .types = tl_json_get(r->args, "type"), .limit = TL_EVENTS_DEFAULT};
    struct tl_why why = {0};
    const enum tl_status status =
        tl_event_cursor_read(&a.cursor, tl_json_get_chars(r->args, "lastEventId"), &why);
    bool go_on;

    TL_EACH_ITEM (type, a.types)
        if (!tl_event_type_exists(tl_json_chars(type))) {
            (void)tl_api_fail(
                r,
                tl_why_field(&why, TL_ERR_USAGE, "type",
                             "'%s' is not a type of event, such as tallystick.payment",
                             tl_json_chars(type)),
                &why);
            return;
        }
    (void)tl_json_number(tl_json_get(r->args, "limit"), &a.limit);
    (void)tl_json_number(tl_json_get(r->args, "timeout"), &a.timeout_ms);
    go_on = status == TL_OK ? read_once(&a) : fail(r, status, &why);
    if (go_on && a.timeout_ms > 0 && tl_json_count(a.events) == 0)
        go_on = wait_in_place(&a, began_ms + (uint64_t)a.timeout_ms);
    if (go_on)
        answer(&a);
    tl_json_free(a.events);
}
