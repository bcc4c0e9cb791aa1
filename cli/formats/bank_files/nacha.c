/* NACHA files: returns, notices of change, incoming credits as advice, and debits that were meant
 * for the bank.  Positions count from 1, as in Nacha's own tables. */
#include "reading.h"

#include "tl/codec.h"

#include "base/currency.h"

#include <inttypes.h>
#include <stdlib.h>

#define RECORD_WIDTH 94u
#define HASH_MODULUS INT64_C(10000000000)

struct control {
    int64_t records; /* entries and addenda */
    int64_t hash;
    int64_t debits_minor;
    int64_t credits_minor;
};

struct nacha {
    struct tl_bank_reading *r;
    struct tl_bytes record;
    size_t start[RECORD_WIDTH + 1u]; /* of each character */
    bool in_file;
    bool in_batch;
    bool has_entry; /* it waits for its addenda */
    int32_t created_on;
    int32_t effective_on;
    int32_t settled_on;
    const char *class_code;
    const char *company;
    const char *description;
    bool is_advice;
    const char *batch_number;
    int64_t batches;
    struct control file;
    struct control batch;
    struct tl_bank_line line;
};

bool tl_nacha_is(struct tl_bytes head)
{
    struct tl_bytes line;

    head = tl_bank_trim(head);
    line = tl_bank_next_line(&head);
    if (tl_bank_begins(line, "1"))
        return tl_bank_digits(line) >= 3 && tl_bank_digits(tl_bank_part(line, 23, 6)) == 6 &&
               tl_bank_begins(tl_bank_from(line, 34), "094");
    return tl_bank_begins(line, "52") && tl_bank_digits(line) >= 4 && line.len >= RECORD_WIDTH &&
           tl_bank_digits(tl_bank_part(line, 79, 15)) == 15;
}

/* ---- records and fields ---- */

/* Banks count an accented letter as one position, or as its bytes.  A short record has lost its
 * trailing blanks. */
static void record_take(struct nacha *n, struct tl_bytes *line, bool by_bytes)
{
    size_t at = 0;

    for (size_t i = 0; i < RECORD_WIDTH; i++) {
        n->start[i] = at;
        at += at < line->len;
        while (!by_bytes && at < line->len && (line->ptr[at] & 0xc0) == 0x80)
            at++;
    }
    n->start[RECORD_WIDTH] = at;
    n->record = tl_bank_part(*line, 0, at);
    *line = tl_bank_from(*line, at);
}

static struct tl_bytes at(const struct nacha *n, size_t first, size_t last)
{
    return tl_bank_part(n->record, n->start[first - 1u], n->start[last] - n->start[first - 1u]);
}

static const char *text_at(const struct nacha *n, size_t first, size_t last)
{
    return tl_bank_text(n->r, at(n, first, last));
}

static int64_t number_at(const struct nacha *n, size_t first, size_t last, const char *what)
{
    const struct tl_bytes text = at(n, first, last);
    const int64_t number = text.len == last - first + 1u ? tl_bank_number(text) : -1;

    if (number < 0)
        tl_bank_refuse(n->r, "the %s in positions %zu to %zu is \"%s\", not %zu digits", what,
                       first, last, tl_bank_quoted(n->r, text), last - first + 1u);
    return number < 0 ? 0 : number;
}

/* ---- entries ---- */

/* The entry names the receiver, and its batch the payer. */
static void advice_end(struct nacha *n)
{
    struct tl_bank_line advice = n->line;

    advice.payer = n->company;
    advice.text = n->description;
    advice.payer_account = advice.batch_ref = "";
    tl_x12_addenda(n->r, tl_bank_from(tl_bytes_str(n->line.text), strlen(n->description)), &advice);
    tl_bank_advice_add(n->r, advice);
}

/* A return's effective date is that of the debit, so it is the last choice. */
static void entry_end(struct nacha *n)
{
    struct tl_bank_line *line = &n->line;

    if (!n->has_entry)
        return;
    n->has_entry = false;
    line->booked_on = line->kind == TL_LINE_ORDER ? n->effective_on : n->settled_on;
    if (line->booked_on == TL_DATE_NONE)
        line->booked_on = n->created_on != TL_DATE_NONE ? n->created_on : n->effective_on;
    if (line->kind == TL_LINE_RETURN && line->code[0] == '\0')
        line->doubt = "it is a return without its reason and original trace number";
    if (line->kind == TL_LINE_CHANGE && line->amount_minor != 0)
        tl_bank_refuse(n->r, "the notice of change above has an amount");
    line->text = tl_bank_joined(n->r);
    if (n->is_advice && line->kind == TL_LINE_ORDER)
        advice_end(n);
    else
        tl_bank_line_add(n->r, *line);
}

