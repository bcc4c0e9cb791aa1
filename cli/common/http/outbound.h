/* outbound.h -- which servers the member's programs may connect to (docs/operate/outbound.md).
 *
 * Every adapter in this folder asks before it opens a socket, and so after the name is resolved.
 * Any thread. */
#ifndef TL_HTTP_OUTBOUND_H
#define TL_HTTP_OUTBOUND_H

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_OUTBOUND_FILE "outbound.yaml" /* beside the genesis file */

struct tl_destination {
    const char *name;    /* as the URL has it */
    uint8_t address[16]; /* IPv4 in its IPv6 form */
    uint16_t port;
};

enum tl_outbound_verdict { TL_OUTBOUND_ALLOWED, TL_OUTBOUND_OTHER, TL_OUTBOUND_MALFORMED };
/* Pure.  A rule is NAME, *.NAME, ADDRESS or ADDRESS/BITS, with an optional :PORT; an IPv6 address
 * is in brackets.  A name never allows a link-local address, where clouds keep a machine's secrets.
 */
enum tl_outbound_verdict tl_outbound_judge(const char *rule, const struct tl_destination *to);

/* Call it before other threads start.  The file is read for each connection. */
void tl_outbound_use(const char *genesis);
/* Without the file, only link-local addresses are refused.  A faulty file refuses everything.
 * TL_ERR_DENIED: it is not listed. */
TL_MUST_USE enum tl_status tl_outbound_check(const struct tl_destination *to, struct tl_why *why);

#endif
