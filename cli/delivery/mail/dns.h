/* dns.h -- looks up TXT records, by libresolv.  It keeps no state, and blocks for a few seconds at
 * most for each of the system's servers. */
#ifndef TL_SEND_MAIL_DNS_H
#define TL_SEND_MAIL_DNS_H

#include "tl/json.h"

/* Whether the text is an IPv4 address, with or without :PORT. */
bool tl_dns_is_resolver(const char *text);
/* tl_dns_texts gives the caller's array of a name's records, which is empty if there is none. NULL:
 * the resolver gave no usable answer, so nothing is known.  `resolver` is NULL for the system's. */
struct tl_json *tl_dns_texts(const char *resolver, const char *name);
/* The same of an answer's bytes.  What is not printable ASCII in a record becomes a '?'. */
struct tl_json *tl_dns_answer_texts(struct tl_bytes answer);

#endif
