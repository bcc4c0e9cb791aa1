/* The ledger as it grows, leaf by leaf: what one's own programs follow. */
#include "base/moment.h"
#include "client/business_date.h"
#include "client/connect.h"
#include "client/names.h"
#include "commands.h"
#include "show/show.h"

#include <inttypes.h>
#include <string.h>

/* Of the time a client waits for an answer, the part in which a node may wait for leaves. */
#define WAIT_PART  2u
#define WAIT_S_MAX 86400

static const struct tl_opt options[] = {
    {"from", "N", "begin with leaf N: what `next` said last (default: 0, the first)"},
    {"limit", "N", "at most so many leaves (default: 1000)"},
    {"wait", "SECONDS", "where nothing is new, wait so long for it"},
    {"follow", NULL, "go on until somebody ends it; --json prints one page a line"},
    {"to", "MEMBER", "the member whose node is asked (default: the key's own)"},
    TL_OPT_END};

struct following {
    struct tl_client *client;
    const struct tl_genesis *names;
    uint64_t from;
    uint64_t wait_ms; /* left */
    uint32_t limit;
    bool goes_on;
    int32_t today;
    struct tl_feed_page page;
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

static enum tl_status today_of(struct following *f)
{
    struct tl_why why = {""};
    enum tl_status status = tl_business_date(f->client, &f->today, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot ask for the business date: %s", why.text);
    return status;
}

/* The day comes first: a page lives until the next question. */
static enum tl_status ask(struct following *f)
{
    enum tl_status status;

    do {
        status = today_of(f);
        if (status == TL_OK)
            status = ask_once(f);
    } while (status == TL_OK && f->page.leaves.count == 0 &&
             (f->page.next < f->page.log_size || f->goes_on || f->wait_ms != 0));
    return status;
}

/* ---- showing ---- */

static void set_stood(const struct following *f, struct tl_json *row, struct tl_bytes bytes)
{
    struct tl_case_stood stood;
    struct tl_json *shown;

    if (bytes.len == 0 || tl_record_decode(&tl_case_stood_record, &stood, bytes) != TL_OK)
        return;
    shown = tl_show_record(&tl_case_stood_record, &stood);
    tl_json_set(shown, "holder", tl_show_member(f->names, stood.holder));
    tl_json_set(row, "stood", shown);
}

static struct tl_json *leaf_row(const struct following *f, const struct tl_feed_leaf *leaf)
{
    struct tl_json *row = tl_show_leaf(f->names, leaf->index, leaf->leaf);
    char time[TL_MOMENT_TEXT];

    if (row == NULL)
        return NULL;
    tl_show_summary(row);
    tl_moment_text(time, (int64_t)(leaf->time_ms / 1000u), 0);
    tl_json_set_str(row, "recorded", time);
    tl_json_set_int(row, "recorded_ms", (int64_t)leaf->time_ms);
    tl_json_set_int(row, "height", (int64_t)leaf->height);
    if (leaf->author != UINT8_MAX)
        tl_json_set(row, "author", tl_show_member(f->names, leaf->author));
    set_stood(f, row, leaf->stood);
    return row;
}

static struct tl_json *leaf_rows(const struct following *f)
{
    struct tl_list leaves = f->page.leaves;
    struct tl_json *rows = tl_json_array();
    struct tl_feed_leaf leaf;

    while (tl_list_next(&leaves, &tl_feed_leaf_record, &leaf)) {
        struct tl_json *row = leaf_row(f, &leaf);

        if (row != NULL)
            tl_json_add(rows, row);
    }
    return rows;
}

/* Whose case it is not any more has its number and `party` alone. */
static struct tl_json *case_rows(const struct following *f)
{
    struct tl_list cases = f->page.cases;
    struct tl_json *rows = tl_json_array();
    struct tl_case_item item;

    while (tl_list_next(&cases, &tl_case_item_record, &item)) {
        bool party = item.value.len != 0;
        struct tl_json *row =
            party ? tl_show_case(f->names, item.value, f->today) : tl_json_object();

        if (row == NULL)
            continue;
        tl_json_set(row, "case", tl_json_hex(tl_bytes(item.case_id.b, sizeof item.case_id.b)));
        tl_json_set(row, "party", tl_json_bool(party));
        tl_json_add(rows, row);
    }
    return rows;
}

static void print_json(const struct following *f, struct tl_json *leaves)
{
    struct tl_json *page = tl_json_object();

    tl_json_set(page, "leaves", tl_json_keep(leaves));
    tl_json_set(page, "cases", case_rows(f));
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
        {"leaf", "leaf", TL_COLUMN_NUMBER}, {"date", "date", TL_COLUMN_TEXT},
        {"case", "case", TL_COLUMN_TEXT},   {"type", "type", TL_COLUMN_TEXT},
        {"what", "what", TL_COLUMN_TEXT},   TL_COLUMN_END_KEEP("type what case leaf date")};
    struct tl_json *leaves = leaf_rows(f);

    if (call->out.format == TL_OUT_JSON)
        print_json(f, leaves);
    else
        tl_out_rows(&call->out, columns, leaves);
    if (call->out.format == TL_OUT_TABLE && !f->goes_on)
        tl_note("go on with: --from %" PRIu64, f->page.next);
    tl_json_free(leaves);
}

/* ---- the command ---- */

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
    do {
        status = ask(&f);
        if (status == TL_OK)
            print(call, &f);
    } while (status == TL_OK && f.goes_on && tl_out_flush());
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_feed = {
    .name = "feed",
    .usage = "[--from N] [--follow]",
    .summary = "follow the ledger: what is new on your cases, in order",
    .more =
        "Each entry and decision has a number, its leaf, which is final and the same at every\n"
        "node.  A key sees the leaves of cases that its member was a party to when they were\n"
        "written, also the one that ended that; with the right \"audit\" all.\n\n"
        "--json gives `leaves`, the `cases` they touched as they are now (`party` is false where\n"
        "yours is none any more), and `next`.  A program that keeps `next` in one transaction "
        "with\n"
        "what it made of the leaves has each of them once, whatever is switched off in between.\n"
        "What happened to a case before it came to you is in `tally case history`.",
    .example = "tally feed --from 0 --json\ntally feed --from 40991 --follow --json",
    .options = options,
    .run = run};
