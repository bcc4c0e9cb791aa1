/* Reads the debts of a card payment, and what became of its entries. */
#include "private.h"

#include "records/labels.h"

#include "tl/started.h"

void tl_card_debts_open(struct tl_card_session *k, struct tl_action_session *a)
{
    static const struct tl_target target = {.name = ""};

    *a = (struct tl_action_session){.status = tl_card_session_end(k)};
    /* A node that is down must not make the processor or a debtor wait. */
    if (a->status == TL_OK)
        a->status = tl_workspace_reach(k->ws, k->why);
    if (a->status == TL_OK)
        tl_act_open(a, k->ws, &target, k->why);
    a->former = true;
    a->journaled = true; /* and only the key that recorded a card payment can reverse it */
}

static size_t place_of(const struct tl_action_session *a, const struct tl_id *id)
{
    for (size_t i = 0; i < a->debts; i++)
        if (memcmp(a->debt[i].c.id.b, id->b, TL_ID_BYTES) == 0)
            return i;
    return SIZE_MAX;
}

size_t tl_card_debt(struct tl_action_session *a, const struct tl_id *id)
{
    char hex[TL_ACT_HEX];

    tl_hex(hex, tl_bytes(id->b, TL_ID_BYTES));
    if (place_of(a, id) == SIZE_MAX)
        tl_act_load(a, "c.case_id = ?", hex);
    return a->status == TL_OK ? place_of(a, id) : SIZE_MAX;
}

void tl_card_debts_close(struct tl_card_session *k, struct tl_action_session *a)
{
    enum tl_status status = a->status;

    if (status == TL_OK)
        status = tl_casebook_status(a->book, k->why);
    (void)tl_act_free(a);
    if (k->status == TL_OK)
        k->status = status;
}

enum tl_course_outcome tl_card_entry_find(struct tl_action_session *a, const struct tl_id *id,
                                          uint16_t type, const char *ref, uint64_t *leaf)
{
    enum tl_course_outcome outcome = TL_OUTCOME_INTENDED;
    char hex[TL_ACT_HEX];
    int64_t at = 0;

    while (a->status == TL_OK && outcome == TL_OUTCOME_INTENDED) {
        at = tl_db_number(
            a->book->db,
            "SELECT leaf FROM leaf WHERE case_id = ? AND leaf > ? AND ref = ? AND"
            " type = ? AND author = ? ORDER BY leaf LIMIT 1",
            TL_VALUES(tl_cell_case(hex, id), at, ref, tl_type_find(type)->name, a->ws->key.member),
            0);
        if (at == 0)
            break;
        outcome = TL_OUTCOME_RECORDED;
        /* An entry's decisions follow it at once. */
        TL_FEW_ROWS (
            row, a->book->db,
            "SELECT kind, type FROM leaf WHERE case_id = ? AND leaf > ? ORDER BY leaf LIMIT 32",
            TL_VALUES(tl_cell_case(hex, id), at)) {
            if (!tl_cell_is(tl_row_cell(row, "kind"), "decision"))
                break;
            if (tl_cell_is(tl_row_cell(row, "type"), "VIOLATION"))
                outcome = TL_OUTCOME_FLAGGED;
            if (tl_cell_is(tl_row_cell(row, "type"), "DENIED"))
                outcome = TL_OUTCOME_DENIED;
            if (tl_cell_is(tl_row_cell(row, "type"),
                           "DEFERRED")) /* the block was full: it is to be sent again */
                outcome = TL_OUTCOME_INTENDED;
            if (!(outcome == TL_OUTCOME_RECORDED || outcome == TL_OUTCOME_FLAGGED))
                break;
        }
    }
    *leaf = (uint64_t)at;
    return outcome;
}

static bool is_wanted(const struct tl_card_entries *all, size_t at)
{
    return all->wanted == NULL || all->wanted[at];
}

bool tl_card_entries_post(struct tl_action_session *a, struct tl_act_step step,
                          const struct tl_card_entries *all, uint64_t *leaf)
{
    static const union tl_body none;
    bool stands = true;
    uint64_t at;

    *leaf = 0;
    for (size_t i = 0; i < all->count; i++) /* loading a debt moves the others */
        (void)tl_card_debt(a, &all->debt[i]);
    for (size_t i = 0; i < all->count && a->status == TL_OK; i++) {
        step.debt = place_of(a, &all->debt[i]);
        if (step.debt != SIZE_MAX && is_wanted(all, i) &&
            tl_card_entry_find(a, &all->debt[i], step.type, step.ref, &at) == TL_OUTCOME_INTENDED)
            tl_act_add(a, step, all->body != NULL ? &all->body[i] : &none);
    }
    if (a->steps > 0)
        tl_act_send(a);
    for (size_t i = 0; i < all->count && a->status == TL_OK; i++) {
        const enum tl_course_outcome outcome =
            tl_card_entry_find(a, &all->debt[i], step.type, step.ref, &at);

        *leaf = *leaf != 0 ? *leaf : at;
        if (!is_wanted(all, i))
            continue;
        if (outcome == TL_OUTCOME_DENIED || place_of(a, &all->debt[i]) == SIZE_MAX)
            stands = false;
        else if (outcome == TL_OUTCOME_INTENDED)
            tl_act_fail(a, TL_ERR_TIMEOUT, NULL, "the ledger does not show '%s' yet", step.ref);
    }
    return stands;
}

