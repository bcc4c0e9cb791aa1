/* Takes a book of an older format to this one, from the leaves and records that it has. */
#include "money_waits.h"
#include "posting.h"
#include "private.h"
#include "schema.h"
#include "stored_figures.h"

#include "base/mem.h"

/* A server keeps each view's grants, and users' views that read it.  New columns must come last. */
static void replace_views(struct tl_db *db, const char *views)
{
    static const char make[] = "CREATE VIEW ";

    for (const char *at = strstr(views, make); at != NULL; at = strstr(at + 1, make)) {
        const char *name = at + strlen(make);
        const int len = (int)strcspn(name, ";");
        const size_t cap = (size_t)len + 128u;
        char *sql = tl_mem_new(cap, 1);

        if (tl_db_is_far(db))
            TL_FORMAT_INTO(sql, cap, "CREATE OR REPLACE VIEW %.*s", len, name);
        else
            TL_FORMAT_INTO(sql, cap, "DROP VIEW IF EXISTS %.*s; CREATE VIEW %.*s",
                           (int)strcspn(name, " "), name, len, name);
        tl_db_script(db, sql);
        tl_mem_free(sql);
    }
}

static void put_credit(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c)
{
    const struct tl_cell cells[] = {c->due_on == TL_DATE_NONE ? tl_cell_text(NULL)
                                                              : tl_cell_int(c->due_on),
                                    tl_cell_int(c->credit_minor + c->unapplied_minor),
                                    tl_cell_int(c->unexplained_minor), tl_cell_int(c->undone), *id};

    TL_BOOK_RUN(book,
                "UPDATE case_now SET due_day = ?, credit_minor = ?, unexplained_minor = ?, undone ="
                " ? WHERE case_id = ?",
                cells);
}

static void add_postings(struct tl_casebook *book)
{
    static const struct tl_table *const filled[] = {&tl_table_payment, &tl_table_posting, NULL};

    tl_db_script(book->db,
                 "ALTER TABLE case_now ADD COLUMN due_day INTEGER;"
                 "ALTER TABLE case_now ADD COLUMN credit_minor INTEGER;"
                 "ALTER TABLE case_now ADD COLUMN unexplained_minor INTEGER;"
                 "ALTER TABLE case_now ADD COLUMN undone INTEGER;"
                 "ALTER TABLE payment ADD COLUMN received_by TEXT;"
                 "ALTER TABLE payment ADD COLUMN earlier_minor INTEGER NOT NULL DEFAULT 0");
    tl_db_script(book->db, tl_table_posting.tables);
    tl_db_script(book->db, TL_BOOK_NUMBER_INDEX);
    tl_book_fill(book, filled);
    TL_EACH_ROW (row, book->db, "SELECT case_id, record FROM case_now WHERE record IS NOT NULL",
                 NULL, 0) {
        struct tl_case c;

        if (!tl_book_case_read(book, row, "record", &c))
            break;
        put_credit(book, tl_row_cell(row, "case_id"), &c);
        tl_book_postings_settle(book, tl_row_cell(row, "case_id"), &c);
    }
}

/* A next step needs the case's policy from the node, so the next update fills the table.  A row
 * without a case asks for that: cases that are not counted would look like an interrupted update.
 */
static void add_next_steps(struct tl_casebook *book)
{
    tl_db_script(book->db, tl_table_next_step.tables);
    tl_db_script(
        book->db,
        "INSERT INTO next_step (case_id, waiting, untracked, demand_days) VALUES ('', 0, '', 0)");
}

/* The same goes for other tables that need the policy. */
static void add_by_policy(struct tl_casebook *book, const struct tl_table *table)
{
    tl_db_script(book->db, table->tables);
    tl_db_script(book->db, "INSERT INTO next_step (case_id, waiting, untracked, demand_days)"
                           " VALUES ('', 0, '', 0) ON CONFLICT DO NOTHING");
}

/* The next update makes these cases' postings and due dates again. */
static void pend_moved(struct tl_casebook *book)
{
    tl_db_script(
        book->db,
        "INSERT INTO case_pending (task, case_id) SELECT DISTINCT 1, case_id FROM leaf"
        " WHERE case_id IS NOT NULL AND void = 0 AND type IN ('DUE_DATE', 'LISTED', 'UNDO',"
        " 'ADJUSTMENT', 'DISPUTE_RESOLVED')");
}

/* The next update sorts these cases' findings, and marks their disputes as answered. */
static void pend_findings(struct tl_casebook *book)
{
    tl_db_script(
        book->db,
        "ALTER TABLE violation ADD COLUMN kind TEXT; UPDATE violation SET kind = rule;"
        "ALTER TABLE dispute ADD COLUMN answer_ref TEXT;"
        "INSERT INTO case_pending (task, case_id) SELECT 1, case_id FROM leaf WHERE case_id IS NOT"
        " NULL AND type IN ('VIOLATION', 'ALERT') AND rule = 'engine.entry'"
        " UNION SELECT 1, case_id FROM dispute");
}

