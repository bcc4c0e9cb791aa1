/* format.h -- what a file is that is no table of ours, by its first bytes.
 *
 * People send what their program saves, and the name says little.  A file that cannot be
 * read is named for what it is, with what to do instead. */
#ifndef TL_FORMAT_H
#define TL_FORMAT_H

#include "tl/bytes.h"

/* tl_format_binary looks at the bytes as they lie in the file (after gzip), tl_format_text at
 * text.  Both give "a PDF: ..." as it goes on behind "it is ", or NULL. */
const char *tl_format_binary(struct tl_bytes head);
const char *tl_format_text(struct tl_bytes head);
/* How the text begins for a format that bank_files/statement.h reads. */
#define TL_FORMAT_OF_BANK "a bank's file "
/* True for a zip archive, which a workbook (.xlsx) is. */
bool tl_format_zip(struct tl_bytes head);

#endif
