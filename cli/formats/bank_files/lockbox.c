/* BAI lockbox files, which list the checks of a deposit.  Each bank has its own positions. */
#include "reading.h"

#include <inttypes.h>

#define REPEATS 8u

enum field {
    LOCKBOX,
    DATE,
    DATE_MDY, /* record 5 */
    BATCH,
    ITEM,
    AMOUNT,
    CHECK,
    PAYER,
    CHECK_MEMO, /* 6; ITEM also in 4 */
    MEMO,
    INVOICE,
    INVOICE_AMOUNT, /* 4 */
    BATCH_COUNT,
    BATCH_TOTAL, /* 7 */
    LOCKBOX_COUNT,
    LOCKBOX_TOTAL, /* 8 */
    RECORDS,       /* 9 */
    FIELDS
};
static const char *const keys[FIELDS] = {
    "lockbox",     "date",        "date_mdy",      "batch",         "item",    "amount",
    "check",       "payer",       "check_memo",    "memo",          "invoice", "invoice_amount",
    "batch_count", "batch_total", "lockbox_count", "lockbox_total", "records"};
static const char usual[] =
    "lockbox = 8-14\ndate = 15-20\nbatch = 2-4\nitem = 2-7\namount = 8-17\ncheck = 37-46\n"
    "payer = 53-82\nmemo = 12-41\nbatch_count = 21-23\nbatch_total = 24-33\n"
    "lockbox_count = 21-24\nlockbox_total = 25-34\nrecords = 2-7\n";

struct span {
    size_t from; /* counts from 0 */
    size_t len;
};

struct sum {
    int64_t checks;
    int64_t minor;
};

struct lockbox {
    struct tl_bank_reading *r;
    struct span span[FIELDS][REPEATS];
    struct tl_bytes record;
    struct tl_bytes item; /* of the check that waits for its further records */
    bool has_check;
    bool ended;
    struct tl_bank_line deposit; /* it has a day between records 5 and 8 */
    struct tl_bank_line check;
    struct sum batch;
    struct sum box;
    int64_t records;
};

bool tl_lockbox_is(struct tl_bytes head)
{
    struct tl_bytes first;

    head = tl_bank_trim(head);
    first = tl_bank_next_line(&head);
    for (size_t i = 0; i < first.len; i++)
        if (tl_is_one_of(first.ptr[i], ",;|\t"))
            return false;
    return first.len >= 20 && first.ptr[0] == '1' && tl_bank_digits(first) >= 3 && head.len > 0 &&
           tl_is_one_of(head.ptr[0], "25");
}

/* ---- the layout ---- */

static bool spans_read(struct span span[REPEATS], struct tl_bytes text)
{
    (void)memset(span, 0, REPEATS * sizeof *span);
    if (tl_bytes_eq(text, tl_bytes_str("none")))
        return true;
    for (size_t i = 0; i < REPEATS && text.len > 0; i++) {
        const struct tl_bytes word = tl_bank_part(text, 0, tl_bank_find(text, " "));
        const int64_t from = tl_bank_number(tl_bank_part(word, 0, tl_bank_find(word, "-")));
        const int64_t to = tl_bank_number(tl_bank_from(word, tl_bank_find(word, "-") + 1u));

        if (from < 2 || to < from || to > 9999)
            return false;
        span[i] = (struct span){(size_t)from - 1u, (size_t)(to - from + 1)};
        text = tl_bank_trim(tl_bank_from(text, word.len));
    }
    return text.len == 0 && span[0].len > 0;
}

static void layout_read(struct lockbox *l, struct tl_bytes text)
{
    while (text.len > 0) {
        const struct tl_bytes whole = tl_bank_next_line(&text);
        const struct tl_bytes line = tl_bank_trim(tl_bank_part(whole, 0, tl_bank_find(whole, "#")));
        const size_t sign = tl_bank_find(line, "=");
        size_t field = 0;

        while (field < FIELDS &&
               !tl_bytes_eq(tl_bank_trim(tl_bank_part(line, 0, sign)), tl_bytes_str(keys[field])))
            field++;
        if (line.len > 0 &&
            (field == FIELDS ||
             !spans_read(l->span[field], tl_bank_trim(tl_bank_from(line, sign + 1u)))))
            tl_bank_refuse(
                l->r, "the layout's line \"%s\" is no known key with positions, like amount = 8-17",
                tl_bank_quoted(l->r, line));
    }
}

/* ---- fields ---- */

static struct tl_bytes part(const struct lockbox *l, enum field field, size_t repeat)
{
    return tl_bank_trim(
        tl_bank_part(l->record, l->span[field][repeat].from, l->span[field][repeat].len));
}

static const char *without_zeros(const struct lockbox *l, enum field field)
{
    return tl_bank_text(l->r, tl_trimmed(part(l, field, 0), "0", ""));
}

/* Only what is paid on an invoice has a sign, which may stand behind it. */
static int64_t number_of(const struct lockbox *l, enum field field, size_t repeat)
{
    const struct tl_bytes text = part(l, field, repeat);
    const struct tl_bytes digits = field == INVOICE_AMOUNT ? tl_trimmed(text, "-", "-") : text;
    const int64_t number = tl_bank_number(digits);

    if (number >= 0 && number <= TL_BANK_AMOUNT_MAX)
        return digits.len < text.len ? -number : number;
    tl_bank_refuse(l->r, "its %s is \"%s\", which is no number; your bank may need a layout file",
                   keys[field], tl_bank_quoted(l->r, text));
    return 0;
}

