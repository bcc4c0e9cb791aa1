/* opened.h -- the debts that a file opens, in whichever row.
 *
 * Most lists never ask, so the debts are only appended, and put in order for the first question.
 * Begin with a zeroed struct.  One thread. */
#ifndef TL_IMPORT_OPENED_H
#define TL_IMPORT_OPENED_H

#include "mapping/map.h"

struct tl_opened_debt {
    struct tl_id case_id;
    uint32_t order;
    uint16_t currency;
    uint16_t sign; /* the foreign currency that stands beside its amount; or 0 */
};

struct tl_opened {
    struct tl_opened_debt *debt;
    size_t count;
    size_t cap;
    bool ordered;
    bool any_sign;
};

/* The currency of the debt that the row opens, or 0. */
uint32_t tl_opened_in(const struct tl_map_result *row);
/* tl_opened_look takes each row of the first look. */
void tl_opened_look(struct tl_opened *opened, const struct tl_map_result *row);
/* tl_opened_find lends what the case's first agreement says; NULL: the file has none. */
const struct tl_opened_debt *tl_opened_find(struct tl_opened *opened, const struct tl_id *id);
void tl_opened_free(struct tl_opened *opened);

#endif
