/* Table dispute: what debtors dispute, and how it was answered. */
#include "table.h"

static void put_dispute(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                        const char *regime)
{
    bool bureau = tl_book_type_is(leaf, "ACDV_REQUEST") || tl_book_type_is(leaf, "ACDV_OPENED");
    struct tl_cell name = tl_book_word(leaf->body, bureau ? "control" : "dispute");
    const struct tl_cell cells[] = {leaf->leaf,
                                    leaf->case_id,
                                    name.kind == TL_CELL_NONE ? tl_cell_text("") : name,
                                    regime == NULL ? tl_book_word(leaf->body, "regime")
                                                   : tl_cell_text(regime),
                                    tl_book_word(leaf->body, "reason"),
                                    tl_book_number(leaf->body, "disputed_minor"),
                                    tl_cell_int(bureau),
                                    leaf->date,
                                    tl_book_day(&leaf->date),
                                    tl_cell_int(bureau)};

    /* A bureau does not see the disputes in the case, so its own are open until they are answered.
     */
    TL_BOOK_RUN(book,
                "INSERT INTO dispute (leaf, case_id, name, regime, reason, disputed_minor, bureau,"
                " opened_on, opened_day, open) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                cells);
}

/* The open one of that name; without a name, the oldest.  SQLite keeps the order of a CROSS JOIN:
 * the other way round it reads every dispute for each answer. */
static void put_answer(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                       struct tl_cell outcome)
{
    struct tl_cell name = tl_book_word(leaf->body, "dispute");
    const struct tl_cell cells[] = {
        leaf->date,    tl_book_day(&leaf->date),
        outcome,       leaf->ref,
        leaf->case_id, name.kind == TL_CELL_NONE ? tl_cell_text("") : name};

    TL_BOOK_RUN(book,
                "UPDATE dispute SET answered_on = ?, days = ? - opened_day, outcome = ?,"
                " answer_ref = nullif(?, '') WHERE leaf ="
                " (SELECT d.leaf FROM (SELECT ? AS case_id, ? AS name) a CROSS JOIN dispute d WHERE"
                " d.case_id = a.case_id AND d.answered_on IS NULL AND d.bureau = 0 AND (d.name ="
                " a.name OR a.name = '') ORDER BY CASE WHEN d.name = a.name THEN 0 ELSE 1 END,"
                " d.leaf LIMIT 1)",
                cells);
}

/* A verification that came back was not sent. */
static void put_returned(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->case_id, tl_book_word(leaf->body, "item")};

    TL_BOOK_RUN(book,
                "UPDATE dispute SET answered_on = NULL, days = NULL, outcome = NULL, answer_ref ="
                " NULL WHERE case_id = ? AND regime = 'fdcpa' AND answer_ref = ?",
                cells);
}

/* The owner undid a dispute, or the answer to one. */
static void put_overruled(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell entry = tl_book_number(leaf->body, "entry_leaf");
    const struct tl_cell undone[] = {leaf->date, tl_book_day(&leaf->date), entry};
    const struct tl_cell reopened[] = {leaf->case_id, entry};

    TL_BOOK_RUN(book,
                "UPDATE dispute SET answered_on = ?, days = ? - opened_day, outcome = 'undone'"
                " WHERE leaf = ?",
                undone);
    TL_BOOK_RUN(book,
                "UPDATE dispute SET answered_on = NULL, days = NULL, outcome = NULL, answer_ref ="
                " NULL WHERE leaf = (SELECT max(d.leaf) FROM dispute d CROSS JOIN leaf l WHERE"
                " d.case_id = ? AND l.leaf = ? AND l.type IN ('DISPUTE_RESOLVED',"
                " 'DISPUTE_FRIVOLOUS') AND d.leaf < l.leaf AND d.answered_on = l.date AND"
                " coalesce(d.answer_ref, '') = coalesce(l.ref, ''))",
                reopened);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    static const char *const rejections[] = {"VERIFICATION_SENT", "DISPUTE_FRIVOLOUS",
                                             "DISPUTE_DUPLICATIVE", NULL};

    if (!leaf->entry || leaf->is_void)
        return;
    if (tl_book_type_is(leaf, "DISPUTE_OPENED"))
        put_dispute(book, leaf, NULL);
    else if (tl_book_type_is(leaf, "BILLING_ERROR"))
        put_dispute(book, leaf, "fcba");
    else if (tl_book_type_is(leaf, "ACDV_REQUEST") || tl_book_type_is(leaf, "ACDV_OPENED"))
        put_dispute(book, leaf, "fcra_acdv");
    else if (tl_book_type_is(leaf, "DISPUTE_RESOLVED"))
        put_answer(book, leaf, tl_book_word(leaf->body, "outcome"));
    else if (tl_book_is(leaf->type, rejections))
        put_answer(book, leaf, tl_cell_text("rejected"));
    else if (tl_book_type_is(leaf, "OVERRULE"))
        put_overruled(book, leaf);
    else if (tl_book_type_is(leaf, "DELIVERY_RESULT") && !tl_json_get_bool(leaf->body, "delivered"))
        put_returned(book, leaf);
}

/* When a verification comes back, the contract opens its dispute again under that entry's leaf. */
static void mark_open(struct tl_casebook *book, const struct tl_cell *case_id,
                      const struct tl_open_dispute *dispute)
{
    const struct tl_cell leaf = tl_cell_int((int64_t)dispute->leaf);
    const struct tl_cell cells[] = {*case_id, leaf, tl_cell_int(dispute->opened_on), leaf};

    TL_BOOK_RUN(book,
                "UPDATE dispute SET open = 1 WHERE case_id = ? AND (leaf = ? OR (regime = 'fdcpa'"
                " AND answered_on IS NULL AND opened_day = ? AND EXISTS (SELECT 1 FROM leaf l WHERE"
                " l.leaf = ? AND l.type = 'DELIVERY_RESULT')))",
                cells);
}

/* Which are open stands in the case: its end may have closed some. */
static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    struct tl_list disputes = c->disputes;
    struct tl_open_dispute dispute;

    if (c->disputes_opened == 0 && disputes.count == 0)
        return;
    tl_db_put(book->db, "UPDATE dispute SET open = 0 WHERE case_id = ? AND open <> 0", case_id, 1);
    while (tl_list_next(&disputes, &tl_open_dispute_record, &dispute))
        mark_open(book, case_id, &dispute);
}

const struct tl_table tl_table_dispute = {
    /* bureau: it came from a credit bureau.  days: from the day it was opened to its answer.  open:
     * one that is neither open nor answered ended with its case. */
    .tables = "CREATE TABLE dispute (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, name TEXT NOT"
              " NULL, regime TEXT, reason TEXT, disputed_minor INTEGER, bureau INTEGER NOT NULL,"
              " opened_on TEXT NOT NULL, opened_day INTEGER NOT NULL, open INTEGER NOT NULL,"
              " answered_on TEXT, outcome TEXT, days INTEGER, answer_ref TEXT);"
              "CREATE INDEX dispute_of_case ON dispute (case_id);",
    .forget = "DELETE FROM dispute WHERE case_id = ?",
    .put = put,
    .stand = stand};
