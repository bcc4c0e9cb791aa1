/* ses_reports.h -- the notifications that Amazon SES sends as JSON in an email.  Pure. */
#ifndef TL_SEND_MAIL_SES_REPORTS_H
#define TL_SEND_MAIL_SES_REPORTS_H

#include "finding.h"

#define TL_SES_REPORTER "no-reply@sns.amazonaws.com"

/* tl_ses_report is tl_mail_report for the text of an email from TL_SES_REPORTER. */
size_t tl_ses_report(struct tl_bytes body, struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX]);

#endif
