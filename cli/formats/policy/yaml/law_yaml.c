/* A table of law, as people write it. */
#include "compile.h"

#include "tl/law_yaml.h"

#include <string.h>

static enum tl_status read_head(const struct compile *c, struct tl_law_table *table)
{
    const struct tl_yaml_node *root = c->doc->root;
    const struct tl_yaml_node *area;
    const struct tl_yaml_node *title;
    const struct tl_yaml_node *version;
    int64_t number = 0;
    enum tl_status status = tl_yaml_need(c->doc, root, "law_table", &area, c->why);

    if (status == TL_OK)
        status = tl_yaml_need(c->doc, root, "title", &title, c->why);
    if (status == TL_OK)
        status = tl_yaml_need(c->doc, root, "version", &version, c->why);
    if (status == TL_OK)
        status = tl_compile_text(c, area, table->area, sizeof table->area);
    if (status == TL_OK)
        status = tl_compile_text(c, title, table->title, sizeof table->title);
    if (status == TL_OK)
        status = tl_yaml_int(c->doc, version, 1, UINT32_MAX, &number, c->why);
    table->version = (uint32_t)number;
    return status;
}

/* A text that may be left out. */
static enum tl_status read_text(const struct compile *c, const struct tl_yaml_node *map,
                                const char *key, char *out, size_t cap)
{
    const struct tl_yaml_node *node = tl_yaml_get(map, key);

    return node == NULL ? TL_OK : tl_compile_text(c, node, out, cap);
}

/* creditors: 1, the row binds who collects its own debts, too. */
static enum tl_status read_creditors(const struct compile *c, const struct tl_yaml_node *map,
                                     struct tl_table_row *row)
{
    const struct tl_yaml_node *node = tl_yaml_get(map, "creditors");
    int64_t bound = 0;
    enum tl_status status = node == NULL ? TL_OK : tl_yaml_int(c->doc, node, 0, 1, &bound, c->why);

    row->creditors = bound != 0;
    return status;
}

static enum tl_status read_words(const struct compile *c, const struct tl_yaml_node *map,
                                 struct tl_table_row *row)
{
    enum tl_status status = tl_compile_reviewer(c, map, &row->law);

    if (status == TL_OK)
        status = read_text(c, map, "product", row->product, sizeof row->product);
    if (status == TL_OK)
        status = read_text(c, map, "source", row->source, sizeof row->source);
    return status == TL_OK ? read_creditors(c, map, row) : status;
}

static enum tl_status read_row(const struct compile *c, const struct tl_yaml_node *map,
                               const char *area, struct tl_table_row *row)
{
    static const char *const keys[] = {"rule",   "product", "creditors", "from", "until",
                                       "source", "opened",  "reviewed",  NULL};
    const struct tl_yaml_node *node;
    enum tl_status status = tl_yaml_kind_is(c->doc, map, TL_YAML_MAP, c->why);

    *row = (struct tl_table_row){.law.until_on = TL_DATE_NONE, .opened_on = TL_DATE_NONE};
    memcpy(row->law.area, area, sizeof row->law.area);
    if (status == TL_OK)
        status = tl_yaml_need(c->doc, map, "rule", &node, c->why);
    if (status == TL_OK)
        status = tl_compile_law_id(c, node, &row->law);
    if (status == TL_OK)
        status = tl_yaml_need(c->doc, map, "from", &node, c->why);
    if (status == TL_OK)
        status = tl_compile_date(c, map, "from", &row->law.from_on);
    if (status == TL_OK)
        status = tl_compile_date(c, map, "until", &row->law.until_on);
    if (status == TL_OK)
        status = tl_compile_date(c, map, "opened", &row->opened_on);
    if (status == TL_OK)
        status = read_words(c, map, row);
    return status == TL_OK ? tl_compile_figures(c, map, keys, &row->law) : status;
}

static bool comes_before(const struct tl_table_row *a, const struct tl_table_row *b)
{
    int by_product = strcmp(a->product, b->product);

    if (a->law.rule != b->law.rule)
        return a->law.rule < b->law.rule;
    return by_product != 0 ? by_product < 0 : a->law.from_on < b->law.from_on;
}

/* Rows stand in one order whatever the document's. */
static void add_row(struct tl_law_table *table, const struct tl_table_row *row)
{
    uint32_t at = table->rows++;

    for (; at > 0 && comes_before(row, &table->row[at - 1]); at--)
        table->row[at] = table->row[at - 1];
    table->row[at] = *row;
}

static enum tl_status read_rows(const struct compile *c, struct tl_law_table *table)
{
    const struct tl_yaml_node *rows;
    enum tl_status status = tl_yaml_need(c->doc, c->doc->root, "rows", &rows, c->why);

    if (status == TL_OK)
        status = tl_yaml_kind_is(c->doc, rows, TL_YAML_LIST, c->why);
    for (const struct tl_yaml_node *at = status == TL_OK ? rows->first : NULL;
         status == TL_OK && at != NULL; at = at->next) {
        struct tl_table_row row;

        if (table->rows == TL_TABLE_ROWS_MAX)
            return tl_yaml_fail(c->doc, at, TL_ERR_LIMIT, c->why,
                                "a state rule table can have at most %u rows", TL_TABLE_ROWS_MAX);
        status = read_row(c, at, table->area, &row);
        if (status == TL_OK)
            add_row(table, &row);
    }
    return status;
}

static enum tl_status check_area(const struct compile *c, const struct tl_law_table *table)
{
    const struct tl_yaml_node *node = tl_yaml_get(c->doc->root, "law_table");
    enum tl_status status = TL_OK;
    bool declared = false;

    for (uint32_t i = 0; i < table->rows; i++)
        declared = declared || tl_compile_declares(&table->row[i].law, table->area);
    for (uint32_t i = 0; status == TL_OK && i < table->rows; i++)
        status = tl_compile_area_check(c, node, &table->row[i].law, declared);
    return status;
}

static enum tl_status compile_table(const struct compile *c, struct tl_law_table *table)
{
    static const char *const keys[] = {"law_table", "title", "version", "rows", NULL};
    const char *fault;
    uint32_t row;
    enum tl_status status = tl_yaml_only(c->doc, c->doc->root, keys, c->why);

    if (status == TL_OK)
        status = read_head(c, table);
    if (status == TL_OK)
        status = read_rows(c, table);
    if (status == TL_OK)
        status = check_area(c, table);
    if (status != TL_OK)
        return status;
    fault = tl_law_table_check(table, &row);
    if (fault == NULL)
        return TL_OK;
    return tl_yaml_fail(c->doc, c->doc->root, TL_ERR_RANGE, c->why, "%s%s%s",
                        row == UINT32_MAX ? "" : tl_law_rule(table->row[row].law.rule)->id,
                        row == UINT32_MAX ? "" : ": ", fault);
}

enum tl_status tl_law_yaml_parse(struct tl_law_table *table, const char *name, struct tl_bytes text,
                                 struct tl_why *why)
{
    struct tl_yaml doc;
    const struct compile c = {&doc, NULL, why};
    enum tl_status status = tl_yaml_parse(&doc, name, text, why);

    memset(table, 0, sizeof *table);
    if (status != TL_OK)
        return status;
    status = compile_table(&c, table);
    tl_yaml_free(&doc);
    return status;
}
