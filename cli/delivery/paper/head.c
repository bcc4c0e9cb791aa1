/* The head of a letter: the addresses behind the windows, and the references beside them. */
#include "page.h"
#include "private.h"

#include "brand/brand.h"

#include <math.h>

#define HEAD_TOP  54.0
#define BAR_TOP   24.0 /* above all that a window can show */
#define LOGO_TOP  36.0
#define LOGO_LOW  14.0 /* it fits above the head */
#define LOGO_HIGH 46.0
#define SIDE_SIZE 9.0
#define CLEARANCE 9.0 /* the eighth of an inch that the Postal Service likes around an address */

struct address_rule {
    size_t lines_max;
    double size_max, size_min;
    bool bold_name;
    double clearance;
};
static const struct address_rule sender_rule = {TL_PAGE_SENDER_LINES, 10, 7, true, 0};
/* Sorting machines read type down to 8 points. */
static const struct address_rule recipient_rule = {TL_PAGE_RECIPIENT_LINES, 10, 8, false,
                                                   CLEARANCE};

/* Whether to set the first line in bold.  A collector's return address begins with the street, and
 * its name leads the contact lines instead. */
static bool has_name(const struct tl_json *lines)
{
    const char *first = tl_json_chars(tl_json_at(lines, 0));

    return first != NULL && strpbrk(first, "0123456789@") == NULL;
}

/* Sets an address at one size.  False: it does not fit, or fits only with a line broken. */
static bool try_address(struct tl_flow *flow, const struct tl_json *address,
                        const struct address_rule *rule, struct tl_area area, double size,
                        bool may_break)
{
    size_t first_mark = flow->marks;
    size_t count = 0;
    bool broken = false;
    double spare;

    flow->y = area.y;
    for (size_t i = 0; i < tl_json_count(address) && count <= rule->lines_max; i++) {
        struct tl_lines line =
            tl_flow_set(flow, tl_json_at(address, i), size,
                        rule->bold_name && i == 0 && has_name(address), area.width);

        line.leading = size * 1.15;
        tl_flow_put(flow, &line, area.x);
        flow->y += line.leading * (double)line.set->count;
        count += line.set->count;
        broken = broken || line.set->count > 1;
    }
    spare = area.y + area.height - flow->y;
    for (size_t i = first_mark; i < flow->marks; i++)
        flow->layout->marks[i].y += fmin(rule->clearance, spare / 2);
    return spare >= 0 && count <= rule->lines_max && (may_break || !broken);
}

static void put_window(struct tl_flow *flow, const struct tl_json *address,
                       const struct address_rule *rule, struct tl_area area)
{
    const struct tl_flow before = *flow;
    int steps = (int)((rule->size_max - rule->size_min) * 2);

    /* Smaller type is better than a broken line. */
    for (int may_break = 0; may_break <= 1; may_break++) {
        for (int step = 0; step <= steps; step++) {
            if (try_address(flow, address, rule, area, rule->size_max - step * 0.5, may_break) ||
                flow->status != TL_OK)
                return;
            *flow = before;
        }
    }
    tl_flow_fail(flow, TL_ERR_LIMIT, "does not fit the window of the envelope: shorten it");
}

static void put_return_line(struct tl_flow *flow, const struct tl_json *sender, struct tl_area area)
{
    struct tl_json *joined = tl_json_array();
    struct tl_lines line;

    TL_EACH_ITEM (item, sender) {
        if (tl_json_chars(item)[0] == '\0')
            continue;
        if (tl_json_count(joined) > 0)
            tl_json_add(joined, tl_json_str(" \xc2\xb7 "));
        tl_json_add(joined, tl_json_keep(item));
    }
    line = tl_flow_set(flow, joined, 6.5, false, area.width);
    tl_json_free(joined);
    if (line.height > area.height)
        tl_flow_fail(flow, TL_ERR_LIMIT, "does not fit the window of the envelope: shorten it");
    line.gray = TL_GRAY_LABEL;
    flow->y = area.y + area.height - line.height;
    tl_flow_put(flow, &line, area.x);
}

static void put_windows(struct tl_flow *flow, const struct tl_json *page)
{
    const struct tl_sheet *sheet = flow->layout->sheet;

    flow->subject = "the sender's address";
    put_window(flow, tl_json_get(page, "sender"), &sender_rule, sheet->sender);
    if (sheet->return_line.height > 0)
        put_return_line(flow, tl_json_get(page, "sender"), sheet->return_line);
    flow->subject = "the recipient's address";
    put_window(flow, tl_json_get(page, "recipient"), &recipient_rule, sheet->recipient);
    /* Most printers leave the outer quarter inch blank. */
    for (size_t i = 0; i < 2; i++)
        tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_FILL,
                                            .x = 18,
                                            .y = sheet->folds[i] - 0.25,
                                            .width = 10,
                                            .height = 0.5,
                                            .gray = TL_GRAY_LABEL});
    flow->y = sheet->private_y;
}

static void put_lines(struct tl_flow *flow, const struct tl_json *lines, double size,
                      double name_size)
{
    for (size_t i = 0; i < tl_json_count(lines); i++) {
        bool name = i == 0 && name_size > 0;
        struct tl_lines line =
            tl_flow_set(flow, tl_json_at(lines, i), name ? name_size : size, name, flow->width);

        tl_flow_run(flow, &line, flow->x);
    }
}

