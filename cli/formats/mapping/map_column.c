/* Keeps what a column's amounts and days allow, and settles how the whole column is read. */
#include "map_column.h"

#include "notation.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/tell.h"

#include "tl/basics.h"

struct tl_map_column {
    struct tl_bytes name;
    char stated; /* the point by the mapping; 0: it says none */
    struct tl_notation amounts;
    const char *format; /* of dates, by the mapping */
    struct tl_notation dates;
    bool fits;     /* one of its dates has that format */
    bool unpadded; /* all of them have it, but for leading zeros */
    bool mixed;    /* they are not all written like the first one */
    struct tl_date_readings first;
    size_t first_line; /* 0: it has no date */
    char first_text[24];
};

void tl_columns_init(struct tl_map_columns *columns, size_t count)
{
    *columns = (struct tl_map_columns){.column = tl_mem_new(count + 1u, sizeof *columns->column),
                                       .count = count};
}

void tl_columns_free(struct tl_map_columns *columns)
{
    tl_mem_free(columns->column);
    *columns = (struct tl_map_columns){0};
}

void tl_columns_amount(struct tl_map_columns *columns, const struct tl_map_place *place,
                       const struct tl_decimal_style *style, struct tl_bytes text)
{
    struct tl_map_column *column = &columns->column[place->column];

    column->name = place->name;
    column->stated = style->point;
    tl_notation_add(&column->amounts, tl_amount_clue(text), text, place->line);
}

/* The format that also takes a day or a month of one digit. */
static const char *loosened(char out[TL_DATE_FORMAT], const char *format)
{
    size_t len = 0;

    for (const char *at = format; *at != '\0' && len + 3u < TL_DATE_FORMAT; at++) {
        out[len++] = *at;
        if (*at == '%' && (at[1] == 'd' || at[1] == 'm'))
            out[len++] = '-';
    }
    out[len] = '\0';
    return out;
}

void tl_columns_day(struct tl_map_columns *columns, const struct tl_map_place *place,
                    const char *format, struct tl_bytes text)
{
    struct tl_map_column *column = &columns->column[place->column];
    const struct tl_date_readings date = tl_date_readings_of(text);
    char other[TL_DATE_FORMAT];
    int32_t day;
    bool unpadded;

    column->name = place->name;
    column->format = format;
    tl_notation_add(&column->dates, tl_date_clue(date), text, place->line);
    if (tl_date_read(text, format, &day) == TL_OK) {
        column->fits = true;
        return;
    }
    /* What is no date is rejected by itself.  So is 06/02/26, which may have the year first. */
    unpadded = tl_date_read(text, loosened(other, format), &day) == TL_OK;
    if (unpadded ||
        (tl_date_clue(date) != TL_CLUE_UNREADABLE && !(date.has_order && date.short_year))) {
        if (column->first_line == 0) {
            column->first = date;
            column->first_line = place->line;
            column->unpadded = true;
            TL_SHORTEN(column->first_text, "%.*s", (int)text.len, (const char *)text.ptr);
        }
        column->unpadded = column->unpadded && unpadded;
        column->mixed = column->mixed || strcmp(date.format, column->first.format) != 0;
    }
    if (columns->why.text[0] != '\0' || strlen(format) >= sizeof other)
        return;
    TL_COPY(other, format);
    if (!tl_date_format_turn(other) || tl_date_read(text, other, &day) != TL_OK)
        return;
    (void)tl_why_set(
        &columns->why, TL_ERR_ENCODING,
        "line %zu has \"%.*s\" in column \"%.*s\", which is a date in the format \"%s\" but not in "
        "the mapping's \"%s\": day and month would be swapped in other rows",
        place->line, (int)text.len, (const char *)text.ptr, (int)place->name.len,
        (const char *)place->name.ptr, other, format);
}

static enum tl_status settle(const struct tl_map_column *column, char *point, struct tl_why *why)
{
    const enum tl_clue verdict = tl_notation_verdict(&column->amounts);
    const struct tl_clue_count *a = &column->amounts.of[TL_CLUE_POINT];
    const struct tl_clue_count *b = &column->amounts.of[TL_CLUE_COMMA];
    const struct tl_clue_count *ambiguous = &column->amounts.of[TL_CLUE_AMBIGUOUS];

