/* Makes the tables of the index of people, and takes debtors out of them. */
#include "people_index.h"

#include "gate_holds.h"
#include "labels.h"

#include "tl/entry.h"

static const char *const steps[] = {
    /* Debtors with equal evidence share a record, if that evidence is enough to tell a person. */
    "CREATE TABLE person_record (id INTEGER PRIMARY KEY, person TEXT NOT NULL,"
    " evidence BLOB NOT NULL);"
    "CREATE INDEX person_record_person ON person_record (person);"
    /* guarded: a debt of the person is protected, so that those who are alike must be asked about.
     */
    "CREATE TABLE person_mark (mark INTEGER NOT NULL, record INTEGER NOT NULL,"
    " guarded INTEGER NOT NULL, PRIMARY KEY (mark, record));"
    "CREATE INDEX person_mark_record ON person_mark (record);"
    "CREATE INDEX person_mark_guarded ON person_mark (mark) WHERE guarded = 1;"
    /* apart_leaf: the last separation by staff, or move, that the index has followed. */
    "CREATE TABLE person_debtor (case_id TEXT NOT NULL, debtor INTEGER NOT NULL,"
    " record INTEGER NOT NULL, state INTEGER NOT NULL, apart_leaf INTEGER NOT NULL,"
    " PRIMARY KEY (case_id, debtor));"
    "CREATE INDEX person_debtor_record ON person_debtor (record);"
    "CREATE TABLE person_answer (person TEXT NOT NULL, about TEXT NOT NULL, yes INTEGER NOT NULL,"
    " PRIMARY KEY (person, about));"
    "CREATE INDEX person_answer_about ON person_answer (about);"
    /* Debts whose debtors are yet to be read, and those whose ties are yet to be checked. */
    "CREATE TABLE person_unread (case_id TEXT PRIMARY KEY, stamp INTEGER NOT NULL,"
    " tries INTEGER NOT NULL, due_s INTEGER NOT NULL);"
    "CREATE TABLE person_unsettled (case_id TEXT PRIMARY KEY, stamp INTEGER NOT NULL);"};
static const struct tl_records_part part = {"people", steps, TL_COUNT(steps)};

enum tl_status tl_people_tables_need(struct tl_records *records, struct tl_why *why)
{
    const enum tl_status status = tl_gate_holds_need(records, why);

    return status == TL_OK ? tl_records_need(records, &part, why) : status;
}

bool tl_people_tables_exist(struct tl_records *records)
{
    return tl_db_has(records->db, "person_unsettled");
}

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

    if (!tl_people_tables_exist(records))
        return;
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
    tl_db_put(records->db, "DELETE FROM person_unread WHERE case_id = ?", &cell, 1);
    tl_stored_hold_end(records, TL_CAUSE_PERSON_IN_DOUBT, id, NULL);
    tl_stored_hold_end(records, TL_CAUSE_PERSON_QUESTION, id, NULL);
}
