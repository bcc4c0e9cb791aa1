/* collected.h -- the report `collected`, which follows the closing of months (ADR 101). */
#ifndef TL_REPORT_COLLECTED_H
#define TL_REPORT_COLLECTED_H

#include "report.h"

/* As tl_report_ask, for the member's own reporting database. */
TL_MUST_USE enum tl_status tl_collected_ask(const struct tl_report_job *job,
                                            struct tl_casebook *book);

#endif
