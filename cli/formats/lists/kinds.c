/* Reads the type and status of each item: whether it is open, and which sign it has. */
#include "reader.h"

#include "tl/basics.h"

/* What a word of the file means, found once: lists repeat a few words a million times. */
struct meanings {
    struct tl_open_reader *r;
    struct tl_text_index known;
    size_t status_fact; /* the columns of a consumer debt's status and kind, or TL_NO_COLUMN */
    size_t kind_fact;
    bool signs; /* the file writes some open amounts below zero */
};

#define ANSWERED 0x100u

static const char *key_of(struct tl_open_reader *r, const char *what, const char *text)
{
    return tl_texts_print(&r->list->texts, "%s %s", what, text);
}

static enum tl_row_status sure_status(const char *text)
{
    const enum tl_row_status status = tl_says_status(text);
    const bool ends =
        status == TL_ROW_PAID || status == TL_ROW_VOID || status == TL_ROW_WRITTEN_OFF;

    return ends && tl_says_not_yet(text) ? TL_ROW_UNKNOWN : status;
}

/* A type or a status, with ANSWERED where the layout says so. */
static size_t meaning(struct meanings *m, const char *what, const char *text)
{
    static const struct {
        const char *word;
        size_t value;
    } answers[] = {{"invoice", TL_TYPE_INVOICE}, {"credit", TL_TYPE_CREDIT},
                   {"payment", TL_TYPE_PAYMENT}, {"skip", TL_TYPE_SKIP},
                   {"open", TL_ROW_OPEN},        {"paid", TL_ROW_PAID},
                   {"void", TL_ROW_VOID}};
    size_t *at = tl_index_at(&m->known, tl_digest_of(what, text));

    if (*at == 0) {
        const char *key = key_of(m->r, what, text);

        *at = 1u + (what[0] == 't' ? (size_t)tl_says_type(text) : (size_t)sure_status(text));
        for (size_t i = 0; i < TL_COUNT(answers); i++)
            if (tl_layout_is(m->r, key, answers[i].word))
                *at = 1u + (answers[i].value | ANSWERED);
    }
    return *at - 1u;
}

static void skip(struct tl_entry_row *entry, enum tl_open_skip reason)
{
    entry->skipped = true;
    entry->reason = reason;
}

/* ---- status ---- */

static enum tl_status ask_status(struct tl_open_reader *r, size_t row, const char *text)
{
    tl_layout_offer(r, "open", "the amount is owed");
    tl_layout_offer(r, "paid", "nothing is owed");
    tl_layout_offer(r, "void", "it never was owed");
    return tl_layout_ask(r, key_of(r, "status", text),
                         tl_texts_print(&r->list->texts,
                                        "what does the status \"%s\" on line %u mean?",
                                        TL_BRIEF(60, text), r->cells.rows[row].line));
}

static enum tl_status status_read(struct meanings *m, size_t row, enum tl_list_role role)
{
    struct tl_open_reader *r = m->r;
    struct tl_entry_row *entry = &r->entries[row];
    const char *text = tl_open_cell(r, row, role);

    if (text[0] == '\0' || entry->skipped)
        return TL_OK;
    /* A plain status holds nothing, which is right for "Bad debt" but not for "Paid charge-off". */
    if (r->request->holds_statuses && r->cells.of[role] == m->status_fact &&
        (!tl_intake_status_is_plain(tl_bytes_str(text)) ||
         tl_says_status(text) == TL_ROW_WRITTEN_OFF))
        return TL_OK;
    switch ((enum tl_row_status)(meaning(m, "status", text) & ~(size_t)ANSWERED)) {
    case TL_ROW_UNKNOWN:
        /* A consumer's status goes to the vault, and holds that row alone. */
        return entry->written_minor != 0 && (r->cells.of[role] != m->status_fact ||
                                             tl_says_status(text) != TL_ROW_UNKNOWN)
                   ? ask_status(r, row, text)
                   : TL_OK;
    case TL_ROW_PARTLY_PAID:
        if (!tl_open_states_open(r) && !tl_open_has(r, TL_LIST_PAID_AMOUNT))
            return tl_why_set(
                r->why, TL_ERR_ENCODING,
                "line %u is partly paid, but no column tells how much is left; export "
                "the list with the open balance",
                r->cells.rows[row].line);
        if (entry->written_off_minor == 0 && tl_says_write_off(text) && !tl_says_not_yet(text))
            entry->written_off_minor = TL_WRITTEN_OFF_SOME;
        break;
    case TL_ROW_PAID:
        skip(entry, TL_SKIP_PAID);
        break;
    case TL_ROW_VOID:
        skip(entry, TL_SKIP_VOID);
        break;
    case TL_ROW_DRAFT:
        skip(entry, TL_SKIP_DRAFT);
        break;
    case TL_ROW_WRITTEN_OFF:
        skip(entry, TL_SKIP_WRITTEN_OFF);
        break;
    case TL_ROW_OPEN:
        break;
    }
    return TL_OK;
}

