/* Keeps what a column's amounts and days allow, and settles how the whole column is read. */
#include "map_column.h"

#include "notation.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/tell.h"

struct tl_map_column {
    struct tl_bytes name;
    char stated; /* the point by the mapping; 0: it says none */
    struct tl_notation amounts;
    const char *format; /* of dates, by the mapping */
    struct tl_notation dates;
    struct tl_day_form day;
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

/* The format with day and month in each other's place; false: it has not both. */
static bool turned(char out[64], const char *format)
{
    bool day = false;
    bool month = false;
    size_t len = strlen(format);

    if (len >= 64u)
        return false;
    (void)memcpy(out, format, len + 1u);
    for (size_t i = 0; i + 1u < len; i++) {
        if (out[i] != '%')
            continue;
        i += out[i + 1u] == '-' ? 2u : 1u;
        day = day || out[i] == 'd';
        month = month || out[i] == 'm';
        if (out[i] == 'd' || out[i] == 'm')
            out[i] = out[i] == 'd' ? 'm' : 'd';
    }
    return day && month;
}

void tl_columns_day(struct tl_map_columns *columns, const struct tl_map_place *place,
                    const char *format, struct tl_bytes text)
{
    struct tl_map_column *column = &columns->column[place->column];
    char other[64];
    int32_t day;

    column->name = place->name;
    column->format = format;
    tl_notation_add(&column->dates, tl_date_clue(tl_date_readings_of(text)), text, place->line);
    tl_day_form_add(&column->day, format, text, place->line);
    if (columns->why.text[0] != '\0' || tl_date_read(text, format, &day) == TL_OK ||
        !turned(other, format) || tl_date_read(text, other, &day) != TL_OK)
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

/* Who saved the file wrote all of its days alike: what one column cannot tell another may. */
static struct tl_day_form day_form_of(const struct tl_map_columns *columns, size_t i)
{
    struct tl_day_form form = columns->column[i].day;

    for (size_t other = 0; other < columns->count; other++)
        tl_day_form_join(&form, &columns->column[other].day);
    return form;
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

static enum tl_status days_settle(const struct tl_map_columns *columns, size_t i,
                                  char out[TL_DAY_FORM_MAX], struct tl_why *why)
{
    struct tl_day_form form = day_form_of(columns, i);
    struct tl_bytes name = columns->column[i].name;
    enum tl_status status = tl_day_form_settle(&form, name, out, why);

    if (status == TL_OK && columns->column[i].format != NULL)
        status =
            order_check(&columns->column[i], out[0] != '\0' ? out : columns->column[i].format, why);
    if (status == TL_OK && out[0] != '\0' && strcmp(out, form.loose) != 0)
        tl_warn(columns->listener, NULL,
                "column \"%.*s\" has dates like \"%s\": read as \"%s\", which is not the mapping's "
                "format but fits all of them",
                (int)name.len, (const char *)name.ptr, form.first, out);
    return status;
}

enum tl_status tl_columns_settle(const struct tl_map_columns *columns, char *points,
                                 char (*forms)[TL_DAY_FORM_MAX], struct tl_why *why)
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
