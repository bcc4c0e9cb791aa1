/* Finds the open debts of one customer. */
#include "customer_debts.h"

#include "base/mem.h"
#include "records/labels.h"

void tl_customer_debts(struct tl_due_list *list, struct tl_casebook *book,
                       const struct tl_id *case_id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(case_id));
    struct tl_id *id = NULL;
    size_t count = 0;
    size_t cap = 0;

    TL_FEW_ROWS (row, book->db,
                 "SELECT c.case_id FROM case_now c CROSS JOIN progress p WHERE c.case_id IN (SELECT"
                 " CAST(? AS TEXT) UNION SELECT o.case_id FROM name n JOIN name o ON o.customer ="
                 " n.customer WHERE n.case_id = ?) AND c.owner = (SELECT owner FROM case_now WHERE"
                 " case_id = ?) AND c.party <> 0 AND c.ended = 0 AND c.holder = p.member AND"
                 " c.owed_minor > 0 ORDER BY c.due_on, c.case_id",
                 TL_VALUES(cell, cell, cell)) {
        id = tl_mem_grow(id, &cap, count + 1u, sizeof *id);
        count += tl_cell_to_case(&id[count], tl_row_cell(row, "case_id"));
    }
    for (size_t i = 0; i < count; i++)
        (void)tl_due_add_case(list, book, &id[i]);
    tl_mem_free(id);
}
