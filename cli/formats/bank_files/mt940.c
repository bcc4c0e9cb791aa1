/* SWIFT MT940 statements and MT942 interim reports, with or without their message blocks. */
#include "reading.h"

#include "base/money_text.h"

#include <inttypes.h>
#include <stdlib.h>

#define TAGS "20|21|25|25P|28|28C|28D|13|13D|34F|60|60F|60M|61|86|62|62F|62M|64|65|90C|90D|NS"

struct mt940 {
    struct tl_bank_reading *r;
    const char *account; /* of the last field 25 */
    bool open;           /* a statement is being read */
    bool interim;        /* it is an MT942, which has no balances */
    bool has_totals;
    bool continued; /* the last statement closed with 62M */
    int64_t count[2];
    int64_t sum_minor[2]; /* debits, credits */
    bool has_entry;       /* field 61, which waits for its 86 */
    bool expected;        /* it is only announced */
    struct tl_bank_line line;
    struct tl_bytes extra; /* its second line */
    struct tl_bytes details;
};

/* Gives the length of ":61:", or 0. */
static size_t tag_of(struct tl_bytes line, char tag[4])
{
    const struct tl_bytes head = tl_bank_part(line, 1, 4);
    const size_t len = tl_bank_find(head, ":");
    char found[4] = "";

    if (!tl_bank_begins(line, ":") || len == head.len ||
        !tl_bank_among(memcpy(found, head.ptr, len), TAGS))
        return 0;
    (void)memcpy(tag, found, sizeof found);
    return len + 2u;
}

static struct tl_bytes without_blocks(struct tl_bytes line)
{
    line = tl_trimmed(line, " \t\1\2\3", "");
    if (line.len > 0 && tl_is_one_of(line.ptr[0], "{-") && tl_bank_find(line, "{4::") < line.len)
        return tl_bank_from(line, tl_bank_find(line, "{4::") + 3u);
    return line;
}

bool tl_mt940_is(struct tl_bytes head)
{
    char tag[4];

    for (size_t lines = 0; head.len > 0 && lines < 20;) {
        const struct tl_bytes line = without_blocks(tl_bank_next_line(&head));

        if (tag_of(line, tag) > 0 && tl_bank_among(tag, "20|25"))
            return true;
        lines += line.len > 0;
    }
    return false;
}

/* ---- values ---- */

/* Interest is valued on February 30. */
static int32_t day_within_month(int64_t year, int64_t month, int64_t day)
{
    while (day > 28 && day <= 31 && tl_date_of(year, month, day) == TL_DATE_NONE)
        day--;
    return tl_date_of(year, month, day);
}

static int32_t day_take(struct tl_bytes *rest)
{
    const int64_t number = rest->len >= 6 ? tl_bank_number(tl_bank_part(*rest, 0, 6)) : -1;
    const int64_t year = number / 10000;

    *rest = tl_bank_from(*rest, 6);
    return day_within_month(year + (year < 80 ? 2000 : 1900), number / 100 % 100, number % 100);
}

/* The booking day has no year: it is the one nearest to the value day. */
static int32_t booking_day(int32_t value_on, int64_t month_day)
{
    const int32_t year = tl_date_to_civil(value_on).year;
    int32_t best = TL_DATE_NONE;

    for (int32_t y = year - 1; y <= year + 1; y++) {
        const int32_t day = day_within_month(y, month_day / 100, month_day % 100);

        if (day != TL_DATE_NONE &&
            (best == TL_DATE_NONE || abs(day - value_on) < abs(best - value_on)))
            best = day;
    }
    return best;
}

static int64_t amount_take(struct tl_bank_reading *r, struct tl_bytes *rest, uint32_t currency)
{
    const struct tl_bytes behind = tl_trimmed(*rest, "0123456789,.", "");
    const struct tl_bytes text = tl_bank_part(*rest, 0, rest->len - behind.len);
    const size_t point = tl_bank_find(text, ".");
    /* A point for the comma is harmless unless it may be grouping thousands. */
    const bool by_point = point < text.len && text.len - point <= 3;

    *rest = tl_trimmed(behind, " ", "");
    return tl_bank_amount(r, text, by_point ? '.' : ',', currency);
}

