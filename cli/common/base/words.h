/* words.h -- words and identifiers as people mean them, whatever program wrote them.
 *
 * The only door to utf8proc.  "Élodie" has two spellings in bytes, a no-break space looks
 * like any other, and a mark that nobody sees makes two accounts of one: here each text
 * gets one form (Unicode NFC), and letters of every alphabet have a kind.  Pure but for
 * the caller's memory. */
#ifndef TL_WORDS_H
#define TL_WORDS_H

#include "tl/bytes.h"

enum tl_letter_kind {
    TL_LETTER_OTHER, /* signs, and what is no UTF-8 */
    TL_LETTER_CAPITAL,
    TL_LETTER_SMALL,
    TL_LETTER_CASELESS, /* of an alphabet without capitals */
    TL_LETTER_MARK,     /* belongs to the letter before it */
    TL_LETTER_DIGIT,
    TL_LETTER_BLANK,
    TL_LETTER_MONEY /* a currency's sign */
};

/* tl_word_next takes the first character off `rest`, which is not empty; 0xfffd stands for
 * a byte that begins none. */
uint32_t tl_word_next(struct tl_bytes *rest);
enum tl_letter_kind tl_word_letter(uint32_t character);
/* tl_word_base is the character without its accents: e for é. */
uint32_t tl_word_base(uint32_t character);
uint32_t tl_word_lower(uint32_t character);

/* tl_word_clean appends `text` in its one form, in one line (with a comma where one ended),
 * without blanks around it, and gives what it appended.  What is no UTF-8 stays as it is. */
struct tl_bytes tl_word_clean(struct tl_buf *out, struct tl_bytes text);
/* tl_word_same: the same word, whatever its letter case, blanks around it and form. */
bool tl_word_same(struct tl_bytes a, struct tl_bytes b);
/* tl_word_same for two texts. */
bool tl_text_same(const char *a, const char *b);
size_t tl_digit_count(struct tl_bytes word);

#endif
