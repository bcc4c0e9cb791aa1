/* Finds the customers whose payment habits have lately got worse. */
#include "survey.h"

#include "base/today.h"
#include "records/predictions.h"
#include "workspace/inside.h"

#define SHOWN_MAX 8
/* After that it is no news, and only the customer's page says it. */
#define NEWS_DAYS 14

struct search {
    struct tl_json *rows;
    int64_t count;
};

static bool see_habit(void *host, const struct tl_pay_habit *habit)
{
    struct search *s = host;

    if (habit->worse_on <= tl_today() - NEWS_DAYS)
        return false;
    if (s->count++ < SHOWN_MAX)
        tl_json_add(s->rows,
                    TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(habit->case_id.b, TL_ID_BYTES))),
                              TL_STR("record", habit->customer.text),
                              TL_INT("earlier_days", habit->earlier_days),
                              TL_INT("recent_days", habit->recent_days)));
    return s->count <= SHOWN_MAX;
}

enum tl_status tl_today_slower(struct tl_workspace *ws, struct tl_json *needs, struct tl_why *why)
{
    struct search s = {.count = 0};
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    s.rows = tl_json_array();
    tl_pay_habits_worse(records, &(struct tl_pay_habit_visitor){see_habit, &s});
    tl_json_set(needs, "slower", s.rows);
    tl_json_set_bool(needs, "more_slower", s.count > SHOWN_MAX);
    return tl_db_status(records->db, why);
}
