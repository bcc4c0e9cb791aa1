/* date_read.h -- dates in the formats other systems write.
 *
 * Formats are a small strict subset of strftime: %Y %m %d %b (English month
 * names) %y (1970..2069) %H %M %S %z and literal characters; %* skips the rest
 * of the text.  Digits are taken exactly: %m is two digits, %-m one or two.
 * strptime is not used: it depends on the locale and forgives.  Pure. */
#ifndef TL_BASE_DATE_READ_H
#define TL_BASE_DATE_READ_H

#include "tl/entry.h"

/* TL_ERR_ENCODING: not of this format.  TL_ERR_RANGE: no such day. */
TL_MUST_USE enum tl_status tl_date_read(struct tl_bytes text, const char *format, int32_t *days);
/* tl_time_read reads the time of day, by the same formats and %p for AM and PM; a date beside
 * it must be there as the format says, and is passed over.  TL_ERR_RANGE: no such hour. */
struct tl_clock_time {
    int32_t hour;
    int32_t minute;
    int32_t second;
    bool has_offset; /* %z */
    int32_t offset_min;
};
TL_MUST_USE enum tl_status tl_time_read(struct tl_bytes text, const char *format,
                                        struct tl_clock_time *out);

#define TL_DATE_TEXT 11u /* of tl_date_text */

#endif
