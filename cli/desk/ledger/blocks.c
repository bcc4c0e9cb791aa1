/* Lists blocks from their headers, and shows one with its records.
 *
 * A header says nothing about any case, so a node gives it to every key.  The records come from the
 * reporting database, which has all of a block only for a key that audits. */
#include "private.h"

#include "base/mem.h"
#include "client/block_heads.h"
#include "client/member_words.h"
#include "client/names.h"
#include "receipt/receipt_check.h"
#include "reporting/block_hashes.h"
#include "result/emit.h"
#include "show/show.h"

#define CHUNK 512u /* headers that are read at once */

#define BLOCK_COLUMNS                                                                              \
    TL_COLUMN("height", "block", NUMBER, .rank = 1), TL_COLUMN("time", "time", TIME, .rank = 2),   \
        TL_COLUMN("records", "records", NUMBER, .rank = 1),                                        \
        TL_COLUMN("first_record", "first record", LEAF, .rank = 3),                                \
        TL_COLUMN("epoch", "epoch", NUMBER, .rank = 6),                                            \
        TL_COLUMN("proposer", "proposed by", MEMBER, .rank = 5),                                   \
        TL_COLUMN("signed_by", "signed by", TEXT, .rank = 4), TL_COLUMN("hash", "hash", TEXT)

static struct tl_json *hash_json(const struct tl_hash *hash)
{
    return tl_json_hex(tl_bytes(hash->b, sizeof hash->b));
}

/* `head` follows its parent in memory.  Where an epoch's last block was made final by a repetition,
 * the node gives only that, whose time and proposer are not the block's. */
static struct tl_json *block_row(const struct tl_genesis *names, const struct tl_block_head *head)
{
    const struct tl_header *header = &head->header;
    const uint64_t first = head[-1].header.log_size;
    struct tl_json *row =
        TL_OBJECT(TL_INT("height", (int64_t)header->height),
                  TL_TREE("hash", hash_json(&head->hash)), TL_INT("epoch", (int64_t)header->epoch),
                  TL_INT("records", (int64_t)(header->log_size - first)),
                  TL_TREE("signed_by", tl_members_words(names, head->signers)));
    char time[TL_MOMENT_TEXT];

    tl_moment_text(time, (int64_t)(header->time_ms / 1000u), 0);
    if (header->kind == TL_BLOCK_NORMAL)
        TL_SET(row, TL_FILLED("time", time),
               TL_TREE("proposer", tl_show_member(names, header->leader)));
    if (header->log_size > first)
        tl_json_set_int(row, "first_record", (int64_t)first);
    return row;
}

/* ---- a list ---- */

static const struct tl_column list_columns[] = {BLOCK_COLUMNS, TL_COLUMN_END};
static const struct tl_shape list_shape = {
    "block.list",
    "Blocks",
    {{.key = "blocks", .list = true, .empty = "There is no block yet.", .columns = list_columns},
     {.in = TL_IN_JSON, .columns = tl_ledger_cursor_columns}}};

/* Sends the blocks from `first` to `last`, which may be in either order, a chunk at a time. */
static enum tl_status send_blocks(struct tl_client *client, int64_t first, int64_t last,
                                  struct tl_sink *sink, struct tl_why *why)
{
    const int64_t step = first <= last ? 1 : -1;
    struct tl_block_head *head = tl_mem_new(CHUNK + 1u, sizeof *head);
    enum tl_status status = TL_OK;

    for (int64_t at = first; status == TL_OK && at != last + step;) {
        const int64_t count = tl_lesser((last - at) * step + 1, CHUNK);
        const int64_t parent = step > 0 ? at - 1 : at - count; /* of the chunk's lowest block */

        status = tl_block_heads(client, (uint64_t)parent, (size_t)count + 1u, head, why);
        for (int64_t i = 0; status == TL_OK && i < count; i++, at += step)
            status = tl_emit_row(sink, 0, block_row(tl_names(client), &head[at - parent]), why);
    }
    tl_mem_free(head);
    return status;
}

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_ledger_page page;
    uint64_t tip = 0;
    int64_t first;
    int64_t left; /* blocks from `first` to the end of the list */
    int64_t step;
    enum tl_status status = tl_ledger_page_read(in, &page, why);

    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = tl_block_tip(ws->client, &tip, why);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &list_shape, why);
    if (status != TL_OK)
        return status;
    if (page.oldest_first) {
        step = 1;
        first = page.from > 1 ? page.from : 1;
        left = (int64_t)tip - first + 1;
    } else {
        step = -1;
        first = page.from >= 0 ? tl_lesser(page.from, (int64_t)tip) : (int64_t)tip;
        left = first;
    }
    if (left > page.room)
        page.next = first + step * page.room;
    if (left > 0)
        status = send_blocks(ws->client, first, first + step * (tl_lesser(left, page.room) - 1),
                             sink, why);
    return status == TL_OK ? tl_ledger_page_end(&page, sink, why) : status;
}

