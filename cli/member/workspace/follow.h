/* follow.h -- keeps the member's records level with the ledger. */
#ifndef TL_WORKSPACE_FOLLOW_H
#define TL_WORKSPACE_FOLLOW_H

#include "inside.h"

/* How far the records have followed the ledger for one purpose. */
struct tl_followed {
    uint64_t from; /* the first leaf not seen; 0 also if the ledger's history is another now */
    struct tl_history now;
    bool behind; /* the node is, so there is nothing to learn from it */
};
TL_MUST_USE enum tl_status tl_followed_read(struct tl_workspace *ws, const char *what,
                                            struct tl_followed *followed, struct tl_why *why);
/* tl_followed_write notes that all up to followed->now was seen. */
TL_MUST_USE enum tl_status tl_followed_write(struct tl_workspace *ws, const char *what,
                                             const struct tl_followed *followed,
                                             struct tl_why *why);

/* False only if the key is known to lack one of the rights. */
bool tl_workspace_may(struct tl_workspace *ws, uint16_t rights);

/* tl_workspace_learn opens the records, erases the labels of people whose erasure is ordered, and
 * reads from the vault those of cases that came to the member.  It does what the key's rights and
 * the node's release allow. */
TL_MUST_USE enum tl_status tl_workspace_learn(struct tl_workspace *ws, struct tl_why *why);
/* tl_workspace_level is tl_workspace_learn where a node answers; else it only opens the records. */
TL_MUST_USE enum tl_status tl_workspace_level(struct tl_workspace *ws, struct tl_why *why);

/* tl_workspace_review_files removes an agency's closed files whose time is over, and carries out
 * the erasures that waited for that.  Call it after tl_workspace_learn. */
TL_MUST_USE enum tl_status tl_workspace_review_files(struct tl_workspace *ws,
                                                     struct tl_casebook *book, struct tl_why *why);

/* tl_workspace_erase removes the people of these cases, whose erasure is ordered, from the records
 * and every reporting database, down to their free pages and logs.  It fails with the field
 * "unreachable" if one of those is out of reach, unless `give_up`. */
TL_MUST_USE enum tl_status tl_workspace_erase(struct tl_workspace *ws, const struct tl_id *ids,
                                              size_t count, bool give_up, struct tl_why *why);

#endif
