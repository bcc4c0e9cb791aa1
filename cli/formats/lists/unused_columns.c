/* Asks about a column without a role whose values would change what a row means (ADR 158). */
#include "reader.h"

#include "tl/basics.h"

/* A status in such a column is not the invoice's. */
#define OTHER_SUBJECTS                                                                             \
    "email|mail|delivery|sent|ship*|fulfil*|order|customer|account|name|address|dunning|dispute|"  \
    "insurance|claim|project|job|policy|service|membership|subscription|contract|lease|plan"
#define VOID_WORDS "void|voided|cancel*|reversed|deleted|storn*|draft"

static bool is_open(const struct tl_entry_row *entry)
{
    return entry->class == TL_IS_ITEM && !entry->skipped && entry->written_minor != 0;
}

static enum tl_status ask(struct tl_open_reader *r, size_t column, size_t row,
                          enum tl_list_role role, const char *what)
{
    struct tl_cells_column *asked = &r->cells.column[column];

    asked->example = tl_cell(&r->cells.rows[row], column);
    tl_layout_offer_column(r, column);
    tl_layout_offer(r, "none", "it is about something else");
    return tl_layout_ask(r, tl_layout_key(role),
                         tl_texts_print(&r->list->texts,
                                        "line %u has \"%s\" under \"%s\"; which column has %s?",
                                        r->cells.rows[row].line, TL_BRIEF(40, asked->example),
                                        TL_BRIEF(60, asked->name), what));
}

/* The first open row to which a column of currency codes gives another currency; or SIZE_MAX. */
static size_t other_currency_row(const struct tl_open_reader *r, size_t column)
{
    size_t found = SIZE_MAX;
    size_t filled = 0;
    size_t codes = 0;

    for (size_t i = 0; i < r->cells.count; i++) {
        const char *cell = is_open(&r->entries[i]) ? tl_cell(&r->cells.rows[i], column) : "";
        /* "840" is a number, and "Ron" a name. */
        const struct tl_currency *currency =
            (uint8_t)cell[0] >= 'a' || (cell[0] >= 'A' && cell[1] < 'a')
                ? tl_currency_find(tl_bytes_str(cell))
                : NULL;

        filled += cell[0] != '\0';
        codes += currency != NULL;
        if (found == SIZE_MAX && currency != NULL && currency != r->entries[i].currency)
            found = i;
        if (filled > 2u * codes + TL_VALUES_KEPT)
            return SIZE_MAX;
    }
    return 2u * codes > filled ? found : SIZE_MAX;
}

/* A status and little else, unlike a description such as "Cancellation of the order". */
static bool ends_row(const char *cell)
{
    static const char words[] = VOID_WORDS "|paid|failed|declined|bounced|returned|rejected";

    return (uint8_t)cell[0] >= 'A' && strlen(cell) <= 24 && tl_says(cell, words) &&
           tl_name_only_words(tl_bytes_str(cell), VOID_WORDS
                              "|paid|failed|declined|bounced|returned|rejected|invoice|payment|in|"
                              "full|fully|nsf");
}

/* The first open row that the column marks as void, paid or failed; or SIZE_MAX. */
static size_t ended_row(const struct tl_open_reader *r, size_t column)
{
    const char *name = r->cells.column[column].name;
    const bool flag = tl_says(name, VOID_WORDS) &&
                      tl_name_only_words(tl_bytes_str(name), VOID_WORDS "|is|invoice|flag");
    const char *last = "";

    for (size_t i = 0; i < r->cells.count; i++) {
        const char *cell = is_open(&r->entries[i]) ? tl_cell(&r->cells.rows[i], column) : "";

        if (cell[0] == '\0' || strcmp(cell, last) == 0)
            continue;
        last = cell;
        /* "Paid" ends an invoice, and "failed" a payment or credit. */
        if (flag ? tl_says(cell, "yes|y|true|x|1|ja|" VOID_WORDS)
                 : ends_row(cell) && (tl_says(cell, VOID_WORDS) ||
                                      (r->entries[i].signed_minor < 0) != tl_says(cell, "paid")))
            return i;
    }
    return SIZE_MAX;
}

enum tl_status tl_unused_columns_check(struct tl_open_reader *r)
{
    const enum tl_list_role status =
        tl_open_has(r, TL_LIST_STATUS) ? TL_LIST_PAYMENT_STATUS : TL_LIST_STATUS;
    const bool lacks_currency = !tl_open_has(r, TL_LIST_CURRENCY) && !r->fixed[TL_LIST_CURRENCY];
    const bool lacks_status = !tl_open_has(r, status) && !r->fixed[status];
    const struct tl_intake_columns facts = tl_facts_find(r);

    for (size_t c = 0; c < r->cells.columns; c++) {
        size_t row;

        if (!tl_columns_unused(&r->cells, c) || c == r->terms ||
            tl_intake_column_field(&facts, c) < TL_INTAKE_FIELDS)
            continue;
        row = lacks_currency ? other_currency_row(r, c) : SIZE_MAX;
        if (row != SIZE_MAX)
            return ask(r, c, row, TL_LIST_CURRENCY, "the currency of the open amount");
        row = lacks_status && !tl_says(r->cells.column[c].name, OTHER_SUBJECTS) ? ended_row(r, c)
                                                                                : SIZE_MAX;
        if (row != SIZE_MAX)
            return ask(r, c, row, status, "the row's status");
    }
    return TL_OK;
}
