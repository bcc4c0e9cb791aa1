/* Reads one page of the feed, and checks that the ledger's history is still the one followed. */
#include "private.h"

#include "base/moment.h"
#include "base/tell.h"
#include "client/for_guest.h"
#include "client/history.h"
#include "client/names.h"
#include "client/requests.h"
#include "result/emit.h"
#include "show/show.h"
#include "workspace/inside.h"

#include "tl/feed.h"
#include "tl/hash.h"

/* Of the time a client waits for an answer, the part in which a node may wait for leaves. */
#define WAIT_PART     2u
#define LIMIT_DEFAULT 1000u

static const struct tl_column leaf_columns[] = {TL_COLUMN("leaf", "record", LEAF, .rank = 4),
                                                TL_COLUMN("date", "date", DATE, .rank = 5),
                                                TL_COLUMN("case", "case", CASE, .rank = 3),
                                                TL_COLUMN("type", "type", WORD, .rank = 1),
                                                TL_COLUMN("what", "details", TEXT, .rank = 2),
                                                TL_JSON_COLUMN("recorded", TIME),
                                                TL_JSON_COLUMN("recorded_ms", NUMBER),
                                                TL_JSON_COLUMN("height", NUMBER),
                                                TL_JSON_COLUMN("author", MEMBER),
                                                TL_JSON_COLUMN("stood", TREE),
                                                TL_JSON_COLUMN("event", TEXT),
                                                TL_LEAF_COLUMNS,
                                                TL_COLUMN_END};
static const struct tl_column case_columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1), TL_COLUMN("party", "party", FLAG, .rank = 4),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
    TL_COLUMN("days_past_due", "days past due", NUMBER, .rank = 3), TL_COLUMN_END};
static const struct tl_column page_columns[] = {
    TL_COLUMN("block", "block", TEXT), TL_COLUMN("next", "next", LEAF),
    TL_COLUMN("height", "height", NUMBER), TL_COLUMN("log_size", "records", NUMBER), TL_COLUMN_END};
static const struct tl_shape tl_feed_shape = {
    "feed",
    "New records",
    {{.key = "leaves", .list = true, .empty = "Nothing is new.", .columns = leaf_columns},
     {.key = "cases",
      .list = true,
      .in = TL_IN_JSON,
      .columns = case_columns,
      .record = &tl_case_record},
     {.in = TL_IN_JSON, .columns = page_columns}}};

struct feed_follower {
    struct tl_client *client;
    const struct tl_genesis *names;
    uint64_t from;
    uint64_t wait_ms; /* left */
    uint32_t limit;
    bool goes_on;
    int32_t today;
    struct tl_block_mark mark; /* `from` counts in this block's history */
    struct tl_feed_page page;
    struct tl_json *leaves; /* of the page, as they are shown */
    struct tl_json *cases;
    struct tl_why *why;
};

/* ---- asking ---- */

/* What a page has, or passes over; a node may look at many leaves of others for one answer. */
static enum tl_status ask_once(struct feed_follower *f)
{
    uint32_t part_ms = tl_client_config(f->client)->timeout_ms / WAIT_PART;
    uint64_t wait_ms = f->goes_on || f->wait_ms > part_ms ? part_ms : f->wait_ms;
    struct tl_feed_query query = {
        .from = f->from, .limit = (uint16_t)f->limit, .wait_ms = (uint32_t)wait_ms};
    enum tl_status status;

    if (query.wait_ms > TL_API_WAIT_MS_MAX)
        query.wait_ms = TL_API_WAIT_MS_MAX;
    status = tl_why_wrap(f->why, tl_ask_feed(f->client, &query, &f->page, f->why),
                         "cannot read the feed");
    if (status == TL_OK && f->page.leaves.count == 0 && f->page.next >= f->page.log_size)
        f->wait_ms -= query.wait_ms < f->wait_ms ? query.wait_ms : f->wait_ms;
    f->from = status == TL_OK ? f->page.next : f->from;
    return status;
}

/* Moves the mark to the node's newest block; *behind: the node has not reached it yet. */
static enum tl_status confirm(struct feed_follower *f, bool *behind)
{
    struct tl_history node;
    enum tl_status status = tl_history_find(f->client, &f->mark, &node, f->why);

