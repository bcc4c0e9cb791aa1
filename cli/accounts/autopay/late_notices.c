/* Names the payments that wait for a notice. */
#include "late_notices.h"

#include "base/mem.h"

#include "tl/started.h"

void tl_late_payments_add(struct tl_late_payments *all, struct tl_late_payment one)
{
    TL_APPEND(all->item, all->count, all->cap, one);
}

void tl_late_name(char out[TL_LATE_NAME], enum tl_late_kind kind, int32_t due_on)
{
    TL_FORMAT_INTO(out, TL_LATE_NAME, "%s-%s", kind == TL_LATE_DEBIT ? "debit" : "charge",
                   TL_DATE(due_on));
}

bool tl_late_is_awaited(const struct tl_case *c, int32_t due_on)
{
    char names[2][TL_LATE_NAME];
    struct tl_started found;

    tl_late_name(names[0], TL_LATE_DEBIT, due_on);
    tl_late_name(names[1], TL_LATE_CHARGE, due_on);
    return tl_started_find(c, tl_bytes_str(names[0]), &found) ||
           tl_started_find(c, tl_bytes_str(names[1]), &found);
}
