/* aged.h -- balances in bands of days past due, as columns of a result. */
#ifndef TL_REPORT_AGED_H
#define TL_REPORT_AGED_H

#include "reporting/receivables.h"

#include "tl/reports.h"

/* The columns of the default bands.  They go in a static shape, for tl_aged_shape to replace.
 * They have one rank, so a narrow table hides none of them. */
#define TL_AGED_COLUMNS                                                                            \
    TL_COLUMN("current_minor", "current", MONEY, .rank = 3),                                       \
        TL_COLUMN("days_1_30_minor", "1-30", MONEY, .rank = 3),                                    \
        TL_COLUMN("days_31_60_minor", "31-60", MONEY, .rank = 3),                                  \
        TL_COLUMN("days_61_90_minor", "61-90", MONEY, .rank = 3),                                  \
        TL_COLUMN("over_90_minor", "over 90", MONEY, .rank = 3),                                   \
        TL_COLUMN("credit_minor", "credits", MONEY, .rank = 3),                                    \
        TL_COLUMN("net_minor", "net", MONEY, .rank = 3)

/* It points into itself. */
struct tl_aged_shape {
    struct tl_shape shape;
    struct tl_bands bands;
    struct tl_column column[TL_BANDS_MAX + 20u];
    char key[TL_BANDS_MAX + 1u][40];
    char title[TL_BANDS_MAX + 1u][24];
};
/* tl_aged_shape copies a shape, with these bands in that section.  TL_ERR_USAGE: bad bands. */
TL_MUST_USE enum tl_status tl_aged_shape(struct tl_aged_shape *out, const struct tl_shape *shape,
                                         size_t section, const struct tl_bands *bands,
                                         struct tl_why *why);

struct tl_aged {
    int64_t current_minor;
    int64_t late_minor[TL_BANDS_MAX + 1u];
    int64_t credit_minor; /* below zero, so that a row adds up to the net */
    int64_t net_minor;
};
void tl_aged_add(struct tl_aged *aged, const struct tl_bands *bands,
                 const struct tl_receivable *item);
void tl_aged_set(struct tl_json *row, const struct tl_aged_shape *shape,
                 const struct tl_aged *aged);
/* A new row with number (or else the id), case, opened_on, due_on and days_past_due. */
struct tl_json *tl_aged_item(const struct tl_receivable *item);

#endif
