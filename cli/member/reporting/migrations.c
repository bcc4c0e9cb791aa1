/* The migrations of a reporting database, in the order in which they run (ADR 172).
 *
 * A node that has pruned could not rebuild the database, so each one works from the leaves and
 * records that the database has.  What needs the node is left to the next update: a row in
 * case_pending makes it count a case again (task 0), or derive the case's rows again (task 1). */
#include "migrations.h"

#include "money_waits.h"
#include "posting.h"
#include "private.h"
#include "receipt_key.h"
#include "schema.h"
#include "stored_figures.h"
#include "upgrade_finding.h"

#include "base/mem.h"
#include "base/tree.h"
#include "records/books.h"

#define PEND "INSERT INTO case_pending (task, case_id) "

/* Makes a table whose rows need the cases' policies.  A next step without a case asks the next
 * update to fill it; cases that are not counted would look like an interrupted update. */
static void add_by_policy(struct tl_casebook *book, const struct tl_table *table)
{
    tl_db_script(book->db, table->tables);
    tl_db_script(book->db, "INSERT INTO next_step (case_id, waiting, untracked, demand_days)"
                           " VALUES ('', 0, '', 0) ON CONFLICT DO NOTHING");
}

/* Adds the block's hash, postings, next steps, deadlines and the kinds of findings. */
static void from_0_2_0(struct tl_casebook *book)
{
    tl_book_declare_keyless(book->db);
    tl_db_script(book->db,
                 "ALTER TABLE progress ADD COLUMN block_height INTEGER;"
                 "ALTER TABLE progress ADD COLUMN block_hash BLOB;"
                 "ALTER TABLE case_now ADD COLUMN due_day INTEGER;"
                 "ALTER TABLE case_now ADD COLUMN credit_minor INTEGER;"
                 "ALTER TABLE case_now ADD COLUMN unexplained_minor INTEGER;"
                 "ALTER TABLE case_now ADD COLUMN undone INTEGER;"
                 "ALTER TABLE payment ADD COLUMN received_by TEXT;"
                 "ALTER TABLE payment ADD COLUMN earlier_minor INTEGER NOT NULL DEFAULT 0;"
                 "ALTER TABLE payment ADD COLUMN receipt TEXT;"
                 "ALTER TABLE violation ADD COLUMN kind TEXT; UPDATE violation SET kind = rule;"
                 "ALTER TABLE dispute ADD COLUMN answer_ref TEXT;"
                 "DROP INDEX IF EXISTS case_changed; DROP INDEX IF EXISTS name_customer");
    tl_db_script(book->db, tl_table_posting.tables);
    tl_book_fill(book,
                 (const struct tl_table *const[]){&tl_table_payment, &tl_table_posting, NULL});
    TL_EACH_ROW (row, book->db, "SELECT case_id, record FROM case_now WHERE record IS NOT NULL",
                 NULL, 0) {
        const struct tl_cell *id = tl_row_cell(row, "case_id");
        struct tl_case c;

        if (!tl_book_case_read(book, row, "record", &c))
            break;
        tl_db_put(book->db,
                  "UPDATE case_now SET due_day = ?, credit_minor = ?, unexplained_minor = ?,"
                  " undone = ? WHERE case_id = ?",
                  TL_VALUES(c.due_on == TL_DATE_NONE ? tl_cell_text(NULL) : tl_cell_int(c.due_on),
                            c.credit_minor + c.unapplied_minor, c.unexplained_minor, c.undone,
                            *id));
        tl_book_postings_settle(book, id, &c);
    }
    add_by_policy(book, &tl_table_next_step);
    add_by_policy(book, &tl_table_deadline);
    tl_db_script(book->db, PEND "SELECT 1, case_id FROM leaf WHERE case_id IS NOT NULL AND type IN"
                                " ('VIOLATION', 'ALERT') AND rule = 'engine.entry'"
                                " UNION SELECT 1, case_id FROM dispute;" PEND
                                "SELECT 0, case_id FROM action WHERE rule = 'engine.correction'"
                                " AND done_leaf < leaf");
}

/* Adds campaigns, ties, the deadlines of suits and the notices before a credit report.  A card's
 * refund moves from its payment's day to its own. */
