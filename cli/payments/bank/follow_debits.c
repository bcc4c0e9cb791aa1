/* Keeps the member's own debits in step with the returns that the register has matched. */
#include "bank_session.h"

#include "base/mem.h"
#include "debits/answers.h"
#include "tables/stored_numbers.h"

bool tl_bank_is_report(const char *format)
{
    return strcmp(format, tl_bank_format_name(TL_BANK_NACHA)) == 0 ||
           strcmp(format, tl_bank_format_name(TL_BANK_PAIN002)) == 0;
}

bool tl_bank_session_is_debit(const struct tl_bank_session *b, const struct tl_share *share)
{
    return strlen(share->payment) == TL_DEBIT_ID_LENGTH && tl_debits_in_use(b->records->db) &&
           tl_db_number(b->records->db, "SELECT 1 FROM debit WHERE id = ?",
                        TL_VALUES(share->payment), 0) == 1;
}

static void follow(struct tl_debit_answers *a, const struct tl_bank_item *item,
                   const struct tl_share *share)
{
    const struct tl_cell cells[] = {tl_cell_int(TL_DEBIT_SENT), tl_cell_int(TL_DATE_NONE),
                                    tl_cell_text(share->payment)};
    struct tl_debits list =
        tl_debits_where(&a->d, "id = ? AND state <> " SQL_DEBIT_CANCELED, &cells[2], 1);

    if (list.count > 0 && item->state == TL_ITEM_UNDOING)
        tl_db_put(
            a->d.db,
            "UPDATE debit SET state = ?, returned_on = ?, code = '', charged = '' WHERE id = ?",
            cells, 3);
    else if (list.count > 0)
        tl_debit_returned_by(a, list.item, &item->line,
                             tl_bank_is_report(item->format) ? NULL : item->id);
    tl_mem_free(list.item);
}

enum tl_status tl_bank_session_follow_returns(struct tl_bank_session *b, struct tl_why *why)
{
    struct tl_debit_answers a = {.dry_run = false};

    if (!tl_debits_in_use(b->records->db))
        return tl_db_status(b->records->db, why);
    tl_debiting_join(&a.d, b->ws, b->book, why);
    for (size_t i = 0; i < b->all.count; i++) {
        const struct tl_bank_item *item = b->all.item[i];

        if (item->line.amount_minor >= 0 || item->state == item->was ||
            item->state == TL_ITEM_WAITING || item->state == TL_ITEM_ASIDE)
            continue;
        for (size_t k = 0; k < item->chosen.count; k++)
            follow(&a, item, &item->chosen.share[k]);
    }
    (void)tl_debiting_ok(&a.d);
    return a.d.status;
}

static void give_shares(struct tl_bank_session *b, struct tl_bank_item *item,
                        const struct tl_debits *parts)
{
    item->chosen = tl_choice_new(&b->all, parts->count, item->chosen.reason, true);
    for (const struct tl_debit *debit = parts->item; debit < parts->item + parts->count; debit++)
        item->chosen.share[item->chosen.count++] = (struct tl_share){
            .id = debit->case_id,
            .debt = tl_bank_debt_find(&b->all.debts, &debit->case_id),
            .minor = debit->amount_minor,
            .payment = tl_texts_keep(&b->all.debts.pool, tl_bytes_str(debit->id))};
}

bool tl_bank_session_release_debits(struct tl_bank_session *b, struct tl_bank_item *item,
                                    struct tl_why *why)
{
    const struct tl_cell id = tl_cell_text(item->id);
    struct tl_debit_session d;
    struct tl_debits list;
    bool reversed;

    if (item->state != TL_ITEM_RECORDED || !tl_debits_in_use(b->records->db))
        return false;
    tl_debiting_join(&d, b->ws, b->book, why);
    list = tl_debits_where(&d, "charged = ? AND state = " SQL_DEBIT_RETURNED, &id, 1);
    reversed = list.count > 0 && strcmp(list.item->id, list.item[list.count - 1u].id) == 0 &&
               list.item->posted &&
               tl_debit_returned_only_by(list.item, &item->line, item->chosen.reason);
    if (reversed)
        give_shares(b, item, &list);
    tl_mem_free(list.item);
    tl_db_put(b->records->db, "UPDATE debit SET charged = '' WHERE charged = ?", &id, 1);
    tl_db_put(b->records->db, "UPDATE debit SET credit = '' WHERE credit = ?", &id, 1);
    return reversed;
}

enum tl_status tl_bank_session_settle_debits(struct tl_bank_session *b, struct tl_why *why)
{
    struct tl_debit_session d;

    if (b->dry_run)
        return TL_OK;
    tl_debiting_open(&d, b->ws, why);
    tl_debits_settle(&d, &b->debits);
    return d.status;
}
