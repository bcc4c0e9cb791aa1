/* sheet.h -- the measures of a sheet and of its envelope, in points from the top left corner.
 *
 * docs/guides/printing.md gives the envelopes.  The results are static. */
#ifndef TL_SEND_SHEET_H
#define TL_SEND_SHEET_H

#include "pdf.h"

struct tl_area {
    double x, y, width, height;
};

struct tl_sheet {
    double width, height;
    double left, right; /* of the text */
    double folds[2];
    /* A window shows all of its area wherever the folded sheet lies in the envelope. */
    struct tl_area sender, recipient;
    /* For an envelope with one tall window, which shows the sender in small type; or empty. */
    struct tl_area return_line;
    /* No window ever shows what is right of `private_x` or below `private_y`. */
    double private_x, private_y;
};

const struct tl_sheet *tl_sheet(enum tl_paper paper);

#endif
