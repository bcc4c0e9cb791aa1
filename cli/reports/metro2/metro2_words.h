/* metro2_words.h -- words as people and files have them, into fields as bureaus take them.
 *
 * Dates are YYYY-MM-DD.  Text is written in capitals, and letters with marks without
 * them: García is GARCIA, Łoś is LOS, Weiß is WEISS; curly quotes and dashes become plain
 * ones.  Letters of other alphabets cannot be written.  A person's number may have what
 * people put between digits (078-05-1120).  Nothing is cut to fit. */
#ifndef TL_METRO2_WORDS_H
#define TL_METRO2_WORDS_H

#include "tl/metro2.h"

/* NULL: the field is set.  Else why it is not, behind "its Surname ". */
const char *tl_metro2_misfit(uint8_t *segment, enum tl_metro2_field field, struct tl_bytes text);
/* False: the text does not fit. */
TL_MUST_USE bool tl_metro2_set_words(uint8_t *segment, enum tl_metro2_field field,
                                     struct tl_bytes text);
/* tl_metro2_relettered: the field has other letters than the text. */
bool tl_metro2_relettered(enum tl_metro2_field field, struct tl_bytes text);
/* tl_metro2_mend_zip gives a ZIP code of the United States the zeros back that a spreadsheet
 * took from its front.  The field, or TL_METRO2_FIELD_COUNT: nothing was to be done. */
enum tl_metro2_field tl_metro2_mend_zip(uint8_t *segment, enum tl_metro2_kind kind);

#endif
