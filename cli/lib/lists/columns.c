/* Decides which column is what, and asks where two could be. */
#include "reader.h"

#include "base/mem.h"

#include <string.h>

#define SCORE_MIN  25u
#define SCORE_FAIR 45u
#define SCORE_FULL 100u

#define ELSEWHERE "ship|shipping|delivery|sa|vendor|rep|salesperson|sales"
#define NOT_A_NAME                                                                                 \
    ELSEWHERE "|address|email|phone|city|country|id|no|number|code|ref|reference|item|product|"    \
              "project|tracking|group|class|po|notes|note|currency|template|branch|first"

/* What tells columns apart whose headings are equally good.  `least` is the score a role needs. */
static const struct {
    uint32_t least;
    const char *never;
    const char *worse;
    const char *better;
} leanings[TL_LIST_ALL_ROLES] = {
    [TL_LIST_REFERENCE] = {SCORE_MIN,
                           "po|p|order|purchase|phone|vat|internal|external|project|job|clearing|"
                           "date|customer|item|entry|applies|account",
                           "id|ref|reference", "invoice|rechnung*|facture|factura"},
    [TL_LIST_CUSTOMER_NUMBER] = {SCORE_FAIR, "po|order|gl|bank|name|item", "account", NULL},
    [TL_LIST_CUSTOMER_NAME] = {SCORE_MIN, NOT_A_NAME, "contact|company|account|last",
                               "customer|client|debtor|kunde*"},
    [TL_LIST_ISSUED_ON] = {SCORE_FAIR, "due|expected|clearing|ship|order|as|modified|voided",
                           "posting|posted|booking|buchung*", "invoice|rechnung*"},
    [TL_LIST_DUE_ON] = {SCORE_FAIR, "past|days|amount|expected|arrears|balance|total", NULL, NULL},
    [TL_LIST_AMOUNT] = {SCORE_FAIR, "item|untaxed|sub|excluded|excl|net|credit|debit", NULL,
                        "original|total"},
    [TL_LIST_OPEN_AMOUNT] = {SCORE_FAIR, "past|days|date|customer|not", NULL, NULL},
    [TL_LIST_BALANCE] = {SCORE_FAIR, "starting|ending|opening|customer", NULL, NULL},
    [TL_LIST_DEBIT] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_CREDIT] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_CURRENCY] = {SCORE_FAIR, "amount|rate|balance|id|total", NULL, NULL},
    [TL_LIST_EMAIL] = {SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_PHONE] = {SCORE_FAIR, ELSEWHERE, "fax", NULL},
    [TL_LIST_STREET] = {SCORE_FAIR, ELSEWHERE "|city|state|zip|postal|country|email|mail|2|3|4",
                        NULL, NULL},
    [TL_LIST_STREET_2] = {SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_POSTCODE] = {SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_CITY] = {SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_STATE] = {SCORE_FAIR, ELSEWHERE, "region", NULL},
    [TL_LIST_COUNTRY] = {SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_PAID_AMOUNT] = {SCORE_FAIR, "date|at|on", NULL, NULL},
    [TL_LIST_KIND] = {SCORE_FAIR, "customer|item|account|applies", NULL, "transaction|document"},
    [TL_LIST_STATUS] = {SCORE_FAIR, "email|delivery|sent|customer|dunning|address", NULL, NULL},
    [TL_LIST_PAYMENT_STATUS] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_CLEARED] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_SIDE] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_APPLIES_TO] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_LINE_AMOUNT] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_LINE_DETAIL] = {SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_AGE] = {SCORE_FULL, NULL, NULL, NULL}};

static bool says(const char *name, const char *words)
{
    return words != NULL && tl_says(name, words);
}

/* Whether a value of the column is a type or a status that we know. */
static bool has_known_word(const struct tl_cells *cells, enum tl_list_role role, size_t column)
{
    for (size_t i = 0; i < cells->count; i++) {
        const char *text = tl_cell(&cells->rows[i], column);

        if (cells->rows[i].dated && (role == TL_LIST_KIND ? tl_says_type(text) != TL_TYPE_UNKNOWN
                                                          : tl_says_status(text) != TL_ROW_UNKNOWN))
            return true;
    }
    return false;
}

