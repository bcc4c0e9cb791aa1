/* Decides where a row's open amount comes from: a column of its own, the aging bands, debit less
 * credit, or the amount less what was paid. */
#include "reader.h"

#include <string.h>

#define DEDUCTION_WORDS                                                                            \
    "credit|credits|credited|deposit*|payment*|prepayment*|pmt|paid|write*|written"

static const char open_question[] = "which column has the amount that is still open?";

static const char *name_of(const struct tl_open_reader *r, enum tl_list_role role)
{
    return tl_open_has(r, role) ? r->cells.column[r->cells.of[role]].name : "";
}

static int64_t rough(const struct tl_open_reader *r, size_t row, enum tl_list_role role)
{
    return tl_forms_rough(r, row, r->cells.of[role]);
}

static bool is_money(const struct tl_cells_column *column)
{
    return column->values.numbers * 2u > column->values.filled &&
           column->values.day.count * 2u < column->values.filled;
}

/* Amounts whose heading does not rule out that they are what is open. */
static bool is_unexplained(const struct tl_open_reader *r, size_t c)
{
    const struct tl_cells_column *column = &r->cells.column[c];

    return !column->band && tl_columns_unused(&r->cells, c) && is_money(column) &&
           column->values.decimals > 0 &&
           !tl_says(column->name, "tax|vat|gst|untaxed|net|subtotal|sub|discount|rate|price|unit|"
                                  "quantity|qty|shipping|freight|limit|netto*|*steuer|mwst|ust|"
                                  "ht|tva|iva|" TL_HOME_WORDS);
}

/* What one of several payers owes, such as "Insurance Balance". */
static bool is_share(const struct tl_cells_column *column)
{
    return !column->band && (is_money(column) || column->values.filled == 0) &&
           tl_says(column->name,
                   "patient|pat|pt|guarantor|insurance|insurer|ins|payer|tenant|subsidy") &&
           tl_says(column->name,
                   "balance|bal|due|owes|owed|open|outstanding|portion|share|resp*") &&
           !tl_says(column->name, "date|days|party");
}

/* Money that lessens the amount, besides the one column of what was paid. */
static bool is_deduction(const struct tl_open_reader *r, size_t c)
{
    const struct tl_cells_column *column = &r->cells.column[c];
    const char *sign = strchr(column->name, '#'); /* "Payment #" is a check's number */

    return (tl_columns_unused(&r->cells, c) || r->cells.of[TL_LIST_CREDIT] == c) &&
           is_money(column) && (sign == NULL || sign[1] != '\0') &&
           tl_says(column->name, DEDUCTION_WORDS) &&
           tl_name_only_words(tl_bytes_str(column->name), DEDUCTION_WORDS
                              "|amount|amt|total|applied|received|less|down|memo*|note*|off|offs|"
                              "first|second|third|final|st|nd|rd|th");
}

/* By its heading, it may be all that the row owes today. */
static bool is_like_balance(const struct tl_cells_column *column)
{
    return !column->band && is_money(column) &&
           (tl_says(column->name,
                    "balance|bal|payoff|owed|owes|owing|outstanding|remaining|unpaid") ||
            tl_text_has_phrase(tl_bytes_str(column->name), "pay off,total|amount|amt|net due")) &&
           !tl_says(column->name, TL_EARLIER_WORDS
                    "|running|customer|date|days|months|term|past|"
                    "min|minimum|monthly|payment*|pmt*|interest|int|fee|fees|cost*|"
                    "tax|escrow|deposit|" TL_HOME_WORDS);
}

static size_t bands(const struct tl_open_reader *r)
{
    size_t count = 0;

    for (size_t c = 0; c < r->cells.columns; c++)
        count += r->cells.column[c].band;
    return count;
}

/* An invoice is in one band, so a "Current Balance" beside older amounts may be their total. */
static bool band_may_be_total(const struct tl_open_reader *r, size_t c)
{
    const struct tl_cells_column *column = r->cells.column;

    if (!column[c].band || !tl_says(column[c].name, "current") ||
        !tl_says(column[c].name, "balance"))
        return false;
    for (size_t i = 0; i < r->cells.count; i++)
        for (size_t k = 0; k < r->cells.columns && r->cells.rows[i].dated; k++)
            if (k != c && column[k].band && tl_forms_rough(r, i, k) != 0 &&
                tl_forms_rough(r, i, c) != 0)
                return true;
    return false;
}

