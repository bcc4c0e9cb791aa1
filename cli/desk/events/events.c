/* Turns pages of the feed into CloudEvents. */
#include "private.h"

#include "client/requests.h"
#include "records/labels.h"
#include "reporting/former.h"
#include "result/currency_codes.h"
#include "result/emit.h"
#include "workspace/follow.h"

#include <ctype.h>
#include <time.h>

#define TYPE_TEXT    80u
#define SOURCE       "urn:tallystick:"
#define SOURCE_BYTES 16u
/* A type of its own, or a receiver of payments alone would count a repeated one twice. */
#define NO_EFFECT "no_effect"

static const struct tl_column columns[] = {TL_COLUMN("specversion", "version", WORD),
                                           TL_COLUMN("id", "event", TEXT, .rank = 1),
                                           TL_COLUMN("type", "type", WORD, .rank = 2),
                                           TL_COLUMN("source", "ledger", TEXT),
                                           TL_COLUMN("time", "time", TIME, .rank = 3),
                                           TL_COLUMN("subject", "case", CASE),
                                           TL_COLUMN("data", "data", TREE),
                                           TL_COLUMN_END};
static const struct tl_shape tl_events_shape = {
    "events", "Events", {{.list = true, .columns = columns}}};

/* ---- types ---- */

static void type_write(char out[TYPE_TEXT], const char *name)
{
    TL_FORMAT_INTO(out, TYPE_TEXT, TL_EVENT_TYPE_PREFIX "%s", name != NULL ? name : "unknown");
    for (char *at = out; *at != '\0'; at++)
        *at = (char)tolower((unsigned char)*at);
}

bool tl_event_type_exists(const char *type)
{
    char known[TYPE_TEXT];

    for (size_t i = 0; tl_type_at(i) != NULL; i++) {
        type_write(known, tl_type_at(i)->name);
        if (strcmp(known, type) == 0)
            return true;
    }
    return strcmp(type, TL_EVENT_TYPE_PREFIX NO_EFFECT) == 0;
}

/* ---- one event ---- */

static void time_set(struct tl_json *event, const struct tl_json *leaf)
{
    int64_t time_ms = 0;
    struct tm utc = {0};
    char text[48];
    size_t len;

    (void)tl_json_number(tl_json_get(leaf, "recorded_ms"), &time_ms);
    (void)gmtime_r(&(time_t){(time_t)(time_ms / 1000)}, &utc);
    len = strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%S", &utc);
    TL_FORMAT_INTO(text + len, sizeof text - len, ".%03dZ", (int)(time_ms % 1000));
    tl_json_set_str(event, "time", text);
}

/* By case id.  A case that the member no longer has comes without its currency. */
static struct tl_json *currencies_of(const struct tl_json *cases)
{
    struct tl_json *currencies = tl_json_object();

    TL_EACH_ITEM (row, cases)
        tl_json_set_filled(currencies, tl_json_get_chars(row, "case"),
                           TL_CURRENCY(tl_json_get_int(row, "currency")));
    return currencies;
}

static struct tl_json *data_of(struct tl_workspace *ws, const struct tl_json *leaf,
                               const struct tl_json *currencies)
{
    const char *case_id = tl_json_get_chars(leaf, "case");
    struct tl_json *data = tl_json_object();
    struct tl_id id;

    tl_json_share(data, leaf,
                  "leaf height kind type case date at author ref rule citation inputs body");
    if (case_id != NULL && tl_unhex(id.b, sizeof id.b, case_id)) {
        TL_LABEL_OF (label, &ws->records, &id)
            if (label->number.len > 0)
                tl_json_set(data, "number", tl_json_text(label->number));
        tl_json_set(data, "currency", tl_json_keep(tl_json_get(currencies, case_id)));
    }
    return data;
}

static struct tl_json *event_of(const struct tl_workspace *ws, const struct tl_json *leaf,
                                struct tl_json *data)
{
    struct tl_json *event = tl_json_object();
    char source[sizeof SOURCE + 2u * SOURCE_BYTES] = SOURCE;
    char type[TYPE_TEXT];

    tl_hex(source + strlen(SOURCE), tl_bytes(ws->genesis.chain_id.b, SOURCE_BYTES));
    type_write(type,
               tl_json_get(data, NO_EFFECT) != NULL ? NO_EFFECT : tl_json_get_chars(leaf, "type"));
    TL_SET(event, TL_STR("specversion", "1.0"),
           TL_TREE("id", tl_json_keep(tl_json_get(leaf, "event"))), TL_STR("type", type),
           TL_STR("source", source));
    time_set(event, leaf);
    tl_json_set(event, "subject", tl_json_keep(tl_json_get(leaf, "case")));
    tl_json_set(event, "data", data);
    return event;
}

/* ---- a page ---- */

