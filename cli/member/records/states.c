/* Stores each item as JSON. */
#include "states.h"

#include "base/mem.h"

struct tl_json *tl_state_items(struct tl_records *records, const char *kind, const char *prefix)
{
    struct tl_json *items = tl_json_object();
    TL_TEXT(pattern, "%s%%", prefix);

    TL_EACH_ROW (row, records->db,
                 "SELECT name, body FROM state_item WHERE kind = ? AND name LIKE ? ORDER BY name",
                 TL_VALUES(kind, pattern)) {
        char name[100];
        struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));

        TL_ROW_COPY(name, row, "name");
        if (body == NULL)
            tl_db_fail(records->db, TL_ERR_CORRUPT,
                       "a state's wording or license in the records is damaged");
        tl_json_set(items, name, body);
        if (body == NULL)
            break;
    }
    return items;
}

enum tl_status tl_state_item_put(struct tl_records *records, const struct tl_state_item *item,
                                 struct tl_why *why)
{
    struct tl_cell cells[3] = {tl_cell_text(item->kind), tl_cell_text(item->name)};

    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM state_item WHERE kind = ? AND name = ?", cells, 2);
    if (item->body != NULL) {
        char *body = tl_json_dump(item->body);

        cells[2] = tl_cell_text(body);
        tl_db_put(records->db, "INSERT INTO state_item VALUES (?, ?, ?)", cells, 3);
        tl_mem_free(body);
    }
    return tl_records_commit(records->db, why);
}
