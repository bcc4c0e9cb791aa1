/* encoding.h -- the encoding that a person names for files that are not UTF-8 (ADR 175).
 *
 * A name is one that iconv knows, such as Windows-1252.  It is of one of two kinds:
 * - A given name is meant for this very file, and always counts.  It comes with a request, or from
 *   the option --encoding of a command that reads the file.
 * - A usual name is meant for whatever comes, and yields to text that is UTF-8.  It comes from a
 *   mapping, a remembered layout or TALLY_ENCODING. */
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
/* tl_encoding_default_set names the encoding for every reader that has none, as a given or a usual
 * one.  Call it before any thread starts.  The name has passed tl_encoding_check. */
void tl_encoding_default_set(const char *name, bool given);
/* tl_encoding_given gives `name`, or else that default if it is a given one, or else NULL. */
const char *tl_encoding_given(const char *name);
/* tl_encoding_named gives `name`, or else the default of either kind, or else NULL. */
const char *tl_encoding_named(const char *name);
/* Whether a reader failed because a person has to name the file's encoding. */
bool tl_encoding_is_asked(const struct tl_why *why);

#endif
