/* Stores links between customers, and holds on them. */
#include "links.h"

#include "base/mem.h"

#include "tl/json.h"

#define MARK_BYTES 16u
#define CHAIN_MAX  64u

/* The cell borrows `mark`. */
static struct tl_cell mark_of(struct tl_hash *mark, const struct tl_records *records,
                              struct tl_bytes customer, const struct tl_id *id)
{
    const bool alone = customer.len == 0 && id != NULL;

    tl_records_derive(mark, tl_bytes(records->key.b, sizeof records->key.b),
                      alone ? "customer of a case" : "customer",
                      alone ? tl_bytes(id->b, TL_ID_BYTES) : customer);
    return tl_cell_blob(tl_bytes(mark->b, MARK_BYTES));
}

/* ---- links ---- */

/* The customer to which a row of customer_link leads, if its case still has that one; or NULL. */
static char *linked_customer(struct tl_records *records, const struct tl_db_row *row)
{
    struct tl_hash mark;
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
        TL_LABEL_OF (label, records, &id)
            if (!label->erased && tl_bytes_eq(mark_of(&mark, records, label->customer, NULL).bytes,
                                              tl_row_bytes(row, "to_mark")))
                return tl_mem_copy((const char *)label->customer.ptr, label->customer.len);
    return NULL;
}

bool tl_links_any(struct tl_records *records)
{
    return tl_db_any(records->db, "customer_link");
}

char *tl_link_of(struct tl_records *records, struct tl_bytes customer, const struct tl_id *id)
{
    char *last = NULL;

    for (uint32_t i = 0; i < CHAIN_MAX; i++) {
        char *found = NULL;
        struct tl_hash mark;

        TL_FEW_ROWS (
            row, records->db, "SELECT case_id, to_mark FROM customer_link WHERE mark = ?",
            TL_VALUES(mark_of(&mark, records, last != NULL ? tl_bytes_str(last) : customer, id)))
            if ((found = linked_customer(records, row)) != NULL)
                break;
        if (found == NULL)
            break;
        tl_mem_free(last);
        last = found;
    }
    return last;
}

/* A link has a row for each case of both customers, so the duplicate's own have its mark. */
struct tl_json *tl_links_list(struct tl_records *records)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *seen = tl_json_object();
    struct tl_hash mark;
    struct tl_id id;

    TL_EACH_ROW (row, records->db, "SELECT case_id, mark FROM customer_link", NULL, 0) {
        if (!tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
            continue;
        TL_LABEL_OF (label, records, &id) {
            struct tl_json *other = label->customer.len > 0 ? tl_json_text(label->customer)
                                                            : tl_json_str(TL_ID_TEXT(&id));

            if (!label->erased && tl_json_get(seen, tl_json_chars(other)) == NULL &&
                tl_bytes_eq(mark_of(&mark, records, label->customer, &id).bytes,
                            tl_row_bytes(row, "mark"))) {
                tl_json_set_bool(seen, tl_json_chars(other), true);
                tl_json_add(rows, TL_OBJECT(TL_STR("case", TL_ID_TEXT(&id)),
                                            TL_TREE("other", tl_json_keep(other))));
            }
            tl_json_free(other);
        }
    }
    tl_json_free(seen);
    return rows;
}

enum tl_status tl_link_set(struct tl_records *records, const struct tl_link_change *link,
                           struct tl_why *why)
{
    struct tl_hash marks[2];
    char hex[TL_ID_TEXT_BYTES];
    struct tl_cell cells[] = {
        mark_of(&marks[0], records, link->customer, link->id), tl_cell_text(NULL),
        mark_of(&marks[1], records, tl_bytes_str(link->to != NULL ? link->to : ""), NULL)};
    struct tl_label_writer labeling;

    tl_labels_begin(&labeling, records);
    tl_db_put(records->db, "DELETE FROM customer_link WHERE mark = ?", cells, 1);
    for (size_t i = 0; i < link->count; i++) {
        cells[1] = tl_cell_case(hex, &link->cases[i]);
        if (link->to != NULL)
            tl_db_put(records->db, "INSERT INTO customer_link VALUES (?, ?, ?)", cells, 3);
        /* Reporting databases copy the label again. */
        tl_db_put(records->db,
                  "UPDATE label SET place = ? WHERE case_id = ? AND sealed IS NOT NULL",
                  TL_VALUES(++labeling.place, cells[1]));
    }
    return tl_records_commit(records->db, why);
}

/* ---- holds ---- */

bool tl_customer_holds_any(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT max(holds) FROM customer_hold", NULL, 0, 0) != 0;
}

uint32_t tl_customer_holds(struct tl_records *records, const char *customer)
{
    struct tl_hash mark;
    const struct tl_cell cell = mark_of(&mark, records, tl_bytes_str(customer), NULL);

    return (uint32_t)tl_db_number(records->db, "SELECT holds FROM customer_hold WHERE mark = ?",
                                  &cell, 1, 0);
}

enum tl_status tl_customer_holds_set(struct tl_records *records, const char *customer,
                                     uint32_t holds, struct tl_why *why)
{
    struct tl_hash mark;
    const struct tl_cell cells[] = {mark_of(&mark, records, tl_bytes_str(customer), NULL),
                                    tl_cell_int(holds)};

    tl_db_begin(records->db);
    tl_db_put(records->db,
              "INSERT INTO customer_hold VALUES (?, ?) ON CONFLICT (mark) DO UPDATE SET holds ="
              " excluded.holds",
              cells, 2);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_customer_holds_add(struct tl_records *records, const char *customer,
                                     uint32_t holds, struct tl_why *why)
{
    const uint32_t held = tl_customer_holds(records, customer);
    const enum tl_status status = tl_db_status(records->db, why);

    if (status != TL_OK || (holds & ~held) == 0)
        return status;
    return tl_customer_holds_set(records, customer, held | holds, why);
}
