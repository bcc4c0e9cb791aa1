/* Stores days off one by one, so that ranges may overlap, and a part of one can be removed. */
#include "days_off.h"

bool tl_is_day_off(struct tl_records *records, int32_t day)
{
    return tl_db_number(records->db, "SELECT 1 FROM day_off WHERE day = ?", TL_VALUES(day), 0) != 0;
}

struct tl_json *tl_days_off_from(struct tl_records *records, int32_t day)
{
    struct tl_json *days = tl_json_array();

    TL_EACH_ROW (row, records->db, "SELECT day FROM day_off WHERE day >= ? ORDER BY day",
                 TL_VALUES(day))
        tl_json_add(days, tl_json_int(tl_row_int(row, "day")));
    return days;
}

enum tl_status tl_days_off_put(struct tl_records *records, const int32_t range[2], bool off,
                               int64_t *changed, struct tl_why *why)
{
    *changed = 0;
    tl_db_begin(records->db);
    for (int32_t day = range[0]; day <= range[1]; day++) {
        *changed += tl_is_day_off(records, day) != off;
        tl_db_put(records->db,
                  off ? "INSERT INTO day_off VALUES (?) ON CONFLICT DO NOTHING"
                      : "DELETE FROM day_off WHERE day = ?",
                  TL_VALUES(day));
    }
    return tl_records_commit(records->db, why);
}
