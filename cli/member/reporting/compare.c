/* Compares a book's history with a node's, at the start of an update. */
#include "private.h"

#include "client/requests.h"

/* ---- where hashes cannot tell ---- */

static int64_t fed_leaves(struct tl_casebook *book, uint64_t from, uint64_t to)
{
    return tl_db_number(book->db,
                        "SELECT count(*) FROM leaf WHERE leaf >= ? AND leaf < ? AND height IS NOT"
                        " NULL",
                        TL_VALUES((int64_t)from, (int64_t)to), 0);
}

/* The book has just the leaves that the node feeds it, as far as both go. */
static enum tl_status same_leaves(struct tl_casebook *book, uint64_t from, bool *same,
                                  struct tl_why *why)
{
    struct tl_feed_query query = {.from = from};
    struct tl_feed_page page = {.log_size = UINT64_MAX};

    *same = true;
    while (*same && query.from < book->next && query.from < page.log_size) {
        enum tl_status status = tl_ask_feed(book->client, &query, &page, why);
        struct tl_feed_leaf leaf;
        int64_t count = 0;

        if (status != TL_OK)
            return status;
        for (; *same && tl_list_next(&page.leaves, &tl_feed_leaf_record, &leaf) &&
               leaf.index < book->next;
             count++)
            *same = tl_book_has_leaf(book, &leaf);
        *same = *same && count == fed_leaves(book, query.from,
                                             page.next < book->next ? page.next : book->next);
        query.from = page.next;
    }
    return tl_db_status(book->db, why);
}

/* Block times differ between histories from where they part, so the last leaves tell. */
static uint64_t last_leaves(struct tl_casebook *book, const struct tl_history *node)
{
    uint64_t last = (uint64_t)tl_db_number(
        book->db,
        "SELECT leaf FROM leaf WHERE leaf < ? AND height IS NOT NULL ORDER BY leaf DESC LIMIT 1",
        TL_VALUES((int64_t)node->log_size), 0);

    return last > node->leaves_from ? last : node->leaves_from;
}

/* A program that was cut off leaves cases that are not counted. */
static bool is_complete(struct tl_casebook *book)
{
    return tl_db_number(book->db,
                        "SELECT 1 FROM progress WHERE closed_on IS NOT NULL AND NOT EXISTS (SELECT"
                        " 1 FROM case_pending)",
                        NULL, 0, 0) == 1;
}

/* Release 0.2.0 kept no hash, and may have mixed two histories: every leaf is compared, once.  Its
 * cases may be newer than its leaves where it was cut off; that book is rebuilt if it can be. */
static enum tl_status compare_unmarked(struct tl_casebook *book, struct tl_history *node,
                                       bool *same, struct tl_why *why)
{
    const struct tl_block_mark reached = {.height = tl_casebook_stored_height(book)};
    enum tl_status status = TL_OK;

    if (node->tip.height < reached.height || node->log_size < book->next) {
        /* Which hash is asked for does not matter at a node that ends before it. */
        const struct tl_block_mark beyond = {.height = UINT64_MAX};

        status = tl_history_find(book->client, &beyond, node, why);
        if (node->tip.height >= reached.height && node->log_size >= book->next)
            node->is = TL_HISTORY_SAME;
    }
    *same = node->is != TL_HISTORY_LOST && (node->leaves_from != 0 || is_complete(book));
    return status == TL_OK && *same ? same_leaves(book, node->leaves_from, same, why) : status;
}

/* ---- at the start ---- */

static enum tl_status judge(struct tl_casebook *book, struct tl_history *node, bool *same,
                            struct tl_why *why)
{
    *same = node->is == TL_HISTORY_SAME;
    if (book->stored.height == 0 && book->next != 0)
        return compare_unmarked(book, node, same, why);
    if (node->is == TL_HISTORY_BEHIND || node->is == TL_HISTORY_UNKNOWN)
        return same_leaves(book, last_leaves(book, node), same, why);
    return TL_OK;
}

/* The book answers as of its own last update. */
static enum tl_status stay_ahead(struct tl_casebook *book, const struct tl_history *node,
                                 struct tl_why *why)
{
    bool complete = node->log_size <= book->next && is_complete(book);
    enum tl_status status;

    book->ahead = node->log_size < book->next;
    book->height = tl_casebook_stored_height(book);
    book->closed_on =
        (int32_t)tl_db_number(book->db, "SELECT closed_day FROM progress", NULL, 0, 0);
    status = tl_db_status(book->db, why);
    if (status != TL_OK || complete)
        return status;
    return tl_why_set(why, TL_ERR_STALE,
                      "the node is behind the database, whose last update did not finish; try "
                      "again when the node has caught up, or use another member's node");
}

enum tl_status tl_book_compare(struct tl_casebook *book, enum tl_book_is *is, struct tl_why *why)
{
    struct tl_history node;
    bool same = false;
    enum tl_status status;

    book->ahead = false;
    tl_book_read_progress(book);
    status = tl_db_status(book->db, why);
    if (status == TL_OK)
        status = tl_history_find(book->client, &book->stored, &node, why);
    if (status == TL_OK)
        status = judge(book, &node, &same, why);
    if (status != TL_OK)
        return status;
    book->checked = book->stored;
    book->seen = node.tip;
    book->closed_on = node.closed_on;
    book->unconfirmed = node.rejoining;
    *is = !same ? TL_BOOK_ASTRAY : node.is == TL_HISTORY_BEHIND ? TL_BOOK_AHEAD : TL_BOOK_FOLLOWS;
    if (!same && node.rejoining)
        return tl_why_set(
            why, TL_ERR_NO_QUORUM,
            "the database does not match the history of this restored node, which the other "
            "members have not confirmed yet; the node's status says what it is waiting for");
    if (!same && node.leaves_from != 0)
        return tl_why_set(why, TL_ERR_PRUNED,
                          "the database does not match the ledger's history, and this node lacks "
                          "the records before %" PRIu64 " to rebuild it; use another member's node",
                          node.leaves_from);
    return *is == TL_BOOK_AHEAD ? stay_ahead(book, &node, why) : TL_OK;
}
