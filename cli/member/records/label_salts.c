/* Table label_salts, which has one row. */
#include "label_salts.h"

#include "messages.h"

#include "base/mem.h"

#define SEALED_FOR "label salts"

void tl_label_salts_put(struct tl_records *records, int64_t place, const struct tl_json *salts)
{
    struct tl_json *tree = TL_OBJECT(TL_TREE("salts", tl_json_keep(salts)));

    TL_SEALED(sealed, records, SEALED_FOR, tree);
    tl_db_begin(records->db);
    tl_db_put(records->db,
              "INSERT INTO label_salts VALUES (1, ?, ?) ON CONFLICT (id) DO UPDATE SET place ="
              " excluded.place, sealed = excluded.sealed",
              TL_VALUES(place, sealed));
    (void)!tl_records_commit(records->db, &(struct tl_why){0});
    tl_json_free(tree);
}

int64_t tl_label_salts_place(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT place FROM label_salts", NULL, 0, 0);
}

struct tl_json *tl_label_salts_get(struct tl_records *records, int64_t place)
{
    struct tl_json *tree = NULL;
    struct tl_json *salts;

    TL_FIRST_ROW (row, records->db, "SELECT sealed FROM label_salts WHERE place >= ?",
                  TL_VALUES(place))
        tree = tl_sealed_open(records, SEALED_FOR, tl_row_cell(row, "sealed"));
    salts = tl_json_keep(tl_json_get(tree, "salts"));
    tl_json_free(tree);
    return salts;
}
