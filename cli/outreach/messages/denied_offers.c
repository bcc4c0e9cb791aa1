/* Skips an offer that has been denied for two weeks, because a debt's later steps wait for it. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "gate/own_holds.h"
#include "pipeline/supposed.h"
#include "workspace/inside.h"

/* The hold has raised the alarm for half of that time. */
#define DENIED_DAYS (2 * tl_causes[TL_CAUSE_ENTRY_DENIED].patience_days)

static enum tl_status skip_offer(struct tl_pass *p, const struct tl_id *debt, struct tl_why *why)
{
    struct tl_due_list list = {.outlook = NULL};
    struct tl_gate_verdict verdict;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(p->ws, &book, why);

    if (status == TL_OK && !tl_gate_check(&p->gate, TL_GATE_SEND | TL_GATE_ASK, debt, &verdict))
        tl_due_load_case(&list, book, TL_WAY_LETTERS, TL_WORK_KIND(TL_DUE_SETTLEMENT_OFFER), debt);
    if (list.count > 0 && book->supposed != NULL)
        tl_suppose_deed(book, &list.item[0], TL_SUPPOSED_SKIPPED, TL_WAY_LETTERS);
    else if (list.count > 0)
        status = tl_skip_post(
            p->ws, &(struct tl_step_name){*debt, TL_DUE_SETTLEMENT_OFFER, list.item[0].step_on},
            false, why);
    tl_due_free(&list);
    if (status != TL_ERR_REFUSED && status != TL_ERR_CONFLICT)
        return status;
    *why = (struct tl_why){0}; /* its hold stays in sight, and the others go on */
    return TL_OK;
}

enum tl_status tl_denied_offers_skip(struct tl_pass *p, struct tl_why *why)
{
    const bool supposed = p->given.supposed != NULL;
    const int32_t days_ahead = supposed ? p->day - tl_today() : 0;
    struct tl_debt_holds holds;
    enum tl_status status = TL_OK;

    if (p->request->mode != TL_SEND_LIVE && !supposed)
        return TL_OK;
    holds = tl_debt_holds_of(p->records, TL_CAUSE_ENTRY_DENIED);
    for (size_t i = 0; i < holds.count && status == TL_OK; i++)
        if (strcmp(holds.item[i].subject, TL_DENIED_OFFER) == 0 &&
            holds.item[i].age_days + days_ahead >= DENIED_DAYS)
            status = skip_offer(p, &holds.item[i].debt, why);
    tl_mem_free(holds.item);
    return status;
}
