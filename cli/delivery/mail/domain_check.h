/* domain_check.h -- finds missing and broken SPF, DKIM and DMARC records of the sending domain
 * (RFC 7208, 6376 and 7489).  It cannot tell whether they fit the mail server.  One thread. */
#ifndef TL_SEND_MAIL_DOMAIN_CHECK_H
#define TL_SEND_MAIL_DOMAIN_CHECK_H

#include "email.h"

/* A finding is lowercase text with its remedy, lent for the call. */
struct tl_finding_taker {
    void (*take)(void *host, const char *finding);
    void *host;
};

/* Unless the settings name a resolver, it asks nothing about a reserved name such as example.com,
 * or when email goes to a Maildir or a loopback address. */
enum tl_domain_checked {
    TL_DOMAIN_CHECKED,
    TL_DOMAIN_SKIPPED,
    TL_DOMAIN_UNANSWERED /* the last finding says so */
};
enum tl_domain_checked tl_domain_check(const struct tl_email_settings *settings,
                                       const struct tl_finding_taker *taker);

/* Reads `dkim_selector` and `resolver` from the section `email`.  A failure stays in `fields`. */
void tl_domain_settings_read(struct tl_email_settings *out, struct tl_fields *fields,
                             const struct tl_yaml_node *map);

/* Whether the name is reserved for examples, tests or local use (RFC 2606, 6761 and 6762). */
bool tl_domain_is_reserved(const char *domain);
/* What is wrong with an SPF record, as static text; or NULL. */
const char *tl_spf_flaw(const char *record);

#endif
