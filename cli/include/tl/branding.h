/* tl/branding.h -- the logo and the color on a member's emails, letters and portal.
 *
 * They are in the member's records, and no part of a message's words.  tl/workspace.h has the rules
 * for errors, ownership and threads. */
#ifndef TL_BRANDING_H
#define TL_BRANDING_H

#include "tl/result.h"
#include "tl/workspace.h"

extern const struct tl_shape tl_branding_shape;
TL_MUST_USE enum tl_status tl_branding_show(struct tl_workspace *ws, struct tl_sink *sink,
                                            struct tl_why *why);

/* What it does not name stays as it is. */
struct tl_branding_change {
    const struct tl_bytes *logo; /* a PNG or JPEG file */
    const char *color;           /* such as #1a6b54 */
    bool remove_logo;
    bool remove_color;
};
/* TL_ERR_USAGE: why->field names a wrong value, and nothing has changed. */
TL_MUST_USE enum tl_status tl_branding_set(struct tl_workspace *ws,
                                           const struct tl_branding_change *change,
                                           struct tl_sink *sink, struct tl_why *why);

/* The caller's HTML of a reminder to a made-up customer, for a browser. */
TL_MUST_USE enum tl_status tl_branding_sample(struct tl_workspace *ws, char **out,
                                              struct tl_why *why);

#endif