static bool holds_days(const struct tl_cells_column *column)
{
    return column->days * 2u > column->values.filled;
}

static bool holds_money(const struct tl_cells_column *column)
{
    return column->values.numbers * 2u > column->values.filled && column->values.decimals > 0;
}

static bool fits_date(const struct tl_cells_column *column, bool outright)
{
    const struct tl_column_values *v = &column->values;

    return holds_days(column) || (outright && !holds_money(column) &&
                                  (v->numbers < v->filled || says(column->name, "date")));
}

static bool fits_number(const struct tl_cells_column *column, enum tl_list_role role)
{
    const struct tl_column_values *v = &column->values;

    return !holds_money(column) && v->emails == 0 &&
           (role == TL_LIST_REFERENCE ? v->codes : v->tokens) * 2u > v->filled;
}

static bool fits_amount(const struct tl_cells_column *column, bool outright)
{
    return column->values.numbers > 0 ||
           (outright && column->values.letters == 0 && !holds_days(column));
}

static bool fits_name(const struct tl_cells_column *column)
{
    const struct tl_column_values *v = &column->values;

    return !holds_days(column) && v->letters * 2u >= v->filled && v->emails * 2u < v->filled;
}

static bool fits_other(const struct tl_cells *cells, enum tl_list_role role, size_t c,
                       bool outright)
{
    const struct tl_column_values *v = &cells->column[c].values;

    if (role == TL_LIST_CURRENCY)
        return outright || v->currencies > 0;
    if (role == TL_LIST_STATE)
        return v->letters > 0 && tl_says_status(cells->column[c].example) == TL_ROW_UNKNOWN;
    if (role == TL_LIST_KIND || role == TL_LIST_STATUS)
        return (outright && role == TL_LIST_STATUS) || has_known_word(cells, role, c);
    return (outright && (role == TL_LIST_EMAIL || role == TL_LIST_PHONE)) ||
           tl_values_fit(v, role, cells->sampled) ||
           (role == TL_LIST_PHONE && !holds_days(&cells->column[c]) &&
            !says(cells->column[c].name, "fax") && tl_phones_fill(cells, c));
}

/* A column that its heading names outright keeps its role when it is empty this week, or when some
 * values are bad: the row is then refused, which is better than reading on without the column. */
static bool fits(const struct tl_cells *cells, enum tl_list_role role, size_t c, bool outright)
{
    const struct tl_cells_column *column = &cells->column[c];
    const struct tl_column_values *v = &column->values;

    if (v->filled == 0)
        return outright || (cells->dated == 0 && cells->sampled <= 1);
    if (role == TL_LIST_ISSUED_ON || role == TL_LIST_DUE_ON)
        return fits_date(column, outright);
    if (role == TL_LIST_REFERENCE || role == TL_LIST_CUSTOMER_NUMBER)
        return outright || fits_number(column, role);
    if (role == TL_LIST_CUSTOMER_NAME)
        return fits_name(column);
    if (role >= TL_LIST_AMOUNT && role <= TL_LIST_CREDIT)
        return fits_amount(column, outright);
    return fits_other(cells, role, c, outright);
}

/* "Paid to Date" is an amount, unlike "Paid Date". */
static bool is_ruled_out(enum tl_list_role role, const char *name)
{
    return says(name, leanings[role].never) && !(role == TL_LIST_PAID_AMOUNT && says(name, "to"));
}

