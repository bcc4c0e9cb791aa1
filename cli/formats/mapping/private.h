/* private.h -- what only the files of formats/mapping share. */
#ifndef TL_FORMATS_MAPPING_PRIVATE_H
#define TL_FORMATS_MAPPING_PRIVATE_H

#include "map.h"

#include "tl/bytes.h"
#include "tl/why.h"
#include "tl/yaml.h"

/* ---- case_find.c ----
 * The number of an invoice in what somebody wrote, if there is one and no other.
 *
 * Banks give the payer's text: "Rechnung RE-26-1155 vom 9.11.".  A pattern says what the
 * numbers look like, with # for each digit: RE-26-####.  Pure. */

/* tl_case_find gives how many different numbers the text has (2: or more).  The first is put
 * into `out` as the pattern writes it: letter case does not matter, nor which of blank, hyphen,
 * slash and point parts its pieces.  A number that may be another one in short form counts too:
 * the next in a list ("INV-1001, 1002", "INV-1001/02"), or a close one anywhere. */
uint32_t tl_case_find(struct tl_bytes text, struct tl_bytes pattern, struct tl_buf *out,
                      struct tl_bytes *found);

/* map_date.c: the date that a row gives for a value of a mapping.  Pure. */

/* tl_map_date reads the date of a mapping's value; "none" is no date.  What a row
 * says is read by `form`, the declared one or what its whole column has (map_column.h), and no
 * other: 2013-05-06 may be the fifth of June.  A constant of the mapping may be written like every
 * date in it, 2013-12-31.  Then the value's days are added.  *reason says why not. */
TL_MUST_USE enum tl_status tl_map_date(const struct tl_map_value *value, const char *form,
                                       struct tl_bytes text, bool constant, int32_t *days,
                                       const char **reason);

/* ---- map_text.c ----
 * The text that a mapping's value has in one row (private to map_row.c and map_text.c). */

/* What one row is read with. */
struct work {
    const struct tl_map *map;
    const struct tl_csv_row *row;
    struct tl_map_result *result;
    struct tl_id case_id;
    struct tl_bytes salt;
    bool constant;           /* the last text stands in the mapping, not in the row */
    bool number;             /* it is to be read as one */
    int64_t principal_minor; /* of the agreement the row made */
    int32_t opened_on;
    struct tl_opening opening;             /* of that agreement */
    bool may_take_over;                    /* the row's event has no other entry */
    const struct tl_map_value *odd_amount; /* of this entry: below zero or too large */
};

/* Notes the reason and the value's column in the row's result, and gives `status`. */
enum tl_status tl_map_refuse(struct work *w, const struct tl_map_value *value,
                             enum tl_status status, const char *reason, struct tl_bytes text);
/* The text of a value: columns filled in, empty and words applied. */
enum tl_status tl_map_text(struct work *w, const struct tl_map_value *value, struct tl_bytes *out);

/* ---- map_field.c ----
 * The fields and conditions of a mapping, read from one row (private to map_row.c).  On an error,
 * the row's result has the reason. */

enum tl_status tl_map_day(struct work *w, const struct tl_map_value *value, int32_t *out);
/* Refuses a text that looks personal, since it would stay on the ledger in clear. */
enum tl_status tl_map_lint(struct work *w, const struct tl_map_value *value, struct tl_bytes text);
/* Keeps a text for the vault. */
enum tl_status tl_map_keep_text(struct work *w, const struct tl_map_value *value,
                                struct tl_bytes name);
enum tl_status tl_map_set_field(struct work *w, const struct tl_map_field *f, uint8_t *body);
enum tl_status tl_map_when_holds(struct work *w, const struct tl_map_when *when, bool *holds);

/* number_hide.c: takes an account number out of a text that goes onto the ledger. */

/* Gives `text` with # wherever `number` stands in it as a word of its own, in any letter case.
 * References on ledgers were made this way, so the result for a text must never change.
 * It borrows from `text` or `buf`; the caller checks buf->full.  Pure. */
struct tl_bytes tl_number_hide(struct tl_bytes text, struct tl_bytes number, struct tl_buf *buf);

#endif
