/* A page as plain text, for a letter vendor that does its own layout. */
#include "page.h"

#include "base/draft.h"
#include "base/mem.h"

static void put_spans(struct tl_draft *out, const struct tl_json *text)
{
    for (size_t i = 0; i < tl_span_count(text); i++)
        tl_draft_add(out, tl_span_at(text, i).chars);
}

/* A text without words makes no line. */
static void put_line(struct tl_draft *out, const char *before, const struct tl_json *text,
                     const char *after)
{
    size_t start = out->len;

    tl_draft_add(out, before);
    put_spans(out, text);
    if (out->len == start + strlen(before)) {
        out->len = start;
        out->text[start] = '\0';
        return;
    }
    tl_draft_add(out, after);
    tl_draft_add(out, "\n");
}

static void put_gap(struct tl_draft *out)
{
    if (out->len >= 2 && out->text[out->len - 2] != '\n')
        tl_draft_add(out, "\n");
}

static void put_lines(struct tl_draft *out, const char *before, const struct tl_json *lines)
{
    TL_EACH_ITEM (line, lines)
        put_line(out, before, line, "");
    put_gap(out);
}

static void put_row(struct tl_draft *out, const struct tl_json *row)
{
    for (size_t i = 0; i < tl_json_count(row); i++) {
        put_spans(out, tl_json_at(row, i));
        tl_draft_add(out, i + 1 < tl_json_count(row) ? " | " : "\n");
    }
}

static void put_table(struct tl_draft *out, const struct tl_json *table)
{
    const struct tl_json *rows = tl_json_get(table, "rows");

    put_row(out, tl_json_get(table, "header"));
    TL_EACH_ITEM (row, rows)
        put_row(out, row);
    put_row(out, tl_json_get(table, "total"));
}

static void put_tear_off(struct tl_draft *out, const struct tl_json *form)
{
    const struct tl_json *choices = tl_json_get(form, "choices");

    tl_draft_add(out, "----------------------------------------\n");
    put_line(out, "", tl_json_get(form, "heading"), "");
    put_line(out, "", tl_json_get(form, "hint"), "");
    TL_EACH_ITEM (choice, choices) {
        put_line(out, tl_json_get_bool(choice, "indent") ? "    [ ] " : "[ ] ",
                 tl_json_get(choice, "text"),
                 tl_json_get_bool(choice, "blank") ? " __________" : "");
        put_line(out, "    ", tl_json_get(choice, "after"), "");
    }
    put_gap(out);
    put_line(out, "", tl_json_get(form, "reply_label"), "");
    put_lines(out, "", tl_json_get(form, "reply"));
    put_lines(out, "", tl_json_get(form, "from"));
}

static void put_head(struct tl_draft *out, const struct tl_json *page, const struct tl_json *start)
{
    const struct tl_json *references = tl_page_part(page, start, "references");

    put_lines(out, "", tl_json_get(page, "sender"));
    put_lines(out, "", tl_page_part(page, start, "contact"));
    put_lines(out, "", tl_json_get(page, "recipient"));
    TL_EACH_ITEM (reference, references) {
        size_t before = out->len;

        put_spans(out, tl_json_get(reference, "label"));
        tl_draft_add(out, out->len > before ? " " : "");
        put_spans(out, tl_json_get(reference, "value"));
        tl_draft_add(out, "\n");
    }
    put_gap(out);
}

/* NOLINTNEXTLINE(misc-no-recursion): columns hold no columns */
static void put_blocks(struct tl_draft *out, const struct tl_json *page,
                       const struct tl_json *blocks)
{
    TL_EACH_ITEM (block, blocks) {
        switch (tl_block_type(block)) {
        case TL_BLOCK_HEADING:
        case TL_BLOCK_PARAGRAPH:
        case TL_BLOCK_SMALL:
        case TL_BLOCK_NOTE:
        case TL_BLOCK_QR:
        case TL_BLOCK_UNKNOWN:
            put_line(out, "", tl_json_get(block, "text"), "");
            break;
        case TL_BLOCK_LIST:
            put_lines(out, "* ", tl_json_get(block, "items"));
            break;
        case TL_BLOCK_TABLE:
            put_table(out, block);
            break;
        case TL_BLOCK_COLUMNS:
            put_blocks(out, page, tl_json_get(block, "left"));
            put_blocks(out, page, tl_json_get(block, "right"));
            break;
        case TL_BLOCK_BREAK:
            tl_draft_add(out, "========================================\n\n");
            put_head(out, page, block);
            break;
        case TL_BLOCK_TEAR_OFF:
            put_tear_off(out, block);
            break;
        }
        put_gap(out);
    }
}

char *tl_page_text(const struct tl_json *page)
{
    struct tl_draft out = {NULL, 0, 0};

    tl_draft_add(&out, "");
    put_head(&out, page, NULL);
    put_blocks(&out, page, tl_json_get(page, "blocks"));
    while (out.len > 0 && out.text[out.len - 1] == '\n')
        out.text[--out.len] = '\0';
    return out.text;
}