uint32_t tl_columns_score(const struct tl_cells *cells, enum tl_list_role role, size_t column)
{
    const char *name = cells->column[column].name;
    uint32_t score;

    if (leanings[role].least == 0 || cells->column[column].band)
        return 0;
    score = tl_role_by_name(role, tl_bytes_str(name)).score;
    if (score < leanings[role].least || is_ruled_out(role, name) ||
        !fits(cells, role, column, score == SCORE_FULL) || tl_parties_yields(cells, role, column))
        return 0;
    score += says(name, leanings[role].better) ? 4u : 0u;
    score += role == TL_LIST_CUSTOMER_NAME && says(name, "name") ? 2u : 0u;
    score -= says(name, leanings[role].worse) ? 12u : 0u;
    /* Of two that are named alike, the one with values. */
    return score - (cells->column[column].values.filled == 0 ? 20u : 0u);
}

/* The strongest pair of a role and a column first, until none is left. */
void tl_columns_assign(struct tl_cells *cells, const bool fixed[TL_LIST_ALL_ROLES])
{
    size_t pairs = cells->columns * TL_LIST_ALL_ROLES;
    uint32_t *score = tl_mem_new(pairs + 1u, sizeof *score);

    for (size_t i = 0; i < pairs; i++)
        if (!fixed[i % TL_LIST_ALL_ROLES])
            score[i] = tl_columns_score(cells, (enum tl_list_role)(i % TL_LIST_ALL_ROLES),
                                        i / TL_LIST_ALL_ROLES);
    for (;;) {
        size_t best = pairs;

        for (size_t i = 0; i < pairs; i++)
            if (score[i] > score[best] && cells->of[i % TL_LIST_ALL_ROLES] == TL_NO_COLUMN &&
                tl_columns_unused(cells, i / TL_LIST_ALL_ROLES))
                best = i;
        if (best == pairs)
            break;
        cells->of[best % TL_LIST_ALL_ROLES] = best / TL_LIST_ALL_ROLES;
    }
    tl_mem_free(score);
    tl_names_find(cells, fixed[TL_LIST_CUSTOMER_NAME]);
    tl_parties_choose_contact(cells, fixed);
}

bool tl_columns_differ(const struct tl_cells *cells, size_t a, size_t b)
{
    for (size_t i = 0; i < cells->count; i++)
        if (cells->rows[i].dated &&
            strcmp(tl_cell(&cells->rows[i], a), tl_cell(&cells->rows[i], b)) != 0)
            return true;
    return false;
}

bool tl_columns_vary(const struct tl_cells *cells, size_t column)
{
    const char *first = "";

    for (size_t i = 0; i < cells->count; i++) {
        const char *cell =
            cells->dated == 0 || cells->rows[i].dated ? tl_cell(&cells->rows[i], column) : "";

        if (first[0] == '\0')
            first = cell;
        else if (cell[0] != '\0' && strcmp(cell, first) != 0)
            return true;
    }
    return false;
}

enum tl_status tl_columns_unrivaled(struct tl_open_reader *r, enum tl_list_role role,
                                    uint32_t margin, const char *question)
{
    const struct tl_cells *cells = &r->cells;
    size_t chosen = cells->of[role];
    uint32_t best;

    if (chosen == TL_NO_COLUMN || r->fixed[role])
        return TL_OK;
    best = tl_columns_score(cells, role, chosen);
    for (size_t c = 0; c < cells->columns; c++) {
        uint32_t score = tl_columns_unused(cells, c) ? tl_columns_score(cells, role, c) : 0;

        if (score == 0 || score + margin < best || !tl_columns_differ(cells, chosen, c))
            continue;
        if (r->list->question.count == 0)
            tl_layout_offer_column(r, chosen);
        tl_layout_offer_column(r, c);
    }
    return r->list->question.count > 0 ? tl_layout_ask(r, tl_layout_key(role), question) : TL_OK;
}

/* ---- what a list must have ---- */

static bool has_balances(const struct tl_open_reader *r)
{
    for (size_t c = 0; c < r->cells.columns; c++)
        if (r->cells.column[c].band || holds_money(&r->cells.column[c]))
            return true;
    return tl_open_has(r, TL_LIST_AMOUNT) || tl_open_has(r, TL_LIST_OPEN_AMOUNT) ||
           tl_open_has(r, TL_LIST_BALANCE);
}

