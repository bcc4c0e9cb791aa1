/* private.h -- what the operations on the ledger itself share (ADR 165).
 *
 * They read only the client and the reporting database.  So they show what the key may see and no
 * more, and they work on an export as they do beside a node. */
#ifndef TL_LEDGER_PRIVATE_H
#define TL_LEDGER_PRIVATE_H

#include "operations/input.h"
#include "reporting/former.h"
#include "workspace/inside.h"

/* ---- pages ----
 *
 * Records and blocks have numbers that never change, so a cursor is the number to go on with.
 * Unlike a PAGED route, such a list never reads past the page. */

#define TL_LEDGER_PAGE_PARAMS                                                                      \
    TL_PARAM("limit", "at most this many rows; default: all, or 100 in the API", NUMBER, .min = 1, \
             .max = 1000),                                                                         \
        TL_PARAM("cursor", "`next_cursor` of the page before", TEXT, .max = 64)
#define TL_LEDGER_ORDER_PARAM TL_PARAM("oldest_first", "default: the newest comes first", FLAG)

struct tl_ledger_page {
    bool oldest_first;
    int64_t from; /* the first number that can be on the page; -1: it is the first page */
    int64_t room; /* for rows; INT64_MAX: all */
    int64_t next; /* whoever fills the page sets the first number that did not fit; -1: none */
};
/* TL_ERR_USAGE: the cursor is not a number. */
TL_MUST_USE enum tl_status tl_ledger_page_read(const struct tl_arguments *in,
                                               struct tl_ledger_page *page, struct tl_why *why);
/* Sends the cursor as the result's last section, which has these columns, and ends the result. */
extern const struct tl_column tl_ledger_cursor_columns[];
TL_MUST_USE enum tl_status tl_ledger_page_end(const struct tl_ledger_page *page,
                                              struct tl_sink *sink, struct tl_why *why);
/* False: the text is not just digits, or has more than 18. */
bool tl_ledger_number(const char *text, int64_t *out);

/* ---- policies.c ---- */

/* Reads a version that `policy show` would, or the policy of an open proposal with that hash.
 * TL_ERR_NOT_FOUND. */
TL_MUST_USE enum tl_status tl_ledger_policy_named(struct tl_workspace *ws, const char *name,
                                                  struct tl_policy *policy, struct tl_why *why);

/* ---- records.c ---- */

extern const struct tl_column tl_ledger_record_columns[];
/* A condition on the row `l` of the table leaf.  The past that came with a case has no heights.  It
 * is left out, as it is from the events, because it can name an earlier agency and its commission.
 */
#define TL_LEDGER_MAY_SEE "l.height IS NOT NULL AND NOT " TL_BOOK_ONLY_HOSTED
/* Sends a page of the records from `first` to `last` as section 1 of a result that has begun. */
struct tl_ledger_span {
    int64_t first;
    int64_t last;
};
TL_MUST_USE enum tl_status tl_ledger_records_between(struct tl_workspace *ws,
                                                     struct tl_ledger_span span,
                                                     struct tl_ledger_page *page,
                                                     struct tl_sink *sink, struct tl_why *why);

/* Gives the caller the numbers of violations, denied entries and records about membership. */
struct tl_json *tl_ledger_record_counts(struct tl_casebook *book);

/* ---- backdating.c ---- */

/* Which business day was open at each place in the ledger. */
struct tl_open_days;
/* The reporting database must be up to date.  Free *out also after a failure. */
TL_MUST_USE enum tl_status tl_open_days_read(struct tl_open_days **out, struct tl_workspace *ws,
                                             struct tl_why *why);
void tl_open_days_free(struct tl_open_days *days);
/* By how many days an entry was backdated; 0: it was not.  The row has the columns leaf, kind,
 * case, date, height and recorded. */
int32_t tl_backdated_days(const struct tl_open_days *days, const struct tl_db_row *row);

/* ---- blocks.c ---- */

/* Gives the caller a row about the block with that number or hash.  TL_ERR_NOT_FOUND. */
TL_MUST_USE enum tl_status tl_ledger_block_find(struct tl_workspace *ws, const char *name,
                                                struct tl_json **out, struct tl_why *why);

#endif
