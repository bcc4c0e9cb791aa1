/* Counting what the values of a column look like. */
#include "column_values.h"

#include "notation.h"

#include "base/ascii.h"
#include "base/currency.h"
#include "base/date_read.h"
#include "base/fnv.h"
#include "base/words.h"
#include "intake/column.h"

#include <string.h>

/* ---- days ---- */

static bool day_add(struct tl_day_shapes *shapes, struct tl_bytes text)
{
    const struct tl_date_readings date = tl_date_readings_by_custom(text);
    const enum tl_clue clue = tl_date_clue(date);

    if (clue == TL_CLUE_UNREADABLE)
        return false;
    if (shapes->lead == 0)
        shapes->usual = date;
    shapes->lead =
        strcmp(date.format, shapes->usual.format) == 0 ? shapes->lead + 1u : shapes->lead - 1u;
    shapes->short_number = shapes->short_number || date.short_number;
    shapes->day_first = shapes->day_first || clue == TL_CLUE_DAY_FIRST;
    shapes->month_first = shapes->month_first || clue == TL_CLUE_MONTH_FIRST;
    shapes->count++;
    return true;
}

/* ---- amounts ---- */

static void sign_keep(struct tl_column_values *values, struct tl_bytes text)
{
    while (text.len > 0 && values->sign[0] == '\0') {
        const uint8_t *at = text.ptr;

        if (tl_word_letter(tl_word_next(&text)) == TL_LETTER_MONEY &&
            (size_t)(text.ptr - at) < sizeof values->sign)
            (void)memcpy(values->sign, at, (size_t)(text.ptr - at));
    }
}

static bool number_add(struct tl_column_values *values, struct tl_bytes text)
{
    const struct tl_amount_readings amount = tl_amount_readings_of(text);

    if (amount.clue == TL_CLUE_UNREADABLE)
        return false;
    values->numbers++;
    values->by_point += amount.clue == TL_CLUE_POINT ? 1u : 0u;
    values->by_comma += amount.clue == TL_CLUE_COMMA ? 1u : 0u;
    values->either += amount.clue == TL_CLUE_AMBIGUOUS ? 1u : 0u;
    if (memchr(text.ptr, '.', text.len) != NULL || memchr(text.ptr, ',', text.len) != NULL)
        values->decimals++;
    values->negative += amount.by_point < 0 || amount.by_comma < 0 ? 1u : 0u;
    values->above_zero[0] += amount.by_point > 0 ? (uint64_t)amount.by_point : 0u;
    values->above_zero[1] += amount.by_comma > 0 ? (uint64_t)amount.by_comma : 0u;
    sign_keep(values, text);
    return true;
}

/* ---- texts ---- */

/* Two letters, two digits, and 11 to 30 more of either; blanks between groups. */
static bool is_iban(struct tl_bytes text)
{
    size_t len = 0;

    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.ptr[i];
        bool capital = c >= 'A' && c <= 'Z';

        if (c == ' ')
            continue;
        if (len < 2 ? !capital : len < 4 ? !tl_is_digit(c) : !capital && !tl_is_digit(c))
            return false;
        len++;
    }
    return len >= 15 && len <= 34;
}

static bool is_phone(struct tl_bytes text)
{
    size_t digits = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (tl_is_digit(text.ptr[i]))
            digits++;
        else if (!tl_is_one_of(text.ptr[i], " +-/()."))
            return false;
    }
    return digits >= 6 && digits <= 15;
}

/* The short name of a state or province. */
static bool is_pair(struct tl_bytes text)
{
    return text.len == 2 && text.ptr[0] >= 'A' && text.ptr[0] <= 'Z' && text.ptr[1] >= 'A' &&
           text.ptr[1] <= 'Z';
}

static void currency_add(struct tl_column_values *values, struct tl_bytes text)
{
    char code[4] = {0};

    if (text.len != 3)
        return;
    (void)memcpy(code, text.ptr, 3);
    if (tl_currency_find(tl_bytes_str(code)) == NULL)
        return;
    values->currencies++;
    if (values->code[0] == '\0')
        (void)memcpy(values->code, code, sizeof code);
}

static void text_add(struct tl_column_values *values, struct tl_bytes text)
{
    size_t blanks = 0;
    size_t digits = 0;
    size_t letters = 0;

    for (struct tl_bytes rest = text; rest.len > 0;) {
        enum tl_letter_kind letter = tl_word_letter(tl_word_next(&rest));

        blanks += letter == TL_LETTER_BLANK ? 1u : 0u;
        digits += letter == TL_LETTER_DIGIT ? 1u : 0u;
        letters += letter == TL_LETTER_CAPITAL || letter == TL_LETTER_SMALL ||
                   letter == TL_LETTER_CASELESS;
    }
    values->tokens += blanks == 0 && text.len <= 64 ? 1u : 0u;
    values->codes += blanks <= 1 && digits > 0 && text.len <= 40 ? 1u : 0u;
    values->letters += letters > 1 ? 1u : 0u;
    currency_add(values, text);
    values->emails += memchr(text.ptr, '@', text.len) != NULL && blanks == 0 ? 1u : 0u;
    values->ibans += is_iban(text) ? 1u : 0u;
    values->phones += is_phone(text) ? 1u : 0u;
    values->pairs += is_pair(text) ? 1u : 0u;
}

