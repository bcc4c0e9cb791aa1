/* Stores callbacks. */
#include "callbacks.h"

#include "labels.h"

#include "base/mem.h"

/* No call completes the callback of a debt that has ended. */
#define KEPT_S (INT64_C(90) * 86400)

#define SELECT                                                                                     \
    "SELECT case_id, customer, staff, at_s, set_s, offset_min, asked FROM callback WHERE "

static bool take_callback(struct tl_stored_callback *one, const struct tl_db_row *row)
{
    *one = (struct tl_stored_callback){.staff = row->cell[2].number,
                                       .at_s = row->cell[3].number,
                                       .set_s = row->cell[4].number,
                                       .offset_min = (int32_t)row->cell[5].number,
                                       .asked = row->cell[6].number != 0};
    TL_ROW_COPY(one->customer.text, row, "customer");
    return tl_cell_to_case(&one->case_id, &row->cell[0]);
}

struct tl_stored_callbacks tl_callbacks_until(struct tl_records *records, int64_t until_s)
{
    struct tl_stored_callbacks all = {.count = 0};
    struct tl_stored_callback one;

    TL_EACH_ROW (row, records->db, SELECT "at_s <= ? ORDER BY at_s, case_id", TL_VALUES(until_s))
        if (take_callback(&one, row))
            TL_APPEND(all.item, all.count, all.cap, one);
    return all;
}

bool tl_callbacks_find(struct tl_records *records, const struct tl_id *case_id,
                       struct tl_stored_callback *out)
{
    TL_FIRST_ROW (row, records->db, SELECT "case_id = ?", TL_VALUES(TL_ID_TEXT(case_id)))
        return take_callback(out, row);
    return false;
}

bool tl_callbacks_reserve(struct tl_records *records, const struct tl_alias *customer,
                          int64_t from_s)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM callback WHERE customer = ? AND at_s >= ? LIMIT 1",
                        TL_VALUES(customer->text, from_s), 0) != 0;
}

void tl_callbacks_drop(struct tl_records *records, const struct tl_id *case_id)
{
    tl_db_put(records->db, "DELETE FROM callback WHERE case_id = ?",
              TL_VALUES(TL_ID_TEXT(case_id)));
}

enum tl_status tl_callbacks_put(struct tl_records *records,
                                const struct tl_stored_callback *callback, struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_callbacks_drop(records, &callback->case_id);
    tl_db_put(records->db, "DELETE FROM callback WHERE at_s < ?",
              TL_VALUES(callback->set_s - KEPT_S));
    tl_db_put(records->db, "INSERT INTO callback VALUES (?, ?, ?, ?, ?, ?, ?)",
              TL_VALUES(TL_ID_TEXT(&callback->case_id), callback->customer.text, callback->staff,
                        callback->at_s, callback->set_s, callback->offset_min, callback->asked));
    return tl_records_commit(records->db, why);
}
