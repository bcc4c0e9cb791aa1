/* tl/papers.h -- the letters, emails and documents that a debtor can read on the portal.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_PAPERS_H
#define TL_PAPERS_H

#include "tl/debtor.h"

#define TL_PAPERS_MESSAGES_MAX 200u

/* tl_papers_messages gives the caller an array, newest first, of {id, channel, step, date, subject,
 * text}: the letters and emails that were sent to this debtor, under this name, and name only debts
 * that the visitor may see.  With `id`, it has only that one, or is empty. */
TL_MUST_USE enum tl_status tl_papers_messages(struct tl_workspace *ws,
                                              const struct tl_debtor_visitor *who, const char *id,
                                              struct tl_json **out, struct tl_why *why);

/* tl_papers_documents gives the caller an array of {document, kind, name, bytes, attached_on} for a
 * case that the caller has checked: its contracts, statements and judgments.  Other kinds can have
 * notes of staff or data of other people.  The node logs the read. */
TL_MUST_USE enum tl_status tl_papers_documents(struct tl_workspace *ws, const char *case_id,
                                               struct tl_json **out, struct tl_why *why);
/* tl_papers_document writes one of those rows' files. */
TL_MUST_USE enum tl_status tl_papers_document(struct tl_workspace *ws, const char *case_id,
                                              const struct tl_json *row, FILE *to,
                                              struct tl_why *why);

#endif