static enum tl_status refuse_summary(struct tl_open_reader *r)
{
    if (!has_balances(r) && (tl_open_has(r, TL_LIST_STREET) || tl_open_has(r, TL_LIST_EMAIL) ||
                             tl_open_has(r, TL_LIST_PHONE)))
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "it has contact details but no invoices, like a list of customers; give "
                          "it as the file of customers, together with a list of open invoices");
    if (!has_balances(r))
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "it has no columns of dates and amounts; export a report that lists "
                          "each invoice, such as \"Open Invoices\"");
    return tl_why_set(r->why, TL_ERR_ENCODING,
                      "it has balances but no invoices with their dates, like an aging summary; "
                      "export the report that lists each invoice, such as \"A/R Aging Detail\", "
                      "\"Open Invoices\" or \"Aged Receivables Detail\"");
}

#define REVISED_WORDS "revised|new|extended|adjusted|amended|updated|rescheduled|current"

static bool is_other_due(const struct tl_cells *cells, size_t c)
{
    const struct tl_cells_column *column = &cells->column[c];

    return tl_columns_unused(cells, c) && says(column->name, "due") &&
           tl_name_only_words(tl_bytes_str(column->name),
                              "due|date|on|original|orig|old|initial|" REVISED_WORDS) &&
           (holds_days(column) || (column->values.filled == 0 && says(column->name, "date")));
}

/* A revised due date is filled in only where there is one.  The question does not wait until the
 * two columns differ, because this week's choice is remembered. */
static enum tl_status due_check(struct tl_open_reader *r)
{
    struct tl_cells *cells = &r->cells;
    const size_t chosen = cells->of[TL_LIST_DUE_ON];
    size_t other = 0;

    while (other < cells->columns && !is_other_due(cells, other))
        other++;
    if (chosen != TL_NO_COLUMN && other < cells->columns) {
        cells->other_due = other;
        if (!r->fixed[TL_LIST_DUE_ON] && (says(cells->column[chosen].name, REVISED_WORDS) ||
                                          says(cells->column[other].name, REVISED_WORDS))) {
            tl_layout_offer_column(r, chosen);
            tl_layout_offer_column(r, other);
            return tl_layout_ask(
                r, "due_on",
                "which column has the due date (where it is empty, the other one is used)?");
        }
    }
    return tl_columns_unrivaled(r, TL_LIST_DUE_ON, 0, "which column has the due date?");
}

static enum tl_status dates_check(struct tl_open_reader *r)
{
    const struct tl_cells *cells = &r->cells;

    for (size_t c = 0; c < cells->columns; c++)
        if (!r->fixed[TL_LIST_DUE_ON] && !tl_open_has(r, TL_LIST_DUE_ON) &&
            tl_columns_unused(cells, c) && cells->column[c].days * 2u > cells->sampled)
            tl_layout_offer_column(r, c);
    if (r->list->question.count > 0) {
        tl_layout_offer(r, "none", "the list has no due dates");
        return tl_layout_ask(r, "due_on", "which column has the due date?");
    }
    if (!tl_open_has(r, TL_LIST_DUE_ON) && !tl_open_has(r, TL_LIST_ISSUED_ON))
        return tl_open_has(r, TL_LIST_REFERENCE) &&
                       tl_columns_score(cells, TL_LIST_REFERENCE, cells->of[TL_LIST_REFERENCE]) >=
                           SCORE_FULL
                   ? tl_why_set(r->why, TL_ERR_ENCODING,
                                "it has no dates; export it with the invoice date and the due date")
                   : refuse_summary(r);
    return due_check(r);
}

static bool may_be_number(const struct tl_cells *cells, size_t c)
{
    const struct tl_column_values *v = &cells->column[c].values;

    if (tl_role_by_name(TL_LIST_REFERENCE, tl_bytes_str(cells->column[c].name)).score >= SCORE_FAIR)
        return true;
    return !cells->column[c].band && v->codes * 2u > cells->sampled && v->decimals == 0 &&
           v->emails == 0 && cells->column[c].days * 2u < v->filled && v->kinds * 2u > v->looked;
}

