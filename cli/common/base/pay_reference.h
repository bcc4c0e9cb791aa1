/* pay_reference.h -- a debt's payment reference, with the check digits of ISO 11649.  Pure.
 *
 * It follows from the case's id alone, so every member that has the debt prints the same one.
 * Letters carry it for years: the recipe must not change. */
#ifndef TL_PAY_REFERENCE_H
#define TL_PAY_REFERENCE_H

#include "tl/entry.h"

#define TL_PAY_REFERENCE_DIGITS 14u /* after "RF" */
#define TL_PAY_REFERENCE_TEXT   20u

/* tl_pay_reference writes it in groups of four, "RF18 5390 0754 7034", and returns `out`. */
const char *tl_pay_reference(char out[TL_PAY_REFERENCE_TEXT], const struct tl_id *id);
/* The same without "RF" and blanks. */
void tl_pay_reference_digits(char out[TL_PAY_REFERENCE_DIGITS + 1u], const struct tl_id *id);

#endif
