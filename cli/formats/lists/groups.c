/* Follows headings and subtotals down the list, and finds the customer of each item. */
#include "reader.h"

#include "base/mem.h"
#include "base/words.h"

struct group {
    const char *label;  /* as a subtotal would name it */
    const char *name;   /* of the customer, "Parent:Job" inside another; NULL: it is no customer */
    const char *number; /* of the customer */
    size_t row;
    bool totaled; /* a subtotal names it */
    bool used;    /* it has items */
};

enum { TOTALED = 1, WITH_SUBS = 2 };

struct walk {
    struct tl_open_reader *r;
    struct tl_text_index totals; /* the names that subtotals have, with TOTALED and WITH_SUBS */
    struct group group[TL_GROUPS_MAX];
    size_t depth;
    size_t last_item; /* of all; SIZE_MAX: none */
    size_t above;     /* the item before this row; SIZE_MAX: none */
    bool repeats;     /* items name the customer even when it is the one above */
    size_t sums;
    const struct tl_cells_row *orphan; /* the first total with sub-customers that ends no group */
    const struct tl_currency *section; /* that the last such heading names; or NULL */
};

static bool same(const char *a, struct tl_bytes b)
{
    return a[0] != '\0' && tl_word_same(tl_bytes_str(a), b);
}

static const char *first_cell(const struct tl_cells_row *row)
{
    size_t c = 0;

    while (c < row->count && tl_cell(row, c)[0] == '\0')
        c++;
    return tl_cell(row, c);
}

static bool names_customer(const struct tl_open_reader *r, size_t row)
{
    return tl_open_cell(r, row, TL_LIST_CUSTOMER_NAME)[0] != '\0' ||
           tl_open_cell(r, row, TL_LIST_CUSTOMER_NUMBER)[0] != '\0';
}

/* A workbook's totals are formulas, which have no amount until a spreadsheet program saves it. */
static void note_total(struct walk *w, size_t row)
{
    struct tl_bytes of;
    const char *label = tl_rows_total_label(&w->r->cells.rows[row], &of);
    const char *name;

    if (label == NULL || of.len == 0)
        return;
    name = tl_texts_copy(&w->r->list->texts, (const char *)of.ptr, of.len);
    *tl_index_at(&w->totals, tl_digest_of(name, "")) |=
        tl_says_with_subs(label) ? WITH_SUBS : TOTALED;
}

static void survey(struct walk *w)
{
    struct tl_open_reader *r = w->r;

    for (size_t i = 0; i < r->cells.count; i++) {
        w->sums += r->entries[i].class == TL_IS_SUM;
        if (r->entries[i].class == TL_IS_SUM || r->entries[i].class == TL_IS_HEADING)
            note_total(w, i);
        if (r->entries[i].class != TL_IS_ITEM)
            continue;
        if (w->last_item != SIZE_MAX && !w->repeats)
            w->repeats = same(tl_open_cell(r, i, TL_LIST_CUSTOMER_NAME),
                              tl_bytes_str(tl_open_cell(r, w->last_item, TL_LIST_CUSTOMER_NAME)));
        w->last_item = i;
    }
}

/* ---- headings ---- */

static bool is_number(const char *text)
{
    return text[strspn(text, "0123456789")] == '\0';
}

static bool is_code(const char *text)
{
    return strchr(text, ' ') == NULL && strpbrk(text, "0123456789") != NULL;
}

static const char *without_caption(const char *text)
{
    const char *colon = strchr(text, ':');

    if (colon == NULL ||
        !tl_name_only_words(tl_bytes(text, (size_t)(colon - text)),
                            "customer|client|account|debtor|a|c|name|no|number|id|kunde|cliente"))
        return text;
    return colon + 1 + strspn(colon + 1, " ");
}

/* The first text is the name, and a code before it or just behind it is the number. */
static void heading_names(const struct tl_open_reader *r, struct group *group)
{
    const struct tl_cells_row *row = &r->cells.rows[group->row];
    size_t seen = 0;

    group->name = tl_open_cell(r, group->row, TL_LIST_CUSTOMER_NAME);
    group->number = tl_open_cell(r, group->row, TL_LIST_CUSTOMER_NUMBER);
    if (group->name[0] != '\0')
        return;
    group->number = "";
    for (size_t c = 0; c < row->count && seen < 2; c++) {
        const char *text = without_caption(tl_cell(row, c));
        struct tl_column_values values = {0};

        tl_values_add(&values, tl_bytes_str(text));
        if (text[0] == '\0' || (seen++ > 0 && (values.decimals > 0 || values.emails > 0 ||
                                               (values.phones > 0 && values.numbers == 0))))
            continue;
        if (is_code(text) && group->number[0] == '\0' &&
            r->entries[group->row].class == TL_IS_HEADING)
            group->number = text;
        else if (group->name[0] == '\0')
            group->name = text;
    }
    if (group->name[0] == '\0') { /* a customer called 3M */
        group->name = group->number;
        group->number = "";
    }
}