static void add_unplaced(struct tl_db *db)
{
    if (tl_db_is_far(db))
        tl_db_script(db, "ALTER TABLE case_now ADD COLUMN IF NOT EXISTS unplaced INTEGER NOT NULL"
                         " DEFAULT 0");
    else if (tl_db_number(db, "SELECT 1 FROM pragma_table_info('case_now') WHERE name = 'unplaced'",
                          NULL, 0, 0) == 0)
        tl_db_script(db, "ALTER TABLE case_now ADD COLUMN unplaced INTEGER NOT NULL DEFAULT 0");
}

/* The next update also lists the suits' deadlines and the notices before a credit report. */
static void add_campaigns(struct tl_casebook *book)
{
    tl_db_script(book->db, tl_table_campaign.tables);
    tl_db_script(book->db, "DELETE FROM campaign");
    tl_book_fill(book, (const struct tl_table *const[]){&tl_table_campaign, NULL});
    tl_db_script(book->db,
                 "INSERT INTO case_pending (task, case_id) SELECT 0, case_id FROM campaign UNION"
                 " SELECT 0, case_id FROM leaf WHERE case_id IS NOT NULL AND type IN"
                 " ('LEGAL_RELEASE', 'SUIT_FILED', 'FURNISH_ELIGIBLE')");
}

static void add_ties(struct tl_casebook *book)
{
    tl_db_script(book->db, tl_table_tie.tables);
    TL_EACH_ROW (
        row, book->db,
        "SELECT case_id, record FROM case_now WHERE party + unplaced <> 0 AND record IS NOT NULL",
        NULL, 0) {
        struct tl_case c;

        if (!tl_book_case_read(book, row, "record", &c))
            break;
        tl_table_tie.stand(book, tl_row_cell(row, "case_id"), &c);
    }
}

void tl_book_upgrade(struct tl_casebook *book, int64_t from)
{
    if (from < 13) {
        tl_book_declare_keyless(book->db);
        tl_db_script(book->db, "ALTER TABLE progress ADD COLUMN block_height INTEGER;"
                               "ALTER TABLE progress ADD COLUMN block_hash BLOB");
    }
    if (from < 14) {
        add_postings(book);
        add_next_steps(book);
    }
    add_unplaced(book->db);
    tl_db_script(book->db, TL_BOOK_MONEY_WAITS_TABLE);
    tl_db_script(book->db, tl_table_signer.tables);
    tl_db_script(book->db, tl_table_figure.tables);
    if (from < 16)
        add_by_policy(book, &tl_table_deadline);
    if (from < 31)
        add_by_policy(book, &tl_table_books_wait);
    tl_db_script(book->db, TL_BOOK_PLACED_INDEX
                 "DROP INDEX IF EXISTS case_changed; DROP INDEX IF EXISTS leaf_introduces");
    tl_db_script(book->db, TL_BOOK_PROTECTS_INDEX TL_BOOK_CUSTOMER_INDEX
                 "DROP INDEX IF EXISTS name_customer");
    tl_db_script(book->db, tl_table_pending.tables);
    tl_db_keyless(book->db, "case_pending");
    tl_db_script(book->db, tl_table_due_date.tables);
    tl_db_script(book->db, tl_table_review.tables);
    if (from >= 14 && from < 22)
        pend_moved(book);
    if (from < 23)
        pend_findings(book);
    if (from >= 14 && from < 24)
        tl_db_script(book->db, "DROP INDEX posting_of_case;" TL_BOOK_POSTING_INDEX);
    if (from < 24)
        tl_db_script(book->db,
                     "INSERT INTO case_pending (task, case_id) SELECT 0, case_id FROM action"
                     " WHERE rule = 'engine.correction' AND done_leaf < leaf");
    if (from < 26) /* a card's refund counted on its payment's day */
        tl_db_script(book->db,
                     "INSERT INTO case_pending (task, case_id) SELECT DISTINCT 1, case_id FROM"
                     " payment WHERE amount_minor < 0 AND payment LIKE 'card-%'");
    if (from < 28)
        add_campaigns(book);
    if (from < 30)
        add_ties(book);
    if (from < 32) /* a waiver's or a goodwill credit's posting was not marked as forgiven */
        tl_db_script(book->db,
                     "INSERT INTO case_pending (task, case_id) SELECT DISTINCT 1, case_id FROM leaf"
                     " WHERE case_id IS NOT NULL AND void = 0 AND type = 'ADJUSTMENT'");
    if (from < 32) /* a business's dispute was no deadline */
        tl_db_script(book->db,
                     TL_BOOK_CONSUMER_INDEX "INSERT INTO case_pending (task, case_id) SELECT 0, "
                                            "case_id FROM dispute WHERE open <> 0");
    tl_book_indexes_make(book->db);
    tl_book_pend_uncounted(book);
    replace_views(book->db, tl_book_figures);
    replace_views(book->db, tl_table_next_step.views);
    tl_db_put(book->db, "UPDATE progress SET format = ?", TL_VALUES(TL_BOOK_FORMAT));
}