    if (status != TL_OK)
        return tl_why_wrap(f->why, status, "cannot read the node's history");
    *behind = node.is == TL_HISTORY_BEHIND;
    if (node.is == TL_HISTORY_SAME) {
        f->mark = node.tip;
        f->today = node.closed_on;
    }
    if (node.is == TL_HISTORY_SAME || (*behind && f->goes_on))
        return TL_OK;
    if (*behind || node.is == TL_HISTORY_UNKNOWN)
        return tl_why_field(f->why, *behind ? TL_ERR_STALE : TL_ERR_PRUNED, "member",
                            "this node does not have block %" PRIu64 " %s", f->mark.height,
                            *behind ? "yet" : "anymore");
    return tl_why_field(
        f->why, node.is == TL_HISTORY_LOST ? TL_ERR_ROLLBACK : TL_ERR_FORK, "position",
        "the ledger no longer has the block %" PRIu64 " that you followed, as after a "
        "restore of an older backup",
        f->mark.height);
}

/* ---- showing ---- */

static bool set_stood(const struct feed_follower *f, struct tl_json *row, struct tl_bytes bytes)
{
    struct tl_case_stood stood;
    struct tl_json *shown;

    if (bytes.len == 0)
        return true;
    if (tl_record_decode(&tl_case_stood_record, &stood, bytes) != TL_OK)
        return false;
    shown = tl_show_record(&tl_case_stood_record, &stood);
    tl_json_set(shown, "holder", tl_show_member(f->names, stood.holder));
    tl_json_set(row, "stood", shown);
    return true;
}

/* Receivers store these ids, so the recipe must never change.  The block's height and time tell a
 * record from an equal one that got the same number after a restore. */
