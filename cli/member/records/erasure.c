/* Erases a case from the records, by the rule of each table (tables/tables.h). */
#include "customers.h"
#include "debt_facts.h"
#include "drafts.h"
#include "mirror.h"
#include "moves.h"
#include "people_index.h"

#include "tables/tables.h"

#include "tl/check.h"
#include "tl/stored_values.h"

#define ERASE_VALUES_MAX 4u

/* A request that waits for the ledger would bring the person's words and addresses back. */
static void waiting_requests_erase(struct tl_records *records, const struct tl_id *id)
{
    tl_db_put(records->db,
              "UPDATE request SET sealed = NULL, result = ? WHERE case_id = ? AND result = 0",
              TL_VALUES(TL_REQUEST_REFERRED, TL_ID_TEXT(id)));
}

/* The marks are short hashes of a letter's content and address. */
static void export_marks_erase(struct tl_records *records, const struct tl_id *id)
{
    tl_db_put(records->db, "UPDATE given_mark SET said = 0, address = 0 WHERE case_id = ?",
              TL_VALUES(tl_cell_blob(tl_bytes(id->b, TL_ID_BYTES))));
}

static void (*const erasers[])(struct tl_records *records, const struct tl_id *id) = {
    [TL_ERASE_CUSTOMER] = tl_customer_tables_erase,
    [TL_ERASE_PERSON] = tl_people_tables_erase,
    [TL_ERASE_REQUESTS] = waiting_requests_erase,
    [TL_ERASE_FACTS] = tl_fact_tables_erase,
    [TL_ERASE_MOVES] = tl_moves_erase,
    [TL_ERASE_DRAFTS] = tl_drafts_erase,
    [TL_ERASE_EXPORTS] = export_marks_erase,
    [TL_ERASE_BOOKS] = tl_mirror_erase};

static void erase_by_sql(struct tl_db *db, const char *sql, const char *case_id)
{
    struct tl_cell cells[ERASE_VALUES_MAX];
    size_t count = 0;

    for (const char *at = strchr(sql, '?'); at != NULL; at = strchr(at + 1, '?')) {
        TL_CHECK(count < ERASE_VALUES_MAX);
        cells[count++] = tl_cell_text(case_id);
    }
    tl_db_put(db, sql, cells, count);
}

void tl_records_erase(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_records_part *part;

    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++)
        for (const struct tl_table_rule *table = part->table; table != NULL && table->name != NULL;
             table++) {
            if (table->erase != NULL)
                erase_by_sql(records->db, table->erase, TL_ID_TEXT(id));
            if (table->eraser != TL_NO_ERASER)
                erasers[table->eraser](records, id);
        }
}
