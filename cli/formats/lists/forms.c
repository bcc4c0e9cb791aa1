/* How the file writes dates, amounts and currencies, and reading them that way. */
#include "reader.h"

#include "base/decimal.h"
#include "intake/column.h"

#include "tl/basics.h"

#include <strings.h>

/* A million rows of this many minor units still add up in 64 bits. */
#define AMOUNT_MAX INT64_C(4000000000000)

static enum tl_status parse(const char *text, char point, uint32_t decimals, int64_t *out)
{
    const struct tl_decimal_style style = {
        .point = point, .group = TL_GROUP_ANY, .exponent = decimals};

    return tl_decimal_parse(tl_bytes_str(text), &style, out);
}

int64_t tl_forms_rough(const struct tl_open_reader *r, size_t row, size_t column)
{
    int64_t amount;

    if (parse(tl_cell(&r->cells.rows[row], column), r->point, 4, &amount) != TL_OK)
        return 0;
    return amount / 1000 > AMOUNT_MAX || amount / 1000 < -AMOUNT_MAX ? 0 : amount;
}

/* ---- the decimal point ---- */

static bool holds_amounts(const struct tl_cells *cells, size_t column)
{
    for (size_t role = TL_LIST_AMOUNT; role <= TL_LIST_CREDIT; role++)
        if (cells->of[role] == column)
            return true;
    return cells->column[column].band || cells->of[TL_LIST_LINE_AMOUNT] == column;
}

/* The first amount that reads only one way decides; one that disagrees later is refused. */
enum tl_status tl_forms_find_point(struct tl_open_reader *r)
{
    struct tl_notation amounts = {0};

    for (size_t c = 0; c < r->cells.columns; c++) {
        size_t rows = holds_amounts(&r->cells, c) ? r->cells.count : 0;

        for (size_t i = 0; i < rows && !tl_notation_has_proof(&amounts); i++) {
            const struct tl_bytes text = tl_bytes_str(tl_cell(&r->cells.rows[i], c));

            tl_notation_add(&amounts, tl_amount_clue(text), text, r->cells.rows[i].line);
        }
    }
    if (tl_notation_has_proof(&amounts))
        tl_layout_found(r, "decimals",
                        tl_notation_verdict(&amounts) == TL_CLUE_POINT ? "point" : "comma");
    r->point = tl_layout_is(r, "decimals", "comma") ? ',' : '.';
    if (tl_notation_verdict(&amounts) != TL_CLUE_AMBIGUOUS || tl_layout_get(r, "decimals") != NULL)
        return TL_OK;
    tl_layout_offer(r, "point", "1,234.50");
    tl_layout_offer(r, "comma", "1.234,50");
    return tl_layout_ask(
        r, "decimals",
        tl_texts_print(&r->list->texts,
                       "which mark stands before the decimals, in amounts like %s?",
                       amounts.of[TL_CLUE_AMBIGUOUS].text));
}

/* ---- the titles ---- */

static const char *title_text(struct tl_open_reader *r, const struct tl_cells_row *row)
{
    const char *text = "";

    for (size_t c = 0; c < row->count && strlen(text) < 200u; c++)
        if (tl_cell(row, c)[0] != '\0')
            text = tl_texts_print(&r->list->texts, "%s %.200s", text, tl_cell(row, c));
    return text;
}

/* The longest date that the text begins with. */
static const char *day_at(struct tl_open_reader *r, const char *text)
{
    size_t len;

    text += strspn(text, " :");
    for (len = strnlen(text, 24); len >= 6; len--)
        if (strchr(" ,;).", text[len]) != NULL && tl_is_date(tl_bytes(text, len)))
            return tl_texts_copy(&r->list->texts, text, len);
    return NULL;
}

static const char *as_of_text(struct tl_open_reader *r)
{
    static const char *const leads[] = {
        " as of date",  " as of",    " as at", " as on", " as-of date", " aging date", " key date",
        " report date", " stichtag", " stand", " per",   " au",         " al"};

    for (size_t i = 0; i < r->cells.titles; i++)
        for (const char *at = title_text(r, &r->cells.all[i]); *at != '\0'; at++)
            for (size_t k = 0; k < TL_COUNT(leads); k++) {
                size_t len = strlen(leads[k]);
                const char *day = strncasecmp(at, leads[k], len) == 0 ? day_at(r, at + len) : NULL;

                if (day != NULL)
                    return day;
            }
    return "";
}

