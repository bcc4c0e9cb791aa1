/* scheme.h -- ACH and SEPA: their banking days, and the numbers and texts that banks accept. */
#ifndef TL_AUTOPAY_SCHEME_H
#define TL_AUTOPAY_SCHEME_H

#include "tl/entry.h"

enum tl_scheme { TL_SCHEME_ACH, TL_SCHEME_SEPA };
#define TL_SCHEMES 2u
extern const char *const tl_scheme_names[TL_SCHEMES];

/* False: no scheme debits that currency. */
TL_MUST_USE bool tl_scheme_of(enum tl_scheme *out, int64_t currency);
uint16_t tl_scheme_currency(enum tl_scheme scheme);
/* The largest debit, in minor units. */
int64_t tl_scheme_most(enum tl_scheme scheme);

/* The day itself or the next on which the Federal Reserve, or TARGET, is open. */
int32_t tl_scheme_day_from(enum tl_scheme scheme, int32_t day);
int32_t tl_scheme_days_after(enum tl_scheme scheme, int32_t day, uint32_t days);

/* These take capitals and digits without separators: see tl_scheme_number. */
bool tl_routing_ok(const char *routing);
bool tl_ach_account_ok(const char *account);
bool tl_iban_ok(const char *iban);
bool tl_creditor_id_ok(const char *id);
bool tl_bic_ok(const char *bic);
bool tl_mandate_id_ok(const char *id);

/* tl_scheme_number copies a number in capitals, without blanks and dashes.  False: it is too long.
 */
TL_MUST_USE bool tl_scheme_number(char *out, size_t cap, struct tl_bytes typed);
/* tl_scheme_text copies what fits of a text, in the Latin characters that both schemes allow.  It
 * is safe in XML. */
void tl_scheme_text(char *out, size_t cap, struct tl_bytes text);

#endif
