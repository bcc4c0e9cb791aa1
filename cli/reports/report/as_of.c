/* Fills the table `stood`, from a replayed ledger or from a reporting database. */
#include "private.h"

#include "reporting/former.h"
#include "reporting/made.h"
#include "reporting/table.h"

#include "tl/check.h"

enum tl_status tl_stood_open(struct tl_casebook *stood, const char *temp_dir, struct tl_why *why)
{
    enum tl_status status = tl_book_scratch(stood, temp_dir, why);

    if (status == TL_OK)
        tl_db_script(stood->db,
                     "CREATE TABLE stood (date TEXT, case_id TEXT, currency INTEGER, stage TEXT,"
                     " ended INTEGER, charged_off INTEGER, owed_minor INTEGER, principal_minor"
                     " INTEGER, days_past_due INTEGER, opened_leaf INTEGER, PRIMARY KEY (date,"
                     " case_id))");
    return status;
}

#define INSERT  "INSERT INTO stood VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
#define COLUMNS 10u

/* ---- from a ledger ---- */

struct replay {
    struct tl_db *db;
    int32_t on;
    char date[11];
};

static bool is_only_credit(const struct tl_case *c)
{
    int64_t charged = 0;

    return c->stage == TL_STAGE_PAID &&
           tl_case_feature(c, TL_FEATURE_CHARGED, c->floor_on, &charged) && charged == 0;
}

static bool put_case(void *host, const struct tl_case *c)
{
    const struct replay *replay = host;
    int64_t days = 0;
    struct tl_cell cells[COLUMNS];

    if (c->undone || is_only_credit(c))
        return true;
    cells[0] = tl_cell_text(replay->date);
    cells[1] = tl_cell_text(TL_ID_TEXT(&c->id));
    cells[2] = tl_cell_int(c->currency);
    cells[3] = tl_cell_text(tl_name_of(&tl_stage_names, c->stage));
    cells[4] = tl_cell_int(tl_case_ended(c));
    cells[5] = tl_cell_int(c->charged_off);
    cells[6] = tl_cell_int(tl_case_owed(c, replay->on));
    cells[7] = tl_cell_int(c->principal_minor);
    cells[8] =
        tl_cell_int(tl_case_feature(c, TL_FEATURE_DAYS_PAST_DUE, replay->on, &days) ? days : 0);
    cells[9] = tl_cell_int((int64_t)c->opened_leaf);
    tl_db_put(replay->db, INSERT, cells, COLUMNS);
    return true;
}

static enum tl_status see_day(void *host, int32_t on, struct tl_overlay *state)
{
    struct replay replay = {.db = host, .on = on};

    tl_date_text(replay.date, on);
    return tl_past_cases(state, put_case, &replay, NULL);
}

static bool withdraws(const struct tl_decision *decision)
{
    struct tl_body_stage body;

    return decision->type == TL_DECISION_STAGE_CHANGED &&
           tl_bytes_eq(decision->rule, tl_bytes_str("engine.undo")) &&
           tl_record_decode(&tl_body_stage_record, &body, decision->body) == TL_OK &&
           body.to == TL_STAGE_CANCELLED;
}

/* On the days that were watched, an agreement that was undone later still stood. */
static void drop_undone(struct tl_db *db, const struct tl_shadow_run *run, int32_t on)
{
    char id[2 * TL_ID_BYTES + 1];
    char date[11];
    struct tl_cell cells[3];
    struct tl_decision decision;
    struct tl_input undo;

    for (size_t i = 0; i < run->decisions; i++) {
        const struct tl_shadow_decision *made = &run->decision[i];

        if (tl_record_decode(&tl_decision_record, &decision,
                             tl_bytes(run->bytes + made->at, made->len)) != TL_OK ||
            !withdraws(&decision) || !tl_list_next(&decision.inputs, &tl_input_record, &undo))
            continue;
        tl_hex(id, tl_bytes(made->case_id.b, TL_ID_BYTES));
        cells[0] = tl_book_date_cell(date, on);
        cells[1] = tl_cell_text(id);
        cells[2] = tl_cell_int((int64_t)undo.leaf);
        tl_db_put(db, "DELETE FROM stood WHERE date = ? AND case_id = ? AND opened_leaf < ?", cells,
                  3);
    }
}

