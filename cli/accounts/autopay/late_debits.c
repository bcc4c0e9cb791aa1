/* Finds the bank debits that a notice delays. */
#include "late_notices.h"

#include "forecast.h"
#include "started_payments.h"

#include "base/mem.h"
#include "base/tell.h"
#include "tables/stored_numbers.h"

static void take_coming(void *host, const struct tl_debit_case *debt,
                        const struct tl_next_debit *coming)
{
    const struct tl_debit *debit = &coming->debit;

    if (coming->delayed)
        tl_late_payments_add(host, (struct tl_late_payment){debt->c.id, (int32_t)debit->due_on,
                                                            debit->amount_minor});
}

/* A debit's own start is the day of its file, which may be past the plan's deadline. */
static void add_unsettled(struct tl_late_payments *late, struct tl_debit_session *d)
{
    const struct tl_debits sent =
        tl_debits_where(d, "state = " SQL_DEBIT_SENT " AND posted = 0", NULL, 0);

    for (const struct tl_debit *debit = sent.item; sent.count > 0 && debit < sent.item + sent.count;
         debit++) {
        struct tl_debit_case debt;

        if (debit->notice_on == TL_DATE_NONE)
            continue;
        if (tl_debit_case_load(&debt, d, &debit->case_id) &&
            tl_late_is_awaited(&debt.c, (int32_t)debit->due_on))
            tl_late_payments_add(late,
                                 (struct tl_late_payment){debit->case_id, (int32_t)debit->due_on,
                                                          debit->amount_minor});
        tl_debit_case_free(&debt);
    }
    tl_mem_free(sent.item);
}

void tl_late_debits_tell(struct tl_workspace *ws)
{
    struct tl_late_payments late = {.count = 0};
    struct tl_why why = {0};
    struct tl_debit_session d;

    tl_debiting_open(&d, ws, &why);
    if (d.status != TL_OK || !tl_debits_in_use(d.db))
        return;
    tl_debiting_book(&d);
    tl_debits_forecast(&d, &(struct tl_next_debit_visitor){take_coming, &late});
    if (tl_debiting_ok(&d))
        add_unsettled(&late, &d);
    if (!tl_debiting_ok(&d) || tl_late_payments_tell(ws, TL_LATE_DEBIT, NULL, &late, &why) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the ledger does not know yet which debits wait for a notice: %s", why.text);
    tl_mem_free(late.item);
}
