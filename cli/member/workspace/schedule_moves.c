/* Finds the debts that are on another schedule than their customer, and sends their moves. */
#include "schedule_moves.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/outcome.h"
#include "follow.h"
#include "records/experiments.h"
#include "records/messages.h"
#include "records/schedules.h"
#include "reporting/table.h"

#include "tl/case.h"

#define BATCH 256u

struct move_planner {
    struct tl_schedule_moves *moves;
    struct tl_records *records;
    struct tl_casebook *book;
    const struct tl_catalog *catalog;
    struct tl_json *known;           /* each customer's schedule */
    struct tl_experiment_row *trial; /* the experiment in force, or NULL */
};

/* NULL: the customer is erased, so the debt stays where it is. */
static const char *schedule_of(const struct move_planner *p, const struct tl_id *case_id)
{
    const struct tl_customer_id id = tl_customer_id_of_case(p->records, case_id);

    if (id.text[0] == '\0')
        return NULL;
    if (tl_json_get(p->known, id.text) == NULL) {
        const struct tl_assigned followed = tl_schedule_of_customer(p->records, &id);

        tl_json_set_str(p->known, id.text, followed.schedule);
    }
    return tl_json_get_str(p->known, id.text);
}

static void plan_case(const struct move_planner *p, const struct tl_case *c, const char *schedule)
{
    struct tl_schedule_moves *moves = p->moves;
    char wanted[TL_POLICY_NAME_MAX + 1];
    const bool fits =
        tl_schedule_policy(wanted, sizeof wanted, tl_policy_family(c->policy_name), schedule);
    const struct tl_catalog_version *from;
    const struct tl_catalog_version *to;

    if (fits && tl_bytes_eq(c->policy_name, tl_bytes_str(wanted)))
        return;
    TL_TEXT(present, "%.*s", (int)c->policy_name.len, (const char *)c->policy_name.ptr);
    from = tl_catalog_current(p->catalog, present);
    to = fits ? tl_catalog_current(p->catalog, wanted) : NULL;
    if (to == NULL || to->source == TL_POLICY_TO_COPY || from == NULL || from->together) {
        moves->lacking++;
    } else if (c->placement != TL_PLACEMENT_NONE) {
        moves->placed++;
    } else {
        TL_APPEND(moves->at, moves->count, moves->cap,
                  (struct tl_schedule_move){c->id, c->last_leaf, to});
    }
}

static bool may_be_in_trial(const struct tl_experiment_row *trial, const struct tl_case *c)
{
    char name[TL_POLICY_NAME_MAX + 1];

    return (c->due_on != TL_DATE_NONE && c->due_on > tl_experiment_due_after(trial)) ||
           (tl_schedule_policy(name, sizeof name, tl_bytes_str(trial->subject), trial->schedule) &&
            tl_bytes_eq(c->policy_name, tl_bytes_str(name)));
}

/* The trial arm of an experiment has its own schedule in the place of the standard one. */
static const char *schedule_in_arm(const struct move_planner *p, const struct tl_case *c,
                                   const char *schedule)
{
    const bool varies =
        p->trial != NULL && p->trial->schedule[0] != '\0' &&
        strcmp(schedule, TL_SCHEDULE_STANDARD) == 0 &&
        tl_bytes_eq(tl_policy_family(c->policy_name), tl_bytes_str(p->trial->subject)) &&
        may_be_in_trial(p->trial, c);

    return varies && tl_experiment_tries(p->records, p->trial, &c->id) ? p->trial->schedule
                                                                       : schedule;
}

void tl_schedule_moves_plan(struct tl_schedule_moves *moves, struct tl_records *records,
                            struct tl_casebook *book, const struct tl_catalog *catalog,
                            const char *member)
{
    struct move_planner p = {moves,   records,          book,
                             catalog, tl_json_object(), tl_experiment_in_force(records)};

    TL_EACH_ROW (
        row, book->db,
        "SELECT case_id, record FROM case_now WHERE party <> 0 AND ended = 0 AND owner = ?",
        TL_VALUES(member)) {
        const char *schedule;
        struct tl_case c;

        if (!tl_book_case_read(p.book, row, "record", &c))
            break;
        schedule = c.undone ? NULL : schedule_of(&p, &c.id);
        if (schedule != NULL)
            plan_case(&p, &c, schedule_in_arm(&p, &c, schedule));
    }
    tl_json_free(p.known);
    tl_mem_free(p.trial);
}

