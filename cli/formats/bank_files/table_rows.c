/* Tells the entries of a bank's table from titles, balances and notes. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"

#define TOTAL_WORDS                                                                                \
    "total|totals|subtotal|grand "                                                                 \
    "total|sum|summe|gesamt|totaux|totaal|balance|saldo|solde|kontostand|nouveau solde"

static const char *const figure_labels[TL_BANK_FIGURES] = {
    [TL_BANK_OPENING] =
        "beginning balance|opening balance|starting balance|previous balance|balance brought "
        "forward|"
        "brought forward|balance forward|anfangssaldo|alter kontostand|letzter kontostand|alter "
        "saldo|"
        "solde initial|ancien solde|solde precedent|saldo inicial|saldo anterior|beginsaldo",
    [TL_BANK_CLOSING] =
        "ending balance|closing balance|balance carried forward|carried "
        "forward|endsaldo|schlusssaldo|"
        "neuer kontostand|neuer saldo|solde final|nouveau solde|saldo final|eindsaldo",
    [TL_BANK_CREDITS] = "total credits|total deposits",
    [TL_BANK_DEBITS] = "total debits|total withdrawals"};

/* ---- labels ---- */

/* The label alone, or with a date or an amount: a payer may write "closing balance invoice 7". */
static bool is_label(const char *words, const char *labels)
{
    size_t len = tl_bank_opens(words, labels);

    while (len > 0 && words[len] == ' ') {
        words += len + 1u;
        len = tl_is_digit((uint8_t)words[0])
                  ? strcspn(words, " ")
                  : tl_bank_opens(words, "as|of|on|at|vom|am|per|au|al|op");
    }
    return len > 0;
}

/* The figure that a cell of the row names, or TL_BANK_FIGURES. */
static enum tl_bank_figure figure_of(const struct tl_bank_table *t, const struct tl_bank_row *row,
                                     size_t *column)
{
    for (*column = 0; *column < row->count; ++*column) {
        const char *cell = row->cell[*column];
        const char *words =
            (uint8_t)cell[0] > '9' && strlen(cell) < 60 ? tl_bank_cell_words(t, cell) : "";

        for (enum tl_bank_figure figure = 0; figure < TL_BANK_FIGURES && words[0] != '\0'; figure++)
            if (is_label(words, figure_labels[figure]))
                return figure;
    }
    return TL_BANK_FIGURES;
}

/* The next filled cell, or what follows the label's colon. */
static const char *value_behind(const struct tl_bank_row *row, size_t column)
{
    const char *colon = strchr(row->cell[column], ':');

    if (colon != NULL && colon[1] != '\0')
        return colon + 1 + (colon[1] == ' ');
    while (++column < row->count)
        if (row->cell[column][0] != '\0')
            return row->cell[column];
    return "";
}

static void currency_note(struct tl_bank_table *t, const char *text)
{
    const struct tl_currency *currency = tl_heading_currency(tl_bytes_str(text));

    if (currency != NULL && t->currency == 0)
        t->currency = currency->number;
}

/* A second figure of a kind belongs to a page or a day, and then none is of the whole file. */
static void figure_note(struct tl_bank_table *t, const struct tl_bank_row *row,
                        enum tl_bank_figure figure, size_t column)
{
    const char *text = value_behind(row, column);

    for (size_t c = column + 1u;
         c < row->count && (!tl_bank_is_amount(text) || tl_bank_is_day(text)); c++)
        text = row->cell[c];
    if (row >= t->row + t->first && tl_bank_cell_of(t, row, TL_BANK_BALANCE)[0] != '\0' &&
        figure <= TL_BANK_CLOSING)
        text = tl_bank_cell_of(t, row, TL_BANK_BALANCE);
    else if (row >= t->row + t->first && figure <= TL_BANK_CLOSING &&
             (text == tl_bank_cell_of(t, row, TL_BANK_DEBIT) ||
              t->of[TL_BANK_SIDE] != TL_NO_COLUMN))
        return; /* its sign is told another way */
    if (!tl_bank_is_amount(text))
        return;
    currency_note(t, text);
    if (t->stated[figure].line == 0) {
        t->stated[figure].text = text;
        t->stated[figure].line = row->line;
    } else if (t->stated[figure].text != NULL && strcmp(t->stated[figure].text, text) != 0) {
        t->stated[figure].text = NULL;
    }
}

