/* Which entries of a bank's table are money in: by their sign, their column or their type. */
#include "private.h"

int tl_bank_side_word(const char *words)
{
    if (tl_bank_among(words, "credit|cr|crdt|c|dslip|deposit|in|incoming|h|haben|eingang|"
                             "gutschrift|abono|haber|ingreso|credito|bij"))
        return 1;
    return tl_bank_among(words, "debit|dr|db|dbit|d|withdrawal|out|outgoing|s|soll|ausgang|"
                                "belastung|cargo|debe|debito|af|debet")
               ? -1
               : 0;
}

/* ---- a column for each side ---- */

static int64_t cell_amount(struct tl_bank_table *t, const struct tl_bank_entry *entry,
                           enum tl_bank_role role)
{
    t->r->at = entry->row->line;
    return tl_bank_cell_amount(t, tl_bank_cell_of(t, entry->row, role), entry->currency);
}

/* Some banks print the whole debit column below zero. */
static void by_columns(struct tl_bank_table *t)
{
    bool above = false;

    for (size_t i = 0; i < t->entries && !above; i++)
        above = cell_amount(t, &t->entry[i], TL_BANK_DEBIT) > 0;
    for (size_t i = 0; i < t->entries && t->r->status == TL_OK; i++) {
        const int64_t credit = cell_amount(t, &t->entry[i], TL_BANK_CREDIT);
        const int64_t debit = cell_amount(t, &t->entry[i], TL_BANK_DEBIT) * (above ? 1 : -1);

        t->entry[i].amount_minor = credit - debit;
        if (credit != 0 && debit != 0)
            t->unproven = "a row has both a credit and a debit";
        if (credit < 0 || debit < 0)
            t->unproven = "a minus in its credit or debit column may or may not turn the direction";
    }
}

/* ---- one column of amounts ---- */

static int side_of_cell(const struct tl_bank_table *t, const char *cell)
{
    if (strcmp(cell, "+") == 0 || strcmp(cell, "-") == 0)
        return cell[0] == '+' ? 1 : -1;
    /* Wise's word for a conversion, which is set aside. */
    return strcmp(cell, "NEUTRAL") == 0 ? 1 : tl_bank_side_word(tl_bank_cell_words(t, cell));
}

static bool is_check(const struct tl_bank_table *t, const char *cell)
{
    return tl_bank_among(tl_bank_cell_words(t, cell), "check|cheque");
}

/* Chase's "Details" is one, with CHECK for a check that was paid.  A single letter could mean
 * anything in a column of another name, and "debit" under "Card Funding" is a kind of card. */
static bool holds_sides(const struct tl_bank_table *t, size_t column)
{
    const enum tl_bank_role role = t->role[column];
    bool any = false;

    if (tl_bank_says(t->marks.column[column].words, "card|funding") != NULL)
        return false;
    for (size_t i = 0; i < t->entries; i++) {
        const char *cell = tl_bank_cell(t->entry[i].row, column);
        const bool side = side_of_cell(t, cell) != 0 && (role == TL_BANK_TYPE || cell[1] != '\0');

        if (!side && !is_check(t, cell))
            return false;
        any = any || side;
    }
    return any && (role == TL_BANK_TYPE || role == TL_BANK_TEXT || role == TL_BANK_UNKNOWN);
}

static size_t side_column(const struct tl_bank_table *t)
{
    size_t column = t->of[TL_BANK_SIDE];

    for (size_t c = 0; c < t->columns && column == TL_NO_COLUMN; c++)
        if (holds_sides(t, c))
            column = c;
    return column;
}

#define OUT_WORDS                                                                                  \
    "debit|withdrawal|withdrawals|fee|fees|charge|purchase|outgoing|check "                        \
    "paid|returned|entgelt|frais|comision"

/* A direct debit is money in for the one who collects it. */
static int side_of_type(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const char *words = tl_bank_cell_words(t, tl_bank_cell_of(t, row, TL_BANK_TYPE));
    const bool in =
        tl_bank_says(words, "credit|deposit|incoming|gutschrift|eingang|zahlungseingang|abono") !=
        NULL;
    const bool out = tl_bank_says(words, OUT_WORDS) != NULL;

    if (in == out || tl_bank_says(words, "direct debit|return|reversal|credit card") != NULL)
        return 0;
    return in ? 1 : -1;
}

static bool is_marked_in(const char *amount)
{
    return strchr(amount, '+') != NULL || strstr(amount, "CR") != NULL;
}

static int side_of(const struct tl_bank_table *t, const struct tl_bank_row *row, size_t column)
{
    const char *amount = tl_bank_cell_of(t, row, TL_BANK_AMOUNT);
    const int side = side_of_cell(t, tl_bank_cell(row, column));

    if (side != 0)
        return side;
    if (is_marked_in(amount))
        return 1;
    return column != TL_NO_COLUMN && is_check(t, tl_bank_cell(row, column)) ? -1
                                                                            : side_of_type(t, row);
}

/* Where only credits are marked, the mark on one row tells on the others. */
static bool looks_like_money_out(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    for (size_t c = 0; c < row->count; c++) {
        const enum tl_bank_role role = t->role[c];
        const char *words = role == TL_BANK_TYPE || role == TL_BANK_TEXT || role == TL_BANK_UNKNOWN
                                ? tl_bank_cell_words(t, row->cell[c])
                                : "";

        if (tl_bank_side_word(words) < 0 ||
            (role == TL_BANK_UNKNOWN && tl_bank_side_word(words) > 0) ||
            tl_bank_says(words, OUT_WORDS "|payroll|return|lastschrift|rucklastschrift") != NULL)
            return true;
    }
    return false;
}

