/* The ledger as it grows, leaf by leaf: what one's own programs follow. */
#include "base/moment.h"
#include "call/connect.h"
#include "client/history.h"
#include "client/names.h"
#include "commands.h"
#include "show/show.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Of the time a client waits for an answer, the part in which a node may wait for leaves. */
#define WAIT_PART  2u
#define WAIT_S_MAX 86400
/* HEIGHT:HASH */
#define BLOCK_TEXT (22u + 2u * TL_HASH_BYTES)

static const struct tl_opt options[] = {
    {"from", "N", "begin with leaf N: what `next` said last (default: 0, the first)"},
    {"block", "BLOCK", "what `block` said with that `next`: refuse another history"},
    {"limit", "N", "at most so many leaves (default: 1000)"},
    {"wait", "SECONDS", "where nothing is new, wait so long for it"},
    {"follow", NULL, "go on until somebody ends it; --json prints one page a line"},
    TL_OPT_TO,
    TL_OPT_END};

struct following {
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
};

/* ---- asking ---- */

/* What a page has, or passes over; a node may look at many leaves of others for one answer. */
static enum tl_status ask_once(struct following *f)
{
    uint32_t part_ms = tl_client_config(f->client)->timeout_ms / WAIT_PART;
    uint64_t wait_ms = f->goes_on || f->wait_ms > part_ms ? part_ms : f->wait_ms;
    struct tl_feed_query query = {
        .from = f->from, .limit = (uint16_t)f->limit, .wait_ms = (uint32_t)wait_ms};
    struct tl_exchange exchange = {TL_METHOD_FEED, &tl_feed_query_record, &query,
                                   &tl_feed_page_record, &f->page};
    enum tl_status status;

    if (query.wait_ms > TL_API_WAIT_MS_MAX)
        query.wait_ms = TL_API_WAIT_MS_MAX;
    status = tl_ask(f->client, "ask for leaves", &exchange);
    if (status == TL_OK && f->page.leaves.count == 0 && f->page.next >= f->page.log_size)
        f->wait_ms -= query.wait_ms < f->wait_ms ? query.wait_ms : f->wait_ms;
    f->from = status == TL_OK ? f->page.next : f->from;
    return status;
}

/* Moves the mark to the node's newest block; *behind: the node has not reached it yet. */
static enum tl_status confirm(struct following *f, bool *behind)
{
    struct tl_history node;
    struct tl_why why = {0};
    enum tl_status status = tl_history_find(f->client, &f->mark, &node, &why);

    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot ask for the node's history: %s", why.text);
        return status;
    }
    *behind = node.is == TL_HISTORY_BEHIND;
    if (node.is == TL_HISTORY_SAME) {
        f->mark = node.tip;
        f->today = node.closed_on;
    }
    if (node.is == TL_HISTORY_SAME || (*behind && f->goes_on))
        return TL_OK;
    if (*behind || node.is == TL_HISTORY_UNKNOWN) {
        status = *behind ? TL_ERR_STALE : TL_ERR_PRUNED;
        (void)tl_fail(status, "ask another member's node with --to",
                      "this node does not have block %" PRIu64 " %s", f->mark.height,
                      *behind ? "yet" : "any more");
        return status;
    }
    status = node.is == TL_HISTORY_LOST ? TL_ERR_ROLLBACK : TL_ERR_FORK;
    (void)tl_fail(status, "discard what you made of the feed, and start again with --from 0",
                  "the ledger no longer has the block %" PRIu64 " that you followed, as after a "
                  "restore of an older backup",
                  f->mark.height);
    return status;
}

/* ---- showing ---- */

static bool set_stood(const struct following *f, struct tl_json *row, struct tl_bytes bytes)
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

/* NULL: it does not decode. */
static struct tl_json *leaf_row(const struct following *f, const struct tl_feed_leaf *leaf)
{
    struct tl_json *row = tl_show_leaf(f->names, leaf->index, leaf->leaf);
    char time[TL_MOMENT_TEXT];

