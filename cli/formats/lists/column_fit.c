/* How well one column fits a role, by its heading and its values. */
#include "reader.h"

#include <string.h>

#define SCORE_MIN 25u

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
    [TL_LIST_REFERENCE] =
        {SCORE_MIN,
         "po|p|order|purchase|phone|vat|internal|external|project|job|clearing|"
         "date|customer|item|entry|applies|account|bankrupt*|bk|court|docket|probate",
         "id|ref|reference", "invoice|rechnung*|facture|factura"},
    [TL_LIST_CUSTOMER_NUMBER] = {TL_SCORE_FAIR, "po|order|gl|bank|name|item", "account", NULL},
    [TL_LIST_CUSTOMER_NAME] = {SCORE_MIN, NOT_A_NAME, "contact|company|account|last",
                               "customer|client|debtor|kunde*"},
    [TL_LIST_ISSUED_ON] = {TL_SCORE_FAIR, "due|expected|clearing|ship|order|as|modified|voided",
                           "posting|posted|booking|buchung*", "invoice|rechnung*"},
    [TL_LIST_DUE_ON] = {TL_SCORE_FAIR, "past|days|amount|expected|arrears|balance|total", NULL,
                        NULL},
    [TL_LIST_AMOUNT] = {TL_SCORE_FAIR, "item|untaxed|sub|excluded|excl|net|credit|debit", NULL,
                        "original|total"},
    [TL_LIST_OPEN_AMOUNT] = {TL_SCORE_FAIR, "past|days|date|customer|not", NULL, NULL},
    [TL_LIST_BALANCE] = {TL_SCORE_FAIR, "starting|ending|opening|customer",
                         "principal|" TL_EARLIER_WORDS, "current"},
    [TL_LIST_DEBIT] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_CREDIT] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_CURRENCY] = {TL_SCORE_FAIR, "amount|rate|balance|id|total", NULL, NULL},
    [TL_LIST_EMAIL] = {TL_SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_PHONE] = {TL_SCORE_FAIR, ELSEWHERE, "fax", NULL},
    [TL_LIST_STREET] = {TL_SCORE_FAIR, ELSEWHERE "|city|state|zip|postal|country|email|mail|2|3|4",
                        NULL, NULL},
    [TL_LIST_STREET_2] = {TL_SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_POSTCODE] = {TL_SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_CITY] = {TL_SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_STATE] = {TL_SCORE_FAIR, ELSEWHERE, "region", NULL},
    [TL_LIST_COUNTRY] = {TL_SCORE_FAIR, ELSEWHERE, NULL, NULL},
    [TL_LIST_PAID_AMOUNT] = {TL_SCORE_FAIR, "date|at|on", NULL, NULL},
    [TL_LIST_KIND] = {TL_SCORE_FAIR, "customer|item|account|applies", NULL, "transaction|document"},
    [TL_LIST_STATUS] = {TL_SCORE_FAIR, "email|delivery|sent|customer|dunning|address", NULL, NULL},
    [TL_LIST_PAYMENT_STATUS] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_CLEARED] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_SIDE] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_APPLIES_TO] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_LINE_AMOUNT] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_LINE_DETAIL] = {TL_SCORE_FULL, NULL, NULL, NULL},
    [TL_LIST_AGE] = {TL_SCORE_FULL, NULL, NULL, NULL}};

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

static bool fits_date(const struct tl_cells_column *column, bool outright)
{
    const struct tl_column_values *v = &column->values;

    return tl_column_holds_days(column) || (outright && !tl_column_holds_money(column) &&
                                            (v->numbers < v->filled || says(column->name, "date")));
}

static bool fits_number(const struct tl_cells_column *column, enum tl_list_role role)
{
    const struct tl_column_values *v = &column->values;

    return !tl_column_holds_money(column) && v->emails == 0 &&
           (role == TL_LIST_REFERENCE ? v->codes : v->tokens) * 2u > v->filled;
}

static bool fits_amount(const struct tl_cells_column *column, bool outright)
{
    return column->values.numbers > 0 ||
           (outright && column->values.letters == 0 && !tl_column_holds_days(column));
}