static void put_addresses(struct tl_flow *flow, const struct tl_json *page)
{
    flow->y = HEAD_TOP - 3;
    flow->width = flow->layout->sheet->private_x - flow->x - 24;
    flow->subject = "the sender's address";
    put_lines(flow, tl_json_get(page, "sender"), SIDE_SIZE, 13);
    flow->gap = 22;
    flow->subject = "the recipient's address";
    put_lines(flow, tl_json_get(page, "recipient"), 10, 0);
    flow->y += 24;
}

static void put_reference(struct tl_flow *flow, const struct tl_json *reference)
{
    struct tl_lines label =
        tl_flow_set(flow, tl_json_get(reference, "label"), SIDE_SIZE, false, flow->width);
    struct tl_lines value =
        tl_flow_set(flow, tl_json_get(reference, "value"), SIDE_SIZE, false, flow->width);

    label.gray = TL_GRAY_LABEL;
    tl_flow_put(flow, &label, flow->x);
    if (label.set->width + 8 + value.set->width > flow->width)
        flow->y += label.height;
    else
        value.height = fmax(value.height, label.height);
    tl_flow_put_right(flow, &value, flow->x + flow->width);
    flow->y += value.height + 2;
}

/* The logo stands above the side, and takes at most `spare` from it.  Gives what it took. */
static double put_logo(struct tl_flow *flow, const struct tl_logo *logo, size_t first_mark,
                       double spare)
{
    const struct tl_logo_size size = tl_logo_fit(
        logo, (struct tl_logo_size){flow->width, fmin(LOGO_HIGH, LOGO_LOW + fmax(0, spare))});
    const double taken = fmax(0, size.height - LOGO_LOW);

    for (size_t i = first_mark; i < flow->marks; i++)
        flow->layout->marks[i].y += taken;
    tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_PICTURE,
                                        .x = flow->x + flow->width - size.width,
                                        .y = LOGO_TOP,
                                        .width = size.width,
                                        .height = size.height,
                                        .png = &logo->png});
    return taken;
}

/* In a letter the references end level with the address, and move up when there are many.  Its logo
 * gets only the room that is left, so the text begins where it would without one. */
static void put_side(struct tl_flow *flow, const struct tl_json *page, const struct tl_json *start,
                     const struct tl_brand *brand, bool window)
{
    const struct tl_json *contact = tl_page_part(page, start, "contact");
    const struct tl_json *references = tl_page_part(page, start, "references");
    bool named = !has_name(tl_json_get(page, "sender")) && has_name(contact);
    const double end = flow->y - (window ? 44 : 22);
    const size_t first_contact = flow->marks;
    size_t first_mark;
    size_t end_mark;
    double drop;

    flow->x = flow->layout->sheet->private_x;
    flow->width = flow->layout->sheet->right - flow->x;
    flow->y = HEAD_TOP;
    flow->subject = "the contact lines";
    for (size_t i = 0; i < tl_json_count(contact); i++) {
        struct tl_lines line =
            tl_flow_set(flow, tl_json_at(contact, i), SIDE_SIZE, named && i == 0, flow->width);

        tl_flow_put_right(flow, &line, flow->x + flow->width);
        flow->y += line.height;
    }
    flow->y += flow->y > HEAD_TOP ? 16 : 0;
    flow->subject = "a reference line";
    first_mark = flow->marks;
    TL_EACH_ITEM (reference, references)
        put_reference(flow, reference);
    end_mark = flow->marks;
    if (brand != NULL && brand->logo.png.len > 0)
        flow->y += put_logo(flow, &brand->logo, first_contact, window ? end - flow->y : LOGO_HIGH);
    drop = fmax(0, end - flow->y);
    for (size_t i = first_mark; i < end_mark; i++)
        flow->layout->marks[i].y += drop;
    flow->y += drop + 16;
}

void tl_flow_head(struct tl_flow *flow, const struct tl_json *page, const struct tl_json *start,
                  const struct tl_brand *brand)
{
    const struct tl_sheet *sheet = flow->layout->sheet;
    bool window = tl_json_count(tl_json_get(page, "recipient")) > 0;
    double body;

    (void)tl_json_truth(tl_json_get(page, "window"), &window);
    flow->x = sheet->left;
    flow->gap = 0;
    flow->endless = true;
    if (window)
        put_windows(flow, page);
    else
        put_addresses(flow, page);
    body = flow->y;
    put_side(flow, page, start, brand, window);
    if (brand != NULL && brand->has_color)
        tl_flow_mark(flow, (struct tl_mark){.kind = TL_MARK_BAR,
                                            .x = sheet->left,
                                            .y = BAR_TOP,
                                            .width = sheet->right - sheet->left,
                                            .height = 4,
                                            .color = brand->palette.fill});
    flow->endless = false;
    flow->x = sheet->left;
    flow->width = sheet->right - sheet->left;
    flow->y = fmax(flow->y, body);
    flow->gap = 0;
    flow->subject = "the head of the page";
    if (!tl_flow_fits(flow, 0))
        tl_flow_fail(flow, TL_ERR_LIMIT, "is longer than the page: shorten its lines");
    flow->subject = "the text";
}
