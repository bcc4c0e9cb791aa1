/* Reads each date and amount both ways, and keeps the way that fits the whole file. */
#include "invoice_file.h"

#include "base/currency.h"
#include "base/date_read.h"
#include "base/decimal.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "intake/column.h"
#include "intake/table.h"
#include "mapping/headings.h"

/* A date's day or month comes first; an amount has a decimal point or comma. */
enum { WAYS = 2, BOTH_WAYS = 3, DECIMALS = 6, CLEAN_SIZE = 1024 };

/* What the file's dates, or its amounts, have shown so far. */
struct doubt {
    unsigned ways; /* a bit for each that fits them all */
    size_t line;   /* of the first cell that has two meanings */
};

struct draft {
    size_t line;
    size_t customer; /* its place in `texts` */
    uint32_t currency;
    int64_t value[TL_PAST_CUSTOMER][WAYS];
};

struct invoice_file_reader {
    struct tl_headings header;
    const struct tl_currency *currency; /* that the heading of the amounts names, or NULL */
    size_t cells;                       /* 0: the header is still to come */
    struct draft *draft;
    size_t drafts;
    size_t drafts_cap;
    char *texts;
    size_t texts_used;
    size_t texts_cap;
    struct doubt dates;
    struct doubt amounts;
    struct tl_why *why;
};

/* These two return a bit for each way in which the text can be read. */

static unsigned read_date(struct tl_bytes text, int64_t value[WAYS])
{
    const struct tl_date_readings date = tl_date_readings_of(text);

    value[0] = date.day_first;
    value[1] = date.month_first;
    return (value[0] >= 0 ? 1u : 0u) | (value[1] >= 0 ? 2u : 0u);
}

/* Programs that compute in floating point write 55.940000000000005. */
static struct tl_bytes without_dust(struct tl_bytes text, char point)
{
    size_t digits = 0;

    while (digits < text.len && text.ptr[text.len - 1 - digits] >= '0' &&
           text.ptr[text.len - 1 - digits] <= '9')
        digits++;
    if (digits > DECIMALS && digits < text.len && text.ptr[text.len - 1 - digits] == (uint8_t)point)
        text.len -= digits - DECIMALS;
    return text;
}

static unsigned read_amount(struct tl_bytes text, int64_t value[WAYS])
{
    unsigned ways = 0;

    for (unsigned way = 0; way < WAYS; way++) {
        const struct tl_decimal_style style = {
            .point = ".,"[way], .group = TL_GROUP_ANY, .exponent = DECIMALS};

        if (tl_decimal_parse(without_dust(text, style.point), &style, &value[way]) == TL_OK)
            ways |= 1u << way;
    }
    return ways;
}

static enum tl_status read_value(struct invoice_file_reader *r, enum tl_past_role column,
                                 struct tl_bytes text, struct draft *draft)
{
    static const char *const remedies[] = {
        "write a date such as 2026-03-31", "write a date such as 2026-03-31",
        "write a date such as 2026-03-31, or nothing while it is open",
        "write a number such as 1500.00"};
    struct doubt *doubt = column == TL_PAST_AMOUNT ? &r->amounts : &r->dates;
    int64_t *value = draft->value[column];
    unsigned ways;

    if (column == TL_PAST_PAID && text.len == 0) {
        value[0] = value[1] = TL_LEARN_NEVER;
        return TL_OK;
    }
    ways = column == TL_PAST_AMOUNT ? read_amount(text, value) : read_date(text, value);
    if (ways == 0)
        return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu: \"%s\" is %s: %s", draft->line,
                          tl_heading_key(TL_OF_PAST_INVOICES, column),
                          text.len == 0 ? "empty" : "not valid", remedies[column]);
    if ((doubt->ways &= ways) == 0)
        return tl_why_set(
            r->why, TL_ERR_ENCODING,
            "line %zu: \"%s\" has another %s than the values before it: write them all alike",
            draft->line, tl_heading_key(TL_OF_PAST_INVOICES, column),
            column == TL_PAST_AMOUNT ? "decimal mark" : "order of day and month");
    if (ways == BOTH_WAYS && value[0] != value[1] && doubt->line == 0)
        doubt->line = draft->line;
    return TL_OK;
}

static size_t keep_text(struct invoice_file_reader *r, struct tl_bytes text)
{
    const size_t at = r->texts_used;

    r->texts_used += text.len + 1;
    r->texts = tl_mem_grow(r->texts, &r->texts_cap, r->texts_used, 1);
    if (text.len > 0)
        (void)memcpy(r->texts + at, text.ptr, text.len);
    r->texts[at + text.len] = '\0';
    return at;
}

/* Some programs leave out the empty cells at the end of a row. */
static struct tl_bytes cell_of(const struct invoice_file_reader *r, const struct tl_csv_row *row,
                               enum tl_past_role column)
{
    const size_t place = r->header.of[column].column;