static enum tl_status number_check(struct tl_open_reader *r)
{
    static const char question[] = "which column has the invoice number?";
    const struct tl_cells *cells = &r->cells;
    size_t chosen = cells->of[TL_LIST_REFERENCE];

    if (r->fixed[TL_LIST_REFERENCE])
        return TL_OK;
    if (chosen != TL_NO_COLUMN &&
        (cells->dated == 0 || tl_columns_score(cells, TL_LIST_REFERENCE, chosen) >= 35u))
        /* A bare "No" may count transactions, beside a "Ref" that customers know. */
        return tl_columns_unrivaled(
            r, TL_LIST_REFERENCE,
            tl_name_only_words(tl_bytes_str(cells->column[chosen].name), "no") ? 15u : 0u,
            question);
    for (size_t c = 0; c < cells->columns; c++)
        if (c == chosen || (tl_columns_unused(cells, c) && may_be_number(cells, c)))
            tl_layout_offer_column(r, c);
    tl_layout_offer(r, "none", "the rows have no numbers");
    return tl_layout_ask(r, "number", question);
}

/* A column called "Account" may be the general ledger's, which several customers share. */
static bool number_is_shared(const struct tl_open_reader *r)
{
    struct tl_index first = {0};
    bool shared = false;

    if (!tl_open_has(r, TL_LIST_CUSTOMER_NAME)) {
        for (size_t i = 0; i < r->cells.count && !shared; i++)
            shared = r->cells.rows[i].count == 1 && !tl_says_band(tl_cell(&r->cells.rows[i], 0));
        return shared && r->cells.column[r->cells.of[TL_LIST_CUSTOMER_NUMBER]].values.kinds == 1;
    }
    for (size_t i = 0; i < r->cells.count && !shared; i++) {
        const char *number = tl_open_cell(r, i, TL_LIST_CUSTOMER_NUMBER);
        const char *name = tl_open_cell(r, i, TL_LIST_CUSTOMER_NAME);
        size_t *at;

        if (!r->cells.rows[i].dated || number[0] == '\0' || name[0] == '\0')
            continue;
        at = tl_index_at(&first, tl_digest_of(number, ""));
        *at = *at > 0 ? *at : i + 1u;
        shared = strcmp(name, tl_open_cell(r, *at - 1u, TL_LIST_CUSTOMER_NAME)) != 0;
    }
    tl_index_free(&first);
    return shared;
}

static enum tl_status customer_check(struct tl_open_reader *r)
{
    static const char question[] = "which column has the customer's name?";
    size_t *number = &r->cells.of[TL_LIST_CUSTOMER_NUMBER];

    if (*number != TL_NO_COLUMN && !r->fixed[TL_LIST_CUSTOMER_NUMBER] &&
        !tl_says(r->cells.column[*number].name, "customer|cust|client|debtor|bp|kunde*|debitor*") &&
        number_is_shared(r)) {
        *number = TL_NO_COLUMN;
        tl_layout_found(r, "customer_number", "none");
    }
    if (tl_names_may_be_creditor(r))
        return tl_names_ask(r, question);
    return tl_columns_unrivaled(r, TL_LIST_CUSTOMER_NAME, 0, question);
}

enum tl_status tl_columns_find(struct tl_open_reader *r)
{
    enum tl_status status;

    tl_layout_fix_columns(r, r->fixed);
    tl_columns_assign(&r->cells, r->fixed);
    status = dates_check(r);
    if (status == TL_OK)
        status = number_check(r);
    if (status == TL_OK)
        status = customer_check(r);
    if (status == TL_OK)
        status = tl_columns_unrivaled(r, TL_LIST_CURRENCY, 0,
                                      "which column has the currency of the open amount?");
    return status;
}