static enum tl_status ask_open(struct tl_open_reader *r)
{
    for (size_t c = 0; c < r->cells.columns; c++) {
        bool amount = is_unexplained(r, c) || is_share(&r->cells.column[c]) ||
                      is_like_balance(&r->cells.column[c]) || band_may_be_total(r, c) ||
                      tl_columns_score(&r->cells, TL_LIST_BALANCE, c) > 0;

        for (size_t role = TL_LIST_AMOUNT; role <= TL_LIST_CREDIT; role++)
            amount = amount || (r->cells.of[role] == c && role != TL_LIST_PAID_AMOUNT) ||
                     (role == TL_LIST_OPEN_AMOUNT &&
                      tl_columns_score(&r->cells, TL_LIST_OPEN_AMOUNT, c) > 0);
        if (amount)
            tl_layout_offer_column(r, c);
    }
    if (bands(r) > 1)
        tl_layout_offer(r, "aging", "the sum of the aging columns");
    for (size_t c = 0, known = r->list->question.count; c < r->cells.columns && known == 0; c++)
        if (tl_columns_unused(&r->cells, c) && is_money(&r->cells.column[c]))
            tl_layout_offer_column(r, c);
    if (r->list->question.count == 0)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "it has no column of amounts; export it with the open balance");
    return tl_layout_ask(r, "open_amount", open_question);
}

/* Each balance is the one above plus the row's amount, except where a customer begins. */
static bool balance_runs(const struct tl_open_reader *r)
{
    size_t runs = 0;
    size_t breaks = 0;
    int64_t above = 0;

    for (size_t i = 0; i < r->cells.count; i++) {
        int64_t balance = rough(r, i, TL_LIST_BALANCE);
        int64_t amount = tl_open_has(r, TL_LIST_OPEN_AMOUNT) ? rough(r, i, TL_LIST_OPEN_AMOUNT)
                                                             : rough(r, i, TL_LIST_AMOUNT);

        if (!r->cells.rows[i].dated)
            continue;
        if (amount != 0 && balance != amount && balance == above + amount)
            runs++;
        else if (balance != amount)
            breaks++;
        above = balance;
    }
    return runs > breaks || tl_says(name_of(r, TL_LIST_BALANCE), "running");
}

static bool bands_add_up_to(const struct tl_open_reader *r, enum tl_list_role role)
{
    for (size_t i = 0; i < r->cells.count; i++) {
        int64_t sum = 0;

        if (!r->cells.rows[i].dated || tl_open_cell(r, i, role)[0] == '\0')
            continue;
        for (size_t c = 0; c < r->cells.columns; c++)
            sum += r->cells.column[c].band ? tl_forms_rough(r, i, c) : 0;
        if (sum != rough(r, i, role))
            return false;
    }
    return tl_open_has(r, role);
}

static void make_open(struct tl_open_reader *r, enum tl_list_role role)
{
    r->cells.of[TL_LIST_OPEN_AMOUNT] = r->cells.of[role];
    r->cells.of[role] = TL_NO_COLUMN;
}

static bool any_unexplained(const struct tl_open_reader *r)
{
    for (size_t c = 0; c < r->cells.columns; c++)
        if (is_unexplained(r, c))
            return true;
    return false;
}

/* Whether each amount besides the billed one is plainly taken off it.  A bare "Credit" may be one
 * side of a ledger instead. */
static bool only_deductions_remain(const struct tl_open_reader *r)
{
    for (size_t c = 0; c < r->cells.columns; c++)
        if (is_unexplained(r, c) && !is_deduction(r, c))
            return false;
    return !tl_open_has(r, TL_LIST_CREDIT) || tl_says(name_of(r, TL_LIST_CREDIT), "deposit*");
}

/* Shares need not differ this week, because this week's choice is remembered. */
static bool has_shares(const struct tl_open_reader *r)
{
    size_t count = 0;

    for (size_t c = 0; c < r->cells.columns; c++) {
        if (!is_share(&r->cells.column[c]))
            continue;
        if (count++ > 0 || tl_says(r->cells.column[c].name, "insur*|ins|subsidy") ||
            c != r->cells.of[tl_open_has(r, TL_LIST_OPEN_AMOUNT) ? TL_LIST_OPEN_AMOUNT
                                                                 : TL_LIST_BALANCE])
            return true;
    }
    return false;
}