    return place < row->count ? row->field[place] : tl_bytes_str("");
}

static enum tl_status read_cell(struct invoice_file_reader *r, const struct tl_csv_row *row,
                                enum tl_past_role column, struct draft *draft)
{
    const struct tl_bytes cell = cell_of(r, row, column);
    const char *error = tl_cell_error(cell);
    uint8_t memory[CLEAN_SIZE];
    struct tl_buf clean = tl_buf(memory, sizeof memory);
    const struct tl_bytes text = tl_word_clean(&clean, cell);

    if (clean.full)
        error = "is too long";
    else if (column == TL_PAST_CUSTOMER && tl_cell_is_cut(text))
        error = "lost digits in a spreadsheet: format the column as text, and export it again";
    if (error != NULL)
        return tl_why_set(r->why, TL_ERR_ENCODING, "line %zu, column \"%s\": %s", row->line,
                          tl_heading_key(TL_OF_PAST_INVOICES, column), error);
    if (column != TL_PAST_CUSTOMER)
        return read_value(r, column, text, draft);
    draft->customer = keep_text(r, text);
    return TL_OK;
}

static size_t count_names(void *context, const struct tl_csv_row *row)
{
    const struct tl_headings header = tl_headings_read(TL_OF_PAST_INVOICES, row);

    (void)context;
    return header.roles - tl_headings_has(&header, TL_PAST_CURRENCY);
}

static enum tl_status read_header(struct invoice_file_reader *r, const struct tl_csv_row *row)
{
    r->cells = row->count;
    r->header = tl_headings_read(TL_OF_PAST_INVOICES, row);
    for (enum tl_past_role i = TL_PAST_ISSUED; i <= TL_PAST_CUSTOMER; i++) {
        if (!tl_headings_has(&r->header, i) || r->header.of[i].rival != TL_NO_COLUMN)
            return tl_why_set(r->why, TL_ERR_ENCODING,
                              "the file needs exactly one column named \"%s\": its columns must "
                              "include customer, issued, due, paid and amount",
                              tl_heading_key(TL_OF_PAST_INVOICES, i));
    }
    r->currency = tl_heading_currency(row->field[r->header.of[TL_PAST_AMOUNT].column]);
    return TL_OK;
}

/* The heading of the amounts, the amount itself and the column of currencies may each name one. */
static enum tl_status read_currency(const struct invoice_file_reader *r,
                                    const struct tl_csv_row *row, struct draft *draft)
{
    const struct tl_bytes cell = cell_of(r, row, TL_PAST_CURRENCY);
    const struct tl_currency *const named[] = {r->currency,
                                               tl_currency_in(cell_of(r, row, TL_PAST_AMOUNT)),
                                               tl_currency_find(cell), tl_currency_in(cell)};

    for (size_t i = 0; i < TL_COUNT(named); i++) {
        if (named[i] == NULL)
            continue;
        if (draft->currency != 0 && draft->currency != named[i]->number)
            return tl_why_set(r->why, TL_ERR_ENCODING,
                              "line %zu: the amount, its heading and the currency name different "
                              "currencies: make them agree",
                              row->line);
        draft->currency = named[i]->number;
    }
    return TL_OK;
}

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    struct invoice_file_reader *r = context;
    struct draft draft = {.line = row->line};
    enum tl_status status = TL_OK;

    if (r->cells == 0)
        return read_header(r, row);
    for (size_t i = r->cells; i < row->count; i++)
        if (row->field[i].len > 0)
            return tl_why_set(r->why, TL_ERR_ENCODING,
                              "line %zu has %zu cells, but the header has %zu: put quotes around "
                              "values that contain the separator",
                              row->line, row->count, r->cells);
    for (enum tl_past_role column = TL_PAST_ISSUED; column <= TL_PAST_CUSTOMER && status == TL_OK;
         column++)
        status = read_cell(r, row, column, &draft);
    if (status == TL_OK)
        status = read_currency(r, row, &draft);
    TL_APPEND(r->draft, r->drafts, r->drafts_cap, draft);
    return status;
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    return tl_why_set(((struct invoice_file_reader *)context)->why, TL_ERR_ENCODING, "line %zu: %s",
                      row->line, reason);
}

static enum tl_status settle(const struct invoice_file_reader *r)
{
    if (r->drafts == 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "the file has no invoices: it needs rows under the headings customer, "
                          "issued, due, paid and amount");
    if (r->dates.ways == BOTH_WAYS && r->dates.line != 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %zu: no date shows whether the day or the month comes first: write "
                          "dates as 2026-03-31",
                          r->dates.line);
    if (r->amounts.ways == BOTH_WAYS && r->amounts.line != 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %zu: no amount shows whether its mark separates thousands or "
                          "decimals: write amounts as 1500.00",
                          r->amounts.line);
    return TL_OK;
}

TL_POINTER_ORDER(by_customer, struct tl_invoice_row, TL_ASC(customer));