    if (column->stated != 0) {
        *point = column->stated;
        a = column->stated == '.' ? b : a;
        return a->count == 0 ? TL_OK
                             : tl_why_set(why, TL_ERR_ENCODING,
                                          "column \"%.*s\" has \"%s\" in line %zu, but the "
                                          "mapping's decimal point is \"%c\"",
                                          (int)column->name.len, (const char *)column->name.ptr,
                                          a->text, a->line, column->stated);
    }
    *point = (char)(verdict == TL_CLUE_COMMA ? ',' : '.');
    if (verdict == TL_CLUE_CONFLICT)
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "column \"%.*s\" has amounts of two styles, \"%s\" in line %zu and \"%s\" in line %zu: "
            "1.250 would be ambiguous; set \"point\" under \"money\"",
            (int)column->name.len, (const char *)column->name.ptr, a->text, a->line, b->text,
            b->line);
    if (verdict == TL_CLUE_AMBIGUOUS)
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "column \"%.*s\" has \"%s\" in line %zu, which may have decimals or thousands, and no "
            "other amount shows which: set \"point\" under \"money\"",
            (int)column->name.len, (const char *)column->name.ptr, ambiguous->text,
            ambiguous->line);
    return TL_OK;
}

/* The order of day and month that a column's dates prove.  Who saved the file wrote all of them
 * alike, so what one column leaves open another may tell. */
static enum tl_clue order_of(const struct tl_map_columns *columns,
                             const struct tl_map_column *column)
{
    enum tl_clue order = tl_notation_verdict(&column->dates);

    for (const struct tl_map_column *other = columns->column;
         other < columns->column + columns->count && order <= TL_CLUE_AMBIGUOUS; other++)
        if (!other->fits && !other->mixed &&
            strcmp(other->first.format, column->first.format) == 0 &&
            tl_notation_has_proof(&other->dates) &&
            tl_notation_verdict(&other->dates) != TL_CLUE_CONFLICT)
            order = tl_notation_verdict(&other->dates);
    return order;
}

/* The letter of the format's next directive, or 0. */
static char directive_take(const char **format)
{
    const char *at = strchr(*format, '%');

    if (at == NULL)
        return 0;
    *format = at + (at[1] == '-' ? 2 : 1);
    return **format;
}

/* A row that does not fit the format is rejected alone, but it may show that others are misread. */
static enum tl_status order_check(const struct tl_map_column *column, const char *format,
                                  struct tl_why *why)
{
    const char first = directive_take(&format);
    const char second = directive_take(&format);
    const bool day_first = first == 'd' && second == 'm';

    if (!day_first && !(first == 'm' && second == 'd'))
        return TL_OK;
    return tl_why_wrap(why,
                       tl_notation_check_order(&column->dates,
                                               day_first ? TL_CLUE_DAY_FIRST : TL_CLUE_MONTH_FIRST,
                                               why),
                       "column \"%.*s\"", (int)column->name.len, (const char *)column->name.ptr);
}

/* Spreadsheets write dates as their country does: 2026-02-06 comes back as 06.02.2026.  If no date
 * of a column has the mapping's format, and all have one other, it writes that to `out`. */
static enum tl_status days_settle(const struct tl_map_columns *columns, size_t i,
                                  char out[TL_DATE_FORMAT], struct tl_why *why)
{
    const struct tl_map_column *column = &columns->column[i];
    const enum tl_clue order = column->first.dotted ? TL_CLUE_DAY_FIRST : order_of(columns, column);

    out[0] = '\0';
    if (column->format == NULL)
        return TL_OK;
    if (column->fits || column->first_line == 0 ||
        (!column->unpadded && (column->mixed || order == TL_CLUE_CONFLICT)))
        return order_check(column, column->format, why);
    if (column->unpadded)
        return order_check(column, loosened(out, column->format), why);
    if (order == TL_CLUE_AMBIGUOUS)
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "column \"%.*s\" has dates like \"%s\" in line %zu, not in the mapping's format, and "
            "none shows whether the day or the month is first: set \"format\" under \"date\"",
            (int)column->name.len, (const char *)column->name.ptr, column->first_text,
            column->first_line);
    TL_FORMAT_INTO(out, TL_DATE_FORMAT, "%s", column->first.format);
    if (order == TL_CLUE_MONTH_FIRST)
        (void)tl_date_format_turn(out);
    if (order_check(column, out, why) != TL_OK)
        return TL_ERR_ENCODING;
    tl_warn(columns->listener, NULL,
            "column \"%.*s\" has dates like \"%s\": read as \"%s\", which is not the mapping's "
            "format but fits all of them",
            (int)column->name.len, (const char *)column->name.ptr, column->first_text, out);
    return TL_OK;
}

enum tl_status tl_columns_settle(const struct tl_map_columns *columns, char *points,
                                 char (*forms)[TL_DATE_FORMAT], struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (columns->why.text[0] != '\0')
        return tl_why_set(why, TL_ERR_ENCODING, "%s", columns->why.text);
    for (size_t i = 0; i < columns->count && status == TL_OK; i++) {
        status = settle(&columns->column[i], &points[i], why);
        if (status == TL_OK && forms != NULL)
            status = days_settle(columns, i, forms[i], why);
    }
    return status;
}