static bool is_totaled(const struct walk *w, const char *text)
{
    return tl_index_get(&w->totals, tl_digest_of(text, "")) > 0;
}

/* Of a heading such as "EUR" or "Currency: EUR". */
static const struct tl_currency *currency_headed(const char *text)
{
    return strlen(text) == 3 ||
                   (tl_says(text, "currency") && strlen(text) <= sizeof "Currency: EUR")
               ? tl_says_currency(text)
               : NULL;
}

static bool is_section(const char *text)
{
    return (tl_says_band(text) && !is_number(text)) || currency_headed(text) != NULL ||
           (tl_says(text, "receivable|receivables|invoices|currency|debtors") &&
            tl_name_only_words(tl_bytes_str(text), "accounts|account|receivable|receivables|aged|"
                                                   "trade|open|invoices|currency|debtors|a|r"));
}

/* Text inside a customer's group, such as an address or a page number, opens no group. */
static bool is_note(const struct walk *w, const struct group *group)
{
    const struct group *top = w->depth > 0 ? &w->group[w->depth - 1u] : NULL;

    if (w->last_item == SIZE_MAX || group->row > w->last_item ||
        (!is_number(group->label) &&
         tl_name_only_words(tl_bytes_str(group->label), "page|of|continued|seite|von")))
        return true;
    if (group->totaled || top == NULL || top->name == NULL || group->name == NULL)
        return false;
    return top->totaled || (!top->used && (strpbrk(group->name, ":@") != NULL ||
                                           (group->name[0] >= '0' && group->name[0] <= '9') ||
                                           group->name[0] == '(' || is_code(group->name)));
}

/* QuickBooks Desktop lists a parent's own rows as "Acme - Other". */
static const char *name_within(const struct walk *w, const struct group *parent, const char *name)
{
    struct tl_texts **texts = &w->r->list->texts;
    const size_t len = strlen(parent->name);

    if (same(name, tl_bytes_str(tl_texts_print(texts, "%.400s - Other", parent->label))))
        return parent->name;
    if (strncmp(name, parent->name, len) == 0 && name[len] == ':')
        return name;
    return tl_texts_print(texts, "%.400s:%s", parent->name, name);
}

static void heading_open(struct walk *w, size_t row)
{
    struct tl_open_reader *r = w->r;
    struct tl_entry_row *entry = &r->entries[row];
    struct group group = {.label = first_cell(&r->cells.rows[row]), .row = row};

    if (!is_section(group.label))
        heading_names(r, &group);
    if (currency_headed(group.label) != NULL)
        w->section = currency_headed(group.label);
    if (group.name != NULL && !is_totaled(w, group.label) && is_totaled(w, group.name))
        group.label = group.name;
    group.totaled = is_totaled(w, group.label);
    if (entry->class == TL_IS_HEADING && is_note(w, &group)) {
        entry->class = TL_IS_NOTE;
        entry->reason = TL_SKIP_NOTE;
        return;
    }
    while (w->depth == TL_GROUPS_MAX || (w->depth > 0 && !w->group[w->depth - 1u].totaled))
        w->depth--;
    if (w->depth > 0 && group.name != NULL && w->group[w->depth - 1u].name != NULL)
        group.name = name_within(w, &w->group[w->depth - 1u], group.name);
    w->group[w->depth++] = group;
    entry->depth = (uint8_t)w->depth;
}

/* ---- sums ---- */

static bool names_above(const struct walk *w, size_t row, struct tl_bytes of)
{
    const struct tl_open_reader *r = w->r;
    const struct tl_open_customer *customer;

    if (w->above == SIZE_MAX)
        return false;
    customer = &r->list->customers[r->entries[w->above].customer];
    for (size_t c = 0; c < r->cells.rows[row].count; c++) {
        struct tl_bytes text = tl_bytes_str(tl_cell(&r->cells.rows[row], c));

        if (same(customer->name, text) || same(customer->number, text))
            return true;
    }
    return same(customer->name, of) || same(customer->number, of);
}

/* The next heading or total with this name, or the count of rows.  *total is NULL for a heading. */
static size_t next_named(const struct tl_open_reader *r, size_t row, const char *name,
                         const char **total)
{
    struct tl_bytes of;

    while (++row < r->cells.count) {
        if (r->entries[row].class == TL_IS_ITEM)
            continue;
        *total = tl_rows_total_label(&r->cells.rows[row], &of);
        if (*total != NULL && same(name, of))
            return row;
        *total = NULL;
        if (same(name, tl_bytes_str(first_cell(&r->cells.rows[row]))))
            return row;
    }
    *total = NULL;
    return row;
}

