/* Tables that say what payments are for: a payer's advice, and Stripe's itemized payout report.
 *
 * Each row is first rewritten with one cell for each role of advice, so that a value may also come
 * from a title above the table, or from the row before. */
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"

#include "tl/basics.h"

struct advice_reader {
    struct tl_bank_table *t;
    enum tl_heading_kind kind;
    bool gross; /* the cell of what is paid has the amount before its deduction */
    size_t of[TL_ADVICE_CELLS];
    const char *title[TL_ADVICE_CELLS];
    struct tl_bank_row *row; /* of each entry */
};

/* SAP's advice has no column of what is paid, but the gross amount and its deductions. */
static bool is_gross(const struct tl_headings *h)
{
    return !tl_headings_has(h, TL_ADVICE_PAID) && tl_headings_has(h, TL_ADVICE_BILLED) &&
           tl_headings_has(h, TL_ADVICE_DEDUCTED);
}

size_t tl_advice_columns_named(struct tl_bank_reading *r, const struct tl_csv_row *row)
{
    const struct tl_headings payout = tl_headings_read(TL_OF_PAYOUT, row);
    const struct tl_headings h = r->request->kind != TL_AS_STATEMENT
                                     ? tl_headings_read(TL_OF_ADVICE, row)
                                     : tl_headings_empty();
    size_t named = 0;

    if (tl_headings_has(&payout, TL_ADVICE_PAYOUT))
        return 2;
    for (enum tl_advice_role c = 0; c <= TL_ADVICE_DEDUCTED; c++)
        named += tl_headings_has(&h, c);
    return tl_headings_has(&h, TL_ADVICE_INVOICE) &&
                   (tl_headings_has(&h, TL_ADVICE_PAID) || is_gross(&h))
               ? named
               : 0;
}

/* ---- columns and titles ---- */

/* As "Payer: Alder Cafe", in one cell or two. */
static void title_read(struct advice_reader *a, const struct tl_bank_row *row, size_t at)
{
    const struct tl_bytes cell = tl_bytes_str(row->cell[at]);
    const size_t colon = tl_bank_find(cell, ":");
    const struct tl_bytes label = tl_bank_part(cell, 0, colon);
    const struct tl_headings h =
        tl_headings_read(a->kind, &(struct tl_csv_row){.count = 1, .field = &label});
    const char *words = tl_heading_words(a->t->r->heading, label);
    const char *value =
        colon + 1u < cell.len ? row->cell[at] + colon + 1u : tl_bank_cell(row, at + 1u);

    for (enum tl_advice_role c = 0; c <= TL_ADVICE_TOTAL; c++)
        if (a->title[c][0] == '\0' &&
            (tl_headings_has(&h, c) ||
             (c == TL_ADVICE_TOTAL && a->kind == TL_OF_ADVICE &&
              tl_bank_among(words, "total|total amount|amount|amount paid"))))
            a->title[c] = value + strspn(value, " ");
}

/* Under a title with the payment's, a plain "Date" or "Reference" is the invoice's. */
static void columns_find(struct advice_reader *a, const struct tl_headings *h)
{
    const struct tl_bank_table *t = a->t;

    for (enum tl_advice_role c = 0; c < TL_ADVICE_CELLS; c++)
        a->title[c] = "";
    for (size_t i = 0; i + 1u < t->first; i++)
        for (size_t k = 0; k < t->row[i].count; k++)
            title_read(a, &t->row[i], k);
    for (enum tl_advice_role c = 0; c < TL_ADVICE_CELLS; c++) {
        a->of[c] = h->of[c].column;
        if (a->title[c][0] != '\0' && a->of[c] != TL_NO_COLUMN &&
            tl_bank_among(tl_bank_column_words(t, a->of[c]), "date|reference|ref"))
            a->of[c] = TL_NO_COLUMN;
    }
    a->gross = is_gross(h);
    if (a->gross)
        a->of[TL_ADVICE_PAID] = a->of[TL_ADVICE_BILLED];
    if (a->of[TL_ADVICE_TOTAL] == a->of[TL_ADVICE_PAID])
        a->of[TL_ADVICE_TOTAL] = TL_NO_COLUMN;
    if (a->of[TL_ADVICE_REFERENCE] == a->of[TL_ADVICE_INVOICE])
        a->of[TL_ADVICE_REFERENCE] = TL_NO_COLUMN;
}

