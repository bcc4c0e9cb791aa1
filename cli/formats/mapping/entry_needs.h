/* entry_needs.h -- fields without which an entry says nothing.
 *
 * The record tables take a zero everywhere, so a payment without an amount would stand on
 * the ledger for ever.  Whoever writes an entry, by a mapping or by hand, is asked first. */
#ifndef TL_ENTRY_NEEDS_H
#define TL_ENTRY_NEEDS_H

#include "tl/entry.h"

/* tl_entry_lacks names the first field that is needed and not given; NULL: none.  `given`
 * has a bit for each field of the body, in the order of its record. */
const char *tl_entry_lacks(const struct tl_type_info *type, uint64_t given);
/* The bit of a field. */
uint64_t tl_entry_bit(const struct tl_type_info *type, const struct tl_field *field);

#endif
