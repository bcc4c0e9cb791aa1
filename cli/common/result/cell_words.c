/* Writes one value of a row, for people or for programs. */
#include "currency_codes.h"
#include "emit.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/money_text.h"

const char *tl_cell_raw(char room[TL_CELL_WORDS], const struct tl_json *value)
{
    int64_t number;
    bool truth;

    if (tl_json_chars(value) != NULL)
        return tl_json_chars(value);
    if (tl_json_truth(value, &truth))
        return truth ? "yes" : "no";
    if (!tl_json_number(value, &number))
        return "";
    TL_FORMAT_INTO(room, TL_CELL_WORDS, "%" PRId64, number);
    return room;
}

/* A row has the currency's number, or its code if it was read back from a file. */
static const struct tl_currency *currency_of(const struct tl_json *value)
{
    const char *chars = tl_json_chars(value);
    int64_t number;

    if (chars != NULL)
        return tl_currency_find(tl_bytes_str(chars));
    return tl_json_number(value, &number) ? tl_currency_numbered(number) : NULL;
}

const char *tl_cell_decimal(char room[TL_CELL_WORDS], const struct tl_column *column,
                            const struct tl_json *row)
{
    const struct tl_json *value = tl_json_get(row, column->key);
    const char *key = column->currency != NULL ? column->currency : "currency";
    char digits[TL_CELL_WORDS];
    const char *minor = tl_cell_raw(digits, value);
    int64_t number;

    if (column->kind == TL_COLUMN_CURRENCY && tl_json_number(value, &number))
        return tl_currency_text(room, number);
    if (column->kind != TL_COLUMN_MONEY || minor[0] == '\0')
        return tl_cell_raw(room, value);
    tl_money_digits(room, minor, currency_of(tl_json_get(row, key)), TL_MONEY_PLAIN);
    return room;
}

static bool shows_currency(const struct tl_section *section, const char *key)
{
    for (const struct tl_column *c = section->columns; section->list && c->key != NULL; c++)
        if (c->kind == TL_COLUMN_CURRENCY && strcmp(c->key, key) == 0)
            return tl_column_in(c, TL_IN_TABLE);
    return false;
}

static const char *money_words(char room[TL_CELL_WORDS], const struct tl_section *section,
                               const struct tl_column *column, const struct tl_json *row)
{
    const char *key = column->currency != NULL ? column->currency : "currency";
    char digits[TL_CELL_WORDS];
    const char *minor = tl_cell_raw(digits, tl_json_get(row, column->key));

    if (minor[0] == '\0')
        return "";
    tl_money_digits(room, minor, currency_of(tl_json_get(row, key)),
                    shows_currency(section, key) ? TL_MONEY_GROUPED : TL_MONEY_FULL);
    return room;
}

const char *tl_cell_words(char room[TL_CELL_WORDS], const struct tl_section *section,
                          const struct tl_column *column, const struct tl_json *row)
{
    const struct tl_json *value = tl_json_get(row, column->key);
    const char *account = tl_json_get_chars(row, "number");
    char percent[TL_DECIMAL_TEXT];
    int64_t number;

    if (column->kind == TL_COLUMN_MONEY)
        return money_words(room, section, column, row);
    if (column->kind == TL_COLUMN_CURRENCY && tl_json_number(value, &number))
        return tl_currency_text(room, number);
    if (column->kind == TL_COLUMN_CASE && account != NULL && account[0] != '\0')
        return account;
    if (column->kind != TL_COLUMN_RATE || !tl_json_number(value, &number))
        return tl_cell_raw(room, value);
    tl_decimal_print(percent, number, 2);
    TL_FORMAT_INTO(room, TL_CELL_WORDS, "%s%%", percent);
    return room;
}
