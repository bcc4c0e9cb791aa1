/* Stores the offers that left and were denied, and ends the holds whose facts have changed. */
#include "step_holds.h"

#include "private.h"

#include "base/mem.h"
#include "gate/deductions.h"
#include "reporting/table.h"
#include "workspace/fee_twin.h"
#include "workspace/inside.h"

/* ---- an offer that has left ---- */

/* The subject is the amount, so that only an offer as good as that one ends the hold. */
static void note_denied(const struct tl_results *results, const struct tl_result_taken *row,
                        const struct tl_entry_fault *fault)
{
    int64_t amount_minor = 0;
    char subject[24];

    TL_FEW_ROWS (found, results->given.db, "SELECT entry FROM given WHERE reference = ?",
                 TL_VALUES(row->reference)) {
        struct tl_entry entry;
        union tl_body body;

        if (tl_entry_decode(&entry, &body, NULL, tl_row_bytes(found, "entry")) == TL_OK &&
            entry.type == TL_ENTRY_SETTLEMENT_OFFER)
            amount_minor = body.settlement.amount_minor;
    }
    TL_FORMAT(subject, "%" PRId64, amount_minor);
    TL_TEXT(text, "%s: %s", tl_causes[TL_CAUSE_OFFER_NOT_HONORED].sentence, fault->why);
    tl_own_hold_keep(
        &results->ws->records,
        &(struct tl_stored_hold){TL_CAUSE_OFFER_NOT_HONORED, &fault->case_id, subject, text, 0});
}

void tl_offers_note_denied(const struct tl_results *results, const struct tl_faults *faults)
{
    for (const struct tl_entry_fault *fault = faults->item;
         fault != NULL && fault < faults->item + faults->count; fault++) {
        if (fault->type != TL_DECISION_DENIED || fault->about != TL_ENTRY_SETTLEMENT_OFFER)
            continue;
        for (size_t i = 0; i < results->taken_count; i++)
            if (results->taken[i].line == fault->line)
                note_denied(results, &results->taken[i], fault);
    }
}

/* ---- what still applies ---- */

static bool is_not_honored(struct tl_casebook *book, const struct tl_debt_hold *hold)
{
    int64_t offered_minor = strtoll(hold->subject, NULL, 10);
    bool breached = false;

    TL_CASE_OF (c, book, TL_ID_TEXT(&hold->debt))
        breached = !(tl_case_ended(c) ||
                     ((c->deal == TL_DEAL_SETTLEMENT_OFFERED || c->deal == TL_DEAL_SETTLEMENT) &&
                      c->deal_minor <= offered_minor));
    return breached;
}

static bool has_step(struct tl_casebook *book, const struct tl_id *debt, uint32_t kinds)
{
    struct tl_due_list list = {.outlook = NULL};
    bool found;

    tl_due_load_case(&list, book, TL_WAY_LETTERS, kinds, debt);
    if (list.count == 0)
        tl_due_load_case(&list, book, TL_WAY_CALLS, kinds, debt);
    found = list.count > 0;
    tl_due_free(&list);
    return found;
}

/* An agreement has no step, and its debtor has given up on those terms after some days. */
static bool applies(struct tl_records *records, struct tl_casebook *book, enum tl_cause cause,
                    const struct tl_debt_hold *hold)
{
    if (cause == TL_CAUSE_DEDUCTION_OPEN)
        return tl_deduction_left(records, book, hold) > 0;
    if (cause == TL_CAUSE_OFFER_NOT_HONORED)
        return is_not_honored(book, hold);
    if (cause == TL_CAUSE_POSITION_DOUBT)
        return strcmp(hold->subject, TL_DOUBT_FEE) != 0 ||
               tl_fee_twin_of(book, &hold->debt).minor > 0;
    if (cause == TL_CAUSE_BELOW_MINIMUM)
        return has_step(book, &hold->debt, TL_KINDS_ASKING);
    return strcmp(hold->subject, TL_DENIED_OFFER) == 0
               ? has_step(book, &hold->debt, 1u << TL_DUE_SETTLEMENT_OFFER)
               : hold->age_days < tl_causes[cause].patience_days;
}

static enum tl_status review(struct tl_workspace *ws, struct tl_records *records,
                             enum tl_cause cause, struct tl_why *why)
{
    const struct tl_debt_holds holds = tl_debt_holds_of(records, cause);
    struct tl_casebook *book = NULL;
    enum tl_status status = tl_db_status(records->db, why);

    if (status == TL_OK && holds.count > 0)
        status = tl_workspace_book(ws, &book, why);
    for (size_t i = 0; i < holds.count && status == TL_OK; i++) {
        const bool stays = applies(records, book, cause, &holds.item[i]);

        status = tl_db_status(book->db, why);
        if (status == TL_OK && !stays)
            tl_stored_hold_end(records, cause, &holds.item[i].debt, holds.item[i].subject);
    }
    tl_mem_free(holds.item);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}

enum tl_status tl_step_holds_review(struct tl_workspace *ws, struct tl_why *why)
{
    static const enum tl_cause causes[] = {TL_CAUSE_OFFER_NOT_HONORED, TL_CAUSE_ENTRY_DENIED,
                                           TL_CAUSE_BELOW_MINIMUM, TL_CAUSE_POSITION_DOUBT,
                                           TL_CAUSE_DEDUCTION_OPEN};
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    for (size_t i = 0; i < TL_COUNT(causes) && status == TL_OK; i++)
        status = review(ws, records, causes[i], why);
    return status;
}
