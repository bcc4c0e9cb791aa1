/* payment_sums.h -- the part of same_payment.h that compares a report with sums.  Pure. */
#ifndef TL_PAYMENT_SUMS_H
#define TL_PAYMENT_SUMS_H

#include "same_payment.h"

#define TL_ROUND_MINOR 2500 /* of which prices and installments are often multiples */

/* A bank or processor may have kept the difference. */
bool tl_payment_is_fee(int64_t gross_minor, int64_t net_minor);
bool tl_payment_methods_agree(enum tl_pay_method a, enum tl_pay_method b);
/* The greatest unit of which both amounts are multiples. */
int64_t tl_common_divisor(int64_t a, int64_t b);
/* Finds the sums that are the report; or else, as hints, those that are more by a fee. */
void tl_payment_sums(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                     const struct tl_known_payment *known, size_t count);
/* Finds the card payments of which a common tariff leaves just the report (payment_tariffs.c). */
void tl_payment_tariffs(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                        const struct tl_known_payment *known, size_t count);
/* Finds the collections that the report may be the remittance of (remitted_payments.c). */
void tl_payment_remitted(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                         const struct tl_known_payment *known, size_t count);

#endif
