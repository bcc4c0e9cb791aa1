/* Telling rows of a table from totals, notes and blanks. */
#include "private.h"

#include "base/ascii.h"
#include "base/decimal.h"
#include "base/words.h"
#include "column.h"

#include "tl/basics.h"

/* Below this many columns a total may fill them all. */
#define NARROW 3u

static size_t filled(const struct tl_csv_row *row, struct tl_bytes *first)
{
    size_t count = 0;

    for (size_t i = 0; i < row->count; i++) {
        struct tl_bytes text = tl_trimmed(row->field[i], " \t", " \t:");

        if (text.len > 0 && count++ == 0)
            *first = text;
    }
    return count;
}

/* Signs alone are a line under the header, or the units of its columns. */
static bool has_letter(struct tl_bytes text)
{
    while (text.len > 0) {
        enum tl_letter_kind letter = tl_word_letter(tl_word_next(&text));

        if (letter != TL_LETTER_OTHER && letter != TL_LETTER_BLANK && letter != TL_LETTER_MONEY)
            return true;
    }
    return false;
}

bool tl_total_blank(const struct tl_csv_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        if (has_letter(row->field[i]))
            return false;
    return true;
}

static uint8_t lower(uint8_t letter)
{
    return letter >= 'A' && letter <= 'Z' ? (uint8_t)(letter + ('a' - 'A')) : letter;
}

/* The word, at the beginning, with no letter or digit behind it. */
static bool opens_with(struct tl_bytes text, const char *word)
{
    size_t len = 0;

    for (; word[len] != '\0'; len++)
        if (len == text.len || lower(text.ptr[len]) != (uint8_t)word[len])
            return false;
    return text.len == len || strchr(" \t:.(", text.ptr[len]) != NULL;
}

static bool is_total(struct tl_bytes text, bool alone)
{
    static const char *const words[] = {
        "total",   "totals",        "subtotal", "sub-total",   "grand total", "sum",
        "summe",   "zwischensumme", "gesamt",   "gesamtsumme", "endsumme",    "saldo",
        "somme",   "sous-total",    "totaux",   "solde",       "suma",        "totale",
        "totales", "balance",       "*",        "**",          "***",         "\xce\xa3"};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (opens_with(text, words[i]) && (!alone || text.len == strlen(words[i])))
            return true;
    return false;
}

/* What an account had before and after, among what moved it. */
static bool has_balance(const struct tl_csv_row *row)
{
    static const char *const words[] = {"beginning balance",
                                        "ending balance",
                                        "closing balance",
                                        "opening balance as of",
                                        "balance brought forward",
                                        "balance carried forward",
                                        "anfangssaldo",
                                        "endsaldo",
                                        "saldo inicial",
                                        "saldo final",
                                        "solde initial",
                                        "solde final"};

    for (size_t i = 0; i < row->count; i++) {
        struct tl_bytes text = tl_trimmed(row->field[i], " \t", " \t:");

        for (size_t w = 0; text.len > 0 && w < TL_COUNT(words); w++)
            if (opens_with(text, words[w]))
                return true;
    }
    return false;
}

static bool is_amount(struct tl_bytes text)
{
    struct tl_decimal_style style = {.point = '.', .group = TL_GROUP_ANY, .exponent = 4};
    int64_t amount;

    if (tl_cell_error(text) != NULL)
        return true;
    if (text.len == 3 && text.ptr[0] >= 'A' && text.ptr[0] <= 'Z') /* EUR */
        return true;
    if (tl_decimal_parse(text, &style, &amount) != TL_ERR_ENCODING)
        return true;
    style.point = ',';
    return tl_decimal_parse(text, &style, &amount) != TL_ERR_ENCODING;
}

/* Nothing but amounts behind the first filled cell. */
static bool only_amounts(const struct tl_csv_row *row)
{
    bool first = true;

    for (size_t i = 0; i < row->count; i++) {
        struct tl_bytes text = tl_trimmed(row->field[i], " \t", " \t:");

        if (text.len > 0 && !first && !is_amount(text))
            return false;
        first = first && text.len == 0;
    }
    return true;
}

static bool lacks_something(const struct tl_csv_row *row, const struct tl_total_table *table)
{
    for (size_t i = 0; i < table->columns; i++)
        if (table->wanted[i] &&
            (i >= row->count || tl_trimmed(row->field[i], " \t", " \t:").len == 0))
            return true;
    return false;
}

bool tl_total_row(const struct tl_csv_row *row, const struct tl_total_table *table)
{
    struct tl_bytes first = TL_BYTES_NONE;
    size_t cells = filled(row, &first);

    if (!lacks_something(row, table))
        return table->columns <= NARROW && is_total(first, true) && only_amounts(row);
    return (cells == 1 && table->columns > NARROW) || has_balance(row) ||
           (is_total(first, false) && only_amounts(row));
}
