/* tl/search.h -- finds customers by number, name, phone number or email address.
 *
 * The member's records hold an index of keyed hashes (ADR 60), so a search reads only its hits from
 * the vault.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_SEARCH_H
#define TL_SEARCH_H

#include "tl/result.h"
#include "tl/workspace.h"

#define TL_SEARCH_TEXT_MAX 200u /* bytes */
#define TL_SEARCH_HITS_MAX 50u

struct tl_search_request {
    /* An account or customer number, a case id, a phone number, an email address, or words of a
     * name in any order.  A word may be cut after its second letter.  Case and accents are ignored.
     */
    const char *text;
    /* For the vault's log.  NULL: it searches numbers only, and gives no name or customer number.
     */
    const char *purpose;
};

/* A row under "hits" for each customer.  One who has no case is found only with a purpose, and has
 * "record" in place of "case".  "more" says that further customers may match.  Unless
 * "complete" is true, the index lacks some people; "waiting" counts them, if that is known. */
extern const struct tl_shape tl_search_shape;
TL_MUST_USE enum tl_status tl_search(struct tl_workspace *ws,
                                     const struct tl_search_request *request, struct tl_sink *sink,
                                     struct tl_why *why);

/* tl_search_catch_up adds up to `limit` people to the index, and drops those whom the member may no
 * longer read.  The vault logs a read for each, with the purpose "search-index".  *more: call it
 * again at once.  The key needs the vault right. */
TL_MUST_USE enum tl_status tl_search_catch_up(struct tl_workspace *ws, size_t limit, bool *more,
                                              struct tl_why *why);

#endif