/* Whether a total "with sub-customers" follows for the group whose own total is in this row.  Other
 * customers may have its name, and such a total.  But a namesake right behind this row, or without
 * anything between its two totals, is a sub-customer. */
static bool has_subs(const struct walk *w, size_t row, size_t depth)
{
    const char *name = w->group[depth - 1u].label;
    const char *total;
    size_t heading;
    size_t own;
    size_t last;

    if ((tl_index_get(&w->totals, tl_digest_of(name, "")) & WITH_SUBS) == 0)
        return false;
    while (--depth > 0)
        if (same(w->group[depth - 1u].label, tl_bytes_str(name)))
            return false;
    heading = next_named(w->r, row, name, &total);
    if (total != NULL)
        return tl_says_with_subs(total);
    own = next_named(w->r, heading, name, &total);
    if (total == NULL || tl_says_with_subs(total))
        return false;
    last = next_named(w->r, own, name, &total);
    return total != NULL && tl_says_with_subs(total) && (heading == row + 1u || last == own + 1u);
}

/* False: the row has neither an amount nor the name of an open group. */
static bool sum_close(struct walk *w, size_t row)
{
    struct tl_entry_row *entry = &w->r->entries[row];
    struct tl_bytes of;
    const char *label = tl_rows_total_label(&w->r->cells.rows[row], &of);
    size_t depth = label != NULL ? w->depth : 0;

    while (depth > 0 && !same(w->group[depth - 1u].label, of))
        depth--;
    if (depth == 0 && !entry->has_amount && (label == NULL || of.len > 0))
        return false;
    entry->class = TL_IS_SUM;
    entry->reason = TL_SKIP_SUBTOTAL;
    entry->depth = (uint8_t)depth;
    entry->named = depth > 0 || names_above(w, row, of);
    entry->grand =
        !entry->named && label != NULL && tl_says(label, "grand|report|gesamt*|endsumme|general");
    if (depth > 0 && !tl_says_with_subs(label) && has_subs(w, row, depth)) {
        w->depth = depth;
        entry->depth = 0; /* its own rows may stand before or behind those of its sub-customers */
    } else if (depth > 0) {
        w->depth = depth - 1u;
    } else if (w->depth > 0 && !w->group[w->depth - 1u].totaled) {
        w->depth--;
    }
    if (depth == 0 && label != NULL && tl_says_with_subs(label) && w->orphan == NULL)
        w->orphan = &w->r->cells.rows[row];
    return true;
}

/* ---- items ---- */

static size_t customer_of(struct tl_open_reader *r, const char *number, const char *name)
{
    struct tl_open_list *list = r->list;
    size_t fresh = 0;
    size_t *at =
        number[0] == '\0' && name[0] == '\0'
            ? &fresh
            : tl_index_at(&r->customer_index, tl_digest_of(number, number[0] != '\0' ? "" : name));

    if (*at == 0) {
        *at = ++list->customer_count;
        list->customers =
            tl_mem_grow(list->customers, &r->customer_cap, *at, sizeof *list->customers);
        list->customers[*at - 1u] = (struct tl_open_customer){
            number, name, "", "", "", "", "", "", "", "", "", "", NULL, false};
    }
    return *at - 1u;
}

static enum tl_status ask_column(struct tl_open_reader *r)
{
    for (size_t c = 0; c < r->cells.columns; c++)
        if (tl_columns_unused(&r->cells, c) &&
            r->cells.column[c].values.letters * 2u > r->cells.sampled)
            tl_layout_offer_column(r, c);
    tl_layout_offer(r, "none", "the list names no customers");
    return tl_layout_ask(r, "customer_name", "which column has the customer's name?");
}

/* Reports print a customer only on the first of its rows; elsewhere a blank is a gap. */
static enum tl_status blank_customer(struct walk *w, size_t row)
{
    struct tl_open_reader *r = w->r;
    bool has_column =
        tl_open_has(r, TL_LIST_CUSTOMER_NAME) || tl_open_has(r, TL_LIST_CUSTOMER_NUMBER);

    if (!has_column && !r->fixed[TL_LIST_CUSTOMER_NAME])
        return ask_column(r);
    if (has_column && !w->repeats && w->sums > 1 && w->above != SIZE_MAX &&
        tl_layout_get(r, "blank_customer") == NULL)
        tl_layout_found(r, "blank_customer", "above");
    if (has_column && tl_layout_get(r, "blank_customer") == NULL) {
        tl_layout_offer(r, "above", "the customer of the row above");
        tl_layout_offer(r, "none", "it has no customer");
        return tl_layout_ask(r, "blank_customer",
                             tl_texts_print(&r->list->texts,
                                            "line %u names no customer; whose item is it?",
                                            r->cells.rows[row].line));
    }
    r->entries[row].customer = w->above != SIZE_MAX && tl_layout_is(r, "blank_customer", "above")
                                   ? r->entries[w->above].customer
                                   : customer_of(r, "", "");
    return TL_OK;
}

