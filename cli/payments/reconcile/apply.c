/* Records a plan: first the member's records, then the entries, then the vault.  Each step can be
 * repeated, so after a crash the next plan has what is left. */
#include "plan.h"

#include "actions/move_payment.h"
#include "bank/bank_session.h"
#include "base/tell.h"
#include "facts/follow.h"
#include "import/import.h"
#include "records/labels.h"
#include "records/payers.h"
#include "result/result_hash.h"
#include "workspace/customer_holds.h"
#include "workspace/follow.h"
#include "workspace/locks.h"
#include "workspace/schedule_moves.h"

#include "tl/write_off.h"

#define BATCH 1024u

/* ---- entries ---- */

static enum tl_status entries_send(struct tl_reconcile *r, struct tl_batch *batch,
                                   struct tl_why *why)
{
    const struct tl_import_plan plan = {
        .client = r->ws->client, .batch = BATCH, .run = r->single ? NULL : &r->run};
    struct tl_import_result result;
    enum tl_status status;

    if (batch->count == 0)
        return TL_OK;
    status = tl_import_run(&result, batch, &plan, why);
    r->entries = result.sent;
    for (size_t i = 0; i < result.faults.count; i++)
        tl_list_fault_set(r, result.faults.item[i].line, result.faults.item[i].why,
                          result.faults.item[i].type == TL_DECISION_VIOLATION);
    for (size_t i = 0; i < batch->changes; i++) {
        tl_list_fault_set(r, batch->change[i].line, "another list changed it at the same time",
                          false);
        if (batch->change[i].line != 0)
            r->debt[batch->change[i].line - 1u].overtaken = true;
    }
    tl_faults_free(&result.faults);
    return status;
}

enum tl_status tl_list_entries_send(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_batch batch = {0};
    enum tl_status status = tl_list_entries_make(r, &batch, why);

    if (status == TL_OK)
        status = entries_send(r, &batch, why);
    tl_batch_free(&batch);
    return status == TL_OK ? tl_list_moves_send(r, why) : status;
}

/* ---- the member's records ---- */

void tl_list_label_keep(struct tl_reconcile *r, struct tl_label_writer *labeling,
                        const struct tl_list_debt *debt)
{
    const char *customer = tl_list_customer_of(r, debt)->key;

    if (debt->number[0] == '\0' || debt->source != NULL || strcmp(debt->customer, customer) != 0 ||
        (r->live != NULL && !debt->is_credit && strcmp(debt->number, debt->item->key) != 0))
        tl_label_keep(labeling, &(struct tl_label){.case_id = debt->id,
                                                   .number = tl_bytes_str(debt->item->key),
                                                   .customer = tl_bytes_str(customer),
                                                   .source = tl_bytes_str(r->run.source)});
    if (!debt->listed)
        tl_db_put(r->records->db,
                  "INSERT INTO list_case VALUES (?, 0, 0, 0) ON CONFLICT DO NOTHING",
                  TL_VALUES(TL_ID_TEXT(&debt->id)));
    r->ws->labeled = r->ws->labeled || labeling->changed > 0;
}

static enum tl_status records_write(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_label_writer labeling;

    tl_labels_begin(&labeling, r->records);
    if (tl_list_last_run(r) != r->last_run)
        tl_db_fail(r->records->db, TL_ERR_CONFLICT,
                   "another list was recorded or undone meanwhile; reconcile this one again");
    tl_run_begin(&r->run);
    tl_list_terms_keep(r);
    for (size_t i = 0; i < r->debts; i++) {
        if (!tl_list_debt_is_named(&r->debt[i]))
            continue;
        tl_list_label_keep(r, &labeling, &r->debt[i]);
        tl_list_reassigned_keep(r, &labeling, &r->debt[i]);
    }
    tl_list_records_keep(r);
    tl_list_rows_keep(r);
    return tl_records_commit(r->records->db, why);
}

/* ---- the whole ---- */

/* The user may have taken long to agree, and may have released blocked changes only then. */
static enum tl_status refresh(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status = tl_workspace_databases(r->ws, &r->records, &r->book, why);
    const bool moved = status == TL_OK && r->book->next != r->book_next;

    if (moved)
        status = tl_list_compare(r, why);
    return status == TL_OK && (moved || r->released) ? tl_list_rows_try(r, why) : status;
}

/* A customer's own money stays with it when one of its invoices goes to another customer. */
static enum tl_status payments_leave(struct tl_reconcile *r, struct tl_why *why)
{
    bool any = false;

    for (const struct tl_list_debt *debt = r->debt; debt < r->debt + r->debts; debt++)
        if (debt->reassigned && debt->has_moves && tl_list_debt_is_named(debt)) {
            tl_move_payments_off(r->ws, &debt->id, debt->item->open_minor);
            any = true;
        }
    return any ? refresh(r, why) : TL_OK;
}

