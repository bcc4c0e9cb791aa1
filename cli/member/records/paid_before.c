/* Stores what had been paid on debts when they were imported. */
#include "paid_before.h"

enum tl_status tl_paid_before_keep(struct tl_records *records, const struct tl_paid_before *debts,
                                   size_t count, struct tl_why *why)
{
    if (count == 0)
        return TL_OK;
    tl_db_begin(records->db);
    for (size_t i = 0; i < count; i++)
        tl_db_put(records->db,
                  "INSERT INTO paid_before VALUES (?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET day"
                  " = excluded.day, paid_minor = excluded.paid_minor",
                  TL_VALUES(TL_ID_TEXT(&debts[i].case_id), debts[i].on, debts[i].minor));
    return tl_records_commit(records->db, why);
}

bool tl_paid_before_holds(struct tl_db *db, const struct tl_id *case_id, int32_t on, int64_t minor)
{
    return tl_db_number(
               db, "SELECT 1 FROM paid_before WHERE case_id = ? AND day > ? AND paid_minor >= ?",
               TL_VALUES(TL_ID_TEXT(case_id), on, minor), 0) != 0;
}
