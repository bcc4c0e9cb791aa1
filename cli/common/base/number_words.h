/* number_words.h -- fields that are numbers on the ledger and words to people: a currency by
 * its code, and what a contact carried (enum tl_mark), "disclosed,opt_out". */
#ifndef TL_NUMBER_WORDS_H
#define TL_NUMBER_WORDS_H

#include "tl/bytes.h"
#include "tl/record.h"

bool tl_number_has_words(const struct tl_field *field);
/* tl_number_word finds the number that `text` stands for in that field.  False: it has no such
 * words, and a number may stand there. */
TL_MUST_USE bool tl_number_word(const struct tl_field *field, struct tl_bytes text,
                                int64_t *number);
/* tl_number_hint says, behind an error, what the field takes; "" where any number does. */
const char *tl_number_hint(const struct tl_field *field);
/* tl_marks_text is the other way: "opt_out,disclosed", or "" for no bit. */
#define TL_MARKS_TEXT 200u
void tl_marks_text(char out[TL_MARKS_TEXT], int64_t bits);

#endif