static int64_t balance_read(struct tl_bank_reading *r, struct tl_bytes field, int32_t *day)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(r);
    struct tl_bytes rest = tl_bank_from(field, 1);
    int64_t amount;

    *day = day_take(&rest);
    if (field.len < 8 || !tl_is_one_of(field.ptr[0], "CD")) {
        tl_bank_refuse(r, "\"%s\" is not a balance like C260131EUR1234,50",
                       tl_bank_quoted(r, field));
        return 0;
    }
    if (!tl_is_digit(rest.ptr[0])) {
        const uint32_t currency = tl_bank_currency(r, tl_bank_part(rest, 0, 3));

        if (statement->currency != 0 && currency != statement->currency)
            tl_bank_refuse(r, "the statement closes in another currency than it opens");
        statement->currency = currency;
        rest = tl_trimmed(tl_bank_from(rest, 3), " ", "");
    }
    if (statement->currency == 0)
        statement->currency = tl_bank_currency_asked(r);
    amount = amount_take(r, &rest, statement->currency);
    return field.ptr[0] == 'D' ? -amount : amount;
}

/* ---- entries ---- */

static void type_read(struct tl_bank_line *line, struct tl_bytes type)
{
    if (tl_bank_begins(type, "RTI"))
        line->kind = TL_LINE_RETURN;
    if (tl_bank_begins(type, "TRF") || tl_bank_begins(type, "STO"))
        line->method = TL_PAY_TRANSFER;
    else if (tl_bank_begins(type, "DDT"))
        line->method = TL_PAY_DIRECT_DEBIT;
    else if (tl_bank_begins(type, "CHK") || tl_bank_begins(type, "LBX"))
        line->method = TL_PAY_CHECK;
}

/* RC takes a credit back and so is money out.  A letter behind the mark is of the currency. */
static void money_take(struct mt940 *m, struct tl_bytes *rest)
{
    const bool reversal = tl_bank_begins(*rest, "R");
    bool credit;
    int64_t amount;

    m->expected = tl_bank_begins(*rest, "E");
    *rest = tl_bank_from(*rest, reversal || m->expected);
    if (rest->len < 2 || !tl_is_one_of(rest->ptr[0], "CD")) {
        tl_bank_refuse(m->r, "the entry is marked neither C nor D");
        return;
    }
    credit = (rest->ptr[0] == 'C') != reversal;
    *rest = tl_trimmed(tl_bank_from(*rest, rest->ptr[1] >= 'A' && rest->ptr[1] <= 'Z' ? 2 : 1), " ",
                       "");
    amount = amount_take(m->r, rest, m->line.currency);
    m->line.amount_minor = credit ? amount : -amount;
    m->line.kind = reversal ? TL_LINE_RETURN : TL_LINE_MONEY;
    m->count[credit]++;
    tl_bank_sum(m->r, &m->sum_minor[credit], amount);
}

static void entry_read(struct mt940 *m, struct tl_bytes field)
{
    struct tl_bank_reading *r = m->r;
    struct tl_bank_line *line = &m->line;
    struct tl_bytes rest = tl_bank_next_line(&field);
    size_t slashes;

    if (rest.len <= 13 && tl_bank_digits(field) > 0) { /* broken before its amount */
        tl_bank_glue(r, rest);
        tl_bank_glue(r, tl_bank_next_line(&field));
        rest = tl_bytes_str(tl_bank_joined(r));
    }
    *line = tl_bank_line_blank(r);
    line->booked_on = line->value_on = day_take(&rest);
    if (line->value_on != TL_DATE_NONE && tl_bank_digits(rest) == 4) {
        if (!tl_bank_begins(rest, "0000"))
            line->booked_on = booking_day(line->value_on, tl_bank_number(tl_bank_part(rest, 0, 4)));
        rest = tl_bank_from(rest, 4);
    }
    if (line->booked_on == TL_DATE_NONE)
        tl_bank_refuse(r, "the entry has no booking date that can be read");
    rest = tl_trimmed(rest, " ", "");
    money_take(m, &rest);
    if (rest.len == 0 || rest.ptr[0] < 'A' || rest.ptr[0] > 'Z')
        tl_bank_refuse(r, "the entry's amount is not followed by its type, such as NTRF");
    type_read(line, tl_bank_part(rest, 1, 3));
    rest = tl_bank_from(rest, 4);
    slashes = tl_bank_find(rest, "//");
    line->our_ref = tl_bank_text(r, tl_bank_part(rest, 0, slashes));
    line->bank_ref = tl_bank_text(r, tl_bank_from(rest, slashes + 2u));
    if (line->method == TL_PAY_CHECK && tl_bank_number(tl_bytes_str(line->our_ref)) > 0)
        line->check = line->our_ref;
    m->extra = field;
    m->details = TL_BYTES_NONE;
    m->has_entry = true;
}

