/* cause.h -- why a mail server did not deliver, from its answer or its bounce (RFC 3463).  Pure. */
#ifndef TL_SEND_MAIL_CAUSE_H
#define TL_SEND_MAIL_CAUSE_H

#include "tl/bytes.h"

enum tl_mail_cause {
    TL_CAUSE_UNKNOWN,
    TL_CAUSE_NO_ADDRESS, /* no such user or domain, or the address has moved or is closed */
    TL_CAUSE_FULL,
    TL_CAUSE_POLICY, /* the recipient's own filter or rule */
    TL_CAUSE_SENDER, /* a fault of ours, which other recipients will meet too: see `fault` */
    TL_CAUSE_PASSING /* the recipient's server is busy, broken or out of reach */
};

enum tl_mail_fault {
    TL_MAIL_FAULT_NONE,
    TL_MAIL_FAULT_SENDER,  /* our address or its domain is unknown or not verified */
    TL_MAIL_FAULT_SEND_AS, /* the login may not send from our address */
    TL_MAIL_FAULT_LOGIN,   /* the server wants a login or TLS, or does not relay for us */
    TL_MAIL_FAULT_SPF,
    TL_MAIL_FAULT_DKIM,
    TL_MAIL_FAULT_DMARC,     /* also where both SPF and DKIM are missed */
    TL_MAIL_FAULT_BLOCKLIST, /* our server or domain is listed, or has a bad reputation */
    TL_MAIL_FAULT_HOST_NAME, /* our server's reverse DNS or greeting */
    TL_MAIL_FAULT_LIMIT,     /* we sent more than our provider allows */
    TL_MAIL_FAULT_SUSPENDED  /* our provider has barred the account from sending */
};

struct tl_mail_failure {
    enum tl_mail_cause cause;
    enum tl_mail_fault fault; /* NONE unless the cause is SENDER */
    char status[10];          /* such as 5.1.1; may be empty */
    const char *words;        /* the cause or fault, as static text */
};

/* Both judge the codes and words in the first 4 KiB of a text, and never call an address dead on a
 * temporary code.  tl_mail_failure_of is for an answer of our own server. tl_mail_bounce_failure_of
 * is for a bounce, where "relay access denied" or "access denied" is the recipient's matter. */
struct tl_mail_failure tl_mail_failure_of(struct tl_bytes answer);
struct tl_mail_failure tl_mail_bounce_failure_of(struct tl_bytes text);
/* tl_mail_has_code: the line holds the reply code or the status of a failure. */
bool tl_mail_has_code(struct tl_bytes line);
/* tl_mail_fault_in gives the fault whose `words` are in the detail of an event or a hand-off. */
enum tl_mail_fault tl_mail_fault_in(const char *detail);

#endif
