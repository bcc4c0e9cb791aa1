/* encoding.h -- the encoding that a person names for files that are not UTF-8 (ADR 175).
 *
 * A name is one that iconv knows, such as Windows-1252.  It comes with a request, from a mapping
 * or a remembered layout, or else from the program's option --encoding. */
#ifndef TL_INTAKE_ENCODING_H
#define TL_INTAKE_ENCODING_H

#include "tl/why.h"

#define TL_ENCODING_TEXT 40u /* a name with its terminator */

/* The choices that pages offer: each name, then its label. */
#define TL_ENCODING_CHOICES                                                                        \
    "Windows-1252", "Windows, in the Americas or Western Europe", "Macintosh", "An older Mac",     \
        "CP850", "DOS", "Windows-1250", "Windows, in Central Europe", "UTF-16LE", "UTF-16LE",      \
        "UTF-16BE", "UTF-16BE"

/* The parameter of an operation that takes a table. */
#define TL_ENCODING_PARAM                                                                          \
    TL_PARAM("encoding", "of a file that is not UTF-8, such as Windows-1252", TEXT,                \
             .max = TL_ENCODING_TEXT - 1u)

/* tl_encoding_check gives TL_ERR_USAGE for a name that is not known.  NULL and "" name none. */
TL_MUST_USE enum tl_status tl_encoding_check(const char *name, struct tl_why *why);
/* tl_encoding_default_set names the encoding for every reader that is given none.  Call it before
 * any thread starts.  The name has passed tl_encoding_check. */
void tl_encoding_default_set(const char *name);
/* tl_encoding_named gives `name`, or else that default, or else NULL. */
const char *tl_encoding_named(const char *name);
/* Whether a reader failed because a person has to name the file's encoding. */
bool tl_encoding_is_asked(const struct tl_why *why);

#endif
