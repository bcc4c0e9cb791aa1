/* first_party.h -- of linked customers, the one whose name and address count (records/links.h). */
#ifndef TL_PEOPLE_FIRST_PARTY_H
#define TL_PEOPLE_FIRST_PARTY_H

#include "records/records.h"
#include "reporting/casebook.h"

#include "tl/entry.h"

/* Whether only a link puts the case under this customer number.  Failures stay in records->db. */
bool tl_is_linked(struct tl_records *records, const struct tl_id *id, const char *customer);
/* tl_first_party finds the newest case, open if possible, that has this customer number itself,
 * and the owner of the `linked` case. */
bool tl_first_party(struct tl_records *records, struct tl_casebook *book, const char *customer,
                    const struct tl_id *linked, struct tl_id *out);

#endif
