/* Reads and checks the tree of a page, so that a misspelled key cannot drop a disclosure. */
#include "page.h"

#include "wording/markup.h"

static_assert(TL_MARKUP_COLUMNS_MAX == TL_PAGE_TABLE_COLUMNS, "a page takes every table");

enum form {
    STRING,
    FLAG,
    POINTS,
    TEXT,
    LINES,
    TEXTS,
    ROWS,
    ALIGNS,
    REFERENCES,
    CHOICES,
    BLOCKS,
    INNER
};
struct key {
    const char *name;
    enum form form;
    bool required;
};
#define KEYS(...) ((const struct key[]){__VA_ARGS__, {NULL, STRING, false}})
#define MAY(NAME, FORM)                                                                            \
    {                                                                                              \
        (NAME), (FORM), false                                                                      \
    }
#define MUST(NAME, FORM)                                                                           \
    {                                                                                              \
        (NAME), (FORM), true                                                                       \
    }
#define TYPE MUST("type", STRING)

static const struct key *const page_keys =
    KEYS(MAY("language", STRING), MAY("title", STRING), MAY("window", FLAG), MAY("sender", LINES),
         MAY("recipient", LINES), MAY("contact", LINES), MAY("references", REFERENCES),
         MAY("link", STRING), MAY("code", STRING), MUST("blocks", BLOCKS));
static const struct key *const span_keys = KEYS(MUST("bold", STRING));
static const struct key *const reference_keys = KEYS(MAY("label", STRING), MAY("value", STRING));
static const struct key *const choice_keys =
    KEYS(MAY("text", TEXT), MAY("indent", FLAG), MAY("blank", FLAG), MAY("after", TEXT));
static const struct {
    const char *name;
    const struct key *keys;
} types[TL_BLOCK_UNKNOWN] = {
    [TL_BLOCK_HEADING] = {"heading", KEYS(TYPE, MAY("text", TEXT))},
    [TL_BLOCK_PARAGRAPH] = {"paragraph", KEYS(TYPE, MAY("text", TEXT), MAY("points", POINTS))},
    [TL_BLOCK_SMALL] = {"small", KEYS(TYPE, MAY("text", TEXT))},
    [TL_BLOCK_NOTE] = {"note", KEYS(TYPE, MAY("text", TEXT), MAY("points", POINTS))},
    [TL_BLOCK_LIST] = {"list", KEYS(TYPE, MAY("items", TEXTS))},
    [TL_BLOCK_QR] = {"qr", KEYS(TYPE, MAY("text", TEXT), MUST("url", STRING))},
    [TL_BLOCK_TABLE] = {"table", KEYS(TYPE, MAY("header", TEXTS), MUST("rows", ROWS),
                                      MAY("total", TEXTS), MAY("align", ALIGNS))},
    [TL_BLOCK_COLUMNS] = {"columns", KEYS(TYPE, MAY("left", INNER), MAY("right", INNER))},
    [TL_BLOCK_BREAK] = {"break", KEYS(TYPE, MAY("language", STRING), MAY("contact", LINES),
                                      MAY("references", REFERENCES))},
    [TL_BLOCK_TEAR_OFF] = {"tear_off", KEYS(TYPE, MAY("heading", TEXT), MAY("hint", TEXT),
                                            MAY("choices", CHOICES), MAY("reply_label", TEXT),
                                            MAY("reply", LINES), MAY("from", LINES))},
};

enum tl_block_type tl_block_type(const struct tl_json *block)
{
    const char *name = tl_json_get_chars(block, "type");

    for (size_t i = 0; name != NULL && i < TL_BLOCK_UNKNOWN; i++)
        if (strcmp(types[i].name, name) == 0)
            return (enum tl_block_type)i;
    return TL_BLOCK_UNKNOWN;
}

size_t tl_table_columns(const struct tl_json *table)
{
    size_t count = tl_json_count(tl_json_at(tl_json_get(table, "rows"), 0));

    if (count == 0)
        count = tl_json_count(tl_json_get(table, "header"));
    return count != 0 ? count : tl_json_count(tl_json_get(table, "total"));
}

size_t tl_span_count(const struct tl_json *text)
{
    return tl_json_chars(text) != NULL ? 1 : tl_json_count(text);
}

struct tl_span tl_span_at(const struct tl_json *text, size_t index)
{
    const struct tl_json *span = tl_json_is_array(text) ? tl_json_at(text, index) : text;
    bool bold = tl_json_is_object(span);

    return (struct tl_span){tl_json_chars(bold ? tl_json_get(span, "bold") : span), bold};
}

const struct tl_json *tl_page_part(const struct tl_json *page, const struct tl_json *start,
                                   const char *key)
{
    const struct tl_json *own = tl_json_get(start, key);

    return own != NULL ? own : tl_json_get(page, key);
}

/* The checks call each other as the tree nests.  Columns hold no columns, so the deepest path is
 * page, columns, table, row, cell, span. */
struct checker {
    enum tl_status status;
    struct tl_why *why;
};

static void check_value(struct checker *c, const char *key, enum form form,
                        const struct tl_json *value);

