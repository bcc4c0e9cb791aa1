/* Makes the tables of the search index, and takes cases out of them. */
#include "search.h"

#include "labels.h"

/* search_case: `version` is the vault's; `waiting` is 1 until the terms are of that version. */
static const char *const steps[] = {
    "CREATE TABLE search_case (case_id TEXT PRIMARY KEY, put_leaf INTEGER NOT NULL,"
    " version INTEGER NOT NULL, waiting INTEGER NOT NULL, tries INTEGER NOT NULL,"
    " due_ms INTEGER NOT NULL);"
    "CREATE INDEX search_waiting ON search_case (due_ms) WHERE waiting = 1;"
    "CREATE TABLE search_term (case_id TEXT NOT NULL, term TEXT NOT NULL,"
    " PRIMARY KEY (case_id, term));"
    "CREATE INDEX search_term_cases ON search_term (term, case_id);"};
static const struct tl_records_part part = {"search", steps, TL_COUNT(steps)};

enum tl_status tl_search_tables_need(struct tl_records *records, struct tl_why *why)
{
    return tl_records_need(records, &part, why);
}

void tl_search_tables_erase(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    if (!tl_db_has(records->db, "search_term"))
        return;
    tl_db_put(records->db, "DELETE FROM search_term WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM search_case WHERE case_id = ?", &cell, 1);
}
