/* links.h -- what a member says of a whole customer: that it is another one, or is on hold.
 *
 * Labels keep the customer number that the creditor's files have.  Links apply where labels are
 * copied to reporting databases, so an import cannot undo one, and removing one restores the
 * number.  The tables hold only keyed hashes and case ids, so an erasure has nothing to remove.
 * Failures stay in records->db, where no status is returned. */
#ifndef TL_RECORDS_LINKS_H
#define TL_RECORDS_LINKS_H

#include "labels.h"

bool tl_links_any(struct tl_records *records);
/* tl_link_of gives the number that a customer is filed under (tl_mem_free), or NULL if it has no
 * link.  A case without a customer number is known by `id`, which may otherwise be NULL. */
char *tl_link_of(struct tl_records *records, struct tl_bytes customer, const struct tl_id *id);
/* The caller gets a row for each customer that is filed under another.  It has one of its cases as
 * "case", and as "other" its number, or without one that case's id. */
struct tl_json;
struct tl_json *tl_links_list(struct tl_records *records);

struct tl_link_change {
    struct tl_bytes customer; /* as for tl_link_of */
    const struct tl_id *id;
    const char *to;            /* NULL removes the link */
    const struct tl_id *cases; /* all cases of both */
    size_t count;
};
TL_MUST_USE enum tl_status tl_link_set(struct tl_records *records,
                                       const struct tl_link_change *link, struct tl_why *why);

/* Holds are bits of enum tl_hold.  The bits above them name the protections that were recorded for
 * all of the customer's debts, and that later ones get too (workspace/carried.c). */
#define TL_CARRIES_CEASE    (1u << 24)
#define TL_CARRIES_ATTORNEY (1u << 25)
#define TL_CARRIES_PAUSE    (1u << 26)
#define TL_CARRIES_HOURS    (1u << 27)
#define TL_CARRIES_REPORTS  (1u << 28) /* the holds that wait for staff to check a report */
#define TL_CARRIES_ANY      (31u << 24)
bool tl_customer_holds_any(struct tl_records *records);
uint32_t tl_customer_holds(struct tl_records *records, const char *customer);
TL_MUST_USE enum tl_status tl_customer_holds_set(struct tl_records *records, const char *customer,
                                                 uint32_t holds, struct tl_why *why);
TL_MUST_USE enum tl_status tl_customer_holds_add(struct tl_records *records, const char *customer,
                                                 uint32_t holds, struct tl_why *why);

#endif