static bool fits_name(const struct tl_cells_column *column)
{
    const struct tl_column_values *v = &column->values;

    return !tl_column_holds_days(column) && v->letters * 2u >= v->filled &&
           v->emails * 2u < v->filled;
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
           (role == TL_LIST_PHONE && !tl_column_holds_days(&cells->column[c]) &&
            !says(cells->column[c].name, "fax") && tl_phones_fill(cells, c));
}

/* A column that its heading names outright keeps its role when it is empty this week, or when some
 * values are bad: the row is then refused, which is better than reading on without the column. */
static bool fits(const struct tl_cells *cells, enum tl_list_role role, size_t c, bool outright)
{
    const struct tl_cells_column *column = &cells->column[c];
    const struct tl_column_values *v = &column->values;

    if (v->filled == 0)
        return outright || v->errors > 0 || (cells->dated == 0 && cells->sampled <= 1);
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

/* An import rejects each row whose cell is not what the mapping says, so the values must fit.  One
 * debtor has the same name in every row, as the creditor would, but not in two parts. */
static bool fits_mapping(const struct tl_cells *cells, enum tl_list_role role, size_t c)
{
    const struct tl_cells_column *column = &cells->column[c];
    struct tl_name_heading heading;

    if (role >= TL_LIST_ROLES || !column->named || cells->headless || column->values.filled == 0)
        return false;
    if (tl_values_fit(&column->values, role, cells->sampled))
        return true;
    heading = tl_name_heading_of(tl_bytes_str(column->name));
    return role == TL_LIST_CUSTOMER_NAME && heading.part == TL_NAME_LAST && heading.of_customer &&
           tl_values_may_be_name_part(&column->values);
}

/* Moves a heading's score by the words that speak for or against the role.  Of two columns that are
 * named alike, the one with values wins. */
static uint32_t leaned(uint32_t score, enum tl_list_role role, const char *name, bool has_values)
{
    score += says(name, leanings[role].better) ? 4u : 0u;
    score += role == TL_LIST_CUSTOMER_NAME && says(name, "name") ? 2u : 0u;
    score -= says(name, leanings[role].worse) ? 12u : 0u;
    return score - (has_values ? 0u : 20u);
}

uint32_t tl_columns_fit(const struct tl_cells *cells, enum tl_list_role role, size_t column)
{
    const char *name = cells->column[column].name;
    uint32_t score;

    if (cells->for_mapping && !fits_mapping(cells, role, column))
        return 0;
    /* A client's upload is mapped anew each time, and its numbers, dates and amounts identify its
     * entries.  So only the contact details of a mapping follow the leanings, which may change. */
    if (cells->for_mapping && (role < TL_LIST_EMAIL || role > TL_LIST_CITY)) {
        score = tl_role_by_name(role, tl_bytes_str(name));
        return score >= SCORE_MIN ? score : 0;
    }
    score = leanings[role].least > 0 ? tl_role_by_name(role, tl_bytes_str(name)) : 0;
    if (score == 0 || cells->column[column].band || score < leanings[role].least ||
        is_ruled_out(role, name) || !fits(cells, role, column, score == TL_SCORE_FULL))
        return 0;
    /* Every patient has a discharge, but few borrowers. */
    if (role == TL_LIST_ISSUED_ON &&
        tl_name_is_later_event(tl_bytes_str(name),
                               cells->column[column].values.filled < cells->sampled))
        return 0;
    /* An earlier balance or date counts only where the list has no better one. */
    if (role <= TL_LIST_CREDIT || role == TL_LIST_PAID_AMOUNT) {
        const struct tl_stated_columns stated =
            tl_stated_columns_among(cells->columns, cells->heading);

        if (tl_stated_columns_have(&stated, column))
            return role == TL_LIST_BALANCE && column == stated.of[TL_STATED_BALANCE] ? 1u : 0u;
    }
    return leaned(score, role, name, cells->column[column].values.filled > 0);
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