static void entry_read(struct nacha *n)
{
    struct tl_bank_line *line = &n->line;
    const int64_t kind = number_at(n, 2, 3, "transaction code") % 10;
    const int64_t amount = number_at(n, 30, 39, "amount");
    const bool foreign = strcmp(n->class_code, "IAT") == 0;

    *line = tl_bank_line_blank(n->r);
    line->kind = kind == 1 || kind == 6 ? TL_LINE_RETURN : TL_LINE_ORDER;
    line->method = kind >= 5 ? TL_PAY_DIRECT_DEBIT : TL_PAY_TRANSFER;
    line->amount_minor = kind >= 5 ? -amount : amount;
    line->bank_ref = text_at(n, 80, 94);
    line->trace = line->kind == TL_LINE_ORDER ? line->bank_ref : "";
    line->batch_ref = line->kind == TL_LINE_ORDER ? n->batch_number : "";
    line->payer_account = tl_bank_account(n->r, foreign ? at(n, 40, 74) : at(n, 13, 29));
    if (!foreign) {
        line->our_ref = text_at(n, 40, 54);
        line->payer = strcmp(n->class_code, "CTX") == 0 ? text_at(n, 59, 74) : text_at(n, 55, 76);
    }
    if (tl_bank_among(n->class_code, "ARC|BOC|RCK"))
        line->check = line->our_ref;
    tl_bank_join(n->r, n->description);
    tl_bank_join(n->r, "");
    /* Codes 24 and 34 move no money, and exist only to carry addenda. */
    n->is_advice =
        amount > 0 ? kind == 2 : (kind == 2 || kind == 4) && strcmp(n->class_code, "CTX") == 0;
    n->has_entry = true;
    n->batch.records++;
    n->batch.hash = (n->batch.hash + number_at(n, 4, 11, "routing number")) % HASH_MODULUS;
    tl_bank_sum(n->r, kind >= 5 ? &n->batch.debits_minor : &n->batch.credits_minor, amount);
}

static void addenda_read(struct nacha *n)
{
    struct tl_bank_line *line = &n->line;
    const int64_t type = tl_bank_number(at(n, 2, 3));
    const int64_t reason = tl_bank_number(at(n, 5, 6));

    n->batch.records++;
    if (type == 98 || type == 99) {
        line->kind = type == 98 ? TL_LINE_CHANGE : TL_LINE_RETURN;
        line->code = text_at(n, 4, 6);
        line->trace = text_at(n, 7, 21);
        line->batch_ref = "";
    }
    if (type == 98) {
        const struct tl_bytes data =
            tl_trimmed(at(n, 36, strcmp(n->class_code, "IAT") == 0 ? 70 : 64), "", " ");

        /* Its parts are told by their positions, so the blanks stay. */
        line->corrected = tl_bank_characters(data) == data.len && tl_utf8_ok(data)
                              ? tl_texts_copy(&n->r->texts, (const char *)data.ptr, data.len)
                              : tl_bank_text(n->r, data);
    } else if (type == 99 && reason >= 61 && reason <= 77) {
        line->doubt = "the banks dispute an earlier return";
    } else if (type == 99) {
        tl_bank_join(n->r, text_at(n, 36, 79));
    } else if (type == 5) { /* the text breaks anywhere, also inside an amount */
        tl_bank_glue(n->r, at(n, 4, 83));
    } else if (type == 10) {
        line->payer = text_at(n, 47, 81);
    } else if (type == 15) {
        line->our_ref = text_at(n, 4, 18);
    }
}

/* ---- batches and the file ---- */

/* The settlement date is a day of the year. */
static int32_t settlement_day(int32_t near, int64_t day_of_year)
{
    int32_t best = TL_DATE_NONE;

    for (int32_t i = -1; i <= 1 && near != TL_DATE_NONE && day_of_year >= 1 && day_of_year <= 366;
         i++) {
        const int32_t day =
            tl_date_of(tl_date_to_civil(near).year + i, 1, 1) + (int32_t)day_of_year - 1;

        if (best == TL_DATE_NONE || abs(day - near) < abs(best - near))
            best = day;
    }
    return best;
}

