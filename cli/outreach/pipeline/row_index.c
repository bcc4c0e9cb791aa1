/* Two sorted lists of a row's steps.  See private.h. */
#include "private.h"

#include "base/mem.h"

TL_ORDER(by_case, struct tl_row_step, TL_ASC(due->case_id), TL_ASC(at));
TL_ORDER(by_customer, struct tl_row_step, TL_ASC(due->customer), TL_ASC(at));

struct tl_row_index tl_row_index(const struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    struct tl_row_step *steps = tl_mem_new(2u * row->count + 1u, sizeof *steps);
    struct tl_row_index index = {steps, row->count, steps + row->count, 0};

    for (size_t i = 0; i < row->count; i++) {
        steps[i] = (struct tl_row_step){tl_outgoing_due(o, row->place[i].step), i};
        if (steps[i].due->customer != NULL)
            index.by_customer[index.numbered++] = steps[i];
    }
    TL_SORT(index.by_case, index.count, by_case);
    TL_SORT(index.by_customer, index.numbered, by_customer);
    return index;
}

void tl_row_index_free(struct tl_row_index *index)
{
    tl_mem_free(index->by_case);
}

size_t tl_row_first_of_case(const struct tl_row_index *index, const struct tl_id *id)
{
    const struct tl_due due = {.case_id = *id};
    const size_t at =
        TL_FIRST_FROM(index->by_case, index->count, by_case, &(struct tl_row_step){&due, 0});

    if (at == index->count || memcmp(index->by_case[at].due->case_id.b, id->b, TL_ID_BYTES) != 0)
        return SIZE_MAX;
    return index->by_case[at].at;
}

const struct tl_row_step *tl_row_of_customer(const struct tl_row_index *index,
                                             const struct tl_due *due, size_t *count)
{
    const struct tl_row_step *steps = index->by_customer;
    const size_t all = due->customer != NULL ? index->numbered : 0;
    const size_t from = TL_FIRST_FROM(steps, all, by_customer, &(struct tl_row_step){due, 0});

    *count = TL_FIRST_FROM(steps, all, by_customer, &(struct tl_row_step){due, SIZE_MAX}) - from;
    return steps + from;
}

const char *tl_row_new_customer(const struct tl_row_index *index, const struct tl_due *due)
{
    size_t count;
    const struct tl_row_step *same = tl_row_of_customer(index, due, &count);

    return count > 0 && same[0].due == due ? due->customer : NULL;
}
