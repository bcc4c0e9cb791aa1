/* map_date.h -- the date that a row gives for a value of a mapping.  Pure. */
#ifndef TL_MAPPING_MAP_DATE_H
#define TL_MAPPING_MAP_DATE_H

#include "map.h"

/* tl_map_date reads the date of a mapping's value; "none" is no date.  What a row
 * says is read by `form`, the declared one or what its whole column has (map_column.h), and no
 * other: 2013-05-06 may be the fifth of June.  A constant of the mapping may be written like every
 * date in it, 2013-12-31.  Then the value's days are added.  *reason says why not. */
TL_MUST_USE enum tl_status tl_map_date(const struct tl_map_value *value, const char *form,
                                       struct tl_bytes text, bool constant, int32_t *days,
                                       const char **reason);

#endif
