/* Joins the rows of one document: line items, installments, and payments that name their invoice.
 */
#include "reader.h"

#include "base/mem.h"

struct merge {
    struct tl_open_reader *r;
    size_t *first; /* for each row: the first row of its document */
    struct tl_text_index
        invoices; /* by number: the row of the installment that is due last, plus 1 */
};

static const char *number_of(const struct tl_open_reader *r, size_t row)
{
    return tl_open_cell(r, row, TL_LIST_REFERENCE);
}

static bool is_live(const struct tl_entry_row *entry)
{
    return entry->class == TL_IS_ITEM && !entry->skipped;
}

static bool has_lines(const struct tl_open_reader *r)
{
    return tl_open_has(r, TL_LIST_LINE_AMOUNT) || tl_open_has(r, TL_LIST_LINE_DETAIL);
}

static bool only_lines(const struct tl_open_reader *r)
{
    return !tl_open_states_open(r) && !tl_open_has(r, TL_LIST_AMOUNT) &&
           !tl_open_has(r, TL_LIST_DEBIT);
}

/* Rows are one document when number, customer, type, currency and dates are the same. */
static void documents_find(struct merge *m)
{
    const struct tl_open_reader *r = m->r;
    struct tl_text_index seen = {0};

    for (size_t i = 0; i < r->cells.count; i++) {
        const struct tl_entry_row *e = &r->entries[i];
        char rest[96];
        size_t *at;

        m->first[i] = i;
        if (e->class != TL_IS_ITEM || number_of(r, i)[0] == '\0')
            continue;
        TL_FORMAT(rest, "%zu %d %u %d %d %d %d", e->customer, (int)e->type, e->currency->number,
                  e->issued_on, e->due_on, e->skipped, !has_lines(r) && e->open_minor < 0);
        at = tl_index_at(&seen, tl_digest_of(number_of(r, i), rest));
        *at = *at > 0 ? *at : i + 1u;
        m->first[i] = *at - 1u;
    }
    tl_index_free(&seen);
}

static bool is_repeat(const struct merge *m, size_t row)
{
    return m->first[row] != row && is_live(&m->r->entries[row]) &&
           m->r->entries[row].open_minor != 0;
}

/* Each row of an invoice may repeat the invoice's amount, or have its own share of it. */
static enum tl_status repeats_decide(struct merge *m)
{
    struct tl_open_reader *r = m->r;
    bool of_invoice = tl_open_states_open(r) ||
                      (tl_open_has(r, TL_LIST_AMOUNT) && tl_open_has(r, TL_LIST_LINE_AMOUNT));
    size_t equal = SIZE_MAX;
    bool unequal = false;

    for (size_t i = 0; i < r->cells.count; i++) {
        if (!is_repeat(m, i))
            continue;
        if (r->entries[i].open_minor != r->entries[m->first[i]].open_minor)
            unequal = true;
        else if (equal == SIZE_MAX)
            equal = i;
    }
    if ((unequal && (equal == SIZE_MAX || (has_lines(r) && !of_invoice))) || only_lines(r))
        tl_layout_found(r, "repeated_rows", "add");
    else if (equal != SIZE_MAX && !unequal && has_lines(r) && of_invoice &&
             tl_layout_get(r, "repeated_rows") == NULL)
        tl_layout_found(r, "repeated_rows", "once");
    if (equal == SIZE_MAX || tl_layout_get(r, "repeated_rows") != NULL)
        return TL_OK;
    tl_layout_offer(r, "once", "each row repeats the amount of the whole invoice");
    tl_layout_offer(r, "add", "each row is a part of the invoice");
    return tl_layout_ask(r, "repeated_rows",
                         tl_texts_print(&r->list->texts,
                                        "lines %u and %u have the same number and amount; does the "
                                        "amount count once, or do they add up?",
                                        r->cells.rows[m->first[equal]].line,
                                        r->cells.rows[equal].line));
}

