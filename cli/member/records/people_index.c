/* Makes the tables of the index of people, and takes debtors out of them. */
#include "people_index.h"

#include "gate_holds.h"

#include "tl/entry.h"

void tl_people_record_prune(struct tl_records *records, int64_t record)
{
    if (tl_db_number(records->db, "SELECT 1 FROM person_debtor WHERE record = ? LIMIT 1",
                     TL_VALUES(record), 0) != 0)
        return;
    tl_db_put(records->db, "DELETE FROM person_mark WHERE record = ?", TL_VALUES(record));
    tl_db_put(records->db, "DELETE FROM person_record WHERE id = ?", TL_VALUES(record));
}

void tl_people_tables_erase(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    for (size_t i = 0; i < TL_DEBTORS_MAX; i++)
        TL_FIRST_ROW (row, records->db,
                      "SELECT d.case_id, d.debtor, d.record, r.person FROM person_debtor d JOIN"
                      " person_record r ON r.id = d.record WHERE d.case_id = ? LIMIT 1",
                      &cell, 1) {
            const struct tl_cell *person = tl_row_cell(row, "person");

            tl_db_put(records->db, "DELETE FROM person_debtor WHERE case_id = ? AND debtor = ?",
                      row->cell, 2);
            tl_people_record_prune(records, tl_row_int(row, "record"));
            if (tl_db_number(records->db, "SELECT 1 FROM person_record WHERE person = ? LIMIT 1",
                             person, 1, 0) == 0)
                tl_db_put(records->db, "DELETE FROM person_answer WHERE person = ? OR about = ?",
                          TL_VALUES(*person, *person));
        }
    tl_db_put(records->db, "DELETE FROM person_answer WHERE about = ?", &cell, 1);
    tl_stored_hold_end(records, TL_CAUSE_PERSON_IN_DOUBT, id, NULL);
    tl_stored_hold_end(records, TL_CAUSE_PERSON_QUESTION, id, NULL);
}
