/* Finds the rows that give a known number to another customer, or take it from another source.
 *
 * The invoice may have been billed again, or the customer renamed.  A list does not say which, and
 * the old customer's address must not get the new one's reminders, so a person decides.  Once that
 * is allowed, nothing of the old customer goes along. */
#include "plan.h"

#include "actions/new_debtor.h"
#include "base/tell.h"
#include "records/gate_holds.h"
#include "records/labels.h"
#include "records/links.h"
#include "records/moves.h"

#define MOVE "move" /* the subject of a hold */

bool tl_list_debt_moves(const struct tl_list_debt *debt)
{
    return debt->item != NULL && debt->verdict == TL_ROW_OTHER_DEBTOR;
}

/* A case imported without a source keeps its id when it later joins one.  So a list without a
 * source can still match that case by its account number. */
static bool has_other_source(const struct tl_list_debt *debt)
{
    return debt->source != NULL && debt->source[0] != '\0';
}

void tl_list_reassigned_find(struct tl_reconcile *r)
{
    for (size_t i = 0; i < r->debts; i++) {
        struct tl_list_debt *debt = &r->debt[i];
        struct tl_difference *d = &debt->difference;

        if (debt->item == NULL || debt->trusted || (r->single && d->kind != TL_CHANGE_NEW))
            continue;
        debt->reassigned = tl_list_debt_moves(debt);
        if (d->kind == TL_CHANGE_NEW || d->kind == TL_CHANGE_UNRECORDED ||
            (!debt->reassigned && !has_other_source(debt)))
            continue;
        if (!d->foreign)
            d->protection = has_other_source(debt) ? "another source has it" : "another customer";
        d->foreign = true;
        if (d->kind == TL_CHANGE_NONE)
            d->kind = TL_CHANGE_REASSIGNED;
    }
}

void tl_list_reassigned_warn(const struct tl_reconcile *r)
{
    const char *first = NULL;
    size_t count = 0;

    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].reassigned && r->debt[i].difference.foreign && count++ == 0)
            first = r->debt[i].number;
    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].difference.takes_money)
            tl_warn(tl_workspace_listener(r->ws), NULL,
                    "'%s' has a payment or credit that its row lacks, and that goes along if it "
                    "named this invoice; "
                    "if it is the former customer's, enter it for that customer in your books, and "
                    "answer that they have it",
                    r->debt[i].number);
    if (count > 0)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "invoices that the list has under another customer: %zu, such as '%s'; allowing "
                "them removes the old customer's details, protections and agreements; if only the "
                "name changed, add a file of customers with the same address",
                count, first);
}

static bool is_moving(const struct tl_list_debt *debt)
{
    return debt->exists && !debt->erased && debt->stored.name == TL_NAME_FORMER &&
           tl_list_debt_is_named(debt);
}

/* The label changes before the vault does, so the records must say what is left after a crash. */
void tl_list_reassigned_keep(struct tl_reconcile *r, struct tl_label_writer *labeling,
                             struct tl_list_debt *debt)
{
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&debt->id));

    if (has_other_source(debt)) {
        tl_db_put(r->records->db, "UPDATE label SET source = ?, place = ? WHERE case_id = ?",
                  TL_VALUES(r->run.source, ++labeling->place, id));
        r->ws->labeled = true;
    }
    if (!debt->reassigned)
        return;
    debt->stored = (struct tl_stored_person){.name = TL_NAME_FORMER};
    debt->given = (struct tl_stored_person){0};
    tl_db_put(r->records->db,
              "UPDATE list_case SET name_hash = ?, address_hash = 0, address_run = 0"
              " WHERE case_id = ?",
              TL_VALUES(TL_NAME_FORMER, id));
    tl_move_keep(r->records, &debt->id);
    if (is_moving(debt) && !r->single)
        tl_stored_hold_put(
            r->records,
            &(struct tl_stored_hold){.cause = TL_CAUSE_CHANGE_WAITS,
                                     .debt = &debt->id,
                                     .subject = MOVE,
                                     .text = "the debt's move to another customer is unfinished, "
                                             "until the list or the books are read again"});
}

static enum tl_status move_send(struct tl_reconcile *r, const struct tl_list_debt *debt,
                                struct tl_why *why)
{
    const struct tl_list_customer *customer = tl_list_customer_of(r, debt);
    char place[TL_JURISDICTION_TEXT];
    const struct tl_new_debtor move = {.case_id = debt->id,
                                       .subject = tl_list_subject(r, customer),
                                       .jurisdiction = place,
                                       .former_holds =
                                           tl_customer_holds(r->records, debt->customer)};

    tl_list_jurisdiction(place, r, customer);
    if (customer->state[0] == '\0' || strncmp(place, "US-", 3) != 0)
        place[0] = '\0';
    return tl_new_debtor_record(r->ws, &move, why);
}

enum tl_status tl_list_reassigned_send(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < r->debts && status == TL_OK; i++)
        if (is_moving(&r->debt[i]))
            status = move_send(r, &r->debt[i], why);
    return status;
}

enum tl_status tl_list_reassigned_finish(struct tl_reconcile *r, struct tl_why *why)
{
    for (size_t i = 0; i < r->debts; i++)
        if (is_moving(&r->debt[i]))
            tl_stored_hold_end(r->records, TL_CAUSE_CHANGE_WAITS, &r->debt[i].id, MOVE);
    return tl_db_status(r->records->db, why);
}