/* The principal, or this month's bill, is a part of what is owed unless it is more. */
static bool contradicts(const struct tl_open_reader *r, size_t chosen, size_t c)
{
    const char *name = r->cells.column[c].name;
    const bool part = tl_says(name, "principal|prin") ||
                      (tl_says(name, "current") && !tl_says(name, "balance|bal"));

    for (size_t i = 0; i < r->cells.count; i++) {
        const int64_t own = tl_forms_rough(r, i, chosen);
        const int64_t other = tl_forms_rough(r, i, c);

        if (r->cells.rows[i].dated && tl_cell(&r->cells.rows[i], c)[0] != '\0' &&
            (part ? other > own : other != own) &&
            (tl_open_states_open(r) || other != own - rough(r, i, TL_LIST_PAID_AMOUNT)))
            return true;
    }
    return false;
}

/* A consumer's file has earlier balances and parts beside the whole, for the validation notice. */
static bool balance_has_rival(const struct tl_open_reader *r)
{
    const struct tl_cells *cells = &r->cells;
    const struct tl_cells_column *chosen = &cells->column[cells->of[TL_LIST_BALANCE]];
    const bool whole =
        r->request->of_consumers && is_like_balance(chosen) && !tl_says(chosen->name, "principal");

    for (size_t c = 0; c < cells->columns; c++)
        if (tl_columns_score(cells, TL_LIST_BALANCE, c) > 0 && cells->column[c].values.filled > 0 &&
            !tl_says(cells->column[c].name, "running|" TL_HOME_WORDS) &&
            !(whole && tl_says(cells->column[c].name,
                               TL_EARLIER_WORDS "|principal|interest|fee|fees|cost*")) &&
            tl_columns_differ(cells, cells->of[TL_LIST_BALANCE], c))
            return true;
    return false;
}

/* A consumer is asked for no amount that another column contradicts.  Columns that agreed last week
 * may differ now, so a remembered one is checked too, until a person has chosen it. */
static enum tl_status second_balance_check(struct tl_open_reader *r)
{
    const size_t *of = r->cells.of;
    const size_t chosen = of[tl_open_states_open(r) ? TL_LIST_OPEN_AMOUNT : TL_LIST_AMOUNT];
    bool doubt = false;

    for (size_t c = 0; c < r->cells.columns && !doubt; c++)
        doubt = r->by_bands
                    ? band_may_be_total(r, c)
                    : chosen != TL_NO_COLUMN && c != chosen &&
                          is_like_balance(&r->cells.column[c]) && contradicts(r, chosen, c) &&
                          (c != of[TL_LIST_BALANCE] || !balance_runs(r));
    if (doubt && tl_layout_answered(r, "open_amount"))
        tl_layout_found(r, "balance_chosen", "yes");
    return doubt && !tl_layout_is(r, "balance_chosen", "yes") ? ask_open(r) : TL_OK;
}

/* A list in several currencies may state each amount twice; the currency column is of one. */
static enum tl_status open_check(struct tl_open_reader *r)
{
    const struct tl_cells *cells = &r->cells;
    size_t open = cells->of[TL_LIST_OPEN_AMOUNT];

    for (size_t c = 0; c < cells->columns; c++) {
        const char *name = cells->column[c].name;

        if (c != open && tl_says(name, TL_FOREIGN_WORDS) && !tl_says(name, TL_HOME_WORDS) &&
            tl_columns_score(cells, TL_LIST_OPEN_AMOUNT, c) > 0 &&
            tl_columns_differ(cells, open, c))
            return ask_open(r);
    }
    if (tl_open_has(r, TL_LIST_BALANCE) && !tl_says(name_of(r, TL_LIST_OPEN_AMOUNT), "open") &&
        tl_columns_score(cells, TL_LIST_BALANCE, cells->of[TL_LIST_BALANCE]) >= 100u &&
        tl_columns_differ(cells, open, cells->of[TL_LIST_BALANCE]) && !balance_runs(r))
        return ask_open(r);
    return tl_columns_unrivaled(r, TL_LIST_OPEN_AMOUNT, 10, open_question);
}

static enum tl_status source_among_bands(struct tl_open_reader *r)
{
    if (bands_add_up_to(r, TL_LIST_BALANCE))
        make_open(r, TL_LIST_BALANCE);
    else if (bands_add_up_to(r, TL_LIST_AMOUNT) && tl_says(name_of(r, TL_LIST_AMOUNT), "total"))
        make_open(r, TL_LIST_AMOUNT);
    else
        r->by_bands = true;
    return r->by_bands && any_unexplained(r) ? ask_open(r) : TL_OK;
}