/* Opens the reporting database if a guest owns one of these cases, because only it knows whether
 * the debt was ever placed with the host.  Other members' events need no such database. */
static enum tl_status open_for_host(struct tl_workspace *ws, const struct tl_json *cases,
                                    struct tl_casebook **book, struct tl_why *why)
{
    TL_EACH_ITEM (row, cases)
        if (ws->guest == 0 && tl_begins_with(tl_json_get_str(row, "owner"), "guest_"))
            return tl_workspace_book(ws, book, why);
    return TL_OK;
}

/* The records first learn of placements and erasures, which decide the account numbers. */
static enum tl_status events_add(struct tl_workspace *ws, const struct tl_json *page,
                                 const struct tl_feed_position *end, struct tl_json *events,
                                 struct tl_why *why)
{
    const struct tl_json *leaves = tl_json_get(page, "leaves");
    struct tl_casebook *book = NULL;
    struct tl_json *currencies;
    struct tl_json *ahead;
    enum tl_status status;

    if (tl_json_count(leaves) == 0)
        return TL_OK;
    status = tl_workspace_learn(ws, why);
    if (status == TL_OK)
        status = open_for_host(ws, tl_json_get(page, "cases"), &book, why);
    if (status != TL_OK)
        return status;
    status = tl_cursor_failed(tl_effect_leaves(ws, leaves, *end, &ahead, why), why);
    currencies = currencies_of(tl_json_get(page, "cases"));
    for (size_t i = 0; status == TL_OK && i < tl_json_count(leaves); i++) {
        const struct tl_json *leaf = tl_json_at(leaves, i);
        const char *lacks = tl_effect_lacks(ahead, i);
        struct tl_json *data;

        if (book != NULL &&
            tl_db_number(book->db,
                         "SELECT count(*) FROM leaf l WHERE l.leaf = ? AND " TL_BOOK_ONLY_HOSTED,
                         TL_VALUES(tl_json_get_int(leaf, "leaf")), 0) > 0)
            continue;
        data = data_of(ws, leaf, currencies);
        if (lacks != NULL)
            tl_json_set_str(data, NO_EFFECT, lacks);
        tl_json_add(events, event_of(ws, leaf, data));
    }
    tl_json_free(currencies);
    tl_json_free(ahead);
    if (status == TL_OK && book != NULL)
        status = tl_db_status(book->db, why);
    return status == TL_OK ? tl_db_status(ws->records.db, why) : status;
}

enum tl_status tl_events_read(struct tl_workspace *ws, struct tl_event_cursor *cursor,
                              uint32_t limit, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_feed_request request = {.limit = limit != 0 ? limit : TL_EVENTS_DEFAULT};
    struct tl_feed_position position;
    struct tl_json *events;
    bool more = true;
    enum tl_status status;

    if (limit > TL_EVENTS_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "limit", "a page has at most %u events",
                            TL_EVENTS_MAX);
    status = tl_cursor_find(ws, cursor, false, &position, why);
    if (status != TL_OK)
        return status;
    events = tl_json_array();
    /* A host may get nothing of a whole page, and an empty answer must mean that none follow. */
    while (status == TL_OK && more && tl_json_count(events) == 0) {
        struct tl_sink *page = tl_sink_tree();

        status = tl_cursor_failed(tl_feed_read(ws, &request, &position, page, why), why);
        if (status == TL_OK) {
            more = tl_json_count(tl_json_get(tl_sink_tree_value(page), "leaves")) > 0;
            status = events_add(ws, tl_sink_tree_value(page), &position, events, why);
        }
        tl_sink_free(page);
    }
    if (status == TL_OK)
        status =
            tl_emit(sink, &tl_events_shape, (struct tl_json *const[]){tl_json_keep(events)}, why);
    if (status == TL_OK)
        *cursor = tl_cursor_at(&position);
    tl_json_free(events);
    return status;
}

/* ---- waiting ---- */

enum tl_status tl_events_wait(struct tl_workspace *ws, struct tl_events_watch *watch,
                              uint32_t wait_ms, bool *news, struct tl_why *why)
{
    const uint32_t most_ms = ws->config.timeout_ms / 2u;
    struct tl_feed_query query = {.from = UINT64_MAX, .limit = 1};
    struct tl_feed_page page;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (watch->known) {
        query.from = watch->next;
        query.wait_ms = wait_ms < most_ms ? wait_ms : most_ms;
    }
    if (status == TL_OK)
        status = tl_ask_feed(ws->client, &query, &page, why);
    /* A log that ends before `from` is that of a first call, or of a restored node. */
    *news = status == TL_OK && (page.leaves.count > 0 || page.log_size < query.from);
    watch->known = status == TL_OK;
    if (status == TL_OK)
        watch->next = *news ? page.log_size : page.next;
    return status;
}
