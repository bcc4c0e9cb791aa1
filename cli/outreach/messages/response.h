/* response.h -- how a person has responded lately, which can decide a reminder's channel, hour and
 * wording.  A fetched link does not count, because mail scanners fetch links.
 *
 * It fits no model, and sets no terms: the menu is the same for all.  Failures stay in the
 * databases. */
#ifndef TL_MESSAGES_RESPONSE_H
#define TL_MESSAGES_RESPONSE_H

#include "pass.h"

/* As the value of an experiment with the channel. */
#define TL_RESPONSE_WORD "response"

/* The last reply or completed sign-in. */
struct tl_response {
    int64_t time_s;  /* 0: there was none */
    enum tl_way way; /* of our message that led to it; TL_ALL_WAYS: none */
};
struct tl_response tl_response_of(struct tl_records *records, const char *customer);
/* Of the first debtor of that debt, or of the customer's other debts. */
struct tl_response tl_response_of_debt(struct tl_records *records, const struct tl_id *case_id);

/* Adds the fact `silent`, `part_paid` or `talked`, and with the last two the smallest installment.
 */
void tl_response_dress(const struct tl_pass *p, struct tl_casebook *book, const struct tl_due *due,
                       struct tl_json *facts);

#endif
