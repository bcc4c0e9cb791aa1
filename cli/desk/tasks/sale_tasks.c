/* Finds the offers, purchases and payments after a sale that wait for a person. */
#include "tasks.h"

#include "base/money_text.h"

#include "tl/sales.h"

static void add_sale(struct tl_tasks *t, const struct tl_json *row)
{
    const int64_t debts = tl_json_get_int(row, "debts");
    const uint32_t currency = (uint32_t)tl_json_get_int(row, "currency");
    const char *amount = TL_MONEY(tl_json_get_int(row, "amount_minor"), currency, TL_MONEY_FULL);
    const char *name = tl_json_get_str(row, "sale");
    struct tl_task task = {.page = "/sales", .can = TL_CAN_MANAGE, .mark = debts};
    TL_TEXT(accept, "Accept the sale %s to take the debts over.", name);

    if (tl_json_has_str(row, "next", "forward")) {
        task.what = "sale_money";
        task.button = "Record";
        task.detail = "Pay it to the buyer, and do not refund it: the buyer credits the debtors.";
        task.mark = tl_json_get_int(row, "held_minor");
        tl_task_add(t, &task, "you hold %s that was paid on debts which you sold to %s",
                    TL_MONEY(task.mark, currency, TL_MONEY_FULL), tl_json_get_str(row, "buyer"));
        return;
    }
    task.detail = accept;
    if (tl_json_has_str(row, "next", "accept")) {
        task.what = "sale_offer";
        task.button = "Review";
        tl_task_add(t, &task, "%s offers to sell you %" PRId64 " %s for which %s is owed",
                    tl_json_get_str(row, "seller"), debts, debts == 1 ? "debt" : "debts", amount);
        return;
    }
    task.what = "sale_unopened";
    task.button = "Take over";
    task.urgent = tl_json_has_str(row, "state", "not_opened");
    tl_task_add(t, &task, "%" PRId64 " %s that you bought from %s, owing %s, %s", debts,
                debts == 1 ? "debt" : "debts", tl_json_get_str(row, "seller"), amount,
                task.urgent ? "must still be opened: accept the sale"
                            : "must still get personal data");
}

static void add_returns(struct tl_tasks *t, const struct tl_json *row)
{
    const bool sells = tl_json_has_str(row, "seller", tl_workspace_self(t->ws));
    const struct tl_task task = {
        .what = "sale_returns",
        .page = "/sales",
        .button = "Review",
        .can = TL_CAN_MANAGE,
        .mark = tl_json_get_int(row, "returned_minor"),
        .detail = sells
                      ? "Tell the buyer, who must raise those balances."
                      : "The sale's list of debts has the amounts. Check them with the seller, and "
                        "raise each "
                        "balance with an ADJUSTMENT, or record one of 0 if the balance is right."};

    tl_task_add(t, &task, "%s went back to debtors after the sale %s %s %s, %s",
                TL_MONEY(task.mark, (uint32_t)tl_json_get_int(row, "currency"), TL_MONEY_FULL),
                tl_json_get_str(row, "sale"), sells ? "to" : "by",
                tl_json_get_str(row, sells ? "buyer" : "seller"),
                sells ? "so the buyer's balances may be too low"
                      : "so your balances may be too low");
}

/* The survey may be older than an answer, so it only says whether to look. */
void tl_tasks_of_sales(struct tl_tasks *t)
{
    struct tl_json *rows = NULL;

    if (tl_json_get_int(t->survey, "sales") > 0)
        t->status = tl_sales_waiting(t->ws, &rows, t->why);
    TL_EACH_ITEM (row, rows) {
        if (tl_json_get(row, "next") != NULL)
            add_sale(t, row);
        if (tl_json_get(row, "returned_minor") != NULL)
            add_returns(t, row);
    }
    tl_json_free(rows);
}
