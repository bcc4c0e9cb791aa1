/* batch_people.h -- the personal data of a batch: sent to the vault, case by case.
 *
 * Later rows win, field by field.  What the vault has already is left alone, so
 * that a second import of a file puts nothing.
 *
 * Data that the ledger names and this member lacks is put again, unless the person is erased.  A
 * new version replaces every member's copy, so the members entitled to the case first get some
 * seconds to deliver theirs, and a case is left out while one of them is unreachable. */
#ifndef TL_BATCH_PEOPLE_H
#define TL_BATCH_PEOPLE_H

#include "client/faults.h"
#include "people_texts.h"

/* tl_people_send puts what is new or changed; *put counts the cases.  TL_ERR_NOT_FOUND: some
 * cases were left out for an unreachable member; all others were put. */
TL_MUST_USE enum tl_status tl_people_send(struct tl_people *people, struct tl_client *client,
                                          uint64_t *put, struct tl_why *why);

/* The same in parts, after tl_people_order.  Begin with `people` and `client`. */
struct tl_people_parts {
    struct tl_people *people;
    struct tl_client *client;
    uint64_t put;
    bool overtaken; /* it has warned that another writer was first */
    struct tl_people_misses {
        size_t overruled; /* the file differs from what the debtor gave */
        size_t refused;
        char reason[TL_FAULT_WHY_BYTES]; /* of the first that was refused */
        bool deferred;
        size_t left_out;
        struct tl_id first_left_out;
    } misses;
};
/* tl_people_send_part sends the cases that begin at these runs, in this order.  After an error, the
 * part may be sent again.  Cases that were refused or left out are no error yet. */
TL_MUST_USE enum tl_status tl_people_send_part(struct tl_people_parts *parts, const uint32_t *first,
                                               size_t count, struct tl_why *why);
/* tl_people_verdict warns and fails for the misses of all parts, as tl_people_send does. */
TL_MUST_USE enum tl_status tl_people_verdict(const struct tl_people_parts *parts,
                                             struct tl_why *why);

#endif