/* A day may well have only money in.  But so looks a file whose signs were lost. */
static void by_types(struct tl_bank_table *t, size_t column)
{
    bool any_open = false;
    bool suspect = column != TL_NO_COLUMN || t->header == NULL;

    for (size_t i = 0; i < t->entries; i++) {
        struct tl_bank_entry *entry = &t->entry[i];
        const int side = side_of(t, entry->row, column);

        entry->amount_minor *= side < 0 ? -1 : 1;
        entry->sign_open = side == 0 && !entry->pending;
        any_open = any_open || entry->sign_open;
        suspect = suspect || side < 0 || (side == 0 && looks_like_money_out(t, entry->row)) ||
                  is_marked_in(tl_bank_cell_of(t, entry->row, TL_BANK_AMOUNT));
    }
    if (any_open && suspect)
        t->unproven = "no amount has a minus, and not every row says whether it is money in or "
                      "out; such rows are read as money in";
}

/* A card's statement names the card on its purchases.  So does a checking account, where they are
 * money out, and where a refund to the card is rare among the money in. */
static bool names_card_on_money_in(const struct tl_bank_table *t, size_t column)
{
    size_t named_in = 0;
    size_t named_out = 0;
    size_t in = 0;

    for (size_t i = 0; i < t->entries; i++) {
        const char *words = tl_bank_cell_words(t, tl_bank_cell(t->entry[i].row, column));
        const bool named = words[0] != '\0' && !tl_bank_among(words, "n a|na|none");

        in += t->entry[i].amount_minor > 0;
        *(t->entry[i].amount_minor > 0 ? &named_in : &named_out) += named;
    }
    return 2u * named_in > in && (named_in >= named_out || named_in + named_out == t->entries);
}

/* A store's card lists purchases above zero, and what was paid on the card below. */
static bool has_purchases_in(const struct tl_bank_table *t)
{
    bool names_card = false;
    bool sale_in = false;
    bool payment_out = false;

    for (size_t c = 0; c < t->columns; c++)
        names_card = names_card || tl_bank_says(t->marks.column[c].words, "card") != NULL;
    for (const struct tl_bank_entry *e = t->entry; e < t->entry + t->entries; e++) {
        const char *type = tl_bank_cell_words(t, tl_bank_cell_of(t, e->row, TL_BANK_TYPE));

        if (e->amount_minor > 0 && tl_bank_among(type, "purchase|purchases"))
            return true;
        sale_in = sale_in || (e->amount_minor > 0 && strcmp(type, "sale") == 0);
        payment_out = payment_out || (e->amount_minor < 0 && strcmp(type, "payment") == 0);
    }
    return names_card && sale_in && payment_out;
}

static bool is_of_card(const struct tl_bank_table *t, bool is_signed)
{
    for (size_t c = 0; c < t->columns && t->header != NULL; c++)
        if (tl_bank_says(tl_bank_cell_words(t, t->header->cell[c]),
                         is_signed ? "card member|cardmember|cardholder|card holder|purchased by|"
                                     "card account"
                                   : "card|cardmember|cardholder|purchased by") != NULL &&
            names_card_on_money_in(t, c))
            return true;
    for (size_t i = 0; i < t->entries; i++) {
        const char *words =
            t->entry[i].amount_minor < 0
                ? tl_bank_cell_words(t, tl_bank_cell_of(t, t->entry[i].row, TL_BANK_TEXT))
                : "";

        if (tl_bank_says(words, "payment received thank you|payment thank you|payment thanks") !=
            NULL)
            return true;
    }
    return has_purchases_in(t);
}

static void by_signs(struct tl_bank_table *t, size_t column)
{
    for (size_t i = 0; i < t->entries; i++) {
        const struct tl_bank_entry *entry = &t->entry[i];

        if (entry->amount_minor * side_of_cell(t, tl_bank_cell(entry->row, column)) < 0)
            t->unproven = tl_texts_print(&t->texts,
                                         "the sign on line %zu contradicts the row's word for "
                                         "credit or debit; the sign is used",
                                         entry->row->line);
    }
}

void tl_bank_signs_settle(struct tl_bank_table *t)
{
    const size_t column = side_column(t);
    /* For a processor, a charge is money in, and the card is the customer's. */
    const bool of_processor = t->r->file->of_processor;
    bool is_signed = t->is_american || (of_processor && column == TL_NO_COLUMN);

    if (t->of[TL_BANK_AMOUNT] == TL_NO_COLUMN) {
        by_columns(t);
        return;
    }
    for (size_t i = 0; i < t->entries && t->r->status == TL_OK; i++) {
        t->entry[i].amount_minor = cell_amount(t, &t->entry[i], TL_BANK_AMOUNT);
        is_signed = is_signed || t->entry[i].amount_minor < 0;
    }
    if (is_signed)
        by_signs(t, column);
    else
        by_types(t, column);
    if (column == TL_NO_COLUMN && !of_processor && is_of_card(t, is_signed))
        t->unproven = "it is a card's statement, where an amount above zero may be a purchase";
}
