/* work_words.h -- what a clerk reads of the day's work: kinds, currencies, phone numbers. */
#ifndef TL_WORK_WORDS_H
#define TL_WORK_WORDS_H

#include "tl/bytes.h"

/* "1 call", "12 demand letters"; a kind is a word of ACTION_DUE. */
void tl_work_count_text(char out[64], int64_t count, const char *kind);

/* tl_work_phone writes a number as dialers take it: +15125550101 for "+1 (512) 555-0101", which a
 * spreadsheet would calculate.  What does not begin with + stays. */
void tl_work_phone(char out[80], const char *phone);

/* Why a step is left out.  Today offers to apply the credit. */
#define TL_CREDIT_COVERS "the customer's credit covers what is due"

#endif
