/* Parts a moved debt from what the records have of its former customer. */
#include "moves.h"

#include "tables/stored_numbers.h"

#include "addresses.h"
#include "callbacks.h"
#include "customers.h"
#include "drafts.h"
#include "gate_holds.h"
#include "labels.h"
#include "register.h"

#include "tl/basics.h"

/* ---- moving ---- */

#define KEEP(TABLE, ITEM)                                                                          \
    "INSERT INTO moved_item SELECT case_id, " ITEM ", CAST(? AS TEXT) FROM " TABLE                 \
    " WHERE case_id = ? ON CONFLICT DO NOTHING"
static const char *const kept[] = {
    KEEP("message_case", "message"), KEEP("ask", "id"), KEEP("debtor_link", "id"),
    KEEP("debtor_deed", "id"),
    /* Which sessions show the debt is sealed. */
    ("INSERT INTO moved_item (customer, case_id, item) SELECT CAST(? AS TEXT), CAST(? AS TEXT), id "
     "FROM debtor_session WHERE 1 = 1 ON CONFLICT DO NOTHING")};

#define DROP(TABLE) "DELETE FROM " TABLE " WHERE case_id = ?"
static const char *const dropped[] = {DROP("message_case"), DROP("message_wait"),
                                      DROP("debtor_known"), DROP("debtor_try"),
                                      ("UPDATE card_mandate SET state = " SQL_MANDATE_STOPPED
                                       " WHERE case_id = ? AND state < " SQL_MANDATE_STOPPED)};

void tl_move_keep(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_customer_id former = tl_customer_copy_of(records, id).customer;
    const struct tl_cell cells[] = {tl_cell_text(former.text), tl_cell_text(TL_ID_TEXT(id))};

    for (size_t i = 0; i < TL_COUNT(kept); i++)
        tl_db_put(records->db, kept[i], cells, 2);
    for (size_t i = 0; i < TL_COUNT(dropped); i++)
        tl_db_put(records->db, dropped[i], &cells[1], 1);
    tl_addresses_leave(records, id);
    tl_drafts_erase(records, id);
    tl_callbacks_drop(records, id);
    tl_register_forget(records, &cells[1]);
}

#define FORMER_MESSAGES "SELECT v.case_id, v.item FROM moved_item v JOIN message m ON m.id = v.item"

void tl_moves_erase(struct tl_records *records, const struct tl_id *id)
{
    tl_db_put(records->db,
              "INSERT INTO message_case " FORMER_MESSAGES
              " WHERE v.case_id = ? ON CONFLICT DO NOTHING",
              TL_VALUES(TL_ID_TEXT(id)));
}

/* ---- reading ---- */

bool tl_moved_from(struct tl_records *records, const char *item, const struct tl_id *id,
                   struct tl_customer_id *former)
{
    if (item[0] != '\0')
        TL_FIRST_ROW (row, records->db,
                      "SELECT customer FROM moved_item WHERE case_id = ? AND item = ?",
                      TL_VALUES(TL_ID_TEXT(id), item)) {
            TL_ROW_COPY(former->text, row, "customer");
            return true;
        }
    return false;
}

bool tl_moved_since(struct tl_records *records, const char *item, const struct tl_id *id)
{
    return tl_moved_from(records, item, id, &(struct tl_customer_id){""});
}

bool tl_move_stand_in(struct tl_records *records, const char *item, struct tl_id *id)
{
    static const char *const others[] = {
        "SELECT case_id FROM message_case WHERE message = ? AND case_id <> ? ORDER BY 1 LIMIT 1",
        "SELECT d.case_id FROM moved_item v JOIN customer_debt d ON d.customer = v.customer"
        " WHERE v.item = ? AND v.case_id = ? AND v.customer <> '' ORDER BY 1 LIMIT 1"};
    const struct tl_cell cells[] = {tl_cell_text(item), tl_cell_text(TL_ID_TEXT(id))};

    if (!tl_moved_since(records, item, id))
        return true;
    for (size_t i = 0; i < TL_COUNT(others); i++)
        TL_FIRST_ROW (row, records->db, others[i], cells, 2)
            if (tl_cell_to_case(id, &row->cell[0]))
                return true;
    return false;
}

bool tl_move_is_hold(const struct tl_stored_hold *hold)
{
    return hold->cause == TL_CAUSE_CHANGE_WAITS &&
           (strcmp(hold->text, TL_MOVE_WAITS) == 0 || strcmp(hold->text, TL_MOVE_MISSED) == 0);
}

bool tl_move_is_awaited(struct tl_records *records, const struct tl_id *id)
{
    bool awaited = false;

    TL_HOLDS_OF_DEBT (hold, records, id)
        awaited = awaited || tl_move_is_hold(hold);
    return awaited;
}

int64_t tl_move_leaf(struct tl_db *book, const struct tl_id *id)
{
    return tl_db_number(book,
                        "SELECT coalesce(max(leaf), 0) FROM leaf WHERE case_id = ? AND type ="
                        " 'PERSON_MATCH' AND ref LIKE '" TL_MOVE_REF "%'",
                        TL_VALUES(TL_ID_TEXT(id)), 0);
}
