/* Finds the customer of a past invoice. */
#include "past_invoices.h"

enum tl_past_match tl_past_customer_find(struct tl_records *records,
                                         const struct tl_past_name *name,
                                         struct tl_customer_id *out)
{
    const struct tl_customer_id numbered = tl_customer_id(records, name->source, name->key);
    const struct tl_customer_id called = tl_customer_name_mark(records, name->source, name->name);
    const struct tl_cell cells[] = {tl_cell_text(numbered.text), tl_cell_text(called.text)};
    const int64_t erased = tl_db_number(
        records->db,
        "SELECT CASE WHEN sealed IS NULL THEN 1 ELSE 0 END FROM customer_record WHERE id = ?",
        cells, 1, -1);

    *out = erased >= 0 ? numbered : tl_customer_id_named(records, name->source, name->name);
    if (out->text[0] != '\0')
        return erased == 1 ? TL_PAST_ERASED : TL_PAST_KNOWN;
    *out = numbered;
    if (tl_db_number(records->db, "SELECT 1 FROM past_erased WHERE called = ?", &cells[1], 1, 0) !=
        0)
        return TL_PAST_ERASED;
    tl_db_put(records->db, "INSERT INTO past_name VALUES (?, ?) ON CONFLICT DO NOTHING", cells, 2);
    return TL_PAST_UNKNOWN;
}
