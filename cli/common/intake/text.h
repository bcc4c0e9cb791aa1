/* text.h -- a file that people saved, as plain text: UTF-8, lines that end with \n.
 *
 * People's files come out of spreadsheets, banks and mail programs.  This is the one place
 * that undoes what those do to the bytes, for every reader of such files:
 * - gzip is unpacked;
 * - what is no text at all is named by its first bytes, with what to do;
 * - text is UTF-8, unless a byte order mark or an XML, OFX or X12 header declares otherwise;
 * - any other text is refused with the field "encoding", unless the caller names its encoding;
 * - carriage returns end lines where a file has nothing else to end them (CRLF stays);
 * - a Ctrl-Z at the end, and what follows it, is gone; a NUL byte refuses the file.
 *
 * A given encoding yields only to a byte order mark.  A usual one, or one in a header, counts only
 * for text that is not UTF-8, so that it does no harm once the export is switched to UTF-8.
 *
 * It is a stream: memory does not grow with the file.  One thread per text; errors are in
 * *why, without the file's name.  Ownership: tl_text_close. */
#ifndef TL_TEXT_H
#define TL_TEXT_H

#include "encoding.h"

#include "tl/bytes.h"
#include "tl/listener.h"
#include "tl/status.h"
#include "tl/why.h"

struct tl_text;

/* The `given` and the `usual` encoding may each be NULL (encoding.h). */
TL_MUST_USE enum tl_status tl_text_open(struct tl_text **out, const char *path, const char *given,
                                        const char *usual, struct tl_why *why);
/* Warns if the beginning is read in a given encoding, although its letters are UTF-8 too. */
void tl_text_warn(const struct tl_text *text, const struct tl_listener *listener);
/* tl_text_peek gives the beginning without reading it: 64 KiB, or all there is. */
struct tl_bytes tl_text_peek(const struct tl_text *text);
/* tl_text_read fills *len (its value on entry is the room); 0 is the end. */
TL_MUST_USE enum tl_status tl_text_read(struct tl_text *text, void *into, size_t *len);
/* tl_text_rest gives all that is left, as tl_text_file does; tl_mem_free(*data), also on failure.
 */
TL_MUST_USE enum tl_status tl_text_rest(struct tl_text *text, size_t max, char **data, size_t *len);
/* A zip archive, like a workbook, is opened and not read as text: tl_text_archive gives its
 * bytes; tl_mem_free(*data). */
bool tl_text_is_archive(const struct tl_text *text);
TL_MUST_USE enum tl_status tl_text_archive(struct tl_text *text, size_t max, uint8_t **data,
                                           size_t *len);
/* The encoding in which the text was read so far.  It lasts as long as the text. */
const char *tl_text_encoding(const struct tl_text *text);
void tl_text_close(struct tl_text *text);

/* tl_text_file is a whole file of at most `max` bytes at once, every line ending with \n alone
 * and a zero behind the last byte; tl_mem_free(*data).  Here *why names the file. */
TL_MUST_USE enum tl_status tl_text_file(const char *path, size_t max, char **data, size_t *len,
                                        struct tl_why *why);

#endif
