/* What the two formats of debit files share. */
#include "private.h"

#include "tl/check.h"
#include "tl/file.h"

#include <stdarg.h>

size_t tl_order_batch(const struct tl_order *order, size_t from, int64_t *sum_minor)
{
    size_t to = from;

    *sum_minor = 0;
    for (; to < order->count &&
           strcmp(order->item[to].debit.batch, order->item[from].debit.batch) == 0;
         to++)
        *sum_minor += order->item[to].debit.amount_minor;
    return to;
}

void tl_order_print(struct tl_buf *out, const char *format, ...)
{
    char text[TL_ORDER_ITEM_BYTES];
    va_list args;
    int len;

    va_start(args, format);
    len = vsnprintf(text, sizeof text, format, args);
    va_end(args);
    TL_CHECK(len >= 0 && (size_t)len < sizeof text);
    tl_buf_put(out, text, (size_t)len);
    tl_wipe(text, (size_t)len);
}
