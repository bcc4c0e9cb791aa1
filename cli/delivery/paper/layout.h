/* layout.h -- turns the tree of a page (page.h) into marks on numbered pages.
 *
 * Nothing is drawn until all of a letter has its place, so a letter that cannot be printed leaves
 * no trace in a batch.  One thread. */
#ifndef TL_SEND_LAYOUT_H
#define TL_SEND_LAYOUT_H

#include "canvas.h"
#include "sheet.h"

#define TL_LAYOUT_PAGES_MAX 500u

struct tl_layout {
    const struct tl_sheet *sheet;
    bool duplex;
    const struct tl_brand *brand; /* optional */
    struct tl_fonts *fonts;
    /* The result, until the next tl_layout_page.  Marks are in the order of their pages. */
    struct tl_mark *marks;
    size_t count;
    size_t cap;
    size_t pages; /* with blank backs */
};

void tl_layout_init(struct tl_layout *layout, const struct tl_pdf_style *style);
void tl_layout_fini(struct tl_layout *layout);
/* It fails as tl_pdf_check does. */
TL_MUST_USE enum tl_status tl_layout_page(struct tl_layout *layout, const struct tl_json *page,
                                          struct tl_why *why);

#endif
