/* Writes debits as a NACHA file: records of 94 characters, in blocks of ten. */
#include "order.h"

#include "tl/check.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define LINE_BYTES 96u /* with CR LF */
#define HASH_WRAP  INT64_C(10000000000)

struct controls {
    int64_t entries;
    int64_t hash; /* the sum of the banks' routing numbers, without check digits */
    int64_t debits_minor;
    int64_t credits_minor;
};

struct entry {
    const char *code;
    const char *routing;
    const char *account;
    int64_t amount_minor;
    const char *id;
    const char *name;
    const char *payment_type;
    int64_t serial;
};

static void put_day(struct tl_buf *out, int32_t day)
{
    const struct tl_civil date = tl_date_to_civil(day);

    tl_order_print(out, "%02d%02d%02d", (int)(date.year % 100), (int)date.month, (int)date.day);
}

static void put_header(struct tl_buf *out, const struct tl_order *order)
{
    static const char modifiers[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    const struct tl_originator *o = &order->originator;

    TL_CHECK(order->nth < TL_ORDERS_A_DAY);
    tl_order_print(out, "101 %.9s%10.10s", o->routing,
                   o->origin[0] != '\0' ? o->origin : o->company_id);
    put_day(out, order->made_on);
    tl_order_print(out, "%02u%02u%c094101%-23.23s%-23.23s%8s\r\n", order->minute / 60u,
                   order->minute % 60u, modifiers[order->nth], o->bank, o->name, "");
}

static void put_entry(struct tl_buf *out, const struct tl_originator *o, const struct entry *e,
                      struct controls *batch)
{
    tl_order_print(out, "6%s%.9s%-17.17s%010" PRId64 "%-15.15s%-22.22s%-2s0%.8s%07" PRId64 "\r\n",
                   e->code, e->routing, e->account, e->amount_minor, e->id, e->name,
                   e->payment_type, o->routing, e->serial % TL_TRACE_SERIALS);
    batch->entries++;
    batch->hash += strtoll(e->routing, NULL, 10) / 10;
}

static void put_entries(struct tl_buf *out, const struct tl_order *order, size_t from, size_t to,
                        struct controls *batch)
{
    const struct tl_originator *o = &order->originator;
    const struct tl_debit *last = &order->item[to - 1u].debit;
    const char *payment_type = strcmp(last->type, "WEB") == 0 ? "R" : ""; /* recurring */

    for (const struct tl_order_item *item = order->item + from; item < order->item + to; item++)
        put_entry(out, o,
                  &(struct entry){strcmp(item->account.kind, "SAVINGS") == 0 ? "37" : "27",
                                  item->account.routing, item->account.number,
                                  item->debit.amount_minor, item->debit.id, item->account.holder,
                                  payment_type, item->debit.serial},
                  batch);
    if (batch->credits_minor > 0)
        put_entry(out, o,
                  &(struct entry){"22", o->routing, o->offset_account, batch->credits_minor,
                                  order->id, "OFFSET", payment_type, last->serial + 1},
                  batch);
}

static size_t put_batch(struct tl_buf *out, const struct tl_order *order, size_t from,
                        unsigned number, struct controls *file)
{
    const struct tl_originator *o = &order->originator;
    const struct tl_debit *first = &order->item[from].debit;
    const bool balanced = o->offset_account[0] != '\0';
    const char *service = balanced ? "200" : "225";
    struct controls batch = {0};
    const size_t to = tl_order_batch(order, from, &batch.debits_minor);

    batch.credits_minor = balanced ? batch.debits_minor : 0;
    tl_order_print(out, "5%s%-16.16s%-20.20s%-10.10s%.3s%-10.10s%6s", service, o->name,
                   first->batch, o->company_id, first->type,
                   first->retry > 0 ? "RETRY PYMT" : o->description, "");
    put_day(out, (int32_t)first->settle_on);
    tl_order_print(out, "   1%.8s%07u\r\n", o->routing, number);
    put_entries(out, order, from, to, &batch);
    tl_order_print(
        out, "8%s%06" PRId64 "%010" PRId64 "%012" PRId64 "%012" PRId64 "%-10.10s%25s%.8s%07u\r\n",
        service, batch.entries, batch.hash % HASH_WRAP, batch.debits_minor, batch.credits_minor,
        o->company_id, "", o->routing, number);
    file->entries += batch.entries;
    file->hash += batch.hash;
    file->debits_minor += batch.debits_minor;
    file->credits_minor += batch.credits_minor;
    return to;
}

void tl_order_nacha(struct tl_buf *out, const struct tl_order *order)
{
    struct controls file = {0};
    char nines[LINE_BYTES - 1u] = "";
    unsigned batches = 0;

    put_header(out, order);
    for (size_t at = 0; at < order->count;)
        at = put_batch(out, order, at, ++batches, &file);
    tl_order_print(out, "9%06u%06zu%08" PRId64 "%010" PRId64 "%012" PRId64 "%012" PRId64 "%39s\r\n",
                   batches, out->len / LINE_BYTES / 10u + 1u, file.entries, file.hash % HASH_WRAP,
                   file.debits_minor, file.credits_minor, "");
    TL_CHECK(out->len % LINE_BYTES == 0);
    (void)memset(nines, '9', sizeof nines - 1u);
    while (!out->full && out->len / LINE_BYTES % 10u != 0)
        tl_order_print(out, "%s\r\n", nines);
}
