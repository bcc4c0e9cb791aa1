/* Reads some of a member's debts from its reporting database: for matching, or to show them. */
#include "bank_session.h"

#include "import/runs.h"
#include "records/gate_holds.h"
#include "records/labels.h"
#include "records/mirror.h"
#include "records/moves.h"
#include "records/paid_before.h"
#include "reporting/former.h"
#include "reporting/introduces.h"
#include "reporting/table.h"
#include "workspace/parties.h"

#include "tl/listing.h"

static void take_used(struct tl_bank_debt *debt, const struct tl_listing *listing)
{
    const struct tl_list_row *last = &listing->row[listing->rows - 1u];

    if (last->unexplained_minor <= 0 || (!debt->is_credit && last->complete_on == TL_DATE_NONE))
        return;
    debt->used.on = last->on;
    debt->used.minor = last->unexplained_minor;
    debt->used.since_on = debt->is_credit ? 0 : last->on;
    for (uint32_t i = 0; debt->is_credit && i < listing->rows; i++)
        if (listing->row[i].unexplained_minor < 0)
            debt->used.since_on = listing->row[i].on;
}

/* Newest first.  An invoice keeps those that a rise took back: a check may have bounced. */
static void take_falls(struct tl_bank_debt *debt, const struct tl_case *c)
{
    struct tl_listing listing;
    struct tl_listing_sums sums;
    int64_t in_all = c->unexplained_minor;
    size_t falls = 0;

    tl_listing_read(&listing, c);
    debt->listed = listing.rows > 0;
    debt->listed_on = listing.rows > 0 ? listing.row[listing.rows - 1u].on : TL_DATE_NONE;
    /* A rise that took back one of our payments does not take back a decrease. */
    for (uint32_t i = 0; i < listing.rows; i++)
        if (listing.row[i].unexplained_minor > 0 && listing.row[i].complete_on != TL_DATE_NONE)
            in_all -= listing.row[i].unexplained_minor;
    debt->is_credit = c->principal_charged_minor == 0;
    debt->rose = in_all >= 0;
    for (uint32_t i = listing.rows;
         !(debt->is_credit && debt->rose) && i-- > 0 && falls < TL_FALLS;)
        if (listing.row[i].unexplained_minor < 0) {
            debt->fall[falls].on = listing.row[i].on;
            debt->fall[falls].gone = listing.row[i].open_minor == 0;
            debt->fall[falls++].minor = -listing.row[i].unexplained_minor;
        }
    debt->fell_on = falls > 0 ? debt->fall[0].on : TL_DATE_NONE;
    if (listing.rows > 0)
        take_used(debt, &listing);
    sums = tl_listing_sums(c);
    debt->own_minor = sums.own_minor > 0 ? sums.own_minor : 0;
    if (c->reversals > 0 && sums.ahead_minor > 0)
        debt->back_minor = sums.ahead_minor;
}

static void take_amounts(struct tl_bank_debt *debt, const struct tl_case *c, int32_t closed_on)
{
    debt->credit_minor = tl_case_net(c) < 0 ? -tl_case_net(c) : 0;
    if (!tl_listing_follows(c))
        return;
    take_falls(debt, c);
    debt->taken = tl_taken_credit_of(c);
    debt->lost_minor = c->written_off_minor;
    if (tl_case_net(c) <= 0)
        return;
    debt->open_minor = tl_case_owed(c, closed_on);
    if (c->due_on != TL_DATE_NONE && c->due_on <= closed_on && tl_case_past_due(c) > 0)
        debt->past_due_minor = tl_case_past_due(c);
    debt->in_plan = c->deal == TL_DEAL_PLAN;
    if (debt->in_plan && c->paid_minor - c->deal_base_minor < c->deal_down_minor)
        debt->part_minor = c->deal_down_minor - (c->paid_minor - c->deal_base_minor);
    else if (c->deal != TL_DEAL_NONE)
        debt->part_minor = c->deal_minor;
    else if (c->promise_on != TL_DATE_NONE)
        debt->part_minor = c->promise_minor;
}

/* Old decreases would only make chance fits. */
static void drop_old_falls(struct tl_bank_debt *debt, int32_t from_on)
{
    for (size_t i = 0; i < TL_FALLS; i++)
        if (debt->fall[i].on < from_on)
            debt->fall[i].minor = 0;
}

/* Where the books state each payment, no other decrease is money that a credit could be. */
static void drop_stated_falls(struct tl_bank_session *b, struct tl_bank_debt *debt)
{
    bool fell = false;

    for (size_t k = 0; k < TL_FALLS; k++)
        fell = fell || debt->fall[k].minor > 0;
    if (fell && b->mirrored && tl_mirror_states_all_money(b->records, &debt->id))
        drop_old_falls(debt, TL_DATE_MAX);
}

/* Its payments can still come back, and late ones arrive.  It has no customer, so that money for it
 * never goes to that customer's other debts. */
