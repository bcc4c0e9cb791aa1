/* Puts a debt under the rules of the state that a list's new address is in. */
#include "plan.h"

#include "base/address.h"
#include "base/mem.h"
#include "base/tell.h"
#include "import/import.h"
#include "reporting/table.h"
#include "show/outlook.h"

#define MOVES_NAMED 50u
#define BATCH       1024u

/* Of one customer. */
struct list_move {
    size_t debts; /* whose new address is outside their jurisdiction */
    bool stays;   /* a person must decide */
};

/* A list's first address decides where a debt is, so a later one does too.  But it does not
 * overrule a place that somebody gave the debt before any list had an address. */
static bool follows_lists(const struct tl_list_debt *debt)
{
    return strcmp(debt->jurisdiction, "US") == 0 ||
           (debt->stored.address != 0 && strncmp(debt->jurisdiction, "US-", 3) == 0 &&
            tl_state_code(tl_bytes(debt->jurisdiction + 3, 2)) != NULL);
}

/* The next state may give more time to sue, and not know that the debt has ended.  The contract
 * would also move the debts that are tied to this one, even if the list lacks them. */
static bool moves_time_barred(const struct tl_reconcile *r, struct tl_outlook *outlook,
                              const struct tl_list_debt *debt, const char *place)
{
    TL_FEW_ROWS (row, r->book->db,
                 "SELECT record FROM case_now WHERE case_id IN (SELECT CAST(? AS TEXT) UNION SELECT"
                 " o.case_id FROM tie t JOIN tie o ON o.mark = t.mark WHERE t.case_id = ?)",
                 TL_VALUES(TL_ID_TEXT(&debt->id), TL_ID_TEXT(&debt->id))) {
        struct tl_case c;

        if (tl_case_decode(&c, tl_row_bytes(row, "record")) == TL_OK &&
            c.debt_class == TL_DEBT_CONSUMER && !tl_bytes_eq(c.jurisdiction, tl_bytes_str(place)) &&
            (tl_outlook_barred(outlook, &c, r->book->closed_on + 1) == TL_BARRED_YES ||
             tl_outlook_status(outlook, &(struct tl_why){0}) != TL_OK))
            return true;
    }
    return tl_db_status(r->book->db, NULL) != TL_OK;
}

/* The customer whose new address takes the debt out of its jurisdiction, or NULL. */
static const struct tl_list_customer *mover_of(const struct tl_reconcile *r,
                                               const struct tl_list_debt *debt,
                                               char place[TL_JURISDICTION_TEXT])
{
    const struct tl_list_customer *customer;

    if (!debt->open || debt->reassigned || debt->copy.state == TL_COPY_APART ||
        (customer = tl_list_new_address_of(r, debt)) == NULL || customer->row->state[0] == '\0')
        return NULL;
    tl_list_jurisdiction(place, r, customer);
    return strncmp(place, "US-", 3) == 0 && strcmp(place, debt->jurisdiction) != 0 ? customer
                                                                                   : NULL;
}

/* The caller's array, by customer.  The contract passes a move on to the person's other debts, so
 * all of a customer's debts move or none does. */
static struct list_move *moves_find(const struct tl_reconcile *r)
{
    struct list_move *moves = tl_mem_new(r->list.customer_count + 1u, sizeof *moves);
    struct tl_outlook *outlook = tl_outlook_with_facts(r->ws);
    char place[TL_JURISDICTION_TEXT];

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_customer *customer = mover_of(r, &r->debt[i], place);
        struct list_move *move = customer != NULL ? &moves[customer - r->customer] : NULL;

        if (move == NULL)
            continue;
        move->debts++;
        move->stays = move->stays || !follows_lists(&r->debt[i]) ||
                      moves_time_barred(r, outlook, &r->debt[i], place);
    }
    tl_outlook_free(outlook);
    return moves;
}

/* The next list does not say it again, so it names many customers. */
void tl_list_moves_warn(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    struct list_move *moves = moves_find(r);
    size_t staying = 0;
    size_t moving = 0;

    for (size_t i = 0; i < r->list.customer_count; i++)
        if (!moves[i].stays)
            moving += moves[i].debts;
        else if (staying++ < MOVES_NAMED)
            tl_warn(listener, "moved",
                    "debts whose new address is outside their jurisdiction: %zu, of '%s'; the old "
                    "place's rules apply too until you record the move",
                    moves[i].debts, r->customer[i].key);
    if (staying > MOVES_NAMED)
        tl_warn(listener, "moved", "and debts of %zu more customers", staying - MOVES_NAMED);
    if (moving > 0)
        tl_warn(listener, NULL, "debts that come under the rules of their new address's state: %zu",
                moving);
    tl_mem_free(moves);
}

/* An undo leaves the address, so these entries are no part of the run.  They name no time zones,
 * which then follow the address and the phone numbers. */
enum tl_status tl_list_moves_send(const struct tl_reconcile *r, struct tl_why *why)
{
    struct list_move *moves = moves_find(r);
    struct tl_import_result result = {0};
    struct tl_batch batch = {0};
    enum tl_status status = TL_OK;
    char place[TL_JURISDICTION_TEXT];
    char ref[TL_EXT_REF_MAX];

    TL_FORMAT(ref, "moved/%" PRIu64, (uint64_t)r->book_next);
    for (size_t i = 0; i < r->debts && status == TL_OK; i++) {
        const struct tl_list_customer *customer = mover_of(r, &r->debt[i], place);
        const struct tl_entry entry = {.type = TL_ENTRY_MOVED,
                                       .case_id = r->debt[i].id,
                                       .value_date = r->book->closed_on + 1,
                                       .ext_ref = tl_bytes_str(ref)};

        if (customer != NULL && !moves[customer - r->customer].stays &&
            !tl_batch_add_entry(&batch, &entry,
                                &(struct tl_body_moved){.jurisdiction = tl_bytes_str(place)},
                                i + 1u))
            status = tl_why_set(why, TL_ERR_RANGE, "cannot record the move to %s", place);
    }
    if (status == TL_OK && batch.count > 0)
        status =
            tl_import_run(&result, &batch,
                          &(struct tl_import_plan){.client = r->ws->client, .batch = BATCH}, why);
    for (size_t i = 0; i < result.faults.count; i++)
        tl_warn(tl_workspace_listener(r->ws), "moved", "a move to another state: %s",
                result.faults.item[i].why);
    tl_faults_free(&result.faults);
    tl_batch_free(&batch);
    tl_mem_free(moves);
    return status;
}