static void title_read(struct tl_bank_table *t, const struct tl_bank_row *row)
{
    size_t column;
    const enum tl_bank_figure figure = figure_of(t, row, &column);

    if (figure != TL_BANK_FIGURES)
        figure_note(t, row, figure, column);
    for (size_t c = 0; c < row->count; c++) {
        const struct tl_bytes cell = tl_bytes_str(row->cell[c]);
        const char *words =
            tl_bank_fold(&t->r->folded, tl_bank_part(cell, 0, tl_bank_find(cell, ":")));
        const char *value = cell.len > 0 ? value_behind(row, c) : "";
        const char *whole = tl_bank_account(t->r, cell);

        if (tl_bank_among(words, "currency|account currency|wahrung|devise|moneda|divisa|valuta") ||
            tl_bank_opens(words, TOTAL_WORDS) > 0)
            currency_note(t, value);
        else if (tl_bank_is_iban(whole) && !tl_bank_is_iban(t->account))
            t->account = whole;
        else if (t->account[0] == '\0' && strpbrk(value, "0123456789") != NULL &&
                 tl_bank_among(words,
                               "account|account number|account "
                               "no|iban|konto|kontonummer|compte|numero de compte|numero compte|"
                               "cuenta|numero de cuenta|rekening|rekeningnummer"))
            t->account = tl_bank_account(t->r, tl_bytes_str(value));
    }
}

/* ---- rows below the header ---- */

static bool has_amount(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    for (enum tl_bank_role role = TL_BANK_AMOUNT; role <= TL_BANK_CREDIT; role++) {
        const char *cell = tl_bank_cell_of(t, row, role);

        if (cell[strspn(cell, "- ")] != '\0')
            return true;
    }
    return false;
}

static bool is_pending(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const char *day = tl_bank_cell_of(t, row, TL_BANK_BOOKED_ON);
    const char *text = tl_bank_cell_of(t, row, TL_BANK_TEXT);

    return tl_bank_row_status(t, row) >= TL_ROW_PENDING ||
           tl_bank_opens(tl_bank_cell_words(t, day), TL_BANK_PENDING_WORDS) > 0 ||
           tl_bank_among(tl_bank_cell_words(t, tl_bank_cell_of(t, row, TL_BANK_BALANCE)),
                         TL_BANK_PENDING_WORDS) ||
           (tl_bank_cell_of(t, row, TL_BANK_BALANCE)[0] == '\0' &&
            tl_bank_opens(tl_bank_cell_words(t, text), "pending|" TL_BANK_HOLD_WORDS) > 0);
}

static const char *first_filled(const struct tl_bank_row *row, size_t *filled)
{
    const char *first = "";

    *filled = 0;
    for (size_t c = 0; c < row->count; c++)
        if (row->cell[c][0] != '\0' && (*filled)++ == 0)
            first = row->cell[c];
    return first;
}

static bool repeats_header(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    for (size_t c = 0; c < t->columns && t->header != NULL; c++)
        if (strcmp(tl_bank_cell(row, c), t->header->cell[c]) != 0)
            return false;
    return t->header != NULL;
}

/* Some banks go on with an entry's text in the rows below it. */
static bool continues_text(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    for (size_t c = 0; c < row->count; c++)
        if (row->cell[c][0] != '\0' &&
            (c == 0 || t->role[c] != TL_BANK_TEXT ||
             tl_bank_says(tl_bank_cell_words(t, row->cell[c]), TOTAL_WORDS) != NULL))
            return false;
    return t->entries > 0 &&
           t->entry[t->entries - 1u].row + t->entry[t->entries - 1u].more_rows + 1 == row;
}

/* A payer may write "previous balance" too. */
static bool has_payer(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    for (enum tl_bank_role role = TL_BANK_PARTY; role <= TL_BANK_SENDER; role++) {
        const char *words = tl_bank_cell_words(t, tl_bank_cell_of(t, row, role));
        bool is_name = words[0] != '\0' && !tl_bank_among(words, "n a|na|none");

        for (enum tl_bank_figure figure = 0; figure < TL_BANK_FIGURES; figure++)
            is_name = is_name && !is_label(words, figure_labels[figure]);
        if (is_name)
            return true;
    }
    return false;
}

enum kind { ENTRY, LABELED, MORE_TEXT, NOTE };

static enum kind kind_of(struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const bool dated = tl_bank_is_day(tl_bank_cell_of(t, row, TL_BANK_BOOKED_ON));
    const char *balance = tl_bank_cell_of(t, row, TL_BANK_BALANCE);
    const char *amount = tl_bank_cell_of(t, row, TL_BANK_AMOUNT);
    size_t column;
    size_t filled;
    const char *first = first_filled(row, &filled);
    const enum tl_bank_figure figure = figure_of(t, row, &column);

    if (figure != TL_BANK_FIGURES &&
        !(dated && has_amount(t, row) &&
          (balance[0] == '\0'
               ? has_payer(t, row)
               : strcmp(balance, amount) != 0 && strpbrk(amount, "123456789") != NULL))) {
        figure_note(t, row, figure, column);
        return LABELED;
    }
    if (!dated && (repeats_header(t, row) || tl_bank_opens(tl_bank_cell_words(t, first),
                                                           TOTAL_WORDS "|transactions total") > 0))
        return LABELED;
    if (has_amount(t, row) &&
        (dated || t->header != NULL || t->entries > 0 || tl_bank_is_amount(amount)))
        return ENTRY;
    return continues_text(t, row) ? MORE_TEXT : NOTE;
}

