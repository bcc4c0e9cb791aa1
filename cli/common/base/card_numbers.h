/* card_numbers.h -- keeps card numbers that people type out of our records.  Any thread. */
#ifndef TL_CARD_NUMBERS_H
#define TL_CARD_NUMBERS_H

/* Writes '*' over all but the last four digits of each card number: 13 to 19 digits that pass the
 * Luhn check (ISO/IEC 7812), also in groups.  It does so for a security code that is named as one,
 * and for a Social Security number that is written as one or named as one. */
void tl_card_numbers_mask(char *text);

/* Stricter, for refusing a text: 16 such digits, or American Express's 15, in groups of at least 4.
 */
bool tl_card_number_is_in(const char *text);
#define TL_NO_CARD_NUMBERS                                                                         \
    "this looks like a card number, which must not be stored here; remove it, and send the "       \
    "customer a pay link"

#endif
