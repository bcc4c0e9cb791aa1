/* roll.h -- the lines of a roll (tl/customer_roll.h).
 *
 * A roll can have very many, so they are one text with two letters for each byte, in the order
 * TL_ROLL_BY_OVERDUE.  Only the release that wrote it reads it. */
#ifndef TL_ROLL_ROLL_H
#define TL_ROLL_ROLL_H

#include "workspace/payer_figures.h"

#include "tl/customer_roll.h"
#include "tl/hash.h"

struct tl_roll_line {
    struct tl_id id;      /* of the record; of the case if its person is erased */
    struct tl_id case_id; /* its oldest with a balance or credit, if `currency` is not 0 */
    int64_t net_minor;
    int64_t net_owed_minor;
    int64_t credit_left_minor;
    int64_t past_due_minor;
    int64_t disputed_minor;
    int32_t days_past_due;
    int32_t open;
    uint32_t rank; /* in the order of names */
    uint16_t currency;
    uint8_t flags;
};
size_t tl_roll_lines(const struct tl_json *roll);
struct tl_roll_line tl_roll_line_at(const char *lines, size_t at);
struct tl_payer_figures tl_roll_figures(const struct tl_roll_line *line);

/* Of each currency.  Zero it, add each line, and end it, which gives the caller its rows. */
struct tl_roll_totals {
    struct tl_roll_sum {
        struct tl_payer_figures figures;
        int64_t overdue; /* customers */
    } * sum;
    size_t count;
    size_t cap;
};
void tl_roll_total(struct tl_roll_totals *totals, const struct tl_roll_line *line);
struct tl_json *tl_roll_totals_end(struct tl_roll_totals *totals);

#endif
