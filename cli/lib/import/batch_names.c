/* Gathers the numbers of cases and customers of a file, each case once. */
#include "batch_names.h"

#include "base/mem.h"
#include "names/on_ledger.h"

#include <stdlib.h>
#include <string.h>

static struct tl_bytes customer_of(const struct tl_map_result *row)
{
    for (uint32_t i = 0; i < row->texts; i++)
        if (tl_bytes_eq(row->text_of[i].name, tl_bytes_str("customer_number")))
            return row->text_of[i].value;
    return TL_BYTES_NONE;
}

static void put(struct tl_batch_names *names, struct tl_bytes text)
{
    names->bytes = tl_mem_grow(names->bytes, &names->room, names->used + text.len, 1);
    if (text.len > 0)
        (void)memcpy(names->bytes + names->used, text.ptr, text.len);
    names->used += text.len;
}

void tl_batch_names_add(struct tl_batch_names *names, const struct tl_map_result *row)
{
    struct tl_bytes customer = customer_of(row);
    const struct tl_batch_name *last = names->count > 0 ? &names->item[names->count - 1u] : NULL;

    /* Most files have the rows of a case together. */
    if (last != NULL && customer.len == 0 &&
        memcmp(last->case_id.b, row->case_id.b, TL_ID_BYTES) == 0)
        return;
    names->item = tl_mem_grow(names->item, &names->cap, names->count + 1u, sizeof *names->item);
    names->item[names->count] = (struct tl_batch_name){.case_id = row->case_id,
                                                       .order = (uint32_t)names->count,
                                                       .number_len = (uint32_t)row->number.len,
                                                       .customer_len = (uint32_t)customer.len,
                                                       .at = names->used};
    names->count++;
    put(names, row->number);
    put(names, customer);
}

void tl_batch_names_free(struct tl_batch_names *names)
{
    tl_mem_free(names->item);
    tl_mem_free(names->bytes);
    *names = (struct tl_batch_names){0};
}

/* By case; the last word first, and before it who says a customer. */
static int by_case(const void *a, const void *b)
{
    const struct tl_batch_name *x = a;
    const struct tl_batch_name *y = b;
    int order = memcmp(x->case_id.b, y->case_id.b, TL_ID_BYTES);

    if (order != 0)
        return order;
    if ((x->customer_len == 0) != (y->customer_len == 0))
        return x->customer_len == 0 ? 1 : -1;
    return x->order < y->order ? 1 : -1;
}

/* Each case once; to be freed with tl_mem_free. */
static struct tl_own_name *each_new(struct tl_batch_names *names, size_t *cases)
{
    struct tl_own_name *each = tl_mem_new(names->count + 1u, sizeof *each);
    size_t count = 0;

    if (names->count > 0)
        qsort(names->item, names->count, sizeof *names->item, by_case);
    for (size_t i = 0; i < names->count; i++) {
        const struct tl_batch_name *item = &names->item[i];
        const uint8_t *at = names->bytes + item->at;

        if (i > 0 && memcmp(item->case_id.b, item[-1].case_id.b, TL_ID_BYTES) == 0)
            continue;
        each[count++] = (struct tl_own_name){item->case_id, tl_bytes(at, item->number_len),
                                             tl_bytes(at + item->number_len, item->customer_len)};
    }
    *cases = count;
    return each;
}

enum tl_status tl_batch_names_missing(struct tl_batch_names *names, struct tl_client *client,
                                      uint64_t *missing, struct tl_why *why)
{
    size_t count;
    struct tl_own_name *each = each_new(names, &count);
    enum tl_status status = tl_on_ledger_missing(client, each, count, missing, why);

    tl_mem_free(each);
    return status;
}

enum tl_status tl_batch_names_keep(struct tl_batch_names *names, const struct tl_hash *ledger,
                                   uint64_t *fresh, struct tl_why *why)
{
    size_t count;
    struct tl_own_name *each = each_new(names, &count);
    enum tl_status status = tl_own_names_keep(ledger, each, count, fresh, why);

    tl_mem_free(each);
    return status;
}