/* The amount behind a tag such as "/OCMT/", if it is in the entry's currency; else 0. */
static int64_t tagged_in(const struct mt940 *m, struct tl_bytes text, const char *tag)
{
    const struct tl_bytes at = tl_bank_from(text, tl_bank_find(text, tag) + strlen(tag));
    const struct tl_currency *currency = tl_currency_coded(tl_bank_part(at, 0, 3));
    struct tl_bytes number = tl_bank_from(at, 3);

    if (currency == NULL || currency->number != m->line.currency)
        return 0;
    number = tl_bank_trim(tl_bank_part(number, 0, tl_bank_find(number, "/")));
    number = tl_bank_part(number, 0, tl_bank_find(number, " "));
    return tl_mt940_stated(tl_trimmed(number, "", ","), currency->number);
}

static int64_t tagged(const struct mt940 *m, const char *tag)
{
    const int64_t amount = tagged_in(m, m->extra, tag);

    return amount != 0 ? amount : tagged_in(m, m->details, tag);
}

/* /OCMT/ is the amount before charges, and /CHGS/ the charges.  A payer can write them too, so a
 * person looks at a large fee. */
static void charges_read(struct mt940 *m)
{
    struct tl_bank_line *line = &m->line;

    line->original_minor = tagged(m, "/OCMT/");
    if (line->amount_minor <= 0)
        return;
    if (line->original_minor == 0)
        line->fee_minor = tagged(m, "/CHGS/");
    else if (line->original_minor > line->amount_minor)
        line->fee_minor = line->original_minor - line->amount_minor;
    if (line->fee_minor > tl_bank_line_gross(line) / 10)
        line->doubt = "its charges are more than a tenth of it";
}

static void entry_end(struct mt940 *m)
{
    struct tl_bank_reading *r = m->r;
    struct tl_bank_line *line = &m->line;
    const char *extra;
    const char *type;

    if (!m->has_entry || r->status != TL_OK)
        return;
    m->has_entry = false;
    extra = tl_bank_text(r, m->extra);
    charges_read(m);
    type = tl_mt940_details(r, line, m->details);
    if (tl_bank_is_iban(extra)) {
        line->payer_account = extra;
    } else if (extra[0] != '\0' && extra[0] != '/') {
        tl_bank_join(r, line->text);
        tl_bank_join(r, extra);
        line->text = tl_bank_joined(r);
    }
    tl_bank_meaning(r, line, type);
    line->has_balance = tl_bank_statement_last(r)->has_opening;
    line->balance_minor =
        tl_bank_statement_last(r)->opening_minor + r->sum_minor + line->amount_minor;
    if (m->expected)
        tl_bank_not_booked(r, line->currency);
    else
        tl_bank_line_add(r, *line);
}

/* ---- statements ---- */

/* An MT942 has no closing balance; its totals or the end of its message show that it is whole. */
static void statement_end(struct mt940 *m, bool marked)
{
    entry_end(m);
    if (m->open && m->interim && (marked || m->has_totals))
        tl_bank_statement_close(m->r);
    else if (m->open)
        tl_bank_refuse(m->r,
                       "the statement ends without its %s, so it is cut off; get the file again",
                       m->interim ? "totals" : "closing balance");
    m->open = false;
}

static void statement_begin(struct mt940 *m)
{
    statement_end(m, false);
    *m = (struct mt940){.r = m->r, .account = m->account, .open = true};
    tl_bank_statement_open(m->r)->account = m->account;
}

static void opening_read(struct mt940 *m, struct tl_bytes field)
{
    struct tl_bank_statement *statement;
    int32_t day;

    if (!m->open || tl_bank_statement_last(m->r)->has_opening || m->count[0] + m->count[1] > 0)
        statement_begin(m);
    statement = tl_bank_statement_last(m->r);
    statement->opening_minor = balance_read(m->r, field, &day);
    statement->has_opening = true;
    m->interim = false;
}

static void closing_read(struct mt940 *m, const char *tag, struct tl_bytes field)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(m->r);

    statement->closing_minor = balance_read(m->r, field, &statement->to_on);
    statement->has_closing = true;
    tl_bank_statement_close(m->r);
    m->open = false;
    m->continued = tag[2] == 'M';
}

