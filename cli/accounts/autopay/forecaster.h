/* forecaster.h -- what the forecast of debits knows about the debts of one plan. */
#ifndef TL_AUTOPAY_FORECASTER_H
#define TL_AUTOPAY_FORECASTER_H

#include "forecast.h"
#include "installments.h"

#include "workspace/certain.h"

#include "tl/facets.h"

/* One debt. */
struct forecaster {
    struct tl_debit_session *d;
    struct tl_facets facets;
    struct tl_authorization authority;
    struct tl_debit_case debt;
    const struct tl_policy *policy;
    const struct tl_originator *o;
    struct tl_debits rows; /* without prenotes */
    size_t prenotes;
    bool unchecked; /* its account needs a prenote */
    struct tl_installments parts;
    struct tl_installments whole; /* of its plan, if that has other debts */
    size_t next;                  /* among `parts` */
    struct tl_taking_room room;
    const char *stop;   /* why it has no debits at all */
    int32_t first_day;  /* the settlement day of today's file */
    int32_t free_on;    /* the first day for the next debit */
    int32_t noticed_on; /* notices up to this day have been used */
    int32_t used_on;
    int64_t billed_minor;  /* its balance, with what its installments so far will add */
    int64_t pending_minor; /* of debits that the balance does not show yet */
    int64_t waiting_minor; /* of receipts in the bank inbox */
    struct tl_debit last;  /* the latest debit, made or foreseen */
    /* Of the debit at hand, in which it has no part if the amount is 0: */
    struct tl_next_debit coming;
    int32_t until_on;
    bool announced; /* or it needs no notice */
};

/* The debts of one plan that may be debited. */
struct plan_forecaster {
    struct tl_debit_session *d;
    const struct tl_next_debit_visitor *visitor;
    const struct tl_id *only;
    struct tl_originator originator[TL_SCHEMES];
    struct tl_json *in_doubt;
    struct forecaster *share;
    size_t count;
    const char *wait;      /* why none of them is debited for now */
    int64_t outside_minor; /* on its way to the plan's other debts */
};

#define TL_EACH_SHARE(f, p)                                                                        \
    for (struct forecaster * (f) = (p)->share; (f) < (p)->share + (p)->count; (f)++)

/* Fills in the shares, `wait` and `outside_minor`.  The caller frees the shares and their lists.
 * Failures stay in p->d. */
void tl_forecaster_read(struct plan_forecaster *p, const struct tl_plan_debts *debts);

#endif