/* The file names no account of ours; the company identification stands for it. */
static void batch_open(struct nacha *n)
{
    struct tl_bank_reading *r = n->r;
    const char *company = tl_bank_account(r, at(n, 41, 50));

    if (r->file->statements == 0 || strcmp(tl_bank_statement_last(r)->account, company) != 0) {
        if (r->file->statements > 0)
            tl_bank_statement_close(r);
        tl_bank_statement_open(r)->account = company;
        tl_bank_statement_last(r)->currency = TL_USD;
    }
    n->in_batch = true;
    n->batch = (struct control){0};
    n->class_code = text_at(n, 51, 53);
    n->company = text_at(n, 5, 20);
    n->description = text_at(n, 54, 63);
    n->batch_number = text_at(n, 88, 94);
    n->effective_on = tl_bank_day(at(n, 70, 75));
    n->settled_on = settlement_day(n->created_on != TL_DATE_NONE ? n->created_on : n->effective_on,
                                   tl_bank_number(at(n, 76, 78)));
    if (strcmp(n->class_code, "ADV") == 0)
        tl_bank_refuse(r, "the batch holds accounting advices between banks (ADV), not payments");
}

static void control_check(struct nacha *n, size_t first, size_t last, const char *what,
                          int64_t found)
{
    const int64_t stated = number_at(n, first, last, what);

    tl_bank_checked(&n->r->file->controls, stated == found);
    if (stated != found)
        tl_bank_refuse(n->r,
                       "the %s's control record has %" PRId64
                       " as its %s, but the records give %" PRId64
                       "; the file was changed or damaged, so get it again",
                       n->in_batch ? "batch" : "file", stated, what, found);
}

/* Batch and file have the same four figures; the file's count is two digits wider. */
static void controls_check(struct nacha *n, const struct control *control, size_t first,
                           size_t hash)
{
    control_check(n, first, hash - 1u, "count of entries and addenda", control->records);
    control_check(n, hash, hash + 9u, "entry hash", control->hash);
    control_check(n, hash + 10u, hash + 21u, "debit total", control->debits_minor);
    control_check(n, hash + 22u, hash + 33u, "credit total", control->credits_minor);
}

static void batch_close(struct nacha *n)
{
    controls_check(n, &n->batch, 5, 11);
    n->in_batch = false;
    n->batches++;
    n->file.records += n->batch.records;
    n->file.hash = (n->file.hash + n->batch.hash) % HASH_MODULUS;
    tl_bank_sum(n->r, &n->file.debits_minor, n->batch.debits_minor);
    tl_bank_sum(n->r, &n->file.credits_minor, n->batch.credits_minor);
}

static void file_close(struct nacha *n)
{
    control_check(n, 2, 7, "count of batches", n->batches);
    controls_check(n, &n->file, 14, 22);
    n->in_file = false;
    n->batches = 0;
    n->file = (struct control){0};
}

static void record_read(struct nacha *n)
{
    const uint8_t type = n->record.ptr[0];

    if (type != '7')
        entry_end(n);
    if (type == '1' && !n->in_file && !n->in_batch) {
        *n = (struct nacha){.r = n->r, .in_file = true, .created_on = tl_bank_day(at(n, 24, 29))};
    } else if (type == '5' && !n->in_batch) {
        batch_open(n);
    } else if (type == '6' && n->in_batch) {
        entry_read(n);
    } else if (type == '7' && n->has_entry) {
        addenda_read(n);
    } else if (type == '8' && n->in_batch) {
        batch_close(n);
    } else if (type == '9' && !n->in_batch) {
        if (tl_trimmed(n->record, "9", " ").len > 0)
            file_close(n);
    } else if (tl_is_one_of(type, "156789")) {
        tl_bank_refuse(n->r, "record %c is out of place, so a record before it is missing", type);
    } else {
        tl_bank_refuse(n->r, "this is not a NACHA record");
    }
}

void tl_nacha_read(struct tl_bank_reading *r, struct tl_bytes text)
{
    struct nacha n = {.r = r, .created_on = TL_DATE_NONE};

    while (text.len > 0 && r->status == TL_OK) {
        struct tl_bytes line = tl_bank_next_line(&text);
        const bool by_bytes =
            line.len % RECORD_WIDTH == 0 && tl_bank_characters(line) % RECORD_WIDTH != 0;

        r->at++;
        for (line = tl_bank_trim(line); line.len > 0 && r->status == TL_OK;) {
            record_take(&n, &line, by_bytes);
            record_read(&n);
        }
    }
    if (n.in_file || n.in_batch)
        tl_bank_refuse(r,
                       "the file ends without its control record, so it is cut off; get it again");
    if (r->file->statements == 0) {
        tl_bank_statement_open(r)->currency = TL_USD;
        tl_bank_statement_last(r)->to_on = n.created_on;
    }
    tl_bank_statement_close(r);
}