static void take_former(struct tl_bank_debts *d, const struct tl_db_row *row)
{
    struct tl_bank_debt *debt;
    struct tl_id id;

    if (row->cell[6].number == 0 || !tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
        return;
    debt = tl_bank_debt_add(d, &id);
    debt->number = tl_texts_keep(&d->pool, tl_row_bytes(row, "number"));
    debt->currency = (uint32_t)tl_row_int(row, "currency");
    debt->former = true;
}

/* A line may name a debt as "Lakeside Dental:1006". */
static void take_creditor(struct tl_bank_session *b, struct tl_bank_debt *debt)
{
    struct tl_named_party named;
    struct tl_guest_row client;

    if (debt->owner == b->self)
        return;
    if (tl_is_client(debt->owner) && tl_guest_row_of(b->records, debt->owner, &client))
        debt->client = tl_texts_keep(&b->all.debts.pool, tl_bytes_str(client.name));
    debt->poses =
        tl_creditors_number(b->ws, debt->number, &named) != NULL && named.number != debt->owner;
}

static bool take_case(struct tl_bank_session *b, const struct tl_db_row *row)
{
    struct tl_bank_debts *d = &b->all.debts;
    struct tl_bank_debt *debt;
    const bool party = tl_row_int(row, "party") != 0;
    struct tl_case c;

    if (party && tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
        tl_book_damaged(b->book, "case", tl_row_bytes(row, "case_id"));
        return false;
    }
    if (party && c.undone)
        return true;
    if (!party || (c.owner != b->self && c.holder != b->self)) {
        take_former(d, row);
        return true;
    }
    debt = tl_bank_debt_add(d, &c.id);
    debt->number = tl_texts_keep(&d->pool, tl_row_bytes(row, "number"));
    debt->customer = tl_texts_keep(&d->pool, tl_row_bytes(row, "customer"));
    debt->owner = c.owner;
    if (c.owner == b->self && tl_json_get(b->parents, debt->customer) != NULL)
        debt->parent =
            tl_texts_keep(&d->pool, tl_bytes_str(tl_json_get_chars(b->parents, debt->customer)));
    take_creditor(b, debt);
    debt->currency = c.currency;
    debt->opened_on = c.opened_on;
    debt->billed_minor = c.principal_charged_minor;
    debt->is_void = c.stage == TL_STAGE_CANCELLED;
    debt->due_on = c.due_on != TL_DATE_NONE ? c.due_on : c.opened_on;
    debt->consumer = c.debt_class == TL_DEBT_CONSUMER;
    debt->disputed = c.disputes.count > 0;
    take_amounts(debt, &c, b->book->closed_on);
    drop_old_falls(debt, b->from_on - (b->told_listed ? TL_FAR_DAYS : TL_LAG_DAYS));
    drop_stated_falls(b, debt);
    return true;
}

/* With several sources, the one that lags most counts. */
static void take_source(struct tl_bank_debts *d, const struct tl_db_row *row)
{
    const int32_t first_on = (int32_t)row->cell[0].number;
    const int32_t complete_on = (int32_t)(row->cell[1].number - row->cell[2].number);

    if (d->first_list_on == TL_DATE_NONE || first_on < d->first_list_on)
        d->first_list_on = first_on;
    if (row->cell[1].number > d->last_list_on)
        d->last_list_on = (int32_t)row->cell[1].number;
    if (d->complete_on == TL_DATE_NONE || complete_on < d->complete_on)
        d->complete_on = complete_on;
}

static void take_introduction(struct tl_bank_debt *debt, const struct tl_db_row *row)
{
    if (debt == NULL)
        return;
    if (tl_cell_is(tl_row_cell(row, "type"), "VAULT_PUT")) {
        debt->vault_leaf = tl_row_int(row, "leaf");
    } else if (tl_date_parse(tl_row_bytes(row, "date"), &debt->known_on)) {
        debt->taken_over = tl_cell_is(tl_row_cell(row, "type"), "TAKEN_OVER");
        debt->listed = debt->listed || !debt->taken_over;
    }
}

static void load_cases(struct tl_bank_session *b, const struct tl_case_ids *ids)
{
    TL_ROWS_OF_CASES (row, b->book->db,
                      "SELECT c.case_id, c.record, n.number, n.customer, c.party, c.currency, CASE "
                      "WHEN " TL_BOOK_WAS_PLACED
                      " THEN 1 ELSE 0 END FROM case_now c LEFT JOIN name n"
                      " ON n.case_id = c.case_id WHERE c.case_id IN " TL_DB_LIST,
                      ids)
        if (!take_case(b, row))
            break;
    tl_bank_debts_sort(&b->all.debts);
    TL_ROWS_OF_CASES (
        row, b->book->db,
        "SELECT case_id, type, date, leaf FROM leaf WHERE " TL_BOOK_INTRODUCES
        " AND void = 0 AND (type <> 'AGREEMENT' OR ref LIKE 'list/%') AND case_id IN " TL_DB_LIST
        " ORDER BY case_id, leaf",
        ids)
        take_introduction(tl_bank_session_debt(b, tl_row_cell(row, "case_id")), row);
}

void tl_bank_session_load_debts(struct tl_bank_session *b, struct tl_case_ids *ids)
{
    size_t kept = 0;

    tl_case_ids_sort(ids);
    for (size_t i = 0; i < ids->count; i++)
        if (tl_bank_debt_find(&b->all.debts, &ids->at[i]) == TL_NO_DEBT)
            ids->at[kept++] = ids->at[i];
    ids->count = kept;
    load_cases(b, ids);
    TL_ROWS_OF_CASES (row, b->records->db,
                      "SELECT case_id, amount_minor FROM bank_netted WHERE amount_minor < 0 AND "
                      "case_id IN " TL_DB_LIST,
                      ids) {
        struct tl_bank_debt *debt = tl_bank_session_debt(b, tl_row_cell(row, "case_id"));

        if (debt != NULL)
            debt->netted_minor -= tl_row_int(row, "amount_minor");
    }
    tl_bank_session_load_names(b, ids);
    ids->count = 0;
}

/* ---- what is not stored by debt ---- */

static void take_move(struct tl_bank_debts *d, const struct tl_stored_hold *hold)
{
    const uint32_t place = hold->debt != NULL ? tl_bank_debt_find(d, hold->debt) : TL_NO_DEBT;

    if (place != TL_NO_DEBT && tl_move_is_hold(hold))
        d->debt[place].disputed = d->debt[place].moving = true;
}

void tl_bank_session_load_lists(struct tl_bank_session *b)
{
    struct tl_bank_debts *d = &b->all.debts;

    TL_HOLDS_OF_CAUSE (hold, b->records, TL_CAUSE_CHANGE_WAITS)
        take_move(d, hold);
    TL_EACH_ROW (row, b->records->db, "SELECT case_id, day FROM paid_before WHERE day > ?",
                 TL_VALUES(b->from_on)) {
        /* Its first balance is that of the day before the import. */
        struct tl_bank_debt *debt = tl_bank_session_debt(b, tl_row_cell(row, "case_id"));

        if (debt != NULL && debt->known_on == TL_DATE_NONE)
            debt->known_on = (int32_t)tl_row_int(row, "day") - 1;
    }
    d->first_list_on = d->last_list_on = d->complete_on = TL_DATE_NONE;
    if (!tl_db_any(b->records->db, "list_source"))
        return;
    d->shown_days = (int32_t)tl_db_number(
        b->records->db,
        "SELECT CAST(coalesce(max(days), 0) AS BIGINT) FROM (SELECT s.lag_days + r.list_on -"
        " lag(r.list_on) OVER (PARTITION BY r.source ORDER BY r.list_on) AS days FROM run r JOIN"
        " list_source s ON s.source = r.source WHERE r.kind = '" TL_RUN_RECONCILE "'"
        " AND r.state = '" TL_RUN_RECORDED "') pauses",
        NULL, 0, 0);
    TL_EACH_ROW (row, b->records->db,
                 "SELECT min(r.list_on), max(r.list_on), max(s.lag_days) FROM run r JOIN"
                 " list_source s ON s.source = r.source WHERE r.kind = '" TL_RUN_RECONCILE "'"
                 " AND r.state = '" TL_RUN_RECORDED "' GROUP BY r.source",
                 NULL, 0)
        take_source(d, row);
}

/* ---- only to show entries ---- */

static void debts_add(struct tl_bank_session *b, const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++) {
        char hex[TL_ID_TEXT_BYTES];
        const struct tl_cell id = tl_cell_case(hex, &choice->share[i].id);
        struct tl_bank_debt *debt = tl_bank_debt_add(&b->all.debts, &choice->share[i].id);

        TL_FIRST_ROW (row, b->book->db, "SELECT number, customer FROM name WHERE case_id = ?", &id,
                      1) {
            debt->number = tl_texts_keep(&b->all.debts.pool, tl_row_bytes(row, "number"));
            debt->customer = tl_texts_keep(&b->all.debts.pool, tl_row_bytes(row, "customer"));
        }
        TL_FIRST_ROW (row, b->records->db, "SELECT sealed FROM bank_name WHERE case_id = ?", &id, 1)
            tl_bank_session_unseal(b, hex, tl_row_cell(row, "sealed"),
                                   (const char **const[]){&debt->name}, 1);
    }
}

void tl_bank_session_load_named(struct tl_bank_session *b)
{
    for (size_t i = 0; i < b->all.count; i++) {
        debts_add(b, &b->all.item[i]->chosen);
        for (size_t k = 0; k < b->all.item[i]->candidates; k++)
            debts_add(b, &b->all.item[i]->candidate[k]);
    }
    tl_bank_debts_sort(&b->all.debts);
}
