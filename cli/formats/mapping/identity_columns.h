/* identity_columns.h -- the columns by which a credit bureau knows a consumer.
 *
 * Only a heading tells them, and only one that is about the debtor: "Spouse SSN" is not.  Pure. */
#ifndef TL_IDENTITY_COLUMNS_H
#define TL_IDENTITY_COLUMNS_H

#include "name_columns.h"

enum tl_identity_part {
    TL_IDENTITY_FIRST_NAME,
    TL_IDENTITY_MIDDLE_NAME,
    TL_IDENTITY_SURNAME,
    TL_IDENTITY_BORN,
    TL_IDENTITY_SSN,
    TL_IDENTITY_PARTS
};
/* The vault's field for each part. */
extern const char *const tl_identity_fields[TL_IDENTITY_PARTS];

struct tl_identity_columns {
    size_t of[TL_IDENTITY_PARTS]; /* or TL_NAME_NO_COLUMN */
};

/* A heading is "" for a column that cannot be used.  Where two columns could have a part,
 * neither has it. */
struct tl_identity_columns tl_identity_columns_find(const struct tl_name_columns *name,
                                                    size_t count, const char *const *headings);
bool tl_identity_columns_have(const struct tl_identity_columns *columns, size_t column);

#endif
