/* Surveys what an agency's clients have done lately, and the accounts that cannot be worked. */
#include "survey.h"

#include "base/today.h"
#include "db/db_json.h"
#include "reporting/table.h"
#include "reporting/wrong_number.h"

#define NEWS_DAYS 7
#define ROWS_MAX  8u

/* Each list has its first rows and their count. */
static void keep_first(struct tl_json *list, struct tl_json *rows, const struct tl_db_row *row)
{
    tl_json_raise(list, "count", 1);
    if (tl_json_count(rows) < ROWS_MAX)
        tl_json_add(rows, tl_db_json(row));
}

static struct tl_json *news_of(struct tl_casebook *book, const char *sql)
{
    struct tl_json *list = tl_json_object();
    struct tl_json *rows = tl_json_array();

    TL_EACH_ROW (row, book->db, sql, TL_VALUES(TL_DATE(tl_today() - NEWS_DAYS)))
        keep_first(list, rows, row);
    tl_json_set(list, "rows", rows);
    return list;
}

static struct tl_json *wrong_numbers_of(struct tl_casebook *book)
{
    struct tl_json *list = tl_json_object();
    struct tl_json *rows = tl_json_array();

    TL_EACH_ROW (row, book->db,
                 "SELECT c.case_id AS \"case\", n.number, c.owed_minor, c.currency FROM case_now c"
                 " CROSS JOIN progress g LEFT JOIN name n ON n.case_id = c.case_id WHERE c.case_id"
                 " IN (SELECT case_id FROM leaf WHERE type = 'WRONG_NUMBER') AND c.holder ="
                 " g.member AND c.party <> 0 AND c.ended = 0 ORDER BY c.owed_minor DESC, 1",
                 NULL, 0)
        TL_CASE_OF (c, book, *tl_row_cell(row, "case"))
            if (tl_has_wrong_number(c))
                keep_first(list, rows, row);
    tl_json_set(list, "rows", rows);
    return list;
}

/* A debt that is placed with the member again is no longer news. */
static const char recalled[] =
    "SELECT p.case_id AS \"case\", n.number, c.owner, p.ended_on FROM placement p CROSS JOIN"
    " progress g LEFT JOIN case_now c ON c.case_id = p.case_id LEFT JOIN name n ON n.case_id ="
    " p.case_id WHERE p.agency = g.member AND p.ended_on > ? AND p.ended_by NOT IN"
    " ('engine.answer', 'engine.recall_ended') AND NOT EXISTS (SELECT 1 FROM placement q WHERE"
    " q.case_id = p.case_id AND q.agency = p.agency AND q.leaf > p.leaf)"
    " ORDER BY p.ended_leaf DESC";

static const char paid_directly[] =
    "SELECT y.case_id AS \"case\", n.number, c.owner, y.amount_minor, c.currency, y.paid_on FROM"
    " payment y CROSS JOIN progress g JOIN case_now c ON c.case_id = y.case_id"
    " LEFT JOIN name n ON n.case_id = y.case_id WHERE y.placement IS NOT NULL AND"
    " y.agency = g.member AND y.received_by = c.owner AND y.amount_minor <> 0 AND"
    " (SELECT recorded FROM leaf WHERE leaf = coalesce(y.entry, y.leaf)) > ? ORDER BY y.leaf DESC";

static const char unplaced[] =
    "SELECT owner, jurisdiction, count(*) AS debts, min(case_id) AS one FROM case_now"
    " WHERE unplaced <> 0 AND ended = 0 AND undone = 0 GROUP BY owner, jurisdiction"
    " ORDER BY 3 DESC, 1, 2 LIMIT 50";

void tl_survey_clients(struct tl_json *survey, struct tl_casebook *book)
{
    TL_SET(survey, TL_TREE("recalled", news_of(book, recalled)),
           TL_TREE("paid_directly", news_of(book, paid_directly)),
           TL_TREE("wrong_numbers", wrong_numbers_of(book)),
           TL_TREE("unplaced", tl_db_json_rows(book->db, unplaced, NULL, 0)));
}
