/* Tells a customer's own cases from those that a link brought. */
#include "first_party.h"

#include "records/labels.h"

bool tl_is_linked(struct tl_records *records, const struct tl_id *id, const char *customer)
{
    if (customer != NULL)
        TL_LABEL_OF (label, records, id)
            return !label->erased && !tl_bytes_eq(label->customer, tl_bytes_str(customer));
    return false;
}

bool tl_first_party(struct tl_records *records, struct tl_casebook *book, const char *customer,
                    const struct tl_id *linked, struct tl_id *out)
{
    TL_EACH_ROW (row, book->db,
                 "SELECT c.case_id FROM name n JOIN case_now c ON c.case_id = n.case_id"
                 " WHERE n.customer = ? AND c.party <> 0 AND c.undone = 0"
                 " AND c.owner = (SELECT owner FROM case_now WHERE case_id = ?)"
                 " ORDER BY c.ended, c.opened_on DESC, c.case_id",
                 TL_VALUES(customer, TL_ID_TEXT(linked)))
        if (tl_cell_to_case(out, tl_row_cell(row, "case_id")) &&
            !tl_is_linked(records, out, customer))
            return true;
    return false;
}
