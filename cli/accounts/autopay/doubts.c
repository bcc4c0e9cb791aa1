/* Looks through the bank register and the lists. */
#include "doubts.h"

#include "bank_files/statement.h"
#include "records/register.h"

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
    "SELECT t.case_id FROM bank_entry e JOIN debit t ON t.amount_minor IN (-e.amount_minor,"       \
    " e.original_minor) AND t.settle_on BETWEEN e.booked_on - ? AND e.booked_on" WAITS             \
    " AND e.kind = ? AND t.state = 0 AND e.currency = CASE t.scheme WHEN 0 THEN 840 ELSE 978 END"  \
    " AND" NO_DEBITS " AND NOT EXISTS (SELECT 1 FROM bank_share s WHERE s.entry = e.id AND"        \
    " s.named <> 0)"

static bool take_case(void *host, const struct tl_db_row *row)
{
    tl_json_add(host, tl_json_text(row->cell[0].bytes));
    return true;
}

static bool take_key(void *host, const struct tl_db_row *row)
{
    tl_json_set_int(host, (const char *)row->cell[0].bytes.ptr, 1);
    return true;
}

struct tl_json *tl_debits_in_doubt(struct tl_debiting *d)
{
    const struct tl_cell cells[] = {tl_cell_int(TL_LINE_RETURN), tl_cell_int(UNNAMED_DAYS),
                                    tl_cell_int(TL_LINE_RETURN)};
    struct tl_json *named = tl_json_array();
    struct tl_json *all = tl_json_object();

    if (tl_register_exists(d->records))
        tl_db_each(d->db, BY_DEBIT " UNION " BY_CANDIDATE " UNION " BY_AMOUNT, cells, 3,
                   &(struct tl_db_visitor){take_case, named});
    for (size_t i = 0; i < tl_json_count(named); i++) {
        const char *hex = tl_json_chars(tl_json_at(named, i));
        const struct tl_cell id = tl_cell_text(hex);

        tl_json_set_int(all, hex, 1);
        tl_db_few(d->book->db,
                  "SELECT o.case_id FROM name n JOIN name o ON o.customer = n.customer WHERE"
                  " n.case_id = ? AND n.customer <> ''",
                  &id, 1, &(struct tl_db_visitor){take_key, all});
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
