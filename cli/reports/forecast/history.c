/* Holds a member's history, and finds its debts. */
#include "history.h"

#include "base/mem.h"

struct tl_case_place {
    struct tl_id id;
    uint32_t debt;
};

void tl_member_history_free(struct tl_member_history *history)
{
    tl_mem_free(history->debt);
    tl_mem_free(history->origin);
    tl_mem_free(history->fact);
    tl_mem_free(history->by_id);
    tl_mem_free(history->link);
    tl_mem_free(history->earlier.at);
}

void tl_member_history_add(struct tl_member_history *history, const struct tl_learn_debt *debt,
                           const struct tl_debt_origin *origin)
{
    const size_t need = history->count + 1u;

    history->debt = tl_mem_grow(history->debt, &history->debt_cap, need, sizeof *debt);
    history->origin = tl_mem_grow(history->origin, &history->origin_cap, need, sizeof *origin);
    history->debt[history->count] = *debt;
    history->origin[history->count++] = *origin;
}

/* The library takes what was recorded before a day.  Today's predictions should have all that is
 * known, and no backtest begins that late. */
void tl_member_history_note(struct tl_member_history *history, struct tl_learn_fact fact)
{
    if (fact.recorded >= history->today)
        fact.recorded = history->today - 1;
    TL_APPEND(history->fact, history->facts, history->fact_cap, fact);
}

int32_t tl_member_history_day(const struct tl_member_history *history,
                              const struct tl_cell *recorded)
{
    struct tl_moment moment;
    int32_t day;

    if (recorded->kind != TL_CELL_TEXT || tl_moment_read(recorded->bytes, &moment) != TL_OK)
        return 0;
    day = tl_moment_of(moment.time_s, history->offset_min).date;
    return day < history->today ? day : history->today;
}

uint32_t tl_source_hash(struct tl_bytes source)
{
    uint32_t hash = 0;

    for (size_t i = 0; i < source.len; i++)
        hash = (uint32_t)((uint64_t)hash * 131u + source.ptr[i]);
    return hash;
}

/* ---- by case ---- */

void tl_member_history_index(struct tl_member_history *history)
{
    history->ledger_count = history->count;
    history->by_id = tl_mem_new(history->count + 1u, sizeof *history->by_id);
    for (uint32_t i = 0; i < history->count; i++)
        history->by_id[i] = (struct tl_case_place){history->origin[i].case_id, i};
    TL_SORT(history->by_id, history->count, tl_id_order);
}

uint32_t tl_member_history_find(const struct tl_member_history *history, const struct tl_id *id)
{
    const struct tl_case_place *found =
        TL_FIND(history->by_id, history->ledger_count, tl_id_order, id);

    return found != NULL ? found->debt : TL_NO_DEBT;
}

uint32_t tl_member_history_find_cell(const struct tl_member_history *history,
                                     const struct tl_cell *id)
{
    struct tl_id case_id;

    return tl_cell_to_case(&case_id, id) ? tl_member_history_find(history, &case_id) : TL_NO_DEBT;
}

/* ---- by customer ---- */

TL_POINTER_ORDER(by_customer, struct tl_debt_origin, TL_ASC(customer.text),
                 TL_COMPARE_PLACES(a, b));

uint32_t *tl_member_history_by_customer(const struct tl_member_history *history)
{
    const size_t size = sizeof(const struct tl_debt_origin *);
    const struct tl_debt_origin **sorted = tl_mem_new(history->count + 1u, size);
    uint32_t *order = tl_mem_new(history->count + 1u, sizeof *order);

    for (size_t i = 0; i < history->count; i++)
        sorted[i] = &history->origin[i];
    TL_SORT(sorted, history->count, by_customer);
    for (size_t i = 0; i < history->count; i++)
        order[i] = (uint32_t)(sorted[i] - history->origin);
    tl_mem_free((void *)sorted);
    return order;
}

/* A customer's number is the place of its first debt.  Erased debts are customers of their own. */
struct tl_learn_history *tl_member_history_copy(struct tl_member_history *history)
{
    uint32_t *order = tl_member_history_by_customer(history);
    uint32_t first = 0;

    for (size_t i = 0; i < history->count; i++) {
        const char *customer = history->origin[order[i]].customer.text;

        if (i == 0 || customer[0] == '\0' ||
            strcmp(customer, history->origin[first].customer.text) != 0)
            first = order[i];
        history->debt[order[i]].customer = first;
    }
    tl_mem_free(order);
    return tl_learn_history_new(history->debt, history->count, history->fact, history->facts);
}
