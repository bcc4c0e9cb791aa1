/* The fields and conditions of a mapping, read from one row. */
#include "private.h"

#include "column_role.h"

#include "base/number_words.h"
#include "base/personal_lint.h"
#include "base/words.h"
#include "base/zone_names.h"
#include "intake/column.h"

/* The column a value is read from, where it is one column as it stands. */
static int column_of(const struct work *w, const struct tl_map_value *value)
{
    return value->parts == 1 && !w->constant ? value->part[0].column : -1;
}

/* How a value's column writes amounts, by the mapping or by all of its rows. */
static struct tl_decimal_style style_of(const struct work *w, const struct tl_decimal_style *stated,
                                        int column)
{
    struct tl_decimal_style style = *stated;

    if (style.point == 0 && column >= 0 && w->map->point != NULL)
        style.point = w->map->point[column];
    if (style.point == 0)
        style.point = '.';
    return style;
}

static void look_at_amount(const struct work *w, const struct tl_decimal_style *style, int column,
                           struct tl_bytes name, struct tl_bytes text)
{
    const struct tl_map_place place = {column, name, w->row->line};

    if (w->result->columns != NULL && column >= 0 && !style->minor && text.len > 0)
        tl_columns_amount(w->result->columns, &place, style, text);
}

enum tl_status tl_map_day(struct work *w, const struct tl_map_value *value, int32_t *out)
{
    struct tl_bytes text = TL_BYTES_NONE;
    const char *reason = NULL;
    enum tl_status status = tl_map_text(w, value, &text);
    int column = column_of(w, value);
    const char *form = value->date;

    if (column >= 0 && w->map->day_form != NULL && w->map->day_form[column][0] != '\0')
        form = w->map->day_form[column];
    if (status == TL_OK && w->result->columns != NULL && column >= 0)
        tl_columns_day(w->result->columns,
                       &(struct tl_map_place){column, value->part[0].name, w->row->line},
                       value->date, text);
    if (status == TL_OK &&
        (status = tl_map_date(value, form, text, w->constant, out, &reason)) != TL_OK)
        /* The first look goes on to the row's other columns. */
        status = w->result->columns != NULL ? TL_OK : tl_map_refuse(w, value, status, reason, text);
    return status;
}

static enum tl_status number_of(struct work *w, const struct tl_map_value *value,
                                const struct tl_decimal_style *style, int64_t *out)
{
    struct tl_bytes text = TL_BYTES_NONE;
    struct tl_decimal_style as_written;
    enum tl_status status;

    w->number = true;
    status = tl_map_text(w, value, &text);
    w->number = false;
    if (status != TL_OK)
        return status;
    look_at_amount(w, style, column_of(w, value), value->part[0].name, text);
    if (w->result->currency == NULL)
        w->result->currency = tl_currency_beside(text, &w->result->or_yuan);
    as_written = style_of(w, style, column_of(w, value));
    status = tl_decimal_parse(text, &as_written, out);
    return status == TL_OK || w->result->columns != NULL
               ? TL_OK
               : tl_map_refuse(w, value, status,
                               status == TL_ERR_RANGE ? "not a whole number of units, or too large"
                                                      : "not a number",
                               text);
}

/* A word for the number, where the field has such, or its digits. */
static enum tl_status whole_of(struct work *w, const struct tl_map_field *f, int64_t *value)
{
    static const struct tl_decimal_style whole = {.point = '.'};
    struct tl_bytes text = TL_BYTES_NONE;

    if (tl_number_has_words(f->field) && tl_map_text(w, &f->value, &text) == TL_OK &&
        tl_number_word(f->field, text, value))
        return TL_OK;
    return number_of(w, &f->value, &whole, value);
}

static enum tl_status set_number(struct work *w, const struct tl_map_field *f, void *at)
{
    int64_t value = 0;
    bool money = f->field->kind == TL_FIELD_I64;
    enum tl_status status =
        money ? number_of(w, &f->value, &f->value.money, &value) : whole_of(w, f, &value);