static void from_0_3_0(struct tl_casebook *book)
{
    tl_db_script(book->db, "ALTER TABLE case_now ADD COLUMN unplaced INTEGER NOT NULL DEFAULT 0");
    tl_db_script(book->db, tl_table_campaign.tables);
    tl_book_fill(book, (const struct tl_table *const[]){&tl_table_campaign, NULL});
    tl_db_script(book->db, tl_table_tie.tables);
    TL_EACH_ROW (row, book->db,
                 "SELECT case_id, record FROM case_now WHERE party <> 0 AND record IS NOT NULL",
                 NULL, 0) {
        struct tl_case c;

        if (!tl_book_case_read(book, row, "record", &c))
            break;
        tl_table_tie.stand(book, tl_row_cell(row, "case_id"), &c);
    }
    tl_db_script(book->db, PEND "SELECT DISTINCT 1, case_id FROM payment WHERE amount_minor < 0"
                                " AND payment LIKE 'card-%';" PEND
                                "SELECT 0, case_id FROM campaign UNION SELECT 0, case_id FROM leaf"
                                " WHERE case_id IS NOT NULL AND type IN"
                                " ('LEGAL_RELEASE', 'SUIT_FILED', 'FURNISH_ELIGIBLE')");
}

/* Adds the waits for the books.  Waivers and goodwill credits become forgiven amounts, and a
 * business's dispute becomes a deadline. */
static void from_0_4_0(struct tl_casebook *book)
{
    add_by_policy(book, &tl_table_books_wait);
    tl_db_script(book->db, PEND "SELECT DISTINCT 1, case_id FROM leaf WHERE case_id IS NOT NULL"
                                " AND void = 0 AND type = 'ADJUSTMENT';" PEND
                                "SELECT 0, case_id FROM dispute WHERE open <> 0");
}

/* A settlement, an installment and an answer to a bureau get the postings that they state. */
static void from_0_5_0(struct tl_casebook *book)
{
    tl_db_script(book->db, PEND "SELECT DISTINCT 1, case_id FROM leaf WHERE case_id IS NOT NULL"
                                " AND void = 0 AND type IN"
                                " ('SETTLEMENT_COMPLETED', 'INSTALMENT_DUE', 'ACDV_RESPONSE')");
}

/* Adds the disputes of bureaus, with the answers that they have had. */
static void from_0_6_0(struct tl_casebook *book)
{
    tl_db_script(book->db, tl_table_bureau_dispute.tables);
    tl_book_fill(book, (const struct tl_table *const[]){&tl_table_bureau_dispute, NULL});
    tl_db_script(book->db, PEND "SELECT DISTINCT 0, case_id FROM bureau_dispute");
}

/* Adds the two keys that join shares: to their agreement, and to their receipt. */
static void add_units(struct tl_casebook *book)
{
    if (tl_db_number(book->db, "SELECT format FROM progress", NULL, 0, 0) > TL_BOOK_FORMAT_OLDEST)
        tl_db_script(book->db, "ALTER TABLE payment ADD COLUMN receipt TEXT");
    TL_EACH_ROW (row, book->db, "SELECT leaf, entry, payment, paid_day FROM payment", NULL, 0) {
        char key[TL_RECEIPT_KEY];

        tl_db_put(book->db, "UPDATE payment SET receipt = ? WHERE leaf = ?",
                  TL_VALUES(tl_receipt_key(key, (int32_t)tl_row_int(row, "paid_day"),
                                           tl_row_bytes(row, "payment"), tl_row_int(row, "entry")),
                            tl_row_int(row, "leaf")));
    }
    tl_db_script(book->db, tl_table_agreement_share.tables);
    tl_book_fill(book, (const struct tl_table *const[]){&tl_table_agreement_share, NULL});
    tl_upgrade_findings_make(book);
}

/* A deduction that was credited as goodwill becomes a credit note. */
static void credit_deductions(struct tl_casebook *book)
{
    tl_db_script(book->db, PEND
                 "SELECT DISTINCT 1, case_id FROM leaf WHERE case_id IS NOT NULL"
                 " AND void = 0 AND type = 'ADJUSTMENT' AND ref LIKE '" TL_DEDUCTION_PREFIX "%'");
}

/* Each one runs on a database of its format or an earlier one. */
static const struct {
    int64_t format;
    void (*run)(struct tl_casebook *book);
} migrations[] = {{TL_BOOK_FORMAT_OLDEST, from_0_2_0},
                  {24, from_0_3_0},
                  {30, from_0_4_0},
                  {32, from_0_5_0},
                  {33, from_0_6_0},
                  {34, add_units},
                  {34, credit_deductions}};

