/* reports.h -- bounces (RFC 3464 and the common others) and spam reports (RFC 5965).  Pure. */
#ifndef TL_SEND_MAIL_REPORTS_H
#define TL_SEND_MAIL_REPORTS_H

#include "email.h"
#include "finding.h"
#include "mime.h"

/* tl_mail_report gives the number of findings, one for each recipient.  0: the message is no
 * report, or one that a person should read. */
size_t tl_mail_report(const struct tl_mime *mime, const struct tl_email_settings *settings,
                      struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX]);
/* tl_mail_is_from_server: a mail system or its postmaster wrote it. */
bool tl_mail_is_from_server(const struct tl_mime *mime);

#endif
