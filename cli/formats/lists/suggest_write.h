/* suggest_write.h -- the mapping for a list that was looked at, with what is to be filled in. */
#ifndef TL_SUGGEST_WRITE_H
#define TL_SUGGEST_WRITE_H

#include "suggest.h"

#include "mapping/itemization_columns.h"

#include <stdio.h>

/* One more field of the vault.  Neighbors of one name are its columns, to be joined. */
struct tl_suggest_field {
    const char *name;
    size_t column;
    const char *word; /* stored in place of any value that the column has; or NULL */
};

#define TL_SUGGEST_FIELDS_MAX (TL_STATED_PARTS + TL_CSV_FIELDS_MAX + 1u)

/* What the person said. */
struct tl_suggest_told {
    const char *file;                   /* that was looked at */
    const char *sheet;                  /* that was named, or NULL */
    const char *policy;                 /* or NULL */
    const struct tl_currency *currency; /* or NULL */
    uint32_t decimals;                  /* of amounts whose currency is not known */
    char salt[256];                     /* of the mapping for the invoices; or empty */
    char source[256];                   /* likewise */
    bool needs_state;                   /* with a column for it, a row without one is rejected */
    struct tl_suggest_field field[TL_SUGGEST_FIELDS_MAX]; /* tl_suggest_fields */
    size_t fields;
    const char *find; /* what their numbers look like, as in a mapping; empty: not known */
};

struct tl_stated_columns tl_suggest_itemization(const struct tl_suggest *suggest);
/* Finds the columns of a consumer debt's facts and itemization, and a second street line.  An
 * itemization date is no invoice date, so that role can change. */
void tl_suggest_fields(struct tl_suggest *suggest, struct tl_suggest_told *told);

/* tl_suggest_write writes the mapping and gives how many lines are to be filled in. */
size_t tl_suggest_write(const struct tl_suggest *suggest, const struct tl_suggest_told *told,
                        FILE *to);

#endif
