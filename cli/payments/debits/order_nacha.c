/* Writes debits as a NACHA file: records of 94 characters, in blocks of ten. */
#include "private.h"

#include "tl/check.h"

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

struct writer {
    struct tl_buf *out;
    const struct tl_order *order;
    struct controls file;
    unsigned batches;
};

/* Items of one type and day: their debits, their offset, or both. */
struct batch {
    size_t from;
    size_t to;
    const char *type;
    const char *description;
    int64_t debits_minor;
    int64_t credits_minor;
};

/* The transaction code of a debit, or of its prenote. */
static const char *code_of(const struct tl_order_item *item)
{
    static const char *const codes[2][2] = {{"27", "28"}, {"37", "38"}};

    return codes[strcmp(item->account.kind, "SAVINGS") == 0][item->debit.amount_minor == 0];
}

static void put_entries(const struct writer *w, const struct batch *b, struct controls *batch)
{
    const struct tl_order *order = w->order;
    const struct tl_originator *o = &order->originator;
    const struct tl_debit *last = &order->item[b->to - 1u].debit;
    const char *payment_type = strcmp(b->type, "WEB") == 0 ? "R" : ""; /* recurring */

    for (const struct tl_order_item *item = order->item + b->from;
         item < order->item + b->to && (b->debits_minor > 0 || b->credits_minor == 0); item++)
        put_entry(w->out, o,
                  &(struct entry){code_of(item), item->account.routing, item->account.number,
                                  item->debit.amount_minor, item->debit.id, item->account.holder,
                                  payment_type, item->debit.serial},
                  batch);
    if (b->credits_minor > 0)
        put_entry(w->out, o,
                  &(struct entry){"22", o->routing, o->offset_account, b->credits_minor, order->id,
                                  "OFFSET", payment_type, last->serial + 1},
                  batch);
}

static void put_batch(struct writer *w, const struct batch *b)
{
    const struct tl_originator *o = &w->order->originator;
    const struct tl_debit *first = &w->order->item[b->from].debit;
    const char *service = b->credits_minor == 0 ? "225" : b->debits_minor == 0 ? "220" : "200";
    const unsigned number = ++w->batches;
    struct controls batch = {0};

    tl_order_print(w->out, "5%s%-16.16s%-20.20s%-10.10s%.3s%-10.10s%6s", service, o->name,
                   first->batch, o->company_id, b->type, b->description, "");
    put_day(w->out, (int32_t)first->settle_on);
    tl_order_print(w->out, "   1%.8s%07u\r\n", o->routing, number);
    put_entries(w, b, &batch);
    tl_order_print(w->out,
                   "8%s%06" PRId64 "%010" PRId64 "%012" PRId64 "%012" PRId64
                   "%-10.10s%25s%.8s%07u\r\n",
                   service, batch.entries, batch.hash % HASH_WRAP, b->debits_minor,
                   b->credits_minor, o->company_id, "", o->routing, number);
    w->file.entries += batch.entries;
    w->file.hash += batch.hash;
    w->file.debits_minor += b->debits_minor;
    w->file.credits_minor += b->credits_minor;
}

/* A TEL batch may have no credit, so its offset follows in a batch of its own. */
static size_t put_debits(struct writer *w, size_t from)
{
    const struct tl_originator *o = &w->order->originator;
    const struct tl_debit *first = &w->order->item[from].debit;
    const bool balanced = o->offset_account[0] != '\0';
    const bool apart = strcmp(first->type, "TEL") == 0;
    struct batch b = {.from = from,
                      .type = first->type,
                      .description = first->retry > 0 ? "RETRY PYMT" : o->description};

    b.to = tl_order_batch(w->order, from, &b.debits_minor);
    b.credits_minor = balanced && !apart ? b.debits_minor : 0;
    put_batch(w, &b);
    if (balanced && apart)
        put_batch(w, &(struct batch){from, b.to, "CCD", o->description, 0, b.debits_minor});
    return b.to;
}

void tl_order_nacha(struct tl_buf *out, const struct tl_order *order)
{
    struct writer w = {.out = out, .order = order};
    char nines[LINE_BYTES - 1u] = "";

    put_header(out, order);
    for (size_t at = 0; at < order->count;)
        at = put_debits(&w, at);
    tl_order_print(out, "9%06u%06zu%08" PRId64 "%010" PRId64 "%012" PRId64 "%012" PRId64 "%39s\r\n",
                   w.batches, out->len / LINE_BYTES / 10u + 1u, w.file.entries,
                   w.file.hash % HASH_WRAP, w.file.debits_minor, w.file.credits_minor, "");
    TL_CHECK(out->len % LINE_BYTES == 0);
    (void)memset(nines, '9', sizeof nines - 1u);
    while (!out->full && out->len / LINE_BYTES % 10u != 0)
        tl_order_print(out, "%s\r\n", nines);
}
