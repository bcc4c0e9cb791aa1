/* online.h -- how a message leads to the portal, or to a page for paying. */
#ifndef TL_WORDING_ONLINE_H
#define TL_WORDING_ONLINE_H

#include "markup.h"

#define TL_PORTAL_LINK_TEXT 128u

/* All are empty without a portal. */
struct tl_portal_ways {
    char link[TL_PORTAL_LINK_TEXT];
    char stop[TL_PORTAL_LINK_TEXT];
    char address[TL_PORTAL_LINK_TEXT]; /* as people type it */
    char code[24];
};
/* Both texts may be NULL.  Without a secret, the links open nothing. */
void tl_portal_ways_make(struct tl_portal_ways *out, const char *portal, const char *secret);

/* Whether blocks have the link, or for a letter its QR code and the code to type. */
bool tl_online_is_in(const struct tl_json *blocks, const struct tl_portal_ways *ways, bool letter);
/* tl_online_insert puts more blocks before a response form, or before the small print at the end.
 */
void tl_online_insert(struct tl_markup *markup, const struct tl_json *more);

/* The member's own link for paying, with the reference in place of {reference}; to free. */
struct tl_json *tl_pay_url(const char *form, const char *reference);

#endif
