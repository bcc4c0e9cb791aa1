/* The one table of date formats. */
#include "date_formats.h"

const struct tl_date_format tl_date_formats[TL_DATE_FORMATS] = {
    {"%-d/%-m/%Y", TL_DATE_DAY_FIRST, false, false},
    {"%-m/%-d/%Y", TL_DATE_MONTH_FIRST, false, false},
    {"%-d-%-m-%Y", TL_DATE_DAY_FIRST, false, false},
    {"%-m-%-d-%Y", TL_DATE_MONTH_FIRST, false, false},
    {"%-d.%-m.%Y", TL_DATE_DAY_FIRST, false, false},
    {"%-m.%-d.%Y", TL_DATE_MONTH_FIRST, true, false},
    {"%Y-%-m-%-d", TL_DATE_ANY_ORDER, false, false},
    {"%Y/%-m/%-d", TL_DATE_ANY_ORDER, false, false},
    {"%Y.%-m.%-d", TL_DATE_ANY_ORDER, false, false},
    {"%Y%m%d", TL_DATE_ANY_ORDER, false, false},
    {"%-d %b %Y", TL_DATE_ANY_ORDER, false, true},
    {"%-d-%b-%Y", TL_DATE_ANY_ORDER, false, true},
    {"%-d-%b-%y", TL_DATE_DAY_FIRST, true, true},
    {"%b %-d, %Y", TL_DATE_ANY_ORDER, false, true},
    {"%b %-d %Y", TL_DATE_ANY_ORDER, false, true},
    {"%-d %b %y", TL_DATE_DAY_FIRST, true, true},
    {"%-d/%-m/%y", TL_DATE_DAY_FIRST, true, false},
    {"%-m/%-d/%y", TL_DATE_MONTH_FIRST, true, false},
    {"%-d.%-m.%y", TL_DATE_DAY_FIRST, true, false},
};
