/* logo.h -- turns a picture as people have it into the logo that messages carry.  Any thread. */
#ifndef TL_BRAND_LOGO_H
#define TL_BRAND_LOGO_H

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_LOGO_FILE_MB 10u
#define TL_LOGO_WIDTH   600u /* pixels, at most */
#define TL_LOGO_HEIGHT  180u

struct tl_logo {
    struct tl_bytes png; /* empty: there is none */
    uint32_t width, height;
};

/* The result is small and opaque, and has neither margins nor the file's notes, such as where a
 * photo was taken.  The caller frees its bytes.  TL_ERR_USAGE names the field "logo". */
TL_MUST_USE enum tl_status tl_logo_make(struct tl_logo *out, struct tl_bytes file,
                                        struct tl_why *why);

struct tl_logo_size {
    double width, height;
};
/* The largest size of the logo's shape that fits the room. */
struct tl_logo_size tl_logo_fit(const struct tl_logo *logo, struct tl_logo_size room);

#endif
