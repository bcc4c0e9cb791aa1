/* Divides a letter into parts that each begin a sheet, picks their type, and numbers the pages. */
#include "private.h"

#include "page.h"

#include "base/mem.h"

#include <math.h>

#define BODY_SIZE      10.5
#define FOLD_ROOM      7.0
#define SIZE_STEP      0.5
#define LETTER_STEPS   2 /* down to 9.5 points, to spare a sheet */
#define TEAR_OFF_STEPS 5 /* down to 8 points, to keep the form on the first page */

/* The blocks from one break to the next. */
struct part {
    const struct tl_json *page;
    const struct tl_json *start; /* the break; NULL for the first part */
    size_t first, end;
    size_t front; /* its first page should hold the blocks before this one */
    bool tear_off;
};

void tl_layout_init(struct tl_layout *layout, const struct tl_pdf_style *style)
{
    *layout = (struct tl_layout){.sheet = tl_sheet(style->paper),
                                 .duplex = style->duplex,
                                 .brand = style->brand,
                                 .fonts = tl_fonts_new()};
}

void tl_layout_fini(struct tl_layout *layout)
{
    tl_fonts_free(layout->fonts);
    tl_mem_free(layout->marks);
}

static struct part part_at(const struct tl_json *page, size_t first)
{
    const struct tl_json *blocks = tl_json_get(page, "blocks");
    struct part part = {page, first > 0 ? tl_json_at(blocks, first - 1) : NULL, first, first, first,
                        false};

    while (part.end < tl_json_count(blocks)) {
        enum tl_block_type type = tl_block_type(tl_json_at(blocks, part.end));

        if (type == TL_BLOCK_BREAK)
            break;
        part.end++;
        if (!part.tear_off)
            part.front = part.end;
        part.tear_off = part.tear_off || type == TL_BLOCK_TEAR_OFF;
    }
    return part;
}

static void put_blocks(struct tl_flow *flow, const struct part *part, size_t first, size_t end)
{
    const struct tl_json *blocks = tl_json_get(part->page, "blocks");

    for (size_t i = first; i < end && flow->status == TL_OK; i++)
        tl_flow_block(flow, tl_json_at(blocks, i));
}

static void put_front(struct tl_flow *flow, const struct tl_flow *top, const struct part *part,
                      int step)
{
    double fold = top->layout->sheet->folds[0];

    *flow = *top;
    flow->size = BODY_SIZE - SIZE_STEP * step;
    /* The first line keeps off the fold, unless the letter needs the room. */
    if (step == 0 && fabs(flow->y - fold) < FOLD_ROOM * 2)
        flow->y = fmax(flow->y, fold + FOLD_ROOM);
    put_blocks(flow, part, part->first, part->front);
}

static void put_part(struct tl_flow *flow, const struct part *part)
{
    int steps = part->tear_off ? TEAR_OFF_STEPS : LETTER_STEPS;
    struct tl_flow top;

    flow->size = BODY_SIZE;
    flow->torn_off = 0;
    flow->language = tl_json_chars(tl_page_part(part->page, part->start, "language"));
    /* A validation notice keeps to the model form. */
    tl_flow_head(flow, part->page, part->start, part->tear_off ? NULL : flow->layout->brand);
    top = *flow;
    put_front(flow, &top, part, 0);
    if (flow->status == TL_OK && flow->page == top.page + 1) {
        for (int step = 1; step <= steps && flow->page > top.page; step++)
            put_front(flow, &top, part, step);
        /* Small type that saves nothing is only harder to read. */
        if (flow->page > top.page)
            put_front(flow, &top, part, 0);
    }
    flow->size = flow->size < 9.5 ? 9.5 : flow->size;
    put_blocks(flow, part, part->front, part->end);
}

static bool ends_page(const struct tl_mark *marks, size_t count, size_t index)
{
    return index + 1 == count || marks[index + 1].page != marks[index].page;
}

static void put_number(struct tl_flow *flow, size_t number, size_t total)
{
    char words[48];
    struct tl_json *text;
    struct tl_lines lines;

    TL_FORMAT(words, "%zu / %zu", number, total);
    text = tl_json_str(words);
    lines = tl_flow_set(flow, text, 8, false, 0);
    tl_json_free(text);
    lines.gray = TL_GRAY_LABEL;
    flow->y = flow->layout->sheet->height - 35;
    tl_flow_put_right(flow, &lines, flow->layout->sheet->right);
}

/* The numbers run through all parts, so whoever fills the envelopes sees where a letter ends.
 * Blank backs have none. */
static void put_numbers(struct tl_flow *flow)
{
    size_t count = flow->marks;
    size_t total = 0;
    size_t number = 0;
    struct tl_mark *marks;

    for (size_t i = 0; i < count; i++)
        total += ends_page(flow->layout->marks, count, i) ? 1 : 0;
    if (total < 2)
        return;
    marks = tl_mem_new(count, sizeof *marks);
    memcpy(marks, flow->layout->marks, count * sizeof *marks);
    flow->marks = 0;
    for (size_t i = 0; i < count; i++) {
        flow->page = marks[i].page;
        tl_flow_mark(flow, marks[i]);
        if (ends_page(marks, count, i))
            put_number(flow, ++number, total);
    }
    tl_mem_free(marks);
}

enum tl_status tl_layout_page(struct tl_layout *layout, const struct tl_json *page,
                              struct tl_why *why)
{
    struct tl_flow flow = {.layout = layout,
                           .addressee = tl_json_at(tl_json_get(page, "recipient"), 0),
                           .status = tl_page_check(page, why),
                           .why = why};
    size_t blocks = tl_json_count(tl_json_get(page, "blocks"));

    tl_fonts_trim(layout->fonts);
    for (size_t first = 0; first <= blocks && flow.status == TL_OK;) {
        struct part part = part_at(page, first);

        put_part(&flow, &part);
        flow.page += layout->duplex && flow.page % 2 == 0 ? 2 : 1;
        if (flow.page > TL_LAYOUT_PAGES_MAX)
            tl_flow_fail(&flow, TL_ERR_LIMIT, "takes more than 500 pages");
        first = part.end + 1;
    }
    layout->pages = flow.page;
    if (flow.status == TL_OK)
        put_numbers(&flow);
    layout->count = flow.marks;
    return flow.status;
}