/* The heading of the amounts, then a title such as "Amounts in EUR", then the request. */
static const struct tl_currency *list_currency(struct tl_open_reader *r)
{
    const struct tl_currency *currency = NULL;
    size_t column =
        r->cells.of[tl_open_has(r, TL_LIST_OPEN_AMOUNT) ? TL_LIST_OPEN_AMOUNT : TL_LIST_AMOUNT];

    if (column != TL_NO_COLUMN)
        currency = tl_says_currency(r->cells.column[column].name);
    for (size_t i = 0; i < r->cells.titles && currency == NULL; i++) {
        const char *text = title_text(r, &r->cells.all[i]);
        const char *aside = strrchr(text, '(');

        if (tl_says(text, "currency|amounts|wahrung|betrage|devise|moneda"))
            currency = tl_says_currency(text);
        else if (aside != NULL && strlen(aside) == sizeof "(EUR)" - 1u)
            currency = tl_says_currency(aside);
    }
    return currency != NULL ? currency : tl_currency_numbered(r->request->currency);
}

/* ---- the order of day and month ---- */

static void date_add(struct tl_notation *dates, const char *cell, size_t line)
{
    const struct tl_bytes text = tl_bytes_str(cell);

    tl_notation_add(dates, tl_date_clue(tl_date_readings_by_custom(text)), text, line);
}

static int32_t day_read(const struct tl_open_reader *r, const char *text)
{
    const struct tl_date_readings day = tl_date_readings_by_custom(tl_bytes_str(text));

    return r->month_first ? day.month_first : day.day_first;
}

/* In a conflict the majority decides, so that the refusal names a row that differs from it. */
enum tl_status tl_forms_find(struct tl_open_reader *r)
{
    const char *as_of = as_of_text(r);
    struct tl_notation dates = {0};

    r->currency = list_currency(r);
    for (size_t i = 0; i < r->cells.count; i++) {
        date_add(&dates, tl_open_cell(r, i, TL_LIST_ISSUED_ON), r->cells.rows[i].line);
        date_add(&dates, tl_open_cell(r, i, TL_LIST_DUE_ON), r->cells.rows[i].line);
    }
    if (!tl_notation_has_proof(&dates))
        date_add(&dates, as_of, 0);
    if (tl_notation_has_proof(&dates))
        tl_layout_found(r, "dates",
                        dates.of[TL_CLUE_MONTH_FIRST].count > dates.of[TL_CLUE_DAY_FIRST].count
                            ? "mdy"
                            : "dmy");
    if (tl_notation_verdict(&dates) == TL_CLUE_AMBIGUOUS && tl_layout_get(r, "dates") == NULL) {
        tl_layout_offer(r, "mdy", "the month is first");
        tl_layout_offer(r, "dmy", "the day is first");
        return tl_layout_ask(r, "dates",
                             tl_texts_print(&r->list->texts,
                                            "is the month or the day first, in dates like %s?",
                                            dates.of[TL_CLUE_AMBIGUOUS].text));
    }
    r->month_first = tl_layout_is(r, "dates", "mdy");
    r->list->as_of = day_read(r, as_of);
    return TL_OK;
}

/* ---- one row ---- */

static enum tl_status refuse_cell(struct tl_open_reader *r, size_t row, size_t column,
                                  const char *fault)
{
    return tl_why_set(r->why, TL_ERR_ENCODING, "line %u: \"%s\" in column \"%s\" %s",
                      r->cells.rows[row].line, TL_BRIEF(40, tl_cell(&r->cells.rows[row], column)),
                      r->cells.column[column].name, fault);
}

/* Accounting formats print zero as a dash. */
static bool is_blank(const char *text)
{
    return text[strspn(text, "-$ ")] == '\0' || strcmp(text, "–") == 0 || strcmp(text, "—") == 0;
}

