/* Lists the advice that is kept, and removes one that no receipt has used. */
#include "advice.h"
#include "private.h"

#include "records/gate_holds.h"
#include "result/emit.h"

enum tl_status tl_advice_list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bank_session b;
    struct tl_json *rows = tl_json_array();
    enum tl_status status = tl_bank_session_connect(&b, ws, why);

    if (status == TL_OK) {
        TL_EACH_ROW (found, b.records->db,
                     "SELECT * FROM bank_advice ORDER BY day DESC, deposit, batch, place, id", NULL,
                     0)
            tl_json_add(rows, tl_advice_stored_row(&b, found));
        status = tl_db_status(b.records->db, why);
    }
    tl_bank_session_free(&b);
    return tl_emit_if_ok(status, sink, &tl_advice_shape, &rows, why);
}

/* In a transaction.  `rows` gets the advice. */
static enum tl_status drop(struct tl_bank_session *b, const char *begun, struct tl_json *rows,
                           struct tl_why *why)
{
    struct tl_db *db = b->records->db;
    char id[TL_ITEM_ID + 1u];
    TL_TEXT(end, "%sg", begun);

    TL_FEW_ROWS (found, db, "SELECT * FROM bank_advice WHERE id >= ? AND id < ? LIMIT 2",
                 TL_VALUES(begun, end)) {
        TL_ROW_COPY(id, found, "id");
        tl_json_add(rows, tl_advice_stored_row(b, found));
    }
    if (tl_db_status(db, why) != TL_OK)
        return tl_db_status(db, why);
    if (tl_json_count(rows) != 1 || strlen(begun) < 6)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "advice", "no advice has the id '%s'",
                            TL_BRIEF(40, begun));
    if (!tl_json_has_str(tl_json_at(rows, 0), "entry", ""))
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "this advice belongs to a receipt; undo that receipt first");
    tl_db_put(db, "DELETE FROM bank_advice WHERE id = ?", TL_VALUES(id));
    tl_db_put(db, "DELETE FROM bank_advice_case WHERE advice = ?", TL_VALUES(id));
    tl_stored_holds_end(b->records, TL_CAUSE_ADVICE_DIFFERS, id);
    return tl_records_commit(db, why);
}

enum tl_status tl_advice_remove(struct tl_workspace *ws, const char *id, struct tl_sink *sink,
                                struct tl_why *why)
{
    struct tl_bank_session b;
    struct tl_json *rows = tl_json_array();
    enum tl_status status = tl_bank_session_connect(&b, ws, why);

    if (status == TL_OK) {
        tl_db_begin(b.records->db);
        status = drop(&b, id, rows, why);
    }
    tl_bank_session_free(&b);
    if (status == TL_OK)
        tl_bank_retry(ws);
    return tl_emit_if_ok(status, sink, &tl_advice_shape, &rows, why);
}
