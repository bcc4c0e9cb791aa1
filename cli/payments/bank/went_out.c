/* Reads what other routes know of money that went back, and remembers the member's spending. */

#include "private.h"

#include "autopay/store.h"
#include "base/mem.h"
#include "records/labels.h"
#include "records/sightings.h"
#include "tables/stored_numbers.h"

/* How long before the oldest entry of an operation spending is compared with receipts again. */
#define RECALL_DAYS 60
#define KEPT_DAYS   400

/* The row has a case, a name and an amount. */
static bool share_read(struct tl_bank_items *all, const struct tl_db_row *row,
                       struct tl_share *share)
{
    if (!tl_cell_to_case(&share->id, &row->cell[0]))
        return false;
    share->debt = tl_bank_debt_find(&all->debts, &share->id);
    share->payment = tl_texts_keep(&all->debts.pool, row->cell[1].bytes);
    share->minor = row->cell[2].number;
    return share->debt != TL_NO_DEBT;
}

static void take_debit(struct tl_bank_session *b, const struct tl_db_row *row)
{
    char entry[TL_ITEM_ID + 1u];
    struct tl_share share;

    if (!share_read(&b->all, row, &share))
        return;
    tl_inflows_debit(&b->all, &share, (int32_t)tl_row_int(row, "settle_on"));
    TL_ROW_COPY(entry, row, "charged");
    if (tl_row_int(row, "state") == TL_DEBIT_RETURNED)
        tl_inflows_reversed(&b->all, &share, (int32_t)tl_row_int(row, "returned_on"),
                            tl_bank_session_item(b, entry));
}

void tl_bank_session_load_returns(struct tl_bank_session *b)
{
    const struct tl_cell cells[] = {tl_cell_int((int64_t)b->from_on - TL_RETURN_DAYS),
                                    tl_cell_text(b->ws->key.member)};

    TL_EACH_ROW (
        row, b->book->db,
        "SELECT t.case_id, t.payment, t.paid, e.date FROM (SELECT case_id, payment,"
        " max(amount_minor) AS paid, max(leaf) AS latest FROM payment WHERE paid_day >= ? AND"
        " received_by = ? AND case_id IN (SELECT case_id FROM payment WHERE amount_minor < 0)"
        " GROUP BY case_id, payment HAVING sum(amount_minor) <= 0 AND"
        " min(amount_minor) < 0) t JOIN leaf a ON a.leaf = t.latest JOIN leaf e ON e.leaf ="
        " coalesce(a.cause, a.leaf)",
        cells, 2) {
        struct tl_share share;
        int32_t on;

        if (share_read(&b->all, row, &share) && tl_date_parse(tl_row_bytes(row, "date"), &on))
            tl_inflows_reversed(&b->all, &share, on, NULL);
    }
    /* An undo has the opposite row on the refund's day. */
    TL_EACH_ROW (
        row, b->book->db,
        "SELECT p.case_id, l.ref, p.amount_minor, p.day FROM posting p JOIN leaf l ON l.leaf"
        " = p.leaf WHERE p.kind = 'refund' AND p.amount_minor > 0 AND p.day >= ? AND"
        " l.author = ? AND l.ref <> '' AND NOT EXISTS (SELECT 1 FROM posting u WHERE"
        " u.case_id = p.case_id AND u.day = p.day AND u.amount_minor = -p.amount_minor AND"
        " u.kind = 'refund' AND u.leaf > p.leaf) ORDER BY p.leaf + 0 DESC",
        cells, 2) {
        struct tl_share share;

        if (share_read(&b->all, row, &share))
            tl_refunds_note(&b->all, &share, (int32_t)tl_row_int(row, "day"));
    }
    if (tl_debits_in_use(b->records->db))
        TL_EACH_ROW (row, b->records->db,
                     "SELECT case_id, id, amount_minor, settle_on, state, returned_on, charged FROM"
                     " debit WHERE settle_on >= ? AND posted = 1 AND state <> " SQL_DEBIT_CANCELED,
                     cells, 1)
            take_debit(b, row);
    TL_SIGHTINGS_WHERE (s, b->records->db, "day >= ? AND kind = 'payment' AND reference <> ''",
                        cells, 1)
        tl_inflows_reference(&b->all,
                             &(struct tl_share){.id = s->case_id,
                                                .payment = tl_texts_keep(&b->all.debts.pool,
                                                                         tl_bytes_str(s->payment))},
                             s->reference);
}

/* ---- spending ---- */

#define SAME_MONEY " booked_on = ? AND currency = ? AND amount_minor = ?"

static void change(struct tl_bank_session *b, const struct tl_bank_item *item, bool keep)
{
    const struct tl_cell cells[] = {
        tl_cell_int(item->line.booked_on),    tl_cell_int(item->line.currency),
        tl_cell_int(item->line.amount_minor), tl_cell_text(item->id),
        tl_cell_text(item->account),          tl_cell_text(item->format)};

    if (keep)
        tl_db_put(b->records->db,
                  "INSERT INTO bank_spent VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING", cells,
                  6);
    else
        tl_db_put(b->records->db, "DELETE FROM bank_spent WHERE" SAME_MONEY, cells, 3);
}

static bool is_new_money_out(const struct tl_bank_item *item)
{
    return !item->stored && item->line.amount_minor < 0 && item->line.standing != TL_ROW_INTERNAL;
}

/* Spending has no text in the records, since it may name anybody, and no erasure would find it. */
void tl_bank_session_recall_spending(struct tl_bank_session *b)
{
    const struct tl_cell from = tl_cell_int((int64_t)b->from_on - RECALL_DAYS);
    const struct tl_cell stale = tl_cell_int((int64_t)b->all.today - KEPT_DAYS);
    struct tl_clues *none = tl_mem_new(1, sizeof *none);
    const size_t own = b->all.count;

    tl_db_put(b->records->db, "DELETE FROM bank_spent WHERE booked_on < ?", &stale, 1);
    for (size_t i = 0; i < own; i++)
        if (is_new_money_out(b->all.item[i]))
            change(b, b->all.item[i], false);
    tl_money_out_index(&b->all);
    TL_EACH_ROW (
        row, b->records->db,
        "SELECT id, account, format, booked_on, currency, amount_minor FROM bank_spent WHERE"
        " booked_on >= ? ORDER BY booked_on, id",
        &from, 1) {
        struct tl_bank_item *item = tl_item_add(&b->all);

        TL_ROW_COPY(item->id, row, "id");
        item->account = tl_texts_keep(&b->all.debts.pool, tl_row_bytes(row, "account"));
        item->format = tl_texts_keep(&b->all.debts.pool, tl_row_bytes(row, "format"));
        item->line.booked_on = (int32_t)tl_row_int(row, "booked_on");
        item->line.currency = (uint32_t)tl_row_int(row, "currency");
        item->line.amount_minor = item->line.entry_minor = tl_row_int(row, "amount_minor");
        item->line.text = "(money out; its text is on your statement)";
        tl_money_out_match(&b->all, item, none, false);
        if (item->state == TL_ITEM_OUT)
            b->all.count--;
    }
    for (size_t i = 0; i < b->all.count; i++)
        if (i >= own || (is_new_money_out(b->all.item[i]) && b->all.item[i]->state == TL_ITEM_OUT))
            change(b, b->all.item[i], i < own);
    tl_mem_free(none);
}