    if (status != TL_OK)
        return status;
    if (money && value != 0 && !f->value.money.minor)
        w->result->decimals |= 1u << f->value.money.exponent;
    if (money && (value < 0 || value > TL_AMOUNT_MAX))
        w->odd_amount = &f->value;
    if (!money && (value < 0 || (uint64_t)value > f->field->max))
        return tl_map_refuse(w, &f->value, TL_ERR_RANGE, "number is out of range for",
                             tl_bytes_str(f->field->name));
    switch (f->field->kind) {
    case TL_FIELD_U8:
        *(uint8_t *)at = (uint8_t)value;
        break;
    case TL_FIELD_U16:
        *(uint16_t *)at = (uint16_t)value;
        break;
    case TL_FIELD_U32:
        *(uint32_t *)at = (uint32_t)value;
        break;
    case TL_FIELD_U64:
        *(uint64_t *)at = (uint64_t)value;
        break;
    case TL_FIELD_I64:
        *(int64_t *)at = value;
        break;
    case TL_FIELD_I32:
    case TL_FIELD_ENUM:
    case TL_FIELD_BOOL:
    case TL_FIELD_ID:
    case TL_FIELD_HASH:
    case TL_FIELD_KEY:
    case TL_FIELD_SIG:
    case TL_FIELD_STR:
    case TL_FIELD_BIN:
    case TL_FIELD_RAW:
    case TL_FIELD_LIST:
        break;
    }
    return TL_OK;
}

/* All columns of a value are said to hold products, places, anything but people. */
static bool names_nobody(const struct tl_map *map, const struct tl_map_value *value)
{
    for (uint32_t i = 0; i < value->parts; i++)
        if (value->part[i].name.ptr != NULL && !tl_map_declared(map, value->part[i].name))
            return false;
    return true;
}

enum tl_status tl_map_lint(struct work *w, const struct tl_map_value *value, struct tl_bytes text)
{
    const char *what = w->constant ? NULL : tl_lint_value(text);

    if (what != NULL && names_nobody(w->map, value))
        what = tl_lint_typed(NULL, text, true);
    if (what == NULL)
        return TL_OK;
    TL_TEXT(reason, "looks like %s; the ledger takes no personal data", what);
    return tl_map_refuse(w, value, TL_ERR_REFUSED, reason, TL_BYTES_NONE);
}

/* 2139 in a column of ZIP codes was 02139 before a spreadsheet took it for a number. */
static bool lost_its_zero(const struct work *w, const struct tl_map_value *value,
                          struct tl_bytes text)
{
    static const char *const names[] = {"zip",      "zipcode",     "zip_code",
                                        "zip code", "postal_code", "postal code"};
    bool zip = false;

    if (!w->map->american || value->parts != 1 || text.len < 3 || text.len > 4)
        return false;
    for (size_t i = 0; i < text.len; i++)
        if (text.ptr[i] < '0' || text.ptr[i] > '9')
            return false;
    for (size_t i = 0; i < TL_COUNT(names); i++)
        zip = zip || tl_word_same(value->part[0].name, tl_bytes_str(names[i]));
    return zip;
}

enum tl_status tl_map_keep_text(struct work *w, const struct tl_map_value *value,
                                struct tl_bytes name)
{
    struct tl_map_result *result = w->result;
    struct tl_bytes text = TL_BYTES_NONE;
    const enum tl_intake_field field = tl_intake_field_named(name);
    enum tl_status status = tl_map_text(w, value, &text);

