/* as_dated.h -- money collected by the payments' own dates. */
#ifndef TL_REPORT_AS_DATED_H
#define TL_REPORT_AS_DATED_H

#include "tl/reports.h"

/* As tl_report, but the report `collected` ignores which months are closed, as the portfolio report
 * does.  A payment that came back then counts against its own day. */
TL_MUST_USE enum tl_status tl_report_as_dated(struct tl_workspace *ws,
                                              const struct tl_report_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

#endif