/* A heading such as "Amount Paid (EUR)" gives the currency of rows that name none.  The amounts of
 * a row are added up and subtracted, so all of their headings must agree. */
static void currency_find(struct advice_reader *a)
{
    static const enum tl_advice_role amounts[] = {TL_ADVICE_PAID,   TL_ADVICE_TOTAL,
                                                  TL_ADVICE_BILLED, TL_ADVICE_DEDUCTED,
                                                  TL_ADVICE_FEE,    TL_ADVICE_NET};
    struct tl_bank_table *t = a->t;

    for (size_t i = 0; i < TL_COUNT(amounts); i++) {
        const struct tl_currency *named =
            tl_heading_currency(tl_bytes_str(tl_bank_cell(t->header, a->of[amounts[i]])));

        if (named != NULL && t->currency != 0 && named->number != t->currency)
            tl_bank_refuse(t->r, "the headings of its amounts name different currencies; keep only "
                                 "the columns in the currency that was paid");
        else if (named != NULL)
            t->currency = named->number;
    }
}

/* ---- rows ---- */

static bool has_digit(const char *text)
{
    return strpbrk(text, "0123456789") != NULL;
}

static bool is_total(const struct advice_reader *a, const struct tl_bank_row *row)
{
    const char *invoice = tl_bank_cell(row, a->of[TL_ADVICE_INVOICE]);

    if (!has_digit(invoice) && strstr(tl_bank_cell_words(a->t, invoice), "total") != NULL)
        return true;
    for (size_t c = 0; c < row->count; c++)
        if (tl_bank_among(tl_bank_cell_words(a->t, row->cell[c]),
                          "total|totals|subtotal|grand total|total paid|total payment|payment "
                          "total|total amount|check total|net total|check amount|sum|sum total"))
            return true;
    return false;
}

/* A payer's name without its letter case, blanks and punctuation. */
static const char *key_of(struct tl_bank_table *t, const char *payer)
{
    const char *words = tl_bank_cell_words(t, payer);
    char *key = tl_texts_room(&t->texts, strlen(payer) + 1u);

    /* Folding keeps nothing of other scripts. */
    if (strchr(words, '_') != NULL)
        words = payer;
    for (size_t len = 0; *words != '\0'; words++)
        if (*words != ' ')
            key[len++] = *words;
    return key;
}

/* A line that names no other payment goes on with the one before.  A total counts as internal, and
 * `pending` lets it lack a day. */
static void entry_add(struct advice_reader *a, const struct tl_bank_row *row)
{
    struct tl_bank_table *t = a->t;
    const char **cell = tl_texts_room(&t->texts, TL_ADVICE_CELLS * sizeof *cell);
    bool goes_on = t->entries > 0 && a->kind == TL_OF_ADVICE;

    for (enum tl_advice_role c = 0; c < TL_ADVICE_CELLS; c++) {
        cell[c] = tl_bank_cell(row, a->of[c]);
        goes_on = goes_on && (c > TL_ADVICE_REFERENCE || cell[c][0] == '\0');
    }
    goes_on =
        goes_on ||
        (t->entries > 0 && a->kind == TL_OF_ADVICE && cell[TL_ADVICE_PAYER][0] == '\0' &&
         strcmp(cell[TL_ADVICE_REFERENCE], a->row[t->entries - 1u].cell[TL_ADVICE_REFERENCE]) == 0);
    for (enum tl_advice_role c = 0; c <= TL_ADVICE_TOTAL; c++)
        if (cell[c][0] == '\0')
            cell[c] = goes_on ? a->row[t->entries - 1u].cell[c] : a->title[c];
    cell[TL_ADVICE_PAYER_KEY] = key_of(t, cell[TL_ADVICE_PAYER]);
    a->row[t->entries] = (struct tl_bank_row){cell, TL_ADVICE_CELLS, row->line};
    t->entry[t->entries] =
        (struct tl_bank_entry){.row = &a->row[t->entries],
                               .source = row,
                               .pending = is_total(a, row) || cell[TL_ADVICE_DAY][0] == '\0',
                               .standing = is_total(a, row) ? TL_ROW_INTERNAL : TL_ROW_BOOKED};
    t->entries++;
}