static bool is_cleared(const char *text)
{
    return text[strspn(text, "0-./ ")] != '\0' && !tl_says(text, "no|n|false|nein|non|open|unpaid");
}

/* ---- type ---- */

static enum tl_status ask_type(struct tl_open_reader *r, size_t row, const char *text)
{
    tl_layout_offer(r, "invoice", "the customer owes it");
    tl_layout_offer(r, "credit", "a credit memo");
    tl_layout_offer(r, "payment", "a payment that is not applied");
    tl_layout_offer(r, "skip", "it is not a receivable");
    return tl_layout_ask(r, key_of(r, "type", text),
                         tl_texts_print(&r->list->texts,
                                        "what is a row of type \"%s\", as on line %u?",
                                        TL_BRIEF(60, text), r->cells.rows[row].line));
}

/* Without a column of types, the letters that a number begins with may hint at a credit. */
static const char *prefix_of(struct tl_open_reader *r, size_t row)
{
    const char *number = tl_open_cell(r, row, TL_LIST_REFERENCE);
    size_t len = strcspn(number, "0123456789-/#_ ");

    if (len < 2 || len > 6 ||
        !tl_name_only_words(tl_bytes(number, len), "cm|cn|crn|credit|pmt|pymt"))
        return "";
    return tl_texts_copy(&r->list->texts, number, len);
}

static enum tl_status type_read(struct meanings *m, size_t row)
{
    struct tl_open_reader *r = m->r;
    struct tl_entry_row *entry = &r->entries[row];
    /* "Credit Card" under "Debt Type" is no credit memo. */
    bool typed = tl_open_has(r, TL_LIST_KIND) && r->cells.of[TL_LIST_KIND] != m->kind_fact;
    const char *text = typed ? tl_open_cell(r, row, TL_LIST_KIND) : prefix_of(r, row);
    size_t found = text[0] != '\0' ? meaning(m, "type", text) : TL_TYPE_UNKNOWN;
    bool positive = entry->written_minor > 0;
    bool credit;

    entry->type = (enum tl_row_type)(found & ~(size_t)ANSWERED);
    credit = entry->type == TL_TYPE_CREDIT || entry->type == TL_TYPE_PAYMENT;
    entry->signed_minor = entry->written_minor;
    if (entry->type == TL_TYPE_SKIP)
        skip(entry, TL_SKIP_NOT_RECEIVABLE);
    if (entry->skipped || !positive)
        return TL_OK;
    if (tl_says(tl_open_cell(r, row, TL_LIST_SIDE), "h|haben|c|cr|credit|haber") ||
        (entry->original_minor < 0 && entry->type != TL_TYPE_INVOICE) ||
        (credit && ((found & ANSWERED) != 0 || (typed && !m->signs && !tl_says_charge(text))))) {
        entry->signed_minor = -entry->written_minor;
        return TL_OK;
    }
    if (tl_open_cell(r, row, TL_LIST_SIDE)[0] != '\0' || tl_open_has(r, TL_LIST_DEBIT))
        return TL_OK;
    if (credit || entry->type == TL_TYPE_DOUBTFUL ||
        (entry->type == TL_TYPE_UNKNOWN && text[0] != '\0' && !m->signs))
        return ask_type(r, row, text);
    return TL_OK;
}

static enum tl_status row_read(struct meanings *m, size_t row)
{
    struct tl_entry_row *entry = &m->r->entries[row];
    enum tl_status status = status_read(m, row, TL_LIST_STATUS);

    if (status == TL_OK)
        status = status_read(m, row, TL_LIST_PAYMENT_STATUS);
    if (!entry->skipped && is_cleared(tl_open_cell(m->r, row, TL_LIST_CLEARED)))
        skip(entry, TL_SKIP_PAID);
    if (status == TL_OK)
        status = type_read(m, row);
    entry->open_minor = entry->signed_minor;
    if (entry->skipped)
        entry->signed_minor = 0;
    return status;
}

enum tl_status tl_kinds_read(struct tl_open_reader *r)
{
    const struct tl_intake_columns facts = tl_facts_find(r);
    struct meanings m = {
        .r = r, .status_fact = facts.of[TL_INTAKE_STATUS], .kind_fact = facts.of[TL_INTAKE_KIND]};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < r->cells.count; i++)
        m.signs = m.signs || (r->entries[i].class == TL_IS_ITEM && r->entries[i].written_minor < 0);
    for (size_t i = 0; i < r->cells.count && status == TL_OK; i++)
        if (r->entries[i].class == TL_IS_ITEM)
            status = row_read(&m, i);
    tl_index_free(&m.known);
    return status;
}
