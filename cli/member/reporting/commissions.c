/* Reads the commissions from the contract's decisions. */
#include "commissions.h"

#include "table.h"

struct commission_reader {
    struct tl_casebook *book;
    struct tl_commissions found;
};

static bool take(struct commission_reader *r, const struct tl_db_row *row)
{
    struct tl_json *body = tl_book_body(r->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

    if (body != NULL && !tl_json_get_bool(body, "direct")) {
        const int64_t commission = tl_json_get_int(body, "commission_minor");

        r->found.minor[r->found.count] = commission + tl_json_get_int(body, "costs_minor");
        r->found.net_minor[r->found.count++] = tl_json_get_int(body, "earning_minor") - commission;
    }
    tl_json_free(body);
    return r->found.count < TL_COLLECTIONS_MAX;
}

struct tl_commissions tl_commissions_of_case(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct commission_reader r = {.book = book};

    TL_FEW_ROWS (
        row, book->db,
        "SELECT body, leaf FROM leaf WHERE case_id = ? AND type = 'COMMISSION_DUE' ORDER BY"
        " leaf DESC",
        TL_VALUES(TL_ID_TEXT(case_id)))
        if (!take(&r, row))
            break;
    return r.found;
}

int64_t tl_commission_of_payment(struct tl_casebook *book, int64_t payment_leaf)
{
    struct commission_reader r = {.book = book};

    TL_FEW_ROWS (row, book->db,
                 "SELECT l.body, l.leaf FROM payment p CROSS JOIN leaf l WHERE p.leaf = ? AND"
                 " l.case_id = p.case_id AND l.type = 'COMMISSION_DUE' AND l.cause = p.entry AND"
                 " l.rule = 'engine.commission' ORDER BY l.leaf LIMIT 1",
                 TL_VALUES(payment_leaf))
        if (!take(&r, row))
            break;
    return r.found.minor[0];
}
