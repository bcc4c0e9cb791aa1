/* Finds what a credit bureau and a furnisher owe each other. */
#include "tasks.h"

#include "base/today.h"
#include "workspace/bureau_work.h"

#define DECIDES (TL_CAN_PERSONAL | TL_CAN_DECIDE)

/* The disputes that fit a condition with two values: the member, and a day.  The newest one's
 * number is the task's mark, so that the summary tells of each new one. */
static void add_disputes(struct tl_tasks *t, struct tl_db *db, struct tl_task task,
                         const char *condition, const char *const phrases[2])
{
    TL_TEXT(sql,
            "SELECT count(*) AS disputes, coalesce(max(leaf), 0) AS newest, coalesce(sum(CASE WHEN"
            " coalesce(tell_by, due_on) <= ? THEN 1 ELSE 0 END), 0) AS near FROM bureau_dispute b "
            "WHERE %s",
            condition);

    TL_FIRST_ROW (row, db, sql, TL_VALUES(TL_DATE(tl_today() + 1), t->ws->key.member)) {
        task.mark = tl_row_int(row, "newest");
        task.urgent = tl_row_int(row, "near") > 0;
        tl_task_count(t, task, tl_row_int(row, "disputes"), phrases[0], phrases[1]);
    }
}

/* The page Today of a member that is only a bureau lists these one by one. */
static void add_bureaus(struct tl_tasks *t, struct tl_db *db)
{
    TL_TEXT(near, "bureau = ? AND outcome IS NULL AND unverified_on IS NULL AND due_on <= '%s'",
            TL_DATE(tl_today() + TL_DEADLINE_NEAR_DAYS));

    add_disputes(t, db,
                 (struct tl_task){"answers_to_pass_on", "/bureau/disputes?state=to_tell", "Open",
                                  TL_CAN_PERSONAL, .summed = !t->collects},
                 "bureau = ? AND tell_by IS NOT NULL AND told_on IS NULL",
                 (const char *const[]){"dispute's result must be passed on to the consumer",
                                       "disputes' results must be passed on to the consumers"});
    add_disputes(t, db,
                 (struct tl_task){"disputes_due", "/bureau/disputes", "Open", TL_CAN_VIEW,
                                  .summed = !t->collects},
                 near,
                 (const char *const[]){
                     "dispute is near its deadline, and its furnisher has not answered",
                     "disputes are near their deadlines, and their furnishers have not answered"});
    tl_task_count(t,
                  (struct tl_task){"tradelines_waiting", "/bureau/files", "Open", DECIDES,
                                   .summed = !t->collects},
                  tl_json_get_int(t->survey, "tradelines_waiting"),
                  "tradeline has arrived, and waits to be accepted or rejected",
                  "tradelines have arrived, and wait to be accepted or rejected");
}

/* The work list has a dispute only while the debt is the member's, and a rule sets its deadline. */
static void add_furnishers(struct tl_tasks *t, struct tl_db *db)
{
    add_disputes(t, db,
                 (struct tl_task){"bureau_disputes", "/compliance/bureaus/disputes", "Answer",
                                  .can = DECIDES},
                 "furnisher = ? AND outcome IS NULL AND NOT EXISTS (SELECT 1 FROM deadline d JOIN"
                 " case_now c ON c.case_id = d.case_id WHERE d.case_id = b.case_id AND d.kind ="
                 " 'bureau_dispute' AND d.member = b.furnisher AND c.party <> 0)",
                 (const char *const[]){"credit bureau's dispute waits for your answer",
                                       "credit bureaus' disputes wait for your answer"});
    tl_task_count(
        t,
        (struct tl_task){"tradelines_rejected", "/compliance/bureaus/rejections", "Review",
                         TL_CAN_DECIDE,
                         .detail = "Correct the cause, and the next file reports them again."},
        tl_json_get_int(t->survey, "tradelines_rejected"),
        "tradeline was rejected by a credit bureau", "tradelines were rejected by credit bureaus");
}

void tl_tasks_of_bureaus(struct tl_tasks *t)
{
    struct tl_casebook *book;

    t->status = tl_workspace_book_as_is(t->ws, &book, t->why);
    if (t->status != TL_OK)
        return;
    if (tl_member_bureau_role(t->ws) != TL_NO_BUREAU)
        add_bureaus(t, book->db);
    if (t->collects)
        add_furnishers(t, book->db);
    t->status = tl_db_status(book->db, t->why);
}
