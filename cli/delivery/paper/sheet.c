/* Where the windows of an envelope fall on the sheet. */
#include "private.h"

#define MM (72 / 25.4)

/* A #10 envelope is 684 by 297 points.  Its window is 324 by 81, 63 from the left and 36 from the
 * bottom.  The first fold is at 279 and not at a third, which leaves the sheet 18 points of play up
 * and down instead of 33.  It has 72 sideways.  So the window always shows x 63 to 315 and y 180 to
 * 243, and never more than x 387 and y 261.  An upper window of 252 by 63, 180 from the bottom,
 * always shows x 63 to 243 and y 54 to 99. */
static const struct tl_sheet letter = {
    .width = 612,
    .height = 792,
    .left = 72,
    .right = 558,
    .folds = {279, 558},
    .sender = {72, 54, 170, 45},
    .recipient = {72, 180, 240, 63},
    .private_x = 396,
    .private_y = 270,
};

/* DIN 5008, form B.  A DL envelope is 220 by 110 mm.  Its window is 90 by 45, 20 from the left and
 * 15 from the bottom.  It always shows x 20 to 100 and y 50 to 90, and never more than x 110 and
 * y 95, or y 99 in the slightly larger C6/5 envelope. */
static const struct tl_sheet a4 = {
    .width = 210 * MM,
    .height = 297 * MM,
    .left = 23 * MM,
    .right = 193 * MM,
    .folds = {105 * MM, 210 * MM},
    .sender = {23 * MM, 54, 95 * MM, 62},
    .recipient = {23 * MM, 60 * MM, 76 * MM, 29 * MM},
    .return_line = {23 * MM, 51 * MM, 76 * MM, 9 * MM},
    .private_x = 132 * MM,
    .private_y = 101 * MM,
};

const struct tl_sheet *tl_sheet(enum tl_paper paper)
{
    return paper == TL_PAPER_A4 ? &a4 : &letter;
}
