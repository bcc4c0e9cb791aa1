/* Follows a debt's credit through its records.  An agency sees what its payments and their
 * reversals did to a debt, even when it can no longer read the balance. */
#include "left.h"

#include "reporting/table.h"

struct departure_follower {
    struct tl_casebook *book;
    int64_t minor;
    int64_t reversal; /* the last such entry */
};

static int64_t applied_by(const struct tl_json *allocation)
{
    static const char *const parts[] = {"principal_minor", "interest_minor", "fee_minor",
                                        "cost_minor", "tax_minor"};
    int64_t sum = 0;

    for (size_t i = 0; i < TL_COUNT(parts); i++)
        sum += tl_json_get_int(allocation, parts[i]);
    return sum;
}

int64_t tl_left_credit(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct departure_follower f = {.book = book};

    /* body, leaf, type, rule, cause.  REFUND_DUE has the whole credit, each time it grows.  A
     * reversal uses up credit by its whole amount, directly or by the allocation that follows it.
     */
    TL_EACH_ROW (row, book->db,
                 "SELECT body, leaf, type, rule, cause FROM leaf WHERE case_id = ? AND void = 0 AND"
                 " type IN ('REFUND_DUE', 'REFUND_PAID', 'ALLOCATION') ORDER BY leaf",
                 TL_VALUES(TL_ID_TEXT(case_id))) {
        struct tl_json *body =
            tl_book_body(f.book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        if (tl_cell_is(tl_row_cell(row, "type"), "REFUND_DUE")) {
            f.minor = tl_json_get_int(body, "amount_minor");
        } else if (tl_cell_is(tl_row_cell(row, "type"), "REFUND_PAID")) {
            f.minor -= tl_json_get_int(body, "amount_minor");
        } else if (tl_json_get_bool(body, "reversed")) {
            f.minor -= tl_json_get_int(body, "unapplied_minor") + applied_by(body);
            f.reversal = tl_row_int(row, "cause");
        } else if (tl_cell_is(tl_row_cell(row, "rule"), "engine.credit") &&
                   tl_row_int(row, "cause") != f.reversal) {
            f.minor -= applied_by(body);
        }
        tl_json_free(body);
    }
    return f.minor > 0 ? f.minor : 0;
}

int64_t tl_left_applied(struct tl_casebook *book, const struct tl_id *case_id, uint64_t entry)
{
    struct departure_follower f = {.book = book};

    TL_EACH_ROW (
        row, book->db,
        "SELECT body, leaf FROM leaf WHERE case_id = ? AND cause = ? AND type = 'ALLOCATION'",
        TL_VALUES(TL_ID_TEXT(case_id), (int64_t)entry)) {
        struct tl_json *body =
            tl_book_body(f.book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        f.minor += tl_json_get_bool(body, "reversed") ? -applied_by(body) : applied_by(body);
        tl_json_free(body);
    }
    return f.minor;
}
