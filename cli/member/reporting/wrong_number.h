/* wrong_number.h -- whether the ledger stops a debt's calls because its number was wrong.  Pure. */
#ifndef TL_REPORTING_WRONG_NUMBER_H
#define TL_REPORTING_WRONG_NUMBER_H

#include "tl/facets.h"

/* It is about the first debtor, whom the queue's calls are for. */
static inline bool tl_has_wrong_number(const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_facet facet;
    struct tl_debtor first;

    return tl_list_next(&facets, &tl_facet_record, &facet) &&
           tl_list_next(&facet.debtors, &tl_debtor_record, &first) && first.wrong_number;
}

#endif
