/* court_dates.h -- what staff have recorded of a suit's calendar, and what is to be done next.
 *
 * The contract decides nothing by these days, so they are RECORD entries with the day as their
 * note.  A failure of the database stays in the book. */
#ifndef TL_BOOK_COURT_DATES_H
#define TL_BOOK_COURT_DATES_H

#include "casebook.h"

#include "tl/case.h"

#define TL_HEARING_ACT     "hearing"
#define TL_EXPIRY_ACT      "judgment_expires"
#define TL_COURT_COSTS_ACT "court_costs"

struct tl_court_dates {
    int32_t hearing_on;  /* of the present suit; or none */
    int32_t expires_on;  /* of the judgment; or none */
    int64_t costs_minor; /* paid before a judgment, and not owed yet */
};
struct tl_court_dates tl_court_dates_of(struct tl_casebook *book, const struct tl_case *c);

struct tl_court_duty {
    const char *rule; /* NULL: nothing is to be done */
    int32_t due_on;   /* it is listed once this day is over */
    int32_t deadline_on;
};
/* `at_agency`: the holder is an agency that is not a law firm. */
struct tl_court_duty tl_court_duty_of(const struct tl_case *c, const struct tl_facet *facts,
                                      const struct tl_court_dates *dates, bool at_agency);
/* A sentence for staff; NULL for a rule that is not one of these duties. */
const char *tl_court_duty_text(const char *rule);

#endif
