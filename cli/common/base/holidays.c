/* The list of federal holidays. */
#include "holidays.h"

enum { MONDAY = 0, THURSDAY = 3, LAST = 5 };

const struct tl_holiday tl_federal_holidays[TL_FEDERAL_HOLIDAYS] = {
    {.month = 1, .day = 1},
    {.month = 1, .weekday = MONDAY, .nth = 3},
    {.month = 2, .weekday = MONDAY, .nth = 3},
    {.month = 5, .weekday = MONDAY, .nth = LAST},
    {.month = 6, .day = 19, .since_year = 2021},
    {.month = 7, .day = 4},
    {.month = 9, .weekday = MONDAY, .nth = 1},
    {.month = 10, .weekday = MONDAY, .nth = 2},
    {.month = 11, .day = 11},
    {.month = 11, .weekday = THURSDAY, .nth = 4},
    {.month = 12, .day = 25}};
