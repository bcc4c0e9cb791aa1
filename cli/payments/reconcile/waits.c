/* Holds each debt that would be pursued wrongly while its change is not recorded (ADR 140).
 *
 * A hold's subject is the connection that found it, or the first run that did.  Only lists of the
 * same source end it, because no other knows whether its row is still there. */
#include "plan.h"

#include "base/mem.h"
#include "records/connection_holds.h"
#include "records/moves.h"

#define RUN_SUBJECT "run "

/* A higher amount or an earlier due date leaves us asking for too little, which harms nobody. */
static const char *change_of(const struct tl_list_debt *debt)
{
    const struct tl_difference *d = &debt->difference;

    if (d->change_minor < 0 || d->write_off_minor > 0 || d->kind == TL_CHANGE_WRITTEN_OFF)
        return "show less as owed";
    return d->due_moves && debt->item != NULL && debt->item->due_on > debt->due_on
               ? "have a later due date"
               : NULL;
}

/* Why the debt's row cannot be recorded at all; or NULL. */
static const char *row_fault(const struct tl_list_debt *debt)
{
    if (debt->ambiguous)
        return "have one row for a number that several debts have";
    if (debt->item == NULL)
        return NULL;
    if (debt->item->currency != debt->currency)
        return "have another currency";
    return tl_list_item_fits(debt->item) ? NULL : "have an amount or date out of range";
}

/* False: no act on the debt is wrong.  One that has ended here is asked for nothing, but must not
 * be called paid. */
static bool wait_of(const struct tl_list_debt *debt, char text[TL_HOLD_TEXT])
{
    const struct tl_difference *d = &debt->difference;
    const bool blocked = tl_list_debt_is_blocked(debt);
    const bool denied = debt->fault != NULL && !debt->flagged && !debt->overtaken;
    const char *change = NULL;
    const char *obstacle = blocked ? "the change waits for consent" : "that cannot be recorded";

    if (!debt->exists)
        return false;
    if (debt->open && row_fault(debt) != NULL)
        change = row_fault(debt);
    else if (blocked && d->foreign && (debt->reassigned || debt->source == NULL))
        return snprintf(text, TL_HOLD_TEXT, TL_MOVE_WAITS) > 0;
    else if (debt->open && (blocked || denied))
        change = change_of(debt);
    else if (blocked && d->change_minor > 0)
        change = "show it as owed again";
    if (change != NULL)
        tl_shorten(text, TL_HOLD_TEXT, "the list or the books %s, and %s", change, obstacle);
    else if (d->awaits_return) /* or its return would ask for what the books have credited */
        TL_FORMAT_INTO(text, TL_HOLD_TEXT,
                       "the books have removed a payment without raising the balance, and its "
                       "return is not recorded yet");
    return change != NULL || d->awaits_return;
}

static bool says_nothing(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    if (debt == NULL)
        return tl_list_is_partial(r);
    return debt->unreadable || debt->overtaken || debt->difference.too_old;
}

struct held {
    struct tl_id debt;
    char subject[TL_CONNECTION_SUBJECT];
    bool moving;
};

struct wait_search {
    const struct tl_reconcile *r;
    const char *subject; /* of new holds */
    struct held *held;
    size_t count;
    size_t cap;
};

static bool is_ours(const struct wait_search *f, const char *subject)
{
    if (strncmp(subject, RUN_SUBJECT, strlen(RUN_SUBJECT)) != 0)
        return strcmp(subject, f->subject) == 0;
    return tl_db_number(
               f->r->records->db, "SELECT 1 FROM run WHERE number = ? AND source = ?",
               TL_VALUES(strtoll(subject + strlen(RUN_SUBJECT), NULL, 10), f->r->run.source),
               0) != 0;
}

static void put(const struct tl_reconcile *r, const struct tl_id *debt, const char *subject,
                const char *text)
{
    tl_stored_hold_put(r->records, &(struct tl_stored_hold){.cause = TL_CAUSE_CHANGE_WAITS,
                                                            .debt = debt,
                                                            .subject = subject,
                                                            .text = text});
}

/* No row is left to allow, and what remains, such as a late fee, is not the former customer's. */
static bool missed_move(const struct held *held, const struct tl_list_debt *debt,
                        char text[TL_HOLD_TEXT])
{
    return held->moving && debt->item == NULL && debt->open &&
           debt->difference.net_minor + debt->difference.change_minor > 0 &&
           snprintf(text, TL_HOLD_TEXT, TL_MOVE_MISSED) > 0;
}

static void holds_follow(const struct wait_search *f)
{
    const struct tl_reconcile *r = f->r;
    bool *has = tl_mem_new(r->debts + 1u, sizeof *has);
    char text[TL_HOLD_TEXT];

    for (const struct held *held = f->held; held != NULL && held < f->held + f->count; held++) {
        const struct tl_list_debt *debt = tl_list_debt_find(r, &held->debt);

        if (debt != NULL && (missed_move(held, debt, text) || wait_of(debt, text))) {
            put(r, &debt->id, held->subject, text);
            has[debt - r->debt] = true;
        } else if (!says_nothing(r, debt)) {
            tl_stored_hold_end(r->records, TL_CAUSE_CHANGE_WAITS, &held->debt, held->subject);
        }
    }
    for (size_t i = 0; i < r->debts; i++)
        if (!has[i] && wait_of(&r->debt[i], text))
            put(r, &r->debt[i].id, f->subject, text);
    tl_mem_free(has);
}

static const char *run_subject(char out[TL_CONNECTION_SUBJECT], int64_t run)
{
    TL_FORMAT_INTO(out, TL_CONNECTION_SUBJECT, RUN_SUBJECT "%" PRId64, run);
    return out;
}

enum tl_status tl_list_waits_keep(const struct tl_reconcile *r, struct tl_why *why)
{
    char subject[TL_CONNECTION_SUBJECT];
    struct wait_search f = {
        .r = r,
        .subject = r->live != NULL ? tl_connection_subject(subject, r->live->connection, NULL)
                                   : run_subject(subject, r->run.number)};
    char text[TL_HOLD_TEXT];
    bool any = false;
    enum tl_status status = TL_OK;

    TL_HOLDS_OF_CAUSE (hold, r->records, TL_CAUSE_CHANGE_WAITS) {
        if (hold->debt == NULL || !is_ours(&f, hold->subject))
            continue;
        f.held = tl_mem_grow(f.held, &f.cap, f.count + 1u, sizeof *f.held);
        f.held[f.count] = (struct held){*hold->debt, .moving = tl_move_is_hold(hold)};
        TL_FORMAT_INTO(f.held[f.count++].subject, TL_CONNECTION_SUBJECT, "%s", hold->subject);
    }
    for (size_t i = 0; i < r->debts && !any; i++)
        any = wait_of(&r->debt[i], text);
    if (status == TL_OK && (any || f.count > 0)) {
        tl_db_begin(r->records->db);
        holds_follow(&f);
        status = tl_records_commit(r->records->db, why);
    }
    tl_mem_free(f.held);
    return status;
}

void tl_list_waits_undo(struct tl_records *records, int64_t run)
{
    char subject[TL_CONNECTION_SUBJECT];

    tl_stored_holds_end(records, TL_CAUSE_CHANGE_WAITS, run_subject(subject, run));
}
