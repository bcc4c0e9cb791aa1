/* Stores the lines of closed months. */
#include "closed.h"

#include "postings.h"

#include "records/messages.h"

int32_t tl_closed_through(struct tl_records *records)
{
    return (int32_t)tl_db_number(records->db,
                                 "SELECT last_day FROM closed_month ORDER BY last_day DESC LIMIT 1",
                                 NULL, 0, TL_DATE_MIN - 1);
}

void tl_closed_set_through(struct tl_records *records, int32_t day)
{
    tl_db_put(records->db, "INSERT INTO closed_month VALUES (?) ON CONFLICT DO NOTHING",
              TL_VALUES(day));
}

void tl_closed_forget(struct tl_records *records, int32_t after)
{
    const struct tl_cell cell = tl_cell_int(after);

    tl_db_put(records->db, "DELETE FROM closed_month WHERE last_day > ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM closed_line WHERE day > ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM closed_interest WHERE day > ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM closed_unexplained WHERE day > ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM closed_terms WHERE since_day > ?", &cell, 1);
    tl_db_put(records->db, "UPDATE closed_terms SET until_day = ? WHERE until_day > ?",
              TL_VALUES(cell, cell));
}

/* ---- lines ---- */

#define LINES                                                                                      \
    "SELECT place, day, dated, leaf, case_id, posting, is_offset, kind, change, currency,"         \
    " amount_minor, fee_minor, method, member, reference, deposit, routes FROM closed_line WHERE "

struct closed_reader {
    struct tl_db *db;
    tl_closed_visit *visit;
    void *host;
};

static bool take_line(const struct closed_reader *reading, const struct tl_db_row *row)
{
    const struct tl_daybook_line line = {.day = (int32_t)row->cell[1].number,
                                         .dated = (int32_t)row->cell[2].number,
                                         .leaf = row->cell[3].number,
                                         .case_id = tl_cell_chars(&row->cell[4]),
                                         .posting = tl_cell_chars(&row->cell[5]),
                                         .offset = row->cell[6].number != 0,
                                         .kind = (enum tl_daybook_kind)row->cell[7].number,
                                         .change = (enum tl_daybook_change)row->cell[8].number,
                                         .currency = (uint16_t)row->cell[9].number,
                                         .amount_minor = row->cell[10].number,
                                         .fee_minor = row->cell[11].number,
                                         .method = tl_cell_chars(&row->cell[12]),
                                         .member = tl_cell_chars(&row->cell[13]),
                                         .reference = tl_cell_chars(&row->cell[14]),
                                         .deposit = tl_cell_chars(&row->cell[15]),
                                         .routes = tl_cell_chars(&row->cell[16])};

    if ((uint64_t)row->cell[7].number >= TL_DAYBOOK_KINDS ||
        (uint64_t)row->cell[8].number > TL_DAYBOOK_MATCH) {
        tl_db_fail(reading->db, TL_ERR_ENCODING,
                   "a closed month has a line of an unknown kind; upgrade this program");
        return false;
    }
    reading->visit(reading->host, &line, row->cell[0].number);
    return true;
}

void tl_closed_each(struct tl_records *records, const struct tl_daybook_query *query,
                    tl_closed_visit *visit, void *host)
{
    if (query->since > query->until)
        return;
    TL_EACH_ROW (row, records->db,
                 query->money ? LINES "day BETWEEN ? AND ? AND posting IN " TL_POSTINGS_OF_MONEY
                              : LINES "day BETWEEN ? AND ?",
                 TL_VALUES(query->since, query->until))
        if (!take_line(&(struct closed_reader){records->db, visit, host}, row))
            break;
}

void tl_closed_at(struct tl_records *records, int64_t place, tl_closed_visit *visit, void *host)
{
    TL_FEW_ROWS (row, records->db, LINES "place = ?", TL_VALUES(place))
        if (!take_line(&(struct closed_reader){records->db, visit, host}, row))
            break;
}

int64_t tl_closed_last_place(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT place FROM closed_line ORDER BY place DESC LIMIT 1",
                        NULL, 0, 0);
}

void tl_closed_put(struct tl_records *records, const struct tl_daybook_line *line, int64_t place)
{
    const struct tl_cell cells[] = {
        tl_cell_int(place),          tl_cell_int(line->day),          tl_cell_int(line->dated),
        tl_cell_int(line->leaf),     tl_cell_text(line->case_id),     tl_cell_text(line->posting),
        tl_cell_int(line->offset),   tl_cell_int(line->kind),         tl_cell_int(line->change),
        tl_cell_int(line->currency), tl_cell_int(line->amount_minor), tl_cell_int(line->fee_minor),
        tl_cell_text(line->method),  tl_cell_text(line->member),      tl_cell_text(line->reference),
        tl_cell_text(line->deposit), tl_cell_text(line->routes)};

    tl_db_put(records->db,
              "INSERT INTO closed_line VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
              cells, TL_COUNT(cells));
}

/* ---- interest ---- */

void tl_closed_interest_each(struct tl_records *records, int32_t day, size_t index,
                             tl_daybook_interest_visit *visit, void *host)
{
    TL_EACH_ROW (row, records->db,
                 "SELECT case_id, currency, amount_minor FROM closed_interest WHERE day = ?",
                 TL_VALUES(day))
        visit(host, &(struct tl_daybook_interest){index, tl_cell_chars(tl_row_cell(row, "case_id")),
                                                  (uint16_t)tl_row_int(row, "currency"),
                                                  tl_row_int(row, "amount_minor")});
}

void tl_closed_interest_put(struct tl_records *records, int32_t day,
                            const struct tl_daybook_interest *interest)
{
    tl_db_put(records->db, "INSERT INTO closed_interest VALUES (?, ?, ?, ?)",
              TL_VALUES(day, interest->case_id, interest->currency, interest->amount_minor));
}

/* ---- due dates and customers ---- */

#define TERMS                                                                                      \
    "SELECT case_id, due_day, sealed FROM closed_terms WHERE until_day >= ? AND since_day <= ?"

struct tl_json *tl_closed_terms_on(const struct tl_daybook *daybook, int32_t day,
                                   const char *case_id)
{
    const struct tl_cell cells[] = {tl_cell_int(day), tl_cell_int(day), tl_cell_text(case_id)};
    struct tl_json *by_case = NULL;

    if (day > daybook->closed_through)
        return NULL;
    TL_ROWS (row, case_id != NULL ? TL_ROWS_FEW : TL_ROWS_ALL, daybook->records->db,
             case_id != NULL ? TERMS " AND case_id = ?" : TERMS, cells, case_id != NULL ? 3 : 2) {
        const char *id = tl_cell_chars(&row->cell[0]);
        struct tl_json *terms = tl_sealed_open(daybook->records, id, &row->cell[2]);

        if (terms == NULL)
            terms = tl_json_object();
        if (by_case == NULL)
            by_case = tl_json_object();
        tl_json_set_int(terms, "due_on", row->cell[1].number);
        tl_json_set(by_case, id, terms);
    }
    return by_case;
}