    if (row == NULL || tl_json_get(row, "body") == NULL) {
        tl_json_free(row);
        return NULL;
    }
    tl_show_summary(row);
    tl_moment_text(time, (int64_t)(leaf->time_ms / 1000u), 0);
    tl_json_set_str(row, "recorded", time);
    tl_json_set_int(row, "recorded_ms", (int64_t)leaf->time_ms);
    tl_json_set_int(row, "height", (int64_t)leaf->height);
    if (leaf->author != UINT8_MAX)
        tl_json_set(row, "author", tl_show_member(f->names, leaf->author));
    if (set_stood(f, row, leaf->stood))
        return row;
    tl_json_free(row);
    return NULL;
}

static enum tl_status unreadable(const struct following *f, const char *what)
{
    (void)tl_fail(TL_ERR_ENCODING, "check that tally is as new as the node",
                  "cannot decode a %s in the page that ends before leaf %" PRIu64, what,
                  f->page.next);
    return TL_ERR_ENCODING;
}

static enum tl_status add_leaves(struct following *f)
{
    struct tl_list leaves = f->page.leaves;
    struct tl_feed_leaf leaf;

    while (tl_list_next(&leaves, &tl_feed_leaf_record, &leaf)) {
        struct tl_json *row = leaf_row(f, &leaf);

        if (row == NULL)
            return unreadable(f, "leaf");
        tl_json_add(f->leaves, row);
    }
    return TL_OK;
}

/* Whose case it is not any more has its number and `party` alone. */
static enum tl_status add_cases(struct following *f)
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
        tl_json_set(row, "party", tl_json_bool(party));
        tl_json_add(f->cases, row);
    }
    return TL_OK;
}

static void block_text(char out[BLOCK_TEXT], const struct tl_block_mark *mark)
{
    int len = snprintf(out, BLOCK_TEXT, "%" PRIu64 ":", mark->height);

    tl_hex(out + len, tl_bytes(mark->hash.b, TL_HASH_BYTES));
}

static void print_json(const struct following *f)
{
    struct tl_json *page = tl_json_object();
    char block[BLOCK_TEXT];

    block_text(block, &f->mark);
    tl_json_set(page, "leaves", tl_json_keep(f->leaves));
    tl_json_set(page, "cases", tl_json_keep(f->cases));
    tl_json_set_str(page, "block", block);
    tl_json_set_int(page, "next", (int64_t)f->page.next);
    tl_json_set_int(page, "height", (int64_t)f->page.height);
    tl_json_set_int(page, "log_size", (int64_t)f->page.log_size);
    if (f->goes_on)
        tl_json_print_line(page, stdout);
    else
        tl_json_print(page, stdout);
    tl_json_free(page);
}

static void print(const struct tl_call *call, const struct following *f)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("leaf", "leaf", NUMBER, .rank = 4), TL_COLUMN("date", "date", TEXT, .rank = 5),
        TL_COLUMN("case", "case", TEXT, .rank = 3),   TL_COLUMN("type", "type", TEXT, .rank = 1),
        TL_COLUMN("what", "what", TEXT, .rank = 2),   TL_COLUMN_END};

    if (call->out.format == TL_OUT_JSON)
        print_json(f);
    else
        tl_out_rows(&call->out, columns, f->leaves);
    if (f->page.next > f->page.log_size)
        tl_note("this node has only %" PRIu64 " leaves: it is behind, or an older backup was "
                "restored",
                f->page.log_size);
    if (call->out.format == TL_OUT_TABLE && !f->goes_on)
        tl_note("go on with: --from %" PRIu64, f->page.next);
}

/* ---- the command ---- */

/* A page lives until the next request, and counts only once the history after it is the same. */
static enum tl_status read_page(struct following *f, bool json, bool *behind)
{
    uint64_t from = f->from;
    enum tl_status status = confirm(f, behind);

