/* Stores complaints and their answers. */
#include "complaints.h"

#include "base/mem.h"

#define COMPLAINTS(WHERE)                                                                          \
    "SELECT case_id, ref, source, received_day, deadline_day, answered_day FROM complaint"         \
    " LEFT JOIN complaint_answer USING (case_id, ref) WHERE " WHERE                                \
    " ORDER BY deadline_day, case_id, ref"

struct tl_complaints tl_complaints_read(struct tl_records *records, const struct tl_id *id)
{
    struct tl_complaints all = {NULL, 0, 0};
    const struct tl_cell cell = id != NULL ? tl_cell_text(TL_ID_TEXT(id)) : tl_cell_text(NULL);

    TL_EACH_ROW (row, records->db,
                 id != NULL ? COMPLAINTS("case_id = ?") : COMPLAINTS("answered_day IS NULL"), &cell,
                 id != NULL) {
        struct tl_complaint one = {.received_on = (int32_t)row->cell[3].number,
                                   .deadline_on = (int32_t)row->cell[4].number,
                                   .answered_on = row->cell[5].kind == TL_CELL_INT
                                                      ? (int32_t)row->cell[5].number
                                                      : TL_DATE_NONE};

        if (!tl_cell_to_case(&one.case_id, &row->cell[0]))
            continue;
        TL_ROW_COPY(one.ref, row, "ref");
        TL_ROW_COPY(one.source, row, "source");
        TL_APPEND(all.item, all.count, all.cap, one);
    }
    return all;
}

enum tl_status tl_complaint_keep(struct tl_records *records, const struct tl_complaint *complaint,
                                 struct tl_why *why)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&complaint->case_id)),
                                    tl_cell_text(complaint->ref), tl_cell_text(complaint->source),
                                    tl_cell_int(complaint->received_on),
                                    tl_cell_int(complaint->deadline_on)};

    tl_db_begin(records->db);
    tl_db_put(records->db, "INSERT INTO complaint VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
              cells, 5);
    if (complaint->answered_on != TL_DATE_NONE)
        tl_db_put(records->db,
                  "INSERT INTO complaint_answer VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(cells[0], cells[1], complaint->answered_on));
    return tl_records_commit(records->db, why);
}
