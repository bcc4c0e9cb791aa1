/* Moves down the pages and places lines of text. */
#include "private.h"

#include "base/mem.h"

#include <math.h>

#define MARGIN_BOTTOM 50.0
#define LATER_HEAD    44.0
#define LATER_TOP     76.0

void tl_flow_fail(struct tl_flow *flow, enum tl_status status, const char *fault)
{
    if (flow->status == TL_OK)
        flow->status = tl_why_set(flow->why, status, "%s %s", flow->subject, fault);
}

void tl_flow_mark(struct tl_flow *flow, struct tl_mark mark)
{
    struct tl_layout *layout = flow->layout;

    mark.page = flow->page;
    TL_APPEND(layout->marks, flow->marks, layout->cap, mark);
}

void tl_flow_rule(struct tl_flow *flow, double thickness, double gray)
{
    tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_FILL,
                                        .x = flow->x,
                                        .y = flow->y - thickness / 2,
                                        .width = flow->width,
                                        .height = thickness,
                                        .gray = gray});
}

double tl_flow_space(const struct tl_flow *flow, double close, double open)
{
    /* Close up to 9 points, and open from 10.5. */
    return close + (open - close) * fmin(1, fmax(0, (flow->size - 9) / 1.5));
}

double tl_flow_bottom(const struct tl_flow *flow)
{
    return flow->layout->sheet->height - MARGIN_BOTTOM -
           (flow->page == flow->back ? flow->torn_off : 0);
}

bool tl_flow_fits(const struct tl_flow *flow, double height)
{
    return flow->endless || flow->y + flow->gap + height <= tl_flow_bottom(flow);
}

static void tl_flow_turn(struct tl_flow *flow)
{
    const struct tl_sheet *sheet = flow->layout->sheet;
    struct tl_lines name = tl_flow_set(flow, flow->addressee, 8, false, sheet->right - sheet->left);

    if (++flow->page >= TL_LAYOUT_PAGES_MAX)
        tl_flow_fail(flow, TL_ERR_LIMIT, "takes more than 500 pages");
    name.gray = TL_GRAY_LABEL;
    flow->y = LATER_HEAD;
    tl_flow_put(flow, &name, sheet->left);
    flow->y = LATER_TOP + name.height - (name.set->count > 0 ? name.leading : 0);
    flow->gap = 0;
}

void tl_flow_need(struct tl_flow *flow, double height)
{
    if (!tl_flow_fits(flow, height))
        tl_flow_turn(flow);
    flow->y += flow->gap;
    flow->gap = 0;
}

struct tl_lines tl_flow_set(struct tl_flow *flow, const struct tl_json *text, double size,
                            bool bold, double width)
{
    /* After a failure nothing more is set, so a huge page is refused quickly. */
    const struct tl_set_text *set =
        tl_fonts_set(flow->layout->fonts, flow->status == TL_OK ? text : NULL,
                     (struct tl_type){size, bold, width, flow->language});
    double leading = size * tl_flow_space(flow, 1.18, 1.3);

    if (set->unprintable)
        tl_flow_fail(flow, TL_ERR_ENCODING,
                     "has a character that no installed font can print: correct it, or install a "
                     "font for its script");
    return (struct tl_lines){set, size, leading, leading * (double)set->count, 0};
}

static void put_line(struct tl_flow *flow, const struct tl_lines *lines, size_t index, double x,
                     double top)
{
    /* Liberation Sans rises 0.905 of its size above the baseline and falls 0.212 below it. */
    double baseline = top + lines->leading / 2 + lines->size * (0.905 - 0.212) / 2;

    tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_TEXT,
                                        .x = x,
                                        .y = baseline,
                                        .gray = lines->gray,
                                        .glyphs = lines->set->lines[index].glyphs});
}

void tl_flow_put(struct tl_flow *flow, const struct tl_lines *lines, double x)
{
    for (size_t i = 0; i < lines->set->count; i++)
        put_line(flow, lines, i, x, flow->y + lines->leading * (double)i);
}

void tl_flow_put_right(struct tl_flow *flow, const struct tl_lines *lines, double right)
{
    for (size_t i = 0; i < lines->set->count; i++)
        put_line(flow, lines, i, right - lines->set->lines[i].width,
                 flow->y + lines->leading * (double)i);
}

double tl_lines_start(const struct tl_lines *lines)
{
    return lines->set->count <= 3 ? lines->height : 2 * lines->leading;
}

void tl_flow_run(struct tl_flow *flow, const struct tl_lines *lines, double x)
{
    size_t count = lines->set->count;

    /* No line of a paragraph stands alone at the foot or the head of a page. */
    for (size_t i = 0; i < count; i++) {
        if (i == 0)
            tl_flow_need(flow, tl_lines_start(lines));
        else if (i + 1 < count)
            tl_flow_need(flow, lines->leading * (i + 2 == count ? 2 : 1));
        put_line(flow, lines, i, x, flow->y);
        flow->y += lines->leading;
    }
}