static enum tl_status source_find(struct tl_open_reader *r)
{
    if (has_shares(r))
        return ask_open(r);
    if (tl_open_has(r, TL_LIST_OPEN_AMOUNT))
        return open_check(r);
    if (bands(r) > 1)
        return source_among_bands(r);
    if (tl_open_has(r, TL_LIST_DEBIT) && tl_open_has(r, TL_LIST_CREDIT))
        return TL_OK;
    if (tl_open_has(r, TL_LIST_BALANCE) && balance_runs(r))
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "\"%s\" is a running balance, so it does not tell what is open of each "
                          "invoice; export a report of open invoices or the aging detail",
                          name_of(r, TL_LIST_BALANCE));
    if (tl_open_has(r, TL_LIST_BALANCE)) {
        if (balance_has_rival(r))
            return ask_open(r);
        make_open(r, TL_LIST_BALANCE);
        return TL_OK;
    }
    if (!only_deductions_remain(r) ||
        (!tl_open_has(r, TL_LIST_AMOUNT) && !tl_open_has(r, TL_LIST_LINE_AMOUNT)))
        return ask_open(r);
    return tl_columns_unrivaled(r, TL_LIST_AMOUNT, 0, "which column has the invoice's amount?");
}

/* Some systems keep "Amount Due" at what was billed, whatever has been paid since. */
static enum tl_status paid_check(struct tl_open_reader *r)
{
    bool has_amount = tl_open_has(r, TL_LIST_AMOUNT);
    size_t paid_rows = 0;
    size_t gross = 0;
    size_t net = 0;

    for (size_t i = 0; i < r->cells.count; i++) {
        int64_t paid = rough(r, i, TL_LIST_PAID_AMOUNT);
        int64_t open = rough(r, i, TL_LIST_OPEN_AMOUNT);

        if (!r->cells.rows[i].dated || paid <= 0 || open < 0)
            continue;
        paid_rows++;
        if (open < paid || (has_amount && open + paid <= rough(r, i, TL_LIST_AMOUNT)))
            net++;
        else if (has_amount)
            gross++;
    }
    if ((gross > 0) != (net > 0))
        tl_layout_found(r, "subtract_paid", gross > 0 ? "yes" : "no");
    if (paid_rows == 0 || tl_layout_get(r, "subtract_paid") != NULL)
        return TL_OK;
    tl_layout_offer(r, "yes", "it is what was billed");
    tl_layout_offer(r, "no", "it is what is left to pay");
    return tl_layout_ask(r, "subtract_paid",
                         tl_texts_print(&r->list->texts, "must \"%s\" be subtracted from \"%s\"?",
                                        name_of(r, TL_LIST_PAID_AMOUNT),
                                        name_of(r, TL_LIST_OPEN_AMOUNT)));
}

/* The column of what was billed, if the open amount starts from it; else TL_NO_COLUMN. */
static size_t billed_column(const struct tl_open_reader *r)
{
    const size_t open = r->cells.of[TL_LIST_OPEN_AMOUNT];

    if (r->by_bands)
        return TL_NO_COLUMN;
    if (open == TL_NO_COLUMN)
        return tl_open_has(r, TL_LIST_DEBIT) && tl_open_has(r, TL_LIST_CREDIT)
                   ? TL_NO_COLUMN
                   : r->cells.of[TL_LIST_AMOUNT];
    if (tl_layout_is(r, "subtract_paid", "yes"))
        return open;
    return bands(r) <= 1 && tl_columns_score(&r->cells, TL_LIST_AMOUNT, open) >= 100u
               ? open
               : TL_NO_COLUMN;
}

static enum tl_status deductions_check(struct tl_open_reader *r)
{
    const size_t billed = billed_column(r);
    const char *names = "";

    for (size_t c = 0; c < r->cells.columns && billed != TL_NO_COLUMN; c++) {
        if (!is_deduction(r, c))
            continue;
        r->cells.column[c].deducted = tl_layout_is(r, "subtract_credits", "yes");
        names = tl_texts_print(&r->list->texts, "%s%s\"%s\"", names,
                               names[0] != '\0' ? " and " : "", r->cells.column[c].name);
    }
    if (names[0] == '\0' || tl_layout_get(r, "subtract_credits") != NULL)
        return TL_OK;
    tl_layout_offer(r, "yes", "it is what was billed");
    tl_layout_offer(r, "no", "it already allows for that");
    return tl_layout_ask(r, "subtract_credits",
                         tl_texts_print(&r->list->texts, "must %s be subtracted from \"%s\"?",
                                        names, r->cells.column[billed].name));
}