static enum tl_status refuse_pair(struct tl_open_reader *r, size_t a, size_t b, const char *fault)
{
    return tl_why_set(r->why, TL_ERR_ENCODING, "lines %u and %u have the same number but %s",
                      r->cells.rows[a].line, r->cells.rows[b].line, fault);
}

static enum tl_status lines_join(struct merge *m)
{
    struct tl_open_reader *r = m->r;
    bool add = tl_layout_is(r, "repeated_rows", "add");

    for (size_t i = 0; i < r->cells.count; i++) {
        struct tl_entry_row *entry = &r->entries[i];
        struct tl_entry_row *first = &r->entries[m->first[i]];

        if (entry == first)
            continue;
        if (is_repeat(m, i) && !add && entry->open_minor != first->open_minor)
            return refuse_pair(r, m->first[i], i, "different amounts, so neither can count once");
        if (add) {
            first->open_minor += entry->open_minor;
            if (!tl_open_states_open(r) || entry->original_minor != first->original_minor)
                first->original_minor += entry->original_minor;
        } else {
            entry->signed_minor = 0;
        }
        entry->skipped = true;
        entry->reason = TL_SKIP_LINE_ITEM;
    }
    return TL_OK;
}

/* The last installment keeps the plain number as its key, because it stays open longest. */
static enum tl_status invoices_index(struct merge *m)
{
    struct tl_open_reader *r = m->r;

    for (size_t i = 0; i < r->cells.count; i++) {
        struct tl_entry_row *entry = &r->entries[i];
        size_t *at;

        if (!is_live(entry) || entry->open_minor <= 0 || number_of(r, i)[0] == '\0' ||
            entry->type > TL_TYPE_INVOICE)
            continue;
        at = tl_index_at(&m->invoices, tl_digest_of(number_of(r, i), ""));
        if (*at > 0) {
            struct tl_entry_row *other = &r->entries[*at - 1u];

            if (other->customer != entry->customer || other->due_on == entry->due_on)
                return refuse_pair(r, *at - 1u, i,
                                   "another customer, date or currency; give each invoice a "
                                   "different number");
            (other->due_on > entry->due_on ? entry : other)->earlier = true;
        }
        if (!entry->earlier)
            *at = i + 1u;
    }
    return TL_OK;
}

/* A check's number may equal an invoice's by chance, so a row's own number counts only in a list
 * without types. */
static void credits_apply(struct merge *m)
{
    struct tl_open_reader *r = m->r;

    for (size_t i = 0; i < r->cells.count && !tl_open_states_open(r); i++) {
        struct tl_entry_row *entry = &r->entries[i];
        const char *target = tl_open_cell(r, i, TL_LIST_APPLIES_TO);
        struct tl_entry_row *invoice;
        size_t at;

        if (!is_live(entry) || entry->signed_minor >= 0)
            continue;
        if (target[0] == '\0' && (!tl_open_has(r, TL_LIST_KIND) || tl_open_has(r, TL_LIST_DEBIT)))
            target = number_of(r, i);
        at = tl_index_get(&m->invoices, tl_digest_of(target, ""));
        invoice = at > 0 ? &r->entries[at - 1u] : entry;
        if (invoice == entry || invoice->customer != entry->customer ||
            invoice->currency != entry->currency)
            continue;
        invoice->open_minor += entry->open_minor;
        entry->skipped = true;
        entry->reason = TL_SKIP_APPLIED;
    }
}

enum tl_status tl_merge_rows(struct tl_open_reader *r)
{
    struct merge m = {.r = r, .first = tl_mem_new(r->cells.count, sizeof *m.first)};
    enum tl_status status;

    documents_find(&m);
    status = repeats_decide(&m);
    if (status == TL_OK)
        status = lines_join(&m);
    if (status == TL_OK)
        status = invoices_index(&m);
    if (status == TL_OK)
        credits_apply(&m);
    tl_index_free(&m.invoices);
    tl_mem_free(m.first);
    return status;
}
