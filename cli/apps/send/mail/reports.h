/* reports.h -- bounces (RFC 3464 and the common others) and spam reports (RFC 5965).  Pure. */
#ifndef TL_SEND_MAIL_REPORTS_H
#define TL_SEND_MAIL_REPORTS_H

#include "cause.h"
#include "email.h"
#include "mime.h"

#define TL_REPORT_RECIPIENTS_MAX 20u

struct tl_mail_finding {
    enum tl_inbound_kind kind;
    char address[256]; /* may be empty */
    char detail[TL_MESSAGE_DETAIL];
    char subject[500]; /* of the message that came back; empty if unknown or too long */
};

static inline bool tl_mail_is_failure(enum tl_inbound_kind kind)
{
    return kind == TL_INBOUND_BOUNCE || kind == TL_INBOUND_FAILED || kind == TL_INBOUND_REFUSED;
}

/* tl_mail_finding_fail sets the kind and the detail. */
void tl_mail_finding_fail(struct tl_mail_finding *out, const struct tl_mail_failure *failure);

/* tl_mail_report gives the number of findings, one for each recipient.  0: the message is no
 * report, or one that a person should read. */
size_t tl_mail_report(const struct tl_mime *mime, const struct tl_email_settings *settings,
                      struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX]);
/* tl_mail_is_from_server: a mail system or its postmaster wrote it. */
bool tl_mail_is_from_server(const struct tl_mime *mime);

#endif
