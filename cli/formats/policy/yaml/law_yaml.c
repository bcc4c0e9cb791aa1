/* A table of law, as people write it. */
#include "compile.h"

#include "tl/law_yaml.h"

#include <string.h>

static void read_row(struct compile *c, const struct tl_yaml_node *map, const char *area,
                     struct tl_table_row *row)
{
    static const char *const keys[] = {"rule",   "product", "creditors", "from", "until",
                                       "source", "opened",  "reviewed",  NULL};

    *row = (struct tl_table_row){.creditors = false};
    memcpy(row->law.area, area, sizeof row->law.area);
    tl_compile_law_id(c, tl_compile_need(c, map, "rule"), &row->law);
    row->law.from_on = tl_compile_date(c, tl_compile_need(c, map, "from"), 0);
    row->law.until_on = tl_compile_date(c, tl_yaml_get(map, "until"), TL_DATE_NONE);
    row->opened_on = tl_compile_date(c, tl_yaml_get(map, "opened"), TL_DATE_NONE);
    tl_compile_reviewer(c, map, &row->law);
    tl_compile_text(c, tl_yaml_get(map, "product"), row->product, sizeof row->product);
    tl_compile_text(c, tl_yaml_get(map, "source"), row->source, sizeof row->source);
    /* With `creditors: 1`, the row also binds those who collect their own debts. */
    row->creditors = tl_compile_int(c, tl_yaml_get(map, "creditors"), 0, 1, 0) != 0;
    tl_compile_figures(c, map, keys, &row->law);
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

static void read_rows(struct compile *c, struct tl_law_table *table)
{
    const struct tl_yaml_node *rows = tl_compile_need(c, c->doc->root, "rows");

    TL_EACH_NODE (at, c, rows, TL_YAML_LIST) {
        struct tl_table_row row;

        if (table->rows == TL_TABLE_ROWS_MAX)
            tl_compile_fail(c, at, TL_ERR_LIMIT, "a state rule table can have at most %u rows",
                            TL_TABLE_ROWS_MAX);
        read_row(c, at, table->area, &row);
        if (c->status == TL_OK)
            add_row(table, &row);
    }
}

static void compile_table(struct compile *c, struct tl_law_table *table)
{
    static const char *const keys[] = {"law_table", "title", "version", "rows", NULL};
    const struct tl_yaml_node *root = c->doc->root;
    bool declared = false;
    const char *fault;
    uint32_t row = UINT32_MAX;

    (void)tl_compile_map(c, root, keys);
    table->version = tl_compile_head(c, "law_table", table->area, sizeof table->area, table->title,
                                     sizeof table->title);
    read_rows(c, table);
    for (uint32_t i = 0; i < table->rows; i++)
        declared = declared || tl_compile_declares(&table->row[i].law, table->area);
    for (uint32_t i = 0; i < table->rows; i++)
        tl_compile_area_check(c, tl_yaml_get(root, "law_table"), &table->row[i].law, declared);
    fault = c->status == TL_OK ? tl_law_table_check(table, &row) : NULL;
    if (fault != NULL)
        tl_compile_fail(c, root, TL_ERR_RANGE, "%s%s%s",
                        row == UINT32_MAX ? "" : tl_law_rule(table->row[row].law.rule)->id,
                        row == UINT32_MAX ? "" : ": ", fault);
}

enum tl_status tl_law_yaml_parse(struct tl_law_table *table, const char *name, struct tl_bytes text,
                                 struct tl_why *why)
{
    struct tl_yaml doc;
    struct compile c = {&doc, NULL, why, tl_yaml_parse(&doc, name, text, why)};

    memset(table, 0, sizeof *table);
    if (c.status != TL_OK)
        return c.status;
    compile_table(&c, table);
    tl_yaml_free(&doc);
    return c.status;
}
