/* supposed.h -- a day to come, as the stages of an export see it.
 *
 * The reporting database and the records stay as they are.  While a supposition is set on the book,
 * its `closed_on` is the eve of the supposed day, each case is read as the contract's timers would
 * leave it, and the messages that are planned so far count as sent.  Nobody pays or replies, and
 * the books keep their usual pace.
 *
 * Every function accepts a book without a supposition, and then adds nothing.  Failures stay in the
 * databases' handles.  One thread. */
#ifndef TL_WORK_SUPPOSED_H
#define TL_WORK_SUPPOSED_H

#include "due.h"

#include "records/records.h"

#include "tl/json.h"
#include "tl/next_step.h"

struct tl_supposed {
    int32_t closed_on;     /* the ledger's own last closed day */
    struct tl_json *deeds; /* by case, an array of what is supposed done about it */
    struct tl_records *records;
    struct tl_json *known;     /* by day and source, how far its books are expected to reach */
    struct tl_records planned; /* the journal's tables, with only the planned messages */
};

/* Nothing may write to the book between these two. */
void tl_supposed_begin(struct tl_supposed *supposed, struct tl_casebook *book,
                       struct tl_records *records);
TL_MUST_USE enum tl_status tl_supposed_end(struct tl_casebook *book, struct tl_why *why);

/* ---- what is supposed done ---- */

enum tl_supposed_deed {
    TL_SUPPOSED_SET_ASIDE, /* the step stays due, and is not planned again */
    TL_SUPPOSED_SKIPPED,
    TL_SUPPOSED_OWN_EMAIL, /* no step asks for it, but the contract takes it as an open reminder */
    TL_SUPPOSED_SENT,
    TL_SUPPOSED_NAMED /* the message is another debt's, and is recorded on this one too */
};
/* Notes a deed of the supposed day. */
void tl_suppose_deed(struct tl_casebook *book, const struct tl_due *due, enum tl_supposed_deed deed,
                     enum tl_way way);
/* Where the planned messages go. */
struct tl_records *tl_supposed_journal(struct tl_casebook *book);

/* `supposed` may be NULL in these two. */
bool tl_supposed_has_step(const struct tl_supposed *supposed, const struct tl_due *due);
bool tl_supposed_named_since(const struct tl_supposed *supposed, const struct tl_due *due,
                             int32_t day);
/* On how many days after `since` the debt gets a demand, or else any message that reminds. */
int64_t tl_supposed_times(const struct tl_casebook *book, const struct tl_id *case_id, bool demands,
                          int32_t since);

/* This loops over the real journal, and then over the planned one. */
#define TL_EACH_JOURNAL(past, records, book)                                                       \
    for (struct tl_records * (past) = (records); (past) != NULL;                                   \
         (past) = tl_journal_after(past, book))
struct tl_records *tl_journal_after(const struct tl_records *past, const struct tl_casebook *book);
/* The greatest answer that a query gives in those journals, or 0. */
int64_t tl_journals_most(struct tl_records *records, const struct tl_casebook *book,
                         const char *sql, const struct tl_cell *cells, size_t count);

/* ---- what falls due ---- */

/* Whether the supposed day is after the first open one. */
static inline bool tl_supposed_is_ahead(const struct tl_casebook *book)
{
    return book->supposed != NULL && book->closed_on > book->supposed->closed_on;
}
/* The last day of which the books will have all of the debt's payments on `day`, which must be
 * after the first open day.  It needs a supposition. */
int32_t tl_supposed_known_through(struct tl_casebook *book, const struct tl_id *case_id,
                                  int32_t day);
/* Moves the case to the supposed day, and says what has become of its steps. */
struct tl_steps_ahead tl_supposed_case(struct tl_casebook *book, struct tl_case *c);
/* Shows the steps that have newly fallen due, the most urgent first, as rows of kind, customer,
 * case_id and record.  `cases` is an array of ids, or NULL for all. */
void tl_supposed_steps(struct tl_casebook *book, const struct tl_json *cases,
                       const struct tl_db_visitor *visitor);

#endif
