/* The large indexes that storing a page does not need.
 *
 * Case ids are random, so each new row goes to another page of such an index.  Once the indexes
 * outgrow the cache, that is a read and a write for each row; sorting them afterward is neither. */
#include "introduces.h"
#include "posting.h"
#include "schema.h"

/* For tl/case_list.h.  Each order has the columns of the filters, so that a rare match costs no
 * visit to the table.  Only that list says `party = 1`, so no other query's plan changes.
 * table_case.c names these columns too. */
#define LIST_FILTERS "case_id, undone, ended, stage, holder, currency, strategy"

static const struct index {
    const char *name;
    const char *on;
} indexes[] = {
    {"leaf_of_case", "leaf (case_id, leaf)"},
    {"leaf_introducing", "leaf (case_id, leaf, type, date, void, ref) WHERE " TL_BOOK_INTRODUCES},
    {"leaf_joint", "leaf (case_id) WHERE type = 'JOINT_DEBTOR'"},
    {"leaf_sale", "leaf (case_id, leaf) WHERE type IN ('DEBT_SALE', 'DEBT_BUYBACK')"},
    {"case_pending_task", "case_pending (task, case_id)"},
    {"action_of_case", "action (case_id, kind)"},
    {"posting_loss", "posting (case_id, day) WHERE " TL_POSTING_IS_LOSS},
    {"posting_refund", "posting (day) WHERE kind = 'refund'"},
    {"payment_by_day", "payment (paid_day)"},
    {"case_by_currency", "case_now ((currency + 0)) WHERE party = 1"}, /* for no filter */
    {"action_open", "action (case_id) WHERE next_leaf IS NULL AND done_leaf IS NULL"},
    {"answer_of_case", "answer (case_id, kind)"},
    {"stage_of_case", "stage (case_id)"},
    {"case_next", "case_now (next_on) WHERE party <> 0"},
    {"case_unplaced", "case_now (next_on) WHERE unplaced <> 0"},
    {"case_of_guest", "case_now (owner, case_id) WHERE substr(owner, 1, 6) = 'guest_'"},
    {"placement_of_guest", "placement (agency) WHERE substr(agency, 1, 6) = 'guest_'"},
    {"case_in_credit", "case_now (credit_minor) WHERE credit_minor > 0"},
    {"case_by_owed", "case_now (owed_minor, " LIST_FILTERS ", days_past_due) WHERE party = 1"},
    {"case_by_days", "case_now (days_past_due, " LIST_FILTERS ") WHERE party = 1"},
    {"ended_by_owed", "case_now (owed_minor, case_id) WHERE party = 1 AND ended = 1"},
    {"ended_by_days", "case_now (days_past_due, case_id) WHERE party = 1 AND ended = 1"},
    {"case_by_stage", "case_now (stage, owed_minor, case_id) WHERE party = 1"},
};
#define INDEXES TL_COUNT(indexes)

static void make(struct tl_db *db, const struct index *index)
{
    TL_TEXT(sql, "CREATE INDEX IF NOT EXISTS %s ON %s", index->name, index->on);

    tl_db_script(db, sql);
}

void tl_book_indexes_make(struct tl_db *db)
{
    for (size_t i = 0; i < INDEXES; i++)
        make(db, &indexes[i]);
}

/* A server's first rows come from a file (update.c), so it keeps its indexes. */
void tl_book_indexes_drop(struct tl_db *db)
{
    TL_EMPTY_TEXT(sql);

    for (size_t i = 0; i < INDEXES && !tl_db_is_far(db); i++) {
        tl_text_set(&sql, "DROP INDEX IF EXISTS %s", indexes[i].name);
        tl_db_script(db, sql);
    }
}

/* Every update asks, and tl_db_has would read the whole schema for each index. */
size_t tl_book_indexes_missing(struct tl_db *db)
{
    size_t missing = INDEXES;

    if (tl_db_is_far(db))
        return 0;
    TL_EACH_ROW (row, db, "SELECT name FROM sqlite_master WHERE type = 'index'", NULL, 0) {
        for (size_t i = 0; i < INDEXES; i++)
            missing -= tl_bytes_eq(tl_row_bytes(row, "name"), tl_bytes_str(indexes[i].name));
    }
    return missing;
}

void tl_book_index_next(struct tl_db *db)
{
    size_t i = 0;

    while (i < INDEXES && tl_db_has(db, indexes[i].name))
        i++;
    if (i < INDEXES)
        make(db, &indexes[i]);
}