static void demand(struct checker *c, bool holds, const char *key, const char *fault)
{
    if (!holds && c->status == TL_OK)
        c->status =
            tl_why_set(c->why, TL_ERR_ENCODING, "'%s' of the page %s", TL_BRIEF(40, key), fault);
}

static void check_string(struct checker *c, const char *key, const struct tl_json *value)
{
    const unsigned char *text = (const unsigned char *)tl_json_chars(value);
    size_t len = 0;
    bool control = false;

    demand(c, text != NULL, key, "must be text");
    for (; text != NULL && text[len] != 0; len++)
        control = control || (text[len] < 0x20 && text[len] != '\n') || text[len] == 0x7f ||
                  (text[len] == 0xc2 && text[len + 1] < 0xa0);
    demand(c, !control, key, "has a control character");
    demand(c, len <= TL_PAGE_TEXT_BYTES, key, "has a text of more than 50,000 bytes");
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded as struct checker says */
static void check_object(struct checker *c, const char *name, const struct key *keys,
                         const struct tl_json *value)
{
    demand(c, tl_json_is_object(value), name, "must hold objects");
    for (const struct key *key = keys; key->name != NULL; key++)
        demand(c, !key->required || tl_json_get(value, key->name) != NULL, key->name, "is missing");
    TL_EACH_MEMBER (member, value) {
        const struct key *key = keys;

        while (key->name != NULL && strcmp(key->name, member.key) != 0)
            key++;
        demand(c, key->name != NULL, member.key, "is not a key that belongs there");
        if (c->status == TL_OK)
            check_value(c, member.key, key->form, member.value);
    }
}

static void check_table(struct checker *c, const struct tl_json *table)
{
    static const char *const optional[] = {"header", "total", "align"};
    const struct tl_json *rows = tl_json_get(table, "rows");
    size_t columns = tl_table_columns(table);

    demand(c, columns <= TL_PAGE_TABLE_COLUMNS, "rows", "has more than 8 columns");
    TL_EACH_ITEM (row, rows)
        demand(c, tl_json_count(row) == columns, "rows", "has rows of different lengths");
    for (size_t i = 0; i < TL_COUNT(optional); i++) {
        size_t count = tl_json_count(tl_json_get(table, optional[i]));

        demand(c, count == 0 || count == columns || columns == 0, optional[i],
               "must have one entry for each column");
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded as struct checker says */
static void check_block(struct checker *c, const char *key, bool inner, const struct tl_json *block)
{
    enum tl_block_type type = tl_block_type(block);

    demand(c, type != TL_BLOCK_UNKNOWN, key, "has a block of no known type");
    demand(c, !inner || type <= TL_BLOCK_TABLE, key, "cannot hold columns, a break or a tear-off");
    if (c->status != TL_OK || type == TL_BLOCK_UNKNOWN)
        return;
    check_object(c, key, types[type].keys, block);
    if (type == TL_BLOCK_TABLE)
        check_table(c, block);
}

/* NOLINTNEXTLINE(misc-no-recursion): rows hold texts, and texts hold only spans */
static void check_element(struct checker *c, const char *key, enum form form,
                          const struct tl_json *element)
{
    const char *word = tl_json_chars(element);

    switch (form) {
    case STRING:
    case FLAG:
    case POINTS:
    case LINES:
        check_string(c, key, element);
        break;
    case TEXT:
        if (tl_json_is_object(element))
            check_object(c, key, span_keys, element);
        else
            check_string(c, key, element);
        break;
    case TEXTS:
    case ROWS:
        check_value(c, key, form == ROWS ? TEXTS : TEXT, element);
        break;
    case ALIGNS:
        demand(c, word != NULL && (strcmp(word, "left") == 0 || strcmp(word, "right") == 0), key,
               "takes only left and right");
        break;
    case REFERENCES:
    case CHOICES:
        check_object(c, key, form == CHOICES ? choice_keys : reference_keys, element);
        break;
    case BLOCKS:
    case INNER:
        check_block(c, key, form == INNER, element);
        break;
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): rows hold texts, and texts hold only spans */
static void check_value(struct checker *c, const char *key, enum form form,
                        const struct tl_json *value)
{
    int64_t points;
    bool truth;

    if (form == POINTS) {
        demand(c, tl_json_number(value, &points) && points >= 6 && points <= 24, key,
               "must be from 6 to 24");
    } else if (form == FLAG) {
        demand(c, tl_json_truth(value, &truth), key, "must be true or false");
    } else if (form == STRING || (form == TEXT && !tl_json_is_array(value))) {
        check_string(c, key, value);
    } else {
        demand(c, tl_json_is_array(value), key, "must be a list");
        for (size_t i = 0; i < tl_json_count(value) && c->status == TL_OK; i++)
            check_element(c, key, form, tl_json_at(value, i));
    }
}

enum tl_status tl_page_check(const struct tl_json *page, struct tl_why *why)
{
    struct checker checker = {TL_OK, why};

    if (!tl_json_is_object(page))
        return tl_why_set(why, TL_ERR_ENCODING, "the page must be an object");
    check_object(&checker, "page", page_keys, page);
    return checker.status;
}
