/* The book's tables, in the order in which they are made and a case is settled. */
#include "schema.h"

#include "stored_figures.h"
#include "upgrade_finding.h"

/* What the book is of, and how far it has come: one row.  `entry`, `author`: struct tl_book_last.
 * `block_height`, `block_hash`: its mark.
 */
static const struct tl_table progress = {
    .tables =
        "CREATE TABLE progress (ledger BLOB NOT NULL, key BLOB NOT NULL, member TEXT NOT NULL,"
        " format INTEGER NOT NULL, next INTEGER NOT NULL, height INTEGER NOT NULL, entry INTEGER "
        "NOT NULL, author INTEGER"
        " NOT NULL, closed_on TEXT, closed_day INTEGER, accounts_next INTEGER,"
        " accounts_height INTEGER, block_height INTEGER, block_hash BLOB);"};

static const struct tl_table figures = {
    .tables = TL_BOOK_NUMBER_INDEX TL_BOOK_CUSTOMER_INDEX TL_BOOK_PROTECTS_INDEX
        TL_BOOK_PLACED_INDEX TL_BOOK_CONSUMER_INDEX,
    .views = tl_book_figures};

/* clang-format off */
const struct tl_table *const tl_book_tables[] = {
    &progress,
    &tl_table_leaf,
    &tl_table_case,
    &tl_table_pending,
    &tl_table_placement,
    &tl_table_payment, /* after placement: says who had the case */
    &tl_table_promise, /* after payment: says whether a debt was paid as promised */
    &tl_table_agreement_share,
    &tl_table_posting,
    &tl_table_charge,
    &tl_table_due_date,
    &tl_table_contact,
    &tl_table_day,
    &tl_table_dispute,
    &tl_table_bureau_dispute, /* after dispute: notes the answer there too */
    &tl_table_review,
    &tl_table_violation,
    &tl_table_timer,
    &tl_table_action,
    &tl_table_next_step, /* after action: names the record that asked for a task */
    &tl_table_deadline,  /* after next_step: a notice that is listed gets no second row */
    &tl_table_campaign,  /* after next_step: its offers replace the policy's call */
    &tl_table_tie,
    &tl_table_books_wait,
    &tl_table_account,
    &tl_table_name,
    &tl_table_signer,
    &tl_table_figure,
    &tl_table_upgrade_finding,
    &figures,
    NULL};
/* clang-format on */

void tl_book_declare_keyless(struct tl_db *db)
{
    static const char *const keyless[] = {"progress", "answer", "timer", "held_back"};

    for (size_t i = 0; i < TL_COUNT(keyless); i++)
        tl_db_keyless(db, keyless[i]);
}

/* Views read several tables. */
void tl_book_tables_make(struct tl_db *db)
{
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->tables != NULL)
            tl_db_script(db, (*table)->tables);
    tl_book_indexes_make(db);
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->views != NULL)
            tl_db_script(db, (*table)->views);
    tl_book_declare_keyless(db);
    tl_db_keyless(db, "case_pending");
}

void tl_book_restart(struct tl_db *db)
{
    tl_db_script(db, "UPDATE progress SET next = 0, height = 0, entry = -1, author = 0, closed_on ="
                     " NULL, closed_day = NULL, accounts_next = NULL, accounts_height = NULL,"
                     " block_height = NULL, block_hash = NULL");
}
