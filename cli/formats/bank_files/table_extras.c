/* The columns that a processor's export has beside a bank's, and the fees that they state.
 *
 * They are found by names of their own, and keep their roles: a role decides whether a cell is
 * part of the entry's text, and the text is part of its identity. */
#include "private.h"

/* The first column with one of the names. */
static size_t column_named(const struct tl_bank_table *t, const char *list)
{
    for (size_t c = 0; c < t->columns && t->header != NULL; c++)
        if (tl_bank_among(tl_bank_column_words(t, c), list))
            return c;
    return TL_NO_COLUMN;
}

static bool has(const struct tl_bank_table *t, enum tl_bank_extra extra)
{
    return t->extra[extra] != TL_NO_COLUMN;
}

static bool amount_is_named(const struct tl_bank_table *t, const char *list)
{
    return t->header != NULL && t->of[TL_BANK_AMOUNT] != TL_NO_COLUMN &&
           tl_bank_among(tl_bank_column_words(t, t->of[TL_BANK_AMOUNT]), list);
}

static void role_give(struct tl_bank_table *t, const char *name, enum tl_bank_role role)
{
    const size_t column = column_named(t, name);

    if (column == TL_NO_COLUMN)
        return;
    t->role[column] = role;
    t->of[role] = column;
}

void tl_bank_extras_find(struct tl_bank_table *t)
{
    const bool venmo =
        amount_is_named(t, "amount total") && column_named(t, "datetime") != TL_NO_COLUMN;
    const bool wise_history = amount_is_named(t, "target amount after fees");
    const struct tl_headings h = tl_bank_headings_read(t, TL_OF_BANK_EXTRAS);
    const char *amount = t->header != NULL ? tl_bank_cell(t->header, t->of[TL_BANK_AMOUNT]) : "";

    for (size_t extra = 0; extra < TL_BANK_EXTRAS; extra++)
        t->extra[extra] = h.of[extra].column;
    if (venmo) /* what the payer wrote; in a bank's file a note is the member's own */
        role_give(t, "note", TL_BANK_TEXT);
    if (wise_history) {
        role_give(t, "target currency", TL_BANK_CURRENCY);
        role_give(t, "source name", TL_BANK_SENDER);
        role_give(t, "target name", TL_BANK_RECEIVER);
    }
    t->amount_is_net =
        tl_heading_read(TL_OF_BANK_EXTRAS, tl_bytes_str(amount)).role == TL_BANK_NET ||
        wise_history || column_named(t, "transfer wise id|transferwise id|wise id") != TL_NO_COLUMN;
    t->r->file->of_processor =
        t->of[TL_BANK_AMOUNT] != TL_NO_COLUMN &&
        (venmo || has(t, TL_BANK_REFUNDED) || (has(t, TL_BANK_FEE) && has(t, TL_BANK_NET)));
}

/* ---- fees ---- */

int64_t tl_bank_extra_amount(struct tl_bank_table *t, const struct tl_bank_entry *entry,
                             enum tl_bank_extra extra)
{
    const char *cell = tl_bank_cell(entry->row, t->extra[extra]);

    t->r->at = entry->row->line;
    return tl_bank_is_amount(cell) ? tl_bank_abs(tl_bank_cell_amount(t, cell, entry->currency)) : 0;
}

static bool is_in_other_currency(const struct tl_bank_table *t, const struct tl_bank_entry *entry)
{
    const char *code = tl_bank_cell(entry->row, t->extra[TL_BANK_FEE_CURRENCY]);

    return code[0] != '\0' &&
           tl_currency_find(tl_bytes_str(code)) != tl_currency_numbered(entry->currency);
}

/* In either order of the rows. */
static bool balance_shows_fee(struct tl_bank_table *t, const struct tl_bank_entry *entry,
                              const struct tl_bank_entry *other)
{
    const int64_t fee = tl_bank_extra_amount(t, entry, TL_BANK_FEE);

    return fee > 0 && entry->has_balance && other->has_balance &&
           entry->balance_minor - other->balance_minor == entry->amount_minor - fee;
}

/* A lone "Amount" beside a fee is gross, unless the file has balances that do not bear it out. */
static bool amounts_are_gross(struct tl_bank_table *t)
{
    bool balances = t->stated[TL_BANK_CLOSING].text != NULL;

    for (size_t i = 0; i < t->entries; i++) {
        balances = balances || t->entry[i].has_balance;
        if (i > 0 && (balance_shows_fee(t, &t->entry[i], &t->entry[i - 1u]) ||
                      balance_shows_fee(t, &t->entry[i - 1u], &t->entry[i])))
            return true;
    }
    return !balances;
}

/* A fee that would turn the row's direction is left out. */
static void fee_take(struct tl_bank_entry *entry, int64_t fee, bool is_gross)
{
    const int64_t net = entry->amount_minor - (is_gross ? fee : 0);

    if (entry->amount_minor > 0 ? net <= 0 : net > 0 || net + fee > 0)
        return;
    entry->fee_minor = fee;
    entry->known_by_gross = is_gross && fee != 0;
    entry->amount_minor = net;
}

/* A refund may give the fee back, so only the two amounts tell its sign. */
static void fee_read(struct tl_bank_table *t, struct tl_bank_entry *entry, bool is_gross)
{
    const int64_t sign = entry->amount_minor < 0 ? -1 : 1;
    const int64_t stated = tl_bank_extra_amount(t, entry, TL_BANK_FEE);
    const int64_t gross = sign * tl_bank_extra_amount(t, entry, TL_BANK_GROSS);
    const int64_t net = sign * tl_bank_extra_amount(t, entry, TL_BANK_NET);
    const int64_t amount = entry->amount_minor;
    int64_t fee = t->amount_is_net || is_gross ? stated : 0;

    is_gross = is_gross && !t->amount_is_net;
    if (gross != 0 && gross != amount && (stated != 0 || t->amount_is_net)) {
        fee = gross - amount;
        is_gross = false;
    } else if (net != 0 && net != amount && stated != 0) {
        fee = amount - net;
        is_gross = true;
    } else if (net != 0 && gross == net) { /* the fee is billed apart */
        fee = 0;
    }
    if (amount > 0 && (fee < 0 || (fee != 0 && stated != 0 && fee != stated)))
        entry->doubt = "its gross amount less its fee is not its net amount";
    else
        fee_take(entry, fee, is_gross);
}

void tl_bank_fees_read(struct tl_bank_table *t)
{
    const bool is_gross = has(t, TL_BANK_FEE) && amounts_are_gross(t);

    for (size_t i = 0; i < t->entries && t->r->status == TL_OK; i++)
        if (!is_in_other_currency(t, &t->entry[i]))
            fee_read(t, &t->entry[i], is_gross);
}
