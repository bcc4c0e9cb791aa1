/* Finds what was forgiven or written off here, and is still open in the creditor's lists. */
#include "survey.h"

#include "import/runs.h"
#include "reporting/posting.h"
#include "workspace/inside.h"

#include "tl/listing.h"
#include "tl/loss.h"

#define SHOWN_MAX 3u

enum tl_status tl_today_unbooked(struct tl_workspace *ws, struct tl_json *needs, struct tl_why *why)
{
    struct tl_records *records = NULL;
    struct tl_json *rows = NULL;
    int64_t count = 0;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_databases(ws, &records, &book, why);
    if (status != TL_OK || !tl_db_any(records->db, "list_case"))
        return status;
    rows = tl_json_array();
    TL_EACH_ROW (row, book->db,
                 "SELECT c.case_id, c.record, coalesce(n.number, c.case_id) FROM (SELECT case_id,"
                 " min(day) AS day FROM posting WHERE " TL_POSTING_IS_LOSS
                 " GROUP BY case_id) p CROSS"
                 " JOIN case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE c.case_id ="
                 " p.case_id AND c.party <> 0 ORDER BY p.day, 3",
                 NULL, 0) {
        struct tl_case c;
        int64_t minor;

        if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK)
            continue;
        minor = tl_loss_unbooked(&c, tl_listing_sums(&c).listed_minor).minor;
        if (minor == 0 || !tl_runs_have_listed(records, tl_row_cell(row, "case_id")) ||
            count++ >= SHOWN_MAX)
            continue;
        tl_json_add(rows, TL_OBJECT(TL_BYTES("case", tl_row_bytes(row, "case_id")),
                                    TL_BYTES("number", row->cell[2].bytes),
                                    TL_INT("amount_minor", minor), TL_INT("currency", c.currency)));
    }
    tl_json_set(needs, "unbooked", rows);
    tl_json_set_int(needs, "unbooked_count", count);
    status = tl_db_status(book->db, why);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}