/* A server keeps each view's grants, and users' views that read it.  New columns must come last. */
static void replace_views(struct tl_db *db, const char *views)
{
    static const char make[] = "CREATE VIEW ";

    for (const char *at = strstr(views, make); at != NULL; at = strstr(at + 1, make)) {
        const char *name = at + strlen(make);
        const int len = (int)strcspn(name, ";");
        TL_EMPTY_TEXT(sql);

        if (tl_db_is_far(db))
            tl_text_set(&sql, "CREATE OR REPLACE VIEW %.*s", len, name);
        else
            tl_text_set(&sql, "DROP VIEW IF EXISTS %.*s; CREATE VIEW %.*s", (int)strcspn(name, " "),
                        name, len, name);
        tl_db_script(db, sql);
    }
}

enum tl_status tl_book_migrate(struct tl_casebook *book, struct tl_why *why)
{
    static const struct tl_table *const begin_empty[] = {&tl_table_signer, &tl_table_figure,
                                                         &tl_table_pending, &tl_table_due_date,
                                                         &tl_table_review};
    struct tl_db *db = book->db;
    int64_t from;

    tl_db_begin(db);
    from = tl_db_number(db, "SELECT format FROM progress", NULL, 0, TL_BOOK_FORMAT);
    if (from < TL_BOOK_FORMAT) { /* or another program has just done it */
        for (size_t i = 0; i < TL_COUNT(begin_empty); i++)
            tl_db_script(db, begin_empty[i]->tables);
        tl_db_keyless(db, "case_pending");
        tl_db_script(db, TL_BOOK_MONEY_WAITS_TABLE TL_BOOK_NUMBER_INDEX TL_BOOK_CUSTOMER_INDEX);
        tl_db_script(db, TL_BOOK_PLACED_INDEX TL_BOOK_PROTECTS_INDEX TL_BOOK_CONSUMER_INDEX);
        for (size_t i = 0; i < TL_COUNT(migrations); i++)
            if (from <= migrations[i].format)
                migrations[i].run(book);
        tl_book_indexes_make(db);
        tl_book_pend_uncounted(book);
        replace_views(db, tl_book_figures);
        replace_views(db, tl_table_next_step.views);
        tl_db_put(db, "UPDATE progress SET format = ?", TL_VALUES(TL_BOOK_FORMAT));
    }
    tl_db_script(db, "COMMIT");
    return tl_db_status(db, why);
}

/* ---- the files ---- */

/* Whether a database's owner is a single key, which now shares the database of a sight. */
static bool is_key_with_sight(const struct tl_sight_folder *f, struct tl_pubkey owner)
{
    for (enum tl_sight sight = TL_SIGHT_SOLE; sight <= TL_SIGHT_AUDIT; sight++)
        if (memcmp(owner.b, tl_sight_id(sight, f->member).b, sizeof owner.b) == 0)
            return false;
    return memcmp(owner.b, tl_sight_of(f->names, &owner, f->member).b, sizeof owner.b) != 0;
}

/* Finds, among the databases of single keys that now share one, the one that has come furthest.  It
 * skips damaged ones. */
static bool furthest_key(const struct tl_sight_folder *f, struct tl_pubkey *out)
{
    int64_t furthest = -1;

    TL_EACH_FILE (file, f->path, NULL, NULL) {
        char path[TL_PATH_MAX];
        struct tl_db *db = NULL;
        struct tl_pubkey key;

        if (tl_books_path(path, f->path, file.name) && tl_db_open(&db, path, NULL) == TL_OK)
            TL_FIRST_ROW (row, db,
                          "SELECT key, next FROM progress WHERE ledger = ? AND member = ?"
                          " AND length(key) = 32 AND next > ?",
                          TL_VALUES(tl_cell_blob(tl_bytes(f->ledger->b, TL_HASH_BYTES)), f->member,
                                    furthest)) {
                (void)memcpy(key.b, tl_row_bytes(row, "key").ptr, sizeof key.b);
                if (strcmp(tl_sight_file(f, key).name, file.name) == 0 &&
                    is_key_with_sight(f, key)) {
                    furthest = tl_row_int(row, "next");
                    *out = key;
                }
            }
        tl_db_close(db);
    }
    return furthest >= 0;
}

enum tl_status tl_book_files_migrate(const struct tl_sight_folder *f, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    struct tl_pubkey key;

    while (status == TL_OK && furthest_key(f, &key)) {
        status = tl_sight_inherit(f, key, tl_sight_of(f->names, &key, f->member), why);
        if (status == TL_OK)
            status = tl_records_remove(tl_sight_file(f, key).path, why);
    }
    return status;
}
