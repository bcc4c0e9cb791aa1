/* Whose a column is.  A list may name the creditor, the place that was served and the one who is
 * billed, and only the last of them gets the letters. */
#include "reader.h"

#include "tl/basics.h"

#define PLACE_WORDS  "property|site|jobsite|premises|building|service|job|location|store|sell|sold"
#define BILLED_WORDS "bill|billed|billing|mailing|guarantor|responsible"

/* More than any heading scores, so that whose a column is counts first. */
#define PARTY_STEP 200u

enum party { PLACE, UNSTATED, BILLED };

/* The street is first, because the rest of the address follows it. */
static const enum tl_list_role contact_roles[] = {TL_LIST_STREET, TL_LIST_STREET_2, TL_LIST_CITY,
                                                  TL_LIST_STATE,  TL_LIST_POSTCODE, TL_LIST_COUNTRY,
                                                  TL_LIST_EMAIL,  TL_LIST_PHONE};
#define CONTACT_ROLES TL_COUNT(contact_roles)

static const char *heading(const struct tl_cells *cells, size_t c)
{
    return c != TL_NO_COLUMN ? cells->column[c].name : "";
}

static enum party party_of(const struct tl_cells *cells, size_t c)
{
    if (tl_says(heading(cells, c), BILLED_WORDS))
        return BILLED;
    return tl_says(heading(cells, c), PLACE_WORDS) ? PLACE : UNSTATED;
}

static bool is_filled_as(const struct tl_cells *cells, enum tl_list_role role, size_t c)
{
    return cells->column[c].values.filled > 0 && tl_columns_fit(cells, role, c) > 0;
}

bool tl_parties_yields(const struct tl_cells *cells, enum tl_list_role role, size_t column)
{
    if ((role != TL_LIST_CUSTOMER_NAME && role != TL_LIST_CUSTOMER_NUMBER) ||
        party_of(cells, column) != PLACE)
        return false;
    for (size_t c = 0; c < cells->columns; c++)
        if (party_of(cells, c) != PLACE &&
            tl_says(heading(cells, c), BILLED_WORDS "|tenant|resident|lessee") &&
            !tl_says(heading(cells, c), "contact|attention|attn") && is_filled_as(cells, role, c))
            return true;
    return false;
}

/* ---- the creditor's own details ---- */

static bool is_of_company(const struct tl_cells *cells, size_t c)
{
    return tl_says(heading(cells, c), "company|organi*|business|entity|subsidiary|firm") &&
           !tl_says(heading(cells, c), BILLED_WORDS "|customer|client|debtor|partner");
}

static bool company_details_vary(const struct tl_cells *cells)
{
    for (size_t c = 0; c < cells->columns; c++)
        for (size_t i = 0; i < CONTACT_ROLES && is_of_company(cells, c); i++)
            if (is_filled_as(cells, contact_roles[i], c) && tl_columns_vary(cells, c))
                return true;
    return false;
}

/* A list of one customer shows it too, if it names a company that is not that customer. */
static bool company_is_creditor(const struct tl_cells *cells)
{
    const size_t name = cells->of[TL_LIST_CUSTOMER_NAME];

    if (tl_name_is_company(heading(cells, name)) || company_details_vary(cells))
        return false;
    if (name == TL_NO_COLUMN)
        return cells->dated > 0;
    for (size_t c = 0; c < cells->columns; c++)
        if (tl_name_is_company(heading(cells, c)) && cells->column[c].values.filled > 0 &&
            tl_columns_differ(cells, name, c))
            return !tl_columns_vary(cells, c);
    return tl_columns_vary(cells, name);
}

/* ---- one party's address ---- */

struct party_choice {
    const struct tl_cells *cells;
    bool own_company;
};

/* 0 for the creditor's columns and for those that have another role. */
static uint32_t free_score(const struct party_choice *ch, enum tl_list_role role, size_t c)
{
    const struct tl_cells *cells = ch->cells;

    if ((cells->of[role] != c && !tl_columns_unused(cells, c)) ||
        tl_says(heading(cells, c), TL_SELLER_WORDS) || (ch->own_company && is_of_company(cells, c)))
        return 0;
    return tl_columns_fit(cells, role, c);
}

/* How many cells the party's fullest column of that role has. */
static size_t party_fills(const struct party_choice *ch, enum party party, enum tl_list_role role)
{
    size_t most = 0;

    for (size_t c = 0; c < ch->cells->columns; c++)
        if (party_of(ch->cells, c) == party && ch->cells->column[c].values.filled > most &&
            free_score(ch, role, c) > 0)
            most = ch->cells->column[c].values.filled;
    return most;
}

/* A billing address goes before a plain one if it is as complete, and is not another person's. */
static bool is_billing_street(const struct party_choice *ch, size_t c)
{
    const struct tl_cells *cells = ch->cells;

    return party_of(cells, c) == BILLED && party_fills(ch, BILLED, TL_LIST_CITY) > 0 &&
           cells->column[c].values.filled >= party_fills(ch, UNSTATED, TL_LIST_STREET) &&
           !(tl_says(heading(cells, c), "guarantor|responsible") &&
             tl_says(heading(cells, cells->of[TL_LIST_CUSTOMER_NAME]), "patient"));
}

/* 0: the column belongs to another address than the street does. */
static uint32_t rank_of(const struct party_choice *ch, enum tl_list_role role, size_t c)
{
    const size_t street = ch->cells->of[TL_LIST_STREET];
    const enum party party = party_of(ch->cells, c);
    const bool filled = ch->cells->column[c].values.filled > 0;

    if (role == TL_LIST_STREET && is_billing_street(ch, c))
        return 3;
    if (role == TL_LIST_STREET || role == TL_LIST_EMAIL || role == TL_LIST_PHONE ||
        street == TL_NO_COLUMN)
        return party != PLACE && filled ? 2 : 1;
    if (party == party_of(ch->cells, street))
        return filled ? 2 : 1;
    return party_fills(ch, party, TL_LIST_STREET) > 0 ? 0 : 1;
}

static size_t best_column(const struct party_choice *ch, enum tl_list_role role)
{
    size_t best = TL_NO_COLUMN;
    uint32_t most = 0;

    for (size_t c = 0; c < ch->cells->columns; c++) {
        const uint32_t score = free_score(ch, role, c);
        const uint32_t rank = score > 0 ? rank_of(ch, role, c) : 0;

        if (rank > 0 && rank * PARTY_STEP + score > most) {
            most = rank * PARTY_STEP + score;
            best = c;
        }
    }
    return best;
}

void tl_parties_choose_contact(struct tl_cells *cells, const bool fixed[TL_LIST_ALL_ROLES])
{
    const struct party_choice ch = {cells, company_is_creditor(cells)};

    for (size_t i = 0; i < CONTACT_ROLES; i++)
        if (!fixed[contact_roles[i]])
            cells->of[contact_roles[i]] = best_column(&ch, contact_roles[i]);
}