static void entries_find(struct advice_reader *a)
{
    struct tl_bank_table *t = a->t;

    t->entry = tl_mem_new(t->rows + 1u, sizeof *t->entry);
    for (const struct tl_bank_row *row = t->row + t->first; row < t->row + t->rows; row++) {
        const char *invoice = tl_bank_cell(row, a->of[TL_ADVICE_INVOICE]);

        t->r->at = row->line;
        if (row->count > t->header->count ||
            (t->cut && row + 1 == t->row + t->rows && row->count > 1))
            tl_bank_refuse(t->r, "the row has more cells than the header, or may be cut off");
        else if (tl_bank_cell(row, a->of[TL_ADVICE_PAID])[0] != '\0')
            entry_add(a, row);
        else if (row->count > 1 && has_digit(invoice) && strchr(invoice, ' ') == NULL)
            tl_bank_refuse(t->r, "the row names an invoice, but not what is paid on it");
    }
    for (size_t role = 0; role < TL_BANK_ROLES; role++)
        t->of[role] = TL_NO_COLUMN;
    /* The marks are in the file's own columns, and the values in the rewritten ones. */
    t->of[TL_BANK_AMOUNT] = a->of[TL_ADVICE_PAID];
    t->of[TL_BANK_CURRENCY] = a->of[TL_ADVICE_CURRENCY];
    tl_bank_marks_find(t);
    t->of[TL_BANK_BOOKED_ON] = TL_ADVICE_DAY;
    t->of[TL_BANK_AMOUNT] = TL_ADVICE_PAID;
    t->of[TL_BANK_CURRENCY] = TL_ADVICE_CURRENCY;
    if (t->r->status == TL_OK)
        tl_bank_values_read(t);
    for (size_t i = 0; i < t->entries && t->currency != 0 && t->r->status == TL_OK; i++) {
        t->r->at = t->entry[i].row->line;
        if (t->entry[i].currency != t->currency)
            tl_bank_refuse(
                t->r, "the row is in another currency than the headings name; correct one of them");
    }
}

static int64_t amount_of(struct tl_bank_table *t, const struct tl_bank_entry *e,
                         enum tl_advice_role c)
{
    t->r->at = e->row->line;
    return tl_bank_cell_amount(t, e->row->cell[c], e->currency);
}

static struct tl_bank_line line_of(const struct tl_bank_table *t, const struct tl_bank_entry *e)
{
    struct tl_bank_line line = tl_bank_line_blank(t->r);

    line.line = e->row->line;
    line.currency = e->currency;
    line.booked_on = e->booked_on;
    line.payer = e->row->cell[TL_ADVICE_PAYER];
    return line;
}

static void total_check(struct tl_bank_table *t, const struct tl_bank_entry *e, int64_t stated,
                        int64_t found)
{
    tl_bank_checked(&t->r->file->controls, stated == found);
    if (stated != found && t->r->status == TL_OK)
        tl_bank_refuse(t->r, "it states %s, but the amounts add up to %s; get the file again",
                       TL_MONEY(stated, e->currency, TL_MONEY_FULL),
                       TL_MONEY(found, e->currency, TL_MONEY_GROUPED));
}

