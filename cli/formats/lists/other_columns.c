/* The columns beside numbers, customers and amounts: an invoice's own texts, and those that nothing
 * reads. */
#include "reader.h"

#include "intake/column.h"

#include <string.h>

#define CUT_MARK "..."

static bool heads_po_number(const char *name)
{
    return (tl_says(name, "po|p|bestellnummer") ||
            (tl_says(name, "purchase|customer|your") && tl_says(name, "order"))) &&
           tl_name_only_words(tl_bytes_str(name), "po|p|o|purchase|order|customer|cust|client|your|"
                                                  "no|nr|num|number|ref|bestellnummer");
}

/* Customers will read it, so "Notes" and "Internal memo" do not count. */
static bool heads_description(const char *name)
{
    return tl_says(name, "description|desc|memo|subject|beschreibung|descripcion|concepto") &&
           tl_name_only_words(tl_bytes_str(name),
                              "description|desc|memo|subject|beschreibung|descripcion|concepto|"
                              "invoice|statement|line|item|service");
}

static bool heads_reference(const char *name)
{
    return tl_says(name, "invoice") && tl_says(name, "reference") &&
           tl_name_only_words(tl_bytes_str(name), "invoice|reference");
}

size_t tl_other_column_choose(struct tl_open_reader *r, const char *key,
                              bool (*heads)(const char *))
{
    const char *named = tl_layout_get(r, key);

    if (named != NULL)
        return tl_layout_column(r, named);
    for (size_t c = 0; heads != NULL && c < r->cells.columns; c++) {
        if (!tl_columns_unused(&r->cells, c) || !heads(r->cells.column[c].name))
            continue;
        tl_layout_found_column(r, key, c);
        return c;
    }
    return TL_NO_COLUMN;
}

/* Beside "Invoice Number", an "Invoice Reference" is a free text that the invoice shows: a PO
 * number in one row and a subject in the next.  Beside "Document Number" it names another document.
 */
static size_t description_choose(struct tl_open_reader *r)
{
    const size_t number = r->cells.of[TL_LIST_REFERENCE];
    const bool business = !r->request->of_consumers;
    const size_t column =
        tl_other_column_choose(r, TL_KEY_DESCRIPTION, business ? heads_description : NULL);

    if (column != TL_NO_COLUMN || !business || number == TL_NO_COLUMN ||
        !tl_says(r->cells.column[number].name, "invoice"))
        return column;
    return tl_other_column_choose(r, TL_KEY_DESCRIPTION, heads_reference);
}

/* It cuts at a whole character. */
static const char *shortened(struct tl_texts **texts, const char *text, size_t max)
{
    size_t len = max - strlen(CUT_MARK);

    if (strlen(text) <= max)
        return text;
    while (len > 0 && ((uint8_t)text[len] & 0xc0u) == 0x80u)
        len--;
    return tl_texts_print(texts, "%.*s" CUT_MARK, (int)len, text);
}

/* The rows of one invoice each add what is new. */
static void text_add(struct tl_open_reader *r, const char **to, const char *cell, size_t max)
{
    struct tl_texts **texts = &r->list->texts;
    const size_t len = strlen(*to);

    if (cell[0] == '\0' || tl_cell_error(tl_bytes_str(cell)) != NULL || strstr(*to, cell) != NULL ||
        len + 2u * strlen(CUT_MARK) >= max)
        return;
    *to = shortened(texts, len > 0 ? tl_texts_print(texts, "%s; %s", *to, cell) : cell, max);
}

struct consumer_columns {
    struct tl_stated_columns stated;
    struct tl_identity_columns identity;
    struct tl_intake_columns facts;
};

static void texts_take(struct tl_open_reader *r, size_t po_number, size_t description,
                       const struct consumer_columns *more)
{
    struct tl_text_index last = {0}; /* by number: its latest item, from 1 */
    size_t items = 0;

    for (size_t i = 0; i < r->cells.count; i++) {
        const struct tl_entry_row *entry = &r->entries[i];
        struct tl_open_item *item;
        size_t *at;

        if (entry->skipped && entry->reason != TL_SKIP_LINE_ITEM)
            continue;
        at = tl_index_at(&last, tl_digest_of(tl_open_cell(r, i, TL_LIST_REFERENCE), ""));
        if (!entry->skipped)
            *at = ++items;
        item = *at > 0 ? &r->list->items[*at - 1u] : NULL;
        if (item == NULL || item->kind != TL_OPEN_INVOICE || item->customer != entry->customer)
            continue;
        if (item->itemization == NULL)
            item->itemization = tl_stated_cells(r, &more->stated, i);
        if (item->identity == NULL)
            item->identity = tl_identities_cells(&r->cells, &more->identity, i);
        if (item->facts == NULL)
            item->facts = tl_facts_cells(r, &more->facts, i);
        text_add(r, &item->po_number, tl_cell(&r->cells.rows[i], po_number), TL_PO_NUMBER_MAX);
        text_add(r, &item->description, tl_cell(&r->cells.rows[i], description),
                 TL_DESCRIPTION_MAX);
    }
    tl_index_free(&last);
}

void tl_other_columns_read(struct tl_open_reader *r)
{
    const struct tl_cells *cells = &r->cells;
    const size_t po_number = tl_other_column_choose(r, TL_KEY_PO_NUMBER, heads_po_number);
    const size_t description = description_choose(r);
    const struct consumer_columns more = {tl_stated_columns_among(cells->columns, cells->heading),
                                          tl_identities_find(cells, r->request->of_consumers),
                                          tl_facts_find(r)};
    bool *used = tl_texts_room(cells->texts, (cells->columns + 1u) * sizeof *used);

    if (po_number != TL_NO_COLUMN || description != TL_NO_COLUMN || more.stated.any ||
        r->request->of_consumers)
        texts_take(r, po_number, description, &more);
    /* Aging bands only divide the open amount. */
    for (size_t c = 0; c < cells->columns; c++)
        used[c] = !tl_columns_unused(cells, c) || cells->column[c].band ||
                  cells->column[c].deducted || cells->column[c].written_off ||
                  c == cells->other_due || c == r->terms || c == r->home_amount || c == po_number ||
                  c == description || tl_stated_columns_have(&more.stated, c) ||
                  c == tl_addresses_language_column(cells) ||
                  (!r->request->of_consumers && c == tl_addresses_contact_column(cells)) ||
                  tl_identity_columns_have(&more.identity, c) ||
                  tl_intake_column_field(&more.facts, c) < TL_INTAKE_FIELDS;
    tl_billed_columns_read(r, used);
    r->list->unused = tl_columns_left(cells, used);
}