static bool continues_above(const struct walk *w, size_t row)
{
    return w->above != SIZE_MAX &&
           same(tl_open_cell(w->r, row, TL_LIST_REFERENCE),
                tl_bytes_str(tl_open_cell(w->r, w->above, TL_LIST_REFERENCE)));
}

static bool differ(const char *one, const char *other)
{
    return one[0] != '\0' && other[0] != '\0' &&
           !tl_word_same(tl_bytes_str(one), tl_bytes_str(other));
}

/* A customer has one name and address, so the second person's debt would be told to the first.  A
 * job, or another spelling at the same address, is no second person. */
static enum tl_status one_person(const struct tl_open_reader *r, size_t row)
{
    const struct tl_open_customer *known = &r->list->customers[r->entries[row].customer];
    const char *name = tl_open_cell(r, row, TL_LIST_CUSTOMER_NAME);

    if (known->name[0] == '\0' || name[0] == '\0' ||
        tl_word_same(tl_bytes(known->name, strcspn(known->name, ":")),
                     tl_bytes(name, strcspn(name, ":"))) ||
        (!differ(known->email, tl_open_cell(r, row, TL_LIST_EMAIL)) &&
         !differ(known->postcode, tl_open_cell(r, row, TL_LIST_POSTCODE)) &&
         (tl_open_cell(r, row, TL_LIST_STREET_2)[0] != '\0' ||
          !differ(known->street, tl_open_cell(r, row, TL_LIST_STREET)))))
        return TL_OK;
    return tl_why_set(r->why, TL_ERR_ENCODING,
                      "line %u has another name and address than an earlier row with the same "
                      "customer number; give each customer a number of its own",
                      r->cells.rows[row].line);
}

/* The heading could also be a customer's name, or its rows could be converted. */
static enum tl_status section_check(const struct walk *w, size_t row)
{
    const struct tl_open_reader *r = w->r;
    const struct tl_currency *currency = r->entries[row].currency;

    if (w->section == NULL || currency == w->section || tl_open_has(r, TL_LIST_CURRENCY))
        return TL_OK;
    return tl_why_set(r->why, TL_ERR_ENCODING,
                      "line %u is under the heading %s, but would be read as %s; export the list "
                      "with a currency column",
                      r->cells.rows[row].line, w->section->code, currency->code);
}

static enum tl_status item_place(struct walk *w, size_t row)
{
    struct tl_open_reader *r = w->r;
    const char *number = tl_open_cell(r, row, TL_LIST_CUSTOMER_NUMBER);
    const char *name = tl_open_cell(r, row, TL_LIST_CUSTOMER_NAME);
    const struct group *group = NULL;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < w->depth; i++) {
        w->group[i].used = true;
        group = w->group[i].name != NULL ? &w->group[i] : group;
    }
    if (group != NULL && name[0] == '\0')
        r->entries[row].customer =
            customer_of(r, number[0] != '\0' ? number : group->number, group->name);
    else if (names_customer(r, row))
        r->entries[row].customer = customer_of(r, number, name);
    else if (continues_above(w, row))
        r->entries[row].customer = r->entries[w->above].customer;
    else
        status = blank_customer(w, row);
    if (status == TL_OK)
        status = one_person(r, row);
    if (status == TL_OK)
        status = section_check(w, row);
    if (status == TL_OK)
        tl_addresses_take(&r->cells, row, &r->list->customers[r->entries[row].customer]);
    w->above = row;
    return status;
}

enum tl_status tl_groups_follow(struct tl_open_reader *r)
{
    struct walk w = {.r = r, .last_item = SIZE_MAX, .above = SIZE_MAX};
    enum tl_status status = TL_OK;

    survey(&w);
    for (size_t i = 0; i < r->cells.count && status == TL_OK; i++) {
        enum tl_row_class class = r->entries[i].class;

        if (class == TL_IS_ITEM)
            status = item_place(&w, i);
        else if (class == TL_IS_LEADING_SUM || (class != TL_IS_NOTE && !sum_close(&w, i)))
            heading_open(&w, i);
    }
    tl_index_free(&w.totals);
    if (status == TL_OK && w.orphan != NULL && !tl_open_has(r, TL_LIST_CUSTOMER_NAME) &&
        !tl_open_has(r, TL_LIST_CUSTOMER_NUMBER))
        return tl_why_set(
            r->why, TL_ERR_ENCODING,
            "line %u is a total with sub-customers, but it is not clear where that customer "
            "begins; export the report with a column for the customer's full name",
            w.orphan->line);
    return status;
}