/* ---- a payer's advice ---- */

static int64_t paid_of(const struct advice_reader *a, const struct tl_bank_entry *e)
{
    const int64_t minor = amount_of(a->t, e, TL_ADVICE_PAID);
    const int64_t deducted = a->gross ? tl_bank_abs(amount_of(a->t, e, TL_ADVICE_DEDUCTED)) : 0;

    return minor < 0 ? minor + deducted : minor - deducted;
}

/* A total is of the rows since the last one, or of all.  One with an unknown label is known by its
 * sum, but a row such as "Freight" may equal a single line by chance. */
static void totals_drop(const struct advice_reader *a)
{
    struct tl_bank_table *t = a->t;
    int64_t all = 0;
    int64_t since = 0;
    size_t kept = 0;

    for (const struct tl_bank_entry *e = t->entry; e < t->entry + t->entries; e++) {
        const int64_t minor = paid_of(a, e);
        const char *label = e->row->cell[TL_ADVICE_INVOICE];
        const bool known = e->standing == TL_ROW_INTERNAL;

        if (known || (!has_digit(label) && minor != 0 && (minor == since || minor == all))) {
            if (!known && label[0] != '\0' && kept > 0 &&
                minor == paid_of(a, &t->entry[kept - 1u])) {
                t->r->at = e->row->line;
                tl_bank_refuse(t->r, "the row may be a total or a line of its own; label it Total, "
                                     "or give it a number");
            }
            total_check(t, e, minor, minor == all ? all : since);
            since = 0;
            continue;
        }
        tl_bank_sum(t->r, &all, minor);
        tl_bank_sum(t->r, &since, minor);
        t->entry[kept++] = *e;
    }
    t->entries = kept;
}

/* With a reference, the days may be those of the invoices. */
TL_ORDER(by_payment, struct tl_bank_entry, TL_ASC(currency), TL_ASC(row->cell[TL_ADVICE_REFERENCE]),
         TL_ASC(row->cell[TL_ADVICE_PAYER_KEY]),
         a->row->cell[TL_ADVICE_REFERENCE][0] == '\0' ? TL_ASC(row->cell[TL_ADVICE_DAY]) : 0);

TL_ORDER(in_order, struct tl_bank_entry, by_payment(a, b), TL_COMPARE_PLACES(a->row, b->row));

/* Under one reference, a name with more behind it, such as a second line, is the same payer's.  The
 * entries are in order, so the shortest name comes first. */
static void payers_join(struct tl_bank_table *t)
{
    for (size_t i = 1; i < t->entries; i++) {
        const char **cell = t->entry[i].row->cell;
        const char **before = t->entry[i - 1u].row->cell;

        if (cell[TL_ADVICE_REFERENCE][0] == '\0' ||
            strcmp(cell[TL_ADVICE_REFERENCE], before[TL_ADVICE_REFERENCE]) != 0 ||
            before[TL_ADVICE_PAYER_KEY][0] == '\0' ||
            !tl_bank_begins(tl_bytes_str(cell[TL_ADVICE_PAYER_KEY]), before[TL_ADVICE_PAYER_KEY]))
            continue;
        cell[TL_ADVICE_PAYER] = before[TL_ADVICE_PAYER];
        cell[TL_ADVICE_PAYER_KEY] = before[TL_ADVICE_PAYER_KEY];
    }
}

/* Advice of a payment that was never made could steer another one of the same total. */
static void marks_check(struct tl_bank_table *t, const struct tl_bank_entry *e)
{
    const size_t column = tl_bank_marked_status(t, e->source, TL_MARKS_ADVICE);
    const char *doubt = tl_bank_currency_doubt(t, e);

    t->r->at = e->row->line;
    if (column != TL_NO_MARK)
        tl_bank_refuse(t->r,
                       "column \"%s\" says \"%s\"; remove the row if it was not paid, or else "
                       "empty that cell",
                       t->marks.column[column].name,
                       tl_bank_quoted(t->r, tl_bytes_str(e->source->cell[column])));
    if (doubt != NULL)
        tl_bank_refuse(t->r, "%s, and otherwise remove it", doubt);
}

