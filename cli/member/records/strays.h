/* strays.h -- labels whose ids are no case: of a denied row, or of a mapping with another salt.
 *
 * An erasure goes by case, so it would leave a person's numbers in them. */
#ifndef TL_RECORDS_STRAYS_H
#define TL_RECORDS_STRAYS_H

#include "client/client.h"
#include "records.h"

enum tl_strays { TL_STRAYS_ALL, TL_STRAYS_OF_ERASED_NUMBERS };

/* tl_strays_drop deletes them, but not those of an import that is running.  Reporting databases
 * lose them with the next tl_books_erase.  Fails as the node or the records do. */
TL_MUST_USE enum tl_status tl_strays_drop(struct tl_records *records, struct tl_client *client,
                                          enum tl_strays which, struct tl_why *why);

#endif
