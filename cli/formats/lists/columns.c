/* Decides which column is what, and asks where two could be. */
#include "reader.h"

#include "base/mem.h"
#include "intake/column.h"

uint32_t tl_columns_score(const struct tl_cells *cells, enum tl_list_role role, size_t column)
{
    const uint32_t score = tl_columns_fit(cells, role, column);

    return score > 0 && !cells->for_mapping && tl_parties_yields(cells, role, column) ? 0 : score;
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
        if (r->cells.column[c].band || tl_column_holds_money(&r->cells.column[c]))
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

    return tl_columns_unused(cells, c) && tl_says(column->name, "due") &&
           tl_name_only_words(tl_bytes_str(column->name),
                              "due|date|on|original|orig|old|initial|" REVISED_WORDS) &&
           (tl_column_holds_days(column) ||
            (column->values.filled == 0 && tl_says(column->name, "date")));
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
        if (!r->fixed[TL_LIST_DUE_ON] && (tl_says(cells->column[chosen].name, REVISED_WORDS) ||
                                          tl_says(cells->column[other].name, REVISED_WORDS))) {
            tl_layout_offer_column(r, chosen);
            tl_layout_offer_column(r, other);
            return tl_layout_ask(
                r, "due_on",
                "which column has the due date (where it is empty, the other one is used)?");
        }
    }
    return tl_columns_unrivaled(r, TL_LIST_DUE_ON, 0, "which column has the due date?");
}

/* Such a column fits no role, or passes for amounts, so its cause would never be named. */
static enum tl_status day_numbers_check(struct tl_open_reader *r)
{
    for (size_t c = 0; c < r->cells.columns; c++) {
        const struct tl_cells_column *column = &r->cells.column[c];
        const enum tl_list_role role = tl_values_numbered_days(&column->values, column->name);
        const bool second_amount = r->cells.of[TL_LIST_OPEN_AMOUNT] == c &&
                                   column->values.decimals == 0 && !r->fixed[TL_LIST_OPEN_AMOUNT] &&
                                   tl_open_has(r, TL_LIST_BALANCE);

        if (role != TL_LIST_ALL_ROLES &&
            (r->cells.of[role] == c || (!tl_open_has(r, role) && !r->fixed[role] &&
                                        (tl_columns_unused(&r->cells, c) || second_amount))))
            return tl_why_set(r->why, TL_ERR_ENCODING,
                              "\"%s\" in column \"%s\" " TL_DAY_NUMBER_FAULT,
                              TL_BRIEF(40, column->example), column->name);
    }
    return TL_OK;
}

static enum tl_status dates_check(struct tl_open_reader *r)
{
    const struct tl_cells *cells = &r->cells;

    for (size_t c = 0; c < cells->columns; c++)
        if (!r->fixed[TL_LIST_DUE_ON] && !tl_open_has(r, TL_LIST_DUE_ON) &&
            tl_columns_unused(cells, c) && cells->column[c].values.day.count * 2u > cells->sampled)
            tl_layout_offer_column(r, c);
    if (r->list->question.count > 0) {
        tl_layout_offer(r, "none", "the list has no due dates");
        return tl_layout_ask(r, "due_on", "which column has the due date?");
    }
    if (!tl_open_has(r, TL_LIST_DUE_ON) && !tl_open_has(r, TL_LIST_ISSUED_ON))
        return tl_open_has(r, TL_LIST_REFERENCE) &&
                       tl_columns_score(cells, TL_LIST_REFERENCE, cells->of[TL_LIST_REFERENCE]) >=
                           TL_SCORE_FULL
                   ? tl_why_set(r->why, TL_ERR_ENCODING,
                                "it has no dates; export it with the invoice date and the due date")
                   : refuse_summary(r);
    return due_check(r);
}

static bool may_be_number(const struct tl_cells *cells, size_t c)
{
    const struct tl_column_values *v = &cells->column[c].values;

    if (tl_role_by_name(TL_LIST_REFERENCE, tl_bytes_str(cells->column[c].name)) >= TL_SCORE_FAIR)
        return true;
    return !cells->column[c].band && v->codes * 2u > cells->sampled && v->decimals == 0 &&
           v->emails == 0 && cells->column[c].values.day.count * 2u < v->filled &&
           v->kinds * 2u > v->looked;
}

static bool numbers_each_row(const struct tl_cells *cells, size_t c)
{
    struct tl_text_index seen = {0};
    bool each = cells->dated > 0;

    for (size_t i = 0; i < cells->count && each; i++) {
        const char *cell = tl_cell(&cells->rows[i], c);

        if (cells->rows[i].dated && cell[0] != '\0')
            each = (*tl_index_at(&seen, tl_digest_of(cell, "")))++ == 0;
    }
    tl_index_free(&seen);
    return each && cells->column[c].values.codes * 2u > cells->sampled &&
           !tl_column_holds_money(&cells->column[c]);
}

/* A lender has no invoices: the loan, or else the account, is the debt.  The account's number stays
 * the customer's too, because consumers share names. */
static size_t account_column(const struct tl_cells *cells)
{
    size_t found = TL_NO_COLUMN;

    for (size_t c = 0; c < cells->columns; c++) {
        const char *name = cells->column[c].name;

        if (tl_says(name, found == TL_NO_COLUMN ? "loan|account|acct" : "loan") &&
            tl_name_only_words(tl_bytes_str(name),
                               "loan|account|acct|client|patient|no|num|nbr|number|id") &&
            numbers_each_row(cells, c))
            found = c;
    }
    return found;
}

/* "Case Number" in a few rows is a court's. */
static bool lacks_number(const struct tl_cells *cells)
{
    const size_t c = cells->of[TL_LIST_REFERENCE];

    return c == TL_NO_COLUMN || tl_columns_score(cells, TL_LIST_REFERENCE, c) < 35u ||
           (tl_says(cells->column[c].name, "case") &&
            cells->column[c].values.filled < cells->sampled);
}

static enum tl_status number_check(struct tl_open_reader *r)
{
    static const char question[] = "which column has the invoice number?";
    const struct tl_cells *cells = &r->cells;
    size_t chosen = cells->of[TL_LIST_REFERENCE];

    if (r->fixed[TL_LIST_REFERENCE])
        return TL_OK;
    if (r->request->of_consumers && lacks_number(cells) && account_column(cells) != TL_NO_COLUMN) {
        r->cells.of[TL_LIST_REFERENCE] = account_column(cells);
        return TL_OK;
    }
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
    struct tl_text_index first = {0};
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
    if (r->cells.name.unclear != TL_NAME_NO_COLUMN)
        return tl_name_refuse_unclear(r->cells.column[r->cells.name.unclear].name, r->why);
    return tl_columns_unrivaled(r, TL_LIST_CUSTOMER_NAME, 0, question);
}

enum tl_status tl_columns_find(struct tl_open_reader *r)
{
    enum tl_status status;

    tl_layout_fix_columns(r, r->fixed);
    tl_columns_assign(&r->cells, r->fixed);
    status = day_numbers_check(r);
    if (status == TL_OK)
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