static enum tl_status add_cell(struct tl_open_reader *r, size_t row, size_t column, int64_t sign,
                               int64_t *sum)
{
    struct tl_entry_row *entry = &r->entries[row];
    const char *text = tl_cell(&r->cells.rows[row], column);
    const struct tl_currency *currency = entry->currency != NULL ? entry->currency : r->currency;
    int64_t amount;
    enum tl_status status;

    if (is_blank(text))
        return TL_OK;
    status = parse(text, r->point, currency != NULL ? currency->decimals : 2u, &amount);
    if (status == TL_ERR_ENCODING)
        return refuse_cell(r, row, column,
                           r->point == '.' ? "is not an amount like 1,234.50"
                                           : "is not an amount like 1.234,50");
    *sum += status == TL_OK && amount <= AMOUNT_MAX && amount >= -AMOUNT_MAX ? sign * amount : 0;
    if (status != TL_OK || amount > AMOUNT_MAX || amount < -AMOUNT_MAX || *sum > AMOUNT_MAX ||
        *sum < -AMOUNT_MAX)
        return refuse_cell(r, row, column, "is too large, or has more decimals than its currency");
    entry->has_amount = true;
    return TL_OK;
}

static size_t amount_column(const struct tl_open_reader *r)
{
    static const enum tl_list_role roles[] = {TL_LIST_OPEN_AMOUNT, TL_LIST_DEBIT, TL_LIST_AMOUNT,
                                              TL_LIST_LINE_AMOUNT};

    for (size_t i = 0; i < TL_COUNT(roles) && !r->by_bands; i++)
        if (tl_open_has(r, roles[i]))
            return r->cells.of[roles[i]];
    return TL_NO_COLUMN;
}

static const struct tl_currency *row_currency(const struct tl_open_reader *r, size_t row)
{
    const char *stated = tl_open_cell(r, row, TL_LIST_CURRENCY);
    const struct tl_currency *currency = NULL;

    if (r->currency != NULL && strcasecmp(stated, r->currency->code) == 0)
        return r->currency;
    if (stated[0] != '\0')
        currency = tl_currency_find(tl_bytes_str(stated));
    if (currency == NULL)
        currency = tl_says_currency(stated);
    for (size_t c = 0; c < r->cells.columns && currency == NULL; c++)
        if (c == amount_column(r) || c == r->cells.of[TL_LIST_CREDIT] || r->cells.column[c].band)
            currency = tl_says_currency(tl_cell(&r->cells.rows[row], c));
    return currency;
}

/* Some systems print the whole credit column below zero. */
static int64_t credit_sign(const struct tl_open_reader *r)
{
    const struct tl_column_values *values;

    if (!tl_open_has(r, TL_LIST_CREDIT))
        return -1;
    values = &r->cells.column[r->cells.of[TL_LIST_CREDIT]].values;
    return values->negative > 0 && values->negative + 1u >= values->kinds ? 1 : -1;
}

/* Lists write these with or without a minus sign; either way they lessen what was billed. */
static enum tl_status deduct(struct tl_open_reader *r, size_t row, int64_t *sum)
{
    enum tl_status status = TL_OK;

    for (size_t c = 0; c < r->cells.columns && status == TL_OK; c++)
        if (r->cells.column[c].deducted) {
            bool alike =
                (tl_forms_rough(r, row, c) < 0) == (tl_forms_rough(r, row, amount_column(r)) < 0);

            status = add_cell(r, row, c, alike ? -1 : 1, sum);
        }
    return status;
}

enum tl_status tl_forms_amount(struct tl_open_reader *r, size_t row)
{
    struct tl_entry_row *entry = &r->entries[row];
    int64_t *sum = &entry->written_minor;
    bool spread;
    enum tl_status status;

