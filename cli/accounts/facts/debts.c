/* Finds and reads the consumer debts that the other steps work on. */
#include "following.h"

#include "base/mem.h"
#include "records/labels.h"

struct tl_facts_debt tl_facts_debt_read(struct tl_workspace *ws, const struct tl_id *id)
{
    struct tl_facts_debt debt = {.record = NULL};
    const struct tl_cell member = tl_cell_text(ws->key.member);
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(id)), member, member};

    TL_FIRST_ROW (
        row, ws->book.db,
        "SELECT c.record, c.owner FROM case_now c WHERE c.case_id = ? AND c.party <> 0 AND"
        " c.ended = 0 AND c.undone = 0 AND c.record IS NOT NULL AND (c.owner = ? OR c.holder "
        "= ?) AND " TL_IS_CONSUMER_DEBT,
        cells, 3) {
        const struct tl_bytes record = tl_row_bytes(row, "record");

        TL_ROW_COPY(debt.client, row, "owner");
        debt.record = tl_mem_copy((const char *)record.ptr, record.len);
        if (tl_case_decode(&debt.c, tl_bytes(debt.record, record.len)) != TL_OK) {
            tl_mem_free(debt.record);
            debt.record = NULL;
        }
    }
    if (debt.record != NULL && strcmp(debt.client, ws->key.member) == 0) {
        debt.client[0] = '\0';
        TL_FIRST_ROW (row, ws->records.db,
                      "SELECT coalesce(source, '') FROM label WHERE case_id = ?", cells, 1)
            tl_cell_copy(debt.client, TL_FACTS_CLIENT, &row->cell[0]);
    }
    return debt;
}

void tl_facts_unread(struct tl_records *records, const struct tl_id *id)
{
    tl_db_put(records->db,
              "INSERT INTO debt_fact VALUES (?, NULL, 0, 1, 0) ON CONFLICT (case_id) DO UPDATE SET"
              " unread = 1, stamp = debt_fact.stamp + 1",
              TL_VALUES(TL_ID_TEXT(id)));
}
