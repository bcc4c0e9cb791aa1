/* date_formats.h -- the date formats that a reader tries when a file does not state its own. */
#ifndef TL_DATE_FORMATS_H
#define TL_DATE_FORMATS_H

enum tl_date_order { TL_DATE_ANY_ORDER, TL_DATE_DAY_FIRST, TL_DATE_MONTH_FIRST };

struct tl_date_format {
    const char *format; /* for tl_date_read */
    enum tl_date_order order;
    bool needs_order; /* rare, or with a two-digit year: safe only if the order is known */
    bool month_name;
};

#define TL_DATE_FORMATS 19u
extern const struct tl_date_format tl_date_formats[TL_DATE_FORMATS];

#endif