static void set_event(const struct feed_follower *f, struct tl_json *row,
                      const struct tl_feed_leaf *leaf)
{
    const struct tl_hash *ledger = &tl_client_config(f->client)->genesis->chain_id;
    char id[TL_FEED_EVENT_TEXT];
    const int len = snprintf(id, sizeof id, "%" PRIu64 "-", leaf->index);
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/event/v1");
    tl_hasher_put(&hasher, tl_bytes(ledger->b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, leaf->index);
    tl_hasher_u64(&hasher, leaf->height);
    tl_hasher_u64(&hasher, leaf->time_ms);
    tl_hasher_put(&hasher, leaf->leaf);
    tl_hasher_done(&hasher, &hash);
    tl_hex(id + len, tl_bytes(hash.b, TL_FEED_EVENT_BYTES));
    tl_json_set_str(row, "event", id);
}

/* NULL: it does not decode. */
static struct tl_json *leaf_row(const struct feed_follower *f, const struct tl_feed_leaf *leaf)
{
    struct tl_json *row = tl_show_leaf(f->names, leaf->index, leaf->leaf);
    char time[TL_MOMENT_TEXT];

    if (row == NULL || tl_json_get(row, "body") == NULL) {
        tl_json_free(row);
        return NULL;
    }
    tl_show_summary(row);
    tl_moment_text(time, (int64_t)(leaf->time_ms / 1000u), 0);
    TL_SET(row, TL_STR("recorded", time), TL_INT("recorded_ms", (int64_t)leaf->time_ms),
           TL_INT("height", (int64_t)leaf->height));
    set_event(f, row, leaf);
    if (leaf->author != UINT8_MAX)
        tl_json_set(row, "author",
                    tl_show_member(f->names, tl_leaf_author(leaf->leaf, leaf->author)));
    if (set_stood(f, row, leaf->stood))
        return row;
    tl_json_free(row);
    return NULL;
}

static enum tl_status unreadable(const struct feed_follower *f, const char *what)
{
    return tl_why_set(f->why, TL_ERR_ENCODING,
                      "cannot decode a %s in the page that ends before record %" PRIu64
                      "; check that client and node versions match",
                      what, f->page.next);
}

static enum tl_status add_leaves(struct feed_follower *f)
{
    struct tl_list leaves = f->page.leaves;
    struct tl_feed_leaf leaf;

    while (tl_list_next(&leaves, &tl_feed_leaf_record, &leaf)) {
        struct tl_json *row = leaf_row(f, &leaf);

        if (row == NULL)
            return unreadable(f, "record");
        tl_json_add(f->leaves, row);
    }
    return TL_OK;
}

/* Whose case it is not any more has its number and `party` alone. */
static enum tl_status add_cases(struct feed_follower *f)
{
    struct tl_list cases = f->page.cases;
    struct tl_case_item item;

    while (tl_list_next(&cases, &tl_case_item_record, &item)) {
        bool party = item.value.len != 0;
        struct tl_json *row =
            party ? tl_show_case(f->names, item.value, f->today) : tl_json_object();

        if (row == NULL)
            return unreadable(f, "case");
        tl_json_set(row, "case", tl_json_hex(tl_bytes(item.case_id.b, sizeof item.case_id.b)));
        tl_json_set_bool(row, "party", party);
        tl_json_add(f->cases, row);
    }
    return TL_OK;
}

static enum tl_status emit(const struct feed_follower *f, struct tl_feed_position *position,
                           struct tl_sink *sink)
{
    struct tl_json *const sections[] = {tl_json_keep(f->leaves), tl_json_keep(f->cases),
                                        tl_json_object()};
    struct tl_feed_position next = {.next = f->page.next};
    int len = snprintf(next.block, sizeof next.block, "%" PRIu64 ":", f->mark.height);
    enum tl_status status;

    tl_hex(next.block + len, tl_bytes(f->mark.hash.b, TL_HASH_BYTES));
    TL_SET(sections[2], TL_STR("block", next.block), TL_INT("next", (int64_t)f->page.next),
           TL_INT("height", (int64_t)f->page.height),
           TL_INT("log_size", (int64_t)f->page.log_size));
    if (f->page.next > f->page.log_size)
        tl_warn(tl_client_listener(f->client), NULL,
                "this node has only %" PRIu64
                " records: it is behind, or an older backup was restored",
                f->page.log_size);
    status = tl_emit(sink, &tl_feed_shape, sections, f->why);
    if (status == TL_OK)
        *position = next;
    return status;
}

/* ---- a page ---- */

/* A page lives until the next request, and counts only once the history after it is the same. */
static enum tl_status read_page(struct feed_follower *f, bool *behind)
{
    uint64_t from = f->from;
    enum tl_status status = confirm(f, behind);

    if (status != TL_OK || *behind)
        return status;
    status = ask_once(f);
    if (status == TL_OK)
        status = add_leaves(f);
    if (status == TL_OK)
        status = add_cases(f);
    if (status == TL_OK)
        status = confirm(f, behind);
    if (*behind)
        f->from = from;
    return status;
}

static enum tl_status next_page(struct feed_follower *f, struct tl_feed_position *position,
                                struct tl_sink *sink)
{
    enum tl_status status = TL_OK;
    bool shown = false;

    while (status == TL_OK && !shown) {
        bool behind = false;

        f->leaves = tl_json_array();
        f->cases = tl_json_array();
        status = read_page(f, &behind);
        shown = status == TL_OK && !behind &&
                (f->page.leaves.count != 0 ||
                 (f->page.next >= f->page.log_size && !f->goes_on && f->wait_ms == 0));
        if (shown)
            status = emit(f, position, sink);
        tl_json_free(f->leaves);
        tl_json_free(f->cases);
    }
    return status;
}

static enum tl_status block_read(struct tl_block_mark *mark, const char *text, struct tl_why *why)
{
    size_t digits = strspn(text, "0123456789");

    mark->height = strtoull(text, NULL, 10);
    if (digits > 0 && digits < 20 && text[digits] == ':' &&
        strlen(text + digits + 1) == 2u * TL_HASH_BYTES &&
        tl_unhex(mark->hash.b, TL_HASH_BYTES, text + digits + 1))
        return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, "block", "'%s' is not HEIGHT:HASH", text);
}

enum tl_status tl_feed_read(struct tl_workspace *ws, const struct tl_feed_request *request,
                            struct tl_feed_position *position, struct tl_sink *sink,
                            struct tl_why *why)
{
    struct feed_follower f = {.from = position->next,
                              .wait_ms = request->wait_ms,
                              .limit = request->limit != 0 ? request->limit : LIMIT_DEFAULT,
                              .goes_on = request->wait_ms == TL_FEED_WAIT_FOREVER,
                              .why = why};
    enum tl_status status =
        position->block[0] != '\0' ? block_read(&f.mark, position->block, why) : TL_OK;

    if (status == TL_OK && f.limit > TL_FEED_LEAVES_MAX)
        status = tl_why_field(why, TL_ERR_USAGE, "limit", "a page has at most %u records",
                              (unsigned)TL_FEED_LEAVES_MAX);
    if (status == TL_OK)
        status = tl_workspace_client(ws, &f.client, why);
    if (status != TL_OK)
        return status;
    f.names = tl_names(f.client);
    return next_page(&f, position, sink);
}
