/* Table bureau_dispute: what credit bureaus ask of furnishers, and how each dispute ended. */
#include "schema.h"

/* A bureau has five business days to tell the consumer: 15 USC 1681i(a)(5)(B)(ii) and (a)(6)(A).
 * Holidays are not left out, so the day is never too late. */
static struct tl_cell tell_by(char room[11], const struct tl_book_leaf *leaf)
{
    enum { BUSINESS_DAYS = 5, WEEK = 7, THURSDAY = 3, SATURDAY = 5 };
    int32_t day = tl_book_date(leaf->date, 0);

    for (int left = BUSINESS_DAYS; left > 0 && day < TL_DATE_MAX;)
        left -= (++day % WEEK + WEEK + THURSDAY) % WEEK < SATURDAY;
    return tl_book_date_cell(room, day);
}

/* From rules 18 on, an ACDV_STATUS follows at once, and names both sides. */
static void put_opened(struct tl_casebook *book, const struct tl_book_leaf *leaf, const char *key)
{
    const struct tl_cell control = tl_book_word(leaf->body, key);

    tl_db_put(book->db,
              "INSERT INTO bureau_dispute (leaf, case_id, control, reason, bureau, received_on)"
              " VALUES (?, ?, ?, ?, ?, ?)",
              TL_VALUES(leaf->leaf, leaf->case_id,
                        control.kind == TL_CELL_NONE ? tl_cell_text("") : control,
                        tl_book_word(leaf->body, "reason"),
                        tl_book_type_is(leaf, "ACDV_REQUEST") ? leaf->author : tl_cell_text(NULL),
                        leaf->date));
}

/* The table `dispute` counts it with all other disputes. */
static void count_answer(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                         struct tl_cell dispute, struct tl_cell outcome)
{
    tl_db_put(book->db,
              "UPDATE dispute SET open = 0, answered_on = ?, days = ? - opened_day, outcome = ?"
              " WHERE leaf = ?",
              TL_VALUES(leaf->date, tl_book_day(&leaf->date), outcome, dispute));
}

static void put_status(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell dispute = tl_book_number(leaf->body, "dispute_leaf");
    const struct tl_cell state = tl_book_word(leaf->body, "state");
    char room[11];

    tl_db_put(book->db,
              "UPDATE bureau_dispute SET status_leaf = ?, bureau = coalesce(nullif(?, ''), bureau),"
              " furnisher = ?, due_on = nullif(?, 'none') WHERE leaf = ?",
              TL_VALUES(leaf->leaf, tl_book_word(leaf->body, "bureau"),
                        tl_book_word(leaf->body, "furnisher"), tl_book_word(leaf->body, "due_on"),
                        dispute));
    if (tl_cell_is(&state, "open"))
        return;
    if (tl_cell_is(&state, "unverified")) {
        tl_db_put(book->db, "UPDATE bureau_dispute SET unverified_on = ? WHERE leaf = ?",
                  TL_VALUES(leaf->date, dispute));
    } else {
        tl_db_put(book->db,
                  "UPDATE bureau_dispute SET outcome = ?, answered_on = ?, answer_leaf = ?"
                  " WHERE leaf = ?",
                  TL_VALUES(state, leaf->date, leaf->cause, dispute));
        count_answer(book, leaf, dispute, state);
    }
    tl_db_put(book->db,
              "UPDATE bureau_dispute SET tell_by = ? WHERE leaf = ? AND bureau IS NOT NULL AND"
              " tell_by IS NULL",
              TL_VALUES(tell_by(room, leaf), dispute));
}

/* Of a dispute from before rules 18, only the control number says that an answer means it. */
static void put_older_answer(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell outcome = tl_book_word(leaf->body, "outcome");
    const int64_t dispute =
        tl_db_number(book->db,
                     "SELECT leaf FROM bureau_dispute WHERE case_id = ? AND control = ? AND"
                     " status_leaf IS NULL AND answer_leaf IS NULL ORDER BY leaf LIMIT 1",
                     TL_VALUES(leaf->case_id, tl_book_word(leaf->body, "control")), -1);

    if (dispute < 0)
        return;
    tl_db_put(book->db,
              "UPDATE bureau_dispute SET outcome = ?, answered_on = ?, answer_leaf = ?,"
              " furnisher = coalesce(furnisher, ?) WHERE leaf = ?",
              TL_VALUES(outcome, leaf->date, leaf->leaf, leaf->author, dispute));
    count_answer(book, leaf, tl_cell_int(dispute), outcome);
}