static enum tl_status check_expected(const struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_result_hash hash;

    if (r->request->expected == NULL)
        return TL_OK;
    tl_result_hash_begin(&hash);
    return tl_result_hash_expect(&hash, tl_reconcile_show(r, &hash.sink, why), r->request->expected,
                                 why);
}

static enum tl_status verdict(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    const size_t blocked = (size_t)tl_reconcile_counts(r).blocked;
    size_t faults = 0;
    size_t unrecorded = 0;
    const char *reason = "";

    for (size_t i = 0; i < r->debts; i++) {
        unrecorded += r->debt[i].difference.news;
        if (r->debt[i].fault != NULL && faults++ == 0)
            reason = r->debt[i].fault;
    }
    if (blocked > 0)
        tl_warn(listener, "allow_protected",
                "disputed or otherwise protected invoices left unchanged: %zu", blocked);
    if (unrecorded > 0)
        tl_warn(listener, NULL,
                "rows that cannot be recorded: %zu; the note on each says why, also in a dry run "
                "of the same list",
                unrecorded);
    if (faults > 0)
        tl_warn(listener, NULL, "changes that the contract denied or flagged: %zu, such as: %s",
                faults, reason);
    return blocked + unrecorded + faults > 0 ? TL_ERR_PARTIAL : TL_OK;
}

static enum tl_status record(struct tl_reconcile *r, struct tl_batch *batch, struct tl_why *why)
{
    enum tl_status status = records_write(r, why);

    if (status != TL_OK)
        return status;
    status = entries_send(r, batch, why);
    if (status == TL_OK)
        status = tl_list_moves_send(r, why);
    if (status == TL_OK)
        status = tl_list_waits_keep(r, why);
    if (status == TL_OK)
        status = tl_list_reassigned_send(r, why);
    /* The holds come first: without an address, nothing can be sent in between. */
    if (status == TL_OK)
        tl_customer_holds_extend(r->ws);
    if (status == TL_OK)
        status = tl_list_records_send(r, why);
    if (status == TL_OK)
        status = tl_list_fields_send(r, why);
    if (status == TL_OK && tl_jobs_exist(r->records)) /* a new job has its parent only now */
        tl_customer_holds_extend(r->ws);
    if (status == TL_OK)
        status = tl_list_reassigned_finish(r, why);
    if (status == TL_OK)
        status = tl_list_payers_settle(r, why);
    if (status == TL_OK)
        status = tl_list_fee_doubts_keep(r, why);
    if (status == TL_OK)
        status = tl_run_end(&r->run, why);
    return tl_why_wrap(why, status, "run %" PRId64 " is unfinished; %s", r->run.number,
                       r->live != NULL ? "read the books again" : "reconcile the file again");
}

enum tl_status tl_reconcile_apply(struct tl_reconcile *plan, struct tl_why *why)
{
    const struct tl_reconcile_counts counts = tl_reconcile_counts(plan);
    struct tl_batch batch = {0};
    struct tl_payments_lock lock;
    enum tl_status status;

    if (plan->customer == NULL || plan->run.number != 0)
        return tl_why_set(why, TL_ERR_USAGE, "the plan is incomplete, or was applied already");
    if (counts.stops != 0)
        return tl_why_set(why, TL_ERR_REFUSED, "the list is stopped, and nothing was recorded");
    if (counts.people > 0 && !tl_workspace_may(plan->ws, TL_RIGHT_VAULT))
        return tl_why_set(why, TL_ERR_DENIED,
                          "the key needs the vault right to store customers' names and addresses");
    status = tl_payments_lock_all(&lock, plan->ws, TL_LOCK_PATIENTLY, why);
    if (status == TL_OK)
        status = refresh(plan, why);
    if (status == TL_OK)
        status = check_expected(plan, why);
    if (status == TL_OK)
        status = payments_leave(plan, why);
    if (status == TL_OK)
        status = tl_list_entries_make(plan, &batch, why);
    if (status == TL_OK)
        status = record(plan, &batch, why);
    tl_payments_unlock(&lock);
    tl_batch_free(&batch);
    if (status != TL_OK)
        return status;
    plan->applied = true;
    *why = (struct tl_why){0};
    if (plan->live == NULL)
        tl_inform(tl_workspace_listener(plan->ws), NULL,
                  "recorded as run %" PRId64 ": %" PRIu64 " entries, %" PRIu64
                  " names and addresses",
                  plan->run.number, plan->entries, plan->people);
    tl_debts_notice(plan->ws);
    tl_schedules_catch_up(plan->ws);
    tl_bank_follow_list(plan->ws, plan->run.list_on);
    if (plan->live == NULL) /* the routine does so after its polls */
        tl_deadlines_follow(plan->ws);
    return verdict(plan);
}
