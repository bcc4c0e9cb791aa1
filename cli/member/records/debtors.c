/* Creates the portal's tables, and erases from them. */
#include "debtors.h"

#include "labels.h"

#include "tl/stored_values.h"

static const char *const steps[] = {
    /* `id` is the alias of a secret. */
    "CREATE TABLE debtor_link (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, debtor INTEGER NOT NULL,"
    " message TEXT NOT NULL, way INTEGER NOT NULL, question INTEGER NOT NULL,"
    " ends_s INTEGER NOT NULL, language TEXT NOT NULL);"
    "CREATE INDEX debtor_link_case ON debtor_link (case_id);"
    "CREATE TABLE debtor_try (case_id TEXT NOT NULL, debtor INTEGER NOT NULL, way INTEGER NOT NULL,"
    " tries INTEGER NOT NULL, paused_until_s INTEGER NOT NULL, PRIMARY KEY (case_id, debtor, way));"
    /* Aliases of what the vault said at the last sign-in (debtor/known.c). */
    "CREATE TABLE debtor_known (case_id TEXT NOT NULL, debtor INTEGER NOT NULL, name TEXT NOT NULL,"
    " born TEXT NOT NULL, postcode TEXT NOT NULL, PRIMARY KEY (case_id, debtor));"
    "CREATE TABLE debtor_session (id TEXT PRIMARY KEY, case_id TEXT NOT NULL,"
    " made_s INTEGER NOT NULL, seen_s INTEGER NOT NULL, sealed BLOB NOT NULL);"
    "CREATE INDEX debtor_session_made ON debtor_session (made_s);"
    "CREATE TABLE debtor_deed (id TEXT PRIMARY KEY, kind TEXT NOT NULL, case_id TEXT NOT NULL,"
    " debtor INTEGER NOT NULL, message TEXT NOT NULL, time_s INTEGER NOT NULL,"
    " amount_minor INTEGER NOT NULL, currency INTEGER NOT NULL, entries TEXT NOT NULL,"
    " sealed BLOB);"
    "CREATE INDEX debtor_deed_case ON debtor_deed (case_id, time_s);"
    "CREATE INDEX debtor_deed_message ON debtor_deed (message);",
    ("ALTER TABLE debtor_link ADD COLUMN recipient TEXT NOT NULL DEFAULT '';"
     "ALTER TABLE debtor_link ADD COLUMN address TEXT NOT NULL DEFAULT '';")};
static const struct tl_records_part part = {"debtors", steps, TL_COUNT(steps)};

enum tl_status tl_debtor_tables_need(struct tl_records *records, struct tl_why *why)
{
    return tl_records_need(records, &part, why);
}

bool tl_debtor_tables_exist(struct tl_records *records)
{
    return tl_db_has(records->db, "debtor_deed");
}

void tl_debtor_tables_erase(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    /* A request that waits for the ledger would bring the person's words and addresses back. */
    if (tl_db_has(records->db, "request"))
        tl_db_put(records->db,
                  "UPDATE request SET sealed = NULL, result = ? WHERE case_id = ? AND result = 0",
                  TL_VALUES(TL_REQUEST_REFERRED, cell));
    if (!tl_debtor_tables_exist(records))
        return;
    tl_db_put(records->db, "DELETE FROM debtor_session WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM debtor_known WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db, "UPDATE debtor_deed SET sealed = NULL WHERE case_id = ?", &cell, 1);
}
