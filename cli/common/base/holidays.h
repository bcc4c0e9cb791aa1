/* holidays.h -- the federal holidays of the United States, 5 USC 6103(a).
 *
 * Callers choose which days they observe.  Federal offices close on the Friday before a Saturday
 * holiday and on the Monday after a Sunday holiday; the Federal Reserve only on the Monday.  A
 * policy has its own list, which the contract uses. */
#ifndef TL_BASE_HOLIDAYS_H
#define TL_BASE_HOLIDAYS_H

#include "tl/reg_f.h"

#define TL_FEDERAL_HOLIDAYS 11u
extern const struct tl_holiday tl_federal_holidays[TL_FEDERAL_HOLIDAYS];

#endif
