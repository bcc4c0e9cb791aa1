/* Gives pages of a survey's lists, with each row as it is now. */
#include "survey.h"

#include "broken.h"

#include "base/among.h"
#include "base/mem.h"
#include "pipeline/list.h"
#include "records/complaints.h"
#include "result/emit.h"
#include "workspace/inside.h"

uint64_t tl_survey_still_due(const struct tl_survey_reading *reading, const struct tl_json *kind,
                             uint64_t from, uint64_t count)
{
    const char *word = tl_json_get_str(kind, "kind");
    const bool broken = strcmp(word, TL_BROKEN_PROMISE) == 0;
    uint64_t gone = 0;

    for (uint64_t at = from; at < from + count && at < tl_items_count(kind); at++) {
        const struct tl_today_item item = tl_items_at(kind, at);
        struct tl_json *row = tl_work_item(reading->book, reading->outlook, &item.case_id,
                                           broken ? "call" : word, item.leaf);
        struct tl_json *plan = broken ? tl_broken_plan_of(reading->book, &item.case_id) : NULL;

        if (plan != NULL) { /* its row stands for the call too */
            tl_json_share_given(plan, row, "time_barred");
            tl_json_free(row);
            row = plan;
        }
        gone += row == NULL;
        if (row == NULL)
            continue;
        tl_json_set_str(row, "kind", word);
        if (tl_json_get_int(row, "days_past_due") > 0)
            tl_json_raise(row, "days_past_due", tl_casebook_lag(reading->book));
        tl_json_add(reading->rows, row);
    }
    return gone;
}

static enum tl_status give(struct tl_json *rows, uint64_t total, enum tl_status status,
                           struct tl_json **out)
{
    struct tl_json *page = TL_OBJECT(TL_INT("total", (int64_t)total), TL_TREE("rows", rows));

    return tl_give_if_ok(status, page, out);
}

enum tl_status tl_today_work(struct tl_workspace *ws, const struct tl_today_part *part,
                             struct tl_json **out, struct tl_why *why)
{
    const struct tl_json *kinds = tl_json_get(part->survey, "kinds");
    const uint64_t end = part->from + part->count;
    struct tl_survey_reading reading = {.rows = tl_json_array()};
    uint64_t total = 0;
    uint64_t gone = 0;
    enum tl_status status = tl_workspace_book(ws, &reading.book, why);

    if (status != TL_OK)
        return give(reading.rows, 0, status, out);
    reading.outlook = tl_outlook_with_facts(ws);
    TL_EACH_ITEM (kind, kinds) {
        const uint64_t from = part->from > total ? part->from : total;

        if (part->of != NULL && strcmp(part->of, tl_json_get_str(kind, "kind")) != 0)
            continue;
        if (from < end)
            gone += tl_survey_still_due(&reading, kind, from - total, end - from);
        total += tl_items_count(kind);
    }
    status = tl_db_status(reading.book->db, why);
    if (status == TL_OK)
        status = tl_outlook_status(reading.outlook, why);
    tl_outlook_free(reading.outlook);
    return give(reading.rows, total - gone, status, out);
}

enum tl_status tl_today_complaints(struct tl_workspace *ws, struct tl_json **out,
                                   struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_complaints open = {.item = NULL};
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status == TL_OK) {
        open = tl_complaints_read(records, NULL);
        status = tl_db_status(records->db, why);
    }
    for (size_t i = 0; i < open.count; i++)
        tl_json_add(rows, tl_work_complaint(ws, &open.item[i]));
    tl_mem_free(open.item);
    return tl_give_if_ok(status, rows, out);
}

enum tl_status tl_today_approvals(struct tl_workspace *ws, const struct tl_today_part *part,
                                  struct tl_json **out, struct tl_why *why)
{
    const struct tl_json *list = tl_json_get(part->survey, "approvals");
    struct tl_json *rows = tl_json_array();
    uint64_t total = tl_items_count(list);
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK && part->from == 0)
        status = tl_work_proposals(book, rows, why);
    total += tl_json_count(rows);
    for (uint64_t at = part->from;
         at < part->from + part->count && at < tl_items_count(list) && status == TL_OK; at++) {
        const struct tl_today_item item = tl_items_at(list, at);
        const size_t before = tl_json_count(rows);

        status = tl_work_approvals_of(book, &item.case_id, rows, why);
        total -= tl_json_count(rows) == before;
    }
    return give(rows, total, status, out);
}

enum tl_status tl_today_blocked(struct tl_workspace *ws, const struct tl_today_part *part,
                                struct tl_json **out, struct tl_why *why)
{
    const struct tl_json *cause =
        tl_json_find(tl_json_get(tl_json_get(part->survey, "blocked"), "causes"), "key",
                     part->of != NULL ? part->of : "");
    struct tl_json *rows = tl_json_array();
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK && cause == NULL)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "nothing is blocked for this cause now");
    for (uint64_t at = part->from;
         at < part->from + part->count && at < tl_items_count(cause) && status == TL_OK; at++) {
        const struct tl_today_item item = tl_items_at(cause, at);

        TL_FIRST_ROW (
            row, book->db,
            "SELECT c.case_id, n.number, n.customer, c.currency, c.owed_minor FROM case_now c"
            " LEFT JOIN name n ON n.case_id = c.case_id WHERE c.case_id = ? AND c.party <> 0",
            TL_VALUES(TL_ID_TEXT(&item.case_id))) {
            static const struct tl_column columns[] = {
                TL_COLUMN("case", "", CASE), TL_COLUMN("number", "", TEXT),
                TL_COLUMN("customer", "", TEXT), TL_COLUMN("currency", "", CURRENCY),
                TL_COLUMN("owed_minor", "", MONEY)};

            tl_json_add(rows, tl_work_row(columns, row));
        }
        status = tl_db_status(book->db, why);
    }
    status = give(rows, tl_items_count(cause), status, out);
    if (status == TL_OK)
        tl_json_set(*out, "cause", tl_json_keep(cause));
    return status;
}
