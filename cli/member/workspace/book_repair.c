/* Checks a workspace's reporting database, and rebuilds it.  See book_repair.h. */
#include "book_repair.h"

#include "inside.h"
#include "reporting/rebuild.h"

/* TL_ERR_CORRUPT: the database is damaged.  A server looks after its own files. */
static enum tl_status differences(struct tl_workspace *ws, int64_t *count, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_casebook_checked checked = {0};
    enum tl_status status = tl_workspace_book_as_is(ws, &book, why);

    if (status != TL_OK)
        return status;
    tl_db_reset(book->db);
    if (!tl_db_is_far(book->db) &&
        tl_db_number(book->db, "SELECT integrity_check = 'ok' FROM pragma_integrity_check", NULL, 0,
                     1) != 1)
        tl_db_fail(book->db, TL_ERR_CORRUPT, "its file is damaged");
    status = tl_db_status(book->db, why);
    if (status == TL_OK)
        status = tl_casebook_check(book, &checked, why);
    /* A node that is behind, or not confirmed yet, is no measure. */
    if (!book->ahead && !book->unconfirmed)
        *count = checked.differ + checked.payments_differ;
    return status;
}

static enum tl_status rebuild(struct tl_workspace *ws, bool damaged, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_history node;
    enum tl_status status = tl_history_find(ws->client, &(struct tl_block_mark){0}, &node, why);

    if (status == TL_OK && node.leaves_from != 0)
        status = tl_why_set(why, TL_ERR_PRUNED,
                            "it differs from the ledger, and this node lacks the oldest records; "
                            "restore it from a backup, or rebuild it from another member's node");
    /* A damaged file is replaced when it is next opened. */
    if (status == TL_OK && !damaged)
        status = tl_casebook_rebuild(&ws->book, why);
    return status == TL_OK ? tl_workspace_book(ws, &book, why) : status;
}

enum tl_status tl_workspace_book_repair(struct tl_workspace *ws, int64_t *left, bool *rebuilt,
                                        struct tl_why *why)
{
    int64_t count = *left;
    enum tl_status status = differences(ws, &count, why);

    *rebuilt = false;
    if (status != TL_ERR_CORRUPT && (status != TL_OK || count == 0 || count == *left))
        return tl_why_wrap(why, status, "cannot check the reporting database");
    *why = (struct tl_why){0};
    status = rebuild(ws, status == TL_ERR_CORRUPT, why);
    if (status == TL_OK)
        status = differences(ws, left, why);
    *rebuilt = status == TL_OK;
    return tl_why_wrap(why, status, "cannot rebuild the reporting database");
}
