/* terms.h -- a guest's terms in words, for the host's pages and the guest's. */
#ifndef TL_SERVE_GUEST_TERMS_H
#define TL_SERVE_GUEST_TERMS_H

#include "tl/json.h"

/* The caller's tree for guests/parts/terms.html, or NULL without a row.  It marks each term that
 * differs from `agreed`, which may be NULL. */
struct tl_json *tl_say_terms(const struct tl_json *row, const struct tl_json *agreed);
struct tl_json *tl_say_exact_rate(int64_t basis_points);
/* How an agency remits, as a sentence without its period. */
const char *tl_remit_words(const char *mode);
/* The caller's array for guests/parts/mandate.html.  `action` is where a proposal is accepted. */
struct tl_json *tl_say_mandates(const struct tl_json *result, const char *action);

#endif
