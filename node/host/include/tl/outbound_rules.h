/* tl/outbound_rules.h -- where a member's programs may connect (docs/operate/outbound.md).
 *
 * Ask after the name is resolved and before the socket is opened.  Any thread. */
#ifndef TL_OUTBOUND_RULES_H
#define TL_OUTBOUND_RULES_H

#include "tl/file.h"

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

/* tl_outbound_path gives the file that lies beside a genesis file. */
void tl_outbound_path(char out[TL_PATH_MAX], const char *genesis);
/* tl_outbound_allows reads the file at `path` anew.  Without the file, only link-local addresses
 * are refused.  A faulty file refuses everything.  TL_ERR_DENIED: it is not listed. */
TL_MUST_USE enum tl_status tl_outbound_allows(const char *path, const struct tl_destination *to,
                                              struct tl_why *why);

#endif
