/* Keeps a row's creditors and currencies apart, because credit in one pays nothing in another. */
#include "private.h"

#include "base/mem.h"

struct tl_creditor_part {
    uint32_t owner;
    int64_t currency;
    int64_t asked_minor;
    int64_t covered_minor;
};

static size_t place_of(const struct tl_row_credit *row, const struct tl_due *due)
{
    size_t at = 0;

    while (at < row->count &&
           (row->part[at].owner != due->owner || row->part[at].currency != due->currency))
        at++;
    return at;
}

void tl_row_credit_add(struct tl_row_credit *row, const struct tl_due *due, int64_t covered_minor)
{
    const size_t at = place_of(row, due);

    if (at == row->count)
        TL_APPEND(row->part, row->count, row->cap,
                  (struct tl_creditor_part){due->owner, due->currency, 0, 0});
    row->part[at].asked_minor += due->asked_minor;
    row->part[at].covered_minor += covered_minor;
}

bool tl_row_credit_covers(const struct tl_row_credit *row, const struct tl_due *due)
{
    const size_t at = place_of(row, due);

    return at < row->count && row->part[at].covered_minor > 0 &&
           row->part[at].covered_minor == row->part[at].asked_minor;
}
