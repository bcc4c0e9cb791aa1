/* Follows a debt's credit through its records.  An agency sees what its payments and their
 * reversals did to a debt, even when it can no longer read the balance. */
#include "left.h"

#include "book/table.h"
#include "records/labels.h"

struct following {
    struct tl_casebook *book;
    int64_t minor;
    int64_t reversal; /* the last such entry */
};

static bool is(const struct tl_cell *cell, const char *word)
{
    return tl_bytes_eq(cell->bytes, tl_bytes_str(word));
}

static int64_t applied_by(const struct tl_json *allocation)
{
    static const char *const parts[] = {"principal_minor", "interest_minor", "fee_minor",
                                        "cost_minor", "tax_minor"};
    int64_t sum = 0;

    for (size_t i = 0; i < TL_COUNT(parts); i++)
        sum += tl_json_get_int(allocation, parts[i]);
    return sum;
}

/* body, leaf, type, rule, cause.  REFUND_DUE has the whole credit, each time it grows.  A reversal
 * uses up credit by its whole amount, directly or by the allocation that follows it. */
static bool take_record(void *host, const struct tl_db_row *row)
{
    struct following *f = host;
    struct tl_json *body = tl_book_body(f->book, &row->cell[0], row->cell[1].number);

    if (is(&row->cell[2], "REFUND_DUE")) {
        f->minor = tl_json_get_int(body, "amount_minor");
    } else if (is(&row->cell[2], "REFUND_PAID")) {
        f->minor -= tl_json_get_int(body, "amount_minor");
    } else if (tl_json_get_bool(body, "reversed")) {
        f->minor -= tl_json_get_int(body, "unapplied_minor") + applied_by(body);
        f->reversal = row->cell[4].number;
    } else if (is(&row->cell[3], "engine.credit") && row->cell[4].number != f->reversal) {
        f->minor -= applied_by(body);
    }
    tl_json_free(body);
    return true;
}

int64_t tl_left_credit(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct following f = {.book = book};

    tl_db_each(book->db,
               "SELECT body, leaf, type, rule, cause FROM leaf WHERE case_id = ? AND void = 0 AND"
               " type IN ('REFUND_DUE', 'REFUND_PAID', 'ALLOCATION') ORDER BY leaf",
               (const struct tl_cell[]){tl_cell_text(TL_ID_TEXT(case_id))}, 1,
               &(struct tl_db_visitor){take_record, &f});
    return f.minor > 0 ? f.minor : 0;
}

static bool take_allocation(void *host, const struct tl_db_row *row)
{
    struct following *f = host;
    struct tl_json *body = tl_book_body(f->book, &row->cell[0], row->cell[1].number);

    f->minor += tl_json_get_bool(body, "reversed") ? -applied_by(body) : applied_by(body);
    tl_json_free(body);
    return true;
}

int64_t tl_left_applied(struct tl_casebook *book, const struct tl_id *case_id, uint64_t entry)
{
    struct following f = {.book = book};

    tl_db_each(
        book->db,
        "SELECT body, leaf FROM leaf WHERE case_id = ? AND cause = ? AND type = 'ALLOCATION'",
        (const struct tl_cell[]){tl_cell_text(TL_ID_TEXT(case_id)), tl_cell_int((int64_t)entry)}, 2,
        &(struct tl_db_visitor){take_allocation, &f});
    return f.minor;
}
