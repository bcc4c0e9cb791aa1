/* tl/scrub.h -- a list of consumers for a vendor to check, and the vendor's answer.
 *
 * A vendor finds who has died, filed for bankruptcy, moved or lost a phone number.  Both functions
 * need the vault right, and the node logs their reads.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_SCRUB_H
#define TL_SCRUB_H

#include "tl/record.h"
#include "tl/result.h"
#include "tl/workspace.h"

#define TL_SCRUB_FILE_MAX (32u << 20)

/* Each vendor gets only what its check needs. */
enum tl_scrub_list {
    TL_SCRUB_PEOPLE,    /* for deaths and bankruptcies: with SSN and birth date */
    TL_SCRUB_ADDRESSES, /* for moves */
    TL_SCRUB_PHONES,    /* for the Reassigned Numbers Database: a number and a date */
    TL_SCRUB_LISTS
};
extern const struct tl_names tl_scrub_list_names;
extern const struct tl_shape tl_scrub_list_shapes[TL_SCRUB_LISTS];

/* Lists each debtor of the open consumer debts that the member holds.  A warning counts those that
 * lack the data. */
TL_MUST_USE enum tl_status tl_scrub_list(struct tl_workspace *ws, enum tl_scrub_list list,
                                         const char *purpose, struct tl_sink *sink,
                                         struct tl_why *why);

struct tl_scrub_request {
    struct tl_bytes file; /* CSV or a workbook */
    const char *sheet;    /* optional */
    const char *encoding; /* optional: of a file that is not UTF-8 */
    const char *columns;  /* optional: "date_of_death=DOD1, match=none" */
    const char *purpose;
    bool record; /* false: a preview, which changes nothing */
};
/* The counts, and a row for each finding and for each row that could not be used. */
extern const struct tl_shape tl_scrub_shape;
/* The whole file is read before anything is recorded.  A finding has its effect once for each debt,
 * also if staff undo it and the file comes again, so an interrupted call can be repeated.
 * TL_ERR_PARTIAL: the result names rows that could not be used. */
TL_MUST_USE enum tl_status tl_scrub_answer(struct tl_workspace *ws,
                                           const struct tl_scrub_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

#endif