static void kind_add(struct tl_column_values *values, struct tl_bytes text)
{
    uint64_t hash;

    if (values->kinds == TL_VALUES_KEPT)
        return;
    hash = tl_fnv(TL_FNV_START, text);
    values->looked++;
    for (size_t i = 0; i < values->kinds; i++)
        if (values->kept[i] == hash)
            return;
    values->kept[values->kinds++] = hash;
}

void tl_values_add(struct tl_column_values *values, struct tl_bytes text)
{
    text = tl_trimmed(text, TL_WHITESPACE, TL_WHITESPACE);
    /* An error says nothing of its column, and its row is refused if that is read. */
    values->errors += tl_cell_error(text) != NULL;
    if (text.len == 0 || tl_cell_error(text) != NULL)
        return;
    values->filled++;
    values->day_numbers += tl_cell_is_day_number(text);
    if (!day_add(&values->day, text))
        (void)number_add(values, text);
    text_add(values, text);
    kind_add(values, text);
}

bool tl_value_plain(struct tl_bytes text)
{
    text = tl_trimmed(text, TL_WHITESPACE, TL_WHITESPACE);
    return tl_is_date(text) || tl_amount_clue(text) != TL_CLUE_UNREADABLE;
}

/* ---- what they can be ---- */

enum tl_list_role tl_values_numbered_days(const struct tl_column_values *values,
                                          const char *heading)
{
    const struct tl_bytes name = tl_bytes_str(heading);

    if (values->day_numbers * 2u <= values->filled ||
        tl_name_has_word(name, "amount|amt|balance|total|days|past|paid|to"))
        return TL_LIST_ALL_ROLES;
    if (tl_role_by_name(TL_LIST_DUE_ON, name) >= 45)
        return TL_LIST_DUE_ON;
    return tl_role_by_name(TL_LIST_ISSUED_ON, name) >= 45 ? TL_LIST_ISSUED_ON : TL_LIST_ALL_ROLES;
}

static bool most(size_t part, size_t whole)
{
    return whole > 0 && part * 10u >= whole * 9u;
}

/* An own account, a company's code: the same in every row. */
static bool is_constant(const struct tl_column_values *v, size_t rows)
{
    return rows >= 3 && v->kinds == 1 && v->filled >= 3;
}

bool tl_values_may_be_name_part(const struct tl_column_values *v)
{
    return (v->numbers + v->day.count + v->emails) * 2u <= v->filled;
}

bool tl_values_fit(const struct tl_column_values *v, enum tl_list_role role, size_t rows)
{
    bool text = !most(v->day.count, v->filled) && v->letters * 2u >= v->filled && v->filled > 0;

    switch (role) {
    case TL_LIST_ISSUED_ON:
    case TL_LIST_DUE_ON:
    case TL_LIST_VALUE_ON:
        return most(v->day.count, v->filled);
    case TL_LIST_REMINDED_ON:
        return v->filled > 0 && most(v->day.count, v->filled);
    case TL_LIST_REMINDER_LEVEL:
        return v->filled > 0 && most(v->numbers, v->filled) && v->decimals == 0;
    case TL_LIST_PAID_AMOUNT:
        return v->filled > 0 && most(v->numbers, v->filled);
    case TL_LIST_AMOUNT:
    case TL_LIST_OPEN_AMOUNT:
    case TL_LIST_BALANCE:
    case TL_LIST_DEBIT:
    case TL_LIST_CREDIT:
        return most(v->numbers, v->filled);
    case TL_LIST_REFERENCE:
        return most(v->filled, rows) && most(v->codes, v->filled) && v->day.count == 0 &&
               v->emails == 0 && !is_constant(v, rows);
    case TL_LIST_CUSTOMER_NUMBER:
        return most(v->tokens, v->filled) && v->day.count == 0 && v->emails == 0 &&
               !is_constant(v, rows);
    case TL_LIST_CUSTOMER_NAME:
        return text && v->emails == 0 && !is_constant(v, rows);
    case TL_LIST_CURRENCY:
        return v->currencies > 0 && v->decimals == 0;
    case TL_LIST_TEXT:
    case TL_LIST_STREET:
    case TL_LIST_CITY:
        return text && v->emails == 0;
    case TL_LIST_STATE:
        return most(v->pairs, v->filled);
    case TL_LIST_IBAN:
        return v->ibans * 2u >= v->filled && v->filled > 0 && !is_constant(v, rows);
    case TL_LIST_EMAIL:
        return v->emails * 2u >= v->filled && v->filled > 0;
    case TL_LIST_PHONE:
        return v->phones * 2u >= v->filled && v->filled > 0;
    case TL_LIST_POSTCODE:
        return v->filled > 0 && v->day.count == 0 && v->emails == 0;
    case TL_LIST_LINE_AMOUNT:
        return most(v->numbers, v->filled);
    case TL_LIST_AGE:
        return v->decimals == 0 && v->day.count == 0;
    case TL_LIST_KIND:
    case TL_LIST_STATUS:
    case TL_LIST_PAYMENT_STATUS:
    case TL_LIST_SIDE:
    case TL_LIST_COUNTRY:
        return v->day.count == 0 && v->numbers * 2u <= v->filled;
    case TL_LIST_CLEARED:
    case TL_LIST_APPLIES_TO:
        return v->decimals == 0;
    case TL_LIST_LINE_DETAIL:
    case TL_LIST_STREET_2:
        return true;
    case TL_LIST_ALL_ROLES:
        break;
    }
    return false;
}
