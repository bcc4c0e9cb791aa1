#include "private.h"

#include "base/mem.h"

/* One long cell must not push all other rows apart. */
#define COLUMN_WIDTH_MAX 40u

bool tl_block_is(const struct tl_json *block, const char *type)
{
    return strcmp(tl_json_get_chars(block, "type"), type) == 0;
}

/* Appends the cell's first line, or all of its amounts, and gives the width in characters. */
static size_t add_cell(struct tl_draft *to, const struct tl_json *cell, bool amounts)
{
    struct tl_draft words = {0};
    size_t width = 0;

    tl_spans_plain(&words, cell);
    for (const char *c = words.text; *c != '\0' && (amounts || *c != '\n'); c++) {
        if (*c == '\n')
            tl_draft_add(to, " + ");
        else
            tl_draft_put(to, c, 1);
        width += *c == '\n' ? 3u : ((uint8_t)*c & 0xc0) != 0x80;
    }
    tl_mem_free(words.text);
    return width;
}

/* A cell's further lines stand under its row, where they push no column aside. */
static void add_notes(struct tl_draft *to, const struct tl_json *cell)
{
    struct tl_draft words = {0};

    tl_spans_plain(&words, cell);
    for (const char *c = strchr(words.text, '\n'); c != NULL; c = strchr(c + 1, '\n')) {
        tl_draft_add(to, "  ");
        tl_draft_put(to, c + 1, strcspn(c + 1, "\n"));
        tl_draft_add(to, "\n");
    }
    tl_mem_free(words.text);
}

static size_t width_of(const struct tl_json *row, size_t at)
{
    struct tl_draft unused = {0};
    const size_t width = add_cell(&unused, tl_json_at(row, at), at + 1u == tl_json_count(row));

    tl_mem_free(unused.text);
    return width;
}

static void measure(size_t *widths, const struct tl_json *row)
{
    for (size_t i = 0; i < tl_json_count(row); i++) {
        const size_t width = width_of(row, i);

        if (width > widths[i] && width <= COLUMN_WIDTH_MAX)
            widths[i] = width;
    }
}

static void pad(struct tl_draft *to, size_t width, size_t until)
{
    for (; width < until; width++)
        tl_draft_add(to, " ");
}

static void add_row(struct tl_draft *to, const size_t *widths, const struct tl_json *row)
{
    for (size_t i = 0; i + 1u < tl_json_count(row); i++) {
        pad(to, add_cell(to, tl_json_at(row, i), false), widths[i]);
        tl_draft_add(to, "  ");
    }
    if (tl_json_count(row) > 0) {
        const size_t last = tl_json_count(row) - 1u;

        pad(to, width_of(row, last), widths[last]);
        (void)add_cell(to, tl_json_at(row, last), true);
        tl_draft_add(to, "\n");
    }
    for (size_t i = 0; i + 1u < tl_json_count(row); i++)
        add_notes(to, tl_json_at(row, i));
}

static void add_table(struct tl_draft *to, const struct tl_json *table)
{
    const struct tl_json *rows = tl_json_get(table, "rows");
    size_t widths[TL_MARKUP_COLUMNS_MAX] = {0};

    measure(widths, tl_json_get(table, "header"));
    measure(widths, tl_json_get(table, "total"));
    TL_EACH_ITEM (row, rows)
        measure(widths, row);
    add_row(to, widths, tl_json_get(table, "header"));
    TL_EACH_ITEM (item, rows)
        add_row(to, widths, item);
    add_row(to, widths, tl_json_get(table, "total"));
}

static void add_line(struct tl_draft *to, const char *before, const struct tl_json *text)
{
    if (text == NULL)
        return;
    tl_draft_add(to, before);
    tl_spans_plain(to, text);
    tl_draft_add(to, "\n");
}

static void add_lines(struct tl_draft *to, const char *before, const struct tl_json *texts)
{
    TL_EACH_ITEM (text, texts)
        add_line(to, before, text);
}

static void add_form(struct tl_draft *to, const struct tl_json *form)
{
    const struct tl_json *choices = tl_json_get(form, "choices");

    add_line(to, "", tl_json_get(form, "heading"));
    add_line(to, "", tl_json_get(form, "hint"));
    TL_EACH_ITEM (choice, choices) {
        add_line(to, tl_json_get(choice, "indent") != NULL ? "    [ ] " : "[ ] ",
                 tl_json_get(choice, "text"));
        add_line(to, "    ", tl_json_get(choice, "after"));
    }
    add_line(to, "", tl_json_get(form, "reply_label"));
    add_lines(to, "    ", tl_json_get(form, "reply"));
}

static void add_block(struct tl_draft *to, const struct tl_json *block)
{
    if (to->len > 0)
        tl_draft_add(to, "\n");
    if (tl_block_is(block, "table")) {
        add_table(to, block);
    } else if (tl_block_is(block, "list")) {
        add_lines(to, "- ", tl_json_get(block, "items"));
    } else if (tl_block_is(block, "tear_off")) {
        add_form(to, block);
    } else if (tl_block_is(block, "button")) {
        tl_spans_plain(to, tl_json_get(block, "text"));
        add_line(to, ": ", tl_json_get(block, "url"));
    } else {
        add_line(to, "", tl_json_get(block, "text"));
    }
}

static void add_column(struct tl_draft *to, const struct tl_json *blocks)
{
    TL_EACH_ITEM (block, blocks)
        add_block(to, block);
}

char *tl_blocks_plain(const struct tl_json *blocks)
{
    struct tl_draft text = {0};

    TL_EACH_ITEM (block, blocks) {
        if (!tl_block_is(block, "columns"))
            add_block(&text, block);
        add_column(&text, tl_json_get(block, "left"));
        add_column(&text, tl_json_get(block, "right"));
    }
    return tl_draft_take(&text);
}
