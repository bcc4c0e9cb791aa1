/* Reads the commissions from the contract's decisions. */
#include "commissions.h"

#include "table.h"

int64_t tl_commission_of_payment(struct tl_casebook *book, int64_t payment_leaf)
{
    int64_t minor = 0;

    TL_FIRST_ROW (row, book->db,
                  "SELECT l.body, l.leaf FROM payment p CROSS JOIN leaf l WHERE p.leaf = ? AND"
                  " l.case_id = p.case_id AND l.type = 'COMMISSION_DUE' AND l.cause = p.entry AND"
                  " l.rule = 'engine.commission' ORDER BY l.leaf LIMIT 1",
                  TL_VALUES(payment_leaf)) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        if (body != NULL && !tl_json_get_bool(body, "direct"))
            minor =
                tl_json_get_int(body, "commission_minor") + tl_json_get_int(body, "costs_minor");
        tl_json_free(body);
    }
    return minor;
}
