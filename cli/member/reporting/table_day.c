/* Table day: each case as it stood at the end of every day that changed it.
 *
 * The node notes it with the leaf that was the day's last so far, so the newest leaf of a day
 * counts.  A day between two rows is as the one before it; of the time before a case came to its
 * member nothing is here. */
#include "rows.h"
#include "table.h"

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    struct tl_case_stood stood;
    char due[11];
    struct tl_cell cells[12];

    if (leaf->stood.len == 0)
        return;
    if (tl_record_decode(&tl_case_stood_record, &stood, leaf->stood) != TL_OK) {
        tl_book_unreadable_leaf(book, leaf->index);
        return;
    }
    tl_date_text(due, stood.due_on);
    cells[0] = leaf->case_id;
    cells[1] = tl_cell_text(TL_DATE(stood.on));
    cells[2] = tl_cell_int(stood.on);
    cells[3] = leaf->leaf;
    cells[4] = tl_cell_text(tl_name_of(&tl_stage_names, stood.stage));
    cells[5] = tl_cell_text(tl_name_of(&tl_placement_names, stood.placement));
    cells[6] = tl_book_member(book, stood.holder);
    cells[7] = tl_cell_int(stood.charged_off);
    cells[8] = tl_cell_text(stood.due_on == TL_DATE_NONE ? NULL : due);
    cells[9] = stood.due_on == TL_DATE_NONE ? tl_cell_text(NULL) : tl_cell_int(stood.due_on);
    cells[10] = tl_cell_int(stood.owed_minor);
    cells[11] = tl_cell_int(stood.principal_minor);
    TL_BOOK_RUN(book,
                "INSERT INTO day (case_id, date, day, leaf, stage, placement, holder, charged_off,"
                " due_on, due_day, owed_minor, principal_minor) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?,"
                " ?, ?, ?) ON CONFLICT (case_id, day) DO UPDATE SET leaf = excluded.leaf, stage ="
                " excluded.stage, placement = excluded.placement, holder = excluded.holder,"
                " charged_off = excluded.charged_off, due_on = excluded.due_on, due_day ="
                " excluded.due_day, owed_minor = excluded.owed_minor, principal_minor ="
                " excluded.principal_minor WHERE excluded.leaf > day.leaf",
                cells);
    tl_book_put_currency(book, &leaf->case_id, stood.currency);
}

const struct tl_table tl_table_day = {
    .tables = "CREATE TABLE day (case_id TEXT NOT NULL, date TEXT NOT NULL, day INTEGER NOT NULL,"
              " leaf INTEGER NOT NULL, stage TEXT, placement TEXT, holder TEXT, charged_off"
              " INTEGER, due_on TEXT, due_day INTEGER, owed_minor INTEGER, principal_minor"
              " INTEGER, PRIMARY KEY (case_id, day));",
    .put = put};