/* Two programs that saw the same state make the same reference, so the contract drops one. */
static enum tl_status move_add(struct tl_submitter *submitter, const struct tl_schedule_move *move,
                               struct tl_why *why)
{
    char ref[48];
    const int len = snprintf(ref, sizeof ref, "schedule-%" PRIu64 "-%02x%02x", move->last_leaf,
                             move->to->hash.b[0], move->to->hash.b[1]);
    const struct tl_entry entry = {.type = TL_ENTRY_POLICY_MOVE,
                                   .case_id = move->case_id,
                                   .value_date = tl_today(),
                                   .ext_ref = tl_bytes(ref, (size_t)len)};
    uint8_t memory[256];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);

    if (!tl_entry_encode(&bytes, &entry, &(struct tl_body_policy_move){move->to->hash}))
        return tl_why_set(why, TL_ERR_RANGE, "the move cannot be written");
    return tl_submitter_add(submitter, tl_buf_bytes(&bytes), why);
}

static enum tl_status moves_send(struct tl_workspace *ws, const struct tl_schedule_moves *moves,
                                 struct tl_why *why)
{
    struct tl_submitter *submitter = NULL;
    struct tl_why denial = {0};
    enum tl_status status = tl_submitter_open(&submitter, ws->client, BATCH, why);

    for (size_t i = 0; i < moves->count && status == TL_OK; i++) {
        status = move_add(submitter, &moves->at[i], why);
        if (status != TL_OK || ((i + 1u) % BATCH != 0 && i + 1u < moves->count))
            continue;
        status = tl_submitter_flush(submitter, why);
        if (status == TL_OK && denial.text[0] == '\0' &&
            tl_outcome_denied(ws->client, tl_submitter_counts(submitter), &denial) == TL_OK)
            denial = (struct tl_why){0};
    }
    if (status == TL_OK && tl_submitter_counts(submitter)->deferred > 0)
        status = tl_why_set(why, TL_ERR_FULL, "a block was full; try again");
    if (denial.text[0] != '\0')
        tl_warn(tl_workspace_listener(ws), NULL, "a debt stays on its old schedule: %s",
                denial.text);
    tl_submitter_close(submitter);
    return status;
}

static enum tl_status plan(struct tl_workspace *ws, const struct tl_catalog *catalog,
                           struct tl_schedule_moves *moves, struct tl_why *why)
{
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    tl_schedule_moves_plan(moves, &ws->records, book, catalog, ws->key.member);
    return tl_databases_status(book, ws->records.db, why);
}

/* A second plan finds what did not move. */
static enum tl_status follow(struct tl_workspace *ws, struct tl_schedule_moves *moves,
                             struct tl_why *why)
{
    struct tl_schedule_moves left = {.count = 0};
    struct tl_catalog catalog;
    enum tl_status status = tl_catalog_read(&catalog, ws->client, ws->key.member, why);

    if (status == TL_OK)
        status = plan(ws, &catalog, moves, why);
    if (status == TL_OK && moves->count > 0)
        status = moves_send(ws, moves, why);
    if (status == TL_OK && moves->count > 0)
        status = plan(ws, &catalog, &left, why);
    moves->denied = left.count < moves->count ? left.count : moves->count;
    moves->count -= moves->denied;
    tl_mem_free(left.at);
    tl_catalog_free(&catalog);
    return status;
}

static bool has_used_schedules(struct tl_workspace *ws)
{
    struct tl_records *records = tl_workspace_own_records(ws);

    return records != NULL &&
           (tl_sender_number(records, TL_SCHEDULES_USED) != 0 ||
            tl_db_any(records->db, "schedule_follower") || tl_db_any(records->db, "experiment"));
}

enum tl_status tl_schedules_follow(struct tl_workspace *ws, struct tl_schedule_moves *done,
                                   struct tl_why *why)
{
    struct tl_schedule_moves moves = {.count = 0};
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK && tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT) &&
        has_used_schedules(ws))
        status = tl_why_wrap(why, follow(ws, &moves, why),
                             "cannot move debts to their customers' schedules");
    tl_mem_free(moves.at);
    moves.at = NULL;
    if (done != NULL)
        *done = moves;
    return status;
}

void tl_schedules_catch_up(struct tl_workspace *ws)
{
    struct tl_why why = {0};

    if (tl_schedules_follow(ws, NULL, &why) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "%s; they move before the next step is taken",
                why.text);
}