static enum tl_status currency_check(struct tl_open_reader *r)
{
    enum tl_list_role role =
        tl_open_has(r, TL_LIST_OPEN_AMOUNT) ? TL_LIST_OPEN_AMOUNT : TL_LIST_AMOUNT;
    size_t column = r->cells.of[TL_LIST_CURRENCY];
    bool foreign = false;

    if (column == TL_NO_COLUMN || r->fixed[TL_LIST_CURRENCY] ||
        !tl_says(name_of(r, role), TL_HOME_WORDS) ||
        tl_says(name_of(r, TL_LIST_CURRENCY), TL_HOME_WORDS))
        return TL_OK;
    for (size_t i = 0; i < r->cells.count && !foreign; i++) {
        const struct tl_currency *stated = tl_says_currency(tl_cell(&r->cells.rows[i], column));

        foreign = stated != NULL && stated->number != r->request->currency;
    }
    if (!foreign)
        return TL_OK;
    tl_layout_offer_column(r, column);
    tl_layout_offer(r, "none", "all amounts are in your own currency");
    return tl_layout_ask(r, "currency",
                         tl_texts_print(&r->list->texts, "which column has the currency of \"%s\"?",
                                        name_of(r, role)));
}

/* What plays no part leaves the layout, so that the user sees only what counts. */
static void drop_idle(struct tl_open_reader *r)
{
    size_t *of = r->cells.of;

    of[TL_LIST_BALANCE] = of[TL_LIST_AGE] = TL_NO_COLUMN;
    if (tl_open_states_open(r) || !tl_open_has(r, TL_LIST_DEBIT) || !tl_open_has(r, TL_LIST_CREDIT))
        of[TL_LIST_DEBIT] = of[TL_LIST_CREDIT] = TL_NO_COLUMN;
    if (tl_open_states_open(r))
        of[TL_LIST_APPLIES_TO] = TL_NO_COLUMN;
    if (tl_open_states_open(r) || tl_open_has(r, TL_LIST_PAID_AMOUNT))
        of[TL_LIST_CLEARED] = r->fixed[TL_LIST_CLEARED] ? of[TL_LIST_CLEARED] : TL_NO_COLUMN;
    if (tl_open_has(r, TL_LIST_DEBIT))
        of[TL_LIST_SIDE] = of[TL_LIST_AMOUNT] = TL_NO_COLUMN;
}

/* A bare "Write-off" over whole numbers may be a flag. */
static bool is_written_off(const struct tl_open_reader *r, size_t c)
{
    const struct tl_cells_column *column = &r->cells.column[c];

    return tl_columns_unused(&r->cells, c) && tl_says_write_off(column->name) &&
           tl_name_only_words(tl_bytes_str(column->name),
                              "write*|written|off|offs|forgiven|bad|debt|debts|amount|amt|total") &&
           (tl_says(column->name, "amount|amt") ? is_money(column) || column->values.filled == 0
                                                : is_money(column) && column->values.decimals > 0);
}

enum tl_status tl_amount_columns_find(struct tl_open_reader *r)
{
    enum tl_status status = TL_OK;

    r->by_bands = tl_layout_is(r, "open_amount", "aging");
    (void)tl_foreign_row(r);
    if (!r->fixed[TL_LIST_OPEN_AMOUNT] || !tl_open_states_open(r))
        status = source_find(r);
    if (status == TL_OK && r->request->of_consumers)
        status = second_balance_check(r);
    if (status == TL_OK && tl_open_has(r, TL_LIST_PAID_AMOUNT) &&
        tl_says(name_of(r, TL_LIST_OPEN_AMOUNT), "due|total|amount") &&
        !tl_says(name_of(r, TL_LIST_OPEN_AMOUNT), "balance|remaining|open|outstanding|unpaid"))
        status = paid_check(r);
    if (status == TL_OK)
        status = deductions_check(r);
    if (status == TL_OK)
        status = currency_check(r);
    r->subtract_paid = !tl_open_states_open(r) || tl_layout_is(r, "subtract_paid", "yes");
    drop_idle(r);
    if (status == TL_OK)
        status = tl_foreign_columns_check(r);
    for (size_t c = 0; c < r->cells.columns; c++)
        r->cells.column[c].written_off = is_written_off(r, c);
    return status;
}