/* A sentence below the table is whole without a line end. */
static bool is_sentence(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    return row->count == 1 && (uint8_t)row->cell[0][0] > '9' && strchr(row->cell[0], ' ') != NULL &&
           t->role[0] != TL_BANK_TEXT;
}

/* A running balance checks such a row between two entries, but not at either end. */
static void note_check(struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const bool at_end = t->entries == 0 || row + 1 == t->row + t->rows;
    const char *text = tl_bank_cell_of(t, row, TL_BANK_TEXT);
    size_t filled;

    (void)first_filled(row, &filled);
    if (filled <= 1 || !tl_bank_is_day(tl_bank_cell_of(t, row, TL_BANK_BOOKED_ON)) ||
        is_pending(t, row))
        return;
    if (row->count < t->columns)
        tl_bank_refuse(t->r, "the row has a date but ends before its amount");
    else if (tl_bank_cell_of(t, row, TL_BANK_BALANCE)[0] == '\0' ||
             (at_end && filled > 2 &&
              tl_bank_says(tl_bank_cell_words(t, text), TOTAL_WORDS) == NULL))
        tl_bank_hold(t->r, "the row has a date but no amount, and is left out");
}

static void entry_add(struct tl_bank_table *t, const struct tl_bank_row *row)
{
    if (row->count > t->columns)
        tl_bank_refuse(t->r,
                       "the row has %zu cells, but the header has %zu; put quotes around the cell "
                       "that holds a delimiter",
                       row->count, t->columns);
    t->entry[t->entries++] = (struct tl_bank_entry){.row = row,
                                                    .source = row,
                                                    .pending = is_pending(t, row),
                                                    .standing = tl_bank_row_status(t, row),
                                                    .doubt = ""};
}

/* Between two entries, and without a running balance, such a row may be a receipt. */
static void warn_of_inner_figure(const struct tl_bank_table *t)
{
    for (size_t i = 1; i < t->entries && t->of[TL_BANK_BALANCE] == TL_NO_COLUMN; i++)
        for (const struct tl_bank_row *row = t->entry[i - 1u].row + 1; row < t->entry[i].row; row++)
            if (has_amount(t, row) && tl_bank_is_day(tl_bank_cell_of(t, row, TL_BANK_BOOKED_ON))) {
                tl_warn(t->r->request->listener, NULL,
                        "line %zu of '%s' and any like it count as balances; if it is a receipt, "
                        "change its text",
                        row->line, t->r->request->path);
                return;
            }
}

void tl_bank_rows_sort(struct tl_bank_table *t)
{
    struct tl_bank_reading *r = t->r;
    size_t notes = 0;
    size_t first_note = 0;

    for (enum tl_bank_role role = TL_BANK_AMOUNT; role <= TL_BANK_BALANCE && t->header != NULL;
         role++)
        currency_note(t, tl_bank_cell_of(t, t->header, role));
    for (size_t i = 0; i + 1u < t->first; i++)
        title_read(t, &t->row[i]);
    t->entry = tl_mem_new(t->rows + 1u, sizeof *t->entry);
    for (size_t i = t->first; i < t->rows && r->status == TL_OK; i++) {
        const struct tl_bank_row *row = &t->row[i];
        const enum kind kind = kind_of(t, row);

        r->at = row->line;
        if (t->cut && i + 1u == t->rows && kind != LABELED && !is_sentence(t, row))
            tl_bank_refuse(
                r,
                "the file may be cut off in this row; if it is whole, add a line break at its end");
        if (kind == ENTRY)
            entry_add(t, row);
        else if (kind == MORE_TEXT)
            t->entry[t->entries - 1u].more_rows++;
        else if (kind == NOTE && notes++ == 0)
            first_note = row->line;
        if (kind == NOTE)
            note_check(t, row);
    }
    if (r->status == TL_OK)
        warn_of_inner_figure(t);
    if (notes > 0 && r->status == TL_OK)
        tl_warn(r->request->listener, NULL,
                "'%s' has %zu row%s without an amount, the first on line %zu: skipped",
                r->request->path, notes, notes > 1 ? "s" : "", first_note);
}
