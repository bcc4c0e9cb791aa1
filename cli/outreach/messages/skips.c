/* Records that steps need no message, so that the schedule goes on. */
#include "drafts.h"

#include "base/mem.h"
#include "base/today.h"
#include "post/checked.h"
#include "tables/stored_numbers.h"
#include "workspace/inside.h"

/* A hold or a promise can keep a step off the list for a while, and its draft waits with it. */
#define KEPT_DAYS 60

/* Whether the step is on today's work list. */
static bool tl_step_is_due(struct tl_casebook *book, const struct tl_step_name *step)
{
    const bool spoken = step->kind == TL_DUE_CALL || step->kind == TL_DUE_CAMPAIGN;
    struct tl_due_list list = {.outlook = NULL};
    bool due = false;

    tl_due_load_case(&list, book, spoken ? TL_WAY_CALLS : TL_WAY_LETTERS, TL_WORK_KIND(step->kind),
                     &step->case_id);
    for (size_t i = 0; i < list.count; i++)
        due = due || list.item[i].step_on == step->on;
    tl_due_free(&list);
    return due;
}

enum tl_status tl_skip_post(struct tl_workspace *ws, const struct tl_step_name *step,
                            bool sent_early, struct tl_why *why)
{
    const struct tl_body_record body = {
        .act = tl_bytes_str(tl_name_of(&tl_action_kind_names, step->kind)),
        .note = tl_bytes_str(sent_early ? "sent_early" : "skipped")};
    char key[TL_STEP_KEY];
    enum tl_status status;
    TL_TEXT(ref, "%s%s", sent_early ? TL_EARLY_REF : TL_SKIP_REF, tl_step_key(key, step));

    status =
        tl_post_typed(ws,
                      &(struct tl_typed_entry){
                          .entry = {.type = TL_ENTRY_RECORD,
                                    .case_id = step->case_id,
                                    .value_date = step->on > tl_today() ? step->on : tl_today(),
                                    .ext_ref = tl_bytes_str(ref)},
                          .body = &body,
                          .not_personal = true},
                      TL_UNSEEN, why);
    return tl_why_wrap(why, status, "cannot record that the step is skipped");
}

static enum tl_status record_draft(struct tl_pass *p, const struct tl_stored_draft *draft,
                                   struct tl_why *why)
{
    struct tl_step_name *step;
    const size_t steps = tl_drafts_steps(p->records, draft->id, &step);
    struct tl_casebook *book = NULL;
    enum tl_status status = tl_workspace_book(p->ws, &book, why);

    for (size_t i = 0; i < steps && status == TL_OK; i++) {
        char key[TL_STEP_KEY];

        if (!tl_step_is_due(book, &step[i]))
            continue;
        status = tl_skip_post(p->ws, &step[i], draft->kind == TL_DRAFT_EARLY, why);
        /* A denial must not stop all sending.  The draft goes on holding the message back. */
        if (status == TL_ERR_REFUSED || status == TL_ERR_CONFLICT) {
            *why = (struct tl_why){0};
            status = TL_OK;
        } else if (status == TL_OK) {
            tl_db_put(p->records->db,
                      "UPDATE draft_case SET done = 1 WHERE case_id = ? AND step = ?",
                      TL_VALUES(TL_ID_TEXT(&step[i].case_id), tl_step_key(key, &step[i])));
        }
    }
    tl_mem_free(step);
    return status;
}

/* An early reminder that did not leave on its day, or came back, goes out in its usual time. */
static void tidy(struct tl_pass *p)
{
    struct tl_db *db = p->records->db;

    tl_db_put(db,
              "UPDATE draft SET kind = " SQL_DRAFT_STEP " WHERE kind = " SQL_DRAFT_EARLY
              " AND now_on < ? AND NOT EXISTS (SELECT 1"
              " FROM message WHERE id = draft.message AND" TL_COUNTS ")",
              TL_VALUES(tl_today()));
    if (tl_db_run(db,
                  "DELETE FROM draft WHERE kind <> " SQL_DRAFT_OWN
                  " AND NOT EXISTS (SELECT 1 FROM draft_case c"
                  " WHERE c.draft = draft.id AND c.step <> '' AND (c.done = 1 OR c.step_on > ? OR"
                  " EXISTS (SELECT 1 FROM message_wait w WHERE w.case_id = c.case_id AND w.kind ="
                  " c.kind AND draft.message = '')))",
                  TL_VALUES(tl_today() - KEPT_DAYS)) > 0)
        tl_db_script(db, "DELETE FROM draft_case WHERE draft NOT IN (SELECT id FROM draft)");
}

enum tl_status tl_drafts_begin(struct tl_pass *p, struct tl_why *why)
{
    struct tl_stored_drafts all;
    enum tl_status status;
    const int64_t newest =
        tl_db_number(p->records->db, "SELECT max(now_on) + 1 FROM draft", NULL, 0, 0);

    p->has_hurried = newest > tl_today();
    if (newest == 0 || p->request->dry_run)
        return tl_db_status(p->records->db, why);
    tl_db_begin(p->records->db);
    tidy(p);
    status = tl_records_commit(p->records->db, why);
    all =
        tl_drafts_read(p->records,
                       TL_DRAFT_SELECT "(d.kind = " SQL_DRAFT_SKIP " OR (d.kind = " SQL_DRAFT_EARLY
                                       " AND NOT" TL_DRAFT_PENDING "))"
                                       " AND d.id IN (SELECT draft FROM draft_case WHERE step <>"
                                       " '' AND done = 0 AND step_on <= ?)",
                       TL_VALUES(tl_today()));
    for (size_t i = 0; i < all.count && status == TL_OK; i++)
        status = record_draft(p, &all.item[i], why);
    tl_drafts_free(&all);
    return status == TL_OK ? tl_db_status(p->records->db, why) : status;
}