    if (field < TL_INTAKE_FIELDS)
        text = tl_intake_kept(field, text, &result->text);
    if (status != TL_OK || text.len == 0)
        return status;
    if (tl_name_has_word(name, "zip|zipcode|postcode|postal|phone*"))
        text = tl_cell_code(text);
    if (lost_its_zero(w, value, text)) {
        w->result->damaged = true;
        return tl_map_refuse(
            w, value, TL_ERR_ENCODING,
            "a ZIP code has five digits: save the file again with the column as text, and "
            "codes of other countries like CH-8001",
            text);
    }
    if (text.len > TL_VAULT_VALUE_MAX || !tl_utf8_ok(text) || result->texts == TL_MAP_TEXTS_MAX)
        return tl_map_refuse(w, value, TL_ERR_RANGE, "text is too long or has control characters",
                             TL_BYTES_NONE);
    result->text_of[result->texts++] = (struct tl_vault_text){name, text};
    return TL_OK;
}

static enum tl_status set_text(struct work *w, const struct tl_map_field *f, void *at)
{
    struct tl_bytes text = TL_BYTES_NONE;
    enum tl_status status = tl_map_text(w, &f->value, &text);

    if (status != TL_OK)
        return status;
    if (f->value.hashed && text.len > 0) {
        *(struct tl_bytes *)at = tl_map_hashed(&w->result->text, w->salt, text);
        return TL_OK;
    }
    if (w->map->hide_number && !w->constant && strcmp(f->field->name, "jurisdiction") != 0)
        text = tl_number_hide(text, w->result->number, &w->result->text);
    if (text.len > f->field->max || !tl_utf8_ok(text))
        return tl_map_refuse(w, &f->value, TL_ERR_RANGE,
                             "text is too long or has control characters", text);
    *(struct tl_bytes *)at = text;
    return tl_map_lint(w, &f->value, text);
}

/* Spreadsheets and people write CONSUMER and Consumer for the same word. */
static bool word_named(const struct tl_names *names, struct tl_bytes text, uint8_t *value)
{
    if (tl_name_find(names, text, value))
        return true;
    for (size_t i = 0; i < names->count; i++)
        if (names->at[i] != NULL && tl_word_same(tl_bytes_str(names->at[i]), text)) {
            *value = (uint8_t)i;
            return true;
        }
    return false;
}

static enum tl_status set_word(struct work *w, const struct tl_map_field *f, void *at)
{
    struct tl_bytes text = TL_BYTES_NONE;
    enum tl_status status = tl_map_text(w, &f->value, &text);

    if (status == TL_OK && !word_named(f->field->aux, text, at))
        status =
            tl_map_refuse(w, &f->value, TL_ERR_ENCODING, "not a valid word for this field", text);
    return status;
}

static enum tl_status set_truth(struct work *w, const struct tl_map_field *f, void *at)
{
    struct tl_bytes text = TL_BYTES_NONE;
    enum tl_status status = tl_map_text(w, &f->value, &text);
    bool yes = tl_word_same(text, tl_bytes_str("true"));

    if (status == TL_OK && !yes && !tl_word_same(text, tl_bytes_str("false")))
        status = tl_map_refuse(w, &f->value, TL_ERR_ENCODING, "neither true nor false", text);
    *(bool *)at = yes;
    return status;
}

static enum tl_status set_commitment(struct work *w, const struct tl_map_field *f, void *at)
{
    struct tl_bytes text = TL_BYTES_NONE;
    struct tl_hash hash;
    enum tl_status status = tl_map_text(w, &f->value, &text);

    if (status != TL_OK || text.len == 0)
        return status;
    tl_map_commit(&hash, w->salt, f->field->name, text);
    if (f->field->kind == TL_FIELD_ID) {
        (void)memcpy(at, hash.b, TL_ID_BYTES);
    } else if (f->field->kind == TL_FIELD_BIN) {
        struct tl_buf *buf = &w->result->text;

        tl_buf_put(buf, hash.b, TL_HASH_BYTES);
        *(struct tl_bytes *)at = tl_bytes(buf->ptr + buf->len - TL_HASH_BYTES, TL_HASH_BYTES);
    } else {
        (void)memcpy(at, hash.b, TL_HASH_BYTES);
    }
    return TL_OK;
}

