/* The steps that every operation on the register takes. */
#include "bank_session.h"

#include "selection.h"

#include "actions/move_payment.h"
#include "autopay/started_payments.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "gate/deductions.h"
#include "records/register.h"
#include "workspace/customer_holds.h"

enum tl_status tl_bank_session_connect(struct tl_bank_session *b, struct tl_workspace *ws,
                                       struct tl_why *why)
{
    enum tl_status status;

    *b = (struct tl_bank_session){.ws = ws, .all = {.today = tl_today_anywhere()}};
    status = tl_workspace_book(ws, &b->book, why);
    if (status == TL_OK)
        status = tl_client_place(ws->client, &b->self, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &b->records, why);
    return status;
}

static enum tl_status lock(struct tl_bank_session *b, struct tl_why *why)
{
    const enum tl_status status = tl_payments_lock_all(&b->lock, b->ws, TL_LOCK_PATIENTLY, why);

    return status == TL_OK ? tl_workspace_book(b->ws, &b->book, why)
                           : tl_why_wrap(why, status, "nothing was matched");
}

static enum tl_status debts_read(struct tl_bank_session *b, int32_t from_on, struct tl_why *why)
{
    const enum tl_status status = b->dry_run ? TL_OK : lock(b, why);
    const struct tl_register_waiting waiting = tl_register_waiting(b->records);

    if (status != TL_OK)
        return status;
    if (b->book->ahead)
        return tl_why_set(why, TL_ERR_STALE, "the node is behind; try again when it has caught up");
    b->from_on = waiting.entries > 0 && waiting.oldest_on < from_on ? waiting.oldest_on : from_on;
    return tl_selection_begin(b, why);
}

enum tl_status tl_bank_session_begin(struct tl_bank_session *b, int32_t from_on, struct tl_why *why)
{
    struct tl_db *db = b->records->db;
    const enum tl_status status = debts_read(b, from_on, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(db);
    b->all.first_on = (int32_t)tl_db_number(
        db, "SELECT from_on FROM bank_period ORDER BY from_on LIMIT 1", NULL, 0, from_on);
    b->all.first_on = from_on < b->all.first_on ? from_on : b->all.first_on;
    b->knows_accounts =
        tl_db_number(db, "SELECT 1 FROM bank_period WHERE account <> '' LIMIT 1", NULL, 0, 0) != 0;
    b->all.rule = (const char **)tl_texts_room(
        &b->all.debts.pool,
        ((size_t)tl_db_number(db, "SELECT count(*) FROM bank_rule", NULL, 0, 0)) *
            sizeof(const char *));
    TL_EACH_ROW (row, db, "SELECT words FROM bank_rule", NULL, 0)
        b->all.rule[b->all.rule_count++] =
            tl_texts_keep(&b->all.debts.pool, tl_row_bytes(row, "words"));
    tl_bank_session_load_items(b, b->from_on - TL_RETURN_DAYS, TL_DATE_MAX, true);
    tl_selection_finish(b);
    return tl_bank_session_status(b, why);
}

static void move_payments(const struct tl_bank_session *b)
{
    for (size_t i = 0; i < b->all.count; i++) {
        const struct tl_bank_item *item = b->all.item[i];

        if (item->invoices > 0 && item->state == TL_ITEM_RECORDED && item->chosen.count > 0)
            tl_move_payment(b->ws, &item->chosen.share[0].id, item->chosen.share[0].payment,
                            item->invoice, item->invoices);
        for (size_t k = 0;
             item->state == TL_ITEM_POSTED && item->names_invoice && k < item->chosen.count; k++)
            if (tl_item_owns(item, &item->chosen.share[k]))
                tl_move_payment_aside(b->ws, &item->chosen.share[k].id);
    }
}

/* True: what they post may open a paid debt again. */
static bool write_items(struct tl_bank_session *b)
{
    bool reopens = false;

    for (size_t i = 0; i < b->all.count; i++) {
        const struct tl_bank_item *item = b->all.item[i];

        if (item->dirty && item->state < TL_ITEM_OUT)
            tl_bank_session_write_item(b, item);
        if (item->line.amount_minor > 0 && item->was == TL_ITEM_WAITING &&
            (item->state == TL_ITEM_POSTING || item->state == TL_ITEM_RECORDED))
            tl_deductions_find(b, item);
        reopens = reopens || item->state == TL_ITEM_UNDOING ||
                  (item->state == TL_ITEM_POSTING && item->line.amount_minor < 0);
    }
    return reopens;
}

enum tl_status tl_bank_session_finish(struct tl_bank_session *b, struct tl_why *why)
{
    enum tl_status status = tl_bank_session_status(b, why);
    bool reopens;

    if (status == TL_OK)
        status = tl_bank_session_follow_returns(b, why);
    if (status != TL_OK)
        return status;
    reopens = write_items(b);
    tl_bank_session_write_pauses(b);
    status = tl_why_wrap(why, tl_records_commit(b->records->db, why),
                         "cannot write the bank register, so nothing was posted");
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_bank_session_post(b, why),
                             "the register has the entries, and the next run posts the rest");
    if (status == TL_OK)
        move_payments(b);
    tl_payments_unlock(&b->lock);
    if (status == TL_OK)
        tl_started_payments_try(b->ws, TL_ON_WAY_RECEIPT);
    if (status == TL_OK && reopens)
        tl_customer_holds_extend(b->ws);
    if (status == TL_OK && reopens &&
        tl_workspace_book(b->ws, &b->book, &(struct tl_why){0}) == TL_OK)
        tl_deductions_review(b->records, b->book);
    if (status == TL_OK && b->deductions > 0)
        tl_inform(tl_workspace_listener(b->ws), "deductions",
                  "deductions that wait for an answer: %zu", b->deductions);
    return status;
}

const char *tl_bank_session_who(struct tl_bank_session *b)
{
    char hex[2u * sizeof b->ws->key.pub.b + 1u];

    tl_hex(hex, tl_bytes(b->ws->key.pub.b, sizeof b->ws->key.pub.b));
    return tl_texts_keep(&b->all.debts.pool, tl_bytes_str(hex));
}

void tl_bank_session_free(struct tl_bank_session *b)
{
    if (b->records != NULL && b->records->db != NULL)
        tl_db_rollback(b->records->db);
    tl_payments_unlock(&b->lock);
    tl_json_free(b->links);
    tl_json_free(b->parents);
    tl_mem_free(b->wanted.at);
    b->links = b->parents = NULL;
    b->wanted = (struct tl_case_ids){.count = 0};
    tl_items_free(&b->all);
}
