/* tl/basics.h -- the small functions that every folder of cli/ shares, and the C library's usual
 * headers.  Pure, unless a function says that it allocates. */
#ifndef TL_BASICS_H
#define TL_BASICS_H

#include "tl/attributes.h"
#include "tl/bytes.h"
#include "tl/order.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* sizeof, but the compiler refuses a pointer. */
#define TL_ARRAY_BYTES(array)                                                                      \
    (sizeof(array) +                                                                               \
     0 * sizeof(char[1 - 2 * __builtin_types_compatible_p(typeof(array), typeof(&(array)[0]))]))
#define TL_COUNT(array) (sizeof(array) / sizeof(array)[0])

/* ---- writing text, which is never cut unnoticed ---- */

/* These declare `const char *name`, a text of any length that is wiped and freed at the end of its
 * block.  It has no room to spare, so it is no buffer to write into.  tl_text_set replaces it and
 * tl_text_add extends it, and their arguments may include the text.  Both move it. */
#define TL_TEXT(name, ...)  TL_SCOPED const char *name = tl_text_print(__VA_ARGS__)
#define TL_EMPTY_TEXT(name) TL_SCOPED const char *name = tl_text_copy("")
#define TL_SCOPED           [[gnu::cleanup(tl_text_end)]]
TL_PRINTF(2, 3) void tl_text_set(const char **text, const char *format, ...);
TL_PRINTF(2, 3) void tl_text_add(const char **text, const char *format, ...);
void tl_text_end(const void *variable);
/* The caller frees the result with tl_mem_free, or keeps it in a TL_SCOPED variable.  That is the
 * way to get a text whose characters may be changed in place. */
TL_PRINTF(1, 2) char *tl_text_print(const char *format, ...);
TL_PRINTF(1, 0) char *tl_text_print_list(const char *format, va_list arguments);

/* These write a text that must fit: into an array of char, or into `cap` bytes at `out`.  One that
 * does not fit is our bug, and stops a build with TL_VERIFY.  So check the length of outside text
 * first, or use a text that grows.  TL_FORMAT_MORE writes after what `out` already holds. */
#define TL_FORMAT(array, ...)         TL_FORMAT_INTO(array, TL_ARRAY_BYTES(array), __VA_ARGS__)
#define TL_COPY(array, text)          TL_FORMAT(array, "%s", text)
#define TL_FORMAT_INTO(out, cap, ...) tl_format_at(__FILE__, __LINE__, out, cap, __VA_ARGS__)
#define TL_FORMAT_MORE(out, cap, ...)                                                              \
    TL_FORMAT_INTO((out) + strlen(out), (cap)-strlen(out), __VA_ARGS__)
TL_PRINTF(5, 6)
void tl_format_at(const char *file, int line, char *out, size_t cap, const char *format, ...);

/* These write an outside text if it fits.  If not, they leave the buffer empty and give false. */
#define TL_FITS(array, ...) tl_fits(array, TL_ARRAY_BYTES(array), __VA_ARGS__)
TL_PRINTF(3, 4) bool tl_fits(char *out, size_t cap, const char *format, ...);

/* These write a text that people only read, such as a message that quotes their input.  If it does
 * not fit, it ends with "..." after a whole character.  TL_BRIEF gives such a text of at most
 * `most` bytes, which lives until the end of its block. */
#define TL_SHORTEN(array, ...) tl_shorten(array, TL_ARRAY_BYTES(array), __VA_ARGS__)
#define TL_BRIEF(most, text)   tl_brief((char[(most) + 1]){0}, (most) + 1, text)
TL_PRINTF(3, 4) void tl_shorten(char *out, size_t cap, const char *format, ...);
TL_PRINTF(3, 4) void tl_shorten_more(char *out, size_t cap, const char *format, ...);
TL_PRINTF(3, 0) void tl_shorten_list(char *out, size_t cap, const char *format, va_list arguments);
const char *tl_brief(char *out, size_t cap, const char *text);

#define TL_DAY_S 86400

/* ---- texts that live until the end of the block that names them ---- */

#define TL_ID_TEXT_BYTES (2u * TL_ID_BYTES + 1u)
/* The hex digits of an id, as the databases and the results have it. */
#define TL_ID_TEXT(id) tl_id_text((char[TL_ID_TEXT_BYTES]){0}, id)
/* YYYY-MM-DD, or "none". */
#define TL_DATE(day) tl_day_text((char[11]){0}, day)

const char *tl_id_text(char out[TL_ID_TEXT_BYTES], const struct tl_id *id);
const char *tl_day_text(char out[11], int32_t day);

/* ---- comparing ---- */

static inline int64_t tl_lesser(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static inline int64_t tl_greater(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static inline int32_t tl_earlier(int32_t day, int32_t other)
{
    return day < other ? day : other;
}

static inline int32_t tl_later(int32_t day, int32_t other)
{
    return day > other ? day : other;
}

/* It is neither NULL nor empty. */
static inline bool tl_is_filled(const char *text)
{
    return text != NULL && text[0] != '\0';
}

static inline bool tl_ends_with(const char *text, const char *end)
{
    return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}

static inline bool tl_begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* Writes so many random bytes, at most 64, as hex digits with a terminator. */
void tl_random_hex(char *out, size_t bytes);

/* A copy to free with tl_mem_free; NULL gives NULL. */
char *tl_text_copy(const char *text);
/* What follows that beginning; NULL if the text has another. */
const char *tl_after_prefix(const char *text, const char *start);
/* The next line, or the terminator. */
const char *tl_line_after(const char *at);
/* Writes a text with its terminator.  It must fit, as with TL_FORMAT_INTO. */
void tl_bytes_copy(char *out, size_t cap, struct tl_bytes text);
/* The nearest amount from 0 to `most`. */
int64_t tl_within(int64_t amount, int64_t most);
/* Whether a text has that part, in any letter case. */
bool tl_text_holds(const char *name, const char *text);

#endif
