/* Headings, paragraphs, lists, notes and columns. */
#include "page.h"
#include "private.h"

#include <math.h>

#define SMALL_SIZE 8.0
#define GUTTER     18.0
#define QR_SIDE    58.0 /* 2 cm, so that a module of the usual code is over half a millimeter */
#define QR_QUIET   8.0  /* four modules: ISO/IEC 18004 */
#define LEFT_SHARE 0.44 /* of two columns: Model Form B-1 has figures left and more words right */

static double block_gap(const struct tl_flow *flow)
{
    return flow->size * tl_flow_space(flow, 0.55, 0.8);
}

static void put_heading(struct tl_flow *flow, const struct tl_json *text)
{
    bool narrow = flow->width < flow->layout->sheet->width / 2;
    struct tl_lines lines =
        tl_flow_set(flow, text, flow->size * (narrow ? 1.12 : 1.25), true, flow->width);

    if (lines.set->count == 0)
        return;
    flow->gap *= 1.4;
    /* A heading stays with the start of what it heads. */
    tl_flow_need(flow, tl_lines_start(&lines) + flow->size * 6);
    tl_flow_run(flow, &lines, flow->x);
    flow->gap = block_gap(flow) * 0.6;
}

static void put_paragraph(struct tl_flow *flow, const struct tl_json *text, double size)
{
    struct tl_lines lines = tl_flow_set(flow, text, size, false, flow->width);

    tl_flow_run(flow, &lines, flow->x);
    if (lines.set->count > 0)
        flow->gap = block_gap(flow);
}

static void put_note(struct tl_flow *flow, const struct tl_json *text, double size)
{
    double pad = block_gap(flow);
    struct tl_lines lines = tl_flow_set(flow, text, size, false, flow->width - 2.6 * pad);
    struct tl_mark box = {.kind = TL_MARK_FRAME,
                          .x = flow->x,
                          .width = flow->width,
                          .height = lines.height + 2 * pad,
                          .gray = TL_GRAY_LABEL};

    /* A note that may need several pages does without its box. */
    if (lines.set->count == 0 || box.height > flow->layout->sheet->height / 2) {
        put_paragraph(flow, text, size);
        return;
    }
    tl_flow_need(flow, box.height);
    box.y = flow->y;
    tl_flow_mark(flow, box);
    flow->y += pad;
    tl_flow_put(flow, &lines, flow->x + 1.3 * pad);
    flow->y = box.y + box.height;
    flow->gap = block_gap(flow) * 1.25;
}

static void put_qr(struct tl_flow *flow, const struct tl_json *block)
{
    const double pad = flow->size;
    struct tl_lines lines = tl_flow_set(flow, tl_json_get(block, "text"), flow->size, false,
                                        flow->width - QR_SIDE - pad);
    const double height = fmax(QR_SIDE, lines.height);
    double top;

    flow->gap = fmax(flow->gap, QR_QUIET);
    tl_flow_need(flow, height);
    top = flow->y;
    tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_QR,
                                        .x = flow->x,
                                        .y = top,
                                        .width = QR_SIDE,
                                        .url = tl_json_get_chars(block, "url")});
    flow->y += (height - lines.height) / 2;
    tl_flow_put(flow, &lines, flow->x + QR_SIDE + pad);
    flow->y = top + height;
    flow->gap = fmax(block_gap(flow), QR_QUIET);
}

static void put_list(struct tl_flow *flow, const struct tl_json *items)
{
    double indent = flow->size * 1.15;

    TL_EACH_ITEM (item, items) {
        struct tl_lines lines = tl_flow_set(flow, item, flow->size, false, flow->width - indent);

        if (lines.set->count == 0)
            continue;
        tl_flow_need(flow, tl_lines_start(&lines));
        tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_DOT,
                                            .x = flow->x + flow->size * 0.3,
                                            .y = flow->y + lines.leading * 0.54,
                                            .width = flow->size * 0.3});
        tl_flow_run(flow, &lines, flow->x + indent);
        flow->gap = block_gap(flow) / 2;
    }
    flow->gap = fmax(flow->gap, block_gap(flow));
}

/* NOLINTNEXTLINE(misc-no-recursion): columns hold no columns */
static void put_blocks(struct tl_flow *flow, const struct tl_json *blocks)
{
    TL_EACH_ITEM (block, blocks)
        tl_flow_block(flow, block);
}

/* NOLINTNEXTLINE(misc-no-recursion): columns hold no columns */
static void put_columns(struct tl_flow *flow, const struct tl_json *block)
{
    const struct tl_flow before = *flow;
    double top = flow->y + flow->gap * 1.4;
    double end = top;

    flow->endless = true;
    for (int right = 0; right <= 1; right++) {
        flow->width = (before.width - GUTTER) * (right ? 1 - LEFT_SHARE : LEFT_SHARE);
        flow->x = right ? before.x + before.width - flow->width : before.x;
        flow->y = top;
        flow->gap = 0;
        put_blocks(flow, tl_json_get(block, right ? "right" : "left"));
        end = fmax(end, flow->y);
    }
    if (flow->status != TL_OK || end > tl_flow_bottom(flow)) {
        *flow = before;
        put_blocks(flow, tl_json_get(block, "left"));
        put_blocks(flow, tl_json_get(block, "right"));
        return;
    }
    flow->endless = false;
    flow->x = before.x;
    flow->width = before.width;
    flow->y = end;
    flow->gap = block_gap(flow);
}

/* NOLINTNEXTLINE(misc-no-recursion): columns hold no columns */
void tl_flow_block(struct tl_flow *flow, const struct tl_json *block)
{
    const struct tl_json *text = tl_json_get(block, "text");
    const double size = fmax(flow->size, (double)tl_json_get_int(block, "points"));

    switch (tl_block_type(block)) {
    case TL_BLOCK_HEADING:
        put_heading(flow, text);
        break;
    case TL_BLOCK_PARAGRAPH:
        put_paragraph(flow, text, size);
        break;
    case TL_BLOCK_SMALL:
        put_paragraph(flow, text, fmax(SMALL_SIZE, flow->size - 2));
        break;
    case TL_BLOCK_NOTE:
        put_note(flow, text, size);
        break;
    case TL_BLOCK_LIST:
        put_list(flow, tl_json_get(block, "items"));
        break;
    case TL_BLOCK_QR:
        put_qr(flow, block);
        break;
    case TL_BLOCK_TABLE:
        tl_flow_table(flow, block);
        break;
    case TL_BLOCK_COLUMNS:
        put_columns(flow, block);
        break;
    case TL_BLOCK_TEAR_OFF:
        tl_flow_tear_off(flow, block);
        break;
    case TL_BLOCK_BREAK:
    case TL_BLOCK_UNKNOWN:
        break;
    }
}
