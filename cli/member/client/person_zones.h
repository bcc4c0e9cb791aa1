/* person_zones.h -- in which time zones somebody may be, by an address and telephone numbers.
 *
 * A collector counts every place the consumer may be in (comment 6(b)(1)(i)-2 of 12 CFR 1006): a
 * state with two zones has both, and a number from elsewhere adds its own.  Only the zones
 * leave the vault. */
#ifndef TL_PERSON_ZONES_H
#define TL_PERSON_ZONES_H

#include "base/address.h"

#include "tl/vault_record.h"

/* tl_person_zones appends the places (tl/zones.h) that a person's fields (tl_vault_text) lead
 * to, each once, as many as ZONES_FOUND takes.  Nothing: they lead nowhere. */
void tl_person_zones(struct tl_list fields, struct tl_buf *out);
/* tl_person_place reads one such field.  `country`: US or CA; NULL where it is not known. */
struct tl_address_region tl_person_place(const struct tl_vault_text *text, const char *country);

#endif