    if (status != TL_OK || *behind)
        return status;
    status = ask_once(f);
    if (status == TL_OK)
        status = add_leaves(f);
    if (status == TL_OK && json)
        status = add_cases(f);
    if (status == TL_OK)
        status = confirm(f, behind);
    if (*behind)
        f->from = from;
    return status;
}

static enum tl_status next_page(const struct tl_call *call, struct following *f)
{
    enum tl_status status = TL_OK;
    bool shown = false;

    while (status == TL_OK && !shown) {
        bool behind = false;

        f->leaves = tl_json_array();
        f->cases = tl_json_array();
        status = read_page(f, call->out.format == TL_OUT_JSON, &behind);
        shown = status == TL_OK && !behind &&
                (f->page.leaves.count != 0 ||
                 (f->page.next >= f->page.log_size && !f->goes_on && f->wait_ms == 0));
        if (shown)
            print(call, f);
        tl_json_free(f->leaves);
        tl_json_free(f->cases);
    }
    return status;
}

static enum tl_status block_read(struct tl_block_mark *mark, const char *text)
{
    size_t digits = strspn(text, "0123456789");

    mark->height = strtoull(text, NULL, 10);
    if (digits > 0 && digits < 20 && text[digits] == ':' &&
        strlen(text + digits + 1) == 2u * TL_HASH_BYTES &&
        tl_unhex(mark->hash.b, TL_HASH_BYTES, text + digits + 1))
        return TL_OK;
    (void)tl_fail(TL_ERR_USAGE, "give `block` of the last page as it is",
                  "--block '%s' is not HEIGHT:HASH", text);
    return TL_ERR_USAGE;
}

static enum tl_status options_read(struct following *f, const struct tl_args *args)
{
    int64_t from = 0;
    int64_t limit = 0;
    int64_t wait = 0;
    enum tl_status status =
        tl_opt_between(args, "from", (struct tl_bounds){0, INT64_MAX}, 0, &from);

    if (status == TL_OK)
        status =
            tl_opt_between(args, "limit", (struct tl_bounds){1, TL_FEED_LEAVES_MAX}, 1000, &limit);
    if (status == TL_OK)
        status = tl_opt_between(args, "wait", (struct tl_bounds){0, WAIT_S_MAX}, 0, &wait);
    if (status == TL_OK && tl_opt_value(args, "block") != NULL)
        status = block_read(&f->mark, tl_opt_value(args, "block"));
    f->from = (uint64_t)from;
    f->limit = (uint32_t)limit;
    f->wait_ms = (uint64_t)wait * 1000u;
    f->goes_on = tl_opt_given(args, "follow");
    return status;
}

static int run(struct tl_call *call)
{
    struct tl_connection connection;
    struct following f = {0};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = options_read(&f, &call->args);
    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    f.client = connection.client;
    f.names = tl_names(f.client);
    do
        status = next_page(call, &f);
    while (status == TL_OK && f.goes_on && (tl_emit_flush(stdout, NULL) == TL_OK));
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_feed = {
    .name = "feed",
    .usage = "[--from N [--block BLOCK]] [--follow]",
    .summary = "follow the ledger: what is new on your cases, in order",
    .more =
        "Each entry and decision has a number, its leaf, which is final and the same at every\n"
        "node.  A key sees the leaves of cases that its member was a party to when they were\n"
        "written, also the one that ended that; with the right \"audit\" all.\n\n"
        "--json gives `leaves`, the `cases` they touched as they are now (`party` is false where\n"
        "yours is none any more), and `next`.  A program that keeps `next` in one transaction "
        "with\n"
        "what it made of the leaves has each of them once, whatever is switched off in between.\n"
        "Keep `block` too and give it back: after a restore of an older backup the numbers mean\n"
        "other leaves, and the command exits with status 20 or 21.  --follow checks by itself.\n"
        "What happened to a case before it came to you is in `tally case history`.",
    .example = "tally feed --from 0 --json\ntally feed --from 40991 --follow --json",
    .options = options,
    .run = run};
