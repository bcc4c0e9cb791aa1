/* waiting_reports.h -- other owners' reports about a person that wait for the member's answer.
 *
 * Errors are the book's: ask tl_casebook_status afterward.  One thread. */
#ifndef TL_BOOK_WAITING_REPORTS_H
#define TL_BOOK_WAITING_REPORTS_H

#include "casebook.h"

#include "tl/case.h"
#include "tl/facets.h"

#define TL_WAITING_TEXT 96u

/* All of it is borrowed for the call. */
struct tl_waiting_report {
    const struct tl_case *c;
    const struct tl_cell *cell; /* number, customer, case_id */
    uint8_t debtor;
    const struct tl_waiting *report;
};
struct tl_waiting_visitor {
    void (*take)(void *host, const struct tl_waiting_report *one);
    void *host;
};
/* Visits the reports on the debts that the member owns or holds, or only on `id`. */
void tl_waiting_reports_each(struct tl_casebook *book, const struct tl_id *id,
                             const struct tl_waiting_visitor *visitor);
/* The fact as `tally person report` names it; or "discharged", or "wrong-address". */
const char *tl_waiting_fact(const struct tl_waiting *report);
/* Such as "Chapter 7 bankruptcy, filed 2026-03-02".  Returns `out`. */
const char *tl_waiting_text(char out[TL_WAITING_TEXT], const struct tl_waiting *report);

#endif
