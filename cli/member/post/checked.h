/* checked.h -- posts a typed entry through the checks of tl/post.h.
 *
 * For operations that build an entry themselves. */
#ifndef TL_POST_CHECKED_H
#define TL_POST_CHECKED_H

#include "client/client.h"

#include "tl/entry.h"
#include "tl/post.h"

struct tl_typed_entry {
    struct tl_entry entry; /* type, case, date, time and reference */
    const void *body;      /* the type's struct; dates that it does not state are TL_DATE_NONE */
    /* A required field that is zero counts as missing, unless it has its tl_entry_bit here. */
    uint64_t given;
    bool not_personal;
    const char *promises;
};

/* tl_post_encode checks the entry and appends its bytes to an empty buffer.  It sends nothing. */
TL_MUST_USE enum tl_status tl_post_encode(struct tl_client *client,
                                          const struct tl_typed_entry *typed, struct tl_buf *out,
                                          struct tl_why *why);
/* The same without the check of the ledger's rules, which needs a node. */
TL_MUST_USE enum tl_status tl_post_encode_offline(const struct tl_typed_entry *typed,
                                                  struct tl_buf *out, struct tl_why *why);
/* tl_post_typed checks and posts it, with the result and verdicts of tl_post. */
TL_MUST_USE enum tl_status tl_post_typed(struct tl_workspace *ws,
                                         const struct tl_typed_entry *typed, struct tl_sink *sink,
                                         struct tl_why *why);

#endif
