/* itemization_columns.h -- the columns that itemize a debt, by their headings (ADR 115).  Pure. */
#ifndef TL_MAPPING_ITEMIZATION_COLUMNS_H
#define TL_MAPPING_ITEMIZATION_COLUMNS_H

#include <stddef.h>

/* The itemization of a validation notice, as a creditor states it. */
enum tl_stated_part {
    TL_STATED_TYPE,
    TL_STATED_DATE,
    TL_STATED_BALANCE,
    TL_STATED_INTEREST,
    TL_STATED_FEES,
    TL_STATED_PAYMENTS,
    TL_STATED_CREDITS,
    TL_STATED_PARTS
};

/* Their names in the vault. */
#define TL_STATED_FIELD_NAMES                                                                      \
    "itemization_type", "itemization_date", "itemization_balance", "itemization_interest",         \
        "itemization_fees", "itemization_payments", "itemization_credits"

struct tl_stated_columns {
    bool any;                   /* the list has a date and a balance */
    const char *type;           /* that their headings give; or NULL */
    size_t of[TL_STATED_PARTS]; /* or SIZE_MAX */
};
struct tl_stated_columns tl_stated_columns_among(size_t count, const char *const *headings);
bool tl_stated_columns_have(const struct tl_stated_columns *columns, size_t column);

#endif
