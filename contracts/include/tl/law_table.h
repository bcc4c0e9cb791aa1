/* tl/law_table.h -- the law of a place, apart from policies.
 *
 * A table has the rows of one place, of a country or of a state.  Who may publish
 * policies publishes tables; that alone binds nobody.  Members adopt them together, as
 * many at once as they like, and say whether rows nobody reviewed count:
 *
 *   LAW_PUBLISH table        kept under its hash
 *   LAW_PROPOSE hashes       a quorum approves (LAW_APPROVE), and from the next day on
 *                            they bind every case in those places, open ones too
 *
 * A table takes the place of the one its area had.  Its rows stand beside those of the
 * case's policy (law.h): each is judged, so a state's row can only add to the country's.
 *
 * struct tl_law_table is a plain value, as a policy is.  Pure. */
#ifndef TL_LAW_TABLE_H
#define TL_LAW_TABLE_H

#include "tl/law.h"

#define TL_TABLE_ROWS_MAX 128u
#define TL_LAW_SOURCE_MAX 160u

/* One rule's figures for a span of days, in order of rule, product, from_on. */
struct tl_table_row {
    struct tl_law_row law; /* its area is the table's */
    char product[33];      /* for such debts, instead of rows without; empty: for the rest */
    bool creditors;        /* binds those, too, that collect for themselves */
    char source[TL_LAW_SOURCE_MAX + 1]; /* the statute */
    int32_t opened_on;                  /* when its text was read, TL_DATE_NONE: not stated */
};

struct tl_law_table {
    char area[9];
    char title[129];
    uint32_t version;
    uint32_t rows;
    struct tl_table_row row[TL_TABLE_ROWS_MAX];
};

/* tl_law_table_check: NULL when the table can be used, else what is wrong first, static
 * text; *row is where, UINT32_MAX: in none. */
const char *tl_law_table_check(const struct tl_law_table *table, uint32_t *row);
/* tl_law_table_encode writes the canonical bytes; false: `out` overflowed. */
TL_MUST_USE bool tl_law_table_encode(const struct tl_law_table *table, struct tl_buf *out);
/* tl_law_table_decode reads and checks.  TL_ERR_ENCODING, TL_ERR_RANGE. */
TL_MUST_USE enum tl_status tl_law_table_decode(struct tl_law_table *table, struct tl_bytes bytes);
/* SHA-256("tallystick/law-table/v1\0" ‖ bytes). */
void tl_law_table_hash(struct tl_hash *out, struct tl_bytes bytes);
/* tl_law_change_hash is what a proposal is approved by: the tables, and what is said of
 * rows nobody reviewed. */
void tl_law_change_hash(struct tl_hash *out, const struct tl_body_law_propose *body);

/* ---- what is in force where a debt is ------------------------------------- */

#define TL_LAW_TABLES_MAX 512u /* places that have one */
#define TL_LAW_PLACES_MAX 4u   /* that a place lies in, itself among them */

/* Tables the members adopted, in order of area. */
#define TL_LAW_ADOPTED_FIELDS(FIELD, T)                                                            \
    FIELD(T, STR, area, 8, NULL)                                                                   \
    FIELD(T, HASH, table, 0, NULL)                                                                 \
    FIELD(T, U32, version, UINT32_MAX, NULL)                                                       \
    FIELD(T, I32, since_on, 0, NULL)    /* the area's first day with a table */                    \
    FIELD(T, BOOL, unreviewed, 0, NULL) /* rows nobody reviewed count */
#define TL_LAW_BOOK_FIELDS(FIELD, T)                                                               \
    FIELD(T, LIST, tables, TL_LAW_TABLES_MAX, &tl_law_adopted_record)
TL_DECLARE_RECORD(tl_law_adopted, TL_LAW_ADOPTED_FIELDS)
TL_DECLARE_RECORD(tl_law_book, TL_LAW_BOOK_FIELDS)

struct tl_law_in_force {
    const struct tl_law_table *table;
    int32_t since_on;
    bool unreviewed;
};
/* The tables for one case's place; a policy of a run points there (policy.h). */
struct tl_law_here {
    bool any_spelling; /* products are compared as tl/product.h does; else byte by byte */
    bool dated_kinds;  /* a product's row replaces the general ones only while it is in force */
    bool cities;       /* since rules 15 a state's rows also count for a city in it */
    uint32_t count;
    struct tl_law_in_force at[TL_LAW_PLACES_MAX];
};

/* tl_law_lies_in: "US" has "US" and "US-NY" in it, not "USX"; nothing has every place. */
bool tl_law_lies_in(struct tl_bytes place, const char *area);

#endif
