/* Follows a debt's credit through its records.  An agency sees what its payments and their
 * reversals did to a debt, even when it can no longer read the balance. */
#include "left.h"

#include "reporting/table.h"
#include "show/stated.h"

int64_t tl_left_credit(struct tl_casebook *book, const struct tl_id *case_id)
{
    int64_t credit = 0;
    int64_t reversal = 0; /* the last such entry */

    /* REFUND_DUE has the whole credit, each time it grows.  A reversal uses up credit by its whole
     * amount, directly or by the allocation that follows it. */
    TL_EACH_ROW (row, book->db,
                 "SELECT body, leaf, type, rule, cause FROM leaf WHERE case_id = ? AND void = 0 AND"
                 " type IN ('REFUND_DUE', 'REFUND_PAID', 'ALLOCATION') ORDER BY leaf",
                 TL_VALUES(TL_ID_TEXT(case_id))) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const struct tl_stated stated =
            tl_stated_by(tl_cell_chars(tl_row_cell(row, "type")), tl_row_bytes(row, "rule"), body);

        if (tl_cell_is(tl_row_cell(row, "type"), "REFUND_DUE")) {
            credit = tl_json_get_int(body, "amount_minor");
        } else if (tl_cell_is(tl_row_cell(row, "type"), "REFUND_PAID")) {
            credit -= tl_sums_net(stated.change);
        } else if (tl_json_get_bool(body, "reversed")) {
            credit -= tl_sums_net(stated.change);
            reversal = tl_row_int(row, "cause");
        } else if (tl_cell_is(tl_row_cell(row, "rule"), "engine.credit") &&
                   tl_row_int(row, "cause") != reversal) {
            credit += stated.change[TL_SUM_UNAPPLIED];
        }
        tl_json_free(body);
    }
    return credit > 0 ? credit : 0;
}

int64_t tl_left_applied(struct tl_casebook *book, const struct tl_id *case_id, uint64_t entry)
{
    int64_t applied = 0;

    TL_EACH_ROW (
        row, book->db,
        "SELECT body, leaf, rule FROM leaf WHERE case_id = ? AND cause = ? AND type = 'ALLOCATION'",
        TL_VALUES(TL_ID_TEXT(case_id), (int64_t)entry)) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        applied -= tl_sums_owed(tl_stated_by("ALLOCATION", tl_row_bytes(row, "rule"), body).change);
        tl_json_free(body);
    }
    return applied;
}