/* Places of a clock: their names, with commas. */
static enum tl_status set_zones(struct work *w, const struct tl_map_field *f, void *at)
{
    struct tl_bytes text = TL_BYTES_NONE;
    struct tl_buf *buf = &w->result->text;
    enum tl_status status = tl_map_text(w, &f->value, &text);
    size_t start = buf->len;

    if (status != TL_OK)
        return status;
    if (!tl_zones_read(text, buf) || buf->len - start > f->field->max)
        return tl_map_refuse(w, &f->value, TL_ERR_ENCODING,
                             "not up to four time zones like America/Chicago or -05:00", text);
    *(struct tl_bytes *)at = tl_bytes(buf->ptr + start, buf->len - start);
    return TL_OK;
}

enum tl_status tl_map_set_field(struct work *w, const struct tl_map_field *f, uint8_t *body)
{
    void *at = body + f->field->offset;

    if (f->vault[0] != '\0')
        return tl_map_keep_text(w, &f->value, tl_bytes_str(f->vault));
    switch (f->field->kind) {
    case TL_FIELD_U8:
    case TL_FIELD_U16:
    case TL_FIELD_U32:
    case TL_FIELD_U64:
    case TL_FIELD_I64:
        return set_number(w, f, at);
    case TL_FIELD_I32:
        return tl_map_day(w, &f->value, at);
    case TL_FIELD_ENUM:
        return set_word(w, f, at);
    case TL_FIELD_BOOL:
        return set_truth(w, f, at);
    case TL_FIELD_STR:
        return set_text(w, f, at);
    case TL_FIELD_ID:
    case TL_FIELD_HASH:
    case TL_FIELD_BIN:
        return tl_field_is_zones(f->field) ? set_zones(w, f, at) : set_commitment(w, f, at);
    case TL_FIELD_KEY:
    case TL_FIELD_SIG:
    case TL_FIELD_RAW:
    case TL_FIELD_LIST:
        break;
    }
    return tl_map_refuse(w, &f->value, TL_ERR_USAGE, "this field cannot come from a file",
                         tl_bytes_str(f->field->name));
}

static bool in_words(const struct tl_yaml_node *words, struct tl_bytes text)
{
    if (words->kind == TL_YAML_SCALAR)
        return tl_word_same(words->text, text);
    for (const struct tl_yaml_node *at = words->first; at != NULL; at = at->next)
        if (tl_word_same(at->text, text))
            return true;
    return false;
}

/* An empty field is above nothing; text that is no number would be a row left out unseen. */
static enum tl_status is_above(struct work *w, const struct tl_map_when *when, struct tl_bytes text,
                               bool *holds)
{
    struct tl_decimal_style style = style_of(w, &when->money, when->column);
    enum tl_status status;

    *holds = false;
    if (text.len == 0)
        return TL_OK;
    look_at_amount(w, &when->money, when->column, when->words->key, text);
    status = tl_decimal_above(text, &style, when->above, holds);
    if (status == TL_OK)
        return TL_OK;
    if (w->result->columns != NULL) {
        *holds = true; /* its style is not known yet */
        return TL_OK;
    }
    status = tl_map_refuse(
        w, NULL, status,
        tl_cell_error(text) != NULL ? tl_cell_error(text) : "\"above\" needs a number", text);
    w->result->column = (const char *)when->words->key.ptr;
    return status;
}

enum tl_status tl_map_when_holds(struct work *w, const struct tl_map_when *when, bool *holds)
{
    struct tl_bytes text = w->row->field[when->column];

    switch (when->test) {
    case TL_MAP_IN:
        *holds = in_words(when->words, text);
        break;
    case TL_MAP_NOT_IN:
        *holds = !in_words(when->words, text);
        break;
    case TL_MAP_ABOVE:
        return is_above(w, when, text, holds);
    }
    return TL_OK;
}
