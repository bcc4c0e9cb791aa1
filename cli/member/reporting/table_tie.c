/* Table tie: finds the debts that the ledger ties to one person.  Only first debtors count. */
#include "table.h"

#include "base/fnv.h"
#include "base/mem.h"

#include "tl/facets.h"

static void renew(struct tl_casebook *book, const struct tl_cell batch[2])
{
    tl_db_put(book->db, "DELETE FROM tie WHERE " TL_BOOK_IN_BATCH, batch, 2);
}

static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    struct tl_facets *facets;

    if (c->facets.count == 0)
        return;
    facets = tl_mem_new(1, sizeof *facets);
    tl_facets_read(facets, c->facets);
    for (uint32_t i = 0; i < facets->debtor[0].d.ties.count; i++) {
        const struct tl_bytes key = tl_bytes(facets->debtor[0].tie[i].key.b, TL_HASH_BYTES);
        const struct tl_cell cells[] = {
            *case_id, tl_cell_int((int64_t)(tl_fnv(TL_FNV_START, key) & INT64_MAX))};

        TL_BOOK_RUN(book, "INSERT INTO tie (case_id, mark) VALUES (?, ?) ON CONFLICT DO NOTHING",
                    cells);
    }
    tl_mem_free(facets);
}

const struct tl_table tl_table_tie = {
    /* mark: a short hash of the key, which two people may share.  The case's record decides. */
    .tables = "CREATE TABLE IF NOT EXISTS tie (case_id TEXT NOT NULL, mark INTEGER NOT NULL,"
              " PRIMARY KEY (case_id, mark));"
              "CREATE INDEX IF NOT EXISTS tie_by_mark ON tie (mark);",
    .renew = renew,
    .stand = stand};
