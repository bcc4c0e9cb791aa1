/* A list in several currencies may state an amount twice: "Open Balance" in the firm's own
 * currency, and "Foreign Open Balance" in the row's.  The two must never be mixed. */
#include "reader.h"

#include "tl/basics.h"

#include <string.h>
#include <strings.h>

static bool is_foreign(const struct tl_cells_column *column)
{
    return tl_says(column->name, TL_FOREIGN_WORDS) && !tl_says(column->name, TL_HOME_WORDS);
}

static bool has_name(const char *whole, const char *part)
{
    for (; *whole != '\0' && *part != '\0'; whole++)
        if (strncasecmp(whole, part, strlen(part)) == 0)
            return true;
    return false;
}

/* "Transaction Number" is no twin of "Number". */
static bool is_amount(const struct tl_cells *cells, size_t column)
{
    for (enum tl_list_role role = TL_LIST_AMOUNT; role <= TL_LIST_CREDIT; role++)
        if (tl_columns_score(cells, role, column) > 0)
            return true;
    return false;
}

static bool are_twins(const struct tl_cells *cells, size_t home, size_t foreign)
{
    return is_foreign(&cells->column[foreign]) && !is_foreign(&cells->column[home]) &&
           is_amount(cells, home) &&
           (has_name(cells->column[foreign].name, cells->column[home].name) ||
            (tl_columns_score(cells, TL_LIST_OPEN_AMOUNT, home) > 0 &&
             tl_columns_score(cells, TL_LIST_OPEN_AMOUNT, foreign) > 0));
}

/* The other column of its pair, or TL_NO_COLUMN. */
static size_t twin_of(const struct tl_cells *cells, size_t column)
{
    for (size_t c = 0; c < cells->columns && column != TL_NO_COLUMN; c++)
        if (are_twins(cells, column, c) || are_twins(cells, c, column))
            return c;
    return TL_NO_COLUMN;
}

/* The first row whose amount was converted between the two, or SIZE_MAX. */
static size_t converted_row(const struct tl_open_reader *r, size_t home, size_t foreign)
{
    for (size_t i = 0; i < r->cells.count; i++) {
        const int64_t amount = r->cells.rows[i].dated ? tl_forms_rough(r, i, foreign) : 0;

        if (amount != 0 && tl_forms_rough(r, i, home) != 0 && tl_forms_rough(r, i, home) != amount)
            return i;
    }
    return SIZE_MAX;
}

/* The same for any pair.  It gives that pair the row's values as examples, so that a question shows
 * the difference. */
size_t tl_foreign_row(struct tl_open_reader *r)
{
    size_t found = SIZE_MAX;

    for (size_t c = 0; c < r->cells.columns; c++) {
        const size_t home = is_foreign(&r->cells.column[c]) ? twin_of(&r->cells, c) : TL_NO_COLUMN;
        const size_t row = home != TL_NO_COLUMN ? converted_row(r, home, c) : SIZE_MAX;

        if (row == SIZE_MAX)
            continue;
        r->cells.column[c].example = tl_cell(&r->cells.rows[row], c);
        r->cells.column[home].example = tl_cell(&r->cells.rows[row], home);
        found = row;
    }
    return found;
}

static enum tl_status home_amount_ask(struct tl_open_reader *r, size_t row, size_t twin)
{
    const char *text = tl_texts_print(
        &r->list->texts,
        "line %u is in %.8s, but its open amount is read from a column in your own currency; %s",
        r->cells.rows[row].line, tl_open_cell(r, row, TL_LIST_CURRENCY),
        twin != TL_NO_COLUMN
            ? "which column has the customer's amount?"
            : "export the foreign balance too, or should all be asked for in yours?");

    if (twin == TL_NO_COLUMN) {
        tl_layout_offer(r, "none", "all amounts are in your own currency");
        return tl_layout_ask(r, "currency", text);
    }
    tl_layout_offer_column(r, twin);
    return tl_layout_ask(r, tl_open_states_open(r) ? "open_amount" : "amount", text);
}

/* What was billed and paid must be in the currency of what is open. */
static void others_follow(struct tl_open_reader *r)
{
    static const enum tl_list_role roles[] = {TL_LIST_AMOUNT, TL_LIST_PAID_AMOUNT};

    for (size_t i = 0; i < TL_COUNT(roles); i++) {
        size_t *of = &r->cells.of[roles[i]];

        if (*of != TL_NO_COLUMN && !is_foreign(&r->cells.column[*of]) &&
            (twin_of(&r->cells, *of) != TL_NO_COLUMN || !r->subtract_paid))
            *of = twin_of(&r->cells, *of);
    }
}

/* An answer is checked too, because a week of the firm's own currency makes either look right. */
enum tl_status tl_foreign_columns_check(struct tl_open_reader *r)
{
    const size_t row = tl_foreign_row(r);
    const size_t open = r->cells.of[tl_open_states_open(r) ? TL_LIST_OPEN_AMOUNT : TL_LIST_AMOUNT];
    const size_t twin = twin_of(&r->cells, open);
    const struct tl_currency *stated;

    if (open != TL_NO_COLUMN && twin != TL_NO_COLUMN && is_foreign(&r->cells.column[open]))
        r->home_amount = twin;
    if (row == SIZE_MAX)
        return TL_OK;
    stated = tl_says_currency(tl_open_cell(r, row, TL_LIST_CURRENCY));
    if (open == TL_NO_COLUMN || !is_foreign(&r->cells.column[open]))
        return stated != NULL &&
                       !tl_says(r->cells.column[r->cells.of[TL_LIST_CURRENCY]].name,
                                TL_HOME_WORDS) &&
                       (stated->number != r->request->currency ||
                        tl_columns_vary(&r->cells, r->cells.of[TL_LIST_CURRENCY]))
                   ? home_amount_ask(r, row, twin)
                   : TL_OK;
    if (stated == NULL && tl_says_currency(tl_cell(&r->cells.rows[row], open)) == NULL &&
        tl_says(r->cells.column[open].name, "foreign|fcy|fremdwahrung"))
        return tl_why_set(
            r->why, TL_ERR_ENCODING,
            "line %u does not say which currency \"%s\" is in; export the currency too",
            r->cells.rows[row].line, r->cells.column[open].name);
    others_follow(r);
    return TL_OK;
}
