/* Finds the customers whose payment habits have lately got worse. */
#include "survey.h"

#include "base/today.h"
#include "records/predictions.h"
#include "workspace/inside.h"

#define SHOWN_MAX 8
/* After that it is no news, and only the customer's page says it. */
#define NEWS_DAYS 14

enum tl_status tl_today_slower(struct tl_workspace *ws, struct tl_json *needs, struct tl_why *why)
{
    struct tl_json *rows;
    int64_t count = 0;
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    TL_PAY_HABITS (habit, records, TL_ROWS_ALL,
                   "WHERE worse_on IS NOT NULL AND open > 0 ORDER BY worse_on DESC, customer DESC",
                   NULL, 0) {
        if (habit->worse_on <= tl_today() - NEWS_DAYS || count++ == SHOWN_MAX)
            break;
        tl_json_add(rows,
                    TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(habit->case_id.b, TL_ID_BYTES))),
                              TL_STR("record", habit->customer.text),
                              TL_INT("earlier_days", habit->earlier_days),
                              TL_INT("recent_days", habit->recent_days)));
    }
    tl_json_set(needs, "slower", rows);
    tl_json_set_bool(needs, "more_slower", count > SHOWN_MAX);
    return tl_db_status(records->db, why);
}
