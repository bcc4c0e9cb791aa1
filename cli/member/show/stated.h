/* stated.h -- what one leaf says that it did to a case's balances.
 *
 * The account statement, the dossier and the table `posting` all take a leaf's amounts from here.
 * Some leaves move money without saying how much, such as a cancellation, and an entry may take off
 * less than it asks for.  Each reader finds that rest from what it has: the statement from a
 * replay, the dossier from the case's other leaves, and the table from each day's balance.  Pure.
 */
#ifndef TL_SHOW_STATED_H
#define TL_SHOW_STATED_H

#include "tl/entry.h"
#include "tl/json.h"

/* A case's sums are the buckets that it owes (enum tl_bucket), and two that the debtor is owed. */
enum { TL_SUM_UNAPPLIED = TL_BUCKETS, TL_SUM_CREDIT, TL_SUMS };
/* Their keys in JSON: "principal_minor" and so on. */
extern const char *const tl_sum_keys[TL_SUMS];

struct tl_stated {
    int64_t change[TL_SUMS];
    bool lump; /* the leaf has one amount for all buckets, which stands under the principal */
};

/* `type` is the type's name, `rule` a decision's rule, and `body` as tl_show_body gives it.  The
 * caller must know whether an entry had any effect (client/findings.h). */
struct tl_stated tl_stated_by(const char *type, struct tl_bytes rule, const struct tl_json *body);
/* The same for a row of tl_show_leaf. */
struct tl_stated tl_stated_by_row(const struct tl_json *row);

/* All buckets together. */
int64_t tl_sums_owed(const int64_t sum[TL_SUMS]);
/* That, less what the debtor is owed. */
int64_t tl_sums_net(const int64_t sum[TL_SUMS]);

#endif
