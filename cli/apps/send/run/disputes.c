/* Emails the staff before the deadline of a dispute passes. */
#include "private.h"

#include "reporting/casebook.h"
#include "workspace/bureau_work.h"
#include "workspace/inside.h"

#include "tl/today.h"

#define JOB "bureau disputes"

/* Those whose deadline is from `first` to `last`: what the member must answer, and what it has
 * asked as a bureau.  A bureau has no rows of cases, so its disputes come from their own table. */
static int64_t count_due(struct tl_casebook *book, int32_t first, int32_t last)
{
    return tl_db_number(
        book->db,
        "SELECT count(*) FROM (SELECT d.leaf FROM deadline d JOIN case_now c ON c.case_id = "
        "d.case_id"
        " CROSS JOIN progress p WHERE c.party <> 0 AND d.member = p.member AND"
        " d.kind IN ('bureau_dispute', 'dispute_answer') AND d.deadline_on >= ?"
        " AND d.deadline_on <= ? UNION SELECT b.leaf FROM bureau_dispute b CROSS JOIN progress p"
        " WHERE p.member IN (b.bureau, b.furnisher) AND b.outcome IS NULL AND b.due_on >= ? AND "
        "b.due_on <= ?) near",
        TL_VALUES(TL_DATE(first), TL_DATE(last), TL_DATE(first), TL_DATE(last)), 0);
}

/* Once a day, for as long as one is near. */
void tl_job_disputes(const struct tl_round *round)
{
    struct tl_casebook *book = NULL;
    struct tl_routine_job job;
    struct tl_why ignored = {0}; /* the day's close reports a node that does not answer */
    char text[TL_ROUTINE_TEXT] = "";
    char email[TL_ROUTINE_TEXT] = "";
    int64_t near;

    tl_routine_job_read(round->records, JOB, &job);
    if (job.period >= round->today || round->hour < (int32_t)round->plan->summary_hour ||
        tl_workspace_book(round->ws, &book, &ignored) != TL_OK)
        return;
    near = count_due(book, round->today, round->today + TL_DEADLINE_NEAR_DAYS);
    tl_run_append(
        text, "disputes that must be answered within %d days: %" PRId64 "; by tomorrow: %" PRId64,
        (int)TL_DEADLINE_NEAR_DAYS, near, count_due(book, round->today, round->today + 1));
    if (tl_db_status(book->db, &ignored) != TL_OK)
        return;
    tl_round_done(round, JOB, round->today);
    if (near == 0)
        return;
    TL_FORMAT(email, JOB " %d", (int)round->today);
    tl_round_tell(round,
                  (struct tl_routine_event){
                      .key = email, .job = JOB, .topic = TL_ROUTINE_TO_REVIEW, .text = text});
    email[0] = '\0';
    tl_run_append_lines(email, "There are %s.\n\n%s%s\n", text, round->pages,
                        tl_member_is_bureau(round->ws) ? "/bureau/disputes"
                                                       : "/compliance/deadlines");
    if (round->plan->staff_count > 0)
        (void)tl_staff_alert(round, "The deadline of a dispute is near", email);
}
