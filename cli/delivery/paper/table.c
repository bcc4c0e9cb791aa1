/* Tables: the widths of their columns, and their rows over any number of pages. */
#include "page.h"
#include "private.h"

#include <math.h>

#define SIZE_MIN      7.0
#define EDGE          5.0  /* between the ends of the rules and the text */
#define AMOUNT_EMS    16.0 /* a right-aligned cell up to this width is never broken */
#define NARROWEST_EMS 5.0

struct table {
    const struct tl_json *header, *rows, *total;
    size_t columns;
    double size, gap, pad;
    bool right[TL_PAGE_TABLE_COLUMNS];
    double wanted[TL_PAGE_TABLE_COLUMNS]; /* so that no line breaks */
    double width[TL_PAGE_TABLE_COLUMNS];
};

struct row {
    struct tl_lines cells[TL_PAGE_TABLE_COLUMNS];
    double height; /* 0: the table has no such row */
};

static void measure_row(struct tl_flow *flow, struct table *table, const struct tl_json *row)
{
    bool bold = row == table->header || row == table->total;

    for (size_t i = 0; i < tl_json_count(row); i++) {
        double width = tl_flow_set(flow, tl_json_at(row, i), table->size, bold, 0).set->width;
        double ems = table->right[i] && row != table->header ? AMOUNT_EMS : NARROWEST_EMS;

        table->wanted[i] = fmax(table->wanted[i], width);
        table->width[i] = fmax(table->width[i], fmin(width, ems * table->size));
    }
}

/* Gives each column its least width, and returns the room that is left. */
static double measure(struct tl_flow *flow, struct table *table)
{
    double spare = flow->width - 2 * EDGE - table->gap * (double)(table->columns - 1);

    memset(table->wanted, 0, sizeof table->wanted);
    memset(table->width, 0, sizeof table->width);
    measure_row(flow, table, table->header);
    TL_EACH_ITEM (row, table->rows)
        measure_row(flow, table, row);
    measure_row(flow, table, table->total);
    for (size_t i = 0; i < table->columns; i++)
        spare -= table->width[i];
    return spare;
}

/* Room that nobody wants makes the columns equal, so that two tables on a page line up. */
static void spread(struct table *table, double spare)
{
    double total = spare;
    double widest = 0;

    for (size_t i = 0; i < table->columns; i++) {
        total += table->width[i];
        widest = fmax(widest, table->width[i]);
    }
    for (size_t i = 0; i < table->columns; i++) {
        double equal = total / (double)table->columns;

        table->width[i] =
            widest <= equal ? equal : table->width[i] + spare / (double)table->columns;
    }
}

/* Equal shares go to the columns that want more, so that dates and numbers are whole first. */
static void share(struct table *table, double spare)
{
    for (size_t round = 0; round < table->columns; round++) {
        double wanting = 0;
        double each;

        for (size_t i = 0; i < table->columns; i++)
            wanting += table->width[i] < table->wanted[i] ? 1 : 0;
        each = spare / fmax(wanting, 1);
        for (size_t i = 0; i < table->columns; i++) {
            double width = fmin(table->wanted[i], table->width[i] + each);

            spare -= width - table->width[i];
            table->width[i] = width;
        }
    }
    spread(table, fmax(spare, 0));
}

static void fit(struct tl_flow *flow, struct table *table)
{
    double spare = measure(flow, table);

    while (spare < 0 && table->size - 1 >= SIZE_MIN) {
        table->size -= 1;
        spare = measure(flow, table);
    }
    if (spare < 0)
        tl_flow_fail(flow, TL_ERR_LIMIT, "has a table that is wider than the page");
    else
        share(table, spare);
}

static struct row set_row(struct tl_flow *flow, const struct table *table,
                          const struct tl_json *cells)
{
    bool bold = cells == table->header || cells == table->total;
    struct row row = {.height = 0};

    for (size_t i = 0; i < table->columns; i++) {
        const struct tl_json *text = tl_json_at(cells, i);

        row.cells[i] = tl_flow_set(flow, text, table->size, bold, 0);
        if (row.cells[i].set->width > table->width[i])
            row.cells[i] = tl_flow_set(flow, text, table->size, bold, table->width[i]);
        if (text != NULL)
            row.height = fmax(row.height, row.cells[i].height + 2 * table->pad);
    }
    return row;
}

static void put_row(struct tl_flow *flow, const struct table *table, const struct row *row)
{
    double top = flow->y;
    double x = flow->x + EDGE;

    if (!tl_flow_fits(flow, row->height))
        tl_flow_fail(flow, TL_ERR_LIMIT, "has a table row that is longer than a page");
    flow->y += table->pad;
    for (size_t i = 0; i < table->columns; i++) {
        if (table->right[i])
            tl_flow_put_right(flow, &row->cells[i], x + table->width[i]);
        else
            tl_flow_put(flow, &row->cells[i], x);
        x += table->width[i] + table->gap;
    }
    flow->y = top + row->height;
}

static void put_header(struct tl_flow *flow, const struct table *table, const struct row *header)
{
    if (header->height > 0)
        tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_FILL,
                                            .x = flow->x,
                                            .y = flow->y,
                                            .width = flow->width,
                                            .height = header->height,
                                            .gray = TL_GRAY_SHADE});
    put_row(flow, table, header);
    tl_flow_rule(flow, 0.5, TL_GRAY_RULE);
}

static void put_rows(struct tl_flow *flow, const struct table *table)
{
    size_t count = tl_json_count(table->rows);
    struct row header = set_row(flow, table, table->header);
    struct row total = set_row(flow, table, table->total);

    if (count == 0) {
        tl_flow_need(flow, header.height + total.height);
        put_header(flow, table, &header);
    }
    for (size_t i = 0; i < count && flow->status == TL_OK; i++) {
        struct row row = set_row(flow, table, tl_json_at(table->rows, i));
        /* The total never stands alone on a page. */
        double height = row.height + (i + 1 == count ? total.height : 0);

        if (i == 0 || !tl_flow_fits(flow, height)) {
            tl_flow_need(flow, header.height + height);
            put_header(flow, table, &header);
        }
        put_row(flow, table, &row);
        tl_flow_rule(flow, 0.5, TL_GRAY_RULE);
    }
    if (total.height > 0) {
        tl_flow_rule(flow, 0.9, 0);
        put_row(flow, table, &total);
    }
}

void tl_flow_table(struct tl_flow *flow, const struct tl_json *block)
{
    const struct tl_json *align = tl_json_get(block, "align");
    struct table table = {.header = tl_json_get(block, "header"),
                          .rows = tl_json_get(block, "rows"),
                          .total = tl_json_get(block, "total"),
                          .columns = tl_table_columns(block),
                          .size = fmin(flow->size, 9.5),
                          .gap = flow->size,
                          .pad = flow->size * tl_flow_space(flow, 0.24, 0.32)};

    if (table.columns == 0)
        return;
    for (size_t i = 0; i < table.columns; i++) {
        const char *side = tl_json_chars(tl_json_at(align, i));

        table.right[i] = side != NULL ? strcmp(side, "right") == 0 : i + 1 == table.columns;
    }
    fit(flow, &table);
    put_rows(flow, &table);
    flow->gap = flow->size * 0.8;
}
