/* respelling.h -- names and descriptions in the characters that the installed fonts have.
 *
 * A character loses its accent or its wide form, or else becomes a question mark.  Addresses,
 * numbers, amounts and the words of templates and of the law are never changed.  One thread. */
#ifndef TL_SEND_RESPELLING_H
#define TL_SEND_RESPELLING_H

#include "pdf.h"

/* Gives the caller a copy of a message's facts (tl/messages.h).  NULL: nothing can be replaced, or
 * too little would be left of a name that the law requires in a message to a consumer. */
struct tl_json *tl_facts_respell(struct tl_pdf_maker *maker, const struct tl_json *facts);

#endif
