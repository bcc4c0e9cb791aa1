/* text.h -- a growing string, and searches that ignore the case of ASCII letters.  Stateless. */
#ifndef TL_SEND_MAIL_TEXT_H
#define TL_SEND_MAIL_TEXT_H

#include "tl/bytes.h"

/* Starts as all zero.  After any append, `chars` has a terminator; free it with tl_mem_free. */
struct tl_mail_text {
    char *chars;
    size_t len;
    size_t cap;
};
void tl_mail_put(struct tl_mail_text *text, const void *bytes, size_t len);
void tl_mail_add(struct tl_mail_text *text, const char *string);
/* Appends UTF-8.  It drops control characters but tab and LF, reads 0x80 to 0x9f as Windows-1252,
 * and makes a no-break space plain. */
void tl_mail_put_character(struct tl_mail_text *text, uint32_t character);

/* tl_mail_field gives the value of the first line "name: value", with the lines that continue it.
 */
struct tl_bytes tl_mail_field(struct tl_bytes lines, const char *name);
/* tl_mail_line takes the next line off `rest`, and gives it without its end. */
struct tl_bytes tl_mail_line(struct tl_bytes *rest);
/* tl_mail_find gives the offset of `word`, or text.len. */
size_t tl_mail_find(struct tl_bytes text, const char *word);
/* `words` are separated by '|'. */
bool tl_mail_has(struct tl_bytes text, const char *words);
bool tl_mail_begins(struct tl_bytes text, const char *words);
bool tl_mail_ends(struct tl_bytes text, const char *words);

static inline struct tl_bytes tl_mail_after(struct tl_bytes text, size_t offset)
{
    return offset < text.len ? tl_bytes(text.ptr + offset, text.len - offset) : tl_bytes("", 0);
}

static inline struct tl_bytes tl_mail_bytes(const struct tl_mail_text *text)
{
    return tl_bytes(text->chars, text->len);
}

#endif
