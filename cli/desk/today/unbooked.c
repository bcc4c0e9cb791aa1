/* Finds what was forgiven or written off here, and is still open in the creditor's lists. */
#include "survey.h"

#include "book/posting.h"
#include "import/runs.h"
#include "workspace/inside.h"

#include "tl/listing.h"
#include "tl/loss.h"

#define SHOWN_MAX 3u

struct search {
    struct tl_records *records;
    struct tl_json *rows;
    int64_t count;
};

static bool take_case(void *host, const struct tl_db_row *row)
{
    struct search *s = host;
    struct tl_json *found;
    struct tl_case c;
    int64_t minor;

    if (tl_case_decode(&c, row->cell[1].bytes) != TL_OK)
        return true;
    minor = tl_loss_unbooked(&c, tl_listing_sums(&c).listed_minor).minor;
    if (minor == 0 || !tl_runs_have_listed(s->records, &row->cell[0]) || s->count++ >= SHOWN_MAX)
        return true;
    found = tl_json_object();
    tl_json_set(found, "case", tl_json_text(row->cell[0].bytes));
    tl_json_set(found, "number", tl_json_text(row->cell[2].bytes));
    tl_json_set_int(found, "amount_minor", minor);
    tl_json_set_int(found, "currency", c.currency);
    tl_json_add(s->rows, found);
    return true;
}

enum tl_status tl_today_unbooked(struct tl_workspace *ws, struct tl_json *needs, struct tl_why *why)
{
    struct search s = {.count = 0};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_records(ws, &s.records, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK || !tl_db_has(s.records->db, "list_case"))
        return status;
    s.rows = tl_json_array();
    tl_db_each(book->db,
               "SELECT c.case_id, c.record, coalesce(n.number, c.case_id) FROM (SELECT case_id,"
               " min(day) AS day FROM posting WHERE " TL_POSTING_IS_LOSS
               " GROUP BY case_id) p CROSS"
               " JOIN case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE c.case_id ="
               " p.case_id AND c.party <> 0 ORDER BY p.day, 3",
               NULL, 0, &(struct tl_db_visitor){take_case, &s});
    tl_json_set(needs, "unbooked", s.rows);
    tl_json_set_int(needs, "unbooked_count", s.count);
    status = tl_db_status(book->db, why);
    return status == TL_OK ? tl_db_status(s.records->db, why) : status;
}