enum tl_status tl_stood_replay(struct tl_casebook *stood, const struct tl_shadow_history *history,
                               const int32_t *days, size_t count, struct tl_why *why)
{
    struct tl_shadow_watch watch[2];
    const struct tl_shadow_plan plan = {.watch = watch, .watches = count};
    struct tl_shadow_run run;
    enum tl_status status;

    TL_CHECK(count <= 2);
    for (size_t i = 0; i < count; i++)
        watch[i] = (struct tl_shadow_watch){days[i], see_day, stood->db};
    status = tl_shadow_play(&run, history, &plan, why);
    for (size_t i = 0; i < count && status == TL_OK; i++)
        drop_undone(stood->db, &run, days[i]);
    tl_shadow_run_free(&run);
    return tl_why_wrap(why, status, "cannot replay the ledger");
}

/* ---- from a reporting database ---- */

/* A case's last change up to the day, if the case was the member's then.  One that has left was the
 * member's until its last record.  An agency has a case only during its placements. */
static const char last_changes[] =
    "SELECT a.date, d.case_id, c.currency, d.stage, 0, d.charged_off, d.owed_minor,"
    " d.principal_minor, CASE WHEN d.due_day < a.day THEN a.day - d.due_day ELSE 0 END, 0,"
    " CASE WHEN d.day < a.day THEN c.record END"
    " FROM (SELECT CAST(? AS TEXT) AS date, CAST(? AS BIGINT) AS day, CAST(? AS BIGINT) AS "
    "sees_all,"
    " member FROM progress) a CROSS JOIN case_now c JOIN day d ON d.case_id = c.case_id AND d.day ="
    " (SELECT max(e.day) FROM day e WHERE e.case_id = c.case_id AND e.day <= a.day)"
    " WHERE coalesce(c.undone, 0) = 0 AND (c.party <> 0"
    " OR EXISTS (SELECT 1 FROM leaf l WHERE l.case_id = c.case_id AND l.date > a.date))"
    " AND (a.sees_all <> 0 OR d.holder = a.member OR NOT EXISTS (SELECT 1 FROM placement p"
    " WHERE p.case_id = c.case_id AND p.agency = a.member AND p.ended_on <= a.date))"
    " AND NOT (d.placement <> 'placed' AND " TL_BOOK_IS_GUEST(
        "d.holder") ")"
                    " AND " TL_BOOK_OF_THIS_DEBT("d");

enum tl_status tl_stood_copy(struct tl_casebook *stood, struct tl_casebook *book, int32_t day,
                             bool sees_all, int64_t *accruing, struct tl_why *why)
{
    struct tl_cell cells[3];

    cells[0] = tl_cell_text(TL_DATE(day));
    cells[1] = tl_cell_int(day);
    cells[2] = tl_cell_int(sees_all);
    *accruing = 0;
    tl_db_reset(book->db);
    TL_EACH_ROW (row, book->db, last_changes, cells, 3) {
        const struct tl_cell *record = &row->cell[COLUMNS];
        struct tl_case c = {0};
        uint8_t stage;

        if (!tl_name_find(&tl_stage_names, tl_row_bytes(row, "stage"), &stage) ||
            (record->kind != TL_CELL_NONE && tl_case_decode(&c, record->bytes) != TL_OK)) {
            tl_book_damaged(book, "case", tl_row_bytes(row, "case_id"));
            break;
        }
        c.stage = stage;
        if (tl_case_ended(&c))
            continue;
        *accruing += c.segments.count != 0 || c.interest_charged_minor != 0;
        tl_db_put(stood->db, INSERT, row->cell, COLUMNS);
    }
    return tl_casebook_status(book, why);
}
