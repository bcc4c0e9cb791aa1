/* Two sorted lists of a row's steps.  See private.h. */
#include "private.h"

#include "base/mem.h"

static int then_by_place(int order, const struct tl_row_step *x, const struct tl_row_step *y)
{
    return order != 0 ? order : (x->at > y->at) - (x->at < y->at);
}

static int by_case(const void *a, const void *b)
{
    const struct tl_row_step *x = a;
    const struct tl_row_step *y = b;

    return then_by_place(memcmp(x->due->case_id.b, y->due->case_id.b, TL_ID_BYTES), x, y);
}

static int by_customer(const void *a, const void *b)
{
    const struct tl_row_step *x = a;
    const struct tl_row_step *y = b;

    return then_by_place(strcmp(x->due->customer, y->due->customer), x, y);
}

struct tl_row_index tl_row_index(const struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    struct tl_row_step *steps = tl_mem_new(2u * row->count + 1u, sizeof *steps);
    struct tl_row_index index = {steps, row->count, steps + row->count, 0};

    for (size_t i = 0; i < row->count; i++) {
        steps[i] = (struct tl_row_step){tl_outgoing_due(o, row->place[i].step), i};
        if (steps[i].due->customer != NULL)
            index.by_customer[index.numbered++] = steps[i];
    }
    qsort(index.by_case, index.count, sizeof *steps, by_case);
    qsort(index.by_customer, index.numbered, sizeof *steps, by_customer);
    return index;
}

void tl_row_index_free(struct tl_row_index *index)
{
    tl_mem_free(index->by_case);
}

/* How many of the sorted steps come before `wanted`. */
static size_t before(const struct tl_row_step *steps, size_t count, struct tl_row_step wanted,
                     int (*compare)(const void *, const void *))
{
    size_t low = 0;

    while (low < count) {
        const size_t middle = low + (count - low) / 2u;

        if (compare(&steps[middle], &wanted) < 0)
            low = middle + 1u;
        else
            count = middle;
    }
    return low;
}

size_t tl_row_first_of_case(const struct tl_row_index *index, const struct tl_id *id)
{
    const struct tl_due due = {.case_id = *id};
    const size_t at = before(index->by_case, index->count, (struct tl_row_step){&due, 0}, by_case);

    if (at == index->count || memcmp(index->by_case[at].due->case_id.b, id->b, TL_ID_BYTES) != 0)
        return SIZE_MAX;
    return index->by_case[at].at;
}

const struct tl_row_step *tl_row_of_customer(const struct tl_row_index *index,
                                             const struct tl_due *due, size_t *count)
{
    const struct tl_row_step *steps = index->by_customer;
    const size_t all = due->customer != NULL ? index->numbered : 0;
    const size_t from = before(steps, all, (struct tl_row_step){due, 0}, by_customer);

    *count = before(steps, all, (struct tl_row_step){due, SIZE_MAX}, by_customer) - from;
    return steps + from;
}

const char *tl_row_new_customer(const struct tl_row_index *index, const struct tl_due *due)
{
    size_t count;
    const struct tl_row_step *same = tl_row_of_customer(index, due, &count);

    return count > 0 && same[0].due == due ? due->customer : NULL;
}
