/* Takes cases out of the search index. */
#include "search.h"

void tl_search_tables_erase(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    tl_db_put(records->db, "DELETE FROM search_term WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM search_case WHERE case_id = ?", &cell, 1);
}
