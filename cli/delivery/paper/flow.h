/* flow.h -- the cursor that moves down the pages of a letter.  Private to the layout.
 *
 * A flow is a value: to try a layout, copy the flow, and put the copy back if the
 * result does not fit.  The first failure stays in `status`. */
#ifndef TL_SEND_FLOW_H
#define TL_SEND_FLOW_H

#include "layout.h"

#define TL_GRAY_LABEL 0.3
#define TL_GRAY_RULE  0.72
#define TL_GRAY_SHADE 0.94

struct tl_flow {
    struct tl_layout *layout;
    const struct tl_json *addressee; /* heads every later page, so that sheets are not mixed up */
    const char *language;
    const char *subject; /* what is being set, for messages */
    size_t marks;        /* how many of the layout's are in use */
    size_t page;
    double x, width, y;
    double size;     /* of the body type */
    double gap;      /* owed before the next block */
    bool endless;    /* the page never ends; the caller looks at `y` afterward */
    size_t back;     /* the page behind a tear-off */
    double torn_off; /* the height that it loses with it */
    enum tl_status status;
    struct tl_why *why;
};

void tl_flow_fail(struct tl_flow *flow, enum tl_status status, const char *fault);
void tl_flow_mark(struct tl_flow *flow, struct tl_mark mark);
void tl_flow_rule(struct tl_flow *flow, double thickness, double gray);

/* tl_flow_space picks a spacing: smaller type is also set closer. */
double tl_flow_space(const struct tl_flow *flow, double close, double open);
/* Where text ends on every page. */
double tl_flow_bottom(const struct tl_flow *flow);
bool tl_flow_fits(const struct tl_flow *flow, double height);
void tl_flow_turn(struct tl_flow *flow);
/* tl_flow_need moves past the gap, and to the next page if this one lacks room for `height`. */
void tl_flow_need(struct tl_flow *flow, double height);

/* A text with the distance between its lines. */
struct tl_lines {
    const struct tl_set_text *set;
    double size;
    double leading;
    double height;
    double gray;
};
struct tl_lines tl_flow_set(struct tl_flow *flow, const struct tl_json *text, double size,
                            bool bold, double width);
/* Both put the top of the text at the cursor's height and leave the cursor where it is. */
void tl_flow_put(struct tl_flow *flow, const struct tl_lines *lines, double x);
void tl_flow_put_right(struct tl_flow *flow, const struct tl_lines *lines, double right);
/* tl_flow_run moves the cursor past the text, over as many pages as it takes. */
void tl_flow_run(struct tl_flow *flow, const struct tl_lines *lines, double x);
/* The room that tl_flow_run needs to begin a text on this page. */
double tl_lines_start(const struct tl_lines *lines);

/* The parts of a page, each in a file of its own. */
void tl_flow_head(struct tl_flow *flow, const struct tl_json *page, const struct tl_json *start,
                  const struct tl_brand *brand);
void tl_flow_block(struct tl_flow *flow, const struct tl_json *block);
void tl_flow_table(struct tl_flow *flow, const struct tl_json *block);
void tl_flow_tear_off(struct tl_flow *flow, const struct tl_json *form);

#endif
