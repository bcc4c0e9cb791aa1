/* Holds the book to what the node has of each case now.
 *
 * The node's cases are read first and the book follows after, so that it knows at least as much: a
 * case that has grown meanwhile has more leaves there, and is not compared.  Both sides
 * meet in a temporary database, so that the check makes no table in the book's. */
#include "table.h"

#include "tl/case.h"

#include "client/any_case.h"
#include "client/requests.h"

static void put_seen(struct tl_casebook *book, struct tl_db *both, const struct tl_case_item *item)
{
    char hex[2 * TL_ID_BYTES + 1];
    struct tl_cell cells[3];
    struct tl_case c;

    tl_hex(hex, tl_bytes(item->case_id.b, sizeof item->case_id.b));
    if (tl_case_decode(&c, item->value) != TL_OK) {
        tl_book_unreadable(book, "case", hex);
        return;
    }
    cells[0] = tl_cell_text(hex);
    cells[1] = tl_cell_int(c.leaves);
    cells[2] = tl_cell_blob(item->value);
    tl_db_put(both, "INSERT INTO seen VALUES (?, ?, ?)", cells, 3);
}

/* What a policy has only looked at leaves no leaf: when its rules come next is not compared. */
static size_t essence(struct tl_bytes record, uint8_t *room, size_t cap)
{
    struct tl_buf out = tl_buf(room, cap);
    struct tl_case c;

    if (tl_case_decode(&c, record) != TL_OK)
        return 0;
    c.rules = (struct tl_list){TL_BYTES_NONE, 0};
    c.next_due = TL_DATE_NONE;
    tl_record_write(&tl_case_record, &c, &out);
    return out.full ? 0 : out.len;
}

/* Every case the key may see; *height: of the last page. */
static enum tl_status see_all(struct tl_casebook *book, struct tl_db *both, uint64_t *height,
                              struct tl_why *why)
{
    struct tl_scan_query query;
    struct tl_case_page page = {.more = true};

    tl_scan_any(&query);
    while (page.more) {
        struct tl_case_item item;
        enum tl_status status = tl_ask_scan(book->client, &query, &page, why);

        if (status != TL_OK)
            return status;
        while (tl_list_next(&page.cases, &tl_case_item_record, &item))
            put_seen(book, both, &item);
        *height = page.height;
        query.after = page.next;
    }
    return tl_db_status(book->db, why);
}

static enum tl_status compare_cases(struct tl_casebook *book, struct tl_db *both,
                                    struct tl_casebook_checked *out, struct tl_why *why)
{
    uint64_t height = 0;
    struct tl_cell at;
    enum tl_status status;

    tl_db_script(both, "BEGIN; CREATE TABLE seen (case_id TEXT PRIMARY KEY, leaves, record);"
                       "CREATE TABLE case_now (case_id TEXT PRIMARY KEY, party, height, leaves,"
                       " record)");
    status = see_all(book, both, &height, why);
    if (status == TL_OK)
        status = tl_casebook_update(book, why);
    if (status != TL_OK)
        return status;
    at = tl_cell_int((int64_t)height);
    TL_EACH_ROW (row, book->db,
                 "SELECT case_id, party + unplaced, height, leaves, record FROM case_now", NULL, 0)
        tl_db_put(both, "INSERT INTO case_now VALUES (?, ?, ?, ?, ?)", row->cell, row->count);
    out->differ = tl_db_number(
        both,
        "SELECT (SELECT count(*) FROM seen s LEFT JOIN case_now c ON c.case_id = s.case_id"
        " WHERE c.leaves IS NULL OR c.leaves < s.leaves)"
        " + (SELECT count(*) FROM case_now c WHERE c.party <> 0 AND c.height <= ?"
        " AND c.case_id NOT IN (SELECT case_id FROM seen))",
        &at, 1, 0);
    TL_EACH_ROW (row, both,
                 "SELECT c.record, s.record FROM seen s JOIN case_now c ON c.case_id = s.case_id"
                 " WHERE c.leaves = s.leaves AND c.record <> s.record",
                 NULL, 0) {
        uint8_t rooms[2][TL_CASE_BYTES_MAX];
        size_t ours = essence(tl_row_bytes(row, "record"), rooms[0], sizeof rooms[0]);
        size_t theirs = essence(row->cell[1].bytes, rooms[1], sizeof rooms[1]);

        out->differ += ours == 0 || ours != theirs || memcmp(rooms[0], rooms[1], ours) != 0;
    }
    return tl_db_status(both, why);
}

enum tl_status tl_casebook_check(struct tl_casebook *book, struct tl_casebook_checked *out,
                                 struct tl_why *why)
{
    struct tl_db *both;
    enum tl_status status = tl_db_open(&both, NULL, why);

    *out = (struct tl_casebook_checked){0};
    tl_db_reset(book->db);
    if (status == TL_OK)
        status = compare_cases(book, both, out, why);
    tl_db_close(both);
    if (status != TL_OK)
        return status;
    out->cases = tl_db_number(book->db, "SELECT count(*) FROM case_now WHERE party + unplaced <> 0",
                              NULL, 0, 0);
    out->payments_differ = tl_db_number(
        book->db,
        "SELECT count(*) FROM case_now c WHERE c.party + c.unplaced <> 0"
        " AND NOT EXISTS (SELECT 1 FROM leaf l"
        " WHERE l.case_id = c.case_id AND l.type = 'REFUND_PAID') AND c.paid_minor <>"
        " (SELECT coalesce(sum(p.amount_minor + p.earlier_minor), 0) FROM payment p WHERE p.case_id"
        " = c.case_id)",
        NULL, 0, 0);
    out->accounts_height = tl_casebook_accounts(book);
    out->refunded =
        tl_db_number(book->db,
                     "SELECT count(DISTINCT l.case_id) FROM leaf l JOIN case_now c USING (case_id)"
                     " WHERE c.party <> 0 AND l.type = 'REFUND_PAID'",
                     NULL, 0, 0);
    return tl_db_status(book->db, why);
}
