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

#include "client/submit.h"
#include "people_texts.h"

/* tl_people_send puts what is new or changed; *put counts the cases.  TL_ERR_NOT_FOUND: some
 * cases were left out for an unreachable member; all others were put. */
TL_MUST_USE enum tl_status tl_people_send(struct tl_people *people, struct tl_client *client,
                                          uint64_t *put, struct tl_why *why);

#endif