const struct tl_operation tl_op_blocks = {
    TL_LOOKUP("list_blocks", list, TL_PARAMS(TL_LEDGER_ORDER_PARAM, TL_LEDGER_PAGE_PARAMS),
              &list_shape),
    .summary = "List the blocks, and who signed each",
    .about = "A block without `signed_by` became final with a later one."};

/* ---- one block ---- */

/* 0: there is no such block. */
static enum tl_status height_of(struct tl_workspace *ws, const char *name, uint64_t *height,
                                struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_hash hash;
    int64_t number;
    enum tl_status status;

    if (tl_ledger_number(name, &number)) {
        *height = (uint64_t)number;
        return TL_OK;
    }
    if (!tl_unhex(hash.b, sizeof hash.b, name))
        return tl_why_field(why, TL_ERR_USAGE, "block",
                            "name a block by its number, or by the 64 hex digits of its hash");
    status = tl_workspace_book(ws, &book, why);
    return status == TL_OK ? tl_book_block_height(book, &hash, height, why) : status;
}

enum tl_status tl_ledger_block_find(struct tl_workspace *ws, const char *name, struct tl_json **out,
                                    struct tl_why *why)
{
    struct tl_block_head head[2];
    struct tl_block_head final;
    uint64_t height = 0;
    uint64_t tip = 0;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = height_of(ws, name, &height, why);
    if (status == TL_OK)
        status = tl_block_tip(ws->client, &tip, why);
    if (status == TL_OK && (height == 0 || height > tip))
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "block",
                              "the ledger has no block %s; its newest is %" PRIu64, name, tip);
    if (status == TL_OK)
        status = tl_block_heads(ws->client, height - 1u, 2, head, why);
    if (status != TL_OK)
        return status;
    /* A block without votes of its own is final by those of the next block that has some. */
    for (final = head[1]; status == TL_OK && final.signers == 0 && final.header.height < tip;)
        status = tl_block_heads(ws->client, final.header.height + 1u, 1, &final, why);
    if (status != TL_OK)
        return status;
    head[1].signers = final.signers;
    *out = block_row(tl_names(ws->client), &head[1]);
    TL_SET(*out, TL_TREE("parent", height > 1 ? hash_json(&head[0].hash) : NULL),
           TL_INT("log_size", (int64_t)head[1].header.log_size),
           TL_TREE("log_root", hash_json(&head[1].header.log_root)),
           TL_TREE("state_root", hash_json(&head[1].header.state_root)),
           TL_TREE("signers", tl_receipt_signers(final.signers, tl_names(ws->client))));
    if (final.header.height != height)
        tl_json_set_int(*out, "final_by", (int64_t) final.header.height);
    return TL_OK;
}

static const struct tl_column show_columns[] = {BLOCK_COLUMNS,
                                                TL_COLUMN("final_by", "final with block", NUMBER),
                                                TL_COLUMN("parent", "hash of its parent", TEXT),
                                                TL_COLUMN("log_size", "records by then", NUMBER),
                                                TL_COLUMN("log_root", "their root", TEXT),
                                                TL_COLUMN("state_root", "root of the state", TEXT),
                                                TL_COLUMN("signers", "signers", TREE),
                                                TL_COLUMN_END};
static const struct tl_shape show_shape = {
    "block.show",
    "Block",
    {{.in = TL_IN_TABLE | TL_IN_JSON, .columns = show_columns},
     {.key = "data",
      .title = "Its records that you may see",
      .list = true,
      .columns = tl_ledger_record_columns},
     {.in = TL_IN_JSON, .columns = tl_ledger_cursor_columns}}};

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *block = NULL;
    struct tl_ledger_page page;
    struct tl_ledger_span span;
    struct tl_casebook *book;
    enum tl_status status = tl_ledger_page_read(in, &page, why);

    page.oldest_first = true;
    if (status == TL_OK)
        status = tl_ledger_block_find(ws, tl_in_text(in, "block"), &block, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &show_shape, why);
    if (status != TL_OK) {
        tl_json_free(block);
        return status;
    }
    span.last = tl_json_get_int(block, "log_size") - 1;
    span.first = span.last + 1 - tl_json_get_int(block, "records");
    status = tl_emit_row(sink, 0, block, why);
    if (status == TL_OK)
        status = tl_ledger_records_between(ws, span, &page, sink, why);
    return status == TL_OK ? tl_ledger_page_end(&page, sink, why) : status;
}

const struct tl_operation tl_op_block = {
    TL_LOOKUP(
        "get_block", show,
        TL_PARAMS(TL_PARAM("block", "its number or its hash", TEXT, .max = 64, .required = true),
                  TL_LEDGER_PAGE_PARAMS),
        &show_shape),
    .summary = "Get a block with its signers and its records",
    .about = "`records` counts them all, and `data` has those that your member may see."};