/* ---- a payment's day ---- */

static bool is_between(int32_t day, int32_t from_on, int32_t before_on)
{
    return day >= from_on && day < before_on;
}

/* The ledger may not have been told of the start: its rules are older than 16, the node was down,
 * or a page stayed open past midnight.  Then the earlier date makes it work the case out again. */
int32_t tl_card_payment_day(struct tl_action_session *a, const struct tl_act_step *step,
                            int32_t started_on, int32_t arrived_on)
{
    const struct tl_case *c = &a->debt[step->debt].c;
    struct tl_started told;

    if (started_on >= arrived_on || a->debt[step->debt].hidden)
        return arrived_on;
    if (tl_started_find(c, tl_bytes_str(step->ref), &told) && c->broken_deal == TL_DEAL_NONE)
        return arrived_on;
    if (is_between(c->deal_next_on, started_on, arrived_on) ||
        is_between(c->promise_on, started_on, arrived_on) ||
        is_between(c->standing_offer_until_on, started_on, arrived_on) ||
        (c->deal == TL_DEAL_SETTLEMENT_OFFERED &&
         is_between(c->deal_due_on, started_on, arrived_on)))
        return started_on;
    return tl_db_number(a->book->db,
                        "SELECT count(*) FROM leaf WHERE case_id = ? AND date >= ? AND type IN"
                        " ('INSTALMENT_MISSED', 'SETTLEMENT_VOID', 'PROMISE_BROKEN',"
                        " 'FEE_ASSESSED')",
                        TL_VALUES(TL_ID_TEXT(&c->id), TL_DATE(started_on)), 0) > 0
               ? started_on
               : arrived_on;
}

/* ---- effects ---- */

/* The debt's last record of such a type after a leaf, or 0. */
#define LAST(types)                                                                                \
    "SELECT coalesce(max(leaf), 0) FROM leaf WHERE case_id = ? AND leaf > ? AND type IN (" types ")"

static int64_t about(struct tl_action_session *a, const struct tl_act_debt *debt, const char *sql,
                     uint64_t leaf)
{
    return leaf == 0 ? 0
                     : tl_db_number(a->book->db, sql,
                                    TL_VALUES(TL_ID_TEXT(&debt->c.id), (int64_t)leaf), 0);
}

static uint64_t first_leaf(const struct tl_course *c, size_t share, uint16_t type)
{
    for (size_t i = 0; i < c->entries; i++)
        if (c->entry[i].share == share && c->entry[i].type == type)
            return c->entry[i].leaf;
    return 0;
}

/* Only entries with the payment's own day: a later one goes with a reversal, or undoes one. */
static bool was_absorbed(struct tl_action_session *a, const struct tl_act_debt *debt,
                         const struct tl_course *c, size_t share)
{
    for (size_t i = 0; i < c->entries; i++) {
        const struct tl_course_entry *e = &c->entry[i];

        if (e->share == share && e->type == TL_ENTRY_PAYMENT && e->at_s <= c->entry[0].at_s &&
            about(a, debt,
                  "SELECT count(*) FROM leaf WHERE case_id = ? AND cause = ? AND type ="
                  " 'BALANCE_ADJUSTED' AND rule = 'engine.explained'",
                  e->leaf) > 0)
            return true;
    }
    return false;
}

void tl_card_effects(struct tl_action_session *a, const struct tl_act_debt *debt,
                     struct tl_course *c, size_t share)
{
    struct tl_course_share *out = &c->share[share];
    const uint64_t paid = first_leaf(c, share, TL_ENTRY_PAYMENT);
    const uint64_t reversed = first_leaf(c, share, TL_ENTRY_PAYMENT_REVERSAL);
    const int64_t ended = about(a, debt, LAST("'SETTLEMENT_VOID', 'PLAN_BROKEN'"), reversed);

    out->settled = about(a, debt, LAST("'SETTLEMENT_COMPLETED'"), paid) != 0;
    out->missed = ended != 0 || about(a, debt, LAST("'INSTALMENT_MISSED'"), reversed) != 0;
    out->lost =
        ended != 0 && debt->c.deal != TL_DEAL_PLAN && debt->c.deal != TL_DEAL_SETTLEMENT &&
        about(a, debt, LAST("'SETTLEMENT_COMPLETED', 'PLAN_COMPLETED'"), (uint64_t)ended) == 0;
    out->absorbed = was_absorbed(a, debt, c, share);
}