static void payment_add(const struct advice_reader *a, const struct tl_bank_entry *first,
                        size_t count)
{
    struct tl_bank_table *t = a->t;
    struct tl_bank_line advice = line_of(t, first);

    for (const struct tl_bank_entry *e = first; e < first + count; e++) {
        struct tl_stated line = {.number = tl_bytes_str(e->row->cell[TL_ADVICE_INVOICE]),
                                 .has_amount = true,
                                 .paid_minor = paid_of(a, e),
                                 .reason = tl_bytes_str(e->row->cell[TL_ADVICE_REASON])};

        marks_check(t, e);
        line.deducted_minor = e->row->cell[TL_ADVICE_BILLED][0] != '\0'
                                  ? amount_of(t, e, TL_ADVICE_BILLED) - line.paid_minor
                                  : tl_bank_abs(amount_of(t, e, TL_ADVICE_DEDUCTED));
        tl_stated_put(t->r, line, e->currency);
        tl_bank_sum(t->r, &advice.amount_minor, line.paid_minor);
        advice.booked_on = e->booked_on == advice.booked_on ? e->booked_on : TL_DATE_NONE;
    }
    if (first->row->cell[TL_ADVICE_TOTAL][0] != '\0')
        total_check(t, first, amount_of(t, first, TL_ADVICE_TOTAL), advice.amount_minor);
    advice.our_ref = first->row->cell[TL_ADVICE_REFERENCE];
    tl_bank_advice_add(t->r, advice);
}

static void payments_add(const struct advice_reader *a)
{
    struct tl_bank_table *t = a->t;

    totals_drop(a);
    TL_SORT(t->entry, t->entries, in_order);
    payers_join(t);
    TL_SORT(t->entry, t->entries, in_order);
    for (size_t from = 0, to = 1; from < t->entries && t->r->status == TL_OK; from = to++) {
        while (to < t->entries && by_payment(&t->entry[from], &t->entry[to]) == 0)
            to++;
        payment_add(a, &t->entry[from], to - from);
    }
}

/* ---- a payout report ---- */

static void part_add(struct tl_bank_table *t, const struct tl_bank_entry *e)
{
    const struct tl_bank_row *source = e->source;
    const char *const *cell = e->row->cell;
    const int64_t gross = amount_of(t, e, TL_ADVICE_PAID);
    struct tl_bank_line part = line_of(t, e);

    part.batch_ref = cell[TL_ADVICE_PAYOUT];
    part.bank_ref = cell[TL_ADVICE_REFERENCE];
    part.method = TL_PAY_CARD;
    part.amount_minor = cell[TL_ADVICE_NET][0] != '\0' ? amount_of(t, e, TL_ADVICE_NET)
                                                       : gross - amount_of(t, e, TL_ADVICE_FEE);
    part.fee_minor = gross - part.amount_minor;
    if (cell[TL_ADVICE_FEE][0] != '\0')
        total_check(t, e, tl_bank_abs(amount_of(t, e, TL_ADVICE_FEE)), tl_bank_abs(part.fee_minor));
    if (e->booked_on == TL_DATE_NONE)
        tl_bank_refuse(t->r, "the row lacks the day of its payout");
    /* The words of a refund's or a fee's category keep it from being taken for a payment. */
    if (!tl_bank_among(cell[TL_ADVICE_CATEGORY], "charge|payment"))
        tl_bank_join(t->r, strcmp(cell[TL_ADVICE_CATEGORY], "dispute") == 0
                               ? "chargeback"
                               : cell[TL_ADVICE_CATEGORY]);
    for (size_t c = 0; c < source->count; c++)
        if (tl_bank_opens(tl_bank_column_words(t, c),
                          "description|invoice number|payment metadata") > 0)
            tl_bank_join(t->r, source->cell[c]);
    part.text = tl_bank_joined(t->r);
    tl_bank_advice_add(t->r, part);
}