    entry->currency = row_currency(r, row);
    status = add_cell(r, row, amount_column(r), 1, sum);
    if (status == TL_OK && !entry->has_amount && r->home_amount != TL_NO_COLUMN &&
        r->cells.rows[row].dated)
        status = entry->currency == NULL || entry->currency == r->currency ||
                         tl_forms_rough(r, row, r->home_amount) == 0
                     ? add_cell(r, row, r->home_amount, 1, sum)
                     : refuse_cell(r, row, r->home_amount,
                                   "is in your own currency, and the row's is another");
    spread = !entry->has_amount && tl_open_states_open(r);
    for (size_t c = 0; c < r->cells.columns && spread && status == TL_OK; c++)
        if (r->cells.column[c].band)
            status = add_cell(r, row, c, 1, sum);
    if (status == TL_OK)
        status = add_cell(r, row, r->cells.of[TL_LIST_CREDIT], credit_sign(r), sum);
    if (status == TL_OK && r->subtract_paid && entry->has_amount) {
        bool alike = (tl_forms_rough(r, row, r->cells.of[TL_LIST_PAID_AMOUNT]) < 0) == (*sum < 0);

        status = add_cell(r, row, r->cells.of[TL_LIST_PAID_AMOUNT], alike ? -1 : 1, sum);
    }
    return status == TL_OK ? deduct(r, row, sum) : status;
}

static enum tl_status date_take(struct tl_open_reader *r, size_t row, enum tl_list_role role,
                                int32_t *day)
{
    const char *text = tl_open_cell(r, row, role);

    *day = day_read(r, text);
    if (*day == TL_DATE_NONE && role == TL_LIST_DUE_ON && tl_says(text, "receipt"))
        *day = r->entries[row].issued_on;
    if (*day != TL_DATE_NONE || is_blank(text))
        return TL_OK;
    return refuse_cell(r, row, tl_role_column(&r->cells, row, role),
                       tl_cell_is_day_number(tl_bytes_str(text))
                           ? TL_DAY_NUMBER_FAULT
                           : "is not a date like the others in the list");
}

static enum tl_status currency_take(struct tl_open_reader *r, size_t row)
{
    struct tl_entry_row *entry = &r->entries[row];
    const char *stated = tl_open_cell(r, row, TL_LIST_CURRENCY);
    const char *amount = tl_cell(&r->cells.rows[row], amount_column(r));
    const struct tl_currency *beside = tl_says_currency(amount);
    const char *code;

    if (entry->currency == NULL && stated[0] != '\0' && strcmp(stated, "$") != 0)
        return refuse_cell(r, row, r->cells.of[TL_LIST_CURRENCY],
                           "is not a known currency code, such as USD");
    entry->currency = entry->currency != NULL ? entry->currency : r->currency;
    if (entry->currency == NULL)
        return tl_why_field(r->why, TL_ERR_ENCODING, "currency", "line %u states no currency",
                            r->cells.rows[row].line);
    code = entry->currency->code;
    if ((beside != NULL && beside != entry->currency) ||
        (strchr(amount, '$') != NULL && code[2] != 'D' &&
         strstr("MXN ARS CLP COP UYU BRL", code) == NULL) ||
        (strstr(amount, "¥") != NULL && strstr("JPY CNY", code) == NULL))
        return refuse_cell(r, row, amount_column(r),
                           tl_texts_print(&r->list->texts, "is not in %s", code));
    return TL_OK;
}

enum tl_status tl_forms_item(struct tl_open_reader *r, size_t row)
{
    struct tl_entry_row *entry = &r->entries[row];
    bool has_amount = entry->has_amount;
    size_t original = r->cells.of[tl_open_has(r, TL_LIST_DEBIT) ? TL_LIST_DEBIT : TL_LIST_AMOUNT];
    enum tl_status status = currency_take(r, row);

    if (status == TL_OK)
        status = date_take(r, row, TL_LIST_ISSUED_ON, &entry->issued_on);
    if (status == TL_OK)
        status = date_take(r, row, TL_LIST_DUE_ON, &entry->due_on);
    if (status == TL_OK)
        status = tl_terms_apply(r, row);
    if (status == TL_OK)
        status = add_cell(r, row, original, 1, &entry->original_minor);
    for (size_t c = 0; c < r->cells.columns && status == TL_OK; c++)
        if (r->cells.column[c].written_off) /* with or without a minus sign */
            status = add_cell(r, row, c, tl_forms_rough(r, row, c) < 0 ? -1 : 1,
                              &entry->written_off_minor);
    entry->has_amount = has_amount;
    return status;
}