/* The item comes back, of which the bureau must tell the consumer too. */
static void put_certified(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    char room[11];

    tl_db_put(book->db,
              "UPDATE bureau_dispute SET certified_on = ?, told_on = NULL, tell_by = CASE WHEN"
              " bureau IS NOT NULL THEN ? END WHERE case_id = ? AND furnisher = ? AND certified_on"
              " IS NULL AND (outcome IN ('delete', 'delete_fraud') OR unverified_on IS NOT NULL)",
              TL_VALUES(leaf->date, tell_by(room, leaf), leaf->case_id, leaf->author));
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (leaf->is_void)
        return;
    if (tl_book_type_is(leaf, "ACDV_OPENED") || tl_book_type_is(leaf, "ACDV_REQUEST"))
        put_opened(book, leaf, "control");
    else if (tl_book_type_is(leaf, "DISPUTE_OPENED") &&
             tl_json_has_str(leaf->body, "regime", "fcra_acdv"))
        put_opened(book, leaf, "dispute");
    else if (tl_book_type_is(leaf, "ACDV_STATUS"))
        put_status(book, leaf);
    else if (tl_book_type_is(leaf, "ACDV_RESPONSE") || tl_book_type_is(leaf, "ACDV_ANSWER"))
        put_older_answer(book, leaf);
    else if (tl_book_type_is(leaf, "TRADELINE_CERTIFIED"))
        put_certified(book, leaf);
    else if (tl_book_type_is(leaf, "ACDV_TOLD"))
        tl_db_put(book->db,
                  "UPDATE bureau_dispute SET told_on = ? WHERE leaf = ? AND case_id = ? AND"
                  " bureau = ? AND tell_by IS NOT NULL AND told_on IS NULL",
                  TL_VALUES(leaf->date, tl_book_number(leaf->body, "dispute_leaf"), leaf->case_id,
                            leaf->author));
}

/* Before rules 18 only the case says who must answer, and other entries could end a dispute or open
 * it again. */
static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    struct tl_list disputes = c->disputes;
    struct tl_open_dispute dispute;

    if (c->disputes_opened == 0)
        return;
    tl_db_put(book->db,
              "UPDATE bureau_dispute SET outcome = 'ended' WHERE case_id = ? AND status_leaf IS"
              " NULL AND outcome IS NULL",
              case_id, 1);
    while (tl_list_next(&disputes, &tl_open_dispute_record, &dispute)) {
        if (dispute.regime == TL_REGIME_FCRA_ACDV)
            tl_db_put(book->db,
                      "UPDATE bureau_dispute SET outcome = NULL, answered_on = NULL, answer_leaf ="
                      " NULL, furnisher = ? WHERE leaf = ? AND status_leaf IS NULL",
                      TL_VALUES(tl_book_member(book, dispute.answerer), (int64_t)dispute.leaf));
    }
}

const struct tl_table tl_table_bureau_dispute = {
    /* docs/reference/reports.md explains the columns.  status_leaf is the last ACDV_STATUS, which
     * older rules do not have. */
    .tables = "CREATE TABLE bureau_dispute (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL,"
              " control TEXT NOT NULL, reason TEXT, bureau TEXT, furnisher TEXT, received_on TEXT"
              " NOT NULL, due_on TEXT, outcome TEXT, answered_on TEXT, unverified_on TEXT,"
              " certified_on TEXT, tell_by TEXT, told_on TEXT, answer_leaf INTEGER, status_leaf"
              " INTEGER);"
              "CREATE INDEX bureau_dispute_of_case ON bureau_dispute (case_id);",
    .forget = "DELETE FROM bureau_dispute WHERE case_id = ?",
    .put = put,
    .stand = stand};
