/* Describes parameters and results as JSON Schema. */
#include "input.h"

#include "result/emit.h"

static struct tl_json *of_type(const char *type)
{
    return TL_OBJECT(TL_STR("type", type));
}

static struct tl_json *of_types(const char *one, const char *other)
{
    struct tl_json *schema = tl_json_object();
    struct tl_json *types = tl_json_array();

    tl_json_add(types, tl_json_str(one));
    tl_json_add(types, tl_json_str(other));
    tl_json_set(schema, "type", types);
    return schema;
}

static struct tl_json *with(struct tl_json *schema, const char *key, struct tl_json *take)
{
    tl_json_set(schema, key, take);
    return schema;
}

static struct tl_json *of_format(const char *type, const char *format)
{
    return with(of_type(type), "format", tl_json_str(format));
}

/* ---- parameters ---- */

static struct tl_json *text_schema(const struct tl_param *param)
{
    struct tl_json *schema = of_type("string");
    const char *pattern = param->kind == TL_PARAM_LINES
                              ? "^[^\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f]+$"
                              : "^[^\\x00-\\x1f\\x7f]+$";

    if (param->may_be_empty)
        pattern = "^[^\\x00-\\x1f\\x7f]*$";
    TL_SET(schema, TL_INT("minLength", param->may_be_empty ? 0 : 1),
           TL_INT("maxLength", param->max != 0 ? param->max : TL_PARAM_TEXT_MAX),
           TL_STR("pattern", strcmp(param->name, TL_PURPOSE) == 0 ? "^[a-z0-9_-]+$" : pattern));
    return schema;
}

static struct tl_json *word_schema(const struct tl_param *param)
{
    struct tl_json *words = tl_json_array();

    for (size_t i = 0; i < tl_param_words(param); i++)
        if (tl_param_word(param, i) != NULL)
            tl_json_add(words, tl_json_str(tl_param_word(param, i)));
    return with(of_type("string"), "enum", words);
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the descriptions, which are fixed */
struct tl_json *tl_param_schema(const struct tl_param *param)
{
    switch (param->kind) {
    case TL_PARAM_TEXT:
    case TL_PARAM_LINES:
        return text_schema(param);
    case TL_PARAM_NUMBER:
    case TL_PARAM_AMOUNT:
        return with(with(of_format("integer", "int64"), "minimum", tl_json_int(param->min)),
                    "maximum", tl_json_int(param->max));
    case TL_PARAM_FLAG:
        return of_type("boolean");
    case TL_PARAM_DAY:
        return of_format("string", "date");
    case TL_PARAM_MOMENT:
        return of_format("string", "date-time");
    case TL_PARAM_WORD:
        return word_schema(param);
    case TL_PARAM_LIST:
        return with(with(with(of_type("array"), "items", tl_param_schema(param->element)),
                         "minItems", tl_json_int(1)),
                    "maxItems", tl_json_int(param->max));
    case TL_PARAM_OBJECT:
        return tl_params_schema(param->members);
    case TL_PARAM_MAP:
        break;
    }
    return with(of_type("object"), "additionalProperties", tl_param_schema(param->element));
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the descriptions, which are fixed */
static struct tl_json *member_schema(const struct tl_param *param)
{
    struct tl_json *schema = tl_param_schema(param);

    if (!param->required) { /* many JSON writers send null for what is not set */
        struct tl_json *either = tl_json_array();

        tl_json_add(either, schema);
        tl_json_add(either, of_type("null"));
        schema = with(tl_json_object(), "anyOf", either);
    }
    return with(schema, "description", tl_json_str(param->about));
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the descriptions, which are fixed */
struct tl_json *tl_params_schema(const struct tl_param *params)
{
    struct tl_json *properties = tl_json_object();
    struct tl_json *required = tl_json_array();

    for (; params->name != NULL; params++) {
        tl_json_set(properties, params->name, member_schema(params));
        if (params->required)
            tl_json_add(required, tl_json_str(params->name));
    }
    return with(with(with(of_type("object"), "properties", properties), "required", required),
                "additionalProperties", tl_json_bool(false));
}

/* ---- results ---- */

static struct tl_json *column_schema(const struct tl_column *column)
{
    switch (column->kind) {
    case TL_COLUMN_NUMBER:
    case TL_COLUMN_RATE:
    case TL_COLUMN_LEAF:
        return of_format("integer", "int64");
    case TL_COLUMN_MONEY:
    case TL_COLUMN_MEMBER:
        return of_types("integer", "string");
    case TL_COLUMN_DATE:
        return of_format("string", "date");
    case TL_COLUMN_FLAG:
        return of_type("boolean");
    case TL_COLUMN_TREE:
        return tl_json_object();
    case TL_COLUMN_TEXT:
    case TL_COLUMN_CURRENCY:
    case TL_COLUMN_TIME:
    case TL_COLUMN_CASE:
    case TL_COLUMN_WORD:
    case TL_COLUMN_PROSE:
        break;
    }
    return of_type("string");
}

static struct tl_json *described(const struct tl_column *column)
{
    const char *title = column->title != NULL ? column->title : column->key;
    const char *unit = column->kind == TL_COLUMN_MONEY      ? ", in minor units"
                       : column->kind == TL_COLUMN_RATE     ? ", in basis points"
                       : column->kind == TL_COLUMN_CURRENCY ? ", as its ISO 4217 code"
                                                            : "";

    TL_TEXT(text, "%s%s", title + strspn(title, " "), unit);
    return with(column_schema(column), "description", tl_json_str(text));
}

/* The other fields of its ledger record stay undescribed: the rules versions add to them. */
static void add_columns(struct tl_json *properties, const struct tl_section *section)
{
    for (const struct tl_column *c = section->columns; c->key != NULL; c++)
        if (tl_column_in(c, TL_IN_JSON))
            tl_json_set(properties, c->key, described(c));
}

static struct tl_json *section_schema(const struct tl_section *section)
{
    struct tl_json *properties = tl_json_object();
    struct tl_json *row = with(of_type("object"), "properties", properties);

    add_columns(properties, section);
    return section->list ? with(of_type("array"), "items", row) : row;
}

struct tl_json *tl_shape_schema(const struct tl_shape *shape)
{
    struct tl_json *properties = tl_json_object();

    for (const struct tl_section *s = shape->section; s < shape->section + tl_shape_sections(shape);
         s++) {
        if (!tl_section_in(s, TL_IN_JSON))
            continue;
        if (s->key == NULL && s->list) {
            tl_json_free(properties);
            return section_schema(s);
        }
        if (s->key == NULL)
            add_columns(properties, s);
        else
            tl_json_set(properties, s->key, section_schema(s));
    }
    return with(of_type("object"), "properties", properties);
}