static void control_check(const struct lockbox *l, enum field field, int64_t found)
{
    const int64_t stated = l->span[field][0].len > 0 ? number_of(l, field, 0) : found;

    tl_bank_checked(&l->r->file->controls, stated == found);
    if (stated != found)
        tl_bank_refuse(l->r,
                       "its %s is %" PRId64 ", but the records give %" PRId64
                       "; get the file again, unless your bank needs a layout file",
                       keys[field], stated, found);
}

/* ---- records ---- */

static void deposit_open(struct lockbox *l)
{
    const int64_t mdy = tl_bank_number(part(l, DATE_MDY, 0));
    const char *name = without_zeros(l, LOCKBOX);

    l->deposit.batch_ref = name[0] != '\0' ? name : "0";
    l->deposit.booked_on = mdy >= 0 ? tl_date_of(2000 + mdy % 100, mdy / 10000, mdy / 100 % 100)
                                    : tl_bank_day(part(l, DATE, 0));
    if (l->deposit.booked_on == TL_DATE_NONE)
        tl_bank_refuse(
            l->r, "the deposit has no date that can be read; your bank may need a layout file");
}

static void memos_join(const struct lockbox *l, enum field field)
{
    for (size_t i = 0; i < REPEATS; i++)
        tl_bank_join(l->r, tl_bank_text(l->r, part(l, field, i)));
}

static void check_open(struct lockbox *l)
{
    l->check = l->deposit;
    l->check.line = l->r->at;
    l->check.detail = (uint32_t)number_of(l, BATCH, 0);
    l->check.amount_minor = number_of(l, AMOUNT, 0);
    l->check.check = without_zeros(l, CHECK);
    l->check.payer = tl_bank_text(l->r, part(l, PAYER, 0));
    l->item = part(l, ITEM, 0);
    l->has_check = true;
    memos_join(l, CHECK_MEMO);
    l->batch.checks++;
    l->box.checks++;
    tl_bank_sum(l->r, &l->batch.minor, l->check.amount_minor);
    tl_bank_sum(l->r, &l->box.minor, l->check.amount_minor);
}

/* Unused places are blank, or filled with zeros. */
static void overflow_read(struct lockbox *l)
{
    if (!tl_bytes_eq(l->item, part(l, ITEM, 0)))
        tl_bank_refuse(l->r, "the record is of another check than the one before it");
    if (l->span[INVOICE][0].len == 0)
        memos_join(l, MEMO);
    for (size_t i = 0; i < REPEATS; i++) {
        struct tl_stated line = {.number = part(l, INVOICE, i)};

        line.paid_minor = part(l, INVOICE_AMOUNT, i).len > 0 ? number_of(l, INVOICE_AMOUNT, i) : 0;
        line.has_amount = line.paid_minor != 0;
        if (line.has_amount || tl_trimmed(line.number, "0", "").len > 0)
            tl_stated_put(l->r, line, l->check.currency);
    }
}

static void sum_close(const struct lockbox *l, struct sum *sum, enum field count)
{
    control_check(l, count, sum->checks);
    control_check(l, count + 1u, sum->minor);
    *sum = (struct sum){0};
}

static void record_read(struct lockbox *l)
{
    const uint8_t type = l->record.ptr[0];
    const bool in_deposit = l->deposit.booked_on != TL_DATE_NONE;

    l->records = l->ended ? 1 : l->records + 1;
    l->ended = type == '9';
    if (l->has_check && type != '4') {
        l->check.text = tl_bank_joined(l->r);
        tl_bank_advice_add(l->r, l->check);
        l->has_check = false;
    }
    if (type == '5' && l->batch.checks == 0) {
        deposit_open(l);
    } else if (type == '6' && in_deposit) {
        check_open(l);
    } else if (type == '4' && l->has_check) {
        overflow_read(l);
    } else if (type == '7' && in_deposit) {
        sum_close(l, &l->batch, BATCH_COUNT);
    } else if (type == '8' && in_deposit && l->batch.checks == 0) {
        sum_close(l, &l->box, LOCKBOX_COUNT);
        l->deposit.booked_on = TL_DATE_NONE;
    } else if (type == '9' && !in_deposit) {
        control_check(l, RECORDS, l->records);
    } else if (in_deposit || !tl_is_one_of(type, "12")) {
        tl_bank_refuse(l->r, "this is no lockbox record, or a record before it is missing");
    }
}

void tl_lockbox_read(struct tl_bank_reading *r, struct tl_bytes text)
{
    struct lockbox l = {.r = r};

    (void)tl_bank_statement_open(r);
    l.deposit = tl_bank_line_blank(r);
    l.deposit.currency = r->request->currency != 0 ? r->request->currency : TL_USD;
    l.deposit.method = TL_PAY_CHECK;
    layout_read(&l, tl_bytes_str(usual));
    if (r->request->layout != NULL)
        layout_read(&l, tl_bytes_str(r->request->layout));
    while (text.len > 0 && r->status == TL_OK) {
        l.record = tl_trimmed(tl_bank_next_line(&text), "", " \x1a");
        r->at++;
        if (l.record.len > 0)
            record_read(&l);
    }
    if (!l.ended)
        tl_bank_refuse(r, "the file ends without its last record, so it is cut off; get it again");
}
