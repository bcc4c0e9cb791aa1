/* row_sighted.h -- an import as a route: rows whose payment another route has recorded (ADR 97).
 *
 * A row that is such a payment is skipped, and one that may be goes to the quarantine.  An import
 * writes no sighting for a payment that it posts, so it takes any without one for its own. */
#ifndef TL_ROW_SIGHTED_H
#define TL_ROW_SIGHTED_H

#include "mapping/map.h"
#include "workspace/known_payments.h"

/* Zeroed at first. */
struct tl_row_sighted {
    struct tl_workspace *ws;
    struct tl_paid_parts parts;
    struct tl_paid_part **order; /* those of other routes, by customer and payment */
    size_t count;
    struct tl_known_payment *known; /* for one row */
    bool *taken;                    /* of each in `order`, by a row of this file */
    size_t links;
    bool paid_before; /* some debts came partly paid */
    bool skipped;     /* the last row, as such a payment */
};

/* It reads nothing unless the mapping makes payments and another route has been used. */
TL_MUST_USE enum tl_status tl_row_sighted_open(struct tl_row_sighted *s, struct tl_workspace *ws,
                                               const struct tl_map *map, struct tl_why *why);
/* It may make the row a skipped one.  TL_ERR_REFUSED: it waits for a person, and result->why says
 * why. */
TL_MUST_USE enum tl_status tl_row_sighted_check(struct tl_row_sighted *s,
                                                struct tl_map_result *result);
/* Writes the sightings of the skipped rows. */
TL_MUST_USE enum tl_status tl_row_sighted_keep(const struct tl_row_sighted *s, struct tl_why *why);
void tl_row_sighted_free(struct tl_row_sighted *s);

#endif
