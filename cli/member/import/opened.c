/* Lists the agreements of a file, and finds them by case. */
#include "private.h"

#include "base/mem.h"

uint32_t tl_opened_in(const struct tl_map_result *row)
{
    const struct tl_body_agreement *agreement = tl_map_agreement(row);

    return agreement != NULL ? agreement->currency : 0;
}

void tl_opened_look(struct tl_opened *opened, const struct tl_map_result *row)
{
    struct tl_opened_debt debt = {.case_id = row->case_id, .order = (uint32_t)opened->count};

    if (tl_map_agreement(row) == NULL)
        return;
    debt.currency = (uint16_t)tl_opened_in(row);
    if (debt.currency != 0 && row->currency != NULL && row->currency->number != debt.currency)
        debt.sign = (uint16_t)row->currency->number;
    TL_APPEND(opened->debt, opened->count, opened->cap, debt);
    opened->ordered = false;
    opened->any_sign = opened->any_sign || debt.sign != 0;
}

TL_ORDER(by_case, struct tl_opened_debt, TL_ASC(case_id));

/* An agreement with a currency comes before one without. */
TL_ORDER(by_case_and_order, struct tl_opened_debt, TL_ASC(case_id),
         TL_COMPARE(a->currency == 0, b->currency == 0), TL_ASC(order));

const struct tl_opened_debt *tl_opened_find(struct tl_opened *opened, const struct tl_id *id)
{
    const struct tl_opened_debt key = {.case_id = *id};
    const struct tl_opened_debt *found;

    if (opened->count == 0)
        return NULL;
    if (!opened->ordered)
        TL_SORT(opened->debt, opened->count, by_case_and_order);
    opened->ordered = true;
    found = TL_FIND(opened->debt, opened->count, by_case, &key);
    return found;
}

void tl_opened_free(struct tl_opened *opened)
{
    tl_mem_free(opened->debt);
    *opened = (struct tl_opened){0};
}
