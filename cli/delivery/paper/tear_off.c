/* The form at the foot of a validation notice, arranged as in Model Form B-1 of Regulation F. */
#include "private.h"

#include <math.h>

#define ADDRESS_SHARE 0.44
#define GUTTER        10.0
#define BLANK         80.0
#define BELOW_TEXT    12.0 /* the form reaches this far into the bottom margin */

static void put_text(struct tl_flow *flow, const struct tl_json *text, double size, bool bold,
                     double indent)
{
    struct tl_lines lines = tl_flow_set(flow, text, size, bold, flow->width - indent);

    tl_flow_run(flow, &lines, flow->x + indent);
}

static void put_address(struct tl_flow *flow, const struct tl_json *lines)
{
    TL_EACH_ITEM (line, lines)
        put_text(flow, line, flow->size, false, 0);
}

/* The line to write on follows the words, or goes under them when they fill their line. */
static void put_blank(struct tl_flow *flow, const struct tl_lines *lines, double x)
{
    double used = lines->set->count > 0 ? lines->set->lines[lines->set->count - 1].width + 4 : 0;

    if (x + used + BLANK > flow->x + flow->width) {
        flow->y += lines->leading * 1.4;
        used = 0;
    }
    tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_FILL,
                                        .x = x + used,
                                        .y = flow->y - 1.5,
                                        .width = BLANK,
                                        .height = 0.6});
    flow->y += 1.5;
}

static void put_choice(struct tl_flow *flow, const struct tl_json *choice)
{
    double step = flow->size * 1.5;
    double indent = tl_json_get_bool(choice, "indent") ? 2 * step : step;
    double side = flow->size * 0.85;
    struct tl_lines lines =
        tl_flow_set(flow, tl_json_get(choice, "text"), flow->size, false, flow->width - indent);

    flow->y += flow->size * (tl_json_get_bool(choice, "indent") ? 0.15 : 0.35);
    tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_FRAME,
                                        .x = flow->x + indent - step,
                                        .y = flow->y + (lines.leading - side) / 2,
                                        .width = side,
                                        .height = side});
    tl_flow_put(flow, &lines, flow->x + indent);
    flow->y += fmax(lines.height, lines.leading);
    if (tl_json_get_bool(choice, "blank"))
        put_blank(flow, &lines, flow->x + indent);
    put_text(flow, tl_json_get(choice, "after"), flow->size, false, indent);
}

/* Sets the form with its dashed line at the cursor. */
static void put_form(struct tl_flow *flow, const struct tl_json *form)
{
    const struct tl_json *choices = tl_json_get(form, "choices");
    const double left = flow->x;
    const double width = flow->width;
    const double top = flow->y + flow->size;
    double end;

    tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_DASHES,
                                        .x = 18,
                                        .y = flow->y,
                                        .width = flow->layout->sheet->width - 36,
                                        .gray = TL_GRAY_LABEL});
    flow->endless = true;
    flow->gap = 0;
    flow->y = top;
    flow->width = width * ADDRESS_SHARE - GUTTER;
    put_text(flow, tl_json_get(form, "reply_label"), flow->size, true, 0);
    put_address(flow, tl_json_get(form, "reply"));
    flow->y += flow->size * 2;
    put_address(flow, tl_json_get(form, "from"));
    end = flow->y;

    flow->y = top;
    flow->width = width * (1 - ADDRESS_SHARE) - GUTTER;
    flow->x = left + width - flow->width;
    put_text(flow, tl_json_get(form, "heading"), flow->size * 1.12, true, 0);
    put_text(flow, tl_json_get(form, "hint"), flow->size, false, 0);
    TL_EACH_ITEM (choice, choices)
        put_choice(flow, choice);

    flow->y = fmax(flow->y, end);
    flow->x = left;
    flow->width = width;
    flow->endless = false;
}

void tl_flow_tear_off(struct tl_flow *flow, const struct tl_json *form)
{
    struct tl_flow trial = *flow;
    double height;

    put_form(&trial, form);
    height = trial.y - flow->y - BELOW_TEXT;
    flow->gap = flow->size * 0.8;
    tl_flow_need(flow, height);
    if (!tl_flow_fits(flow, height))
        tl_flow_fail(flow, TL_ERR_LIMIT, "has a tear-off that is longer than a page");
    flow->y = tl_flow_bottom(flow) - height;
    put_form(flow, form);
    flow->back = flow->page + 1;
    flow->torn_off = height + flow->size;
}
