/* notation.h -- judges how a file writes dates and amounts: whether the day or the month is first,
 * and whether a point or a comma stands before the decimals.
 *
 * 03/04/2026 and 1.250 have two meanings, but 25/04/2026 or 12.50 in the same file shows which one
 * is meant.  Each value gives a clue, and the clues of one question add up to evidence.  The
 * verdict never guesses.  Where it is open or conflicting, each reader applies its own rule: it
 * asks, takes what the user stated, or refuses the file.  Pure; evidence keeps copies of its
 * examples. */
#ifndef TL_MAPPING_NOTATION_H
#define TL_MAPPING_NOTATION_H

#include "base/date_read.h"

#include "tl/why.h"

enum tl_clue {
    TL_CLUE_UNREADABLE,
    TL_CLUE_NEUTRAL,   /* both readings are the same */
    TL_CLUE_AMBIGUOUS, /* both are possible, and differ */
    /* Only this reading is possible: */
    TL_CLUE_DAY_FIRST,
    TL_CLUE_MONTH_FIRST,
    TL_CLUE_POINT,
    TL_CLUE_COMMA,
    TL_CLUE_CONFLICT /* only as a verdict: the values prove both readings */
};

enum tl_clue tl_date_clue(struct tl_date_readings readings);

struct tl_amount_readings {
    enum tl_clue clue;
    /* With four decimals.  0 if that reading is impossible, too large or too fine. */
    int64_t by_point;
    int64_t by_comma;
};
struct tl_amount_readings tl_amount_readings_of(struct tl_bytes text);
enum tl_clue tl_amount_clue(struct tl_bytes text);

/* How many values gave one clue, and the first of them. */
struct tl_clue_count {
    size_t count;
    size_t line;
    char text[25];
};

/* The evidence of dates or of amounts, never of both.  Zero at first. */
struct tl_notation {
    struct tl_clue_count of[TL_CLUE_CONFLICT]; /* unreadable and neutral values are not counted */
};

void tl_notation_add(struct tl_notation *notation, enum tl_clue clue, struct tl_bytes text,
                     size_t line);

/* The reading that the values prove, or TL_CLUE_CONFLICT.  Without a proof it is TL_CLUE_AMBIGUOUS
 * if the reading matters to some value, and else TL_CLUE_NEUTRAL. */
enum tl_clue tl_notation_verdict(const struct tl_notation *notation);
/* Whether the verdict is one reading or a conflict. */
bool tl_notation_has_proof(const struct tl_notation *notation);

/* For a reader that rejects single rows, and reads the others in `order` (TL_CLUE_DAY_FIRST or
 * TL_CLUE_MONTH_FIRST).  TL_ERR_ENCODING: one date proves the other order, so an ambiguous one may
 * be misread.  `why` names both. */
TL_MUST_USE enum tl_status tl_notation_check_order(const struct tl_notation *notation,
                                                   enum tl_clue order, struct tl_why *why);

#endif
