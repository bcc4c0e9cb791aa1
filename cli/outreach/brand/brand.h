/* brand.h -- the member's logo and color, in its records.  No personal data.  One thread. */
#ifndef TL_BRAND_STORED_H
#define TL_BRAND_STORED_H

#include "color.h"
#include "logo.h"

#define TL_BRAND_LOGO_ID  "logo@tallystick.invalid" /* its Content-ID in an email */
#define TL_BRAND_LOGO_URL "cid:" TL_BRAND_LOGO_ID

/* Zero: neither is set. */
struct tl_brand {
    bool has_color;
    struct tl_palette palette;
    struct tl_logo logo; /* its own bytes */
};

struct tl_records;
/* Failures of these two stay in records->db. */
struct tl_brand tl_brand_read(struct tl_records *records);
/* A number that changes with the logo or the color, at less cost.  0: neither is set. */
int64_t tl_brand_mark(struct tl_records *records);
void tl_brand_free(struct tl_brand *brand);

/* Each leaves the other as it is.  NULL removes it. */
TL_MUST_USE enum tl_status tl_brand_keep_logo(struct tl_records *records,
                                              const struct tl_logo *logo, struct tl_why *why);
TL_MUST_USE enum tl_status tl_brand_keep_color(struct tl_records *records, const uint32_t *color,
                                               struct tl_why *why);

/* The caller's text of the logo as a data: URL. */
char *tl_brand_logo_url(const struct tl_brand *brand);
/* The caller's copy of an email's HTML for a browser, with the logo in it. */
char *tl_brand_embed(const struct tl_brand *brand, const char *html);

#endif
