/* own_data.h -- what a debtor gave on the portal, which no imported file replaces.
 *
 * Beside such a value the vault has a field with the day, such as email_from_debtor.  The mark of
 * `street` covers the whole postal address.  A joint debtor's fields have their usual prefix. Staff
 * can still store another value themselves, and an empty mark ends the protection. */
#ifndef TL_IMPORT_OWN_DATA_H
#define TL_IMPORT_OWN_DATA_H

#include "tl/vault_record.h"

#define TL_OWN_MARK "_from_debtor"

/* One of the `stored` fields is such a mark. */
bool tl_own_data_any(const struct tl_vault_text *stored, size_t count);
/* The field is such a mark, or one of the `stored` fields (tl_personal_field) marks it.  Pure. */
bool tl_own_data_has(struct tl_list stored, struct tl_bytes field);

#endif
