/* results.h -- what vendors and dialers send back, as entries.
 *
 * A table with a column for the reference, and maybe one each for the result, the day and the time.
 * Each row is looked up in what was given out (exported.h): all steps that the letter or call
 * answered get the entry that was kept for them.  References of entries follow from the file alone,
 * so a file that comes twice adds nothing. */
#ifndef TL_WORK_RESULTS_H
#define TL_WORK_RESULTS_H

#include "base/moment.h"
#include "client/faults.h"
#include "import/batch.h"

#include "exported.h"
#include "result_columns.h"
#include "result_when.h"

struct tl_results {
    const char *result;   /* of rows that say none; NULL: sent, if the file is the list itself */
    const char *sheet;    /* of a workbook */
    const char *encoding; /* of text that is not UTF-8 */
    int32_t date;         /* of rows that say none; TL_DATE_NONE: the day it was given out for */
    bool collector;       /* the member collects for others */
    const char *column[TL_RESULT_COLUMNS]; /* headings that options name, or NULL */
    enum tl_results_order order;
    uint32_t says_paid_days;
    bool single; /* no file can count the attempts of a day, so a call needs its date and time */
    struct tl_workspace *ws;
    struct tl_client *client; /* for the debts that a reply is about */
    const struct tl_listener *listener;
    struct tl_given given;
    struct tl_batch batch; /* what is to be recorded */
    uint64_t rows;
    uint64_t rejected;
    struct tl_json *rejects;       /* line, reason and field of each */
    struct tl_result_taken *taken; /* the rows that were accepted */
    size_t taken_count;
    size_t taken_cap;
};

/* tl_results_read makes the batch; owned until tl_results_free.  TL_ERR_LIMIT: the file has more
 * than TL_RESULTS_LINES_MAX rows. */
TL_MUST_USE enum tl_status tl_results_read(struct tl_results *results, const char *path,
                                           struct tl_why *why);
/* tl_results_one makes the batch of one such row, or fails with the reason to reject it. */
TL_MUST_USE enum tl_status tl_results_one(struct tl_results *results,
                                          const struct tl_result_request *request,
                                          struct tl_why *why);
/* A result that a program knows.  Its line is its place, from 1. */
enum { TL_RESULT_SENT = 100, TL_RESULT_RETURNED };
struct tl_known_result {
    char reference[TL_GIVEN_REFERENCE];
    uint8_t outcome;         /* one of those two, or of a call an enum tl_contact_outcome */
    int32_t day;             /* of that outcome */
    struct tl_moment moment; /* of sending; of a letter only its date */
    struct tl_hash commitment;
    bool left; /* set if one of its debts has left the member, and so gets no entry */
};
/* tl_results_add makes the batch of those instead.  `book` is the current reporting database. */
TL_MUST_USE enum tl_status tl_results_add(struct tl_results *results, struct tl_db *book,
                                          struct tl_known_result *known, size_t count,
                                          struct tl_why *why);
/* tl_results_open prepares zeroed results for either. */
TL_MUST_USE enum tl_status tl_results_open(struct tl_results *results, struct tl_workspace *ws,
                                           struct tl_why *why);
/* tl_results_done notes that the rows' steps have their result, once the batch is on the ledger;
 * where the contract denied an entry the step goes on waiting for one. */
TL_MUST_USE enum tl_status tl_results_done(struct tl_results *results,
                                           const struct tl_faults *faults, struct tl_why *why);
void tl_results_free(struct tl_results *results);

#endif
