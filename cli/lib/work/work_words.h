/* work_words.h -- what a clerk reads of the day's work: kinds, amounts, texts that fit. */
#ifndef TL_WORK_WORDS_H
#define TL_WORK_WORDS_H

#include "tl/bytes.h"

/* "1 call", "12 demand letters"; a kind is a word of ACTION_DUE. */
void tl_work_count_text(char out[64], int64_t count, const char *kind);

/* An amount with the decimals and the code of its currency (ISO 4217), which may be unknown. */
#define TL_WORK_MONEY 80u
void tl_work_money(char out[TL_WORK_MONEY], int64_t minor, int64_t currency);
/* The code alone, or the number. */
void tl_work_currency(char out[12], int64_t currency);
/* The amount alone. */
void tl_work_amount(char out[TL_WORK_MONEY], int64_t minor, int64_t currency);

/* tl_work_phone writes a number as dialers take it: +15125550101 for "+1 (512) 555-0101", which a
 * spreadsheet would calculate.  What does not begin with + stays. */
void tl_work_phone(char out[80], const char *phone);

/* tl_work_cut copies text of at most `width` characters; what is longer ends with "...".  True: it
 * was cut. */
bool tl_work_cut(char *out, size_t cap, const char *text, size_t width);

#endif
