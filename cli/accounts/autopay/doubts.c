/* Looks through the bank register and the lists. */
#include "doubts.h"

#include "bank_files/statement.h"
#include "tables/stored_numbers.h"

#include "tl/listing.h"

/* A return that names nobody may take back any debit of its amount in these days. */
#define UNNAMED_DAYS 120
#define FILE_DAYS    4 /* from a debit's file to its settlement, over a long weekend */

#define WAITS     " WHERE e.state = 'waiting' AND e.amount_minor < 0"
#define NO_DEBITS " NOT EXISTS (SELECT 1 FROM debit_doubt q WHERE q.entry = e.id)"
#define BY_DEBIT                                                                                   \
    "SELECT t.case_id FROM bank_entry e JOIN debit_doubt q ON q.entry = e.id JOIN debit t ON"      \
    " t.id = q.debit" WAITS
#define BY_CANDIDATE                                                                               \
    "SELECT s.case_id FROM bank_entry e JOIN bank_share s ON s.entry = e.id" WAITS                 \
    " AND s.case_id <> '' AND (s.named <> 0 OR (e.kind = ? AND" NO_DEBITS "))"
/* The inbox keeps only a few candidates. */
#define BY_AMOUNT                                                                                  \
    "SELECT t.case_id FROM bank_entry e JOIN debit t ON t.whole_minor IN (-e.amount_minor,"        \
    " e.original_minor) AND t.settle_on BETWEEN e.booked_on - ? AND e.booked_on" WAITS             \
    " AND e.kind = ? AND t.state = " SQL_DEBIT_SENT                                                \
    " AND e.currency = CASE t.scheme WHEN 0 THEN 840 ELSE 978 END"                                 \
    " AND" NO_DEBITS " AND NOT EXISTS (SELECT 1 FROM bank_share s WHERE s.entry = e.id AND"        \
    " s.named <> 0)"

struct tl_json *tl_debits_in_doubt(struct tl_debit_session *d)
{
    struct tl_json *named = tl_json_array();
    struct tl_json *all = tl_json_object();

    TL_EACH_ROW (row, d->db, BY_DEBIT " UNION " BY_CANDIDATE " UNION " BY_AMOUNT,
                 TL_VALUES(TL_LINE_RETURN, UNNAMED_DAYS, TL_LINE_RETURN))
        tl_json_add(named, tl_json_text(tl_row_bytes(row, "case_id")));
    TL_EACH_ITEM (item, named) {
        const char *hex = tl_json_chars(item);

        tl_json_set_int(all, hex, 1);
        TL_FEW_ROWS (row, d->book->db,
                     "SELECT o.case_id FROM name n JOIN name o ON o.customer = n.customer WHERE"
                     " n.case_id = ? AND n.customer <> ''",
                     TL_VALUES(hex))
            tl_json_set_int(all, (const char *)tl_row_bytes(row, "case_id").ptr, 1);
    }
    tl_json_free(named);
    return all;
}

bool tl_debit_listed_early(const struct tl_case *c, const struct tl_debit *debit)
{
    struct tl_listing listing;

    tl_listing_read(&listing, c);
    for (const struct tl_list_row *row = listing.row; row < listing.row + listing.rows; row++)
        if (row->unexplained_minor == -debit->amount_minor && row->on < debit->settle_on &&
            row->on >= debit->settle_on - FILE_DAYS)
            return true;
    return false;
}
