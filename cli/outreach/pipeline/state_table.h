/* state_table.h -- the states' rows of wording and the member's licenses, as one tree.
 *
 *   rows       by area, an array of rows.  A row is an object of texts, with the keys of
 *              docs/reference/state-wording.md
 *   licenses   by area: the ledger's from_on and until_on, and the details that the member entered
 *   sender     address, phone, email, hours and contact, as far as the records know them
 *
 * Trees are the caller's to free.  Failures stay in the databases' handles. */
#ifndef TL_STATES_TABLE_H
#define TL_STATES_TABLE_H

#include "wording/files.h"

#include "tl/json.h"

struct tl_casebook;
struct tl_records;

extern const struct tl_shipped_file tl_shipped_state_wording[];

/* The shipped rows, by id. */
struct tl_json *tl_state_rows_shipped(void);
/* With the member's own in their places. */
struct tl_json *tl_state_rows_read(struct tl_records *records);
/* The tree without licenses and sender, from rows by id. */
struct tl_json *tl_states_of_rows(const struct tl_json *rows);
struct tl_json *tl_states_read(struct tl_records *records, struct tl_casebook *book,
                               const char *member);

#endif