static void number_customers(struct tl_invoice_file *file)
{
    struct tl_invoice_row **order = tl_mem_new(file->rows, sizeof(struct tl_invoice_row *));
    uint32_t number = 0;

    for (size_t i = 0; i < file->rows; i++)
        order[i] = &file->row[i];
    TL_SORT(order, file->rows, by_customer);
    for (size_t i = 0; i < file->rows; i++) {
        number +=
            i == 0 || order[i]->customer[0] == '\0' || by_customer(&order[i], &order[i - 1]) != 0;
        order[i]->customer_number = number;
    }
    tl_mem_free(order);
}

static int64_t minor_units(int64_t millionths, uint32_t exponent)
{
    int64_t unit = 1;

    for (uint32_t i = exponent; i < DECIMALS; i++)
        unit *= 10;
    return millionths / unit + millionths % unit * 2 / unit;
}

static void take_rows(struct invoice_file_reader *r, uint32_t exponent, struct tl_invoice_file *out)
{
    const size_t order = (r->dates.ways & 1u) == 0;
    const size_t mark = (r->amounts.ways & 1u) == 0;

    *out = (struct tl_invoice_file){tl_mem_new(r->drafts, sizeof *out->row), r->drafts, r->texts};
    r->texts = NULL;
    for (size_t i = 0; i < r->drafts; i++) {
        const struct draft *draft = &r->draft[i];

        out->row[i] = (struct tl_invoice_row){
            .customer = out->texts + draft->customer,
            .line = draft->line,
            .currency = draft->currency,
            .amount_minor = minor_units(draft->value[TL_PAST_AMOUNT][mark], exponent),
            .issued = (int32_t)draft->value[TL_PAST_ISSUED][order],
            .due = (int32_t)draft->value[TL_PAST_DUE][order],
            .paid = (int32_t)draft->value[TL_PAST_PAID][order]};
    }
    number_customers(out);
}

static bool is_prepaid(const struct tl_invoice_row *row)
{
    return row->paid < row->issued;
}

static bool is_nameless(const struct tl_invoice_row *row)
{
    return row->customer[0] == '\0';
}

static bool is_credit(const struct tl_invoice_row *row)
{
    return row->amount_minor < 0;
}

static bool is_due_early(const struct tl_invoice_row *row)
{
    return row->due < row->issued;
}

static void warn_of(const struct tl_invoice_file *file, const struct tl_listener *listener,
                    bool (*is)(const struct tl_invoice_row *), const char *what)
{
    size_t count = 0;
    size_t line = 0;

    for (size_t i = 0; i < file->rows; i++)
        if (is(&file->row[i]) && count++ == 0)
            line = file->row[i].line;
    if (count > 0)
        tl_warn(listener, NULL, "%s: %zu, first in line %zu", what, count, line);
}

enum tl_status tl_invoice_file_read(const char *path, const char *encoding, uint32_t exponent,
                                    const struct tl_listener *listener, struct tl_invoice_file *out,
                                    struct tl_why *why)
{
    struct invoice_file_reader r = {.dates.ways = BOTH_WAYS, .amounts.ways = BOTH_WAYS, .why = why};
    const struct tl_table_wants wants = {
        .encoding = encoding, .listener = listener, .names = count_names};
    const struct tl_csv_sink sink = {on_row, on_bad, &r};
    enum tl_status status = tl_table_read(path, &wants, &sink, NULL, why);

    if (status == TL_OK)
        status = settle(&r);
    if (status == TL_OK) {
        take_rows(&r, exponent, out);
        warn_of(out, listener, is_prepaid, "invoices paid before their date are not learned from");
        warn_of(out, listener, is_credit, "negative amounts are not learned from");
        warn_of(out, listener, is_nameless,
                "invoices without a customer each count as a new customer's");
        warn_of(out, listener, is_due_early, "check the invoices that are due before their date");
    }
    tl_mem_free(r.draft);
    tl_mem_free(r.texts);
    return status;
}

void tl_invoice_file_fini(struct tl_invoice_file *file)
{
    tl_mem_free(file->row);
    tl_mem_free(file->texts);
}

struct tl_learn_history *tl_invoice_file_history(const struct tl_invoice_file *file)
{
    struct tl_learn_debt *debt = tl_mem_new(file->rows, sizeof *debt);
    struct tl_learn_history *history;

    for (size_t i = 0; i < file->rows; i++) {
        const struct tl_invoice_row *row = &file->row[i];

        debt[i] = (struct tl_learn_debt){.amount_minor = row->amount_minor,
                                         .customer = row->customer_number,
                                         .issued = row->issued,
                                         .due = row->due,
                                         .closed = row->paid,
                                         .paid = row->paid != TL_LEARN_NEVER};
    }
    history = tl_learn_history_new(debt, file->rows, NULL, 0);
    tl_mem_free(debt);
    return history;
}
