/* Compares a debt's unlisted late fees with what its customer was billed since it fell due. */
#include "fee_twin.h"

#include "reporting/posting.h"
#include "reporting/table.h"

#include "tl/listing.h"

struct search {
    struct tl_casebook *book;
    struct tl_cell id;
    int32_t due_on;
    int64_t unlisted_minor;
    struct tl_fee_twin twin;
};

/* It takes the debt, the amount and the due date. */
#define POSTINGS                                                                                   \
    " FROM name a CROSS JOIN case_now d CROSS JOIN name n CROSS JOIN case_now c CROSS JOIN"        \
    " posting p WHERE a.case_id = ? AND d.case_id = a.case_id AND n.customer = a.customer AND"     \
    " c.case_id = n.case_id AND p.case_id = c.case_id AND c.owner = d.owner AND c.currency ="      \
    " d.currency AND c.undone = 0 AND c.stage <> 'cancelled' AND abs(p.amount_minor) = ? AND "
#define BILLED_SINCE                                                                               \
    POSTINGS "p.day > ? AND p.amount_minor > 0 AND c.case_id <> d.case_id AND (p.kind = 'invoice'" \
             " OR (p.kind = 'unexplained' AND c.unexplained_minor > 0))"
#define BILLED_BEFORE POSTINGS "p.day <= ? AND p.kind = 'invoice'"
#define WAIVED_SINCE                                                                               \
    POSTINGS "p.day > ? AND p.amount_minor < 0 AND p.ref = '" TL_POSTING_FORGIVEN "'"

/* An amount that the customer was billed before is a price.  Each waiver answers for one twin. */
static void try_amount(struct search *s, int64_t minor)
{
    struct tl_db *db = s->book->db;
    const struct tl_cell cells[] = {s->id, tl_cell_int(minor), tl_cell_int(s->due_on)};
    const int64_t twins = tl_db_number(db, "SELECT count(*)" BILLED_SINCE, cells, 3, 0);

    if (twins == 0 || twins <= tl_db_number(db, "SELECT count(*)" WAIVED_SINCE, cells, 3, 0) ||
        tl_db_number(db, "SELECT count(*)" BILLED_BEFORE, cells, 3, 0) > 0)
        return;
    s->twin.minor = minor;
    TL_FIRST_ROW (row, db, "SELECT n.number" BILLED_SINCE " ORDER BY p.leaf DESC LIMIT 1", cells, 3)
        TL_SHORTEN(s->twin.number, "%s", tl_cell_chars(tl_row_cell(row, "number")));
}

struct tl_fee_twin tl_fee_twin_of(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct search s = {.book = book, .id = tl_cell_text(TL_ID_TEXT(case_id))};

    TL_CASE_OF (c, book, s.id)
        if (c->fees > 0 && !tl_case_ended(c)) {
            const int64_t own = tl_listing_sums(c).own_minor;

            s.unlisted_minor = own < c->fee_minor ? own : c->fee_minor;
            s.due_on = c->due_on;
        }
    if (s.unlisted_minor > 0)
        try_amount(&s, s.unlisted_minor);
    if (s.unlisted_minor > 0 && s.twin.minor == 0)
        TL_FEW_ROWS (
            row, book->db,
            "SELECT DISTINCT amount_minor FROM posting WHERE case_id = ? AND kind = 'fee' AND"
            " amount_minor > 0 ORDER BY 1",
            &s.id, 1) {
            if (tl_row_int(row, "amount_minor") < s.unlisted_minor)
                try_amount(&s, tl_row_int(row, "amount_minor"));
            if (s.twin.minor != 0)
                break;
        }
    return s.twin;
}
