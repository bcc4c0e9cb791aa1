/* Finds the addresses to which each invoice was billed. */
#include "reader.h"

#include "base/mem.h"
#include "base/words.h"

#include <strings.h>

#define BILLED "bill|billed|billing"

/* Few rows may have one, and a cell may have several. */
static bool has_email(const struct tl_cells *cells, size_t column)
{
    for (size_t i = 0; i < cells->count; i++)
        if (strchr(tl_cell(&cells->rows[i], column), '@') != NULL)
            return true;
    return false;
}

static size_t email_column(struct tl_open_reader *r)
{
    const struct tl_cells *cells = &r->cells;
    const char *named = tl_layout_get(r, TL_KEY_BILLED_TO);

    if (named != NULL)
        return tl_layout_column(r, named);
    for (size_t c = 0; c < cells->columns; c++) {
        if (!tl_columns_unused(cells, c) || !tl_name_is_billed_email(cells->column[c].name) ||
            !has_email(cells, c))
            continue;
        tl_layout_found_column(r, TL_KEY_BILLED_TO, c);
        return c;
    }
    return TL_NO_COLUMN;
}

static size_t postal_column(const struct tl_cells *cells, enum tl_list_role role)
{
    size_t best = TL_NO_COLUMN;
    uint32_t most = 0;

    for (size_t c = 0; c < cells->columns; c++) {
        const bool free = cells->of[role] == c || tl_columns_unused(cells, c);
        const uint32_t score = free && tl_says(cells->column[c].name, BILLED) &&
                                       !tl_says(cells->column[c].name, TL_SELLER_WORDS)
                                   ? tl_columns_fit(cells, role, c)
                                   : 0;

        best = score > most ? c : best;
        most = score > most ? score : most;
    }
    return best;
}

static const enum tl_list_role postal_roles[] = {TL_LIST_STREET, TL_LIST_STREET_2, TL_LIST_CITY,
                                                 TL_LIST_STATE,  TL_LIST_POSTCODE, TL_LIST_COUNTRY};
#define POSTAL_ROLES TL_COUNT(postal_roles)

struct billing {
    struct tl_open_reader *r;
    struct tl_cells billed; /* the same cells, with the roles on the billing columns */
    unsigned shared;        /* parts whose billing columns are the customer's too */
    uint8_t *varied;        /* of each customer: the shared parts in which its rows differ */
};

static void columns_find(struct billing *b)
{
    const struct tl_cells *cells = &b->r->cells;
    const size_t email = email_column(b->r);
    const size_t street = postal_column(cells, TL_LIST_STREET);

    b->billed = *cells;
    if (email == TL_NO_COLUMN || email == cells->of[TL_LIST_EMAIL])
        b->shared |= TL_BILLED_EMAIL;
    else
        b->billed.of[TL_LIST_EMAIL] = email;
    /* Under a plain heading, rows that differ are more often one address in two spellings. */
    if (street != TL_NO_COLUMN && street == cells->of[TL_LIST_STREET])
        b->shared |= TL_BILLED_POSTAL;
    else
        for (size_t i = 0; i < POSTAL_ROLES; i++)
            b->billed.of[postal_roles[i]] =
                street != TL_NO_COLUMN ? postal_column(cells, postal_roles[i]) : TL_NO_COLUMN;
}

/* A field that is filled beforehand is not looked for. */
static struct tl_open_customer billed_in(const struct billing *b, size_t row)
{
    struct tl_open_customer billed = {"", "",  "",  "",  "", "",   "",
                                      "", "-", "-", "-", "", NULL, false};

    tl_addresses_take(&b->billed, row, &billed);
    if (strchr(billed.email, '@') == NULL)
        billed.email = "";
    if (billed.city[0] == '\0' && billed.postcode[0] == '\0')
        billed.street = "";
    return billed;
}

static void note_varied(struct billing *b, size_t row, struct tl_open_item *item)
{
    const struct tl_open_customer billed = billed_in(b, row);

    b->varied[item->customer] |=
        (uint8_t)(b->shared & tl_billed_differs(&billed, &b->r->list->customers[item->customer]));
}

static void take_row(struct billing *b, size_t row, struct tl_open_item *item)
{
    const unsigned usual = b->shared & ~(unsigned)b->varied[item->customer];
    struct tl_open_customer billed = billed_in(b, row);

    item->shared = (uint8_t)(b->shared & tl_billed_parts(&billed));
    if ((usual & TL_BILLED_EMAIL) != 0)
        billed.email = "";
    if ((usual & TL_BILLED_POSTAL) != 0)
        billed.street = "";
    if (tl_billed_parts(&billed) != 0)
        item->billed =
            memcpy(tl_texts_room(b->billed.texts, sizeof billed), &billed, sizeof billed);
}

static void each_invoice(struct billing *b,
                         void (*visit)(struct billing *b, size_t row, struct tl_open_item *item))
{
    struct tl_open_item *item = b->r->list->items;

    for (size_t i = 0; i < b->billed.count; i++) {
        if (b->r->entries[i].skipped)
            continue;
        if (item->kind == TL_OPEN_INVOICE)
            visit(b, i, item);
        item++;
    }
}

void tl_billed_columns_read(struct tl_open_reader *r, bool *used)
{
    struct billing b = {.r = r};

    columns_find(&b);
    if (b.billed.of[TL_LIST_EMAIL] == TL_NO_COLUMN && b.billed.of[TL_LIST_STREET] == TL_NO_COLUMN)
        return;
    b.varied = tl_mem_new(r->list->customer_count + 1u, sizeof *b.varied);
    each_invoice(&b, note_varied);
    each_invoice(&b, take_row);
    tl_mem_free(b.varied);
    for (size_t role = 0; role < TL_LIST_ALL_ROLES; role++)
        if (b.billed.of[role] != r->cells.of[role] && b.billed.of[role] != TL_NO_COLUMN)
            used[b.billed.of[role]] = true;
}

/* ---- comparing ---- */

unsigned tl_billed_parts(const struct tl_open_customer *party)
{
    return (party->email[0] != '\0' ? TL_BILLED_EMAIL : 0u) |
           (party->street[0] != '\0' ? TL_BILLED_POSTAL : 0u);
}

unsigned tl_billed_differs(const struct tl_open_customer *billed,
                           const struct tl_open_customer *customer)
{
    const bool here =
        tl_text_same(billed->street, customer->street) &&
        (billed->postcode[0] != '\0' ? tl_text_same(billed->postcode, customer->postcode)
                                     : tl_text_same(billed->city, customer->city));

    return tl_billed_parts(billed) &
           ((strcasecmp(billed->email, customer->email) != 0 ? TL_BILLED_EMAIL : 0u) |
            (here ? 0u : TL_BILLED_POSTAL));
}
