/* Reads cursors, and finds them in the node's history.
 *
 * An event's id is RECORD-HASH.  A place between events is at-RECORD-HEIGHT-HASH, with the block
 * in whose history that record number counts. */
#include "private.h"

#include "client/history.h"
#include "workspace/inside.h"

#define PLACE      "at-"
#define DIGITS_MAX 18u

/* Reads a number and the dash after it, and returns what follows.  NULL: it is missing. */
static const char *number_read(const char *text, uint64_t *out)
{
    const size_t digits = text != NULL ? strspn(text, "0123456789") : 0;

    if (digits == 0 || digits > DIGITS_MAX || text[digits] != '-' || (digits > 1 && text[0] == '0'))
        return NULL;
    *out = strtoull(text, NULL, 10);
    return text + digits + 1;
}

static bool is_hex(const char *text, size_t bytes)
{
    return text != NULL && strlen(text) == 2u * bytes &&
           strspn(text, "0123456789abcdef") == 2u * bytes;
}

static bool id_read(const char *text, uint64_t *record)
{
    return is_hex(number_read(text, record), TL_FEED_EVENT_BYTES);
}

static bool place_read(const char *text, struct tl_feed_position *position)
{
    uint64_t height = 0;
    const char *hash;

    if (strncmp(text, PLACE, strlen(PLACE)) != 0)
        return false;
    hash = number_read(number_read(text + strlen(PLACE), &position->next), &height);
    if (!is_hex(hash, TL_HASH_BYTES))
        return false;
    TL_FORMAT(position->block, "%" PRIu64 ":%.64s", height, hash);
    return true;
}

enum tl_status tl_event_cursor_read(struct tl_event_cursor *cursor, const char *text,
                                    struct tl_why *why)
{
    struct tl_feed_position position;

    if (text == NULL || strcmp(text, "null") == 0 || strcmp(text, "beginning") == 0)
        text = "";
    if (strlen(text) >= sizeof cursor->text ||
        (text[0] != '\0' && strcmp(text, TL_EVENTS_NOW) != 0 && !id_read(text, &position.next) &&
         !place_read(text, &position)))
        return tl_why_field(why, TL_ERR_USAGE, "event",
                            "that is not the id of an event; give the whole id, such as "
                            "412-9f2c41d07be3a658, or 'beginning', or 'now'");
    TL_COPY(cursor->text, text);
    return TL_OK;
}

struct tl_event_cursor tl_cursor_at(const struct tl_feed_position *position)
{
    struct tl_event_cursor cursor;
    char *colon;

    TL_FORMAT(cursor.text, PLACE "%" PRIu64 "-%s", position->next, position->block);
    colon = strchr(cursor.text, ':');
    if (colon != NULL)
        *colon = '-';
    return cursor;
}

enum tl_status tl_cursor_failed(enum tl_status status, struct tl_why *why)
{
    if (status != TL_ERR_ROLLBACK && status != TL_ERR_FORK)
        return status;
    return tl_why_field(why, TL_ERR_FORK, "event",
                        "the ledger does not have that event or position, as after a restore of an "
                        "older backup; go back to an earlier event, or to the beginning");
}

static enum tl_status find_end(struct tl_client *client, struct tl_feed_position *position,
                               struct tl_why *why)
{
    struct tl_history node;
    const enum tl_status status = tl_history_find(client, &(struct tl_block_mark){0}, &node, why);
    int len;

    if (status != TL_OK)
        return status;
    position->next = node.log_size;
    len = snprintf(position->block, sizeof position->block, "%" PRIu64 ":", node.tip.height);
    tl_hex(position->block + len, tl_bytes(node.tip.hash.b, TL_HASH_BYTES));
    return TL_OK;
}

/* A record past the node's end was lost in a restore, unless the node is behind the others. */
static enum tl_status reach(struct tl_client *client, uint64_t record, struct tl_why *why)
{
    struct tl_history node;
    enum tl_status status = tl_history_find(client, &(struct tl_block_mark){0}, &node, why);

    if (status == TL_OK && record >= node.log_size)
        status = tl_history_find(client, &(struct tl_block_mark){.height = UINT64_MAX}, &node, why);
    if (status != TL_OK || record < node.log_size)
        return status;
    if (node.is == TL_HISTORY_LOST)
        return TL_ERR_ROLLBACK;
    return tl_why_set(why, TL_ERR_STALE,
                      "this node does not have record %" PRIu64
                      " yet: it is behind, or an older backup was restored",
                      record);
}

/* `position->next` is the event's record. */
static enum tl_status find_event(struct tl_workspace *ws, const char *id,
                                 struct tl_feed_position *position, struct tl_why *why)
{
    const uint64_t record = position->next;
    struct tl_sink *page = tl_sink_tree();
    enum tl_status status = reach(ws->client, record, why);

    if (status == TL_OK)
        status = tl_feed_read(ws, &(struct tl_feed_request){.limit = 1}, position, page, why);
    if (status == TL_OK) {
        const struct tl_json *row = tl_json_at(tl_json_get(tl_sink_tree_value(page), "leaves"), 0);
        const char *found = tl_json_get_chars(row, "event");

        status = found != NULL && strcmp(found, id) == 0 ? TL_OK : TL_ERR_FORK;
    }
    tl_sink_free(page);
    position->next = record;
    return tl_cursor_failed(status, why);
}

enum tl_status tl_cursor_find(struct tl_workspace *ws, const struct tl_event_cursor *cursor,
                              bool before, struct tl_feed_position *position, struct tl_why *why)
{
    struct tl_event_cursor checked = {""};
    enum tl_status status = tl_event_cursor_read(&checked, cursor->text, why);

    *position = (struct tl_feed_position){0};
    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status != TL_OK || checked.text[0] == '\0' || place_read(checked.text, position))
        return status;
    if (!id_read(checked.text, &position->next))
        return find_end(ws->client, position, why);
    status = find_event(ws, checked.text, position, why);
    position->next += before ? 0 : 1;
    return status;
}