static void parts_add(struct tl_bank_table *t)
{
    for (const struct tl_bank_entry *e = t->entry;
         e < t->entry + t->entries && t->r->status == TL_OK; e++)
        if (e->row->cell[TL_ADVICE_PAYOUT][0] == '\0' && e->standing != TL_ROW_INTERNAL)
            tl_bank_not_booked(t->r, e->currency);
        else if (e->row->cell[TL_ADVICE_PAYOUT][0] != '\0' &&
                 strcmp(e->row->cell[TL_ADVICE_CATEGORY], "payout") != 0)
            part_add(t, e);
}

/* ---- which it is ---- */

/* A list of open invoices has their numbers too, but not what is paid. */
static bool may_be_advice(struct tl_bank_table *t, const struct tl_headings *h)
{
    if (t->header == NULL || !tl_headings_has(h, TL_ADVICE_SURELY_INVOICE) ||
        !(tl_headings_has(h, TL_ADVICE_PAID) || is_gross(h)) ||
        (!tl_headings_has(h, TL_ADVICE_SURELY_PAID) && tl_headings_has(h, TL_ADVICE_STILL_OPEN)))
        return false;
    for (size_t c = 0; c < t->header->count; c++)
        t->r->file->heading = t->r->file->heading * 31u + tl_digest_of(t->header->cell[c], "").high;
    t->r->file->reads_as_advice = tl_headings_has(h, TL_ADVICE_SURELY_PAID) || is_gross(h);
    return true;
}

bool tl_advice_table_read(struct tl_bank_table *t)
{
    struct tl_bank_reading *r = t->r;
    const enum tl_bank_table_kind kind = r->request->kind;
    const struct tl_headings report = tl_bank_headings_read(t, TL_OF_PAYOUT);
    const bool payout = tl_headings_has(&report, TL_ADVICE_PAYOUT) &&
                        tl_headings_has(&report, TL_ADVICE_PAID) &&
                        (kind == TL_AS_ADVICE || tl_headings_has(&report, TL_ADVICE_BALANCE_ID));
    struct advice_reader a = {.t = t, .kind = payout ? TL_OF_PAYOUT : TL_OF_ADVICE};
    const struct tl_headings h = tl_bank_headings_read(t, a.kind);

    t->columns = t->header != NULL ? t->header->count : 0;
    if (!payout && may_be_advice(t, &h) && kind == TL_AS_UNKNOWN)
        tl_bank_ask(r, "kind",
                    "it has a column of invoices; is it money that your bank has booked, "
                    "or a payer's advice of what a payment is for?");
    if (!payout && kind != TL_AS_ADVICE)
        return false;
    r->file->format = payout ? TL_BANK_PAYOUT : TL_BANK_ADVICE;
    (void)tl_bank_statement_open(r);
    columns_find(&a, &h);
    if (a.of[TL_ADVICE_PAID] == TL_NO_COLUMN ||
        (!payout && a.of[TL_ADVICE_INVOICE] == TL_NO_COLUMN)) {
        tl_bank_refuse(
            r, "advice needs a column of invoices and one of what is paid on each; head them "
               "Invoice and Amount Paid, or give Gross Amount and Deductions");
        return true;
    }
    a.row = tl_mem_new(t->rows + 1u, sizeof *a.row);
    currency_find(&a);
    entries_find(&a);
    if (r->status == TL_OK && payout)
        parts_add(t);
    else if (r->status == TL_OK)
        payments_add(&a);
    tl_mem_free(a.row);
    return true;
}