static void total_check(struct mt940 *m, bool credit, struct tl_bytes field)
{
    struct tl_bank_reading *r = m->r;
    const size_t digits = tl_bank_digits(field);
    const uint32_t currency = tl_bank_currency(r, tl_bank_part(field, digits, 3));
    struct tl_bytes rest = tl_bank_from(field, digits + 3u);
    const bool agrees = amount_take(r, &rest, currency) == m->sum_minor[credit] &&
                        tl_bank_number(tl_bank_part(field, 0, digits)) == m->count[credit];

    m->has_totals = true;
    tl_bank_checked(&r->file->controls, agrees);
    if (!agrees)
        tl_bank_hold(r, "the report's total is \"%s\", but it has %" PRId64 " such entries of %s",
                     tl_bank_quoted(r, field), m->count[credit],
                     TL_MONEY(m->sum_minor[credit], currency, TL_MONEY_FULL));
}

static void account_read(struct mt940 *m, struct tl_bytes field)
{
    m->account = tl_bank_account(m->r, tl_bank_next_line(&field));
    if (!m->open || m->count[0] + m->count[1] > 0)
        statement_begin(m);
    tl_bank_statement_last(m->r)->account = m->account;
}

static void field_read(struct mt940 *m, const char *tag, struct tl_bytes field)
{
    if (tl_bank_among(tag, "86|NS")) {
        if (m->has_entry && m->details.len == 0)
            m->details = field;
        else if (m->has_entry)
            m->details.len = (size_t)(field.ptr + field.len - m->details.ptr);
        return;
    }
    entry_end(m);
    field = tl_bank_trim(field);
    if (strcmp(tag, "20") == 0) {
        m->account = "";
        statement_begin(m);
    } else if (tl_bank_among(tag, "25|25P")) {
        account_read(m, field);
    } else if (tl_bank_among(tag, "60|60F|60M")) {
        opening_read(m, field);
    } else if (!m->open) {
        if (tl_bank_among(tag, "61|62|62F|62M"))
            tl_bank_refuse(m->r, "field %s stands outside any statement", tag);
    } else if (strcmp(tag, "34F") == 0) {
        m->interim = !tl_bank_statement_last(m->r)->has_opening;
        tl_bank_statement_last(m->r)->currency = tl_bank_currency(m->r, tl_bank_part(field, 0, 3));
    } else if (strcmp(tag, "61") == 0) {
        entry_read(m, field);
    } else if (tl_bank_among(tag, "62|62F|62M")) {
        closing_read(m, tag, field);
    } else if (tl_bank_among(tag, "90C|90D")) {
        total_check(m, tag[2] == 'C', field);
    }
}

static bool ends_message(struct tl_bytes line)
{
    line = tl_bank_trim(line);
    return tl_bytes_eq(line, tl_bytes_str("-")) || tl_bank_begins(line, "-}") ||
           tl_bank_begins(line, "{1:");
}

/* A field runs to the next line that has a tag.  A dash alone may also be a line of a text. */
static struct tl_bytes field_take(struct tl_bytes first, struct tl_bytes *rest, size_t *lines)
{
    struct tl_bytes ahead = *rest;
    char tag[4];

    while (ahead.len > 0) {
        const struct tl_bytes line = tl_bank_next_line(&ahead);

        if (tag_of(without_blocks(line), tag) > 0 || ends_message(line))
            break;
        first.len = (size_t)(line.ptr + line.len - first.ptr);
        *rest = ahead;
        ++*lines;
    }
    return first;
}

void tl_mt940_read(struct tl_bank_reading *r, struct tl_bytes text)
{
    struct mt940 m = {.r = r, .account = ""};
    bool unended = false; /* a message has begun since the last statement */

    for (size_t lines = 0; text.len > 0 && r->status == TL_OK;) {
        const struct tl_bytes raw = tl_bank_next_line(&text);
        const struct tl_bytes line = without_blocks(raw);
        char tag[4];
        const size_t len = tag_of(line, tag);
        struct tl_bytes field;

        r->at = ++lines;
        if (ends_message(raw) && m.interim)
            statement_end(&m, true);
        unended = len == 0 &&
                  (unended || tl_bank_find(raw, "{1:") < raw.len || tl_bank_begins(line, ":"));
        field = len > 0 ? field_take(tl_bank_from(line, len), &text, &lines) : raw;
        if (tl_bank_text_fits(r, field.len) && len > 0)
            field_read(&m, tag, field);
    }
    statement_end(&m, false);
    if (unended)
        tl_bank_refuse(r, "the file is cut off at the start of a statement; get it again");
    if (m.continued)
        tl_bank_hold(r, "the last statement goes on in a page that the file lacks");
}
